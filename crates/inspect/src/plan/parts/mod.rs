//! Plans an election whose input must be read in parts: the list and constituency votes for a Majilis, or two rounds
//! that cannot be read together.

mod added;
mod clues;
pub(super) mod sitting;
mod split;
mod terms;
pub(super) mod unlike;

use std::collections::BTreeMap;

use saylau_draft::amend::{Election, Plan};
use saylau_draft::ask::{Argument, DraftError, TallyError};
use saylau_draft::election::Draft;
use saylau_draft::request::{DraftChoices, DraftKind, Hints, InspectOptions, Request, RowFilter};
use saylau_draft::source::files;
use saylau_ingest::load_folder;
use saylau_sheets::folder::cannot_read;
use saylau_sheets::input::InputPath;

use self::sitting::Sitting;
use super::ballots;
use crate::plan::routes::{Routed, Routes};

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
    /// The routes by which each part is read.
    routes: Routes,
    /// Whether there are several parts, so that an option unused by one may apply to another.
    is_split: bool,
    parts: usize,
    /// For each option that some part could not use: how many parts could not, and the first error.
    unmet: BTreeMap<Argument, (usize, DraftError)>,
}

/// Plans the election for the request's files, splitting them into parts if needed, and applies all amendments.
pub(super) fn plan(request: &Request, later: Routes) -> Routed {
    let hints = request.hints;
    let has_rounds =
        !hints.second_round.is_empty() || hints.second_date.is_some() || split::is_headed_by_rounds(request);
    let is_sitting = || Sitting::read(request.paths, request).map(|sitting| sitting.is_some());
    // Ballot files reveal their votes and rounds in one pass, and the first round helps to read the second.
    if (has_rounds || request.choices.kind == DraftKind::Majilis)
        && !is_sitting()?
        && let Some(plan) = ballots::plan(request, false)?
    {
        return Election::amended(plan, request, |_| Ok(())).map(Some);
    }
    let (first, second) = split::rounds(request, has_rounds)?;
    let mut reader = PartReader::new(request, later, second.is_some());
    let plan = reader.first_round(&first)?;
    let plan = Election::amended(plan, request, |election| reader.runoff(election, second))?;
    reader.ensure_options_used()?;
    Ok(Some(plan))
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
    let mut reader = PartReader::new(request, Routes::ALL.skip_to("unlike-files"), false);
    Election::amended(plan, request, |election| reader.runoff(election, second))
}

impl<'r> PartReader<'r> {
    fn new(request: &'r Request<'r>, routes: Routes, is_split: bool) -> Self {
        Self { request, routes, is_split, parts: 0, unmet: BTreeMap::new() }
    }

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
            return unlike::join(whole, together);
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
        let mut options =
            PartOptions { choices: choices.clone(), hints: hints.clone(), filters: self.request.filters.to_vec() };
        if let [only] = &part.sheets[..] {
            options.choices.sheet = Some(only.clone());
        }
        options.choices.columns.extend_from_slice(&part.columns);
        self.parts += 1;
        loop {
            let error = match self.read_with(part, &options) {
                Err(TallyError::Draft(error)) if self.is_split => error,
                planned => return planned,
            };
            let Some(option) = unmatched_option(&error) else { return Err(error.into()) };
            let fewer = options.without(&option);
            if fewer == options {
                return Err(error.into());
            }
            options = fewer;
            self.unmet.entry(option).or_insert((0, error)).0 += 1;
        }
    }

    fn read_with(
        &self,
        part: &Part,
        PartOptions { choices, hints, filters }: &PartOptions,
    ) -> Result<Plan, TallyError> {
        let whole = self.request;
        self.routes.plan(&Request {
            paths: &part.paths,
            look: InspectOptions { sheet: choices.sheet.as_deref(), described: choices.describe_votes(), ..whole.look },
            choices: choices.clone(),
            hints,
            filters: &[&filters[..], &part.filters].concat(),
            sheets: &part.sheets,
            // A runoff has a day of its own.
            day: choices.date.filter(|day| Some(*day) != whole.choices.date).or(whole.day),
            ..whole.clone()
        })
    }

    /// Fails if some option could not be used by any part.
    fn ensure_options_used(self) -> Result<(), DraftError> {
        self.unmet.into_values().find(|(parts, _)| *parts == self.parts).map_or(Ok(()), |(_, error)| Err(error))
    }
}

/// The options that are tried on one part.
#[derive(Clone, PartialEq)]
struct PartOptions {
    choices: DraftChoices,
    hints: Hints,
    filters: Vec<RowFilter>,
}

impl PartOptions {
    fn without(&self, option: &Argument) -> Self {
        let Self { mut choices, mut hints, mut filters } = self.clone();
        filters.retain(|filter| filter.option() != *option);
        hints.same.retain(|(written, name)| Argument::same(written, name) != *option);
        hints.invalid.retain(|name| Argument::invalid(name) != *option);
        choices.columns.retain(|given| Argument::new("column", given) != *option);
        choices.reading = choices.reading.filter(|_| option.name != "reading");
        Self { choices, hints, filters }
    }
}

/// The option that matched nothing, if that is the cause of an `error`.
fn unmatched_option(error: &DraftError) -> Option<Argument> {
    match error {
        DraftError::Unmet { option, .. } => Some(option.clone()),
        DraftError::NoColumn { given, .. } => Some(Argument::new("column", given)),
        DraftError::NoReading(number) => Some(Argument::new("reading", number)),
        _ => None,
    }
}
