//! The headline of a result: the winner and any close call.
//!
//! The headline is derived from the outcomes and margins, and never claims more than the record. It names no winner
//! while the count goes on or a question is open.

use saylau_i18n::wording::{self, Names};
use saylau_i18n::{Values, Words, key, tr};
use saylau_record::record::Record;
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::law::ContestResult;
use saylau_tally::outcome::{DecisionKind, Determination, ListSeats, Outcome, QuestionKind, RecordedDecision, StepKey};

use crate::view::chamber::Chamber;
use crate::view::contest::is_open;
use crate::view::list_totals::ListTotals;
use crate::view::near_threshold::NearThreshold;
use crate::view::palette::Palette;
use crate::view::{assumptions, commission_decisions, lookup, minutes, outstanding, rounds, standing, titles};

/// The headline of a result.
#[derive(Default)]
pub(crate) struct Headline {
    pub(crate) first: String,
    /// A close call, as the option's colour, its name and the rest of the sentence.
    pub(crate) then: Option<(usize, String, String)>,
    /// The sentences below the headline.
    pub(crate) stand: Vec<String>,
}

impl Headline {
    /// Creates a headline that has only its first sentence.
    fn plain(first: String) -> Self {
        Self { first, ..Self::default() }
    }

    /// Builds the headline for the body that the election fills, or else for all its contests, followed by caveats and
    /// the commission's decisions.
    pub(crate) fn new(record: &Record, chamber: Option<&Chamber>, words: &Words) -> Self {
        let mut headline = Self::from_outcomes(record, chamber, words);
        if record.provisional {
            headline.stand.splice(..0, leading_lists(record, words));
            headline.stand.extend(outstanding::lines(&record.election, &record.expected, &record.sums, words));
        }
        headline.stand.extend(super::law::what_if(record, words));
        headline.stand.extend(super::completion::line(record, words));
        headline.stand.extend(settled_ties(record, &headline.first, words));
        headline.stand.extend(against_all_remarks(record, words));
        headline.stand.extend(assumptions::conditions(record, words));
        headline.stand.extend(commission_decisions::lines(record, words));
        headline
    }

    fn from_outcomes(record: &Record, chamber: Option<&Chamber>, words: &Words) -> Self {
        // A runoff supersedes its first round.
        let (contests, seconds): (Vec<_>, Vec<_>) =
            lookup::results(record).partition(|(contest, _)| contest.first_round().is_none());
        let Some(&(contest, _)) = contests.first() else {
            return Self::default();
        };
        // An election renews only part of the Senate, so do not report a majority.
        let body = chamber.filter(|chamber| chamber.is_of_many && chamber.kind != ContestKind::Senate);
        let last: Vec<_> =
            contests.iter().flat_map(|(contest, result)| last_rounds(record, contest, result, &seconds)).collect();
        let is_whole_part = record.election.part.is_some() && !record.is_counting();
        let headline = match (body, &last[..]) {
            _ if is_whole_part => Self::plain(tr!(words, "outcome-figures")),
            (Some(chamber), _) => chamber_headline(record, chamber, words),
            _ if contests.len() > 1 => multi_contest_headline(record, &last, words),
            (_, [(contest, determination)]) => single_ballot_headline(record, contest, determination, words),
            _ if last.iter().any(|(contest, _)| record.progress(&contest.id).is_some()) => {
                counting_headline(None, words)
            }
            (_, many) => constituencies_headline(record, contest, many, words),
        };
        // An unresolved finding may change the figures, and with them the winner.
        let decided = !last.iter().any(|(_, determination)| is_open(determination));
        if record.is_open() && decided {
            return Self {
                first: tr!(words, "headline-open"),
                then: None,
                stand: vec![tr!(words, "stand-as-they-are", said = headline.first)],
            };
        }
        headline
    }
}

/// The maximum number of remarks of one kind below the headline. Each also appears with its constituency.
const MAX_REMARKS: usize = 5;

/// The maximum number of constituencies or contests named in the headline. Above it, only their number is shown.
const MAX_NAMED: usize = 3;

