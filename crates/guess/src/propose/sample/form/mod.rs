//! Decides whether a table holds form responses, and describes the form.
//!
//! Result tables and lists of people also have names and numbers, so evidence is needed: a voter, a timestamp, a
//! weight, ranks, or the user's options.

mod evidence;

use std::collections::BTreeSet;

use saylau_draft::ask::common::{are_weights, weighted_voters};
use saylau_draft::ask::{Answer, Argument, Check, DraftError};
use saylau_draft::request::{DraftChoices, Hints};
use saylau_draft::words::choices::{is_protocol_line, role};
use saylau_draft::words::votes::{heads_votes, is_remote_voting, names_part};
use saylau_draft::words::{
    answer, count_distinct, counts, has, has_any, has_digit, heads_blank, is_all, is_marked, parse_boolean,
    quoted_names, range, suggested_role,
};
use saylau_sheets::form::{self, Form, Holds, Keep, Marker, Position, Question};
use saylau_statement::compile::visible;
use saylau_statement::{Paper, Role};
use saylau_tally::message::{Message, say};

use self::evidence::Evidence;
use super::cells::is_answer;
use super::columns::{Column, Kind, Sample, Voter, is_figure};
use super::grids::{self, Grid};
use super::questions::{self, RanksOrScores, is_voted_on};
use super::voters::Voters;

/// Qualtrics status codes for previews, tests, spam and their combinations, in exports with values instead of labels.
const NO_ANSWERS: [&str; 6] = ["1", "2", "8", "9", "12", "17"];

/// With more distinct places per hundred rows than this, each row has a place of its own, as protocols do.
const OWN_PLACE_PERCENT: usize = 75;

/// Up to this many rows are too few for their marks or their numbering alone to show that they are ballots.
pub(super) const FEW_ROWS: usize = 9;

/// Up to this many rows of bare numbers are too few to be taken for ranks or scores unasked.
const FEW_NUMERIC_ROWS: usize = 7;

/// The top of the usual rating scale. Numbers above both this and the number of candidates look like vote totals.
const USUAL_SCALE: usize = 10;

/// With fewer distinct voters per hundred rows than this, voters repeat too often to have one row each.
pub(super) const ONE_ROW_EACH_PERCENT: usize = 60;

/// At most one ballot in this many marks no answer to a motion, or both.
const SPOILT_ONE_IN: usize = 3;

/// The layout of a form, as inferred from its first responses.
pub struct FormGuess {
    pub form: Form,
    pub assumed: Vec<Message>,
    /// Whether a voter's several rows could together be one ballot.
    pub may_join: bool,
    /// The votes per voter in each question, if its columns reveal that.
    pub votes_each: Vec<Option<u64>>,
}

impl FormGuess {
    /// Whether it has what only the reader of forms knows: absent voters, or the names of one vote in several columns.
    pub(super) fn needs_reader(&self) -> bool {
        self.has_slots() || self.form.questions.iter().any(|question| !question.absent.is_empty())
    }

    pub(super) fn has_slots(&self) -> bool {
        self.form.questions.iter().any(|question| question.holds == Holds::Names && question.columns.len() > 1)
    }

    /// Whether the scanner could group this form: one header row, and one ballot of names or marks per row.
    pub(super) fn is_plain(&self) -> bool {
        let is_plain = |question: &Question| {
            !question.is_ranked()
                && question.holds != Holds::Scores
                && question.written_in.is_none()
                && !is_marked_by_no(question)
        };
        self.form.header_rows < 2 && self.form.keep != Some(Keep::Together) && self.form.questions.iter().all(is_plain)
    }
}

/// Whether a word such as `Against` is a mark. To the scanner it never is.
fn is_marked_by_no(question: &Question) -> bool {
    question.holds == Holds::Marks && question.same.keys().any(|cell| answer(cell) == Some(false))
}

/// The user's options and the file's name and delimiter: what is needed to interpret a form and to ask about it.
#[expect(clippy::struct_excessive_bools, reason = "each is a fact of its own")]
pub(super) struct FormContext<'a> {
    pub file: &'a str,
    pub delimiter: u8,
    pub choices: &'a DraftChoices,
    pub hints: &'a Hints,
    pub paper: &'a Paper,
    /// Whether the user gave an option that only applies to forms, such as `--keep` or a voter column.
    pub insists: bool,
    /// Whether remarks stand among the rows, which the reader of lists would count.
    pub has_strays: bool,
    /// Whether the reader of typed lists may get the file if it is no form.
    pub may_be_list: bool,
    /// Whether only the reader of tables is left, which knows one choice in a row.
    pub may_be_typed: bool,
}

