//! Proposes which blocks of ballots make one vote, by their titles, numbers and names.

use std::collections::BTreeSet;

use saylau_columns::words::{Word, is_signature, is_way, key, norm};
use saylau_draft::request::{DraftChoices, DraftKind};
use saylau_draft::words::rounds::round_named;
use saylau_draft::words::votes::{names_part, office};
use saylau_draft::words::{
    choice_key, count_distinct, has, has_any, has_digit, header_role, is_all, repeated, suggested_role,
};
use saylau_guess::open::blocks::{Block, are_nearly_all};
use saylau_guess::propose::vote_names::{name_different_votes, names_vote};
use saylau_statement::Role;

/// A longer phrase without a number is the title of a vote, even if it speaks of a place.
const MAX_PLACE_WORDS: usize = 2;

/// The blocks of one vote.
#[derive(Clone)]
pub(super) struct Vote<'b> {
    /// Empty if no title names it.
    pub name: String,
    pub parts: Vec<Part<'b>>,
}

#[derive(Clone)]
pub(super) struct Part<'b> {
    /// Its index among all blocks.
    pub at: usize,
    pub block: &'b Block,
    /// The station, box or bundle that its titles name; empty if they name none.
    pub place: String,
}

impl Part<'_> {
    fn choices(&self) -> BTreeSet<String> {
        self.block.choices().into_iter().map(choice_key).collect()
    }
}

/// What the titles of a block say.
#[derive(Default)]
struct Titles {
    subjects: Vec<String>,
    places: Vec<String>,
}

impl Titles {
    fn read(titles: &[&str], may_be_motion: bool, may_sign: bool, choices: &DraftChoices) -> Self {
        let mut read = Self::default();
        let is_line_to_sign = |title: &str| {
            is_signature(title) && title.split_once(':').is_some_and(|(_, rest)| is_all(rest, "clerical"))
        };
        for title in titles.iter().filter(|title| !is_line_to_sign(title)) {
            let clauses = title.split(" - ").flat_map(|part| part.split([',', ';', '(', ')', '–', '—']));
            let mut rest: Vec<&str> = clauses.map(str::trim).filter(|clause| !clause.is_empty()).collect();
            let all = rest.len();
            read.places
                .extend(rest.extract_if(.., |clause| is_place(clause, may_be_motion, choices)).map(str::to_owned));
            let is_aside = |clause: &str| {
                (has_any(clause, &["teller", "continued"])
                    || (clause.contains('_') || may_sign && clause.contains(':')) && is_signature(clause))
                    && !names_vote(clause, choices)
            };
            rest.retain(|clause| !is_aside(clause));
            read.subjects.extend(
                (!rest.is_empty()).then(|| if rest.len() == all { (*title).to_owned() } else { rest.join(", ") }),
            );
        }
        read
    }

    /// The subjects that name a vote, or else the nearest.
    fn subject(&self, lines: usize, choices: &DraftChoices) -> Option<String> {
        let near = self.subjects.iter().take(lines).rev().map(String::as_str);
        let named: Vec<&str> = near.filter(|subject| names_vote(subject, choices)).collect();
        if named.is_empty() { self.subjects.first().cloned() } else { Some(named.join(", ")) }
    }
}

/// Whether a clause names a place whose ballots are added to those of others. A motion may be to `Close station 2`.
fn is_place(clause: &str, may_be_motion: bool, choices: &DraftChoices) -> bool {
    let is_of_place =
        |word: &str| has_digit(word) || names_part(word) || has(word, "election") || is_all(word, "serial");
    let elects = choices.in_constituencies()
        && matches!(header_role(&clause.to_lowercase()), Some(Role::Region | Role::Constituency | Role::Place));
    (has_digit(clause) || clause.split(' ').count() <= MAX_PLACE_WORDS)
        && names_part(clause)
        && (!may_be_motion || is_way(clause) || is_all(clause, "bundle") || norm(clause).split(' ').all(is_of_place))
        && !(elects || names_vote(clause, choices) || Word::Office.is_in(clause))
}

