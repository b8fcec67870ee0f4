//! The values that `vote.toml` and files of cases share.

use std::collections::BTreeMap;

use crate::term::When;
use crate::votes::condition::{Commission, Expert, Facts, LastDissolution, Never, Proposer, ReferendumFigures};
use crate::votes::motion::{EDITION, IN_FORCE_FROM, IN_FORCE_UNTIL};
use crate::votes::roll::{Body, BodyCount, Choice, TotalNumber, statutory_seats};
use jiff::civil::{Date, Time};
use saylau_i18n::message::{Message, msg};
use saylau_sources::error::Error;
use saylau_sources::toml_text::TomlText;
use serde::de::Error as _;
use serde::{Deserialize, Deserializer};
use toml::Spanned;
use toml::value::Datetime;

/// The bodies that a file can name; the Parliament as one is never counted, only its Chambers.
pub(crate) const BODIES: &[Body] = &[Body::Senate, Body::Majilis, Body::ConstitutionalCouncil, Body::Maslikhat];

/// A TOML date or date-time.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Moment(pub When);

impl<'de> Deserialize<'de> for Moment {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Self::from_toml(Datetime::deserialize(deserializer)?).map_err(|message| D::Error::custom(message.encode()))
    }
}

/// A day, or the word `never`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct MomentOrNever(Option<Moment>);

impl<'de> Deserialize<'de> for MomentOrNever {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        match toml::Value::deserialize(deserializer)? {
            toml::Value::Datetime(written) => Moment::from_toml(written)
                .map(|moment| Self(Some(moment)))
                .map_err(|message| D::Error::custom(message.encode())),
            toml::Value::String(word) if word == "never" => Ok(Self(None)),
            _ => Err(D::Error::custom(msg!("expected-day-or-never").encode())),
        }
    }
}

impl From<MomentOrNever> for LastDissolution {
    fn from(written: MomentOrNever) -> Self {
        written.0.map_or(Self::Never(Never::Never), |moment| Self::On(moment.date()))
    }
}

impl Moment {
    fn from_toml(written: Datetime) -> Result<Self, Message> {
        let wrong = || msg!("expected-day-or-time");
        let (Some(day), None) = (written.date, written.offset) else { return Err(wrong()) };
        let part = |part: u8| i8::try_from(part).map_err(|_| wrong());
        let date = Date::new(i16::try_from(day.year).map_err(|_| wrong())?, part(day.month)?, part(day.day)?)
            .map_err(|_| msg!("no-such-date"))?;
        let Some(time) = written.time else { return Ok(Self(When::from(date))) };
        let time = Time::new(part(time.hour)?, part(time.minute)?, part(time.second.unwrap_or(0))?, 0)
            .map_err(|_| msg!("no-such-time"))?;
        Ok(Self(When::from(date.to_datetime(time))))
    }

    fn date(self) -> Date {
        self.0.date
    }
}

/// The figures of one body.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct TotalsFormat {
    total: u64,
    seats: Option<u64>,
    present: Option<u64>,
    #[serde(rename = "for")]
    votes_for: u64,
    against: Option<u64>,
    abstained: Option<u64>,
    chairperson: Option<Spanned<String>>,
}

/// The TOML representation of [`Facts`].
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct FactsFormat {
    initiators: Option<u64>,
    proposed_by: Option<Proposer>,
    readings: Option<u64>,
    conclusions: BTreeMap<Expert, bool>,
    commission: Option<Commission>,
    secret: Option<bool>,
    president_consents: Option<bool>,
    president_refused: Option<bool>,
    dissolution_considered: Option<bool>,
    objections_presented: Option<Moment>,
    accused: Option<Moment>,
    first_appeal: Option<Moment>,
    called: Option<Moment>,
    used_this_year: Option<u64>,
    government_draft_not_adopted: Option<bool>,
    senate_rejected: Option<bool>,
    majilis_approved_again: Option<bool>,
    senate_amended: Option<bool>,
    majilis_approved: Option<bool>,
    rejected_twice_this_session: Option<bool>,
    costs_the_state: Option<bool>,
    government_agrees: Option<bool>,
    program_rejected: Option<bool>,
    delegated_from: Option<Moment>,
    delegated_until: Option<Moment>,
    touches_unchangeable: Option<bool>,
    emergency: Option<bool>,
    president_term_ends: Option<Moment>,
    last_dissolution: Option<MomentOrNever>,
    political_crisis: Option<bool>,
    caught_at_the_scene: Option<bool>,
    lacks_state_language: Option<bool>,
    absences: Option<u64>,
    vote_transferred: Option<bool>,
    committees: Option<u64>,
    ground_of_law: Option<bool>,
    barred_by_council: Option<bool>,
    beyond_the_call: Option<bool>,
    total_number: Option<TotalNumber>,
    results_transferred: Option<bool>,
    referendum: Option<ReferendumFigures>,
}

