//! The seats that an election fills in one body, totalled by party over lists, constituencies and both rounds.

use std::collections::BTreeMap;

use saylau_i18n::{Words, key, tr};
use saylau_record::record::Record;
use saylau_tally::election::{BallotOption, Contest, ContestKind};
use saylau_tally::outcome::{Determination, Outcome};
use saylau_tally::text::Id;

use crate::view::contest::is_waiting;
use crate::view::hemicycle::{self, Hemicycle};
use crate::view::palette::Palette;
use crate::view::titles::{self, is_majilis};
use crate::view::{assumptions, lookup, palette, rounds};

/// The maximum number of seats per party that are drawn as blocks, to limit the page size.
const MAX_BLOCKS: u64 = 10_000;

/// The maximum number of seats drawn as a row of blocks. Larger bodies are drawn as a hemicycle.
const MAX_ROW_SEATS: u64 = 20;

/// The CSS class of an unfilled seat.
const VACANT_CLASS: &str = "vacant";

/// The seats of one body.
#[expect(clippy::struct_excessive_bools, reason = "templates test each flag separately")]
pub(crate) struct Chamber {
    /// The parties with seats, largest first. Empty while anything is unresolved.
    pub(crate) parties: Vec<PartySeats>,
    /// The seats of members without a stated party, and the unfilled seats.
    others: Vec<PartySeats>,
    /// The total number of seats, filled or not.
    pub(crate) all: u64,
    /// The number of filled seats.
    pub(crate) filled: u64,
    /// The number of seats that stay vacant because a list has too few candidates.
    pub(crate) vacant: u64,
    /// The constituencies that await a runoff.
    pub(crate) runoffs: Vec<String>,
    /// The kind of the body's first contest.
    pub(crate) kind: ContestKind,
    pub(crate) drawing: Option<Drawing>,
    /// The text alternative to the drawing.
    pub(crate) label: String,
    /// Whether the drawing has both list and constituency seats.
    pub(crate) mixed: bool,
    /// Whether more than one ballot paper fills the body.
    pub(crate) is_of_many: bool,
    /// Whether the parties can be ranked. `false` if candidates were elected and none has a stated party.
    pub(crate) can_rank_parties: bool,
    /// Whether the inputs cover all constituencies, so that a majority of these seats is a majority of the body.
    pub(crate) is_complete: bool,
}

/// The seats of a party.
pub(crate) struct PartySeats {
    pub(crate) name: String,
    /// The CSS class of the party's colour.
    pub(crate) class: String,
    pub(crate) seats: u64,
    /// The split between constituency and list seats, if the body has both.
    pub(crate) from: String,
}

/// A hemicycle with seats grouped by colour. List seats are hollow.
pub(crate) struct Drawing {
    pub(crate) circle: Hemicycle,
    /// The colour of each group and whether it is hollow.
    groups: Vec<(usize, bool)>,
    /// The number in the centre and its caption.
    pub(crate) middle: (u64, String),
}

impl Drawing {
    /// Returns the CSS class of the seats in `group`.
    pub(crate) fn class(&self, group: usize) -> String {
        match group.checked_sub(1).and_then(|group| self.groups.get(group)) {
            Some((colour, false)) => format!("p{colour}"),
            Some((colour, true)) => format!("p{colour} hollow"),
            None => VACANT_CLASS.to_owned(),
        }
    }
}

/// The key by which seats are grouped: the party, or the list if no party is stated.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Holder {
    Party(Id),
    List(String),
    NotStated,
}

#[derive(Default)]
struct SeatTally {
    constituencies: u64,
    lists: u64,
    colour: usize,
    name: String,
}

/// Returns `true` if two contests fill seats in the same body.
fn is_same_body(a: &Contest, b: &Contest) -> bool {
    let maslikhat = |kind: &ContestKind| matches!(kind, ContestKind::Maslikhat { .. });
    let follows = |a: &Contest, b: &Contest| a.first_round() == Some(&b.id);
    a.id == b.id
        || follows(a, b)
        || follows(b, a)
        || (is_majilis(a) && is_majilis(b))
        || (maslikhat(&a.kind) && maslikhat(&b.kind))
}

