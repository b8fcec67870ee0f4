//! What a table says: a reading that holds, or one question. There is no third case.

use std::collections::BTreeSet;

use saylau_tally::message::{Message, say};

use crate::column::{Column, Columns, Figure, Groups, Kind};
use crate::facts::Facts;
use crate::files;
use crate::forms::{Choice, Proof, Proposal, Roles, Votes, ballot_a_row, figure_a_row, place_a_row};
use crate::grid::{Aside, Class};
use crate::laws::{Change, Judged, Misfit, judge};
use crate::objections::{cautions, objection};
use crate::table::{Counts, Table};
use crate::told::Is;
use crate::words::{self, Account, Header, Word};
use crate::{rivals, shares};

/// What a table says.
#[derive(Debug)]
pub enum Verdict<'t> {
    /// One reading holds.
    Read(Box<Reading<'t>>),
    /// A person has to say how it is to be read.
    Ask(Question<'t>),
}

/// A table as it is read.
#[derive(Debug)]
pub struct Reading<'t> {
    /// The reading in a sentence.
    pub says: Message,
    /// What makes its figures votes.
    pub votes: Votes,
    /// How well it is proven.
    pub proof: Proof,
    /// Which columns mean what.
    pub roles: Roles,
    /// What the contests come to.
    pub contests: Vec<Contest>,
    /// What was found on the way.
    pub notes: Vec<Message>,
    /// A total of all places that is not their sum.
    pub misfit: Option<Misfit>,
    /// The lines of data that are not counted as such, with what they are.
    pub classes: Vec<(u64, Class)>,
    /// How many cells hold nothing where votes are expected, and the line and column of the first.
    pub missing: (usize, Option<(u64, usize)>),
    /// The figures that count.
    pub facts: Facts<'t>,
}

/// What a contest comes to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contest {
    /// Its number among the contests of the facts.
    pub number: u32,
    /// Its title; empty where the table names none.
    pub title: String,
    /// The choices with their votes: their numbers among those of the facts, their names, their votes.
    pub options: Vec<(u32, String, u64)>,
    /// Ballots that stand for nobody.
    pub accounts: Vec<(Account, u64)>,
}

impl Contest {
    /// A total among its choices and their sum, where these differ and no other ballots explain it.
    pub fn misfit(&self) -> Option<(u64, u64)> {
        let made = self.options.iter().fold(0_u64, |sum, (.., votes)| sum.saturating_add(*votes));
        match self.accounts.iter().filter(|(account, _)| *account != Account::Electors).collect::<Vec<_>>()[..] {
            [&(Account::Total, said)] if said != made && said > 0 && made > 0 => Some((said, made)),
            _ => None,
        }
    }
}

/// What only a person can say.
#[derive(Debug)]
pub struct Question<'t> {
    /// The question, with the reason for it.
    pub text: Message,
    /// The first line that it is about.
    pub line: Option<u64>,
    /// The readings that may be meant, the likeliest first; none where not even that is known.
    pub readings: Vec<Reading<'t>>,
}

/// So many rows are a list of those who stand.
const LISTED: usize = 100;

/// The most readings that a question shows.
const SHOWN: usize = 3;

/// Reads a table, or asks.
pub fn read(table: &Table) -> Verdict<'_> {
    if table.rows() == 0 {
        return ask(table, say!("There are no rows of data."), Vec::new());
    }
    let is_votes = |column: &&Column| column.header == Some(Header::Votes) && column.kind == Kind::Figure;
    let mut votes = table.columns.iter().filter(is_votes).peekable();
    if let Some(first) = votes.peek().copied()
        && votes.all(|column| column.whole() == 0)
    {
        return ask(table, say!("“{}” holds no votes yet.", first.name), Vec::new());
    }
    let found = proposals(table);
    let Some(best) = found.iter().map(|proposal| proposal.proof).max() else {
        return ask(table, open(table), Vec::new());
    };
    let mut rivals: Vec<Proposal> = Vec::new();
    for proposal in found.into_iter().filter(|proposal| proposal.proof == best) {
        if rivals.iter().all(|other| figures(&other.judged) != figures(&proposal.judged)) {
            rivals.push(proposal);
        }
    }
    if rivals.len() > 1 {
        return ask(table, say!("How is this table to be read?"), rivals);
    }
    rivals.pop().map_or_else(|| ask(table, open(table), Vec::new()), |only| examine(table, only))
}

