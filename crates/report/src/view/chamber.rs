//! The seats that an election fills, by party over all contests of the same body: its constituencies in both rounds and its lists.

use std::collections::BTreeMap;

use saylau_tally::election::{BallotOption, Contest, ContestKind};
use saylau_tally::law::Edition;
use saylau_tally::outcome::{Determination, Outcome};
use saylau_tally::text::{Id, Text};

use crate::view::contest::{colour_of, is_waiting};
use crate::view::hemicycle::{self, Hemicycle};
use crate::view::titles::{self, is_of_majilis};
use crate::view::{assumed, rounds};
use saylau_record::record::Record;
use saylau_record::state::State;
use saylau_words::{Values, Words, numbers};

/// A page with a block for each of more seats would only be large.
const MOST_BLOCKS: u64 = 10_000;

/// Up to so many seats stand in a row of blocks; more are drawn as parliaments sit.
const IN_A_ROW: u64 = 20;

/// The class of a seat that nobody has.
const OPEN: &str = "vacant";

/// The seats of one body.
#[expect(clippy::struct_excessive_bools, reason = "templates ask each of them by itself")]
pub(crate) struct Chamber {
    /// The parties with a seat, the largest first; none while anything is open.
    pub(crate) parties: Vec<PartySeats>,
    /// The seats of persons whose party is not stated, and those that nobody has yet.
    others: Vec<PartySeats>,
    /// All seats, with those that nobody has yet.
    pub(crate) all: u64,
    /// Those that somebody has.
    pub(crate) filled: u64,
    /// Those that stay vacant, because a list has too few candidates.
    pub(crate) vacant: u64,
    /// The constituencies that wait for a second round.
    pub(crate) runoffs: Vec<String>,
    /// What its first contest elects.
    pub(crate) kind: ContestKind,
    pub(crate) drawing: Option<Drawing>,
    /// The parties with their seats, for those who do not see the drawing.
    pub(crate) label: String,
    /// Whether seats of both lists and constituencies are drawn.
    pub(crate) mixed: bool,
    /// Whether more than one ballot paper fills it.
    pub(crate) is_of_many: bool,
    /// Whether the parties can be ranked: not where candidates were elected and nothing states the party of any.
    pub(crate) is_by_parties: bool,
    /// Whether the files have all its constituencies, so that a majority of these seats is one of the body.
    pub(crate) is_whole: bool,
}

/// The seats of a party.
pub(crate) struct PartySeats {
    pub(crate) name: String,
    /// The class of its colour in the style sheet.
    pub(crate) class: String,
    pub(crate) seats: u64,
    /// How many come from constituencies and lists, where both fill the body.
    pub(crate) from: String,
}

/// A half circle: its seats stand in groups of one colour, hollow where they come from a list.
pub(crate) struct Drawing {
    pub(crate) circle: Hemicycle,
    /// The colour and whether it is hollow, by group.
    groups: Vec<(usize, bool)>,
    /// The number in its middle, and the words below that.
    pub(crate) middle: (u64, String),
}

impl Drawing {
    /// The class of a seat in the style sheet.
    pub(crate) fn class(&self, group: usize) -> String {
        match group.checked_sub(1).and_then(|group| self.groups.get(group)) {
            Some((colour, false)) => format!("p{colour}"),
            Some((colour, true)) => format!("p{colour} hollow"),
            None => OPEN.to_owned(),
        }
    }
}

/// What ties seats together: the party, or the list where no party is stated.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Holder {
    Party(Id),
    List(String),
    NotStated,
}

#[derive(Default)]
struct Won {
    constituencies: u64,
    lists: u64,
    colour: usize,
    name: String,
}

/// Whether two contests fill seats of the same body.
fn same_body(a: &Contest, b: &Contest) -> bool {
    let maslikhat = |kind: &ContestKind| matches!(kind, ContestKind::Maslikhat { .. });
    let follows = |a: &Contest, b: &Contest| a.first_round() == Some(&b.id);
    a.id == b.id
        || follows(a, b)
        || follows(b, a)
        || (is_of_majilis(a) && is_of_majilis(b))
        || (maslikhat(&a.kind) && maslikhat(&b.kind))
}

