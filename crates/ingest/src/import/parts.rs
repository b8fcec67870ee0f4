//! Checks that the tables of a contest hold different votes of one kind, and that a ballot has one choice.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{Hash, Hasher};

use rustc_hash::{FxHashMap, FxHasher};
use saylau_i18n::message::{Message, msg};
use saylau_sources::ballots::groups::pattern;
use saylau_sources::form::ValueKind;
use saylau_tally::count::Account;
use saylau_tally::election::Role as OptionRole;
use saylau_tally::{Kind, Rule};

use super::agenda::Terms;
use super::contests::{Contest, Part};
use super::paper::Meaning;
use super::places::distinct;
use super::{Answer, Argument, Request, Role, sources};
use crate::dictionary::cells::is_nothing;
use crate::dictionary::names::key;
use crate::dictionary::words;
use crate::questions::asker::{Confirm, with_option};
use crate::questions::{Asker, Check, listed};
use crate::table::figures::is_descriptive;
use crate::table::filter::RowFilter;
use crate::table::head::TrimmedRow;
use crate::table::paths::file_name;
use crate::table::{Shape, Table};

pub(crate) fn check(contest: &Contest, request: &Request, asker: &mut Asker) {
    check_overlaps(contest, request, asker);
    check_years(contest, asker);
    for part in &contest.parts {
        check_rejected(part, request, asker);
        check_namesakes(part, asker);
        if contest.kind == Kind::Maslikhat && contest.is_for_lists {
            check_one_region(part, asker);
        }

        if !part.contains_ballots() {
            check_unnamed(part, asker);
            check_lines_with_party(part, asker);
            if !request.reading.is_missing_zero && !contest.is_runoff {
                check_empty_columns(part, asker);
            }
            check_repeated_places(part, contest, asker);
        } else if contest.kind == Kind::Custom
            && contest.terms.choices.votes_each.is_none()
            && !contest.is_ranked
            && !contest.terms.choices.is_question()
        {
            check_one_choice(part, &contest.terms, asker);
        } else if sources::has_row_for_each_mark(part, contest)
            && part.table.keeps_one
            && part.vote.question.rank.is_none()
        {
            let answers = [Answer::new([contest.terms.option("votes-each", 1)], msg!("choice-rows-are-answers"))];
            let confirm = Confirm { subject: "marks", meaning: msg!("choice-rows-are-marks") };
            asker.doubt(Check::BallotRepeated, part.table.name(), msg!("ask-rows-of-voter"), answers, confirm);
        }
    }
}

/// Asks about the lists of a maslikhat in several regions, since each has its own maslikhat.
fn check_one_region(part: &Part, asker: &mut Asker) {
    let Some(column) = part.table.column(Role::Region) else { return };
    let regions = distinct(part, &part.table.rows.columns[column]);
    if let Some((_, row)) = regions.get(1) {
        let only = |(region, _): &(&str, usize)| {
            Answer::new([RowFilter::only(&part.table.reference(column), region).option()], msg!("choice-only-this"))
        };
        let (text, answers) = (msg!("ask-one-maslikhat"), regions.iter().take(5).map(only));
        asker.doubt(
            Check::SeveralVotes,
            part.table.place(*row),
            text,
            answers,
            Confirm { subject: "regions", meaning: msg!("choice-one-vote") },
        );
    }
}

/// Asks about a name that is paired with two parties on the ballots of one constituency.
fn check_namesakes(part: &Part, asker: &mut Asker) {
    let (table, is_one_vote) = (part.table, part.contains_ballots() && part.vote.is_only);
    let (Some(party), [choice], true) = (table.column(Role::Party), &part.vote.columns()[..], is_one_vote) else {
        return;
    };
    let names = table.joined(&[part.constituency.as_slice(), &[*choice]].concat());
    let mut parties = FxHashMap::default();
    for (_, row) in distinct(part, &names.joined(&table.rows.columns[party])) {
        let (name, own) = (table.rows.cell(row, *choice), key(table.rows.cell(row, party)));
        if !own.is_empty()
            && part.contenders().any(|other| other == name)
            && *parties.entry(names.code(row)).or_insert(own.clone()) != own
        {
            let advice = Answer::advice(msg!("hint-distinguish-names"));
            let text = msg!("ask-two-parties", name);
            asker.doubt(
                Check::NamesAlike,
                table.place(row),
                text,
                [advice],
                Confirm { subject: name, meaning: msg!("choice-yes") },
            );
        }
    }
}

