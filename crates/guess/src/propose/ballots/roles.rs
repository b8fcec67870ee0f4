//! Infers column roles from the groups: what is constant within a polling station is a place, and what varies within it
//! is on the ballot.
//!
//! Headers settle what the data leaves open. If a header contradicts the data, or two columns fit one role, the user is
//! asked.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashMap;
use saylau_columns::words::Word;
use saylau_draft::ask::{Answer, Argument, Check};
use saylau_draft::request::DraftKind;
use saylau_draft::words::choices::is_written_as_name;
use saylau_draft::words::votes::{heads_motions, names_place, office};
use saylau_draft::words::{self, has_digit, range, suggested_role};
use saylau_sheets::alike::fold;
use saylau_statement::compile::{ColumnSource, visible};
use saylau_statement::{Role, are_code_and_name};
use saylau_tally::message::say;

use super::table::{Column, NEARLY_ALL, Table};
use super::{labels, marks};
use crate::propose::runoff::ByPlace;
use crate::propose::sample::ON_LIST;
use crate::propose::sample::cells::may_be_title;
use crate::propose::{BallotContext, Stop};

/// With this many ballots, a pattern such as everyone in a station choosing alike is not chance.
const MANY: u64 = 20;

/// A column without a known header needs this many ballots per distinct value, on average, to pass as a choice.
const BALLOTS_PER_VALUE: u64 = 4;

/// A column of yes/no answers has fewer distinct values than this.
const ANSWER_VALUES_LIMIT: usize = 20;

/// A round column has fewer distinct values than this, which allows two spellings of each round.
const ROUND_VALUES_LIMIT: usize = 5;

/// A part of a date that is greater than this is the year.
const YEARS_AFTER: u32 = 1900;

/// The roles of a table's columns, given as column indices.
#[derive(Default)]
pub struct Roles {
    /// The columns that together identify the polling station; `stations` is one column with their values joined.
    pub station: Vec<usize>,
    pub stations: Option<usize>,
    pub region: Option<usize>,
    /// The place columns, any of which may be the constituency.
    pub places: Vec<usize>,
    pub paper: Option<usize>,
    /// The round column, and for each of its values whether it means the second round.
    pub round: Option<(usize, Vec<bool>)>,
    pub choices: Vec<usize>,
    /// Maps a candidate column to the column of the candidates' parties.
    pub parties: BTreeMap<usize, usize>,
    /// Maps a column of candidate codes to the column of their names.
    pub names: BTreeMap<usize, usize>,
    /// The status column, and for each of its values whether it marks the ballot as spoilt.
    pub status: Option<(usize, Vec<bool>)>,
    /// The column `Abstain`, if a ballot marks it beside a choice.
    pub abstentions: Option<usize>,
}

impl Roles {
    /// Infers the role of each column but the ballots' `number`. May add derived columns, such as the choice made by marks.
    pub fn infer(table: &mut Table, number: Option<usize>, asking: &BallotContext) -> Result<Self, Stop> {
        let mut roles =
            Self { choices: marks::add_choice_columns(table, asking.has_two_votes(), asking)?, ..Self::default() };
        let is_marks = |at: &usize| {
            table.columns.iter().any(|column| matches!(&column.at, ColumnSource::Marks(all) if all.contains(at)))
        };
        let is_filled =
            |at: &usize| table.columns[*at].values.iter().any(|value| !value.is_empty()) || table.columns[*at].is_told;
        let mut free: Vec<usize> = (0..table.file())
            .filter(|at| !matches!(table.columns[*at].hint, Some(Role::Voter | Role::Weight | Role::Time | ON_LIST)))
            .filter(|at| Some(*at) != number && !is_marks(at) && is_filled(at) && !table.columns[*at].values.is_empty())
            .collect();
        for column in
            table.columns.iter_mut().filter(|column| !column.is_told && matches!(column.at, ColumnSource::Cell(_)))
        {
            // A column of answers may have the question as its header.
            let says_else = column.hint == Some(Role::Status)
                || words::is_flag(&column.header)
                || (column.hint == Some(Role::Contest)
                    && heads_motions(&column.header)
                    && column.values.iter().all(|value| may_be_title(value)));
            if asking.choices.answers() && !says_else && are_answers(column) {
                column.hint = Some(Role::Choice);
            }
        }
        let is_truth = |at: &&usize| {
            let column = &table.columns[**at];
            column.hint.is_none()
                && column.mostly(|code, value| words::parse_boolean(value).is_some() || column.spoilt[code].is_some())
        };
        let is_open = asking.choices.answers()
            && roles.choices.is_empty()
            && free.iter().all(|at| table.columns[*at].hint != Some(Role::Choice));
        if let (&[only], true) = (&free.iter().filter(is_truth).copied().collect::<Vec<_>>()[..], is_open) {
            table.columns[only].hint = Some(Role::Choice);
        }
        check_choice_headers(table, &free, asking)?;
        roles.find_places(table, &mut free, asking)?;
        roles.find_choices(table, &mut free, asking)?;
        roles
            .names
            .extend(roles.choices.iter().filter_map(|at| Some((*at, labels::needed_names(table, *at, asking)?))));
        free.retain(|at| roles.names.values().all(|named| named != at));
        roles.add_uncontested(table, &mut free, asking);
        roles.find_status(table, &mut free);
        if let [choice] = roles.choices[..]
            && let ColumnSource::Marks(columns) = &table.columns[choice].at
        {
            roles.abstentions = marks::abstentions_beside_votes(table, columns, asking);
        }
        roles.find_round(table, &mut free, asking)?;
        roles.find_paper(table, &free, asking)?;
        if roles.is_something_else(table, &free, asking) {
            return Err(Stop::NoBallots);
        }
        let file = table.file();
        roles.places.extend(free.into_iter().filter(|at| !table.columns[*at].is_told));
        roles.places.extend(
            [file, file + 1].into_iter().filter(|at| table.columns[*at].varies() || table.columns[*at].is_told),
        );
        Ok(roles)
    }

