//! Adds a second round: its separately read files, and a finalist without votes.

use crate::names::{area_key, match_key, quoted_names};
use crate::plan::Plan;
use crate::request::{ask, refused};
use saylau_ingest::checks::Check;
use saylau_ingest::import::{self, Answer, Argument, Candidate, DraftChoices, ImportError, Imported, files, words};
use saylau_sources::input::InputPath;
use saylau_tally::{Kind, Rule};
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use jiff::civil::Date;
use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_sources::nearest::nearest;
use saylau_tally::election::{BallotOption, Constituency, Contest, ContestKind, Role, Round};
use saylau_tally::outcome::Outcome;
use saylau_tally::rules::CustomRule;
use saylau_tally::text::{Id, Language};
use toml_edit::{Array, Item, Table, value};

use super::candidates::name;
use super::late::Addition;
use super::text::{self, ElectionText, day, inner, is_of_totals, number, tables, text_of};
use super::withdrawals::withdrawn_option;
use super::{Editor, has_gaps, is_second};

/// The subfolder of the election's folder that holds the files of the second round.
const FOLDER: &str = "second-round";

/// The kind and rule with which to read the second round of `contest`; `None` if it cannot have a runoff.
pub(super) fn kind_of_runoff(contest: &Contest) -> Option<(Kind, Option<Rule>)> {
    let has_lists = contest.constituencies.iter().any(|one| one.seats.is_some_and(|seats| seats > 1));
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

/// Returns the candidates of the first rounds that can have a runoff.
fn first_round_paper(contests: &[Contest]) -> Vec<Candidate> {
    let firsts = contests.iter().filter(|contest| !is_second(contest) && kind_of_runoff(contest).is_some());
    let options = firsts.flat_map(|first| &first.constituencies).flat_map(|paper| &paper.options);
    let names: BTreeSet<&str> = options.filter(|option| option.role == Role::Contender).map(name).collect();
    names.into_iter().map(|name| Candidate { name: name.to_owned(), ..Candidate::default() }).collect()
}

/// Returns the position of the runoff's column of constituencies, if the first round has a contest for each of them.
fn constituencies_as_contests(firsts: &[Contest], runoff: &Imported) -> Option<usize> {
    let is_undivided = |contest: &Contest| contest.constituency(&Id::nation()).is_some();
    let is_divided = runoff.count.as_ref().ok()?.election.contests.iter().any(|one| one.constituencies.len() > 1);
    let mut columns = runoff.reading.tables.iter().flat_map(|table| &table.columns);
    let column = columns.find(|column| column.role == Some(import::Role::Constituency))?;
    (is_divided && firsts.len() > 1 && firsts.iter().all(is_undivided)).then_some(column.position)
}

impl Editor<'_> {
    /// Applies `--round 2`: marks every contest as a second round whose first round is not available.
    pub(super) fn enter_lone_runoff(&mut self) -> Result<(), ImportError> {
        for contest in if self.request.hints.is_runoff { self.contests()? } else { Vec::new() } {
            if kind_of_runoff(&contest).is_none() {
                return Err(refused("--round 2", no_runoff()));
            }
            let table = self.text_mut()?.contest(&contest.id);
            table.insert("round", number(2));
            table.insert("title", text::name(|language| msg!("title-second-round").get(language).to_owned()));
            if let Some(assumed) = table.get_mut("assumed").and_then(Item::as_array_mut) {
                assumed.retain(|one| one.as_str() != Some("constituencies"));
            }
        }
        Ok(())
    }

    /// Applies `--second-round` to a stored election, leaving out the files that it has already.
    pub(super) fn enter_later_runoff(&mut self) -> Result<(), ImportError> {
        let request = self.request;
        if !self.plan.is_stored || request.hints.second_round.is_empty() || self.plan.has_lower_commissions() {
            return Ok(());
        }
        let contests = self.contests()?;
        let mut paths = request.without_side_tables(request.hints.second_round.clone())?;
        if contests.iter().any(is_second) {
            let is_counted = |digest: String| self.loaded.sources.iter().any(|source| source.sha256 == digest);
            paths = files::expand(&paths)?;
            paths.retain(|path| !path.sha256().is_ok_and(is_counted));
            if paths.is_empty() {
                return Ok(());
            }
        }
        let (kind, rule) =
            contests.iter().find_map(kind_of_runoff).ok_or_else(|| refused("--second-round", no_runoff()))?;
        let begun = contests.iter().rfind(|contest| is_second(contest));
        let date = request.hints.second_date.or(begun.and_then(|begun| self.day_of(&begun.id)));
        let date = date.or(Some(self.loaded.election.date));
        let choices = DraftChoices { kind, rule, date, seats: None, ..request.choices.clone() };
        let paper = if request.hints.candidates.is_some() { request.paper()? } else { first_round_paper(&contests) };
        let of_runoff = import::Request {
            choices,
            quorum: None,
            is_paper_of_first_round: true,
            ..request.for_importer(&paths, &paper)
        };
        let mut second = import::import(&of_runoff)?;
        if let Some(column) = constituencies_as_contests(&contests, &second) {
            let mut reading = request.reading.clone();
            reading.columns.push(format!("contest={column}-{column}"));
            second = import::import(&import::Request { reading: &reading, ..of_runoff })?;
        }
        self.enter_runoff(second.into())
    }

    /// Merges the plan `second` into this election as its second round.
    fn enter_runoff(&mut self, mut second: Plan) -> Result<(), ImportError> {
        let (contests, loaded) = (self.contests()?, second.take_count()?);
        let file = second.files.first().map_or_default(|(path, _)| path.display().to_string());
        let mut text = ElectionText::parse(&second.toml)?;
        // The first round settles the ballot paper.
        tables(text.root(), "reading").iter_mut().for_each(|reading| _ = reading.remove("ballot_paper"));
        let firsts: Vec<&Contest> =
            contests.iter().filter(|contest| !is_second(contest) && kind_of_runoff(contest).is_some()).collect();
        if firsts.is_empty() {
            let runoffs: Vec<Contest> = contests.iter().filter(|contest| is_second(contest)).cloned().collect();
            let mut addition = Addition::new(second, text, loaded);
            let pairs = self.match_contests(&mut addition, &runoffs)?;
            return self.continue_runoffs(addition, &pairs);
        }
        let mut begun = Vec::new();
        for contest in &loaded.election.contests {
            let first = first_round_of(contest, &firsts, loaded.election.contests.len()).ok_or_else(|| {
                let why = msg!("runoff-contest-unmatched");
                ask(Check::Rounds, file.clone(), why, [])
            })?;
            let id = numbered(&format!("{}-2", first.id), |id| contests.iter().all(|other| other.id.as_str() != id));
            let places = text.adopt_first_round_ids(contest, first, &file, has_gaps(&loaded))?;
            let runoffs = contests.iter().filter(|other| other.first_round() == Some(&first.id));
            let mut runoffs = runoffs.filter(|other| places.iter().any(|place| other.constituency(place).is_some()));
            if let Some(runoff) = runoffs.next() {
                if runoffs.next().is_some() {
                    return Err(mixed_runoffs());
                }
                begun.push((contest.id.clone(), runoff.id.clone()));
                continue;
            }
            let title = self.title_rounds(first, &contests)?;
            let of_first = self.text_mut()?.contest(&first.id).clone();
            let table = text.contest(&contest.id);
            for key in ["kind", "level", "rule"] {
                table.remove(key);
                table
                    .extend(of_first.get(key).cloned().and_then(|item| item.into_value().ok()).map(|item| (key, item)));
            }
            table.extend([("round", number(2)), ("follows", value(first.id.as_str()))]);
            table.extend(self.request.hints.second_date.map(|date| ("date", day(date))));
            table.insert("title", title);
            table.insert("assumed", value(assumed_of_runoff(table)));
            text.rename_contest(&contest.id, &id);
            self.text_mut()?.extend_register(&first.id, &id);
        }
        if begun.len() == loaded.counts.len() {
            let loaded = second.count_by(&text.to_string(), self.request)?;
            return self.continue_runoffs(Addition::new(second, text, loaded), &begun);
        }
        if !begun.is_empty() {
            return Err(mixed_runoffs());
        }
        // Each contest now has a source for its own rows, which would pass over those of no contest.
        if loaded.set_aside.is_empty() {
            tables(text.root(), "source").retain(|source| !is_of_totals(source) || source.contains_key("contest"));
        }
        self.plan.lacks_second_date = self.request.hints.second_date.is_none();
        self.plan.adds_votes = true;
        let folder = self.make_room_for(&second, FOLDER);
        self.join(second, text, &folder)
    }

    /// Adds late files to runoffs that have begun. Each of `pairs` is a contest of the files and its runoff.
    fn continue_runoffs(&mut self, addition: Addition, pairs: &[(Id, Id)]) -> Result<(), ImportError> {
        let mut days = pairs.iter().filter_map(|(_, runoff)| self.day_of(runoff).zip(self.request.hints.second_date));
        if let Some((held, _)) = days.find(|(held, given)| held != given) {
            return Err(refused("--second-date", msg!("runoff-date-differs", held)));
        }
        self.add_votes(addition, pairs, FOLDER)
    }

    /// Returns the day of a runoff, if `election.toml` states it.
    fn day_of(&self, runoff: &Id) -> Option<Date> {
        let mut text = ElectionText::parse(&self.plan.toml).ok()?;
        text.contest(runoff).get("date")?.as_datetime()?.to_string().parse().ok()
    }

    /// Adds a runoff without files for each constituency where withdrawals leave one candidate, whom the law elects.
    pub(super) fn enter_unopposed_runoffs(&mut self) -> Result<(), ImportError> {
        let Some(edition) = self.edition().filter(|_| !self.request.hints.withdrawn.is_empty()) else { return Ok(()) };
        for result in self.decided()?.unwrap_or_default() {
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
                    let is_out = |out: &Table| keys.iter().all(|(key, id)| text_of(out, key) == Some(id));
                    between.contains(&option.id) && !dropped_out.iter().any(is_out)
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
        let id = numbered(&format!("{}-2", first.id), |id| contests.iter().all(|other| other.id.as_str() != id));
        let id = Id::new(id).map_err(|error| ImportError::Usage(error.to_message()))?;
        let title = self.title_rounds(first, contests)?;
        let text = self.text_mut()?;
        let of_first = text.contest(&first.id).clone();
        let table = text.contest(&id);
        table.extend(["kind", "level"].into_iter().filter_map(|key| Some((key, of_first.get(key)?.clone()))));
        table.extend([("round", number(2)), ("follows", value(first.id.as_str())), ("title", title)]);
        if paper.id != Id::nation() {
            let name = text::name(|language| paper.name.get(language).to_owned());
            tables(table, "constituency").push(Table::from_iter([("id", value(paper.id.as_str())), ("name", name)]));
        }
        text.list_papers(&Contest { id, constituencies: vec![paper].into(), ..first.clone() });
        Ok(())
    }

    /// Calls `first` the first round, unless an earlier runoff has done so. Returns the title of the new runoff.
    fn title_rounds(&mut self, first: &Contest, contests: &[Contest]) -> Result<Item, ImportError> {
        if let Some(earlier) = contests.iter().find(|other| other.first_round() == Some(&first.id)) {
            return Ok(text::name(|language| earlier.title.get(language).to_owned()));
        }
        self.text_mut()?
            .contest(&first.id)
            .insert("title", round_title(first, &msg!("title-first-round"), contests.len()));
        Ok(round_title(first, &msg!("title-second-round"), contests.len()))
    }

    /// Chooses a subfolder named after `folder` for added files: a new one, or one with the copies that an interrupted
    /// run left.
    pub(super) fn make_room_for(&mut self, second: &Plan, folder: &str) -> String {
        let files = &mut self.plan.files;
        let is_left = |path: &InputPath, name: &Path| {
            let same = second.files.iter().find(|(_, other)| name == Path::new(other));
            same.is_some_and(|(same, _)| same.sha256().ok() == path.sha256().ok())
        };
        let folder = numbered(folder, |folder| {
            files
                .iter()
                .all(|(path, name)| Path::new(name).strip_prefix(folder).ok().is_none_or(|name| is_left(path, name)))
        });
        files.retain(|(_, name)| !Path::new(name).starts_with(&folder));
        folder
    }

    fn has_votes(&self, contest: &Id, place: &Id, option: &Id) -> bool {
        let paper = self.loaded.election.contest(contest).and_then(|contest| contest.constituency(place));
        let at = paper.and_then(|paper| paper.options.iter().position(|one| one.id == *option));
        let mut stations =
            self.loaded.counts.iter().filter(|count| count.contest == *contest).flat_map(|count| &count.stations);
        at.is_none_or(|at| stations.any(|one| one.constituency == *place && one.count.votes[at] > 0))
    }

    /// Adds to a runoff's ballot paper the `expected` finalists who are not `found` in its files, having got no vote.
    /// Fails if the files have votes for a candidate who did not qualify.
    pub(super) fn complete_pair(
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
        let only_in = |ones: &[Id], others: &[Id]| -> Vec<&BallotOption> {
            ones.iter().filter(|id| !others.contains(id)).filter_map(|id| options.get(id).copied()).collect()
        };
        let (lacking, strangers) = (only_in(expected, found), only_in(found, expected));
        let names = |options: &[&BallotOption]| quoted_names(options.iter().map(|option| name(option)));
        let first =
            contests.iter().find(|second| second.id == *contest).and_then(Contest::first_round).unwrap_or(contest);
        if let Some(gone) = strangers
            .iter()
            .find(|one| has_dropped_out(&contests, (first, place), &one.id) && self.has_votes(contest, place, &one.id))
        {
            let why = msg!("withdrawn-has-runoff-votes", name = names(&[gone]));
            return Err(refused("--second-round", why));
        }
        let withdrawn: Vec<Argument> =
            lacking.iter().map(|one| withdrawn_option(&contests, (first, place), name(one))).collect();
        // A table may keep a column of zeros for whoever did not reach the runoff.
        let fits = strangers.iter().all(|one| !self.has_votes(contest, place, &one.id))
            && lacking.is_empty() != strangers.is_empty();
        let second = contests.iter().find(|second| second.id == *contest).filter(|_| fits);
        let Some(mut second) = second.cloned() else {
            let question = msg!(
                "ask-who-withdrew",
                expected = names(&only_in(expected, &[])),
                found = names(&only_in(found, &[]))
            );
            let way = (!lacking.is_empty()).then(|| Answer::new(withdrawn, msg!("choice-next-candidate")));
            let ways = way.into_iter().chain([Answer::advice(msg!("hint-wrong-runoff-files"))]);
            return Err(ask(Check::Rounds, "`--second-round`".to_owned(), question, ways));
        };
        for paper in second.constituencies.iter_mut().filter(|paper| paper.id == *place) {
            paper.options.retain(|one| strangers.iter().all(|stranger| stranger.id != one.id));
            paper.options.extend(lacking.iter().copied().cloned());
        }
        self.list_papers(&second)?;
        if lacking.is_empty() {
            return Ok(());
        }
        self.assume(&msg!("assumed-no-runoff-votes", names = names(&lacking), options = Argument::typed(&withdrawn)))?;
        Ok(())
    }
}

/// The runoff that follows the contest `first` in a constituency.
pub(super) fn runoff_in<'c>(contests: &'c [Contest], first: &Id, place: &Id) -> Option<&'c Constituency> {
    contests.iter().filter(|contest| contest.first_round() == Some(first)).find_map(|second| second.constituency(place))
}