/// Asks about a word such as `Rejected`, which means no next to `Approved` but a spoilt ballot elsewhere.
fn check_rejected(part: &Part, request: &Request, asker: &mut Asker) {
    let has =
        |role| part.labels.keys().any(|label| part.name(*label).is_some_and(|name| words::option_role(name) == role));
    let is_ambiguous = |(label, (meaning, _)): &(&usize, &(Meaning, u64))| {
        let written = &part.vote.labels[**label];
        *meaning == Meaning::Account(Account::Invalid)
            && words::is(written, "no")
            && !request.reading.invalid.iter().any(|word| key(word) == key(written))
    };
    if let Some((&label, _)) = part.labels.iter().find(is_ambiguous)
        && !part.is_spoilt
        && has(OptionRole::Yes)
        && !has(OptionRole::No)
    {
        let written = &part.vote.labels[label];
        let answers = [
            Answer::new([Argument::same(written, "No")], msg!("choice-votes-against")),
            with_option("invalid", written, msg!("choice-spoilt-ballots")),
        ];
        asker.ask(Check::ChoiceUnknown, part.place_of(label), msg!("ask-answer-or-spoilt", written), answers);
    }
}

/// Asks about a ballot with several choices.
fn check_one_choice(part: &Part, terms: &Terms, asker: &mut Asker) {
    let Some((most, row)) = part.most_choices() else { return };
    if most > 1 && part.vote.question.holds != ValueKind::Scores {
        let allowed = terms.choices.seats.filter(|seats| *seats > 1).unwrap_or(most as u64);
        let mut answers = [
            Answer::new([terms.option("votes-each", 1)], msg!("choice-one-mark")),
            Answer::new([terms.option("votes-each", allowed)], msg!("choice-up-to", allowed)),
            Answer::new([terms.option("votes-each", "any")], msg!("choice-any-number")),
        ];
        // Few voters spoil their ballot.
        let ballots = |least: usize| {
            part.rows
                .iter()
                .filter(|row| part.choices(*row) >= least)
                .map(|row| part.table.rows.counts.at(row))
                .sum::<u64>()
        };
        if 5 * ballots(2) > ballots(1) {
            answers.swap(0, 1);
        }
        asker.ask(Check::VotesEach, part.table.place(row), msg!("ask-marks-allowed", most), answers);
    }
}

/// Returns a hash of a part's rows that ignores their order.
fn fingerprint(part: &Part) -> u64 {
    let table = part.table;
    let hash = |row: usize| {
        let mut hasher = FxHasher::default();
        (0..table.width()).for_each(|column| table.rows.cell(row, column).hash(&mut hasher));
        (table.rows.counts.at(row), table.lowest.get(row)).hash(&mut hasher);
        hasher.finish()
    };
    part.rows.iter().map(hash).fold(0, u64::wrapping_add)
}

fn layout(table: &Table) -> (Option<Shape>, Vec<Role>) {
    let matters = |role: &Role| role.is_place() && *role != Role::Place || matches!(role, Role::Weight);
    let mut roles: Vec<Role> = table.roles[..table.width()].iter().flatten().copied().filter(matters).collect();
    roles.sort_unstable();
    roles.dedup();
    (table.shape, roles)
}

