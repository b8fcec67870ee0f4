//! Profiles describe the files of particular publishers. The built-in ones are recognised by their columns.

use std::collections::BTreeSet;
use std::io::Read;

use saylau_i18n::message::{Message, msg};
use saylau_manifest::ElectionFile;
use saylau_manifest::manifest::{AsFound, SourceFormat, unspanned};
use saylau_sources::error::Error;
use saylau_sources::input::InputPath;
use saylau_sources::opening::OpenSettings;
use saylau_tally::Kind;
use saylau_tally::election::Role as OptionRole;
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::mapping::Layout;

use super::contests::{BallotPaper, Contest};
use super::manifest::{Draft, id};
use super::{Answer, Argument, ByProfile, ImportError, Question, Reading, Recognised, Request, remembered};
use crate::count::load_by_profile;
use crate::count::loaded::Loaded;
use crate::count::totals::matching_profiles;
use crate::dictionary::words;
use crate::questions::Check;
use crate::table::paths;

/// A built-in profile.
struct Shipped {
    name: &'static str,
    text: &'static str,
    /// A text that it can read has one of these words near its start.
    clues: &'static [&'static str],
}

/// The files in the folder `profiles`, as the build script lists them.
static SHIPPED: &[Shipped] = &include!(concat!(env!("OUT_DIR"), "/profiles.rs"));

/// How many bytes at the start of a text are searched for the clues.
const CLUE_BYTES: u64 = 1 << 16;

/// The profiles that are never recognised. The first has only documented headers, so the importer reads and checks its
/// files itself. The columns of the second do not show whether an election is a primary.
const ONLY_BY_NAME: [&str; 2] = ["kazakhstan-protocols", "openelections"];

/// The description of a publisher's file format, as `[[source]]` tables like those of `election.toml`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Profile {
    name: String,
    text: String,
}

impl Profile {
    /// Creates a profile from TOML text. The name is shown in errors.
    pub fn new(name: impl Into<String>, text: impl Into<String>) -> Self {
        Self { name: name.into(), text: text.into() }
    }

    /// Returns every built-in profile.
    pub fn shipped() -> impl Iterator<Item = Self> {
        SHIPPED.iter().map(|profile| Self::new(profile.name, profile.text))
    }

    /// Returns the profile's name.
    pub fn name(&self) -> &str {
        &self.name
    }

    fn count(&self, files: &[(InputPath, String)], request: &Request) -> Result<Loaded, Error> {
        load_by_profile((&self.name, self.text.as_bytes()), files, &request.options)
    }
}

/// Drafts the election of files that a profile describes; `None` if none does.
pub(super) fn describe(request: &Request) -> Result<Option<Recognised>, ImportError> {
    let choices = &request.choices;
    // Profiles do not state which answer means yes, which vote is for lists, or which files have a runoff.
    let is_applicable = !choices.is_question()
        && choices.questions.is_empty()
        && !request.has_both_votes()
        && request.second_round.is_empty();
    let chosen = match &request.reading.profile {
        ByProfile::Named(profile) if is_applicable => Some(profile),
        ByProfile::Named(_) => return Err(msg!("profile-not-applicable").into()),
        ByProfile::Recognised if is_applicable && !request.reading.is_strict && request.paper.is_empty() => None,
        _ => return Ok(None),
    };
    let (paths, mut taken) = (paths::expand(request.files)?, BTreeSet::from(["election.toml".to_owned()]));
    let files: Vec<_> = paths.iter().map(|path| (path.clone(), paths::free(&mut taken, None, path))).collect();
    let found = match chosen {
        Some(profile) => Some((profile.clone(), profile.count(&files, request)?)),
        None => recognise(&files, request)?,
    };
    let Some((profile, loaded)) = found else { return Ok(None) };

    let contests: Vec<Contest> = loaded.election.contests.iter().map(|own| contest(own, request)).collect();
    let mut draft = Draft::new(request, &contests, &files[0].1, false)?;
    for (format, own) in draft.format.contest.iter_mut().map(toml::Spanned::get_mut).zip(&loaded.election.contests) {
        let is_national = own.constituencies.iter().all(|constituency| constituency.id.as_str() == "nation");
        format.options = request.paper.is_empty().then(|| unspanned(AsFound::AsFound));
        format.constituencies = (!is_national).then(|| unspanned(AsFound::AsFound));
    }
    let names: Vec<String> = files.iter().map(|(_, name)| name.clone()).collect();
    let sources = ElectionFile::named(&profile.name, profile.text.as_bytes())?.profile_sources(&names)?;
    draft.format.source = sources.into_iter().map(|source| SourceFormat::Totals(source.into())).collect();
    let stated = stated_by(&profile, &loaded).iter().map(|kind| (*kind).to_owned());
    draft.format.confirmed = stated.chain(request.reading.confirmed.iter().cloned()).collect();
    remembered::record(&mut draft.format, &[], request);
    let name = profile.name();
    let note = match chosen {
        Some(_) => msg!("profile-used", name),
        None => msg!("profile-detected", name),
    };
    let reading = Reading { notes: vec![note], ..Reading::default() };
    let count = (!choices.decides() && choices.votes_each.is_none() && request.paper.is_empty()).then_some(loaded);
    Ok(Some(Recognised { draft, files, reading, is_closed: None, count }))
}

