//! Inclusion proofs, which show that a row's figures are part of the national count (docs/development/record.md,
//! "Proofs").
//!
//! A proof is created from a result but can be verified without it. Verification trusts only the root: every hash and
//! sum on the path is recomputed from the figures in the proof.

pub(crate) mod form;
pub mod tree;
use std::collections::BTreeSet;
use std::fmt;

use base16ct::lower::encode_string as hexadecimal;
use saylau_tally::count::Count;
use saylau_tally::text::Id;
use serde::{Deserialize, Serialize};

use self::tree::{ContestTree, Hash, Leaf, Level, Node, Part, SumError};
use crate::digest;
use crate::error::Error;
use crate::record::Record;
use crate::tables::results_csv;

/// An inclusion proof.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proof {
    /// The SHA-256 digest of `record.json`.
    pub record_sha256: String,
    /// The root hash of the contest.
    pub root: String,
    /// The identifier of the election.
    pub election: Id,
    /// Whether all constituencies of the contest have the same ballot paper.
    pub same_paper: bool,
    /// The row or sum whose inclusion is proved.
    pub subject: Subject,
    /// The steps from the subject to the root.
    pub path: Vec<Step>,
}

/// The subject of a proof: a station's row, or the sums of a region or constituency.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "level", rename_all = "kebab-case", deny_unknown_fields)]
pub enum Subject {
    /// The row of one station, or of several merged stations.
    Station {
        /// The contest.
        contest: Id,
        /// The constituency.
        constituency: Id,
        /// The region, if any.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        region: Option<Id>,
        /// The station, or all stations of a merged row.
        stations: Vec<Id>,
        /// The figures.
        #[serde(with = "form::figures")]
        count: Count,
    },
    /// The stations of a constituency that are in one region, or that have no region.
    Region {
        /// The contest.
        contest: Id,
        /// The constituency.
        constituency: Id,
        /// The region, if any.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        region: Option<Id>,
        /// The hash of the tree of the region's stations.
        sha256: String,
        /// The sums.
        #[serde(with = "form::figures")]
        count: Count,
    },
    /// The stations of a constituency.
    Constituency {
        /// The contest.
        contest: Id,
        /// The constituency.
        constituency: Id,
        /// The hash of the tree of the constituency's regions.
        sha256: String,
        /// The sums.
        #[serde(with = "form::figures")]
        count: Count,
    },
}

impl Subject {
    /// Returns the contest.
    pub fn contest(&self) -> &Id {
        match self {
            Self::Station { contest, .. } | Self::Region { contest, .. } | Self::Constituency { contest, .. } => {
                contest
            }
        }
    }

    /// Returns the constituency.
    pub fn constituency(&self) -> &Id {
        match self {
            Self::Station { constituency, .. }
            | Self::Region { constituency, .. }
            | Self::Constituency { constituency, .. } => constituency,
        }
    }

    /// Returns the region, if any.
    pub fn region(&self) -> Option<&Id> {
        match self {
            Self::Station { region, .. } | Self::Region { region, .. } => region.as_ref(),
            Self::Constituency { .. } => None,
        }
    }

    /// Returns the figures.
    pub fn count(&self) -> &Count {
        match self {
            Self::Station { count, .. } | Self::Region { count, .. } | Self::Constituency { count, .. } => count,
        }
    }
}

/// A step on the path from the subject to the root.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// A sibling on the left.
    Left(Node),
    /// A sibling on the right.
    Right(Node),
    /// The end of a level.
    Part(TreeLevel),
}

/// The levels of the tree, from lowest to highest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TreeLevel {
    /// All stations of a constituency in a region.
    Region,
    /// All stations of a constituency.
    Constituency,
    /// All stations of the contest.
    Nation,
}

/// A query that selects the subject of a proof.
#[derive(Clone, Debug, Default)]
pub struct Wanted {
    /// Restricts the search to this contest.
    pub contest: Option<Id>,
    /// Restricts the search to this constituency.
    pub constituency: Option<Id>,
    /// The station to prove. If `None`, the subject is the region if one is given, and otherwise the constituency.
    pub station: Option<Id>,
    /// Restricts the search to this region.
    pub region: Option<Id>,
}

