//! `saylau inspect`: shows a file's format, the contents of its columns and the relations between them.

use std::io::{self, Write};
use std::path::PathBuf;

use saylau_inspect::{
    BYTES, Column, ColumnType, Compared, DraftChoices, FileRead, Form, Inspected, OddRows, Relation, Role, TallyError,
    View,
};
use saylau_tally::message::ToMessage;
use saylau_tally::text::{Language, visible};
use saylau_words::Phrases;
use serde_json::{Value, json};

use crate::arguments::{Lang, parse_positive};
use crate::election_args::election_from_files;
use crate::exit::{Exit, Failure};
use crate::output::stdout;
use crate::progress::Progress;
use crate::reading::{self, questions_json};

const EXAMPLE: &str = "\
Examples:
  saylau example president
  saylau inspect president/ballots.csv
  saylau inspect president/ballots.csv president/second.csv --lang ru
  gzip < president/ballots.csv | saylau inspect - --json

Files with the same columns are read together. The output shows the columns, then how `saylau tally` would read them, then a draft of \
election.toml. `saylau init` writes that draft into a folder.";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// Files, or folders of files; `-` is standard input
    #[arg(required = true)]
    pub(crate) files: Vec<PathBuf>,
    /// Print JSON instead of text: every column, its inferred role, and relations between columns
    #[arg(long)]
    json: bool,
    /// Read at most this many bytes of text
    #[arg(long, value_name = "BYTES", default_value_t = BYTES, value_parser = clap::value_parser!(u64).range(1..))]
    bytes: u64,
    #[command(flatten)]
    column_args: ColumnArgs,
    #[command(flatten)]
    input_args: InputArgs,
    /// A description of the files: a publisher's name, a file of `[[source]]` tables as in election.toml, or `none`
    #[arg(long, value_name = "NAME", conflicts_with_all = ["contest", "columns", "encoding", "member", "sheet", "reading"])]
    profile: Option<String>,
    /// Choose one of the readings listed in a question, by number
    #[arg(long, value_name = "N")]
    reading: Option<usize>,
    /// The output language; defaults to the locale
    #[arg(long, value_enum, default_value_t = Lang::from_locale(), hide_default_value = true)]
    lang: Lang,
}

/// Options that control how input files are opened.
#[derive(Clone, Debug, Default, clap::Args)]
pub(crate) struct InputArgs {
    /// The text encoding, such as windows-1251, if it is not detected
    #[arg(long)]
    pub(crate) encoding: Option<String>,
    /// Which file of an archive to read, such as *.csv
    #[arg(long, value_name = "PATTERN", allow_hyphen_values = true)]
    pub(crate) member: Option<String>,
    /// Which sheet of a workbook to read; by default every sheet with votes is counted
    #[arg(long, value_name = "NAME", allow_hyphen_values = true)]
    pub(crate) sheet: Option<String>,
}

