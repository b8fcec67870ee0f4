//! Formats outcomes, steps and comparisons as sentences, for both the web page and the terminal.

use jiff::civil::{Date, DateTime, Time};
use saylau_tally::election::{BallotOption, Constituency, Contest, ContestKind, Election, Role};
use saylau_tally::law::{Act, Parameter};
use saylau_tally::outcome::{
    Comparison, Determination, ListSeats, Outcome, Question, QuestionKind, Step, StepKey, Value,
};
use saylau_tally::rules::ranked::{Reading, SkippedRanks, Slip, StvMethod, Ties};
use saylau_tally::rules::{Base, CustomRule, Method};
use saylau_tally::share::Threshold;
use saylau_tally::text::{Id, Language};

use crate::{Values, Words, key, listed, numbers, tr};

/// Looks up the display names on one ballot paper.
#[derive(Clone, Copy)]
#[must_use]
pub struct Names<'a> {
    words: &'a Words,
    election: &'a Election,
    constituency: Option<&'a Constituency>,
    /// Whether lists are called by their party's name, which is shorter.
    short: bool,
    has_lists: bool,
    /// Whether the voters are electors rather than all citizens.
    by_electors: bool,
}

impl<'a> Names<'a> {
    /// Creates the lookup for a constituency of a contest.
    pub fn new(election: &'a Election, contest: &Id, constituency: &Id, words: &'a Words) -> Self {
        let contest = election.contest(contest);
        let has_lists = contest.is_some_and(Contest::is_of_lists);
        let by_electors = contest.is_some_and(|contest| contest.kind == ContestKind::Senate);
        let constituency = contest.and_then(|contest| contest.constituency(constituency));
        Self { words, election, constituency, has_lists, by_electors, short: false }
    }

    /// Calls lists by their party's name.
    pub fn short(self) -> Self {
        Self { short: true, ..self }
    }

    /// Returns the name of an option, or its identifier if it is not on the ballot paper.
    pub fn option(&self, id: &Id) -> String {
        let option = self.constituency.and_then(|constituency| constituency.option(id));
        let party =
            if self.short && self.has_lists { option.and_then(|option| self.election.party_of(option)) } else { None };
        if let Some(party) = party {
            return party.name.get(self.words.language()).to_owned();
        }
        option.map_or_else(|| id.to_string(), |option| option.name.get(self.words.language()).to_owned())
    }

    /// Returns the names of several options as a list.
    pub fn options(&self, ids: &[Id]) -> String {
        listed(ids.iter().map(|id| self.option(id)))
    }
}

/// The answers to a yes-or-no question, in lower case.
const ANSWERS: [&str; 18] = [
    "yes",
    "no",
    "for",
    "against",
    "abstain",
    "abstention",
    "да",
    "нет",
    "за",
    "против",
    "воздержался",
    "воздержалась",
    "воздерживаюсь",
    "иә",
    "жоқ",
    "жақтаймын",
    "қарсы",
    "қалыс",
];

impl Names<'_> {
    /// Returns `true` if all options are answers such as yes and no. Under a rule for candidates one of them wins, but
    /// nobody is elected.
    pub fn are_answers(&self) -> bool {
        let is_answer =
            |option: &BallotOption| ANSWERS.contains(&option.name.get(self.words.language()).to_lowercase().as_str());
        self.constituency.is_some_and(|constituency| constituency.options.iter().all(is_answer))
    }

    /// Returns `true` for "No" or "None of the above" among candidates, which can win a seat but is never elected.
    pub fn is_refusal(&self, id: &Id) -> bool {
        let option = self.constituency.and_then(|constituency| constituency.option(id));
        option.is_some_and(|option| option.role == Role::No)
    }

    /// Returns message values with the names of `ids` as `options`.
    pub fn option_values(&self, ids: &[Id]) -> Values {
        Values::default().names("options", ids.iter().map(|id| self.option(id)), self.words)
    }

    /// Like [`options`](Self::options), but also translates interpretations of the law and missing figures, which are
    /// not on the ballot paper.
    pub fn choices(&self, ids: &[Id]) -> String {
        let name = |id: &Id| {
            let on_ballot = self.constituency.is_some_and(|constituency| constituency.option(id).is_some());
            let mut specific_key = ["reading", "account"].map(|kind| format!("word-{kind}-{id}")).into_iter();
            let specific_key = specific_key.find(|key| !on_ballot && self.words.has(key));
            specific_key.map_or_else(|| self.option(id), |key| self.words.message(&key))
        };
        listed(ids.iter().map(name))
    }
}

