//! The wide layout: each row is a place, and each choice has a column.

use std::collections::BTreeMap;
use std::collections::BTreeSet;

use saylau_columns::cell::has_only_digits;
use saylau_columns::headers::{self, Says};
use saylau_tally::message::say;

use super::choice_columns::{ContestColumns, Hypothesis, Numbers, hypotheses};
use super::doubts::{ChoiceChecks, are_namesakes, own_words, same_names, shared_words};
use super::evidence::{are_rivals, by_title, is_upper_bound};
use super::headings::{alternating_totals, below_headings, column_totals, column_years, tagged_contests};
use super::together::{candidate_of_several_parties, choices_in_parts, contests_of_parts, joint};
use super::{
    Extracted, Proof, Proposal, Roles, Votes, districts_are_places, has_total_row, is, is_among, positions,
    repeated_reports_question, scan_gaps, similar_turnout, title,
};
use crate::column::{Code, Column, Columns, Figure, Groups, Kind};
use crate::facts::{Fact, Facts, Name, Places};
use crate::grid::Class;
use crate::hints;
use crate::index;
use crate::invariants::{Change, Doubt, Judged, judge};
use crate::parties;
use crate::sums::may_be_total;
use crate::table::{Counts, Table};
use crate::tolerance::{BULK, FEW, HALF, NEARLY_ALL, Ratio, THIRD, THREE_QUARTERS, Tolerance, percent, ratio};
use crate::words::{self, Account, Header, Word};

/// A table with this many rows or more is not a list of referendum questions.
const QUESTIONS_LIMIT: usize = 2000;

/// A voters column is genuine if the smaller columns add up to at least this share of it.
const NEARLY_THE_VOTERS: Ratio = percent(85);

