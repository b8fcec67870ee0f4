//! The description of files with the same header: the role of each column, found once, and whether their rows are ballots.

use std::collections::BTreeMap;
use std::ops::Range;

use saylau_cvr::System;
use saylau_cvr::describe::Described;
use saylau_cvr::words::list_ballots_alone;
use saylau_sheets::error::Error;
use saylau_sheets::form::{Keep, Position};
use saylau_sheets::input::InputPath;
use saylau_tally::message::say;

use super::columns::{Column, Kind, Sample, Told, Voter};
use super::form::{self, Asked, Guess};
use super::header::Header;
use super::heads::{Head, Lie};
use super::serial::{Beginning, Serial};
use super::voters::Voters;
use super::words::{is_address, is_marked};
use crate::ballots::{Asking, Stop};
use crate::draft::reported::Remarks;
use crate::source::{Holds, Opening, Source, SourceFile};
use crate::{DraftError, DraftKind, Role, RowFilter, told};

/// Further files are sampled until there are so many rows.
const GROUPED: usize = 2000;

/// So many rows show whether a table has voters, weights or questions at all, and so many what their cells say.
const GLANCE: usize = 300;
const STUDIED: usize = 20_000;

/// No form has more columns.
const WIDEST: usize = 1000;

/// Files of ballots with the same header.
#[derive(Default)]
pub(crate) struct Files {
    /// What messages call them.
    pub called: String,
    /// Each file or sheet, and how it lies.
    pub paths: Vec<InputPath>,
    pub lies: Vec<Lie>,
    /// For each a hash of its first rows: two with the same sums are copies only if these come in the same order.
    pub orders: Vec<u64>,
    /// Their places among the inputs of the groups.
    pub inputs: Range<usize>,
    /// Whether they were named as the second round.
    pub is_second: bool,
    pub headers: Vec<String>,
    pub titles: Vec<String>,
    /// For each column, then for the name of the file and that of its folder: the role that its header or its cells show, and the one that a person gives.
    pub hints: Vec<Option<Role>>,
    pub told: Vec<Option<Role>>,
    pub serial: Serial,
    pub voters: Voters,
    /// The questions, where the ballots are read as the answers of a form and not by the scanner.
    pub form: Option<Guess>,
    /// The column in each of whose values the numbers of such ballots begin anew, and whether some have none.
    pub within: Option<usize>,
    pub lacks_numbers: bool,
    /// The first rows, and whether they are all.
    pub rows: Vec<Vec<String>>,
    pub is_whole: bool,
}

/// For each `--column`, whether any files have its columns.
pub(super) type Met = Vec<Option<Result<(), DraftError>>>;

