//! Plans sheets whose ballots stand in blocks: the parts of one vote, different votes, or two rounds.
//!
//! A sheet is counted where it is if that gives the figures of its blocks. Otherwise each block is read as a file.

pub(super) mod copies;
pub(super) mod limits;
mod relation;
pub(super) mod roll_calls;
pub(super) mod rounds;
mod sheets;
pub(super) mod typed;
mod votes;

use saylau_draft::amend::{Election, Plan, is_blocked};
use saylau_draft::ask::common::{add_up, each_sheet_alone, leave_out};
use saylau_draft::ask::doubt::{added_up, kept_apart};
use saylau_draft::ask::{Answer, Argument, Check, DraftError, Remark, Sign, TallyError};
use saylau_draft::request::{Request, is_one_contest};
use saylau_draft::words::{has_any, quoted_names};
use saylau_guess::open::blocks::Block;
use saylau_tally::finding::Code;
use saylau_tally::message::{Message, say};

use self::relation::Relation;
use self::sheets::{Sheets, open_sheets, prepare_blocks};
use self::votes::Vote;
use super::classify::are_minutes;
use crate::plan::compare::agree;
use crate::plan::routes::{Routed, Routes};

/// The most blocks that a question offers to leave out.
const MAX_OFFERED: usize = 6;

/// Plans ballots that stand in several blocks.
pub(super) fn plan(request: &Request, later: Routes) -> Routed {
    let Some([mut all, runoff]) = open_sheets(request).filter(|_| request.choices.reading.is_none()) else {
        return Ok(None);
    };
    if !prepare_blocks(&mut all, &runoff, request) || are_minutes(request) {
        return Ok(None);
    }
    Sheets::new(&all, &runoff, request, later.uncut()).plan_blocks().map(Some)
}

