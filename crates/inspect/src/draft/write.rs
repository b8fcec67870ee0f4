//! Writes the text of a drafted `election.toml`.

mod ballot_sources;
mod ballots;
mod copy;
mod described;
mod form;
mod profile;
mod rule;
mod sources;

use std::fmt::Write;
use std::path::PathBuf;

use saylau_columns::words::Word;
use saylau_tally::message::{Message, say};
use saylau_tally::text::Language;

pub(crate) use self::ballots::{Ballots, of_ballots};
pub(crate) use self::copy::of_copy;
pub(crate) use self::profile::by_profile;
use super::contests::{self, CONTEST, Contest};
use super::options::visible;
use super::reported::Remarks;
use super::{Assumed, BallotOption, Draft, DraftChoices, DraftError, DraftKind, Open, day, place};
use crate::describe::words::answer;
use crate::open::OpenTable;
use crate::source::{Holds, Source};

use saylau_cvr::votes_in;

/// A column's header longer than this is named by its position, and its header stands in a comment.
const LONGEST_NAME: usize = 40;

/// What a draft is for.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Use {
    /// It is the election, with everything open that the files do not say.
    #[default]
    Kept,
    /// It only adds up, and leaves nothing open that would stop that.
    Counted,
}

/// The election of some sources, with what was `assumed` when they were read.
pub(crate) fn of_sources(
    sources: &[Source],
    assumed: &[Assumed],
    choices: &DraftChoices,
    used: Use,
) -> Result<Draft, DraftError> {
    let (contests, placed) = (contests::of(sources, choices)?, place::of(sources));
    if contests.contests.is_empty() {
        return Err(DraftError::NothingToCount);
    }
    let mut writer = Writer { used, ..Writer::default() };
    let counted = sources.iter().find(|source| !matches!(source.holds, Holds::Register(..))).unwrap_or(&sources[0]);
    let remarks: Vec<Remarks> = sources.iter().map(|source| source.remarks.clone()).collect();
    writer.head(&counted.files[0].path.to_string_lossy(), &remarks, assumed, choices);
    let votes_a_ballot = sources.iter().find_map(|source| source.described()?.votes_a_ballot);
    let above = if contests.contests.len() > 1 { &[] } else { &counted.remarks.above[..] };
    for contest in &contests.contests {
        writer.contest(contest, &Around { several: contests.contests.len() > 1, above, votes_a_ballot }, choices);
    }
    writer.sources(sources, choices, &placed);
    Ok(writer.finish(placed.files))
}

/// The election of protocols whose votes are yet to come. Nobody could be elected by it.
pub(crate) fn of_blank_form(open: &OpenTable, choices: &DraftChoices) -> Draft {
    let files = place::of_paths(open.files.iter().map(|file| &*file.path));
    let mut writer = Writer::default();
    writer.head(&files[0].1, &[], &[], choices);
    writer.contest(
        &Contest { id: CONTEST.to_owned(), votes_each: 1, ..Contest::default() },
        &Around::default(),
        choices,
    );
    writer.line("\n[[source]]");
    writer.key("files", &list(files.iter().map(|(_, name)| name)));
    writer.key("contest", &text(CONTEST));
    writer.opened(open.files[0].encoding(), open.files[0].delimiter, choices);
    writer.open(Open::Station, "# columns = { station = 1 }  # OPEN: the column that names the station");
    writer.line("# figures = { \"*\" = [2, 3] }  # OPEN: the columns of the votes");
    writer.finish(files)
}

/// What the table of a contest says of it.
#[derive(Default)]
struct Around<'a> {
    /// Whether there are other contests.
    several: bool,
    /// What stands above the table of an only contest, such as `City Council (Vote for 3)`.
    above: &'a [String],
    /// How many votes there are for each ballot, where there are more than ballots.
    votes_a_ballot: Option<u128>,
}

#[derive(Default)]
struct Writer {
    out: String,
    open: Vec<Open>,
    assumed: Vec<Assumed>,
    /// Whether ballots are counted, so that protocols only check them.
    has_ballots: bool,
    /// Whether the tables have no figure for one answer of a question.
    lacks_an_answer: bool,
    used: Use,
}

