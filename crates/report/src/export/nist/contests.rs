//! Builds a NIST contest for each ballot paper, with its options and their votes in every unit.

use saylau_tally::count::Account;
use saylau_tally::election::{BallotOption, ContestKind, Election, Role};
use saylau_tally::outcome::Outcome;
use saylau_tally::text::Language;
use serde_json::Number;

use super::schema::{
    Candidate, Contest, ExternalIdentifier, InternationalizedText, OtherCounts, Party, Selection, VoteCounts,
};
use super::units::{COUNTRY, Unit};
use super::{Paper, UnitCount};

/// The kind of options on a ballot paper.
#[derive(Clone, Copy, PartialEq, Eq)]
enum BallotKind {
    Candidates,
    Lists,
    Question,
}

/// Returns the parties that candidates may belong to.
pub(super) fn parties(election: &Election) -> Vec<Party<'_>> {
    let parties = election.parties.iter().enumerate().map(|(index, party)| Party {
        id: party_id(index),
        name: InternationalizedText::from_name(&party.name, party.id.as_str()),
        external_identifier: ExternalIdentifier::from_record_id(party.id.as_str()),
    });
    parties.collect()
}

fn party_id(index: usize) -> String {
    format!("party-{}", index + 1)
}

/// Builds the contest for a ballot paper with sequence number `order`. Appends its options to `parties` or
/// `candidates`.
pub(super) fn build_contest<'a>(
    (election, paper): (&Election, &'a Paper<'a>),
    order: usize,
    units: &'a [Unit<'a>],
    parties: &mut Vec<Party<'a>>,
    candidates: &mut Vec<Candidate<'a>>,
) -> Contest<'a> {
    let Paper { contest, constituency, .. } = paper;
    let ballot_kind = match &contest.kind {
        _ if paper.has_lists => BallotKind::Lists,
        kind if kind.is_question() => BallotKind::Question,
        _ => BallotKind::Candidates,
    };
    let seats = contest.ranked_method(constituency).map(|(method, _)| method.seats()).or(constituency.seats);
    let is_national = paper.district == COUNTRY;
    let title = contest.title.get(Language::English);
    let part = constituency.name.get(Language::English);
    let selections = constituency.options.iter().enumerate();
    let selections = selections.map(|(index, option)| {
        let mut selection = Selection {
            class: "ElectionResults.BallotMeasureSelection",
            id: format!("selection-{}", id_suffix(paper, index)),
            sequence_order: index + 1,
            candidate_ids: None,
            party_ids: None,
            selection: None,
            external_identifier: None,
            vote_counts: vote_counts(paper, index, option, units),
        };
        let name = InternationalizedText::from_name(&option.name, option.id.as_str());
        let external_identifier = ExternalIdentifier::from_record_id(option.id.as_str());
        let party = election.parties.iter().position(|party| Some(&party.id) == option.party.as_ref());
        match (ballot_kind, option.role) {
            (BallotKind::Candidates, Role::Contender | Role::Withdrawn) => {
                let id = format!("candidate-{}", id_suffix(paper, index));
                selection.class = "ElectionResults.CandidateSelection";
                selection.candidate_ids = Some([id.clone()]);
                candidates.push(Candidate {
                    id,
                    ballot_name: name,
                    external_identifier,
                    party_id: party.map(party_id),
                    pre_election_status: (option.role == Role::Withdrawn).then_some("withdrawn"),
                    post_election_status: post_election_status(paper.outcome, option),
                });
            }
            (BallotKind::Lists, Role::Contender | Role::Withdrawn) => {
                let id = party.map_or_else(|| format!("party-{}", id_suffix(paper, index)), party_id);
                selection.class = "ElectionResults.PartySelection";
                selection.party_ids = Some([id.clone()]);
                parties.extend(party.is_none().then_some(Party { id, name, external_identifier }));
            }
            // "Against all" is neither a candidate nor a party.
            _ => {
                selection.selection = Some(name);
                selection.external_identifier = Some(external_identifier);
            }
        }
        selection
    });
    Contest {
        class: match ballot_kind {
            BallotKind::Candidates => "ElectionResults.CandidateContest",
            BallotKind::Lists => "ElectionResults.PartyContest",
            BallotKind::Question => "ElectionResults.BallotMeasureContest",
        },
        id: paper.id.clone(),
        kind: match (ballot_kind, &contest.kind) {
            (BallotKind::Question, ContestKind::Referendum { .. }) => Some("referendum"),
            (BallotKind::Question, _) => Some("ballot-measure"),
            _ => None,
        },
        name: if is_national { title.to_owned() } else { format!("{title}, {part}") },
        ballot_title: InternationalizedText::from_name(&contest.title, contest.id.as_str()),
        ballot_sub_title: (!is_national)
            .then(|| InternationalizedText::from_name(&constituency.name, constituency.id.as_str())),
        election_district_id: &units[paper.district].id,
        external_identifier: ExternalIdentifier::from_record_id(contest.id.as_str()),
        sequence_order: order,
        vote_variation: paper.is_ranked().then_some("rcv"),
        votes_allowed: (ballot_kind == BallotKind::Candidates).then_some(contest.votes_each),
        number_elected: if ballot_kind == BallotKind::Candidates { seats } else { None },
        sub_units_reported: paper.rows.first().map_or(0, |sum| sum.count.stations),
        contest_selection: selections.collect(),
        other_counts: paper.rows.iter().filter_map(|row| other_counts(paper, row, units)).collect(),
    }
}

