//! Makes a table of a protocol that is laid out as a document: its figures stand in several columns, inside texts or
//! with their words, or each station has a block under its title. Every row has to be explained, or else the sheet is
//! left to the guesser.

use std::collections::{BTreeMap, BTreeSet};

use saylau_columns::headers::labels_shares;
use saylau_columns::words::{self, Account};
use saylau_draft::request::{DraftChoices, DraftKind};
use saylau_draft::words::choices::{has_capitals, heads_station, is_full_name, is_protocol_line, may_be_line, role};
use saylau_draft::words::figures::{is_figure, labelled_figure, station_number, without_words};
use saylau_draft::words::{Spoilt, has, has_digit, is_all, is_named, is_named_any, repeated, whole_number};
use saylau_reading::grid::Class;
use saylau_reading::letterhead::heads_figures;
use saylau_reading::{Grid, Table};
use saylau_statement::{DraftRule, Role, Vote, says_total};

use super::head::{Head, divides_votes};
use super::lines;
use crate::state::MAX_ROWS;
use crate::state::cells::column;

/// A protocol has fewer lines and candidates.
const MAX_ENTRIES: usize = 200;

/// A label with its figure.
struct Entry<'g> {
    line: u64,
    label: &'g str,
    figure: &'g str,
    /// The columns of the two.
    at: [usize; 2],
    /// Its whole row, if that is one of the table of candidates.
    cells: Vec<&'g str>,
}

/// The entries under one title.
#[derive(Default)]
struct Block<'g> {
    station: Option<String>,
    /// The constituency or region that elects one of its candidates.
    area: Option<&'g str>,
    entries: Vec<Entry<'g>>,
    /// The first cells of rows that follow an entry and have no figure. Each may be a candidate who has lost it.
    unexplained: BTreeSet<&'g str>,
}

struct Sheet<'g> {
    choices: &'g DraftChoices,
    head: Option<Head<'g>>,
    blocks: Vec<Block<'g>>,
    notes: Vec<(u64, Class)>,
    /// The titles that name a constituency, a round or a question, each with its line.
    contests: BTreeMap<&'g str, u64>,
    /// The number of figures above the table that are neither votes nor known lines.
    other_figures: usize,
    /// Whether the voters and ballots stand in a row of their own, each under its label.
    has_row_of_lines: bool,
    /// Whether a label with a text stands between the first lines and the header.
    has_field_below_lines: bool,
}

/// The table of such a protocol, with the columns of its labels and figures; `None` for any other sheet.
pub(super) fn gather(grid: &Grid, choices: &DraftChoices) -> Option<(Table, [usize; 2])> {
    let mut sheet = Sheet {
        choices,
        head: None,
        blocks: vec![Block::default()],
        notes: Vec::new(),
        contests: BTreeMap::new(),
        other_figures: 0,
        has_row_of_lines: false,
        has_field_below_lines: false,
    };
    if grid.lines().len() > MAX_ROWS {
        return None;
    }
    let fields = grid.fields();
    let mut rows = grid.lines().enumerate().peekable();
    while let Some((row, (mut line, mut cells))) = rows.next() {
        if let Some((_, (below, _))) = rows.next_if(|(_, (_, below))| lines::in_two_rows(&cells, below).is_some()) {
            sheet.notes.extend([line, below].map(|line| (line, Class::Note)));
            sheet.has_row_of_lines = true;
            continue;
        }
        if let Some((_, (below, answers))) = rows.next_if(|(_, (_, below))| divides_votes(below, &cells)) {
            sheet.notes.push((std::mem::replace(&mut line, below), Class::Header));
            cells.iter_mut().zip(answers).filter(|(_, own)| !own.is_empty()).for_each(|(cell, own)| *cell = own);
        }
        match cells.iter().filter(|cell| row < fields && !cell.is_empty()).collect::<Vec<_>>()[..] {
            [label, value] => sheet.add_text(line, label, value)?,
            _ => sheet.add(line, cells)?,
        }
    }
    // The last lines may only say where the protocol was signed.
    sheet.blocks.pop_if(|block| block.area.is_some() && block.entries.is_empty());
    let at = sheet.columns()?;
    (sheet.is_scattered(at) && sheet.is_explained() && sheet.may_ignore_votes_against()).then(|| (sheet.table(at), at))
}

fn is_name(label: &str) -> bool {
    !may_be_line(label) && role(label).is_none()
}

fn is_line(label: &str) -> bool {
    is_protocol_line(label) || role(label).is_some()
}

