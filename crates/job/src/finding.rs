//! Localisable findings about an election's inputs.

use std::slice;
use std::sync::Arc;

use saylau_i18n::message::Message;
use saylau_report::{FindingMessage, finding_messages};
use saylau_tally::election::Election;
use saylau_tally::finding::{self, Acceptance, Severity};
use saylau_tally::text::Language;

/// An observation about the inputs: an assumption that was made, unused data (a *loose end*), or a suspicious figure.
#[derive(Clone, Debug)]
pub struct Finding(Repr);

#[derive(Clone, Debug)]
enum Repr {
    Count {
        finding: finding::Finding,
        election: Arc<Election>,
        is_accepted: bool,
    },
    /// Unused data in the input files that does not affect the outcome.
    LooseEnd(Message),
}

impl Finding {
    pub(crate) fn collect_sorted(
        findings: &[finding::Finding],
        acceptances: &[Acceptance],
        election: &Election,
    ) -> Vec<Self> {
        let shared = Arc::new(election.clone());
        let convert = |finding: &finding::Finding| {
            let is_accepted = acceptances.iter().any(|acceptance| acceptance.covers(finding));
            Self(Repr::Count { finding: finding.clone(), election: Arc::clone(&shared), is_accepted })
        };
        let mut all: Vec<Self> = findings.iter().map(convert).collect();
        all.sort_by_key(|finding| std::cmp::Reverse(finding.count_finding().map(|finding| finding.severity)));
        all
    }

    pub(crate) fn loose_end(line: Message) -> Self {
        Self(Repr::LooseEnd(line))
    }

    /// Returns the code under which the findings reference lists this finding, or `loose-end` for unused data.
    pub fn code(&self) -> &str {
        self.count_finding().map_or("loose-end", |finding| &finding.code)
    }

    /// Returns the code of the check that raised this finding, such as `near-names`, if it is a warning about how the
    /// files were read.
    pub fn check(&self) -> Option<&str> {
        self.count_finding()?.check()
    }

    /// Returns `true` if the finding prevents certification and the commission has not accepted it.
    pub fn is_blocking(&self) -> bool {
        matches!(&self.0, Repr::Count { finding, is_accepted: false, .. } if finding.severity == Severity::Blocking)
    }

    /// Returns `true` if the finding must be shown to readers of the result, and `false` if it is only a note.
    pub fn is_warning(&self) -> bool {
        self.count_finding().is_some_and(|finding| finding.severity != Severity::Note)
    }

    /// Returns the file name, relative to the election folder, and the line number that the finding refers to, if any.
    pub fn place(&self) -> Option<(&str, u64)> {
        self.count_finding()?.place.as_ref().map(|place| (place.file.as_str(), place.line))
    }

    /// Returns the [text](Self::text) after the file and line, if the finding has any.
    #[doc(hidden)]
    pub fn text_with_place(&self, language: Language) -> String {
        self.place().map_or_default(|(file, line)| format!("{file}:{line}: ")) + &self.text(language)
    }

    /// Returns a description of the finding in `language`.
    pub fn text(&self, language: Language) -> String {
        match &self.0 {
            Repr::LooseEnd(line) => line.get(language).to_owned(),
            Repr::Count { .. } => self.localise(language).map_or_default(|localised| localised.message),
        }
    }

    /// Returns advice on resolving the finding, or an empty string if no action is needed.
    pub fn help(&self, language: Language) -> String {
        self.localise(language).map_or_default(|localised| localised.help)
    }

    fn localise(&self, language: Language) -> Option<FindingMessage<'_>> {
        let Repr::Count { finding, election, .. } = &self.0 else { return None };
        finding_messages(slice::from_ref(finding), &[], Some(election), language).pop()
    }
}

/// Methods for the programs of this workspace.
#[doc(hidden)]
impl Finding {
    /// Returns the underlying finding, with its station and figures, or `None` for a loose end.
    pub fn count_finding(&self) -> Option<&finding::Finding> {
        if let Repr::Count { finding, .. } = &self.0 { Some(finding) } else { None }
    }
}
