//! Checks the day of voting against the dates in the table `calendar` of `election.toml`.

use saylau_i18n::message::{ToMessage, msg};
use saylau_manifest::{ElectionFile, Settings};
use saylau_parliament::calendar::{Fact, Facts, Given, election_day};
use saylau_sources::error::Error;
use saylau_sources::nearest::did_you_mean;
use saylau_tally::finding::Finding;
use toml::Spanned;

/// Returns a finding for each contest whose lawful days the calendar knows.
pub(crate) fn check(file: &ElectionFile, settings: &Settings) -> Result<Vec<Finding>, Error> {
    let Some((calendar, date)) = &settings.calendar else { return Ok(Vec::new()) };
    let mut facts = Facts::default();
    for (name, value) in &calendar.given {
        let Some(fact) = Fact::from_name(name.get_ref()) else {
            let error = file.invalid(name, msg!("calendar-date-unknown", name = name.get_ref()));
            let meant = did_you_mean(name.get_ref(), Fact::ALL.map(Fact::name));
            return Err(error.help(msg!("hint-calendar-list", meant)));
        };
        facts.given.insert(fact, given(file, value)?);
    }
    let findings = election_day(&settings.election, calendar.occasion, &facts)
        .map_err(|error| file.error_at(date.clone(), error.to_message()))?;
    Ok(findings.into_iter().map(|finding| finding.at(file.place(date.clone()))).collect())
}

fn given(file: &ElectionFile, value: &Spanned<toml::Value>) -> Result<Given, Error> {
    let text = match value.get_ref() {
        toml::Value::Datetime(written) => written.to_string(),
        toml::Value::String(text) => text.clone(),
        other => other.to_string(),
    };
    text.parse().map_err(|_| file.invalid(value, msg!("calendar-date-invalid", text)).help(msg!("hint-calendar-date")))
}
