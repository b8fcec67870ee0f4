//! The settings that are kept with the [`ElectionFile`]: the law, how the files were read, control figures, lower
//! commissions and party lists.

use saylau_i18n::message::msg;
use saylau_sources::error::Error;
use saylau_tally::election::{ContestKind, Election};
use saylau_tally::law::Edition;
use saylau_tally::text::{Id, Text};
use serde::{Deserialize, Serialize};
use toml::Spanned;

use crate::commission::{self, StatedKey};
use crate::format::{ElectionFormat, ThresholdFormat};
use crate::revision::{self, ElectionFlags};
use crate::values::OneOrMany;
use crate::{
    ElectionFile, LowerCommission, Original, PartSettings, StatedAnnulment, StatedLists, Unstated, annulments, levels,
    list_settings, lists, unstated,
};
use saylau_tally::law::deputies::PartyList;
use saylau_tally::replacement::EarlierResults;

/// Validated settings that are available through [`ElectionFile::extra`].
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct ExtraSettings {
    /// The behaviour that the `revision` selects.
    pub flags: ElectionFlags,
    /// Whether the role of any column was guessed, if recorded.
    pub has_guessed_columns: Option<bool>,
    /// Whether any ballot paper was inferred from the votes, if recorded.
    pub has_found_paper: Option<bool>,
    /// The control figures that the count must match.
    pub controls: Vec<ControlFigures>,
    /// The commissions whose results make up this one.
    pub lower_commissions: Vec<LowerCommission>,
    /// The public keys of this commission and of the lower ones.
    pub keys: Vec<StatedKey>,
    /// The lower results to verify against those commissions.
    pub parts: Vec<PartSettings>,
    /// The previous results of this election.
    pub earlier: Option<EarlierResults>,
    /// The result whose seats this election fills.
    pub completes: Option<crate::format::CompletesFormat>,
    /// The candidates of the party lists.
    pub lists: Vec<Spanned<PartyList>>,
    /// The annulments, in file order.
    pub annulments: Vec<StatedAnnulment>,
    /// The list settings of each contest.
    pub list_settings: Vec<StatedLists>,
    /// Whether an input file identifies the voter of each ballot.
    pub names_voters: bool,
    /// The patterns of files in the folder that are deliberately not counted.
    pub ignore: Vec<String>,
    /// The questions about the files that were dismissed with `--confirm`, such as `name=Kim`.
    pub confirmed: Vec<String>,
    /// The check and text of each `[[warning]]`.
    pub warnings: Vec<(Option<Id>, Text)>,
    /// The notices that the result shows directly below its outcome.
    pub notices: Vec<Text>,
    /// The `[[original]]` tables.
    pub originals: Vec<Original>,
    /// Whether a total row may match the corrected figures instead of the original ones.
    pub settles_totals: bool,
    /// Whether corrections may replace cells that are not whole numbers.
    pub corrects_cells: bool,
    /// For each contest, the figures that `election.toml` supplies because the files lack them.
    pub unstated: Vec<Unstated>,
}

/// An `[[expect]]` table: the expected totals of a place.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ControlFigures {
    pub contest: OneOrMany<String>,
    /// The indices of the contests to add up.
    #[serde(skip)]
    pub contests: Vec<usize>,
    /// Only this region.
    pub region: Option<String>,
    /// Only this constituency.
    pub constituency: Option<String>,
    /// Only the stations whose identifier is this, or ends in it after a `/`.
    pub station: Option<String>,
    /// The ballots cast, valid or not.
    pub ballots: Option<u64>,
    /// The invalid ballots.
    pub invalid: Option<u64>,
    /// The number of stations.
    pub stations: Option<u64>,
}