/// The reason why a proof was rejected. Specific errors are detected before more general ones that could mask them.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Refusal {
    /// The input could not be parsed as a proof.
    #[error("not a valid proof (docs/development/record.md): {0}")]
    NotAProof(String),
    /// The subject lists a station twice, or lists a different number of stations than its count covers.
    #[error("the figures cover {counted} stations but {named} are listed, or a station is listed twice")]
    Stations {
        /// The number of stations in the count.
        counted: u64,
        /// The number of stations listed.
        named: usize,
    },
    /// A number is out of range.
    #[error("{0}: a number exceeds 9007199254740991, or an account covers more stations than the count")]
    Number(At),
    /// A sibling is malformed or does not match the subject's options and accounts.
    #[error("{0}: malformed sibling: expected a side, a hash and a number for each option and account")]
    Neighbour(At),
    /// The path has the wrong number of levels for the subject.
    #[error("the path has {found} levels, expected {expected} (those above the subject: region, constituency, nation)")]
    Levels {
        /// The number of levels above the subject.
        expected: usize,
        /// The number of levels in the path.
        found: usize,
    },
    /// A step is out of order.
    #[error("{0}: the levels must be in the order region, constituency, nation, and the nation must be the last step")]
    Order(At),
    /// A hash is malformed.
    #[error("{0}: `{1}` is not a SHA-256 hash in lower-case hexadecimal digits")]
    Hash(At, String),
    /// The computed root differs from the one in the proof, so a figure, name or hash was changed.
    #[error("the computed root is {found}, but the proof states {stated}: a figure, name or hash was changed")]
    Altered {
        /// The root in the proof.
        stated: String,
        /// The root computed from the figures.
        found: String,
    },
    /// The proof is consistent, but its root is not the trusted one.
    #[error("the proof has root {stated}, but the trusted root is {trusted}: it is for another result or is forged")]
    OtherRoot {
        /// The root in the proof.
        stated: String,
        /// The trusted root.
        trusted: String,
    },
    /// The proof refers to a different record.
    #[error("the proof is for record {stated}, but this record is {found}")]
    OtherRecord {
        /// The digest in the proof.
        stated: String,
        /// The digest of the record.
        found: String,
    },
    /// The record has no such contest.
    #[error("the record has no contest `{0}`")]
    NoContest(Id),
    /// A sum on the path differs from the corresponding sum in the record.
    #[error("{0}: the sum on the path differs from the record's: the record is inconsistent with its root")]
    OtherSum(At),
}

impl Refusal {
    /// Returns the error code. The key of the localised message is `proof-<code>`.
    pub fn code(&self) -> &'static str {
        match self {
            Self::NotAProof(_) => "not-a-proof",
            Self::Stations { .. } => "wrong-stations",
            Self::Number(_) => "wrong-number",
            Self::Neighbour(_) => "wrong-neighbour",
            Self::Levels { .. } => "wrong-levels",
            Self::Order(_) => "wrong-order",
            Self::Hash(..) => "wrong-hash",
            Self::Altered { .. } => "altered",
            Self::OtherRoot { .. } => "other-root",
            Self::OtherRecord { .. } => "other-record",
            Self::NoContest(_) => "no-contest",
            Self::OtherSum(_) => "other-sum",
        }
    }
}

/// A location in a proof.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum At {
    /// The subject.
    Subject,
    /// A step of the path, numbered from 1.
    Step(usize),
    /// After the last step.
    End,
}

impl fmt::Display for At {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Subject => f.write_str("the subject"),
            Self::Step(number) => write!(f, "step {number} of the path"),
            Self::End => f.write_str("the end of the path"),
        }
    }
}

/// The facts established by a valid proof.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proved {
    /// The root that the proof was verified against.
    pub root: String,
    /// The count of the whole contest, which the root commits to.
    pub nation: Count,
    /// The count at each completed level, before any votes are dropped for differing ballot papers.
    parts: Vec<(TreeLevel, At, Count)>,
}

impl Proof {
    /// Parses a proof from its JSON file or its HTML page.
    ///
    /// # Errors
    ///
    /// Returns an error if the proof is malformed or not in canonical form. Whitespace and the order of members are
    /// ignored.
    pub fn read(bytes: &[u8]) -> Result<Self, Refusal> {
        form::read(bytes)
    }

