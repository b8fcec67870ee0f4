//! Parses and validates `election.toml`, which defines an election and how its files are read. This crate opens no
//! other file, and each error points to the line and column of the offending value. Start with [`ElectionFile`], which
//! turns the raw keys of the [`manifest`] into validated [`Settings`].
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.
//!
//! ```
//! use saylau_manifest::ElectionFile;
//!
//! let text = std::fs::read("../../fixtures/history/majilis-2004-lists/election.toml")?;
//! let settings = ElectionFile::new(&text)?.settings()?;
//! assert_eq!(settings.election.date.to_string(), "2004-09-19");
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

#![forbid(unsafe_code)]

mod annulments;
mod commission;
mod contests;
mod decisions;
mod earlier;
#[expect(missing_docs, reason = "the reference of `election.toml` documents the keys")]
mod extra;
#[expect(missing_docs, reason = "the reference of `election.toml` documents the keys")]
mod format;
mod from_election;
#[expect(missing_docs, reason = "the reference of `election.toml` documents the keys")]
mod layouts;
mod levels;
mod list_settings;
mod lists;
pub mod manifest;
mod merge;
mod parties;
mod profile;
mod ranked;
mod result_source;
mod revision;
mod row_rules;
mod rule;
mod source_keys;
mod sources;
pub mod threshold;
#[expect(missing_docs, reason = "the reference of `election.toml` documents the keys")]
mod totals;
mod unstated;
mod values;
mod versions;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::OnceLock;

use jiff::civil::Date;
use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_tally::commission::Commission;
use saylau_tally::election::{BallotOption, Contest, Election, Region};
use saylau_tally::finding::{Acceptance, Place};
use saylau_tally::law::Release;
use saylau_tally::outcome::RecordedDecision;
use saylau_tally::text::{Id, Text, is_control};
use toml::Spanned;
use toml::value::Datetime;

pub use self::annulments::StatedAnnulment;
pub use self::commission::StatedKey;
pub use self::earlier::earlier_results_to_toml;
pub use self::extra::{ControlFigures, ExtraSettings};
pub use self::format::{Assumption, CalendarFormat, DelimiterFormat, Original, Purpose, WithoutContest};
use self::format::{LowerResultFormat, SecrecyFormat};
pub use self::levels::{LowerCommission, PartSettings};
pub use self::list_settings::StatedLists;
pub use self::revision::{ElectionFlags, PartFlags, SourceFlags};
pub use self::sources::{
    BallotRules, ColumnsByOption, ContestMapping, ContestSelector, Layout, MarkSpellings, RegisterSettings,
    SourceSettings,
};
pub use self::totals::{Description, Lines, Rule, StationColumns};
pub use self::unstated::Unstated;
pub use self::values::{ForContests, Name};
pub use self::versions::{Rank, Version, VersionChoice, VersionOrder, VersionSettings, VersionSource};

use saylau_sources::error::Error;
use saylau_sources::nearest::did_you_mean;

use saylau_sources::toml_text::TomlText;

/// The file name within an election folder.
pub const FILE: &str = "election.toml";

/// The validated contents of `election.toml`.
pub struct Settings {
    /// The election. Constituencies and regions that come from the input files are still missing.
    pub election: Election,
    /// The settings of each contest.
    pub contests: Vec<ContestSettings>,
    /// The total number of stations, if given.
    pub stations: Option<u64>,
    /// The number of stations that have reported, if the rows of the files are sums over several.
    pub reported: Option<u64>,
    /// The register of stations.
    pub register: Option<RegisterSettings>,
    /// The sources, in file order.
    pub sources: Vec<SourceSettings>,
    /// The results of lower commissions.
    pub below: Vec<LowerResultSettings>,
    /// The recorded decisions.
    pub decisions: Vec<RecordedDecision>,
    /// The acceptances, each with its span.
    pub acceptances: Vec<(Range<usize>, Acceptance)>,
    /// The assumptions made in reading the files.
    pub assumptions: Vec<Text>,
    /// The dates related to the election, and the span of the voting date.
    pub calendar: Option<(CalendarFormat, Range<usize>)>,
    /// The commission that signs the result.
    pub commission: Option<Commission>,
    /// The SHA-256 digest of the record of the result that this one replaces.
    pub replaces: Option<String>,
    /// The folder or record of an earlier result to compare with.
    pub previous: Option<Spanned<String>>,
    /// The corrections file.
    pub corrections: Option<Spanned<String>>,
    /// The number of ballots below which a row could reveal how someone voted. It is capped at [`HIGHEST_BOUND`].
    ///
    /// [`HIGHEST_BOUND`]: saylau_tally::secrecy::HIGHEST_BOUND
    pub min_ballots: Option<Spanned<u64>>,
    /// Groups of stations that share a row whenever rows are merged.
    pub together: Vec<Vec<Id>>,
}

