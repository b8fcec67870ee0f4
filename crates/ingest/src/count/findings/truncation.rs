//! Warns if the last line of a ballot file may be truncated in a way that turns one choice into another.

use std::io::{BufRead, BufReader, Read, Seek, SeekFrom};
use std::sync::Arc;

use rayon::prelude::*;
use saylau_manifest::Layout;
use saylau_sources::folder::{Folder, ReadFile};
use saylau_sources::records::{Record, Records};
use saylau_tally::count::ContestCount;
use saylau_tally::election::Election;
use saylau_tally::finding::{Code, Finding, Place, Severity};
use saylau_tally::mapping::{Mapping, Meaning};

use crate::count::inputs::Inputs;
use crate::count::scope::Scope;

/// The number of bytes at the end of a file that are searched for the last line.
const TAIL_BYTES: u64 = 1 << 12;

/// The ballot files that were read, with the column mapping of each source file.
pub(crate) struct BallotFiles<'a> {
    pub folder: &'a Folder,
    pub inputs: &'a Inputs,
    pub files: &'a [ReadFile],
    pub mappings: &'a [Option<Arc<Mapping>>],
}

impl BallotFiles<'_> {
    /// Warns about each file whose last line has no terminator and ends in a prefix of another choice. Applies only
    /// in revision 2.
    pub(crate) fn check(&self, scope: &Scope, election: &Election, counts: &[ContestCount]) -> Vec<Finding> {
        if !scope.file.extra().flags.warns_of_cut_line {
            return Vec::new();
        }
        let source_files = (0..self.inputs.source_files.len()).into_par_iter();
        source_files.filter_map(|source_file| self.check_source_file(source_file, scope, election, counts)).collect()
    }

    fn check_source_file(
        &self,
        source_file_index: usize,
        scope: &Scope,
        election: &Election,
        counts: &[ContestCount],
    ) -> Option<Finding> {
        let (source_file, mapping) =
            (self.inputs.source_files[source_file_index], self.mappings[source_file_index].as_ref()?);
        let (source, file) = (&scope.settings.sources[source_file.source], &self.files[source_file.file]);
        // A truncated archive or workbook fails to open, so only plain files need this check.
        let (Layout::Choice { choices, .. }, None) = (&source.layout, &file.read_as) else { return None };
        let path = self.inputs.path(source_file_index);
        let mut text = self.folder.input(path).ok()?.open().ok()?;
        let row = unterminated_row(&mut text, file.length, source.opening.delimiter)?;
        let column = |meaning| usize::try_from(mapping.columns.get(&meaning)?.last()?.position?).ok();
        let cell = |position: usize| Some(str::from_utf8(row.get(position - 1)?).ok()?.trim());
        let choice = cell(column(Meaning::Choice).filter(|position| *position == row.len())?)?;

        let is_relevant = |id| mapping.contest.as_ref().is_none_or(|contest| contest == id);
        let papers = election
            .contests
            .iter()
            .filter(|contest| is_relevant(&contest.id))
            .flat_map(|contest| &contest.constituencies);
        let options = papers.flat_map(|paper| &paper.options).map(|option| option.id.as_str());
        let mut spellings = choices.keys().map(String::as_str).chain(options);
        spellings.find(|other| other.len() > choice.len() && other.starts_with(choice))?;

        text.rewind().ok()?;
        let line = BufReader::new(text).split(b'\n').map_while(Result::ok).count() as u64;
        let place = Place { file: path.to_owned(), line, column: None };
        let finding = Finding::new(Code::LastLineUnfinished, Severity::Warning).at(place);
        let name = column(Meaning::Station).and_then(cell);
        let mut stations = counts
            .iter()
            .filter(|count| is_relevant(&count.contest))
            .flat_map(|count| count.stations.iter().map(|station| (&count.contest, &station.station)));
        Some(match stations.find(|(_, station)| Some(station.as_str()) == name) {
            Some((contest, station)) => finding.about(contest).station(station),
            None => finding,
        })
    }
}

/// Returns the last row of a text of `length` bytes, if it has no line terminator and is not the first line.
fn unterminated_row(text: &mut (impl Read + Seek), length: u64, delimiter: u8) -> Option<Record> {
    let mut tail = Vec::new();
    text.seek(SeekFrom::Start(length.saturating_sub(TAIL_BYTES))).ok()?;
    text.read_to_end(&mut tail).ok()?;
    let start = tail.iter().rposition(|byte| matches!(byte, b'\n' | b'\r'))? + 1;
    let mut row = Record::default();
    Records::new(&tail[start..], delimiter, 1).next(&mut row)?;
    // A closing quote shows that the cell is complete.
    (tail.last() != Some(&b'"')).then_some(row)
}
