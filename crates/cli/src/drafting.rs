//! The options by which files become an election. `tally`, `init` and `certify` take the same.

use std::fmt::Display;
use std::path::PathBuf;

use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use jiff::civil::Date;
use saylau_inspect::{DraftKind, DraftRule};
use saylau_job::{Election, Input};

use crate::arguments::{day, number};
use crate::ballots::Ballots;
use crate::decisions::Decisions;
use crate::inspect::{Opening, Told};
use crate::limits::max_bytes;
use crate::progress::Progress;
use crate::ranked::Ranked;

/// What a person says of an election and its files.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Drafting {
    #[command(flatten)]
    pub(crate) by: By,
    /// The day of voting, such as 2004-09-19
    // A question may offer another day or kind, which the user adds to the same command.
    #[arg(long, value_parser = day, overrides_with = "date")]
    pub(crate) date: Option<Date>,
    /// Decide by this edition of the law instead of the one in force on that day: 1998 has the 7% threshold and the Senate
    #[arg(long, value_name = "EDITION")]
    pub(crate) law: Option<String>,
    /// The election's identifier; by default its kind and day, or the name of the first file
    #[arg(long)]
    pub(crate) id: Option<String>,
    /// The election's title; by default that of its kind
    #[arg(long)]
    pub(crate) title: Option<String>,
    #[command(flatten)]
    pub(crate) told: Told,
    /// Count only the rows with this value in a column, such as status=cast; repeat it for several values
    #[arg(long, value_name = "COLUMN=VALUE", value_parser = filter, allow_hyphen_values = true)]
    only: Vec<String>,
    /// Leave out the rows with this value in a column, such as mode=test; the result says how many they are
    #[arg(long, value_name = "COLUMN=VALUE", value_parser = filter, allow_hyphen_values = true)]
    skip: Vec<String>,
    /// Guess nothing: every column needs a documented header or a --column, and --candidates must give the ballot paper. Unexplained input is an error
    #[arg(long)]
    strict: bool,
    #[command(flatten)]
    pub(crate) opening: Opening,
    /// A description of the files: a publisher's name, a file of `[[source]]` tables as in election.toml, or `none`
    #[arg(long, value_name = "NAME", conflicts_with_all = ["contest", "columns", "encoding", "member", "sheet", "reading", "only", "skip", "strict", "Ballots"])]
    pub(crate) profile: Option<String>,
    /// Choose one of the readings that a question lists, by its number
    #[arg(long, value_name = "N")]
    pub(crate) reading: Option<usize>,
    #[command(flatten)]
    pub(crate) ballots: Ballots,
    #[command(flatten)]
    pub(crate) ranked: Ranked,
    #[command(flatten)]
    pub(crate) decisions: Decisions,
}

fn filter(given: &str) -> Result<String, &'static str> {
    let both = given.split_once('=').filter(|(column, _)| !column.trim().is_empty());
    both.map(|_| given.to_owned()).ok_or("write the column and the value with = between them, such as status=cancelled")
}

/// By which law or rule somebody is elected.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct By {
    /// What is elected, by the law of Kazakhstan; `custom` uses --rule
    #[arg(long, value_parser = one_of(DraftKind::ALL, DraftKind::name, |_| None), default_value = "custom", overrides_with = "kind")]
    pub(crate) kind: DraftKind,
    /// The voting rule, for an election outside the law of Kazakhstan
    #[arg(long, value_parser = crate::rules::named())]
    pub(crate) rule: Option<DraftRule>,
    /// The number of seats in each contest, unless its title gives it. Lists may have a column `seats` beside `constituency` instead
    #[arg(long, value_name = "N", value_parser = number)]
    pub(crate) seats: Option<u64>,
    /// The share needed: `7` for at least 7 per cent, `>50` for more than half, `>2/3`. `--bar` means the same
    #[arg(long = "threshold", alias = "bar", value_name = "SHARE")]
    pub(crate) bar: Option<String>,
    /// Where the threshold of lists is measured. The default is each constituency
    #[arg(long, value_parser = ["constituency", "nation"])]
    pub(crate) threshold_in: Option<String>,
    /// Another threshold for one list, such as `Unity=8`; 0 exempts it. Repeatable
    #[arg(long, value_name = "NAME=SHARE")]
    pub(crate) list_threshold: Vec<String>,
    /// The name of the valid votes for lists or candidates that are not named. They count in the base and win no seat
    #[arg(long, value_name = "NAME")]
    pub(crate) others: Vec<String>,
    /// The share of --voters who must cast a ballot, valid or not, in each round of a --rule: `>50`, `2/3`
    #[arg(long, value_name = "SHARE")]
    pub(crate) quorum: Option<String>,
    /// Whether shares under --rule are of all ballots or of the valid votes. The default is the valid votes; the law of 1998 uses all ballots
    #[arg(long, value_parser = ["ballots", "valid"])]
    pub(crate) base: Option<String>,
    /// How seats are distributed among lists; for stv, scotland or portland
    #[arg(long, value_parser = ["largest-remainders", "d-hondt", "sainte-lague", "scotland", "portland"])]
    pub(crate) method: Option<String>,
}

