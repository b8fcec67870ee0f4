//! States the election for tables whose layout `election.toml` cannot express: their figures are copied into a plain
//! CSV file, which is counted instead.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::election::Stated;
use saylau_draft::election::beginning::to_csv;
use saylau_draft::election::options::{from_names, name_numbers};
use saylau_draft::election::originals::Originals;
use saylau_draft::request::DraftChoices;
use saylau_draft::source::folder::name_paths;
use saylau_draft::source::lines::defused;
use saylau_reading::invariants::Misfit;
use saylau_statement::compile::{BallotOption, COPIED_TOTAL, Election, EmptyVotes, Layout, Source, visible};
use saylau_tally::count::Account;
use saylau_tally::finding::Code;
use saylau_tally::message::say;

use super::election;
use super::figures::Figures;
use super::totals::contests::{Contest, lack_an_answer, state_contests};
use crate::propose::totals::stations::Copied;

/// States the election of copied figures, and writes their CSV file. Each contest has an entry in `blanks`.
pub(crate) fn from_copy(copy: &Figures, blanks: &[Option<usize>], choices: &DraftChoices) -> Stated {
    let Figures { misfits, originals, .. } = copy;
    let mut paths: Vec<_> = copy.files.iter().map(|file| &*file.path).collect();
    paths.dedup();
    let mut files = name_paths(paths.into_iter().chain(["figures.csv".as_ref()]));
    let name = files.pop().unwrap_or_default().1;
    let mut assumed = Vec::new();
    let (mut contests, mut rows) = (Vec::new(), Vec::new());
    for (copied, &blank) in copy.contests.iter().zip(blanks) {
        let mut options = from_names(copied.names.iter().map(String::as_str));
        rows.extend(figures(copied, &options, blank));
        rows.extend(misfits.iter().filter_map(|misfit| total(copied, &options, blank, misfit)));
        if let Some(name) = blank.map(|at| options.remove(at).name) {
            assumed.push(say!("“{name}” counts as a blank ballot; with --base ballots, shares include these"));
        }
        name_numbers(&mut options, &copy.names);
        contests.push(Contest { id: copied.id.clone(), votes_each: copied.votes_each, options, ..Contest::default() });
    }
    // The contest of an uncounted row is unknown, so every contest gets at least one such row.
    for (at, contest) in contests.iter().enumerate() {
        rows.extend(uncounted(originals, contest, choices.answers()).take(if at == 0 { usize::MAX } else { 1 }));
    }
    let apart = choices.in_constituencies();
    if apart {
        let papers = contests.into_iter().map(|contest| (contest.id, contest.options)).collect();
        contests = vec![Contest { id: "contest".to_owned(), votes_each: 1, papers, ..Contest::default() }];
    }
    let encodings = copy
        .files
        .iter()
        .filter_map(|file| file.encoding())
        .filter(|encoding| choices.encoding.is_none() && !encoding.starts_with("utf-"));
    assumed.extend(
        encodings
            .collect::<BTreeSet<_>>()
            .into_iter()
            .map(|encoding| say!("the letters are read as {encoding}; check the names")),
    );
    if originals.findings.iter().any(|finding| finding.code == Code::CellEmpty) && !choices.answers() {
        assumed.push(EmptyVotes::ASSUMED);
    }
    let has_regions = !copy.regions.is_empty();
    let mut header = vec![if apart { "constituency" } else { "contest" }, "station", "choice", "votes"];
    header.extend(has_regions.then_some("region"));
    let with_region = |row: [String; 4]| {
        let region = has_regions.then(|| copy.regions.get(&row[1]).cloned().unwrap_or_default());
        row.into_iter().chain(region)
    };
    let figures = to_csv(&header, rows.into_iter().map(with_region).map(|row| row.map(defused)));
    let layout =
        Layout::Copy { header, has_totals: !misfits.is_empty(), lacks_rows: lack_an_answer(&contests, choices) };
    let digests: BTreeMap<_, _> =
        copy.files.iter().filter_map(|file| Some((&*file.path, &file.digest.as_ref()?.sha256))).collect();
    let election = Election {
        contests: state_contests(&contests, &copy.remarks[0].above, None, choices),
        sources: vec![Source { assumed, ..Source::new(vec![name.clone()], layout) }],
        originals: files.iter().map(|(path, name)| (name.clone(), digests[&**path].clone())).collect(),
        ..election(&files[0].1, &copy.remarks, choices)
    };
    Stated { election, files, copy: Some((name, figures)) }
}

/// The CSV rows for a contest, one per station and figure. The votes of the option at index `blank` become blank
/// ballots.
fn figures(copied: &Copied, options: &[BallotOption], blank: Option<usize>) -> Vec<[String; 4]> {
    let mut rows = Vec::new();
    for (station, figures) in &copied.stations {
        let account = |account: Account| {
            let stated = figures.account(account);
            let Some(abstained) = blank.map(|at| figures.votes[at]) else { return stated };
            match account {
                Account::Blank | Account::Invalid => stated.unwrap_or(0).checked_add(abstained),
                Account::Valid => stated?.checked_sub(abstained),
                _ => stated,
            }
        };
        let votes =
            (0..options.len()).filter(|at| Some(*at) != blank).map(|at| (options[at].id.as_str(), figures.votes[at]));
        let accounts = Account::ALL.into_iter().filter_map(|one| Some((one.name(), account(one)?)));
        rows.extend(
            votes
                .chain(accounts)
                .map(|(choice, figure)| [copied.id.clone(), station.clone(), choice.to_owned(), figure.to_string()]),
        );
    }
    rows
}

/// The CSV row for a stated total that does not match its rows' sum, if it belongs to this contest.
fn total(copied: &Copied, options: &[BallotOption], blank: Option<usize>, misfit: &Misfit) -> Option<[String; 4]> {
    let at = options.iter().position(|option| option.name == visible(&misfit.choice))?;
    let made: u128 = copied.stations.iter().map(|(_, count)| u128::from(count.votes[at])).sum();
    let choice = if Some(at) == blank { Account::Blank.name() } else { &options[at].id };
    (made == u128::from(misfit.made))
        .then(|| [copied.id.clone(), COPIED_TOTAL.to_owned(), choice.to_owned(), misfit.said.to_string()])
}

/// The CSV rows for original rows that were not counted. They have text in place of a figure, so that they block
/// certification of the copy too.
fn uncounted(originals: &Originals, contest: &Contest, is_question: bool) -> impl Iterator<Item = [String; 4]> {
    let aside = originals.set_aside.iter().map(|row| (&row.place, row.row.as_str()));
    // An empty cell matters only in a question: a candidate need not stand everywhere, but an answer does.
    let empty = originals.findings.iter().filter(move |finding| {
        finding.code == Code::ProtocolWithoutFigures || (is_question && finding.code == Code::CellEmpty)
    });
    let rows = aside.chain(empty.filter_map(|finding| Some((finding.place.as_ref()?, ""))));
    rows.map(|(place, row)| {
        let place = visible(&format!("{}:{}", place.file, place.line));
        [
            contest.id.clone(),
            place.clone(),
            "?".to_owned(),
            format!("“{}” ({place}; correct it there and start again from that file)", visible(row)),
        ]
    })
}
