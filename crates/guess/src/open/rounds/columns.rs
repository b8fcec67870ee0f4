//! Divides the columns of a sheet between two rounds, by their headers.

use std::collections::{BTreeMap, BTreeSet};

use saylau_columns::words::begins_total;
use saylau_draft::source::lines::Line;
use saylau_draft::words::figures::opening_figure;
use saylau_draft::words::header_role;
use saylau_statement::Role;
use saylau_tally::count::Account;

use super::{Divider, Halves, clear, has_figures, is_title, is_vacant};

/// No runoff is typed beside a first round with more columns.
const MAX_COLUMNS: usize = 100;

/// What may stand between a name and the label of its round.
const JOINTS: &str = " \n,:;_/-–—";

/// The columns that a label marks, each with what is left of its header.
type Marked = BTreeMap<usize, String>;

/// The halves of a table that has a column for each round, or a group of columns.
pub(super) fn by_headers(lines: &[Line]) -> Option<Halves> {
    let top = lines.iter().position(|line| !is_title(line) && !has_figures(line))?;
    let (header, depth) = header(&lines[top], lines.get(top + 1)?);
    let body = &lines[top + depth..];
    let are_figures = |at: usize| {
        let cells = || body.iter().map(|line| line.cell(at)).filter(|cell| !is_vacant(cell));
        2 * cells().filter(|cell| opening_figure(cell).is_some()).count() > cells().count()
    };
    let is_shared = |at: usize| {
        let fits = |role: Role| role.is_place() || [Role::RowNumber, Role::Account(Account::OnList)].contains(&role);
        at == header.margin() || !are_figures(at) || header_role(header.cell(at)).is_some_and(fits)
    };
    let width = Some(header.width()).filter(|width| *width <= MAX_COLUMNS)?;
    let [(one, first), (other, second)] = groups(&header).or_else(|| pair(&header, body, are_figures, is_shared))?;
    // A column without a label, such as that of the percentages, goes with its neighbour on the left.
    let round_of = |at: usize| {
        (0..=at.min(width)).rev().find_map(|at| [&first, &second].iter().position(|own| own.contains_key(&at)))
    };
    let half = |round: usize, marked: &Marked| {
        let is_own = |at: usize| round_of(at) == Some(round);
        let is_kept = |at: usize| is_own(at) || (round_of(at).is_none() && (round == 0 || is_shared(at)));
        let kept: Vec<bool> = (0..=width).map(is_kept).collect();
        let has_votes = |line: &&Line| round == 0 || line.filled().any(|(at, cell)| is_own(at) && !is_vacant(cell));
        let mut table: Vec<Line> = [&header].into_iter().chain(body.iter().filter(has_votes)).cloned().collect();
        for (at, name) in marked {
            table[0].cells[*at].clone_from(name);
        }
        for line in &mut table {
            clear(line, |at| !kept[at.min(width)]);
        }
        [&lines[..top], &table].concat()
    };
    let divider = Divider::Headers([0, 1].map(|round| (0..width).filter(|at| round_of(*at) == Some(round)).collect()));
    Some(Halves { rounds: [half(0, &first), half(1, &second)], labels: [one, other], divider })
}

/// The header in one row, and how many it had. Of two, the upper has merged cells.
fn header(upper: &Line, lower: &Line) -> (Line, usize) {
    let is_merged = lower.filled().any(|(at, _)| at > upper.margin() && upper.cell(at).is_empty());
    if has_figures(lower) || !is_merged {
        return (upper.clone(), 1);
    }
    let joined = |at: usize| {
        let above = (0..=at).rev().map(|at| upper.cell(at)).find(|cell| !cell.is_empty()).unwrap_or_default();
        match lower.cell(at) {
            "" => upper.cell(at).to_owned(),
            below => format!("{above} {below}").trim().to_owned(),
        }
    };
    (Line::new(lower.number, (0..upper.width().max(lower.width())).map(joined).collect()), 2)
}

/// The last two columns that may hold votes or choices, if all before them are shared.
fn pair(
    header: &Line,
    body: &[Line],
    are_figures: impl Fn(usize) -> bool,
    is_shared: impl Fn(usize) -> bool,
) -> Option<[(String, Marked); 2]> {
    let is_aside = |text: &str| {
        text.contains('%') || begins_total(text) || matches!(header_role(text), Some(Role::Beside | Role::Account(_)))
    };
    let own: Vec<(usize, &str)> = header.filled().filter(|(_, text)| !is_aside(text)).collect();
    let [one, other] = *own.last_chunk()?;
    let name = if are_figures(one.0) { "votes" } else { "choice" };
    let marked = |(at, text): (usize, &str)| (text.to_owned(), Marked::from([(at, name.to_owned())]));
    let earlier: BTreeSet<&str> = body.iter().map(|line| line.cell(one.0)).collect();
    let stands_again = |line: &Line| !is_vacant(line.cell(other.0)) && earlier.contains(line.cell(other.0));
    let are_alike = are_figures(one.0) == are_figures(other.0) && (are_figures(one.0) || body.iter().any(stands_again));
    (are_alike && (0..one.0).all(is_shared)).then(|| [one, other].map(marked))
}

/// Two labels, at the start or the end of headers, that stand beside the same names: `Ash (R1)`, `Ash (R2)`. That of the
/// first round may be missing.
fn groups(header: &Line) -> Option<[(String, Marked); 2]> {
    let mut all: BTreeMap<&str, Marked> = BTreeMap::new();
    for (at, text) in header.filled() {
        let starts = text.match_indices(|sign| JOINTS.contains(sign) || sign == '(').map(|(cut, _)| text.split_at(cut));
        for (left, right) in starts.map(|(left, right)| (trimmed(left), trimmed(right))) {
            for (label, name) in [(left, right), (right, left)].into_iter().filter(|_| !left.is_empty()) {
                all.entry(label).or_default().insert(at, name.to_owned());
            }
        }
    }
    all.retain(|label, marked| marked.len() > 1 && !label.is_empty());
    let names = |marked: &Marked| marked.values().cloned().collect::<BTreeSet<_>>();
    let unlabelled = |second: &Marked| {
        let own = header.filled().filter(|(_, text)| second.values().any(|name| name == text));
        ("", own.map(|(at, text)| (at, text.to_owned())).collect::<Marked>())
    };
    let pairs = all.iter().flat_map(|(label, second)| {
        let firsts = all.iter().map(|(label, marked)| (*label, marked.clone())).chain([unlabelled(second)]);
        firsts.map(move |first| [first, (*label, second.clone())])
    });
    let fit = |[(_, first), (_, second)]: &[(&str, Marked); 2]| {
        first.keys().next() < second.keys().next()
            && second.keys().all(|at| !first.contains_key(at))
            && names(first).intersection(&names(second)).count() > 1
    };
    // `Votes` and `%` stand beside the same rounds, but in turns.
    let best = pairs.filter(fit).max_by_key(|[(_, first), (label, second)]| {
        (first.len() + second.len(), first.keys().next_back() < second.keys().next(), label.len())
    });
    Some(best?.map(|(label, marked)| (label.to_owned(), marked)))
}

fn trimmed(text: &str) -> &str {
    let text = text.trim_matches(|sign| JOINTS.contains(sign));
    text.strip_prefix('(').and_then(|inner| inner.strip_suffix(')')).unwrap_or(text)
}
