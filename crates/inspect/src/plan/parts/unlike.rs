//! Plans files with different layouts that `--column station=file` calls parts of one vote, or `--column contest=file`
//! different votes. Each is read as it would be alone.

use std::collections::{BTreeMap, BTreeSet};

use saylau_checks::joined::repeated_voters;
use saylau_draft::amend::plan::FurtherSheets;
use saylau_draft::amend::{Election, Plan, is_blocked};
use saylau_draft::ask::common::{
    add_up, as_counted, count_only, each_sheet_alone, leave_out, name_as_place, save_sheets,
};
use saylau_draft::ask::{Answer, Argument, Check, DraftError, Ledger, TallyError};
use saylau_draft::request::controls::Controls;
use saylau_draft::request::{DraftChoices, DraftKind, Hints, Request};
use saylau_draft::source::{Head, sheets, wanted};
use saylau_draft::words::{answer, count_distinct, file_name, sum};
use saylau_guess::count::is_countable;
use saylau_guess::count::totals::{counted_votes, sorted};
use saylau_guess::open::strays::Stated;
use saylau_guess::open::strays::search::find_strays;
use saylau_guess::propose::joined::overlaps::Parts;
use saylau_guess::propose::joined::{self, FileCount, JoinedContest};
use saylau_guess::propose::totals::workbooks;
use saylau_ingest::Loaded;
use saylau_sheets::input::InputPath;
use saylau_sheets::opening::{Wanted, is_workbook};
use saylau_statement::Role;
use saylau_statement::compile::visible;
use saylau_tally::message::{Message, say};
use saylau_tally::text::Language;

use super::{Part, PartReader, added, clues};
use crate::plan::blocks::copies::distinct;
use crate::plan::compare::Figures;
use crate::plan::files::files_by_round;
use crate::plan::members;
use crate::plan::routes::{Routed, Routes};

/// More files, or more bytes in all, are not kept by hand.
const MAX_FILES: usize = 100;
const MAX_BYTES: u64 = 1 << 20;

/// The files of a request, if there are several with different headers, answers or sheets, and an outcome is wanted.
fn heads(request: &Request) -> Option<Vec<Head>> {
    let [(paths, _), _] = files_by_round(request).ok().filter(|_| request.choices.decides())?;
    if paths.len() < 2 || exceed_limit(&paths) {
        return None;
    }
    unlike_heads(&paths, request)
}

fn exceed_limit(paths: &[InputPath]) -> bool {
    paths.len() > MAX_FILES
        || paths.iter().map(InputPath::length).sum::<Option<u64>>().is_none_or(|all| all > MAX_BYTES)
}

/// Names the limit, if it is all that keeps the files of a request from being read each alone.
fn limit(request: &Request) -> Option<Answer> {
    let [(paths, _), _] = files_by_round(request).ok().filter(|_| request.choices.decides())?;
    let sample = (paths.len() > 1 && exceed_limit(&paths)).then(|| &paths[..paths.len().min(MAX_FILES)])?;
    let (files, size) = (MAX_FILES, MAX_BYTES >> 20);
    unlike_heads(sample, request).map(|_| {
        Answer::advice(say!(
            "Files with different headers are read only up to {files} files and {size} MiB in all. Give all files one header."
        ))
    })
}

fn unlike_heads(paths: &[InputPath], request: &Request) -> Option<Vec<Head>> {
    let wanted = wanted("", &request.look).ok()?;
    let head = |path| match Head::open(path, &wanted) {
        Err(error) if wanted.sheet.is_none() => {
            Head::open(path, &Wanted { sheet: Some(error.sheets_meant().first()?.clone()), ..wanted.clone() }).ok()?
        }
        head => head.ok()?,
    };
    let mut heads: Vec<Head> = paths.iter().map(head).collect::<Option<_>>()?;
    for head in &mut heads {
        find_strays(head, 1, Stated { hints: request.hints, listed: &BTreeSet::new() });
    }
    let has_column = heads.iter().flat_map(|head| &head.headers).any(|header| header == "file");
    let are_unlike = heads.iter().any(|head| head.headers != heads[0].headers || has_sheets(head, request))
        || (request.choices.answers() && differ_in_yes(&heads));
    (!has_column && are_unlike).then_some(heads)
}

/// Whether a file is a workbook with several sheets, of which none is named. Beside other files, only one would be read.
fn has_sheets(head: &Head, request: &Request) -> bool {
    request.look.sheet.is_none()
        && is_workbook(head.text.read_as.as_ref())
        && wanted("", &request.look).is_ok_and(|wanted| !sheets(&head.path, &wanted).is_empty())
}

