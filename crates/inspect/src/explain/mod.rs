//! Explains to the user how files are read: each column's role, the evidence for the reading, and the equivalent
//! options.

pub(crate) mod ballots;
pub(crate) mod evidence;
pub(crate) mod rows;

use std::collections::{BTreeMap, BTreeSet};

use saylau_columns::column::Column;
use saylau_draft::ask::Argument;
use saylau_draft::request::DraftChoices;
use saylau_draft::shown::summary::ColumnSummary;
use saylau_draft::shown::{Shown, ShownColumn};
use saylau_draft::source::export::{Export, Members};
use saylau_draft::source::roles::{Roles, in_mapping};
use saylau_draft::words::wording::{EXAMPLES, account, first_few};
use saylau_draft::words::{file_name, truncated};
use saylau_guess::open::register::Register;
use saylau_guess::propose::totals::TableReading;
use saylau_guess::state::OpenTable;
use saylau_guess::state::columns::position;
use saylau_ingest::Loaded;
use saylau_reading::grid::Class;
use saylau_statement::Role;
use saylau_statement::compile::visible;
use saylau_tally::finding::Severity;
use saylau_tally::message::{Message, say};

use self::evidence::{describe_evidence, describe_grouping};
use crate::explain::rows::shown_rows;

/// The most columns of one role that get a line each. If there are more, they share one line.
const MAX_LINES: usize = 12;

/// Explains the reading by which a table is counted. `counted` is its count, if that includes no unrelated tables.
pub(crate) fn explain_table(taken: &TableReading, counted: Option<&Loaded>, choices: &DraftChoices) -> Shown {
    let mut shown = of_columns(layout_heading(taken), shown_columns(taken.open, Some(&taken.roles())));
    shown.rows.insert(0, shown_rows(taken));
    let roles = |column: &ShownColumn| {
        let used = column.role.filter(|role| !matches!(role, Role::Beside | Role::Unknown | Role::Empty));
        used.map(|used| (used, role(used))).into_iter().collect()
    };
    let columns = shown.columns.iter().filter(|column| column.role != Some(Role::Empty) || !column.header.is_empty());
    let holds_votes = |role| {
        if taken.reading.facts.ballots { role == Role::Choice } else { matches!(role, Role::Votes | Role::Option) }
    };
    let columns = columns.map(|column| (column.header.as_str(), roles(column)));
    let summary = ColumnSummary::new(columns, holds_votes, |role| holds_votes(role) || role == Role::Choice);
    let is_plain = !taken.table.turned && !taken.open.is_rearranged && !taken.open.is_cut_out();
    shown.shorten(shown.lines.len(), summary.filter(|_| is_plain));
    for (line, has_finding) in uncounted_row_lines(taken, counted) {
        if has_finding { shown.add_detail(line) } else { shown.lines.push(line) }
    }
    if !taken.reading.facts.ballots {
        match describe_evidence(taken, counted) {
            Some(evidence) => shown.lines.push(evidence),
            None => shown.add_evidence(say!("No totals or percentages in the file confirm the votes.")),
        }
    }
    shown.lines.extend(describe_grouping(taken, choices));
    if let Some(options) = equivalent_options(taken, choices).filter(|_| !taken.is_chosen) {
        shown.add_detail(say!("As options: {options}"));
    }
    shown
}

/// The lines that describe the reading that a question offers as `--reading number`.
pub(crate) fn explain_offer(taken: &TableReading, number: usize, choices: &DraftChoices) -> Vec<Message> {
    let mut lines = vec![say!("With --reading {number} the columns are:")];
    lines.extend(column_lines(&shown_columns(taken.open, Some(&taken.roles()))));
    lines.extend(describe_grouping(taken, choices));
    lines.push(match equivalent_options(taken, choices) {
        Some(options) => {
            say!("As options: {options}\nIf that is wrong, change these options and add them to the command.")
        }
        None => say!(
            "If no answer is right, name the columns with --column, or describe the file as docs/guides/describing.md shows."
        ),
    });
    lines
}

/// The closing advice of a question that offers several readings. `taken` is the likeliest of them.
pub(crate) fn advice(taken: &TableReading, choices: &DraftChoices) -> Message {
    match equivalent_options(taken, choices) {
        _ if taken.reading.facts.ballots => say!("Add one of these, or name another column with --column choice=N."),
        Some(options) => {
            say!("Add one of these, or name the columns yourself; the first answer reads them as {options}")
        }
        None => say!(
            "If no answer is right, name the columns with --column, or describe the file as docs/guides/describing.md shows."
        ),
    }
}

