// The rarer settings, each with menus and suggestions from the files.
import { valuesOf } from "./advice.js";
import { field, form, h, menu, suggestions } from "./dom.js";
import { FLAGS } from "./election.js";
import { choose, reread, state } from "./state.js";
import { columnWord } from "./tables.js";
import { labelOf, words } from "./words.js";

/** These change which figures are read. */
const OF_READING = ["skip", "only", "invalid", "same", "sheet", "contest", "keep", "encoding", "header", "missing", "member", "profile"];

/** The empty name stands for any option of the command. */
const SETTINGS = [...OF_READING, "others", "list-threshold", "withdrawn", "round", "amends-constitution", "votes-each", "base", "decided-on", "decided-by", "max-bytes", ""];

/** The names on the ballot papers, and the texts of the tables. @param {Table[]} tables */
export function knownNames(tables) {
  const found = state.reply?.reading?.papers.flatMap(({ votes }) => votes.en.map(([name]) => name)) ?? [];
  const texts = found.length > 0 ? found : tables.flatMap(({ columns, rows }) => [...columns.map(({ header }) => header), ...rows.flatMap(({ cells }) => cells)]);
  return [...new Set(texts)].filter(text => /\p{L}/u.test(text));
}

/** @param {Table[]} tables @param {(cells: string[]) => unknown} chosen @param {Record<string, string>} attributes */
export function columnMenu(tables, chosen = () => {}, attributes = {}) {
  const all = new Map(tables.flatMap(table => table.columns.map(column => [columnWord(table, column), { table, ...column }])));
  /** @param {string} word */
  const tell = word => {
    const column = all.get(word);
    chosen([...new Set(column?.table.rows.map(({ cells }) => cells[column.position - 1]))]);
  };
  /** @type {[string, string][]} */
  const entries = [...all].map(([word, { position, header }]) => [word, `${position} ${header}`]);
  return menu([["", words().choose], ...entries], "", tell, { required: "", ...attributes });
}

/** The fields of a setting. Where there are two, they are the sides of its value. @param {string} name @param {Table[]} tables */
function settingFields(name, tables) {
  const [w, id] = [words(), "option-value"];
  const text = (/** @type {string} */ own, required = true) => h("input", { id: own, list: "option-known", required, autocomplete: "off", autocapitalize: "off" });
  const known = (/** @type {string[]} */ values) => suggestions("option-known", values);
  if (name === "skip" || name === "only") {
    const cells = h("div", { hidden: true });
    return [field(w.column, columnMenu(tables, values => cells.replaceChildren(known(values)), { id: "option-left" })), field(w.value, text(id, false)), cells];
  }
  if (name === "same") return [field(w.asWritten, text("option-left")), field(w.blanks.NAME, text(id)), known(knownNames(tables))];
  if (name === "list-threshold") {
    const share = h("input", { id, required: true, inputmode: "decimal", autocomplete: "off" });
    return [field(w.list, text("option-left")), field(w.listThreshold, share), known(knownNames(tables))];
  }
  if (name === "decided-on") return [field(w.blanks.DAY, h("input", { id, type: "date", required: true }))];
  const sheets = [...tables.flatMap(table => table.sheets), ...state.reply?.error?.input?.sheets ?? []];
  const entries = Object.entries(name === "sheet" ? Object.fromEntries(sheets.map(sheet => [sheet, sheet])) : valuesOf(name));
  if (entries.length > 0) return [field(w.value, menu(entries, "", () => {}, { id }))];
  /** @type {Record<string, string[] | undefined>} */
  const offered = {
    invalid: knownNames(tables), others: knownNames(tables), withdrawn: knownNames(tables), encoding: ["utf-8", "windows-1251", "kz-1048"],
    contest: state.reply?.reading?.papers.map(({ title }) => title.en),
  };
  return [field(w.value, text(id)), known([...new Set(offered[name])])];
}

/** @param {Table[]} tables */
export function optionForm(tables) {
  const w = words();
  const fields = h("div", { class: "setting" }, settingFields(SETTINGS[0], tables));
  const names = menu(SETTINGS.map(name => [name, name ? labelOf(w.options, name) : w.anyOption]), SETTINGS[0],
    name => fields.replaceChildren(...settingFields(name, tables)), { id: "option-name" });
  const send = () => {
    const text = [...fields.querySelectorAll("select"), ...fields.querySelectorAll("input")].map(({ value }) => value.trim()).join("=");
    const [, name = "", value = ""] = names.value ? ["", names.value, text] : /^-*([^\s=]*)[\s=]*['"]?(.*?)['"]?$/.exec(text) ?? [];
    (OF_READING.includes(name) ? reread : choose)([{ options: [[name, FLAGS.includes(name) ? value || "yes" : value]] }]);
  };
  return h("details", { id: "more" }, h("summary", {}, w.moreTitle), form(send, field(w.option, names), fields, h("button", { id: "option-apply" }, w.apply)));
}