/// Proposes readings of a wide table, with a row per place and a column per choice. If the same words repeat under
/// every heading, there are several contests.
pub fn place_a_row(table: &Table) -> Vec<Proposal<'_>> {
    // `cdu_last` next to `cdu` is the previous election.
    let is_before = |column: &Column| {
        words::now(&column.name).is_some_and(|now| table.columns.iter().any(|other| words::norm(&other.name) == now))
    };
    let figures: Vec<&Column> = table
        .columns
        .iter()
        .filter(|column| {
            (column.kind == Kind::Figure && !is_before(column))
                || (column.kind == Kind::Empty && !column.name.is_empty() && column.header.is_none())
        })
        .collect();
    let mut kinds: Vec<Numbers> = figures
        .iter()
        .map(|column| {
            // A heading "valid votes" over several columns spans the choices and is not an account line.
            let shared = || figures.iter().filter(|other| other.above == column.above).count() > 1;
            let said = || words::header_account(&column.above).filter(|said| *said != Account::Valid || !shared());
            let above = || if table.grouped { None } else { said() };
            match (column.account, column.code(&table.columns)) {
                (Some(account), _) => Numbers::Account(account),
                (None, code @ (Code::Yes | Code::Maybe)) => Numbers::Code(code),
                (None, Code::No) => above().map_or(Numbers::Open, Numbers::Account),
            }
        })
        .collect();
    // A breakdown by sex has both men and women. If only one header matches, it is a name.
    let of_sex = |column: &Column| words::is_of_sex(&column.name);
    if figures.iter().filter(|column| of_sex(column)).count() == 1 {
        for (_, kind) in figures.iter().zip(&mut kinds).filter(|(column, _)| of_sex(column)) {
            *kind = Numbers::Open;
        }
    }
    // Voters are at least as many as any choice's votes. If they are fewer, the header is a name.
    let open = figures.iter().zip(&kinds).filter(|(_, kind)| **kind == Numbers::Open);
    let invalid =
        figures.iter().filter(|column| column.account == Some(Account::Invalid)).map(|column| column.whole()).sum();
    let all = open.clone().map(|(column, _)| column.whole()).sum();
    let others: Vec<&Column> = open.map(|(column, _)| *column).collect();
    let first = others.iter().copied().max_by_key(|column| column.whole());
    let most = |beside: &Column| -> u128 {
        let rows = (0..table.rows()).filter(|row| matches!(beside.figure(*row), Figure::Whole(_)));
        rows.filter_map(|row| Some(u128::from(first?.number(row)))).sum()
    };
    for (column, kind) in figures.iter().zip(&mut kinds) {
        let voters = matches!(kind, Numbers::Account(Account::Electors | Account::Ballots))
            && column.whole() > 0
            && !words::is_away(&column.name);
        let told = table.told.columns.iter().any(|(at, _)| *at == column.at);
        let is_party = || Word::Together.is(&column.name) && !may_be_total(column.whole(), all, invalid);
        if !told
            && column.kind == Kind::Figure
            && ((voters
                && !table.grouped
                && column.whole() < most(column)
                && !is_upper_bound(column, &others, NEARLY_THE_VOTERS))
                || is_party())
        {
            *kind = Numbers::Open;
        }
    }
    let told: Vec<&Column> =
        table.told.columns_with(hints::Is::Option).filter_map(|at| table.columns.get(at)).collect();
    if !told.is_empty() {
        let found = read(table, &figures, &kinds, Hypothesis::single_contest(Proof::Headers, told, true));
        return found.into_iter().map(|one| Proposal { why: None, votes: Votes::Header, ..one }).collect();
    }
    if table.grouped {
        // The votes against all belong to the only contest, even without its heading.
        let headings: BTreeSet<&String> =
            figures.iter().map(|column| &column.above).filter(|own| !own.is_empty()).collect();
        let only = headings.first().copied().filter(|_| headings.len() == 1);
        let heading = |column: &&Column| {
            only.filter(|_| headers::read(&column.name) == Some(Says::AgainstAll)).unwrap_or(&column.above).clone()
        };
        let above: Vec<String> = figures.iter().map(heading).collect();
        return below_headings(table, &figures, &kinds, &above);
    }
    let mut found = Vec::new();
    let apart = column_years(&figures, &kinds).or_else(|| {
        found = hypotheses(table, &figures, &kinds);
        // A column that the user declared to be invalid ballots is never a candidate, however large.
        let is_invalid =
            |column: &&Column| table.told.columns.contains(&(column.at, hints::Is::Account(Account::Invalid)));
        found.retain(|side| !side.groups.iter().flat_map(|group| &group.columns).any(is_invalid));
        if let Some(side) = tagged_contests(&figures, &kinds, &found) {
            found = vec![side];
        }
        let proven = found.iter().any(|side| side.proof == Proof::Sums);
        if proven { None } else { column_totals(&figures, &kinds).or_else(|| alternating_totals(&figures, &kinds)) }
    });
    if let Some(years) = apart {
        let dated: Vec<usize> = (0..figures.len()).filter(|at| !years[*at].is_empty()).collect();
        let of_dated = |at: &usize| (figures[*at], kinds[*at], years[*at].clone());
        let (columns, (kinds, years)): (Vec<_>, (Vec<_>, Vec<_>)) =
            dated.iter().map(of_dated).map(|(column, kind, year)| (column, (kind, year))).unzip();
        return below_headings(table, &columns, &kinds, &years);
    }
    // Among equally good sums, prefer those whose parts are all headed as votes.
    let headed = |side: &Hypothesis| words::header(&shared_words(&side.groups[0].columns)) == Some(Header::Votes);
    if found.iter().any(headed) {
        found.retain(headed);
    }
    if found.is_empty() {
        found.extend(unopposed_candidate(table, &figures, &kinds));
    }
    found.into_iter().filter_map(|side| read(table, &figures, &kinds, side)).collect()
}

/// A column with up to this many votes is too small to be taken for an unopposed candidate.
const FEW_VOTES: u128 = 100;

