//! Records the number of eligible voters, which every quorum needs and no ballot shows, and how many electors were
//! present.

mod table;

use std::collections::{BTreeMap, BTreeSet};

use saylau_ingest::{Loaded, ballots_cast};
use saylau_statement::compile::visible;
use saylau_statement::{Role, Vote};
use saylau_tally::count::{Account, ContestCount, StationCount};
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::message::say;
use saylau_tally::text::Id;
use toml_edit::{Array, InlineTable, Item, Table, value};

use self::table::{VoterCounts, VoterTable};
use super::impossible::excess_ballots_question;
use super::plan::Plan;
use super::text::{ElectionText, number};
use super::{Election, is_second};
use crate::ask::common::copy_invalid;
use crate::ask::error::refused;
use crate::ask::{Check, DraftError, TallyError};
use crate::law::{Law, Tally};
use crate::request::Request;
use crate::request::hints::Voters;
use crate::side_tables::lists::List;
use crate::words::votes::area_key;
use crate::words::{file_name, quoted_names};

/// For each contest, the voter numbers of each of its constituencies.
type Entitled = Vec<BTreeMap<Id, VoterCounts>>;

impl Election<'_> {
    /// Applies `--voters` and `--present`.
    pub(super) fn enter_voters(&mut self) -> Result<(), TallyError> {
        let hints = self.request.hints;
        if let Some(given) = &hints.voters {
            let (option, entitled) = match given {
                Voters::Table(path) => {
                    let list = List::read(path, &self.request.look)?;
                    (format!("--voters {}", path.display()), self.entitled_from_table(list, false)?)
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
                return Err(
                    refused(&option, say!("only the Senate is elected at a sitting; remove this setting")).into()
                );
            }
            let entitled = self.entitled_from_number(&option, VoterCounts { voters: None, present: Some(present) })?;
            self.enter_entitled(&option, entitled)?;
        }
        Ok(())
    }

    /// Records the numbers of eligible and present electors from `roll`, a ballot file with a row for every elector,
    /// present or not.
    pub fn enter_sitting(&mut self, roll: List) -> Result<(), TallyError> {
        let file = roll.path.display().to_string();
        let entitled = self.entitled_from_table(roll, true)?;
        self.enter_entitled(&file, entitled)
    }

    /// Completes a `plan` with the `lines` around the ballots of each contest's constituencies.
    pub fn with_electorate(plan: Plan, electorate: Option<Electorate>, request: &Request) -> Result<Plan, TallyError> {
        let Some(electorate) = electorate.filter(|_| plan.count.is_ok()) else { return Ok(plan) };
        let mut election = Election::new(plan, request)?;
        election.enter_electorate(&electorate)?;
        election.finished()
    }

    /// Records none from notes if a constituency has no more voters than ballots: they may be those who came.
    fn enter_electorate(&mut self, Electorate { lines, is_stated }: &Electorate) -> Result<(), TallyError> {
        let Loaded { election, counts, .. } = &self.loaded;
        let of_contest = |((contest, count), lines): ((&Contest, &ContestCount), &BTreeMap<String, Lines>)| {
            let own = |(id, sum): (Id, _)| {
                let lines = if lines.len() == 1 { lines.values().next() } else { lines.get(id.as_str()) }?;
                let voters = *lines
                    .get(&Account::OnList)
                    .filter(|voters| *is_stated || **voters > ballots_cast(&sum, contest.votes_each))?;
                let present = lines.get(&Account::Present).copied().filter(|_| contest.kind == ContestKind::Senate);
                Some((id, VoterCounts { voters: Some(voters), present }))
            };
            let sums = count.sums().ok()?.constituencies;
            (sums.len() == lines.len()).then(|| sums.into_iter().map(own).collect())?
        };
        let entitled: Option<Entitled> = election.contests.iter().zip(counts).zip(lines).map(of_contest).collect();
        let Some(entitled) = entitled.filter(|_| election.contests.len() == lines.len()) else { return Ok(()) };
        self.enter_entitled("--voters", entitled)?;
        if !is_stated {
            self.assume(say!("the quorum rests on figures in the notes around the table"))?;
        }
        Ok(())
    }

    fn entitled_from_number(&mut self, option: &str, row: VoterCounts) -> Result<Entitled, TallyError> {
        let of = |contest: &Contest| match &contest.constituencies[..] {
            [only] => Ok(BTreeMap::from([(only.id.clone(), row)])),
            _ => Err(refused(
                option,
                say!(
                    "each constituency has its own voters; give a table with a row for each, and its number of voters"
                ),
            )),
        };
        Ok(self.contests()?.iter().map(of).collect::<Result<_, _>>()?)
    }

    /// Computes the voters of each constituency from a table. A table of stations that spells them as the count does
    /// becomes the election's register instead, and the result is empty.
    fn entitled_from_table(&mut self, list: List, has_ballots: bool) -> Result<Entitled, TallyError> {
        let (contests, counts) = (self.contests()?, self.loaded()?.counts.clone());
        let stations = || counts.iter().flat_map(|count| &count.stations);
        let names = stations().flat_map(|one| [Some(&one.station), Some(&one.constituency), one.region.as_ref()]);
        let is_senate = contests.iter().all(|contest| contest.kind == ContestKind::Senate);
        let table = VoterTable::new(list, &names.flatten().map(Id::as_str).collect(), is_senate)?;
        self.doubt_invalid(&table, &contests, &counts);
        let by_station = table.station_columns(&stations().collect::<Vec<_>>());
        let in_constituencies =
            contests.iter().filter(|contest| contest.constituencies.iter().any(|one| one.id != Id::nation()));
        let areas = in_constituencies.flat_map(|contest| &contest.constituencies).map(|one| one.id.as_str());
        let area = table.column_of(&areas.collect(), Role::Constituency);
        let region =
            table.column_of(&stations().filter_map(|one| Some(one.region.as_ref()?.as_str())).collect(), Role::Region);
        if !has_ballots {
            table.report_unused(
                &[by_station.as_deref().unwrap_or_default(), area.as_slice(), region.as_slice()].concat(),
                &mut self.ledger,
            );
        }
        if let Some(columns) =
            by_station.as_ref().filter(|columns| table.is_register(columns, stations(), &contests, area))
        {
            let has_regions = stations().any(|one| one.region.is_some());
            self.enter_register(&table, columns, area, table.column_headed(Role::Region).filter(|_| !has_regions))?;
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
                    let why =
                        say!("no column of this table has the stations, constituencies or regions of the ballots");
                    let help = say!("spell them as the ballots do, or give one number with --voters");
                    return Err(table.list.wrong(why, help).into());
                }
            });
        }
        Ok(entitled)
    }

    /// Doubts a first round without invalid ballots, if the `table` of its voters has some.
    fn doubt_invalid(&mut self, table: &VoterTable, contests: &[Contest], counts: &[ContestCount]) {
        let (invalid, request) = (table.invalid(), self.request);
        let first = contests.iter().zip(counts).filter(|(contest, _)| invalid > 0 && !is_second(contest));
        let (mut lacks, mut decides) = (false, false);
        for (contest, sums) in first.filter_map(|(contest, count)| Some((contest, count.sums().ok()?.constituencies))) {
            if sums.values().any(|sum| sum.account(Account::Invalid) > Some(0)) {
                return;
            }
            let law = Law::new(request, request.choices.vote() == Vote::Lists, false);
            for (paper, sum) in contest.constituencies.iter().filter_map(|paper| Some((paper, sums.get(&paper.id)?))) {
                let votes = paper.options.iter().map(|option| option.id.as_str()).zip(sum.votes.iter().copied());
                lacks = true;
                decides |= request.is_unreconciled() && Tally::new(votes, 0, &law).depends_on_invalid(invalid);
            }
        }
        if lacks {
            let name = visible(&file_name(&table.list.path));
            let doubt = say!("“{name}” has {invalid} invalid {invalid|ballot|ballots}, and they are not counted");
            self.ledger.doubt(
                Check::InvalidNotCounted,
                &table.list.path.display().to_string(),
                doubt,
                decides,
                [copy_invalid()],
            );
        }
    }

    /// Writes the numbers of eligible and present voters into the text, scaled like the weights if ballots are
    /// weighted. Fails if a constituency has more ballots than voters.
    fn enter_entitled(&mut self, option: &str, entitled: Entitled) -> Result<(), TallyError> {
        let unit = 10_u64.pow(self.plan.weight_decimals.unwrap_or(0).into());
        let (contests, counts) = (self.contests()?, &self.loaded.counts);
        let mut all = Vec::new();
        for ((contest, count), entitled) in contests.iter().zip(counts).zip(entitled) {
            let sums = count.sums().map(|sums| sums.constituencies).unwrap_or_default();
            for (id, VoterCounts { voters, present }) in entitled {
                let voters = voters.map(|voters| voters.saturating_mul(unit));
                let cast = sums.get(&id).map_or(0, |sum| ballots_cast(sum, contest.votes_each));
                if let Some(voters) = voters.filter(|voters| cast > *voters) {
                    let (place, ballots) = (visible(id.as_str()), cast);
                    let why = if contest.constituencies.len() > 1 {
                        say!(
                            "“{place}” has {ballots} {ballots|ballot|ballots} but only {voters} {voters|voter|voters}; correct the number that is wrong"
                        )
                    } else {
                        say!(
                            "there {ballots|is|are} {ballots} {ballots|ballot|ballots} but only {voters} {voters|voter|voters}; correct the number that is wrong"
                        )
                    };
                    return Err(refused(option, why).into());
                }
                let stations = count.stations.iter().filter(|station| station.constituency == id);
                let listed = stations
                    .map(|station| station.count.account(Account::OnList).map(u128::from))
                    .sum::<Option<u128>>();
                if let Some((voters, listed)) = voters
                    .zip(listed)
                    .filter(|(voters, listed)| ![0, u128::from(*voters), u128::from(cast)].contains(listed))
                {
                    self.ledger.warn(Check::TotalDiffers, say!("--voters gives {voters}, and the voters in the files add up to {listed}; check that no station is missing"));
                }
                all.push((contest, id, [("entitled", voters), ("present", present)]));
            }
        }
        for (contest, id, keys) in all {
            let table = self.text_mut()?.constituency(contest, &id);
            table.extend(keys.into_iter().filter_map(|(key, figure)| Some((key, number(figure?)))));
        }
        if self.plan.weight_decimals.is_some() {
            self.assume(say!("the number of voters is the sum of the weights of all who may vote"))?;
        }
        Ok(())
    }

    fn enter_register(
        &mut self,
        table: &VoterTable,
        station: &[usize],
        area: Option<usize>,
        region: Option<usize>,
    ) -> Result<(), TallyError> {
        let option = format!("--voters {}", table.list.path.display());
        if self.plan.weight_decimals.is_some_and(|decimals| decimals > 0) {
            let why = say!("weights have decimals, so give --voters the sum of all weights as one number");
            return Err(refused(&option, why).into());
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
        Ok(self.text_mut()?.put_register(register, &option)?)
    }
}

