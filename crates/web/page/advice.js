// The program advises in terms of its options. Here they become the names of the page's controls.
import { CONTROL_FIGURES, FLAGS, sides } from "./election.js";
import { state } from "./state.js";
import { labelOf, words } from "./words.js";

/** What stands in quotation marks is from the files, and stays as it is. */
const QUOTED = /“[^”\n]*”|«[^»\n]*»/g;
const OPTION = /“[^”\n]*”|«[^»\n]*»|`?(?<![\p{L}\p{N}-])--([a-z]+(?:-[a-z]+)*)(?: (?!--)((?:'[^']*'|"[^"]*"|\\.|[\p{L}\p{N}=_…-]|[.,](?=[\p{L}\p{N}…]))+))?`?/gu;

/** Marks advice that only somebody with a terminal or a text editor can follow. */
const FOR_THE_TERMINAL = /saylau [a-z]|election\.toml|docs\/|\[source|\b[a-z_]+ = /;

const OWN_NUMBERS = "station=part,station";

/** The program begins its phrases in lower case, but a file's name keeps its own. @param {string} text */
export const sentence = text => /^\S+[./]\w/.test(text) ? text : text.charAt(0).toUpperCase() + text.slice(1);

/** @param {string} word */
const unquoted = word => word.replace(/'([^']*)'|"([^"]*)"|\\(.)/g, "$1$2$3");

/** @param {string} value */
const isPlaceholder = value => /^[A-Z=…-]*$/.test(value);

/** The label of the control that stands for an option, without a remark such as "(optional)". @param {string} name */
function controlName(name) {
  const w = words();
  return labelOf({ ...w.uses, ...w.fields, ...w.options, expect: w.controlsTitle, inputs: w.anElection, provisional: w.provisional }, name).replace(/ \(.*/, "");
}

/** @param {string} name @returns {Record<string, string>} */
export function valuesOf(name) {
  const w = words();
  /** @type {Record<string, Record<string, string>>} */
  const all = {
    kind: w.kinds, rule: w.rules, method: w.methods, missing: w.missingValues, "threshold-in": w.thresholdInValues, keep: w.keepValues, base: w.baseValues,
    "amends-constitution": w.amendsConstitutionValues, round: { 2: w.loneRunoff },
  };
  return all[name] ?? {};
}

/** The header of a column that is given by its position, where all tables agree on it. @param {string} column */
function headerOf(column) {
  const headers = new Set(state.reply?.reading?.tables.flatMap(({ columns }) => columns).filter(({ position }) => `${position}` === column).map(({ header }) => header));
  return (headers.size === 1 && [...headers][0]) || column;
}

/** What an option says, in the words of the page. @param {Setting} setting */
export function meaningOf([name, value]) {
  const [w, [left, right]] = [words(), sides(value)];
  if (FLAGS.includes(name) || !value) return controlName(name);
  if (value === OWN_NUMBERS) return w.ownNumbers;
  if (left && name === "column") {
    if (/^(N|N-N|…)?$/.test(right)) return `${w.options.column}: ${labelOf(w.roles, left)}`;
    return left === "none" ? w.ignoresColumn({ column: headerOf(right) }) : w.givesRole({ column: headerOf(right), role: labelOf(w.roles, left) });
  }
  if (left && name === "skip") return w.skips({ column: headerOf(left), value: right });
  if (left && name === "only") return w.keeps({ column: headerOf(left), value: right });
  if (name === "expect" && CONTROL_FIGURES.includes(left)) return `${labelOf(w.controls, left)}: ${right}`;
  if (name === "same" && left) return `${left} → ${right === "NAME" ? "…" : right}`;
  if (name === "candidates") return w.paperConfirmed;
  return `${controlName(name)}: ${labelOf(valuesOf(name), value)}`;
}

/** Replaces each option by the label of its control. @param {string} text */
export const withControls = text => text.replace(OPTION, (all, /** @type {string | undefined} */ name, word = "") => {
  if (!name) return all;
  const isValue = isPlaceholder(word) || /^['"]|[=\d]/.test(word) || all.endsWith("`") || Object.hasOwn(valuesOf(name), word);
  return words().quoted({ name: meaningOf([name, isValue && !isPlaceholder(word) ? unquoted(word) : ""]) }) + (isValue ? "" : ` ${word}`);
});

/** @param {string} text @returns {string[]} */
const clausesOf = text => text.match(/(?:“[^”]*”|«[^»]*»|.)+?(?=; |, (?:or|или|либо) |$)/gmu) ?? [];

/** Whether a clause needs a terminal, an editor, or an option that the page has no control for. @param {string} clause */
const isForTheTerminal = clause => FOR_THE_TERMINAL.test(clause.replace(QUOTED, "")) || [...clause.matchAll(OPTION)].some(([, name]) => name && controlName(name) === name);

/** A sentence up to its first clause that is for the terminal. @param {string} text */
function followable(text) {
  const clauses = clausesOf(text);
  const cut = clauses.findIndex(isForTheTerminal);
  return cut < 0 ? text : cut === 0 ? "" : `${clauses.slice(0, cut).join("")}. `;
}

/** Advice as far as it can be followed on the page. @param {string} text */
export function onThePage(text) {
  return text.split("\n").map(line => {
    const sentences = line.match(/(?:“[^”]*”|«[^»]*»|.)+?(?:\. (?=\p{Lu}|`?saylau)|$)/gu) ?? [];
    return withControls(sentences.map(followable).join("")).replace(/ \[[a-z-]+\]$/, "").trimEnd();
  }).filter(Boolean).join("\n");
}

/** The same of a message, which must not vanish: at least its first clause stays. @param {string} text */
export const told = text => sentence(onThePage(text) || withControls(clausesOf(text)[0] ?? ""));

/** The answers to a finding. @param {Finding} finding @returns {Choice[]} */
export function offeredBy({ code, values }) {
  /** @param {string} role @param {string} name @returns {Choice} */
  const columns = (role, name) => ({
    options: [["column", `${role}=${values?.[name]?.text}`]],
    columns: { headers: `${values?.columns?.text}`, areCounted: role === "option" },
  });
  if (code === "columns-may-be-votes") return [columns("option", "choices"), columns("none", "positions")];
  if (code === "station-in-two-parts") return [{ options: [["column", OWN_NUMBERS]] }];
  if (code === "few-ballots" || code === "one-choice") return [{ options: [["merge-small", "yes"]] }];
  return [];
}
