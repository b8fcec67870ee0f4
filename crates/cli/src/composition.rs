//! `saylau composition`: a Chamber put together from the results of an election.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self};
use std::path::PathBuf;

use saylau_parliament::composition::{
    Affiliations, Composition, Region, appealed, majilis, registration_suspended, senate_of_elections,
};
use saylau_proceedings::read_affiliations;
use saylau_tally::election::{BallotOption, Contest, ContestKind, Round};
use saylau_tally::message::say;
use saylau_tally::outcome::{Determination, Step};
use saylau_tally::text::{Id, Text};
use saylau_words::{Chamber, render_composition};

use crate::arguments::Lang;
use crate::drafting::WithOptions;
use crate::exit::{Exit, Failure};
use crate::limits::max_bytes;
use crate::output::print_as;
use saylau_job::{Decided, Election, Input};

const EXAMPLE: &str = "\
Examples:
  saylau example
  saylau composition majilis-2004  # exits with 3
  saylau composition majilis-2004 --law 1998 --json  # exits with 3

The chamber is that of the election. Open seats are named, and the exit code is 3 as long as there are any.";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The election's folder
    folder: PathBuf,
    /// The edition of the law, instead of the one in force on the day
    #[arg(long, value_name = "EDITION")]
    law: Option<String>,
    /// The parties of those elected in constituencies, instead of those that the election gives: a CSV file with the columns constituency, option, party
    #[arg(long, value_name = "FILE")]
    parties: Option<PathBuf>,
    /// How many senators of each region remain in office
    #[arg(long, value_name = "N", default_value_t = 0)]
    sitting: u64,
    /// How many senators the President has appointed
    #[arg(long, value_name = "N")]
    appointed: Option<u64>,
    /// Constituencies with an appeal before the Constitutional Council, so that nobody is registered there yet; without a name, all
    #[arg(long, value_name = "CONSTITUENCY", num_args = 0.., value_parser = constituency)]
    appealed: Option<Vec<Id>>,
    /// Print JSON instead of text: who holds how many seats, and what is open
    #[arg(long)]
    json: bool,
    /// The language to print in; by default that of the locale
    #[arg(long, value_enum, default_value_t = Lang::of_locale(), hide_default_value = true)]
    lang: Lang,
}

fn constituency(name: &str) -> Result<Id, String> {
    Id::new(name).map_err(|error| error.to_string())
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let election =
        Election::stored(Input::path(&arguments.folder)).with("law", &arguments.law).with("max-bytes", max_bytes());
    let decided = election.count()?.decided;
    let (chamber, composition) = put_together(arguments, &decided)?;
    let text = if arguments.json {
        format!("{}\n", as_json(&composition)?)
    } else {
        render_composition(chamber, &composition, &party_names(&decided), arguments.lang.into())
    };
    print_as(arguments.json, &text)?;
    let open = composition.parts.iter().any(|part| part.open > 0);
    Ok(if open { Exit::Undecided } else { Exit::Done })
}

fn put_together(arguments: &Arguments, decided: &Decided) -> Result<(Chamber, Composition), Failure> {
    let edition = decided.edition();
    let (results, suspended) = results(decided, arguments.appealed.as_deref())?;
    let colleges = seats_of_colleges(&results);
    let constituencies = rounds(&results, &ContestKind::MajilisConstituency);
    let lists = rounds(&results, &ContestKind::MajilisList).first().and_then(|list| list.first());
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
            return Err(say!("the election elects both Chambers; put them into folders of their own").into());
        }
    };
    composition.flags.extend(suspended);
    Ok((chamber, composition))
}

/// The contests with what they came to, first rounds before second ones.
type Results<'a> = Vec<(&'a Contest, Vec<Determination>)>;

/// The results, in which nobody is elected yet where an appeal is pending, and what is to be said of that. No name in `under_appeal` means every
/// constituency.
fn results<'a>(decided: &'a Decided, under_appeal: Option<&[Id]>) -> Result<(Results<'a>, Option<Step>), Failure> {
    let contests = &decided.election().contests;
    let known: BTreeSet<&Id> = contests.iter().flat_map(|it| it.constituencies.iter().map(|one| &one.id)).collect();
    let suspended: BTreeSet<&Id> = match under_appeal {
        None => BTreeSet::new(),
        Some([]) => known.clone(),
        Some(named) => named.iter().collect(),
    };
    if let Some(unknown) = suspended.difference(&known).next() {
        return Err(say!("--appealed: the election has no constituency `{unknown}`").into());
    }
    let as_it_stands = |result: &Determination| {
        if suspended.contains(&result.constituency) { appealed(result) } else { result.clone() }
    };
    let of = |contest: &'a Contest| {
        let result = decided.results().iter().find(|result| result.contest == contest.id)?;
        Some((contest, result.determinations.iter().map(as_it_stands).collect()))
    };
    let mut results: Results = contests.iter().filter_map(of).collect();
    results.sort_by_key(|(contest, _)| contest.round != Round::First);
    let step = (!suspended.is_empty()).then(|| registration_suspended(suspended));
    Ok((results, step))
}

/// The determinations of the contests of a kind.
fn rounds<'a>(results: &'a Results, kind: &ContestKind) -> Vec<&'a [Determination]> {
    let is_of = |contest: &Contest| std::mem::discriminant(&contest.kind) == std::mem::discriminant(kind);
    results.iter().filter(|(contest, _)| is_of(contest)).map(|(_, result)| result.as_slice()).collect()
}

/// The rounds of each election of senators: where both of a region are elected on one day, each has a contest of their own.
fn seats_of_colleges<'a>(results: &'a Results) -> Vec<Vec<&'a [Determination]>> {
    let first = results.iter().filter(|(it, _)| it.kind == ContestKind::Senate && it.first_round().is_none());
    let rounds = |(first, _): &(&Contest, _)| {
        let is_of = |contest: &Contest| match &contest.round {
            Round::First => contest.id == first.id,
            Round::Second { follows, .. } => *follows == first.id,
        };
        results.iter().filter(|(contest, _)| is_of(contest)).map(|(_, result)| result.as_slice()).collect()
    };
    first.map(rounds).collect()
}

/// The regions of the Senate: those of the election, else those that have a college in it.
fn regions(decided: &Decided, sitting: u64) -> Vec<Region> {
    let election = decided.election();
    let region = |id: &Id| Region { id: id.clone(), sitting };
    let mut all: Vec<Region> = election.regions.iter().map(|one| region(&one.id)).collect();
    if all.is_empty() {
        let colleges = election.contests.iter().filter(|contest| contest.kind == ContestKind::Senate);
        let colleges = colleges.filter(|contest| contest.first_round().is_none());
        let ids: BTreeSet<&Id> =
            colleges.flat_map(|contest| contest.constituencies.iter().map(|one| &one.id)).collect();
        all = ids.into_iter().map(region).collect();
    }
    all
}

/// Every line of the ballot papers of one kind of contest, with its constituency.
fn options(decided: &Decided, kind: ContestKind) -> impl Iterator<Item = (&Id, &BallotOption)> {
    let contests = decided.election().contests.iter().filter(move |contest| contest.kind == kind);
    let papers = contests.flat_map(|contest| &contest.constituencies);
    papers.flat_map(|paper| paper.options.iter().map(|option| (&paper.id, option)))
}

/// The parties that the election gives its candidates. One with a list goes by that list, so that their seats add up.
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

/// The parties are a list, because those without one have no name to be a key.
fn as_json(composition: &Composition) -> io::Result<String> {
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
