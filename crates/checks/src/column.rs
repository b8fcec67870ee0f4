//! Checks whether a column without votes affects the count: it may mark rows as void, date them to another day, or have
//! an unknown meaning.

use jiff::civil::Date;
use saylau_columns::words::{Word, is_way};
use saylau_draft::ask::common::skip_rows;
use saylau_draft::ask::{Answer, Argument, Check, Ledger, Remark};
use saylau_draft::request::filters::filter_option;
use saylau_draft::request::{DraftKind, Request, RowFilter};
use saylau_draft::words::times::days_in;
use saylau_draft::words::wording::{position_among, value_counts};
use saylau_draft::words::{Spoilt, has, has_any, is_all, is_flag, is_marked, truncated};
use saylau_guess::state::MAX_CATEGORIES;
use saylau_statement::compile::visible;
use saylau_statement::{Role, documented};
use saylau_tally::message::say;

/// The most values that a suggestion lists. To exclude more, it may be shorter to name those that stay.
const MAX_NAMED: usize = 3;

/// How many days before polling day a ballot may be cast.
const MAX_DAYS_EARLY: i32 = 30;
/// How many days after polling day a ballot may be entered.
const MAX_DAYS_LATE: i32 = 3;

/// A column that holds neither choices nor votes, and that no option mentions.
pub(crate) struct LooseColumn<'c> {
    pub file: &'c str,
    /// All headers of the file; `at` is this column's index among them.
    pub headers: &'c [String],
    pub at: usize,
    /// The role that the column has anyway, such as the station.
    pub role: Option<Role>,
    /// The column's distinct values with their row counts; empty if nearly all values differ.
    pub values: Vec<(&'c str, u64)>,
    /// The values that occur only in rows without any choice.
    pub without_choice: Vec<&'c str>,
}

/// Records a question, warning or note about an unused column, depending on how much it may matter. `decides` says
/// whether leaving out the rows with a given value would change the outcome.
pub(crate) fn check_column(
    ledger: &mut Ledger,
    column: &LooseColumn,
    decides: &dyn Fn(&str) -> bool,
    request: &Request,
) {
    let (header, values) = (column.label(), value_counts(&column.values));
    let all: u64 = column.values.iter().map(|(_, rows)| rows).sum();
    let void = column.values_where(|value| column.is_void_value(value));
    let dates_the_vote = column.dates_the_vote();
    let other_days = column.values_where(|value| dates_the_vote && is_other_day(value, request));
    let is_stated = documented(column.header()) == Some(Role::Status);
    let is_few = column.values.len() > 1 && (is_stated || column.values.len() <= MAX_CATEGORIES);
    let deciding = || column.values.iter().filter(|_| is_few).map(|(value, _)| *value).find(|value| decides(value));
    let may_be_status = has(column.header(), "state") && column.is_free() && is_few;
    let is_known = |value: &str| value.is_empty() || is_all(value, "counts") || is_way(value);
    let unknown = column.values_where(|value| may_be_status && !is_known(value));
    let is_status = !unknown.is_empty();
    let is_by_law = request.choices.kind != DraftKind::Custom;
    if !void.is_empty() && void.len() < column.values.len() {
        let rows: u64 = void.iter().map(|(_, rows)| rows).sum();
        let question = say!(
            "Under “{header}”, {rows} of {all} {all|row|rows} {rows|has|have} {}. Do such rows count?",
            value_counts(&void)
        );
        ledger.ask(Check::RowStatus, column.file, question, column.answers(&void));
    } else if column.tells_maslikhats_apart(request.choices.kind) {
        let question = say!("“{header}” has {values}. Each maslikhat is elected by itself. Which is meant?");
        ledger.ask(Check::WhichVote, column.file, question, column.only_answers());
    } else if column.explains_empty_choices() {
        let empty = column.values_where(|value| column.without_choice.contains(&value));
        let question =
            say!("No row with {} under “{header}” has a choice. Are these rows ballots?", value_counts(&empty));
        ledger.ask(Check::RowStatus, column.file, question, column.answers(&empty));
    } else if !other_days.is_empty() {
        let (days, date) = (value_counts(&other_days), request.day.unwrap_or_default());
        if other_days.len() < column.values.len() {
            let question = say!("The day of voting is {date}, and “{header}” has {days}. Do these rows count?");
            ledger.ask(Check::OtherDay, column.file, question, column.answers(&other_days));
        } else if is_by_law {
            let question = say!("The day of voting is {date}, and “{header}” has {days}. Which is right?");
            let day = other_days.iter().filter_map(|(value, _)| days_in(value).next()).max().unwrap_or(date);
            let option = Argument::new(if request.hints.is_runoff { "second-date" } else { "date" }, day);
            ledger.ask(
                Check::OtherDay,
                column.file,
                question,
                [Answer::new([option], say!("the file")), column.keep_answer()],
            );
        } else {
            ledger.warn(Check::OtherDay, say!("the day of voting is given as {date}, and “{header}” has {days}"));
        }
    } else if !void.is_empty() && column.is_free() {
        ledger.warn(Check::RowStatus, say!("all rows are counted, although “{header}” has {values}"));
    } else if is_status && deciding().is_some() {
        let question = say!("“{header}” has {values}, and the outcome depends on it. Which rows count?");
        let each = unknown.iter().map(|value| column.skip_answer(&[*value]));
        ledger.ask(Check::RowStatus, column.file, question, each.chain([column.keep_answer()]));
    } else if is_status {
        ledger.warn(Check::RowStatus, say!("all rows are counted, although “{header}” has {values}"));
    } else if column.role.is_some() || (column.header().is_empty() && matches!(column.values[..], [("", _)])) {
        // Neither a column with a role nor a gap is a loose end.
    } else if let Some(warning) = column.warning_if(deciding) {
        ledger.warn(Check::DecidingColumn, warning);
    } else {
        ledger.unused(&header, column.option(), (1..=MAX_CATEGORIES).contains(&column.values.len()).then_some(&values));
    }
}

