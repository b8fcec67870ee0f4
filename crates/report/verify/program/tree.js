// ---- The tree over the stations -----------------------------------------------------------------------------------------------------

// A nation has hundreds of thousands of hashes to make, so what is hashed is written into one place, letter by letter, and padded there. Each function is told where to begin
// and says where it ended.
let scratch = new Uint8Array(1 << 16), scratchView = new DataView(scratch.buffer);
/** The place to write an object of a tag that is not longer than `room`. */
function placeFor(tag, room) {
  if (room + 80 > scratch.length) { scratch = new Uint8Array(2 * room + 80); scratchView = new DataView(scratch.buffer); }
  scratch[0] = tag;
  return scratch;
}
const letters = text => Uint8Array.from(text, letter => letter.charCodeAt(0));
function put(out, at, bytes) { for (let i = 0; i < bytes.length; i++) out[at + i] = bytes[i]; return at + bytes.length; }
const putText = (out, at, text) => at + encoder.encodeInto(text, out.subarray(at)).written;
function putNumber(out, at, n) {
  if (n > 999999) return put(out, at, letters(`${n}`));
  const end = at + (n < 10 ? 1 : n < 100 ? 2 : n < 1000 ? 3 : n < 10000 ? 4 : n < 100000 ? 5 : 6);
  for (let here = end - 1, rest = n | 0; here >= at; here--) { const tenth = (rest / 10) | 0; out[here] = 48 + rest - tenth * 10; rest = tenth; }
  return end;
}
/** The words of the SHA-256 digest of what was written up to here. */
function finish(out, length) {
  const end = Math.ceil((length + 9) / 64) * 64;
  for (let at = length; at < end; at++) out[at] = 0;
  out[length] = 0x80;
  for (let at = end - 1, bits = length * 8; bits > 0; at--, bits = Math.floor(bits / 256)) out[at] = bits & 255;
  return compress(H256, out, 0, end);
}
/** The hash of an object of the tree: SHA-256 over its tag and its canonical form. A letter takes three bytes at most. */
function hashOf(tag, text) { const out = placeFor(tag, text.length * 3); return hexOfWords(finish(out, putText(out, 1, text))); }
const leafHash = leaf => hashOf(0, canonical(leaf));
const partHash = part => hashOf(2, canonical(part));

// An element of the tree is its hash, in words, and its count as numbers in the order of the canonical form: the stations and the sum of every account, -1 where it has
// none, then its stations, then its votes.
const SORTED_ACCOUNTS = [...ACCOUNTS].sort(), STATIONS = 2 * SORTED_ACCOUNTS.length;
const wordsOf = hash => Array.from({ length: 8 }, (_, i) => parseInt(hash.slice(8 * i, 8 * i + 8), 16) | 0);
function numbersOf({ accounts, stations, votes }) {
  const numbers = [];
  for (let i = 0; i < SORTED_ACCOUNTS.length; i++) { const line = accounts[SORTED_ACCOUNTS[i]]; if (line) numbers.push(line.stations, line.sum); else numbers.push(-1, 0); }
  numbers.push(stations);
  for (let i = 0; i < votes.length; i++) numbers.push(votes[i]);
  return numbers;
}
function countOf(numbers) {
  const accounts = {};
  SORTED_ACCOUNTS.forEach((name, i) => { if (numbers[2 * i] >= 0) accounts[name] = { stations: numbers[2 * i], sum: numbers[2 * i + 1] }; });
  return { accounts, stations: numbers[STATIONS], votes: numbers.slice(STATIONS + 1) };
}
const NAMES = SORTED_ACCOUNTS.map(name => letters(`"${name}":{"stations":`)), [ACCOUNTS_OPEN, SUM, STATIONS_OPEN, VOTES, VOTES_END] = ['{"accounts":{', ',"sum":', '},"stations":', ',"votes":[', "]}"].map(letters);
const roomOf = numbers => 1200 + 17 * numbers.length;
function putCount(out, from, numbers) {
  const first = put(out, from, ACCOUNTS_OPEN);
  let at = first;
  for (let i = 0; i < STATIONS; i += 2) {
    if (numbers[i] < 0) continue;
    if (at > first) out[at++] = 44;
    at = putNumber(out, put(out, at, NAMES[i >> 1]), numbers[i]);
    at = putNumber(out, put(out, at, SUM), numbers[i + 1]);
    out[at++] = 125;
  }
  at = put(out, putNumber(out, put(out, at, STATIONS_OPEN), numbers[STATIONS]), VOTES);
  for (let i = STATIONS + 1; i < numbers.length; i++) {
    if (i > STATIONS + 1) out[at++] = 44;
    at = putNumber(out, at, numbers[i]);
  }
  return put(out, at, VOTES_END);
}
const [LEFT, HASH, RIGHT, END] = ['{"left":{"count":', ',"sha256":"', '"},"right":{"count":', '"}}'].map(letters);
function putSide(out, from, { numbers, hash }) {
  let at = put(out, putCount(out, from, numbers), HASH);
  for (let i = 0; i < 8; i++) for (let shift = 28; shift >= 0; shift -= 4) { const digit = (hash[i] >>> shift) & 15; out[at++] = digit < 10 ? 48 + digit : 87 + digit; }
  return at;
}
/** The element above two neighbours. */
function above(left, right) {
  const out = placeFor(1, roomOf(left.numbers) + roomOf(right.numbers));
  const end = put(out, putSide(out, put(out, putSide(out, put(out, 1, LEFT), left), RIGHT), right), END);
  const numbers = left.numbers.slice(), more = right.numbers;
  for (let i = 0; i < more.length; i++) {
    if (i < STATIONS && (i & 1) === 0 && (more[i] < 0 || numbers[i] < 0)) {
      if (more[i] >= 0) { numbers[i] = more[i]; numbers[i + 1] = more[i + 1]; }
      i++;
    } else numbers[i] = plus(numbers[i], more[i], "the tree");
  }
  return { numbers, hash: finish(out, end) };
}
const elementOf = ({ count, sha256: hash }) => ({ numbers: numbersOf(count), hash: wordsOf(hash) });
const nodeOf = (left, right) => { const { numbers, hash } = above(elementOf(left), elementOf(right)); return { count: countOf(numbers), sha256: hexOfWords(hash) }; };
/** The tree of RFC 6962 over a list, of which each member is made an element when its turn comes. */
function treeOf(list, make = elementOf) {
  const tree = (from, to) => {
    if (to - from === 1) return make(list[from]);
    let left = 1;
    while (left * 2 < to - from) left *= 2;
    return above(tree(from, from + left), tree(from + left, to));
  };
  const { numbers, hash } = tree(0, list.length);
  return { count: countOf(numbers), sha256: hexOfWords(hash) };
}
const EMPTY_HASH = sha256(new Uint8Array(0));

