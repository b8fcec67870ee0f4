//! From files of ballots to an election: describe, add up, then draft.
//!
//! The beginning of a national file holds one region and one constituency, so it cannot say who stands where. The whole file, added up, is small. `describe`
//! gives each column its role. Then one pass makes a `table` of groups: the scanner for ballots that name or mark their choice (`groups`), or the reader of a
//! form or an export (`surveyed`). From there all ballots go one way: `roles` completes the places and choices, `contests` finds the constituencies and rounds,
//! `names` each ballot paper, and `loose` whatever is left over. What comes out is the text of an `election.toml`, and the count by it.

mod areas;
pub(crate) mod contests;
mod counted;
mod groups;
pub(crate) mod lists;
mod loose;
mod marks;
mod names;
mod numbering;
mod places;
mod roles;
mod roll;
mod shown;
pub(crate) mod sources;
mod surveyed;
pub(crate) mod table;

use saylau_sheets::input::InputPath;
use std::collections::BTreeSet;

use jiff::civil::Date;
use saylau_ingest::grouped::Grouped;
use saylau_sheets::form::Keep;
use saylau_tally::message::{Message, say};

use self::lists::List;
pub(crate) use self::names::{Standing, quoted};
use self::roles::Roles;
use self::surveyed::Survey;
use self::table::Table;
use crate::describe::{self, Described, Files, serial};
use crate::draft::{self, Assumed, DraftChoices, DraftError, DraftKind, DraftRule, place};
use crate::export::Export;
use crate::ledger::Ledger;
use crate::plan::{Plan, Request};
use crate::shown::joined;
use crate::source::Source;
use crate::{Role, TallyError};

/// What a person says of an election, beyond its kind and the columns of its files.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Hints {
    /// The files of the second round.
    pub second_round: Vec<InputPath>,
    /// Its day.
    pub second_date: Option<Date>,
    /// Whether the files themselves are of a second round.
    pub is_runoff: bool,
    /// Who left between the rounds.
    pub withdrawn: Vec<String>,
    /// How many electors were present at a sitting.
    pub present: Option<u64>,
    /// How many may vote.
    pub voters: Option<Voters>,
    /// A table of who stands.
    pub candidates: Option<InputPath>,
    /// Values that mark a spoilt ballot.
    pub invalid: Vec<String>,
    /// Spellings, each with the name that it means.
    pub same: Vec<(String, String)>,
    /// Whether the question of a referendum amends the Constitution.
    pub amends_constitution: Option<bool>,
    /// Which answer counts of a voter who gave several.
    pub keep: Option<Keep>,
}

/// How many may vote.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Voters {
    /// In the one constituency that there is.
    Number(u64),
    /// A table by station, constituency or region, or with a row for each voter.
    Table(InputPath),
}

impl Voters {
    /// A number as people write it.
    pub fn number(text: &str) -> Option<u64> {
        crate::amend::whole_number(text)
    }
}

impl Hints {
    fn table_of_voters(&self) -> Option<&InputPath> {
        if let Some(Voters::Table(path)) = &self.voters { Some(path) } else { None }
    }

    /// The tables that say who stands and who may vote.
    pub fn tables(&self) -> impl Iterator<Item = InputPath> {
        self.candidates.iter().chain(self.table_of_voters()).cloned()
    }

    /// Whether they say anything that is written into an election once it is counted.
    pub(crate) fn amend(&self) -> bool {
        *self != Self { invalid: self.invalid.clone(), same: self.same.clone(), keep: self.keep, ..Self::default() }
    }
}

/// Why there is no plan.
pub(crate) enum Stop {
    /// The rows are something else, or ballots of a sort that another reader knows better.
    NoBallots,
    Error(TallyError),
}

impl<E: Into<TallyError>> From<E> for Stop {
    fn from(error: E) -> Self {
        Self::Error(error.into())
    }
}

