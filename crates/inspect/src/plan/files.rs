//! Sorts the input files into sets of ballots with one header, and the files beside them.

use std::collections::{BTreeSet, VecDeque};
use std::mem::take;

use rayon::prelude::*;
use saylau_checks::ballots::register;
use saylau_draft::ask::common::leave_out;
use saylau_draft::ask::{Answer, Argument, Check, Ledger};
use saylau_draft::request::columns::plain_headers;
use saylau_draft::request::{DraftChoices, DraftKind, Purpose, Request, RowFilter};
use saylau_draft::source::{self, Head, files};
use saylau_draft::words::choices::names_station;
use saylau_draft::words::rounds::{self, round_named};
use saylau_draft::words::{file_name, header_role};
use saylau_guess::compile::source::Source;
use saylau_guess::open::members::MemberList;
use saylau_guess::open::strays::Stated;
use saylau_guess::open::strays::search::find_strays;
use saylau_guess::propose::sample::{ColumnMatches, FileSet};
use saylau_guess::propose::{BallotContext, Stop};
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::input::InputPath;
use saylau_sheets::opening::{Wanted, is_workbook};
use saylau_statement::compile::visible;
use saylau_statement::{Assumed, Paper, Role, Shape, Statement};
use saylau_tally::count::Account;
use saylau_tally::message::say;

use super::classify::{OtherFiles, open_other_files, voting_sheets};
use super::members;

/// The input files, sorted into ballots and other sources.
#[derive(Default)]
pub(crate) struct DescribedFiles {
    /// The sets of ballot files, each with the start of its files.
    pub ballots: Vec<(FileSet, Vec<Head>)>,
    /// The registers and protocols given alongside the ballots.
    pub others: Vec<Source>,
    pub assumed: Vec<Assumed>,
    /// The options that leave out whole files or sheets.
    pub skips: Vec<Argument>,
    /// The tables in which no ballots were found.
    pub unread: Vec<Head>,
    /// The lists of members that are left out.
    lists: Vec<Head>,
    without_ballots: Vec<InputPath>,
    without_rows: Vec<InputPath>,
}

/// Samples every input file, and sorts them into sets of ballot files and other sources.
pub(crate) fn all(request: &Request, asking: &BallotContext, ledger: &mut Ledger) -> Result<DescribedFiles, Stop> {
    let Request { paths, look, choices, options, .. } = request;
    if choices.reading.is_some()
        || choices.told().any(|told| told.role == Role::Version || told.role.account().is_some())
    {
        return Err(Stop::NoBallots);
    }
    let (mut described, mut met) = (DescribedFiles::default(), vec![None; choices.columns.len()]);
    for (paths, is_second) in files_by_round(request)? {
        let sets = group_by_header(&paths, is_second, request, asking.stated(), &mut described.without_ballots)?;
        described.add_round(sheets_by_round(sets, is_second, request), request, asking, &mut met, ledger)?;
    }
    let (mut others, empty) = (take(&mut described.without_ballots), take(&mut described.without_rows));
    let lists: Vec<String> = described.lists.iter().map(Head::name).collect();
    described.assumed.extend(lists.iter().map(|name| members::note(name).into()));
    described.name_sheets();
    let heads = || described.ballots.iter().flat_map(|(_, heads)| heads);
    if let ([file, ..], [], None, false) = (&empty[..], &others[..], heads().next(), request.purpose == Purpose::Draft)
    {
        return Err(Error::new(
            ErrorKind::Empty,
            file.display().to_string(),
            say!("the file has a header and no rows below it"),
        )
        .into());
    }
    // The table readers support neither voters nor weights.
    let is_personal =
        described.ballots.iter().any(|(files, _)| !files.voters.columns.is_empty() || files.voters.weight.is_some());
    let insists = asking.insists || is_personal;
    let has_books = heads().any(|head| is_workbook(head.text.read_as.as_ref()));
    // Of a single sheet that has no blocks of ballots, the option can only mean its tables of totals.
    let means_tables =
        heads().count() == 1 && described.skips.is_empty() && described.ballots[0].0.vote.is_some() && !is_personal;
    if described.ballots.iter().all(|(files, _)| files.is_second)
        || means_tables
        || (!asking.are_marks
            && choices.told().all(|told| told.names_sheets())
            && members::lie_beside_totals(&described.ballots, &described.unread, choices))
        || (!insists
            && has_books
            && !choices.has_sheet_for_each_station()
            && voting_sheets(paths, look, options).iter().filter(|sheet| !lists.contains(sheet)).count() > 1)
    {
        return Err(Stop::NoBallots);
    }
    if let Some(error) = met.into_iter().flatten().find_map(Result::err) {
        // The column may be in a sheet of totals, beside one that merely lists people.
        let may_be_elsewhere = has_books && !others.is_empty() && choices.tells(&[Role::Votes]);
        return Err(if may_be_elsewhere { Stop::NoBallots } else { error.into() });
    }
    for file in empty {
        let name = visible(&file_name(&file));
        ledger.warn(
            Check::EmptyFile,
            say!("{name} has a header and no rows; if it should have ballots, they are missing from this result"),
        );
    }
    if choices.kind == DraftKind::Custom && choices.decides() {
        for list in described.lists.iter().chain(&described.unread) {
            register::check_weights(list, &described.ballots[0].0, ledger);
        }
    }
    others.retain(|path| heads().all(|head| head.path != *path));
    described.add_other_files(&others, request, &BallotContext { insists, ..asking.clone() })?;
    Ok(described)
}

