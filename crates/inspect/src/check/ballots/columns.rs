//! Checks the columns besides the choices: they may hold weights, or say which ballots count.

use std::collections::BTreeMap;

use rustc_hash::FxHashMap;
use saylau_sheets::form::{Holds, Position};
use saylau_statement::documented;
use saylau_tally::message::say;

use super::LooseEnds;
use crate::Role;
use crate::ask::common::are_weights;
use crate::ask::ledger::Ledger;
use crate::ask::{Answer, Argument, Remark};
use crate::check::column::LooseColumn;
use crate::propose::ballots::BallotSet;
use crate::propose::ballots::contests::Contest;
use crate::propose::ballots::names::Meaning;
use crate::propose::ballots::table::Column;
use crate::propose::sample::grids::may_have_thousands_separator;
use crate::words::{self, Spoilt};

/// A column with fewer distinct values than this cannot identify voters, so its values may be shown.
const FEW_VALUES: usize = 4;

/// A column with more distinct values per hundred rows than this may identify voters, so its values are not shown.
const SHOWN_DISTINCT_PERCENT: u64 = 75;

impl LooseEnds<'_> {
    /// Records column `at` of ballot set `table` in the ledger, with a note, warning or question if it could affect the
    /// count.
    pub(super) fn check_column(&self, table: usize, at: usize, ledger: &mut Ledger) {
        let read @ BallotSet { files, .. } = &self.all[table];
        let (column, filters) = (&read.table.columns[at], files.filters(self.request.filters));
        let is_export = read.is_export();
        let is_round = files.told[at].or_else(|| documented(&column.header)) == Some(Role::Round);
        if is_round && read.survey.is_some() && column.values.len() > 1 && !filters.contains_key(&at) {
            let values = column.values.iter().map(String::as_str).zip(column.ballots.iter().copied()).collect();
            let (file, headers) = (&files.display_name, &files.headers);
            return ledger.rounds(&LooseColumn { file, headers, at, role: None, values, without_choice: Vec::new() });
        }
        if column.is_told && column.hint == Some(Role::Status) {
            self.check_remarks(table, at, ledger);
        }
        if column.is_told
            || filters.get(&at).is_some_and(|filters| filters.iter().any(|filter| filter.is_only()))
            || (is_export && column.values.is_empty())
            || (read.knows_statuses() && words::is_all(&column.header, "state"))
        {
            return;
        }
        self.check_nameless(table, column, ledger);
        let used: Vec<Role> =
            read.roles_of(at, table, self.election, &self.within[table]).into_iter().map(|(role, _)| role).collect();
        let headed = documented(&column.header);
        // A region column may also serve as constituency or station, and a party column as the choice.
        let is_documented = headed.is_some_and(|role| used.contains(&role) || role.is_place() || role == Role::Party);
        let is_listed = self.request.hints.candidates.is_some()
            && matches!(used[..], [Role::Option | Role::Rank])
            && self.asking.listed.contains(&saylau_sheets::alike::fold(&column.header));
        if let Some(role) =
            used.first().filter(|_| !(is_export || is_documented || is_listed || filters.contains_key(&at)))
        {
            // An option for each column of a question would make each a question of its own.
            let mut questions = files.form.iter().flat_map(|guess| &guess.form.questions);
            let question = questions.find(|question| question.columns.contains(&Position(at)));
            let columns: Vec<usize> =
                question.map_or_else(|| vec![at], |question| question.columns.iter().map(|at| at.0).collect());
            let are_preferences = question.is_some_and(|question| question.holds == Holds::Preferences);
            ledger.role(
                &columns,
                &files.headers[columns[0]],
                if are_preferences {
                    Role::Preference
                } else if self.asking.has_two_votes() && used.contains(&Role::Contest) {
                    Role::Contest
                } else {
                    *role
                },
            );
        }
        let role = match used.first() {
            _ if filters.contains_key(&at) => Some(Role::Beside),
            Some(role) if role.is_place() || matches!(role, Role::Status | Role::Contest | Role::Round) => Some(*role),
            Some(Role::Weight) => return self.check_portions(table, at, ledger),
            Some(_) => return,
            None if is_export
                && !read.passes_over(at)
                && !words::is_flag(&column.header)
                && !words::is_all(&column.header, "state") =>
            {
                Some(Role::Beside)
            }
            None => headed.filter(|role| {
                role.is_place() || matches!(role, Role::Status | Role::Time | Role::Contest | Role::Party)
            }),
        };
        if used.iter().all(|role| role.is_place()) && read.may_weigh(at) {
            return ask_about_weights(read, at, ledger);
        }
        let mut rows = vec![0; column.values.len()];
        column.codes.iter().zip(&read.table.rows).for_each(|(code, more)| rows[*code as usize] += more);
        let is_name = used.is_empty() && words::has(&column.header, "person");
        let is_shown = !(is_name || column.hint == Some(Role::Voter))
            && (rows.len() < FEW_VALUES
                || 100 * rows.len() as u64 <= SHOWN_DISTINCT_PERCENT * rows.iter().sum::<u64>());
        let is_spoilt =
            |code: usize| read.roles.status.as_ref().is_some_and(|(status, spoilt)| *status == at && spoilt[code]);
        let values = column
            .values
            .iter()
            .map(String::as_str)
            .zip(rows)
            .enumerate()
            .filter(|(code, _)| is_shown && !is_spoilt(*code));
        let values: Vec<(&str, u64)> = values.map(|(_, value)| value).collect();
        let mut without_choice = read.without_choice(column);
        let says_why = !column.header.is_empty() && Spoilt::from_cell(&column.header).is_some();
        without_choice.retain(|value| !says_why && values.iter().any(|(other, _)| other == value));
        if column.hint.is_none() && !is_export && read.looks_weighted(at, &values) {
            ledger.warn(may_be_weights(&column.display_name(), at + 1));
        } else if used.is_empty() && self.decides_as_weights(table, column) {
            ledger.remark(may_be_weights(&column.display_name(), at + 1));
        }
        let loose =
            LooseColumn { file: &files.display_name, headers: &files.headers, at, role, values, without_choice };
        let decides = |value: &str| self.changes_outcome(table, &|group| column.values[column.code(group)] == value);
        if used.is_empty() {
            self.check_unused(table, at, ledger);
        }
        ledger.column(&loose, &decides, self.request);
    }

    fn check_unused(&self, table: usize, at: usize, ledger: &mut Ledger) {
        let read = &self.all[table];
        if read.table.columns[at].hint != Some(Role::Choice) {
            self.check_remarks(table, at, ledger);
            super::votes::check_uncontested(read, at, self.asking, ledger);
        }
        self.check_namesakes(table, at, ledger);
    }

    /// Whether the unexplained numbers beside named voters would give another outcome as their weights.
    fn decides_as_weights(&self, table: usize, column: &Column) -> bool {
        let voters = &self.all[table].files.voters;
        if column.hint.is_some() || !column.varies() || voters.columns.is_empty() || voters.weight.is_some() {
            return false;
        }
        let weights: Option<Vec<u64>> = column.values.iter().map(|value| words::whole_number(value)).collect();
        weights.filter(|_| self.asking.choices.decides()).is_some_and(|weights| {
            self.differs_with(&|own, group| {
                let weight = if own == table { weights[column.code(group)] } else { 1 };
                self.all[own].table.votes[group].saturating_mul(weight)
            })
        })
    }

    /// Doubts weights that are only headed as an area or a share: owners may have one vote each all the same. It is a
    /// question if a title says so, and else a warning if the outcome depends on it.
    fn check_portions(&self, table: usize, at: usize, ledger: &mut Ledger) {
        let read @ BallotSet { files, .. } = &self.all[table];
        let column = &read.table.columns[at];
        let is_portion = words::has(&column.header, "portion") && !words::has(&column.header, "weight");
        if !self.asking.choices.decides() || !is_portion {
            return;
        }
        if files.titles.iter().flatten().any(|title| words::has(title, "one-vote") && !words::has(title, "portion")) {
            ask_about_weights(read, at, ledger);
        } else if self.differs_with(&|own, group| self.all[own].table.ballots[group]) {
            let (name, unused) = (column.display_name(), Argument::column("none", at + 1));
            let text = say!(
                "the ballots are weighted by “{name}”, and the outcome depends on it; if each ballot is one vote, add {unused}"
            );
            ledger.remark(Remark::new(&text, [unused]));
        }
    }

    /// Whether the outcome of any contest would change without the groups that are `left_out`.
    pub(super) fn changes_outcome(&self, table: usize, left_out: &dyn Fn(usize) -> bool) -> bool {
        self.differs_with(&|own, group| {
            if own == table && left_out(group) { 0 } else { self.all[own].table.votes[group] }
        })
    }

    /// Whether any contest would have another outcome if each group of each table had these `other` votes.
    fn differs_with(&self, other: &dyn Fn(usize, usize) -> u64) -> bool {
        self.election.contests.iter().any(|contest| {
            let law = contest.law(self.request, self.asking);
            self.votes(contest, other).into_values().any(|mut votes| {
                let invalid = votes.remove(&None).unwrap_or_default();
                let names: Vec<&str> = votes.keys().flatten().map(|name| name.as_str()).collect();
                let [all, kept] = [0, 1].map(|at| votes.values().map(|votes| votes[at]).collect::<Vec<_>>());
                kept.iter().any(|votes| *votes > 0) && law.differs(&names, (&all, invalid[0]), (&kept, invalid[1]))
            })
        })
    }

    /// Sums a contest's votes by constituency and name, as they are and with the `other` votes of each group.
    /// Spoilt ballots have no name.
    fn votes<'c>(
        &'c self,
        contest: &'c Contest,
        other: &dyn Fn(usize, usize) -> u64,
    ) -> BTreeMap<&'c str, BTreeMap<Option<&'c String>, [u64; 2]>> {
        let mut papers: BTreeMap<&str, BTreeMap<Option<&String>, [u64; 2]>> = BTreeMap::new();
        for part in &contest.parts {
            let read @ BallotSet { table, .. } = &self.all[part.table];
            let (choice, area) = (&table.columns[part.choice], part.area.map(|at| &table.columns[at]));
            let mut sums: FxHashMap<_, [u64; 2]> = FxHashMap::default();
            for group in part.groups() {
                let chosen = Some(choice.code(group)).filter(|_| !read.is_spoilt(group));
                let sum = sums.entry((area.map(|area| area.code(group)), chosen)).or_default();
                *sum = [sum[0].saturating_add(table.votes[group]), sum[1].saturating_add(other(part.table, group))];
            }
            for ((place, chosen), more) in BTreeMap::from_iter(sums) {
                let name = match chosen.and_then(|code| contest.meanings.get(&choice.values[code])) {
                    Some(Meaning::Name(name)) => Some(name),
                    _ => None,
                };
                let constituency = area.zip(place).map_or("", |(area, code)| &area.values[code]);
                let sum = papers.entry(constituency).or_default().entry(name).or_default();
                *sum = [sum[0].saturating_add(more[0]), sum[1].saturating_add(more[1])];
            }
        }
        papers
    }
}

