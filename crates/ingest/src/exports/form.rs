//! Reads the responses to an online form as ballots, following a [`Form`] description.

use rustc_hash::FxHashMap;
use saylau_i18n::message::msg;
use saylau_sources::ballots::groups::{Group, Grouping};
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::folder::{Bytes, ReadFile};
use saylau_sources::form::{Form, Keep, Question, ValueKind, Weight, WeightLimit};
use saylau_sources::opening::{OpenSettings, Opened};
use saylau_sources::reason::Reason;
use saylau_sources::sheet::{Row, Sheet, text};
use saylau_tally::finding::Code;

use super::ballot::{Answer, Ballot, BallotSink, Choice, Contest, ContestRegistry, Marks, Verdict, Vote, folded};
use super::describe::WRITE_IN;
use super::export::finish_file;
use super::lists::is_ballot_row;
use super::own_cells::OwnCells;
use super::rows::{AnswerCache, Rows};
use super::total_rows::RowKind;
use super::words::{is_total, may_label_total};
use super::{ExportInput, table};

/// The highest score or rank accepted in a cell. No real ballot has more.
const MAX_SCORE_OR_RANK: u64 = 1000;

/// Streams the responses in `file` to `sink` as ballots, and returns the file's digest.
pub(crate) fn read(
    file: &mut ExportInput,
    wanted: &OpenSettings,
    form: &Form,
    sink: &mut dyn BallotSink,
) -> Result<ReadFile, Error> {
    let Opened { text, read_as, stamp } = file.open(wanted, sink)?;
    let (first, rest) = Rows::open(&file.name, text, form.delimiter, read_as.clone())?;
    if form.keep == Some(Keep::Together) {
        let whole = rest.read_all(&first, wanted)?;
        let (mut sheet, mut reader) = FormReader::open(&whole, form, sink)?;
        let mut ballots = reader.merge_by_voter(sheet.clone())?;
        sink.begin(&sheet, &[])?;
        while let Some(row) = sheet.next_row()? {
            if reader.kind(&row) == RowKind::Total {
                sink.total(&row);
            }
            let answers = if row.malformed.is_some() { Some(Vec::new()) } else { ballots.remove(&row.place.start) };
            answers
                .map_or(Ok(()), |answers| emit_ballot(form, (&row, 1), &reader.registry.contests, &answers, sink))?;
        }
        sink.end(&sheet, &reader.registry.contests)?;
    } else {
        let (mut sheet, mut reader) = FormReader::open(&first, form, sink)?;
        let mut cache = AnswerCache::new(form.questions.iter().flat_map(Question::positions));
        sink.begin(&sheet, &[])?;
        let own = OwnCells::new(form, &reader.header);
        let markers = form.not_ballots.iter().map(|marker| marker.column.0);
        let weight = if own.weight_column().is_none() { form.weight.map(|weight| weight.column.0) } else { None };
        let (needed, rest) = (markers.chain(weight).collect::<Vec<_>>(), rest.with_own_cells(own));
        rest.read(&mut sheet, (cache.columns(), &needed), sink, |row: &Row, sink: &mut dyn BallotSink| {
            if !reader.kind(row).admit(row, sink) {
                return Ok(false);
            }
            let answers = cache.answers(row, |answers| reader.answers(row, answers));
            emit_ballot(form, (row, 1), &reader.registry.contests, answers, sink)?;
            // Do not cache a row of numbers: with another first cell it could be a totals row.
            Ok(!form.questions.iter().any(|question| has_numbers_for_names(question, row)))
        })?;
        sink.end(&sheet, &reader.registry.contests)?;
    }
    finish_file(&stamp, read_as)
}

