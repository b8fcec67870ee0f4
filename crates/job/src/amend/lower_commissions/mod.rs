//! Builds an election from the signed results of lower commissions, and adds later results to its folder.
//!
//! Only valid results contribute to the ballot papers. Invalid results are listed too, so that the count can report why
//! they were rejected.

mod combined;
mod commissions;
mod options;
mod submissions;
mod write;

use std::collections::BTreeSet;

use saylau_i18n::message::msg;
use saylau_ingest::Check;
use saylau_ingest::import::{Answer, Argument, Draft, ImportError};
use saylau_manifest::LowerCommission;
use saylau_manifest::manifest::{
    BallotPaper, Columns, ElectionFormat, LawFormat, LowerResultFormat, Name, ReadingFormat, unspanned,
};
use saylau_sources::input::InputPath;
use saylau_tally::Threshold;
use saylau_tally::election::Election;
use saylau_tally::finding::Code;
use saylau_tally::law::Edition;
use saylau_tally::outcome::Value;
use saylau_tally::text::{Language, Text};

use self::combined::{CombinedElection, Renamed, is_alike};
use self::submissions::Submission;
use super::Editor;
use super::format::extend_unique;
use crate::contests::is_second_round;
use crate::lower_results::PartResult;
use crate::lower_results::search::{is_result, results_in};
use crate::options::request::{Request, ask, option_error};
use crate::paths::{about_path, is_election_folder};
use crate::plan::Plan;

/// Returns `true` if the request combines the results of lower commissions.
pub(crate) fn is_requested(request: &Request) -> bool {
    !request.hierarchy.lower_commissions.is_empty() || request.paths.iter().any(is_result)
}

/// Drafts and counts the election that combines the request's results.
pub(crate) fn plan(request: &Request) -> Result<Plan, ImportError> {
    let first = &request.paths[0];
    if request.hierarchy.lower_commissions.is_empty() {
        let meaning = msg!("choice-published-members");
        let answer = Answer::new([Argument::placeholder("lower-commissions", "FILE")], meaning);
        return Err(ask(Check::Reading, first.display().to_string(), msg!("ask-part-signers"), [answer]));
    }
    let commissions = commissions::published(request)?;
    let mut all = submissions::read_all(request.paths, request, &commissions)?;
    let given = all.len();
    submissions::drop_superseded(&mut all);
    // The count needs at least one ballot paper to report why every result was rejected.
    if all.iter().all(|submission| !submission.is_signed) {
        for submission in &mut all {
            submission.is_signed = true;
        }
    }
    let signed: Vec<&PartResult> = all
        .iter()
        .filter(|submission| submission.is_signed && !submission.is_runoff)
        .filter_map(|submission| Some(&submission.parsed.as_ref()?.0))
        .collect();
    let no_match_error = || about_path(first, &msg!("no-matching-results"));
    let model = &representative(&signed, request).ok_or_else(no_match_error)?.record.election;
    let part = request.hierarchy.part.as_ref();
    let empty = Election {
        part: part.map(Text::same),
        regions: Vec::new(),
        parties: Vec::new(),
        contests: Vec::new().into(),
        ..model.clone()
    };
    // A draft's ID comes from its first file name, so it suits the combined election only if all parts share it.
    let is_shared = signed.len() > 1 && signed.iter().all(|result| result.record.election.id == model.id);
    let id = if is_shared { model.id.to_string() } else { format!("election-{}", model.date) };
    let id = request.choices.id.clone().unwrap_or(id);
    let title = request.choices.title.as_ref().map_or_else(|| title(model, &signed, &id), Text::same);
    let mut format = ElectionFormat {
        part: part.map(|part| unspanned(Name(Text::same(part)))),
        lower_commission: commissions.iter().cloned().map(unspanned).collect(),
        law: LawFormat::new(edition(&signed, request)?, quorum(&signed, request)?),
        ..ElectionFormat::new(id, model.date, title)
    };
    let mut files = Vec::new();
    add_results(&all, &mut CombinedElection::new(empty, [].into(), request), &mut format, &mut files, request)?;
    let mut plan = Plan::new(
        Draft { format, open: Vec::new() },
        files,
        Err(saylau_ingest::Error::internal("not counted yet")),
        request,
    );
    plan.count = plan.recount(request);
    plan.note(msg!("parts-read", results = given, commissions = commissions.len()));
    Editor::amend(plan, request)
}

