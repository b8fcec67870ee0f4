//! What people do on the evening. What was allowed is an event, and the log is nothing but events.

use jiff::civil::{Date, DateTime};
use saylau_tally::outcome::{DecisionKind, QuestionKind};
use saylau_tally::text::Id;
use serde::{Deserialize, Serialize};

use super::definition::{Definition, Figures, SheetId, Station};

/// Something that happened, never changed and never taken back.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Event {
    /// When, by the clock of the laptop.
    pub at: DateTime,
    /// Who did it.
    pub by: Id,
    /// What was done.
    pub deed: Deed,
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

/// What can be done.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Deed {
    /// The chair begins the evening with this election and these people; another beginning, before a paper has come, takes this one back.
    Begin {
        /// What is voted on, and where.
        definition: Box<Definition>,
        /// The people, the chair among them.
        people: Vec<Person>,
    },
    /// Somebody more comes to the desk.
    Invite(Person),
    /// A station's papers are here.
    Receive {
        /// The station.
        station: Id,
        /// The contests whose protocols came.
        contests: Vec<Id>,
        /// Why there is another paper; empty for the first, and for one that was sent for.
        reason: String,
    },
    /// Somebody typed a sheet from the paper.
    Read {
        /// The sheet.
        sheet: SheetId,
        /// From which paper, 1 for the first of the sheet.
        paper: usize,
        /// What was read; in a third reading only the lines that the first two have differently.
        figures: Figures,
    },
    /// A paper goes back to its station.
    SendBack {
        /// The sheet.
        sheet: SheetId,
        /// What the station's commission is asked for.
        reason: String,
    },
    /// The commission looked at what stands in the way and goes on.
    Accept {
        /// The sheet.
        sheet: SheetId,
        /// The code of the finding, `station-missing` for a protocol that nobody waits for any more.
        code: String,
        /// Why.
        reason: String,
    },
    /// The commission decides without protocols that have not come.
    GoWithout {
        /// The sheets.
        sheets: Vec<SheetId>,
        /// Why.
        reason: String,
    },
    /// The commission accepts what stands against a result though every protocol is sound: a constituency without a station, say.
    AcceptFound {
        /// The code of the finding.
        code: String,
        /// The contest it is about.
        contest: Option<Id>,
        /// The station it is about.
        station: Option<Id>,
        /// Why.
        reason: String,
    },
    /// Stations that the register lacked are added to it.
    Enlist {
        /// The stations.
        stations: Vec<Station>,
    },
    /// A station that was added by mistake is taken off the register again.
    Strike {
        /// The station.
        station: Id,
        /// Why.
        reason: String,
    },
    /// The law asked a question, and this is the answer: a lot was drawn, say.
    Decide {
        /// The contest.
        contest: Id,
        /// The constituency.
        constituency: Id,
        /// What was asked.
        question: QuestionKind,
        /// Those it was about.
        among: Vec<Id>,
        /// Those who were chosen.
        chosen: Vec<Id>,
        /// Who chose: the lot, or somebody who ruled.
        by: DecisionKind,
        /// The day of the lot or the ruling.
        #[serde(default, skip_serializing_if = "DecisionDay::is_of_entry")]
        day: DecisionDay,
    },
    /// No more papers and no more figures are taken.
    Close,
    /// They are taken again.
    Reopen {
        /// Why.
        reason: String,
    },
    /// A result was written.
    Certify {
        /// The SHA-256 digest of its record, in hexadecimal digits.
        record: String,
    },
    /// Somebody found that a certified figure is wrong.
    Correct(Correction),
    /// The chair confirms a correction that somebody else found.
    Confirm(Correction),
    /// The chair rejects a correction that waits.
    Reject {
        /// The correction.
        correction: Correction,
        /// Why.
        reason: String,
    },
}

/// A figure that was found to be wrong after the result was certified.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Correction {
    /// The sheet.
    pub sheet: SheetId,
    /// The line, by its name in files.
    pub line: String,
    /// What stands there; nothing for an account that was not reported.
    pub old: Option<u64>,
    /// What belongs there.
    pub new: Option<u64>,
    /// How it was found, and by which act.
    pub reason: String,
}

impl Correction {
    /// The figures with this one as it should be.
    pub fn applied_to(&self, mut figures: Figures) -> Figures {
        match self.new {
            Some(new) => figures.insert(self.line.clone(), new),
            None => figures.remove(&self.line),
        };
        figures
    }
}

/// Somebody at the desk.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Person {
    /// What the log calls them.
    pub id: Id,
    /// Their name.
    pub name: String,
    /// What they may do.
    pub role: Role,
}

/// What somebody may do; each may also do what those before may.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Role {
    /// Receives papers and types them.
    Typist,
    /// Sends papers back, and finds corrections.
    Secretary,
    /// Decides for the commission: accepts, closes, certifies, confirms.
    Chair,
}

impl Role {
    /// Every role.
    pub const ALL: [Self; 3] = [Self::Typist, Self::Secretary, Self::Chair];

    /// The name in the log and in words.
    pub fn name(self) -> &'static str {
        match self {
            Self::Typist => "typist",
            Self::Secretary => "secretary",
            Self::Chair => "chair",
        }
    }
}