    /// Serialises the proof as canonical JSON.
    ///
    /// # Errors
    ///
    /// Returns [`Error::NumberTooLarge`] if a figure of the subject exceeds 2^53 - 1.
    pub fn to_bytes(&self) -> Result<Vec<u8>, Error> {
        form::write(self)
    }

    /// Verifies the proof against a trusted root.
    ///
    /// # Errors
    ///
    /// Returns an error if the proof is inconsistent or leads to a different root.
    pub fn verify_with_root(&self, trusted: &str) -> Result<Proved, Refusal> {
        let proved = self.recompute()?;
        let trusted = trusted.to_ascii_lowercase();
        if proved.root != trusted {
            return Err(Refusal::OtherRoot { stated: self.root.clone(), trusted });
        }
        Ok(proved)
    }

    /// Verifies the proof against `record`, which was parsed from `bytes`.
    ///
    /// # Errors
    ///
    /// Returns an error if the proof is inconsistent, the record lacks its contest, or the root, the record's digest or
    /// a sum on the path does not match.
    pub fn verify_with_record(&self, record: &Record, bytes: &[u8]) -> Result<Proved, Refusal> {
        let contest = self.subject.contest();
        let root = record.roots.iter().find(|root| root.contest == *contest);
        let root = root.ok_or_else(|| Refusal::NoContest(contest.clone()))?;
        let proved = self.verify_with_root(&root.sha256)?;
        let found = digest::sha256(bytes);
        if found != self.record_sha256 {
            return Err(Refusal::OtherRecord { stated: self.record_sha256.clone(), found });
        }
        let sums = record.contest_sums(contest);
        for (part, at, count) in &proved.parts {
            let constituency = self.subject.constituency();
            let recorded = match part {
                TreeLevel::Nation => Some(&root.count),
                TreeLevel::Constituency => sums.and_then(|sums| sums.constituencies.get(constituency)),
                TreeLevel::Region => match self.subject.region() {
                    Some(region) => sums.and_then(|sums| sums.regions.get(constituency)?.get(region)),
                    // A record has no separate sum for stations without a region.
                    None => continue,
                },
            };
            if recorded != Some(count) {
                return Err(Refusal::OtherSum(*at));
            }
        }
        Ok(proved)
    }

    /// Walks from the subject to the root, recomputing every hash and sum.
    fn recompute(&self) -> Result<Proved, Refusal> {
        let mut walker = PathWalker::new(self)?;
        for (number, step) in (1..).zip(&self.path) {
            walker.step(At::Step(number), step)?;
        }
        if walker.completed != Some(TreeLevel::Nation) {
            return Err(Refusal::Order(At::End));
        }
        let found = hexadecimal(&walker.node.hash);
        if found != self.root {
            return Err(Refusal::Altered { stated: self.root.clone(), found });
        }
        Ok(Proved { root: found, nation: walker.node.count, parts: walker.parts })
    }
}

/// The state of a walk from the subject to the root.
struct PathWalker<'a> {
    proof: &'a Proof,
    node: Node,
    /// The most recently completed level.
    completed: Option<TreeLevel>,
    parts: Vec<(TreeLevel, At, Count)>,
}

impl<'a> PathWalker<'a> {
    fn new(proof: &'a Proof) -> Result<Self, Refusal> {
        let subject = &proof.subject;
        validate_count(subject.count(), At::Subject)?;
        let (contest, count) = (subject.contest(), subject.count());
        let (hash, completed) = match subject {
            Subject::Station { constituency, region, stations, .. } => {
                let distinct: BTreeSet<&Id> = stations.iter().collect();
                if distinct.len() != stations.len() || stations.len() as u64 != count.stations {
                    return Err(Refusal::Stations { counted: count.stations, named: stations.len() });
                }
                let leaf = Leaf { contest, constituency, region: region.as_ref(), stations, count };
                (leaf.hash(), None)
            }
            Subject::Region { constituency, region, sha256, .. } => {
                let level = Level::Region { constituency, region: region.as_ref() };
                let sha256 = &parse_hash(sha256, At::Subject)?;
                (Part { level, contest, sha256, count }.hash(), Some(TreeLevel::Region))
            }
            Subject::Constituency { constituency, sha256, .. } => {
                let level = Level::Constituency { constituency };
                let sha256 = &parse_hash(sha256, At::Subject)?;
                (Part { level, contest, sha256, count }.hash(), Some(TreeLevel::Constituency))
            }
        };
        let node = Node { hash, count: count.clone() };
        let parts = completed.map(|part| (part, At::Subject, count.clone())).into_iter().collect();
        let mut walker = Self { proof, node, completed, parts };
        walker.drop_incomparable_votes();
        Ok(walker)
    }

