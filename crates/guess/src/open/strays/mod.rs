//! Finds the headings, sums, remarks and signatures that people put among ballots. Counted as ballots, they would add
//! votes, or raise the majority that is needed.

pub(super) mod codes;

mod pattern;
pub mod search;

mod tally;
mod unused;

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use saylau_draft::request::Hints;
use saylau_draft::source::rows::looks::{
    filled, is_alone, is_empty, is_field, is_footer, is_formal, is_key, is_phrase, is_rule, is_signed, is_spoilt,
    is_worded, names_holder, names_winner, punctuation, signs,
};
use saylau_draft::source::rows::{Division, Kind, MIN_BALLOTS, Row, Stray, signatures};
use saylau_draft::words::choices::{has_capitals, is_personal_name, is_sentence, role};
use saylau_draft::words::notes::Ruling;
use saylau_draft::words::rounds::round_named;
use saylau_draft::words::times::{has_day, names_day};
use saylau_draft::words::votes::{may_name_vote, names_place, number_of, office};
use saylau_draft::words::{has, has_digit, header_role, heads_voters, is_all, is_named_any, whole_number};
use saylau_sheets::alike::fold;
use saylau_statement::{Role, says_total};

use self::pattern::Pattern;

/// A name alone in a single column may be a heading if so many ballots above and below it have no name in common.
const NEAREST_BALLOTS: usize = 50;

/// What the user says that ballots hold.
#[derive(Clone, Copy)]
pub struct Stated<'s> {
    pub hints: &'s Hints,
    /// The cells of the ballot paper, folded.
    pub listed: &'s BTreeSet<String>,
}

impl Stated<'_> {
    fn is_choice(&self, cell: &str) -> bool {
        self.hints.explains(cell)
            || self.hints.is_invalid(cell)
            || (cell.contains(char::is_alphabetic) && self.listed.contains(&fold(cell)))
    }

    fn confirms(&self, label: &str) -> bool {
        self.hints.same.iter().any(|(written, meant)| written == label && meant == label)
    }
}

/// The strays among the `rows` below these `headers`. An empty line is an empty row.
fn find(headers: &[String], rows: &[Row], stated: Stated) -> Vec<Stray> {
    if let Some((above, signatures)) = signatures::below_few_rows(rows) {
        return [find(headers, above, stated), signatures].concat();
    }
    let unused = unused::lines(headers, rows);
    if unused.is_empty() {
        return unlike_ballots(headers, rows, stated);
    }
    let lines = rows[unused.clone()].iter().filter_map(|row| {
        let (column, label) = filled(row).next()?;
        Some(Stray { column, label: label.clone(), kind: Kind::Doubtful, divides: None, row: row.clone() })
    });
    lines.chain(unlike_ballots(headers, &[&rows[..unused.start], &rows[unused.end..]].concat(), stated)).collect()
}

fn unlike_ballots(headers: &[String], rows: &[Row], stated: Stated) -> Vec<Stray> {
    let is_data = |row: &&Row| !is_empty(row) && *row != headers;
    let pattern = Pattern::of(&rows.iter().filter(is_data).collect::<Vec<_>>(), headers);
    let sheet = Sheet::new(headers, rows, pattern);
    let kinds: Vec<_> =
        (0..rows.len()).map(|at| is_data(&&rows[at]).then(|| sheet.stated_kind(at, stated)).flatten()).collect();
    let all = || rows.iter().zip(&kinds);
    let ballots = all().filter(|(_, kind)| kind.is_none()).count();
    // The pattern is that of the ballots only if they are most of the rows.
    if ballots == rows.len() || 2 * ballots < rows.len() {
        return Vec::new();
    }
    let counted = all().filter(|(_, kind)| !kind.is_some_and(Kind::is_left_out));
    let counted: BTreeSet<_> = counted.flat_map(|(row, _)| filled(row)).chain(filled(headers)).collect();
    let stray = |(at, (row, kind)): (usize, (&Row, &Option<Kind>))| {
        let (kind, cells) = ((*kind)?, || filled(row).filter(|(at, _)| *at < headers.len()));
        // Among the numbers of ballots, the scanner keeps only labels without digits. A figure outside the
        // choices may be the station of another file.
        let is_lost = |(at, cell): &(usize, &String)| sheet.pattern.key == Some(*at) && has_digit(cell);
        let own = cells()
            .filter(|cell| !counted.contains(cell))
            .min_by_key(|cell| (is_lost(cell), is_key(cell.1) && !sheet.pattern.has_choices_in(cell.0)));
        let (column, label) = own.or_else(|| cells().next())?;
        let divides = sheet.divides(at).filter(|_| kind != Kind::Signature);
        let stray = Stray { column, label: label.clone(), kind, divides, row: row.clone() };
        Some(if own.is_some() { stray } else { stray.counted() })
    };
    all().enumerate().filter_map(stray).chain(sheet.gap_like_ballot(&kinds)).collect()
}