impl Chamber {
    /// The first body of an election that has several seats; nothing where one contest fills it and no seat is known to be a party's.
    pub(crate) fn of(record: &Record, words: &Words) -> Option<Self> {
        if record.election.part.is_some() {
            return None;
        }
        let contests =
            || record.results.iter().filter_map(|result| Some((record.election.contest(&result.contest)?, result)));
        let several = |contest: &Contest| {
            contest.constituencies.len() > 1
                || matches!(contest.kind, ContestKind::MajilisList | ContestKind::Maslikhat { .. })
        };
        let lists = |determinations: &[Determination]| {
            determinations.iter().any(|one| matches!(one.outcome, Outcome::Seats { .. }))
        };
        let (first, _) = contests().find(|(contest, result)| {
            !matches!(contest.kind, ContestKind::Referendum { .. })
                && (several(contest) || lists(&result.determinations))
        })?;
        let of_body: Vec<_> = contests().filter(|(contest, _)| same_body(contest, first)).collect();
        // A second round settles what the first one left open.
        let mut settled: Vec<(&Contest, &Determination)> = Vec::new();
        for (contest, result) in &of_body {
            for determination in &result.determinations {
                let id = &determination.constituency;
                let is_last = match contest.first_round() {
                    None => rounds::held_after(record, contest, id).is_none(),
                    Some(_) => record.count_of(&contest.id, id).is_some(),
                };
                settled.extend(is_last.then_some((*contest, determination)));
            }
        }
        let (mut won, open, vacant) = seats(record, &settled, words)?;
        let filled: u64 = won.values().map(Won::seats).sum();
        // While anything is open, no seat is anybody's.
        if matches!(State::of(record, None), State::Counting(_) | State::Open) {
            won.clear();
        }
        let not_stated = won.remove(&Holder::NotStated);
        let contests = of_body.iter().filter(|(contest, _)| contest.first_round().is_none()).count();
        let candidates = || {
            of_body
                .iter()
                .filter(|(contest, _)| !contest.is_of_lists())
                .flat_map(|(contest, _)| &contest.constituencies)
        };
        let is_by_parties =
            not_stated.is_none() || candidates().flat_map(|one| &one.options).any(|option| option.party.is_some());
        let waiting = settled.iter().filter(|(contest, one)| is_waiting(record, contest, one));
        let chamber = Self {
            parties: Vec::new(),
            others: Vec::new(),
            all: filled + open + vacant,
            filled,
            vacant,
            runoffs: titles::constituencies(waiting, words),
            kind: first.kind.clone(),
            drawing: None,
            label: String::new(),
            mixed: false,
            is_of_many: contests > 1 || first.constituencies.len() > 1,
            is_by_parties,
            is_whole: assumed::not_covered(record).next().is_none(),
        };
        if won.is_empty() {
            (contests > 1).then_some(chamber)
        } else {
            Some(chamber.drawn(won.into_values().collect(), not_stated, words))
        }
    }

    fn drawn(self, mut won: Vec<Won>, not_stated: Option<Won>, words: &Words) -> Self {
        won.sort_by_key(|won| (std::cmp::Reverse(won.seats()), won.colour));
        let (named, open) = (won.len(), self.all - self.filled);
        won.extend(not_stated);
        let mixed = won.iter().any(|won| won.constituencies > 0) && won.iter().any(|won| won.lists > 0);
        let groups =
            won.iter().flat_map(|won| [(won.constituencies, (won.colour, false)), (won.lists, (won.colour, mixed))]);
        let (counts, groups): (Vec<u64>, Vec<_>) = groups.filter(|(seats, _)| *seats > 0).unzip();
        let circle = if self.all > IN_A_ROW { hemicycle::draw(&counts, open) } else { None };
        let whole = |seats: u64| numbers::whole(seats, words.language());
        let party = |won: &Won| {
            let parts = [("seats-of-constituencies", won.constituencies), ("seats-of-lists", won.lists)];
            let parts = parts.into_iter().filter(|(_, seats)| mixed && *seats > 0);
            let parts: Vec<_> =
                parts.map(|(key, seats)| words.say(key, &Values::default().number("seats", seats, words))).collect();
            PartySeats {
                name: won.name.clone(),
                class: format!("p{}", won.colour),
                seats: won.seats(),
                from: parts.join(" · "),
            }
        };
        let mut parties: Vec<_> = won.iter().map(party).collect();
        let unfilled = [("seats-vacant", self.vacant), ("seats-open", open - self.vacant)];
        let unfilled = unfilled.into_iter().filter(|(_, seats)| *seats > 0 && self.is_of_many);
        parties.extend(unfilled.map(|(key, seats)| PartySeats {
            name: words.plain(key),
            class: OPEN.to_owned(),
            seats,
            from: String::new(),
        }));
        let label: Vec<_> = parties.iter().map(|party| format!("{} {}", party.name, whole(party.seats))).collect();
        let middle = if self.is_by_parties && self.is_whole && (open == 0 || !self.is_of_many) {
            (won[0].seats(), words.say("chamber-majority", &Values::default().number("seats", self.all / 2 + 1, words)))
        } else {
            (self.filled, words.say("chamber-of", &Values::default().number("all", self.all, words)))
        };
        let drawing = circle.map(|circle| Drawing { circle, groups, middle });
        Self { label: label.join(", "), others: parties.split_off(named), parties, drawing, mixed, ..self }
    }

