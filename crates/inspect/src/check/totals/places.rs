//! Checks the places of one ballot paper for duplicate stations and a candidate's missing row.

use std::collections::BTreeSet;

use rustc_hash::FxHashMap;
use saylau_columns::numbering::Numbering;
use saylau_reading::column::Columns;
use saylau_reading::grid::Class;
use saylau_reading::words;
use saylau_tally::count::Account;
use saylau_tally::message::{Message, say};

use super::papers::{Paper, PlaceResult};
use super::wholes;
use crate::Role;
use crate::ask::common::leave_out;
use crate::ask::ledger::Ledger;
use crate::ask::{Answer, Argument};
use crate::check::copies::{self, Report, Suspicion};
use crate::check::law::sum;
use crate::propose::totals::accounts::row_sum;
use crate::propose::totals::reading::TableReading;
use crate::propose::totals::stations::station_in_title;
use crate::request::Request;
use crate::request::choices::DraftKind;
use crate::request::filters::RowFilter;
use crate::state::MAX_TYPED_ROWS;
use crate::state::columns::{column_word, role_of};
use crate::words::wording::{joined, sanitized};
use crate::words::{has, has_digit, place_key};

/// Two stations hardly have identical figures by chance if at least two of the figures are this large.
const MIN_DISTINCTIVE_VOTES: u64 = 50;

/// The higher threshold that replaces [`MIN_DISTINCTIVE_VOTES`] among many stations with only two figures each.
const MIN_DISTINCTIVE_VOTES_OF_TWO: u64 = 300;

/// A missing row is reported only if the candidate would be expected to have this many votes there. Programs that group
/// ballots write no row for zero votes.
const MIN_EXPECTED_VOTES: u64 = 20;

/// A missing row is reported only if at most one place in this many lacks it.
const PLACES_PER_MISSING_ROW: usize = 10;

/// The most stations for which a question suggests options.
const MAX_OFFERED: usize = 12;

/// The most stations that a message names.
const MAX_NAMED: usize = 5;
/// Among more places than this, two may well have the same pair of figures by chance.
const FEW_PLACES: usize = 10;

/// Checks the places of `paper` for duplicates and missing rows.
pub(super) fn check(paper: &Paper, request: &Request, ledger: &mut Ledger) {
    // A plain sum takes the rows as they are, and the engine reports identical protocols itself.
    if request.choices.decides() && !paper.places[0].taken.reading.facts.ballots {
        check_duplicates(paper, request, ledger);
        check_same_votes(paper, ledger);
        check_shared_stations(paper, ledger);
        super::repeats::check(paper, ledger);
        super::labels::check(paper, request, ledger);
        if !ask_about_attributes(paper, request, ledger) {
            wholes::check_largest(paper, request, ledger);
        }
        wholes::check_pages(paper, ledger);
        if request.choices.kind != DraftKind::Custom {
            super::gaps::check_turnouts(paper, request, ledger);
        }
        check_missing_rows(paper, ledger);
    }
}

/// Whether the place's table states a number of ballots, against which the engine checks the votes.
pub(super) fn has_ballots(place: &PlaceResult) -> bool {
    let is_sum = |account| matches!(account, words::Account::Ballots | words::Account::Valid | words::Account::Total);
    let PlaceResult { taken, row, .. } = place;
    let figure = |account| row_sum(taken.table, taken.accounts.get(&account)?, *row);
    // Unless invalid ballots are stated, the engine takes whatever the votes leave for them.
    let leaves_no_room = |ballots: u64| {
        figure(Account::Invalid).is_some() || ballots.saturating_sub(place.ballots()) < MIN_EXPECTED_VOTES
    };
    figure(Account::Valid).is_some()
        || figure(Account::InBoxes).is_some_and(leaves_no_room)
        || place
            .taken
            .reading
            .contests
            .iter()
            .take(1)
            .flat_map(|contest| &contest.accounts)
            .any(|(account, _)| is_sum(*account))
}