    /// Finds the station and region columns, and removes all place columns from `free`.
    fn find_places(&mut self, table: &mut Table, free: &mut Vec<usize>, asking: &BallotContext) -> Result<(), Stop> {
        let all: Vec<usize> = free.iter().copied().chain([table.file(), table.file() + 1]).collect();
        let columns = &table.columns;
        let finest = |found: &mut dyn Iterator<Item = &usize>| {
            found.copied().max_by_key(|at| (columns[*at].values.len(), std::cmp::Reverse(*at)))
        };
        let hinted = |hint: Role| {
            let told = all.iter().filter(|at| columns[**at].hint == Some(hint) && columns[**at].is_told);
            let headed = all.iter().filter(|at| columns[**at].hint == Some(hint) && !columns[**at].values.is_empty());
            finest(&mut told.clone()).or_else(|| finest(&mut headed.clone()))
        };
        let told: Vec<usize> =
            all.iter().copied().filter(|at| columns[*at].is_told && columns[*at].hint == Some(Role::Station)).collect();
        let headed_choices = || {
            (0..columns.len())
                .filter(|at| matches!(columns[*at].hint, Some(Role::Choice | Role::Party)) && columns[*at].varies())
        };
        let may_be = |at: &&usize| {
            let column = &columns[**at];
            let is_open = column.hint.is_none_or(|hint| matches!(hint, Role::RowNumber | Role::Ballot | Role::Place));
            let is_last = self.choices.is_empty() && free.len() == 1;
            is_open
                && !column.is_told
                && !is_last
                && column.is_mostly_filled()
                && column.varies()
                && !column.mostly(|_, value| value.starts_with("0.") || value.starts_with("0,"))
                && column.is_coded()
                && !column.values.iter().all(|value| words::parse_boolean(value).is_some())
                && rounds(column).is_none()
                && !headed_choices().any(|choice| table.repeats_choice(**at, choice))
                && !has_choice_values(column, asking)
        };
        let station = hinted(Role::Station).or_else(|| finest(&mut free.iter().filter(may_be)));
        self.region = hinted(Role::Region);
        self.station = if told.is_empty() { station.into_iter().collect() } else { told };
        let is_headed =
            |at: &usize| columns[*at].hint.is_some_and(Role::is_place) && columns[*at].hint != Some(Role::Station);
        if let Some(station) = station.filter(|station| !columns[*station].is_told) {
            // Station numbers may restart in each region.
            let mut above: Vec<usize> = all
                .iter()
                .copied()
                .filter(|at| is_headed(at) && *at != station && !table.determines(station, *at))
                .collect();
            above.retain(|at| {
                !columns[*at].values.contains(&String::new())
                    && (columns[*at].is_told || !has_choice_values(&columns[*at], asking))
            });
            above.sort_by_key(|at| columns[*at].values.len());
            self.station.splice(0..0, above);
        }
        let headed: Vec<usize> = free
            .iter()
            .copied()
            .filter(|at| is_headed(at) && (columns[*at].is_told || !has_choice_values(&columns[*at], asking)))
            .collect();
        self.stations = (!self.station.is_empty()).then(|| table.join(&self.station));
        let stays = |at: &usize| {
            matches!(
                table.columns[*at].hint,
                Some(Role::Choice | Role::Party | Role::Contest | Role::Round | Role::Status)
            ) || is_uncontested(&table.columns[*at], asking)
        };
        let is_fixed = |at: &usize| self.stations.is_some_and(|stations| table.determines(stations, *at));
        let is_place = |at: &mut usize| {
            self.station.contains(at)
                || headed.contains(at)
                || (!stays(at) && !has_choice_values(&table.columns[*at], asking) && is_fixed(at))
        };
        self.places =
            free.extract_if(.., is_place).filter(|at| table.columns[*at].hint != Some(Role::Beside)).collect();
        let may_be_region = |at: &usize| {
            let column = &table.columns[*at];
            column.hint.is_none() && column.varies() && !column.is_coded() && !self.station.contains(at)
        };
        self.region = self.region.or_else(|| {
            self.places.iter().copied().filter(may_be_region).min_by_key(|at| table.columns[*at].values.len())
        });
        match free
            .iter()
            .find(|at| table.columns[**at].hint == Some(Role::Choice) && !table.columns[**at].is_told && is_fixed(at))
        {
            Some(&fixed)
                if self.is_large(table) && free.iter().any(|at| !is_fixed(at) && table.columns[*at].hint.is_none()) =>
            {
                let question = say!(
                    "“{}” is headed as the choice, but it is the same on all ballots of a station. Which column holds the votes?",
                    table.columns[fixed].display_name()
                );
                Err(asking.unclear(Check::VotesColumn, question, column_suggestions(table, "choice", free)))
            }
            _ => Ok(()),
        }
    }

