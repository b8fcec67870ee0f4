//! Writes the contests of the combined election into `election.toml`.

use saylau_tally::Kind;
use saylau_tally::election::{Contest, ContestKind, Election, FilledBy};
use saylau_tally::law::Edition;
use saylau_tally::text::Id;
use toml_edit::{Array, Item, Table, value};

use super::combined::CombinedElection;
use crate::amend::text::{ElectionText, day, name, number, own_name, serialized, tables, with_id};
use crate::contests::is_second_round;

fn set<const N: usize>(table: &mut Table, keys: [(&str, Option<Item>); N]) {
    for (key, item) in keys {
        match item {
            Some(item) => table.insert(key, item),
            None => table.remove(key),
        };
    }
}

impl CombinedElection<'_> {
    /// Writes the parties, contests and ballot papers that have been added or changed since `before`.
    pub(super) fn write(&self, before: &Election, text: &mut ElectionText) {
        for party in &self.election.parties[before.parties.len()..] {
            let keys = [("name", own_name(&party.name, &party.id)), ("color", party.color.as_ref().map(value))];
            set(with_id(text.tables("party"), &party.id), keys);
        }
        for contest in &self.election.contests {
            let (table, earlier) = (text.contest(&contest.id), before.contest(&contest.id));
            if earlier.is_none() {
                self.write_settings(contest, table);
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
                || contest.constituencies.iter().any(|paper| paper.id != Id::nation());
            for paper in contest.constituencies.iter().filter(|_| is_listed) {
                let region = paper.region.as_ref().map(|region| value(region.as_str()));
                let keys = [
                    ("name", own_name(&paper.name, &paper.id)),
                    ("region", region),
                    ("seats", paper.seats.map(number)),
                ];
                set(with_id(tables(table, "constituency"), &paper.id), keys);
            }
            text.write_options(contest);
        }
    }

    fn write_settings(&self, contest: &Contest, table: &mut Table) {
        let (kind, extra) = match &contest.kind {
            ContestKind::President => ("president", None),
            ContestKind::MajilisList if Edition::has_kurultai(self.election.date) => ("kurultai-list", None),
            ContestKind::MajilisList => ("majilis-list", None),
            ContestKind::MajilisConstituency => ("majilis-constituency", None),
            ContestKind::Senate => ("senate", None),
            ContestKind::Akim => ("akim", None),
            ContestKind::Recall => ("recall", None),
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
        table.extend([("kind", value(kind))].into_iter().chain(extra));
        let is_by_law = matches!(contest.kind, ContestKind::MajilisConstituency | ContestKind::Senate);
        let assumed = [
            (is_by_law && self.election.part.is_none() && !is_second_round(contest)).then_some("constituencies"),
            self.assume_stations.get(&contest.id).map(|_| "stations"),
        ];
        let assumed: Array = assumed.into_iter().flatten().collect();
        // The contest for regions that fill one seat needs a title if other regions fill one seat per term.
        let first_rounds = self.election.contests.iter().filter(|other| !is_second_round(other)).count();
        let default_title = saylau_ingest::import::title_of(Kind::Senate)
            .filter(|_| contest.kind == ContestKind::Senate && first_rounds > 1 && !is_second_round(contest));
        let default_title = default_title.map(|title| name(|language| title.get(language).to_owned()));
        let keys = [
            ("title", own_name(&contest.title, &contest.id).or(default_title)),
            ("votes_each", (contest.votes_each > 1).then(|| number(contest.votes_each))),
            ("round", is_second_round(contest).then(|| number(2))),
            ("follows", contest.first_round().map(|first| value(first.as_str()))),
            ("date", self.days.get(&contest.id).copied().map(day)),
            ("assumed", (!assumed.is_empty()).then(|| value(assumed))),
        ];
        set(table, keys);
    }
}