/// Passes the ballots of `groups` to `sink`. `table` has the header of the form, and a row for each group. Returns
/// `false` if the rows of some group have to be read one by one.
pub(crate) fn read_groups(
    table: &Bytes,
    (grouping, groups): (&Grouping, &[Group]),
    form: &Form,
    sink: &mut dyn BallotSink,
) -> Result<bool, Error> {
    let (mut sheet, mut reader) = FormReader::open(table, form, sink)?;
    sink.begin(&sheet, &[])?;
    let Some(needs) = sink.needs() else { return Ok(false) };
    let asked = || form.questions.iter().flat_map(Question::positions);
    let mut read = asked().chain(needs.columns).chain(form.not_ballots.iter().map(|marker| marker.column.0));
    let is_replaced =
        |column| grouping.left_out.contains(&column) || [grouping.number, grouping.weight].contains(&Some(column));
    if read.any(is_replaced) || needs.number != grouping.number {
        return Ok(false);
    }
    let (mut cache, headers) = (AnswerCache::new(asked()), sheet.headers().to_vec());
    for group in groups {
        let Some(row) = sheet.next_row()? else { return Ok(false) };
        // Totals and repeated headers are recognised from the whole row.
        let is_odd = |(cell, header): (&[u8], &String)| !cell.is_empty() && cell == header.as_bytes();
        let first = row.cells.iter().map(text).find(|cell| !cell.trim().is_empty());
        if first.is_none_or(may_label_total)
            || row.cells.iter().zip(&headers).any(is_odd)
            || form.questions.iter().any(|question| has_numbers_for_names(question, &row))
            || reader.kind(&row) != RowKind::Ballot
        {
            return Ok(false);
        }
        let answers = cache.answers(&row, |answers| reader.answers(&row, answers));
        emit_ballot(form, (&row, group.units), &reader.registry.contests, answers, sink)?;
        if !sink.repeat(group.rows - 1) {
            return Ok(false);
        }
    }
    sink.end(&sheet, &reader.registry.contests)?;
    Ok(sheet.next_row()?.is_none())
}

/// Passes a row's ballot to `sink` the given number of times, weighted by the form's weight column if it has one.
fn emit_ballot(
    form: &Form,
    (row, copies): (&Row, u64),
    contests: &[Contest],
    answers: &[Answer],
    sink: &mut dyn BallotSink,
) -> Result<(), Error> {
    let times = form.weight.map_or(Ok(1), |weight| {
        let cell = text(row.cell(weight.column.0));
        weight.of(cell).ok_or_else(|| not_a_weight(weight, cell, sink.flags().names_weight_limits))
    });
    // An absent voter may have no weight.
    let answers = if answers.is_empty() { Ok(answers) } else { times.clone().map(|_| answers) };
    sink.ballot(contests, &Ballot::in_table(row, times.unwrap_or(0).saturating_mul(copies), answers))
}

/// Returns the reason to reject a row whose `cell` is not a valid weight.
fn not_a_weight(weight: Weight, cell: &str, names_limits: bool) -> Reason {
    let reason = |code| Reason::at(code, weight.column.0).text("cell", cell);
    match weight.limit_passed(cell).filter(|_| names_limits) {
        Some(WeightLimit::Decimals(most)) => reason(Code::WeightTooPrecise).text("limit", most.to_string()),
        Some(WeightLimit::Units(most)) => reason(Code::WeightTooLarge).text("limit", weight.written(most)),
        None => reason(Code::VotesNotANumber),
    }
}

/// Whether `row` has a whole number in every column of a question that expects names, as a hand-made total does.
fn has_numbers_for_names(question: &Question, row: &Row) -> bool {
    let is_figure = |column: usize| column > 0 && row.whole_number(row.cell(column)).is_some();
    question.holds == ValueKind::Names && question.positions().all(is_figure)
}

/// The meaning of a response cell under the form's description.
#[derive(Clone, Copy)]
enum CellMeaning<'t> {
    Text(&'t str),
    Blank,
    Abstained,
    Void(Verdict),
    Absent,
}

/// Turns the rows of a form's response table into answers.
struct FormReader<'f> {
    form: &'f Form,
    /// For each question, the cell texts (normalised to lower case) that the description gives a special meaning.
    meanings: Vec<FxHashMap<String, CellMeaning<'f>>>,
    /// The header rows, kept to recognise their repetition in concatenated files.
    header: Vec<Vec<String>>,
    registry: ContestRegistry,
    has_all_contests: bool,
    drops_by_label: bool,
}

/// Normalises a cell for lookup: whitespace collapsed, lower case.
fn lookup_key(cell: &str) -> String {
    folded(cell).to_lowercase()
}

