//! Checks whether a table was read the wrong way round, with its candidates for places or voters. It adds up either way.

use saylau_columns::words::Account;
use saylau_draft::ask::{Argument, Check, Ledger, Remark};
use saylau_draft::request::Request;
use saylau_draft::words::choices::{are_people, is_personal_name, role};
use saylau_draft::words::votes::{heads_votes, names_part, names_unit};
use saylau_draft::words::wording::position_among;
use saylau_draft::words::{answer, has_any, header_role, is_all, range};
use saylau_guess::propose::ballots::BallotSet;
use saylau_guess::propose::totals::TableReading;
use saylau_guess::state::rows::cells;
use saylau_sheets::form::Holds;
use saylau_statement::Role;
use saylau_statement::compile::visible;
use saylau_tally::message::say;

/// With more rows, the people are more likely the voters.
const MAX_CANDIDATES: usize = 15;

pub(super) fn check_totals(
    taken @ TableReading { open, table, reading, .. }: &TableReading,
    request: &Request,
    ledger: &mut Ledger,
) {
    if !taken.is_wide() || taken.is_chosen || table.turned || open.is_rearranged || table.rows() > MAX_CANDIDATES {
        return;
    }
    // Only places each have their own number of voters.
    if table.counting(Account::Electors).any(|voters| voters.distinct > 1) {
        return;
    }
    let choices = &reading.roles.choices;
    let has_votes = choices.iter().any(|at| has_own_votes(&open.headers[*at], request));
    for column in table.at(&reading.roles.places).into_iter().filter(|column| open.is_unassigned(column.at)) {
        let header = &open.headers[column.at];
        if is_all(header, "surname") || are_people(&cells(column)) || (is_all(header, "person") && has_votes) {
            check(&open.headers, column.at, choices, request, ledger);
        }
    }
}

/// Whether a header would stand above the votes of each candidate.
fn has_own_votes(header: &str, request: &Request) -> bool {
    heads_votes(header) || (!request.choices.answers() && answer(header) == Some(true))
}

pub(super) fn check_points(BallotSet { files, .. }: &BallotSet, request: &Request, ledger: &mut Ledger) {
    if let Some(guess) = files.form.as_ref().filter(|_| files.rows.len() <= MAX_CANDIDATES)
        && let ([question], [voter]) = (&guess.form.questions[..], &guess.form.voter[..])
        && question.holds == Holds::Scores
        && question.positions().chain([voter.0]).all(|at| files.told[at].is_none())
    {
        check(&files.headers, voter.0, &question.positions().collect::<Vec<_>>(), request, ledger);
    }
}

/// Warns if the headers of the counted `choices` are no people, as the names in the column `at` are.
fn check(headers: &[String], at: usize, choices: &[usize], request: &Request, ledger: &mut Ledger) {
    let header = &headers[at];
    let is_person = |name: &str| is_personal_name(name) && !names_part(name) && !names_unit(name);
    let has_sides = choices.iter().any(|at| answer(&headers[*at]) == Some(false));
    let is_answer = |name: &str| role(name).is_some() && (has_sides || answer(name).is_none());
    let is_choice = |at: &&usize| is_person(&headers[**at]) || is_answer(&headers[**at]);
    if request.hints.candidates.is_none()
        && !request.choices.describe_votes()
        && !(header_role(header).is_some_and(Role::is_place) || has_any(header, &["voter", "teller"]))
        && 2 * choices.iter().filter(is_choice).count() < choices.len()
    {
        let own = choices.iter().find(|at| has_own_votes(&headers[**at], request));
        let votes = own.map_or(choices, std::slice::from_ref);
        let options =
            [Argument::column("choice", position_among(headers, at)), Argument::column("votes", range(votes))];
        let (name, all) = (visible(&headers[choices[0]]), Argument::typed(&options));
        let text = say!("headers such as “{name}” are taken for the choices; if each row is a candidate, add {all}");
        ledger.remark(Check::Transposed, Remark::new(&text, options));
    }
}
