//! Makes a table of the minutes of a meeting, in which each motion has its votes below its title. Every figure from the
//! first votes on has to be explained, or else the sheet is left to the guesser.

use saylau_columns::headers::counts_votes;
use saylau_draft::request::{ColumnOption, DraftChoices};
use saylau_draft::words::choices::{bare_name, has_capitals, is_personal_name, is_protocol_line};
use saylau_draft::words::figures::is_figure;
use saylau_draft::words::tallies::{self, Side, Tally};
use saylau_draft::words::votes::names_part;
use saylau_draft::words::{has, has_any, has_digit, is_all, is_named_any, repeated, whole_number};
use saylau_reading::grid::Class;
use saylau_reading::{Grid, Table};
use saylau_statement::{Role, Statement};

use super::Motions;
use crate::state::MAX_ROWS;
use crate::state::cells::column;

/// The name of a place has no more words, as in `North branch`. A longer title may be a motion about one.
const PLACE_WORDS: usize = 3;

/// A title says within so many words that it is a motion, as `Special resolution 2` does.
const OPENING_WORDS: usize = 3;

/// A row without votes.
struct Text<'g> {
    line: u64,
    cells: Vec<&'g str>,
    /// Whether an empty row stands above it.
    is_apart: bool,
}

/// The votes on one motion, and the rows between them and those before.
#[derive(Default)]
struct Motion<'g> {
    above: Vec<Text<'g>>,
    /// That of its first votes.
    line: Option<u64>,
    tallies: Vec<Tally>,
    is_unanimous: bool,
}

/// The table of such minutes, with a row for each motion; `None` for any other sheet.
pub(crate) fn gather(grid: &Grid, choices: &DraftChoices) -> Option<Table> {
    if !choices.may_have_minutes() || choices.reading.is_some() || grid.lines().len() > MAX_ROWS {
        return None;
    }
    let all = motions(grid)?;
    let (_, motions) = all.split_last()?;
    motions.iter().find_map(|motion| motion.tally(Side::Against))?;
    let titles: Vec<&Text> = motions.iter().map(Motion::title).collect::<Option<_>>()?;
    let are_decided = all[1..].iter().all(|next| next.above.first().is_some_and(Text::is_outcome));
    let is_title = |text: &&Text| titles.iter().any(|title| title.line == text.line);
    let mut others = all.iter().flat_map(|motion| &motion.above).filter(|text| !is_title(text));
    let is_explained = motions.iter().all(Motion::is_whole)
        && name_motions(&titles, are_decided)
        && !others.any(|text| text.may_have_votes(text.line < titles[0].line));
    // A single table, or bare ones below each other, can be counted where they are.
    let is_document = motions.iter().any(|motion| motion.tallies.iter().any(|tally| tally.is_in_text))
        || (motions.len() > 1 && (are_decided || all[0].above.iter().any(Text::has_figure)));
    let mut table = (is_explained && is_document).then(|| table(&all, &titles))?;
    Motions::find(&mut table, &Statement::default())?;
    let agrees = |told: ColumnOption| told.names_files() || !matches!(told.role, Role::Choice | Role::Votes);
    choices.told().all(agrees).then_some(table)
}

/// Whether the `titles` are all written in one way, and none may be that of a place, a round or a recount. Unless they
/// say that they are motions, each needs its outcome.
fn name_motions(titles: &[&Text], are_decided: bool) -> bool {
    let names: Vec<String> = titles.iter().map(|title| title.text()).collect();
    let is_phrase = |title: &&Text| !title.names_motion() && !title.is_numbered() && !has_capitals(&title.text());
    let are_alike = titles.iter().all(|title| title.is_numbered()) || titles.iter().all(is_phrase);
    (titles.len() == 1 || titles.iter().all(|title| title.names_motion()) || (are_alike && are_decided))
        && !names.iter().any(|name| may_be_part(name))
        && repeated(names.iter().map(String::as_str)).is_empty()
}

/// The motions, and a last one without votes for the rows below them. `None` if a header of answers has no figures.
fn motions(grid: &Grid) -> Option<Vec<Motion<'_>>> {
    let is_used =
        |cells: &[&str]| cells.iter().find(|cell| !cell.is_empty()).is_some_and(|first| !first.starts_with('%'));
    let mut rows = grid.lines().filter(|(_, cells)| is_used(cells));
    let (mut all, mut last) = (vec![Motion::default()], 0);
    while let Some((mut line, mut cells)) = rows.next() {
        let tallies = if tallies::is_header(&cells) {
            let (below, figures) = rows.next()?;
            line = below;
            Some(tallies::in_columns(&cells, &figures)?)
        } else {
            tallies::in_row(&cells)
        };
        // Before any votes, `Total` counts the members.
        let has_begun = all.last()?.line.is_some();
        if let Some(tallies) = tallies.filter(|own| has_begun || own.iter().any(|one| one.side != Side::Total)) {
            let motion = all.last_mut()?;
            motion.is_unanimous |= cells.iter().any(|cell| has(cell, "unanimous"));
            motion.line.get_or_insert(line);
            motion.tallies.extend(tallies);
        } else {
            all.extend(has_begun.then(Motion::default));
            cells.retain(|cell| !cell.is_empty());
            all.last_mut()?.above.push(Text { line, cells, is_apart: line > last + 1 });
        }
        last = line;
    }
    all.extend(all.last()?.line.is_some().then(Motion::default));
    Some(all)
}