impl Files {
    /// Describes files with the same header; nothing where their rows are no ballots, or a voting system wrote them in a way of its own.
    pub(super) fn of(heads: &[Head], asking: &Asking, met: &mut Met) -> Result<Option<Self>, Stop> {
        let first = &heads[0];
        let records = first.as_records();
        let system = records.as_ref().ok().and_then(|records| Some(records.as_ref()?.system));
        let glance = first.first_rows(GLANCE)?;
        let header = Header::of(&glance, first.headers.iter().any(|cell| !cell.is_empty()));
        let Some(header) =
            header.filter(|_| matches!(system, None | Some(System::List | System::Qualtrics | System::Ess)))
        else {
            return Ok(None);
        };
        let path = |head: &Head| head.path.display().to_string();
        let called = match heads {
            [first, .., last] if first.path != last.path => format!("{} … {}", path(first), path(last)),
            _ => path(first),
        };
        let Asking { choices, hints, .. } = *asking;
        let insists = hints.keep.is_some()
            || choices.tells(&[Role::Voter, Role::Weight, Role::Rank, Role::Preference, Role::Score]);
        let asked = Asked { file: &called, delimiter: first.lie.delimiter, choices, hints, insists };
        if glance[0][0] == "META" && glance.iter().any(|row| row[0] == "PROJECTS") {
            let why = say!("This is a participatory budget. Saylau has no rule that spends a budget on projects.");
            return Err(asked.ask(why, []).into());
        }
        let found: Vec<Result<Told, DraftError>> = choices.told().map(|told| columns_of(told, &header)).collect();
        let told: Vec<Told> = found.iter().flatten().cloned().collect();
        let mut rows = below(glance, &header);
        let is_narrow = insists || header.headings.len() <= WIDEST;
        if is_narrow && is_worth_study(&mut Sample::of(&header, &rows, &told), &asked) {
            rows = studied(heads, &header)?;
        }
        // Finding the questions of a form takes their columns, and the groups need them all.
        let (sample, mut answers) = (Sample::of(&header, &rows, &told), Sample::of(&header, &rows, &told));
        keep_private(&sample, &asked)?;
        if choices.counts_rounds() && !insists && sample.has_voters_in_columns() {
            let question = say!("This table has a column for each voter, and ballots are read from rows.");
            let way = say!("Copy it in a spreadsheet, paste it transposed into a new file, and count that one.");
            return Err(asked.ask(question, [way]).into());
        }
        let is_personal = !sample.compared().is_empty() || sample.first(Kind::Is(Role::Weight)).is_some();
        let is_exported = records.is_err() || (system == Some(System::Ess) && !is_personal);
        let may_be_form = is_narrow && !rows.is_empty() && (insists || header.is_survey || !is_exported);
        let guess = if may_be_form { form::of(&mut answers, &asked)? } else { None };
        // Constituencies, rounds and the two votes of a Majilis show only in the groups of all rows.
        let has_role = |role: Role| {
            sample.columns.iter().any(|column| {
                column.kind == Kind::Is(role)
                    || (!column.is_told && role == Role::Round && Role::of_header(&column.heading.text) == Some(role))
            })
        };
        let needs_groups = choices.kind != DraftKind::Custom
            || [Role::Constituency, Role::Round, Role::Place, Role::Party, Role::Status].into_iter().any(has_role)
            || told.iter().flat_map(|told| &told.columns).any(|at| *at >= header.headings.len());
        let grouped = match (&guess, records) {
            (Some(guess), _) if !(needs_groups && guess.is_plain()) => None,
            (guess, Ok(records)) => {
                Grouping { heads, sample: &sample, guess: guess.as_ref(), records }.of(asking, &asked)?
            }
            (_, Err(_)) => None,
        };
        let files = match (grouped, guess) {
            (Some(grouped), _) => grouped,
            (None, Some(guess)) => Self {
                is_whole: heads.len() == 1 && first.whole && rows.len() + header.rows < STUDIED,
                ..Self::of_form(&answers, guess)
            },
            (None, None) => return Ok(None),
        };
        for (met, found) in met.iter_mut().zip(found).filter(|(met, _)| !matches!(met, Some(Ok(())))) {
            *met = Some(found.map(drop));
        }
        Ok(Some(Self {
            paths: heads.iter().map(|head| head.path.clone()).collect(),
            lies: heads.iter().map(|head| head.lie.clone()).collect(),
            orders: heads.iter().map(|head| head.order).collect(),
            titles: first.titles.clone(),
            called,
            ..files
        }))
    }

    /// The columns of a form.
    fn of_form(sample: &Sample, guess: Guess) -> Self {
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
        let form = &guess.form;
        // Beside a voter, `Ballot` may only say which paper that one got.
        let numbers = |at: &usize| {
            let column = &sample.columns[*at];
            form.voter.is_empty()
                || (form.keep == Some(Keep::Together) && form.voter.contains(&Position(*at)))
                || column.is_told
                || 3 * column.values.len() > column.filled
                || sample.begins_anew(*at).is_some()
        };
        let number = sample.first(Kind::Is(Role::Ballot)).filter(numbers);
        Self {
            headers: sample.columns.iter().map(|column| column.heading.text.clone()).collect(),
            hints,
            told,
            serial: Serial { number, ..Serial::default() },
            within: number.and_then(|at| sample.begins_anew(at)),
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

    /// The columns that `--only` or `--skip` speak of, each with its filters.
    pub(crate) fn filters<'f>(&self, filters: &'f [RowFilter]) -> BTreeMap<usize, Vec<&'f RowFilter>> {
        let names: Vec<[&str; 2]> = self.headers.iter().map(|header| [header.as_str(); 2]).collect();
        let mut found: BTreeMap<usize, Vec<&RowFilter>> = BTreeMap::new();
        for (at, filter) in filters.iter().filter_map(|filter| Some((filter.find(&names)?, filter))) {
            found.entry(at).or_default().push(filter);
        }
        found
    }

