//! Writes the election of ballots whose groups have shown the contests and the sources.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use saylau_cvr::votes_in;
use saylau_tally::message::{Message, say};
use saylau_tally::text::Language;

use super::super::options::{can_be_id, visible};
use super::super::{Assumed, Draft, DraftChoices, DraftError, DraftKind, contests, place};
use super::{LONGEST_NAME, Writer, in_three_languages, list, stem, text};
use crate::ballots::contests::{Contest, Vote};
use crate::ballots::heads::Lie;
use crate::ballots::sources::Source;
use crate::ballots::table::At;
use crate::ballots::{Hints, Register, Standing};

/// All that was found in files of ballots and beside them.
pub(crate) struct Ballots<'b> {
    pub contests: &'b [Contest],
    pub sources: Vec<Source>,
    pub register: Option<Register>,
    /// Each file of ballots as it was given, and its name in the folder.
    pub files: Vec<(PathBuf, String)>,
    /// Registers and protocols.
    pub others: Vec<crate::source::Source>,
    /// What stands above the header of the first file.
    pub titles: Vec<String>,
    pub assumed: Vec<Assumed>,
}

/// The draft of their election.
pub(crate) fn of_ballots(found: &Ballots, choices: &DraftChoices, hints: &Hints) -> Result<Draft, DraftError> {
    // What is said of columns is said of the ballots.
    let of_others = DraftChoices { columns: Vec::new(), contest: None, ..choices.clone() };
    let (checks, placed) = (contests::of(&found.others, &of_others)?, place::of(&found.others));
    let protocols = found.others.iter().find(|source| source.described().is_some());
    if let Some(file) = protocols.filter(|_| found.contests.len() > 1).and_then(|source| source.files.first()) {
        let question = say!(
            "protocols can check the ballots of one contest only; leave this file out, or add it to election.toml with use = \"check\""
        );
        return Err(DraftError::Unclear {
            file: file.path.display().to_string(),
            question,
            readings: Message::default(),
        });
    }
    let mut files = [found.files.clone(), placed.files.clone()].concat();
    let mut writer = Writer { has_ballots: true, ..Writer::default() };
    let above = found.titles.iter().find(|title| title.split_whitespace().count() > 1).map(String::as_str);
    let by_kind = choices.kind != DraftKind::Custom && choices.title.is_none();
    let id = match choices.date {
        Some(date) if by_kind => format!("{}-{date}", choices.kind.name()),
        _ => stem(&files[0].0.to_string_lossy()),
    };
    writer.opening(&id, above.filter(|_| !by_kind), choices);
    for assumed in &found.assumed {
        writer.check_about("", assumed.why.clone(), assumed.about.clone());
    }
    let parties = writer.parties(found.contests);
    for contest in found.contests {
        writer.contest_of_ballots(contest, found, choices, hints);
        let unseen = checks.contests.iter().flat_map(|check| &check.options).map(|one| Standing {
            id: one.id.clone(),
            name: one.name.clone(),
            role: None,
            party: None,
        });
        writer.papers(contest, &unseen.collect::<Vec<_>>(), &parties, choices);
    }
    if let Some(register) = &found.register {
        let mut taken = files.iter().map(|(_, name)| name.to_lowercase()).collect();
        let name = place::free(&mut taken, None, &register.path);
        writer.voters(register, &name, found.contests, choices);
        files.push((register.path.clone(), name));
    }
    found.sources.iter().for_each(|source| writer.source_of_ballots(source, &found.files, choices));
    writer.sources(&found.others, &of_others, &placed, &checks);
    Ok(writer.finish(files))
}

