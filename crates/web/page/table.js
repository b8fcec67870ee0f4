// A table as it was read: the role of each column above it as a menu, and what each row was taken for beside it.
import { openCell } from "./corrections.js";
import { button, h, menu } from "./dom.js";
import { election, sides } from "./election.js";
import { reread, state } from "./state.js";
import { columnWord, figureAt, figuresOf, namesColumn, protocolsAt } from "./tables.js";
import { labelOf, words } from "./words.js";

/** So many columns are shown until a person asks for all: an export may have thousands. */
const COLUMNS = 40;

const USUAL_ROLES = ["station", "option", "choice", "votes", "on_list", "in_boxes", "invalid", "none"];
const USUAL_OF_BALLOTS = ["choice", "station", "ballot", "voter", "status", "none"];

/** The role that a choice gives to a column, where that is all it does. @param {Choice} choice @param {Column} column */
function roleGiven({ options: [[name, value], ...more] }, column) {
  const [role, word] = sides(value);
  return more.length === 0 && name === "column" && namesColumn(word, column) ? role : undefined;
}

/** @param {Table} table @param {Column} column @param {string} role */
function giveRole(table, column, role) {
  /** @param {Column} one @param {string} its @returns {Choice} */
  const choice = (one, its) => ({ options: [["column", `${its}=${columnWord(table, one)}`]] });
  // Once one column is named as a candidate's, only those that are named count.
  const others = table.columns.filter(other => role === "option" && other !== column && other.role === "option");
  const kept = others.filter(other => !election.choices.some(one => roleGiven(one, other))).map(other => choice(other, "option"));
  reread(role ? [...kept, choice(column, role)] : [], one => !!roleGiven(one, column));
}

/** @param {Table} table @param {Column} column */
function roleView(table, column) {
  const w = words();
  const given = election.choices.map(choice => roleGiven(choice, column)).findLast(Boolean);
  const [role, isGuessed] = [given ?? column.role, !given && column.guessed];
  const usual = table.areTotals || !column.role ? USUAL_ROLES : USUAL_OF_BALLOTS;
  const called = (/** @type {string} */ one) => one === "none" && column.isFilter ? w.selectsRows : one ? labelOf(w.roles, one) : w.automatic;
  const select = menu(usual.map(one => [one, called(one)]), role, one => giveRole(table, column, one), {
    id: `role-${table.number}-${column.position}`,
    "aria-label": w.roleOf({ column: column.header || `${column.position}` }) + (isGuessed ? `, ${w.guessed}` : ""),
  });
  // `count` is another name of `votes`.
  const others = ["", ...state.lists.roles].filter(one => one !== "count" && !usual.includes(one));
  select.append(h("optgroup", { label: w.otherRoles }, others.map(value => h("option", { value, selected: value === role }, called(value)))));
  select.value = role;
  // A menu cannot break its line, so it lies unseen above a label that can.
  return h("td", {}, h("div", { class: `role ${isGuessed ? "guessed" : ""} ${["", "none"].includes(role) && !column.isFilter ? "idle" : ""}` },
    h("span", { "aria-hidden": "true" }, role ? called(role) : w.choose, isGuessed && "?"), select));
}

/** @param {Table} table @param {Row} row @param {Column[]} columns @param {Spot[]} spots Those of findings in this row. */
function rowView(table, row, columns, spots) {
  const protocols = election.corrections.some(({ station }) => station.includes(row.station)) ? protocolsAt(table, row) : [];
  const figures = protocols.length === 1 ? figuresOf(protocols[0]) : [];
  /** @param {Column} column */
  const cell = column => {
    const [text, figure] = [row.cells[column.position - 1], figureAt(figures, row, column)];
    const mark = spots.some(spot => spot.column === column) ? "doubted" : column.role === "none" && !column.isFilter && "idle";
    return h("td", { class: mark, title: text, click: () => openCell({ table, row, column }) },
      figure && figure.value !== figure.written ? [h("del", {}, text), " ", h("ins", {}, `${figure.value}`)] : text);
  };
  return h("tr", { class: `${row.takenFor} ${spots.length > 0 ? "doubted" : ""}` },
    h("th", { scope: "row", title: row.file }, row.line > 0 && `${row.line} `, row.takenFor !== "counted" && h("b", {}, labelOf(words().rows, row.takenFor))),
    columns.map(cell));
}

/** @param {Table} table @param {Spot[]} spots Those of all findings. @param {number} most @returns {HTMLElement} */
export function tableView(table, spots, most = COLUMNS) {
  const [w, { number }] = [words(), table];
  const columns = table.columns.slice(0, most);
  const hints = [table.isTurned && w.isTurned, table.isCut && w.isCut, columns.some(({ guessed }) => guessed) && w.guessedAbout, table.areTotals ? w.cellsAbout : w.rowsAbout];
  const view = h("div", { class: "table" },
    h("h3", { id: `table-${number}` }, table.title),
    h("p", { class: "aside" }, hints.filter(Boolean).join(" ")),
    h("div", { class: table.areTotals ? "scroll" : "scroll short", id: `rows-${number}` }, h("table", { "aria-labelledby": `table-${number}` },
      h("thead", {},
        h("tr", {}, h("td"), columns.map(column => roleView(table, column))),
        h("tr", {}, h("td"), columns.map(({ header, position }) => h("th", { scope: "col", title: header }, h("div", {}, h("small", {}, `${position}`), header))))),
      h("tbody", {}, table.rows.map(row => rowView(table, row, columns, spots.filter(spot => spot.row === row)))))),
    columns.length < table.columns.length && button(w.allColumns({ count: table.columns.length }), () => {
      view.replaceWith(tableView(table, spots, Infinity));
      document.getElementById(`role-${number}-${table.columns[most].position}`)?.focus();
    }, { class: "quiet" }));
  return view;
}
