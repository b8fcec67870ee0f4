//! Accepts one of the guesser's readings of a table, where the options or the ballot paper settle its doubts.

use saylau_draft::ask::{DraftError, TallyError};
use saylau_draft::request::{DraftChoices, DraftKind};
use saylau_draft::words::choices::{abstains, bare_name, is_personal_name, is_written_as_name, role};
use saylau_draft::words::{answer, has, is_unknown_name};
use saylau_reading::column::{Column, Kind};
use saylau_reading::verdict::{Checked, SUMS_OF_PLACES};
use saylau_reading::words::{self, Account};
use saylau_reading::{Question, Reading, Verdict};
use saylau_statement::Role;
use saylau_tally::count;
use saylau_tally::message::say;

use crate::propose::totals::accounts::{adds_up, find_accounts};
use crate::propose::totals::has_only_names;
use crate::propose::totals::objections::{second_table_question, side_by_side_question, unclosed_quote_question};
use crate::propose::totals::reading::TableReading;
use crate::propose::totals::weights::voters_question;
use crate::state::OpenTable;
use crate::state::columns::ensure_obeyed;

/// The check that finds the same places in several files.
pub const IN_SEVERAL_FILES: &str = "places-in-several-files";

/// Returns the table with the reading that the guesser is sure of, or that the options select or confirm. The inner
/// error is the guesser's question.
pub fn accept<'t>(
    open: &'t OpenTable,
    Checked { verdict, check }: Checked<'t>,
    choices: &DraftChoices,
) -> Result<Result<TableReading<'t>, Question<'t>>, TallyError> {
    let verdict = match &choices.contest {
        Some(wanted) => restrict_to_contest(verdict, wanted)?,
        None => verdict,
    };
    if let Some(reading) = verdict.first() {
        TableReading::ensure_no_duplicate_file(open, reading)?;
        ensure_obeyed(&open.given, &open.table, reading)?;
    }
    if let Some(question) = side_by_side_question(open, &verdict, choices) {
        return Err(question.into());
    }
    let mut has_doubtful_leader = false;
    let reading = match (verdict, choices.reading) {
        (Verdict::Read(reading), None | Some(1)) => *reading,
        // Earlier releases asked about figures that are known to be no votes now, and such an answer left them out.
        (Verdict::Read(mut reading), Some(number @ 2..=3))
            if open.has_derived
                || counts_votes_for(open, &reading)
                || (number == 2 && has_protocol_lines(open, &reading)) =>
        {
            reading.notes.push(say!("--reading {number} changes nothing, as this table has only one reading"));
            *reading
        }
        // A later answer has named the column that the reading was about.
        (Verdict::Read(reading), Some(2)) if choices.tells(&[Role::Place, Role::Contest]) => *reading,
        (Verdict::Ask(mut question), Some(number)) if (1..=question.readings.len()).contains(&number) => {
            question.readings.swap_remove(number - 1)
        }
        (_, Some(number)) => return Err(DraftError::NoReading(number).into()),
        (Verdict::Ask(mut question), None)
            if check == IN_SEVERAL_FILES && choices.has_sheet_for_each_vote() && !question.readings.is_empty() =>
        {
            question.readings.swap_remove(0)
        }
        // Naming the columns says that they hold votes. It answers no question about rows, and a false
        // total is left to the engine.
        (Verdict::Ask(Question { text, mut readings, .. }), None)
            if choices.describe_votes()
                && readings.len() == 1
                && (check != SUMS_OF_PLACES || readings[0].misfit.is_some()) =>
        {
            let mut reading = readings.swap_remove(0);
            reading.notes.insert(0, text);
            reading
        }
        (Verdict::Ask(mut question), None)
            if check == "form"
                && (is_landslide(open, &question.readings, choices)
                    || is_confirmed(open, &question.readings, choices)) =>
        {
            question.readings.swap_remove(0)
        }
        (Verdict::Ask(mut question), None)
            if check == "counts-voters"
                && is_landslide(open, &question.readings, choices)
                && are_people(open, &question.readings[0]) =>
        {
            let mut reading = question.readings.swap_remove(0);
            reading.notes.insert(0, question.text);
            reading
        }
        (Verdict::Ask(mut question), None) if check == "form" && has_only_names(open, &question.readings, choices) => {
            has_doubtful_leader = true;
            question.readings.swap_remove(0)
        }
        (Verdict::Ask(question), None) => return Ok(Err(question)),
    };
    ensure_obeyed(&open.given, &open.table, &reading)?;
    let taken = TableReading { has_doubtful_leader, ..TableReading::new(open, reading, choices.reading.is_some()) };
    unclosed_quote_question(&taken)
        .or_else(|| second_table_question(&taken).or_else(|| voters_question(&taken, choices)).map(Into::into))
        .map_or(Ok(Ok(taken)), Err)
}

fn counts_votes_for(open: &OpenTable, reading: &Reading) -> bool {
    open.table.at(&reading.roles.votes).iter().any(|votes| role(&votes.name) == Some("yes"))
}

/// Whether rows count voters or ballots, or columns do where a voter has several votes.
fn has_protocol_lines(open: &OpenTable, reading: &Reading) -> bool {
    let rows = reading.facts.choices.iter().map(|name| name.account);
    let columns = open
        .table
        .columns
        .iter()
        .map(|column| column.account)
        .filter(|_| open.table.turned || open.table.told.votes_each > Some(1));
    rows.chain(columns).any(|line| matches!(line, Some(Account::Electors | Account::Ballots | Account::Valid)))
}

