//! Tests for referendums and questions: the quorum, the majority and the regions.

use crate::polls::{Poll, assert_steps_are_listed, edition, id, keys, poll, unresolved};
use saylau_tally::count::Account::{InBoxes, Invalid, NotCounted, OnList};
use saylau_tally::count::{Account, ContestCount, Count, StationCount};
use saylau_tally::election::ContestKind::{Custom, Recall, Referendum};
use saylau_tally::election::{AnnouncedRegions, Region, Round};
use saylau_tally::law::{self, Case};
use saylau_tally::outcome::{Determination, Outcome, QuestionKind};
use saylau_tally::rules::{Base, CustomRule};
use saylau_tally::share::Threshold;
use saylau_tally::text::{Id, Text};

fn question(yes: u64, no: u64, invalid: u64, entitled: u64) -> Poll {
    poll(crate::polls::REFERENDUM, &[("yes", yes), ("no", no)]).account(Invalid, invalid).account(OnList, entitled)
}

#[test]
fn half_turnout_misses_quorum() {
    assert_eq!(question(90, 5, 5, 200).outcome("1998"), Outcome::NotValid);
    assert_eq!(question(90, 5, 6, 200).outcome("1998"), Outcome::Adopted);
}

#[test]
fn exactly_half_does_not_adopt() {
    assert_eq!(question(50, 40, 10, 100).outcome("1998"), Outcome::NotAdopted);
    assert_eq!(question(51, 39, 10, 100).outcome("1998"), Outcome::Adopted);
}

#[test]
fn turnout_includes_invalid_and_uncounted_ballots() {
    let votes = poll(crate::polls::REFERENDUM, &[("no", 30), ("yes", 40)])
        .account(Invalid, 6)
        .account(NotCounted, 4)
        .entitled(150);
    let determination = votes.decide("1998").unwrap();
    assert_eq!(determination.steps[0].key, "base-ballots-summed");
    assert_eq!(determination.outcome, Outcome::NotAdopted, "40 of 80 is exactly half");
    let stated = votes.account(InBoxes, 79).decide("1998").unwrap();
    assert_eq!((stated.outcome, keys(&stated.flags)), (Outcome::Adopted, vec!["base-depends"]));
}

#[test]
fn majority_without_quorum_is_not_valid() {
    assert_eq!(question(99, 0, 0, 200).outcome("1998"), Outcome::NotValid);
}

#[test]
fn missing_figures_leave_question_unresolved() {
    let votes = poll(crate::polls::REFERENDUM, &[("yes", 40), ("no", 30)]);
    assert_eq!(votes.outcome("1998"), unresolved(QuestionKind::MissingFigure, &["in_boxes"], 1));
    assert_eq!(votes.account(Invalid, 0).outcome("1998"), unresolved(QuestionKind::MissingFigure, &["on_list"], 1));
}

/// A referendum in regions of 100 citizens each, with full turnout.
struct RegionalPoll<'a> {
    /// The votes in favour in each region.
    yes: &'a [u64],
    /// Whether the election file marks the question as a constitutional amendment.
    amends: Option<bool>,
    /// The interpretation chosen by a recorded ruling.
    reading: Option<&'a str>,
    /// The regions that the election lists.
    named: &'a [&'a str],
    /// Whether the first station has no region.
    first_without_region: bool,
}

const READINGS: [&str; 2] = ["constitutional-amendment", "other-question"];

fn regional_poll(yes: &[u64], amends: Option<bool>) -> RegionalPoll<'_> {
    RegionalPoll { yes, amends, reading: None, named: &[], first_without_region: false }
}

impl RegionalPoll<'_> {
    fn decide(&self) -> Determination {
        let regions = u64::try_from(self.yes.len()).unwrap();
        let mut referendum = question(0, 0, 0, 0).entitled(100 * regions);
        referendum.kind = Referendum { amends_constitution: self.amends, announced_regions: None };
        if let Some(reading) = self.reading {
            referendum = referendum.with_decision(QuestionKind::Reading, &READINGS, &[reading]);
        }
        let station = |(place, yes): (usize, &u64)| StationCount {
            station: id(&format!("station-{place}")),
            region: (place > 0 || !self.first_without_region).then(|| id(&format!("region-{place}"))),
            constituency: Id::nation(),
            count: Count::of_station(vec![*yes, 100 - yes], [(Account::InBoxes, 100)]),
        };
        let stations = self.yes.iter().enumerate().map(station).collect();
        let sums = ContestCount { contest: id("contest"), stations }.sums().unwrap();
        let contest = referendum.contest("contest", Round::First);
        let regions: Vec<Region> =
            self.named.iter().map(|name| Region { id: id(name), name: Text::same(*name) }).collect();
        let decisions = &referendum.decisions;
        let case = Case { contest: &contest, sums: &sums, first_round: None, regions: &regions, decisions };
        let determination = law::decide(case, edition("2008")).unwrap().remove(0);
        assert_steps_are_listed(&determination);
        determination
    }

    fn outcome(&self) -> Outcome {
        self.decide().outcome
    }
}

