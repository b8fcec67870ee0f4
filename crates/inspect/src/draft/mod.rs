//! Drafts an `election.toml` for files that have been read.
//!
//! What the files say is written out. What they cannot say, such as the day of voting, is left open in a commented line
//! and listed, so that nobody gets a result from a made-up value. What was only guessed has a comment that says so.

mod choices;
mod contests;
mod described;
pub(crate) mod options;
pub(crate) mod place;
pub(crate) mod reported;
pub(crate) mod seats;
mod write;

use std::path::PathBuf;

use jiff::civil::Date;
use saylau_sheets::input::{InputPath, Store};
use saylau_tally::message::{Message, ToMessage, say};
use saylau_tally::text::{Language, visible};

use crate::ask;

pub use self::choices::{DraftChoices, DraftKind, DraftRule};
pub(crate) use self::described::{TotalsLayout, headers, number_format, standing};
pub(crate) use self::write::{
    Ballots, Use, by_profile, from_ballots, from_blank_form, from_copy, from_sources, in_three_languages,
};

/// A drafted `election.toml`, and the names that its input files get in the election folder.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Draft {
    /// The text of `election.toml`.
    pub toml: String,
    /// The path of each input file, and its name in the election folder.
    pub files: Vec<(PathBuf, String)>,
    /// The name and text of a generated file, if a copy of the figures is counted instead of the original files.
    pub copy: Option<(String, String)>,
    /// The settings that the user must fill in before anything can be decided.
    pub open: Vec<Open>,
    /// The assumptions made; `toml` also has them as comments.
    pub assumed: Vec<Assumed>,
}

impl Draft {
    /// The files that a count needs, each with its name in the election's folder.
    pub(crate) fn inputs(&self, store: &Store) -> Vec<(InputPath, String)> {
        store.named(&self.files).into_iter().chain(self.copy.iter().map(|copy| in_memory_input(store, copy))).collect()
    }
}

/// Wraps a named text as an in-memory input file, and returns it with its name.
pub(crate) fn in_memory_input(store: &Store, (name, text): &(String, String)) -> (InputPath, String) {
    (store.with(name.as_ref(), text.clone().into_bytes()).at(name), name.clone())
}

/// An assumption made while reading the files, which the user should check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assumed {
    /// The message that states the assumption.
    pub why: Message,
    /// The cells that the assumption concerns; may be empty.
    pub about: String,
}

impl From<Message> for Assumed {
    fn from(why: Message) -> Self {
        Self { why, about: String::new() }
    }
}

impl Assumed {
    /// Formats the assumption as a capitalised sentence without a full stop.
    #[doc(hidden)]
    pub fn line(&self, language: Language) -> String {
        let mut letters = self.why.get(language).chars();
        let why: String = letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect();
        visible(&if self.about.is_empty() { why } else { format!("{why}: {}", self.about) }).into_owned()
    }

    /// Formats the assumption in all languages, as a TOML value.
    pub(crate) fn text(&self) -> String {
        in_three_languages(|language| format!("{}.", self.line(language).trim_end_matches('.')))
    }

    /// Formats the assumption as an `[[assumption]]` table.
    pub(crate) fn toml(&self) -> String {
        format!("[[assumption]]\ntext = {}\n", self.text())
    }
}

impl Draft {
    /// Appends the assumptions to the draft's text, so that the result repeats them.
    fn stating_assumptions(mut self) -> Self {
        for (at, assumed) in self.assumed.iter().enumerate() {
            if at == 0 {
                self.toml
                    .push_str("\n# The result repeats these assumptions. Take out each one that you have checked.\n");
            }
            self.toml.push_str(&assumed.toml());
        }
        self
    }

    /// Renames a file of the election folder from `name` to `to`, in both the text and the list of files.
    pub fn rename(&mut self, name: &str, to: &str) {
        let quoted = |text: &str| toml::Value::String(text.to_owned()).to_string();
        let lines = self.toml.lines().map(|line| match line.strip_prefix("file") {
            Some(_) => format!("{}\n", line.replace(&quoted(name), &quoted(to))),
            None => format!("{line}\n"),
        });
        self.toml = lines.collect();
        for (_, file) in self.files.iter_mut().filter(|(_, file)| file == name) {
            to.clone_into(file);
        }
    }
}

/// A setting that the files cannot supply, and that the draft leaves for the user.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Open {
    /// The day of voting.
    Date,
    /// The options on the ballot paper.
    Options,
    /// The column that names the polling station.
    Station,
    /// Whether all stations are of one constituency. No draft leaves this open: it assumes one.
    Constituency,
    /// The rule of a contest that no law known here decides.
    Rule,
    /// How many seats the rule fills.
    Seats,
    /// Which of the options are the answers yes and no.
    Answers,
    /// How many stations there are, where a file says only what share of them is counted.
    Stations,
}

impl Open {
    /// The setting's name in files and messages.
    pub fn name(self) -> &'static str {
        match self {
            Self::Date => "date",
            Self::Options => "options",
            Self::Station => "station",
            Self::Constituency => "constituency",
            Self::Rule => "rule",
            Self::Seats => "seats",
            Self::Answers => "answers",
            Self::Stations => "stations",
        }
    }
}

