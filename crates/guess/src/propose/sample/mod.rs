//! Proposes, from the first rows of files with one header, whether they are ballots and what each column holds.
//!
//! `header` parses the header rows and `columns` classifies the columns. Then `form` looks for the questions of a form,
//! and `serial` for rows that repeat as ballots do. Files that are neither hold totals.

pub mod cells;
mod columns;
mod form;
pub mod grids;
pub mod header;
mod layout;
mod nominees;
pub mod questions;
mod ranks;
pub mod serial;
mod statement;
mod typed;
mod voters;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use saylau_cvr::System;
use saylau_cvr::describe::Described;
use saylau_cvr::words::list_ballots_alone;
use saylau_draft::ask::{Answer, Argument, Check, DraftError};
use saylau_draft::request::columns::plain_headers;
use saylau_draft::request::{DraftChoices, DraftKind, RowFilter};
use saylau_draft::source::Head;
use saylau_draft::source::export::has_stated_choice;
use saylau_draft::source::rows::{self, Stray};
use saylau_draft::words::{is_address, is_all, is_marked, suggested_role};
use saylau_sheets::error::Error;
use saylau_sheets::form::{Keep, Marker, Position};
use saylau_sheets::input::InputPath;
use saylau_statement::compile::{CsvDialect, visible};
use saylau_statement::{Role, are_code_and_name, documented};
use saylau_tally::count::Account;
use saylau_tally::message::{Message, say};

use self::columns::{Column, ColumnOption, Kind, Sample, Voter};
use self::form::{FormContext, FormGuess};
use self::header::Header;
use self::nominees::Nominee;
use self::serial::{GroupingColumns, SampledRows};
use self::statement::are_totals;
use self::voters::Voters;
use super::{BallotContext, Stop};
use crate::open::strays;
use crate::state::nominees::are_in_rows;

/// For plain ballots, further files are sampled until there are this many rows.
const PLAIN_SAMPLE_ROWS: usize = 2000;

/// The number of rows sampled to see whether a table has voters, weights or questions at all.
const SMALL_SAMPLE_ROWS: usize = 300;
/// The number of rows sampled to learn what the cells of such a table mean.
const LARGE_SAMPLE_ROWS: usize = 20_000;

/// The most columns that a form is assumed to have.
const MOST_FORM_COLUMNS: usize = 1000;

/// Next to a voter column, a `Ballot` column with this many rows per value names the paper rather than numbering it.
const ROWS_PER_NUMBER_LIMIT: usize = 3;

/// A column of marks may have something else in up to one in this many rows.
const NON_MARKS_ONE_IN: usize = 10;

/// The only account that a row for each ballot can have.
pub(crate) const ON_LIST: Role = Role::Account(Account::OnList);

/// A set of ballot files with the same header, and what sampling found out about them.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is a fact of its own")]
pub struct FileSet {
    /// The name of the set in messages.
    pub display_name: String,
    /// The path of each file or sheet; `dialects` has the dialect of each.
    pub paths: Vec<InputPath>,
    pub dialects: Vec<CsvDialect>,
    /// A hash of each file's first rows. Files with equal sums are copies only if their rows are in the same order.
    pub orders: Vec<u64>,
    /// The indices of these files among the scanner's inputs.
    pub inputs: Range<usize>,
    /// Whether an option or the names of their sheets make these files the second round.
    pub is_second: bool,
    /// Whether all ballots of their round are sheets of one workbook. A sheet's name then stands for that of a file.
    pub are_sheets: bool,
    /// The name of their vote, if `--column` says that each file, sheet or folder has its own.
    pub vote: Option<String>,
    pub headers: Vec<String>,
    /// The lines above the header of each file.
    pub titles: Vec<Vec<String>>,
    /// The rows around the ballots that are left out; `doubtful` has those that count.
    pub strays: BTreeSet<Stray>,
    pub doubtful: BTreeSet<Stray>,
    /// The role that its header or cells suggest for each column, then for the file name and the folder name. `told`
    /// has the roles given by the user, in the same order.
    pub hints: Vec<Option<Role>>,
    pub told: Vec<Option<Role>>,
    /// The columns that are left out as if the user had asked, but on a guess: a tally beside the ballots, or each
    /// deputy's own constituency.
    pub side: Vec<usize>,
    pub serial: GroupingColumns,
    pub voters: Voters,
    /// The form's layout, if the ballots are read as form responses rather than by the scanner.
    pub form: Option<FormGuess>,
    /// For a form, the column within whose values the ballot numbers restart.
    pub within: Option<usize>,
    pub lacks_numbers: bool,
    /// The sampled rows; `is_whole` says whether they are all the rows.
    pub rows: Vec<Vec<String>>,
    pub is_whole: bool,
}

