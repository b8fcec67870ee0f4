//! Sorts the files that a person names: ballots with the same header come together, and get their names in the election's folder.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::path::{Path, PathBuf};

use rayon::prelude::*;
use saylau_ballots::groups::Grouping;
use saylau_cvr::System;
use saylau_cvr::words::list_ballots_alone;
use saylau_ingest::Options;
use saylau_ingest::grouped::{BallotFile, Grouped};
use saylau_sheets::error::Error;
use saylau_sheets::opening::{Wanted, is_workbook};
use saylau_tally::message::say;

use super::heads::{Head, Lie};
use super::sample::{Sample, Serial};
use super::words::Hint;
use super::{Asking, Stop};
use crate::InspectOptions;
use crate::draft::{Assumed, DraftError, place};
use crate::open;
use crate::source::Source;
use crate::tables::{self, Beside, sheets_with_votes};
use crate::told::positions;

/// Further files are sampled until there are so many rows.
const ROWS: usize = 2000;

/// Two files with so many bytes are not the same by chance, as those of two tiny stations may be.
const LONG: u64 = 200;

/// Files of ballots with the same header.
pub(super) struct Files {
    /// What messages call them.
    pub called: String,
    /// Their places among the inputs of the groups, and how each lies.
    pub inputs: Range<usize>,
    pub lies: Vec<Lie>,
    /// Whether they were named as the second round.
    pub is_second: bool,
    pub headers: Vec<String>,
    pub titles: Vec<String>,
    /// For each column, then for the name of the file and that of its folder: what the header says, and what a person does.
    pub hints: Vec<Option<Hint>>,
    pub told: Vec<Option<Hint>>,
    pub serial: Serial,
}

/// All files that were named.
pub(super) struct Opened {
    pub files: Vec<Files>,
    pub ballots: Vec<BallotFile>,
    /// Registers and protocols beside the ballots.
    pub others: Vec<Source>,
    pub assumed: Vec<Assumed>,
}

/// Whether `--column` gives a role that no table has: a round, or a party where no column has votes.
pub(super) fn are_of_ballots_alone(columns: &[String]) -> bool {
    let has = |role: &str| columns.iter().any(|given| given.split('=').next().map(str::trim) == Some(role));
    has("round") || (has("party") && !has("votes"))
}

/// Looks at the beginning of every file.
pub(super) fn open(
    paths: &[PathBuf],
    look: &InspectOptions,
    asking: &Asking,
    options: &Options,
) -> Result<Opened, Stop> {
    let role =
        |given: &String| Hint::ROLES.iter().find(|(name, _)| given.split('=').next().map(str::trim) == Some(name));
    if asking.choices.reading.is_some() || !asking.choices.columns.iter().all(|given| role(given).is_some()) {
        return Err(Stop::NoBallots);
    }
    let wanted = open::wanted("", look)?;
    let second =
        if asking.hints.second_round.is_empty() { Vec::new() } else { crate::files::of(&asking.hints.second_round)? };
    let apart = second
        .iter()
        .cloned()
        .chain(asking.hints.candidates.clone())
        .chain(asking.hints.voters.iter().map(PathBuf::from));
    let apart: BTreeSet<PathBuf> = apart.filter_map(|path| path.canonicalize().ok()).collect();
    let mut first = crate::files::of(paths)?;
    first.retain(|path| apart.is_empty() || !path.canonicalize().is_ok_and(|path| apart.contains(&path)));
    let mut opened = Opened { files: Vec::new(), ballots: Vec::new(), others: Vec::new(), assumed: Vec::new() };
    let (mut others, mut unmet) = (Vec::new(), asking.choices.columns.iter().map(|_| None).collect::<Vec<_>>());
    for (paths, is_second) in [(first, false), (second, true)] {
        let mut alike: Vec<Vec<Head>> = Vec::new();
        let heads: Vec<_> =
            paths.par_iter().enumerate().map(|(at, path)| heads_of(path, &wanted, at == 0, asking.insists)).collect();
        for (path, heads) in paths.iter().zip(heads) {
            let heads = if is_second { heads? } else { heads.unwrap_or_default() };
            others.extend(heads.is_empty().then(|| path.clone()));
            for head in heads {
                match alike.iter_mut().find(|heads| heads[0].headers == head.headers) {
                    Some(heads) => heads.push(head),
                    None => alike.push(vec![head]),
                }
            }
        }
        for heads in alike {
            match files(&heads, is_second, opened.ballots.len(), asking, &mut unmet)? {
                Some(files) => opened.add(files, heads),
                None if is_second => return Err(Stop::NoBallots),
                None => opened.leave_out(heads, &mut others),
            }
        }
    }
    let is_book = |file: &BallotFile| is_workbook(file.head.read_as.as_ref());
    if opened.files.iter().all(|files| files.is_second)
        || (!asking.insists
            && opened.ballots.iter().any(is_book)
            && !sheets_with_votes(paths, look, options).is_empty())
    {
        return Err(Stop::NoBallots);
    }
    if let Some(error) = unmet.into_iter().flatten().find_map(Result::err) {
        return Err(error.into());
    }
    others.retain(|path| opened.ballots.iter().all(|file| file.path != *path));
    opened.beside(&others, look, asking)?;
    opened.name();
    Ok(opened)
}

