//! Doubts rows that may or may not be ballots, and asks about them if an outcome depends on it.

use std::collections::BTreeSet;

use saylau_columns::words::begins_total;
use saylau_draft::ask::common::{no_votes, skip_rows};
use saylau_draft::ask::{Answer, Argument, Check, Ledger, Remark};
use saylau_draft::request::filters::{filter_option, leaves_out};
use saylau_draft::request::{Request, RowFilter};
use saylau_draft::source::rows::{Division, Kind, Stray};
use saylau_draft::source::{self, Head};
use saylau_draft::words::choices::is_personal_name;
use saylau_draft::words::{Spoilt, answer, has, is_marked, is_unknown_name, range, suggested_role};
use saylau_guess::propose::ballots::BallotSet;
use saylau_guess::propose::sample::cells::is_answer;
use saylau_guess::propose::sample::questions::heads_vote;
use saylau_guess::propose::totals::TableReading;
use saylau_guess::propose::totals::reading::label;
use saylau_guess::propose::totals::strays::{counted_strays, is_in, searched};
use saylau_guess::propose::vote_names::names_vote;
use saylau_guess::state::MAX_CATEGORIES;
use saylau_reading::grid::Class;
use saylau_sheets::form::{Position, Question};
use saylau_statement::compile::visible;
use saylau_statement::{Role, says_total};
use saylau_tally::message::{Message, say};

use crate::ballots::LooseEnds;
use crate::totals::papers::Paper;

/// Whether an outcome depends on these rows.
type Decides<'d> = &'d dyn Fn(&[&Stray]) -> bool;

