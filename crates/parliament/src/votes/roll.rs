//! Counts members' votes against the roll of a body.
//!
//! Every threshold is based on the total number of deputies, so the count starts from the roll: a member without a vote
//! is still in the base. A proxy vote is reported and not counted. An uncertain vote is tracked as a [`Doubt`], so that
//! a decision can report whether it depends on that vote.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use super::motion::{IN_FORCE_FROM, IN_FORCE_UNTIL, QUORUM};
use crate::named::named;
use saylau_tally::finding::{Code, Finding, Place, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;

named! {
    /// A body that votes.
    pub enum Body {
        /// The Senate of the Parliament (Art. 50(2)).
        Senate = "senate",
        /// The Majilis of the Parliament (Art. 50(3)).
        Majilis = "majilis",
        /// The deputies of both Chambers taken together, as for the signatures of Art. 59(4) and 72(1).
        Parliament = "parliament",
        /// The Constitutional Council (Art. 71).
        ConstitutionalCouncil = "constitutional-council",
        /// A maslikhat (Art. 86).
        Maslikhat = "maslikhat",
    }
}

named! {
    /// The meaning of "total number" while seats are vacant, which no law defines.
    pub enum TotalNumber {
        /// The statutory number of seats.
        Seats = "seats",
        /// The members in office.
        InOffice = "in-office",
    }
}

/// Returns a body's statutory seats on a day under the 1998 wording (Art. 50(2)-(3), 71(1)).
///
/// The 14 oblasts, the one city of republican significance and the capital each elected two senators, and the President
/// appointed seven. Former Presidents are life members of the Constitutional Council in addition to its seven.
pub fn statutory_seats(body: Body, on: Date, in_office: u64) -> Option<u64> {
    match body {
        Body::ConstitutionalCouncil => Some(in_office.max(7)),
        _ if !(IN_FORCE_FROM..=IN_FORCE_UNTIL).contains(&on) => None,
        Body::Senate => Some(39),
        Body::Majilis => Some(77),
        Body::Parliament | Body::Maslikhat => None,
    }
}

named! {
    /// What a member did in a vote.
    pub enum Choice {
        /// Voted for the motion.
        For = "for",
        /// Voted against it.
        Against = "against",
        /// Abstained.
        Abstained = "abstained",
        /// Was present and took no part in the vote.
        DidNotVote = "did-not-vote",
        /// Was absent from the sitting.
        Absent = "absent",
    }
}

/// The members of a body in office on the day of the vote.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Roll {
    /// The body.
    pub body: Body,
    /// Its members, each once; vacant seats are not on the roll.
    pub members: Vec<Id>,
    /// The statutory seats, if known. See [`BodyCount::seats`].
    pub seats: Option<u64>,
    /// The Chairperson, if the Chairperson has a casting vote (Art. 71(2)).
    pub chairperson: Option<Id>,
}

/// One row of the list of votes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberVote {
    /// The member whose vote it is.
    pub member: Id,
    /// The body the row names.
    pub body: Body,
    /// The vote, or `None` if it is not recognised.
    pub choice: Option<Choice>,
    /// Who cast the vote, if stated. A vote cast by anyone but the member is a proxy vote (Art. 52(2)).
    pub cast_by: Option<Id>,
    /// The member whose name this may misspell, if it is on no roll and every member with a similar name has a row.
    pub resembles: Option<Id>,
    /// The location of the row.
    pub place: Option<Place>,
}

/// A vote row that cannot be attributed to a member.
///
/// It is not counted, but a member who seems to have no row may have cast it, so a decision can depend on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stray {
    /// The body, if it is certain.
    pub body: Option<Body>,
    /// The vote, if it is recognised.
    pub choice: Option<Choice>,
}

/// The figures of one body in one vote.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BodyCount {
    /// The body.
    pub body: Body,
    /// The members in office.
    pub total: u64,
    /// The statutory seats including vacant ones, if stated. The law does not say whether these or the members in
    /// office are the base; see [`TotalNumber`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seats: Option<u64>,
    /// Members present, if known.
    pub present: Option<u64>,
    /// Votes for.
    pub votes_for: u64,
    /// Votes against, if known.
    pub against: Option<u64>,
    /// Abstentions, if known.
    pub abstained: Option<u64>,
    /// The Chairperson's vote, if known and relevant (Art. 71(2)).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub chairperson: Option<Choice>,
    /// The uncertainty in the list of votes.
    #[serde(default)]
    pub doubt: Doubt,
}

