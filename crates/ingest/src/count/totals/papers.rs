//! Builds the ballot papers of contests whose options are discovered in the files.

use std::collections::{BTreeMap, HashSet};

use rustc_hash::FxHashMap;
use saylau_i18n::message::msg;
use saylau_manifest::{Constituencies, ElectionFile, FILE, Layout, Settings};
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::nearest::did_you_mean;
use saylau_tally::count::Account;
use saylau_tally::election::{BallotOption, Constituency, Role};
use saylau_tally::text::{Id, Text};

use super::Totals;
use super::rows::fixed_contest;
use crate::count::inputs::Inputs;

/// A row's contest: either the index of the source's fixed contest, or the interned name in the row.
#[derive(PartialEq, Eq, Hash)]
enum ContestKey {
    Position(usize),
    Text(u32),
}

/// Builds the ballot papers of contests whose options are discovered in the files, in order of first appearance.
/// Options that `election.toml` also lists keep their listed details.
pub(crate) fn fill_in_options(
    settings: &mut Settings,
    file: &ElectionFile,
    inputs: &Inputs,
    totals: &Totals,
) -> Result<(), Error> {
    if settings.contests.iter().all(|contest| !contest.options_as_found) {
        return Ok(());
    }
    let mut named: FxHashMap<ContestKey, Vec<(usize, usize)>> = FxHashMap::default();
    for (extract_index, extract) in totals.extracts.iter().enumerate() {
        for (place, choice) in extract.found.choices.iter().enumerate() {
            let source = &settings.sources[inputs.source_files[extract.source_file].source];
            let key = fixed_contest(source).map_or(ContestKey::Text(choice.contest), ContestKey::Position);
            named.entry(key).or_default().push((extract_index, place));
        }
    }
    for contest in 0..settings.contests.len() {
        if !settings.contests[contest].options_as_found {
            continue;
        }
        let id = &settings.election.contests[contest].id;
        let key =
            totals.texts.lookup(id.as_str()).map(ContestKey::Text).into_iter().chain([ContestKey::Position(contest)]);
        let mut choices: Vec<(usize, usize)> = key.filter_map(|key| named.get(&key)).flatten().copied().collect();
        choices.sort_unstable();
        let mut papers = collect_options(settings, inputs, totals, contest, &choices);
        // If rows were rejected, their findings already explain why no options were found.
        if papers.values().all(Vec::is_empty) && totals.extracts.iter().all(|extract| extract.rejected.is_empty()) {
            return Err(
                Error::new(ErrorKind::Setting, FILE, msg!("no-options-in-files", id)).help(msg!("hint-check-sources"))
            );
        }
        let contest_settings = &mut settings.contests[contest];
        for listed in std::mem::take(&mut contest_settings.shared) {
            let mut found = papers.values_mut().flatten().filter(|option| option.id == listed.id).peekable();
            // If the "against all" option were misspelt, the real one would be treated as an electable candidate.
            if found.peek().is_none() {
                let meant =
                    did_you_mean(listed.id.as_str(), papers.values().flatten().map(|option| option.id.as_str()));
                let span = contest_settings.option_spans.get(listed.id.as_str()).cloned().unwrap_or_default();
                let error = file.error_at(span, msg!("option-not-in-files", option = listed.id));
                return Err(error.help(msg!("hint-spell-as-files", meant)));
            }
            found.for_each(|option| option.clone_from(&listed));
        }
        let constituencies = &mut settings.election.contests[contest].constituencies;
        match contest_settings.constituencies {
            Constituencies::AsFound => {
                contest_settings.constituencies = Constituencies::Listed;
                *constituencies = papers.into_iter().map(new_constituency).collect();
            }
            Constituencies::Nation => {
                for constituency in constituencies {
                    constituency.options = papers.values().flatten().cloned().collect();
                }
            }
            Constituencies::Listed => {
                for constituency in constituencies {
                    constituency.options = papers.get(&constituency.id).cloned().unwrap_or_default().into();
                }
            }
        }
        contest_settings.has_own_paper = vec![true; settings.election.contests[contest].constituencies.len()];
    }
    Ok(())
}

fn new_constituency((id, options): (Id, Vec<BallotOption>)) -> Constituency {
    Constituency {
        name: Text::same(id.as_str()),
        id,
        region: None,
        seats: None,
        entitled: None,
        options: options.into(),
    }
}

/// Collects a contest's options by constituency. Each item of `choices` is an index into `extracts` and an index into
/// that extract's choices.
fn collect_options(
    settings: &Settings,
    inputs: &Inputs,
    Totals { texts, extracts, .. }: &Totals,
    contest: usize,
    choices: &[(usize, usize)],
) -> BTreeMap<Id, Vec<BallotOption>> {
    let is_nationwide = settings.contests[contest].constituencies == Constituencies::Nation;
    let mut papers: BTreeMap<Id, Vec<BallotOption>> = BTreeMap::new();
    let (mut seen, mut listed) = (HashSet::new(), HashSet::new());
    for (source_file, named) in
        choices.iter().map(|&(index, place)| (extracts[index].source_file, &extracts[index].found.choices[place]))
    {
        let source = &settings.sources[inputs.source_files[source_file].source];
        let Layout::Totals(description) = &source.layout else { continue };
        let constituency = if is_nationwide { 0 } else { named.constituency };
        if !seen.insert((constituency, named.choice)) {
            continue;
        }
        let spelling = texts.text(named.choice);
        let canonical = description.meaning(spelling);
        let place = match &settings.election.contests[contest].constituencies[..] {
            // With only one constituency, rows need not name it.
            [only] if constituency == 0 => Ok(only.id.clone()),
            _ => Id::new(texts.text(constituency)),
        };
        let (Ok(place), Ok(option), None) = (place, Id::new(canonical), Account::from_name(canonical)) else {
            continue;
        };
        if listed.insert((place.clone(), option.clone())) {
            let paper = papers.entry(place).or_default();
            let is_composite = description.choice.len() > 1 && canonical == spelling;
            let name = if is_composite { canonical.replace('/', " ") } else { canonical.to_owned() };
            let (name, role) = (Text::same(name), Role::Contender);
            paper.push(BallotOption { id: option, name, role, registered: None, candidates: None, party: None });
        }
    }
    papers
}