    fn step(&mut self, at: At, step: &Step) -> Result<(), Refusal> {
        // The nation is the top level.
        if self.completed == Some(TreeLevel::Nation) {
            return Err(Refusal::Order(at));
        }
        match step {
            Step::Left(sibling) | Step::Right(sibling) => {
                validate_count(&sibling.count, at)?;
                let (left, right) =
                    if let Step::Left(_) = step { (sibling, &self.node) } else { (&self.node, sibling) };
                self.node = Node::parent(left, right).map_err(|error| match error {
                    SumError::OptionCountMismatch => Refusal::Neighbour(at),
                    SumError::TooLarge => Refusal::Number(at),
                })?;
            }
            Step::Part(part) => {
                let next = match self.completed {
                    None => TreeLevel::Region,
                    Some(TreeLevel::Region) => TreeLevel::Constituency,
                    Some(_) => TreeLevel::Nation,
                };
                if *part != next {
                    return Err(Refusal::Order(at));
                }
                self.complete_level(next, at);
            }
        }
        validate_count(&self.node.count, at)
    }

    fn complete_level(&mut self, part: TreeLevel, at: At) {
        let subject = &self.proof.subject;
        let constituency = subject.constituency();
        let level = match part {
            TreeLevel::Region => Level::Region { constituency, region: subject.region() },
            TreeLevel::Constituency => Level::Constituency { constituency },
            TreeLevel::Nation => Level::Nation { election: &self.proof.election },
        };
        let (contest, sha256, count) = (subject.contest(), &self.node.hash, &self.node.count);
        self.node.hash = Part { level, contest, sha256, count }.hash();
        self.completed = Some(part);
        self.parts.push((part, at, self.node.count.clone()));
        self.drop_incomparable_votes();
    }

    /// Drops the votes above constituency level if the ballot papers differ, because they cannot be added up.
    fn drop_incomparable_votes(&mut self) {
        if self.completed == Some(TreeLevel::Constituency) && !self.proof.same_paper {
            self.node.count.votes.clear();
        }
    }
}

/// Rejects a count with an oversized number, or with an account reported by more stations than the count covers.
fn validate_count(count: &Count, at: At) -> Result<(), Refusal> {
    let is_valid = tree::is_in_range(count) && count.accounts.values().all(|figure| figure.stations <= count.stations);
    if is_valid { Ok(()) } else { Err(Refusal::Number(at)) }
}

fn parse_hash(text: &str, at: At) -> Result<Hash, Refusal> {
    digest::from_hex(text).ok_or_else(|| Refusal::Hash(at, text.to_owned()))
}

/// Creates an inclusion proof from a record and the contents of `record.json` and `results.csv`.
///
/// # Errors
///
/// Returns [`Error::NothingToProve`] or [`Error::SeveralToProve`] unless `query` has exactly one match. Returns another
/// error if `results.csv` is malformed or inconsistent with the record.
pub fn prove(record: &Record, record_bytes: &[u8], results_csv: &[u8], query: &Wanted) -> Result<Proof, Error> {
    let counts = results_csv::read(results_csv, record)
        .map_err(|reason| Error::Document { file: "proof.json", reason: format!("results.csv, {reason}") })?;
    let contests = record.election.contests.iter().zip(&counts);
    let trees: Vec<_> = contests
        .filter(|(contest, _)| query.contest.as_ref().is_none_or(|id| *id == contest.id))
        .map(|(contest, count)| ContestTree::new(&record.election.id, contest, count, &record.secrecy.merged))
        .collect();
    let found: Vec<_> = trees.iter().flat_map(|tree| find_locations(tree, query)).collect();
    let location = match found.as_slice() {
        [] => return Err(Error::NothingToProve { wanted: query.to_string() }),
        [only] => only,
        several => {
            let list: Vec<_> = several.iter().map(Location::describe).collect();
            return Err(Error::SeveralToProve { wanted: query.to_string(), list: list.join("; ") });
        }
    };
    let proof = build_proof(location, digest::sha256(record_bytes))?;
    // Verify the new proof, so that an inconsistent result never yields one.
    proof
        .verify_with_record(record, record_bytes)
        .map_err(|refusal| Error::Document { file: "proof.json", reason: format!("{refusal}; verify the result") })?;
    Ok(proof)
}

