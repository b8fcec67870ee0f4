//! Describes each part of a contest as a `[[source]]` of `election.toml`.

use std::collections::{BTreeMap, BTreeSet};
use std::ptr::from_ref;

use saylau_manifest::SourceFlags;
use saylau_manifest::manifest::{
    Answers, Cells, Choice, ColumnName, DelimiterFormat, EmptyVotes, FileCell, Keep, Lines, MarkCells, Marked,
    NoChoice, NumbersFormat, OneOrMany, Position, Purpose, RulesFormat, SkipFormat, SourceFormat, Spanned, Spellings,
    TotalsFormat, ValueKind, VersionsFormat, WithoutContest, unspanned,
};
use saylau_sources::form::Times;
use saylau_tally::count::Account;

use super::contests::{Contest, Part};
use super::manifest::id;
use super::paper::Meaning;
use super::{ReadOptions, Request, Role, accounts, group_by, roll_calls};
use crate::dictionary::cells::{is_nothing, mark};
use crate::dictionary::names::is_mixed_case;
use crate::dictionary::words;
use crate::questions::figures::{DAY_FIRST, MONTH_FIRST};
use crate::table::{RowKind, Shape, Table, ballots};

/// Returns the sources of all contests. Parts that differ only in their file share one, as do the motions of a roll call.
pub(crate) fn all(contests: &[Contest], request: &Request) -> Vec<SourceFormat> {
    let parts =
        || contests.iter().enumerate().flat_map(|(index, contest)| contest.parts.iter().map(move |part| (index, part)));
    let decimals = weight_decimals(parts().map(|(_, part)| part.table), request).unwrap_or(0);
    let names = |contest: &Contest<'_>| contest.papers.iter().flat_map(|paper| paper.names.clone()).collect();
    let shared: Vec<(BTreeSet<String>, bool)> =
        contests.iter().map(|contest| (names(contest), contest.parts.iter().any(Part::contains_ballots))).collect();
    let source = |index: usize, part, files| {
        let (listed, has_ballots) = &shared[index];
        Source { contest: &contests[index], listed, has_ballots: *has_ballots, part, request, files, decimals }.format()
    };
    let (mut sources, mut merged) = (Vec::new(), BTreeSet::new());
    // The sources of late files are adapted to the election contest by contest.
    let is_new = request.known.is_empty() && !request.is_paper_of_first_round;
    for own in group_by(parts().filter(|(_, part)| is_new && part.contains_ballots()), |(_, part)| from_ref(part.table))
    {
        let each = own.iter().map(|(index, part)| source(*index, part, vec![part.table.stored_name.clone()]));
        if let Some(source) = roll_calls::merge(&own.iter().map(|(_, part)| *part).collect::<Vec<_>>(), each) {
            merged.insert(from_ref(own[0].1.table));
            sources.push(source);
        }
    }
    for (index, contest) in contests.iter().enumerate() {
        let parts = contest.parts.iter().filter(|part| !merged.contains(&from_ref(part.table)));
        for parts in group_by(parts, |&part| source(index, part, vec![String::new()]).to_inline_toml()) {
            sources.push(source(index, parts[0], parts.iter().map(|part| part.table.stored_name.clone()).collect()));
        }
    }
    sources
}

/// Returns the decimal places in which all weights of the election are counted, if `tables` have weights.
pub(super) fn weight_decimals<'t>(tables: impl IntoIterator<Item = &'t Table>, request: &Request) -> Option<u8> {
    tables.into_iter().filter_map(|table| Some(ballots::weight(table)?.decimals.max(request.min_decimals))).max()
}

/// Returns `true` if the rows with one ballot number or voter are one ballot. A row of a form is a whole ballot.
pub(super) fn has_row_for_each_mark(Part { table, vote, .. }: &Part, contest: &Contest) -> bool {
    let question = &vote.question;
    let has_one_name =
        question.separator.is_none() && question.holds == ValueKind::Names && question.columns.len() == 1;
    let has_several = contest.terms.choices.has_several_votes() && vote.is_only && table.form.is_none();
    table.identifies_ballots() && (question.rank.is_some() || (has_several && has_one_name))
}

