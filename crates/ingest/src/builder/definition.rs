//! Generates the `election.toml` for an [`Import`].

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use saylau_sheets::error::{Error, ErrorKind};
use saylau_statement::{Meaning, Role, Shape, spoilt_words};
use saylau_tally::count::Account;
use saylau_tally::election::ContestKind;
use saylau_tally::message::{Message, say};
use saylau_tally::rules::{Base, Rule};
use saylau_tally::share::Threshold;
use saylau_tally::text::{Id, Language};
use toml::{Table as Toml, Value};

use super::Import;
use super::table::Table;

const FIRST_ROUND: &str = "contest";
const RUNOFF: &str = "runoff";

/// Builds a TOML table from key-value pairs, omitting those whose value is `None`.
fn table<'k>(keys: impl IntoIterator<Item = (&'k str, Option<Value>)>) -> Toml {
    keys.into_iter().filter_map(|(key, value)| Some((key.to_owned(), value?))).collect()
}

#[expect(clippy::unnecessary_wraps, reason = "`table` takes optional values")]
fn some(value: impl Into<Value>) -> Option<Value> {
    Some(value.into())
}

fn list(values: impl IntoIterator<Item = impl Into<Value>>) -> Option<Value> {
    let values: Vec<Value> = values.into_iter().map(Into::into).collect();
    (!values.is_empty()).then_some(values.into())
}

/// Converts a number to a TOML integer. Out-of-range numbers saturate to `i64::MAX`, which validation later rejects.
fn number(number: u64) -> Value {
    i64::try_from(number).unwrap_or(i64::MAX).into()
}

fn date(date: Date) -> Option<Value> {
    date.to_string().parse().ok().map(Value::Datetime)
}

/// Returns the text of `election.toml` for the tables of the first round and of the runoff.
pub(super) fn generate(import: &Import, (first, runoff): (&[Table], &[Table])) -> Result<String, Error> {
    let mut contests = vec![contest(import, first, None)?];
    contests.extend(import.runoff.as_ref().map(|(day, _)| contest(import, runoff, Some(*day))).transpose()?);
    let sources = first.iter().map(|file| source(import, file, FIRST_ROUND));
    let sources = sources.chain(runoff.iter().map(|file| source(import, file, RUNOFF)));
    let default_title = table(Language::ALL.map(|language| (language.code(), some(say!("Election").get(language)))));
    let paper = if import.papers.is_empty() { "as-found" } else { "given" };
    let expected = |ballots| table([("contest", some(FIRST_ROUND)), ("ballots", Some(number(ballots)))]);
    let election = table([
        ("id", some(format!("election-{}", import.date))),
        ("date", date(import.date)),
        ("title", import.title.as_deref().map_or(some(default_title), some)),
        ("revision", some(2)),
        ("law", import.law.as_deref().and_then(|edition| some(table([("edition", some(edition))])))),
        ("contest", list(contests)),
        ("source", list(sources)),
        ("reading", list([table([("columns", some("stated")), ("ballot_paper", some(paper))])])),
        ("expect", list(import.expected_ballots.map(expected))),
    ]);
    Ok(election.to_string())
}

/// Removes the location from an error in the generated `election.toml`, because the caller has never seen that file.
pub(super) fn strip_location(error: Error) -> Error {
    if error.file() != saylau_definition::FILE {
        return error;
    }
    Error::new(error.kind(), "", Message::in_each_language(|language| error.message_in(language).to_owned()))
}

