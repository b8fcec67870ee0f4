//! Groups all plain ballots in one pass of the scanner, and names their files in the election folder.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashSet;
use saylau_ballots::Scanner;
use saylau_ballots::groups::Grouping;
use saylau_ballots::weight::PlainWeight;
use saylau_draft::request::Request;
use saylau_draft::source::Head;
use saylau_draft::source::folder::name_ballot_files;
use saylau_draft::source::rows::Stray;
use saylau_draft::words::has_digit;
use saylau_ingest::grouped::{BallotFile, Grouped};
use saylau_sheets::error::Error;
use saylau_sheets::folder::Bytes;
use saylau_sheets::form::{Form, Weight};
use saylau_statement::Role;

use crate::propose::sample::FileSet;

/// Identical files with more bytes than this below the header are duplicates; those of two tiny stations may match by
/// chance.
pub(crate) const DUPLICATE_BYTES: u64 = 200;
/// With fewer rows in a group, the reader of forms is as fast as the scanner and needs less memory.
const ROWS_PER_GROUP: usize = 4;

/// Scans the files and groups identical rows. Each file gets a name in the election folder that is not yet `taken`.
///
/// Unless it `adds_weights`, rows with different weights form different groups.
pub fn scan(
    all: Vec<(FileSet, Vec<Head>)>,
    mut taken: BTreeSet<String>,
    adds_weights: bool,
    request: &Request,
) -> Result<(Vec<FileSet>, Grouped), Error> {
    let needs_folders = all.iter().any(|(files, _)| files.told[files.headers.len() + 1].is_some());
    let mut names = BTreeMap::new();
    for (is_second, folder) in [(false, "ballots"), (true, "second-round")] {
        let of_round = all.iter().filter(|(files, _)| files.is_second == is_second);
        let paths = of_round.flat_map(|(files, _)| &files.paths).map(|path| path.to_path_buf());
        // One workbook may have both rounds.
        let paths = paths.filter(|path| !names.contains_key(path)).collect();
        names.extend(name_ballot_files(&mut taken, paths, folder, needs_folders));
    }
    let (mut sets, mut inputs) = (Vec::new(), Vec::new());
    for (mut files, heads) in all {
        // A column used by `--only` or `--skip` must be part of the group key.
        // So must one that tells remarks from ballots; the scanner keeps mere words among the numbers anyway.
        let is_lost = |Stray { column: at, label, .. }: &&Stray| {
            !(files.serial.keeps_words && files.serial.number == Some(*at)) || has_digit(label)
        };
        let of_strays: Vec<usize> = files.strays.iter().filter(is_lost).map(|stray| stray.column).collect();
        for at in files.filters(request.filters).into_keys().chain(of_strays) {
            if files.serial.left_out.contains(&at) {
                files.serial.left_out.retain(|other| *other != at);
                files.hints[at] = files.hints[at].filter(|role| *role == Role::Voter).or(Some(Role::Beside));
            }
            files.serial.keeps_numbers |= files.serial.number == Some(at);
        }
        files.inputs = inputs.len()..inputs.len() + heads.len();
        let weight = plain_weight(&files, request).filter(|_| adds_weights);
        for mut head in heads {
            head.shorten();
            head.text.path.clone_from(&names[&*head.path]);
            let grouping = Grouping {
                delimiter: head.dialect.delimiter,
                header_rows: head.above(),
                width: head.headers.len(),
                min_cells: head.dialect.min_cells,
                number: files.serial.scanned(),
                keeps_words: files.serial.keeps_words,
                left_out: files.serial.left_out.clone(),
                weight,
            };
            inputs.push(BallotFile { path: head.path, opening: head.opening, head: head.text, grouping });
        }
        sets.push(files);
    }
    let grouped = Grouped::of(inputs, &request.options, request.digests)?;
    reject_duplicate_files(&grouped)?;
    Ok((sets, grouped))
}

/// Groups the rows of a long form that differ only in their weights and numbers, so that neither the search for names
/// nor the count has to read them. `None` if the form is not like that.
pub(super) fn scan_form(files: &FileSet, form: &Form, heads: &[Head], request: &Request) -> Option<Grouped> {
    let (weight, number) = (plain_weight(files, request)?, files.serial.number);
    let is_kept = |at: &usize| *at != weight.column && Some(*at) != number;
    let keys = files.rows.iter().map(|row| (0..row.len()).filter(is_kept).map(|at| &row[at]).collect::<Vec<_>>());
    let fits = form.voter.is_empty()
        && form.not_ballots.is_empty()
        && form.keep.is_none()
        && files.within.is_none()
        && request.options.scanner != Scanner::Csv
        && heads.iter().all(|head| head.dialect.has_header && head.headers.len() == files.headers.len())
        && ROWS_PER_GROUP * keys.collect::<FxHashSet<_>>().len() <= files.rows.len();
    let file = |head: &Head| BallotFile {
        path: head.path.clone(),
        opening: head.opening.clone(),
        head: Bytes {
            path: head.text.path.clone(),
            content: head.text.content[..head.length].to_vec(),
            read_as: head.text.read_as.clone(),
            ..Bytes::default()
        },
        grouping: Grouping {
            delimiter: head.dialect.delimiter,
            header_rows: head.above(),
            width: head.headers.len(),
            min_cells: head.dialect.min_cells,
            number,
            keeps_words: true,
            left_out: Vec::new(),
            weight: Some(weight),
        },
    };
    // The reader of forms has the last word on what is wrong with one, and on line ends within quotes.
    let grouped =
        fits.then(|| Grouped::of(heads.iter().map(file).collect(), &request.options, request.digests))?.ok()?;
    (!grouped.groups.has_long_rows()).then_some(grouped)
}

/// The weight column, if the scanner can add it up. Otherwise a long file would have nearly as many groups as rows.
fn plain_weight(files: &FileSet, request: &Request) -> Option<PlainWeight> {
    let Weight { column, decimals, decimal_comma } = files.voters.weight.filter(|_| !files.is_whole)?;
    let weight = PlainWeight { column: column.0, decimals, decimal_comma };
    let is_taken = files.serial.number == Some(column.0)
        || files.serial.left_out.contains(&column.0)
        || files.filters(request.filters).contains_key(&column.0);
    let is_plain = |row: &Vec<String>| row.get(column.0).is_some_and(|cell| weight.of(cell.as_bytes()).is_some());
    (!is_taken && files.rows.iter().any(is_plain)).then_some(weight)
}

/// Fails if two files have identical content, because their ballots would count twice.
fn reject_duplicate_files(grouped: &Grouped) -> Result<(), Error> {
    let mut first = BTreeMap::new();
    for (input, file) in grouped.files.iter().enumerate() {
        let (sha256, length) = grouped.groups.digest(input);
        let other = first.entry((sha256, length)).or_insert(&file.path);
        if **other != file.path && length > DUPLICATE_BYTES + file.head.content.len() as u64 {
            return Err(Error::held_twice(file.path.display().to_string(), &other.display().to_string()));
        }
    }
    Ok(())
}
