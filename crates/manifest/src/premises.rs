//! What a result rests on besides its files: the law that was named, how the files came to be read, the control
//! figures, the lower commissions and the party lists.

use saylau_i18n::message::say;
use saylau_sources::error::Error;
use saylau_tally::election::Election;
use saylau_tally::law::Edition;
use saylau_tally::share::Threshold;
use serde::{Deserialize, Serialize};
use toml::Spanned;

use crate::format::{BarFormat, ElectionFormat};
use crate::revision::{self, ElectionFlags};
use crate::values::OneOrMany;
use crate::{
    Earlier, ElectionFile, LowerCommission, PartSettings, PartyList, StatedLists, levels, list_settings, lists, rule,
};

/// What `[law]`, `[[reading]]`, `[[expect]]`, `[[lower_commission]]` and `[[list]]` say.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct Premises {
    /// The behaviour that the `revision` selects.
    pub flags: ElectionFlags,
    /// The edition that decides instead of the one in force on the day of voting.
    pub edition: Option<&'static Edition>,
    /// The share of the voters who must cast a ballot in a custom contest.
    pub quorum: Option<Threshold>,
    /// Whether the role of any column was guessed; `None` if the file does not say.
    pub has_guessed_columns: Option<bool>,
    /// Whether any ballot paper was taken from the votes; `None` if the file does not say.
    pub has_found_paper: Option<bool>,
    /// The figures that the count must have.
    pub controls: Vec<ControlFigures>,
    /// The commissions whose results make up this one.
    pub lower_commissions: Vec<LowerCommission>,
    /// The results that are held against them.
    pub parts: Vec<PartSettings>,
    /// The results that came before this one.
    pub earlier: Option<Earlier>,
    /// The candidates of the party lists.
    pub lists: Vec<Spanned<PartyList>>,
    /// The list settings of each contest.
    pub list_settings: Vec<StatedLists>,
    /// Whether the file states that an input shows who cast each ballot.
    pub names_voters: bool,
    /// The patterns of files in the folder that are deliberately not counted.
    pub ignore: Vec<String>,
    /// The doubts about the reading that were answered with `--confirm`, such as `name=Kim`.
    pub confirmed: Vec<String>,
}

/// One `[[expect]]`: what the stations of a place add up to.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ControlFigures {
    pub contest: OneOrMany<String>,
    /// The positions of the contests that are added up.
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
    /// Whether it names no place.
    pub fn is_of_all_places(&self) -> bool {
        self.region.is_none() && self.constituency.is_none() && self.station.is_none()
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LawFormat {
    pub edition: Option<Spanned<String>>,
    pub quorum: Option<Spanned<BarFormat>>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReadingFormat {
    pub columns: Columns,
    pub ballot_paper: Option<BallotPaper>,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Columns {
    Stated,
    Guessed,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum BallotPaper {
    Given,
    AsFound,
}

pub(super) fn read(file: &ElectionFile, format: &ElectionFormat, election: &Election) -> Result<Premises, Error> {
    let edition = |name: &Spanned<String>| {
        Edition::named(name.get_ref()).ok_or_else(|| {
            let known = Edition::all().iter().map(Edition::name).collect::<Vec<_>>().join(", ");
            file.complain(name.span(), say!("there is no such edition of the law")).help(say!("write one of: {known}"))
        })
    };
    let control = |written: &Spanned<ControlFigures>| {
        let figures = written.get_ref();
        if figures.ballots.or(figures.invalid).or(figures.stations).is_none() {
            return Err(file.complain(written.span(), say!("this table needs `ballots`, `invalid` or `stations`")));
        }
        let contests = figures.contest.0.iter().map(|name| file.contest(name, election)).collect::<Result<_, _>>()?;
        Ok(ControlFigures { contests, ..figures.clone() })
    };
    let readings = || format.reading.iter();
    Ok(Premises {
        flags: ElectionFlags::of(revision::read(file, format.revision.as_ref(), ElectionFlags::LATEST)?),
        earlier: format.earlier.clone(),
        names_voters: format.names_voters,
        ignore: format.ignore.clone(),
        confirmed: format.confirmed.clone(),
        lower_commissions: levels::commissions(file, format)?,
        parts: levels::parts(file, format)?,
        lists: lists::read(file, format)?,
        list_settings: format
            .contest
            .iter()
            .map(|one| list_settings::read(file, one.get_ref()))
            .collect::<Result<_, _>>()?,
        edition: format.law.edition.as_ref().map(edition).transpose()?,
        quorum: format.law.quorum.as_ref().map(|quorum| rule::read_bar(file, quorum)).transpose()?,
        has_guessed_columns: readings().map(|reading| reading.columns == Columns::Guessed).max(),
        has_found_paper: readings().filter_map(|reading| Some(reading.ballot_paper? == BallotPaper::AsFound)).max(),
        controls: format.expect.iter().map(control).collect::<Result<_, _>>()?,
    })
}
