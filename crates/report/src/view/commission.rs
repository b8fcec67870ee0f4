//! The commission's members and their signing status, as shown on the report page.

use saylau_i18n::{Values, Words, key, tr};
use saylau_record::signing::signers::fingerprint_of;
use saylau_tally::commission::Commission;
use saylau_tally::text::Id;

use crate::terminal::signatures::role_name;

/// The commission of a record.
pub(crate) struct CommissionView {
    pub(crate) name: String,
    pub(crate) must_sign: String,
    /// Advice on verifying the keys independently, since anyone can put keys in a result.
    pub(crate) compare: Option<String>,
    /// The note shown if the required number of signatures is the legal majority.
    pub(crate) majority: Option<String>,
    pub(crate) members: Vec<MemberRow>,
}

/// One member of the commission.
pub(crate) struct MemberRow {
    pub(crate) name: String,
    pub(crate) role: String,
    /// The fingerprint of the key.
    pub(crate) key: Option<String>,
    /// Whether the member has signed. `signed` is the corresponding label.
    pub(crate) has_signed: bool,
    pub(crate) signed: String,
}

impl CommissionView {
    pub(crate) fn new(commission: &Commission, signed: &[Id], words: &Words) -> Self {
        let all = commission.members.len() as u64;
        let values = Values::default()
            .number("members", all, words)
            .number("must", commission.must_sign, words)
            .number("signed", signed.len() as u64, words);
        let members = commission.members.iter().map(|member| MemberRow {
            name: words.translate(&member.name),
            role: role_name(member, words),
            key: fingerprint_of(member),
            has_signed: signed.contains(&member.id),
            signed: words.message(if signed.contains(&member.id) {
                key!("signatures-signed")
            } else {
                key!("signatures-not-signed")
            }),
        });
        let by_hand = signs_by_hand(commission);
        let by_law = commission.must_sign == Commission::majority(all);
        Self {
            name: words.translate(&commission.name),
            must_sign: words
                .say(if by_hand { key!("commission-by-hand") } else { key!("commission-must-sign") }, &values),
            compare: (!by_hand).then(|| tr!(words, "commission-compare")),
            majority: by_law.then(|| tr!(words, "commission-majority")),
            members: members.collect(),
        }
    }
}

/// Returns `true` if no member has a key, so that no digital signature is expected.
pub(crate) fn signs_by_hand(commission: &Commission) -> bool {
    commission.members.iter().all(|member| member.key.is_none())
}