impl Sheets<'_> {
    fn plan_blocks(&self) -> Result<Plan, TallyError> {
        let whole = || self.routes.plan(self.request);
        if self.blocks.is_empty() {
            return whole();
        }
        let is_told = |relation: &Relation| self.request.choices.told().any(|told| relation.is_told_by(&told));
        let told = Relation::ALL.into_iter().find(is_told);
        if let Some(relation) = told.filter(|relation| *relation != Relation::Parts) {
            return self.plan_as(relation);
        }
        match told.or_else(|| self.evident_relation()) {
            Some(Relation::Parts) if self.are_stations_of_several_votes() => {
                self.choose(whole(), Relation::Votes, false)
            }
            _ if told.is_none() && self.are_options_for_whole() => self.with_warning(whole()?, self.not_cut()),
            Some(relation) => self.choose(whole(), relation, told.is_some()),
            None => self.doubt(whole()),
        }
    }

    /// Takes the `whole` sheets if they have the figures of their blocks in this `relation`, and else the blocks.
    fn choose(&self, whole: Result<Plan, TallyError>, relation: Relation, is_told: bool) -> Result<Plan, TallyError> {
        let stated = if is_told { Vec::new() } else { relation.answer().arguments };
        match (whole, self.plan_as(relation)) {
            (Ok(whole), Ok(cut)) if is_form_with_short_row(&whole, &cut) => Ok(cut),
            (Ok(whole), cut) if self.prefers_whole(&whole, cut.as_ref().ok(), relation) => Ok(whole),
            (Ok(whole), Err(error)) if !is_told && is_unmatched_option(&error) => {
                self.with_warning(whole, self.not_cut())
            }
            (_, Ok(mut cut)) => {
                cut.reading
                    .unsettled
                    .extend((!is_told).then(|| Answer::new(stated, say!("the ballots stand in blocks"))));
                Ok(cut)
            }
            // Without the option, a position would be one in the whole sheet.
            (_, Err(TallyError::Draft(error))) if self.is_side_by_side() => {
                Err(error.with_each("column", &stated).into())
            }
            (_, Err(error)) => Err(error),
        }
    }

    /// Whether the `whole` sheets are counted as well as the blocks that are `cut` from them. The engine then reads the
    /// originals.
    fn prefers_whole(&self, whole: &Plan, cut: Option<&Plan>, relation: Relation) -> bool {
        let is_cut_sound = cut.is_some_and(is_sound);
        if cut.is_some_and(|cut| agree(whole, cut)) {
            return is_sound(whole) || !is_cut_sound;
        }
        let is_one_list = (relation == Relation::Parts && !self.is_side_by_side()) || self.are_pages();
        is_one_list && is_sound(whole) && !is_cut_sound
    }

    /// Asks how the blocks belong together, unless the `whole` sheets can be counted in one of the ways.
    fn doubt(&self, whole: Result<Plan, TallyError>) -> Result<Plan, TallyError> {
        let Some(whole) = whole.ok().filter(is_sound) else { return Err(self.question()) };
        let fits = |relation| {
            self.plan_as(relation)
                .map_or(relation == Relation::Parts && !self.is_side_by_side(), |cut| agree(&cut, &whole))
        };
        let blocks = || self.blocks.iter().map(|(_, block, label)| (block, label));
        let first = self.blocks[0].1;
        let is_repeat = |block: &Block| {
            first.beginning().is_some() && block.beginning() == first.beginning() && block.keys() == first.keys()
        };
        let is_void = |label: &str| has_any(label, &["void", "spoilt"]);
        let warning = match () {
            () if self.are_pages() => return Ok(whole),
            () if self.request.hints.keep.is_some() && self.votes.len() == 1 && !self.is_side_by_side() => {
                self.not_cut()
            }
            () if blocks().any(|(block, label)| is_void(label) && !block.choices().is_empty()) => {
                return Err(self.question());
            }
            () if self.has_open_headings() => return Err(self.question()),
            () if fits(Relation::Parts) => added_up(&self.names(), &each_sheet_alone().arguments),
            () if fits(Relation::Votes) => kept_apart(&self.names(), &add_up().arguments),
            // A numbered list of the candidates or the tellers looks like a few ballots, and a second teller repeats them.
            () if self.is_side_by_side()
                && blocks().skip(1).all(|(block, _)| !block.holds_ballots() || is_repeat(block)) =>
            {
                self.not_cut()
            }
            () => return Err(self.question()),
        };
        self.with_warning(whole, warning)
    }

    /// Whether titles between the ballots of one sheet may name different votes, and no option deals with them. Those of
    /// sorted piles do not.
    fn has_open_headings(&self) -> bool {
        let mixed = self.blocks.iter().filter(|(_, block, _)| block.choices().len() > 1);
        let mut titles = self.blocks.iter().flat_map(|(_, block, _)| &block.titles);
        let is_skipped = titles.any(|title| self.filters.iter().any(|filter| filter.fits(title)));
        let is_one_sheet = self.blocks.iter().all(|(sheet, ..)| std::ptr::eq(*sheet, self.blocks[0].0));
        let is_open = !is_skipped && self.request.is_unreconciled();
        is_open && is_one_sheet && !self.is_side_by_side() && self.votes.len() > 1 && mixed.count() > 1
    }

    fn labels(&self) -> Vec<&str> {
        self.doubtful_sheets().chain(self.blocks.iter().map(|(.., label)| label.as_str())).collect()
    }

    fn names(&self) -> Message {
        quoted_names(self.labels())
    }

    fn question(&self) -> TallyError {
        let is_possible = |relation: &Relation| match relation {
            Relation::Parts => true,
            Relation::Votes => !is_one_contest(&self.request.choices),
            Relation::Rounds => {
                self.may_be_rounds() && (self.separate_votes().len() == 2 || self.votes.iter().any(Vote::is_runoff))
            }
        };
        let answer = |relation: Relation| {
            let mut answer = relation.answer();
            let lacks_day = relation == Relation::Rounds && self.request.hints.second_date.is_none();
            answer.arguments.extend(lacks_day.then(|| Argument::placeholder("second-date", "DAY")));
            answer
        };
        self.ask(&self.labels(), Relation::ALL.into_iter().rev().filter(is_possible).map(answer))
    }

    fn ask(&self, labels: &[&str], ways: impl IntoIterator<Item = Answer>) -> TallyError {
        let skips = labels.iter().take(MAX_OFFERED).map(|label| leave_out("sheet", label));
        let question = Sign::Tables.question(&quoted_names(labels));
        DraftError::ask(
            Check::SeveralTables,
            self.blocks[0].0.path.display().to_string(),
            question,
            ways.into_iter().chain(skips),
        )
        .into()
    }

    fn not_cut(&self) -> Remark {
        let text = say!(
            "the ballots of {} are read as one table; --column station=file adds them up, and --column contest=file counts each by itself",
            self.names()
        );
        Remark::new(&text, [add_up().arguments, each_sheet_alone().arguments].concat())
    }

    /// The plan of the `whole` sheets with a `warning`, unless their blocks are only pages.
    fn with_warning(&self, whole: Plan, warning: Remark) -> Result<Plan, TallyError> {
        if self.are_pages() || whole.count.is_err() {
            return Ok(whole);
        }
        let mut election = Election::new(whole, self.request)?;
        election.remark(Check::SeveralTables, warning);
        election.finished()
    }
}

/// Whether the engine objects to no row.
fn is_sound(plan: &Plan) -> bool {
    plan.count.as_ref().is_ok_and(|loaded| loaded.set_aside.is_empty() || !is_blocked(loaded))
}

/// Whether only the `cut` blocks show a row that ends early. Plain ballots between headings are counted as a form, whose
/// rows may do so.
fn is_form_with_short_row(whole: &Plan, cut: &Plan) -> bool {
    let mut findings = cut.count.iter().flat_map(|loaded| &loaded.findings);
    whole.groups.is_some() && is_sound(whole) && findings.any(|finding| finding.code == Code::RowLength)
}

fn is_unmatched_option(error: &TallyError) -> bool {
    matches!(
        error,
        TallyError::Draft(DraftError::Unmet { .. } | DraftError::NoColumn { .. } | DraftError::NoContest { .. })
    )
}