/// Groups `blocks` by the subjects of their titles. One without a subject belongs to the vote before it, unless it alone is
/// named like a place.
pub(super) fn by_titles<'b>(blocks: &[&'b Block], choices: &DraftChoices) -> Vec<Vote<'b>> {
    // `Chair: Ann Ash` is a signature, unless all blocks stand right below offices, and these differ.
    let offices = blocks.iter().filter_map(|block| office(block.titles.first()?.split([':', '(']).next()?));
    let may_sign = offices.clone().count() < blocks.len() || count_distinct(offices) < 2;
    let read = |block: &&Block| {
        let own = block.titles.iter().filter(|title| !blocks.iter().all(|other| other.titles.contains(title)));
        let mut titles: Vec<&str> = own.map(String::as_str).collect();
        // `Vote for chair` above one block and `Vote for auditor` above another are their titles.
        let mut headers = block
            .headers()
            .filter(|header| !blocks.iter().all(|other| other.headers().any(|own| key(own) == key(header))));
        let is_untitled = blocks.iter().any(|other| other.titles.is_empty());
        titles.splice(..0, headers.next().filter(|_| is_untitled && headers.next().is_none()));
        // Above bare answers, `Postal voting` may be a way of voting or a motion.
        if block.headers().count() == 1 && block.is_motion() && !titles.iter().any(|title| has_digit(title)) {
            return Titles { subjects: titles.into_iter().map(str::to_owned).collect(), places: Vec::new() };
        }
        Titles::read(&titles, choices.kind == DraftKind::Custom && block.is_motion(), may_sign, choices)
    };
    let titles: Vec<Titles> = blocks.iter().map(read).collect();
    // The first block has the titles of the whole sheet too.
    let lines = titles.iter().skip(1).map(|own| own.subjects.len()).max().unwrap_or(0);
    let (mut votes, mut name, mut place) = (Vec::<Vote>::new(), String::new(), String::new());
    for (at, (block, own)) in blocks.iter().zip(&titles).enumerate() {
        let own_place = own.places.iter().rev().map(String::as_str).collect::<Vec<_>>().join(", ");
        match own.subject(lines, choices) {
            Some(subject) if block.titles.iter().any(|title| has(title, "continued")) => {
                let goes_on = |vote: &&Vote| {
                    vote.name.strip_prefix(&subject).is_some_and(|rest| !rest.starts_with(char::is_alphanumeric))
                };
                let earlier = votes.iter().filter(goes_on).max_by_key(|vote| vote.name == subject);
                name = earlier.map_or(subject, |vote| vote.name.clone());
            }
            Some(subject) => name = subject,
            None if at > 0 && place.is_empty() && !own_place.is_empty() && !has_digit(&own_place) => {
                name.clone_from(&own_place);
            }
            None => {}
        }
        if !own_place.is_empty() && own_place != name {
            place = own_place;
        }
        let part = Part {
            at,
            block,
            place: block
                .place
                .iter()
                .chain([&place])
                .filter(|text| !text.is_empty())
                .cloned()
                .collect::<Vec<_>>()
                .join(", "),
        };
        match votes.iter_mut().find(|vote| key(&vote.name) == key(&name)) {
            Some(vote) => vote.parts.push(part),
            None => votes.push(Vote { name: name.clone(), parts: vec![part] }),
        }
    }
    votes
}

/// What tells each of the `blocks` from the others: its vote and its place. It is empty where nothing does.
pub(super) fn labels(blocks: &[&Block], votes: &[Vote]) -> Vec<String> {
    let mut labels = vec![String::new(); blocks.len()];
    for vote in votes {
        for part in &vote.parts {
            let telling =
                [(&vote.name, votes.len() > 1), (&part.place, vote.has_places() || votes[0].has_places())].into_iter();
            let telling = telling.filter(|(text, tells)| *tells && !text.is_empty()).map(|(text, _)| text.as_str());
            labels[part.at] = telling.collect::<Vec<_>>().join(", ");
        }
    }
    let nearest: Option<Vec<String>> = blocks.iter().map(|block| block.titles.first().cloned()).collect();
    nearest.filter(|_| labels.iter().all(String::is_empty)).unwrap_or(labels)
}