/// Returns the kinds of doubt that a profile settles, as entries of `confirmed`.
fn stated_by(profile: &Profile, loaded: &Loaded) -> &'static [&'static str] {
    if Profile::shipped().any(|shipped| shipped == *profile) {
        // The publisher states the names, and its further columns are known to say nothing about the rows.
        &["column", "name", "question"]
    } else if loaded.mappings.iter().any(|mapping| mapping.layout == Layout::Long) {
        // The names come from the cells.
        &["column"]
    } else {
        &["column", "name"]
    }
}

/// Returns the built-in profile that fits the files, with its count. It fits if the files have every column that it
/// names, and nothing in their count contradicts it.
fn recognise(files: &[(InputPath, String)], request: &Request) -> Result<Option<(Profile, Loaded)>, Question> {
    let start = files.first().and_then(|(path, name)| start_of_text(path, name));
    let may_fit = |profile: &&Shipped| {
        let has_clue = |start: &String| profile.clues.iter().any(|clue| start.contains(clue));
        !ONLY_BY_NAME.contains(&profile.name) && start.as_ref().is_none_or(has_clue)
    };

    let mut left: Vec<_> = SHIPPED.iter().filter(may_fit).map(|profile| (profile.name, profile.text)).collect();
    for (path, _) in files {
        if left.is_empty() || !path.is_file() {
            return Ok(None);
        }
        let matching = matching_profiles(&left, path);
        left.retain(|(name, _)| matching.contains(name));
    }
    // Further columns that may hold votes indicate another layout.
    let contradicts =
        |finding: &Finding| finding.severity == Severity::Blocking || finding.code == Code::ColumnsMayBeVotes;
    let counted = |(name, text): (&str, &str)| {
        let profile = Profile::new(name, text);
        let loaded = profile.count(files, request).ok()?;
        (!loaded.findings.iter().any(contradicts)).then_some((profile, loaded))
    };
    let mut fitting: Vec<_> = left.into_iter().filter_map(counted).collect();
    if fitting.len() < 2 {
        return Ok(fitting.pop());
    }
    let answer =
        |(profile, _): &(Profile, Loaded)| Answer::new([Argument::new("profile", profile.name())], Message::default());
    let text = msg!("ask-which-profile");
    Err(Question::new(Check::Reading, files[0].0.display().to_string(), text, fitting.iter().map(answer)))
}

/// Returns the start of a file, if it is an ordinary text in UTF-8.
fn start_of_text(path: &InputPath, name: &str) -> Option<String> {
    if !path.is_file() {
        return None;
    }
    let (opened, mut start) =
        (path.stream(name, &OpenSettings::default()).ok().filter(|own| own.read_as.is_none())?, Vec::new());
    opened.text.take(CLUE_BYTES).read_to_end(&mut start).ok()?;
    start.truncate(memchr::memrchr(b'\n', &start).unwrap_or(start.len()));
    String::from_utf8(start).ok()
}

/// Returns a contest with the given ballot paper or, without one, only the non-candidate options.
fn contest(found: &saylau_tally::election::Contest, request: &Request) -> Contest<'static> {
    let options = found.constituencies.iter().flat_map(|constituency| &constituency.options);
    let has_role = |name: &&str| match words::option_role(name) {
        OptionRole::WriteIn => request.choices.kind == Kind::Custom,
        role => role == OptionRole::AgainstAll,
    };
    let special = options.map(|option| option.id.as_str()).filter(has_role).filter(|name| id(name) == *name);
    let mut names: Vec<String> = request.paper.iter().map(|line| line.name.clone()).collect();
    for name in special {
        names.extend(names.iter().all(|known| known != name).then(|| name.to_owned()));
    }
    Contest {
        id: found.id.to_string(),
        kind: request.choices.kind,
        is_for_lists: request.choices.is_for_lists(),
        terms: super::agenda::Terms::shared(request),
        papers: vec![BallotPaper { names, ..BallotPaper::default() }],
        is_paper_given: !request.paper.is_empty(),
        ..Contest::default()
    }
}
