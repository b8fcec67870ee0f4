//! Reads the table of a commission's members: one row each, with the name, the role and optionally a public key.

use std::collections::BTreeSet;

use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_ingest::import::{ImportError, words};
use saylau_manifest::manifest::{CommissionFormat, MemberFormat, Name, unspanned};
use saylau_record::signing::public_key::PublicKey;
use saylau_record::signing::signers::read_usable;
use saylau_sources::error::{Error, Location};
use saylau_sources::input::InputPath;
use saylau_tally::commission::{Commission, Role};
use saylau_tally::text::{Language, Text};

use super::SideTable;
use crate::names::visible;

/// The members of a commission.
pub struct Members {
    /// The title above the table, if it has one.
    pub(crate) title: Option<String>,
    pub(crate) all: Vec<Member>,
}

pub(crate) struct Member {
    pub name: String,
    pub role: Role,
    /// The public key in OpenSSH format; empty for a member who signs only on paper.
    pub key: String,
}

/// The column indices of a table of members.
struct MemberColumns {
    /// The name columns; the surname may have its own.
    names: Vec<usize>,
    role: usize,
    key: Option<usize>,
    has_header: bool,
}

impl Members {
    /// Reads a table of members. A key cell holds the line of a `.pub` file, or the name of such a file beside the
    /// table.
    ///
    /// # Errors
    ///
    /// Returns an error if the table cannot be read, a member is invalid, or too few members have a key.
    pub fn read(path: &InputPath) -> Result<Self, ImportError> {
        Ok(Self::from_table(SideTable::read_as(path, None, None)?)?)
    }

    pub(crate) fn from_table(table: SideTable) -> Result<Self, Error> {
        let columns = MemberColumns::detect(&table)?;
        let mut all: Vec<Member> = Vec::new();
        for (row, line) in table.rows.iter().zip(&table.lines).skip(usize::from(columns.has_header)) {
            let member = columns.member(row, &table.path, &all).map_err(|(reason, help)| {
                // Do not show the key cell: it may hold a private key.
                let text = columns.name(row);
                table.error(reason, help).spot(Location { line: *line, span: 0..text.len(), text, cell: None })
            })?;
            all.push(member);
        }
        let (members, keys) = (all.len() as u64, all.iter().filter(|member| !member.key.is_empty()).count() as u64);
        let must_sign = Commission::majority(members);
        if (1..must_sign).contains(&keys) {
            return Err(table.error(msg!("too-few-member-keys", must_sign, keys, members), msg!("hint-keys-or-paper")));
        }
        Ok(Self { title: table.title, all })
    }

    /// Returns the table `[commission]` of `election.toml`. `name` defaults to the title of the table.
    pub(crate) fn commission(&self, name: Option<&str>) -> CommissionFormat {
        let name = name.or(self.title.as_deref()).map_or_else(|| msg!("title-commission"), Message::same);
        let [kk, ru, en] =
            [Language::Kazakh, Language::Russian, Language::English].map(|language| Some(visible(name.get(language))));
        let member = |(member, number): (&Member, u64)| MemberFormat {
            id: unspanned(format!("member-{number}")),
            name: unspanned(Name(Text::same(&member.name))),
            role: member.role,
            key: (!member.key.is_empty()).then(|| unspanned(member.key.clone())),
        };
        let member = self.all.iter().zip(1..).map(member).collect();
        CommissionFormat { name: unspanned(Name(Text { kk, ru, en })), must_sign: None, member }
    }

    /// Returns the members' keys in OpenSSH's allowed-signers format, and the total number of members.
    pub fn allowed_signers(&self) -> (String, u64) {
        let with_keys = self.all.iter().zip(1_u64..).filter(|(member, _)| !member.key.is_empty());
        let lines: Vec<String> = with_keys.map(|(member, number)| format!("member-{number} {}", member.key)).collect();
        (lines.join("\n"), self.all.len() as u64)
    }
}