/// Whether two files have different words for yes.
fn differ_in_yes(heads: &[Head]) -> bool {
    let words = |head: &Head| {
        let cells = head.sample().ok()?.0.into_iter().flatten().collect::<BTreeSet<_>>();
        let words: BTreeSet<_> =
            cells.iter().filter(|cell| answer(cell) == Some(true)).map(|word| word.to_lowercase()).collect();
        (!words.is_empty()).then_some(words)
    };
    count_distinct(heads.iter().filter_map(words)) > 1
}

/// Plans the files together, or else each alone.
pub(crate) fn plan(request: &Request, later: Routes) -> Routed {
    join(request, later.plan(request)).map(Some)
}

/// Plans the files of a request each alone, unless reading them `together` has done what the user says.
pub(super) fn join(request: &Request, mut together: Result<Plan, TallyError>) -> Result<Plan, TallyError> {
    if let Some(further) = together.as_mut().ok().and_then(|plan| plan.further_sheets.take()) {
        return with_further_sheets(together?, &further, request);
    }
    let asked = if let Err(TallyError::Draft(error)) = &together { Some(error) } else { None };
    // The engine has compared the voters of all files, and that objection is final.
    let repeats_voter =
        asked.is_some_and(|error| error.questions().iter().any(|one| one.check == Check::RepeatedVoter));
    let is_told = request.choices.names_sheets() && !repeats_voter;
    let Some(heads) = is_told.then(|| heads(request)).flatten() else {
        return with_repeated_voters(together.map_err(|error| error.offering(limit(request).as_slice()))?, request);
    };
    let counted = together.as_ref().ok().filter(|plan| is_countable(&plan.draft) && plan.count.is_ok());
    let mut alone = match Alone::read(&heads, request) {
        Ok(Some(alone)) => alone,
        Err(error) if counted.is_none() && !asked.is_some_and(DraftError::is_about_rows) => return Err(error),
        _ => return together,
    };
    let Joined { mut contests, overlap, mut ledger } = alone.contests(request);
    let parts = Parts { files: &alone.files, contests: &contests, request };
    if request.choices.has_sheet_for_each_vote() {
        let may_repeat = !parts.have_own_names();
        let is_done = |loaded| !alone.are_mixed() || (may_repeat && !is_blocked(loaded));
        if (overlap && may_repeat)
            || !alone.may_stand_apart(request)
            || counted.and_then(|plan| alone.count_of(plan)).is_some_and(is_done)
        {
            return together;
        }
        (contests, ledger) = (joined::apart(&alone.files), Ledger::default());
    } else if counted.is_some_and(|plan| alone.are_added_in(plan, &parts, overlap)) {
        let (mut plan, mut advice) = (with_repeated_voters(together?, request)?, Ledger::default());
        if overlap && plan.count.as_ref().is_ok_and(is_blocked) {
            advice.tell(name_as_place().meaning);
            plan.reading.add_loose_ends(&advice);
        }
        return Ok(plan);
    } else {
        saylau_checks::joined::check(&parts, &mut ledger);
        ledger.ensure_settled()?;
    }
    alone.joined(&contests, ledger, request)
}

/// Plans workbooks each alone, where `together` they have lost `further` sheets. Unless the user says that they are parts
/// of one vote, nothing may speak against it, and each station needs a number of its own. Otherwise it is a question.
fn with_further_sheets(together: Plan, further: &FurtherSheets, request: &Request) -> Result<Plan, TallyError> {
    let is_told = request.choices.has_sheet_for_each_station();
    // Control figures settle doubts about sheets, and nobody has said that they are of all sheets.
    let unchecked = &Request { controls: &Controls::default(), ..request.clone() };
    let alone = heads(request).map(|heads| Alone::read(&heads, if is_told { request } else { unchecked }));
    let alone = if is_told { alone.transpose()? } else { alone.and_then(Result::ok) };
    if let Some(mut alone) = alone.flatten() {
        let Joined { contests, mut ledger, .. } = alone.contests(request);
        saylau_checks::joined::check(&Parts { files: &alone.files, contests: &contests, request }, &mut ledger);
        // The first sheet of each may be the sum of its others.
        if together.count.as_ref().is_ok_and(|loaded| have_same_votes(loaded, &contests)) {
            return Ok(together);
        }
        let are_stations = further.are_places && joined::have_own_numbers(&alone.files);
        let are_added = is_told || (are_stations && contests.len() == 1 && !confirms(request.controls, &together));
        // Nobody has said that they are parts of one vote, so any doubt about their sum leaves that open.
        if are_added && !is_told && request.is_unreconciled() && !ledger.is_silent() {
            return Err(lost_sheets_question(further, request));
        }
        if are_added {
            ledger.ensure_settled()?;
            if !further.are_places {
                ledger.added_up(&further.names, &each_sheet_alone().arguments);
            }
            return alone.joined(&contests, ledger, request);
        }
    }
    // The control figures will show whether any votes are lost.
    if request.is_unreconciled() { Err(lost_sheets_question(further, request)) } else { Ok(together) }
}

