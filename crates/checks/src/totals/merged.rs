//! Finds labels that may name several votes, in a table that is counted as one.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::ask::common::{add_parts, each_sheet_alone, may_name_votes};
use saylau_draft::ask::{Argument, Check, Doubt, Ledger, Sign};
use saylau_draft::request::filters::filter_option;
use saylau_draft::request::{DraftKind, Request, RowFilter};
use saylau_draft::words::choices::{has_yes, role};
use saylau_draft::words::votes::{heads_units, is_way_of_voting, names_place};
use saylau_draft::words::{has, has_digit, header_role, is_all, is_named, quoted_names, range};
use saylau_guess::open::cut;
use saylau_guess::propose::totals::TableReading;
use saylau_guess::state::MAX_CATEGORIES;
use saylau_guess::state::areas::is_added;
use saylau_reading::column::{Column, Kind};
use saylau_reading::parties::is_party;
use saylau_statement::Role;
use saylau_tally::message::say;

use super::papers::{Figure, Paper};
use crate::column::is_harmless;

pub(super) fn check(taken: &TableReading, papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    let ([paper], kind) = (papers, request.choices.kind) else { return };
    let is_paper_stated = request.hints.candidates.is_some();
    if !(kind == DraftKind::Custom || kind.in_constituencies()) || taken.reading.facts.ballots || is_paper_stated {
        return;
    }
    if taken.is_wide() {
        check_upper_header(taken, request, ledger);
    } else {
        check_columns(taken, paper, kind, ledger);
        check_headings(taken, paper, request, ledger);
    }
}

/// Warns of a column before the names that is not used, or is taken for the places.
fn check_columns(taken: &TableReading, paper: &Paper, kind: DraftKind, ledger: &mut Ledger) {
    let TableReading { open, table, reading, .. } = taken;
    let (names, is_question) =
        (reading.roles.choices.first().map_or(0, |at| *at), has_yes(paper.names.iter().copied()));
    for (column, (role, _)) in table.columns[..names].iter().zip(taken.roles().columns) {
        let labels = || column.texts[1..].iter().map(AsRef::as_ref);
        let is_open = open.is_unassigned(column.at)
            && !is_added(table, column.at)
            && (2..=MAX_CATEGORIES.min(table.rows() / 2)).contains(&column.distinct)
            && header_role(&column.name).is_none_or(|role| matches!(role, Role::Contest | Role::Choice))
            && !heads_units(&column.name)
            && !is_harmless(&open.headers, column.at, labels());
        let above = LazyCell::new(|| labels_above(column));
        let may_have_titles = || match role {
            Role::Beside if !share_names(taken, paper, |row| above[row]) => heads_lists(column),
            // The same candidates under several numbers stand at several places.
            Role::Beside => {
                kind == DraftKind::Custom && (is_question || column.kind != Kind::Figure) && repeats_names(taken, paper)
            }
            _ if !role.is_place() || kind != DraftKind::Custom => false,
            // Motions without a number have a warning of their own.
            _ if is_question => labels().all(|label| has_digit(label) && !names_place(label)),
            _ => is_all(&column.name, "post"),
        };
        if is_open && may_have_titles() {
            let role = if kind == DraftKind::Custom { Role::Contest } else { Role::Constituency };
            ledger.remark(Check::VotesAddedUp, may_name_votes(&column.name, column.at, role));
        }
    }
}

