//! `saylau composition`: computes the composition of a Chamber from election results.

use std::collections::BTreeSet;
use std::path::PathBuf;

use saylau_i18n::message::msg;
use saylau_ingest::region_count_on;
use saylau_job::{Chamber as Seats, Deputy, Election, Input, Race};
use saylau_parliament::answers::{Chamber, render_composition};
use saylau_parliament::composition::{
    Affiliations, Composition, Region, appealed, majilis, registration_suspended, senate_of_elections,
};
use saylau_parliament::files::read_affiliations;
use saylau_report::composition_page;
use saylau_tally::election::ContestKind;
use saylau_tally::outcome::{Determination, Step};
use saylau_tally::text::{Id, Language, visible};
use serde_json::{Value, json};

use super::outcome::write_page;
use crate::arguments::LangArg;
use crate::exit::{Exit, Failure};
use crate::options::WithOptions;
use crate::options::limits::max_bytes;
use crate::terminal::output::print_json_or;

const EXAMPLE: &str = "\
Examples:
  saylau example
  saylau composition majilis-2004  # exits with 3
  saylau composition majilis-2004 --page majilis.html  # exits with 3
  saylau composition majilis-2004 --law 1998 --json  # exits with 3

The election determines the chamber. Open seats are listed, and the exit code is 3 if there are any. A result certified with --completes fills the seats of the one that it names.";

#[derive(clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// An election folder, or the results of an election and of its repeat elections and by-elections
    #[arg(required = true, value_name = "FOLDER")]
    folders: Vec<PathBuf>,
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
    #[arg(long, value_name = "CONSTITUENCY", num_args = 0..)]
    appealed: Option<Vec<Id>>,
    /// Also write the Chamber and its deputies as an HTML page in three languages
    #[arg(long, value_name = "FILE")]
    page: Option<PathBuf>,
    /// Print JSON instead of text: the seats per party, the open seats and the deputies
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    lang: LangArg,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let mut seats = read_seats(arguments)?;
    if let Some(path) = &arguments.parties {
        set_parties(&mut seats, &read_affiliations(path)?);
    }
    let suspended = suspend(&mut seats, arguments.appealed.as_deref())?;
    let (chamber, mut composition) = compose(arguments, &seats)?;
    composition.flags.extend(suspended);
    let (deputies, language) = (seats.deputies(), arguments.lang.into());
    let label = seats.other_edition.as_ref().map(|name| msg!("state-other-edition", name));
    if let Some(page) = &arguments.page {
        let rows = |language| deputy_rows(&deputies, language);
        write_page(
            &composition_page(chamber, &composition, &seats.parties, label.as_ref(), rows)?,
            page,
            arguments.parties.as_slice(),
        )?;
    }
    let mut object = to_json(&composition, &deputies, language);
    if let Some(edition) = &seats.other_edition {
        object["other_edition"] = edition.as_str().into();
    }
    print_json_or(arguments.json, &object, || {
        let label = label.as_ref().map_or_default(|label| format!("{}.\n", label.get(language)));
        let chamber = render_composition(chamber, &composition, &seats.parties, language);
        [label, chamber, render_deputies(&deputies, language)].concat()
    })?;
    Ok(Exit::undecided_if(composition.parts.iter().any(|part| part.open > 0)))
}

/// Counts a single election folder, or reads the given results.
fn read_seats(arguments: &Arguments) -> Result<Seats, Failure> {
    match &arguments.folders[..] {
        [folder] if !folder.join("record.json").is_file() || folder.join("election.toml").is_file() => {
            let election = Election::stored(Input::path(folder)).with("law", &arguments.law);
            Seats::from_decided(&election.with("max-bytes", max_bytes()).count()?.decided, folder)
        }
        _ if arguments.law.is_some() => Err(msg!("law-option-on-result").into()),
        results => Seats::new(&results.iter().map(Input::path).collect::<Vec<_>>()),
    }
}

fn set_parties(seats: &mut Seats, affiliations: &Affiliations) {
    for race in &mut seats.races {
        let local = affiliations.iter().filter(|((constituency, _), _)| *constituency == race.paper.id);
        race.parties = local.map(|((_, option), party)| (option.clone(), party.clone())).collect();
    }
}

/// Removes the winners of the constituencies under appeal, and returns a step that records this. An empty
/// `under_appeal` means every constituency.
fn suspend(seats: &mut Seats, under_appeal: Option<&[Id]>) -> Result<Option<Step>, Failure> {
    let known: BTreeSet<Id> = seats.races.iter().map(|race| race.paper.id.clone()).collect();
    let suspended: BTreeSet<&Id> = match under_appeal {
        None => return Ok(None),
        Some([]) => known.iter().collect(),
        Some(named) => named.iter().collect(),
    };
    if let Some(unknown) = suspended.iter().find(|id| !known.contains(**id)) {
        return Err(msg!("appealed-constituency-unknown", unknown).into());
    }
    for race in seats.races.iter_mut().filter(|race| suspended.contains(&race.paper.id)) {
        race.determination = appealed(&race.determination);
    }
    Ok(Some(registration_suspended(suspended)))
}

