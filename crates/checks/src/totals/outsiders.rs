//! Checks whether a candidate may be a total, or a number of voters or ballots in words that nobody listed, and
//! whether what is taken for the voters may be a list.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::ask::common::{is_not_counted, is_on_the_paper, no_votes};
use saylau_draft::ask::{Answer, Argument, Check, Doubt, Evidence, Ledger, Remark};
use saylau_draft::request::{DraftKind, Request};
use saylau_draft::words::choices::{
    abstains, has_capitals, is_full_name, is_mostly_known, is_personal_name, is_verb_form, names_station, role,
};
use saylau_draft::words::{answer, has, has_any, header_role, is_all, pairs, range, sum};
use saylau_reading::column::Column;
use saylau_reading::words::{self, Word};
use saylau_statement::{Role, documented};
use saylau_tally::count::Account;
use saylau_tally::message::say;

use super::names::exclude_option;
use super::papers::{Paper, PlaceResult};
use super::places::has_ballots;
use crate::names::Names;

/// With more names than this, an odd one is reported only if the outcome depends on it.
const FEW_NAMES: usize = 12;

/// The names that all `papers` have. Only these can be lines of the protocol, whose form is the same everywhere.
pub(super) fn on_every_paper<'p>(papers: &[Paper<'p>]) -> BTreeSet<&'p str> {
    let all = papers.iter().map(|paper| paper.names.iter().copied().collect::<BTreeSet<_>>());
    all.reduce(|shared, own| &shared & &own).unwrap_or_default()
}

/// Warns of a leader who has the figures of a total, or of the voters.
pub(super) fn check_leader(paper: &Paper, everywhere: &BTreeSet<&str>, request: &Request, ledger: &mut Ledger) {
    let leader = (0..paper.names.len()).max_by_key(|name| paper.votes[*name]);
    let has_rivals = paper.votes.iter().filter(|votes| **votes > 0).count() > 2;
    let is_stated = paper.places[0].taken.open.statement.is_some();
    let Some(at) = leader.filter(|at| has_rivals && !request.hints.explains(paper.names[*at])) else {
        return;
    };
    let (name, Some(option)) = (paper.names[at], exclude_option(paper, at)) else { return };
    let is_open = request.choices.decides() && request.hints.candidates.is_none() && role(name).is_none();
    // In a single place that is just half of the votes, and a total would stand last.
    if (is_stated || is_open) && is_sum(paper, at) && (paper.places.len() > 1 || at + 1 == paper.names.len()) {
        let text = say!(
            "“{name}” has as many votes as all others together in every place; if it is their total, {option} leaves it out"
        );
        ledger.suggest(Check::CandidateMayBeTotal, &text, option);
    } else if paper.places.iter().any(|place| place.taken.has_doubtful_leader)
        || (is_open && everywhere.contains(name) && may_be_voters(paper, at, request))
    {
        let text = say!(
            "“{name}” leads by far in every place; if this column counts voters or ballots, {option} leaves it out"
        );
        ledger.warn(Check::CandidateMayBeTotal, Remark::new(&text, [option]));
    }
}

