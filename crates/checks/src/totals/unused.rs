//! Checks the unused columns of a table that has a row for each choice.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use saylau_columns::words::{Word, year_of};
use saylau_draft::ask::common::correct_file;
use saylau_draft::ask::{Answer, Argument, Check, Ledger, Remark};
use saylau_draft::request::Request;
use saylau_draft::words::choices::{is_mostly_known, role};
use saylau_draft::words::figures::spells;
use saylau_draft::words::rounds::round_named;
use saylau_draft::words::{answer, has, has_any, has_digit, sanitized, sum};
use saylau_guess::propose::totals::TableReading;
use saylau_guess::state::MAX_TYPED_ROWS;
use saylau_reading::column::{Column, Kind};
use saylau_statement::compile::visible;
use saylau_statement::{Role, says_total};
use saylau_tally::message::say;

use super::papers::Paper;
use super::ways::figures_of_choices;

/// A number in words is looked for this far from the figure beside it.
const MAX_SLIP: u64 = 10_000;

pub(super) fn check(taken: &TableReading, papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    let (table, roles) = (taken.table, &taken.reading.roles);
    let is_typed = table.rows() <= MAX_TYPED_ROWS;
    let is_open = !(request.choices.describe_votes() || taken.is_chosen);
    let of_choices = LazyCell::new(|| figures_of_choices(taken));
    let all = table.columns.iter().zip(taken.roles().columns);
    for (column, (own, _)) in all.filter(|(column, _)| taken.open.is_unassigned(column.at)) {
        if is_typed && !matches!(own, Role::Choice | Role::Contest) {
            check_names(taken, column, ledger);
        }
        if own != Role::Beside {
            continue;
        }
        super::electorate::check_further_column(taken, column, ledger);
        check_against_all(taken, column, papers, request, ledger);
        if let [votes] = table.at(&roles.votes)[..] {
            if is_typed && column.kind == Kind::Text {
                check_words(taken, [votes, column], papers, ledger);
            }
            let decides = || {
                is_typed
                    && of_choices.iter().any(|own| own.at == column.at)
                    && (is_outdated(votes, column, request)
                        || (may_be_votes(column, votes)
                            && papers
                                .iter()
                                .any(|paper| paper.differs_with(taken, |figure| column.number(figure.row)))))
            };
            if is_open {
                check_other_count(taken, [votes, column], decides, ledger);
            }
        }
    }
}

/// Whether the `votes` are headed by an earlier year than the election's, and the `other` figures are not.
fn is_outdated(votes: &Column, other: &Column, request: &Request) -> bool {
    let is_past = |column: &Column| {
        year_of(&column.name).zip(request.day).is_some_and(|(year, day)| year < day.year().to_string())
    };
    is_past(votes) && !is_past(other) && !has(&other.name, "seats") && !Word::Share.is_in(&other.name)
}

/// Whether the figures of a `column` are about as many as the `votes`, and not headed as something else.
fn may_be_votes(column: &Column, votes: &Column) -> bool {
    let name = &column.name;
    // `Votes per seat` may have been taken for the votes.
    (column.whole() < 2 * votes.whole() || !is_mostly_known(&votes.name))
        && 5 * column.whole() > 4 * votes.whole()
        && !column.numbering
        && !Word::Share.is_in(name)
        && !says_total(&votes.name)
        && answer(name).is_none()
        && (!has_digit(name) || has_digit(&votes.name))
        && !has_any(name, &["of-person", "seats", "members", "present", "way", "remote", "proxy", "of-which"])
}

