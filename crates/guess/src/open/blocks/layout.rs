//! Finds the blocks of ballots in a sheet by their layout: side by side, one below another, or under headings.

use std::collections::BTreeSet;
use std::ops::Range;

use saylau_columns::words::{begins_total, key};
use saylau_draft::words::choices::{is_personal_name, names_the_choice};
use saylau_draft::words::figures::is_figure;
use saylau_draft::words::votes::{may_name_vote, names_part, office};
use saylau_draft::words::{Spoilt, answer, has, has_digit, heads_voters, is_marked, repeated, suggested_role};
use saylau_statement::Role;

use super::lists::{under_labels, under_places, with_own_names};
use super::{Block, Line, are_marks};
use crate::open::strays::codes::Codes;

/// The most rows above the first header.
pub(super) const MAX_TITLE_ROWS: usize = 20;

/// The blocks of a sheet, in the order of reading; `None` unless its first table holds ballots.
pub(super) fn blocks(lines: &[Line]) -> Option<Vec<Block>> {
    match with_own_names(lines).or_else(|| in_strips(lines)).or_else(|| in_bands(lines)) {
        Some(blocks) if blocks.len() > 1 => Some(blocks),
        one => under_labels(lines).or(one).or_else(|| under_places(lines)),
    }
}

/// The blocks of a sheet whose headers side by side are not in one row. Empty columns then have to part them.
fn in_strips(lines: &[Line]) -> Option<Vec<Block>> {
    let width = lines.iter().map(Line::width).max()?;
    let used: BTreeSet<usize> = lines.iter().flat_map(Line::filled).map(|(at, _)| at).collect();
    let starts: Vec<usize> = used.iter().copied().filter(|at| *at == 0 || !used.contains(&(at - 1))).collect();
    let ends = starts.get(1..).filter(|others| !others.is_empty())?.iter().copied().chain([width]);
    let strip = |(&start, end): (&usize, usize)| {
        let blocks = in_bands(&lines.iter().map(|line| line.within(&(start..end), starts[0])).collect::<Vec<_>>())?;
        Some(blocks.into_iter().map(|block| Block { column: block.column + start - starts[0], ..block }).collect())
    };
    let strips: Vec<Vec<Block>> = starts.iter().zip(ends).map(strip).collect::<Option<_>>()?;
    let is_in_band = |block: &Block| {
        strips[0].iter().any(|first| first.header.number == block.header.number)
            && lines.iter().any(|line| line.number == block.header.number && may_be_header(line))
    };
    (!strips.iter().flatten().all(is_in_band)).then(|| strips.concat())
}

/// The blocks below each row of headers.
fn in_bands(lines: &[Line]) -> Option<Vec<Block>> {
    let first = (0..lines.len().min(MAX_TITLE_ROWS)).find(|at| is_header(&lines[*at..]))?;
    let (margin, label) = lines[first].filled().next()?;
    let codes = Codes::of(lines[first + 1..].iter().filter(|line| line.has_neighbours()).map(|line| line.cell(margin)));
    let is_again = |at: &usize| {
        let cell = lines[*at].cell(margin);
        may_be_header(&lines[*at])
            && (key(cell) == key(label) || heads_numbers(cell) && heads_numbers(label) && !codes.fit(cell))
    };
    let headers: Vec<usize> = (first..lines.len()).filter(is_again).collect();
    let tops = headers.windows(2).map(|pair| pair[1] - titles_above(&lines[pair[0] + 1..pair[1]]));
    let tops: Vec<usize> = [0].into_iter().chain(tops).chain([lines.len()]).collect();
    let mut all: Vec<Block> = Vec::new();
    for (header, rows) in headers.iter().zip(tops.windows(2)) {
        let band = Block::new(lines[rows[0]..*header].to_vec(), &lines[*header], lines[header + 1..rows[1]].to_vec());
        let blocks = side_by_side(&band, margin, all.first());
        if blocks[0].holds_ballots() || all.first().is_some_and(|first| first.has_header_of(&blocks[0])) {
            all.extend(blocks);
        } else {
            // A summary stays below the ballots, where it is known for one.
            all.last_mut()?.rows.extend_from_slice(&lines[rows[0]..rows[1]]);
        }
    }
    Some(all.into_iter().flat_map(under_titles).flat_map(under_headings).flat_map(beside_merged_cells).collect())
}

fn may_be_header(line: &Line) -> bool {
    let fits: fn(&str) -> bool = if line.has_neighbours() { |cell| !is_figure(cell) } else { names_the_choice };
    !line.is_empty() && line.texts().all(fits)
}

