//! Annulments: a line for each act at the top of a result, what follows from them, and the annulled figures.

use std::collections::{BTreeMap, BTreeSet};

use saylau_i18n::wording::{self, Names, capitalize};
use saylau_i18n::{Values, Words, citation, key, numbers, tr};
use saylau_record::record::Record;
use saylau_tally::annulment::{AnnulledStation, Annulment, Area};
use saylau_tally::correction::Corrected;
use saylau_tally::count::Account;
use saylau_tally::election::{Constituency, Contest, ContestKind};
use saylau_tally::law::{Citation, annulment_rule};
use saylau_tally::outcome::{Outcome, StepKey};
use saylau_tally::text::{Id, visible};

use crate::view::contest::region_name;
use crate::view::corrections::{figure_name, format_value};
use crate::view::{accounts, rounds, titles};

/// The maximum number of places that a sentence at the top names.
const MAX_NAMED: usize = 10;

/// Joins the first names of a list, for a sentence at the top of a result.
pub(crate) fn first_names(names: impl IntoIterator<Item = String>) -> String {
    let mut seen = BTreeSet::new();
    let mut names: Vec<_> = names.into_iter().filter(|name| seen.insert(name.clone())).take(MAX_NAMED + 1).collect();
    if let Some(more) = names.get_mut(MAX_NAMED) {
        "…".clone_into(more);
    }
    names.join(", ")
}

/// Returns one line for each act, however many places and contests it covers.
pub(crate) fn lines(record: &Record, words: &Words) -> Vec<String> {
    let line = |contest, group: &[&Annulment]| {
        let is_awaited = group.iter().any(|annulment| annulment.awaited_stations().next().is_some());
        let awaited = is_awaited.then(|| tr!(words, "annulment-awaited"));
        (
            act(record, contest, group, words) + &awaited.map_or_default(|awaited| format!(" {awaited}")),
            names_contest(record, group[0]),
        )
    };
    once_for_all_contests(record, |contest| acts(contest).iter().map(|group| line(contest, group)).collect(), words)
}

/// Returns what follows from the annulments: for each act, for the turnout, and for what is to be repeated.
pub(crate) fn details(record: &Record, words: &Words) -> Vec<String> {
    let of_contest = |contest| {
        let detail = |group: Vec<&Annulment>| {
            let place = say_about(key!("annulment-places"), record, contest, &group, words);
            (format!("{place}. {}", consequence(record, contest, &group, words)), names_contest(record, group[0]))
        };
        let acts = acts(contest).into_iter().map(detail);
        let others = quarter_lines(record, contest, words).into_iter().chain(turnout_line(record, contest, words));
        acts.chain(others.map(|line| (line, false))).collect()
    };
    let mut lines = once_for_all_contests(record, of_contest, words);
    if !lines.is_empty() {
        lines.extend(announced_numbers(record, words));
    }
    lines
}

/// Describes one annulment in full: who decided it, why, and what follows.
pub(crate) fn describe(record: &Record, contest: &Contest, annulment: &Annulment, words: &Words) -> String {
    let [act, consequence] = [act, consequence].map(|sentence| sentence(record, contest, &[annulment], words));
    on_one_line(&format!("{act} {consequence}"))
}

/// Collects the `lines` of each contest that has annulments. A line is said once, and names its contests unless it holds
/// for all or is flagged as doing so itself.
fn once_for_all_contests<'r>(
    record: &'r Record,
    lines: impl Fn(&'r Contest) -> Vec<(String, bool)>,
    words: &Words,
) -> Vec<String> {
    let contests = &record.election.contests;
    let mut titled: Vec<(String, Vec<String>)> = Vec::new();
    let mut positions = BTreeMap::new();
    for contest in contests.iter().filter(|contest| !contest.annulments.is_empty()) {
        for (line, is_titled) in lines(contest) {
            let position = *positions.entry(line.clone()).or_insert(titled.len());
            if position == titled.len() {
                titled.push((line, Vec::new()));
            }
            titled[position].1.extend((!is_titled).then(|| titles::contest(&record.election, contest, words)));
        }
    }
    let with_titles = |(line, mut titles): (String, Vec<String>)| {
        titles.dedup();
        on_one_line(&if (1..contests.len()).contains(&titles.len()) {
            format!("{}: {line}", titles.join("; "))
        } else {
            line
        })
    };
    titled.into_iter().map(with_titles).collect()
}

fn on_one_line(text: &str) -> String {
    visible(&text.replace(['\n', '\r', '\t'], " ")).into_owned()
}

/// Returns `true` if the place of an annulment shows its contest, because no other contest has constituencies.
fn names_contest(record: &Record, annulment: &Annulment) -> bool {
    let mut divided = record.election.contests.iter().filter(|contest| contest.constituency(&Id::nation()).is_none());
    annulment.area == Area::Constituency && annulment.place != Id::nation() && divided.nth(1).is_none()
}

