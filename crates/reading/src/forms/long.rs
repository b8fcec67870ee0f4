//! The long layout: in each row, one column names the choice and another holds its votes.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use rayon::prelude::*;
use saylau_tally::message::{Message, say};

use super::context_columns::ContextColumns;
use super::doubts::{own_words, shared_words};
use super::evidence::counts_many;
use super::names::{handle_stray_numbers, mark_protocol_lines, name_party_votes};
use super::primaries::{Primary, primary};
use super::several::{join, repeats_over_rows, side_by_side};
use super::unheaded::unheaded;
use super::{
    Extracted, Proof, Proposal, Roles, Votes, is, is_among, positions, repeated_reports_question, scan_gaps, title,
};
use crate::column::{Column, Columns, Figure, Groups, Kind};
use crate::facts::{Fact, Facts, Name, Places};
use crate::grid::{Aside, Class};
use crate::hints::Is;
use crate::invariants::{Change, Doubt, Judged};
use crate::table::{Counts, Table, holds_lines};
use crate::tolerance::{FEW, HALF, NEARLY_ALL, Ratio, THIRD, Tolerance, percent, ratio};
use crate::words::{self, Account, Header, Word};
use crate::{index, sums};

/// With this many numeric columns or more, a long table is not searched for sums.
const SUMMED_COLUMNS_LIMIT: usize = 400;

/// From this many numeric columns with distinct names on, they are taken for places rather than measures.
const MIN_PLACE_COLUMNS: usize = 10;

/// The most columns that are proposed as the votes when no header singles one out.
pub(super) const PROPOSED: usize = 5;

/// The number of leading rows tested first in a large table, to avoid a full scan.
const LEADING_ROWS: usize = 100_000;
/// The most candidates plausible in one contest without party lists.
const MAX_CANDIDATES: usize = 60;

/// The columns that identify the choice in a long table.
#[derive(Clone, Default)]
pub struct Choice<'t> {
    /// The columns that name the choice.
    pub named: Vec<&'t Column>,
    /// The columns that name each candidate's party list, in case the votes belong to the list.
    pub lists: Vec<&'t Column>,
}

