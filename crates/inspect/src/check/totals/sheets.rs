//! Checks that sheets are rightly added up, or rightly kept apart.

use std::collections::{BTreeMap, BTreeSet};
use std::slice::from_ref;

use saylau_reading::column::Kind;
use saylau_reading::words::Word;
use saylau_statement::compile::visible;
use saylau_tally::count::Account;
use saylau_tally::message::{Message, say};

use super::files::MAX_OFFERED;
use crate::ask::common::{add_up, are_parts, count_only, each_sheet_alone, leave_out};
use crate::ask::ledger::Ledger;
use crate::ask::{Answer, Argument, Check, Remark};
use crate::check::law::sum;
use crate::check::named_votes::name_different_votes;
use crate::count::totals::expected_votes;
use crate::propose::totals::reading::{TableReading, label};
use crate::propose::totals::remarks::Remarks;
use crate::propose::totals::sheets::{self, may_be_parts, papers};
use crate::propose::totals::stations::Copied;
use crate::request::Request;
use crate::request::choices::{DraftChoices, DraftKind, is_one_contest};
use crate::words::rounds::round_named;
use crate::words::votes::{are_in_person_and_remote, is_remote_voting, is_unnamed, may_name_vote, names_place};
use crate::words::wording::quoted_names;
use crate::words::{choice_key, count_distinct, has, has_digit, header_role, is_named, repeated};

/// A summary has half of the votes in all tables, and with a slip still more than this.
const SUMMARY_PERCENT: u128 = 45;

/// Checks sheets that each get a result.
pub(crate) fn check(results: &[TableReading], Request { choices, .. }: &Request, ledger: &mut Ledger) {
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
        ledger.ask(
            Check::VoteSplit,
            &results[0].open.called(),
            are_parts(&quoted_names(pair.iter().map(String::as_str))),
            ways,
        );
    } else {
        check_society(results, choices, ledger);
    }
}

/// Asks about the files of places that each get a result because some lack a candidate.
pub(crate) fn check_files(results: &[TableReading], choices: &DraftChoices, ledger: &mut Ledger) {
    if choices.in_constituencies() && !sheets::are_sheets(results) && !choices.has_sheet_for_each_vote() {
        check_constituencies(results, choices, ledger);
    } else if choices.kind == DraftKind::Custom
        && choices.decides()
        && !sheets::are_sheets(results)
        && sheets::fit_one_paper(results)
        && results.iter().all(|taken| taken.contests().count() == 1)
        && (sheets::are_numbered_boxes(results) || share_title_and_numbering(results))
    {
        let labels: Vec<String> = results.iter().map(label).collect();
        let ways = [
            say!("If so, list every candidate in each, with 0 for those without votes."),
            say!("If not, count each by itself."),
        ];
        let question = are_parts(&quoted_names(labels.iter().map(String::as_str)));
        ledger.ask(Check::VoteSplit, &results[0].open.called(), question, ways.map(Answer::advice));
    }
}