/// Returns the answer that one of the files is the runoff, if the contest may have one and none is given.
fn runoff_answer(contest: &Contest, request: &Request) -> Option<Answer> {
    let has_runoffs = matches!(contest.kind, Kind::President | Kind::MajilisConstituency | Kind::Senate)
        || contest.terms.choices.rule == Some(Rule::Majority);
    let options = [Argument::placeholder("second-round", "FILE"), Argument::placeholder("second-date", "DAY")];
    (has_runoffs && !contest.is_runoff && request.second_round.is_empty())
        .then(|| Answer::new(options, msg!("choice-one-is-runoff")))
}

/// Asks about tables that may hold the same votes again, or other votes.
fn check_overlaps(contest: &Contest, request: &Request, asker: &mut Asker) {
    let parts: Vec<&Part> = contest.parts.iter().filter(|part| !part.is_spoilt).collect();
    if parts.len() < 2 {
        return;
    }
    let is_stated = |table: &Table| table.roles[table.width()..].iter().any(Option::is_some);
    let has_places = |part: &Part| part.station.iter().any(|column| *column < part.table.width());
    let mut ask = |earlier: &Part, later: &Part, text: Message, meaning: Option<Message>| {
        // A later version is the likelier one to count.
        let order = if fingerprint(earlier) == fingerprint(later) || earlier.table.head.path != later.table.head.path {
            [later, earlier]
        } else {
            [earlier, later]
        };
        let skipped = order
            .map(|part| Answer::new([part.table.skip_table()], msg!("choice-leave-out", file = part.table.head.name)));
        let name = later.table.head.opening.sheet.clone().unwrap_or_else(|| file_name(&later.table.head.path));
        let apart = (contest.kind == Kind::Custom || contest.kind == Kind::Referendum)
            .then(|| with_option("column", "contest=file", msg!("choice-each-separate-vote")));
        let added = with_option("column", "station=file", msg!("choice-each-station"));
        let runoff =
            if later.table.head.path == earlier.table.head.path { None } else { runoff_answer(contest, request) };
        let answers = skipped.into_iter().chain(apart).chain(runoff);
        let place = later.table.head.name.clone();
        match meaning {
            Some(meaning) => {
                asker.doubt(Check::PartsOverlap, place, text, answers, Confirm { subject: &name, meaning });
            }
            None => asker.ask(Check::PartsOverlap, place, text, answers.chain((!has_places(later)).then_some(added))),
        }
    };
    let (mut by_rows, mut by_start, mut by_station) =
        (BTreeMap::new(), BTreeMap::new(), FxHashMap::<String, &Part>::default());
    for &part in &parts {
        let (table, first) = (part.table, parts[0]);
        let name = |part: &Part| part.table.head.name.clone();
        // An export may have grown since an earlier one was saved.
        let start: Vec<&[u8]> = table.head.text[table.head.data.1..].split(|byte| *byte == b'\n').take(8).collect();
        // Files that are sorted by choice begin alike anyway.
        let is_varied = start.iter().any(|row| pattern(row).ne(pattern(start[0])));
        let has_grown = |other: &&Part| {
            let (one, other) = (&table.head.text, &other.table.head.text);
            is_varied || one.starts_with(other.trim_ascii_end()) || other.starts_with(one.trim_ascii_end())
        };
        let same_start = (start.len() == 8 && (table.has(Role::Ballot) || table.has(Role::Voter)))
            .then(|| *by_start.entry(start).or_insert(part))
            .filter(has_grown);
        let same_rows = [*by_rows.entry(fingerprint(part)).or_insert(part)]
            .into_iter()
            .chain(same_start)
            .find(|other| !std::ptr::eq(other.table, table));
        let has_places = has_places(part);
        if let Some(other) = same_rows {
            // The engine refuses two files with the same bytes, unless each is a place.
            let (own, earlier) = (&table.head.path, &other.table.head.path);
            let is_copy =
                has_places && !is_stated(table) && own != earlier && own.sha256().ok() == earlier.sha256().ok();
            ask(
                other,
                part,
                msg!("ask-duplicate-file", file = name(other)),
                (!is_copy).then(|| msg!("choice-different-votes")),
            );
        } else if part.contains_ballots() != first.contains_ballots() {
            ask(first, part, msg!("ask-ballots-or-totals", file = name(first)), Some(msg!("choice-count-ballots")));
        } else if layout(table) != layout(first.table) && !is_stated(table) {
            ask(first, part, msg!("ask-different-layout", file = name(first)), Some(msg!("choice-different-votes")));
        } else if has_places && !table.has(Role::Ballot) && !table.has(Role::Voter) {
            let stations =
                table.joined(&if contest.versions.is_some() { part.protocol() } else { part.station.clone() });
            let repeated = |(station, _): (&str, usize)| {
                let other = *by_station.entry(key(station)).or_insert(part);
                (!std::ptr::eq(other.table, table)).then(|| (station.to_owned(), other))
            };
            let shared: Vec<_> = distinct(part, &stations).into_iter().filter_map(repeated).collect();
            if let Some((station, other)) = shared.into_iter().next() {
                ask(
                    other,
                    part,
                    msg!("ask-shared-station", station, file = name(other)),
                    Some(msg!("choice-more-station-votes")),
                );
            }
        } else if !has_places && !is_stated(table) && part.constituency.is_none() {
            let other = if std::ptr::eq(part, first) { parts[1] } else { first };
            let own = &table.rows.columns[table.width()].values[1];
            let text = if words::has(own, "recount") {
                msg!("ask-recount-file", file = name(other))
            } else if words::is(own, "office") {
                msg!("ask-office-file", file = name(other))
            } else if contest.terms.choices.is_question() && part.title.is_empty() && !std::ptr::eq(part, first) {
                msg!("ask-same-question", file = name(other))
            } else {
                continue;
            };
            ask(other, part, text, None);
        }
    }
}

