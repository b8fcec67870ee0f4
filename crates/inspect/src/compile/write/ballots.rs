//! Writes the `election.toml` for ballots, once their contests and sources are known.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use saylau_cvr::votes_in;
use saylau_statement::compile::{BallotSource, CsvDialect, list, text};
use saylau_tally::message::say;
use saylau_tally::text::Language;

use super::{Writer, stem};
use crate::ask::assumed::Assumed;
use crate::ask::error::DraftError;
use crate::compile::source::{Contents, Source, name_sources};
use crate::compile::{Draft, contests};
use crate::propose::ballots::contests::{Contest, Vote};
use crate::propose::ballots::names::PaperOption;
use crate::request::choices::{DraftChoices, DraftKind, DraftRule};
use crate::request::hints::Hints;
use crate::words::choices::can_be_id;
use crate::words::wording::in_three_languages;

/// Everything found in the ballot files and the files alongside them: the input for drafting their election.
pub(crate) struct Ballots<'b> {
    pub contests: &'b [Contest],
    pub sources: Vec<BallotSource>,
    /// The path of each ballot file, and its name in the election folder.
    pub files: &'b [(PathBuf, String)],
    /// Registers and protocols, forms and exports.
    pub others: Vec<Source>,
    /// The title lines above the header of the first file.
    pub titles: &'b [String],
    pub assumed: &'b [Assumed],
    /// Whether the files say who cast each ballot.
    pub names_voters: bool,
}

/// Drafts the election for the ballots that were `found`.
pub(crate) fn from_ballots(found: &Ballots, choices: &DraftChoices, hints: &Hints) -> Result<Draft, DraftError> {
    // `--column` and `--contest` apply to the ballots only.
    let of_others = DraftChoices { columns: Vec::new(), contest: None, ..choices.clone() };
    let (checks, placed) = (contests::collect(&found.others, &of_others)?, name_sources(&found.others));
    let protocols = found.others.iter().find(|source| source.described().is_some());
    if let Some(file) = protocols
        .filter(|_| found.contests.len() > 1 && !found.files.is_empty())
        .and_then(|source| source.files.first())
    {
        let question = say!(
            "protocols can check the ballots of one contest only; leave this file out, or add it to election.toml with use = \"check\""
        );
        return Err(DraftError::ask(file.path.display().to_string(), question, []));
    }
    let files = [found.files, &placed.files].concat();
    let mut writer = Writer { has_ballots: true, ..Writer::default() };
    let above = found.titles.iter().find(|title| title.split_whitespace().count() > 1).map(String::as_str);
    let surveyed = found
        .others
        .iter()
        .find(|source| matches!(source.holds, Contents::Ballots(_)))
        .map(|source| &source.files[0].path);
    let by_kind = choices.kind != DraftKind::Custom && choices.title.is_none();
    let id = match choices.date {
        Some(date) if by_kind => format!("{}-{date}", choices.kind.name()),
        _ => stem(
            &found
                .files
                .first()
                .map(|(path, _)| path.as_path())
                .or(surveyed.map(|path| &**path))
                .map(|path| path.to_string_lossy())
                .unwrap_or_default(),
        ),
    };
    if found.names_voters {
        writer.toml.line("# NOT FOR PUBLISHING: the files beside this one say who voted how.");
    }
    writer.id_date_and_title(&id, above.filter(|_| !by_kind), choices);
    for assumed in found.assumed {
        writer.toml.check_about("", assumed.why.clone(), assumed.about.clone());
    }
    let parties = writer.parties(found.contests);
    for contest in found.contests {
        writer.contest_of_ballots(contest, found, choices, hints);
        let unseen = checks
            .contests
            .iter()
            .filter(|check| found.contests.len() == 1 || check.id == contest.id)
            .flat_map(|check| &check.options)
            .map(|one| PaperOption { id: one.id.clone(), name: one.name.clone(), role: None, party: None });
        writer.papers(contest, &unseen.collect::<Vec<_>>(), &parties, choices, hints);
    }
    found.sources.iter().for_each(|source| writer.source_of_ballots(source, found.files, choices));
    writer.sources(&found.others, &of_others, &placed);
    Ok(writer.finish(files))
}

