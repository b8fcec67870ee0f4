//! Lays the ballot papers of a part beside those of the whole. Each commission drafts its own election, so options are
//! matched by name, never by identifier or position.

use std::collections::BTreeMap;

use saylau_definition::{PartSettings, Settings};
use saylau_tally::count::Account;
use saylau_tally::election::{BallotOption, Constituency, Contest, ContestKind, Role, Round};
use saylau_tally::finding::{Code, Finding};
use saylau_tally::message::say;
use saylau_tally::text::{Id, Language};

use super::Received;

/// A ballot paper of a part.
pub(crate) struct Paper {
    /// The identifiers of its contest and constituency in the part.
    pub theirs: (Id, Id),
    /// The index of the contest here.
    pub contest: usize,
    /// The index of the constituency here.
    pub constituency: usize,
    /// For each option here, its column in `results.csv`, counted from the end, if the part has it.
    pub columns: Vec<Option<usize>>,
    /// For each of its options, the identifier here.
    pub options: BTreeMap<Id, Id>,
    /// The voters that the part states apart from its protocols.
    pub entitled: Option<u64>,
    /// The voters in its protocols.
    pub on_list: Option<u64>,
    /// Whether a station's 0 invalid ballots may be an assumption.
    pub assumes_no_invalid: bool,
}

/// Whether two contests fill the same kind of office by the same rule.
pub fn is_same_vote(one: &Contest, other: &Contest) -> bool {
    let is_same_kind = match (&one.kind, &other.kind) {
        // What else these kinds say matters only to the commission that decides.
        (ContestKind::Referendum { .. }, ContestKind::Referendum { .. }) => true,
        (ContestKind::Maslikhat { .. }, ContestKind::Maslikhat { .. }) => one.is_of_lists() == other.is_of_lists(),
        (one, other) => one == other,
    };
    is_same_kind && (one.votes_each, one.ranked) == (other.votes_each, other.ranked)
}

/// Whether an option is known by its role, in whatever words it stands on the ballot paper.
pub fn is_unnamed(option: &BallotOption) -> bool {
    !matches!(option.role, Role::Contender | Role::Withdrawn)
}

/// All ballot papers of a result, or the finding that one of them is not of this election.
pub(super) fn of(received: &Received, part: &PartSettings, settings: &Settings) -> Result<Vec<Paper>, Box<Finding>> {
    let (contests, mut columns) = (&received.record.election.contests, BTreeMap::new());
    for option in contests.iter().flat_map(|contest| &contest.constituencies).flat_map(|paper| &paper.options) {
        let next = columns.len();
        columns.entry(&option.id).or_insert(next);
    }
    let mut papers = Vec::new();
    for theirs in contests {
        let contest = contest_here(received, theirs, part, settings)?;
        let ours = &settings.election.contests[contest].constituencies;
        for paper in &theirs.constituencies {
            let is_it = |own: &Constituency| own.id.as_str() == part.spelt(paper.id.as_str());
            let constituency =
                ours.iter().position(is_it).ok_or_else(|| strange(received, "constituencies", paper.id.as_str()))?;
            let (own, count) = (&ours[constituency], received.record.count_of(&theirs.id, &paper.id));
            if let Some((here, there)) = own.seats.zip(paper.seats).filter(|(here, there)| here != there) {
                return Err(received.differs(Code::BelowOtherElection, "seats", here, there));
            }
            let (mut found, mut options) = (vec![None; own.options.len()], BTreeMap::new());
            for (at, option) in paper.options.iter().enumerate() {
                match option_here(option, own, part).filter(|here| found[*here].is_none()) {
                    Some(here) => {
                        found[here] = Some(columns.len() - columns[&option.id]);
                        options.insert(option.id.clone(), own.options[here].id.clone());
                    }
                    None if count.is_none_or(|count| count.votes[at] == 0) => {}
                    None => return Err(strange(received, "options", option.name.get(Language::English))),
                }
            }
            papers.push(Paper {
                theirs: (theirs.id.clone(), paper.id.clone()),
                contest,
                constituency,
                columns: found,
                options,
                entitled: paper.entitled,
                on_list: count.and_then(|count| count.account(Account::OnList)),
                assumes_no_invalid: received.assumes_no_invalid(theirs),
            });
        }
    }
    Ok(papers)
}

pub(super) fn strange(received: &Received, at: &str, found: &str) -> Box<Finding> {
    received.differs(Code::BelowOtherElection, at, say!("one of this election"), found)
}

fn contest_here(
    received: &Received,
    theirs: &Contest,
    part: &PartSettings,
    settings: &Settings,
) -> Result<usize, Box<Finding>> {
    let (election, id) = (&settings.election, theirs.id.as_str());
    let id = part.contests.get(id).map_or(id, String::as_str);
    let at = election.contests.iter().position(|own| own.id.as_str() == id);
    let day = at.and_then(|at| settings.contests[at].date).unwrap_or(election.date);
    if day != received.day(theirs) {
        return Err(received.differs(Code::BelowOtherElection, "date", day, received.day(theirs)));
    }
    // A commission may have counted the runoff as a vote of its own. Its day tells what it was.
    let is_same_round =
        |own: &Contest| (own.round == Round::First) == (theirs.round == Round::First) || day > election.date;
    at.filter(|at| is_same_vote(&election.contests[*at], theirs) && is_same_round(&election.contests[*at])).ok_or_else(
        || {
            received.differs(
                Code::BelowOtherElection,
                "contests",
                say!("the same kind, rule and round"),
                say!("another"),
            )
        },
    )
}

fn option_here(theirs: &BallotOption, paper: &Constituency, part: &PartSettings) -> Option<usize> {
    let name = part.spelt(theirs.name.get(Language::English));
    let is_it = |own: &BallotOption| {
        if is_unnamed(theirs) { own.role == theirs.role } else { own.name.get(Language::English) == name }
    };
    let alike: Vec<usize> = (0..paper.options.len()).filter(|at| is_it(&paper.options[*at])).collect();
    // Only their identifiers tell namesakes apart.
    alike.iter().copied().find(|at| alike.len() == 1 || paper.options[*at].id == theirs.id)
}
