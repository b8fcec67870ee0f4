//! Turns ballot files into an election: describes them, groups their rows, then drafts and counts.
//!
//! A sample cannot say who stands where, since the start of a national file covers one region and one constituency. The
//! whole file is small once identical rows are grouped, so the decisions are made on the groups.
//!
//! `describe` gives each column its role. One pass then builds a `table` of groups, with the scanner for plain ballots,
//! which name or mark their choice (`groups`), or with the reader of a form or an export (`surveyed`). From there all
//! ballots are treated alike: `roles` completes the places and choices, `contests` finds the constituencies and rounds,
//! `names` builds each ballot paper, and `loose` checks what is left over. The result is the text of an `election.toml`
//! and the count by it.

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
mod rows;
mod shown;
pub(crate) mod sources;
mod surveyed;
pub(crate) mod table;
mod total_rows;

use saylau_sheets::input::InputPath;
use saylau_statement::Paper;
use saylau_statement::compile::BallotSource;
use saylau_tally::law::Edition;
use std::collections::BTreeSet;

use jiff::civil::Date;
use saylau_ingest::grouped::Grouped;
use saylau_sheets::form::Keep;
use saylau_tally::message::{Message, say};

use self::lists::List;
pub(crate) use self::names::PaperOption;
use self::roles::Roles;
use self::surveyed::Survey;
use self::table::Table;
use crate::ask::Answer;
use crate::describe::{self, DescribedFiles, FileSet, serial};
use crate::draft::{self, Assumed, DraftChoices, DraftError, DraftKind, DraftRule, place};
use crate::export::Export;
use crate::ledger::Ledger;
use crate::plan::{Plan, Request};
use crate::shown::joined;
use crate::source::Source;
use crate::{Role, TallyError};

/// What the user says about an election, beyond its kind and the columns of its files.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Hints {
    /// The files of the second round.
    pub second_round: Vec<InputPath>,
    /// The date of the second round.
    pub second_date: Option<Date>,
    /// Whether the main input files are themselves a second round.
    pub is_runoff: bool,
    /// The candidates who withdrew between the rounds.
    pub withdrawn: Vec<String>,
    /// How many electors were present at a sitting.
    pub present: Option<u64>,
    /// The number of eligible voters, or a table of them.
    pub voters: Option<Voters>,
    /// The path of the table of candidates.
    pub candidates: Option<InputPath>,
    /// Values that mark a spoilt ballot.
    pub invalid: Vec<String>,
    /// Alternative spellings, as pairs of a spelling and the name it stands for.
    pub same: Vec<(String, String)>,
    /// Whether the question of a referendum amends the Constitution.
    pub amends_constitution: Option<bool>,
    /// Which ballot counts if a voter cast several.
    pub keep: Option<Keep>,
}

/// How the user gives the number of eligible voters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Voters {
    /// The number of voters in the only constituency.
    Number(u64),
    /// A table by station, constituency or region, or with a row for each voter.
    Table(InputPath),
}

impl Voters {
    /// Parses a number of voters, ignoring spaces between the digits and a trailing `.0`.
    pub fn number(text: &str) -> Option<u64> {
        crate::amend::whole_number(text)
    }
}

impl Hints {
    fn table_of_voters(&self) -> Option<&InputPath> {
        if let Some(Voters::Table(path)) = &self.voters { Some(path) } else { None }
    }

    /// The paths of the table of candidates and the table of voters, where given.
    pub fn tables(&self) -> impl Iterator<Item = InputPath> {
        self.candidates.iter().chain(self.table_of_voters()).cloned()
    }

    /// Whether any hint has to be written into `election.toml` after the count: all but `invalid`, `same` and `keep`
    /// do.
    pub(crate) fn amend(&self) -> bool {
        *self != Self { invalid: self.invalid.clone(), same: self.same.clone(), keep: self.keep, ..Self::default() }
    }
}

