//! What `saylau tally` says where a rule is named: who is elected by it, and a page to link to.

use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use saylau_ingest::Loaded;
use saylau_inspect::DraftKind;
use saylau_job::paths::cannot;
use saylau_job::{Decided, guards};
use saylau_record::staging::sync_folder;
use saylau_report::{Documents, Origin, Summary};
use saylau_tally::message::say;
use tempfile::NamedTempFile;

use crate::arguments::Lang;
use crate::drafting::{By, Drafting};
use crate::exit::Failure;
use crate::output::result_text;
use crate::own_output::OwnOutput;

/// By which rule somebody is elected, and where the page goes.
#[derive(Debug, clap::Args)]
pub(crate) struct Wanted {
    /// Also write a web page with the result, in Kazakh, Russian and English
    #[arg(long, value_name = "FILE")]
    pub page: Option<PathBuf>,
    /// Print every step to the outcome with its arithmetic, and the margins
    #[arg(long)]
    pub steps: bool,
    #[command(flatten)]
    pub drafting: Drafting,
}

impl Wanted {
    /// Whether anybody asks who is elected.
    pub(crate) fn asks(&self) -> bool {
        let Drafting { by: By { kind, rule, seats, bar, base, method, .. }, date, law, title, .. } = &self.drafting;
        let of_rule = bar.is_some() || base.is_some() || method.is_some() || self.drafting.decisions.is_said();
        let of_page = date.is_some() || law.is_some() || title.is_some() || self.page.is_some() || self.steps;
        *kind != DraftKind::Custom || rule.is_some() || seats.is_some() || of_rule || of_page
    }

    /// What a person has to say first.
    pub(crate) fn lacks(&self, prints_day: bool) -> Result<(), Failure> {
        if self.page.as_deref().and_then(Path::extension).is_some_and(|ending| ending.eq_ignore_ascii_case("pdf")) {
            return Err(say!("--page writes a web page, such as result.html; a browser can print it as PDF").into());
        }
        let Drafting { by, law, date, .. } = &self.drafting;
        if law.is_some() && !by.elects() {
            return Err(say!("--law needs what is elected, such as --kind president, majilis or senate").into());
        }
        if by.kind != DraftKind::Custom && law.is_none() && date.is_none() {
            return Err(
                say!("add the day of voting, such as --date 2024-06-09, or name the law, such as --law 1998").into()
            );
        }
        // The day only selects the law, unless it is printed.
        let needs_day = !by.elects() || prints_day || self.page.is_some();
        if self.asks() && needs_day { guards::has_rule_and_day(self.drafting.election(&[]).choices()) } else { Ok(()) }
    }

    /// Decides the count of some files, as `certify` does, and writes the page where one is asked for.
    pub(crate) fn decide(&self, files: &[PathBuf], loaded: Loaded) -> Result<Documents, Failure> {
        let decided = Decided::of_loaded(Path::new(""), loaded, None)?;
        let provisional = !decided.certification(false)?.can_be_certified();
        let documents = Documents::of(&decided.certification(provisional)?)?;
        if let Some(page) = &self.page {
            put(&documents.page_alone()?, page, files)?;
        }
        Ok(documents)
    }

    /// Formats who is elected, where the page is, and the command that comes `next`.
    pub(crate) fn text(&self, documents: &Documents, next: Option<String>, lang: Lang) -> String {
        let language = lang.into();
        let mut summary = Summary::new(documents.record(), None, language, Origin::Files, self.steps);
        summary.rows.push(say!("Report").get(language), self.page.iter().map(|page| page.display().to_string()));
        summary.rows.push(say!("Next").get(language), next);
        result_text(summary)
    }
}

/// Puts the page into its place as a whole, which is that of no file it was made of.
fn put(bytes: &[u8], page: &Path, files: &[PathBuf]) -> Result<(), Failure> {
    let place = fs::canonicalize(page).ok();
    if place.is_some() && files.iter().any(|file| fs::canonicalize(file).ok() == place) {
        return Err(
            say!("{} is one of the files that are counted; name another one with --page", page.display()).into()
        );
    }
    OwnOutput::Page.may_replace(page)?;
    let folder = page.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let failed = |error: io::Error| cannot(&say!("write"), page, &error);
    fs::create_dir_all(folder).map_err(failed)?;
    let mut whole = NamedTempFile::new_in(folder).map_err(failed)?;
    whole.write_all(bytes).map_err(failed)?;
    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt;
        // It is there to be read by others, as any new file.
        whole.as_file().set_permissions(fs::Permissions::from_mode(0o644)).map_err(failed)?;
    }
    whole.as_file().sync_all().map_err(failed)?;
    whole.persist(page).map_err(|error| failed(error.error))?;
    sync_folder(folder).map_err(failed)
}