/// Finds an unopposed candidate: one column that holds all valid votes, or the only numeric column of polling stations
/// under an election title.
fn unopposed_candidate<'t>(table: &Table, figures: &[&'t Column], kinds: &[Numbers]) -> Option<Hypothesis<'t>> {
    let is_open = |(column, kind): &(&&Column, &Numbers)| **kind == Numbers::Open && column.kind == Kind::Figure;
    let open: Vec<&Column> = figures.iter().zip(kinds).filter(is_open).map(|(column, _)| *column).collect();
    // The other columns must be account lines, which are never smaller.
    let (&one, others) = open.split_last()?;
    let is_line = |other: &&Column| (0..table.rows()).all(|row| other.number(row) >= one.number(row));
    if !(others.is_empty() || (others.iter().all(is_line) && words::is_name(&one.name) && one.whole() > FEW_VOTES)) {
        return None;
    }
    let invalid: Vec<&Column> =
        figures.iter().copied().filter(|column| column.account == Some(Account::Invalid)).collect();
    let makes = |column: &Column, more: &[&Column]| {
        (0..table.rows()).all(|row| column.number(row) == one.number(row).saturating_add(more.sum_in(row)))
    };
    let all_valid = figures.iter().zip(kinds).any(|(column, kind)| match kind.account() {
        Some(Account::Valid) => makes(column, &[]),
        Some(Account::Ballots) => !invalid.is_empty() && words::is_name(&one.name) && makes(column, &invalid),
        _ => false,
    });
    let stations = table.has_stations();
    let counted = figures.iter().filter(|column| column.kind == Kind::Figure).count();
    let only = counted == 1 && stations && table.counts == Some(Counts::Votes) && words::is_name(&one.name);
    let groups = vec![ContestColumns { title: String::new(), columns: vec![one] }];
    (all_valid || only).then_some(Hypothesis { proof: Proof::Headers, groups, known: true, spare: None })
}

/// In up to this many rows, a column of counts may be unique by chance and does not identify places.
const SHORT_TABLE: usize = 20;

/// With fewer rows than this, nothing shows whether they are places, and they are assumed to be.
const MIN_ROWS: usize = 4;

/// Two columns cross if more than this share of all combinations of their values occurs.
const CROSSED_SHARE: Ratio = percent(25);

