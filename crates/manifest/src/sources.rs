//! The register and the sources of `election.toml`: which columns mean what.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use saylau_i18n::message::msg;
use saylau_tally::count::Account;
use saylau_tally::election::{Contest, Election};
use saylau_tally::text::Id;
use toml::Spanned;

use super::described::Description;
use super::format::{DelimiterFormat, OtherContests, Purpose, RegisterFormat, WithoutContest};
use super::layouts::SourceFormat;
use super::row_rules::rules;
use super::values::{ForContests, OneOrMany};
use super::versions::{self, VersionSettings};
use super::{Constituencies, ContestSettings, ElectionFile};
use crate::revision::{self, SourceFlags};
use saylau_sources::column_name::ColumnName;
use saylau_sources::error::Error;
use saylau_sources::form::Form;
use saylau_sources::opening::{Encoding, Wanted};
use saylau_sources::row_rules::RowRules;
use saylau_sources::sheet::Shape;

/// The register of stations as `[register]` describes it.
pub struct RegisterSettings {
    /// The file.
    pub file: Spanned<String>,
    /// How it is opened, and the separator of its cells.
    pub opening: Wanted,
    /// How many rows of headers come before the data.
    pub header_rows: u64,
    /// Notes, totals, and how numbers are written.
    pub rules: RowRules,
    /// The columns that make the station.
    pub station: Vec<Spanned<ColumnName>>,
    /// The column of the region.
    pub region: Option<Spanned<ColumnName>>,
    /// The columns of the constituencies.
    pub constituency: Option<ForContests<ColumnName>>,
    /// The column of the voters on the list.
    pub on_list: Option<Spanned<ColumnName>>,
}

/// `[source.options]`: the column of each option.
pub type ColumnOfOption = BTreeMap<Spanned<String>, Spanned<ColumnName>>;

/// One `[[source]]`.
pub struct SourceSettings {
    /// The names or patterns of its files.
    pub files: Vec<Spanned<String>>,
    /// How they are opened, and the separator of their cells.
    pub opening: Wanted,
    /// How many rows of headers come before the data.
    pub header_rows: u64,
    /// Notes, totals, and how numbers are written.
    pub rules: RowRules,
    /// Whether it is counted or compared.
    pub purpose: Purpose,
    /// Which contest a row belongs to.
    pub contest: ContestOf,
    /// Whether rows of contests that the election does not have are left out; they are set aside otherwise.
    pub leaves_out_others: bool,
    /// The columns that make the station; empty where everything is one station.
    pub station: Vec<Spanned<ColumnName>>,
    /// The columns that name a station where one of its own is empty; such a row is set aside where there are none.
    pub station_else: Vec<Spanned<ColumnName>>,
    /// The column of the region.
    pub region: Option<Spanned<ColumnName>>,
    /// The column of the constituency.
    pub constituency: Option<Spanned<ColumnName>>,
    /// The rows that are read, where not all are: each column by its header, with the values of which a row must have one.
    pub only: Vec<(Spanned<String>, Vec<Spanned<String>>)>,
    /// The columns of numbers that are neither votes nor accounts, as somebody has said.
    pub not_votes: Vec<Spanned<ColumnName>>,
    /// Which of several protocols of one station is counted; the first where absent.
    pub versions: Option<VersionSettings>,
    /// What a row holds.
    pub layout: Layout,
    /// Where `[source.columns]` stands in the file, for complaints about what is not in it.
    pub columns_at: Range<usize>,
    /// Whether its files are those of results of the level below.
    pub is_result: bool,
    /// What only ballots have.
    pub ballots: BallotRules,
}

/// How the cells and the numbers of ballots are compared.
#[derive(Default)]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "each is a key of its own")]
pub struct BallotRules {
    /// Whether spaces around a cell are no part of it.
    pub trim: bool,
    /// Whether a ballot with an empty cell for its number counts.
    pub number_optional: bool,
    /// The columns in each of whose values the ballot numbers begin anew.
    pub within: Vec<Spanned<ColumnName>>,
    /// Other spellings of stations, constituencies and regions, each with the name that it means.
    pub places: BTreeMap<String, String>,
    /// Whether ballot numbers are compared although voters are.
    pub distinct_numbers: bool,
    /// The choices of an export or a form that mark a blank ballot.
    pub blank: Vec<String>,
    /// The choices of an export or a form that mark a spoilt ballot.
    pub invalid: Vec<String>,
    /// The behaviour that the `revision` of an export, a form or a described table selects.
    pub flags: SourceFlags,
    /// The cells that a row needs, if it may lack the last ones or have further ones that are empty.
    pub min_cells: Option<usize>,
    /// Whether these are protocols of other stations than the ballots of their contest.
    pub beside_ballots: bool,
    /// What the columns hold, where the ballots are the answers of a form.
    pub form: Option<Form>,
}

