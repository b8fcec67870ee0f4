//! Plans an election whose input must be read in parts: the list and constituency votes for a Majilis, or two rounds
//! that cannot be read together.

mod added;
mod clues;
mod sitting;
mod split;
mod terms;
pub(super) mod unlike;

use std::collections::BTreeMap;

use saylau_draft::amend::Election;
use saylau_draft::amend::plan::Plan;
use saylau_draft::ask::error::{DraftError, TallyError, refused};
use saylau_draft::ask::{Argument, Check};
use saylau_draft::election::Draft;
use saylau_draft::request::Request;
use saylau_draft::request::choices::{DraftChoices, DraftKind};
use saylau_draft::request::filters::RowFilter;
use saylau_draft::request::hints::Hints;
use saylau_draft::request::opening::InspectOptions;
use saylau_draft::source::files;
use saylau_ingest::load_folder;
use saylau_sheets::folder::cannot_read;
use saylau_sheets::input::InputPath;
use saylau_tally::message::say;

use self::sitting::Sitting;
use super::{ballots, codes, plan_files};

/// A subset of the input that is read on its own: certain files, sheets or rows.
#[derive(Clone, Default)]
struct Part {
    paths: Vec<InputPath>,
    sheets: Vec<String>,
    filters: Vec<RowFilter>,
    /// Additional `--column` values for this part.
    columns: Vec<String>,
}

/// Reads the parts of one request.
struct PartReader<'r> {
    request: &'r Request<'r>,
    /// Whether there are several parts, so that an option unused by one may apply to another.
    is_split: bool,
    parts: usize,
    /// For each option that some part could not use: how many parts could not, and the first error.
    unmet: BTreeMap<Argument, (usize, DraftError)>,
}

/// Plans the election for the request's files, splitting them into parts if needed, and applies all amendments.
pub(crate) fn plan_request(request: &Request) -> Result<Plan, TallyError> {
    let hints = request.hints;
    let has_rounds =
        !hints.second_round.is_empty() || hints.second_date.is_some() || split::is_headed_by_rounds(request);
    let is_sitting = || Sitting::read(request.paths, request).map(|sitting| sitting.is_some());
    // Ballot files reveal their votes and rounds in one pass, and the first round helps to read the second.
    if (has_rounds || request.choices.kind == DraftKind::Majilis)
        && !is_sitting()?
        && let Some(plan) = ballots::plan(request, false)?
    {
        return Election::amended(plan, request, |_| Ok(()));
    }
    let (first, second) = split::rounds(request, has_rounds)?;
    let mut reader = PartReader { request, is_split: second.is_some(), parts: 0, unmet: BTreeMap::new() };
    let plan = reader.first_round(&first)?;
    let plan = Election::amended(plan, request, |election| reader.runoff(election, second))?;
    reader.ensure_options_used()?;
    Ok(plan)
}

/// Loads the election stored in `folder` and applies the request's amendments.
pub(crate) fn plan_folder(folder: &InputPath, request: &Request) -> Result<Plan, TallyError> {
    let (loaded, path) = (load_folder(folder, &request.options), folder.join("election.toml"));
    let toml = path.read_to_string().map_err(|error| cannot_read(&path.display().to_string(), &error))?;
    let named = |file: InputPath| {
        Some((file.to_path_buf(), file.strip_prefix(&**folder).ok()?.to_string_lossy().replace('\\', "/")))
    };
    let files =
        files::expand(&[folder.to_owned()])?.into_iter().filter(|file| *file != path).filter_map(named).collect();
    let request =
        &Request { edition: request.edition.or_else(|| loaded.as_ref().ok()?.named_edition()), ..request.clone() };
    let mut plan = Plan::new(Draft { toml, files, ..Draft::default() }, loaded);
    plan.is_stored = true;
    let paths = request.hints.second_round.clone();
    let second = (!paths.is_empty() && !plan.has_lower_commissions()).then(|| Part { paths, ..Part::default() });
    let mut reader = PartReader { request, is_split: false, parts: 0, unmet: BTreeMap::new() };
    Election::amended(plan, request, |election| reader.runoff(election, second))
}

