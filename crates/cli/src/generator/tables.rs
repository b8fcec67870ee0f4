//! Writes the small tables of a generated folder: the register, the protocols, the planted faults and the expected
//! totals.

use std::fs::File;
use std::io::BufWriter;

use saylau_tally::count::Account;

use super::faults::{self, ProtocolFault};
use super::files::ContestFiles;
use super::protocols::Protocol;
use super::random::Random;
use super::{Fault, GenerateError, Generator, PlantedFault, to_index};

/// The random stream for the missing stations.
const MISSING_STREAM: u64 = 10;

/// The file name of the station register.
pub(super) const REGISTER: &str = "stations.csv";

impl Generator<'_> {
    fn write_table(
        &self,
        name: &str,
        write: impl FnOnce(&mut csv::Writer<&mut BufWriter<File>>) -> csv::Result<()>,
    ) -> Result<(), GenerateError> {
        self.write_file(name, |out| {
            let mut table = csv::Writer::from_writer(out);
            write(&mut table)?;
            table.flush()
        })
    }

    /// Writes the station register. Returns one fault for each missing station and each contest it should have voted in.
    pub(super) fn write_register(&self) -> Result<Vec<PlantedFault>, GenerateError> {
        let (stations, regions) = (&self.geography.stations, &self.geography.regions);
        // Each row is an identifier and the index of the station whose figures it has.
        let mut rows: Vec<(String, usize)> = stations.iter().map(|station| station.id.to_string()).zip(0..).collect();
        let (mut random, mut planted) = (Random::new(self.settings.seed, &[MISSING_STREAM]), Vec::new());
        for number in 1..=self.settings.faults.get(&Fault::MissingStations).copied().unwrap_or(0) {
            let template = to_index(random.below(stations.len() as u64));
            let id = format!("{}-M{number:03}", regions[stations[template].region].id);
            let contests = self.files.iter().zip(&stations[template].constituencies);
            planted.extend(contests.filter(|(_, constituency)| constituency.is_some()).map(|(files, _)| {
                PlantedFault {
                    file: REGISTER.to_owned(),
                    line: rows.len() as u64 + 2,
                    fault: Fault::MissingStations,
                    findings: 1,
                    contest: files.contest.to_owned(),
                    station: id.clone(),
                    detail: "is in the register and sent neither ballots nor a protocol".to_owned(),
                }
            }));
            rows.push((id, template));
        }
        self.write_table(REGISTER, |table| {
            let columns = self.files.iter().filter_map(|files| files.constituency_column.as_deref());
            table.write_record(["station", "region", "on_list"].into_iter().chain(columns))?;
            for (id, index) in rows {
                let station = &stations[index];
                let first = self.protocols.iter().find_map(|protocols| protocols[index].as_ref());
                let on_list = first.and_then(|protocol| protocol.account(Account::OnList)).unwrap_or(0).to_string();
                let mut row = vec![id.as_str(), regions[station.region].id.as_str(), &on_list];
                for (contest, constituency) in station.constituencies.iter().enumerate() {
                    if self.files[contest].constituency_column.is_some() {
                        let constituencies = &self.base.election.contests[contest].constituencies;
                        row.push(constituency.map_or("", |index| constituencies[index].id.as_str()));
                    }
                }
                table.write_record(row)?;
            }
            Ok(())
        })?;
        Ok(planted)
    }

    /// Writes the protocols of each contest, and returns the faults planted in them.
    pub(super) fn write_protocols(&self) -> Result<Vec<PlantedFault>, GenerateError> {
        let faults = faults::protocol_faults(self.settings, &self.protocols)?;
        let mut planted = Vec::new();
        for (contest, files) in self.files.iter().enumerate() {
            self.write_table(&files.protocols, |table| {
                let accounts = files.accounts.iter().map(|account| account.name());
                table.write_record(["station", "region"].into_iter().chain(accounts).chain(files.options.clone()))?;
                let (mut repeated, mut line) = (Vec::new(), 2);
                for (station, protocol) in self.protocols[contest].iter().enumerate() {
                    let Some(mut protocol) = protocol.clone() else { continue };
                    if let Some(&ProtocolFault { fault, variation }) = faults.get(&(contest, station)) {
                        let (detail, findings) = match fault {
                            Fault::DifferingProtocols => (move_votes(&mut protocol, &files.papers, variation), 2),
                            Fault::UnbalancedProtocols => (inflate_unused(&mut protocol, variation), 1),
                            Fault::RepeatedProtocols => {
                                repeated.push((planted.len(), self.protocol_row(station, files, &protocol)));
                                ("stands in the file a second time".to_owned(), 1)
                            }
                            _ => ("has ballots and no protocol".to_owned(), 1),
                        };
                        let is_missing = fault == Fault::MissingProtocols;
                        planted.push(PlantedFault {
                            file: if is_missing { REGISTER } else { &files.protocols }.to_owned(),
                            line: if is_missing { station as u64 + 2 } else { line },
                            fault,
                            findings,
                            contest: files.contest.to_owned(),
                            station: self.geography.stations[station].id.to_string(),
                            detail,
                        });
                        if is_missing {
                            continue;
                        }
                    }
                    table.write_record(self.protocol_row(station, files, &protocol))?;
                    line += 1;
                }
                for ((index, row), line) in repeated.into_iter().zip(line..) {
                    planted[index].line = line;
                    table.write_record(row)?;
                }
                Ok(())
            })?;
        }
        Ok(planted)
    }

    fn protocol_row(&self, station: usize, files: &ContestFiles, protocol: &Protocol) -> Vec<String> {
        let (station, paper) = (&self.geography.stations[station], &files.papers[protocol.constituency]);
        let accounts = files.accounts.iter().map(|account| protocol.account(*account));
        let votes = files.options.iter().map(|option| Some(protocol.votes[paper.iter().position(|id| id == option)?]));
        let mut row = vec![station.id.to_string(), self.geography.regions[station.region].id.to_string()];
        row.extend(accounts.chain(votes).map(|figure| figure.map_or_default(|figure| figure.to_string())));
        row
    }

    /// Writes `faults.csv`.
    pub(super) fn write_faults(&self, planted: &[PlantedFault]) -> Result<(), GenerateError> {
        self.write_table("faults.csv", |table| {
            table.write_record(["fault", "code", "findings", "file", "line", "contest", "station", "detail"])?;
            planted.iter().try_for_each(|PlantedFault { file, line, fault, findings, contest, station, detail }| {
                table.serialize((
                    fault.to_string(),
                    fault.code().name(),
                    findings,
                    file,
                    line,
                    contest,
                    station,
                    detail,
                ))
            })
        })
    }

    /// Writes `result.csv`: the votes and accounts that a correct count gives for each constituency.
    pub(super) fn write_expected_totals(&self) -> Result<(), GenerateError> {
        self.write_table("result.csv", |table| {
            table.write_record(["contest", "constituency", "line", "figure"])?;
            for ((contest, files), protocols) in
                self.base.election.contests.iter().zip(&self.files).zip(&self.protocols)
            {
                for (index, constituency) in contest.constituencies.iter().enumerate() {
                    let protocols: Vec<_> =
                        protocols.iter().flatten().filter(|protocol| protocol.constituency == index).collect();
                    let mut write_sum = |line: &str, figure: &dyn Fn(&Protocol) -> u64| {
                        let sum: u64 = protocols.iter().copied().map(figure).sum();
                        table.write_record([files.contest, constituency.id.as_str(), line, &sum.to_string()])
                    };
                    for (option, name) in files.papers[index].iter().enumerate() {
                        write_sum(name, &|protocol| protocol.votes[option])?;
                    }
                    for account in &files.accounts {
                        write_sum(account.name(), &|protocol| protocol.account(*account).unwrap_or(0))?;
                    }
                    write_sum(Account::Blank.name(), &|protocol| protocol.blank)?;
                    write_sum(Account::Overvoted.name(), &|protocol| protocol.overvoted)?;
                }
            }
            Ok(())
        })
    }
}

/// Moves a few votes from the leading option to the next on the ballot paper, so that the protocol still adds up.
/// Returns a description of the change.
fn move_votes(protocol: &mut Protocol, papers: &[Vec<&str>], variation: u64) -> String {
    let leader = (0..protocol.votes.len()).max_by_key(|index| protocol.votes[*index]).unwrap_or(0);
    let next = (leader + 1) % protocol.votes.len();
    let moved = (variation % 5 + 1).min(protocol.votes[leader]);
    protocol.votes[leader] -= moved;
    protocol.votes[next] += moved;
    let paper = &papers[protocol.constituency];
    format!("moves {moved} of the votes for {} to {}", paper[leader], paper[next])
}

/// Increases the unused ballots, so that they contradict the ballots received. Returns a description of the change.
fn inflate_unused(protocol: &mut Protocol, variation: u64) -> String {
    let excess = variation % 9 + 1;
    protocol.update(Account::Unused, |unused| unused + excess);
    format!("states {excess} unused ballots more than there are")
}
