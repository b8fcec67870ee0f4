//! `saylau certify`: decide an election from its files or its folder, and write the result.

use std::ffi::{OsStr, OsString};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use clap::ValueEnum;
use saylau_ballots::Scanner;
use saylau_job::{Counted, ElectionResult, Question, Reading, Written};
use saylau_record::certification::Certification;
use saylau_report::{Summary, render_protocol_command, render_signed};
use saylau_tally::message::say;
use saylau_tally::text::{Language, visible};

use crate::advice;
use crate::arguments::Lang;
use crate::commission::Commission;
use crate::drafting::Drafting;
use crate::exit::{Exit, Failure, said};
use crate::messages::{FileLines, MessageFormat, say_findings, say_refusal};
use crate::output::{quiet, result_text};
use crate::reading::{in_short, notes, shown, to_check};

const EXAMPLE: &str = "\
Example, with the files that `saylau example president` and `saylau example` write:
  saylau certify president/ballots.csv --kind president --date 1999-01-10
  saylau certify president/ballots-election \\
      --second-round president/second.csv --second-date 1999-01-24
  saylau certify majilis-2004 --out result
  saylau certify majilis-2004 --out what-if --law 1998
  saylau certify majilis-2004 --out merged --merge-small
  for member in chair deputy secretary; do
      ssh-keygen -q -t ed25519 -N '' -f president/$member; done
  saylau certify president/ballots.csv --kind president --date 1999-01-10 \\
      --out signed --commission president/members.csv \\
      --key president/chair --key president/secretary

From files, an election's folder is written beside the result: election.toml and the files that it names. The election goes on in that folder: a runoff, a lot, \
corrections and the commission are added by their options. Until it is changed, another run from the files replaces it. The result is a folder too: report.html in it is the page to read and publish. An interrupted run leaves the old result or none.";

#[derive(Debug, clap::Args)]
#[expect(clippy::struct_excessive_bools, reason = "each is an option that is there or not")]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// Files of ballots or results, or folders of them; an election's folder; or signed results of lower commissions
    #[arg(required = true)]
    pub(crate) files: Vec<PathBuf>,
    /// The folder to write; by default beside the first file or the election, named NAME-result. A former result there is replaced, by default only one of the same election; anything else is left alone
    #[arg(short, long, value_name = "FOLDER")]
    out: Option<PathBuf>,
    /// Write the result although stations are missing or a question is open, and say so in it
    #[arg(long)]
    provisional: bool,
    /// Print how each column is read, every step with its article and its arithmetic, and the margins
    #[arg(long)]
    steps: bool,
    /// Merge stations that are so small that their figures would tell how somebody voted ([secrecy] in election.toml sets the bound)
    #[arg(long)]
    merge_small: bool,
    /// Sign the result too, with this private key of OpenSSH; once for each member at the table
    #[arg(long, value_name = "FILE", conflicts_with = "provisional")]
    key: Vec<PathBuf>,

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

/// Says how the files are read: column by column with the steps, else in short.
fn say_reading(reading: &Reading, arguments: &Arguments, format: MessageFormat) -> io::Result<()> {
    let language = arguments.lang.into();
    let read = if arguments.steps { shown(reading, language) } else { in_short(reading, language) };
    let lines = [read, notes(reading, language)].concat();
    if lines.is_empty() || format != MessageFormat::Text || quiet() {
        return Ok(());
    }
    lines.iter().try_for_each(|line| writeln!(io::stderr(), "{}", visible(line)))?;
    writeln!(io::stderr())
}

