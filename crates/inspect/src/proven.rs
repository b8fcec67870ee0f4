//! Tables as their own figures prove them.
//!
//! Rows that seem to be ballots are counted by their headers, too. Where the two don't agree, the one with a proof counts; without a proof a person is asked.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use saylau_columns::column::is_mark;
use saylau_ingest::{Loaded, Options};
use saylau_reading::column::{Column, Groups, Kind};
use saylau_reading::forms::{Proof, Votes};
use saylau_reading::grid::Class;
use saylau_reading::told::Told;
use saylau_reading::words::{Header, Word};
use saylau_reading::{Grid, Question, Reading, Table, Verdict, read, words};
use saylau_sheets::opening::Wanted;
use saylau_tally::finding::{Code, SetAside};
use saylau_tally::mapping::Layout;
use saylau_tally::message::{Message, ToMessage, say};
use saylau_tally::text::{Language, is_control};

use crate::draft::{Assumed, Described, DraftChoices, DraftError};
use crate::roles::ByFigures;
use crate::settle::Proven;
use crate::sheets::Parts;
use crate::table::wanted;
use crate::tally::{Tally, TallyError};
use crate::whole::{Whole, table_of, tables_of};
use crate::{FileRead, InspectOptions, Inspected};

/// Counts a long table whose rows name their choice and its votes in columns headed so: then its headers say nothing more, and it isn't read by them.
pub(crate) fn headed(paths: &[PathBuf], look: &InspectOptions, options: &Options, drafted: bool) -> Option<Tally> {
    let (whole, tables) = tables_of(paths, look, &Told::default(), options)?;
    let [table] = &tables[..] else { return None };
    let Verdict::Read(reading) = read(table) else { return None };
    if reading.votes != Votes::Header || reading.roles.votes.is_empty() {
        return None;
    }
    whole.no_file_twice(table, &reading).ok()?;
    Some(counted(&whole, table, &reading, drafted))
}

/// What a table comes to, and how it is drafted if it is to be.
fn counted(whole: &Whole, table: &Table, reading: &Reading, drafted: bool) -> Tally {
    let proven = || Proven {
        by_figures: Some(ByFigures::of(table, reading)),
        described: Described::of(table, reading),
        misfits: reading.misfit.iter().cloned().collect(),
        constituencies: reading
            .roles
            .contests
            .iter()
            .filter(|at| {
                reading.contests.len() > 1 && !table.turned && words::is_constituency(&table.columns[**at].name)
            })
            .map(|at| at + 1)
            .collect(),
        signatures: signatures(table),
        districts: districts(table, reading),
        no_votes: no_votes(table, reading),
        notes: reading.notes.iter().map(plain).collect(),
        lumped: lumped(reading).as_ref().map(plain),
    };
    let mut tally = Tally { proven: drafted.then(proven), ..whole.tally(table, reading) };
    tally.draft.assumed.extend(districts(table, reading).filter(|_| !drafted));
    tally
}

/// Whether each district elects its own is a matter of law, so a person is told where they are added up. Seats beside the votes make districts of any places.
fn districts(table: &Table, Reading { roles, classes, facts, .. }: &Reading) -> Option<Assumed> {
    if !table.told.columns.is_empty() || table.turned || classes.iter().any(|(_, class)| *class == Class::Total) {
        return None;
    }
    let places = || table.at(&roles.places).into_iter().filter(|column| column.distinct > 1);
    let has_seats = |column: &Column| {
        column.kind == Kind::Figure && words::is_seats(&words::norm(&column.name)) && column.whole() > 0
    };
    let with_seats = || {
        places().max_by_key(|column| column.distinct).filter(|column| {
            !roles.votes.is_empty() && column.distinct == facts.places.count() && table.columns.iter().any(has_seats)
        })
    };
    let name = &places()
        .find(|column| roles.contests.is_empty() && column.header == Some(Header::Contest))
        .or_else(with_seats)?
        .name;
    let option = match &table.at(&roles.contests)[..] {
        [] => format!("constituency={name}"),
        contests => contests.iter().fold("contest=".to_owned(), |all, column| all + &column.name + ",") + name,
    };
    Some(plain(&say!("all districts are added up; for a result in each, add --column \"{option}\"")).into())
}

