//! `saylau tally`: counts files of ballots or protocols, or an election folder, without writing a result.

mod data;

use std::collections::BTreeSet;
use std::ffi::OsString;
use std::io::{self, Write};
use std::path::PathBuf;

use clap::ValueEnum;
use rayon::prelude::*;
use saylau_i18n::message::{Message, msg};
use saylau_i18n::{Words, numbers, tr};
use saylau_ingest::{Digests, Loaded, check_weights_secret};
use saylau_job::validate::{check_duplicate_ballots, require_second_date};
use saylau_job::{
    Plan, Purpose, Question, Reading, Shown, Unsaved, contradicts_count, has_unread_rows, is_contradicted,
};
use saylau_report::{
    Abstentions, Documents, FindingMessage, Grouping, finding_messages, outcome_table, rctab_summaries,
};
use saylau_tally::count::{Account, ContestCount, Count};
use saylau_tally::election::{BallotOption, Constituency, Contest};
use saylau_tally::finding::{Code, Finding, Place, Severity};
use saylau_tally::mapping::weight_decimals;
use saylau_tally::text::{Language, is_control, visible};

use self::data::{write_csv, write_json};
use super::outcome::{OutcomeArgs, write_page};
use crate::arguments::LangArg;
use crate::exit::{Exit, Failure};
use crate::terminal::advice;
use crate::terminal::messages::{MessageFormat, print_row_findings};
use crate::terminal::output::{eprint, print, quiet, stdout};
use crate::terminal::reading::input_summary;

const EXAMPLE: &str = "\
Examples:
  saylau example president
  saylau tally president/ballots.csv
  saylau tally president/ballots.csv --kind president --law 1998
  saylau tally president/ballots.csv --rule majority --base ballots
  saylau tally president/ballots.csv --rule plurality --seats 1 \\
      --date 2024-06-09 --page result.html
  saylau tally president/ballots.csv --format csv > stations.csv
  saylau tally president/ballots.csv --by region
  gzip < president/ballots.csv | saylau tally -

Without --kind or --rule, this only adds up the votes. For a result that can be signed and verified, use `saylau certify`.";

#[derive(clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// Files, folders of files, or an election folder; `-` is standard input
    #[arg(required = true)]
    pub(crate) files: Vec<PathBuf>,
    #[command(flatten)]
    lang: LangArg,
    /// Also add up the votes and the turnout by region, constituency, station or any column, such as district
    #[arg(long, value_name = "COLUMN", allow_hyphen_values = true)]
    by: Option<String>,
    /// The output format; csv and json include every station, outcome who won, and rctab the rounds of a ranked count
    #[arg(long, value_enum, default_value = "table")]
    format: Format,
    /// Print JSON instead of text: the totals, every station's figures, the assumptions and warnings and, with a rule,
    /// the results as in record.json
    #[arg(long, conflicts_with = "format")]
    json: bool,
    #[command(flatten)]
    outcome: OutcomeArgs,
}

#[derive(Clone, Copy, ValueEnum)]
enum Format {
    Table,
    Csv,
    Json,
    Outcome,
    Rctab,
}

