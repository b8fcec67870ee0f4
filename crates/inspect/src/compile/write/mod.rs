//! Writes the text of a drafted `election.toml`.

pub(crate) mod ballots;
pub(crate) mod copy;
mod described;
mod profile;
mod rule;
mod sources;

use std::path::PathBuf;

use saylau_columns::words::Word;
use saylau_cvr::votes_in;
use saylau_statement::compile::{Toml, list, text, visible};
use saylau_tally::message::say;

use super::contests::{self, CONTEST, Contest};
use super::source::{Contents, Source, name_sources};
use super::{BallotOption, Draft, Open, day};
use crate::ask::assumed::Assumed;
use crate::ask::error::DraftError;
use crate::open::folder::name_paths;
use crate::propose::totals::remarks::Remarks;
use crate::request::choices::{DraftChoices, DraftKind};
use crate::state::OpenTable;
use crate::words::answer;
use crate::words::wording::in_three_languages;

/// What a draft is for.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Use {
    /// The draft is the election's definition, and leaves open whatever the files do not say.
    #[default]
    Kept,
    /// The draft only serves to add up the votes, so it leaves nothing open that would prevent that.
    Counted,
}

/// Drafts the election for tables of totals, including what was `assumed` when reading them.
pub(crate) fn from_sources(
    sources: &[Source],
    assumed: &[Assumed],
    choices: &DraftChoices,
    used: Use,
) -> Result<Draft, DraftError> {
    let (contests, placed) = (contests::collect(sources, choices)?, name_sources(sources));
    if contests.contests.is_empty() {
        return Err(DraftError::NothingToCount);
    }
    let mut writer = Writer { used, ..Writer::default() };
    let counted = sources.iter().find(|source| !matches!(source.holds, Contents::Register(..))).unwrap_or(&sources[0]);
    let remarks: Vec<Remarks> = sources.iter().map(|source| source.remarks.clone()).collect();
    writer.head(&counted.files[0].path.to_string_lossy(), &remarks, assumed, choices);
    let votes_a_ballot = sources.iter().find_map(|source| source.described()?.votes_a_ballot);
    let above = if contests.contests.len() > 1 { &[] } else { &counted.remarks.above[..] };
    for contest in &contests.contests {
        writer.contest(
            contest,
            &ContestContext { several: contests.contests.len() > 1, above, votes_a_ballot },
            choices,
        );
    }
    writer.sources(sources, choices, &placed);
    Ok(writer.finish(placed.files))
}

/// Drafts the election for protocols that have no votes yet. Nobody could be elected by it.
pub(crate) fn from_blank_form(open: &OpenTable, choices: &DraftChoices) -> Draft {
    let files = name_paths(open.files.iter().map(|file| &*file.path));
    let mut writer = Writer::default();
    writer.head(&files[0].1, &[], &[], choices);
    writer.contest(
        &Contest { id: CONTEST.to_owned(), votes_each: 1, ..Contest::default() },
        &ContestContext::default(),
        choices,
    );
    writer.toml.line("\n[[source]]");
    writer.toml.key("files", &list(files.iter().map(|(_, name)| name)));
    writer.toml.key("contest", &text(CONTEST));
    writer.file_format(open.files[0].encoding(), open.files[0].delimiter, choices);
    writer.open(Open::Station, "# columns = { station = 1 }  # OPEN: the column that names the station");
    writer.toml.line("# figures = { \"*\" = [2, 3] }  # OPEN: the columns of the votes");
    writer.finish(files)
}

/// What the surrounding table says about a contest.
#[derive(Default)]
struct ContestContext<'a> {
    /// Whether there are other contests.
    several: bool,
    /// The notes above the table if it has a single contest, such as `City Council (Vote for 3)`.
    above: &'a [String],
    /// The number of votes per ballot, if there are more votes than ballots.
    votes_a_ballot: Option<u128>,
}

/// Builds the text of `election.toml`, and collects its open settings and assumptions.
#[derive(Default)]
struct Writer {
    toml: Toml,
    open: Vec<Open>,
    /// Whether ballots are counted, so that protocols only check them.
    has_ballots: bool,
    /// Whether the tables have no figure for one answer of a question.
    lacks_an_answer: bool,
    used: Use,
}

impl Writer {
    fn finish(self, files: Vec<(PathBuf, String)>) -> Draft {
        let assumed = self.toml.assumed.into_iter().map(|(why, about)| Assumed { why, about }).collect();
        Draft { toml: self.toml.text, files, copy: None, open: self.open, assumed }.stating_assumptions()
    }