/// Returns a sentence for each tie that was settled by lot or ruling, unless the headline `first` already mentions it.
fn settled_ties(record: &Record, first: &str, words: &Words) -> Vec<String> {
    let by_lot = [key!("headline-elected-by-lot"), key!("headline-president-by-lot")];
    let remark = |decision: &RecordedDecision| {
        let contest = record.election.contest(&decision.contest)?;
        let names = Names::new(&record.election, &contest.id, &decision.constituency, words).short();
        let is_in_headline = |id| by_lot.iter().any(|key| first == words.say_text(key, "option", &names.option(id)));
        if decision.question == QuestionKind::Reading || decision.among.iter().any(is_in_headline) {
            return None;
        }
        let key = if decision.by == DecisionKind::Lot { key!("stand-lot") } else { key!("stand-ruling") };
        let sentence = words.say(key, &names.option_values(&decision.among));
        let place = titles::place(&record.election, contest, &decision.constituency, words);
        Some(if lookup::has_several_outcomes(record) { format!("{place}: {sentence}") } else { sentence })
    };
    record.decisions.iter().filter_map(remark).take(MAX_REMARKS).collect()
}

/// Returns a sentence for each winner who received fewer votes than "against all".
fn against_all_remarks(record: &Record, words: &Words) -> Vec<String> {
    let all = rounds::display_order(record).into_iter();
    let all: Vec<_> =
        all.flat_map(|(_, contest, result)| result.determinations.iter().map(move |entry| (contest, entry))).collect();
    let remark = |(contest, entry): &(&Contest, &Determination)| {
        let id = &entry.constituency;
        let is_elected =
            matches!(entry.outcome, Outcome::Elected { .. }) && record.progress_in(&contest.id, id).is_none();
        if !is_elected {
            return None;
        }
        let flag = standing::against_all_flag(entry)?;
        let sentence = wording::step(flag, &Names::new(&record.election, &contest.id, id, words), words);
        Some(if all.len() > 1 {
            format!("{}: {sentence}", titles::place(&record.election, contest, id, words))
        } else {
            sentence
        })
    };
    all.iter().filter_map(remark).take(MAX_REMARKS).collect()
}

/// Returns the latest round in each constituency: the runoff if any of it is counted, or else the first round.
fn last_rounds<'r>(
    record: &'r Record,
    first: &'r Contest,
    result: &'r ContestResult,
    seconds: &[(&'r Contest, &'r ContestResult)],
) -> Vec<(&'r Contest, &'r Determination)> {
    let find_runoff = |constituency| {
        seconds.iter().find_map(|&(contest, result)| {
            let follows = contest.first_round() == Some(&first.id);
            (follows && rounds::has_begun(record, contest, constituency)).then_some(())?;
            Some((contest, result.determinations.iter().find(|entry| entry.constituency == *constituency)?))
        })
    };
    result.determinations.iter().map(|entry| find_runoff(&entry.constituency).unwrap_or((first, entry))).collect()
}

/// Builds the headline for a chamber. If seats are undecided or parties are unknown, only a party with an absolute
/// majority is named. If constituencies are missing, no party is named.
fn chamber_headline(record: &Record, chamber: &Chamber, words: &Words) -> Headline {
    let values = |seats: u64| Values::default().number("seats", seats, words).number("all", chamber.all, words);
    let open = chamber.all - chamber.filled;
    let filled = match chamber.kind {
        _ if open == 0 && chamber.is_complete => key!("headline-all-filled"),
        ContestKind::Custom(_) => key!("headline-filled"),
        _ => key!("headline-deputies-elected"),
    };
    let filled = words.say(filled, &values(chamber.filled));
    if record.is_counting() {
        return counting_headline((chamber.filled > 0).then_some(filled), words);
    }
    let first = match chamber.parties.as_slice() {
        _ if !chamber.is_complete => filled,
        [first, ..] if first.seats * 2 > chamber.all => {
            words.say(key!("headline-majority"), &values(first.seats).text("party", &first.name))
        }
        _ if open > 0 || !chamber.can_rank_parties => filled,
        [first, second, ..] if first.seats == second.seats => {
            let tied =
                chamber.parties.iter().filter(|party| party.seats == first.seats).map(|party| party.name.clone());
            words.say(key!("headline-no-first"), &values(first.seats).names("option", tied, words))
        }
        [first, ..] => words.say(key!("headline-most-seats"), &values(first.seats).text("party", &first.name)),
        [] => filled,
    };
    let others = open.saturating_sub(chamber.vacant + chamber.runoffs.len() as u64);
    let others = (others > 0).then(|| tr!(words, "stand-seats-open", seats = others));
    Headline { first, then: None, stand: pending_runoffs(&chamber.runoffs, words).into_iter().chain(others).collect() }
}

/// Describes the runoffs that are still to be held.
fn pending_runoffs(places: &[String], words: &Words) -> Option<String> {
    match places.len() {
        0 => None,
        1..=MAX_NAMED => {
            Some(words.say(key!("stand-runoffs-in"), &Values::default().names("places", places.to_vec(), words)))
        }
        many => Some(tr!(words, "stand-runoffs", runoffs = many)),
    }
}