pub(super) fn has_dropped_out(contests: &[Contest], (first, place): (&Id, &Id), option: &Id) -> bool {
    contests.iter().filter(|contest| contest.first_round() == Some(first)).any(|contest| match &contest.round {
        Round::Second { dropped_out, .. } => {
            dropped_out.iter().any(|out| (&out.constituency, &out.option) == (place, option))
        }
        Round::First => false,
    })
}

/// The first of `name`, `name-2`, `name-3`… that is free.
pub(super) fn numbered(name: &str, is_free: impl Fn(&str) -> bool) -> String {
    let later = (2..usize::MAX).map(|number| format!("{name}-{number}"));
    [name.to_owned()].into_iter().chain(later).find(|name| is_free(name)).unwrap_or_default()
}

fn mixed_runoffs() -> ImportError {
    refused("--second-round", msg!("runoffs-added-separately"))
}

fn no_runoff() -> Message {
    msg!("second-round-needs-majority")
}

/// The title of a round: the name of the `round`, prefixed by the contest's title if there are several `contests`.
fn round_title(first: &Contest, round: &Message, contests: usize) -> Item {
    text::name(|language: Language| match contests {
        1 => round.get(language).to_owned(),
        _ => format!("{}. {}", first.title.get(language), round.get(language)),
    })
}

