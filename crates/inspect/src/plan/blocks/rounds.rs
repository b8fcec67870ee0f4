//! Plans files that hold a first round and its runoff in a layout that no reader knows as such. `--second-date` says that
//! they do. Without it, a part with votes for just the two who lead in the rest is a question.

use saylau_columns::words::Word;
use saylau_draft::amend::{Election, Plan, is_blocked};
use saylau_draft::ask::common::{leave_out, may_be_runoff};
use saylau_draft::ask::{Answer, Argument, Check, DraftError, TallyError};
use saylau_draft::request::{DraftKind, Hints, Request, RowFilter};
use saylau_draft::words::rounds::{Days, is_second, round_named};
use saylau_draft::words::times::{days_in, has_day};
use saylau_draft::words::votes::names_place;
use saylau_draft::words::{has, has_any, header_role, range, sanitized, whole_number, words_of_name};
use saylau_guess::open::blocks::Sheet;
use saylau_guess::open::rounds::{Divider, Division};
use saylau_guess::propose::runoff::Runoff;
use saylau_guess::propose::vote_names::name_different_votes;
use saylau_statement::Role;
use saylau_statement::compile::visible;
use saylau_tally::count::Account;
use saylau_tally::election::{Role as OnPaper, Round};
use saylau_tally::message::{Message, say};

use super::copies::Arrangement;
use super::sheets::{Sheets, open_up_to};
use crate::plan::compare::{Agreement, Figures};
use crate::plan::routes::{Routed, Routes};

/// Counting more divisions would delay every small count.
const MAX_TRIED: usize = 6;

/// A runoff that is said to be there is looked for in longer files. The stations of a nation need about half as much.
pub(crate) const MAX_STATED_BYTES: u64 = 4 << 20;

/// Plans files that may hold a runoff.
pub(crate) fn plan(request: &Request, later: Routes) -> Routed {
    let Request { choices, hints, .. } = request;
    let is_open = (choices.may_have_runoff() || choices.has_both_votes(request.law()))
        && hints.second_round.is_empty()
        && !hints.is_runoff;
    is_open.then(|| search(later.plan(request), request, later)).transpose()
}

/// Takes the plan of the `whole` files, unless these hold a runoff that it does not show.
fn search(whole: Result<Plan, TallyError>, request: &Request, later: Routes) -> Result<Plan, TallyError> {
    let Request { choices, hints, .. } = request;
    let is_open = !whole.as_ref().is_ok_and(has_runoff);
    let bytes = if hints.second_date.is_some() { MAX_STATED_BYTES } else { 0 };
    let Some([all, _]) = is_open.then(|| open_up_to(bytes, request)).flatten() else { return whole };
    let (sheets, days) = (Sheets::uncut(&all, request, later), Days { first: request.day, second: hints.second_date });
    let mut divisions = Division::all(&sheets.others, days);
    divisions.retain(|division| {
        division.is_named(days) || !(are_places(division) || name_different_votes(&division.labels, choices))
    });
    if hints.second_date.is_some() {
        return whole.or_else(|error| sheets.plan_stated_runoff(&divisions, days, error));
    }
    divisions.retain(|division| !is_stated(division, request) && division.may_lack_candidate());
    let found = divisions.iter().take(MAX_TRIED).find_map(|division| {
        let second_date = days_in(&division.labels[1]).find(|day| Some(*day) > request.day);
        let dated = Request { hints: &Hints { second_date, ..request.hints.clone() }, ..request.clone() };
        let plan = Sheets::uncut(&all, &dated, later).plan_rounds(division).ok()?;
        runoffs(&plan).iter().any(Runoff::is_evident).then_some((division, second_date, plan))
    });
    let Some((division, day, rounds)) = found else { return whole };
    let day = day.map_or(Argument::placeholder("second-date", "DAY"), |day| Argument::new("second-date", day));
    match whole {
        Ok(whole) if keeps_apart(&whole, &rounds, request) => Ok(whole),
        Ok(whole) if is_certified(&whole) && !sounds_like_runoff(division) => {
            if whole.reading.offers.iter().flat_map(|remark| &remark.options).any(|option| option.name == day.name) {
                return Ok(whole);
            }
            let mut election = Election::new(whole, request)?;
            election.remark(Check::PossibleRunoff, may_be_runoff(&visible(&division.labels[1]), day));
            election.finished()
        }

        Err(TallyError::Draft(error)) if error.has_answers() => {
            Err(error.led_by(Answer::new([day], is_the_runoff(division))).into())
        }
        _ => Err(question(division, day, request, later)),
    }
}

