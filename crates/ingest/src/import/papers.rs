//! Makes the ballot papers of a contest, from the one that the user gave or from the names in the files.

use std::collections::BTreeSet;

use rustc_hash::{FxHashMap, FxHashSet};
use saylau_i18n::message::msg;
use saylau_sources::natural::natural;
use saylau_sources::nearest::nearest;
use saylau_tally::count::Account;
use saylau_tally::election::Role as OptionRole;

use super::contests::{BallotPaper, Contest, Part};
use super::paper::Paper;
use super::places::distinct;
use super::{Answer, Argument, Candidate, Request, Role, group_by};
use crate::dictionary::names::{is_contender, key};
use crate::dictionary::words;
use crate::questions::{Asker, Check, listed};

/// The constituency of a contest that needs one, if nothing names it.
const UNNAMED: &str = "1";

/// A name in the files, with its first location.
struct Found<'p> {
    name: &'p str,
    part: &'p Part<'p>,
    label: usize,
    has_votes: bool,
}

/// How a contest relates to the others of its election.
#[derive(Clone, Copy)]
pub(crate) struct OtherContests<'a> {
    pub first: Option<&'a Contest<'a>>,
    pub is_one_of_several: bool,
}

/// Fills in the ballot papers of a contest. `is_one_of_several` says that the user's paper may serve other contests too.
pub(crate) fn fill(
    contest: &mut Contest,
    OtherContests { first, is_one_of_several }: OtherContests,
    request: &Request,
    paper: &Paper,
    asker: &mut Asker,
) {
    let found = names_by_constituency(contest);
    let is_listed = found.iter().flat_map(|(_, names)| names).any(|found| paper.line(found.name).is_some());
    let is_given = paper.is_given() && (is_listed || !is_one_of_several);
    let has_local_lines = (!contest.is_for_lists || request.has_local_seats) && request.has_local_papers();
    let lines = known_lines(first, if is_given { request.paper } else { &[] }, has_local_lines);
    if request.reading.is_strict
        && lines.is_empty()
        && !contest.terms.choices.is_question()
        && !request.paper.is_empty()
    {
        let names = listed(found.iter().flat_map(|(_, names)| names).map(|found| found.name));
        asker.ask(
            Check::ChoiceUnknown,
            contest.parts[0].table.name(),
            msg!("strict-paper-lacks-contest", names),
            [Answer::give_paper()],
        );
    }
    let is_runoff = first.is_some() || request.is_paper_of_first_round;
    let by_place: FxHashMap<String, usize> =
        lines.iter().enumerate().map(|(index, (place, _))| (key(place), index)).collect();
    let is_whole =
        !is_runoff && (has_local_lines || (found.len() == 1 && (!is_one_of_several || contest.is_for_lists)));

    let (answers, is_motion) = (usual_answers(&found), contest.terms.choices.is_question());
    let mut papers = Vec::new();
    for (constituency, names) in &found {
        let has_a_name = |(_, own): &&(String, Vec<&str>)| {
            names.iter().any(|found| is_contender(found.name) && own.contains(&found.name))
        };
        let by_names = || match &lines[..] {
            [only] if constituency.is_empty() || only.0.is_empty() => Some(only),
            lines if constituency.is_empty() => lines.iter().find(has_a_name),
            _ => None,
        };
        let own = by_place.get(&key(constituency)).map(|index| &lines[*index]).or_else(by_names);
        if own.is_none() && !lines.is_empty() {
            let (known, part) = (
                listed(lines.iter().map(|(place, _)| place.as_str())),
                names.first().map_or(&contest.parts[0], |found| found.part),
            );
            let text = msg!("constituency-name-unknown", constituency, known);
            asker.ask(if is_runoff { Check::Rounds } else { Check::ChoiceUnknown }, part.table.name(), text, []);
            continue;
        }
        let is_kept = |found: &&Found| found.has_votes || !is_runoff;
        let in_files: FxHashSet<&str> = names.iter().filter(is_kept).map(|found| found.name).collect();
        let known = own.into_iter().flat_map(|(_, own)| own).copied();
        let on_paper: FxHashSet<&str> = known.clone().collect();
        let standing = known.filter(|name| is_whole || in_files.contains(name));
        let mut options: Vec<String> = standing.map(str::to_owned).collect();
        let offer = Offer { paper: own.map(|(_, own)| &own[..]), answers: &answers, is_motion, is_runoff };
        let further = names.iter().filter(|found| !on_paper.contains(found.name));
        options.extend(further.filter(|found| offer.admits(found, paper, asker)).map(|found| found.name.to_owned()));
        // All voters may abstain, but totals without either answer were misread.
        if is_motion && (!names.is_empty() || contest.parts.iter().all(Part::contains_ballots) || found.len() > 1) {
            add_missing_answer(&mut options);
        } else if names.is_empty() && options.is_empty() {
            asker.ask(
                Check::ChoiceUnknown,
                contest.parts[0].table.name(),
                msg!("ask-candidates-missing"),
                [Answer::give_paper()],
            );
        }
        let constituency =
            if constituency.is_empty() { own.map_or_default(|(place, _)| place.clone()) } else { constituency.clone() };
        papers.push(BallotPaper { constituency, names: options, ..BallotPaper::default() });
    }
    if !is_runoff && has_local_lines && contest.parts.iter().all(|part| part.constituency.is_some()) {
        let counted: FxHashSet<String> = papers.iter().map(|paper| key(&paper.constituency)).collect();
        let uncounted = lines.iter().filter(|(place, _)| !counted.contains(&key(place)));
        papers.extend(uncounted.map(|(place, names)| BallotPaper {
            constituency: place.clone(),
            names: names.iter().map(|name| (*name).to_owned()).collect(),
            ..BallotPaper::default()
        }));
    }
    check_unplaced(contest, &found, asker);
    if let [only] = &mut papers[..]
        && only.constituency.is_empty()
        && contest.kind.in_constituencies()
    {
        UNNAMED.clone_into(&mut only.constituency);
    }
    (contest.papers, contest.is_paper_given) = (papers, is_given || is_motion);
    add_figures(contest, asker);
}

