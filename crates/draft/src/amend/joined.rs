//! Merges two separately drafted elections into one: the list and constituency votes for a Majilis, or two rounds.

use saylau_ingest::Loaded;
use saylau_statement::Open;
use saylau_tally::finding::Code;
use saylau_tally::message::say;
use saylau_tally::text::Id;
use toml_edit::{InlineTable, Item, Table, Value, value};

use super::plan::Plan;
use super::text::{ElectionText, inner, is_of_totals, name, number, tables};
use super::{Election, is_same_file};
use crate::ask::common::one_vote;
use crate::ask::error::refused;
use crate::ask::{Check, DraftError, TallyError};
use crate::request::DraftKind;

impl Election<'_> {
    /// Merges the party-list vote `lists` into this constituency vote and returns the combined plan.
    pub fn with_lists(mut self, lists: Plan) -> Result<Plan, TallyError> {
        let mut lists = Election::new(lists, self.request)?;
        lists.make_maslikhat_lists()?;
        for (election, id, title) in
            [(&mut self, "constituencies", say!("Constituencies")), (&mut lists, "lists", say!("Party lists"))]
        {
            if let [only] = &election.loaded.election.contests.clone()[..] {
                let text = election.text_mut()?;
                text.contest(&only.id).insert("title", name(|language| title.get(language).to_owned()));
                text.rename_contest(&only.id, id);
            }
        }
        self.use_election_title()?;
        let text = ElectionText::parse(&lists.text_mut()?.to_string())?;
        self.join(lists.plan, &lists.loaded, text, "lists")?;
        self.finished()
    }

    /// Finishes an election that has only the list vote (`are_lists`) or only the constituency vote. Notes the omission
    /// if the law in force provides for both.
    pub fn with_one_vote(mut self, are_lists: bool) -> Result<Plan, TallyError> {
        let choices = &self.request.choices;
        if choices.kind == DraftKind::Maslikhat && are_lists {
            self.make_maslikhat_lists()?;
            self.use_election_title()?;
        } else if let Some(seats) = choices.seats.filter(|seats| *seats > 1 && choices.kind == DraftKind::Maslikhat) {
            let why = say!("these are the votes of candidates, and only lists share seats; remove this setting");
            return Err(refused(&format!("--seats {seats}"), why).into());
        } else if choices.has_both_votes(self.request.law()) {
            self.assume(one_vote(are_lists))?;
        }
        self.finished()
    }

    /// In a maslikhat election, turns contests that were read as national party lists into maslikhat lists with the
    /// number of seats from `--seats`.
    fn make_maslikhat_lists(&mut self) -> Result<(), TallyError> {
        let choices = &self.request.choices;
        for contest in self.contests()?.iter().filter(|_| choices.kind == DraftKind::Maslikhat) {
            let why =
                || DraftError::File(say!("say how many seats of the maslikhat the lists share, such as --seats 15"));
            let seats = choices.seats.ok_or_else(why)?;
            self.list_papers(contest)?;
            let text = self.text_mut()?;
            text.contest(&contest.id).insert("kind", value("maslikhat-list"));
            for constituency in &contest.constituencies {
                let id =
                    Id::new("1").ok().filter(|_| constituency.id == Id::nation()).unwrap_or(constituency.id.clone());
                if id != constituency.id {
                    text.rename_only_constituency(contest, &constituency.id, &id);
                }
                text.constituency(contest, &id).insert("seats", number(seats));
            }
        }
        Ok(())
    }

    /// Replaces the title of a single vote with that of the whole election, unless the user gave a title.
    pub fn use_election_title(&mut self) -> Result<(), DraftError> {
        let choices = &self.request.choices;
        if choices.title.is_none() {
            self.text_mut()?.root().insert("title", name(|language| choices.called().get(language).to_owned()));
        }
        Ok(())
    }

    /// Merges the plan `other`, with its `count` and possibly edited `text`, into this election. Files that this one
    /// does not have yet go into the subfolder `folder`.
    pub fn join(
        &mut self,
        mut other: Plan,
        count: &Loaded,
        mut text: ElectionText,
        folder: &str,
    ) -> Result<(), TallyError> {
        ensure_all_stations(&other, count)?;
        // The whole election has a single register of stations.
        let register =
            text.root().get("register").and_then(|register| register.get("file")?.as_str()).map(str::to_owned);
        let (own, mut shared) = (self.request.store.named(&self.plan.draft.files), Vec::new());
        let files = self.request.store.named(&other.draft.files);
        for (path, name) in files.into_iter().filter(|(_, name)| Some(name) != register.as_ref()) {
            match own.iter().find(|(known, _)| is_same_file(known, &path)) {
                Some((_, known)) => shared.push((name, known.clone())),
                None => self.plan.draft.files.push((path.to_path_buf(), format!("{folder}/{name}"))),
            }
        }
        let copies = other.draft.copy.take().into_iter().chain(other.copies);
        self.plan.copies.extend(copies.map(|(name, text)| (format!("{folder}/{name}"), text)));
        let moved = |file: &mut Value| {
            let name = file.as_str().unwrap_or_default();
            let known = shared.iter().find(|(other, _)| other == name).map(|(_, known)| known.clone());
            *file = known.unwrap_or_else(|| format!("{folder}/{name}")).into();
        };
        for source in tables(text.root(), "source").iter_mut() {
            match source.get_mut("files") {
                Some(Item::Value(Value::Array(files))) => files.iter_mut().for_each(moved),
                Some(Item::Value(file)) => moved(file),
                _ => {}
            }
        }
        tables(text.root(), "original")
            .iter_mut()
            .filter_map(|original| original.get_mut("file")?.as_value_mut())
            .for_each(moved);
        self.text_mut()?.absorb(text)?;
        if other.names_voters {
            self.text_mut()?.root().insert("names_voters", toml_edit::value(true));
        }
        let plan = &mut self.plan;
        other.draft.assumed.retain(|assumed| !plan.draft.assumed.contains(assumed));
        other.draft.open.retain(|open| !plan.draft.open.contains(open));
        plan.draft.assumed.append(&mut other.draft.assumed);
        plan.draft.open.append(&mut other.draft.open);
        plan.reading.append(other.reading);
        plan.names_voters |= other.names_voters;
        plan.listed = plan.listed.take().or(other.listed);
        plan.originals = None;
        Ok(())
    }
}

