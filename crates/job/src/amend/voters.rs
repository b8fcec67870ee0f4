//! Records the number of eligible voters, which a quorum requires but ballots do not provide, and the number of
//! electors present.

mod outstanding;
mod table;

use std::collections::{BTreeMap, BTreeSet};

use saylau_i18n::message::{Message, msg};
use saylau_i18n::numbers;
use saylau_ingest::import::{ImportError, Question, Role, joined};
use saylau_ingest::{Check, ballots_cast};
use saylau_manifest::manifest::{ColumnName, ForContests, OneOrMany, RegisterColumnsFormat, unspanned};
use saylau_tally::count::{Account, ContestCount, StationCount};
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::text::Id;

use self::outstanding::Awaited;
use self::table::{VoterCounts, VoterTable};
use super::Editor;
use super::format::key;
use crate::contests::{is_divided, is_nationwide, is_second_round};
use crate::names::{area_key, quoted_names, visible};
use crate::options::request::{Voters, option_error};
use crate::side_tables::SideTable;

/// The maximum number of places that a message lists.
const MAX_NAMED: usize = 5;

/// For each contest, the voter numbers of each of its constituencies.
type VotersByContest = Vec<BTreeMap<Id, VoterCounts>>;

impl Editor<'_> {
    /// Applies `--voters` and `--present`.
    pub(super) fn apply_voters(&mut self) -> Result<(), ImportError> {
        self.settle_awaited()?;
        let details = &self.request.details;
        if let Some(given) = &details.voters {
            match given {
                Voters::Table(path) => {
                    let source = SideTable::read(path, self.request)?.without_signatures();
                    let entitled = self.voters_from_table(source)?;
                    self.write_voters(&format!("--voters {}", path.display()), entitled, self.plan.weight_unit())?;
                }
                Voters::Number(number) => {
                    let option = format!("--voters {}", number.text);
                    let voters =
                        number.in_units(self.plan.weight_decimals).map_err(|why| option_error(&option, why))?;
                    let entitled =
                        self.voters_from_number(&option, VoterCounts { voters: Some(voters), present: None })?;
                    self.write_voters(&option, entitled, 1)?;
                }
            }
        }
        if let Some(present) = details.present {
            let option = format!("--present {present}");
            if self.contests()?.iter().any(|contest| contest.kind != ContestKind::Senate) {
                return Err(option_error(&option, msg!("present-option-senate-only")));
            }
            let entitled = self.voters_from_number(&option, VoterCounts { voters: None, present: Some(present) })?;
            self.write_voters(&option, entitled, 1)?;
        }
        Ok(())
    }

    fn voters_from_number(&mut self, option: &str, row: VoterCounts) -> Result<VotersByContest, ImportError> {
        let for_contest = |contest: &Contest| match &contest.constituencies[..] {
            [only] => Ok(BTreeMap::from([(only.id.clone(), row)])),
            _ => Err(option_error(option, msg!("voters-need-table"))),
        };
        self.contests()?.iter().map(for_contest).collect()
    }

    /// Computes the voters of each constituency from a table. A table of stations that spells them as the count does
    /// becomes the election's register instead, and the result is empty.
    fn voters_from_table(&mut self, source: SideTable) -> Result<VotersByContest, ImportError> {
        let contests = self.contests()?;
        let stations = self.loaded.counts.iter().flat_map(|count| &count.stations);
        let names =
            stations.flat_map(|station| [Some(&station.station), Some(&station.constituency), station.region.as_ref()]);
        let is_senate = contests.iter().all(|contest| contest.kind == ContestKind::Senate);
        let table = VoterTable::new(source, &names.flatten().map(Id::as_str).collect(), is_senate)?;
        self.name_stations_like(&table);
        let counts = self.loaded()?.counts.clone();
        let stations = || counts.iter().flat_map(|count| &count.stations);
        self.check_invalid(&table, &contests, &counts)?;
        let by_station = table.station_columns(&stations().collect::<Vec<_>>());
        let in_constituencies =
            contests.iter().filter(|contest| contest.constituencies.iter().any(|paper| paper.id != Id::nation()));
        let areas = in_constituencies.flat_map(|contest| &contest.constituencies).map(|paper| paper.id.as_str());
        let area = table.column_of(&areas.collect(), Role::Constituency);
        let regions: BTreeSet<_> = stations().filter_map(|station| station.region.as_ref()).map(Id::as_str).collect();
        let region = table.column_of(&regions, Role::Region);
        let places = [by_station.as_deref().unwrap_or_default(), area.as_slice(), region.as_slice()].concat();
        table.check_unused(&places, self.request)?;
        let awaited =
            if self.request.is_provisional { Awaited::find(&table, area, &contests) } else { Awaited::default() };
        if let Some(columns) = &by_station
            && table.is_register(columns, stations(), &contests, (area, &awaited))
        {
            self.write_awaited(&awaited, &contests, false)?;
            // Use the table's regions only if the files have none, or if the table has all of theirs and more.
            let adds_regions = |index: &usize| {
                let listed: BTreeSet<&str> = table.rows().map(|row| row[*index].as_str()).collect();
                regions.is_empty()
                    || (listed.is_superset(&regions) && listed.len() > regions.len() && !listed.contains(""))
            };
            self.write_register(&table, columns, area, table.column_headed(Role::Region).filter(adds_regions))?;
            return Ok(Vec::new());
        }
        table.check_unique_places()?;
        self.write_awaited(&awaited, &contests, true)?;
        let mut entitled = VotersByContest::new();
        for (contest, count) in contests.iter().zip(&counts) {
            let is_whole = contest.constituencies.len() == 1;
            let has_regions = count.stations.iter().all(|station| station.region.is_some());
            // The list vote may be a single total, while the constituency vote has stations.
            let has_stations = |_: &&Vec<usize>| count.stations.len() > 1 || contests.len() == 1 || !is_whole;
            let area = if is_nationwide(contest) { None } else { area };
            entitled.push(
                match (by_station.as_ref().filter(has_stations), area, if has_regions { region } else { None }) {
                    (Some(columns), ..) => {
                        voters_by_constituency(&table, (columns, &awaited), contest, count, |station| {
                            table::name_suffix(station, columns.len())
                        })?
                    }
                    (_, Some(index), _) => {
                        voters_by_constituency(&table, (&[index], &awaited), contest, count, |station| {
                            station.constituency.as_str()
                        })?
                    }
                    (.., Some(index)) => {
                        voters_by_constituency(&table, (&[index], &awaited), contest, count, |station| {
                            station.region.as_ref().map_or("", Id::as_str)
                        })?
                    }
                    _ if is_whole && table.applies_to_whole(contest, count, contests.len()) => {
                        BTreeMap::from([(contest.constituencies[0].id.clone(), table.sum())])
                    }
                    _ => {
                        return Err(table
                            .source
                            .error(msg!("voters-places-unmatched"), msg!("hint-spell-places"))
                            .into());
                    }
                },
            );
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
        let first_rounds = contests.iter().zip(counts).filter(|(contest, _)| !is_second_round(contest));
        let mut stations = first_rounds.flat_map(|(_, count)| &count.stations);
        let (invalid, file) = (table.invalid(), table.source.file());
        if invalid == 0 || stations.any(|station| station.count.account(Account::Invalid) > Some(0)) {
            return Ok(());
        }
        let text = msg!("invalid-ballots-missing", invalid);
        self.request.require_confirmation(
            "total-differs=invalid",
            Check::TotalDiffers,
            &file,
            text,
            msg!("hint-add-invalid-ballots"),
        )
    }

    /// Writes the numbers of eligible and present voters into the text, those of the eligible times `unit`.
    /// Returns an error if a constituency has more ballots than voters.
    fn write_voters(&mut self, option: &str, entitled: VotersByContest, unit: u64) -> Result<(), ImportError> {
        let decimals = self.plan.weight_decimals.unwrap_or(0);
        let (contests, counts) = (self.contests()?, &self.loaded.counts);
        let mut all = Vec::new();
        for ((contest, count), entitled) in contests.iter().zip(counts).zip(entitled) {
            let sums = count.sums().map_or_default(|sums| sums.constituencies);
            for (id, VoterCounts { voters, present }) in entitled {
                let voters = voters.map(|voters| voters.saturating_mul(unit));
                let ballots = sums.get(&id).map_or(0, |sum| ballots_cast(sum, contest.votes_each));
                if let Some(voters) = voters
                    && ballots > voters
                {
                    let written = |number: u64| {
                        Message::in_each_language(|language| numbers::decimal(number, decimals, language))
                    };
                    let reason = if decimals > 0 {
                        msg!("weights-exceed-voters", ballots = written(ballots), voters = written(voters))
                    } else if is_divided(contest) {
                        msg!("place-ballots-exceed-voters", place = visible(id.as_str()), ballots, voters)
                    } else {
                        msg!("ballots-exceed-voters", ballots, voters)
                    };
                    return Err(option_error(option, reason));
                }
                let stations = count.stations.iter().filter(|station| station.constituency == id);
                let listed = stations
                    .map(|station| station.count.account(Account::OnList).map(u128::from))
                    .sum::<Option<u128>>();
                if let Some((voters, listed)) = voters.zip(listed)
                    && ![0, voters.into(), ballots.into()].contains(&listed)
                {
                    let text = msg!("voters-sum-differs", voters, listed);
                    let question = Question::new(Check::VotersDiffer, format!("`{option}`"), text, []);
                    self.request.ask_unless_confirmed("voters-differ=total", question)?;
                }
                all.push((contest, id, voters, present));
            }
        }
        for (contest, id, voters, present) in all {
            let format = self.contest_mut(&contest.id)?;
            if format.constituencies.is_some() {
                format.list_constituencies(contest);
            }
            match contest.constituencies.position(id.as_str()).and_then(|index| format.constituency.get_mut(index)) {
                Some(own) => {
                    (own.entitled, own.present) =
                        (voters.or(own.entitled), present.map(unspanned).or(own.present.take()));
                }
                None => format.entitled = voters.map(unspanned).or(format.entitled.take()),
            }
        }
        if self.plan.weight_decimals.is_some() {
            self.assume(&msg!("assumed-weighted-voters"));
        }
        Ok(())
    }

    fn write_register(
        &mut self,
        table: &VoterTable,
        station: &[usize],
        area: Option<usize>,
        region: Option<usize>,
    ) -> Result<(), ImportError> {
        let option = format!("--voters {}", table.source.path.display());
        if self.plan.weight_decimals > Some(0) {
            return Err(option_error(&option, msg!("decimal-weights-need-total")));
        }
        let (file, contests) = (self.add_file(&table.source.path), self.contests()?);

        let column = |index: usize| unspanned(ColumnName::Position(index + 1));
        let local = contests.iter().filter(|contest| !is_nationwide(contest));
        let columns = RegisterColumnsFormat {
            station: OneOrMany(station.iter().copied().map(column).collect()),
            region: region.map(column),
            constituency: area
                .map(|index| ForContests::Each(local.map(|contest| (key(&contest.id), column(index))).collect())),
            on_list: Some(column(table.column)),
        };
        match self.format().register.replace(table.as_register(file.clone(), columns)) {
            Some(other) if *other.file.get_ref() != file => {
                Err(option_error(&option, msg!("register-given-twice", other = other.file.get_ref())))
            }
            _ => Ok(()),
        }
    }
}

