//! What a column that chooses nobody says of its rows: that some do not count, that they are of another day, or nothing that is known.

use jiff::civil::Date;
use saylau_columns::words::{Word, is_way};
use saylau_tally::message::{Message, say};

use super::{Ledger, counted};
use crate::describe::words::{has, is_all, is_flag, is_marked};
use crate::draft::options::visible;
use crate::plan::Request;
use crate::told::{self, RowFilter, shell_word};
use crate::{DraftKind, Role};

/// A column with more values than this sorts no rows into kinds.
const FEW: usize = 12;

/// Where more values are to be left out, it may be shorter to name those that stay.
const NAMED: usize = 3;

/// Ballots may be cast so many days before the day of voting, and be entered so many after it.
const EARLY: i32 = 30;
const LATE: i32 = 3;

/// A column of a file that no option speaks of, and that holds neither choices nor votes.
pub(crate) struct LooseColumn<'c> {
    pub file: &'c str,
    /// All headers of the file, and the place of this one among them.
    pub headers: &'c [String],
    pub at: usize,
    /// What it is used for all the same, such as a station.
    pub role: Option<Role>,
    /// Its values, each with the number of rows that have it; none where nearly all differ.
    pub values: Vec<(&'c str, u64)>,
    /// Those of them whose rows have no choice at all.
    pub without_choice: Vec<&'c str>,
}

impl Ledger {
    /// Weighs a column. `decides` says whether the outcome is another without the rows of a value.
    pub(crate) fn column(&mut self, column: &LooseColumn, decides: &dyn Fn(&str) -> bool, request: &Request) {
        let (header, values) = (column.called(), counted(&column.values));
        let all: u64 = column.values.iter().map(|(_, rows)| rows).sum();
        let void = column.those(|value| column.voids(value));
        let other_days = column.those(|value| is_other_day(value, request) && column.dates_the_vote());
        let is_few = (2..=FEW).contains(&column.values.len());
        let deciding = || column.values.iter().filter(|_| is_few).map(|(value, _)| *value).find(|value| decides(value));
        let unknown = column.those(|value| !(value.is_empty() || is_all(value, "counts") || is_way(value)));
        let is_status = has(column.header(), "state") && column.is_free() && is_few && !unknown.is_empty();
        let is_by_law = request.choices.kind != DraftKind::Custom;
        if !void.is_empty() && void.len() < column.values.len() {
            let rows: u64 = void.iter().map(|(_, rows)| rows).sum();
            let question = say!(
                "Under “{header}”, {rows} of {all} {all|row|rows} {rows|has|have} {}. Do such rows count?",
                counted(&void)
            );
            self.ask(column.file, question, column.ways(&void));
        } else if column.tells_maslikhats_apart(request.choices.kind) {
            let question = say!("“{header}” has {values}. Each maslikhat is elected by itself. Which is meant?");
            let each = column
                .values
                .iter()
                .take(NAMED)
                .map(|(value, _)| say!("{}    count this one", column.filter(value, RowFilter::only)));
            self.ask(column.file, question, each);
        } else if column.explains_empty_choices() {
            let empty = column.those(|value| column.without_choice.contains(&value));
            let question =
                say!("No row with {} under “{header}” has a choice. Are these rows ballots?", counted(&empty));
            self.ask(column.file, question, column.ways(&empty));
        } else if !other_days.is_empty() {
            let (days, date) = (counted(&other_days), request.choices.date.unwrap_or_default());
            if other_days.len() < column.values.len() {
                let question = say!("The day of voting is {date}, and “{header}” has {days}. Do these rows count?");
                self.ask(column.file, question, column.ways(&other_days));
            } else if is_by_law {
                let question = say!("The day of voting is {date}, and “{header}” has {days}. Which is right?");
                let day = other_days.iter().filter_map(|(value, _)| days_in(value).next()).max().unwrap_or(date);
                self.ask(column.file, question, [say!("--date {day}    the file"), column.kept()]);
            } else {
                self.warn(say!("the day of voting is given as {date}, and “{header}” has {days}"));
            }
        } else if !void.is_empty() && column.is_free() {
            self.warn(say!("all rows are counted, although “{header}” has {values}"));
        } else if is_status && deciding().is_some() {
            let question = say!("“{header}” has {values}, and the outcome depends on it. Which rows count?");
            let each = unknown.iter().map(|value| column.skipped(&[*value]));
            self.ask(column.file, question, each.chain([column.kept()]));
        } else if is_status {
            self.warn(say!("all rows are counted, although “{header}” has {values}"));
        } else if column.role.is_some() {
            // It is used, and has nothing more to say.
        } else if let Some(value) = Some(()).filter(|()| !column.is_harmless()).and_then(|()| deciding()) {
            let (skip, none) = (column.filter(value, RowFilter::skip), column.option());
            self.warn(say!(
                "all rows are counted, whatever “{header}” says: {values}. Without those of “{}” the outcome is another; {skip} leaves them out, and {none} says that the column does not matter",
                visible(value)
            ));
        } else if column.values.is_empty() || column.values.len() > FEW {
            // The reading lists it among the columns.
            self.guess(say!("“{header}” is not used ({}).", column.option()));
        } else {
            self.note(say!("“{header}” is not used ({}); it has {values}.", column.option()));
        }
    }

