//! The layout with one row per ballot: no column holds counts, and the choices repeat.

use std::collections::{BTreeMap, BTreeSet};

use saylau_tally::message::{Message, say};

use super::{Extracted, Proof, Proposal, Roles, Votes, is, positions, title};
use crate::column::{Column, Groups, Kind};
use crate::facts::{Fact, Facts, NAMELESS, Name, Places};
use crate::grid::Class;
use crate::index;
use crate::table::Table;
use crate::tolerance::{ALL_BUT_SLIPS, FEW, HALF, NEARLY_ALL, Ratio, THREE_QUARTERS, percent, ratio};
use crate::words::{self, Account, Header};

/// An account column with more distinct numbers than this holds counts, not labels of ballots.
const MAX_LABEL_VALUES: usize = 20;

/// In up to this many ballots, a text may be unique per row by chance.
const FEW_ROWS: usize = 10;

/// A referendum question has fewer distinct answers than this.
const ANSWERS_LIMIT: usize = 6;

/// With this many columns or more, a table with a question is a survey rather than ballots.
const SURVEY_COLUMNS: usize = 5;

/// A column with up to this many values may hold the choices, however few the rows.
const FEW_CHOICES: usize = 3;

/// Proposes readings in which each row is a ballot and one column holds the choice made.
pub fn ballot_a_row<'t>(table: &'t Table) -> Vec<Proposal<'t>> {
    let rows = table.rows();
    let unknown = |column: &Column| column.header.is_none() && !column.coded();
    // A text column headed `vote` holds the choices, whatever unknown numeric columns there are.
    let votes = table.of_kind(Kind::Text).any(|column| column.header == Some(Header::Votes));
    let counts = |column: &Column| match column.kind {
        Kind::Figure => {
            column.header == Some(Header::Votes)
                || (!votes && unknown(column) && !(column.is_flag() && words::is_way(&column.name)))
                || (column.account.is_some_and(|account| account != Account::Other)
                    && column.distinct > MAX_LABEL_VALUES
                    && !column.coded())
        }
        // Vote counts may be rounded beyond use: `1.3E+03`.
        Kind::Share => column.header == Some(Header::Votes),
        _ => false,
    };
    // Ballots are anonymous: a text column that is unique per row lists people or places.
    let lists = |column: &Column| {
        column.kind == Kind::Text
            && unknown(column)
            && !column.time
            && rows > FEW_ROWS
            && ratio(column.distinct, rows) > NEARLY_ALL
    };
    if table.has_people_side_by_side()
        || table.columns.iter().any(|column| counts(column) || lists(column))
        || table.lists_who_stands()
    {
        return Vec::new();
    }
    let texts: Vec<&'t Column> = table.of_kind(Kind::Text).collect();
    let is_question = |column: &Column| {
        let answers = || {
            let is_answer: Vec<bool> = column.texts.iter().map(|text| words::is_answer(text)).collect();
            column.cells.iter().filter(|cell| is_answer[**cell as usize]).count()
        };
        column.name.ends_with('?') && column.distinct < ANSWERS_LIMIT && ratio(answers(), column.filled) > NEARLY_ALL
    };
    // A question column counts only if it is the only one: several are several contests, and a survey has more columns.
    let only =
        texts.iter().filter(|column| column.header.is_none()).count() == 1 && table.columns.len() < SURVEY_COLUMNS;
    let is_named = |column: &&Column| is(column, &[Header::Choice, Header::Votes]) || (only && is_question(column));
    let named: Vec<&Column> = texts.iter().copied().filter(is_named).collect();
    let repeats = |column: &&Column| {
        !is(column, &[Header::Place, Header::Ballot]) && column.distinct <= (rows / 2).max(FEW_CHOICES)
    };
    let ranks = preference_columns(table, &texts);
    let (proof, chosen) = if let Some(first) = ranks.first() {
        (Proof::Headers, vec![*first])
    } else if named.is_empty() {
        (Proof::Shape, texts.iter().copied().filter(repeats).collect())
    } else {
        (Proof::Headers, named)
    };
    let read = |column: &'t Column| {
        let contests = texts.iter().copied().filter(|other| other.at != column.at && is(other, &[Header::Contest]));
        read_ballots(table, proof, column, &contests.collect::<Vec<_>>(), !ranks.is_empty())
    };
    let mut found: Vec<Proposal> = chosen.into_iter().filter_map(read).collect();
    if let [first, ..] = &ranks[..] {
        for proposal in &mut found {
            proposal.votes = Votes::Ranks;
            proposal
                .judged
                .notes
                .push(say!("the ballots are ranked; only the first preferences count (“{}”)", first.name));
        }
    }
    found
}