/// Holds what the headers of files say against what their figures prove. They may say that rows are `ballots`, and an election may be `drafted` by it.
pub(crate) fn weigh(
    paths: &[PathBuf],
    look: &InspectOptions,
    (choices, told): (&DraftChoices, &Told),
    options: &Options,
    (ballots, drafted): (bool, bool),
    by_headers: Result<Tally, TallyError>,
) -> Result<Tally, TallyError> {
    let Some((whole, tables)) = tables_of(paths, look, told, options) else { return by_headers };
    match &tables[..] {
        [table] => weigh_table(&whole, table, choices, (ballots, drafted), by_headers),
        tables if choices.contest.is_none() && choices.reading.is_none() => weigh_tables(&whole, tables, by_headers),
        _ => by_headers,
    }
}

/// The same for files with different columns, whose votes are not added to each other.
fn weigh_tables(whole: &Whole, tables: &[Table], by_headers: Result<Tally, TallyError>) -> Result<Tally, TallyError> {
    if by_headers.is_ok() {
        return by_headers;
    }
    let mut parts = Parts::default();
    let mut asked = None;
    for table in tables {
        let label = whole.called(table);
        match read(table) {
            Verdict::Read(mut reading) => {
                whole.no_file_twice(table, &reading)?;
                parts.add(&label, whole, table, &mut reading, || {
                    say!("“{label}” has the votes of another file and is not counted again")
                });
            }
            Verdict::Ask(question) if question.readings.is_empty() => {
                let why = question.text;
                parts.left.push(say!("“{label}” is not counted: {why}"));
            }
            Verdict::Ask(question) => drop(asked.get_or_insert_with(|| unclear(&label, table, &question))),
        }
    }
    let counted = parts.tally();
    match (asked, counted) {
        (Some(question), _) => Err(question.into()),
        (None, Some(counted)) => Ok(counted),
        (None, None) => by_headers,
    }
}