impl ControlFigures {
    /// Returns `true` if the figures are not restricted to a place.
    pub fn covers_all_places(&self) -> bool {
        self.region.is_none() && self.constituency.is_none() && self.station.is_none()
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LawFormat {
    pub edition: Option<Spanned<String>>,
    pub quorum: Option<Spanned<ThresholdFormat>>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReadingFormat {
    pub columns: Columns,
    pub ballot_paper: Option<BallotPaper>,
    /// The headers of the files, once for each layout.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub headers: Vec<Vec<String>>,
    /// The reading options that were stated, each as `NAME VALUE`. Added files get them too.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub options: Vec<String>,
    /// The only constituency that the files name, if the election does not tell constituencies apart.
    pub constituency: Option<String>,
    /// Whether the files are those of a runoff.
    #[serde(default, skip_serializing_if = "crate::values::is_default")]
    pub runoff: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Columns {
    #[default]
    Stated,
    Guessed,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum BallotPaper {
    Given,
    AsFound,
}

/// Applies the table `[law]` to `election`.
pub(super) fn apply_law(file: &ElectionFile, format: &LawFormat, election: &mut Election) -> Result<(), Error> {
    let edition = |name: &Spanned<String>| {
        Edition::named(name.get_ref()).ok_or_else(|| {
            let known = Edition::all().iter().map(Edition::name).collect::<Vec<_>>().join(", ");
            file.invalid(name, msg!("no-such-edition")).help(msg!("hint-expected-one-of", known))
        })
    };
    election.edition = format.edition.as_ref().map(edition).transpose()?.map(|edition| edition.name().to_owned());
    let quorum = format.quorum.as_ref().map(|quorum| crate::threshold::read(file, quorum)).transpose()?;
    for contest in &mut election.contests {
        contest.quorum = if matches!(contest.kind, ContestKind::Custom(_)) { quorum } else { None };
    }
    Ok(())
}

pub(super) fn read(file: &ElectionFile, format: &ElectionFormat, election: &Election) -> Result<ExtraSettings, Error> {
    let control = |raw: &Spanned<ControlFigures>| {
        let figures = raw.get_ref();
        if figures.ballots.or(figures.invalid).or(figures.stations).is_none() {
            return Err(file.invalid(raw, msg!("expect-table-empty")));
        }
        let contests = figures.contest.0.iter().map(|name| file.contest(name, election)).collect::<Result<_, _>>()?;
        Ok(ControlFigures { contests, ..figures.clone() })
    };
    let lower_keys = format.lower_commission.iter().flat_map(|lower| {
        lower.get_ref().keys.iter().map(|key| StatedKey { member: None, line: Spanned::new(lower.span(), key.clone()) })
    });
    let readings = || format.reading.iter();
    Ok(ExtraSettings {
        flags: ElectionFlags::from_revision(revision::read(file, format.revision.as_ref(), ElectionFlags::LATEST)?),
        earlier: format.earlier.clone(),
        completes: format.completes.clone(),
        names_voters: format.names_voters,
        ignore: format.ignore.clone(),
        confirmed: format.confirmed.clone(),
        lower_commissions: levels::commissions(file, format)?,
        keys: format.commission.iter().flat_map(commission::keys).chain(lower_keys).collect(),
        parts: levels::parts(file, format)?,
        lists: lists::read(file, format)?,
        annulments: annulments::read(file, format, election)?,
        list_settings: format
            .contest
            .iter()
            .map(|one| list_settings::read(file, one.get_ref()))
            .collect::<Result<_, _>>()?,
        has_guessed_columns: readings().map(|reading| reading.columns == Columns::Guessed).max(),
        has_found_paper: readings().filter_map(|reading| Some(reading.ballot_paper? == BallotPaper::AsFound)).max(),
        controls: format.expect.iter().map(control).collect::<Result<_, _>>()?,
        warnings: format
            .warning
            .iter()
            .map(|warning| Ok((warning.check.clone(), file.name(&warning.text)?)))
            .collect::<Result<_, Error>>()?,
        notices: format.notice.iter().map(|notice| file.name(&notice.text)).collect::<Result<_, _>>()?,
        originals: format.original.clone(),
        settles_totals: format.corrections.as_ref().is_some_and(|table| table.settle_totals || table.unreadable_cells),
        corrects_cells: format.corrections.as_ref().is_some_and(|table| table.unreadable_cells),
        unstated: format
            .contest
            .iter()
            .map(|contest| unstated::read(file, contest.get_ref(), format.law.quorum.is_some()))
            .collect::<Result<_, _>>()?,
    })
}
