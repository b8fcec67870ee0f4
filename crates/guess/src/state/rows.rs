//! Applies `--only`, `--skip`, `--same` and `--invalid` to a table before it is read.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::ask::error::refused;
use saylau_draft::ask::{Argument, DraftError};
use saylau_draft::request::filters::leaves_out;
use saylau_draft::request::{DraftChoices, DraftKind, Hints, Request, RowFilter};
use saylau_draft::source::{File, sheets};
use saylau_draft::words::choices::{AGAINST_ALL, counts_invalid, is_no_vote};
use saylau_draft::words::wording::value_counts;
use saylau_draft::words::{answer, has, sanitized};
use saylau_reading::column::{Column, Groups, Kind};
use saylau_reading::words::{self, Header, key};
use saylau_reading::{Grid, Table};
use saylau_statement::compile::RowMarkers;
use saylau_statement::{DraftRule, Paper, Role};
use saylau_tally::count::Account;
use saylau_tally::message::{Message, say};

use super::columns::{self, AssignedRole, role_of};
use super::{MAX_ROWS, OpenTable};
use crate::state::headers::sole_candidate;

/// The most line numbers listed for the rows that a filter leaves out.
const MAX_LISTED_LINES: usize = 10;

/// The user's options on rows and names: `--only`, `--skip`, `--same`, `--invalid` and `--candidates`.
#[derive(Clone, Copy, Default)]
pub struct RowOptions<'s> {
    pub filters: &'s [RowFilter],
    pub same: &'s [(String, String)],
    pub invalid: &'s [String],
    pub paper: Option<&'s Paper>,
    /// The only sheet that is opened, by `--sheet`.
    pub sheet: Option<&'s str>,
    /// The names of the files that raise no question, so that `--reading` is not meant for them.
    pub clear: &'s [String],
}

/// The effects of the row and name options on one table.
#[derive(Default)]
pub struct RowOptionEffects {
    /// The zero-based indices of the columns that filters refer to.
    pub filtered: Vec<usize>,
    /// The cell values that identify the excluded rows. `left_out` has the messages about those rows.
    pub skipped: RowMarkers,
    pub left_out: Vec<Message>,
    /// The options that matched something in the table, as typed.
    met: BTreeSet<Argument>,
    /// For each filter that matched no row, the values that its column has.
    unmet: BTreeMap<Argument, Message>,
}

impl RowOptionEffects {
    pub(super) fn skip_table(&mut self, filter: &RowFilter) {
        self.met.insert(filter.option());
        self.left_out.extend(filter.is_said().then(|| sanitized(&say!("{} leaves out this table.", filter.option()))));
    }

    /// Accepts a `--skip` for a row that gives the table no votes anyway, such as a signature.
    pub(super) fn skip_idle_row(&mut self, (label, option): &(String, Argument), table: &Table) {
        let is_part =
            |text: &str| text.contains(char::is_alphabetic) && (label.starts_with(text) || text.starts_with(label));
        let is_used = |column: &Column| {
            let is_counted =
                column.kind == Kind::Figure && column.account.is_none_or(|line| line == words::Account::Invalid);
            (is_counted && is_part(&column.name)) || column.texts.iter().any(|text| is_part(text))
        };
        if !self.has_met(option) && !table.columns.iter().any(is_used) {
            self.met.insert(option.clone());
            self.left_out.push(sanitized(&say!("{option} changes nothing: this row holds no votes.")));
        }
    }

    pub fn has_met(&self, option: &Argument) -> bool {
        self.met.contains(option)
    }

    /// Whether `--same X=X` says that a place stands for itself.
    pub fn confirms(&self, label: &str) -> bool {
        !self.met.is_empty() && self.met.contains(&Argument::same(label, label))
    }
}

/// A copy of `hints` with `spellings` added as `--same` pairs. Existing pairs that point to one of those spellings are
/// redirected to its name.
pub fn with_spellings(hints: &Hints, spellings: &BTreeMap<String, String>) -> Hints {
    let mut hints = hints.clone();
    for (_, name) in &mut hints.same {
        *name = spellings.get(name).unwrap_or(name).clone();
    }
    hints.same.extend(spellings.clone());
    hints
}

