//! Writes the text of a drafted `election.toml`.

mod ballots;
mod copy;
mod described;
mod profile;
mod rows;
mod rule;

use std::fmt::Write;
use std::path::PathBuf;

use saylau_columns::words::Word;
use saylau_tally::count::Account;
use saylau_tally::message::{Message, say};
use saylau_tally::text::Language;

pub(crate) use self::ballots::{Ballots, of_ballots};
pub(crate) use self::copy::copy;
pub(crate) use self::profile::by_profile;
use super::contests::{Contest, Contests, InFiles};
use super::options::visible;
use super::reported;
use super::{
    Assumed, Ballot, BallotOption, Draft, DraftChoices, DraftKind, Files, Open, Prepared, Rows, day, is_guess,
};
use crate::look;

use crate::{FileRead, Form, Inspected, Layout, Role, System, Unnamed, Why};

use saylau_cvr::votes_in;

/// A column's header longer than this is named by its position, and its header stands in a comment.
const LONGEST_NAME: usize = 40;

/// Of the headers of several columns in one comment no more characters than this are shown.
const LONGEST_OF_SEVERAL: usize = 80;

/// What decides where no file names a constituency.
const ONE_CONSTITUENCY: &str = "# constituency = [{ id = \"1\" }]  # OPEN: if all stations are of one constituency, take away the first #; if not, write constituencies = \"as-found\" here, and under [source.columns] which column names them: constituency = \"COLUMN\"";

/// The text of the file, what is open in it and what should be looked at.
pub(super) fn draft(prepared: &Prepared, choices: &DraftChoices, files: &Files, contests: &Contests) -> Draft {
    let groups = &prepared.groups;
    let has_ballots = groups.iter().any(|group| group.roles.layout.is_ballots());
    let mut writer = Writer { has_ballots, ..Writer::default() };
    writer.head(groups, choices);
    for contest in &contests.contests {
        writer.contest(contest, contests.contests.len() > 1, groups, choices);
    }
    writer.sources(prepared, choices, files, contests);
    writer.finish(files.files.clone())
}

#[derive(Default)]
struct Writer {
    out: String,
    open: Vec<Open>,
    assumed: Vec<Assumed>,
    /// Whether ballots are counted, so that protocols only check them.
    has_ballots: bool,
}

impl Writer {
    fn finish(self, files: Vec<(PathBuf, String)>) -> Draft {
        Draft { toml: self.out, files, copy: None, open: self.open, assumed: self.assumed }
    }

    /// The register and the sources of files that were looked at.
    fn sources(
        &mut self,
        Prepared { groups, rows }: &Prepared,
        choices: &DraftChoices,
        files: &Files,
        contests: &Contests,
    ) {
        for (((group, rows), names), told) in groups.iter().zip(rows).zip(&files.named).zip(&contests.groups) {
            match (rows, group.roles.layout) {
                (Rows::Described(described), _) => self.described((group, described), groups, names, choices),
                (_, Layout::Register) => self.register(group, names, choices),
                (_, Layout::Unknown) => self.unknown(group, names),
                _ => self.source((group, told), names, choices),
            }
        }
    }

    /// The identifier, the day and the title. Where a person gives no title, it is what stands `above` the table, or else what is elected.
    fn opening(&mut self, id: &str, above: Option<&str>, choices: &DraftChoices) {
        self.line("# Drafted by `saylau init` from the files beside it. Lines marked CHECK are assumptions: look at each of them.");
        let id = choices.id.as_deref().unwrap_or(id);
        self.key("id", &text(&visible(id)));
        match choices.date {
            Some(date) => self.key("date", &day(date)),
            None => self.open(Open::Date, "# date = YYYY-MM-DD  # OPEN: the day of voting"),
        }
        match (&choices.title, above) {
            (Some(title), _) => self.key("title", &text(&visible(title))),
            // Whoever reads the result sees the title, so it needs no word of warning there.
            (None, Some(title)) => {
                self.line(&format!(
                    "title = {}  # CHECK: the title is the first line of the file",
                    text(&visible(title))
                ));
            }
            (None, None) => {
                self.key("title", &in_three_languages(|language| choices.called().get(language).to_owned()));
            }
        }
    }