    /// Whether another reader should take these rows: they are ranked, spread one contest over several columns, or show
    /// too little evidence of being ballots unless the user says so.
    fn is_something_else(&self, table: &Table, free: &[usize], asking: &BallotContext) -> bool {
        let names = |at: &usize| {
            let column = &table.columns[*at];
            column
                .values
                .iter()
                .zip(column.names())
                .filter(|(value, is_name)| *is_name && words::answer(value).is_none())
                .map(|(value, _)| value)
                .collect::<BTreeSet<_>>()
        };
        let is_open = |at: &&usize| !table.columns[**at].is_told && !table.columns[**at].is_coded();
        let shares_names = |choice: &usize| {
            let own = names(choice);
            let mut others = self.choices.iter().chain(free).filter(is_open).filter(|other| *other != choice);
            others.any(|other| 2 * own.intersection(&names(other)).count() > own.len().max(2))
        };
        let is_doubtful = |at: &usize| {
            let column = &table.columns[*at];
            let is_headed = matches!(suggested_role(&column.header), Some(Role::Choice | Role::Party))
                || matches!(column.at, ColumnSource::Marks(_));
            let is_rare = column.ballots.iter().sum::<u64>() < BALLOTS_PER_VALUE * column.values.len() as u64;
            // With several contests, an empty cell may mean that the contest is not on that ballot.
            let has_gaps = self.choices.len() > 1
                && column.values.iter().any(|value| value.is_empty() || value.eq_ignore_ascii_case("n/a"));
            let is_paper =
                self.paper.is_some_and(|paper| table.columns[paper].varies() && table.determines(paper, *at));
            !is_headed && (has_gaps || (column.hint.is_none() && (is_rare || is_paper || !column.varies())))
        };
        self.choices.iter().filter(is_open).any(shares_names)
            || (!asking.insists && self.status.is_none() && self.choices.iter().any(is_doubtful))
    }

    /// Whether some station has enough ballots for patterns within it to be meaningful.
    fn is_large(&self, table: &Table) -> bool {
        self.stations.is_some_and(|at| table.columns[at].ballots.iter().any(|ballots| *ballots >= MANY))
    }