/// Groups the annulments of a contest that differ only in their places.
fn acts(contest: &Contest) -> Vec<Vec<&Annulment>> {
    let mut acts: Vec<Vec<&Annulment>> = Vec::new();
    for annulment in &contest.annulments {
        match acts.iter_mut().rfind(|act| is_same_decision(act[0], annulment)) {
            Some(act) => act.push(annulment),
            None => acts.push(vec![annulment]),
        }
    }
    acts
}

fn is_same_decision(first: &Annulment, second: &Annulment) -> bool {
    let key =
        |entry: &Annulment| (entry.area, entry.date, entry.votes_again, entry.repeat_date, entry.stations.is_empty());
    key(first) == key(second)
        && (&first.author, &first.reason, &first.part) == (&second.author, &second.reason, &second.part)
}

fn place_name(record: &Record, contest: &Contest, annulment: &Annulment, words: &Words) -> String {
    let place = &annulment.place;
    match annulment.area {
        Area::Station => place.to_string(),
        Area::Region => region_name(&record.election, place, words),
        Area::Constituency => wording::without_noun(
            contest.constituency(place).map_or(place.as_str(), |paper| paper.name.get(words.language())),
        ),
    }
}

/// Formats the message `key` about an act, which may annul several places.
fn say_about(key: &str, record: &Record, contest: &Contest, group: &[&Annulment], words: &Words) -> String {
    let (first, language) = (group[0], words.language());
    let is_whole = first.area == Area::Constituency && first.place == Id::nation();
    let author = first.part.iter().map(String::as_str).chain([first.author.get(language)]);
    let values = Values::default()
        .text("area", if is_whole { "whole" } else { first.area.name() })
        .text("places", first_names(group.iter().map(|annulment| place_name(record, contest, annulment, words))))
        .text("count", if group.len() == 1 { "one" } else { "other" })
        .text("author", author.collect::<Vec<_>>().join(": "))
        .text("date", words.date(first.date))
        .text("reason", first.reason.get(language).trim_end_matches('.'));
    words.say(key, &values)
}

/// Says what is annulled, by whom and why.
fn act(record: &Record, contest: &Contest, group: &[&Annulment], words: &Words) -> String {
    say_about(key!("annulment-decision"), record, contest, group, words)
}

/// Says what follows from an act, with the provision.
fn consequence(record: &Record, contest: &Contest, group: &[&Annulment], words: &Words) -> String {
    let first = group[0];
    let is_awaited = group.iter().any(|annulment| annulment.awaited_stations().next().is_some());
    let mut stations = group.iter().flat_map(|annulment| &annulment.stations);
    let consequence = match first.repeat_date {
        _ if first.stations.is_empty() => tr!(words, "annulment-covered"),
        _ if is_awaited => tr!(words, "annulment-awaited"),
        Some(day) => tr!(words, "annulment-repeated", date = day),
        None if stations.all(|station| record.is_annulled(&contest.id, &station.constituency)) => {
            tr!(words, "annulment-seat-open")
        }
        None => tr!(words, "annulment-not-counted"),
    };
    let law = if matches!(contest.kind, ContestKind::Custom(_)) { None } else { record.edition.law() };
    let law = law.map(|edition| citation::format(&annulment_rule(&contest.kind, first.area, edition).0, words));
    consequence + &law.map_or_default(|law| format!(" [{law}]"))
}

/// Returns the flags about an annulled quarter, which matter even while the repeat voting is awaited.
fn quarter_lines(record: &Record, contest: &Contest, words: &Words) -> Vec<String> {
    let results = record.results.iter().filter(|result| result.contest == contest.id);
    let flags = results.flat_map(|result| &result.determinations).flat_map(|determination| &determination.flags);
    let flags =
        flags.filter(|flag| matches!(flag.key, StepKey::QuarterOfStationsAnnulled | StepKey::QuarterOfRegionsAnnulled));
    flags.map(|flag| words.cite(&wording::sentence(flag, words), &flag.citation)).collect()
}

/// States the turnout without and with the annulled stations that do not vote again, if both are known.
fn turnout_line(record: &Record, contest: &Contest, words: &Words) -> Option<String> {
    let (mut counted, mut annulled) = ([0_u64; 2], [0_u64; 2]);
    let add = |sums: &mut [u64; 2], ballots: u64, voters: u64| {
        *sums = [sums[0].checked_add(ballots)?, sums[1].checked_add(voters)?];
        Some(())
    };
    for paper in &contest.constituencies {
        if let Some(count) = record.count_of(&contest.id, &paper.id) {
            add(&mut counted, accounts::participants(contest, count)?, count.account(Account::OnList)?)?;
        }
        for station in contest.excluded_stations(&paper.id) {
            let issued = station.figures.as_ref().and_then(|figures| figures.accounts.get(&Account::Issued).copied());
            add(&mut annulled, issued.or(station.ballots)?, station.voters?)?;
        }
    }
    let percent = |[ballots, voters]: [u64; 2]| numbers::percent(ballots, voters, words.language());
    let mut all = counted;
    add(&mut all, annulled[0], annulled[1])?;
    (counted[1] > 0 && annulled[1] > 0 && record.progress(&contest.id).is_none())
        .then(|| tr!(words, "annulment-turnout", without = percent(counted), with = percent(all)))
}