impl BallotSet {
    /// Whether column `at` may hold weights: its header mentions votes, and it has whole numbers other than 0 and 1.
    fn may_weigh(&self, at: usize) -> bool {
        let header = &self.files.headers[at];
        let cells = || self.files.rows.iter().map(|row| words::whole(&row[at])).filter(|cell| !cell.is_empty());
        let is_headed =
            words::has(header, "of-votes") && self.table.columns[at].hint.is_none_or(|role| role == Role::Choice);
        is_headed
            && self.files.voters.weight.is_none()
            && cells().all(|cell| cell.parse::<u32>().is_ok())
            && cells().any(|cell| !["0", "1"].contains(&cell))
    }

    /// Whether column `at` looks like weights: 1 is clearly the commonest of its `values` (station numbers would be
    /// about equally common), or it has decimals.
    fn looks_weighted(&self, at: usize, values: &[(&str, u64)]) -> bool {
        let ones = values.iter().find(|(value, _)| *value == "1").map(|(_, rows)| *rows).filter(|_| values.len() > 2);
        let is_rarer = |ones: u64| {
            values.iter().all(|(value, rows)| *value == "1" || (value.parse::<u8>().is_ok() && 2 * ones > 3 * rows))
        };
        let has_decimals = |row: &Vec<String>| {
            words::whole(&row[at])
                .split_once(['.', ','])
                .is_some_and(|(one, other)| one.parse::<u32>().and(other.parse::<u64>()).is_ok())
        };
        let is_left_out = self.survey.is_none() && self.files.serial.left_out.contains(&at);
        ones.is_some_and(is_rarer) || (is_left_out && self.files.rows.first().is_some_and(has_decimals))
    }

