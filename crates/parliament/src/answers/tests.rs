//! Checks that the catalogue has a message for each step and term of the law.

use crate::calendar::{Fact, Matter, Verdict};
use crate::eligibility::{self, Held, Requirement};
use crate::procedures::procedure;
use crate::votes::{chamber, condition};
use crate::{calendar, composition, succession};
use saylau_i18n::Key;
use saylau_tally::law;

#[test]
fn every_step_has_a_message_with_its_variables() {
    let lists = [
        calendar::messages::STEPS,
        calendar::messages::FLAGS,
        eligibility::messages::STEPS,
        eligibility::messages::FLAGS,
        composition::messages::STEPS,
        composition::messages::FLAGS,
        succession::STEPS,
        succession::FLAGS,
    ];
    let steps: Vec<_> = lists.into_iter().chain([law::messages::STEPS, law::messages::FLAGS]).flatten().collect();
    for (step, variables) in &steps {
        assert!(Key::with_variables(&format!("step-{step}"), variables).is_some(), "step-{step}");
    }
    let steps = [steps, [chamber::STEPS, condition::STEPS, procedure::STEPS].into_iter().flatten().collect()].concat();
    let keys = Key::all().filter_map(|key| key.name().strip_prefix("step-"));
    let unused: Vec<_> = keys.filter(|key| steps.iter().all(|(step, _)| step != key)).collect();
    assert!(unused.is_empty(), "{unused:?}");
}

#[test]
fn every_legal_term_has_a_message() {
    let verdicts =
        [Verdict::Lawful, Verdict::NotLawful, Verdict::CannotBeEstablished, Verdict::Disputed, Verdict::NotApplicable];
    let eligible = [
        eligibility::Verdict::Eligible,
        eligibility::Verdict::NotEligible,
        eligibility::Verdict::CannotBeEstablished,
        eligibility::Verdict::WordingNotHeld,
    ];
    let requirements = [
        Requirement::Citizen,
        Requirement::NotIncapable,
        Requirement::NotConfined,
        Requirement::NoConviction,
        Requirement::CitizenByBirth,
        Requirement::CitizenFor(0),
        Requirement::Age(0),
        Requirement::StateLanguage,
        Requirement::LivedInKazakhstan(0),
        Requirement::FewerTermsInRow(0),
        Requirement::HigherEducation,
        Requirement::Service(0),
        Requirement::ResidentOfRegion(0),
    ];
    let names = (Matter::ALL.iter().map(|matter| format!("word-matter-{matter}")))
        .chain(Fact::ALL.iter().map(|fact| format!("word-fact-{fact}")))
        .chain(verdicts.iter().map(|verdict| format!("verdict-{}", verdict.name())))
        .chain(eligible.iter().map(|verdict| format!("eligible-{}", verdict.name())))
        .chain(eligible.iter().map(|verdict| format!("voter-{}", verdict.name())))
        .chain(eligibility::Right::ALL.iter().map(|right| format!("eligibility-heading-{}", right.name())))
        .chain(requirements.iter().map(|requirement| format!("word-requirement-{}", requirement.name())))
        .chain(Held::ALL.iter().map(|held| format!("word-office-{}", held.name())))
        .chain(calendar::REASONS.iter().map(|reason| format!("word-{reason}")))
        .chain(composition::PartKind::ALL.iter().map(|part| format!("word-part-{part}")))
        .chain(succession::Successor::ALL.iter().map(|successor| format!("word-successor-{successor}")));
    for name in names {
        assert!(Key::find(&name).is_some(), "{name}");
    }
}