/// The same for a single table.
fn weigh_table(
    whole: &Whole,
    table: &Table,
    choices: &DraftChoices,
    (ballots, drafted): (bool, bool),
    by_headers: Result<Tally, TallyError>,
) -> Result<Tally, TallyError> {
    let name = whole.called(table);
    let counted = |reading: &Reading| Ok(counted(whole, table, reading, drafted));
    let verdict = match &choices.contest {
        None => read(table),
        Some(wanted) => match of_contest(read(table), wanted) {
            Ok(verdict) => verdict,
            Err(error) => return by_headers.or(Err(error.into())),
        },
    };
    let first = verdict.first();
    if let Some(reading) = first {
        whole.no_file_twice(table, reading)?;
    }
    if let Some(question) =
        first.filter(|_| choices.columns.is_empty()).and_then(|reading| weights(&name, table, reading))
    {
        return Err(question.into());
    }
    if let Some(wanted) = choices.reading {
        let mut readings = match verdict {
            Verdict::Read(reading) => vec![*reading],
            Verdict::Ask(question) => question.readings,
        };
        if wanted == 0 || wanted > readings.len() {
            return Err(DraftError::NoReading(wanted).into());
        }
        let mut reading = readings.swap_remove(wanted - 1);
        // Whoever chose it need not check it.
        reading.says = Message::default();
        return counted(&reading);
    }
    let crosses = table.columns.iter().filter(|column| has_crosses(table, column)).count();
    let has_numbers = table.columns.iter().any(|column| column.header == Some(Header::Ballot));
    let numbered = has_numbers || (crosses > 1 && crosses + 4 > table.columns.len());
    // So is the column called that holds what each ballot says; candidates stand in it only in other lists.
    let chosen = table.columns.iter().any(|column| words::key(&column.name) == "choice");
    // Whoever says where the votes are isn't asked.
    let described = choices.describe_votes();
    let misread = |Tally { loaded, .. }: &Tally| {
        (ballots && !described && has_column_of_contests(loaded, table))
            || first.is_some_and(|reading| loses_names(loaded, reading))
    };
    let by_headers = by_headers.and_then(|tally| {
        if misread(&tally) { Err(DraftError::NothingToCount.into()) } else { each_contest_once(&name, tally) }
    });
    match (by_headers, verdict) {
        (Ok(tally), verdict) if described && (of_ballots(&tally.loaded) || matches!(verdict, Verdict::Ask(_))) => {
            Ok(tally)
        }
        (Err(_), Verdict::Ask(mut question)) if described && !question.readings.is_empty() => {
            let mut tally = counted(&question.readings.swap_remove(0))?;
            tally.draft.assumed.insert(0, plain(&question.text).into());
            Ok(tally)
        }
        // Ballots may be written in ways that only their own reader knows. Votes that are counted already are no ballots.
        (Ok(tally), Verdict::Read(reading)) if ballots && !counts(&reading) => Ok(tally),
        (Ok(tally), Verdict::Ask(question))
            if (ballots || ((numbered || chosen) && of_ballots(&tally.loaded)))
                && !question.readings.iter().any(counts)
                && (chosen || !are_no_ballots(table, &tally.loaded)) =>
        {
            Ok(tally)
        }
        (Ok(_), Verdict::Read(reading)) if !reading.roles.votes.is_empty() => counted(&reading),
        (Ok(tally), Verdict::Read(reading)) if are_marks(&tally.loaded, &reading, has_numbers) => Ok(tally),
        (Ok(tally), Verdict::Read(reading)) if loses_nothing(&tally.loaded, &reading) => Ok(tally),
        // A list of ballots without their votes is known by its columns.
        (Err(error @ TallyError::Draft(DraftError::NoVotes(_))), _) => Err(error),
        (_, Verdict::Read(reading)) => counted(&reading),
        (Ok(_) | Err(TallyError::Draft(DraftError::NoBallots)), Verdict::Ask(question)) => {
            Err(unclear(&name, table, &question).into())
        }
        (Err(error), Verdict::Ask(question)) => {
            let headed = table.columns.iter().any(|column| column.header == Some(Header::Votes));
            // Protocols whose votes are yet to come can be drafted.
            let awaited = drafted
                && table.columns.iter().filter(|column| column.kind == Kind::Empty && !column.name.is_empty()).count()
                    > 1;
            let figures = table
                .columns
                .iter()
                .any(|column| (drafted || column.account.is_none()) && column.header.is_none() && column.whole() > 0);
            let says_less = figures
                && !awaited
                && choices.columns.is_empty()
                && matches!(error, TallyError::Draft(DraftError::NothingToCount));
            if question.readings.is_empty() && !headed && !says_less {
                Err(error)
            } else {
                Err(unclear(&name, table, &question).into())
            }
        }
    }
}

/// Whether a count by headers has all that a reading has.
fn loses_nothing(loaded: &Loaded, reading: &Reading) -> bool {
    // A ballot that lists several names has as many votes; one that is lost has none.
    let votes = |contests: &mut dyn Iterator<Item = u64>| contests.map(u128::from).sum::<u128>();
    let said = votes(&mut sums(loaded).iter().flatten().map(|(_, votes)| *votes));
    let read = votes(&mut reading.contests.iter().flat_map(|one| &one.options).map(|(.., votes)| *votes));
    // A row that neither counts has to be told.
    let untold =
        loaded.set_aside.is_empty() && reading.classes.iter().any(|(_, class)| matches!(class, Class::SetAside(_)));
    (reading.votes == Votes::Ballots && said > read)
        || ballots_come_again(loaded)
        || same_names(loaded, reading)
        || (agree(loaded, reading) && !untold)
}

