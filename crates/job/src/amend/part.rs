//! Applies `--part`: the result has the figures of some stations, and elects nobody.

use crate::request::refused;
use saylau_i18n::message::msg;
use saylau_ingest::import::ImportError;
use saylau_tally::text::{Language, is_control};
use toml_edit::{Item, value};

use super::Editor;

impl Editor<'_> {
    pub(super) fn enter_part(&mut self) -> Result<(), ImportError> {
        let Some(part) = &self.request.levels.part else { return Ok(()) };
        let known = self.loaded.election.part.as_ref();
        if known.is_some_and(|known| Language::ALL.iter().any(|language| known.get(*language) == part)) {
            return Ok(());
        }
        let contests = self.contests()?;
        let why = if part.contains(is_control) {
            Some(msg!("part-name-multiline"))
        } else if contests.iter().any(|contest| contest.ranked || contest.ranked_reading().is_some()) {
            Some(msg!("ranked-part-option"))
        } else {
            // Each part would scale its weights by its own number of decimals.
            (self.plan.weight_decimals > Some(0)).then(|| msg!("parts-need-whole-weights"))
        };
        if let Some(why) = why {
            return Err(refused("--part", why));
        }
        let text = self.text_mut()?;
        text.root().insert("part", value(part));
        // Nobody expects all constituencies of the country in a part.
        for contest in &contests {
            if let Some(assumed) = text.contest(&contest.id).get_mut("assumed").and_then(Item::as_array_mut) {
                assumed.retain(|one| one.as_str() != Some("constituencies"));
            }
        }
        Ok(())
    }
}
