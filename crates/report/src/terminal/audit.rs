//! Renders an audit as text for a terminal.

use std::fmt::Write as _;

use saylau_record::audit::assess::{Because, Conclusion};
use saylau_record::audit::frame::{Frame, Row};
use saylau_record::audit::plan::{MOST_DRAWS, Plan, dearest};
use saylau_record::audit::record::{Audit, Difference, FILE};
use saylau_record::record::Record;
use saylau_tally::comparisons::Change;
use saylau_tally::count::{Account, Overflow};
use saylau_tally::election::Contest;
use saylau_tally::law::Assertion;
use saylau_tally::share::Ratio;
use saylau_tally::text::{Id, Language, visible};

use saylau_i18n::{Phrases, Words, key};

use crate::view::titles;

/// The maximum number of stations listed in the terminal. The counting sheet lists all of them.
const MAX_LISTED_STATIONS: usize = 20;
/// The maximum length of an exact risk fraction that is printed. For a longer one, the output refers to the file.
const MAX_FRACTION_LEN: usize = 80;

/// Renders the expected workload of an audit and the reason for it.
///
/// # Errors
///
/// Returns an error if the arithmetic on the frame's figures overflows.
pub fn render_audit_plan(
    record: &Record,
    frame: &Frame,
    plan: &Plan,
    limit: Ratio,
    language: Language,
) -> Result<String, Overflow> {
    AuditFormatter::new(record, frame, language).render_plan(plan, limit)
}

/// Renders the stations that an audit still needs, in retrieval order.
pub fn render_audit_stations(record: &Record, audit: &Audit, language: Language) -> String {
    AuditFormatter::new(record, &audit.frame, language).render_stations(&audit.needed)
}

/// Renders the differences that an audit found, its risk and its conclusion.
pub fn render_audit(record: &Record, audit: &Audit, language: Language) -> String {
    AuditFormatter::new(record, &audit.frame, language).render_assessment(audit)
}

/// Formats an audit in one language.
pub(crate) struct AuditFormatter<'a> {
    pub(crate) phrases: Phrases,
    language: Language,
    record: &'a Record,
    frame: &'a Frame,
}

impl<'a> AuditFormatter<'a> {
    pub(crate) fn new(record: &'a Record, frame: &'a Frame, language: Language) -> Self {
        Self { phrases: Phrases::of(language), language, record, frame }
    }

    /// Returns the title of a contest.
    pub(crate) fn contest(&self, id: &Id) -> String {
        let election = &self.record.election;
        visible(
            &election
                .contest(id)
                .map_or_default(|contest| titles::contest(election, contest, &Words::of(self.language))),
        )
        .into_owned()
    }

    /// Returns the labels of the figures counted for a row: the ballot options, then the invalid ballots.
    pub(crate) fn lines(&self, contest: &Id, constituency: &Id) -> Vec<String> {
        let constituency = self.record.election.contest(contest).and_then(|contest| contest.constituency(constituency));
        let options = constituency.map_or(&[][..], |constituency| &constituency.options);
        let names = options.iter().map(|option| visible(option.name.get(self.language)).into_owned());
        names.chain([self.phrases.account(Account::Invalid)]).collect()
    }

    /// Renders the expected workload and the reason for it.
    fn render_plan(&self, plan: &Plan, limit: Ratio) -> Result<String, Overflow> {
        let number = |number| self.phrases.number(number);
        let mut text = self.heading(limit);
        let mut line = |line: String| {
            let _ = writeln!(text, "{line}");
        };
        line(match plan.draws {
            None => self.phrases.say(key!("audit-plan-too-many"), &[("draws", &number(MOST_DRAWS))]),
            Some(draws) => self.phrases.say(
                key!("audit-plan"),
                &[
                    ("draws", &number(draws)),
                    ("stations", &number(plan.stations)),
                    ("all-stations", &number(plan.all_stations)),
                    ("ballots", &number(plan.ballots)),
                    ("all-ballots", &number(plan.all_ballots)),
                ],
            ),
        });
        if plan.is_dear() {
            line(self.phrases.message(key!("audit-dear")));
        }
        if let Some(assertion) = dearest(self.frame)? {
            line(self.phrases.say(key!("audit-dearest"), &[("change", &self.describe_change(assertion))]));
        }
        line(self.phrases.say(key!("audit-bound"), &[("line", &self.phrases.account(self.frame.bound))]));
        Ok(text)
    }