/// Options that describe the contests and columns of input files.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct ColumnArgs {
    /// Read only this contest
    #[arg(long, value_name = "NAME", allow_hyphen_values = true)]
    pub(crate) contest: Option<String>,
    /// The role of columns, by position or header: station=1,3 or option=22-28 or in_boxes=10,11 or "choice=Vote for"
    #[arg(long = "column", value_name = "ROLE=COLUMNS")]
    pub(crate) columns: Vec<String>,
    /// The number of votes per voter, if not in the files; `any` for approval voting
    #[arg(long, value_name = "N", value_parser = |text: &str| if text == "any" { Ok(DraftChoices::ANY_NUMBER) } else { parse_positive(text) })]
    pub(crate) votes_each: Option<u64>,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let View { groups, plan } = inspect_files(arguments)?;
    let lines = |language| plan.as_ref().map(|plan| reading::plan_lines(plan, language)).unwrap_or_default();
    let question = |language| plan.as_ref().err().map(|error| error.to_message().get(language).to_owned());
    let route = plan.as_ref().ok().and_then(|plan| plan.route);
    let mut out = stdout();
    if arguments.json {
        let failure = if let Err(TallyError::Draft(error)) = &plan { Some(Failure::from(error.clone())) } else { None };
        let questions = questions_json(failure.as_ref().map_or(&[], Failure::questions), Language::English);
        let with_plan = |mut group: Value| {
            (group["reading"], group["question"]) =
                (lines(Language::English).into(), question(Language::English).into());
            group["questions"] = questions.clone();
            group["route"] = route.into();
            group
        };
        serde_json::to_writer_pretty(&mut out, &groups.iter().map(group_to_json).map(with_plan).collect::<Vec<_>>())
            .map_err(io::Error::from)?;
        writeln!(out)?;
        return Ok(Exit::Success);
    }
    let language = arguments.lang.into();
    let phrases = Phrases::of(language);
    let columns = groups.iter().map(|group| GroupPrinter { phrases: &phrases, group }.render());
    let route = route.map(|route| phrases.say("inspect-route", &[("route", route)]));
    for text in columns.chain(route).chain(lines(language)).chain(question(language)) {
        // Escape control characters, so that file contents cannot manipulate the terminal.
        text.lines().try_for_each(|line| writeln!(out, "{}", visible(line)))?;
    }
    let can_draft = groups.iter().all(|group| group.whole() && group.files.iter().all(|file| file.path != "-"));
    if let Some(plan) = plan.ok().filter(|plan| can_draft && !plan.draft.toml.is_empty()) {
        writeln!(out, "\n{}:\n", phrases.plain("inspect-toml"))?;
        plan.draft.toml.lines().try_for_each(|line| writeln!(out, "{}", visible(line)))?;
    }
    Ok(Exit::Success)
}

/// Inspects the input files, showing a progress bar.
fn inspect_files(
    Arguments { files, bytes, column_args: columns, input_args: input, profile, reading, .. }: &Arguments,
) -> Result<View, Failure> {
    let total_bytes = files.iter().filter_map(|file| file.metadata().ok()).map(|metadata| metadata.len()).sum();
    let progress = Progress::new(total_bytes);
    let election = election_from_files(files, columns, input, profile.as_deref(), *reading);
    election.progress(move |bytes| progress.advance(bytes)).view(*bytes)
}

/// The maximum number of files listed individually.
const MAX_LISTED_FILES: usize = 5;

/// The maximum number of characters shown of a header.
const MAX_HEADER_CHARS: usize = 60;

struct GroupPrinter<'a> {
    phrases: &'a Phrases,
    group: &'a Inspected,
}