impl<'g> Sheet<'g> {
    /// Takes a row; `None` if no such protocol has it.
    fn add(&mut self, line: u64, cells: Vec<&'g str>) -> Option<()> {
        let Some(at) = cells.iter().position(|cell| cell.contains(char::is_alphabetic) && !is_figure(cell)) else {
            let mut figures = cells.iter().filter(|cell| is_figure(cell)).zip(1..);
            self.notes.extend(cells.iter().any(|cell| !cell.is_empty()).then_some((line, Class::Note)));
            // It may number the columns.
            return figures.all(|(cell, number)| whole_number(cell) == Some(number)).then_some(());
        };
        if let Some(head) = Head::find(line, &cells, self.choices) {
            // What stands above the table is no candidate, unless it is another table of people.
            let block = self.blocks.last_mut()?;
            let is_second = self.head.as_ref().is_some_and(|first| {
                first.cells != head.cells || block.entries.iter().any(|entry| !entry.cells.is_empty())
            });
            let above: Vec<_> = block.entries.extract_if(.., |entry| !is_line(entry.label)).collect();
            let has_people =
                above.iter().filter(|entry| is_full_name(entry.label) && has_capitals(entry.label)).count() > 1;
            self.other_figures += above.len();
            self.notes.extend(above.iter().map(|entry| (entry.line, Class::Note)).chain([(line, Class::Header)]));
            block.unexplained.clear();
            self.head = Some(head);
            return (!is_second && !has_people).then_some(());
        }
        if labels_shares(cells[at].split(char::is_numeric).next()?) && !cells[at..].iter().any(|cell| is_figure(cell)) {
            self.notes.push((line, Class::Shares));
            return Some(());
        }
        let (label, mut figures) =
            (cells[at], (at + 1..cells.len()).filter(|at| is_figure(cells[*at])).collect::<Vec<_>>());
        // A number format may give a count decimals. Beside another figure, it is a share.
        let is_whole = |at: &usize| cells[*at].trim_end_matches('0').strip_suffix(['.', ',']).is_some_and(is_figure);
        figures.extend(
            (at + 1..cells.len())
                .find(is_whole)
                .filter(|_| figures.is_empty() && is_protocol_line(label) && !has(label, "turnout")),
        );
        // Beside a table, a name with a figure in one cell may be a teller with a room.
        let in_text = labelled_figure(label).filter(|(label, _)| !is_name(label));
        let entry = match (&self.head, &figures[..], in_text) {
            (_, [], Some((label, figure))) => Entry { line, label, figure, at: [at; 2], cells: Vec::new() },
            (Some(head), [], None) if at == head.at[0] && head.may_lack_figure(&cells) => return None,
            (None, [], None) if !has(label, "station") && cells[at + 1..].iter().any(|cell| heads_figures(cell)) => {
                self.notes.push((line, Class::Header));
                return Some(());
            }
            (_, [], None) => {
                let is_field = !is_line(label) && cells.iter().filter(|cell| !cell.is_empty()).count() > 1;
                self.has_field_below_lines |= is_field && self.head.is_none() && self.entries().next().is_some();
                return self.add_text(line, label, "");
            }
            (_, &[number], _) if heads_station(label) => return self.add_text(line, label, cells[number]),
            (Some(head), ..) if is_name(label) || figures.len() > 1 => {
                let [label, figure] = head.at.map(|at| cells[at]);
                let fits = !label.is_empty()
                    && !figure.is_empty()
                    && cells
                        .iter()
                        .enumerate()
                        .all(|(at, cell)| head.only_describes(at, cell, self.choices.kind != DraftKind::Custom));
                fits.then_some(Entry { line, label, figure, at: head.at, cells })?
            }
            (_, &[figure], _) => Entry { line, label, figure: cells[figure], at: [at, figure], cells: Vec::new() },
            _ => return None,
        };
        let entries = &mut self.blocks.last_mut()?.entries;
        // A text between two candidates may be a third without a figure, or the title of another contest.

        let rival = entries.iter().rfind(|other| is_name(other.label)).filter(|_| is_name(entry.label));
        let is_apart = rival.zip(self.notes.last()).is_some_and(|(rival, (note, _))| *note > rival.line);
        (!is_apart && entries.len() < MAX_ENTRIES && entries.iter().all(|other| other.label != entry.label))
            .then(|| entries.push(entry))
    }