    /// Renders the stations to retrieve, in order.
    fn render_stations(&self, stations: &[usize]) -> String {
        let stations: Vec<&[usize]> = stations.iter().map(|place| &self.frame.stations[*place].rows[..]).collect();
        let first = |rows: &&[usize]| station_label(&self.frame.rows[rows[0]]);
        let mut names: Vec<String> = stations.iter().take(MAX_LISTED_STATIONS).map(first).collect();
        let more = u64::try_from(stations.len().saturating_sub(MAX_LISTED_STATIONS)).unwrap_or(u64::MAX);
        if more > 0 {
            names.push(self.phrases.say(key!("audit-more"), &[("stations", &self.phrases.number(more))]));
        }
        let mut text = self.phrases.say(key!("audit-fetch"), &[("stations", &names.join(", "))]);
        text.push('\n');
        let rows = stations.iter().copied().flatten().map(|row| &self.frame.rows[*row]);
        for together in rows.filter_map(|row| self.merged_note(row)) {
            let _ = writeln!(text, "{together}");
        }
        text
    }

    /// Renders the differences, the risk and the conclusion.
    fn render_assessment(&self, audit: &Audit) -> String {
        let record = &audit.record;
        let mut text = self.heading(record.risk_limit);
        text.push_str(&self.differences(audit));
        let mut line = |line: String| {
            let _ = writeln!(text, "{line}");
        };
        let share = |parts| self.phrases.percent(parts, 10_000);
        line(self.phrases.say(
            key!("audit-risk"),
            &[
                ("draws", &self.phrases.number(record.draws)),
                ("risk", &share(audit.risk.in_ten_thousandths())),
                ("limit", &self.limit(record.risk_limit)),
            ],
        ));
        line(if record.risk.len() > MAX_FRACTION_LEN {
            self.phrases.say(key!("audit-exactly-in-file"), &[("file", FILE)])
        } else {
            self.phrases.say(key!("audit-exactly"), &[("fraction", &record.risk)])
        });
        match &record.conclusion {
            Conclusion::Confirmed => line(format!("✓ {}", self.phrases.message(key!("audit-confirmed")))),
            Conclusion::DrawOn { draws, .. } => {
                line(self.phrases.message(key!("audit-draw-on")));
                if *draws >= record.plan.all_stations {
                    line(self.phrases.message(key!("audit-dear")));
                }
                text.push_str(&self.render_stations(&audit.needed));
            }
            Conclusion::CountAll { because } => {
                line(self.full_count_reason(because));
                line(format!("✗ {}", self.phrases.message(key!("audit-count-all"))));
            }
        }
        text
    }

    fn heading(&self, limit: Ratio) -> String {
        let contests: Vec<_> = self.frame.contests.iter().map(|contest| self.contest(contest)).collect();
        let values = [("contest", &*contests.join("; ")), ("limit", &self.limit(limit))];
        format!("{}\n", self.phrases.say(key!("audit-heading"), &values))
    }

    fn limit(&self, limit: Ratio) -> String {
        self.phrases.percent(limit.numerator(), limit.denominator())
    }

    /// Returns the counting instruction for a row that combines several stations.
    pub(crate) fn merged_note(&self, row: &Row) -> Option<String> {
        let merged = self.record.secrecy.merged.iter().find(|merged| {
            (&merged.contest, &merged.constituency, &merged.row) == (&row.contest, &row.constituency, &row.station)
        })?;
        let stations: Vec<&str> = merged.stations.iter().map(Id::as_str).collect();
        let values = [("row", merged.row.as_str()), ("stations", &stations.join(", "))];
        Some(self.phrases.say(key!("audit-together"), &values))
    }

    fn differences(&self, audit: &Audit) -> String {
        let differing = &audit.record.differences;
        let counted = self.phrases.number(u64::try_from(audit.found.len()).unwrap_or(u64::MAX));
        if differing.is_empty() {
            return format!("{}\n", self.phrases.say(key!("audit-agree"), &[("stations", &counted)]));
        }
        let number = self.phrases.number(u64::try_from(differing.len()).unwrap_or(u64::MAX));
        let mut text = self.phrases.say(key!("audit-differ"), &[("differing", &number), ("stations", &counted)]);
        text.push('\n');
        for difference in differing {
            let _ = writeln!(text, "  {}", self.difference(difference));
        }
        text
    }

