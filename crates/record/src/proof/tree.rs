//! The Merkle sum tree of station rows (docs/development/record.md, "The tree").
//!
//! Every node has a count as well as a hash, so the root commits to the national count and a short path proves that a
//! station is included. The tree has three levels (region, constituency and nation), so that regional and constituency
//! sums are also nodes and can be proved like a station.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use base16ct::lower::encode_string as hexadecimal;
use rayon::prelude::*;
use saylau_i18n::message::msg;
use saylau_tally::count::{Account, ContestCount, Count, StationCount};
use saylau_tally::election::{Contest, Election};
use saylau_tally::text::Id;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::Step;
use crate::canonical::{MAX_SAFE_INTEGER, put_number, put_string};
use crate::error::Error;
use crate::secrecy::MergedRow;

/// The root of a contest's tree, as stored in the record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Root {
    /// The contest.
    pub contest: Id,
    /// The sums of the whole contest. Votes are omitted if the ballot papers differ.
    pub count: Count,
    /// The number of station rows in the tree.
    pub leaves: u64,
    /// The root hash, in lower-case hexadecimal.
    pub sha256: String,
}

/// A SHA-256 hash.
pub(crate) type Hash = [u8; 32];

/// Domain separation tags, hashed first so that leaves, nodes and parts cannot be confused.
const LEAF_TAG: u8 = 0;
const NODE_TAG: u8 = 1;
const PART_TAG: u8 = 2;

/// The accounts in canonical order (by name), each with the JSON that precedes its figures.
static ACCOUNT_PREFIXES: LazyLock<[(Account, String); Account::ALL.len()]> = LazyLock::new(|| {
    let mut accounts = Account::ALL;
    accounts.sort_unstable_by_key(|account| account.name());
    accounts.map(|account| (account, format!("\"{}\":{{\"stations\":", account.name())))
});

/// The minimum number of hashes per parallel task.
const MIN_PARALLEL_LEN: usize = 64;

/// A node with the count it commits to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    /// The hash of the subtree.
    pub hash: Hash,
    /// The sums of the subtree.
    pub count: Count,
}

/// An error from adding two counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SumError {
    /// The counts have different numbers of options.
    OptionCountMismatch,
    /// The sum exceeds [`MAX_SAFE_INTEGER`].
    TooLarge,
}

impl Node {
    /// Returns the parent of two sibling nodes.
    pub(crate) fn parent(left: &Self, right: &Self) -> Result<Self, SumError> {
        left.clone().into_parent(right, &mut Vec::new())
    }

    /// Turns this node into the parent of itself and `right`, using `buffer` as scratch space.
    fn into_parent(mut self, right: &Self, buffer: &mut Vec<u8>) -> Result<Self, SumError> {
        let mut input = HashInput::new(NODE_TAG, buffer);
        input.write_key("left").write_child(&self);
        input.write_key("right").write_child(right);
        checked_add(&mut self.count, &right.count)?;
        Ok(Self { hash: input.hash(), ..self })
    }
}

/// Adds `other` to `sum`, failing if any number would exceed [`MAX_SAFE_INTEGER`].
fn checked_add(sum: &mut Count, other: &Count) -> Result<(), SumError> {
    if sum.votes.len() != other.votes.len() {
        return Err(SumError::OptionCountMismatch);
    }
    sum.add(other).map_err(|_| SumError::TooLarge)?;
    if is_in_range(sum) { Ok(()) } else { Err(SumError::TooLarge) }
}

/// Returns `true` if no number in `count` exceeds [`MAX_SAFE_INTEGER`].
pub(crate) fn is_in_range(count: &Count) -> bool {
    let figures = count.accounts.values().flat_map(|figure| [figure.sum, figure.stations]);
    count.votes.iter().copied().chain(figures).chain([count.stations]).all(|number| number <= MAX_SAFE_INTEGER)
}

