//! Links a repeat election or a by-election to the result whose seats it fills.

use std::path::Path;

use jiff::ToSpan;
use saylau_i18n::message::msg;
use saylau_ingest::Check;
use saylau_ingest::import::{Answer, Argument, ImportError};
use saylau_manifest::manifest::{CompletesFormat, unspanned};
use saylau_record::completion::Completed;
use saylau_record::record::Record;
use saylau_sources::folder::cannot_read;
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::mapping::Meaning;

use super::Editor;
use super::format::ElectionEdits;
use crate::contests::is_divided;
use crate::lower_results::search::verified_record;
use crate::options::request::{ask, missing_date_error, option_error};

impl Editor<'_> {
    /// Applies `--completes` and `--by-election`.
    pub(super) fn apply_completes(&mut self) -> Result<(), ImportError> {
        let hierarchy = self.request.hierarchy;
        let Some(result) = &hierarchy.completes else { return Ok(()) };
        if self.request.day != self.request.choices.date {
            return Err(missing_date_error());
        }
        let option = format!("--completes {}", result.display());
        let (earlier, path) = (verified_record(result)?, result.join("record.json"));
        let bytes = path.read().map_err(|error| cannot_read(&path.display().to_string(), &error))?;
        self.loaded()?;
        self.check_constituency_is_named(&earlier)?;
        Completed::parse(&bytes, &self.loaded.election, hierarchy.is_by_election)
            .map_err(|reason| option_error(&option, reason))?;
        if !hierarchy.is_by_election {
            self.check_deadline(&earlier, &option)?;
        }
        let existing = self.loaded.completes.as_ref().filter(|linked| linked.record == bytes);
        let name = if let Some(linked) = existing {
            linked.path.clone()
        } else {
            let name = self.unused_file_name(Path::new("completes.json"));
            self.plan.files.push((path, name.clone()));
            name
        };
        let format = self.format();
        format.completes = Some(CompletesFormat { record: unspanned(name), by_election: hierarchy.is_by_election });
        // The other constituencies do not vote, so they must not be reported as missing.
        format.contest.iter_mut().for_each(|contest| contest.get_mut().expect_no_more_constituencies());
        format.forget_single_vote();
        Ok(())
    }

    /// Asks for the constituency if no input names it, because the importer would default to `1`.
    fn check_constituency_is_named(&self, earlier: &Record) -> Result<(), ImportError> {
        let has_column =
            self.loaded.mappings.iter().any(|mapping| mapping.columns.contains_key(&Meaning::Constituency));
        let is_first = |contest: &Contest| contest.constituencies.iter().all(|paper| paper.id.as_str() == "1");
        let is_listed = self.request.paper()?.iter().any(|candidate| candidate.constituency.is_some());
        if has_column
            || is_listed
            || self.plan.has_lower_commissions()
            || !earlier.election.contests.iter().any(is_divided)
            || !self.loaded.election.contests.iter().any(is_first)
        {
            return Ok(());
        }
        let answer = Answer::new([Argument::placeholder("column", "constituency=N")], msg!("choice-named-in-column"));
        Err(ask(Check::Reading, self.plan.first_file(), msg!("ask-which-constituency"), [answer]))
    }

    /// Asks about a repeat election held after the statutory deadline, which requires a decision of the commission.
    fn check_deadline(&mut self, earlier: &Record, option: &str) -> Result<(), ImportError> {
        let (day, first) = (self.loaded.election.date, earlier.election.date);
        let months = match self.loaded.election.contests.first().map(|contest| &contest.kind) {
            None | Some(ContestKind::Custom(_)) => return Ok(()),
            Some(ContestKind::Akim) => 1,
            Some(_) => 2,
        };
        let Some(last) = first.checked_add(months.months()).ok().filter(|last| day > *last) else { return Ok(()) };
        let text = msg!("ask-late-repeat-election", last, day);
        self.request.require_confirmation(
            "other-day=repeat-election",
            Check::OtherDay,
            &format!("`{option}`"),
            text,
            msg!("hint-correct-date-option"),
        )?;
        self.assume(&msg!("repeat-election-postponed", last));
        Ok(())
    }
}
