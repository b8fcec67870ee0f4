//! Runs the checks on an election folder, whose `election.toml` states how each file is read.

use std::collections::BTreeSet;

use saylau_i18n::message::msg;
use saylau_manifest::manifest::ElectionFormat;
use saylau_manifest::{ElectionFile, Layout, Purpose, SourceSettings};
use saylau_sources::column_name::ColumnName;
use saylau_sources::error::Error;
use saylau_sources::folder::matches_pattern;
use saylau_sources::input::InputPath;
use saylau_sources::row_rules::CellMatcher;
use saylau_tally::election::ContestKind;
use saylau_tally::finding::Code;
use saylau_tally::mapping::{self, Mapping, Meaning};
use saylau_tally::outcome::Value;

use super::asker::with_option;
use super::{Asker, Check, check_count, columns, rows};
use crate::described::match_wildcard;
use crate::grouped::Digests;
use crate::import::head::{Head, parse_rows};
use crate::import::table::{RowKind, Table};
use crate::import::{Answer, ImportError, Role, RowFilter, Shape, ballots, words};
use crate::{Loaded, Options};

/// Runs the importer's checks on the count of an election folder, before a new result is made from it. `toml` is the
/// text that `loaded` was counted by, and `file` finds a file of the folder by its name.
///
/// # Errors
///
/// Returns an error if a file cannot be read, or if there are questions.
pub fn check_folder(
    toml: &str,
    file: &(dyn Fn(&str) -> Option<InputPath> + Sync),
    loaded: &Loaded,
    options: &Options,
) -> Result<(), ImportError> {
    let (format, settings) = (ElectionFormat::parse(toml)?, ElectionFile::new(toml.as_bytes())?.settings()?);
    let mut asker = Asker::new(loaded.confirmed.clone());
    let (mut tables, mut by_name) = (Vec::new(), std::collections::BTreeMap::<&str, Vec<usize>>::new());
    let counted: Vec<&SourceSettings> =
        settings.sources.iter().filter(|source| source.purpose == Purpose::Count).collect();
    for (index, source) in counted.iter().enumerate() {
        source.files.iter().for_each(|name| by_name.entry(name.get_ref()).or_default().push(index));
    }
    let paths: BTreeSet<&str> = loaded.sources.iter().map(|source| source.path.as_str()).collect();
    let patterns: Vec<_> = by_name.iter().filter(|(name, _)| !paths.contains(**name)).collect();
    for read in loaded.sources.iter().filter(|read| !read.mappings.is_empty()) {
        let matching = patterns
            .iter()
            .filter(|(pattern, _)| matches_pattern(pattern, &read.path))
            .flat_map(|(_, sources)| *sources);
        let sources: Vec<&SourceSettings> = by_name
            .get(read.path.as_str())
            .into_iter()
            .flatten()
            .chain(matching)
            .map(|index| counted[*index])
            .collect();
        let mappings: Vec<&Mapping> =
            read.mappings.iter().filter_map(|index| loaded.mappings.get(usize::try_from(*index).ok()?)).collect();
        let sheets: BTreeSet<_> = sources.iter().map(|source| &source.opening.sheet).collect();
        for (sheet, path) in sheets.into_iter().filter_map(|sheet| Some((sheet, file(&read.path)?))) {
            let own: Vec<&SourceSettings> =
                sources.iter().copied().filter(|source| source.opening.sheet == *sheet).collect();
            tables.extend(open(&path, &read.path, &own, &mappings, options)?);
        }
    }
    let mut with_ballots: Vec<&mut Table> =
        tables.iter_mut().filter(|table| table.shape == Some(Shape::Ballots)).collect();
    if !with_ballots.is_empty() {
        ballots::read(&mut with_ballots, &Options { progress: None, ..*options }, Digests::Skip)?;
    }
    let last_day = settings.contests.iter().filter_map(|contest| contest.date).max();
    let context = rows::Context {
        days: Some((loaded.election.date, last_day.unwrap_or(loaded.election.date))),
        is_one_day: loaded.election.contests.iter().all(|contest| !matches!(contest.kind, ContestKind::Custom(_))),
        ..rows::Context::default()
    };
    for table in &mut tables {
        table.is_runoff = settings.contests.iter().any(|contest| contest.second_round);
        // The engine has its own finding for figures that a source does not use.
        columns::check_unused(table, false, &mut asker);
        rows::check(table, &context, &mut asker);
    }
    check_count(loaded, &format, &tables, &mut asker);
    check_empty_cells(loaded, &counted, &mut asker);

    let mut questions = asker.into_questions();
    for question in &mut questions {
        question.answers.retain(|answer| answer.arguments.iter().all(|argument| argument.name == "confirm"));
        question.answers.insert(0, Answer::advice(msg!("hint-change-files")));
        if let Some(entry) =
            question.confirmation.as_ref().filter(|_| question.answers.iter().all(|answer| answer.arguments.is_empty()))
        {
            question.answers.push(with_option("confirm", entry, msg!("choice-follow-manifest")));
        }
    }
    // The engine also reports everything that `confirmed` cannot dismiss.
    questions.retain(|question| question.confirmation.is_some());
    if questions.is_empty() { Ok(()) } else { Err(ImportError::Questions(questions)) }
}

