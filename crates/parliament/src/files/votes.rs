//! Reads the folder of a vote: `vote.toml` and, for a roll-call vote, the roll and the votes.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use crate::term::When;
use crate::votes::chamber::check_bodies;
use crate::votes::condition::Facts;
use crate::votes::motion::{Motion, Voters};
use crate::votes::roll::{self, Body, BodyCount, CountedMember, statutory_seats};
use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_tally::finding::{Finding, SetAside, Source};
use saylau_tally::text::{Id, Text};
use serde::Deserialize;
use toml::Spanned;

use crate::files::facts::{FactsFormat, Moment, TotalsFormat, check_edition, counts};
use crate::files::vote_rows::{RollFormat, VoteRows, VotesFormat, read_roll, read_votes};
use saylau_manifest::Name;
use saylau_sources::error::Error;
use saylau_sources::folder::{Bytes, Folder};
use saylau_sources::opening::OpenSettings;
use saylau_sources::toml_text::TomlText;

/// The name of the file in the folder of a vote.
const FILE: &str = "vote.toml";

/// The contents of a vote's folder.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LoadedVote {
    /// The title, as given in the file.
    pub title: Option<Text>,
    /// The kind of the motion.
    pub motion: Motion,
    /// When the vote was held.
    pub at: When,
    /// The facts from minutes and letters.
    pub facts: Facts,
    /// One count for each body that voted.
    pub counts: Vec<BodyCount>,
    /// How each member was counted, or `None` if only totals are given.
    pub members: Option<Vec<CountedMember>>,
    /// The findings, ordered by file, line and code. Those without a location come first.
    pub findings: Vec<Finding>,
    /// The rows that were not counted, ordered by file and line.
    pub set_aside: Vec<SetAside>,
    /// Every file that was read.
    pub sources: Vec<Source>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct VoteFormat {
    motion: Spanned<String>,
    date: Spanned<Moment>,
    title: Option<Name>,
    edition: Option<Spanned<String>>,
    #[serde(default)]
    facts: FactsFormat,
    #[serde(default)]
    totals: BTreeMap<Spanned<String>, TotalsFormat>,
    roll: Option<Spanned<RollFormat>>,
    votes: Option<Spanned<VotesFormat>>,
}

/// Reads the folder of a vote.
pub fn load_vote(dir: &Path) -> Result<LoadedVote, Error> {
    let folder = Folder::open(dir)?;
    let bytes = folder.read(FILE).map_err(|error| error.help(msg!("hint-vote-file")))?;
    let mut loaded = load(&folder, &TomlText::new(&bytes.path, &bytes.content)?)?;
    loaded.sources.push(source(&bytes, 0, 0));
    loaded.sources.sort();
    Ok(loaded)
}

/// Reads the vote that `toml` defines.
pub(crate) fn load(folder: &Folder, toml: &TomlText) -> Result<LoadedVote, Error> {
    let format: VoteFormat = toml.parse()?;
    let motion = toml.named(&msg!("noun-motion"), &format.motion, &Motion::ALL, Motion::name)?;
    check_edition(toml, format.edition.as_ref(), &format.date)?;
    let mut loaded = LoadedVote {
        title: format.title.map(|title| title.0),
        motion,
        at: format.date.get_ref().0,
        facts: format.facts.into(),
        counts: counts(toml, &format.totals, format.date.get_ref().0.date)?,
        members: None,
        findings: Vec::new(),
        set_aside: Vec::new(),
        sources: Vec::new(),
    };
    match (&format.roll, &format.votes) {
        (Some(roll), Some(votes)) if format.totals.is_empty() => {
            check_not_secret(toml, motion, &loaded.facts, votes)?;
            loaded.read_rows(folder, toml, roll.get_ref(), votes.get_ref())?;
        }
        (None, None) if !format.totals.is_empty() => {}
        (Some(given), _) if !format.totals.is_empty() => return Err(totals_or_roll_error(toml, given.span())),
        (_, Some(given)) if !format.totals.is_empty() => return Err(totals_or_roll_error(toml, given.span())),
        _ => return Err(totals_or_roll_error(toml, format.motion.span())),
    }
    check_bodies(motion, &loaded.counts)
        .map_err(|error| toml.error_at(format.motion.span(), error.to_message()).help(who_votes(motion)))?;
    Ok(loaded)
}

