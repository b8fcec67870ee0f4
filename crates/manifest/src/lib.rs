//! Parses and validates `election.toml`, which defines an election and says how its files are read. It opens no other
//! file, and each error points at the line and column of the value at fault. Begin with [`ElectionFile`], which turns
//! the raw keys of `format` into checked [`Settings`].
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
#[expect(missing_docs, reason = "the reference of `election.toml` documents the keys")]
mod described;
mod earlier;
#[expect(missing_docs, reason = "the reference of `election.toml` documents the keys")]
mod format;
#[expect(missing_docs, reason = "the reference of `election.toml` documents the keys")]
mod layouts;
mod levels;
mod list_settings;
mod lists;
pub mod manifest;
mod parties;
#[expect(missing_docs, reason = "the reference of `election.toml` documents the keys")]
mod premises;
mod profile;
mod ranked;
mod result_source;
mod revision;
mod row_rules;
mod rule;
mod sources;
pub mod threshold;
mod unstated;
mod values;
mod versions;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::OnceLock;

use jiff::civil::Date;
use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_tally::commission::Commission;
use saylau_tally::election::{BallotOption, Election, Region};
use saylau_tally::finding::{Acceptance, Place};
use saylau_tally::outcome::RecordedDecision;
use saylau_tally::text::{Id, Text, is_control};
use toml::Spanned;
use toml::value::Datetime;

pub use self::annulments::StatedAnnulment;
pub use self::commission::StatedKey;
pub use self::described::{Description, Lines, Rule, StationColumns};
pub use self::earlier::earlier_toml;
use self::format::BelowFormat;
pub use self::format::CalendarFormat;
pub use self::format::Original;
pub use self::format::{Assumption, DelimiterFormat, Purpose, WithoutContest};
pub use self::levels::{LowerCommission, PartSettings};
pub use self::list_settings::StatedLists;
pub use self::premises::{ControlFigures, Premises};
pub use self::revision::{ElectionFlags, PartFlags, SourceFlags};
pub use self::sources::{
    BallotRules, ColumnOfOption, ContestOf, ContestsInFile, Layout, MarkSpellings, RegisterSettings, SourceSettings,
};
pub use self::unstated::Unstated;
pub use self::values::{ForContests, Name};
pub use self::versions::{Choose, Rank, Version, VersionOf, VersionOrder, VersionSettings};

use saylau_sources::error::Error;
use saylau_sources::nearest::did_you_mean;

use saylau_sources::toml_text::TomlText;

/// The name of the file in an election's folder.
pub const FILE: &str = "election.toml";

/// All that `election.toml` says.
pub struct Settings {
    /// The election; contests with constituencies as found have none yet, and so have regions as found.
    pub election: Election,
    /// One for each contest of the election.
    pub contests: Vec<ContestSettings>,
    /// How many stations there are, where the file says it.
    pub stations: Option<u64>,
    /// How many of them are in the figures, where the rows of the files are sums of several.
    pub reported: Option<u64>,
    /// The register of stations.
    pub register: Option<RegisterSettings>,
    /// The sources, in the order of the file.
    pub sources: Vec<SourceSettings>,
    /// The results of the level below.
    pub below: Vec<BelowSettings>,
    /// The recorded decisions.
    pub decisions: Vec<RecordedDecision>,
    /// The acceptances, and where each stands in the file.
    pub acceptances: Vec<(Range<usize>, Acceptance)>,
    /// What was assumed in reading the files, in words.
    pub assumptions: Vec<Text>,
    /// The dates around the election, and the position of the day of voting in the file.
    pub calendar: Option<(CalendarFormat, Range<usize>)>,
    /// Who signs the result, where the file names anybody.
    pub commission: Option<Commission>,
    /// The SHA-256 digest of the record of the result that this one replaces.
    pub replaces: Option<String>,
    /// The folder or record of an earlier result, to say what changed.
    pub previous: Option<Spanned<String>>,
    /// The file of the corrections, where there is one.
    pub corrections: Option<Spanned<String>>,
    /// How few ballots of a row tell how somebody voted, where the file says it; more than [`HIGHEST_BOUND`] counts as that.
    ///
    /// [`HIGHEST_BOUND`]: saylau_tally::secrecy::HIGHEST_BOUND
    pub min_ballots: Option<Spanned<u64>>,
    /// Stations that are in one row wherever rows are merged.
    pub together: Vec<Vec<Id>>,
}

