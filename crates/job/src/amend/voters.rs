//! Records the number of eligible voters, which every quorum needs and no ballot shows, and how many electors were
//! present.

mod table;

use crate::names::{area_key, quoted_names, visible};
use crate::request::{Voters, refused};
use crate::side_tables::SideTable;
use saylau_ingest::checks::Check;
use saylau_ingest::import::{Answer, ImportError, Question, Role, joined};
use std::collections::{BTreeMap, BTreeSet};

use saylau_i18n::message::{Message, msg};
use saylau_ingest::ballots_cast;
use saylau_tally::count::{Account, ContestCount, StationCount};
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::text::Id;
use toml_edit::{Array, InlineTable, Item, Table, value};

use self::table::{VoterCounts, VoterTable};
use super::text::{ElectionText, number};
use super::{Editor, is_second};

/// The most places that a message names.
const MAX_NAMED: usize = 5;

/// For each contest, the voter numbers of each of its constituencies.
type Entitled = Vec<BTreeMap<Id, VoterCounts>>;

impl Editor<'_> {
    /// Applies `--voters` and `--present`.
    pub(super) fn enter_voters(&mut self) -> Result<(), ImportError> {
        let hints = &self.request.hints;
        if let Some(given) = &hints.voters {
            let (option, entitled) = match given {
                Voters::Table(path) => {
                    let list = SideTable::read(path, self.request)?.without_signatures();
                    (format!("--voters {}", path.display()), self.entitled_from_table(list)?)
                }
                Voters::Number(number) => {
                    let option = format!("--voters {number}");
                    let entitled =
                        self.entitled_from_number(&option, VoterCounts { voters: Some(*number), present: None })?;
                    (option, entitled)
                }
            };
            self.enter_entitled(&option, entitled)?;
        }
        if let Some(present) = hints.present {
            let option = format!("--present {present}");
            if self.contests()?.iter().any(|contest| contest.kind != ContestKind::Senate) {
                return Err(refused(&option, msg!("present-option-senate-only")));
            }
            let entitled = self.entitled_from_number(&option, VoterCounts { voters: None, present: Some(present) })?;
            self.enter_entitled(&option, entitled)?;
        }
        Ok(())
    }

    fn entitled_from_number(&mut self, option: &str, row: VoterCounts) -> Result<Entitled, ImportError> {
        let of = |contest: &Contest| match &contest.constituencies[..] {
            [only] => Ok(BTreeMap::from([(only.id.clone(), row)])),
            _ => Err(refused(option, msg!("voters-need-table"))),
        };
        self.contests()?.iter().map(of).collect::<Result<_, _>>()
    }

    /// Computes the voters of each constituency from a table. A table of stations that spells them as the count does
    /// becomes the election's register instead, and the result is empty.
    fn entitled_from_table(&mut self, list: SideTable) -> Result<Entitled, ImportError> {
        let (contests, counts) = (self.contests()?, self.loaded()?.counts.clone());
        let stations = || counts.iter().flat_map(|count| &count.stations);
        let names = stations().flat_map(|one| [Some(&one.station), Some(&one.constituency), one.region.as_ref()]);
        let is_senate = contests.iter().all(|contest| contest.kind == ContestKind::Senate);
        let table = VoterTable::new(list, &names.flatten().map(Id::as_str).collect(), is_senate)?;
        self.check_invalid(&table, &contests, &counts)?;
        let by_station = table.station_columns(&stations().collect::<Vec<_>>());
        let in_constituencies =
            contests.iter().filter(|contest| contest.constituencies.iter().any(|one| one.id != Id::nation()));
        let areas = in_constituencies.flat_map(|contest| &contest.constituencies).map(|one| one.id.as_str());
        let area = table.column_of(&areas.collect(), Role::Constituency);
        let region =
            table.column_of(&stations().filter_map(|one| Some(one.region.as_ref()?.as_str())).collect(), Role::Region);
        let places = [by_station.as_deref().unwrap_or_default(), area.as_slice(), region.as_slice()].concat();
        table.check_unused(&places, self.request)?;
        if let Some(columns) =
            by_station.as_ref().filter(|columns| table.is_register(columns, stations(), &contests, area))
        {
            // The files' own regions suffice, unless the table spells them alike and has more.
            let counted: BTreeSet<&str> = stations().filter_map(|one| Some(one.region.as_ref()?.as_str())).collect();
            let adds_regions = |at: &usize| {
                let listed: BTreeSet<&str> = table.rows().map(|row| row[*at].as_str()).collect();
                counted.is_empty()
                    || (listed.is_superset(&counted) && listed.len() > counted.len() && !listed.contains(""))
            };
            self.enter_register(&table, columns, area, table.column_headed(Role::Region).filter(adds_regions))?;
            return Ok(Vec::new());
        }
        table.ensure_unique_places()?;
        let mut entitled = Entitled::new();
        for (contest, count) in contests.iter().zip(&counts) {
            let is_whole = contest.constituencies.len() == 1;
            let has_regions = count.stations.iter().all(|one| one.region.is_some());
            // The list vote may be a single total, while the constituency vote has stations.
            let has_stations = |_: &&Vec<usize>| count.stations.len() > 1 || contests.len() == 1 || !is_whole;
            let area = area.filter(|_| contest.constituencies.iter().all(|one| one.id != Id::nation()));
            entitled.push(match (by_station.as_ref().filter(has_stations), area, region.filter(|_| has_regions)) {
                (Some(columns), ..) => voters_by_constituency(&table, columns, contest, count, |one| {
                    table::name_suffix(one, columns.len())
                })?,
                (_, Some(at), _) => {
                    voters_by_constituency(&table, &[at], contest, count, |one| one.constituency.as_str())?
                }
                (.., Some(at)) => voters_by_constituency(&table, &[at], contest, count, |one| {
                    one.region.as_ref().map_or("", Id::as_str)
                })?,
                _ if is_whole && table.applies_to_whole(contest, count, contests.len()) => {
                    BTreeMap::from([(contest.constituencies[0].id.clone(), table.sum())])
                }
                _ => {
                    let why = msg!("voters-places-unmatched");
                    let help = msg!("hint-spell-places");
                    return Err(table.list.wrong(why, help).into());
                }
            });
        }
        Ok(entitled)
    }

    /// Asks about a first round without invalid ballots, if the `table` of its voters has some.
    fn check_invalid(
        &self,
        table: &VoterTable,
        contests: &[Contest],
        counts: &[ContestCount],
    ) -> Result<(), ImportError> {
        let firsts = contests.iter().zip(counts).filter(|(contest, _)| !is_second(contest));
        let mut stations = firsts.flat_map(|(_, count)| &count.stations);
        let (invalid, file) = (table.invalid(), table.list.path.display().to_string());
        if invalid == 0 || stations.any(|station| station.count.account(Account::Invalid) > Some(0)) {
            return Ok(());
        }
        let text = msg!("invalid-ballots-missing", invalid);
        let advice = Answer::advice(msg!("hint-add-invalid-ballots"));
        self.request.doubt("total-differs=invalid", Question::new(Check::TotalDiffers, file, text, [advice]))
    }

    /// Writes the numbers of eligible and present voters into the text, scaled like the weights if ballots are
    /// weighted. Fails if a constituency has more ballots than voters.
    fn enter_entitled(&mut self, option: &str, entitled: Entitled) -> Result<(), ImportError> {
        let unit = 10_u64.pow(self.plan.weight_decimals.unwrap_or(0).into());
        let (contests, counts) = (self.contests()?, &self.loaded.counts);
        let mut all = Vec::new();
        for ((contest, count), entitled) in contests.iter().zip(counts).zip(entitled) {
            let sums = count.sums().map_or_default(|sums| sums.constituencies);
            for (id, VoterCounts { voters, present }) in entitled {
                let voters = voters.map(|voters| voters.saturating_mul(unit));
                let cast = sums.get(&id).map_or(0, |sum| ballots_cast(sum, contest.votes_each));
                if let Some(voters) = voters.filter(|voters| cast > *voters) {
                    let (place, ballots) = (visible(id.as_str()), cast);
                    let why = if contest.constituencies.len() > 1 {
                        msg!("place-ballots-exceed-voters", place, ballots, voters)
                    } else {
                        msg!("ballots-exceed-voters", ballots, voters)
                    };
                    return Err(refused(option, why));
                }
                let stations = count.stations.iter().filter(|station| station.constituency == id);
                let listed = stations
                    .map(|station| station.count.account(Account::OnList).map(u128::from))
                    .sum::<Option<u128>>();
                if let Some((voters, listed)) = voters
                    .zip(listed)
                    .filter(|(voters, listed)| ![0, u128::from(*voters), u128::from(cast)].contains(listed))
                {
                    let text = msg!("voters-sum-differs", voters, listed);
                    let question = Question::new(Check::VotersDiffer, format!("`{option}`"), text, []);
                    self.request.doubt("voters-differ=total", question)?;
                }
                all.push((contest, id, [("entitled", voters), ("present", present)]));
            }
        }
        for (contest, id, keys) in all {
            let table = self.text_mut()?.constituency(contest, &id);
            table.extend(keys.into_iter().filter_map(|(key, figure)| Some((key, number(figure?)))));
        }
        if self.plan.weight_decimals.is_some() {
            self.assume(&msg!("assumed-weighted-voters"))?;
        }
        Ok(())
    }

    fn enter_register(
        &mut self,
        table: &VoterTable,
        station: &[usize],
        area: Option<usize>,
        region: Option<usize>,
    ) -> Result<(), ImportError> {
        let option = format!("--voters {}", table.list.path.display());
        if self.plan.weight_decimals.is_some_and(|decimals| decimals > 0) {
            let why = msg!("decimal-weights-need-total");
            return Err(refused(&option, why));
        }
        let (file, contests) = (self.add_file(&table.list.path), self.contests()?);
        let position = |at: usize| i64::try_from(at + 1).unwrap_or(i64::MAX);
        let mut columns =
            Table::from_iter([("station", value(station.iter().copied().map(position).collect::<Array>()))]);
        columns.extend(region.map(|at| ("region", position(at))));
        let local = contests.iter().filter(|contest| contest.constituencies.iter().all(|one| one.id != Id::nation()));
        let each = |at| local.map(|contest| (contest.id.as_str(), position(at))).collect::<InlineTable>();
        columns.extend(area.map(each).map(|each| ("constituency", each)));
        columns.insert("on_list", value(position(table.column)));
        let mut register = table.as_register(&file);
        register.insert("columns", Item::Table(columns));
        self.text_mut()?.put_register(register, &option)
    }
}

