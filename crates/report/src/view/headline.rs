//! The first words of the page: who won, and what nearly went the other way.
//!
//! They are built from the outcome and the margins and say no more than the record: while stations are missing nobody wins, and an open
//! question is one.

use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::law::ContestResult;
use saylau_tally::outcome::{DecisionKind, Determination, ListSeats, Outcome, QuestionKind, RecordedDecision};

use crate::view::chamber::Chamber;
use crate::view::contest::{colour_of, is_open};
use crate::view::near_bar::NearBar;
use crate::view::{assumed, decided, rounds, standing, titles};
use saylau_record::record::Record;
use saylau_record::state::State;
use saylau_words::wording::{self, Names};
use saylau_words::{Values, Words, numbers};

/// The first words of a result.
#[derive(Default)]
pub(crate) struct Headline {
    pub(crate) first: String,
    /// Whose fate hung on few votes: the colour, the name, and what the rest of the sentence says.
    pub(crate) then: Option<(usize, String, String)>,
    /// The sentences below it.
    pub(crate) stand: Vec<String>,
}

impl Headline {
    /// The headline of an election, of the body it fills, else of all its contests; and what the commission decided for it.
    pub(crate) fn of(record: &Record, chamber: Option<&Chamber>, words: &Words) -> Self {
        let mut said = Self::of_result(record, chamber, words);
        said.stand.extend(settled_ties(record, &said.first, words));
        said.stand.extend(behind_against_all(record, words));
        said.stand.extend(assumed::conditions(record, words));
        said.stand.extend(decided::lines(record, words));
        said
    }

    fn of_result(record: &Record, chamber: Option<&Chamber>, words: &Words) -> Self {
        let contests =
            record.results.iter().filter_map(|result| Some((record.election.contest(&result.contest)?, result)));
        // What a second round decides stands for its first.
        let (contests, seconds): (Vec<_>, Vec<_>) = contests.partition(|(contest, _)| contest.first_round().is_none());
        let Some(&(contest, _)) = contests.first() else {
            return Self::default();
        };
        // An election renews a part of the Senate, so no party wins a majority of it.
        let body = chamber.filter(|chamber| chamber.is_of_many && chamber.kind != ContestKind::Senate);
        let last: Vec<_> =
            contests.iter().flat_map(|(contest, result)| last_rounds(record, contest, result, &seconds)).collect();
        let is_whole_part = record.election.part.is_some() && !matches!(State::of(record, None), State::Counting(_));
        let said = match (body, &last[..]) {
            _ if is_whole_part => Self { first: words.plain("outcome-figures"), ..Self::default() },
            (Some(chamber), _) => of_chamber(record, chamber, words),
            _ if contests.len() > 1 => of_contests(record, &last, words),
            (_, [(contest, determination)]) => of_one(record, contest, determination, words),
            _ if last.iter().any(|(contest, _)| record.progress(&contest.id).is_some()) => counting(words),
            (_, many) => of_constituencies(record, contest, many, words),
        };
        // Where a finding is open, the figures may change, and with them who is elected.
        let decided = !last.iter().any(|(_, determination)| is_open(determination));
        if State::of(record, None) == State::Open && decided {
            let values = Values::default().text("said", said.first);
            return Self {
                first: words.plain("headline-open"),
                then: None,
                stand: vec![words.say("stand-as-they-are", &values)],
            };
        }
        said
    }
}

/// So many remarks of one kind stand beside the headline; each is with its constituency too.
const REMARKS: usize = 5;

/// Up to so many constituencies or contests are named in the headline, and more are counted.
const NAMED: usize = 3;

