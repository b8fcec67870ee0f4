//! Checks the columns besides the choices: they may say which ballots count.

use std::collections::BTreeMap;

use rustc_hash::FxHashMap;
use saylau_columns::words::Word;
use saylau_draft::ask::{Check, Ledger};
use saylau_draft::law::Tally;
use saylau_draft::words::wording::value_counts;
use saylau_draft::words::{self, Spoilt};
use saylau_guess::propose::ballots::BallotSet;
use saylau_guess::propose::ballots::contests::Contest;
use saylau_guess::propose::ballots::names::Meaning;
use saylau_guess::propose::ballots::table::Column;
use saylau_guess::propose::sample::FileSet;
use saylau_sheets::form::{Holds, Position};
use saylau_statement::{Role, documented, documented_above};
use saylau_tally::message::say;

use super::LooseEnds;
use super::weights::ask_about_weights;
use crate::ballots::names::{contest_law, tallies};
use crate::ballots::weights::may_weigh;
use crate::column::{LooseColumn, check_column, check_rounds};

/// A column with fewer distinct values than this cannot identify voters, so its values may be shown.
const FEW_VALUES: usize = 4;

/// A column with more distinct values per hundred rows than this may identify voters, so its values are not shown.
const SHOWN_DISTINCT_PERCENT: u64 = 75;

impl LooseEnds<'_> {
    /// Records that the `role` of column `at` was guessed. `used` are all its roles.
    fn record_guess(&self, files: &FileSet, at: usize, role: Role, used: &[Role], ledger: &mut Ledger) {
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
                role
            },
        );
    }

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
            return check_rounds(
                ledger,
                &LooseColumn { file, headers, at, role: None, values, without_choice: Vec::new() },
            );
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
        self.check_stages(table, at, ledger);
        self.check_nameless(table, column, ledger);
        let used: Vec<Role> =
            read.roles_of(at, table, self.election, &self.within[table]).into_iter().map(|(role, _)| role).collect();
        let headed = documented_above(&column.header, || column.is_coded());
        if used.contains(&Role::Contest) && headed.is_none() && !is_export && self.asking.choices.rule.is_some() {
            super::votes::check_parted(read, at, ledger);
        }

        // A region column may also serve as constituency or station, and a party column as the choice.
        let is_documented = headed.is_some_and(|role| used.contains(&role) || role.is_place() || role == Role::Party);
        let is_listed = self.request.hints.candidates.is_some()
            && matches!(used[..], [Role::Option | Role::Rank])
            && self.asking.listed.contains(&saylau_sheets::alike::fold(&column.header));
        if let Some(role) =
            used.first().filter(|_| !(is_export || is_documented || is_listed || filters.contains_key(&at)))
        {
            self.record_guess(files, at, *role, &used, ledger);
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
        if used.iter().all(|role| role.is_place()) && may_weigh(read, at) {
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
        let mut without_choice = without_choice(read, column);
        let says_why = !column.header.is_empty() && Spoilt::from_cell(&column.header).is_some();
        without_choice.retain(|value| !says_why && values.iter().any(|(other, _)| other == value));
        self.check_numbers(table, at, &values, used.is_empty(), ledger);
        let loose =
            LooseColumn { file: &files.display_name, headers: &files.headers, at, role, values, without_choice };
        let repeats_choice = || matches!(read.roles.choices[..], [only] if read.table.repeats_choice(at, only));
        let decides = |value: &str| {
            // Beside a status, a column may give the reason why a ballot is invalid.
            !repeats_choice()
                && self.changes_outcome(table, &|group| {
                    column.values[column.code(group)] == value && !read.is_spoilt(group)
                })
        };
        if used.is_empty() {
            self.check_unused(table, at, ledger);
        }
        check_column(ledger, &loose, &decides, self.request);
    }

    /// Warns if the numbers of ballots begin anew at each stage of one contest, as they would in a further round.
    fn check_stages(&self, table: usize, at: usize, ledger: &mut Ledger) {
        let column = &self.all[table].table.columns[at];
        if self.within[table].contains(&at)
            && self.election.contests.len() == 1
            && Word::Stage.is(&column.header)
            && column.varies()
        {
            let values: Vec<_> = column.values.iter().map(String::as_str).zip(column.ballots.iter().copied()).collect();
            let (header, values) = (column.display_name(), value_counts(&values));
            ledger.remark(Check::SeveralRounds, say!("all rows are counted, although “{header}” has {values}"));
        }
    }

    fn check_unused(&self, table: usize, at: usize, ledger: &mut Ledger) {
        let read = &self.all[table];
        if read.table.columns[at].hint != Some(Role::Choice) {
            self.check_remarks(table, at, ledger);
            super::votes::check_uncontested(read, at, self.asking, ledger);
        }
        self.check_namesakes(table, at, ledger);
    }

    /// Whether the outcome of any contest would change without the groups that are `left_out`.
    pub(super) fn changes_outcome(&self, table: usize, left_out: &dyn Fn(usize) -> bool) -> bool {
        self.differs_with(&|own, group| {
            if own == table && left_out(group) { 0 } else { self.all[own].table.votes[group] }
        })
    }

    /// Whether the test `decides` holds for any ballot paper, and no control figure would show the difference.
    pub(crate) fn is_decided_by(&self, decides: impl Fn(Tally) -> bool) -> bool {
        let has_it =
            |contest: &Contest| tallies(contest, &contest_law(contest, self.request, self.asking)).any(&decides);
        self.request.is_unreconciled() && self.election.contests.iter().any(has_it)
    }

    /// Whether any contest would have another outcome if each group of each table had these `other` votes.
    pub(super) fn differs_with(&self, other: &dyn Fn(usize, usize) -> u64) -> bool {
        self.election.contests.iter().any(|contest| {
            let mut papers: BTreeMap<&str, Vec<_>> = BTreeMap::new();
            for part in &contest.parts {
                let read @ BallotSet { table, .. } = &self.all[part.table];
                let (choice, area) = (&table.columns[part.choice], part.area.map(|at| &table.columns[at]));
                let mut sums: FxHashMap<_, [u64; 2]> = FxHashMap::default();
                for group in part.groups() {
                    let chosen = Some(choice.code(group)).filter(|_| !read.is_spoilt(group));
                    let sum = sums.entry((area.map(|area| area.code(group)), chosen)).or_default();
                    *sum = [sum[0].saturating_add(table.votes[group]), sum[1].saturating_add(other(part.table, group))];
                }
                for ((place, chosen), votes) in BTreeMap::from_iter(sums) {
                    let name = match chosen.and_then(|code| contest.meanings.get(&choice.values[code])) {
                        Some(Meaning::Name(name)) => Some(name.as_str()),
                        _ => None,
                    };
                    papers
                        .entry(area.zip(place).map_or("", |(area, code)| &area.values[code]))
                        .or_default()
                        .push((name, votes));
                }
            }
            let law = contest_law(contest, self.request, self.asking);
            papers.into_values().any(|ballots| law.differs(ballots))
        })
    }
}

/// The values of `column` that occur only in rows with an empty choice.
fn without_choice<'c>(read: &BallotSet, column: &'c Column) -> Vec<&'c str> {
    let mut has_choice = vec![false; column.values.len()];
    for choice in read.roles.choices.iter().map(|at| &read.table.columns[*at]) {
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