/// Why planning a ballot count stopped.
pub(crate) enum Stop {
    /// The rows are not ballots, or are ballots that another reader handles better.
    NoBallots,
    Error(TallyError),
}

impl<E: Into<TallyError>> From<E> for Stop {
    fn from(error: E) -> Self {
        Self::Error(error.into())
    }
}

/// The user's options and the current file name: what is needed to interpret ballots and to ask about them.
#[derive(Clone)]
pub(crate) struct BallotContext<'a> {
    pub choices: &'a DraftChoices,
    pub law: Option<&'static Edition>,
    pub hints: &'a Hints,
    /// Whether the user's options imply ballots. If so, an ambiguity raises a question instead of passing the files on
    /// to the readers of forms and tables.
    pub insists: bool,
    /// Whether the table reader has already found that the rows are ballots with marks.
    pub are_marks: bool,
    /// The cells of the list of candidates, folded.
    pub listed: &'a BTreeSet<String>,
    pub paper: &'a Paper,
    pub file: String,
}

impl BallotContext<'_> {
    /// Builds the error that asks the user `question` about the current file, with the `ways` to answer it.
    fn ask(&self, question: Message, ways: impl IntoIterator<Item = Answer>) -> Stop {
        DraftError::ask(self.file.clone(), question, ways).into()
    }

    /// Asks `question` if the user's options imply ballots; otherwise returns [`Stop::NoBallots`], so that another
    /// reader can try.
    pub(crate) fn unclear(&self, question: Message, ways: impl IntoIterator<Item = Answer>) -> Stop {
        if self.insists { self.ask(question, ways) } else { Stop::NoBallots }
    }

    /// Builds the error that rejects the user's options or files, with the reason `why` and no answers to choose from.
    pub(crate) fn refuse(&self, why: Message) -> Stop {
        self.ask(why, [])
    }

    /// Whether a voter may have a ballot for a list and one for a candidate.
    pub(crate) fn has_two_votes(&self) -> bool {
        self.choices.has_both_votes(self.law) || self.choices.has_local_lists(self.law)
    }

    /// Whether the election is for party lists only.
    pub(crate) fn elects_lists(&self) -> bool {
        match self.choices.kind {
            DraftKind::MajilisList | DraftKind::KurultaiList => true,
            DraftKind::Majilis => !self.choices.has_both_votes(self.law),
            DraftKind::Custom => self.choices.rule == Some(DraftRule::PartyList),
            _ => false,
        }
    }

    /// Whether the law has the vote counted in constituencies.
    fn has_constituencies(&self) -> bool {
        self.choices.kind.in_constituencies() || self.choices.has_both_votes(self.law)
    }
}

/// Ballot files with the same header: their description, their grouped rows, and the roles of their columns.
struct BallotSet {
    files: FileSet,
    table: Table,
    roles: Roles,
    /// Present if the reader of forms or exports made the groups, rather than the scanner.
    survey: Option<Survey>,
}

/// All ballots after grouping, with the other files that were given alongside them.
struct GroupedBallots {
    all: Vec<BallotSet>,
    grouped: Option<Grouped>,
    /// The registers and protocols given alongside the ballots.
    others: Vec<Source>,
    assumed: Vec<Assumed>,
    ledger: Ledger,
}