impl FormContext<'_> {
    /// Builds the error that asks the user `question`, with the `ways` to answer it.
    pub(super) fn ask(&self, check: Check, question: Message, ways: impl IntoIterator<Item = Answer>) -> DraftError {
        DraftError::ask(check, self.file.to_owned(), question, ways)
    }
}

/// Evidence from the columns besides the questions on whether a table is a form.
struct FormEvidence {
    /// The most certain way in which voters are identified; `None` if by nothing better than response numbers.
    named: Option<Voter>,
    /// Whether the table has features that only forms have, such as a submission time.
    is_form: bool,
    places: Vec<usize>,
    /// The place columns that differ in nearly every row.
    own_places: Vec<usize>,
    /// Whether the rows may be polling station protocols, which are also submitted through forms.
    may_be_protocols: bool,
}

impl FormEvidence {
    fn new(sample: &Sample, asked: &FormContext) -> Self {
        let named = sample.voter().map(|(voter, _)| voter).filter(|voter| *voter >= Voter::Name);
        let is_stamped = sample.all(Kind::Is(Role::Time)).any(|at| has(&sample.columns[at].heading.text, "submitted"));
        let is_form = asked.insists || sample.header.is_survey || is_stamped || named >= Some(Voter::Headed);
        let is_place = |at: &usize| {
            let column = &sample.columns[*at];
            matches!(column.kind, Kind::Is(Role::Station | Role::Region | Role::Constituency) | Kind::Word)
                && suggested_role(&column.heading.text).is_some_and(Role::is_place)
                && !column.is_told
        };
        let places: Vec<usize> = (0..sample.columns.len()).filter(is_place).collect();
        let is_own = |at: &usize| {
            100 * sample.columns[*at].values.len() > OWN_PLACE_PERCENT * sample.rows.len() && sample.rows.len() > 2
        };
        let own_places: Vec<usize> = places.iter().copied().filter(is_own).collect();
        let is_unknown = named.is_none() && !is_form && sample.first(Kind::Voter(Voter::Unknown)).is_some();
        Self {
            named,
            is_form,
            may_be_protocols: !asked.insists && (is_unknown || !own_places.is_empty()),
            places,
            own_places,
        }
    }
}

/// Whether numbered ballots have what the reader of typed lists would miscount: it loses a ballot that is blank in all of
/// several votes, and takes the voter's branch or class for a vote.
fn is_more_than_list(sample: &Sample, questions: &[Question]) -> bool {
    let is_titled = |question: &Question| {
        matches!(question.columns[..], [Position(at)] if question.holds == Holds::Names
            && !matches!(suggested_role(&sample.columns[at].heading.text), Some(Role::Choice | Role::Party)))
    };
    let Some(number) = sample.first(Kind::Is(Role::Ballot)).or(sample.first(Kind::Voter(Voter::Response))) else {
        return false;
    };
    let is_blank = |row: &Vec<String>| {
        has_digit(&row[number]) && questions.iter().flat_map(Question::positions).all(|at| row[at].is_empty())
    };
    // The last numbers may never have been used.
    let has_blank = sample.rows.iter().rev().skip_while(|row| is_blank(row)).any(is_blank);
    let describes_voter = |column: &Column| is_all(&column.heading.text, "of-voter") && column.values.len() > 1;
    questions.iter().all(is_titled)
        && questions.iter().any(|question| is_voted_on(sample, question))
        && ((questions.len() > 1 && has_blank) || sample.columns.iter().any(describes_voter))
}