/// For each `--column` option, whether any files have its columns, or else the error; `None` before any were checked.
pub type ColumnMatches = Vec<Option<Result<(), DraftError>>>;

/// Whether files that look like these `records` of a voting system are ordinary ballots.
fn are_misread(records: &Described, heads: &[Head], asking: &BallotContext) -> bool {
    // The reader of typed lists would take the first ballot for their header, and refuse a longer row.
    let is_uneven = || heads[0].first_ballot.is_some() || heads.iter().any(Head::has_spare_cells);
    has_stated_choice(records.system, &records.contests, &heads[0].headers, asking.choices.tells(&[Role::Choice]))
        || (records.system == System::List && is_uneven())
}

impl FileSet {
    /// Describes files with the same header. Returns `None` if their rows are not ballots, or are in a voting system's
    /// own format.
    pub fn describe(heads: &[Head], asking: &BallotContext, met: &mut ColumnMatches) -> Result<Option<Self>, Stop> {
        let first = &heads[0];
        let is_misread = |records: &Described| are_misread(records, heads, asking);
        let records = first.as_records().map(|records| records.filter(|records| !is_misread(records)));
        let system = records.as_ref().ok().and_then(|records| Some(records.as_ref()?.system));
        let glance = first.first_rows(SMALL_SAMPLE_ROWS)?;
        let header = Header::find(&glance, first);
        let Some(mut header) =
            header.filter(|_| matches!(system, None | Some(System::List | System::Qualtrics | System::Ess)))
        else {
            return Ok(None);
        };
        let display_name = display_name(heads);
        let BallotContext { choices, hints, .. } = *asking;
        let insists = hints.keep.is_some()
            || choices.tells(&[Role::Voter, Role::Weight, Role::Rank, Role::Preference, Role::Score]);
        let has_strays = heads.iter().flat_map(|head| &head.strays).any(Stray::is_left_out);
        let asked = FormContext {
            file: &display_name,
            delimiter: first.dialect.delimiter,
            choices,
            hints,
            paper: asking.paper,
            insists,
            has_strays,
            may_be_typed: asking.may_be_typed,
            may_be_list: system == Some(System::List) && choices.decides() && !asking.insists,
        };
        if glance[0][0] == "META" && glance.iter().any(|row| row[0] == "PROJECTS") {
            let why = say!("This is a participatory budget. Saylau has no rule that spends a budget on projects.");
            return Err(asked.ask(Check::UnusableInput, why, []).into());
        }
        let found: Vec<Result<ColumnOption, DraftError>> =
            choices.told().map(|told| resolve_columns(told, &header)).collect();
        let mut told: Vec<ColumnOption> = found.iter().flatten().cloned().collect();
        let mut rows = data_rows(glance, &header);
        if choices.answers() {
            header::split_motions(&mut header.headings, &rows);
        }
        // What the name of a file is says nothing of its rows.
        let is_own = |told: &ColumnOption| told.columns.iter().any(|at| *at < header.headings.len());
        if !insists && !told.iter().any(is_own) && are_in_rows(&statement::headers(&header), &rows, choices) {
            return Ok(None);
        }
        let statement = statement::statement(&header, &rows, &told, asking);
        let choice = statement::choice(&statement, &header, asking).filter(|at| {
            statement.role(*at) != Some(Role::Party)
                || Nominee::find(&Sample::new(&header, &rows, &told), asking).is_none()
        });
        told.extend(choice.map(|at| ColumnOption { role: Role::Choice, columns: vec![at] }));
        let is_narrow = insists || header.headings.len() <= MOST_FORM_COLUMNS;
        let may_be_form = |sample: &Sample| {
            is_narrow && !sample.rows.is_empty() && (insists || header.is_survey || !is_exported(&records, sample))
        };
        let mut glance = Sample::new(&header, &rows, &told);
        // In the first file, nobody may have used a second vote.
        let may_differ = heads.len() > 1 && choices.votes_each > Some(1);
        if is_narrow && (may_differ || needs_large_sample(may_be_form(&glance), &mut glance, &asked)) {
            rows = large_sample(heads, &header)?;
        }
        // Finding a form's questions changes the columns' kinds, and grouping needs them untouched, so sample twice.
        let (sample, mut answers) = (Sample::new(&header, &rows, &told), Sample::new(&header, &rows, &told));
        reject_published_addresses(&sample, &asked)?;
        if choices.decides() && sample.has_blocks_of_choices() {
            sample.ensure_one_vote(&first.first_rows(header.skip)?.pop().unwrap_or_default(), &asked)?;
        }
        sample.ensure_voters_in_rows(&asked)?;
        let guess = if may_be_form(&sample) { form::detect(&mut answers, &asked)? } else { None };
        let are_stations = choices.has_sheet_for_each_station() && first.dialect.sheet.is_none();
        let grouped = match (&guess, records) {
            (Some(guess), _) if !(guess.is_plain() && needs_groups(&sample, &told, choices, guess, are_stations)) => {
                None
            }
            (None, _) if !told.iter().any(is_own) && !insists && are_totals(&statement, &rows) => None,
            (guess, Ok(records)) => PlainBallots { heads, sample: &sample, guess: guess.as_ref(), records, choice }
                .describe(asking, &asked)?,
            (_, Err(_)) => None,
        };
        let mut files = match (grouped, guess) {
            (Some(grouped), _) => grouped,
            (None, Some(guess)) => Self {
                is_whole: heads.len() == 1 && first.whole && rows.len() + header.rows < LARGE_SAMPLE_ROWS,
                ..Self::from_form(&answers, guess, are_stations)
            },
            (None, None) if choices.decides() && sample.has_blocks_of_choices() => {
                return Ok(sample.ensure_ballot_in_each_row(&asked).map(|()| None)?);
            }
            (None, None) => return Ok(None),
        };
        files.leave_out(strays::search::of_files(heads)?);
        sample.ensure_ballot_in_each_row(&asked)?;
        for (met, found) in met.iter_mut().zip(found).filter(|(met, _)| !matches!(met, Some(Ok(())))) {
            *met = Some(found.map(drop));
        }
        Ok(Some(Self {
            paths: heads.iter().map(|head| head.path.clone()).collect(),
            dialects: heads.iter().map(|head| head.dialect.clone()).collect(),
            orders: heads.iter().map(|head| head.order).collect(),
            titles: heads.iter().map(|head| head.titles.clone()).collect(),
            display_name,
            ..files
        }))
    }