/// Asks which round is meant, for ballots that have a `column` of several rounds and a reader that would add them up.
pub(crate) fn check_rounds(ledger: &mut Ledger, column: &LooseColumn) {
    let (header, values) = (column.label(), value_counts(&column.values));
    let question = say!("“{header}” has {values}. Each round is counted by itself. Which is meant?");
    ledger.ask(Check::SeveralRounds, column.file, question, column.only_answers().chain([column.keep_answer()]));
}

/// Warns if a timestamp column has dates other than polling day. `days` are its dates with their row counts. It is
/// only a warning, since machines are tested beforehand and their clocks may be wrong.
pub(crate) fn check_times(ledger: &mut Ledger, header: &str, days: &[(&str, u64)], request: &Request) {
    let Some(date) = request.day.filter(|_| !has(header, "other-day")) else { return };
    let rows =
        |fits: &dyn Fn(&str) -> bool| days.iter().filter(|(day, _)| fits(day)).map(|(_, rows)| rows).sum::<u64>();
    let is_usual = 2 * rows(&|day| days_in(day).any(|day| day == date)) > rows(&|_| true);
    let is_early = |day: &str| {
        is_usual
            && days_in(day).next().is_some()
            && days_in(day).all(|day| day != date)
            && days_in(day).any(|day| day < date)
    };
    let others: Vec<(&str, u64)> =
        days.iter().copied().filter(|(day, _)| is_other_day(day, request) || is_early(day)).collect();
    // Where no law depends on the date, it is fine if all timestamps are from another day.
    let are_mixed = (1..rows(&|day| !day.is_empty())).contains(&rows(&|day| is_other_day(day, request)));
    if !others.is_empty() && (request.choices.kind != DraftKind::Custom || are_mixed) {
        let (header, days) = (truncated(header), value_counts(&others));
        ledger.warn(Check::OtherDay, say!("the day of voting is given as {date}, and “{header}” has {days}"));
    }
}