struct Sheet<'s> {
    headers: &'s [String],
    rows: &'s [Row],
    pattern: Pattern<'s>,
    /// The first row below the last evident ballot, and the first empty one from there.
    end: usize,
    gap: usize,
    /// The rows from `end` on that are signatures, dates, sentences or sums.
    evident: Vec<usize>,
    /// The rows that list those who were absent, with their headings.
    absentees: BTreeSet<usize>,
    /// The rows of the tellers' own count.
    tally: BTreeMap<usize, Kind>,
    inner: OnceCell<Range<usize>>,
}

impl<'s> Sheet<'s> {
    fn new(headers: &'s [String], rows: &'s [Row], pattern: Pattern<'s>) -> Self {
        let mut sheet = Self {
            headers,
            inner: OnceCell::new(),
            rows,
            pattern,
            end: 0,
            gap: 0,
            evident: Vec::new(),
            absentees: BTreeSet::new(),
            tally: tally::rows(headers, rows),
        };
        let is_ballot = |row: &Row| {
            let is_labelled =
                || (signs(row) || names_winner(row) || is_field(row)) && !sheet.pattern.begins_like_others(row);
            let may_be = || sheet.pattern.key.is_none() && !is_labelled();
            (sheet.pattern.has_key(row) || may_be())
                && sheet.pattern.sums(row) == 0
                && sheet.pattern.has_vote(row)
                && !sheet.is_total(row)
        };
        let end = (0..rows.len())
            .rfind(|at| !sheet.tally.contains_key(at) && is_ballot(&rows[*at]))
            .map_or(rows.len(), |last| last + 1);
        (sheet.end, sheet.gap) = (end, end + rows[end..].iter().take_while(|row| !is_empty(row)).count());
        sheet.evident = (end..rows.len()).filter(|at| sheet.is_evident(*at)).collect();
        let heads_absentees = |row: &Row| {
            is_alone(row)
                && filled(row).all(|(at, cell)| {
                    !sheet.pattern.may_have_choices_in(at) && sheet.names_voters(at) && is_all(cell, "absent")
                })
        };
        for start in (0..rows.len()).filter(|at| heads_absentees(&rows[*at])).collect::<Vec<_>>() {
            let is_name = |(_, cell): (usize, &String)| {
                has_capitals(cell)
                    && !(may_name_vote(cell)
                        || names_place(cell)
                        || has_digit(cell)
                        || has(cell, "void")
                        || cell.contains(':'))
            };
            let names = rows[start + 1..].iter().take_while(|row| is_alone(row) && filled(row).all(is_name)).count();
            sheet.absentees.extend(start..=start + names);
        }
        sheet
    }

    /// Whether a row is the header in another case, or the dashes that a program draws under it.
    fn is_like_header(&self, row: &Row) -> bool {
        let is_same = |(cell, header): (&String, &String)| {
            cell.len() == header.len() && cell.to_lowercase() == header.to_lowercase()
        };
        (row.len() > 1 && row.len() == self.headers.len())
            && (row.iter().zip(self.headers).all(is_same) || row.iter().all(|cell| cell.starts_with("---")))
    }