/// The `assumed` entries of a runoff, without the constituencies and ballot paper, which the first round settles.
fn assumed_of_runoff(contest: &Table) -> Array {
    let assumed = contest.get("assumed").and_then(Item::as_array).into_iter().flatten().filter_map(|one| one.as_str());
    assumed.filter(|one| !["ballot-paper", "constituencies"].contains(one)).collect()
}

pub(super) fn has_name(paper: &Constituency, option: &BallotOption) -> bool {
    paper
        .options
        .iter()
        .any(|other| option.role == Role::Contender && match_key(name(other)) == match_key(name(option)))
}

/// Finds the first-round contest that `second` follows: the only one, the one with its candidates, or the one with its
/// id. `seconds` is the number of second-round contests.
fn first_round_of<'f>(second: &Contest, firsts: &[&'f Contest], seconds: usize) -> Option<&'f Contest> {
    let options = || second.constituencies.iter().flat_map(|paper| &paper.options);
    let has_names =
        |first: &&&Contest| first.constituencies.iter().any(|paper| options().any(|one| has_name(paper, one)));
    // One of the two may have a namesake in another contest.
    let has_all = |paper: &Constituency| options().all(|one| one.role != Role::Contender || has_name(paper, one));
    let mut with_all = firsts.iter().filter(|first| first.constituencies.iter().any(has_all));
    let with_all = with_all.next().filter(|_| with_all.next().is_none());
    match (firsts, &firsts.iter().filter(has_names).collect::<Vec<_>>()[..]) {
        ([only], _) => (seconds == 1).then_some(*only),
        (_, [only]) => Some(**only),
        _ => firsts
            .iter()
            .find(|first| area_key(first.id.as_str()) == area_key(second.id.as_str()))
            .or(with_all)
            .copied(),
    }
}