/// What the voters of one constituency could choose.
struct Offer<'a> {
    /// The names on the ballot paper, if it is known.
    paper: Option<&'a [&'a str]>,
    /// The [usual wordings](usual_answers) in the files.
    answers: &'a [&'a str],
    is_motion: bool,
    is_runoff: bool,
}

impl Offer<'_> {
    /// Returns `true` if a name that is not on the ballot paper is an option all the same. Otherwise asks about it.
    fn admits(&self, found: &Found, paper: &Paper, asker: &mut Asker) -> bool {
        let role = words::option_role(found.name);
        // A ballot paper has at most one yes, one no and one "against all".
        let is_single = role == OptionRole::AgainstAll || (self.is_motion && words::is_answer(found.name));
        let mut offered = self.paper.into_iter().flatten().chain(self.answers);
        let usual = offered.find(|answer| is_single && words::option_role(answer) == role);
        let other_wording = usual.filter(|usual| **usual != found.name);
        let is_allowed = if self.is_motion {
            words::is_answer(found.name) && self.paper.is_none()
        } else {
            self.paper.is_none() || role == OptionRole::AgainstAll || paper.is_others(found.name)
        };
        // A table may keep a column of zeros for a candidate of the first round.
        let is_idle = !found.has_votes && !self.is_runoff && paper.line(found.name).is_some();
        if is_idle || (is_allowed && other_wording.is_none()) {
            return true;
        }
        match other_wording {
            _ if self.is_runoff && !found.has_votes => {}
            Some(usual) => ask_about_wording(found, usual, self.is_motion, asker),
            None => ask_about_name(found, self.paper.unwrap_or(&["yes", "no"]), self.is_runoff, asker),
        }
        false
    }
}

/// Returns the one wording of yes, of no and of "against all": the plain one if it occurs, and else the first.
fn usual_answers<'f>(found: &[(String, Vec<Found<'f>>)]) -> Vec<&'f str> {
    let usual = |role: OptionRole| {
        let names = found.iter().flat_map(|(_, names)| names).map(|found| found.name);
        names.filter(|name| words::option_role(name) == role).min_by_key(|name| !words::is_plain_answer(name))
    };
    [OptionRole::Yes, OptionRole::No, OptionRole::AgainstAll].into_iter().filter_map(usual).collect()
}

/// Asks about votes without a constituency if other votes have one.
fn check_unplaced(contest: &Contest, found: &[(String, Vec<Found>)], asker: &mut Asker) {
    if found.len() > 1 && found.iter().any(|(place, _)| place.is_empty()) {
        let part = contest.parts.iter().find(|part| part.constituency.is_none()).unwrap_or(&contest.parts[0]);
        let answer = Answer::new([Argument::placeholder("column", "constituency=N")], msg!("choice-named-in-column"));
        part.table.ask(asker, msg!("ask-which-constituency"), [answer]);
    }
}

