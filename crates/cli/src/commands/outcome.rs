//! The part of `saylau tally` that applies a rule: prints who is elected and optionally writes a web page.

use std::fs;
use std::path::{Path, PathBuf};

use saylau_i18n::message::msg;
use saylau_job::paths::io_error;
use saylau_record::disk::put_files::put_files;
use saylau_record::disk::staging::parent;
use saylau_report::{Documents, Origin, Summary};

use crate::arguments::LangArg;
use crate::exit::Failure;
use crate::options::election::ElectionArgs;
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
    /// Returns an error if `--page` names a PDF file, or is missing although another option needs it. `has_places` says
    /// that other output depends on how stations are merged.
    pub(crate) fn validate_page(&self, has_places: bool) -> Result<(), Failure> {
        if self.page.as_deref().and_then(Path::extension).is_some_and(|extension| extension.eq_ignore_ascii_case("pdf"))
        {
            return Err(msg!("page-must-be-html").into());
        }
        if let Some(flag) = self.secrecy.flag()
            && self.page.is_none()
            && !has_places
        {
            return Err(msg!("flag-requires-page", flag).into());
        }
        Ok(())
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
