//! A file that a command writes replaces only an earlier one of its kind, so that a mistyped name costs nobody their ballots.

use std::fs::File;
use std::io::Read;
use std::path::Path;

use saylau_rehearsal::sample::Sample;
use saylau_tally::message::say;

use crate::exit::Failure;
use saylau_job::paths::cannot;

/// A kind of file that this program writes.
#[derive(Clone, Copy)]
pub(crate) enum OwnOutput {
    Calendar,
    MadeUpBallots,
    Page,
    Proof,
    Protocol,
}

/// So much of a file tells its kind. A PDF names its maker at its end.
const ENOUGH: u64 = 32 << 20;

impl OwnOutput {
    /// Refuses where `path` is a file with anything else in it.
    pub(crate) fn may_replace(self, path: &Path) -> Result<(), Failure> {
        if !path.metadata().is_ok_and(|there| there.is_file() && there.len() > 0) {
            return Ok(());
        }
        let mut bytes = Vec::new();
        File::open(path)
            .and_then(|file| file.take(ENOUGH).read_to_end(&mut bytes))
            .map_err(|error| cannot(&say!("read"), path, &error))?;
        if self.is(&String::from_utf8_lossy(&bytes)) {
            return Ok(());
        }
        Err(say!(
            "{} exists already and was not written by this command; name another file, or move that one away",
            path.display()
        )
        .into())
    }

    fn is(self, text: &str) -> bool {
        let is_page_with = |mark: &str| text.starts_with("<!doctype html>\n<html lang=") && text.contains(mark);
        match self {
            Self::Calendar => text.contains("PRODID:-//Saylau//"),
            Self::MadeUpBallots => are_made_up(text),
            Self::Page => is_page_with("content=\"default-src &#39;none&#39;; style-src &#39;sha256-"),
            Self::Proof => text.starts_with('{') && text.contains("\"saylau-proof-"),
            Self::Protocol => {
                is_page_with("<style>\n@page { size: A4; margin:")
                    || (text.starts_with("%PDF") && text.contains("saylau"))
            }
        }
    }
}

/// Whether the first rows have the stations and the choices that `bench` makes up.
fn are_made_up(text: &str) -> bool {
    let plan = Sample::default().plan(false, false);
    let papers = plan.contests.iter().flat_map(|contest| &contest.ballots);
    let choices: Vec<&str> = papers.flat_map(|paper| &paper.spellings).map(|(choice, _)| choice.as_str()).collect();
    let is_station = |cell: &str| cell.replace(|letter: char| letter.is_ascii_digit(), "0") == "00-0000";
    let is_row = |line: &str| {
        let mut cells = line.split(',').map(|cell| cell.trim_matches('"'));
        let choice = cells.next_back().and_then(|cell| cell.split(" candidate ").next());
        choice.is_some_and(|choice| choices.contains(&choice)) && cells.any(is_station)
    };
    let mut lines = text.lines();
    lines.next().is_some_and(|header| header.contains("station_id,") && header.ends_with(",choice"))
        && lines.take(1000).all(is_row)
}