/// A sentence for each tie that a lot or a ruling settled, unless the `first` words say so.
fn settled_ties(record: &Record, first: &str, words: &Words) -> Vec<String> {
    let outcomes = record.results.iter().flat_map(|result| &result.determinations).count();
    let by_lot = ["headline-elected-by-lot", "headline-president-by-lot"];
    let remark = |decision: &RecordedDecision| {
        let contest = record.election.contest(&decision.contest)?;
        let names = Names::of(&record.election, &contest.id, &decision.constituency, words).short();
        let says_it =
            |id| by_lot.iter().any(|key| first == words.say(key, &Values::default().text("option", names.option(id))));
        if decision.question == QuestionKind::Reading || decision.among.iter().any(says_it) {
            return None;
        }
        let key = if decision.by == DecisionKind::Lot { "stand-lot" } else { "stand-ruling" };
        let said = words.say(key, &names.several(&decision.among));
        let place = titles::place(&record.election, contest, &decision.constituency, words);
        Some(if outcomes > 1 { format!("{place}: {said}") } else { said })
    };
    record.decisions.iter().filter_map(remark).take(REMARKS).collect()
}

/// A sentence for each who is elected though more voted against all.
fn behind_against_all(record: &Record, words: &Words) -> Vec<String> {
    let all = rounds::in_order(record).into_iter();
    let all: Vec<_> =
        all.flat_map(|(_, contest, of)| of.determinations.iter().map(move |one| (contest, one))).collect();
    let remark = |(contest, one): &(&Contest, &Determination)| {
        let id = &one.constituency;
        let is_elected =
            matches!(one.outcome, Outcome::Elected { .. }) && record.progress_in(&contest.id, id).is_none();
        let flag = standing::against_all(one).filter(|_| is_elected)?;
        let said = wording::step(flag, &Names::of(&record.election, &contest.id, id, words), words);
        Some(if all.len() > 1 {
            format!("{}: {said}", titles::place(&record.election, contest, id, words))
        } else {
            said
        })
    };
    all.iter().filter_map(remark).take(REMARKS).collect()
}

/// What stands last of each constituency of a first round: its second round, once anything of that is counted.
fn last_rounds<'r>(
    record: &'r Record,
    first: &'r Contest,
    result: &'r ContestResult,
    seconds: &[(&'r Contest, &'r ContestResult)],
) -> Vec<(&'r Contest, &'r Determination)> {
    let second_of = |constituency| {
        seconds.iter().find_map(|&(contest, result)| {
            let follows = contest.first_round() == Some(&first.id);
            follows.then(|| record.count_of(&contest.id, constituency))??;
            Some((contest, result.determinations.iter().find(|one| one.constituency == *constituency)?))
        })
    };
    result.determinations.iter().map(|one| second_of(&one.constituency).unwrap_or((first, one))).collect()
}

/// A chamber by its seats. While some are open, or nothing says whose they are, no party is called the first but one with a majority of all; and
/// none where constituencies are missing.
fn of_chamber(record: &Record, chamber: &Chamber, words: &Words) -> Headline {
    let values = |seats: u64| Values::default().number("seats", seats, words).number("all", chamber.all, words);
    let open = chamber.all - chamber.filled;
    let filled = match chamber.kind {
        _ if open == 0 && chamber.is_whole => "headline-all-filled",
        ContestKind::Custom(_) => "headline-filled",
        _ => "headline-deputies-elected",
    };
    let filled = words.say(filled, &values(chamber.filled));
    if matches!(State::of(record, None), State::Counting(_)) {
        return if chamber.filled == 0 { counting(words) } else { Headline { stand: vec![filled], ..counting(words) } };
    }
    let first = match chamber.parties.as_slice() {
        _ if !chamber.is_whole => filled,
        [first, ..] if first.seats * 2 > chamber.all => {
            words.say("headline-majority", &values(first.seats).text("party", &first.name))
        }
        _ if open > 0 || !chamber.is_by_parties => filled,
        [first, second, ..] if first.seats == second.seats => {
            let level =
                chamber.parties.iter().filter(|party| party.seats == first.seats).map(|party| party.name.clone());
            words.say("headline-no-first", &values(first.seats).names("option", level, words))
        }
        [first, ..] => words.say("headline-most-seats", &values(first.seats).text("party", &first.name)),
        [] => filled,
    };
    let others = open.saturating_sub(chamber.vacant + chamber.runoffs.len() as u64);
    let others = (others > 0).then(|| words.say("stand-seats-open", &Values::default().number("seats", others, words)));
    Headline { first, then: None, stand: runoffs(&chamber.runoffs, words).into_iter().chain(others).collect() }
}

