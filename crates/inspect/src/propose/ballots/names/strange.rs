//! Finds choice values that may not be candidates: unlike the other names, or nearly equal to one. Counting such a
//! value as a name would take votes from a real candidate.

use std::collections::{BTreeMap, BTreeSet};

use saylau_columns::cell::is_spreadsheet_error;
use saylau_columns::words::Word;
use saylau_sheets::alike::fold;
use saylau_sheets::nearest::distance;
use saylau_statement::compile::ColumnSource;
use saylau_tally::message::{Message, say};

use super::{Meaning, NameResolver, PriorKnowledge};
use crate::ask::ledger::Ledger;
use crate::ask::{Answer, Argument};
use crate::open::lists::Candidate;
use crate::propose::ballots::contests::Vote;
use crate::propose::{BallotContext, Stop};
use crate::request::choices::{DraftKind, veto_advice};
use crate::request::filters::{RowFilter, filter_option};
use crate::request::standing::outcome_fingerprint;
use crate::words::choices::{AGAINST_ALL, role};
use crate::words::near::{Sketch, differ_by_label, folded_words, meant_by};
use crate::words::{self, has_digit};

/// The most doubtful values that are reported at once.
const MOST_REPORTED: usize = 8;

/// Names of up to this many characters are too short for one edit, or a missing word, to suggest a typo.
const SHORT_NAME: usize = 3;

/// Names of up to this many characters are too short for weaker signs of a typo, such as two edits.
const MEDIUM_NAME: usize = 6;

/// A name one edit away from a rival's is suspect if it is at least this many times rarer.
const LIKELY_TYPO_RARITY: u64 = 20;

/// A name two edits or some words away from a rival's is suspect if it is at least this many times rarer.
const POSSIBLE_TYPO_RARITY: u64 = 100;

/// A name on at most this many ballots needs only [`STRAY_RARITY`] to be suspect.
const STRAY_BALLOTS: u64 = 2;

/// How many times rarer than a similar name such a stray name must be, since small votes cannot show more.
const STRAY_RARITY: u64 = 3;

/// A name on a single ballot is odd beside one with this many.
const LONE_RARITY: u64 = 10;

/// A value found in more than one in this many constituencies is too widespread for a local candidate.
const WIDESPREAD_ONE_IN: usize = 4;

/// A doubtful choice value: why it is suspect, and which name may be meant.
struct Doubt<'d> {
    name: &'d str,
    why: Message,
    meant: Option<&'d str>,
    /// Whether the value could still be a real candidate.
    may_stand: bool,
    /// Whether only its appearance is suspect. People type anything into forms, so there this is just a warning.
    is_slight: bool,
}

