//! How the answers of a form are read, for a person to check. No cell of a voter is shown.

use saylau_sheets::form::{Form, Holds, Position, Question};
use saylau_tally::message::{Message, say};

use super::columns::{Kind, Sample};
use super::questions::UNTITLED;
use crate::ballots::some;
use crate::draft::options::visible;
use crate::shown::{cut, joined};

pub(super) fn reading(file: &str, sample: &Sample, form: &Form) -> Vec<Message> {
    let role = |at: usize| {
        let question = form
            .questions
            .iter()
            .find_map(|question| Some((question, question.columns.iter().position(|column| column.0 == at)?)));
        Some(match (sample.columns[at].kind, question) {
            (_, Some((question, place))) => of_question(question, place, form.questions.len() > 1),
            _ if form.voter.contains(&Position(at)) => say!("voter, who is named nowhere in the result"),
            (Kind::Counted, _) => say!("rank"),
            (Kind::Weight, _) => say!("weight"),
            (Kind::Ballot, _) => say!("ballot number"),
            (Kind::Station, _) => say!("station"),
            (Kind::Region, _) => say!("region"),
            (Kind::Constituency, _) => say!("constituency"),
            (Kind::Contest, _) => say!("contest"),
            _ => return None,
        })
    };
    let heading = |at: usize| cut(&sample.columns[at].heading.text);
    let (used, unused): (Vec<usize>, Vec<usize>) = (0..sample.columns.len()).partition(|at| role(*at).is_some());
    let width = used.iter().map(|at| heading(*at).chars().count()).max().unwrap_or(0);
    let line = |at: &usize| {
        joined([Message::same(format!("{:>4}  {:width$}", at + 1, heading(*at))), role(*at).unwrap_or_default()], "  ")
    };
    let mut lines = vec![say!("{}: each row is a ballot. Its columns:", visible(file))];
    lines.extend(used.iter().map(line));
    let unused: Vec<String> = unused
        .into_iter()
        .filter(|at| sample.columns[*at].filled > 0)
        .map(|at| format!("{} {}", at + 1, heading(at)))
        .collect();
    lines.extend((!unused.is_empty()).then(|| say!("      not counted: {}", unused.join(", "))));
    let cells = |list: fn(&Question) -> Vec<&String>| {
        let all: std::collections::BTreeSet<&str> = form
            .questions
            .iter()
            .filter(|one| !one.holds.is_by_candidate())
            .flat_map(list)
            .map(String::as_str)
            .collect();
        (!all.is_empty()).then(|| some(all))
    };
    lines.extend(
        cells(|question| question.blank.iter().collect()).map(|cells| say!("Counted as blank ballots: {cells}.")),
    );
    lines.extend(
        cells(|question| question.invalid.iter().chain(&question.overvoted).collect())
            .map(|cells| say!("Counted as spoilt ballots: {}.", cells)),
    );
    lines.extend(cells(|question| question.absent.iter().collect()).map(|cells| say!("No ballots at all: {cells}.")));
    let same = form.questions.iter().filter(|one| !one.holds.is_by_candidate()).flat_map(|question| &question.same);
    let same: std::collections::BTreeSet<String> =
        same.map(|(spelling, name)| format!("{spelling} = {name}")).collect();
    lines.extend((!same.is_empty()).then(|| say!("Counted as one: {}.", some(same.iter().map(String::as_str)))));
    if form.voter.is_empty() {
        lines.push(say!("No column names the voter, so a second answer of one cannot be found."));
    }
    lines
}

fn of_question(question: &Question, place: usize, is_one_of_several: bool) -> Message {
    let role = match question.holds {
        Holds::Names if question.order.is_some() => say!("choices in the order of preference"),
        Holds::Names if question.separator.is_some() => say!("several choices"),
        Holds::Names => say!("choice"),
        Holds::Preferences => say!("preference {}", place + 1),
        Holds::Marks => say!("marks for {}", cut(&question.candidates[place])),
        Holds::Ranks => say!("rank of {}", cut(&question.candidates[place])),
        Holds::Scores => say!("points for {}", cut(&question.candidates[place])),
    };
    let is_titled = is_one_of_several && question.columns.len() > 1 && question.title != UNTITLED;
    joined([role].into_iter().chain(is_titled.then(|| Message::same(format!("({})", cut(&question.title))))), " ")
}