/// Describes files with the same header. A question about a single one that `has_others` beside it offers to leave it out.
fn describe(
    heads: &[Head],
    has_others: bool,
    asking: &BallotContext,
    met: &mut ColumnMatches,
) -> Result<Option<FileSet>, Stop> {
    if head_totals(&heads[0].headers, asking.choices) {
        return Ok(None);
    }
    FileSet::describe(heads, asking, met).map_err(|stop| match (stop, heads) {
        (Stop::Error(error), [only]) if has_others => Stop::Error(error.offering(&[members::skip(only)])),
        (stop, _) => stop,
    })
}

/// Whether these `headers` say that a table has totals, whatever its cells look like: it has a column for each station,
/// or a row for each with its answers and its ballots.
fn head_totals(headers: &[String], choices: &DraftChoices) -> bool {
    let headers: Vec<&str> = headers.iter().map(String::as_str).collect();
    let Some((first, places)) = headers.split_first() else { return false };
    let statement = Statement::new(&headers, &[], &Paper::default(), choices.vote());
    let has_protocols = choices.columns.is_empty()
        && statement.shape() == Some(Shape::Wide)
        && !statement.has_ballots()
        && statement.has(Role::Station)
        && [Account::InBoxes, Account::OnList].into_iter().any(|account| statement.has(Role::Account(account)));
    has_protocols
        || (header_role(first) == Some(Role::Choice)
            && places.iter().filter(|header| names_station(header)).count() >= places.len().clamp(1, 2))
}

fn is_roll_call(heads: &[Head], asking: &BallotContext) -> bool {
    matches!(FileSet::describe(heads, asking, &mut Vec::new()), Ok(Some(files)) if !files.voters.columns.is_empty())
}

/// The input files of the first and the second round, each list flagged with whether it is the second. Tables named by
/// an option are removed from the first round.
pub(super) fn files_by_round(
    request @ Request { paths, hints, .. }: &Request,
) -> Result<[(Vec<InputPath>, bool); 2], Error> {
    let second = if hints.second_round.is_empty() { Vec::new() } else { files::expand(&hints.second_round)? };
    let apart = second.iter().cloned().chain(request.side_tables());
    let apart: BTreeSet<InputPath> = apart.filter_map(|path| path.canonicalize().ok()).collect();
    let mut first = files::expand(paths)?;
    first.retain(|path| apart.is_empty() || !path.canonicalize().is_ok_and(|path| apart.contains(&path)));
    Ok([(first, false), (second, true)])
}

/// Says of each set whether it is the second round. Where the names of sheets say so, they are parted from the others.
fn sheets_by_round(sets: Vec<Vec<Head>>, are_second: bool, request: &Request) -> VecDeque<(Vec<Head>, bool)> {
    let sheets = sets.iter().flatten().filter_map(|head| head.dialect.sheet.as_deref());
    let sheets = sheets.filter(|sheet| !request.filters.iter().any(|filter| filter.skips_sheet(sheet)));
    let has_both = request.choices.may_have_runoff()
        && request.hints.second_round.is_empty()
        && !request.hints.is_runoff
        && request.joins_sheets_of_rounds()
        && rounds::name_both(sheets);
    let is_runoff = |head: &Head| head.dialect.sheet.as_deref().and_then(round_named) == Some(true);
    let parted = sets.into_iter().flat_map(|heads| {
        let (second, first) = heads.into_iter().partition(|head| are_second || (has_both && is_runoff(head)));
        [(first, false), (second, true)]
    });
    parted.filter(|(heads, _): &(Vec<Head>, bool)| !heads.is_empty()).collect()
}

