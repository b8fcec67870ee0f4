//! Counts blocks of ballots as files of their own, and keeps these in the election's folder beside the original.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use saylau_draft::amend::{Election, Plan};
use saylau_draft::ask::{Answer, Argument, Check, TallyError};
use saylau_draft::request::{Hints, Request};
use saylau_draft::words::sanitized;
use saylau_draft::words::wording::in_sheet;
use saylau_guess::open::blocks::Sheet;
use saylau_sheets::input::InputPath;
use saylau_tally::message::say;

use super::sheets::Sheets;
use super::votes::{by_titles, labels};

/// The most letters of a title in the name of a file, which may have 255 bytes.
const MAX_NAME: usize = 80;

/// How blocks are laid out as files, and what the names of these mean.
#[derive(Default)]
pub(super) struct Arrangement {
    /// The folder of each block's vote, if a vote has several blocks.
    pub folders: BTreeMap<usize, String>,
    pub runoff: BTreeSet<usize>,
    /// The names of the files that are called otherwise than their blocks.
    pub names: BTreeMap<usize, String>,
    /// The `--column` options for the names of files and folders.
    pub columns: Vec<String>,
}

/// A title as the name of a file on any system.
fn file_name(title: &str) -> String {
    let title =
        title.replace(": ", " – ").replace(|sign: char| sign.is_control() || "/\\:*?\"<>|[]".contains(sign), " ");
    let name: String = title.split_whitespace().collect::<Vec<_>>().join(" ").chars().take(MAX_NAME).collect();
    name.trim_matches(['.', ' ']).to_owned()
}

/// These names, with a number in place of each that is empty and behind each that stands twice.
pub(crate) fn distinct<'n>(names: impl Iterator<Item = &'n str>) -> Vec<String> {
    let (names, mut taken): (Vec<String>, _) = (names.map(file_name).collect(), BTreeSet::new());
    let own = |(mut name, number): (String, usize)| {
        while name.is_empty() || !taken.insert(name.to_lowercase()) {
            name = if name.is_empty() { number.to_string() } else { format!("{name} ({number})") };
        }
        name
    };
    names.into_iter().zip(1..).map(own).collect()
}

impl Sheets<'_> {
    /// The files of the first round and of the second, each with its text. They lie below the path of their original, so
    /// that a message names both.
    fn files(&self, arrangement: &Arrangement) -> [Vec<(PathBuf, String)>; 2] {
        let mut rounds = [Vec::new(), Vec::new()];
        let (sheets, blocks): (Vec<_>, Vec<_>) =
            self.runoff.iter().flat_map(|sheet| sheet.blocks.iter().map(move |block| (sheet, block))).unzip();
        let names = distinct(labels(&blocks, &by_titles(&blocks, &self.request.choices)).iter().map(String::as_str));
        let runoff: Vec<_> =
            sheets.into_iter().zip(blocks).zip(names).map(|((sheet, block), name)| (sheet, block, name)).collect();
        for (at, (sheet, block, label)) in self.blocks.iter().chain(&runoff).enumerate() {
            let folder = Path::join(&sheet.path, arrangement.folders.get(&at).map_or("", String::as_str));
            let path = folder.join(format!("{}.csv", arrangement.names.get(&at).unwrap_or(label)));
            rounds[usize::from(arrangement.runoff.contains(&at))].push((path, block.text(sheet.delimiter)));
        }
        let whole = |sheet: &Sheet, folder: &str| {
            (Path::join(&sheet.path, folder).join(file_name(&sheet.label()) + ".csv"), sheet.copy())
        };
        rounds[0].extend(self.others.iter().map(|sheet| whole(sheet, "")));
        for sheet in self.runoff.iter().filter(|sheet| sheet.blocks.is_empty()) {
            let has_both = self.others.iter().any(|other| (&other.path, &other.name) == (&sheet.path, &sheet.name));
            rounds[1].push(whole(sheet, if has_both { "runoff" } else { "" }));
        }
        rounds
    }

    /// Plans the blocks in this `arrangement`.
    pub(super) fn plan(&self, arrangement: &Arrangement) -> Result<Plan, TallyError> {
        let (request, files) = (self.request, self.files(arrangement));
        let held = files.iter().flatten();
        let store = held.fold(request.store.clone(), |store, (path, text)| store.with(path, text.clone().into_bytes()));
        let [paths, second_round]: [Vec<InputPath>; 2] =
            files.each_ref().map(|files| files.iter().map(|(path, _)| store.at(path)).collect());
        let hints = &Hints { second_round, ..request.hints.clone() };
        let mut inner = Request { paths: &paths, store, hints, filters: &self.filters, ..request.clone() };
        inner.choices.columns = [&self.columns[..], &arrangement.columns].concat();
        inner.open_as_plain_text();
        let mut plan = self.routes.plan(&inner)?;

        let texts: BTreeMap<PathBuf, String> = files.into_iter().flatten().collect();
        let copies = plan.draft.files.extract_if(.., |(path, _)| texts.contains_key(path));
        plan.copies.extend(copies.map(|(path, name)| (name, texts[&path].clone())));
        (plan.groups, plan.form_groups) = (None, None);
        self.with_originals(plan)
    }

    /// Adds the originals to a `plan` of their blocks, with all that only they show.
    fn with_originals(&self, mut plan: Plan) -> Result<Plan, TallyError> {
        let sheets = || self.all.iter().chain(self.runoff);
        let guessed =
            sheets().filter_map(|sheet| sheet.encoding.as_ref()).filter(|_| self.request.choices.encoding.is_none());
        let encodings: BTreeSet<&String> = guessed.collect();
        let state = |encoding| Answer::new([Argument::new("encoding", encoding)], say!("the letters are not UTF-8"));
        plan.reading.unsettled.extend(encodings.iter().map(state));
        let mut election = Election::new(plan, self.request)?;
        for (path, sha256) in sheets().map(|sheet| (&sheet.path, &sheet.sha256)).collect::<BTreeSet<_>>() {
            election.add_original(path, sha256)?;
        }
        if !self.blocks.is_empty() {
            let names = self.names();
            election.assume(sanitized(&say!("the ballots stand in blocks, which are counted from copies: {names}")))?;
        }
        let encodings = encodings.iter().map(|encoding| say!("the letters are read as {encoding}; check the names"));
        for assumed in encodings.chain(self.left_out.clone()) {
            election.assume(assumed)?;
        }
        for sheet in sheets() {
            sheet.unseen.iter().for_each(|hidden| {
                election.remark(Check::WorkbookContent, in_sheet(&sheet.label(), hidden.clone()).into());
            });
        }
        election.finished()
    }
}
