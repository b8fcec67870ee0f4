//! Has the engine count by a draft. Its objection to a cell or a row is final.

pub mod totals;

use saylau_draft::ask::{Answer, Check, DraftError};
use saylau_draft::election::originals::Originals;
use saylau_draft::election::{Draft, Stated};
use saylau_draft::request::{DraftChoices, Request};
use saylau_ingest::Loaded;
use saylau_ingest::grouped::DraftHints;
use saylau_sheets::error::Error;
use saylau_statement::Open;
use saylau_statement::compile::{Caveats, visible};
use saylau_tally::finding::{Code, SetAside};
use saylau_tally::message::say;

/// Whether a draft can be counted as it is. It may lack the rule: then the votes are only added up.
pub fn is_countable(draft: &Draft) -> bool {
    draft.open.iter().all(|open| *open == Open::Rule)
}

/// A draft together with the engine's count of it.
pub struct Attempt {
    pub draft: Draft,
    /// The count. Placeholders fill in whatever the draft leaves open.
    pub count: Result<Loaded, Error>,

    /// What was read from the original files, if a copy of their figures is counted.
    pub originals: Option<Originals>,
}

impl Attempt {
    /// Compiles the election that `state` gives for the user's options, and counts it. If it leaves too much open, the
    /// votes are added up under the options `for_sums`. What has been `read` is not read again.
    pub fn run(
        state: &dyn Fn(&DraftChoices) -> Result<Stated, DraftError>,
        for_sums: &DraftChoices,
        caveats: &Caveats,
        read: DraftHints,
        request: &Request,
    ) -> Result<Self, DraftError> {
        let compile = |choices, is_sum: bool| {
            state(choices).map(|mut stated| {
                stated.election.caveats =
                    Caveats { has_guessed_roles: caveats.has_guessed_roles.filter(|_| !is_sum), ..caveats.clone() };
                stated.election.is_sum = is_sum;
                stated.compile()
            })
        };
        let mut draft = compile(&request.choices, false)?;
        draft.toml.push_str(request.commission);
        let stand_in = (!is_countable(&draft)).then(|| compile(for_sums, true)).transpose()?;
        let counted = stand_in.as_ref().unwrap_or(&draft);
        let count = read.load(&counted.toml, &counted.inputs(&request.store), &request.options);
        Ok(Self { draft, count, originals: None })
    }

    /// Whether the engine has set a row aside or found a total that does not add up.
    pub fn has_objection(&self) -> bool {
        self.count.as_ref().is_ok_and(|loaded| {
            !loaded.set_aside.is_empty() || loaded.findings.iter().any(|finding| finding.code == Code::TotalNotOfRows)
        })
    }

    /// Fails with the first row that is set aside, if the draft lacks an answer's role: that would hide the cause.
    pub fn ensure_objection_shows(&self) -> Result<(), DraftError> {
        let first = self.count.iter().flat_map(|loaded| &loaded.set_aside).next();
        let Some(SetAside { place, code, row }) = first.filter(|_| self.draft.open.contains(&Open::Answers)) else {
            return Ok(());
        };
        let advice = say!(
            "Give it a cell for each column and whole numbers for its figures, or take it out if it is only a note."
        );
        Err(DraftError::ask(
            Check::MistypedFigure,
            format!("{}:{}", place.file, place.line),
            say!("The row “{}” cannot be counted [{code}].", visible(row)),
            [Answer::advice(advice)],
        ))
    }

    /// Whether the count found a ballot number twice.
    pub fn has_repeats(&self) -> bool {
        self.count.iter().flat_map(|loaded| &loaded.findings).any(|finding| finding.code == Code::BallotRepeated)
    }
}