impl GroupPrinter<'_> {
    fn render(&self) -> String {
        let mut lines = self.files();
        lines.extend(self.table());
        lines.push(String::new());
        lines.push(format!("{}:", self.phrases.plain("inspect-columns")));
        lines.extend(self.columns());
        lines.push(String::new());
        lines.extend(self.relations());
        lines.extend(self.contradictions());
        lines.push(String::new());
        lines.iter().map(|line| line.trim_end()).chain([""]).collect::<Vec<_>>().join("\n")
    }

    fn files(&self) -> Vec<String> {
        let mut lines = Vec::new();
        for file in self.group.files.iter().take(MAX_LISTED_FILES) {
            let key = if file.whole { "inspect-file" } else { "inspect-file-part" };
            let (bytes, rows) = (self.phrases.number(file.text_bytes), self.phrases.number(file.rows));
            let summary = self.phrases.say(key, &[("file", &file.path), ("bytes", &bytes), ("rows", &rows)]);
            lines.push(format!("{summary}{}", format_source(file)));
        }
        if let Some(rest) = self.group.files.get(MAX_LISTED_FILES..).filter(|rest| !rest.is_empty()) {
            let rows = self.phrases.number(rest.iter().map(|file| file.rows).sum());
            lines.push(
                self.phrases.say("inspect-files-more", &[("files", &self.format_count(rest.len())), ("rows", &rows)]),
            );
        }
        if !self.group.unread.is_empty() {
            lines.push(self.phrases.say("inspect-unread", &[("files", &self.format_count(self.group.unread.len()))]));
        }
        lines
    }

    fn table(&self) -> Vec<String> {
        let group = self.group;
        let separator = match group.delimiter {
            b',' => "comma",
            b';' => "semicolon",
            b'\t' => "tab",
            _ => "bar",
        };
        let values = [
            ("delimiter", self.phrases.plain(&format!("inspect-separator-{separator}"))),
            ("header", self.format_count(group.header_rows)),
            ("rows", self.phrases.number(group.rows)),
            ("columns", self.format_count(group.width)),
        ];
        let values: Vec<(&str, &str)> = values.iter().map(|(name, value)| (*name, value.as_str())).collect();
        let mut lines = vec![self.phrases.say("inspect-table", &values)];
        let layout = format!("inspect-layout-{}", group.roles.layout.name());
        lines.push(match &group.form {
            Form::Records { system, .. } => self.phrases.say(&layout, &[("system", system.name())]),
            _ => self.phrases.plain(&layout),
        });
        for contest in group.form.contests() {
            let choices = contest.choices.join("; ");
            lines.push(self.phrases.say("inspect-contest", &[("contest", &contest.name), ("choices", &choices)]));
            if contest.ranked {
                lines.push(format!("  {}", self.phrases.plain("inspect-contest-ranked")));
            }
            if contest.votes_each > 1 {
                let votes = self.phrases.number(contest.votes_each);
                lines.push(format!("  {}", self.phrases.say("inspect-contest-votes", &[("votes", &votes)])));
            }
        }
        if !group.roles.station.is_empty() {
            let columns = format_positions(&group.roles.station, ", ");
            lines.push(self.phrases.say("inspect-station", &[("columns", &columns)]));
        }
        for (key, rows) in [("inspect-notes-above", &group.notes_above), ("inspect-notes-below", &group.below.first)] {
            for row in rows {
                lines.push(self.phrases.say(key, &[("line", &row.line.to_string()), ("text", &row.text)]));
            }
        }
        lines.extend(self.describe_odd_rows("inspect-totals", &group.totals));
        lines.extend(self.describe_odd_rows("inspect-sections", &group.sections));
        lines.extend(self.describe_odd_rows("inspect-headers-again", &group.headers_again));
        if group.sum_row.is_some() {
            lines.push(self.phrases.plain("inspect-last-sum"));
        }
        lines.extend(self.describe_odd_rows("inspect-ragged", &group.ragged));
        lines.extend(self.describe_odd_rows("inspect-broken", &group.broken));
        lines
    }

    fn describe_odd_rows(&self, key: &str, rows: &OddRows) -> Option<String> {
        let first = rows.first.first()?;
        let (count, line) = (self.phrases.number(rows.count), first.line.to_string());
        Some(self.phrases.say(key, &[("rows", &count), ("line", &line), ("text", &first.text)]))
    }

    fn columns(&self) -> Vec<String> {
        let roles = self.group.columns.iter().map(|column| self.role(column));
        let contents = self.group.columns.iter().map(|column| self.contents(column));
        let (roles, contents): (Vec<String>, Vec<String>) = (roles.collect(), contents.collect());
        let widest = |texts: &[String]| texts.iter().map(|text| text.chars().count()).max().unwrap_or(0);
        let (role_width, contents_width) = (widest(&roles), widest(&contents).min(64));
        let mut lines = Vec::new();
        for (column, (role, contents)) in self.group.columns.iter().zip(roles.into_iter().zip(contents)) {
            let header = truncate_header(&column.header);
            lines.push(format!("{:>4}  {role:role_width$}  {contents:contents_width$}  {header}", column.position));
            if let Some((line, cell)) = &column.strange {
                let outlier = self.phrases.say("inspect-strange", &[("line", &line.to_string()), ("cell", cell)]);
                lines.push(format!("      {outlier}"));
            }
        }
        lines
    }

    fn role(&self, column: &Column) -> String {
        let (role, _) = self.group.roles.columns[column.position - 1];
        match role {
            Role::Account(account) => account.name().to_owned(),
            Role::Part(account) => self.phrases.say("inspect-role-part", &[("account", account.name())]),
            role => self.phrases.plain(&format!("inspect-role-{}", role.name())),
        }
    }

    /// Summarises the contents of a column.
    fn contents(&self, column: &Column) -> String {
        let mut parts = Vec::new();
        match (column.kind, column.range) {
            (ColumnType::Numbers, Some((min, max))) => {
                parts.push(format!("{}–{}", self.phrases.number(min), self.phrases.number(max)));
            }
            (kind, _) => parts.push(self.phrases.plain(&format!("inspect-type-{}", kind.name()))),
        }
        if column.kind == ColumnType::Empty {
            return parts.concat();
        }
        let key = if column.more_distinct { "inspect-different-more" } else { "inspect-different" };
        parts.push(self.phrases.say(key, &[("values", &self.phrases.number(column.distinct))]));
        if column.blank > 0 {
            parts.push(self.phrases.say("inspect-blank", &[("cells", &self.phrases.number(column.blank))]));
        }
        if matches!(column.kind, ColumnType::Text | ColumnType::Dates) {
            parts.extend(
                column
                    .examples
                    .first()
                    .map(|example| format!("“{}”", visible(&example.chars().take(24).collect::<String>()))),
            );
        }
        parts.join("; ")
    }

    fn relations(&self) -> Vec<String> {
        let rows = self.phrases.number(self.group.compared);
        if self.group.relations.is_empty() {
            return vec![self.phrases.plain("inspect-relations-none")];
        }
        let mut lines = vec![format!("{}:", self.phrases.say("inspect-relations", &[("rows", &rows)]))];
        lines.extend(self.group.relations.iter().map(|relation| format!("  {}", self.relation(relation))));
        lines
    }

    fn relation(&self, relation: &Relation) -> String {
        let sign = match relation.comparison {
            Compared::Equal => "=",
            Compared::AtLeast => "≥",
        };
        let (left, right) = (format_positions(&relation.left, " + "), format_positions(&relation.right, " + "));
        let rows = self.phrases.number(relation.rows);
        let coverage = match relation.first.first() {
            None => self.phrases.say("inspect-holds-everywhere", &[("rows", &rows)]),
            Some((file, line)) => {
                let (exceptions, place) = (self.phrases.number(relation.exceptions), format!("{file}:{line}"));
                let values = [("exceptions", exceptions.as_str()), ("rows", &rows), ("place", &place)];
                self.phrases.say("inspect-holds-but", &values)
            }
        };
        format!("{left} {sign} {right}  {coverage}")
    }

    fn contradictions(&self) -> Vec<String> {
        let group = self.group;
        if group.roles.accounts().is_empty() || group.roles.of(Role::Option).is_empty() {
            return Vec::new();
        }
        let mut lines = vec![String::new(), format!("{}:", self.phrases.plain("inspect-contradictions"))];
        if group.contradictions.is_empty() {
            lines.push(format!("  {}", self.phrases.plain("inspect-no-contradictions")));
        }
        for contradiction in &group.contradictions {
            let place = format!("{}:{}", contradiction.first.0, contradiction.first.1);
            let (rows, heading) = (self.phrases.number(contradiction.rows), self.phrases.finding(&contradiction.code));
            let values = [("rows", rows.as_str()), ("place", &place), ("heading", &heading)];
            lines.push(format!("  {}: {}", contradiction.code, self.phrases.say("inspect-contradiction", &values)));
        }
        lines
    }

    fn format_count(&self, count: usize) -> String {
        self.phrases.number(u64::try_from(count).unwrap_or(u64::MAX))
    }
}

