//! Checks that sheets are rightly added up, or rightly kept apart.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::ask::common::{add_up, each_sheet_alone, leave_out};
use saylau_draft::ask::{Answer, Check, Doubt, Ledger, Sign};
use saylau_draft::request::{DraftChoices, DraftKind, Request, is_one_contest};
use saylau_draft::words::rounds::round_named;
use saylau_draft::words::votes::{are_in_person_and_remote, is_remote_voting, is_unnamed, may_name_vote};
use saylau_draft::words::{choice_key, has_digit, is_named, quoted_names, repeated};
use saylau_guess::propose::totals::TableReading;
use saylau_guess::propose::totals::reading::label;
use saylau_guess::propose::totals::relation::{ways_to_count, with_runoff};
use saylau_guess::propose::totals::remarks::Remarks;
use saylau_guess::propose::totals::sheets::{self, may_be_parts, papers};
use saylau_guess::propose::vote_names::name_different_votes;
use saylau_statement::compile::visible;
use saylau_tally::message::say;

/// Checks sheets that each get a result.
pub fn check(results: &[TableReading], Request { choices, .. }: &Request, ledger: &mut Ledger) {
    if !sheets::are_sheets(results) || sheets::are_places(results, choices) || choices.has_sheet_for_each_vote() {
        return;
    }
    if choices.in_constituencies() {
        check_constituencies(results, choices, ledger);
    } else if let Some(pair) = continued(results, choices) {
        let mut ways = ways_to_count(results, choices);
        // That option adds up all sheets, and would join different votes.
        if !sheets::name_contests(results, choices) && !are_all_one(results, choices) {
            ways.retain(|way| *way != add_up());
            ways.insert(0, Answer::advice(say!("If so, put their rows on one sheet.")));
        }
        ledger.ask(Check::VoteSplit, &results[0].open.called(), Sign::Tables.question(&quoted_names(&pair)), ways);
    } else {
        check_society(results, choices, ledger);
    }
}

/// Asks about the files of places that each get a result because some lack a candidate.
pub fn check_files(results: &[TableReading], choices: &DraftChoices, ledger: &mut Ledger) {
    if choices.in_constituencies() && !sheets::are_sheets(results) && !choices.has_sheet_for_each_vote() {
        check_constituencies(results, choices, ledger);
    } else if choices.kind == DraftKind::Custom
        && choices.decides()
        && !sheets::are_sheets(results)
        && sheets::fit_one_paper(results)
        && results.iter().all(|taken| taken.contests().count() == 1)
        && sheets::are_numbered_boxes(results)
    {
        let labels: Vec<String> = results.iter().map(label).collect();
        let ways = [
            say!("If so, list every candidate in each, with 0 for those without votes."),
            say!("If not, count each by itself."),
        ];
        let question = Sign::Tables.question(&quoted_names(&labels));
        ledger.ask(Check::VoteSplit, &results[0].open.called(), question, ways.map(Answer::advice));
    }
}

/// The title and the choices of a sheet's first contest; `None` if its name may say what else it is about.
fn subject(taken: &TableReading, choices: &DraftChoices) -> Option<(String, BTreeSet<String>)> {
    let (contest, sheet) = (taken.contests().next()?, label(taken));
    // A name may be that of a ward or a town, with a result of its own.
    let is_part = if choices.answers() { has_digit(&sheet) } else { is_unnamed(&sheet) };
    // The ballots of several votes may be numbered through.
    let is_page = is_part && !may_name_vote(&sheet) && !taken.reading.facts.ballots;
    let names = contest.options.iter().map(|(_, name, _)| choice_key(name));
    (is_page || !contest.title.is_empty()).then(|| (choice_key(&contest.title), names.collect()))
}

/// Two sheets that have other stations of the same vote.
fn continued(results: &[TableReading], choices: &DraftChoices) -> Option<[String; 2]> {
    let mut firsts = BTreeMap::new();
    results.iter().filter(|_| choices.decides() && !is_one_contest(choices)).find_map(|taken| {
        let first = *firsts.entry(subject(taken, choices)?).or_insert(taken);
        taken.is_apart_from(first).then(|| [first, taken].map(label))
    })
}

fn are_all_one(results: &[TableReading], choices: &DraftChoices) -> bool {
    let first = subject(&results[0], choices);
    results.iter().all(|taken| taken.contests().count() == 1 && subject(taken, choices) == first)
}