pub(crate) fn run(arguments: &Arguments, typed: &[OsString], format: MessageFormat) -> Result<Exit, Failure> {
    let lang = arguments.lang.into();
    let counted = arguments.drafting.with_progress(&arguments.files, |election| {
        let election = election.scanner(arguments.scanner.into());
        let election =
            election.option("provisional", arguments.provisional).option("merge-small", arguments.merge_small);
        arguments.commission.add_to(election).count_to_write(arguments.out.as_deref())
    });
    let reading = counted.as_ref().map_or_else(Failure::reading, |counted| Some(&counted.reading));
    reading.map_or(Ok(()), |reading| say_reading(reading, arguments, format))?;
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
    let files = FileLines::of_counted(result.counted(), &folder);
    // Findings point into the folder, so those of a draft wait until it is there.
    if !is_drafted {
        say_findings(files, &all, lang, format)?;
    }
    let written = result.write_signed(&out, &arguments.key)?;
    if is_drafted {
        said(&out, say_findings(files, &all, lang, format))?;
    }
    let told = if arguments.json {
        let record = result.documents().file("record.json").unwrap_or_default();
        said(&out, io::stdout().write_all(record).and_then(|()| writeln!(io::stdout())))
    } else {
        said(&out, io::stdout().write_all(summary(&result, &written, arguments, (&folder, &out)).as_bytes()))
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
        // A result would have said it.
        let assumed = to_check(&planned.plan.draft, lang);
        assumed
            .iter()
            .chain((!assumed.is_empty()).then_some(&String::new()))
            .try_for_each(|line| writeln!(io::stderr(), "{line}"))?;
    }
    let next = advice::answer(&Question::of_refusal(&certification), &advice::typed(typed));
    let next = next.as_ref().map(|next| next.get(lang));
    say_refusal(FileLines::of_counted(counted, &folder), &certification, next, lang, format)?;
    if counted.drafted().is_some() && format == MessageFormat::Text && !quiet() {
        writeln!(
            io::stderr(),
            "{}",
            visible(say!("The election and its files are in {}.", folder.display()).get(lang))
        )?;
    }
    Ok(Exit::Undecided)
}

/// The result in words, what was written, and the commands that come next.
fn summary(result: &ElectionResult, written: &Written, arguments: &Arguments, (folder, out): (&Path, &Path)) -> String {
    let (record, lang) = (result.documents().record(), arguments.lang.into());
    let signatures = written.signed.as_ref().map(|signed| &signed.signatures);
    let mut summary = Summary::of(record, signatures, lang, arguments.steps);
    let is_drafted = result.counted().drafted().is_some();
    // Whoever names a folder has not typed which election it is.
    let title = (!is_drafted && !quiet()).then(|| format!("{}\n\n", summary.title));
    let page = written.folder.join("report.html");
    let wrote = if is_drafted {
        say!("Wrote {} and {}.", page.display(), folder.join("").display())
    } else {
        say!("Wrote {}.", page.display())
    };
    let state = summary.is_final.then(|| format!(" {}.", summary.state));
    let mut last = vec![
        visible(wrote.get(lang)).into_owned() + &state.unwrap_or_default(),
        format!("SHA-256 {}", result.documents().record_sha256()),
    ];
    if summary.lacks_voters && is_drafted && !record.is_all_custom() {
        let hint = say!("For turnout, add --voters.").get(lang).to_owned();
        match summary
            .figures
            .first_mut()
            .and_then(|table| table.last_mut())
            .filter(|last| last.ends_with('.') && !last.starts_with(' '))
        {
            Some(below_table) => *below_table = format!("{below_table} {hint}"),
            None => summary.notes.insert(0, hint),
        }
    }
    last.extend((!arguments.provisional && summary.is_final).then(|| render_protocol_command(&written.folder, lang)));
    let law = arguments
        .drafting
        .law
        .iter()
        .flat_map(|law| ["--law", law])
        .chain(arguments.merge_small.then_some("--merge-small"));
    let again = [OsStr::new("certify"), folder.as_os_str(), OsStr::new("--out"), out.as_os_str()];
    let again: Vec<OsString> = again.into_iter().chain(law.map(OsStr::new)).map(OsStr::to_owned).collect();
    last.extend(advice::after_the_runoff(record, &advice::typed(&again)).map(|next| next.get(lang).to_owned()));
    let text = title.unwrap_or_default() + &result_text(summary, last);
    match written.signed.as_ref().filter(|_| !quiet()) {
        Some(signed) => format!("{text}\n{}", render_signed(signed, lang)),
        None => text,
    }
}