/// Whether each row is a distinct place, identified by a unique column, by the place columns together, or by nested
/// names such as region and town. Two columns that occur in all combinations are places and choices of a long table
/// instead. `first` is the first choice column.
fn rows_are_places(table: &Table, first: &Column, proof: Proof) -> bool {
    let all_rows = table.rows();
    let names = table.columns.iter().filter(|column| {
        column.kind == Kind::Text
            || column.coded()
            || (column.kind == Kind::Figure && column.at < first.at && all_rows > SHORT_TABLE)
    });
    let names: Vec<&Column> = names.collect();
    // Every district may have a row called `Total`.
    let totals = |column: &&Column| {
        let begins: Vec<bool> = column.texts.iter().map(|text| words::begins_total(text)).collect();
        column.totals().zip(&column.cells).filter(|(is, cell)| *is || begins[**cell as usize]).count()
    };
    let totals = names.iter().map(totals).max().unwrap_or(0);
    let rows = all_rows - totals.saturating_sub(1);
    let headed: Vec<&Column> =
        table.columns.iter().filter(|column| is(column, &[Header::Place, Header::Contest])).collect();
    let differs = |count: usize| ratio(count, rows) > NEARLY_ALL;
    let by = |columns: &[&Column]| Groups::by(columns, all_rows).count();
    if rows < MIN_ROWS
        || names.into_iter().any(|column| differs(column.distinct))
        || (!headed.is_empty() && differs(by(&headed) + 1))
        || (table.versions.is_some() && headed.iter().any(|column| Word::Poll.heads(&column.name)))
    {
        return true;
    }
    let cross = |one: &Column, other: &Column| {
        // Dates cross places too: the same places vote again in another year.
        !one.time
            && !other.time
            && (one.kind == Kind::Text || other.kind == Kind::Text)
            && one.distinct.min(other.distinct) > 1
            // Numbered labels such as `ED 71` are not choices.
            && !(one.is_numbered() && other.is_numbered())
            && {
                let has_both = |row: &&u32| [one, other].iter().all(|column| column.name_code(**row as usize) > 0);
let pairs = Groups::by(&[one, other], all_rows).first.iter().filter(has_both).count();
                ratio(pairs, one.distinct * other.distinct) > CROSSED_SHARE && ratio(one.distinct.max(other.distinct), pairs) < THREE_QUARTERS
            }
    };
    let tells = |column: &&Column| {
        column.kind == Kind::Text
            || column.coded()
            || column.header == Some(Header::Place)
            || (column.kind == Kind::Figure
                && column.at < first.at
                && column.account.is_none()
                && ratio(column.distinct, rows) < FEW)
    };
    let all: Vec<&Column> = table.columns.iter().filter(tells).collect();
    if all.is_empty() {
        // The places have no names.
        return true;
    }
    if !differs(by(&all)) {
        // A row with its own valid and invalid ballots is a protocol, even if its station is not named.
        let is_protocol = proof == Proof::Sums && table.has(&[Account::Valid]) && table.has(&[Account::Invalid]);
        return is_protocol && all.iter().all(|column| column.header == Some(Header::Place));
    }
    // Drop columns not needed to identify a row: an attribute such as `rural` crosses everything.
    let mut needed = all;
    for column in table.columns.iter().rev() {
        let others: Vec<&Column> = needed.iter().copied().filter(|other| other.at != column.at).collect();
        if others.len() < needed.len() && differs(by(&others)) {
            needed = others;
        }
    }
    needed.retain(|column| {
        ratio(column.texts.iter().filter(|text| words::is_way(text)).count(), column.distinct) <= HALF
    });
    !needed.iter().enumerate().any(|(at, one)| needed[at + 1..].iter().any(|other| cross(one, other)))
}

/// The most contests that an unlabelled column may distinguish.
const MAX_CONTESTS: usize = 30;

/// In up to this many places, turnouts may be similar by chance.
const FEW_PLACES: usize = 3;

/// Finds a column that separates contests with the same voters, such as for president and for deputies: its values have
/// a similar turnout in each place, which voting methods do not.
fn second_vote_column<'t>(table: &'t Table, choices: &[&Column]) -> Option<&'t Column> {
    let rows = table.rows();
    // `1` and `2` may mean the first and the second vote.
    let numbers = |column: &Column| {
        column.is_round()
            && column.header.is_none()
            && column.account.is_none()
            && !choices.iter().any(|choice| choice.at == column.at)
    };
    let names: Vec<&Column> = table
        .columns
        .iter()
        .filter(|column| column.kind == Kind::Text || column.coded() || is(column, &[Header::Place]) || numbers(column))
        .collect();
    let few = |column: &&&Column| {
        (column.kind == Kind::Text || numbers(column))
            && column.header != Some(Header::Place)
            && !words::is_constituency(&column.name)
            && (2..=MAX_CONTESTS).contains(&column.distinct)
            && !column.by_sex()
    };
    let tells = |column: &&Column| {
        // Ignore equivalent columns: a question may have both a number and a text.
        let own = Groups::by(&[column], rows);
        let others: Vec<&Column> =
            names.iter().copied().filter(|other| !own.determines(other, Tolerance::Exactly)).collect();
        let places = Groups::by(&others, rows);
        let everywhere = ratio(rows, places.count() * column.distinct) > CROSSED_SHARE && places.count() > FEW_PLACES;
        if !everywhere
            || ratio(places.count(), rows) > NEARLY_ALL
            || ratio(places.and(column).count(), rows) <= NEARLY_ALL
        {
            return false;
        }
        let sum = |row| choices.sum_in(row);
        similar_turnout(places.count(), places.of.iter().enumerate().map(|(row, place)| (*place, sum(row))))
    };
    names.iter().filter(few).copied().find(tells)
}

