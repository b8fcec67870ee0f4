//! What the user asks for: the files, and every option.

pub mod choices;
pub mod columns;
pub mod controls;
pub mod decisions;
pub mod filters;
pub mod hints;
pub mod law;
pub mod levels;
pub mod opening;
pub mod profiles;

use std::collections::BTreeMap;

use jiff::civil::Date;
use saylau_ingest::Options;
use saylau_ingest::grouped::Digests;
use saylau_sheets::input::{InputPath, Store};
use saylau_tally::law::Edition;

pub use self::choices::is_one_contest;
pub use self::choices::{DraftChoices, DraftKind};
pub use self::columns::ColumnOption;
use self::controls::Controls;
use self::decisions::Decisions;
pub use self::filters::RowFilter;
pub use self::hints::Hints;
use self::levels::Levels;
pub use self::opening::InspectOptions;
use self::profiles::Profile;

/// The input files together with all the user's options.
#[derive(Clone)]
pub struct Request<'a> {
    /// Files and folders of files; `-` is standard input.
    pub paths: &'a [InputPath],
    /// The file store in which `paths`, and the files that options name, are looked up.
    pub store: Store,
    /// The options for opening and parsing the files.
    pub look: InspectOptions<'a>,
    /// How many bytes of text are held to find the reading of tables. Of longer ones, the beginning is tried first.
    pub held_bytes: u64,
    /// The settings for the draft: the kind of election, its date, the column roles and so on.
    pub choices: DraftChoices,
    /// Further facts from the user, such as candidates, voters, spellings and the second round.
    pub hints: &'a Hints,
    /// What the commission has decided.
    pub decisions: &'a Decisions,
    /// The edition of the law to apply; by default the one in force on polling day.
    pub edition: Option<&'static Edition>,
    /// The day of voting, if the user gave it. `choices` may have a stand-in.
    pub day: Option<Date>,
    /// The share of the voters who must cast a ballot under a custom rule.
    pub quorum: Option<&'a str>,
    /// The figures that the count must have.
    pub controls: &'a Controls,
    /// The part, the lower commissions and the party lists.
    pub levels: &'a Levels,
    /// The seats of each constituency, as a column states them.
    pub district_seats: &'a BTreeMap<String, u64>,
    /// The workbook sheets to read; all if empty.
    pub sheets: &'a [String],
    /// The `--only` and `--skip` row filters.
    pub filters: &'a [RowFilter],
    /// Whether `--strict` is set: any guess or unused input is an error.
    pub is_strict: bool,
    /// Whether a publisher's profile is used, and which.
    pub profile: &'a ByProfile,
    /// The options of the counting engine.
    pub options: Options<'a>,
    /// What the plan is wanted for.
    pub purpose: Purpose,
    /// Whether the digests of ballot files need to be computed.
    pub digests: Digests,
    /// The commission and any further tables to append to `election.toml`.
    pub commission: &'a str,
}

/// Whether and how a publisher's profile is chosen for the files.
pub enum ByProfile {
    /// Use no profile.
    No,
    /// Use a built-in profile if one fits the files.
    Recognised,
    /// Use this profile.
    Named(Profile),
}

/// What a plan is wanted for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    /// Only to add up the votes.
    Sums,
    /// To determine who is elected, without saving the election.
    Outcome,
    /// To write the folder of an election, which may be counted later.
    Draft,
    /// To write the folder and its result.
    Result,
}

impl<'a> Request<'a> {
    /// The tables that options name. They hold no votes, though they may lie among the files that do.
    pub fn side_tables(&self) -> impl Iterator<Item = InputPath> {
        self.hints.tables().chain(self.controls.tables.iter().cloned()).chain(self.levels.lists.clone())
    }

    pub fn has_quorum(&self) -> bool {
        self.choices.kind.has_quorum() || self.quorum.is_some()
    }

    /// Whether blank ballots may count towards a majority or a quorum.
    pub fn counts_blank_ballots(&self) -> bool {
        self.choices.kind != DraftKind::Custom
            || self.quorum.is_some()
            || self.choices.base.as_deref().is_some_and(|base| base != "valid")
    }

    /// Drops the options that say how to open the originals. Their copies are plain UTF-8 text.
    pub fn open_as_plain_text(&mut self) {
        (self.choices.encoding, self.choices.member, self.choices.sheet) = (None, None, None);
        (self.look.encoding, self.look.member, self.look.sheet) = (None, None, None);
    }

    /// Whether an outcome is wanted, and no control figure would show that ballots are missing or too many.
    pub fn is_unreconciled(&self) -> bool {
        self.choices.decides() && self.controls.is_empty()
    }

    /// Whether sheets that are named as rounds are one election. Under a society's rule, each has a result of its own
    /// until the day of the runoff is given.
    pub fn joins_sheets_of_rounds(&self) -> bool {
        self.choices.sheet.is_none() && (self.choices.kind != DraftKind::Custom || self.hints.second_date.is_some())
    }

    /// A request to add up the votes in `paths`, with defaults for all other options.
    pub fn new(
        paths: &'a [InputPath],
        look: &InspectOptions<'a>,
        choices: &DraftChoices,
        options: &Options<'a>,
    ) -> Self {
        static UNSAID: std::sync::LazyLock<(Hints, Decisions, Controls, Levels)> =
            std::sync::LazyLock::new(Default::default);
        let mut choices = choices.clone();
        for (chosen, looked) in [
            (&mut choices.encoding, look.encoding),
            (&mut choices.member, look.member),
            (&mut choices.sheet, look.sheet),
        ] {
            *chosen = chosen.take().or(looked.map(str::to_owned));
        }
        Self {
            paths,
            store: paths.first().map(|path| path.store().clone()).unwrap_or_default(),
            look: InspectOptions { described: choices.describe_votes(), max_bytes: options.max_bytes, ..*look },
            held_bytes: opening::BYTES,
            day: choices.date,
            quorum: None,
            controls: &UNSAID.2,
            levels: &UNSAID.3,
            choices,
            hints: &UNSAID.0,
            decisions: &UNSAID.1,
            edition: None,
            district_seats: const { &BTreeMap::new() },
            sheets: &[],
            filters: &[],
            is_strict: false,
            profile: &ByProfile::No,
            options: *options,
            purpose: Purpose::Sums,
            digests: Digests::Wanted,
            commission: "",
        }
    }
}