struct Source<'a> {
    contest: &'a Contest<'a>,
    /// The names on the contest's ballot papers.
    listed: &'a BTreeSet<String>,
    /// Whether any part of the contest has ballots.
    has_ballots: bool,
    part: &'a Part<'a>,
    request: &'a Request<'a>,
    files: Vec<String>,
    /// The decimal places in which all weights of the election are counted.
    decimals: u8,
}

pub(super) fn many<T>(values: impl IntoIterator<Item = T>) -> Option<OneOrMany<T>> {
    Some(values.into_iter().collect::<OneOrMany<T>>()).filter(|values| !values.0.is_empty())
}

/// Refers to a column by its header if that is plain and unique, and else by its position.
fn column_name(table: &Table, column: usize) -> ColumnName {
    match column.checked_sub(table.width()) {
        Some(0) if table.is_one_of_sheets => return ColumnName::File(FileCell::SHEET),
        Some(0) => return ColumnName::File(FileCell::NAME),
        Some(_) => return ColumnName::File(FileCell::FOLDER),
        None => {}
    }
    let header = &table.headers[column];
    let is_plain = table.head.header.len() == 1
        && header.starts_with(char::is_alphabetic)
        && header.chars().count() <= 40
        && *header == id(header).trim_end_matches(" (option)")
        && !header.contains(['*', '\u{fffd}'])
        && table.head.header[0].cell(column) == header
        && table.with_same_header(column) == (column, column);
    if is_plain && table.not_ballots.is_empty() {
        ColumnName::Header(header.clone())
    } else {
        ColumnName::Position(column + 1)
    }
}

/// Sets the keys that all layouts of ballots have.
macro_rules! ballot_source {
    ($source:expr, $layout:ident, $name:expr) => {{
        let (Source { contest, part, .. }, table) = ($source, $source.part.table);
        let (head, name) = (&table.head, $name);
        let mut format = $layout::new($source.files.clone());
        (format.encoding, format.member, format.sheet) =
            (head.opening.encoding, head.opening.member.clone(), head.opening.sheet.clone());
        format.delimiter = DelimiterFormat::from_byte(head.opening.delimiter).unwrap_or_default();
        format.skip_rows = Some(head.titles.len() as u64).filter(|rows| *rows > 0);
        format.header_rows = Some(head.header.len() as u64).filter(|rows| *rows != 1);
        format.contest = Some(unspanned(contest.id.clone()));
        format.min_cells = Some(ballots::min_cells(table));
        format.places = contest.spellings.clone();
        let (skipped, selected) = $source.selection();
        format.skip = skip_rules(&skipped, &name);
        format.only = rules(&selected, &name);
        let number = table.column(Role::Ballot);
        format.number_optional =
            number.is_some_and(|column| table.values(column).iter().any(|value| value.text.is_empty()));
        let columns = format.columns.get_mut();
        columns.station = many(part.station.iter().copied().map(&name));
        columns.region = $source.region().map(|column| unspanned(name(column)));
        columns.constituency = part.constituency.map(|column| unspanned(name(column)));
        columns.ballot = number.map(|column| unspanned(name(column)));
        if number.is_some() {
            columns.ballot_within = many(part.within.iter().copied().map(&name));
        }
        format
    }};
}

type CellsByColumn = BTreeMap<usize, Vec<String>>;

pub(super) fn skip_rules(cells: &CellsByColumn, name: &dyn Fn(usize) -> ColumnName) -> Vec<Spanned<SkipFormat>> {
    let rule = |column, equals, empty| {
        unspanned(SkipFormat { column: unspanned(name(column)), equals, starts_with: None, empty })
    };
    let mut rules = Vec::new();
    for (&column, cells) in cells {
        rules.extend(cells.iter().any(String::is_empty).then(|| rule(column, None, Some(true))));
        rules.extend(
            many(cells.iter().filter(|cell| !cell.is_empty()).cloned()).map(|cells| rule(column, Some(cells), None)),
        );
    }
    rules
}

pub(super) fn rules(cells: &CellsByColumn, name: &dyn Fn(usize) -> ColumnName) -> RulesFormat {
    let key = |column: usize| match name(column) {
        ColumnName::Header(header) => header,
        _ => (column + 1).to_string(),
    };
    cells.iter().map(|(column, cells)| (unspanned(key(*column)), cells.iter().cloned().collect())).collect()
}

