//! Checks that the ways of voting, or their total, do not each elect somebody, and that each is counted once.

use std::collections::BTreeSet;

use saylau_draft::ask::common::{correct_file, keep_apart};
use saylau_draft::ask::{Answer, Argument, Check, Ledger, Remark, Sign};
use saylau_draft::request::{DraftKind, Request};
use saylau_draft::words::votes::heads_way;
use saylau_draft::words::{has, has_any, has_digit, is_all, quoted_names, range, sanitized, suggested_role, sum};
use saylau_guess::propose::totals::TableReading;
use saylau_guess::state::MAX_TYPED_ROWS;
use saylau_reading::column::{Column, Columns, Groups, Kind};
use saylau_reading::tolerance::Tolerance;
use saylau_reading::words;
use saylau_statement::compile::visible;
use saylau_statement::{Role, says_total};
use saylau_tally::message::say;

use super::papers::Paper;

/// Two counts of the same ballots differ by at most one vote in this many.
const MISCOUNTED_ONE_IN: u64 = 10;

/// Asks about such headings where the same candidates stand under each. They are added up only if all figures fit.
pub(super) fn check(taken @ TableReading { open, table, reading, .. }: &TableReading, ledger: &mut Ledger) {
    if !table.grouped || !taken.are_side_by_side || taken.is_chosen {
        return;
    }
    let counted = table.at(&reading.roles.choices);
    let (totals, parts): (Vec<&Column>, Vec<_>) = counted.iter().partition(|column| says_total(&column.above));
    let slip = |total: &&Column| {
        let own: Vec<_> = parts.iter().filter(|part| part.name == total.name).collect();
        let made = |row| own.iter().map(|part| u128::from(part.number(row))).sum::<u128>();
        let row = (0..table.rows()).find(|row| own.len() > 1 && made(*row) != total.number(*row).into())?;
        let (name, said, made) = (&total.name, total.number(row), made(row));
        let question = say!("The total of “{name}” is {said}, and its parts add up to {made}. Which is right?");
        Some((open.line_called(table.lines[row]), sanitized(&question)))
    };
    if let Some((line, question)) = totals.iter().find_map(slip) {
        let columns: Vec<usize> = totals.iter().map(|total| total.at).collect();
        let only = Answer::new(
            [Argument::column("option", range(&columns))],
            say!("only “{}” counts", visible(&totals[0].above)),
        );
        ledger.ask(Check::TotalDiffers, &visible(&line), question, [correct_file(), only]);
    } else if parts.iter().any(|part| is_all(&part.above, "manner")) {
        let question = Sign::Tables.question(&quoted_names(taken.contests().map(|contest| contest.title.as_str())));
        let advice = say!("Give the table one header row, with one column for all the votes of each candidate.");
        let apart = keep_apart([Argument::new("reading", 1)]);
        ledger.ask(Check::VoteSplit, &open.called(), question, [Answer::advice(advice), apart]);
    }
}

