//! Takes ballots through the stages.

use std::collections::BTreeSet;
use std::path::PathBuf;

use saylau_checks::ballots::names::ContestBallots;
use saylau_checks::ballots::rows::check_rows;
use saylau_checks::ballots::{self, LooseEnds, apart, constituencies, counted, dittos, roll, votes};
use saylau_checks::layout::Layout;
use saylau_checks::totals::refuse_unusable;
use saylau_draft::amend::{Election, Plan};
use saylau_draft::ask::{Argument, DraftError, Ledger, Remark, TallyError};
use saylau_draft::request::{DraftChoices, DraftKind, Hints, Request};
use saylau_draft::side_tables::lists::List;
use saylau_draft::source::Head;
use saylau_draft::source::export::Export;
use saylau_draft::source::files::expand;
use saylau_draft::words::are_distinct;
use saylau_draft::words::choices::{heads_status, is_personal_name};
use saylau_guess::compile::ballots::sources::{SourceSettings, from_groups, from_surveys};
use saylau_guess::compile::ballots::{Ballots, from_ballots};
use saylau_guess::compile::source::{self, Source};
use saylau_guess::count::Attempt;
use saylau_guess::propose::ballots::roles::Roles;
use saylau_guess::propose::ballots::table::Table;
use saylau_guess::propose::ballots::{BallotSet, contests, electorate, groups, numbering, places};
use saylau_guess::propose::sample::serial;
use saylau_guess::propose::{BallotContext, Stop};
use saylau_guess::state::OpenTable;
use saylau_ingest::grouped::{DraftHints, Grouped};
use saylau_sheets::input::InputPath;
use saylau_statement::compile::Caveats;
use saylau_statement::{Assumed, Role};
use saylau_tally::message::say;

use super::files::{self, DescribedFiles};
use super::remedies;

/// Larger files are not sampled a second time.
pub(super) const MAX_TYPED_BYTES: u64 = 1 << 20;

/// All ballots after grouping, with the other files that were given alongside them.
struct GroupedBallots {
    all: Vec<BallotSet>,
    grouped: Option<Grouped>,
    /// The registers and protocols given alongside the ballots.
    others: Vec<Source>,
    assumed: Vec<Assumed>,
    /// The options that left out whole files or sheets.
    skips: Vec<Argument>,
    unread: Vec<Head>,
    ledger: Ledger,
}

/// Drafts and counts an election from ballot files. Returns `None` if they hold totals or a voting system's export.
///
/// `are_marks` says that the table reader found ballots with marks; any ambiguity then raises a question.
pub(crate) fn plan(request: &Request, are_marks: bool) -> Result<Option<Plan>, TallyError> {
    let Request { choices, hints, .. } = request;
    match plan_grouped(request, are_marks, &|asking| group_ballots(request, asking, true)) {
        Ok(plan) => Ok(Some(plan)),
        Err(Stop::Error(error)) => Err(error),
        Err(Stop::NoBallots) => {
            let is_left = |head: &Head| {
                head.first_ballot.is_some() || head.has_spare_cells() || matches!(head.as_records(), Ok(None))
            };
            match plan_typed(request, is_left)? {
                None if hints.keep.is_some() || (tells_of_ballots(choices) && hints.second_round.is_empty()) => {
                    Err(refuse_unusable(hints).err().unwrap_or(DraftError::NoBallots).into())
                }
                plan => Ok(plan),
            }
        }
    }
}

/// Plans a society's typed ballots, in files of which each `is_left` to the reader of tables. There is too little
/// evidence for them to displace any other table.
pub(super) fn plan_typed(request: &Request, is_left: impl Fn(&Head) -> bool) -> Result<Option<Plan>, TallyError> {
    let Request { paths, choices, .. } = request;
    let length = || expand(paths).ok()?.iter().map(InputPath::length).sum::<Option<u64>>();
    if choices.kind != DraftKind::Custom || !choices.decides() || length().is_none_or(|all| all > MAX_TYPED_BYTES) {
        return Ok(None);
    }
    let group = |asking: &BallotContext| {
        let asking = &BallotContext { may_be_typed: true, ..asking.clone() };
        let are_all = files::all(request, asking, &mut Ledger::default()).is_ok_and(|files| {
            files.others.is_empty()
                && files.unread.is_empty()
                && files.ballots.iter().all(|(files, heads)| files.form.is_some() && heads.iter().all(&is_left))
        });
        if are_all { group_ballots(request, asking, true) } else { Err(Stop::NoBallots) }
    };
    match plan_grouped(request, false, &group) {
        Ok(plan) => Ok(Some(plan)),
        Err(Stop::Error(error)) => Err(error),
        Err(Stop::NoBallots) => Ok(None),
    }
}