impl ElectionText {
    /// Renames the constituencies and candidates of the `second` round to the ids that they have in the `first`.
    /// Returns the constituencies.
    fn adopt_first_round_ids(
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
                    let known = quoted_names(first.constituencies.iter().map(|one| one.id.as_str()));
                    let why = msg!("runoff-constituency-unknown", constituency = paper.id.as_str(), known);
                    ask(Check::Rounds, file.to_owned(), why, [])
                })?;
            for option in &mut paper.options {
                let is_it = |other: &&BallotOption| {
                    match_key(name(other)) == match_key(name(option))
                        || (other.role, option.role) == (Role::AgainstAll, Role::AgainstAll)
                };
                match earlier.options.iter().find(is_it) {
                    Some(known) => {
                        ids.insert(option.id.to_string(), known.id.to_string());
                        *option = BallotOption {
                            role: if known.role == Role::Withdrawn { option.role } else { known.role },
                            ..known.clone()
                        };
                    }
                    None if option.role != Role::Contender => {}
                    None => return Err(unknown_candidate(name(option), earlier, file)),
                }
            }
            places.push((paper.id.clone(), earlier));
        }
        self.list_papers(&renamed);
        if !has_gaps {
            self.count_lacking_as_zero(&second.id);
        }
        ids.retain(|old, new| old != new);
        self.sources(&second.id).for_each(|source| rename_options(source, &ids));
        let held = places.iter().map(|(_, earlier)| earlier.id.clone()).collect();
        for (own, earlier) in places {
            let table = self.constituency(second, &own);
            if !table.contains_key("entitled") {
                table.extend(earlier.entitled.map(|entitled| ("entitled", number(entitled))));
            }
            if own != earlier.id {
                self.rename_only_constituency(second, &own, &earlier.id);
            }
        }
        Ok(held)
    }

    /// Renames a contest's only constituency and unmaps the constituency column, since no row needs to name it.
    fn rename_only_constituency(&mut self, contest: &Contest, old: &Id, new: &Id) {
        for source in self.sources(&contest.id) {
            inner(source, "columns").and_then(|columns| columns.remove("constituency"));
        }
        let table = self.contest(&contest.id);
        if *old == Id::nation() {
            let mut own = Table::from_iter([("id", value(new.as_str()))]);
            own.extend(["entitled", "option"].into_iter().filter_map(|key| Some((key, table.remove(key)?))));
            tables(table, "constituency").push(own);
        } else if *new == Id::nation() {
            let own = std::mem::take(tables(table, "constituency")).into_iter().flatten();
            table.extend(own.filter(|(key, _)| ["entitled", "option"].contains(&key.as_str())));
        } else {
            self.constituency(contest, old).insert("id", value(new.as_str()));
        }
    }

    /// Makes the register assign stations to constituencies in the contest `second` as it does in `first`.
    fn extend_register(&mut self, first: &Id, second: &str) {
        let columns =
            self.root().get_mut("register").and_then(|register| register.as_table_like_mut()?.get_mut("columns"));
        if let Some(each) =
            columns.and_then(|columns| columns.as_table_like_mut()?.get_mut("constituency")?.as_table_like_mut())
            && let Some(column) = each.get(first.as_str()).cloned()
        {
            each.insert(second, column);
        }
    }
}