/// The only reading, unless something speaks against it or depends on what a person knows.
fn examine<'t>(table: &'t Table, mut proposal: Proposal<'t>) -> Verdict<'t> {
    proposal.judged.notes.extend(cautions(table, &proposal));
    let more = files::again(table, &proposal.judged.facts).into_iter().chain(rivals::doubts(table, &proposal));
    let mut open = Vec::new();
    for doubt in std::mem::take(&mut proposal.judged.doubts).into_iter().chain(more) {
        let given = |(answer, change): &(Message, Change)| (answer.clone(), judge(change.of(&proposal.judged.facts)));
        let given: Vec<(Message, Judged)> = doubt.answers.iter().map(given).collect();
        if given[1..].iter().any(|(_, other)| differ(&given[0].1, other)) {
            open.push((doubt, given));
        } else {
            proposal.judged.notes.push(say!("{} The result hardly depends on it.", doubt.question));
        }
        if open.len() == SHOWN {
            break;
        }
    }
    let why = why(table, &proposal).or_else(|| objection(table, &proposal));
    let asks = |why: &Message| why.to_string().ends_with('?');
    let whole = whole_alone(table, &proposal);
    let mut open = open.into_iter();
    let Some((doubt, given)) = open.next() else {
        let reading = Reading::new(table, proposal);
        let text = match why {
            None => return Verdict::Read(Box::new(reading)),
            Some(why) if asks(&why) => why,
            Some(why) if table.head.is_empty() || reading.facts.ballots => {
                say!("Is it so that {}? {why}", reading.says)
            }
            Some(why) => say!("Are these votes? {why}"),
        };
        return Verdict::Ask(Question { text, line: None, readings: [reading].into_iter().chain(whole).collect() });
    };
    // Whoever answers one question is told of the others.
    let (asked, said): (Vec<_>, Vec<_>) = why.into_iter().partition(asks);
    let others: Vec<Message> = asked
        .into_iter()
        .chain(open.map(|(doubt, _)| doubt.question))
        .map(|question| say!("still open: {}", question))
        .collect();
    let row = doubt.answers.iter().find_map(|(_, change)| change.row(&proposal.judged.facts));
    let readings = given.into_iter().map(|(answer, mut judged)| {
        judged.notes.extend(others.iter().cloned());
        Reading::of(table, &proposal, judged, answer)
    });
    let text =
        said.into_iter().fold(doubt.question, |question, why| Message::new(&["\u{0} \u{1}"; 3], &[why, question]));
    Verdict::Ask(Question {
        text,
        line: row.map(|row| table.lines[row as usize]),
        readings: readings.chain(whole).collect(),
    })
}

/// Where places may be sums of others, the reading in which the largest is the whole of all.
fn whole_alone<'t>(table: &Table, proposal: &Proposal<'t>) -> Option<Reading<'t>> {
    let Judged { facts, open: Some(_), .. } = &proposal.judged else { return None };
    let mut sizes = vec![0_u128; facts.places.count()];
    for fact in &facts.list {
        sizes[fact.place as usize] += u128::from(fact.figure);
    }
    let (place, size) = (0..).zip(&sizes).max_by_key(|(_, size)| **size)?;
    let answer = say!("only “{}” counts, as the whole of all other places", facts.places.name(place));
    (sizes.len() > 50 && 8 * size > sizes.iter().sum())
        .then(|| Reading::of(table, proposal, judge(Change::OnlyPlace(place).of(facts)), answer))
}