impl By {
    /// Whether a kind or a rule is named.
    pub(crate) fn elects(&self) -> bool {
        self.kind != DraftKind::Custom || self.rule.is_some()
    }
}

/// Takes one of the names of things that have names.
pub(crate) fn one_of<T: Copy + Send + Sync + 'static>(
    all: &'static [T],
    name: fn(T) -> &'static str,
    meaning: fn(T) -> Option<&'static str>,
) -> impl TypedValueParser<Value = T> {
    let value = |one: &T| {
        let value = PossibleValue::new(name(*one));
        match meaning(*one) {
            Some(meaning) => value.help(meaning),
            None => value,
        }
    };
    let find = move |given: String| all.iter().copied().find(|one| name(*one) == given).ok_or("not one of the names");
    PossibleValuesParser::new(all.iter().map(value)).try_map(find)
}

/// What a rule does, for whoever does not know its name.
pub(crate) fn meaning(rule: DraftRule) -> Option<&'static str> {
    Some(match rule {
        DraftRule::PartyList => "Party lists share the seats",
        DraftRule::Majority => "More than half of the votes win; otherwise there is a runoff",
        DraftRule::Plurality => "The most votes win",
        DraftRule::Question => "Yes or no",
        DraftRule::InstantRunoff => "Ranked ballots fill one seat",
        DraftRule::Stv => "Ranked ballots fill several seats",
        _ => return None,
    })
}

/// Gives an election an option as often as the command line has it: never, once or several times.
pub(crate) trait WithOptions {
    fn with(self, name: &str, values: impl IntoIterator<Item = impl Display>) -> Election;

    fn with_files(
        self,
        add: fn(Election, Input) -> Election,
        paths: impl IntoIterator<Item = impl Into<PathBuf>>,
    ) -> Election;
}

impl WithOptions for Election {
    fn with(self, name: &str, values: impl IntoIterator<Item = impl Display>) -> Election {
        values.into_iter().fold(self, |election, value| election.option(name, value))
    }

    fn with_files(
        self,
        add: fn(Election, Input) -> Election,
        paths: impl IntoIterator<Item = impl Into<PathBuf>>,
    ) -> Election {
        paths.into_iter().map(Input::path).fold(self, add)
    }
}

/// The election of some files, with what is said of their columns and of how they are opened.
pub(crate) fn of_files(
    files: &[PathBuf],
    told: &Told,
    opening: &Opening,
    profile: Option<&str>,
    reading: Option<usize>,
) -> Election {
    Election::default()
        .with_files(Election::ballots, files)
        .with("contest", &told.contest)
        .with("column", &told.columns)
        .with("votes-each", told.votes_each)
        .with("encoding", &opening.encoding)
        .with("member", &opening.member)
        .with("sheet", &opening.sheet)
        .with("profile", profile)
        .with("reading", reading)
        .with("max-bytes", max_bytes())
}

impl Drafting {
    /// The election of some files, as the library takes it.
    pub(crate) fn election(&self, files: &[PathBuf]) -> Election {
        let By { kind, rule, seats, bar, threshold_in, list_threshold, others, quorum, base, method } = &self.by;
        let election = of_files(files, &self.told, &self.opening, self.profile.as_deref(), self.reading)
            .option("kind", kind.name())
            .with("rule", rule.map(DraftRule::name))
            .with("seats", seats)
            .with("threshold", bar)
            .with("base", base)
            .with("method", method)
            .with("threshold-in", threshold_in)
            .with("list-threshold", list_threshold)
            .with("others", others)
            .with("quorum", quorum)
            .with("law", &self.law)
            .with("date", self.date)
            .with("id", &self.id)
            .with("title", &self.title)
            .with("only", &self.only)
            .with("skip", &self.skip)
            .option("strict", self.strict);
        self.decisions.add_to(self.ranked.add_to(self.ballots.add_to(election)))
    }

    /// Does some `work` on the election of some files, with a progress bar that is gone afterwards.
    pub(crate) fn with_progress<T>(&self, files: &[PathBuf], work: impl FnOnce(Election) -> T) -> T {
        let progress = Progress::of_files(&self.ballots.with_second_round(files));
        work(self.election(files).progress(move |bytes| progress.advance(bytes)))
    }
}