/// Returns the numbers that the announcement of the results has to state (Law on Elections, Art. 44(5)).
fn announced_numbers(record: &Record, words: &Words) -> Vec<String> {
    let (mut elections, mut votings) = (BTreeSet::new(), BTreeSet::new());
    for (_, contest, result) in rounds::display_order(record) {
        if matches!(contest.kind, ContestKind::Custom(_) | ContestKind::Referendum { .. } | ContestKind::Recall) {
            continue;
        }
        let repeated = result.determinations.iter().filter(|entry| entry.outcome == Outcome::RepeatElection);
        let first = &rounds::first_round(&record.election, contest).id;
        elections.extend(repeated.map(|entry| (first, &entry.constituency)).filter(|(_, id)| **id != Id::nation()));
        for annulment in &contest.annulments {
            votings.extend(annulment.awaited_stations().filter_map(|station| match annulment.area {
                Area::Constituency => Some((Area::Constituency, &station.constituency)),
                _ if station.constituency == Id::nation() => Some((Area::Region, station.region.as_ref()?)),
                Area::Region => Some((Area::Region, &annulment.place)),
                Area::Station => Some((Area::Constituency, &station.constituency)),
            }));
        }
    }
    let law = citation::format(&Citation::elections("44(5)"), words);
    let numbers =
        [(key!("annulment-repeat-elections"), elections.len()), (key!("annulment-repeat-votings"), votings.len())];
    let line = |(key, number)| format!("{} [{law}]", words.say_number(key, "number", number as u64));
    numbers.into_iter().filter(|(_, number)| *number > 0).map(line).collect()
}

/// The annulled figures of one annulment in one constituency.
pub(crate) struct AnnulledFigures {
    /// The ballot paper, if the election has several, and the stations.
    pub(crate) heading: String,
    /// The name and the sum of each figure.
    pub(crate) rows: Vec<[String; 2]>,
    /// Remarks on missing figures, and the corrections that the figures include.
    pub(crate) notes: Vec<String>,
}

impl AnnulledFigures {
    pub(crate) fn all(record: &Record, words: &Words) -> Vec<Self> {
        let mut tables = Vec::new();
        for contest in &record.election.contests {
            for annulment in &contest.annulments {
                for stations in annulment.stations.chunk_by(|a, b| a.constituency == b.constituency) {
                    let paper = contest.constituency(&stations[0].constituency);
                    tables.extend(paper.map(|paper| Self::new(record, contest, paper, stations, words)));
                }
            }
        }
        tables
    }

    fn new(
        record: &Record,
        contest: &Contest,
        paper: &Constituency,
        stations: &[AnnulledStation],
        words: &Words,
    ) -> Self {
        let names = Names::new(&record.election, &contest.id, &paper.id, words);
        let list = |key: &str, is_listed: fn(&AnnulledStation) -> bool| {
            let listed: Vec<_> =
                stations.iter().filter(|entry| is_listed(entry)).map(|entry| entry.station.as_str()).collect();
            let values = Values::default()
                .text("list", listed.join(", "))
                .text("count", if listed.len() == 1 { "one" } else { "other" });
            (!listed.is_empty()).then(|| words.say(key, &values))
        };
        let place =
            titles::papers(&record.election).nth(1).map(|_| titles::place(&record.election, contest, &paper.id, words));
        let heading = place.into_iter().chain(list(key!("annulled-stations"), |_| true)).collect::<Vec<_>>().join(". ");

        let figures = || stations.iter().filter_map(|station| station.figures.as_ref());
        let options = paper.options.iter().map(|option| Corrected::Option(option.id.clone()));
        let row = |figure: Corrected| {
            figures().next()?;
            let sum = figures().try_fold(0_u64, |sum, figures| sum.checked_add(figures.get(&figure)?))?;
            Some([capitalize(&figure_name(&figure, &names, words)), words.votes(sum)])
        };
        let rows = Account::ALL.map(Corrected::Account).into_iter().chain(options).filter_map(row).collect();

        let corrections = stations.iter().flat_map(|station| &station.corrections).map(|correction| {
            tr!(
                words,
                "annulled-corrected",
                station = correction.station.as_str(),
                figure = figure_name(&correction.figure, &names, words),
                old = super::corrections::format_old(correction, words),
                new = format_value(correction.new, words),
                author = correction.author,
                date = words.date(correction.date),
                reason = correction.reason
            )
        });
        let notes = list(key!("annulled-no-protocol"), |station| station.ballots.is_none()).into_iter();
        let notes =
            notes.chain(list(key!("annulled-withheld"), AnnulledStation::is_withheld)).chain(corrections).collect();
        Self { heading, rows, notes }
    }
}