fn compose(arguments: &Arguments, seats: &Seats) -> Result<(Chamber, Composition), Failure> {
    let races_of_kind = |kind: ContestKind| seats.races.iter().filter(|race| race.kind == kind).collect::<Vec<&Race>>();
    let (colleges, constituencies) =
        (races_of_kind(ContestKind::Senate), races_of_kind(ContestKind::MajilisConstituency));
    let lists = races_of_kind(ContestKind::MajilisList).first().map(|race| &race.determination);
    match (colleges.is_empty(), constituencies.is_empty() && lists.is_none()) {
        (true, false) => {
            let parties = constituencies.iter().flat_map(|race| {
                race.parties.iter().map(|(option, party)| ((race.paper.id.clone(), option.clone()), party.clone()))
            });
            let determinations: Vec<_> = constituencies.iter().map(|race| race.determination.clone()).collect();
            Ok((Chamber::Majilis, majilis(seats.edition, &[&determinations], lists, &parties.collect())?))
        }
        (false, true) => {
            // A region has a race for each of its seats.
            let races: Vec<[&[Determination]; 1]> =
                colleges.iter().map(|race| [std::slice::from_ref(&race.determination)]).collect();
            let races: Vec<&[&[Determination]]> = races.iter().map(|rounds| &rounds[..]).collect();
            let regions = regions(seats, &colleges, arguments.sitting);
            let all = colleges.iter().map(|race| race.date).max().and_then(region_count_on).unwrap_or(0);
            let others = vec![arguments.sitting; all.saturating_sub(regions.len())];
            Ok((Chamber::Senate, senate_of_elections(seats.edition, (&regions, &others), &races, arguments.appointed)?))
        }
        (true, true) => Err(msg!("no-deputies-elected").into()),
        (false, false) => Err(msg!("election-of-both-chambers").into()),
    }
}

/// Returns the regions that the elections list or, if there are none, the constituencies of the `colleges`.
fn regions(seats: &Seats, colleges: &[&Race], sitting: u64) -> Vec<Region> {
    let mut ids: Vec<&Id> = seats.regions.iter().collect();
    if ids.is_empty() {
        ids = colleges.iter().map(|race| &race.paper.id).collect();
        ids.sort();
    }
    let mut seen = BTreeSet::new();
    ids.into_iter().filter(|id| seen.insert(*id)).map(|id| Region { id: id.clone(), sitting }).collect()
}

/// Returns the constituency, name and party of each deputy, and the date of the election if there are several. The
/// unnamed seats of a list share a row.
fn deputy_rows(deputies: &[Deputy], language: Language) -> Vec<[String; 4]> {
    let has_several_dates = deputies.iter().any(|deputy| deputy.date() != deputies[0].date());
    let groups = deputies.chunk_by(|left, right| left.name(language).is_none() && left == right);
    let row = |group: &[Deputy]| {
        let (deputy, seats) = (&group[0], group.len() as u64);
        let (by_list, unnamed) = (msg!("label-party-list"), msg!("deputies-not-named", seats));
        let date = has_several_dates.then(|| deputy.date().to_string());
        [
            deputy.constituency(language).unwrap_or(by_list.get(language)),
            deputy.name(language).unwrap_or(unnamed.get(language)),
            deputy.party(language).unwrap_or_default(),
            date.as_deref().unwrap_or_default(),
        ]
        .map(|cell| visible(cell).into_owned())
    };
    groups.map(row).collect()
}

fn render_deputies(deputies: &[Deputy], language: Language) -> String {
    let rows = deputy_rows(deputies, language);
    let widths = [0, 1, 2].map(|column| rows.iter().map(|row| row[column].chars().count()).max().unwrap_or(0));
    let line = |[place, name, party, date]: &[String; 4]| {
        let [first, second, third] = widths;
        format!("  {place:first$}  {name:second$}  {party:third$}  {date}").trim_end().to_owned() + "\n"
    };
    let lines: String = rows.iter().map(line).collect();
    if rows.is_empty() { lines } else { format!("\n{}\n{lines}", msg!("label-deputies").get(language)) }
}

/// Serialises the composition. Parties are an array, because independents have no name to use as a key.
fn to_json(composition: &Composition, deputies: &[Deputy], language: Language) -> Value {
    let parties: Vec<_> =
        composition.parties.iter().map(|(party, seats)| json!({ "party": party, "seats": seats })).collect();
    let deputy = |deputy: &Deputy| {
        let (name, constituency, party) =
            (deputy.name(language), deputy.constituency(language), deputy.party(language));
        json!({ "name": name, "constituency": constituency, "party": party, "date": deputy.date().to_string() })
    };
    json!({
        "total": composition.total,
        "filled": composition.filled(),
        "parts": composition.parts,
        "parties": parties,
        "deputies": deputies.iter().map(deputy).collect::<Vec<_>>(),
        "steps": composition.steps,
        "flags": composition.flags,
    })
}
