//! The names and columns of the generated files.

use saylau_i18n::message::msg;
use saylau_tally::count::Account;
use saylau_tally::election::{BallotOption, Election};

use super::election_toml::is_nationwide;
use super::protocols::Protocol;
use super::stations::Geography;
use super::{GenerateError, Settings, ballots};

/// The files of one contest.
pub(super) struct ContestFiles<'a> {
    /// The contest's identifier.
    pub contest: &'a str,
    /// The register column with its constituencies, or `None` if the contest is nationwide.
    pub constituency_column: Option<String>,
    /// The ballot files; empty if only protocols are generated.
    pub ballots: Vec<BallotFile>,
    /// The name of the protocol file.
    pub protocols: String,
    /// The accounts that the protocols report.
    pub accounts: Vec<Account>,
    /// The options on all ballot papers, without duplicates.
    pub options: Vec<&'a str>,
    /// The options on each constituency's ballot paper.
    pub papers: Vec<Vec<&'a str>>,
}

/// A ballot file.
pub(super) struct BallotFile {
    pub name: String,
    /// The indices of its stations.
    pub stations: Vec<usize>,
}

impl<'a> ContestFiles<'a> {
    /// Plans the files of the contest at `index`.
    pub(super) fn new(
        election: &'a Election,
        index: usize,
        geography: &Geography,
        protocols: &[Option<Protocol>],
        settings: &Settings,
    ) -> Result<Self, GenerateError> {
        let contest = &election.contests[index];
        let (mut papers, mut options) = (Vec::new(), Vec::new());
        for constituency in &contest.constituencies {
            for BallotOption { id, .. } in &constituency.options {
                if is_ambiguous(id.as_str()) {
                    return Err(msg!("option-looks-invalid", option = id, contest = contest.id).into());
                }
                if !options.contains(&id.as_str()) {
                    options.push(id.as_str());
                }
            }
            papers.push(constituency.options.iter().map(|option| option.id.as_str()).collect());
        }
        let suffix = if election.contests.len() == 1 { String::new() } else { file_suffix(contest.id.as_str(), index) };
        let stations = (0..protocols.len()).filter(|station| protocols[*station].is_some());
        let region_file = |region: usize| BallotFile {
            name: format!("ballots{suffix}{}.csv", file_suffix(geography.regions[region].id.as_str(), region)),
            stations: stations.clone().filter(|station| geography.stations[*station].region == region).collect(),
        };
        let ballots = match &settings.ballots {
            None => Vec::new(),
            Some(ballots) if ballots.per_region => {
                (0..geography.regions.len()).map(region_file).filter(|file| !file.stations.is_empty()).collect()
            }
            Some(_) => vec![BallotFile { name: format!("ballots{suffix}.csv"), stations: stations.collect() }],
        };
        let first = protocols.iter().flatten().next();
        Ok(Self {
            contest: contest.id.as_str(),
            constituency_column: (!is_nationwide(contest)).then(|| format!("constituency{suffix}")),
            ballots,
            protocols: format!("protocols{suffix}.csv"),
            accounts: first.map_or_default(|protocol| protocol.accounts.iter().map(|(account, _)| *account).collect()),
            options,
            papers,
        })
    }
}

/// Returns a file name suffix for `id`. Falls back to its 1-based position if it contains anything but ASCII letters,
/// digits, `-` and `_`.
fn file_suffix(id: &str, index: usize) -> String {
    let is_safe = id.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_'));
    if is_safe { format!("-{id}") } else { format!("-{}", index + 1) }
}

/// Returns `true` if an option's identifier could be mistaken for a header or for the mark of an invalid ballot.
fn is_ambiguous(id: &str) -> bool {
    ["station", "region", ballots::INVALID, ballots::OVERVOTED].contains(&id)
        || id.contains(ballots::SEPARATOR)
        || id.trim() != id
}
