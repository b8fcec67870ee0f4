//! The election of senators by each region's college of electors.
//!
//! The election is valid only if enough electors took part. The Constitution of 1998 requires more than half of all
//! electors. If only the Law on Elections applies, it requires more than half of those present, at a sitting that more
//! than half of all electors attend.
//!
//! Art. 43(5) can be interpreted as either including or excluding electors whose ballots are invalid. If the quorum
//! depends on this, a recorded ruling is needed.

use super::base::{ballots_in_boxes, decide_with_edition_base};
use super::constituency_count::{ConstituencyCount, Trace};
use super::edition::{LaidDownIn, SenateQuorum};
use super::electorate::{eligible_voters, missing_figure_outcome};
use super::replay::{Answer, Replay, Stop};
use super::rounds::{
    Fallback, FirstRoundRule, PreviousRound, RunoffTerms, SecondRoundRule, decide_runoff, first_round, second_round,
};
use super::{Citation, Edition, Error};
use crate::count::Account;
use crate::outcome::{Determination, Outcome, StepKey};
use crate::rules::Base;
use crate::rules::quorum::quorum;
use crate::share::Threshold;

/// Art. 77: a sitting is quorate if more than half of the electors are present, and the vote is valid if more than half
/// of those present took part.
const SITTING: Citation = Citation::elections("77");
/// Art. 79: repeat voting requires more than two candidates. The candidate with the next most votes replaces one who
/// drops out.
const REPEAT_VOTING: Citation = Citation::elections("79");
/// Art. 80: the election is repeated within two months if the sitting has no quorum, if the election is not valid, or
/// if two candidates were on the ballot and neither is elected.
const REPEAT_ELECTION: Citation = Citation::elections("80");
/// Art. 76: if fewer than two candidates remain, the election is postponed by up to two months.
const POSTPONEMENT: Citation = Citation::elections("76");

/// Decides the first round in a college of electors.
///
/// Under Art. 51(5), the vote is valid if more than half of the electors took part, and a candidate needs more than
/// half of those who took part. Otherwise the top two go to a second round. Under Art. 50(2), each region has two
/// senators.
pub(super) fn decide_first_round(
    tally: &ConstituencyCount,
    edition: &Edition,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let majority = edition.parliament_majority();
    let fallback = match (majority.value, edition.knows_law_on_elections()) {
        (LaidDownIn::Constitution, false) => Fallback::Runoff,
        // Art. 51(5) of the Constitution requires a second round between the same two, and prevails over Art. 80.
        (LaidDownIn::Constitution, true) => Fallback::RunoffWithConflict(REPEAT_ELECTION),
        (LaidDownIn::Elections, _) => Fallback::RunoffUnlessTwo(REPEAT_ELECTION),
    };
    let postponement = edition.postpones_sole_candidate(&tally.contest.kind).then_some(POSTPONEMENT);
    let rule = FirstRoundRule { threshold: Threshold::MAJORITY, citation: majority.at.clone(), fallback, postponement };
    decide_with_edition_base(tally, edition, &majority.at, replay, |base, trace, replay| {
        check_quorum(Rounds { tally, first: None }, base, edition, trace, replay)?;
        first_round(tally, base, &rule, trace, replay)
    })
}

/// Decides the second round in a college of electors, which is held on the same day as the first.
///
/// Art. 51(5) requires more than half of the electors without distinguishing between rounds, and Art. 79(2) of the law
/// demands that the law's requirements be observed. The quorum is therefore interpreted as applying to both rounds.
pub(super) fn decide_second_round(
    tally: &ConstituencyCount,
    previous: Option<&PreviousRound>,
    edition: &Edition,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let majority = edition.parliament_majority();
    let rule = SecondRoundRule::from_edition(edition, majority.at.clone(), REPEAT_VOTING, REPEAT_ELECTION)
        .with_conditions(tally, edition, (None, Citation::elections("81(2)")));
    if previous.is_some_and(|previous| !matches!(previous.determination.outcome, Outcome::Runoff { .. })) {
        return second_round(tally, previous, &rule, replay);
    }
    decide_with_edition_base(tally, edition, &majority.at, replay, |base, trace, replay| {
        trace.add_flag(edition.senate_quorum().at.step(StepKey::SecondQuorumReading));
        check_quorum(Rounds { tally, first: previous.map(|previous| &previous.tally) }, base, edition, trace, replay)?;
        decide_runoff(tally, previous, RunoffTerms { rule: &rule, took_part: Some(base) }, trace, replay)
    })
}