/// The number of rows sampled to detect ranked ballots; also the most distinct cells checked for several names.
const SAMPLE_SIZE: usize = 2000;

/// The fewest ballots that show a ranking.
const MIN_RANKED_BALLOTS: usize = 10;

/// A preference column has fewer distinct names than this.
const RANKED_NAMES_LIMIT: usize = 200;

/// Finds the preference columns of ranked ballots: three or more consecutive text columns with the same names, where
/// hardly any row repeats a name. Empty if there are none.
fn preference_columns<'t>(table: &Table, texts: &[&'t Column]) -> Vec<&'t Column> {
    let rows = table.rows().min(SAMPLE_SIZE);
    let names = |column: &Column| -> BTreeSet<String> {
        (0..rows).map(|row| words::key(column.name_of(row))).filter(|name| !name.is_empty()).collect()
    };
    for (at, first) in
        texts.iter().enumerate().filter(|(_, first)| rows >= MIN_RANKED_BALLOTS && first.distinct < RANKED_NAMES_LIMIT)
    {
        let known = names(first);
        let alike = |column: &&&Column| {
            let others = names(column);
            others.len() > 2 && ratio(known.intersection(&others).count(), others.len()) >= THREE_QUARTERS
        };
        let ranks: Vec<&Column> = texts[at..].iter().take_while(alike).copied().collect();
        let once = |row: &usize| {
            let all: Vec<&str> =
                ranks.iter().map(|column| column.name_of(*row)).filter(|name| !name.is_empty()).collect();
            all.iter().collect::<BTreeSet<_>>().len() == all.len()
        };
        if ranks.len() > 2 && ratio((0..rows).filter(once).count(), rows) > ALL_BUT_SLIPS {
            return ranks;
        }
    }
    Vec::new()
}

/// Splits each cell that lists several names (at `|` or `;`), if at least half of them occur in other cells too. Any
/// other cell gives an empty list.
fn split_names(cells: &[Name]) -> Vec<Vec<String>> {
    let parts = |cell: &Name| cell.text.split(['|', ';']).map(|name| name.trim().to_owned()).collect::<Vec<_>>();
    let all: Vec<Vec<String>> = cells.iter().map(parts).collect();
    let elsewhere = |name: &&String| all.iter().flatten().filter(|other| other == name).count() > 1;
    let holds =
        |names: &Vec<String>| names.len() > 1 && ratio(names.iter().filter(elsewhere).count(), names.len()) >= HALF;
    all.iter().map(|names| if all.len() < SAMPLE_SIZE && holds(names) { names.clone() } else { Vec::new() }).collect()
}

/// Up to one ballot in this many may be an overvote; more mean that voters have several votes.
const BALLOTS_PER_OVERVOTE: usize = 10;

/// Handles ballots that name several choices. If they are common, each name counts as a vote and a note is returned; if
/// they are rare, or the ballots are `ranked`, they are invalid overvotes.
fn split_multiple_votes(facts: &mut Facts, ranked: bool) -> Option<Message> {
    let Facts { list, choices, .. } = facts;
    let several = split_names(choices);
    let ballots = list.iter().filter(|fact| !several[fact.choice as usize].is_empty()).count();
    if ranked || ballots <= (list.len() / BALLOTS_PER_OVERVOTE).max(2) {
        for (choice, _) in choices.iter_mut().zip(&several).filter(|(_, names)| !names.is_empty()) {
            choice.account = Some(Account::Invalid);
        }
        return None;
    }
    let mut known: BTreeMap<String, usize> =
        choices.iter().enumerate().rev().map(|(at, choice)| (words::key(&choice.text), at)).collect();
    let mut number = |name: &String| {
        index(*known.entry(words::key(name)).or_insert_with(|| {
            choices.push(Name::new(name));
            choices.len() - 1
        }))
    };
    let each: Vec<BTreeSet<u32>> =
        several.iter().map(|names| names.iter().filter(|name| !name.is_empty()).map(&mut number).collect()).collect();
    let votes = |fact: &Fact| {
        let names = &each[fact.choice as usize];
        let (fact, own) = (*fact, names.is_empty().then_some(fact.choice));
        names.iter().copied().chain(own).map(move |choice| Fact { choice, ..fact })
    };
    *list = list.iter().flat_map(votes).collect();
    Some(say!("{ballots} {ballots|ballot names|ballots name} several choices, and each name counts as a vote"))
}

