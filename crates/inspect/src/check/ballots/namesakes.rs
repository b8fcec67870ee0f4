//! Detects namesakes: one name on a ballot paper that stands for two people.

use std::collections::BTreeMap;

use rustc_hash::FxHashMap;
use saylau_statement::compile::visible;
use saylau_tally::message::say;

use super::LooseEnds;
use crate::Role;
use crate::ask::ledger::Ledger;
use crate::ask::{Answer, Argument, Remark};
use crate::propose::ballots::table::Column;
use crate::words::choices::role;
use crate::words::match_key;
use crate::words::near::is_sure_spelling;
use crate::words::wording::quoted_names;

impl LooseEnds<'_> {
    /// Asks the user if one name on a ballot paper appears with two values in `codes`, which suggests two candidates.
    pub(super) fn check_namesakes(&self, table: usize, codes: &Column, ledger: &mut Ledger) {
        let read = &self.all[table];
        let parts = self.election.contests.iter().flat_map(|contest| &contest.parts);
        for part in parts.filter(|part| part.table == table && codes.is_coded() && !codes.values.is_empty()) {
            let (choice, mut first) = (&read.table.columns[part.choice], FxHashMap::default());
            let is_name = choice.names();
            let differs = |group: &usize| {
                let name = (choice.code(*group), part.area.map(|at| read.table.columns[at].code(*group)));
                is_name[name.0]
                    && !codes.values[codes.code(*group)].is_empty()
                    && *first.entry(name).or_insert(codes.code(*group)) != codes.code(*group)
            };
            if let Some(group) = part.groups().find(differs) {
                let (name, at) = (visible(&choice.values[choice.code(group)]), codes.option());
                let question =
                    say!("“{name}” has two codes under “{}”. Are these two candidates?", codes.display_name());
                let ways = [
                    Answer::new([Argument::column("choice", &at)], say!("yes: count by the codes")),
                    Answer::new([Argument::column("none", at)], say!("no, it is one")),
                ];
                ledger.ask(&read.files.display_name, question, ways);
            }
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
                ledger.remark(Remark::new(&text, [option]));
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
                ledger.warn(say!(
                    "“{}” is counted as one candidate, and has several parties: {}",
                    visible(&choice.values[*name]),
                    quoted_names(found.keys().map(|party| parties.values[*party].as_str()))
                ));
            }
        }
    }
}
