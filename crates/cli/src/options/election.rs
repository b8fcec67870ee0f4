//! Options that turn input files into an election, shared by `tally`, `init` and `certify`.

use std::path::PathBuf;

use clap::builder::PossibleValuesParser;
use jiff::civil::Date;
use saylau_ingest::import::DraftChoices;
use saylau_job::Election;
use saylau_tally::{Kind, Rule};

use super::ballots::BallotArgs;
use super::decisions::DecisionArgs;
use super::limits::max_bytes;
use super::per_question::{AfterName, PerQuestion};
use super::ranked::RankedArgs;
use super::{WithOptions, enum_parser};
use crate::arguments::{parse_date, parse_positive};
use crate::terminal::progress::Progress;

/// Options that describe an election and its input files.
#[derive(Clone, clap::Args)]
pub(crate) struct ElectionArgs {
    #[command(flatten)]
    pub(crate) rule_args: RuleArgs,
    /// The voting date, such as 2004-09-19
    #[arg(long, value_parser = parse_date, overrides_with = "date")]
    pub(crate) date: Option<Date>,
    /// Use this edition of the law instead of the one then in force: 1998 has the 7% threshold and the Senate
    #[arg(long, value_name = "EDITION")]
    pub(crate) law: Option<String>,
    /// The election's identifier; defaults to its kind and date, or the first file's name
    #[arg(long)]
    pub(crate) id: Option<String>,
    /// The election's title; defaults to its kind
    #[arg(long)]
    pub(crate) title: Option<String>,
    #[command(flatten)]
    pub(crate) column_args: ColumnArgs,
    /// Count only the rows with this value in a column, such as status=cast; may be repeated
    #[arg(long, value_name = "COLUMN=VALUE", value_parser = parse_filter, allow_hyphen_values = true)]
    only: Vec<String>,
    /// Skip the rows with this value in a column, such as mode=test; the result reports their number
    #[arg(long, value_name = "COLUMN=VALUE", value_parser = parse_filter, allow_hyphen_values = true)]
    skip: Vec<String>,
    /// Infer nothing: every column needs a documented header or a --column, and --candidates must give the ballot
    /// paper. Unexplained input is an error
    #[arg(long)]
    strict: bool,
    #[command(flatten)]
    pub(crate) input_args: InputArgs,
    /// A description of the files: a publisher's name, a file of `[[source]]` tables as in election.toml, or `none`
    #[arg(long, value_name = "NAME", conflicts_with_all = ["contest", "columns", "encoding", "member", "sheet", "header", "missing", "only", "skip", "strict", "BallotArgs"])]
    pub(crate) profile: Option<String>,
    #[command(flatten)]
    pub(crate) ballots: BallotArgs,
    #[command(flatten)]
    pub(crate) ranked: RankedArgs,
    #[command(flatten)]
    pub(crate) decisions: DecisionArgs,
}

/// Options that control how input files are opened.
#[derive(Clone, clap::Args)]
pub(crate) struct InputArgs {
    /// The text encoding, such as windows-1251, if it is not detected
    #[arg(long)]
    pub(crate) encoding: Option<String>,
    /// Which file of an archive to read, such as *.csv
    #[arg(long, value_name = "PATTERN", allow_hyphen_values = true)]
    pub(crate) member: Option<String>,
    /// Which sheet of a workbook to read; by default every sheet with votes is counted
    #[arg(long, value_name = "NAME", allow_hyphen_values = true)]
    pub(crate) sheet: Option<String>,
    /// The lines of the header, such as 3 or 3-4; 0 if there is none
    #[arg(long, value_name = "N-M")]
    pub(crate) header: Option<String>,
}

/// Options that describe the contests and columns of input files.
#[derive(Clone, clap::Args)]
pub(crate) struct ColumnArgs {
    /// Read only the contest with this in its title
    #[arg(long, value_name = "NAME", allow_hyphen_values = true)]
    pub(crate) contest: Option<String>,
    /// The role of columns, by position or header: station=1,3 or option=22-28 or in_boxes=10,11 or "choice=Vote for"
    #[arg(long = "column", value_name = "ROLE=COLUMNS")]
    pub(crate) columns: Vec<String>,
    /// The number of votes per voter, if not in the files; `any` for approval voting
    #[arg(long, value_name = "N", value_parser = AfterName(parse_votes_each))]
    pub(crate) votes_each: Vec<PerQuestion<u64>>,
    /// Count an empty cell or a missing row as no votes
    #[arg(long, value_name = "zero", value_parser = ["zero"], hide_possible_values = true)]
    pub(crate) missing: Option<String>,
    /// Dismiss a question that you have looked into, by CODE, CODE=SUBJECT, name=NAME, column=HEADER or
    /// value=VALUE; repeatable
    #[arg(long, value_name = "WHAT", allow_hyphen_values = true)]
    pub(crate) confirm: Vec<String>,
}