/// Up to this many jumps in turnout between rows do not show that the rows are towns.
const FEW_JUMPS: usize = 30;

/// A column may name the questions if it has at least this many rows per value.
const MIN_PLACES_PER_QUESTION: usize = 3;

/// Asks whether each row of a yes/no table is a separate question or a place, if no header says which.
fn question_per_row_doubt(table: &Table, proposal: &Proposal) -> Option<Doubt> {
    let Proposal { roles, judged, .. } = proposal;
    let columns = table.at(&roles.choices);
    let shared = shared_words(&columns);
    let names: Vec<String> = columns.iter().map(|column| words::norm(&column.name)).collect();
    let beginning = |name: &str| names.iter().map(|other| common_prefix_len(name, other)).min().unwrap_or(0);
    // `Yes` and `No`, or `yes votes` and `no votes`, or `peopleyes` and `peopleno`.
    let is_answer = |name: &&String| {
        words::is_answer(&own_words(name, &shared)) || words::is_answer(name.split_at(beginning(name)).1)
    };
    let said = roles.places.iter().map(|at| &table.columns[*at]);
    let headed = |column: &&Column| column.header.is_some() || Word::Poll.heads(&column.name);
    let (places, others): (Vec<&Column>, Vec<&Column>) = said.partition(headed);
    // If places repeat with a different name each time, the answers are about those names.
    let asked_about = |column: &&Column| column.kind == Kind::Text && ratio(column.distinct, table.rows()) > HALF;
    let again = || ratio(Groups::by(&places, table.rows()).count(), table.rows()) < NEARLY_ALL;
    let open = places.is_empty() || (others.iter().any(asked_about) && again());
    // Separate questions would have no total row.
    let several = (2..QUESTIONS_LIMIT).contains(&judged.facts.places.count())
        && roles.contests.is_empty()
        && !judged.classes.iter().any(|(_, class)| *class == Class::Total);
    // Turnout is steady across questions put to the same voters, but jumps between towns.
    let sum = |row: usize| u128::from(columns.sum_in(row));
    let jumps = (1..table.rows())
        .filter(|&row| ratio(sum(row).min(sum(row - 1)), sum(row).max(sum(row - 1))) < THREE_QUARTERS)
        .count();
    let towns = jumps > FEW_JUMPS
        && ratio(jumps, table.rows()) > HALF
        && table.columns.iter().all(|column| !column.time || column.hours())
        && table.has(&[Account::Invalid]);
    let repeated = others.iter().find(|column| (2..=table.rows() / MIN_PLACES_PER_QUESTION).contains(&column.distinct));
    (open && several && !towns && names.iter().filter(is_answer).count() > 1).then(|| Doubt {
        question: say!("Is every row a question of its own?"),
        answers: [(say!("yes"), Change::PlacesApart(Vec::new())), (say!("no, a place"), Change::None)]
            .into_iter()
            .chain(repeated.map(|column| (say!("no, “{}” names the questions", column.name), Change::by(column))))
            .collect(),
    })
}

/// The length in bytes of the common prefix of two texts.
fn common_prefix_len(one: &str, other: &str) -> usize {
    let alike = one.chars().zip(other.chars()).take_while(|(one, other)| one == other);
    alike.map(|(letter, _)| letter.len_utf8()).sum()
}

/// A district number within a region has fewer digits than this.
const DISTRICT_DIGITS_LIMIT: usize = 4;

