//! What `saylau tally` says where a rule is named: who is elected by it, and a page to link to.

use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use saylau_ballots::Scanner;
use saylau_ingest::Loaded;
use saylau_ingest::grouped::Digests;
use saylau_inspect::{Draft, DraftKind};
use saylau_report::{Documents, finding_messages, render_text};
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::message::say;
use saylau_tally::text::visible;
use tempfile::NamedTempFile;

use crate::arguments::Lang;
use crate::decided::Decided;
use crate::drafting::{By, Drafting, is_complete};
use crate::election_folder::{self, Large};
use crate::exit::Failure;
use crate::init::cannot;
use crate::output::with_headline;
use crate::tally::SHOWN;

/// By which rule somebody is elected, and where the page goes.
#[derive(Debug, clap::Args)]
pub(crate) struct Wanted {
    /// Also write a web page with the result, in Kazakh, Russian and English
    #[arg(long, value_name = "FILE")]
    pub page: Option<PathBuf>,
    #[command(flatten)]
    pub drafting: Drafting,
}

/// The files as they were read.
pub(crate) struct Read<'a> {
    pub files: &'a [PathBuf],
    pub lang: Lang,
    /// The findings that were told already.
    pub said: &'a [Finding],
    /// The draft of ballots, and their count by it. Other files are read again.
    pub counted: Option<(&'a Draft, &'a Loaded)>,
}

impl Wanted {
    /// Whether anybody asks who is elected.
    pub(crate) fn asks(&self) -> bool {
        let Drafting { by: By { kind, rule, seats, bar, base, method }, date, title, .. } = &self.drafting;
        let of_rule = bar.is_some() || base.is_some() || method.is_some();
        let of_page = date.is_some() || title.is_some() || self.page.is_some();
        *kind != DraftKind::Custom || rule.is_some() || seats.is_some() || of_rule || of_page
    }

    /// What a person has to say first.
    pub(crate) fn lacks(&self) -> Result<(), Failure> {
        if self.page.as_deref().and_then(Path::extension).is_some_and(|ending| ending.eq_ignore_ascii_case("pdf")) {
            return Err(say!("--page writes a web page, such as result.html; a browser can print it as PDF").into());
        }
        if self.asks() { self.drafting.lacks() } else { Ok(()) }
    }

    /// Decides by the rule, as `certify` does with the folder that `init` writes, and writes the page where one is asked for.
    pub(crate) fn decide(&self, read: &Read) -> Result<Documents, Failure> {
        let language = read.lang.into();
        let (draft, decided) = if let Some((draft, loaded)) = read.counted {
            is_complete(draft, language)?;
            (draft.clone(), Decided::of_loaded(Path::new(""), loaded.clone(), None, language)?)
        } else {
            if read.files.iter().any(|file| file.as_os_str() == "-") {
                return Err(say!("--rule reads the files again: save what comes through the pipe into a file").into());
            }
            let scratch =
                tempfile::tempdir().map_err(|error| cannot(&say!("make"), Path::new("a temporary folder"), &error))?;
            let election = scratch.path().join("election");
            let mut draft = self.drafting.draft(read.files, "", Scanner::Fastest, Digests::Unseen, read.lang)?.draft;
            is_complete(&draft, language)?;
            election_folder::write(&mut draft, &election, Large::Linked)?;
            (draft, Decided::of_folder(&election, None, Scanner::Fastest, language)?)
        };
        let provisional = !decided.certification(false)?.can_be_certified();
        let documents = Documents::of(&decided.certification(provisional)?)?;
        let messages =
            finding_messages(&decided.loaded.findings, &[], Some(&decided.loaded.election), read.lang.into());
        // What stands in the way, unless it was said when the files were added up.
        let is_new = |finding: &Finding| {
            !(read.said.iter().any(|said| said.code == finding.code)
                || (draft.copy.is_some() && finding.code == Code::VotesNotANumber))
        };
        let matters =
            |finding: &Finding| finding.severity == Severity::Blocking || finding.code == Code::ColumnsMayBeVotes;
        for one in messages.iter().filter(|one| matters(one.finding) && is_new(one.finding)).take(SHOWN) {
            let place =
                one.finding.place.as_ref().filter(|place| draft.copy.is_none() && place.file != "election.toml");
            let place = place
                .map(|place| format!("{}:{}: ", place.file, place.line))
                .or_else(|| Some(format!("{}: ", one.finding.station.as_ref()?)));
            let said =
                format!("{}: {}{}", say!("warning").get(read.lang.into()), place.unwrap_or_default(), one.message);
            writeln!(io::stderr(), "{}", visible(&said))?;
        }
        if let Some(page) = &self.page {
            put(&documents.page_alone()?, page, read.files)?;
        }
        Ok(documents)
    }

    /// Says who is elected, and where the page is.
    pub(crate) fn say(&self, documents: &Documents, lang: Lang, mut out: impl Write) -> io::Result<()> {
        let text = with_headline(&render_text(documents.record(), lang.into(), false));
        // The last paragraph is about the record, which nobody keeps here.
        writeln!(out, "{}", text.trim_end().rsplit_once("\n\n").map_or(text.as_str(), |(result, _)| result))?;
        match &self.page {
            Some(page) => writeln!(out, "\n{}", page.display()),
            None => Ok(()),
        }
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
    whole.persist(page).map_err(|error| failed(error.error))?;
    Ok(())
}
