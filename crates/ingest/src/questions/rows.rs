//! Checks the non-vote cells of a table's rows.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use saylau_i18n::message::msg;
use saylau_sources::ballots::groups::{MAX_PATTERNS, pattern};
use saylau_sources::form;
use saylau_sources::values::{decimal, spreadsheet_day};

use super::asker::{Confirm, skip_rows, with_option};
use super::columns::ignore;
use super::question::{Answer, Argument};
use super::{Asker, Check, files, listed, sums};
use crate::dictionary::cells::{day_part, days, is_nothing, is_time};
use crate::dictionary::role::Role;
use crate::dictionary::words;
use crate::table::filter::RowFilter;
use crate::table::head::clean;
use crate::table::paths::file_name;
use crate::table::{RowKind, Shape, Table, Value, trailer};

/// The facts that rows are checked against.
#[derive(Default)]
pub(crate) struct Context<'a> {
    /// The days of the first round and of the last.
    pub days: Option<(Date, Date)>,
    /// Whether the law has no early voting.
    pub is_one_day: bool,
    /// The cells that mark a spoilt ballot.
    pub invalid: &'a [String],
    pub roll: Option<&'a BTreeSet<String>>,
}

pub(crate) fn check(table: &Table, context: &Context, asker: &mut Asker) {
    files::check(table, asker);
    for column in 0..table.width() {
        if !asker.is_other_question(table, column) {
            check_status(table, column, context, asker);
        }
    }
    for column in table.columns(Role::Time) {
        check_days(table, column, context, asker);
    }
    if table.shape == Some(Shape::Wide) && !table.is_turned {
        for column in table.columns(Role::Station) {
            check_stations(table, column, asker);
        }
    }
    if !table.contains_ballots() {
        sums::check(table, asker);
    }
    if table.shape == Some(Shape::Ballots) {
        for column in table.columns(Role::Weight) {
            check_weights(table, column, asker);
        }
        for column in table.columns(Role::Ballot) {
            check_numbers(table, column, asker);
        }
        check_row_count(table, asker);
        check_empty_lines(table, asker);
        check_order(table, asker);
        if let Some(roll) = context.roll {
            check_roll(table, roll, asker);
        }
    }
}