/// The uncertain parts of a list of votes, which no figure includes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Doubt {
    /// Members whose vote is not known: the list gives two different ones, or they sit in both Chambers.
    pub votes: u64,
    /// Of those, members whose presence is not known either.
    pub present: u64,
    /// Members of the total whose seat is in doubt because they are on the rolls of both Chambers (Art. 50(4)).
    pub seats: u64,
    /// Unattributed votes for the motion, capped at the number of members who could have cast them.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub stray_votes: u64,
    /// The members whom unattributed rows show as present.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub stray_present: u64,
}

#[allow(clippy::trivially_copy_pass_by_ref, reason = "serde hands over a reference")]
fn is_zero(number: &u64) -> bool {
    *number == 0
}

impl Doubt {
    /// Returns how many more members may have voted for.
    pub fn perhaps_for(&self) -> u64 {
        self.votes.saturating_add(self.stray_votes)
    }

    /// Returns how many more members may have been present.
    pub fn perhaps_present(&self) -> u64 {
        self.present.saturating_add(self.stray_present)
    }
}

/// The numbers of members who gave each answer.
#[derive(Clone, Copy)]
pub struct Answers {
    /// The votes for.
    pub votes_for: u64,
    /// The votes against.
    pub against: u64,
    /// The abstentions.
    pub abstained: u64,
}

impl BodyCount {
    /// Creates a count from complete totals.
    pub fn totals(body: Body, total: u64, present: u64, Answers { votes_for, against, abstained }: Answers) -> Self {
        Self {
            body,
            total,
            seats: None,
            present: Some(present),
            votes_for,
            against: Some(against),
            abstained: Some(abstained),
            chairperson: None,
            doubt: Doubt::default(),
        }
    }

    /// Creates a count of signatures out of the total number.
    pub fn signatures(body: Body, total: u64, signed: u64) -> Self {
        Self {
            present: None,
            against: None,
            abstained: None,
            ..Self::totals(body, total, 0, Answers { votes_for: signed, against: 0, abstained: 0 })
        }
    }

    /// Returns the base of a threshold.
    pub fn whole(&self, of: TotalNumber) -> u64 {
        match of {
            TotalNumber::Seats => self.seats.map_or(self.total, |seats| seats.max(self.total)),
            TotalNumber::InOffice => self.total,
        }
    }

    /// Returns whether the number of members is impossible: more than the seats, or too few for a quorum.
    pub fn has_impossible_total(&self) -> bool {
        self.seats.is_some_and(|seats| self.total > seats || !QUORUM.is_met(self.total, seats))
    }

    /// Returns whether the figures are inconsistent: more votes than members present, more present than the total, or
    /// no members.
    pub fn is_inconsistent(&self) -> bool {
        let cast = [self.votes_for, self.against.unwrap_or(0), self.abstained.unwrap_or(0)];
        let cast = cast.into_iter().try_fold(0_u64, u64::checked_add);
        let present = self.present.unwrap_or(self.total);
        self.total == 0 || present > self.total || cast.is_none_or(|cast| cast > present)
    }
}

/// The counts and findings of a list of votes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RollCall {
    /// One count per roll, in the order of the rolls.
    pub counts: Vec<BodyCount>,
    /// How each member was counted, ordered by roll and then by identifier.
    pub members: Vec<CountedMember>,
    /// The problems with rows and rolls, in order.
    pub findings: Vec<Finding>,
    /// The finding code of each uncounted row, by its index.
    pub set_aside: BTreeMap<usize, String>,
}

/// A member of a roll and how they were counted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CountedMember {
    /// The body whose roll the member is on.
    pub body: Body,
    /// The member.
    pub member: Id,
    /// How the member was counted.
    pub counted: Counted,
    /// The location of the source row, if any.
    pub place: Option<Place>,
}

/// How a member was counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Counted {
    /// The choice of their row.
    Choice(Choice),
    /// They have no row of their own and count as absent.
    NoRow,
    /// Their vote cannot be known; it is in the count's [`Doubt`].
    NotKnown,
}

/// The code of the finding that a row names somebody who is not on the roll.
pub const NOT_ON_ROLL: Code = Code::DeputyNotOnRoll;
/// The code of the finding that members have no row of their own.
pub const WITHOUT_VOTE: Code = Code::DeputyWithoutVote;
pub(super) const DO_NOT_ADD_UP: Code = Code::VotesDoNotAddUp;