/// Finds the place columns and the contest columns of a wide table, in that order.
fn place_and_contest_columns<'t>(
    table: &'t Table,
    groups: &[ContestColumns<'t>],
) -> (Vec<&'t Column>, Vec<&'t Column>) {
    let rows = table.rows();
    let is_choice =
        |column: &Column| groups.iter().flat_map(|group| &group.columns).any(|choice| choice.at == column.at);
    let names = |column: &&Column| {
        let headed = is(column, &[Header::Place, Header::Contest]) || (column.coded() && column.account.is_none());
        !column.time
            && (column.kind == Kind::Text || (column.kind != Kind::Empty && headed))
            && !is_choice(column)
            && !names_choices(column, groups)
    };
    let mut places: Vec<&Column> = table.columns.iter().filter(names).collect();
    if places.is_empty() {
        // Subtotal rows are found only among named places, so use a leading numeric column, whatever its header.
        places.extend(
            table.columns.first().filter(|first| {
                first.kind == Kind::Figure && first.account.is_none() && !first.time && !is_choice(first)
            }),
        );
    }
    let options = &groups[0].columns;
    let votes = || {
        let cells = options.iter().zip(0_u32..);
        cells.flat_map(|(column, choice)| (0..rows).map(move |row| (row, choice, column.number(row))))
    };
    // In a referendum or a presidential election, all districts form one contest.
    let answers = options.iter().all(|column| column.answers || words::is_answer(&column.name));
    let everywhere = answers || parties::are_people(options.iter().map(|column| column.name.as_str()));
    let is_place = |column: &Column| everywhere && words::is_constituency(&column.name);
    let decides = |column: &&Column| {
        table.told.is(column, Header::Contest)
            || (column.header == Some(Header::Contest)
                && !is_place(column)
                && !has_total_row(column)
                && !districts_are_places(column, &mut votes()))
    };
    let mut contests: Vec<&Column> = places.iter().copied().filter(decides).collect();
    let single = |column: &Column| ratio(column.distinct, rows) > NEARLY_ALL;
    // Districts are numbered within regions: if only both columns identify a row, both name the contest.
    if let [district] = contests[..] {
        let apart = |column: &&Column| {
            column.at != district.at
                && !Word::Poll.heads(&column.name)
                && !single(column)
                && ratio(Groups::by(&[*column, district], rows).count(), rows) > NEARLY_ALL
        };
        let numbers = district.texts.iter().all(|text| text.len() < DISTRICT_DIGITS_LIMIT && has_only_digits(text));
        // A district's region comes in an earlier column; later columns may be its stations.
        let labels = district.texts[1..].iter().all(|text| text.contains(char::is_numeric));
        if labels && words::is_constituency(&district.name) && !single(district) {
            contests.extend(places.iter().copied().filter(|column| numbers || column.at < district.at).find(apart));
        }
    }
    // If each row is a subdivision of a district, the district is the contest.
    if places.iter().any(|column| column.header == Some(Header::Contest) && column.distinct > 1 && !single(column)) {
        contests.retain(|column| !single(column) || table.told.is(column, Header::Contest));
    }
    // Different dates are different elections if the same places recur.
    let by_place = Groups::by(&places, rows);
    // Votes of different years are never added up, whatever identifies the rows.
    let again = |column: &&Column| {
        places.is_empty() || Word::Year.heads(&column.name) || !by_place.determines(column, Tolerance::ButForSlips)
    };
    contests.extend(table.columns.iter().filter(|column| column.time && column.distinct > 1).filter(again));
    (places, contests)
}

/// Whether a column's values refer to the choices in the header, as a winner column's do.
fn names_choices(column: &Column, groups: &[ContestColumns]) -> bool {
    let known: BTreeSet<String> =
        groups.iter().flat_map(|group| &group.columns).map(|choice| words::norm(&choice.name)).collect();
    let there = || column.texts.iter().filter(|text| !words::is_nothing(text));
    Word::Winner.heads(&column.name)
        || (column.account == Some(Account::Other) && column.header.is_none())
        || (column.distinct > 1
            && column.distinct <= known.len() + 2
            && ratio(there().filter(|text| known.contains(&words::norm(text))).count(), there().count()) > BULK)
}