/// The row of one station, or of several merged stations.
pub(crate) struct Leaf<'a> {
    pub(crate) contest: &'a Id,
    pub(crate) constituency: &'a Id,
    pub(crate) region: Option<&'a Id>,
    pub(crate) stations: &'a [Id],
    pub(crate) count: &'a Count,
}

impl Leaf<'_> {
    pub(crate) fn hash(&self) -> Hash {
        self.hash_with_buffer(&mut Vec::new())
    }

    fn hash_with_buffer(&self, buffer: &mut Vec<u8>) -> Hash {
        let mut input = HashInput::new(LEAF_TAG, buffer);
        input.write_key("constituency").write_id(self.constituency);
        input.write_key("contest").write_id(self.contest);
        input.write_key("count").write_count(self.count);
        input.write_key("level").write_quoted("station");
        if let Some(region) = self.region {
            input.write_key("region").write_id(region);
        }
        input.write_key("stations").write_ids(self.stations);
        input.hash()
    }
}

/// The node that labels the subtree of one region, constituency or contest.
pub(crate) struct Part<'a> {
    pub(crate) level: Level<'a>,
    pub(crate) contest: &'a Id,
    /// The root hash of the subtree.
    pub(crate) sha256: &'a Hash,
    pub(crate) count: &'a Count,
}

/// The area that a [`Part`] covers.
#[derive(Clone, Copy)]
pub(crate) enum Level<'a> {
    /// The stations of a constituency that are in one region, or that have no region.
    Region { constituency: &'a Id, region: Option<&'a Id> },
    /// The stations of a constituency.
    Constituency { constituency: &'a Id },
    /// The stations of the contest.
    Nation { election: &'a Id },
}

impl Part<'_> {
    pub(crate) fn hash(&self) -> Hash {
        let mut buffer = Vec::new();
        let mut input = HashInput::new(PART_TAG, &mut buffer);
        if let Level::Region { constituency, .. } | Level::Constituency { constituency } = self.level {
            input.write_key("constituency").write_id(constituency);
        }
        input.write_key("contest").write_id(self.contest);
        input.write_key("count").write_count(self.count);
        if let Level::Nation { election } = self.level {
            input.write_key("election").write_id(election);
        }
        input.write_key("level").write_quoted(match self.level {
            Level::Region { .. } => "region",
            Level::Constituency { .. } => "constituency",
            Level::Nation { .. } => "nation",
        });
        if let Level::Region { region: Some(region), .. } = self.level {
            input.write_key("region").write_id(region);
        }
        input.write_key("sha256").write_quoted(&hexadecimal(self.sha256));
        input.hash()
    }
}

/// Builds the input to a hash: a tag followed by a canonical JSON object. Callers must write the keys in sorted order.
struct HashInput<'b> {
    bytes: &'b mut Vec<u8>,
    has_members: bool,
}

impl<'b> HashInput<'b> {
    fn new(tag: u8, bytes: &'b mut Vec<u8>) -> Self {
        bytes.clear();
        bytes.reserve(1024);
        bytes.extend_from_slice(&[tag, b'{']);
        Self { bytes, has_members: false }
    }

    #[inline(always)]
    #[expect(clippy::inline_always, reason = "a name of known length is copied without a call")]
    fn write_key(&mut self, name: &str) -> &mut Self {
        if self.has_members {
            self.bytes.push(b',');
        }
        self.has_members = true;
        self.write_quoted(name);
        self.bytes.push(b':');
        self
    }

    #[inline]
    fn write_quoted(&mut self, plain: &str) {
        self.bytes.push(b'"');
        self.bytes.extend_from_slice(plain.as_bytes());
        self.bytes.push(b'"');
    }

    fn write_id(&mut self, id: &Id) {
        put_string(id.as_str(), self.bytes);
    }

    fn write_ids(&mut self, ids: &[Id]) {
        self.bytes.push(b'[');
        for (index, id) in ids.iter().enumerate() {
            if index > 0 {
                self.bytes.push(b',');
            }
            self.write_id(id);
        }
        self.bytes.push(b']');
    }