    /// What a contest takes from the files alone. That they have all stations is always among it.
    fn assumed_of_contest<'n>(&mut self, names: impl Iterator<Item = &'n str>) {
        let names: Vec<String> = names.chain(["stations"]).map(str::to_owned).collect();
        self.line(&format!(
            "assumed = {}  # CHECK: the result says so; take out what you have confirmed",
            list(&names)
        ));
    }

    fn head(&mut self, groups: &[Inspected], choices: &DraftChoices) {
        let file = groups.iter().flat_map(|group| &group.files).next().map_or("election", |file| file.path.as_str());
        self.opening(&stem(file), groups.first().and_then(title_above), choices);
        if let Some(stated) = groups.iter().find_map(reported::stations) {
            let (stations, said) = (format!("stations = {}", stated.stations), visible(&stated.said));
            if stated.in_part {
                let why = say!("not all have reported ({said}); nobody is elected until all are counted");
                self.check(&stations, why);
            } else {
                self.line(&format!("{stations}  # {said}"));
            }
            if let Some(reported) = stated.reported {
                self.key("reported", &reported.to_string());
            }
        } else if let Some(said) = groups.iter().find_map(reported::in_part) {
            self.open(Open::Stations, &format!("stations = \"?\"  # OPEN: how many there are; the file says “{said}”"));
        }
    }

    fn begin_contest(&mut self, id: &str, choices: &DraftChoices) {
        self.line("\n[[contest]]");
        self.key("id", &text(id));
        self.key("kind", &text(choices.kind.name()));
        self.assumed_of_contest(std::iter::empty());
    }

    fn contest(&mut self, contest: &Contest, several: bool, groups: &[Inspected], choices: &DraftChoices) {
        self.begin_contest(&contest.id, choices);
        if let Some(title) = &contest.title {
            self.key("title", &text(title));
        }
        if choices.kind == DraftKind::Custom && !choices.answers() {
            // `City Council (Vote for 3)` may stand above the table of an only contest.
            let above = groups.iter().flat_map(|group| &group.notes_above).filter(|_| !several);
            let most = u64::try_from(contest.options.len()).unwrap_or(u64::MAX);
            let said = above.filter_map(|note| votes_in(&note.cell)).find(|votes| *votes <= most).unwrap_or(1);
            match (choices.votes_each.unwrap_or(contest.votes_each.max(said)), groups.iter().find_map(votes_a_ballot)) {
                (1, Some(votes)) if choices.votes_each.is_none() => self.check(
                    &format!("# votes_each = {votes}"),
                    say!(
                        "there are more votes than ballots; if a voter has several, write how many, or say --votes-each"
                    ),
                ),
                (1, _) => {}
                (each, _) if contest.votes_found && choices.votes_each.is_none() => {
                    self.check(
                        &format!("votes_each = {each}"),
                        say!("no ballot has more than {each} marks; if more are allowed, say --votes-each"),
                    );
                }
                (each, _) => self.key("votes_each", &each.to_string()),
            }
        }
        if contest.ranked {
            self.check(
                "# ranks = \"first\"",
                say!("the ballots are ranked; first preferences are counted, and elect only where this line says so"),
            );
        }
        if contest.as_found {
            self.line("options = \"as-found\"  # whoever the files name");
        }
        let apart = contest.apart || choices.kind.in_constituencies();
        if apart && contest.papers.is_empty() {
            if contest.apart {
                self.line("constituencies = \"as-found\"  # in the files");
            } else {
                // The name of a file is no constituency, and neither is a column taken at random.
                self.open(Open::Constituency, ONE_CONSTITUENCY);
            }
        }
        if choices.kind == DraftKind::Custom {
            let title = contest.title.as_ref().unwrap_or(&contest.id);
            let above = groups.iter().flat_map(|group| &group.notes_above).filter(|_| !several);
            let titles = std::iter::once(title).chain(above.map(|note| &note.cell));
            self.rule(choices, titles.map(String::as_str), several || apart);
        }
        if choices.splits() && !contest.papers.is_empty() {
            for (constituency, options) in &contest.papers {
                self.line("\n[[contest.constituency]]");
                self.key("id", &text(constituency));
                self.options("contest.constituency.option", options, choices);
            }
            return;
        }
        if contest.options.is_empty() && !contest.as_found {
            self.open(
                Open::Options,
                "# OPEN: the options on the ballot paper, each as\n# [[contest.option]]\n# id = \"a\"",
            );
        }
        self.options("contest.option", &contest.options, choices);
    }

    fn options(&mut self, table: &str, options: &[BallotOption], choices: &DraftChoices) {
        let answers = choices.answers();
        let mut unsaid = false;
        if let Some(strange) = options.iter().find(|option| !answers && !option.may_stand(choices)) {
            let name = visible(&strange.name);
            self.check("", say!("the law has no names written in: the votes of {name} are not counted, and you have to say what they are"));
        }
        for option in options.iter().filter(|option| option.may_stand(choices)) {
            self.line(&format!("\n[[{table}]]"));
            self.key("id", &text(&option.id));
            if option.name != option.id {
                self.key("name", &text(&option.name));
            }
            match option.role {
                Some(role @ ("yes" | "no")) if answers => self.key("role", &text(role)),
                // Elsewhere it numbers rows.
                _ if answers && Word::Refusal.is(&option.name) => self.key("role", &text("no")),
                Some(role @ ("against-all" | "write-in")) if !answers => self.key("role", &text(role)),
                _ if answers => {
                    unsaid = true;
                    self.line("# role = \"yes\"  # OPEN: yes or no");
                }
                _ => {}
            }
        }
        if unsaid && !self.open.contains(&Open::Answers) {
            self.open.push(Open::Answers);
        }
    }

    fn register(&mut self, group: &Inspected, names: &[String], choices: &DraftChoices) {
        self.line("\n[register]");
        self.key("file", &text(names.first().map_or("", String::as_str)));
        self.lie_of_the_rows(group, choices);
        self.line("[register.columns]");
        self.places(group, choices);
        if let Some(columns) = group.roles.accounts().get(&Account::OnList) {
            self.columns("on_list", group, columns);
        }
    }

    fn unknown(&mut self, group: &Inspected, names: &[String]) {
        let lists_ballots = look::lists_ballots(&group.columns);
        let why = if lists_ballots {
            say!("it lists ballots without their votes")
        } else {
            say!("nothing in it was recognised")
        };
        self.line("");
        self.check("", say!("not used, for {why}: {files}", files = names.join(", ").replace('\n', " ")));
    }

    fn source(&mut self, (group, told): (&Inspected, &InFiles), names: &[String], choices: &DraftChoices) {
        let ballots = group.roles.layout.is_ballots();
        self.line("\n[[source]]");
        if matches!(group.form, Form::Records { system: System::List, .. }) {
            self.check("", say!("each row is taken for a ballot, and each column of choices or answers for a contest"));
        }
        self.key("kind", &text(if ballots { "ballots" } else { "protocols" }));
        self.key("layout", &text(group.roles.layout.name()));
        self.files(group, names);
        if !told.named && group.roles.layout != Layout::Cvr {
            self.key("contest", &text(&told.contest));
        }
        self.lie_of_the_rows(group, choices);
        self.blank_votes(group, &group.roles.of(Role::Option));
        let is_told = |at: &usize| group.roles.columns[at - 1].1 == Why::Person && group.roles.layout == Layout::Wide;
        let no_votes: Vec<usize> = group.roles.of(Role::Beside).into_iter().filter(is_told).collect();
        if !no_votes.is_empty() {
            self.columns("not_votes", group, &no_votes);
        }
        if told.left_out {
            self.line("other_contests = \"left-out\"");
        }
        self.line("[source.columns]");
        self.stations_columns(group);
        self.places(group, choices);
        if told.named {
            self.columns("contest", group, &told.columns);
        }
        if let Some(&first) = group.roles.of(Role::Ballot).first().filter(|_| ballots) {
            self.columns("ballot", group, &[first]);
        }
        if matches!(group.roles.layout, Layout::Wide | Layout::Columns) {
            self.accounts(group);
        }
        if !told.records.is_empty() {
            self.line("[source.contests]");
        }
        for (name, id) in &told.records {
            self.key(&text(name), &text(id));
        }
        self.ballot(group, &told.ballot, choices);
        self.versions(group);
    }

    /// The files of a source. Beside ballots, protocols only check them.
    fn files(&mut self, group: &Inspected, names: &[String]) {
        self.key("files", &list(names));
        if !group.roles.layout.is_ballots() && self.has_ballots {
            self.line("use = \"check\"  # the ballots are counted");
        }
    }

    /// The separator, the header, and what else a reader of rows must know.
    fn lie_of_the_rows(&mut self, group: &Inspected, choices: &DraftChoices) {
        self.how_it_is_written(group, choices);
        match group.form {
            Form::Rows => {
                if by_position(group) {
                    self.key("skip_rows", &group.header_rows.to_string());
                    self.line("header_rows = 0  # the header has fewer cells than the rows");
                } else if group.header_rows != 1 {
                    self.key("header_rows", &group.header_rows.to_string());
                }
                self.rows_passed_over(group);
                self.numbers(group);
            }
            Form::Columns(_) => self.numbers(group),
            Form::Records { .. } => {}
        }
    }

    /// The encoding, the place of the table and the separator.
    fn how_it_is_written(&mut self, group: &Inspected, choices: &DraftChoices) {
        let found = |file: &FileRead| file.read_as.as_ref().and_then(|read_as| read_as.encoding.clone());
        self.opened(group.files.iter().find_map(found).as_deref(), group.delimiter, choices);
    }

    /// The same, of a file in which this encoding and this separator were found.
    fn opened(&mut self, encoding: Option<&str>, delimiter: u8, choices: &DraftChoices) {
        if let Some(encoding) = choices.encoding.as_deref().or(encoding) {
            let encoded = format!("encoding = {}", text(encoding));
            if choices.encoding.is_some() || encoding.starts_with("utf-") {
                self.line(&encoded);
            } else {
                self.check(&encoded, say!("its letters are read as {encoding}: look at the names"));
            }
        }
        for (key, value) in [("member", &choices.member), ("sheet", &choices.sheet)] {
            if let Some(value) = value {
                self.key(key, &text(value));
            }
        }
        match delimiter {
            b',' => {}
            b'\t' => self.key("delimiter", &text("tab")),
            other => self.key("delimiter", &text(&char::from(other).to_string())),
        }
    }

    fn blank_votes(&mut self, group: &Inspected, votes: &[usize]) {
        let blank: u64 =
            votes.iter().filter_map(|position| group.columns.get(position - 1)).map(|column| column.blank).sum();
        if blank > 0 && !group.roles.layout.is_ballots() {
            self.check(
                "# empty_votes = \"zero\"",
                say!("blank cells of votes: {blank}; if they mean 0, write empty_votes = \"zero\", else their rows are not counted"),
            );
        }
    }

    /// Where the stations of a table on its side stand.
    fn stations_columns(&mut self, group: &Inspected) {
        let Form::Columns(turned) = &group.form else { return };
        self.key("line", &turned.line.to_string());
        if let Some(first) = turned.first_station {
            self.check(
                &format!("first_station = {first}"),
                say!("the columns before column {first} are read as totals"),
            );
        }
        if let Some(last) = turned.last_station {
            self.check(&format!("last_station = {last}"), say!("the columns after column {last} are read as totals"));
        }
        let merged: Vec<String> = turned.merged.iter().map(|&line| column_name(group, line)).collect();
        if !merged.is_empty() {
            self.line(&format!("merged = [{}]", merged.join(", ")));
        }
    }

    /// The station, its region and its constituency.
    fn places(&mut self, group: &Inspected, choices: &DraftChoices) {
        let ballots = group.roles.layout.is_ballots();
        match group.roles.station.as_slice() {
            [] if ballots => {}
            [] => self.open(Open::Station, "# station = 1  # OPEN: the column that names the station"),
            columns => self.columns("station", group, columns),
        }
        if let Unnamed::Stations(columns) = &group.unnamed {
            self.columns("station_else", group, columns);
        }
        if let Some(&region) = group.roles.of(Role::Region).first() {
            self.columns("region", group, &[region]);
        }
        let merged: Vec<String> = group.merged.iter().map(|&position| column_name(group, position)).collect();
        if !merged.is_empty() && group.roles.layout == Layout::Wide {
            let merged = merged.join(", ");
            self.check_about(&format!("merged = [{merged}]"), say!("empty cells repeat the cell above them"), merged);
        }
        if let Some(&constituency) = group.roles.of(Role::Constituency).first().filter(|_| choices.splits()) {
            self.columns("constituency", group, &[constituency]);
        }
    }

    fn accounts(&mut self, group: &Inspected) {
        let accounts = group.roles.accounts();
        if accounts.is_empty() {
            self.check("# [source.accounts]", say!("the files have votes only, and no totals to check them against"));
            return;
        }
        self.line("[source.accounts]");
        for (account, columns) in accounts {
            self.columns(account.name(), group, &columns);
        }
    }

    /// The columns of the options, and what marks them.
    fn ballot(&mut self, group: &Inspected, ballot: &Ballot, choices: &DraftChoices) {
        let with_column: Vec<(&BallotOption, usize)> = ballot
            .options
            .iter()
            .filter(|option| option.may_stand(choices))
            .filter_map(|option| Some((option, option.column?)))
            .collect();
        if let Some(((_, first), (_, last))) = with_column.first().zip(with_column.last()) {
            if with_column.iter().any(|(_, column)| is_guess(group.roles.columns[column - 1])) {
                let (first, last, columns) = (called(group, &[*first]), called(group, &[*last]), with_column.len());
                self.check("[source.options]", say!("the choices are {first} to {last}, {columns} in all"));
            } else {
                self.line("[source.options]");
            }
        }
        for (option, column) in with_column {
            let comment = header_in_comment(group, &[column]);
            let comment = if comment.is_empty() { comment } else { format!("  # {comment}") };
            self.line(&format!("{} = {}{comment}", text(&option.id), column_name(group, column)));
        }
        if !ballot.marks.is_empty() {
            self.line("[source.marks]");
        }
        for (mark, cells) in &ballot.marks {
            self.key(mark, &list(cells));
        }
    }

    /// A key with one column, or with several, and the headers of those named by position in a comment.
    fn columns(&mut self, key: &str, group: &Inspected, positions: &[usize]) {
        let named: Vec<String> = positions.iter().map(|&position| column_name(group, position)).collect();
        let value = if let [only] = named.as_slice() { only.clone() } else { format!("[{}]", named.join(", ")) };
        let line = format!("{key} = {value}");
        let header = header_in_comment(group, positions);
        if positions.iter().any(|position| is_guess(group.roles.columns[position - 1])) {
            self.check(&line, say!("{what} are in {names}", what = held(key), names = called(group, positions)));
        } else if header.is_empty() {
            self.line(&line);
        } else {
            self.line(&format!("{line}  # {header}"));
        }
    }

    fn key(&mut self, key: &str, value: &str) {
        self.line(&format!("{key} = {value}"));
    }

    /// A line that rests on what was only recognised, or none, and what a person should look at.
    fn check(&mut self, line: &str, why: Message) {
        self.check_about(line, why, String::new());
    }

    /// The same, with the cells that it is about.
    fn check_about(&mut self, line: &str, why: Message, about: String) {
        let between = if line.is_empty() { "" } else { "  " };
        self.line(&format!("{line}{between}# CHECK: {why}"));
        let assumed = Assumed { why, about };
        if !self.assumed.contains(&assumed) {
            self.assumed.push(assumed);
        }
    }

    fn open(&mut self, what: Open, line: &str) {
        if !self.open.contains(&what) {
            self.open.push(what);
        }
        self.line(line);
    }

    fn line(&mut self, line: &str) {
        // Writing to a text cannot fail.
        let _ = writeln!(self.out, "{line}");
    }
}