impl Chamber {
    /// Builds the view of the election's first multi-seat body. Returns `None` if a single contest fills it and no seat
    /// can be attributed to a party.
    pub(crate) fn new(record: &Record, words: &Words) -> Option<Self> {
        if record.election.part.is_some() {
            return None;
        }
        let several = |contest: &Contest| {
            contest.constituencies.len() > 1
                || matches!(contest.kind, ContestKind::MajilisList | ContestKind::Maslikhat { .. })
        };
        let lists = |determinations: &[Determination]| {
            determinations.iter().any(|entry| matches!(entry.outcome, Outcome::Seats { .. }))
        };
        let (first, _) = lookup::results(record).find(|(contest, result)| {
            !matches!(contest.kind, ContestKind::Referendum { .. } | ContestKind::Recall)
                && (several(contest) || lists(&result.determinations))
        })?;
        let body_contests: Vec<_> =
            lookup::results(record).filter(|(contest, _)| is_same_body(contest, first)).collect();
        // Use the runoff in place of the first round once it has been counted.
        let mut settled: Vec<(&Contest, &Determination)> = Vec::new();
        for (contest, result) in &body_contests {
            for determination in &result.determinations {
                let id = &determination.constituency;
                let is_last = match contest.first_round() {
                    None => rounds::counted_runoff(record, contest, id).is_none(),
                    Some(_) => rounds::has_begun(record, contest, id),
                };
                settled.extend(is_last.then_some((*contest, determination)));
            }
        }
        let (mut won, open, vacant) = tally_seats(record, &settled, words)?;
        let filled: u64 = won.values().map(SeatTally::seats).sum();
        // Attribute no seats while anything is unresolved.
        if record.is_counting() || record.is_open() {
            won.clear();
        }
        let not_stated = won.remove(&Holder::NotStated);
        let contests = body_contests.iter().filter(|(contest, _)| contest.first_round().is_none()).count();
        let candidates = || {
            body_contests
                .iter()
                .filter(|(contest, _)| !contest.is_of_lists())
                .flat_map(|(contest, _)| &contest.constituencies)
        };
        let is_by_parties =
            not_stated.is_none() || candidates().flat_map(|paper| &paper.options).any(|option| option.party.is_some());
        let waiting = settled.iter().filter(|(contest, determination)| is_waiting(record, contest, determination));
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
            can_rank_parties: is_by_parties,
            is_complete: assumptions::coverage_gaps(record).next().is_none(),
        };
        if won.is_empty() {
            (contests > 1).then_some(chamber)
        } else {
            Some(chamber.with_parties(won.into_values().collect(), not_stated, words))
        }
    }

    /// Builds the view of a Chamber with `all` seats from the seats of its parties, largest first. Deputies without a
    /// party have no name.
    pub(crate) fn from_parties(parties: Vec<(Option<String>, u64)>, all: u64, words: &Words) -> Self {
        let (mut won, mut not_stated) = (Vec::new(), None);
        for (name, constituencies) in parties {
            match name {
                Some(name) => {
                    won.push(SeatTally { constituencies, lists: 0, colour: palette::nth_colour(won.len()), name });
                }
                None => {
                    not_stated = Some(SeatTally {
                        constituencies,
                        name: tr!(words, "composition-no-party"),
                        ..SeatTally::default()
                    });
                }
            }
        }
        let chamber = Self {
            parties: Vec::new(),
            others: Vec::new(),
            all,
            filled: won.iter().chain(&not_stated).map(SeatTally::seats).sum(),
            vacant: 0,
            runoffs: Vec::new(),
            kind: ContestKind::MajilisConstituency,
            drawing: None,
            label: String::new(),
            mixed: false,
            is_of_many: true,
            can_rank_parties: !won.is_empty(),
            is_complete: true,
        };
        chamber.with_parties(won, not_stated, words)
    }

    fn with_parties(self, mut won: Vec<SeatTally>, not_stated: Option<SeatTally>, words: &Words) -> Self {
        won.sort_by_key(|won| (std::cmp::Reverse(won.seats()), won.colour));
        let (named, open) = (won.len(), self.all - self.filled);
        won.extend(not_stated);
        let mixed = won.iter().any(|won| won.constituencies > 0) && won.iter().any(|won| won.lists > 0);
        let groups =
            won.iter().flat_map(|won| [(won.constituencies, (won.colour, false)), (won.lists, (won.colour, mixed))]);
        let (counts, groups): (Vec<u64>, Vec<_>) = groups.filter(|(seats, _)| *seats > 0).unzip();
        let circle = if self.all > MAX_ROW_SEATS { hemicycle::draw(&counts, open) } else { None };
        let party = |won: &SeatTally| {
            let parts = [(key!("seats-of-constituencies"), won.constituencies), (key!("seats-of-lists"), won.lists)];
            let parts = parts.into_iter().filter(|(_, seats)| mixed && *seats > 0);
            let parts: Vec<_> = parts.map(|(key, seats)| words.say_number(key, "seats", seats)).collect();
            PartySeats {
                name: won.name.clone(),
                class: format!("p{}", won.colour),
                seats: won.seats(),
                from: parts.join(" · "),
            }
        };
        let mut parties: Vec<_> = won.iter().map(party).collect();
        let unfilled = [(key!("seats-vacant"), self.vacant), (key!("seats-open"), open - self.vacant)];
        let unfilled = unfilled.into_iter().filter(|(_, seats)| *seats > 0 && self.is_of_many);
        parties.extend(unfilled.map(|(key, seats)| PartySeats {
            name: words.message(key),
            class: VACANT_CLASS.to_owned(),
            seats,
            from: String::new(),
        }));
        let label: Vec<_> =
            parties.iter().map(|party| format!("{} {}", party.name, words.whole(party.seats))).collect();
        let middle = if self.can_rank_parties && self.is_complete && (open == 0 || !self.is_of_many) {
            (won[0].seats(), tr!(words, "chamber-majority", seats = self.all / 2 + 1))
        } else {
            (self.filled, tr!(words, "chamber-of", all = self.all))
        };
        let drawing = circle.map(|circle| Drawing { circle, groups, middle });
        Self { label: label.join(", "), others: parties.split_off(named), parties, drawing, mixed, ..self }
    }

    /// Returns the seats of each party, then those without a party, then the unfilled ones.
    pub(crate) fn rows(&self) -> impl Iterator<Item = &PartySeats> {
        self.parties.iter().chain(&self.others)
    }

    /// Returns the number of blocks to draw for a party, or 0 if any party has too many seats to draw.
    pub(crate) fn blocks(&self, party: &PartySeats) -> u64 {
        if self.rows().all(|party| party.seats <= MAX_BLOCKS) { party.seats } else { 0 }
    }
}