/// Whether the number of ballots that the user expects is that of a `plan`.
fn confirms(controls: &Controls, plan: &Plan) -> bool {
    let ballots = sum(Figures::of_plan(plan).0.into_iter().flat_map(|(votes, invalid)| [sum(votes), invalid]));
    plan.count.is_ok() && controls.of_election.get("ballots") == Some(&ballots)
}

fn lost_sheets_question(further: &FurtherSheets, request: &Request) -> TallyError {
    let first = further.counted.iter().map(|sheet| count_only("sheet", sheet));
    let apart = Answer::advice(say!("If each workbook is a constituency, certify each by itself."));
    let apart = request.choices.in_constituencies().then_some(apart);
    let ways = all_sheets(request).into_iter().chain(first).chain([as_counted(), save_sheets()]).chain(apart);
    let question = say!("{doubt}. Are any votes lost?", doubt = workbooks::not_counted(&further.names));
    DraftError::ask(Check::UncountedTable, further.file.clone(), question, ways).into()
}

/// The answer that adds up all sheets of several workbooks, unless it is given already or they are too many.
pub(crate) fn all_sheets(request: &Request) -> Option<Answer> {
    (!request.choices.names_files() && heads(request).is_some()).then(add_up)
}

/// Whether a count has just the votes of these `contests`, under whatever names.
fn have_same_votes(loaded: &Loaded, contests: &[JoinedContest]) -> bool {
    let of_contest = |contest: &JoinedContest| {
        let mut votes = BTreeMap::<usize, u64>::new();
        for (option, more) in contest.parts.iter().flat_map(|part| &part.votes) {
            votes.entry(*option).and_modify(|sum| *sum = sum.saturating_add(*more)).or_insert(*more);
        }
        votes.into_values().collect()
    };
    counted_votes(loaded, false) == sorted(contests.iter().map(of_contest))
}

/// Warns if a `plan` adds up ballots that share voters. The engine compares only voters who are named in the same way.
fn with_repeated_voters(plan: Plan, request: &Request) -> Result<Plan, TallyError> {
    let is_open = !plan.are_tables
        && request.hints.keep.is_none()
        && is_countable(&plan.draft)
        && plan.count.as_ref().is_ok_and(|loaded| !is_blocked(loaded));
    let Some(alone) = is_open.then(|| Alone::read(&heads(request)?, request).ok()?).flatten() else { return Ok(plan) };
    let contests = &joined::contests(&alone.files, request);
    let parts = Parts { files: &alone.files, contests, request };
    let warnings: Vec<_> = repeated_voters(&parts).collect();
    if warnings.is_empty() || !alone.are_added_in(&plan, &parts, false) {
        return Ok(plan);
    }
    let mut election = Election::new(plan, request)?;
    for warning in warnings {
        election.remark(Check::RepeatedVoter, warning.into());
    }
    election.finished()
}

/// The answers that a request with unlike files may lack; `None` if one of the files raises a question alone.
pub(crate) fn answers(request: &Request) -> Option<Vec<Answer>> {
    let is_open = !request.choices.names_files();
    let Some(heads) = is_open.then(|| heads(request)).flatten() else { return Some(Vec::new()) };
    let Some(mut alone) = Alone::read(&heads, request).ok()? else { return Some(Vec::new()) };
    let Joined { contests, overlap, .. } = alone.contests(request);
    let may_meet = |one: &JoinedContest| {
        let is_like =
            |other: &JoinedContest| other.part(one.parts[0].file).is_none() && one.has_choices_of(&other.contest);
        one.parts.len() > 1 || contests.iter().any(is_like)
    };
    let ways = [
        contests
            .iter()
            .any(may_meet)
            .then(|| Answer::new(add_up().arguments, say!("if the files are parts of one vote"))),
        alone
            .may_stand_apart(request)
            .then(|| Answer::new(each_sheet_alone().arguments, say!("if each file is a vote of its own"))),
    ];
    Some(ways.into_iter().flatten().filter(|_| !overlap).collect())
}

