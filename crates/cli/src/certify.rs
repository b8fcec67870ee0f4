//! `saylau certify`: decide an election from its files or its folder, and write the result.

use std::ffi::{OsStr, OsString};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use clap::ValueEnum;
use saylau_ballots::Scanner;
use saylau_ingest::grouped::Digests;
use saylau_inspect::{Draft, DraftKind, Purpose};
use saylau_record::certification::Certification;
use saylau_record::disclosure::Disclosed;
use saylau_record::state::State;
use saylau_report::{Documents, SignWith, ToSign, render_protocol_command, render_signed, render_signed_text};
use saylau_tally::message::say;
use saylau_tally::text::visible;

use crate::arguments::{Lang, nameless, result_beside};
use crate::ballots::has_every_day;
use crate::commission::Commission;
use crate::decided::{Decided, edition_named};
use crate::drafting::{Drafting, Wish, is_complete, notes, shown, to_check};
use crate::election_folder::{self, Large};
use crate::exit::{Exit, Failure, said, told};
use crate::messages::{MessageFormat, say_findings, say_refusal};
use crate::output::{quiet, with_headline};
use crate::runoff;

const EXAMPLE: &str = "\
Example, with the files that `saylau example president` and `saylau example` write:
  saylau certify president/ballots.csv --kind president --date 1999-01-10
  saylau certify president/ballots.csv --kind president --date 1999-01-10 \\
      --second-round president/second.csv --second-date 1999-01-24
  saylau certify majilis-2004 --out result
  saylau certify majilis-2004 --out what-if --law 1998
  saylau certify election --out result --merge-small
  saylau certify president/ballots.csv --kind president --date 1999-01-10 \\
      --commission members.csv --key chair --key secretary

From files, an election's folder is written beside the result: election.toml and the files that it names. A commission can edit it and certify the \
folder. The result is a folder too: report.html in it is the page to read and publish. An interrupted run leaves the old result or none.";

#[derive(Debug, clap::Args)]
#[expect(clippy::struct_excessive_bools, reason = "each is an option that is there or not")]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// Files of ballots or results, or folders of them; or an election's folder
    #[arg(required = true)]
    files: Vec<PathBuf>,
    /// The folder to write; by default beside the first file or the election, named NAME-result. A former result there is replaced, anything else is left alone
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

/// Merging is one decision for all results of an election: two that merge otherwise tell what each of them hides.
fn told_together(out: &Path, arguments: &Arguments, certification: &Certification, disclosed: &Disclosed) -> Failure {
    let out = out.display();
    let stations = disclosed.stations.iter().map(ToString::to_string).collect::<Vec<_>>().join("`, `");
    let kept = arguments.merge_small && disclosed.together.iter().all(|list| certification.together.contains(list));
    let way_out = if kept {
        say!(
            "it came after its neighbours were published, and its figures could be worked out however it is merged now: leave its protocol out until others have come to merge it with"
        )
    } else {
        say!(
            "merge the same stations as that result: write `together = {list}` under [secrecy] in election.toml, and certify with --merge-small",
            list = serde_json::json!(disclosed.together).to_string()
        )
    };
    say!(
        "from the result in {out} and this one together everybody could tell how station `{stations}` voted: nothing was written; {way_out}; where that \
         result was never published, move it away"
    )
    .into()
}

/// An election with the folder that it has, and that of its result.
struct Election {
    decided: Decided,
    folder: PathBuf,
    out: PathBuf,
    origin: Origin,
}

/// What an election was made of.
enum Origin {
    Folder,
    /// Files, of which it was drafted just now. What the draft assumes stands in a result, and is said here where none is written.
    Files {
        are_ballots: bool,
        to_check: Vec<String>,
    },
}

