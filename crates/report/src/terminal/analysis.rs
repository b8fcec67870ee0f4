//! Renders the sums by a column, and two results side by side.

use saylau_i18n::{Words, key, numbers, tr};
use saylau_tally::count::Account;
use saylau_tally::mapping::weight_decimals;
use saylau_tally::text::visible;

use super::table::{self, Align};
use crate::analysis::breakdown::{Breakdown, GroupSums, SlateSums};
use crate::analysis::slate_title;
use crate::analysis::swing::{Block, Row, Swings};
use crate::view::accounts::{ballots_cast, turnout};
use crate::view::previous::format_swing;
use crate::view::regions::pooled_note;
use crate::view::{law, lookup, rounds, status, titles};

/// The maximum number of options that fit side by side.
const MAX_OPTIONS: usize = 6;

/// The maximum number of characters of a name above a column.
const MAX_HEADING: usize = 16;

/// Formats a table whose first column has names, omitting the columns without figures.
fn lines(mut rows: Vec<Vec<String>>) -> Vec<String> {
    let width = rows[0].len();
    for column in 1..width {
        if rows[1..].iter().all(|row| row[column].is_empty()) {
            rows[0][column].clear();
        }
    }
    let columns: Vec<Align> = (0..width).map(|column| if column == 0 { Align::Left } else { Align::Right }).collect();
    table::lines(&rows, &columns)
}

fn join(paragraphs: impl Iterator<Item = Vec<String>>) -> String {
    let text = |lines: Vec<String>| lines.iter().flat_map(|line| [visible(line), "\n".into()]).collect::<String>();
    paragraphs.filter(|lines| !lines.is_empty()).map(text).collect::<Vec<_>>().join("\n")
}

/// Returns votes followed by their share, which is aligned to the right.
fn with_share(votes: &str, share: &str) -> String {
    [votes, &"        "[share.chars().count().min(7)..], share].concat()
}

impl Breakdown<'_> {
    /// Returns a table for each slate, with a row for each group.
    pub fn text(&self) -> String {
        let loaded = self.grouping.loaded;
        let words = &Words::new(self.language).with_decimals(weight_decimals(&loaded.mappings));
        let slate = |sums: &SlateSums| {
            let title = (self.slates.len() > 1).then(|| slate_title(&loaded.election, &sums.slate, words));
            title.into_iter().chain(self.slate_lines(sums, words)).collect()
        };
        let is_shortened = self.slates.iter().any(|sums| sums.order.len() > MAX_OPTIONS);
        let notes = [
            is_shortened.then(|| tr!(words, "groups-shortened", columns = MAX_OPTIONS)),
            self.has_merged.then(|| tr!(words, "groups-merged")),
        ];
        let slates = self.slates.iter().filter(|sums| !sums.groups.is_empty());
        join(slates.map(slate).chain([notes.into_iter().flatten().collect()]))
    }

    fn slate_lines(&self, SlateSums { slate, base, order, groups }: &SlateSums, words: &Words) -> Vec<String> {
        let shown = &order[..order.len().min(MAX_OPTIONS)];
        let heading = |option: &usize| {
            let name = slate.options[*option].name.get(self.language);
            match name.char_indices().nth(MAX_HEADING) {
                Some((end, _)) => format!("{}…", name[..end].trim_end()),
                None => name.to_owned(),
            }
        };
        let accounts = [key!("text-voters"), key!("text-ballots"), key!("text-turnout")].map(|key| words.message(key));
        let header = [self.grouping.by.unwrap_or_default().to_owned()]
            .into_iter()
            .chain(accounts)
            .chain(shown.iter().map(heading));
        let row = |GroupSums { name, count, options }: &GroupSums| {
            let figures = [count.account(Account::OnList), ballots_cast(slate.contest, count)];
            let figures = figures.map(|figure| figure.map_or_default(|figure| words.votes(figure)));
            let base = base.of(count).filter(|base| *base > 0);
            let votes = |option: &usize| {
                let votes = count.votes[*option];
                let share = base.map_or_default(|base| numbers::percent(votes, base, self.language));
                if options.contains(option) { with_share(&words.votes(votes), &share) } else { String::new() }
            };
            let name = if name.is_empty() { tr!(words, "group-empty") } else { name.clone() };
            let turnout = turnout(slate.contest, count, words).unwrap_or_default();
            [name].into_iter().chain(figures).chain([turnout]).chain(shown.iter().map(votes)).collect()
        };
        lines([header.collect()].into_iter().chain(groups.iter().map(row)).collect())
    }
}

impl Swings<'_> {
    /// Returns a line for each result that says what it is, and notes on what the figures leave out.
    pub fn heading(&self) -> String {
        let words = &Words::new(self.language);
        let mut rows = table::Rows::default();
        for (key, record) in [key!("compare-before"), key!("compare-after")].into_iter().zip(self.records) {
            let title =
                format!("{}, {}", titles::election(&record.election, words), rounds::format_dates(record, words));
            let state = status::banner(record, words).into_iter().chain(law::what_if(record, words));
            let mut merged = record.secrecy.merged.iter().filter(|_| self.by.is_some());
            let pooled = merged.find_map(|row| pooled_note(record, &row.contest, &row.constituency, words));
            rows.push(&words.message(key), [title].into_iter().chain(state).chain(pooled));
        }
        join([rows.lines()].into_iter())
    }

    /// Returns a table for each slate and place.
    pub fn text(&self) -> String {
        let words = self.records.map(|record| lookup::words(record, self.language));
        let has_several = self.blocks.iter().any(|block| block.title != self.blocks[0].title);
        let block = |Block { title, place, rows }: &Block| {
            let names = [has_several.then_some(title), (!place.is_empty()).then_some(place)];
            let name = names.into_iter().flatten().map(String::as_str).collect::<Vec<_>>().join(": ");
            let header = [key!("compare-before"), key!("compare-after"), key!("compare-swing"), key!("column-seats")];
            let header = [name].into_iter().chain(header.map(|key| words[0].message(key))).collect();
            lines([header].into_iter().chain(rows.iter().map(|row| cells(row, &words))).collect())
        };
        join(self.blocks.iter().map(block).chain([vec![tr!(&words[0], "compare-note")]]))
    }
}

fn cells(row: &Row, words: &[Words; 2]) -> Vec<String> {
    let language = words[0].language();
    let [before, after] = [0, 1].map(|side| match row.sides[side] {
        Some(own) if own.cast > 0 => {
            with_share(&words[side].votes(own.votes), &numbers::percent(own.votes, own.cast, language))
        }
        _ => "–".to_owned(),
    });
    let swing = row.swing().map_or_default(|swing| format_swing(swing, language));
    let seats = row.sides.map(|side| side.and_then(|own| own.seats));
    let [from, to] = seats.map(|seats| seats.map_or("–".to_owned(), |seats| words[0].whole(seats)));
    let seats = if seats == [None, None] { String::new() } else { format!("{from} → {to}") };
    vec![row.name.clone(), before, after, swing, seats]
}