/// Proposes readings of a long table, in which each row names its choice and the votes are one column or the sum of
/// several.
pub fn figure_a_row<'t>(table: &'t Table, choice: &Choice<'t>, proof: Proof) -> Vec<Proposal<'t>> {
    let reader = LongReader { table, choice, figures: figures(table, &choice.named) };
    let told = table.named(Header::Votes);
    if !told.is_empty() {
        return reader.read(&told, proof, Votes::Header).into_iter().collect();
    }
    let figures = &reader.figures;
    let said = reader.headed_as_votes();
    let one =
        |votes: &'t Column, by: Votes| -> Vec<Proposal> { reader.read(&[votes], proof, by).into_iter().collect() };
    let found = LazyCell::new(|| sums_among(figures));
    let has_total = table.has(&[Account::Total]);
    if let Some(total) = has_total.then(|| total_of(&said, figures, &found)).flatten() {
        return one(total, Votes::Sum);
    }
    if let [votes] = said[..] {
        return if is_protocol(votes, figures) { Vec::new() } else { one(votes, Votes::Header) };
    }
    if !said.is_empty() {
        let sum = found.iter().map(|sum| figures[sum.total]).find(|sum| said.iter().any(|column| column.at == sum.at));
        let plain = || said.iter().copied().find(|column| words::norm(&column.name) == "votes");
        let own = || said.iter().copied().find(|column| is_of(column, &choice.named));
        if let Some(votes) = sum.or_else(own).or_else(plain) {
            return one(votes, Votes::Header);
        }
        let read = |votes: &&'t Column| reader.read(&[votes], proof, Votes::Header);
        let found: Vec<(&Column, Proposal)> =
            said.iter().take(PROPOSED).filter_map(|votes| Some((*votes, read(votes)?))).collect();
        // A first and a second vote, or the votes of two elections, are separate contests.
        let apart = said.len() <= PROPOSED && found.iter().all(|(_, proposal)| side_by_side(proposal, &found[0].1));
        return if apart { join(found).into_iter().collect() } else { found.into_iter().map(|(_, one)| one).collect() };
    }
    // Next to yes and no columns, a party is the one that voted, not a choice.
    if figures.iter().filter(|column| column.answers).count() > 1
        && choice.named.iter().all(|column| column.header != Some(Header::Choice))
    {
        return Vec::new();
    }
    // Not every sum is a choice's total: seats add up too, and so do choices side by side.
    let said_sum = |sum: &&sums::Sum| match figures[sum.total].account {
        _ if sum.parts().all(|part| Word::Elect.is_in(&figures[part].name)) => false,
        Some(Account::Other) => false,
        // Exclude headers that are only numbers, such as share brackets or ages.
        Some(Account::Total) => sum
            .parts()
            .all(|part| figures[part].name.contains(|letter: char| letter.is_alphabetic() || "№#".contains(letter))),
        // No other column names places, so the summed columns are the places.
        None if proof == Proof::Headers
            && sum.total == sum.last + 1
            && sum.last > sum.first + 1
            && table.rows() < MAX_CANDIDATES
            && table.columns.iter().all(|column| {
                (column.kind != Kind::Text && !column.coded()) || is(column, &[Header::Choice, Header::Party])
            }) =>
        {
            true
        }
        _ => sum.parts().all(|part| words::is_way(&figures[part].name)),
    };
    if let Some(sum) = found.iter().find(said_sum) {
        return one(figures[sum.total], Votes::Sum);
    }
    // A breakdown by sex has both men and women. If only one header matches, it is a name.
    let one_sex = figures.len() >= MIN_PLACE_COLUMNS
        && figures.iter().filter(|column| words::is_of_sex(&column.name)).count() == 1;
    let is_open = |column: &&Column| {
        column.account.is_none()
            || (column.account == Some(Account::Part) && words::is_way(&column.name))
            || (one_sex && words::is_of_sex(&column.name))
    };
    let votes: Vec<&Column> = figures.iter().copied().filter(is_open).collect();
    let counts = votes.iter().filter_map(|column| words::count_number(&column.name));
    if votes.len() > 2 && counts.eq(1..=votes.len()) {
        // Later rounds only transfer the same votes.
        let mut first = one(votes[0], Votes::Header);
        for proposal in &mut first {
            let note = say!("“{}” counts, the first preferences. Later counts move these votes on.", votes[0].name);
            proposal.judged.notes.push(note);
        }
        return first;
    }
    if let ([], [voters]) = (&votes[..], &figures[..])
        && matches!(voters.account, Some(Account::Ballots | Account::Electors | Account::Valid | Account::Total))
    {
        // A number of voters that differs from choice to choice is that choice's votes.
        return one(voters, Votes::Header);
    }
    // The only numeric column next to a column of protocol lines holds their figures.
    let of_lines = matches!((&votes[..], &choice.named[..]), ([_], [lines]) if holds_lines(lines));
    // Columns of ones and zeros only flag how a ballot was cast.
    let counts = votes.iter().any(|column| !column.is_flag());
    if of_lines || (counts && votes.iter().all(|column| words::is_way(&column.name))) {
        return reader
            .read(&with_more_ways(&votes, figures).map_or(votes, |total| vec![total]), proof, Votes::Header)
            .into_iter()
            .collect();
    }
    let people = choice.named.iter().any(|column| column.header == Some(Header::Choice));
    if votes.len() > 1 && people && are_numbered_places(&votes) {
        // The columns are places: `Ward 1`, `Ward 2`.
        let beside = |mut proposal: Proposal<'t>| {
            check_total_column(&mut proposal, &votes, figures, &choice.named);
            proposal
        };
        return reader.read(&votes, proof, Votes::Stations).map(beside).into_iter().collect();
    }
    let places = || reader.read(&votes, proof, names_places(table, &votes, &choice.named)?);
    if let Some(proposal) = elections_side_by_side(&reader, &votes, proof).or_else(places) {
        return vec![proposal];
    }
    unheaded(&reader, &votes, proof)
}