/// Where a second round is still to be held.
fn runoffs(places: &[String], words: &Words) -> Option<String> {
    match places.len() {
        0 => None,
        1..=NAMED => Some(words.say("stand-runoffs-in", &Values::default().names("places", places.to_vec(), words))),
        many => Some(words.say("stand-runoffs", &Values::default().number("runoffs", many as u64, words))),
    }
}

/// What came of one contest among a few, with its title; nothing unless it is settled.
fn of_contest(record: &Record, contest: &Contest, determination: &Determination, words: &Words) -> Option<String> {
    let names = Names::of(&record.election, &contest.id, &determination.constituency, words);
    let (key, values) = match &determination.outcome {
        Outcome::Elected { elected } if names.are_answers() => {
            ("headline-answer", Values::default().text("option", names.options(elected)))
        }
        Outcome::Elected { elected } => ("headline-office", names.several(elected)),
        Outcome::Adopted => ("headline-question-adopted", Values::default()),
        Outcome::NotAdopted => ("headline-question-not-adopted", Values::default()),
        _ => return None,
    };
    let place = contest.constituency(&determination.constituency).filter(|_| contest.constituencies.len() > 1);
    let place = place.map(|place| format!(", {}", titles::constituency(place, words))).unwrap_or_default();
    let title = titles::contest(&record.election, contest, words) + &place;
    Some(words.say(key, &values.text("title", title)))
}

/// Several contests, each for itself: what came of a few, else how many seats and questions are decided.
fn of_contests(record: &Record, last: &[(&Contest, &Determination)], words: &Words) -> Headline {
    let number = |count: usize| u64::try_from(count).unwrap_or(u64::MAX);
    let seats = |(_, one): &(&Contest, &Determination)| match &one.outcome {
        Outcome::Elected { elected } => Some(number(elected.len())),
        Outcome::Seats { seats, .. } => Some(seats.iter().map(ListSeats::taken).sum()),
        _ => None,
    };
    let is_question = |(_, one): &&(&Contest, &Determination)| {
        matches!(one.outcome, Outcome::Adopted | Outcome::NotAdopted | Outcome::NotValid)
    };
    let adopted = last.iter().filter(|(_, one)| one.outcome == Outcome::Adopted).count();
    let counted = last.iter().filter(|(contest, _)| record.progress(&contest.id).is_none());
    let decided = counted.filter(|one| seats(one).is_some() || is_question(one)).count();
    let values = Values::default().number("all", number(last.len()), words);
    if last.iter().any(|(contest, _)| record.progress(&contest.id).is_some()) {
        let so_far = vec![words.say("headline-contests", &values.number("decided", number(decided), words))];
        return if decided == 0 { counting(words) } else { Headline { stand: so_far, ..counting(words) } };
    }
    let each =
        last.iter().map(|(contest, one)| of_contest(record, contest, one, words).filter(|_| last.len() <= NAMED));
    let asks = |(contest, one): &(&Contest, &Determination)| {
        Names::of(&record.election, &contest.id, &one.constituency, words).are_answers()
    };
    let each: Option<Vec<String>> = each.collect();
    if last.iter().filter(is_question).count() == last.len() {
        let first = words.say("headline-questions", &values.number("adopted", number(adopted), words));
        return Headline { first, then: None, stand: each.unwrap_or_default() };
    }
    let first = if let Some(each) = each {
        each.join(" ")
    } else if let Some(seats) = last.iter().map(|one| seats(one).filter(|_| !asks(one))).sum::<Option<u64>>() {
        words.say("headline-seats-decided", &values.number("seats", seats, words))
    } else {
        words.say("headline-contests", &values.number("decided", number(decided), words))
    };
    Headline { first, ..Headline::default() }
}

