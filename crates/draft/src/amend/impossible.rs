//! Detects counts that are impossible under the law. They come from a wrong file or a wrong `--kind`, so the user is
//! asked before anything is written.

use std::collections::BTreeSet;

use saylau_columns::words::account;
use saylau_ingest::Loaded;
use saylau_statement::Role;
use saylau_statement::compile::visible;
use saylau_tally::count::{Account, ContestCount};
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::finding::{Code, LaterCode};
use saylau_tally::mapping::{Layout, Meaning};
use saylau_tally::message::{Message, say};

use super::Election;
use crate::ask::common::{correct_file, is_on_the_paper};
use crate::ask::{Answer, Argument, Check, Ledger, TallyError};
use crate::request::{Purpose, RowFilter};
use crate::words::{joined, quoted_names, suggested_role};

/// The most stations that a message names, and the most regions that a question offers.
const MAX_NAMED: usize = 5;

impl Election<'_> {
    pub(super) fn check_impossible_counts(&mut self) -> Result<(), TallyError> {
        // An election from a folder has been checked already, or is as its commission wants it.
        if !self.request.choices.decides() {
            return Ok(());
        }
        let (file, purpose) = (self.request.paths[0].display().to_string(), self.request.purpose);
        let mut ledger = std::mem::take(&mut self.ledger);
        let loaded = self.loaded()?;
        for (contest, count) in loaded.election.contests.iter().zip(&loaded.counts) {
            check_single_region(loaded, contest, count, &file, &mut ledger);
            if purpose == Purpose::Result && !matches!(contest.kind, ContestKind::Custom(_)) {
                ask_about_excess_ballots(loaded, count, &file, &mut ledger);
            }
        }
        self.ledger = ledger;
        Ok(())
    }
}

/// The question about places with more ballots than voters. Each entry is (name, ballots, voters).
pub(super) fn excess_ballots_question(places: &[(&str, u64, u64)]) -> Message {
    let named = places.iter().take(MAX_NAMED).map(|(place, ballots, voters)| {
        say!("{} has {} {1|ballot|ballots} and {} {2|voter|voters}", format!("“{}”", visible(place)), *ballots, *voters)
    });
    let rest = (places.len() > MAX_NAMED).then(|| Message::same(format!("… ({})", places.len())));
    say!(
        "More people have voted than may vote. Which figure is wrong? {places}",
        places = joined(named.chain(rest), "; ")
    )
}

/// Asks about the stations at which the engine found more ballots than voters. Under the law that cannot be certified:
/// even a voter who registers on polling day is added to the list first.
fn ask_about_excess_ballots(loaded: &Loaded, count: &ContestCount, file: &str, ledger: &mut Ledger) {
    let findings = loaded.findings.iter().filter(|finding| finding.contest.as_ref() == Some(&count.contest));
    let above = findings.filter_map(|finding| {
        let (ballots, voters) = match finding.code.as_str() {
            code if code == LaterCode::StationOverVoters.name() => ("ballots", "voters"),
            code if code == Code::MoreInBoxesThanOnList.name() => ("in_boxes", "on_list"),
            _ => return None,
        };
        let voters = finding.number(voters).filter(|voters| *voters > 0)?;
        Some((finding.station.as_ref()?.as_str(), finding.number(ballots)?, voters))
    });
    let above: Vec<_> = above.collect();
    if above.is_empty() {
        return;
    }
    let accepted = Answer::advice(say!(
        "If the commission lets the figures stand, use `saylau init` instead of `saylau certify`, and certify the folder that it writes."
    ));
    let of_votes = loaded.mappings.iter().filter(|mapping| mapping.layout != Layout::Register);
    let column = of_votes
        .filter_map(|mapping| mapping.accounts.get(&Account::OnList)?.first())
        .find_map(|column| column.header.clone().or(column.position.map(|at| at.to_string())));
    // A list may be named after its voters.
    let is_name =
        |header: &&String| header.contains(' ') && account(header).is_none() && above.len() == count.stations.len();
    let listed = column.as_ref().filter(is_name).map(|_| is_on_the_paper());
    let unused = column.map(|column| {
        Answer::new([Argument::column("none", column)], say!("the column does not count those who may vote"))
    });
    ledger.ask(
        Check::TooManyBallots,
        file,
        excess_ballots_question(&above),
        [correct_file(), accepted].into_iter().chain(listed).chain(unused),
    );
}

/// Asks which region is meant if one constituency has stations in several. No maslikhat (local council), Senate
/// electoral college or Majilis constituency spans regions.
fn check_single_region(loaded: &Loaded, contest: &Contest, count: &ContestCount, file: &str, ledger: &mut Ledger) {
    let columns = loaded.mappings.iter().filter_map(|mapping| mapping.columns.get(&Meaning::Region)?.first());
    // Trust only a column headed as the region: one that was merely guessed may hold towns.
    let header = columns
        .filter_map(|column| column.header.as_deref())
        .find(|header| suggested_role(header) == Some(Role::Region));
    let is_local =
        matches!(contest.kind, ContestKind::Maslikhat { .. } | ContestKind::Senate | ContestKind::MajilisConstituency);
    let Some(header) = header.filter(|_| is_local) else { return };
    let constituencies = count.stations.chunk_by(|one, next| one.constituency == next.constituency);
    let mut regions = constituencies.map(|stations| {
        stations.iter().filter_map(|station| Some(station.region.as_ref()?.as_str())).collect::<BTreeSet<&str>>()
    });
    let Some(regions) = regions.find(|regions| regions.len() > 1) else { return };
    let question = say!(
        "The votes of several regions would be added up: {}. No maslikhat and no constituency spans two regions. Which is meant?",
        quoted_names(&regions)
    );
    let each = regions
        .iter()
        .take(MAX_NAMED)
        .map(|region| Answer::new([RowFilter::only(header, region).option()], say!("count this one")));
    let all = Answer::new([Argument::column("constituency", header)], say!("yes, each elects its own"));
    ledger.ask(Check::WhichVote, file, question, each.chain([all]));
}