/// Counts a list of votes against the rolls. `strays` are the rows that name no member or no body.
///
/// These are excluded with a finding: a row for a non-member, a proxy vote (Art. 52(2)), a repeated row, all rows of a
/// member whose rows conflict, and all rows of a member of both Chambers (Art. 50(4)). A member without a row counts as
/// absent, unless an unattributed row may be theirs.
pub fn count(rolls: &[Roll], rows: &[MemberVote], strays: &[Stray]) -> RollCall {
    let mut call = RollCall::default();
    for roll in rolls {
        call.check_roll(roll);
    }
    let twice = call.members_of_both_chambers(rolls);
    let mut strays = strays.to_vec();
    let own = call.own_rows(rolls, rows, &twice, &mut strays);
    for roll in rolls {
        let count = call.count_body(roll, rows, &own, &twice, &strays);
        call.counts.push(count);
    }
    call
}

/// The indices of the rows each member of each body cast in person.
type OwnRows<'a> = BTreeMap<(Body, &'a Id), Vec<usize>>;

impl RollCall {
    fn check_roll(&mut self, roll: &Roll) {
        let mut seen = BTreeSet::new();
        for member in &roll.members {
            if !seen.insert(member) {
                self.findings.push(about(Code::RollRepeatsDeputy, Severity::Blocking, roll.body, member));
            }
        }
    }

    fn members_of_both_chambers<'a>(&mut self, rolls: &'a [Roll]) -> BTreeSet<&'a Id> {
        let of = |body| rolls.iter().filter(move |roll| roll.body == body).flat_map(|roll| &roll.members);
        let senators: BTreeSet<&Id> = of(Body::Senate).collect();
        let twice: BTreeSet<&Id> = of(Body::Majilis).filter(|member| senators.contains(member)).collect();
        for member in &twice {
            self.findings.push(about(Code::DeputyInBothChambers, Severity::Blocking, Body::Parliament, member));
        }
        twice
    }

    fn own_rows<'a>(
        &mut self,
        rolls: &[Roll],
        rows: &'a [MemberVote],
        twice: &BTreeSet<&Id>,
        strays: &mut Vec<Stray>,
    ) -> OwnRows<'a> {
        let is_listed = |body: Option<Body>, member: &Id| {
            rolls.iter().any(|roll| body.is_none_or(|body| roll.body == body) && roll.members.contains(member))
        };
        let mut own = OwnRows::new();
        for (index, row) in rows.iter().enumerate() {
            let (body, choice) = (Some(row.body), row.choice);
            let caster = row.cast_by.as_ref().filter(|caster| *caster != &row.member);
            if !is_listed(body, &row.member) {
                // If the name is on the other Chamber's roll, either the name or the Chamber may be wrong.
                strays.push(Stray { body: if is_listed(None, &row.member) { None } else { body }, choice });
                self.leave_out(index, row, NOT_ON_ROLL, Severity::Warning);
            } else if twice.contains(&row.member) {
                self.set_aside.insert(index, Code::DeputyInBothChambers.to_string());
            } else if let Some(caster) = caster {
                // A name that is on no roll may be another spelling of the member's own.
                strays.extend((!is_listed(None, caster)).then_some(Stray { body, choice }));
                self.leave_out(index, row, Code::VoteByProxy, Severity::Warning);
            } else {
                own.entry((row.body, &row.member)).or_default().push(index);
            }
        }
        own
    }

    fn count_body(
        &mut self,
        roll: &Roll,
        rows: &[MemberVote],
        own: &OwnRows<'_>,
        twice: &BTreeSet<&Id>,
        strays: &[Stray],
    ) -> BodyCount {
        let members: BTreeSet<&Id> = roll.members.iter().collect();
        let mut tally = Tally::default();
        let mut without = Vec::new();
        for member in &members {
            if twice.contains(member) {
                tally.doubt.votes += 1;
                tally.doubt.present += 1;
                tally.doubt.seats += 1;
                self.list(roll.body, member, Counted::NotKnown, None);
                continue;
            }
            let Some(indices) = own.get(&(roll.body, *member)) else {
                without.push((*member).clone());
                self.list(roll.body, member, Counted::NoRow, None);
                continue;
            };
            // A misspelt name may hide a member's second vote.
            let misspelt = rows.iter().filter(|row| row.body == roll.body && row.resembles.as_ref() == Some(*member));
            let choices: BTreeSet<Option<Choice>> =
                indices.iter().filter_map(|index| rows.get(*index)).chain(misspelt).map(|row| row.choice).collect();
            self.leave_out_unknown(rows, indices, &choices);
            tally.add(&choices);
            let first = indices.first().and_then(|index| rows.get(*index));
            match choices.first() {
                Some(Some(choice)) if choices.len() == 1 => {
                    self.list(roll.body, member, Counted::Choice(*choice), first.and_then(|row| row.place.clone()));
                }
                _ => self.list(roll.body, member, Counted::NotKnown, None),
            }
        }
        // A person missing from the roll may hold a seat that appears vacant.
        let vacant = roll.seats.map_or(0, |seats| seats.saturating_sub(members.len() as u64));
        tally.add_strays(strays, roll.body, vacant.saturating_add(without.len() as u64));
        if !without.is_empty() {
            let missing = Finding::new(WITHOUT_VOTE, Severity::Warning).with("body", word(roll.body));
            self.findings.push(missing.with("deputies", without));
        }
        let chairperson = roll.chairperson.as_ref().and_then(|chair| self.choice_of(chair, roll.body, rows, own));
        let Tally { present, votes_for, against, abstained, doubt } = tally;
        let count =
            BodyCount::totals(roll.body, members.len() as u64, present, Answers { votes_for, against, abstained });
        BodyCount { seats: roll.seats, chairperson, doubt, ..count }
    }

    fn list(&mut self, body: Body, member: &Id, counted: Counted, place: Option<Place>) {
        self.members.push(CountedMember { body, member: member.clone(), counted, place });
    }

    /// Keeps the first of several equal rows, and excludes conflicting and unreadable ones.
    fn leave_out_unknown(&mut self, rows: &[MemberVote], indices: &[usize], choices: &BTreeSet<Option<Choice>>) {
        let (code, severity, counted) = if choices.contains(&None) {
            (Code::VoteUnreadable, Severity::Blocking, 0)
        } else if choices.len() > 1 {
            (Code::DeputyVotesDiffer, Severity::Blocking, 0)
        } else {
            (Code::DeputyRepeated, Severity::Warning, 1)
        };
        for index in indices.iter().skip(counted) {
            if let Some(row) = rows.get(*index) {
                self.leave_out(*index, row, code, severity);
            }
        }
    }

    fn choice_of(&self, member: &Id, body: Body, rows: &[MemberVote], own: &OwnRows<'_>) -> Option<Choice> {
        let indices = own.get(&(body, member))?;
        let counted = indices.iter().find(|index| !self.set_aside.contains_key(index))?;
        rows.get(*counted)?.choice
    }

    fn leave_out(&mut self, index: usize, row: &MemberVote, code: Code, severity: Severity) {
        let mut finding = about(code, severity, row.body, &row.member);
        finding.place.clone_from(&row.place);
        if let Some(caster) = row.cast_by.as_ref()
            && code == Code::VoteByProxy
        {
            finding = finding.with("cast_by", Value::Text(caster.to_string()));
        }
        self.findings.push(finding);
        self.set_aside.insert(index, code.to_string());
    }
}

