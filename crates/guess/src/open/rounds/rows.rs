//! Divides the rows of a sheet between two rounds: by a label in each, or by the titles above them.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::source::lines::Line;
use saylau_draft::words::rounds::Days;
use saylau_draft::words::times::days_in;
use saylau_draft::words::votes::names_place;
use saylau_draft::words::{repeated, whole_number};

use super::{Divider, Halves, clear, first_text, has_figures, is_title, is_vacant};

/// The halves for each column that has two labels.
pub(super) fn by_labels(lines: &[Line]) -> Vec<Halves> {
    let width = lines.iter().map(Line::width).max().unwrap_or(0);
    let header = lines.iter().position(|line| line.has_neighbours() && line.width() == width);
    header.into_iter().flat_map(|header| (0..width).filter_map(move |at| by_column(lines, header, at))).collect()
}

/// An empty label is that of the row above, as in a merged cell. `None` if a row with figures belongs to neither round.
fn by_column(lines: &[Line], header: usize, column: usize) -> Option<Halves> {
    let (head, body) = lines.split_at(header + 1);
    let title = head[header].cell(column);
    let mut values = body.iter().map(|line| line.cell(column)).filter(|cell| !cell.is_empty() && *cell != title);
    let one = values.next()?;
    let labels = [one, values.find(|other| *other != one)?];
    let round_of = |line: &Line| labels.iter().position(|label| *label == line.cell(column));
    let last = body.iter().rposition(|line| round_of(line).is_some())?;
    if labels.iter().filter_map(|label| whole_number(label)).any(|number| !(1..=2).contains(&number)) {
        return None;
    }
    let (mut rounds, mut round, mut place) = ([head.to_vec(), head.to_vec()], None, Vec::new());
    for (at, line) in body.iter().enumerate().filter(|(_, line)| line.cells != head[header].cells && !line.is_empty()) {
        let mut line = line.clone();
        round = round_of(&line).or(round);
        if round_of(&line).is_some() {
            // A station may be written once for both of its rows.
            if line.margin() < column {
                place = line.cells[..column].to_vec();
            }
            line.cells[..place.len()].clone_from_slice(&place);
        } else if !line.cell(column).is_empty() && (at < last || has_figures(&line)) {
            return None;
        }
        rounds[round?].push(line);
    }
    let is_below = |line: &Line| line.number > body[last].number && !has_figures(line) && !line.cell(column).is_empty();
    // Days are checked against those of the election.
    let are_days = labels.iter().all(|label| days_in(label).next().is_some());
    for lines in &mut rounds {
        let is_idle = |at: usize| lines[header + 1..].iter().all(|line| is_below(line) || is_vacant(line.cell(at)));
        let idle: Vec<bool> = (0..head[header].width()).map(is_idle).collect();
        for line in lines[header..].iter_mut().filter(|line| !is_below(line)) {
            clear(line, |at| (at == column && !are_days) || idle.get(at) == Some(&true));
        }
    }
    Some(Halves { rounds, labels: labels.map(str::to_owned), divider: Divider::Column(column, title.to_owned()) })
}

/// The halves below titles that name the rounds, or else below the last two that name no place.
pub(super) fn by_titles(lines: &[Line], days: Days) -> Option<Halves> {
    let lines: Vec<&Line> = lines.iter().filter(|line| !line.is_empty()).collect();
    let last = lines.iter().rposition(|line| !is_title(line))?;
    let headings = || lines[..last].iter().copied().filter(|line| !has_figures(line));
    let named = |line: &Line| Some((line.number, usize::from(days.round(first_text(line))?)));
    let unnamed = |is_heading: &dyn Fn(&Line) -> bool| {
        let own = || headings().filter(|line| is_heading(line) && !names_place(first_text(line)));
        let mut seen = BTreeSet::new();
        let texts: Vec<&str> = own().map(first_text).filter(|text| seen.insert(*text)).collect();
        let pair = texts.last_chunk::<2>()?;
        let mark = |line: &Line| Some((line.number, pair.iter().position(|text| *text == first_text(line))?));
        below_marks(&lines, &own().filter_map(mark).collect())
    };
    // The name of a round may stand in the corner of its header.
    let heads_figures = |line: &Line| {
        !is_title(line) && lines.iter().find(|next| next.number > line.number).is_some_and(|next| has_figures(next))
    };
    let marks: BTreeMap<u64, usize> = headings().filter_map(named).collect();
    // After each runoff but the last, a first round begins again under some title.
    let are_enough = 2 * marks.values().sum::<usize>() <= marks.len() + 1;
    (are_enough.then(|| below_marks(&lines, &marks)).flatten())
        .or_else(|| unnamed(&is_title))
        .or_else(|| unnamed(&heads_figures))
}

/// The halves in which each row has the round of the last mark above it. `marks` has the round for each such line.
fn below_marks(lines: &[&Line], marks: &BTreeMap<u64, usize>) -> Option<Halves> {
    let mark = |line: &Line| marks.get(&line.number).copied();
    let labels = || lines.iter().filter_map(|line| Some((mark(line)?, first_text(line))));
    let label = |round: usize| labels().rfind(|(own, _)| *own == round).map(|(_, text)| text.to_owned());
    let recurring = repeated(labels().map(|(_, text)| text));
    let (mut rounds, mut round) = ([Vec::new(), Vec::new()], 0);
    // The titles above a mark, such as the constituency, hold for the next mark of the other round too.
    let mut waiting: [Vec<Line>; 2] = Default::default();
    for run in lines.chunk_by(|one, _| is_title(one) && mark(one).is_none()) {
        let (line, above) = run.split_last()?;
        let above: Vec<Line> = above.iter().copied().cloned().collect();
        if let Some(own) = mark(line) {
            if !above.is_empty() {
                waiting = [above.clone(), above];
            }
            round = own;
            rounds[round].append(&mut waiting[round]);
        } else {
            rounds[round].extend(above);
        }
        // Above each of several tables, the name of the round would pass for a place, and within one for a candidate.
        let is_within = || {
            labels().filter(|(own, _)| *own == round).nth(1).is_none()
                && rounds[round].iter().any(|above| !is_title(above))
        };
        if !(mark(line).is_some() && is_title(line) && (recurring.contains(first_text(line)) || is_within())) {
            rounds[round].push((*line).clone());
        }
    }
    let is_header = |line: &&Line| !is_title(line) && !has_figures(line);
    let [header, below] = [rounds[0].iter().find(is_header), rounds[1].iter().find(|line| !is_title(line))];
    let is_repeated = |header: &Line| rounds[1].iter().any(|line| first_text(line) == first_text(header));
    let below = below?;
    let shared =
        header.filter(|header| header.number < below.number && !is_header(&below) && !is_repeated(header)).cloned();
    rounds[1].extend(shared);
    rounds[1].sort_by_key(|line| line.number);
    let halves = Halves { labels: [label(0).unwrap_or_default(), label(1)?], rounds, divider: Divider::Titles };
    halves.rounds[0].iter().any(|line| !is_title(line)).then_some(halves)
}