impl Election {
    fn of(arguments: &Arguments, format: MessageFormat) -> Result<Self, Failure> {
        let Arguments { files, drafting, commission, .. } = arguments;
        let is_said = drafting.is_said() || commission.is_said();
        let (language, scanner) = (arguments.lang.into(), arguments.scanner.into());
        let edition = arguments.law.as_deref().map(edition_named).transpose()?;
        if let Some(folder) =
            files.iter().find(|path| path.join("election.toml").exists()).filter(|_| is_said || files.len() > 1)
        {
            let folder = folder.display();
            return Err(say!("{folder} is an election's folder, and its election.toml says all about it; certify it by itself, or name the files in it").into());
        }
        if let ([folder], false) = (&files[..], is_said || files[0].is_file()) {
            let decided =
                Decided::of_folder(folder, edition, scanner, language).map_err(|failure| failure.in_folder(folder))?;
            let out = arguments.out.clone().unwrap_or_else(|| result_beside(folder));
            return Ok(Self { decided, folder: folder.clone(), out, origin: Origin::Folder });
        }
        if !drafting.by.elects() {
            return Err(say!(
                "say what is elected and when, as in --kind president --date 1999-01-10, or name a --rule; an election.toml is certified by naming its folder"
            )
            .into());
        }
        drafting.lacks()?;
        let commission = &commission.toml()?;
        let mut plan =
            drafting.plan(files, Wish { purpose: Purpose::Result, digests: Digests::Wanted, scanner, commission })?;
        has_every_day(&plan)?;
        let are_ballots = plan.are_ballots();
        let has_quorum = matches!(drafting.by.kind, DraftKind::Senate | DraftKind::Referendum);
        if has_quorum && are_ballots && drafting.ballots.hints().voters.is_none() && !arguments.provisional {
            return Err(say!("the quorum depends on how many may vote; add --voters with their number, or with a table of regions and their voters").into());
        }
        is_complete(&plan.draft, language)?;
        let out = arguments.out.clone().unwrap_or_else(|| result_beside(&without_endings(&files[0])));
        let (folder, is_there) = folder_beside(&out, &plan.draft)?;
        if !is_there {
            election_folder::write(&mut plan.draft, &folder, Large::Linked)?;
        }
        if format == MessageFormat::Text && !quiet() {
            let written = say!("The election and its files are in {}.", folder.display()).get(language).to_owned();
            let lines: Vec<String> = [shown(&plan, language), notes(&plan, language), vec![written]].concat();
            writeln!(io::stderr(), "{}\n", lines.iter().map(|line| visible(line)).collect::<Vec<_>>().join("\n"))?;
        }
        let origin = Origin::Files { are_ballots, to_check: to_check(&plan.draft, language) };
        let decided =
            plan.count.map_err(Failure::from).and_then(|loaded| Decided::of_loaded(&folder, loaded, edition, language));
        Ok(Self { decided: decided.map_err(|failure| failure.in_folder(&folder))?, folder, out, origin })
    }
}

/// Reads and decides an election as `certify` does, without a word. Gives its folder too, and whether it was drafted from ballots.
pub(crate) fn silently(
    files: &[PathBuf],
    drafting: &Drafting,
    out: &Path,
) -> Result<(Decided, PathBuf, bool), Failure> {
    let arguments = Arguments {
        files: files.to_vec(),
        out: Some(out.to_owned()),
        provisional: true,
        steps: false,
        merge_small: false,
        key: Vec::new(),
        law: None,
        scanner: ScannerName::Fast,
        json: true,
        lang: Lang::of_locale(),
        drafting: drafting.clone(),
        commission: Commission::default(),
    };
    let Election { decided, folder, origin, .. } = Election::of(&arguments, MessageFormat::Json)?;
    Ok((decided, folder, matches!(origin, Origin::Files { are_ballots: true, .. })))
}

/// `town` for `town.csv.gz`; a folder as it is.
fn without_endings(path: &Path) -> PathBuf {
    let name = path.file_name().map(OsStr::to_string_lossy).unwrap_or_default();
    let stem = name.split('.').next().filter(|stem| !stem.is_empty() && !path.is_dir());
    stem.map_or_else(|| path.to_owned(), |stem| path.with_file_name(stem))
}