/// Opens the files and groups them by header. Those without rows go to `others`, and so do unreadable ones unless they
/// `must_open`.
fn group_by_header(
    paths: &[InputPath],
    must_open: bool,
    request: &Request,
    stated: Stated,
    others: &mut Vec<InputPath>,
) -> Result<Vec<Vec<Head>>, Error> {
    let (wanted, mut alike) = (source::wanted("", &request.look)?, Vec::<Vec<Head>>::new());
    let heads: Vec<_> =
        paths.par_iter().enumerate().map(|(at, path)| heads_of(path, &wanted, at == 0, paths.len(), stated)).collect();
    for (path, heads) in paths.iter().zip(heads) {
        let heads = if must_open { heads? } else { heads.unwrap_or_default() };
        others.extend(heads.is_empty().then(|| path.clone()));
        for head in heads {
            match alike.iter_mut().find(|heads| {
                heads[0].headers == head.headers && vote_of(&heads[0], request) == vote_of(&head, request)
            }) {
                Some(heads) => heads.push(head),
                None => alike.push(vec![head]),
            }
        }
    }
    Ok(alike)
}

/// The name of the vote in a file or sheet, if `--column` says that each has its own.
fn vote_of(head: &Head, request: &Request) -> Option<String> {
    let told = request.choices.told().find(|told| told.role == Role::Contest && told.names_files())?;
    let name = if told.columns == "file" { head.path.file_stem() } else { head.path.parent()?.file_name() };
    let are_sheets = told.columns == "file" && request.paths == std::slice::from_ref(&head.path);
    let sheet = head.dialect.sheet.clone().filter(|_| are_sheets);
    let is_column = head.headers.iter().any(|header| header == told.columns);
    sheet.or(Some(name?.to_string_lossy().into_owned())).filter(|_| !is_column)
}

/// Reads the start of one of so many `files`, or of every sheet of a workbook if no sheet is named.
fn heads_of(
    path: &InputPath,
    wanted: &Wanted,
    is_sampled: bool,
    files: usize,
    stated: Stated,
) -> Result<Vec<Head>, Error> {
    let head = Head::open(path, wanted);
    let is_book = match &head {
        Ok(head) => head.as_ref().is_some_and(|head| is_workbook(head.text.read_as.as_ref())),
        Err(error) => !error.sheets_meant().is_empty(),
    };
    let sheets = if is_book && wanted.sheet.is_none() { source::sheets(path, wanted) } else { Vec::new() };
    let of_sheet = |sheet: String| Head::open(path, &Wanted { sheet: Some(sheet), ..wanted.clone() }).ok().flatten();
    let mut heads =
        if sheets.is_empty() { Vec::from_iter(head?) } else { sheets.into_iter().filter_map(of_sheet).collect() };
    for head in &mut heads {
        find_strays(head, files, stated);
    }
    heads.iter_mut().skip(usize::from(is_sampled)).for_each(Head::shorten);
    Ok(heads)
}

impl DescribedFiles {
    /// Describes the `sets` of files with one header, each with whether it is the second round.
    fn add_round(
        &mut self,
        mut sets: VecDeque<(Vec<Head>, bool)>,
        request: &Request,
        asking: &BallotContext,
        met: &mut ColumnMatches,
        ledger: &mut Ledger,
    ) -> Result<(), Stop> {
        for (heads, _) in &mut sets {
            heads.retain(|head| !self.skip(head, request.filters));
            let empty = heads.extract_if(.., |head| !head.has_rows);
            self.without_rows.extend(empty.filter(|head| head.dialect.sheet.is_none()).map(|head| head.path));
        }
        sets.retain(|(heads, _)| !heads.is_empty());
        let has_others = sets.len() > 1;
        let list = |heads: &[Head]| has_others.then(|| members::list(heads, &request.choices)).flatten();
        let lists: Vec<_> = sets.iter().map(|(heads, _)| list(heads)).collect();
        while let Some((heads, is_second)) = sets.pop_front() {
            let list = list(&heads);
            if list == Some(MemberList::Clerical) && lists.iter().any(|other| *other != list) {
                self.lists.extend(heads);
                continue;
            }
            match describe(&heads, has_others, asking, met)? {
                // A form's description fixes the number of rows above its header, so split files that differ in it.
                Some(files)
                    if files.form.is_some()
                        && files.dialects.iter().any(|dialect| dialect.titles != files.dialects[0].titles) =>
                {
                    let (one, others) =
                        heads.into_iter().partition(|head| head.dialect.titles == files.dialects[0].titles);
                    sets.extend([(one, is_second), (others, is_second)]);
                }
                Some(files) => {
                    if let Some(MemberList::Unclear(header)) = list.filter(|_| lists.contains(&None)) {
                        members::warn(&heads, &header, ledger);
                    }
                    for name in heads.iter().filter(|head| head.is_cut_off).map(|head| visible(&head.name())) {
                        ledger.remark(
                            Check::CutOffFile,
                            say!(
                                "the last row of {name} ends after its first cell; check that the file is not cut off"
                            ),
                        );
                    }
                    let vote = vote_of(&heads[0], request);
                    self.ballots.push((FileSet { is_second, vote, ..files }, heads));
                }
                None if is_second => return Err(Stop::NoBallots),
                // Taken together, roll calls of the same people have no column in which each row has its own voter.
                None if has_others && heads.len() > 1 && is_roll_call(&heads[..1], asking) => {
                    sets.extend(heads.into_iter().map(|head| (vec![head], false)));
                }
                None => self.leave_out(heads),
            }
        }
        Ok(())
    }