/// Formats a file's container and encoding, such as ` (zip protocols.csv, windows-1251)`.
fn format_source(file: &FileRead) -> String {
    let Some(read_as) = &file.read_as else { return String::new() };
    let part = |part: &Option<String>| part.clone().unwrap_or_default();
    let container = format!("{} {}", part(&read_as.container), part(&read_as.part)).trim().to_owned();
    let parts = [container, part(&read_as.encoding)].into_iter().filter(|part| !part.is_empty());
    format!(" ({})", parts.collect::<Vec<_>>().join(", "))
}

/// Formats column positions, abbreviating runs of four or more to the first and last.
fn format_positions(positions: &[usize], separator: &str) -> String {
    let runs = positions.chunk_by(|a, b| a + 1 == *b);
    let run = |run: &[usize]| match run {
        [first, _, _, .., last] => vec![format!("[{first}]"), "…".to_owned(), format!("[{last}]")],
        short => short.iter().map(|position| format!("[{position}]")).collect(),
    };
    runs.flat_map(run).collect::<Vec<_>>().join(separator)
}

fn truncate_header(text: &str) -> String {
    let text = text.replace(['\n', '\r', '\t'], " ");
    match text.char_indices().nth(MAX_HEADER_CHARS) {
        Some((index, _)) => format!("{}…", &text[..index]),
        None => text,
    }
}

