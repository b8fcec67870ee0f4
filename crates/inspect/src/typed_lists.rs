//! Ballots that people type, such as the answers of a form, a roll call or a sheet of crosses. Lists of people and of places look the same, and are no ballots.

use saylau_columns::column::is_mark;
use saylau_cvr::describe::FileContest;
use saylau_ingest::Loaded;
use saylau_reading::column::{Column, Groups, Kind};
use saylau_reading::forms::{Proof, Votes};
use saylau_reading::words::{self, Header, Word};
use saylau_reading::{Reading, Table, Verdict};
use saylau_tally::count::{Account, ContestCount};
use saylau_tally::election::Contest;
use saylau_tally::finding::Code;
use saylau_tally::message::say;

use crate::{DraftChoices, DraftError};

/// Whether the rows of a table are ballots with these contests.
pub(crate) fn are_ballots(table: &Table, verdict: &Verdict, contests: &[FileContest]) -> bool {
    // A cell that names several who are voted for would be taken for one name.
    let has_several = |Reading { facts, .. }: &Reading| {
        facts.ballots
            && facts.several_a_row()
            && contests.iter().flat_map(|one| &one.choices).any(|name| name.contains(';'))
    };
    if contests.is_empty() || has_column_of_contests(table, contests) || verdict.first().is_some_and(has_several) {
        return false;
    }
    match verdict {
        Verdict::Read(reading) => {
            !counts(reading) || (reading.votes == Votes::Ranks && contests.iter().any(|one| one.ranked))
        }
        Verdict::Ask(question) => {
            !question.readings.iter().any(counts) && (names_choice(table) || !are_no_ballots(table))
        }
    }
}

/// Whether the rows are ballots with a mark in the column of each choice: they are numbered or hold little but crosses, or few of them have several marks.
pub(crate) fn are_marks(table: &Table, verdict: &Verdict) -> bool {
    // Ones and zeros may say anything, except at polling stations.
    let has_crosses = |column: &&Column| {
        let marks = || {
            column.texts[1..].iter().all(|text| is_mark(text)) && (column.kind == Kind::Text || table.has_stations())
        };
        column.texts.len() > 1 && (column.kind == Kind::Empty || marks())
    };
    let crosses = table.columns.iter().filter(has_crosses).count();
    let has_numbers = table.columns.iter().any(|column| column.header == Some(Header::Ballot));
    let is_marked = |Reading { facts, roles, .. }: &Reading| {
        let rows = || facts.list.chunk_by(|one, next| one.row == next.row);
        let several = || rows().filter(|row| row.iter().filter(|fact| fact.figure > 0).count() > 1).count();
        roles.votes.is_empty()
            && !facts.ballots
            && facts.list.iter().all(|fact| fact.figure < 2)
            && (has_numbers || 3 * several() < rows().count())
    };
    match verdict {
        Verdict::Read(reading) => is_marked(reading),
        Verdict::Ask(question) => {
            let has_marks = table
                .columns
                .iter()
                .filter(|column| column.filled > 0 && column.texts[1..].iter().all(|text| is_mark(text)))
                .nth(1)
                .is_some();
            ((has_numbers && has_marks) || (crosses > 1 && crosses + 4 > table.columns.len()))
                && !question.readings.iter().any(counts)
                && !are_no_ballots(table)
        }
    }
}

/// So is the column called that holds what each ballot says; candidates stand in it only in other lists.
fn names_choice(table: &Table) -> bool {
    table.columns.iter().any(|column| words::key(&column.name) == "choice")
}

/// Whether a column is headed as votes or proven to hold them, or columns side by side make stated sums.
fn counts(reading: &Reading) -> bool {
    match reading.votes {
        Votes::Header | Votes::Sum | Votes::Stations => !reading.roles.votes.is_empty() || reading.proof == Proof::Sums,
        Votes::Account | Votes::Election => reading.proof == Proof::Sums,
        Votes::Ranks => true,
        Votes::Ballots | Votes::Unknown => false,
    }
}

/// Whether one of the supposed contests only names the contests: who is chosen in one column says what stands in another.
fn has_column_of_contests(table: &Table, contests: &[FileContest]) -> bool {
    let is_contest = |column: &&Column| {
        column.distinct > 1
            && column.filled == table.rows()
            && contests.iter().any(|contest| contest.name == column.name)
    };
    let [one, other] = table.columns.iter().filter(is_contest).collect::<Vec<_>>()[..] else { return false };
    let pairs = Groups::by(&[one, other], table.rows()).count();
    one.distinct != other.distinct && pairs == one.distinct.max(other.distinct) && 2 * pairs < table.rows()
}

