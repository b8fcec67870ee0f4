//! Summarises an export (system, contests, ballot origins) so that an election can be drafted from it.

use csv::Writer;

use super::ballot::{Ballot, BallotSink, CachedRow, Contest, Needs};
use super::sums::{Beside, Sums, SumsBuilder};
use super::{ExportInput, System, read_by};
use saylau_i18n::message::Message;
use saylau_sources::error::Error;
use saylau_sources::folder::ReadFile;
use saylau_sources::form::Form;
use saylau_sources::natural::natural;
use saylau_sources::opening::OpenSettings;
use saylau_sources::sheet::Sheet;

/// A summary of an export's contents.
pub(crate) struct Contents {
    /// The voting system that wrote the export.
    pub system: System,
    /// The contests and their choices.
    pub contests: Vec<FileContest>,
    /// The ballots' origin columns (number, precinct and so on) as CSV with a header; truncated for large exports.
    pub members: Vec<u8>,
    /// The digest and length of each file read.
    pub read: Vec<ReadFile>,
}

/// A summary of one contest that appears on an export's ballots.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FileContest {
    /// The contest's name in the file, or its identifier if several contests share the name.
    pub name: String,
    /// How many votes each voter may cast.
    pub votes_each: u64,
    /// Whether `votes_each` is inferred from the most votes on one ballot, rather than stated by the file.
    pub votes_found: bool,
    /// Whether voters rank the choices.
    pub ranked: bool,
    /// The number of seats to fill, if the file states it.
    pub seats: Option<u64>,
    /// The names of the candidates that the file lists as withdrawn.
    pub withdrawn: Vec<String>,
    /// The distinct choice names, in the file's order if it has one, followed by [`WRITE_IN`] if there are write-ins.
    pub choices: Vec<String>,
}

/// The name of the single choice under which all write-ins are grouped.
pub(crate) const WRITE_IN: &str = "Write-in";

/// The header of the running ballot number that is generated when an export has no origin columns.
const NUMBER_HEADER: &str = "№";

/// An export's summary together with its vote sums and warnings.
pub(crate) struct Survey {
    pub contents: Contents,
    pub sums: Sums,
    /// The (contest, choice) names for each entry of [`Sums::choices`]. The choice is empty for "no vote".
    pub names: Vec<(String, String)>,
    /// The reader's warnings about the file.
    pub doubts: Vec<Message>,
}

/// Reads a whole export or form and summarises it, keeping about `most` bytes of the ballots' origin columns. Sums its
/// votes by the columns that `beside` selects. A table's digest is left empty. Returns `None` if the files are not cast
/// vote records.
pub(crate) fn survey(
    form: Option<&Form>,
    files: Vec<ExportInput>,
    wanted: &OpenSettings,
    most: u64,
    beside: Beside,
) -> Result<Option<Survey>, Error> {
    let most = usize::try_from(most).unwrap_or(usize::MAX);
    let mut surveyor = Surveyor {
        members: Vec::new(),
        table: Writer::from_writer(Vec::new()),
        most,
        ballots: 0,
        was_read: false,
        filled: Vec::new(),
        seen_contests: Vec::new(),
        contests: Vec::new(),
        beside,
        summing: SumsBuilder::default(),
        doubts: Vec::new(),
    };
    let Some((system, read)) = read_by(form, files, wanted, None, &mut surveyor)? else { return Ok(None) };
    let Surveyor { table, contests, seen_contests, doubts, summing: SumsBuilder { sums, .. }, .. } = surveyor;
    let members = table.into_inner().map_err(write_error)?;
    // Contests that share a name go by their identifiers.
    let label = |Contest { name, id, .. }: &Contest| {
        if contests.iter().filter(|other| other.name == *name).count() == 1 { name } else { id }.clone()
    };
    // An export may list a whole state's contests; drop those that are on none of these ballots.
    let on_ballots = contests
        .iter()
        .enumerate()
        .filter(|(at, _)| seen_contests.is_empty() || seen_contests.get(*at).is_some_and(Option::is_some));
    let names = |&(contest, choice): &(usize, Option<usize>)| {
        let choices = &contests[contest].choices;
        let choice = choice.map(|at| if choices[at].write_in { WRITE_IN } else { &choices[at].name });
        (label(&contests[contest]), choice.unwrap_or_default().to_owned())
    };
    let names = sums.choices.iter().map(names).collect();
    let contests = on_ballots.map(|(_, contest)| summarise_contest(system, contest, label(contest))).collect();
    Ok(Some(Survey { contents: Contents { system, contests, members, read }, sums, names, doubts }))
}

