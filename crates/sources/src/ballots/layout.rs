//! A plan compiled for counting, in which every name has an index and every count has a position in one array.
//!
//! For each contest in which it takes part, a station has a bucket of consecutive counts: one per option on its ballot
//! paper, followed by blank, invalid and overvoted. A table maps each ballot paper and spelling to an offset in the
//! bucket.

use std::collections::BTreeSet;

use super::error::Error;
use super::names::Names;
use super::plan::{Plan, Stations};
use super::scanner::Instructions;

/// The offsets of the special counts, relative to the end of a bucket's options.
pub(super) const BLANK: usize = 0;
pub(super) const INVALID: usize = 1;
pub(super) const OVERVOTED: usize = 2;
pub(super) const MARK_COUNT: usize = 3;

/// The sentinel offset of a spelling that is not on a ballot paper.
pub(super) const ABSENT: u16 = u16::MAX;

/// The sentinel base of a station that does not take part in a contest.
pub(super) const NO_BASE: u32 = u32::MAX;

/// The maximum number of stations when counting without a register.
pub(super) const MAX_STATIONS: usize = 1 << 20;

/// The location of a station's counts for one contest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Bucket {
    /// The index of the bucket's first count, or [`NO_BASE`].
    pub base: u32,
    /// The index of the ballot paper's first entry in [`Layout::choice_offsets`].
    pub table: u32,
}

/// A ballot paper.
#[derive(Clone, Debug)]
pub(super) struct Paper {
    pub contest: usize,
    pub ballot: usize,
    pub options: usize,
}

/// A compiled plan.
pub(super) struct Layout<'p> {
    pub plan: &'p Plan,
    pub instructions: Instructions,
    /// The minimum number of cells in a row.
    pub min_cells: usize,
    pub contests: Names,
    pub choices: Names,
    /// The offset within a bucket for each paper and choice, or [`ABSENT`].
    pub choice_offsets: Vec<u16>,
    pub papers: Vec<Paper>,
    /// The stations known in advance. Empty for [`Stations::AsFound`].
    pub stations: Names,
    /// The bucket for each station and contest.
    pub buckets: Vec<Bucket>,
    /// The number of counts used by the stations known in advance.
    pub counts_len: usize,
    pub discovers_stations: bool,
}

impl<'p> Layout<'p> {
    pub(super) fn new(plan: &'p Plan) -> Result<Self, Error> {
        validate_plan(plan)?;
        let columns = &plan.columns;
        let used = [columns.ballot, columns.contest, Some(columns.choice)];
        let min_cells = used.into_iter().flatten().chain(columns.station.iter().copied()).max().unwrap_or(0) + 1;
        if plan.expected_cells.is_some_and(|cells| cells < min_cells) || min_cells > usize::from(u16::MAX) {
            return Err(Error::Plan(format!("the columns require {min_cells} cells per row, but rows have fewer")));
        }
        let contests = Names::from_names(plan.contests.iter().map(|contest| contest.id.as_bytes()));
        let choices = collect_choices(plan);
        let papers: Vec<Paper> = plan
            .contests
            .iter()
            .enumerate()
            .flat_map(|(contest, contest_plan)| {
                let paper = move |(ballot, paper): (usize, &super::plan::BallotPlan)| Paper {
                    contest,
                    ballot,
                    options: paper.options,
                };
                contest_plan.ballots.iter().enumerate().map(paper)
            })
            .collect();
        let mut layout = Self {
            plan,
            instructions: Instructions::detect(plan.settings.scanner),
            min_cells,
            contests,
            choice_offsets: vec![ABSENT; papers.len() * choices.len()],
            choices,
            papers,
            stations: Names::new(),
            buckets: Vec::new(),
            counts_len: 0,
            discovers_stations: matches!(plan.stations, Stations::AsFound),
        };
        layout.fill_choice_offsets()?;
        layout.allocate_stations()?;
        Ok(layout)
    }

    /// Allocates a bucket per contest for a newly found station, starting at `base`. Returns the buckets and the index
    /// after the last.
    pub(super) fn allocate_buckets(&self, mut base: usize) -> Result<(Vec<Bucket>, usize), Error> {
        let mut buckets = Vec::with_capacity(self.plan.contests.len());
        for (index, paper) in self.papers.iter().enumerate() {
            buckets.push(self.bucket(base, index)?);
            base += paper.options + MARK_COUNT;
        }
        Ok((buckets, base))
    }

    /// Returns the paper whose offsets start at `table`.
    pub(super) fn paper(&self, table: u32) -> &Paper {
        &self.papers[table as usize / self.choices.len().max(1)]
    }

    fn bucket(&self, base: usize, paper: usize) -> Result<Bucket, Error> {
        let number = |value: usize| u32::try_from(value).ok().filter(|number| *number < NO_BASE);
        let too_many = || Error::Plan("too many counts for a 32-bit index".to_owned());
        Ok(Bucket {
            base: number(base).ok_or_else(too_many)?,
            table: number(paper * self.choices.len()).ok_or_else(too_many)?,
        })
    }