impl LoadedVote {
    fn read_rows(
        &mut self,
        folder: &Folder,
        toml: &TomlText,
        roll: &RollFormat,
        votes: &VotesFormat,
    ) -> Result<(), Error> {
        let read = |name: &Spanned<String>| {
            folder
                .read_text(name.get_ref(), &OpenSettings::default())
                .map_err(|error| toml.error_at(name.span(), error.to_message()))
        };
        let (roll_bytes, votes_bytes) = (read(&roll.file)?, read(&votes.file)?);
        let mut rolls = read_roll(toml, roll, &roll_bytes, only_body(self.motion))?;
        for roll in &mut rolls.bodies {
            let members: BTreeSet<&Id> = roll.members.iter().collect();
            roll.seats = statutory_seats(roll.body, self.at.date, members.len() as u64);
        }
        let rows = read_votes(toml, votes, &votes_bytes, &rolls)?;
        let own = roll.file.get_ref() == votes.file.get_ref();
        let call = roll::count(&rolls.bodies, &rows.votes, &rows.strays);
        let VoteRows { read, votes, texts, set_aside, findings, .. } = rows;
        self.set_aside = set_aside;
        for (index, code) in call.set_aside {
            let (Some(vote), Some(text)) = (votes.get(index), texts.get(index)) else {
                return Err(Error::internal("a row was set aside that was never read"));
            };
            let Some(place) = vote.place.clone() else { continue };
            self.set_aside.push(SetAside { place, code, row: text.clone() });
        }
        self.set_aside.sort();
        self.findings = findings;
        // Not signing is not an absence.
        let signed = self.motion.rule().voters == Voters::Together;
        let is_shown = |finding: &Finding| !(signed && finding.code == roll::WITHOUT_VOTE);
        self.findings.extend(call.findings.into_iter().filter(is_shown).map(|finding| rolls.hint(finding)));
        self.findings.sort_by(|a, b| (&a.place, &a.code).cmp(&(&b.place, &b.code)));
        self.counts = call.counts;
        self.members = Some(call.members);
        self.count_unlisted(toml, roll, own)?;
        let aside = self.set_aside.len() as u64;
        if !own {
            self.sources.push(source(&roll_bytes, rolls.read, 0));
        }
        self.sources.push(source(&votes_bytes, read, aside));
        self.sources.sort();
        Ok(())
    }

    /// Adds the members who are not listed. Thresholds are based on the total number, and a list that serves as its own
    /// roll may omit absentees.
    fn count_unlisted(&mut self, toml: &TomlText, roll: &RollFormat, own: bool) -> Result<(), Error> {
        let Some(total) = &roll.total else {
            let whole = |count: &BodyCount| count.seats == Some(count.total);
            return match self.counts.iter().find(|count| own && !whole(count)) {
                None => Ok(()),
                Some(BodyCount { total, .. }) => Err(toml
                    .error_at(roll.file.span(), msg!("roll-total-missing", total))
                    .help(msg!("hint-roll-total"))),
            };
        };
        let [count] = self.counts.as_mut_slice() else {
            return Err(toml
                .error_at(total.span(), msg!("total-for-two-chambers"))
                .help(msg!("hint-list-both-chambers")));
        };
        if *total.get_ref() < count.total {
            let message = msg!("names-exceed-total", count = count.total);
            return Err(toml.error_at(total.span(), message));
        }
        if *total.get_ref() > count.total {
            count.total = *total.get_ref();
            // The unlisted members' names are unknown.
            self.members = None;
        }
        Ok(())
    }
}

/// Rejects a list of names for a secret ballot (Art. 58(1)).
fn check_not_secret(toml: &TomlText, motion: Motion, facts: &Facts, votes: &Spanned<VotesFormat>) -> Result<(), Error> {
    let message = if motion.is_secret() {
        msg!("motion-is-secret", motion)
    } else if facts.secret == Some(true) {
        msg!("secret-vote-has-names")
    } else {
        return Ok(());
    };
    Err(toml.error_at(votes.span(), message).help(msg!("hint-give-totals")))
}