    /// Describes files that are read as a form, with the column roles from `sample`.
    fn from_form(sample: &Sample, guess: FormGuess, are_stations: bool) -> Self {
        let role = |(at, column): (usize, &Column)| match column.kind {
            Kind::Voter(Voter::Response) => Some(Role::RowNumber),
            Kind::Voter(_) => Some(Role::Voter),
            Kind::Is(_) if sample.first(column.kind) != Some(at) && !column.is_told => Some(Role::Beside),
            Kind::Is(role) => Some(role),
            Kind::Counted => Some(Role::Choice),
            Kind::Word | Kind::Open => None,
        };
        let hints: Vec<Option<Role>> = sample.columns.iter().enumerate().map(role).chain([None; 2]).collect();
        let mut told = vec![None; hints.len()];
        for (role, at) in sample.told.iter().flat_map(|told| told.columns.iter().map(|at| (told.role, *at))) {
            told[at] = Some(role);
        }
        told[sample.columns.len()] = are_stations.then_some(Role::Station);
        let form = &guess.form;
        // Next to a voter column, `Ballot` may only say which paper the voter got.
        let numbers = |at: &usize| {
            let column = &sample.columns[*at];
            form.voter.is_empty()
                || (form.keep == Some(Keep::Together) && form.voter.contains(&Position(*at)))
                || column.is_told
                || ROWS_PER_NUMBER_LIMIT * column.values.len() > column.filled
                || sample.restart_column(*at).is_some()
        };
        let number = sample.first(Kind::Is(Role::Ballot)).filter(numbers);
        Self {
            headers: sample.columns.iter().map(|column| column.heading.text.clone()).collect(),
            hints,
            told,
            serial: GroupingColumns { number, ..GroupingColumns::default() },
            within: number.and_then(|at| sample.restart_column(at)),
            lacks_numbers: number.is_some_and(|at| sample.columns[at].filled < sample.rows.len()),
            voters: Voters {
                columns: form.voter.clone(),
                keep: form.keep,
                weight: form.weight,
                assumed: guess.assumed.clone(),
            },
            rows: sample.rows.to_vec(),
            form: Some(guess),
            ..Self::default()
        }
    }

