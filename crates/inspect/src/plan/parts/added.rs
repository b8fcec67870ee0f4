//! Adds up files that were each drafted alone. Their sources are kept, and pointed at shared contests and options, so
//! that the engine counts every file as it did alone.

use std::collections::BTreeMap;

use saylau_draft::amend::joined::rows_of_contest;
use saylau_draft::amend::text::{ElectionText, inner, is_of_totals, tables, text_of};
use saylau_draft::amend::{Election, Plan, has_gaps, is_blocked};
use saylau_draft::ask::common::take_out_repeat;
use saylau_draft::ask::{Check, DraftError, Ledger, TallyError};
use saylau_draft::election::Draft;
use saylau_draft::words::{quoted_names, sum};
use saylau_guess::propose::joined::overlaps::Parts;
use saylau_guess::propose::joined::{FileCount, JoinedContest, name, options};
use saylau_ingest::Loaded;
use saylau_statement::Open;
use saylau_tally::count::{Account, ContestCount};
use saylau_tally::election::{Contest, Role};
use saylau_tally::message::say;
use saylau_tally::text::Id;
use toml_edit::{Array, InlineTable, Item, Table, Value, value};

/// The election of all `parts`, from the `plans` of its files. The `ledger` has what their checks found.
pub(crate) fn election<'r>(parts: &Parts<'r>, plans: Vec<Plan>, ledger: Ledger) -> Result<Election<'r>, TallyError> {
    let Parts { files, contests, request } = *parts;
    let mut texts = plans.iter().map(|plan| ElectionText::parse(&plan.draft.toml)).collect::<Result<Vec<_>, _>>()?;
    let mut head = ElectionText::parse(&plans[0].draft.toml)?;
    head.root().retain(|key, _| ["id", "date", "title", "law", "commission"].contains(&key));
    for joined in contests {
        head.append(&contest_toml(joined, files, &mut texts))?;
    }
    let mut plan = Plan::new(Draft { toml: head.to_string(), ..Draft::default() }, Ok(files[0].loaded.clone()));
    plan.weight_decimals = files[0].weight_decimals;
    let mut election = Election::new(plan, request)?;
    election.ledger = ledger;
    election.use_election_title()?;
    let has_ballots = files.iter().any(|file| !file.are_totals);
    for (at, ((mut plan, mut text), file)) in plans.into_iter().zip(texts).zip(files).enumerate() {
        let renaming = Renaming::of(at, file, contests);
        let sources = std::mem::take(tables(text.root(), "source"));
        tables(text.root(), "source").extend(sources.into_iter().flat_map(|source| renaming.apply(source)));
        for source in tables(text.root(), "source").iter_mut().filter(|source| has_ballots && is_of_totals(source)) {
            source.insert("beside_ballots", value(true));
        }
        text.root().remove("contest");
        plan.draft.open.retain(|open| *open != Open::Answers || !contests.iter().all(has_both_answers));
        election.join(plan, &file.loaded, text, &file.label)?;
    }
    let names = quoted_names(files.iter().map(|file| file.label.as_str()));
    if contests.iter().any(|joined| joined.parts.len() > 1) {
        election.assume(say!("{names} are each read alone, and added up as parts of one vote"))?;
    }
    if !election.loaded().is_ok_and(|loaded| is_blocked(loaded) || is_sum(loaded, parts)) {
        if request.hints.keep.is_some() {
            let why = say!(
                "A voter stands in more than one of {names}, and --keep chooses only within each. Which ballot counts?"
            );
            return Err(DraftError::ask(Check::RepeatedVoter, files[0].name(), why, [take_out_repeat()]).into());
        }
        let why = say!("{names} cannot be added up as they are; give them the same columns, headers and spellings");
        return Err(DraftError::ask(Check::UnlikeFiles, files[0].name(), why, []).into());
    }
    Ok(election)
}

fn has_both_answers(joined: &JoinedContest) -> bool {
    let roles: Vec<Role> = options(&joined.contest).iter().map(|option| option.role).collect();
    matches!(roles[..], [Role::Yes, Role::No] | [Role::No, Role::Yes])
}

/// Whether a count has exactly the votes and the invalid ballots that its files have alone.
fn is_sum(loaded: &Loaded, Parts { files, contests, .. }: &Parts) -> bool {
    let invalid =
        |count: &ContestCount| sum(count.stations.iter().filter_map(|one| one.count.account(Account::Invalid)));
    loaded.counts.len() == contests.len()
        && loaded.counts.iter().zip(*contests).all(|(count, JoinedContest { contest, parts, .. })| {
            let has_votes = |at: usize| {
                sum(count.stations.iter().filter_map(|one| one.count.votes.get(at).copied()))
                    == sum(parts.iter().filter_map(|part| part.votes.get(&at).copied()))
            };
            (0..options(contest).len()).all(has_votes)
                && invalid(count)
                    == sum(parts.iter().map(|part| invalid(&files[part.file].loaded.counts[part.contest])))
        })
}

