//! Opens the sheets of a request, and applies its options to their blocks.

use saylau_draft::request::{ByProfile, ColumnOption, Request, RowFilter};
use saylau_draft::source;
use saylau_draft::words::is_named;
use saylau_draft::words::votes::names_place;
use saylau_guess::open::blocks::{Block, Sheet};
use saylau_guess::open::cut;
use saylau_guess::open::typed::in_cells;
use saylau_guess::propose::vote_names::names_vote;
use saylau_sheets::error::ErrorKind;
use saylau_sheets::input::InputPath;
use saylau_sheets::opening::Wanted;
use saylau_statement::Role;
use saylau_statement::compile::visible;
use saylau_tally::message::{Message, say};

use super::copies::distinct;
use super::relation::Relation;
use super::votes::{self, Vote, by_titles};
use crate::plan::classify::not_counted;
use crate::plan::files::files_by_round;
use crate::plan::routes::Routes;
use crate::plan::{ballots, members};

/// More files or blocks than this were written by a program.
pub(super) const MAX_BLOCKS: usize = 200;

/// Whether the request leaves the layout of its files open, and wants an outcome.
pub(super) fn may_be_cut(request: &Request) -> bool {
    request.choices.decides() && !matches!(request.profile, ByProfile::Named(_))
}

/// The sheets of both rounds; `None` unless all may have been typed by hand.
pub(super) fn open_sheets(request: &Request) -> Option<[Vec<Sheet>; 2]> {
    open_up_to(0, request)
}

/// Whether there are more blocks than can be cut.
pub(super) fn are_too_many<'s>(sheets: impl Iterator<Item = &'s Sheet>) -> bool {
    sheets.map(|sheet| sheet.blocks.len()).sum::<usize>() > MAX_BLOCKS
}

/// The same with longer files too, as long as each keeps to its share of so many `bytes`.
pub(super) fn open_up_to(bytes: u64, request: &Request) -> Option<[Vec<Sheet>; 2]> {
    let wanted = source::wanted("", &request.look).ok().filter(|_| may_be_cut(request))?;
    let of_file = |path: &InputPath, files: usize| -> Option<Vec<Sheet>> {
        let bytes = cut::MAX_BYTES.max(bytes / files as u64);
        path.length().filter(|length| *length <= bytes)?;
        let sheets = sheets_of(path, &wanted);
        let has_cells = |sheet: &&Wanted| {
            sheets.len() == 1
                || source::read_head("", path, sheet).err().is_none_or(|error| error.kind() != ErrorKind::Empty)
        };
        sheets.iter().filter(has_cells).map(|sheet| Sheet::open(path, sheet, 2 * bytes)).collect()
    };
    let [first, second] = files_by_round(request).ok()?.map(|(paths, _)| {
        // Typed lines have no other reader, so any number of such files is opened.
        let is_typed = |sheet: &Sheet| in_cells(sheet, request.choices.answers()).is_some();
        let are_typed = || of_file(&paths[0], paths.len()).is_some_and(|sheets| sheets.iter().all(is_typed));
        let sheets = (paths.len() <= MAX_BLOCKS || are_typed())
            .then(|| paths.iter().map(|path| of_file(path, paths.len())).collect::<Option<Vec<_>>>())??;
        Some(sheets.into_iter().flatten().collect::<Vec<_>>())
    });
    Some([first?, second?])
}

/// How to open each sheet of a workbook of which none is named, or else the file.
pub(super) fn sheets_of(path: &InputPath, wanted: &Wanted) -> Vec<Wanted> {
    let names = if wanted.sheet.is_none() { source::sheets(path, wanted) } else { Vec::new() };
    if names.is_empty() {
        return vec![wanted.clone()];
    }
    names.into_iter().map(|name| Wanted { sheet: Some(name), ..wanted.clone() }).collect()
}