/// Doubts the proposed columns of votes where a way of voting is left out, is counted alone, or is a part of another.
pub(super) fn check_columns(taken: &TableReading, papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    let (table, roles) = (taken.table, &taken.reading.roles);
    let counted = table.at(&roles.votes);
    if counted.is_empty() || taken.is_chosen || table.turned || request.choices.describe_votes() {
        return;
    }
    let options = |votes: &[&Column]| {
        let votes = Vec::from_iter(votes.iter().map(|own| own.at).collect::<BTreeSet<_>>());
        [Argument::column("choice", range(&roles.choices)), Argument::column("votes", range(&votes))]
    };
    let names = |columns: &[&Column]| quoted_names(columns.iter().map(|own| own.name.as_str()));
    let mut ask = |other: &[&Column]| {
        let ways = [other, &counted].map(|votes| Answer::new(options(votes), names(votes)));
        ledger.ask(Check::VotesColumn, &taken.open.called(), say!("Which columns hold the votes?"), ways);
    };
    let is_part =
        |own: &&Column| own.name.match_indices(' ').take(3).any(|(at, _)| is_all(&own.name[..at], "of-which"));
    let (parts, wholes): (Vec<&Column>, Vec<&Column>) = counted.iter().copied().partition(is_part);
    if !parts.is_empty() && !is_part(&counted[0]) {
        return ask(&wholes);
    }
    let is_way = |own: &Column| is_remote(own) || heads_way(&own.name) || words::is_way(&own.name);
    let are_remote = counted.iter().all(|own| is_remote(own)) && !table.columns.iter().any(|own| says_total(&own.name));
    // A society has its own words for further votes, such as `Zoom` or `Late`, and so may whoever counts by ways of voting.
    let has_own_words = (request.choices.kind == DraftKind::Custom || are_remote) && table.rows() <= MAX_TYPED_ROWS;
    if !has_own_words && !table.columns.iter().any(|own| is_way(own) || is_all(&own.name, "supplementary")) {
        return;
    }
    let others = figures_of_choices(taken);
    let all_rows = |fits: &dyn Fn(usize) -> bool| (0..table.rows()).all(fits);
    let adds_up = |parts: &[&Column]| all_rows(&|row| parts.sum_in(row) == counted.sum_in(row));
    let is_named_within =
        |own: &Column| counted.iter().any(|whole| whole.name.to_lowercase().contains(&own.name.to_lowercase()));
    let those = |fits: &dyn Fn(&Column) -> bool| {
        others.iter().copied().filter(|own| fits(own) && !is_part(own) && !is_named_within(own)).collect::<Vec<_>>()
    };
    let ways =
        those(&|own| is_way(own) || (are_remote && (has(&own.name, "attending") || is_all(&own.name, "members"))));
    let are_parts = counted.len() > 1;

    let may_be_further = |own: &Column| {
        // The number of members or of those present would be the same beside each name.
        let names_voters = is_all(&own.name, "attending") || (are_parts && is_all(&own.name, "members"));
        (has_own_words || is_all(&own.name, "supplementary"))
            && !own.numbering
            && (names_voters
                || (own.account.is_none()
                    && (are_remote || are_parts || 2 * own.whole() < counted.whole())
                    && suggested_role(&own.name).is_none_or(|role| role == Role::Choice)))
    };
    let lost = if ways.is_empty() { those(&may_be_further) } else { ways.clone() };
    if lost.is_empty() || adds_up(&lost) || adds_up(&others) || others.iter().any(|own| adds_up(&[own])) {
        return;
    }
    let all = [&counted[..], &lost].concat();
    let decides = |paper: &Paper| paper.differs_with(taken, |figure| sum([figure.votes, lost.sum_in(figure.row)]));
    // Under `Votes`, the postal ones may be included.
    if !ways.is_empty() && counted.iter().all(|own| is_way(own) && !is_part(own) && !says_total(&own.name)) {
        ask(&all);
    } else if !counted.iter().any(|own| says_total(&own.name))
        && (papers.iter().any(decides)
            || lost.iter().any(|own| has(&own.name, "attending") && own.whole() > counted.whole())
            || (!ways.is_empty() && counted.iter().all(|own| is_all(&own.name, "papers")))
            || !all_rows(&|row| ways.sum_in(row) <= counted.sum_in(row)))
    {
        let (names, options) = (names(&lost), options(&all));
        let text = say!(
            "the figures under {names} are not added; if they are further votes, add {}",
            Argument::typed(&options)
        );
        ledger.remark(Check::UncountedColumn, Remark::new(&text, options));
    }
}

/// Warns of two added columns that are headed as counts, and agree as two counts of the same ballots would.
pub(super) fn check_counts(taken: &TableReading, request: &Request, ledger: &mut Ledger) {
    let (table, roles) = (taken.table, &taken.reading.roles);
    let [one, other] = table.at(&roles.votes)[..] else { return };
    let is_count = |own: &Column| (has(&own.name, "counting") && !has_digit(&own.name)) || has(&own.name, "teller");
    let agree = |row| one.number(row).abs_diff(other.number(row)) <= 1 + one.number(row) / MISCOUNTED_ONE_IN;
    if !taken.is_chosen
        && !request.choices.describe_votes()
        && (is_count(one) || is_count(other))
        && !(is_remote(one) || is_remote(other))
        && (0..table.rows()).all(agree)
    {
        let names = quoted_names([one.name.as_str(), other.name.as_str()]);
        let options = [
            Argument::column("choice", range(&roles.choices)),
            Argument::column("votes", other.at + 1),
            Argument::column("none", one.at + 1),
        ];
        let text = say!(
            "{names} are added up; if they count the same ballots and the second holds, add {}",
            Argument::typed(&options)
        );
        ledger.remark(Check::CountedTwice, Remark::new(&text, options));
    }
}

/// The uncounted figures after the names that differ between the choices of a place, as its voters and ballots do not.
pub(super) fn figures_of_choices<'t>(TableReading { open, table, reading, .. }: &'t TableReading) -> Vec<&'t Column> {
    let roles = &reading.roles;
    let names = roles.choices.iter().copied().max().unwrap_or(0);
    let is_open = |own: &&Column| {
        own.kind == Kind::Figure
            && own.at > names
            && !roles.votes.contains(&own.at)
            && open.is_unassigned(own.at)
            && !(has(&own.name, "other-day") || words::is_before(&own.name) || own.name.contains('%'))
    };
    let labels = table.at(&[&roles.places[..], &roles.contests].concat());
    let places = |own: &Column| {
        Groups::by(&labels.iter().copied().filter(|label| label.at != own.at).collect::<Vec<_>>(), table.rows())
    };
    let differs = |own: &&Column| {
        let is_place = labels.iter().any(|label| label.at == own.at) && 2 * own.distinct <= own.filled;
        (heads_way(&own.name) && table.columns[names].distinct == table.rows())
            || (!is_place && !places(own).determines(own, Tolerance::Exactly))
    };
    table.columns.iter().filter(is_open).filter(differs).collect()
}

fn is_remote(column: &Column) -> bool {
    has_any(&column.name, &["way", "proxy", "remote"])
}