    fn fill_choice_offsets(&mut self) -> Result<(), Error> {
        let plan = self.plan;
        let marks = &plan.marks;
        for (index, paper) in self.papers.iter().enumerate() {
            let paper_plan = &plan.contests[paper.contest].ballots[paper.ballot];
            let options = paper_plan.spellings.iter().map(|(spelling, option)| (spelling, *option));
            let marked = [(&marks.blank, BLANK), (&marks.invalid, INVALID), (&marks.overvoted, OVERVOTED)];
            let marked = marked
                .into_iter()
                .flat_map(|(spellings, mark)| spellings.iter().map(move |spelling| (spelling, paper.options + mark)));
            for (spelling, offset) in options.chain(marked) {
                let offset = u16::try_from(offset).ok().filter(|offset| *offset < ABSENT);
                let offset = offset.ok_or_else(|| Error::Plan("a ballot paper has too many options".to_owned()))?;
                let choice = self.choices.find(spelling.as_bytes()).map_or(0, |choice| choice as usize);
                let entry = &mut self.choice_offsets[index * self.choices.len() + choice];
                if *entry != ABSENT && *entry != offset {
                    return Err(Error::Plan(format!("the choice `{spelling}` has two meanings on one ballot paper")));
                }
                *entry = offset;
            }
        }
        Ok(())
    }

    fn allocate_stations(&mut self) -> Result<(), Error> {
        let plan = self.plan;
        match &plan.stations {
            Stations::AsFound => {}
            Stations::One(name) => {
                self.stations = Names::from_names([name.as_bytes()]);
                (self.buckets, self.counts_len) = self.allocate_buckets(0)?;
            }
            Stations::Known(stations) => {
                self.stations = Names::from_names(stations.iter().map(|station| station.name.as_bytes()));
                let mut first = Vec::with_capacity(plan.contests.len());
                let mut papers = 0;
                for contest in &plan.contests {
                    first.push(papers);
                    papers += contest.ballots.len();
                }
                for station in stations {
                    for (first, ballot) in first.iter().zip(&station.ballots) {
                        let mut bucket = Bucket { base: NO_BASE, table: 0 };
                        if let Some(ballot) = ballot {
                            bucket = self.bucket(self.counts_len, first + ballot)?;
                            self.counts_len += self.papers[first + ballot].options + MARK_COUNT;
                        }
                        self.buckets.push(bucket);
                    }
                }
            }
        }
        Ok(())
    }
}

/// Collects the distinct spellings in the plan.
fn collect_choices(plan: &Plan) -> Names {
    let marks = [&plan.marks.blank, &plan.marks.invalid, &plan.marks.overvoted];
    let marks = marks.into_iter().flatten().map(String::as_bytes);
    let papers = plan.contests.iter().flat_map(|contest| &contest.ballots);
    let options = papers.flat_map(|paper| paper.spellings.iter().map(|(spelling, _)| spelling.as_bytes()));
    let all: BTreeSet<&[u8]> = marks.chain(options).collect();
    Names::from_names(all)
}

/// Checks that a plan is internally consistent.
pub(super) fn validate_plan(plan: &Plan) -> Result<(), Error> {
    let fail = |message: String| Err(Error::Plan(message));
    if !plan.delimiter.is_ascii() || matches!(plan.delimiter, b'"' | b'\n' | b'\r') {
        return fail("the delimiter must be an ASCII character other than a quote, CR or LF".to_owned());
    }
    if plan.default_contest >= plan.contests.len() {
        return fail("the default contest is not in the plan".to_owned());
    }
    let ids: BTreeSet<&str> = plan.contests.iter().map(|contest| contest.id.as_str()).collect();
    if ids.len() < plan.contests.len() {
        return fail("two contests have the same name".to_owned());
    }
    let mut papers = plan.contests.iter().flat_map(|contest| &contest.ballots);
    if let Some(paper) = papers.find(|paper| paper.spellings.iter().any(|(_, option)| *option >= paper.options)) {
        return fail(format!("a spelling on the ballot paper of `{}` refers to a missing option", paper.constituency));
    }
    match &plan.stations {
        Stations::One(_) | Stations::AsFound => {
            if plan.contests.iter().any(|contest| contest.ballots.len() != 1) {
                return fail(
                    "without a register of stations, every contest must have exactly one ballot paper".to_owned(),
                );
            }
            if matches!(plan.stations, Stations::AsFound) == plan.columns.station.is_empty() {
                return fail(
                    "`Stations::AsFound` requires a station column, and `Stations::One` forbids one".to_owned(),
                );
            }
        }
        Stations::Known(stations) => {
            let names: BTreeSet<&str> = stations.iter().map(|station| station.name.as_str()).collect();
            if names.len() < stations.len() {
                return fail("two stations have the same name".to_owned());
            }
            if plan.columns.station.is_empty() {
                return fail("a register of stations needs a station column".to_owned());
            }
            for station in stations {
                let is_valid = |(contest, ballot): (&super::plan::ContestPlan, &Option<usize>)| {
                    ballot.is_none_or(|ballot| ballot < contest.ballots.len())
                };
                if station.ballots.len() != plan.contests.len()
                    || !plan.contests.iter().zip(&station.ballots).all(is_valid)
                {
                    return fail(format!(
                        "station `{}` refers to a ballot paper that is not in the plan",
                        station.name
                    ));
                }
            }
        }
    }
    Ok(())
}
