//! Reads long-format tables with one row per mark, as counties and parliaments publish them.
//!
//! The rows of a ballot repeat its number, and may give each candidate's rank or whether the candidate was marked. In a
//! roll call, each row is one deputy's vote on a bill and a ballot by itself.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use saylau_sources::error::Error;
use saylau_sources::sheet::{Row, Sheet, text};

use super::ballot::{Answer, Ballot, BallotSink, Choice, Contest, ContestRegistry, Marks, Verdict, Vote, folded};
use super::lists::DEFAULT_CONTEST;
use super::table::is_header;
use super::words::{NoChoice, is_choice_header, is_in_word_list, is_marked, is_voter_header, no_choice};

/// Without a rank or "marked" column, at least one in this many ballots of a contest must span several rows. Fewer are
/// taken for ballot numbers repeated by mistake.
const MULTI_ROW_ONE_IN: usize = 3;

/// The column indices of a table with one row per mark.
pub(crate) struct LongLayout {
    /// The ballot number column, which groups rows into ballots; `None` if each row is a ballot.
    number: Option<usize>,
    station: Option<usize>,
    contest: Option<usize>,
    choice: usize,
    marked: Option<usize>,
    rank: Option<usize>,
}

/// Detects a table with one row per mark, or a roll call, from its header and first rows; `None` if it is neither.
pub(crate) fn detect_layout(rows: &[Vec<String>]) -> Option<LongLayout> {
    let (header, rows) = rows.split_first()?;
    let called = |sort| header.iter().position(|name| is_in_word_list(name, sort));
    let cells = |column: usize| rows.iter().filter_map(move |row| row.get(column)).filter(|cell| !cell.is_empty());
    let is_text = |column: &usize| cells(*column).any(|cell| cell.chars().any(char::is_alphabetic));
    let names = |column: &usize| {
        is_choice_header(&header[*column]) || header[*column].replace(' ', "").eq_ignore_ascii_case("candidatename")
    };
    let columns = LongLayout {
        number: called("ballot").or_else(|| called("paper")),
        station: called("station"),
        contest: called("contest"),
        choice: (0..header.len()).filter(names).find(is_text)?,
        marked: called("marked").filter(|&column| cells(column).all(|cell| is_marked(cell).is_some())),
        rank: called("rank").filter(|&column| cells(column).all(|cell| cell.parse::<u64>().is_ok())),
    };
    if columns.number.is_some() {
        return columns.has_multi_row_ballots(rows).then_some(columns);
    }
    if !header.iter().any(|name| is_voter_header(name)) {
        return None;
    }
    let contest = called("bill")?;
    Some(LongLayout { contest: Some(contest), marked: None, rank: None, ..columns })
}

impl LongLayout {
    /// Whether ballots span several of the sampled `rows`. Without a rank or "marked" column, many must do so, as a few
    /// repeated numbers may be mistakes.
    fn has_multi_row_ballots(&self, rows: &[Vec<String>]) -> bool {
        let cell = |row: &'_ [String], column: Option<usize>| {
            column.and_then(|column| row.get(column)).cloned().unwrap_or_default()
        };
        let mut chosen: BTreeMap<(String, String), BTreeSet<&str>> = BTreeMap::new();
        for row in rows {
            let choice = row.get(self.choice).map_or("", String::as_str);
            chosen.entry((cell(row, self.contest), cell(row, self.number))).or_default().insert(choice);
        }
        let mut ballots: BTreeMap<&str, (usize, usize)> = BTreeMap::new();
        for ((contest, _), choices) in &chosen {
            let (all, several) = ballots.entry(contest).or_default();
            *all += 1;
            *several += usize::from(choices.len() > 1);
        }
        let said = self.marked.is_some() || self.rank.is_some();
        ballots.values().any(|(all, several)| {
            *several > 0 && (said || (self.contest.is_some() && several * MULTI_ROW_ONE_IN >= *all))
        })
    }

    /// The key that groups rows into a ballot: its number (or else the row index `at`) and its station.
    fn ballot_key(&self, row: &Row, at: usize) -> (Vec<u8>, Vec<u8>) {
        let cell = |column: Option<usize>| column.map_or_default(|column| row.cell(column).to_vec());
        (
            self.number.map_or_else(|| at.to_string().into_bytes(), |column| row.cell(column).to_vec()),
            cell(self.station),
        )
    }
}

