//! Heuristics that recognise hand-typed ballots, such as form responses, a roll call or a sheet of crosses. Lists of
//! people or places look similar but are not ballots.

use saylau_columns::column::is_mark;
use saylau_cvr::describe::FileContest;
use saylau_draft::ask::common::how_many_votes;
use saylau_draft::ask::{Check, DraftError};
use saylau_draft::request::DraftChoices;
use saylau_draft::words::heads_weight;
use saylau_ingest::Loaded;
use saylau_reading::column::{Column, Groups, Kind};
use saylau_reading::forms::{Proof, Votes};
use saylau_reading::words::{self, Header, Word};
use saylau_reading::{Reading, Table, Verdict};
use saylau_tally::count::{Account, ContestCount};
use saylau_tally::election::Contest;
use saylau_tally::finding::Code;

/// Unnumbered rows of marks are ballots only if fewer than one in this many has several marks.
const ROWS_PER_OVERVOTE: usize = 3;
/// The most columns that a sheet of crosses has besides its marks.
const MAX_OTHER_COLUMNS: usize = 3;
/// A column of fractions with more distinct values than this holds measurements, not ratings.
const MAX_RATING_VALUES: usize = 20;
/// A table lists candidates, not ballots, if its distinct names exceed this percentage of its rows.
const PEOPLE_LIST_PERCENT: usize = 90;
/// With more distinct names than this, a table may be a list of candidates even though names repeat.
const MANY_NAMES: usize = 200;
/// A list with [`MANY_NAMES`] has fewer rows per name than this; ballots repeat names more often.
const ROWS_PER_LISTED_NAME: usize = 3;
/// A table lists places, not ballots, if its distinct places exceed this percentage of its rows.
const PLACE_LIST_PERCENT: usize = 80;
/// Up to this many ballots may each come from a different place without being a list of places.
const FEW_ROWS: usize = 20;
/// Up to this many rows are too few to conclude anything from their lack of votes.
const FEW_BALLOTS: u64 = 50;
/// Rows with less than one vote per this many are taken not to be ballots.
const ROWS_PER_VOTE: u128 = 4;
/// If more than one ballot in this many has several marks, voters may have several votes.
const BALLOTS_PER_OVERVOTE: u64 = 10;

/// Whether the rows of a table are ballots with these contests.
pub fn are_ballots(table: &Table, verdict: &Verdict, contests: &[FileContest]) -> bool {
    // A cell with several chosen names would be mistaken for one name.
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
            !has_vote_counts(reading) || (reading.votes == Votes::Ranks && contests.iter().any(|one| one.ranked))
        }
        Verdict::Ask(question) => {
            !question.readings.iter().any(has_vote_counts) && (has_choice_header(table) || !rules_out_ballots(table))
        }
    }
}

/// Whether the rows are ballots with a mark in the column of the choice: they are numbered, or hold little but crosses,
/// or rarely have several marks.
pub fn are_marks(table: &Table, verdict: &Verdict) -> bool {
    // Ones and zeros could mean anything, so they count as marks only in a table with polling stations.
    let has_crosses = |column: &&Column| {
        let marks = || {
            column.texts[1..].iter().all(|text| is_mark(text)) && (column.kind == Kind::Text || table.has_stations())
        };
        column.texts.len() > 1 && (column.kind == Kind::Empty || marks())
    };
    let crosses = table.columns.iter().filter(has_crosses).count();
    let has_numbers = table.headed(Header::Ballot).next().is_some();
    let is_marked = |Reading { facts, roles, .. }: &Reading| {
        let rows = || facts.list.chunk_by(|one, next| one.row == next.row);
        let several = || rows().filter(|row| row.iter().filter(|fact| fact.figure > 0).count() > 1).count();
        roles.votes.is_empty()
            && !facts.ballots
            && facts.list.iter().all(|fact| fact.figure < 2)
            && (has_numbers || ROWS_PER_OVERVOTE * several() < rows().count())
    };
    match verdict {
        Verdict::Read(reading) => is_marked(reading),
        // A row of totals is no mark, and its reading has left it out.
        Verdict::Ask(question) if has_numbers && question.readings.first().is_some_and(is_marked) => true,
        Verdict::Ask(question) => {
            let has_marks = table
                .columns
                .iter()
                .filter(|column| column.filled > 0 && column.texts[1..].iter().all(|text| is_mark(text)))
                .nth(1)
                .is_some();
            ((has_numbers && has_marks) || (crosses > 1 && crosses + MAX_OTHER_COLUMNS >= table.columns.len()))
                && !question.readings.iter().any(has_vote_counts)
                && !rules_out_ballots(table)
        }
    }
}

/// Whether a column is headed `choice`. That header is typical of ballots, and not of lists of candidates.
fn has_choice_header(table: &Table) -> bool {
    table.columns.iter().any(|column| words::key(&column.name) == "choice")
}