impl PartReader<'_> {
    fn first_round(&mut self, part: &Part) -> Result<Plan, TallyError> {
        let request = self.request;
        let hints = &Hints { second_round: Vec::new(), second_date: None, ..request.hints.clone() };
        let choices = &request.choices;
        let has_two_votes = choices.kind == DraftKind::Majilis || choices.has_local_lists(request.law());
        if !has_two_votes {
            return self.read_by_terms(part, choices, hints, false);
        }
        // The files may still be ballots, unless that was already tried with both rounds together.
        let whole = &Request { paths: &part.paths, hints, ..request.clone() };
        if (choices.kind == DraftKind::Maslikhat || !request.hints.second_round.is_empty())
            && let Some(together) = ballots::plan(whole, false).transpose()
        {
            return unlike::plan(whole, together);
        }
        let (of_constituencies, of_lists) = split::votes(part, request)?;
        self.is_split |= of_constituencies.is_some() && of_lists.is_some();
        let (candidates, lists) = split::vote_choices(choices);
        let constituencies = of_constituencies.map(|part| self.read(&part, &candidates, hints)).transpose()?;
        // The constituencies' candidates are not the ballot paper of the lists: a party may have a list and no candidate.
        let is_paper = constituencies
            .as_ref()
            .and_then(|plan| plan.listed.as_ref())
            .is_none_or(|listed| listed.iter().any(|one| one.constituency.is_none()));
        let hints = &Hints { candidates: hints.candidates.clone().filter(|_| is_paper), ..hints.clone() };
        match (constituencies, of_lists.map(|part| self.read(&part, &lists, hints)).transpose()?) {
            (Some(constituencies), Some(lists)) => Election::new(constituencies, request)?.with_lists(lists),
            (Some(only), None) => Election::new(only, request)?.with_one_vote(false),
            (None, Some(only)) => Election::new(only, request)?.with_one_vote(true),
            (None, None) => Err(DraftError::NothingToCount.into()),
        }
    }

    fn runoff(&mut self, election: &mut Election, part: Option<Part>) -> Result<(), TallyError> {
        let Some(part) = part else { return Ok(()) };
        // Where rows or columns tell the rounds apart, both have all the files.
        let may_have_lists =
            self.request.choices.kind == DraftKind::Majilis && !(part.filters.is_empty() && part.columns.is_empty());
        let own = may_have_lists.then(|| split::votes(&part, self.request).ok()).flatten();
        let part = if let Some((Some(own), Some(_))) = own { own } else { part };
        let Some(choices) = election.choices_of_runoff()? else { return Ok(()) };
        let hints =
            &Hints { second_round: Vec::new(), second_date: None, is_runoff: true, ..self.request.hints.clone() };
        let second = self.read_by_terms(&part, &choices, hints, election.has_terms())?;
        election.enter_runoff(second)
    }

    /// Plans one part. An option that matches nothing in it is dropped, since it may apply to another part.
    fn read(&mut self, part: &Part, choices: &DraftChoices, hints: &Hints) -> Result<Plan, TallyError> {
        let (mut choices, mut hints, mut filters) = (choices.clone(), hints.clone(), self.request.filters.to_vec());
        if let [only] = &part.sheets[..] {
            choices.sheet = Some(only.clone());
        }
        choices.columns.extend_from_slice(&part.columns);
        self.parts += 1;
        // A runoff has a day of its own.
        let day = choices.date.filter(|day| Some(*day) != self.request.choices.date).or(self.request.day);
        loop {
            let look = InspectOptions {
                sheet: choices.sheet.as_deref(),
                described: choices.describe_votes(),
                ..self.request.look
            };
            let (paths, filtered) = (&part.paths, &[&filters[..], &part.filters].concat());
            let request = Request {
                paths,
                look,
                choices: choices.clone(),
                hints: &hints,
                filters: filtered,
                sheets: &part.sheets,
                day,
                ..self.request.clone()
            };
            let error = match plan_part(&request) {
                Err(TallyError::Draft(error)) if self.is_split => error,
                planned => return planned,
            };
            let option = match &error {
                DraftError::Unmet { option, .. } => option.clone(),
                DraftError::NoColumn { given, .. } => Argument::new("column", given),
                DraftError::NoReading(number) => Argument::new("reading", number),
                _ => return Err(error.into()),
            };
            let before = (choices.clone(), hints.clone(), filters.len());
            filters.retain(|filter| filter.option() != option);
            hints.same.retain(|(written, name)| Argument::same(written, name) != option);
            hints.invalid.retain(|name| Argument::invalid(name) != option);
            choices.columns.retain(|given| Argument::new("column", given) != option);
            choices.reading = choices.reading.filter(|_| option.name != "reading");
            if before == (choices.clone(), hints.clone(), filters.len()) {
                return Err(error.into());
            }
            self.unmet.entry(option).or_insert((0, error)).0 += 1;
        }
    }

    /// Fails if some option could not be used by any part.
    fn ensure_options_used(self) -> Result<(), DraftError> {
        self.unmet.into_values().find(|(parts, _)| *parts == self.parts).map_or(Ok(()), |(_, error)| Err(error))
    }
}

/// Plans one set of files that are read together, including the special case of a Senate sitting.
fn plan_part(request: &Request) -> Result<Plan, TallyError> {
    let Some(Sitting { roll, filters, assumed, warning }) = Sitting::read(request.paths, request)? else {
        let plan = |request: &Request| plan_files(request).map_err(|unplanned| unplanned.error);
        return unlike::plan(request, plan(request).and_then(|first| codes::with_names(first, request, plan)));
    };
    let request = &Request { filters: &[request.filters, &filters].concat(), ..request.clone() };
    let plan = ballots::plan(request, false)?.ok_or_else(|| {
        refused(
            &roll.path.display().to_string(),
            say!("the rows say who was present, and none has a vote; give this table as --voters beside the ballots"),
        )
    })?;
    let mut election = Election::new(plan, request)?;
    election.enter_sitting(roll)?;
    election.assume(assumed)?;
    if let Some(warning) = warning {
        election.warn(Check::BlankBallots, warning);
    }
    election.finished()
}