    /// Whether a row is the first, and shows how to fill in the others.
    fn is_example(&self, at: usize) -> bool {
        // Among surnames or initials, `Sample` is one more.
        let is_short = |cell: &String| !cell.contains(' ') && !is_key(cell);
        let says_so = |(at, cell): (usize, &String)| {
            !self.pattern.may_have_choices_in(at)
                && is_all(cell, "example")
                && (cell.contains(char::is_lowercase) || !cell.contains('.'))
                && !self.rows[self.end - 1].get(at).is_some_and(is_short)
        };
        at == 0 && filled(&self.rows[0]).take(2).any(says_so)
    }

    /// Whether a row of a single column stands above all evident ballots, and is unlike them or an empty row follows.
    fn may_be_title(&self, at: usize) -> bool {
        let top = self.rows.iter().take(MIN_BALLOTS).take_while(|row| !self.pattern.has_vote(row));
        let is_title = |(_, cell): (usize, &String)| {
            has_day(cell)
                || is_all(cell, "person")
                || (cell.contains(' ')
                    && !(has_capitals(cell)
                        || is_spoilt(cell)
                        || role(cell).is_some()
                        || self.pattern.is_like_choices(0, cell)))
        };
        let may_lack_header = || header_role(&self.headers[0]).is_none() && self.headers[0].contains(' ');
        self.headers.len() == 1
            && at < MIN_BALLOTS
            && top.skip(at).any(|row| is_empty(row) || (may_lack_header() && filled(row).all(is_title)))
    }

    /// Whether such a row has a day, and the choices are no days or numbers.
    fn is_dated_title(&self, at: usize) -> bool {
        let is_numbered = |row: &Row| self.pattern.has_vote(row) && has_digit(&row[0]);
        self.may_be_title(at) && self.rows[at].iter().any(|cell| has_day(cell)) && !self.rows.iter().any(is_numbered)
    }

    /// Whether a row has nothing but a day, in a column where ballots have none.
    fn is_day(&self, row: &Row) -> bool {
        // Among addresses, `12 March Road` is one more.
        let may_be_day = |cell: &str| names_day(cell) || (has_digit(cell) && cell.contains(' '));
        let is_odd = |at: usize| {
            !self.pattern.may_have_choices_in(at)
                && self.rows[self.end - 1].get(at).is_some_and(|usual| !usual.is_empty() && !may_be_day(usual))
        };
        is_alone(row) && filled(row).all(|(at, cell)| is_odd(at) && names_day(cell))
    }

    /// Whether a row has only a line of dashes, in a column where no voter could have drawn it.
    fn is_rule_beside_choices(&self, row: &Row) -> bool {
        self.pattern.key.is_none()
            && is_alone(row)
            && is_rule(row)
            && self.headers.len() > 1
            && !row[0].is_empty()
            && header_role(&self.headers[0]).is_some_and(Role::is_place)
    }

    /// Whether a row below the ballots shows by itself that it is none.
    fn is_evident(&self, at: usize) -> bool {
        let (row, pattern) = (&self.rows[at], &self.pattern);
        (at > self.gap && pattern.sums(row) > 0)
            || pattern.adds_marks(row)
            || self.tally.contains_key(&at)
            || (is_formal(row) && !pattern.has_vote(row) && !self.is_like_ballot(row))
    }

    /// Whether a row may be the only vote for a choice, or a blank ballot: it begins with a voter's name, or with what
    /// is written as the choices in that column are.
    fn is_like_ballot(&self, row: &Row) -> bool {
        let is_usual = |(at, cell): (usize, &String)| {
            (self.names_voters(at) && is_personal_name(cell)) || self.pattern.is_like_choices(at, cell)
        };
        !signs(row)
            && !is_field(row)
            && filled(row).next().is_some_and(|cell| !has_digit(cell.1) && !cell.1.contains(':') && is_usual(cell))
    }

    /// Whether ballots name their voter in this column, who may be the chair.
    fn names_voters(&self, column: usize) -> bool {
        self.headers.get(column).is_some_and(|header| heads_voters(header))
    }

