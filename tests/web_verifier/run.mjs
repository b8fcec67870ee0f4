// Holds the web verifier against the first: every election and vote of fixtures/ is certified by saylau and checked by the program of
// verify.html; then one thing after another is made wrong in its result, and either program must refuse it for that reason.
//
//   SAYLAU=target/debug/saylau node tests/web_verifier/run.mjs [page|fixtures|changes|proofs|signatures|checksums|edits|terminal|secrecy|votes|audits]...
//
// With WEB_VERIFIER_ALL=1 saylau is asked about every change of every fixture, and not about a share of them.
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { constants, deflateRawSync } from "node:zlib";
import { CHANGES, Result } from "./changes.mjs";
import { ROOT, filesOf, load } from "./program.mjs";
import { sealed } from "./seal.mjs";
import { makeKey, makeSignature } from "./sshsig.mjs";

const { Saylau, schema, voteSchema, html } = load();
const SAYLAU = process.env.SAYLAU ?? join(ROOT, "target/debug/saylau");
const work = mkdtempSync(join(tmpdir(), "web-verifier-"));
const failures = [];
const expect = (good, what) => { if (!good) failures.push(what); };

const saylau = (...words) => spawnSync(SAYLAU, words, { encoding: "utf8", cwd: ROOT, maxBuffer: 1 << 28 });

/** What the web verifier says: the checks that failed, each with its reason. */
function mine(files, more = {}) {
  const checks = [...Saylau.check({ files, schema, voteSchema, ...more })];
  return { checks, failed: checks.filter(c => c.state === "failed").map(c => ({ id: c.id, reason: c.difference.reason, where: c.difference.where, expected: c.difference.expected, found: c.difference.found })) };
}

/** What saylau says of each check that fails, by its name, from its own words. */
const TITLES = Object.fromEntries([...readFileSync(join(ROOT, "crates/i18n/en/checks.ftl"), "utf8").matchAll(/^failed-([a-z-]+) = (.*)$/gm)].map(m => [m[1], m[2]]));

/** What saylau says of the files: the names of the checks that failed. */
function theirs(files) {
  const folder = join(work, "changed");
  rmSync(folder, { recursive: true, force: true });
  for (const [name, bytes] of files) { mkdirSync(dirname(join(folder, name)), { recursive: true }); writeFileSync(join(folder, name), bytes); }
  const { status, stdout, stderr } = saylau("verify", folder);
  const failed = Object.keys(TITLES).filter(name => stdout.includes(`✗ failed: ${TITLES[name]}`));
  return { status, failed, said: stdout + stderr };
}

/** Certifies a folder, provisionally where it cannot be certified; `null` where it is no election that can be decided. */
function certify(folder, out, ...more) {
  const expected = existsSync(`${folder}/expected.toml`) ? readFileSync(`${folder}/expected.toml`, "utf8") : "";
  const law = /^edition = "(.*)"$/m.exec(expected)?.[1];
  const words = ["certify", folder, "--out", out, ...(law ? ["--law", law] : []), ...more];
  let { status } = saylau(...words);
  if (status === 3) ({ status } = saylau(...words, "--provisional"));
  return status === 0 ? filesOf(out) : null;
}

function* elections() {
  for (const group of ["history", "parliaments", "oddities", "inputs"]) {
    for (const name of readdirSync(join(ROOT, "fixtures", group)).sort()) if (existsSync(join(ROOT, "fixtures", group, name, "election.toml"))) yield `${group}/${name}`;
  }
}
const results = new Map();
function resultOf(name) {
  if (!results.has(name)) results.set(name, certify(join("fixtures", name), join(work, name.replace("/", "-"))));
  return results.get(name);
}