    fn difference(&self, difference: &Difference) -> String {
        let Difference { contest, constituency, station, reported, found } = difference;
        let lines = self.lines(contest, constituency);
        let figures = lines.iter().zip(reported.iter().zip(found)).filter(|(_, (reported, found))| reported != found);
        let figures: Vec<String> = figures
            .map(|(line, (reported, found))| {
                format!("{line} {} → {}", self.phrases.number(*reported), self.phrases.number(*found))
            })
            .collect();
        let contest_suffix =
            if self.frame.contests.len() > 1 { format!(", {}", self.contest(contest)) } else { String::new() };
        format!("{station}{contest_suffix}: {}", figures.join("; "))
    }

    fn full_count_reason(&self, because: &Because) -> String {
        match because {
            Because::Changed { constituency, .. } => {
                self.phrases.say(key!("audit-because-changed"), &[("constituency", constituency.as_str())])
            }
            Because::MoreBallots { station, .. } => {
                self.phrases.say(key!("audit-because-more-ballots"), &[("station", station.as_str())])
            }
            Because::WholeBound { station, .. } => {
                self.phrases.say(key!("audit-because-whole-bound"), &[("station", station.as_str())])
            }
            Because::TooManyDraws => {
                self.phrases.say(key!("audit-because-too-many-draws"), &[("draws", &self.phrases.number(MOST_DRAWS))])
            }
        }
    }

    /// Describes what would change if an assertion were false.
    fn describe_change(&self, assertion: &Assertion) -> String {
        let contest = self.record.election.contest(&assertion.contest);
        let constituency = contest.and_then(|contest| contest.constituency(&assertion.constituency));
        let name = |id: &Id| {
            let option = constituency.and_then(|constituency| constituency.option(id));
            option.map_or_else(|| id.to_string(), |option| visible(option.name.get(self.language)).into_owned())
        };
        let is_list_contest = contest.is_some_and(Contest::is_of_lists);
        let change = match &assertion.comparison.change {
            Change::BelowBar { option } if !is_list_contest => {
                self.phrases.say(key!("change-too-few"), &[("option", &name(option))])
            }
            Change::OverBar { option } if !is_list_contest => {
                self.phrases.say(key!("change-enough"), &[("option", &name(option))])
            }
            Change::BelowBar { option } => self.phrases.say(key!("change-below-bar"), &[("option", &name(option))]),
            Change::OverBar { option } => self.phrases.say(key!("change-over-bar"), &[("option", &name(option))]),
            Change::Place { from, to } => {
                self.phrases.say(key!("change-place"), &[("from", &name(from)), ("to", &name(to))])
            }
            Change::Seat { from, to } => {
                self.phrases.say(key!("change-seat"), &[("from", &name(from)), ("to", &name(to))])
            }
            Change::Regions => self.phrases.message(key!("change-regions")),
            Change::Quorum => self.phrases.message(key!("change-quorum")),
            Change::Nobody => self.phrases.message(key!("change-nobody")),
        };
        if assertion.constituency == Id::nation() {
            return change;
        }
        let constituency = assertion.constituency.as_str();
        self.phrases.say(key!("audit-in-constituency"), &[("change", &change), ("constituency", constituency)])
    }
}

/// Returns the name of a row's station, prefixed with its constituency unless that is the nation.
pub(crate) fn station_label(row: &Row) -> String {
    if row.constituency == Id::nation() {
        return row.station.to_string();
    }
    format!("{}/{}", row.constituency, row.station)
}

#[cfg(test)]
mod tests {
    use saylau_tally::text::Language;

    use super::*;

    #[test]
    fn every_message_key_exists() {
        let mut asked = 0;
        for source in [
            include_str!("audit.rs"),
            include_str!("../../templates/slips.html"),
            include_str!("../../../cli/src/audit.rs"),
        ] {
            let source = source.split("#[cfg(test)]").next().unwrap_or_default();
            for key in source.split("\"audit-").skip(1).filter_map(|rest| rest.split('"').next()) {
                let key = format!("audit-{key}");
                for language in Language::ALL {
                    assert!(!Phrases::of(language).message(&key).starts_with(&key), "{key}");
                }
                asked += 1;
            }
        }
        assert!(asked > 20);
    }
}
