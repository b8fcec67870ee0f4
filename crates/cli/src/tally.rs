//! `saylau tally`: count any file of ballots or protocols, without an election.toml.

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;
use std::io::{self, BufWriter, Write};
use std::path::PathBuf;

use clap::ValueEnum;
use rayon::prelude::*;
use saylau_ingest::Loaded;
use saylau_ingest::grouped::Digests;
use saylau_inspect::{DraftRule, Plan, Purpose};
use saylau_record::cell::defuse;
use saylau_report::{Documents, FindingMessage, finding_messages};
use saylau_tally::count::{Account, ContestCount, Count, StationCount};
use saylau_tally::election::{BallotOption, Constituency, Contest};
use saylau_tally::finding::{Code, Finding, Place, Severity};
use saylau_tally::message::say;
use saylau_tally::text::{Id, Language, is_control, visible};
use saylau_words::{Values, Words, numbers};
use serde::{Serialize, Serializer};
use serde_json::json;

use crate::arguments::Lang;
use crate::exit::{Exit, Failure};
use crate::messages::{MessageFormat, say_rows};
use crate::outcome::Wanted;
use crate::output::{eprint, print, quiet};
use crate::reading::{assumptions, counted, lines, reading_json};
use crate::{advice, ranked};
use saylau_job::guards::{ask_about_numbers, has_every_day, is_complete};
use saylau_job::{Question, Reading};

const EXAMPLE: &str = "\
Examples:
  saylau example president
  saylau tally president/ballots.csv
  saylau tally president/ballots.csv --kind president --law 1998
  saylau tally president/ballots.csv --rule majority --base ballots
  saylau tally president/ballots.csv --rule plurality --seats 1 \\
      --date 2024-06-09 --page result.html
  saylau tally president/ballots.csv --format csv > stations.csv
  gzip < president/ballots.csv | saylau tally -

Without --kind or --rule, this only adds up the votes. For a result that can be signed and verified, use `saylau certify`.";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// Files, or folders of files; `-` is standard input
    #[arg(required = true)]
    pub(crate) files: Vec<PathBuf>,
    /// The language to print in; by default that of the locale
    #[arg(long, value_enum, default_value_t = Lang::of_locale(), hide_default_value = true)]
    lang: Lang,
    /// The output format; csv and json include every station, and rctab the rounds of a ranked count
    #[arg(long, value_enum, default_value = "table")]
    format: Format,
    /// Print JSON instead of text: the sums, the figures of every station, the assumptions and warnings and, by a rule that you name, the results as in record.json
    #[arg(long, conflicts_with = "format")]
    json: bool,
    #[command(flatten)]
    wanted: Wanted,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum Format {
    Table,
    Csv,
    Json,
    Rctab,
}

pub(crate) fn run(arguments: &Arguments, typed: &[OsString], format: MessageFormat) -> Result<Exit, Failure> {
    let Arguments { files, wanted, lang, .. } = arguments;
    wanted.lacks(matches!(arguments.format, Format::Rctab))?;
    let (words, printed) = (Words::of((*lang).into()), if arguments.json { Format::Json } else { arguments.format });
    if matches!(printed, Format::Rctab) && !wanted.drafting.by.rule.is_some_and(DraftRule::is_ranked) {
        return Err(say!("--format rctab needs --rule instant-runoff or --rule stv").into());
    }
    let purpose = if wanted.asks() { Purpose::Outcome } else { Purpose::Sums };
    let digests = if wanted.asks() || matches!(printed, Format::Json) { Digests::Wanted } else { Digests::Unseen };
    let mut plan = wanted.drafting.with_progress(files, |election| election.plan(purpose, digests))?.plan;
    if wanted.page.is_some() {
        has_every_day(&plan)?;
    }
    let to_decide = plan.count.as_ref().ok().filter(|_| wanted.asks()).cloned();
    let read = if wanted.asks() || matches!(printed, Format::Json) { Reading::of(&plan) } else { Reading::default() };
    let loaded = plan.sums()?;
    ask_about_numbers(&loaded)?;
    let all_files = wanted.drafting.ballots.with_second_round(files);
    let decide = |loaded| {
        is_complete(&plan.draft)?;
        wanted.decide(&all_files, loaded)
    };
    let decided = to_decide.map(decide).transpose();
    match format {
        MessageFormat::Text => {
            if let (Ok(Some(decided)), false) = (&decided, quiet()) {
                eprint(&(counted(&all_files, &read, decided.record(), words.language()) + "\n"))?;
            }
            say_what_was_read(&plan, &loaded, wanted.asks(), &words)?;
        }
        MessageFormat::Json => say_rows(&loaded.findings, &loaded.set_aside, words.language(), format)?,
    }
    let decided = decided?;
    let (mut out, mut exit) = (io::stdout().lock(), Exit::Done);
    match (printed, &decided) {
        // A result has the sums, too.
        (Format::Table, Some(decided)) => {
            let next = advice::after_the_runoff(decided.record(), &advice::typed(typed));
            print(&wanted.text(decided, next, *lang))?;
        }
        (Format::Table, None) => table(&mut out, &loaded, &words)?,
        (Format::Csv, decided) => {
            csv(&mut out, &loaded)?;
            // Whoever takes the sums into a program gets nothing else on that stream.
            decided.iter().try_for_each(|decided| eprint(&wanted.text(decided, None, *lang)))?;
        }
        (Format::Json, decided) => as_json(&mut out, &plan, &read, &loaded, decided.as_ref())?,
        (Format::Rctab, decided) => {
            if let Some(decided) = decided
                && !ranked::print_rctab(decided.record(), &mut out)?
            {
                eprint(&wanted.text(decided, None, *lang))?;
                exit = Exit::Undecided;
            }
        }
    }
    let record = decided.as_ref().map(Documents::record);
    if let Some(next) = record.and_then(|record| {
        advice::answer(&Question::of_results(&record.election, &record.results), &advice::typed(typed))
    }) {
        match (printed, format) {
            (Format::Table, _) => print(&format!("\n{}\n", next.get(words.language())))?,
            (_, MessageFormat::Text) => eprint(&format!("\n{}\n", next.get(words.language())))?,
            (_, MessageFormat::Json) => {}
        }
    }
    if let (Some(profile), MessageFormat::Text, false) = (&plan.profile, format, quiet()) {
        writeln!(io::stderr(), "{}", words.say("init-profile", &Values::default().text("profile", profile.as_str())))?;
    }
    // The program ends here, and giving back the memory station by station takes long.
    std::mem::forget(loaded);
    Ok(exit)
}