function groupBy(list, key) {
  const groups = new Map();
  for (const x of list) { const k = key(x); if (!groups.has(k)) groups.set(k, []); groups.get(k).push(x); }
  return groups;
}

/** The root of a contest: leaves by region, regions by constituency, constituencies in the nation. */
function rootOf(contest, rows, election) {
  const same = onePaper(contest);
  const constituencies = [], byPlace = groupBy(rows, r => r.constituency);
  for (const place of contest.constituencies) {
    const here = byPlace.get(place.id);
    if (!here) continue;
    const names = { constituency: place.id, contest: contest.id };
    const groups = [...groupBy(here, r => r.region)].sort(([a], [b]) => (a === undefined ? -1 : b === undefined ? 1 : byCodePoints(a, b)));
    const parts = groups.map(([region, leaves]) => {
      const inRegion = region === undefined ? {} : { region };
      const head = utf8(`{"constituency":${JSON.stringify(place.id)},"contest":${JSON.stringify(contest.id)},"count":`);
      const tail = utf8(`,"level":"station"${region === undefined ? "" : `,"region":${JSON.stringify(region)}`},"stations":`);
      const tree = treeOf(leaves, ({ count, stations }) => {
        const numbers = numbersOf(count), names = JSON.stringify(stations);
        const out = placeFor(0, head.length + tail.length + roomOf(numbers) + names.length * 3);
        const end = putText(out, put(out, putCount(out, put(out, 1, head), numbers), tail), `${names}}`);
        return { numbers, hash: finish(out, end) };
      });
      return { count: tree.count, sha256: partHash({ ...names, ...inRegion, count: tree.count, level: "region", sha256: tree.sha256 }) };
    });
    const tree = treeOf(parts);
    const part = { count: tree.count, sha256: partHash({ ...names, count: tree.count, level: "constituency", sha256: tree.sha256 }) };
    constituencies.push(same ? part : { ...part, count: { ...part.count, votes: [] } });
  }
  const tree = constituencies.length ? treeOf(constituencies)
    : { count: noCount(contest.constituencies.length && same ? contest.constituencies[0].options.length : 0), sha256: EMPTY_HASH };
  return { contest: contest.id, count: tree.count, leaves: rows.length, sha256: partHash({ contest: contest.id, count: tree.count, election, level: "nation", sha256: tree.sha256 }) };
}

/** The root of every contest, from the rows that results.csv holds. */
const rootsOf = ({ record, contests }) => record.election.contests.map(contest => rootOf(contest, contests.get(contest.id).stations, record.election.id));

function checkTree(result) {
  const { record } = result;
  let leaves = 0;
  rootsOf(result).forEach((root, i) => {
    const wrong = firstDifference(root, record.roots[i], `record.roots[${i}]`);
    if (wrong) fail("root", wrong.path, wrong.expected, wrong.found);
    leaves += root.leaves;
  });
  return { leaves };
}
