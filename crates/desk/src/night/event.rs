//! Actions, and the events that record them in the log.

use std::fmt;

use jiff::civil::{Date, DateTime};
use saylau_tally::outcome::{DecisionKind, QuestionKind};
use saylau_tally::text::{Id, Text};
use serde::{Deserialize, Serialize};

use super::definition::{Definition, Figures, SheetId, Station};
use super::runoff::Runoff;

/// An action that was performed. Events are immutable.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Event {
    /// The local time.
    pub at: DateTime,
    /// The person who acted.
    pub by: Id,
    /// The action.
    #[serde(rename = "deed")]
    pub action: Action,
}

/// The day on which a lot was drawn or a ruling was given.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum DecisionDay {
    /// The day of the log entry. Only logs of releases up to 0.6 have this, and their results state that day.
    #[default]
    OfEntry,
    /// The day that was typed in.
    Stated(Date),
    /// No day was typed in.
    NotStated,
}

impl DecisionDay {
    #[expect(clippy::trivially_copy_pass_by_ref, reason = "serde requires this signature")]
    fn is_of_entry(&self) -> bool {
        *self == Self::OfEntry
    }
}

/// Identifies the ruling of a commission or a court.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Ruling {
    /// The commission or court.
    pub body: String,
    /// The number of the ruling, without `№`.
    pub number: String,
}

impl fmt::Display for Ruling {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}, № {}", self.body, self.number)
    }
}

/// Something that a person does at the desk. The serialised names are stored in logs and must not change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Action {
    /// Sets up the election. Until a paper arrives, it can be repeated to replace the setup.
    #[serde(rename = "begin")]
    SetUp {
        /// The election and its stations.
        definition: Box<Definition>,
        /// The people, including the chair.
        people: Vec<Person>,
    },
    /// Adds a person.
    #[serde(rename = "invite")]
    AddPerson(Person),
    /// Records that a station's papers have arrived.
    Receive {
        /// The station.
        station: Id,
        /// The contests whose protocols arrived.
        contests: Vec<Id>,
        /// The reason for a replacement. Empty for a first paper, and after one was sent back.
        reason: String,
    },
    /// Records one person's entry of a sheet.
    #[serde(rename = "read")]
    Enter {
        /// The sheet.
        sheet: SheetId,
        /// The number of the sheet's paper, starting at 1.
        paper: usize,
        /// The figures. A third entry has only the lines on which the first two differ.
        figures: Figures,
    },
    /// Returns a paper to its station.
    SendBack {
        /// The sheet.
        sheet: SheetId,
        /// What the station's commission must do.
        reason: String,
    },
    /// Accepts a blocking finding about a sheet.
    Accept {
        /// The sheet.
        sheet: SheetId,
        /// The code of the finding, such as `station-missing`.
        code: String,
        /// The reason.
        reason: String,
    },
    /// Decides to certify without protocols that have not arrived.
    #[serde(rename = "go-without")]
    AcceptMissing {
        /// The sheets.
        sheets: Vec<SheetId>,
        /// The reason.
        reason: String,
    },
    /// Accepts a blocking finding that is not about a single protocol, such as a constituency without stations.
    #[serde(rename = "accept-found")]
    AcceptFinding {
        /// The code of the finding.
        code: String,
        /// The contest of the finding.
        contest: Option<Id>,
        /// The station of the finding.
        station: Option<Id>,
        /// The reason.
        reason: String,
    },
    /// Answers a question of the count about the names or the figures: they are right as entered.
    Dismiss {
        /// The entry of `confirmed` in `election.toml` that dismisses the question.
        entry: String,
        /// The question.
        question: Text,
    },
    /// Adds stations to the register.
    #[serde(rename = "enlist")]
    AddStations {
        /// The stations.
        stations: Vec<Station>,
    },
    /// Removes a station that was added by mistake.
    #[serde(rename = "strike")]
    RemoveStation {
        /// The station.
        station: Id,
        /// The reason.
        reason: String,
    },
    /// Records a lot or a ruling.
    Decide {
        /// The contest.
        contest: Id,
        /// The constituency.
        constituency: Id,
        /// The kind of question.
        question: QuestionKind,
        /// The options to choose from.
        among: Vec<Id>,
        /// The chosen options.
        chosen: Vec<Id>,
        /// Whether it is a lot or a ruling.
        by: DecisionKind,
        /// The day of the lot or the ruling.
        #[serde(default, skip_serializing_if = "DecisionDay::is_of_entry")]
        day: DecisionDay,
        /// `None` for a lot, and in logs of releases up to 0.6.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        ruling: Option<Ruling>,
    },
    /// Closes data entry.
    Close,
    /// Reopens data entry.
    Reopen {
        /// The reason.
        reason: String,
    },
    /// Records that a result was written.
    Certify {
        /// The SHA-256 digest of its record, in hexadecimal.
        record: String,
    },
    /// Starts the runoffs that the last result calls for, and opens data entry.
    StartRunoff {
        /// The day of voting.
        date: Date,
        /// One runoff for each contest that needs it.
        runoffs: Vec<Runoff>,
    },
    /// Proposes to correct a certified figure.
    Correct(Correction),
    /// Confirms a pending correction that somebody else proposed.
    Confirm(Correction),
    /// Withdraws a pending correction of one's own.
    Withdraw(Correction),
    /// Rejects a pending correction that somebody else proposed.
    Reject {
        /// The correction.
        correction: Correction,
        /// The reason.
        reason: String,
    },
}

/// A change to a certified figure.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Correction {
    /// The sheet.
    pub sheet: SheetId,
    /// The ID of the line.
    pub line: String,
    /// The current figure, or `None` for an account that was not reported.
    pub old: Option<u64>,
    /// The correct figure.
    pub new: Option<u64>,
    /// The reason and the supporting document.
    pub reason: String,
}

impl Correction {
    /// Returns `figures` with the correction applied.
    pub fn applied_to(&self, mut figures: Figures) -> Figures {
        match self.new {
            Some(new) => figures.insert(self.line.clone(), new),
            None => figures.remove(&self.line),
        };
        figures
    }
}

/// A user of the desk.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Person {
    /// The ID used in the log.
    pub id: Id,
    /// The name.
    pub name: String,
    /// The role.
    pub role: Role,
}

/// A level of permission. Each role includes the preceding ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Role {
    /// Receives papers and types them.
    Typist,
    /// Sends papers back, proposes corrections and reviews those of the chair.
    Secretary,
    /// Acts for the commission: accepts findings, closes data entry, certifies and reviews corrections.
    Chair,
}

impl Role {
    /// All roles, in ascending order.
    pub const ALL: [Self; 3] = [Self::Typist, Self::Secretary, Self::Chair];

    /// Returns the name used in logs and forms.
    pub fn name(self) -> &'static str {
        match self {
            Self::Typist => "typist",
            Self::Secretary => "secretary",
            Self::Chair => "chair",
        }
    }
}