/// Formats a constituency's outcome as one sentence, with its reason if there is one.
pub fn outcome(determination: &Determination, names: &Names, words: &Words) -> String {
    if let Some(tied) = tie(determination, names, words) {
        return tied;
    }
    let refusals = determination.refusals();
    if refusals.is_empty() {
        return with_reason(determination, names, words);
    }
    let values = names.option_values(refusals);
    match determination.outcome {
        Outcome::NotElected if names.are_answers() => words.say(key!("outcome-answer"), &values),
        Outcome::NotElected => words.say(key!("outcome-refused"), &values),
        _ => format!("{} {}", with_reason(determination, names, words), words.say(key!("step-no-prevails"), &values)),
    }
}

fn with_reason(determination: &Determination, names: &Names, words: &Words) -> String {
    let key = match &determination.outcome {
        Outcome::Elected { elected } if is_won_by_lot(determination) && !names.are_answers() => {
            return words.say(key!("outcome-elected-by-lot"), &names.option_values(elected));
        }
        Outcome::NotValid => key!("outcome-not-valid-for"),
        Outcome::NotAdopted => key!("outcome-not-adopted-for"),
        _ => return plain_outcome(&determination.outcome, names, words),
    };
    let missed =
        determination.steps.iter().rev().filter(|step| step.comparison.is_some_and(|comparison| !comparison.met));
    match missed.into_iter().find_map(|step| quorum_figures(step, names, words)) {
        Some(reason) => words.say(key, &Values::default().text("reason", reason)),
        None => plain_outcome(&determination.outcome, names, words),
    }
}

/// Describes who is tied and with how many votes, if a tie leaves the outcome unresolved.
pub fn tie(determination: &Determination, names: &Names, words: &Words) -> Option<String> {
    let Outcome::Unresolved { question } = &determination.outcome else { return None };
    let has = |key: &str| determination.steps.iter().any(|step| step.key == key);
    let key = match question.kind {
        QuestionKind::Winner if has("most-votes-elected") || question.choose > 1 => key!("outcome-tied-for-seats"),
        QuestionKind::Winner => key!("outcome-tied"),
        QuestionKind::RunoffPair => key!("outcome-tied-for-runoff"),
        _ => return None,
    };
    let tied = determination.steps.iter().rev().find(|step| TIES.contains(&step.key))?;
    let (Value::Number(votes), Value::Options(options)) = (tied.values.get("votes")?, tied.values.get("options")?)
    else {
        return None;
    };
    let is_asked = options.len() == question.among.len() && options.iter().all(|id| question.among.contains(id));
    let values = names.option_values(options).number("votes", *votes, words).number("choose", question.choose, words);
    is_asked.then(|| words.say(key, &values))
}

/// The keys of the steps that report a tie.
const TIES: [StepKey; 3] = [StepKey::EqualVotesForSeats, StepKey::RunoffPairTied, StepKey::SecondRoundTied];

/// Returns `true` if all winners were chosen by lot. A lot for a place in the runoff does not count.
pub fn is_won_by_lot(determination: &Determination) -> bool {
    let Outcome::Elected { elected } = &determination.outcome else { return false };
    let mut steps = determination.steps.iter().rev();
    let lot = steps.find(|step| step.key == StepKey::DecidedByLot);
    let Some(Value::Options(chosen)) = lot.and_then(|lot| lot.values.get("chosen")) else { return false };
    let tie = steps.find(|step| step.key == StepKey::RankedTie || TIES.contains(&step.key));
    tie.is_some_and(|tie| tie.key != "runoff-pair-tied") && elected.iter().all(|id| chosen.contains(id))
}

/// Formats the value of a legal parameter.
pub fn parameter(parameter: &Parameter, words: &Words) -> String {
    if parameter.value.starts_with(|first: char| first.is_ascii_digit()) {
        return parameter.value.clone();
    }
    let specific_key = format!("value-{}-{}", parameter.key, parameter.value);
    if words.has(&specific_key) {
        words.message(&specific_key)
    } else {
        words.message(&format!("value-{}", parameter.value))
    }
}

