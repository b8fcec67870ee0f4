// Checks a result, with its audit, or a proof on the command line with the program of verify.html:
//
//   node tests/web_verifier/verify.mjs RESULT [AUDIT] [PROOF.json...] [--inputs FOLDER] [--root HEX] [--lang kk|ru|en] [--json]
//
// Exits with 0 where nothing differs, 1 where something does or could not be checked, 2 where there is nothing to check.
import { existsSync, readFileSync, statSync } from "node:fs";
import { parseArgs } from "node:util";
import { filesOf, load, visible } from "./program.mjs";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { inputs: { type: "string" }, root: { type: "string" }, lang: { type: "string", default: "en" }, json: { type: "boolean" } },
});
const { Saylau, schema, voteSchema } = load();
const all = positionals.filter(path => statSync(path).isDirectory());
const audits = all.filter(path => existsSync(`${path}/audit.json`)), folders = all.filter(path => !audits.includes(path));
const proofs = new Map(positionals.filter(path => !all.includes(path)).map(path => [path, new Uint8Array(readFileSync(path))]));
if (folders.length > 1 || audits.length > folders.length || (!folders.length && !proofs.size) || !Saylau.LANGUAGES.includes(values.lang)) {
  console.error("usage: node tests/web_verifier/verify.mjs RESULT [AUDIT] [PROOF.json...] [--inputs FOLDER] [--root HEX] [--lang kk|ru|en] [--json]");
  process.exit(2);
}
const read = folder => {
  try { return filesOf(folder); } catch (error) { console.error(visible(error.message)); process.exit(2); }
};
// Most of what is said of a result is text of whoever made it.
const say = line => console.log(visible(line));
const files = folders.length ? read(folders[0]) : null;
if (files && !files.has("record.json")) { console.error(`${folders[0]}: there is no record.json`); process.exit(2); }
const inputs = values.inputs ? read(values.inputs) : new Map();

const checks = [];
const run = Saylau.check({ files, schema, voteSchema, inputs, proofs, audit: audits.length ? read(audits[0]) : undefined, root: values.root });
let step = run.next();
for (; !step.done; step = run.next()) checks.push(step.value);
const record = step.value;

if (values.json) {
  console.log(JSON.stringify(checks.map(({ id, name, state, difference }) => ({ id, name, state, ...(difference && { reason: difference.reason, where: difference.where, expected: difference.expected, found: difference.found }) }))));
} else {
  const words = Saylau.WORDS[values.lang];
  for (const check of checks) {
    const told = Saylau.tell(check, values.lang, record);
    say(`${{ held: "✓", failed: "✗", "not-made": "–" }[check.state]} ${told.difference?.reason ?? told.title}: ${told.state}`);
    for (const line of told.lines) say(`    ${line}`);
    if (told.difference) {
      const { edits, where, expected, found } = told.difference;
      for (const edit of edits) say(`    ${edit}`);
      for (const [word, text] of [[words.page.where, where], [words.page.must, expected], [words.page.found, found]]) if (text !== undefined) say(`    ${word}: ${text}`);
    }
  }
  const verdict = Saylau.verdictOf(checks, record, values.lang);
  for (const line of ["", verdict.title, ...verdict.lines]) say(line);
  if (files) console.log(`SHA-256 record.json  ${Saylau.sha256(files.get("record.json"))}`);
  console.log(`\n${words.page.never}:\n${Saylau.never(record).map(id => `- ${words.never[id]}`).join("\n")}`);
}
process.exit(Saylau.verdictOf(checks, record, values.lang).isComplete ? 0 : 1);