/// Finds the first-round constituency that matches the runoff's `paper`. If it is the only one to vote again (`alone`),
/// it is matched by its candidates, whatever its name.
fn first_round_constituency<'f>(paper: &Constituency, first: &'f Contest, alone: bool) -> Option<&'f Constituency> {
    let shares = |other: &&Constituency| paper.options.iter().any(|option| has_name(other, option));
    let mut by_names: Vec<&Constituency> = first.constituencies.iter().filter(shares).collect();
    // One of the two may have a namesake elsewhere.
    if by_names.len() > 1 && first.constituency(&paper.id).is_none() {
        by_names.retain(|other| paper.options.iter().all(|one| one.role != Role::Contender || has_name(other, one)));
    }
    match (&first.constituencies[..], &by_names[..]) {
        ([only], _) | (_, &[only]) if alone => Some(only),
        _ => first.constituency(&paper.id),
    }
}

/// The answers to a question about a name that `paper` lacks.
pub(super) fn name_answers(written: &str, paper: &Constituency) -> [Answer; 2] {
    let names = || paper.options.iter().map(name);
    let meant = names().find(|other| words::are_alike(written, other)).or_else(|| nearest(written, names()));
    [
        match meant {
            Some(meant) => Answer::new([Argument::same(written, meant)], msg!("choice-same-name")),
            None => Answer::new(
                [Argument { has_placeholder: true, ..Argument::same(written, "NAME") }],
                msg!("choice-spelling-of"),
            ),
        },
        Answer::new([Argument::new("invalid", written)], msg!("choice-spoilt-ballot")),
    ]
}