impl NameResolver<'_> {
    /// Asks the user about every name that is not `listed` or, without a list, about every suspect one. Names taken
    /// from headers (`is_marked`) are never suspect.
    pub(super) fn check_names(
        &self,
        listed: Option<&[Candidate]>,
        is_marked: bool,
        known: &PriorKnowledge,
        ledger: &mut Ledger,
    ) -> Result<(), Stop> {
        let is_said =
            |name: &str| self.asking.hints.same.iter().any(|(spelling, said)| said == name && spelling == name);
        let constituencies = self.values.keys().map(|(_, constituency)| constituency).collect::<BTreeSet<_>>().len();
        let is_by_law = self.asking.choices.kind != DraftKind::Custom;
        let is_ranked = self.contest.in_file.as_ref().is_some_and(|contest| contest.ranked);
        let firsts = is_ranked.then(|| self.with_first_preferences());
        let sketches: Vec<(&String, Sketch)> = self.votes.keys().map(|name| (name, Sketch::new(name))).collect();
        let near = |own: &Sketch| {
            sketches.iter().filter(|(_, other)| own.may_be(other)).map(|(name, _)| *name).collect::<Vec<_>>()
        };
        let found = sketches.iter().filter_map(|&(name, ref sketch)| match listed {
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
                meant: meant_by(name, listed.iter().map(|one| one.name.as_str())),
                may_stand: false,
                is_slight: false,
            }),
            None if is_said(name) => None,
            None if !is_marked => self
                .suspect_variant(name, &near(sketch), firsts.as_ref())
                .or_else(|| self.suspect_typo(name, &near(sketch)))
                .or_else(|| self.suspect_outlier(name, constituencies)),
            _ => None,
        });
        let is_slight = |doubt: &Doubt| {
            self.contest.in_file.is_some()
                && !is_by_law
                && doubt.may_stand
                && (doubt.is_slight
                    || (is_ranked
                        && self
                            .suspect_variant(doubt.name, &near(&Sketch::new(doubt.name)), firsts.as_ref())
                            .is_none()))
        };
        let mut slight = Vec::new();
        let grave = found.filter_map(|doubt| {
            if !is_slight(&doubt) {
                return Some(doubt);
            }
            slight.push(doubt);
            None
        });
        let doubts: Vec<Doubt> = grave.take(if listed.is_some() { usize::MAX } else { MOST_REPORTED }).collect();
        slight.sort_by_key(|doubt| doubt.meant.is_none());
        for Doubt { name, why, .. } in slight.into_iter().take(MOST_REPORTED) {
            ledger.warn(counted_apart(name, &why));
        }

        self.ask_about(&doubts, known, ledger)?;
        // With a ballot paper, the other contests are searched for unknown names too.
        if listed.is_some() { Ok(()) } else { Ok(ledger.ensure_all_listed()?) }
    }

    fn ask_about(&self, doubts: &[Doubt], known: &PriorKnowledge, ledger: &mut Ledger) -> Result<(), Stop> {
        let Some(first) = doubts.first() else { return Ok(()) };
        let file = self.first_location(first.name, known).unwrap_or_else(|| self.asking.file.clone());
        // Rows swallowed by a stray quote must be fixed in the file; no option may turn them into a name or a spoilt
        // ballot.
        if let Some(count) = self.swallowed_lines(first.name) {
            let question = say!("A quote in this row makes one cell of {count} lines. Is it a stray one?");
            let way = Answer::advice(say!(
                "If so, remove it from the file: no option can settle this. Otherwise put the name on one line."
            ));
            return Err(BallotContext { file, ..self.asking.clone() }.ask(question, vec![way]));
        }
        let files = [file].into_iter().chain(std::iter::repeat(self.asking.file.clone()));
        for (doubt @ Doubt { name, why, .. }, file) in doubts.iter().zip(files) {
            let question = say!("What is “{name}”? It is on {} {0|ballot|ballots}, and {why}.", self.ballots(name));
            ledger.ask_about_name(name, file, question, self.ways(doubt));
        }
        Ok(())
    }

    /// Warns of names on which the outcome depends although they may be no candidates: a catch-all such as `Other`,
    /// a name one edit away from a more frequent one, and a name on a single ballot.
    pub(super) fn warn_of_deciding_names(&self, ledger: &mut Ledger) {
        let is_said = |name: &str| self.asking.hints.same.iter().any(|(_, said)| said == name);
        let mut papers: BTreeMap<&str, (Vec<&String>, Vec<u64>)> = BTreeMap::new();
        for (name, places) in &self.votes {
            for (place, votes) in places {
                let paper = papers.entry(place).or_default();
                paper.0.push(name);
                paper.1.push(*votes);
            }
        }
        let are_lists = self.asking.elects_lists() || self.contest.vote == Vote::List;
        let looks_for_lone = self.asking.choices.decides() && self.contest.in_file.is_none() && !are_lists;
        let mut doubts = BTreeMap::new();
        for (names, votes) in papers.values() {
            let all = votes.iter().fold(0, |sum: u64, votes| sum.saturating_add(*votes));
            let outcome =
                |votes: &[u64]| outcome_fingerprint(votes, all, are_lists, self.asking.choices, self.asking.law);
            for (at, name) in names.iter().enumerate().filter(|(_, name)| Word::Rest.is(name) && !is_said(name)) {
                let mut others = votes.clone();
                others[at] = 0;
                if self.asking.choices.decides() && outcome(&others) != outcome(votes) {
                    ledger.warn(counted_apart(name, &say!("it stands for several, and none of them is named")));
                }
            }
            let sketches: Vec<Sketch> = names.iter().map(|name| Sketch::new(name)).collect();
            let contending = votes.iter().max().map_or(0, |most| most / 2).max(LONE_RARITY);
            let pairs = (0..names.len()).flat_map(|rare| (0..names.len()).map(move |usual| (rare, usual)));
            for (rare, usual) in pairs.filter(|(rare, usual)| (votes[*rare], rare) < (votes[*usual], usual)) {
                let (name, meant) = (names[rare], names[usual]);
                let is_rare = votes[rare].saturating_mul(STRAY_RARITY) < votes[usual];
                let is_slip = sketches[rare].may_be(&sketches[usual])
                    && name.chars().count() >= SHORT_NAME
                    && !has_digit(name)
                    && ((is_rare && is_one_slip(name, meant)) || (!are_lists && differ_by_initials(name, meant)))
                    && !differ_by_label(name, meant);
                let is_lone = looks_for_lone && votes[rare] == 1 && votes[usual] >= contending && role(name).is_none();
                if !(is_slip || is_lone) || is_said(name) {
                    continue;
                }
                let mut joined = votes.clone();
                (joined[rare], joined[usual]) = (0, votes[usual].saturating_add(votes[rare]));
                if outcome(&joined) != outcome(votes) {
                    let why = if is_slip {
                        say!("it is nearly “{meant}”")
                    } else {
                        say!("it is on a single ballot, which could change the outcome")
                    };
                    if is_slip || !doubts.contains_key(name) {
                        doubts.insert(name, why);
                    }
                }
            }
        }
        for (name, why) in doubts {
            ledger.warn(counted_apart(name, &why));
        }
    }

    /// If the cell for `name` spans several lines that look like CSV rows, as after a stray quote, returns their
    /// number.
    fn swallowed_lines(&self, name: &str) -> Option<usize> {
        let is_it = |meaning: &Meaning| matches!(meaning, Meaning::Name(own) if own == name);
        let mut cells = self.meanings.iter().filter(|(_, meaning)| is_it(meaning)).map(|(cell, _)| cell);
        let has_rows = |cell: &&String| cell.lines().skip(1).any(|line| line.contains([',', ';', '\t', '|']));
        cells.find(has_rows).map(|cell| cell.lines().count())
    }

    /// The command-line options that would resolve a doubt.
    fn ways(&self, Doubt { name, meant, may_stand, .. }: &Doubt) -> Vec<Answer> {
        let same = |meant: &str| Argument::same(name, meant);
        let answers = ["Yes", "No"].map(|answer| Answer::new([same(answer)], say!("another word for this answer")));
        let spelling = match meant {
            _ if self.asking.choices.answers() => answers.to_vec(),
            _ if words::answer(name) == Some(true) => {
                vec![Answer::new([same("NAME")], say!("votes for NAME, who stands alone"))]
            }
            _ if words::answer(name) == Some(false) => {
                vec![Answer::new([same(AGAINST_ALL)], say!("votes against all candidates"))]
            }
            Some(meant) => vec![Answer::new([same(meant)], say!("another spelling of this name"))],
            None => vec![Answer::new([same("NAME")], say!("another spelling of NAME"))],
        };
        let invalid = Answer::new([Argument::invalid(name)], say!("a spoilt ballot"));
        let mut ways = if meant.is_some() { [spelling, vec![invalid]] } else { [vec![invalid], spelling] }.concat();
        ways.extend(may_stand.then(|| Answer::new([same(name)], say!("a candidate or list of this name"))));
        ways.extend(veto_advice(name, self.asking.choices));
        ways.extend(self.skip_options(name).map(|options| Answer::new(options, say!("leave these rows out"))));
        ways
    }

    /// The options that leave out the rows with `name`, if it fills a whole cell there.
    fn skip_options(&self, name: &str) -> Option<BTreeSet<Argument>> {
        let mut options = BTreeSet::new();
        for part in &self.contest.parts {
            let read = &self.all[part.table];
            let choice = &read.table.columns[part.choice];
            let ColumnSource::Cell(at) = choice.at else { return None };
            let is_it = |cell: &&str| matches!(self.meanings.get(*cell), Some(Meaning::Name(own)) if own == name);
            options.extend(
                part.values(choice)
                    .filter(is_it)
                    .map(|cell| filter_option(&read.files.headers, at, cell, RowFilter::skip)),
            );
        }
        (!options.is_empty()).then_some(options)
    }

    /// The location, as `file:line`, of the first ballot for `name`.
    fn first_location(&self, name: &str, known: &PriorKnowledge) -> Option<String> {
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

    /// The names that are the first preference on at least one ballot.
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

    /// On ranked ballots, suspects `name` of being a variant of another: it resembles one of `firsts` (the first
    /// preferences) but occurs only at later ranks, or the other adds something in brackets. Counted separately, one
    /// would miss the other's transfers.
    fn suspect_variant<'d>(
        &'d self,
        name: &'d str,
        near: &[&'d String],
        firsts: Option<&BTreeSet<&str>>,
    ) -> Option<Doubt<'d>> {
        let firsts = firsts?;
        let set = |name: &str| words_of(name).into_iter().collect::<BTreeSet<_>>();
        let own = set(name);
        let is_like = |other: &&String| {
            let theirs = set(other);
            let is_slip = !has_digit(name)
                && name.chars().count() > MEDIUM_NAME
                && own.iter().all(|word| word.chars().count() > 1)
                && is_one_slip(name, other);
            let is_part = !own.is_empty() && !theirs.is_empty() && (own.is_subset(&theirs) || theirs.is_subset(&own));
            firsts.contains(other.as_str()) && (is_part || is_slip)
        };
        let is_later = !firsts.contains(name) && self.ballots(name) > 1;
        let later = near.iter().copied().filter(|_| is_later).find(is_like);
        let meant = self.bracketed(name).chain(later).find(|other| self.stand_together(name, other))?;
        Some(Doubt {
            name, why: say!("it is nearly “{meant}”"), meant: Some(meant), may_stand: true, is_slight: false
        })
    }

    /// Suspects `name` of being a typo: it is close to a rival's name, and much rarer or never in the same station.
    fn suspect_typo<'d>(&'d self, name: &'d str, near: &[&'d String]) -> Option<Doubt<'d>> {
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
            if differ_by_label(name, other) {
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
                1 if length > SHORT_NAME => LIKELY_TYPO_RARITY,
                2 if length > MEDIUM_NAME => POSSIBLE_TYPO_RARITY,
                _ if is_part && only_mine.is_empty() && only_theirs.is_empty() => 1,
                _ if is_part
                    && length > SHORT_NAME
                    && !self.asking.elects_lists()
                    && self.contest.vote != Vote::List =>
                {
                    POSSIBLE_TYPO_RARITY
                }
                _ => return false,
            };
            own.saturating_mul(times) <= most
                || (own <= STRAY_BALLOTS && STRAY_RARITY * own <= most)
                || (own > STRAY_BALLOTS && times < POSSIBLE_TYPO_RARITY && self.never_meet(name, other))
        };
        let meant = near.iter().copied().filter(is_like).max_by_key(|other| self.ballots(other))?;
        let is_slight = distance(&folded, &fold(meant)) > 2
            && !is_cut(name, meant)
            && words_of(name).len() != words_of(meant).len();
        Some(Doubt { name, why: say!("it is nearly “{meant}”"), meant: Some(meant), may_stand: true, is_slight })
    }

    /// Suspects `name` of not being a candidate, because its wording, form or spread over constituencies is unlike the
    /// other names.
    fn suspect_outlier<'d>(&'d self, name: &'d str, constituencies: usize) -> Option<Doubt<'d>> {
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
        let is_of_people = is_by_law && !self.asking.elects_lists() && self.contest.vote != Vote::List;
        let is_everywhere = self.votes[name].len() > 2.max(constituencies / WIDESPREAD_ONE_IN)
            || (self.votes[name].len() == constituencies && constituencies > 1);
        let has_code = || self.values.values().any(|found| found.name == Some(name));
        let outvotes_people = || {
            self.asking.choices.decides()
                && self.votes.keys().all(|other| role(other) != Some("yes"))
                && people().map(|other| self.ballots(other)).max().is_some_and(|most| most <= self.ballots(name))
        };
        let why = match role(name) {
            None if is_spreadsheet_error(name) => say!("it is a spreadsheet's error"),
            Some("write-in") if is_by_law => say!("the law has no names written in"),
            Some(answer @ ("yes" | "no")) if is_by_law || (answer == "no" && outvotes_people()) => {
                say!("it is an answer, and no name")
            }
            None if is_by_law && Word::Rest.is(name) => say!("it stands for several, and none of them is named"),
            None if words::abbreviates(name, "spoilt")
                || (words::has(name, "doubtful") && (is_by_law || words::is(name, "doubtful"))) =>
            {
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
                && !has_code()
                && is_one_word(name)
                && people().count() > 1
                && people().all(|other| !is_one_word(other)) =>
            {
                say!("it is a single word, unlike the other names")
            }
            _ => return None,
        };
        Some(Doubt {
            name,
            why,
            meant: None,
            may_stand: true,
            is_slight: !words::is(name, "doubtful") && !is_spreadsheet_error(name),
        })
    }
}