/// Asks about rows marked as test, cancelled, pending or recount, and about any status other than "counted".
fn check_status(table: &Table, column: usize, context: &Context, asker: &mut Asker) {
    let role = table.roles[column];
    let is_label = role.is_some_and(|role| role.is_place() || role == Role::Contest);
    let has_times = role == Some(Role::Time) && table.contains_ballots() && table.mostly(column, is_time);
    if !(is_label || has_times || matches!(role, None | Some(Role::Status))) {
        return;
    }
    let values = table.values(column);
    if role.is_none() && values.iter().all(|value| value.text.is_empty() || words::is(&value.text, "null")) {
        return;
    }
    // The title of a motion may have any word.
    let motions = table.column(Role::Contest).map(|motions| &table.rows.columns[motions]);
    let is_title = |cell: &str| {
        cell.split(' ').count() > 4
            && table.contains_ballots()
            && !table.reduced.contains_key(&column)
            && motions.is_some_and(|motions| table.determines(motions, &table.rows.columns[column]))
    };
    let choice = if table.reduced.contains_key(&column) {
        None
    } else {
        table.column(Role::Choice).or(table.column(Role::Party))
    };
    let has_vote = |row: usize| {
        choice.is_none_or(|choice| {
            !is_nothing(table.rows.cell(row, choice)) && words::no_vote(table.rows.cell(row, choice)).is_none()
        })
    };
    let is_invalid = |cell: &str| context.invalid.iter().any(|word| word.eq_ignore_ascii_case(cell));
    let is_status = role == Some(Role::Status)
        || (!is_label && values.iter().any(|value| !value.text.is_empty() && is_invalid(&value.text)));
    let has_counted = values.iter().any(|value| words::is(&value.text, "counted"));
    let is_doubtful = |value: &&Value| {
        let cell = value.text.as_ref();
        let is_spoilt = || words::no_vote(cell).is_some() || words::has(cell, "invalid");
        let says_so = cell.contains(char::is_alphabetic)
            && (words::has(cell, "uncounted")
                || (!is_label && (is_spoilt() || (!table.contains_ballots() && words::has(cell, "withdrawn")))))
            && !is_title(cell);
        let is_other_status = is_status
            && (values.len() > 1 || words::is(cell, "unmarked"))
            && !words::is(cell, "counted")
            && (has_counted || !cell.is_empty());
        // A spoilt ballot without a choice is counted as spoilt anyway.
        let matters = || {
            !is_spoilt()
                || choice.is_none()
                || table.counted.iter().any(|row| table.rows.cell(row, column) == cell && has_vote(row))
        };
        let is_no_time = has_times && !(is_nothing(cell) || cell.contains(char::is_numeric) || words::is(cell, "null"));
        (says_so || is_other_status || is_no_time)
            && !is_invalid(cell)
            && !asker.is_confirmed(&format!("value={cell}"))
            && matters()
    };
    let mut doubtful: Vec<&Value> = values.iter().filter(is_doubtful).collect();
    if let Some(choice) = choice
        && doubtful.is_empty()
        && role.is_none()
        && table.shape == Some(Shape::Ballots)
    {
        // Rows without a choice that a column sets apart may be voters who did not come, or events of a log.
        let is_empty = |row: &usize| table.rows.cell(*row, choice).is_empty();
        let cast = table.counted.iter().find(|row| !is_empty(row)).map(|row| table.rows.cell(row, column));
        if table.counted.iter().all(|row| is_empty(&row) != (Some(table.rows.cell(row, column)) == cast)) {
            doubtful.extend(values.iter().filter(|value| {
                value.rows > 1
                    && Some(value.text.as_ref()) != cast
                    && words::no_vote(&value.text).is_none()
                    && !asker.is_confirmed(&format!("value={}", value.text))
            }));
        }
    }
    let all: u64 = values.iter().map(|value| value.rows).sum();
    for value in doubtful {
        let (cell, rows) = (value.text.as_ref(), value.rows);
        let every = values.iter().map(|value| value.text.as_ref()).collect::<Vec<_>>();
        let counted = if every.len() > 8
            || is_label
            || every.iter().any(|cell| cell.contains(','))
            || table.reduced.contains_key(&column)
        {
            Argument::new("confirm", format_args!("value={cell}"))
        } else {
            RowFilter::only(&table.reference(column), &every.join(",")).option()
        };
        let spoilt = (table.shape == Some(Shape::Ballots) && !is_label && !cell.is_empty())
            .then(|| with_option("invalid", cell, msg!("choice-are-spoilt")));
        let skipped = skip_rows(table, column, cell);
        let mut answers: Vec<Answer> = [skipped].into_iter().chain(spoilt).collect();
        let is_only_unknown =
            is_status && !has_counted && !words::has_any(cell, &["uncounted", "withdrawn", "invalid", "unmarked"]);
        answers
            .insert(if is_only_unknown { 0 } else { answers.len() }, Answer::new([counted], msg!("choice-count-them")));
        let text = msg!("ask-flagged-rows", column = table.label(column), rows, all, cell);
        asker.ask_unless(
            format!("value={cell}"),
            Check::RowStatus,
            table.place_of(column, |own| own == cell),
            text,
            answers,
        );
    }
}

/// Asks about a station that is named like a line of the protocol, since the stations may then be the columns.
fn check_stations(table: &Table, column: usize, asker: &mut Asker) {
    let is_line = |cell: &str| {
        cell.contains(char::is_alphabetic)
            && matches!(words::match_header(cell), Some((Role::Account(_), how)) if how < words::Match::Part)
    };
    let values = table.values(column);
    let Some(line) = values.iter().map(|value| value.text.as_ref()).find(|cell| is_line(cell)) else { return };
    let turned = [
        table.column_option(Role::Choice, &[column]),
        table.column_option(Role::Station, &table.columns(Role::Option)),
    ];
    let answers = [Answer::new(turned, msg!("choice-columns-are-places")), skip_rows(table, column, line)];
    let place = table.place_of(column, |cell| cell == line);
    asker.doubt(
        Check::Reading,
        place,
        msg!("ask-line-station", line),
        answers,
        Confirm { subject: line, meaning: msg!("choice-yes") },
    );
}