/// What the columns of a key hold.
fn held(key: &str) -> Message {
    match key {
        "station" | "station_else" | "region" | "constituency" => say!("the places"),
        "contest" => say!("the contests"),
        "choice" => say!("the voters' choices"),
        "valid" => say!("the valid ballots"),
        "invalid" => say!("the invalid ballots"),
        "in_boxes" => say!("the ballots cast"),
        _ => say!("other numbers of ballots"),
    }
}

/// Columns as a person knows them.
fn called(group: &Inspected, positions: &[usize]) -> Message {
    super::called(positions.iter().map(|position| (*position, group.columns[position - 1].header.as_str())))
}

/// The title that stands above a table.
fn title_above(group: &Inspected) -> Option<&str> {
    let note = group.notes_above.first()?;
    let is_title = note.cell.split_whitespace().count() > 1
        && note.text.trim() == note.cell.trim()
        && !Word::Reporting.is_in(&note.text);
    is_title.then_some(note.cell.as_str())
}

/// The headers of the columns that are named by their positions; of several columns only their beginnings.
fn header_in_comment(group: &Inspected, positions: &[usize]) -> String {
    let is_numbered = |position: &&usize| column_name(group, **position).parse::<usize>().is_ok();
    let headers = positions.iter().filter(is_numbered).map(|position| &group.columns[position - 1].header);
    let shown = |header: &String| match header.char_indices().nth(LONGEST_OF_SEVERAL) {
        Some((at, _)) if positions.len() > 1 => format!("{}…", visible(&header[..at])),
        _ => visible(header),
    };
    headers.filter(|header| !header.is_empty()).map(shown).collect::<Vec<_>>().join("; ")
}

