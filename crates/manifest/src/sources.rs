//! The `[register]` and `[[source]]` tables, which give the meaning of each column.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use saylau_i18n::message::msg;
use saylau_tally::count::Account;
use saylau_tally::election::{Contest, Election};
use saylau_tally::text::Id;
use toml::Spanned;

use super::format::{DelimiterFormat, OtherContests, Purpose, RegisterFormat, WithoutContest};
use super::layouts::SourceFormat;
use super::row_rules::rules;
use super::totals::Description;
use super::values::{ForContests, OneOrMany};
use super::versions::{self, VersionSettings};
use super::{Constituencies, ContestSettings, ElectionFile};
use crate::revision::{self, SourceFlags};
use saylau_sources::column_name::ColumnName;
use saylau_sources::error::Error;
use saylau_sources::form::Form;
use saylau_sources::opening::{Encoding, OpenSettings};
use saylau_sources::row_rules::RowRules;
use saylau_sources::sheet::Shape;

/// The validated `[register]` table.
pub struct RegisterSettings {
    /// The file.
    pub file: Spanned<String>,
    /// How to open the file, including its delimiter.
    pub opening: OpenSettings,
    /// The number of header rows.
    pub header_rows: u64,
    /// The rows to skip, and the number format.
    pub rules: RowRules,
    /// The columns that identify the station.
    pub station: Vec<Spanned<ColumnName>>,
    /// The column of the region.
    pub region: Option<Spanned<ColumnName>>,
    /// The columns of the constituencies.
    pub constituency: Option<ForContests<ColumnName>>,
    /// The column of the voters on the list.
    pub on_list: Option<Spanned<ColumnName>>,
}

/// `[source.options]`: the column of each option.
pub type ColumnsByOption = BTreeMap<Spanned<String>, Spanned<ColumnName>>;

/// A validated `[[source]]` table.
pub struct SourceSettings {
    /// The names or patterns of its files.
    pub files: Vec<Spanned<String>>,
    /// How to open the files, including their delimiter.
    pub opening: OpenSettings,
    /// The number of header rows.
    pub header_rows: u64,
    /// The rows to skip, and the number format.
    pub rules: RowRules,
    /// Whether it is counted or compared.
    pub purpose: Purpose,
    /// Which contest a row belongs to.
    pub contest: ContestSelector,
    /// Whether rows for unknown contests are skipped instead of being set aside.
    pub skips_other_contests: bool,
    /// The columns that identify the station; empty if there is only one.
    pub station: Vec<Spanned<ColumnName>>,
    /// The fallback columns if a station cell is empty. Without them, such a row is set aside.
    pub station_else: Vec<Spanned<ColumnName>>,
    /// The column of the region.
    pub region: Option<Spanned<ColumnName>>,
    /// The column of the constituency.
    pub constituency: Option<Spanned<ColumnName>>,
    /// Row filters: each header with the values that a row may have in that column.
    pub only: Vec<(Spanned<String>, Vec<Spanned<String>>)>,
    /// The numeric columns that the user declared to be neither votes nor accounts.
    pub not_votes: Vec<Spanned<ColumnName>>,
    /// How to choose among several protocols of one station. If `None`, the first is counted.
    pub versions: Option<VersionSettings>,
    /// The layout of the rows.
    pub layout: Layout,
    /// The span of `[source.columns]`, for errors about missing columns.
    pub columns_span: Range<usize>,
    /// Whether the files are results of lower commissions.
    pub is_result: bool,
    /// Settings that mainly apply to ballots.
    pub ballots: BallotRules,
}

