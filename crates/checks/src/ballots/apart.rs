//! Checks tables of ballots that are not added up because their columns differ, as those of the hall and the proxies do.

use std::collections::BTreeSet;

use saylau_columns::headers::counts_votes;
use saylau_columns::words::Word;
use saylau_draft::ask::common::{add_up, each_sheet_alone, leave_out};
use saylau_draft::ask::{Answer, Check, Doubt, Ledger, Sign};
use saylau_draft::law::Tally;
use saylau_draft::request::{ColumnOption, Request};
use saylau_draft::source::Head;
use saylau_draft::words::votes::{are_in_person_and_remote, is_way_of_voting};
use saylau_draft::words::{answer, choice_key, file_name, header_role, is_marked, pairs, quoted_names, whole_number};
use saylau_guess::propose::BallotContext;
use saylau_guess::propose::ballots::BallotSet;
use saylau_guess::propose::ballots::contests::{Contest, Election};
use saylau_guess::propose::sample::FileSet;
use saylau_guess::propose::sample::questions::UNTITLED;
use saylau_sheets::alike::fold;
use saylau_sheets::error::Error;
use saylau_statement::Role;
use saylau_statement::compile::visible;
use saylau_tally::message::say;

use crate::ballots::copies::without_file;
use crate::ballots::names::{contest_law, tallies};
use crate::same_choices::{self, Counted, MAX_CONTESTS};
use crate::uncounted::Uncounted;

fn choices(contest: &Contest) -> BTreeSet<String> {
    contest.papers.iter().flat_map(|paper| &paper.options).map(|option| choice_key(&option.name)).collect()
}

pub fn check_contests(election: &Election, all: &[BallotSet], asking: &BallotContext, ledger: &mut Ledger) {
    let told = asking.choices.told().find(ColumnOption::names_files).map(|told| told.role);
    let is_open = matches!(told, None | Some(Role::Station | Role::Place | Role::Ballot));
    if !asking.choices.decides() || !is_open {
        return;
    }
    if told.is_none() {
        check_headless(election, all, ledger);
        election.contests.iter().for_each(|contest| check_papers(contest, all, asking, ledger));
        if check_untitled(election, all, asking, ledger) {
            return;
        }
    }
    if all.len() < 2 {
        return;
    }
    let firsts = election
        .contests
        .iter()
        .map(|contest| (contest, &all[contest.parts[0].table]))
        .filter(|(contest, read)| contest.follows.is_none() && !read.files.is_second && !read.is_from_system());
    let counted = firsts.take(MAX_CONTESTS).map(|(contest, BallotSet { files, .. })| {
        let voters = files.voters.columns.iter().flat_map(|at| files.rows.iter().map(|row| row[at.0].as_str()));
        Counted {
            title: &contest.name,
            label: label(files),
            files: contest.parts.iter().map(|part| (part.table, 0)).collect(),
            names: contest.papers.iter().flat_map(|paper| &paper.options).map(|option| option.name.as_str()).collect(),
            voters: voters.filter(|cell| cell.contains(char::is_alphabetic)).collect(),
        }
    });
    same_choices::check(&counted.collect::<Vec<_>>(), asking.choices, ledger);
}

/// Checks files that are taken for constituencies, since no name is written alike in two of them.
fn check_papers(contest: &Contest, all: &[BallotSet], asking: &BallotContext, ledger: &mut Ledger) {
    if contest.parts.iter().all(|part| part.area == Some(all[part.table].table.file())) {
        let counted = contest.papers.iter().take(MAX_CONTESTS).enumerate().map(|(at, paper)| Counted {
            title: "",
            label: paper.constituency.clone(),
            files: [(0, at)].into(),
            names: paper.options.iter().map(|option| option.name.as_str()).collect(),
            voters: BTreeSet::new(),
        });
        same_choices::check(&counted.collect::<Vec<_>>(), asking.choices, ledger);
    }
}

/// The name of the first sheet or file.
fn label(files: &FileSet) -> String {
    let file = || files.paths[0].file_stem().unwrap_or_default().to_string_lossy().into_owned();
    files.dialects[0].sheet.clone().unwrap_or_else(file)
}

/// Doubts two contests with the same choices, if no header says what either is about. All motions have the same answers,
/// and people may stand for two offices, so it is a question only if the tables are named as ways of voting.
/// Returns whether there are any.
fn check_untitled(election: &Election, all: &[BallotSet], asking: &BallotContext, ledger: &mut Ledger) -> bool {
    let files = |contest: &Contest| &all[contest.parts[0].table].files;
    let is_untitled =
        |contest: &Contest| contest.name.is_empty() || contest.name == UNTITLED || Word::Called.is(&contest.name);
    let is_open = |contest: &&Contest| {
        contest.follows.is_none()
            && !files(contest).is_second
            && (is_untitled(contest) || is_way_of_voting(&contest.name))
    };
    let open: Vec<&Contest> = election.contests.iter().filter(is_open).collect();
    let pairs = pairs(&open).map(|pair| pair.map(|contest| *contest));
    let mut has_doubt = false;
    for pair in pairs.filter(|pair| pair[0].parts[0].table != pair[1].parts[0].table) {
        let [one, other] = pair.map(choices);
        if 2 * one.intersection(&other).count() <= one.len().min(other.len()) {
            continue;
        }
        has_doubt = true;
        let labels = pair.map(files).map(label);
        let names = quoted_names(&labels);
        let is_motion = pair[0].meanings.keys().any(|name| answer(name).is_some());
        let are_ways = if is_motion {
            are_in_person_and_remote(&labels)
        } else {
            labels.iter().any(|label| is_way_of_voting(label))
        };
        let sign = Sign::Tables.provided(are_ways && pair.iter().copied().all(is_untitled));
        if ledger.report(&asking.file, Doubt::kept_apart(&names, sign, add_up(), [each_sheet_alone()])) {
            break;
        }
    }
    has_doubt
}