/// Asks about places that may be duplicates, having identical figures or trivially different names, if the outcome
/// depends on them.
fn check_duplicates(paper: &Paper, request: &Request, ledger: &mut Ledger) {
    let (mut by_figures, mut by_name) = (FxHashMap::default(), FxHashMap::default());
    let (mut by_title, mut by_turnout) = (FxHashMap::default(), FxHashMap::default());
    by_figures.reserve(paper.places.len());
    by_name.reserve(paper.places.len());
    let mut pairs: Vec<(&PlaceResult, &PlaceResult)> = Vec::new();
    for place in &paper.places {
        let mut figures: Vec<(usize, u64)> = place.figures.iter().map(|figure| (figure.name, figure.votes)).collect();
        figures.sort_unstable();
        let telling = if figures.len() < 3 && paper.places.len() > FEW_PLACES {
            MIN_DISTINCTIVE_VOTES_OF_TWO
        } else {
            MIN_DISTINCTIVE_VOTES
        };
        let is_telling = figures.iter().filter(|(_, votes)| *votes >= telling).count() > 1;
        let station = place.station();
        let name: Vec<String> = station.iter().map(|cell| place_key(cell)).collect();
        let same_name: &PlaceResult = by_name.entry(name).or_insert(place);
        let same_figures: &PlaceResult = by_figures.entry((figures, place.invalid, place.on_list)).or_insert(place);
        let is_file = station.is_empty() && place.figures.len() > 1 && place.votes() >= MIN_DISTINCTIVE_VOTES;
        // A corrected protocol has other votes than the first, in a file of another name.
        let corrected: &PlaceResult = match (is_file.then(|| station_in_title(place.taken, place.row)), place.on_list) {
            (Some(Some(title)), _) => by_title.entry(title).or_insert(place),
            (Some(None), Some(voters)) => by_turnout.entry((voters, place.ballots())).or_insert(place),
            _ => place,
        };
        let first = match () {
            () if !std::ptr::eq(corrected, place) => corrected,
            () if same_name.station() != station => same_name,
            () if is_telling || is_file || (!station.is_empty() && std::ptr::eq(same_name, same_figures)) => {
                same_figures
            }
            () => continue,
        };
        let is_own = station.last().is_some_and(|cell| request.hints.explains(cell));
        pairs.extend((!std::ptr::eq(first, place) && !is_own).then_some((first, place)));
    }
    let Some((first, again)) = pairs.first() else { return };
    // `103` and `0103` in a stated column are one station, whatever depends on it. So are two protocols with the same
    // station and the same voters, and a single station and its total.
    let number = |place: &PlaceResult| place.station().into_iter().map(place_key).collect::<Vec<_>>();
    let is_numbered = |place: &PlaceResult| place.station().pop().is_some_and(has_digit);
    let is_repeated = |(first, again): &(&PlaceResult, &PlaceResult)| {
        (paper.places.len() == 2 && is_numbered(first) != is_numbered(again) && first.votes() == again.votes())
            || (again.on_list.is_some() && again.on_list == first.on_list && are_titled_alike(first, again))
            || (again.taken.open.statement.as_ref().is_some_and(|statement| statement.has(Role::Station))
                && [first, again]
                    .iter()
                    .all(|place| place.station().pop().is_some_and(|own| own.parse::<u64>().is_ok()))
                && first.station() != again.station()
                && number(first) == number(again))
    };
    let decides = paper.depends_on_either(pairs.iter().map(|&(first, again)| [first, again]));
    if !decides && !pairs.iter().any(is_repeated) {
        if are_titled_alike(first, again) {
            ledger.remark(copies::both_counted(&first.called(), &again.called()));
        }
        return;
    }
    let offered: Vec<_> =
        pairs.iter().take(MAX_OFFERED).map(|&(first, again)| [(paper, first), (paper, again)]).collect();
    let why = if decides { Suspicion::Decides } else { Suspicion::SameStation };
    copies::ask(&again.taken.open.called(), &offered, why, ledger);
}

/// Warns of a station that has the votes of another beside voters of its own, as a copied form does.
fn check_same_votes(paper: &Paper, ledger: &mut Ledger) {
    let mut by_votes = FxHashMap::default();
    for place in paper.places.iter().take_while(|_| paper.places.len() <= MAX_TYPED_ROWS) {
        let votes = paper.votes_in(place);
        let is_telling = votes.iter().filter(|votes| **votes > 0).count() > 2
            && votes.iter().filter(|votes| **votes >= MIN_DISTINCTIVE_VOTES).count() > 1;
        let first: &PlaceResult = by_votes.entry(votes).or_insert(place);
        if is_telling && first.on_list != place.on_list {
            return ledger.remark(copies::both_counted(&first.called(), &place.called()));
        }
    }
}

/// Whether the titles of two protocols name one station.
fn are_titled_alike(first: &PlaceResult, again: &PlaceResult) -> bool {
    let title = |place: &PlaceResult| station_in_title(place.taken, place.row);
    again.station().is_empty() && title(again).is_some_and(|own| title(first) == Some(own))
}