/// Whether tables begin with the same title or say that they go on, and each but a summary has stations of its own.
fn share_title_and_numbering(results: &[TableReading]) -> bool {
    // The titles of a turned table head its first columns.
    let title = |taken @ TableReading { table, .. }: &TableReading| {
        let turned = Some(&table.columns[0]).filter(|first| table.turned && first.kind == Kind::Empty);
        turned.map(|first| first.name.clone()).or_else(|| Remarks::from_table(taken).above.into_iter().next())
    };
    let all = results.iter().zip(sheets::list_own_stations(results));
    let (parts, others): (Vec<_>, Vec<_>) = all.partition(|(_, is_part)| *is_part);
    let [(first, _), further @ ..] = &parts[..] else { return false };
    let first = title(first);
    let goes_on = |(taken, _): &(&TableReading, bool)| {
        let own = title(taken);
        (own.is_some() && own == first && !sheets::may_be_occasion(&label(taken)))
            || own.into_iter().chain([label(taken)]).any(|name| has(&name, "continued"))
    };
    !further.is_empty()
        && further.iter().all(goes_on)
        && others.iter().all(|(other, _)| sheets::is_summary(&label(other)))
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

/// The answers to whether sheets are parts of one vote.
pub(crate) fn ways_to_count(results: &[TableReading], choices: &DraftChoices) -> Vec<Answer> {
    let labels = || results.iter().map(label);
    let mut ways = vec![add_up()];
    ways.extend((!is_one_contest(choices)).then(each_sheet_alone));
    let has_runoff = count_distinct(labels().map(|label| round_named(&label) == Some(true))) > 1;
    ways.extend((has_runoff && choices.may_have_runoff()).then(with_runoff));
    ways.extend(labels().take(MAX_OFFERED).map(|sheet| count_only("sheet", &sheet)));
    ways.extend(labels().take(MAX_OFFERED).filter(|_| results.len() > 2).map(|sheet| leave_out("sheet", &sheet)));
    ways
}

/// The warning that the sheets with these `names` are not added up.
pub(crate) fn kept_apart(names: &Message) -> Remark {
    let text = say!("{names} each have a result; if they are parts of one vote, add --column station=file");
    Remark::new(&text, add_up().arguments)
}

fn with_runoff() -> Answer {
    Answer::new(
        [Argument::new("second-date", "DAY").with_placeholder()],
        say!("count both rounds; give the day of the runoff"),
    )
}

/// Whether the titles and figures of the tables in a sheet bear out that they are added up, or that they are not.
pub(crate) fn are_explained(tables: &[TableReading], choices: &DraftChoices) -> bool {
    if tables.iter().filter_map(|taken| taken.open.files[0].cut.as_ref()).any(|table| !table.is_titled) {
        false
    } else if sheets::are_places(tables, choices) || is_one_contest(choices) {
        are_evident_places(
            &tables.iter().filter(|taken| !sheets::is_summary(&label(taken))).collect::<Vec<_>>(),
            choices,
        )
    } else {
        name_different_votes(&tables.iter().map(label).collect::<Vec<_>>(), choices) || are_whole_votes(tables)
    }
}

/// Whether tables are stations, or else are named as places or have their own voters. Of those, none may be a part of
/// another, of another year, or large enough to be the sum of the rest.
fn are_evident_places(tables: &[&TableReading], choices: &DraftChoices) -> bool {
    let labels = || tables.iter().map(|taken| label(taken));
    let votes: Vec<u64> = tables.iter().map(|taken| sum(expected_votes(from_ref(taken), false).concat())).collect();
    let all = u128::from(sum(votes.iter().copied()));
    let may_be_sum = |own: &u64| tables.len() > 2 && 100 * u128::from(*own) > SUMMARY_PERCENT * all;
    let electorates: BTreeSet<u64> = tables.iter().filter_map(|taken| total(taken, Account::OnList)).collect();
    let levels: Vec<_> = labels().map(|label| header_role(&label.to_lowercase())).collect();
    // Of two, one may lie within the other, and the voters of questions may differ by a few.
    let are_named = labels().all(|label| names_place(&label)) && !matches!(levels[..], [one, other] if one != other);
    let have_own_voters = tables.len() > 2 && electorates.len() == tables.len() && !choices.answers();
    sheets::have_own_numbers(tables.iter().copied())
        || ((are_named || have_own_voters)
            && !labels().any(|label| sheets::may_be_occasion(&label) || Word::Remark.begins(&label))
            && !votes.iter().any(may_be_sum))
}

/// Whether each table has its own candidates, and its own numbers of voters and ballots. A further page of one table
/// repeats those or has the rest of them.
fn are_whole_votes(tables: &[TableReading]) -> bool {
    let figures = |taken: &TableReading| {
        let own = [Account::OnList, Account::InBoxes, Account::Invalid].map(|account| total(taken, account));
        (own != [None; 3] && taken.mistaken.is_empty() && !sheets::is_station(taken)).then_some(own)
    };
    let all: BTreeSet<_> = tables.iter().filter_map(figures).collect();
    let kinds: BTreeSet<_> = all.iter().map(|own| own.map(|figure| figure.is_some())).collect();
    [sheets::by_candidates(tables).len(), all.len()] == [tables.len(); 2] && kinds.len() == 1
}

/// The sum of an account over the places of a table, if all have it.
fn total(taken: &TableReading, account: Account) -> Option<u64> {
    let stations = Copied::of_table(taken).into_iter().flat_map(|contest| contest.stations);
    stations.map(|(_, count)| count.account(account)).collect::<Option<Vec<_>>>().map(sum)
}

/// Asks about sheets or files that each elect, though the same people stand on them.
fn check_constituencies(results: &[TableReading], choices: &DraftChoices, ledger: &mut Ledger) {
    let (sets, what) = (sheets::by_candidates(results), if sheets::are_sheets(results) { "sheet" } else { "file" });
    for set in sets.iter().filter(|set| set.len() > 1) {
        let (first, labels): (_, Vec<_>) = (&results[set[0]], set.iter().map(|at| label(&results[*at])).collect());
        let names = quoted_names(labels.iter().map(String::as_str));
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
        } else if has_station || (are_people && !are_named) {
            let question = say!("{names} have the same candidates. Are they places of one constituency?");
            ledger.ask(
                Check::VoteSplit,
                &first.open.called(),
                question,
                [add_up(), each_sheet_alone()].into_iter().chain(skips),
            );
        } else {
            ledger.remark(Check::VoteSplit, kept_apart(&names));
        }
    }
}

/// Whether the same people stand for the same offices on each sheet, and none is named as another occasion.
fn have_same_offices(results: &[TableReading], choices: &DraftChoices) -> bool {
    let all = papers(results);
    sheets::name_contests(results, choices)
        && results.iter().all(|taken| {
            papers(from_ref(taken)) == all && sheets::has_people(taken) && !sheets::may_be_occasion(&label(taken))
        })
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
    if are_ways || are_stations || are_regions || (contests == 0 && share_title_and_numbering(results)) {
        let question = are_parts(&quoted_names(sheets.iter().map(String::as_str)));
        ledger.ask(Check::VoteSplit, &results[0].open.called(), question, ways_to_count(results, choices));
    } else if !may_be_apart
        && (have_same_offices(results, choices)
            || (papers(results).len() == 1 && (have_one_title || sheets::have_own_voters(results))))
    {
        ledger.ask(
            Check::VoteSplit,
            &results[0].open.called(),
            say!("The sheets have the same candidates. Are they places of one vote?"),
            ways_to_count(results, choices),
        );
    } else {
        let text =
            say!("each sheet has a result of its own; if they are places of one vote, add --column station=file");
        ledger.remark(Check::VoteSplit, Remark::new(&text, add_up().arguments));
    }
}
