//! From files of ballots to an election: group first, then think.
//!
//! The beginning of a national file holds one region and one constituency, so it cannot say what the columns are. The whole file, grouped, is small.
//! `heads` and `sample` take from the first rows only how they lie and which columns differ in nearly every row. One pass of the scanner counts the rows by
//! the other columns. From these groups `roles` finds the places and the choices, `contests` the constituencies and rounds, `names` each ballot paper, and
//! `numbering` where the numbers begin anew. What comes out is the text of an `election.toml`, and the count by it takes the same groups.

mod areas;
pub(crate) mod contests;
mod files;
pub(crate) mod heads;
pub(crate) mod lists;
mod marks;
mod names;
mod numbering;
mod roles;
mod sample;
mod shown;
pub(crate) mod sources;
pub(crate) mod table;
mod voters;
pub(crate) mod words;

use std::collections::BTreeSet;
use std::path::PathBuf;

use jiff::civil::{Date, date};
use saylau_ingest::grouped::Grouped;
use saylau_sheets::form::Keep;
use saylau_tally::law::Edition;
use saylau_tally::message::{Message, say};

use self::files::{Files, Opened};
pub(crate) use self::names::{Standing, quoted};
use self::roles::Roles;
use self::table::Table;
pub(crate) use self::voters::Register;
use crate::TallyError;
use crate::draft::{self, DraftChoices, DraftError, DraftKind, DraftRule};
use crate::plan::{Plan, Request};
use crate::shown::joined;

/// What a person says of ballots, beyond what can be said of any file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Hints {
    /// The files of the second round.
    pub second_round: Vec<PathBuf>,
    /// Its day.
    pub second_date: Option<Date>,
    /// How many may vote: a number, or the path of a table by station, constituency or region.
    pub voters: Option<String>,
    /// A table of who stands.
    pub candidates: Option<PathBuf>,
    /// Values that mark a spoilt ballot.
    pub invalid: Vec<String>,
    /// Spellings, each with the name that it means.
    pub same: Vec<(String, String)>,
    /// Whether the question of a referendum amends the Constitution.
    pub amends_constitution: Option<bool>,
    /// Which answer counts of a voter who gave several.
    pub keep: Option<Keep>,
}

/// Why there is no plan.
enum Stop {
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
struct Asking<'a> {
    choices: &'a DraftChoices,
    hints: &'a Hints,
    /// Whether what was said is about ballots of an election: then what is unclear is asked, and not left to the readers of forms and tables.
    insists: bool,
    /// Whether the reading of the table has shown that its rows are ballots with marks.
    are_marks: bool,
    /// The cells of the list of candidates, folded.
    listed: &'a BTreeSet<String>,
    file: String,
}

impl Asking<'_> {
    /// A question with the ways to answer it.
    fn ask(&self, question: Message, readings: Message) -> Stop {
        DraftError::Unclear { file: self.file.clone(), question, readings }.into()
    }

    /// The same, unless another reader may know the answer.
    fn unclear(&self, question: Message, readings: Message) -> Stop {
        if self.insists { self.ask(question, readings) } else { Stop::NoBallots }
    }

    /// Something that was said cannot be done.
    fn refuse(&self, why: Message) -> Stop {
        self.ask(why, Message::default())
    }

    /// Whether the law of the day has the Majilis elected by lists and in constituencies.
    fn has_both_votes(&self) -> bool {
        let edition = self.choices.date.and_then(Edition::on);
        self.choices.kind == DraftKind::Majilis && edition.is_none_or(|edition| edition.constituency_seats().value > 0)
    }

    /// Whether a voter may have a ballot for a list and one for a candidate.
    fn has_two_votes(&self) -> bool {
        let has_lists =
            || self.choices.date.and_then(Edition::on).is_some_and(|edition| edition.maslikhat_lists().is_some());
        self.has_both_votes() || (self.choices.kind == DraftKind::Maslikhat && has_lists())
    }

    /// Whether nothing but lists is voted for.
    fn elects_lists(&self) -> bool {
        match self.choices.kind {
            DraftKind::MajilisList | DraftKind::KurultaiList => true,
            DraftKind::Majilis => !self.has_both_votes(),
            DraftKind::Custom => self.choices.rule == Some(DraftRule::PartyList),
            _ => false,
        }
    }

    /// Whether the law has the vote counted in constituencies.
    fn has_constituencies(&self) -> bool {
        self.choices.kind.in_constituencies() || self.has_both_votes()
    }
}