impl Report for (&Paper<'_>, &PlaceResult<'_>) {
    fn called(&self) -> String {
        self.1.called()
    }

    fn without_file(&self) -> Option<Answer> {
        let (paper, place) = self;
        let file = &place.taken.open.files[0];
        let is_only_file = || paper.places.iter().all(|other| other.taken.open.files[0].path == file.path);
        match place.taken.table.file_column() {
            _ if !place.station().is_empty() => None,
            Some(names) => Some(leave_out("file", names.text(place.row))),
            None => file.sheet().filter(|_| is_only_file()).map(|sheet| leave_out("sheet", sheet)),
        }
    }

    fn without_rows(&self) -> Option<Argument> {
        skip_option(self.0, self.1)
    }

    fn as_its_own(&self) -> Option<Argument> {
        self.1.station().pop().map(|cell| Argument::same(cell, cell))
    }
}

/// Asks about places that alone have neither voters nor ballots, if they are columns, or rows that a total leaves out: they
/// may hold each candidate's age or rank. Returns whether there are any.
fn ask_about_attributes(paper: &Paper, request: &Request, ledger: &mut Ledger) -> bool {
    let is_bare = |PlaceResult { taken, row, .. }: &&PlaceResult| {
        let is_last = || {
            taken.is_wide() && !taken.accounts.is_empty() && taken.total_rows().last().is_some_and(|total| total < *row)
        };
        (taken.table.turned || is_last())
            && taken.accounts.values().flatten().all(|at| taken.table.columns[*at].text(*row).is_empty())
    };
    let (bare, others): (Vec<_>, Vec<_>) = paper.places.iter().filter(|place| place.votes() > 0).partition(is_bare);
    let numbering = Numbering::of(others.iter().filter_map(|place| place.station().pop()));
    let is_place = |label: &str| {
        numbering.has(label)
            || words::is_way(label)
            || has(label, "way")
            || (!paper.places[0].taken.table.turned && has(label, "remote"))
            || request.hints.explains(label)
    };
    let is_in_total = |PlaceResult { taken, .. }: &PlaceResult| {
        let choices = taken.table.at(&taken.reading.roles.choices);
        let totals: Vec<u64> = taken.total_rows().map(|row| choices.sum_in(row)).collect();
        let votes = sum(paper.votes.iter().copied());
        totals.contains(&votes) || sum(totals) == votes
    };
    let mut has_asked = false;
    for place in bare.iter().filter(|place| bare.len() < others.len() && !is_in_total(place)) {
        let Some((label, skip)) = place.station().pop().filter(|label| !is_place(label)).zip(skip_option(paper, place))
        else {
            continue;
        };
        ledger.ask(
            &paper.file(),
            sanitized(&say!(
                "“{label}” has figures beside the candidates, and none of voters or ballots. Are they votes?"
            )),
            [Answer::new([skip], say!("no, leave it out")), Answer::new([Argument::same(label, label)], say!("yes"))],
        );
        has_asked = true;
    }
    has_asked
}

/// Warns of a station that two tables may both report. They may name it by different columns, so that the count takes
/// it for two.
fn check_shared_stations(paper: &Paper, ledger: &mut Ledger) {
    if paper.places.iter().all(|place| std::ptr::eq(place.taken, paper.places[0].taken)) {
        return;
    }
    let mut shared =
        copies::of_shared_stations(paper.places.iter().filter(|place| !place.taken.lists_motions()), |place| {
            (std::ptr::from_ref(place.taken), place.station().into_iter().map(place_key).collect())
        });
    if let Some([first, again]) = shared.next() {
        ledger.warn(copies::both_counted(&first.called(), &again.called()));
    }
}

/// The `--skip` option that excludes `place` and no other place, if there is one.
pub(super) fn skip_option(paper: &Paper, place: &PlaceResult) -> Option<Argument> {
    let PlaceResult { taken, row, .. } = place;
    let is_own = |at: &&usize| {
        let column = &taken.table.columns[**at];
        let filter = RowFilter::skip("", column.text(*row));
        let rows = (0..taken.table.rows()).filter(|other| filter.fits(column.text(*other)));
        let is_file = taken.table.file_column().is_some_and(|file| file.at == **at);
        let elsewhere = |other: &PlaceResult| {
            !std::ptr::eq(other.taken, *taken) && other.station().iter().any(|cell| filter.fits(cell))
        };
        !is_file
            && rows.into_iter().all(|other| {
                taken
                    .station
                    .iter()
                    .all(|at| taken.table.columns[*at].cells[other] == taken.table.columns[*at].cells[*row])
            })
            && !paper.places.iter().any(elsewhere)
    };
    let at = *taken.station.iter().rfind(is_own)?;
    Some(RowFilter::skip(&column_word(taken.open, at), taken.table.columns[at].text(*row)).option())
}