#[test]
fn two_thirds_of_regions_adopt_amendment() {
    for amends in [None, Some(true)] {
        let determination = regional_poll(&[90, 90, 50], amends).decide();
        assert_eq!(determination.outcome, Outcome::Adopted);
        assert_eq!(determination.steps.last().unwrap().key, "regions-reached");
        assert_eq!(keys(&determination.flags), [] as [&str; 0]);
    }
}

#[test]
fn too_few_regions_block_only_amendments() {
    let yes = [90, 90, 50, 50];
    assert_eq!(regional_poll(&yes, Some(true)).outcome(), Outcome::NotAdopted);
    let other = regional_poll(&yes, Some(false)).decide();
    assert_eq!((other.outcome, other.steps.last().unwrap().key.as_str()), (Outcome::Adopted, "question-adopted"));
    // If the files do not specify the kind of question, a ruling is needed.
    assert_eq!(regional_poll(&yes, None).outcome(), unresolved(QuestionKind::Reading, &READINGS, 1));
    let with_ruling = |reading| RegionalPoll { reading: Some(reading), ..regional_poll(&yes, None) }.outcome();
    assert_eq!(with_ruling("constitutional-amendment"), Outcome::NotAdopted);
    assert_eq!(with_ruling("other-question"), Outcome::Adopted);
}

#[test]
fn region_without_stations_has_no_majority() {
    let named = ["region-0", "region-1", "region-2", "region-3"];
    let referendum = |named| RegionalPoll { named, ..regional_poll(&[90, 90], Some(true)) }.outcome();
    assert_eq!(referendum(&named), Outcome::NotAdopted);
    assert_eq!(referendum(&named[..3]), Outcome::Adopted);
}

#[test]
fn incomplete_regions_leave_amendment_unresolved() {
    let missing = unresolved(QuestionKind::MissingFigure, &["regions"], 1);
    let complete = |amends| regional_poll(&[90, 90, 90, 50], amends);
    let unnamed = |amends| RegionalPoll { first_without_region: true, ..complete(amends) };
    let elsewhere = |amends| RegionalPoll { named: &["elsewhere"], ..complete(amends) };
    let variants: [&dyn Fn(Option<bool>) -> RegionalPoll<'static>; 2] = [&unnamed, &elsewhere];
    for variant in variants {
        assert_eq!(variant(Some(true)).outcome(), missing);
        assert_eq!(variant(Some(false)).outcome(), Outcome::Adopted);
        assert_eq!(variant(None).outcome(), unresolved(QuestionKind::Reading, &READINGS, 1));
        let with_ruling = |reading| RegionalPoll { reading: Some(reading), ..variant(None) }.outcome();
        assert_eq!(with_ruling("constitutional-amendment"), missing);
        assert_eq!(with_ruling("other-question"), Outcome::Adopted);
    }
}

#[test]
fn announced_regions_replace_missing_figures() {
    let announced = |with_majority| {
        let mut referendum = question(600, 90, 0, 1000);
        let announced_regions =
            Some(AnnouncedRegions { with_majority, of: 20, source: Text::same("Central Election Commission") });
        referendum.kind = Referendum { amends_constitution: Some(true), announced_regions };
        referendum.decide("2024-10-06").unwrap()
    };
    let enough = announced(14);
    assert_eq!((enough.outcome, keys(&enough.flags)), (Outcome::Adopted, vec!["regions-not-counted"]));
    assert_eq!(announced(13).outcome, Outcome::NotAdopted);
}

#[test]
fn custom_question_uses_its_own_quorum() {
    let rule = |quorum| Custom(CustomRule::Question { quorum, bar: Threshold::MAJORITY, base: Base::Valid });
    let referendum = |quorum| poll(rule(quorum), &[("yes", 30), ("no", 20)]).entitled(100);
    assert_eq!(referendum(None).outcome("1998"), Outcome::Adopted);
    assert_eq!(referendum(Some(Threshold::MAJORITY)).outcome("1998"), Outcome::NotValid);
}

#[test]
fn recall_needs_a_third_of_the_voters_and_a_majority() {
    let recall = |yes, no| poll(Recall, &[("yes", yes), ("no", no)]).account(Invalid, 7).account(OnList, 300);
    // As in an election, invalid ballots are not among those who took part.
    assert_eq!(recall(51, 49).outcome("2024-06-09"), Outcome::Adopted);
    assert_eq!(recall(50, 50).outcome("2024-06-09"), Outcome::NotAdopted);
    assert_eq!(recall(99, 0).outcome("2024-06-09"), Outcome::NotValid);
    assert!(matches!(recall(51, 49).decide("2022-11-04"), Err(law::Error::NoRecall { .. })));
}