/// Whether headers made a contest of the column that names the contests: who is chosen in one column says what stands in another.
fn has_column_of_contests(loaded: &Loaded, table: &Table) -> bool {
    let titles: Vec<&str> = loaded.election.contests.iter().map(|one| one.title.get(Language::English)).collect();
    let is_contest =
        |column: &&Column| column.distinct > 1 && column.filled == table.rows() && titles.contains(&&*column.name);
    let [one, other] = table.columns.iter().filter(is_contest).collect::<Vec<_>>()[..] else { return false };
    let pairs = Groups::by(&[one, other], table.rows()).count();
    one.distinct != other.distinct && pairs == one.distinct.max(other.distinct) && 2 * pairs < table.rows()
}

/// Whether headers made one choice, or a spoilt ballot, of a cell that names several who are voted for.
fn loses_names(loaded: &Loaded, Reading { facts, .. }: &Reading) -> bool {
    let has_several = |options: &Vec<(&str, u64)>| options.iter().any(|(name, _)| name.contains(';'));
    facts.ballots && (of_ballots(loaded) || sums(loaded).iter().any(has_several)) && facts.several_a_row()
}

/// Whether a column holds nothing but crosses. Ones and zeros may say anything, except at polling stations.
fn has_crosses(table: &Table, column: &Column) -> bool {
    let marks =
        || column.texts[1..].iter().all(|text| is_mark(text)) && (column.kind == Kind::Text || table.has_stations());
    column.texts.len() > 1 && (column.kind == Kind::Empty || marks())
}

/// Ballots are counted in the contest that they name, letter by letter.
fn each_contest_once(file: &str, tally: Tally) -> Result<Tally, TallyError> {
    let mut known = BTreeMap::new();
    let mut titles = tally.loaded.election.contests.iter().map(|contest| contest.title.get(Language::English));
    let again =
        titles.find_map(|title| Some((known.insert(words::key(title), title).filter(|other| *other != title)?, title)));
    let Some((one, other)) = again.filter(|_| of_ballots(&tally.loaded)) else { return Ok(tally) };
    let question = plain(&say!(
        "Are “{one}” and “{other}” one contest? If so, spell them alike; if not, give them different names."
    ));
    Err(DraftError::Unclear { file: file.to_owned(), question, readings: Message::default() }.into())
}

/// Shareholders and owners may have as many votes as stand beside their ballots.
fn weights(file: &str, table: &Table, reading: &Reading) -> Option<DraftError> {
    let is_weight = |column: &&Column| {
        column.kind != Kind::Text
            && column.distinct > 1
            && (Word::Weight.heads(&column.name)
                || (column.header.is_none() && !column.coded() && words::ends_in_votes(&column.name)))
    };
    let column = table.columns.iter().find(is_weight).filter(|_| reading.facts.ballots)?;
    let (choice, at) = (reading.roles.choices[0] + 1, column.at + 1);
    Some(DraftError::Unclear {
        file: file.to_owned(),
        question: plain(&say!("Are the ballots weighted by “{}”?", column.name)),
        readings: say!(
            "\n  --column choice={choice} --column votes={at}    yes; weights must be whole numbers\n  --column choice={choice} --column none={at}     no, each is one vote"
        ),
    })
}

/// Several who are counted together would be taken for one by a rule.
fn lumped(reading: &Reading) -> Option<Message> {
    let (_, name, _) = reading.contests.iter().find_map(|contest| {
        let most = contest.options.iter().map(|(.., votes)| *votes).max()?;
        contest.options.iter().find(|(_, name, votes)| *votes > most / 20 && Word::Rest.is(name))
    })?;
    Some(say!("“{name}” is treated as one candidate or list, and can win seats"))
}