    /// Finds the choice columns, and the columns with the candidates' names or parties that go with them.
    fn find_choices(&mut self, table: &Table, free: &mut Vec<usize>, asking: &BallotContext) -> Result<(), Stop> {
        let column = |at: &usize| &table.columns[*at];
        let is_open = |at: &usize| {
            !(column(at).is_told || Word::Notes.is(&column(at).header))
                && column(at).hint.is_none_or(|hint| hint.is_place() || hint == Role::RowNumber)
        };
        let told: Vec<usize> =
            free.iter().copied().filter(|at| column(at).is_told && column(at).hint == Some(Role::Choice)).collect();
        let is_settled = !(told.is_empty() && self.choices.is_empty());
        self.choices.extend(told);
        let is_headed = |at: &usize| matches!(column(at).hint, Some(Role::Choice | Role::Party));
        let is_likely = |at: &usize| is_headed(at) || (is_open(at) && has_choice_values(column(at), asking));
        let is_possible = |at: &usize| {
            is_likely(at)
                || (is_open(at) && column(at).varies() && !column(at).is_coded() && rounds(column(at)).is_none())
        };
        let mut found: Vec<usize> =
            free.iter().copied().filter(|at| is_possible(at) && !self.choices.contains(at)).collect();
        if found.is_empty() && !is_settled {
            found.extend(free.iter().filter(|at| is_uncontested(column(at), asking)));
        }
        // Of two columns that determine each other, prefer the one headed as the choice, then names over codes.
        let merit = |at: &usize| {
            (column(at).hint == Some(Role::Choice), !column(at).is_coded(), is_likely(at), column(at).values.len())
        };
        let fixes = |one: &usize, other: &usize| {
            column(other).varies() && table.determined_per_mille(*one, *other, Some(&column(one).names())) >= NEARLY_ALL
        };
        // Two parties may nominate one candidate, or each a namesake.
        let nominates = |party: &usize, choice: &usize| {
            (column(party).hint, column(choice).hint) == (Some(Role::Party), Some(Role::Choice))
                && asking.choices.decides()
                && !(asking.elects_lists() || asking.choices.kind == DraftKind::Majilis)
                && fixes(party, choice)
        };
        let owner = |at: &usize| {
            let owns = |one: &&usize| {
                let is_owned = (column(at).hint != Some(Role::Choice) || !is_open(one) || column(one).is_coded())
                    && fixes(one, at)
                    && (self.choices.contains(one) || !fixes(at, one) || merit(one) > merit(at));
                // Two questions stay separate, however alike the answers are.
                let are_questions = asking.choices.answers()
                    && are_answers(column(at))
                    && are_answers(column(one))
                    && column(at).values.iter().any(|value| !value.is_empty() && column(one).values.contains(value));
                // So do two offices, although everybody may have voted for a slate.
                let are_offices = names_office(column(at), asking) && names_office(column(one), asking);
                *one != at
                    && !are_questions
                    && !are_offices
                    && (nominates(at, one) || (is_owned && !nominates(one, at)))
            };
            // A column headed as the choice is never an attribute of a town, however few ballots the town has.
            self.choices.iter().chain(found.iter().filter(|one| is_likely(one) || !is_likely(at))).find(owns).copied()
        };
        let beside: Vec<(usize, usize)> = found.iter().filter_map(|at| Some((*at, owner(at)?))).collect();
        found.retain(|at| {
            beside.iter().all(|(other, _)| other != at) && (column(at).hint != Some(Role::Party) || !column(at).is_told)
        });
        if !is_settled {
            let is_paper = |at: &usize| {
                column(at).varies()
                    && (column(at).hint == Some(Role::Contest)
                        || beside.iter().any(|(other, _)| other == at && column(at).hint.is_none()))
            };
            self.choices =
                pick_choices(table, &found, &is_likely, free.iter().any(is_paper), asking).ok_or_else(|| {
                    let offered = if found.is_empty() { &*free } else { &found };
                    if offered.is_empty() {
                        Stop::NoBallots
                    } else {
                        let may_be_all = asking.choices.rule.is_some()
                            && found.len() > 1
                            && found.iter().all(|at| *at < table.file());
                        let all = may_be_all.then(|| {
                            Answer::new(
                                [Argument::column("choice", range(&found))],
                                say!("each of these is a vote of its own"),
                            )
                        });
                        asking.unclear(
                            Check::VotesColumn,
                            say!("Which column holds the votes?"),
                            column_suggestions(table, "choice", offered).into_iter().chain(all),
                        )
                    }
                })?;
        }
        free.retain(|at| !self.choices.contains(at));
        self.find_attributes(table, beside, is_settled, free, asking)
    }