/// Asks about sheets or files that each elect, though the same people stand on them.
fn check_constituencies(results: &[TableReading], choices: &DraftChoices, ledger: &mut Ledger) {
    let (sets, what) = (sheets::by_candidates(results), if sheets::are_sheets(results) { "sheet" } else { "file" });
    for set in sets.iter().filter(|set| set.len() > 1) {
        let (first, labels): (_, Vec<_>) = (&results[set[0]], set.iter().map(|at| label(&results[*at])).collect());
        let names = quoted_names(&labels);
        let are_people = sheets::has_people(first);
        let all: Vec<String> = set.iter().flat_map(|at| sheets::candidates(&results[*at], 1)).collect();
        let shared = repeated(all.iter().map(String::as_str));
        let has_station = set.iter().any(|at| sheets::is_station(&results[*at]));
        let are_named = labels.iter().all(|label| is_named(label, "constituency") && !has_digit(label));
        let areas: BTreeSet<_> = set.iter().filter_map(|at| sheets::constituency(&results[*at])).collect();
        let skips = labels.iter().map(|label| leave_out(what, label));
        if let Some(runoff) = labels.iter().find(|label| round_named(label) == Some(true)).filter(|_| shared.len() > 1)
        {
            let question = say!("Is “{}” the second round?", visible(runoff));
            ledger.ask(
                Check::PossibleRunoff,
                &first.open.called(),
                question,
                [with_runoff(), leave_out(what, runoff), each_sheet_alone()],
            );
        } else if (!has_station && shared.len() < 2)
            || name_different_votes(&labels, choices)
            || (areas.len() == set.len() && shared.len() < 2)
        {
            // Namesakes, or the same parties, may stand in several constituencies.
        } else {
            let sign = Sign::SameCandidates.provided(has_station || (are_people && !are_named));
            ledger.report(
                &first.open.called(),
                Doubt::kept_apart(&names, sign, add_up(), [each_sheet_alone()].into_iter().chain(skips)),
            );
        }
    }
}

/// Warns that sheets with the same choices each get a result, although their names do not say why. It is a question if
/// all of them have the same title too, if they are ways of voting or regions, or if the same people stand before different
/// voters.
fn check_society(results: &[TableReading], choices: &DraftChoices, ledger: &mut Ledger) {
    let sheets: Vec<String> = results.iter().map(label).collect();
    let contests = sheets.iter().filter(|sheet| may_name_vote(sheet)).count();
    let is_doubtful =
        (sheets::have_several_motions(results) || choices.rule.is_some() || sheets::name_contests(results, choices))
            && contests < sheets.len()
            && may_be_parts(results);
    if !is_doubtful {
        return;
    }
    let titles: BTreeSet<_> = results.iter().map(|taken| Remarks::from_table(taken).above).collect();
    // All questions have the same answers, and numbered sheets under one title may be years or repeated votes.
    let may_be_apart = choices.answers() || 2 * contests >= sheets.len();
    let have_one_title =
        titles.len() == 1 && !titles.contains(&Vec::new()) && !sheets.iter().any(|sheet| has_digit(sheet));
    let remote = sheets.iter().filter(|sheet| is_remote_voting(sheet)).count();
    let are_ways = are_in_person_and_remote(&sheets)
        || (sheets::have_several_votes(results) && remote > 0)
        || (!choices.answers() && contests == 0 && 2 * remote >= sheets.len());
    let stations: BTreeSet<_> = results.iter().filter_map(sheets::named_station).collect();
    let are_stations = contests == 0 && stations.len() == sheets.len();
    // The question of a referendum has one result, wherever it is put.
    let are_regions =
        choices.kind == DraftKind::Referendum && !sheets.iter().any(|sheet| sheets::may_be_occasion(sheet));
    let sign = if are_ways || are_stations || are_regions {
        Sign::Tables
    } else {
        let are_alike = || papers(results).len() == 1 && (have_one_title || sheets::have_own_voters(results));
        Sign::SameCandidates.provided(!may_be_apart && are_alike())
    };
    let (names, others) = (quoted_names(&sheets), ways_to_count(results, choices).split_off(1));
    ledger.report(&results[0].open.called(), Doubt::kept_apart(&names, sign, add_up(), others));
}
