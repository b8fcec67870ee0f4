//! Adds a second round to an election, including any finalist who received no votes.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use jiff::civil::Date;
use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_ingest::checks::Check;
use saylau_ingest::import::{self, Answer, Argument, Candidate, DraftChoices, ImportError, Imported, files, words};
use saylau_sources::input::InputPath;
use saylau_sources::nearest::nearest;
use saylau_tally::election::{BallotOption, Constituency, Contest, ContestKind, Role, Round};
use saylau_tally::outcome::Outcome;
use saylau_tally::rules::CustomRule;
use saylau_tally::text::{Id, Language};
use saylau_tally::{Kind, Rule};
use toml_edit::{Array, Item, Table, value};

use super::late::Addition;
use super::text::{
    ElectionText, clear_assumed_constituencies, day, get_table_mut, has_values, is_totals_source, name, number,
    strings, tables, translated, with_id,
};
use super::withdrawals::withdrawn_option;
use super::{Editor, has_gaps, single};
use crate::contests::{
    all_options, constituency_names, contests_share_candidates, counted_stations, has_all_candidates, is_divided,
    is_nationwide, is_second_round, option_name, runoffs_of, shares_candidates, unused_contest_id,
};
use crate::names::{area_key, names_match, quoted_names, unused_name};
use crate::plan::Plan;
use crate::request::{ask, option_error, other_spelling_answer};

/// The subfolder of the election folder that holds the files of the second round.
const FOLDER: &str = "second-round";

/// Returns the kind and rule with which to read the second round of `contest`; `None` if it cannot have a runoff.
pub(super) fn kind_of_runoff(contest: &Contest) -> Option<(Kind, Option<Rule>)> {
    let has_lists = contest.constituencies.iter().any(|paper| paper.seats.is_some_and(|seats| seats > 1));
    Some(match contest.kind {
        ContestKind::President => (Kind::President, None),
        ContestKind::Senate => (Kind::Senate, None),
        ContestKind::Akim => (Kind::Akim, None),
        ContestKind::MajilisConstituency => (Kind::MajilisConstituency, None),
        ContestKind::Maslikhat { .. } if !has_lists => (Kind::MajilisConstituency, None),
        ContestKind::Custom(CustomRule::Majority { .. }) => (Kind::Custom, Some(Rule::Majority)),
        _ => return None,
    })
}

/// Returns `true` if `contest` is a first round that can have a runoff.
pub(super) fn may_have_runoff(contest: &Contest) -> bool {
    !is_second_round(contest) && kind_of_runoff(contest).is_some()
}

/// Returns the candidates of the first rounds that can have a runoff.
fn first_round_paper(contests: &[Contest]) -> Vec<Candidate> {
    let first_rounds = contests.iter().filter(|contest| may_have_runoff(contest));
    let options = first_rounds.flat_map(all_options);
    let names: BTreeSet<&str> = options.filter(|option| option.role == Role::Contender).map(option_name).collect();
    names.into_iter().map(|name| Candidate { name: name.to_owned(), ..Candidate::default() }).collect()
}

/// Returns the position of the runoff's column of constituencies, if the first round has a contest for each of them.
fn constituencies_as_contests(first_rounds: &[Contest], runoff: &Imported) -> Option<usize> {
    let has_places = runoff.count.as_ref().ok()?.election.contests.iter().any(is_divided);
    let mut columns = runoff.reading.tables.iter().flat_map(|table| &table.columns);
    let column = columns.find(|column| column.role == Some(import::Role::Constituency))?;
    (has_places && first_rounds.len() > 1 && first_rounds.iter().all(is_nationwide)).then_some(column.position)
}