impl SourceSettings {
    /// How the cells are told apart, and where the data begin.
    pub fn shape(&self) -> Shape {
        Shape { delimiter: self.opening.delimiter, header_rows: self.header_rows }
    }
}

/// Which contest a row belongs to.
pub enum ContestOf {
    /// Every row to the contest at this position.
    Source(usize),
    /// Each row says so in these columns, whose filled cells are joined by `/`.
    Columns(Vec<Spanned<ColumnName>>),
    /// A row has several, and the file names them.
    File,
}

/// What a row of a source holds.
pub enum Layout {
    /// Figures wherever the description says.
    Described(Box<Description>),
    /// A ballot that names its choice.
    Choice {
        /// The column of the ballot's number.
        ballot: Option<Spanned<ColumnName>>,
        /// The column of the choice.
        choice: Spanned<ColumnName>,
        /// Spellings of options.
        choices: BTreeMap<String, String>,
        /// What stands for a ballot without a valid choice.
        marks: MarkSpellings,
    },
    /// A ballot with a mark in the column of an option.
    Marks {
        /// The column of the ballot's number.
        ballot: Option<Spanned<ColumnName>>,
        /// The column of each option; columns named like options where absent.
        options: Option<ColumnOfOption>,
        /// What stands for a mark.
        marked: Vec<String>,
        /// What stands for no mark.
        unmarked: Vec<String>,
    },
    /// Ballots with all contests on each, as a voting system exports them.
    Cvr {
        /// The column, or member, of the ballot's number.
        ballot: Option<Spanned<ColumnName>>,
        /// Which contest each of the file is.
        contests: ContestsInFile,
        /// The names of choices = options.
        choices: BTreeMap<String, String>,
        /// What a record without a contest means; a question where absent and the file does not show it.
        without_contest: Option<WithoutContest>,
    },
}

impl Layout {
    /// Whether a row is one ballot, or part of one.
    pub fn is_of_ballots(&self) -> bool {
        !matches!(self, Self::Described(_))
    }

    /// Returns the description of a source that is written without a `layout`.
    pub fn free_form(&self) -> Option<&Description> {
        match self {
            Self::Described(description) if !description.is_strict() => Some(description),
            _ => None,
        }
    }
}

/// `[source.contests]`: the contests of a file by their names there.
pub struct ContestsInFile {
    /// The names as they are written, to point at.
    pub named: Vec<Spanned<String>>,
    /// The position of the contest that each name means, the name with single spaces.
    pub positions: BTreeMap<String, usize>,
    /// The only contest that is read, where the source names one: of a file that has no other, it needs no name.
    pub only: Option<usize>,
}

/// What stands for a ballot without a valid choice.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MarkSpellings {
    /// No mark.
    pub blank: Vec<String>,
    /// Invalid for another reason.
    pub invalid: Vec<String>,
    /// More marks than the voter has votes.
    pub overvoted: Vec<String>,
    /// Stands between the options of an overvoted ballot; none where absent.
    pub separator: Option<String>,
}

/// Reads the register and the sources.
pub(super) fn read(
    file: &ElectionFile,
    register: Option<RegisterFormat>,
    sources: Vec<SourceFormat>,
    election: &Election,
    contests: &[ContestSettings],
) -> Result<(Option<RegisterSettings>, Vec<SourceSettings>), Error> {
    let register = register.map(|format| read_register(file, format, election, contests)).transpose()?;
    let option_ids =
        election.contests.iter().zip(contests).map(|both| option_ids(both).map(Id::as_str).collect()).collect();
    let reading = Reading { file, election, contests, register: register.as_ref(), option_ids };
    let sources = sources.into_iter().map(|source| source.read(&reading)).collect::<Result<Vec<_>, _>>()?;
    refuse_unknown_options(file, &sources, election, contests)?;
    refuse_two_counts(file, &sources, election)?;
    versions::refuse_two_orders(file, &sources)?;
    Ok((register, sources))
}