/// The running figures of one body.
#[derive(Default)]
struct Tally {
    present: u64,
    votes_for: u64,
    against: u64,
    abstained: u64,
    doubt: Doubt,
}

impl Tally {
    /// Adds one member's choice, or their uncertainty.
    fn add(&mut self, choices: &BTreeSet<Option<Choice>>) {
        let perhaps_absent = choices.contains(&None) || choices.contains(&Some(Choice::Absent));
        match choices.iter().next() {
            Some(Some(choice)) if choices.len() == 1 => match choice {
                Choice::For => self.votes_for += 1,
                Choice::Against => self.against += 1,
                Choice::Abstained => self.abstained += 1,
                Choice::DidNotVote | Choice::Absent => {}
            },
            _ => {
                self.doubt.votes += 1;
                self.doubt.present += u64::from(perhaps_absent);
            }
        }
        self.present += u64::from(!perhaps_absent);
    }

    /// Records what unattributed rows may add to the figures, capped at `most` members.
    fn add_strays(&mut self, strays: &[Stray], of: Body, most: u64) {
        let those = |may: fn(Choice) -> bool| {
            let of_body = strays.iter().filter(|stray| stray.body.is_none_or(|body| body == of));
            most.min(of_body.filter(|stray| stray.choice.is_none_or(may)).count() as u64)
        };
        self.doubt.stray_votes = those(|choice| choice == Choice::For);
        self.doubt.stray_present = those(|choice| choice != Choice::Absent);
    }
}

fn about(code: Code, severity: Severity, body: Body, member: &Id) -> Finding {
    Finding::new(code, severity).with("deputy", Value::Text(member.to_string())).with("body", word(body))
}

/// Returns the vocabulary word for a body.
pub(crate) fn word(body: Body) -> Value {
    Value::Word(body.name().to_owned())
}
