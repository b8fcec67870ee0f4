//! Where the members of the commission sign the sheet, and whose digital signature already lies beside the record.

use saylau_tally::commission::{Commission, Member, Role};

use super::blocks::{Block, Column};
use crate::terminal::signatures::role;
use saylau_record::signatures::{Signatures, Standing};
use saylau_words::{Values, Words};

/// The members of a commission whose record does not name them: who leads it has a line, and four more (Law on Elections, Art. 10).
const UNNAMED: [Role; 7] =
    [Role::Chairperson, Role::Deputy, Role::Secretary, Role::Member, Role::Member, Role::Member, Role::Member];

/// The end of the signed text.
pub(super) fn blocks(commission: Option<&Commission>, signatures: &Signatures, words: &Words) -> Vec<Block> {
    let signed = signatures.signed();
    let mut blocks = vec![
        Block::heading(words.plain("protocol-signatures")),
        Block::Blanks { labels: vec![words.plain("protocol-drawn-up"), words.plain("protocol-place")] },
        lines(commission, &signed, words),
    ];
    let mut notes = Vec::new();
    if let Some(commission) = commission {
        let all = Values::default().number("members", commission.members.len() as u64, words);
        notes.push(words.say("protocol-must-sign", &all.number("must", commission.must_sign, words)));
        if !signed.is_empty() {
            let key = if signatures.suffices() { "protocol-digital-sufficient" } else { "protocol-digital-short" };
            let values = Values::default().number("signed", signed.len() as u64, words);
            notes.push(words.say(key, &values.number("needed", commission.must_sign, words)));
        }
        blocks.extend(dissents(commission, signatures, words).iter().map(Block::text));
    }
    notes.extend([words.plain("protocol-ink"), words.plain("protocol-source")]);
    blocks.push(Block::Seal { text: words.plain("protocol-seal"), notes });
    blocks
}

/// A line for each member. Digital signatures have a column only once somebody has `signed` with a key.
fn lines(commission: Option<&Commission>, signed: &[&Member], words: &Words) -> Block {
    let mut columns = vec![
        (Column::Text, "protocol-member-name"),
        (Column::Text, "column-role"),
        (Column::Signature, "protocol-signature"),
    ];
    columns.extend((!signed.is_empty()).then_some((Column::Label, "protocol-digital")));
    let named = |member: &Member| {
        let digital = if signed.contains(&member) { words.plain("protocol-digital-yes") } else { String::new() };
        let cells = [member.name.get(words.language()).to_owned(), role(member, words), String::new(), digital];
        cells[..columns.len()].to_vec()
    };
    let unnamed = |role: Role| vec![String::new(), words.plain(&format!("role-{}", role.name())), String::new()];
    Block::Table {
        rows: commission.map_or_else(|| UNNAMED.map(unnamed).into(), |known| known.members.iter().map(named).collect()),
        head: columns.iter().map(|(_, key)| words.plain(key)).collect(),
        columns: columns.iter().map(|(column, _)| *column).collect(),
    }
}

fn dissents(commission: &Commission, signatures: &Signatures, words: &Words) -> Vec<String> {
    let opinion = |(file, standing): &(String, Standing)| {
        let Standing::Dissent(id) = standing else { return None };
        let member = commission.member(id.as_str())?;
        let values = Values::default().text("name", member.name.get(words.language())).text("file", file);
        Some(words.say("protocol-dissent", &values))
    };
    signatures.files.iter().filter_map(opinion).collect()
}
