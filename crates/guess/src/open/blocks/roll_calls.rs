//! Finds roll calls that have a column for each member, or list the members under each answer.

use saylau_columns::words::Word;
use saylau_draft::source::rows::looks::signs;
use saylau_draft::words::choices::{is_one_name, is_personal_name, is_position, says_outcome};
use saylau_draft::words::figures::is_nil;
use saylau_draft::words::votes::{heads_motions, number_of};
use saylau_draft::words::{answer, has, heads_voters, heads_weight, is_all, whole_number};
use saylau_statement::Role;

use super::layout::MAX_TITLE_ROWS;
use super::{Line, Sheet, lines};

/// Two columns of answers may be a vote and what became of it.
const MIN_MEMBERS: usize = 3;

pub struct RollCall {
    header: Line,
    rows: Vec<Line>,
    /// The column of the motions; `None` if the headers are the answers.
    motions: Option<usize>,
    /// The row with the weight of each member.
    weights: Option<Line>,
    /// The columns that seem to be members, or to list them.
    pub members: Vec<usize>,
}

impl RollCall {
    pub fn find(sheet: &Sheet) -> Option<Self> {
        let lines = lines::read(sheet.text.as_bytes(), sheet.delimiter)?;
        let titles = lines.iter().take(MAX_TITLE_ROWS).take_while(|line| line.filled().nth(2).is_none()).count();
        lines.iter().enumerate().take(titles + 1).find_map(|(at, header)| {
            Self::across(header, &lines[at + 1..]).or_else(|| Self::division(header, &lines[at + 1..]))
        })
    }

    fn across(header: &Line, rows: &[Line]) -> Option<Self> {
        let is_vote = |row: &&Line| row.texts().filter(|cell| is_position(cell)).count() > 1;
        let votes: Vec<&Line> = rows.iter().filter(is_vote).collect();
        let has_votes = |at: usize| votes.iter().any(|row| row.cell(at).split(" (").any(is_position));
        // A motion such as `Approve the accounts` passes for an answer.
        let (first, _) = header.filled().find(|(at, own)| has_votes(*at) && *at > 0 && !heads_motions(own))?;
        let is_member = |(at, name): &(usize, &str)| {
            *at >= first && !says_outcome(name) && (has_votes(*at) || is_personal_name(name))
        };
        let (members, names): (Vec<_>, Vec<_>) = header.filled().filter(is_member).unzip();
        let are_people = 2 * names.iter().filter(|name| is_personal_name(name)).count() > names.len();
        let is_weights = |row: &Line, labels: usize| heads_weight(row.cell(labels)) && !is_vote(&row);
        let names_motions = |at: &usize| {
            let own = header.cell(*at);
            (are_people && rows.iter().any(|row| is_weights(row, *at)))
                || (heads_motions(own) && (are_people || has(own, "question")))
                || (are_people && is_all(own, "of-agenda") && !Word::Called.is(own))
                || votes.iter().all(|row| number_of(row.cell(*at), "question").is_some())
        };
        let motions = (0..first).rfind(names_motions)?;
        let weights: Vec<&Line> = rows.iter().filter(|row| is_weights(row, motions)).collect();
        let fits = members.len() >= MIN_MEMBERS
            && !header.filled().any(|(at, own)| at > motions && is_position(own) && (has_votes(at) || !are_people))
            && weights.len() < 2
            // Above the weights, a word for the members labels their row.
            && !(0..first).any(|at| heads_voters(header.cell(at)) && (at != motions || weights.is_empty()));
        let rows = rows.iter().filter(|row| is_vote(row) || !(signs(&row.cells) || is_weights(row, motions)));
        let weights = weights.first().copied().cloned();
        fits.then(|| Self {
            header: header.clone(),
            rows: rows.cloned().collect(),
            motions: Some(motions),
            weights,
            members,
        })
    }

    /// `None` unless each cell is one name, and nothing follows but their true numbers, the outcome and signatures.
    fn division(header: &Line, rows: &[Line]) -> Option<Self> {
        let has_side = |side| header.texts().filter(|cell| answer(cell) == Some(side)).count() == 1;
        if !(header.texts().all(is_position) && has_side(true) && has_side(false)) {
            return None;
        }
        let has_names = |row: &&Line| {
            !row.is_empty()
                && !signs(&row.cells)
                && row.filled().all(|(at, cell)| !header.cell(at).is_empty() && (is_nil(cell) || is_one_name(cell)))
        };
        let (lists, below) = rows.split_at(rows.iter().take_while(has_names).count());
        let names = |at: usize| lists.iter().filter(|row| is_one_name(row.cell(at))).count();
        let is_total =
            |(at, cell): (usize, &str)| cell.rsplit(' ').next().and_then(whole_number) == Some(names(at) as u64);
        let is_apart = |row: &Line| below.iter().any(|gap| gap.is_empty() && gap.number < row.number);
        let is_explained = |row: &Line| {
            row.filled().all(is_total) || (signs(&row.cells) && is_apart(row)) || row.texts().all(says_outcome)
        };
        let members: Vec<usize> = header.filled().map(|(at, _)| at).collect();
        // A gap in one list may be beside a heading in another.
        let has_no_gap = |at: &usize| lists[..names(*at)].iter().all(|row| is_one_name(row.cell(*at)));
        (!lists.is_empty() && members.iter().all(has_no_gap) && below.iter().all(is_explained)).then(|| Self {
            header: header.clone(),
            rows: lists.to_vec(),
            motions: None,
            weights: None,
            members,
        })
    }

    pub fn headers(&self) -> &[String] {
        &self.header.cells
    }

    /// The label of the row that weighs the members.
    pub fn weighted_by(&self) -> Option<&str> {
        Some(self.weights.as_ref()?.cell(self.motions?))
    }

    pub fn is_division(&self) -> bool {
        self.motions.is_none()
    }

    /// The same votes under documented headers, with a row for each that stands in the columns of the `members`.
    pub fn text(&self, members: &[usize]) -> String {
        let mut rows = vec![[Role::Voter, Role::Choice, Role::Contest, Role::Weight].map(Role::option)];
        for row in &self.rows {
            for (at, cell) in row.filled().filter(|(at, _)| members.contains(at)) {
                let weight = self.weights.as_ref().map_or("", |weights| weights.cell(at));
                rows.extend(match self.motions {
                    Some(motions) => Some([self.header.cell(at), cell, row.cell(motions), weight]),
                    None => is_one_name(cell).then(|| [cell, self.header.cell(at), "", ""]),
                });
            }
        }
        let rows: Vec<Line> =
            (1..).zip(rows).map(|(number, row)| Line::new(number, row.map(str::to_owned).into())).collect();
        let width = 2 + usize::from(self.motions.is_some()) + usize::from(self.weights.is_some());
        String::from_utf8_lossy(&lines::write(rows.iter().map(|row| (row, width)), b',')).into_owned()
    }
}