/// Reports a candidate who has a row in nearly every place but lacks one somewhere. A file truncated at a line end
/// looks like this too.
fn check_missing_rows(paper: &Paper, ledger: &mut Ledger) {
    let places: Vec<&PlaceResult> = paper.places.iter().filter(|place| place.votes() > 0).collect();
    let mut rows = vec![0_usize; paper.names.len()];
    let mut last = vec![usize::MAX; paper.names.len()];
    for (at, figure) in
        places.iter().enumerate().flat_map(|(at, place)| place.figures.iter().map(move |figure| (at, figure)))
    {
        rows[figure.name] += usize::from(std::mem::replace(&mut last[figure.name], at) != at);
    }
    let all = sum(paper.votes.iter().copied());
    let is_usual =
        |name: &usize| (1..=(places.len() / PLACES_PER_MISSING_ROW).max(1)).contains(&(places.len() - rows[*name]));
    let (mut votes, mut missed) = (paper.votes.clone(), Vec::new());
    for name in (0..paper.names.len()).filter(is_usual) {
        let lacks = |place: &&&PlaceResult| {
            place.figures.iter().all(|figure| figure.name != name) && !place.taken.is_wide() && !has_ballots(place)
        };
        for place in places.iter().filter(lacks) {
            // Estimate the missing votes from the candidate's ratio to the others' votes elsewhere.
            let others = all.saturating_sub(paper.votes[name]).saturating_sub(place.votes()).max(1);
            let likely = u128::from(paper.votes[name]) * u128::from(place.votes()) / u128::from(others);
            let likely = u64::try_from(likely).unwrap_or(u64::MAX);
            if likely >= MIN_EXPECTED_VOTES {
                votes[name] = votes[name].saturating_add(likely);
                missed.push((name, *place));
            }
        }
    }
    let Some((_, place)) = missed.first() else { return };
    let named = missed
        .iter()
        .take(MAX_NAMED)
        .map(|(name, place)| say!("“{}” has no row in {}", paper.names[*name], place.called()));
    let rows = sanitized(&joined(named, "; "));
    let (taken, column) = (place.taken, place.taken.reading.roles.votes[0]);
    // A total shows that no row was lost on the way, but not that all were typed.
    let has_total = |place: &PlaceResult| place.taken.reading.classes.iter().any(|(_, class)| *class == Class::Total);
    let is_said =
        role_of(&taken.open.given, column) == Some(Role::Votes) || missed.iter().all(|(_, own)| has_total(own));
    let decides = paper.changes_outcome(&votes, paper.invalid());
    // A single other place does not show who stands everywhere.
    if decides && !is_said && places.len() > 2 {
        let question = say!("{rows}, unlike in the other places, and the outcome may depend on it. Is a row lost?");
        let none = Answer::new(
            [Argument::column("votes", column_word(taken.open, column))],
            say!("no: where a row is lacking, there are no votes"),
        );
        ledger.ask(&taken.open.called(), question, [Answer::advice(say!("If so, add it to the file.")), none]);
    } else if decides || !is_said {
        ledger.warn(say!("{rows}, unlike in the other places; that counts as no votes"));
    }
}

/// The note that names the options which leave out the stations without any figure.
pub(crate) fn without_vote(taken: &TableReading) -> Option<Message> {
    let (table, roles, at) = (taken.table, &taken.reading.roles, *taken.station.last()?);
    taken.reading.missing.1?;
    let (station, votes) = (&table.columns[at], if taken.is_wide() { &roles.choices } else { &roles.votes });
    let mut empty: BTreeSet<&str> =
        (0..table.rows()).map(|row| station.text(row)).filter(|name| !name.is_empty()).collect();
    (0..table.rows()).filter(|row| !table.is_blank(votes, *row)).for_each(|row| _ = empty.remove(station.text(row)));
    let options: Vec<Argument> =
        empty.iter().map(|name| RowFilter::skip(&column_word(taken.open, at), name).option()).collect();
    let is_file = table.file_column().is_some_and(|file| file.at == at);
    ((1..=MAX_OFFERED).contains(&options.len()) && !is_file).then(|| {
        sanitized(&say!("If no vote was held where the figures are missing, add {}", Argument::typed(&options)))
    })
}