/// A node in the tree, identified by the indices of its constituency, region and row.
struct Location<'t> {
    tree: &'t ContestTree<'t>,
    constituency: usize,
    region: Option<usize>,
    row: Option<usize>,
}

impl Location<'_> {
    fn describe(&self) -> String {
        format!("contest `{}`, constituency `{}`", self.tree.contest.id, self.tree.constituencies[self.constituency].0)
    }
}

impl fmt::Display for Wanted {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names = [
            ("contest", &self.contest),
            ("constituency", &self.constituency),
            ("region", &self.region),
            ("station", &self.station),
        ];
        let terms = names.iter().filter_map(|(label, id)| Some(format!("{label} `{}`", id.as_ref()?)));
        f.write_str(&terms.collect::<Vec<_>>().join(", "))
    }
}

fn find_locations<'t>(tree: &'t ContestTree<'t>, query: &Wanted) -> Vec<Location<'t>> {
    let mut locations = Vec::new();
    for (constituency, (id, regions)) in tree.constituencies.iter().enumerate() {
        if query.constituency.as_ref().is_some_and(|wanted| wanted != *id) {
            continue;
        }
        if query.station.is_none() && query.region.is_none() {
            locations.push(Location { tree, constituency, region: None, row: None });
            continue;
        }
        for (index, (region, rows)) in regions.iter().enumerate() {
            if query.region.as_ref().is_some_and(|id| Some(id) != *region) {
                continue;
            }
            let row = query
                .station
                .as_ref()
                .and_then(|station| rows.iter().position(|row| tree.row_stations(row).contains(station)));
            if row.is_some() || query.station.is_none() {
                locations.push(Location { tree, constituency, region: Some(index), row });
            }
        }
    }
    locations
}

fn build_proof(location: &Location, record_sha256: String) -> Result<Proof, Error> {
    let tree = location.tree;
    let (id, regions) = &tree.constituencies[location.constituency];
    let (contest, constituency) = (tree.contest.id.clone(), (*id).clone());
    let (top, mut path) = root_and_path(tree, tree.region_nodes(id, regions)?, location.region)?;
    let subject = if let Some((region, rows)) = location.region.and_then(|index| regions.iter().nth(index)) {
        path.push(Step::Part(TreeLevel::Constituency));
        let (top, steps) = root_and_path(tree, tree.leaves(rows), location.row)?;
        let region = region.cloned();
        if let Some(row) = location.row {
            path = [steps, vec![Step::Part(TreeLevel::Region)], path].concat();
            let (count, stations) = (rows[row].count.clone(), tree.row_stations(rows[row]).to_vec());
            Subject::Station { contest, constituency, region, stations, count }
        } else {
            Subject::Region { contest, constituency, region, sha256: hexadecimal(&top.hash), count: top.count }
        }
    } else {
        Subject::Constituency { contest, constituency, sha256: hexadecimal(&top.hash), count: top.count }
    };
    let (nation, steps) = root_and_path(tree, tree.constituency_nodes()?, Some(location.constituency))?;
    let root = tree.part(Level::Nation { election: tree.election }, Some(nation));
    path.extend(steps);
    path.push(Step::Part(TreeLevel::Nation));
    Ok(Proof {
        record_sha256,
        root: hexadecimal(&root.hash),
        election: tree.election.clone(),
        same_paper: tree.has_same_paper(),
        subject,
        path,
    })
}

/// Builds a tree from `nodes` and returns its root and the path from the node at `index`.
fn root_and_path(tree: &ContestTree, nodes: Vec<Node>, index: Option<usize>) -> Result<(Node, Vec<Step>), Error> {
    tree.tree(nodes, index)?.ok_or_else(|| Error::NothingToProve { wanted: String::new() })
}
