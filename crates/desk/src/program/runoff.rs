//! Finds the runoffs that the last result calls for.

use saylau_i18n::message::{Message, msg};
use saylau_ingest::import::name;
use saylau_record::record::read_record_at;
use saylau_tally::election::Election;
use saylau_tally::law::ContestResult;
use saylau_tally::outcome::Outcome;
use saylau_tally::text::Id;

use super::desk::Desk;
use crate::night::Runoff;

impl Desk {
    /// Returns the runoffs that have yet to start. There are none unless the last result has the current figures.
    pub(super) fn due_runoffs(&self) -> Vec<Runoff> {
        let Some(definition) = self.night.definition().filter(|_| self.night.is_certified()) else { return Vec::new() };
        let Ok(record) = read_record_at(&self.last_result_folder()) else { return Vec::new() };
        record.results.iter().filter_map(|result| self.due_runoff(&definition.election, result)).collect()
    }

    fn due_runoff(&self, election: &Election, result: &ContestResult) -> Option<Runoff> {
        let first = election.contest(&result.contest)?;
        let between = result.determinations.iter().filter_map(|one| match &one.outcome {
            Outcome::Runoff { between } if !self.night.has_runoff(&first.id, &one.constituency) => {
                Some((one.constituency.clone(), between.clone()))
            }
            _ => None,
        });
        let mut ids = (2..=u16::MAX).filter_map(|number| Id::new(format!("{}-{number}", first.id)).ok());
        let title = Message::in_each_language(|language| first.title.get(language).to_owned());
        let runoff = Runoff {
            contest: ids.find(|id| election.contest(id).is_none())?,
            title: name(&msg!("joined-by-stop", first = title, second = msg!("title-second-round"))).into_inner().0,
            follows: first.id.clone(),
            between: between.collect(),
        };
        (!runoff.between.is_empty()).then_some(runoff)
    }
}
