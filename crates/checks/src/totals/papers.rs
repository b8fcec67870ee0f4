//! Collects the figures of each ballot paper by place, to test whether a loose end would change the outcome.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Deref;

use rustc_hash::FxHashMap;
use saylau_draft::law::{Law, Tally};
use saylau_draft::words::sum;
use saylau_guess::propose::totals::{TableReading, accounts};
use saylau_reading::facts::Fact;
use saylau_reading::words;
use saylau_statement::compile::visible;
use saylau_tally::count::Account;

/// Figures with a slip or two differ from the true ones by no more than one vote in this many.
pub(super) const SLIP_ONE_IN: u64 = 20;

/// A place gets room for so many figures at once, if its paper has as many names.
const USUAL_NAMES: usize = 12;

/// Whether two counts of several names differ, and by no more than a slip or two.
pub(super) fn differ_by_slips(votes: &[u64], others: &[u64]) -> bool {
    let slips = sum(votes.iter().zip(others).map(|(own, other)| own.abs_diff(*other)));
    votes.len() > 1 && (1..=sum(votes.iter().copied()) / SLIP_ONE_IN).contains(&slips)
}

/// The names and votes of one ballot paper: a contest, or a constituency with its own outcome.
pub struct Paper<'p> {
    pub title: String,
    tally: Tally<'p>,
    pub places: Vec<PlaceResult<'p>>,
}

impl<'p> Deref for Paper<'p> {
    type Target = Tally<'p>;

    fn deref(&self) -> &Tally<'p> {
        &self.tally
    }
}

/// The figures that one place reports for a ballot paper.
pub struct PlaceResult<'p> {
    pub taken: &'p TableReading<'p>,
    /// The index of the place's first row.
    pub row: usize,
    pub figures: Vec<Figure>,
    pub invalid: u64,
    /// The blank ballots that are taken to be among the invalid ones.
    pub blank: u64,
    pub on_list: Option<u64>,
}

/// The votes of one name in one row. `name` is an index into the paper's names.
#[derive(Clone, Copy)]
pub struct Figure {
    pub row: usize,
    pub name: usize,
    pub votes: u64,
}