pub(crate) fn run(arguments: &Arguments, raw_args: &[OsString], format: MessageFormat) -> Result<Exit, Failure> {
    let Arguments { files, outcome, lang, .. } = arguments;
    let is_stored = files.iter().any(|file| file.join("election.toml").is_file());
    let by = arguments.by.as_deref();
    let output_format = if arguments.json { Format::Json } else { arguments.format };
    outcome.validate_page(by.is_some() || is_stored || matches!(output_format, Format::Csv | Format::Json))?;
    let election = outcome.secrecy.add_to(outcome.election_args.election(files));
    let shows_date =
        outcome.page.is_some() || (matches!(arguments.format, Format::Rctab) && election.choices().decides());
    let wants_outcome = election.wants_outcome(shows_date || (outcome.steps && !election.choices().decides()))?;
    let words = Words::new((*lang).into());
    check_format(output_format, arguments, is_stored, wants_outcome)?;
    let purpose = if wants_outcome { Purpose::Outcome } else { Purpose::Sums };
    let is_detailed = wants_outcome || matches!(output_format, Format::Json);
    let digests = if is_detailed { Digests::Compute } else { Digests::Skip };
    let mut plan =
        outcome.election_args.with_progress(files, |election| election.group_by(by).plan(purpose, digests))?;
    if outcome.page.is_some() {
        require_second_date(&plan)?;
    }
    let to_decide = if wants_outcome { plan.count.as_ref().ok().cloned() } else { None };
    let reading = if wants_outcome { Reading::from_plan(&plan) } else { Reading::default() };
    let loaded = plan.sums()?;
    check_duplicate_ballots(&loaded)?;
    let all_files = outcome.election_args.ballots.with_second_round(files);
    let decide = |count| -> Result<_, Failure> {
        let unsaved = election.decide_unsaved(&plan, count)?;
        if let Some(page) = &outcome.page {
            check_weights_secret(&loaded, &unsaved.policy)?;
            write_page(&unsaved.documents.standalone_page()?, page, &all_files)?;
        }
        Ok(unsaved)
    };
    let decided = to_decide.map(decide).transpose();
    match format {
        MessageFormat::Text => {
            if let (Ok(Some(decided)), false) = (&decided, quiet()) {
                eprint(&(input_summary(&all_files, &reading, decided.documents.record(), words.language()) + "\n"))?;
            }
            print_input_report(&plan, &loaded, wants_outcome, &words)?;
        }
        MessageFormat::Json => print_row_findings(&loaded.findings, &loaded.set_aside, words.language(), format)?,
    }
    let merges_small = outcome.secrecy.merges_small();
    let (decided, policy, loaded) = match decided? {
        Some(Unsaved { documents, policy, held }) => (Some(documents), Some(policy), held.unwrap_or(loaded)),
        None => (None, merges_small.unwrap_or(by.is_some()).then(|| loaded.secrecy.clone()), loaded),
    };
    let shown = || Shown::new(&loaded, policy.as_ref());
    // With a rule, the outcome says what is missing from the figures.
    if decided.is_none() && has_unread_rows(&loaded) {
        return Ok(Exit::Undecided);
    }
    let summaries = decided.as_ref().map_or_default(|decided| rctab_summaries(decided.record()));
    // An unfinished ranked count has no summary.
    let exit = Exit::undecided_if(is_contradicted(&loaded) || summaries.contains(&None));
    let record = decided.as_ref().map(Documents::record);
    let grouping = Grouping { loaded: &loaded, by, groups: &loaded.groups, record, merges_small };
    let language = if matches!(output_format, Format::Table) { words.language() } else { Language::English };
    let breakdown = by.map(|_| grouping.add_up(language)).transpose()?;
    let mut out = stdout();
    // Beside data for other programs, the outcome goes to stderr.
    let eprint_outcome = |decided| eprint(&outcome.render(decided, None, *lang));
    match (output_format, &decided) {
        // The outcome summary already includes the totals.
        (Format::Table, Some(decided)) => {
            let next = advice::runoff_command(decided.record(), raw_args);
            print(&outcome.render(decided, next, *lang))?;
        }
        (Format::Table, None) => write_table(&mut out, &loaded, &words)?,
        (Format::Csv, decided) => {
            match &breakdown {
                Some(breakdown) => out.write_all(&breakdown.table().to_csv())?,
                None => write_csv(&mut out, &shown()?)?,
            }
            decided.iter().try_for_each(eprint_outcome)?;
        }
        (Format::Json, _) => write_json(&mut out, &plan, &shown()?, record, breakdown.as_ref())?,
        (Format::Outcome, Some(decided)) => {
            out.write_all(&outcome_table(decided.record()).to_csv())?;
            out.flush()?;
            eprint_outcome(decided)?;
        }
        (Format::Rctab, Some(decided)) => match &summaries[..] {
            [Some(summary)] => writeln!(out, "{summary:#}")?,
            [None] => eprint_outcome(decided)?,
            _ => return Err(msg!("rctab-needs-single-count").into()),
        },
        (Format::Outcome | Format::Rctab, None) => {}
    }
    if let (Format::Table, Some(breakdown)) = (output_format, &breakdown) {
        write!(out, "\n{}", breakdown.text())?;
    }
    let questions = record.map_or_default(|record| Question::from_results(&record.election, &record.results));
    if let Some(next) = advice::for_questions(&questions, raw_args) {
        let next = format!("\n{}\n", next.get(words.language()));
        match (output_format, format) {
            (Format::Table, _) => print(&next)?,
            (_, MessageFormat::Text) => eprint(&next)?,
            (_, MessageFormat::Json) => {}
        }
    }
    drop(breakdown);
    // The process is about to exit, and freeing the counts station by station is slow.
    std::mem::forget(loaded);
    Ok(exit)
}

/// Returns an error if the other options cannot give this format.
fn check_format(format: Format, arguments: &Arguments, is_stored: bool, wants_outcome: bool) -> Result<(), Message> {
    let may_be_ranked = is_stored || arguments.outcome.election_args.rule_args.has_ranked_rule();
    match format {
        Format::Rctab | Format::Outcome if arguments.by.is_some() => Err(msg!("by-needs-sums")),
        Format::Rctab if !may_be_ranked => Err(msg!("rctab-needs-ranked-rule")),
        Format::Outcome if !wants_outcome => Err(msg!("outcome-needs-rule")),
        _ => Ok(()),
    }
}