impl Editor<'_> {
    /// Applies `--round 2`: marks every contest as a second round whose first round is not available.
    pub(super) fn apply_standalone_runoff(&mut self) -> Result<(), ImportError> {
        if !self.request.details.is_runoff {
            return Ok(());
        }
        for contest in self.contests()? {
            if kind_of_runoff(&contest).is_none() {
                return Err(option_error("--round 2", msg!("second-round-needs-majority")));
            }
            let table = self.text_mut()?.contest(&contest.id);
            table.insert("round", number(2));
            table.insert("title", name(|language| msg!("title-second-round").get(language).to_owned()));
            clear_assumed_constituencies(table);
        }
        Ok(())
    }

    /// Applies `--second-round` to a stored election, leaving out the files that it has already.
    pub(super) fn apply_later_runoff(&mut self) -> Result<(), ImportError> {
        let request = self.request;
        if !self.plan.is_stored || request.details.second_round.is_empty() || self.plan.has_lower_commissions() {
            return Ok(());
        }
        let contests = self.contests()?;
        let mut paths = request.without_side_tables(request.details.second_round.clone())?;
        if contests.iter().any(is_second_round) {
            let is_counted = |digest: String| self.loaded.sources.iter().any(|source| source.sha256 == digest);
            paths = files::expand(&paths)?;
            paths.retain(|path| !path.sha256().is_ok_and(is_counted));
            if paths.is_empty() {
                return Ok(());
            }
        }
        let (kind, rule) = contests
            .iter()
            .find_map(kind_of_runoff)
            .ok_or_else(|| option_error("--second-round", msg!("second-round-needs-majority")))?;
        let existing = contests.iter().rfind(|contest| is_second_round(contest));
        let date = request.details.second_date.or(existing.and_then(|existing| self.day_of(&existing.id)));
        let date = date.or(Some(self.loaded.election.date));
        let choices = DraftChoices { kind, rule, date, seats: None, ..request.choices.clone() };
        let paper = if request.details.candidates.is_some() { request.paper()? } else { first_round_paper(&contests) };
        let earlier = self.earlier_readings(true)?;
        let runoff_request = import::Request {
            choices,
            earlier: &earlier,
            quorum: None,
            is_paper_of_first_round: true,
            ..request.for_importer(&paths, &paper)
        };
        let mut second = import::import(&runoff_request)?;
        if let Some(column) = constituencies_as_contests(&contests, &second) {
            let mut reading = request.reading.clone();
            reading.columns.push(format!("contest={column}-{column}"));
            second = import::import(&import::Request { reading: &reading, ..runoff_request })?;
        }
        self.add_runoff(second.into())
    }

    /// Merges the plan `second` into this election as its second round.
    fn add_runoff(&mut self, mut second: Plan) -> Result<(), ImportError> {
        let (contests, loaded) = (self.contests()?, second.take_count()?);
        let file = second.first_file();
        let mut text = ElectionText::parse(&second.toml)?;
        // The first round determines the ballot paper.
        text.forget_ballot_paper_source();
        for reading in text.tables("reading").iter_mut() {
            reading.insert("runoff", value(true));
        }
        let first_rounds: Vec<&Contest> = contests.iter().filter(|contest| may_have_runoff(contest)).collect();
        if first_rounds.is_empty() {
            let runoffs: Vec<Contest> = contests.iter().filter(|contest| is_second_round(contest)).cloned().collect();
            let mut addition = Addition::new(second, text, loaded);
            let pairs = self.match_contests(&mut addition, &runoffs)?;
            return self.continue_runoffs(addition, &pairs);
        }
        let mut existing = Vec::new();
        for contest in &loaded.election.contests {
            let first = first_round_of(contest, &first_rounds, loaded.election.contests.len())
                .ok_or_else(|| ask(Check::Rounds, &file, msg!("runoff-contest-unmatched"), []))?;
            let id = unused_contest_id(&format!("{}-2", first.id), &contests);
            let places = text.use_first_round_ids(contest, first, &file, has_gaps(&loaded))?;
            let runoffs = runoffs_of(&contests, &first.id);
            let mut runoffs = runoffs.filter(|other| places.iter().any(|place| other.constituency(place).is_some()));
            if let Some(runoff) = runoffs.next() {
                if runoffs.next().is_some() {
                    return Err(mixed_runoffs_error());
                }
                existing.push((contest.id.clone(), runoff.id.clone()));
                continue;
            }
            let title = self.title_rounds(first, &contests)?;
            let first_table = self.text_mut()?.contest(&first.id).clone();
            let table = text.contest(&contest.id);
            for key in ["kind", "level", "rule"] {
                table.remove(key);
                table.extend(
                    first_table.get(key).cloned().and_then(|item| item.into_value().ok()).map(|item| (key, item)),
                );
            }
            table.extend([("round", number(2)), ("follows", value(first.id.as_str()))]);
            table.extend(self.request.details.second_date.map(|date| ("date", day(date))));
            table.insert("title", title);
            table.insert("assumed", value(assumed_of_runoff(table)));
            text.rename_contest(&contest.id, &id);
            self.text_mut()?.extend_register(&first.id, &id);
        }
        if existing.len() == loaded.counts.len() {
            let loaded = second.count_with(&text.to_string(), self.request)?;
            return self.continue_runoffs(Addition::new(second, text, loaded), &existing);
        }
        if !existing.is_empty() {
            return Err(mixed_runoffs_error());
        }
        // Each contest now has its own source. The shared source is kept only to report rows that belong to no contest.
        if loaded.set_aside.is_empty() {
            text.tables("source").retain(|source| !is_totals_source(source) || source.contains_key("contest"));
        }
        self.plan.lacks_second_date = self.request.details.second_date.is_none();
        self.plan.adds_votes = true;
        self.merge_plan(second, text, FOLDER)
    }

    /// Adds late files to existing runoffs. `pairs` maps each contest of the files to its runoff.
    fn continue_runoffs(&mut self, addition: Addition, pairs: &[(Id, Id)]) -> Result<(), ImportError> {
        let mut days = pairs.iter().filter_map(|(_, runoff)| self.day_of(runoff).zip(self.request.details.second_date));
        if let Some((held, _)) = days.find(|(held, given)| held != given) {
            return Err(option_error("--second-date", msg!("runoff-date-differs", held)));
        }
        self.add_votes(addition, pairs, FOLDER)
    }

    /// Returns the day of a runoff, if `election.toml` states it.
    fn day_of(&self, runoff: &Id) -> Option<Date> {
        let mut text = ElectionText::parse(&self.plan.toml).ok()?;
        text.contest(runoff).get("date")?.as_datetime()?.to_string().parse().ok()
    }

    /// Adds a runoff without files for each constituency where withdrawals leave one candidate, whom the law elects.
    pub(super) fn add_unopposed_runoffs(&mut self) -> Result<(), ImportError> {
        if self.request.details.withdrawn.is_empty() {
            return Ok(());
        }
        let edition = self.edition();
        for result in self.decide()?.unwrap_or_default() {
            for determination in result.determinations {
                let Outcome::Runoff { between } = determination.outcome else { continue };
                let (contests, place) = (self.contests()?, determination.constituency);
                let Some(first) = contests.iter().find(|contest| contest.id == result.contest) else { continue };
                if !edition.elects_last_candidate(&first.kind) || runoff_in(&contests, &first.id, &place).is_some() {
                    continue;
                }
                let Some(mut paper) = first.constituency(&place).cloned() else { continue };
                let dropped_out = tables(self.text_mut()?.contest(&first.id), "dropped_out");
                paper.options.retain(|option| {
                    let keys = [("constituency", place.as_str()), ("option", option.id.as_str())];
                    between.contains(&option.id) && !dropped_out.iter().any(|table| has_values(table, &keys))
                });
                if paper.options.len() == 1 {
                    self.add_unopposed_runoff(first, paper, &contests)?;
                }
            }
        }
        Ok(())
    }

    fn add_unopposed_runoff(
        &mut self,
        first: &Contest,
        paper: Constituency,
        contests: &[Contest],
    ) -> Result<(), ImportError> {
        let id = unused_contest_id(&format!("{}-2", first.id), contests);
        let id = Id::new(id).map_err(|error| ImportError::Usage(error.to_message()))?;
        let title = self.title_rounds(first, contests)?;
        let text = self.text_mut()?;
        let first_table = text.contest(&first.id).clone();
        let table = text.contest(&id);
        table.extend(["kind", "level"].into_iter().filter_map(|key| Some((key, first_table.get(key)?.clone()))));
        table.extend([("round", number(2)), ("follows", value(first.id.as_str())), ("title", title)]);
        if paper.id != Id::nation() {
            with_id(tables(table, "constituency"), &paper.id).insert("name", translated(&paper.name));
        }
        text.write_options(&Contest { id, constituencies: vec![paper].into(), ..first.clone() });
        Ok(())
    }

    /// Titles `first` as the first round, unless an earlier runoff has already done so. Returns the title of the new
    /// runoff.
    fn title_rounds(&mut self, first: &Contest, contests: &[Contest]) -> Result<Item, ImportError> {
        if let Some(earlier) = runoffs_of(contests, &first.id).next() {
            return Ok(translated(&earlier.title));
        }
        self.text_mut()?
            .contest(&first.id)
            .insert("title", round_title(first, &msg!("title-first-round"), contests.len()));
        Ok(round_title(first, &msg!("title-second-round"), contests.len()))
    }

    /// Chooses a subfolder named after `folder` for added files: a new one, or one with the copies that an interrupted
    /// run left.
    pub(super) fn choose_subfolder(&mut self, added: &Plan, folder: &str) -> String {
        let files = &mut self.plan.files;
        let is_leftover = |path: &InputPath, name: &Path| {
            let same = added.files.iter().find(|(_, other)| name == Path::new(other));
            same.is_some_and(|(same, _)| same.sha256().ok() == path.sha256().ok())
        };
        let folder = unused_name(folder, |folder| {
            files.iter().all(|(path, name)| {
                Path::new(name).strip_prefix(folder).ok().is_none_or(|name| is_leftover(path, name))
            })
        });
        files.retain(|(_, name)| !Path::new(name).starts_with(&folder));
        folder
    }

    fn has_votes(&self, contest: &Id, place: &Id, option: &Id) -> bool {
        let paper = self.loaded.election.contest(contest).and_then(|contest| contest.constituency(place));
        let index = paper.and_then(|paper| paper.options.iter().position(|known| known.id == *option));
        let mut stations = counted_stations(&self.loaded, contest).iter();
        index.is_none_or(|index| {
            stations.any(|station| station.constituency == *place && station.count.votes[index] > 0)
        })
    }

    /// Adds to a runoff's ballot paper the `expected` finalists who are not `found` in its files because they received
    /// no votes. Returns an error if the files have votes for a candidate who did not qualify.
    pub(super) fn complete_runoff_pair(
        &mut self,
        contest: &Id,
        place: &Id,
        expected: &[Id],
        found: &[Id],
    ) -> Result<(), ImportError> {
        let contests = self.contests()?;
        let options =
            contests.iter().filter_map(|contest| contest.constituency(place)).flat_map(|paper| &paper.options);
        let options: BTreeMap<&Id, &BallotOption> = options.rev().map(|option| (&option.id, option)).collect();
        let only_in = |ids: &[Id], others: &[Id]| -> Vec<&BallotOption> {
            ids.iter().filter(|id| !others.contains(id)).filter_map(|id| options.get(id).copied()).collect()
        };
        let (missing, unexpected) = (only_in(expected, found), only_in(found, expected));
        let names = |options: &[&BallotOption]| quoted_names(options.iter().map(|option| option_name(option)));
        let second = contests.iter().find(|second| second.id == *contest);
        let first = second.and_then(Contest::first_round).unwrap_or(contest);
        if let Some(dropped) = unexpected.iter().find(|option| {
            has_dropped_out(&contests, first, place, &option.id) && self.has_votes(contest, place, &option.id)
        }) {
            return Err(option_error("--second-round", msg!("withdrawn-has-runoff-votes", name = names(&[dropped]))));
        }
        let withdrawn: Vec<Argument> =
            missing.iter().map(|option| withdrawn_option(&contests, first, place, option_name(option))).collect();
        // A table may keep a column of zeros for candidates who did not reach the runoff.
        let fits = unexpected.iter().all(|option| !self.has_votes(contest, place, &option.id))
            && missing.is_empty() != unexpected.is_empty();
        let Some(mut second) = second.filter(|_| fits).cloned() else {
            let question = msg!(
                "ask-who-withdrew",
                expected = names(&only_in(expected, &[])),
                found = names(&only_in(found, &[]))
            );
            let answer = (!missing.is_empty()).then(|| Answer::new(withdrawn, msg!("choice-next-candidate")));
            let answers = answer.into_iter().chain([Answer::advice(msg!("hint-wrong-runoff-files"))]);
            return Err(ask(Check::Rounds, "`--second-round`", question, answers));
        };
        for paper in second.constituencies.iter_mut().filter(|paper| paper.id == *place) {
            paper.options.retain(|option| unexpected.iter().all(|other| other.id != option.id));
            paper.options.extend(missing.iter().copied().cloned());
        }
        self.write_options(&second)?;
        if missing.is_empty() {
            return Ok(());
        }
        self.text_mut()?.add_assumption(&msg!(
            "assumed-no-runoff-votes",
            names = names(&missing),
            options = Argument::typed(&withdrawn)
        ))
    }
}

