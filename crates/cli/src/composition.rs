//! `saylau composition`: computes the composition of a Chamber from election results.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self};
use std::path::PathBuf;

use saylau_i18n::message::say;
use saylau_parliament::answers::{Chamber, render_composition};
use saylau_parliament::composition::{
    Affiliations, Composition, Region, appealed, majilis, registration_suspended, senate_of_elections,
};
use saylau_parliament::files::read_affiliations;
use saylau_tally::election::{BallotOption, Contest, ContestKind, Round};
use saylau_tally::outcome::{Determination, Step};
use saylau_tally::text::{Id, Text};

use crate::arguments::Lang;
use crate::exit::{Exit, Failure};
use crate::limits::max_bytes;
use crate::options::WithOptions;
use crate::output::print_as;
use saylau_job::{Decided, Election, Input};

const EXAMPLE: &str = "\
Examples:
  saylau example
  saylau composition majilis-2004  # exits with 3
  saylau composition majilis-2004 --law 1998 --json  # exits with 3

The election determines the chamber. Open seats are listed, and the exit code is 3 if there are any.";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The election folder
    folder: PathBuf,
    /// Use this edition of the law instead of the one then in force
    #[arg(long, value_name = "EDITION")]
    law: Option<String>,
    /// Override the parties of constituency winners: a CSV file with the columns constituency, option, party
    #[arg(long, value_name = "FILE")]
    parties: Option<PathBuf>,
    /// Number of senators per region still in office
    #[arg(long, value_name = "N", default_value_t = 0)]
    sitting: u64,
    /// Number of senators the President appointed
    #[arg(long, value_name = "N")]
    appointed: Option<u64>,
    /// Constituencies under appeal to the Constitutional Council, where no deputy is registered yet; without a name,
    /// all
    #[arg(long, value_name = "CONSTITUENCY", num_args = 0.., value_parser = parse_constituency)]
    appealed: Option<Vec<Id>>,
    /// Print JSON instead of text: the seats per party and the open seats
    #[arg(long)]
    json: bool,
    /// The output language; defaults to the locale
    #[arg(long, value_enum, default_value_t = Lang::from_locale(), hide_default_value = true)]
    lang: Lang,
}

fn parse_constituency(name: &str) -> Result<Id, String> {
    Id::new(name).map_err(|error| error.to_string())
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let election =
        Election::stored(Input::path(&arguments.folder)).with("law", &arguments.law).with("max-bytes", max_bytes());
    let decided = election.count()?.decided;
    let (chamber, composition) = compose(arguments, &decided)?;
    let text = if arguments.json {
        format!("{}\n", to_json(&composition)?)
    } else {
        render_composition(chamber, &composition, &party_names(&decided), arguments.lang.into())
    };
    print_as(arguments.json, &text)?;
    let has_open_seats = composition.parts.iter().any(|part| part.open > 0);
    Ok(if has_open_seats { Exit::Undecided } else { Exit::Success })
}

fn compose(arguments: &Arguments, decided: &Decided) -> Result<(Chamber, Composition), Failure> {
    let edition = decided.edition();
    let (results, suspended) = collect_results(decided, arguments.appealed.as_deref())?;
    let colleges = senate_rounds(&results);
    let constituencies = determinations_by_kind(&results, &ContestKind::MajilisConstituency);
    let lists = determinations_by_kind(&results, &ContestKind::MajilisList).first().and_then(|list| list.first());
    let (chamber, mut composition) = match (colleges.is_empty(), constituencies.is_empty() && lists.is_none()) {
        (true, false) => {
            let affiliations = match &arguments.parties {
                Some(path) => read_affiliations(path)?,
                None => affiliations(decided),
            };
            (Chamber::Majilis, majilis(edition, &constituencies, lists, &affiliations)?)
        }
        (false, true) => {
            let regions = regions(decided, arguments.sitting);
            let colleges: Vec<_> = colleges.iter().map(Vec::as_slice).collect();
            (Chamber::Senate, senate_of_elections(edition, &regions, &colleges, arguments.appointed)?)
        }
        (true, true) => return Err(say!("the election elects no deputies of Parliament").into()),
        (false, false) => {
            return Err(say!("the election elects both Chambers; use a separate folder for each").into());
        }
    };
    composition.flags.extend(suspended);
    Ok((chamber, composition))
}

/// Each contest with its determinations. First rounds come before second rounds.
type Results<'a> = Vec<(&'a Contest, Vec<Determination>)>;