/// Builds the contest table for the first round, or for the runoff if `runoff_day` is set.
fn contest(import: &Import, files: &[Table], runoff_day: Option<Date>) -> Result<Toml, Error> {
    let is_runoff = runoff_day.is_some();
    let mut papers = papers(import, files, is_runoff);
    let shared = papers.remove(&None).unwrap_or_default();
    for constituency in import.seats.keys() {
        papers.entry(Some(constituency.clone())).or_default();
    }
    if let Some(lacking) =
        papers.keys().flatten().find(|id| !import.seats.is_empty() && !import.seats.contains_key(*id))
    {
        return Err(Error::new(ErrorKind::Setting, "", say!("no seats are given for the constituency “{lacking}”")));
    }
    // A runoff need not have a row for other lists.
    let is_listed =
        |name: &&str| !is_runoff || shared.iter().chain(papers.values().flatten()).any(|listed| listed == name);
    let others = import.list_settings.other_names().filter(is_listed);
    let constituency = |(id, names): (&Option<String>, &Vec<String>)| {
        let entitled = import.voters.get(id).copied().map(number);
        let seats = id.as_ref().and_then(|id| import.seats.get(id)).copied().map(number);
        table([
            ("id", id.as_deref().and_then(some)),
            ("seats", seats),
            ("entitled", entitled),
            ("option", options(import, names)),
        ])
    };
    let has_constituencies = files.iter().any(|file| file.constituency().is_some());
    let lacks_numbers = files.iter().any(|file| file.shape == Shape::Ballots && file.column(Role::Ballot).is_none());
    let assumed = [
        ("ballot-paper", import.papers.is_empty()),
        ("constituencies", has_constituencies),
        ("no-repeats", lacks_numbers),
        ("stations", true),
    ];
    let mut contest = table([
        ("id", some(if is_runoff { RUNOFF } else { FIRST_ROUND })),
        ("round", is_runoff.then(|| 2.into())),
        ("follows", is_runoff.then(|| FIRST_ROUND.into())),
        ("date", runoff_day.and_then(date)),
        ("entitled", import.voters.get(&None).copied().map(number)),
        ("assumed", list(assumed.into_iter().filter_map(|(name, applies)| applies.then_some(name)))),
        ("unstated_invalid", files.iter().any(|file| file.shape != Shape::Ballots).then(|| "zero".into())),
        ("constituencies", (has_constituencies && papers.is_empty()).then(|| "as-found".into())),
        ("others", list(others)),
        ("option", options(import, &shared)),
        ("constituency", list(papers.iter().map(constituency))),
    ]);
    contest.extend(kind(&import.kind)?);
    let thresholds = table(import.list_settings.list_thresholds().map(|(name, bar)| (name, threshold(&bar))));
    let keys = table([
        ("threshold_in", import.list_settings.is_national().then(|| "nation".into())),
        ("list_threshold", (!thresholds.is_empty()).then(|| thresholds.into())),
    ]);
    match contest.get_mut("rule").and_then(Value::as_table_mut) {
        Some(rule) => rule.extend(keys),
        None if keys.is_empty() => {}
        None => {
            return Err(Error::new(
                ErrorKind::Setting,
                "",
                say!("the law sets the thresholds of this kind of election"),
            ));
        }
    }
    Ok(contest)
}

/// Returns the ballot paper of each constituency, with the shared one under the key `None`. A runoff includes only the
/// configured names that occur in its files.
fn papers(import: &Import, files: &[Table], is_runoff: bool) -> BTreeMap<Option<String>, Vec<String>> {
    let mut found: BTreeMap<Option<String>, BTreeSet<&String>> = BTreeMap::new();
    for file in files {
        let headers = file.statement.columns(Role::Option).into_iter().map(|index| &file.headers[index]);
        found.entry(None).or_default().extend(headers);
        for (constituency, choices) in &file.choices {
            found
                .entry(constituency.clone())
                .or_default()
                .extend(choices.iter().filter(|name| is_option(import, name)));
        }
    }
    if import.papers.is_empty() || is_runoff {
        let configured = |constituency| import.papers.get(constituency).or(import.papers.get(&None));
        let paper = |(constituency, names): (_, &BTreeSet<&String>)| {
            let is_configured = |name: &&String| {
                import.papers.is_empty() || configured(constituency).is_some_and(|all| all.contains(name))
            };
            (constituency.clone(), names.iter().copied().filter(is_configured).cloned().collect())
        };
        return found.iter().map(paper).collect();
    }
    let mut papers = import.papers.clone();
    for constituency in import.voters.keys() {
        papers.entry(constituency.clone()).or_default();
    }
    papers
}

/// Returns `true` if a cell may be a candidate's name. Any other cell is either a documented keyword or is reported as
/// a finding.
fn is_option(import: &Import, cell: &str) -> bool {
    let is_reserved = cell == "OVERVOTED" || cell.contains('|') || Account::from_name(cell).is_some();
    let is_total = Meaning::of_word(cell) == Some(Meaning::Total);
    Id::new(cell).is_ok() && !is_reserved && !is_total && !is_invalid(import, cell)
}

fn is_invalid(import: &Import, cell: &str) -> bool {
    Meaning::of_word(cell) == Some(Meaning::Spoilt) || import.invalid.iter().any(|word| word == cell)
}

fn options(import: &Import, names: &[String]) -> Option<Value> {
    let is_question =
        matches!(import.kind, ContestKind::Referendum { .. } | ContestKind::Custom(Rule::Question { .. }));
    list(names.iter().map(|name| {
        let role = match Meaning::of_word(name) {
            Some(Meaning::AgainstAll) => some("against-all"),
            Some(Meaning::Answer(is_yes)) if is_question => some(if is_yes { "yes" } else { "no" }),
            _ => None,
        };
        table([("id", some(name.as_str())), ("role", role)])
    }))
}

/// Returns the TOML keys that specify a contest's kind and rule.
fn kind(kind: &ContestKind) -> Result<Toml, Error> {
    let unsupported = || Error::new(ErrorKind::Setting, "", say!("this kind of election needs an election.toml"));
    let (name, extra) = match kind {
        ContestKind::President => ("president", None),
        ContestKind::MajilisList => ("majilis-list", None),
        ContestKind::MajilisConstituency => ("majilis-constituency", None),
        ContestKind::Senate => ("senate", None),
        ContestKind::Referendum { amends_constitution, announced_regions: None } => {
            ("referendum", Some(("amends_constitution", amends_constitution.and_then(some))))
        }
        ContestKind::Custom(custom) => ("custom", Some(("rule", some(rule(custom).ok_or_else(unsupported)?)))),
        ContestKind::Referendum { .. } | ContestKind::Maslikhat { .. } => return Err(unsupported()),
    };
    Ok(table([("kind", some(name))].into_iter().chain(extra)))
}