/// A note if a few ballots duplicate an earlier one's number and every other column, apart from the choice.
fn duplicate_ballots_note(table: &Table, choice: &Column) -> Option<Message> {
    let rows = table.rows();
    table.headed(Header::Ballot).find(|column| column.filled == rows)?;
    let others: Vec<&Column> = table.columns.iter().filter(|column| column.at != choice.at).collect();
    let again = rows - Groups::by(&others, rows).count();
    (again > 0 && ratio(again, rows) <= FEW)
        .then(|| say!("{again} {again|ballot has|ballots have} the number of an earlier one; all are counted"))
}

/// Tells which rows without a choice are ballots: they are numbered like the others. Those at the end may have been
/// numbered in advance, and a column of remarks may say that one was never issued.
fn blank_ballots(table: &Table, choice: &Column) -> impl Fn(usize) -> bool {
    let numbers = table.columns.iter().find(|column| column.numbering || column.header == Some(Header::Ballot));
    let form = move |row: usize| {
        let number = numbers?.text(row);
        number.contains(char::is_numeric).then(|| number.replace(char::is_numeric, ""))
    };
    let last = (0..table.rows()).rfind(|row| choice.name_code(*row) != 0 && form(*row).is_some());
    let has_remarks = table.columns.iter().any(|column| 2 * column.filled < table.rows());
    move |row| !has_remarks && last.is_some_and(|last| row < last && form(row) == form(last))
}

/// With fewer rows per choice than this, a table is a list of names rather than of ballots.
const MIN_BALLOTS_PER_CHOICE: Ratio = percent(150);

fn read_ballots<'t>(
    table: &'t Table,
    proof: Proof,
    column: &'t Column,
    headed: &[&Column],
    ranked: bool,
) -> Option<Proposal<'t>> {
    let rows = table.rows();
    let (contests, choices) = (Groups::by(headed, rows), Groups::by(&[column], rows));
    let mut list = Vec::with_capacity(rows);
    let mut aside = Vec::new();
    let is_blank = blank_ballots(table, column);
    for (row, number) in (0..rows).zip(0_u32..) {
        if column.name_code(row) == 0 && !is_blank(row) {
            aside.push((number, Class::Account));
            continue;
        }
        let (contest, choice) = (contests.of[row], choices.of[row]);
        list.push(Fact { row: number, place: number, contest, choice, part: 0, figure: 1 });
    }
    // Without ballot numbers or yes/no answers, choices must repeat; otherwise this is a list of names.
    let numbered = table.headed(Header::Ballot).next().is_some();
    let answers = column.header == Some(Header::Votes) && (0..rows).all(|row| words::is_answer(column.text(row)));
    let votes = (0..rows).filter(|row| column.name_code(*row) != 0).count();
    if !numbered && !answers && ratio(votes, choices.with(&contests).count()) < MIN_BALLOTS_PER_CHOICE {
        return None;
    }
    let name = |&row: &u32| match column.name_code(row as usize) {
        0 => Name { text: NAMELESS.to_owned(), account: Some(words::Account::Invalid) },
        _ => Name::new(column.name_of(row as usize)),
    };
    let names = choices.first.iter().map(name).collect();
    let mut facts = Facts {
        list,
        places: Places::default(),
        contests: contests.first.iter().map(|&row| title(headed, row as usize)).collect(),
        choices: names,
        parts: vec![String::new()],
        ballots: true,
        stated: false,
        namesakes: false,
    };
    let several = split_multiple_votes(&mut facts, ranked);
    let says = say!("a row is a ballot, and “{}” says what was chosen", column.name);
    let roles = Roles { choices: vec![column.at], contests: positions(headed), ..Roles::default() };
    let mut proposal =
        Proposal::new(proof, Votes::Ballots, says, roles, Extracted { facts, aside, missing: (0, None) });
    proposal.judged.notes.extend(several.into_iter().chain(duplicate_ballots_note(table, column)));
    // Lists of donations or posts name candidates too, but ballots have few other descriptive columns.
    let is_other = |other: &&Column| {
        other.at != column.at
            && matches!(other.kind, Kind::Text | Kind::Share)
            && other.header.is_none()
            && !other.time
            && !other.coded()
    };
    let lists = !numbered
        && !ranked
        && column.header == Some(Header::Choice)
        && table.columns.iter().filter(is_other).count() > 1;
    if proof == Proof::Shape || lists {
        proposal.why = Some(say!("No header says it."));
    }
    Some(proposal)
}