    fn leave_out(&mut self, strays: BTreeSet<Stray>) {
        (self.strays, self.doubtful) = strays.into_iter().partition(Stray::is_left_out);
        // The scanner has to see a label to leave its row out, even in a column that is not used.
        let has_label = |at: &usize| self.strays.iter().any(|stray| stray.column == *at);
        self.serial.left_out.retain(|at| self.told[*at] != Some(Role::Beside) || !has_label(at));
        if let Some(guess) = &mut self.form {
            let marker = |stray: &Stray| Marker { column: Position(stray.column), equals: stray.label.clone() };
            guess.form.not_ballots.extend(self.strays.iter().map(marker));
        }
    }

    /// Whether `--same` says that the row with this cell is a ballot.
    pub fn is_confirmed(&self, cell: &str) -> bool {
        self.doubtful.iter().any(|stray| stray.kind == rows::Kind::Confirmed && stray.row.iter().any(|own| own == cell))
    }

    /// The note on the remarks in a form. The source of plain ballots names its own, signatures need none, and a row
    /// that could be a ballot may name its voter.
    pub fn remarks_note(&self) -> Option<Message> {
        let remarks = self.strays.iter().filter(|stray| stray.is_public());
        let remarks: Vec<_> = remarks.map(|stray| visible(&stray.label)).collect();
        (!remarks.is_empty() && self.form.is_some())
            .then(|| say!("rows with “{}” are no ballots, and are not counted", remarks.join("”, “")))
    }

    /// The `--only` and `--skip` filters that apply to these files, by column index.
    pub fn filters<'f>(&self, filters: &'f [RowFilter]) -> BTreeMap<usize, Vec<&'f RowFilter>> {
        let names = plain_headers(&self.headers);
        let mut found: BTreeMap<usize, Vec<&RowFilter>> = BTreeMap::new();
        for (at, filter) in filters.iter().filter_map(|filter| Some((filter.find(&names)?, filter))) {
            found.entry(at).or_default().push(filter);
        }
        found
    }
}

fn display_name(heads: &[Head]) -> String {
    match heads {
        [first, .., last] if first.path != last.path => format!("{} … {}", first.path.display(), last.path.display()),
        _ => heads[0].path.display().to_string(),
    }
}

