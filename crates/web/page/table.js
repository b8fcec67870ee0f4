// The first rows of the files, with the role of each column above it as a menu.
import { button, h, menu } from "./dom.js";
import { election } from "./election.js";
import { choose, state } from "./state.js";
import { labelOf, words } from "./words.js";

/** So many columns are shown until a person asks for all: an export may have thousands. */
const COLUMNS = 40;

/** @param {Reply} reply @returns {Table[]} */
export function tablesOf({ reading, tables = [] }) {
  if (!reading?.columns.length) {
    return tables.map(({ file, headers, rows }) =>
      ({ file, columns: headers.map((header, at) => ({ position: at + 1, header, role: "", cells: rows.map(row => row[at] ?? "") })) }));
  }
  /** @type {Table[]} */
  const all = [];
  reading.columns.forEach((column, at) => {
    const before = reading.columns[at - 1];
    if (before?.file !== column.file || before.position >= column.position) all.push({ file: column.file, columns: [] });
    all[all.length - 1].columns.push(column);
  });
  return all.map(({ file, columns }) => {
    // Several files are called by their range, and the export of a voting system without its folder.
    const own = tables.filter(table => table.file === file || file.startsWith(`${table.file} … `) || table.file.endsWith(`/${file}`));
    const alike = own.find(({ headers }) => columns.every(({ position, header }) => headers[position - 1] === header));
    // A table that is read in another shape than its file has is shown as it is read.
    const rows = (alike ?? (columns[0].cells.length > 0 ? undefined : own[0]))?.rows;
    return { file, columns: columns.map(one => rows ? { ...one, cells: rows.map(row => row[one.position - 1] ?? "") } : one) };
  });
}

/** The role and the columns that a choice gives, where that is all it does. @param {Choice} choice */
export function roleGiven({ options }) {
  const [, role, columns] = (options.length === 1 && options[0][0] === "column" && /^([^=]*)=(.*)$/s.exec(options[0][1])) || [];
  return role ? { role, columns } : undefined;
}

/** @param {Choice} choice @param {Table["columns"][0]} column */
const isAbout = (choice, { position, header }) => [`${position}`, `${position}-${position}`, header].includes(roleGiven(choice)?.columns ?? "\n");

/** @param {Table} table @param {Table["columns"][0]} column @param {string} role @param {boolean} isAlone */
function giveRole(table, column, role, isAlone) {
  /** @param {Table["columns"][0]} one @param {string} its @returns {Choice} */
  const choice = ({ header, position }, its) => {
    // The option holds for every file, and in another one the column may stand elsewhere.
    const isNamed = /\p{L}/u.test(header) && table.columns.filter(other => other.header === header).length === 1;
    const byPosition = table.columns.some(other => other.header === `${position}`) ? `${position}-${position}` : `${position}`;
    return { options: [["column", `${its}=${isNamed && !isAlone ? header : byPosition}`]] };
  };
  // Once one column is named as a candidate's, only those that are named count.
  const others = table.columns.filter(other => role === "option" && other !== column && other.role === "option");
  const kept = others.filter(other => !election.choices.some(one => isAbout(one, other))).map(other => choice(other, "option"));
  // The number of a reading means another one once a column has changed.
  choose(role ? [...kept, choice(column, role)] : [], one => isAbout(one, column) || one.options.some(([name]) => name === "reading"));
}

/** @param {Table} table @param {number} number @param {Table[]} all @param {number} most @returns {HTMLElement} */
export function tableView(table, number, all, most = COLUMNS) {
  const w = words();
  const columns = table.columns.slice(0, most);
  // `count` is another name of `votes`.
  const roles = ["", ...state.lists.roles.filter(role => role !== "count")];
  const called = (/** @type {string} */ role) => role ? labelOf(w.roles, role) : w.automatic;
  /** @param {Table["columns"][0]} column */
  const roleMenu = column => {
    const given = election.choices.findLast(choice => isAbout(choice, column));
    const role = (given && roleGiven(given)?.role) || column.role;
    return menu(roles.map(one => [one, called(one)]), role, one => giveRole(table, column, one, all.length === 1), {
      id: `role-${number}-${column.position}`,
      class: ["", "none"].includes(role) ? "idle" : "",
      style: `--letters: ${called(role).length}`,
      "aria-label": w.roleOf(column.header || `${column.position}`),
    });
  };
  const view = h("div", { class: "table" },
    h("h3", { id: `table-${number}` }, table.file),
    h("div", { class: "scroll", id: `rows-${number}` }, h("table", { "aria-labelledby": `table-${number}` },
      h("thead", {},
        h("tr", {}, columns.map(column => h("td", {}, roleMenu(column)))),
        h("tr", {}, columns.map(({ header, position }) => h("th", { scope: "col" }, h("small", {}, `${position}`), header)))),
      h("tbody", {}, columns[0]?.cells.map((_, row) =>
        h("tr", {}, columns.map(({ cells, role }) => h("td", { class: role === "none" && "idle", title: cells[row] }, cells[row]))))))),
    columns.length < table.columns.length && button(w.allColumns(table.columns.length), () => {
      view.replaceWith(tableView(table, number, all, Infinity));
      document.getElementById(`role-${number}-${table.columns[most].position}`)?.focus();
    }, { class: "quiet" }));
  return view;
}
