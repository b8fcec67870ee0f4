//! Checks the names that were taken from the files, because no ballot paper was given.

use saylau_i18n::message::{Message, msg};
use saylau_manifest::manifest::{Assumption, ElectionFormat};
use saylau_tally::count::{Account, StationCount};
use saylau_tally::election::{Constituency, Role as OptionRole};
use saylau_tally::mapping::Layout;

use super::asker::{account_name, with_option};
use super::question::{Answer, Argument};
use super::{Asker, Check, figures, joined};
use crate::count::findings::completeness::stations_in;
use crate::count::loaded::Loaded;
use crate::dictionary::alike::Spelling;
use crate::dictionary::alike_index::possible_pairs;
use crate::dictionary::names::key;
use crate::dictionary::role::Role;
use crate::dictionary::words::{self, Match};
use crate::table::{Shape, Table};

/// The number of options among which two are sought whose votes add up to those of a third.
const MAX_SUMMANDS: usize = 40;

/// The names of one constituency with their figures.
struct Names<'a> {
    paper: &'a Constituency,
    stations: &'a [StationCount],
    votes: Vec<u128>,
    are_totals: bool,
    are_lists: bool,
    tables: &'a [Table],
}

pub(super) fn check(loaded: &Loaded, format: &ElectionFormat, tables: &[Table], asker: &mut Asker) {
    let has_ballots =
        loaded.mappings.iter().any(|mapping| matches!(mapping.layout, Layout::Choice | Layout::Marks | Layout::Cvr));
    for ((contest, count), format) in loaded.election.contests.iter().zip(&loaded.counts).zip(&format.contest) {
        let format = format.get_ref();
        let is_listed = format.options.is_none() && !format.assumed.contains(&Assumption::BallotPaper);
        // Each export of a voting system lists its own names.
        let has_several_exports = tables.is_empty()
            && loaded.sources.iter().filter(|source| source.rows_read > 0).count() > 1
            && loaded.mappings.iter().any(|mapping| mapping.layout == Layout::Cvr);
        if is_listed && !has_several_exports {
            continue;
        }
        for paper in &contest.constituencies {
            let stations = stations_in(count, &paper.id);
            let mut votes = vec![0; paper.options.len()];
            for station in stations {
                votes.iter_mut().zip(&station.count.votes).for_each(|(sum, own)| *sum += u128::from(*own));
            }
            let names =
                Names { paper, stations, votes, are_totals: !has_ballots, are_lists: contest.is_of_lists(), tables };
            let is_open = |option: &usize| {
                let role = paper.options[*option].role;
                (role == OptionRole::Contender || (role == OptionRole::No && !contest.kind.is_question()))
                    && !format.others.iter().any(|others| others.get_ref() == names.name(*option))
            };
            let open: Vec<usize> = (0..paper.options.len()).filter(is_open).collect();
            let before = asker.len();
            if !is_listed {
                joined::check(contest, paper, tables, asker);
                // The other checks would take the combinations for names.
                if asker.has_asked(&[Check::NamesJoined]) {
                    continue;
                }
                names.check_odd(&open, asker);
            }
            names.check_alike(&open, asker);
            if names.are_totals && asker.len() == before && contest.votes_each == 1 {
                names.check_totals(&open, asker);
            }
        }
    }
}

/// Returns why a name may be no candidate's, if there is a reason.
fn oddity(name: &str, is_large: bool, are_others_words: bool, is_on_ballots: bool) -> Option<Message> {
    let role = words::match_header(name).filter(|(_, how)| *how < Match::Part).map(|(role, _)| role);
    let is_term = role.is_some_and(|role| !role.is_place() && role != Role::Party);
    let is_line = matches!(role, Some(Role::Account(_)));
    let is_short = name.split(' ').count() < 4;
    let has_letters = name.contains(char::is_alphabetic);
    let has_signs = name.starts_with(['#', '=', '<', '\\'])
        || (is_on_ballots && name.contains(": "))
        || (!has_letters && (are_others_words || !name.contains(char::is_numeric)));
    Some(if is_garbled(name) {
        msg!("name-garbled")
    } else if words::has(name, "withdrawn") {
        msg!("name-marked-withdrawn")
    } else if words::is(name, "others") {
        return is_large.then(|| msg!("name-may-be-several"));
    } else if has_letters
        && is_short
        && (is_term
            || (words::is_share(name) && !words::is_personal_name(name))
            || words::has_any(name, &["doubtful", "descriptive-figure", "way", "write-in"])
            || words::says_total(name))
        || is_line
        || (words::says_total(name) && words::header_role(name).is_some_and(Role::is_figure))
        || words::has(name, "spoiling")
        || words::option_role(name) == OptionRole::No
        || words::has(name, "protocol")
    {
        msg!("name-is-protocol-term")
    } else if has_signs {
        msg!("name-looks-unusual")
    } else {
        return None;
    })
}