impl Writer {
    fn finish(self, files: Vec<(PathBuf, String)>) -> Draft {
        Draft { toml: self.out, files, copy: None, open: self.open, assumed: self.assumed }.stating_assumptions()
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

    /// All that stands above the contests. The first `file` may give the identifier.
    fn head(&mut self, file: &str, remarks: &[Remarks], assumed: &[Assumed], choices: &DraftChoices) {
        self.opening(&stem(file), remarks.iter().find_map(|remarks| remarks.title.as_deref()), choices);
        for assumed in assumed {
            self.check_about("", assumed.why.clone(), assumed.about.clone());
        }
        let stated = || remarks.iter().filter_map(|remarks| remarks.stations.as_ref());
        // Of several tables each has stations of its own, and any may say that its count is not complete.
        let is_one = remarks.iter().filter(|remarks| remarks.stations.is_some()).count() == 1;
        if let Some(stated) = stated().find(|stated| stated.in_part || is_one) {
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
        } else if let Some(said) = remarks.iter().find_map(|remarks| remarks.in_part.as_ref()) {
            self.check("", say!("the count is not complete: “{said}”"));
            if self.used == Use::Kept {
                self.open(
                    Open::Stations,
                    &format!("stations = \"?\"  # OPEN: how many there are; the file says “{said}”"),
                );
            }
        }
    }

    fn begin_contest(&mut self, id: &str, choices: &DraftChoices) {
        self.line("\n[[contest]]");
        self.key("id", &text(id));
        self.key("kind", &text(choices.kind.name()));
        let is_national = matches!(choices.kind, DraftKind::MajilisConstituency | DraftKind::Senate);
        self.assumed_of_contest(is_national.then_some("constituencies").into_iter());
        if choices.kind != DraftKind::Custom || choices.base.as_deref() == Some("ballots") {
            self.line("unstated_invalid = \"zero\"  # where a station states no invalid ballots; the result says so");
        }
    }

    fn contest(&mut self, contest: &Contest, around: &Around, choices: &DraftChoices) {
        self.begin_contest(&contest.id, choices);
        if let Some(title) = &contest.title {
            self.key("title", &text(title));
        }
        if choices.kind == DraftKind::Custom && !choices.answers() && !choices.counts_rounds() {
            let most = u64::try_from(contest.options.len()).unwrap_or(u64::MAX);
            let said = around.above.iter().filter_map(|note| votes_in(note)).find(|votes| *votes <= most).unwrap_or(1);
            match (choices.votes_among(most).unwrap_or(contest.votes_each.max(said)), around.votes_a_ballot) {
                (1, Some(votes)) if choices.votes_each.is_none() => self.check(
                    &format!("# votes_each = {votes}"),
                    say!(
                        "there are more votes than ballots; if a voter has several, write how many, or say --votes-each"
                    ),
                ),
                (1, _) => {}
                (each, _) => self.key("votes_each", &each.to_string()),
            }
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
                self.check(
                    "constituency = [{ id = \"1\" }]",
                    say!("all ballots are of one constituency, as no column names any"),
                );
            }
        }
        if choices.kind == DraftKind::Custom {
            let title = contest.title.as_ref().unwrap_or(&contest.id);
            self.rule(choices, std::iter::once(title).chain(around.above).map(String::as_str), around.several || apart);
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
                Some("against-all") if choices.counts_rounds() => {
                    self.check("", say!("{} is counted like a candidate, and can win", visible(&option.name)));
                }
                Some(role @ ("against-all" | "write-in" | "withdrawn")) if !answers => self.key("role", &text(role)),
                _ if answers => {
                    unsaid = true;
                    self.line("# role = \"yes\"  # OPEN: yes or no");
                }
                _ => {}
            }
        }
        let is_russian = options.iter().any(|option| !option.name.is_ascii());
        for (role, words) in [("yes", ["Yes", "Да"]), ("no", ["No", "Нет"])] {
            // A program that adds up writes no row for an answer that nobody gave.
            if matches!(options, [only] if answers && !unsaid && answer(&only.name) != Some(role == "yes")) {
                self.line(&format!(
                    "\n[[{table}]]\nid = {}\nrole = {}",
                    text(words[usize::from(is_russian)]),
                    text(role)
                ));
                self.lacks_an_answer = true;
            }
        }
        if unsaid && !self.open.contains(&Open::Answers) {
            self.open.push(Open::Answers);
        }
    }

    /// The encoding, the place of the table and the separator.
    fn opened(&mut self, encoding: Option<&str>, delimiter: u8, choices: &DraftChoices) {
        if let Some(encoding) = choices.encoding.as_deref().or(encoding) {
            let encoded = format!("encoding = {}", text(encoding));
            if choices.encoding.is_some() || encoding.starts_with("utf-") {
                self.line(&encoded);
            } else {
                self.check(&encoded, say!("the letters are read as {encoding}; check the names"));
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

/// The name of a file without its folder and its endings.
fn stem(path: &str) -> String {
    let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
    let stem = name.split('.').find(|part| !part.is_empty()).unwrap_or("election");
    stem.to_owned()
}

/// A text with the quotes and escapes of the format.
pub(crate) fn text(text: &str) -> String {
    // A key cannot stand on several lines.
    if text.contains('\n') {
        let escaped = |sign: char| {
            if sign.is_control() || "\"\\".contains(sign) { format!("\\u{:04X}", u32::from(sign)) } else { sign.into() }
        };
        return format!("\"{}\"", text.chars().map(escaped).collect::<String>());
    }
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