impl LooseEnds<'_> {
    pub(super) fn check_strays(&self, read: &BallotSet, ledger: &mut Ledger) {
        self.check_first_answers(read, ledger);
        let sentences = read.files.strays.iter().filter(|stray| stray.kind == Kind::Remark && !stray.is_public());
        for stray in sentences.take(MAX_CATEGORIES) {
            ledger.tell(say!("rows with “{}” are no ballots, and are not counted", visible(&stray.label)));
        }
        if !read.is_export() {
            self.check_ballots(read, ledger);
            self.check_first_line(read, ledger);
            self.check_silent_members(read, ledger);
        } else if self.request.choices.decides() && read.is_typed_list() {
            self.check_list(read, ledger);
        }
    }

    /// Warns where answers in the first row may be a ballot as well as a header.
    fn check_first_answers(&self, BallotSet { files, .. }: &BallotSet, ledger: &mut Ledger) {
        let heads_itself = |header: &&String| {
            let mut contests = self.election.contests.iter();
            answer(header).is_some()
                && contests.any(|contest| contest.name == **header && contest.meanings.contains_key(*header))
        };
        let is_numbered = files.serial.number.is_some() || files.hints.contains(&Some(Role::RowNumber));
        if let Some(header) = files.headers.iter().find(heads_itself).filter(|_| !is_numbered) {
            ledger.remark(Check::HeaderOrData, taken_for_heading(header));
        }
        let Some(first) = files.rows.first().filter(|_| files.headers.iter().all(String::is_empty)) else { return };
        let are_sides = |at: &usize| {
            let says_yes_twice = |row: &Vec<String>| row[at - 1..=*at].iter().all(|cell| answer(cell) == Some(true));
            answer(&first[at - 1]).is_some_and(|side| answer(&first[*at]) == Some(!side))
                && !files.rows.iter().any(says_yes_twice)
        };
        if let Some(at) = (1..first.len()).find(are_sides) {
            ledger.remark(Check::YesAndNo, say!(
                "the first row is counted as a ballot on several motions; if “{}” and “{}” head the answers to one, mark each ballot with x below one of them",
                visible(&first[at - 1]), visible(&first[at])
            ));
        }
    }

    /// Doubts a name at the top of a bare list. Nobody else chose it, so it was taken for a header or a title.
    fn check_first_line(&self, BallotSet { files, .. }: &BallotSet, ledger: &mut Ledger) {
        let tops: Vec<&String> = match &files.headers[..] {
            all if all.iter().all(String::is_empty) => files.titles.iter().filter_map(|titles| titles.last()).collect(),
            [only] if files.told[0].is_none() || self.asking.paper.has(only) => vec![only],
            all => Vec::from_iter(last_of_people(all)),
        };
        let has_people = || files.rows.iter().flatten().any(|cell| is_personal_name(cell));
        let is_surname = |text: &str| {
            text.starts_with(char::is_uppercase)
                && text.chars().all(char::is_alphabetic)
                && !(heads_vote(text)
                    || has(text, "person")
                    || suggested_role(text).is_some()
                    || Spoilt::from_cell(text).is_some())
        };
        for top in tops {
            let is_listed = self.asking.paper.has(top);
            let doubt = taken_for_heading(top);
            let decides = || self.depends_on_rows(&files.headers, &[std::slice::from_ref(top)], u64::saturating_add);
            if is_listed || (is_personal_name(top) && !heads_vote(top) && has_people()) {
                ledger.doubt(Check::HeaderOrData, &files.display_name, doubt, is_listed && decides(), []);
            } else if is_surname(top)
                && (!files.headers.contains(top) || decides())
                && files.rows.iter().flatten().any(|cell| is_surname(cell) && !is_answer(cell))
            {
                ledger.remark(Check::HeaderOrData, doubt);
            } else if !files.headers.contains(top) {
                ledger.tell(doubt);
            }
        }
    }

    /// Warns of members without any answer, where a blank ballot counts. A list of all members has the absent ones too.
    fn check_silent_members(&self, BallotSet { files, roles, .. }: &BallotSet, ledger: &mut Ledger) {
        let is_named = |at: &Position| files.hints[at.0] == Some(Role::Voter);
        let is_confirmed =
            self.request.hints.invalid.iter().any(String::is_empty) || files.hints.contains(&Some(Role::Time));
        if self.request.quorum.is_none() || is_confirmed || !files.voters.columns.iter().any(is_named) {
            return;
        }
        let votes: Vec<usize> = files.form.as_ref().map_or_else(
            || roles.choices.clone(),
            |guess| guess.form.questions.iter().flat_map(Question::positions).collect(),
        );
        let silent =
            files.rows.iter().filter(|row| votes.iter().all(|at| row.get(*at).is_some_and(String::is_empty))).count();
        if silent > 0 && self.request.is_unreconciled() {
            ledger.remark(Check::BlankBallots, say!(
                "voters with an empty row ({silent}) count towards the quorum; if they were absent, delete their rows"
            ));
        }
    }

    fn check_ballots(&self, BallotSet { files, table, .. }: &BallotSet, ledger: &mut Ledger) {
        let (file, headers) = (&files.display_name, &files.headers);
        let is_skipped = |cells: &Vec<String>| table.skip.iter().any(|(at, labels)| labels.contains(&cells[*at]));
        // Where there are remarks, an empty row may only keep them apart.
        let has_gaps = !files.strays.is_empty()
            && table.stray_rows.iter().any(|cells| cells.iter().all(String::is_empty) && !is_skipped(cells));
        if has_gaps || files.doubtful.iter().any(|stray| stray.label.is_empty()) {
            let gaps = vec![&[][..]; files.paths.len()];
            let decides = self.depends_on_rows(headers, &gaps, u64::saturating_sub);
            let delete = Answer::advice(say!("Delete any row that is no ballot."));
            ledger.doubt(Check::BlankBallots, file, say!("empty rows are counted as blank ballots"), decides, [delete]);
        }
        if !files.side.is_empty() {
            ledger.guess(no_votes(Argument::column("none", range(&files.side))));
        }
        let filters = files.filters(self.request.filters);
        let is_open = |stray: &&Stray| {
            !filters.iter().any(|(at, filters)| leaves_out(filters, stray.row.get(*at).map_or("", String::as_str)))
        };
        ask_about_heading(
            files.strays.iter().chain(&files.doubtful).filter(is_open),
            file,
            headers,
            self.request,
            ledger,
        );
        let unlikely: Vec<_> =
            files.strays.iter().filter(|stray| stray.kind == Kind::Unlikely).filter(is_open).collect();
        let decides = |strays: &[&Stray]| self.depends_on_rows(headers, &rows(strays), u64::saturating_add);
        doubt_left_out(&unlikely, file, headers, &decides, ledger);
        let is_counted = |Stray { column, label, .. }: &&Stray| {
            !self.request.hints.explains(label)
                && !table.stray_rows.iter().any(|cells| cells.get(*column) == Some(label))
        };
        let decides = |strays: &[&Stray]| self.depends_on_rows(headers, &rows(strays), u64::saturating_sub);
        doubt_counted(files.doubtful.iter().filter(is_open).filter(is_counted), file, headers, &decides, ledger);
    }

    /// The same for the reader of lists, which passes over nothing but totals.
    fn check_list(&self, BallotSet { files, .. }: &BallotSet, ledger: &mut Ledger) {
        let is_counted = |stray: &&Stray| {
            !begins_total(&stray.label)
                && !says_total(&stray.label)
                && !self.request.filters.iter().any(|filter| filter.fits(&stray.label))
        };
        let Ok(wanted) = source::wanted("", &self.request.look) else { return };
        for head in searched(files.paths.iter().map(|path| (path, &wanted)).collect(), self.request) {
            doubt_header(&head, |cell| self.election.contests.iter().any(|contest| contest.name == cell), ledger);
            let Head { strays, headers, .. } = head;
            let decides = |strays: &[&Stray]| self.depends_on_rows(&headers, &rows(strays), u64::saturating_sub);
            ask_about_heading(strays.iter().filter(is_counted), &files.display_name, &headers, self.request, ledger);
            doubt_counted(strays.iter().filter(is_counted), &files.display_name, &headers, &decides, ledger);
        }
    }

    /// Whether an outcome is another after a `change` by one ballot for each of these `rows`. A row without a known name
    /// is a blank ballot, or the only vote for somebody else.
    fn depends_on_rows(&self, headers: &[String], rows: &[&[String]], change: fn(u64, u64) -> u64) -> bool {
        let chooses = |row: &[String], name: &str| {
            let mut cells = row.iter().zip(headers);
            cells.any(|(cell, header)| cell.contains(name) || (header.contains(name) && is_marked(cell) == Some(true)))
        };
        self.is_decided_by(|mut tally| {
            let times = |name: &str| rows.iter().filter(|row| chooses(row, name)).count() as u64;
            let mut changed: Vec<u64> =
                tally.names.iter().zip(&tally.votes).map(|(name, votes)| change(*votes, times(name))).collect();
            let others = rows.iter().filter(|row| !tally.names.iter().any(|name| chooses(row, name))).count() as u64;
            tally.changes_outcome(&changed, change(tally.invalid, others)) || {
                tally.names.push("?");
                tally.votes.push(0);
                changed.push(change(0, others.min(1)));
                tally.changes_outcome(&changed, tally.invalid)
            }
        })
    }
}

