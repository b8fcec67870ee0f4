//! The protocol of one station in one contest, with its papers and their entries.

use std::collections::BTreeSet;

use jiff::civil::Date;
use saylau_tally::text::Id;

use super::definition::Figures;

/// The history of a sheet, from which its state is computed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sheet {
    /// The papers received, oldest first. Only the last one counts.
    pub papers: Vec<Paper>,
}

/// A signed protocol on paper.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Paper {
    /// The receiver and the date.
    pub received: (Id, Date),
    /// The reason for replacing the previous paper, or an empty string.
    pub reason: String,
    /// The entries, at most three.
    pub entries: Vec<Entry>,
    /// The lines on which three entries last differed, so that all entries were discarded.
    pub disputed: Vec<String>,
    /// The request to the station's commission, if the paper was sent back.
    pub sent_back: Option<String>,
}

/// The figures that one person typed from a paper.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The typist.
    pub by: Id,
    /// The figures. A third entry has only the lines on which the first two differ.
    pub figures: Figures,
}

/// The state of a sheet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum State {
    /// No paper has arrived.
    Awaited,
    /// A paper has arrived and has no entries.
    Arrived,
    /// One person has typed it.
    TypedOnce,
    /// Two entries differ.
    Differs,
    /// Two entries match on every line.
    Counted,
    /// The paper was returned to its station.
    SentBack,
}

impl State {
    /// Returns `true` if the station has yet to deliver a paper, or a new one.
    pub fn awaits_paper(self) -> bool {
        matches!(self, Self::Awaited | Self::SentBack)
    }

    /// Returns `true` if a paper has arrived but needs more entries to be counted.
    pub fn awaits_entry(self) -> bool {
        matches!(self, Self::Arrived | Self::TypedOnce | Self::Differs)
    }
}

impl Sheet {
    /// Returns the current state.
    pub fn state(&self) -> State {
        match self.papers.last() {
            None => State::Awaited,
            Some(paper) if paper.sent_back.is_some() => State::SentBack,
            Some(paper) if paper.is_agreed() => State::Counted,
            Some(paper) => match paper.entries.len() {
                0 => State::Arrived,
                1 => State::TypedOnce,
                _ => State::Differs,
            },
        }
    }

    /// Returns the figures, once they are counted.
    pub fn counted(&self) -> Option<Figures> {
        self.papers.last().filter(|paper| paper.sent_back.is_none())?.agreed()
    }
}

impl Paper {
    /// Adds an entry. If a third entry matches neither of the first two on some line, discards all three.
    pub(super) fn add(&mut self, entry: Entry) {
        self.entries.push(entry);
        if let [first, second, third] = self.entries.as_slice()
            && self.agreed().is_none()
        {
            let is_disputed =
                |line: &String| [first, second].iter().all(|other| other.figures.get(line) != third.figures.get(line));
            self.disputed = self.differing().into_iter().filter(is_disputed).collect();
            self.entries.clear();
        }
    }

    /// Returns `true` if this person has typed the paper.
    pub fn was_typed_by(&self, person: &Id) -> bool {
        self.entries.iter().any(|entry| entry.by == *person)
    }

    /// Returns the lines on which the first two entries differ.
    pub fn differing(&self) -> BTreeSet<String> {
        let [first, second, ..] = self.entries.as_slice() else { return BTreeSet::new() };
        let (first, second) = (&first.figures, &second.figures);
        // Fast path: most entries match, and each page checks hundreds of them.
        if first == second {
            return BTreeSet::new();
        }
        first.keys().chain(second.keys()).filter(|line| first.get(*line) != second.get(*line)).cloned().collect()
    }

    /// Returns `true` if two entries match on every line.
    fn is_agreed(&self) -> bool {
        self.entries.len() > 1 && (self.differing().is_empty() || self.agreed().is_some())
    }

    /// Returns the figures if two entries match on every line.
    pub fn agreed(&self) -> Option<Figures> {
        let [first, second, rest @ ..] = self.entries.as_slice() else { return None };
        let mut figures = first.figures.clone();
        for line in self.differing() {
            let third = rest.first()?.figures.get(&line);
            if third != first.figures.get(&line) && third != second.figures.get(&line) {
                return None;
            }
            match third {
                Some(figure) => figures.insert(line, *figure),
                None => figures.remove(&line),
            };
        }
        Some(figures)
    }
}
