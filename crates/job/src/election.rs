//! An election as a caller describes it: what is elected, when, and from which files.

use std::fmt;
use std::sync::Arc;

use jiff::civil::Date;
use saylau_ballots::Scanner;
use saylau_inspect::{DraftKind, Voters};
use saylau_tally::message::Message;

use crate::settings::Settings;
use crate::{Answer, ElectionResult, Error, Input, Reading};

/// An election to be certified. Its methods stand for the options of `saylau certify`, and nothing is read before [`certify`](Self::certify) or [`read`](Self::read).
#[derive(Clone, Default)]
#[must_use]
pub struct Election {
    pub(crate) settings: Settings,
    pub(crate) inputs: Vec<(Holds, Input)>,
    pub(crate) progress: Option<Arc<dyn Fn(u64) + Send + Sync>>,
    /// What is wrong with the first option that could not be taken.
    pub(crate) wrong: Option<Message>,
}

/// What an input holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Holds {
    Votes,
    SecondRound,
    Voters,
    Candidates,
    Controls,
    Corrections,
    Commission,
    LowerCommissions,
    Lists,
    /// What another input or an option names.
    Attachment,
}

impl Election {
    /// An election under the law in force on the day of voting. For a rule of your own, take `Kind::Custom` and add a [`rule`](Self::rule).
    pub fn new(kind: DraftKind, date: Date) -> Self {
        let mut election = Self::default();
        (election.settings.choices.kind, election.settings.choices.date) = (kind, Some(date));
        election
    }

    /// The election in a folder with an `election.toml`. A runoff, decisions, corrections and the commission may be added to it.
    pub fn stored(folder: Input) -> Self {
        let mut election = Self::default();
        election.settings.is_stored = true;
        election.ballots(folder)
    }

    /// Adds a file or a folder with the votes, as ballots, as totals or as the signed result of a lower commission.
    pub fn ballots(self, input: Input) -> Self {
        self.add(Holds::Votes, input)
    }

    /// Adds a file or a folder with the votes of the runoff.
    pub fn second_round(self, input: Input) -> Self {
        self.add(Holds::SecondRound, input)
    }

    /// Says on which day the runoff was held.
    pub fn second_date(mut self, date: Date) -> Self {
        self.settings.hints.second_date = Some(date);
        self
    }

    /// Says how many may vote.
    pub fn voters(mut self, number: u64) -> Self {
        self.inputs.retain(|(holds, _)| *holds != Holds::Voters);
        self.settings.hints.voters = Some(Voters::Number(number));
        self
    }

    /// Gives the voters of each station, constituency or region, or a roll with a row for each voter.
    pub fn voter_table(self, input: Input) -> Self {
        self.replace(Holds::Voters, input)
    }

    /// Gives the ballot paper: a table with a name in each row.
    pub fn candidates(self, input: Input) -> Self {
        self.replace(Holds::Candidates, input)
    }

    /// Gives a table of control figures by place, round and contest. For one of the whole election, use
    /// [`control_figure`](Self::control_figure).
    pub fn control_figures(self, input: Input) -> Self {
        self.add(Holds::Controls, input)
    }

    /// Gives a table of corrected figures.
    pub fn corrections(self, input: Input) -> Self {
        self.replace(Holds::Corrections, input)
    }

    /// Gives the table of the commission's members, with their roles and public keys.
    pub fn commission(self, input: Input) -> Self {
        self.replace(Holds::Commission, input)
    }

    /// Certifies only a part of the election, such as a district. The result has its figures, and elects nobody.
    pub fn part(self, name: &str) -> Self {
        self.option("part", name)
    }

    /// Adds a table of the lower commissions as they were published: part, name, role and key. Their signed results are
    /// then the [votes](Self::ballots), a folder each.
    pub fn lower_commissions(self, input: Input) -> Self {
        self.add(Holds::LowerCommissions, input)
    }

    /// Gives the candidates of the party lists: party, position, name, and `chosen` where the party chooses.
    pub fn lists(self, input: Input) -> Self {
        self.replace(Holds::Lists, input)
    }

    /// Adds a file that is named elsewhere: a public key in the table of the commission, or the value of an [option](Self::option).
    pub fn attach(self, input: Input) -> Self {
        self.add(Holds::Attachment, input)
    }

    /// Sets an option of `saylau certify` by its name without the dashes: `option("skip", "status=cancelled")`, `option("lot", "Fir")`.
    ///
    /// An option that the command takes several times adds up; any other keeps its last value. One that names a file means an [attached](Self::attach) one.
    /// A wrong name or value is an error of [`certify`](Self::certify). The options about printing and writing are not taken.
    pub fn option(mut self, name: &str, value: impl fmt::Display) -> Self {
        let taken = self.settings.set(name, &value.to_string());
        self.wrong = self.wrong.or(taken.err());
        self
    }

    /// Settles a question by one of its answers.
    pub fn answer(mut self, answer: &Answer) -> Self {
        self.wrong = self.wrong.or_else(|| answer.lacks_value());
        // An answer that names the law or a rule takes the place of the other.
        for (name, value) in answer.options() {
            match name {
                "kind" => self.settings.choices.rule = None,
                "rule" => self.settings.choices.kind = DraftKind::Custom,
                _ => {}
            }
            self = self.option(name, value);
        }
        self
    }

    /// Has `progress` called, from any thread, with the number of bytes read since the last call.
    pub fn progress(mut self, progress: impl Fn(u64) + Send + Sync + 'static) -> Self {
        self.progress = Some(Arc::new(progress));
        self
    }

    /// Reads the files and says how, without deciding anything.
    pub fn read(&self) -> Result<Reading, Error> {
        self.reading()
    }

    /// Counts the votes and applies the law. Nothing is written.
    ///
    /// # Errors
    /// Where an input cannot be read or leaves a question open, and where the result [cannot be certified](Error::is_undecided) and the option `provisional` is not set.
    pub fn certify(&self) -> Result<ElectionResult, Error> {
        self.count()?.into_result()
    }

    #[doc(hidden)]
    pub fn scanner(mut self, scanner: Scanner) -> Self {
        self.settings.scanner = scanner;
        self
    }

    fn add(mut self, holds: Holds, input: Input) -> Self {
        self.inputs.push((holds, input));
        self
    }

    fn replace(mut self, holds: Holds, input: Input) -> Self {
        self.inputs.retain(|(other, _)| *other != holds);
        self.add(holds, input)
    }
}

impl fmt::Debug for Election {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        let (kind, date) = (self.settings.choices.kind, self.settings.choices.date);
        formatter
            .debug_struct("Election")
            .field("kind", &kind)
            .field("date", &date)
            .field("inputs", &self.inputs)
            .finish_non_exhaustive()
    }
}
