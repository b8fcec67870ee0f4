//! Checks the loose ends of a ballot count: unused columns, possible copies of files, and options without effect.

mod answers;
pub mod apart;
mod columns;
pub mod constituencies;
pub(super) mod copies;
pub mod counted;
pub mod dittos;
mod lines;
pub mod names;
mod namesakes;
mod options;
pub mod register;
pub mod roll;
pub mod rows;
mod rulings;
mod total_rows;
pub mod votes;
mod weights;

use saylau_draft::ask::common::may_be_runoff;
use saylau_draft::ask::{Answer, Argument, Check, Ledger, Remark};
use saylau_draft::request::Request;
use saylau_draft::words::choices::{has_capitals, is_personal_name};
use saylau_draft::words::figures::first_number;
use saylau_draft::words::wording::value_counts;
use saylau_draft::words::{answer, file_name, has, quoted_names, range};
use saylau_guess::open::cut::MAX_BYTES;
use saylau_guess::propose::ballots::BallotSet;
use saylau_guess::propose::ballots::contests::Election;
use saylau_guess::propose::{BallotContext, Stop};
use saylau_guess::state::MAX_CATEGORIES;
use saylau_statement::compile::visible;
use saylau_statement::{Assumed, DraftRule, Role};
use saylau_tally::message::say;

use crate::ballots::copies::check_copies;
use crate::ballots::total_rows::check_total_rows;
use crate::ballots::weights::check_spelling_of_weights;
use crate::named_votes::{Added, AddedColumn, AddedRows, Part, sign_of_answers};
use crate::twins::{self, Titled};

/// A workbook with more ballots may be short, and too long to be divided once it is unpacked.
const MAX_TYPED_BALLOTS: u64 = 2000;

/// A drafted election with all its inputs, to be checked for loose ends.
pub struct LooseEnds<'l> {
    pub election: &'l Election,
    pub all: &'l [BallotSet],
    /// For each ballot set, the columns within whose values the ballot numbers restart.
    pub within: &'l [Vec<usize>],
    pub request: &'l Request<'l>,
    pub asking: &'l BallotContext<'l>,
}