    /// Weighs the `days` of the times under a header, each with the number of its rows. Machines are tested before the day, and their clocks may be wrong.
    pub(crate) fn times(&mut self, header: &str, days: &[(&str, u64)], request: &Request) {
        let Some(date) = request.choices.date.filter(|_| !has(header, "other-day")) else { return };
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
        // Where no law depends on the day, all times may be of another one.
        let are_mixed = (1..rows(&|day| !day.is_empty())).contains(&rows(&|day| is_other_day(day, request)));
        if !others.is_empty() && (request.choices.kind != DraftKind::Custom || are_mixed) {
            let (header, days) = (crate::shown::cut(header), counted(&others));
            self.warn(say!("the day of voting is given as {date}, and “{header}” has {days}"));
        }
    }
}

impl<'c> LooseColumn<'c> {
    fn header(&self) -> &str {
        &self.headers[self.at]
    }

    /// Whether it has no use but to say which rows count.
    fn is_free(&self) -> bool {
        matches!(self.role, None | Some(Role::Status))
    }

    fn called(&self) -> String {
        if self.header().is_empty() { (self.at + 1).to_string() } else { crate::shown::cut(self.header()) }
    }

    fn those(&self, fits: impl Fn(&str) -> bool) -> Vec<(&'c str, u64)> {
        self.values.iter().copied().filter(|(value, _)| fits(value)).collect()
    }

    /// Whether a value says that its row is not to be counted: `cancelled`, or yes under `is_test`, or no under `present`.
    fn voids(&self, value: &str) -> bool {
        let is_yes = is_marked(value).filter(|_| !value.is_empty() && self.values.len() <= FEW);
        match (is_yes, self.role.filter(|_| !self.is_free())) {
            (Some(true), None) => has(self.header(), "void"),
            (Some(false), None) => has(self.header(), "admits") && !has(self.header(), "void"),
            // A town may have any word in its name.
            (_, Some(_)) => is_all(value, "void"),
            (None, None) => {
                has(value, "void")
                    || (is_all(value, "absent") && has(self.header(), "admits"))
                    || (!value.is_empty()
                        && is_flag(self.header())
                        && has(self.header(), "void")
                        && !is_all(value, "counts"))
            }
        }
    }

    /// Whether it names several maslikhats whose votes would be added up. Their deputies do vote together, for a senator.
    fn tells_maslikhats_apart(&self, kind: DraftKind) -> bool {
        matches!(kind, DraftKind::Maslikhat | DraftKind::MajilisList | DraftKind::KurultaiList)
            && !matches!(self.role, Some(Role::Contest | Role::Constituency))
            && self.values.len() > 1
            && (is_all(self.header(), "maslikhat") || self.values.iter().all(|(value, _)| has(value, "maslikhat")))
    }