/// Formats a date, with the time if it is known.
pub fn moment(day: Date, time: Option<Time>, language: Language) -> String {
    let day = numbers::date(day, language);
    time.map_or_else(|| day.clone(), |time| format!("{day}, {:02}:{:02}", time.hour(), time.minute()))
}

/// Describes the figure that a step compares with a quorum or a referendum threshold, and the minimum required. Returns
/// `None` for other steps.
pub fn quorum_figures(step: &Step, names: &Names, words: &Words) -> Option<String> {
    let key = match step.key {
        StepKey::RegionsMissed | StepKey::RegionsAnnouncedMissed => key!("reason-regions"),
        StepKey::QuestionNotAdopted => key!("reason-votes"),
        StepKey::QuorumReached | StepKey::QuorumMissed if names.by_electors => key!("reason-electors"),
        StepKey::QuorumReached | StepKey::QuorumMissed => key!("reason-took-part"),
        StepKey::SittingQuorumReached | StepKey::SittingQuorumMissed => key!("reason-of-present"),
        StepKey::AttendanceReached | StepKey::AttendanceMissed => key!("reason-present"),
        _ => return None,
    };
    let Comparison { part, whole, bar, .. } = step.comparison?;
    let values = Values::default().number("part", part, words).number("whole", whole, words);
    Some(words.say(key, &values.number("least", bar.least(whole)?, words)))
}

/// Formats an outcome as one sentence, without its reason.
pub fn plain_outcome(outcome: &Outcome, names: &Names, words: &Words) -> String {
    let plain = |key: &str| words.message(key);
    match outcome {
        Outcome::Elected { elected } if names.are_answers() => {
            words.say(key!("outcome-answer"), &names.option_values(elected))
        }
        Outcome::Elected { elected } => words.say(key!("outcome-elected"), &names.option_values(elected)),
        Outcome::Runoff { between } => words.say(key!("outcome-runoff"), &names.option_values(between)),
        Outcome::RepeatElection => plain(key!("outcome-repeat-election")),
        Outcome::Leads { leading } if leading.is_empty() => plain(key!("outcome-not-elected")),
        Outcome::Leads { leading } => words.say(key!("outcome-leads"), &names.option_values(leading)),
        Outcome::Figures => plain(key!("outcome-figures")),
        Outcome::NotElected => plain(key!("outcome-not-elected")),
        Outcome::Seats { seats, vacant } => {
            let values = Values::default().text("list", self::seats(seats, names)).number("vacant", *vacant, words);
            words.say(if *vacant == 0 { key!("outcome-seats") } else { key!("outcome-seats-vacant") }, &values)
        }
        Outcome::NotDistributed => plain(key!("outcome-not-distributed")),
        Outcome::NotValid => plain(key!("outcome-not-valid")),
        Outcome::Adopted => plain(key!("outcome-adopted")),
        Outcome::NotAdopted => plain(key!("outcome-not-adopted")),
        Outcome::Unresolved { question } => {
            tr!(words, "outcome-unresolved", question = self::question(question, names, words))
        }
    }
}

/// Formats the lists that won seats, largest first, each with its number of seats.
pub fn seats(seats: &[ListSeats], names: &Names) -> String {
    let mut won: Vec<&ListSeats> =
        seats.iter().filter(|list| list.seats > 0 && !names.is_refusal(&list.option)).collect();
    won.sort_by_key(|list| std::cmp::Reverse(list.taken()));
    let won = won.into_iter().map(|list| format!("{}\u{a0}({})", names.option(&list.option), list.taken()));
    Values::default().names("list", won, names.words).take("list")
}

/// Formats an open question.
pub fn question(question: &Question, names: &Names, words: &Words) -> String {
    let key = match question.kind {
        QuestionKind::RunoffPair => key!("question-runoff-pair"),
        QuestionKind::Winner => key!("question-winner"),
        QuestionKind::Seat => key!("question-seat"),
        QuestionKind::Admission => key!("question-admission"),
        QuestionKind::Reading => key!("question-reading"),
        QuestionKind::MissingFigure => key!("question-missing-figure"),
        QuestionKind::Elimination => key!("question-elimination"),
        QuestionKind::Surplus => key!("question-surplus"),
    };
    let among = names.choices(&question.among);
    words.say(key, &Values::default().text("among", among).number("choose", question.choose, words))
}