/// Picks a representative result. It matches the kind and date if they are specified, and otherwise has the most common
/// date, with first rounds preferred.
fn representative<'r>(signed: &[&'r PartResult], request: &Request) -> Option<&'r PartResult> {
    let matching = signed.iter().copied().filter(|result| {
        matches_request(result, request) && request.day.is_none_or(|day| day == result.record.election.date)
    });
    matching.rev().max_by_key(|result| {
        let Election { date, contests, .. } = &result.record.election;
        (
            !contests.iter().all(is_second_round),
            signed.iter().filter(|other| other.record.election.date == *date).count(),
        )
    })
}

fn matches_request(received: &PartResult, request: &Request) -> bool {
    received.record.election.contests.iter().all(|contest| options::matches_request(contest, request))
}

/// Returns the value of `key` in a result's `rests-on` finding.
fn premise<'r>(received: &'r PartResult, key: &str) -> Option<&'r str> {
    received.record.listed(Code::RestsOn).next()?.text(key)
}

/// Returns the title that all parts share, unless it names one of them. Otherwise returns `id`, which reports replace
/// with a description of what is elected.
fn title(model: &Election, signed: &[&PartResult], id: &str) -> Text {
    let is_shared = signed.iter().all(|result| result.record.election.title == model.title);
    let english = model.title.get(Language::English);
    let names_part = signed.len() == 1 && signed[0].part().is_some_and(|part| english.contains(part));
    if is_shared && !names_part { model.title.clone() } else { Text::same(id) }
}

/// Returns the edition of the law chosen by the request, or else the one chosen by the parts.
fn edition(signed: &[&PartResult], request: &Request) -> Result<Option<&'static Edition>, ImportError> {
    if request.edition.is_some() || !signed.iter().any(|result| result.record.is_under_other_edition()) {
        return Ok(request.edition);
    }
    // An earlier release may have had another name for the edition in force.
    let editions = signed.iter().filter_map(|result| result.record.edition_today());
    let used: BTreeSet<&str> = editions.map(Edition::name).collect();
    if used.len() > 1 {
        return Err(msg!("parts-differ-law").into());
    }
    Ok(used.first().and_then(|name| Edition::named(name)))
}

/// Returns the quorum set by the request, or else the one set by the parts.
fn quorum(signed: &[&PartResult], request: &Request) -> Result<Option<Threshold>, ImportError> {
    let mut stated: Vec<_> = signed.iter().filter_map(|result| result.record.election.quorum()).collect();
    stated.dedup();
    if stated.len() > 1 && request.quorum.is_none() {
        return Err(msg!("parts-differ-quorum").into());
    }
    Ok(request.quorum.or(stated.first().copied()))
}

/// Adds results to the `combined` election, and to the text and files of its folder.
fn add_results(
    all: &[Submission],
    combined: &mut CombinedElection,
    format: &mut ElectionFormat,
    files: &mut Vec<(InputPath, String)>,
    request: &Request,
) -> Result<(), ImportError> {
    options::reject_ignored(request)?;
    let (before, mut unused) = (combined.election.clone(), request.reading.same.clone());
    let mut taken =
        files.iter().filter_map(|(_, name)| Some(name.strip_suffix("/record.json")?.to_lowercase())).collect();
    for submission in all {
        let mut renamed = Renamed::default();
        if let Some((received, commission)) = &submission.parsed {
            renamed.names.insert(received.part().unwrap_or_default().to_owned(), commission.part.to_string());
            if submission.is_signed && matches_request(received, request) {
                combined.add(received, submission.is_runoff, &mut renamed)?;
                extend_unique(&mut format.reading, [guesses(received)]);
            }
        }
        unused.retain(|(written, _)| submission.is_signed && !renamed.names.keys().any(|name| is_alike(name, written)));
        let [contests, names] = [renamed.contests, renamed.names]
            .map(|names| names.into_iter().filter(|(theirs, ours)| theirs != ours).collect());
        let (result, revision) =
            (unspanned(submission.add_files(&mut taken, files)), Some(unspanned(saylau_manifest::PartFlags::LATEST)));
        format.below.push(LowerResultFormat { result, commission: None, revision, contests, names });
    }
    if let Some((written, name)) = unused.first()
        && !all.is_empty()
    {
        return Err(option_error(&Argument::same(written, name).to_string(), msg!("part-name-unknown")));
    }
    if request.details.second_date.is_some() && combined.days.is_empty() {
        return Err(option_error("--second-date", msg!("no-runoff-parts")));
    }
    for commission in &mut format.lower_commission {
        commission.get_mut().own_numbers |= !request.reading.columns.is_empty();
    }
    combined.write(&before, format)?;
    options::check_listed(&combined.election.contests, request)
}

