//! An election of a table as its figures prove it: a source without a layout, whose options are those that the file names.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use saylau_cvr::votes_in;
use saylau_reading::column::{Column, Groups, Kind};
use saylau_reading::grid::Class;
use saylau_reading::words::{self, Header};
use saylau_reading::{Reading, Table};
use saylau_tally::count::Account;
use saylau_tally::message::{Message, say};

use super::super::BallotOption;
use super::super::options::{can_be_id, role, visible};
use super::super::seats;
use super::{Writer, answers, splits, text};
use crate::proven::{no_votes, plain};
use crate::settle::UNCHECKED;
use crate::whole::line_of;
use crate::{Draft, DraftChoices, DraftKind, Inspected, Role};

/// Rows that are passed over are named by no more cells than this.
const CELLS: usize = 100;

/// Where the figures of a table stand, in the terms of `election.toml`. Columns are positions, 1 for the first.
#[derive(Clone, Debug, Default)]
pub(crate) struct Described {
    says: Vec<Message>,
    /// The names by which the columns of the contest call each, and whether each region decides for itself in it.
    contests: Vec<(String, bool)>,
    /// The column that names these regions.
    region: Option<usize>,
    /// The column that no file has: it names the file of each row.
    file: Option<usize>,
    header: (u64, u64),
    /// The choices, where they may be the answers to a question.
    answers: Vec<BallotOption>,
    /// The lines of the data, where others stand below them.
    lines: Option<(u64, u64)>,
    headers: BTreeMap<usize, String>,
    /// How the header of each table begins, where several with a title each stand below each other.
    tables: Option<String>,
    /// All columns that name places, and those that tell stations apart.
    places: Vec<usize>,
    station: Vec<usize>,
    constituency: Option<usize>,
    contest: Vec<usize>,
    choice: Vec<usize>,
    votes: Vec<usize>,
    /// The columns that are choices, where a row is a place.
    options: Vec<usize>,
    /// Those beside them that are known to be none.
    no_votes: Vec<usize>,
    /// Columns that count ballots, and cells that stand for ballots without a choice.
    accounts: BTreeMap<Account, usize>,
    spellings: BTreeMap<String, Account>,
    /// Rows that are sums of others, or stand there twice, by their cells.
    drop: BTreeMap<usize, BTreeSet<String>>,
    /// Whether that is one row, the total of all others, which can be checked.
    is_total: bool,
}

impl Described {
    /// What a table is by this reading; nothing where the language of `election.toml` cannot say it.
    pub(crate) fn of(table: &Table, reading: &Reading) -> Option<Self> {
        let roles = &reading.roles;
        let positions = |columns: &[usize]| columns.iter().map(|at| at + 1).collect::<Vec<_>>();
        let long = !roles.votes.is_empty();
        if reading.facts.ballots || (roles.contests.is_empty() && reading.contests.len() > 1) {
            return None;
        }
        let head = u64::try_from(table.head.len()).ok()?;
        let last = table.head_line.unwrap_or(0);
        let below = table.others.last().is_some_and(|(line, _)| table.lines.last().is_some_and(|data| line > data));
        let column = |at: &usize| table.columns.get(*at);
        let constituency = roles.places.iter().filter_map(column).find(|one| one.header == Some(Header::Contest));
        // The titles of tables below each other are a column that no line of the file has.
        let titles = table.columns.last().filter(|last| table.head.last().is_some_and(|head| last.at >= head.len()));
        let mut headers = headers(table);
        let tables = titles.and_then(|titles| {
            let head = table.head.last()?;
            let unnamed = head.iter().enumerate().filter(|(_, name)| name.is_empty());
            headers.extend(unnamed.map(|(at, _)| (at + 1, format!("column {}", at + 1))));
            headers.insert(titles.at + 1, "title".to_owned());
            head.iter().find(|cell| !cell.is_empty()).cloned()
        });
        let one = table.files.len() == 1;
        let of_data = |range: Option<(u64, u64)>| range.filter(|_| tables.is_none());
        let mut described = Self {
            says: says(table, reading),
            contests: contests(table, reading),
            region: roles.regions.first().map(|at| at + 1),
            file: table.file_column().map(|column| column.at + 1),
            answers: reading
                .contests
                .iter()
                .flat_map(|contest| &contest.options)
                .map(|(_, name, _)| answer(name))
                .collect(),
            header: of_data(Some(((last + 1).saturating_sub(head), last))).unwrap_or((1, 1)),
            lines: of_data((below && one).then(|| Some((*table.lines.first()?, *table.lines.last()?))).flatten()),
            places: positions(&roles.places),
            station: positions(&telling(table, &roles.places)),
            constituency: constituency.map(|column| column.at + 1),
            contest: positions(&roles.contests),
            choice: if long { positions(&roles.choices) } else { Vec::new() },
            votes: positions(&roles.votes),
            options: if long { Vec::new() } else { positions(&roles.choices) },
            drop: passed_over(table, reading)?,
            is_total: !long && roles.contests.is_empty() && matches!(reading.classes[..], [(_, Class::Total)]),
            no_votes: no_votes(table, reading),
            headers,
            tables,
            ..Self::default()
        };
        if long {
            let options = reading.contests.iter().flat_map(|contest| &contest.options);
            let voted_for: BTreeSet<&str> = options.map(|(_, name, _)| name.as_str()).collect();
            for (name, counts) in reading.facts.choices.iter().filter_map(|name| Some((&name.text, name.account?))) {
                if let Some(account) = account(counts) {
                    described.spellings.insert(name.clone(), account);
                } else if let ([choice], false) = (&described.choice[..], voted_for.contains(name.as_str())) {
                    // Below each contest may stand its sum.
                    described.drop.entry(*choice).or_default().insert(name.clone());
                }
            }
        } else {
            let columns = table.columns.iter().filter(|column| !roles.choices.contains(&column.at));
            for (account, column) in
                columns.filter_map(|column| Some((line_of(&column.name, column.account)?, column.at + 1)))
            {
                described.accounts.entry(account).or_insert(column);
            }
        }
        // A total that does not fit must not be dropped unchecked.
        (described.is_total || reading.misfit.is_none()).then_some(described)
    }

