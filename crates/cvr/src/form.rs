//! The answers of a form as ballots, read as its [description](Form) says.

use rustc_hash::FxHashMap;
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::folder::{Bytes, ReadFile};
use saylau_sheets::form::{Form, Holds, Keep, Question};
use saylau_sheets::opening::{Opened, Wanted};
use saylau_sheets::reason::Reason;
use saylau_sheets::sheet::{Row, Sheet, text};
use saylau_tally::finding::Code;
use saylau_tally::message::say;

use super::ballot::{Answer, Ballot, Choice, Contest, Marks, Take, Verdict, Vote, folded};
use super::describe::WRITE_IN;
use super::lists::is_ballot_row;
use super::rows::{Papers, Rows};
use super::words::is_total;
use super::{ExportInput, table};

/// No ballot gives a candidate more points, nor has more ranks.
const HIGHEST: u64 = 1000;

/// Reads every ballot of a file.
pub(crate) fn read(file: &ExportInput, wanted: &Wanted, form: &Form, take: &mut dyn Take) -> Result<ReadFile, Error> {
    let Opened { text, read_as, stamp } = file.path.stream(&file.name, wanted)?;
    if !take.needs_digest() {
        stamp.forgo();
    }
    let (first, rest) = Rows::open(&file.name, text, form.delimiter, read_as.clone())?;
    if form.keep == Some(Keep::Together) {
        let whole = rest.whole(&first, wanted)?;
        let (mut sheet, mut reader) = Reader::open(&whole, form)?;
        let mut ballots = reader.together(sheet.clone())?;
        take.begin(&sheet, &[])?;
        while let Some(row) = sheet.next_row()? {
            let answers = if row.malformed.is_some() { Some(Vec::new()) } else { ballots.remove(&row.place.start) };
            answers.map_or(Ok(()), |answers| give(form, &row, &reader.found.contests, &answers, take))?;
        }
        take.end(&sheet, &reader.found.contests)?;
    } else {
        let (mut sheet, mut reader) = Reader::open(&first, form)?;
        let mut papers = Papers::new(form.questions.iter().flat_map(Question::positions));
        take.begin(&sheet, &[])?;
        let markers = form.not_ballots.iter().map(|marker| marker.column.0);
        let needed: Vec<usize> = markers.chain(form.weight.map(|weight| weight.column.0)).collect();
        rest.read(&mut sheet, (papers.columns(), &needed), take, |row: &Row, take: &mut dyn Take| {
            if !reader.is_ballot(row) {
                return Ok(false);
            }
            let answers = papers.answers(row, |answers| reader.answers(row, answers));
            give(form, row, &reader.found.contests, answers, take)?;
            // Beside another first cell, figures may be sums.
            Ok(!form.questions.iter().any(|question| has_figures(question, row)))
        })?;
        take.end(&sheet, &reader.found.contests)?;
    }
    let digest = stamp.take().ok_or_else(|| Error::internal("a file was read without its digest"))?;
    Ok(ReadFile { sha256: digest.sha256, length: digest.length, read_as, bytes: None })
}

/// Hands a ballot over with its weight.
fn give(form: &Form, row: &Row, contests: &[Contest], answers: &[Answer], take: &mut dyn Take) -> Result<(), Error> {
    let times = form.weight.map_or(Ok(1), |weight| {
        let cell = text(row.cell(weight.column.0));
        weight.of(cell).ok_or_else(|| Reason::at(Code::VotesNotANumber, weight.column.0).text("cell", cell))
    });
    // Whoever was absent may have no weight.
    let answers = if answers.is_empty() { Ok(answers) } else { times.clone().map(|_| answers) };
    take.ballot(contests, &Ballot { file: 0, row, column: None, times: times.unwrap_or(0), answers })
}

/// Whether a row has figures where a question has names.
fn has_figures(question: &Question, row: &Row) -> bool {
    let is_figure = |column: usize| column > 0 && row.whole_number(row.cell(column)).is_some();
    question.holds == Holds::Names && question.positions().all(is_figure)
}