    /// Takes a row without votes: the title of a station, perhaps with its `number` in the next cell, or a note.
    fn add_text(&mut self, line: u64, text: &'g str, number: &str) -> Option<()> {
        let block = self.blocks.last_mut()?;
        let above = block.entries.last().map(|entry| entry.line).max(self.head.as_ref().map(|head| head.line));
        let is_signed = words::is_signature(text) || is_all(text, "seal");
        self.notes.push((line, if is_signed { Class::Signature } else { Class::Note }));
        if is_signed {
            return Some(());
        }
        let is_area = match self.choices.vote() {
            Vote::Regions => has(text, "region"),
            Vote::Constituencies => is_named(text, "constituency") && has_digit(text),
            _ => false,
        } && !has(text, "station");
        if is_area && block.entries.is_empty() {
            block.area = Some(text);
        } else if is_area && block.area.is_some() && block.entries.iter().any(|entry| is_name(entry.label)) {
            self.blocks.push(Block { area: Some(text), ..Block::default() });
            return Some(());
        }
        let block = self.blocks.last_mut()?;
        if (has(text, "station") && (has_digit(text) || has_digit(number)))
            || (block.station.is_some() && says_total(text))
        {
            let station = format!("{text} {number}").trim_end().to_owned();
            if block.entries.is_empty() {
                // Another station before it would have no figures.
                let before = block.station.as_deref().and_then(station_number);
                if before.is_some() && before != station_number(&station) {
                    return None;
                }
                self.blocks.pop();
            }
            self.blocks.push(Block { station: Some(station), ..Block::default() });
        } else if is_named_any(text, &["constituency", "round", "motion"]) {
            // Below the first votes, another such title begins another contest.
            let is_head = |entry: &Entry| self.choices.answers() && is_protocol_line(entry.label);
            return (self.contests.insert(text, line).is_some() || self.blocks[0].entries.iter().all(is_head))
                .then_some(());
        } else if above == Some(line - 1) && !text.ends_with(':') {
            block.unexplained.insert(text);
        }
        Some(())
    }