/// Returns `true` if a lot may resolve the question. Interpreting the law needs a ruling, as does a case on which the
/// law is silent or its text is unavailable.
pub fn allows_lot(question: &Question, steps: &[Step]) -> bool {
    let silent = |step: &Step| {
        step.citation.act != Act::Custom && [StepKey::LawSilent, StepKey::PairIncomplete].contains(&step.key)
    };
    question.kind != QuestionKind::Reading && !steps.last().is_some_and(silent)
}

/// Formats a step or flag that names no ballot option as one sentence.
pub fn sentence(step: &Step, words: &Words) -> String {
    let mut values = Values::from_record(&step.values, words, ToString::to_string);
    for name in ["since", "moment"] {
        // Steps store dates as text, with an optional time.
        if let Some(Value::Text(text)) = step.values.get(name)
            && let Ok(when) = text.parse::<DateTime>()
        {
            let time = text.contains(['T', ' ']).then(|| when.time());
            values = values.text(name, moment(when.date(), time, words.language()));
        }
    }
    words.say(&format!("step-{}", step.key), &values)
}

/// The keys of the steps that give a seat to their `option`.
const ELECTING: [StepKey; 3] = [StepKey::ElectedWithoutVote, StepKey::MostVotesElected, StepKey::RankedElected];

/// Formats a step or flag as one sentence.
pub fn step(step: &Step, names: &Names, words: &Words) -> String {
    if let Some(Value::Option(option)) = step.values.get("option")
        && ELECTING.contains(&step.key)
        && names.is_refusal(option)
    {
        return tr!(words, "refusal-wins", option = names.option(option));
    }
    let missing = unregistered(step, names);
    if !missing.is_empty() {
        let values = values(step, names, words).text("missing", names.options(&missing));
        return words.say(key!("registration-missing"), &values);
    }
    words.say(&format!("step-{}", step.key), &values(step, names, words))
}

/// Returns the lists with equal remainders whose order of registration is unknown, if the law breaks the tie by that
/// order (Law on Elections, Art. 97-1). The input is then incomplete, not the law.
pub fn unregistered(step: &Step, names: &Names) -> Vec<Id> {
    let Some(Value::Options(options)) = step.values.get("options") else { return Vec::new() };
    if step.key != StepKey::RemaindersEqual || step.citation.act != Act::Elections {
        return Vec::new();
    }
    let registered = |id: &Id| {
        let option = names.constituency.and_then(|constituency| constituency.option(id));
        option.is_some_and(|option| option.registered.is_some())
    };
    options.iter().filter(|id| !registered(id)).cloned().collect()
}

/// Formats the values of a step.
pub fn values(step: &Step, names: &Names, words: &Words) -> Values {
    let values = Values::from_record(&step.values, words, |id| names.option(id));
    // Steps store a region's identifier, but readers know it by its name.
    let Some(Value::Text(id)) = step.values.get("region") else { return values };
    let region = names.election.regions.iter().find(|region| region.id.as_str() == id);
    match region {
        Some(region) => values.text("region", region.name.get(words.language())),
        None => values,
    }
}

/// Converts the first letter to upper case.
pub fn capitalize(text: &str) -> String {
    let mut chars = text.chars();
    chars.next().into_iter().flat_map(char::to_uppercase).chain(chars).collect()
}