    /// The values of `column` that occur only in rows with an empty choice.
    fn without_choice<'c>(&self, column: &'c Column) -> Vec<&'c str> {
        let mut has_choice = vec![false; column.values.len()];
        for choice in self.roles.choices.iter().map(|at| &self.table.columns[*at]) {
            let is_empty: Vec<bool> = choice
                .values
                .iter()
                .zip(&choice.spoilt)
                .map(|(value, spoilt)| value.is_empty() && *spoilt == Some(Spoilt::Blank))
                .collect();
            column
                .codes
                .iter()
                .zip(&choice.codes)
                .for_each(|(code, chosen)| has_choice[*code as usize] |= !is_empty[*chosen as usize]);
        }
        column
            .values
            .iter()
            .zip(has_choice)
            .filter(|(_, has_choice)| !has_choice)
            .map(|(value, _)| value.as_str())
            .collect()
    }

    /// Checks weights such as `1.200`, whose point may be a thousands separator or a decimal one. Read as decimals beside
    /// weights of another form, they are a warning; read as thousands, a guess.
    pub(super) fn check_thousands_in_weights(&self, ledger: &mut Ledger) {
        let Some(weight) = self.files.voters.weight else { return };
        let (point, thousands) = if weight.decimal_comma { (',', '.') } else { ('.', ',') };
        let cells = || self.files.rows.iter().map(|row| row[weight.column.0].as_str()).filter(|cell| !cell.is_empty());
        let is_ambiguous = |cell: &&str, sign: char| cell.contains(sign) && may_have_thousands_separator(cell);
        let (pointed, whole): (Vec<&str>, Vec<&str>) = cells().partition(|cell| cell.contains(point));
        let has_hundreds = whole.iter().any(|cell| cell.len() > 2);
        let all_ambiguous = pointed.iter().all(|cell| is_ambiguous(cell, point));
        if let Some(cell) = pointed.iter().find(|cell| is_ambiguous(cell, point))
            && (has_hundreds || (all_ambiguous && !whole.is_empty()))
        {
            let plain = cell.replace(['.', ','], "");
            ledger.warn(say!("the weight {cell} is read as a decimal number; if it means {plain}, write it so"));
        } else if let Some(cell) = cells().find(|cell| is_ambiguous(cell, thousands)).filter(|_| pointed.is_empty()) {
            let plain = cell.replace(['.', ','], "");
            ledger.guess(Answer::advice(say!("Write the weight {cell} as {plain}, unless it is a decimal number.")));
        }
    }
}

fn ask_about_weights(read: &BallotSet, at: usize, ledger: &mut Ledger) {
    let (question, ways) = are_weights(&read.table.columns[at].display_name(), at + 1);
    ledger.ask(&read.files.display_name, question, ways);
}

/// The warning about the unused numbers in the column at this 1-based `position`.
fn may_be_weights(name: &str, position: usize) -> Remark {
    let text =
        say!("the numbers under “{name}” are not counted; if they weigh the ballots, say --column weight={}", position);
    Remark::new(&text, [Argument::column("weight", position)])
}
