//! An election of tables that no description fits: their figures are copied into a plain table, and that is counted.

use saylau_columns::headers::{self, Says};
use saylau_ingest::Loaded;
use saylau_reading::laws::Misfit;
use saylau_tally::count::{Account, ContestCount, StationCount};
use saylau_tally::finding::Code;
use saylau_tally::message::say;
use saylau_tally::relations::contradictions;
use saylau_tally::text::Language;

use super::super::contests::Contest;
use super::super::described::EMPTY;
use super::super::options::{of_names, visible};
use super::super::{BallotOption, place};
use super::{Writer, stem, text};
use crate::beginning::table;
use crate::settle::{UNCHECKED, count_something_else, has};
use crate::{Draft, DraftChoices, Inspected, Tally};

/// What stands for the station in the row of a total.
const TOTAL: &str = "(stated total)";

/// The election of what was counted; `groups` say what stands above the tables.
pub(crate) fn copy(counted: &Tally, groups: &[Inspected], choices: &DraftChoices) -> Draft {
    let loaded = &counted.loaded;
    let misfits = counted.proven.as_ref().map_or(&[][..], |proven| &proven.misfits);
    let wanted = "figures.csv".into();
    let mut files = place::of_paths(counted.draft.files.iter().map(|(path, _)| path).chain([&wanted]));
    let name = files.pop().unwrap_or_default().1;
    let mut writer = Writer::default();
    let id = choices.id.clone().or_else(|| Some(stem(&files.first()?.1)));
    writer.head(groups, &DraftChoices { id, ..choices.clone() });
    let (mut contests, mut rows, mut unchecked) = (Vec::new(), Vec::new(), false);
    for (contest, count) in loaded.election.contests.iter().zip(&loaded.counts) {
        let paper = contest.constituencies.iter().flat_map(|only| &only.options);
        let mut options = of_names(paper.map(|option| option.name.get(Language::English)));
        let abstains = |option: &BallotOption| {
            choices.answers() && headers::read(&option.name) == Some(Says::Account(Account::Blank))
        };
        let blank = options.iter().position(abstains);
        let contradicts = |station: &&StationCount| {
            !contradictions(&station.count, contest.votes_each).is_ok_and(|found| found.is_empty())
        };
        let other = count_something_else(count.stations.iter().filter(contradicts).count(), count.stations.len());
        unchecked |= other;
        rows.extend(figures(count, &options, blank, !other));
        rows.extend(misfits.iter().filter_map(|misfit| total(count, &options, blank, misfit)));
        if let Some(name) = blank.map(|at| options.remove(at).name) {
            writer.check("", say!("“{name}” counts as a blank ballot; with --base ballots, shares include these"));
        }
        contests.push(Contest {
            id: contest.id.to_string(),
            votes_each: contest.votes_each,
            options,
            ..Contest::default()
        });
    }
    // Nobody knows which contest such a row is of, so each gets one.
    for (at, contest) in contests.iter().enumerate() {
        rows.extend(uncounted(loaded, contest, choices.answers()).take(if at == 0 { usize::MAX } else { 1 }));
    }
    let apart = choices.kind.in_constituencies();
    if apart {
        let papers = contests.into_iter().map(|contest| (contest.id, contest.options)).collect();
        contests = vec![Contest { id: "contest".to_owned(), votes_each: 1, papers, ..Contest::default() }];
    }
    for contest in &contests {
        writer.contest(contest, contests.len() > 1, groups, choices);
    }
    writer.line("\n[[source]]");
    for assumed in &counted.draft.assumed {
        writer.check("", assumed.why.clone());
    }
    if unchecked {
        writer.check("", UNCHECKED);
    }
    if has(loaded, Code::CellEmpty) && !choices.answers() {
        writer.check("", EMPTY);
    }
    for source in &loaded.sources {
        let file = source.path.rsplit(['/', '\\']).next().unwrap_or_default();
        writer.line(&format!("# Copied from {}, SHA-256 {}", visible(file), source.sha256));
    }
    writer.key("files", &text(&name));
    if !misfits.is_empty() {
        writer.key("total", &format!("{{ station = {} }}", text(TOTAL)));
    }
    let first = if apart { "constituency" } else { "contest" };
    // Stations of one name in two constituencies are two.
    let station = if apart { "[\"constituency\", \"station\"]" } else { "\"station\"" };
    if apart {
        writer.key("contest", &text("contest"));
    }
    writer.line(&format!(
        "columns = {{ {first} = \"{first}\", station = {station}, choice = \"choice\", votes = \"votes\" }}"
    ));
    Draft { copy: Some((name, table(&[first, "station", "choice", "votes"], rows))), ..writer.finish(files) }
}

/// A row for each figure of a contest. The votes of one option may be `blank` ballots.
fn figures(
    count: &ContestCount,
    options: &[BallotOption],
    blank: Option<usize>,
    with_accounts: bool,
) -> Vec<[String; 4]> {
    let mut rows = Vec::new();
    for StationCount { station, count: figures, .. } in &count.stations {
        let account = |account: Account| {
            let stated = figures.account(account).filter(|_| with_accounts);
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
        rows.extend(votes.chain(accounts).map(|(choice, figure)| {
            [count.contest.to_string(), station.to_string(), choice.to_owned(), figure.to_string()]
        }));
    }
    rows
}

/// The row of a total that does not fit, if it is of this contest.
fn total(count: &ContestCount, options: &[BallotOption], blank: Option<usize>, misfit: &Misfit) -> Option<[String; 4]> {
    let at = options.iter().position(|option| option.name == visible(&misfit.choice))?;
    let made: u128 = count.stations.iter().map(|station| u128::from(station.count.votes[at])).sum();
    let choice = if Some(at) == blank { Account::Blank.name() } else { &options[at].id };
    (made == u128::from(misfit.made))
        .then(|| [count.contest.to_string(), TOTAL.to_owned(), choice.to_owned(), misfit.said.to_string()])
}

/// Rows that were not counted stand in the copy with their text in the place of a figure, so that they stop a certification there as well.
fn uncounted(loaded: &Loaded, contest: &Contest, is_question: bool) -> impl Iterator<Item = [String; 4]> {
    let aside = loaded.set_aside.iter().map(|row| (&row.place, row.row.as_str()));
    // A candidate may not stand everywhere, as an answer does.
    let empty = loaded.findings.iter().filter(move |finding| {
        finding.code == Code::ProtocolWithoutFigures || (is_question && finding.code == Code::CellEmpty)
    });
    let rows = aside.chain(empty.filter_map(|finding| Some((finding.place.as_ref()?, ""))));
    rows.map(|(place, row)| {
        let place = visible(&format!("{}:{}", place.file, place.line));
        [
            contest.id.clone(),
            place.clone(),
            "?".to_owned(),
            format!("“{}” ({place}; correct it there and run `saylau init` again)", visible(row)),
        ]
    })
}