    /// Whether it tells the rows without a choice from the ballots, as a log tells other events from votes. A remark on a spoilt ballot does not.
    fn explains_empty_choices(&self) -> bool {
        let is_remark = |value: &&str| crate::describe::words::Spoilt::of(value).is_some() || has(value, "doubtful");
        let empty: u64 = self.those(|value| self.without_choice.contains(&value)).iter().map(|(_, rows)| rows).sum();
        self.is_free()
            && empty > 1
            && (1..=2).contains(&(self.values.len() - self.without_choice.len()))
            && self.values.len() <= FEW
            && !self.is_harmless()
            && !has(self.header(), "remarks")
            && !self.without_choice.iter().all(is_remark)
    }

    /// Whether its header or its values are known to say how a ballot was cast or handled, or who cast it.
    fn is_harmless(&self) -> bool {
        let is_known = |value: &str| {
            value.is_empty() || is_way(value) || is_all(value, "counts") || days_in(value).next().is_some()
        };
        ["aside", "harmless", "part-beside", "free-text"].iter().any(|meaning| has(self.header(), meaning))
            || Word::Notes.heads(self.header())
            || self.values.iter().all(|(value, _)| is_known(value))
    }

    fn dates_the_vote(&self) -> bool {
        self.values.len() <= FEW && !has(self.header(), "other-day")
    }

    /// The option that settles it as it is read.
    fn option(&self) -> String {
        let position = (self.at + 1).to_string();
        // Another column may have this number for its header.
        let column = if self.headers.contains(&position) { format!("{position}-{position}") } else { position };
        format!("--column {}", shell_word(&format!("{}={column}", told::name(self.role.unwrap_or(Role::Beside)))))
    }

    fn filter(&self, value: &str, make: fn(&str, &str) -> RowFilter) -> String {
        let header = self.header();
        let is_plain = header.contains(char::is_alphabetic)
            && !header.contains(['=', ','])
            && header == visible(header)
            && self.headers.iter().filter(|other| *other == header).count() == 1;
        make(&if is_plain { header.to_owned() } else { (self.at + 1).to_string() }, &visible(value)).option()
    }

    fn skipped(&self, values: &[(&str, u64)]) -> Message {
        let others = self.those(|value| values.iter().all(|(other, _)| *other != value));
        let options: Vec<String> = if values.len() > NAMED && others.len() < values.len() {
            others.iter().map(|(value, _)| self.filter(value, RowFilter::only)).collect()
        } else {
            values.iter().map(|(value, _)| self.filter(value, RowFilter::skip)).collect()
        };
        say!("{}    leave these rows out", options.join(" "))
    }

    fn kept(&self) -> Message {
        say!("{}    count all rows", self.option())
    }

    fn ways(&self, values: &[(&str, u64)]) -> [Message; 2] {
        [self.skipped(values), self.kept()]
    }
}

/// The days that a cell may mean: `1/2/1999` has two.
pub(crate) fn days_in(cell: &str) -> impl Iterator<Item = Date> {
    let day = cell.split([' ', 'T']).next().unwrap_or_default();
    let parts: Option<Vec<i16>> = day.split(['-', '.', '/']).map(|part| part.parse().ok()).collect();
    let orders = match parts.as_deref() {
        Some(&[year, month, day]) if year > 1900 => vec![(year, month, day)],
        Some(&[one, other, year]) if year > 1900 => vec![(year, other, one), (year, one, other)],
        _ => Vec::new(),
    };
    orders
        .into_iter()
        .filter_map(|(year, month, day)| Date::new(year, month.try_into().ok()?, day.try_into().ok()?).ok())
}

/// Whether a cell is a day on which nobody can have voted in either round.
fn is_other_day(cell: &str, request: &Request) -> bool {
    let is_near = |day: Date| {
        let mut rounds = request.choices.date.into_iter().chain(request.hints.second_date);
        rounds.any(|date| (-EARLY..=LATE).contains(&(day - date).get_days()))
    };
    request.choices.date.is_some() && days_in(cell).next().is_some() && !days_in(cell).any(is_near)
}