fn counting(words: &Words) -> Headline {
    Headline { first: words.plain("headline-counting"), then: None, stand: vec![words.plain("stand-counting")] }
}

/// Constituencies whose parties nobody states: how many have a winner.
fn of_constituencies(record: &Record, first: &Contest, last: &[(&Contest, &Determination)], words: &Words) -> Headline {
    let number = |count: usize| u64::try_from(count).unwrap_or(u64::MAX);
    let decided = |(_, one): &&(&Contest, &Determination)| {
        matches!(
            one.outcome,
            Outcome::Elected { .. } | Outcome::Seats { .. } | Outcome::Adopted | Outcome::Leads { .. }
        )
    };
    let of_them = last.iter().filter(decided).count();
    let values = Values::default().number("decided", number(of_them), words).number("all", number(last.len()), words);
    let key = match first.kind {
        ContestKind::Senate => "headline-senators",
        ContestKind::MajilisConstituency | ContestKind::Maslikhat { .. } => "headline-deputies",
        _ if of_them == last.len() => "headline-all-constituencies",
        _ => "headline-constituencies",
    };
    let with = |is: fn(&Outcome) -> bool| last.iter().filter(move |(_, one)| is(&one.outcome));
    let waiting = titles::constituencies(with(|outcome| matches!(outcome, Outcome::Runoff { .. })), words);
    let void = titles::constituencies(with(|outcome| *outcome == Outcome::NotValid), words);
    let void = (!void.is_empty()).then(|| words.say("stand-no-quorum", &Values::default().names("list", void, words)));
    let only = last.iter().find(decided).filter(|_| of_them == 1);
    let senator = only.and_then(|(contest, one)| senator(record, contest, one, words));
    Headline {
        first: senator.unwrap_or_else(|| words.say(key, &values)),
        then: None,
        stand: void.into_iter().chain(runoffs(&waiting, words)).collect(),
    }
}

/// Who is elected to the Senate for a region.
fn senator(record: &Record, contest: &Contest, determination: &Determination, words: &Words) -> Option<String> {
    let Outcome::Elected { elected } = &determination.outcome else { return None };
    let region = contest.constituency(&determination.constituency).filter(|_| contest.kind == ContestKind::Senate)?;
    let names = Names::of(&record.election, &contest.id, &region.id, words);
    let values = Values::default().text("option", names.options(elected));
    Some(words.say("headline-senator", &values.text("region", titles::constituency(region, words))))
}

