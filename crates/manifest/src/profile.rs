//! Profiles, which describe a publisher's file format independently of any election. The caller supplies the file
//! names.

use jiff::civil::date;
use saylau_sources::error::Error;
use saylau_tally::election::{ContestKind, Election};
use saylau_tally::rules::CustomRule;
use saylau_tally::text::{Id, Text};
use serde::Deserialize;
use toml::Spanned;

use super::contests::{nation, new_contest};
use super::layouts::SourceFormat;
use super::totals::TotalsFormat;
use super::values::{Name, OneOrMany};
use super::{Constituencies, ContestSettings, ElectionFile, Settings, sources};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ProfileFormat {
    title: Option<Spanned<Name>>,
    source: Vec<Spanned<TotalsFormat>>,
}

impl ElectionFile {
    /// Returns the profile's sources, with their contests and files filled in.
    pub fn profile_sources(&self, files: &[String]) -> Result<Vec<Spanned<TotalsFormat>>, Error> {
        Ok(self.profile_format(files)?.source)
    }

    fn profile_format(&self, files: &[String]) -> Result<ProfileFormat, Error> {
        let mut format: ProfileFormat = self.parse()?;
        let only = format.source.len() == 1;
        for source in &mut format.source {
            let span = source.span();
            let source = source.get_mut();
            // If there are several sources, each selects its files by name, in any folder.
            let raw = source.files.take();
            let raw = if only { None } else { raw.map(|files| files.into_inner().0) };
            let own = match raw {
                Some(raw) => raw.iter().map(|file| Spanned::new(file.span(), file_name(file.get_ref()))).collect(),
                None => files.iter().map(|file| Spanned::new(span.clone(), file.clone())).collect(),
            };
            if source.contest.is_none() && source.columns.get_ref().contest.is_none() {
                source.contest = Some(Spanned::new(span.clone(), "contest".to_owned()));
            }
            source.files = Some(Spanned::new(span, OneOrMany(own)));
        }
        Ok(format)
    }

    /// Returns the settings for counting `files` with this profile, without electing anyone.
    ///
    /// The election has the contests that the sources name, followed by `contests`, which were found in the files.
    pub fn profile_settings(&self, files: &[String], contests: &[String]) -> Result<Settings, Error> {
        let format = self.profile_format(files)?;
        let named = format.source.iter().filter_map(|source| source.get_ref().contest.as_ref());
        let mut named: Vec<String> = named.map(|contest| contest.get_ref().clone()).collect();
        named.extend(contests.iter().cloned());
        let in_constituencies =
            format.source.iter().any(|source| source.get_ref().columns.get_ref().constituency.is_some());
        let constituencies = if in_constituencies { Constituencies::AsFound } else { Constituencies::Nation };
        let title = format.title.as_ref().map_or_else(|| Ok(Text::same("Results")), |title| self.name(title))?;
        let mut election = Election {
            id: Id::nation(),
            title,
            // The date is irrelevant to a plain count.
            date: date(2000, 1, 1),
            edition: None,
            part: None,
            regions: Vec::new(),
            parties: Vec::new(),
            contests: Vec::new().into(),
        };
        for name in named {
            // An invalid contest name is reported later, with its row.
            let Ok(id) = Id::new(name) else { continue };
            if election.contest(&id).is_none() {
                let listed = Vec::from_iter((!in_constituencies).then(|| nation(None, Vec::new())));
                election.contests.push(new_contest(id, ContestKind::Custom(CustomRule::Count), listed));
            }
        }
        let as_found = |_| ContestSettings { constituencies, options_as_found: true, ..ContestSettings::default() };
        let contests: Vec<_> = election.contests.iter().map(as_found).collect();
        let described = format.source.into_iter().map(|source| SourceFormat::Totals(source.into())).collect();
        let (_, mut sources) = sources::read(self, None, described, &election, &contests)?;
        // All contests are counted, so there are no others.
        for source in &mut sources {
            source.skips_other_contests = false;
        }
        Ok(Settings {
            election,
            contests,
            stations: None,
            reported: None,
            register: None,
            sources,
            below: Vec::new(),
            decisions: Vec::new(),
            acceptances: Vec::new(),
            assumptions: Vec::new(),
            calendar: None,
            commission: None,
            replaces: None,
            previous: None,
            corrections: None,
            min_ballots: None,
            together: Vec::new(),
        })
    }
}

/// Returns the last component of `path`.
fn file_name(path: &str) -> String {
    path.rsplit('/').next().unwrap_or(path).to_owned()
}