/// Whether a form has constituencies, rounds or the two votes of a Majilis, which show only in the groups of all rows.
fn needs_groups(
    sample: &Sample,
    told: &[ColumnOption],
    choices: &DraftChoices,
    guess: &FormGuess,
    are_stations: bool,
) -> bool {
    let has_role = |role: Role| {
        sample.columns.iter().any(|column| {
            column.kind == Kind::Is(role)
                || (!column.is_told && role == Role::Round && suggested_role(&column.heading.text) == Some(role))
        })
    };
    let names_files = |told: &ColumnOption| {
        told.role != Role::Beside
            && !(are_stations && guess.needs_reader() && told.role == Role::Station)
            && told.columns.iter().any(|at| *at >= sample.columns.len())
    };
    // Beside marks, the scanner does not take a few members for voters.
    let would_lose_voters = || {
        sample.voter().is_some_and(|(voter, _)| voter >= Voter::Name)
            && sample.personal_columns().is_empty()
            && guess.form.questions.iter().all(|question| question.holds.is_by_candidate())
    };
    // The scanner would give a blank ballot to each member who is absent.
    let is_roll_call = choices.answers() && guess.needs_reader();
    let is_one_vote = guess.form.questions.len() == 1 && !is_roll_call;
    // Only groups keep the name beside its code.
    let headers = || sample.columns.iter().map(|column| column.heading.text.as_str());
    let has_names = |codes: &str| {
        matches!(documented(codes), Some(Role::Choice | Role::Party))
            && headers().any(|names| are_code_and_name(codes, names))
    };
    choices.kind != DraftKind::Custom
        || headers().any(has_names)
        || (has_role(Role::Constituency) && (is_one_vote || sample.own_constituency().is_none()))
        || (has_role(Role::Party) && !is_roll_call)
        || [Role::Round, Role::Place].into_iter().any(has_role)
        || (has_role(Role::Status) && !guess.has_slots() && !would_lose_voters())
        || told.iter().any(names_files)
}

/// Whether a table is left to the reader of a voting system, which made `records` of it.
fn is_exported(records: &Result<Option<Described>, Error>, sample: &Sample) -> bool {
    let is_personal = !sample.voter_key().is_empty() || sample.first(Kind::Is(Role::Weight)).is_some();
    match records {
        Ok(Some(export)) if export.system == System::Ess => !is_personal && !would_lose_columns(export, sample),
        other => other.is_err(),
    }
}

/// Whether reading a table as this ES&S `export` would lose a place, a round, a status, the ballot numbers or a
/// count of blank ballots. Any table with ranks beside them looks like ES&S, whose reader knows only that vendor's headers.
fn would_lose_columns(export: &Described, sample: &Sample) -> bool {
    let is_headed = |column: &Column, header: &str| column.heading.text.eq_ignore_ascii_case(header);
    let is_ranked_by_hand = export.contests.iter().any(|contest| contest.ranked)
        && !sample.columns.iter().any(|column| is_headed(column, "cast vote record"));
    let has_counts = sample.columns.iter().any(|column| is_all(&column.heading.text, "alike"));
    let is_blank = |row: &Vec<String>| row.iter().filter(|cell| !cell.is_empty()).count() == 1;
    (is_ranked_by_hand && has_counts && sample.rows.iter().any(is_blank))
        || sample.columns.iter().filter(|column| !is_headed(column, "precinct")).any(|column| {
            let header = &column.heading.text;
            let role = match column.kind {
                Kind::Is(role) if column.is_told || role == Role::Ballot => Some(role),
                _ => documented(header),
            };
            role.is_some_and(|role| {
                role.is_place()
                    || matches!(role, Role::Round | Role::Ballot)
                    || (role == Role::Status && is_ranked_by_hand)
            }) && (is_ranked_by_hand || export.contests.iter().any(|contest| contest.name == *header))
        })
}

