//! Makes one election of two that were drafted apart: the two votes for a Majilis, or two rounds.

use saylau_ingest::Loaded;
use saylau_tally::finding::Code;
use saylau_tally::message::{Message, say};
use saylau_tally::text::Id;
use toml_edit::{Item, Value, value};

use super::text::{ElectionText, inner, name, number, tables};
use super::{Election, is_one_file, refused};
use crate::plan::Plan;
use crate::{DraftError, DraftKind, Open, TallyError};

/// What the result says of a Majilis of which one vote is counted.
pub(crate) fn one_vote(are_lists: bool) -> Message {
    if are_lists {
        say!("only the vote for the party lists is given; the seats of the constituencies are not in this result")
    } else {
        say!("only the vote in constituencies is given; the seats of the party lists are not in this result")
    }
}

impl Election<'_> {
    /// Adds the vote for the `lists` to that in the constituencies.
    pub(crate) fn with_lists(mut self, lists: Plan) -> Result<Plan, TallyError> {
        let mut lists = Election::of(lists, self.request)?;
        lists.give_seats()?;
        for (election, id, title) in
            [(&mut self, "constituencies", say!("Constituencies")), (&mut lists, "lists", say!("Party lists"))]
        {
            if let [only] = &election.loaded.election.contests.clone()[..] {
                let text = election.edit()?;
                text.contest(&only.id).insert("title", name(|language| title.get(language).to_owned()));
                text.rename_contest(&only.id, id);
            }
        }
        self.call_by_its_kind()?;
        let text = ElectionText::parse(&lists.edit()?.to_string())?;
        self.join(lists.plan, &lists.loaded, text, "lists")?;
        self.finished()
    }

    /// The election of one of the two votes, which says so where the law of the day has both.
    pub(crate) fn with_one_vote(mut self, are_lists: bool) -> Result<Plan, TallyError> {
        let choices = &self.request.choices;
        if choices.kind == DraftKind::Maslikhat && are_lists {
            self.give_seats()?;
            self.call_by_its_kind()?;
        } else if let Some(seats) = choices.seats.filter(|seats| *seats > 1 && choices.kind == DraftKind::Maslikhat) {
            let why = say!("these are the votes of candidates, and only lists share seats; leave the option out");
            return Err(refused(&format!("--seats {seats}"), why).into());
        } else if choices.has_both_votes() {
            self.assume(one_vote(are_lists))?;
        }
        self.finished()
    }

    /// Makes lists that were read as those of the nation the lists of a maslikhat, with its seats.
    fn give_seats(&mut self) -> Result<(), TallyError> {
        let choices = &self.request.choices;
        for contest in self.contests()?.iter().filter(|_| choices.kind == DraftKind::Maslikhat) {
            let why =
                || DraftError::File(say!("say how many seats of the maslikhat the lists share, such as --seats 15"));
            let seats = choices.seats.ok_or_else(why)?;
            self.list_papers(contest)?;
            let text = self.edit()?;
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

    /// Gives it the title of the whole election, in the place of that of one vote.
    fn call_by_its_kind(&mut self) -> Result<(), DraftError> {
        let choices = &self.request.choices;
        if choices.title.is_none() {
            self.edit()?.root().insert("title", name(|language| choices.called().get(language).to_owned()));
        }
        Ok(())
    }

    /// Adds another election, whose `text` may have been edited. Files that this one lacks go into a `folder`.
    pub(super) fn join(
        &mut self,
        mut other: Plan,
        count: &Loaded,
        mut text: ElectionText,
        folder: &str,
    ) -> Result<(), TallyError> {
        has_all_stations(&other, count)?;
        // A register of the stations is one for the whole election.
        let register =
            text.root().get("register").and_then(|register| register.get("file")?.as_str()).map(str::to_owned);
        let (own, mut shared) = (self.request.store.named(&self.plan.draft.files), Vec::new());
        let files = self.request.store.named(&other.draft.files);
        for (path, name) in files.into_iter().filter(|(_, name)| Some(name) != register.as_ref()) {
            match own.iter().find(|(known, _)| is_one_file(known, &path)) {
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
        self.edit()?.absorb(text)?;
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

/// Refuses tables that say that their count is not complete. An election states the number of its stations once, so the other contests would hide it.
fn has_all_stations(plan: &Plan, count: &Loaded) -> Result<(), DraftError> {
    if plan.draft.open.contains(&Open::Stations)
        || count.findings.iter().any(|finding| finding.code == Code::StationsNotAsStated)
    {
        let file = plan.draft.files.first().map(|(path, _)| path.display().to_string()).unwrap_or_default();
        let question = say!("this table says that not all stations are counted; give it once they are");
        return Err(DraftError::Unclear { file, question, readings: Message::default() });
    }
    Ok(())
}

impl ElectionText {
    /// Gives a contest another identifier, in its sources and in the register too.
    pub(super) fn rename_contest(&mut self, old: &Id, new: &str) {
        let is_alone = tables(self.root(), "contest").len() == 1;
        for source in self.sources(old) {
            if let Some(named) = inner(source, "contests") {
                let own = named.iter_mut().filter(|(_, id)| id.as_str() == Some(old.as_str()));
                own.for_each(|(_, id)| *id = value(new));
            } else if is_alone || source.contains_key("contest") {
                inner(source, "columns").and_then(|columns| columns.remove("contest"));
                source.insert("contest", value(new));
            }
        }
        self.contest(old).insert("id", value(new));
    }
}