fn may_be_part(title: &str) -> bool {
    let name = bare_name(title);
    let is_place = || names_part(name) || has_any(name, &["of-voter", "premises"]) || is_all(name, "summary");
    is_named_any(name, &["round", "station"]) || (name.split(' ').count() <= PLACE_WORDS && is_place())
}

impl<'g> Motion<'g> {
    /// The row that is named or numbered as a motion, or else the first text of its paragraph.
    fn title(&self) -> Option<&Text<'g>> {
        let start = self.above.iter().rposition(|text| text.is_outcome() || text.has_figure()).map_or(0, |at| at + 1);
        let own = &self.above[start..];
        let paragraph = &own[own.iter().rposition(|text| text.is_apart).unwrap_or(0)..];
        let named = || own.iter().filter(|text| text.names_motion());
        let numbered = own.iter().rposition(Text::is_numbered);
        match (
            named().rfind(|text| has_digit(text.label()) || has(text.label(), "amendment")).or_else(|| named().next()),
            numbered,
        ) {
            (Some(title), _) => Some(title),
            // The last item of an agenda is no title.
            (None, Some(at)) => (own[at].is_apart || !own[..at].iter().any(Text::is_numbered)).then_some(&own[at]),
            (None, None) => paragraph.first(),
        }
    }

    fn tally(&self, side: Side) -> Option<&Tally> {
        self.tallies.iter().find(|tally| tally.side == side)
    }

    /// Whether it has votes for and against, and no figure twice.
    fn is_whole(&self) -> bool {
        self.tally(Side::For).is_some()
            && (self.is_unanimous || self.tally(Side::Against).is_some())
            && Side::ALL.into_iter().filter_map(|side| self.tally(side)).count() == self.tallies.len()
    }
}

impl Text<'_> {
    fn text(&self) -> String {
        self.cells.join(" ")
    }

    fn label(&self) -> &str {
        self.cells[0].split([':', '.', '–', '—']).next().unwrap_or_default()
    }

    fn is_outcome(&self) -> bool {
        is_all(self.label(), "elected")
            || (self.cells.iter().any(|cell| tallies::outcome(cell).is_some()) && !self.is_numbered())
    }

    fn names_motion(&self) -> bool {
        let label = self.label();
        // A bare `Agenda:` heads them all.
        label.split(' ').take(OPENING_WORDS).any(|word| has(word, "agenda"))
            && (has_digit(label) || self.text().len() > label.len() + 1)
    }

    fn is_numbered(&self) -> bool {
        let number = self.cells[0].split_once(' ').and_then(|(first, _)| first.strip_suffix(['.', ')']));
        number.and_then(whole_number).is_some() || (self.cells.len() > 1 && is_figure(self.cells[0]))
    }

    /// Whether a figure fills a cell, and does not number the row.
    fn has_figure(&self) -> bool {
        let numbers = usize::from(self.cells.get(1).is_some_and(|text| text.contains(char::is_alphabetic)));
        self.cells[numbers..].iter().any(|cell| is_figure(cell))
    }

    /// Whether it may have votes that were not read, or head a table. If it `is_at_top`, it may count the members.
    fn may_have_votes(&self, is_at_top: bool) -> bool {
        let text = self.text();
        let counts = |meaning| has_digit(&text) && has(&text, meaning);
        (tallies::is_spoken_of(&text) && tallies::outcome(&text).is_none())
            || has(&text, "casting")
            || counts("spoilt")
            || self.cells[1..].iter().any(|cell| counts_votes(cell))
            || if is_at_top {
                self.has_figure() && is_personal_name(self.cells[0]) && !is_protocol_line(&text.to_lowercase())
            } else {
                self.has_figure() || counts("proxy") || counts("way") || counts("voters")
            }
    }
}

/// A motion that lacks a line of abstentions or invalid ballots had none.
fn table(all: &[Motion], titles: &[&Text]) -> Table {
    let (motions, mut columns) = (&all[..titles.len()], Vec::new());
    let mut add = |header: &str, cells: Vec<String>| {
        columns.push(column(columns.len(), header, cells.iter().map(String::as_str)));
    };
    add("motion", titles.iter().map(|title| title.text()).collect());
    for first in Side::ALL.into_iter().filter_map(|side| motions.iter().find_map(|motion| motion.tally(side))) {
        let (header, none) = if first.side == Side::Total { ("Total", "") } else { (first.label.as_str(), "0") };
        let figure = |motion: &Motion| motion.tally(first.side).map_or(none.to_owned(), |own| own.figure.to_string());
        add(header, motions.iter().map(figure).collect());
    }
    let outcome = |next: &Motion| next.above.first().map(Text::text).filter(|text| tallies::outcome(text).is_some());
    add("outcome", all[1..].iter().map(|next| outcome(next).unwrap_or_default()).collect());
    // The titles and the outcomes are in the table, so that the notes are only what it lacks.
    let is_note = |(at, text): &(usize, &Text)| {
        let is_outcome = *at == 0 && text.line > titles[0].line && text.is_outcome();
        !is_outcome && titles.iter().all(|title| title.line != text.line)
    };
    let notes = all.iter().flat_map(|motion| motion.above.iter().enumerate()).filter(is_note);
    Table {
        columns,
        lines: motions.iter().filter_map(|motion| motion.line).collect(),
        others: notes.map(|(_, text)| (text.line, Class::Note)).collect(),
        ..Table::default()
    }
}