/// The lines that list the columns of a table that has no reading.
pub(crate) fn unread_columns(open: &OpenTable) -> Vec<Message> {
    column_lines(&shown_columns(open, None))
}

pub(crate) fn register(open: &OpenTable, register: &Register) -> Shown {
    let first = say!("{}: each row is a station of the register. Its columns:", visible(&open.files[0].name));
    of_columns(first, shown_columns(open, Some(&register.roles(open.headers.len()))))
}

/// Explains how an export is read: its contests and its non-vote columns. `used_as` gives the role of a zero-based
/// column that the count uses although the export's own roles do not.
pub(crate) fn export(
    export: &Export,
    members: &Members,
    passed_over: &[usize],
    used_as: &dyn Fn(usize) -> Option<Role>,
) -> Shown {
    let file = visible(&file_name(&export.parts[0].paths[0]));
    let names: Vec<String> =
        export.contests.iter().take(MAX_LINES).map(|contest| format!("“{}”", truncated(&contest.name))).collect();
    let more = if export.contests.len() > MAX_LINES { ", …" } else { "" };
    if export.system == saylau_cvr::System::Blt {
        return of_columns(say!("{file}: ranked ballots (BLT) of {}{more}.", names.join(", ")), Vec::new());
    }
    let shown = |(column, (role, _)): (&Column, &(Role, _))| {
        let position = export.position_in_file(column.position);
        let role = match role {
            Role::Beside if export.system.counts_ballots_in(&column.header) => Role::Weight,
            Role::Beside => used_as(position - 1).unwrap_or(Role::Beside),
            role => *role,
        };
        ShownColumn {
            file: file.clone(),
            position,
            header: column.header.clone(),
            role: Some(role),
            examples: Vec::new(),
            is_guessed: false,
        }
    };
    let heading = say!("{file}: ballots ({}) with votes for {}{more}.", export.system.name(), names.join(", "));
    // The reader numbers the ballots of a bare list in a column that the file does not have.
    let is_bare = export.system == saylau_cvr::System::List && export.parts[0].sums.members.is_empty();
    let columns = members.columns.iter().zip(&members.roles.columns).filter(|_| !is_bare);
    let sums = &export.parts[0].sums;
    let passed_over = passed_over.iter().map(|at| ShownColumn {
        file: file.clone(),
        position: at + 1,
        header: sums.headers[*at].clone(),
        role: Some(Role::Beside),
        examples: Vec::new(),
        is_guessed: false,
    });
    let mut all: Vec<ShownColumn> = columns.map(shown).chain(passed_over).collect();
    all.sort_by_key(|column| column.position);
    of_columns(heading, all)
}

/// Explains the roles that the profile `name` gave to the columns.
pub(crate) fn by_profile(name: &str, loaded: &Loaded) -> Shown {
    let file = loaded.sources.iter().find(|source| source.mappings.contains(&0)).map(|source| source.path.as_str());
    let used = loaded.mappings.iter().take(1).flat_map(in_mapping).filter_map(|(role, column)| {
        let position = usize::try_from(column.position?).ok()?;
        Some((
            position,
            ShownColumn {
                file: file.unwrap_or_default().to_owned(),
                position,
                header: column.header.clone().unwrap_or_default(),
                role: Some(role),
                examples: Vec::new(),
                is_guessed: false,
            },
        ))
    });
    let heading = say!("The profile {} says what is voted on, and gives the columns these roles:", visible(name));
    of_columns(heading, used.collect::<BTreeMap<_, _>>().into_values().collect())
}

/// The display name of a table: its file and sheet, or the first and last of several files.
fn table_name(taken: &TableReading) -> String {
    let files = &taken.open.files[..];
    visible(&match (files, files[0].cut.as_ref().map(|table| &table.title).or(files[0].wanted.sheet.as_ref())) {
        ([only], Some(sheet)) => format!("{}, {sheet}", only.name),
        ([first, .., last], _) => format!("{} … {}", first.name, last.name),
        (files, _) => files[0].name.clone(),
    })
}