/// Extracts the facts of a wide table, with one contest for each column group and each value of the `contests` columns.
fn gather<'t>(
    table: &'t Table,
    groups: &[ContestColumns<'t>],
    places: &[&'t Column],
    contests: &[&Column],
) -> Extracted<'t> {
    let rows = table.rows();
    let (by_place, by_contest) = (Groups::by(places, rows), Groups::by(contests, rows));
    let in_group = |group: &ContestColumns| -> Vec<Name> {
        // Append the group's heading as it is: its meaning was examined earlier.
        let named = |&row: &u32| {
            let said = title(contests, row as usize);
            Name { text: format!("{} {}", said.text, group.title).trim().to_owned(), ..said }
        };
        by_contest.first.iter().map(named).collect()
    };
    let width = index(by_contest.count());
    let (mut choices, mut known) = (Vec::new(), BTreeMap::new());
    let mut columns: Vec<&Column> = Vec::new();
    // For each column, the index of its first contest and of its choice.
    let mut meant: Vec<(u32, u32)> = Vec::new();
    for (group, number) in groups.iter().zip(0_u32..) {
        let mut by_name: BTreeMap<&str, Vec<&Column>> = BTreeMap::new();
        for column in &group.columns {
            let earlier = by_name.entry(&column.name).or_default();
            // Two columns are different choices if their headers differ at all, or if both have votes in one row.
            let again = earlier.iter().any(|other| are_namesakes(column, other));
            earlier.push(column);
            let text = if again { format!("{} ({})", column.name, column.at + 1) } else { column.name.clone() };
            let choice = *known.entry(text.clone()).or_insert_with(|| {
                // Account lines were filtered out earlier, so do not look the header up again.
                choices.push(Name { text, account: None });
                choices.len() - 1
            });
            columns.push(column);
            meant.push((number * width, index(choice)));
        }
    }
    let mut list = Vec::with_capacity(rows * columns.len());
    let (aside, missing) = scan_gaps(table, &columns, |_| true);
    for (row, number) in (0..rows).zip(0_u32..).filter(|(_, row)| !is_among(&aside, *row)) {
        for (column, &(first, choice)) in columns.iter().zip(&meant) {
            if let Figure::Whole(figure) = column.figure(row) {
                let (place, contest) = (by_place.of[row], first + by_contest.of[row]);
                list.push(Fact { row: number, place, contest, choice, part: 0, figure });
            }
        }
    }
    let facts = Facts {
        list,
        places: Places::new(places.to_vec(), &by_place),
        contests: groups.iter().flat_map(in_group).collect(),
        choices,
        parts: vec![String::new()],
        ..Facts::default()
    };
    Extracted { facts, aside, missing }
}

/// With up to this many votes, candidates may never share a place by chance.
const SPARSE_VOTES: u128 = 1000;

/// From this many dates on, the rows may be separate referendums without asking.
const MIN_VOTING_DAYS: usize = 10;