/// Whether numbered ballots answer several motions, and the other readers would miss one: they take `Y` and `N` for
/// marks, and go by a single word in a header.
fn has_hidden_motion(sample: &Sample, questions: &[Question], asked: &FormContext) -> bool {
    let columns = || questions.iter().flat_map(Question::positions).map(|at| &sample.columns[at]);
    let has_keyword = |column: &Column| suggested_role(&column.heading.text).is_some();
    let has_letters = |column: &Column| {
        let header = &column.heading.text;
        column.values.keys().map(|cell| parse_boolean(cell)).collect::<BTreeSet<_>>()
            == [Some(true), Some(false)].into()
            && !(has_keyword(column) || has_any(header, &["proxy", "signs", "admits"]))
    };
    // The answers to one motion exclude each other.
    let are_motions = || {
        let is_odd = |row: &&Vec<String>| {
            questions.iter().flat_map(Question::positions).filter(|at| sample.is_marked(row, *at)).count() != 1
        };
        SPOILT_ONE_IN * sample.rows.iter().filter(is_odd).count() > sample.rows.len()
    };
    questions.len() > 1
        && sample.first(Kind::Is(Role::Ballot)).or(sample.first(Kind::Voter(Voter::Response))).is_some()
        && columns().all(|column| column.has_answers() && !is_answer(&column.heading.text))
        && ((columns().all(Column::has_sides) && columns().skip(1).any(has_keyword) && !columns().all(has_keyword))
            || (asked.hints.same.is_empty() && columns().all(has_letters) && are_motions()))
}

/// Infers the layout of a form from `sample`; `None` if the table is not a form.
pub(super) fn detect(sample: &mut Sample, asked: &FormContext) -> Result<Option<FormGuess>, DraftError> {
    if asked.choices.answers() {
        sample.find_titles();
    }
    if asked.choices.decides() {
        sample.reopen_answers(asked.choices.answers());
    }
    let around = FormEvidence::new(sample, asked);
    if asked.may_be_typed || (asked.may_be_list && around.named.is_none()) {
        sample.find_running_numbers();
        sample.find_motions();
    } else if asked.choices.decides() && (around.is_form || sample.weight().is_some()) {
        sample.find_motions();
    }
    if asked.may_be_typed && asked.choices.answers() {
        sample.find_members();
    }
    if asked.choices.counts_rounds() {
        sample.find_rankings();
    }
    let Some(questions) = find_questions(sample, &around, asked)? else { return Ok(None) };
    if !check_count_columns(sample, &questions, &around, asked)? {
        return Ok(None);
    }
    let spread = distributed_weight(sample, &questions, asked)?;
    let figures: Vec<usize> = figures(sample).collect();
    let (voter, columns) = sample.voter().unzip();
    let (voters, rows) = columns.as_ref().map_or((0, 0), |columns| sample.voters(columns));
    // A column of members whose names keep repeating may hold candidates.
    let is_long = matches!(&questions[..], [only] if only.contest.is_some() || is_voted_on(sample, only));
    let are_totals = !around.is_form && !sample.has_answers() && sample.has_figures_of_candidates(&figures);
    // A table of results has each answer once, before its figures.
    let lists_answers = !around.is_form
        && sample.columns[0].values.len() == sample.rows.len()
        && sample.columns[0].mostly(is_answer)
        && questions.iter().any(|question| question.holds.is_by_candidate());
    // Where each person has another number, these are their votes.
    let has_own_figures = |at: usize| {
        let column = &sample.columns[at];
        !column.is_told && column.has_figures() && column.values.len() == sample.rows.len()
    };
    let lists_votes = !around.is_form
        && matches!(&questions[..], [only] if only.columns.len() == 1 && only.positions().all(has_own_figures));
    // Numbers head the stations of a table that has a row for each candidate.
    let has_stations = |question: &Question| {
        question.holds != Holds::Ranks
            && question.holds.is_by_candidate()
            && question.positions().all(|at| !sample.columns[at].is_told && is_figure(&sample.columns[at].heading.text))
            && Grid::new(sample, &question.positions().collect::<Vec<_>>()).highest() > USUAL_SCALE as u64
    };
    let has_totals = |question: &Question| has_counts(sample, question, asked.choices) || has_stations(question);
    if are_totals
        || (!around.is_form && questions.iter().any(has_totals))
        || lists_votes
        || lists_answers
        || !(Evidence { form: &around, sample, questions: &questions, figures: figures.len(), asked }).are_ballots()
        || (100 * voters < ONE_ROW_EACH_PERCENT * rows && voter < Some(Voter::Headed) && !is_long)
    {
        return Ok(None);
    }
    // A place with one voter would publish that voter's ballot.
    around.own_places.into_iter().for_each(|at| sample.columns[at].kind = Kind::Is(Role::Beside));
    // A voter who leaves the station blank has still voted.
    for column in sample.columns.iter_mut().filter(|column| !column.is_told && column.filled < sample.rows.len()) {
        if column.kind == Kind::Is(Role::Station) {
            column.kind = Kind::Is(Role::Beside);
        }
    }
    // Each station numbers its own rows.
    if let (Some(Voter::Response), Some(&[Position(at)]), true) =
        (voter, columns.as_deref(), asked.choices.has_sheet_for_each_station() && voters < rows)
    {
        sample.columns[at].kind = Kind::Is(Role::Ballot);
    }
    let is_unnumbered = sample.first(Kind::Is(Role::Ballot)).is_none();
    let columns = match columns.filter(|_| voter > Some(Voter::Response) || is_unnumbered) {
        Some(columns) if voter >= Some(Voter::Name) || sample.voter_key().is_empty() => columns,
        _ => sample.voter_key(),
    };
    if let Some(at) = spread {
        sample.columns[at].kind = Kind::Is(Role::Beside);
    }
    let mut guess = build_form(sample, questions, columns, asked)?;
    guess.assumed.extend(spread.map(|at| {
        let name = visible(&sample.columns[at].heading.text);
        say!("the numbers in each row add up to its “{name}”, so they are weighted already; if not, say --column weight={}", at + 1)
    }));
    for at in figures
        .into_iter()
        .filter(|at| sample.columns[*at].values.len() > 1 && !sample.counts_up(*at) && guess.form.weight.is_none())
    {
        let name = visible(&sample.columns[at].heading.text);
        guess.assumed.push(say!(
            "the numbers under “{name}” are not counted; if they weigh the ballots, say --column weight={}",
            at + 1
        ));
    }
    Ok(Some(guess))
}