impl Names<'_> {
    fn name(&self, option: usize) -> &str {
        self.paper.options[option].id.as_str()
    }

    /// Returns the table and column that have a name, as a header or in a cell, and its place.
    fn find(&self, option: usize) -> (Option<(&Table, usize)>, String) {
        let wanted = key(self.name(option));
        for table in self.tables {
            for column in table.columns_where(|role| {
                matches!(role, Role::Option | Role::Choice | Role::Party | Role::Preference | Role::Rank)
            }) {
                let header = &table.headers[column];
                let header = if header.is_empty() { &(column + 1).to_string() } else { header };
                if table.roles[column] == Some(Role::Option) && key(header) == wanted {
                    return (Some((table, column)), table.header_place());
                }
                if let Some(value) = table.values(column).iter().find(|value| key(&value.text) == wanted) {
                    return (Some((table, column)), table.place_of(column, |cell| cell == value.text));
                }
            }
        }
        (None, self.tables.first().map_or_default(|table| table.head.name.clone()))
    }

    /// Asks whether a name is a candidate's, after these `answers`.
    fn ask(&self, option: usize, check: Check, text: Message, mut answers: Vec<Answer>, asker: &mut Asker) {
        let (name, (found, place)) = (self.name(option), self.find(option));
        let at = if (check == Check::NamesAlike && self.has_rival_nearby(option)) || words::is(name, "reopen") {
            0
        } else {
            answers.len()
        };
        answers.insert(at, Answer::new([Argument::same(name, name)], msg!("choice-separate-candidate")));
        answers.extend(found.filter(|(table, _)| check != Check::NamesAlike && !table.is_turned).map(
            |(table, column)| {
                let ignored = if table.roles[column] == Some(Role::Option) {
                    table.column_option(Role::None, &[column])
                } else {
                    table.skip_option(column, name)
                };
                Answer::new([ignored], msg!("choice-skip-value"))
            },
        ));
        asker.ask_unless(format!("name={name}"), check, place, text, answers);
    }

    /// Returns `true` if an option has too many votes in one station to be a slip of the pen there.
    fn has_rival_nearby(&self, option: usize) -> bool {
        matches!(self.stations, [station] if 4 * u128::from(station.count.votes[option]) >= figures::votes(station) && station.count.votes[option] > 20)
    }

    /// Asks about each name that may be no candidate's.
    fn check_odd(&self, open: &[usize], asker: &mut Asker) {
        let (words, others): (Vec<usize>, Vec<usize>) =
            open.iter().partition(|option| self.name(**option).contains(char::is_alphabetic));
        let votes = |options: &[usize]| options.iter().map(|option| self.votes[*option]).sum::<u128>();
        let are_others_words = words.len() >= others.len() || votes(&words) >= votes(&others);
        let all_votes: u128 = self.votes.iter().sum();
        for &option in open {
            let (name, is_large) = (self.name(option), 20 * self.votes[option] >= all_votes);
            let is_answer = matches!(words::option_role(name), OptionRole::Yes | OptionRole::No)
                && open
                    .iter()
                    .any(|other| *other != option && words::option_role(self.name(*other)) != OptionRole::Contender);
            if let Some(why) = oddity(name, is_large, are_others_words, !self.are_totals)
                .or_else(|| self.is_unlike_others(option, open).then(|| msg!("name-unlike-others")))
                && !is_answer
                && !asker.is_confirmed_name(name)
            {
                self.ask_about_odd(option, &why, asker);
            }
        }
    }

    /// Returns `true` for an abbreviation among the names of people, and for a code such as 99 among 1, 2 and 3.
    fn is_unlike_others(&self, option: usize, open: &[usize]) -> bool {
        let (name, mut others) =
            (self.name(option), open.iter().filter(|other| **other != option).map(|other| self.name(*other)));
        let is_short =
            !name.contains(' ') && (1..=4).contains(&name.chars().filter(|letter| letter.is_alphabetic()).count());
        if open.len() < 3 {
            false
        } else if name.len() > 1 && name.bytes().all(|digit| digit == b'9') {
            others.all(|other| other.parse().is_ok_and(|code: usize| code <= 2 * open.len()))
        } else if is_short && name.contains('.') && name.contains(char::is_lowercase) {
            others.all(|other| other.contains(' ') || !other.contains('.'))
        } else {
            is_short
                && !self.are_lists
                && !name.contains(char::is_lowercase)
                && others.all(|other| other.contains(' ') && other.contains(char::is_lowercase))
        }
    }

    fn ask_about_odd(&self, option: usize, why: &Message, asker: &mut Asker) {
        let name = self.name(option);
        let mut answers = vec![with_option("invalid", name, msg!("choice-spoilt-ballots"))];
        let others = || with_option("others", name, msg!("choice-other-valid-votes"));
        match words::header_role(name) {
            _ if is_garbled(name) => {
                answers = vec![Answer::new([Argument::placeholder("encoding", "NAME")], msg!("choice-other-encoding"))];
            }
            _ if words::has(name, "withdrawn") => {
                answers = vec![others()];
            }
            _ if words::has_any(name, &["others", "write-in"]) => {
                answers.insert(0, others());
            }
            Some(Role::Account(account)) if self.are_totals && account != Account::Invalid => answers.insert(
                0,
                Answer::new(
                    [Argument::same(name, account.name())],
                    msg!("choice-is-figure", likely = account_name(account)),
                ),
            ),
            _ if words::is(name, "doubtful") && name.contains(' ') => {
                answers.push(Answer::new([Argument::same(name, "Against all")], msg!("choice-against-all")));
            }
            _ => {}
        }
        self.ask(option, Check::OddName, msg!("ask-name-candidate", name, why), answers, asker);
    }

    fn check_alike(&self, open: &[usize], asker: &mut Asker) {
        let spellings: Vec<Spelling> = open.iter().map(|option| Spelling::new(self.name(*option))).collect();
        let before = asker.len();
        for (index, other) in possible_pairs(&spellings) {
            let mut pair = [open[index], open[other]];
            pair.sort_by_key(|option| self.votes[*option]);
            let [rare, usual] = pair;
            let are_together = || {
                self.are_totals
                    && self.stations.iter().any(|station| pair.iter().all(|option| station.count.votes[*option] > 0))
            };
            if asker.len() > before + 4 {
                return;
            } else if spellings[index].is_like(&spellings[other], 10 * self.votes[rare] <= self.votes[usual])
                && !are_together()
                && !asker.is_confirmed_name(self.name(usual))
            {
                let (one, other) = (self.name(rare), self.name(usual));
                let answers = vec![Answer::new([Argument::same(one, other)], msg!("choice-same-name"))];
                let text = msg!(
                    "ask-similar-names",
                    one,
                    rare_votes = self.votes[rare].to_string(),
                    other,
                    usual_votes = self.votes[usual].to_string()
                );
                self.ask(rare, Check::NamesAlike, text, answers, asker);
            }
        }
    }

    /// Asks about a name whose votes are the sum of others, or look like the voters.
    fn check_totals(&self, open: &[usize], asker: &mut Asker) {
        let stations: Vec<&StationCount> =
            self.stations.iter().filter(|station| station.count.votes.iter().any(|votes| *votes > 0)).collect();
        let totals: Vec<u128> = stations.iter().copied().map(figures::votes).collect();
        let with_votes = self.votes.iter().filter(|votes| **votes > 0).count();
        for &option in open.iter().filter(|option| self.votes[**option] > 0) {
            let votes = |station: &StationCount, option: usize| u128::from(station.count.votes[option]);
            let own = |station: &StationCount| votes(station, option);
            // Each station with the votes of all other options.
            let with_rest = || stations.iter().zip(&totals).map(|(station, total)| (*station, total - own(station)));
            let is_sum_of_rest = |with_invalid: bool| {
                let invalid = |station: &StationCount| {
                    if with_invalid { u128::from(station.count.account(Account::Invalid).unwrap_or(0)) } else { 0 }
                };
                let sums = with_rest().filter(|(station, rest)| own(station) == rest + invalid(station)).count();
                // A slip in one station does not make a candidate of the total.
                with_votes > 2 && 2 * sums > stations.len()
            };
            let is_sum_of_pair = |[one, other]: [usize; 2]| {
                self.votes[one] + self.votes[other] == self.votes[option]
                    && stations.iter().all(|station| own(station) == votes(station, one) + votes(station, other))
            };
            let smaller: Vec<usize> = (0..self.votes.len())
                .filter(|other| self.votes[*other] < self.votes[option])
                .take(MAX_SUMMANDS)
                .collect();
            let mut pairs = (0..smaller.len())
                .flat_map(|index| (0..index).map(move |other| [index, other]))
                .map(|pair| pair.map(|index| smaller[index]));
            // On a long ballot paper, some small figures are the sum of two others by chance.
            let odds = stations.iter().fold(1_u128, |odds, station| odds.saturating_mul(own(station).max(1)));
            let is_chance =
                with_votes > MAX_SUMMANDS && odds < (100 * MAX_SUMMANDS.pow(2)) as u128 * with_votes as u128;
            let are_round = stations.iter().all(|station| own(station) % 10 == 0);
            let name = self.name(option);
            let text = if stations.len() > 1
                && !are_round
                && (is_sum_of_rest(false) || is_sum_of_rest(true) || (!is_chance && pairs.any(is_sum_of_pair)))
            {
                msg!("ask-sum-candidate", name)
            } else if self.is_written_apart(option, open)
                && with_rest().all(|(station, rest)| {
                    [Account::OnList, Account::InBoxes]
                        .iter()
                        .all(|stated| !station.count.accounts.contains_key(stated))
                        && own(station) >= rest
                        && own(station) <= 4 * rest
                })
            {
                msg!("ask-dominant-name", name)
            } else {
                continue;
            };
            let is_wide = self.find(option).0.filter(|(table, _)| table.shape == Some(Shape::Wide) && !table.is_turned);
            let state = |account: Account| {
                is_wide.map_or_else(
                    || Argument::same(name, account.name()),
                    |(table, column)| table.column_option(Role::Account(account), &[column]),
                )
            };
            let answers = [(Account::InBoxes, msg!("choice-ballots-cast")), (Account::OnList, msg!("choice-voters"))]
                .map(|(account, meaning)| Answer::new([state(account)], meaning));
            self.ask(option, Check::NameIsTotal, text, answers.into(), asker);
        }
    }

    /// Returns `true` if the first or last name differs from all others in its case or in having several words.
    fn is_written_apart(&self, option: usize, open: &[usize]) -> bool {
        let style = |option: &usize| {
            let name = self.name(*option);
            (name.contains(' '), name.contains(char::is_lowercase), name.starts_with(char::is_uppercase))
        };
        if ![open.first(), open.last()].contains(&Some(&option)) {
            return false;
        }
        let others: Vec<_> = open.iter().filter(|other| **other != option).map(style).collect();
        others.len() > 1 && others.iter().all(|other| *other == others[0]) && style(&option) != others[0]
    }
}

/// Returns `true` if a name was probably decoded wrongly. Cyrillic read as Latin consists of accented letters alone.
fn is_garbled(name: &str) -> bool {
    let mut letters = name.chars().filter(|letter| letter.is_alphabetic());
    name.contains(['?', '\u{fffd}'])
        || (letters.clone().count() > 1 && letters.all(|letter| ('À'..='ÿ').contains(&letter)))
}