/// Why an `election.toml` cannot be drafted.
#[derive(Clone, Debug, PartialEq, Eq, ToMessage, thiserror::Error)]
#[non_exhaustive]
pub enum DraftError {
    /// Nothing in the files looks like ballots or protocols.
    #[error(
        "nothing here looks like results or ballots; `saylau inspect` shows what the files hold, and --column says where the votes are, as in --column station=1 --column option=5-9; of a workbook with several sheets name one with --sheet"
    )]
    NothingToCount,
    /// The file lists ballots, but not the votes on them.
    #[error("`{0}` lists ballots and holds no votes; name the file of their cast vote records")]
    NoVotes(String),
    /// The rows name candidates, but it is unclear which column holds their votes.
    #[error("`{file}` names those who stand, and nothing says which column holds their votes; name it: {columns}")]
    WhichVotes {
        /// The file.
        file: String,
        /// The suggested option for each possible column.
        columns: String,
    },
    /// The file can be read in several ways, or nothing says that its figures are votes.
    #[error("{file}: {question}{readings}")]
    Unclear {
        /// The file.
        file: String,
        /// The question for the user.
        question: Message,
        /// The possible answers, one per line, each with the option that selects it.
        readings: Message,
    },
    /// Several profiles describe the file.
    #[error("`{file}` has the columns of several profiles; say which one describes it: {profiles}")]
    Profiles {
        /// The file.
        file: String,
        /// The profiles, as they are named on the command line.
        profiles: String,
    },
    /// `--reading` gives a number that was not offered.
    #[error("`--reading {0}`: the question about this file has no such answer; leave the option out to see them")]
    NoReading(usize),
    /// The rows name candidates, but have no vote counts.
    #[error(
        "`{0}` has names and no numbers of votes; percentages cannot be added up, so use a file that has the votes"
    )]
    OnlyShares(String),
    /// A column that does not exist was named.
    #[error(
        "`--column {given}`: there is no column `{column}`; {meant}`saylau inspect` lists them with their positions"
    )]
    NoColumn {
        /// What was given.
        given: String,
        /// The column that does not exist.
        column: String,
        /// A "did you mean" suggestion with a trailing space; empty if no column comes close.
        meant: Message,
    },
    /// A number is the position of one column and the header of another.
    #[error(
        "`--column {given}`: column {position} may be meant, or column {headed}, which is headed so; write {position}-{position} or {headed}-{headed}"
    )]
    TwoColumns {
        /// What was given.
        given: String,
        /// The column with this position.
        position: usize,
        /// The column with this header.
        headed: usize,
    },
    /// A role that does not exist was named.
    #[error("`--column {given}`: expected ROLE=COLUMNS, such as station=1 or option=5-9; {meant}the roles are {roles}")]
    NoRole {
        /// What was given.
        given: String,
        /// A "did you mean" suggestion with a trailing space; empty if no role comes close.
        meant: Message,
        /// The valid roles.
        roles: String,
    },
    /// A contest that is not in the files was named.
    #[error("`--contest {given}`: the files have no such contest; they have {contests}")]
    NoContest {
        /// What was given.
        given: String,
        /// The contests that the files have.
        contests: String,
    },
    /// A contest was named, and the one in the files has no name.
    #[error("`--contest {0}`: the files hold only one vote, and it has no name; leave out --contest")]
    UnnamedContest(String),
    /// A file could not be read again.
    #[error("{0}")]
    File(Message),
    /// An option that applies only to ballots was given for files that are not read as ballots.
    #[error(
        "these files are not read as ballots with one choice a row, which the roles voter, weight, round and rank are for; if they are, name the column of the choice, as in --column choice=4; for a table of results, leave these options out"
    )]
    NoBallots,
    /// Standard input has no name and cannot be read twice.
    #[error("standard input cannot be copied into an election's folder; save it to a file first")]
    StandardInput,
    /// The files leave these questions open.
    #[doc(hidden)]
    #[error("{}", ask::shown(_0))]
    Asked(Vec<ask::Question>),
    /// An option names something that the files do not have.
    #[doc(hidden)]
    #[error("`{option}`: {why}")]
    Unmet { option: ask::Argument, why: Message },
}

/// An option of the ballot paper.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct BallotOption {
    pub id: String,
    pub name: String,
    pub role: Option<&'static str>,
}

impl BallotOption {
    /// Whether the option is "against all" or the write-in line, rather than a candidate.
    fn is_nobody(&self) -> bool {
        matches!(self.role, Some("against-all" | "write-in"))
    }

    /// Whether the option is allowed on the ballot paper. Only custom elections of candidates allow write-ins.
    fn may_stand(&self, choices: &DraftChoices) -> bool {
        self.role != Some("write-in") || (choices.kind == DraftKind::Custom && !choices.answers())
    }
}

/// Formats a date for `election.toml`.
pub(super) fn day(date: Date) -> String {
    date.to_string()
}

/// Lists columns for a message, each by its quoted header or else its position.
pub(crate) fn column_names<'h>(columns: impl Iterator<Item = (usize, &'h str)>) -> Message {
    let names = columns.map(|(position, header)| match options::visible(header) {
        header if header.is_empty() => say!("column {}", position),
        header => Message::same(format!("“{header}”")),
    });
    names.reduce(|before, name| say!("{before}, {name}")).unwrap_or_default()
}