/// Describes the outcome of one contest among a few, with its title. Returns `None` unless it is settled.
fn contest_sentence(
    record: &Record,
    contest: &Contest,
    determination: &Determination,
    words: &Words,
) -> Option<String> {
    let names = Names::new(&record.election, &contest.id, &determination.constituency, words);
    let is_refused = !determination.refusals().is_empty();
    let (key, values) = match &determination.outcome {
        Outcome::Elected { elected } if names.are_answers() => {
            (key!("headline-answer"), Values::default().text("option", names.options(elected)))
        }
        Outcome::NotElected if names.are_answers() && is_refused => {
            (key!("headline-answer"), Values::default().text("option", names.options(determination.refusals())))
        }
        Outcome::Elected { elected } if !is_refused => (key!("headline-office"), names.option_values(elected)),
        Outcome::Adopted => (key!("headline-question-adopted"), Values::default()),
        Outcome::NotAdopted => (key!("headline-question-not-adopted"), Values::default()),
        _ if is_refused || (minutes::is_meeting(record) && !is_open(determination)) => (
            key!("headline-other"),
            Values::default().text("outcome", standing::outcome(record, contest, determination, words)),
        ),
        _ => return None,
    };
    let place = if contest.constituencies.len() > 1 { contest.constituency(&determination.constituency) } else { None };
    let place = place.map_or_default(|place| format!(", {}", titles::constituency(place, words)));
    let title = titles::contest(&record.election, contest, words) + &place;
    // A question mark needs no colon after it.
    Some(words.say(key, &values.text("title", title)).replacen("?:", "?", 1))
}

/// Builds the headline for several contests: each outcome if there are few, or else the number of seats and questions
/// decided.
fn multi_contest_headline(record: &Record, last: &[(&Contest, &Determination)], words: &Words) -> Headline {
    let seats = |(_, entry): &(&Contest, &Determination)| match &entry.outcome {
        Outcome::Elected { elected } => Some(elected.len() as u64),
        Outcome::Seats { seats, .. } => Some(seats.iter().map(ListSeats::taken).sum()),
        _ => None,
    };
    let is_question = |(_, entry): &&(&Contest, &Determination)| {
        matches!(entry.outcome, Outcome::Adopted | Outcome::NotAdopted | Outcome::NotValid)
    };
    let adopted = last.iter().filter(|(_, entry)| entry.outcome == Outcome::Adopted).count();
    let counted = last.iter().filter(|(contest, _)| record.progress(&contest.id).is_none());
    let decided = counted.filter(|entry| seats(entry).is_some() || is_question(entry)).count();
    let values = Values::default().number("all", last.len() as u64, words);
    if last.iter().any(|(contest, _)| record.progress(&contest.id).is_some()) {
        let so_far = words.say(key!("headline-contests"), &values.number("decided", decided as u64, words));
        return counting_headline((decided > 0).then_some(so_far), words);
    }
    let is_listed = last.len() <= MAX_NAMED || minutes::is_meeting(record);
    let each = last.iter().map(
        |(contest, entry)| {
            if is_listed { contest_sentence(record, contest, entry, words) } else { None }
        },
    );
    let has_answers = |(contest, entry): &(&Contest, &Determination)| {
        Names::new(&record.election, &contest.id, &entry.constituency, words).are_answers()
    };
    let each: Option<Vec<String>> = each.collect();
    if last.iter().filter(is_question).count() == last.len() {
        let first = words.say(key!("headline-questions"), &values.number("adopted", adopted as u64, words));
        return Headline { first, then: None, stand: each.unwrap_or_default() };
    }
    let (each, stand) = if last.len() <= MAX_NAMED { (each, Vec::new()) } else { (None, each.unwrap_or_default()) };
    let first = if let Some(each) = each {
        each.join(" ")
    } else if let Some(seats) =
        last.iter().map(|entry| if has_answers(entry) { None } else { seats(entry) }).sum::<Option<u64>>()
    {
        words.say(key!("headline-seats-decided"), &values.number("seats", seats, words))
    } else {
        words.say(key!("headline-contests"), &values.number("decided", decided as u64, words))
    };
    Headline { first, then: None, stand }
}

/// Builds the headline of an incomplete count. `so_far` states what is already decided.
fn counting_headline(so_far: Option<String>, words: &Words) -> Headline {
    let stand = vec![so_far.unwrap_or_else(|| tr!(words, "stand-counting"))];
    Headline { first: tr!(words, "headline-counting"), then: None, stand }
}

