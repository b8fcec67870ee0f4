//! What the files that a person names are. Those with the same header come together, and each of their columns gets its role once.
//!
//! Begin reading with `files`. A voting system's export is known by its signature, and left to its own reader. Of any other file, `header` finds what stands
//! above the rows and `columns` what each column is. Then `form` looks for the questions of a form, and `serial` for rows that repeat as ballots do. Files that
//! are neither hold totals. `voters` applies to ballots of every shape.

pub(crate) mod cells;
mod columns;
mod files;
mod form;
pub(crate) mod grids;
mod header;
pub(crate) mod heads;
pub(crate) mod questions;
mod ranks;
pub(crate) mod serial;
mod times;
mod voters;
pub(crate) mod words;

use std::collections::{BTreeSet, VecDeque};

use rayon::prelude::*;
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::input::InputPath;
use saylau_sheets::opening::{Wanted, is_workbook};
use saylau_tally::message::say;

pub(crate) use self::files::Files;
use self::heads::Head;
use crate::ballots::{Asking, Stop};
use crate::draft::Assumed;
use crate::draft::options::visible;
use crate::ledger::Ledger;
use crate::plan::Request;
use crate::source::Source;
use crate::tables::{self, Beside, voting_sheets};
use crate::{Role, open};

/// All files that were named.
#[derive(Default)]
pub(crate) struct Described {
    /// Those of ballots, each set with the beginnings of its files.
    pub ballots: Vec<(Files, Vec<Head>)>,
    /// Registers and protocols beside them.
    pub others: Vec<Source>,
    pub assumed: Vec<Assumed>,
}

/// Looks at the beginning of every file.
pub(crate) fn all(request: &Request, asking: &Asking, ledger: &mut Ledger) -> Result<Described, Stop> {
    let Request { paths, look, choices, options, .. } = request;
    if choices.reading.is_some()
        || choices.told().any(|told| told.role == Role::Version || told.role.account().is_some())
    {
        return Err(Stop::NoBallots);
    }
    let (mut described, mut others) = (Described::default(), Vec::new());
    let (mut met, mut empty) = (vec![None; choices.columns.len()], Vec::new());
    for (paths, is_second) in rounds(request)? {
        let mut sets = VecDeque::from(alike(&paths, is_second, request, &mut others)?);
        while let Some(heads) = sets.pop_front() {
            let (heads, without_rows): (Vec<Head>, Vec<Head>) = heads.into_iter().partition(|head| head.has_rows);
            empty.extend(without_rows.into_iter().filter(|head| head.lie.sheet.is_none()).map(|head| head.path));
            match if heads.is_empty() { None } else { Files::of(&heads, asking, &mut met)? } {
                // The description of a form says how many rows stand above its header.
                Some(files)
                    if files.form.is_some() && files.lies.iter().any(|lie| lie.titles != files.lies[0].titles) =>
                {
                    let (one, others) = heads.into_iter().partition(|head| head.lie.titles == files.lies[0].titles);
                    sets.extend([one, others]);
                }
                Some(files) => described.ballots.push((Files { is_second, ..files }, heads)),
                None if is_second && !heads.is_empty() => return Err(Stop::NoBallots),
                None => described.leave_out(heads, &mut others),
            }
        }
    }
    let heads = || described.ballots.iter().flat_map(|(_, heads)| heads);
    if let ([file, ..], [], None, false) =
        (&empty[..], &others[..], heads().next(), request.purpose == crate::Purpose::Draft)
    {
        return Err(Error::new(
            ErrorKind::Empty,
            file.display().to_string(),
            say!("the file has a header and no rows below it"),
        )
        .into());
    }
    // No reader of tables knows voters or weights.
    let insists = asking.insists
        || described.ballots.iter().any(|(files, _)| !files.voters.columns.is_empty() || files.voters.weight.is_some());
    let has_books = heads().any(|head| is_workbook(head.text.read_as.as_ref()));
    if described.ballots.iter().all(|(files, _)| files.is_second)
        || (!insists && has_books && !voting_sheets(paths, look, options).is_empty())
    {
        return Err(Stop::NoBallots);
    }
    if let Some(error) = met.into_iter().flatten().find_map(Result::err) {
        return Err(error.into());
    }
    for file in empty {
        let name = visible(&file.file_name().unwrap_or_default().to_string_lossy());
        ledger.warn(say!(
            "{name} has a header and no rows; if it should have ballots, they are missing from this result"
        ));
    }
    others.retain(|path| heads().all(|head| head.path != *path));
    described.beside(&others, request, &Asking { insists, ..asking.clone() })?;
    Ok(described)
}