/// Resolves one `--column` option to column indices. An error may only mean that it refers to other files.
fn resolve_columns(
    told: saylau_draft::request::columns::ColumnOption,
    header: &Header,
) -> Result<ColumnOption, DraftError> {
    let names: Vec<[&str; 2]> =
        header.headings.iter().map(|heading| [heading.own.as_str(), heading.text.as_str()]).collect();
    let of_name = |name: &str| {
        ["file", "folder"].iter().position(|word| *word == name.trim() && !names.iter().any(|both| both.contains(word)))
    };
    let (of_files, cells): (Vec<&str>, Vec<&str>) = told.columns.split(',').partition(|name| of_name(name).is_some());
    // Each vote has a set of files to itself, within which its name says nothing.
    let role = if told.role == Role::Contest && cells.is_empty() { Role::Beside } else { told.role };
    if !of_files.is_empty() && !role.is_place() && !matches!(role, Role::Ballot | Role::Beside) {
        return Err(told
            .refused(say!("the name of a file can only say a place, a vote, or where the ballot numbers begin anew")));
    }
    let mut columns = if cells.is_empty() {
        Vec::new()
    } else {
        saylau_draft::request::columns::ColumnOption { columns: &cells.join(","), ..told }.find(&names)?
    };
    columns.extend(of_files.into_iter().filter_map(of_name).map(|at| names.len() + at));
    Ok(ColumnOption { role, columns })
}

/// The data rows below `header`, padded or cut to its width, without empty rows and repeats of the header.
fn data_rows(mut rows: Vec<Vec<String>>, header: &Header) -> Vec<Vec<String>> {
    let own: Vec<Vec<String>> = rows.drain(..(header.skip + header.rows).min(rows.len())).skip(header.skip).collect();
    rows.retain(|row| !own.contains(row) && row.iter().any(|cell| !cell.is_empty()));
    for row in &mut rows {
        row.resize(header.headings.len(), String::new());
    }
    rows
}

/// Whether a small sample shows voters, weights or form questions, and so justifies a larger one. This spares plain
/// national ballot files a slow look at their cells.
fn needs_large_sample(may_be_form: bool, sample: &mut Sample, asked: &FormContext) -> bool {
    asked.insists
        || !sample.personal_columns().is_empty()
        || sample.weight().is_some()
        || (may_be_form && !matches!(form::detect(sample, asked), Ok(None)))
}

/// Reads a large sample of data rows from the files whose header is in the same row as the first file's.
fn large_sample(heads: &[Head], header: &Header) -> Result<Vec<Vec<String>>, Error> {
    let mut rows = Vec::new();
    for head in heads {
        if (head.dialect.titles, head.dialect.has_header) != (heads[0].dialect.titles, heads[0].dialect.has_header) {
            continue;
        }
        if rows.len() < LARGE_SAMPLE_ROWS {
            rows.append(&mut data_rows(
                head.first_rows(LARGE_SAMPLE_ROWS - rows.len() + header.skip + header.rows)?,
                header,
            ));
        }
    }
    Ok(rows)
}

/// Fails if a column of e-mail addresses would be published as a place or a ballot number.
fn reject_published_addresses(sample: &Sample, asked: &FormContext) -> Result<(), DraftError> {
    let is_published = |kind: Kind| matches!(kind, Kind::Is(role) if role.is_place() || role == Role::Ballot);
    match sample.columns.iter().position(|column| is_published(column.kind) && column.mostly(is_address)) {
        Some(at) => Err(asked.ask(
            Check::VoterColumn,
            say!("Column {} names voters, and a result must not tell how somebody voted.", at + 1),
            [Answer::new([Argument::column("voter", at + 1)], say!("finds who answered twice, and names nobody"))],
        )),
        None => Ok(()),
    }
}