/// Returns the guesses made while reading a part, because the combined result depends on them.
fn guesses(received: &PartResult) -> ReadingFormat {
    let columns = if premise(received, "columns") == Some("guessed") { Columns::Guessed } else { Columns::Stated };
    let paper =
        if premise(received, "ballot_paper") == Some("as-found") { BallotPaper::AsFound } else { BallotPaper::Given };
    ReadingFormat { columns, ballot_paper: Some(paper), ..ReadingFormat::default() }
}

impl Plan {
    /// Returns `true` if the plan combines the results of lower commissions.
    pub(crate) fn has_lower_commissions(&self) -> bool {
        !self.draft.format.lower_commission.is_empty()
    }
}

impl Editor<'_> {
    /// Adds the results that were passed along with a stored election. Each replaces the result that it supersedes.
    pub(super) fn apply_results(&mut self) -> Result<(), ImportError> {
        let request = self.request;
        if !self.plan.is_stored() {
            return Ok(());
        }
        let (folders, paths): (Vec<_>, Vec<_>) = request.paths.iter().cloned().partition(is_election_folder);
        let commissions =
            Vec::from_iter(self.plan.draft.format.lower_commission.iter().map(|own| own.get_ref().clone()));
        let ([folder, ..], [_, ..]) = (&folders[..], &commissions[..]) else {
            return paths.iter().all(|path| results_in(path).is_empty()).ok_or(msg!("no-lower-commissions").into());
        };
        let mut all = submissions::read_all(&paths, request, &commissions)?;
        if all.is_empty() {
            return Ok(());
        }
        let days = self.loaded.findings.iter().filter(|finding| finding.code == Code::SecondRoundDay);
        let days = days.filter_map(|finding| match finding.values.get("date")? {
            Value::Date(day) => Some((finding.contest.clone()?, *day)),
            _ => None,
        });
        let mut combined = CombinedElection::new(self.loaded.election.clone(), days.collect(), request);
        let mut files = std::mem::take(&mut self.plan.files);
        let format = self.format();
        format.below.retain(|below| {
            let earlier = submissions::open(&folder.join(below.result.get_ref())).ok().flatten();
            let Some(earlier) = earlier.filter(|earlier| keep_stored(earlier, &mut all)) else { return false };
            combined.remember_question(&earlier);
            true
        });
        submissions::drop_superseded(&mut all);
        add_results(&all, &mut combined, format, &mut files, request)?;
        self.plan.files = files;
        Ok(self.count_corrected()?)
    }
}

/// Returns `true` if no `new` result replaces the stored result `earlier`. In that case, also removes any duplicate of
/// it from `new`.
fn keep_stored(earlier: &PartResult, new: &mut Vec<Submission>) -> bool {
    let supersedes = |(later, commission): &(PartResult, &LowerCommission)| {
        let (old, new) = (&earlier.record, &later.record);
        let adds_a_round = new.sums.len() > old.sums.len() && old.roots.iter().all(|root| new.roots.contains(root));
        earlier.part() == later.part()
            && (later.supersedes(earlier) || adds_a_round || earlier.check(commission).is_err())
    };
    if new.iter().filter(|submission| submission.is_signed).flat_map(|submission| &submission.parsed).any(supersedes) {
        return false;
    }
    new.retain(|submission| submission.parsed.as_ref().is_none_or(|(later, _)| later.sha256() != earlier.sha256()));
    true
}