/// The `[[contest]]` of its first file, with the whole ballot paper and with what is assumed of any file.
fn contest_toml(joined: &JoinedContest, files: &[FileCount], texts: &mut [ElectionText]) -> String {
    let mut all = joined
        .parts
        .iter()
        .map(|part| texts[part.file].contest(&files[part.file].loaded.election.contests[part.contest].id).clone());
    let mut table = all.next().unwrap_or_default();
    for other in all {
        table.extend(other.get("unstated_invalid").map(|zero| ("unstated_invalid", zero.clone())));
        for more in other.get("assumed").and_then(Item::as_array).into_iter().flatten().filter_map(Value::as_str) {
            if let Some(own) = table.entry("assumed").or_insert(value(Array::new())).as_array_mut()
                && own.iter().all(|known| known.as_str() != Some(more))
            {
                own.push(more);
            }
        }
    }
    table.insert("id", value(joined.contest.id.as_str()));
    let mut text = ElectionText::default();
    tables(text.root(), "contest").push(table);
    text.list_papers(&joined.contest);
    text.to_string()
}

/// What the contests and options of one file are called in the whole election.
struct Renaming<'r> {
    file: &'r FileCount,
    contests: Vec<(&'r Contest, &'r Contest)>,
    /// By the old id, and by the old name where the sources may go by that.
    options: BTreeMap<&'r str, &'r Id>,
}

impl<'r> Renaming<'r> {
    fn of(at: usize, file: &'r FileCount, all: &'r [JoinedContest]) -> Self {
        let mut renaming = Self { file, contests: Vec::new(), options: BTreeMap::new() };
        for (new, part) in all.iter().filter_map(|joined| Some((&joined.contest, joined.part(at)?))) {
            let old = &file.loaded.election.contests[part.contest];
            renaming.contests.push((old, new));
            for (own, shared) in options(old).iter().zip(part.options.iter().map(|at| &options(new)[*at])) {
                if own.id != shared.id {
                    renaming.options.extend([own.id.as_str(), name(own)].map(|old| (old, &shared.id)));
                }
            }
        }
        renaming
    }

    fn apply(&self, mut source: Table) -> Vec<Table> {
        self.rename_options(&mut source);
        self.place(&mut source);
        let lacks_options = self.contests.iter().any(|(old, new)| options(old).len() < options(new).len());
        if is_of_totals(&source) && lacks_options && !has_gaps(&self.file.loaded) {
            source.insert("empty_votes", value("zero"));
        }
        self.rename_contests(source)
    }

    fn rename_options(&self, source: &mut Table) {
        let new = |old: &str| self.options.get(old).map_or(old, |id| id.as_str()).to_owned();
        for key in ["options", "figures"] {
            if let Some(columns) = inner(source, key) {
                let renamed: Vec<_> = columns.iter().map(|(old, column)| (new(old), column.clone())).collect();
                columns.clear();
                for (id, column) in renamed {
                    columns.insert(&id, column);
                }
            }
        }
        if self.options.is_empty() || text_of(source, "layout") == Some("marks") {
            return;
        }
        let Some(choices) = source.entry("choices").or_insert(value(InlineTable::new())).as_table_like_mut() else {
            return;
        };
        choices.iter_mut().for_each(|(_, id)| *id = value(new(id.as_str().unwrap_or_default())));
        for (old, id) in &self.options {
            if !choices.contains_key(old) {
                choices.insert(old, value(id.as_str()));
            }
        }
    }

    /// Makes the file's folder its station or a part of its sheets' names, unless it names its own, and lets its ballot numbers begin anew.
    fn place(&self, source: &mut Table) {
        let folder = || Value::from(InlineTable::from_iter([("file", "folder")]));
        let Some(columns) = source.entry("columns").or_insert(value(InlineTable::new())).as_table_like_mut() else {
            return;
        };
        if self.file.has_only_sheets()
            && let Some(station) = columns.get_mut("station").and_then(Item::as_value_mut)
        {
            let own = station.as_array().map_or_else(|| vec![station.clone()], |all| all.iter().cloned().collect());
            *station = Value::Array([folder()].into_iter().chain(own).collect());
        } else if !self.file.names_stations() || !columns.contains_key("station") {
            columns.insert("station", value(folder()));
        }
        if self.contests.iter().any(|(old, new)| old.constituencies[0].id != new.constituencies[0].id) {
            columns.remove("constituency");
        }
        if columns.contains_key("ballot") {
            let mut within = match columns.remove("ballot_within").and_then(|item| item.into_value().ok()) {
                Some(Value::Array(all)) => all,
                one => one.into_iter().collect(),
            };
            within.push(folder());
            within.fmt();
            columns.insert("ballot_within", value(within));
        }
    }

    /// A source whose column names the contests becomes one for each, if any of them has another id now.
    fn rename_contests(&self, mut source: Table) -> Vec<Table> {
        let rename = |id: &mut Item| {
            if let Some((_, new)) = self.contests.iter().find(|(old, _)| Some(old.id.as_str()) == id.as_str()) {
                *id = value(new.id.as_str());
            }
        };
        if let Some(named) = inner(&mut source, "contests") {
            named.iter_mut().for_each(|(_, id)| rename(id));
        } else if let Some(id) = source.get_mut("contest") {
            rename(id);
        } else if self.contests.iter().any(|(old, new)| old.id != new.id) {
            let each = self.contests.iter().filter_map(|(old, new)| rows_of_contest(&source, &old.id, new.id.as_str()));
            return each.collect();
        }
        vec![source]
    }
}
