//! One contest in the protocol: its figures in words too, its outcome, and its annexes by region and by constituency.

use std::collections::BTreeMap;

use serde::Serialize;

use saylau_tally::count::{ContestSums, Count};
use saylau_tally::election::{Constituency, Contest, ContestKind};
use saylau_tally::law::{ContestResult, Edition};
use saylau_tally::outcome::Determination;
use saylau_tally::text::Id;

use crate::protocol::Figure;
use crate::view::accounts::{self, AccountRow, stations};
use crate::view::contest::{ContestView, Decided, ballot_order, bar, is_question, region_name, seats_of, share};
use crate::view::ranked::Ranked;
use crate::view::regions::{all_ballots, base};
use crate::view::steps::Block;
use crate::view::titles;
use saylau_record::record::Record;
use saylau_words::numbers;
use saylau_words::{Values, Words};

/// One contest.
#[derive(Serialize)]
pub(crate) struct ContestPart {
    pub(super) title: String,
    /// Whether the title says more than that of the election.
    pub(super) is_titled: bool,
    /// The office, the constituency and the day, a line each.
    pub(super) about: Vec<String>,
    pub(super) stations: Option<Figure>,
    pub(super) accounts: Vec<Line>,
    /// The name of the turnout and the share.
    pub(super) turnout: Option<(String, String)>,
    /// The one constituency of a contest of the nation.
    pub(super) only: Option<DecidedPart>,
    /// How many constituencies have which outcome.
    pub(super) tally: String,
    /// The annex with every constituency.
    pub(super) constituencies: Option<Annex<DecidedPart>>,
    /// The annex with every region.
    pub(super) regions: Option<Annex<RegionPart>>,
}

/// Parts that follow the signatures.
#[derive(Serialize)]
pub(crate) struct Annex<Part> {
    /// Its number in words, such as `Annex 1`.
    pub(super) number: String,
    /// The sentence that leads to it.
    pub(super) pointer: String,
    pub(super) parts: Vec<Part>,
}

/// A line of the figures established.
#[derive(Serialize)]
pub(crate) struct Line {
    pub(super) name: String,
    pub(super) figure: Figure,
    /// Said where not every station reported it.
    pub(super) partial: Option<String>,
}

/// A constituency, decided.
#[derive(Serialize)]
pub(crate) struct DecidedPart {
    pub(super) name: String,
    pub(super) region: String,
    pub(super) outcome: String,
    /// Whether the vote has no effect; then the outcome gives the reason.
    pub(super) is_void: bool,
    /// Whether it is the first of those that wait for a second round, which stand last.
    pub(super) begins_waiting: bool,
    /// The name of the turnout and the share.
    pub(super) turnout: Option<(String, String)>,
    /// The turnout against its quorum, unless the outcome says it.
    pub(super) quorum: Option<String>,
    pub(super) base: Option<String>,
    pub(super) bar: Option<String>,
    /// Whether the outcome gives seats to lists.
    pub(super) seats: bool,
    pub(super) options: Vec<OptionLine>,
    /// The rounds of a ranked count; `options` has its first preferences.
    pub(super) ranked: Option<Ranked>,
    pub(super) steps: Vec<Block>,
    /// What the reader must know, each with its provision.
    pub(super) flags: Vec<(String, String)>,
    pub(super) stations: Option<Figure>,
    pub(super) accounts: Vec<Line>,
}

/// A line of the ballot paper.
#[derive(Serialize)]
pub(crate) struct OptionLine {
    pub(super) name: String,
    pub(super) votes: Figure,
    pub(super) share: String,
    pub(super) seats: Option<Figure>,
    /// The same with their noun; empty for a list without any.
    #[serde(skip)]
    pub(super) seats_won: String,
    pub(super) mark: String,
    pub(super) won: bool,
}

/// A region's figures.
#[derive(Serialize)]
pub(crate) struct RegionPart {
    pub(super) name: String,
    pub(super) stations: Option<String>,
    /// Lines of the protocols with their sums.
    pub(super) accounts: Vec<(String, String)>,
    /// The options with their votes and shares.
    pub(super) options: Vec<(String, String, String)>,
}