/// A `[[below]]` table: a signed result of a lower commission.
pub struct LowerResultSettings {
    /// The folder of the result.
    pub result: Spanned<String>,
    /// The SHA-256 digest of the commission that has to sign it.
    pub commission: String,
}

/// The settings of a contest that [`saylau_tally::election::Contest`] does not hold.
#[derive(Default)]
#[allow(clippy::struct_excessive_bools, reason = "each is a key of its own")]
pub struct ContestSettings {
    /// Where the constituencies come from.
    pub constituencies: Constituencies,
    /// Whether the options come from the input files. If so, ballot papers are empty until the files are read.
    pub options_as_found: bool,
    /// The ballot paper of the constituencies without one of their own.
    pub shared: Vec<BallotOption>,
    /// The span of each option, by identifier. If an option is listed more than once, the last span is kept.
    pub option_spans: BTreeMap<String, Range<usize>>,
    /// For each listed constituency, whether it has a ballot paper of its own.
    pub has_own_paper: Vec<bool>,
    /// Whether it is a second round.
    pub second_round: bool,
    /// Whether only the first preferences of ranked ballots are counted.
    pub first_preferences: bool,
    /// The span of the contest, if it fills several seats by plurality but does not set `votes_each`.
    pub missing_votes_each: Option<Range<usize>>,
    /// Whether `votes_each` is set.
    pub has_votes_each: bool,
    /// The date of a second round, if given.
    pub date: Option<Date>,
    /// The unconfirmed assumptions about the contest.
    pub assumed: Vec<Assumption>,
    /// The constituencies that have not reported and have no ballot paper yet.
    pub awaited: BTreeSet<Id>,
}

/// Where the constituencies of a contest come from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Constituencies {
    /// The nation is the only constituency.
    #[default]
    Nation,
    /// They are listed in `election.toml`.
    Listed,
    /// They come from the input files.
    AsFound,
}

/// The text of `election.toml`, kept so that errors can point into it.
pub struct ElectionFile {
    text: TomlText,
    extra: OnceLock<ExtraSettings>,
    /// The earlier release whose editions of the law apply, if the file is read to verify one of its results.
    pub release: Option<Release>,
    /// The column by which the figures of each station are also grouped, if any.
    pub group_by: Option<String>,
}

impl std::ops::Deref for ElectionFile {
    type Target = TomlText;

    fn deref(&self) -> &TomlText {
        &self.text
    }
}

impl ElectionFile {
    /// Decodes the contents of `election.toml`.
    pub fn new(content: &[u8]) -> Result<Self, Error> {
        Self::named(FILE, content)
    }

    /// Like [`new`](Self::new), but for a file with another name, such as a profile.
    pub fn named(name: &str, content: &[u8]) -> Result<Self, Error> {
        TomlText::new(name, content).map(|text| Self { text, extra: OnceLock::new(), release: None, group_by: None })
    }

    /// Returns the settings that are not in [`Settings`]. They are empty until [`settings`](Self::settings) has been
    /// called.
    pub fn extra(&self) -> &ExtraSettings {
        self.extra.get_or_init(ExtraSettings::default)
    }

    /// Converts a span to the place of a finding.
    pub fn place(&self, span: Range<usize>) -> Place {
        let spot = self.spot(span);
        Place { file: FILE.to_owned(), line: spot.line as u64, column: Some(spot.column() as u64) }
    }