impl<'f> FormReader<'f> {
    /// Opens the table and prepares a reader for it. Fails if the form refers to a column that the file lacks.
    fn open<'b>(bytes: &'b Bytes, form: &'f Form, sink: &dyn BallotSink) -> Result<(Sheet<'b>, Self), Error> {
        let above = form.skip_rows.saturating_add(form.header_rows);
        let rows = table::parse_rows(&bytes.content, form.delimiter, above.saturating_add(2));
        let (header, below) =
            rows.get(form.skip_rows..).and_then(|rows| rows.split_at_checked(form.header_rows)).unwrap_or_default();
        let mut names = table::pad_header(header.first().cloned().unwrap_or_default(), below);
        if header.is_empty() {
            names.resize(names.len().max(below.first().map_or(0, Vec::len)), String::new());
        }
        let own = form.voter.iter().chain(form.weight.iter().map(|weight| &weight.column));
        let own = own.chain(form.time.iter().map(|time| &time.column)).map(|column| column.0);
        let last = form.questions.iter().flat_map(Question::positions).chain(own).max().unwrap_or(0);
        // Without a header, the first ballot may have fewer names than the others.
        let is_wider =
            || table::parse_rows(&bytes.content, form.delimiter, usize::MAX).iter().any(|row| row.len() > last);
        if last >= names.len() && header.is_empty() && is_wider() {
            names.resize(last + 1, String::new());
        }
        let sheet = table::open(bytes, form.delimiter, above)?.with_min_cells(form.min_cells).with_headers(&names, 1);
        if last >= names.len() {
            let message = msg!("cvr-too-few-columns", column = last + 1, columns = names.len());
            return Err(Error::new(ErrorKind::ColumnMissing, bytes.path.as_str(), message));
        }
        let meanings = |question: &'f Question| {
            let same = question.same.iter().map(|(cell, meant)| (cell, CellMeaning::Text(meant)));
            let others = [
                (&question.blank, CellMeaning::Blank),
                (&question.abstained, CellMeaning::Abstained),
                (&question.invalid, CellMeaning::Void(Verdict::Invalid)),
                (&question.overvoted, CellMeaning::Void(Verdict::Overvoted)),
                (&question.absent, CellMeaning::Absent),
            ];
            let others = others.into_iter().flat_map(|(cells, said)| cells.iter().map(move |cell| (cell, said)));
            same.chain(others).map(|(cell, said)| (lookup_key(cell), said)).collect()
        };
        let mut registry = ContestRegistry::default();
        for question in form.questions.iter().filter(|question| question.contest.is_none()) {
            registry.question_contest(question, &question.title);
        }
        let meanings = form.questions.iter().map(meanings).collect();
        let (has_all_contests, drops_by_label) = (sink.has_all_contests(), sink.drops_by_label());
        Ok((sheet, Self { form, meanings, header: header.to_vec(), registry, has_all_contests, drops_by_label }))
    }

    /// Tells a ballot from a repeated header, a preview response and a hand-made total.
    fn kind(&self, row: &Row) -> RowKind {
        if row.malformed.is_some() {
            return RowKind::Ballot;
        }
        let questions = || self.form.questions.iter();
        if self.header.iter().any(|header| table::is_header(row, header))
            || self.form.not_ballots.iter().any(|marker| text(row.cell(marker.column.0)) == marker.equals)
            || (self.drops_by_label && self.is_candidate_total(row))
        {
            return RowKind::Other;
        }
        let is_empty = || row.cells.iter().all(|cell| cell.trim_ascii().is_empty());
        let has_names = || questions().any(|question| !question.holds.is_by_candidate());
        if is_ballot_row(row) || !(is_empty() || has_names() || row.cells.iter().any(is_total)) {
            RowKind::Ballot
        } else if self.drops_by_label {
            RowKind::Other
        } else if lookup_key(text(row.cell(0))) == "sum" && questions().any(|own| has_numbers_for_names(own, row)) {
            // Sum is a surname, and choices may be numbers.
            RowKind::Ballot
        } else {
            RowKind::of_labelled(row)
        }
    }

    /// Whether `row` has the name of a choice in its first cell, and numbers in place of names.
    fn is_candidate_total(&self, row: &Row) -> bool {
        self.form.questions.iter().enumerate().any(|(at, question)| {
            has_numbers_for_names(question, row)
                && row.whole_number(row.cell(0)).is_none()
                && self.registry.choices.contains_key(&(at, lookup_key(text(row.cell(0)))))
        })
    }

    /// Appends the answers in `row`. An empty question is skipped, as it may not have been put to the voter, unless all
    /// are empty, or all are put to every voter who is present.
    fn answers(&mut self, row: &Row, answers: &mut Vec<Answer>) {
        let is_empty = |question: &Question| {
            let mut columns = question.columns.iter().chain(question.written_in.iter().map(|other| &other.column));
            columns.all(|column| row.cell(column.0).is_empty())
        };
        let is_absent = || {
            self.form.questions.iter().zip(&self.meanings).any(|(question, meanings)| {
                let mut cells = question.positions().map(|at| meanings.get(&lookup_key(text(row.cell(at)))));
                cells.any(|meaning| matches!(meaning, Some(CellMeaning::Absent)))
            })
        };
        let is_blank = self.form.questions.iter().all(is_empty) || (self.has_all_contests && !is_absent());
        for (question, meanings) in self.form.questions.iter().zip(&self.meanings) {
            if row.malformed.is_some() || (is_empty(question) && !is_blank) {
                continue;
            }
            let contest = match question.contest.map(|column| (column.0, folded(text(row.cell(column.0))))) {
                Some((column, name)) if name.is_empty() => {
                    let contest = self.registry.question_contest(question, "?");
                    answers.push(Answer { contest, marks: Err(Reason::at(Code::CellEmpty, column)) });
                    continue;
                }
                Some((_, name)) => {
                    self.registry.question_contest(question, format!("{name} {}", question.title).trim_end())
                }
                None => self.registry.question_contest(question, &question.title),
            };
            let marks = self.registry.marks(contest, question, meanings, row);
            answers.extend(marks.transpose().map(|marks| Answer { contest, marks }));
        }
        self.registry.update_votes_found(answers);
    }

    /// Merges all rows of each voter into one ballot, keyed by the byte offset of the voter's first row.
    fn merge_by_voter(&mut self, mut sheet: Sheet) -> Result<FxHashMap<usize, Vec<Answer>>, Error> {
        let (mut first, mut ballots, mut answers) =
            (FxHashMap::default(), FxHashMap::<_, Vec<Answer>>::default(), Vec::new());
        while let Some(row) = sheet.next_row()? {
            if row.malformed.is_some() || self.kind(&row) != RowKind::Ballot {
                continue;
            }
            let voter = Some(self.form.voter_of(&row)).filter(|voter| !voter.is_empty());
            let start = voter.map_or(row.place.start, |voter| *first.entry(voter).or_insert(row.place.start));
            let ballot = ballots.entry(start).or_default();
            self.answers(&row, &mut answers);
            for answer in answers.drain(..) {
                match (ballot.iter_mut().find(|known| known.contest == answer.contest), answer.marks) {
                    (Some(Answer { marks: Ok(known), .. }), Ok(marks)) => {
                        marks.votes.into_iter().for_each(|vote| known.add_vote(vote));
                        known.passed_over.extend(marks.passed_over);
                        known.verdict = known.verdict.or(marks.verdict);
                        known.abstains |= marks.abstains;
                        clear_if_invalid(known);
                    }
                    // Drop the column, as it would point at a cell of another row.
                    (Some(known), Err(reason)) => known.marks = Err(Reason { column: None, ..reason }),
                    (Some(_), Ok(_)) => {}
                    (None, marks) => ballot.push(Answer { contest: answer.contest, marks }),
                }
            }
            self.registry.update_votes_found(ballot);
        }
        Ok(ballots)
    }
}