/// The files of the first round and those of the second. A table that an option names may lie among them.
fn rounds(Request { paths, hints, .. }: &Request) -> Result<[(Vec<InputPath>, bool); 2], Error> {
    let second = if hints.second_round.is_empty() { Vec::new() } else { crate::files::of(&hints.second_round)? };
    let apart = second.iter().cloned().chain(hints.tables());
    let apart: BTreeSet<InputPath> = apart.filter_map(|path| path.canonicalize().ok()).collect();
    let mut first = crate::files::of(paths)?;
    first.retain(|path| apart.is_empty() || !path.canonicalize().is_ok_and(|path| apart.contains(&path)));
    Ok([(first, false), (second, true)])
}

/// The beginnings of files, those with the same header together. Files that have none join the `others`, unless they `must_open`.
fn alike(
    paths: &[InputPath],
    must_open: bool,
    request: &Request,
    others: &mut Vec<InputPath>,
) -> Result<Vec<Vec<Head>>, Error> {
    let (wanted, mut alike) = (open::wanted("", &request.look)?, Vec::<Vec<Head>>::new());
    let heads: Vec<_> = paths.par_iter().enumerate().map(|(at, path)| heads_of(path, &wanted, at == 0)).collect();
    for (path, heads) in paths.iter().zip(heads) {
        let heads = if must_open { heads? } else { heads.unwrap_or_default() };
        others.extend(heads.is_empty().then(|| path.clone()));
        for head in heads {
            match alike.iter_mut().find(|heads| heads[0].headers == head.headers) {
                Some(heads) => heads.push(head),
                None => alike.push(vec![head]),
            }
        }
    }
    Ok(alike)
}

/// The beginning of a file, or of each sheet of a workbook where none is named.
fn heads_of(path: &InputPath, wanted: &Wanted, is_sampled: bool) -> Result<Vec<Head>, Error> {
    let head = Head::of(path, wanted);
    let is_book = match &head {
        Ok(head) => head.as_ref().is_some_and(|head| is_workbook(head.text.read_as.as_ref())),
        Err(error) => !error.sheets_meant().is_empty(),
    };
    let sheets = if is_book && wanted.sheet.is_none() { open::sheets(path, wanted) } else { Vec::new() };
    let of_sheet = |sheet: String| Head::of(path, &Wanted { sheet: Some(sheet), ..wanted.clone() }).ok().flatten();
    let mut heads =
        if sheets.is_empty() { Vec::from_iter(head?) } else { sheets.into_iter().filter_map(of_sheet).collect() };
    heads.iter_mut().skip(usize::from(is_sampled)).for_each(Head::shorten);
    Ok(heads)
}

impl Described {
    /// Takes what else was named: a register, or protocols that the ballots are checked against.
    fn beside(&mut self, paths: &[InputPath], request: &Request, asking: &Asking) -> Result<(), Stop> {
        let Beside { sources, left_out, other_ballots, unknown } =
            tables::beside(paths, &request.look, asking.choices)?;
        if let Some(file) = other_ballots.or(unknown.filter(|_| asking.insists)) {
            return Err(Asking { file, ..asking.clone() }.unclear(
                say!("this file is not like the ballots beside it, and would not be counted. What is it?"),
                say!("\n  --voters FILE        how many may vote\n  --candidates FILE    who stands\n  --column choice=N    ballots too, with the choice in column N\n  Otherwise leave it out."),
            ));
        }
        self.others = sources;
        self.assumed.extend(left_out.into_iter().map(Assumed::from));
        Ok(())
    }

    fn leave_out(&mut self, heads: Vec<Head>, others: &mut Vec<InputPath>) {
        for head in heads {
            if let Some(sheet) = &head.lie.sheet {
                self.assumed.push(say!("the sheet “{sheet}” holds no ballots, and is not counted").into());
            }
            others.push(head.path);
        }
    }
}