    /// Finds the names and the parties among the columns that stand `beside` a choice, each given with that choice.
    fn find_attributes(
        &mut self,
        table: &Table,
        beside: Vec<(usize, usize)>,
        is_settled: bool,
        free: &mut Vec<usize>,
        asking: &BallotContext,
    ) -> Result<(), Stop> {
        let column = |at: &usize| &table.columns[*at];
        let has_codes = |codes: &usize, names: &usize| are_code_and_name(&column(codes).header, &column(names).header);
        let is_named = |(at, of): &(usize, usize)| {
            self.choices.contains(of)
                && (has_codes(of, at)
                    || (column(of).is_coded() && column(at).hint == Some(Role::Choice) && !column(at).is_coded()))
        };
        self.names = beside.iter().copied().filter(is_named).map(|(at, of)| (of, at)).collect();
        free.retain(|at| self.names.values().all(|named| named != at));
        let is_party = |at: &usize| column(at).hint == Some(Role::Party);
        for (at, of) in beside.into_iter().filter(|(at, of)| is_party(at) && !has_codes(at, of) && !has_codes(of, at)) {
            let Some(place) = self.choices.iter().position(|choice| *choice == of) else { continue };
            if asking.elects_lists() && !is_settled {
                self.choices[place] = at;
            } else {
                self.parties.insert(of, at);
            }
            free.retain(|other| *other != at);
        }
        match free.iter().find(|at| is_party(at) && column(at).is_told) {
            Some(at) => Err(asking.refuse(say!("`--column party={}`: no column of candidates has each of them with one party there; for the vote for a list, write choice=", column(at).option()))),
            None => Ok(()),
        }
    }

    /// Beside the votes for offices, an office with one name on all ballots is a further vote.
    fn add_uncontested(&mut self, table: &Table, free: &mut Vec<usize>, asking: &BallotContext) {
        if self.choices.iter().map(|at| &table.columns[*at]).all(|own| !own.is_told && names_office(own, asking)) {
            self.choices.extend(free.extract_if(.., |at| is_uncontested(&table.columns[*at], asking)));
            self.choices.sort_unstable();
        }
    }

    /// Finds the status column, which marks ballots as spoilt regardless of their choice.
    fn find_status(&mut self, table: &Table, free: &mut Vec<usize>) {
        let status = |at: &usize| Some((*at, table.columns[*at].invalid_rulings()?));
        self.status = free.iter().find_map(status);
        free.retain(|at| self.status.as_ref().is_none_or(|(status, _)| status != at));
    }

    /// Finds the round column: by its header, or because it numbers or dates two rounds and the second looks like a
    /// runoff.
    fn find_round(&mut self, table: &Table, free: &mut Vec<usize>, asking: &BallotContext) -> Result<(), Stop> {
        let hints = asking.hints;
        let is_expected = hints.second_date.is_some() && hints.second_round.is_empty() && !hints.is_runoff;
        let by_names = |at: usize| {
            let second = is_expected.then(|| self.evident_runoff(table, at))??;
            Some((at, vec![second == 0, second == 1]))
        };
        if let Some(&at) = free.iter().find(|at| table.columns[**at].hint == Some(Role::Round)) {
            let column = &table.columns[at];
            let odd =
                || say!("“{}” is headed as the round, and does not hold 1 and 2. What is it?", column.display_name());
            let way_out = || {
                [
                    Answer::new(
                        [Argument::column("contest", column.option())],
                        say!("each value has a result of its own"),
                    ),
                    Answer::new([Argument::column("none", column.option())], say!("nothing to count by")),
                ]
            };
            let found = rounds(column).map(|second| (at, second)).or_else(|| by_names(at));
            self.round = Some(found.ok_or_else(|| asking.unclear(Check::SeveralRounds, odd(), way_out()))?);
        } else {
            let is_open = |at: &&usize| table.columns[**at].values.len() == 2 && !table.columns[**at].is_told;
            let fits = |at: &usize| {
                Some((
                    *at,
                    rounds(&table.columns[*at]).filter(|second| self.votes_by_round(table, *at, second).fits())?,
                ))
            };
            let open = || free.iter().filter(is_open);
            let is_named = open().any(|at| rounds(&table.columns[*at]).is_some());
            self.round = if is_named { open().find_map(fits) } else { open().copied().find_map(by_names) };
        }
        free.retain(|at| self.round.as_ref().is_none_or(|(round, _)| round != at));
        Ok(())
    }

