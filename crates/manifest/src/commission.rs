//! The `[commission]` table: who signs the result, and with which keys.

use saylau_i18n::message::{ToMessage, msg};
use saylau_tally::commission::{Announced, Commission, Member, Role};
use saylau_tally::text::Id;
use serde::Deserialize;
use toml::Spanned;
use toml::value::Datetime;

use super::ElectionFile;
use super::format::{CommissionFormat, MemberFormat};
use saylau_sources::error::Error;

impl ElectionFile {
    /// Reads only the commission, its keys, and the election's identifier and date. The rest of the file may be
    /// incomplete, as it is before the vote.
    pub fn announced(&self) -> Result<Option<(Announced, Vec<StatedKey>)>, Error> {
        #[derive(Deserialize)]
        struct Definition {
            id: Spanned<String>,
            date: Spanned<Datetime>,
            commission: Option<Spanned<CommissionFormat>>,
        }
        let definition: Definition = self.parse()?;
        let Some(format) = definition.commission else { return Ok(None) };
        let (election, date) = (self.id(&definition.id)?, self.date(&definition.date)?);
        Ok(Some((Announced { election, date, commission: read(self, &format)? }, keys(&format).collect())))
    }
}

/// Validates the `[commission]` table.
pub(super) fn read(file: &ElectionFile, format: &Spanned<CommissionFormat>) -> Result<Commission, Error> {
    let (table_span, format) = (format.span(), format.get_ref());
    let name = file.name(&format.name)?;
    let mut members: Vec<Member> = Vec::new();
    for raw in &format.member {
        let member = member(file, raw)?;
        if members.iter().any(|other| other.id == member.id) {
            return Err(file.invalid(&raw.id, msg!("member-listed-twice", member = member.id)));
        }
        if member.role == Role::Chairperson && members.iter().any(|other| other.role == member.role) {
            return Err(file.invalid(&raw.id, msg!("second-chairperson")));
        }
        members.push(member);
    }
    let all = members.len() as u64;
    if all == 0 {
        return Err(file.error_at(table_span, msg!("commission-empty")).help(msg!("hint-add-member")));
    }
    let majority = Commission::majority(all);
    let must_sign = match &format.must_sign {
        None => majority,
        Some(number) if (majority..=all).contains(number.get_ref()) => *number.get_ref(),
        Some(number) => {
            let message = msg!("must-sign-out-of-range", number = number.get_ref(), all);
            let help = msg!("hint-must-sign-range", majority, all);
            return Err(file.invalid(number, message).help(help));
        }
    };
    let keys = members.iter().filter(|member| member.key.is_some()).count();
    // A commission without keys is merely named. Too few keys is a mistake that would otherwise only show at signing.
    if keys > 0 && (keys as u64) < must_sign {
        let span = format.must_sign.as_ref().map_or(table_span, Spanned::span);
        let message = msg!("too-few-keys", must_sign, keys, all);
        return Err(file.error_at(span, message).help(msg!("hint-add-keys")));
    }
    Ok(Commission { name, members, must_sign })
}

fn member(file: &ElectionFile, format: &MemberFormat) -> Result<Member, Error> {
    let id = format.id.get_ref();
    if !Member::is_valid_id(id) {
        let message = msg!("member-id-invalid", id);
        return Err(file.invalid(&format.id, message).help(msg!("hint-member-id")));
    }
    Ok(Member {
        id: Id::new(id.clone()).map_err(|error| file.invalid(&format.id, error.to_message()))?,
        name: file.name(&format.name)?,
        role: format.role,
        key: format.key.as_ref().map(|key| strip_key_comment(key.get_ref())),
    })
}

/// A public key from `election.toml`. This crate does not validate keys.
#[derive(Debug)]
pub struct StatedKey {
    /// The member who holds the key, or `None` for a key of a lower commission.
    pub member: Option<String>,
    /// The key, as an OpenSSH line.
    pub line: Spanned<String>,
}

/// Returns the keys of the commission's members.
pub(super) fn keys(format: &Spanned<CommissionFormat>) -> impl Iterator<Item = StatedKey> {
    let key = |member: &MemberFormat| {
        Some(StatedKey { member: Some(member.id.get_ref().clone()), line: member.key.clone()? })
    };
    format.get_ref().member.iter().filter_map(key)
}

/// Strips the comment from an OpenSSH key line.
pub(super) fn strip_key_comment(line: &str) -> String {
    line.split_ascii_whitespace().take(2).collect::<Vec<_>>().join(" ")
}