/// Whether something speaks against rows as ballots, though their headers say that they are.
fn are_no_ballots(table: &Table) -> bool {
    lists_people(table) || lists_places(table) || table.lists_who_stands() || measures(table) || has_protocols(table)
}

/// Whether most rows have a percentage or a measurement, as no ballot has.
fn measures(table: &Table) -> bool {
    let in_percent = |column: &Column| column.name.contains('%') || column.texts.iter().any(|text| text.ends_with('%'));
    let most = |column: &Column| column.kind == Kind::Share && 2 * column.filled > table.rows();
    let shares = || table.columns.iter().filter(|column| most(column));
    shares().any(|column| in_percent(column) || (column.distinct > 20 && !Word::Weight.heads(&column.name)))
        || shares().count() > 2
}

/// Whether cells name the valid votes, as those of a protocol do and no ballot does.
fn has_protocols(table: &Table) -> bool {
    let is_valid = |text: &str| text.contains(' ') && words::account(text) == Some(words::Account::Valid);
    table.columns.iter().any(|column| column.texts.iter().any(|text| is_valid(text)))
}

/// Whether most rows name somebody else who may be voted for.
fn lists_people(table: &Table) -> bool {
    let people = |column: &Column| matches!(column.header, Some(Header::Choice | Header::Party));
    table.columns.iter().any(|column| {
        people(column)
            && (10 * column.distinct > 9 * table.rows()
                || (column.distinct > 200 && 3 * column.distinct > table.rows()))
    })
}

/// Whether most rows name another place, and none a voter.
fn lists_places(table: &Table) -> bool {
    let places = |column: &Column| {
        matches!(column.header, Some(Header::Place | Header::Contest)) && 5 * column.distinct > 4 * table.rows()
    };
    let voters = |column: &Column| {
        matches!(column.header, Some(Header::Choice | Header::Ballot | Header::Votes)) || Word::Called.is(&column.name)
    };
    table.rows() > 20 && table.columns.iter().any(places) && !table.columns.iter().any(voters)
}

/// Whether most rows were ballots without a vote in the first contest: then their marks say something else.
pub(crate) fn are_blank(table: &Table, loaded: &Loaded) -> bool {
    let rows: u64 = loaded.sources.iter().map(|source| source.rows_counted).sum();
    let votes = |count: &ContestCount| {
        count.stations.iter().flat_map(|one| &one.count.votes).map(|votes| u128::from(*votes)).sum::<u128>()
    };
    !names_choice(table) && rows > 50 && loaded.counts.first().is_some_and(|count| 4 * votes(count) < rows.into())
}

/// The question how many votes a voter has, where nothing says it and more than a tenth of the ballots have several marks. Taken for spoilt, they
/// would elect whoever the few others chose.
pub(crate) fn votes_each(file: &str, loaded: &Loaded, choices: &DraftChoices) -> Option<DraftError> {
    let is_assumed = |contest: &Contest| {
        loaded
            .findings
            .iter()
            .any(|one| one.code == Code::VotesEachAssumed && one.contest.as_ref() == Some(&contest.id))
    };
    let too_many = |(_, count): (&Contest, &ContestCount)| {
        let count = count.sums().ok()?.constituencies.into_values().next()?;
        let (several, all) = (count.account(Account::Overvoted)?, count.account(Account::InBoxes)?);
        (several > (all / 10).max(2)).then_some((several, all, count.votes.len()))
    };
    let contests = loaded.election.contests.iter().zip(&loaded.counts);
    let (several, all, most) = contests.filter(|(contest, _)| is_assumed(contest)).find_map(too_many)?;
    let most = choices.likely_votes(most);
    Some(DraftError::Unclear {
        file: file.to_owned(),
        question: say!(
            "{several} of {all} {all|ballot|ballots} {several|has|have} more than one mark. How many votes does a voter have?"
        ),
        readings: say!(
            "\n  --votes-each {most}    every mark counts; give a smaller number if there is a limit\n  --votes-each 1    these ballots are invalid\n  --column none=…   a column with marks is no candidate"
        ),
    })
}