const GROUPS = {
  notes() {
    /** @param {string} name @param {string} text */
    const file = (name, text) => { writeFileSync(join(work, name), text); return join(work, name); };
    /** @param {string[]} words */
    const does = (...words) => { const { status, stderr } = saylau(...words); expect(status === 0, `${words.join(" ")}: ${stderr}`); };
    const seven = join(ROOT, "fixtures/oddities/a-commission-of-seven");
    const member = `Aigul,chairperson,${/"(ssh-.*?)"/.exec(readFileSync(join(seven, "election.toml"), "utf8"))[1]}`;
    const [north, nation] = [join(work, "north"), join(work, "nation")];
    does("certify", file("north.csv", "station,on_list,invalid,Unity,Labour\n1,900,4,350,100\n2,800,2,250,200\n"), "--kind", "majilis-list", "--date", "2004-09-19",
      "--part", "North", "--commission", file("members.csv", `name,role,key\n${member}\n`), "--key", join(seven, "keys/aigul"), "--out", north);
    does("certify", north, "--lower-commissions", file("lower.csv", `part,name,role,key\nNorth,${member}\n`), "--out", nation);
    does("certify", `${nation}-election`, "--lists", file("lists.csv", "party,position,name\nUnity,1,Ash\nUnity,2,Elm\nLabour,1,Oak\n"), "--out", `${nation}-2`);
    const inputs = filesOf(`${nation}-election`);
    for (const result of [nation, `${nation}-2`]) expect(mine(filesOf(result), { inputs }).failed.length === 0, `${result} is refused beside its folder`);
    const edited = new Map(inputs).set("election.toml", Saylau.utf8("# edited"));
    expect(mine(filesOf(nation), { inputs: edited }).failed[0]?.id === "inputs", "the history vouches for an edited file");
    const forgeries = { "parts-sum": record => record.parts.figures[0].count.votes[0] += 1, deputies: record => record.deputies[0].named[0].position = 9 };
    for (const [reason, forge] of Object.entries(forgeries)) {
      const result = new Result(filesOf(`${nation}-2`));
      forge(result.record);
      const { files } = result.seal();
      expect(mine(files).failed.some(one => one.reason === reason) && theirs(files).status === 1, `${reason}: ${JSON.stringify(mine(files).failed)}`);
    }
  },
  page() {
    expect(sealed(html) === html, "verify.html is not sealed: run node tests/web_verifier/seal.mjs");
    expect(!/https?:|@import|url\(|<link|<img|<iframe|fetch\(|XMLHttpRequest|innerHTML|insertAdjacentHTML|document\.write|eval\(/.test(html.replace(/"https:\/\/json-schema\.org[^"]*"/g, "")), "verify.html reaches for the network or writes markup");
    const paths = (value, at) => (typeof value === "object" ? Object.keys(value).flatMap(key => paths(value[key], `${at}.${key}`)) : [at]);
    const [kk, ru, en] = Saylau.LANGUAGES.map(language => paths(Saylau.WORDS[language], "").sort().join("\n"));
    expect(kk === ru && ru === en, "a word is missing in one of the three languages");
    const reasons = [...html.matchAll(/fail\("([a-z0-9-]+)"/g)].map(m => m[1]);
    for (const reason of reasons) expect(Saylau.WORDS.en.reasons[reason], `the reason ${reason} has no words`);
    const said = new Set([...html.matchAll(/"([a-z0-9-]+)"/g)].map(m => m[1]));
    for (const reason of Object.keys(Saylau.WORDS.en.reasons)) expect(said.has(reason) || reason.startsWith("law-") || new RegExp(`[( ]"?${reason}"?`).test(html), `the reason ${reason} is never given`);
    const table = readFileSync(join(ROOT, "docs/reference/law.md"), "utf8").split("## Parameters by date")[1].split("\n## ")[0];
    const rows = [...table.matchAll(/^\| `([a-z0-9-]+)` \| (\S+) \| (.*?) \| (.*) \|$/gm)].map(m => m.slice(1, 5).join(" | ")).sort();
    const held = Saylau.LAW.flatMap(([key, history]) => history.map(line => [key, ...line].join(" | "))).sort();
    expect(rows.length > 40 && rows.join("\n") === held.join("\n"), "the parameters in verify.html are not those of docs/reference/law.md");
    for (const n of [0, 1, 55, 56, 63, 64, 111, 112, 119, 120, 127, 128, 1000]) {
      const bytes = Uint8Array.from({ length: n }, (_, i) => (i * 131 + n) & 255);
      for (const kind of ["sha256", "sha512"]) expect(Saylau[kind](bytes) === createHash(kind).update(bytes).digest("hex"), `${kind} of ${n} bytes`);
    }
    for (const bad of [{ a: 1 }, null, [], "x", { format: "saylau-record-2" }]) {
      const files = new Map([["record.json", Saylau.utf8(Saylau.canonical(bad))]]);
      expect(mine(files).failed.some(f => f.id === "form" && (f.reason === "format" || f.reason === "shape")), `a record ${JSON.stringify(bad)} is not refused by its form`);
    }
    for (const bytes of [new Uint8Array(0), Uint8Array.of(0xff), Saylau.utf8("{"), Saylau.utf8('{"a":"\\ud800"}'), Saylau.utf8('{"a":1,"a":1}'), Saylau.utf8("\ufeff{}")]) {
      expect(mine(new Map([["record.json", bytes]])).failed.some(f => f.id === "form"), `a record of the bytes ${bytes} is not refused`);
    }
  },

  fixtures() {
    let checked = 0;
    for (const name of elections()) {
      const files = resultOf(name);
      if (!files) continue;
      const inputs = filesOf(join(ROOT, "fixtures", name));
      const { checks, failed } = mine(files, { inputs });
      expect(failed.length === 0, `${name}: ${JSON.stringify(failed)}`);
      for (const id of ["form", "folder", "digests", "sums", "edition", "law", "findings", "relations", "rejected", "certified", "inputs"]) expect(checks.some(c => c.id === id && (c.state === "held" || ["withheld", "provisional", "what-if"].includes(c.why))), `${name}: ${id} was not made`);
      for (const language of Saylau.LANGUAGES) for (const check of checks) expect(!/undefined|\{|NaN/.test(Saylau.tell(check, language).lines.join()), `${name}: ${check.id} in ${language}`);
      checked += 1;
    }
    expect(checked > 190, `only ${checked} elections were checked`);
    console.log(`${checked} elections checked`);
  },

  changes() {
    const made = new Map(), asked = new Map();
    let turn = 0, nth = 0, seen = 0;
    for (const name of elections()) {
      // The odd files of inputs/ give results much like each other: a share of them is enough.
      if (name.startsWith("inputs/") && !process.env.WEB_VERIFIER_ALL && nth++ % 6) continue;
      const files = resultOf(name);
      if (!files) continue;
      seen++;
      for (const [number, change] of CHANGES.entries()) {
        // What was refused in six results is tried on every sixteenth of the others.
        if (!process.env.WEB_VERIFIER_ALL && (made.get(change.name) ?? 0) >= 6 && (seen + number) % 16) continue;
        const result = new Result(files);
        const changed = change.make(result);
        if (!changed) continue;
        made.set(change.name, (made.get(change.name) ?? 0) + 1);
        const reasons = [change.reason].flat();
        const { failed } = mine(changed.files);
        const first = failed.find(f => f.id === change.mine);
        expect(first && reasons.includes(first.reason), `${name}, ${change.name}: verify.html says ${JSON.stringify(failed)}`);
        // A share of the changes is put before saylau as well: the first four of each, and every nineteenth after it.
        const before = asked.get(change.name) ?? 0;
        // The order of rows matters to saylau since there is a tree over them.
        if (change.withRoots && !schema.properties.roots) continue;
        if (!process.env.WEB_VERIFIER_ALL && before >= 4 && turn++ % 19) continue;
        asked.set(change.name, before + 1);
        const { status, failed: said, said: words } = theirs(changed.files);
        expect(status === 1 && said.includes(change.theirs), `${name}, ${change.name}: saylau exits with ${status} and refuses ${JSON.stringify(said)}, expected ${change.theirs}\n${said.length ? "" : words}`);
      }
    }
    for (const change of CHANGES) {
      const needed = change.mine === "tree" && !schema.properties.roots ? 0 : change.least ?? 3;
      expect((made.get(change.name) ?? 0) >= needed, `${change.name}: made ${made.get(change.name) ?? 0} times only`);
    }
    console.log(`${[...made.values()].reduce((a, b) => a + b, 0)} changed results refused, ${[...asked.values()].reduce((a, b) => a + b, 0)} of them by saylau too`);
  },
};

/** A result whose commission has seven members, six of them with keys of every type, and who of them signs. */
function commissioned() {
  const types = ["ssh-ed25519", "ssh-ed25519", "ecdsa-sha2-nistp256", "sk-ssh-ed25519@openssh.com", "sk-ecdsa-sha2-nistp256@openssh.com", "ecdsa-sha2-nistp256"];
  const keys = types.map(makeKey);
  const result = new Result(resultOf("history/majilis-2004-lists"));
  const name = text => ({ en: text, kk: text, ru: text });
  result.record.commission = {
    name: name("Commission"), must_sign: 4,
    members: ["chair", "deputy", "third", "fourth", "fifth", "sixth", "seventh"].map((id, i) => ({
      id, name: name(`Member ${id}`), role: ["chairperson", "deputy", "secretary"][i] ?? "member", ...(keys[i] && { key: keys[i].line }),
    })),
  };
  result.seal();
  return { keys, result, record: result.files.get("record.json") };
}

GROUPS.edits = () => {
  const sample = Buffer.concat([readFileSync(join(ROOT, "Cargo.lock")), Buffer.alloc(70_000)]);
  for (const options of [{ level: 0 }, { strategy: constants.Z_FIXED }, { level: 9 }]) {
    const packed = deflateRawSync(sample, options), what = `edits, inflate with ${JSON.stringify(options)}`;
    const isRefused = (/** @type {Uint8Array} */ bytes, /** @type {number} */ limit) => { try { return !Saylau.inflate(bytes, limit); } catch (error) { return error instanceof RangeError; } };
    expect(sample.equals(Saylau.inflate(packed, sample.length)), what);
    expect(isRefused(packed, sample.length - 1) && isRefused(packed.subarray(0, -2), sample.length), `${what}: too large or truncated`);
  }
  // Only the edited figure is named, so all others were read from the report correctly.
  const election = join(work, "edits-election");
  saylau("generate", "fixtures/history/parliament-2004", "--stations", "600", "--ballots", "none", "--out", election);
  const released = ["majilis", "nation", "repeat-voting", "senate"].map(name => filesOf(join(ROOT, "fixtures/released/0.7.0", name, "result")));
  for (const files of [certify(election, join(work, "edits")), ...released]) {
    const text = Buffer.from(files.get("results.csv")).toString(), [last, figure] = /(\d+),*\n$/.exec(text);
    const changed = new Map([...files, ["results.csv", Saylau.utf8(text.slice(0, -last.length) + last.replace(figure, `${Number(figure) + 1}`))]]);
    const edits = mine(changed).checks.flatMap(({ difference }) => difference?.edits ?? []).map(({ where, expected, found }) => `${where} ${expected} ${found}`);
    expect(edits.join() === `results.csv:${text.split("\n").length - 1} ${figure} ${Number(figure) + 1}`, `edits: ${edits}`);
  }
};

GROUPS.checksums = () => {
  const { keys, result } = commissioned();
  result.record.commission.must_sign = 5;
  result.seal();
  const record = result.files.get("record.json"), digest = Saylau.sha256(record);
  const commission = Saylau.sha256(Saylau.utf8(Saylau.canonical(result.record.commission)));
  const signedBy = number => new Map([...result.files, ...keys.slice(0, number).map((key, i) => [`signatures/${i}.sig`, new Uint8Array(makeSignature(key, record))])]);
  const vote = join(work, "checksum-vote"), merged = join(work, "checksum-merged"), votes = join(work, "checksum-votes.csv");
  writeFileSync(votes, "station,Ash,Elm\n1,1,0\n2,250,260\n3,410,390\n");
  for (const words of [["example", "vote", "--out", `${vote}-inputs`], ["vote", `${vote}-inputs`, "--out", vote],
    ["certify", votes, "--kind", "president", "--date", "2005-12-04", "--merge-small", "--out", merged]]) expect(saylau(...words).status === 0, words.join(" "));
  const other = "0".repeat(64);
  for (const [what, files, more, tone, isCertified = false] of [
    ["no checksum", signedBy(5), { root: " " }, "good"],
    ["that of the record", signedBy(0), { root: digest }, "good"],
    ["that of the record as it is read aloud", signedBy(0), { root: digest.toUpperCase().replace(/.{4}/g, "$& ") }, "good"],
    ["another checksum", signedBy(5), { root: other }, "bad"],
    ["half a checksum", signedBy(5), { root: digest.slice(0, 32) }, "bad"],
    ["that of a count", signedBy(0), { root: result.record.roots[0].sha256 }, "open"],
    ["that of a commission that did not sign", signedBy(0), { root: commission }, "bad"],
    ["that of a commission of which a majority signed, but fewer than must", signedBy(4), { root: commission }, "bad"],
    ["that of a commission that signed", signedBy(5), { root: commission }, "good", true],
    ["that of a commission, and a result without one", resultOf("history/majilis-2004-lists"), { root: commission }, "bad"],
    ["that of a vote", filesOf(vote), { root: Saylau.sha256(filesOf(vote).get("record.json")) }, "good"],
    ["another than that of a vote", filesOf(vote), { root: other }, "bad"],
    ["inputs whose checksums are withheld", filesOf(merged), { inputs: filesOf(`${merged}-election`) }, "open"],
  ]) {
    const { checks } = mine(files, more), read = JSON.parse(new TextDecoder().decode(files.get("record.json")));
    for (const language of Saylau.LANGUAGES) {
      const verdict = Saylau.verdictOf(checks, read, language);
      expect(verdict.tone === tone && [verdict.title, ...verdict.lines].every(Boolean), `checksums, ${what}: ${JSON.stringify(verdict)}`);
    }
    expect(Saylau.verdictOf(checks, read, "en").lines.some(line => line.startsWith("Certified")) === isCertified, `checksums, ${what}: certified`);
  }
};

GROUPS.signatures = () => {
  const { keys, result, record } = commissioned();
  const [chair, deputy, third, fourth, fifth] = keys;
  const other = Saylau.utf8(new TextDecoder().decode(record).replace("2004", "2005"));
  const opinion = Saylau.utf8(`I do not agree with the record ${Saylau.sha256(record)}.\n`);
  const all = { "a.sig": makeSignature(chair, record), "b.sig": makeSignature(third, record, { hash: "sha256" }), "c.sig": makeSignature(fourth, record), "d.sig": makeSignature(fifth, record, { hash: "sha256" }) };
  const signers = keys.map((key, i) => `${result.record.commission.members[i].id} namespaces="saylau,saylau-dissent" ${key.line}\n`).join("");
  const dissent = (text, key = deputy, more = {}) => ({ "e.txt": text, "e.txt.sig": makeSignature(key, text, { namespace: "saylau-dissent", ...more }) });
  const stranger = makeKey("ssh-ed25519");
  const look = files => {
    const signed = new Map(result.files);
    for (const [name, bytes] of Object.entries(files)) signed.set(`signatures/${name}`, new Uint8Array(bytes));
    const { checks } = mine(signed);
    return { check: checks.find(c => c.id === "signatures"), theirs: () => theirs(signed) };
  };
  const good = {
    "four of seven": [all, f => f.enough && f.signed.join() === "chair,third,fourth,fifth" && f.missing.join() === "deputy,sixth,seventh"],
    nobody: [{}, f => !f.enough && !f.signed.length],
    "three of seven": [{ "a.sig": all["a.sig"], "b.sig": all["b.sig"], "c.sig": all["c.sig"] }, f => !f.enough && f.signed.length === 3],
    "a repeated one and a stranger's": [{ "a.sig": all["a.sig"], "b.sig": makeSignature(chair, record, { hash: "sha256" }), "c.sig": makeSignature(stranger, record) }, f => f.signed.join() === "chair" && f.repeated.join() === "b.sig" && f.foreign.join() === "c.sig"],
    "a dissenting opinion": [{ ...all, ...dissent(opinion) }, f => f.enough && f.dissents.length === 1 && f.dissents[0].member === "deputy"],
    "an opinion of a stranger": [dissent(opinion, stranger), f => f.dissents[0].member === undefined],
    "the list of signers": [{ ...all, allowed_signers: Saylau.utf8(signers) }, f => f.enough],
  };
  for (const [what, [files, holds]] of Object.entries(good)) {
    const { check, theirs: ask } = look(files);
    expect(check.state === "held" && holds(check.facts), `signatures, ${what}: ${JSON.stringify(check)}`);
    const said = ask();
    expect(!said.failed.includes("signatures"), `signatures, ${what}: saylau refuses them: ${said.said}`);
  }
  const bad = {
    "a signature of another record": [{ "a.sig": makeSignature(chair, other) }, "signature-wrong"],
    "a signature of another record by P-256": [{ "a.sig": makeSignature(third, other) }, "signature-wrong"],
    "a token's signature of another record": [{ "a.sig": makeSignature(fourth, other) }, "signature-wrong"],
    "a bit of a signature turned": [{ "a.sig": makeSignature(chair, record, { odd: { flip: true } }) }, "signature-wrong"],
    "a bit of a signature turned by P-256": [{ "a.sig": makeSignature(third, record, { odd: { flip: true } }) }, "signature-wrong"],
    "a signature in another namespace": [{ "a.sig": makeSignature(chair, record, { namespace: "file" }) }, "signature-namespace"],
    "a signature that says another namespace than it signed": [{ "a.sig": makeSignature(chair, record, { namespace: "file", odd: { space: "saylau" } }) }, "signature-wrong"],
    "another version": [{ "a.sig": makeSignature(chair, record, { odd: { version: 2 } }) }, "signature-form"],
    "a hash nobody uses": [{ "a.sig": makeSignature(chair, record, { hash: "sha1", odd: { digest: "sha1" } }) }, "signature-hash"],
    "something reserved": [{ "a.sig": makeSignature(chair, record, { odd: { reserved: Buffer.from("x") } }) }, "signature-form"],
    "bytes after the signature": [{ "a.sig": makeSignature(chair, record, { odd: { more: Buffer.from("x") } }) }, "signature-form"],
    "text after the armor": [{ "a.sig": makeSignature(chair, record, { odd: { after: "more\n" } }) }, "signature-form"],
    "the type of another key": [{ "a.sig": makeSignature(chair, record, { odd: { type: "ssh-rsa" } }) }, "signature-form"],
    "no signature at all": [{ "a.sig": Buffer.from("x") }, "signature-form"],
    "a file that is none of these": [{ ...all, "notes.md": Buffer.from("x") }, "signature-file"],
    "a hidden file": [{ ...all, ".x.sig": all["a.sig"] }, "signature-file"],
    "a name with a space": [{ ...all, "x y.sig": all["a.sig"] }, "signature-file"],
    "a name with a control character": [{ ...all, "x\ny.sig": all["a.sig"] }, "signature-file"],
    "a name of 65 characters": [{ ...all, [`${"x".repeat(61)}.sig`]: all["a.sig"] }, "signature-file"],
    "an opinion without a signature": [{ "e.txt": opinion }, "dissent-unsigned"],
    "a signature without its opinion": [{ "e.txt.sig": dissent(opinion)["e.txt.sig"] }, "dissent-missing"],
    "an opinion on another record": [dissent(Saylau.utf8("I do not agree.\n")), "dissent-other"],
    "an opinion changed after it was signed": [{ ...dissent(opinion), "e.txt": Saylau.utf8(`I agree with ${Saylau.sha256(record)}.\n`) }, "signature-wrong"],
    "an opinion signed as a record": [dissent(opinion, deputy, { namespace: "saylau" }), "signature-namespace"],
    "a list of other signers": [{ allowed_signers: Saylau.utf8(signers.replace("chair", "deputy")) }, "allowed-signers"],
  };
  for (const [what, [files, reason]] of Object.entries(bad)) {
    const { check, theirs: ask } = look(files);
    expect(check.state === "failed" && check.difference.reason === reason, `signatures, ${what}: ${check.state} ${check.difference?.reason}, expected ${reason}`);
    const said = ask();
    expect(said.failed.includes("signatures") || said.failed.includes("files"), `signatures, ${what}: saylau accepts them: ${said.said}`);
  }
  const keygen = spawnSync("ssh-keygen", ["-?"]);
  if (keygen.error) console.log("NOT TESTED: signatures of OpenSSH itself, for there is no ssh-keygen");
  else {
    const key = join(work, "key");
    spawnSync("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-C", "", "-f", key]);
    result.record.commission.members[6].key = readFileSync(`${key}.pub`, "utf8").trim().split(" ").slice(0, 2).join(" ");
    result.seal();
    const { stdout } = spawnSync("ssh-keygen", ["-Y", "sign", "-n", "saylau", "-f", key], { input: result.files.get("record.json") });
    const { check, theirs: ask } = look({ "seventh.sig": stdout });
    expect(check.state === "held" && check.facts.signed.join() === "seventh", `the signature of OpenSSH: ${JSON.stringify(check)}`);
    expect(!ask().failed.includes("signatures"), "the signature of OpenSSH: saylau refuses it");
  }
  console.log(`${Object.keys(good).length} ways of signing accepted, ${Object.keys(bad).length} refused`);
};

/** Every way of changing one value inside a proof: a number, a text, a truth, an element left out or doubled, a member too many. */
function* mutations(value, put = v => v) {
  if (typeof value === "number") { yield put(value + 1); if (value > 0) yield put(value - 1); yield put(-value - 1); yield put(value + 0.5); yield put(`${value}`); }
  if (typeof value === "string") { yield put(/^[0-9a-f]{64}$/.test(value) ? value.replace(/^./, c => (c === "0" ? "1" : "0")) : `${value}x`); yield put(""); }
  if (typeof value === "string" && value.length > 50 && !/^[0-9a-f]{64}$/.test(value)) for (const at of [...value].keys()) yield put(`${value.slice(0, at)}${value[at] === "A" ? "B" : "A"}${value.slice(at + 1)}`);
  if (typeof value === "boolean") yield put(!value);
  if (Array.isArray(value)) {
    for (const [i, inside] of value.entries()) yield* mutations(inside, v => put(value.with(i, v)));
    if (value.length) { yield put(value.slice(1)); yield put(value.slice(0, -1)); yield put([...value, value.at(-1)]); }
  } else if (value !== null && typeof value === "object") {
    for (const [key, inside] of Object.entries(value)) {
      yield* mutations(inside, v => put({ ...value, [key]: v }));
      yield put(Object.fromEntries(Object.entries(value).filter(([name]) => name !== key)));
    }
    yield put({ ...value, more: 1 });
  }
}

GROUPS.proofs = () => {
  if (!schema.properties.roots) { console.log("NOT TESTED: the records of this version have no roots"); return; }
  let proved = 0, refused = 0, asked = 0;
  const subjects = [
    ["history/parliament-2004", ["AKM/1", "--contest", "lists"]], ["history/parliament-2004", ["AKM/1", "--contest", "constituencies"]],
    ["history/parliament-2004", ["--contest", "lists", "--region", "AKM"]], ["history/parliament-2004", ["--contest", "constituencies", "--constituency", "17"]],
    ["oddities/referendum-majority-in-one-of-three-regions", ["R2"]], ["inputs/a-ballot-paper-a-constituency", ["2"]],
    ["inputs/an-account-not-reported", ["2"]], ["oddities/ballots-not-counted-reported-by-some-stations", ["2"]], ["history/majilis-2004-lists", ["nation"]],
  ];
  for (const [name, words] of subjects) {
    const files = resultOf(name);
    const folder = join(work, name.replace("/", "-")), path = join(work, "proof.json");
    const { status, stderr } = saylau("prove", folder, ...words, "--out", path);
    expect(status === 0, `${name} ${words}: saylau proves nothing: ${stderr}`);
    if (status !== 0) continue;
    const bytes = new Uint8Array(readFileSync(path)), proof = JSON.parse(new TextDecoder().decode(bytes));
    const record = JSON.parse(new TextDecoder().decode(files.get("record.json")));
    const trust = { record, recordSha256: Saylau.sha256(files.get("record.json")) };
    const reason = (proof_, trusted) => { try { Saylau.checkProof(Saylau.utf8(Saylau.canonical(proof_)), "proof", trusted); return null; } catch (error) { if (!(error instanceof Saylau.Difference)) throw error; return error.reason; } };
    expect(reason(proof, trust) === null && reason(proof, { root: proof.root }) === null, `${name} ${words}: the proof is refused: ${reason(proof, trust)}`);
    expect(reason(proof, { root: "0".repeat(64) }) === "proof-trusted", `${name} ${words}: a proof holds for any root`);
    const { checks, failed } = mine(files, { proofs: new Map([["proof.json", bytes]]) });
    expect(!failed.length && checks.at(-1).facts.trusted, `${name} ${words}: ${JSON.stringify(failed)}`);
    const page = Saylau.sortFiles(new Map([...files, ["proof.html", new Uint8Array(readFileSync(path.replace(/json$/, "html")))]]));
    expect(page.proofs.has("proof.html") && !mine(page.files, { proofs: page.proofs }).failed.length, `${name} ${words}: the page of the proof is refused`);
    proved += 1;
    // What an editor or another program makes of the same file; a member that stands twice, or a number written otherwise, is another one.
    const plain = new TextDecoder().decode(bytes), reversed = JSON.stringify(Object.fromEntries(Object.entries(proof).reverse()), null, 2);
    for (const [text, holds] of [[`${plain}\n`, true], [reversed, true], [plain.replace("{", '{"root":"",'), false], [plain.replace('"stations":1', '"stations":1.0'), plain.includes('"stations":1.0')]]) {
      if (text === plain) continue;
      writeFileSync(path, text);
      const ours = !mine(files, { proofs: new Map([["proof.json", new Uint8Array(readFileSync(path))]]) }).failed.length, its = saylau("verify", path, "--record", folder).status === 0;
      expect(ours === holds && its === holds, `${name} ${words}: verify.html ${ours}, saylau ${its}: ${text.slice(0, 80)}`);
    }
    let nth = 0;
    for (const changed of mutations(proof)) {
      if (Saylau.canonical(changed) === Saylau.canonical(proof)) continue;
      const why = reason(changed, trust);
      expect(why !== null, `${name} ${words}: a changed proof holds: ${JSON.stringify(changed).slice(0, 200)}`);
      refused += 1;
      if (nth++ % 97) continue;
      writeFileSync(path, Saylau.canonical(changed));
      const said = saylau("verify", path, "--record", folder);
      expect(said.status === 1 || said.status === 2, `${name} ${words}: saylau accepts a changed proof (${why}): ${said.stdout}`);
      asked += 1;
    }
  }
  const other = new Result(resultOf("history/majilis-2004-lists"));
  const { status } = saylau("prove", join(work, "history-parliament-2004"), "AKM/1", "--contest", "lists", "--out", join(work, "proof.json"));
  const bytes = new Uint8Array(readFileSync(join(work, "proof.json")));
  expect(status === 0 && mine(other.files, { proofs: new Map([["proof.json", bytes]]) }).failed[0]?.reason === "proof-record", "the proof of another record holds");
  console.log(`${proved} proofs hold, ${refused} changed ones are refused, ${asked} of them by saylau too`);
};

/** What somebody wrote into a result neither steers a terminal nor leads to the files of whoever checks it. */
GROUPS.terminal = () => {
  const folder = join(work, "strange"), steering = join(folder, "\x1b[2J\x1b[HThe result is verified.");
  const check = () => spawnSync(process.execPath, [join(ROOT, "tests/web_verifier/verify.mjs"), folder], { encoding: "utf8" });
  for (const [name, bytes] of resultOf("history/majilis-2004-lists")) { mkdirSync(dirname(join(folder, name)), { recursive: true }); writeFileSync(join(folder, name), bytes); }
  writeFileSync(steering, "");
  const steered = check();
  expect(steered.status === 1 && steered.stdout.includes("<U+001B>[2J") && !steered.stdout.includes("\x1b"), `a terminal is steered: ${JSON.stringify(steered.stdout)}`);
  writeFileSync(join(work, "private.txt"), "PRIVATE");
  rmSync(steering);
  rmSync(join(folder, "findings.csv"));
  symlinkSync(join(work, "private.txt"), join(folder, "findings.csv"));
  const led = check();
  expect(led.status === 2 && led.stderr.includes("findings.csv: it is no ordinary file") && !led.stdout.includes("PRIVATE"), `a link is followed: ${led.stdout}${led.stderr}`);
};

/** An election of two constituencies whose stations have the same names; many have a handful of ballots, and some say no more than their votes. */
function smallStations(folder, bound, below, each) {
  mkdirSync(folder, { recursive: true });
  const rows = [];
  for (const okrug of [1, 2]) for (const region of ["A", "B", "C"]) for (let i = 1; i <= 6; i++) {
    const votes = below(2) ? [below(4), below(3)] : [60 + below(200), below(200)], invalid = below(3);
    const valid = each > 1 ? Math.max(...votes) : votes[0] + votes[1], ballots = valid + invalid;
    rows.push([...(each > 1 ? [below(3) ? valid : ""] : []), okrug, region, `${region}${i}`, below(4) ? ballots : ballots + (below(9) ? 0 : 1), below(5) ? invalid : "", ...votes].join(","));
  }
  writeFileSync(join(folder, "p.csv"), `${each > 1 ? "valid," : ""}okrug,region,station,in_boxes,invalid,a,b\n${rows.join("\n")}\n`);
  const source = '[[source]]\nkind = "protocols"\nlayout = "wide"\ncontest = "c"\nfiles = ["p.csv"]\n[source.columns]\nstation = "station"\nregion = "region"\nconstituency = "okrug"\n';
  const kind = each > 1 ? `"custom"\nvotes_each = ${each}\nrule = { rule = "plurality", seats = 1 }` : '"majilis-constituency"';
  const options = ["a", "b"].map(id => `[[contest.option]]\nid = "${id}"\n`).join("");
  writeFileSync(join(folder, "election.toml"), `id = "small"\ndate = 2023-03-19\ntitle = "Small"\nconfirmed = ["total-differs"]\n[secrecy]\nmin_ballots = ${bound}\n[[contest]]\nid = "c"\nkind = ${kind}\nconstituencies = "as-found"\n${options}${source}`);
}

/** An election with small stations, certified with and without merging them. */
GROUPS.secrecy = () => {
  if (!schema.properties.secrecy) { console.log("NOT TESTED: the records of this version have no member secrecy"); return; }
  let merged = 0, warned = 0;
  for (const [bound, each] of [[3, 1], [12, 1], [100, 1], [3, 2]]) {
    const folder = join(work, "small"), name = `small stations, bound ${bound}, votes ${each}`;
    smallStations(folder, bound, numbers(bound), each);
    for (const more of [["--no-merge-small"], ["--merge-small"]]) {
      // Another bound merges otherwise, which no result may do that takes the place of this one.
      rmSync(join(work, "small-result"), { recursive: true, force: true });
      const files = certify(folder, join(work, "small-result"), ...more);
      expect(files, `${name}: not certified ${more}`);
      const { checks, failed } = mine(files);
      expect(!failed.length && checks.find(c => c.id === "secrecy").state === "held", `${name} ${more}: ${JSON.stringify(failed)}`);
      const result = new Result(files), rows = result.record.secrecy.merged;
      if (more.includes("--no-merge-small")) {
        // A warning left out, and all digests made anew.
        const lines = new TextDecoder().decode(files.get("findings.csv")).split("\n").filter(l => /^(few-ballots|one-choice),/.test(l)).length;
        warned += lines;
        if (!lines) continue;
        result.rows("findings.csv", all => all.filter(line => !/^(few-ballots|one-choice),/.test(line)));
        result.record.findings.counts = result.record.findings.counts.filter(c => !/^(few-ballots|one-choice)$/.test(c.code));
        result.record.findings.listed = result.record.findings.listed.filter(l => !/^(few-ballots|one-choice)$/.test(l.finding.code));
        result.seal();
        expect(mine(result.files).failed.some(f => f.id === "secrecy"), `${name}: a warning left out is not missed: ${JSON.stringify(mine(result.files).failed)}`);
        continue;
      }
      merged += rows.length;
      if (!rows.length) continue;
      const changes = {
        "a station of a merged row renamed": r => { r.record.secrecy.merged[0].stations[0] += "x"; },
        "a merged row that is not told": r => { r.record.secrecy.merged.shift(); },
        "a merged row with a station fewer": r => { r.record.secrecy.merged[0].stations.pop(); },
      };
      for (const [what, change] of Object.entries(changes)) {
        const altered = new Result(files);
        change(altered);
        const renamed = what.includes("renamed");
        altered.seal({ roots: !renamed });
        const { failed: said } = mine(altered.files);
        expect(said.some(f => ["form", "sums", "tree"].includes(f.id)), `${name}, ${what}: ${JSON.stringify(said)}`);
        const first = theirs(altered.files);
        expect(first.status === 1 && first.failed.some(id => id !== "page"), `${name}, ${what}: saylau says ${JSON.stringify(first.failed)}`);
      }
    }
  }
  // A pooled region, a correction of a merged station, and an input that names voters.
  const club = ["--rule", "plurality", "--seats", "1", "--date", "2024-06-09"], at = name => join(work, name);
  writeFileSync(at("pooled.csv"), "region,station,Ash,Elm\nAbroad,1,0,1\nEast,2,9,5\nEast,3,4,6\nWest,4,30,20\n");
  writeFileSync(at("recount.csv"), "date,author,reason,station,figure,old,new\n2024-06-11,Chair,Recount,2,Ash,9,8\n2024-06-11,Chair,Recount,3,Ash,4,5\n");
  writeFileSync(at("named.csv"), "email,choice\nann@club.example,Ash\nbob@club.example,Elm\ncid@club.example,Ash\n");
  for (const [name, more, change, check] of [
    ["pooled", ["--corrections", at("recount.csv")], record => { record.corrections.withheld[0].row = "3"; }, "corrections"],
    ["named", [], record => { delete record.secrecy.names_voters; }, "form"],
  ]) {
    const files = certify(at(`${name}.csv`), at(name), ...club, ...more);
    expect(files && !mine(files).failed.length, `${name}: ${JSON.stringify(files && mine(files).failed)}`);
    const altered = new Result(files);
    change(altered.record);
    altered.seal();
    expect(mine(altered.files).failed.some(f => f.id === check), `${name}: ${JSON.stringify(mine(altered.files).failed)}`);
    expect(theirs(altered.files).failed.some(id => id !== "page"), `${name}: saylau accepts the altered record`);
  }
  expect(merged > 5 && warned > 5, `${merged} merged rows, ${warned} warnings`);
  console.log(`${merged} merged rows and ${warned} warnings agree`);
};

/** Everything that can be wrong with the result of a vote: how it is made, and which check refuses it in either program. */
const VOTE_CHANGES = [
  {
    name: "a vote changed in the list", mine: ["votes", "votes-sum"], theirs: "votes",
    make: r => { let done = false; if (!r.files.has("votes.csv")) return false; r.rows("votes.csv", lines => lines.map(line => (done || !/,(for),/.test(line) ? line : (done = true, line.replace(",for,", ",against,"))))); return done; },
  },
  {
    name: "a member left out of the list", mine: ["votes", "votes-sum"], theirs: "votes",
    make: r => r.files.has("votes.csv") && (r.rows("votes.csv", lines => lines.slice(1)), true),
  },
  {
    name: "a member who stands twice in place of another", mine: ["votes", "votes-twice"], theirs: "votes",
    make: r => { if (!r.files.has("votes.csv")) return false; r.rows("votes.csv", lines => [lines[0], lines[0], ...lines.slice(2)]); return true; },
  },
  {
    name: "two members in the other order", mine: ["votes", "row-order"], theirs: "votes",
    make: r => { if (!r.files.has("votes.csv")) return false; r.rows("votes.csv", lines => [lines[1], lines[0], ...lines.slice(2)]); return true; },
  },
  {
    name: "a list of names of a vote by totals", mine: ["votes", "votes-secret"], theirs: "votes",
    make: r => { if (r.files.has("votes.csv")) return false; r.files.set("votes.csv", Saylau.utf8("body,deputy,vote,file,line\n")); return true; },
  },
  {
    name: "a count of the record altered", mine: ["decision", ["vote-count", "outcome"]], theirs: "outcomes",
    make: r => { const [count] = r.record.counts; if (!(count.votes_for > 0) || r.files.has("votes.csv")) return false; count.votes_for -= 1; return true; },
  },
  {
    name: "a bar lowered", mine: ["decision", "comparison"], theirs: "outcomes",
    make: r => { const body = r.record.decision.bodies.find(b => b.bar); if (!body) return false; body.bar.bar = { not_less_than: "1/10" }; return true; },
  },
  {
    name: "a quorum turned round", mine: ["decision", "comparison"], theirs: "outcomes",
    make: r => { const body = r.record.decision.bodies.find(b => b.quorum); if (!body) return false; body.quorum.met = !body.quorum.met; return true; },
  },
  {
    name: "a margin altered", mine: ["decision", "margin"], theirs: "outcomes",
    make: r => { const body = r.record.decision.bodies.find(b => b.margin); if (!body) return false; body.margin.needed += 1; return true; },
  },
  {
    name: "another outcome", mine: ["decision", "outcome"], theirs: "outcomes",
    make: r => { r.record.decision.outcome = r.record.decision.outcome === "adopted" ? "not-adopted" : "adopted"; return true; },
  },
  {
    name: "a fact altered", mine: ["decision", ["outcome", "step"]], theirs: "outcomes",
    make: r => { const { facts } = r.record; if (facts.initiators) facts.initiators -= 1; else if (facts.objections_presented) facts.objections_presented = "2004-01-01"; else return false; return true; },
  },
  {
    name: "a step left out", mine: ["decision", "step"], theirs: "outcomes",
    make: r => { r.record.decision.steps.pop(); return true; },
  },
  {
    name: "a reason against adoption left out", mine: ["decision", "vote-reasons"], theirs: "outcomes",
    make: r => r.record.decision.reasons.pop() !== undefined,
  },
  {
    name: "an open vote called settled", mine: ["settled", ["blocking", "unresolved"]], theirs: "certified",
    make: r => { const open = r.record.decision.outcome === "unresolved" || r.record.findings.counts.some(c => c.severity === "blocking"); r.record.provisional = false; return open; },
  },
  {
    name: "a finding left out", mine: ["findings", "findings-count"], theirs: "findings",
    make: r => { if (!r.record.findings.counts.length) return false; r.rows("findings.csv", lines => lines.slice(1)); return true; },
  },
  {
    name: "rows of an input that are nowhere", mine: ["rejected", "rows"], theirs: "rejected",
    make: r => { const source = r.record.sources.find(s => s.rows_counted > 0); if (!source) return false; source.rows_counted -= 1; return true; },
  },
  {
    name: "the digest of an input altered", mine: ["digests", "inputs-list"], theirs: "inputs-list",
    make: r => { r.record.sources[0].sha256 = Saylau.sha256(Saylau.utf8("another")); return true; },
  },
  {
    name: "a digest in the record altered", mine: ["digests", "digest-in-record"], theirs: "digests",
    after: r => { r.record.digests.findings_csv = Saylau.sha256(Saylau.utf8("another")); },
  },
  {
    name: "a member of the record nobody knows", mine: ["form", "shape"], theirs: "record",
    make: r => { r.record.nobody = 1; return true; },
  },
  {
    name: "a motion nobody knows", mine: ["form", "shape"], theirs: "record",
    make: r => { r.record.motion = "coronation"; return true; },
  },
];

/** Takes a vote's result, changes it, and makes anew every digest that hangs on the change, as somebody without a key would. */
function changedVote(files, change) {
  const result = new Result(files);
  if (change.make && !change.make(result)) return null;
  const { record } = result, digest = name => Saylau.sha256(result.files.get(name));
  for (const [member, name] of [["findings_csv", "findings.csv"], ["inputs_sha256", "inputs.sha256"], ["rejected_csv", "rejected.csv"], ["votes_csv", "votes.csv"]]) {
    if (record.digests[member] !== undefined) record.digests[member] = digest(name);
  }
  change.after?.(result);
  result.files.set("record.json", Saylau.utf8(Saylau.canonical(record)));
  return result.list().files;
}

/** Numbers that look random and are the same in every run. */
function numbers(seed) {
  let state = seed;
  return below => { state = (state * 1103515245 + 12345) % 2147483648; return Math.floor(state / 65536) % below; };
}

/** A vote on a motion with figures about its bars and facts about their limits: some hold, some do not, some are not stated. */
function madeVote(motion, who, below) {
  const pick = list => list[below(list.length)], lines = [], maybe = (name, ...values) => { if (below(10) < 8) lines.push(`${name} = ${pick(values)}`); };
  const bodies = ["each", "together"].includes(who) ? ["senate", "majilis"] : who === "any" ? pick([["senate"], ["majilis"], ["senate", "majilis"]]) : [pick(who.split(" or "))];
  maybe("initiators", 12, 13, 23, 24, 25, 26, 200); maybe("readings", 1, 2, 3); maybe("secret", true, true, false); maybe("used_this_year", 0, 1, 2);
  maybe("proposed_by", '"president"', '"president"', '"deputies"', '"prime-minister"', '"acting-president"');
  maybe("conclusions", "{ supreme-court = true, constitutional-council = true, medical-commission = true }", "{ supreme-court = false, medical-commission = true }");
  maybe("commission", "{ senate = 3, majilis = 3, physicians = 4 }", "{ senate = 3, majilis = 2, physicians = 4 }", "{ senate = 0, majilis = 0, physicians = 4 }");
  maybe("objections_presented", "2005-04-08", "2005-04-07", "2004-01-31", "2005-06-01"); maybe("accused", "2005-03-08", "2005-03-07", "2003-12-31", "2005-09-30");
  maybe("first_appeal", "2004-11-08", "2004-11-07", "2003-08-31", "2005-05-31"); maybe("called", "2005-05-06T10:00:00", "2005-05-06T10:00:01", "2005-05-06", "2005-05-05T23:00:00");
  maybe("delegated_from", "2005-06-01", "2004-02-29"); maybe("delegated_until", "2006-05-31", "2006-06-01", "2005-02-27", "2005-02-28");
  maybe("absences", 3, 4); maybe("committees", 7, 8);
  const stated = ["president_refused", "president_consents", "majilis_approved", "majilis_approved_again", "senate_rejected", "senate_amended", "program_rejected", "government_draft_not_adopted", "results_transferred", "ground_of_law"];
  for (const fact of stated) maybe(fact, true, true, true, false);
  for (const fact of ["dissolution_considered", "rejected_twice_this_session", "touches_unchangeable", "costs_the_state", "government_agrees", "beyond_the_call", "barred_by_council", "vote_transferred"]) if (below(3) === 0) maybe(fact, true, false);
  const size = { senate: 39, majilis: pick([77, 77, 78, 60]), "constitutional-council": 7, maslikhat: pick([25, 30, 12]) };
  const totals = bodies.flatMap(body => {
    const all = size[body], two = Math.ceil((all * 2) / 3), present = pick([all, all, all - 1, two, two - 1, all + 1]);
    const votes = pick([two, two - 1, Math.floor(all / 2) + 1, Math.floor(all / 2), Math.ceil((all * 3) / 4), Math.ceil(all / 3), present, 0]);
    const more = who === "together" ? [] : [...(below(20) ? [`present = ${present}`] : []), ...(below(6) ? [`against = ${pick([Math.max(0, present - votes), 0, votes])}`] : [])];
    const chair = body === "constitutional-council" && below(2) ? [`chairperson = "${pick(["for", "against", "abstained"])}"`] : [];
    return [`[totals.${body}]`, `total = ${all}`, `for = ${votes}`, ...more, ...chair];
  });
  return [`motion = "${motion}"`, `date = ${pick(["2005-05-08", "2005-05-09", "2005-05-08T10:00:00", "2004-02-29", "2005-11-30", "2005-07-15"])}`, "[facts]", ...lines, ...totals, ""].join("\n");
}

GROUPS.votes = () => {
  const table = readFileSync(join(ROOT, "docs/development/vote-steps.md"), "utf8").split("## The rule of each motion")[1].split("\n## ")[0];
  const rows = [...table.matchAll(/^\| `([a-z-]+)` \| (.*?) \| (.*?) \|(.*?)\|(.*?)\|$/gm)].map(m => m.slice(1, 6).map(cell => cell.trim()).join(" | ")).slice(1);
  const held = [...Saylau.MOTIONS].map(([motion, cells]) => [motion, ...cells].join(" | "));
  expect(rows.length === 53 && rows.join("\n") === held.join("\n"), "the motions in verify.html are not those of docs/development/vote-steps.md");
  let checked = 0, refused = 0, asked = 0;
  const made = new Map();
  for (const name of readdirSync(join(ROOT, "fixtures/votes")).sort()) {
    const folder = join(ROOT, "fixtures/votes", name), out = join(work, `vote-${name}`);
    if (saylau("vote", folder, "--out", out, "--provisional").status !== 0) { expect(name.startsWith("bad-"), `${name}: no result of the vote`); continue; }
    const files = filesOf(out), { checks, failed } = mine(files, { inputs: filesOf(folder) });
    expect(!failed.length, `${name}: ${JSON.stringify(failed)}`);
    for (const id of ["form", "folder", "digests", "wording", "decision", "findings", "rejected", "settled", "inputs"]) expect(checks.some(c => c.id === id && (c.state === "held" || c.why === "provisional")), `${name}: ${id} was not made`);
    expect((checks.find(c => c.id === "votes").state === "held") === files.has("votes.csv"), `${name}: the list by name`);
    const record = JSON.parse(new TextDecoder().decode(files.get("record.json")));
    for (const language of Saylau.LANGUAGES) {
      const said = [...checks.flatMap(check => Saylau.tell(check, language, record).lines), Saylau.tellSubject(record, language), ...Saylau.tellOutcomes(record, language).flatMap(o => [o.title, o.outcomes[0].text]), ...Saylau.verdictOf(checks, record, language).lines];
      expect(said.every(text => text && !/undefined|\{|NaN/.test(text)), `${name} in ${language}: ${said.join(" / ")}`);
    }
    checked += 1;
    for (const change of VOTE_CHANGES) {
      const changed = changedVote(files, change);
      if (!changed) continue;
      made.set(change.name, (made.get(change.name) ?? 0) + 1);
      const [id, reasons] = change.mine, { failed: all } = mine(changed), first = all.find(f => f.id === id);
      expect(first && [reasons].flat().includes(first.reason), `${name}, ${change.name}: verify.html says ${JSON.stringify(all)}`);
      refused += 1;
      if (made.get(change.name) > 2 && !process.env.WEB_VERIFIER_ALL) continue;
      const { status, failed: said, said: words } = theirs(changed);
      expect(status === 1 && said.includes(change.theirs), `${name}, ${change.name}: saylau exits with ${status} and refuses ${JSON.stringify(said)}, expected ${change.theirs}\n${said.length ? "" : words}`);
      asked += 1;
    }
  }
  for (const change of VOTE_CHANGES) expect((made.get(change.name) ?? 0) > 0, `${change.name}: never made`);
  expect(checked > 15, `only ${checked} votes were checked`);
  // Made votes on every motion: the steps of the one program against those of the other.
  const below = numbers(20050508), folder = join(work, "made-vote"), out = join(work, "made-vote-result"), outcomes = new Set();
  mkdirSync(folder, { recursive: true });
  for (let turn = 0; turn < (process.env.WEB_VERIFIER_ALL ? 40 : 2); turn++) {
    for (const [motion, [, who]] of Saylau.MOTIONS) {
      const toml = madeVote(motion, who, below);
      writeFileSync(join(folder, "vote.toml"), toml);
      rmSync(out, { recursive: true, force: true });
      const { status, stderr } = saylau("vote", folder, "--out", out, "--provisional");
      expect(status === 0, `a made vote cannot be decided: ${stderr}`);
      if (status !== 0) continue;
      const { failed } = mine(filesOf(out));
      expect(!failed.length, `${JSON.stringify(failed)} in\n${toml}`);
      outcomes.add(JSON.parse(readFileSync(join(out, "record.json"), "utf8")).decision.outcome);
    }
  }
  expect(outcomes.size >= 5, `only these outcomes: ${[...outcomes].join(", ")}`);
  console.log(`${checked} votes checked, ${refused} changed ones refused, ${asked} of them by saylau too`);
};

/** Fills the empty cells of an audit's counts: as reported, but for the votes that are read in the wrong line of some rows. */
function fillCounts(file, results, below) {
  const lines = text => text.trimEnd().split("\n").map(line => line.split(","));
  const [columns, ...reported] = lines(new TextDecoder().decode(results)), [header, ...rows] = lines(readFileSync(file, "utf8"));
  const filled = rows.map(row => {
    const own = reported.find(r => r[1] === "station" && r[0] === row[0] && r[3] === row[2] && r[4] === row[3]), cell = name => own[columns.indexOf(name)];
    const open = [...row.keys()].filter(i => i > 3 && row[i] === "");
    if (!open.length) return row;
    const votes = open.slice(0, -1).map(i => Number(cell(header[i])));
    const others = Number(cell("invalid") || 0) + Number(cell("not_counted") || 0), most = votes.indexOf(Math.max(...votes)), moved = below(3) ? 0 : below(Math.floor(votes[most] / 20) + 2);
    if (votes.length > 1 && votes[most] >= moved) { votes[most] -= moved; votes[(most + 1) % votes.length] += moved; }
    return row.map((text, i) => (open.includes(i) ? `${[...votes, others][open.indexOf(i)]}` : text));
  });
  writeFileSync(file, `${[header, ...filled].map(row => row.join(",")).join("\n")}\n`);
}

/** Every election that a sample can confirm is audited, and either program makes the audit again; changed ones are refused by both. */
GROUPS.audits = () => {
  const below = numbers(17), conclusions = new Map(), out = join(work, "audit"), seed = "271828182845904523536028", kinds = new Set();
  // Stations made up from the sums of some elections give samples that go on: two questions by one sample, lists, a president, regions.
  const nations = ["oddities/two-clear-questions", "history/majilis-2021-lists", "history/president-2019", "oddities/maslikhat-lists-of-astana-in-2023"];
  for (const name of nations) {
    saylau("generate", join("fixtures", name), "--out", join(work, "nation"), "--ballots", "none", "--stations", "300");
    results.set(`made/${name}`, certify(join(work, "nation"), join(work, `made/${name}`.replace("/", "-"))));
    rmSync(join(work, "nation"), { recursive: true, force: true });
  }
  let checked = 0, refused = 0, nth = 0;
  for (const name of [...results.keys(), ...elections()]) {
    // A ranked count has no audit.
    if (name.startsWith("oddities/ranked-")) continue;
    if (/^(oddities|inputs)/.test(name) && !process.env.WEB_VERIFIER_ALL && nth++ % 5) continue;
    const files = resultOf(name), folder = join(work, name.replace("/", "-"));
    if (!files || /"/.test(new TextDecoder().decode(files.get("results.csv")))) continue;
    rmSync(out, { recursive: true, force: true });
    const { contests } = JSON.parse(new TextDecoder().decode(files.get("record.json"))).election;
    const words = ["--seed", seed, "--out", out, "--risk", "20%"];
    if (saylau("audit", "draw", folder, ...words).status !== 0) continue;
    for (let turn = 0; turn < 3; turn++) {
      fillCounts(join(out, "counts.csv"), files.get("results.csv"), below);
      const { status, stderr } = saylau("audit", "assess", folder, join(out, "counts.csv"), ...words);
      expect(status === 0 || status === 1, `${name}: not assessed: ${stderr}`);
      if (status > 1) break;
      const audit = filesOf(out), { checks, failed } = mine(files, { audit });
      const check = checks.find(c => c.id === "audit");
      expect(!failed.length && check.state === "held", `${name}: ${JSON.stringify(failed)}`);
      if (check.state !== "held") break;
      for (const language of Saylau.LANGUAGES) expect(!/undefined|\{|NaN/.test(Saylau.tell(check, language).lines.join()), `${name}: the audit in ${language}`);
      conclusions.set(check.facts.conclusion, (conclusions.get(check.facts.conclusion) ?? 0) + 1);
      for (const { kind } of contests) kinds.add(typeof kind === "string" ? kind : Object.keys(kind)[0]);
      checked += 1;
      const record = JSON.parse(new TextDecoder().decode(audit.get("audit.json")));
      for (const [what, reason, change] of AUDIT_CHANGES) {
        const other = new Map(audit), stated = structuredClone(record);
        if (change(stated, other) === false) continue;
        other.set("audit.json", Saylau.utf8(Saylau.canonical(stated)));
        const why = mine(files, { audit: other }).failed.find(f => f.id === "audit")?.reason;
        expect([reason].flat().includes(why), `${name}, ${what}: ${why}, expected ${reason}`);
        refused += 1;
        if (checked % 29 !== 1) continue;
        for (const [file, bytes] of other) writeFileSync(join(out, file), bytes);
        const said = saylau("verify", out, "--inputs", folder);
        expect(said.status === 1, `${name}, ${what}: saylau exits with ${said.status}: ${said.stdout}${said.stderr}`);
        for (const [file, bytes] of audit) writeFileSync(join(out, file), bytes);
      }
      if (check.facts.conclusion !== "draw-on") break;
    }
  }
  // A commission signs its audit; a signature of the result is none of the audit.
  const signed = "oddities/a-commission-of-seven", folder = join(work, signed.replace("/", "-")), files = resultOf(signed), key = join("fixtures", signed, "keys/aigul");
  rmSync(out, { recursive: true, force: true });
  saylau("audit", "draw", folder, "--seed", seed, "--out", out);
  fillCounts(join(out, "counts.csv"), files.get("results.csv"), () => 1);
  saylau("audit", "assess", folder, join(out, "counts.csv"), "--seed", seed, "--out", out);
  const { status, stderr } = saylau("sign", out, "--key", key), audit = filesOf(out), look = () => mine(files, { audit }).checks.find(c => c.id === "audit-signatures");
  expect(status === 0 && look().facts?.signed.join() === "aigul", `the signature of an audit: ${stderr}${JSON.stringify(look())}`);
  saylau("sign", folder, "--key", key);
  audit.set("signatures/aigul.sig", filesOf(folder).get("signatures/aigul.sig"));
  expect(look().difference?.reason === "signature-wrong", "the signature of a result is one of its audit");
  const dropped = new Map([...[...filesOf(folder)].map(([path, bytes]) => [`x/result/${path}`, bytes]), ...[...filesOf(out)].map(([path, bytes]) => [`x/audit/${path}`, bytes])]);
  const sorted = Saylau.sortFiles(new Map([...dropped, ...["x/result/.DS_Store", "x/result/signatures/._aigul.sig", "x/audit/Thumbs.db"].map(path => [path, new Uint8Array(1)])]));
  expect(sorted.notRead.length === 3, "what a file manager leaves is not named");
  expect(sorted.audit.size === filesOf(out).size && !mine(sorted.files, { audit: sorted.audit }).failed.length && !sorted.rest.size, "two folders dropped together are not told apart");
  expect(checked > 30 && conclusions.size === 3, `${checked} audits checked, ${JSON.stringify([...conclusions])}`);
  console.log(`${checked} audits of ${[...kinds].join(", ")} agree: ${JSON.stringify([...conclusions])}; ${refused} changed ones are refused`);
};

/** What can be wrong with an audit whose digests were made anew, and the reason it is refused for. */
const AUDIT_CHANGES = [
  // Of few stations another seed draws the same.
  ["another seed", ["audit-counts", "audit"], r => { if (r.plan.all_stations < 100) return false; r.seed = `9${r.seed}`; return true; }],
  ["a count", ["audit", "audit-counts"], (r, files) => {
    const text = new TextDecoder().decode(files.get("counts.csv")).replace(/(\d+)\n/, (_, n) => `${Number(n) + 1}\n`);
    files.set("counts.csv", Saylau.utf8(text));
    r.counts_sha256 = Saylau.sha256(files.get("counts.csv"));
  }],
  ["a count alone", "digest", (_, files) => { files.set("counts.csv", Saylau.utf8(`${new TextDecoder().decode(files.get("counts.csv"))}\n`)); }],
  ["the plan", "audit", r => { r.plan.stations += 1; }],
  ["the risk", "audit", r => { r.risk = `1${r.risk}`; }],
  ["the limit", ["audit", "audit-counts"], r => { r.risk_limit = "1/1000000"; }],
  ["the conclusion", "audit", r => { r.conclusion = r.conclusion.kind === "confirmed" ? { kind: "count-all", because: { kind: "too-many-draws" } } : { kind: "confirmed" }; }],
  ["another result", "audit-result", r => { r.record_sha256 = Saylau.sha256(Saylau.utf8("another")); }],
  ["a member nobody knows", "audit", r => { r.more = 1; }],
];

const groups = process.argv.slice(2);
try {
  for (const group of groups.length ? groups : Object.keys(GROUPS)) GROUPS[group]();
} finally {
  rmSync(work, { recursive: true, force: true });
}
for (const failure of failures.slice(0, 40)) console.error(`FAILED ${failure}`);
if (failures.length > 40) console.error(`and ${failures.length - 40} more`);
process.exit(failures.length ? 1 : 0);