/// A text of a file as it may be shown: a name must not steer the terminal, and write other figures over the true ones.
fn shown(text: &str) -> String {
    text.replace(is_control, "\u{fffd}")
}

/// What was read and assumed, and what is doubtful; on the error stream, so that a pipe gets the figures alone. What was assumed for a result that
/// is `decided` is said with it.
pub(crate) fn say_what_was_read(plan: &Plan, loaded: &Loaded, decided: bool, words: &Words) -> io::Result<()> {
    let mut err = Vec::new();
    let Loaded { sources, findings, set_aside, election, .. } = loaded;
    let mut paths = BTreeSet::new();
    let twice: BTreeSet<&String> =
        sources.iter().map(|source| &source.path).filter(|path| !paths.insert(*path)).collect();
    // A result has the number of ballots.
    for source in sources.iter().filter(|source| source.path != "election.toml" && !quiet() && !decided) {
        let again = twice.contains(&source.path);
        let sheet = source.read_as.as_ref().and_then(|read_as| read_as.part.as_ref()).filter(|_| again);
        let path = sheet.map_or_else(|| source.path.clone(), |sheet| format!("{}, {sheet}", source.path));
        let values = Values::default().text("file", shown(&path)).number("rows", source.rows_counted, words);
        writeln!(err, "{}", words.say("tally-read", &values.number("aside", source.rows_set_aside, words)))?;
    }
    let read = if decided { &plan.reading.in_short() } else { &plan.reading.lines };
    read.iter().filter(|_| !quiet()).try_for_each(|line| writeln!(err, "{}", visible(line.get(words.language()))))?;
    let assumed = assumptions(&plan.draft, words.language());
    if !assumed.is_empty() && !decided && !quiet() {
        writeln!(err, "{}", words.plain("init-check"))?;
        assumed.iter().take(SHOWN).try_for_each(|line| writeln!(err, "  {line}"))?;
    }
    let messages = finding_messages(findings, &[], Some(election), words.language());
    let may_be_votes = findings.iter().any(|finding| finding.code == Code::ColumnsMayBeVotes);
    let is_doubt = |finding: &Finding| match finding.severity {
        // What nobody counts is told where the figures stand.
        Severity::Note => finding.code == Code::ColumnsUnused && !may_be_votes,
        Severity::Warning | Severity::Blocking => !finding.is_caused_by(findings.iter()),
    };
    let doubts: Vec<_> = messages.iter().filter(|message| is_doubt(message.finding)).collect();
    let aside: BTreeSet<&Place> = set_aside.iter().map(|row| &row.place).collect();
    for FindingMessage { finding, message, .. } in doubts.iter().take(SHOWN) {
        let place = finding.place.as_ref();
        let message = match place.filter(|place| aside.contains(place)) {
            Some(_) => words.say("tally-aside", &Values::default().text("message", message.as_str())),
            None => message.clone(),
        };
        let place = place.map(|place| format!("{}:{}: ", place.file, place.line));
        let is_error = finding.severity == Severity::Blocking && decided;
        let severity = words.plain(if is_error { "severity-error" } else { "severity-warning" });
        let code = finding.check().unwrap_or(&finding.code);
        writeln!(err, "{severity}[{code}]: {}{}", shown(&place.unwrap_or_default()), shown(&message))?;
    }
    if let Some(more) = doubts.len().checked_sub(SHOWN).filter(|more| *more > 0) {
        let more = u64::try_from(more).unwrap_or(u64::MAX);
        writeln!(err, "{}", words.say("tally-more", &Values::default().number("more", more, words)))?;
    }
    if decided && !quiet() {
        writeln!(err)?;
    }
    eprint(&String::from_utf8_lossy(&err))
}