/// Builds the wide reading for one hypothesis about the choice columns, with its evidence and doubts; `None` if the
/// rows are not places.
pub(super) fn read<'t>(
    table: &'t Table,
    figures: &[&'t Column],
    kinds: &[Numbers],
    side: Hypothesis<'t>,
) -> Option<Proposal<'t>> {
    let Hypothesis { proof, groups, known, spare } = side;
    let second_vote_column = if proof == Proof::Sums || groups[0].columns.iter().any(|column| column.answers) {
        second_vote_column(table, &groups[0].columns)
    } else {
        None
    };
    if second_vote_column.is_none() && !table.told.says_votes() && !rows_are_places(table, groups[0].columns[0], proof)
    {
        return None;
    }
    let (mut places, mut contests) = place_and_contest_columns(table, &groups);
    contests.extend(second_vote_column.filter(|column| contests.iter().all(|contest| contest.at != column.at)));
    table.apply_hints(&mut places, &mut contests);
    let mut gathered = gather(table, &groups, &places, &contests);
    gathered.facts.stated = proof == Proof::Sums || table.told.columns_with(hints::Is::Option).next().is_some();
    if gathered.facts.list.is_empty() || gathered.facts.choices.is_empty() {
        return None;
    }
    let columns: Vec<&Column> = groups.iter().flat_map(|group| group.columns.iter().copied()).collect();
    let (first, last) = (&columns[0].name, &columns[columns.len() - 1].name);
    let says = say!("a row is a place, and the {} columns from “{first}” to “{last}” hold the votes", columns.len());
    let roles = Roles {
        choices: positions(&columns),
        votes: Vec::new(),
        places: positions(&places),
        contests: positions(&contests),
        regions: Vec::new(),
    };
    let stations = table.has_stations();
    let shared = shared_words(&columns);
    let headed = words::header(&shared) == Some(Header::Votes)
        || words::header_account(&shared) == Some(Account::Valid)
        || columns.iter().all(|column| words::ends_in_votes(&column.name));
    let account = kinds.iter().filter_map(|kind| kind.account()).any(|account| account < Account::Total);
    let rivals = are_rivals(table, &columns);
    let election = rivals || by_title(table, &columns);
    let votes = match (proof, known) {
        (Proof::Sums, true) => Votes::Sum,
        _ if headed => Votes::Header,
        _ if stations => Votes::Stations,
        _ if account => Votes::Account,
        _ if election => Votes::Election,
        _ => Votes::Unknown,
    };
    let mut proposal = Proposal::new(proof, votes, says, roles, gathered);
    let doubts = [
        joint(&columns, &proposal.judged.facts),
        candidate_of_several_parties(&columns, &proposal.judged.facts),
        choices_in_parts(&proposal.judged).or_else(|| contests_of_parts(&proposal.judged)),
        proposal.judged.never_meet().filter(|_| columns.whole() > SPARSE_VOTES),
    ];
    proposal.judged.doubts.extend(doubts.into_iter().flatten());
    // All places vote on one day, so many dates mean that each row is a question.
    let days = table.columns.iter().find(|column| column.time).map_or(0, |column| column.distinct);
    match question_per_row_doubt(table, &proposal) {
        Some(_) if days >= MIN_VOTING_DAYS && ratio(days, table.rows()) > THIRD => {
            let judged = judge(Change::PlacesApart(Vec::new()).of(&proposal.judged.facts));
            proposal.judged = Judged { classes: proposal.judged.classes, notes: proposal.judged.notes, ..judged };
        }
        doubt => proposal.judged.doubts.extend(doubt),
    }
    // Yes and no columns for the same question show that these are votes.
    let answers = columns
        .iter()
        .filter(|column| column.answers && (!contests.is_empty() || !words::is_answer(&column.name)))
        .count()
        > 1;
    // Parties that recur under several offices also show that these are votes.
    let party =
        |column: &&Column| words::norm(&column.name).rsplit(' ').next().is_some_and(|word| Word::Primary.is(word));
    let answers = answers || (groups.len() > 1 && columns.iter().all(party));
    let said = known || headed || rivals || answers;
    let clear = said || stations || election;
    let doubts = ChoiceChecks { table, figures, kinds, columns: &columns, groups: &groups, clear };
    let left_out = || spare.map(|name| say!("They add up, no header says to what, and “{name}” is left out."));
    proposal.why = repeated_reports_question(&contests)
        .or_else(|| doubts.why(proof))
        .or_else(left_out)
        .or_else(|| same_names(&groups))
        .or_else(|| if said { None } else { doubts.not_competing(proof) });
    proposal.judged.notes.extend(doubts.notes());
    Some(proposal)
}
