//! Who signed a result, in words for a terminal.

use std::fmt::Write as _;

use saylau_tally::commission::{Commission, Member};
use saylau_tally::text::{Id, Language};

use crate::signing::{Signed, ToSign};
use crate::terminal::audit::render_audit;
use crate::terminal::summary::who_won;
use crate::view::commission::signs_by_hand;
use crate::view::{rounds, titles};
use saylau_record::known::Backing;
use saylau_record::signatures::{FOLDER, Signatures, Standing};
use saylau_record::signers::{commission_sha256, fingerprint_of};
use saylau_words::{Values, Words};

/// What a member is about to sign: what it decides, in a line a contest, and the digest to compare with the one that was looked at.
pub fn render_to_sign(to_sign: &ToSign, language: Language) -> String {
    let words = Words::of(language);
    let record = to_sign.record();
    if let Some(audit) = to_sign.audit() {
        let text = format!("{}\n{}", words.plain("signatures-to-sign"), render_audit(record, audit, language));
        return text + &digest(to_sign, &words);
    }
    let (title, days) = (titles::election(&record.election, &words), rounds::days(record, &words));
    let mut text = format!("{}\n  {title}, {days}\n", words.plain("signatures-to-sign"));
    if record.provisional {
        let _ = writeln!(text, "  {}", words.plain("standing-provisional"));
    }
    if record.is_what_if() {
        let edition = Values::default().text("name", &record.edition.name);
        let _ = writeln!(text, "  {}", words.say("standing-what-if", &edition));
    }
    for line in who_won(record, &words) {
        let _ = writeln!(text, "  {line}");
    }
    text + &digest(to_sign, &words)
}

/// The digest of what is signed, for the eye and to read aloud.
fn digest(to_sign: &ToSign, words: &Words) -> String {
    let (file, sha256) = (to_sign.file(), to_sign.sha256());
    let groups: Vec<&str> = (0..sha256.len()).step_by(4).filter_map(|at| sha256.get(at..at + 4)).collect();
    format!("  SHA-256 {file}  {sha256}\n  {}  {}\n", words.plain("signatures-aloud"), groups.join(" "))
}

/// What was signed just now, and who has signed so far.
pub fn render_signed(signed: &Signed, language: Language) -> String {
    let words = Words::of(language);
    let mut text = String::new();
    for (member, file) in &signed.by {
        let opinion = file.extension().is_some_and(|extension| extension == "txt");
        let key = if opinion { "signatures-dissent-written" } else { "signatures-written" };
        let values = Values::default().text("name", member.name.get(language)).text("role", role(member, &words));
        let _ = writeln!(text, "{} {}", words.say(key, &values), file.display());
    }
    text.push('\n');
    put(&mut text, &signed.signatures, &words);
    text + &worth(&signed.signatures, None, &words)
}

/// A commission as its definition names it: the keys, and the digest to publish before the vote.
pub fn render_commission(commission: &Commission, language: Language) -> String {
    let words = Words::of(language);
    let mut text = format!("{}\n", commission.name.get(language));
    for member in &commission.members {
        let key = fingerprint_of(member).unwrap_or_else(|| words.plain("commission-no-key"));
        let _ = writeln!(text, "  {}, {}: {key}", member.name.get(language), role(member, &words));
    }
    put_digest(&mut text, commission);
    text
}

fn put_digest(text: &mut String, commission: &Commission) {
    if let Ok(sha256) = commission_sha256(commission) {
        let _ = writeln!(text, "SHA-256 commission   {sha256}");
    }
}

/// What the signatures are worth: by keys that are known from elsewhere, or by the word of the result alone.
pub(crate) fn worth(signatures: &Signatures, backing: Option<Backing>, words: &Words) -> String {
    let number = |count: usize| u64::try_from(count).unwrap_or(u64::MAX);
    let own = signatures.commission.as_ref().map(|commission| Backing {
        signed: number(signatures.signed().len()),
        members: number(commission.members.len()),
        must_sign: commission.must_sign,
    });
    let (key, Some(counted)) = (match backing {
        None if signatures.commission.as_ref().is_some_and(signs_by_hand) => ("commission-by-hand", own),
        None => ("signatures-claimed", own),
        Some(backing) if backing.suffices() => ("signatures-enough", Some(backing)),
        Some(backing) => ("signatures-short", Some(backing)),
    }) else {
        return String::new();
    };
    let values = Values::default()
        .number("signed", counted.signed, words)
        .number("members", counted.members, words)
        .number("must", counted.must_sign, words);
    let mut text = format!("{}\n", words.say(key, &values));
    if let Some(commission) = signatures.commission.as_ref().filter(|_| backing.is_none()) {
        put_digest(&mut text, commission);
    }
    text
}

/// Who signed and who did not, each with the fingerprint of the key, and every file that does not count.
pub(crate) fn put(text: &mut String, signatures: &Signatures, words: &Words) {
    let language = words.language();
    match &signatures.commission {
        None => {
            let _ = writeln!(text, "{}", words.plain("signatures-no-commission"));
        }
        Some(commission) => {
            let name = Values::default().text("commission", commission.name.get(language));
            let _ = writeln!(text, "{}", words.say("signatures-of", &name));
            for member in &commission.members {
                let (mark, standing) = standing(signatures, member);
                let (name, role) = (member.name.get(language), role(member, words));
                let key = fingerprint_of(member).map(|key| format!(", {key}")).unwrap_or_default();
                let _ = writeln!(text, "  {mark} {name}, {role}: {}{key}", words.plain(standing));
            }
        }
    }
    for (name, standing) in &signatures.files {
        if let Some(said) = say(name, standing, signatures.commission.as_ref(), words) {
            let _ = writeln!(text, "  · {FOLDER}/{name}: {said}");
        }
    }
}

/// The name of a member's role.
pub(crate) fn role(member: &Member, words: &Words) -> String {
    words.plain(&format!("role-{}", member.role.name()))
}

fn standing(signatures: &Signatures, member: &Member) -> (char, &'static str) {
    if signatures.signed().contains(&member) {
        ('✓', "signatures-signed")
    } else if member.key.is_some() {
        ('–', "signatures-not-signed")
    } else {
        ('·', "commission-no-key")
    }
}

/// What is said of a file; nothing of those that count, which their members are named for.
fn say(file: &str, standing: &Standing, commission: Option<&Commission>, words: &Words) -> Option<String> {
    let named = |id: &Id| {
        let member = commission.and_then(|commission| commission.member(id.as_str()));
        Values::default().text("name", member.map_or(id.as_str(), |member| member.name.get(words.language())))
    };
    let by_key = |key: &String| Values::default().text("key", key);
    Some(match standing {
        Standing::Counts(_) | Standing::Allowed => return None,
        Standing::Repeated(id) => words.say("signatures-repeated", &named(id)),
        Standing::Foreign(key) => words.say("signatures-foreign", &by_key(key)),
        Standing::Dissent(id) => words.say("signatures-dissent", &named(id)),
        Standing::ForeignDissent(key) => words.say("signatures-foreign-dissent", &by_key(key)),
        Standing::Wrong(wrong) => {
            let (expected, found) = wrong.in_words(file);
            words.say(
                "signatures-wrong",
                &Values::default()
                    .text("expected", expected.get(words.language()))
                    .text("found", found.get(words.language())),
            )
        }
    })
}