/// The sums among these columns; empty if there are too many columns to search.
fn sums_among(figures: &[&Column]) -> Vec<sums::Sum> {
    if (2..SUMMED_COLUMNS_LIMIT).contains(&figures.len()) { sums::of_columns(figures) } else { Vec::new() }
}

/// Finds a total column of which the columns headed as votes (`said`) are less than half, as postal votes are next to
/// those cast at polling stations.
fn total_of<'t>(said: &[&Column], figures: &[&'t Column], sums: &[sums::Sum]) -> Option<&'t Column> {
    let holds = |sum: &&sums::Sum| {
        let total = figures[sum.total];
        total.account == Some(Account::Total)
            && !(said.is_empty() || repeats_over_rows(total))
            && sum.parts().count() > 2
            && said.iter().all(|votes| sum.parts().any(|part| figures[part].at == votes.at))
            && ratio(said.whole(), total.whole()) < HALF
            && sum.parts().all(|part| !matches!(figures[part].account, Some(Account::Electors | Account::Invalid)))
    };
    sums.iter().find(holds).map(|sum| figures[sum.total])
}

/// Finds a per-choice total column that is never less than the sum of the voting-method columns `ways`; it may include
/// methods that have no column.
fn with_more_ways<'t>(ways: &[&Column], figures: &[&'t Column]) -> Option<&'t Column> {
    let made = |row| u128::from(ways.sum_in(row));
    figures.iter().copied().find(|total| {
        total.account == Some(Account::Total)
            && !repeats_over_rows(total)
            && (0..total.cells.len()).all(|row| made(row) <= total.number(row).into())
    })
}

/// Whether each row is a whole station protocol rather than one choice: `votes` are valid votes, and the row has its
/// own invalid ballots or ballots cast.
fn is_protocol(votes: &Column, figures: &[&Column]) -> bool {
    let of_row = |column: &&Column| {
        let rows = column.cells.len();
        let holds_valid = || {
            (0..rows).all(|row| column.number(row) >= votes.number(row)) && ratio(votes.whole(), column.whole()) > HALF
        };
        (column.account == Some(Account::Invalid) || (column.account == Some(Account::Ballots) && holds_valid()))
            && ratio((0..rows).filter(|row| column.number(*row) > 0).count(), rows) > HALF
            && !repeats_over_rows(column)
    };
    votes.account == Some(Account::Valid) && figures.iter().any(of_row)
}

/// Whether the headers share a word for a place, as `Ward 1` and `Ward 2` do. `Pct` counts if its numbers exceed 100.
fn are_numbered_places(votes: &[&Column]) -> bool {
    let shared = shared_words(votes);
    let counts = |column: &&Column| (0..column.cells.len()).any(|row| column.number(row) > 100);
    words::header(&shared) == Some(Header::Place) || (shared == "pct" && votes.iter().any(counts))
}

/// Describes a long reading to the user by its votes, choice and contest columns.
fn sentence(votes: &[&Column], called: &[&Column], contests: &[&Column]) -> Message {
    let (held, whose, offices) = (quoted(votes), quoted(called), quoted(contests));
    if offices.is_empty() {
        say!("a row holds the votes ({held}) of {whose}")
    } else {
        say!("a row holds the votes ({held}) of {whose} for {offices}")
    }
}