/// How many votes there are for each ballot, the last one begun, where most ballots have more than one.
fn votes_a_ballot(group: &Inspected) -> Option<u128> {
    let options = group.roles.of(Role::Option);
    let columns = options.iter().map(|position| &group.columns[position - 1]);
    let (votes, ballots) = match group.roles.layout {
        Layout::Marks => {
            let marks = columns.flat_map(|column| &column.values).filter(|(mark, _)| mark != "0");
            (marks.map(|(_, times)| u128::from(*times)).sum::<u128>(), u128::from(group.rows))
        }
        Layout::Wide => {
            let accounts = group.roles.accounts();
            let sum = |account| {
                accounts.get(&account).map(|columns| columns.iter().map(|at| group.columns[at - 1].sum).sum::<u128>())
            };
            let ballots = sum(Account::Valid)
                .or_else(|| sum(Account::InBoxes)?.checked_sub(sum(Account::Invalid).unwrap_or(0)))?;
            // One wrong figure makes no second vote.
            let most = group.contradictions.iter().any(|contradiction| contradiction.rows * 2 > group.compared);
            (if most { columns.map(|column| column.sum).sum() } else { 0 }, ballots)
        }
        _ => return None,
    };
    (ballots > 0 && votes > ballots).then(|| votes.div_ceil(ballots))
}

