//! Renders the signatures of a result as text for a terminal.

use std::fmt::Write as _;

use saylau_i18n::{Values, Words, key, tr};
use saylau_record::signing::published_keys::SignatureCount;
use saylau_record::signing::signatures::{FOLDER, Signatures, Standing};
use saylau_record::signing::signers::{commission_sha256, fingerprint_of};
use saylau_tally::commission::{Commission, Member};
use saylau_tally::text::{Id, Language};

use crate::signing::{Signed, ToSign};
use crate::terminal::audit::render_audit;
use crate::terminal::summary::who_won;
use crate::view::commission::signs_by_hand;
use crate::view::{rounds, titles};

/// Renders what a member is about to sign: the outcome of each contest, and the digest to compare with the reviewed
/// result.
pub fn render_to_sign(to_sign: &ToSign, language: Language) -> String {
    let words = Words::new(language);
    let record = to_sign.record();
    if let Some(audit) = to_sign.audit() {
        let text = format!("{}\n{}", tr!(words, "signatures-to-sign"), render_audit(record, audit, language));
        return text + &format_digest(to_sign, &words);
    }
    let (title, days) = (titles::election(&record.election, &words), rounds::format_dates(record, &words));
    let mut text = format!("{}\n  {title}, {days}\n", tr!(words, "signatures-to-sign"));
    if record.is_what_if() {
        let _ = writeln!(text, "  {}.", tr!(words, "state-what-if"));
    }
    if record.provisional {
        let _ = writeln!(text, "  {}", tr!(words, "standing-provisional"));
    }
    if record.is_under_other_edition() {
        let _ = writeln!(text, "  {}", tr!(words, "standing-what-if", name = record.edition.name));
    }
    for line in who_won(record, words.language()) {
        let _ = writeln!(text, "  {line}");
    }
    text + &format_digest(to_sign, &words)
}

/// Formats the digest of the signed file, both whole and in groups for reading aloud.
fn format_digest(to_sign: &ToSign, words: &Words) -> String {
    let (file, sha256) = (to_sign.file(), to_sign.sha256());
    let groups: Vec<&str> = (0..sha256.len()).step_by(4).filter_map(|at| sha256.get(at..at + 4)).collect();
    format!("  SHA-256 {file}  {sha256}\n  {}  {}\n", tr!(words, "signatures-aloud"), groups.join(" "))
}

/// Renders the new signatures and the list of everyone who has signed.
pub fn render_signed(signed: &Signed, language: Language) -> String {
    let words = Words::new(language);
    let mut text = String::new();
    for (member, file) in &signed.by {
        let opinion = file.extension().is_some_and(|extension| extension == "txt");
        let key = if opinion { key!("signatures-dissent-written") } else { key!("signatures-written") };
        let values = Values::default().text("name", member.name.get(language)).text("role", role_name(member, &words));
        let _ = writeln!(text, "{} {}", words.say(key, &values), file.display());
    }
    text.push('\n');
    write_signatures(&mut text, &signed.signatures, &words);
    text + &sufficiency_text(&signed.signatures, None, &words)
}

/// Renders the members and keys of a commission, and the digest to publish before the vote.
pub fn render_commission(commission: &Commission, language: Language) -> String {
    let words = Words::new(language);
    let mut text = format!("{}\n", commission.name.get(language));
    for member in &commission.members {
        let key = fingerprint_of(member).unwrap_or_else(|| tr!(words, "commission-no-key"));
        let _ = writeln!(text, "  {}, {}: {key}", member.name.get(language), role_name(member, &words));
    }
    write_digest(&mut text, commission);
    text
}

fn write_digest(text: &mut String, commission: &Commission) {
    if let Ok(sha256) = commission_sha256(commission) {
        let _ = writeln!(text, "SHA-256 commission   {sha256}");
    }
}

/// States whether enough members have signed, according to independently known keys (`backing`) or else to the result's
/// own claim.
pub(crate) fn sufficiency_text(signatures: &Signatures, backing: Option<SignatureCount>, words: &Words) -> String {
    let claimed = signatures.backing();
    let (key, Some(counted)) = (match backing {
        None if signatures.commission.as_ref().is_some_and(signs_by_hand) => (key!("commission-by-hand"), claimed),
        None => (key!("signatures-claimed"), claimed),
        Some(backing) if backing.suffices() => (key!("signatures-enough"), Some(backing)),
        Some(backing) => (key!("signatures-short"), Some(backing)),
    }) else {
        return String::new();
    };
    let values = Values::default()
        .number("signed", counted.signed, words)
        .number("members", counted.members, words)
        .number("must", counted.must_sign, words);
    let mut text = format!("{}\n", words.say(key, &values));
    if let Some(commission) = signatures.commission.as_ref()
        && backing.is_none()
    {
        write_digest(&mut text, commission);
    }
    text
}

/// Writes each member's signing status and key fingerprint, followed by every file that does not count as a signature.
pub(crate) fn write_signatures(text: &mut String, signatures: &Signatures, words: &Words) {
    let language = words.language();
    match &signatures.commission {
        None => {
            let _ = writeln!(text, "{}", tr!(words, "signatures-no-commission"));
        }
        Some(commission) => {
            let _ = writeln!(text, "{}", tr!(words, "signatures-of", commission = commission.name.get(language)));
            for member in &commission.members {
                let (mark, standing) = member_status(signatures, member);
                let (name, role) = (member.name.get(language), role_name(member, words));
                let key = fingerprint_of(member).map_or_default(|key| format!(", {key}"));
                let _ = writeln!(text, "  {mark} {name}, {role}: {}{key}", words.message(standing));
            }
        }
    }
    for (name, standing) in &signatures.files {
        if let Some(description) = describe_file(name, standing, signatures.commission.as_ref(), words) {
            let _ = writeln!(text, "  · {FOLDER}/{name}: {description}");
        }
    }
}

/// Returns the translated name of a member's role.
pub(crate) fn role_name(member: &Member, words: &Words) -> String {
    words.message(&format!("role-{}", member.role.name()))
}

fn member_status(signatures: &Signatures, member: &Member) -> (char, &'static str) {
    if signatures.signed().contains(&member) {
        ('✓', key!("signatures-signed"))
    } else if member.key.is_some() {
        ('–', key!("signatures-not-signed"))
    } else {
        ('·', key!("commission-no-key"))
    }
}

/// Describes a file in the signatures folder. Returns `None` for valid signatures, which are listed by member, and for
/// the list of allowed signers.
fn describe_file(file: &str, standing: &Standing, commission: Option<&Commission>, words: &Words) -> Option<String> {
    let name = |id: &Id| {
        let member = commission.and_then(|commission| commission.member(id.as_str()));
        member.map_or_else(|| id.to_string(), |member| words.translate(&member.name))
    };
    Some(match standing {
        Standing::Counts(_) | Standing::Allowed => return None,
        Standing::Repeated(id) => tr!(words, "signatures-repeated", name = name(id)),
        Standing::Foreign(key) => tr!(words, "signatures-foreign", key),
        Standing::Dissent(id) => tr!(words, "signatures-dissent", name = name(id)),
        Standing::ForeignDissent(key) => tr!(words, "signatures-foreign-dissent", key),
        Standing::Wrong(wrong) => {
            let (expected, found) = wrong.in_words(file);
            tr!(
                words,
                "signatures-wrong",
                expected = expected.get(words.language()),
                found = found.get(words.language())
            )
        }
    })
}