/// Why a person has to be asked about the only reading.
fn why(table: &Table, proposal: &Proposal) -> Option<Message> {
    let judged = &proposal.judged;
    let aside = judged.classes.iter().filter(|(_, class)| matches!(class, Class::SetAside(_)));
    let others = table.others.iter().filter(|(_, class)| matches!(class, Class::SetAside(_)));
    let line = |row: u32| table.lines[row as usize];
    let aside: Vec<(u64, Class)> = aside.map(|(row, class)| (line(*row), *class)).chain(others.copied()).collect();
    if let Some(why) = &proposal.why {
        return Some(why.clone());
    }
    // Choices side by side have no names without one.
    let nameless = proposal.roles.votes.is_empty() && !proposal.judged.facts.ballots;
    if table.head.is_empty() && (proposal.proof == Proof::Shape || nameless) {
        return Some(say!("There is no header that says it."));
    }
    if table.counts == Some(Counts::Seats) {
        return Some(say!("The name of the file speaks of seats."));
    }
    // Where places or years stand side by side, not everybody stands in each.
    if proposal.roles.votes.len() == 1 && 2 * proposal.missing.0 > table.rows() {
        return Some(say!("{} of {} rows hold no number.", proposal.missing.0, table.rows()));
    }
    // Half votes are no slips where there are many.
    let part = |(row, class): &(u32, Class)| match class {
        Class::SetAside(Aside::NoNumber(column)) => {
            table.columns.get(*column).filter(|column| column.is_part(*row as usize)).map(|column| (*row, column))
        }
        _ => None,
    };
    let parts: Vec<(u32, &Column)> = judged.classes.iter().filter_map(part).collect();
    if let Some((row, column)) = parts.first().filter(|_| parts.len() > (table.rows() / 100).max(2)) {
        return Some(say!(
            "{} rows hold no whole numbers, the first in line {}: “{}”.",
            parts.len(),
            table.said(line(*row)),
            column.text(*row as usize)
        ));
    }
    // What is set aside is the exception, unless all of it stands below the data. People side by side have several rows of one line.
    let lines = table.lines.chunk_by(|one, next| one == next).count();
    let last = judged.facts.list.iter().map(|fact| fact.row).max().map_or(0, line);
    let below = aside.iter().all(|(line, _)| *line > last);
    if (aside.len() > (lines / 10).max(2) && !(below && 2 * aside.len() < lines))
        || (lines > 15 && !below && many_votes_aside(table, proposal))
    {
        let (line, class) = aside.iter().min_by_key(|(line, _)| *line)?;
        let line = table.said(*line);
        return Some(say!(
            "{} rows don't fit the others, the first in line {line}: {}.",
            aside.len(),
            because(table, *class)
        ));
    }
    if judged.open.is_some() {
        return judged.open.clone();
    }
    if judged.contests.iter().any(|contest| contest.options.iter().any(|(_, votes)| *votes == u64::MAX)) {
        return Some(say!("Its figures are larger than any number of votes."));
    }
    // So many in one contest, and nobody ahead: something tells contests apart.
    let untitled = table.at(&proposal.roles.contests).iter().all(|column| column.time);
    let crowd = judged.contests.iter().filter(|_| untitled).find(|contest| {
        let all: u128 = contest.options.iter().map(|(_, votes)| u128::from(*votes)).sum();
        let most = contest.options.iter().map(|(_, votes)| *votes).max().unwrap_or(0);

        let one_base =
            || proposal.roles.votes.first().is_some_and(|at| shares::agreement(table, &table.columns[*at]) == 100);
        contest.options.len() > 60
            && if contest.options.len() > 150 { 10 } else { 25 } * u128::from(most) < all
            && !one_base()
    });
    crowd.map(|contest| {
        say!(
            "{} choices stand in one contest, and nobody has a tenth of its votes. There may be several contests here.",
            contest.options.len()
        )
    })
}

/// Whether the rows that are set aside hold more than a tenth of the votes, as a single city may.
fn many_votes_aside(table: &Table, Proposal { judged, roles, .. }: &Proposal) -> bool {
    let votes = table.at(if roles.votes.is_empty() { &roles.choices } else { &roles.votes });
    let aside = judged.classes.iter().filter(|(_, class)| matches!(class, Class::SetAside(Aside::NoNumber(_))));
    let aside: u128 = aside.map(|(row, _)| u128::from(votes.sum_in(*row as usize))).sum();
    aside > 0 && 10 * aside > judged.facts.list.iter().map(|fact| u128::from(fact.figure)).sum()
}

