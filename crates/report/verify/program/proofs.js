// ---- Proofs ------------------------------------------------------------------------------------------------------------------------------

function keysAre(object, names, where, optional = []) {
  if (object === null || typeof object !== "object" || Array.isArray(object)) fail("proof-form", where, `{${names.join(", ")}}`, shown(object));
  const keys = Object.keys(object);
  for (const name of names) if (!keys.includes(name)) fail("proof-form", where, name, undefined);
  const more = keys.find(key => !names.includes(key) && !optional.includes(key));
  if (more !== undefined) fail("proof-form", where, undefined, more);
}
const isText = (v, where) => { if (typeof v !== "string" || v === "") fail("proof-form", where, "a text", shown(v)); };
const isHash = (v, where) => { if (typeof v !== "string" || !/^[0-9a-f]{64}$/.test(v)) fail("proof-form", where, "64 digits 0-9 a-f", shown(v)); };
const isList = (v, where) => { if (!Array.isArray(v)) fail("proof-form", where, "[…]", shown(v)); };
const PARTS = ["region", "constituency", "nation"];

/** Whether every number of a count can stand in a record. */
function checkCount(count, where) {
  const whole = (n, at) => { if (!Number.isSafeInteger(n) || n < 0) fail("proof-number", at, "an integer from 0 to 9007199254740991", shown(n)); };
  whole(count.stations, `${where}.stations`);
  count.votes.forEach((n, i) => whole(n, `${where}.votes[${i}]`));
  for (const [name, { sum, stations }] of Object.entries(count.accounts)) {
    whole(sum, `${where}.accounts.${name}`);
    whole(stations, `${where}.accounts.${name}`);
    if (stations > count.stations) fail("proof-number", `${where}.accounts.${name}`, `${count.stations}`, `${stations}`);
  }
}

/** The count of a subject, from the short form in which a proof has it. */
function subjectCount(short, where) {
  keysAre(short, ["accounts", "stations", "votes"], where);
  isList(short.votes, `${where}.votes`);
  keysAre(short.accounts, [], `${where}.accounts`, ACCOUNTS);
  const accounts = {};
  for (const [name, figure] of Object.entries(short.accounts)) {
    const partly = Array.isArray(figure);
    if (partly && (figure.length !== 2 || figure[1] === 0 || figure[1] === short.stations)) fail("proof-form", `${where}.accounts.${name}`, "sum | [sum, stations]", shown(figure));
    accounts[name] = partly ? { stations: figure[1], sum: figure[0] } : { stations: short.stations, sum: figure };
  }
  const count = { accounts, stations: short.stations, votes: short.votes };
  checkCount(count, where);
  return count;
}

/** The bytes of base64 without padding in the alphabet for addresses, or null where it is not the one text for them. */
function fromBase64Url(text) {
  const bytes = [];
  let bits = 0, waiting = 0;
  for (const letter of text) {
    const value = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_".indexOf(letter);
    if (value < 0) return null;
    bits = ((bits << 6) | value) & 0xfff;
    waiting += 6;
    if (waiting >= 8) { waiting -= 8; bytes.push((bits >> waiting) & 0xff); }
  }
  return waiting >= 6 || bits & ((1 << waiting) - 1) ? null : bytes;
}

/** A neighbour of a proof: its side, its hash and its count of so many votes and these accounts. */
function neighbourOf(text, votes, names, where) {
  const wrong = found => fail("proof-neighbour", where, undefined, found);
  if (typeof text !== "string") wrong(shown(text));
  const bytes = fromBase64Url(text);
  if (!bytes || bytes.length < 33 || bytes[0] > 3) wrong(text);
  let at = 33;
  const number = () => {
    let n = 0n;
    for (let shift = 0n; ; shift += 7n) {
      if (at >= bytes.length || shift > 56n) wrong(text);
      const byte = bytes[at++];
      n |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) {
        if (byte === 0 && shift > 0n) wrong(text);
        if (n > BigInt(Number.MAX_SAFE_INTEGER)) fail("proof-number", where, "an integer from 0 to 9007199254740991", `${n}`);
        return Number(n);
      }
    }
  };
  const partly = (bytes[0] & 2) !== 0, stations = number();
  const count = { accounts: {}, stations, votes: Array.from({ length: votes }, number) };
  let all = true;
  for (const name of names) {
    const of = partly ? number() : stations, sum = number();
    if (of !== stations) all = false;
    if (of > 0 || sum > 0) count.accounts[name] = { stations: of, sum };
  }
  if (at !== bytes.length || (partly && all)) wrong(text);
  checkCount(count, where);
  return { side: bytes[0] & 1 ? "right" : "left", count, sha256: bytes.slice(1, 33).map(b => b.toString(16).padStart(2, "0")).join("") };
}