/// How many doubts are told one by one.
const SHOWN: usize = 20;

/// The sums of each contest, in each of its constituencies.
fn sums(loaded: &Loaded) -> Result<Vec<(&Contest, &Constituency, Count)>, Failure> {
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

fn table(mut out: impl Write, loaded: &Loaded, words: &Words) -> Result<(), Failure> {
    let (sums, language) = (sums(loaded)?, words.language());
    let all_in = loaded
        .expected
        .iter()
        .find_map(|expected| expected.reported.filter(|_| expected.reported == expected.stations));
    for (at, (contest, constituency, count)) in sums.iter().enumerate() {
        if sums.len() > 1 {
            let only = loaded.election.contests.len() == 1;
            let title = if only { constituency.name.get(language) } else { &title(contest, constituency, language) };
            writeln!(out, "{}{}", if at > 0 { "\n" } else { "" }, shown(title))?;
        }
        let all = count.votes_cast()?;
        let mut options: Vec<_> = constituency.options.iter().zip(&count.votes).collect();
        options.sort_by_key(|(_, votes)| std::cmp::Reverse(**votes));
        // Numbers first: names may be long, and numbers are compared with each other.
        for (option, votes) in &options {
            let share = if all > 0 { numbers::percent(**votes, all, language) } else { String::new() };
            let name = shown(option.name.get(language));
            writeln!(out, "{:>15} {share:>9}  {name}", numbers::whole(**votes, language))?;
        }
        for (account, figure) in accounts(count) {
            let account = match account {
                // They stand below the invalid ones only where somebody counts these.
                Account::Blank if count.account(Account::Invalid).is_none() => words.plain("tally-blank"),
                Account::Overvoted if count.account(Account::Invalid).is_none() => words.plain("tally-overvoted"),
                _ => words.plain(&format!("account-{}", account.name())),
            };
            writeln!(out, "{:>15} {:9}  ({account})", numbers::whole(figure, language), "")?;
        }
        let base = (all > 0).then(|| words.say("base-of-votes", &Values::default().number("base", all, words)));
        if let Some(said) =
            ahead(&options, words).into_iter().chain(base).reduce(|ahead, base| format!("{ahead} {base}"))
        {
            writeln!(out, "{said}")?;
        }
        // Of the stations of one constituency among several nobody may know how many are missing.
        let expected = loaded.expected.iter().find(|expected| expected.contest == contest.id);
        // Of several contests that are all complete, each may have other stations.
        let expected = expected.filter(|_| contest.constituencies.len() == 1 && (sums.len() == 1 || all_in.is_none()));
        let all = expected.and_then(|expected| expected.stations);
        let stations = expected.and_then(|expected| expected.reported).unwrap_or(count.stations);
        let counted = Values::default().number("counted", stations, words);
        match all.filter(|all| *all > stations) {
            Some(all) => writeln!(out, "{}", words.say("state-counting", &counted.number("stations", all, words)))?,
            // One row may be the sum of all stations.
            None if stations < 2 => {}
            None => {
                writeln!(out, "{}", words.say("tally-stations", &counted.number("stations", stations, words)))?;
            }
        }
    }
    if let Some(stations) = all_in.filter(|_| sums.len() > 1) {
        writeln!(out, "\n{}", words.say("expected-all-in", &Values::default().number("stations", stations, words)))?;
    }
    Ok(())
}

/// How far the first is ahead of the second; the options stand by their votes.
fn ahead(options: &[(&BallotOption, &u64)], words: &Words) -> Option<String> {
    let [(first, most), (second, next), ..] = options else { return None };
    let name = |option: &BallotOption| shown(option.name.get(words.language()));
    let values = Values::default().text("first", name(first)).text("second", name(second));
    let said = match **most - **next {
        0 if **most == 0 => return None,
        0 => words.say("tally-equal", &values),
        more => words.say("close-ahead", &values.number("votes", more, words)),
    };
    Some(words.say("sentence", &Values::default().text("text", said)))
}

/// The accounts that all stations report, and hold anything.
fn accounts(count: &Count) -> impl Iterator<Item = (Account, u64)> {
    let reported = |account: Account| Some((account, count.account(account)?));
    Account::ALL.into_iter().filter_map(reported).filter(|(_, figure)| *figure > 0)
}

/// A row a station and option or account.
fn csv(out: impl Write, loaded: &Loaded) -> io::Result<()> {
    let mut writer = csv::Writer::from_writer(out);
    writer.write_record(["contest", "constituency", "station", "option", "votes"])?;
    for (contest, counted) in loaded.election.contests.iter().zip(&loaded.counts) {
        for station in &counted.stations {
            let Some(constituency) = contest.constituency(&station.constituency) else { continue };
            let place = [contest.title.get(Language::English), constituency.id.as_str(), station.station.as_str()];
            let options = constituency.options.iter().zip(&station.count.votes);
            let options = options.map(|(option, votes)| (option.name.get(Language::English).to_owned(), *votes));
            let accounts = accounts(&station.count);
            let accounts =
                accounts.map(|(account, figure)| (format!("({})", account.name().replace('_', " ")), figure));
            for (name, figure) in options.chain(accounts) {
                let cells = place.into_iter().chain([name.as_str()]).map(|cell| shown(&defuse(cell)));
                writer.write_record(cells.chain([figure.to_string()]))?;
            }
        }
    }
    writer.flush()
}

/// What a contest comes to, for other programs.
#[derive(Serialize)]
struct Counted<'l, S> {
    accounts: BTreeMap<&'static str, u64>,
    options: Vec<Votes<'l>>,
    stations: S,
    title: String,
}