fn read_register(
    file: &ElectionFile,
    format: RegisterFormat,
    election: &Election,
    contests: &[ContestSettings],
) -> Result<RegisterSettings, Error> {
    if let Some(ForContests::Each(each)) = &format.columns.constituency {
        for contest in each.keys() {
            let position = file.contest(contest, election)?;
            if contests[position].constituencies == Constituencies::Nation {
                return Err(file.complain(contest.span(), msg!("contest-is-nationwide")));
            }
        }
    }
    Ok(RegisterSettings {
        file: format.file,
        opening: wanted(format.encoding, format.member, format.sheet, format.delimiter),
        header_rows: format.header_rows.unwrap_or(1),
        rules: RowRules {
            of_stations: true,
            ..rules(file, format.skip_rows, format.skip, format.numbers.as_ref(), format.cells)?
        },
        station: format.columns.station.0,
        region: format.columns.region,
        constituency: format.columns.constituency,
        on_list: format.columns.on_list,
    })
}

/// How a file is opened; how much it may hold is said when the program is run.
pub(super) fn wanted(
    encoding: Option<Encoding>,
    member: Option<String>,
    sheet: Option<String>,
    delimiter: DelimiterFormat,
) -> Wanted {
    Wanted { encoding, member, sheet, delimiter: delimiter.byte(), ..Wanted::default() }
}

/// What is known of the election while its sources are read.
pub(super) struct Reading<'a> {
    pub(super) file: &'a ElectionFile,
    pub(super) election: &'a Election,
    contests: &'a [ContestSettings],
    pub(super) register: Option<&'a RegisterSettings>,
    /// The identifiers of the options of each contest.
    option_ids: Vec<BTreeSet<&'a str>>,
}

impl Reading<'_> {
    /// Returns the flags of a source's `revision`, if this release knows it.
    pub(crate) fn flags(&self, stated: Option<&Spanned<u64>>) -> Result<SourceFlags, Error> {
        revision::read(self.file, stated, SourceFlags::LATEST).map(SourceFlags::of)
    }

    /// The contest of all rows, or the columns that name it.
    pub(super) fn contest_named(
        &self,
        span: Range<usize>,
        contest: Option<&Spanned<String>>,
        columns: Option<&OneOrMany<ColumnName>>,
    ) -> Result<ContestOf, Error> {
        match (contest, columns) {
            (Some(_), Some(columns)) => Err(self.file.complain(columns.0[0].span(), msg!("contest-named-and-column"))),
            (Some(name), None) => Ok(ContestOf::Source(self.file.contest(name, self.election)?)),
            (None, Some(columns)) => Ok(ContestOf::Columns(columns.0.clone())),
            (None, None) => {
                Err(self.file.complain(span, msg!("source-contest-missing")).help(msg!("hint-source-contest")))
            }
        }
    }

    /// Whether rows of other contests are left out, which only rows that name theirs can be.
    pub(super) fn leaves_out(
        &self,
        others: Option<&Spanned<OtherContests>>,
        contest: &ContestOf,
    ) -> Result<bool, Error> {
        match others {
            Some(others) if !matches!(contest, ContestOf::Columns(_)) => {
                Err(self.file.complain(others.span(), msg!("other-contests-needs-column")))
            }
            others => Ok(others.is_some()),
        }
    }

    /// Rows of a contest with several constituencies must tell theirs, or the register must.
    pub(super) fn check_constituency(
        &self,
        columns_at: Range<usize>,
        constituency: Option<&Spanned<ColumnName>>,
        contest: &ContestOf,
    ) -> Result<(), Error> {
        let ContestOf::Source(position) = *contest else { return Ok(()) };
        let id = self.election.contests[position].id.as_str();
        let registered = match self.register.and_then(|register| register.constituency.as_ref()) {
            Some(ForContests::All(_)) => true,
            Some(ForContests::Each(each)) => each.contains_key(id),
            None => false,
        };
        let only_one = self.contests[position].constituencies == Constituencies::Listed
            && self.election.contests[position].constituencies.len() == 1;
        let nation = self.contests[position].constituencies == Constituencies::Nation;
        match constituency {
            Some(column) if nation => {
                Err(self.file.complain(column.span(), msg!("contest-without-constituencies", id)))
            }
            None if !nation && !registered && !only_one => Err(self
                .file
                .complain(columns_at, msg!("station-constituencies-missing", id))
                .help(msg!("hint-constituency-column"))),
            _ => Ok(()),
        }
    }

    /// Returns the positions of the contests that rows of a source may be about.
    fn positions(&self, contest: &ContestOf) -> Range<usize> {
        match contest {
            ContestOf::Source(position) => *position..*position + 1,
            ContestOf::Columns(_) | ContestOf::File => 0..self.contests.len(),
        }
    }

    /// The identifiers of the options that rows of this source may be about.
    fn known_options(&self, contest: &ContestOf) -> Vec<&Id> {
        self.positions(contest).flat_map(|at| option_ids((&self.election.contests[at], &self.contests[at]))).collect()
    }

    fn has_option(&self, contest: &ContestOf, id: &str) -> bool {
        self.option_ids[self.positions(contest)].iter().any(|ids| ids.contains(id))
    }

    pub(super) fn options(
        &self,
        written: Option<ColumnOfOption>,
        contest: &ContestOf,
    ) -> Result<Option<ColumnOfOption>, Error> {
        let Some(options) = written else { return Ok(None) };
        match options.keys().find(|option| !self.has_option(contest, option.get_ref())) {
            Some(option) => Err(self.file.unknown(&msg!("noun-option"), option, self.known_options(contest))),
            None => Ok(Some(options)),
        }
    }

    pub(super) fn choices(
        &self,
        written: &BTreeMap<Spanned<String>, Spanned<String>>,
        contest: &ContestOf,
        accounts: bool,
    ) -> Result<BTreeMap<String, String>, Error> {
        let as_found = self.contests[self.positions(contest)].iter().any(|contest| contest.options_as_found);
        let is_known = |name: &str| self.has_option(contest, name);
        let mut choices = BTreeMap::new();
        for (spelling, meaning) in written {
            let account = accounts && Account::from_name(meaning.get_ref()).is_some();
            if !account && !as_found && !is_known(meaning.get_ref()) {
                let what = if accounts { msg!("noun-option-or-account") } else { msg!("noun-option") };
                return Err(self.file.unknown(&what, meaning, self.known_options(contest)));
            }
            // Among the contests of an export, a spelling in one may be an option of another.
            let is_one = !matches!(contest, ContestOf::File) || self.contests.len() == 1;
            if is_one && is_known(spelling.get_ref()) && spelling.get_ref() != meaning.get_ref() {
                let message = msg!("alias-is-identifier", spelling = spelling.get_ref());
                return Err(self.file.complain(spelling.span(), message));
            }
            choices.insert(spelling.get_ref().clone(), meaning.get_ref().clone());
        }
        Ok(choices)
    }
}