impl ElectionText {
    fn put_register(&mut self, register: Table, option: &str) -> Result<(), ImportError> {
        let file = |register: &Item| register.get("file").and_then(Item::as_str).map(str::to_owned);
        let register = Item::Table(register);
        if let Some(other) =
            self.root().get("register").and_then(file).filter(|other| Some(other) != file(&register).as_ref())
        {
            return Err(refused(option, msg!("register-given-twice", other)));
        }
        self.root().insert("register", register);
        Ok(())
    }
}

/// Sums the voters of each constituency by matching the table's `columns` against the `place` of each station. Fails
/// unless the table and the count have the same places.
fn voters_by_constituency<'c>(
    table: &VoterTable,
    columns: &[usize],
    contest: &Contest,
    count: &'c ContestCount,
    place: impl Fn(&'c StationCount) -> &'c str,
) -> Result<BTreeMap<Id, VoterCounts>, ImportError> {
    let mut voters = table.sums_by(columns);
    let mut places: BTreeMap<String, (&str, BTreeSet<&Id>, u64)> = BTreeMap::new();
    for station in &count.stations {
        let (_, constituencies, cast) =
            places.entry(area_key(place(station))).or_insert((place(station), BTreeSet::new(), 0));
        constituencies.insert(&station.constituency);
        *cast = cast.saturating_add(ballots_cast(&station.count, contest.votes_each));
    }
    let (mut entitled, mut above) = (BTreeMap::<Id, VoterCounts>::new(), Vec::new());
    for (key, (name, constituencies, cast)) in &places {
        let lacks =
            || table.list.wrong(msg!("voters-row-missing", names = quoted_names([*name])), msg!("hint-add-row"));
        let (_, row) = voters.remove(key).ok_or_else(lacks)?;
        let [constituency] = Vec::from_iter(constituencies)[..] else {
            let why = msg!("voters-need-table");
            return Err(refused(&format!("--voters {}", table.list.path.display()), why));
        };
        above.extend(
            row.voters
                .filter(|voters| cast > voters && *name != constituency.as_str())
                .map(|voters| (*name, *cast, voters)),
        );
        entitled.entry((*constituency).clone()).and_modify(|sum| *sum = sum.plus(row)).or_insert(row);
    }
    // A runoff may be held in only some of the constituencies.
    let may_lack = is_second(contest) && contest.constituencies.iter().all(|one| one.id != Id::nation());
    if !voters.is_empty() && !may_lack {
        let why = msg!("voters-without-ballots", names = quoted_names(voters.values().map(|(name, _)| name.as_str())));
        return Err(table.list.wrong(why, msg!("hint-all-places")).into());
    }
    if !above.is_empty() {
        return Err(table.list.wrong(excess_ballots_question(&above), msg!("hint-correct-file")).into());
    }
    Ok(entitled)
}

/// The question about places with more ballots than voters. Each entry is (name, ballots, voters).
fn excess_ballots_question(places: &[(&str, u64, u64)]) -> Message {
    let named = places.iter().take(MAX_NAMED).map(|(place, ballots, voters)| {
        msg!("place-ballots-and-voters", place = format!("“{}”", visible(place)), ballots = *ballots, voters = *voters)
    });
    let rest = (places.len() > MAX_NAMED).then(|| Message::same(format!("… ({})", places.len())));
    msg!("ask-turnout-too-high", places = joined(named.chain(rest), "; "))
}