impl<'p> Paper<'p> {
    /// Collects the ballot papers of all tables. If the tables are counted `together`, contests with the same title are
    /// merged.
    pub(super) fn all(results: &'p [TableReading<'p>], together: bool, law: &'p Law) -> Vec<Self> {
        let choices = &law.request.choices;
        let mut all: Vec<Self> = Vec::new();
        let mut titled: BTreeMap<(usize, u32, String), usize> = BTreeMap::new();
        let mut by_name: FxHashMap<(usize, String), usize> = FxHashMap::default();
        let is_one = together && results.len() > 1;
        for (number, taken) in results.iter().enumerate().filter(|(_, taken)| taken.open.is_whole()) {
            let facts = &taken.reading.facts;
            let district = taken.district().filter(|_| choices.in_constituencies());
            let district = district.map(|position| &taken.table.columns[position - 1]);
            let contests: FxHashMap<u32, _> = taken.contests().map(|contest| (contest.number, contest)).collect();
            let options: FxHashMap<_, _> = taken
                .contests()
                .flat_map(|contest| {
                    contest.options.iter().map(move |(choice, name, _)| ((contest.number, *choice), name))
                })
                .collect();
            let (mut papers, mut places, mut names) =
                (FxHashMap::default(), FxHashMap::default(), FxHashMap::default());
            // Most choices stand on one paper only, and are found here without a search.
            let mut last_names = vec![None; facts.choices.len()];
            for run in facts.by_place() {
                let (Some(contest), row) = (contests.get(&run[0].contest), run[0].row as usize) else { continue };
                let at = *papers.entry((contest.number, district.map(|column| column.name_code(row)))).or_insert_with(
                    || {
                        let district = district.map(|column| column.name_of(row)).filter(|name| *name != contest.title);
                        let title = format!("{} {}", contest.title, district.unwrap_or_default());
                        let (table, contest) = if is_one { (0, 0) } else { (number, contest.number) };
                        *titled.entry((table, contest, words::key(&title))).or_insert_with(|| {
                            let title = title.trim().to_owned();
                            all.push(Self { title, tally: Tally::new([], 0, law), places: Vec::new() });
                            all.len() - 1
                        })
                    },
                );
                let paper = &mut all[at];
                let place = *places.entry((at, run[0].place)).or_insert_with(|| {
                    let figures = Vec::with_capacity(run.len().max(contest.options.len().min(USUAL_NAMES)));
                    paper.places.push(PlaceResult { figures, ..PlaceResult::new(taken, &run[0]) });
                    paper.places.len() - 1
                });
                for fact in run {
                    let last = &mut last_names[fact.choice as usize];
                    let name = match *last {
                        Some((paper, name)) if paper == at => name,
                        _ => {
                            let name = *names.entry((at, fact.choice)).or_insert_with(|| {
                                let name = *options.get(&(contest.number, fact.choice))?;
                                Some(
                                    *by_name
                                        .entry((at, if is_one { words::key(name) } else { name.clone() }))
                                        .or_insert_with(|| paper.add(name)),
                                )
                            });
                            last.insert((at, name)).1
                        }
                    };
                    let place = &mut paper.places[place];
                    match (name, facts.choices[fact.choice as usize].account) {
                        (Some(name), _) => {
                            place.figures.push(Figure { row: fact.row as usize, name, votes: fact.figure });
                            paper.tally.votes[name] = paper.tally.votes[name].saturating_add(fact.figure);
                        }
                        (None, Some(words::Account::Invalid)) => {
                            let lines = &taken.account_rows;
                            let is_among = lines.get(&facts.choices[fact.choice as usize].text)
                                == Some(&Account::Blank)
                                && lines.values().any(|line| *line == Account::Invalid);
                            let ballots = if is_among { &mut place.blank } else { &mut place.invalid };
                            *ballots = ballots.saturating_add(fact.figure);
                        }
                        (None, Some(words::Account::Electors))
                            if !words::is_away(&facts.choices[fact.choice as usize].text) =>
                        {
                            place.on_list = place.on_list.max(Some(fact.figure));
                        }
                        _ => {}
                    }
                }
            }
        }
        for place in all.iter_mut().flat_map(|paper| &mut paper.places).filter(|place| place.blank > place.invalid) {
            place.invalid = sum([place.invalid, std::mem::take(&mut place.blank)]);
        }
        for paper in &mut all {
            paper.tally.invalid = sum(paper.places.iter().map(|place| place.invalid));
        }
        all.retain(|paper| !paper.names.is_empty());
        all
    }

    /// Those of `all` papers that have figures from this table.
    pub fn of_table<'a>(all: &'a [Self], taken: &'a TableReading) -> impl Iterator<Item = &'a Self> {
        all.iter().filter(move |paper| paper.places_of(taken).next().is_some())
    }

    /// Its places in this table.
    pub(crate) fn places_of(&self, taken: &TableReading) -> impl Iterator<Item = &PlaceResult<'p>> + Clone {
        self.places.iter().filter(move |place| place.is_of(taken))
    }

    fn add(&mut self, name: &'p str) -> usize {
        self.tally.names.push(name);
        self.tally.votes.push(0);
        self.names.len() - 1
    }

    /// The file name to use in questions about this ballot paper.
    pub(super) fn file(&self) -> String {
        self.places[0].taken.open.called()
    }

    /// The votes of each name in one `place`.
    pub(super) fn votes_in(&self, place: &PlaceResult) -> Vec<u64> {
        let mut votes = vec![0; self.votes.len()];
        for figure in &place.figures {
            votes[figure.name] = sum([votes[figure.name], figure.votes]);
        }
        votes
    }

    /// Whether the outcome would change if each figure of this table had these `other` votes.
    pub(super) fn differs_with(&self, taken: &TableReading, other: impl Fn(&Figure) -> u64) -> bool {
        let mut votes = vec![0; self.votes.len()];
        for place in &self.places {
            for figure in &place.figures {
                let own = if place.is_of(taken) { other(figure) } else { figure.votes };
                votes[figure.name] = sum([votes[figure.name], own]);
            }
        }
        self.changes_outcome(&votes, self.invalid)
    }

    /// Whether the outcome would change without the first place of each pair, or without the second.
    pub(super) fn depends_on_either<'a>(&self, pairs: impl Iterator<Item = [&'a PlaceResult<'a>; 2]>) -> bool {
        let (firsts, seconds): (BTreeSet<_>, BTreeSet<_>) =
            pairs.map(|[first, again]| (std::ptr::from_ref(first), std::ptr::from_ref(again))).unzip();
        [seconds, firsts].iter().any(|dropped| self.depends_on(|place, _| dropped.contains(&std::ptr::from_ref(place))))
    }

    /// Whether the outcome would change without the figures that `is_meant` selects. False if no votes would remain.
    pub(crate) fn depends_on(&self, is_meant: impl Fn(&PlaceResult, &Figure) -> bool) -> bool {
        let (mut votes, mut invalid) = (vec![0_u64; self.votes.len()], 0_u64);
        for place in self.places.iter().filter(|_| self.law.request.choices.decides()) {
            let mut left = place.figures.iter().filter(|figure| !is_meant(place, figure)).peekable();
            invalid = invalid.saturating_add(if left.peek().is_some() { place.invalid } else { 0 });
            left.for_each(|figure| votes[figure.name] = votes[figure.name].saturating_add(figure.votes));
        }
        votes.iter().any(|votes| *votes > 0) && self.changes_outcome(&votes, invalid)
    }
}

