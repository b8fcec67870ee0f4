//! The plain readings that a question offers beside those of the guesser, so that no doubtful one stands alone.

use std::collections::BTreeSet;

use saylau_columns::column::is_mark;
use saylau_draft::ask::common::{correct_file, count_only, leave_out, weighted_voters};
use saylau_draft::ask::{Answer, Argument};
use saylau_draft::request::{DraftChoices, DraftKind, RowFilter};
use saylau_draft::words::choices::{
    abstains, are_people, has_capitals, is_personal_name, is_protocol_line, names_station, role,
};
use saylau_draft::words::figures::could_weigh;
use saylau_draft::words::votes::{are_parts_of_vote, office};
use saylau_draft::words::{answer, has, has_any, is_marked, range, suggested_role, whole_number};
use saylau_guess::propose::sample::cells::is_answer;
use saylau_guess::propose::totals::columns::unnumbered_total;
use saylau_guess::propose::totals::weights::WeightedVoters;
use saylau_guess::state::OpenTable;
use saylau_guess::state::areas::is_added;
use saylau_guess::state::columns::{column_word, position};
use saylau_guess::state::rows::{cells, values};
use saylau_reading::Reading;
use saylau_reading::column::{Column, Columns, Figure, Kind};
use saylau_reading::words::{Account, Header, is_name};
use saylau_statement::compile::visible;
use saylau_statement::{DraftRule, Role};
use saylau_tally::count::Account::OnList;
use saylau_tally::message::say;

/// The most columns or sheets that are offered as the votes.
const MAX_OFFERED: usize = 6;

/// The answers that name columns, where the readings that are `offered` may all be wrong.
pub(super) fn beside(open: &OpenTable, offered: &[(usize, Reading)], choices: &DraftChoices) -> Vec<Answer> {
    let offered: Vec<&Reading> = offered.iter().map(|(_, reading)| reading).collect();
    if !choices.decides() || open.given.iter().any(|given| given.role != Role::Beside) || open.is_rearranged {
        return each_column_alone(open, &offered);
    } else if open.table.turned {
        return each_place_alone(open);
    }
    let mut answers = WeightedVoters::find(open, choices).map(|voters| voters.answers(choices)).unwrap_or_default();
    if answers.is_empty() {
        answers.extend(weighted_ballots(open, choices));
    }
    answers.extend(all_votes(open, &offered));
    answers.extend(candidates_in_rows(open, &offered).unwrap_or_else(|| each_column_alone(open, &offered)));
    answers.extend(without_odd_choice(open, &offered, choices));
    answers.extend(choices_in_rows(open, &offered));
    answers.extend(with_named_place(open, &offered));
    match marks_in_columns(open) {
        Some(marks) => answers.push(marks),
        None => answers.extend(ballots_in_rows(open, &offered, choices)),
    }
    answers
}

/// Where the places make more than their total, the answers that leave out a place with just the difference.
pub(super) fn for_false_total(open: &OpenTable, offered: &[(usize, Reading)]) -> Vec<Answer> {
    let Some((misfit, roles)) = offered.first().and_then(|(_, own)| Some((own.misfit.as_ref()?, &own.roles))) else {
        return Vec::new();
    };
    let table = &open.table;
    let (names, figures) = (table.at(&roles.choices), table.at(&roles.votes));
    let votes = |row: usize| match names[..] {
        [name] if !figures.is_empty() => (name.name_of(row) == misfit.choice).then(|| figures.sum_in(row)),
        _ => names.iter().find(|column| column.name == misfit.choice).map(|column| column.number(row)),
    };
    let rows =
        (0..table.rows()).filter(|row| misfit.made > misfit.said && votes(*row) == Some(misfit.made - misfit.said));
    let skip = |row: usize| {
        let is_own = |column: &&Column| {
            let filter = RowFilter::skip("", column.text(row));
            let alike = (0..table.rows()).filter(|other| filter.fits(column.text(*other)) && votes(*other).is_some());
            column.cells[row] > 0 && alike.count() == 1
        };
        let labels = table.at(&roles.places).into_iter().rfind(is_own)?;
        let option = open.skip_option(labels.at, labels.text(row));
        Some(Answer::new([option], say!("leave it out")))
    };
    rows.take(MAX_OFFERED).filter_map(skip).chain([correct_file()]).collect()
}