fn parse_filter(text: &str) -> Result<String, &'static str> {
    let pair = text.split_once('=').filter(|(column, _)| !column.trim().is_empty());
    pair.map(|_| text.to_owned()).ok_or("write the column and the value with = between them, such as status=cancelled")
}

fn parse_votes_each(text: &str) -> Result<u64, &'static str> {
    if text == "any" { Ok(DraftChoices::ANY_NUMBER) } else { parse_positive(text) }
}

/// Options that select the law or voting rule.
#[derive(Clone, clap::Args)]
pub(crate) struct RuleArgs {
    /// The kind of election in Kazakhstan; `custom` uses --rule
    #[arg(long, value_parser = enum_parser(Kind::OF_ELECTION, Kind::name), default_value = "custom", overrides_with = "kind")]
    pub(crate) kind: Kind,
    /// The voting rule, for an election outside the law of Kazakhstan. `chair=majority` gives it for one question, named
    /// by a part of its title or the number of its column. --seats, --threshold, --base and --votes-each can name one too
    #[arg(long, value_name = "RULE", value_parser = AfterName(super::rules::rule_parser()))]
    pub(crate) rule: Vec<PerQuestion<Rule>>,
    /// The number of seats per contest, unless given in its title. Lists may instead have a `seats` column next to
    /// `constituency`
    #[arg(long, value_name = "N", value_parser = AfterName(parse_positive))]
    pub(crate) seats: Vec<PerQuestion<u64>>,
    /// The required share: `7` for at least 7 per cent, `>50` for more than half, `>2/3`. For the lists of --kind or of an election
    /// folder, this, --method and --seats give a what-if
    #[arg(long, value_name = "SHARE")]
    pub(crate) threshold: Vec<String>,
    /// Where the list threshold is applied; defaults to each constituency
    #[arg(long, value_parser = ["constituency", "nation"])]
    pub(crate) threshold_in: Option<String>,
    /// Another threshold for one list, such as `Unity=8`; 0 exempts it. Repeatable
    #[arg(long, value_name = "NAME=SHARE")]
    pub(crate) list_threshold: Vec<String>,
    /// The label of valid votes for unnamed lists or candidates. They count towards the base but win no seat
    #[arg(long, value_name = "NAME")]
    pub(crate) others: Vec<String>,
    /// The share of --voters who must cast a ballot, valid or not, in each round of a --rule: `>50`, `2/3`
    #[arg(long, value_name = "SHARE")]
    pub(crate) quorum: Option<String>,
    /// Whether shares under --rule are of all ballots or of valid votes (the default). The law of 1998 uses all ballots
    #[arg(long, value_name = "BASE", value_parser = AfterName(PossibleValuesParser::new(["ballots", "valid"])))]
    pub(crate) base: Vec<PerQuestion<String>>,
    /// How seats are allocated among lists; for stv, scotland or portland
    #[arg(long, value_parser = ["largest-remainders", "d-hondt", "sainte-lague", "scotland", "portland"])]
    pub(crate) method: Option<String>,
}

impl RuleArgs {
    /// Returns `true` if a kind or a rule was given.
    pub(crate) fn has_kind_or_rule(&self) -> bool {
        self.kind != Kind::Custom || !self.rule.is_empty()
    }

    /// Returns `true` if some question is counted in rounds.
    pub(crate) fn has_ranked_rule(&self) -> bool {
        self.rule.iter().any(|rule| rule.value.is_ranked())
    }
}

/// Creates an election from `files` and the options that control how they are read.
pub(crate) fn election_from_files(
    files: &[PathBuf],
    columns: &ColumnArgs,
    input: &InputArgs,
    profile: Option<&str>,
) -> Election {
    Election::default()
        .with_files(Election::ballots, files)
        .with("contest", &columns.contest)
        .with("column", &columns.columns)
        .with("votes-each", &columns.votes_each)
        .with("encoding", &input.encoding)
        .with("member", &input.member)
        .with("sheet", &input.sheet)
        .with("profile", profile)
        .with("header", &input.header)
        .with("missing", &columns.missing)
        .with("confirm", &columns.confirm)
        .with("max-bytes", max_bytes())
}

impl ElectionArgs {
    /// Builds the library's [`Election`] from `files` and these options.
    pub(crate) fn election(&self, files: &[PathBuf]) -> Election {
        let RuleArgs { kind, rule, seats, threshold, threshold_in, list_threshold, others, quorum, base, method } =
            &self.rule_args;
        let election = election_from_files(files, &self.column_args, &self.input_args, self.profile.as_deref())
            .option("kind", kind.name())
            .with("rule", rule)
            .with("seats", seats)
            .with("threshold", threshold)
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

    /// Runs `work` on the election built from `files`, showing a progress bar until it returns.
    pub(crate) fn with_progress<T>(&self, files: &[PathBuf], work: impl FnOnce(Election) -> T) -> T {
        let progress = Progress::from_paths(&self.ballots.with_second_round(files));
        work(self.election(files).progress(move |bytes| progress.advance(bytes)))
    }
}