/// Asks about totals without a name.
fn check_unnamed(part: &Part, asker: &mut Asker) {
    if let Some((&label, _)) =
        part.labels.iter().find(|(label, (_, votes))| part.name(**label) == Some("") && *votes > 0)
    {
        let skipped = Answer::new([part.table.skip_option(part.vote.column_of(label), "")], msg!("choice-skip-value"));
        let answers = [with_option("invalid", "", msg!("choice-spoilt-ballots")), skipped];
        asker.ask(Check::OddName, part.place_of(label), msg!("ask-unnamed-votes"), answers);
    }
}

/// Asks if the titles of two tables name different years.
fn check_years(contest: &Contest, asker: &mut Asker) {
    let years = |part: &Part| -> BTreeSet<u16> {
        let words =
            part.table.head.titles.iter().flat_map(TrimmedRow::filled).flat_map(|cell| cell.split([' ', '.', ',']));
        words.filter_map(|word| word.parse().ok()).filter(|year| (1990..2050).contains(year)).collect()
    };
    let mut dated = contest.parts.iter().map(|part| (part, years(part))).filter(|(_, years)| !years.is_empty());
    // A year may also be the number of a station, but then each table has its own.
    let Some((first, usual)) = dated.next() else { return };
    let (same, other): (Vec<_>, Vec<_>) = dated.partition(|(_, years)| !years.is_disjoint(&usual));
    if let [(part, _), ..] = other[..]
        && (!same.is_empty() || other.len() == 1 && first.station.iter().any(|column| *column < first.table.width()))
    {
        let skipped = Answer::new([part.table.skip_table()], msg!("choice-skip-file"));
        let text = msg!("ask-other-year", file = first.table.head.name);
        asker.doubt(
            Check::SeveralVotes,
            part.table.name(),
            text,
            [skipped],
            Confirm { subject: "years", meaning: msg!("choice-one-vote") },
        );
    }
}