/// Files with the same header, grouped, and what their columns are for.
struct Read {
    files: Files,
    table: Table,
    roles: Roles,
}

/// Drafts and counts the election of some files; nothing where they hold no ballots that name or mark their choice.
/// Once a reading has shown that the rows `are_marks`, what is unclear in them is asked.
pub(crate) fn plan(request: &Request, are_marks: bool) -> Result<Option<Plan>, TallyError> {
    let Request { choices, hints, .. } = request;
    // What is said of names holds for totals too.
    let of_ballots = Hints { candidates: None, invalid: Vec::new(), same: Vec::new(), ..(*hints).clone() };
    let is_said = of_ballots != Hints::default() || files::are_of_ballots_alone(&choices.columns);
    match drafted(request, are_marks) {
        Ok(plan) => Ok(Some(plan)),
        Err(Stop::Error(error)) => Err(error),
        Err(Stop::NoBallots) if is_said || choices.kind == DraftKind::Majilis => Err(DraftError::NoBallots.into()),
        Err(Stop::NoBallots) => Ok(None),
    }
}

fn drafted(request: &Request, are_marks: bool) -> Result<Plan, Stop> {
    let &Request { paths, ref look, ref choices, hints, ref options, digests, .. } = request;
    let candidates = hints.candidates.as_deref().map(|path| lists::List::read(path, look)).transpose()?;
    let listed = candidates.as_ref().map(lists::List::folded).unwrap_or_default();
    let is_told = choices.describe_votes() || files::are_of_ballots_alone(&choices.columns);
    let insists = are_marks || choices.kind != DraftKind::Custom || *hints != Hints::default() || is_told;
    let asking = Asking { choices, hints, insists, are_marks, listed: &listed, file: String::new() };
    let Opened { files, ballots, others, mut assumed } = files::open(paths, look, &asking, options)?;
    let asking = Asking { file: files[0].called.clone(), ..asking };
    let grouped = Grouped::of(ballots, options, digests)?;
    files::no_file_twice(&grouped)?;
    let mut all = Vec::new();
    for files in files {
        let mut table = Table::of(&files, &grouped, &hints.invalid)?;
        let ballots = usize::try_from(table.ballots.iter().sum::<u64>()).unwrap_or(usize::MAX);
        if ballots == 0 || (files.serial.is_doubtful && !sample::repeat(table.ballots.len(), ballots)) {
            return Err(Stop::NoBallots);
        }
        let roles = Roles::of(&mut table, &Asking { file: files.called.clone(), ..asking.clone() })?;
        all.push(Read { files, table, roles });
    }
    let mut election = contests::of(&all, &grouped, candidates.as_ref(), &asking)?;
    let register = voters::enter(&mut election, &all, look, &asking)?;
    let within = numbering::within(&all, &election, &grouped);
    let sources = sources::of(&election, &all, &within, &grouped, &asking);
    assumed.append(&mut election.assumed);
    let mut files: Vec<_> = grouped.files.iter().map(|file| (file.path.clone(), file.head.path.clone())).collect();
    files.dedup();
    let titles = all[0].files.titles.clone();
    let found = draft::Ballots { contests: &election.contests, sources, register, files, others, titles, assumed };
    let mut draft = draft::of_ballots(&found, choices, hints)?;
    draft.toml.push_str(request.commission);
    // A count needs neither a day nor a rule.
    let stand_in = if choices.kind == DraftKind::KurultaiList { date(2026, 7, 1) } else { date(2000, 1, 1) };
    let to_count = DraftChoices { date: choices.date.or(Some(stand_in)), rule: None, ..choices.clone() };
    let undated = Hints { second_date: None, ..hints.clone() };
    let to_count = (!draft.open.is_empty()).then(|| draft::of_ballots(&found, &to_count, &undated)).transpose()?;
    let count = grouped.load(&to_count.as_ref().unwrap_or(&draft).toml, &draft.files, options)?;
    Ok(Plan {
        reading: shown::reading(&election, &all, &within),
        is_closed: Some(election.contests.iter().all(|contest| contest.is_closed)),
        lacks_second_date: hints.second_date.is_none()
            && election.contests.iter().any(|contest| contest.follows.is_some()),
        ..Plan::of(draft, Ok(count))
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