/// How the file names a column: by its header where that is short and stands once, else by its position.
fn column_name(group: &Inspected, position: usize) -> String {
    let name = &group.columns[position - 1].name;
    let once = group.columns.iter().filter(|column| column.name == *name).count() == 1;
    // A number would look like a position.
    let plain = name.parse::<u64>().is_err()
        && !name.is_empty()
        && name.chars().count() <= LONGEST_NAME
        && *name == visible(name)
        && !name.contains('\n');
    if once && plain && group.header_rows > 0 && !by_position(group) { text(name) } else { position.to_string() }
}

/// Whether the header is passed over, since marks in rows of another length would be set aside.
fn by_position(group: &Inspected) -> bool {
    group.short_header && group.roles.layout == Layout::Marks
}

/// The name of a file without its folder and its endings.
fn stem(path: &str) -> String {
    let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
    let stem = name.split('.').find(|part| !part.is_empty()).unwrap_or("election");
    stem.to_owned()
}

/// A text with the quotes and escapes of the format.
pub(crate) fn text(text: &str) -> String {
    toml::Value::String(text.to_owned()).to_string()
}

/// A name as the format has it: once, where all languages have the same.
pub(crate) fn in_three_languages(name: impl Fn(Language) -> String) -> String {
    let [kazakh, russian, english] = Language::ALL.map(|language| text(&name(language)));
    if kazakh == english && russian == english {
        english
    } else {
        format!("{{ kk = {kazakh}, ru = {russian}, en = {english} }}")
    }
}

/// A list of such texts.
fn list<'t>(texts: impl IntoIterator<Item = &'t String>) -> String {
    format!("[{}]", texts.into_iter().map(|one| text(one)).collect::<Vec<_>>().join(", "))
}
