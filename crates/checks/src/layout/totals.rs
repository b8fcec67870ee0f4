//! Finds totals whose rows are taken for ballots, since a header such as `Number` fits both.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::slice::from_ref;

use saylau_draft::ask::{Answer, Argument, Check, DraftError, Ledger, Remark};
use saylau_draft::request::DraftChoices;
use saylau_draft::words::choices::{is_one_name, is_personal_name, is_position};
use saylau_draft::words::figures::opening_figure;
use saylau_draft::words::{
    Spoilt, answer, choice_key, count_distinct, has_digit, heads_voters, range, suggested_role, whole_number,
};
use saylau_statement::compile::visible;
use saylau_statement::{Role, documented, says_total};
use saylau_tally::message::say;

use super::{Layout, MAX_ROWS};

impl Layout<'_> {
    /// Doubts ballots that give each choice one vote in each place, beside numbers that are no series.
    pub(super) fn check_totals(&self, choices: &DraftChoices, ledger: &mut Ledger) -> Result<(), DraftError> {
        let names = match Vec::from_iter(BTreeSet::from_iter(self.votes.concat()))[..] {
            [0, ..] if choices.answers() && self.is_headed_by_answer() => {
                return Err(self.ask_for_numbers(0, if self.is_open(1) { &[1] } else { &[] }));
            }
            [names] => names,
            // Figures under `Motion 1` may have been taken for the titles of motions.
            [names, titles]
                if suggested_role(&self.headers[titles]) == Some(Role::Contest) && self.may_be_votes(titles, true) =>
            {
                names
            }
            _ => return Ok(()),
        };
        if let Some(odd) = self.odd_side() {
            return Err(self.ask_for_numbers(names, &[odd]));
        }
        // One ballot for and one against are less likely than totals, whatever stands beside them.
        let are_answers = choices.answers()
            && self.cells(names).all(is_position)
            && !self.headers.iter().any(|header| tells_ballots_apart(header));
        let may_sum_up = |at: usize| are_answers && self.is_open(at) && (at > names || self.cells(at).all(has_digit));
        let are_votes = |at: &usize| self.may_be_votes(*at, *at > names) || may_sum_up(*at);
        let after: Vec<usize> = (names + 1..self.headers.len()).filter(are_votes).collect();
        let first = after.first().copied().or_else(|| names.checked_sub(1).filter(are_votes));
        // Figures that are taken for titles leave each vote a single ballot, whatever stands before them.
        let are_titles = |at: usize| suggested_role(&self.headers[at]) == Some(Role::Contest);
        let is_once = |first: &usize| {
            self.has_each_once(names, 0..names.min(*first)) || (are_titles(*first) && self.has_each_once(names, 0..0))
        };
        // The rows of totals may be numbered too.
        let is_numbered = matches!(suggested_role(&self.headers[0]), Some(Role::Ballot | Role::RowNumber))
            && documented(&self.headers[0]).is_none();
        let are_rows = is_numbered
            && !first.iter().any(is_once)
            && names > 0
            && !after.is_empty()
            && self.has_each_once(names, 1..names);
        let Some(first) = first.filter(|first| are_rows || is_once(first)) else { return Ok(()) };
        let figures = if after.is_empty() { from_ref(&first) } else { &after };
        if self.has_words(first) && !are_rows {
            return Err(self.ask_for_numbers(names, figures));
        }
        let options = |at: &[usize]| [Argument::column("choice", names + 1), Argument::column("votes", range(at))];
        let header = self.called(first);
        // A few ballots may all differ, and their numbers come first.
        let is_id = after.len() == 1 && (documented(&header) == Some(Role::Ballot) || heads_voters(&header));
        if after.is_empty() || is_id || are_rows || choices.describe_votes() {
            let options = options(&[first]);
            let all = Argument::typed(&options);
            let text = say!("each row is counted as one ballot; if “{header}” holds the votes, add {all}");
            ledger.remark(Check::BallotsOrTotals, Remark::new(&text, options));
            return Ok(());
        }
        let only = |at: &usize| Answer::new(options(&[*at]), say!("only “{}” counts", visible(&self.headers[*at])));
        let all = (after.len() > 1).then(|| Answer::new(options(&after), say!("all of them")));
        let ways = after.iter().map(only).chain(all).chain([as_ballots(names, figures)]);
        Err(DraftError::ask(Check::BallotsOrTotals, self.file.clone(), say!("Which column holds the votes?"), ways))
    }

    /// Whether the first column has each answer once, and one of them passes for its header.
    fn is_headed_by_answer(&self) -> bool {
        let lines = || self.cells(0).chain([self.headers[0].as_str()]);
        let all = || lines().filter_map(|line| line.split([':', '-', '–', '—']).next()).map(str::trim);
        !self.settled.contains(&0) && all().all(is_position) && count_distinct(all().map(choice_key)) == all().count()
    }

    /// The uncounted one of two columns of figures under `For` and `Against`, if a remark stands among its figures.
    fn odd_side(&self) -> Option<usize> {
        let side =
            |at: usize| answer(&self.headers[at]).filter(|_| self.cells(at).all(|cell| opening_figure(cell).is_some()));
        let second = (1..self.headers.len()).find(|at| side(at - 1).is_some_and(|own| side(*at) == Some(!own)))?;
        [second - 1, second]
            .into_iter()
            .find(|at| !self.is_counted(*at) && !self.settled.contains(at) && self.has_words(*at))
    }

    /// Whether a column is filled, and neither its header nor an option says with what. Full names are the voters'.
    fn is_open(&self, at: usize) -> bool {
        self.headers.get(at).is_some_and(|header| suggested_role(header).is_none())
            && !self.settled.contains(&at)
            && !self.cells(at).all(|cell| cell.is_empty() || (is_personal_name(cell) && is_one_name(cell)))
    }

    fn has_words(&self, at: usize) -> bool {
        self.cells(at).any(|cell| !cell.is_empty() && whole_number(cell).is_none())
    }

    /// The header of a column, or its number.
    fn called(&self, at: usize) -> String {
        Some(visible(&self.headers[at])).filter(|header| !header.is_empty()).unwrap_or_else(|| (at + 1).to_string())
    }

    /// The question about `figures` beside the `names` that cannot be counted as they are written.
    fn ask_for_numbers(&self, names: usize, figures: &[usize]) -> DraftError {
        let header = self.called(figures.first().map_or(names, |at| *at));
        let advice = Answer::advice(say!("If “{header}” holds the votes, leave only the numbers in it."));
        DraftError::ask(
            Check::MistypedFigure,
            self.file.clone(),
            say!("Which column holds the votes?"),
            [advice, as_ballots(names, figures)],
        )
    }

    /// Whether the cells of a column begin with figures that do not count the rows. Where it `follows` the names, the
    /// first row would have 1.
    fn may_be_votes(&self, at: usize, follows: bool) -> bool {
        let figures: Option<Vec<u64>> = self.cells(at).filter(|cell| !cell.is_empty()).map(opening_figure).collect();
        let figures = figures.unwrap_or_default();
        let numbers = BTreeSet::from_iter(&figures);
        let Some((&first, &last)) = numbers.first().zip(numbers.last()) else { return false };
        !self.settled.contains(&at)
            && (has_digit(&self.headers[at]) || !suggested_role(&self.headers[at]).is_some_and(Role::is_place))
            && (last - first >= numbers.len() as u64 || (follows && (figures[0] != 1 || *first == 0)))
    }

    /// Whether each file has each of the `names` once for each place, which the `labels` name. An empty one is that above.
    fn has_each_once(&self, names: usize, labels: Range<usize>) -> bool {
        let is_vote = |row: &&Vec<String>| !says_total(&row[names]) && Spoilt::from_cell(&row[names]).is_none();
        if self.headers[labels.clone()].iter().any(|header| tells_ballots_apart(header)) {
            return false;
        }
        let mut times: BTreeMap<(Vec<&str>, &str), usize> = BTreeMap::new();
        let mut place = vec![""; labels.len()];
        for row in self.rows.iter().take(MAX_ROWS).filter(is_vote) {
            for (label, cell) in place.iter_mut().zip(&row[labels.clone()]).filter(|(_, cell)| !cell.is_empty()) {
                *label = cell;
            }
            let own = times.entry((place.clone(), &row[names])).or_default();
            *own += 1;
            if *own > self.files {
                return false;
            }
        }
        let places: BTreeSet<_> = times.keys().map(|(place, _)| place).collect();
        2 * places.len().max(1) <= times.len() && times.values().all(|own| *own == self.files)
    }
}

fn tells_ballots_apart(header: &str) -> bool {
    heads_voters(header) || suggested_role(header) == Some(Role::Ballot)
}

fn as_ballots(names: usize, figures: &[usize]) -> Answer {
    let unused = (!figures.is_empty()).then(|| Argument::column("none", range(figures)));
    Answer::new([Argument::column("choice", names + 1)].into_iter().chain(unused), say!("each row is read as a ballot"))
}