    /// The files as an election names them, read as these `keys` say.
    pub(crate) fn as_source(&self, keys: crate::ballots::sources::Source) -> Source {
        let file = |(path, Lie { encoding, delimiter, sheet, .. }): (&InputPath, &Lie)| SourceFile {
            path: path.clone(),
            opening: Opening { encoding: encoding.clone(), delimiter: *delimiter, sheet: sheet.clone() },
        };
        let files = self.paths.iter().zip(&self.lies).map(file).collect();
        Source { files, remarks: Remarks::default(), holds: Holds::Ballots(keys.into()) }
    }
}

/// The columns that a `--column` names. The error says that these files have no such column; others may.
fn columns_of(told: told::Told, header: &Header) -> Result<Told, DraftError> {
    let names: Vec<[&str; 2]> =
        header.headings.iter().map(|heading| [heading.own.as_str(), heading.text.as_str()]).collect();
    let of_name = |name: &str| {
        ["file", "folder"].iter().position(|word| *word == name.trim() && !names.iter().any(|both| both.contains(word)))
    };
    let (of_files, cells): (Vec<&str>, Vec<&str>) = told.columns.split(',').partition(|name| of_name(name).is_some());
    if !of_files.is_empty() && !told.role.is_place() && told.role != Role::Ballot {
        return Err(
            told.refused(say!("the name of a file can only say a place, or where the ballot numbers begin anew"))
        );
    }
    let mut columns =
        if cells.is_empty() { Vec::new() } else { told::Told { columns: &cells.join(","), ..told }.find(&names)? };
    columns.extend(of_files.into_iter().filter_map(of_name).map(|at| names.len() + at));
    Ok(Told { role: told.role, columns })
}

/// The rows below a header, each with a cell for every heading. Those that repeat it are left out.
fn below(mut rows: Vec<Vec<String>>, header: &Header) -> Vec<Vec<String>> {
    let own: Vec<Vec<String>> = rows.drain(..(header.skip + header.rows).min(rows.len())).skip(header.skip).collect();
    rows.retain(|row| !own.contains(row) && row.iter().any(|cell| !cell.is_empty()));
    for row in &mut rows {
        row.resize(header.headings.len(), String::new());
    }
    rows
}

/// Whether the first rows have voters, weights or the questions of a form. Plain ballots of a nation are not held up by a long look at their cells.
fn is_worth_study(sample: &mut Sample, asked: &Asked) -> bool {
    asked.insists
        || !sample.personal().is_empty()
        || sample.weight().is_some()
        || (!sample.rows.is_empty() && !matches!(form::of(sample, asked), Ok(None)))
}

/// The first rows of the files together, as far as their headers stand in the same row.
fn studied(heads: &[Head], header: &Header) -> Result<Vec<Vec<String>>, Error> {
    let mut rows = Vec::new();
    for head in heads {
        if (head.lie.titles, head.lie.has_header) != (heads[0].lie.titles, heads[0].lie.has_header) {
            continue;
        }
        if rows.len() < STUDIED {
            rows.append(&mut below(head.first_rows(STUDIED - rows.len() + header.skip + header.rows)?, header));
        }
    }
    Ok(rows)
}

/// Refuses to make a place or a number of addresses.
fn keep_private(sample: &Sample, asked: &Asked) -> Result<(), DraftError> {
    let is_published = |kind: Kind| matches!(kind, Kind::Is(role) if role.is_place() || role == Role::Ballot);
    match sample.columns.iter().position(|column| is_published(column.kind) && column.mostly(is_address)) {
        Some(at) => Err(asked.ask(
            say!("Column {} names voters, and a result must not tell how somebody voted.", at + 1),
            [say!("--column voter={}    finds who answered twice, and names nobody", at + 1)],
        )),
        None => Ok(()),
    }
}