fn layout_heading(taken: &TableReading) -> Message {
    let file = table_name(taken);
    match (taken.is_wide(), taken.table.turned) {
        _ if taken.reading.facts.ballots => say!("{}: each row is a ballot. Its columns:", file),
        _ if taken.lists_motions() && !taken.table.turned => {
            say!("{file}: each motion is read as a row with these columns:")
        }
        (true, true) => say!("{file}: each column is a place. Its rows:"),
        (true, false) => say!("{file}: each row is a place. Its columns:"),
        (false, _) if taken.open.is_rearranged && taken.open.statement.is_none() => {
            say!("{file}: each row has several choices, which are read as rows with these columns:")
        }
        (false, _) => say!("{file}: each row has the votes of one choice. Its columns:"),
    }
}

fn shown_columns(open: &OpenTable, roles: Option<&Roles>) -> Vec<ShownColumn> {
    let shown = |(at, header): (usize, &String)| ShownColumn {
        file: open.files[0].name.clone(),
        position: at + 1,
        header: header.clone(),
        role: roles.map(|roles| roles.columns[at].0),
        examples: open.table.columns[at].texts.iter().skip(1).take(EXAMPLES).map(ToString::to_string).collect(),
        is_guessed: false,
    };
    open.headers.iter().enumerate().map(shown).collect()
}

/// Formats one line for each used column, and one for all unused ones. Every choice is named, because a column of
/// invalid ballots could hide in the middle of a range.
fn column_lines(all: &[ShownColumn]) -> Vec<Message> {
    let is_unused = |column: &ShownColumn| matches!(column.role, Some(Role::Beside | Role::Unknown | Role::Empty));
    let are_many = all.iter().filter(|column| matches!(column.role, Some(Role::Option) | None)).count() > MAX_LINES;
    let (unused, used): (Vec<ShownColumn>, Vec<ShownColumn>) = all.iter().cloned().partition(is_unused);
    let is_bare = used.iter().all(|column| column.role.is_none());
    let (listed, used): (Vec<ShownColumn>, Vec<ShownColumn>) = used.into_iter().partition(|column| {
        are_many && if is_bare { column.position > 2 * MAX_LINES } else { column.role == Some(Role::Option) }
    });
    let width = used.iter().map(|column| truncated(&column.header).chars().count()).max().unwrap_or(0);
    let words = |column: &ShownColumn| column.role.map(role).unwrap_or_default();
    let line = |column: &ShownColumn| {
        Message::in_each_language(|language| {
            let roles = used.iter().map(|column| words(column).get(language).chars().count()).max().unwrap_or(0);
            let examples: Vec<String> = column.examples.iter().map(|cell| truncated(cell)).collect();
            let role = if is_bare { String::new() } else { format!("{:roles$}  ", words(column).get(language)) };
            format!("{:>4}  {:width$}  {role}{}", column.position, truncated(&column.header), examples.join("; "))
                .trim_end()
                .to_owned()
        })
    };
    let named = |columns: &[ShownColumn], most: usize| {
        let names = columns.iter().take(most).map(|column| numbered(column.position, &truncated(&column.header)));
        names.chain((columns.len() > most).then(|| "…".to_owned())).collect::<Vec<_>>()
    };
    let mut lines: Vec<Message> = used.iter().map(line).collect();
    lines.extend(
        (!listed.is_empty() && is_bare)
            .then(|| Message::same(format!("      {}", named(&listed, 4 * MAX_LINES).join(", ")))),
    );
    lines.extend(
        (!listed.is_empty() && !is_bare)
            .then(|| say!("      votes in columns {}", named(&listed, usize::MAX).join(", "))),
    );
    let unused: Vec<ShownColumn> =
        unused.into_iter().filter(|column| column.role != Some(Role::Empty) || !column.header.is_empty()).collect();
    lines.extend((!unused.is_empty()).then(|| not_counted(&named(&unused, 2 * MAX_LINES))));
    lines
}