    /// Whether such an election can be drafted by it. Options that are found have no roles, and answers are listed for one question.
    pub(crate) fn fits(&self, choices: &DraftChoices) -> bool {
        let has_role = self.answers.iter().any(|option| matches!(option.role, Some("against-all" | "write-in")));
        if answers(choices) { self.contests.len() < 2 } else { !has_role && !choices.kind.in_constituencies() }
    }

    /// The same without what is said of ballots that are no votes.
    pub(crate) fn without_accounts(mut self) -> Self {
        self.accounts.clear();
        self.says.push(UNCHECKED);
        for (spelling, _) in std::mem::take(&mut self.spellings) {
            if let [choice] = self.choice[..] {
                self.drop.entry(choice).or_default().insert(spelling);
            }
        }
        self
    }

    /// Writes an election of it; `group` says how the files are written.
    pub(crate) fn draft(&self, files: &[(PathBuf, String)], group: &Inspected, choices: &DraftChoices) -> Draft {
        let mut writer = Writer::default();
        writer.head(std::slice::from_ref(group), choices);
        // Where a row is a place, what tells contests apart is where they are held.
        let held_in =
            if let ([column], []) = (&self.contest[..], &self.choice[..]) { Some(*column) } else { self.constituency };
        // Seats of its own make a place a contest.
        let of_seats = self.contests.iter().any(|(name, _)| seats::of([name.as_str()], None, true).number.is_some());
        let held_in = held_in.filter(|_| splits(choices) && self.choice.is_empty() && !of_seats);
        let contest: &[usize] = if held_in.is_some() { &[] } else { &self.contest };
        let constituency = held_in.or(self.region.filter(|_| splits(choices)));
        let contests =
            if contest.is_empty() { &[(String::from("contest"), held_in.is_some())] } else { &self.contests[..] };
        for (contest, apart) in contests {
            writer.begin_contest(contest, choices);
            if *apart && constituency.is_some() {
                writer.check("constituencies = \"as-found\"", say!("each constituency is decided separately"));
            }
            if !answers(choices) {
                writer.line("options = \"as-found\"  # whoever the file names");
            }
            if let Some(votes) = choices
                .votes_each
                .or_else(|| votes_in(contest))
                .filter(|votes| (2..100).contains(votes) && choices.kind == DraftKind::Custom)
            {
                writer.key("votes_each", &votes.to_string());
            }
            if choices.kind == DraftKind::Custom {
                let several = contests.len() > 1;
                let above = group.notes_above.iter().filter(|_| !several).map(|note| note.cell.as_str());
                let titles = std::iter::once(contest.as_str()).chain(above);
                writer.rule(choices, titles, several || (*apart && constituency.is_some()));
            }
            if answers(choices) {
                writer.options("contest.option", &self.answers, choices);
            }
        }
        writer.line("\n[[source]]");
        for says in &self.says {
            writer.check("", says.clone());
        }
        let names: Vec<String> = files.iter().map(|(_, name)| text(name)).collect();
        writer.key("files", &if let [one] = &names[..] { one.clone() } else { format!("[{}]", names.join(", ")) });
        if contest.is_empty() {
            writer.key("contest", &text("contest"));
        }
        writer.how_it_is_written(group, choices);
        writer.numbers(group);
        self.rows(&mut writer);
        if !self.no_votes.is_empty() {
            writer.key("not_votes", &self.named(&self.no_votes));
        }
        writer.line("[source.columns]");
        if self.station.is_empty() {
            writer.check(
                "station = { file = \"name\" }",
                say!("no column names polling stations, so the file counts as one"),
            );
        }
        let constituency: Vec<usize> = constituency.into_iter().collect();
        let region: Vec<usize> = group
            .roles
            .of(Role::Region)
            .into_iter()
            .filter(|at| self.tables.is_none() && self.places.contains(at))
            .take(1)
            .collect();
        let columns = [
            ("station", &self.station[..]),
            ("region", &region),
            ("constituency", &constituency),
            ("contest", contest),
            ("choice", &self.choice),
            ("votes", &self.votes),
        ];
        for (key, columns) in columns.into_iter().filter(|(_, columns)| !columns.is_empty()) {
            writer.key(key, &self.named(columns));
        }
        if !self.options.is_empty() {
            writer.line("[source.figures]");
            for (account, column) in &self.accounts {
                writer.key(account.name(), &self.named(&[*column]));
            }
            writer.key("\"*\"", &self.named(&self.options));
        }
        if !self.spellings.is_empty() {
            writer.line("[source.choices]");
            for (spelling, account) in &self.spellings {
                writer.key(&text(spelling), &text(account.name()));
            }
        }
        writer.finish(files.to_vec())
    }