/// Drafts and counts an election from voting system exports, with the registers and protocols in `others`. `--column`
/// applies to the first export only. The `unread` tables are checked for votes.
pub(crate) fn plan_exports(
    exports: &[Export],
    others: &[Source],
    unread: &[&OpenTable],
    assumed: &[Assumed],
    request: &Request,
) -> Result<Plan, TallyError> {
    let untold = DraftChoices { columns: Vec::new(), ..request.choices.clone() };
    let summed = |_: &BallotContext| {
        let read = |(at, export): (usize, &Export)| {
            BallotSet::from_export(export.clone(), if at == 0 { &request.choices } else { &untold }, request)
        };
        let all = exports.iter().enumerate().map(read).collect::<Result<_, _>>()?;
        Ok(GroupedBallots {
            all,
            grouped: None,
            others: others.to_vec(),
            assumed: assumed.to_vec(),
            skips: Vec::new(),
            unread: unread
                .iter()
                .flat_map(|open| &open.files)
                .filter_map(|file| Head::open(&file.path, &file.wanted).ok()?)
                .collect(),
            ledger: Ledger::default(),
        })
    };
    plan_grouped(request, false, &summed).map_err(|stop| match stop {
        Stop::Error(error) => error,
        Stop::NoBallots => DraftError::NothingToCount.into(),
    })
}

/// Whether `--column` gives a role that no table of totals has.
fn tells_of_ballots(choices: &DraftChoices) -> bool {
    choices.tells(&[Role::Round, Role::Voter, Role::Weight, Role::Rank, Role::Preference, Role::Score])
        || (choices.tells(&[Role::Party]) && !choices.tells(&[Role::Votes]))
}

/// Describes the input files and groups their ballots. Unless it `adds_weights`, weights tell groups apart.
fn group_ballots(request: &Request, asking: &BallotContext, adds_weights: bool) -> Result<GroupedBallots, Stop> {
    let mut ledger = Ledger::default();
    let DescribedFiles { ballots, others, assumed, skips, unread, .. } = files::all(request, asking, &mut ledger)?;

    let (forms, plain): (Vec<_>, Vec<_>) = ballots.into_iter().partition(|(files, _)| files.form.is_some());
    let mut all = Vec::new();
    let stored: Vec<Source> =
        others.iter().cloned().chain(forms.iter().map(|(files, _)| files.as_source(Vec::new()))).collect();
    let (sets, grouped) = (!plain.is_empty())
        .then(|| groups::scan(plain, source::taken(&stored), adds_weights, request))
        .transpose()?
        .unzip();
    for (files, grouped) in sets.into_iter().flatten().zip(grouped.iter().cycle()) {
        let mut table = Table::from_groups(&files, grouped, request)?;
        if table.may_hide_notes {
            return group_ballots(request, asking, false);
        }
        let ballots = usize::try_from(table.ballots.iter().sum::<u64>()).unwrap_or(usize::MAX);
        let is_filtered = !table.left_out.is_empty();
        if (ballots == 0 && !is_filtered)
            || (files.serial.is_doubtful && !serial::repeat_like_ballots(table.ballots.len(), ballots))
        {
            return Err(Stop::NoBallots);
        }
        let is_told = |(header, told): (&String, &Option<Role>)| told.is_some() && heads_status(header);
        let has_told_status = files.serial.number.is_some() && files.headers.iter().zip(&files.told).any(is_told);
        let insists = asking.insists
            || is_filtered
            || has_told_status
            || !files.voters.columns.is_empty()
            || files.voters.weight.is_some();
        let roles = if ballots == 0 {
            Roles::default()
        } else {
            Roles::infer(
                &mut table,
                files.serial.number,
                &BallotContext { file: files.display_name.clone(), insists, ..asking.clone() },
            )?
        };
        all.push(BallotSet { files, table, roles, survey: None });
    }
    for (files, heads) in forms {
        all.push(BallotSet::from_form(files, &heads, request)?);
    }
    all.sort_by_key(|read| read.files.is_second);
    Ok(GroupedBallots { all, grouped, others, assumed, skips, unread, ledger })
}

