//! Applies `--part`. A partial result contains the figures of some stations and does not elect anyone.

use saylau_i18n::message::msg;
use saylau_ingest::import::ImportError;
use saylau_tally::text::{Language, is_control};

use super::Editor;
use super::format::plain;
use crate::options::request::option_error;

impl Editor<'_> {
    pub(super) fn apply_part(&mut self) -> Result<(), ImportError> {
        let Some(part) = &self.request.hierarchy.part else { return Ok(()) };
        let known = self.loaded.election.part.as_ref();
        if known.is_some_and(|known| Language::ALL.iter().any(|language| known.get(*language) == part)) {
            return Ok(());
        }
        let contests = self.contests()?;
        let reason = if part.contains(is_control) {
            Some(msg!("part-name-multiline"))
        } else if contests.iter().any(|contest| contest.ranked || contest.ranked_reading().is_some()) {
            Some(msg!("ranked-part-option"))
        } else {
            // Each part would scale its weights by its own number of decimals.
            (self.plan.weight_decimals > Some(0)).then(|| msg!("parts-need-whole-weights"))
        };
        if let Some(reason) = reason {
            return Err(option_error("--part", reason));
        }
        self.format().part = Some(plain(part));
        // A part is not expected to cover every constituency of the country.
        self.format().contest.iter_mut().for_each(|contest| contest.get_mut().expect_no_more_constituencies());
        Ok(())
    }
}
