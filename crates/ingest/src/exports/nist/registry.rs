//! Merges the contests defined by the files of a NIST export, which may have one file per ballot, into one list.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::rc::Rc;

use saylau_tally::iter::single;

use super::model::{self, Definitions};
use crate::exports::ballot::{Choice, Contest, folded};

/// Resolves the ids used in one file.
#[derive(Default)]
pub(super) struct FileIndex {
    /// Maps the ids of geographic units to their names.
    pub units: BTreeMap<String, String>,
    /// Maps this file's contest ids to global indices.
    pub contests: HashMap<String, ContestIndex>,
    /// The global indices of the contests that this file defines.
    pub own: BTreeSet<usize>,
}

/// The global indices of one file's contest and of its choices.
pub(super) struct ContestIndex {
    /// The contest's index in the list for all files.
    pub contest: usize,
    /// Maps this file's choice ids to global indices.
    pub choices: HashMap<String, usize>,
}

/// The merged list of the contests of all files.
#[derive(Default)]
pub(super) struct ContestRegistry {
    pub contests: Vec<Contest>,
    /// The previous file's definitions and index, cached because most files repeat them.
    last: Option<(Definitions, Rc<FileIndex>)>,
}

impl ContestRegistry {
    /// Merges a file's contests and choices into the global list, and returns the index that resolves its ids.
    pub(super) fn register(&mut self, definitions: Definitions) -> Rc<FileIndex> {
        if let Some((last, file_index)) = &self.last
            && *last == definitions
        {
            return Rc::clone(file_index);
        }
        let mut file_index = FileIndex { units: definitions.units.clone(), ..FileIndex::default() };
        for contest in &definitions.contests {
            let index = self.find_or_add(contest, &definitions, &file_index.own);
            file_index.own.insert(index);
            let known = &mut self.contests[index];
            let mut choices = HashMap::new();
            for choice in &contest.choices {
                let choice = to_choice(choice, &definitions);
                let id = choice.id.clone();
                choices
                    .insert(id, known.find_or_add(choice, |one, other| one.id == other.id && one.name == other.name));
            }
            file_index.contests.insert(contest.id.clone(), ContestIndex { contest: index, choices });
        }
        let file_index = Rc::new(file_index);
        self.last = Some((definitions, Rc::clone(&file_index)));
        file_index
    }

    /// The global index of `contest`: the entry with the same name and id, else the only one with that name, else a new
    /// one. Entries in `taken` are not matched.
    fn find_or_add(&mut self, contest: &model::Contest, definitions: &Definitions, taken: &BTreeSet<usize>) -> usize {
        let name = |contest: &model::Contest| contest.name.as_deref().map_or_else(|| contest.id.clone(), folded);
        let called = name(contest);
        // In a ranked contest, `VotesAllowed` is the number of ranks.
        let ranked = contest.vote_variation.as_deref() == Some("rcv");
        let votes_each =
            if ranked { None } else { contest.votes_allowed.as_ref().and_then(|votes| votes.0.parse().ok()) };
        let same = |other: &Contest| other.name == called && other.votes_each == votes_each && other.ranked == ranked;
        let free = |at: &usize| !taken.contains(at) && same(&self.contests[*at]);
        let others = (0..self.contests.len()).filter(free);
        let by_id = others.clone().find(|at| self.contests[*at].id == contest.id);
        let alone = definitions.contests.iter().filter(|other| name(other) == called).count() == 1;
        let by_name = || if alone { single(others) } else { None };
        by_id.or_else(by_name).unwrap_or_else(|| {
            self.contests.push(Contest {
                name: called.clone(),
                id: contest.id.clone(),
                votes_each,
                ranked,
                ..Contest::default()
            });
            self.contests.len() - 1
        })
    }
}

/// Converts a contest selection to a [`Choice`], named by its own text or else by its candidates and parties.
fn to_choice(choice: &model::ContestSelection, definitions: &Definitions) -> Choice {
    let parts = choice.candidate_ids.iter().chain(&choice.party_ids);
    let parts = parts.map(|id| definitions.names.get(id).map_or(id.as_str(), String::as_str));
    let name = choice.selection.as_ref().map_or_else(|| parts.collect::<Vec<_>>().join("/"), |text| text.0.clone());
    let write_in = matches!(choice.is_write_in.as_deref(), Some("true" | "1"));
    Choice { name: folded(&name), id: choice.id.clone(), write_in }
}