/// Why a line is set aside, in words.
fn because(table: &Table, class: Class) -> Message {
    let name = |column: usize| table.columns.get(column).map_or("", |column| &column.name);
    match class {
        Class::SetAside(Aside::Again) => say!("its place stands above with other figures"),
        Class::SetAside(Aside::Figures) => say!("it has more figures than the header has names"),
        Class::SetAside(Aside::Number(column)) => say!("“{}” holds a number where others hold names", name(column)),
        Class::SetAside(Aside::NoNumber(column)) => say!("“{}” holds no number", name(column)),
        _ => say!("it has another number of cells"),
    }
}

fn ask<'t>(table: &Table, text: Message, proposals: Vec<Proposal<'t>>) -> Verdict<'t> {
    Verdict::Ask(Question {
        text,
        line: None,
        readings: proposals.into_iter().take(SHOWN).map(|one| Reading::new(table, one)).collect(),
    })
}

/// The question where nothing is known: what the columns hold, with an example each.
fn open(table: &Table) -> Message {
    let example = |column: &Column| {
        let cell = (0..table.rows()).map(|row| column.text(row)).find(|cell| !cell.is_empty()).unwrap_or_default();
        cell.chars().take(30).collect::<String>()
    };
    let broken = table.columns.iter().find(|one| one.kind == Kind::Share && one.header == Some(Header::Votes));
    if let Some(column) = broken {
        return say!(
            "“{}” holds no whole numbers: {}. Votes are counted one by one. Which column holds them?",
            column.name,
            example(column)
        );
    }
    let odd = |column: &Column| (0..table.rows()).find(|&row| column.figure(row) == Figure::Odd);
    let mut votes = table.columns.iter().filter(|one| {
        one.header == Some(Header::Votes) && one.texts.iter().any(|text| text.starts_with(char::is_numeric))
    });
    if let Some((column, row)) = votes.find_map(|column| Some((column, odd(column)?))) {
        return say!(
            "“{}” holds “{}” in line {}, which is no number of votes. Correct it and count the file again.",
            column.name,
            column.text(row),
            table.said(table.lines[row])
        );
    }
    let some = table.columns.iter().filter(|column| column.kind != Kind::Empty).take(12);
    let columns = some.map(|column| format!("“{}” ({})", column.name, example(column))).collect::<Vec<_>>().join(", ");
    match table.head_line.map(|line| table.said(line)) {
        Some(line) => say!(
            "Which column names the choices, and which holds their votes? The header is taken to be line {line}. The columns, with an example each: {columns}"
        ),
        None => say!(
            "Which column names the choices, and which holds their votes? There is no header. The columns, with an example each: {columns}"
        ),
    }
}