/// What is said of one contest. Where there is none of this name, the error names those there are.
fn of_contest<'t>(verdict: Verdict<'t>, name: &str) -> Result<Verdict<'t>, DraftError> {
    let wanted = words::key(name);
    let mut titles: Vec<String> = Vec::new();
    let mut picked = |mut reading: Reading<'t>| {
        titles.extend(reading.contests.iter().map(|contest| contest.title.clone()).filter(|title| !title.is_empty()));
        reading.contests.retain(|contest| words::key(&contest.title) == wanted);
        (!reading.contests.is_empty()).then_some(reading)
    };
    let picked = match verdict {
        Verdict::Read(reading) => picked(*reading).map(|reading| Verdict::Read(Box::new(reading))),
        Verdict::Ask(Question { text, line, readings }) => {
            let readings: Vec<Reading> = readings.into_iter().filter_map(picked).collect();
            (!readings.is_empty()).then_some(Verdict::Ask(Question { text, line, readings }))
        }
    };
    picked.ok_or_else(|| {
        titles.dedup();
        match titles.join(", ") {
            none if none.is_empty() => DraftError::UnnamedContest(name.to_owned()),
            contests => DraftError::NoContest { given: name.to_owned(), contests },
        }
    })
}

/// Whether a column is headed as votes or proven to hold them, or columns side by side make stated sums.
fn counts(reading: &Reading) -> bool {
    match reading.votes {
        Votes::Header | Votes::Sum | Votes::Stations => !reading.roles.votes.is_empty() || reading.proof == Proof::Sums,
        Votes::Account | Votes::Election => reading.proof == Proof::Sums,
        Votes::Ranks => true,
        Votes::Ballots | Votes::Unknown => false,
    }
}

/// Whether the figures side by side are marks: the ballots are `numbered`, or few rows have several.
fn are_marks(loaded: &Loaded, Reading { facts, .. }: &Reading, numbered: bool) -> bool {
    let rows = || facts.list.chunk_by(|one, next| one.row == next.row);
    let several = || rows().filter(|row| row.iter().filter(|fact| fact.figure > 0).count() > 1).count();
    of_ballots(loaded)
        && !facts.ballots
        && sums(loaded).concat().len() >= facts.choices.iter().filter(|choice| !words::is_way(&choice.text)).count()
        && facts.list.iter().all(|fact| fact.figure < 2)
        && (numbered || 3 * several() < rows().count())
}

/// Whether something speaks against rows as ballots, though their headers say that they are.
fn are_no_ballots(table: &Table, loaded: &Loaded) -> bool {
    lists_people(table)
        || lists_places(table)
        || table.lists_who_stands()
        || measures(table)
        || has_protocols(table)
        || are_blank(loaded)
}

/// Whether most rows have a percentage or a measurement, as no ballot has.
fn measures(table: &Table) -> bool {
    let in_percent = |column: &Column| column.name.contains('%') || column.texts.iter().any(|text| text.ends_with('%'));
    let most = |column: &Column| column.kind == Kind::Share && 2 * column.filled > table.rows();
    let shares = || table.columns.iter().filter(|column| most(column));
    shares().any(|column| in_percent(column) || (column.distinct > 20 && !Word::Weight.heads(&column.name)))
        || shares().count() > 2
}

/// Whether most rows would be ballots without a vote in the first contest: then their marks say something else.
fn are_blank(loaded: &Loaded) -> bool {
    let rows: u64 = loaded.sources.iter().map(|source| source.rows_counted).sum();
    let votes = |options: &Vec<(&str, u64)>| options.iter().map(|(_, votes)| u128::from(*votes)).sum::<u128>();
    rows > 50 && sums(loaded).first().is_some_and(|options| 4 * votes(options) < rows.into())
}

/// Whether cells name the valid votes, as those of a protocol do and no ballot does.
fn has_protocols(table: &Table) -> bool {
    let is_valid = |text: &str| text.contains(' ') && words::account(text) == Some(words::Account::Valid);
    table.columns.iter().any(|column| column.texts.iter().any(|text| is_valid(text)))
}

/// Whether most rows name somebody else who may be voted for.
fn lists_people(table: &Table) -> bool {
    let people = |column: &Column| matches!(column.header, Some(Header::Choice | Header::Party));
    table.columns.iter().any(|column| {
        people(column)
            && (10 * column.distinct > 9 * table.rows()
                || (column.distinct > 200 && 3 * column.distinct > table.rows()))
    })
}