/// The contests found so far, and each ballot's marks by contest index.
#[derive(Default)]
struct BallotCollector {
    registry: ContestRegistry,
    ballots: HashMap<(Vec<u8>, Vec<u8>), BTreeMap<usize, Marks>>,
}

impl BallotCollector {
    /// Adds the mark in `row`, whose index is `at`, to its ballot, registering a new contest or choice.
    fn add(&mut self, columns: &LongLayout, row: &Row, at: usize) {
        let name = columns.contest.map_or_else(|| DEFAULT_CONTEST.to_owned(), |column| folded(text(row.cell(column))));
        let contest = self
            .registry
            .contest_index(name.to_lowercase(), || Contest { ranked: columns.rank.is_some(), ..Contest::named(&name) });
        let marks = self.ballots.entry(columns.ballot_key(row, at)).or_default().entry(contest).or_default();
        let choice = folded(text(row.cell(columns.choice)));
        if let Some(said) = no_choice(&choice) {
            if said == NoChoice::Invalid {
                marks.verdict = Some(Verdict::Invalid);
            }
            let rank = if said == NoChoice::Overvote {
                columns.rank.and_then(|rank| text(row.cell(rank)).trim().parse().ok())
            } else {
                None
            };
            marks.passed_over.extend(rank.map(|rank| (rank, None)));
            return;
        }
        let choice = self.registry.choice_index(contest, choice.to_lowercase(), || Choice::named(&choice));
        let cell = |column: usize| text(row.cell(column)).trim();
        let marked = columns.marked.is_none_or(|column| is_marked(cell(column)) == Some(true));
        let rank = columns.rank.map_or(Some(1), |column| cell(column).parse().ok());
        if let Some(rank) = rank
            && marked
        {
            marks.add_vote(Vote { choice, rank, number: 1 });
        }
    }
}

/// Passes the table's ballots to `sink` in two passes: one collects the marks, and one emits each ballot at its first
/// row.
pub(crate) fn read(columns: &LongLayout, mut sheet: Sheet, sink: &mut dyn BallotSink) -> Result<(), Error> {
    let (mut marks, mut collector) = (sheet.clone(), BallotCollector::default());
    let header = sink.flags().skips_repeated_headers.then(|| marks.headers().to_vec());
    let mut at = 0;
    while let Some(row) = marks.next_row()? {
        if row.malformed.is_none() && !header.as_ref().is_some_and(|header| is_header(&row, header)) {
            collector.add(columns, &row, at);
        }
        at += 1;
    }
    let BallotCollector { registry: ContestRegistry { mut contests, .. }, mut ballots } = collector;
    for (at, contest) in contests.iter_mut().enumerate() {
        let most = ballots.values().filter_map(|ballot| ballot.get(&at)).map(|marks| marks.votes.len() as u64).max();
        contest.votes_found = most.filter(|most| *most > 1 && !contest.ranked);
    }
    let members: Vec<usize> = [columns.number, columns.station].into_iter().flatten().collect();
    sink.begin(&sheet, &members)?;
    at = 0;
    while let Some(row) = sheet.next_row()? {
        let ballot = ballots.remove(&columns.ballot_key(&row, at));
        at += 1;
        if ballot.is_none() && row.malformed.is_none() {
            continue;
        }
        let answers =
            ballot.unwrap_or_default().into_iter().map(|(contest, marks)| Answer { contest, marks: Ok(marks) });
        let answers: Vec<Answer> = answers.collect();
        sink.ballot(&contests, &Ballot::in_table(&row, 1, Ok(&answers)))?;
    }
    sink.end(&sheet, &contests)
}