/// Doubts the names that may be lines of the protocol, because of their wording or their position.
pub(super) fn check_lines(paper: &Paper, everywhere: &BTreeSet<&str>, request: &Request, ledger: &mut Ledger) {
    if request.hints.candidates.is_some() || !request.choices.decides() {
        return;
    }
    let names = (!paper.names.iter().all(|name| has_capitals(name))).then(|| paper.to_names());
    let phrases = names.as_ref().map(Names::phrases).unwrap_or_default();
    let is_reconciled = request.choices.has_one_vote() && has_ballots(&paper.places[0]);
    let is_person = |name: &str| {
        let is_abstention = request.choices.answers() && abstains(name);
        !(role(name).is_some() || Word::Rest.is(name) || Word::Unnamed.is(name) || is_abstention)
    };
    let (full, bare): (Vec<&str>, Vec<&str>) =
        paper.names.iter().copied().filter(|name| is_person(name)).partition(|name| is_full_name(name));
    let has_sides = [true, false].map(Some).iter().all(|side| paper.names.iter().any(|name| answer(name) == *side));
    // Among many names, some look odd by chance. The engine checks a stated sum of valid votes.
    let is_telling = paper.names.len() <= FEW_NAMES && !paper.places[0].taken.accounts.contains_key(&Account::Valid);
    for (at, name) in paper.names.iter().copied().enumerate() {
        if !everywhere.contains(name) || !is_person(name) || request.hints.explains(name) || paper.votes[at] == 0 {
            continue;
        }
        // Blank ballots under an unknown word add up as votes do, and the number of tellers hardly shows in the sum.
        let is_odd_word = !paper.law.are_lists
            && full.len() > 1
            && bare == [name]
            && (at + 1 == paper.names.len() || (at == 0 && !is_reconciled));
        let is_apart = stands_apart(paper, at);
        let traits: [fn(&str) -> bool; 3] = [is_full_name, has_capitals, |name| !is_mostly_known(name)];
        let is_at_end = [0, paper.names.len() - 1].contains(&at);
        let is_unlike =
            || (is_apart && is_at_end) || traits.into_iter().any(|is_usual| is_outside(paper, at, is_usual));
        let is_first_and_least = at == 0
            && request.choices.kind != DraftKind::Custom
            && paper.votes.iter().all(|votes| *votes >= paper.votes[at]);
        let has_figures_of_line = || {
            let counts_members = has(name, "members") && may_be_voters(paper, at, request);
            !request.choices.describe_votes() && (counts_members || is_sum(paper, at) || is_lead(paper, at))
        };
        let is_line = is_odd_word && !is_reconciled && (is_apart || is_first_and_least || has_figures_of_line());
        let evidence = Evidence::certain_if(is_line || (is_apart && has_sides && !request.choices.answers()));
        let is_odd = is_odd_word || phrases.contains(&name);
        // Lines such as `Printed` or `Stubs` stand before or after all candidates.
        let is_term = is_at_end && !paper.law.are_lists && (is_verb_form(name) || is_all(name, "stock"));
        let decides = || paper.depends_on(|_, figure| figure.name == at);
        let is_doubted = evidence == Evidence::Certain
            || (is_odd && is_telling)
            || ((is_odd || (!is_reconciled && (is_term || is_unlike()))) && decides());
        if is_doubted && let Some(option) = exclude_option(paper, at) {
            let warning =
                say!("“{name}” is counted as a candidate; if it is a line of the protocol, {} leaves it out", option);
            let ways = [
                no_votes(option.clone()),
                Answer::new([Argument::invalid(name)], say!("a spoilt ballot")),
                Answer::new([Argument::same(name, name)], say!("a candidate or list of this name")),
            ];
            let question = say!("“{name}” is unlike the candidates. What is it?");
            ledger.report(
                &paper.file(),
                Doubt::new(Check::ProtocolLine, evidence, Remark::new(&warning, [option]), question, ways),
            );
        }
    }
}

/// Warns if every candidate is named like a polling station: then the table was read the wrong way round.
pub(super) fn check_stations(paper: &Paper, request: &Request, ledger: &mut Ledger) {
    if let [name, _, ..] = paper.names[..]
        && request.hints.candidates.is_none()
        && paper.names.iter().all(|name| names_station(name))
    {
        ledger.remark(Check::Transposed, say!(
            "the choices, such as “{name}”, are named like stations; name the columns of the candidates and their votes with --column"
        ));
    }
}