fn heads_numbers(cell: &str) -> bool {
    ["№", "#"].contains(&cell)
        || !has_digit(cell) && matches!(suggested_role(cell), Some(Role::Ballot | Role::RowNumber))
}

/// Whether the first of these lines is a header: it has a known word, or stands on a numbered row.
fn is_header(lines: &[Line]) -> bool {
    let is_known = |cell: &str| {
        (heads_numbers(cell) || suggested_role(cell) == Some(Role::Choice) || heads_voters(cell))
            && answer(cell).is_none()
            && !has_digit(cell)
    };
    // Words that stand in the next line too are the cells of ballots, such as `First choice`.
    let known = || lines[0].texts().filter(|cell| is_known(cell));
    let comes_again = |cell: &str| lines.get(1).is_some_and(|next| next.texts().any(|own| own == cell));
    let next = lines[1..].iter().find(|line| line.filled().nth(1).is_some());
    let start = |line: &Line| line.filled().next().map(|(at, _)| at);
    may_be_header(&lines[0])
        && next.is_none_or(|next| start(next) >= start(&lines[0]))
        && ((known().next().is_some() && !known().any(comes_again))
            || next.and_then(|next| next.filled().next()).is_some_and(|cell| is_serial(cell.1)))
}

/// Whether a cell may be the number of a ballot, as `17` and `B-017` may, and `2-тур` and `Box 2` may not.
pub(super) fn is_serial(cell: &str) -> bool {
    has_digit(cell) && cell.chars().filter(|letter| letter.is_lowercase()).count() < 2 && !cell.contains(' ')
}

/// Tells the titles among `rows`. A blank ballot stands alone too, but begins as other ballots do: `Flat 7`, `Station 2`.
fn title_among(rows: &[Line]) -> impl Fn(&Line) -> bool + use<> {
    let shape = |cell: &str| cell.replace(char::is_numeric, "");
    let has_vote = |line: &Line| line.has_neighbours() || line.filled().any(|(_, cell)| is_marked(cell).is_some());
    let firsts = rows.iter().filter(|line| has_vote(line)).filter_map(|line| line.filled().next());
    let codes = Codes::of(firsts.clone().map(|(_, cell)| cell));
    let shapes: BTreeSet<String> = firsts.map(|(_, cell)| shape(cell)).collect();
    let apart: BTreeSet<u64> = rows.windows(2).filter(|pair| pair[0].is_empty()).map(|pair| pair[1].number).collect();
    move |line| {
        let is_code = |cell: &str| codes.fit(cell) && !apart.contains(&line.number) && office(cell).is_none();
        !has_vote(line)
            && line.filled().all(|(_, cell)| {
                !is_serial(cell) && !is_code(cell) && !begins_total(cell) && !shapes.contains(&shape(cell))
            })
    }
}

/// Whether a text is a heading by its words, and no voter's name.
fn is_label(text: &str) -> bool {
    text.ends_with(':')
        || (names_part(text) || may_name_vote(text))
            && (has_digit(text) || text.contains(' ') && !is_personal_name(text))
}

/// How many of the last `rows` of a block are the titles of the next: those from an empty row on, or else the last one.
fn titles_above(rows: &[Line]) -> usize {
    let is_title = title_among(rows);
    // In a single column, ballots stand alone as titles do.
    let lone = rows.iter().flat_map(Line::filled).map(|(_, cell)| cell);
    let names = (!rows.iter().any(Line::has_neighbours)).then(|| repeated(lone));
    let is_vote = |(_, cell): (usize, &str)| {
        names
            .as_ref()
            .is_some_and(|names| names.contains(cell) || is_personal_name(cell) || Spoilt::from_cell(cell).is_some())
    };
    let titles = &rows
        [rows.len() - rows.iter().rev().take_while(|line| is_title(line) && !line.filled().any(is_vote)).count()..];
    // A voter's name alone is a blank ballot.
    let is_numbered = rows.iter().any(|line| line.filled().take(1).any(|(_, cell)| is_serial(cell)));
    let last = titles.last().filter(|last| is_numbered || last.filled().all(|(_, cell)| is_label(cell)));
    titles.iter().position(Line::is_empty).map_or(usize::from(last.is_some()), |gap| titles.len() - gap)
}