/// The answers that leave out one of a table's files, if they are few.
pub(super) fn without_each_file(OpenTable { table, files, .. }: &OpenTable) -> Vec<Answer> {
    let names = table.file_column().filter(|_| files.len() <= MAX_OFFERED);
    names.into_iter().flat_map(|names| &names.texts[1..]).map(|name| leave_out("file", name)).collect()
}

/// The answers that count one of the `others` sheets with figures or recurring choices in place of the first.
pub(super) fn other_sheets(others: &[OpenTable]) -> Vec<Answer> {
    let may_have_votes =
        |column: &Column| column.kind == Kind::Figure || (2..=column.filled / 2).contains(&column.distinct);
    let sheets = others
        .iter()
        .filter(|open| open.table.columns.iter().any(may_have_votes))
        .filter_map(|open| open.files[0].sheet())
        .take(MAX_OFFERED);
    sheets.map(|sheet| count_only("sheet", sheet)).collect()
}

/// Where the first reading adds up two columns of votes, the answers that count one alone, unless those are `offered`.
fn each_column_alone(open: &OpenTable, offered: &[&Reading]) -> Vec<Answer> {
    let Some((&[choice], votes @ [_, _])) =
        offered.first().map(|reading| (&reading.roles.choices[..], &reading.roles.votes[..]))
    else {
        return Vec::new();
    };
    let others = votes.iter().filter(|at| offered.iter().all(|reading| reading.roles.votes != [**at]));
    others.map(|at| votes_in(open, choice, &[*at], &[])).collect()
}

/// Where each column is taken for a place and none is named like one, the answers that count one alone.
fn each_place_alone(OpenTable { table, .. }: &OpenTable) -> Vec<Answer> {
    let labels = table.of_kind(Kind::Text).find(|column| column.filled == table.rows());
    let Some((names, labels)) = table.head_line.zip(labels) else { return Vec::new() };
    if table.rows() > MAX_OFFERED || labels.texts.iter().any(|label| names_station(label)) {
        return Vec::new();
    }
    let answer = |(row, line): (usize, &u64)| {
        let options = [Argument::column("choice", names), Argument::column("votes", format_args!("{line}-{line}"))];
        Answer::new(options, say!("only “{}” counts", visible(labels.text(row))))
    };
    let has_votes = |(row, _): &(usize, &u64)| {
        table.columns.iter().all(|column| column.kind != Kind::Figure || column.figure(*row) != Figure::Odd)
    };
    table.lines.iter().enumerate().filter(has_votes).map(answer).collect()
}

/// Where the first column of texts has each name once in a file, the answers that count its votes in one column or in all, unless
/// they are `offered`.
fn candidates_in_rows(open: &OpenTable, offered: &[&Reading]) -> Option<Vec<Answer>> {
    let columns = &open.table.columns;
    let is_own = |column: &&Column| !is_added(&open.table, column.at);
    let has_each_once =
        |column: &&Column| column.kind == Kind::Text && column.distinct * open.files.len() >= column.filled;
    let people = columns.iter().filter(is_own).find(has_each_once);
    // In a column that is nearly empty, any texts may differ.
    let people = people.filter(|column| 4 * column.filled > open.table.rows())?;
    let numeric = those(open, |column| column.kind == Kind::Figure);
    let is_only = |column: &Column| numeric == [column.at];
    let has_figures = |column: &&Column| {
        (matches!(column.account, None | Some(Account::Total | Account::Other)) || is_only(column))
            && !has(&column.name, "other-day")
            && 2 * column.texts.iter().filter(|cell| whole_number(cell).is_some()).count() >= column.texts.len()
    };
    let figures: Vec<&Column> = columns
        .iter()
        .filter(|column| column.at > people.at || (is_only(column) && !column.numbering))
        .filter(has_figures)
        .collect();
    let has_places_in_rows =
        !matches!(people.header, None | Some(Header::Choice | Header::Party | Header::List | Header::Votes))
            || columns[..people.at].iter().any(|column| column.header == Some(Header::Place))
            || (people.header.is_none() && figures.iter().any(|column| is_personal_name(&column.name)));
    let has_answers = [true, false].into_iter().all(|side| people.texts.iter().any(|text| answer(text) == Some(side)));
    let is_station = |column: &&Column| names_station(&column.name) || column.name.starts_with('№');
    if has_places_in_rows && !has_answers && !figures.iter().any(is_station) {
        return None;
    }
    let parts = figures.iter().skip_while(|column| column.account == Some(Account::Other));
    let parts: Vec<usize> = parts.take_while(|column| column.account.is_none()).map(|column| column.at).collect();
    let alone = figures.iter().rev().filter(|column| !is_station(column)).take(MAX_OFFERED);
    // One figure may be the total of the others, or else the first may describe the candidate.
    let odd = unnumbered_total(&open.table.at(&parts)).map(|total| total.at).or(parts.first().copied());
    let others: Vec<usize> = parts.iter().copied().filter(|at| Some(*at) != odd).collect();
    let sums = [&others[..], &parts].into_iter().filter(|parts| parts.len() > 1);
    let mut all: Vec<Vec<usize>> = alone.map(|column| vec![column.at]).chain(sums.map(<[usize]>::to_vec)).collect();
    all.retain(|votes| offered.iter().all(|one| one.roles.choices != [people.at] || one.roles.votes != *votes));
    let answer = |votes: &Vec<usize>| {
        let describes = |column: &&Column| {
            let is_beside_sum =
                votes.len() > 1 && column.kind == Kind::Figure && (column.at < votes[0] || Some(column.at) == odd);
            column.at > people.at
                && is_own(column)
                && !votes.contains(&column.at)
                && (is_beside_sum || column.header.is_some_and(|is| is != Header::Votes))
        };
        votes_in(open, people.at, votes, &those(open, describes))
    };
    Some(all.iter().rev().map(answer).collect())
}