/// Turns the ballots that `summed` groups into contests, a draft and a count. Plain ballots, forms and exports all pass
/// through here.
fn plan_grouped(
    request: &Request,
    are_marks: bool,
    summed: &dyn Fn(&BallotContext) -> Result<GroupedBallots, Stop>,
) -> Result<Plan, Stop> {
    let &Request { ref look, ref choices, hints, .. } = request;
    let candidates = hints.candidates.as_ref().map(|path| List::read(path, look)).transpose()?;
    let listed = candidates.as_ref().map(List::folded).unwrap_or_default();
    let paper = candidates.as_ref().map(List::paper).unwrap_or_default();
    let is_told = choices.describe_votes() || tells_of_ballots(choices) || choices.names_files();
    let insists = are_marks || choices.kind != DraftKind::Custom || *hints != Hints::default() || is_told;
    let asking = BallotContext {
        choices,
        law: request.law(),
        hints,
        insists,
        are_marks,
        may_be_typed: false,
        listed: &listed,
        paper: &paper,
        file: String::new(),
    };
    let GroupedBallots { mut all, grouped, others, mut assumed, skips, unread, mut ledger } = summed(&asking)?;
    let insists = insists || all.iter().any(|read| read.survey.is_some() || !read.files.voters.columns.is_empty());
    let asking = BallotContext { file: all[0].files.display_name.clone(), insists, ..asking };
    let left_out = ballots::left_out(&all, &skips, request)?;
    ensure_some_ballot(&all, !left_out.is_empty(), &asking)?;
    counted::align_weights(&mut all, &asking)?;
    let voters = hints.table_of_voters().map(|path| List::read(path, look)).transpose()?;
    let places = places::unify_spellings(&mut all, voters.as_ref(), &asking)?;
    let mut election = checked_contests(&all, grouped.as_ref(), candidates.as_ref(), &mut ledger, &asking, request)?;
    apart::check_unread(&election, &all, &unread, request, &asking, &mut ledger)?;
    if let Some(list) = &voters {
        roll::check_voters(list, &all, look, &mut ledger)?;
    }

    let within = numbering::restart_columns(&all, &election, grouped.as_ref());
    LooseEnds { election: &election, all: &all, within: &within, request, asking: &asking }.check(&mut ledger);
    ledger.ensure_settled()?;
    let has_all_contests = election.counts_skipped_questions(&all, request);
    assumed.extend(assumed_of_rows(&all, has_all_contests));
    assumed.extend(left_out.into_iter().chain(places::assumed(&places)).chain(std::mem::take(&mut election.assumed)));
    let files = scanned_files(grouped.as_ref());
    let names_voters = all.iter().any(names_voters);
    let is_closed = election.contests.iter().all(|contest| contest.is_closed);
    let caveats =
        Caveats { assumed, ..ledger.caveats(is_closed.then_some(hints.candidates.is_some() || choices.answers())) };
    let run = |scans_voters: bool| {
        let shared = SourceSettings { within: &within, places: &places, scans_voters, has_all_contests };
        let found = Ballots {
            contests: &election.contests,
            sources: grouped
                .iter()
                .flat_map(|grouped| from_groups(&election, &all, &shared, grouped, &asking))
                .collect(),
            files: &files,
            others: [others.clone(), from_surveys(&election, &all, &shared)].concat(),
            titles: all[0].files.titles.first().filter(|_| all[0].survey.is_none()).map_or(&[], Vec::as_slice),
            names_voters,
        };
        Attempt::run(
            &|choices| from_ballots(&found, choices, hints),
            &choices.without_rule(),
            &caveats,
            DraftHints::new(grouped.as_ref().or(all[0].form_groups()), &[], request.digests),
            request,
        )
    };
    let mut attempt = run(true)?;
    if all.iter().any(BallotSet::numbers_voters) && attempt.has_repeats() {
        attempt = run(false)?;
    }

    if attempt.has_repeats() && all.iter().all(|read| read.files.voters.columns.is_empty() && !read.is_export()) {
        tell_of_repeats(&all, &mut ledger);
    }
    let Attempt { draft, count, .. } = attempt;
    let count = if grouped.is_some() { Ok(remedies::for_missing_marks(count, all.len())?) } else { count };
    if let Ok(loaded) = &count {
        counted::check_count(loaded, &draft, &all, &asking)?;
    }

    let mut reading = crate::explain::ballots::reading(&election, &all, &within, choices);
    reading.add_loose_ends(&ledger);
    let electorate = others.is_empty().then(|| electorate::find(&election, &all, request)).flatten();
    let plan = Plan {
        reading,
        is_closed: Some(is_closed),
        lacks_second_date: hints.second_date.is_none()
            && election.contests.iter().any(|contest| contest.follows.is_some()),
        names_voters,
        listed: election.listed,
        groups: grouped,
        form_groups: all[0].survey.as_mut().and_then(|survey| survey.grouped.take()),
        weight_decimals: all.iter().find_map(|read| Some(read.files.voters.weight?.decimals)),
        forms: all
            .iter()
            .filter_map(|read| Some(read.files.form.as_ref().and(read.survey.as_ref())?.export.clone()))
            .collect(),
        ..Plan::new(draft, count)
    };
    Ok(Election::with_electorate(plan, electorate, request)?)
}