/// Whether what looks like points or ranks is a table of votes. No voter is called `Invalid ballots`, nobody ranks yes
/// and no, and no points go to `Postal`, to `Votes` or, in an election, to `Against`.
fn has_counts(sample: &Sample, question: &Question, choices: &DraftChoices) -> bool {
    let headers = || question.positions().map(|at| sample.columns[at].heading.text.as_str());
    let is_line = |name: &&str| is_protocol_line(name) && !has_digit(name) && !is_all(name, "voter");
    let has_lines = || sample.columns[..question.columns[0].0].iter().any(|column| column.values.keys().any(is_line));
    let is_remote = |header: &str| is_remote_voting(header) || is_all(header, "remote");
    let is_place = |header: &str| is_remote(header) || names_part(header) || is_all(header, "room");
    let is_no_name =
        |header: &str| heads_votes(header) || (choices.decides() && !choices.answers() && answer(header).is_some());
    question.positions().all(|at| !sample.columns[at].is_told)
        && match question.holds {
            Holds::Scores => {
                has_lines() || headers().any(is_no_name) || (headers().all(is_place) && headers().any(is_remote))
            }
            Holds::Ranks => has_lines() || headers().filter(|header| answer(header).is_some()).count() > 1,
            _ => false,
        }
}

/// Finds a weight column that each voter has already distributed over the candidates. Multiplying by it would apply the
/// weight twice. Asks if only most rows fit.
fn distributed_weight(
    sample: &Sample,
    questions: &[Question],
    asked: &FormContext,
) -> Result<Option<usize>, DraftError> {
    let Some(at) = sample.first(Kind::Is(Role::Weight)).filter(|at| !sample.columns[*at].is_told) else {
        return Ok(None);
    };
    let Ok(weight) = grids::weight(sample, at, asked.delimiter) else { return Ok(None) };
    let one = weight.of("1").unwrap_or(1);
    for question in questions.iter().filter(|question| matches!(question.holds, Holds::Scores | Holds::Marks)) {
        let of = |row: &Vec<String>| {
            let sum: u64 = question.positions().filter_map(|at| weight.of(&row[at])).sum();
            Some((sum, weight.of(&row[at])?)).filter(|(sum, own)| *sum > 0 && *own > one)
        };
        let rows: Vec<(u64, u64)> = sample.rows.iter().filter_map(of).collect();
        // With cumulative voting a share has a vote for each seat.
        let fitting = |times: u64| rows.iter().filter(|(sum, own)| *sum == times * own).count();
        let most = (1..=question.columns.len() as u64).map(fitting).max().unwrap_or(0);
        if question.holds == Holds::Scores && questions.len() == 1 && most == rows.len() && most > 1 {
            return Ok(Some(at));
        } else if 2 * most > rows.len() && Grid::new(sample, &question.positions().collect::<Vec<_>>()).highest() > 1 {
            let (name, at) = (visible(&sample.columns[at].heading.text), at + 1);
            return Err(asked.ask(
                Check::Weights,
                say!("Most rows have spread their “{name}” over the candidates. Are the numbers weighted already?"),
                [
                    Answer::new([Argument::column("none", at)], say!("yes, add them up as they are")),
                    Answer::new([Argument::column("weight", at)], say!("no, multiply them by it")),
                ],
            ));
        }
    }
    Ok(None)
}