/// Cuts a `band` wherever its header begins again. Each block gets the same `margin`, so that a position means one column
/// in all of them.
fn side_by_side(band: &Block, margin: usize, first: Option<&Block>) -> Vec<Block> {
    let header = &band.header;
    let is_gap = |at: usize| header.cell(at).is_empty();
    let begins = |(at, cell): &(usize, &str)| {
        *at == margin || key(cell) == key(header.cell(margin)) || (is_gap(at - 1) && heads_numbers(cell))
    };
    let mut starts: Vec<usize> =
        header.filled().filter(|(at, _)| *at >= margin).filter(begins).map(|(at, _)| at).collect();
    let cut = |starts: &[usize]| -> Vec<Block> {
        let ends = starts[1..].iter().copied().chain([usize::MAX]);
        starts.iter().zip(ends).map(|(start, end)| columns_of(band, *start..end, starts)).collect()
    };
    let blocks = cut(&starts);
    // Without a gap or a key, the repeated columns are the choices of one ballot.
    let mut are_blocks = blocks.iter().map(|block| {
        let is_alike = first.into_iter().chain(&blocks[..1]).any(|first| first.has_header_of(block));
        let is_register = || !block.voters().is_empty() && blocks[0].voters().is_empty();
        match block.column {
            column if column == margin => true,
            column if is_gap(column - 1) => {
                is_alike || (block.holds_ballots() && block.key_column().is_some() && !is_register())
            }
            _ => is_alike && blocks[0].key_column().is_some(),
        }
    });
    starts.retain(|_| are_blocks.next() == Some(true));
    if starts.len() == blocks.len() { blocks } else { cut(&starts) }
}

/// The block in these `columns` of a band. The first has the titles of the whole sheet.
fn columns_of(band: &Block, columns: Range<usize>, starts: &[usize]) -> Block {
    let (margin, is_first) = (starts[0], columns.start == starts[0]);
    let own = |line: &Line| if is_first { line.within(&(0..columns.end), 0) } else { line.within(&columns, margin) };
    let title = |line: &Line| match line.filled().collect::<Vec<_>>()[..] {
        [(at, text)] if !starts.contains(&at) => {
            Line::new(line.number, Vec::from_iter(is_first.then(|| text.to_owned())))
        }
        _ => own(line),
    };
    let rows = band.rows.iter().map(own).collect();
    Block { column: columns.start, ..Block::new(band.above.iter().map(title).collect(), &own(&band.header), rows) }
}

/// Cuts a block whose rows have several votes, each below its title: answers under the same headers, or marks that an
/// empty column keeps apart. Each gets the columns before the first vote.
fn under_titles(block: Block) -> Vec<Block> {
    let Some((titles, above)) = block.above.split_last().filter(|(titles, _)| titles.filled().nth(1).is_some()) else {
        return vec![block];
    };
    let Some(shared) = block.first_vote() else { return vec![block] };
    let of_voters = titles.filled().filter(|(at, _)| *at <= shared).count().saturating_sub(1);
    let titles = || titles.filled().skip(of_voters);
    let starts: Vec<usize> = titles().map(|(at, _)| at.max(shared)).collect();
    let vote = |((&start, end), (_, title)): ((&usize, usize), (usize, &str))| {
        let own = |line: &Line| {
            Line::new(
                line.number,
                [0..shared, start..end].iter().flat_map(|columns| line.within(columns, 0).cells).collect(),
            )
        };
        let mut vote = Block::new(above.to_vec(), &own(&block.header), block.rows.iter().map(own).collect());
        vote.titles.insert(0, title.to_owned());
        Block { column: block.column + start - shared, is_stated_vote: true, ..vote }
    };
    let ends = starts[1..].iter().copied().chain([usize::MAX]);
    let votes: Vec<Block> = starts.iter().zip(ends).zip(titles()).map(vote).collect();
    let are_motions = votes
        .iter()
        .all(|vote| vote.has_header_of(&votes[0]) && vote.is_motion() && !is_personal_name(&vote.titles[0]));
    // The candidates of one vote may stand in groups too, but a ballot then marks only one of them.
    let is_mostly_marked =
        |vote: &Block| 3 * vote.ballots().filter(|line| line.width() > shared).count() > 2 * block.ballots().count();
    let are_offices = votes.iter().all(is_mostly_marked)
        && starts[1..].iter().all(|at| *at > shared && block.header.cell(at - 1).is_empty())
        && (shared..block.header.width()).all(|at| are_marks(&block.cells(at)));
    let are_votes = starts.len() > 1
        && starts[0] == shared
        && titles().all(|(_, title)| !names_part(title) && !has(title, "teller"));
    if are_votes && (are_motions || are_offices) { votes } else { vec![block] }
}