    /// The kind of a row, where what is `stated` overrules a guess. A candidate's sum is no vote even so.
    fn stated_kind(&self, at: usize, stated: Stated) -> Option<Kind> {
        let (kind, row) = (self.kind(at).or_else(|| self.divides(at).map(|_| Kind::Doubtful))?, &self.rows[at]);
        if self.may_be_title(at) && filled(row).all(|(_, cell)| stated.listed.contains(&fold(cell))) {
            return None;
        }
        let is_sum = self.pattern.sums(row) > 0 && !is_alone(row);
        let is_confirmed = |(_, cell): (usize, &String)| stated.confirms(cell) && !self.is_chosen(cell);
        let is_vote = |(at, cell): (usize, &String)| self.pattern.may_have_choices_in(at) && stated.is_choice(cell);
        Some(match kind {
            _ if filled(row).any(is_confirmed) => Kind::Confirmed,
            Kind::Unlikely if !is_sum && filled(row).any(is_vote) => Kind::Doubtful,
            _ => kind,
        })
    }

    /// Whether a ballot has this name, so that `--same` speaks of a candidate and not of a row.
    fn is_chosen(&self, name: &str) -> bool {
        let mut cells =
            self.rows[..self.end].iter().filter(|row| self.pattern.has_vote(row)).flat_map(|row| filled(row));
        cells.any(|(at, cell)| cell.contains(name) && self.pattern.has_choices_in(at))
            || filled(self.headers).any(|(at, header)| header == name && !self.pattern.has_names_in(at))
    }

    /// What the row at this index is; `None` for a ballot.
    fn kind(&self, at: usize) -> Option<Kind> {
        let row = &self.rows[at];
        if (at == 0 && self.numbers_columns())
            || (at >= self.end && (self.is_total(row) || self.labels_key(row)))
            || (!self.pattern.has_vote(row) && is_footer(row, &self.rows[..at]))
        {
            Some(Kind::Remark)
        } else if let Some(kind) = self.tally.get(&at).filter(|_| at >= self.end) {
            Some(*kind)
        } else if (at < self.end && (self.is_day(row) || self.is_rule_beside_choices(row)))
            || self.is_like_header(row)
            || self.is_example(at)
        {
            Some(Kind::Unlikely)
        } else if self.absentees.contains(&at) {
            Some(Kind::Signature)
        } else if self.is_dated_title(at) {
            Some(Kind::Remark)
        } else if self.may_head_codes(row)
            || self.may_be_title(at)
            || (at < self.end && self.headers.len() == 1 && is_rule(row))
            || (at >= self.end && filled(row).all(|(_, cell)| is_worded(cell, "row-count")))
        {
            Some(Kind::Doubtful)
        } else if self.pattern.has_key(row) && ((at < self.end && !is_alone(row)) || !self.is_numbered_remark(at)) {
            None
        } else if self.is_sum(at) {
            // A candidate's sum looks like a ballot from a numbered place.
            let has_name = self.pattern.has_name(row) && (self.pattern.key.is_none() || at < self.gap);
            Some(if has_name { Kind::Doubtful } else { self.remark(row) })
        } else if at < self.end {
            self.between_ballots(row)
        } else {
            self.below_ballots(at)
        }
    }

    /// Whether a row may head the ballots of another vote: it stands apart between ballots, and is named as one or
    /// has other names below it.
    fn divides(&self, at: usize) -> Option<Division> {
        let (row, pattern) = (&self.rows[at], &self.pattern);

        // In a single column, an office may be a choice with one vote.
        let is_apart = || self.replaces_key(row) || self.rows[..at].last().is_some_and(|above| is_empty(above));
        let names_vote = |(_, label): (usize, &String)| {
            round_named(label) == Some(true)
                || ["constituency", "question"].iter().any(|meaning| number_of(label, meaning).is_some())
                || (office(label).is_some() && is_apart())
        };
        if !is_alone(row) || pattern.has_vote(row) || !self.inner.get_or_init(|| self.inner_rows()).contains(&at) {
            return None;
        }
        if filled(row).all(names_vote) {
            return Some(Division::Named);
        }
        let is_apart = is_apart();
        let above = (is_apart || self.headers.len() == 1)
            .then(|| self.mixed_names(self.rows[..at].iter().rev(), is_apart))??;
        above.is_disjoint(&self.mixed_names(self.rows[at + 1..].iter(), is_apart)?).then_some(Division::OwnNames)
    }