/// Returns the runoff that follows the contest `first` in a constituency.
pub(super) fn runoff_in<'c>(contests: &'c [Contest], first: &Id, place: &Id) -> Option<&'c Constituency> {
    runoffs_of(contests, first).find_map(|second| second.constituency(place))
}

pub(super) fn has_dropped_out(contests: &[Contest], first: &Id, place: &Id, option: &Id) -> bool {
    runoffs_of(contests, first).any(|contest| match &contest.round {
        Round::Second { dropped_out, .. } => {
            dropped_out.iter().any(|out| (&out.constituency, &out.option) == (place, option))
        }
        Round::First => false,
    })
}

fn mixed_runoffs_error() -> ImportError {
    option_error("--second-round", msg!("runoffs-added-separately"))
}

/// Returns the title of a round: the name of the `round`, prefixed by the contest's title if there are several
/// `contests`.
fn round_title(first: &Contest, round: &Message, contests: usize) -> Item {
    name(|language: Language| match contests {
        1 => round.get(language).to_owned(),
        _ => format!("{}. {}", first.title.get(language), round.get(language)),
    })
}

/// Returns the `assumed` entries of a runoff, except the constituencies and ballot paper, which the first round
/// determines.
fn assumed_of_runoff(contest: &Table) -> Array {
    strings(contest, "assumed").filter(|entry| !["ballot-paper", "constituencies"].contains(entry)).collect()
}