/// Returns the names in each constituency that the first round has, or else the `given` ballot paper.
fn known_lines<'a>(
    first: Option<&'a Contest<'a>>,
    given: &'a [Candidate],
    has_local_lines: bool,
) -> Vec<(String, Vec<&'a str>)> {
    if let Some(first) = first {
        let line =
            |paper: &'a BallotPaper| (paper.constituency.clone(), paper.names.iter().map(String::as_str).collect());
        return first.papers.iter().map(line).collect();
    }
    let place = |line: &Candidate| line.constituency.clone().unwrap_or_default();
    let given = given.iter().filter(|line| line.constituency.is_some() == has_local_lines);
    let papers = group_by(given, |line| key(&place(line)));
    papers.iter().map(|lines| (place(lines[0]), lines.iter().map(|line| line.name.as_str()).collect())).collect()
}

/// Returns the constituency of a row, in its usual spelling.
pub(crate) fn constituency_of<'c>(contest: &'c Contest, part: &'c Part, row: usize) -> &'c str {
    let cell = part.constituency.map_or("", |column| part.table.cell(row, column));
    contest.spellings.get(cell).map_or(cell, String::as_str)
}

/// Returns the names in each constituency: in the order of the table for totals, and of the alphabet for ballots.
fn names_by_constituency<'c>(contest: &'c Contest) -> Vec<(String, Vec<Found<'c>>)> {
    let (mut all, mut places) = (Vec::<(String, Vec<Found>)>::new(), FxHashMap::default());
    for part in &contest.parts {
        let column = part.table.joined(part.constituency.as_slice());
        let (mut place_of, mut seen) = (vec![None; column.values.len()], FxHashMap::<(usize, usize), bool>::default());
        // The place in which each label last had votes.
        let (mut order, mut voted_in) = (Vec::new(), vec![usize::MAX; part.vote.labels.len()]);
        for (rows, code) in column.runs(&part.rows) {
            let place = *place_of[code].get_or_insert_with(|| {
                let name = constituency_of(contest, part, rows.start);
                let place = *places.entry(name).or_insert(all.len());
                all.extend((place == all.len()).then(|| (name.to_owned(), Vec::new())));
                place
            });
            // The header of a single constituency names its candidates, even above empty cells.
            let headed =
                if part.constituency.is_none() && order.is_empty() { part.vote.question.candidates.len() } else { 0 };
            let mut add = |label: usize, figure: Option<u64>| {
                if voted_in[label] != place {
                    let has_votes = seen.entry((place, label)).or_insert_with(|| {
                        order.push((place, label));
                        false
                    });
                    *has_votes |= figure > Some(0);
                    voted_in[label] = if *has_votes { place } else { usize::MAX };
                }
            };
            (0..headed).for_each(|label| add(label, None));
            part.vote.for_each_entry(rows, |_, label, figure| add(label, figure));
            // Further rows of the only place cannot add anything.
            if part.constituency.is_none() && part.labels.keys().all(|label| voted_in[*label] == place) {
                break;
            }
        }
        for (place, label) in order {
            let Some(name) = part.name(label).filter(|name| !name.is_empty()) else { continue };
            all[place].1.push(Found { name, part, label, has_votes: seen[&(place, label)] });
        }
    }
    let is_by_cells =
        contest.parts.iter().all(|part| part.contains_ballots() && part.vote.question.candidates.is_empty());
    for (_, names) in &mut all {
        let with_votes: BTreeSet<&str> = names.iter().filter(|found| found.has_votes).map(|found| found.name).collect();
        let mut seen = BTreeSet::new();
        names.retain(|found| found.has_votes == with_votes.contains(found.name) && seen.insert(found.name));
        if is_by_cells {
            names.sort_by(|left, right| natural(left.name, right.name));
        }
    }
    all.sort_by(|(left, _), (right, _)| natural(left, right));
    all
}

/// Returns the answers for a name that is not on the ballot paper. `meant` is the most similar name that is.
pub(super) fn answers_for_name(written: &str, meant: Option<&str>) -> Vec<Answer> {
    let same = Argument { has_placeholder: meant.is_none(), ..Argument::same(written, meant.unwrap_or("NAME")) };
    let meaning = if meant.is_some() { msg!("choice-same-name") } else { msg!("choice-spelling-of") };
    vec![Answer::new([same], meaning), Answer::new([Argument::new("invalid", written)], msg!("choice-spoilt-ballots"))]
}

fn ask_about_name(found: &Found, paper: &[&str], is_runoff: bool, asker: &mut Asker) {
    let written = &found.part.vote.labels[found.label];
    let meant = paper
        .iter()
        .copied()
        .find(|name| words::are_alike(written, name))
        .or_else(|| nearest(written, paper.iter().copied()));
    let answers = answers_for_name(written, meant).into_iter().chain(leave_out(found));
    let paper = listed(paper.iter().copied());
    let text = if is_runoff {
        msg!("ask-not-in-first-round", written, paper)
    } else {
        msg!("ask-not-on-ballot", written, paper)
    };
    asker.ask(Check::ChoiceUnknown, found.part.place_of(found.label), text, answers);
}

