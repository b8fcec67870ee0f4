//! From the answers of a form, a roll call or a meeting to an election.
//!
//! Their columns are of a few kinds: voters, times, weights, and questions, which have names in their cells or a column for each candidate. `header` finds what
//! stands above them, `columns` their kinds, `questions` which belong together, and `guess` whether all this is a form. What comes out is written into
//! `election.toml` whole, so the engine guesses nothing.

mod columns;
mod guess;
mod header;
mod names;
mod numbers;
mod questions;
mod shown;

use std::collections::BTreeSet;
use std::path::PathBuf;

use saylau_cvr::describe::FileContest;
use saylau_cvr::{System, votes_in};
use saylau_ingest::Loaded;
use saylau_sheets::form::{self, Form, Holds, Question};
use saylau_sheets::sheet::BYTE_ORDER_MARK;
use saylau_tally::finding::Code;
use saylau_tally::message::{Message, say};

pub(crate) use self::columns::own_roles;
use self::columns::{Kind, Sample, Voter};
use self::guess::{Asked, Guess};
use self::header::Header;
use self::numbers::Grid;
use crate::attempt::Attempt;
use crate::ballots::heads::{self, Head};
use crate::ballots::{quoted, words};
use crate::draft::Assumed;
use crate::draft::options::{role, visible};
use crate::export::{Export, Members};
use crate::plan::{Plan, Request};
use crate::source::Source;
use crate::{DraftError, DraftKind, Layout, Role, Roles, TallyError, Why, files, open, typed_lists};

/// So many rows show whether a table can be a form at all, and so many what its cells say.
const GLANCE: usize = 300;
const ROWS: usize = 20_000;

/// No form has more columns, and a longer cell is a comment.
const WIDEST: usize = 1000;
const LONGEST: usize = 4000;

/// Drafts and counts the election of some files; nothing where they are no answers of a form.
pub(crate) fn plan(request: &Request) -> Result<Option<Plan>, TallyError> {
    let &Request { paths, ref look, ref choices, hints, .. } = request;
    let is_own = |given: &String| own_roles().any(|role| given.split('=').next().map(str::trim) == Some(role));
    let insists = hints.keep.is_some() || choices.columns.iter().any(is_own);
    let (paths, wanted) = (files::of(paths)?, open::wanted("", look)?);
    let head = |path: &PathBuf| Head::of(path, &wanted).ok().flatten();
    let Some(first) = paths
        .first()
        .and_then(head)
        .filter(|head| choices.reading.is_none() && (insists || head.headers.len() <= WIDEST))
    else {
        return Ok(None);
    };
    let file = first.path.display().to_string();
    let asked = Asked { file: &file, delimiter: first.lie.delimiter, choices, hints, insists };
    let system = first.as_records().ok().flatten().map(|records| records.system);
    if !matches!(system, None | Some(System::List | System::Qualtrics | System::Ess)) {
        return Ok(None);
    }
    let glance = rows_of(&first, GLANCE);
    if glance.first().is_some_and(|row| row[0] == "META") && glance.iter().any(|row| row[0] == "PROJECTS") {
        return Err(asked
            .ask(say!("This is a participatory budget. Saylau has no rule that spends a budget on projects."), [])
            .into());
    }
    let Some((header, above)) = header_of(&first, &glance) else { return Ok(None) };
    if matches!(guessed(&header, &answers(glance, &header, &above), &first, &asked), Ok(None)) {
        return Ok(None);
    }
    let mut rows = Vec::new();
    for (at, path) in paths.iter().enumerate() {
        let other = if at == 0 { None } else { head(path) };
        let Some(own) = other.as_ref().or((at == 0).then_some(&first)) else { return Ok(None) };
        let more = rows_of(own, ROWS.saturating_sub(rows.len()).max(header.skip + header.rows));
        if own.lie != first.lie || more.get(header.skip..header.skip + header.rows) != Some(&above) {
            let question = say!(
                "{} has other columns or another encoding than this form, so weights and voters who answer twice would be missed. Save both in the same way, or count each by itself.",
                visible(&path.display().to_string())
            );
            let is_needed = insists || would_be_miscounted(paths.iter().filter_map(head), &asked);
            return if is_needed { Err(asked.ask(question, []).into()) } else { Ok(None) };
        }
        rows.append(&mut answers(more, &header, &above));
    }
    let Some((sample, guess)) = guessed(&header, &rows, &first, &asked)? else { return Ok(None) };
    counted(&sample, guess, &paths, &asked, request).map(Some)
}