/// Names the blocks of the `first` round. Returns whether any sheet has several.
pub(super) fn prepare_blocks(first: &mut [Sheet], second: &[Sheet], request: &Request) -> bool {
    let blocks = || first.iter().chain(second).map(|sheet| &sheet.blocks);
    // Beside a column headed `file`, no option could speak of the blocks.
    let has_file_column = blocks().flatten().flat_map(Block::headers).any(|header| header == "file");
    if blocks().all(|own| own.len() < 2) || are_too_many(first.iter().chain(second)) || has_file_column {
        return false;
    }
    for sheet in first.iter_mut().filter(|sheet| sheet.blocks.len() == 1 && lists_members(sheet, request)) {
        sheet.blocks.clear();
    }
    if first.iter().filter(|sheet| !sheet.blocks.is_empty()).count() > 1 {
        for sheet in first.iter_mut().filter(|sheet| !sheet.blocks.is_empty()) {
            name_blocks(sheet, request);
        }
    }
    true
}

/// Gives the name of one of several sheets to its blocks. If they have one subject, it says more than their title, which
/// other sheets may have too. If they have several, it is where all of those were voted on.
fn name_blocks(sheet: &mut Sheet, Request { choices, .. }: &Request) {
    let (label, votes) = (sheet.label(), by_titles(&sheet.blocks.iter().collect::<Vec<_>>(), choices).len());
    let subject = sheet.blocks[0]
        .titles
        .iter()
        .find(|title| names_vote(title, choices))
        .filter(|_| !names_vote(&label, choices))
        .cloned();
    for block in &mut sheet.blocks {
        match votes {
            1 => {
                block.titles.retain(|title| !names_vote(title, choices) || is_named(title, "station"));
                block.titles.splice(..0, [label.clone()].into_iter().chain(subject.clone()));
            }
            _ if names_vote(&label, choices) => block.titles = vec![format!("{label}, {}", block.titles.join(", "))],
            _ => block.place = Some(label.clone()),
        }
    }
}

fn lists_members(sheet: &Sheet, request: &Request) -> bool {
    let wanted = source::wanted("", &request.look).map(|wanted| Wanted { sheet: sheet.name.clone(), ..wanted });
    wanted.is_ok_and(|wanted| members::is_clerical(&sheet.path, &wanted, &request.choices))
}

fn is_one_vote(sheet: &Sheet, request: &Request) -> bool {
    let votes = by_titles(&sheet.blocks.iter().collect::<Vec<_>>(), &request.choices);
    votes.len() < 2 && votes.iter().all(Vote::is_whole)
}

/// The sheets of a request, with what its options leave of them.
pub(super) struct Sheets<'s> {
    pub all: &'s [Sheet],
    /// Those that `--second-round` names.
    pub runoff: &'s [Sheet],
    /// Each with its sheet, and the label by which options and messages call it.
    pub blocks: Vec<(&'s Sheet, &'s Block, String)>,
    /// The votes that their titles name.
    pub votes: Vec<Vote<'s>>,
    /// The files and sheets that are read as they are.
    pub others: Vec<&'s Sheet>,
    pub left_out: Vec<Message>,
    /// The options that hold within each block.
    pub filters: Vec<RowFilter>,
    pub columns: Vec<String>,
    pub request: &'s Request<'s>,
    /// The routes by which copies are read.
    pub routes: Routes,
}

