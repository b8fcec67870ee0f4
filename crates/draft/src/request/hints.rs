//! The facts of an election that its files of votes lack.

use jiff::civil::Date;
use saylau_columns::words::key;
use saylau_sheets::form::Keep;
use saylau_sheets::input::InputPath;
use saylau_tally::ThresholdIn;

use super::choices::DraftKind;
use crate::words::choices::role;
use crate::words::whole_number;

/// The name of write-ins that are counted under the law.
const OTHER_CANDIDATES: &str = "Other candidates";

/// What the user says about an election, beyond its kind and the columns of its files.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Hints {
    /// The files of the second round.
    pub second_round: Vec<InputPath>,
    /// The date of the second round.
    pub second_date: Option<Date>,
    /// Whether the main input files are themselves a second round.
    pub is_runoff: bool,
    /// The candidates who withdrew between the rounds.
    pub withdrawn: Vec<String>,
    /// How many electors were present at a sitting.
    pub present: Option<u64>,
    /// The number of eligible voters, or a table of them.
    pub voters: Option<Voters>,
    /// The path of the table of candidates.
    pub candidates: Option<InputPath>,
    /// Values that mark a spoilt ballot.
    pub invalid: Vec<String>,
    /// Alternative spellings, as pairs of a spelling and the name it stands for.
    pub same: Vec<(String, String)>,
    /// Whether the question of a referendum amends the Constitution.
    pub amends_constitution: Option<bool>,
    /// Which ballot counts if a voter cast several.
    pub keep: Option<Keep>,
    /// The names that stand for lists or candidates that are not named.
    pub others: Vec<String>,
    /// Where thresholds are measured.
    pub threshold_in: Option<ThresholdIn>,
    /// The lists with a threshold of their own, each with its share as `--threshold` takes it.
    pub list_thresholds: Vec<(String, String)>,
}

/// How the user gives the number of eligible voters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Voters {
    /// The number of voters in the only constituency.
    Number(u64),
    /// A table by station, constituency or region, or with a row for each voter.
    Table(InputPath),
}

impl Voters {
    /// Parses a number of voters, ignoring spaces between the digits and a trailing `.0`.
    pub fn number(text: &str) -> Option<u64> {
        whole_number(text)
    }
}

impl Hints {
    pub fn table_of_voters(&self) -> Option<&InputPath> {
        if let Some(Voters::Table(path)) = &self.voters { Some(path) } else { None }
    }

    /// Whether `--invalid` names this `word`.
    pub fn is_invalid(&self, word: &str) -> bool {
        self.invalid.iter().any(|own| own == word)
    }

    /// Whether `--same` or `--others` says what a name means.
    pub fn explains(&self, name: &str) -> bool {
        self.same.iter().any(|(written, _)| key(written) == key(name)) || self.is_others(name)
    }

    pub fn is_others(&self, name: &str) -> bool {
        self.others.iter().any(|others| key(others) == key(name))
    }

    /// Gives write-ins that `--others` names an ordinary name, under a law whose ballot papers have no line for them.
    #[must_use]
    pub fn with_write_ins_renamed(&self, kind: DraftKind) -> Self {
        let mut hints = self.clone();
        for name in hints.others.iter_mut().filter(|name| kind != DraftKind::Custom && role(name) == Some("write-in")) {
            let written = std::mem::replace(name, OTHER_CANDIDATES.to_owned());
            hints.same.push((written, name.clone()));
        }
        hints
    }

    /// The name that `--same` gives to a choice. Another name for it holds whatever its case and spacing.
    pub fn renamed(&self, choice: &str) -> Option<&str> {
        let is_alike = |name: &str| name.to_lowercase().split_whitespace().eq(choice.to_lowercase().split_whitespace());
        let exact = self.same.iter().find(|(written, _)| written.trim() == choice);
        let alike = || self.same.iter().find(|(written, meant)| is_alike(written) && !is_alike(meant));
        exact.or_else(alike).map(|(_, meant)| meant.as_str())
    }

    /// What `--same` makes of a title. A number is left alone: it may be the code of a candidate too.
    pub fn meant<'h>(&'h self, title: &'h str) -> &'h str {
        let said = self.same.iter().find(|(written, _)| key(written) == key(title) && title.parse::<u64>().is_err());
        said.map_or(title, |(_, meant)| meant)
    }

    /// The paths of the table of candidates and the table of voters, where given.
    pub fn tables(&self) -> impl Iterator<Item = InputPath> {
        self.candidates.iter().chain(self.table_of_voters()).cloned()
    }

    /// Whether any hint has to be written into `election.toml` after the count: all but `invalid`, `same` and `keep`
    /// do.
    pub fn amend(&self) -> bool {
        *self != Self { invalid: self.invalid.clone(), same: self.same.clone(), keep: self.keep, ..Self::default() }
    }
}