/// How ballot cells and ballot numbers are interpreted.
#[derive(Default)]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "each is a key of its own")]
pub struct BallotRules {
    /// Whether to trim spaces around cells.
    pub trim: bool,
    /// Whether a ballot without a number is counted.
    pub number_optional: bool,
    /// The columns within whose values ballot numbers are unique.
    pub within: Vec<Spanned<ColumnName>>,
    /// Maps alternative spellings to stations, constituencies and regions.
    pub places: BTreeMap<String, String>,
    /// Whether to check for duplicate ballot numbers as well as duplicate voters.
    pub distinct_numbers: bool,
    /// The choices of an export or a form that mark a blank ballot.
    pub blank: Vec<String>,
    /// The choices of an export or a form that mark a spoilt ballot.
    pub invalid: Vec<String>,
    /// The behaviour that the `revision` of an export, a form or a described table selects.
    pub flags: SourceFlags,
    /// The minimum number of cells, if rows may lack trailing cells or have extra empty ones.
    pub min_cells: Option<usize>,
    /// Whether these protocols cover stations for which the contest has no ballots.
    pub beside_ballots: bool,
    /// The form definition, if the ballots are form responses.
    pub form: Option<Form>,
}

impl SourceSettings {
    /// Returns the delimiter and the number of header rows.
    pub fn shape(&self) -> Shape {
        Shape { delimiter: self.opening.delimiter, header_rows: self.header_rows }
    }
}

/// Which contest a row belongs to.
pub enum ContestSelector {
    /// All rows belong to the contest at this index.
    Fixed(usize),
    /// These columns name the contest. Their non-empty cells are joined with `/`.
    Columns(Vec<Spanned<ColumnName>>),
    /// Each row covers several contests, which the file names.
    File,
}

impl ContestSelector {
    /// Returns `true` if a row may belong to the contest at `index`.
    pub fn may_cover(&self, index: usize) -> bool {
        !matches!(self, Self::Fixed(only) if *only != index)
    }
}

/// The layout of a source's rows.
pub enum Layout {
    /// Totals, located by a description.
    Totals(Box<Description>),
    /// One ballot per row, with the choice in one column.
    Choice {
        /// The column of the ballot's number.
        ballot: Option<Spanned<ColumnName>>,
        /// The column of the choice.
        choice: Spanned<ColumnName>,
        /// Maps alternative spellings to options.
        choices: BTreeMap<String, String>,
        /// The cell values that mark a ballot without a valid choice.
        marks: MarkSpellings,
    },
    /// One ballot per row, with one column per option.
    Marks {
        /// The column of the ballot's number.
        ballot: Option<Spanned<ColumnName>>,
        /// The column of each option. If `None`, headers are matched against the options.
        options: Option<ColumnsByOption>,
        /// The cell values that count as a mark.
        marked: Vec<String>,
        /// The cell values that count as no mark.
        unmarked: Vec<String>,
    },
    /// Cast vote records from a voting system, each with all contests of a ballot.
    Cvr {
        /// The column or JSON member with the ballot number.
        ballot: Option<Spanned<ColumnName>>,
        /// Maps the file's contests to the election's.
        contests: ContestMapping,
        /// Maps choice names to options.
        choices: BTreeMap<String, String>,
        /// How to interpret a record that omits a contest. If `None` and the file does not show it, the user is asked.
        without_contest: Option<WithoutContest>,
    },
}

impl Layout {
    /// Returns `true` if rows are ballots, or parts of ballots, rather than totals.
    pub fn contains_ballots(&self) -> bool {
        !matches!(self, Self::Totals(_))
    }

    /// Returns the description of a source that is written without a `layout`.
    pub fn free_form(&self) -> Option<&Description> {
        match self {
            Self::Totals(description) if !description.is_strict() => Some(description),
            _ => None,
        }
    }
}

/// The `[source.contests]` table, which maps contest names in a file to contests of the election.
pub struct ContestMapping {
    /// The names as written, with their spans.
    pub named: Vec<Spanned<String>>,
    /// The contest index for each name, with whitespace normalised.
    pub positions: BTreeMap<String, usize>,
    /// The only contest to read, if the source names one. It needs no mapping if the file has a single contest.
    pub only: Option<usize>,
}

/// The cell values that mark a ballot without a valid choice.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MarkSpellings {
    /// Values that mean a blank ballot.
    pub blank: Vec<String>,
    /// Values that mean a spoilt ballot.
    pub invalid: Vec<String>,
    /// Values that mean an overvoted ballot.
    pub overvoted: Vec<String>,
    /// The separator between the options of an overvoted ballot.
    pub separator: Option<String>,
}