/// Compares a total column with the sum of the place columns. A mismatch adds a note to the proposal, or a question if
/// it changes the leader.
fn check_total_column(proposal: &mut Proposal, places: &[&Column], figures: &[&Column], named: &[&Column]) {
    let Some(total) = figures.iter().find(|column| column.account == Some(Account::Total)) else { return };
    let sum = |row: usize| places.sum_in(row);
    let rows = || 0..total.cells.len();
    let Some(row) = rows().find(|&row| total.number(row) != sum(row)) else { return };
    let (place, said, made) = (format!("“{}”", total.name), total.number(row), sum(row));
    let choice = named.iter().map(|column| column.name_of(row)).collect::<Vec<_>>().join(" ");
    let first = |votes: &dyn Fn(usize) -> u64| rows().max_by_key(|&row| votes(row));
    if first(&|row| total.number(row)) == first(&sum) {
        proposal.judged.notes.push(say!("{} says {said} for “{choice}”, and the places make {made}", place));
    } else {
        proposal.why = Some(say!(
            "{} says {said} for “{}”, and the places make {makes}. Are some places sums of others?",
            place,
            choice,
            makes = made
        ));
    }
}

/// If there are many vote columns with distinct proper names, which makes them places, returns the evidence that their
/// figures are votes.
fn names_places(table: &Table, votes: &[&Column], choices: &[&Column]) -> Option<Votes> {
    let shared = shared_words(votes.get(..).filter(|votes| votes.len() >= MIN_PLACE_COLUMNS)?);
    let of_votes =
        words::header(&shared) == Some(Header::Votes) || words::header_account(&shared) == Some(Account::Valid);
    let own: Vec<String> = votes.iter().map(|column| own_words(&column.name, &shared)).collect();
    // Columns for questions or days differ only in their numbers.
    let letters: BTreeSet<String> = own.iter().map(|own| own.replace(char::is_numeric, "")).collect();
    let named = ratio(
        own.iter().filter(|own| !(own.chars().any(char::is_alphabetic) && words::is_name(own))).count(),
        own.len(),
    ) < FEW
        && ratio(letters.len(), own.len()) > THIRD;
    let by = if of_votes { Votes::Header } else { Votes::Election };
    // A row for spoilt ballots shows that this is an election.
    let spoilt = || {
        choices
            .iter()
            .flat_map(|column| &column.texts)
            .any(|text| words::account(text) == Some(Account::Invalid) && !Word::Unclear.is(text))
    };
    ((of_votes || table.counts == Some(Counts::Votes) || spoilt()) && named).then_some(by)
}

/// Proposes one contest per vote column, if the headers name different years or rounds: `votes_2016` and `votes_2020`.
fn elections_side_by_side<'t>(reader: &LongReader<'t, '_>, votes: &[&'t Column], proof: Proof) -> Option<Proposal<'t>> {
    let election = |column: &&Column| {
        let said = format!("{} {}", column.above, column.name);
        words::election_of(&said).map(|election| if column.above.is_empty() { election } else { said })
    };
    let mut elections: Vec<String> = votes.iter().filter_map(election).collect();
    elections.sort();
    elections.dedup();
    let of_votes =
        reader.table.counts == Some(Counts::Votes) || votes.iter().all(|column| words::speaks_of_votes(&column.name));

    if votes.len() < 2 || elections.len() < votes.len() || !of_votes || !counts_many(reader.table, votes) {
        return None;
    }
    let read = |votes: &&'t Column| Some((*votes, reader.read(&[votes], proof, Votes::Header)?));
    let found: Vec<(&Column, Proposal)> = votes.iter().filter_map(read).collect();
    let alike = found.len() == votes.len() && found.iter().all(|(_, proposal)| side_by_side(proposal, &found[0].1));
    if alike { join(found) } else { None }
}

/// Whether a votes header shares a distinctive word with a choice header, as `MPVotes` does with `MPName`.
fn is_of(votes: &Column, choice: &[&Column]) -> bool {
    let said = words::norm(&votes.name);
    let own = |word: &&str| !words::speaks_of_votes(word) && !Word::Kind.has(word);
    said.split(' ')
        .filter(own)
        .any(|word| choice.iter().any(|column| words::norm(&column.name).split(' ').any(|other| other == word)))
}