/// Returns the results, with no winner in constituencies under appeal, and a step that explains the suspension. An
/// empty `under_appeal` means every constituency.
fn collect_results<'a>(
    decided: &'a Decided,
    under_appeal: Option<&[Id]>,
) -> Result<(Results<'a>, Option<Step>), Failure> {
    let contests = &decided.election().contests;
    let known: BTreeSet<&Id> = contests
        .iter()
        .flat_map(|contest| contest.constituencies.iter().map(|constituency| &constituency.id))
        .collect();
    let suspended: BTreeSet<&Id> = match under_appeal {
        None => BTreeSet::new(),
        Some([]) => known.clone(),
        Some(named) => named.iter().collect(),
    };
    if let Some(unknown) = suspended.difference(&known).next() {
        return Err(say!("--appealed: the election has no constituency `{unknown}`").into());
    }
    let apply_appeal = |result: &Determination| {
        if suspended.contains(&result.constituency) { appealed(result) } else { result.clone() }
    };
    let with_determinations = |contest: &'a Contest| {
        let result = decided.results().iter().find(|result| result.contest == contest.id)?;
        Some((contest, result.determinations.iter().map(apply_appeal).collect()))
    };
    let mut results: Results = contests.iter().filter_map(with_determinations).collect();
    results.sort_by_key(|(contest, _)| contest.round != Round::First);
    let step = (!suspended.is_empty()).then(|| registration_suspended(suspended));
    Ok((results, step))
}

/// Returns the determinations of each contest of the given kind.
fn determinations_by_kind<'a>(results: &'a Results, kind: &ContestKind) -> Vec<&'a [Determination]> {
    let has_kind = |contest: &Contest| std::mem::discriminant(&contest.kind) == std::mem::discriminant(kind);
    results.iter().filter(|(contest, _)| has_kind(contest)).map(|(_, result)| result.as_slice()).collect()
}

/// Returns the rounds of each Senate election. If a region elects both senators on the same day, each seat is a
/// separate contest.
fn senate_rounds<'a>(results: &'a Results) -> Vec<Vec<&'a [Determination]>> {
    let first =
        results.iter().filter(|(contest, _)| contest.kind == ContestKind::Senate && contest.first_round().is_none());
    let rounds = |(first, _): &(&Contest, _)| {
        let is_same_seat = |contest: &Contest| match &contest.round {
            Round::First => contest.id == first.id,
            Round::Second { follows, .. } => *follows == first.id,
        };
        results.iter().filter(|(contest, _)| is_same_seat(contest)).map(|(_, result)| result.as_slice()).collect()
    };
    first.map(rounds).collect()
}

/// Returns the election's regions or, if it lists none, the constituencies of its Senate contests.
fn regions(decided: &Decided, sitting: u64) -> Vec<Region> {
    let election = decided.election();
    let region = |id: &Id| Region { id: id.clone(), sitting };
    let mut all: Vec<Region> = election.regions.iter().map(|entry| region(&entry.id)).collect();
    if all.is_empty() {
        let colleges = election.contests.iter().filter(|contest| contest.kind == ContestKind::Senate);
        let colleges = colleges.filter(|contest| contest.first_round().is_none());
        let ids: BTreeSet<&Id> =
            colleges.flat_map(|contest| contest.constituencies.iter().map(|constituency| &constituency.id)).collect();
        all = ids.into_iter().map(region).collect();
    }
    all
}

/// Returns every ballot option in contests of the given kind, with its constituency.
fn options(decided: &Decided, kind: ContestKind) -> impl Iterator<Item = (&Id, &BallotOption)> {
    let contests = decided.election().contests.iter().filter(move |contest| contest.kind == kind);
    let papers = contests.flat_map(|contest| &contest.constituencies);
    papers.flat_map(|paper| paper.options.iter().map(|option| (&paper.id, option)))
}

/// Returns the party of each constituency candidate. A party that has a list is identified by that list, so that its
/// list and constituency seats add up.
fn affiliations(decided: &Decided) -> Affiliations {
    let lists = options(decided, ContestKind::MajilisList);
    let lists: BTreeMap<&Id, &Id> = lists.filter_map(|(_, list)| Some((list.party.as_ref()?, &list.id))).collect();
    let affiliation = |(constituency, candidate): (&Id, &BallotOption)| {
        let party = candidate.party.as_ref()?;
        Some(((constituency.clone(), candidate.id.clone()), lists.get(party).copied().unwrap_or(party).clone()))
    };
    options(decided, ContestKind::MajilisConstituency).filter_map(affiliation).collect()
}

fn party_names(decided: &Decided) -> BTreeMap<Id, Text> {
    let parties = decided.election().parties.iter().map(|party| (party.id.clone(), party.name.clone()));
    parties
        .chain(options(decided, ContestKind::MajilisList).map(|(_, list)| (list.id.clone(), list.name.clone())))
        .collect()
}

/// Serialises the composition. Parties are an array, because independents have no name to use as a key.
fn to_json(composition: &Composition) -> io::Result<String> {
    let parties: Vec<_> = composition
        .parties
        .iter()
        .map(|(party, seats)| serde_json::json!({ "party": party, "seats": seats }))
        .collect();
    let value = serde_json::json!({
        "total": composition.total,
        "filled": composition.filled(),
        "parts": composition.parts,
        "parties": parties,
        "steps": composition.steps,
        "flags": composition.flags,
    });
    Ok(serde_json::to_string_pretty(&value)?)
}