/// Describes a custom rule in one sentence, without a full stop.
pub fn rule(rule: &CustomRule, words: &Words) -> String {
    let threshold_values = |bar: Threshold, base: Base| {
        let base = words.message(if base == Base::Valid { key!("rule-base-valid") } else { key!("rule-base-ballots") });
        Values::default().text("bar", threshold(bar, words)).text("base", base)
    };
    match rule {
        CustomRule::Count => tr!(words, "rule-count"),
        CustomRule::Plurality { seats } => {
            tr!(words, "rule-plurality", seats)
        }
        CustomRule::Majority { bar, base, runoff } => words.say(
            if *runoff { key!("rule-majority-runoff") } else { key!("rule-majority") },
            &threshold_values(*bar, *base),
        ),
        CustomRule::PartyList { seats, bar, base, method } => {
            let values = bar.map_or_else(Values::default, |bar| threshold_values(bar, *base));
            let key = if bar.is_some() { key!("rule-party-list-bar") } else { key!("rule-party-list") };
            words.say(key, &values.number("seats", *seats, words).text("method", self::method(*method, words)))
        }
        CustomRule::Question { quorum, bar, base } => match quorum {
            Some(quorum) => words.say(
                key!("rule-question-quorum"),
                &threshold_values(*bar, *base).text("quorum", threshold(*quorum, words)),
            ),
            None => words.say(key!("rule-question"), &threshold_values(*bar, *base)),
        },
        CustomRule::InstantRunoff { batch, until_two, ties, reading } => {
            let options = [(*batch, key!("rule-ranked-batch")), (*until_two, key!("rule-ranked-until-two"))];
            let options = options.into_iter().filter(|(is, _)| *is).map(|(_, key)| format!("; {}", words.message(key)));
            format!(
                "{}{}; {}",
                tr!(words, "rule-instant-runoff"),
                options.collect::<String>(),
                ranked(*ties, *reading, words)
            )
        }
        CustomRule::Stv { method, seats, ties, reading } => {
            let key =
                if *method == StvMethod::Scotland { key!("rule-stv-scotland") } else { key!("rule-stv-portland") };
            format!(
                "{}; {}",
                words.say(key, &Values::default().number("seats", *seats, words)),
                ranked(*ties, *reading, words)
            )
        }
    }
}

/// Describes how a ranked rule handles ties and voter errors. A repeated name is mentioned only if it ends the ballot.
fn ranked(ties: Ties, reading: Reading, words: &Words) -> String {
    let mut clauses = vec![
        words.message(if ties == Ties::Lot { key!("rule-ranked-lot") } else { key!("rule-ranked-earlier-rounds") }),
        words.message(if reading.overvote == Slip::Ends {
            key!("rule-ranked-overvote-ends")
        } else {
            key!("rule-ranked-overvote-ignored")
        }),
        match reading.skipped_ranks {
            SkippedRanks::Any => tr!(words, "rule-ranked-skipped-any"),
            SkippedRanks::AtMost(most) => {
                tr!(words, "rule-ranked-skipped", ranks = most)
            }
        },
    ];
    clauses.extend((reading.repeated == Slip::Ends).then(|| tr!(words, "rule-ranked-repeated-ends")));
    clauses.join("; ")
}

/// Describes a comparison's threshold and whether it was met.
pub fn verdict(comparison: &Comparison, words: &Words) -> String {
    let key = if comparison.met { key!("comparison-met") } else { key!("comparison-missed") };
    words.say(key, &Values::default().text("bar", threshold(comparison.bar, words)))
}

/// Names a method of allocating seats.
pub fn method(method: Method, words: &Words) -> String {
    words.message(match method {
        Method::LargestRemainders => key!("rule-by-largest-remainders"),
        Method::DHondt => key!("rule-by-d-hondt"),
        Method::SainteLague => key!("rule-by-sainte-lague"),
    })
}

/// Formats a threshold: `not less than 7%`.
pub fn threshold(threshold: Threshold, words: &Words) -> String {
    let key = match threshold {
        Threshold::MoreThan(_) => key!("bar-more-than"),
        Threshold::NotLessThan(_) => key!("bar-not-less-than"),
    };
    words.say(key, &Values::default().text("bar", numbers::threshold(threshold, words.language())))
}

/// Formats the cross-multiplication that decided a comparison.
pub fn arithmetic(comparison: &Comparison, words: &Words) -> String {
    numbers::weighted_comparison(comparison.part, comparison.whole, comparison.bar, words.decimals(), words.language())
}

/// Returns the name of a constituency without the word for one, for a sentence that has that word itself.
pub fn without_noun(name: &str) -> String {
    let is_noun = |word: &&str| ["constituency", "округ", "округі"].contains(&word.to_lowercase().as_str());
    let is_attribute = |word: &&str| ["electoral", "избирательный", "сайлау"].contains(&word.to_lowercase().as_str());
    let rest: Vec<&str> = name.split_whitespace().filter(|word| !is_noun(word) && !is_attribute(word)).collect();
    if rest.is_empty() || !name.split_whitespace().any(|word| is_noun(&word)) {
        name.to_owned()
    } else {
        rest.join(" ")
    }
}
