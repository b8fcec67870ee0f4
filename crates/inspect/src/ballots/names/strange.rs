//! Values that may be no candidate: unlike the other names, or very like one of them. Counted as a name, each would take votes from somebody.

use std::collections::BTreeSet;

use saylau_columns::words::Word;
use saylau_sheets::alike::fold;
use saylau_sheets::nearest::{distance, nearest};
use saylau_tally::message::{Message, say};

use super::{Known, Meaning, Names};
use crate::DraftKind;
use crate::ballots::lists::Candidate;
use crate::ballots::{Asking, Stop, joined, lines};
use crate::describe::words::{self, has_digit};
use crate::draft::options::{AGAINST_ALL, role};
use crate::ledger::Ledger;

/// So many values are asked about at once.
const ASKED: usize = 8;

/// The search for them ends after so many.
const MOST_DOUBTS: usize = 200;

/// Among more names than this, none is compared with each of the others.
const MOST_COMPARED: usize = 2000;

/// A text as one word of a command.
pub(crate) fn quoted(text: &str) -> String {
    if cfg!(windows) {
        format!("\"{}\"", text.replace('"', "\\\""))
    } else {
        format!("'{}'", text.replace('\'', r"'\''"))
    }
}

/// Why a value is asked about, and which name it may mean.
struct Doubt<'d> {
    name: &'d str,
    why: Message,
    meant: Option<&'d str>,
    /// Whether it can be a candidate after all.
    may_stand: bool,
    /// Whether nothing but its looks speak against it. People write all sorts of things into a form, so there it is only a warning.
    is_slight: bool,
}