/// The number of electors who took part, under each interpretation.
#[derive(Clone, Copy)]
struct Turnout {
    /// The turnout including invalid ballots, or `None` if the protocols do not report them.
    with_invalid: Option<u64>,
    /// The turnout excluding invalid ballots.
    without_invalid: u64,
}

/// The count of a round, and of the first round if this is the second.
#[derive(Clone, Copy)]
struct Rounds<'a> {
    tally: &'a ConstituencyCount<'a>,
    first: Option<&'a ConstituencyCount<'a>>,
}

/// Checks the quorum. Stops the decision unless it is reached.
fn check_quorum(
    Rounds { tally, first }: Rounds,
    base: u64,
    edition: &Edition,
    trace: &mut Trace,
    replay: &mut Replay,
) -> Answer<()> {
    let turnout = match edition.base().value {
        Base::Ballots => Turnout { with_invalid: Some(base), without_invalid: base },
        Base::Valid => Turnout { with_invalid: ballots_in_boxes(tally, &SITTING)?, without_invalid: base },
    };
    let present = tally.count.account(Account::Present);
    let electors = eligible_voters(tally, first, &edition.senate_quorum().at, trace)?;
    let checked = match edition.senate_quorum().value {
        SenateQuorum::OfElectors => {
            check_electors_quorum(tally, Attendance { turnout: &turnout, present, electors }, edition, trace, replay)
        }
        SenateQuorum::OfPresent => check_present_quorum(tally, &turnout, (present, electors), trace, replay),
    };
    if matches!(checked, Err(Stop::Outcome(Outcome::NotValid))) && edition.knows_law_on_elections() {
        trace.add_step(REPEAT_ELECTION.step(StepKey::RepeatedWithinTwoMonths));
    }
    checked
}

/// Checks the quorum of Art. 51(5) of the Constitution, then that of Art. 77 of the law.
fn check_electors_quorum(
    tally: &ConstituencyCount,
    Attendance { turnout, present, electors }: Attendance,
    edition: &Edition,
    trace: &mut Trace,
    replay: &mut Replay,
) -> Answer<()> {
    let requirement =
        QuorumRequirement { total: electors, citation: edition.senate_quorum().at.clone(), keys: ELECTORS_KEYS };
    let checked = requirement.check(tally, turnout, trace, replay);
    if let (Err(Stop::Outcome(Outcome::NotValid)), Some(present)) = (&checked, present) {
        flag_conflict(turnout, present, electors, trace);
    }
    let turnout = checked?;
    if !edition.knows_law_on_elections() {
        return Ok(());
    }
    let Some(present) = present else {
        trace.add_flag(SITTING.step(StepKey::SittingNotChecked));
        return Ok(());
    };
    check_sitting(tally, &turnout, Sitting { present, electors }, trace, replay)
}

/// Checks only the quorum of Art. 77 of the law.
fn check_present_quorum(
    tally: &ConstituencyCount,
    turnout: &Turnout,
    (present, electors): (Option<u64>, u64),
    trace: &mut Trace,
    replay: &mut Replay,
) -> Answer<()> {
    if let Some(present) = present {
        return check_sitting(tally, turnout, Sitting { present, electors }, trace, replay);
    }
    // If more than half of all electors took part, then more than half were present and more than half of those took
    // part.
    let min_turnout = turnout.without_invalid;
    let overall = quorum(min_turnout, electors, Threshold::MAJORITY);
    if overall.met {
        let step = SITTING.step(StepKey::QuorumReached).with("took_part", min_turnout).with("entitled", electors);
        trace.add_step(step.comparing(min_turnout, electors, Threshold::MAJORITY));
        trace.add_flag(SITTING.step(StepKey::SittingNotChecked));
        return Ok(());
    }
    Err(missing_figure_outcome(Account::Present.name(), &SITTING, trace).into())
}

/// The attendance at a joint sitting of electors.
#[derive(Clone, Copy)]
struct Sitting {
    present: u64,
    electors: u64,
}