/// Doubts headings between the candidates that the reading passes over.
fn check_headings(
    taken @ TableReading { open, table, .. }: &TableReading,
    paper: &Paper,
    request: &Request,
    ledger: &mut Ledger,
) {
    // `--column none=title` leaves that column without its name.
    let has_titles = table.title_column().is_some() || open.headers.last().is_some_and(|header| header == "title");
    let is_open = !(has_titles || table.turned || open.is_cut_out() || request.choices.names_sheets());
    let ([file], true) = (&open.files[..], is_open) else { return };
    let sections = cut::tables(file).filter(|tables| cut::are_sections(tables)).unwrap_or_default();
    let sections: Vec<_> = sections.iter().filter_map(|file| file.cut.as_ref()).filter(|own| own.is_titled).collect();
    let section = |row: usize| sections.iter().rposition(|own| own.line <= table.lines[row]);
    let used: BTreeSet<usize> = figures(taken, paper).filter_map(|figure| section(figure.row)).collect();
    let titles = || used.iter().map(|at| sections[*at].title.as_str());
    let is_part = |title: &str| {
        has(title, "continued")
            || is_named(title, "page")
            || role(title).is_some()
            || request.filters.iter().any(|filter| filter.value == title)
    };
    if used.len() < 2 || titles().any(is_part) {
        return;
    }
    let (names, are_shared) = (quoted_names(titles()), share_names(taken, paper, section));
    let is_by_law = request.choices.kind != DraftKind::Custom;
    if !are_shared || !(is_by_law || titles().any(|title| names_place(title) || is_way_of_voting(title))) {
        let skips =
            titles().map(|title| filter_option(&open.headers, taken.reading.roles.choices[0], title, RowFilter::skip));
        // The ballot paper of a constituency has no headings.
        let sign = Sign::Tables.provided(is_by_law);
        ledger.report(&open.called(), Doubt::added_up(&names, sign, Some(add_parts(skips)), [each_sheet_alone()]));
    }
}

/// Warns of headings that each stand above several of the counted columns, and name no party.
fn check_upper_header(
    taken @ TableReading { table, reading, .. }: &TableReading,
    request: &Request,
    ledger: &mut Ledger,
) {
    let counted = table.at(&reading.roles.choices);
    let groups: Vec<&[&Column]> = counted.chunk_by(|one, next| one.above == next.above).collect();
    let is_headed = |group: &&[&Column]| group.len() > 1 && !group[0].above.is_empty() && !is_party(&group[0].above);
    let are_rivals = taken.contests().all(|contest| contest.options.len() == counted.len());
    if groups.len() > 1
        && groups.iter().all(is_headed)
        && are_rivals
        && !(table.grouped || request.choices.describe_votes())
    {
        let names = quoted_names(groups.iter().map(|group| group[0].above.as_str()));
        let option = Argument::column("option", range(&groups[0].iter().map(|column| column.at).collect::<Vec<_>>()));
        let text = say!(
            "the columns below {names} count as one vote; if each heads a vote of its own, {option} counts the first"
        );
        ledger.suggest(Check::VotesAddedUp, &text, option);
    }
}

/// The figures that one table gives a ballot paper.
fn figures<'p>(taken: &'p TableReading, paper: &'p Paper) -> impl Iterator<Item = &'p Figure> {
    paper.places.iter().filter(|place| std::ptr::eq(place.taken.table, taken.table)).flat_map(|place| &place.figures)
}

/// Whether a name has figures in two parts of the table; `part` gives that of a row.
fn share_names<P: PartialEq + Copy>(taken: &TableReading, paper: &Paper, part: impl Fn(usize) -> P) -> bool {
    let mut homes = BTreeMap::new();
    figures(taken, paper).filter(|figure| role(paper.names[figure.name]) != Some("against-all")).any(|figure| {
        let own = part(figure.row);
        *homes.entry(figure.name).or_insert(own) != own
    })
}

/// Whether one place has a name in several rows.
fn repeats_names(taken: &TableReading, paper: &Paper) -> bool {
    paper.places.iter().filter(|place| std::ptr::eq(place.taken.table, taken.table)).any(|place| {
        let mut seen = BTreeSet::new();
        !place.figures.iter().all(|figure| seen.insert(figure.name))
    })
}

/// For each row, the code of its label or else of the nearest one above it.
fn labels_above(column: &Column) -> Vec<u32> {
    column.cells.chunk_by(|_, next| *next == 0).flat_map(|rows| rows.iter().map(|_| rows[0])).collect()
}

/// Whether each label heads one run of several rows.
fn heads_lists(column: &Column) -> bool {
    let runs = || column.cells.chunk_by(|one, next| *next == 0 || one == next);
    runs().count() == column.distinct && runs().all(|rows| rows[0] > 0 && rows.len() > 1)
}
