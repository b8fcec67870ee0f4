//! The sources of a publisher's profile, for the files at hand.

use serde::Deserialize;
use toml::Spanned;

use super::{list, text};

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

/// A profile's leading comment and sources, with their `files` and `contest` keys filled in.
pub fn with_files(profile: &str, files: &[String]) -> Option<String> {
    let files = &list(files);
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
