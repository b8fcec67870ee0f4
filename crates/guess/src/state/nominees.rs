//! Recognises a table with a row for each candidate, whose headers do not say where the votes are: `Name,Result`, or
//! `Candidate,Box 1,Box 2`. The guesser would take its rows for ballots or places as readily.

use saylau_draft::request::{DraftChoices, DraftKind};
use saylau_draft::words::choices::{counts_invalid, names_station};
use saylau_draft::words::rounds::round_named;
use saylau_draft::words::votes::may_name_vote;
use saylau_draft::words::{Spoilt, has, has_any, is_all, suggested_role};
use saylau_reading::column::{Column, Columns, Kind};
use saylau_reading::words::{Account, Header, Word};
use saylau_statement::{DraftRule, Role, Vote, says_total};

use super::series::Series;
use super::{MAX_TYPED_ROWS, cells};

/// The columns of such a table.
struct Nominees<'t> {
    names: &'t Column,
    /// Those with whole numbers, after the names.
    figures: Vec<&'t Column>,
}

/// Whether these first `rows` of a file are such a table, and so no ballots.
pub(crate) fn are_in_rows(headers: &[&str], rows: &[Vec<String>], choices: &DraftChoices) -> bool {
    let column = |(at, header): (usize, &&str)| cells::column(at, header, rows.iter().map(|row| row[at].as_str()));
    // This spares most files of ballots a look at their cells.
    headers.iter().any(|header| heads_names(header)) && {
        let columns: Vec<Column> = headers.iter().enumerate().map(column).collect();
        !roles(&Vec::from_iter(&columns), 1, choices).is_empty()
    }
}

/// The column of the names and those of their votes, among the `columns` of so many files or titled `parts`.
pub(super) fn roles(columns: &[&Column], parts: usize, choices: &DraftChoices) -> Vec<(usize, Role)> {
    let Some(found) = Nominees::find(columns, parts, choices) else { return Vec::new() };
    let is_headed = heads_names(&found.names.name) && !choices.answers();
    let votes = found.stations(choices).or_else(|| is_headed.then(|| found.only().or_else(|| found.places()))?);
    let Some(votes) = votes else { return Vec::new() };
    let names = is_headed.then_some((found.names.at, Role::Choice));
    votes.iter().map(|column| (column.at, Role::Votes)).chain(names).collect()
}

fn heads_names(header: &str) -> bool {
    has_any(header, &["candidates", "nominee"]) || Word::Called.is(header)
}

impl<'t> Nominees<'t> {
    fn find(columns: &[&'t Column], parts: usize, choices: &DraftChoices) -> Option<Self> {
        let numbers_rows = |column: &&&Column| {
            let is_headed =
                column.header == Some(Header::Ballot) || suggested_role(&column.name) == Some(Role::RowNumber);
            column.kind == Kind::Empty || (column.kind == Kind::Figure && (is_headed || column.numbering))
        };
        let mut own = columns.iter().skip_while(numbers_rows).copied();
        let (names, others): (_, Vec<&Column>) = (own.next()?, own.collect());
        let elects_lists = choices.vote() == Vote::Lists || choices.rule == Some(DraftRule::PartyList);
        let only_describes = |column: &&Column| match column.header {
            Some(Header::Party) => !elects_lists,
            header => header.is_none(),
        };
        let fits = choices.decides()
            && !choices.counts_rounds()
            && names.kind == Kind::Text
            && names.cells.len() <= MAX_TYPED_ROWS
            && names.distinct * parts >= names.filled
            && others.iter().filter(|column| column.kind == Kind::Text).all(only_describes);
        fits.then(|| Self { names, figures: others.into_iter().filter(|column| column.kind == Kind::Figure).collect() })
    }

    /// All figures, if each column is headed as a numbered station. Nobody gives points to those.
    fn stations(&self, choices: &DraftChoices) -> Option<&[&'t Column]> {
        let is_station = |own: &&Column| own.account.is_none() && own.above.is_empty() && names_station(&own.name);
        let has_choices = self.names.header.is_some_and(|header| header != Header::Place) || self.has_invalid();
        let is_meant = if choices.kind == DraftKind::Custom {
            heads_names(&self.names.name) && !choices.answers() && self.figures.len() > 1
        } else {
            (has_choices || heads_names(&self.names.name)) && !self.figures.is_empty()
        };
        (is_meant && self.figures.iter().all(is_station)).then_some(&self.figures)
    }

    /// The only column of figures, if it is headed as the result, or has the invalid ballots and a true total.
    fn only(&self) -> Option<&[&'t Column]> {
        let [only] = self.figures[..] else { return None };
        let is_result = only.header == Some(Header::Votes)
            || ((is_all(&only.name, "result") || says_total(&only.name)) && !only.numbering);
        let is_line = only.account.is_some_and(|account| account < Account::Total);
        // Expenses and signatures have a total too.
        let are_votes = if is_result {
            self.are_candidates() || self.adds_up(only)
        } else {
            self.has_invalid() && self.adds_up(only)
        };
        (!is_line && are_votes).then_some(&self.figures)
    }

    /// The columns of places: they are numbered like `Box 1` and `Box 2`, or a last `Total` has their sum.
    fn places(&self) -> Option<&[&'t Column]> {
        let (parts, has_total) = match &self.figures[..] {
            [parts @ .., total] if says_total(&total.name) => {
                let is_sum = (0..total.cells.len()).all(|row| parts.sum_in(row) == total.number(row));
                is_sum.then_some((parts, true))?
            }
            parts => (parts, false),
        };
        let is_place = |part: &&Column| match Series::of(part) {
            Some(Series::Places(word)) => {
                word.contains(char::is_alphabetic) && Series::of(part) == Series::of(parts[0])
            }
            Some(Series::Words) => has_total && !is_all(&part.name, "ordinal") && round_named(&part.name).is_none(),
            _ => false,
        };
        let is_other = |part: &&Column| may_name_vote(&part.name) || has(&part.name, "opposes");
        let are_places = parts.len() > 1 && parts.iter().all(is_place) && !parts.iter().any(is_other);
        (are_places && self.are_candidates()).then_some(parts)
    }

    /// Under `Name` may stand the voters, but no voter is called `Invalid`.
    fn are_candidates(&self) -> bool {
        has(&self.names.name, "nominee") || self.has_invalid()
    }

    fn has_invalid(&self) -> bool {
        self.names.texts.iter().any(|label| counts_invalid(label) || Spoilt::from_cell(label) == Some(Spoilt::Invalid))
    }

    /// Whether the totals have the sum of the other rows.
    fn adds_up(&self, votes: &Column) -> bool {
        let sum = |is_total: bool| {
            let rows = (0..votes.cells.len()).filter(|row| says_total(self.names.text(*row)) == is_total);
            rows.map(|row| u128::from(votes.number(row))).sum::<u128>()
        };
        sum(true) > 0 && sum(true) == sum(false)
    }
}