impl Names<'_> {
    /// Asks about every name that is not `listed`, or where nobody is, about every strange one. Headers of columns of marks are never strange.
    pub(super) fn ask(
        &self,
        listed: Option<&[Candidate]>,
        is_marked: bool,
        known: &Known,
        ledger: &mut Ledger,
    ) -> Result<(), Stop> {
        let is_said =
            |name: &str| self.asking.hints.same.iter().any(|(spelling, said)| said == name && spelling == name);
        let constituencies = self.values.keys().map(|(_, constituency)| constituency).collect::<BTreeSet<_>>().len();
        let is_by_law = self.asking.choices.kind != DraftKind::Custom;
        let is_ranked = self.contest.in_file.as_ref().is_some_and(|contest| contest.ranked);
        let firsts = is_ranked.then(|| self.with_first_preferences());
        let doubts = self.votes.keys().filter_map(|name| match listed {
            _ if role(name) == Some("write-in")
                && self.contest.in_file.is_some()
                && (listed.is_none() || self.ballots(name) == 0) =>
            {
                None
            }
            _ if self.asking.choices.answers() => words::answer(name).is_none().then(|| Doubt {
                name,
                why: say!("it is neither yes nor no"),
                meant: None,
                may_stand: false,
                is_slight: false,
            }),
            Some(listed) if listed.iter().all(|one| one.name != *name) => Some(Doubt {
                name,
                why: if known.first.is_some() {
                    say!("it did not stand in the first round")
                } else {
                    say!("it is not in the list of candidates")
                },
                meant: nearest(name, listed.iter().map(|one| one.name.as_str())),
                may_stand: false,
                is_slight: false,
            }),
            None if is_said(name) => None,
            None if !is_marked => self
                .split(name, firsts.as_ref())
                .or_else(|| self.misspelt(name))
                .or_else(|| self.unlike(name, constituencies)),
            _ => None,
        });
        let is_slight = |doubt: &Doubt| {
            self.contest.in_file.is_some()
                && !is_by_law
                && doubt.may_stand
                && (doubt.is_slight || (is_ranked && self.split(doubt.name, firsts.as_ref()).is_none()))
        };
        let (mut slight, mut doubts): (Vec<Doubt>, Vec<Doubt>) = doubts.take(MOST_DOUBTS).partition(is_slight);
        slight.sort_by_key(|doubt| doubt.meant.is_none());
        for Doubt { name, why, .. } in slight.into_iter().take(ASKED) {
            ledger.warn(say!(
                "“{name}” is counted as a choice of its own, although {why}; --same or --invalid says what it is"
            ));
        }
        doubts.truncate(ASKED);
        let Some(first) = doubts.first() else { return Ok(()) };
        let file = self.place(first.name, known).unwrap_or_else(|| self.asking.file.clone());
        // No option may make a name or a spoilt ballot of the rows that a quote has swallowed.
        if let Some(count) = self.swallowed(first.name) {
            let question = say!("A quote in this row makes one cell of {count} lines. Is it a stray one?");
            let way =
                say!("If so, remove it from the file: no option can settle this. Otherwise put the name on one line.");
            return Err(Asking { file, ..self.asking.clone() }.ask(question, lines(vec![way])));
        }
        let mut asked = doubts.iter().map(|Doubt { name, why, .. }| {
            say!("What is “{name}”? It is on {} {0|ballot|ballots}, and {why}.", self.ballots(name))
        });
        let question = asked.next().unwrap_or_default();
        let ways = doubts.iter().map(|doubt| self.ways(doubt));
        let more = asked.map(Some).chain([None]);
        let readings = ways.zip(more).map(|(ways, next)| joined([ways].into_iter().chain(next), "\n"));
        Err(Asking { file, ..self.asking.clone() }.ask(question, joined(readings, "")))
    }

    /// How many lines a name has in the file, where they are several and seem to have cells.
    fn swallowed(&self, name: &str) -> Option<usize> {
        let is_it = |meaning: &Meaning| matches!(meaning, Meaning::Name(own) if own == name);
        let mut cells = self.meanings.iter().filter(|(_, meaning)| is_it(meaning)).map(|(cell, _)| cell);
        let has_rows = |cell: &&String| cell.lines().skip(1).any(|line| line.contains([',', ';', '\t', '|']));
        cells.find(has_rows).map(|cell| cell.lines().count())
    }

    /// The options that settle a doubt.
    fn ways(&self, Doubt { name, meant, may_stand, .. }: &Doubt) -> Message {
        let same = |meant: &str| quoted(&format!("{name}={meant}"));
        let answers = ["Yes", "No"].map(|answer| say!("--same {}    another word for this answer", same(answer)));
        let spelling = match meant {
            _ if self.asking.choices.answers() => answers.to_vec(),
            _ if words::answer(name) == Some(true) => {
                vec![say!("--same {}    votes for NAME, who stands alone", same("NAME"))]
            }
            _ if words::answer(name) == Some(false) => {
                vec![say!("{}    votes against all candidates", format!("--same {}", same(AGAINST_ALL)))]
            }
            Some(meant) => vec![say!("--same {}    another spelling of this name", same(meant))],
            None => vec![say!("--same {}    another spelling of NAME", same("NAME"))],
        };
        let invalid = say!("--invalid {}    a spoilt ballot", quoted(name));
        let mut ways = if meant.is_some() { [spelling, vec![invalid]] } else { [vec![invalid], spelling] }.concat();
        ways.extend(may_stand.then(|| say!("--same {}    a candidate or list of this name", same(name))));
        lines(ways)
    }

    /// The file and line of the first ballot with a name.
    fn place(&self, name: &str, known: &Known) -> Option<String> {
        let (grouped, groups) = known.grouped.map(|grouped| (grouped, &grouped.groups))?;
        let index = self.contest.parts.iter().find_map(|part| {
            let table = &self.all[part.table].table;
            let choice = &table.columns[part.choice];
            let is_it = |group: &usize| matches!(self.meanings.get(&choice.values[choice.code(*group)]), Some(Meaning::Name(own)) if own == name);
            Some(*table.indexes.get(part.groups().find(is_it)?)? as usize)
        })?;
        let wanted: Vec<bool> = (0..groups.len()).map(|other| other == index).collect();
        let row = groups.pick(&wanted, &vec![None; groups.len()]).ok()?.into_iter().next()?;
        Some(format!("{}:{}", grouped.files[row.input].path.display(), row.line))
    }

    /// The names that stand at the first rank of some ballot.
    fn with_first_preferences(&self) -> BTreeSet<&str> {
        let cells = self.contest.parts.iter().flat_map(|part| {
            let table = &self.all[part.table].table;
            let choice = &table.columns[part.choice];
            part.groups().filter(|group| table.votes[*group] > 0).map(|group| &choice.values[choice.code(group)])
        });
        let name = |cell: &String| {
            if let Some(Meaning::Name(name)) = self.meanings.get(cell) { Some(name.as_str()) } else { None }
        };
        cells.filter_map(name).collect()
    }

    /// A name on ranked ballots that is another one with some words more or less: it stands at later ranks only, or the other has something in brackets.
    /// As two candidates, the one would lack the transfers of the other. `firsts` stand at a first rank.
    fn split<'d>(&'d self, name: &'d str, firsts: Option<&BTreeSet<&str>>) -> Option<Doubt<'d>> {
        let firsts = firsts.filter(|_| self.votes.len() <= MOST_COMPARED)?;
        let set = |name: &str| words_of(name).into_iter().collect::<BTreeSet<_>>();
        let own = set(name);
        let is_like = |other: &&String| {
            let theirs = set(other);
            let is_slip = !has_digit(name)
                && name.chars().count() > 6
                && own.iter().all(|word| word.chars().count() > 1)
                && distance(&fold(name), &fold(other)) == 1;
            let is_part = !own.is_empty() && !theirs.is_empty() && (own.is_subset(&theirs) || theirs.is_subset(&own));
            firsts.contains(other.as_str()) && (is_part || is_slip)
        };
        let is_later = !firsts.contains(name) && self.ballots(name) > 1;
        let later = self.votes.keys().filter(|_| is_later).find(is_like);
        let meant = self.bracketed(name).chain(later).find(|other| self.stand_together(name, other))?;
        Some(Doubt {
            name, why: say!("it is nearly “{meant}”"), meant: Some(meant), may_stand: true, is_slight: false
        })
    }

    /// A name that is nearly that of a rival, and much rarer or never found in the same station.
    fn misspelt<'d>(&'d self, name: &'d str) -> Option<Doubt<'d>> {
        if self.votes.len() > MOST_COMPARED {
            return None;
        }
        let (own, folded) = (self.ballots(name), fold(name));
        let is_like = |other: &&String| {
            let most = self.ballots(other);
            if (most, other.as_str()) <= (own, name) || !self.stand_together(name, other) {
                return false;
            }
            let (mine, theirs) = (words_of(name), words_of(other));
            let only = |ones: &[String], others: &[String]| {
                ones.iter().filter(|word| !others.contains(word)).cloned().collect::<Vec<_>>()
            };
            let (only_mine, only_theirs) = (only(&mine, &theirs), only(&theirs, &mine));
            // Numbers and initials are there to tell two apart.
            let tells = |words: &[String]| {
                !words.is_empty() && words.iter().all(|word| word.chars().count() < 2 || has_digit(word))
            };
            if tells(&only_mine) && tells(&only_theirs) {
                return false;
            }
            // `Ash A.` beside `Ash Ann`.
            let is_initial = |word: &String| {
                word.chars().count() == 1 && !has_digit(word) && only_theirs.iter().any(|whole| whole.starts_with(word))
            };
            if only_mine.len() < mine.len() && !only_mine.is_empty() && only_mine.iter().all(is_initial) {
                return true;
            }
            let length = folded.chars().count();
            let is_part = !mine.is_empty() && (only_mine.is_empty() || only_theirs.is_empty());
            let times = match distance(&folded, &fold(other)) {
                // The last line of a file may be cut off in a name.
                _ if own == 1 && most > 1 && is_cut(name, other) => return true,
                1 if length > 3 => 20,
                2 if length > 6 => 100,
                _ if is_part && only_mine.is_empty() && only_theirs.is_empty() => 1,
                _ if is_part && length > 3 && !self.asking.elects_lists() && self.contest.vote != super::Vote::List => {
                    100
                }
                _ => return false,
            };
            own.saturating_mul(times) <= most
                || (own <= 2 && 3 * own <= most)
                || (own > 2 && times < 100 && self.never_meet(name, other))
        };
        let meant = self.votes.keys().filter(is_like).max_by_key(|other| self.ballots(other))?;
        let is_slight = distance(&folded, &fold(meant)) > 2
            && !is_cut(name, meant)
            && words_of(name).len() != words_of(meant).len();
        Some(Doubt { name, why: say!("it is nearly “{meant}”"), meant: Some(meant), may_stand: true, is_slight })
    }

    /// A value that is written as the other names are not, or found where they are not.
    fn unlike<'d>(&'d self, name: &'d str, constituencies: usize) -> Option<Doubt<'d>> {
        let is_by_law = self.asking.choices.kind != DraftKind::Custom;
        let people = || self.votes.keys().filter(|other| *other != name && role(other).is_none());
        let most_are = |fits: &dyn Fn(&str) -> bool| {
            let (fitting, others): (Vec<_>, Vec<_>) = people().partition(|other| fits(other));
            fitting.len() > others.len()
                && fitting.iter().map(|other| self.ballots(other)).sum::<u64>() > self.ballots(name)
        };
        let is_capital = |name: &str| name.contains(char::is_uppercase);
        let has_letters = |name: &str| name.contains(char::is_alphabetic);
        let is_one_word = |name: &str| name.split_whitespace().count() == 1;
        let is_of_people = is_by_law && !self.asking.elects_lists() && self.contest.vote != super::Vote::List;
        let is_everywhere = self.votes[name].len() > 2.max(constituencies / 4)
            || (self.votes[name].len() == constituencies && constituencies > 1);
        let why = match role(name) {
            Some("write-in") if is_by_law => say!("the law has no names written in"),
            Some("yes" | "no") if is_by_law => say!("it is an answer, and no name"),
            None if is_by_law && Word::Rest.is(name) => say!("it stands for several, and none of them is named"),
            None if words::has(name, "doubtful") && (is_by_law || words::is(name, "doubtful")) => {
                say!("it sounds like a spoilt ballot")
            }
            None if name.chars().all(|letter| letter == 'X') && most_are(&|other| other.chars().count() > 2) => {
                say!("it looks like a cell that is blacked out")
            }
            None if !has_letters(name)
                && 2 * people().filter(|other| has_letters(other)).map(|other| self.ballots(other)).sum::<u64>()
                    > self.votes.keys().map(|other| self.ballots(other)).sum() =>
            {
                say!("it has no letters, unlike the other names")
            }
            None if name.contains(char::is_lowercase) && !is_capital(name) && most_are(&is_capital) => {
                say!("it has no capital letter, unlike the other names")
            }
            None if is_by_law && is_everywhere && most_are(&|other| self.votes[other].len() == 1) => {
                say!("it is found in several constituencies, unlike the other names")
            }
            None if is_of_people
                && is_one_word(name)
                && people().count() > 1
                && people().all(|other| !is_one_word(other)) =>
            {
                say!("it is a single word, unlike the other names")
            }
            _ => return None,
        };
        Some(Doubt { name, why, meant: None, may_stand: true, is_slight: !words::is(name, "doubtful") })
    }
}

/// The words of a name, as they are compared.
fn words_of(name: &str) -> Vec<String> {
    name.split(|letter: char| !letter.is_alphanumeric()).map(fold).filter(|word| !word.is_empty()).collect()
}

/// Whether a name is the beginning of another one, and ends within a word of it.
fn is_cut(name: &str, other: &str) -> bool {
    other.strip_prefix(name).is_some_and(|rest| rest.starts_with(char::is_alphabetic))
}
