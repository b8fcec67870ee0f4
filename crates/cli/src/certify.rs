//! `saylau certify`: decide an election from its files or its folder, and write the result.

use std::ffi::{OsStr, OsString};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use clap::ValueEnum;
use saylau_ballots::Scanner;
use saylau_job::{Counted, ElectionResult, Question, Reading, Written};
use saylau_record::certification::Certification;
use saylau_record::state::State;
use saylau_report::{render_protocol_command, render_signed, render_signed_text};
use saylau_tally::message::say;
use saylau_tally::text::{Language, visible};

use crate::advice;
use crate::arguments::Lang;
use crate::commission::Commission;
use crate::drafting::{Drafting, WithOptions};
use crate::exit::{Exit, Failure, said, told};
use crate::messages::{FileLines, MessageFormat, say_findings, say_refusal};
use crate::output::{quiet, with_headline};
use crate::reading::{notes, shown, to_check};

const EXAMPLE: &str = "\
Example, with the files that `saylau example president` and `saylau example` write:
  saylau certify president/ballots.csv --kind president --date 1999-01-10
  saylau certify president/ballots-election \\
      --second-round president/second.csv --second-date 1999-01-24
  saylau certify majilis-2004 --out result
  saylau certify majilis-2004 --out what-if --law 1998
  saylau certify election --out result --merge-small
  saylau certify president/ballots.csv --kind president --date 1999-01-10 \\
      --commission members.csv --key chair --key secretary

From files, an election's folder is written beside the result: election.toml and the files that it names. The election goes on in that folder: a runoff, a lot, \
corrections and the commission are added by their options. Until it is changed, another run from the files replaces it. The result is a folder too: report.html in it is the page to read and publish. An interrupted run leaves the old result or none.";

#[derive(Debug, clap::Args)]
#[expect(clippy::struct_excessive_bools, reason = "each is an option that is there or not")]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// Files of ballots or results, or folders of them; or an election's folder
    #[arg(required = true)]
    files: Vec<PathBuf>,
    /// The folder to write; by default beside the first file or the election, named NAME-result. A former result there is replaced, by default only one of the same election; anything else is left alone
    #[arg(short, long, value_name = "FOLDER")]
    out: Option<PathBuf>,
    /// Write the result although stations are missing or a question is open, and say so in it
    #[arg(long)]
    provisional: bool,
    /// Print every step with its article and its arithmetic
    #[arg(long)]
    steps: bool,
    /// Merge stations that are so small that their figures would tell how somebody voted ([secrecy] in election.toml sets the bound)
    #[arg(long)]
    merge_small: bool,
    /// Sign the result too, with this private key of OpenSSH; once for each member at the table
    #[arg(long, value_name = "FILE", conflicts_with = "provisional")]
    key: Vec<PathBuf>,
    /// Decide by another edition of the law than that of the election's day, such as 1998 or 2004-09-19
    #[arg(long, value_name = "EDITION")]
    law: Option<String>,
    /// What reads ballot files: the fast scanner, or the csv crate to check it; the result is the same
    #[arg(long, value_enum, default_value = "fast")]
    scanner: ScannerName,
    /// Print JSON instead of text: the record of the result
    #[arg(long, conflicts_with = "steps")]
    json: bool,
    /// The language to print in; by default that of the locale; the written report has all three
    #[arg(long, value_enum, default_value_t = Lang::of_locale(), hide_default_value = true)]
    lang: Lang,
    #[command(flatten)]
    drafting: Drafting,
    #[command(flatten)]
    commission: Commission,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum ScannerName {
    Fast,
    Csv,
}

impl From<ScannerName> for Scanner {
    fn from(name: ScannerName) -> Self {
        match name {
            ScannerName::Fast => Self::Fastest,
            ScannerName::Csv => Self::Csv,
        }
    }
}

/// Says how the files are read.
fn say_reading(reading: &Reading, language: Language, format: MessageFormat) -> io::Result<()> {
    let lines = [shown(reading, language), notes(reading, language)].concat();
    lines
        .iter()
        .filter(|_| format == MessageFormat::Text && !quiet())
        .try_for_each(|line| writeln!(io::stderr(), "{}", visible(line)))
}

/// Says where a drafted election is, once it is there.
fn say_kept(folder: &Path, language: Language, format: MessageFormat) -> io::Result<()> {
    if format != MessageFormat::Text || quiet() {
        return Ok(());
    }
    writeln!(
        io::stderr(),
        "{}\n",
        visible(say!("The election and its files are in {}.", folder.display()).get(language))
    )
}