/// The indices of the numeric columns that have no role.
fn figures(sample: &Sample) -> impl Iterator<Item = usize> {
    sample.all(Kind::Open).filter(|at| sample.columns[*at].has_figures())
}

/// Finds the form's questions; `None` if there are none, or if their numbers look like vote totals.
fn find_questions(
    sample: &mut Sample,
    around: &FormEvidence,
    asked: &FormContext,
) -> Result<Option<Vec<Question>>, DraftError> {
    let questions = match questions::find(sample, asked) {
        Ok(questions) => questions,
        Err(RanksOrScores(columns)) => {
            let is_small = Grid::new(sample, &columns).highest() <= columns.len().max(USUAL_SCALE) as u64;
            let is_bare = around.places.is_empty()
                && sample.rows.len() > FEW_NUMERIC_ROWS
                && sample.all(Kind::Open).count() == columns.len();
            let may_be = if around.is_form { is_small || around.places.is_empty() } else { is_small && is_bare };
            let question = (asked.choices.counts_rounds() || (may_be && !around.may_be_protocols))
                .then(|| ranks_or_scores(sample, &columns, around.named.is_some(), asked));
            return question.map_or(Ok(None), Err);
        }
    };
    let is_tallied = |question: &Question| {
        let grid = || Grid::new(sample, &question.positions().collect::<Vec<_>>());
        let has_points = || grid().highest() > 1;
        let is_odd = question.holds == Holds::Marks && !asked.insists;
        // A table of results ranks each candidate once.
        let is_standings = question.rank.is_some()
            && !(around.is_form || asked.choices.counts_rounds())
            && sample.columns[question.columns[0].0].values.len() == sample.rows.len();
        is_standings
            || (is_odd
                && question
                    .positions()
                    .any(|at| sample.columns[at].has_figures() && !sample.columns[at].may_be_candidate_column()))
            || (is_odd && questions.len() == 1 && grid().is_sparse())
            || (question.holds.is_by_candidate()
                && (around.may_be_protocols || (is_odd && !around.is_form))
                && has_points())
    };
    let is_unheaded = |question: &&Question| {
        sample.header.rows == 0
            && question.holds == Holds::Names
            && question.columns.len() > 1
            && !sample.columns[question.columns[0].0].is_told
    };
    if let Some(question) = questions.iter().find(is_unheaded).filter(|_| asked.choices.votes_each.is_none()) {
        return Err(ranks_or_choices(sample, question, asked));
    }
    let is_unread = asked.insists || (around.named >= Some(Voter::Headed) && figures(sample).next().is_none());
    match questions.iter().any(is_tallied) {
        false if questions.is_empty() && is_unread => Err(no_question(sample, asked)),
        is_tallied => Ok((!is_tallied && !questions.is_empty()).then_some(questions)),
    }
}