/// Where the same choices or lines of a protocol recur for each place, the answer that the figures beside them are theirs.
fn choices_in_rows(open: &OpenTable, offered: &[&Reading]) -> Option<Answer> {
    let table = &open.table;
    let has_lines = |labels: &Column| {
        offered.is_empty() && labels.texts.iter().filter(|label| is_protocol_line(label)).nth(1).is_some()
    };
    let stand_once_in_each = |labels: &Column, places: &Column| {
        let pairs: BTreeSet<_> = (0..table.rows()).map(|row| (places.name_code(row), labels.name_code(row))).collect();
        labels.kind == Kind::Text
            && labels.distinct > 1
            && places.distinct < places.filled
            && pairs.len() == table.rows()
    };
    let has_choices = |labels: &Column| {
        labels.at + 2 == table.columns.len()
            && table.columns[..labels.at].last().is_some_and(|places| stand_once_in_each(labels, places))
    };
    let recur = |labels: &Column| labels.distinct < labels.filled && (has_lines(labels) || has_choices(labels));
    let pair = table.columns.windows(2).find(|pair| pair[1].kind == Kind::Figure && recur(&pair[0]))?;
    let (choice, votes) = (pair[0].at, [pair[1].at]);
    offered
        .iter()
        .all(|one| one.roles.choices != [choice] || one.roles.votes != votes)
        .then(|| votes_in(open, choice, &votes, &[]))
}

/// The answers that leave out one of the columns that every `offered` reading takes for a choice, if it is no name among
/// names, or alone has more votes than there are ballots. The largest may count the voters.
fn without_odd_choice(open: &OpenTable, offered: &[&Reading], choices: &DraftChoices) -> Vec<Answer> {
    let is_choice = |column: &&Column| {
        let has_it = |Reading { roles, facts, .. }: &&Reading| {
            roles.votes.is_empty() && !facts.ballots && roles.choices.contains(&column.at)
        };
        !offered.is_empty() && offered.iter().all(has_it)
    };
    let all = || open.table.columns.iter().filter(is_choice);
    let are_full = all().filter(|column| is_personal_name(&column.name)).count() > 1;
    let is_name = |Column { name, .. }: &Column| {
        let is_usual =
            if are_full { is_personal_name(name) } else { has_capitals(name) && name.contains(char::is_uppercase) };
        role(name).is_some() || if choices.answers() { abstains(name) } else { is_usual }
    };
    let has_names = all().filter(|column| is_name(column)).count() > 1;
    let ballots = open.table.counting(Account::Ballots).map(Column::whole).max().unwrap_or(u128::MAX);
    let is_excessive = |column: &Column| column.whole() > ballots;
    // If several exceed the ballots, it is those that are misread.
    let has_one_excess = all().filter(|column| is_excessive(column)).count() == 1;
    let is_odd = |column: &&Column| (has_names && !is_name(column)) || (has_one_excess && is_excessive(column));
    let odd = all().filter(is_odd).take(MAX_OFFERED);
    let unused = |column: &Column| say!("“{header}” is not used", header = visible(&open.headers[column.at]));
    let largest = all().map(Column::whole).max();
    let answers = |column: &Column| {
        let voters = Argument::column(Role::Account(OnList).option(), position(open, column.at));
        let counts_voters = Some(column.whole()) == largest && open.table.counting(Account::Electors).next().is_none();
        let voters = counts_voters.then(|| Answer::new([voters], say!("all who may vote")));
        voters.into_iter().chain([Answer::new(none(open, &[column.at]), unused(column))])
    };
    odd.flat_map(answers).collect()
}