/// All readings that the forms propose.
fn proposals(table: &Table) -> Vec<Proposal<'_>> {
    if table.told.of(Is::Option).next().is_some() {
        return place_a_row(table);
    }
    let rows = table.rows();
    let headed = |header: Header| -> Vec<&Column> {
        let names = |column: &&Column| {
            // Numbers of lists come again; those that never do count something.
            let numbers = || column.coded() || (words::is_header(&column.name) && 2 * column.distinct <= rows);
            column.kind == Kind::Text || (column.kind == Kind::Figure && numbers())
        };
        table.columns.iter().filter(|column| column.header == Some(header)).filter(names).collect()
    };
    let (mut named, parties, lists) = (headed(Header::Choice), headed(Header::Party), headed(Header::List));
    let unknown = || {
        let named = |column: &&Column| {
            column.header.is_none()
                && column.account.is_none()
                && !column.coded()
                && !column.time
                && !column.holds_links()
        };
        table.columns.iter().filter(|column| column.kind == Kind::Text).filter(named)
    };
    if !named.is_empty() && named.iter().all(|column| column.coded()) {
        // What the codes mean may stand beside them.
        let by_code = Groups::by(&named[..1], rows);
        let coded = named[0];
        let tells = |column: &&Column| 2 * column.distinct > coded.distinct && by_code.tell(column, 101);
        // One number may be that of somebody else elsewhere.
        let beside = |column: &&Column| {
            words::name_one_choice(&column.name, &coded.name) && Groups::by(&[column], rows).tell(coded, 120)
        };
        let said = unknown().find(tells).or_else(|| unknown().find(beside));
        // Numbers say less than parties.
        named = said.or(parties.is_empty().then_some(named[0])).into_iter().collect();
    }
    if let Some(party) = parties.first().filter(|_| named.is_empty()) {
        // A column that tells the rows of a party apart, and each of whose values has one party, names its people.
        let by_party = Groups::by(&[party], rows);
        let finer = unknown().filter(|column| {
            column.distinct > party.distinct
                && Groups::by(&[column], rows).tell(party, 130)
                && !by_party.tell(column, 101)
        });
        let finer: Vec<&Column> = finer.collect();
        if let Some(best) = finer.iter().max_by_key(|column| column.distinct) {
            // Surnames and first names stand beside each other.
            let beside = |column: &&&Column| column.at.abs_diff(best.at) < 2 && 2 * column.distinct > best.distinct;
            named = finer.iter().filter(beside).copied().collect();
        }
    }
    if let [surname] = named[..] {
        // A first name tells few people apart, as the name of a place would tell all.
        let beside = |column: &&Column| {
            column.at.abs_diff(surname.at) == 1
                && Word::Called.is(&column.name)
                && 2 * column.distinct > surname.distinct
                && Groups::by(&[surname], rows).tell(column, 150)
        };
        if let Some(name) = unknown().find(beside) {
            // It may be the full name.
            named.retain(|_| 2 * (0..rows).filter(|row| name.text(*row).contains(surname.text(*row))).count() < rows);
            named.push(name);
        }
        named.sort_by_key(|column| column.at);
    }
    let choice = if !named.is_empty() {
        Choice { named, lists }
    } else if !lists.is_empty() {
        Choice { named: lists, lists: Vec::new() }
    } else {
        Choice { named: parties, lists: Vec::new() }
    };
    let mut found = if choice.named.is_empty() { Vec::new() } else { figure_a_row(table, &choice, Proof::Headers) };
    if found.iter().any(|proposal| proposal.proof == Proof::Headers) {
        return found;
    }
    found.extend(place_a_row(table));
    let figures = || table.columns.iter().filter(|column| column.kind == Kind::Figure && !column.coded());
    let counts = |column: &Column| column.header == Some(Header::Votes) || column.account == Some(Account::Valid);
    let votes = figures().any(counts) || (table.head.is_empty() && figures().count() == 1);
    if votes && !found.iter().any(|proposal| proposal.proof == Proof::Sums) {
        // The votes have a column, so what they are for stands in another.
        let again = |column: &&Column| column.distinct > 1 && 20 * column.distinct < 19 * rows;
        let called = |column: &&Column| Word::Called.is(&column.name);
        let mut texts: Vec<&Column> = unknown().filter(again).collect();
        if texts.is_empty() || unknown().any(|column| called(&column) && !again(&column)) {
            texts = unknown().filter(called).collect();
        }
        if texts.is_empty() {
            texts = unknown().collect();
        }
        let is_votes = |at: &usize| words::is_header(&table.columns[*at].name);
        found.retain(|proposal| !proposal.roles.choices.iter().any(is_votes));
        if !found.iter().any(|proposal| proposal.proof == Proof::Headers) {
            let named = nameless(table, &texts);
            found = if named.is_empty() { found } else { named };
        }
    }
    found.extend(ballot_a_row(table));
    found.retain(|proposal| proposal.judged.contests.iter().any(|contest| !contest.options.is_empty()));
    found
}

