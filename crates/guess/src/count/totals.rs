//! Counts tables by their description, or else a copy of their figures.

use std::collections::BTreeMap;
use std::sync::Arc;

use saylau_draft::ask::{Check, DraftError, TallyError};
use saylau_draft::request::Request;
use saylau_draft::words::wording::in_sheet;
use saylau_ingest::Loaded;
use saylau_ingest::grouped::DraftHints;
use saylau_reading::words;
use saylau_sheets::coded::CodedFile;
use saylau_sheets::error::{Error, ErrorKind};
use saylau_statement::compile::Caveats;
use saylau_tally::message::say;
use saylau_tally::text::Id;

use crate::compile::copy::from_copy;
use crate::compile::figures::Figures;
use crate::compile::source::{Contents, Source};
use crate::compile::totals::TotalsLayout;
use crate::compile::totals::contests::from_sources;
use crate::count::Attempt;
use crate::propose::totals::TableReading;
use crate::propose::totals::reading::label;
use crate::propose::totals::remarks::Remarks;
use crate::propose::totals::sheets::{are_places, are_stations, constituencies, have_several_motions, name_contests};

/// Drafts and counts an election that reads the tables in place; `None` if `election.toml` cannot describe them.
/// Unless `together`, each table has its own contests. `beside` holds further sources, such as a register.
pub fn count_in_place(
    results: &[TableReading],
    together: bool,
    beside: &[Source],
    caveats: &Caveats,
    request: &Request,
) -> Option<Attempt> {
    let choices = &request.choices;
    let source = |taken: &TableReading| {
        let mut described = TotalsLayout::from_reading(taken, choices)?;
        described.shares_no_station = !beside.is_empty() && taken.shares_no_station();
        let described = if together {
            described.fitted(choices, results.len() == 1)?
        } else {
            described.called(&label(taken), choices)?
        };
        Some(Source::of_table(taken.open, Remarks::from_table(taken), Contents::Results(described.into())))
    };
    let sources: Vec<Source> = results.iter().map(source).collect::<Option<_>>()?;
    let coded = coded_files(results);
    let read = DraftHints::new(None, &coded, request.digests);
    let run = |sources: &[Source], request: &Request| {
        Attempt::run(&|choices| from_sources(sources, choices), &choices.only_counting(), caveats, read, request)
    };
    let attempt = run(&[beside, &sources].concat(), request).ok()?;
    let votes = expected_votes(results, together);
    let stands = |attempt: &Attempt| {
        attempt.has_objection()
            || attempt
                .count
                .as_ref()
                .is_ok_and(|loaded| [true, false].into_iter().any(|apart| counted_votes(loaded, apart) == votes))
    };
    // A law or a register may refuse rightly described tables, or divide their rows otherwise.
    let plain = Request { choices: choices.only_counting(), commission: "", ..request.clone() };
    let is_described = || stands(&attempt) || run(&sources, &plain).is_ok_and(|plain| stands(&plain));
    // A table too long for memory has no sums to compare with.
    (results.iter().any(|taken| !taken.open.is_whole()) || is_described()).then_some(attempt)
}

/// The long files of these tables, as the engine can count them without reading them again.
pub fn coded_files(results: &[TableReading]) -> Vec<Arc<CodedFile>> {
    results.iter().flat_map(|taken| &taken.open.files).filter_map(|file| file.coded.clone()).collect()
}

/// The non-zero vote totals of each contest by the readings, sorted and without names, for comparison. If the tables
/// are counted `together`, contests with the same title are merged.
pub fn expected_votes(results: &[TableReading], together: bool) -> Vec<Vec<u64>> {
    let mut contests: BTreeMap<(usize, String), BTreeMap<String, u64>> = BTreeMap::new();
    let is_one = together && results.len() > 1;
    for (at, contest) in results.iter().flat_map(TableReading::contests).enumerate() {
        let options =
            contests.entry(if is_one { (0, contest.title.clone()) } else { (at, String::new()) }).or_default();
        for (number, name, votes) in &contest.options {
            let sum = options.entry(if is_one { words::key(name) } else { number.to_string() }).or_default();
            *sum = sum.saturating_add(*votes);
        }
    }
    sorted(contests.into_values().map(|options| options.into_values().collect()))
}