impl MemberColumns {
    fn detect(table: &SideTable) -> Result<Self, Error> {
        let first = &table.rows[0];
        let count =
            |index: usize, predicate: fn(&str) -> bool| table.rows.iter().filter(|row| predicate(&row[index])).count();
        let roles = |index: &usize| count(*index, |cell| role(cell).is_some() && !is_key(cell));
        let score = |index: &usize| (words::has(&first[*index], "member-role-header"), roles(index));
        let role_column = table.columns().filter(|index| roles(index) > 0).max_by_key(score);
        let role_column =
            role_column.ok_or_else(|| table.error(msg!("role-column-missing"), msg!("hint-member-rows")))?;
        let has_header = role(&first[role_column]).is_none()
            && first.iter().any(|cell| {
                ["name-header", "name-part-header", "member-role-header"]
                    .iter()
                    .any(|meaning| words::has(cell, meaning))
            });
        let has_heading = |index: &usize, meaning| has_header && words::has(&first[*index], meaning);
        let others = || table.columns().filter(|index| *index != role_column);
        let key = others()
            .find(|index| count(*index, is_key) > 0)
            .or_else(|| others().find(|index| has_heading(index, "member-key-header")));
        let others = || others().filter(|index| Some(*index) != key && !has_heading(index, "member-body-header"));
        let mut names = if has_header { parts_of_name(table, others()) } else { Vec::new() };
        if names.is_empty() {
            let has_words =
                |index: &usize| 2 * count(*index, |cell| cell.contains(char::is_alphabetic)) > table.rows.len();
            names.extend(
                others().find(|index| has_heading(index, "name-part-header")).or_else(|| others().find(has_words)),
            );
        }
        if names.is_empty() {
            return Err(table.error(msg!("member-column-missing"), msg!("hint-member-rows")));
        }
        Ok(Self { names, role: role_column, key, has_header })
    }

    fn name(&self, row: &[String]) -> String {
        let parts =
            self.names.iter().map(|index| row[*index].as_str()).filter(|part| part.contains(char::is_alphanumeric));
        visible(&parts.collect::<Vec<_>>().join(" "))
    }

    /// Parses one row into a member, checking it against the members `before` it. The error is a reason and a hint.
    fn member(&self, row: &[String], path: &InputPath, before: &[Member]) -> Result<Member, (Message, Message)> {
        let name = self.name(row);
        if name.is_empty() {
            return Err((msg!("member-name-missing"), msg!("hint-member-name")));
        }
        let written = visible(&row[self.role]);
        let help = msg!("hint-member-roles");
        let role = role(&written).ok_or_else(|| (msg!("member-role-unknown", written), help.clone()))?;
        if role == Role::Chairperson && before.iter().any(|other| other.role == role) {
            return Err((msg!("second-chairperson"), help));
        }
        let Some(cell) = self.key.map(|index| &row[index]).filter(|cell| cell.contains(char::is_alphanumeric)) else {
            return Ok(Member { name, role, key: String::new() });
        };
        let key = public_key(cell, path).map_err(|reason| (reason, msg!("hint-key-cell")))?;
        let has_key = |other: &&Member| PublicKey::read(&other.key).is_ok_and(|other| other.has_same_owner(&key));
        match before.iter().find(has_key) {
            Some(other) => Err((msg!("key-shared-with", member = other.name), msg!("hint-own-key"))),
            None => Ok(Member { name, role, key: key.line() }),
        }
    }
}

/// Returns the columns whose headers refer only to a person's name or a part of it. For example, `user name` is
/// excluded.
fn parts_of_name(table: &SideTable, columns: impl Iterator<Item = usize>) -> Vec<usize> {
    let header = |index: usize| table.rows[0][index].split('(').next().unwrap_or_default().trim();
    let is_part = |index: &usize| {
        let mut all = header(*index).split(|c: char| !c.is_alphabetic()).filter(|word| word.chars().count() > 1);
        words::has(header(*index), "name-part-header")
            && all.all(|word| words::has(word, "name-part-header") || words::has(word, "name-part-filler"))
    };
    let mut parts: Vec<usize> = columns.filter(is_part).collect();
    // A translation of the name, as in `Name (kk)` and `Name (ru)`, is not another part of it.
    let mut seen = BTreeSet::new();
    parts.retain(|index| seen.insert(header(*index)));
    parts
        .iter()
        .find(|index| words::has(header(**index), "full-name-header"))
        .map_or_else(|| parts.clone(), |full| vec![*full])
}

/// Parses a role in a commission. Deputy is tried first, since "deputy chairperson" contains "chairperson".
fn role(cell: &str) -> Option<Role> {
    [Role::Deputy, Role::Secretary, Role::Chairperson, Role::Member]
        .into_iter()
        .find(|role| words::has(cell, &format!("commission-{}", role.name())))
}

fn is_key(cell: &str) -> bool {
    ["ssh-", "ecdsa-", "sk-", "-----"].iter().any(|prefix| cell.starts_with(prefix))
        || cell.to_lowercase().ends_with(".pub")
}

fn public_key(cell: &str, path: &InputPath) -> Result<PublicKey, Message> {
    let is_line = cell.contains(" AAAA") || cell.starts_with("-----");
    let file = path.store().at(path.with_file_name("")).join(cell);
    let line = if is_line {
        cell.to_owned()
    } else {
        let bytes = file.read().map_err(|error| msg!("cannot-read-key", file = file.display(), error))?;
        String::from_utf8_lossy(&bytes).into_owned()
    };
    if line.contains("PRIVATE KEY") {
        return Err(msg!("private-key-given"));
    }
    read_usable(line.trim_start_matches('\u{feff}')).map_err(|error| error.to_message())
}