/// All that a person has said, and the files that a question would be about.
#[derive(Clone)]
pub(crate) struct Asking<'a> {
    pub choices: &'a DraftChoices,
    pub hints: &'a Hints,
    /// Whether what was said is about ballots of an election: then what is unclear is asked, and not left to the readers of forms and tables.
    pub insists: bool,
    /// Whether the reading of the table has shown that its rows are ballots with marks.
    pub are_marks: bool,
    /// The cells of the list of candidates, folded.
    pub listed: &'a BTreeSet<String>,
    pub file: String,
}

impl Asking<'_> {
    /// A question with the ways to answer it.
    fn ask(&self, question: Message, readings: Message) -> Stop {
        DraftError::Unclear { file: self.file.clone(), question, readings }.into()
    }

    /// The same, unless another reader may know the answer.
    pub(crate) fn unclear(&self, question: Message, readings: Message) -> Stop {
        if self.insists { self.ask(question, readings) } else { Stop::NoBallots }
    }

    /// Something that was said cannot be done.
    pub(crate) fn refuse(&self, why: Message) -> Stop {
        self.ask(why, Message::default())
    }

    /// Whether a voter may have a ballot for a list and one for a candidate.
    fn has_two_votes(&self) -> bool {
        self.choices.has_both_votes() || self.choices.has_local_lists()
    }

    /// Whether nothing but lists is voted for.
    fn elects_lists(&self) -> bool {
        match self.choices.kind {
            DraftKind::MajilisList | DraftKind::KurultaiList => true,
            DraftKind::Majilis => !self.choices.has_both_votes(),
            DraftKind::Custom => self.choices.rule == Some(DraftRule::PartyList),
            _ => false,
        }
    }

    /// Whether the law has the vote counted in constituencies.
    fn has_constituencies(&self) -> bool {
        self.choices.kind.in_constituencies() || self.choices.has_both_votes()
    }
}

/// Files with the same header, grouped, and what their columns are for.
struct Read {
    files: Files,
    table: Table,
    roles: Roles,
    /// Present where another reader than the scanner has made the groups.
    survey: Option<Survey>,
}

/// All ballots added up, and what was named beside them.
struct Summed {
    all: Vec<Read>,
    grouped: Option<Grouped>,
    /// Registers and protocols.
    others: Vec<Source>,
    assumed: Vec<Assumed>,
    ledger: Ledger,
}

/// Drafts and counts the election of some files; nothing where they hold totals or the export of a voting system.
/// Once a reading has shown that the rows `are_marks`, what is unclear in them is asked.
pub(crate) fn plan(request: &Request, are_marks: bool) -> Result<Option<Plan>, TallyError> {
    let Request { choices, hints, .. } = request;
    match drafted(request, are_marks, &|asking| summed(request, asking)) {
        Ok(plan) => Ok(Some(plan)),
        Err(Stop::Error(error)) => Err(error),
        Err(Stop::NoBallots)
            if hints.keep.is_some() || (tells_of_ballots(choices) && hints.second_round.is_empty()) =>
        {
            Err(crate::totals::refuse_unusable(hints).err().unwrap_or(DraftError::NoBallots).into())
        }
        Err(Stop::NoBallots) => Ok(None),
    }
}

/// Drafts and counts the election of exports, with the registers and protocols beside them. What is said of columns is said of the first.
pub(crate) fn of_exports(
    exports: &[Export],
    others: &[Source],
    assumed: &[Assumed],
    request: &Request,
) -> Result<Plan, TallyError> {
    let untold = DraftChoices { columns: Vec::new(), ..request.choices.clone() };
    let summed = |_: &Asking| {
        let read = |(at, export): (usize, &Export)| {
            Read::of_export(export.clone(), if at == 0 { &request.choices } else { &untold }, request)
        };
        let all = exports.iter().enumerate().map(read).collect::<Result<_, _>>()?;
        Ok(Summed { all, grouped: None, others: others.to_vec(), assumed: assumed.to_vec(), ledger: Ledger::default() })
    };
    drafted(request, false, &summed).map_err(|stop| match stop {
        Stop::Error(error) => error,
        Stop::NoBallots => DraftError::NothingToCount.into(),
    })
}

