//! Finds ballots that count for somebody although a remark or their status calls them invalid.

use std::collections::BTreeSet;

use saylau_columns::words::Word;
use saylau_draft::ask::common::{counted_in_favour, skip_rows};
use saylau_draft::ask::{Answer, Argument, Check, Ledger, Remark};
use saylau_draft::request::filters::filter_option;
use saylau_draft::request::{DraftChoices, DraftKind, RowFilter};
use saylau_draft::source::rows::Stray;
use saylau_draft::words::choices::{heads_status, is_sentence};
use saylau_draft::words::notes::{Ruling, heads_remarks, is_trivial};
use saylau_draft::words::{self, Spoilt, file_name};
use saylau_guess::propose::ballots::BallotSet;
use saylau_guess::state::{MAX_CATEGORIES, MAX_TYPED_ROWS};
use saylau_sheets::input::InputPath;
use saylau_statement::compile::visible;
use saylau_tally::message::say;

use super::LooseEnds;
use crate::notes::{Notes, not_applied};

impl LooseEnds<'_> {
    /// Checks the titles above the ballots, the remarks between and below them, and those in the names.
    pub(super) fn check_footnotes(&self, at: usize, ledger: &mut Ledger) {
        let read @ BallotSet { files, table, roles, .. } = &self.all[at];
        let papers = self.election.contests.iter().flat_map(|contest| &contest.papers);
        let standing = papers.flat_map(|paper| &paper.options).filter(|option| option.role != Some("withdrawn"));
        let notes = Notes::new(standing.map(|option| option.name.as_str()), self.request);

        let is_open = |stray: &&Stray| !self.request.filters.iter().any(|filter| filter.fits(&stray.label));
        let rows = files.strays.iter().filter(is_open).map(|stray| stray.row.join(" "));
        let place = file_names(&files.paths);
        notes.check_names(&place, ledger);
        let places = roles.station.iter().filter(|own| **own < table.file() && table.columns[**own].varies());
        let stations: Vec<&str> =
            places.clone().flat_map(|own| &table.columns[*own].values).map(String::as_str).collect();
        let depends_on = |subject: &str| {
            self.changes_outcome(at, &|group| {
                let mut columns = places.clone().chain(&roles.choices).map(|own| &table.columns[*own]);
                columns.any(|column| column.values[column.code(group)] == subject)
            })
        };
        // `26 Bob Elm` is a ballot that has lost its separator.
        let is_ballot = |note: &str| {
            note.starts_with(char::is_numeric)
                && is_chosen(read, note.trim_start_matches(|sign: char| !sign.is_alphabetic()))
        };
        if files.strays.iter().filter(is_open).any(|stray| is_ballot(&stray.label)) {
            notes.warn(not_applied(&place), ledger);
        }
        let titles: BTreeSet<&String> = files.titles.iter().flatten().collect();
        for note in rows.chain(titles.iter().copied().cloned()) {
            if !notes.check(note.trim(), None, &place, ledger) {
                let stations = if titles.contains(&note) { &[] } else { &stations[..] };
                notes.check_unknown(note.trim(), titles.contains(&note), stations, depends_on, &place, ledger);
            }
        }
    }

    pub(super) fn check_remarks(&self, table: usize, position: usize, ledger: &mut Ledger) {
        let read = &self.all[table];
        let column = &read.table.columns[position];
        let is_remark = heads_remarks(&column.header);
        let calls_invalid = |(cell, spoilt): (&String, &Option<Spoilt>)| {
            spoilt.or_else(|| Spoilt::from_cell(cell).filter(|_| read.survey.is_some())) == Some(Spoilt::Invalid)
        };
        let rulings = column.invalid_rulings().filter(|_| {
            (column.is_told || heads_status(&column.header)) && (read.files.form.is_some() || read.is_typed_list())
        });
        let invalid: Vec<bool> = rulings.unwrap_or_else(|| {
            column.values.iter().zip(&column.spoilt).filter(|_| is_remark).map(calls_invalid).collect()
        });
        if !invalid.contains(&true) {
            return self.check_notes(table, position, ledger);
        }
        let is_disputed = |group: usize| invalid[column.code(group)] && has_vote(read, group);
        let rows: u64 =
            read.table.groups().filter(|group| is_disputed(*group)).map(|group| read.table.rows[group]).sum();
        let (header, at) = (column.display_name(), column.option());
        // `Invalid: not signed` is a ruling, and `replaces a spoilt paper` is none.
        let is_ruling = |group: usize| {
            let first = column.values[column.code(group)].split(' ').next();
            is_disputed(group)
                && first.is_some_and(|word| words::has(word, "spoilt") || words::is_marked(word).is_some())
        };
        if column.is_told && read.table.groups().any(is_disputed) {
            let values = column.values.iter().zip(&invalid).filter(|(_, is_invalid)| **is_invalid);
            let skips = values.map(|(value, _)| filter_option(&read.files.headers, position, value, RowFilter::skip));
            let ways = [Answer::advice(say!("If so, write “invalid” in place of their choices.")), skip_rows(skips)];
            ledger.ask(
                Check::RowStatus,
                &read.files.display_name,
                say!("“{header}” cannot change how these ballots count. Are those that it marks invalid?"),
                ways,
            );
        } else if self.asking.choices.decides()
            && (read.table.groups().any(is_ruling) || self.changes_outcome(table, &is_disputed))
        {
            let question = say!("“{header}” calls ballots with a choice invalid ({rows}). Are they?");
            ledger.ask(
                Check::RowStatus,
                &read.files.display_name,
                question,
                [
                    Answer::new([Argument::column("status", &at)], say!("yes")),
                    Answer::new([Argument::column("none", &at)], say!("count all rows")),
                ],
            );
        } else if rows > 0 {
            let text = say!(
                "ballots that “{header}” calls invalid ({rows}) are counted as votes; --column status={at} makes them invalid"
            );
            ledger.warn(Check::RowStatus, Remark::new(&text, [Argument::column("status", at)]));
        }
    }

    /// Warns if the outcome depends on the few ballots that have a note, since no list has all words for a ruling. A note
    /// may name a voter, and is not quoted.
    fn check_notes(&self, table: usize, at: usize, ledger: &mut Ledger) {
        let read = &self.all[table];
        let column = &read.table.columns[at];
        if column.is_told || !column.varies() || !Word::Notes.heads(&column.header) || !self.asking.choices.decides() {
            return;
        }
        // A vote may have slipped into the next column.
        if column.values.iter().take(MAX_TYPED_ROWS).any(|note| is_chosen(read, note)) {
            return ledger.remark(Check::NoteNotApplied, not_applied(&file_names(&read.files.paths)));
        }
        let open: Vec<bool> = column.values.iter().map(|note| !is_trivial(note)).collect();
        let has_note = |group: usize| open[column.code(group)] && has_vote(read, group);
        let rows: u64 = read.table.groups().filter(|group| has_note(*group)).map(|group| read.table.rows[group]).sum();
        let decides = |code: usize| self.changes_outcome(table, &|group| column.code(group) == code && has_note(group));
        if 2 * rows < read.table.rows.iter().sum()
            && (self.changes_outcome(table, &has_note) || (0..open.len()).take(MAX_CATEGORIES).any(decides))
        {
            let (header, option) = (column.display_name(), Argument::column("none", column.option()));
            let text = say!(
                "ballots with a note under “{header}” are counted, and the outcome depends on them; if no note makes a ballot invalid, add {option}"
            );
            ledger.suggest(Check::NoteNotApplied, &text, option);
        } else {
            let is_ruling = |note: &String| {
                words::has(note, "defect")
                    || Ruling::all(note).any(|own| matches!(own, Ruling::Withdrawal | Ruling::Exclusion))
            };
            let rulings: Vec<bool> = column.values.iter().map(is_ruling).collect();
            if read.table.groups().any(|group| rulings[column.code(group)] && has_vote(read, group)) {
                ledger.remark(Check::NoteNotApplied, not_applied(&file_names(&read.files.paths)));
            }
        }
    }
}