/// Asks about an empty cell of votes that no source declares to be 0.
fn check_empty_cells(loaded: &Loaded, sources: &[&SourceSettings], asker: &mut Asker) {
    for finding in loaded.findings.iter().filter(|finding| finding.code == Code::EmptyTakenForZero) {
        let (Some(place), Some(Value::Option(name))) = (&finding.place, finding.values.get("option")) else { continue };
        let is_undeclared = |source: &&SourceSettings| {
            source.layout.free_form().is_some_and(|description| !description.empty_is_zero)
                && source.files.iter().any(|pattern| matches_pattern(pattern.get_ref(), &place.file))
        };
        if sources.iter().any(is_undeclared) {
            let text = msg!("ask-empty-votes", name = name.as_str());
            asker.doubt(
                Check::FigureMissing,
                format!("{}:{}", place.file, place.line),
                text,
                [],
                "",
                msg!("choice-missing-is-zero"),
            );
        }
    }
}

/// Opens a file as its `sources` read it. Returns `None` if it is not a plain table.
fn open(
    path: &InputPath,
    name: &str,
    sources: &[&SourceSettings],
    mappings: &[&Mapping],
    options: &Options,
) -> Result<Option<Table>, Error> {
    let source = sources[0];
    let description = match &source.layout {
        Layout::Described(description)
            if description.turned
                || description.each.is_some()
                || description.tables.is_some()
                || description.stations.is_some() =>
        {
            return Ok(None);
        }
        Layout::Cvr { .. } if source.ballots.form.is_none() => return Ok(None),
        layout => layout.free_form(),
    };
    let mut head =
        Head::open(path, &options.with_limit(&source.opening), Some(source.opening.delimiter), Some(&(0..=0)))?;
    name.clone_into(&mut head.name);
    let lines = description.map_or_else(
        || {
            let skipped = source
                .ballots
                .form
                .as_ref()
                .map_or(usize::try_from(source.rules.skip_rows).unwrap_or(0), |form| form.skip_rows);
            let lines: Vec<u64> = parse_rows(&head.text, source.opening.delimiter)
                .skip(skipped)
                .take(1 + usize::try_from(source.header_rows).unwrap_or(0))
                .map(|row| row.line)
                .collect();
            lines.first().map_or(0..=0, |first| {
                *first..=if source.header_rows == 0 {
                    first - 1
                } else {
                    lines[lines.len().saturating_sub(2)].max(*first)
                }
            })
        },
        |description| description.header.first..=description.header.last,
    );
    head.set_header(Some(&lines));
    // The description says which lines count.
    head.titles.iter_mut().for_each(|title| title.cells.clear());
    let mut table = Table::new(head)?;
    name.clone_into(&mut table.stored_name);
    set_roles(&mut table, sources, mappings);
    if table.shape != Some(Shape::Ballots) {
        table.read_all(Digests::Skip)?;
    }
    select_rows(&mut table, sources);
    Ok(Some(table))
}