#[derive(Serialize)]
struct Votes<'l> {
    name: &'l str,
    votes: u64,
}

#[derive(Serialize)]
struct OfStation<'l> {
    accounts: BTreeMap<&'static str, u64>,
    station: &'l Id,
    votes: &'l [u64],
}

/// A list whose values are made while they are written, for there may be millions.
struct Each<F>(F);

impl<I: Iterator<Item: Serialize>, F: Fn() -> I> Serialize for Each<F> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq((self.0)())
    }
}

fn as_json(
    out: impl Write,
    plan: &Plan,
    read: &Reading,
    loaded: &Loaded,
    decided: Option<&Documents>,
) -> Result<(), Failure> {
    let accounts = |count: &Count| {
        let reported = Account::ALL.into_iter().filter_map(|account| Some((account.name(), count.account(account)?)));
        reported.collect()
    };
    let sums = sums(loaded)?;
    let contests = Each(|| {
        sums.iter().map(|(contest, constituency, count)| {
            let options = constituency.options.iter().zip(&count.votes);
            Counted {
                accounts: accounts(count),
                options: options
                    .map(|(option, votes)| Votes { name: option.name.get(Language::English), votes: *votes })
                    .collect(),
                stations: Each(|| {
                    let counted = loaded.counts.iter().filter(|counted| counted.contest == contest.id);
                    let stations = counted.flat_map(|counted| &counted.stations);
                    let stations = stations.filter(|station| station.constituency == constituency.id);
                    stations.map(|StationCount { station, count, .. }| OfStation {
                        accounts: accounts(count),
                        station,
                        votes: &count.votes,
                    })
                }),
                title: match &loaded.election.contests[..] {
                    // The districts of a table have the same titles, whether or not a rule makes them parts of one contest.
                    [only] if plan.are_tables && only.constituencies.len() > 1 => {
                        constituency.name.get(Language::English).to_owned()
                    }
                    _ => title(contest, constituency, Language::English),
                },
            }
        })
    });
    let mut more = json!({
        "assumed": assumptions(&plan.draft, Language::English),
        "expected": loaded.expected,
        "findings": loaded.findings,
        "read": reading_json(read, Language::English),
        "reading": lines(plan, Language::English),
        "set_aside": loaded.set_aside,
        "sources": loaded.sources,
    });
    if let Some(record) = decided.map(Documents::record) {
        more["results"] = serde_json::to_value(&record.results).map_err(io::Error::from)?;
        more["provisional"] = record.provisional.into();
    }
    let mut out = BufWriter::with_capacity(1 << 16, out);
    write!(out, "{{\"contests\":")?;
    serde_json::to_writer(&mut out, &contests).map_err(io::Error::from)?;
    for (name, value) in more.as_object().into_iter().flatten() {
        write!(out, ",\"{name}\":{value}")?;
    }
    writeln!(out, "}}")?;
    Ok(out.flush()?)
}