/// The header among the first rows of a file, and its own rows.
fn header_of(head: &Head, rows: &[Vec<String>]) -> Option<(Header, Vec<Vec<String>>)> {
    let header = Header::of(rows, head.headers.iter().any(|cell| !cell.is_empty()))?;
    let above = rows[header.skip..][..header.rows].to_vec();
    Some((header, above))
}

/// The first rows of a file without those `above` the answers, each with a cell for every heading.
fn answers(mut rows: Vec<Vec<String>>, header: &Header, above: &[Vec<String>]) -> Vec<Vec<String>> {
    rows.drain(..(header.skip + header.rows).min(rows.len()));
    rows.retain(|row| !above.contains(row) && row.iter().any(|cell| !cell.is_empty()));
    for row in &mut rows {
        row.resize(header.headings.len(), String::new());
    }
    rows
}

/// Whether files that are each a form of their own have weights, or a voter who answers one question twice. No other reader knows of either.
fn would_be_miscounted(mut heads: impl Iterator<Item = Head>, asked: &Asked) -> bool {
    let mut answered = BTreeSet::new();
    heads.any(|head| {
        let rows = rows_of(&head, ROWS);
        let Some((header, above)) = header_of(&head, &rows) else { return false };
        let rows = answers(rows, &header, &above);
        let Ok(Some((_, Guess { form, .. }))) = guessed(&header, &rows, &head, asked) else { return false };
        let mut is_again = |row: &Vec<String>, question: &Question| {
            let voter = form::voter(form.voter.iter().map(|at| row[at.0].as_str()));
            let contest = question.contest.map(|at| row[at.0].clone());
            !voter.is_empty() && !answered.insert((voter, question.title.clone(), contest))
        };
        form.weight.is_some() || rows.iter().any(|row| form.questions.iter().any(|question| is_again(row, question)))
    })
}

fn rows_of(head: &Head, most: usize) -> Vec<Vec<String>> {
    let text = head.text.content.strip_prefix(BYTE_ORDER_MARK).unwrap_or(&head.text.content);
    let cut = |cell: String| cell.char_indices().nth(LONGEST).map(|(end, _)| cell[..end].to_owned()).unwrap_or(cell);
    heads::rows(text, head.lie.delimiter).take(most).map(|(_, row)| row.into_iter().map(cut).collect()).collect()
}

/// The form that these rows show, unless another reader knows them better.
fn guessed<'s>(
    header: &'s Header,
    rows: &'s [Vec<String>],
    head: &Head,
    asked: &Asked,
) -> Result<Option<(Sample<'s>, Guess)>, DraftError> {
    let Asked { choices, hints, insists, .. } = *asked;
    let sample =
        Sample::of(header, rows, &choices.columns).or_else(|error| if insists { Err(error) } else { Ok(None) })?;
    let Some(mut sample) = sample.filter(|_| !rows.is_empty()) else {
        return if insists {
            Err(asked.ask(say!("The answers of a form have rows below a header, and only these roles: voter, weight, choice, option, rank, score, contest, ballot, station, region, constituency, none."), []))
        } else {
            Ok(None)
        };
    };
    let is_address = |at: &usize| sample.columns[*at].mostly(words::is_address);
    if let Some(at) = [Kind::Station, Kind::Region, Kind::Constituency, Kind::Ballot]
        .into_iter()
        .flat_map(|kind| sample.all(kind))
        .find(is_address)
    {
        return Err(asked.ask(
            say!("Column {} names voters, and a result must not tell how somebody voted.", at + 1),
            [say!("--column voter={}    finds who answered twice, and names nobody", at + 1)],
        ));
    }
    let is_personal =
        sample.voter().is_some_and(|(voter, _)| voter >= Voter::Name) || sample.first(Kind::Weight).is_some();
    let guess = guess::of(&mut sample, asked);
    let is_exported = || match head.as_records().map(|records| records.map(|records| records.system)) {
        Ok(None | Some(System::List | System::Qualtrics)) => false,
        Ok(Some(System::Ess)) => !is_personal,
        _ => true,
    };
    if matches!(guess, Ok(None)) || (!insists && !header.is_survey && is_exported()) {
        return Ok(None);
    }
    let Some(guess) = guess? else { return Ok(None) };
    let has_more = !hints.second_round.is_empty()
        || hints.voters.is_some()
        || hints.candidates.is_some()
        || hints.amends_constitution.is_some();
    if guess.is_needed && has_more {
        let why = say!(
            "--voters, --candidates and --second-round cannot be used with weights, ranks, points or voters who answer twice. Leave them out."
        );
        return Err(asked.ask(why, []));
    }
    let is_official = has_more || choices.kind != DraftKind::Custom || sample.first(Kind::Constituency).is_some();
    Ok((guess.is_needed || !is_official).then_some((sample, guess)))
}