fn is_the_runoff(division: &Division) -> Message {
    sanitized(&say!("“{}” is the runoff", visible(&division.labels[1])))
}

/// Whether the second part has a day, or no words but those for a further vote. Under any other name it may be a place.
fn sounds_like_runoff(Division { labels: [_, label], divider, .. }: &Division) -> bool {
    let is_known = |word: &str| {
        Word::Stage.is(word) || word.chars().count() == 1 || has_any(word, &["second", "further-vote", "election"])
    };
    matches!(divider, Divider::Column(_, header) if Word::Stage.is(header) || has(header, "round"))
        || round_named(label).is_some()
        || has_day(&label.replace('_', " "))
        || (label.chars().count() > 1 && words_of_name(label).split(' ').all(is_known))
}

fn is_certified(plan: &Plan) -> bool {
    plan.count.as_ref().is_ok_and(|loaded| !is_blocked(loaded))
}

fn has_runoff(plan: &Plan) -> bool {
    plan.count.iter().flat_map(|loaded| &loaded.election.contests).any(|contest| contest.round != Round::First)
}

/// Whether the `whole` files give the first of the two `rounds` alone, or under a society's rule a result for each.
fn keeps_apart(whole: &Plan, rounds: &Plan, request: &Request) -> bool {
    let [own, both] = [whole, rounds].map(Figures::of_plan);
    if !is_certified(whole) || own.compare(&both) == Agreement::Different {
        return false;
    }
    let lacks_runoff = own.0.len() < both.0.len();
    if lacks_runoff { whole.are_tables } else { request.choices.kind == DraftKind::Custom }
}

/// Whether an option says what the parts are.
fn is_stated(division: &Division, request: &Request) -> bool {
    request.choices.reading.is_some()
        || request.filters.iter().any(|filter| division.labels.iter().any(|label| filter.fits(label)))
        || request.choices.told().any(|told| match &division.divider {
            Divider::Sheets | Divider::Titles => told.names_files() || matches!(told.role, Role::Place | Role::Contest),
            Divider::Column(at, header) => {
                told.columns.split(',').any(|one| one == header || one.parse() == Ok(at + 1))
            }
            Divider::Headers(_) => matches!(told.role, Role::Votes | Role::Option | Role::Choice | Role::Beside),
        })
}

/// Whether the parts are named as stations, areas or ways of voting.
fn are_places(division: &Division) -> bool {
    let is_headed =
        matches!(&division.divider, Divider::Column(_, header) if header_role(header).is_some_and(Role::is_place));
    let label = &division.labels[1];
    names_place(label)
        || (is_headed
            && (whole_number(label).is_some()
                || (is_second(&words_of_name(label)).is_none() && !sounds_like_runoff(division))))
}

fn question(division: &Division, day: Argument, request: &Request, later: Routes) -> TallyError {
    let (label, runoff) = (&division.labels[1], &division.rounds[1][0]);
    let (adding, skipped) = match &division.divider {
        Divider::Sheets if runoff.name.is_none() => {
            (Argument::column("station", "file"), Some(("file", runoff.label())))
        }
        Divider::Sheets => (Argument::column("station", "file"), Some(("sheet", runoff.label()))),
        Divider::Titles => (Argument::column("station", "file"), Some(("sheet", label.clone()))),
        Divider::Column(at, header) => (Argument::column("place", at + 1), Some((header.as_str(), label.clone()))),
        Divider::Headers([_, columns]) => (Argument::column("none", range(columns)), None),
    };
    let is_read = |answered: &Request| later.plan(answered).map_or_else(|error| error.has_answers(), |_| true);
    let mut answers = vec![Answer::new([day], say!("yes"))];
    let mut told = request.clone();
    told.choices.columns.push(adding.value.clone());
    let meaning = if skipped.is_some() { say!("no, add them up") } else { say!("leave it out") };
    answers.extend(is_read(&told).then(|| Answer::new([adding], meaning)));
    if let Some((column, value)) = skipped {
        let filters = &[request.filters, &[RowFilter::skip(column, &value)]].concat();
        answers.extend(is_read(&Request { filters, ..request.clone() }).then(|| leave_out(column, &value)));
    }
    let text = say!("“{}” has votes only for the two who lead in the rest. Is it the runoff?", visible(label));
    DraftError::ask(Check::PossibleRunoff, runoff.path.display().to_string(), sanitized(&text), answers).into()
}