/// Warns of figures that differ from the votes, and are headed as a later count or would give another outcome.
fn check_other_count(
    taken: &TableReading,
    [votes, column]: [&Column; 2],
    decides: impl Fn() -> bool,
    ledger: &mut Ledger,
) {
    let name = &column.name;
    let is_later = |header: &str| Word::Late.is_in(header) || has(header, "again") || round_named(header) == Some(true);
    let differs = |row: usize| ![0, votes.number(row)].contains(&column.number(row));
    if column.kind == Kind::Figure
        && !is_later(&votes.name)
        && (0..taken.table.rows()).any(differs)
        && ((is_later(name) && 2 * column.whole() > votes.whole()) || decides())
    {
        let option = taken.open.column_option("votes", column.at);
        let text =
            say!("“{name}” may be a later count or round, and is not counted; to count it instead, add {option}");
        ledger.remark(Check::UncountedColumn, Remark::new(&text, [option]));
    }
}

/// Doubts a figure that is not what the `words` beside it say, where most others are. It is a question if they are
/// another number, which would change the outcome.
fn check_words(taken: &TableReading, [figures, words]: [&Column; 2], papers: &[Paper], ledger: &mut Ledger) {
    let TableReading { open, table, .. } = taken;
    let rows = (0..table.rows()).filter(|row| words.cells[*row] > 0 && figures.number(*row) > 0);
    let (same, others): (Vec<_>, Vec<_>) = rows.partition(|row| spells(words.text(*row), figures.number(*row)));
    let Some(&row) = others.first().filter(|_| same.len() > others.len()) else { return };
    let (place, figure, words) = (open.line_called(table.lines[row]), figures.number(row), words.text(row));
    let doubt = sanitized(&say!("in {place}, {figure} is counted, and the words beside it say “{words}”"));
    let said = (figure.saturating_sub(MAX_SLIP)..figure.saturating_add(MAX_SLIP)).find(|said| spells(words, *said));
    let decides = |said: u64| {
        papers.iter().any(|paper| {
            paper.law.request.is_unreconciled()
                && paper.differs_with(taken, |own| if own.row == row { said } else { own.votes })
        })
    };
    ledger.doubt(Check::FigureInWords, &open.called(), doubt, said.is_some_and(decides), [correct_file()]);
}

/// Doubts votes against all that have a column, where the candidates have rows.
fn check_against_all(taken: &TableReading, column: &Column, papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    let is_against = |name: &str| role(name) == Some("against-all");
    let have_rows = || Paper::of_table(papers, taken).all(|paper| paper.names.iter().any(|name| is_against(name)));
    if !is_against(&column.name) || column.name.contains('%') || column.whole() == 0 || have_rows() {
        return;
    }
    let decides = |paper: &Paper| {
        let places = paper.places_of(taken);
        let votes = places.filter_map(|place| place.figures.iter().map(|figure| column.number(figure.row)).max());
        paper.depends_on_invalid(sum(votes))
    };
    let doubt = say!("the votes under “{}” are not counted", visible(&column.name));
    let advice = Answer::advice(say!("Give them a row of their own below the candidates of each place."));
    let decides = request.is_unreconciled() && Paper::of_table(papers, taken).any(decides);
    ledger.doubt(Check::UncountedColumn, &taken.open.called(), doubt, decides, [advice]);
}

/// Asks about a further column with the same names in another order: the figures after it belong to those.
fn check_names(taken: &TableReading, column: &Column, ledger: &mut Ledger) {
    let (table, roles) = (taken.table, &taken.reading.roles);
    let [names] = table.at(&roles.choices)[..] else { return };
    let all = |column: &Column| (0..table.rows()).map(|row| column.text(row).to_owned()).collect::<BTreeSet<_>>();
    let is_between = roles.votes.iter().any(|at| *at < column.at) && roles.votes.iter().any(|at| *at > column.at);
    if is_between && all(names) == all(column) && (0..table.rows()).any(|row| names.text(row) != column.text(row)) {
        let question = say!("Column {} has the names in another order. Whose are the votes after it?", column.at + 1);
        let advice = say!("Give each candidate one row, with all of their votes.");
        let unused = Answer::new([Argument::column("none", column.at + 1)], say!("only “{}” counts", names.name));
        ledger.ask(Check::WhoseVotes, &taken.open.called(), question, [Answer::advice(advice), unused]);
    }
}