/// Builds the summary of a contest under the given name.
fn summarise_contest(system: System, contest: &Contest, name: String) -> FileContest {
    let mut choices: Vec<String> = Vec::new();
    let named = contest.choices.iter().filter(|choice| !choice.write_in && !choice.name.is_empty());
    for choice in named {
        if !choices.contains(&choice.name) {
            choices.push(choice.name.clone());
        }
    }
    if matches!(system, System::Ess | System::Hart | System::List) {
        // These formats have no candidate list, and the order of first appearance is arbitrary.
        choices.sort_by(|a, b| natural(a, b));
    }
    if contest.choices.iter().any(|choice| choice.write_in) {
        choices.push(WRITE_IN.to_owned());
    }
    FileContest {
        name,
        votes_each: if contest.ranked { 1 } else { contest.votes_each.or(contest.votes_found).unwrap_or(1) },
        votes_found: contest.votes_each.is_none() && contest.votes_found.is_some(),
        ranked: contest.ranked,
        seats: contest.seats,
        withdrawn: contest.withdrawn.iter().map(|place| contest.choices[*place].name.clone()).collect(),
        choices,
    }
}

/// The ballot consumer that collects a [`Survey`].
struct Surveyor<'b> {
    members: Vec<usize>,
    table: Writer<Vec<u8>>,
    most: usize,
    ballots: u64,
    /// Whether the last ballot was readable.
    was_read: bool,
    /// The origin columns that are non-empty in every ballot of the sample.
    filled: Vec<usize>,
    /// By contest index: `None` if no ballot has the contest, else whether any ballot ranks its choices.
    seen_contests: Vec<Option<bool>>,
    contests: Vec<Contest>,
    beside: Beside<'b>,
    summing: SumsBuilder,
    doubts: Vec<Message>,
}

fn write_error<E>(_: E) -> Error {
    Error::internal("a table cannot be written to memory")
}

impl BallotSink for Surveyor<'_> {
    fn begin(&mut self, sheet: &Sheet, members: &[usize]) -> Result<(), Error> {
        (self.members, self.filled) = (members.to_vec(), members.to_vec());
        if self.summing.sums.headers.is_empty() {
            self.summing.begin(sheet.headers(), members, self.beside);
        }
        let names = members.iter().map(|&column| sheet.headers()[column].as_str());
        // Without origin columns, number the ballots so that the sample still shows how many there are.
        self.table.write_record(names.chain(members.is_empty().then_some(NUMBER_HEADER))).map_err(write_error)
    }

    fn ballot(&mut self, _: &[Contest], ballot: &Ballot) -> Result<(), Error> {
        self.was_read = ballot.answers.is_ok();
        for answer in ballot.readable_answers() {
            if self.seen_contests.len() <= answer.contest {
                self.seen_contests.resize(answer.contest + 1, None);
            }
            let is_ranked = self.seen_contests[answer.contest].get_or_insert(false);
            *is_ranked = *is_ranked || answer.votes().iter().any(|vote| vote.rank != 1);
        }
        if ballot.row.malformed.is_some() {
            return Ok(());
        }
        self.ballots += 1;
        self.summing.add(ballot);
        let (held, is_filled) = (self.table.get_ref().len(), |column: &usize| !ballot.row.cell(*column).is_empty());
        // A column that is empty in later ballots cannot be the ballot number or station, so such ballots are sampled
        // even past the limit, up to twice its size.
        if held <= self.most {
            self.filled.retain(is_filled);
        } else if held / 2 > self.most || self.filled.iter().all(is_filled) {
            return Ok(());
        }
        let number = self.members.is_empty().then(|| self.ballots.to_string());
        let cells = self.members.iter().map(|&column| ballot.row.cell(column));
        self.table.write_record(cells.chain(number.as_deref().map(str::as_bytes))).map_err(write_error)
    }

    fn needs(&self) -> Option<Needs> {
        Some(Needs { columns: self.summing.columns(), ..Needs::default() })
    }

    fn remember(&mut self, place: usize, paper: usize) -> Option<usize> {
        let is_held = self.members.is_empty() || self.table.get_ref().len() > self.most;
        (self.was_read && is_held).then(|| self.summing.remember(place, paper))
    }

    fn count_cached(&mut self, row: &CachedRow) -> Result<bool, Error> {
        self.ballots += 1;
        self.summing.count_cached(row);
        Ok(true)
    }

    fn doubt(&mut self, doubt: Message) {
        self.doubts.push(doubt);
    }

    fn needs_digest(&self) -> bool {
        false
    }

    fn end(&mut self, _: &Sheet, contests: &[Contest]) -> Result<(), Error> {
        let ranked = |(at, contest): (usize, &Contest)| Contest {
            ranked: contest.ranked || self.seen_contests.get(at) == Some(&Some(true)),
            ..contest.clone()
        };
        self.contests = contests.iter().enumerate().map(ranked).collect();
        Ok(())
    }
}