    /// Returns an error that points at `value`.
    pub fn invalid<T>(&self, value: &Spanned<T>, message: Message) -> Error {
        self.text.error_at(value.span(), message)
    }

    /// Parses the keys without validating their values.
    /// Returns a text that changes with every setting on which the reading of ballots depends.
    ///
    /// # Errors
    ///
    /// Returns an error if a key is unknown or has the wrong type.
    pub fn reading_settings(&self) -> Result<String, Error> {
        Ok(self.format()?.without_decisions().to_table().to_string())
    }

    /// Returns the keys as they are written.
    ///
    /// # Errors
    ///
    /// Returns an error if a key is unknown or has the wrong type.
    pub fn format(&self) -> Result<format::ElectionFormat, Error> {
        let (format, source) = self.parse_apart("source", layouts::SourceFormat::from_table)?;
        Ok(format::ElectionFormat { source, ..format })
    }

    /// Parses and validates the file.
    pub fn settings(&self) -> Result<Settings, Error> {
        let format = self.format()?;
        let parties = parties::read(self, &format)?;
        let (contests, contest_settings) = contests::read(self, &format, &parties)?;

        let mut election = Election {
            id: self.id(&format.id)?,
            title: self.name(&format.title)?,
            date: self.date(&format.date)?,
            edition: None,
            part: format.part.as_ref().map(|part| self.name(part)).transpose()?,
            regions: self.regions(&format)?,
            parties,
            contests: contests.into(),
        };
        extra::apply_law(self, &format.law, &mut election)?;
        let extra = extra::read(self, &format, &election)?;
        self.extra.get_or_init(|| extra);
        let stations = self.stations(&format)?;
        let reported = self.reported(&format, stations)?;

        let (mut register, mut sources) =
            sources::read(self, format.register, format.source, &election, &contest_settings)?;
        for opening in sources
            .iter_mut()
            .map(|source| &mut source.opening)
            .chain(register.as_mut().map(|register| &mut register.opening))
        {
            opening.counts_unseen = !self.extra().flags.ignores_unseen_content;
        }
        let decisions = decisions::decisions(self, &format.decision, &election, &contest_settings)?;
        let acceptances = decisions::acceptances(self, &format.acceptance, &election)?;
        let assumptions = format.assumption.iter().map(|value| self.name(&value.text)).collect::<Result<_, _>>()?;
        let date = format.date.span();
        let calendar = format.calendar.map(|calendar| (calendar, date));
        let commission = format.commission.map(|format| commission::read(self, &format)).transpose()?;
        let SecrecyFormat { min_ballots, together } = format.secrecy.unwrap_or_default();
        let together = self.together(&together)?;
        let replaces =
            format.replaces.as_ref().map(|digest| self.digest(digest, &msg!("noun-record-json"))).transpose()?;
        let below = format.below.into_iter().filter_map(|LowerResultFormat { result, commission, .. }| {
            Some(
                self.digest(&commission?, &msg!("noun-commission"))
                    .map(|commission| LowerResultSettings { result, commission }),
            )
        });
        Ok(Settings {
            election,
            contests: contest_settings,
            stations,
            reported,
            register,
            sources,
            below: below.collect::<Result<_, Error>>()?,
            decisions,
            acceptances,
            assumptions,
            calendar,
            commission,
            replaces,
            previous: format.previous,
            corrections: format.corrections.map(|corrections| corrections.file),
            min_ballots,
            together,
        })
    }

    /// Validates a SHA-256 digest, ignoring case and whitespace.
    fn digest(&self, raw: &Spanned<String>, what: &Message) -> Result<String, Error> {
        let digest = raw.get_ref().split_whitespace().collect::<String>().to_ascii_lowercase();
        if digest.len() == 64 && digest.bytes().all(|digit| digit.is_ascii_hexdigit()) {
            return Ok(digest);
        }
        Err(self.invalid(raw, msg!("invalid-digest", of = what)).help(msg!("hint-digest-format")))
    }