impl ElectionText {
    fn put_register(&mut self, register: Table, option: &str) -> Result<(), DraftError> {
        let file = |register: &Item| register.get("file").and_then(Item::as_str).map(str::to_owned);
        let register = Item::Table(register);
        if let Some(other) =
            self.root().get("register").and_then(file).filter(|other| Some(other) != file(&register).as_ref())
        {
            return Err(refused(option, say!("{other} lists the stations already; give only one of the two")));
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
) -> Result<BTreeMap<Id, VoterCounts>, TallyError> {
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
        let lacks = || {
            table.list.wrong(say!("the table has no voters for {}", quoted_names([*name])), say!("add a row for it"))
        };
        let (_, row) = voters.remove(key).ok_or_else(lacks)?;
        let [constituency] = Vec::from_iter(constituencies)[..] else {
            let why = say!(
                "each constituency has its own voters; give a table with a row for each, and its number of voters"
            );
            return Err(refused(&format!("--voters {}", table.list.path.display()), why).into());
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
        let why = say!(
            "there are voters and no ballots for {}",
            quoted_names(voters.values().map(|(name, _)| name.as_str()))
        );
        return Err(table.list.wrong(why, say!("give the ballots of every place that is in the table")).into());
    }
    if !above.is_empty() {
        return Err(table.list.wrong(excess_ballots_question(&above), say!("Correct the file.")).into());
    }
    Ok(entitled)
}

/// The voters of an election.
pub struct Electorate {
    /// For each contest, the lines of each constituency.
    pub lines: Vec<BTreeMap<String, Lines>>,
    /// Whether they stand in a documented column, and not in notes.
    pub is_stated: bool,
}

/// The figures of one place that are no votes.
pub type Lines = BTreeMap<Account, u64>;
