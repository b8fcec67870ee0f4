//! `saylau certify`: decide an election from its files or its folder, and write the result.

use std::ffi::{OsStr, OsString};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use clap::ValueEnum;
use saylau_ballots::Scanner;
use saylau_ingest::grouped::Digests;
use saylau_inspect::{DraftKind, Plan, Purpose};
use saylau_record::certification::Certification;
use saylau_record::disclosure::Disclosed;
use saylau_record::state::State;
use saylau_report::{Documents, SignWith, ToSign, render_protocol_command, render_signed, render_signed_text};
use saylau_tally::law::Edition;
use saylau_tally::message::say;
use saylau_tally::text::{Language, visible};

use crate::advice;
use crate::arguments::{Lang, result_beside, without_endings};
use crate::ballots::has_every_day;
use crate::commission::Commission;
use crate::continued_folder::ContinuedFolder;
use crate::decided::{Decided, edition_named};
use crate::default_out::{is_free_for_draft, is_free_for_folder};
use crate::drafted_folder::{DraftedFolder, Stamps, result_of};
use crate::drafting::{Drafting, Wish, is_complete, notes, shown, to_check};
use crate::exit::{Exit, Failure, said, told};
use crate::messages::{MessageFormat, say_findings, say_refusal};
use crate::output::{quiet, with_headline};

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
    /// The folder, as long as it is only drafted.
    drafted: Option<DraftedFolder>,
    /// What the command adds to a folder that is there.
    added: Option<ContinuedFolder>,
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
        let adds = files.len() == 1 && drafting.adds_to_a_folder();
        let stored = files.iter().find(|path| path.join("election.toml").exists());
        if let Some(folder) = stored.filter(|_| !adds) {
            let folder = folder.display();
            return Err(say!("{folder} is an election's folder, and its election.toml says what is elected and how its files are read; certify it by itself, or name the files in it").into());
        }
        let ([folder], false) = (&files[..], (is_said && stored.is_none()) || files[0].is_file()) else {
            return Self::of_files(arguments, edition, format);
        };
        let (decided, added) = if is_said {
            let (commission, before) = (&commission.toml()?, Stamps::of_inputs(files, drafting.ballots.hints()));
            let wish = Wish { purpose: Purpose::Result, digests: Digests::Wanted, scanner, commission, edition };
            let mut plan = drafting.continued(folder, wish)?;
            has_every_day(&plan)?;
            say_reading(&plan, language, format)?;
            let decided = Decided::of_loaded(folder, plan.take_count()?, edition, language)?;
            (decided, Some(ContinuedFolder::new(folder, plan, before)))
        } else {
            (Decided::of_folder(folder, edition, scanner, language).map_err(|failure| failure.in_folder(folder))?, None)
        };
        let out = arguments.out.clone().unwrap_or_else(|| result_of(folder));
        if arguments.out.is_none() {
            is_free_for_folder(&out, decided.election())?;
        }
        Ok(Self { decided, folder: folder.clone(), out, origin: Origin::Folder, drafted: None, added })
    }

    fn of_files(
        arguments: &Arguments,
        edition: Option<&'static Edition>,
        format: MessageFormat,
    ) -> Result<Self, Failure> {
        let Arguments { files, drafting, commission, .. } = arguments;
        let (language, scanner) = (arguments.lang.into(), arguments.scanner.into());
        if !drafting.by.elects() {
            return Err(say!(
                "say what is elected and when, as in --kind president --date 1999-01-10, or name a --rule; an election.toml is certified by naming its folder"
            )
            .into());
        }
        drafting.lacks()?;
        let commission = &commission.toml()?;
        let before = Stamps::of_inputs(files, drafting.ballots.hints());
        let plan = drafting
            .plan(files, Wish { purpose: Purpose::Result, digests: Digests::Wanted, scanner, commission, edition })?;
        has_every_day(&plan)?;
        let are_ballots = plan.are_ballots();
        let has_quorum = matches!(drafting.by.kind, DraftKind::Senate | DraftKind::Referendum);
        let mut constituencies =
            plan.count.iter().flat_map(|loaded| &loaded.election.contests).flat_map(|contest| &contest.constituencies);
        let has_voters = drafting.ballots.hints().voters.is_some() || constituencies.any(|one| one.entitled.is_some());
        if has_quorum && are_ballots && !has_voters && !arguments.provisional {
            return Err(say!("the quorum depends on how many may vote; add --voters with their number, or with a table of regions and their voters").into());
        }
        is_complete(&plan.draft, language)?;
        let out = arguments.out.clone().unwrap_or_else(|| result_beside(&without_endings(&files[0])));
        if let (None, Ok(loaded)) = (&arguments.out, &plan.count) {
            is_free_for_draft(&out, &loaded.election, &plan.draft, &files[0])?;
        }
        say_reading(&plan, language, format)?;
        let origin = Origin::Files { are_ballots, to_check: to_check(&plan.draft, language) };
        let (loaded, drafted) = DraftedFolder::begin(plan, before, &out, language)?;
        // There is no folder yet that an error could point into.
        let decided = Decided::of_loaded(Path::new(""), loaded, edition, language)
            .map_err(|failure| failure.of_a_draft(language))?;
        Ok(Self { decided, folder: drafted.place().to_owned(), out, origin, drafted: Some(drafted), added: None })
    }
}