impl<'s> Sheets<'s> {
    pub(super) fn new(all: &'s [Sheet], runoff: &'s [Sheet], request: &'s Request<'s>, routes: Routes) -> Self {
        let blocks = || {
            all.iter()
                .flat_map(|sheet| sheet.blocks.iter().map(move |block| (sheet, block)))
                .filter(|(_, block)| !block.is_empty())
        };
        let is_gap = |told: &ColumnOption| {
            let is_empty = |at: usize| at > 0 && blocks().all(|(_, block)| !block.covers(at - 1));
            told.role == Role::Beside
                && all.iter().any(Sheet::is_side_by_side)
                && told.columns.split(',').all(|at| at.parse().is_ok_and(is_empty))
        };
        let own = request
            .choices
            .told()
            .filter(|told| !is_gap(told) && !Relation::ALL.iter().any(|one| one.is_told_by(told)));
        let (columns, filters) = (own.map(|told| told.text.to_owned()).collect(), request.filters.to_vec());
        let found: Vec<&Block> = blocks().map(|(_, block)| block).collect();
        let mut sheets = Self {
            all,
            runoff,
            blocks: Vec::new(),
            votes: by_titles(&found, &request.choices),
            others: Vec::new(),
            left_out: Vec::new(),
            filters,
            columns,
            request,
            routes,
        };
        let labels = votes::labels(&found, &sheets.votes);
        for ((sheet, block), label) in blocks().zip(distinct(labels.iter().map(String::as_str))) {
            if block.lists_absentees() {
                sheets.left_out.push(say!("the names under “{}” have no ballots", visible(&block.titles[0])));
            } else if !sheets.skip(sheet, &label) {
                if block.column > sheet.blocks[0].column && block.is_set_aside() {
                    sheets.left_out.push(not_counted(&block.titles[0], &say!("its title says so")));
                } else {
                    sheets.blocks.push((sheet, block, label));
                }
            }
        }
        // A block that is left out may still have the title of those that follow it.
        for vote in &mut sheets.votes {
            let kept = |part: votes::Part<'s>| {
                Some(votes::Part {
                    at: sheets.blocks.iter().position(|(_, block, _)| std::ptr::eq(*block, part.block))?,
                    ..part
                })
            };
            vote.parts = vote.parts.drain(..).filter_map(kept).collect();
        }
        sheets.votes.retain(|vote| !vote.parts.is_empty());
        for sheet in all.iter().filter(|sheet| sheet.blocks.is_empty()) {
            match &sheet.name {
                _ if sheets.skip(sheet, &sheet.label()) => {}
                _ if lists_members(sheet, request) => sheets.left_out.push(members::note(&sheet.label())),
                Some(name) if !names_place(name) && !sheets.has_ballots(sheet) => {
                    sheets
                        .left_out
                        .push(say!("the sheet “{sheet}” holds no ballots, and is not counted", sheet = visible(name)));
                }
                _ => sheets.others.push(sheet),
            }
        }
        sheets
    }

    /// The same where each sheet is read as it is.
    pub(super) fn uncut(all: &'s [Sheet], request: &'s Request<'s>, routes: Routes) -> Self {
        let mut sheets = Self { all, columns: request.choices.columns.clone(), ..Self::new(&[], &[], request, routes) };
        sheets.others = all.iter().filter(|sheet| !sheets.skip(sheet, &sheet.label())).collect();
        sheets
    }

    /// Whether `--skip` names a block, its sheet or its file, which is then noted.
    fn skip(&mut self, sheet: &Sheet, label: &str) -> bool {
        let names_it = |filter: &RowFilter| {
            filter.skips_file(&sheet.path)
                || filter.skips_file(format!("{label}.csv").as_ref())
                || sheet.name.as_deref().into_iter().chain([label]).any(|name| filter.skips_sheet(name))
        };
        let is_skipped = self.request.filters.iter().any(names_it);
        self.filters.retain(|filter| !names_it(filter));
        self.left_out.extend(is_skipped.then(|| say!("as was asked, {place} is left out", place = visible(label))));
        is_skipped
    }

    /// Whether a sheet without the look of a block is read as ballots all the same.
    fn has_ballots(&self, sheet: &Sheet) -> bool {
        let Request { look, choices, options, .. } = self.request;
        let mut alone = Request::new(std::slice::from_ref(&sheet.path), look, choices, options);
        alone.choices.columns.clear();
        (alone.look.sheet, alone.choices.sheet) = (sheet.name.as_deref(), sheet.name.clone());
        !matches!(ballots::plan(&alone, true), Ok(None))
    }

    pub(super) fn is_side_by_side(&self) -> bool {
        self.all.iter().chain(self.runoff).any(Sheet::is_side_by_side)
    }

    /// Whether every sheet is one vote, in pages one below another.
    pub(super) fn are_pages(&self) -> bool {
        !self.is_side_by_side() && self.all.iter().chain(self.runoff).all(|sheet| is_one_vote(sheet, self.request))
    }

    /// Whether `--column` gives the name of a whole file a role, or picks among columns that stand side by side.
    pub(super) fn are_options_for_whole(&self) -> bool {
        self.columns.iter().filter_map(|text| ColumnOption::parse(text).ok()).any(|told| {
            let picks = matches!(
                told.role,
                Role::Beside | Role::Choice | Role::Option | Role::Votes | Role::Rank | Role::Preference | Role::Score
            );
            told.names_files() || (picks && self.is_side_by_side() && told.columns.starts_with(char::is_numeric))
        })
    }
}
