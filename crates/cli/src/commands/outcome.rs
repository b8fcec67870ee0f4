//! The part of `saylau tally` that applies a rule: prints who is elected and optionally writes a web page.

use std::fs;
use std::path::{Path, PathBuf};

use saylau_i18n::message::msg;
use saylau_ingest::Loaded;
use saylau_job::paths::io_error;
use saylau_job::{Decided, find_edition, validate};
use saylau_record::disk::put_files::put_files;
use saylau_record::disk::staging::parent;
use saylau_report::{Documents, Origin, Summary};
use saylau_tally::Kind;

use crate::arguments::LangArg;
use crate::exit::Failure;
use crate::options::election::{ElectionArgs, RuleArgs};
use crate::options::secrecy::SecrecyArgs;
use crate::overwrite::OutputKind;
use crate::terminal::output::result_text;

/// Options that select the rule and control how the outcome is reported.
#[derive(clap::Args)]
pub(crate) struct OutcomeArgs {
    /// Also write a web page with the result, in Kazakh, Russian and English
    #[arg(long, value_name = "FILE")]
    pub page: Option<PathBuf>,
    /// Print every step to the outcome with its arithmetic, and the margins
    #[arg(long)]
    pub steps: bool,
    #[command(flatten)]
    pub secrecy: SecrecyArgs,
    #[command(flatten)]
    pub election_args: ElectionArgs,
}

impl OutcomeArgs {
    /// Returns `true` if any option requires deciding who is elected.
    pub(crate) fn wants_outcome(&self) -> bool {
        let ElectionArgs { rule_args, date, law, title, decisions, .. } = &self.election_args;
        let RuleArgs { seats, threshold, base, method, quorum, .. } = rule_args;
        let has_rule_options =
            !(seats.is_empty() && threshold.is_empty() && base.is_empty()) || method.is_some() || quorum.is_some();
        let has_page_options = date.is_some() || law.is_some() || title.is_some() || self.page.is_some() || self.steps;
        rule_args.has_kind_or_rule() || has_rule_options || decisions.has_any() || has_page_options
    }

    /// Returns an error if `--page` names a PDF file, or is missing although another option needs it.
    pub(crate) fn validate_page(&self) -> Result<(), Failure> {
        if self.page.as_deref().and_then(Path::extension).is_some_and(|extension| extension.eq_ignore_ascii_case("pdf"))
        {
            return Err(msg!("page-must-be-html").into());
        }
        if let Some(flag) = self.secrecy.flag()
            && self.page.is_none()
        {
            return Err(msg!("flag-requires-page", flag).into());
        }
        Ok(())
    }

    /// Returns an error if an option that the rule requires is missing.
    pub(crate) fn validate_rule(&self, prints_date: bool) -> Result<(), Failure> {
        let ElectionArgs { rule_args, law, date, .. } = &self.election_args;
        if law.is_some() && !rule_args.has_kind_or_rule() {
            return Err(msg!("law-requires-kind").into());
        }
        if rule_args.kind != Kind::Custom && law.is_none() && date.is_none() {
            return Err(msg!("date-or-law-missing").into());
        }
        // The date is only needed to select the law, unless it appears in the output.
        let needs_date = !rule_args.has_kind_or_rule() || prints_date || self.page.is_some();
        if self.wants_outcome() && needs_date {
            validate::require_rule_and_date(self.election_args.election(&[]).choices())
        } else {
            Ok(())
        }
    }

    /// Decides the election as `certify` does, and writes the page if `--page` was given.
    pub(crate) fn decide(&self, files: &[PathBuf], loaded: Loaded) -> Result<Documents, Failure> {
        let edition = self.election_args.law.as_deref().map(find_edition).transpose()?;
        let decided = Decided::from_loaded(Path::new(""), loaded, edition)?;
        let provisional = !decided.certification(false)?.can_be_certified();
        let documents = Documents::of(&decided.certification(provisional)?.with_merging(self.secrecy.merges_small()))?
            .taken_as_complete();
        if let Some(page) = &self.page {
            write_page(&documents.standalone_page()?, page, files)?;
        }
        Ok(documents)
    }

    /// Formats the outcome, the path of the page and the suggested `next` command.
    pub(crate) fn render(&self, documents: &Documents, next: Option<String>, lang: LangArg) -> String {
        let language = lang.into();
        let mut summary = Summary::new(documents.record(), None, language, Origin::Files, self.steps);
        summary.rows.push(msg!("label-report").get(language), self.page.iter().map(|page| page.display().to_string()));
        summary.rows.push(msg!("label-next").get(language), next);
        result_text(summary)
    }
}

/// Writes the page atomically. Returns an error if `page` is one of the input `files`.
pub(super) fn write_page(bytes: &[u8], page: &Path, files: &[PathBuf]) -> Result<(), Failure> {
    let canonical = fs::canonicalize(page).ok();
    if canonical.is_some() && files.iter().any(|file| fs::canonicalize(file).ok() == canonical) {
        return Err(msg!("page-overwrites-input", path = page.display()).into());
    }
    OutputKind::Page.check_overwrite(page)?;
    fs::create_dir_all(parent(page)).map_err(|error| io_error(&msg!("verb-write"), page, &error))?;
    Ok(put_files(&[(page, bytes)])?)
}