impl Default for MarkSpellings {
    fn default() -> Self {
        Self {
            blank: vec![String::new()],
            invalid: vec!["INVALID".to_owned()],
            overvoted: vec!["OVERVOTED".to_owned()],
            separator: Some("|".to_owned()),
        }
    }
}

/// Returns the identifiers on the ballot papers of a contest.
fn option_ids<'a>((contest, settings): (&'a Contest, &'a ContestSettings)) -> impl Iterator<Item = &'a Id> {
    let listed = contest.constituencies.iter().flat_map(|paper| &paper.options);
    listed.chain(&settings.shared).map(|option| &option.id)
}

/// Only a description can find the options of a contest.
fn refuse_unknown_options(
    file: &ElectionFile,
    sources: &[SourceSettings],
    election: &Election,
    contests: &[ContestSettings],
) -> Result<(), Error> {
    let about = |source: &SourceSettings, at: usize| match &source.contest {
        ContestOf::Source(contest) => *contest == at,
        ContestOf::Columns(_) | ContestOf::File => true,
    };
    for (at, _) in contests.iter().enumerate().filter(|(_, contest)| contest.options_as_found) {
        if let Some(source) = sources.iter().find(|source| source.layout.free_form().is_none() && about(source, at)) {
            let id = &election.contests[at].id;
            return Err(file
                .complain(source.columns_at.clone(), msg!("layout-needs-options", id))
                .help(msg!("hint-list-options")));
        }
    }
    Ok(())
}

/// A contest is counted from protocols or from ballots: adding one to the other would count every vote twice,
/// unless the protocols are said to be of other stations.
fn refuse_two_counts(file: &ElectionFile, sources: &[SourceSettings], election: &Election) -> Result<(), Error> {
    let ballots = |source: &SourceSettings| source.layout.is_of_ballots();
    let counted: Vec<_> =
        sources.iter().filter(|source| source.purpose == Purpose::Count && !source.ballots.beside_ballots).collect();
    for (at, source) in counted.iter().enumerate() {
        let ContestOf::Source(contest) = source.contest else { continue };
        let other = counted[..at].iter().find(|other| {
            matches!(other.contest, ContestOf::Source(same) if same == contest) && ballots(other) != ballots(source)
        });
        if other.is_some() {
            let id = &election.contests[contest].id;
            return Err(file
                .complain(source.columns_at.clone(), msg!("source-counted-twice", id))
                .help(msg!("hint-use-check")));
        }
    }
    Ok(())
}
