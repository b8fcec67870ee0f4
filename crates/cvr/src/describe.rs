//! What an export of cast vote records holds, for somebody who has not described it yet.

use csv::{Writer, WriterBuilder};

use super::ballot::{Ballot, Contest, Needs, Take};
use super::sums::{Beside, Summing, Sums};
use super::{ExportFile, ExportInput, System, read_by};
use saylau_sheets::error::Error;
use saylau_sheets::folder::ReadFile;
use saylau_sheets::form::Form;
use saylau_sheets::natural::natural;
use saylau_sheets::opening::Wanted;
use saylau_sheets::sheet::Sheet;
use saylau_tally::message::Message;

/// What an export holds.
pub struct Described {
    /// Who wrote it.
    pub system: System,
    /// The contests and their choices.
    pub contests: Vec<FileContest>,
    /// What says where each ballot comes from, as a table with a header: of very many ballots only the first.
    pub members: Vec<u8>,
    /// The files as they were read.
    pub read: Vec<ReadFile>,
}

/// A contest on the ballots of an export.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileContest {
    /// Its name in the file.
    pub name: String,
    /// How many votes a voter has in it.
    pub votes_each: u64,
    /// Whether that is only the most that a ballot has.
    pub votes_found: bool,
    /// Whether voters rank the choices.
    pub ranked: bool,
    /// How many seats it fills, where the file says it.
    pub seats: Option<u64>,
    /// The choices that have withdrawn, where the file says it.
    pub withdrawn: Vec<String>,
    /// Its choices, each once, in the order of the file where it lists them; at the end [`WRITE_IN`] for names that voters wrote in.
    pub choices: Vec<String>,
}

/// The choice that stands for all names that voters wrote in.
pub const WRITE_IN: &str = "Write-in";

/// The header of the numbers that ballots get here.
const NUMBER: &str = "№";

/// Reads the files of an export to their end, and keeps up to `most` bytes of what says where its ballots come from. Nothing where they are
/// no cast vote records.
pub fn describe(files: Vec<ExportFile>, wanted: &Wanted, most: u64) -> Result<Option<Described>, Error> {
    Ok(surveyed(None, super::export::on_disk(files), wanted, (most, true), &|_, _| Vec::new())?
        .map(|survey| survey.described))
}

/// What an export holds, and how much of it.
#[doc(hidden)]
pub struct Survey {
    pub described: Described,
    /// How many ballots there are, also behind those whose members are kept.
    pub ballots: u64,
    pub sums: Sums,
    /// The names of the contest and the choice for each choice of the sums. That of no choice is empty.
    pub names: Vec<(String, String)>,
    /// What the reader has to warn of.
    pub doubts: Vec<Message>,
}

/// The same as [`describe`], also of a form, with the sums of its ballots by the cells `beside` their marks. The digest of a table is left empty.
#[doc(hidden)]
pub fn survey(
    form: Option<&Form>,
    files: Vec<ExportInput>,
    wanted: &Wanted,
    most: u64,
    beside: Beside,
) -> Result<Option<Survey>, Error> {
    surveyed(form, files, wanted, (most, false), beside)
}

fn surveyed(
    form: Option<&Form>,
    files: Vec<ExportInput>,
    wanted: &Wanted,
    (most, needs_digest): (u64, bool),
    beside: Beside,
) -> Result<Option<Survey>, Error> {
    let most = usize::try_from(most).unwrap_or(usize::MAX);
    let table = WriterBuilder::new().from_writer(Vec::new());
    let mut describing = Describing {
        members: Vec::new(),
        table,
        most,
        needs_digest,
        ballots: 0,
        was_read: false,
        filled: Vec::new(),
        met: Vec::new(),
        contests: Vec::new(),
        beside,
        summing: Summing::default(),
        doubts: Vec::new(),
    };
    let Some((system, read)) = read_by(form, files, wanted, None, &mut describing)? else { return Ok(None) };
    let Describing { table, contests, met, ballots, doubts, summing: Summing { sums, .. }, .. } = describing;
    let members = table.into_inner().map_err(|_| Error::internal("a table cannot be written to memory"))?;
    let namesakes = |name: &str| contests.iter().filter(|contest| contest.name == name).count();
    // Systems list the contests of a whole state; who counts these ballots has nothing of those that are on none.
    let on_ballots =
        contests.iter().enumerate().filter(|(at, _)| met.is_empty() || met.get(*at).is_some_and(Option::is_some));
    let names = |&(contest, choice): &(usize, Option<usize>)| {
        let Contest { name, id, choices, .. } = &contests[contest];
        let choice = choice.map(|at| if choices[at].write_in { WRITE_IN } else { &choices[at].name });
        (if namesakes(name) == 1 { name } else { id }.clone(), choice.unwrap_or_default().to_owned())
    };
    let names = sums.choices.iter().map(names).collect();
    let contests = on_ballots.map(|(_, contest)| of_file(system, contest, namesakes(&contest.name) == 1)).collect();
    Ok(Some(Survey { described: Described { system, contests, members, read }, ballots, sums, names, doubts }))
}