    fn write_child(&mut self, node: &Node) {
        self.bytes.extend_from_slice(b"{\"count\":");
        self.write_count(&node.count);
        self.bytes.extend_from_slice(b",\"sha256\":\"");
        let digit = |nibble: u8| nibble + if nibble < 10 { b'0' } else { b'a' - 10 };
        let mut digits = [[0; 2]; 32];
        for (pair, byte) in digits.iter_mut().zip(node.hash) {
            *pair = [digit(byte >> 4), digit(byte & 15)];
        }
        self.bytes.extend_from_slice(digits.as_flattened());
        self.bytes.extend_from_slice(b"\"}");
    }

    /// Writes a count as [`canonical`](crate::canonical) JSON. Bypasses serde for speed, since a national tree has tens
    /// of thousands of counts.
    fn write_count(&mut self, count: &Count) {
        self.bytes.extend_from_slice(b"{\"accounts\":{");
        let accounts =
            ACCOUNT_PREFIXES.iter().filter_map(|(account, prefix)| Some((prefix, count.accounts.get(account)?)));
        for (index, (account, figure)) in accounts.take(count.accounts.values().count()).enumerate() {
            if index > 0 {
                self.bytes.push(b',');
            }
            self.bytes.extend_from_slice(account.as_bytes());
            self.write_number(figure.stations);
            self.bytes.extend_from_slice(b",\"sum\":");
            self.write_number(figure.sum);
            self.bytes.push(b'}');
        }
        self.bytes.extend_from_slice(b"},\"stations\":");
        self.write_number(count.stations);
        self.bytes.extend_from_slice(b",\"votes\":[");
        for (index, votes) in count.votes.iter().enumerate() {
            if index > 0 {
                self.bytes.push(b',');
            }
            self.write_number(*votes);
        }
        self.bytes.extend_from_slice(b"]}");
    }

    fn write_number(&mut self, number: u64) {
        put_number(number, self.bytes);
    }

    fn hash(self) -> Hash {
        self.bytes.push(b'}');
        Sha256::digest(self.bytes).into()
    }
}

/// Builds an RFC 6962 tree and returns its root and the siblings on the path from the node at index `target`. Returns
/// `None` if `nodes` is empty.
///
/// Nodes are paired level by level, and an odd last node is carried up. This is equivalent to splitting at the largest
/// power of two.
pub(crate) fn build_tree(
    mut nodes: Vec<Node>,
    mut target: Option<usize>,
) -> Result<Option<(Node, Vec<Step>)>, SumError> {
    let mut siblings = Vec::new();
    while nodes.len() > 1 {
        if let Some(index) = &mut target {
            if *index % 2 == 1 {
                siblings.push(Step::Left(nodes[*index - 1].clone()));
            } else if let Some(right) = nodes.get(*index + 1) {
                siblings.push(Step::Right(right.clone()));
            }
            *index /= 2;
        }
        let odd = if nodes.len() % 2 == 1 { nodes.pop() } else { None };
        let parents =
            nodes.par_chunks_exact(2).with_min_len(MIN_PARALLEL_LEN).map(|pair| Node::parent(&pair[0], &pair[1]));
        let mut parents = parents.collect::<Result<Vec<_>, _>>()?;
        parents.extend(odd);
        nodes = parents;
    }
    Ok(nodes.pop().map(|root| (root, siblings)))
}

/// The rows of one contest, grouped by constituency in contest order and then by region.
pub(crate) struct ContestTree<'a> {
    pub(crate) election: &'a Id,
    pub(crate) contest: &'a Contest,
    pub(crate) constituencies: Vec<(&'a Id, Regions<'a>)>,
    merged: BTreeMap<(&'a Id, &'a Id), &'a [Id]>,
    leaves: usize,
}

/// The rows of a constituency by region. Rows without a region come first.
pub(crate) type Regions<'a> = BTreeMap<Option<&'a Id>, Vec<&'a StationCount>>;