/// One ballot paper for all voters.
fn of_one(record: &Record, contest: &Contest, determination: &Determination, words: &Words) -> Headline {
    let names = Names::of(&record.election, &contest.id, &determination.constituency, words).short();
    let constituency = contest.constituency(&determination.constituency);
    let count = record.count_of(&contest.id, &determination.constituency);
    let near = NearBar::of(determination);
    let then = |in_key: &str, out_key: &str| {
        near.as_ref().map(|near| {
            let values = Values::default().number("votes", near.votes, words);
            let key = match near.votes {
                0 => "then-exactly",
                _ if near.met => in_key,
                _ => out_key,
            };
            let colour = constituency.zip(count);
            let colour =
                colour.map_or(0, |(constituency, count)| colour_of(record, contest, constituency, count, &near.option));
            (colour, names.option(&near.option), words.say(key, &values))
        })
    };
    if record.progress_in(&contest.id, &determination.constituency).is_some() {
        let ranked = constituency.zip(count).map(|(constituency, count)| standing::leaders(constituency, count));
        let first = match ranked.as_deref() {
            Some([(first, votes), rest @ ..]) if *votes > 0 && rest.first().is_none_or(|(_, next)| next < votes) => {
                words.say("headline-leading", &Values::default().text("option", names.option(first)))
            }
            Some([(_, votes), ..]) if *votes > 0 => words.plain("headline-equal"),
            _ => words.plain("headline-no-votes"),
        };
        return Headline {
            first,
            then: then("then-over-so-far", "then-short-so-far"),
            stand: [Some("stand-counting"), contest.ranked_reading().map(|_| "ranked-first-only")]
                .into_iter()
                .flatten()
                .map(|key| words.plain(key))
                .collect(),
        };
    }
    let said = || wording::outcome(determination, &names, words);
    match &determination.outcome {
        _ if wording::tie(determination, &names, words).is_some() => Headline { first: said(), ..Headline::default() },
        _ if is_open(determination) => {
            Headline { first: words.plain("headline-open"), then: None, stand: vec![said()] }
        }
        Outcome::Seats { seats, vacant } => {
            let all = seats.iter().map(ListSeats::taken).sum::<u64>() + vacant;
            let mut won: Vec<_> = seats.iter().filter(|list| list.seats > 0).collect();
            won.sort_by_key(|list| std::cmp::Reverse(list.taken()));
            let Some(first) = won.first() else { return Headline { first: said(), ..Headline::default() } };
            let values = Values::default().number("seats", first.taken(), words).number("all", all, words);
            let (level, behind) = won.split_at(won.partition_point(|list| list.taken() == first.taken()));
            let key = if level.len() > 1 { "headline-no-first" } else { "headline-seats" };
            let say = |key: &str, lists: &[&ListSeats], seats: fn(&ListSeats) -> u64| {
                let of = |list: &&ListSeats| {
                    format!("{}\u{a0}— {}", names.option(&list.option), numbers::whole(seats(list), words.language()))
                };
                let said: Vec<_> = lists.iter().filter(|list| seats(list) > 0).map(of).collect();
                (!said.is_empty()).then(|| words.say(key, &Values::default().text("list", said.join(", "))))
            };
            let others = say("stand-others", behind, ListSeats::taken);
            let vacant = say("stand-vacant", &won, |list| list.vacant);
            let below = determination
                .steps
                .iter()
                .filter(|step| ["list-below-bar", "own-bar-missed"].contains(&step.key.as_str()))
                .count();
            let below = u64::try_from(below).unwrap_or(0);
            let below = (below > 0).then(|| words.say("stand-below", &Values::default().number("lists", below, words)));
            Headline {
                first: words
                    .say(key, &values.names("option", level.iter().map(|list| names.option(&list.option)), words)),
                then: then("then-in", "then-out"),
                stand: others.into_iter().chain(vacant).chain(below).collect(),
            }
        }
        Outcome::Elected { elected } => {
            let key = match (contest.kind == ContestKind::President, wording::is_won_by_lot(determination)) {
                (true, false) => "headline-president",
                (true, true) => "headline-president-by-lot",
                (false, false) => "headline-elected",
                (false, true) => "headline-elected-by-lot",
            };
            let first = match elected.as_slice() {
                [one] if !names.are_answers() => words.say(key, &Values::default().text("option", names.option(one))),
                _ => said(),
            };
            Headline { first, then: then("then-over-half", "then-short-of-half"), stand: Vec::new() }
        }
        Outcome::Runoff { between } => {
            let first = words.say("headline-runoff", &names.several(between));
            Headline { first, then: then("then-over-half", "then-short-of-half"), stand: Vec::new() }
        }
        Outcome::Adopted => Headline { first: words.plain("headline-adopted"), ..Headline::default() },
        Outcome::NotValid => Headline { first: words.plain("headline-no-quorum"), ..Headline::default() },
        _ => Headline { first: said(), ..Headline::default() },
    }
}
