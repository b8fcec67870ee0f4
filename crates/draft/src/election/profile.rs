//! States the election of files that match a profile.

use std::path::PathBuf;

use saylau_ingest::Loaded;
use saylau_statement::compile::{self, BallotOption, Constituencies, Election, Layout, Source, VotesEach, with_files};
use saylau_tally::election::Contest;
use saylau_tally::text::Language;

use super::contest::{contest, paper};
use super::{Draft, Stated};
use crate::election;
use crate::election::options::from_names;
use crate::request::DraftChoices;
use crate::request::profiles::Profile;
use crate::source::folder::name_paths;

/// The options of a contest that are not candidates: "against all" and write-ins.
fn with_roles(contest: &Contest) -> Vec<BallotOption> {
    let options = contest.constituencies.iter().flat_map(|constituency| &constituency.options);
    let mut options = from_names(options.map(|option| option.id.as_str()));
    options.retain(|option| option.id == option.name && option.is_nobody());
    options
}

impl Profile {
    /// Drafts an `election.toml` for files `counted` by this profile; `None` if the profile does not say enough for
    /// one.
    pub fn draft(&self, paths: &[PathBuf], counted: &Loaded, choices: &DraftChoices) -> Option<Draft> {
        self.state(paths, &counted.election.contests, choices).map(Stated::compile)
    }

    /// `None` for a question, since no profile says which answer means yes.
    #[doc(hidden)]
    pub fn state(&self, paths: &[PathBuf], contests: &[Contest], choices: &DraftChoices) -> Option<Stated> {
        let files = name_paths(paths.iter().map(PathBuf::as_path));
        let names: Vec<String> = files.iter().map(|(_, name)| name.clone()).collect();
        let state = |own: &Contest| {
            let (mut assumed, is_national) =
                (Vec::new(), own.constituencies.iter().all(|one| one.id.as_str() == "nation"));
            compile::Contest {
                has_options_as_found: true,
                constituencies: if is_national { Constituencies::Nation } else { Constituencies::AsFound },
                votes_each: choices.votes_each.map(VotesEach::Stated),
                options: paper(&with_roles(own), choices, &mut assumed),
                assumed,
                ..contest(own.id.as_str(), [own.title.get(Language::English)], contests.len() > 1, choices)
            }
        };
        let layout = Layout::Profile(with_files(&self.text, &names).filter(|_| !choices.answers())?);
        let election = Election {
            contests: contests.iter().map(state).collect(),
            sources: vec![Source::new(names, layout)],
            ..election::empty(&files.first()?.1, choices)
        };
        Some(Stated { election, files, copy: None })
    }
}
