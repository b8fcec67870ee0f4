//! Renders an audit as text for a terminal.

use saylau_i18n::wording::without_noun;
use saylau_i18n::{Values, Words, key, numbers, tr};
use saylau_record::audit::assess::{Conclusion, RecountReason};
use saylau_record::audit::frame::{AuditRow, Frame};
use saylau_record::audit::plan::{MAX_DRAWS, Plan, costliest_assertion};
use saylau_record::audit::record::{Audit, Difference, FILE};
use saylau_record::record::Record;
use saylau_tally::count::{Account, Overflow};
use saylau_tally::election::Contest;
use saylau_tally::law::Assertion;
use saylau_tally::share::Ratio;
use saylau_tally::text::{Id, Language, visible};

use crate::view::closeness::describe_change;
use crate::view::status::status_banner;
use crate::view::{lookup, titles};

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
    let banner = status_banner(record, language).map_or_default(|banner| banner + ".\n");
    banner + AuditFormatter::new(record, &audit.frame, language).render_assessment(audit).as_str()
}

/// Formats an audit in one language.
pub(crate) struct AuditFormatter<'a> {
    pub(crate) words: Words,
    record: &'a Record,
    frame: &'a Frame,
}

impl<'a> AuditFormatter<'a> {
    pub(crate) fn new(record: &'a Record, frame: &'a Frame, language: Language) -> Self {
        Self { words: Words::new(language), record, frame }
    }

    /// Returns the title of a contest.
    pub(crate) fn contest(&self, id: &Id) -> String {
        let election = &self.record.election;
        let title = election.contest(id).map_or_default(|contest| titles::contest(election, contest, &self.words));
        visible(&title).into_owned()
    }

    /// Returns the labels of the figures counted for a row: the ballot options, then the invalid ballots.
    pub(crate) fn lines(&self, contest: &Id, constituency: &Id) -> Vec<String> {
        let options =
            lookup::paper(&self.record.election, contest, constituency).into_iter().flat_map(|paper| &paper.options);
        let names = options.map(|option| visible(&self.words.translate(&option.name)).into_owned());
        names.chain([self.words.account(Account::Invalid)]).collect()
    }

    /// Renders the expected workload and the reason for it.
    fn render_plan(&self, plan: &Plan, limit: Ratio) -> Result<String, Overflow> {
        let words = &self.words;
        let workload = match plan.draws {
            None => tr!(words, "audit-plan-too-many", draws = MAX_DRAWS),
            Some(draws) => {
                // `tr!` cannot name variables that contain a hyphen.
                let values = Values::default()
                    .number("draws", draws, words)
                    .number("stations", plan.stations, words)
                    .number("all-stations", plan.all_stations, words)
                    .number("ballots", plan.ballots, words)
                    .number("all-ballots", plan.all_ballots, words);
                words.say(key!("audit-plan"), &values)
            }
        };
        let mut lines = vec![self.heading(limit), workload];
        lines.extend(plan.favours_full_count().then(|| tr!(words, "audit-dear")));
        if let Some(assertion) = costliest_assertion(self.frame)? {
            lines.push(tr!(words, "audit-dearest", change = self.describe_change(assertion)));
        }
        lines.push(tr!(words, "audit-bound", line = words.account(self.frame.bound)));
        Ok(lines.join("\n") + "\n")
    }

    /// Renders the stations to retrieve, in order.
    fn render_stations(&self, stations: &[usize]) -> String {
        let stations: Vec<&[usize]> = stations.iter().map(|place| &self.frame.stations[*place].rows[..]).collect();
        let first = |rows: &&[usize]| station_label(&self.frame.rows[rows[0]]);
        let mut names: Vec<String> = stations.iter().take(MAX_LISTED_STATIONS).map(first).collect();
        if stations.len() > MAX_LISTED_STATIONS {
            names.push(tr!(self.words, "audit-more", stations = stations.len() - MAX_LISTED_STATIONS));
        }
        let mut lines = vec![tr!(self.words, "audit-fetch", stations = names.join(", "))];
        lines.extend(stations.into_iter().flatten().filter_map(|row| self.merged_note(&self.frame.rows[*row])));
        lines.join("\n") + "\n"
    }

