//! The input files as the `[[source]]` tables of `election.toml` will describe them.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use saylau_draft::request::DraftChoices;
use saylau_draft::source::File;
use saylau_draft::source::folder::{LISTED, free, own_folder};
use saylau_sheets::input::InputPath;
use saylau_statement::compile::{self, BallotSource, CsvDialect, Layout, Opening, TableFormat, TotalsSource};

use super::totals::numbers::number_format;
use super::totals::{TotalsLayout, headers};
use crate::open::register::Register;
use crate::propose::sample::FileSet;
use crate::propose::totals::remarks::Remarks;
use crate::state::OpenTable;

/// A group of files with the same columns, and what they contain.
#[derive(Clone)]
pub struct Source {
    pub files: Vec<SourceFile>,
    pub remarks: Remarks,
    pub holds: Contents,
}

/// A file, and how it is opened.
#[derive(Clone)]
pub struct SourceFile {
    pub path: InputPath,
    pub opening: Opening,
}

/// What the files of a source contain: results, ballots or a register.
#[derive(Clone)]
pub enum Contents {
    Results(Box<TotalsLayout>),
    /// Ballots from a form or an export. Those that a column rules invalid are described apart from the others.
    Ballots(Vec<BallotSource>),
    Register(Register, TableFormat),
}

impl Source {
    pub fn of_table(open: &OpenTable, remarks: Remarks, holds: Contents) -> Self {
        let file = |file: &File| {
            let (encoding, sheet) = (file.encoding().map(str::to_owned), file.wanted.sheet.clone());
            SourceFile {
                path: file.path.clone(),
                opening: Opening { encoding, delimiter: file.delimiter, sheet, min_cells: None },
            }
        };
        Self { files: open.files.iter().map(file).collect(), remarks, holds }
    }

    pub fn of_register(open: &OpenTable, register: Register) -> Self {
        let written = TableFormat {
            headers: headers(open),
            numbers: number_format(&open.table, register.on_list),
            header_rows: open.header_rows(),
        };
        Self::of_table(open, Remarks::default(), Contents::Register(register, written))
    }

    pub fn described(&self) -> Option<&TotalsLayout> {
        if let Contents::Results(described) = &self.holds { Some(described) } else { None }
    }
}

impl FileSet {
    /// Wraps these files as a source of the election, to be read with the settings in `keys`.
    pub fn as_source(&self, keys: Vec<BallotSource>) -> Source {
        let file =
            |(path, dialect): (&InputPath, &CsvDialect)| SourceFile { path: path.clone(), opening: dialect.opening() };
        let files = self.paths.iter().zip(&self.dialects).map(file).collect();
        Source { files, remarks: Remarks::default(), holds: Contents::Ballots(keys) }
    }
}

/// The names that the files of all sources get in the election folder.
pub(crate) struct FolderNames {
    /// For each source, its file names or patterns in `election.toml`, grouped by how the files are opened.
    pub named: Vec<BTreeMap<Opening, Vec<String>>>,
    /// The path of each input file, and its name in the election folder.
    pub files: Vec<(PathBuf, String)>,
}

/// Gives every file of `sources` a unique name in the election folder. The sheets of a workbook share one.
pub(super) fn name_sources(sources: &[Source]) -> FolderNames {
    let mut taken: BTreeSet<String> = BTreeSet::from(["election.toml".to_owned()]);
    let mut known: BTreeMap<&Path, String> = BTreeMap::new();
    let mut placed = FolderNames { named: Vec::new(), files: Vec::new() };
    for source in sources {
        let mut alike: BTreeMap<&Opening, Vec<&Path>> = BTreeMap::new();
        source.files.iter().for_each(|file| alike.entry(&file.opening).or_default().push(&file.path));
        let mut named = BTreeMap::new();
        for (opening, paths) in alike {
            let folder = (paths.len() > LISTED).then(|| own_folder(&mut taken, &paths));
            let name = |path| {
                let name = known.entry(path).or_insert_with(|| {
                    let name = free(&mut taken, folder.as_deref(), path);
                    placed.files.push((path.to_owned(), name.clone()));
                    name
                });
                name.clone()
            };
            let listed: Vec<String> = paths.into_iter().map(name).collect();
            named.insert(opening.clone(), folder.map_or(listed, |folder| vec![format!("{folder}/*")]));
        }
        placed.named.push(named);
    }
    placed
}

/// The top-level names that `sources` and `election.toml` occupy in the election folder, in lower case.
pub fn taken(sources: &[Source]) -> BTreeSet<String> {
    let names = name_sources(sources)
        .files
        .into_iter()
        .map(|(_, name)| name.split('/').next().unwrap_or_default().to_lowercase());
    names.chain(["election.toml".to_owned()]).collect()
}

/// A source whose files are opened as they were when they were read, or as the user says.
pub(super) fn opened_as(
    files: Vec<String>,
    opening: Opening,
    layout: Layout,
    choices: &DraftChoices,
) -> compile::Source {
    compile::Source {
        opening: Opening { encoding: choices.encoding.clone().or(opening.encoding), ..opening },
        is_encoding_stated: choices.encoding.is_some(),
        member: choices.member.clone(),
        ..compile::Source::new(files, layout)
    }
}

/// States the sources, split by how their files are opened, and names those files. Totals only check the count if
/// the election `has_ballots`.
pub(super) fn state_sources(
    sources: &[Source],
    choices: &DraftChoices,
    has_ballots: bool,
    lacks_an_answer: bool,
) -> (Vec<compile::Source>, Vec<(PathBuf, String)>) {
    let FolderNames { named, files } = name_sources(sources);
    let mut stated = Vec::new();
    for (source, named) in sources.iter().zip(named) {
        for (opening, names) in named {
            let layouts = match &source.holds {
                Contents::Results(totals) => vec![Layout::Totals(
                    TotalsSource { is_check: has_ballots, ..totals.source_for(choices, lacks_an_answer) }.into(),
                )],
                Contents::Ballots(parts) => parts.iter().map(|part| Layout::Survey(part.clone().into())).collect(),
                Contents::Register(register, format) => vec![register_layout(register, format, choices)],
            };
            stated.extend(layouts.into_iter().map(|layout| compile::Source {
                assumed: source.described().map(|totals| totals.says.clone()).unwrap_or_default(),
                ..opened_as(names.clone(), opening.clone(), layout, choices)
            }));
        }
    }
    (stated, files)
}

fn register_layout(register: &Register, format: &TableFormat, choices: &DraftChoices) -> Layout {
    let constituency = register.constituency.filter(|_| choices.splits());
    let columns = [
        ("station", &register.station[..]),
        ("region", register.region.as_slice()),
        ("constituency", constituency.as_slice()),
        ("on_list", register.on_list.as_slice()),
    ];
    let columns = columns.map(|(key, all)| (key, all.iter().map(|at| at + 1).collect()));
    Layout::Register { columns: columns.into(), totals: register.totals.clone(), format: format.clone() }
}