/// Finds the first-round contest that `second` follows: the only one, the one with its candidates, or the one with its
/// ID. `runoff_count` is the number of second-round contests.
fn first_round_of<'f>(second: &Contest, first_rounds: &[&'f Contest], runoff_count: usize) -> Option<&'f Contest> {
    if let [only] = first_rounds {
        return (runoff_count == 1).then_some(only);
    }
    let first_rounds = || first_rounds.iter().copied();
    // A finalist may have a namesake in another contest.
    let has_all = |paper| has_all_candidates(paper, all_options(second));
    single(first_rounds().filter(|first| contests_share_candidates(first, second)))
        .or_else(|| first_rounds().find(|first| area_key(first.id.as_str()) == area_key(second.id.as_str())))
        .or_else(|| single(first_rounds().filter(|first| first.constituencies.iter().any(has_all))))
}

impl ElectionText {
    /// Renames the constituencies and candidates of the `second` round to the IDs that they have in the `first`.
    /// Returns the constituencies.
    fn use_first_round_ids(
        &mut self,
        second: &Contest,
        first: &Contest,
        file: &str,
        has_gaps: bool,
    ) -> Result<Vec<Id>, ImportError> {
        let (mut renamed, mut ids, mut places) = (second.clone(), BTreeMap::new(), Vec::new());
        for paper in &mut renamed.constituencies {
            let earlier =
                first_round_constituency(paper, first, second.constituencies.len() == 1).ok_or_else(|| {
                    let reason =
                        msg!("runoff-constituency-unknown", constituency = paper.id, known = constituency_names(first));
                    ask(Check::Rounds, file, reason, [])
                })?;
            for option in &mut paper.options {
                let is_same_option = |other: &&BallotOption| {
                    names_match(option_name(other), option_name(option))
                        || (other.role, option.role) == (Role::AgainstAll, Role::AgainstAll)
                };
                match earlier.options.iter().find(is_same_option) {
                    Some(known) => {
                        ids.insert(option.id.to_string(), known.id.to_string());
                        *option = BallotOption {
                            role: if known.role == Role::Withdrawn { option.role } else { known.role },
                            ..known.clone()
                        };
                    }
                    None if option.role != Role::Contender => {}
                    None => return Err(unknown_candidate_error(option_name(option), earlier, file)),
                }
            }
            places.push((paper.id.clone(), earlier));
        }
        self.replace_options(&renamed, has_gaps);
        ids.retain(|old, new| old != new);
        self.sources(&second.id).for_each(|source| rename_options(source, &ids));
        let constituencies = places.iter().map(|(_, earlier)| earlier.id.clone()).collect();
        for (id, earlier) in places {
            let table = self.constituency(second, &id);
            if !table.contains_key("entitled") {
                table.extend(earlier.entitled.map(|entitled| ("entitled", number(entitled))));
            }
            if id != earlier.id {
                self.rename_only_constituency(second, &id, &earlier.id);
            }
        }
        Ok(constituencies)
    }