/// Whether the rows can be ballots despite numeric columns headed as vote counts. Such a column may become the weight,
/// or raise a question.
fn check_count_columns(
    sample: &mut Sample,
    questions: &[Question],
    around: &FormEvidence,
    asked: &FormContext,
) -> Result<bool, DraftError> {
    let heading = |at: usize| &sample.columns[at].heading.text;
    let votes: Vec<usize> =
        figures(sample).filter(|at| counts(heading(*at)) || is_all(heading(*at), "alike")).collect();
    let is_weightless = sample.first(Kind::Is(Role::Weight)).is_none();
    let are_listed = sample.columns.iter().any(Column::lists_candidates);
    match votes[..] {
        _ if sample.told.iter().any(|told| told.role == Role::Votes) => {
            Ok(asked.insists || (around.named.is_some() && around.places.is_empty() && !are_listed))
        }
        [times] if is_weightless && around.named.is_none() && questions.iter().any(Question::is_ranked) => {
            sample.columns[times].kind = Kind::Is(Role::Weight);
            Ok(true)
        }
        [at] if is_weightless
            && around.named >= Some(Voter::Member)
            && around.places.is_empty()
            && figures(sample).count() == 1
            && !are_listed
            && questions.iter().any(|question| is_voted_on(sample, question)) =>
        {
            let (question, ways) = are_weights(&visible(heading(at)), at + 1);
            Err(asked.ask(Check::Weights, question, ways))
        }
        _ => Ok(votes.is_empty() || asked.insists),
    }
}

/// Assembles the form from its `questions` and `voter` columns, and lists the assumptions made.
fn build_form(
    sample: &Sample,
    questions: Vec<Question>,
    mut voter: Vec<Position>,
    asked: &FormContext,
) -> Result<FormGuess, DraftError> {
    let is_ranked_by_rows = questions.iter().any(|question| question.rank.is_some());
    let has_later_ranks = |question: &Question| question.rank.is_some_and(|at| sample.columns[at.0].values.len() > 1);
    if is_ranked_by_rows && !sample.together.is_empty() {
        voter.clone_from(&sample.together);
    } else if asked.choices.counts_rounds() && questions.iter().any(has_later_ranks) {
        let question = say!("Each row has one rank. Which column says whose ballot it is?");
        return Err(asked.ask(
            Check::Ranks,
            question,
            [Answer::new([Argument::column("voter", "N").with_placeholder()], say!("this one does"))],
        ));
    } else if voter.is_empty() && is_ranked_by_rows {
        voter.extend(sample.first(Kind::Is(Role::Ballot)).map(Position));
    } else if voter.is_empty() {
        voter.extend(ballots_of_marks(sample, &questions, asked));
    }
    let Voters { columns: voter, mut keep, weight, mut assumed } =
        Voters::new(sample, voter, sample.first(Kind::Is(Role::Weight)), asked)?;
    let previews = |(at, column): (usize, &Column)| {
        let is_code = |cell: &str| column.heading.own == "Status" && NO_ANSWERS.contains(&cell);
        let cell = column
            .values
            .keys()
            .filter(|cell| column.kind != Kind::Counted && (is_all(cell, "preview") || is_code(cell)));
        cell.map(|cell| Marker { column: Position(at), equals: (*cell).to_owned() }).collect::<Vec<_>>()
    };
    let not_ballots: Vec<Marker> =
        sample.columns.iter().enumerate().filter(|_| sample.header.is_survey).flat_map(previews).collect();
    assumed.extend(not_ballots.iter().map(|Marker { equals, .. }| {
        if NO_ANSWERS.contains(&equals.as_str()) {
            say!("rows with the status {equals} are previews, tests or spam, and are not counted")
        } else {
            say!("rows with “{}” are no ballots, and are not counted", equals)
        }
    }));
    for question in &questions {
        let title = visible(&question.title);
        let is_told = sample.columns[question.columns[0].0].is_told;
        let columns = range(&question.positions().collect::<Vec<_>>());
        if question.from_zero {
            assumed.push(say!("every ballot has one rank 0, which is taken for the first preference; if it means no rank, say --same 0=0"));
        }
        if let Some(Marker { column, equals }) =
            question.written_in.as_ref().filter(|other| sample.columns[other.column.0].filled > 0)
        {
            assumed.push(say!("“{}” counts for the name that is written in column {}", visible(equals), column.0 + 1));
        }
        match question.holds {
            Holds::Ranks if !is_told && question.from_zero => assumed.push(say!("the numbers in columns {columns} are ranks; if they are points, say --column score={columns}")),
            Holds::Ranks if !is_told => assumed.push(say!("the numbers in columns {columns} are ranks, 1 for the first preference; if they are points, say --column score={columns}")),
            Holds::Scores => assumed.push(say!("the numbers in columns {columns} are points, and are added up as votes; if they are ranks, say --column rank={columns}")),
            Holds::Names | Holds::Preferences if sample.columns[question.columns[0].0].has_figures() => {
                assumed.push(say!("the choices of “{title}” are numbers; --same \"1=NAME\" gives one its name"));
            }
            _ => {}
        }
    }
    let may_join = matches!(&questions[..], [only] if may_join(sample, only, &voter));
    if keep.is_none() && !voter.is_empty() && (is_ranked_by_rows || (may_join && asked.choices.votes_each > Some(1))) {
        assumed.push(say!("the rows of one voter are one ballot"));
        keep = Some(Keep::Together);
    }
    let (skip_rows, header_rows) = (sample.header.skip, sample.header.rows);
    let votes_each = questions.iter().map(|question| votes_each(sample, question)).collect();
    let form = Form {
        delimiter: asked.delimiter,
        skip_rows,
        header_rows,
        min_cells: None,
        voter,
        keep,
        weight,
        not_ballots,
        questions,
    };
    Ok(FormGuess { form, assumed, may_join, votes_each })
}

