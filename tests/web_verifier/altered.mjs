// Alters the structure of results, as somebody would who has no key: a member left out, doubled, moved or of another type, another number, two elements or rows exchanged, the article
// of another step; then makes every digest anew that hangs on it. What the web verifier says of each goes to standard output, a line of JSON an alteration with the files that differ from those
// before, so that the first program can look at the same.
//
//   SAYLAU=target/debug/saylau node tests/web_verifier/altered.mjs TIMES SEED [FIXTURE...]
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Result } from "./changes.mjs";
import { ROOT, filesOf, load } from "./program.mjs";

const { Saylau, schema, voteSchema } = load();
const { canonical, utf8 } = Saylau;
const [times, seed, ...named] = process.argv.slice(2);

/** Numbers below a bound that look random and are the same in every run. */
function chance(state) {
  return below => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) % below;
  };
}
const below = chance(Number(seed));
const pick = list => list[below(list.length)];

/** Every place of a value inside an object or array: what holds it, under which name, and the path for people. */
function* places(value, path) {
  for (const name of Object.keys(value)) {
    const at = Array.isArray(value) ? `${path}[${name}]` : `${path}.${name}`;
    yield { holder: value, name, at, value: value[name] };
    if (value[name] !== null && typeof value[name] === "object") yield* places(value[name], at);
  }
}
const copy = value => (value === undefined ? undefined : JSON.parse(JSON.stringify(value)));
const typeOf = value => (Array.isArray(value) ? "array" : value === null ? "null" : typeof value);

/** A place of the record. The members at the top are as likely as all stations of a large one. */
function placeOf(record) {
  const name = pick(Object.keys(record)), value = record[name];
  const inside = value !== null && typeof value === "object" ? [...places(value, name)] : [];
  return inside.length && below(12) ? pick(inside) : { holder: record, name, at: name, value };
}

const OTHERS = [null, true, 0, 1, "", "a", [], {}, -1, 1.5, 9007199254740991, 9007199254740992];
const ALTERATIONS = {
  "left out": ({ holder, name }) => { if (Array.isArray(holder)) holder.splice(Number(name), 1); else delete holder[name]; },
  "doubled": ({ holder, name, value }) => { if (Array.isArray(holder)) holder.splice(Number(name), 0, copy(value)); else holder[`${name}_`] = copy(value); },
  "moved": ({ holder, name, value }, record) => {
    const to = placeOf(record).holder;
    if (Array.isArray(holder)) holder.splice(Number(name), 1); else delete holder[name];
    if (Array.isArray(to)) to.push(value); else to[Array.isArray(holder) ? "moved" : name] = value;
  },
  "of another type": ({ holder, name }) => { holder[name] = copy(pick(OTHERS)); },
  "another number": ({ holder, name, value }) => {
    if (typeof value !== "number") return false;
    holder[name] = pick([value + 1, Math.max(0, value - 1), 0, value * 2, below(1000)]);
    return true;
  },
  "another text": ({ holder, name, value }) => {
    if (typeof value !== "string") return false;
    holder[name] = pick([`${value}a`, value.slice(1), value.toUpperCase(), value.replace(/\d/, "7"), ` ${value}`, value.replace("-", "_")]);
    return true;
  },
  "exchanged with its neighbour": ({ holder, name }) => {
    const at = Number(name);
    if (!Array.isArray(holder) || at + 1 >= holder.length) return false;
    [holder[at], holder[at + 1]] = [holder[at + 1], holder[at]];
    return true;
  },
  "as in another place": ({ holder, name, value }, record) => {
    const alike = [...places(record, "record")].filter(other => other.name === name && other.holder !== holder && typeOf(other.value) === typeOf(value));
    if (!alike.length) return false;
    holder[name] = copy(pick(alike).value);
    return true;
  },
};
const TABLES = ["results.csv", "findings.csv", "rejected.csv"];
const ROWS = {
  "left out": (rows, at) => rows.splice(at, 1),
  "doubled": (rows, at) => rows.splice(at, 0, rows[at]),
  "exchanged": (rows, at) => { const other = below(rows.length); [rows[at], rows[other]] = [rows[other], rows[at]]; },
  "with another cell": (rows, at, width) => { const cells = rows[at].split(","); cells[below(Math.min(cells.length, width))] = pick(["", "0", "1", "7", "a", "-1", "'a", "\"a\"", "01"]); rows[at] = cells.join(","); },
  "with two cells exchanged": (rows, at, width) => { const cells = rows[at].split(","), [a, b] = [0, 0].map(() => below(Math.min(cells.length, width))); [cells[a], cells[b]] = [cells[b], cells[a]]; rows[at] = cells.join(","); },
};

