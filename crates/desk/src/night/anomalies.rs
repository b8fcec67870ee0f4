//! Detects contradictory and unusual figures, so that people can check the paper while they still have it.

use std::collections::BTreeMap;

use saylau_tally::count::Account;
use saylau_tally::finding::{Finding, Severity};
use saylau_tally::text::Id;

use super::definition::{Figures, Form, SheetId, Station};
use super::event::Correction;
use super::{ElectionNight, Sheet};

/// Something in a protocol's figures that should be checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Anomaly {
    /// Two lines contradict each other.
    Contradiction(Finding),
    /// An account line is empty, so it cannot be cross-checked.
    NoFigure(Account),
    /// The voter list differs from the register so much that it may belong to another station.
    VotersDiffer {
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
    /// The share of invalid ballots is unusually high.
    ManyInvalid {
        /// The invalid ballots.
        invalid: u64,
        /// The ballots in the boxes.
        ballots: u64,
    },
    /// Nobody voted.
    NoBallots,
    /// This other station has identical figures, so the papers may have been mixed up.
    Duplicate(Id),
}

/// The smallest suspicious difference from the register, in per cent and in voters. Lists grow a little on election
/// day.
const OTHER_VOTERS: (u64, u64) = (2, 15);

/// The smallest suspicious number of invalid ballots, in per cent and in ballots.
const MANY_INVALID: (u64, u64) = (3, 5);

/// The fewest votes at which identical figures are unlikely to be a coincidence.
const MIN_DUPLICATE_VOTES: u64 = 20;

/// The stations, indexed by contest and figures.
type FigureIndex<'a> = BTreeMap<(Id, Vec<Option<u64>>), Vec<&'a Id>>;

impl Anomaly {
    /// Returns `true` if it prevents certification.
    pub fn is_blocking(&self) -> bool {
        matches!(self, Self::Contradiction(finding) if finding.severity == Severity::Blocking)
    }
}

impl ElectionNight {
    /// Returns the anomalies in a sheet's figures. Ignores empty lines unless `is_complete` is `true`.
    pub fn anomalies(&self, sheet: &SheetId, figures: &Figures, is_complete: bool) -> Vec<Anomaly> {
        let papers = if is_complete { self.papers() } else { FigureIndex::new() };
        let Some(definition) = &self.definition else { return Vec::new() };
        match (definition.station(&sheet.station), definition.form(sheet)) {
            (Some(station), Some(form)) => {
                find_anomalies(&papers, sheet, station, EnteredSheet { form, figures, is_complete })
            }
            _ => Vec::new(),
        }
    }

    /// Returns the anomalies that a correction would introduce.
    pub fn correction_anomalies(&self, correction: &Correction) -> Vec<Anomaly> {
        let figures = self.figures(&correction.sheet).unwrap_or_default();
        let before = self.anomalies(&correction.sheet, &figures, true);
        let mut anomalies = self.anomalies(&correction.sheet, &correction.applied_to(figures), true);
        anomalies.retain(|anomaly| !before.contains(anomaly));
        anomalies
    }

    /// Returns the counted sheets with anomalies that the commission has not accepted, in register order.
    pub fn anomalous(&self) -> Vec<(SheetId, Vec<Anomaly>)> {
        let papers = self.papers();
        let anomalous = |(sheet, station, form): (SheetId, &Station, Form)| {
            let mut anomalies = find_anomalies(
                &papers,
                &sheet,
                station,
                EnteredSheet { form, figures: &self.figures(&sheet)?, is_complete: true },
            );
            anomalies.retain(|anomaly| match anomaly {
                Anomaly::Contradiction(finding) => {
                    !self.accepts(&finding.clone().about(&sheet.contest).station(&sheet.station))
                }
                _ => true,
            });
            (!anomalies.is_empty()).then_some((sheet, anomalies))
        };
        self.forms().filter(|(sheet, ..)| !self.is_over(sheet)).filter_map(anomalous).collect()
    }

    /// Indexes the figures entered so far from the current papers.
    fn papers(&self) -> FigureIndex<'_> {
        let mut papers = FigureIndex::new();
        for (id, station, form) in self.forms() {
            for figures in self.sheets.get(&id).map_or_default(entered_figures) {
                papers.entry((id.contest.clone(), in_order(form, &figures))).or_default().push(&station.id);
            }
        }
        papers
    }
}

/// The figures of a sheet as they were entered.
#[derive(Clone, Copy)]
struct EnteredSheet<'a> {
    form: Form<'a>,
    figures: &'a Figures,
    is_complete: bool,
}

/// Finds the anomalies in `figures`, including duplicates of the figures in `papers`.
fn find_anomalies(
    papers: &FigureIndex,
    sheet: &SheetId,
    station: &Station,
    EnteredSheet { form, figures, is_complete }: EnteredSheet,
) -> Vec<Anomaly> {
    let mut anomalies: Vec<Anomaly> = form.contradictions(figures).into_iter().map(Anomaly::Contradiction).collect();
    let line = |account: Account| figures.get(account.name()).copied();
    if is_complete {
        let empty = form.accounts.iter().filter(|account| line(**account).is_none());
        anomalies.extend(empty.map(|account| Anomaly::NoFigure(*account)));
    }
    let votes: u64 = form.options.iter().filter_map(|option| figures.get(option.id.as_str())).sum();
    let ballots = line(Account::InBoxes).into_iter().chain(line(Account::Issued)).max();
    match (line(Account::OnList), ballots, station.on_list) {
        (Some(listed), _, Some(registered)) if reaches(listed.abs_diff(registered), registered, OTHER_VOTERS) => {
            anomalies.push(Anomaly::VotersDiffer { listed, registered });
        }
        (None, Some(ballots), Some(registered)) if ballots > registered => {
            anomalies.push(Anomaly::MoreBallots { ballots, registered });
        }
        _ => {}
    }
    if let (Some(invalid), Some(ballots)) = (line(Account::Invalid), line(Account::InBoxes))
        && reaches(invalid, ballots, MANY_INVALID)
    {
        anomalies.push(Anomaly::ManyInvalid { invalid, ballots });
    }
    if is_complete && votes == 0 && line(Account::Invalid).unwrap_or(0) == 0 {
        anomalies.push(Anomaly::NoBallots);
    }
    if votes >= MIN_DUPLICATE_VOTES {
        let same = papers.get(&(sheet.contest.clone(), in_order(form, figures)));
        let other = same.and_then(|stations| stations.iter().find(|station| ***station != sheet.station));
        anomalies.extend(other.map(|station| Anomaly::Duplicate((*station).clone())));
    }
    anomalies
}

/// Returns `true` if `part` reaches both the percentage of `whole` and the minimum.
fn reaches(part: u64, whole: u64, (percent, minimum): (u64, u64)) -> bool {
    part >= minimum && part.saturating_mul(100) >= whole.saturating_mul(percent)
}

/// Returns the counted figures or, until there are any, each complete entry.
fn entered_figures(sheet: &Sheet) -> Vec<Figures> {
    let here = sheet.papers.last().filter(|paper| paper.sent_back.is_none());
    match (sheet.counted(), here) {
        (Some(figures), _) => vec![figures],
        (None, Some(paper)) => paper.entries.iter().take(2).map(|entry| entry.figures.clone()).collect(),
        (None, None) => Vec::new(),
    }
}

/// Returns the figures by position, so that papers of different constituencies can be compared.
fn in_order(form: Form, figures: &Figures) -> Vec<Option<u64>> {
    form.lines().map(|line| figures.get(line).copied()).collect()
}
