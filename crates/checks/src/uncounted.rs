//! Looks for further votes in the files and sheets that are left out, beside ballots and beside totals.

use std::collections::{BTreeMap, BTreeSet};

use saylau_columns::words::year_of;
use saylau_draft::ask::common::leave_out;
use saylau_draft::ask::{Answer, Check, Ledger};
use saylau_draft::law::Tally;
use saylau_draft::words::choices::{counts_invalid, is_personal_name};
use saylau_draft::words::figures::{digit_runs, leading_figure, station_number};
use saylau_draft::words::votes::{is_remote_voting, is_unnamed, is_way_of_voting, names_place};
use saylau_draft::words::{
    choice_key, count_distinct, has, has_any, has_digit, header_role, is_all, is_marked, is_named, repeated, sum,
    whole_number,
};
use saylau_guess::propose::totals::sheets::is_summary;
use saylau_guess::state::MAX_TYPED_ROWS;
use saylau_reading::letterhead::heads_figures;
use saylau_statement::compile::visible;
use saylau_statement::says_total;
use saylau_tally::message::say;

/// A table that is not counted.
pub(super) struct Uncounted<'t> {
    /// What questions call it.
    pub called: String,
    pub file: &'t str,
    pub sheet: Option<&'t str>,
    /// The header, which may be a row like the others, and the rows below it. All are equally long.
    pub rows: Vec<Vec<&'t str>>,
    pub is_whole: bool,
    pub lacks_header: bool,
}

/// What a table would add to the votes of each choice, by its key.
struct Further<'t> {
    votes: BTreeMap<&'t str, u64>,
    /// The header of the choices, if the rows are ballots.
    header: Option<&'t str>,
    /// Whether the rows may say something else: that a member has paid, or who holds their proxy.
    is_doubtful: bool,
}

/// The key of the choice in each cell.
type Choices<'t> = [Vec<Option<&'t str>>];

impl<'h> Uncounted<'h> {
    /// Reads it under the `headers` of a counted table that is as wide. A further page often has none of its own.
    pub(super) fn borrow_header(&mut self, headers: &'h [String]) {
        self.rows[0].iter_mut().zip(headers).for_each(|(own, header)| *own = header);
        self.lacks_header = true;
    }

    /// Warns if it has votes for the choices of the `tallies`. It is a question if the table
    /// is a file or is named as a further part of the vote, and would change an outcome.
    /// `is_counted` knows the names of the others.
    pub(super) fn check(&self, tallies: &[Tally], is_counted: impl Fn(&str) -> bool, ledger: &mut Ledger) {
        let Some(request) = tallies.first().map(|tally| tally.law.request) else { return };
        let keys = keys(tallies);
        let key = |cell: &&str| {
            let without_initials =
                || cell.split([' ', '.']).filter(|word| word.chars().count() > 1).collect::<Vec<_>>().join(" ");
            let known = || {
                keys.get(&choice_key(cell))
                    .or_else(|| cell.contains('.').then(|| keys.get(&choice_key(&without_initials())))?)
            };
            cell.contains(char::is_alphabetic).then(known)??.as_deref()
        };
        let choices: Vec<Vec<_>> = self.rows.iter().map(|row| row.iter().map(key).collect()).collect();
        let label = self.sheet.unwrap_or_else(|| self.file.rsplit_once('.').map_or(self.file, |(stem, _)| stem));
        let place = station_number(label).map(|number| number.to_string());
        let is_next_page = self.lacks_header && (is_unnamed(label) || names_place(label) || is_named(label, "page"));
        let is_part = (is_remote_voting(label) || place.is_some() || is_next_page)
            && !is_counted(label)
            && !place.as_ref().is_some_and(|place| is_counted(place));
        let mut found = Vec::from_iter(self.below_names(&choices));
        for at in 0..self.rows[0].len() {
            let totals = self.beside_names(at, &choices);
            found.extend(
                totals
                    .is_empty()
                    .then(|| self.ballots(at, &choices, label, count_distinct(keys.values().flatten())))
                    .flatten(),
            );
            found.extend(totals);
        }
        found.extend(found.is_empty().then(|| self.within_cells(|cell| key(&cell))).flatten());
        if found.iter().any(|further| further.header.is_none() && tallies.iter().any(|tally| further.repeats(tally))) {
            return;
        }
        // A sheet may only lie beside the votes, but a file is given to be counted.
        let is_given = self.sheet.is_none() && !is_summary(label);
        // Only a whole summary of a single vote can be told from further votes by its figures.
        found
            .retain(|further| further.header.is_some() || is_part || (self.is_whole && tallies.len() == 1) || is_given);
        let name = self.sheet.unwrap_or(self.file);
        let Some(first) = found.first() else {
            // A station that has not reported may have a blank form.
            let is_blank =
                (place.is_some() || !label.contains(char::is_alphabetic)) && !is_counted(label) && is_form(&choices);
            if ((self.lacks_header || self.sheet.is_none()) && is_part && names_place(label)) || is_blank {
                ledger.remark(
                    Check::UncountedTable,
                    say!("“{}” is named like a part of this vote, and is not counted", visible(name)),
                );
            }
            return;
        };
        let skip = leave_out(if self.sheet.is_some() { "sheet" } else { "file" }, name);
        let name = visible(name);
        let decides = |further: &Further| !further.is_doubtful && tallies.iter().any(|tally| further.changes(tally));
        // Beside the candidates may stand their signatures or their expenses.
        let heads_votes = |header: &&str| heads_figures(header) || says_total(header) || is_all(header, "result");
        let is_headed = self.rows[0].len() == 1
            || self.rows[0].iter().any(heads_votes)
            || (1..self.rows[0].len()).any(|column| self.has_invalid(column));
        if (is_part || (is_given && is_headed)) && request.is_unreconciled() && found.iter().any(decides) {
            let question = say!(
                "“{name}” has votes that would change the outcome, and cannot be added to the others. Does it count?"
            );
            let advice = Answer::advice(say!("If so, put its votes into the table that is counted."));
            ledger.ask(Check::UncountedTable, &self.called, question, [advice, skip]);
        } else if let Some(header) = first.header.map(visible) {
            ledger.remark(Check::UncountedTable, say!("“{name}” is not counted, though it has choices under “{header}”; if these are votes, put them into the table that is counted"));
        } else {
            ledger.remark(Check::UncountedTable, say!("“{name}” has figures, and is not counted"));
        }
    }

