//! What makes people look at a paper again while it lies on the table: figures that contradict each other, and such as may be right and seldom are.

use std::collections::BTreeMap;

use saylau_tally::count::Account;
use saylau_tally::finding::{Finding, Severity};
use saylau_tally::text::Id;

use super::definition::{Definition, Figures, Form, SheetId, Station};
use super::event::Correction;
use super::{Evening, Sheet};

/// Something about the figures of a protocol that somebody should look at.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Doubt {
    /// Two lines contradict each other.
    Contradiction(Finding),
    /// A line beside the votes is empty, and nothing can be held against it.
    NoFigure(Account),
    /// The list has other voters than the register, as the list of another station would.
    OtherVoters {
        /// The voters on the list.
        listed: u64,
        /// The voters in the register.
        registered: u64,
    },
    /// There are more ballots than voters in the register.
    MoreBallots {
        /// The ballots.
        ballots: u64,
        /// The voters in the register.
        registered: u64,
    },
    /// Of the ballots many are invalid.
    ManyInvalid {
        /// The invalid ones.
        invalid: u64,
        /// All in the boxes.
        ballots: u64,
    },
    /// Nobody voted.
    NoBallots,
    /// Another station has the same figures throughout: its paper may lie here.
    Alike(Id),
}

/// Lists are supplemented until the last hour. A difference of so many in a hundred voters, and no fewer than the second number, is more than that.
const OTHER_VOTERS: (u64, u64) = (2, 15);

/// Where of a hundred ballots so many are invalid, and no fewer than the second number, somebody may have mistaken the line.
const MANY_INVALID: (u64, u64) = (3, 5);

/// Two small stations can have the same figures; of so many votes they hardly ever do.
const TELLING: u64 = 20;

/// Whose figures stand on which paper, line by line.
pub(super) struct Papers<'a>(BTreeMap<(Id, Vec<Option<u64>>), Vec<&'a Id>>);

impl Doubt {
    /// Whether it stands in the way of a result.
    pub fn is_blocking(&self) -> bool {
        matches!(self, Self::Contradiction(finding) if finding.severity == Severity::Blocking)
    }
}

impl Evening {
    /// What is doubtful in the figures of a sheet. Of a form that is being typed, `whole` is false, and nothing is said of lines that are empty yet.
    pub fn doubts(&self, sheet: &SheetId, figures: &Figures, whole: bool) -> Vec<Doubt> {
        let papers = if whole { self.papers() } else { Papers(BTreeMap::new()) };
        let Some(definition) = &self.definition else { return Vec::new() };
        match (definition.station(&sheet.station), definition.form(sheet)) {
            (Some(station), Some(form)) => beside(&papers, (sheet, station, form), figures, whole),
            _ => Vec::new(),
        }
    }

    /// What a correction would make doubtful that is not so now.
    pub fn doubts_of_correction(&self, correction: &Correction) -> Vec<Doubt> {
        let figures = self.figures(&correction.sheet).unwrap_or_default();
        let before = self.doubts(&correction.sheet, &figures, true);
        let mut doubts = self.doubts(&correction.sheet, &correction.applied_to(figures), true);
        doubts.retain(|doubt| !before.contains(doubt));
        doubts
    }

    /// The counted sheets of which something is doubtful that the commission has not accepted, in the order of the register.
    pub fn doubtful(&self) -> Vec<(SheetId, Vec<Doubt>)> {
        let papers = self.papers();
        let doubtful = |(sheet, station, form): (SheetId, &Station, Form)| {
            let mut doubts = beside(&papers, (&sheet, station, form), &self.figures(&sheet)?, true);
            doubts.retain(|doubt| match doubt {
                Doubt::Contradiction(finding) => {
                    !self.accepts(&finding.clone().about(&sheet.contest).station(&sheet.station))
                }
                _ => true,
            });
            (!doubts.is_empty()).then_some((sheet, doubts))
        };
        self.definition.iter().flat_map(Definition::forms).filter_map(doubtful).collect()
    }

    /// What somebody has read so far on the papers that count.
    fn papers(&self) -> Papers<'_> {
        let mut papers = BTreeMap::new();
        let Some(definition) = &self.definition else { return Papers(papers) };
        for (id, station, form) in definition.forms() {
            for figures in self.sheets.get(&id).map_or_default(read) {
                let alike: &mut Vec<&Id> = papers.entry((id.contest.clone(), in_order(form, &figures))).or_default();
                alike.push(&station.id);
            }
        }
        Papers(papers)
    }
}

/// What is doubtful in figures, beside the papers that somebody has read.
fn beside(
    papers: &Papers,
    (sheet, station, form): (&SheetId, &Station, Form),
    figures: &Figures,
    whole: bool,
) -> Vec<Doubt> {
    let mut doubts: Vec<Doubt> = form.contradictions(figures).into_iter().map(Doubt::Contradiction).collect();
    let line = |account: Account| figures.get(account.name()).copied();
    if whole {
        let empty = form.accounts.iter().filter(|account| line(**account).is_none());
        doubts.extend(empty.map(|account| Doubt::NoFigure(*account)));
    }
    let votes: u64 = form.options.iter().filter_map(|option| figures.get(option.id.as_str())).sum();
    let ballots = line(Account::InBoxes).into_iter().chain(line(Account::Issued)).max();
    match (line(Account::OnList), ballots, station.on_list) {
        (Some(listed), _, Some(registered)) if is_much(listed.abs_diff(registered), registered, OTHER_VOTERS) => {
            doubts.push(Doubt::OtherVoters { listed, registered });
        }
        (None, Some(ballots), Some(registered)) if ballots > registered => {
            doubts.push(Doubt::MoreBallots { ballots, registered });
        }
        _ => {}
    }
    if let (Some(invalid), Some(ballots)) = (line(Account::Invalid), line(Account::InBoxes))
        && is_much(invalid, ballots, MANY_INVALID)
    {
        doubts.push(Doubt::ManyInvalid { invalid, ballots });
    }
    if whole && votes == 0 && line(Account::Invalid).unwrap_or(0) == 0 {
        doubts.push(Doubt::NoBallots);
    }
    if votes >= TELLING {
        let same = papers.0.get(&(sheet.contest.clone(), in_order(form, figures)));
        let other = same.and_then(|stations| stations.iter().find(|station| ***station != sheet.station));
        doubts.extend(other.map(|station| Doubt::Alike((*station).clone())));
    }
    doubts
}

/// Whether a part is so many of a hundred of the whole, and no fewer than the least.
fn is_much(part: u64, whole: u64, (of_hundred, least): (u64, u64)) -> bool {
    part >= least && part.saturating_mul(100) >= whole.saturating_mul(of_hundred)
}

/// The figures that are counted; until then each reading of all lines.
fn read(sheet: &Sheet) -> Vec<Figures> {
    let here = sheet.papers.last().filter(|paper| paper.sent_back.is_none());
    match (sheet.counted(), here) {
        (Some(figures), _) => vec![figures],
        (None, Some(paper)) => paper.readings.iter().take(2).map(|reading| reading.figures.clone()).collect(),
        (None, None) => Vec::new(),
    }
}

/// Candidates of two constituencies have other names and stand on the same lines of the paper.
fn in_order(form: Form, figures: &Figures) -> Vec<Option<u64>> {
    form.lines().map(|line| figures.get(line).copied()).collect()
}