    /// Reads the files that are not ballots as a register, or as protocols to check the ballots against. Asks about any
    /// that fit neither.
    fn add_other_files(&mut self, paths: &[InputPath], request: &Request, asking: &BallotContext) -> Result<(), Stop> {
        let OtherFiles { sources, left_out, other_ballots, unknown } =
            open_other_files(paths, &request.look, asking.choices)?;
        if let Some(file) = other_ballots.or(unknown.filter(|_| asking.insists)) {
            let path = paths.iter().find(|path| file.starts_with(&*path.to_string_lossy())).unwrap_or(&paths[0]);
            let skip = leave_out("file", &file_name(path));
            return Err(BallotContext { file, ..asking.clone() }.unclear(
                Check::UncountedTable,
                say!("this file is not like the ballots beside it, and would not be counted. What is it?"),
                [
                    Answer::new([Argument::placeholder("voters", "FILE")], say!("how many may vote")),
                    Answer::new([Argument::placeholder("candidates", "FILE")], say!("who stands")),
                    Answer::new(
                        [Argument::column("choice", "N").with_placeholder()],
                        say!("ballots too, with the choice in column N"),
                    ),
                    skip,
                ],
            ));
        }
        self.unread.retain(|head| sources.iter().flat_map(|source| &source.files).all(|file| file.path != head.path));
        self.others = sources;
        self.assumed.extend(left_out.into_iter().map(Assumed::from));
        Ok(())
    }

    /// Lets the names of sheets stand for those of files in a round that has one workbook, unless `--column` calls that
    /// workbook a region or a constituency.
    fn name_sheets(&mut self) {
        for is_second in [false, true] {
            let sets = self.ballots.iter_mut().map(|(files, _)| files).filter(|files| files.is_second == is_second);
            let sets: Vec<&mut FileSet> = sets.collect();
            let paths: Vec<&InputPath> = sets.iter().flat_map(|files| &files.paths).collect();
            let is_open = |files: &&mut FileSet| {
                files.form.is_none()
                    && matches!(files.told[files.headers.len()], None | Some(Role::Station | Role::Ballot))
            };
            let are_sheets = paths.len() > 1 && paths.iter().all(|path| *path == paths[0]) && sets.iter().all(is_open);
            for files in sets {
                files.are_sheets = are_sheets;
            }
        }
    }

    /// Whether `--skip` names this file or sheet, which is then noted. A column headed `file` or `sheet` goes first.
    fn skip(&mut self, head: &Head, filters: &[RowFilter]) -> bool {
        let headers = plain_headers(&head.headers);
        let names_it = |filter: &&RowFilter| {
            filter.skips_file(&head.path) || head.dialect.sheet.as_ref().is_some_and(|sheet| filter.skips_sheet(sheet))
        };
        let Some(filter) = filters.iter().filter(names_it).find(|filter| filter.find(&headers).is_none()) else {
            return false;
        };
        let file = file_name(&head.path);
        let place = visible(&[&*file].into_iter().chain(head.dialect.sheet.as_deref()).collect::<Vec<_>>().join(", "));
        self.assumed.extend(filter.is_said().then(|| say!("as was asked, {place} is left out").into()));
        self.skips.push(filter.option());
        true
    }

    /// Sets aside files that hold no ballots, and notes each sheet that is therefore not counted.
    fn leave_out(&mut self, heads: Vec<Head>) {
        for head in heads {
            if let Some(sheet) = &head.dialect.sheet {
                self.assumed.push(say!("the sheet “{sheet}” holds no ballots, and is not counted").into());
            }
            self.without_ballots.push(head.path.clone());
            self.unread.push(head);
        }
    }
}