/// Validates the register and the sources.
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
    let context = SourceContext { file, election, contests, register: register.as_ref(), option_ids };
    let sources = sources.into_iter().map(|source| source.read(&context)).collect::<Result<Vec<_>, _>>()?;
    require_listed_options(file, &sources, election, contests)?;
    check_double_counting(file, &sources, election)?;
    versions::check_consistent_order(file, &sources)?;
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
                return Err(file.invalid(contest, msg!("contest-is-nationwide")));
            }
        }
    }
    Ok(RegisterSettings {
        file: format.file,
        opening: open_options(format.encoding, format.member, format.sheet, format.delimiter),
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

/// Returns the options for opening a file. The size limit is set later, from the command line.
pub(super) fn open_options(
    encoding: Option<Encoding>,
    member: Option<String>,
    sheet: Option<String>,
    delimiter: DelimiterFormat,
) -> OpenSettings {
    OpenSettings { encoding, member, sheet, delimiter: delimiter.byte(), ..OpenSettings::default() }
}

/// The parts of the election that are needed to validate its sources.
pub(super) struct SourceContext<'a> {
    pub(super) file: &'a ElectionFile,
    pub(super) election: &'a Election,
    contests: &'a [ContestSettings],
    pub(super) register: Option<&'a RegisterSettings>,
    /// The identifiers of the options of each contest.
    option_ids: Vec<BTreeSet<&'a str>>,
}

impl SourceContext<'_> {
    /// Validates a source's `revision` and returns its flags.
    pub(crate) fn flags(&self, stated: Option<&Spanned<u64>>) -> Result<SourceFlags, Error> {
        revision::read(self.file, stated, SourceFlags::LATEST).map(SourceFlags::from_revision)
    }

    /// Returns the contest of all rows, or the columns that name it.
    pub(super) fn select_contest(
        &self,
        span: Range<usize>,
        contest: Option<&Spanned<String>>,
        columns: Option<&OneOrMany<ColumnName>>,
    ) -> Result<ContestSelector, Error> {
        match (contest, columns) {
            (Some(_), Some(columns)) => Err(self.file.invalid(&columns.0[0], msg!("contest-named-and-column"))),
            (Some(name), None) => Ok(ContestSelector::Fixed(self.file.contest(name, self.election)?)),
            (None, Some(columns)) => Ok(ContestSelector::Columns(columns.0.clone())),
            (None, None) => {
                Err(self.file.error_at(span, msg!("source-contest-missing")).help(msg!("hint-source-contest")))
            }
        }
    }

    /// Returns `true` if rows of other contests are skipped. This requires a contest column.
    pub(super) fn skips_other_contests(
        &self,
        others: Option<&Spanned<OtherContests>>,
        contest: &ContestSelector,
    ) -> Result<bool, Error> {
        match others {
            Some(others) if !matches!(contest, ContestSelector::Columns(_)) => {
                Err(self.file.invalid(others, msg!("other-contests-needs-column")))
            }
            others => Ok(others.is_some()),
        }
    }

    /// Checks that the source or the register gives the constituency of each row, if the contest has several.
    pub(super) fn check_constituency(
        &self,
        columns_span: Range<usize>,
        constituency: Option<&Spanned<ColumnName>>,
        contest: &ContestSelector,
    ) -> Result<(), Error> {
        let ContestSelector::Fixed(position) = *contest else { return Ok(()) };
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
            Some(column) if nation => Err(self.file.invalid(column, msg!("contest-without-constituencies", id))),
            None if !nation && !registered && !only_one => Err(self
                .file
                .error_at(columns_span, msg!("station-constituencies-missing", id))
                .help(msg!("hint-constituency-column"))),
            _ => Ok(()),
        }
    }

    /// Returns the indices of the contests that a source may cover.
    fn positions(&self, contest: &ContestSelector) -> Range<usize> {
        match contest {
            ContestSelector::Fixed(position) => *position..*position + 1,
            ContestSelector::Columns(_) | ContestSelector::File => 0..self.contests.len(),
        }
    }

    /// Returns the identifiers of the options that a source may name.
    fn known_options(&self, contest: &ContestSelector) -> Vec<&Id> {
        self.positions(contest)
            .flat_map(|index| option_ids((&self.election.contests[index], &self.contests[index])))
            .collect()
    }

    fn has_option(&self, contest: &ContestSelector, id: &str) -> bool {
        self.option_ids[self.positions(contest)].iter().any(|ids| ids.contains(id))
    }

    pub(super) fn options(
        &self,
        raw: Option<ColumnsByOption>,
        contest: &ContestSelector,
    ) -> Result<Option<ColumnsByOption>, Error> {
        match raw.iter().flat_map(BTreeMap::keys).find(|option| !self.has_option(contest, option.get_ref())) {
            Some(option) => Err(self.file.unknown(&msg!("noun-option"), option, self.known_options(contest))),
            None => Ok(raw),
        }
    }

    pub(super) fn choices(
        &self,
        raw: &BTreeMap<Spanned<String>, Spanned<String>>,
        contest: &ContestSelector,
        accounts: bool,
    ) -> Result<BTreeMap<String, String>, Error> {
        let as_found = self.contests[self.positions(contest)].iter().any(|contest| contest.options_as_found);
        let is_known = |name: &str| self.has_option(contest, name);
        let mut choices = BTreeMap::new();
        for (spelling, meaning) in raw {
            let account = accounts && Account::from_name(meaning.get_ref()).is_some();
            if !account && !as_found && !is_known(meaning.get_ref()) {
                let what = if accounts { msg!("noun-option-or-account") } else { msg!("noun-option") };
                return Err(self.file.unknown(&what, meaning, self.known_options(contest)));
            }
            // In an export with several contests, a spelling in one may be an option in another.
            let is_single_contest = !matches!(contest, ContestSelector::File) || self.contests.len() == 1;
            if is_single_contest && is_known(spelling.get_ref()) && spelling.get_ref() != meaning.get_ref() {
                let message = msg!("alias-is-identifier", spelling = spelling.get_ref());
                return Err(self.file.invalid(spelling, message));
            }
            choices.insert(spelling.get_ref().clone(), meaning.get_ref().clone());
        }
        Ok(choices)
    }
}