fn counted(
    sample: &Sample,
    guess: Guess,
    paths: &[PathBuf],
    asked: &Asked,
    request: &Request,
) -> Result<Plan, TallyError> {
    let Guess { mut form, mut assumed, may_join, .. } = guess;
    let wanted = open::wanted("", &request.look)?;
    let surveyed = |form: &Form| {
        let all = paths.iter().map(|path| Export::of_form(path, &wanted, form)).collect::<Result<Vec<_>, _>>()?;
        let all = all.into_iter().flatten().reduce(|mut all, one| {
            all.add(one);
            all
        });
        all.ok_or(TallyError::from(DraftError::NothingToCount))
    };
    let mut export = surveyed(&form)?;
    // Somebody may abstain only behind the rows that were looked at.
    let late: Vec<String> = export
        .contests
        .iter()
        .flat_map(|contest| contest.choices.clone())
        .filter(|name| names::takes_no_side(name))
        .collect();
    if !late.is_empty() && (asked.choices.decides() || sample.rows.len() as u64 != export.files[0].rows) {
        for question in form.questions.iter_mut().filter(|question| !question.holds.is_by_candidate()) {
            names::explain(question, &late.iter().map(|name| (name.as_str(), 1)).collect(), asked.hints, true);
        }
        export = surveyed(&form)?;
    }
    if asked.choices.answers() {
        assumed.extend(motions(&mut export.contests, asked)?);
    }
    export.contests.iter_mut().for_each(|contest| fit_paper(contest, &form, sample));
    let source = Source::of_export(export.clone(), members(sample), asked.choices.sheet.as_deref());
    let assumed: Vec<Assumed> = assumed.into_iter().map(Assumed::from).collect();
    let attempt = Attempt::of(&[source], &assumed, request)?;
    if let Ok(loaded) = &attempt.count {
        let unsaid = || typed_lists::votes_each(asked.file, loaded).filter(|_| asked.choices.votes_each.is_none());
        answered_again(loaded, &attempt, may_join, asked).or_else(unsaid).map_or(Ok(()), Err)?;
    }
    Ok(Plan { reading: shown::reading(asked.file, sample, &form), forms: vec![export], ..attempt.plan() })
}

/// Keeps the contests that are answered with yes or no, and says which are not. One that has some other answer too is asked about.
fn motions(contests: &mut Vec<FileContest>, asked: &Asked) -> Result<Vec<Message>, DraftError> {
    let is_motion = |contest: &FileContest| contest.choices.iter().any(|name| words::answer(name).is_some());
    let others: Vec<FileContest> = if contests.iter().any(is_motion) {
        contests.extract_if(.., |contest| !is_motion(contest)).collect()
    } else {
        Vec::new()
    };
    for contest in contests
        .iter_mut()
        .filter(|contest| asked.choices.contest.as_ref().is_none_or(|wanted| *wanted == contest.name))
    {
        let first = |is_yes: bool| {
            contest
                .choices
                .iter()
                .filter(|name| words::answer(name) == Some(is_yes))
                .min_by_key(|name| name.len())
                .cloned()
        };
        let is_cyrillic = contest.choices.iter().any(|name| name.contains(|letter| ('А'..='я').contains(&letter)));
        let usual = if is_cyrillic { ["За", "Против"] } else { ["Yes", "No"] };
        let both =
            [first(true).unwrap_or_else(|| usual[0].to_owned()), first(false).unwrap_or_else(|| usual[1].to_owned())];
        if let Some(name) = contest.choices.iter().find(|name| !both.contains(name)) {
            let same = both
                .iter()
                .map(|answer| say!("--same {}    another word for this answer", quoted(&format!("{name}={answer}"))));
            let question = say!("Is “{}” yes, no or neither?", visible(name));
            return Err(asked.ask(question, same.chain([say!("--invalid {}    a spoilt ballot", quoted(name))])));
        }
        contest.choices = both.into();
    }
    Ok(others
        .iter()
        .map(|other| say!("“{}” is not answered with yes or no; count it by another rule", visible(&other.name)))
        .collect())
}