/// Whether `--column` gives a role that no table of totals has.
fn tells_of_ballots(choices: &DraftChoices) -> bool {
    choices.tells(&[Role::Round, Role::Voter, Role::Weight, Role::Rank, Role::Preference, Role::Score])
        || (choices.tells(&[Role::Party]) && !choices.tells(&[Role::Votes]))
}

/// Describes the files, and adds up their ballots.
fn summed(request: &Request, asking: &Asking) -> Result<Summed, Stop> {
    let mut ledger = Ledger::default();
    let Described { ballots, others, assumed } = describe::all(request, asking, &mut ledger)?;
    let (forms, plain): (Vec<_>, Vec<_>) = ballots.into_iter().partition(|(files, _)| files.form.is_some());
    let mut all = Vec::new();
    let stored: Vec<Source> = others
        .iter()
        .cloned()
        .chain(forms.iter().map(|(files, _)| files.as_source(sources::Source::default())))
        .collect();
    let (sets, grouped) =
        (!plain.is_empty()).then(|| groups::of(plain, place::taken(&stored), request)).transpose()?.unzip();
    for (files, grouped) in sets.into_iter().flatten().zip(grouped.iter().cycle()) {
        let mut table = Table::of(&files, grouped, request)?;
        let ballots = usize::try_from(table.ballots.iter().sum::<u64>()).unwrap_or(usize::MAX);
        let is_filtered = !table.left_out.is_empty();
        if (ballots == 0 && !is_filtered) || (files.serial.is_doubtful && !serial::repeat(table.ballots.len(), ballots))
        {
            return Err(Stop::NoBallots);
        }
        let insists =
            asking.insists || is_filtered || !files.voters.columns.is_empty() || files.voters.weight.is_some();
        let roles = if ballots == 0 {
            Roles::default()
        } else {
            Roles::of(&mut table, &Asking { file: files.called.clone(), insists, ..asking.clone() })?
        };
        all.push(Read { files, table, roles, survey: None });
    }
    for (files, heads) in forms {
        all.push(Read::of_form(files, &heads, request)?);
    }
    all.sort_by_key(|read| read.files.is_second);
    Ok(Summed { all, grouped, others, assumed, ledger })
}