/// Asks where yes and no would be elected, by their sums over the people whom they are about.
pub(super) fn check_people_as_places(paper: &Paper, request: &Request, ledger: &mut Ledger) {
    let taken = paper.places[0].taken;
    let (table, choices) = (taken.table, &request.choices);
    let has_people = |column: &&Column| {
        let is_person = |place: &PlaceResult| is_personal_name(column.text(place.row));
        let is_headed = has_any(&column.name, &["candidates", "person"]);
        is_headed && paper.places_of(taken).all(is_person)
    };
    let is_yes = |column: &&Column| answer(&column.name) == Some(true);
    if choices.decides()
        && !choices.answers()
        && !choices.describe_votes()
        && taken.is_wide()
        && let Some(yes) = table.at(&taken.reading.roles.choices).into_iter().find(is_yes)
        && let Some(people) = table.at(&taken.reading.roles.places).into_iter().find(has_people)
    {
        let columns = [("choice", people), ("votes", yes)];
        let unused = (0..table.columns.len()).filter(|at| columns.iter().all(|(_, column)| column.at != *at));
        let unused = Argument::column("none", range(&unused.collect::<Vec<_>>()));
        let options = columns.map(|(role, column)| taken.open.column_option(role, column.at));
        let each = [
            taken.open.column_option("contest", people.at),
            Argument::column("option", range(&taken.reading.roles.choices)),
        ];
        ledger.ask(
            Check::YesAndNo,
            &paper.file(),
            say!("Each row has the votes for and against somebody under “{}”. How are they elected?", people.name),
            [
                Answer::new(options.into_iter().chain([unused]), say!("only “{}” counts", yes.name)),
                Answer::new(each, say!("each by a vote of their own")),
            ],
        );
    }
}

/// Doubts a label that is left out because it speaks of voters, although they are fewer than the votes. A list may be
/// named after its voters, and `Absolute majority` may be a choice in a vote on the rules.
pub(super) fn check_left_out(paper: &Paper, request: &Request, ledger: &mut Ledger) {
    if request.hints.candidates.is_some() || !(paper.law.are_lists || request.choices.rule.is_some()) {
        return;
    }
    let taken = paper.places[0].taken;
    let (table, roles) = (taken.table, &taken.reading.roles);
    let names: BTreeSet<&str> = paper.names.iter().copied().collect();
    let speaks_of_voters = |label: &str| {
        header_role(label) == Some(Role::Account(Account::OnList))
            && words::account(label).is_none()
            && !has_any(label, &["how-many", "of-which", "way", "summary"])
    };
    let may_be_choice =
        |label: &str| !taken.is_wide() && has(label, "lead") && !names.iter().any(|name| is_full_name(name));
    let may_be_name = |label: &str| !names.contains(&label) && (speaks_of_voters(label) || may_be_choice(label));
    // Each label with its figure in the first place, its sum, the option that leaves it out, and its position.
    let mut labels = BTreeMap::<&str, (u64, u64, Argument, usize)>::new();
    let place = &paper.places[0];
    let mut candidates = roles.choices.clone();
    if taken.is_wide() {
        let is_open = |column: &&Column| taken.open.is_unassigned(column.at) && may_be_name(&column.name);
        for column in table.columns.iter().filter(is_open) {
            let own = paper.places_of(taken);
            let all = sum(own.map(|place| column.number(place.row)));
            let unused = taken.open.column_option("none", column.at);
            labels.insert(&column.name, (column.number(place.row), all, unused, column.at));
        }
    } else if let (&[names], &[votes, ..]) = (&table.at(&roles.choices)[..], &table.at(&roles.votes)[..]) {
        candidates = place.figures.iter().map(|one| one.row).collect();
        let beside = candidates.iter().flat_map(|row| [row.saturating_sub(1), row + 1]);
        for row in beside.filter(|row| *row < table.rows() && may_be_name(names.name_of(*row))) {
            let own = (0..table.rows()).filter(|other| names.cells[*other] == names.cells[row]);
            let skip = taken.open.skip_option(names.at, names.text(row));
            labels.insert(names.name_of(row), (votes.number(row), sum(own.map(|row| votes.number(row))), skip, row));
        }
    }
    let fewest_voters = place.votes() / request.choices.votes_each.unwrap_or(1).max(1);
    for (label, (_, all, unused, at)) in
        labels.into_iter().filter(|(_, (first, ..))| (1..fewest_voters).contains(first))
    {
        let is_between = candidates.iter().any(|one| one + 1 == at) && candidates.contains(&(at + 1));
        if speaks_of_voters(label) && (is_between || paper.depends_on_rival(label, all)) {
            ledger.ask(
                Check::NameNotCounted,
                &paper.file(),
                say!("“{label}” stands among the candidates, and speaks of voters. What is it?"),
                [is_on_the_paper(), no_votes(unused)],
            );
        } else {
            ledger.remark(Check::NameNotCounted, is_not_counted(label, None));
        }
    }
}