/// Replaces control characters, so that text from a file cannot manipulate the terminal and overwrite the real figures.
fn sanitise(text: &str) -> String {
    text.replace(is_control, "\u{fffd}")
}

/// Prints the files read, the assumptions and the warnings to stderr, so that stdout contains only the figures. If
/// `decided` is `true`, omits the assumptions, because the outcome summary lists them.
pub(crate) fn print_input_report(plan: &Plan, loaded: &Loaded, decided: bool, words: &Words) -> io::Result<()> {
    let mut err = Vec::new();
    let Loaded { sources, findings, set_aside, election, .. } = loaded;
    let mut paths = BTreeSet::new();
    let repeated: BTreeSet<&String> =
        sources.iter().map(|source| &source.path).filter(|path| !paths.insert(*path)).collect();
    // The outcome summary already includes the number of ballots.
    for source in sources.iter().filter(|source| source.path != "election.toml" && !quiet() && !decided) {
        let is_repeated = repeated.contains(&source.path);
        let sheet = if is_repeated { source.read_as.as_ref().and_then(|read_as| read_as.part.as_ref()) } else { None };
        let path = sheet.map_or_else(|| source.path.clone(), |sheet| format!("{}, {sheet}", source.path));
        let line =
            tr!(words, "tally-read", file = sanitise(&path), rows = source.rows_counted, aside = source.rows_set_aside);
        writeln!(err, "{line}")?;
    }
    let description = if decided { plan.reading.summary() } else { plan.reading.lines() };
    if !quiet() {
        description.iter().try_for_each(|line| writeln!(err, "{}", visible(line.get(words.language()))))?;
    }
    let assumed = plan.assumptions(words.language());
    if !assumed.is_empty() && !decided && !quiet() {
        writeln!(err, "{}", tr!(words, "init-check"))?;
        assumed.iter().take(MAX_LISTED).try_for_each(|line| writeln!(err, "  {line}"))?;
    }
    let messages = finding_messages(findings, &[], Some(election), words.language());
    let may_be_votes = findings.iter().any(|finding| finding.code == Code::ColumnsMayBeVotes);
    let is_warning = |finding: &Finding| match finding.severity {
        // Report unused columns along with the figures, although this is only a note.
        Severity::Note => finding.code == Code::ColumnsUnused && !may_be_votes,
        Severity::Warning | Severity::Blocking => !finding.is_caused_by(findings.iter()),
    };
    let mut warnings: Vec<_> = messages.iter().filter(|message| is_warning(message.finding)).collect();
    // The reasons for the exit code must not be among those that are left out.
    warnings.sort_by_cached_key(|message| !contradicts_count(message.finding, loaded));
    let uncounted: BTreeSet<&Place> = set_aside.iter().map(|row| &row.place).collect();
    for FindingMessage { finding, message, .. } in warnings.iter().take(MAX_LISTED) {
        let place = finding.place.as_ref();
        let message = match place.filter(|place| uncounted.contains(place)) {
            Some(_) => tr!(words, "tally-aside", message),
            None => message.clone(),
        };
        let place = place.map(|place| format!("{}:{}: ", place.file, place.line));
        let is_error = contradicts_count(finding, loaded) || (decided && finding.severity == Severity::Blocking);
        let severity = if is_error { tr!(words, "severity-error") } else { tr!(words, "severity-warning") };
        let code = finding.check().unwrap_or(&finding.code);
        writeln!(err, "{severity}[{code}]: {}{}", sanitise(&place.unwrap_or_default()), sanitise(&message))?;
    }
    if let more @ 1.. = warnings.len().saturating_sub(MAX_LISTED) {
        writeln!(err, "{}", tr!(words, "tally-more", more))?;
    }
    if decided && !quiet() {
        writeln!(err)?;
    }
    eprint(&String::from_utf8_lossy(&err))
}

/// The maximum number of warnings or assumptions listed individually.
const MAX_LISTED: usize = 20;

/// Returns the totals for each constituency of each contest.
fn constituency_totals(loaded: &Loaded) -> Result<Vec<(&Contest, &Constituency, Count)>, Failure> {
    let mut all = Vec::new();
    let sums: Vec<_> = loaded.counts.par_iter().map(ContestCount::sums).collect::<Result<_, _>>()?;
    for (contest, mut sums) in loaded.election.contests.iter().zip(sums) {
        for constituency in &contest.constituencies {
            let count = sums.constituencies.remove(&constituency.id);
            all.push((contest, constituency, count.unwrap_or_else(|| Count::empty(constituency.options.len()))));
        }
    }
    Ok(all)
}