impl From<FactsFormat> for Facts {
    fn from(written: FactsFormat) -> Self {
        let day = |moment: Option<Moment>| moment.map(Moment::date);
        Self {
            initiators: written.initiators,
            proposed_by: written.proposed_by,
            readings: written.readings,
            conclusions: written.conclusions,
            commission: written.commission,
            secret: written.secret,
            president_consents: written.president_consents,
            president_refused: written.president_refused,
            dissolution_considered: written.dissolution_considered,
            objections_presented: day(written.objections_presented),
            accused: day(written.accused),
            first_appeal: day(written.first_appeal),
            called: written.called.map(|moment| moment.0),
            used_this_year: written.used_this_year,
            government_draft_not_adopted: written.government_draft_not_adopted,
            senate_rejected: written.senate_rejected,
            majilis_approved_again: written.majilis_approved_again,
            senate_amended: written.senate_amended,
            majilis_approved: written.majilis_approved,
            rejected_twice_this_session: written.rejected_twice_this_session,
            costs_the_state: written.costs_the_state,
            government_agrees: written.government_agrees,
            program_rejected: written.program_rejected,
            delegated_from: day(written.delegated_from),
            delegated_until: day(written.delegated_until),
            touches_unchangeable: written.touches_unchangeable,
            emergency: written.emergency,
            president_term_ends: day(written.president_term_ends),
            last_dissolution: written.last_dissolution.map(LastDissolution::from),
            political_crisis: written.political_crisis,
            caught_at_the_scene: written.caught_at_the_scene,
            lacks_state_language: written.lacks_state_language,
            absences: written.absences,
            vote_transferred: written.vote_transferred,
            committees: written.committees,
            ground_of_law: written.ground_of_law,
            barred_by_council: written.barred_by_council,
            beyond_the_call: written.beyond_the_call,
            total_number: written.total_number,
            results_transferred: written.results_transferred,
            referendum: written.referendum,
        }
    }
}

/// Rejects a day on which the 1998 wording was not in force, unless the file names that wording.
pub(super) fn check_edition(
    toml: &TomlText,
    edition: Option<&Spanned<String>>,
    at: &Spanned<Moment>,
) -> Result<(), Error> {
    if let Some(edition) = edition {
        if edition.get_ref() == EDITION {
            return Ok(());
        }
        let message = msg!("vote-edition-unsupported", edition = EDITION);
        return Err(toml.error_at(edition.span(), message).help(msg!("hint-set-edition", edition = EDITION)));
    }
    if (IN_FORCE_FROM..=IN_FORCE_UNTIL).contains(&at.get_ref().0.date) {
        return Ok(());
    }
    let message = msg!("vote-outside-edition", in_force_from = IN_FORCE_FROM, in_force_until = IN_FORCE_UNTIL);
    Err(toml.error_at(at.span(), message).help(msg!("hint-force-edition", edition = EDITION)))
}

/// Converts a table of totals to counts, for a vote on this day.
pub(super) fn counts(
    toml: &TomlText,
    totals: &BTreeMap<Spanned<String>, TotalsFormat>,
    on: Date,
) -> Result<Vec<BodyCount>, Error> {
    let mut counts = Vec::new();
    for (name, totals) in totals {
        let body = toml.named(&msg!("noun-body"), name, BODIES, Body::name)?;
        let choice = |name: &Spanned<String>| toml.named(&msg!("noun-vote-column"), name, &Choice::ALL, Choice::name);
        counts.push(BodyCount {
            seats: totals.seats.or_else(|| statutory_seats(body, on, totals.total)),
            present: totals.present,
            against: totals.against,
            abstained: totals.abstained,
            chairperson: totals.chairperson.as_ref().map(choice).transpose()?,
            ..BodyCount::signatures(body, totals.total, totals.votes_for)
        });
    }
    counts.sort_by_key(|count| count.body);
    Ok(counts)
}