/// Whether a name may be a word for the voters: no place has more ballots, and it is not written like its rivals, or it
/// stands where a society's own table would have its members.
fn may_be_voters(paper: &Paper, name: usize, request: &Request) -> bool {
    let own = paper.names[name];
    let mut rivals = paper.names.iter().filter(|other| **other != own && role(other).is_none()).peekable();
    let first = &paper.places[0];
    let is_own_table = request.choices.kind == DraftKind::Custom
        && first.taken.is_wide()
        && first.taken.station.iter().all(|at| documented(&first.taken.table.columns[*at].name).is_none());
    let stands_for_members =
        is_own_table && name == 0 && first.on_list.is_none() && paper.names.len() > 2 && paper.places.len() > 1;
    let is_unlike = !is_full_name(own)
        && (has(own, "members")
            || stands_for_members
            || (!paper.law.are_lists && rivals.peek().is_some() && rivals.all(|rival| is_full_name(rival))));
    let holds_the_others = |place: &PlaceResult| {
        let own = votes_of(place, name);
        own >= place.votes() - own && !has_ballots(place)
    };
    is_unlike && paper.places.iter().all(holds_the_others)
}

/// Whether a name has the sum of all others in every place, with or without the invalid ballots.
fn is_sum(paper: &Paper, name: usize) -> bool {
    let own = |place: &PlaceResult| votes_of(place, name);
    [0, 1].into_iter().any(|spoilt| {
        paper.places.iter().all(|place| own(place) == sum([place.votes() - own(place), spoilt * place.invalid]))
    })
}

fn votes_of(place: &PlaceResult, name: usize) -> u64 {
    sum(place.figures.iter().filter(|one| one.name == name).map(|one| one.votes))
}

/// Whether most candidates have a trait, and a name stands before or after all of those. Lists are named in any way.
fn is_outside(paper: &Paper, name: usize, is_usual: fn(&str) -> bool) -> bool {
    let usual: Vec<usize> = (0..paper.names.len()).filter(|at| is_usual(paper.names[*at])).collect();
    !paper.law.are_lists && 2 * usual.len() > paper.names.len() && !(usual[0]..=usual[usual.len() - 1]).contains(&name)
}

/// Whether other rows or columns, such as the invalid ballots, separate a name from an unbroken run of most names.
fn stands_apart(paper: &Paper, name: usize) -> bool {
    let PlaceResult { taken, figures, .. } = &paper.places[0];
    let mut positions: Vec<(usize, bool)> = if taken.is_wide() {
        let columns = taken.table.at(&taken.reading.roles.choices);
        columns.iter().map(|column| (column.at, column.name == paper.names[name])).collect()
    } else {
        figures.iter().map(|one| (one.row, one.name == name)).collect()
    };
    positions.sort_unstable();
    let mut runs = positions.chunk_by(|one, next| one.0 + 1 == next.0);
    positions.iter().any(|(_, is_own)| *is_own)
        && runs.any(|run| 2 * run.len() > positions.len() && run.iter().all(|(_, is_own)| !is_own))
}

/// Whether a name has the difference between the same two others, or between the leaders, in each of at least three places.
fn is_lead(paper: &Paper, name: usize) -> bool {
    let split = |place| {
        let mut others = paper.votes_in(place);
        (others.remove(name), others)
    };
    let mut all: Vec<_> = paper.places.iter().map(split).collect();
    let rivals: Vec<usize> = (0..paper.names.len() - 1).collect();
    let is_between = |all: &[(u64, Vec<u64>)], [one, other]: [&usize; 2]| {
        all.len() > 2 && all.iter().all(|(own, others)| others[*one].abs_diff(others[*other]) == *own)
    };
    pairs(&rivals).any(|pair| is_between(&all, pair)) || {
        for (_, others) in &mut all {
            others.sort_unstable_by_key(|votes| Reverse(*votes));
        }
        pairs(&rivals).take(1).any(|leaders| is_between(&all, leaders))
    }
}