/// Groups the rows of a contest by constituency and region.
pub(crate) fn group_rows(count: &ContestCount) -> BTreeMap<&Id, Regions<'_>> {
    let mut constituencies: BTreeMap<&Id, Regions> = BTreeMap::new();
    for row in &count.stations {
        constituencies.entry(&row.constituency).or_default().entry(row.region.as_ref()).or_default().push(row);
    }
    constituencies
}

impl<'a> ContestTree<'a> {
    /// Groups the rows of `count` for building the contest's tree.
    pub(crate) fn new(
        election: &'a Id,
        contest: &'a Contest,
        count: &'a ContestCount,
        merged: &'a [MergedRow],
    ) -> Self {
        let mut rows = group_rows(count);
        let constituencies = contest.constituencies.iter();
        let constituencies = constituencies
            .filter_map(|constituency| Some((&constituency.id, rows.remove(&constituency.id)?)))
            .collect();
        let merged = merged.iter().filter(|row| row.contest == contest.id);
        let merged = merged.map(|row| ((&row.constituency, &row.row), row.stations.as_slice())).collect();
        Self { election, contest, constituencies, merged, leaves: count.stations.len() }
    }

    /// Returns `true` if all constituencies have the same ballot paper, so that their votes can be added up.
    pub(crate) fn has_same_paper(&self) -> bool {
        self.contest.constituencies.array_windows().all(|[a, b]| a.options == b.options)
    }