/// The column of ballot numbers, if a voter has several votes and each has its own row. The rows of a ballot stand
/// together, unlike those of numbers that begin anew, and too many share a number for a slip.
fn ballots_of_marks(sample: &Sample, questions: &[Question], asked: &FormContext) -> Option<Position> {
    let ([question], Some(2..)) = (questions, asked.choices.votes_each) else { return None };
    let at = sample.first(Kind::Is(Role::Ballot))?;
    let (numbers, runs) = (&sample.columns[at], sample.rows.chunk_by(|one, next| one[at] == next[at]).count());
    (runs == numbers.values.len()
        && 2 * numbers.values.values().filter(|rows| **rows > 1).count() > runs
        && may_join(sample, question, &[Position(at)]))
    .then_some(Position(at))
}

/// Whether a voter's rows could be one ballot: they share a timestamp, and each names a different choice.
fn may_join(sample: &Sample, question: &Question, voter: &[Position]) -> bool {
    let (contest, time) = (question.contest.map(|at| at.0), sample.first(Kind::Is(Role::Time)));
    let different = |more: Option<usize>| {
        let key = |row: &'_ Vec<String>| {
            (
                form::voter(voter.iter().map(|at| row[at.0].as_str())),
                [contest, more].map(|at| at.map(|at| row[at].clone())),
            )
        };
        count_distinct(sample.rows.iter().map(key))
    };
    let has_one_name = question.holds == Holds::Names
        && question.columns.len() == 1
        && question.separator.is_none()
        && question.order.is_none();
    has_one_name
        && !sample.columns[question.columns[0].0].mostly(is_answer)
        && different(None) < sample.rows.len()
        && different(time) == different(None)
        && different(Some(question.columns[0].0)) == sample.rows.len()
}

/// The votes per voter in `question`, if its columns reveal that. A form enforces its own limit on ticks, whereas
/// hand-typed crosses or ones include overvotes, so those mean one vote.
fn votes_each(sample: &Sample, question: &Question) -> Option<u64> {
    let columns: Vec<usize> = question.columns.iter().map(|at| at.0).collect();
    let is_typed = |mark: &String| mark.chars().count() == 1 && role(mark).is_none();
    match question.holds {
        Holds::Scores => Some(Grid::new(sample, &columns).highest() * columns.len() as u64),
        Holds::Names if sample.are_parts(&columns) => question.separator.is_none().then_some(1),
        Holds::Names if columns.len() > 1 && question.separator.is_none() => Some(columns.len() as u64),
        Holds::Marks if sample.has_rivals || (!sample.header.is_survey && question.same.keys().all(is_typed)) => {
            Some(1)
        }
        // A tick under `Abstain` is no sign of a second vote.
        Holds::Marks => {
            let (blank, choices): (Vec<usize>, Vec<usize>) =
                columns.iter().partition(|at| heads_blank(sample.columns[**at].candidate()));
            let has_one = |row: &Vec<String>| choices.iter().filter(|at| sample.is_marked(row, **at)).count() < 2;
            (!blank.is_empty() && sample.rows.iter().all(has_one)).then_some(1)
        }
        _ => None,
    }
}