/// Whether the only reading is a landslide, whose columns merely look like accounts because one candidate is far ahead
/// everywhere. Requires that the user gave the kind of election, that invalid ballots have a column, and that every
/// choice is headed by a name.
fn is_landslide(open: &OpenTable, readings: &[Reading], choices: &DraftChoices) -> bool {
    let [reading] = readings else { return false };
    let is_name = |column: &&Column| {
        column.name.starts_with(char::is_uppercase) && !saylau_draft::words::has(&column.name, "of-lines")
    };
    let mut accounts = open
        .table
        .columns
        .iter()
        .filter_map(|column| column.account)
        .filter(|account| *account != Account::Electors)
        .peekable();
    choices.kind != DraftKind::Custom
        && reading.roles.votes.is_empty()
        && !reading.facts.ballots
        && open.table.at(&reading.roles.choices).iter().all(is_name)
        && accounts.peek().is_some()
        && accounts.all(|account| account == Account::Invalid)
}

/// Whether the only reading of an election's table has the names of the ballot paper above or beside its votes, or names
/// above votes that add up to the ballots, or full names among the lines of a protocol. The ballot paper of a question is yes and no.
fn is_confirmed(open: &OpenTable, readings: &[Reading], choices: &DraftChoices) -> bool {
    let [reading] = readings else { return false };
    let accounts = find_accounts(open, reading);
    let is_wide = reading.roles.votes.is_empty();
    let all: Vec<&str> = match (&open.table.at(&reading.roles.choices)[..], &reading.contests[..]) {
        (columns, _) if is_wide => columns.iter().map(|column| column.name.as_str()).collect(),
        (_, [only]) if open.table.of_kind(Kind::Figure).count() == 1 => {
            only.options.iter().map(|(_, name, _)| name.as_str()).collect()
        }
        _ => return false,
    };
    let names = || all.iter().copied().filter(|name| role(name).is_none() && answer(name).is_none() && !abstains(name));
    let is_name = |name: &str| {
        name.contains(char::is_uppercase) && !has(name, "of-lines") && !has(name, "way") && !words::is_of_sex(name)
    };
    let adds_up_with_invalid =
        || accounts.contains_key(&count::Account::Invalid) && adds_up(&open.table, reading, &accounts);
    // Among bare surnames, `Room` would pass for one more.
    let has_lines = || {
        let mut lines = reading.facts.choices.iter().filter_map(|name| name.account);
        names().all(|name| is_personal_name(name) && is_unknown_name(name)) && lines.any(|line| line < Account::Total)
    };
    // Without a header, the first candidate passes for one or for a title once their figure is lost.
    let may_lack_name = || {
        let above = open.rows(open.table.lines.first().map(|first| first - 1)).into_values();
        let notes: Vec<String> = above.flat_map(|row| row.cells).collect();
        let header = reading.roles.choices.iter().map(|at| &open.table.columns[*at].name);
        let is_choice = |text: &String| {
            role(text).is_some() || (!choices.answers() && is_written_as_name(text) && is_unknown_name(text))
        };
        notes.iter().chain(header).any(|text| open.paper.has(text) || is_choice(text))
    };
    choices.decides()
        && (is_wide || !may_lack_name())
        && !reading.facts.ballots
        && match names().count() {
            0 => choices.answers() && all.iter().filter_map(|name| answer(name)).count() == 2,
            1 => false,
            _ => {
                names().all(|name| open.paper.has(name) || open.paper.has(bare_name(name)))
                    || (names().all(is_name) && if is_wide { adds_up_with_invalid() } else { has_lines() })
            }
        }
}

/// Whether every choice column is headed like a person's full name, with no word that suggests an account.
fn are_people(open: &OpenTable, reading: &Reading) -> bool {
    open.table.at(&reading.roles.choices).iter().all(|column| {
        let mut parts = column.name.split_whitespace();
        parts.clone().count() > 1
            && parts.all(|part| part.starts_with(char::is_uppercase))
            && !words::hints_at_account(&column.name)
    })
}

/// Restricts the readings of a verdict to the contest called `name`. If there is none, the error lists the contests.
fn restrict_to_contest<'t>(verdict: Verdict<'t>, name: &str) -> Result<Verdict<'t>, DraftError> {
    let wanted = words::key(name);
    let mut titles: Vec<String> = Vec::new();
    let mut picked = |mut reading: Reading<'t>| {
        titles.extend(reading.contests.iter().map(|contest| contest.title.clone()).filter(|title| !title.is_empty()));
        reading.contests.retain(|contest| words::key(&contest.title) == wanted);
        (!reading.contests.is_empty()).then_some(reading)
    };
    let picked = match verdict {
        Verdict::Read(reading) => picked(*reading).map(|reading| Verdict::Read(Box::new(reading))),
        Verdict::Ask(question) if question.readings.is_empty() => Some(Verdict::Ask(question)),
        Verdict::Ask(Question { text, line, readings }) => {
            let readings: Vec<Reading> = readings.into_iter().filter_map(picked).collect();
            (!readings.is_empty()).then_some(Verdict::Ask(Question { text, line, readings }))
        }
    };
    picked.ok_or_else(|| {
        titles.dedup();
        match titles.join(", ") {
            none if none.is_empty() => DraftError::UnnamedContest(name.to_owned()),
            contests => DraftError::NoContest { given: name.to_owned(), contests },
        }
    })
}