/// The beginning of a file, or of each sheet of a workbook where all are meant.
fn heads_of(path: &Path, wanted: &Wanted, is_sampled: bool, all_sheets: bool) -> Result<Vec<Head>, Error> {
    let head = Head::of(path, wanted);
    let is_book = match &head {
        Ok(head) => head.as_ref().is_some_and(|head| is_workbook(head.text.read_as.as_ref())),
        Err(error) => !error.sheets_meant().is_empty(),
    };
    let sheets = if is_book && all_sheets && wanted.sheet.is_none() { open::sheets(path, wanted) } else { Vec::new() };
    let of_sheet = |sheet: String| Head::of(path, &Wanted { sheet: Some(sheet), ..wanted.clone() }).ok().flatten();
    let mut heads =
        if sheets.is_empty() { Vec::from_iter(head?) } else { sheets.into_iter().filter_map(of_sheet).collect() };
    heads.iter_mut().skip(usize::from(is_sampled)).for_each(Head::shorten);
    Ok(heads)
}

/// Files with the same header, where their rows are ballots. For each `--column`, `unmet` gets whether any files have the columns.
fn files(
    heads: &[Head],
    is_second: bool,
    first_input: usize,
    asking: &Asking,
    unmet: &mut [Option<Result<(), DraftError>>],
) -> Result<Option<Files>, Stop> {
    let headers = &heads[0].headers;
    let (mut rows, mut whole) = (Vec::new(), true);
    for head in heads {
        whole &= rows.len() < ROWS;
        if whole {
            let (more, all) = head.sample()?;
            rows.extend(more);
            whole = all;
        }
    }
    let mut hints: Vec<Option<Hint>> = headers.iter().map(|header| Hint::of(header)).chain([None; 2]).collect();
    for (hint, header) in hints.iter_mut().zip(headers) {
        if hint.is_none() && header.contains(['№', '#']) {
            *hint = Some(Hint::RowNumber);
        }
    }
    let mut told = vec![None; hints.len()];
    let mut found = Vec::new();
    for given in &asking.choices.columns {
        found.push(tell(given, headers, &rows, &mut told, asking)?);
    }
    let Ok(records) = heads[0].as_records() else { return Ok(None) };
    for contest in records.iter().filter(|records| records.system == System::Ess).flat_map(|records| &records.contests)
    {
        headers
            .iter()
            .zip(&mut hints)
            .filter(|(header, _)| **header == contest.name)
            .for_each(|(_, hint)| *hint = Some(Hint::Choice));
    }
    let sample = Sample { headers, hints: &hints, told: &told, rows: &rows, whole };
    let lacks_votes = !asking.insists && list_ballots_alone(headers.iter().map(String::as_str));
    if rows.is_empty() || lacks_votes || records.is_some_and(|records| sample.is_export(&records, asking.insists)) {
        return Ok(None);
    }
    let Some(serial) = sample.serial(asking) else { return Ok(None) };
    for (unmet, found) in unmet.iter_mut().zip(found).filter(|(unmet, _)| !matches!(unmet, Some(Ok(())))) {
        *unmet = Some(found);
    }
    let path = |head: &Head| head.path.display().to_string();
    Ok(Some(Files {
        called: match heads {
            [first, .., last] if first.path != last.path => format!("{} … {}", path(first), path(last)),
            _ => path(&heads[0]),
        },
        inputs: first_input..first_input + heads.len(),
        lies: heads.iter().map(|head| head.lie.clone()).collect(),
        is_second,
        headers: headers.clone(),
        titles: heads[0].titles.clone(),
        hints,
        told,
        serial,
    }))
}