/// The path of each file, and its name in the election's folder. The sheets of a workbook share theirs.
fn scanned_files(grouped: Option<&Grouped>) -> Vec<(PathBuf, String)> {
    let mut seen = BTreeSet::new();
    let files = grouped.iter().flat_map(|grouped| &grouped.files).filter(|file| seen.insert(&file.head.path));
    files.map(|file| (file.path.to_path_buf(), file.head.path.clone())).collect()
}

fn names_voters(BallotSet { files, .. }: &BallotSet) -> bool {
    // No header says that a typed roll call begins with the voters.
    let is_roll_call = files.dialects.iter().all(|dialect| !dialect.has_header)
        && files.rows.iter().all(|row| row.len() > 1 && is_personal_name(&row[0]))
        && are_distinct(files.rows.iter().map(|row| &row[0]));
    is_roll_call || files.hints.iter().chain(&files.told).any(|role| *role == Some(Role::Voter))
}

fn assumed_of_rows(all: &[BallotSet], has_all_contests: bool) -> impl Iterator<Item = Assumed> {
    let voters = all.iter().flat_map(|read| read.files.voters.assumed.clone());
    let remarks = all.iter().filter_map(|read| read.files.remarks_note());
    let skipped = (has_all_contests && all.iter().any(BallotSet::has_skipped_questions))
        .then(|| say!("A question that a voter left empty is counted as a blank ballot."));
    voters.chain(remarks).chain(skipped).map(Assumed::from)
}

/// Finds the contests, and checks their names, constituencies and rows.
fn checked_contests(
    all: &[BallotSet],
    grouped: Option<&Grouped>,
    candidates: Option<&List>,
    ledger: &mut Ledger,
    asking: &BallotContext,
    request: &Request,
) -> Result<contests::Election, Stop> {
    let election = contests::find(all, candidates, ledger, asking)?;
    for layout in (0..all.len()).filter_map(|at| Layout::of_ballots(all, at, &election, request)) {
        layout.check(request, ledger)?;
    }
    dittos::check(&election, all, asking, ledger)?;
    apart::check_contests(&election, all, asking, ledger);
    votes::check(&election, all, asking, ledger);
    for contest in &election.contests {
        ContestBallots { contest, all, grouped, asking }.check_names(request, ledger)?;
    }
    ledger.ensure_all_listed()?;
    constituencies::check(&election, all, asking, ledger)?;
    for read in all.iter().filter(|read| !read.is_export()) {
        check_rows(read, grouped.filter(|_| read.survey.is_none()), request, ledger)?;
    }
    Ok(election)
}

/// Names the options that may settle a ballot number which stands twice.
fn tell_of_repeats(all: &[BallotSet], ledger: &mut Ledger) {
    ledger.tell(say!("If a repeated number is the same ballot, --keep first counts it once."));
    for option in all.iter().filter_map(|read| read.restart_option(all)) {
        ledger.tell(Remark::new(&say!("{option}"), option.arguments));
    }
}

fn ensure_some_ballot(all: &[BallotSet], is_filtered: bool, asking: &BallotContext) -> Result<(), Stop> {
    if all.iter().any(|read| !read.table.ballots.is_empty()) {
        return Ok(());
    }
    Err(if is_filtered { asking.refuse(say!("--only and --skip leave no row to count")) } else { Stop::NoBallots })
}
