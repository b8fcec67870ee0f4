//! Writes the `election.toml` for files that match a profile, by copying the profile's sources.

use std::path::PathBuf;

use saylau_ingest::Loaded;
use saylau_statement::compile::text;
use saylau_tally::election::Contest;
use saylau_tally::text::Language;
use serde::Deserialize;
use toml::Spanned;

use super::Writer;
use crate::compile::{BallotOption, Draft, options};
use crate::open::folder::name_paths;
use crate::request::choices::{DraftChoices, DraftKind};
use crate::request::profiles::Profile;

/// The part of a profile that drafting needs to parse.
#[derive(Deserialize)]
struct Sources {
    source: Vec<Source>,
}

#[derive(Deserialize)]
struct Source {
    files: Option<Spanned<toml::Value>>,
    contest: Option<String>,
    columns: toml::Table,
}

/// Drafts an election from the text of a `profile` and its `contests`. `None` for a yes/no question, whose answers
/// would have to be identified.
pub(crate) fn by_profile(
    profile: &str,
    paths: &[PathBuf],
    contests: &[Contest],
    choices: &DraftChoices,
) -> Option<Draft> {
    if choices.answers() {
        return None;
    }
    let files = name_paths(paths.iter().map(PathBuf::as_path));
    let mut writer = Writer::default();
    writer.head(&files.first()?.1, &[], &[], choices);
    for contest in contests {
        writer.begin_contest(contest.id.as_str(), choices);
        writer.toml.line("options = \"as-found\"  # whoever the files name");
        if contest.constituencies.iter().any(|constituency| constituency.id.as_str() != "nation") {
            writer.toml.line("constituencies = \"as-found\"  # in the files");
        }
        if let Some(votes) = choices.votes_each {
            writer.toml.key("votes_each", &votes.to_string());
        }
        if choices.kind == DraftKind::Custom {
            writer.rule(choices, [contest.title.get(Language::English)], contests.len() > 1);
        }
        writer.options("contest.option", &with_roles(contest), choices);
    }
    writer.toml.line("");
    let names: Vec<String> = files.iter().map(|(_, name)| text(name)).collect();
    writer.toml.text.push_str(&with_files(profile, &format!("[{}]", names.join(", ")))?);
    Some(writer.finish(files))
}

/// The options of a contest that are not candidates: "against all" and write-ins.
fn with_roles(contest: &Contest) -> Vec<BallotOption> {
    let options = contest.constituencies.iter().flat_map(|constituency| &constituency.options);
    let mut options = options::from_names(options.map(|option| option.id.as_str()));
    options.retain(|option| option.id == option.name && option.is_nobody());
    options
}

/// A profile's leading comment and sources, with their `files` and `contest` keys filled in.
fn with_files(profile: &str, files: &str) -> Option<String> {
    let mut sources = toml::from_str::<Sources>(profile).ok()?.source;
    let mut profile = profile.to_owned();
    // A single source reads every file. With several, each keeps its own file names, without the folders.
    for written in sources.iter().rev().filter_map(|source| source.files.as_ref()) {
        let listed = written.get_ref().as_array().map_or(std::slice::from_ref(written.get_ref()), Vec::as_slice);
        let names: Vec<String> = listed.iter().filter_map(|file| file.as_str()?.rsplit('/').next()).map(text).collect();
        let own = format!("[{}]", names.join(", "));
        profile.replace_range(written.span(), if sources.len() == 1 { files } else { &own });
    }
    let begins = |line: &str| line.trim_start().starts_with("[[source]]");
    let comment = profile.lines().take_while(|line| line.starts_with('#')).map(|line| format!("{line}\n"));
    let mut written: String = comment.collect();
    for line in profile.lines().skip_while(|line| !begins(line)) {
        written.push_str(line);
        written.push('\n');
        if !begins(line) {
            continue;
        }
        let source = sources.remove(0);
        if source.contest.is_none() && !source.columns.contains_key("contest") {
            written.push_str("contest = \"contest\"\n");
        }
        if source.files.is_none() {
            written.extend(["files = ", files, "\n"]);
        }
    }
    Some(written)
}

impl Profile {
    /// Drafts an `election.toml` for files `counted` by this profile; `None` if the profile does not say enough for
    /// one.
    pub fn draft(&self, paths: &[PathBuf], counted: &Loaded, choices: &DraftChoices) -> Option<Draft> {
        by_profile(&self.text, paths, &counted.election.contests, choices)
    }
}
