//! Finds the notes above, below and beside the figures of a table. No list has every word for a ruling, so an unknown
//! note gets a warning too if the outcome depends on the votes that it speaks of.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::ask::{Argument, Check, Ledger};
use saylau_draft::request::Request;
use saylau_draft::source::Row;
use saylau_draft::words::choices::is_sentence;
use saylau_draft::words::notes::{Ruling, heads_remarks, is_routine};
use saylau_draft::words::{has, has_digit, is_all, whole_number};
use saylau_guess::propose::totals::TableReading;
use saylau_guess::state::protocol::lines::may_count_people;
use saylau_guess::state::{MAX_CATEGORIES, MAX_TYPED_ROWS};
use saylau_reading::column::{Column, Kind};
use saylau_reading::grid::Class;
use saylau_statement::Role;
use saylau_tally::message::say;

use super::papers::{Figure, Paper, PlaceResult};
use crate::notes::{Notes, not_applied};

pub(super) fn check(taken: &TableReading, papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    let papers: Vec<&Paper> = Paper::of_table(papers, taken).collect();
    let notes = Notes::new(papers.iter().flat_map(|paper| paper.names.iter().copied()), request);
    notes.check_names(&taken.open.files[0].public_name(), ledger);
    let annotated = Annotated { taken, papers, notes };
    annotated.check_lines(request, ledger);

    let all = taken.table.columns.iter().zip(taken.roles().columns);
    let others = all.filter(|(column, (role, _))| {
        *role == Role::Beside || (role.is_place() && column.header.is_none() && column.at > 0)
    });
    for column in others.map(|(column, _)| column).chain(&taken.open.remarks) {
        let may_have_notes =
            taken.table.rows() <= MAX_TYPED_ROWS || column.filled < taken.table.rows() || heads_notes(column);
        if column.kind == Kind::Text && may_have_notes && taken.open.is_unassigned(column.at) {
            annotated.check_column(column, ledger);
        }
    }
}

fn heads_notes(column: &Column) -> bool {
    heads_remarks(&column.name) || has(&column.name, "verdict")
}

struct Annotated<'a> {
    taken: &'a TableReading<'a>,
    papers: Vec<&'a Paper<'a>>,
    notes: Notes<'a>,
}