/// Where the only reading takes figures under a name for the numbers of stations, the answer that they are votes too.
fn with_named_place(open: &OpenTable, offered: &[&Reading]) -> Option<Answer> {
    let [Reading { roles, facts, .. }] = offered else { return None };
    let [place] = open.table.at(&roles.places)[..] else { return None };
    let is_unknown = place.header.is_none() && suggested_role(&place.name).is_none();
    let is_name = is_unknown && place.name.starts_with(char::is_uppercase) && is_name(&place.name);
    (roles.votes.is_empty() && !facts.ballots && place.kind == Kind::Figure && is_name).then(|| {
        let all = those(open, |column| column.at == place.at || roles.choices.contains(&column.at));
        Answer::new([Argument::column("option", range(&all))], say!("“{}” is a candidate too", visible(&place.name)))
    })
}

/// Where the same few names or codes recur beside figures that nothing calls votes, the answers that each row is a ballot.
fn ballots_in_rows(open: &OpenTable, offered: &[&Reading], choices: &DraftChoices) -> Vec<Answer> {
    if open.table.of_kind(Kind::Figure).any(|column| column.header == Some(Header::Votes)) {
        return Vec::new();
    }
    let is_vote = |column: &Column| {
        let people = values(column).into_iter().filter(|(text, _)| is_personal_name(text)).map(|(_, rows)| rows);
        suggested_role(&column.name) == Some(Role::Choice)
            || has(&column.name, "elects")
            || 2 * people.sum::<u64>() > column.filled as u64
    };
    let recurs = |column: &Column| {
        (2..column.filled).contains(&column.distinct)
            && !offered.iter().any(|reading| reading.facts.ballots && reading.roles.choices.contains(&column.at))
    };
    let is_open_figure = |column: &Column| column.kind == Kind::Figure && column.header.is_none();
    let mut votes = those(open, |column| column.kind == Kind::Text && recurs(column) && is_vote(column));
    if offered.is_empty() && votes.is_empty() {
        votes = those(open, |column| is_open_figure(column) && recurs(column) && 2 * column.distinct < column.filled);
    }
    let each = if choices.votes_each > Some(1) { votes.len().max(1) } else { 1 };
    let answer = |votes: &[usize]| {
        as_ballots(open, "choice", votes, &those(open, |column| is_open_figure(column) && !votes.contains(&column.at)))
    };
    let offices = those(open, |column| column.kind == Kind::Text && office(&column.name).is_some());
    let parts = those(open, |column| column.kind == Kind::Text && column.filled < open.table.rows());
    let are_parts =
        parts.len() > 1 && are_parts_of_vote(&parts.iter().map(|at| open.headers[*at].clone()).collect::<Vec<_>>());
    let all = (offices.len() > 1 && each == 1).then_some(&offices[..]).or(are_parts.then_some(&parts[..]));
    all.into_iter().chain(votes.chunks(each).take(MAX_OFFERED)).map(answer).collect()
}

/// Where each `offered` reading has the ballots of another column, the answer that all of these count.
fn all_votes(open: &OpenTable, offered: &[&Reading]) -> Option<Answer> {
    let is_vote = |column: &&Column| {
        column.kind == Kind::Text && offered.iter().any(|one| one.facts.ballots && one.roles.choices == [column.at])
    };
    let votes = Some(those(open, is_vote)).filter(|votes| votes.len() > 1)?;
    Some(Answer::new([Argument::column("choice", range(&votes))], say!("each of these is a vote of its own")))
}