/// The question about a name in the runoff that did not stand in the first round.
fn unknown_candidate(written: &str, earlier: &Constituency, file: &str) -> ImportError {
    let names = quoted_names(earlier.options.iter().map(name));
    let question = msg!("ask-unknown-runoff-name", written, names);
    ask(Check::ChoiceUnknown, file.to_owned(), question, name_answers(written, earlier))
}

/// Rewrites the option ids in a `[[source]]` table. `ids` maps old ids to new ones.
pub(super) fn rename_options(source: &mut Table, ids: &BTreeMap<String, String>) {
    let mut in_cells: BTreeSet<&String> = ids.keys().collect();
    for key in ["figures", "options"] {
        let Some(columns) = inner(source, key) else { continue };
        let moved: Vec<_> = ids.iter().filter_map(|(old, new)| Some((old, new, columns.remove(old)?))).collect();
        for (old, new, column) in moved {
            in_cells.remove(old);
            columns.insert(new, column);
        }
    }
    if !in_cells.is_empty() {
        source.entry("choices").or_insert(Item::Table(Table::new()));
    }
    let Some(spellings) = inner(source, "choices") else { return };
    for (_, id) in spellings.iter_mut() {
        if let Some(new) = id.as_str().and_then(|old| ids.get(old)) {
            *id = value(new);
        }
    }
    for old in in_cells {
        spellings.entry(old).or_insert(value(&ids[old]));
    }
}
