// Takes the program out of verify.html, so that Node runs the very text that browsers run.
import { readFileSync, readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import vm from "node:vm";

export const ROOT = fileURLToPath(new URL("../../", import.meta.url));
const PARTS = `${ROOT}crates/report/verify/`;
export const FRAME = `${PARTS}frame.html`;

/**
 * verify.html, joined from its parts as crates/report/build.rs joins it.
 * @returns {string}
 */
export const joined = () => readFileSync(FRAME, "utf8").replace(/^@include (.*)\n/gm, (_, name) => readFileSync(PARTS + name, "utf8"));

/** The text of one block of the page, `<style>` or the script with an identifier. */
export function block(html, open) {
  const begin = html.indexOf(open);
  if (begin < 0) throw new Error(`verify.html has no ${open}`);
  const from = begin + open.length;
  return html.slice(from, html.indexOf(`</${/^<(\w+)/.exec(open)[1]}>`, from));
}
export const SCHEMA = '<script type="application/json" id="schema">';
export const VOTE_SCHEMA = '<script type="application/json" id="vote-schema">';
export const PROGRAM = '<script id="program">';
export const SCRIPT = '<script id="page">';

/** The program, and the schemas it checks records by. */
export function load(html = joined()) {
  vm.runInThisContext(block(html, PROGRAM), { filename: "verify.html" });
  return { Saylau: globalThis.Saylau, schema: JSON.parse(block(html, SCHEMA)), voteSchema: JSON.parse(block(html, VOTE_SCHEMA)), html };
}

/** A text from somebody else as it may be printed: what would steer a terminal by its number. */
export const visible = text => text.replace(/[\u0000-\u001f\u007f-\u009f\u202a-\u202e\u2066-\u2069]/g, c => `<U+${c.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0")}>`);

/** All files of a folder by their path inside it. A link may lead to a file of whoever reads, which is nobody else's business. */
export function filesOf(folder, prefix = "") {
  const files = new Map();
  for (const entry of readdirSync(`${folder}/${prefix}`, { withFileTypes: true })) {
    if (entry.isDirectory()) for (const [path, bytes] of filesOf(folder, `${prefix}${entry.name}/`)) files.set(path, bytes);
    else if (!entry.isFile()) throw new Error(`${folder}/${prefix}${entry.name}: it is no ordinary file`);
    else files.set(prefix + entry.name, new Uint8Array(readFileSync(`${folder}/${prefix}${entry.name}`)));
  }
  return files;
}