pub(crate) fn run(arguments: &Arguments, typed: &[OsString], format: MessageFormat) -> Result<Exit, Failure> {
    let lang = arguments.lang.into();
    let counted = arguments.drafting.with_progress(&arguments.files, |election| {
        let election = election.with("law", &arguments.law).scanner(arguments.scanner.into());
        let election =
            election.option("provisional", arguments.provisional).option("merge-small", arguments.merge_small);
        arguments.commission.add_to(election).count()
    });
    let reading = counted.as_ref().map_or_else(Failure::reading, |counted| Some(&counted.reading));
    reading.map_or(Ok(()), |reading| say_reading(reading, lang, format))?;
    let counted = counted?;
    let out = arguments.out.clone().map_or_else(|| counted.default_out(), Ok)?;
    if counted.is_undecided()? {
        return refuse(&counted, &out, typed, lang, format);
    }
    let (folder, is_drafted) = (counted.folder(&out)?, counted.drafted().is_some());
    let result = counted.into_result()?;
    let certification = result.counted().certification()?;
    let findings = [certification.findings, result.documents().told()].concat();
    let all = Certification { findings: &findings, ..certification };
    let files = FileLines::of(&result.counted().decided, &folder);
    // Findings point into the folder, so those of a draft wait until it is there.
    if !is_drafted {
        say_findings(files, &all, lang, format)?;
    }
    let written = result.write_signed(&out, &arguments.key)?;
    if is_drafted {
        said(&out, say_kept(&folder, lang, format).and_then(|()| say_findings(files, &all, lang, format)))?;
    }
    let told = if arguments.json {
        let record = result.documents().file("record.json").unwrap_or_default();
        said(&out, io::stdout().write_all(record).and_then(|()| writeln!(io::stdout())))
    } else {
        told(&out, &summary(&result, &written, arguments, (&folder, &out)))
    };
    // The program ends here, and giving back the memory of a nation station by station takes longer than all of its law.
    std::mem::forget(result);
    told
}

/// Keeps the folder of an election that cannot be certified, and says why and how it goes on.
fn refuse(
    counted: &Counted,
    out: &Path,
    typed: &[OsString],
    lang: Language,
    format: MessageFormat,
) -> Result<Exit, Failure> {
    let (folder, certification) = (counted.keep_undecided(out)?, counted.certification()?);
    if let Some(planned) = counted.drafted().filter(|_| format == MessageFormat::Text) {
        say_kept(&folder, lang, format)?;
        // A result would have said it.
        to_check(&planned.plan.draft, lang).iter().try_for_each(|line| writeln!(io::stderr(), "{line}"))?;
    }
    say_refusal(FileLines::of(&counted.decided, &folder), &certification, lang, format)?;
    if let (Some(next), MessageFormat::Text) =
        (advice::answer(&Question::of_refusal(&certification), &advice::typed(typed)), format)
    {
        writeln!(io::stderr(), "\n{}", next.get(lang))?;
    }
    Ok(Exit::Undecided)
}

/// The result in words, and the commands that come next.
fn summary(result: &ElectionResult, written: &Written, arguments: &Arguments, (folder, out): (&Path, &Path)) -> String {
    let (record, lang) = (result.documents().record(), arguments.lang.into());
    let signatures = written.signed.as_ref().map(|signed| &signed.signatures);
    let text = with_headline(&render_signed_text(record, signatures, lang, arguments.steps));
    let mut text = format!("{text}\n{}\n", written.folder.join("report.html").display());
    if !arguments.provisional && State::of(record, None).is_final() {
        text += &render_protocol_command(&written.folder, lang);
        text.push('\n');
    }
    let law =
        arguments.law.iter().flat_map(|law| ["--law", law]).chain(arguments.merge_small.then_some("--merge-small"));
    let again = [OsStr::new("certify"), folder.as_os_str(), OsStr::new("--out"), out.as_os_str()];
    let again: Vec<OsString> = again.into_iter().chain(law.map(OsStr::new)).map(OsStr::to_owned).collect();
    if let Some(next) = advice::after_the_runoff(record, &advice::typed(&again)) {
        text.extend([next.get(lang), "\n"]);
    }
    match &written.signed {
        Some(signed) => format!("{text}\n{}", render_signed(signed, lang)),
        None => text,
    }
}