    /// All its seats: of each party, of no stated party, and of nobody.
    pub(crate) fn rows(&self) -> impl Iterator<Item = &PartySeats> {
        self.parties.iter().chain(&self.others)
    }

    /// How many blocks stand for the seats of a party: none where there are more than any chamber has.
    pub(crate) fn blocks(&self, party: &PartySeats) -> u64 {
        if self.rows().all(|party| party.seats <= MOST_BLOCKS) { party.seats } else { 0 }
    }
}

impl Won {
    fn seats(&self) -> u64 {
        self.constituencies + self.lists
    }
}

/// Who holds the seats of these outcomes, how many are open, and how many stay vacant.
fn seats(
    record: &Record,
    settled: &[(&Contest, &Determination)],
    words: &Words,
) -> Option<(BTreeMap<Holder, Won>, u64, u64)> {
    let (mut won, mut open, mut unfilled) = (BTreeMap::new(), 0, 0);
    for (contest, determination) in settled {
        let constituency = contest.constituency(&determination.constituency)?;
        let count = record
            .count_of(&contest.id, &constituency.id)
            .filter(|_| record.progress_in(&contest.id, &constituency.id).is_none());
        // A party that is stated after the runoff stands only on the ballot paper of the first round.
        let first =
            contest.first_round().and_then(|first| record.election.contest(first)?.constituency(&constituency.id));
        let ballot = |id: &Id| {
            let option = constituency.option(id)?;
            let earlier = first.and_then(|first| first.option(id)).filter(|_| option.party.is_none());
            Some((earlier.unwrap_or(option), colour_of(record, contest, constituency, count?, id)))
        };
        match &determination.outcome {
            Outcome::Seats { seats, vacant } if count.is_some() => {
                unfilled += vacant;
                for list in seats.iter().filter(|list| list.taken() > 0) {
                    let (option, colour) = ballot(&list.option)?;
                    held(&mut won, record, (option, true), colour, words).lists += list.taken();
                }
            }
            Outcome::Elected { elected } | Outcome::Leads { leading: elected } if count.is_some() => {
                for id in elected {
                    let (option, colour) = ballot(id)?;
                    held(&mut won, record, (option, false), colour, words).constituencies += 1;
                }
            }
            _ => {
                let edition = Edition::named(&record.edition.name).filter(|_| contest.kind == ContestKind::MajilisList);
                open += constituency.seats.or(edition.map(|edition| edition.list_seats().value)).unwrap_or(1);
            }
        }
    }
    Some((won, open, unfilled))
}

/// The seats of a party, of a list without one, or of all persons whose party is not stated.
fn held<'a>(
    won: &'a mut BTreeMap<Holder, Won>,
    record: &Record,
    (option, is_list): (&BallotOption, bool),
    colour: usize,
    words: &Words,
) -> &'a mut Won {
    let called = |name: &Text| name.get(words.language()).to_owned();
    let (holder, name, colour) = match record.election.party_of(option) {
        Some(party) => (Holder::Party(party.id.clone()), called(&party.name), colour),
        None if is_list => (Holder::List(option.list_key().to_owned()), called(&option.name), colour),
        None => (Holder::NotStated, words.plain("seats-no-party"), 0),
    };
    won.entry(holder).or_insert_with(|| Won { colour, name, ..Won::default() })
}
