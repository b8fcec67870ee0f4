//! What was assumed, left over or found doubtful, to be worded in any language.

use std::slice;
use std::sync::Arc;

use saylau_report::{FindingMessage, finding_messages};
use saylau_tally::election::Election;
use saylau_tally::finding::{self, Acceptance, Severity};
use saylau_tally::message::Message;
use saylau_tally::text::Language;

/// An assumption, a loose end, or a doubt about the figures.
#[derive(Clone, Debug)]
pub struct Finding(About);

#[derive(Clone, Debug)]
enum About {
    Count {
        finding: finding::Finding,
        election: Arc<Election>,
        is_accepted: bool,
    },
    /// Something in the files that is not used, and does not matter to the outcome.
    LooseEnd(Message),
}

impl Finding {
    pub(crate) fn all(findings: &[finding::Finding], acceptances: &[Acceptance], election: &Election) -> Vec<Self> {
        let shared = Arc::new(election.clone());
        let of = |finding: &finding::Finding| {
            let is_accepted = acceptances.iter().any(|acceptance| acceptance.covers(finding));
            Self(About::Count { finding: finding.clone(), election: Arc::clone(&shared), is_accepted })
        };
        let mut all: Vec<Self> = findings.iter().map(of).collect();
        all.sort_by_key(|finding| std::cmp::Reverse(finding.of_count().map(|finding| finding.severity)));
        all
    }

    pub(crate) fn loose_end(line: Message) -> Self {
        Self(About::LooseEnd(line))
    }

    /// Its station and its figures, unless it is a loose end.
    #[doc(hidden)]
    pub fn of_count(&self) -> Option<&finding::Finding> {
        if let About::Count { finding, .. } = &self.0 { Some(finding) } else { None }
    }

    /// Its code, as the reference of findings lists it; `loose-end` for a part of the files that is not used.
    pub fn code(&self) -> &str {
        self.of_count().map_or("loose-end", |finding| &finding.code)
    }

    /// Returns the code of the check that raised a warning about the reading of files, such as `near-names`.
    pub fn check(&self) -> Option<&str> {
        self.of_count()?.check()
    }

    /// Whether it stands against a certified result, and the commission has not accepted it.
    pub fn is_blocking(&self) -> bool {
        matches!(&self.0, About::Count { finding, is_accepted: false, .. } if finding.severity == Severity::Blocking)
    }

    /// Whether a reader of the result has to be told of it. Anything else is a note.
    pub fn is_warning(&self) -> bool {
        self.of_count().is_some_and(|finding| finding.severity != Severity::Note)
    }

    /// The file, by its name in the election's folder, and the line.
    pub fn place(&self) -> Option<(&str, u64)> {
        self.of_count()?.place.as_ref().map(|place| (place.file.as_str(), place.line))
    }

    /// What was found.
    pub fn text(&self, language: Language) -> String {
        match &self.0 {
            About::LooseEnd(line) => line.get(language).to_owned(),
            About::Count { .. } => self.worded(language).map(|worded| worded.message).unwrap_or_default(),
        }
    }

    /// What to do about it; empty where nothing is to be done.
    pub fn help(&self, language: Language) -> String {
        self.worded(language).map(|worded| worded.help).unwrap_or_default()
    }

    fn worded(&self, language: Language) -> Option<FindingMessage<'_>> {
        let About::Count { finding, election, .. } = &self.0 else { return None };
        finding_messages(slice::from_ref(finding), &[], Some(election), language).pop()
    }
}