/// Gives columns the role that a person names. The inner error says that these files have no such column; others may.
fn tell(
    given: &str,
    headers: &[String],
    rows: &[Vec<String>],
    told: &mut [Option<Hint>],
    asking: &Asking,
) -> Result<Result<(), DraftError>, Stop> {
    let (role, columns) = given.split_once('=').ok_or(Stop::NoBallots)?;
    let (_, hint) = Hint::ROLES.into_iter().find(|(name, _)| *name == role.trim()).ok_or(Stop::NoBallots)?;
    let of_name = |name: &str| {
        ["file", "folder"].iter().position(|word| *word == name.trim() && !headers.iter().any(|header| header == word))
    };
    let (named, cells): (Vec<&str>, Vec<&str>) = columns.split(',').partition(|name| of_name(name).is_some());
    let called: Vec<[&str; 2]> = headers.iter().map(|header| [header.as_str(); 2]).collect();
    let cells = match if cells.is_empty() { Ok(Vec::new()) } else { positions(&called, given, &cells.join(",")) } {
        Ok(cells) => cells,
        Err(error) => return Ok(Err(error)),
    };
    let holds_marks = |at: &usize| {
        10 * rows.iter().filter(|row| super::words::is_marked(&row[at - 1]).is_none()).count() <= rows.len()
    };
    let is_text = |at: &usize| rows.iter().any(|row| row[at - 1].contains(char::is_alphabetic));
    let hint = match (hint, &cells[..]) {
        (Hint::Marks, [only]) if is_text(only) && !holds_marks(only) => Hint::Choice,
        (Hint::Marks, _) if !cells.iter().all(holds_marks) => return Err(Stop::NoBallots),
        _ => hint,
    };
    let asking = Asking { file: format!("`--column {given}`"), ..asking.clone() };
    if !named.is_empty() && !hint.is_place() && hint != Hint::Number {
        return Err(
            asking.refuse(say!("the name of a file can only say a place, or where the ballot numbers begin anew"))
        );
    }
    for at in cells.iter().map(|at| at - 1).chain(named.into_iter().filter_map(of_name).map(|at| headers.len() + at)) {
        match told[at] {
            // A constituency or region may be a part of the station's name, and ballots may be numbered within any place.
            Some(other) if other != hint && !(other.is_place() && hint.is_place()) => {
                return Err(asking.refuse(say!("column {} was given another role already", at + 1)));
            }
            Some(other) if other != Hint::Station => {}
            _ => told[at] = Some(hint),
        }
    }
    let is_one = matches!(hint, Hint::Region | Hint::Constituency | Hint::Round);
    if is_one && told.iter().filter(|other| **other == Some(hint)).count() > 1 {
        return Err(asking.refuse(say!("ballots have only one column of this role")));
    }
    Ok(Ok(()))
}

impl Opened {
    /// Takes what else was named: a register, or protocols that the ballots are checked against.
    fn beside(&mut self, paths: &[PathBuf], look: &InspectOptions, asking: &Asking) -> Result<(), Stop> {
        let Beside { sources, left_out, other_ballots, unknown } = tables::beside(paths, look, asking.choices)?;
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

    fn add(&mut self, files: Files, heads: Vec<Head>) {
        let Serial { number, keeps_words, left_out, .. } = &files.serial;
        self.ballots.extend(heads.into_iter().map(|mut head| {
            head.shorten();
            let (delimiter, header_rows, width) = (head.lie.delimiter, head.above(), head.headers.len());
            let grouping = Grouping {
                delimiter,
                header_rows,
                width,
                number: *number,
                keeps_words: *keeps_words,
                left_out: left_out.clone(),
            };
            BallotFile { path: head.path, opening: head.opening, head: head.text, grouping }
        }));
        self.files.push(files);
    }

    fn leave_out(&mut self, heads: Vec<Head>, others: &mut Vec<PathBuf>) {
        for head in heads {
            if let Some(sheet) = &head.lie.sheet {
                self.assumed.push(say!("the sheet “{sheet}” holds no ballots, and is not counted").into());
            }
            others.push(head.path);
        }
    }

    /// Gives each file of ballots the name that it has in the election's folder.
    fn name(&mut self) {
        let mut taken = place::taken(&self.others);
        for (is_second, folder) in [(false, "ballots"), (true, "second-round")] {
            let inputs: Vec<usize> = self
                .files
                .iter()
                .filter(|files| files.is_second == is_second)
                .flat_map(|files| files.inputs.clone())
                .collect();
            let paths: BTreeSet<PathBuf> = inputs.iter().map(|input| self.ballots[*input].path.clone()).collect();
            let names = place::of_ballots(&mut taken, paths, folder);
            for input in inputs {
                let file = &mut self.ballots[input];
                file.head.path.clone_from(&names[&file.path]);
            }
        }
    }
}

/// Refuses a file that is there under two names, for its ballots would count twice.
pub(super) fn no_file_twice(grouped: &Grouped) -> Result<(), Error> {
    let mut first = BTreeMap::new();
    for (input, file) in grouped.files.iter().enumerate() {
        let (sha256, length) = grouped.groups.digest(input);
        let other = first.entry((sha256, length)).or_insert(&file.path);
        if **other != file.path && length > LONG + file.head.content.len() as u64 {
            return Err(Error::held_twice(file.path.display().to_string(), &other.display().to_string()));
        }
    }
    Ok(())
}