impl Writer {
    /// Writes the `[[source]]` for plain ballots. Uses a pattern if its files are `all` the files of one folder.
    fn source_of_ballots(&mut self, source: &BallotSource, all: &[(PathBuf, String)], choices: &DraftChoices) {
        let files = &source.files;
        self.toml.line("\n[[source]]");
        let folder = files[0].split_once('/').map(|(folder, _)| format!("{folder}/"));
        match folder.filter(|folder| all.iter().filter(|(_, name)| name.starts_with(folder)).count() == files.len()) {
            Some(folder) => self.toml.key("files", &list([&format!("{folder}**")])),
            None => self.toml.key("files", &list(files)),
        }
        self.dialect_keys(&source.dialect, choices);
        self.toml.ballots(source);
    }

    /// Writes a `[[party]]` for each candidate's party and, with several contests, each list. Returns their ids by
    /// name.
    fn parties(&mut self, contests: &[Contest]) -> BTreeMap<String, String> {
        let options = || {
            contests.iter().flat_map(|contest| {
                contest.papers.iter().flat_map(|paper| &paper.options).map(move |one| (contest, one))
            })
        };
        let lists =
            options().filter(|(contest, one)| contest.vote == Vote::List && one.role.is_none() && contests.len() > 1);
        let names: BTreeSet<&String> =
            options().filter_map(|(_, one)| one.party.as_ref()).chain(lists.map(|(_, one)| &one.name)).collect();
        let mut parties = BTreeMap::new();
        for (name, number) in names.into_iter().zip(1..) {
            // A list is linked to its party by having the same id.
            let list = options()
                .find(|(contest, one)| contest.vote == Vote::List && one.name == *name)
                .map(|(_, one)| one.id.clone());
            let id = list.unwrap_or_else(|| if can_be_id(name) { name.clone() } else { format!("party-{number}") });
            self.toml.line("\n[[party]]");
            self.named(&id, name);
            parties.insert(name.clone(), id);
        }
        parties
    }

    fn named(&mut self, id: &str, name: &str) {
        self.toml.key("id", &text(id));
        if name != id {
            self.toml.key("name", &text(name));
        }
    }

    fn contest_of_ballots(&mut self, contest: &Contest, found: &Ballots, choices: &DraftChoices, hints: &Hints) {
        let kind = match (choices.kind, contest.vote) {
            (DraftKind::Majilis, Vote::Candidate) => "majilis-constituency",

            (DraftKind::Majilis, _) => "majilis-list",
            (DraftKind::Maslikhat, Vote::List) => "maslikhat-list",
            (kind, _) => kind.name(),
        };
        self.toml.line("\n[[contest]]");
        self.toml.key("id", &text(&contest.id));
        self.toml.key("kind", &text(kind));
        if let Some(title) = contest.title.as_ref().filter(|title| title.get(Language::English) != contest.id) {
            self.toml.key("title", &in_three_languages(|language| title.get(language).to_owned()));
        }
        if let Some(first) =
            contest.follows.as_ref().filter(|_| choices.kind != DraftKind::Custom || choices.rule.is_some())
        {
            self.toml.line(&format!("round = 2\nfollows = {}", text(first)));
            hints.second_date.iter().for_each(|date| self.toml.key("date", &date.to_string()));
        }
        let is_national = matches!(kind, "majilis-constituency" | "senate") && contest.follows.is_none();
        let assumed = [
            (!contest.is_closed, "ballot-paper"),
            (is_national, "constituencies"),
            (!contest.is_numbered, "no-repeats"),
        ];
        self.assumed_of_contest(assumed.into_iter().filter_map(|(is, name)| is.then_some(name)));
        self.ranks(contest, choices);
        if choices.kind == DraftKind::Custom {
            let several = found.contests.len() > 1;
            let titles =
                || std::iter::once(&contest.name).chain(found.titles.iter().filter(|_| !several)).map(String::as_str);
            let most = contest.papers.iter().map(|paper| paper.options.len() as u64).max().unwrap_or(0);
            let said = titles().filter_map(votes_in).find(|votes| *votes <= most);
            let in_file = contest.in_file.as_ref();
            let found_there = in_file.map(|in_file| in_file.votes_each).filter(|each| *each > said.unwrap_or(1));
            match choices
                .votes_among(most)
                .or(found_there)
                .or(said)
                .filter(|_| !choices.answers() && !choices.counts_rounds())
            {
                Some(each) if choices.votes_each.is_none() && in_file.is_some_and(|in_file| in_file.votes_found) => {
                    self.toml.check(
                        &format!("votes_each = {each}"),
                        say!("no ballot has more than {each} {each|mark|marks}; if more are allowed, say --votes-each"),
                    );
                }
                Some(each) => self.toml.key("votes_each", &each.to_string()),
                None => {}
            }
            let choices = &self.with_seats_of_the_file(in_file.and_then(|in_file| in_file.seats), choices);
            self.rule(choices, titles(), several || contest.in_constituencies);
        }
    }

