//! The beginning of an `election.toml` for files that have been read.
//!
//! What the files say is written out; what they cannot say, such as the day of voting, is left open in a line that begins with
//! `#` and is listed, so that nobody gets a result from a made-up day. What was only recognised has a comment that says so.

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

pub use self::choices::{DraftChoices, DraftKind, DraftRule};
pub(crate) use self::described::{Cells, Described, Numbers, headers};
pub(crate) use self::write::{
    Ballots, Use, by_profile, in_three_languages, of_ballots, of_blank_form, of_copy, of_sources, text,
};

/// The beginning of an `election.toml`, and where its files belong.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Draft {
    /// The text of the file.
    pub toml: String,
    /// Each file as it was given, and its name in the election's folder.
    pub files: Vec<(PathBuf, String)>,
    /// The name and the text of one more file for the folder, where a copy of the figures is counted and not the files themselves.
    pub copy: Option<(String, String)>,
    /// What a person has to fill in before anything can be decided.
    pub open: Vec<Open>,
    /// What was only recognised; the text says it too, in comments.
    pub assumed: Vec<Assumed>,
}

impl Draft {
    /// The files that a count needs, each with its name in the election's folder.
    pub(crate) fn inputs(&self, store: &Store) -> Vec<(InputPath, String)> {
        store.named(&self.files).into_iter().chain(self.copy.iter().map(|copy| held(store, copy))).collect()
    }
}

/// A text that is to be counted as a file of this name.
pub(crate) fn held(store: &Store, (name, text): &(String, String)) -> (InputPath, String) {
    (store.with(name.as_ref(), text.clone().into_bytes()).at(name), name.clone())
}

/// Something that was only recognised.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assumed {
    /// What a person should look at.
    pub why: Message,
    /// The cells that it is about; may be empty.
    pub about: String,
}

impl From<Message> for Assumed {
    fn from(why: Message) -> Self {
        Self { why, about: String::new() }
    }
}

impl Assumed {
    /// The same as a sentence without its full stop.
    #[doc(hidden)]
    pub fn line(&self, language: Language) -> String {
        let mut letters = self.why.get(language).chars();
        let why: String = letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect();
        visible(&if self.about.is_empty() { why } else { format!("{why}: {}", self.about) }).into_owned()
    }

    /// Its sentence in all languages, as a value of `election.toml`.
    pub(crate) fn text(&self) -> String {
        in_three_languages(|language| format!("{}.", self.line(language).trim_end_matches('.')))
    }

    pub(crate) fn toml(&self) -> String {
        format!("[[assumption]]\ntext = {}\n", self.text())
    }
}

impl Draft {
    /// The same with what it assumes in its text, so that a result repeats it.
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

    /// Names a file of the folder otherwise, where it lies there already.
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

/// Something the files cannot say.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Open {
    /// The day of voting.
    Date,
    /// The options on the ballot paper.
    Options,
    /// Which column is the station's.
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
    /// The name used in files and words.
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

/// Why no beginning of an `election.toml` can be made.
#[derive(Clone, Debug, PartialEq, Eq, ToMessage, thiserror::Error)]
#[non_exhaustive]
pub enum DraftError {
    /// Nothing in the files looks like ballots or protocols.
    #[error(
        "nothing here looks like results or ballots; `saylau inspect` shows what the files hold, and --column says where the votes are, as in --column station=1 --column option=5-9; of a workbook with several sheets name one with --sheet"
    )]
    NothingToCount,
    /// Ballots are listed, and nothing says what is on them.
    #[error("`{0}` lists ballots and holds no votes; name the file of their cast vote records")]
    NoVotes(String),
    /// Rows say who stands, and several columns or none could hold the votes.
    #[error("`{file}` names those who stand, and nothing says which column holds their votes; name it: {columns}")]
    WhichVotes {
        /// The file.
        file: String,
        /// What may be written for each of the columns.
        columns: String,
    },
    /// The file can be read in several ways, or nothing says that its figures are votes.
    #[error("{file}: {question}{readings}")]
    Unclear {
        /// The file.
        file: String,
        /// What only a person can say.
        question: Message,
        /// What may be meant, a line each, with the option that says so.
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
    /// Another reading was chosen than there is.
    #[error("`--reading {0}`: the question about this file has no such answer; leave the option out to see them")]
    NoReading(usize),
    /// Rows say who stands and give no numbers of votes.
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
        /// A question for the one that may be meant, with a space behind it; empty where none comes close.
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
        /// A question for the one that may be meant, with a space behind it; empty where none comes close.
        meant: Message,
        /// Those there are.
        roles: String,
    },
    /// A contest that is not in the files was named.
    #[error("`--contest {given}`: the files have no such contest; they have {contests}")]
    NoContest {
        /// What was given.
        given: String,
        /// Those there are.
        contests: String,
    },
    /// A contest was named, and the one in the files has no name.
    #[error("`--contest {0}`: the files hold only one vote, and it has no name; leave out --contest")]
    UnnamedContest(String),
    /// A file could not be read again.
    #[error("{0}")]
    File(Message),
    /// Something was said that holds of ballots only.
    #[error(
        "these files are not read as ballots with one choice a row, which the roles voter, weight, round and rank are for; if they are, name the column of the choice, as in --column choice=4; for a table of results, leave these options out"
    )]
    NoBallots,
    /// Standard input has no name and cannot be read twice.
    #[error("standard input cannot be copied into an election's folder; save it to a file first")]
    StandardInput,
}

/// An option of the ballot paper.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct BallotOption {
    pub id: String,
    pub name: String,
    pub role: Option<&'static str>,
}

impl BallotOption {
    /// Whether it stands for votes against all, or for names written in.
    fn is_nobody(&self) -> bool {
        matches!(self.role, Some("against-all" | "write-in"))
    }

    /// Whether it can be on the ballot paper: only a rule of one's own knows names written in.
    fn may_stand(&self, choices: &DraftChoices) -> bool {
        self.role != Some("write-in") || (choices.kind == DraftKind::Custom && !choices.answers())
    }
}

/// A day as the file writes it.
pub(super) fn day(date: Date) -> String {
    date.to_string()
}

/// Columns as a person knows them: by their headers, or else by their positions.
pub(crate) fn called<'h>(columns: impl Iterator<Item = (usize, &'h str)>) -> Message {
    let names = columns.map(|(position, header)| match options::visible(header) {
        header if header.is_empty() => say!("column {}", position),
        header => Message::same(format!("“{header}”")),
    });
    names.reduce(|before, name| say!("{before}, {name}")).unwrap_or_default()
}
