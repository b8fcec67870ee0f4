//! Drafts the election for tables whose layout `election.toml` cannot express: their figures are copied into a plain
//! CSV file, which is counted instead.

use std::collections::BTreeMap;

use saylau_reading::invariants::Misfit;
use saylau_statement::compile::{EmptyVotes, text, visible};
use saylau_tally::count::Account;
use saylau_tally::finding::Code;
use saylau_tally::message::say;

use super::{ContestContext, Use, Writer};
use crate::ask::assumed::Assumed;
use crate::compile::beginning::to_csv;
use crate::compile::contests::Contest;
use crate::compile::figures::Figures;
use crate::compile::options::from_names;
use crate::compile::originals::Originals;
use crate::compile::{BallotOption, Draft};
use crate::open::folder::name_paths;
use crate::propose::totals::stations::Copied;
use crate::request::choices::DraftChoices;
use crate::words::choices::abstains;

/// The station name used for total rows in the copy.
const TOTAL: &str = "(stated total)";

/// Drafts the election and the CSV file for copied figures, including what was `assumed` when reading them.
pub(crate) fn from_copy(copy: &Figures, assumed: &[Assumed], choices: &DraftChoices, used: Use) -> Draft {
    let Figures { misfits, originals, .. } = copy;
    let mut paths: Vec<_> = copy.files.iter().map(|file| &*file.path).collect();
    paths.dedup();
    let mut files = name_paths(paths.into_iter().chain(["figures.csv".as_ref()]));
    let name = files.pop().unwrap_or_default().1;
    let mut writer = Writer { used, ..Writer::default() };
    writer.head(&files[0].1, &copy.remarks, assumed, choices);
    let (mut contests, mut rows) = (Vec::new(), Vec::new());
    for copied in &copy.contests {
        let mut options = from_names(copied.names.iter().map(String::as_str));
        let blank = options.iter().position(|option| choices.answers() && abstains(&option.name));
        rows.extend(figures(copied, &options, blank));
        rows.extend(misfits.iter().filter_map(|misfit| total(copied, &options, blank, misfit)));
        if let Some(name) = blank.map(|at| options.remove(at).name) {
            writer.toml.check("", say!("“{name}” counts as a blank ballot; with --base ballots, shares include these"));
        }
        contests.push(Contest { id: copied.id.clone(), votes_each: copied.votes_each, options, ..Contest::default() });
    }
    // The contest of an uncounted row is unknown, so every contest gets at least one such row.
    for (at, contest) in contests.iter().enumerate() {
        rows.extend(uncounted(originals, contest, choices.answers()).take(if at == 0 { usize::MAX } else { 1 }));
    }
    let apart = choices.kind.in_constituencies();
    if apart {
        let papers = contests.into_iter().map(|contest| (contest.id, contest.options)).collect();
        contests = vec![Contest { id: "contest".to_owned(), votes_each: 1, papers, ..Contest::default() }];
    }
    let several = contests.len() > 1;
    let above = if several { &[] } else { &copy.remarks[0].above[..] };
    for contest in &contests {
        writer.contest(contest, &ContestContext { several, above, votes_a_ballot: None }, choices);
    }
    writer.toml.line("\n[[source]]");
    let encodings =
        copy.files.iter().filter_map(|file| file.encoding()).filter(|encoding| !encoding.starts_with("utf-"));
    for encoding in encodings.filter(|_| choices.encoding.is_none()).collect::<std::collections::BTreeSet<_>>() {
        writer.toml.check("", say!("the letters are read as {encoding}; check the names"));
    }
    copy.files.iter().flat_map(|file| file.unseen().remarks()).for_each(|remark| writer.toml.check("", remark));

    if originals.findings.iter().any(|finding| finding.code == Code::CellEmpty) && !choices.answers() {
        writer.toml.check("", EmptyVotes::ASSUMED);
    }

    writer.toml.key("files", &text(&name));
    writer.toml.line("revision = 2");
    if !misfits.is_empty() {
        writer.toml.key("total", &format!("{{ station = {} }}", text(TOTAL)));
    }
    let first = if apart { "constituency" } else { "contest" };
    // Stations of one name in two constituencies are two.
    let station = if apart { "[\"constituency\", \"station\"]" } else { "\"station\"" };
    if apart {
        writer.toml.key("contest", &text("contest"));
    }
    if writer.lacks_an_answer {
        writer.toml.key("empty_votes", &text("zero"));
    }
    let region = if copy.regions.is_empty() { "" } else { ", region = \"region\"" };
    writer.toml.line(&format!(
        "columns = {{ {first} = \"{first}\", station = {station}, choice = \"choice\", votes = \"votes\"{region} }}"
    ));
    let figures = if copy.regions.is_empty() {
        to_csv(&[first, "station", "choice", "votes"], rows)
    } else {
        let placed = |[first, station, choice, votes]: [String; 4]| {
            let region = copy.regions.get(&station).cloned().unwrap_or_default();
            [first, station, choice, votes, region]
        };
        to_csv(&[first, "station", "choice", "votes", "region"], rows.into_iter().map(placed))
    };
    let digests: BTreeMap<_, _> =
        copy.files.iter().filter_map(|file| Some((&*file.path, &file.digest.as_ref()?.sha256))).collect();
    for (path, name) in &files {
        writer.toml.line("\n[[original]]  # Its figures are counted from the copy.");
        writer.toml.key("file", &text(name));
        writer.toml.key("sha256", &text(digests[&**path]));
    }
    Draft { copy: Some((name, figures)), ..writer.finish(files) }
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
        .then(|| [copied.id.clone(), TOTAL.to_owned(), choice.to_owned(), misfit.said.to_string()])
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