/// Asks about a label such as `Blank` that has a party, as only the candidates have.
fn check_lines_with_party(part: &Part, asker: &mut Asker) {
    let (table, Some(party), [choice]) = (part.table, part.table.column(Role::Party), &part.vote.columns()[..]) else {
        return;
    };
    let is_party = |row: usize| {
        let cell = table.cell(row, party);
        !is_nothing(cell)
            && words::no_vote(cell).is_none()
            && key(cell) != key(table.cell(row, *choice))
            && !words::has_any(cell, &["doubtful", "no-party"])
    };
    for (cell, row) in part.cells(*choice) {
        let is_line = part
            .labels_for(Meaning::Account(Account::Blank))
            .chain(part.labels_for(Meaning::Account(Account::Invalid)))
            .any(|label| label == cell);
        if is_line && !cell.contains(' ') && words::no_vote(cell).is_some() && party != *choice && is_party(row) {
            let answers = [Answer::new([Argument::same(cell, cell)], msg!("choice-separate-candidate"))];
            let text = msg!("ask-name-candidate", name = cell, why = msg!("name-has-party"));
            asker.doubt(
                Check::OddName,
                table.place(row),
                text,
                answers,
                Confirm { subject: cell, meaning: msg!("choice-spoilt-ballots") },
            );
        }
    }
}

/// Asks about totals that repeat for a place, if an unused column tells them apart.
fn check_repeated_places(part: &Part, contest: &Contest, asker: &mut Asker) {
    let table = part.table;
    let open = table.open_where(|column| table.filled(*column).len() > 1 && !is_descriptive(table, *column));
    if open.is_empty() || contest.versions.is_some() {
        return;
    }
    let labels = if table.shape == Some(Shape::Long) { part.vote.columns() } else { Vec::new() };
    let keys = [&part.station[..], part.constituency.as_slice(), &labels, &sources::parts(table)].concat();
    let rows = |keys: &[usize]| distinct(part, &table.joined(keys)).len();
    let places = rows(&keys);
    if 2 * places > part.rows.len() {
        return;
    }
    let separates = |column: &usize| {
        2 * part.cells(*column).len() <= part.rows.len() && rows(&[&keys[..], &[*column]].concat()) == part.rows.len()
    };
    let Some(column) = open.into_iter().find(separates) else { return };
    let cells = part.cells(column);
    let only = |(cell, _): &(&str, usize)| {
        Answer::new([RowFilter::only(&table.reference(column), cell).option()], msg!("choice-only-this"))
    };
    let mut answers: Vec<Answer> = cells.iter().rev().take(3).map(only).collect();
    let stations =
        table.answer(Role::Station, &[&table.columns(Role::Station)[..], &[column]].concat(), msg!("choice-stations"));
    // Versions of a count recur in every place, and stations do not.
    answers.insert(if places * cells.len() > part.rows.len() { 0 } else { answers.len() }, stations);
    let text =
        msg!("ask-repeated-places", column = table.label(column), values = listed(cells.iter().map(|(cell, _)| *cell)));
    asker.ask(Check::SeveralVotes, table.name(), text, answers);
}

/// Asks about a candidate whose column is empty in every constituency, and who so stands in none.
fn check_empty_columns(part: &Part, asker: &mut Asker) {
    let table = part.table;
    if part.constituency.is_none() || table.shape != Some(Shape::Wide) {
        return;
    }
    // An empty column after the last candidate may be for remarks, and a stated total shows that no vote is missing.
    for column in table.columns(Role::Option).into_iter().rev().skip(1).filter(|column| {
        table.is_inferred[*column] && !table.explained.contains(column) && table.filled(*column).is_empty()
    }) {
        let answers = [
            Answer::advice(msg!("hint-add-figure")),
            table.answer(Role::None, &[column], msg!("choice-column-not-needed")),
        ];
        asker.ask(
            Check::FigureMissing,
            table.header_place(),
            msg!("ask-empty-votes", name = table.headers[column]),
            answers,
        );
    }
}
