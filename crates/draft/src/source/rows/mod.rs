//! What the rows around ballots look like, which the search for a header needs to know.

pub mod above;
pub mod looks;
pub mod signatures;

use crate::words::choices::is_sentence;

/// The fewest rows that show what ballots look like.
pub const MIN_BALLOTS: usize = 8;

pub type Row = Vec<String>;

/// A row that is no ballot or may be none.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Stray {
    /// A column, and the row's cell there. No ballot has that cell, unless the row is doubtful.
    pub column: usize,
    pub label: String,
    pub kind: Kind,
    /// Why the ballots below it may be those of another vote.
    pub divides: Option<Division>,
    pub row: Row,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// It is left out, and the result does not quote it: it names one who signed or was absent, or a ruling on a voter.
    Signature,
    /// It is left out, and the result names it unless it is a sentence.
    Remark,
    /// It is left out with a warning, since an odd ballot could look so.
    Unlikely,
    /// It counts, with a warning.
    Doubtful,
    /// It counts, as the user asked.
    Confirmed,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Division {
    /// The row is named as a round, an office, a constituency or a question.
    Named,
    /// The ballots above and below it have no name in common.
    OwnNames,
}

impl Kind {
    pub fn is_left_out(self) -> bool {
        !matches!(self, Self::Doubtful | Self::Confirmed)
    }
}

impl Stray {
    /// One that sorts before all others with this label.
    pub fn first_with(column: usize, label: String) -> Self {
        Self { column, label, kind: Kind::Signature, divides: None, row: Row::new() }
    }

    pub fn is_left_out(&self) -> bool {
        self.kind.is_left_out()
    }

    /// Whether a result may quote its label. A sentence may tell of a voter.
    pub fn is_public(&self) -> bool {
        self.kind == Kind::Remark && !is_sentence(&self.label)
    }

    /// The same row where its label cannot leave it out, since ballots may have it too.
    #[must_use]
    pub fn counted(self) -> Self {
        if self.is_left_out() { Self { kind: Kind::Doubtful, ..self } } else { self }
    }
}