/// With this many places per row, most have one row, so a constant figure within them shows nothing.
const MOSTLY_SINGLE_ROWS: Ratio = percent(70);

/// The numeric columns that may hold a choice's votes: neither codes nor figures that are constant within a place.
fn figures<'t>(table: &'t Table, choice: &[&Column]) -> Vec<&'t Column> {
    let rows = table.rows();
    let counts = |column: &&Column| {
        column.kind == Kind::Figure
            && !choice.iter().any(|used| used.at == column.at)
            && !column.coded()
            && !is(column, &[Header::Place, Header::Contest, Header::Ballot])
    };
    let figures: Vec<&Column> = table.columns.iter().filter(counts).collect();
    let headed = table.columns.iter().filter(|column| column.time || is(column, &[Header::Place, Header::Contest]));
    let headed: Vec<&Column> = headed.collect();
    // Fast path: if every column varies within places in the first rows, skip the full scan.
    let first = Groups::by(&headed, rows.min(LEADING_ROWS));
    if rows > LEADING_ROWS && !figures.iter().any(|column| first.determines(column, Tolerance::Loosely)) {
        return figures;
    }
    let places = Groups::by(&headed, rows);
    if ratio(places.count(), rows) >= MOSTLY_SINGLE_ROWS || places.count() < 2 {
        return figures;
    }
    // A figure that is equal for all choices of a place describes the place.
    figures.into_iter().filter(|column| !places.determines(column, Tolerance::ButForSlips)).collect()
}

/// Builds readings of a long table whose choice columns are known, by inferring the roles of the other columns.
pub(super) struct LongReader<'t, 'c> {
    pub table: &'t Table,
    pub choice: &'c Choice<'t>,
    pub figures: Vec<&'t Column>,
}

/// Up to this many contests may all have a single choice by chance.
const FEW_CONTESTS: usize = 3;

/// A column names choices only if at least this share of the places has several of its values.
const MIN_CONTESTED_SHARE: Ratio = percent(30);