/// One `[[below]]`: a signed result of the level below.
pub struct BelowSettings {
    /// The folder of the result.
    pub result: Spanned<String>,
    /// The SHA-256 digest of the commission that has to sign it.
    pub commission: String,
}

/// What a contest says beyond [`saylau_tally::election::Contest`].
#[derive(Default)]
#[allow(clippy::struct_excessive_bools, reason = "each is a key of its own")]
pub struct ContestSettings {
    /// Where the constituencies come from.
    pub constituencies: Constituencies,
    /// Whether the files name the options: then no ballot paper has any before they are read.
    pub options_as_found: bool,
    /// The ballot paper of the constituencies without one of their own.
    pub shared: Vec<BallotOption>,
    /// Where each option stands in the file, by its identifier; of several places the last.
    pub options_at: BTreeMap<String, Range<usize>>,
    /// For each listed constituency, whether it has a ballot paper of its own.
    pub own_ballot: Vec<bool>,
    /// Whether it is a second round.
    pub second_round: bool,
    /// Whether the first preferences of ranked ballots decide.
    pub first_preferences: bool,
    /// The contest, where those with the most votes take several seats and nothing says how many votes a voter has.
    pub votes_unsaid: Option<Range<usize>>,
    /// Whether the file says how many votes a voter has.
    pub votes_said: bool,
    /// The day of a second round, where the file says it.
    pub date: Option<Date>,
    /// What nobody has confirmed of the contest.
    pub assumed: Vec<Assumption>,
}

/// Where the constituencies of a contest come from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Constituencies {
    /// There is one, the nation.
    #[default]
    Nation,
    /// They are listed.
    Listed,
    /// They are as found in the files.
    AsFound,
}

/// The text of `election.toml`, to point into.
pub struct ElectionFile {
    text: TomlText,
    premises: OnceLock<Premises>,
}

impl std::ops::Deref for ElectionFile {
    type Target = TomlText;

    fn deref(&self) -> &TomlText {
        &self.text
    }
}

impl ElectionFile {
    /// The file of these bytes.
    pub fn new(content: &[u8]) -> Result<Self, Error> {
        Self::named(FILE, content)
    }

    /// The same of a definition that has another name.
    pub fn named(name: &str, content: &[u8]) -> Result<Self, Error> {
        TomlText::new(name, content).map(|text| Self { text, premises: OnceLock::new() })
    }

    /// What the result rests on besides its files. Read the settings first.
    pub fn premises(&self) -> &Premises {
        self.premises.get_or_init(Premises::default)
    }

    /// A place in the file, as findings name it.
    pub fn place(&self, span: Range<usize>) -> Place {
        let spot = self.spot(span);
        Place { file: FILE.to_owned(), line: spot.line as u64, column: Some(spot.column() as u64) }
    }

    /// Parses the keys without validating their values.
    fn format(&self) -> Result<format::ElectionFormat, Error> {
        let (format, source) = self.parse_apart("source", layouts::SourceFormat::of)?;
        Ok(format::ElectionFormat { source, ..format })
    }

    /// Reads what the file says.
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
        premises::apply_law(self, &format.law, &mut election)?;
        let premises = premises::read(self, &format, &election)?;
        self.premises.get_or_init(|| premises);
        let stations = self.stations(&format)?;
        let reported = self.reported(&format, stations)?;