impl ContestPart {
    pub(crate) fn of(
        record: &Record,
        (number, contest, result): (usize, &Contest, &ContestResult),
        annexes: &mut u64,
        words: &Words,
    ) -> Option<Self> {
        let mut view = ContestView::of(record, (number, contest, result), words)?;
        let about = about(record, contest, &view, words);
        let sums = record.sums.iter().find(|sums| sums.contest == contest.id)?;
        let nation = accounts::in_all(record, contest);
        view.constituencies.sort_by_key(|decided| decided.waiting);
        let settled = view.constituencies.partition_point(|decided| !decided.waiting);
        let decided = view.constituencies.into_iter();
        let mut parts: Vec<_> = decided.filter_map(|decided| part(record, decided, contest, result, words)).collect();
        if let Some(first) = parts.get_mut(settled).filter(|_| !view.tally.is_empty()) {
            first.begins_waiting = true;
        }
        let only = if view.tally.is_empty() { parts.pop() } else { None };
        let constituencies = (!parts.is_empty()).then(|| Annex::of(parts, "protocol-in-annex", annexes, words));
        let regions = match result.determinations.as_slice() {
            [determination] => regions(record, contest, sums, determination, words),
            _ => Vec::new(),
        };
        Some(Self {
            is_titled: record.results.len() > 1 || is_office(record, contest, &view.title, words),
            title: view.title,
            about,
            stations: stations(&nation)
                .filter(|_| contest.kind != ContestKind::Senate)
                .map(|stations| Figure::of(stations, words)),
            accounts: lines(contest, &nation, words),
            turnout: match &only {
                Some(only) => only.turnout.clone(),
                None => view.turnout.map(|share| (words.plain("accounts-turnout"), share)),
            },
            only,
            tally: view.tally,
            constituencies,
            regions: (!regions.is_empty()).then(|| Annex::of(regions, "protocol-regions-in-annex", annexes, words)),
        })
    }
}

impl ContestPart {
    /// What is decided: in the one constituency of a contest of the nation, or in each.
    pub(super) fn decided(&self) -> impl Iterator<Item = &DecidedPart> {
        self.only.iter().chain(self.constituencies.iter().flat_map(|annex| &annex.parts))
    }
}

impl<Part> Annex<Part> {
    /// The next annex.
    fn of(parts: Vec<Part>, pointer: &str, annexes: &mut u64, words: &Words) -> Self {
        *annexes += 1;
        let number = || Values::default().number("number", *annexes, words);
        Self { number: words.say("protocol-annex", &number()), pointer: words.say(pointer, &number()), parts }
    }
}

/// Headers that say where the votes are, and not what they are for.
const NO_OFFICE: [&str; 12] = [
    "choice",
    "vote",
    "votes",
    "candidate",
    "name",
    "rank",
    "ranking",
    "preference",
    "выбор",
    "кандидат",
    "голос",
    "таңдау",
];

/// Whether the title of a contest by a rule of its own names what is elected.
fn is_office(record: &Record, contest: &Contest, title: &str, words: &Words) -> bool {
    matches!(contest.kind, ContestKind::Custom(_))
        && !is_question(contest)
        && titles::has_title(contest)
        && title != titles::election(&record.election, words)
        && !NO_OFFICE.contains(&title.to_lowercase().as_str())
}

/// Who is elected or what is asked, where, and on which day if there are two.
fn about(record: &Record, contest: &Contest, view: &ContestView, words: &Words) -> Vec<String> {
    let office = |key: &str| Some(("protocol-office", words.plain(key)));
    let own = |key| titles::has_title(contest).then(|| (key, view.title.clone()));
    let office = match &contest.kind {
        ContestKind::President => office("office-president"),
        ContestKind::MajilisList if Edition::has_kurultai(record.election.date) => office("office-kurultai"),
        ContestKind::MajilisList | ContestKind::MajilisConstituency => office("office-majilis"),
        ContestKind::Senate => office("office-senate"),
        ContestKind::Maslikhat { .. } => office("office-maslikhat"),
        _ if is_question(contest) => {
            own("protocol-question").filter(|(_, title)| *title != titles::election(&record.election, words))
        }
        _ => None,
    };
    let is_by_law = !matches!(contest.kind, ContestKind::Custom(_));
    let place = match &view.constituencies[..] {
        [only] if only.id == Id::nation().as_str() => {
            is_by_law.then(|| ("protocol-constituency", words.plain("protocol-nation")))
        }
        [only] => Some(("protocol-constituency", only.name.clone())),
        _ => None,
    };
    let many = Values::default().number("constituencies", view.constituencies.len() as u64, words);
    let places = if contest.kind == ContestKind::Senate { "protocol-regions" } else { "protocol-constituencies" };
    let many = (view.constituencies.len() > 1).then(|| words.say(places, &many));
    let day = view.day.clone().map(|day| ("protocol-day", day));
    let lines = [office, place, day].into_iter().flatten().map(|(key, text)| format!("{}: {text}", words.plain(key)));
    lines.chain(many).chain(view.kind.clone().filter(|_| !is_by_law && record.results.len() > 1)).collect()
}