/// Names the leading list of each contest that is still being counted, unless the headline is about that contest alone.
fn leading_lists(record: &Record, words: &Words) -> Vec<String> {
    let describe = |(contest, result): (&Contest, &ContestResult)| {
        record.progress(&contest.id)?;
        let leader = match &contest.constituencies[..] {
            [only] if lookup::first_round_count(&record.election) > 1 && contest.is_of_lists() => {
                standing::describe_lead(only, record.count_of(&contest.id, &only.id)?, words)
            }
            _ => tr!(words, "headline-leading", option = ListTotals::new(record, contest, result, words)?.leader()?),
        };
        let title = titles::contest(&record.election, contest, words);
        Some(if record.results.len() > 1 { format!("{title}: {leader}") } else { leader })
    };
    lookup::results(record).filter_map(describe).collect()
}

/// Builds the headline for constituencies without party data, stating how many have a winner.
fn constituencies_headline(
    record: &Record,
    first: &Contest,
    last: &[(&Contest, &Determination)],
    words: &Words,
) -> Headline {
    let decided = |(_, entry): &&(&Contest, &Determination)| {
        matches!(
            entry.outcome,
            Outcome::Elected { .. } | Outcome::Seats { .. } | Outcome::Adopted | Outcome::Leads { .. }
        )
    };
    let decided_count = last.iter().filter(decided).count();
    let values =
        Values::default().number("decided", decided_count as u64, words).number("all", last.len() as u64, words);
    let key = match first.kind {
        ContestKind::Senate => key!("headline-senators"),
        ContestKind::MajilisConstituency | ContestKind::Maslikhat { .. } => key!("headline-deputies"),
        _ if decided_count == last.len() => key!("headline-all-constituencies"),
        _ => key!("headline-constituencies"),
    };
    let with = |is: fn(&Outcome) -> bool| last.iter().filter(move |(_, entry)| is(&entry.outcome));
    let waiting = titles::constituencies(with(|outcome| matches!(outcome, Outcome::Runoff { .. })), words);
    let void = titles::constituencies(with(|outcome| *outcome == Outcome::NotValid), words);
    let void =
        (!void.is_empty()).then(|| words.say(key!("stand-no-quorum"), &Values::default().names("list", void, words)));
    let only = if decided_count == 1 { last.iter().find(decided) } else { None };
    let senator = only.and_then(|(contest, entry)| senator_sentence(record, contest, entry, words));
    Headline {
        first: senator.unwrap_or_else(|| words.say(key, &values)),
        then: None,
        stand: void.into_iter().chain(pending_runoffs(&waiting, words)).collect(),
    }
}

/// Names the senator elected for a region.
fn senator_sentence(
    record: &Record,
    contest: &Contest,
    determination: &Determination,
    words: &Words,
) -> Option<String> {
    let Outcome::Elected { elected } = &determination.outcome else { return None };
    if contest.kind != ContestKind::Senate {
        return None;
    }
    let region = contest.constituency(&determination.constituency)?;
    let names = Names::new(&record.election, &contest.id, &region.id, words);
    Some(tr!(words, "headline-senator", option = names.options(elected), region = titles::constituency(region, words)))
}

/// Returns the key of the sentence that names a single winner.
fn winner_key(contest: &Contest, determination: &Determination) -> &'static str {
    match (contest.kind == ContestKind::President, wording::is_won_by_lot(determination)) {
        (true, false) => key!("headline-president"),
        (true, true) => key!("headline-president-by-lot"),
        (false, false) => key!("headline-elected"),
        (false, true) => key!("headline-elected-by-lot"),
    }
}