impl<'p> PlaceResult<'p> {
    fn new(taken: &'p TableReading<'p>, fact: &Fact) -> Self {
        let row = fact.row as usize;
        let account = |account| match taken.elsewhere.of(fact).and_then(|lines| lines.get(&account)) {
            Some(figure) => Some(*figure),
            None => accounts::row_sum(taken.table, taken.accounts.get(&account)?, row),
        };
        let columns = taken.accounts.get(&Account::Blank).zip(taken.accounts.get(&Account::Invalid));
        let is_among = columns.is_some_and(|(blank, invalid)| !blank.iter().any(|at| invalid.contains(at)));
        Self {
            taken,
            row,
            figures: Vec::new(),
            blank: account(Account::Blank).filter(|_| is_among).unwrap_or(0),
            invalid: account(Account::Invalid).unwrap_or(0),
            on_list: account(Account::OnList),
        }
    }

    /// Whether its figures are in this table.
    pub(crate) fn is_of(&self, taken: &TableReading) -> bool {
        std::ptr::eq(self.taken, taken)
    }

    pub(super) fn votes(&self) -> u64 {
        sum(self.figures.iter().map(|figure| figure.votes))
    }

    /// The votes and the invalid ballots together.
    pub(super) fn ballots(&self) -> u64 {
        sum([self.votes(), self.invalid])
    }

    /// The non-empty cells that name the place's station.
    pub(super) fn station(&self) -> Vec<&'p str> {
        let file = self.taken.table.file_column().map(|column| column.at);
        let own = self.taken.station.iter().filter(|at| Some(**at) != file);
        own.map(|at| self.taken.table.columns[*at].text(self.row)).filter(|cell| !cell.is_empty()).collect()
    }

    /// The index of the place's file within its table, and its first line number there.
    pub(super) fn line(&self) -> (usize, u64) {
        self.taken.table.place(self.taken.table.lines[self.row])
    }

    /// The place's name in messages: its station, file and line.
    pub(super) fn called(&self) -> String {
        let at = self.taken.open.line_called(self.taken.table.lines[self.row]);
        let station = self.station().join(" ");
        visible(&if station.is_empty() { at } else { format!("“{station}” ({at})") })
    }
}