    /// Writes the election's id, date and title. The title is the user's, else the line `above` the table, else the
    /// default.
    fn id_date_and_title(&mut self, id: &str, above: Option<&str>, choices: &DraftChoices) {
        self.toml.line("# Drafted by `saylau init` from the files beside it. Lines marked CHECK are assumptions: look at each of them.");
        let id = choices.id.as_deref().unwrap_or(id);
        self.toml.key("id", &text(&visible(id)));
        match choices.date {
            Some(date) => self.toml.key("date", &day(date)),
            None => self.open(Open::Date, "# date = YYYY-MM-DD  # OPEN: the day of voting"),
        }
        match (&choices.title, above) {
            (Some(title), _) => self.toml.key("title", &text(&visible(title))),
            // The title is visible in the result, so it need not be listed as an assumption.
            (None, Some(title)) => {
                self.toml.line(&format!(
                    "title = {}  # CHECK: the title is the first line of the file",
                    text(&visible(title))
                ));
            }
            (None, None) => {
                self.toml.key("title", &in_three_languages(|language| choices.called().get(language).to_owned()));
            }
        }
    }

    /// Writes a contest's `assumed` key: `names`, plus `stations`, since the files are always assumed to have all
    /// stations.
    fn assumed_of_contest<'n>(&mut self, names: impl Iterator<Item = &'n str>) {
        let names: Vec<String> = names.chain(["stations"]).map(str::to_owned).collect();
        self.toml.line(&format!(
            "assumed = {}  # CHECK: the result says so; take out what you have confirmed",
            list(&names)
        ));
    }

    /// Writes everything above the contests: id, date, title, assumptions and station counts. `file` gives the default
    /// id.
    fn head(&mut self, file: &str, remarks: &[Remarks], assumed: &[Assumed], choices: &DraftChoices) {
        self.id_date_and_title(&stem(file), remarks.iter().find_map(|remarks| remarks.title.as_deref()), choices);
        for assumed in assumed {
            self.toml.check_about("", assumed.why.clone(), assumed.about.clone());
        }
        let stated = || remarks.iter().filter_map(|remarks| remarks.stations.as_ref());
        // Several tables each have their own stations, so use a count only if it is the only one or is incomplete.
        let is_one = remarks.iter().filter(|remarks| remarks.stations.is_some()).count() == 1;
        if let Some(stated) = stated().find(|stated| stated.in_part || is_one) {
            let (stations, said) = (format!("stations = {}", stated.stations), visible(&stated.said));
            if stated.in_part {
                let why = say!("not all have reported ({said}); nobody is elected until all are counted");
                self.toml.check(&stations, why);
            } else {
                self.toml.line(&format!("{stations}  # {said}"));
            }
            if let Some(reported) = stated.reported {
                self.toml.key("reported", &reported.to_string());
            }
        } else if let Some(said) = remarks.iter().find_map(|remarks| remarks.in_part.as_ref()) {
            self.toml.check("", say!("the count is not complete: “{said}”"));
            if self.used == Use::Kept {
                self.open(
                    Open::Stations,
                    &format!("stations = \"?\"  # OPEN: how many there are; the file says “{said}”"),
                );
            }
        }
    }

    fn begin_contest(&mut self, id: &str, choices: &DraftChoices) {
        self.toml.line("\n[[contest]]");
        self.toml.key("id", &text(id));
        self.toml.key("kind", &text(choices.kind.name()));
        let is_national = matches!(choices.kind, DraftKind::MajilisConstituency | DraftKind::Senate);
        self.assumed_of_contest(is_national.then_some("constituencies").into_iter());
        if choices.kind != DraftKind::Custom || choices.base.as_deref() == Some("ballots") {
            self.toml
                .line("unstated_invalid = \"zero\"  # where a station states no invalid ballots; the result says so");
        }
    }

    /// Writes a `[[contest]]` from tables of totals, with its rule and options.
    fn contest(&mut self, contest: &Contest, around: &ContestContext, choices: &DraftChoices) {
        self.begin_contest(&contest.id, choices);
        if let Some(title) = &contest.title {
            self.toml.key("title", &text(title));
        }
        if choices.kind == DraftKind::Custom && !choices.answers() && !choices.counts_rounds() {
            let most = u64::try_from(contest.options.len()).unwrap_or(u64::MAX);
            let said = around.above.iter().filter_map(|note| votes_in(note)).find(|votes| *votes <= most).unwrap_or(1);
            match (choices.votes_among(most).unwrap_or(contest.votes_each.max(said)), around.votes_a_ballot) {
                (1, Some(votes)) if choices.votes_each.is_none() => self.toml.check(
                    &format!("# votes_each = {votes}"),
                    say!(
                        "there are more votes than ballots; if a voter has several, write how many, or say --votes-each"
                    ),
                ),
                (1, _) => {}
                (each, _) => self.toml.key("votes_each", &each.to_string()),
            }
        }
        if contest.as_found {
            self.toml.line("options = \"as-found\"  # whoever the files name");
        }
        let apart = contest.apart || choices.kind.in_constituencies();
        if apart && contest.papers.is_empty() {
            if contest.apart {
                self.toml.line("constituencies = \"as-found\"  # in the files");
            } else {
                // Neither a file name nor an arbitrary column may stand in for the constituency.
                self.toml.check(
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
                self.toml.line("\n[[contest.constituency]]");
                self.toml.key("id", &text(constituency));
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

    /// Writes each option as an entry of the TOML array `table`, and adds a missing yes or no to a question.
    fn options(&mut self, table: &str, options: &[BallotOption], choices: &DraftChoices) {
        let answers = choices.answers();
        let mut unsaid = false;
        if let Some(strange) = options.iter().find(|option| !answers && !option.may_stand(choices)) {
            let name = visible(&strange.name);
            self.toml.check("", say!("the law has no names written in: the votes of {name} are not counted, and you have to say what they are"));
        }
        for option in options.iter().filter(|option| option.may_stand(choices)) {
            self.toml.line(&format!("\n[[{table}]]"));
            self.toml.key("id", &text(&option.id));
            if option.name != option.id {
                self.toml.key("name", &text(&option.name));
            }
            match option.role {
                Some(role @ ("yes" | "no")) if answers => self.toml.key("role", &text(role)),
                // A header like `No` means a row number elsewhere, but here it is the answer.
                _ if answers && Word::Refusal.is(&option.name) => self.toml.key("role", &text("no")),
                Some("against-all") if choices.counts_rounds() => {
                    self.toml.check("", say!("{} is counted like a candidate, and can win", visible(&option.name)));
                }
                Some(role @ ("against-all" | "write-in" | "withdrawn")) if !answers => {
                    self.toml.key("role", &text(role));
                }
                _ if answers => {
                    unsaid = true;
                    self.toml.line("# role = \"yes\"  # OPEN: yes or no");
                }
                _ => {}
            }
        }
        let is_russian = options.iter().any(|option| !option.name.is_ascii());
        for (role, words) in [("yes", ["Yes", "Да"]), ("no", ["No", "Нет"])] {
            // A tallying program writes no row for an answer that nobody gave.
            if matches!(options, [only] if answers && !unsaid && answer(&only.name) != Some(role == "yes")) {
                self.toml.line(&format!(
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

    /// Writes the keys that say how to open a file: encoding, archive member, sheet and delimiter.
    fn file_format(&mut self, encoding: Option<&str>, delimiter: u8, choices: &DraftChoices) {
        if let Some(encoding) = choices.encoding.as_deref().or(encoding) {
            let encoded = format!("encoding = {}", text(encoding));
            if choices.encoding.is_some() || encoding.starts_with("utf-") {
                self.toml.line(&encoded);
            } else {
                self.toml.check(&encoded, say!("the letters are read as {encoding}; check the names"));
            }
        }
        for (key, value) in [("member", &choices.member), ("sheet", &choices.sheet)] {
            if let Some(value) = value {
                self.toml.key(key, &text(value));
            }
        }
        match delimiter {
            b',' => {}
            b'\t' => self.toml.key("delimiter", &text("tab")),
            other => self.toml.key("delimiter", &text(&char::from(other).to_string())),
        }
    }

    /// Writes `line`, and records `what` as a setting that the user must fill in.
    fn open(&mut self, what: Open, line: &str) {
        if !self.open.contains(&what) {
            self.open.push(what);
        }
        self.toml.line(line);
    }
}

/// A file's name without its folder and extensions.
fn stem(path: &str) -> String {
    let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
    let stem = name.split('.').find(|part| !part.is_empty()).unwrap_or("election");
    stem.to_owned()
}