/// Builds the headline for an election with a single ballot paper.
fn single_ballot_headline(
    record: &Record,
    contest: &Contest,
    determination: &Determination,
    words: &Words,
) -> Headline {
    let names = Names::new(&record.election, &contest.id, &determination.constituency, words).short();
    let constituency = contest.constituency(&determination.constituency);
    let count = record.count_of(&contest.id, &determination.constituency);
    let near = NearThreshold::find(determination);
    let then = |in_key: &str, out_key: &str| {
        near.as_ref().map(|near| {
            let key = match near.votes {
                0 if in_key != key!("then-in-without-seat") => key!("then-exactly"),
                _ if near.met => in_key,
                _ => out_key,
            };
            let colour = constituency.zip(count);
            let colour = colour.map_or(0, |(constituency, count)| {
                Palette::new(record).option(contest, constituency, count, &near.option)
            });
            (colour, names.option(&near.option), words.say_number(key, "votes", near.votes))
        })
    };
    if record.progress_in(&contest.id, &determination.constituency).is_some() {
        let ranked = constituency.zip(count).map(|(constituency, count)| standing::leaders(constituency, count));
        let first = match ranked.as_deref() {
            Some([(first, votes), rest @ ..]) if *votes > 0 && rest.first().is_none_or(|(_, next)| next < votes) => {
                tr!(words, "headline-leading", option = names.option(first))
            }
            Some([(_, votes), ..]) if *votes > 0 => tr!(words, "headline-equal"),
            _ => tr!(words, "headline-no-votes"),
        };
        return Headline {
            first,
            then: then(key!("then-over-so-far"), key!("then-short-so-far")),
            stand: [tr!(words, "stand-counting")]
                .into_iter()
                .chain(contest.ranked_reading().map(|_| tr!(words, "ranked-first-only")))
                .collect(),
        };
    }
    let outcome_text = || wording::outcome(determination, &names, words);
    match &determination.outcome {
        _ if wording::tie(determination, &names, words).is_some() => Headline::plain(outcome_text()),
        _ if is_open(determination) => {
            Headline { first: tr!(words, "headline-open"), then: None, stand: vec![outcome_text()] }
        }
        Outcome::Seats { seats, vacant } => {
            let all = seats.iter().map(ListSeats::taken).sum::<u64>() + vacant;
            let mut won: Vec<_> =
                seats.iter().filter(|list| list.seats > 0 && !names.is_refusal(&list.option)).collect();
            won.sort_by_key(|list| std::cmp::Reverse(list.taken()));
            let Some(first) = won.first() else { return Headline::plain(outcome_text()) };
            let values = Values::default().number("seats", first.taken(), words).number("all", all, words);
            let (tied, behind) = won.split_at(won.partition_point(|list| list.taken() == first.taken()));
            let key = if tied.len() > 1 { key!("headline-no-first") } else { key!("headline-seats") };
            let say = |key: &str, lists: &[&ListSeats], seats: fn(&ListSeats) -> u64| {
                let format_list =
                    |list: &&ListSeats| format!("{}\u{a0}— {}", names.option(&list.option), words.whole(seats(list)));
                let items: Vec<_> = lists.iter().filter(|list| seats(list) > 0).map(format_list).collect();
                (!items.is_empty()).then(|| words.say_text(key, "list", &items.join(", ")))
            };
            let others = say(key!("stand-others"), behind, ListSeats::taken);
            let vacant = say(key!("stand-vacant"), &won, |list| list.vacant);
            let refused = determination.steps.iter().find(|step| step.key == StepKey::NoPrevails);
            let refused = refused.map(|step| wording::step(step, &names, words));
            let below = determination
                .steps
                .iter()
                .filter(|step| [StepKey::ListBelowBar, StepKey::OwnBarMissed].contains(&step.key))
                .count();
            let below = (below > 0).then(|| tr!(words, "stand-below", lists = below));
            let has_no_seat = near.as_ref().is_some_and(|near| won.iter().all(|list| list.option != near.option));
            Headline {
                first: words
                    .say(key, &values.names("option", tied.iter().map(|list| names.option(&list.option)), words)),
                then: then(if has_no_seat { key!("then-in-without-seat") } else { key!("then-in") }, key!("then-out")),
                stand: others.into_iter().chain(vacant).chain(refused).chain(below).collect(),
            }
        }
        Outcome::Elected { elected } => {
            let first = match elected.as_slice() {
                [winner] if !names.are_answers() && determination.refusals().is_empty() => {
                    words.say_text(winner_key(contest, determination), "option", &names.option(winner))
                }
                _ => outcome_text(),
            };
            Headline { first, then: then(key!("then-over-half"), key!("then-short-of-half")), stand: Vec::new() }
        }
        Outcome::Runoff { between } => {
            let first = words.say(key!("headline-runoff"), &names.option_values(between));
            Headline { first, then: then(key!("then-over-half"), key!("then-short-of-half")), stand: Vec::new() }
        }
        Outcome::Adopted if contest.kind == ContestKind::Recall => Headline::plain(tr!(words, "headline-recalled")),
        Outcome::NotAdopted if contest.kind == ContestKind::Recall => {
            Headline::plain(tr!(words, "headline-not-recalled"))
        }
        Outcome::Adopted => Headline::plain(tr!(words, "headline-adopted")),
        Outcome::NotValid => Headline::plain(tr!(words, "headline-no-quorum")),
        _ => Headline::plain(outcome_text()),
    }
}