/// Checks ballots that only the reader of tables could read.
pub(super) fn check_table(taken: &TableReading, papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    let TableReading { open, reading, .. } = taken;
    let decides = |strays: &[&Stray]| {
        request.is_unreconciled()
            && Paper::of_table(papers, taken).any(|paper| {
                paper.depends_on(|place, figure| {
                    place.is_of(taken) && strays.iter().any(|stray| is_in(stray, taken, figure.row))
                })
            })
    };
    let empty = reading.classes.iter().filter(|(_, class)| reading.facts.ballots && *class == Class::Account).count();
    if empty > 0 && request.choices.decides() && request.is_unreconciled() {
        let name = visible(&label(taken));
        let doubt = say!(
            "the empty lines of {name} are not counted ({empty}); if they are blank ballots, write “blank” in each"
        );
        let matters = |paper: &Paper| paper.depends_on_invalid(empty as u64);
        ledger.doubt(Check::BlankBallots, &open.called(), doubt, Paper::of_table(papers, taken).any(matters), []);
    }
    let files = open.files.iter().filter(|_| reading.facts.ballots).map(|file| (&file.path, &file.wanted));
    for head in searched(files.collect(), request) {
        doubt_header(&head, |cell| open.headers.iter().any(|header| header == cell), ledger);
    }
    let has_people = || reading.options().any(|(_, name, _)| is_personal_name(name));
    if let Some(name) = last_of_people(&open.headers).filter(|_| reading.facts.ballots && has_people()) {
        ledger.remark(Check::HeaderOrData, taken_for_heading(name));
    }
    let strays = counted_strays(taken, request);
    ask_about_heading(strays.iter(), &open.called(), &open.headers, request, ledger);
    doubt_counted(strays.iter(), &open.called(), &open.headers, &decides, ledger);
}