/// Whether a reading has evidence of vote counts: a column headed as votes or proven to hold them, or columns that add
/// up to stated totals.
fn has_vote_counts(reading: &Reading) -> bool {
    match reading.votes {
        Votes::Header | Votes::Sum | Votes::Stations => !reading.roles.votes.is_empty() || reading.proof == Proof::Sums,
        Votes::Account | Votes::Election => reading.proof == Proof::Sums,
        Votes::Ranks => true,
        Votes::Ballots | Votes::Unknown => false,
    }
}

/// Whether one of two supposed contest columns really names the contest: its value follows from the choice in the
/// other.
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

/// Whether the table's content shows that its rows are not ballots, although its headers suggest so.
fn rules_out_ballots(table: &Table) -> bool {
    lists_people(table)
        || lists_places(table)
        || table.lists_who_stands()
        || has_measurements(table)
        || has_valid_votes_label(table)
}

/// Whether most rows have a percentage or a measurement, which no ballot has.
fn has_measurements(table: &Table) -> bool {
    let in_percent = |column: &Column| column.name.contains('%') || column.texts.iter().any(|text| text.ends_with('%'));
    let most = |column: &Column| column.kind == Kind::Share && 2 * column.filled > table.rows();
    let shares = || table.columns.iter().filter(|column| most(column));
    shares().any(|column| in_percent(column) || (column.distinct > MAX_RATING_VALUES && !heads_weight(&column.name)))
        || shares().count() > 2
}

/// Whether some cell is a label for valid votes, which occurs in protocols but never on ballots.
fn has_valid_votes_label(table: &Table) -> bool {
    let is_valid = |text: &str| text.contains(' ') && words::account(text) == Some(words::Account::Valid);
    table.columns.iter().any(|column| column.texts.iter().any(|text| is_valid(text)))
}

/// Whether the table is a list of candidates or parties: most rows name a different one.
fn lists_people(table: &Table) -> bool {
    let people = |column: &Column| matches!(column.header, Some(Header::Choice | Header::Party));
    table.columns.iter().any(|column| {
        people(column)
            && (100 * column.distinct > PEOPLE_LIST_PERCENT * table.rows()
                || (column.distinct > MANY_NAMES && ROWS_PER_LISTED_NAME * column.distinct > table.rows()))
    })
}

/// Whether the table is a list of places: most rows name a different place, and no column is about a voter or a vote.
fn lists_places(table: &Table) -> bool {
    let places = |column: &Column| {
        matches!(column.header, Some(Header::Place | Header::Contest))
            && 100 * column.distinct > PLACE_LIST_PERCENT * table.rows()
    };
    let voters = |column: &Column| {
        matches!(column.header, Some(Header::Choice | Header::Ballot | Header::Votes)) || Word::Called.is(&column.name)
    };
    table.rows() > FEW_ROWS && table.columns.iter().any(places) && !table.columns.iter().any(voters)
}

/// Whether the count found hardly any votes in the first contest for its many rows, which suggests that the marks mean
/// something else.
pub fn are_blank(table: &Table, loaded: &Loaded) -> bool {
    let rows: u64 = loaded.sources.iter().map(|source| source.rows_counted).sum();
    let votes = |count: &ContestCount| {
        count.stations.iter().flat_map(|one| &one.count.votes).map(|votes| u128::from(*votes)).sum::<u128>()
    };
    !has_choice_header(table)
        && rows > FEW_BALLOTS
        && loaded.counts.first().is_some_and(|count| ROWS_PER_VOTE * votes(count) < rows.into())
}

/// Asks how many votes a voter has, if that was only assumed and over a tenth of the ballots have several marks.
/// Counting those as spoilt would let the few remaining ballots decide.
pub fn votes_each_question(file: &str, loaded: &Loaded, choices: &DraftChoices) -> Option<DraftError> {
    let is_assumed = |contest: &Contest| {
        loaded
            .findings
            .iter()
            .any(|one| one.code == Code::VotesEachAssumed && one.contest.as_ref() == Some(&contest.id))
    };
    let too_many = |(_, count): (&Contest, &ContestCount)| {
        let count = count.sums().ok()?.constituencies.into_values().next()?;
        let (several, all) = (count.account(Account::Overvoted)?, count.account(Account::InBoxes)?);
        (several > (all / BALLOTS_PER_OVERVOTE).max(2)).then_some((several, all, count.votes.len()))
    };
    let contests = loaded.election.contests.iter().zip(&loaded.counts);
    let (several, all, most) = contests.filter(|(contest, _)| is_assumed(contest)).find_map(too_many)?;
    let (question, ways) = how_many_votes(several, all, choices.likely_votes(most));
    Some(DraftError::ask(Check::VotesEach, file.to_owned(), question, ways))
}