/// One line for each kind of uncounted row, such as totals or notes, with their line numbers. Each comes with whether
/// `counted` reports all of its rows as errors.
fn uncounted_row_lines(taken: &TableReading, counted: Option<&Loaded>) -> Vec<(Message, bool)> {
    let errors =
        counted.into_iter().flat_map(|loaded| &loaded.findings).filter(|one| one.severity == Severity::Blocking);
    let reported: BTreeSet<u64> = errors.filter_map(|finding| Some(finding.place.as_ref()?.line)).collect();
    let mut kinds: Vec<(Message, Vec<u64>)> = Vec::new();
    for (line, class) in taken.reading.classes.iter().chain(&taken.table.others) {
        let kind = match class {
            Class::Header | Class::Data | Class::Account => continue,
            Class::Total => say!("totals"),
            Class::Copy => say!("repeated rows"),
            Class::OtherCount => say!("other counts of the same votes"),
            Class::Shares => say!("percentages"),
            Class::Note | Class::Signature => say!("titles and notes"),
            Class::SetAside(_) => say!("not like the other rows"),
        };
        match kinds.iter_mut().find(|(known, _)| *known == kind) {
            Some((_, lines)) => lines.push(*line),
            None => kinds.push((kind, vec![*line])),
        }
    }
    let said = |(kind, mut lines): (Message, Vec<u64>)| {
        lines.sort_unstable();
        lines.dedup();
        let numbers: Vec<String> = lines.iter().map(|line| taken.table.place(*line).1.to_string()).collect();
        // The count does not precede the noun here, so every plural takes the form for two, even 21.
        let (listed, count) = (first_few(&numbers), numbers.len().min(2));
        if taken.table.turned {
            return (say!("{count|Column|Columns} {listed} {count|is|are} not counted ({kind})."), false);
        }
        let is_reported = lines.iter().all(|line| reported.contains(&taken.table.place(*line).1));
        (say!("{count|Line|Lines} {listed} {count|is|are} not counted ({kind})."), is_reported)
    };
    kinds.into_iter().map(said).collect()
}

/// The line that says that the `named` columns are not counted. Each name is a position with a header.
pub(crate) fn not_counted(named: &[String]) -> Message {
    let count = named.len().min(2);
    say!("      {count|column|columns} {} {count|is|are} not counted", named.join(", "))
}

/// Formats a column as its position and quoted header.
pub(crate) fn numbered(position: usize, header: &str) -> String {
    if header.is_empty() { position.to_string() } else { format!("{position} “{header}”") }
}

/// The `--column` options that state every column's role, so that nothing is guessed. `None` if options cannot express
/// this reading.
fn equivalent_options(taken: &TableReading, choices: &DraftChoices) -> Option<String> {
    let reading = &taken.reading;
    let side_by_side = reading.roles.contests.is_empty() && taken.contests().count() > 1;
    if taken.open.is_rearranged || side_by_side || !reading.roles.regions.is_empty() || reading.facts.ballots {
        return None;
    }
    let mut roles: Vec<(&str, Vec<usize>)> = Vec::new();
    let mut add = |name: &'static str, at: usize| match roles.iter_mut().find(|(known, _)| *known == name) {
        Some((_, columns)) => columns.push(at),
        None => roles.push((name, vec![at])),
    };
    for (at, (role, _)) in taken.roles().columns.into_iter().enumerate().filter(|(_, (role, _))| *role != Role::Empty) {
        let is_district = choices.in_constituencies() && taken.district() == Some(at + 1);
        add(if is_district { Role::Constituency } else { role }.option(), at);
    }
    roles.sort_by_key(|(name, _)| *name == "none");
    let range = |run: &[usize]| match run {
        [first, .., last] if run.len() > 2 => vec![format!("{}-{}", first + 1, last + 1)],
        _ => run.iter().map(|at| position(taken.open, *at)).collect(),
    };
    let option = |(name, columns): &(&str, Vec<usize>)| {
        Argument::column(
            name,
            columns.chunk_by(|one, next| one + 1 == *next).flat_map(range).collect::<Vec<_>>().join(","),
        )
    };
    let sheet = taken.open.files[0]
        .sheet()
        .filter(|_| choices.sheet.is_none())
        .map(|sheet| Argument::new("sheet", visible(sheet)));
    Some(Argument::typed(&sheet.into_iter().chain(roles.iter().map(option)).collect::<Vec<_>>()))
}

fn role(role: Role) -> Message {
    match role {
        Role::Station => say!("station"),
        Role::Region => say!("region"),
        Role::Place => say!("place"),
        Role::Constituency => say!("constituency"),
        Role::Version => say!("version"),
        Role::Ballot => say!("ballot number"),
        Role::Contest => say!("contest"),
        Role::Choice => say!("choice"),
        Role::Party => say!("party of the candidate"),
        Role::Votes => say!("votes"),
        Role::Option => say!("votes for this choice"),
        Role::Weight => say!("how many ballots the row stands for"),
        Role::Status => say!("which rows count"),
        Role::Seats => say!("seats of the constituency"),
        Role::Account(one) | Role::Part(one) => account(one),
        _ => say!("not used"),
    }
}

fn of_columns(heading: Message, all: Vec<ShownColumn>) -> Shown {
    Shown { lines: [vec![heading], column_lines(&all)].concat(), columns: all, ..Shown::default() }
}
