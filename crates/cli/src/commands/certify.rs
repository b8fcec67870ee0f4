//! `saylau certify`: decides an election from input files or an election folder, and writes the result.

use std::ffi::{OsStr, OsString};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use saylau_i18n::message::msg;
use saylau_job::{Counted, Election, ElectionResult, Question, Reading, Written};
use saylau_record::certification::Certification;
use saylau_report::{Origin, Summary, protocol_command, render_signed};
use saylau_sources::ballots::Scanner;
use saylau_tally::text::visible;

use crate::arguments::Lang;
use crate::exit::{Exit, Failure, check_printed};
use crate::options::WithOptions;
use crate::options::commission::CommissionArgs;
use crate::options::election::ElectionArgs;
use crate::options::secrecy::SecrecyArgs;
use crate::terminal::advice;
use crate::terminal::messages::{FileLines, MessageFormat, MessageStyle, print_findings, print_kept, print_refusal};
use crate::terminal::output::{eprint, print, quiet, result_text, stdout};
use crate::terminal::reading::{self, assumptions_to_check, detailed_lines, translate};

const EXAMPLE: &str = "\
Examples:
  saylau example president
  saylau certify president/ballots.csv --kind president --date 1999-01-10
  saylau certify president/ballots-election \\
      --second-round president/second.csv --second-date 1999-01-24
  for member in chair deputy secretary; do
      ssh-keygen -q -t ed25519 -N '' -f president/$member; done
  saylau certify president/ballots.csv --kind president --date 1999-01-10 \\
      --out signed --commission president/members.csv \\
      --key president/chair --key president/secretary
  saylau example
  saylau certify majilis-2004 --out result
  saylau certify majilis-2004 --out what-if --law 1998
  saylau certify majilis-2004 --out five --threshold 5

The result is a folder; report.html in it is the page to read and publish. An interrupted run leaves the old result or none.

Given files, the command also writes an election folder next to the result: election.toml and copies of the files. Certify that \
folder to add late files, a runoff, a lot, corrections or the commission. Until you change it, another run from the files replaces it.";

#[derive(clap::Args)]
#[command(after_help = EXAMPLE)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of the command")]
pub(crate) struct Arguments {
    /// Files of ballots or results, or folders of them; an election folder, with any late files; or signed results of lower commissions
    #[arg(required = true)]
    pub(crate) files: Vec<PathBuf>,
    /// The output folder; defaults to NAME-result, next to the input. Replaces only an unsigned result of the same
    /// election, and keeps it next to the folder if its outcome differs
    #[arg(short, long, value_name = "FOLDER")]
    out: Option<PathBuf>,
    /// Write the result even if stations are missing or a question is open, and mark it as provisional
    #[arg(long)]
    provisional: bool,
    /// The result whose open seats this repeat election fills
    #[arg(long, value_name = "RESULT")]
    completes: Option<PathBuf>,
    /// Treat the seats of --completes as filled and since vacated
    #[arg(long, requires = "completes")]
    by_election: bool,
    /// The result of an earlier election, for the report to compare with
    #[arg(long, value_name = "RESULT")]
    previous: Option<PathBuf>,
    /// Print how each column is read, every step with its article and its arithmetic, and the margins
    #[arg(long)]
    steps: bool,
    #[command(flatten)]
    secrecy: SecrecyArgs,
    /// Sign the result with this OpenSSH private key. Repeat for each signer
    #[arg(long, value_name = "FILE", conflicts_with = "provisional")]
    key: Vec<PathBuf>,

    /// The parser for ballot files: the fast scanner, or the csv crate as a cross-check. The result is the same
    #[arg(long, value_parser = ["fast", "csv"], default_value = "fast")]
    scanner: String,
    /// Print JSON instead of text: the record of the result
    #[arg(long, conflicts_with = "steps")]
    json: bool,
    /// The output language; defaults to the locale; the written report has all three
    #[arg(long, value_enum, default_value_t = Lang::from_locale(), hide_default_value = true)]
    lang: Lang,
    #[command(flatten)]
    election_args: ElectionArgs,
    #[command(flatten)]
    commission: CommissionArgs,
}

