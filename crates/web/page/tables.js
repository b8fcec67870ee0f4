// The tables of a reply, and the cells in them that findings and counted figures belong to.
import { addsUp, election, used } from "./election.js";
import { state } from "./state.js";
import { labelOf, language, words } from "./words.js";

/** @param {string} text */
const folded = text => text.trim().replace(/\s+/g, " ").toLowerCase();

/** @param {string | undefined} one @param {string} other */
export const isSameText = (one, other) => folded(one ?? "") === folded(other);

/** How an option names a column. It holds for a runoff that is added later too, where the column may stand elsewhere. @param {Table} table @param {Column} column */
export function columnWord({ columns, isAlone }, { header, position, role }) {
  // Until there is a reading, the header is only what the first rows suggest.
  if ((role || !isAlone) && /^[^=]*\p{L}[^=]*$/u.test(header) && columns.filter(other => other.header === header).length === 1) return header;
  return columns.some(other => other.header === `${position}`) ? `${position}-${position}` : `${position}`;
}

/** @param {string} word @param {Column} column */
export const namesColumn = (word, { position, header }) => [`${position}`, `${position}-${position}`, header].includes(word);

/** The tables as they were counted, or as far as they were read before a question. @param {Reply} reply @returns {Table[]} */
export function tablesOf({ reading, tables = [] }) {
  const all = reading?.tables.length ? reading.tables : tables;
  return all.map((table, number) => {
    const files = new Set([table.files[0], table.files.at(-1)]);
    return { ...table, number, title: [[...files].join(" … "), table.sheet].filter(Boolean).join(" · "), isAlone: all.length === 1 };
  });
}

/** @param {string | undefined} cell */
const numberIn = cell => /^\d[\d\s,.']*$/.test(cell ?? "") ? Number(cell?.replace(/[.,]0{1,2}$|\D/g, "")) : undefined;

/** @param {string} path */
const baseName = path => path.slice(path.lastIndexOf("/") + 1);

/** The text of the cell that a finding reports as not a whole number, if it can be corrected. @param {Finding} finding */
export function unreadableText({ code, contest, station, values }) {
  const isCorrectable = ["votes-not-a-number", "votes-written-otherwise", "votes-too-large"].includes(code) && contest && station && !addsUp();
  return isCorrectable ? `${values?.cell?.text ?? ""}` : "";
}

/** The rows that a finding is about, with the cells that it names. @param {Finding} finding @param {Table[]} tables @returns {Spot[]} */
export function spotsOf({ place, station, values }, tables) {
  const said = (/** @type {string} */ key) => Object.values(values?.[key] ?? {})[0];
  const [name, cell, stated] = [said("option") ?? said("column"), said("cell"), said("stated")];
  const fits = (/** @type {Row} */ row) => station ? row.station === station : stated === undefined || row.cells.some(one => numberIn(one) === stated);
  const isThere = (/** @type {Row} */ row) => row.line === place?.[1] && baseName(row.file) === baseName(place[0]) && (fits(row) || !row.station);
  const placed = tables.filter(({ rows }) => rows.some(isThere));
  return (placed.length > 0 ? placed : tables).flatMap(table => table.rows.filter(row => isThere(row) || (station && fits(row))).map(row => {
    const column = table.columns.find(({ position }) => row.cells[position - 1] === cell)
      ?? table.columns.find(({ header, role }) => typeof name === "string" && (isSameText(header, name) || role === name));
    return { table, row, column };
  }));
}

/** @param {Protocol} protocol @param {Correction} correction */
const isOfProtocol = ({ contest, station }, correction) =>
  correction.contest === contest.id && ["", station.constituency].includes(correction.constituency) && correction.station === station.id;

/** The counted stations of this name, or all of them. A ranked count has no figures to correct, and a lower commission corrects its own. @param {string} [name] @returns {Protocol[]} */
export const protocolsOf = name => (state.reply?.contests ?? []).filter(({ ranked }) => !ranked && !addsUp())
  .flatMap(contest => contest.stations.filter(({ id }) => !name || isSameText(id, name)).map(station => ({ contest, station })));

/** @param {Protocol} protocol @returns {Figure[]} */
export function figuresOf(protocol) {
  const { contest, station } = protocol;
  const options = contest.papers.find(({ constituency }) => constituency === station.constituency)?.options ?? [];
  const changes = election.corrections.filter(one => isOfProtocol(protocol, one));
  return [
    ...station.accounts.map(([id, value]) => ({ id, name: labelOf(words().roles, id), value, isVote: false })),
    ...options.map(({ id, name }, at) => ({ id, name: name[language()], value: station.votes[at], isVote: true })),
  ].map(figure => ({ ...figure, written: changes.find(change => change.figure === figure.id)?.old ?? figure.value }));
}

/** The figure that a cell holds: it has the cell's number, and its name if several have. @param {Figure[]} figures @param {Row} row @param {Column} column */
export function figureAt(figures, { cells }, { position, header, role }) {
  const equal = figures.filter(({ id, written, isVote }) => [numberIn(cells[position - 1]), cells[position - 1]].includes(written) && (role === "votes" || role === (isVote ? "option" : id)));
  return equal.length === 1 ? equal[0] : equal.find(({ name }) => [header, ...cells].some(text => isSameText(text, name)));
}

/** The protocols that fit a row best: a station has one in each contest and round. @param {Table} table @param {Row} row */
export function protocolsAt({ columns, areTotals }, row) {
  if (!areTotals || row.takenFor !== "counted") return [];
  const isAmong = (/** @type {string} */ use) => used(use).some(({ members }) => members.some(({ name }) => baseName(name) === baseName(row.file)));
  const isOfRound = (/** @type {Protocol} */ { contest }) => used("second-round").length === 0 || isAmong(contest.runoff ? "second-round" : "votes");
  const named = protocolsOf(row.station);
  // A station may be known by its region or its file too.
  const possible = named.length > 0 ? named : protocolsOf().filter(({ station }) => station.id.split("/").includes(row.station));
  const scored = possible.filter(isOfRound).map(protocol => {
    const figures = figuresOf(protocol);
    const isPlace = (/** @type {Column} */ { role, position }) => ["constituency", "contest", "region"].includes(role) && row.cells[position - 1] === protocol.station.constituency;
    return { protocol, score: columns.filter(column => figureAt(figures, row, column) || isPlace(column)).length };
  });
  const best = scored.reduce((most, { score }) => Math.max(most, score), 0);
  return scored.filter(({ score }) => score === best).map(({ protocol }) => protocol);
}