fn title(contest: &Contest, constituency: &Constituency, language: Language) -> String {
    let title = contest.title.get(language);
    if contest.constituencies.len() > 1 {
        return format!("{title}, {}", constituency.name.get(language));
    }
    title.to_owned()
}

fn write_table(mut out: impl Write, loaded: &Loaded, words: &Words) -> Result<(), Failure> {
    let (sums, language) = (constituency_totals(loaded)?, words.language());
    let words = &words.with_decimals(weight_decimals(&loaded.mappings));
    let complete_stations = loaded
        .expected
        .iter()
        .find_map(|expected| expected.reported.filter(|reported| Some(*reported) == expected.stations));
    for (index, (contest, constituency, count)) in sums.iter().enumerate() {
        if sums.len() > 1 {
            let is_single_contest = loaded.election.contests.len() == 1;
            let title = if is_single_contest {
                constituency.name.get(language)
            } else {
                &title(contest, constituency, language)
            };
            writeln!(out, "{}{}", if index > 0 { "\n" } else { "" }, sanitise(title))?;
        }
        let all = count.votes_cast()?;
        let mut options: Vec<_> = constituency.options.iter().zip(&count.votes).collect();
        options.sort_by_key(|(_, votes)| std::cmp::Reverse(**votes));
        // Print numbers first, so that they line up however long the names are.
        for (option, votes) in &options {
            let share = if all > 0 { numbers::percent(**votes, all, language) } else { String::new() };
            let name = sanitise(option.name.get(language));
            writeln!(out, "{:>15} {share:>9}  {name}", words.votes(**votes))?;
        }
        let abstentions = Abstentions::new(&loaded.mappings, &contest.id);
        for (account, figure) in accounts(count) {
            let figure = abstentions.figure(account, figure, count);
            let account = match account {
                Account::Blank if abstentions == Abstentions::Blank => tr!(words, "account-abstained"),
                // These are labelled as parts of the invalid ballots only if invalid ballots are reported.
                Account::Blank if count.account(Account::Invalid).is_none() => tr!(words, "tally-blank"),
                Account::Overvoted if count.account(Account::Invalid).is_none() => tr!(words, "tally-overvoted"),
                _ => words.message(&abstentions.account_key(account)),
            };
            writeln!(out, "{:>15} {:9}  ({account})", words.votes(figure), "")?;
        }
        let base = (all > 0).then(|| tr!(words, "base-of-votes", base = all));
        if let Some(note) =
            describe_lead(&options, words).into_iter().chain(base).reduce(|ahead, base| format!("{ahead} {base}"))
        {
            writeln!(out, "{note}")?;
        }
        // The expected number of stations is known per contest, not per constituency.
        let expected = loaded.expected.iter().find(|expected| expected.contest == contest.id);
        // If several contests are all complete, the station count is printed once, after the loop.
        let expected = if contest.constituencies.len() == 1 && (sums.len() == 1 || complete_stations.is_none()) {
            expected
        } else {
            None
        };
        let all = expected.and_then(|expected| expected.stations);
        let stations = expected.and_then(|expected| expected.reported).unwrap_or(count.stations);
        match all.filter(|all| *all > stations) {
            Some(all) => {
                writeln!(out, "{}", tr!(words, "state-counting", counted = stations, stations = all))?;
            }
            // A single row may be the total of all stations, so do not report it as one station.
            None if stations < 2 => {}
            None => {
                writeln!(out, "{}", tr!(words, "tally-stations", stations))?;
            }
        }
    }
    if let Some(stations) = complete_stations
        && sums.len() > 1
    {
        writeln!(out, "\n{}", tr!(words, "expected-all-in", stations))?;
    }
    Ok(())
}

/// Describes the lead of the first option over the second. `options` must be sorted by descending votes.
fn describe_lead(options: &[(&BallotOption, &u64)], words: &Words) -> Option<String> {
    let [(first, first_votes), (second, second_votes), ..] = options else { return None };
    let name = |option: &BallotOption| sanitise(option.name.get(words.language()));
    let (first, second) = (name(first), name(second));
    let text = match **first_votes - **second_votes {
        0 if **first_votes == 0 => return None,
        0 => tr!(words, "tally-equal", first, second),
        votes => tr!(words, "close-ahead", first, second, votes),
    };
    Some(tr!(words, "sentence", text))
}

/// Returns the non-zero accounts that every station reports.
fn accounts(count: &Count) -> impl Iterator<Item = (Account, u64)> {
    let reported = |account: Account| Some((account, count.account(account)?));
    Account::ALL.into_iter().filter_map(reported).filter(|(_, figure)| *figure > 0)
}