    /// Which of two files may be the runoff of the other.
    pub fn runoff_file(&self, table: &Table) -> Option<usize> {
        let at = Some(table.file()).filter(|at| table.columns[*at].values.len() == 2)?;
        (0..2).find(|own| self.votes_by_round(table, at, &[*own == 0, *own == 1]).fits())
    }

    /// Which of the two labels in column `at` is that of a runoff by its ballots alone.
    pub fn evident_runoff(&self, table: &Table, at: usize) -> Option<usize> {
        let labels = Some(&table.columns[at].values).filter(|labels| labels.len() == 2)?;
        let is_evident = |own: &usize| self.votes_by_round(table, at, &[*own == 0, *own == 1]).is_evident();
        (0..2).filter(|own| !names_place(&labels[*own])).find(is_evident)
    }

    /// The votes of the ballots that column `at` puts in the first round, and of those that it puts in the `second`.
    fn votes_by_round(&self, table: &Table, at: usize, second: &[bool]) -> ByPlace<Option<usize>> {
        let Some(choice) = self.choices.first().map(|at| &table.columns[*at]) else { return ByPlace::from_iter([]) };
        // The rounds may have passed for two stations.
        let is_numbered = table.columns[at].values.iter().all(|value| words::whole_number(value).is_some());
        let are_stations = !self.station.contains(&at) || at == table.file() || is_numbered;
        let is_area = |own: &usize| *own != at && table.columns[*own].hint == Some(Role::Constituency);
        let places = self.stations.filter(|_| are_stations).or_else(|| (0..table.file()).find(is_area));
        let is_name = choice.names();
        let votes = |group| {
            let place = places.map(|at| table.columns[at].code(group));
            (second[table.columns[at].code(group)], place, choice.code(group), table.ballots[group])
        };
        table.groups().filter(|group| is_name[choice.code(*group)]).map(votes).collect()
    }

    /// Finds the column that says which ballot paper or question each row belongs to.
    fn find_paper(&mut self, table: &Table, free: &[usize], asking: &BallotContext) -> Result<(), Stop> {
        let column = |at: &usize| &table.columns[*at];
        let names = |choice: &usize| column(choice).names();
        let has_own_names = |at: &usize| {
            self.choices
                .iter()
                .all(|choice| table.determined_per_mille(*choice, *at, Some(&names(choice))) >= NEARLY_ALL)
        };
        let is_by_law = asking.choices.kind != DraftKind::Custom && !asking.choices.answers();
        let headed: Vec<usize> = free.iter().copied().filter(|at| column(at).hint == Some(Role::Contest)).collect();
        let told: Vec<usize> = headed.iter().copied().filter(|at| column(at).is_told).collect();
        // `Ballot type` may also say postal or in person.
        let varying: Vec<usize> =
            headed.iter().copied().filter(|at| column(at).varies() && (!is_by_law || has_own_names(at))).collect();
        let found = [told, varying].into_iter().find(|found| !found.is_empty()).unwrap_or_default();
        self.paper = match found[..] {
            [only] => Some(only),
            [] => None,
            _ => {
                let finest = found.iter().copied().find(|one| found.iter().all(|other| table.determines(*one, *other)));
                Some(finest.ok_or_else(|| {
                    asking.unclear(
                        Check::WhichVote,
                        say!("Which column says what a ballot was cast for?"),
                        column_suggestions(table, "contest", &found),
                    )
                })?)
            }
        };
        let is_unknown = |column: &Column| column.hint.is_none() && !words::is_all(&column.header, "signs");
        let mut open = free.iter().filter(|at| is_unknown(column(at)) && column(at).varies() && self.paper.is_none());
        if asking.choices.answers() {
            if let Some(at) = open.find(|at| !column(at).is_coded() || self.is_balanced(table, **at)) {
                let question = say!("Does “{}” say which question a ballot answers?", column(at).display_name());
                return Err(asking.unclear(
                    Check::VotesAddedUp,
                    question,
                    [
                        Answer::new(
                            [Argument::column("contest", column(at).option())],
                            say!("each value has a result of its own"),
                        ),
                        Answer::new([Argument::column("none", column(at).option())], say!("nothing to count by")),
                    ],
                ));
            }
        } else if self.stations.is_some() || !asking.has_constituencies() {
            self.paper =
                self.paper.or(open.find(|at| has_own_names(at) && self.has_several_names(table, **at)).copied());
        }
        self.paper = self.paper.or(headed.first().copied().filter(|at| !column(at).varies()));
        Ok(())
    }