impl LooseEnds<'_> {
    /// Runs every check, and records the resulting notes, warnings and questions in the ledger.
    pub fn check(&self, ledger: &mut Ledger) {
        for (table, read) in self.all.iter().enumerate() {
            (0..read.files.headers.len()).for_each(|at| self.check_column(table, at, ledger));
            let file = read.table.file();
            for (at, name) in
                [(file, "file"), (file + 1, "folder")].into_iter().filter(|(at, _)| read.files.told[*at].is_none())
            {
                if let Some((role, _)) = read.roles_of(at, table, self.election, &self.within[table]).first() {
                    ledger.guess(Answer::new(
                        [Argument::column(role.option(), name)],
                        say!("the name of a file counts as a place"),
                    ));
                }
            }
            self.check_parties(table, ledger);
            self.check_joined_spellings(table, ledger);
            self.check_rivals(read, ledger);
            if self.asking.choices.decides() {
                self.check_rejections(read, ledger);
                self.check_sides(read, ledger);
                self.check_lines(read, ledger);
                self.check_footnotes(table, ledger);
                rulings::check_legends(read, ledger);
                rulings::check_piles(read, self.asking.choices, ledger);

                super::transposed::check_points(read, self.request, ledger);
            }

            self.check_skipped_questions(read, ledger);
            if let (empty @ 1.., true) = (read.empty_rows(), self.asking.choices.decides()) {
                ledger.remark(Check::BlankBallots, rows::empty_lines(&read.files.paths, empty));
            }
            rulings::check_unknown(read, ledger);
            self.check_strays(read, ledger);
            check_copies(read, &self.within[table], ledger);

            check_spelling_of_weights(read, ledger);
            check_total_rows(read, self.request, ledger);
            for part in read.survey.iter().flat_map(|survey| &survey.export.parts) {
                let name = visible(&file_name(&part.paths[0]));
                part.doubts.iter().for_each(|doubt| ledger.warn(Check::ExportData, say!("in {name}, {doubt}")));
            }
        }
        self.check_named_votes(ledger);
        self.check_twins(ledger);
        self.check_marks(ledger);
        self.check_options(ledger);
    }

    /// Warns where votes of yes and no are headed by people, who may stand against each other. Where the most votes
    /// win, a surname is sign enough.
    fn check_rivals(&self, BallotSet { files, .. }: &BallotSet, ledger: &mut Ledger) {
        let choices = self.asking.choices;
        if !choices.decides() || choices.answers() {
            return;
        }
        let is_surname = |title: &str| has_capitals(title) && title.chars().all(char::is_alphabetic);
        let answered =
            self.election.contests.iter().filter(|contest| contest.meanings.keys().any(|cell| answer(cell).is_some()));
        let titles: Vec<_> = answered
            .filter_map(|contest| Some(&contest.in_file.as_ref()?.name))
            .filter(|title| {
                is_personal_name(title) || (choices.rule == Some(DraftRule::Plurality) && is_surname(title))
            })
            .collect();
        let is_rival = |at: &usize| files.told[*at].is_none() && titles.contains(&&files.headers[*at]);
        let columns: Vec<_> = (0..files.headers.len()).filter(is_rival).collect();
        if columns.len() > 1 {
            let names = quoted_names(columns.iter().map(|at| files.headers[*at].as_str()));
            let option = Argument::column("option", range(&columns));
            ledger.remark(
                Check::YesAndNo,
                Remark::new(
                    &say!("{names} are each counted as a vote of yes and no; if they are rivals, add {option}"),
                    [option],
                ),
            );
        }
    }

    fn check_twins(&self, ledger: &mut Ledger) {
        let contests =
            self.election.contests.iter().filter(|contest| !self.all[contest.parts[0].table].is_from_system());
        let all = contests.filter(|contest| contest.follows.is_none()).flat_map(|contest| {
            contest.papers.iter().map(|paper| Titled {
                title: if contest.papers.len() > 1 { &paper.constituency } else { &contest.name },
                names: paper.options.iter().map(|option| option.name.as_str()).collect(),
                places: 1,
            })
        });
        twins::check(&all.collect::<Vec<_>>(), |title| self.is_title(title), &self.asking.file, self.request, ledger);
    }

    /// Whether plain ballots have this cell for their contest or their constituency.
    fn is_title(&self, cell: &str) -> bool {
        let meant = self.request.hints.meant(cell);
        self.all.iter().zip(&self.election.areas).filter(|(read, _)| read.survey.is_none()).any(|(read, area)| {
            let mut values = read.roles.paper.iter().chain(area).flat_map(|at| &read.table.columns[*at].values);
            values.any(|value| value == cell || value == meant)
        })
    }

    /// Says how a question counts that some voters left empty. It is a warning if an outcome may depend on it.
    fn check_skipped_questions(&self, read: &BallotSet, ledger: &mut Ledger) {
        if !self.asking.choices.decides()
            || !read.has_skipped_questions()
            || self.election.counts_skipped_questions(self.all, self.request)
        {
            return;
        }
        let option = Argument::invalid("");
        let text = say!("A voter who left a question empty has no ballot in it; to count a blank one, add {option}");
        if self.request.counts_blank_ballots() {
            ledger.suggest(Check::BlankBallots, &text, option);
        } else {
            ledger.tell(Remark::new(&text, [option]));
        }
    }

    /// Warns of ballots with more marks than seats. It is a question if their header gives the seats as a limit.
    fn check_marks(&self, ledger: &mut Ledger) {
        let choices = self.asking.choices;
        let seats = match choices.rule {
            _ if choices.votes_each.is_some() => None,
            Some(DraftRule::Plurality) => choices.seats,
            Some(DraftRule::Majority) => Some(1),
            _ => None,
        };
        let contests = self.election.contests.iter().filter_map(|contest| contest.in_file.as_ref());
        let most = contests.filter(|contest| contest.votes_found).max_by_key(|contest| contest.votes_each);
        let Some((seats, contest)) = seats.zip(most).filter(|(seats, contest)| contest.votes_each > *seats) else {
            return;
        };
        let marks = contest.votes_each;
        if has(&contest.name, "at-most") && first_number(&contest.name) == Some(seats) {
            let ways = [(seats, say!("these ballots are invalid")), (marks, say!("count all rows"))];
            ledger.ask(
                Check::VotesEach,
                &self.asking.file,
                say!("The header allows {seats}, and some ballots have more marks. Do they count?"),
                ways.map(|(votes, meaning)| Answer::new([Argument::new("votes-each", votes)], meaning)),
            );
        } else {
            ledger.warn(Check::VotesEach, say!("ballots with up to {marks} marks count, although there {seats|is|are} only {seats} {seats|seat|seats}; --votes-each {seats} makes them invalid"));
        }
    }

    fn check_named_votes(&self, ledger: &mut Ledger) {
        let sets = || self.all.iter().filter(|read| !read.files.is_second && read.roles.round.is_none());
        let parts = sets().flat_map(|BallotSet { files, .. }| {
            files.paths.iter().zip(&files.dialects).enumerate().map(|(at, (path, dialect))| Part {
                path,
                sheet: dialect.sheet.as_deref(),
                titles: files.titles.get(at).map_or(&[], Vec::as_slice),
            })
        });
        let is_one = matches!(&self.election.contests[..], [only] if only.papers.len() == 1);
        let options =
            self.election.contests.iter().flat_map(|contest| &contest.papers).flat_map(|paper| &paper.options);
        let sign = sign_of_answers(options.map(|option| option.name.as_str()).filter(|_| is_one), self.asking.choices);
        let added = Added { parts: parts.collect(), is_one, has_stations: false, are_totals: false, sign };
        if added.check(&self.asking.file, self.request, ledger) {
            return;
        }
        for read in sets() {
            self.check_pair(read, is_one, ledger);
            if is_one && self.asking.choices.decides() {
                for column in added_columns(read, self.request) {
                    column.check(&read.files.display_name, true, self.asking.choices, ledger);
                }
            }
        }
    }

    /// Warns of one of two files or labels that has two names only: it may be the runoff of the other. The labels of
    /// short files are tried as rounds, which shows more.
    fn check_pair(&self, BallotSet { table, roles, files, .. }: &BallotSet, is_one: bool, ledger: &mut Ledger) {
        if !self.asking.choices.may_have_runoff() || self.asking.elects_lists() || self.request.hints.is_runoff {
            return;
        }
        let (names, is_open) = (&table.columns[table.file()], |at: &usize| !table.columns[*at].is_told);
        let are_added = is_one && !files.are_sheets && is_open(&table.file());
        if let Some(at) = are_added.then(|| roles.runoff_file(table)).flatten() {
            ledger.remark(Check::PossibleRunoff, say!("“{}” has two names only, and is added to the other file; if it is the runoff, name it with --second-round", visible(&names.values[at])));
        }
        let runoff = |at: usize| Some(visible(&table.columns[at].values[roles.evident_runoff(table, at)?]));
        let is_long = table.ballots.iter().sum::<u64>() > MAX_TYPED_BALLOTS
            || files.paths.iter().any(|path| path.length() > Some(MAX_BYTES));
        let columns = (0..files.headers.len()).chain(files.are_sheets.then(|| table.file()));
        if let Some(name) = columns.filter(|at| is_long && is_open(at) && !roles.choices.contains(at)).find_map(runoff)
        {
            ledger.remark(Check::PossibleRunoff, may_be_runoff(&name, Argument::placeholder("second-date", "DAY")));
        }
    }
}

