//! The protocol of one station in one contest: its papers, and who read what on them.

use std::collections::BTreeSet;

use jiff::civil::Date;
use saylau_tally::text::Id;

use super::definition::Figures;

/// All that happened to a sheet. Its state is computed from this and stored nowhere.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sheet {
    /// The papers that came, the latest last; only that one counts.
    pub papers: Vec<Paper>,
}

/// A signed protocol on paper.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Paper {
    /// Who received it, and on which day.
    pub received: (Id, Date),
    /// Why it came after another one; empty where nobody had to say it.
    pub reason: String,
    /// Who read what, at most three.
    pub readings: Vec<Reading>,
    /// What the station's commission was asked for when the paper went back.
    pub sent_back: Option<String>,
}

/// What one person read on a paper.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reading {
    /// The reader.
    pub by: Id,
    /// The figures; in a third reading only the lines that the first two have differently.
    pub figures: Figures,
}

/// Where a sheet stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum State {
    /// No paper has come.
    Awaited,
    /// A paper is here, and nobody has typed it.
    Arrived,
    /// One person has typed it.
    TypedOnce,
    /// Two people read something different.
    Differs,
    /// Each line was typed alike by two people.
    Counted,
    /// The paper went back to its station.
    SentBack,
}

impl State {
    /// Returns `true` if a paper is here but is not counted until somebody types it.
    pub fn awaits_entry(self) -> bool {
        matches!(self, Self::Arrived | Self::TypedOnce | Self::Differs)
    }

    /// The name in words.
    pub fn name(self) -> &'static str {
        match self {
            Self::Awaited => "awaited",
            Self::Arrived => "arrived",
            Self::TypedOnce => "typed-once",
            Self::Differs => "differs",
            Self::Counted => "counted",
            Self::SentBack => "sent-back",
        }
    }
}

impl Sheet {
    /// Where it stands.
    pub fn state(&self) -> State {
        match self.papers.last() {
            None => State::Awaited,
            Some(paper) if paper.sent_back.is_some() => State::SentBack,
            Some(paper) if paper.is_agreed() => State::Counted,
            Some(paper) => match paper.readings.len() {
                0 => State::Arrived,
                1 => State::TypedOnce,
                _ => State::Differs,
            },
        }
    }

    /// The figures, once they are counted.
    pub fn counted(&self) -> Option<Figures> {
        self.papers.last().filter(|paper| paper.sent_back.is_none())?.agreed()
    }
}

impl Paper {
    /// Whether somebody has read it.
    pub fn was_read_by(&self, person: &Id) -> bool {
        self.readings.iter().any(|reading| reading.by == *person)
    }

    /// The lines that the first two readings have differently.
    pub fn differing(&self) -> BTreeSet<String> {
        let [first, second, ..] = self.readings.as_slice() else { return BTreeSet::new() };
        let (first, second) = (&first.figures, &second.figures);
        // Nearly all are alike, and hundreds of them are looked at for each page.
        if first == second {
            return BTreeSet::new();
        }
        first.keys().chain(second.keys()).filter(|line| first.get(*line) != second.get(*line)).cloned().collect()
    }

    /// Whether each line was typed alike by two people.
    fn is_agreed(&self) -> bool {
        self.readings.len() > 1 && (self.differing().is_empty() || self.agreed().is_some())
    }

    /// The figures, where each line was typed alike by two people.
    pub fn agreed(&self) -> Option<Figures> {
        let [first, second, rest @ ..] = self.readings.as_slice() else { return None };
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