impl Vote<'_> {
    fn choices(&self) -> BTreeSet<String> {
        self.parts.iter().flat_map(Part::choices).collect()
    }

    /// Whether its blocks are parts of one vote beyond doubt: they have one ballot paper, and in each place the numbers go on.
    pub(super) fn is_whole(&self) -> bool {
        let first = self.parts[0].block;
        let names_votes = first.headers().any(|header| {
            matches!(suggested_role(header), Some(Role::Constituency | Role::Region | Role::Contest | Role::Round))
        });
        let papers: Vec<_> = self.parts.iter().map(Part::choices).filter(|names| names.len() > 1).collect();
        let goes_on = |place: &str| go_on(self.parts.iter().filter(|part| part.place == place).map(|part| part.block));
        let mut beginnings = BTreeSet::new();
        self.parts.iter().all(|part| part.block.has_header_of(first))
            && self.parts.iter().filter_map(|part| part.block.beginning()).all(|own| beginnings.insert(own))
            && (names_votes || first.has_stations() || self.places().into_iter().all(goes_on))
            && (names_votes || papers.iter().all(|names| !names.is_disjoint(&papers[0])))
    }

    /// Whether its titles name several places.
    pub(super) fn has_places(&self) -> bool {
        self.places().len() > 1
    }

    fn places(&self) -> BTreeSet<&str> {
        self.parts.iter().map(|part| part.place.as_str()).collect()
    }

    pub(super) fn is_runoff(&self) -> bool {
        round_named(&self.name) == Some(true)
    }

    /// Whether it has a candidate of a `first` round.
    pub(super) fn may_follow(&self, first: &Self) -> bool {
        !self.choices().is_disjoint(&first.choices())
    }
}

/// Whether no block repeats the ballot numbers or the voters of those before it. Without either, it has to be a page
/// below them.
fn go_on<'b>(blocks: impl Iterator<Item = &'b Block>) -> bool {
    let (mut blocks, mut seen) = (blocks.peekable(), BTreeSet::new());
    let column = blocks.peek().map(|first| first.column);
    blocks.enumerate().all(|(at, block)| {
        let keys = block.keys();
        let is_page = seen.is_empty() && block.titles.is_empty() && column == Some(block.column);
        let is_new = at == 0
            || is_page
            || (!seen.is_empty() && are_nearly_all(keys.iter().copied().filter(|key| !seen.contains(key)), keys.len()));
        seen.extend(keys);
        is_new
    })
}

/// Whether these are different votes beyond doubt: they are named so, each has its own candidates, or the same people vote
/// in all.
pub(super) fn are_different(votes: &[Vote], choices: &DraftChoices) -> bool {
    let names: Vec<String> = votes.iter().map(|vote| vote.name.clone()).collect();
    // Where the numbers go on, a society may have kept the names that were written in apart.
    let may_be_pile = choices.kind == DraftKind::Custom && go_on(votes.iter().map(|vote| vote.parts[0].block));
    let first = votes[0].parts[0].block.voters();
    let votes_again = |vote: &Vote| 2 * vote.parts[0].block.voters().intersection(&first).count() > first.len();
    name_different_votes(&names, choices)
        || votes.iter().all(|vote| vote.name.ends_with('?') || vote.parts[0].block.is_stated_vote)
        || (!names.contains(&String::new())
            && ((!may_be_pile && have_own_names(votes)) || (choices.answers() && votes.iter().all(votes_again))))
}

/// Whether each of these votes has several candidates, and none that another has.
pub(super) fn have_own_names(votes: &[Vote]) -> bool {
    let papers: Vec<_> = votes.iter().map(Vote::choices).collect();
    papers.iter().all(|names| names.len() > 1) && repeated(papers.iter().flatten().map(String::as_str)).is_empty()
}