impl<'t> LongReader<'t, '_> {
    /// Whether several headers name whose votes they hold, as `Labour votes` does, which suggests a wide table.
    fn names_votes(&self) -> bool {
        let own = |column: &&&Column| words::speaks_of_votes(&column.name) && column.header.is_none();
        self.figures.iter().filter(own).count() > 1
    }

    /// The choice columns to use for display names: code columns are dropped if a text column is there, unless the user
    /// named them.
    pub(super) fn called(&self) -> Vec<&'t Column> {
        let text = |column: &&Column| column.kind == Kind::Text && !column.coded();
        let called: Vec<&Column> = self.choice.named.iter().copied().filter(text).collect();
        let told = self.table.told.columns_with(Is::Header(Header::Choice)).next().is_some();
        if called.is_empty() || told { self.choice.named.clone() } else { called }
    }

    /// The columns whose headers say that they hold each choice's votes.
    fn headed_as_votes(&self) -> Vec<&'t Column> {
        let is_votes = |column: &&Column| column.header == Some(Header::Votes);
        let of_choice = |column: &&Column| {
            column.header.is_none()
                && column.account.is_none()
                && words::speaks_of_votes(&column.name)
                && is_of(column, &self.choice.named)
        };
        let own = self.figures.iter().any(of_choice);
        let is_said =
            |column: &&Column| of_choice(column) || (is_votes(column) && (!own || is_of(column, &self.choice.named)));
        let mut said: Vec<&Column> = self.figures.iter().copied().filter(is_said).collect();
        // Fall back on valid votes that differ from choice to choice, and then on the only header that mentions votes.
        if said.is_empty() {
            said.extend(self.figures.iter().copied().filter(|column| column.account == Some(Account::Valid)));
        }
        let speaks = |column: &&Column| column.account.is_none() && words::speaks_of_votes(&column.name);
        if let (true, [votes]) = (said.is_empty(), &self.figures.iter().copied().filter(speaks).collect::<Vec<_>>()[..])
        {
            said.push(votes);
        }
        // A figure repeated for all candidates is a contest total, not a candidate's votes.
        if said.len() > 1 && !said.iter().all(|votes| repeats_over_rows(votes)) {
            said.retain(|votes| !repeats_over_rows(votes));
        }
        // A choice's votes are in every row; a contest total may be in the first row only.
        let full = |column: &Column| ratio(column.filled, self.table.rows()) > NEARLY_ALL;
        if said.iter().any(|column| full(column)) {
            // The other rows of a total column may hold zeros instead of blanks.
            let is_rare = |column: &Column| {
                let rows = self.table.rows();
                ratio(column.filled, rows) <= HALF
                    || (words::has_total(&column.name)
                        && ratio((0..rows).filter(|row| column.number(*row) > 0).count(), rows) < THIRD)
            };
            if !said.iter().all(|column| is_rare(column)) {
                said.retain(|column| !is_rare(column));
            }
        }
        said
    }

    /// Whether to count by party list instead of by candidate: candidates of one list have the same votes in each
    /// place, most votes go to names that are on several lists, or a single contest has too many candidates.
    fn votes_of_lists(&self, votes: &Column, around: &ContextColumns, people: &Groups) -> bool {
        if self.choice.lists.is_empty()
            || self.choice.named.iter().any(|column| self.table.told.is(column, Header::Choice))
        {
            return false;
        }
        let rows = self.table.rows();
        let lists = Groups::by(&self.choice.lists, rows);
        let places = Groups::by(&around.places, rows).with(&Groups::by(&around.contests, rows)).with(&lists);
        let other = places.several(|row| u32::try_from(votes.number(row)).unwrap_or(u32::MAX));
        let several = places.several(|row| people.of[row]);
        let own = several.iter().zip(&other).filter(|(several, other)| **several && **other).count();
        let crowd = around.contests.is_empty() && people.count() > MAX_CANDIDATES;
        // A name such as `Unapportioned` is on every list and is not a person.
        let everywhere = people.several(|row| lists.of[row]);
        let (mut all, mut shared) = (0_u128, 0_u128);
        for row in 0..rows {
            all += u128::from(votes.number(row));
            shared += if everywhere[people.of[row] as usize] { u128::from(votes.number(row)) } else { 0 };
        }
        crowd || ratio(shared, all) > HALF || ratio(own, places.count()) <= FEW
    }

    /// The rows without a choice name that another column labels as an account line, such as `Registered Voters`.
    fn lines(&self, called: &[&Column]) -> BTreeSet<u32> {
        if called.iter().any(|column| column.filled == self.table.rows()) {
            return BTreeSet::new();
        }
        let nameless = |row: usize| called.iter().all(|column| column.name_code(row) == 0);
        let rows: Vec<(u32, usize)> = (0..).zip(0..self.table.rows()).filter(|(_, row)| nameless(*row)).collect();
        let others = self.table.columns.iter().filter(|column| {
            column.kind == Kind::Text && column.header.is_none() && !called.iter().any(|one| one.at == column.at)
        });
        let is_line = |text: &str| words::account(text).is_some_and(|account| account < Account::Other);
        let lines: Vec<(&Column, Vec<bool>)> =
            others.map(|column| (column, column.texts.iter().map(|text| is_line(text)).collect())).collect();
        let says = |row: usize| lines.iter().any(|(column, lines)| lines[column.cells[row] as usize]);
        rows.into_iter().filter(|(_, row)| says(*row)).map(|(at, _)| at).collect()
    }

    /// Whether enough contests of a proposal have more than one choice. Few need to if a header names the contests
    /// (`headed`) or the user named the columns (`told`).
    fn has_rivals(&self, proposal: &Proposal, headed: bool, told: bool) -> bool {
        let sizes = proposal.judged.contests.iter().map(|contest| contest.options.len()).filter(|size| *size > 0);
        let (all, several) = sizes.fold((0, 0), |(all, several), size| (all + 1, several + usize::from(size > 1)));
        let are_alone = several == 0 && all > FEW_CONTESTS && !told && self.names_votes();
        all > 0 && (ratio(several, all) >= FEW || headed) && !are_alone
    }

    /// Builds the reading in which a choice's votes are the sum of the `votes` columns; `None` if too few choices have
    /// an opponent. `by` is the evidence that the figures are votes.
    pub(super) fn read(&self, votes: &[&'t Column], proof: Proof, by: Votes) -> Option<Proposal<'t>> {
        let rows = self.table.rows();
        let mut called = self.called();
        let mut names = Groups::by(&called, rows);
        let mut around = self.context_columns(votes[0], &called, &names);
        if self.votes_of_lists(votes[0], &around, &names) {
            called = self.choice.lists.iter().copied().chain(std::mem::take(&mut around.parties)).collect();
            names = Groups::by(&called, rows);
        }
        let again = self.second_vote_column(votes[0], &around, &names);
        around.contests.extend(again);
        let mut contests = Groups::by(&around.contests, rows);
        let mut apart_by = self.split_by_region(votes[0], &mut contests, &mut around, &names);
        self.more_places(&mut around, votes[0], &contests, &names);
        let apart = || {
            self.split_by_winners(&contests, &names)
                .or_else(|| Some(vec![self.constituency_column(&contests, &around, &names)?]))
        };
        let ((apart, parties), mut places) =
            rayon::join(|| (apart(), Groups::by(&around.parties, rows)), || Groups::by(&around.places, rows));
        for column in apart.into_iter().flatten() {
            contests = contests.and(column);
            around.contests.push(column);
        }
        if self.table.apply_hints(&mut around.places, &mut around.contests) {
            (places, contests) = (Groups::by(&around.places, rows), Groups::by(&around.contests, rows));
            apart_by.clear();
        }
        let mut choices: Vec<Name> = names.first.iter().map(|&row| name_in(&called, row)).collect();
        mark_protocol_lines(&mut choices);
        let numbers = handle_stray_numbers(&called, &names, &mut choices);
        let labels: Vec<String> = parties.first.iter().map(|&row| joined_names(&around.parties, row)).collect();
        let counted = |row: usize| votes.iter().any(|column| column.figure(row) != Figure::Nothing);
        name_party_votes(&mut names, &mut choices, &contests, &parties, &labels, counted);
        // A candidate for an office may be unopposed.
        let told = self.table.told.says_votes() && !self.table.named(Header::Choice).is_empty();
        let headed = told
            || (by == Votes::Header && around.contests.iter().any(|column| column.header == Some(Header::Contest)));
        if !headed && lack_rivals(&places, &contests, &names) {
            return None;
        }
        let mut apart = false;
        if around.parties.iter().any(|column| !self.table.told.names(column)) && self.table.primary != Some(false) {
            match primary(&names, &choices, &contests, &around.contests, &parties, &labels, self.table.primary) {
                Primary::Yes => {
                    contests = contests.with(&parties);
                    around.contests.append(&mut around.parties);
                }
                Primary::Perhaps => apart = true,
                Primary::No => {}
            }
        }
        let parts = if around.parties.is_empty() { Groups::one(rows) } else { parties };
        let has_choice = |row: usize| !choices[names.of[row] as usize].text.is_empty();
        let (mut aside, missing) = scan_gaps(self.table, votes, has_choice);
        aside.extend(numbers.into_iter().map(|row| (row, Class::SetAside(Aside::Number(called[0].at)))));
        aside.extend(self.lines(&called).into_iter().map(|row| (row, Class::Account)));
        aside.sort_by_key(|(row, _)| *row);
        let fact = |row: usize| Fact {
            row: index(row),
            place: places.of[row],
            contest: contests.of[row],
            choice: names.of[row],
            part: parts.of[row],
            figure: votes.sum_in(row),
        };
        let mut list: Vec<Fact> = (0..rows).into_par_iter().map(fact).collect();
        if !aside.is_empty() || votes.iter().any(|column| column.has_gaps()) {
            list.retain(|fact| counted(fact.row as usize) && !is_among(&aside, fact.row));
        }
        let called_in = |row: usize| {
            let own = apart_by.iter().filter(|(_, rows)| rows[row]).map(|(column, _)| *column);
            title(&own.chain(around.contests.iter().copied()).collect::<Vec<_>>(), row)
        };
        let facts = Facts {
            list,
            places: Places::new(around.places.clone(), &places),
            contests: contests.first.iter().map(|&row| called_in(row as usize)).collect(),
            choices,
            parts: parts.first.iter().map(|&row| joined_names(&around.parties, row)).collect(),
            ..Facts::default()
        };
        let says = sentence(votes, &called, &around.contests);
        let roles = Roles {
            choices: positions(&called),
            votes: positions(votes),
            places: positions(&around.places),
            contests: positions(&around.contests),
            regions: apart_by.iter().map(|(column, _)| column.at).collect(),
        };
        let mut proposal = Proposal::new(proof, by, says, roles, Extracted { facts, aside, missing });
        if !self.has_rivals(&proposal, headed, told) {
            return None;
        }
        proposal.why = repeated_reports_question(&around.contests);
        proposal
            .judged
            .doubts
            .splice(0..0, self.stages(|| contests.with(&places).with(&names).with(&parts), &around, votes));
        add_doubts(&mut proposal.judged, &around.contests, apart);
        Some(proposal)
    }
}

/// Whether most places have only one name per contest. Choices compete within a place, so such names only describe it.
fn lack_rivals(places: &Groups, contests: &Groups, names: &Groups) -> bool {
    let rivals = places.with(contests).several(|row| names.of[row]);
    rivals.len() > FEW_CONTESTS
        && ratio(rivals.iter().filter(|several| **several).count(), rivals.len()) < MIN_CONTESTED_SHARE
}

/// Adds the doubts of a long reading: a possible primary (if `apart`), candidates who never meet, and namesakes.
fn add_doubts(judged: &mut Judged, contests: &[&Column], apart: bool) {
    let offices = contests.iter().any(|column| is(column, &[Header::Contest]) && !words::is_constituency(&column.name));
    let primary = apart.then(|| Doubt {
        question: say!("Does each party vote for itself here, as in a primary?"),
        answers: vec![(say!("no"), Change::None), (say!("yes"), Change::Apart)],
    });
    let doubts = [primary, judged.never_meet(), judged.namesakes(offices)];
    judged.doubts.extend(doubts.into_iter().flatten());
}

/// The non-empty names in these columns of a row, joined by spaces.
fn joined_names(columns: &[&Column], row: u32) -> String {
    let cells = columns.iter().map(|column| column.name_of(row as usize)).filter(|cell| !cell.is_empty());
    cells.collect::<Vec<_>>().join(" ")
}

fn quoted(columns: &[&Column]) -> String {
    columns.iter().map(|column| format!("“{}”", column.name)).collect::<Vec<_>>().join(", ")
}

/// The choice name in a row, marked as invalid ballots if the user declared it spoilt.
fn name_in(called: &[&Column], row: u32) -> Name {
    let mut name = Name::new(joined_names(called, row));
    if called.iter().any(|column| column.is_spoilt(row as usize)) {
        name.account = Some(Account::Invalid);
        if name.text.is_empty() {
            crate::facts::NAMELESS.clone_into(&mut name.text);
        }
    }
    name
}