/// Asks about weights such as `1.200` among whole numbers, where the sign may separate thousands, and about those of a survey.
fn check_weights(table: &Table, column: usize, asker: &mut Asker) {
    let values = table.filled(column);
    // The weights of a survey are fractions near 1, and belong to no named voter.
    let numbers = || values.iter().filter_map(|value| decimal(&value.text, false));

    if !table.has(Role::Voter)
        && values.len() > 20
        && numbers().all(|weight| weight < 5.into())
        && numbers().filter(|weight| weight.scale() > 2).count() > values.len() / 2
    {
        let text = msg!("ask-survey-weights", column = table.label(column));
        asker.doubt(
            Check::ColumnUnexplained,
            table.name(),
            text,
            [ignore(table, column)],
            Confirm { subject: "weight", meaning: msg!("choice-apply-weight") },
        );
    }
    // A file has semicolons where the comma is the decimal sign.
    for sign in if table.head.opening.delimiter == b';' { &['.', ','][..] } else { &['.'] } {
        let (marked, whole): (Vec<&Value>, Vec<&Value>) = values.iter().partition(|value| value.text.contains(*sign));
        let may_be_thousands = |value: &&Value| {
            !value.text.starts_with('0')
                && value.text.rsplit(*sign).next().is_some_and(|end| end.len() == 3 && !end.contains([',', '.']))
        };
        if let Some(value) = marked.first()
            && !whole.is_empty()
            && marked.iter().all(may_be_thousands)
        {
            let cell = value.text.as_ref();
            let advice = [Answer::advice(msg!("hint-remove-separator"))];
            let text = if *sign == '.' { msg!("ask-decimal-point", cell) } else { msg!("ask-thousands-comma", cell) };
            asker.doubt(
                Check::NotANumber,
                table.place_of(column, |own| own == cell),
                text,
                advice,
                Confirm { subject: "weight", meaning: msg!("choice-yes") },
            );
        }
    }
}

/// Compares a count of the rows below the ballots with the ballots.
fn check_row_count(table: &Table, asker: &mut Asker) {
    let rows = |is_wanted: &dyn Fn(RowKind) -> bool| {
        (0..table.rows.len())
            .filter(|row| is_wanted(table.kinds[*row]))
            .map(|row| table.rows.counts.at(row))
            .sum::<u64>()
    };
    let trailer = trailer::find(table);
    for stated in table.head.titles.iter().chain(&trailer).filter_map(trailer::stated_rows) {
        let (counted, all) = (rows(&|kind| kind == RowKind::Counted), rows(&|kind| kind != RowKind::Note));
        // The line may count the rows that a filter leaves out.
        if stated != counted && stated.saturating_add(trailer.len() as u64) != all {
            let text = msg!("ask-stated-rows", stated, counted);
            let advice = [Answer::advice(msg!("hint-get-complete-file"))];
            asker.doubt(
                Check::TotalDiffers,
                table.name(),
                text,
                advice,
                Confirm { subject: &file_name(&table.head.path), meaning: msg!("choice-table-right") },
            );
        }
    }
}

/// Asks about empty lines in a single column, since a blank ballot looks the same there.
fn check_empty_lines(table: &Table, asker: &mut Asker) {
    if table.width() > 1 {
        return;
    }
    let lines = table.scan(|lines: &mut Vec<u64>, _, line| lines.push(line)).unwrap_or_default().concat();
    if let Some(pair) = lines.windows(2).find(|pair| pair[1] > pair[0] + 1) {
        let advice = Answer::advice(msg!("hint-write-blank"));
        let text = msg!("ask-empty-lines");
        asker.doubt(
            Check::RowStatus,
            table.head.at(pair[0] + 1),
            text,
            [advice],
            Confirm { subject: "empty", meaning: msg!("choice-do-not-count") },
        );
    }
}

/// Asks about ballots that are dated too late or too early.
fn check_days(table: &Table, column: usize, context: &Context, asker: &mut Asker) {
    let Some((first, last)) = context.days else { return };
    let has_runoff = table.is_runoff || table.has(Role::Round);
    let is_in_time = |day: &Date| {
        let is_late = day.yesterday().is_ok_and(|before| before > if has_runoff { last } else { first })
            && !(has_runoff && first == last);
        !(is_late || context.is_one_day && *day < first)
    };
    let mut others: BTreeMap<String, u64> = BTreeMap::new();
    for value in table.values(column) {
        let mut days = days(&value.text);
        days.extend(spreadsheet_day(&value.text));
        if !days.is_empty() && !days.iter().any(is_in_time) {
            *others.entry(day_part(&value.text).to_owned()).or_default() += value.rows;
        }
    }
    let Some(example) = others.keys().next() else { return };
    let (rows, days) = (others.values().sum::<u64>(), others.keys().map(String::as_str));
    let text = msg!("ask-rows-other-date", rows, days = listed(days.clone()), voting_day = first.to_string());
    let skipped = skip_rows(table, column, &days.collect::<Vec<_>>().join(","));
    asker.doubt(
        Check::OtherDay,
        table.place_of(column, |cell| day_part(cell) == example),
        text,
        [skipped],
        Confirm { subject: "", meaning: msg!("choice-count-them") },
    );
}