/// Returns the identifier suffix of the option at `index` on a ballot paper.
fn id_suffix(paper: &Paper, index: usize) -> String {
    format!("{}-{}", paper.id.trim_start_matches("contest-"), index + 1)
}

impl Paper<'_> {
    fn is_ranked(&self) -> bool {
        self.contest.ranked || self.contest.ranked_reading().is_some()
    }

    /// Converts a figure of the record to votes. The figure has `decimals` decimal places besides those of the weights.
    fn votes(&self, figure: u64, decimals: u32) -> Number {
        let scale = decimals + u32::from(self.weight_decimals.unwrap_or(0));
        if scale == 0 {
            return figure.into();
        }
        let digits = format!("{figure:0>width$}", width = scale as usize + 1);
        let (whole, fraction) = digits.split_at(digits.len() - scale as usize);
        let decimal = format!("{whole}.{fraction}");
        decimal.trim_end_matches('0').trim_end_matches('.').parse().expect("a decimal is a valid JSON number")
    }
}

/// Returns an option's votes in every unit, followed by the seats that it won.
///
/// In a ranked contest, the district has the votes of every round, and other units only those of the first.
fn vote_counts<'a>(paper: &Paper, index: usize, option: &BallotOption, units: &'a [Unit<'a>]) -> Vec<VoteCounts<'a>> {
    let count = |unit: usize, kind, round, count| VoteCounts { gp_unit_id: &units[unit].id, kind, round, count };
    let decimals = paper.contest.ranked_method(paper.constituency).map_or(0, |(method, _)| method.one().ilog10());
    let rounds = paper.rounds.iter().zip(1..).map(|(round, number)| {
        let votes = round.votes.get(&option.id).copied().unwrap_or(0);
        count(paper.district, "total", Some(number), paper.votes(votes, decimals))
    });
    let rows = paper.rows.iter().filter(|row| paper.rounds.is_empty() || row.unit != paper.district);
    let votes = rows.filter_map(|row| {
        Some(count(row.unit, "total", paper.is_ranked().then_some(1), paper.votes(*row.count.votes.get(index)?, 0)))
    });
    let seats = match paper.outcome {
        Some(Outcome::Seats { seats, .. }) => seats.iter().find(|list| list.option == option.id),
        _ => None,
    };
    let seats = seats.map(|list| count(paper.district, "seats", None, list.taken().into()));
    rounds.chain(votes).chain(seats).collect()
}

/// Returns a candidate's post-election status, if it is decided.
fn post_election_status(outcome: Option<&Outcome>, option: &BallotOption) -> Option<&'static str> {
    if option.role == Role::Withdrawn {
        return Some("withdrawn");
    }
    let (chosen, status) = match outcome? {
        Outcome::Elected { elected } => (elected, "winner"),
        Outcome::Runoff { between } => (between, "advanced-to-runoff"),
        _ => return None,
    };
    Some(if chosen.contains(&option.id) { status } else { "defeated" })
}

/// Returns the overvotes and undervotes, if known. Each ballot accounts for `votes_each` votes.
fn other_counts<'a>(paper: &Paper, row: &UnitCount, units: &'a [Unit<'a>]) -> Option<OtherCounts<'a>> {
    let votes_each = paper.contest.votes_each;
    let ballots = |account| row.count.account(account);
    let overvotes = ballots(Account::Overvoted).and_then(|ballots| ballots.checked_mul(votes_each));
    let undervotes = ballots(Account::Blank).and_then(|blank| {
        // With one vote per voter, a valid ballot cannot be an undervote.
        let valid = if votes_each == 1 { 0 } else { ballots(Account::Valid)? };
        let used = if votes_each == 1 { 0 } else { row.count.votes.iter().sum() };
        blank.checked_add(valid)?.checked_mul(votes_each)?.checked_sub(used)
    });
    let known = overvotes.or(undervotes).is_some();
    let [overvotes, undervotes] = [overvotes, undervotes].map(|figure| Some(paper.votes(figure?, 0)));
    known.then(|| OtherCounts { gp_unit_id: &units[row.unit].id, overvotes, undervotes })
}