impl Writer {
    /// Lists the parties of the candidates and of the lists beside them, and gives the identifier of each.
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
            // A list is that of the party with its identifier.
            let list = options()
                .find(|(contest, one)| contest.vote == Vote::List && one.name == *name)
                .map(|(_, one)| one.id.clone());
            let id = list.unwrap_or_else(|| if can_be_id(name) { name.clone() } else { format!("party-{number}") });
            self.line("\n[[party]]");
            self.named(&id, name);
            parties.insert(name.clone(), id);
        }
        parties
    }

    fn named(&mut self, id: &str, name: &str) {
        self.key("id", &text(id));
        if name != id {
            self.key("name", &text(name));
        }
    }

    fn contest_of_ballots(&mut self, contest: &Contest, found: &Ballots, choices: &DraftChoices, hints: &Hints) {
        let kind = match (choices.kind, contest.vote) {
            (DraftKind::Majilis, Vote::Candidate) => "majilis-constituency",
            (DraftKind::Majilis, _) if choices.date.is_some_and(saylau_tally::law::Edition::has_kurultai) => {
                "kurultai-list"
            }
            (DraftKind::Majilis, _) => "majilis-list",
            (DraftKind::Maslikhat, Vote::List) => "maslikhat-list",
            (kind, _) => kind.name(),
        };
        self.line("\n[[contest]]");
        self.key("id", &text(&contest.id));
        self.key("kind", &text(kind));
        if let Some(title) = contest.title.as_ref().filter(|title| title.get(Language::English) != contest.id) {
            self.key("title", &in_three_languages(|language| title.get(language).to_owned()));
        }
        if let Some(first) =
            contest.follows.as_ref().filter(|_| choices.kind != DraftKind::Custom || choices.rule.is_some())
        {
            self.line(&format!("round = 2\nfollows = {}", text(first)));
            hints.second_date.iter().for_each(|date| self.key("date", &date.to_string()));
        }
        hints.amends_constitution.iter().for_each(|amends| self.key("amends_constitution", &amends.to_string()));
        if let Some(entitled) =
            contest.papers.first().and_then(|paper| paper.entitled).filter(|_| !contest.in_constituencies)
        {
            self.key("entitled", &entitled.to_string());
        }
        let is_national = matches!(kind, "majilis-constituency" | "senate") && contest.follows.is_none();
        let assumed = [
            (!contest.is_closed, "ballot-paper"),
            (is_national, "constituencies"),
            (!contest.is_numbered, "no-repeats"),
        ];
        self.assumed_of_contest(assumed.into_iter().filter_map(|(is, name)| is.then_some(name)));
        if choices.kind == DraftKind::Custom {
            let several = found.contests.len() > 1;
            let titles =
                || std::iter::once(&contest.name).chain(found.titles.iter().filter(|_| !several)).map(String::as_str);
            let most = contest.papers.iter().map(|paper| paper.options.len() as u64).max().unwrap_or(0);
            let said = titles().filter_map(votes_in).find(|votes| *votes <= most);
            choices
                .votes_among(most)
                .or(said)
                .filter(|_| !choices.answers() && !choices.counts_rounds())
                .iter()
                .for_each(|each| self.key("votes_each", &each.to_string()));
            self.rule(choices, titles(), several || contest.in_constituencies);
        }
    }

    /// The ballot papers. Protocols may name some for whom no ballot is marked, who are `unseen`.
    fn papers(
        &mut self,
        contest: &Contest,
        unseen: &[Standing],
        parties: &BTreeMap<String, String>,
        choices: &DraftChoices,
    ) {
        let table = if contest.in_constituencies { "contest.constituency.option" } else { "contest.option" };
        for paper in &contest.papers {
            if contest.in_constituencies {
                self.line("\n[[contest.constituency]]");
                self.key("id", &text(&paper.constituency));
                choices
                    .seats
                    .filter(|_| contest.vote == Vote::List)
                    .iter()
                    .for_each(|seats| self.key("seats", &seats.to_string()));
                paper.entitled.iter().for_each(|entitled| self.key("entitled", &entitled.to_string()));
            }
            let unseen = unseen
                .iter()
                .filter(|one| !contest.in_constituencies && paper.options.iter().all(|other| other.id != one.id));
            let mut roles = BTreeSet::new();
            for Standing { id, name, role, party } in paper.options.iter().chain(unseen) {
                self.line(&format!("\n[[{table}]]"));
                self.named(id, name);
                // A ballot paper has each role once.
                let role =
                    role.filter(|role| matches!(*role, "yes" | "no") == choices.answers() && roles.insert(*role));
                if let Some(role) = role {
                    self.key("role", &text(role));
                }
                if let Some(party) = party {
                    self.key("party", &text(&parties[party]));
                }
            }
        }
    }

    fn voters(&mut self, register: &Register, name: &str, contests: &[Contest], choices: &DraftChoices) {
        self.line("\n[register]");
        self.key("file", &text(name));
        self.lie(&register.lie, &DraftChoices { member: None, encoding: None, ..choices.clone() });
        self.skip(&register.skip, &|at| (at + 1).to_string());
        if register.has_spaces {
            self.line("numbers = { thousands = \" \" }");
        }
        self.line("[register.columns]");
        self.key("station", &format!("{:?}", register.station.iter().map(|at| at + 1).collect::<Vec<_>>()));
        if let Some(at) = register.constituency {
            let local = contests.iter().filter(|contest| contest.in_constituencies && contest.vote != Vote::List);
            let each: Vec<String> = local.map(|contest| format!("{} = {}", text(&contest.id), at + 1)).collect();
            self.key("constituency", &format!("{{ {} }}", each.join(", ")));
        }
        self.key("on_list", &(register.voters + 1).to_string());
    }

    fn source_of_ballots(&mut self, source: &Source, all: &[(PathBuf, String)], choices: &DraftChoices) {
        let Source { files, lie, headers, .. } = source;
        let cell = |at: usize| {
            let name = &headers[at];
            // A number would look like a position.
            let is_plain = !name.is_empty()
                && name.parse::<u64>().is_err()
                && name.chars().count() <= LONGEST_NAME
                && *name == visible(name);
            if is_plain && lie.has_header && headers.iter().filter(|other| *other == name).count() == 1 {
                text(name)
            } else {
                (at + 1).to_string()
            }
        };
        let column = |at: &At| match at {
            At::Cell(at) => cell(*at),
            At::Folder => "{ file = \"folder\" }".to_owned(),
            At::File | At::Marks(_) => "{ file = \"name\" }".to_owned(),
        };
        self.line("\n[[source]]\nkind = \"ballots\"");
        self.key("layout", &text(if source.options.is_empty() { "choice" } else { "marks" }));
        let folder = files[0].split_once('/').map(|(folder, _)| format!("{folder}/"));
        match folder.filter(|folder| all.iter().filter(|(_, name)| name.starts_with(folder)).count() == files.len()) {
            Some(folder) => self.key("files", &list([&format!("{folder}**")])),
            None => self.key("files", &list(files)),
        }
        source.contest.iter().for_each(|contest| self.key("contest", &text(contest)));
        self.lie(lie, choices);
        if source.options.is_empty() {
            self.line("trim = true");
        }
        if source.unnumbered > 0 {
            let why = say!(
                "ballots without a number are counted, and nothing shows whether they are repeated: {}",
                source.unnumbered
            );
            self.check("number_optional = true", why);
        }
        self.skip(&source.skip, &cell);
        self.line("[source.columns]");
        for (key, columns) in &source.columns {
            let named: Vec<String> = columns.iter().map(column).collect();
            self.key(key, &if let [only] = &named[..] { only.clone() } else { format!("[{}]", named.join(", ")) });
        }
        self.table("source.where", source.only.iter().map(|(at, values)| (cell(*at), list(values))));
        self.table("source.choices", source.spellings.iter().map(|(spelling, id)| (text(spelling), text(id))));
        self.table("source.options", source.options.iter().map(|(id, at)| (text(id), cell(*at))));
        let mut marks = source.marks.clone();
        // An empty cell stays a blank ballot, unless somebody says that it is an invalid one.
        let is_invalid = marks.get("invalid").is_some_and(|cells| cells.contains(""));
        match marks.get_mut("blank") {
            Some(blank) if !is_invalid => drop(blank.insert(String::new())),
            None if is_invalid => drop(marks.insert("blank", BTreeSet::new())),
            _ => {}
        }
        let separator = source.separator.map(|sign| ("separator".to_owned(), text(&sign.to_string())));
        self.table("source.marks", marks.iter().map(|(key, cells)| ((*key).to_owned(), list(cells))).chain(separator));
    }

    /// A table of the file, unless it has no keys.
    fn table(&mut self, name: &str, keys: impl Iterator<Item = (String, String)>) {
        for (at, (key, value)) in keys.enumerate() {
            if at == 0 {
                self.line(&format!("[{name}]"));
            }
            self.key(&key, &value);
        }
    }

    /// How a file is opened, and where its data begin.
    fn lie(&mut self, lie: &Lie, choices: &DraftChoices) {
        self.opened(
            lie.encoding.as_deref(),
            lie.delimiter,
            &DraftChoices { sheet: lie.sheet.clone(), ..choices.clone() },
        );
        if lie.titles > 0 {
            self.key("skip_rows", &lie.titles.to_string());
        }
        if !lie.has_header {
            self.check("header_rows = 0", say!("the first row is taken for data, as it is like the rows below it"));
        }
    }
}