/// Where a society's rows have answers, recurring people or marks beside numbers, the answers that those weigh the ballots.
fn weighted_ballots(open: &OpenTable, choices: &DraftChoices) -> Vec<Answer> {
    let is_choice = |text: &str| if choices.answers() { is_answer(text) } else { is_personal_name(text) };
    let votes = those(open, |column| {
        let chosen: u64 = values(column).into_iter().filter(|(text, _)| is_choice(text)).map(|(_, rows)| rows).sum();
        2 * column.distinct <= column.filled && 2 * chosen > open.table.rows() as u64
    });
    let has_marks = |column: &&Column| {
        let marks: Option<Vec<bool>> = cells(column).into_iter().map(is_marked).collect();
        is_choice(&column.name) && marks.is_some_and(|marks| marks.contains(&true))
    };
    let marks = Some(those(open, has_marks)).filter(|marks| marks.len() > 1);
    let (role, votes) = marks.map_or(("choice", votes), |marks| ("option", marks));
    // Beside a single column of choices, votes are the figures of a table of totals.
    let may_weigh = |column: &&Column| {
        choices.kind == DraftKind::Custom
            && !(votes.is_empty() || votes.contains(&column.at) || column.numbering)
            && (votes.len() > 1 || column.header != Some(Header::Votes))
            && could_weigh(&column.name, &cells(column))
    };
    let answer = |at: &usize| {
        let mut answer = weighted_voters(None, (*at, &open.headers[*at]), &[], false);
        answer.arguments.insert(0, Argument::column(role, positions(open, &votes)));
        answer
    };
    those(open, may_weigh).iter().take(MAX_OFFERED).map(answer).collect()
}

/// Where crosses, or their own names, stand under several names beside numbers such as those of flats, the answer that
/// each row is a ballot.
fn marks_in_columns(open: &OpenTable) -> Option<Answer> {
    let marks = those(open, |column| {
        column.kind == Kind::Text
            && column.texts[1..].iter().all(|text| is_mark(text) || column.name.ends_with(&**text))
    });
    let figures = those(open, |column| column.kind == Kind::Figure);
    let mut answer = (marks.len() > 1 && !figures.is_empty()).then(|| as_ballots(open, "option", &marks, &figures))?;
    // Under an unknown header, the names of the voters would pass for those of places.
    let has_people = |column: &&Column| {
        column.kind == Kind::Text
            && column.header.is_none()
            && column.at < marks[0]
            && suggested_role(&column.name).is_none()
            && !has_any(&column.name, &["voter", "attendee", "person"])
            && are_people(&cells(column))
    };
    answer.arguments.extend(those(open, has_people).first().map(|at| Argument::column("voter", at + 1)));
    Some(answer)
}

fn as_ballots(open: &OpenTable, role: &str, votes: &[usize], unused: &[usize]) -> Answer {
    let meaning = match votes {
        [only] => say!("each row is a ballot, with its choice under “{}”", visible(&open.headers[*only])),
        _ => say!("each row is read as a ballot"),
    };
    Answer::new([Argument::column(role, positions(open, votes))].into_iter().chain(none(open, unused)), meaning)
}

fn votes_in(open: &OpenTable, choice: usize, votes: &[usize], unused: &[usize]) -> Answer {
    let (columns, meaning) = if let [only] = *votes {
        let header = Some(visible(&open.headers[only])).filter(|header| !header.is_empty());
        (column_word(open, only), say!("only “{}” counts", header.unwrap_or_else(|| format!("column {}", only + 1))))
    } else {
        (range(votes), say!("each row is a candidate, and these columns are added up"))
    };
    let options = [open.column_option("choice", choice), Argument::column("votes", columns)];
    Answer::new(options.into_iter().chain(none(open, unused)), meaning)
}

fn none(open: &OpenTable, unused: &[usize]) -> Option<Argument> {
    (!unused.is_empty()).then(|| Argument::column("none", positions(open, unused)))
}

fn positions(open: &OpenTable, columns: &[usize]) -> String {
    if let [only] = columns { position(open, *only) } else { range(columns) }
}

/// The indices of the columns that fit.
fn those(open: &OpenTable, fits: impl Fn(&&Column) -> bool) -> Vec<usize> {
    open.table.columns.iter().filter(fits).map(|column| column.at).collect()
}

/// The answer that gives a voter as many votes as there are seats, if that is still open.
pub(super) fn vote_for_each_seat(choices: &DraftChoices) -> Option<Answer> {
    let is_open = choices.rule == Some(DraftRule::Plurality) && choices.votes_each.is_none();
    let seats = choices.seats.filter(|seats| is_open && *seats > 1)?;
    Some(Answer::new([Argument::new("votes-each", seats)], say!("if a voter has a vote for each seat")))
}
