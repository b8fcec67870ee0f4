//! Compares the votes on motions with what else their file says: who came, what was carried, and where.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::ask::common::{add_parts, add_up, correct_file, count_apart, keep_apart};
use saylau_draft::ask::{Answer, Argument, Check, Doubt, Evidence, Ledger, Sign};
use saylau_draft::law::Tally;
use saylau_draft::request::filters::filter_option;
use saylau_draft::request::{Request, RowFilter};
use saylau_draft::words::tallies::outcome;
use saylau_draft::words::votes::{heads_motions, is_way_of_voting};
use saylau_draft::words::{answer, count_distinct, has, has_any, quoted_names, range, sum};
use saylau_guess::propose::totals::TableReading;
use saylau_guess::propose::totals::sheets::are_places;
use saylau_guess::state::columns::quoted_values;
use saylau_guess::state::protocol::lines;
use saylau_reading::column::{Column, Groups, Kind};
use saylau_reading::tolerance::Tolerance;
use saylau_reading::words::Header;
use saylau_statement::compile::visible;
use saylau_tally::count::Account;
use saylau_tally::message::say;

use super::papers::Paper;
use super::wholes::ask_if_total;

pub(super) fn check(taken: &TableReading, papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    if !request.choices.answers() {
        return;
    }
    if taken.open.is_minutes() {
        check_unread(taken, ledger);
    }
    check_added_up(taken, ledger);
    if taken.is_wide() && !taken.reading.roles.contests.is_empty() {
        let papers: Vec<&Paper> = Paper::of_table(papers, taken).collect();
        for paper in &papers {
            check_outcome(paper, ledger);
        }
        check_repeated(taken, &papers, ledger);
        check_total(taken, &papers, ledger);
    }
    if taken.lists_motions() {
        check_attendance(taken, request, ledger);
    } else {
        check_files(taken, request, ledger);
    }
    if taken.lists_motions() || taken.open.has_motions {
        check_rule(taken, request, ledger);
    }
}

/// Doubts a motion with a second row, where others have one and no column names a place. It may have been put again.
fn check_repeated(TableReading { open, table, reading, .. }: &TableReading, papers: &[&Paper], ledger: &mut Ledger) {
    let rows = |paper: &&Paper| {
        let own = paper.places.iter().filter(|place| std::ptr::eq(place.taken.table, *table));
        own.flat_map(|place| &place.figures).map(|figure| figure.row).collect::<BTreeSet<_>>()
    };
    let all: Vec<Vec<usize>> = papers.iter().map(rows).map(Vec::from_iter).collect();
    let has_single = all.iter().any(|rows| rows.len() == 1);
    for (paper, rows) in papers.iter().zip(&all).filter(|_| has_single) {
        let [first, again, ..] = rows[..] else { continue };
        let is_alike = |column: &Column| {
            (column.numbering && column.header.is_none()) || column.cells[first] == column.cells[again]
        };
        if !table.at(&reading.roles.places).into_iter().all(is_alike) {
            continue;
        }
        let [one, other] = [first, again].map(|row| visible(&open.line_called(table.lines[row])));
        let decides = || [first, again].iter().any(|row| paper.depends_on(|_, figure| figure.row == *row));
        let is_open = open.is_unassigned(reading.roles.choices[0]);
        let evidence = Evidence::certain_if(is_open && (table.columns.iter().all(is_alike) || decides()));
        let ways = [
            Answer::advice(say!("If so, take the row that does not count out of the file.")),
            Answer::new([Argument::column("option", range(&reading.roles.choices))], say!("no, add them up")),
        ];
        ledger.report(&open.called(), Doubt::repeated([&one, &other], evidence, false, ways));
    }
}

/// Asks about a first or last motion whose votes are those of all others together.
fn check_total(taken: &TableReading, papers: &[&Paper], ledger: &mut Ledger) {
    let (&[first, _, .., last], &[at]) = (papers, &taken.reading.roles.contests[..]) else { return };
    let is_total = |own: &&Paper| {
        let all = |name: usize| sum(papers.iter().filter_map(|paper| paper.votes.get(name).copied()));
        own.places.len() == 1
            && own.votes.iter().filter(|votes| **votes > 0).count() > 1
            && own.votes.iter().enumerate().all(|(name, votes)| all(name) - votes == *votes)
            && !taken.open.applied.confirms(&own.title)
    };
    if let Some(total) = [last, first].into_iter().find(is_total).filter(|total| !total.title.is_empty()) {
        let skip = filter_option(&taken.open.headers, at, &total.title, RowFilter::skip);
        ask_if_total(&total.title, skip, [], total, ledger);
    }
}

/// Warns of the first outcome that follows no figures, as `Carried unanimously` may.
fn check_unread(taken: &TableReading, ledger: &mut Ledger) {
    let mut notes = taken.open.rows(taken.table.others.iter().map(|(line, _)| *line)).into_iter();
    if let Some((line, _)) =
        notes.find(|(_, row)| row.cells.iter().any(|cell| has_any(cell, &["outcome", "unanimous"])))
    {
        let place = visible(&taken.open.line_called(line));
        ledger.remark(
            Check::NoteNotApplied,
            say!("line {place} may speak of a further vote; only motions with figures for and against are counted"),
        );
    }
}