pub fn cells(column: &Column) -> Vec<&str> {
    (0..column.cells.len()).map(|row| column.text(row)).collect()
}

/// The distinct values of a column, each with its row count.
pub fn values(column: &Column) -> Vec<(&str, u64)> {
    let mut rows = vec![0; column.texts.len()];
    for cell in &column.cells {
        rows[*cell as usize] += 1;
    }
    column.texts.iter().map(|text| &**text).zip(rows).filter(|(_, rows)| *rows > 0).collect()
}

impl<'s> RowOptions<'s> {
    pub fn from_request(request: &Request<'s>) -> Self {
        let Request { filters, hints, look, .. } = request;
        Self { filters, same: &hints.same, invalid: &hints.invalid, paper: None, sheet: look.sheet, clear: &[] }
    }

    /// The `choices` that hold for the file of this `name`.
    pub(crate) fn choices_for<'c>(self, name: &str, choices: &'c DraftChoices) -> Cow<'c, DraftChoices> {
        if self.clear.iter().any(|clear| clear == name) {
            Cow::Owned(DraftChoices { reading: None, ..choices.clone() })
        } else {
            Cow::Borrowed(choices)
        }
    }

    /// Removes the rows that `--only` and `--skip` exclude, and records the effects in `applied`.
    pub(crate) fn filtered(self, table: Table, applied: &mut RowOptionEffects) -> Table {
        let names: Vec<[&str; 2]> = table.columns.iter().map(|column| [column.name.as_str(); 2]).collect();
        let mut of_columns: BTreeMap<usize, Vec<&RowFilter>> = BTreeMap::new();
        for (at, filter) in self.filters.iter().filter_map(|filter| Some((filter.find(&names)?, filter))) {
            of_columns.entry(at).or_default().push(filter);
        }
        if of_columns.is_empty() {
            return table;
        }
        let mut rows: Vec<usize> = (0..table.rows()).collect();
        for (at, filters) in of_columns {
            let (column, values) = (&table.columns[at], values(&table.columns[at]));
            for filter in &filters {
                if values.iter().any(|(value, _)| filter.fits(value)) {
                    applied.met.insert(filter.option());
                } else {
                    applied.unmet.insert(filter.option(), value_counts(&values));
                }
            }
            let is_out: Vec<bool> = column.texts.iter().map(|text| leaves_out(&filters, text)).collect();
            let out: Vec<usize>;
            (out, rows) = rows.into_iter().partition(|row| is_out[column.cells[*row] as usize]);
            applied.filtered.push(at);
            if !out.is_empty() {
                applied.skipped.insert(at + 1, out.iter().map(|row| column.text(*row).to_owned()).collect());
                applied
                    .left_out
                    .extend(filters.iter().any(|filter| filter.is_said()).then(|| left_out(&table, &filters, &out)));
            }
        }
        table.of_rows(&rows)
    }

    /// The labels of the rows of a sheet that `--skip` names, each with its option.
    pub(super) fn skipped_labels(self, grid: &Grid) -> Vec<(String, Argument)> {
        let is_searched = !self.filters.is_empty() && grid.lines().len() <= MAX_ROWS;
        let rows = is_searched.then(|| grid.lines()).into_iter().flatten();
        let labels = rows.filter_map(|(_, cells)| cells.into_iter().find(|cell| cell.contains(char::is_alphabetic)));
        let skip = |label: &str| self.filters.iter().find(|filter| !filter.is_only() && filter.fits(label));
        labels.filter_map(|label| Some((label.to_owned(), skip(label)?.option()))).collect()
    }

    /// If `--invalid` names numeric columns, adds the equivalent `--column invalid=…` to `given`, including the columns
    /// that are headed as invalid ballots.
    pub(crate) fn invalid_columns(self, table: &Table, given: &mut Vec<AssignedRole>) {
        let signs = Signs::of(table, self.invalid.iter());
        let is_free = |column: &&Column| column.kind == Kind::Figure && role_of(given, column.at).is_none();
        let is_named =
            |column: &Column| self.invalid.iter().any(|name| signs.keys(&column.name).contains(&signs.key(name)));
        let free = || table.columns.iter().filter(is_free);
        if free().any(is_named) {
            let role = Role::Account(Account::Invalid);
            let is_invalid = |column: &&Column| {
                // A reason may follow, as in `Void for uncertainty`.
                let reason = column.name.split_once(' ').filter(|(word, _)| counts_invalid(word));
                is_named(column)
                    || counts_invalid(&column.name)
                    || reason.is_some_and(|(_, reason)| {
                        reason.contains(' ')
                            && !has(reason, "void")
                            && reason.chars().all(|sign| sign.is_lowercase() || sign == ' ')
                    })
            };
            let columns = free().filter(is_invalid).map(|column| column.at).chain(columns::columns(given, role));
            given.push(AssignedRole::new(role, columns.collect()));
        }
    }

    /// Applies `--same` and `--invalid` to the cells and headers of a table.
    pub(crate) fn rename(self, table: &mut Table, choices: &DraftChoices, applied: &mut RowOptionEffects) {
        let written = self.invalid.iter().chain(self.same.iter().map(|(written, _)| written));
        let signs = Signs::of(table, written.clone());
        // A target name also maps to itself, unless another `--same` renames it.
        let names = self.same.iter().map(|(_, name)| (key(name), name));
        let meant: BTreeMap<String, &String> =
            names.chain(self.same.iter().map(|(written, name)| (signs.key(written), name))).collect();
        let meant = |text: &str| signs.keys(text).iter().find_map(|key| meant.get(key)).map(|name| (*name).clone());
        let invalid: BTreeSet<String> = self.invalid.iter().map(|name| signs.key(name)).collect();
        // The table has joined `Elm?` with `Elm`, under the spelling that comes first.
        let joined: BTreeSet<String> = written
            .map(|name| signs.keys(name))
            .filter(|[own, bare]| own != bare && !bare.is_empty())
            .map(|[_, bare]| bare)
            .collect();
        let parted = |text: &str| match signs.keys(text) {
            [_, bare] if !joined.contains(&bare) => meant(text),
            [own, _] if invalid.contains(&own) => Some("spoilt".to_owned()),
            _ => meant(text).or_else(|| Some(text.to_owned())),
        };
        let has_people = table.headed(Header::Choice).next().is_some();
        let has_votes = choices.decides() && table.headed(Header::Votes).next().is_some();
        for column in &mut table.columns {
            let chooses = match column.header {
                Some(Header::Party | Header::List) => !has_people || column.kind == Kind::Text,
                header => header == Some(Header::Choice),
            };
            // A few numbered constituencies may be written `No. 1`.
            let is_respelt = |text: &str| text.parse::<u64>().is_err() && meant(text).is_some();
            let has_titles = !self.same.is_empty()
                && column.header == Some(Header::Contest)
                && column.texts.iter().any(|text| is_respelt(text));
            let has_names = chooses || column.kind == Kind::Text || has_titles;
            if !self.same.is_empty() || !invalid.is_empty() {
                self.record_matches(column, has_names, signs, applied);
                if has_names {
                    column.rename(parted);
                } else if let Some(name) = meant(&column.name) {
                    column.rename_header(name);
                }
            }
            let has_lines = chooses || (has_names && column.header.is_none() && has_votes && !has_people);
            if has_lines || (has_names && !invalid.is_empty()) {
                let is_line = |text: &str| has_lines && words::account(text).is_none() && counts_invalid(text);
                let no_votes = self.no_votes(
                    column
                        .texts
                        .iter()
                        .map(AsRef::as_ref)
                        .filter(|_| chooses && (column.header == Some(Header::Choice) || !has_people)),
                    choices,
                );
                column.spoil(|text| {
                    is_line(text)
                        || no_votes.contains(text)
                        || (!invalid.is_empty() && signs.keys(text).iter().any(|key| invalid.contains(key)))
                });
            }
        }
    }

    /// Whether the ballot paper or `--same` says what a name is.
    pub(super) fn states(self, name: &str) -> bool {
        self.paper.is_some_and(|paper| paper.has(name))
            || self.same.iter().any(|(written, _)| key(written) == key(name))
    }

    /// Whether any of them speaks of this cell.
    pub(super) fn mentions(self, cell: &str) -> bool {
        self.states(cell)
            || self.invalid.iter().chain(self.filters.iter().map(|filter| &filter.value)).any(|own| own == cell)
    }

    /// Those of `names` that stand for ballots without a vote, as they do on ballots. Beside a yes they are an answer.
    pub(crate) fn no_votes<'n>(
        self,
        mut names: impl Iterator<Item = &'n str> + Clone,
        choices: &DraftChoices,
    ) -> BTreeSet<String> {
        let found: BTreeSet<String> = names
            .clone()
            .filter(|name| choices.decides() && !choices.answers() && is_no_vote(name) && !self.states(name))
            .map(str::to_owned)
            .collect();
        if found.is_empty() || names.any(|name| answer(name) == Some(true)) { BTreeSet::new() } else { found }
    }

    /// Where a table has the votes for and against one candidate in two columns, heads these with that name and
    /// "against all". Counting only the first would elect whoever stands alone.
    pub(crate) fn for_and_against(self, table: &mut Table, given: &mut Vec<AssignedRole>, choices: &DraftChoices) {
        let headed = |is_yes| {
            table
                .of_kind(Kind::Figure)
                .filter(|column| answer(&column.name) == Some(is_yes))
                .map(|column| column.at)
                .collect::<Vec<_>>()
        };
        let elects =
            (choices.kind != DraftKind::Custom && !choices.answers()) || choices.rule == Some(DraftRule::Majority);
        if self.same.is_empty()
            && !choices.describe_votes()
            && choices.reading.is_none()
            && let Some((at, name)) = sole_candidate(table)
            && let (&[yes], &[ref numbers @ .., no]) = (&headed(true)[..], &headed(false)[..])
            // A first `No.` numbers the rows.
            && numbers.iter().all(|numbers| *numbers < at.min(yes))
            && let is_explained = role_of(given, no).is_some()
            && (elects || (is_explained && choices.decides() && !choices.answers()))
        {
            let mut options = vec![(yes, name)];
            options.extend((!is_explained).then(|| (no, AGAINST_ALL.to_owned())));
            let columns = options.iter().map(|(at, _)| *at).collect();
            given.extend([AssignedRole::new(Role::Option, columns), AssignedRole::new(Role::Beside, vec![at])]);
            for (at, name) in options {
                table.notes.push(say!("“{written}” is counted as “{name}”.", written = table.columns[at].name));
                table.columns[at].rename_header(name);
            }
        }
    }

    /// Records in `applied` which `--same` and `--invalid` options match `column`. `--same X=X` may also match a
    /// station number.
    fn record_matches(self, column: &Column, has_names: bool, signs: Signs, applied: &mut RowOptionEffects) {
        let cells: BTreeSet<String> = column.texts.iter().flat_map(|text| signs.keys(text)).collect();
        let has = |name: &str| {
            if has_names {
                cells.contains(&signs.key(name))
            } else {
                signs.keys(&column.name).contains(&signs.key(name))
            }
        };
        let same =
            self.same.iter().filter(|(written, name)| has(written) || (written == name && cells.contains(&key(name))));
        applied.met.extend(same.map(|(written, name)| Argument::same(written, name)));
        applied.met.extend(self.invalid.iter().filter(|name| has(name)).map(|name| Argument::invalid(name)));
    }

    /// Fails if an option matched nothing in these tables, or if a filter was given for a table too long for memory.
    pub fn ensure_matched(self, tables: &[&OpenTable]) -> Result<(), DraftError> {
        let is_met = |option: &Argument| tables.iter().any(|open| open.applied.met.contains(option));
        let files = || tables.iter().flat_map(|open| &open.files);
        // Beside other files, a workbook is read by one sheet.
        let is_unread = |filter: &RowFilter| {
            !files().filter_map(File::sheet).any(|sheet| filter.skips_sheet(sheet))
                && files()
                    .filter(|file| file.worksheet().is_some())
                    .flat_map(|file| sheets(&file.path, &file.wanted))
                    .any(|sheet| filter.skips_sheet(&sheet))
        };
        let is_obeyed =
            |filter: &RowFilter| self.sheet.is_some_and(|sheet| filter.skips_other_sheet(sheet)) || is_unread(filter);
        if let Some(filter) = self.filters.iter().find(|filter| !is_met(&filter.option()) && !is_obeyed(filter)) {
            return Err(filter.unmet(tables.iter().find_map(|open| open.applied.unmet.get(&filter.option()))));
        }
        if let Some(filter) = self.filters.first().filter(|_| !tables.iter().all(|open| open.is_whole())) {
            let why = say!(
                "the table is too long to be held in memory; choose its rows by `keep` or `drop`, as docs/guides/describing.md shows"
            );
            return Err(refused(&filter.option().to_string(), why));
        }
        let same = self.same.iter().map(|(written, name)| Argument::same(written, name));
        let unmet = same.chain(self.invalid.iter().map(|name| Argument::invalid(name))).find(|option| !is_met(option));
        unmet.map_or(Ok(()), |option| {
            Err(DraftError::Unmet { option, why: say!("no row and no column of these tables has this name") })
        })
    }
}