    /// Validates `secrecy.together`. The stations need not exist, because their protocols may not have arrived yet.
    fn together(&self, lists: &[Spanned<Vec<String>>]) -> Result<Vec<Vec<Id>>, Error> {
        let mut seen = BTreeSet::new();
        let mut read = Vec::new();
        for list in lists {
            let error_here = |message: Message| self.invalid(list, message);
            if list.get_ref().len() < 2 {
                return Err(error_here(msg!("merged-row-too-short")).help(msg!("hint-list-merged-stations")));
            }
            let mut ids = Vec::new();
            for station in list.get_ref() {
                if !seen.insert(station.as_str()) {
                    return Err(error_here(msg!("merged-station-twice", station)).help(msg!("hint-join-lists")));
                }
                ids.push(Id::new(station.as_str()).map_err(|error| error_here(error.to_message()))?);
            }
            read.push(ids);
        }
        Ok(read)
    }

    fn id(&self, id: &Spanned<String>) -> Result<Id, Error> {
        let text = id.get_ref().as_str();
        // Cells are compared with identifiers exactly, so identifiers that look equal must be equal.
        let is_hidden = |c: char| !c.is_control() && (is_control(c) || is_invisible(c));
        self.reject_characters(id.span(), &msg!("noun-identifier"), text, is_hidden)?;
        let read = Id::new(text).map_err(|error| self.invalid(id, error.to_message()))?;
        if text.trim() != text {
            let message = msg!("identifier-whitespace", text);
            return Err(self.invalid(id, message).help(msg!("hint-remove-whitespace")));
        }
        Ok(read)
    }

    /// Returns an error if `text` contains a character that could disguise it as another text.
    fn reject_characters(
        &self,
        span: Range<usize>,
        what: &Message,
        text: &str,
        is_rejected: impl Fn(char) -> bool,
    ) -> Result<(), Error> {
        match text.chars().find(|c| is_rejected(*c)) {
            Some(character) => {
                let message = msg!("invisible-character", what, code = format_args!("{:04X}", u32::from(character)));
                Err(self.error_at(span, message).help(msg!("hint-retype-text")))
            }
            None => Ok(()),
        }
    }

    /// Validates a display name.
    fn name(&self, name: &Spanned<values::Name>) -> Result<Text, Error> {
        let text = &name.get_ref().0;
        for value in [&text.kk, &text.ru, &text.en].into_iter().flatten() {
            self.reject_characters(name.span(), &msg!("noun-name"), value, is_control)?;
        }
        Ok(text.clone())
    }

    /// Validates free text, which may span several lines. Rejects placeholders such as `…`.
    fn statement(&self, what: &Message, statement: &Spanned<values::Name>) -> Result<Text, Error> {
        let text = &statement.get_ref().0;
        for value in [&text.kk, &text.ru, &text.en].into_iter().flatten() {
            if !value.chars().any(char::is_alphanumeric) {
                let message = msg!("placeholder-text", value = value.trim(), what);
                return Err(self.invalid(statement, message).help(msg!("hint-replace-placeholder", what)));
            }
            let is_rejected = |c: char| is_control(c) && !matches!(c, '\n' | '\r' | '\t');
            self.reject_characters(statement.span(), &msg!("noun-text"), value, is_rejected)?;
        }
        Ok(text.clone())
    }

    fn name_or(&self, name: Option<&Spanned<values::Name>>, id: &Id) -> Result<Text, Error> {
        name.map_or_else(|| Ok(Text::same(id.as_str())), |name| self.name(name))
    }

    fn date(&self, date: &Spanned<Datetime>) -> Result<Date, Error> {
        let error = |message: Message| self.invalid(date, message).help(msg!("hint-write-date"));
        let raw = date.get_ref();
        match (raw.date, raw.time, raw.offset) {
            (Some(day), None, None) => {
                let year = day.year.cast_signed();
                Date::new(year, day.month.cast_signed(), day.day.cast_signed()).map_err(|_| error(msg!("no-such-date")))
            }
            _ => Err(error(msg!("time-not-allowed"))),
        }
    }

