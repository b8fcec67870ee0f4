//! Tests the details of a decision: its margins, its dependence on doubts, and the interpretations it uses.

use jiff::civil::date;
use saylau_parliament::term::When;
use saylau_parliament::votes::chamber::{self, Decision, VoteError, VoteOutcome, check_bodies};
use saylau_parliament::votes::condition::{Commission, Condition, Facts};
use saylau_parliament::votes::motion::{Motion, Voters};
use saylau_parliament::votes::roll::{Answers, Body, BodyCount, Doubt};
use saylau_tally::outcome::{Step, Value};

fn decide(motion: Motion, counts: &[BodyCount]) -> Decision {
    chamber::decide(motion, When::from(date(2005, 3, 4)), &Facts::default(), counts).unwrap()
}

/// Returns a count of the Majilis with its 77 deputies.
fn majilis(present: u64, votes_for: u64) -> BodyCount {
    BodyCount::totals(Body::Majilis, 77, present, Answers { votes_for, against: 0, abstained: 0 })
}

fn keys(steps: &[Step]) -> Vec<&str> {
    steps.iter().map(|step| step.key.as_str()).collect()
}

#[test]
fn comparison_is_missed_exact_or_exceeded() {
    // Of 77 deputies two thirds are 52 and a majority is 39.
    for (present, votes_for, side) in [(51, 38, "missed"), (52, 39, "exact"), (53, 40, "exceeded")] {
        let decision = decide(Motion::Resolution, &[majilis(present, votes_for)]);
        let expected = [format!("presence-{side}"), format!("bar-{side}"), "vote-outcome".to_owned()];
        assert_eq!(keys(&decision.steps), expected);
    }
}

#[test]
fn threshold_cites_its_article() {
    let both =
        [BodyCount::totals(Body::Senate, 39, 39, Answers { votes_for: 0, against: 39, abstained: 0 }), majilis(77, 0)];
    for (motion, article) in [
        (Motion::PrimeMinisterConsent, "62(5)"),
        (Motion::ConstitutionAmendment, "62(3)"),
        (Motion::ConfidenceOnDraft, "53(7)"),
        (Motion::ObjectionsOverride, "53(3)"),
    ] {
        let missed = decide(motion, &both).steps.into_iter().filter(|step| step.key == "bar-missed");
        let articles: Vec<_> = missed.map(|step| step.citation.article).collect();
        assert_eq!(articles, [article, article], "{motion}");
    }
}

#[test]
fn dependence_on_doubt_is_reported() {
    let doubt = |votes, present| Doubt { votes, present, ..Doubt::default() };
    let cases = [
        // One deputy may have made the 52 of the quorum, or the 39 of the majority.
        (majilis(51, 45), doubt(1, 1), VoteOutcome::Unresolved, true),
        (majilis(60, 38), doubt(1, 0), VoteOutcome::Unresolved, true),
        // A deputy whose vote alone is unknown was present, and is already among the 51.
        (majilis(51, 45), doubt(1, 0), VoteOutcome::NoQuorum, false),
        (majilis(60, 37), doubt(1, 0), VoteOutcome::NotAdopted, false),
    ];
    for (count, doubt, outcome, hangs) in cases {
        let decision = decide(Motion::Resolution, &[BodyCount { doubt, ..count }]);
        assert_eq!((decision.outcome, decision.bodies[0].hangs_on_doubt), (outcome, hangs), "{doubt:?}");
        assert_eq!(keys(&decision.flags), if hangs { vec!["hangs-on-doubt"] } else { vec![] }, "{doubt:?}");
    }
}