/// Checks that more than half of the electors were present, and that more than half of those present took part.
fn check_sitting(
    tally: &ConstituencyCount,
    turnout: &Turnout,
    Sitting { present, electors }: Sitting,
    trace: &mut Trace,
    replay: &mut Replay,
) -> Answer<()> {
    let attendance = quorum(present, electors, Threshold::MAJORITY);
    let key = if attendance.met { StepKey::AttendanceReached } else { StepKey::AttendanceMissed };
    let step = SITTING.step(key).with("present", present).with("entitled", electors);
    trace.add_step(step.comparing(present, electors, Threshold::MAJORITY));
    if !attendance.met {
        return Err(Outcome::NotValid.into());
    }
    let requirement = QuorumRequirement { total: present, citation: SITTING, keys: SITTING_KEYS };
    requirement.check(tally, turnout, trace, replay).map(drop)
}

/// The step keys of a quorum, and the name of the value that contains its total.
struct QuorumKeys {
    reached: StepKey,
    missed: StepKey,
    depends: StepKey,
    total_name: &'static str,
}

const ELECTORS_KEYS: QuorumKeys = QuorumKeys {
    reached: StepKey::QuorumReached,
    missed: StepKey::QuorumMissed,
    depends: StepKey::QuorumDependsOnInvalid,
    total_name: "entitled",
};
const SITTING_KEYS: QuorumKeys = QuorumKeys {
    reached: StepKey::SittingQuorumReached,
    missed: StepKey::SittingQuorumMissed,
    depends: StepKey::SittingDependsOnInvalid,
    total_name: "present",
};

/// A total of which more than half must take part.
struct QuorumRequirement {
    total: u64,
    citation: Citation,
    keys: QuorumKeys,
}

impl QuorumRequirement {
    /// Returns the turnout, narrowed by any recorded ruling, if it is more than half of the total. Otherwise stops the
    /// decision.
    fn check(
        &self,
        tally: &ConstituencyCount,
        turnout: &Turnout,
        trace: &mut Trace,
        replay: &mut Replay,
    ) -> Answer<Turnout> {
        let met = |part| quorum(part, self.total, Threshold::MAJORITY).met;
        let step = |key, part: u64| {
            self.citation.step(key).with("took_part", part).with(self.keys.total_name, self.total).comparing(
                part,
                self.total,
                Threshold::MAJORITY,
            )
        };
        let without = turnout.without_invalid;
        if met(without) && turnout.with_invalid.is_none_or(met) {
            trace.add_step(step(self.keys.reached.clone(), turnout.with_invalid.unwrap_or(without)));
            return Ok(*turnout);
        }
        let Some(with) = turnout.with_invalid else {
            return Err(missing_figure_outcome(Account::InBoxes.name(), &self.citation, trace).into());
        };
        if !met(with) && !met(without) {
            trace.add_step(step(self.keys.missed.clone(), with));
            return Err(Outcome::NotValid.into());
        }
        trace.add_step(
            self.citation
                .step(self.keys.depends.clone())
                .with("with_invalid", with)
                .with("without_invalid", without)
                .with(self.keys.total_name, self.total),
        );
        let reading = replay.choose_reading(tally, trace, &self.citation, &["with-invalid", "without-invalid"])?;
        // If the boxes are reported to contain fewer ballots than there are votes, only the turnout without invalid
        // ballots may reach the quorum.
        let part = if reading == "with-invalid" { with } else { without };
        if met(part) {
            trace.add_step(step(self.keys.reached.clone(), part));
            return Ok(Turnout { with_invalid: Some(part), without_invalid: part });
        }
        trace.add_step(step(self.keys.missed.clone(), part));
        Err(Outcome::NotValid.into())
    }
}

/// Flags an election that is valid under the Law on Elections but not under the Constitution, which prevails.
fn flag_conflict(turnout: &Turnout, present: u64, electors: u64, trace: &mut Trace) {
    let voted = turnout.with_invalid.unwrap_or(turnout.without_invalid);
    if quorum(present, electors, Threshold::MAJORITY).met && quorum(voted, present, Threshold::MAJORITY).met {
        let step = SITTING.step(StepKey::QuorumsConflict).with("took_part", voted);
        trace.add_flag(step.with("present", present).with("entitled", electors));
    }
}

/// The electors who voted, who were present, and who are entitled to vote.
#[derive(Clone, Copy)]
struct Attendance<'a> {
    turnout: &'a Turnout,
    present: Option<u64>,
    electors: u64,
}