    /// Writes which rows are the header, data and totals.
    fn rows(&self, writer: &mut Writer) {
        if let Some(begins) = &self.tables {
            writer.key("tables", &text(begins));
        }
        if self.header != (1, 1) {
            writer.key("header", &lines(self.header));
        }
        if let Some(data) = self.lines {
            writer.key("lines", &lines(data));
        }
        if !self.drop.is_empty() {
            let rule = |(column, cells): (&usize, &BTreeSet<String>)| {
                format!(
                    "{} = [{}]",
                    text(&self.header(*column)),
                    cells.iter().map(|cell| text(cell)).collect::<Vec<_>>().join(", ")
                )
            };
            let rules = self.drop.iter().map(rule).collect::<Vec<_>>().join(", ");
            let key = if self.is_total { "total" } else { "drop" };
            writer.check(&format!("{key} = {{ {rules} }}"), say!("not counted, as they are rows of totals"));
        }
    }

    fn header(&self, position: usize) -> String {
        self.headers.get(&position).cloned().unwrap_or_else(|| self.position(position).to_string())
    }

    /// Before the columns of tables below each other stands that of their titles.
    fn position(&self, column: usize) -> usize {
        column + usize::from(self.tables.is_some())
    }

    fn named(&self, columns: &[usize]) -> String {
        let name = |column: &usize| match self.headers.get(column) {
            _ if self.file == Some(*column) => "{ file = \"name\" }".to_owned(),
            Some(header) => text(header),
            None => self.position(*column).to_string(),
        };
        match columns {
            [one] => name(one),
            several => format!("[{}]", several.iter().map(name).collect::<Vec<_>>().join(", ")),
        }
    }
}

/// Where the votes and the names stand, and what else is to be looked at. Whoever chose a reading need not check what it is.
pub(crate) fn says(table: &Table, reading: &Reading) -> Vec<Message> {
    let roles = &reading.roles;
    let headed = |columns: &[usize]| {
        let called = |column: &Column| match visible(&column.name) {
            name if name.is_empty() => say!("column {}", column.at + 1),
            name => Message::same(format!("“{name}”")),
        };
        let names = columns.iter().filter_map(|at| table.columns.get(*at)).map(called);
        names.reduce(|before, name| say!("{before}, {name}")).unwrap_or_default()
    };
    let (votes, names, contests) = (headed(&roles.votes), headed(&roles.choices), headed(&roles.contests));
    let first = if reading.says == Message::default() {
        None
    } else if reading.facts.ballots {
        Some(say!("each row is a ballot, and {names} says what was chosen"))
    } else if roles.votes.is_empty() {
        let (first, last) = (headed(&roles.choices[..1]), headed(&roles.choices[roles.choices.len() - 1..]));
        let columns = roles.choices.len();
        Some(say!("each row is a place, and the {columns} columns from {first} to {last} are the choices"))
    } else if roles.contests.is_empty() {
        Some(say!("the votes are in {votes}, and the names in {names}"))
    } else {
        Some(say!("the votes are in {votes}, the names in {names} and the contests in {contests}"))
    };
    first.into_iter().chain(reading.notes.iter().map(plain)).collect()
}