/// Asks about an answer that begins like `answer`, but says something else. However alike they look, the
/// question does not suggest that they are the same.
fn ask_about_wording(found: &Found, answer: &str, is_motion: bool, asker: &mut Asker) {
    let written = &found.part.vote.labels[found.label];
    let apart = is_motion.then(|| Answer::advice(msg!("hint-count-answers-apart")));
    let answers = apart.into_iter().chain(answers_for_name(written, None)).chain(leave_out(found));
    let text = msg!("ask-other-answer", written, answer);
    asker.ask(Check::ChoiceUnknown, found.part.place_of(found.label), text, answers);
}

/// Returns the answer that leaves out the column or the rows of a name.
fn leave_out(found: &Found) -> Option<Answer> {
    let (vote, table) = (found.part.vote, found.part.table);
    let column = vote.column_of(found.label);
    let option = if found.label < vote.question.candidates.len() {
        table.column_option(Role::None, &[column])
    } else {
        table.skip_option(column, &vote.labels[found.label])
    };
    (!table.is_turned).then(|| Answer::new([option], msg!("choice-skip-value")))
}

/// Adds the answer that nobody gave, which has no row.
fn add_missing_answer(options: &mut Vec<String>) {
    let is_latin = options.iter().all(|name| name.is_ascii());
    for (role, names) in [(OptionRole::Yes, ["Да", "Yes"]), (OptionRole::No, ["Нет", "No"])] {
        if options.iter().all(|name| words::option_role(name) != role) {
            options.push(names[usize::from(is_latin)].to_owned());
        }
    }
    options.sort_by_key(|name| words::option_role(name) != OptionRole::Yes);
}

/// Adds the seats of each constituency, and the voters that ballots repeat in all rows of a station.
fn add_figures(contest: &mut Contest, asker: &mut Asker) {
    let mut figures: Vec<(Role, String, String, u64)> = Vec::new();
    for part in &contest.parts {
        let table = part.table;
        let on_list = Role::Account(Account::OnList);
        let voters = if part.contains_ballots() { table.column(on_list) } else { None };
        let seats = (Role::Seats, table.column(Role::Seats), part.constituency.as_slice());
        for (role, column, place) in [seats, (on_list, voters, &part.station)] {
            let Some(column) = column else { continue };
            let places = table.joined(place);
            let pairs = table.joined(&[place, &[column]].concat());
            let mut known = FxHashMap::default();
            for (_, row) in distinct(part, &pairs) {
                let cell = table.cell(row, column);
                match words::figure(cell) {
                    _ if cell.is_empty() => {}
                    Some(figure) if *known.entry(places.code(row)).or_insert(figure) == figure => {
                        figures.push((
                            role,
                            constituency_of(contest, part, row).to_owned(),
                            places.cell(row).to_owned(),
                            figure,
                        ));
                    }
                    _ => {
                        let text = msg!("place-figure-inconsistent", column = table.label(column), cell);
                        let ignored = table.answer(Role::None, &[column], msg!("choice-column-not-needed"));
                        asker.ask(
                            Check::Reading,
                            table.place(row),
                            text,
                            [Answer::advice(msg!("hint-correct-file")), ignored],
                        );
                    }
                }
            }
        }
    }
    figures.sort();
    figures.dedup();
    let is_single = contest.papers.len() == 1;
    let mut papers: FxHashMap<String, &mut BallotPaper> = contest
        .papers
        .iter_mut()
        .map(|paper| (if is_single { String::new() } else { paper.constituency.clone() }, paper))
        .collect();
    for (role, constituency, _, figure) in figures {
        if let Some(paper) = papers.get_mut(if is_single { "" } else { constituency.as_str() }) {
            let sum = if role == Role::Seats { &mut paper.seats } else { &mut paper.voters };
            *sum = Some(sum.unwrap_or(0).saturating_add(figure));
        }
    }
    let has_seats = contest.papers.iter().any(|paper| paper.seats.is_some());
    if let Some(paper) = contest.papers.iter().find(|paper| has_seats && paper.seats.is_none()) {
        let text = msg!("seats-row-missing", constituency = paper.constituency);
        let place = contest.parts[0].table.name();
        asker.ask(Check::FigureMissing, place, text, [Answer::advice(msg!("hint-correct-file"))]);
    }
}