    /// Renders the differences, the risk and the conclusion.
    fn render_assessment(&self, audit: &Audit) -> String {
        let (record, words) = (&audit.record, &self.words);
        let mut lines = vec![self.heading(record.risk_limit)];
        lines.extend(self.differences(audit));
        let risk = numbers::percent(audit.risk.in_ten_thousandths(), 10_000, words.language());
        lines.push(tr!(words, "audit-risk", draws = record.draws, risk, limit = self.limit(record.risk_limit)));
        lines.push(if record.risk.len() > MAX_FRACTION_LEN {
            tr!(words, "audit-exactly-in-file", file = FILE)
        } else {
            tr!(words, "audit-exactly", fraction = record.risk)
        });
        match &record.conclusion {
            Conclusion::Confirmed => lines.push(format!("✓ {}", tr!(words, "audit-confirmed"))),
            Conclusion::DrawOn { draws, .. } => {
                lines.push(tr!(words, "audit-draw-on"));
                lines.extend((*draws >= record.plan.all_stations).then(|| tr!(words, "audit-dear")));
                return lines.join("\n") + "\n" + &self.render_stations(&audit.needed);
            }
            Conclusion::CountAll { because } => {
                lines.extend([self.full_count_reason(because), format!("✗ {}", tr!(words, "audit-count-all"))]);
            }
        }
        lines.join("\n") + "\n"
    }

    fn heading(&self, limit: Ratio) -> String {
        let contests: Vec<_> = self.frame.contests.iter().map(|contest| self.contest(contest)).collect();
        tr!(self.words, "audit-heading", contest = contests.join("; "), limit = self.limit(limit))
    }

    fn limit(&self, limit: Ratio) -> String {
        numbers::percent(limit.numerator(), limit.denominator(), self.words.language())
    }

    /// Returns the counting instruction for a row that combines several stations.
    pub(crate) fn merged_note(&self, row: &AuditRow) -> Option<String> {
        let merged = self.record.secrecy.merged.iter().find(|merged| {
            (&merged.contest, &merged.constituency, &merged.row) == (&row.contest, &row.constituency, &row.station)
        })?;
        let stations: Vec<&str> = merged.stations.iter().map(Id::as_str).collect();
        Some(tr!(self.words, "audit-together", row = merged.row.as_str(), stations = stations.join(", ")))
    }

    fn differences(&self, audit: &Audit) -> Vec<String> {
        let (differences, stations) = (&audit.record.differences, audit.found.len());
        let summary = match differences.len() {
            0 => tr!(self.words, "audit-agree", stations),
            differing => tr!(self.words, "audit-differ", differing, stations),
        };
        [summary].into_iter().chain(differences.iter().map(|entry| format!("  {}", self.difference(entry)))).collect()
    }

    fn difference(&self, difference: &Difference) -> String {
        let Difference { contest, constituency, station, reported, found } = difference;
        let lines = self.lines(contest, constituency);
        let figures = lines.iter().zip(reported.iter().zip(found)).filter(|(_, (reported, found))| reported != found);
        let figures: Vec<String> = figures
            .map(|(line, (reported, found))| {
                format!("{line} {} → {}", self.words.whole(*reported), self.words.whole(*found))
            })
            .collect();
        let contest_suffix =
            if self.frame.contests.len() > 1 { format!(", {}", self.contest(contest)) } else { String::new() };
        format!("{station}{contest_suffix}: {}", figures.join("; "))
    }

    fn full_count_reason(&self, because: &RecountReason) -> String {
        let words = &self.words;
        match because {
            RecountReason::Changed { constituency, .. } => {
                tr!(words, "audit-because-changed", constituency = without_noun(constituency.as_str()))
            }
            RecountReason::MoreBallots { station, .. } => {
                tr!(words, "audit-because-more-ballots", station = station.as_str())
            }
            RecountReason::WholeBound { station, .. } => {
                tr!(words, "audit-because-whole-bound", station = station.as_str())
            }
            RecountReason::TooManyDraws => tr!(words, "audit-because-too-many-draws", draws = MAX_DRAWS),
        }
    }

    /// Describes what would change if an assertion were false.
    fn describe_change(&self, assertion: &Assertion) -> String {
        let contest = self.record.election.contest(&assertion.contest);
        let constituency = contest.and_then(|contest| contest.constituency(&assertion.constituency));
        let name = |id: &Id| {
            let option = constituency.and_then(|constituency| constituency.option(id));
            option.map_or_else(|| id.to_string(), |option| visible(&self.words.translate(&option.name)).into_owned())
        };
        let is_list_contest = contest.is_some_and(Contest::is_of_lists);
        let change = describe_change(&assertion.comparison.change, is_list_contest, &name, &self.words);
        if assertion.constituency == Id::nation() {
            return change;
        }
        tr!(self.words, "audit-in-constituency", change, constituency = without_noun(assertion.constituency.as_str()))
    }
}

/// Returns the name of a row's station, prefixed with its constituency unless that is the nation.
pub(crate) fn station_label(row: &AuditRow) -> String {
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
            include_str!("../../../cli/src/commands/audit.rs"),
        ] {
            let source = source.split("#[cfg(test)]").next().unwrap_or_default();
            for key in source.split("\"audit-").skip(1).filter_map(|rest| rest.split('"').next()) {
                let key = format!("audit-{key}");
                for language in Language::ALL {
                    assert!(!Words::new(language).message(&key).starts_with(&key), "{key}");
                }
                asked += 1;
            }
        }
        assert!(asked > 20);
    }
}