fn of_file(system: System, contest: &Contest, only: bool) -> FileContest {
    let mut choices: Vec<String> = Vec::new();
    let named = contest.choices.iter().filter(|choice| !choice.write_in && !choice.name.is_empty());
    for choice in named {
        if !choices.contains(&choice.name) {
            choices.push(choice.name.clone());
        }
    }
    if matches!(system, System::Ess | System::Hart | System::List) {
        // These files list nobody, and whose ballot comes first says nothing.
        choices.sort_by(|a, b| natural(a, b));
    }
    if contest.choices.iter().any(|choice| choice.write_in) {
        choices.push(WRITE_IN.to_owned());
    }
    let name = if only { &contest.name } else { &contest.id };
    FileContest {
        name: name.clone(),
        votes_each: contest.votes_each.or(contest.votes_found).filter(|_| !contest.ranked).unwrap_or(1),
        votes_found: contest.votes_each.is_none() && contest.votes_found.is_some(),
        ranked: contest.ranked,
        seats: contest.seats,
        withdrawn: contest.withdrawn.iter().map(|place| contest.choices[*place].name.clone()).collect(),
        choices,
    }
}

struct Describing<'b> {
    members: Vec<usize>,
    table: Writer<Vec<u8>>,
    most: usize,
    needs_digest: bool,
    ballots: u64,
    /// Whether the marks of the last ballot could be told.
    was_read: bool,
    /// The members that no ballot in the table lacks.
    filled: Vec<usize>,
    /// For each contest that is on some ballot, whether any ranks its choices.
    met: Vec<Option<bool>>,
    contests: Vec<Contest>,
    beside: Beside<'b>,
    summing: Summing,
    doubts: Vec<Message>,
}

impl Describing<'_> {
    fn write<'c>(&mut self, cells: impl Iterator<Item = &'c [u8]>) -> Result<(), Error> {
        self.table.write_record(cells).map_err(|_| Error::internal("a table cannot be written to memory"))
    }
}

impl Take for Describing<'_> {
    fn begin(&mut self, sheet: &Sheet, members: &[usize]) -> Result<(), Error> {
        (self.members, self.filled) = (members.to_vec(), members.to_vec());
        if self.summing.sums.headers.is_empty() {
            self.summing.begin(sheet.headers(), members, self.beside);
        }
        let names: Vec<&str> = members.iter().map(|&column| sheet.headers()[column].as_str()).collect();
        // Where nothing says where ballots come from, they are numbered, so that it is seen how many there are.
        self.write(names.iter().copied().chain(names.is_empty().then_some(NUMBER)).map(str::as_bytes))
    }

    fn ballot(&mut self, _: &[Contest], ballot: &Ballot) -> Result<(), Error> {
        self.was_read = ballot.answers.is_ok();
        for answer in ballot.answers.as_ref().map(|answers| *answers).unwrap_or_default() {
            if self.met.len() <= answer.contest {
                self.met.resize(answer.contest + 1, None);
            }
            let is_ranked = self.met[answer.contest].get_or_insert(false);
            let votes = answer.marks.as_ref().map(|marks| marks.votes.as_slice()).unwrap_or_default();
            *is_ranked = *is_ranked || votes.iter().any(|vote| vote.rank != 1);
        }
        if ballot.row.malformed.is_some() {
            return Ok(());
        }
        self.ballots += 1;
        self.summing.add(ballot);
        let (held, is_filled) = (self.table.get_ref().len(), |column: &usize| !ballot.row.cell(*column).is_empty());
        // A member that late ballots lack can be neither their number nor their station, so some of them are kept too.
        if held <= self.most {
            self.filled.retain(is_filled);
        } else if held / 2 > self.most || self.filled.iter().all(is_filled) {
            return Ok(());
        }
        let number = self.members.is_empty().then(|| self.ballots.to_string());
        let members = std::mem::take(&mut self.members);
        let cells = members.iter().map(|&column| ballot.row.cell(column));
        let written = self.write(cells.chain(number.as_deref().map(str::as_bytes)));
        self.members = members;
        written
    }

    fn needs(&self) -> Option<Needs> {
        Some(Needs { columns: self.summing.columns(), number: None })
    }

    fn remember(&mut self, place: usize, paper: usize) -> Option<usize> {
        let is_held = self.members.is_empty() || self.table.get_ref().len() > self.most;
        (self.was_read && is_held).then(|| self.summing.remember(place, paper))
    }

    fn again(&mut self, place: usize, paper: usize, _: &[u8]) -> Result<bool, Error> {
        self.ballots += 1;
        self.summing.again(place, paper);
        Ok(true)
    }

    fn doubt(&mut self, doubt: Message) {
        self.doubts.push(doubt);
    }

    fn needs_digest(&self) -> bool {
        self.needs_digest
    }

    fn end(&mut self, _: &Sheet, contests: &[Contest]) -> Result<(), Error> {
        let ranked = |(at, contest): (usize, &Contest)| Contest {
            ranked: contest.ranked || self.met.get(at) == Some(&Some(true)),
            ..contest.clone()
        };
        self.contests = contests.iter().enumerate().map(ranked).collect();
        Ok(())
    }
}