impl<'c> LooseColumn<'c> {
    /// The warning that the outcome depends on the rows with a `deciding` value, unless the column is harmless.
    pub(crate) fn warning_if<'v>(&self, deciding: impl FnOnce() -> Option<&'v str>) -> Option<Remark> {
        let value = (!self.is_harmless()).then(deciding)??;
        let (header, values) = (self.label(), value_counts(&self.values));
        let (skip, none) = (self.filter(value, RowFilter::skip), self.option());
        let text = say!(
            "all rows are counted, whatever “{header}” says: {values}. Without those of “{}” the outcome is another; {skip} leaves them out, and {none} says that the column does not matter",
            visible(value)
        );
        Some(Remark::new(&text, [skip, none]))
    }

    fn header(&self) -> &str {
        &self.headers[self.at]
    }

    /// Whether the column has no role, or only that of a status.
    fn is_free(&self) -> bool {
        matches!(self.role, None | Some(Role::Status))
    }

    fn label(&self) -> String {
        if self.header().is_empty() { (self.at + 1).to_string() } else { truncated(self.header()) }
    }

    fn values_where(&self, fits: impl Fn(&str) -> bool) -> Vec<(&'c str, u64)> {
        self.values.iter().copied().filter(|(value, _)| fits(value)).collect()
    }

    /// Whether a value marks its row as not to be counted: `cancelled`, yes under `is_test`, or no under `present`.
    fn is_void_value(&self, value: &str) -> bool {
        let is_yes = is_marked(value)
            .filter(|_| !value.is_empty() && (self.values.len() <= MAX_CATEGORIES || is_flag(self.header())));
        match (is_yes, self.role.filter(|_| !self.is_free())) {
            (Some(true), None) => has(self.header(), "void"),
            (Some(false), None) => has(self.header(), "admits") && !has(self.header(), "void"),
            // A town may have any word in its name.
            (_, Some(_)) => is_all(value, "void"),
            (None, None) => {
                has(value, "void")
                    || (is_all(value, "unissued") && self.without_choice.contains(&value))
                    || (is_all(value, "absent")
                        && (has(self.header(), "admits") || self.without_choice.contains(&value)))
                    || (!value.is_empty()
                        && is_flag(self.header())
                        && has(self.header(), "void")
                        && !is_all(value, "counts"))
            }
        }
    }

    /// Whether the column names several maslikhats whose votes would be added up. Not so for the Senate, where their
    /// deputies do vote together.
    fn tells_maslikhats_apart(&self, kind: DraftKind) -> bool {
        matches!(kind, DraftKind::Maslikhat | DraftKind::MajilisList | DraftKind::KurultaiList)
            && !matches!(self.role, Some(Role::Contest | Role::Constituency))
            && self.values.len() > 1
            && (is_all(self.header(), "maslikhat") || self.values.iter().all(|(value, _)| has(value, "maslikhat")))
    }

    /// Whether the column separates the rows without a choice from real ballots, like the event type in a log. A remark
    /// on a spoilt ballot does not count.
    fn explains_empty_choices(&self) -> bool {
        let is_remark = |value: &&str| Spoilt::from_cell(value).is_some() || has(value, "doubtful");
        let empty: u64 =
            self.values_where(|value| self.without_choice.contains(&value)).iter().map(|(_, rows)| rows).sum();
        self.is_free()
            && empty > 1
            && (1..=2).contains(&(self.values.len() - self.without_choice.len()))
            && self.values.len() <= MAX_CATEGORIES
            && !self.is_harmless()
            && !has(self.header(), "remarks")
            && !self.without_choice.iter().all(is_remark)
    }

    fn is_harmless(&self) -> bool {
        is_harmless(self.headers, self.at, self.values.iter().map(|(value, _)| *value))
    }

    fn dates_the_vote(&self) -> bool {
        (self.role == Some(Role::Time) || self.values.len() <= MAX_CATEGORIES) && !has(self.header(), "other-day")
    }

    /// The `--column` option that confirms the column's current role.
    fn option(&self) -> Argument {
        Argument::column(self.role.unwrap_or(Role::Beside).option(), position_among(self.headers, self.at))
    }

    fn filter(&self, value: &str, make: fn(&str, &str) -> RowFilter) -> Argument {
        filter_option(self.headers, self.at, value, make)
    }

    fn skip_answer(&self, values: &[(&str, u64)]) -> Answer {
        let others = self.values_where(|value| values.iter().all(|(other, _)| *other != value));
        let options: Vec<Argument> = if values.len() > MAX_NAMED && others.len() < values.len() {
            others.iter().map(|(value, _)| self.filter(value, RowFilter::only)).collect()
        } else {
            values.iter().map(|(value, _)| self.filter(value, RowFilter::skip)).collect()
        };
        skip_rows(options)
    }

    fn keep_answer(&self) -> Answer {
        Answer::new([self.option()], say!("count all rows"))
    }

    /// For each of the first values, the option that counts its rows alone.
    fn only_answers(&self) -> impl Iterator<Item = Answer> {
        let only =
            |(value, _): &(&str, u64)| Answer::new([self.filter(value, RowFilter::only)], say!("count this one"));
        self.values.iter().take(MAX_NAMED).map(only)
    }

    fn answers(&self, values: &[(&str, u64)]) -> [Answer; 2] {
        [self.skip_answer(values), self.keep_answer()]
    }
}

/// Whether the header or the `values` of column `at` are known to say only how a ballot was cast or handled, or who cast
/// it.
pub(super) fn is_harmless<'v>(headers: &[String], at: usize, mut values: impl Iterator<Item = &'v str>) -> bool {
    let header = &headers[at];
    let is_known =
        |value: &str| value.is_empty() || is_way(value) || is_all(value, "counts") || days_in(value).next().is_some();
    has_any(header, &["aside", "harmless", "part-beside", "free-text", "shown-order"])
        || (is_all(header, "given-name") && headers.iter().any(|header| is_all(header, "surname")))
        || Word::Notes.heads(header)
        || values.all(is_known)
}

/// Whether a cell is a date too far from polling day of either round for anybody to have voted on it.
pub(super) fn is_other_day(cell: &str, request: &Request) -> bool {
    let is_near = |day: Date| {
        let mut rounds = request.day.into_iter().chain(request.hints.second_date);
        rounds.any(|date| (-MAX_DAYS_EARLY..=MAX_DAYS_LATE).contains(&(day - date).get_days()))
    };
    request.day.is_some() && days_in(cell).next().is_some() && !days_in(cell).any(is_near)
}