/// Builds the question whether the numbers in `columns` are candidates, ranks, points or vote totals.
fn ranks_or_scores(sample: &Sample, columns: &[usize], has_voters: bool, asked: &FormContext) -> DraftError {
    let are_numbered = questions::are_numbered(sample, columns);
    let headings = || columns.iter().map(|at| sample.columns[*at].candidate());
    let codes = headings().find(|heading| has(heading, "candidates") && !has_digit(heading)).map(|heading| {
        let meaning = say!("each row is a ballot, with its choice under “{}”", visible(heading));
        Answer::new([Argument::column("choice", heading)], meaning)
    });
    let (names, columns) = (quoted_names(headings()), range(columns));
    let ways = [
        spread_weights(sample, asked),
        are_numbered.then(|| {
            Answer::new(
                [Argument::column("preference", &columns)],
                say!("candidates: the first column has the first preference"),
            )
        }),
        Some(Answer::new([Argument::column("rank", &columns)], say!("ranks: 1 is the first preference"))),
        Some(Answer::new([Argument::column("score", &columns)], say!("points, which are added up"))),
        (!has_voters)
            .then(|| Answer::new([Argument::column("option", &columns)], say!("votes: each row is a polling station"))),
        codes,
    ];
    asked.ask(Check::VotesColumn, say!("What are the numbers under {names}?"), ways.into_iter().flatten())
}

/// Where each voter's number stands once more under one choice, the answer that it is their weight.
fn spread_weights(sample: &Sample, asked: &FormContext) -> Option<Answer> {
    let all = 0..sample.columns.len();
    let (weights, choices) = all.clone().filter(|at| sample.columns[*at].has_figures()).find_map(|weights| {
        let repeats = |row: &Vec<String>, at: usize| row[at] == row[weights];
        let is_choice = |at: &usize| {
            *at != weights
                && sample.columns[*at].filled > 0
                && sample.rows.iter().all(|row| repeats(row, *at) || is_marked(&row[*at]) == Some(false))
        };
        let choices: Vec<usize> = all.clone().filter(is_choice).collect();
        let has_one = |row: &Vec<String>| choices.iter().filter(|at| repeats(row, **at)).count() == 1;
        (choices.len() > 1 && sample.rows.iter().all(has_one)).then_some((weights, choices))
    })?;
    let voter = sample.personal_columns().first().copied();
    Some(weighted_voters(voter, (weights, &sample.columns[weights].heading.text), &choices, asked.choices.answers()))
}

/// Builds the question whether several columns of names are ranks or equal votes. Without a header, nothing shows that.
fn ranks_or_choices(sample: &Sample, question: &Question, asked: &FormContext) -> DraftError {
    let columns = range(&question.positions().collect::<Vec<_>>());
    let ways = [
        Answer::new([Argument::column("rank", &columns)], say!("ranks: the first name is the first preference")),
        Answer::new([Argument::column("choice", &columns)], say!("several votes, all of the same worth")),
    ];
    let weights = figures(sample).take(2).map(|at| {
        Answer::advice(say!("Add --column weight={} if that column says how many ballots a row stands for.", at + 1))
    });
    asked.ask(
        Check::VotesColumn,
        say!("The same names stand in columns {columns}. What are they?"),
        ways.into_iter().chain(weights),
    )
}

/// Builds the question which column holds the votes, offering those that have no other known role.
fn no_question(sample: &Sample, asked: &FormContext) -> DraftError {
    let open = (0..sample.columns.len()).filter(|at| {
        matches!(sample.columns[*at].kind, Kind::Open | Kind::Word | Kind::Is(Role::Beside))
            && sample.columns[*at].filled > 0
            && !sample.columns[*at].has_figures()
    });
    let ways = open.take(12).map(|at| {
        Answer::new([Argument::column("choice", at + 1)], Message::same(visible(&sample.columns[at].heading.text)))
    });
    let others = Answer::advice(say!(
        "If each candidate has a column, add --column option=N-N for marks, rank=N-N or score=N-N."
    ));
    asked.ask(Check::VotesColumn, say!("Which column holds the votes?"), ways.chain([others]))
}