    fn regions(&self, format: &format::ElectionFormat) -> Result<Vec<Region>, Error> {
        let mut regions: Vec<Region> = Vec::new();
        for region in &format.region {
            let id = self.id(&region.id)?;
            if regions.iter().any(|other| other.id == id) {
                return Err(self.invalid(&region.id, msg!("region-listed-twice", id)));
            }
            regions.push(Region { name: self.name_or(region.name.as_ref(), &id)?, id });
        }
        Ok(regions)
    }

    /// Returns the number of stations, given either as a total or per region.
    fn stations(&self, format: &format::ElectionFormat) -> Result<Option<u64>, Error> {
        let per_region: Vec<_> = format.region.iter().filter_map(|region| region.stations.as_ref()).collect();
        let Some(stated) = format.stations.as_ref().or(per_region.first().copied()) else { return Ok(None) };
        let error_here = |message: Message, help: Message| Err(self.invalid(stated, message).help(help));
        if format.register.is_some() {
            return error_here(msg!("stations-set-by-register"), msg!("hint-remove-stations"));
        }
        if per_region.is_empty() {
            return Ok(Some(*stated.get_ref()));
        }
        if per_region.len() < format.region.len() {
            let message = msg!("region-stations-partial", count = per_region.len(), regions = format.region.len());
            return error_here(message, msg!("hint-region-stations"));
        }
        let sum = per_region.iter().try_fold(0_u64, |sum, stations| sum.checked_add(*stations.get_ref()));
        match (sum, &format.stations) {
            (None, _) => error_here(msg!("region-stations-overflow"), msg!("hint-correct-numbers")),
            (Some(sum), Some(stated)) if sum != *stated.get_ref() => error_here(
                msg!("region-stations-mismatch", sum, stated = stated.get_ref()),
                msg!("hint-correct-number"),
            ),
            (Some(sum), _) => Ok(Some(sum)),
        }
    }

    /// Returns the number of stations that have reported.
    fn reported(&self, format: &format::ElectionFormat, stations: Option<u64>) -> Result<Option<u64>, Error> {
        let Some(reported) = &format.reported else { return Ok(None) };
        match stations {
            Some(stations) if *reported.get_ref() <= stations => Ok(Some(*reported.get_ref())),
            Some(stations) => {
                let message = msg!("reported-exceeds-stations", reported = reported.get_ref(), stations);
                Err(self.invalid(reported, message).help(msg!("hint-correct-numbers")))
            }
            None => Err(self.invalid(reported, msg!("reported-needs-stations")).help(msg!("hint-add-stations"))),
        }
    }

    /// Returns the error for a `name` that is not in `known`, with the closest match as a suggestion.
    fn unknown<'a>(&self, what: &Message, name: &Spanned<String>, known: impl IntoIterator<Item = &'a Id>) -> Error {
        // Several constituencies may have the same options.
        let mut known: Vec<&str> = known.into_iter().map(Id::as_str).collect();
        let mut seen = BTreeSet::new();
        known.retain(|name| seen.insert(*name));
        let error = self.invalid(name, msg!("item-not-found", what, name = name.get_ref()));
        let meant = did_you_mean(name.get_ref(), known.iter().copied());
        if known.is_empty() { error } else { error.help(msg!("hint-known-values", meant, names = known.join(", "))) }
    }

    /// Returns the index of the contest with this identifier.
    fn contest(&self, name: &Spanned<String>, election: &Election) -> Result<usize, Error> {
        self.contest_in(name, &election.contests)
    }

    /// Like [`contest`](Self::contest), before the election is complete.
    fn contest_in(&self, name: &Spanned<String>, contests: &[Contest]) -> Result<usize, Error> {
        let ids = || contests.iter().map(|contest| &contest.id);
        ids()
            .position(|id| id.as_str() == name.get_ref())
            .ok_or_else(|| self.unknown(&msg!("noun-contest"), name, ids()))
    }
}

/// Returns `true` for zero-width characters.
fn is_invisible(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}'..='\u{2064}' | '\u{feff}')
}