/// Says how the files are read.
fn say_reading(plan: &Plan, language: Language, format: MessageFormat) -> io::Result<()> {
    let lines = [shown(plan, language), notes(plan, language)].concat();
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
    let Election { decided, folder, origin, drafted, .. } = Election::of(&arguments, MessageFormat::Json)?;
    drafted.map(DraftedFolder::keep_undecided).transpose()?;
    Ok((decided, folder, matches!(origin, Origin::Files { are_ballots: true, .. })))
}

/// The documents of a result, unless they tell what is to be hidden.
fn documents_of(certification: &Certification, arguments: &Arguments, out: &Path) -> Result<Documents, Failure> {
    let documents = Documents::of(certification)?;
    if let Some(correction) = documents.record().correction_of_a_merged_station() {
        let (line, station) = (correction.line, &correction.station);
        return Err(say!(
            "--merge-small hides the figures of station `{station}`, and line {line} of the corrections tells them: nothing was \
             written; put the corrected protocol in the place of the first one and take the correction out, or certify without --merge-small"
        )
        .into());
    }
    match documents.disclosed_with(out)? {
        Some(disclosed) => Err(told_together(out, arguments, certification, &disclosed)),
        None => Ok(documents),
    }
}

pub(crate) fn run(arguments: &Arguments, typed: &[OsString], format: MessageFormat) -> Result<Exit, Failure> {
    let Election { decided, mut folder, out, origin, drafted, added } = Election::of(arguments, format)?;
    let (lang, is_drafted) = (arguments.lang.into(), drafted.is_some());
    let refused = |failure: Failure| if is_drafted { failure.of_a_draft(lang) } else { failure };
    let mut certification = decided.certification(arguments.provisional)?;
    if arguments.merge_small && certification.min_ballots.iter().all(|bound| *bound == 0) {
        return Err(refused(say!(
            "--merge-small needs the bound: write [secrecy] with min_ballots = 10, or another number, into election.toml"
        ).into()));
    }
    certification.merge_small = arguments.merge_small;
    if !arguments.provisional && !certification.can_be_certified() {
        if let Some(drafted) = drafted {
            folder = drafted.keep_undecided()?;
            say_kept(&folder, lang, format)?;
        }
        if let (Origin::Files { to_check, .. }, MessageFormat::Text) = (&origin, format) {
            to_check.iter().try_for_each(|line| writeln!(io::stderr(), "{line}"))?;
        }
        say_refusal(decided.files(&folder), &certification, lang, format)?;
        if let Some(next) =
            advice::after_a_refusal(&certification, &advice::typed(typed)).filter(|_| format == MessageFormat::Text)
        {
            writeln!(io::stderr(), "\n{}", next.get(lang))?;
        }
        return Ok(Exit::Undecided);
    }
    let documents = documents_of(&certification, arguments, &out).map_err(refused)?;
    let findings = [certification.findings, documents.told()].concat();
    let all = Certification { findings: &findings, ..certification };
    // Findings point into the folder, so those of a draft wait until it is there.
    if !is_drafted {
        say_findings(decided.files(&folder), &all, lang, format)?;
    }
    // Whoever cannot sign is told before anything is written.
    let keys: Vec<SignWith> = arguments.key.iter().map(|key| SignWith::Key(key)).collect();
    let to_sign = (!keys.is_empty()).then(|| ToSign::made(&out, &documents));
    let to_sign = to_sign.transpose().map_err(|error| refused(error.into()))?;
    let signatures = to_sign.as_ref().map(|to_sign| to_sign.signatures(&keys));
    let signatures = signatures.transpose().map_err(|error| refused(error.into()))?;
    let write = || Ok(documents.write(&out)?);
    let written = match (drafted, added) {
        (Some(drafted), _) => drafted.keep_with(write),
        (_, Some(added)) => added.keep_with(write),
        (None, None) => write(),
    }?;
    let signed = to_sign.zip(signatures).map(|(to_sign, made)| to_sign.attach(made, &[])).transpose()?;
    if is_drafted {
        said(
            &out,
            say_kept(&folder, lang, format).and_then(|()| say_findings(decided.files(&folder), &all, lang, format)),
        )?;
    }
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
    let law =
        arguments.law.iter().flat_map(|law| ["--law", law]).chain(arguments.merge_small.then_some("--merge-small"));
    let again = [OsStr::new("certify"), folder.as_os_str(), OsStr::new("--out"), out.as_os_str()]
        .into_iter()
        .chain(law.map(OsStr::new));
    if let Some(next) =
        advice::after_the_runoff(documents.record(), &advice::typed(&again.map(OsStr::to_owned).collect::<Vec<_>>()))
    {
        text.extend([next.get(lang), "\n"]);
    }
    if let Some(signed) = &signed {
        text = format!("{text}\n{}", render_signed(signed, lang));
    }
    let told = told(&out, &text);
    // The program ends here, and giving back the memory of a nation station by station takes longer than all of its law.
    std::mem::forget((documents, decided));
    told
}