impl Annotated<'_> {
    fn check_lines(&self, request: &Request, ledger: &mut Ledger) {
        let TableReading { open, table, .. } = self.taken;
        for column in table.of_kind(Kind::Empty).filter(|column| column.name.contains(' ')) {
            self.notes.check(&column.name, None, &open.files[0].public_name(), ledger);
        }
        let stations = LazyCell::new(|| self.stations());
        for (place, (file, line), Row { cells, .. }) in self.lines() {
            let filled: Vec<&str> = cells.iter().map(String::as_str).filter(|cell| !cell.is_empty()).collect();
            let is_skipped = request.filters.iter().any(|filter| filled.iter().any(|cell| filter.fits(cell)));
            if is_skipped || filled.iter().skip(1).any(|cell| whole_number(cell).is_some()) || filled.len() > 2 {
                continue;
            }
            let note = filled.join(" ");
            if self.notes.check(&note, None, &place, ledger) || !is_sentence(&note) {
                continue;
            }
            // In a station's own file, a remark need not name it.
            let is_remark = note
                .split_once(':')
                .is_some_and(|(head, rest)| is_all(head, "remarks") && !is_routine(rest) && !has(rest, "complaint"));
            if is_remark && stations.is_empty() && self.depends_on_file(file) {
                self.notes.warn(not_applied(&place), ledger);
            } else {
                let is_title = table.lines.first().is_some_and(|first| line < table.place(*first).1);
                let may_move_quorum = request.has_quorum() && !is_title && may_count_people(&note);
                self.notes.check_unknown(
                    &note,
                    is_title,
                    &stations,
                    |own| may_move_quorum || self.depends_on(own),
                    &place,
                    ledger,
                );
            }
        }
    }

    /// The rows that may be titles or footnotes, each with its file and line. A small table may have been gathered or
    /// turned, so all rows of its file are taken.
    fn lines(&self) -> Vec<(String, (usize, u64), Row)> {
        let TableReading { open, table, .. } = self.taken;
        if table.rows() > MAX_TYPED_ROWS {
            let notes = table.others.iter().filter(|(_, class)| matches!(class, Class::Note | Class::Signature));
            let rows = open.rows(notes.map(|(line, _)| *line).chain(table.lines.last().copied()));
            return rows.into_iter().map(|(line, row)| (open.line_called(line), table.place(line), row)).collect();
        }
        let mut all = Vec::new();
        for (at, file) in open.files.iter().enumerate() {
            let rows = file.rows(&(1..=memchr::memchr_iter(b'\n', &file.beginning).count() as u64 + 1).collect());
            // The sheets of several workbooks are mostly named alike.
            let own = file.path.file_name().filter(|_| open.files.len() > 1 && file.sheet().is_some());
            let name = own.map_or_else(|| file.public_name(), |own| own.to_string_lossy().into_owned());
            let others = rows.into_iter().filter(|(_, row)| !table.head.contains(&row.cells));
            all.extend(others.map(|(line, row)| (format!("{name}:{line}"), (at, line), row)));
        }
        all
    }

    /// The names of the places, unless each file is one.
    fn stations(&self) -> Vec<&str> {
        let papers = self.papers.iter().filter(|paper| paper.places.len() > self.taken.open.files.len());
        let all = papers.flat_map(|paper| &paper.places).filter_map(|place| place.station().pop());
        all.collect::<BTreeSet<_>>().into_iter().collect()
    }

    /// Whether an outcome is another without the votes of this candidate or place.
    fn depends_on(&self, subject: &str) -> bool {
        self.papers.iter().any(|paper| {
            paper.depends_on(|place, figure| {
                paper.names[figure.name] == subject || place.station().last() == Some(&subject)
            })
        })
    }

    /// Whether an outcome is another without the votes of the file with this index.
    fn depends_on_file(&self, file: usize) -> bool {
        let is_own = |place: &PlaceResult| place.is_of(self.taken) && place.line().0 == file;
        self.papers.iter().any(|paper| paper.depends_on(|place, _| is_own(place)))
    }

    fn check_column(&self, column: &Column, ledger: &mut Ledger) {
        let TableReading { open, table, .. } = self.taken;
        let (mut noted, mut unknown) = (BTreeMap::new(), BTreeSet::new());
        for paper in &self.papers {
            let places = paper.places.iter().filter(|place| place.is_of(self.taken));
            for figure in
                places.flat_map(|place| &place.figures).filter(|own| own.votes > 0 && column.cells[own.row] > 0)
            {
                let name = (!self.taken.is_wide()).then_some(paper.names[figure.name]);
                noted.entry((column.cells[figure.row], name)).or_insert(figure.row);
            }
        }
        noted.extend(
            self.taken.total_rows().filter(|row| column.cells[*row] > 0).map(|row| ((column.cells[row], None), row)),
        );
        for ((code, name), row) in noted {
            let (note, place) = (column.text(row), open.line_called(table.lines[row]));
            if self.notes.check(note, name, &place, ledger) {
                continue;
            }
            if has_digit(note) && Ruling::all(note).next().is_some() {
                self.notes.warn(not_applied(&place), ledger);
            } else if !is_routine(note) {
                unknown.insert(code);
            }
        }
        let decides = |code: &u32| {
            let has_note =
                |place: &PlaceResult, figure: &Figure| place.is_of(self.taken) && column.cells[figure.row] == *code;
            self.papers.iter().any(|paper| paper.depends_on(has_note))
        };
        // Where every row has a note, half of them are no exception.
        let limit = table.rows() + usize::from(column.filled < table.rows());
        let is_exception = 2 * column.cells.iter().filter(|code| unknown.contains(code)).count() < limit;
        if heads_notes(column) && is_exception && unknown.iter().take(MAX_CATEGORIES).any(decides) {
            let (at, option) = (column.at + 1, Argument::column("none", column.at + 1));
            let text = say!(
                "the outcome depends on votes that have a note in column {at}; if no note changes them, add {option}"
            );
            ledger.suggest(Check::NoteNotApplied, &text, option);
        }
    }
}