    /// Whether a `column` has the number of invalid ballots after their label, as only one of votes does.
    fn has_invalid(&self, column: usize) -> bool {
        let has_figure = |row: &&Vec<&str>| whole_number(row[column]).is_some();
        let mut rows = self.rows.iter().skip(1).take(MAX_TYPED_ROWS).filter(has_figure);
        rows.any(|row| row[..column].last().is_some_and(|label| counts_invalid(label)))
    }

    /// The figures that stand in one cell with their choices: `For: 12, against: 5`. Failing that, those in a sentence
    /// about votes.
    fn within_cells<'t>(&self, key: impl Fn(&str) -> Option<&'t str>) -> Option<Further<'t>> {
        let (mut bare, mut worded) = (BTreeMap::new(), BTreeMap::new());
        for clause in self.rows.iter().take(MAX_TYPED_ROWS).flatten().flat_map(|cell| cell.split([',', ';'])) {
            // The number in `1. Ann Ash` is that of the line.
            let clause = clause.trim_start_matches(char::is_numeric).strip_prefix(['.', ')']).unwrap_or(clause);
            let clause = clause.split_once('(').filter(|(own, _)| has_digit(own)).map_or(clause, |(own, _share)| own);
            let [digits] = digit_runs(clause).collect::<Vec<_>>()[..] else { continue };
            let Some((figure, (name, unit))) = whole_number(digits).zip(clause.split_once(digits)) else { continue };
            let [name, unit] = [name, unit].map(|text| text.trim_matches(|sign: char| !sign.is_alphabetic()));
            if let Some(key) = key(name).filter(|_| unit.is_empty() || is_all(unit, "of-votes")) {
                bare.insert(key, figure);
            } else if has(clause, "of-votes") {
                worded.extend(
                    clause.split(|sign: char| !sign.is_alphabetic()).filter_map(&key).last().map(|key| (key, figure)),
                );
            }
        }
        // A list of the candidates may give their years of birth.
        let is_doubtful = bare.len() < 2
            || has(self.sheet.unwrap_or(self.file), "candidates")
            || bare.values().all(|own| year_of(&own.to_string()).is_some());
        worded.extend(bare);
        (worded.len() > 1).then_some(Further { votes: worded, header: None, is_doubtful })
    }

    /// The figures or marks in the columns that choices head.
    fn below_names<'t>(&'t self, choices: &Choices<'t>) -> Option<Further<'t>> {
        let rows: Vec<_> = self.rows[1..]
            .iter()
            .filter(|row| self.rows.len() == 2 || !row.iter().any(|cell| says_total(cell)))
            .collect();
        let figure = |cell: &str| whole_number(cell).or_else(|| is_marked(cell).map(u64::from));
        let of_column =
            |(key, at): (Option<&'t str>, usize)| Some((key?, sum(rows.iter().filter_map(|row| figure(row[at])))));
        let votes: BTreeMap<_, _> = choices[0].iter().copied().zip(0..).filter_map(of_column).collect();
        let first = choices[0].iter().position(Option::is_some)?;
        let are_marks = rows.iter().all(|row| is_marked(row[first]).is_some());
        (votes.len() > 1 && votes.values().any(|votes| *votes > 0)).then(|| Further {
            votes,
            header: are_marks.then_some(self.rows[0][first]),
            is_doubtful: false,
        })
    }

    /// Each column of figures after the choices in column `at`, or headed as votes, unless it numbers or describes them.
    fn beside_names<'t>(&'t self, at: usize, choices: &Choices<'t>) -> Vec<Further<'t>> {
        let named: Vec<_> = self.rows.iter().zip(choices).filter_map(|(row, keys)| Some((keys[at]?, row))).collect();
        let of_column = |column: usize| {
            let header = self.rows[0][column];
            let (mut votes, mut figures) = (BTreeMap::new(), BTreeSet::new());
            let figure = |cell: &str| leading_figure(cell).or_else(|| strokes(cell));
            for (key, figure) in named.iter().filter_map(|(key, row)| Some((*key, figure(row[column])?))) {
                let own = votes.entry(key).or_default();
                *own = sum([*own, figure]);
                figures.insert(figure);
            }
            let describes = || {
                votes.len() < named.len()
                    || figures.iter().copied().eq(1..=named.len() as u64)
                    || has_any(header, &["other-day", "serial", "of-person"])
                    || header_role(header).is_some_and(|role| role.account().is_none())
                    || has(self.sheet.unwrap_or(self.file), "candidates")
            };
            let are_votes = !header.contains('%')
                && (heads_figures(header) || says_total(header) || self.has_invalid(column) || !describes());
            (votes.len() > 1 && are_votes).then_some(Further {
                votes,
                header: None,
                is_doubtful: has_any(header, &["proxy", "names-person"]),
            })
        };
        let columns = (0..self.rows[0].len()).filter(|column| *column > at || heads_figures(self.rows[0][*column]));
        // A total may have more than the part that is counted.
        let total = columns.clone().filter(|column| says_total(self.rows[0][*column])).find_map(of_column);
        total.map_or_else(|| columns.filter_map(of_column).collect(), |total| vec![total])
    }

    /// The choices in column `at`, one vote each. A list of `all` candidates has each once, and either says what it is
    /// or has them in its first column.
    fn ballots<'t>(&'t self, at: usize, choices: &Choices<'t>, label: &str, all: usize) -> Option<Further<'t>> {
        let (header, mut votes) = (self.rows[0][at], BTreeMap::new());
        let named = choices.iter().filter_map(|keys| keys[at]);
        let ballots = named.clone().count();
        named.for_each(|key| *votes.entry(key).or_default() += 1);
        let is_list = votes.len() == ballots
            && (has(header, "candidates")
                || (at == 0
                    && (all <= ballots || has(label, "candidates"))
                    && !is_way_of_voting(label)
                    && !names_place(label.trim_end_matches(char::is_numeric))));
        let is_doubtful = votes.len() == ballots
            || (has(label, "proxy") && votes.len() == 1)
            || self.rows[1..].iter().all(|row| is_marked(row[at]).is_some());
        let below = choices[1..].iter().filter(|keys| keys[at].is_some()).count();
        (2 * below >= self.rows.len() && !is_list).then_some(Further { votes, header: Some(header), is_doubtful })
    }
}