/** Goes along a proof from its subject to the root, and gives what it proves: the subject and the count of the whole contest. */
function walkProof(proof) {
  if (typeof proof?.format === "string" && proof.format !== PROOF_FORMAT) fail("format", "proof.format", PROOF_FORMAT, shown(proof.format));
  keysAre(proof, ["election", "format", "path", "record_sha256", "root", "same_paper", "subject"], "proof", ["more_accounts"]);
  if (proof.format !== PROOF_FORMAT) fail("format", "proof.format", PROOF_FORMAT, shown(proof.format));
  isText(proof.election, "proof.election"); isHash(proof.root, "proof.root"); isHash(proof.record_sha256, "proof.record_sha256");
  if (typeof proof.same_paper !== "boolean") fail("proof-form", "proof.same_paper", "true | false", shown(proof.same_paper));
  const level = proof.subject?.level, leaf = level === "station";
  if (!leaf && level !== "region" && level !== "constituency") fail("proof-form", "proof.subject.level", "station | region | constituency", shown(level));
  keysAre(proof.subject, ["constituency", "contest", "count", "level", leaf ? "stations" : "sha256"], "proof.subject", level === "constituency" ? [] : ["region"]);
  for (const name of ["constituency", "contest"]) isText(proof.subject[name], `proof.subject.${name}`);
  if ("region" in proof.subject) isText(proof.subject.region, "proof.subject.region");
  const subject = { ...proof.subject, count: subjectCount(proof.subject.count, "proof.subject.count") };
  if (leaf) {
    isList(subject.stations, "proof.subject.stations");
    subject.stations.forEach((id, i) => isText(id, `proof.subject.stations[${i}]`));
    if (!subject.stations.length || subject.count.stations !== subject.stations.length || new Set(subject.stations).size !== subject.stations.length) {
      fail("proof-number", "proof.subject.stations", `${subject.count.stations}`, shown(subject.stations));
    }
  } else isHash(subject.sha256, "proof.subject.sha256");
  const own = Object.keys(subject.count.accounts), more = proof.more_accounts;
  if (more !== undefined) {
    isList(more, "proof.more_accounts");
    const good = more.length && more.every((name, i) => ACCOUNTS.includes(name) && !own.includes(name) && (i === 0 || more[i - 1] < name));
    if (!good) fail("proof-form", "proof.more_accounts", undefined, shown(more));
  }
  const names = [...own, ...(more ?? [])].sort();
  const levels = PARTS.slice(leaf ? 0 : PARTS.indexOf(level) + 1);
  isList(proof.path, "proof.path");
  if (proof.path.length !== levels.length) fail("proof-order", "proof.path", levels.join(", "), `${proof.path.length}`);
  let { count } = subject, digest = leaf ? leafHash(subject) : partHash(subject);
  const parts = leaf ? [] : [subject];
  const above = of => { if (of === "constituency" && !proof.same_paper) count = { ...count, votes: [] }; };
  above(level);
  levels.forEach((of, k) => {
    isList(proof.path[k], `proof.path[${k}]`);
    proof.path[k].forEach((text, i) => {
      const where = `proof.path[${k}][${i}]`;
      const other = neighbourOf(text, count.votes.length, names, where), here = { count, sha256: digest };
      ({ count, sha256: digest } = other.side === "left" ? nodeOf(other, here) : nodeOf(here, other));
      checkCount(count, where);
    });
    const part = { count, level: of, sha256: digest };
    for (const name of { region: ["constituency", "contest", "region"], constituency: ["constituency", "contest"], nation: ["contest"] }[of]) if (name in subject) part[name] = subject[name];
    if (of === "nation") part.election = proof.election;
    digest = partHash(part);
    parts.push(part);
    above(of);
  });
  const idle = (more ?? []).find(name => !(name in count.accounts));
  if (idle !== undefined) fail("proof-form", "proof.more_accounts", undefined, idle);
  if (digest !== proof.root) fail("proof-root", "proof.root", digest, proof.root);
  return { subject, count, root: digest, parts };
}

/** The bytes of the proof inside its page, without the escapes that a page needs; null where the bytes are of no such page. */
function proofInside(bytes) {
  let page;
  try { page = decode(bytes); } catch { return null; }
  const [, rest] = page.split('<script type="application/json" ' + 'id="proof">', 2);
  return rest === undefined ? null : utf8(rest.split("<\/script>", 1)[0].replaceAll("\\u003c", "<").replaceAll("\\u003e", ">"));
}

/** A proof, held against the root one trusts: given, or of the record that lies beside it. */
function checkProof(bytes, name, { root, record, recordSha256 }) {
  const proof = readPassedOn(proofInside(bytes) ?? bytes, name);
  const walked = walkProof(proof);
  let trusted = root;
  if (record) {
    if (proof.record_sha256 !== recordSha256) fail("proof-record", `${name}: record_sha256`, recordSha256, proof.record_sha256);
    if (proof.election !== record.election.id) fail("proof-record", `${name}: election`, record.election.id, proof.election);
    const of = record.roots?.find(r => r.contest === walked.subject.contest);
    if (!of) fail("proof-contest", `${name}: subject.contest`, undefined, walked.subject.contest);
    if (trusted !== undefined && trusted !== of.sha256) fail("proof-trusted", name, trusted, of.sha256);
    trusted = of.sha256;
    const sums = record.sums.find(s => s.contest === walked.subject.contest);
    for (const { level, constituency, region, count } of walked.parts) {
      // A part of stations without a region has no sum of its own in the record.
      const known = level === "nation" ? of.count : level === "constituency" ? sums.constituencies[constituency] : region === undefined ? count : sums.regions[constituency]?.[region];
      const wrong = firstDifference(known ?? null, count, `${name}: ${[level, constituency, region].filter(t => t !== undefined).join(" ")}`);
      if (wrong) fail("proof-sum", wrong.path, wrong.expected, wrong.found);
    }
  }
  if (trusted !== undefined) checkComplete(trusted, [proof.root]);
  if (trusted !== undefined && trusted !== proof.root) fail("proof-trusted", `${name}: root`, trusted, proof.root);
  return { ...walked, proof, trusted: trusted !== undefined };
}