fn threshold(bar: &Threshold) -> Option<Value> {
    let key = if matches!(bar, Threshold::MoreThan(_)) { "more_than" } else { "not_less_than" };
    some(table([(key, some(format!("{}/{}", bar.ratio().numerator(), bar.ratio().denominator())))]))
}

/// Converts a custom rule to a TOML table. Returns `None` for ranked-choice rules.
fn rule(rule: &Rule) -> Option<Toml> {
    let base = |base: &Base| ("base", some(base.name()));
    let (name, keys) = match rule {
        Rule::Count => ("count", Vec::new()),
        Rule::Plurality { seats } => ("plurality", vec![("seats", Some(number(*seats)))]),
        Rule::Majority { bar, base: rule_base, runoff } => {
            ("majority", vec![("bar", threshold(bar)), base(rule_base), ("runoff", some(*runoff))])
        }
        Rule::Question { quorum, bar, base: rule_base } => (
            "question",
            vec![("quorum", quorum.as_ref().and_then(threshold)), ("bar", threshold(bar)), base(rule_base)],
        ),
        Rule::PartyList { seats, bar, base: rule_base, method } => {
            let (seats, bar) = (Some(number(*seats)), bar.as_ref().and_then(threshold));
            ("party-list", vec![("seats", seats), ("bar", bar), base(rule_base), ("method", some(method.name()))])
        }
        Rule::InstantRunoff { .. } | Rule::Stv { .. } => return None,
    };
    Some(table([("rule", some(name))].into_iter().chain(keys)))
}

fn source(import: &Import, file: &Table, contest: &str) -> Toml {
    let position = |column: Option<usize>| column.map(|index| number(index as u64 + 1));
    let delimiter = if import.delimiter == b'\t' { "tab".to_owned() } else { char::from(import.delimiter).to_string() };
    let mut source = table([
        ("files", list([file.name.as_str()])),
        ("contest", some(contest)),
        ("delimiter", (import.delimiter != b',').then(|| delimiter.into())),
    ]);
    let mut columns = table([
        ("station", position(file.station())),
        ("constituency", position(file.constituency())),
        ("region", position(file.column(Role::Region))),
        ("choice", position(file.choice().filter(|_| file.shape != Shape::Wide))),
    ]);
    let found = file.choices.values().flatten().filter(|cell| is_invalid(import, cell)).cloned();
    if file.shape == Shape::Ballots {
        columns.extend(table([("ballot", position(file.column(Role::Ballot)))]));
        let invalid: BTreeSet<String> =
            spoilt_words().flat_map(case_variants).chain(import.invalid.clone()).chain(found).collect();
        let marks = table([("invalid", list(invalid))]);
        source.extend(table([("kind", some("ballots")), ("layout", some("choice")), ("marks", some(marks))]));
    } else {
        columns.extend(table([("votes", position(file.column(Role::Votes)))]));
        columns.entry("station").or_insert_with(|| table([("file", some("name"))]).into());
        let accounts = Account::ALL.map(|account| (account.name(), position(file.column(Role::Account(account)))));
        let options = file
            .statement
            .columns(Role::Option)
            .into_iter()
            .map(|index| (option_id(import, &file.headers[index]), position(Some(index))));
        let choices: Toml = found.map(|cell| (cell, Account::Invalid.name().into())).collect();
        let total = file
            .station()
            .zip(list(file.totals.clone()))
            .map(|(index, names)| table([(&*file.headers[index], Some(names))]));
        source.extend(table([
            ("revision", some(2)),
            ("total", total.map(Value::from)),
            ("figures", some(table(accounts.into_iter().chain(options)))),
            ("choices", some(choices)),
        ]));
    }
    source.insert("columns".to_owned(), columns.into());
    source.retain(|_, value| value.as_table().is_none_or(|table| !table.is_empty()));
    source
}

/// Returns the name on the ballot paper that matches `header`, ignoring case, or `header` itself if none does.
fn option_id<'a>(import: &'a Import, header: &'a str) -> &'a str {
    let fold = saylau_sheets::alike::fold;
    import.papers.values().flatten().find(|name| fold(name) == fold(header)).map_or(header, String::as_str)
}

/// Returns a word in lower case, title case and upper case.
fn case_variants(word: &str) -> [String; 3] {
    let (first, rest) = word.split_at(word.chars().next().map_or(0, char::len_utf8));
    [word.to_owned(), first.to_uppercase() + rest, word.to_uppercase()]
}