/// Cuts a block at the headings among its ballots, or else where their numbers begin anew below an empty row.
fn under_headings(block: Block) -> Vec<Block> {
    if block.headers().count() < 2 {
        return vec![block];
    }
    let (rows, margin) = (&block.rows, block.header.margin());
    let serials = rows.iter().filter(|line| is_serial(line.cell(margin))).count();
    let is_ballot = |line: &Line| line.filled().nth(1).is_some() || is_serial(line.cell(margin));
    let is_numbered = 2 * serials > block.ballots().count();
    let is_title = title_among(rows);
    let is_heading = |line: &Line| is_title(line) && line.filled().map(|(at, _)| at).eq([margin]);
    let heads = |at: usize| {
        let mut below = rows[at..].iter().skip_while(|line| line.is_empty() || is_heading(line)).take(2);
        is_heading(&rows[at])
            && (at == 0 || rows[at - 1].is_empty() || is_numbered || is_label(rows[at].cell(margin)))
            && (is_numbered || is_label(rows[at].cell(margin)) || !is_personal_name(rows[at].cell(margin)))
            && below.clone().count() == 2
            && below.all(|line| if is_numbered { is_serial(line.cell(margin)) } else { is_ballot(line) })
    };
    let mut starts: Vec<usize> = (0..rows.len()).filter(|at| heads(*at)).collect();
    starts.dedup_by(|next, start| !rows[*start..*next].iter().any(is_ballot));
    let is_first_headed = starts.first().is_some_and(|first| rows[..*first].iter().all(Line::is_empty));
    if !is_first_headed {
        // Otherwise a note in place of a ballot's number would pass for a heading.
        starts.retain(|at| {
            rows[at - 1].is_empty() || rows.get(at + 1).map(|next| next.cell(margin)) == Some(rows[0].cell(margin))
        });
        starts.insert(0, 0);
    }
    let begins_anew = |at: &usize| {
        is_numbered && rows[at - 1].is_empty() && !rows[0].is_empty() && rows[*at].cell(margin) == rows[0].cell(margin)
    };
    if starts.len() == 1 {
        starts.extend((1..rows.len()).filter(begins_anew));
    }
    sections(block, &starts, |section| {
        let count = section.rows.iter().take_while(|line| !is_ballot(line)).count();
        section.rows.drain(..count).flat_map(|line| line.cells).filter(|cell| !cell.is_empty()).collect()
    })
}

/// Cuts a block whose first column has a text only where other ballots begin, as merged cells leave it.
fn beside_merged_cells(block: Block) -> Vec<Block> {
    let margin = block.header.margin();
    let has_label = |line: &Line| !line.cell(margin).is_empty();
    let begins = |at: &usize| {
        let next = block.rows.get(at + 1).filter(|next| !has_label(next) && !next.is_empty());
        has_label(&block.rows[*at]) && next.is_some()
    };
    let starts: Vec<usize> = (0..block.rows.len()).filter(begins).collect();
    let header = block.header.cell(margin).to_owned();
    let labels: BTreeSet<&str> = starts.iter().map(|at| block.rows[*at].cell(margin)).collect();
    let is_vote = has(&header, "motion")
        || (suggested_role(&header).is_none() && labels.iter().all(|label| office(label).is_some()));
    let is_part = suggested_role(&header).is_some_and(|role| role.is_place() || role == Role::Round);
    let is_sparse = block.ballots().filter(|line| has_label(line)).count() <= starts.len();
    if starts.first() != Some(&0) || labels.len() < starts.len() || !(is_sparse && (is_vote || is_part)) {
        return vec![block];
    }
    sections(block, &starts, |section| {
        let label = std::mem::take(&mut section.rows[0].cells[margin]);
        section.header.cells[margin].clear();
        section.is_stated_vote = is_vote;
        if matches!(suggested_role(&header), Some(Role::Station | Role::Place | Role::Region)) {
            section.place = Some(label);
            return Vec::new();
        }
        vec![if is_figure(&label) { format!("{header} {label}") } else { label }]
    })
}

/// The sections of a block that begin at these rows, each with the `headings` that are taken out of it; the whole block
/// unless several hold ballots.
fn sections(block: Block, starts: &[usize], headings: impl Fn(&mut Block) -> Vec<String>) -> Vec<Block> {
    if starts.len() < 2 {
        return vec![block];
    }
    let ends = starts.iter().skip(1).copied().chain([block.rows.len()]);
    let mut all: Vec<Block> = Vec::new();
    for (start, end) in starts.iter().zip(ends) {
        let (above, rows) = (if all.is_empty() { block.above.clone() } else { Vec::new() }, &block.rows[*start..end]);
        let mut section = Block { column: block.column, ..Block::new(above, &block.header, rows.to_vec()) };
        let headings = headings(&mut section);
        section.titles.splice(..0, headings.into_iter().rev());
        match all.last_mut() {
            Some(last) if !section.holds_ballots() && !section.goes_on_from(last) && !section.lists_absentees() => {
                last.rows.extend_from_slice(rows);
            }
            _ => all.push(section),
        }
    }
    if all.len() > 1 { all } else { vec![block] }
}