/// Doubts the first motion with more votes than the titles and notes have people. Some may have come late, or hold
/// proxies. In minutes nothing else checks the figures, so it is a question there.
fn check_attendance(taken: &TableReading, request: &Request, ledger: &mut Ledger) {
    let is_open = request.hints.voters.is_none() && taken.table.files.len() == 1;
    let lines = is_open.then(|| lines::among(&taken.notes())).flatten().unwrap_or_default();
    let Some(&people) = [Account::Present, Account::InBoxes, Account::OnList].iter().find_map(|line| lines.get(line))
    else {
        return;
    };
    let mut all =
        taken.contests().map(|motion| (visible(&motion.title), sum(motion.options.iter().map(|(.., votes)| *votes))));
    let Some((title, votes)) = all.find(|(_, votes)| *votes > people) else { return };
    let doubt = say!("“{title}” has more votes ({votes}) than the file has voters ({people}); check both figures");
    if taken.open.is_minutes() {
        let entitled = Answer::new([Argument::placeholder("voters", "N")], say!("how many may vote"));
        ledger.ask(Check::TooManyBallots, &taken.open.called(), doubt, [correct_file(), entitled]);
    } else {
        ledger.remark(Check::TooManyBallots, doubt);
    }
}

/// Warns if the rows of a motion state one outcome, and its votes give the other.
fn check_outcome(paper: &Paper, ledger: &mut Ledger) {
    let cells = paper.places.iter().flat_map(|place| {
        let votes = place.taken.reading.roles.choices.first().copied().unwrap_or(0);
        let remarks = place.taken.table.columns[votes..].iter().filter(|column| column.kind == Kind::Text);
        remarks.map(|column| column.text(place.row))
    });
    let stated: BTreeMap<bool, &str> =
        cells.filter_map(|cell| Some((outcome(cell.split([',', '(']).next()?)?, cell))).collect();
    let [(is_carried, said)] = Vec::from_iter(stated)[..] else { return };
    let (answers, others): (Vec<_>, Vec<_>) =
        paper.names.iter().copied().zip(paper.votes.iter().copied()).partition(|(name, _)| answer(name).is_some());

    let no_votes = sum(others.iter().map(|(_, votes)| *votes).chain([paper.invalid]));
    if Tally::new(answers, no_votes, paper.law).adopts() == Some(!is_carried) {
        let (title, said) = (visible(&paper.title), visible(said));
        ledger.remark(Check::OutcomeDiffers, say!("the file says “{said}” of “{title}”, and its votes say otherwise; check its figures and the majority that it needs"));
    }
}

/// Warns of the first remark on a casting vote, or on a majority that the command does not give.
fn check_rule(taken: &TableReading, Request { choices, .. }: &Request, ledger: &mut Ledger) {
    let cells = taken.table.columns.iter().flat_map(|column| &column.texts).map(ToString::to_string);
    let is_qualified =
        |text: &str| has(text, "qualified") || text.split([' ', '(', ')']).any(|word| ["2/3", "3/4"].contains(&word));
    let is_rule = |text: &String| has(text, "casting") || (choices.bar.is_none() && is_qualified(text));
    if let Some(text) =
        taken.notes().into_iter().flatten().chain(cells).find(is_rule).filter(|_| choices.rule.is_some())
    {
        ledger.remark(
            Check::NoteNotApplied,
            say!("“{}” has no effect on the count; --threshold sets the majority that is needed", visible(&text)),
        );
    }
}

/// Asks about recurring titles of motions that the guesser adds up.
fn check_added_up(taken: &TableReading, ledger: &mut Ledger) {
    let TableReading { open, table, reading, .. } = taken;
    let is_added = |column: &&Column| {
        (2..column.filled).contains(&column.distinct)
            && heads_motions(&column.name)
            && open.is_unassigned(column.at)
            && !Groups::by(&table.at(&reading.roles.contests), table.rows()).determines(column, Tolerance::Exactly)
    };
    let mut labels = table.columns[..reading.roles.choices.first().copied().unwrap_or(0)]
        .iter()
        .filter(|column| column.kind == Kind::Text && taken.is_wide() && !taken.is_chosen);
    if let Some(column) = labels.find(is_added) {
        let names = quoted_values(column);
        let [place, contest] = ["place", "contest"].map(|role| [open.column_option(role, column.at)]);
        ledger.report(
            &open.called(),
            Doubt::added_up(&names, Sign::Names, Some(add_parts(place)), [keep_apart(contest)]),
        );
    }
}

/// Doubts files with the same motions that are added up. They may be those of different meetings.
fn check_files(TableReading { open, table, reading, .. }: &TableReading, request: &Request, ledger: &mut Ledger) {
    let files = || open.files.iter().map(|file| file.name.as_str());
    let are_added = open.has_motions && table.file_column().is_some_and(|file| reading.roles.places.contains(&file.at));
    if !are_added || request.choices.names_files() || files().all(is_way_of_voting) {
        return;
    }
    let sign = Sign::Tables.provided(open.is_minutes());
    ledger.report(&open.called(), Doubt::added_up(&quoted_names(files()), sign, Some(add_up()), [count_apart()]));
}

/// Warns of the first motion that some of the places lack. It may be spelt otherwise there.
pub(super) fn check_everywhere(results: &[TableReading], papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    let places = match results {
        _ if !request.choices.answers() || papers.len() < 2 => return,
        [only @ TableReading { open, table, reading, .. }] if only.is_wide() && !reading.roles.contests.is_empty() => {
            let mut columns = table.at(&reading.roles.places);
            columns.retain(|column| {
                !reading.roles.contests.contains(&column.at)
                    && (open.has_motions || column.header == Some(Header::Place))
            });
            let places = Groups::by(&columns, table.rows());
            count_distinct(papers.iter().flat_map(|paper| &paper.places).map(|place| places.of[place.row]))
        }
        _ if are_places(results, &request.choices) => results.len(),
        _ => return,
    };
    if let Some(paper) = papers.iter().find(|paper| paper.places.len() < places) {
        ledger.remark(
            Check::NearTitles,
            say!(
                "some places have no votes on “{}”; if they call it otherwise, give it one title everywhere",
                visible(&paper.title)
            ),
        );
    }
}