/// What a cell says.
#[derive(Clone, Copy)]
enum Said<'t> {
    Text(&'t str),
    Blank,
    Void(Verdict),
    Absent,
}

struct Reader<'f> {
    form: &'f Form,
    /// For each question the cells that it has a meaning for, in lower case.
    meanings: Vec<FxHashMap<String, Said<'f>>>,
    /// The rows of the header, which stand there again where files were put behind each other.
    header: Vec<Vec<String>>,
    found: Found,
}

/// The contests and choices that were met.
#[derive(Default)]
struct Found {
    contests: Vec<Contest>,
    by_name: FxHashMap<String, usize>,
    choices: FxHashMap<(usize, String), usize>,
}

fn key(cell: &str) -> String {
    folded(cell).to_lowercase()
}

impl<'f> Reader<'f> {
    fn open<'b>(bytes: &'b Bytes, form: &'f Form) -> Result<(Sheet<'b>, Self), Error> {
        let above = form.skip_rows.saturating_add(form.header_rows);
        let rows = table::rows(&bytes.content, form.delimiter, above.saturating_add(2));
        let (header, below) =
            rows.get(form.skip_rows..).and_then(|rows| rows.split_at_checked(form.header_rows)).unwrap_or_default();
        let mut names = table::widened(header.first().cloned().unwrap_or_default(), below);
        names.resize(names.len().max(below.first().filter(|_| header.is_empty()).map_or(0, Vec::len)), String::new());
        let sheet = table::open(bytes, form.delimiter, above)?.with_headers(&names, 1);
        let own = form.voter.iter().chain(form.weight.iter().map(|weight| &weight.column)).map(|column| column.0);
        let last = form.questions.iter().flat_map(Question::positions).chain(own).max().unwrap_or(0);
        if last >= names.len() {
            let message =
                say!("the form is read from column {}, and the file has {} {1|column|columns}", last + 1, names.len());
            return Err(Error::new(ErrorKind::ColumnMissing, bytes.path.as_str(), message));
        }
        let meanings = |question: &'f Question| {
            let same = question.same.iter().map(|(cell, meant)| (cell, Said::Text(meant)));
            let others = [
                (&question.blank, Said::Blank),
                (&question.invalid, Said::Void(Verdict::Invalid)),
                (&question.overvoted, Said::Void(Verdict::Overvoted)),
                (&question.absent, Said::Absent),
            ];
            let others = others.into_iter().flat_map(|(cells, said)| cells.iter().map(move |cell| (cell, said)));
            same.chain(others).map(|(cell, said)| (key(cell), said)).collect()
        };
        let mut found = Found::default();
        for question in form.questions.iter().filter(|question| question.contest.is_none()) {
            found.contest(question, &question.title);
        }
        Ok((
            sheet,
            Self { form, meanings: form.questions.iter().map(meanings).collect(), header: header.to_vec(), found },
        ))
    }

    /// Whether a row is a ballot, and neither the header again, a preview, nor a sum that somebody wrote below.
    fn is_ballot(&self, row: &Row) -> bool {
        // Voters and choices may both be numbered, so only a name shows a sum.
        let is_sum = |(at, question): (usize, &Question)| {
            has_figures(question, row)
                && row.whole_number(row.cell(0)).is_none()
                && self.found.choices.contains_key(&(at, key(text(row.cell(0)))))
        };
        let is_empty = || row.cells.iter().all(|cell| cell.trim_ascii().is_empty());
        // Somebody may be called Sumner, and give points.
        let has_names = || self.form.questions.iter().any(|question| !question.holds.is_by_candidate());
        row.malformed.is_some()
            || !((!is_ballot_row(row) && (is_empty() || has_names() || row.cells.iter().any(is_total)))
                || self.header.iter().any(|header| table::is_header(row, header))
                || self.form.not_ballots.iter().any(|marker| text(row.cell(marker.column.0)) == marker.equals)
                || self.form.questions.iter().enumerate().any(is_sum))
    }

    /// The answers of a row. A question that it leaves empty may not have been put to the voter, unless it leaves all empty.
    fn answers(&mut self, row: &Row, answers: &mut Vec<Answer>) {
        let is_empty = |question: &Question| {
            let mut columns = question.columns.iter().chain(question.written_in.iter().map(|other| &other.column));
            columns.all(|column| row.cell(column.0).is_empty())
        };
        let is_blank = self.form.questions.iter().all(is_empty);
        for (question, meanings) in self.form.questions.iter().zip(&self.meanings) {
            if row.malformed.is_some() || (is_empty(question) && !is_blank) {
                continue;
            }
            let named = question.contest.map(|column| folded(text(row.cell(column.0))));
            let contest = match (named, question.contest) {
                (Some(name), Some(column)) if name.is_empty() => {
                    let contest = self.found.contest(question, "?");
                    answers.push(Answer { contest, marks: Err(Reason::at(Code::CellEmpty, column.0)) });
                    continue;
                }
                (Some(name), _) => self.found.contest(question, format!("{name} {}", question.title).trim_end()),
                (None, _) => self.found.contest(question, &question.title),
            };
            let marks = self.found.marks(contest, question, meanings, row);
            answers.extend(marks.transpose().map(|marks| Answer { contest, marks }));
        }
        self.found.count_votes(answers);
    }

    /// The answers in all rows of each voter, by the byte at which the first of these starts.
    fn together(&mut self, mut sheet: Sheet) -> Result<FxHashMap<usize, Vec<Answer>>, Error> {
        let (mut first, mut ballots, mut answers) =
            (FxHashMap::default(), FxHashMap::<_, Vec<Answer>>::default(), Vec::new());
        while let Some(row) = sheet.next_row()? {
            if row.malformed.is_some() || !self.is_ballot(&row) {
                continue;
            }
            let voter = Some(self.form.voter_of(&row)).filter(|voter| !voter.is_empty());
            let start = voter.map_or(row.place.start, |voter| *first.entry(voter).or_insert(row.place.start));
            let ballot = ballots.entry(start).or_default();
            self.answers(&row, &mut answers);
            for answer in answers.drain(..) {
                match (ballot.iter_mut().find(|known| known.contest == answer.contest), answer.marks) {
                    (Some(Answer { marks: Ok(known), .. }), Ok(marks)) => {
                        marks.votes.into_iter().for_each(|vote| add(known, vote));
                        known.passed_over.extend(marks.passed_over);
                        known.verdict = known.verdict.or(marks.verdict);
                        settle(known);
                    }
                    // The reason would point at a cell of another row.
                    (Some(known), Err(reason)) => known.marks = Err(Reason { column: None, ..reason }),
                    (Some(_), Ok(_)) => {}
                    (None, marks) => ballot.push(Answer { contest: answer.contest, marks }),
                }
            }
            self.found.count_votes(ballot);
        }
        Ok(ballots)
    }
}