impl Source<'_> {
    fn format(&self) -> SourceFormat {
        let (table, question) = (self.part.table, &self.part.vote.question);
        let has_one_vote = self.contest.terms.choices.votes_each.is_none_or(|each| each == 1);
        let needs_form = table.has(Role::Voter)
            || table.has(Role::Weight)
            || self.part.is_spoilt
            || self.request.reading.keep.is_some()
            || question.is_ranked()
            || !table.not_ballots.is_empty()
            || question.written_in.is_some()
            || self.part.labels.values().any(|(meaning, _)| *meaning == Meaning::Absent)
            || table.head.header.len() > 1
            || self.has_two_kinds_of_blank()
            || has_row_for_each_mark(self.part, self.contest);
        let are_options = self.part.labels.values().all(|(meaning, _)| matches!(meaning, Meaning::Option(_)));
        match (table.shape, question.holds, &question.columns[..]) {
            (Some(Shape::Long | Shape::Wide), ..) => SourceFormat::Totals(Box::new(unspanned(self.totals()))),
            (_, ValueKind::Names, [_]) if !needs_form && (has_one_vote || question.separator.is_none()) => {
                SourceFormat::Choice(Box::new(unspanned(self.choice())))
            }
            (_, ValueKind::Marks, _) if !needs_form && are_options => {
                SourceFormat::Marks(Box::new(unspanned(self.marks())))
            }
            _ => SourceFormat::Form(Box::new(unspanned(self.form()))),
        }
    }

    /// Returns the labels of blank ballots: those that say that the voter abstains, and the others.
    fn blank_labels(&self) -> (Vec<String>, Vec<String>) {
        self.account_labels(Account::Blank).into_iter().partition(|label| words::is(label, "abstention"))
    }

    /// Returns `true` if some voters abstain and others leave their ballot blank.
    fn has_two_kinds_of_blank(&self) -> bool {
        let (abstained, blank) = self.blank_labels();
        let has_empty = || self.part.vote.columns().into_iter().any(|column| self.part.table.has_empty(column));
        self.part.contains_ballots() && !abstained.is_empty() && (!blank.is_empty() || has_empty())
    }

    /// Returns the cells of the rows that are not counted at all, and those that select the rows of this part.
    fn selection(&self) -> (CellsByColumn, CellsByColumn) {
        let (table, part) = (self.part.table, self.part);
        let (mut skipped, mut selected) = (table.dropped.clone(), part.selection.clone());
        selected.retain(|_, _| part.rows.len() < table.counted.len());
        if let [column] = &table.columns(Role::Contest)[..]
            && self.request.reading.contest.is_some()
        {
            let own = selected.remove(column).unwrap_or_default();
            let others = table
                .values(*column)
                .into_iter()
                .map(|value| value.text.into_owned())
                .filter(|cell| !own.is_empty() && !own.contains(cell));
            others.for_each(|cell| skipped.entry(*column).or_default().push(cell));
        }
        (skipped, selected)
    }

    fn region(&self) -> Option<usize> {
        let table = self.part.table;
        table.column(Role::Region).filter(|column| {
            !table.has_empty(*column) || self.part.rows.iter().all(|row| !table.cell(row, *column).is_empty())
        })
    }

    /// Returns the labels that stand for an account.
    fn account_labels(&self, account: Account) -> Vec<String> {
        self.part.labels_for(Meaning::Account(account)).cloned().collect()
    }

    /// Returns the identifier of the option that a label stands for, if it is on a ballot paper.
    fn option_id(&self, label: usize) -> Option<String> {
        self.part.name(label).filter(|name| self.listed.contains(*name)).map(id)
    }

    /// Returns the labels that are not written as the identifier of their option.
    fn spellings(&self) -> Spellings {
        let spelling = |label: &usize| {
            let (written, name) = (&self.part.vote.labels[*label], self.option_id(*label)?);
            (*written != name).then(|| (unspanned(written.clone()), unspanned(name)))
        };
        let padded = self
            .part
            .vote
            .columns()
            .into_iter()
            .flat_map(|column| self.part.table.rows.columns[column].padded.iter())
            .filter_map(|cell| {
                let label = self.part.vote.labels.iter().position(|label| label == cell.trim())?;
                Some((unspanned(cell.clone()), unspanned(self.option_id(label)?)))
            });
        let padded = self.part.contains_ballots().then_some(padded).into_iter().flatten();
        self.part.labels.keys().filter_map(spelling).chain(padded).collect()
    }

    fn choice(&self) -> Choice {
        let (table, question) = (self.part.table, &self.part.vote.question);
        let name = |column| column_name(table, column);
        let mut format = ballot_source!(self, Choice, name);
        let column = question.columns[0].0;
        let [mut blank, mut invalid, mut overvoted] =
            [Account::Blank, Account::Invalid, Account::Overvoted].map(|account| self.account_labels(account));
        if self.request.reading.is_empty_invalid() { &mut invalid } else { &mut blank }.insert(0, String::new());
        let cells = table.values(column).into_iter().map(|value| value.text.into_owned());
        let several = cells.filter(|cell| !cell.is_empty() && question.names(cell) != [(0, cell.as_str())]);
        overvoted.extend(several);
        // Rows that are added to the file later may have the documented word.
        if [&blank, &invalid, &overvoted, &self.part.vote.labels].into_iter().flatten().all(|cell| cell != "invalid") {
            invalid.push("invalid".to_owned());
        }
        let marks = NoChoice {
            blank: Some(blank),
            invalid: Some(invalid),
            overvoted: Some(overvoted),
            separator: Some(String::new()),
        };
        (format.trim, format.choices, format.marks) = (true, self.spellings(), Some(unspanned(marks)));
        format.columns.get_mut().choice = Some(unspanned(name(column)));
        format
    }

    /// Returns the cells of the columns of marks that mark, or that do not.
    fn mark_cells(&self, is_marked: bool) -> Vec<String> {
        let values = self.part.vote.columns().into_iter().flat_map(|column| self.part.table.values(column));
        let usual = if is_marked { "1" } else { "" };
        let cells: BTreeSet<String> = values.map(|value| value.text.into_owned()).chain([usual.to_owned()]).collect();
        cells.into_iter().filter(|cell| mark(cell) == Some(is_marked)).collect()
    }

    fn marks(&self) -> Marked {
        let name = |column| column_name(self.part.table, column);
        let mut format = ballot_source!(self, Marked, name);
        format.options =
            Some(self.option_columns().map(|(id, column)| (unspanned(id), unspanned(name(column)))).collect());
        format.marks =
            Some(unspanned(MarkCells { marked: Some(self.mark_cells(true)), unmarked: Some(self.mark_cells(false)) }));
        format
    }

    /// Returns the identifier and the column of each option that heads one.
    fn option_columns(&self) -> impl Iterator<Item = (String, usize)> {
        let option = move |label: &usize| Some((self.option_id(*label)?, self.part.vote.column_of(*label)));
        self.part.labels.keys().filter_map(option)
    }

    fn form(&self) -> Answers {
        let (table, reading) = (self.part.table, self.request.reading);
        let name = |column: usize| {
            if column < table.width() { ColumnName::Position(column + 1) } else { column_name(table, column) }
        };
        let mut format = ballot_source!(self, Answers, name);
        let mut question = self.part.vote.question.clone();
        question.title.clone_from(&self.contest.id);
        let blank;
        (question.abstained, blank) = self.blank_labels();
        question.blank.extend(blank);
        question.invalid.extend(self.account_labels(Account::Invalid));
        question.overvoted.extend(self.account_labels(Account::Overvoted));
        question.absent.extend(self.part.labels_for(Meaning::Absent).cloned());
        if question.holds == ValueKind::Marks {
            let cells = [(true, "1"), (false, "0")].into_iter().flat_map(|(is_marked, number)| {
                self.mark_cells(is_marked).into_iter().map(move |cell| (cell, number.to_owned()))
            });
            question.same.extend(cells.filter(|(cell, number)| !cell.is_empty() && cell != number));
        }
        format.contests = [(unspanned(question.title.clone()), unspanned(self.contest.id.clone()))].into();
        (format.contest, format.revision, format.choices) =
            (None, Some(unspanned(SourceFlags::LATEST)), self.spellings());
        format.question = vec![unspanned(question)];
        format.not_ballots.clone_from(&table.not_ballots);
        format.weight =
            ballots::weight(table).map(|weight| saylau_sources::form::Weight { decimals: self.decimals, ..weight });

        // With one question, a row without an answer is a blank ballot anyway.
        let counts_blanks = self.request.needs_ballots() || reading.is_empty_invalid();
        format.without_contest = Some(if counts_blanks || self.part.vote.is_only {
            WithoutContest::Blank
        } else {
            WithoutContest::OtherPaper
        });
        let keep = if has_row_for_each_mark(self.part, self.contest) {
            Some(Keep::Together)
        } else {
            format.time = if table.keeps_one { times(table, reading) } else { None };
            reading.keep.map(|keep| if format.time.is_some() { keep } else { in_time(table, keep) })
        };
        let mut voter = table.columns(Role::Voter);
        if voter.is_empty() && keep.is_some() {
            // The rows of one ballot are in one station, and its number may recur in another.
            let within = if has_row_for_each_mark(self.part, self.contest) && self.part.within.is_empty() {
                &self.part.station
            } else {
                &self.part.within
            };
            voter.extend(
                within.iter().copied().filter(|column| *column < table.width()).chain(table.column(Role::Ballot)),
            );
        }
        format.distinct_numbers = table.has(Role::Voter) && table.has(Role::Ballot) && keep != Some(Keep::Together);
        format.keep = if voter.is_empty() { None } else { keep.map(unspanned) };
        format.time.take_if(|_| voter.is_empty());
        format.voter = voter.into_iter().map(Position).collect();
        format
    }

    fn totals(&self) -> TotalsFormat {
        let (Self { contest, part, .. }, table) = (self, self.part.table);
        let (head, name) = (&table.head, |column| column_name(table, column));
        let mut format = TotalsFormat::new(self.files.clone());
        (format.encoding, format.member, format.sheet) =
            (head.opening.encoding, head.opening.member.clone(), head.opening.sheet.clone());
        format.delimiter = DelimiterFormat::from_byte(head.opening.delimiter).unwrap_or_default();
        (format.contest, format.revision, format.turned) =
            (Some(unspanned(contest.id.clone())), Some(unspanned(2)), table.is_turned);
        if self.has_ballots {
            (format.purpose, format.revision) = (Purpose::Check, Some(unspanned(3)));
        }
        if head.header.last().is_some_and(|header| header.cells.len() < table.width()) {
            format.revision = Some(unspanned(SourceFlags::LATEST));
        }
        let (first, last) = head.header_lines().unwrap_or((0, 0));
        format.header = ((first, last) != (1, 1)).then_some(Lines { first, last });
        let starts_later = table.kinds.first() != Some(&RowKind::Counted)
            && table.rows.lines.get(0) < Some(head.data.0)
            || (last == 0 && !head.titles.is_empty());
        format.lines = (starts_later || table.last_line.is_some())
            .then(|| Lines { first: head.data.0, last: table.last_line.unwrap_or(u64::MAX) });
        let (dropped, selected) = self.selection();
        let mut totals = table.totals.clone();
        // A total of several contests or rounds is that of no source.
        for column in selected.keys() {
            totals.remove(column);
        }
        (format.drop, format.keep, format.total) =
            (rules(&dropped, &name), rules(&selected, &name), rules(&totals, &name));
        format.numbers = NumbersFormat::from_numbers(table.numbers);
        let cells = || {
            table.columns_where(Role::is_figure).into_iter().flat_map(|column| table.rows.columns[column].values.iter())
        };
        format.empty =
            many(cells().filter(|cell| !cell.is_empty() && is_nothing(cell)).cloned().collect::<BTreeSet<_>>());
        format.cells = if cells().any(|cell| cell.starts_with("=\"")) { Cells::FormulaText } else { Cells::Plain };
        format.empty_votes =
            Some(if self.request.reading.is_missing_zero { EmptyVotes::Zero } else { EmptyVotes::Ask });

        let mut figures: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        let mut used: BTreeSet<usize> =
            part.station.iter().copied().chain(part.constituency).chain(self.region()).collect();
        for column in table.columns_where(|role| matches!(role, Role::Account(_))) {
            figures.entry(table.roles[column].map_or("", Role::name).to_owned()).or_default().push(column);
        }
        let columns = format.columns.get_mut();
        if table.shape == Some(Shape::Wide) {
            self.option_columns().for_each(|(id, column)| figures.entry(id).or_default().push(column));
            for (label, (meaning, _)) in &part.labels {
                if let Meaning::Account(account) = meaning {
                    figures.entry(account.name().to_owned()).or_default().push(part.vote.column_of(*label));
                }
            }
        } else {
            let (choice, votes) = (part.vote.columns(), table.columns(Role::Votes));
            used.extend(choice.iter().chain(&votes));
            (columns.choice, columns.votes) = (many(choice.into_iter().map(name)), many(votes.into_iter().map(name)));
        }
        let versions = contest.versions.as_ref().zip(table.column(Role::Version));
        format.versions = versions.map(|(order, column)| unspanned(VersionsFormat::latest(name(column), order)));
        let parts = if table.are_rows_added { table.columns(Role::Option) } else { parts(table) };
        columns.parts = many(parts.into_iter().map(name));
        columns.merged = many(table.merged.iter().copied().map(name));
        columns.station = many(part.station.iter().copied().map(name));
        columns.region = self.region().map(|column| unspanned(name(column)));
        columns.constituency = part.constituency.map(|column| unspanned(name(column)));
        format.places = self
            .region()
            .filter(|column| Some(*column) != part.constituency)
            .map_or_default(|column| other_spellings(table, column));
        accounts::add_blank_to_invalid(table, &mut figures);
        let adds_outside = accounts::is_outside_on_top(part);
        if adds_outside {
            accounts::add_outside_to_issued(&mut figures);
        }
        used.extend(figures.values().flatten());
        format.not_votes =
            many((0..table.width()).filter(|column| !used.contains(column) && table.has_numbers(*column)).map(name));
        format.figures =
            figures.into_iter().map(|(id, columns)| (unspanned(id), columns.into_iter().map(name).collect())).collect();
        if table.shape == Some(Shape::Long) {
            format.choices = self.spellings();
            let has_invalid = !self.account_labels(Account::Invalid).is_empty();
            for (label, (meaning, _)) in &part.labels {
                let Meaning::Account(account) = meaning else { continue };
                // In a protocol, the invalid ballots include the blank ones. Here each has its own row.
                let label = &part.vote.labels[*label];
                let is_abstention = *account == Account::Blank && words::is(label, "abstention");
                format.invalid_excludes_blank |= has_invalid && is_abstention;
                let account = if has_invalid && !is_abstention && matches!(account, Account::Blank | Account::Overvoted)
                {
                    Account::Invalid
                } else if adds_outside && *account == Account::IssuedOutside {
                    Account::Issued
                } else {
                    *account
                };
                format.choices.extend(
                    (label != account.name()).then(|| (unspanned(label.clone()), unspanned(account.name().to_owned()))),
                );
            }
        }
        format
    }
}