/// Whether most rows name another place, and none a voter.
fn lists_places(table: &Table) -> bool {
    let places = |column: &Column| {
        matches!(column.header, Some(Header::Place | Header::Contest)) && 5 * column.distinct > 4 * table.rows()
    };
    let voters = |column: &Column| {
        matches!(column.header, Some(Header::Choice | Header::Ballot | Header::Votes)) || Word::Called.is(&column.name)
    };
    table.rows() > 20 && table.columns.iter().any(places) && !table.columns.iter().any(voters)
}

/// The question with its readings, and how each of them is chosen.
fn unclear(file: &str, table: &Table, question: &Question) -> DraftError {
    let file = match question.line.filter(|_| !table.turned).map(|line| table.place(line)) {
        Some((at, line)) if table.files.len() > 1 => format!("{}:{line}", table.files[at].name),
        Some((_, line)) => format!("{file}:{line}"),
        None => file.to_owned(),
    };
    let mut readings = Message::default();
    for (number, reading) in (1_u32..).zip(&question.readings) {
        let values = [readings, number.to_message(), plain(&reading.says), plain(&reading.leaders())];
        readings = Message::new(&["\u{0}\n  --reading \u{1}    \u{2}: \u{3}"; 3], &values);
    }
    if question.readings.is_empty() {
        readings = say!("\n  --column choice=… --column votes=…    the columns, by header or position");
    }
    DraftError::Unclear { file, question: plain(&question.text), readings }
}

/// A message whose names, which come from a file, cannot steer a terminal.
pub(crate) fn plain(message: &Message) -> Message {
    let texts = Language::ALL.map(|language| message.get(language).replace(is_control, "\u{fffd}"));
    Message::new(&texts.each_ref().map(String::as_str), &[])
}

/// What the figures of files prove of their columns, or most likely mean. Of a pipe only the `beginning` is there.
pub(crate) fn by_figures(files: &[FileRead], beginning: Option<&str>, look: &InspectOptions) -> Option<ByFigures> {
    let table = match beginning {
        Some(text) => Table::of(Grid::read(text.as_bytes(), look.delimiter).ok()?, ""),
        None if files.iter().all(|file| Path::new(&file.path).is_file()) => {
            table_of(files, &wanted("", look).ok()?, &Told::default())?
        }
        None => return None,
    };
    match read(&table) {
        Verdict::Read(reading) => Some(ByFigures::of(&table, &reading)),
        Verdict::Ask(question) => {
            question.readings.iter().find(|reading| counts(reading)).map(|reading| ByFigures::of(&table, reading))
        }
    }
}

/// The description of files whose rows name a choice and hold its votes.
pub(crate) fn described(
    group: &Inspected,
    wanted: &Wanted,
    told: &Told,
    choices: &DraftChoices,
) -> Result<Described, DraftError> {
    let table = table_of(&group.files, wanted, told).ok_or(DraftError::NothingToCount)?;
    let verdict = match &choices.contest {
        Some(name) => of_contest(read(&table), name)?,
        None => read(&table),
    };
    let reading = match &verdict {
        Verdict::Read(reading) => reading,
        Verdict::Ask(question) => {
            let meant = choices.reading.or(choices.describe_votes().then_some(1));
            meant
                .and_then(|meant| question.readings.get(meant.checked_sub(1)?))
                .ok_or_else(|| unclear(&table.files[0].name, &table, question))?
        }
    };
    Described::of(&table, reading).and_then(|described| described.fitted(choices)).ok_or(DraftError::NothingToCount)
}

/// The lines of a single file that are signatures below its figures.
fn signatures(table: &Table) -> BTreeSet<u64> {
    table
        .others
        .iter()
        .filter(|(_, class)| *class == Class::Signature && table.files.len() == 1)
        .map(|(line, _)| *line)
        .collect()
}