/// Files being checked for plain ballots, which the scanner can group.
struct PlainBallots<'g> {
    heads: &'g [Head],
    sample: &'g Sample<'g>,
    guess: Option<&'g FormGuess>,
    records: Option<Described>,
    /// The column of choices that a header or the ballot paper states.
    choice: Option<usize>,
}

impl PlainBallots<'_> {
    /// Describes the files for the scanner; `None` unless their rows are ballots that name or mark their choice.
    fn describe(self, asking: &BallotContext, asked: &FormContext) -> Result<Option<FileSet>, Stop> {
        let (sample, headers) = (self.sample, &self.heads[0].headers);
        let (rows, is_whole) = self.rows()?;
        let Some(mut told) = self.told(&rows, asking)? else { return Ok(None) };
        let own = sample.own_constituency().filter(|_| is_whole && self.guess.is_some());
        let side: Vec<_> =
            sample.side.clone().chain(own).filter(|at| *at < headers.len() && told[*at].is_none()).collect();
        for at in &side {
            told[*at] = Some(Role::Beside);
        }
        let mut hints = self.hints(asking.choices);
        let nominee = self.guess.is_none().then(|| Nominee::find(sample, asking)).flatten();
        for (at, hint) in hints.iter_mut().enumerate() {
            *hint = nominee.as_ref().and_then(|nominee| nominee.role(at)).or(*hint);
        }
        let voter = sample.voter_key();
        let are_ballots = self.guess.is_some()
            || nominee.is_some()
            || asked.insists
            || (asked.choices.decides() && asked.has_strays && self.is_sheet_of_crosses());
        let first = SampledRows {
            headers,
            hints: &hints,
            told: &told,
            rows: &rows,
            whole: is_whole,
            voter: &voter,
            are_ballots,
        };
        let lacks_votes = !asking.insists && list_ballots_alone(headers.iter().map(String::as_str));
        // The reader of typed lists judges each file by itself.
        let reads_all = || self.heads[1..].iter().all(|head| !matches!(head.as_records(), Ok(None)));
        let is_export = self.records.is_some_and(|records| {
            first.is_export(
                &records,
                asking.insists
                    || are_ballots
                    || (asked.has_strays && records.contests.iter().all(|contest| contest.votes_each == 1)),
            ) && (records.system != System::List || reads_all())
        });
        if rows.is_empty() || lacks_votes || is_export {
            return Ok(None);
        }
        let Some(serial) = first.serial(asking) else { return Ok(None) };
        let voters = Voters::new(sample, voter, sample.weight(), asked)?;
        Ok(Some(FileSet {
            headers: headers.clone(),
            hints,
            told,
            side,
            serial,
            voters,
            rows,
            is_whole,
            ..FileSet::default()
        }))
    }

    /// Whether several columns have crosses. Remarks among them would hide that from the reader of tables.
    fn is_sheet_of_crosses(&self) -> bool {
        let has_crosses =
            |column: &&Column| !column.has_figures() && column.mostly(|cell| is_marked(cell) == Some(true));
        self.sample.columns.iter().filter(has_crosses).count() > 1
    }

    /// Samples rows from the first files, and says whether those are all the rows.
    fn rows(&self) -> Result<(Vec<Vec<String>>, bool), Error> {
        let (mut rows, mut whole) = (Vec::new(), true);
        for head in self.heads {
            whole &= rows.len() < PLAIN_SAMPLE_ROWS;
            if whole {
                let (more, all) = head.sample()?;
                rows.extend(more);
                whole = all;
            }
        }
        Ok((rows, whole))
    }

    /// The role that the header and the sample suggest for each column, before the rows are grouped.
    fn hints(&self, choices: &DraftChoices) -> Vec<Option<Role>> {
        let (personal, weight) = (self.sample.personal_columns(), self.sample.weight());
        let motions = choices.answers().then(|| self.sample.motions()).flatten();
        let exported =
            self.records.iter().filter(|records| records.system == System::Ess).flat_map(|records| &records.contests);
        let asked = self.guess.and_then(|guess| match &guess.form.questions[..] {
            [only] if only.columns.len() == 1 => Some(only.columns[0].0),
            _ => None,
        });
        let role = |(at, header): (usize, &String)| match suggested_role(header) {
            _ if personal.contains(&at) => Some(Role::Voter),
            _ if weight == Some(at) => Some(Role::Weight),
            _ if motions == Some(at) => Some(Role::Contest),
            _ if documented(header) == Some(ON_LIST) => Some(ON_LIST),
            known @ Some(Role::Status) => known,
            _ if self.sample.columns.get(at).is_some_and(Column::says_which_are_invalid) => Some(Role::Status),
            _ if self.sample.columns.get(at).is_some_and(Column::says_which_rows_count) => Some(Role::Beside),
            _ if self.sample.columns.get(at).is_some_and(Column::names_tellers) => Some(Role::Beside),
            _ if self.sample.columns.get(at).is_some_and(Column::has_officers) => Some(Role::Beside),
            _ if exported.clone().any(|contest| contest.name == *header) => Some(Role::Choice),
            // `Mark on the ballot` above a few names numbers nothing.
            Some(Role::Ballot) if self.sample.columns.get(at).is_some_and(Column::has_recurring_names) => self.heads[0]
                .headers
                .iter()
                .all(|other| suggested_role(other) != Some(Role::Choice))
                .then_some(Role::Choice),
            None if header.contains(['№', '#']) => Some(Role::RowNumber),
            None if personal.is_empty() && self.sample.columns.get(at).is_some_and(Column::lists_offices) => {
                Some(Role::Contest)
            }
            None if asked == Some(at) => Some(Role::Choice),
            known => known,
        };
        self.heads[0].headers.iter().enumerate().map(role).chain([None; 2]).collect()
    }

    /// The role that the user gave each column; `None` if one of them is impossible for plain ballots.
    fn told(&self, rows: &[Vec<String>], asking: &BallotContext) -> Result<Option<Vec<Option<Role>>>, Stop> {
        let (header, width) = (self.sample.header, self.heads[0].headers.len());
        let mut all: Vec<_> = (0..width + 2).map(|at| (self.choice == Some(at)).then_some(Role::Choice)).collect();
        let holds_marks = |at: &usize| {
            *at < width
                && NON_MARKS_ONE_IN * rows.iter().filter(|row| is_marked(&row[*at]).is_none()).count() <= rows.len()
        };
        let is_text = |at: &usize| *at < width && rows.iter().any(|row| row[*at].contains(char::is_alphabetic));
        for given in asking.choices.told() {
            let Ok(ColumnOption { role, columns }) = resolve_columns(given, header) else { continue };
            let role = match (role, &columns[..]) {
                (Role::Option, [only]) if is_text(only) && !holds_marks(only) => Role::Choice,
                (Role::Option, _) if !columns.iter().all(holds_marks) => return Ok(None),
                (Role::Votes, _) if self.guess.is_some() => Role::Weight,
                (Role::Votes | Role::Rank | Role::Preference | Role::Score, _) => return Ok(None),
                _ => role,
            };
            for at in columns {
                let at = if at < header.headings.len() { at } else { at - header.headings.len() + width };
                match all[at] {
                    // A constituency or region may be part of the station's name, and ballots may be numbered within
                    // any place.
                    Some(other) if other != role && !(other.is_place() && role.is_place()) => {
                        return Err(given.refused(say!("column {} was given another role already", at + 1)).into());
                    }
                    Some(other) if other != Role::Station => {}
                    _ => all[at] = Some(role),
                }
            }
            let is_one = matches!(role, Role::Region | Role::Constituency | Role::Round);
            if is_one && all.iter().filter(|other| **other == Some(role)).count() > 1 {
                return Err(given.refused(say!("ballots have only one column of this role")).into());
            }
        }
        Ok(Some(all))
    }
}
