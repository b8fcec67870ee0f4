//! Builds the ballot papers of contests whose options are discovered in the files.

use std::collections::{BTreeMap, HashSet};

use rustc_hash::FxHashMap;
use saylau_definition::{Constituencies, ContestOf, ElectionFile, FILE, Layout, Settings};
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::nearest::did_you_mean;
use saylau_tally::count::Account;
use saylau_tally::election::{BallotOption, Constituency, Role};
use saylau_tally::message::say;
use saylau_tally::text::{Id, Text};

use super::Described;
use crate::inputs::Inputs;

/// Identifies a row's contest: by the index that its source fixes, or by the interned name in the row.
#[derive(PartialEq, Eq, Hash)]
enum ContestKey {
    Position(usize),
    Text(u32),
}

/// Fills in the ballot papers of contests with as-found options, in the order in which rows name them. Options that the
/// contest also lists keep their listed details.
pub(crate) fn fill_in_options(
    settings: &mut Settings,
    file: &ElectionFile,
    inputs: &Inputs,
    described: &Described,
) -> Result<(), Error> {
    if settings.contests.iter().all(|contest| !contest.options_as_found) {
        return Ok(());
    }
    let mut named: FxHashMap<ContestKey, Vec<(usize, usize)>> = FxHashMap::default();
    for (at, figures) in described.uses.iter().enumerate() {
        for (place, one) in figures.found.named.iter().enumerate() {
            let whose = match &settings.sources[inputs.usages[figures.usage].source].contest {
                ContestOf::Source(only) => ContestKey::Position(*only),
                ContestOf::Columns(_) | ContestOf::File => ContestKey::Text(one.contest),
            };
            named.entry(whose).or_default().push((at, place));
        }
    }
    for contest in 0..settings.contests.len() {
        if !settings.contests[contest].options_as_found {
            continue;
        }
        let id = &settings.election.contests[contest].id;
        let whose = described
            .texts
            .lookup(id.as_str())
            .map(ContestKey::Text)
            .into_iter()
            .chain([ContestKey::Position(contest)]);
        let mut own: Vec<(usize, usize)> = whose.filter_map(|whose| named.get(&whose)).flatten().copied().collect();
        own.sort_unstable();
        let mut papers = papers(settings, inputs, described, contest, &own);
        // If rows were rejected, their own findings explain why nothing was found.
        if papers.values().all(Vec::is_empty) && described.uses.iter().all(|figures| figures.refused.is_empty()) {
            return Err(Error::new(ErrorKind::Setting, FILE, say!("no file names a candidate or list of `{id}`")).help(say!(
                "look at `contest`, `keep` and `choice` of its sources, or list the candidates as `[[contest.option]]`"
            )));
        }
        let more = &mut settings.contests[contest];
        for listed in std::mem::take(&mut more.shared) {
            let mut found = papers.values_mut().flatten().filter(|option| option.id == listed.id).peekable();
            // A misspelt "against all" option would leave the real one standing as a candidate who can be elected.
            if found.peek().is_none() {
                let meant =
                    did_you_mean(listed.id.as_str(), papers.values().flatten().map(|option| option.id.as_str()));
                let at = more.options_at.get(listed.id.as_str()).cloned().unwrap_or_default();
                let error = file.complain(at, say!("no file names the option `{}`", listed.id));
                return Err(error.help(say!("{meant}spell it as the files do, or remove it")));
            }
            found.for_each(|option| option.clone_from(&listed));
        }
        let constituencies = &mut settings.election.contests[contest].constituencies;
        match more.constituencies {
            Constituencies::AsFound => {
                more.constituencies = Constituencies::Listed;
                *constituencies = papers.into_iter().map(|(id, options)| constituency(id, options)).collect();
            }
            Constituencies::Nation => {
                for constituency in constituencies {
                    constituency.options = papers.values().flatten().cloned().collect();
                }
            }
            Constituencies::Listed => {
                for constituency in constituencies {
                    constituency.options = papers.get(&constituency.id).cloned().unwrap_or_default();
                }
            }
        }
        more.own_ballot = vec![true; settings.election.contests[contest].constituencies.len()];
    }
    Ok(())
}

fn constituency(id: Id, options: Vec<BallotOption>) -> Constituency {
    Constituency { name: Text::same(id.as_str()), id, region: None, seats: None, entitled: None, options }
}

/// Collects a contest's options by constituency. `own` lists its choices as (index into `uses`, index into that usage's
/// named choices).
fn papers(
    settings: &Settings,
    inputs: &Inputs,
    Described { texts, uses }: &Described,
    contest: usize,
    own: &[(usize, usize)],
) -> BTreeMap<Id, Vec<BallotOption>> {
    let of_nation = settings.contests[contest].constituencies == Constituencies::Nation;
    let mut papers: BTreeMap<Id, Vec<BallotOption>> = BTreeMap::new();
    let (mut seen, mut listed) = (HashSet::new(), HashSet::new());
    for (usage, named) in own.iter().map(|&(at, place)| (uses[at].usage, &uses[at].found.named[place])) {
        let source = &settings.sources[inputs.usages[usage].source];
        let Layout::Described(description) = &source.layout else { continue };
        let constituency = if of_nation { 0 } else { named.constituency };
        if !seen.insert((constituency, named.choice)) {
            continue;
        }
        let written = texts.text(named.choice);
        let called = description.choices.get(written).map_or(written, String::as_str);
        let place = match &settings.election.contests[contest].constituencies[..] {
            // With only one constituency, rows need not name it.
            [only] if constituency == 0 => Ok(only.id.clone()),
            _ => Id::new(texts.text(constituency)),
        };
        let (Ok(place), Ok(option), None) = (place, Id::new(called), Account::from_name(called)) else {
            continue;
        };
        if listed.insert((place.clone(), option.clone())) {
            let paper = papers.entry(place).or_default();
            let several = description.choice.len() > 1 && called == written;
            let name = if several { called.replace('/', " ") } else { called.to_owned() };
            let (name, role) = (Text::same(name), Role::Contender);
            paper.push(BallotOption { id: option, name, role, registered: None, candidates: None, party: None });
        }
    }
    papers
}