/// Where the election of a result goes, and whether it is there already. A folder that differs from the draft may have been edited, and stays.
fn folder_beside(out: &Path, draft: &Draft) -> Result<(PathBuf, bool), Failure> {
    let name = out.file_name().ok_or_else(nameless)?.to_string_lossy();
    let name = format!("{}-election", name.strip_suffix("-result").unwrap_or(&name));
    let names = (1_u64..).map(|number| if number == 1 { name.clone() } else { format!("{name}-{number}") });
    let fits = |name: String| {
        let folder = out.with_file_name(name);
        let is_there = folder.symlink_metadata().is_ok();
        (!is_there || election_folder::holds(&folder, draft)).then_some((folder, is_there))
    };
    names.into_iter().find_map(fits).ok_or_else(nameless)
}

pub(crate) fn run(arguments: &Arguments, typed: &[OsString], format: MessageFormat) -> Result<Exit, Failure> {
    let Election { decided, folder, out, origin } = Election::of(arguments, format)?;
    let mut certification = decided.certification(arguments.provisional)?;
    if arguments.merge_small && certification.min_ballots.iter().all(|bound| *bound == 0) {
        return Err(say!(
            "--merge-small needs the bound: write [secrecy] with min_ballots = 10, or another number, into election.toml"
        ).into());
    }
    certification.merge_small = arguments.merge_small;
    if !arguments.provisional && !certification.can_be_certified() {
        if let (Origin::Files { to_check, .. }, MessageFormat::Text) = (&origin, format) {
            to_check.iter().try_for_each(|line| writeln!(io::stderr(), "{line}"))?;
        }
        say_refusal(decided.files(&folder), &certification, arguments.lang.into(), format)?;
        return Ok(Exit::Undecided);
    }
    let documents = Documents::of(&certification)?;
    if let Some(correction) = documents.record().correction_of_a_merged_station() {
        let (line, station) = (correction.line, &correction.station);
        return Err(say!(
            "--merge-small hides the figures of station `{station}`, and line {line} of the corrections tells them: nothing was \
             written; put the corrected protocol in the place of the first one and take the correction out, or certify without --merge-small"
        )
        .into());
    }
    if let Some(disclosed) = documents.disclosed_with(&out)? {
        return Err(told_together(&out, arguments, &certification, &disclosed));
    }
    let findings = [certification.findings, documents.told()].concat();
    let all = Certification { findings: &findings, ..certification };
    say_findings(decided.files(&folder), &all, arguments.lang.into(), format)?;
    // Whoever cannot sign is told before anything is written.
    let keys: Vec<SignWith> = arguments.key.iter().map(|key| SignWith::Key(key)).collect();
    let to_sign = if keys.is_empty() { None } else { Some(ToSign::made(&out, &documents)?) };
    let signatures = to_sign.as_ref().map(|to_sign| to_sign.signatures(&keys)).transpose()?;
    let written = documents.write(&out)?;
    let signed = to_sign.zip(signatures).map(|(to_sign, made)| to_sign.attach(made, &[])).transpose()?;
    let lang = arguments.lang.into();
    if arguments.json {
        let record = documents.file("record.json").unwrap_or_default();
        return said(&out, io::stdout().write_all(record).and_then(|()| writeln!(io::stdout())));
    }
    let page = written.folder.join("report.html");
    let signatures = signed.as_ref().map(|signed| &signed.signatures);
    let text = with_headline(&render_signed_text(documents.record(), signatures, lang, arguments.steps));
    let mut text = format!("{text}\n{}\n", page.display());
    if !arguments.provisional && State::of(documents.record(), None).is_final() {
        text += &render_protocol_command(&written.folder, lang);
        text.push('\n');
    }
    text.extend(match origin {
        Origin::Files { are_ballots, .. } => {
            runoff::after_files(documents.record(), typed, lang).filter(|_| are_ballots)
        }
        Origin::Folder => runoff::after_folder(documents.record(), &folder, &out, lang),
    });
    if let Some(signed) = &signed {
        text = format!("{text}\n{}", render_signed(signed, lang));
    }
    let told = told(&out, &text);
    // The program ends here, and giving back the memory of a nation station by station takes longer than all of its law.
    std::mem::forget((documents, decided));
    told
}