/// Drafts and counts an election from ballot files. Returns `None` if they hold totals or a voting system's export.
///
/// `are_marks` says that the table reader found ballots with marks; any ambiguity then raises a question.
pub(crate) fn plan(request: &Request, are_marks: bool) -> Result<Option<Plan>, TallyError> {
    let Request { choices, hints, .. } = request;
    match plan_grouped(request, are_marks, &|asking| group_ballots(request, asking, true)) {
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

/// Drafts and counts an election from voting system exports, with the registers and protocols in `others`. `--column`
/// applies to the first export only.
pub(crate) fn plan_exports(
    exports: &[Export],
    others: &[Source],
    assumed: &[Assumed],
    request: &Request,
) -> Result<Plan, TallyError> {
    let untold = DraftChoices { columns: Vec::new(), ..request.choices.clone() };
    let summed = |_: &BallotContext| {
        let read = |(at, export): (usize, &Export)| {
            BallotSet::from_export(export.clone(), if at == 0 { &request.choices } else { &untold }, request)
        };
        let all = exports.iter().enumerate().map(read).collect::<Result<_, _>>()?;
        Ok(GroupedBallots {
            all,
            grouped: None,
            others: others.to_vec(),
            assumed: assumed.to_vec(),
            ledger: Ledger::default(),
        })
    };
    plan_grouped(request, false, &summed).map_err(|stop| match stop {
        Stop::Error(error) => error,
        Stop::NoBallots => DraftError::NothingToCount.into(),
    })
}

/// Whether `--column` gives a role that no table of totals has.
fn tells_of_ballots(choices: &DraftChoices) -> bool {
    choices.tells(&[Role::Round, Role::Voter, Role::Weight, Role::Rank, Role::Preference, Role::Score])
        || (choices.tells(&[Role::Party]) && !choices.tells(&[Role::Votes]))
}

/// Describes the input files and groups their ballots. Unless it `adds_weights`, weights tell groups apart.
fn group_ballots(request: &Request, asking: &BallotContext, adds_weights: bool) -> Result<GroupedBallots, Stop> {
    let mut ledger = Ledger::default();
    let DescribedFiles { ballots, others, assumed } = describe::all(request, asking, &mut ledger)?;
    let (forms, plain): (Vec<_>, Vec<_>) = ballots.into_iter().partition(|(files, _)| files.form.is_some());
    let mut all = Vec::new();
    let stored: Vec<Source> =
        others.iter().cloned().chain(forms.iter().map(|(files, _)| files.as_source(BallotSource::default()))).collect();
    let (sets, grouped) = (!plain.is_empty())
        .then(|| groups::scan(plain, place::taken(&stored), adds_weights, request))
        .transpose()?
        .unzip();
    for (files, grouped) in sets.into_iter().flatten().zip(grouped.iter().cycle()) {
        let mut table = Table::from_groups(&files, grouped, request)?;
        if table.may_hide_notes {
            return group_ballots(request, asking, false);
        }
        let ballots = usize::try_from(table.ballots.iter().sum::<u64>()).unwrap_or(usize::MAX);
        let is_filtered = !table.left_out.is_empty();
        if (ballots == 0 && !is_filtered)
            || (files.serial.is_doubtful && !serial::repeat_like_ballots(table.ballots.len(), ballots))
        {
            return Err(Stop::NoBallots);
        }
        let insists =
            asking.insists || is_filtered || !files.voters.columns.is_empty() || files.voters.weight.is_some();
        let roles = if ballots == 0 {
            Roles::default()
        } else {
            Roles::infer(&mut table, &BallotContext { file: files.display_name.clone(), insists, ..asking.clone() })?
        };
        all.push(BallotSet { files, table, roles, survey: None });
    }
    for (files, heads) in forms {
        all.push(BallotSet::from_form(files, &heads, request)?);
    }
    all.sort_by_key(|read| read.files.is_second);
    Ok(GroupedBallots { all, grouped, others, assumed, ledger })
}

/// Turns the ballots that `summed` groups into contests, a draft and a count. Plain ballots, forms and exports all pass
/// through here.
fn plan_grouped(
    request: &Request,
    are_marks: bool,
    summed: &dyn Fn(&BallotContext) -> Result<GroupedBallots, Stop>,
) -> Result<Plan, Stop> {
    let &Request { ref look, ref choices, hints, .. } = request;
    let candidates = hints.candidates.as_ref().map(|path| List::read(path, look)).transpose()?;
    let listed = candidates.as_ref().map(List::folded).unwrap_or_default();
    let paper = candidates.as_ref().map(List::paper).unwrap_or_default();
    let is_told = choices.describe_votes() || tells_of_ballots(choices);
    let insists = are_marks || choices.kind != DraftKind::Custom || *hints != Hints::default() || is_told;
    let asking = BallotContext {
        choices,
        law: request.law(),
        hints,
        insists,
        are_marks,
        listed: &listed,
        paper: &paper,
        file: String::new(),
    };
    let GroupedBallots { mut all, grouped, others, mut assumed, mut ledger } = summed(&asking)?;
    let insists = insists || all.iter().any(|read| read.survey.is_some() || !read.files.voters.columns.is_empty());
    let asking = BallotContext { file: all[0].files.display_name.clone(), insists, ..asking };
    let left_out = loose::left_out(&all, request)?;
    if all.iter().all(|read| read.table.ballots.is_empty()) {
        return Err(if left_out.is_empty() {
            Stop::NoBallots
        } else {
            asking.refuse(say!("--only and --skip leave no row to count"))
        });
    }
    counted::align_weights(&mut all, &asking)?;
    let voters = hints.table_of_voters().map(|path| List::read(path, look)).transpose()?;
    let places = places::unify_spellings(&mut all, voters.as_ref(), &asking)?;
    let election = contests::find(&all, grouped.as_ref(), candidates.as_ref(), &mut ledger, &asking);
    ledger.ensure_all_listed()?;
    let mut election = election?;
    if let Some(list) = &voters {
        roll::check_voters(list, &all, look, &mut ledger)?;
    }
    for read in all.iter().filter(|read| !read.is_export()) {
        read.check_rows(grouped.as_ref().filter(|_| read.survey.is_none()), request, &mut ledger)?;
    }
    let within = numbering::restart_columns(&all, &election, grouped.as_ref());
    loose::LooseEnds { election: &election, all: &all, within: &within, request, asking: &asking }.check(&mut ledger);
    ledger.ensure_settled(&asking.file, request.is_strict)?;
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
        let shared = sources::SourceSettings { within: &within, places: &places, scans_voters };
        let found = draft::Ballots {
            contests: &election.contests,
            sources: grouped
                .iter()
                .flat_map(|grouped| sources::from_groups(&election, &all, &shared, grouped, &asking))
                .collect(),
            files: &files.iter().map(|(path, name)| (path.to_path_buf(), name.clone())).collect::<Vec<_>>(),
            others: [others.clone(), sources::from_surveys(&election, &all, &shared)].concat(),
            titles: if all[0].survey.is_none() { &all[0].files.titles } else { &[] },
            assumed: &assumed,
            names_voters,
        };
        counted::draft_and_count(&found, &ledger, grouped.as_ref(), request)
    };
    let (mut draft, mut count) = attempt(true)?;
    if all.iter().any(BallotSet::numbers_voters) && counted::has_repeats(&count) {
        (draft, count) = attempt(false)?;
    }
    if let Ok(loaded) = &count {
        counted::check_count(loaded, &draft, &all, &asking)?;
    }
    if counted::has_repeats(&count) && all.iter().all(|read| read.files.voters.columns.is_empty() && !read.is_export())
    {
        ledger.note(say!("If a number that stands twice is one ballot, --keep first counts it once."));
        all.iter().filter_map(BallotSet::restart_option).for_each(|option| ledger.note(say!("{option}")));
    }
    let is_form = |read: &&BallotSet| read.files.form.is_some();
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
        ..Plan::new(draft, count)
    })
}

/// Formats the first few names in quotes, with an ellipsis if there are more.
pub(crate) fn quoted_names<'n>(names: impl IntoIterator<Item = &'n str>) -> Message {
    const SHOWN: usize = 4;
    let names: Vec<&str> = names.into_iter().collect();
    let shown = names.iter().take(SHOWN).map(|name| say!("“{}”", draft::options::visible(name)));
    joined(shown.chain((names.len() > SHOWN).then(|| Message::same("…"))), ", ")
}