/// The one way from ballots that were added up to their election and its count.
fn drafted(request: &Request, are_marks: bool, summed: &dyn Fn(&Asking) -> Result<Summed, Stop>) -> Result<Plan, Stop> {
    let &Request { ref look, ref choices, hints, .. } = request;
    let candidates = hints.candidates.as_ref().map(|path| List::read(path, look)).transpose()?;
    let listed = candidates.as_ref().map(List::folded).unwrap_or_default();
    let is_told = choices.describe_votes() || tells_of_ballots(choices);
    let insists = are_marks || choices.kind != DraftKind::Custom || *hints != Hints::default() || is_told;
    let asking = Asking { choices, hints, insists, are_marks, listed: &listed, file: String::new() };
    let Summed { mut all, grouped, others, mut assumed, mut ledger } = summed(&asking)?;
    let insists = insists || all.iter().any(|read| read.survey.is_some() || !read.files.voters.columns.is_empty());
    let asking = Asking { file: all[0].files.called.clone(), insists, ..asking };
    let left_out = loose::left_out(&all, request)?;
    if all.iter().all(|read| read.table.ballots.is_empty()) {
        return Err(if left_out.is_empty() {
            Stop::NoBallots
        } else {
            asking.refuse(say!("--only and --skip leave no row to count"))
        });
    }
    counted::weigh_alike(&mut all, &asking)?;
    let voters = hints.table_of_voters().map(|path| List::read(path, look)).transpose()?;
    let places = places::join(&mut all, voters.as_ref(), &asking)?;
    let mut election = contests::of(&all, grouped.as_ref(), candidates.as_ref(), &mut ledger, &asking)?;
    if let Some(list) = &voters {
        roll::has_all_who_voted(list, &all, &mut ledger);
    }
    let within = numbering::within(&all, &election, grouped.as_ref());
    loose::Loose { election: &election, all: &all, within: &within, request, asking: &asking }.enter(&mut ledger);
    ledger.settled(&asking.file, request.is_strict)?;
    assumed.extend(all.iter().flat_map(|read| read.files.voters.assumed.clone()).map(Assumed::from));
    assumed.extend(left_out.into_iter().chain(places::assumed(&places)).chain(std::mem::take(&mut election.assumed)));
    let mut files: Vec<_> = grouped
        .iter()
        .flat_map(|grouped| &grouped.files)
        .map(|file| (file.path.clone(), file.head.path.clone()))
        .collect();
    files.dedup();
    let names_voters =
        all.iter().any(|read| read.files.hints.iter().chain(&read.files.told).any(|role| *role == Some(Role::Voter)));
    let attempt = |scans_voters: bool| {
        let shared = sources::Shared { within: &within, places: &places, scans_voters };
        let found = draft::Ballots {
            contests: &election.contests,
            sources: grouped
                .iter()
                .flat_map(|grouped| sources::of_groups(&election, &all, &shared, grouped, &asking))
                .collect(),
            files: &files.iter().map(|(path, name)| (path.to_path_buf(), name.clone())).collect::<Vec<_>>(),
            others: [others.clone(), sources::of_surveys(&election, &all, &shared)].concat(),
            titles: if all[0].survey.is_none() { &all[0].files.titles } else { &[] },
            assumed: &assumed,
            names_voters,
        };
        counted::of(&found, &ledger, grouped.as_ref(), request)
    };
    let (mut draft, mut count) = attempt(true)?;
    if all.iter().any(Read::numbers_voters) && counted::has_repeats(&count) {
        (draft, count) = attempt(false)?;
    }
    if let Ok(loaded) = &count {
        counted::doubts(loaded, &draft, &all, &asking)?;
    }
    if counted::has_repeats(&count) && all.iter().all(|read| read.files.voters.columns.is_empty() && !read.is_export())
    {
        ledger.note(say!("If a number that stands twice is one ballot, --keep first counts it once."));
    }
    let is_form = |read: &&Read| read.files.form.is_some();
    let mut reading = shown::reading(&election, &all, &within);
    reading.add_loose_ends(&ledger);
    Ok(Plan {
        reading,
        is_closed: Some(election.contests.iter().all(|contest| contest.is_closed)),
        lacks_second_date: hints.second_date.is_none()
            && election.contests.iter().any(|contest| contest.follows.is_some()),
        names_voters,
        listed: election.listed,
        groups: grouped,
        weight_decimals: all.iter().find_map(|read| Some(read.files.voters.weight?.decimals)),
        forms: all.iter().filter(is_form).filter_map(|read| Some(read.survey.as_ref()?.export.clone())).collect(),
        ..Plan::of(draft, count)
    })
}

/// The ways to answer a question, each in a line of its own.
pub(crate) fn lines(ways: impl IntoIterator<Item = Message>) -> Message {
    joined([Message::default()].into_iter().chain(ways), "\n  ")
}

/// Names in quotes, of many only the first.
pub(crate) fn some<'n>(names: impl IntoIterator<Item = &'n str>) -> Message {
    const SHOWN: usize = 4;
    let names: Vec<&str> = names.into_iter().collect();
    let shown = names.iter().take(SHOWN).map(|name| say!("“{}”", draft::options::visible(name)));
    joined(shown.chain((names.len() > SHOWN).then(|| Message::same("…"))), ", ")
}