/// Lines of a file as the key has them.
fn lines((first, last): (u64, u64)) -> String {
    if first == last { first.to_string() } else { text(&format!("{first}-{last}")) }
}

fn answer(name: &str) -> BallotOption {
    BallotOption { id: name.to_owned(), name: name.to_owned(), role: role(name), column: None }
}

/// As many of these columns as tell their rows apart as all of them do.
fn telling(table: &Table, columns: &[usize]) -> Vec<usize> {
    let count = |columns: &[usize]| {
        Groups::by(&columns.iter().map(|at| &table.columns[*at]).collect::<Vec<_>>(), table.rows()).count()
    };
    let all = count(columns);
    if let Some(one) = columns.iter().find(|column| count(&[**column]) == all) {
        return vec![*one];
    }
    let mut told = columns.to_vec();
    for column in columns.iter().rev() {
        let others: Vec<usize> = told.iter().copied().filter(|other| other != column).collect();
        if count(&others) == all {
            told = others;
        }
    }
    told
}

/// What the columns of the contest say of each that has votes, as the file of the election joins them.
fn contests(table: &Table, reading: &Reading) -> Vec<(String, bool)> {
    let columns: Vec<&Column> = reading.roles.contests.iter().filter_map(|at| table.columns.get(*at)).collect();
    let with_votes = reading.contests.iter().filter(|contest| !contest.options.is_empty());
    let order: BTreeMap<u32, usize> = with_votes.map(|contest| contest.number).zip(0..).collect();
    let mut seen = BTreeSet::new();
    let mut rows: Vec<(usize, usize)> = Vec::new();
    for fact in &reading.facts.list {
        let (row, Some(&at)) = (fact.row as usize, order.get(&fact.contest)) else { continue };
        if seen.insert((at, columns.iter().map(|column| column.cells[row]).collect::<Vec<_>>())) {
            rows.push((at, row));
        }
    }
    rows.sort_by_key(|(at, _)| *at);
    let mut found: Vec<(String, BTreeSet<usize>)> = Vec::new();
    for (at, row) in rows {
        let cells = columns.iter().map(|column| column.text(row)).filter(|cell| !cell.is_empty());
        let name = cells.collect::<Vec<_>>().join("/");
        match found.iter_mut().find(|(other, _)| *other == name) {
            Some((_, contests)) => drop(contests.insert(at)),
            None => found.push((name, BTreeSet::from([at]))),
        }
    }
    found.into_iter().map(|(name, contests)| (name, contests.len() > 1)).collect()
}

/// The headers that name their column better than its position: short, and on no other.
fn headers(table: &Table) -> BTreeMap<usize, String> {
    let [head] = &table.head[..] else { return BTreeMap::new() };
    let plain = |name: &str| {
        can_be_id(name)
            && !name.contains('*')
            && !name.starts_with(|first: char| first.is_ascii_digit() || first == '-')
    };
    let once = |name: &str| head.iter().filter(|other| *other == name).count() == 1;
    (1..).zip(head).filter(|(_, name)| plain(name) && once(name)).map(|(at, name)| (at, name.clone())).collect()
}

/// What tells the rows that are no figures of their own from the others; nothing where no column does.
fn passed_over(table: &Table, reading: &Reading) -> Option<BTreeMap<usize, BTreeSet<String>>> {
    let row = |(line, class): &(u64, Class)| {
        matches!(class, Class::Total | Class::Copy).then(|| table.lines.binary_search(line).ok()).flatten()
    };
    let rows: BTreeSet<usize> = reading.classes.iter().filter_map(row).collect();
    if rows.is_empty() {
        return Some(BTreeMap::new());
    }
    let tells = |column: &&Column| {
        let cells: BTreeSet<&str> = rows.iter().map(|row| column.text(*row)).collect();
        let of_others = || (0..table.rows()).filter(|row| !rows.contains(row)).map(|row| column.text(row));
        cells.len() <= CELLS
            && !cells.iter().any(|cell| cell.contains('*'))
            && !of_others().any(|cell| cells.contains(cell))
    };
    let names = table.columns.iter().filter(|column| !reading.roles.votes.contains(&column.at));
    let column =
        names.filter(|column| column.kind == Kind::Text || reading.roles.places.contains(&column.at)).find(tells)?;
    Some(BTreeMap::from([(column.at + 1, rows.iter().map(|row| column.text(*row).to_owned()).collect())]))
}

/// The account of the election's file that a word means.
pub(crate) fn account(account: words::Account) -> Option<Account> {
    match account {
        words::Account::Electors => Some(Account::OnList),
        words::Account::Ballots => Some(Account::InBoxes),
        words::Account::Invalid => Some(Account::Invalid),
        words::Account::Valid => Some(Account::Valid),
        _ => None,
    }
}