/// The non-zero vote totals of an engine count, sorted and without names: per constituency if `apart`, else per
/// contest.
pub fn counted_votes(loaded: &Loaded, apart: bool) -> Vec<Vec<u64>> {
    let mut all: BTreeMap<(&Id, Option<&Id>), BTreeMap<&Id, u64>> = BTreeMap::new();
    for (contest, count) in loaded.election.contests.iter().zip(&loaded.counts) {
        let sums = count.sums().map(|sums| sums.constituencies).unwrap_or_default();
        for constituency in &contest.constituencies {
            let options = all.entry((&contest.id, apart.then_some(&constituency.id))).or_default();
            for (option, votes) in
                constituency.options.iter().zip(sums.get(&constituency.id).into_iter().flat_map(|count| &count.votes))
            {
                let sum = options.entry(&option.id).or_default();
                *sum = sum.saturating_add(*votes);
            }
        }
    }
    sorted(all.into_values().map(|options| options.into_values().collect()))
}

pub fn sorted(contests: impl Iterator<Item = Vec<u64>>) -> Vec<Vec<u64>> {
    let sorted = contests.map(|mut votes| {
        votes.retain(|votes| *votes > 0);
        votes.sort_unstable();
        votes
    });
    let mut all: Vec<Vec<u64>> = sorted.filter(|votes| !votes.is_empty()).collect();
    all.sort();
    all
}

/// Copies the figures of the tables into a plain table, drafts an election for it, and counts that.
pub fn count_copy(results: &[TableReading], caveats: &Caveats, request: &Request) -> Result<Attempt, TallyError> {
    if let Some(long) = results.iter().find(|taken| !taken.open.is_whole()) {
        let question = say!(
            "the table is too long to be held in memory, and no description fits its beginning; describe it as docs/guides/describing.md shows"
        );
        return Err(DraftError::ask(Check::TooLong, long.open.called(), question, []).into());
    }
    let mut figures = Figures::from_tables(results, &request.choices);
    if are_places(results, &request.choices) {
        let parts = results.iter().flat_map(|taken| taken.contests().map(|own| (label(taken), own.title.clone())));
        let (labels, titles): (Vec<_>, Vec<_>) = parts.unzip();
        let are_titled = have_several_motions(results) || name_contests(results, &request.choices);
        figures.merge_sheets(
            &labels,
            constituencies(results, &request.choices).or(are_titled.then_some(titles)).as_deref(),
            request.choices.answers() && !are_stations(results, &request.choices),
        );
    }
    let blanks = figures.blanks(&results[0], request);
    // The engine warns of what a workbook hides only if it reads the workbook itself.
    let mut caveats = caveats.clone();
    for file in results.iter().flat_map(|taken| &taken.open.files) {
        let hidden = file
            .unseen()
            .remarks()
            .into_iter()
            .map(|remark| (Check::WorkbookContent.code(), in_sheet(&file.public_name(), remark)));
        caveats.warnings.extend(hidden.filter(|warning| !caveats.warnings.contains(warning)).collect::<Vec<_>>());
    }
    let mut attempt = Attempt::run(
        &|choices| Ok(from_copy(&figures, &blanks, choices)),
        &request.choices.only_counting(),
        &caveats,
        DraftHints::NONE,
        request,
    )?;
    if figures.contests.is_empty() {
        let error = Error::new(
            ErrorKind::Setting,
            results[0].open.called(),
            say!("no candidate in this file has a number of votes"),
        );
        attempt.count = Err(error.help(say!("write the name of the candidate or list beside each number of votes")));
    }
    Ok(Attempt { originals: Some(figures.originals), ..attempt })
}