    /// Whether at least two values of column `at` each go with several names in one station. That rules out a party
    /// column, since a party has one candidate there.
    fn has_several_names(&self, table: &Table, at: usize) -> bool {
        let Some(choice) = self.choices.first().map(|at| &table.columns[*at]) else { return false };
        let (is_name, mut first) = (choice.names(), FxHashMap::default());
        let mut several = BTreeSet::new();
        for group in table.groups().filter(|group| is_name[choice.code(*group)]) {
            let key = (table.columns[at].code(group), self.stations.map(|at| table.columns[at].code(group)));
            if *first.entry(key).or_insert(choice.code(group)) != choice.code(group) {
                several.insert(key.0);
            }
        }
        several.len() > 1
    }

    /// Whether all values of column `at` have equally many ballots, as the questions of a referendum would.
    fn is_balanced(&self, table: &Table, at: usize) -> bool {
        self.is_large(table) && table.columns[at].ballots.windows(2).all(|pair| pair[0] == pair[1])
    }
}

/// Double-checks numeric columns headed like a choice, such as `Place of the vote`, which holds stations. Clears the
/// hint if another column clearly holds the votes, for example because it has spoilt ballots; asks if unsure.
fn check_choice_headers(table: &mut Table, free: &[usize], asking: &BallotContext) -> Result<(), Stop> {
    for &at in free {
        let column = &table.columns[at];
        if column.is_told
            || column.hint != Some(Role::Choice)
            || !column.is_coded()
            || column.spoilt.iter().any(Option::is_some)
        {
            continue;
        }
        let is_rival = |other: &usize| {
            let rival = &table.columns[*other];
            matches!(rival.hint, None | Some(Role::Choice | Role::Party))
                && !rival.is_coded()
                && !table.determines(at, *other)
        };
        let rivals: Vec<usize> = free.iter().copied().filter(is_rival).collect();
        let is_proven = |rival: &Column| {
            let spoilt: u64 =
                rival.ballots.iter().zip(&rival.spoilt).filter_map(|(ballots, spoilt)| spoilt.and(Some(ballots))).sum();
            (rival.is_told && rival.hint == Some(Role::Choice))
                || are_answers(rival)
                || (spoilt > 0 && 2 * spoilt < rival.ballots.iter().sum())
        };
        if free.iter().any(|other| table.columns[*other].hint == Some(Role::Station)) {
            break;
        } else if rivals.iter().any(|rival| is_proven(&table.columns[*rival])) {
            table.columns[at].hint = None;
        } else if !rivals.is_empty() && column.values.iter().all(|value| value.len() > 2) {
            // Candidates are numbered from 1, so long numbers are suspect.
            return Err(asking.unclear(
                Check::VotesColumn,
                say!("Which column holds the votes?"),
                column_suggestions(table, "choice", &[&[at], &rivals[..]].concat()),
            ));
        }
    }
    Ok(())
}

/// Whether a column is headed by an office that a society elects.
fn names_office(column: &Column, asking: &BallotContext) -> bool {
    let asks_who = || column.header.ends_with('?') && Word::Office.is_in(&column.header) && !are_answers(column);
    asking.choices.rule.is_some() && (office(&column.header).is_some() || asks_who())
}

fn is_uncontested(column: &Column, asking: &BallotContext) -> bool {
    !column.is_told
        && !column.varies()
        && names_office(column, asking)
        // An `Election Secretary` runs the vote.
        && (Word::Office.is(&column.header) || column.header.ends_with('?'))
        && column.values.iter().all(|value| is_written_as_name(value))
}

