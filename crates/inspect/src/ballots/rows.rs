//! Looks at the rows of ballot files one by one, for the checks that their groups cannot answer.

use saylau_ingest::grouped::Grouped;
use saylau_sheets::blocks::Blocks;
use saylau_sheets::error::Error;
use saylau_sheets::opening::explain;
use saylau_sheets::records::{Record, Records};
use saylau_tally::message::say;

use super::BallotSet;
use crate::draft::options::visible;
use crate::ledger::Ledger;
use crate::questions::stray_quote;
use crate::{InspectOptions, open};

const BLOCK_BYTES: usize = 1 << 20;

impl BallotSet {
    /// Calls `take` with the line, the cells and the text of every row below the header of one file.
    pub(super) fn each_row(
        &self,
        file: usize,
        look: &InspectOptions,
        mut take: impl FnMut(u64, &Record, &[u8]),
    ) -> Result<(), Error> {
        let (path, dialect) = (&self.files.paths[file], &self.files.dialects[file]);
        let name = path.display().to_string();
        let opened =
            path.stream(&name, &open::wanted(&name, &InspectOptions { sheet: dialect.sheet.as_deref(), ..*look })?)?;
        opened.stamp.forgo();
        let (mut blocks, mut block, mut record) =
            (Blocks::new(opened.text, dialect.delimiter), Vec::new(), Record::default());
        let (mut line, mut above) = (1, dialect.titles + u64::from(dialect.has_header));
        loop {
            blocks.read(&mut block, BLOCK_BYTES).map_err(|error| explain(&name, error))?;
            if block.is_empty() {
                return Ok(());
            }
            let mut records = Records::new(&block, dialect.delimiter, line);
            while let Some(place) = records.next(&mut record) {
                if above == 0 {
                    take(place.line, &record, &block[place.start..place.end]);
                }
                above = above.saturating_sub(1);
            }
            line = records.line();
        }
    }

    /// Explains the lines of plain ballots that begin no row. Fails if a pair of stray quotes has swallowed them, and
    /// warns of empty ones in a file of one column, where a blank ballot looks the same.
    pub(super) fn check_lines(
        &self,
        grouped: &Grouped,
        look: &InspectOptions,
        ledger: &mut Ledger,
    ) -> Result<(), Error> {
        let mut rows = vec![0; grouped.files.len()];
        self.table.inputs.iter().zip(&self.table.rows).for_each(|(input, more)| rows[*input as usize] += more);
        for (file, input) in self.files.inputs.clone().enumerate() {
            let (path, grouping) = (&self.files.paths[file], &grouped.files[input].grouping);
            let fill_the_lines = |rows: u64| grouped.groups.line_ends(input) <= rows + grouping.header_rows;
            let with_skipped = || grouped.groups.of(input).0.iter().map(|group| group.rows).sum();
            // A short file is read in any case: without its last line end, it could hide one line.
            if !self.files.is_whole && (fill_the_lines(rows[input]) || fill_the_lines(with_skipped())) {
                continue;
            }
            let (mut swallowing, mut next, mut empty) = (None, None, 0);
            self.each_row(file, look, |line, record, text| {
                let ends = memchr::memchr_iter(b'\n', text).count() as u64;
                if ends > 0 && !record.is_open() && record.swallows_rows(text, grouping.delimiter) {
                    swallowing.get_or_insert(line);
                }
                empty += line.saturating_sub(next.replace(line + ends + 1).unwrap_or(line));
            })?;
            if let Some(line) = swallowing {
                return Err(stray_quote(path, line));
            }
            if grouping.width == 1 && empty > 0 {
                let name = visible(&path.file_name().unwrap_or_default().to_string_lossy());
                ledger.warn(say!("the empty lines of {name} are not counted ({empty}); if they are blank ballots, write “blank” in each"));
            }
        }
        Ok(())
    }
}
