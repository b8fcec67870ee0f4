//! Decides party lists by another threshold, method or number of seats.
//!
//! A what-if is applied to the finished count and is stored only in its own record, never in the election folder.

use std::num::NonZeroU64;

use saylau_i18n::message::msg;
use saylau_ingest::Loaded;
use saylau_manifest::manifest::MethodName;
use saylau_record::record::Record;
use saylau_tally::count::ContestCount;
use saylau_tally::election::ContestKind;
use saylau_tally::law::{Edition, decide_election, has_lists, keep_paths, standing_decisions};
use saylau_tally::rules::WhatIf;
use saylau_tally::{Kind, Method};

use crate::Error;
use crate::amend::decisions::Answers;
use crate::options::request::Decisions;
use crate::paths::is_election_folder;
use crate::resolve::ResolvedElection;

/// The values of a what-if, with the lots and rulings for the ties that arise under them.
#[derive(Default)]
pub(crate) struct Supposition {
    values: WhatIf,
    decisions: Decisions,
}

impl ResolvedElection<'_> {
    /// Takes `--threshold`, `--method` and `--seats` out of the options if they replace the law or a stored rule.
    pub(crate) fn with_what_if(mut self) -> Result<Self, Error> {
        let is_stored = self.files.iter().any(is_election_folder);
        let is_stated_elsewhere = is_stored || self.has_results();
        let choices = &mut self.settings.choices;
        let law = Edition::select(self.settings.edition, choices.date);
        let (lawful_bar, lawful_seats) = match choices.kind {
            _ if choices.rule.is_some() || choices.has_named_rules() => return Ok(self),
            Kind::Majilis | Kind::MajilisList | Kind::KurultaiList => {
                (law.map(|law| law.list_bar().value), law.map(|law| law.list_seats().value))
            }
            Kind::Maslikhat => (law.and_then(Edition::maslikhat_lists).map(|lists| lists.bar.value), None),
            Kind::Custom if is_stated_elsewhere => (None, None),
            _ => return Ok(self),
        };
        let method = choices.method.and_then(MethodName::for_lists);
        choices.method.take_if(|_| method.is_some());
        let (is_by_law, has_own_seats) = (choices.kind != Kind::Custom, choices.kind == Kind::Maslikhat);
        // An option that repeats the law of the kind replaces nothing.
        let values = WhatIf {
            bar: choices.threshold.take().filter(|bar| Some(*bar) != lawful_bar),
            method: method.filter(|method| !is_by_law || *method != Method::LargestRemainders),
            seats: choices
                .seats
                .take_if(|seats| !has_own_seats && Some(*seats) != lawful_seats)
                .and_then(NonZeroU64::new),
        };
        if values.is_empty() {
            return Ok(self);
        }
        let decisions = self.decisions.clone();
        (self.decisions.lots, self.decisions.rulings) = Default::default();
        if is_stored {
            (self.decisions.author, self.decisions.day) = (None, None);
            if self.has_options() {
                return Err(msg!("what-if-with-changes").into());
            }
        }
        self.what_if = Some(Supposition { values, decisions });
        Ok(self)
    }

    /// Applies the what-if to a count, if there is one.
    pub(crate) fn suppose(&self, mut loaded: Loaded) -> Result<Loaded, Error> {
        let Some(Supposition { values, decisions }) = &self.what_if else { return Ok(loaded) };
        let named = self.settings.edition.map(|edition| edition.for_day(loaded.election.date));
        // Deciding the election reports a missing edition.
        let Some(edition) = named.or(loaded.edition()) else { return Ok(loaded) };
        let contests = loaded.election.contests.iter_mut().filter(|contest| has_lists(contest, edition));
        let contests: Vec<_> = contests.collect();
        if contests.is_empty() || loaded.election.part.is_some() {
            return Err(msg!("what-if-needs-lists").into());
        }
        for contest in contests {
            let papers = &contest.constituencies;
            let has_own_seats = matches!(contest.kind, ContestKind::Maslikhat { .. })
                || (papers.len() > 1 && papers.iter().any(|paper| paper.seats.is_some()));
            if values.seats.is_some() && has_own_seats {
                return Err(msg!("what-if-seats-stated").into());
            }
            contest.lists = contest.lists.clone().with_what_if(*values);
        }
        detach(&mut loaded);

        let mut sums = loaded.counts.iter().map(ContestCount::sums).collect::<Result<Vec<_>, _>>()?;
        if keep_paths(&loaded.election, &mut sums, &loaded.rankings, &loaded.decisions).is_ok() {
            loaded.decisions = standing_decisions(&loaded.election, &sums, &loaded.decisions, edition);
        }
        let mut answers = Answers::new(decisions, loaded.decisions.clone());
        while !answers.is_empty()
            && let Ok(results) = decide_election(&loaded.election, &sums, &loaded.decisions, edition)
        {
            loaded.decisions.extend(answers.next_decision(&results, &loaded.election)?);
        }
        Ok(loaded)
    }
}

/// Applies the what-if of `record` to the count of its election folder, if it is one.
pub(crate) fn suppose_as(record: &Record, mut loaded: Loaded) -> Loaded {
    if record.is_what_if() {
        for contest in &mut loaded.election.contests {
            let values = record.election.contest(&contest.id).and_then(|recorded| recorded.lists.what_if());
            contest.lists = contest.lists.clone().with_what_if(values.unwrap_or_default());
        }
        loaded.decisions.clone_from(&record.decisions);
        detach(&mut loaded);
    }
    loaded
}

/// Removes the links to earlier results, because a what-if replaces none.
fn detach(loaded: &mut Loaded) {
    (loaded.replaces, loaded.earlier) = (None, None);
}