/// Leaves out the rows that `sources` do not count, and gives the columns that select them a role.
fn select_rows(table: &mut Table, sources: &[&SourceSettings]) {
    let source = sources[0];
    let description = source.layout.free_form();
    let find = |table: &Table, name: &ColumnName| {
        match name {
            ColumnName::Header(header) => table.headers[..table.width()]
                .iter()
                .position(|own| own == header || header.ends_with(&format!("/{own}")))
                .or_else(|| header.parse::<usize>().ok()?.checked_sub(1)),
            ColumnName::Position(position) => Some(position - 1),
            ColumnName::File(_) => None,
        }
        .filter(|column| *column < table.width())
    };
    for rule in &source.rules.skip {
        let Some(column) = find(table, rule.column.get_ref()) else { continue };
        match &rule.fits {
            CellMatcher::Equals(cells) | CellMatcher::EqualsInOneLine(cells) => {
                table.filters.extend(cells.iter().map(|cell| (column, RowFilter::skip("", cell))));
            }
            CellMatcher::Empty => table.filters.push((column, RowFilter::skip("", ""))),
            CellMatcher::StartsWith(starts) => {
                table.roles[column] = table.roles[column].or(Some(Role::None));
                table.exclude(column, RowKind::LeftOut, |cell| starts.iter().any(|start| cell.starts_with(start)));
            }
        }
    }
    for marker in source
        .ballots
        .form
        .iter()
        .flat_map(|form| &form.not_ballots)
        .filter(|marker| marker.column.0 < table.head.width)
    {
        table.filters.push((marker.column.0, RowFilter::skip("", &marker.equals)));
    }
    table.apply_filters();
    let selecting =
        sources.iter().flat_map(|source| &source.only).map(|(header, _)| ColumnName::Header(header.get_ref().clone()));
    let described = description
        .into_iter()
        .flat_map(|description| description.keep.iter().map(|(column, _)| column).chain(&description.parts));
    for name in selecting.chain(described.chain(&source.not_votes).map(|column| column.get_ref().clone())) {
        let Some(column) = find(table, &name) else { continue };
        table.roles[column] = table.roles[column].filter(|role| *role != Role::Status).or(Some(Role::None));
    }
    if let Some(description) = description {
        for (rules, kind) in [(&description.drop, RowKind::LeftOut), (&description.total, RowKind::Total)] {
            for (name, patterns) in rules {
                let Some(column) = find(table, name.get_ref()) else { continue };
                table.exclude(column, kind, |cell| {
                    patterns.iter().any(|pattern| match_wildcard(pattern, cell).is_some())
                });
            }
        }
        if let Some(lines) = description.lines {
            let outside = table
                .rows
                .lines
                .iter()
                .zip(&mut table.kinds)
                .filter(|(line, _)| !(lines.first..=lines.last).contains(line));
            outside.for_each(|(_, kind)| *kind = RowKind::Note);
            table.last_line = Some(lines.last).filter(|last| *last < u64::MAX);
            table.update_counted();
        }
    }
}

/// Gives each column the role that it had in the count, and finds the columns of statuses and times.
fn set_roles(table: &mut Table, sources: &[&SourceSettings], mappings: &[&Mapping]) {
    let mut roles: Vec<(usize, Role)> = Vec::new();
    for mapping in mappings {
        let role = |meaning: &Meaning| match meaning {
            Meaning::Option => Role::Choice,
            meaning => Role::from_name(meaning.name()).unwrap_or(Role::None),
        };
        let named =
            mapping.columns.iter().flat_map(|(meaning, columns)| columns.iter().map(|column| (column, role(meaning))));
        let accounts = mapping
            .accounts
            .iter()
            .flat_map(|(account, columns)| columns.iter().map(|column| (column, Role::Account(*account))));
        let all = named.chain(accounts).chain(mapping.options.values().map(|column| (column, Role::Option)));
        roles.extend(
            all.filter_map(|(column, role)| Some((usize::try_from(column.position?).ok()?.checked_sub(1)?, role))),
        );
        table.shape = Some(match mapping.layout {
            mapping::Layout::Long => Shape::Long,
            mapping::Layout::Wide => Shape::Wide,
            _ => Shape::Ballots,
        });
    }
    for form in sources.iter().filter_map(|source| source.ballots.form.as_ref()) {
        roles.extend(
            form.voter
                .iter()
                .map(|column| (column.0, Role::Voter))
                .chain(form.weight.map(|weight| (weight.column.0, Role::Weight))),
        );
        roles.extend(
            form.questions
                .iter()
                .flat_map(saylau_sources::form::Question::positions)
                .map(|column| (column, Role::Preference)),
        );
    }
    for (column, role) in roles.into_iter().filter(|(column, _)| *column < table.head.width) {
        table.roles[column] = table.roles[column].or(Some(role));
    }
    for column in table.open_columns() {
        // Another contest's choice, or a party, is not a flag.
        table.roles[column] = match words::header_role(&table.headers[column]) {
            Some(role @ (Role::Status | Role::Time | Role::Voter)) => Some(role),
            Some(role)
                if role.is_place()
                    || matches!(role, Role::Party | Role::Choice | Role::Round | Role::Contest | Role::Version) =>
            {
                Some(Role::None)
            }
            _ => None,
        };
    }
}