#[test]
fn chosen_interpretation_is_flagged() {
    for motion in Motion::ALL {
        // Art. 47(2) says "the majority of the deputies", and another law sets a maslikhat's quorum. No impediments are
        // stated here.
        let expected = match motion {
            Motion::TreasonAccusation => vec!["facts-supposed", "accusation-base-reading"],
            Motion::AkimNoConfidence => vec!["quorum-set-elsewhere"],
            Motion::Law
            | Motion::MajilisApproval
            | Motion::ConstitutionAmendment
            | Motion::ReferendumRefusalOverride
            | Motion::TreatyRatification
            | Motion::InviolabilityConsent
            | Motion::ChairpersonElection
            | Motion::ImmunityConsent => vec!["facts-supposed"],
            _ => vec![],
        };
        let bodies = match motion.rule().voters {
            Voters::One(bodies) => &bodies[..1],
            _ => &[Body::Senate, Body::Majilis],
        };
        let counts: Vec<_> = bodies
            .iter()
            .map(|body| BodyCount::totals(*body, 30, 30, Answers { votes_for: 30, against: 0, abstained: 0 }))
            .collect();
        assert_eq!(keys(&decide(motion, &counts).flags), expected, "{motion}");
    }
}

#[test]
fn impossible_total_is_a_question() {
    let vote = |total| {
        let count = BodyCount {
            seats: Some(39),
            ..BodyCount::totals(Body::Senate, total, total, Answers { votes_for: total, against: 0, abstained: 0 })
        };
        let decision = decide(Motion::Resolution, &[count]);
        (decision.outcome, decision.reasons.first().map(|reason| reason.key.clone()))
    };
    // With fewer than 26 senators no sitting can be held.
    for total in [3, 25, 40] {
        assert_eq!(vote(total), (VoteOutcome::Unresolved, Some("total-cannot-be".into())), "{total}");
    }
    assert_eq!(vote(26), (VoteOutcome::Adopted, None));
    assert_eq!(vote(39), (VoteOutcome::Adopted, None));
}

#[test]
fn council_without_votes_has_no_tie() {
    let decision = decide(
        Motion::CouncilDecision,
        &[BodyCount::totals(Body::ConstitutionalCouncil, 7, 7, Answers { votes_for: 0, against: 0, abstained: 7 })],
    );
    assert_eq!((decision.outcome, keys(&decision.reasons)), (VoteOutcome::NotAdopted, vec!["bar-missed"]));
}

#[test]
fn bodies_are_checked_first() {
    let count = [majilis(77, 77)];
    assert_eq!(check_bodies(Motion::MajilisApproval, &count), Ok(()));
    let missing = VoteError::MissingBody { motion: Motion::Law, body: Body::Senate };
    assert_eq!(check_bodies(Motion::Law, &count), Err(missing));
}

#[test]
fn only_chairperson_election_is_secret() {
    // Art. 58(1).
    let secret: Vec<&Motion> = Motion::ALL.iter().filter(|motion| motion.is_secret()).collect();
    assert_eq!(secret, [&Motion::ChairpersonElection]);
}

/// Returns a condition's result for a Parliament of 39 and 77 deputies.
fn result(condition: Condition, facts: &Facts) -> Step {
    let senate = BodyCount::totals(Body::Senate, 39, 39, Answers { votes_for: 39, against: 0, abstained: 0 });
    condition.check(facts, When::from(date(2005, 3, 4)), &[senate, majilis(77, 77)]).step
}

#[test]
fn too_many_initiators_fail_condition() {
    let initiated = |initiators| result(Condition::FifthOfParliament, &Facts { initiators, ..Facts::default() });
    let word = |text: &str| Value::Word(text.to_owned());
    for (initiators, met) in [(Some(116), "met"), (Some(117), "not-met"), (None, "not-stated")] {
        assert_eq!(initiated(initiators).values["result"], word(met), "{initiators:?}");
    }
    // A fifth of 116 is 23.2.
    let step = initiated(Some(117));
    assert_eq!(["total", "needed"].map(|name| step.values[name].clone()), [Value::Number(116), Value::Number(24)]);
}

#[test]
fn commission_without_deputies_fails_condition() {
    for (deputies, met) in [(1, "met"), (0, "not-met")] {
        let commission = Some(Commission { senate: deputies, majilis: deputies, physicians: 3 });
        let step = result(Condition::EqualCommission, &Facts { commission, ..Facts::default() });
        assert_eq!(step.values["result"], Value::Word(met.to_owned()), "{deputies}");
    }
}