    /// Renames a contest's only constituency and unmaps the constituency column, since no row needs to name it.
    fn rename_only_constituency(&mut self, contest: &Contest, old: &Id, new: &Id) {
        self.unmap_constituencies(&contest.id);
        let table = self.contest(&contest.id);
        if *old == Id::nation() {
            let mut entry = Table::from_iter([("id", value(new.as_str()))]);
            entry.extend(["entitled", "option"].into_iter().filter_map(|key| Some((key, table.remove(key)?))));
            tables(table, "constituency").push(entry);
        } else if *new == Id::nation() {
            let entry = std::mem::take(tables(table, "constituency")).into_iter().flatten();
            table.extend(entry.filter(|(key, _)| ["entitled", "option"].contains(&key.as_str())));
        } else {
            self.constituency(contest, old).insert("id", value(new.as_str()));
        }
    }

    /// Makes the register assign stations to constituencies in the contest `second` as it does in `first`.
    fn extend_register(&mut self, first: &Id, second: &str) {
        let columns = get_table_mut(self.root(), "register").and_then(|register| register.get_mut("columns"));
        if let Some(each) =
            columns.and_then(|columns| columns.as_table_like_mut()?.get_mut("constituency")?.as_table_like_mut())
            && let Some(column) = each.get(first.as_str()).cloned()
        {
            each.insert(second, column);
        }
    }
}