/// Returns the columns in which the rows of one figure differ: the way of voting, and the candidate of a list.
pub(crate) fn parts(table: &Table) -> Vec<usize> {
    let is_part = |column: &usize| {
        let header = &table.headers[*column];
        let is_candidate = table.explained.contains(column) && words::header_role(header) == Some(Role::Choice);
        !table.has_numbers(*column) && table.filled(*column).len() > 1 && (is_candidate || words::has(header, "method"))
    };
    table.open_where(is_part)
}

/// Returns the times of a table, with the order of day and month that the table or else the user gives.
fn times(table: &Table, reading: &ReadOptions) -> Option<Times> {
    let is_confirmed = |order: &str| reading.confirmed.iter().any(|entry| entry == order);
    let stated = (is_confirmed(DAY_FIRST) != is_confirmed(MONTH_FIRST)).then(|| is_confirmed(DAY_FIRST));
    table.times().map(|times| Times { day_first: times.day_first.or(stated), ..times })
}

/// Returns which row of a voter to keep, given that `keep` goes by time and a file may have its newest row first.
fn in_time(table: &Table, keep: Keep) -> Keep {
    match keep {
        _ if table.is_oldest_first() != Some(false) => keep,
        Keep::First => Keep::Last,
        Keep::Last => Keep::First,
        _ => keep,
    }
}

/// Maps the cells of a column that differ from a more frequent one only in their capitals to that one.
fn other_spellings(table: &Table, column: usize) -> BTreeMap<String, String> {
    let mut values = table.filled(column);
    values.sort_by_key(|value| std::cmp::Reverse((is_mixed_case(&value.text), value.rows)));
    let groups = group_by(values, |value| value.text.to_lowercase());
    groups
        .iter()
        .flat_map(|group| group[1..].iter().map(|other| (other.text.to_string(), group[0].text.to_string())))
        .collect()
}
