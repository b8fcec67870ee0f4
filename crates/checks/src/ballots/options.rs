//! Checks that `--invalid` and `--same` reach the ballots that they name.

use saylau_draft::ask::{Answer, Argument, Check, Ledger};
use saylau_draft::words::{has_digit, is_marked, match_key, repeated};
use saylau_guess::propose::ballots::BallotSet;
use saylau_guess::propose::ballots::names::Meaning;
use saylau_guess::propose::ballots::table::Column;
use saylau_statement::Role;
use saylau_statement::compile::{ColumnSource, visible};
use saylau_tally::message::say;

use super::LooseEnds;
use crate::options::{check_chains, check_left_out};

impl LooseEnds<'_> {
    pub(super) fn check_options(&self, ledger: &mut Ledger) {
        let hints = self.request.hints;
        self.check_joined_marks(ledger);
        check_chains(hints, |name| self.names_with_votes().any(|own| own == name), ledger);
        for BallotSet { table, files, .. } in self.all {
            let filters = files.filters(self.request.filters);
            for (at, cell) in table.left_out.keys().filter(|(at, _)| table.columns[*at].hint != Some(Role::Voter)) {
                check_left_out(filters.get(at).map_or(&[], Vec::as_slice), cell, ledger);
            }
        }
        let invalid = hints.invalid.iter().map(|word| (word, None));
        for (word, meant) in invalid.chain(hints.same.iter().map(|(word, meant)| (word, Some(meant)))) {
            let option =
                |word: &str| meant.map_or_else(|| Argument::invalid(word), |meant| Argument::same(word, meant));
            if meant.is_none() && self.counts_as_mark(word) {
                let question = say!("“{}” is a mark, and counts as a vote. Are these ballots invalid?", visible(word));
                let advice = say!("If so, write “invalid” in place of their choices.");
                ledger.ask(Check::Marks, &self.asking.file, question, [Answer::advice(advice)]);
            } else if let Some(name) = self.other_spelling(word) {
                let (name, option) = (visible(name), option(name));
                let text =
                    say!("“{name}” is counted as a choice of its own; if it means “{}”, add {option}", visible(word));
                ledger.suggest(Check::NearNames, &text, option);
            }
            if !self.is_found(word.trim()) {
                let option = option(word);
                match self.header_with(word.trim()) {
                    Some(header) => ledger.warn(
                        Check::OptionEffect,
                        say!("{option} changes nothing: this value is under “{header}”, and is not a ballot's choice"),
                    ),
                    None => ledger.note(say!("{option} changes nothing: no ballot has this value.")),
                }
            }
        }
    }

    /// Refuses a `--same` that gives a candidate two columns of marks: the count has one for each.
    fn check_joined_marks(&self, ledger: &mut Ledger) {
        for contest in self.election.contests.iter().filter(|_| !self.request.hints.same.is_empty()) {
            let choices = contest.parts.iter().map(|part| &self.all[part.table].table.columns[part.choice]);
            for choice in choices.filter(|choice| matches!(choice.at, ColumnSource::Marks(_))) {
                let names = choice.values.iter().filter_map(|header| match contest.meanings.get(header) {
                    Some(Meaning::Name(name)) if !header.is_empty() => Some(name.as_str()),
                    _ => None,
                });
                if let Some(name) = repeated(names).pop_first() {
                    let question = say!("“{}” has several columns of marks. Is it one candidate?", visible(name));
                    let advice = say!("If so, move the votes under one heading, and delete the other columns.");
                    return ledger.ask(Check::Marks, &self.asking.file, question, [Answer::advice(advice)]);
                }
            }
        }
    }

    /// The header of a column that has this cell, or is named so.
    fn header_with(&self, cell: &str) -> Option<String> {
        let mut columns = self.all.iter().flat_map(|read| &read.table.columns[..read.table.file()]);
        // Stations and ballots have the same numbers as candidates.
        let is_number = |column: &Column| has_digit(cell) && column.hint.is_some_and(|role| role != Role::Option);
        columns
            .find(|column| {
                !cell.is_empty()
                    && !is_number(column)
                    && (column.header == cell || column.values.iter().any(|value| value == cell))
            })
            .map(Column::display_name)
    }

    fn counts_as_mark(&self, word: &String) -> bool {
        let has_it = |BallotSet { table, roles, .. }: &BallotSet| {
            let has_word = |at: &usize| table.columns[*at].values.contains(word);
            let is_mark =
                |at: &usize| matches!(&table.columns[*at].at, ColumnSource::Marks(all) if all.iter().any(has_word));
            !roles.status.iter().any(|(at, _)| has_word(at)) && roles.choices.iter().any(is_mark)
        };
        is_marked(word) == Some(true) && self.all.iter().any(has_it)
    }

    /// A name with votes that differs from `word` only in its case or in letters that look alike, and that no option gives.
    fn other_spelling(&self, word: &str) -> Option<&str> {
        let hints = self.request.hints;
        let key = Some(match_key(word)).filter(|key| !key.is_empty() && hints.renamed(word) != Some(word))?;
        self.names_with_votes().find(|name| {
            name.chars().count() == word.chars().count()
                && match_key(name) == key
                && *name != word
                && !self.asking.paper.has(name)
                && hints.same.iter().all(|(_, meant)| match_key(meant) != key)
        })
    }

    fn names_with_votes(&self) -> impl Iterator<Item = &str> {
        let papers = self.election.contests.iter().flat_map(|contest| &contest.names.votes);
        papers.flat_map(|(names, _)| names).filter(|(_, votes)| *votes > 0).map(|(name, _)| name.as_str())
    }

    fn is_found(&self, cell: &str) -> bool {
        let cells = self.election.contests.iter().flat_map(|contest| contest.meanings.keys().map(String::as_str));
        let mut rows =
            self.all.iter().filter(|read| read.files.form.is_some()).flat_map(|read| read.files.rows.iter().flatten());
        let statuses = self.all.iter().filter_map(|read| Some(&read.table.columns[read.roles.status.as_ref()?.0]));
        let cells = cells.chain(statuses.flat_map(|column| &column.values).map(String::as_str));
        cells.map(visible).any(|value| value == cell)
            || self.is_title(cell)
            || self.asking.paper.has(cell)
            || (cell.is_empty() && self.all.iter().any(BallotSet::has_skipped_questions))
            || rows.any(|value| value.contains(cell))
            || self.all.iter().any(|read| read.files.is_confirmed(cell))
    }
}
