//! Profiles describe the file formats of particular publishers. The built-in ones are recognised by their columns.

use std::ops::Deref;
use std::path::{Path, PathBuf};

use saylau_ingest::{Loaded, Options, load_inputs_by_profile, matching_profiles};
use saylau_sheets::error::Error;
use saylau_sheets::input::{InputPath, Store};
use saylau_tally::finding::{Code, Finding, Severity};

use crate::ask::DraftError;

macro_rules! shipped {
    ($($name:literal)*) => { &[$(($name, include_str!(concat!("../../profiles/", $name, ".toml")))),*] };
}

/// The built-in profiles, as pairs of name and TOML text.
const SHIPPED: &[(&str, &str)] = shipped! {
    "australia-house"
    "brazil-tse"
    "canada-polls"
    "czechia-deputies"
    "czechia-deputies-turnout"
    "denmark-folketing"
    "france-deputies"
    "france-president"
    "france-president-summary"
    "georgia-president"
    "germany-bundestag"
    "germany-bundestag-flat"
    "india-form-20"
    "israel-knesset"
    "kazakhstan-protocols"
    "korea-president"
    "mecklenburg-landtag"
    "mexico-president-2024"
    "mexico-state-governor"
    "netherlands-eml"
    "openelections"
    "poland-president"
    "saarland-landtag"
    "schleswig-landtag"
    "slovenia-referendum"
    "switzerland-st-gallen"
    "taiwan-lists"
    "uk-commons"
};

/// The one profile that is never recognised automatically: its columns don't show whether an election is a primary, or
/// what a county calls its totals.
const ONLY_BY_NAME: &str = "openelections";

/// The description of a publisher's file format, as `[[source]]` tables like those of `election.toml`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Profile {
    name: String,
    #[doc(hidden)]
    pub text: String,
}

impl Profile {
    /// Creates a profile from the user's TOML text. The name is shown in errors.
    pub fn new(name: impl Into<String>, text: impl Into<String>) -> Self {
        Self { name: name.into(), text: text.into() }
    }

    /// Every profile that ships with the program.
    pub fn shipped() -> impl Iterator<Item = Self> {
        SHIPPED.iter().map(|(name, text)| Self::new(*name, *text))
    }

    /// The profile's name.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Finds the built-in profile that fits the files, and returns it with its count. A profile fits only if the files
    /// have every column that it names, all rows can be counted, and nothing contradicts it.
    pub fn recognise(paths: &[PathBuf], options: &Options) -> Result<Option<(Self, Loaded)>, DraftError> {
        let mut all = Self::fitting(&Store::default().all(paths), options);
        if all.len() > 1 {
            let names: Vec<String> = all.iter().map(|(profile, _)| format!("--profile {}", profile.name)).collect();
            return Err(DraftError::Profiles { file: paths[0].display().to_string(), profiles: names.join(", ") });
        }
        Ok(all.pop())
    }

    pub fn fitting(paths: &[InputPath], options: &Options) -> Vec<(Self, Loaded)> {
        let mut fit: Option<Vec<&str>> = None;
        for path in paths {
            let known = fit.as_ref();
            let left: Vec<_> = SHIPPED
                .iter()
                .copied()
                .filter(|(name, _)| *name != ONLY_BY_NAME && known.is_none_or(|known| known.contains(name)))
                .collect();
            if left.is_empty() || !path.is_file() {
                return Vec::new();
            }
            fit = Some(matching_profiles(&left, path));
        }
        // Unmapped columns that may hold votes indicate another layout, even if they would change no seat.
        let doubts =
            |finding: &Finding| finding.severity == Severity::Blocking || finding.code == Code::ColumnsMayBeVotes;
        let clean = |loaded: &Loaded| !loaded.findings.iter().any(doubts);
        let fit = fit.unwrap_or_default().into_iter();
        let profiles = fit.filter_map(|name| Self::shipped().find(|profile| profile.name == name));
        let counted =
            profiles.filter_map(|profile| Some((profile.count_inputs(paths, options).ok().filter(clean)?, profile)));
        counted.map(|(loaded, profile)| (profile, loaded)).collect()
    }

    /// Counts files exactly as this profile describes them, without any detection.
    pub fn count(&self, paths: &[PathBuf], options: &Options) -> Result<Loaded, Error> {
        self.count_inputs(&Store::default().all(paths), options)
    }

    pub fn count_inputs(&self, paths: &[InputPath], options: &Options) -> Result<Loaded, Error> {
        load_inputs_by_profile((&self.name, self.text.as_bytes()), &with_display_names(paths), options)
    }
}

/// Pairs each path with a display name: the bare file name if all of those differ, else the full path.
pub fn with_display_names<P: Clone + Deref<Target = Path>>(paths: &[P]) -> Vec<(P, String)> {
    let whole = |path: &Path| path.display().to_string();
    let short = |path: &Path| path.file_name().map_or_else(|| whole(path), |name| name.to_string_lossy().into_owned());
    let mut names: Vec<String> = paths.iter().map(|path| short(path)).collect();
    names.sort();
    names.dedup();
    let apart = names.len() == paths.len();
    paths.iter().map(|path| (path.clone(), if apart { short(path) } else { whole(path) })).collect()
}