/// The columns of a few values that hold no counted choice, and that no option speaks of.
fn added_columns<'b>(read: &'b BallotSet, request: &Request) -> Vec<AddedColumn<'b>> {
    let BallotSet { files, table, roles, survey } = read;
    let filters = files.filters(request.filters);
    let added = |at: usize| {
        let column = &table.columns[at];
        let mut not_motions = survey.iter().flat_map(|survey| &survey.not_motions);
        let values: Vec<_> =
            match not_motions.find(|contest| contest.name == column.header && !filters.contains_key(&at)) {
                Some(contest) => contest.choices.iter().map(|name| (name.as_str(), 0)).collect(),
                None => column
                    .values
                    .iter()
                    .map(String::as_str)
                    .zip(column.ballots.iter().copied())
                    .take(MAX_CATEGORIES + 1)
                    .collect(),
            };
        let role = if roles.station.contains(&at) { Role::Station } else { Role::Beside };
        let is_open = !column.is_told && !roles.choices.contains(&at);
        (is_open && (2..=MAX_CATEGORIES).contains(&values.len())).then(|| AddedColumn {
            headers: &files.headers,
            at,
            called: column.option(),
            role,
            values,
            rows: AddedRows::Ballots,
            sign: None,
        })
    };
    (0..files.headers.len()).filter_map(added).collect()
}