/// Picks the choice columns among those `found`, according to the kind of election; `None` if that is ambiguous.
fn pick_choices(
    table: &Table,
    found: &[usize],
    is_likely: &dyn Fn(&usize) -> bool,
    has_papers: bool,
    asking: &BallotContext,
) -> Option<Vec<usize>> {
    let only = |fits: &dyn Fn(&usize) -> bool| found.iter().copied().filter(fits).collect::<Vec<_>>();
    let hinted = |hint: Role| only(&|at| table.columns[*at].hint == Some(hint));
    let varying = only(&|at| table.columns[*at].varies());
    // All voters may answer one of several questions alike.
    let is_question = |column: &Column| {
        let stem = |column: &Column| column.header.replace(char::is_numeric, "");
        asking.choices.answers()
            && are_answers(column)
            && !words::has(&column.header, "part-beside")
            && (column.header.ends_with('?')
                || words::has(&column.header, "motion")
                || varying.iter().any(|at| stem(&table.columns[*at]) == stem(column)))
    };
    let likely = only(&|at| {
        is_likely(at) && (table.columns[*at].varies() || varying.is_empty() || is_question(&table.columns[*at]))
    });
    let (candidates, parties) = (hinted(Role::Choice), hinted(Role::Party));
    let tried = match asking.choices.kind {
        // Another column of names may be another contest; only a header can rule that out.
        DraftKind::Custom if found.len() > likely.len() && candidates.len() != 1 => {
            let are_offices = asking.insists && found.iter().all(|at| names_office(&table.columns[*at], asking));
            return (found.len() == 1 || are_offices).then(|| found.to_vec());
        }
        DraftKind::Custom
            if candidates.len() == 1
                && !asking.insists
                && !table.columns[candidates[0]].header.is_empty()
                && parties.is_empty() =>
        {
            return Some(candidates);
        }
        DraftKind::Custom | DraftKind::Referendum => return Some(likely).filter(|likely| !likely.is_empty()),
        _ if asking.has_two_votes() => {
            // Under unknown headers, take a second column of names for the other vote; the contests are checked later.
            let is_vote = |at: &usize| likely.contains(at) || table.columns[*at].values.len() > 2;
            let both = varying.len() == 2
                && varying.iter().all(is_vote)
                && asking.choices.kind == DraftKind::Majilis
                && !has_papers;
            let found = if both || (likely.is_empty() && varying.len() == 1) { varying } else { likely };
            return matches!(found.len(), 1 | 2).then_some(found);
        }
        _ if asking.elects_lists() => [parties, likely, varying],
        _ => [candidates, likely, varying],
    };
    tried.into_iter().find(|found| !found.is_empty()).filter(|found| found.len() == 1)
}

/// Whether `column` holds values that only a choice can have: a word for a spoilt ballot, a vote against all, or names
/// from the list of candidates.
fn has_choice_values(column: &Column, asking: &BallotContext) -> bool {
    let is_word = |(value, is_name): (&String, bool)| !is_name && value.contains(char::is_alphabetic);
    column.values.iter().zip(column.names()).any(is_word)
        || (column.hint.is_none()
            && column.mostly(|_, value| {
                !asking.listed.is_empty() && !has_digit(value) && asking.listed.contains(&fold(value))
            }))
}

/// Whether `column` mostly holds yes, no or spoilt ballots.
fn are_answers(column: &Column) -> bool {
    column.values.len() < ANSWER_VALUES_LIMIT
        && column.mostly(|code, value| words::answer(value).is_some() || column.spoilt[code].is_some())
}

/// For each value of `column`, whether it means the second round; `None` unless the values are rounds or two dates.
fn rounds(column: &Column) -> Option<Vec<bool>> {
    let day = |value: &String| {
        let parts: Vec<u32> = value.split(['-', '.', '/']).map(|part| part.parse().ok()).collect::<Option<_>>()?;
        match parts[..] {
            [year, month, day] | [day, month, year] if year > YEARS_AFTER => Some((year, month, day)),
            _ => None,
        }
    };
    match &column.values[..] {
        [one, other] if day(one).is_some() && day(other).is_some() => {
            Some(vec![day(one) > day(other), day(other) > day(one)])
        }
        values if values.len() < ROUND_VALUES_LIMIT => {
            values.iter().map(|value| words::rounds::is_second(value)).collect()
        }
        _ => None,
    }
}

/// Formats a `--column ROLE=N` suggestion for each of `columns`, with its header and sample values.
pub fn column_suggestions(table: &Table, role: &str, columns: &[usize]) -> Vec<Answer> {
    columns
        .iter()
        .map(|at| {
            let column = &table.columns[*at];
            let values = column.values.iter().filter(|value| !value.is_empty()).take(3).map(|value| visible(value));
            let values = values.collect::<Vec<_>>().join(", ");
            Answer::new([Argument::column(role, column.option())], say!("{}: {values}", column.display_name()))
        })
        .collect()
}