/// The contests that several files make together.
struct Joined {
    contests: Vec<JoinedContest>,
    /// Whether one file evidently repeats votes of another.
    overlap: bool,
    /// The doubts about such repeats.
    ledger: Ledger,
}

/// Files that are each counted alone.
struct Alone {
    files: Vec<FileCount>,
    plans: Vec<Plan>,
    /// The notes on the files that are not counted.
    left_out: Vec<Message>,
    summary: Option<Message>,
}

impl Alone {
    /// `None` if one is a register, or if there are several constituencies: such files are read together.
    fn read(heads: &[Head], request: &Request) -> Result<Option<Self>, TallyError> {
        let (mut counted, mut left_out, mut filters) = (Vec::new(), Vec::new(), request.filters.to_vec());
        for head in heads {
            let place = visible(&file_name(&head.path));
            filters.retain(|filter| !filter.skips_file(&head.path));
            if request.filters.iter().any(|filter| filter.skips_file(&head.path)) {
                left_out.push(say!("as was asked, {place} is left out"));
            } else if head.dialect.sheet.is_none()
                && members::is_clerical(&head.path, &wanted("", &request.look)?, &request.choices)
            {
                left_out.push(members::note(&place));
            } else {
                counted.push(head);
            }
        }
        let mut plans = match plan_each(&counted, &Request { filters: &filters, ..request.clone() }) {
            Err(TallyError::Draft(DraftError::NothingToCount)) => return Ok(None),
            plans => plans?,
        };
        let labels =
            distinct(counted.iter().map(|head| head.path.file_stem().and_then(|stem| stem.to_str()).unwrap_or("")));
        let mut files = Vec::new();
        for ((head, plan), label) in counted.into_iter().zip(&mut plans).zip(labels) {
            files.push(FileCount {
                path: head.path.clone(),
                label,
                loaded: plan.take_count()?,
                are_totals: plan.are_tables,
                weight_decimals: plan.weight_decimals,
                clues: clues::read(head, plan, request.filters)?,
            });
        }
        let mut contests = files.iter().flat_map(|file| &file.loaded.election.contests);
        let are_plain = !files.is_empty() && contests.all(|contest| contest.constituencies.len() == 1);
        let has_column =
            |plan: &Plan| plan.reading.columns.iter().any(|column| column.role == Some(Role::Constituency));
        let named = files
            .iter()
            .zip(&plans)
            .filter(|(_, plan)| has_column(plan))
            .flat_map(|(file, _)| &file.loaded.election.contests);
        let areas: BTreeSet<_> = named.flat_map(|contest| &contest.constituencies).map(|area| &area.id).collect();
        Ok((are_plain && areas.len() < 2).then_some(Self { files, plans, left_out, summary: None }))
    }

    /// The contests of the files, after a summary of the others is left out, and the doubts about further repeats.
    fn contests(&mut self, request: &Request) -> Joined {
        let (mut contests, mut ledger) = (joined::contests(&self.files, request), Ledger::default());
        if let Some(at) = (Parts { files: &self.files, contests: &contests, request }).summary() {
            self.plans.remove(at);
            let name = visible(&self.files.remove(at).name());
            self.summary = Some(say!("“{name}” is the sum of the other files, and is not counted again"));
            contests = joined::contests(&self.files, request);
        }
        let mut overlap = false;
        for (file, doubt) in (Parts { files: &self.files, contests: &contests, request }).overlaps() {
            overlap |= ledger.report(&file, doubt);
        }
        Joined { contests, overlap, ledger }
    }

    fn joined(self, contests: &[JoinedContest], ledger: Ledger, request: &Request) -> Result<Plan, TallyError> {
        let mut election = added::election(&Parts { files: &self.files, contests, request }, self.plans, ledger)?;
        for note in self.left_out.into_iter().chain(self.summary) {
            election.assume(note)?;
        }
        election.finished()
    }

    /// The election counts its voters in one unit, so the weights have to be alike.
    fn may_stand_apart(&self, request: &Request) -> bool {
        matches!(request.choices.kind, DraftKind::Custom | DraftKind::Referendum)
            && self.summary.is_none()
            && self.files.len() > 1
            && self.files.iter().all(|file| file.loaded.counts.len() == 1)
            && self.files.iter().all(|file| file.weight_decimals == self.files[0].weight_decimals)
    }

    /// Whether there are both totals and ballots. Read together, the ones only check the others.
    fn are_mixed(&self) -> bool {
        self.files.iter().any(|file| file.are_totals != self.files[0].are_totals)
    }