/// Whether several choices stand in a table, each of them once.
fn is_form(choices: &Choices) -> bool {
    let named = || choices.iter().flatten().flatten().copied();
    named().nth(1).is_some() && repeated(named()).is_empty()
}

/// The number of a teller's strokes, such as `IIII`.
fn strokes(cell: &str) -> Option<u64> {
    let marks = cell.replace(' ', "");
    (!marks.is_empty() && marks.chars().all(|sign| "I|/".contains(sign))).then_some(marks.len() as u64)
}

/// The key of each choice, by itself and by each word of a person's name; `None` for a word that two have.
fn keys(tallies: &[Tally]) -> BTreeMap<String, Option<String>> {
    let names: BTreeSet<&str> = tallies.iter().flat_map(|tally| &tally.names).copied().collect();
    let mut keys = BTreeMap::new();
    for name in names.iter().filter(|name| is_personal_name(name)) {
        for word in name.split(' ').filter(|word| !word.contains('.')) {
            keys.entry(choice_key(word)).and_modify(|key| *key = None).or_insert_with(|| Some(choice_key(name)));
        }
    }
    keys.extend(names.into_iter().map(choice_key).map(|key| (key.clone(), Some(key))));
    keys
}

impl Further<'_> {
    fn of(&self, name: &str) -> Option<u64> {
        self.votes.get(choice_key(name).as_str()).copied()
    }

    /// Whether these are the counted votes once more.
    fn repeats(&self, tally: &Tally) -> bool {
        let both: Vec<_> =
            tally.names.iter().zip(&tally.votes).filter_map(|(name, votes)| Some((self.of(name)?, *votes))).collect();
        both.len() > 1 && both.iter().all(|(own, counted)| own == counted)
    }

    fn changes(&self, tally: &Tally) -> bool {
        let more =
            tally.names.iter().zip(&tally.votes).map(|(name, votes)| votes.saturating_add(self.of(name).unwrap_or(0)));
        tally.changes_outcome(&more.collect::<Vec<_>>(), tally.invalid)
    }
}