fn group_to_json(group: &Inspected) -> Value {
    let columns: Vec<Value> = group.columns.iter().zip(&group.roles.columns).map(column_to_json).collect();
    let relations: Vec<Value> = group
        .relations
        .iter()
        .map(|relation| {
            json!({
                "left": relation.left,
                "comparison": match relation.comparison { Compared::Equal => "=", Compared::AtLeast => ">=" },
                "right": relation.right,
                "rows": relation.rows,
                "exceptions": relation.exceptions,
                "first": relation.first.iter().map(location_to_json).collect::<Vec<_>>(),
            })
        })
        .collect();
    let contradictions: Vec<Value> = group
        .contradictions
        .iter()
        .map(|found| json!({ "code": found.code, "rows": found.rows, "first": location_to_json(&found.first) }))
        .collect();
    json!({
        "files": group.files.iter().map(|file| json!({
            "path": file.path, "read_as": file.read_as, "sha256": file.sha256, "text_bytes": file.text_bytes, "rows": file.rows, "whole": file.whole,
        })).collect::<Vec<_>>(),
        "unread": group.unread,
        "delimiter": char::from(group.delimiter).to_string(),
        "header_rows": group.header_rows,
        "rows": group.rows,
        "width": group.width,
        "notes_above": group.notes_above.iter().map(|row| json!({ "line": row.line, "text": row.text })).collect::<Vec<_>>(),
        "notes_below": odd_rows_to_json(&group.below),
        "totals": odd_rows_to_json(&group.totals),
        "sections": odd_rows_to_json(&group.sections),
        "headers_again": odd_rows_to_json(&group.headers_again),
        "merged": group.merged,
        "last_row_is_a_sum": group.sum_row.is_some(),
        "ragged": odd_rows_to_json(&group.ragged),
        "not_utf8": odd_rows_to_json(&group.broken),
        "layout": group.roles.layout.name(),
        "contests": group.form.contests().iter().map(|contest| json!({
            "name": contest.name, "votes_each": contest.votes_each, "ranked": contest.ranked, "choices": contest.choices,
        })).collect::<Vec<_>>(),
        "station": group.roles.station,
        "columns": columns,
        "compared": group.compared,
        "relations": relations,
        "contradictions": contradictions,
    })
}

fn column_to_json((column, (role, why)): (&Column, &(Role, saylau_inspect::Why))) -> Value {
    json!({
        "position": column.position,
        "header": column.header,
        "name": column.name,
        "type": column.kind.name(),
        "role": role.name(),
        "account": role.account().map(saylau_tally::count::Account::name),
        "why": why.name(),
        "filled": column.filled,
        "blank": column.blank,
        "distinct": column.distinct,
        "more_distinct": column.more_distinct,
        "least": column.range.map(|(min, _)| min),
        "most": column.range.map(|(_, max)| max),
        // Serialised as a string, because a sum may exceed the integer range of JSON parsers.
        "sum": column.sum.to_string(),
        "values": column.values.iter().take(MAX_JSON_VALUES).collect::<Vec<_>>(),
        "examples": column.examples,
        "strange": column.strange.as_ref().map(|(line, cell)| json!({ "line": line, "cell": cell })),
    })
}

/// The maximum number of values listed per column, most frequent first.
const MAX_JSON_VALUES: usize = 100;

fn odd_rows_to_json(rows: &OddRows) -> Value {
    let first: Vec<Value> =
        rows.first.iter().map(|row| json!({ "file": row.file, "line": row.line, "text": row.text })).collect();
    json!({ "count": rows.count, "first": first })
}

fn location_to_json((file, line): &(String, u64)) -> Value {
    json!({ "file": file, "line": line })
}