/// The positions of the columns beside choices side by side that hold no votes: their headers say so, or the choices make the stated sum without them.
pub(crate) fn no_votes(table: &Table, reading: &Reading) -> Vec<usize> {
    let is_wide = reading.roles.votes.is_empty() && !reading.facts.ballots && !table.turned;
    let others = table
        .columns
        .iter()
        .filter(|column| is_wide && column.kind == Kind::Figure && !reading.roles.choices.contains(&column.at));
    others
        .filter(|column| reading.votes == Votes::Sum || column.account.is_some())
        .map(|column| column.at + 1)
        .collect()
}

/// The votes of each contest of a count, without their names.
pub(crate) fn figures_of(loaded: &Loaded) -> Vec<Vec<u64>> {
    figures(sums(loaded).into_iter().map(|options| options.into_iter().map(|(_, votes)| votes).collect()))
}

/// Whether the same names have votes in both.
pub(crate) fn same_choices(one: &Loaded, other: &Loaded) -> bool {
    let names = |loaded| -> BTreeSet<String> {
        let with_votes = sums(loaded).into_iter().flatten().filter(|(_, votes)| *votes > 0);
        with_votes.map(|(name, _)| words::key(name)).collect()
    };
    names(one) == names(other)
}

/// Whether rows were read as ballots.
fn of_ballots(loaded: &Loaded) -> bool {
    !loaded.mappings.is_empty()
        && loaded.mappings.iter().all(|mapping| matches!(mapping.layout, Layout::Choice | Layout::Marks))
}

/// Whether ballots are left out only because their number has come before.
fn ballots_come_again(loaded: &Loaded) -> bool {
    let again = |aside: &SetAside| aside.code == Code::BallotRepeated;
    of_ballots(loaded) && !loaded.set_aside.is_empty() && loaded.set_aside.iter().all(again)
}

/// Whether headers give the same choices, and lose no ballot to a name that is only written in another way.
fn same_names(loaded: &Loaded, reading: &Reading) -> bool {
    let known: BTreeSet<&str> = sums(loaded).into_iter().flatten().map(|(name, _)| name).collect();
    let names: BTreeSet<String> = known.iter().map(|name| words::key(name)).collect();
    let mut options = reading.contests.iter().flat_map(|contest| &contest.options);
    let mut spoilt =
        reading.facts.choices.iter().filter(|name| name.account.is_some() && name.text.contains(['|', ';']));
    of_ballots(loaded)
        && names.len() == known.len()
        && options.all(|(_, name, _)| known.contains(name.as_str()))
        && (loaded.set_aside.is_empty() || spoilt.clone().next().is_some())
        && spoilt.all(|name| !known.contains(name.text.as_str()))
}

/// The votes of each contest without their names.
fn figures<'v>(contests: impl Iterator<Item = Vec<u64>> + 'v) -> Vec<Vec<u64>> {
    let sorted = contests.map(|mut votes| {
        votes.retain(|votes| *votes > 0);
        votes.sort_unstable();
        votes
    });
    let mut all: Vec<Vec<u64>> = sorted.filter(|votes| !votes.is_empty()).collect();
    all.sort();
    all
}

/// Each contest and constituency with its options and their votes.
fn sums(loaded: &Loaded) -> Vec<Vec<(&str, u64)>> {
    let mut all = Vec::new();
    for (contest, counted) in loaded.election.contests.iter().zip(&loaded.counts) {
        let Ok(sums) = counted.sums() else { continue };
        for constituency in &contest.constituencies {
            let Some(count) = sums.constituencies.get(&constituency.id) else { continue };
            let names = constituency.options.iter().map(|option| option.name.get(Language::English));
            all.push(names.zip(count.votes.iter().copied()).collect());
        }
    }
    all
}

/// Whether both give the same votes.
fn agree(loaded: &Loaded, reading: &Reading) -> bool {
    let read = reading.contests.iter().map(|contest| contest.options.iter().map(|(.., votes)| *votes).collect());
    figures_of(loaded) == figures(read)
}