/// Warns of votes in a file or a box that is named after ballots that do not count. Under the law, `against` beside a
/// name is such a sign too.
pub(super) fn check_piles(
    read @ BallotSet { table, roles, .. }: &BallotSet,
    choices: &DraftChoices,
    ledger: &mut Ledger,
) {
    let is_by_law = choices.kind != DraftKind::Custom && !choices.answers();
    for (at, column) in table.columns.iter().enumerate().take(table.file() + 2) {
        let is_other = column.is_told
            || roles.choices.contains(&at)
            || heads_status(&column.header)
            || (at < table.file() && heads_remarks(&column.header));
        if is_other || column.values.len() < 2 || (at < table.file() && column.values.len() > MAX_CATEGORIES) {
            continue;
        }
        let is_mark = words::is_all(&column.header, "tick") || column.values.iter().any(|own| own == "+");
        let rejects = |value: &str| {
            words::is_all(value, "struck") || (is_mark && !value.is_empty() && words::is_marked(value) == Some(false))
        };
        let rules_out = |value: &String| {
            let name = value.rsplit_once('.').filter(|_| at == table.file()).map_or(value.as_str(), |(stem, _)| stem);
            let name = name.replace(char::is_numeric, "");
            words::consists_of(&name, "spoilt", &["papers", "station"])
                || (at >= table.file() && words::is_all(&name, "void"))
                || (is_by_law
                    && (words::is_all(&name, "opposes") || rejects(value))
                    && roles.choices.iter().all(|own| *own < table.file()))
        };
        for (code, value) in column.values.iter().enumerate().filter(|(_, value)| rules_out(value)).take(MAX_CATEGORIES)
        {
            if table.groups().any(|group| column.code(group) == code && has_vote(read, group)) {
                ledger.remark(Check::RowStatus, say!("the ballots of “{}” count for the choices on them; if they must not, write “invalid” in place of those", visible(value)));
            }
        }
    }
}