/// Sums the voters of each constituency by matching the table's `columns` against the `place` of each station. Returns
/// an error unless the table and the count have the same places, apart from those in `awaited` constituencies.
fn voters_by_constituency<'c>(
    table: &VoterTable,
    (columns, awaited): (&[usize], &Awaited),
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
    let (mut entitled, mut excess) = (BTreeMap::<Id, VoterCounts>::new(), Vec::new());
    for (key, (name, constituencies, cast)) in &places {
        let missing_error =
            || table.source.error(msg!("voters-row-missing", names = quoted_names([*name])), msg!("hint-add-row"));
        let (_, row) = voters.remove(key).ok_or_else(missing_error)?;
        let [constituency] = Vec::from_iter(constituencies)[..] else {
            return Err(option_error(&format!("--voters {}", table.source.path.display()), msg!("voters-need-table")));
        };
        excess.extend(
            row.voters
                .filter(|voters| cast > voters && *name != constituency.as_str())
                .map(|voters| (*name, *cast, voters)),
        );
        entitled.entry((*constituency).clone()).and_modify(|sum| *sum = sum.plus(row)).or_insert(row);
    }
    for row in table.rows().filter(|row| awaited.covers(row)) {
        voters.remove(&area_key(&table::place_name(row, columns)));
    }
    // A runoff may be held in only some of the constituencies.
    let may_be_partial = is_second_round(contest) && !is_nationwide(contest);
    if !voters.is_empty() && !may_be_partial {
        let reason =
            msg!("voters-without-ballots", names = quoted_names(voters.values().map(|(name, _)| name.as_str())));
        return Err(table.source.error(reason, msg!("hint-all-places")).into());
    }
    if !excess.is_empty() {
        return Err(table.source.error(excess_ballots_question(&excess), msg!("hint-correct-file")).into());
    }
    Ok(entitled)
}

/// Returns the question about places with more ballots than voters. Each entry is (name, ballots, voters).
fn excess_ballots_question(places: &[(&str, u64, u64)]) -> Message {
    let named = places.iter().take(MAX_NAMED).map(|(place, ballots, voters)| {
        msg!("place-ballots-and-voters", place = format!("“{}”", visible(place)), ballots, voters)
    });
    let rest = (places.len() > MAX_NAMED).then(|| Message::same(format!("… ({})", places.len())));
    msg!("ask-turnout-too-high", places = joined(named.chain(rest), "; "))
}
