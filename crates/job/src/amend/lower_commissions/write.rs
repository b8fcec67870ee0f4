//! Writes the contests that the parts have into `election.toml`.

use saylau_tally::Kind;
use saylau_tally::election::{Contest, ContestKind, Election, FilledBy};
use saylau_tally::law::Edition;
use saylau_tally::text::{Id, Text};
use toml_edit::{Array, Item, Table, value};

use super::whole::Whole;
use crate::amend::is_second;
use crate::amend::text::{ElectionText, day, name, number, serialized, tables, with_id};

fn translated(text: &Text) -> Item {
    name(|language| text.get(language).to_owned())
}

/// A name, unless it only repeats the identifier.
fn own_name(text: &Text, id: &Id) -> Option<Item> {
    (*text != Text::same(id.as_str())).then(|| translated(text))
}

fn set<const N: usize>(table: &mut Table, keys: [(&str, Option<Item>); N]) {
    for (key, item) in keys {
        match item {
            Some(item) => table.insert(key, item),
            None => table.remove(key),
        };
    }
}

impl Whole<'_> {
    /// Writes what the election has gained since it was as `before`.
    pub(super) fn write(&self, before: &Election, text: &mut ElectionText) {
        for party in &self.election.parties[before.parties.len()..] {
            let keys = [("name", own_name(&party.name, &party.id)), ("color", party.color.as_ref().map(value))];
            set(with_id(tables(text.root(), "party"), &party.id), keys);
        }
        for contest in &self.election.contests {
            let (table, earlier) = (text.contest(&contest.id), before.contest(&contest.id));
            if earlier.is_none() {
                self.write_head(contest, table);
            }
            table.extend(self.assume_no_invalid.get(&contest.id).map(|_| ("unstated_invalid", "zero")));
            if let Some(settings) = self.list_settings.get(&contest.id) {
                text.add_list_settings(&contest.id, settings);
            }
            let table = text.contest(&contest.id);
            if earlier.is_some_and(|earlier| earlier.constituencies == contest.constituencies) {
                continue;
            }
            let is_listed = matches!(contest.kind, ContestKind::Maslikhat { .. })
                || contest.constituencies.iter().any(|one| one.id != Id::nation());
            for paper in contest.constituencies.iter().filter(|_| is_listed) {
                let region = paper.region.as_ref().map(|region| value(region.as_str()));
                let keys = [
                    ("name", own_name(&paper.name, &paper.id)),
                    ("region", region),
                    ("seats", paper.seats.map(number)),
                ];
                set(with_id(tables(table, "constituency"), &paper.id), keys);
            }
            text.list_papers(contest);
        }
    }

    fn write_head(&self, contest: &Contest, table: &mut Table) {
        let (kind, more) = match &contest.kind {
            ContestKind::President => ("president", None),
            ContestKind::MajilisList if Edition::has_kurultai(self.election.date) => ("kurultai-list", None),
            ContestKind::MajilisList => ("majilis-list", None),
            ContestKind::MajilisConstituency => ("majilis-constituency", None),
            ContestKind::Senate => ("senate", None),
            ContestKind::Akim => ("akim", None),
            ContestKind::Maslikhat { level, by } => {
                let kind = match by {
                    None => "maslikhat",
                    Some(FilledBy::Lists) => "maslikhat-list",
                    Some(FilledBy::Constituencies) => "maslikhat-constituency",
                    Some(FilledBy::ByElection) => "maslikhat-by-election",
                };
                (kind, Some("level").zip(level.as_ref().and_then(serialized)))
            }
            ContestKind::Referendum { amends_constitution, .. } => {
                ("referendum", Some("amends_constitution").zip(amends_constitution.map(value)))
            }
            ContestKind::Custom(rule) => ("custom", Some("rule").zip(serialized(rule))),
        };
        table.extend([("kind", value(kind))].into_iter().chain(more));
        let is_by_law = matches!(contest.kind, ContestKind::MajilisConstituency | ContestKind::Senate);
        let assumed = [
            (is_by_law && self.election.part.is_none() && !is_second(contest)).then_some("constituencies"),
            self.assume_stations.get(&contest.id).map(|_| "stations"),
        ];
        let assumed: Array = assumed.into_iter().flatten().collect();
        // The regions that fill one seat need a title beside those that fill one for each term.
        let firsts = self.election.contests.iter().filter(|one| !is_second(one)).count();
        let of_kind = saylau_ingest::import::title_of(Kind::Senate)
            .filter(|_| contest.kind == ContestKind::Senate && firsts > 1 && !is_second(contest));
        let of_kind = of_kind.map(|title| name(|language| title.get(language).to_owned()));
        let keys = [
            ("title", own_name(&contest.title, &contest.id).or(of_kind)),
            ("votes_each", (contest.votes_each > 1).then(|| number(contest.votes_each))),
            ("round", is_second(contest).then(|| number(2))),
            ("follows", contest.first_round().map(|first| value(first.as_str()))),
            ("date", self.days.get(&contest.id).copied().map(day)),
            ("assumed", (!assumed.is_empty()).then(|| value(assumed))),
        ];
        set(table, keys);
    }
}