    /// Notes that only first preferences count, if the ballots are ranked and the rule is not.
    fn ranks(&mut self, contest: &Contest, choices: &DraftChoices) {
        if contest.in_file.as_ref().is_some_and(|in_file| in_file.ranked) && !choices.counts_rounds() {
            self.toml.check(
                "# ranks = \"first\"",
                say!("only first preferences are counted; --rule instant-runoff or stv counts the later ones"),
            );
        }
    }

    /// Returns `choices` with the file's number of `seats` as the default, and notes if the user's number differs.
    fn with_seats_of_the_file(&mut self, seats: Option<u64>, choices: &DraftChoices) -> DraftChoices {
        let told = if choices.rule == Some(DraftRule::InstantRunoff) { Some(1) } else { choices.seats };
        if let Some((said, told)) = seats.zip(told).filter(|(said, told)| said != told) {
            self.toml.check("", say!("the file is for {said} {said|seat|seats}, and this count fills {told}"));
        }
        DraftChoices { seats: choices.seats.or(seats), ..choices.clone() }
    }

    /// Writes the ballot papers of a contest. `unseen` are options that protocols name but no ballot chose.
    fn papers(
        &mut self,
        contest: &Contest,
        unseen: &[PaperOption],
        parties: &BTreeMap<String, String>,
        choices: &DraftChoices,
        hints: &Hints,
    ) {
        let table = if contest.in_constituencies { "contest.constituency.option" } else { "contest.option" };
        for paper in &contest.papers {
            if contest.in_constituencies {
                self.toml.line("\n[[contest.constituency]]");
                self.toml.key("id", &text(&paper.constituency));
                choices
                    .seats
                    .filter(|_| contest.vote == Vote::List)
                    .iter()
                    .for_each(|seats| self.toml.key("seats", &seats.to_string()));
                if choices.kind == DraftKind::Senate && hints.voters.is_none() && contest.follows.is_none() {
                    self.toml.line("# entitled = 0  # OPEN: how many electors there are, unless --voters says it");
                }
            }
            let unseen = unseen
                .iter()
                .filter(|one| !contest.in_constituencies && paper.options.iter().all(|other| other.id != one.id));
            let mut roles = BTreeSet::new();
            for PaperOption { id, name, role, party } in paper.options.iter().chain(unseen) {
                self.toml.line(&format!("\n[[{table}]]"));
                self.named(id, name);
                // A ballot paper has each role once.
                let is_first = |role: &&'static str| *role == "withdrawn" || roles.insert(*role);
                match role.filter(|role| matches!(*role, "yes" | "no") == choices.answers()).filter(is_first) {
                    Some("against-all") if choices.counts_rounds() => {
                        self.toml.check("", say!("{} is counted like a candidate, and can win", name));
                    }
                    Some(role) => self.toml.key("role", &text(role)),
                    None => {}
                }
                if let Some(party) = party {
                    self.toml.key("party", &text(&parties[party]));
                }
            }
        }
    }

    /// Writes the keys that say how to open a file and where its data begins.
    pub(super) fn dialect_keys(&mut self, dialect: &CsvDialect, choices: &DraftChoices) {
        self.file_format(
            dialect.encoding.as_deref(),
            dialect.delimiter,
            &DraftChoices { sheet: dialect.sheet.clone(), ..choices.clone() },
        );
        if dialect.titles > 0 {
            self.toml.key("skip_rows", &dialect.titles.to_string());
        }
        if !dialect.has_header {
            self.toml.check("header_rows = 0", say!("the first row is counted too, as it is like the rows below it"));
        }
    }
}