/// Readings in which one of these columns, none of them headed so, names the choices. Whose the votes are must be known as well, so each is a question.
fn nameless<'t>(table: &'t Table, texts: &[&'t Column]) -> Vec<Proposal<'t>> {
    let rows = table.rows();
    let groups: Vec<Groups> = texts.iter().map(|column| Groups::by(&[column], rows)).collect();
    let coarser = |at: usize| {
        (0..texts.len()).any(|other| groups[other].tell(texts[at], 110) && !groups[at].tell(texts[other], 110))
    };
    // Nobody but voters says yes and no.
    let answers = |column: &&Column| {
        let said = || column.texts.iter().filter(|text| !words::is_nothing(text));
        // Each place has a row for each answer. A remark is yes more often than no, or less.
        let times = |answer: Word| {
            let is: Vec<bool> = column.texts.iter().map(|text| answer.is(text)).collect();
            column.cells.iter().filter(|cell| is[**cell as usize]).count()
        };
        said().filter(|text| words::is_answer(text)).nth(1).is_some()
            && 10 * times(Word::Yes).abs_diff(times(Word::No)) <= rows
            && said().all(|text| words::is_answer(text) || words::account(text).is_some())
    };
    let finest: Vec<&Column> = match texts.iter().copied().find(answers) {
        Some(column) => vec![column],
        None => (0..texts.len()).filter(|at| !coarser(*at)).map(|at| texts[at]).collect(),
    };
    let mut found = Vec::new();
    let alone = finest.len() == 1;
    let places = table
        .columns
        .iter()
        .any(|column| column.kind == Kind::Text && matches!(column.header, Some(Header::Place | Header::Contest)));
    // A name and its votes, and nothing else: that's who stands.
    let only = table.columns.iter().filter(|column| column.kind != Kind::Share && 2 * column.filled > rows).count()
        == 2
        && rows <= LISTED;
    for column in finest {
        // Names beside those of places are people or parties.
        let clear = alone
            && (((places || only) && Word::Called.is(&column.name))
                || answers(&column)
                || words::names_choice(&column.name));
        for mut proposal in figure_a_row(table, &Choice { named: vec![column], lists: Vec::new() }, Proof::Shape) {
            if !clear {
                proposal.why.get_or_insert_with(|| say!("No header says who the votes are for."));
            }
            found.push(proposal);
        }
    }
    found
}

/// The votes of all contests without their names.
fn figures(judged: &Judged) -> Vec<Vec<u64>> {
    let votes = judged.contests.iter().map(|contest| {
        let mut votes: Vec<u64> = contest.options.iter().map(|(_, votes)| *votes).filter(|votes| *votes > 0).collect();
        votes.sort_unstable();
        votes
    });
    let mut all: Vec<Vec<u64>> = votes.filter(|votes| !votes.is_empty()).collect();
    all.sort();
    all
}

/// Whether two results differ in who leads, or by a hundredth of a contest's votes.
fn differ(one: &Judged, other: &Judged) -> bool {
    /// The contest, who leads in it, and all votes.
    type Result = (String, String, Vec<u64>);
    let contests = |judged: &Judged| -> Vec<Result> {
        let filled = judged.contests.iter().filter(|contest| !contest.options.is_empty());
        let mut all: Vec<_> = filled
            .map(|contest| {
                let leader = contest.options.iter().max_by_key(|(_, votes)| *votes).map_or(0, |(choice, _)| *choice);
                let mut votes: Vec<u64> = contest.options.iter().map(|(_, votes)| *votes).collect();
                votes.sort_unstable_by(|one, other| other.cmp(one));
                votes.resize(votes.len().max(4), 0);
                let name = |names: &[crate::facts::Name], at: u32| words::key(&names[at as usize].text);
                (name(&judged.facts.contests, contest.contest), name(&judged.facts.choices, leader), votes)
            })
            .collect();
        all.sort();
        all
    };
    let (one, other) = (contests(one), contests(other));
    let apart = |(one, other): (&Result, &Result)| {
        let all: u128 = one.2.iter().map(|votes| u128::from(*votes)).sum();
        one.1 != other.1 || one.2.iter().zip(&other.2).any(|(one, other)| 100 * u128::from(one.abs_diff(*other)) > all)
    };
    one.len() != other.len() || one.iter().zip(&other).any(apart)
}

impl<'t> Reading<'t> {
    /// The reading that follows from an answer.
    fn of(table: &Table, proposal: &Proposal<'t>, judged: Judged<'t>, answer: Message) -> Self {
        let classes = proposal.judged.classes.iter().chain(&judged.classes).copied().collect();
        Self::new(
            table,
            Proposal {
                proof: proposal.proof,
                votes: proposal.votes,
                says: answer,
                roles: proposal.roles.clone(),
                judged: Judged { classes, ..judged },
                missing: proposal.missing,
                why: None,
            },
        )
    }

    fn new(table: &Table, proposal: Proposal<'t>) -> Self {
        let Proposal { proof, votes, says, roles, judged, missing, .. } = proposal;
        let facts = judged.facts;
        let contest = |sums: crate::laws::Sums| Contest {
            number: sums.contest,
            title: facts.contests[sums.contest as usize].text.clone(),
            options: sums
                .options
                .into_iter()
                .map(|(choice, votes)| (choice, facts.choices[choice as usize].text.clone(), votes))
                .collect(),
            accounts: sums.accounts,
        };
        let line = |row: u32| table.lines[row as usize];
        let mut classes: Vec<(u64, Class)> =
            judged.classes.into_iter().map(|(row, class)| (line(row), class)).collect();
        classes.sort_by_key(|(line, _)| *line);
        let contests: Vec<Contest> = judged.contests.into_iter().map(contest).collect();
        let misfit = contests
            .iter()
            .find_map(Contest::misfit)
            .map(|(said, made)| say!("a total says {said}, and the choices make {made}"));
        Self {
            says,
            votes,
            proof,
            roles,
            contests,
            misfit: judged.misfit,
            notes: table.notes.iter().cloned().chain(judged.notes).chain(misfit).collect(),
            classes,
            missing: (missing.0, missing.1.map(|(row, column)| (line(row), column))),
            facts,
        }
    }

    /// The first row of each place or contest in which no choice has a figure.
    pub fn unreported(&self, table: &Table) -> Vec<usize> {
        let Roles { choices, votes, contests, .. } = &self.roles;
        if self.missing.0 == 0 {
            return Vec::new();
        }
        // Of several contests some may be held without a poll.
        let places = &self.facts.places.columns;
        let stations = places.iter().filter(|column| self.contests.len() == 1 || Word::Poll.heads(&column.name));
        let station = stations.max_by_key(|column| column.distinct);
        let is_station = |row: &usize| station.is_some_and(|station| station.name_code(*row) > 0);
        let rows = || 0..table.rows();
        if votes.is_empty() {
            return rows().filter(is_station).filter(|row| table.is_blank(choices, *row)).collect();
        }
        let without_votes = |columns: &[&Column]| {
            let groups = Groups::by(columns, table.rows());
            let mut seen = vec![false; groups.count()];
            rows().filter(|row| !table.is_blank(votes, *row)).for_each(|row| seen[groups.of[row] as usize] = true);
            rows().filter(move |row| {
                !table.is_blank(choices, *row) && !std::mem::replace(&mut seen[groups.of[*row] as usize], true)
            })
        };
        let contests = table.at(contests);
        let of_contests =
            without_votes(&contests).filter(|row| contests.iter().any(|column| column.name_code(*row) > 0));
        let found: BTreeSet<usize> = without_votes(places).filter(is_station).chain(of_contests).collect();
        found.into_iter().filter(|row| !Word::Unopposed.is(table.columns[votes[0]].text(*row))).collect()
    }

    /// Who leads in the first contests, in one line.
    pub fn leaders(&self) -> Message {
        let filled = || self.contests.iter().filter(|contest| !contest.options.is_empty());
        let leaders = filled().take(SHOWN).map(|contest| {
            let mut options: Vec<&(u32, String, u64)> = contest.options.iter().collect();
            options.sort_by_key(|(.., votes)| std::cmp::Reverse(*votes));
            let best = options.into_iter().take(2).map(|(_, name, votes)| format!("{name} {votes}"));
            let best = best.collect::<Vec<_>>().join(", ");
            if contest.title.is_empty() { best } else { format!("{}: {best}", contest.title) }
        });
        let text = leaders.collect::<Vec<_>>().join("; ");
        match filled().count().saturating_sub(SHOWN) {
            0 => Message::same(text),
            more => say!("{text}; and {more} more contests"),
        }
    }
}