        let (mut register, mut sources) =
            sources::read(self, format.register, format.source, &election, &contest_settings)?;
        for opening in sources
            .iter_mut()
            .map(|source| &mut source.opening)
            .chain(register.as_mut().map(|register| &mut register.opening))
        {
            opening.counts_unseen = !self.premises().flags.ignores_unseen_content;
        }
        let decisions = decisions::decisions(self, &format.decision, &election, &contest_settings)?;
        let acceptances = decisions::acceptances(self, &format.acceptance, &election)?;
        let assumptions = format.assumption.iter().map(|one| self.name(&one.text)).collect::<Result<_, _>>()?;
        let date = format.date.span();
        let calendar = format.calendar.map(|calendar| (calendar, date));
        let commission = format.commission.map(|format| commission::read(self, &format)).transpose()?;
        let secrecy = format.secrecy.as_ref();
        let min_ballots = secrecy.and_then(|secrecy| secrecy.min_ballots.clone());
        let together = secrecy.map_or(Ok(Vec::new()), |secrecy| self.together(&secrecy.together))?;
        let replaces =
            format.replaces.as_ref().map(|digest| self.digest(digest, &msg!("noun-record-json"))).transpose()?;
        let below = format.below.into_iter().filter_map(|BelowFormat { result, commission, .. }| {
            Some(
                self.digest(&commission?, &msg!("noun-commission"))
                    .map(|commission| BelowSettings { result, commission }),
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

    /// A SHA-256 digest as it is printed, or read aloud in groups.
    fn digest(&self, written: &Spanned<String>, of: &Message) -> Result<String, Error> {
        let digest: String = written.get_ref().split_whitespace().collect::<String>().to_ascii_lowercase();
        if digest.len() == 64 && digest.bytes().all(|digit| digit.is_ascii_hexdigit()) {
            return Ok(digest);
        }
        let help = msg!("hint-digest-format");
        Err(self.complain(written.span(), msg!("invalid-digest", of)).help(help))
    }

    /// Lists of stations. They need not be there: some protocols may still be on their way.
    fn together(&self, lists: &[Spanned<Vec<String>>]) -> Result<Vec<Vec<Id>>, Error> {
        let mut seen = BTreeSet::new();
        let mut read = Vec::new();
        for list in lists {
            let complain = |message: Message| self.complain(list.span(), message);
            if list.get_ref().len() < 2 {
                return Err(complain(msg!("merged-row-too-short")).help(msg!("hint-list-merged-stations")));
            }
            let mut ids = Vec::new();
            for station in list.get_ref() {
                if !seen.insert(station.as_str()) {
                    return Err(complain(msg!("merged-station-twice", station)).help(msg!("hint-join-lists")));
                }
                ids.push(Id::new(station.as_str()).map_err(|error| complain(error.to_message()))?);
            }
            read.push(ids);
        }
        Ok(read)
    }

    fn id(&self, id: &Spanned<String>) -> Result<Id, Error> {
        let text = id.get_ref().as_str();
        // Cells of files are compared with identifiers as they stand, so two that look the same must be the same.
        let unseen = |c: char| !c.is_control() && (is_control(c) || is_invisible(c));
        self.refuse_characters(id.span(), &msg!("noun-identifier"), text, unseen)?;
        let read = Id::new(text).map_err(|error| self.complain(id.span(), error.to_message()))?;
        if text.trim() != text {
            let message = msg!("identifier-whitespace", text);
            return Err(self.complain(id.span(), message).help(msg!("hint-remove-whitespace")));
        }
        Ok(read)
    }

    /// Refuses a text with one of the characters that would let it look like another.
    fn refuse_characters(
        &self,
        span: Range<usize>,
        what: &Message,
        text: &str,
        refused: impl Fn(char) -> bool,
    ) -> Result<(), Error> {
        match text.chars().find(|c| refused(*c)) {
            Some(culprit) => {
                let message = msg!("invisible-character", what, code = format_args!("{:04X}", u32::from(culprit)));
                Err(self.complain(span, message).help(msg!("hint-retype-text")))
            }
            None => Ok(()),
        }
    }

    /// A name for the documents.
    fn name(&self, name: &Spanned<values::Name>) -> Result<Text, Error> {
        let text = &name.get_ref().0;
        for one in [&text.kk, &text.ru, &text.en].into_iter().flatten() {
            self.refuse_characters(name.span(), &msg!("noun-name"), one, is_control)?;
        }
        Ok(text.clone())
    }

    /// What a person has to say, in any number of lines; `…` and the like say nothing.
    fn statement(&self, what: &Message, statement: &Spanned<values::Name>) -> Result<Text, Error> {
        let text = &statement.get_ref().0;
        for one in [&text.kk, &text.ru, &text.en].into_iter().flatten() {
            if !one.chars().any(char::is_alphanumeric) {
                let message = msg!("placeholder-text", value = one.trim(), what);
                return Err(self.complain(statement.span(), message).help(msg!("hint-replace-placeholder", what)));
            }
            let refused = |c: char| is_control(c) && !matches!(c, '\n' | '\r' | '\t');
            self.refuse_characters(statement.span(), &msg!("noun-text"), one, refused)?;
        }
        Ok(text.clone())
    }

    fn name_or(&self, name: Option<&Spanned<values::Name>>, id: &Id) -> Result<Text, Error> {
        name.map_or_else(|| Ok(Text::same(id.as_str())), |name| self.name(name))
    }

    fn date(&self, date: &Spanned<Datetime>) -> Result<Date, Error> {
        let wrong = |message: Message| self.complain(date.span(), message).help(msg!("hint-write-date"));
        let written = date.get_ref();
        match (written.date, written.time, written.offset) {
            (Some(day), None, None) => {
                let year = day.year.cast_signed();
                Date::new(year, day.month.cast_signed(), day.day.cast_signed()).map_err(|_| wrong(msg!("no-such-date")))
            }
            _ => Err(wrong(msg!("time-not-allowed"))),
        }
    }

    fn regions(&self, format: &format::ElectionFormat) -> Result<Vec<Region>, Error> {
        let mut regions: Vec<Region> = Vec::new();
        for region in &format.region {
            let id = self.id(&region.id)?;
            if regions.iter().any(|other| other.id == id) {
                return Err(self.complain(region.id.span(), msg!("region-listed-twice", id)));
            }
            regions.push(Region { name: self.name_or(region.name.as_ref(), &id)?, id });
        }
        Ok(regions)
    }

    /// How many stations there are: one number, or one for each region.
    fn stations(&self, format: &format::ElectionFormat) -> Result<Option<u64>, Error> {
        let of_regions: Vec<_> = format.region.iter().filter_map(|region| region.stations.as_ref()).collect();
        let Some(stated) = format.stations.as_ref().or(of_regions.first().copied()) else { return Ok(None) };
        let complain = |message: Message, help: Message| Err(self.complain(stated.span(), message).help(help));
        if format.register.is_some() {
            return complain(msg!("stations-set-by-register"), msg!("hint-remove-stations"));
        }
        if of_regions.is_empty() {
            return Ok(Some(*stated.get_ref()));
        }
        if of_regions.len() < format.region.len() {
            let message = msg!("region-stations-partial", count = of_regions.len(), regions = format.region.len());
            return complain(message, msg!("hint-region-stations"));
        }
        let sum = of_regions.iter().try_fold(0_u64, |sum, stations| sum.checked_add(*stations.get_ref()));
        match (sum, &format.stations) {
            (None, _) => complain(msg!("region-stations-overflow"), msg!("hint-correct-numbers")),
            (Some(sum), Some(stated)) if sum != *stated.get_ref() => {
                complain(msg!("region-stations-mismatch", sum, stated = stated.get_ref()), msg!("hint-correct-number"))
            }
            (Some(sum), _) => Ok(Some(sum)),
        }
    }

    /// How many of the stations have reported.
    fn reported(&self, format: &format::ElectionFormat, stations: Option<u64>) -> Result<Option<u64>, Error> {
        let Some(reported) = &format.reported else { return Ok(None) };
        match stations {
            Some(stations) if *reported.get_ref() <= stations => Ok(Some(*reported.get_ref())),
            Some(stations) => {
                let message = msg!("reported-exceeds-stations", reported = reported.get_ref(), stations);
                Err(self.complain(reported.span(), message).help(msg!("hint-correct-numbers")))
            }
            None => {
                Err(self.complain(reported.span(), msg!("reported-needs-stations")).help(msg!("hint-add-stations")))
            }
        }
    }

    /// The complaint that `name` is not among `known`, with the nearest one that is.
    fn unknown<'a>(&self, what: &Message, name: &Spanned<String>, known: impl IntoIterator<Item = &'a Id>) -> Error {
        // Each constituency may have the same ones.
        let mut known: Vec<&str> = known.into_iter().map(Id::as_str).collect();
        let mut seen = BTreeSet::new();
        known.retain(|name| seen.insert(*name));
        let error = self.complain(name.span(), msg!("item-not-found", what, name = name.get_ref()));
        let meant = did_you_mean(name.get_ref(), known.iter().copied());
        if known.is_empty() { error } else { error.help(msg!("hint-known-values", meant, names = known.join(", "))) }
    }

    /// The position of the contest with this name.
    fn contest(&self, name: &Spanned<String>, election: &Election) -> Result<usize, Error> {
        election.contests.iter().position(|contest| contest.id.as_str() == name.get_ref()).ok_or_else(|| {
            self.unknown(&msg!("noun-contest"), name, election.contests.iter().map(|contest| &contest.id))
        })
    }
}

/// Whether a character takes no room.
fn is_invisible(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}'..='\u{2064}' | '\u{feff}')
}