    /// The rows that have enough ballots both above and below them.
    fn inner_rows(&self) -> Range<usize> {
        let is_ballot = |at: &usize| self.pattern.has_vote(&self.rows[*at]) && self.pattern.sums(&self.rows[*at]) == 0;
        let ballots = (0..self.rows.len()).filter(is_ballot);
        let ends = ballots.clone().nth(MIN_BALLOTS - 1).zip(ballots.rev().nth(MIN_BALLOTS - 1));
        ends.map_or(0..0, |(first, last)| first + 1..last + 1)
    }

    /// The names on the nearest ballots, or on those `up_to_heading`; `None` if each stands in a single run, as in sorted
    /// piles.
    fn mixed_names(&self, rows: impl Iterator<Item = &'s Row>, up_to_heading: bool) -> Option<BTreeSet<&'s String>> {
        let rows = rows.take(if up_to_heading { usize::MAX } else { NEAREST_BALLOTS });
        let section = rows.take_while(|row| !up_to_heading || !is_alone(row) || self.pattern.has_vote(row));
        let cells = section.filter(|row| self.pattern.has_name(row)).flat_map(|row| filled(row));
        let mut names: Vec<&String> = cells
            .filter(|(at, cell)| self.pattern.has_names_in(*at) && !is_spoilt(cell))
            .map(|(_, cell)| cell)
            .collect();
        names.dedup();
        let distinct: BTreeSet<&String> = names.iter().copied().collect();
        (names.len() > distinct.len()).then_some(distinct)
    }

    /// The kind of a row that is left out. No ballot is a total, a result or a sentence, or has a label for its number.
    fn remark(&self, row: &Row) -> Kind {
        let may_be_choice = filled(row).any(|(at, _)| self.pattern.may_have_choices_in(at));
        let is_text = is_formal(row) && (self.is_out_of_place(row) || (is_alone(row) && !signs(row) && !may_be_choice));
        let is_total = self.pattern.adds_marks(row) || filled(row).take(1).any(|(_, label)| says_total(label));
        let is_heading =
            self.replaces_key(row) && (self.pattern.sums(row) > 0 || filled(row).all(|(_, cell)| has_digit(cell)));
        if is_text && filled(row).any(|(_, note)| Ruling::all(note).next().is_some()) {
            Kind::Signature
        } else if is_text || is_total || is_heading || names_winner(row) {
            Kind::Remark
        } else {
            Kind::Unlikely
        }
    }

    /// Whether a row says that it is a total before any column of choices, and names nobody.
    fn is_total(&self, row: &Row) -> bool {
        filled(row).take(1).any(|(at, label)| says_total(label) && !self.pattern.may_have_choices_in(at))
            && !self.pattern.has_name(row)
    }

    /// Whether a row has only a total or a date where ballots have their key, and the word for it before.
    fn labels_key(&self, row: &Row) -> bool {
        let [(_, label), (at, _)] = filled(row).collect::<Vec<_>>()[..] else { return false };
        self.pattern.key == Some(at)
            && !self.pattern.has_vote(row)
            && (says_total(label) || header_role(label) == Some(Role::Time))
    }

    /// Whether a row has words where ballots have their key. Among voters, words with a vote beside them are one more.
    fn replaces_key(&self, row: &Row) -> bool {
        let first = filled(row).next().map(|(column, _)| column);
        self.pattern.key.is_some_and(|key| first == Some(key) && (is_alone(row) || !self.names_voters(key)))
    }

    /// Whether a row has words for its key, or a line to sign on that the ballots lack.
    fn is_out_of_place(&self, row: &Row) -> bool {
        let has_line = |row: &Row| row.iter().any(|cell| cell.contains("___")) || is_rule(row);
        self.replaces_key(row) || (has_line(row) && !has_line(&self.rows[self.end - 1]))
    }

    /// Whether a row has figures in place of votes, and shows in some other way that no voter wrote them.
    fn is_sum(&self, at: usize) -> bool {
        let (row, pattern) = (&self.rows[at], &self.pattern);
        let (sums, is_last) = (pattern.sums(row), at >= self.end);
        sums > 0
            && (self.replaces_key(row)
                || filled(row).take(1).flat_map(|(_, label)| label.split(' ')).any(says_total)
                || (is_last && self.evident.first().is_some_and(|first| *first <= at + 1))
                || (pattern.key.is_some() && (sums > 1 || (is_last && is_alone(row)))))
    }

    /// What a row is that no evident ballot follows.
    fn below_ballots(&self, at: usize) -> Option<Kind> {
        let row = &self.rows[at];
        let (column, label) = filled(row).next()?;
        let (is_apart, is_out_of_place) = (at > self.gap, self.is_out_of_place(row));
        // In a single column an empty row may be a blank ballot.
        let is_suspect = is_apart && self.headers.len() > 1;
        let names_elected = !is_alone(row) && is_all(label, "elected");
        if self.pattern.has_vote(row) {
            // Whoever signs may be a candidate too.
            if (signs(row) && is_out_of_place) || (names_winner(row) && (is_out_of_place || is_apart)) {
                return Some(Kind::Remark);
            } else if names_elected && !self.pattern.may_have_choices_in(column) {
                return Some(Kind::Unlikely);
            }
            return (is_suspect && (is_out_of_place || signs(row) || is_field(row))).then_some(Kind::Doubtful);
        }
        if let Some(kind) = self.signature(at, label) {
            return Some(kind);
        }
        if names_elected && !is_apart && !is_out_of_place {
            return Some(Kind::Unlikely);
        }
        if is_alone(row) && is_spoilt(label) {
            return (is_out_of_place && is_sentence(label)).then_some(Kind::Doubtful);
        }
        let (has_evident, is_odd) = (!self.evident.is_empty(), is_suspect || is_formal(row));
        if self.evident_above(at).is_empty() && self.is_like_ballot(row) {
            return (is_odd || (is_apart && has_evident)).then_some(Kind::Doubtful);
        }
        if self.is_among_notes(at, label) {
            return Some(self.remark(row));
        }
        let may_be_unnumbered = !has_evident && is_alone(row) && has(label, "unnumbered");
        (is_odd || (is_out_of_place && !may_be_unnumbered)).then_some(Kind::Doubtful)
    }

    /// What a row without a vote is, if it has a signature, a seal or an office unlike the last ballot.
    fn signature(&self, at: usize, label: &str) -> Option<Kind> {
        let (row, last_ballot) = (&self.rows[at], || &self.rows[self.end - 1]);
        let (is_apart, is_out_of_place) = (at > self.gap, self.is_out_of_place(row));
        let is_new = |has: fn(&[String]) -> bool| is_apart && has(row) && !has(last_ballot());
        if (is_out_of_place && (signs(row) || is_all(label, "seal"))) || is_new(is_signed) {
            return Some(Kind::Signature);
        }
        is_new(names_holder).then_some(if is_out_of_place { Kind::Signature } else { Kind::Unlikely })
    }

    /// Whether a row without a vote belongs to the notes below the ballots, by its neighbours or by its own words.
    fn is_among_notes(&self, at: usize, label: &str) -> bool {
        let (row, above) = (&self.rows[at], self.evident_above(at));
        // The officers of a small board may each have a candidate of their own, or none.
        let may_vote = signs(row) && (self.end < MIN_BALLOTS || !label.contains(' ') && is_alone(row));
        let is_in_block = (self.evident.len() > 1 && is_formal(row) && !may_vote)
            || above.len() > 1
            || above.iter().any(|other| self.pattern.adds_marks(&self.rows[*other]));
        let is_label = if is_alone(row) { is_phrase(label) } else { !above.is_empty() || is_formal(row) };
        let is_beside_evident = !above.is_empty()
            || self.evident.first().is_some_and(|first| !self.rows[at..*first].iter().any(|row| is_empty(row)));
        let (is_apart, is_out_of_place) = (at > self.gap, self.is_out_of_place(row));
        is_in_block || (is_apart && is_beside_evident) || (is_out_of_place && (is_apart || is_label))
    }

    /// The evident strays above a row.
    fn evident_above(&self, at: usize) -> &[usize] {
        &self.evident[..self.evident.partition_point(|other| *other < at)]
    }

    /// What a row without a key is that ballots follow.
    fn between_ballots(&self, row: &Row) -> Option<Kind> {
        let (column, label) = filled(row).next()?;
        if self.pattern.key.is_none() {
            // A company or an estate may have a long name too.
            let is_text = is_alone(row)
                && (is_sentence(label) || is_field(row) || has(label, "void"))
                && self.names_voters(column);
            let is_note = label.split_once(':').is_some_and(|(word, rest)| rest.is_empty() || has(word, "remarks"));
            let kind = if is_note { Kind::Unlikely } else { Kind::Doubtful };
            return (is_text && !self.pattern.may_have_choices_in(column)).then_some(kind);
        }
        let (is_alone, is_out_of_place) = (is_alone(row), self.is_out_of_place(row));
        // Such a heading may begin another vote, or ballots that do not count.
        let may_divide = || may_name_vote(label) || is_named_any(label, &["void", "spoilt"]);
        match () {
            () if self.pattern.has_vote(row) => None,
            () if is_out_of_place && signs(row) && (!is_alone || label.contains(['_', '.'])) => Some(Kind::Signature),
            () if !(is_alone && (is_out_of_place || is_formal(row))) => None,
            () if !is_phrase(label) && !self.is_first_heading(row) => Some(Kind::Doubtful),
            () if may_divide() => {
                Some(if is_formal(row) && !is_spoilt(label) { Kind::Unlikely } else { Kind::Doubtful })
            }
            () => Some(self.remark(row)),
        }
    }

    /// Whether a row has only a word that is written like the codes of ballots, in a list that begins with such a row.
    fn may_head_codes(&self, row: &Row) -> bool {
        let is_word = |(_, cell): (usize, &String)| cell.chars().count() > 2 && !has_digit(cell);
        [&self.rows[0], row].iter().all(|row| is_alone(row) && filled(row).all(is_word) && self.pattern.has_key(row))
    }

    /// Whether a row stands above the first ballot, in a sheet whose ballots have further headings.
    fn is_first_heading(&self, row: &Row) -> bool {
        let is_heading =
            |other: &Row| other != row && is_alone(other) && !self.pattern.has_key(other) && self.replaces_key(other);
        *row == self.rows[0] && self.rows[..self.end].iter().any(is_heading)
    }

    /// Whether a row only seems to have a key: it is a date, a sentence, or one of those who sign.
    fn is_numbered_remark(&self, at: usize) -> bool {
        let row = &self.rows[at];
        let is_listed =
            self.evident.first().is_some_and(|first| (self.gap..at).contains(first) && signs(&self.rows[*first]));
        let is_like_last =
            || self.pattern.key.is_some_and(|key| punctuation(&row[key]) == punctuation(&self.rows[self.end - 1][key]));
        is_listed || (is_formal(row) && !is_like_last())
    }

    /// Whether the first row is the `1,2,3` that printed tables have below their header.
    fn numbers_columns(&self) -> bool {
        let [first, second, ..] = self.rows else { return false };
        let is_next = filled(second).next().is_some_and(|(_, cell)| cell == "2");
        filled(first).zip(1..).all(|((_, cell), number)| whole_number(cell) == Some(number))
            && self.pattern.sums(first) > usize::from(is_next)
    }

    /// The empty row above the remarks in a single column, where a blank ballot looks the same.
    fn gap_like_ballot(&self, kinds: &[Option<Kind>]) -> Option<Stray> {
        let is_blank = |row: &Row| row.first().is_some_and(String::is_empty);
        // A tally may stand beside the first ballots.
        let is_single = self.headers.get(1).is_none_or(String::is_empty)
            && self.rows[self.end / 2..self.end].iter().all(|row| filled(row).all(|(at, _)| at == 0));
        let has_remarks = kinds.iter().skip(self.gap).any(|kind| kind.is_some_and(Kind::is_left_out));
        let kind = if self.rows[..self.gap].iter().any(is_blank) { Kind::Doubtful } else { Kind::Signature };
        (is_single && has_remarks && is_blank(&self.rows[self.gap])).then(|| Stray {
            column: 0,
            label: String::new(),
            kind,
            divides: None,
            row: Row::new(),
        })
    }
}