/// Warns of a vote whose table alone has no header. Names recur in a rota too.
fn check_headless(election: &Election, all: &[BallotSet], ledger: &mut Ledger) {
    let lacks_header = |read: &BallotSet| read.files.headers.iter().all(String::is_empty);
    let has_headers = !all.iter().all(lacks_header);
    for (at, read) in all.iter().enumerate().filter(|(_, read)| has_headers && lacks_header(read)) {
        let is_own = |contest: &Contest| contest.parts.iter().all(|part| part.table == at);
        let skip = without_file(&read.files, 0).and_then(|mut answer| answer.arguments.pop());
        if let Some(skip) = skip.filter(|_| !read.files.is_second && election.contests.iter().any(is_own)) {
            let text = say!("a table without a header is counted as a vote of its own; {skip} leaves it out");
            ledger.suggest(Check::NotAVote, &text, skip);
        }
    }
}

/// Checks the `unread` files and sheets for votes, and asks if they are of further stations.
pub fn check_unread(
    election: &Election,
    all: &[BallotSet],
    unread: &[Head],
    request: &Request,
    asking: &BallotContext,
    ledger: &mut Ledger,
) -> Result<(), Error> {
    let counted: BTreeSet<String> = election.contests.iter().flat_map(choices).collect();
    let laws: Vec<_> = election.contests.iter().map(|contest| contest_law(contest, request, asking)).collect();
    let tallies: Vec<Tally> =
        election.contests.iter().zip(&laws).flat_map(|(contest, law)| tallies(contest, law)).collect();
    for head in unread {
        let (rows, is_whole) = head.sample_of(|row| row.len() >= head.headers.len().min(2))?;
        let is_choice = |cell: &&String| cell.contains(char::is_alphabetic) && counted.contains(&choice_key(cell));
        let named: BTreeSet<&String> = head.headers.iter().chain(rows.iter().flatten()).filter(is_choice).collect();
        let is_sheet = head.dialect.sheet.is_some() && all.iter().any(|read| read.files.paths.contains(&head.path));
        if let Some(station) =
            (is_sheet && named.len() > 1).then(|| further_station(head, &rows, &named, all)).flatten()
        {
            let question = say!(
                "The sheet “{}” has votes of station {station}, and cannot be added to the ballots. Does it count?",
                visible(&head.name())
            );
            let ways =
                [Answer::advice(say!("If so, give all sheets the same columns.")), leave_out("sheet", &head.name())];
            ledger.ask(Check::UncountedTable, &head.path.display().to_string(), question, ways);
            continue;
        }
        let file = file_name(&head.path);
        let mut table = Uncounted {
            called: head.path.display().to_string(),
            file: &file,
            sheet: head.dialect.sheet.as_deref().filter(|_| is_sheet),
            rows: [&head.headers]
                .into_iter()
                .chain(&rows)
                .map(|row| row.iter().map(String::as_str).collect())
                .collect(),
            is_whole,
            lacks_header: false,
        };
        let is_headless = head
            .headers
            .iter()
            .all(|cell| !cell.contains(char::is_alphabetic) || is_marked(cell).is_some() && answer(cell).is_none());
        if let Some(read) = all.iter().find(|read| is_headless && read.files.headers.len() == head.headers.len()) {
            table.borrow_header(&read.files.headers);
        }
        let cells = || all.iter().flat_map(|read| &read.table.columns).flat_map(|column| &column.values);
        table.check(&tallies, |name| cells().any(|cell| fold(cell) == fold(name)), ledger);
    }
    Ok(())
}

/// The number of a station that has votes for these `names`, and no ballots. A summary of the ballots has none.
fn further_station(head: &Head, rows: &[Vec<String>], names: &BTreeSet<&String>, all: &[BallotSet]) -> Option<u64> {
    let at = head.headers.iter().position(|header| header_role(header) == Some(Role::Station))?;
    let columns = all.iter().flat_map(|read| read.roles.station.iter().map(|at| &read.table.columns[*at]));
    let known: BTreeSet<u64> = columns
        .flat_map(|column| &column.values)
        .flat_map(|name| name.split(|sign: char| !sign.is_ascii_digit()))
        .flat_map(str::parse)
        .collect();
    let has_votes = |row: &&Vec<String>| {
        let mut votes =
            head.headers.iter().zip(*row).filter(|(header, _)| names.contains(header) || counts_votes(header));
        votes.any(|(_, cell)| !["", "0"].contains(&cell.as_str()))
    };
    let mut numbers = rows.iter().filter(has_votes).filter_map(|row| whole_number(&row[at]));
    numbers.find(|number| !known.is_empty() && !known.contains(number))
}