/// A name that a ballot has twice at one rank is one vote.
fn add(marks: &mut Marks, vote: Vote) {
    marks.votes.extend(Some(vote).filter(|vote| !marks.votes.contains(vote)));
}

/// A ballot that is called spoilt is so, whatever else is on it.
fn settle(marks: &mut Marks) {
    if marks.verdict == Some(Verdict::Invalid) {
        marks.votes.clear();
    }
}

impl Found {
    fn contest(&mut self, question: &Question, name: &str) -> usize {
        *self.by_name.entry(key(name)).or_insert_with(|| {
            let choices = question.candidates.iter().map(|name| Choice::named(name)).collect();
            let (id, ranked) = (folded(name), question.is_ranked());
            self.contests.push(Contest { name: id.clone(), id, ranked, choices, ..Contest::default() });
            self.contests.len() - 1
        })
    }

    fn choice(&mut self, contest: usize, name: &str) -> usize {
        let choices = &mut self.contests[contest].choices;
        *self.choices.entry((contest, key(name))).or_insert_with(|| {
            choices.push(Choice::named(&folded(name)));
            choices.len() - 1
        })
    }

    /// The marks of a row in a question; nothing where the voter was absent.
    fn marks(
        &mut self,
        contest: usize,
        question: &Question,
        meanings: &FxHashMap<String, Said>,
        row: &Row,
    ) -> Result<Option<Marks>, Reason> {
        let said = |cell| {
            meanings.get(&key(cell)).copied().unwrap_or(if cell.is_empty() { Said::Blank } else { Said::Text(cell) })
        };
        let number = |said: &str, column: usize, most: u64| {
            let number = said.parse::<u64>().ok().filter(|number| *number <= most);
            number.ok_or_else(|| Reason::at(Code::MarkUnknown, column).text("cell", text(row.cell(column))))
        };
        let (mut marks, mut is_absent, zero) = (Marks::default(), false, u64::from(question.from_zero));
        let written = question.written_in.as_ref().map(|other| match said(text(row.cell(other.column.0)).trim()) {
            Said::Text(name) => (other.equals.as_str(), Some(name)),
            _ => (other.equals.as_str(), None),
        });
        for (at, (column, place)) in question.columns.iter().map(|column| column.0).zip(1..).enumerate() {
            let cell = match (text(row.cell(column)), written) {
                // SurveyMonkey leaves the choice empty beside a name that is written in.
                ("", Some((other, Some(_)))) => other,
                (cell, _) => cell,
            };
            let first = match question.rank.map(|rank| (said(text(row.cell(rank.0))), rank.0)) {
                Some((Said::Text(rank), column)) => number(rank, column, HIGHEST)? + zero,
                Some(_) => 0,
                None if question.holds == Holds::Preferences => place,
                None => 1,
            };
            let is_whole = question.holds.is_by_candidate() || meanings.contains_key(&key(cell));
            let names = if is_whole { vec![(0, cell)] } else { question.names(cell) };
            for (rank, name) in names.into_iter().map(|(before, name)| (first + before, name)) {
                if matches!(said(name), Said::Void(Verdict::Overvoted)) && !question.holds.is_by_candidate() {
                    marks.passed_over.push((rank, None));
                }
                let (choice, rank, number) = match (said(name), question.holds) {
                    (Said::Text(cell), Holds::Marks) => (at, 1, number(cell, column, 1)?),
                    (Said::Text(cell), Holds::Ranks) => (at, number(cell, column, HIGHEST)? + zero, 1),
                    (Said::Text(cell), Holds::Scores) => (at, 1, number(cell, column, HIGHEST)?),
                    (Said::Text(name), _) => {
                        let written = written.filter(|(other, _)| *other == name);
                        (self.choice(contest, written.map_or(name, |(_, name)| name.unwrap_or(WRITE_IN))), rank, 1)
                    }
                    // Where the first rank is empty, the second one decides what the ballot is.
                    (Said::Void(verdict), _) if rank == 1 || (rank == 2 && marks.votes.is_empty()) => {
                        marks.verdict = Some(verdict);
                        continue;
                    }
                    (said, _) => {
                        is_absent |= matches!(said, Said::Absent);
                        continue;
                    }
                };
                if rank > 0 && number > 0 {
                    add(&mut marks, Vote { choice, rank, number });
                }
            }
        }
        settle(&mut marks);
        Ok((!is_absent || marks != Marks::default()).then_some(marks))
    }

    /// Keeps the most votes that a ballot has in each contest.
    fn count_votes(&mut self, answers: &[Answer]) {
        for Answer { contest, marks } in answers {
            let contest = &mut self.contests[*contest];
            let votes: u64 = marks.iter().flat_map(|marks| &marks.votes).map(|vote| vote.number).sum();
            contest.votes_found = contest.votes_found.max(Some(votes).filter(|votes| *votes > 1 && !contest.ranked));
        }
    }
}