/// Asks about ballot numbers whose pattern, digits aside, differs from that of over 80% of them.
fn check_numbers(table: &Table, column: usize, asker: &mut Asker) {
    let shape = |cell: &str| pattern(cell.as_bytes()).collect::<Vec<u8>>();
    let values = table.filled(column);
    let mut patterns: BTreeMap<Vec<u8>, u64> = BTreeMap::new();
    for value in &values {
        *patterns.entry(shape(&value.text)).or_default() += value.rows;
    }
    let all: u64 = patterns.values().sum();
    let has_tests = values.iter().any(|value| words::has(&value.text, "uncounted"));
    let is_usual = |(pattern, rows): &(&Vec<u8>, &u64)| {
        // 17 and 17.0 may be one ballot.
        patterns.contains_key(&[pattern, &b".0"[..]].concat())
            || 5 * **rows > 4 * all
            || (has_tests && !words::has(&String::from_utf8_lossy(pattern), "uncounted"))
    };
    let Some((usual, _)) = patterns.iter().find(is_usual) else { return };
    // The scan stops distinguishing patterns once there are very many, as with random identifiers.
    if patterns.len() >= MAX_PATTERNS {
        return;
    }
    let Some(odd) = values.iter().find(|value| shape(&value.text) != *usual) else {
        return;
    };
    let own = shape(&odd.text);
    let found = table.scan(|cells: &mut Vec<String>, record, _| {
        let cell = clean(record.get(column).unwrap_or_default());
        cells.extend((cells.len() <= 20 && shape(&cell) == own).then_some(cell));
    });
    let cells: Vec<String> = found.unwrap_or_default().concat();
    let example = values.iter().find(|value| shape(&value.text) == *usual).map_or("", |value| &value.text);
    let (rows, text) = (patterns[&own], odd.text.as_ref());
    let question = msg!("ask-odd-ballot-numbers", rows, text, example);
    let skipped = match cells.len() {
        ..=20 => skip_rows(table, column, &cells.join(",")),
        _ => Answer::advice(msg!("hint-remove-from-file")),
    };
    asker.doubt(
        Check::BallotOdd,
        table.place_of(column, |cell| shape(cell) == own),
        question,
        [skipped],
        Confirm { subject: text, meaning: msg!("choice-count-them") },
    );
}

/// Asks about voters who are not on the roll.
fn check_roll(table: &Table, roll: &BTreeSet<String>, asker: &mut Asker) {
    let columns = table.columns(Role::Voter);
    if columns.is_empty() {
        return;
    }
    let strangers = table.scan(|strangers: &mut Vec<(u64, String)>, record, line| {
        let cell = |column: usize| clean(record.get(column).unwrap_or_default());
        let cells: Vec<String> = columns.iter().map(|column| cell(*column)).collect();
        let is_listed = |voter: String| voter.is_empty() || roll.contains(&voter);
        let is_known = is_listed(form::voter(cells.iter().map(String::as_str)))
            || cells.iter().any(|cell| roll.contains(&form::voter([cell.as_str()].into_iter())));
        let is_skipped = || table.dropped.iter().any(|(column, cells)| cells.contains(&cell(*column)));
        strangers.extend((!is_known && !is_skipped()).then(|| (line, cells[0].clone())));
    });
    let strangers = strangers.unwrap_or_default().concat();
    let Some((line, _)) = strangers.first() else { return };
    let (rows, names) = (strangers.len(), strangers.iter().map(|(_, name)| name.as_str()));
    let text = msg!("ask-voters-off-roll", rows);
    let skipped = (rows <= 20)
        .then(|| Answer::new(names.map(|name| table.skip_option(columns[0], name)), msg!("choice-skip-rows")));
    asker.doubt(
        Check::VotersDiffer,
        table.head.at(*line),
        text,
        skipped,
        Confirm { subject: "roll", meaning: msg!("choice-count-them") },
    );
}

/// Asks if `--keep` must choose among a voter's ballots, and the rows are not in chronological order.
fn check_order(table: &Table, asker: &mut Asker) {
    if table.keeps_one && !table.is_ordered_by_time && table.has(Role::Voter) && table.is_oldest_first().is_none() {
        let text = msg!("ask-row-order");
        let advice = Answer::advice(msg!("hint-sort-by-time"));
        asker.doubt(
            Check::BallotRepeated,
            table.head.name.clone(),
            text,
            [advice],
            Confirm { subject: "order", meaning: msg!("choice-yes") },
        );
    }
}