/// Gives a contest the order of its ranked candidates, and the votes of a voter. A form takes no more ticks than that, and whoever types crosses or ones copies spoilt ballots too.
fn fit_paper(contest: &mut FileContest, form: &Form, sample: &Sample) {
    let Some(question) =
        form.questions.iter().find(|question| saylau_cvr::ballot::folded(&question.title) == contest.name)
    else {
        return;
    };
    if question.holds == Holds::Ranks {
        contest
            .choices
            .sort_by_key(|name| question.candidates.iter().position(|other| other == name).unwrap_or(usize::MAX));
    }
    let columns: Vec<usize> = question.positions().collect();
    let is_typed = |mark: &String| mark.chars().count() == 1 && role(mark).is_none();
    let votes = match (question.holds, votes_in(&contest.name)) {
        (Holds::Scores, _) => contest.votes_each.max(Grid::of(sample, &columns).highest() * columns.len() as u64),
        (_, Some(votes))
            if !contest.ranked && usize::try_from(votes).is_ok_and(|votes| votes <= contest.choices.len()) =>
        {
            votes
        }
        (Holds::Names, _) if columns.len() > 1 && question.separator.is_none() => columns.len() as u64,
        (Holds::Marks, _) if !sample.header.is_survey && question.same.keys().all(is_typed) => 1,
        _ => return,
    };
    (contest.votes_each, contest.votes_found) = (votes, false);
}

/// The columns that say where a ballot belongs.
fn members(sample: &Sample) -> Members {
    let role = |(at, column): (usize, &columns::Column)| match column.kind {
        _ if sample.first(column.kind) != Some(at) && !column.is_told => Role::Beside,
        Kind::Station => Role::Station,
        Kind::Region => Role::Region,
        Kind::Constituency => Role::Constituency,
        Kind::Ballot => Role::Ballot,
        _ => Role::Beside,
    };
    let mut roles = Roles {
        layout: Layout::Cvr,
        columns: sample.columns.iter().enumerate().map(|one| (role(one), Why::Header)).collect(),
        station: Vec::new(),
    };
    let places = [Role::Station, Role::Constituency, Role::Region].map(|role| roles.of(role));
    roles.station = places.into_iter().find(|columns| !columns.is_empty()).unwrap_or_default();
    Members { columns: Vec::new(), roles }
}

/// The question which answer counts of those who gave several.
fn answered_again(loaded: &Loaded, attempt: &Attempt, may_join: bool, asked: &Asked) -> Option<DraftError> {
    let again: Vec<_> = loaded
        .findings
        .iter()
        .filter(|finding| finding.code == Code::VoterRepeated)
        .filter_map(|finding| finding.place.as_ref())
        .collect();
    let first = again.first()?;
    let path =
        attempt.draft.files.iter().find(|(_, name)| *name == first.file).map(|(path, _)| path.display().to_string());
    let file = format!("{}:{}", path.unwrap_or_else(|| first.file.clone()), first.line);
    let question =
        say!("This voter has answered before. Rows that repeat a voter: {}. Which answer counts?", again.len());
    let ways = [
        say!("--keep first    the first of each voter"),
        say!("--keep last     the last of each voter"),
        say!("--keep every    all of them"),
    ];
    let joined = may_join.then(|| say!("--votes-each N  the rows of a voter are one ballot with up to N votes"));
    Some(Asked { file: &file, ..*asked }.ask(question, ways.into_iter().chain(joined)))
}