fn totals_or_roll_error(toml: &TomlText, span: std::ops::Range<usize>) -> Error {
    toml.error_at(span, msg!("totals-or-roll-call")).help(msg!("hint-totals-or-roll"))
}

/// Returns the body that votes on the motion, if only one can.
fn only_body(motion: Motion) -> Option<Body> {
    match motion.rule().voters {
        Voters::One([body]) => Some(*body),
        _ => None,
    }
}

fn who_votes(motion: Motion) -> Message {
    match motion.rule().voters {
        Voters::One(bodies) => {
            let names: Vec<&str> = bodies.iter().map(|body| body.name()).collect();
            msg!("motion-bodies", bodies = names.join(", "))
        }
        Voters::EachChamber => msg!("motion-separate-chambers"),
        Voters::AnyChambers => msg!("motion-either-chamber"),
        Voters::Together => msg!("motion-signed-by-both"),
    }
}

pub(crate) fn source(bytes: &Bytes, rows: u64, aside: u64) -> Source {
    Source {
        path: bytes.path.clone(),
        sha256: bytes.sha256.clone(),
        bytes: bytes.length,
        read_as: bytes.read_as.clone(),
        rows_read: rows,
        rows_counted: rows.saturating_sub(aside),
        rows_set_aside: aside,
        ..Source::default()
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use crate::votes::chamber::{VoteOutcome, decide};
    use saylau_tally::finding::Severity;

    use super::*;

    /// Returns the outcome of a resolution of 39 senators with this list, or `None` on an error or a blocking finding.
    fn outcome(dir: &Path, votes: &str) -> Option<VoteOutcome> {
        fs::write(dir.join("votes.csv"), votes).unwrap();
        let vote = load_vote(dir).ok()?;
        let open = vote.findings.iter().any(|finding| finding.severity == Severity::Blocking);
        let decision = decide(vote.motion, vote.at, &vote.facts, &vote.counts).unwrap();
        Some(decision.outcome).filter(|outcome| !open && *outcome != VoteOutcome::Unresolved)
    }

    /// After any dropped, doubled or changed letter, the list must give the same outcome or none.
    #[test]
    fn typo_never_changes_outcome() {
        let names = ["Ахметов Айдар", "Алиев Болат", "Ким Виктор", "Касымова Дина", "Оспанов Ерлан", "Цой Игорь"];
        let people: Vec<String> =
            (0..39).map(|number| format!("{}{}", names[number % 6], "ов".repeat(number / 6))).collect();
        let folder = tempfile::tempdir().unwrap();
        let dir = folder.path();
        let toml =
            "motion = \"resolution\"\ndate = 2004-04-14\n[roll]\nfile = \"roll.csv\"\n[votes]\nfile = \"votes.csv\"\n";
        fs::write(dir.join("vote.toml"), toml).unwrap();
        fs::write(dir.join("roll.csv"), format!("Депутат,Палата\n{},Сенат\n", people.join(",Сенат\n"))).unwrap();
        // Mutate a decisive vote for, a vote against when one short of a majority, and an absence when one short of the
        // quorum.
        for (votes_for, present, number) in [(20, 39, 0), (19, 39, 20), (25, 25, 30)] {
            let row = |(number, name): (usize, &String)| {
                let vote = if number < votes_for {
                    "за"
                } else if number < present {
                    "против"
                } else {
                    "отсутствует"
                };
                format!("{name},Сенат,{vote}")
            };
            let mut rows: Vec<String> = people.iter().enumerate().map(row).collect();
            let list = |rows: &[String]| format!("Депутат,Палата,Голос\n{}\n", rows.join("\n"));
            let clean = outcome(dir, &list(&rows));
            assert!(clean.is_some());
            let letters: Vec<char> = rows[number].chars().collect();
            for at in 0..letters.len() {
                for wrong in ["", "ъ", "\""] {
                    let (before, behind) = (&letters[..at], &letters[at + 1..]);
                    rows[number] = before.iter().chain(&wrong.chars().collect::<Vec<_>>()).chain(behind).collect();
                    let turned = outcome(dir, &list(&rows)).is_some_and(|outcome| Some(outcome) != clean);
                    assert!(!turned, "{clean:?} is another outcome with `{}`", rows[number]);
                }
            }
        }
    }
}