/// Reports the rows that `--only` and `--skip` left out. Fails if a filter matches no row, since it may be misspelt.
pub fn left_out(all: &[BallotSet], skipped_files: &[Argument], request: &Request) -> Result<Vec<Assumed>, Stop> {
    let mut assumed = Vec::new();
    for filter in request.filters.iter().filter(|filter| !skipped_files.contains(&filter.option())) {
        let columns = all.iter().filter_map(|read| {
            let (at, _) = read.files.filters(std::slice::from_ref(filter)).pop_first()?;
            Some((read, at, &read.table.columns[at]))
        });
        let (mut values, mut is_private) = (Vec::new(), false);
        for (read, at, column) in columns.clone() {
            let left_out = read
                .table
                .left_out
                .iter()
                .filter(|((other, _), _)| *other == at)
                .map(|((_, cell), rows)| (cell.as_str(), *rows));
            values.extend(column.values.iter().map(String::as_str).zip(column.ballots.iter().copied()).chain(left_out));
            let strays = read.files.strays.iter().map(|stray| &stray.row).chain(&read.table.stray_rows);
            values.extend(strays.filter_map(|row| Some((row.get(at).filter(|cell| filter.fits(cell))?.as_str(), 1))));
            is_private |= column.hint == Some(Role::Voter);
        }
        if !values.iter().any(|(cell, _)| filter.fits(cell)) {
            let has = columns.count() > 0;
            return Err(filter
                .unmet(has.then(|| if is_private { say!("voters") } else { value_counts(&values) }).as_ref())
                .into());
        }
    }
    for BallotSet { table, files, .. } in all {
        let filters = files.filters(request.filters);
        let is_said = |((at, _), _): &(&(usize, String), &u64)| {
            filters.get(at).is_none_or(|filters| filters.iter().any(|filter| filter.is_said()))
        };
        let left_out: Vec<_> = table.left_out.iter().filter(is_said).collect();
        for cells in left_out.chunk_by(|((one, _), _), ((next, _), _)| one == next) {
            let column = &table.columns[cells[0].0.0];
            let values: Vec<(&str, u64)> = cells.iter().map(|((_, cell), rows)| (cell.as_str(), **rows)).collect();
            let rows: u64 = values.iter().map(|(_, rows)| rows).sum();
            assumed.push(Assumed::from(if column.hint == Some(Role::Voter) {
                say!("as was asked, {rows} {rows|ballot|ballots} of certain voters {rows|is|are} left out")
            } else {
                say!(
                    "as was asked, the rows with {values} under “{}” are left out",
                    column.display_name(),
                    values = value_counts(&values)
                )
            }));
        }
    }
    Ok(assumed)
}