/// Finds the first-round constituency that matches the runoff's `paper`. If it is the only one to vote again
/// (`is_only`), it is matched by its candidates, whatever its name.
fn first_round_constituency<'f>(paper: &Constituency, first: &'f Contest, is_only: bool) -> Option<&'f Constituency> {
    let mut by_names: Vec<&Constituency> =
        first.constituencies.iter().filter(|other| shares_candidates(other, paper)).collect();
    // A finalist may have a namesake elsewhere.
    if by_names.len() > 1 && first.constituency(&paper.id).is_none() {
        by_names.retain(|other| has_all_candidates(other, &paper.options));
    }
    match (&first.constituencies[..], &by_names[..]) {
        ([only], _) | (_, &[only]) if is_only => Some(only),
        _ => first.constituency(&paper.id),
    }
}

/// Returns the answers to a question about a name that `paper` lacks.
pub(super) fn name_answers(written: &str, paper: &Constituency) -> [Answer; 2] {
    let names = || paper.options.iter().map(option_name);
    let suggestion = names().find(|other| words::are_alike(written, other)).or_else(|| nearest(written, names()));
    [
        match suggestion {
            Some(suggestion) => Answer::new([Argument::same(written, suggestion)], msg!("choice-same-name")),
            None => other_spelling_answer(written),
        },
        Answer::new([Argument::new("invalid", written)], msg!("choice-spoilt-ballot")),
    ]
}

/// Returns the question about a name in the runoff that did not stand in the first round.
fn unknown_candidate_error(written: &str, earlier: &Constituency, file: &str) -> ImportError {
    let names = quoted_names(earlier.options.iter().map(option_name));
    ask(Check::ChoiceUnknown, file, msg!("ask-unknown-runoff-name", written, names), name_answers(written, earlier))
}

/// Rewrites the option IDs in a `[[source]]` table. `ids` maps old IDs to new ones.
pub(super) fn rename_options(source: &mut Table, ids: &BTreeMap<String, String>) {
    let mut in_cells: BTreeSet<&String> = ids.keys().collect();
    for key in ["figures", "options"] {
        let Some(columns) = get_table_mut(source, key) else { continue };
        let moved: Vec<_> = ids.iter().filter_map(|(old, new)| Some((old, new, columns.remove(old)?))).collect();
        for (old, new, column) in moved {
            in_cells.remove(old);
            columns.insert(new, column);
        }
    }
    if !in_cells.is_empty() {
        source.entry("choices").or_insert(Item::Table(Table::new()));
    }
    let Some(spellings) = get_table_mut(source, "choices") else { return };
    for (_, id) in spellings.iter_mut() {
        if let Some(new) = id.as_str().and_then(|old| ids.get(old)) {
            *id = value(new);
        }
    }
    for old in in_cells {
        spellings.entry(old).or_insert(value(&ids[old]));
    }
}