impl SeatTally {
    fn seats(&self) -> u64 {
        self.constituencies + self.lists
    }
}

/// Returns the seats of each holder, the number of undecided seats and the number of vacant seats.
fn tally_seats(
    record: &Record,
    settled: &[(&Contest, &Determination)],
    words: &Words,
) -> Option<(BTreeMap<Holder, SeatTally>, u64, u64)> {
    let (mut won, mut open, mut unfilled) = (BTreeMap::new(), 0, 0);
    let palette = Palette::new(record);
    for (contest, determination) in settled {
        let constituency = contest.constituency(&determination.constituency)?;
        let count = if record.progress_in(&contest.id, &constituency.id).is_none() {
            record.count_of(&contest.id, &constituency.id)
        } else {
            None
        };
        // A party that was stated after the runoff appears only on the first round's ballot paper.
        let first = contest.first_round().and_then(|first| lookup::paper(&record.election, first, &constituency.id));
        let colours = count.map_or_default(|count| palette.paper(contest, constituency, count));
        let ballot = |id: &Id| {
            let option = constituency.option(id)?;
            let earlier = if option.party.is_none() { first.and_then(|first| first.option(id)) } else { None };
            Some((earlier.unwrap_or(option), *colours.get(id)?))
        };
        match &determination.outcome {
            Outcome::Seats { seats, vacant } if count.is_some() => {
                unfilled += vacant;
                for list in seats.iter().filter(|list| list.taken() > 0) {
                    let (option, colour) = ballot(&list.option)?;
                    holder_entry(&mut won, record, (option, true), colour, words).lists += list.taken();
                }
            }
            Outcome::Elected { elected } | Outcome::Leads { leading: elected } if count.is_some() => {
                for id in elected {
                    let (option, colour) = ballot(id)?;
                    holder_entry(&mut won, record, (option, false), colour, words).constituencies += 1;
                }
            }
            _ => {
                let edition = if contest.kind == ContestKind::MajilisList { record.edition.law() } else { None };
                let stated =
                    contest.lists.what_if().and_then(|what_if| what_if.seats).map(u64::from).or(constituency.seats);
                open += stated.or(edition.map(|edition| edition.list_seats().value)).unwrap_or(1);
            }
        }
    }
    Some((won, open, unfilled))
}

/// Returns the entry for an option's party, for its list if it has no party, or for all members without a stated party.
fn holder_entry<'a>(
    won: &'a mut BTreeMap<Holder, SeatTally>,
    record: &Record,
    (option, is_list): (&BallotOption, bool),
    colour: usize,
    words: &Words,
) -> &'a mut SeatTally {
    let (holder, name, colour) = match record.election.party_of(option) {
        Some(party) => (Holder::Party(party.id.clone()), words.translate(&party.name), colour),
        None if is_list => (Holder::List(option.list_key().to_owned()), words.translate(&option.name), colour),
        None => (Holder::NotStated, tr!(words, "seats-no-party"), 0),
    };
    won.entry(holder).or_insert_with(|| SeatTally { colour, name, ..SeatTally::default() })
}
