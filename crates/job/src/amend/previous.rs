//! Copies the record of an earlier election into the election folder, for the report to compare with.

use std::path::Path;

use saylau_i18n::message::msg;
use saylau_ingest::import::ImportError;
use saylau_manifest::manifest::unspanned;
use saylau_record::previous::Previous;
use saylau_sources::folder::cannot_read;

use super::Editor;
use crate::lower_results::search::verified_record;
use crate::options::request::{missing_date_error, option_error};

impl Editor<'_> {
    /// Applies `--previous`.
    pub(super) fn apply_previous(&mut self) -> Result<(), ImportError> {
        let Some(result) = &self.request.hierarchy.previous else { return Ok(()) };
        if self.request.day != self.request.choices.date {
            return Err(missing_date_error());
        }
        let option = format!("--previous {}", result.display());
        let (earlier, path) = (verified_record(result)?, result.join("record.json"));
        let bytes = path.read().map_err(|error| cannot_read(&path.display().to_string(), &error))?;
        let loaded = self.loaded()?;
        if earlier.provisional
            || earlier.is_what_if()
            || earlier.election.part.is_some() != loaded.election.part.is_some()
        {
            return Err(option_error(&option, msg!("previous-not-final")));
        }
        Previous::parse(&bytes, &loaded.election).map_err(|reason| option_error(&option, reason))?;
        if loaded.previous.as_ref().is_none_or(|(_, stored)| *stored != bytes) {
            let name = self.unused_file_name(Path::new("previous.json"));
            self.plan.files.push((path, name.clone()));
            self.format().previous = Some(unspanned(name));
        }
        Ok(())
    }
}