fn part(
    record: &Record,
    decided: Decided,
    contest: &Contest,
    result: &ContestResult,
    words: &Words,
) -> Option<DecidedPart> {
    let determination = result.determinations.iter().find(|one| one.constituency.as_str() == decided.id)?;
    let constituency = contest.constituency(&determination.constituency)?;
    let count = accounts::with_voters(record, contest, constituency);
    let count = &count.unwrap_or_else(|| Count::empty(constituency.options.len()));
    let turnout = decided.quorum.as_ref().filter(|quorum| quorum.is_turnout).map(|quorum| quorum.share.clone());
    let turnout = turnout.or_else(|| accounts::turnout(contest, count, words));
    Some(DecidedPart {
        options: options(&decided, constituency, count, determination, words),
        name: decided.name,
        region: decided.region,
        outcome: decided.outcome,
        is_void: decided.void,
        begins_waiting: false,
        turnout: turnout.map(|share| (words.plain("accounts-turnout"), share)),
        quorum: decided.quorum.filter(|quorum| quorum.met).map(|quorum| quorum.said),
        base: decided.base,
        bar: decided.bar.map(|(bar, _)| words.say("sentence", &Values::default().text("text", bar))),
        seats: decided.seats,
        ranked: decided.ranked,
        steps: decided.steps,
        flags: decided.flags,
        stations: stations(count).map(|stations| Figure::of(stations, words)),
        accounts: lines(contest, count, words),
    })
}

/// The rows of the view, which has them in the order of the ballot, with their numbers in words.
fn options(
    decided: &Decided,
    constituency: &Constituency,
    count: &Count,
    determination: &Determination,
    words: &Words,
) -> Vec<OptionLine> {
    let order = ballot_order(constituency, count);
    let rows = decided.options.iter().zip(order).map(|(row, index)| OptionLine {
        name: constituency.options[index].name.get(words.language()).to_owned(),
        votes: Figure::of(count.votes[index], words),
        share: row.share.clone(),
        seats: seats_of(&determination.outcome, &constituency.options[index].id)
            .filter(|_| decided.seats)
            .map(|list| Figure::of(list.taken(), words)),
        seats_won: seats_of(&determination.outcome, &constituency.options[index].id)
            .filter(|list| decided.seats && list.seats > 0)
            .map(|list| words.say("text-seats", &Values::default().number("seats", list.taken(), words)))
            .unwrap_or_default(),
        mark: row.mark.clone(),
        won: row.won,
    });
    rows.collect()
}

/// The accounts of a count with their sums in words.
fn lines(contest: &Contest, count: &Count, words: &Words) -> Vec<Line> {
    let line = |row: AccountRow| Line { name: row.name, figure: Figure::of(row.number, words), partial: row.partial };
    accounts::rows(contest, count, words).into_iter().map(line).collect()
}

/// Every region with every option (Law on Elections, Art. 44(5)), in the order of the election.
fn regions(
    record: &Record,
    contest: &Contest,
    sums: &ContestSums,
    determination: &Determination,
    words: &Words,
) -> Vec<RegionPart> {
    let none = BTreeMap::new();
    let counts = sums.regions.get(&determination.constituency).unwrap_or(&none);
    let Some(constituency) = contest.constituency(&determination.constituency) else { return Vec::new() };
    let listed = record.election.regions.iter().map(|region| &region.id);
    let unlisted = counts.keys().filter(|id| record.election.regions.iter().all(|region| region.id != **id));
    let all = all_ballots(determination);
    let part = |(id, count): (&Id, &Count)| {
        let language = words.language();
        let whole = base(count, all).unwrap_or(0);
        let option = |index: usize| {
            let votes = count.votes[index];
            let name = constituency.options[index].name.get(language).to_owned();
            (name, numbers::whole(votes, language), share(votes, whole, bar(determination), words))
        };
        RegionPart {
            name: region_name(&record.election, id, words),
            stations: stations(count).map(|stations| numbers::whole(stations, language)),
            accounts: accounts::rows(contest, count, words).into_iter().map(|row| (row.name, row.sum)).collect(),
            options: ballot_order(constituency, count).into_iter().map(option).collect(),
        }
    };
    listed.chain(unlisted).filter_map(|id| Some((id, counts.get(id)?))).map(part).collect()
}