/// The warning that a doubtful `name` is counted as it stands, and `why` it is doubtful.
fn counted_apart(name: &str, why: &Message) -> Message {
    say!("“{name}” is counted as a choice of its own, although {why}; --same or --invalid says what it is")
}

/// Whether two names differ by one edit, or by two neighbouring letters that changed places.
fn is_one_slip(one: &str, other: &str) -> bool {
    let [one, other] = [one, other].map(|name| fold(name).chars().collect::<Vec<char>>());
    let before = one.iter().zip(&other).take_while(|(own, theirs)| own == theirs).count();
    let (one, other) = (&one[before..], &other[before..]);
    let after = one.iter().rev().zip(other.iter().rev()).take_while(|(own, theirs)| own == theirs).count();
    match (&one[..one.len() - after], &other[..other.len() - after]) {
        ([_], [] | [_]) | ([], [_]) => true,
        ([first, second], swapped) => swapped == [*second, *first],
        _ => false,
    }
}

/// Whether one name is the other with initials added.
fn differ_by_initials(one: &str, other: &str) -> bool {
    let (one, other) = (folded_words(one), folded_words(other));
    one.len() != other.len()
        && !one.is_disjoint(&other)
        && one.symmetric_difference(&other).all(|word| word.chars().count() == 1 && !has_digit(word))
}

/// Splits a name into words, folded for comparison.
fn words_of(name: &str) -> Vec<String> {
    name.split(|letter: char| !letter.is_alphanumeric()).map(fold).filter(|word| !word.is_empty()).collect()
}

/// Whether `name` is `other` cut off in the middle of a word.
fn is_cut(name: &str, other: &str) -> bool {
    other.strip_prefix(name).is_some_and(|rest| rest.starts_with(char::is_alphabetic))
}
