//! Detects namesakes: one name on a ballot paper that stands for two people.

use std::collections::BTreeMap;

use rustc_hash::FxHashMap;
use saylau_columns::words::Word;
use saylau_draft::ask::{Answer, Argument, Check, Ledger};
use saylau_draft::words::choices::{is_full_name, role};
use saylau_draft::words::near::is_sure_spelling;
use saylau_draft::words::{Spoilt, is_all, match_key, quoted_names};
use saylau_guess::propose::ballots::table::Column;
use saylau_sheets::alike::fold;
use saylau_statement::Role;
use saylau_statement::compile::visible;
use saylau_tally::message::say;

use super::LooseEnds;

impl LooseEnds<'_> {
    /// Asks the user if one name on a ballot paper appears with two codes or given names in the unused column `at`, which
    /// suggests two candidates.
    pub(super) fn check_namesakes(&self, table: usize, at: usize, ledger: &mut Ledger) {
        let read = &self.all[table];
        let column = &read.table.columns[at];
        let parts = self.election.contests.iter().flat_map(|contest| &contest.parts);
        let has_codes = column.hint == Some(Role::Choice) && column.is_coded();
        let has_names = column.hint != Some(Role::Voter) && is_all(&column.header, "given-name");
        for part in parts.filter(|part| part.table == table && !column.values.is_empty()) {
            let (choice, mut first) = (&read.table.columns[part.choice], FxHashMap::default());
            // The given name of a voter or a teller would go with every candidate.
            let are_surnames = || {
                is_all(&choice.header, "surname")
                    || (!choice.values.iter().any(|name| is_full_name(name))
                        && read.table.determines(at, part.choice)
                        && column.values.len() < 2 * choice.values.len())
            };
            if !(has_codes || (has_names && are_surnames())) {
                continue;
            }
            let is_name = choice.names();
            let spelt = |code: usize| fold(&column.values[code]);
            let is_short = |one, other| has_names && spelt(other).starts_with(&spelt(one));
            let are_two = |one, other| one != other && !is_short(one, other) && !is_short(other, one);
            let differs = |group: &usize| {
                let name = (choice.code(*group), part.area.map(|at| read.table.columns[at].code(*group)));
                is_name[name.0]
                    && !column.values[column.code(*group)].is_empty()
                    && are_two(*first.entry(name).or_insert(column.code(*group)), column.code(*group))
            };
            let Some(group) = part.groups().find(differs) else { continue };
            let (name, header, at) =
                (visible(&choice.values[choice.code(group)]), column.display_name(), column.option());
            let (question, apart) = if has_codes {
                (
                    say!("“{name}” has two codes under “{}”. Are these two candidates?", header),
                    Answer::new([Argument::column("choice", &at)], say!("yes: count by the codes")),
                )
            } else {
                (
                    say!("“{name}” has two names under “{}”. Are these two candidates?", header),
                    Answer::advice(say!("If so, write their full names under “{}”.", choice.display_name())),
                )
            };
            let one = Answer::new([Argument::column("none", at)], say!("no, it is one"));
            ledger.ask(Check::Namesakes, &read.files.display_name, question, [apart, one]);
        }
    }

    /// Asks about ballots that would be blank, although a `column` has a given name or a party beside the
    /// missing surname, name or number of a list.
    pub(super) fn check_nameless(&self, table: usize, column: &Column, ledger: &mut Ledger) {
        let read = &self.all[table];
        let [at] = read.roles.choices[..] else { return };
        let choice = &read.table.columns[at];
        let describes = column.hint == Some(Role::Party)
            || (column.hint == Some(Role::Beside) && is_all(&column.header, "given-name"));
        if !describes
            || column.values.is_empty()
            || choice.is_told
            || !(is_all(&choice.header, "surname")
                || Word::Called.is(&choice.header)
                || (choice.hint == Some(Role::Party) && choice.is_coded()))
        {
            return;
        }
        let empty = read.table.groups().filter(|group| choice.values[choice.code(*group)].is_empty());
        let mut values = empty.map(|group| &column.values[column.code(group)]);
        if let Some(value) = values.find(|value| !value.is_empty() && Spoilt::from_cell(value).is_none()) {
            let question = say!(
                "Ballots with “{}” have nothing under “{}”. Are they blank?",
                visible(value),
                choice.display_name()
            );
            let by_party = choice.is_coded().then(|| {
                Answer::new(
                    [Argument::column("choice", column.option())],
                    say!("only “{}” counts", column.display_name()),
                )
            });
            let ways = [
                Answer::advice(say!("If not, write their choice there.")),
                Answer::new([Argument::column("choice", choice.option())], say!("yes")),
            ];
            ledger.ask(Check::BlankBallots, &read.files.display_name, question, by_party.into_iter().chain(ways));
        }
    }

    /// Warns of names that a form counts as one although their letters differ.
    pub(super) fn check_joined_spellings(&self, table: usize, ledger: &mut Ledger) {
        let questions = self.all[table].files.form.iter().flat_map(|guess| &guess.form.questions);
        for (name, usual) in questions.filter(|one| !one.holds.is_by_candidate()).flat_map(|one| &one.same) {
            let is_guess = role(name).is_none() && !self.request.hints.explains(name);
            if is_guess && match_key(name) == match_key(usual) && !is_sure_spelling(name, usual) {
                let option = Argument::same(name, name);
                let text = say!("“{name}” counts as “{usual}”; if it is another candidate, add {option}");
                ledger.suggest(Check::NearNames, &text, option);
            }
        }
    }

    /// Warns if one candidate appears with several parties. A party on a single ballot is ignored as a likely typo.
    pub(super) fn check_parties(&self, table: usize, ledger: &mut Ledger) {
        let read = &self.all[table];
        let columns = &read.table.columns;
        let headed = |at: &usize| columns[*at].hint == Some(Role::Party) && !read.roles.choices.contains(at);
        let Some(parties) = (0..read.files.headers.len()).find(headed).map(|at| &columns[at]) else { return };
        let parts = self.election.contests.iter().flat_map(|contest| &contest.parts);
        for part in parts.filter(|part| part.table == table && !parties.codes.is_empty()) {
            let (choice, mut ballots) = (&columns[part.choice], BTreeMap::<_, BTreeMap<_, u64>>::new());
            let is_name = choice.names();
            for group in part.groups().filter(|group| is_name[choice.code(*group)]) {
                let name = (choice.code(group), part.area.map(|at| columns[at].code(group)));
                *ballots.entry(name).or_default().entry(parties.code(group)).or_default() += read.table.ballots[group];
            }
            for found in ballots.values_mut() {
                found.retain(|party, ballots| *ballots > 1 && !parties.values[*party].is_empty());
            }
            // If most names have several parties, the column holds the voter's party.
            let several = || ballots.iter().filter(|(_, found)| found.len() > 1);
            for ((name, _), found) in several().filter(|_| 2 * several().count() <= ballots.len()) {
                ledger.warn(
                    Check::Namesakes,
                    say!(
                        "“{}” is counted as one candidate, and has several parties: {}",
                        visible(&choice.values[*name]),
                        quoted_names(found.keys().map(|party| parties.values[*party].as_str()))
                    ),
                );
            }
        }
    }
}