/** Alters a result once, and says how; nothing where it could not be done. */
function alter(result) {
  if (below(5) === 0) {
    // What a finding says in words, behind its eighth cell, only the first program can tell.
    const table = pick(TABLES), how = pick(Object.keys(ROWS)), width = table === "findings.csv" ? 8 : Infinity;
    let done = false;
    result.rows(table, rows => { if (rows.length) { ROWS[how](rows, below(rows.length), width); done = true; } return rows; });
    return done && `a row of ${table} ${how}`;
  }
  const how = pick(Object.keys(ALTERATIONS)), place = placeOf(result.record);
  return ALTERATIONS[how](place, result.record) !== false && `${place.at} ${how}`;
}

const work = mkdtempSync(join(tmpdir(), "altered-"));
function resultOf(fixture) {
  const folder = join(ROOT, "fixtures", fixture), out = join(work, "out"), words = ["certify", folder, "--out", out];
  const law = existsSync(`${folder}/expected.toml`) && /^edition = "(.*)"$/m.exec(readFileSync(`${folder}/expected.toml`, "utf8"))?.[1];
  if (law) words.push("--law", law);
  for (const more of [[], ["--provisional"]]) {
    if (spawnSync(process.env.SAYLAU, [...words, ...more]).status === 0) { const files = filesOf(out); rmSync(out, { recursive: true }); return files; }
  }
  return null;
}

/** Waits for whoever reads; a pipe takes only so much. */
function write(text) {
  for (let bytes = Buffer.from(text); bytes.length;) {
    try { bytes = bytes.subarray(writeSync(1, bytes)); } catch (error) { if (error.code !== "EAGAIN") throw error; }
  }
}

try {
  const all = ["oddities", "inputs"].flatMap(group => readdirSync(join(ROOT, "fixtures", group)).sort().map(name => `${group}/${name}`));
  const fixtures = (named.length ? named : all).map(name => [name, resultOf(name)]).filter(([, files]) => files);
  const sent = new Map();
  for (let number = 0; number < Number(times); number++) {
    const [fixture, files] = fixtures[number % fixtures.length], result = new Result(files);
    const how = [alter(result), below(4) === 0 && alter(result)].filter(Boolean).join("; ");
    if (!how) continue;
    try { result.seal({ roots: below(2) === 0 }); } catch { result.files.set("record.json", utf8(canonical(result.record))); result.list(); }
    const checks = [...Saylau.check({ files: result.files, schema, voteSchema })];
    const said = checks.filter(check => check.state !== "not-made").map(check => [check.id, check.difference ? `${check.difference.reason}: ${check.difference.where}` : ""]);
    const changed = {};
    for (const name of ["record.json", "inputs.sha256", "outcome.csv", ...TABLES]) {
      const bytes = result.files.get(name);
      if (sent.get(name) !== bytes) { changed[name] = new TextDecoder().decode(bytes); sent.set(name, bytes); }
    }
    write(`${JSON.stringify({ what: `${fixture}, ${number}: ${how}`, files: changed, said })}\n`);
  }
} finally {
  rmSync(work, { recursive: true, force: true });
}
