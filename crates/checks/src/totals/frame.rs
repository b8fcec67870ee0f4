//! Checks the figures above and below a table: they may be further votes, or show that it lacks a row.

use saylau_columns::headers::{self, Says};
use saylau_draft::ask::{Check, Ledger};
use saylau_draft::request::Request;
use saylau_draft::words::choices::{is_head_count, may_be_line, role};
use saylau_draft::words::{has, has_any, has_digit, header_role, is_all, sum, whole_number};
use saylau_guess::propose::totals::TableReading;
use saylau_guess::state::protocol::lines;
use saylau_statement::compile::visible;
use saylau_tally::count::Account;
use saylau_tally::message::say;

use super::papers::Paper;

/// More files than this are not kept by hand.
const MAX_FILES: usize = 200;

pub(super) fn check(taken: &TableReading, papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    if !request.is_unreconciled() || taken.open.files.len() > MAX_FILES {
        return;
    }
    let (papers, notes): (Vec<&Paper>, _) = (Paper::of_table(papers, taken).collect(), taken.notes());
    check_stations(&notes, &papers, ledger);
    if taken.open.is_document() {
        return;
    }
    check_unknown(&notes, &papers, request, ledger);
    let is_whole = taken.open.files.len() == 1
        && taken.elsewhere.is_empty()
        && request.filters.is_empty()
        && papers.iter().flat_map(|paper| &paper.places).all(|place| place.is_of(taken));
    if !is_whole || !request.choices.has_one_vote() {
        return;
    }
    if papers.len() == 1 || request.choices.in_constituencies() {
        check_ballots(&notes, &papers, request, ledger);
    } else if request.choices.answers() {
        // The same people vote on all motions, and the largest vote shows best how many they are.
        let largest = papers.iter().max_by_key(|paper| paper.ballots());
        check_ballots(&notes, largest.copied().as_slice(), request, ledger);
    }
}

/// Warns if a note gives the number of stations, and most but not all of them are there.
fn check_stations(notes: &[Vec<String>], papers: &[&Paper], ledger: &mut Ledger) {
    let [paper] = papers else { return };
    let counts_stations = |(label, _): &(&str, u64)| {
        has(label, "stations")
            && (has_any(label, &["in-all", "how-many"]))
            && !has(label, "voters")
            && !has(label, "papers")
    };
    let found = paper.places.len() as u64;
    let mut figures = notes.iter().filter_map(|note| lines::labelled(note)).filter(counts_stations);
    if let Some((_, stated)) = figures.find(|(_, stated)| (found + 1..2 * found).contains(stated)) {
        ledger.remark(Check::TotalDiffers, say!(
            "a note gives {stated} as the number of stations, and the files have {found}; check that none is missing"
        ));
    }
}

/// Warns of the first figure that is no known line and repeats no count, if so many votes could change an outcome.
fn check_unknown(notes: &[Vec<String>], papers: &[&Paper], request: &Request, ledger: &mut Ledger) {
    let is_line = |label: &str| {
        may_be_line(label)
            || is_head_count(label)
            || (header_role(label).is_some() && role(label).is_none())
            || has_any(label, &["members", "present", "rate", "lead", "how-many", "row-number", "teller"])
            || request.filters.iter().any(|filter| filter.fits(label))
    };
    // A single cell is a title, which may end in a number.
    let figures = notes.iter().filter(|note| note.len() > 1).filter_map(|note| lines::labelled(note));
    let mut figures = figures.chain(clauses(notes, Says::AgainstAll));
    let first = figures.find(|(label, figure)| {
        (!is_line(label) || headers::read(label) == Some(Says::AgainstAll))
            && papers.iter().all(|paper| !paper.votes.contains(figure))
            && papers.iter().any(|paper| paper.depends_on_missing(*figure))
    });
    if let Some((label, figure)) = first {
        let label = visible(label);
        ledger.remark(Check::FigureOutsideTable, say!("“{label}” ({figure}) stands outside the table, and is not counted; if these are votes, put them into the table"));
    }
}

/// The parts of sentences that have one number or `90 of 100`, each with its figure, where their words say what is `wanted`.
fn clauses(notes: &[Vec<String>], wanted: Says) -> impl Iterator<Item = (&str, u64)> {
    let sentences = notes.iter().filter(|note| note.len() == 1 && lines::labelled(note).is_none()).flatten();
    sentences.flat_map(|text| text.split(", ")).filter_map(move |clause| {
        let (numbers, words): (Vec<&str>, Vec<&str>) = clause.split(' ').partition(|word| has_digit(word));
        let figures: Vec<u64> =
            numbers.iter().map(|one| whole_number(one.trim_end_matches('.'))).collect::<Option<_>>()?;
        let all: Vec<&str> = clause.split(' ').collect();
        let is_part_of_all =
            all.windows(3).any(|own| has_digit(own[0]) && is_all(own[1], "out-of") && has_digit(own[2]));
        let figure = match figures[..] {
            [figure] => figure,
            [part, all] if part < all && is_part_of_all => part,
            _ => return None,
        };
        (headers::read(&words.join(" ")) == Some(wanted) && has(clause, "of-lines")).then_some((clause, figure))
    })
}

/// Warns if the notes give another number of ballots than the table has. Without its invalid ballots it has fewer
/// anyway, so a quorum or the outcome then has to depend on the difference.
fn check_ballots(notes: &[Vec<String>], papers: &[&Paper], request: &Request, ledger: &mut Ledger) {
    let invalid = sum(papers.iter().map(|paper| paper.invalid));
    let votes = sum(papers.iter().flat_map(|paper| paper.votes.iter().copied()));
    let counted = sum([votes, invalid]);
    // A sentence with a smaller figure speaks of some of the voters.
    let figures = || clauses(notes, Says::Account(Account::InBoxes)).map(|(_, figure)| figure);
    let in_sentence = || figures().find(|figure| *figure > counted && figure / 2 < counted);
    let line = lines::among(notes).and_then(|mut lines| lines.remove(&Account::InBoxes));
    let Some(stated) = line.or_else(in_sentence) else { return };
    let matters = |missing: u64| {
        invalid > 0 || request.has_quorum() || papers.iter().any(|paper| paper.depends_on_missing(missing))
    };
    if stated < votes || (stated > counted && matters(stated - counted)) {
        ledger.remark(Check::TotalDiffers, say!("the notes around the table give {stated} as the number of ballots, and the table has {counted}; check that no row is missing or stands twice"));
    }
}