/// The signs with which a teller sets doubtful votes apart, so that an option for `Elm?` does not hold for `Elm`.
#[derive(Clone, Copy)]
struct Signs(&'static [char]);

impl Signs {
    /// A star or brackets may also be the habit of one place. They set votes apart unless that could be so.
    fn of<'n>(table: &Table, mut named: impl Iterator<Item = &'n String>) -> Self {
        if named.next().is_none() {
            return Self(&[]);
        }
        let has_sign = |text: &str| text.contains('*') || text.starts_with('(');
        let has_habit = |names: &Column| {
            names.kind == Kind::Text && names.texts.iter().any(|text| has_sign(text)) && {
                let places = Groups::by(&Vec::from_iter(&table.columns[..names.at]), table.rows());
                let mut spellings = BTreeMap::new();
                (0..table.rows()).all(|row| {
                    let ((file, _), is_signed) = (table.place(table.lines[row]), has_sign(names.text(row)));
                    *spellings.entry((file, places.of[row], names.name_code(row))).or_insert(is_signed) == is_signed
                }) && (table.files.len() > 1 || places.count() < table.rows())
            }
        };
        Self(if table.columns.iter().any(has_habit) { &['?'] } else { &['?', '*', '('] })
    }

    /// The key of a name in an option.
    fn key(self, name: &str) -> String {
        let [own, _] = self.keys(name);
        own
    }

    /// The keys by which an option may name a text, the closer one first.
    fn keys(self, text: &str) -> [String; 2] {
        let signs = text.match_indices(self.0).filter(|(at, sign)| *at == 0 || *sign != "(");
        let bare = key(text);
        [signs.fold(bare.clone(), |key, (_, sign)| key + sign), bare]
    }
}

fn left_out(table: &Table, filters: &[&RowFilter], rows: &[usize]) -> Message {
    let place = |row: &usize| match table.place(table.lines[*row]) {
        (file, line) if table.files.len() > 1 => format!("{}:{line}", table.files[file].name),
        (_, line) => line.to_string(),
    };
    let lines: Vec<String> = rows
        .iter()
        .take(MAX_LISTED_LINES)
        .map(place)
        .chain((rows.len() > MAX_LISTED_LINES).then(|| "…".to_owned()))
        .collect();
    let options: Vec<Argument> = filters.iter().map(|filter| filter.option()).collect();
    let (options, lines, rows, all) = (Argument::typed(&options), lines.join(", "), rows.len(), table.rows());
    sanitized(&if table.turned {
        say!("{options} leaves out {rows} of {all} {all|column|columns} ({lines}).")
    } else {
        say!("{options} leaves out {rows} of {all} {all|row|rows} ({rows|line|lines} {lines}).")
    })
}