/// Fails if the tables say that not all stations are counted. An election states its number of stations only once, so
/// after a merge the other contests would hide the gap.
fn ensure_all_stations(plan: &Plan, count: &Loaded) -> Result<(), DraftError> {
    if plan.draft.open.contains(&Open::Stations)
        || count.findings.iter().any(|finding| finding.code == Code::StationsNotAsStated)
    {
        let file = plan.draft.files.first().map(|(path, _)| path.display().to_string()).unwrap_or_default();
        let question = say!("this table says that not all stations are counted; give it once they are");
        return Err(DraftError::ask(Check::MissingFigure, file, question, []));
    }
    Ok(())
}

impl ElectionText {
    /// Changes the id of a contest, and the references to it in its sources.
    pub(super) fn rename_contest(&mut self, old: &Id, new: &str) {
        let is_alone = tables(self.root(), "contest").len() == 1;
        let mut own_rows = Vec::new();
        for source in self.sources(old) {
            if let Some(named) = inner(source, "contests") {
                let own = named.iter_mut().filter(|(_, id)| id.as_str() == Some(old.as_str()));
                own.for_each(|(_, id)| *id = value(new));
            } else if is_alone || source.contains_key("contest") {
                inner(source, "columns").and_then(|columns| columns.remove("contest"));
                source.insert("contest", value(new));
            } else {
                own_rows.extend(rows_of_contest(source, old, new));
            }
        }
        if !own_rows.is_empty() {
            tables(self.root(), "source").extend(own_rows);
        }
        self.contest(old).insert("id", value(new));
    }
}

/// A copy of a source whose columns name the contest, for the rows of `old` alone and under the id `new`.
pub fn rows_of_contest(source: &Table, old: &Id, new: &str) -> Option<Table> {
    let mut own = source.clone().into_inline_table().into_table();
    let columns = match inner(&mut own, "columns")?.remove("contest")?.into_value().ok()? {
        Value::Array(columns) => columns.into_iter().collect(),
        column => vec![column],
    };
    let key = |column: &Value| column.as_str().map(str::to_owned).or_else(|| Some(column.as_integer()?.to_string()));
    let cells = columns.iter().zip(old.as_str().splitn(columns.len(), '/'));
    let kept: InlineTable = cells.map(|(column, cell)| Some((key(column)?, cell))).collect::<Option<_>>()?;
    own.remove("other_contests");
    own.extend([("contest", value(new)), (if is_of_totals(source) { "keep" } else { "where" }, value(kept))]);
    Some(own)
}