/// Returns the identifiers on the ballot papers of a contest.
fn option_ids<'a>((contest, settings): (&'a Contest, &'a ContestSettings)) -> impl Iterator<Item = &'a Id> {
    let listed = contest.constituencies.iter().flat_map(|paper| &paper.options);
    listed.chain(&settings.shared).map(|option| &option.id)
}

/// Rejects a source with a `layout` for a contest whose options come from the files, because only a description can
/// discover options.
fn require_listed_options(
    file: &ElectionFile,
    sources: &[SourceSettings],
    election: &Election,
    contests: &[ContestSettings],
) -> Result<(), Error> {
    for (index, _) in contests.iter().enumerate().filter(|(_, contest)| contest.options_as_found) {
        if let Some(source) =
            sources.iter().find(|source| source.layout.free_form().is_none() && source.contest.may_cover(index))
        {
            let id = &election.contests[index].id;
            return Err(file
                .error_at(source.columns_span.clone(), msg!("layout-needs-options", id))
                .help(msg!("hint-list-options")));
        }
    }
    Ok(())
}

/// Rejects a contest that is counted from both protocols and ballots, which would count every vote twice, unless the
/// protocols are declared to cover other stations.
fn check_double_counting(file: &ElectionFile, sources: &[SourceSettings], election: &Election) -> Result<(), Error> {
    let ballots = |source: &SourceSettings| source.layout.contains_ballots();
    let counted: Vec<_> =
        sources.iter().filter(|source| source.purpose == Purpose::Count && !source.ballots.beside_ballots).collect();
    for (index, source) in counted.iter().enumerate() {
        let ContestSelector::Fixed(contest) = source.contest else { continue };
        let is_counted_twice = counted[..index].iter().any(|other| {
            matches!(other.contest, ContestSelector::Fixed(same) if same == contest)
                && ballots(other) != ballots(source)
        });
        if is_counted_twice {
            let id = &election.contests[contest].id;
            return Err(file
                .error_at(source.columns_span.clone(), msg!("source-counted-twice", id))
                .help(msg!("hint-use-check")));
        }
    }
    Ok(())
}