    /// Returns the stations that a row covers: several if it is merged, otherwise one.
    pub(crate) fn row_stations(&self, row: &'a StationCount) -> &'a [Id] {
        let merged = self.merged.get(&(&row.constituency, &row.station)).copied();
        merged.unwrap_or(std::slice::from_ref(&row.station))
    }

    /// Returns the leaf for a row.
    pub(crate) fn leaf(&self, row: &'a StationCount) -> Leaf<'a> {
        Leaf {
            contest: &self.contest.id,
            constituency: &row.constituency,
            region: row.region.as_ref(),
            stations: self.row_stations(row),
            count: &row.count,
        }
    }

    /// Hashes the rows of a region into leaf nodes.
    pub(crate) fn leaves(&self, rows: &[&'a StationCount]) -> Vec<Node> {
        let leaf = |row: &&StationCount| Node { hash: self.leaf(row).hash(), count: row.count.clone() };
        rows.par_iter().with_min_len(MIN_PARALLEL_LEN).map(leaf).collect()
    }

    /// Computes the same root as [`build_tree`] without storing all the leaves. `rows` must not be empty.
    fn subtree_root(&self, rows: &[&'a StationCount], buffer: &mut Vec<u8>) -> Result<Node, SumError> {
        if let [row] = rows {
            return Ok(Node { hash: self.leaf(row).hash_with_buffer(buffer), count: row.count.clone() });
        }
        let (left, right) = rows.split_at(rows.len().next_power_of_two() / 2);
        let (left, right) = if right.len() > MIN_PARALLEL_LEN {
            rayon::join(|| self.subtree_root(left, buffer), || self.subtree_root(right, &mut Vec::new()))
        } else {
            (self.subtree_root(left, buffer), self.subtree_root(right, buffer))
        };
        left?.into_parent(&right?, buffer)
    }

    /// Returns the part node of each region in a constituency.
    pub(crate) fn region_nodes(&self, constituency: &Id, regions: &Regions<'a>) -> Result<Vec<Node>, Error> {
        let mut parts = Vec::new();
        for (region, rows) in regions {
            let level = Level::Region { constituency, region: *region };
            let top = self.subtree_root(rows, &mut Vec::new()).map_err(|error| self.convert_error(error))?;
            parts.push(self.part(level, Some(top)));
        }
        Ok(parts)
    }

    /// Returns the constituency nodes that form the national tree.
    pub(crate) fn constituency_nodes(&self) -> Result<Vec<Node>, Error> {
        let same_paper = self.has_same_paper();
        let to_node = |(id, regions): &(&Id, Regions<'a>)| {
            let mut part =
                self.part_above(Level::Constituency { constituency: id }, self.region_nodes(id, regions)?)?;
            if !same_paper {
                // Votes on different ballot papers cannot be added up. The hash still commits to them.
                part.count.votes.clear();
            }
            Ok(part)
        };
        self.constituencies.iter().map(to_node).collect()
    }

    /// Computes the root of the contest.
    pub(crate) fn root(&self) -> Result<Root, Error> {
        let root = self.part_above(Level::Nation { election: self.election }, self.constituency_nodes()?)?;
        Ok(Root {
            contest: self.contest.id.clone(),
            count: root.count,
            leaves: self.leaves as u64,
            sha256: hexadecimal(&root.hash),
        })
    }

    /// Calls [`build_tree`] and adds the contest to any error.
    pub(crate) fn tree(&self, nodes: Vec<Node>, target: Option<usize>) -> Result<Option<(Node, Vec<Step>)>, Error> {
        build_tree(nodes, target).map_err(|error| self.convert_error(error))
    }

    fn convert_error(&self, error: SumError) -> Error {
        match error {
            SumError::OptionCountMismatch => {
                Error::DoesNotFit { contest: self.contest.id.to_string(), constituency: String::new() }
            }
            SumError::TooLarge => Error::NumberTooLarge {
                at: msg!("noun-contest-sum", contest = self.contest.id),
                number: msg!("found-unsafe-integer", max_safe_integer = MAX_SAFE_INTEGER),
            },
        }
    }

    /// Wraps the root of a subtree in a part node. An empty subtree has the hash of the empty string.
    pub(crate) fn part(&self, level: Level, tree: Option<Node>) -> Node {
        let tree = tree.unwrap_or_else(|| Node { hash: Sha256::digest(b"").into(), count: self.empty_count() });
        let hash = Part { level, contest: &self.contest.id, sha256: &tree.hash, count: &tree.count }.hash();
        Node { hash, count: tree.count }
    }

    /// Builds a tree from `nodes` and wraps its root in a part node.
    fn part_above(&self, level: Level, nodes: Vec<Node>) -> Result<Node, Error> {
        Ok(self.part(level, self.tree(nodes, None)?.map(|(root, _)| root)))
    }

    /// Returns the count of a contest without stations.
    fn empty_count(&self) -> Count {
        let options = if self.has_same_paper() { self.contest.constituencies.first() } else { None };
        Count::empty(options.map_or(0, |constituency| constituency.options.len()))
    }
}

/// Computes the root of each contest. `counts` must be in contest order, each with its rows in the order of
/// `results.csv`.
///
/// # Errors
///
/// Returns [`Error::DoesNotFit`] if rows have different numbers of options, and [`Error::NumberTooLarge`] if a sum
/// exceeds 2^53 - 1.
pub fn roots(
    election: &Election,
    counts: &[impl std::borrow::Borrow<ContestCount>],
    merged: &[MergedRow],
) -> Result<Vec<Root>, Error> {
    let pairs = election.contests.iter().zip(counts);
    pairs.map(|(contest, count)| ContestTree::new(&election.id, contest, count.borrow(), merged).root()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    use crate::canonical;
    use saylau_tally::count::Account;

    fn node_with_votes(votes: u64) -> Node {
        Node { hash: Sha256::digest(votes.to_string().as_bytes()).into(), count: Count::of_station(vec![votes], []) }
    }

    /// Builds the tree top-down, as defined in RFC 6962, section 2.1.
    fn reference_root(nodes: &[Node]) -> Node {
        if let [only] = nodes {
            return only.clone();
        }
        let left = (nodes.len().next_power_of_two()) / 2;
        Node::parent(&reference_root(&nodes[..left]), &reference_root(&nodes[left..])).unwrap()
    }

    #[test]
    fn roots_and_paths_match_rfc_6962() {
        for size in 1..40 {
            let nodes: Vec<Node> = (0..size).map(node_with_votes).collect();
            let root = reference_root(&nodes);
            for (target, start) in nodes.iter().enumerate() {
                let (tree, siblings) = build_tree(nodes.clone(), Some(target)).unwrap().unwrap();
                assert_eq!(tree, root);
                assert_eq!(tree.count.votes, [(0..size).sum::<u64>()]);
                let recomputed = siblings.iter().fold(start.clone(), |child, sibling| match sibling {
                    Step::Left(left) => Node::parent(left, &child).unwrap(),
                    Step::Right(right) => Node::parent(&child, right).unwrap(),
                    Step::Part(_) => panic!("a tree has no parts"),
                });
                assert_eq!(recomputed, root, "{target} of {size}");
            }
        }
        assert_eq!(build_tree(Vec::new(), None), Ok(None));
    }

    #[test]
    fn hashes_tag_and_canonical_json() {
        let id = |text: &str| Id::new(text).unwrap();
        let figures = [(Account::OnList, 9), (Account::Invalid, 0), (Account::InBoxes, 7)];
        let count = Count::of_station(vec![3, 4], figures);
        let (contest, constituency, region) = (id("президент \"2005\""), id("nation"), id("Ақ\\мола"));
        let stations = [id("1"), id("2")];
        let hashed = |tag: u8, value: &serde_json::Value| -> Hash {
            let mut bytes = vec![tag];
            bytes.extend(canonical::to_bytes(value, "test").unwrap());
            Sha256::digest(&bytes).into()
        };
        let leaf = Leaf {
            contest: &contest,
            constituency: &constituency,
            region: Some(&region),
            stations: &stations,
            count: &count,
        };
        let object = json!({
            "level": "station", "contest": contest, "constituency": constituency, "region": region,
            "stations": stations, "count": count
        });
        assert_eq!(leaf.hash(), hashed(0, &object));
        let (left, right) = (node_with_votes(1), node_with_votes(u64::from(u32::MAX)));
        let side = |node: &Node| json!({"count": node.count, "sha256": hexadecimal(&node.hash)});
        let node = Node::parent(&left, &right).unwrap();
        assert_eq!(node.hash, hashed(1, &json!({"left": side(&left), "right": side(&right)})));
        let sha256 = hexadecimal(&node.hash);
        let object = json!({"contest": contest, "count": count, "sha256": sha256});
        for (level, members) in [
            (Level::Nation { election: &constituency }, json!({"level": "nation", "election": constituency})),
            (
                Level::Constituency { constituency: &constituency },
                json!({"level": "constituency", "constituency": constituency}),
            ),
            (
                Level::Region { constituency: &constituency, region: Some(&region) },
                json!({"level": "region", "constituency": constituency, "region": region}),
            ),
            (
                Level::Region { constituency: &constituency, region: None },
                json!({"level": "region", "constituency": constituency}),
            ),
        ] {
            let mut whole = object.clone();
            whole.as_object_mut().unwrap().extend(members.as_object().unwrap().clone());
            let part = Part { level, contest: &contest, sha256: &node.hash, count: &count };
            assert_eq!(part.hash(), hashed(2, &whole));
        }
    }

    #[test]
    fn rejects_oversized_or_mismatched_sums() {
        let largest = node_with_votes(MAX_SAFE_INTEGER);
        assert_eq!(Node::parent(&largest, &node_with_votes(1)), Err(SumError::TooLarge));
        assert!(Node::parent(&largest, &node_with_votes(0)).is_ok());
        assert_eq!(Node::parent(&node_with_votes(u64::MAX), &node_with_votes(1)), Err(SumError::TooLarge));
        let other = Node { count: Count::empty(2), ..node_with_votes(0) };
        assert_eq!(Node::parent(&other, &node_with_votes(1)), Err(SumError::OptionCountMismatch));
    }
}