/// Files whose rows the scanner may group.
struct Grouping<'g> {
    heads: &'g [Head],
    sample: &'g Sample<'g>,
    guess: Option<&'g Guess>,
    records: Option<Described>,
}

impl Grouping<'_> {
    /// Their columns; nothing where the rows are no ballots that name or mark their choice.
    fn of(self, asking: &Asking, asked: &Asked) -> Result<Option<Files>, Stop> {
        let (sample, headers) = (self.sample, &self.heads[0].headers);
        let (rows, is_whole) = self.rows()?;
        let Some(told) = self.told(&rows, asking)? else { return Ok(None) };
        let hints = self.hints();
        let voter = sample.compared();
        let are_ballots = self.guess.is_some() || asked.insists;
        let first =
            Beginning { headers, hints: &hints, told: &told, rows: &rows, whole: is_whole, voter: &voter, are_ballots };
        let lacks_votes = !asking.insists && list_ballots_alone(headers.iter().map(String::as_str));
        let is_export = self.records.is_some_and(|records| first.is_export(&records, asking.insists || are_ballots));
        let Some(serial) = first.serial(asking).filter(|_| !(rows.is_empty() || lacks_votes || is_export)) else {
            return Ok(None);
        };
        let voters = Voters::of(sample, voter, sample.weight(), asked)?;
        Ok(Some(Files { headers: headers.clone(), hints, told, serial, voters, rows, is_whole, ..Files::default() }))
    }

    fn rows(&self) -> Result<(Vec<Vec<String>>, bool), Error> {
        let (mut rows, mut whole) = (Vec::new(), true);
        for head in self.heads {
            whole &= rows.len() < GROUPED;
            if whole {
                let (more, all) = head.sample()?;
                rows.extend(more);
                whole = all;
            }
        }
        Ok((rows, whole))
    }

    /// The role of each column before its groups are known.
    fn hints(&self) -> Vec<Option<Role>> {
        let (personal, weight) = (self.sample.personal(), self.sample.weight());
        let exported =
            self.records.iter().filter(|records| records.system == System::Ess).flat_map(|records| &records.contests);
        let asked = self.guess.and_then(|guess| match &guess.form.questions[..] {
            [only] if only.columns.len() == 1 => Some(only.columns[0].0),
            _ => None,
        });
        let role = |(at, header): (usize, &String)| match Role::of_header(header) {
            _ if personal.contains(&at) => Some(Role::Voter),
            _ if weight == Some(at) => Some(Role::Weight),
            known @ Some(Role::Status) => known,
            _ if self.sample.columns.get(at).is_some_and(Column::says_which_are_invalid) => Some(Role::Status),
            _ if self.sample.columns.get(at).is_some_and(Column::says_which_rows_count) => Some(Role::Beside),
            _ if exported.clone().any(|contest| contest.name == *header) => Some(Role::Choice),
            None if header.contains(['№', '#']) => Some(Role::RowNumber),
            None if asked == Some(at) => Some(Role::Choice),
            known => known,
        };
        self.heads[0].headers.iter().enumerate().map(role).chain([None; 2]).collect()
    }

    /// The role that a person gives each column; nothing where one is none that such ballots have.
    fn told(&self, rows: &[Vec<String>], asking: &Asking) -> Result<Option<Vec<Option<Role>>>, Stop> {
        let (header, width) = (self.sample.header, self.heads[0].headers.len());
        let mut all: Vec<Option<Role>> = vec![None; width + 2];
        let holds_marks = |at: &usize| {
            *at < width && 10 * rows.iter().filter(|row| is_marked(&row[*at]).is_none()).count() <= rows.len()
        };
        let is_text = |at: &usize| *at < width && rows.iter().any(|row| row[*at].contains(char::is_alphabetic));
        for given in asking.choices.told() {
            let Ok(Told { role, columns }) = columns_of(given, header) else { continue };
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
                    // A constituency or region may be a part of the station's name, and ballots may be numbered within any place.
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
