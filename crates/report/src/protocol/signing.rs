//! The signature block of a protocol, including the status of digital signatures.

use saylau_i18n::{Values, Words, key, tr};
use saylau_record::signing::signatures::{Signatures, Standing};
use saylau_tally::commission::{Commission, Member, Role};

use super::blocks::{Block, Column};
use crate::terminal::signatures::role_name;

/// The signature lines to print if the record names no commission: three officers and four members (Law on Elections,
/// Art. 10).
const DEFAULT_ROLES: [Role; 7] =
    [Role::Chairperson, Role::Deputy, Role::Secretary, Role::Member, Role::Member, Role::Member, Role::Member];

/// Returns the blocks that end the signed text.
pub(super) fn blocks(commission: Option<&Commission>, signatures: &Signatures, words: &Words) -> Vec<Block> {
    let signed = signatures.signed();
    let mut blocks = vec![Block::heading(tr!(words, "protocol-signatures"))];
    let mut notes = Vec::new();
    if let Some(commission) = commission {
        notes.push(tr!(words, "protocol-must-sign", members = commission.members.len(), must = commission.must_sign));
        if !signed.is_empty() {
            let key = if signatures.suffices() {
                key!("protocol-digital-sufficient")
            } else {
                key!("protocol-digital-short")
            };
            let values = Values::default().number("signed", signed.len() as u64, words);
            notes.push(words.say(key, &values.number("needed", commission.must_sign, words)));
        }
        blocks.extend(dissents(commission, signatures, words).iter().map(Block::text));
    }
    notes.extend([tr!(words, "protocol-ink"), tr!(words, "protocol-source")]);
    blocks.extend(notes.into_iter().map(Block::note));
    blocks.push(Block::Blanks { labels: vec![tr!(words, "protocol-drawn-up"), tr!(words, "protocol-place")] });
    blocks.push(signature_table(commission, &signed, words));
    blocks
}

/// Returns a table with a line for each member, beside the seal. It has a column for digital signatures only if
/// `signed` is not empty.
fn signature_table(commission: Option<&Commission>, signed: &[&Member], words: &Words) -> Block {
    let mut columns = vec![
        (Column::Text, key!("protocol-member-name")),
        (Column::Text, key!("column-role")),
        (Column::Signature, key!("protocol-signature")),
    ];
    columns.extend((!signed.is_empty()).then_some((Column::Label, key!("protocol-digital"))));
    let named = |member: &Member| {
        let digital = if signed.contains(&member) { tr!(words, "protocol-digital-yes") } else { String::new() };
        let cells = [words.translate(&member.name), role_name(member, words), String::new(), digital];
        cells[..columns.len()].to_vec()
    };
    let unnamed = |role: Role| vec![String::new(), words.message(&format!("role-{}", role.name())), String::new()];
    Block::Table {
        rows: commission
            .map_or_else(|| DEFAULT_ROLES.map(unnamed).into(), |known| known.members.iter().map(named).collect()),
        head: columns.iter().map(|(_, key)| words.message(key)).collect(),
        columns: columns.iter().map(|(column, _)| *column).collect(),
        seal: Some(tr!(words, "protocol-seal")),
    }
}

fn dissents(commission: &Commission, signatures: &Signatures, words: &Words) -> Vec<String> {
    let opinion = |(file, standing): &(String, Standing)| {
        let Standing::Dissent(id) = standing else { return None };
        let member = commission.member(id.as_str())?;
        Some(tr!(words, "protocol-dissent", name = member.name.get(words.language()), file))
    };
    signatures.files.iter().filter_map(opinion).collect()
}