    /// The count of a `plan` that leaves none of the files out.
    fn count_of<'p>(&self, plan: &'p Plan) -> Option<&'p Loaded> {
        let has = |file: &FileCount| plan.draft.files.iter().any(|(path, _)| *path == *file.path);
        plan.count.as_ref().ok().filter(|_| self.files.iter().all(has))
    }

    /// Whether a `plan` adds the files up to these `contests`, or rightly checks ballots by totals that `overlap` them.
    fn are_added_in(&self, plan: &Plan, parts @ Parts { contests, .. }: &Parts, overlap: bool) -> bool {
        let Some(loaded) = self.count_of(plan) else { return false };
        let results: usize = loaded.election.contests.iter().map(|contest| contest.constituencies.len()).sum();
        let are_added = results <= contests.len() && results < contests.iter().map(|one| one.parts.len()).sum();
        match (self.are_mixed(), is_blocked(loaded)) {
            (true, true) => overlap,
            (true, false) => results <= contests.len() && (overlap || parts.doubtful_totals().next().is_some()),
            (false, true) => are_added && self.summary.is_none(),
            (false, false) => are_added || self.files.len() == 1,
        }
    }
}

/// Plans each file. A position means something else in each, so `--reading` and the `--column` options with one go to the
/// files that raise a question without them, if any do.
fn plan_each(heads: &[&Head], request: &Request) -> Result<Vec<Plan>, TallyError> {
    let with = |positions: bool| {
        let told = request.choices.told().filter(|told| !told.names_sheets());
        let told = told.filter(|told| positions || told.columns.contains(char::is_alphabetic));
        let columns = told.map(|told| told.text.to_owned()).collect();
        DraftChoices { columns, reading: request.choices.reading.filter(|_| positions), ..request.choices.clone() }
    };
    let part = |head: &Head| {
        let are_places = request.choices.has_sheet_for_each_station() && has_sheets(head, request);
        let columns = add_up().arguments.into_iter().filter(|_| are_places).map(|option| option.value).collect();
        Part { paths: vec![head.path.clone()], columns, ..Part::default() }
    };
    let reader = || PartReader::new(request, Routes::ALL.skip_to("sitting"), true);
    let bare = &Hints { same: Vec::new(), keep: None, ..request.hints.clone() };
    let trial = |head, positions, hints: &Hints| reader().read(&part(head), &with(positions), hints).ok();
    // Totals have no voter whose answer could be kept.
    let fitted = |head, positions, hints: &Hints| {
        let without = Hints { keep: None, ..hints.clone() };
        let is_needless = hints.keep.is_some()
            && trial(head, positions, &without)
                .is_some_and(|plan| !plan.names_voters && plan.count.as_ref().is_ok_and(|loaded| !is_blocked(loaded)));
        if is_needless { without } else { hints.clone() }
    };
    // A `--same` for the titles of two files is applied when they are joined.
    let mut hints = request.hints.clone();
    for head in heads.iter().filter(|_| !request.hints.same.is_empty()) {
        let plan = trial(head, false, bare).or_else(|| trial(head, true, bare));
        let has = |title: &str| plan.iter().flat_map(titles).any(|own| own == title);
        hints.same.retain(|(written, meant)| !has(written) || (written != meant && has(meant)));
    }
    let has_positions = with(true) != with(false);
    let asking: Vec<bool> =
        heads.iter().map(|head| has_positions && trial(head, false, &fitted(head, false, &hints)).is_none()).collect();
    let (mut reader, mut plans, mut questions) = (reader(), Vec::new(), Vec::new());
    for (head, asks) in heads.iter().zip(&asking) {
        let positions = *asks || !asking.contains(&true);
        let plan = reader.read(&part(head), &with(positions), &fitted(head, positions, &hints));
        match plan.map_err(|error| error.offering(&[leave_out("file", &file_name(&head.path))])) {
            Err(TallyError::Draft(DraftError::Asked(own))) => questions.extend(own),
            plan => plans.push(plan?),
        }
    }
    if !questions.is_empty() {
        return Err(DraftError::Asked(questions).into());
    }
    for title in plans.iter().flat_map(titles) {
        reader.unmet.remove(&Argument::same(title, request.hints.meant(title)));
    }
    reader.ensure_options_used()?;
    Ok(plans)
}

fn titles(plan: &Plan) -> impl Iterator<Item = &str> {
    plan.count.iter().flat_map(|loaded| &loaded.election.contests).map(|contest| contest.title.get(Language::English))
}