/// Warns of a title which says that marks are strikes, and of a sentence about invalid ballots where no ballot is one.
pub(super) fn check_legends(read @ BallotSet { files, table, .. }: &BallotSet, ledger: &mut Ledger) {
    let explains_mark = |title: &&String| {
        words::has(title, "struck") && title.split([' ', '=']).next().and_then(words::is_marked) == Some(true)
    };
    if let Some(title) = files.titles.iter().flatten().find(explains_mark) {
        ledger.remark(Check::VotesAgainst, counted_in_favour(&visible(title)));
    }
    let is_ruling = |cell: &String| {
        is_sentence(cell) && words::has(cell, "spoilt") && cell.contains(|sign| ('1'..='9').contains(&sign))
    };
    if files
        .strays
        .iter()
        .chain(&files.doubtful)
        .flat_map(|stray| &stray.row)
        .chain(files.titles.iter().flatten())
        .any(is_ruling)
        && table.groups().all(|group| has_vote(read, group))
    {
        ledger.remark(Check::NoteNotApplied, say!(
            "a note speaks of invalid ballots, and all are counted as valid; write “invalid” in place of their choices"
        ));
    }
}

/// The first and the last of these files, without the folders, which must not appear in a result.
fn file_names(paths: &[InputPath]) -> String {
    let ends = paths.iter().take(1).chain(paths.iter().skip(1).next_back());
    ends.map(|path| file_name(path)).collect::<Vec<_>>().join(" … ")
}

fn is_chosen(read: &BallotSet, name: &str) -> bool {
    let choices = read.roles.choices.iter().map(|at| &read.table.columns[*at]);
    choices
        .flat_map(|choice| choice.values.iter().zip(&choice.spoilt))
        .any(|(own, spoilt)| own == name && spoilt.is_none())
}

fn has_vote(read: &BallotSet, group: usize) -> bool {
    let mut choices = read.roles.choices.iter().map(|at| &read.table.columns[*at]);
    !read.is_spoilt(group) && choices.all(|choice| choice.spoilt[choice.code(group)].is_none())
}

/// Warns of votes whose ruling, under a header such as `Valid`, is neither yes nor no.
pub(super) fn check_unknown(BallotSet { table, roles, .. }: &BallotSet, ledger: &mut Ledger) {
    let Some((at, invalid)) = &roles.status else { return };
    let column = &table.columns[*at];
    let is_known = |value: &str| words::is_marked(value).is_some() || words::is_all(value, "counts");
    let unknown = column
        .values
        .iter()
        .zip(invalid)
        .filter(|(value, is_invalid)| !**is_invalid && !is_known(value) && Spoilt::from_cell(value).is_none());
    let options: Vec<Argument> = unknown.map(|(value, _)| Argument::invalid(value)).take(MAX_CATEGORIES).collect();
    if !options.is_empty() && heads_status(&column.header) && !words::has(&column.header, "state") {
        let text = say!(
            "ballots with an unknown word under “{}” count as valid; if they are not, add {}",
            column.display_name(),
            Argument::typed(&options)
        );
        ledger.remark(Check::RowStatus, Remark::new(&text, options));
    }
}