    fn entries(&self) -> impl Iterator<Item = &Entry<'g>> {
        self.blocks.iter().flat_map(|block| &block.entries)
    }

    /// Whether there are several blocks, and each is a constituency or a region without stations.
    fn has_areas(&self) -> bool {
        self.blocks.len() > 1 && self.blocks.iter().all(|block| block.area.is_some() && block.station.is_none())
    }

    /// Whether the wording of the question would pass for a header, or for a choice without its figure.
    fn has_question_like_row(&self) -> bool {
        let is_between =
            |line: u64| self.entries().any(|entry| entry.line < line) && self.entries().any(|entry| entry.line > line);
        self.choices.answers()
            && self.head.is_none()
            && self.contests.iter().any(|(text, line)| is_all(text, "question") || is_between(*line))
    }

    /// The columns of the names and their votes, if all have the same.
    fn columns(&self) -> Option<[usize; 2]> {
        let choices = self
            .blocks
            .first()?
            .entries
            .iter()
            .filter(|entry| entry.at[0] != entry.at[1] && !is_protocol_line(entry.label));
        let mut all: BTreeSet<[usize; 2]> =
            choices.map(|entry| entry.at).chain(self.head.as_ref().map(|head| head.at)).collect();
        all.pop_first().filter(|_| all.is_empty())
    }

    /// Whether the sheet would lose a figure as a table. Voters inside a text are asked for if the law needs them.
    fn is_scattered(&self, at: [usize; 2]) -> bool {
        let is_elsewhere = |entry: &Entry| {
            entry.at != at && (entry.at[0] != entry.at[1] || has(entry.label, "spoilt") || role(entry.label).is_some())
        };
        // As a table, the sheet has a header only at its top.
        let hides_head = |head: &Head| {
            let is_below = self.blocks.len() == 1 && self.entries().any(|entry| entry.line < head.line);
            self.other_figures > 0
                || self.has_field_below_lines
                || head.against().is_some()
                || (is_below && self.entries().filter(|entry| is_protocol_line(entry.label)).count() == 1)
                || (is_below && head.cells[at[0]..].iter().filter(|cell| !cell.is_empty()).count() > 2)
                || words::header_account(head.cells[at[1]]) == Some(Account::Electors)
                || (is_below && self.notes.iter().any(|(line, class)| *class == Class::Header && *line < head.line))
        };
        // Tables that each begin with the header, and have no sentences, can be counted where they are.
        let begins_with_head = self.head.as_ref().zip(self.blocks.last()).is_some_and(|(head, last)| {
            last.entries.iter().all(|entry| {
                entry.line > head.line && (!is_protocol_line(entry.label) || words::account(entry.label).is_some())
            })
        });
        (self.blocks.len() > 1 && !begins_with_head)
            || self.has_areas()
            || self.has_row_of_lines
            || self.has_question_like_row()
            || self.head.as_ref().is_some_and(hides_head)
            || self.entries().any(|entry| {
                is_elsewhere(entry) || entry.figure.ends_with(')') || without_words(entry.figure) != entry.figure
            })
    }

    /// Whether it has lines of a protocol and choices, the same in every block, and no row that may have lost its figure.
    fn is_explained(&self) -> bool {
        let labels = |block: &Block<'g>| block.entries.iter().map(|entry| entry.label).collect::<BTreeSet<_>>();
        let (first, all) = (&self.blocks[0], labels(&self.blocks[0]));
        let is_alike = |block: &Block<'g>| {
            block.station.is_some() && labels(block) == all && block.unexplained == first.unexplained
        };
        let lines =
            |block: &Block<'g>| labels(block).into_iter().filter(|label| is_protocol_line(label)).collect::<Vec<_>>();
        let is_whole = |block: &Block<'g>| lines(block).len() < block.entries.len() && block.unexplained.is_empty();
        match &self.blocks[..] {
            // That row is read only for a single place with no other lines.
            [_] if self.has_row_of_lines => self.head.is_some() && lines(first).is_empty() && is_whole(first),
            // A single figure is no vote, and in two columns nothing else tells it from the table.
            [_] if self.other_figures == 1 && self.head.as_ref().is_some_and(|head| head.width() == 2) => {
                is_whole(first)
            }
            _ if self.has_row_of_lines || lines(first).is_empty() => false,
            [_] => is_whole(first),
            blocks if self.has_areas() => {
                // An unknown line would stand in every area, and no candidate does.
                let names = self.entries().map(|entry| entry.label).filter(|label| !is_line(label));
                blocks.iter().all(|block| is_whole(block) && lines(block) == lines(first))
                    && self.other_figures == 0
                    && repeated(names.chain(blocks.iter().filter_map(|block| block.area))).is_empty()
            }
            blocks => lines(first).len() < all.len() && blocks.iter().all(is_alike),
        }
    }

    /// Whether votes against decide nothing: the user names the column that counts, they are just the votes for the
    /// rivals, or the most votes win and those who have them are not rejected by as many.
    fn may_ignore_votes_against(&self) -> bool {
        let choices = self.choices;
        let Some(against) = self.head.as_ref().and_then(Head::against) else { return true };
        let both =
            |entry: &Entry| Some((whole_number(entry.figure), whole_number(entry.cells.get(against)?).unwrap_or(0)));
        let mut all: Vec<_> = self.entries().filter(|entry| is_name(entry.label)).filter_map(both).collect();
        all.sort_unstable();
        let mut leaders = all.iter().rev().zip(0..choices.seats.unwrap_or(1));
        let sum: u128 = all.iter().filter_map(|(votes, _)| votes.map(u128::from)).sum();
        let is_of_rivals = |&(votes, against): &(Option<u64>, u64)| {
            votes.is_some_and(|votes| u128::from(votes) + u128::from(against) == sum)
        };
        choices.tells(&[Role::Votes])
            || (all.len() > 1 && all.iter().all(is_of_rivals))
            || (choices.rule == Some(DraftRule::Plurality)
                && all.len() > 1
                && leaders.all(|((votes, against), _)| *votes > Some(*against)))
    }

    /// The invalid ballots, if no line has them and this column repeats their number beside every candidate.
    fn invalid_in(&self, at: usize) -> Option<&'g str> {
        let is_invalid = |label: &str| Spoilt::from_cell(label) == Some(Spoilt::Invalid);
        self.head.as_ref().filter(|head| is_invalid(head.cells[at]) && self.blocks.len() == 1)?;
        let mut cells: BTreeSet<&str> = self.entries().filter_map(|entry| entry.cells.get(at).copied()).collect();
        cells.pop_first().filter(|_| cells.is_empty() && !self.entries().any(|entry| is_invalid(entry.label)))
    }

    /// The columns keep their positions in the file, and the titles of the blocks follow them.
    fn table(mut self, [label, figure]: [usize; 2]) -> Table {
        let width = self.head.as_ref().map_or(figure + 1, |head| head.cells.len());
        let own = |at: usize| {
            let header = match &self.head {
                Some(head) => head.cells[at],
                None if at == label => "choice",
                None if at == figure => "votes",
                None => "",
            };
            let invalid = self.invalid_in(at);
            let cell = |entry: &Entry<'g>| match at {
                _ if at == label => entry.label,
                _ if at == figure => without_words(entry.figure),
                _ => invalid.or(entry.cells.get(at).copied()).unwrap_or_default(),
            };
            column(at, header, self.entries().map(cell))
        };
        let title = |block: &'_ Block<'g>| block.station.clone().or(block.area.map(str::to_owned)).unwrap_or_default();
        let titles: Vec<String> = self.blocks.iter().map(title).collect();
        let places = self.blocks.iter().zip(&titles).flat_map(|(block, title)| block.entries.iter().map(|_| &**title));
        let header = if self.has_areas() { "constituency" } else { "station" };
        let columns =
            (0..width).map(own).chain((self.blocks.len() > 1).then(|| column(width, header, places))).collect();
        self.notes.sort_by_key(|(line, _)| *line);
        Table {
            columns,
            lines: self.entries().map(|entry| entry.line).collect(),
            others: self.notes,
            ..Table::default()
        }
    }
}