impl Sheets<'_> {
    /// Plans the first of these `divisions` that is named as rounds, or whose figures are those of a runoff. The `error`
    /// is that of the undivided files.
    fn plan_stated_runoff(&self, divisions: &[Division], days: Days, error: TallyError) -> Result<Plan, TallyError> {
        let mut objection = None;
        for division in divisions.iter().take(MAX_TRIED) {
            match self.plan_rounds(division) {
                Ok(plan) if division.is_named(days) => return Ok(plan),
                Ok(mut plan) if runoffs(&plan).iter().any(Runoff::fits) => {
                    plan.reading.unsettled.push(Answer::advice(say!("Name the rounds “Round 1” and “Round 2”.")));
                    return Ok(plan);
                }
                Err(own) if division.is_named(days) || (own.has_answers() && division.may_lack_candidate()) => {
                    objection = objection.or(Some(own));
                }
                _ => {}
            }
        }
        // Any other question about the undivided files would leave one round out.
        let stands = matches!(&error, TallyError::Draft(error) if error.is_about_rows());
        Err(objection.filter(|_| !stands).unwrap_or(error))
    }

    fn plan_rounds(&self, division: &Division) -> Result<Plan, TallyError> {
        let (request, [first, second]) = (self.request, &division.rounds);
        let are_files = self.others.len() == self.all.len() && self.all.iter().all(|sheet| sheet.name.is_none());
        let plan = if are_files && matches!(division.divider, Divider::Sheets) {
            let paths = |sheets: &[Sheet]| sheets.iter().map(|sheet| sheet.path.clone()).collect::<Vec<_>>();
            let hints = &Hints { second_round: paths(second), ..request.hints.clone() };
            self.routes.plan(&Request { paths: &paths(first), hints, ..request.clone() })?
        } else {
            let sheets = Sheets {
                runoff: second,
                left_out: self.left_out.clone(),
                filters: self.filters.clone(),
                others: first.iter().collect(),
                ..Sheets::uncut(self.all, request, self.routes)
            };
            let mut election = Election::new(sheets.plan(&Arrangement::default())?, request)?;
            election.assume(say!("each round is counted from a copy that has only its own votes"))?;
            election.finished()?
        };
        let mut election = Election::new(plan, request)?;
        election.assume(is_the_runoff(division))?;
        election.finished()
    }
}

fn runoffs(plan: &Plan) -> Vec<Runoff> {
    let Ok(loaded) = &plan.count else { return Vec::new() };
    let votes = |contest, place| {
        let paper = loaded.election.contest(contest)?.constituency(place)?;
        let sum =
            loaded.counts.iter().find(|count| count.contest == *contest)?.sums().ok()?.constituencies.remove(place)?;
        let own = sum.votes.iter().zip(&paper.options).filter(|(_, option)| option.role == OnPaper::Contender);
        let ballots = saylau_draft::words::sum(sum.votes.iter().copied().chain(sum.account(Account::Invalid)));
        Some((own.map(|(votes, _)| *votes).collect::<Vec<_>>(), ballots))
    };
    let papers =
        loaded.election.contests.iter().flat_map(|one| one.constituencies.iter().map(move |paper| (one, paper)));
    let runoffs = papers.filter_map(|(contest, paper)| {
        let (first, ballots) = votes(contest.first_round()?, &paper.id)?;
        Some(Runoff::new(&first, &votes(&contest.id, &paper.id)?.0, ballots))
    });
    runoffs.collect()
}