/// Describes how the files were read: column by column with `--steps`, otherwise as a summary. Returns no lines with
/// `--quiet`.
fn reading_lines(reading: &Reading, arguments: &Arguments) -> Vec<String> {
    let language = arguments.lang.into();
    let description =
        if arguments.steps { detailed_lines(reading, language) } else { translate(reading.summary(), language) };
    let lines = description.into_iter().chain(translate(reading.notes(), language));
    if quiet() { Vec::new() } else { lines.map(|line| visible(&line).into_owned()).collect() }
}

/// Prints a paragraph to stderr, unless the message format is JSON.
fn print_paragraph(lines: &[String], format: MessageFormat) -> io::Result<()> {
    if lines.is_empty() || format != MessageFormat::Text {
        return Ok(());
    }
    eprint(&(lines.join("\n") + "\n\n"))
}

pub(crate) fn run(arguments: &Arguments, raw_args: &[OsString], format: MessageFormat) -> Result<Exit, Failure> {
    let lang = arguments.lang.into();
    let counted = arguments.election_args.with_progress(&arguments.files, |election| {
        let election = election.scanner(if arguments.scanner == "csv" { Scanner::Csv } else { Scanner::Fastest });
        let election =
            election.with_files(Election::completes, &arguments.completes).option("by-election", arguments.by_election);
        let election = election.with_files(Election::previous, &arguments.previous);
        let election = arguments.secrecy.add_to(election.option("provisional", arguments.provisional));
        arguments.commission.add_to(election).count_to_write(arguments.out.as_deref())
    });
    if let Some(reading) = counted.as_ref().err().and_then(Failure::reading) {
        print_paragraph(&reading_lines(reading, arguments), format)?;
    }
    let counted = counted?;
    let mut reading = reading_lines(&counted.reading, arguments);
    let out = arguments.out.clone().map_or_else(|| counted.default_out(), Ok)?;
    if counted.is_undecided()? {
        return report_undecided(&counted, reading, &out, raw_args, MessageStyle { language: lang, format });
    }
    let (folder, is_drafted) = (counted.folder(&out)?, counted.drafted().is_some());
    let result = counted.into_result()?;
    if is_drafted && !quiet() {
        let files = arguments.election_args.ballots.with_second_round(&arguments.files);
        reading.insert(0, reading::input_summary(&files, result.reading(), result.documents().record(), lang));
    }
    print_paragraph(&reading, format)?;
    let certification = result.counted().certification()?;
    let findings = [certification.findings, result.documents().late_findings()].concat();
    let with_all_findings = Certification { findings: &findings, ..certification };
    let files = FileLines::from_counted(result.counted(), &folder);
    // Findings refer to files in the election folder, so for a draft they are printed after the folder is written.
    if !is_drafted {
        print_findings(files, &with_all_findings, lang, format)?;
    }
    let written = result.write_signed(&out, &arguments.key)?;
    check_printed(&out, print_kept(written.kept.as_deref(), lang, format))?;
    if is_drafted {
        check_printed(&out, print_findings(files, &with_all_findings, lang, format))?;
    }
    let printed = if arguments.json {
        let record = result.documents().file("record.json").unwrap_or_default();
        stdout().write_all(record).and_then(|()| writeln!(stdout()))
    } else {
        print(&render_summary(&result, &written, arguments, &folder, &out))
    };
    // The process is about to exit, and freeing a national result station by station takes longer than deciding it.
    std::mem::forget(result);
    check_printed(&out, printed)
}