/// Warns if the first row is a ballot, and another reader has found that a cell of it `is_header`.
fn doubt_header(head: &Head, is_header: impl Fn(&str) -> bool, ledger: &mut Ledger) {
    let first = head.first_ballot.and_then(|at| head.first_rows(at + 1).ok()?.pop()).unwrap_or_default();
    if let Some(cell) = first.iter().rfind(|cell| !cell.is_empty() && is_header(cell)) {
        ledger.remark(Check::HeaderOrData, taken_for_heading(cell));
    }
}

/// The choice, if the `headers` may be a ballot: one full name, or that of a voter and another.
fn last_of_people(headers: &[String]) -> Option<&String> {
    let is_person = |header: &String| is_personal_name(header) && is_unknown_name(header) && !heads_vote(header);
    headers.last().filter(|_| headers.len() <= 2 && headers.iter().all(is_person))
}

pub(super) fn taken_for_heading(cell: &str) -> Message {
    say!("“{}” is taken for a heading; if it is a ballot, add a header row with “choice” above it", visible(cell))
}

fn rows<'s>(strays: &[&'s Stray]) -> Vec<&'s [String]> {
    strays.iter().map(|stray| &stray.row[..]).collect()
}

fn skips(strays: &[&Stray], headers: &[String]) -> Vec<Argument> {
    strays.iter().map(|stray| filter_option(headers, stray.column, &stray.label, RowFilter::skip)).collect()
}

/// Asks about the first heading among ballots that begins another vote.
fn ask_about_heading<'s>(
    mut strays: impl Iterator<Item = &'s Stray>,
    file: &str,
    headers: &[String],
    request: &Request,
    ledger: &mut Ledger,
) {
    let divides = |stray: &&Stray| match stray.divides {
        Some(Division::Named) => names_vote(&stray.label, &request.choices),
        Some(Division::OwnNames) => true,
        None => false,
    };
    let is_open = |stray: &&Stray| stray.kind != Kind::Confirmed && request.choices.decides();
    let Some(heading) = strays.find(|stray| is_open(stray) && divides(stray)) else { return };
    let ways = [
        Answer::advice(say!(
            "If so, save each vote as a file, and count it by itself. Name a runoff with --second-round."
        )),
        Answer::new(skips(&[heading], headers), say!("no, add them up")),
    ];
    ledger.ask(
        Check::VotesAddedUp,
        file,
        say!("Are the ballots below “{}” those of another vote?", visible(&heading.label)),
        ways,
    );
}

/// Leaving out what could be a ballot is a guess, which `--strict` does not allow.
fn doubt_left_out(strays: &[&Stray], file: &str, headers: &[String], decides: Decides, ledger: &mut Ledger) {
    if strays.is_empty() {
        return;
    }
    let skips = skip_rows(skips(strays, headers));
    let labels: BTreeSet<_> = strays.iter().map(|stray| visible(&stray.label)).collect();
    let options: Vec<_> = labels.iter().map(|label| Argument::same(label, label)).collect();
    let ways = [skips.clone(), Answer::new(options.clone(), say!("count all rows"))];
    let doubt = say!("some rows are taken for remarks ({}), and are not counted", strays.len());
    ledger.doubt(Check::StrayRows, file, doubt, decides(strays), ways);
    ledger.guess(skips);
    let all = Argument::typed(&options);
    ledger.tell(Remark::new(&say!("If a row that is taken for a remark is a ballot, add its option: {all}"), options));
}

/// The rows may name voters, so only the reading and the question quote them, and the result does not.
fn doubt_counted<'s>(
    strays: impl Iterator<Item = &'s Stray>,
    file: &str,
    headers: &[String],
    decides: Decides,
    ledger: &mut Ledger,
) {
    let is_open =
        |stray: &&Stray| stray.kind != Kind::Confirmed && stray.column < headers.len() && !stray.label.is_empty();
    // The count objects to a row that is too long, and its first cell may be a candidate with votes.
    let fits = |stray: &&Stray| stray.row.iter().skip(headers.len()).all(String::is_empty);
    let strays: Vec<_> = strays.filter(is_open).filter(fits).collect();
    if strays.is_empty() {
        return;
    }
    let (options, count) = (skips(&strays, headers), strays.len());
    let doubt =
        say!("some rows look like headings, remarks, signatures or unused lines ({count}), and are counted as ballots");
    ledger.doubt(Check::StrayRows, file, doubt, decides(&strays), [skip_rows(options.clone())]);
    let all = Argument::typed(&options);
    ledger.tell(Remark::new(&say!("To leave out the rows that look like no ballots, add {all}"), options));
}