/// Clears the votes of a ballot that is declared invalid, whatever else is marked on it.
fn clear_if_invalid(marks: &mut Marks) {
    if marks.verdict == Some(Verdict::Invalid) {
        marks.votes.clear();
    }
}

impl ContestRegistry {
    /// The index of the contest called `name`, which is created from `question` if it is new.
    fn question_contest(&mut self, question: &Question, name: &str) -> usize {
        self.contest_index(lookup_key(name), || Contest {
            ranked: question.is_ranked(),
            choices: question.candidates.iter().map(|name| Choice::named(name)).collect(),
            ..Contest::named(&folded(name))
        })
    }

    /// Reads one question's marks from `row`; `None` if the voter was absent.
    fn marks(
        &mut self,
        contest: usize,
        question: &Question,
        meanings: &FxHashMap<String, CellMeaning>,
        row: &Row,
    ) -> Result<Option<Marks>, Reason> {
        let said = |cell| {
            meanings.get(&lookup_key(cell)).copied().unwrap_or(if cell.is_empty() {
                CellMeaning::Blank
            } else {
                CellMeaning::Text(cell)
            })
        };
        let number = |said: &str, column: usize, most: u64| {
            let number = said.parse::<u64>().ok().filter(|number| *number <= most);
            number.ok_or_else(|| Reason::at(Code::MarkUnknown, column).text("cell", text(row.cell(column))))
        };
        let (mut marks, mut is_absent, zero) = (Marks::default(), false, u64::from(question.from_zero));
        let written = question.written_in.as_ref().map(|other| match said(text(row.cell(other.column.0)).trim()) {
            CellMeaning::Text(name) => (other.equals.as_str(), Some(name)),
            _ => (other.equals.as_str(), None),
        });
        for (at, (column, place)) in question.columns.iter().map(|column| column.0).zip(1..).enumerate() {
            let cell = match (text(row.cell(column)), written) {
                // SurveyMonkey leaves the choice cell empty when the voter writes in a name.
                ("", Some((other, Some(_)))) => other,
                (cell, _) => cell,
            };
            let first = match question.rank.map(|rank| (said(text(row.cell(rank.0))), rank.0)) {
                Some((CellMeaning::Text(rank), column)) => number(rank, column, MAX_SCORE_OR_RANK)? + zero,
                Some(_) => 0,
                None if question.holds == ValueKind::Preferences => place,
                None => 1,
            };
            let is_whole = question.holds.is_by_candidate() || meanings.contains_key(&lookup_key(cell));
            let names = if is_whole { vec![(0, cell)] } else { question.names(cell) };
            for (rank, name) in names.into_iter().map(|(before, name)| (first + before, name)) {
                if matches!(said(name), CellMeaning::Void(Verdict::Overvoted)) && !question.holds.is_by_candidate() {
                    marks.passed_over.push((rank, None));
                }
                let (choice, rank, number) = match (said(name), question.holds) {
                    (CellMeaning::Text(cell), ValueKind::Marks) => (at, 1, number(cell, column, 1)?),
                    (CellMeaning::Text(cell), ValueKind::Ranks) => {
                        (at, number(cell, column, MAX_SCORE_OR_RANK)? + zero, 1)
                    }
                    (CellMeaning::Text(cell), ValueKind::Scores) => (at, 1, number(cell, column, MAX_SCORE_OR_RANK)?),
                    (CellMeaning::Text(name), _) => {
                        let name = written
                            .filter(|(other, _)| *other == name)
                            .map_or(name, |(_, name)| name.unwrap_or(WRITE_IN));
                        (self.choice_index(contest, lookup_key(name), || Choice::named(&folded(name))), rank, 1)
                    }
                    // If the first rank is skipped, the second rank decides the verdict.
                    (CellMeaning::Void(verdict), _) if rank == 1 || (rank == 2 && marks.votes.is_empty()) => {
                        marks.verdict = Some(verdict);
                        continue;
                    }
                    (said, _) => {
                        is_absent |= matches!(said, CellMeaning::Absent);
                        marks.abstains |= matches!(said, CellMeaning::Abstained);
                        continue;
                    }
                };
                if rank > 0 && number > 0 {
                    marks.add_vote(Vote { choice, rank, number });
                }
            }
        }
        clear_if_invalid(&mut marks);
        Ok((!is_absent || marks != Marks::default()).then_some(marks))
    }

    /// Raises each unranked contest's `votes_found` to this ballot's number of votes, if that is more than one.
    fn update_votes_found(&mut self, answers: &[Answer]) {
        for answer in answers {
            let contest = &mut self.contests[answer.contest];
            let votes: u64 = answer.votes().iter().map(|vote| vote.number).sum();
            contest.votes_found = contest.votes_found.max(Some(votes).filter(|votes| *votes > 1 && !contest.ranked));
        }
    }
}