/// Saves the folder of an election that cannot be certified, then prints the reasons and the next step.
fn report_undecided(
    counted: &Counted,
    mut reading: Vec<String>,
    out: &Path,
    raw_args: &[OsString],
    MessageStyle { language: lang, format }: MessageStyle,
) -> Result<Exit, Failure> {
    let (folder, certification) = (counted.save_undecided(out)?, counted.certification()?);
    // No result is written, so list the assumptions here.
    reading.extend(counted.drafted().into_iter().flat_map(|plan| assumptions_to_check(plan, lang)));
    let next = advice::for_questions(&Question::from_certification(&certification), raw_args);
    let next = next.as_ref().map(|next| next.get(lang));
    print_refusal(
        FileLines::from_counted(counted, &folder),
        &certification,
        &reading,
        next,
        MessageStyle { language: lang, format },
    )?;
    if counted.drafted().is_some() && format == MessageFormat::Text && !quiet() {
        let message = msg!("election-saved-in", folder = folder.display());
        eprint(&format!("{}\n", visible(message.get(lang))))?;
    }
    Ok(Exit::Undecided)
}

/// Formats the outcome, the written files and the suggested next command.
fn render_summary(
    result: &ElectionResult,
    written: &Written,
    arguments: &Arguments,
    folder: &Path,
    out: &Path,
) -> String {
    let (record, lang) = (result.documents().record(), arguments.lang.into());
    let signatures = written.signed.as_ref().map(|signed| &signed.signatures);
    let from_files = result.counted().drafted().is_some();
    let origin = if from_files { Origin::Files } else { Origin::Folder };
    let mut summary = Summary::new(record, signatures, lang, origin, arguments.steps);
    // Print the title for an election folder, because the command line does not identify the election.
    let title = (!from_files && !quiet()).then(|| format!("{}\n\n", summary.title));
    // A signed result is never overwritten, so suggest a different folder for the runoff.
    let has_keys =
        record.commission.iter().flat_map(|commission| &commission.members).any(|member| member.key.is_some());
    let mut out = out.components().as_path().as_os_str().to_owned();
    out.push(if has_keys && !record.provisional { "-runoff" } else { "" });
    let law = arguments.election_args.law.iter().flat_map(|law| ["--law", law]).chain(arguments.secrecy.flag());
    let rerun_args = [OsStr::new("certify"), folder.as_os_str(), OsStr::new("--out"), &out];
    let rerun_args: Vec<OsString> = rerun_args.into_iter().chain(law.map(OsStr::new)).map(OsStr::to_owned).collect();
    let runoff = advice::runoff_command(record, &rerun_args);
    let next = runoff.or_else(|| advice::late_files_command(record, folder, &rerun_args[2..]));
    // A what-if is no step towards the result.
    let next = if record.is_what_if() { None } else { next };
    let can_sign = !arguments.provisional && summary.signing.is_some();
    let protocol = can_sign.then(|| protocol_command(&written.folder, lang));

    let path = |path: PathBuf| visible(&path.to_string_lossy()).into_owned();
    let signing = summary.signing.as_ref().map_or_default(|signing| format!(" ({signing})"));
    let merged: usize = record.secrecy.merged.iter().map(|row| row.stations.len()).sum();
    let merged = (merged > 0).then(|| msg!("stations-share-rows", merged));
    summary.rows.push(msg!("label-secrecy").get(lang), merged.map(|merged| merged.get(lang).to_owned()));
    summary.rows.push(msg!("label-report").get(lang), [path(written.folder.join("report.html")) + &signing]);
    // Omit the folder if the next command already names it.
    summary.rows.push(msg!("label-inputs").get(lang), (from_files && next.is_none()).then(|| path(folder.join(""))));
    summary.rows.push("SHA-256", [result.documents().record_sha256()]);
    summary.rows.push(msg!("label-next").get(lang), next.or(protocol));
    let text = title.unwrap_or_default() + &result_text(summary);
    let signed = if quiet() { None } else { written.signed.as_ref() };
    match signed {
        Some(signed) => format!("{text}\n{}", render_signed(signed, lang)),
        None => text,
    }
}
