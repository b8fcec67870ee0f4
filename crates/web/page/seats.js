// Finds a column that seems to give each constituency its own seats, while one number is taken for all of them.
import { election, isNewCount, sides } from "./election.js";
import { namesColumn, tablesOf } from "./tables.js";

const PLACE_ROLES = ["constituency", "place", "region", "station"];

/** Whether the user has given this column its role. @param {Column} column */
const hasChosenRole = column => election.choices.some(({ options }) => options.some(([name, value]) => name === "column" && namesColumn(sides(value)[1], column)));

/**
 * Returns an unused column of small numbers, and the column of places in each of which that number is the same.
 * @param {Reply} reply @returns {{ table: Table, seats: Column, place: Column } | undefined}
 */
export function seatColumns(reply) {
  const { kind, rule } = election.fields;
  if (!isNewCount() || election.readsSeats || (kind === "custom" ? rule !== "party-list" : kind !== "maslikhat")) return undefined;
  for (const table of tablesOf(reply).filter(({ areTotals }) => areTotals)) {
    const rows = table.rows.filter(({ takenFor }) => takenFor === "counted");
    /** @param {Column[]} columns */
    const distinct = (...columns) => new Set(rows.map(({ cells }) => JSON.stringify(columns.map(({ position }) => cells[position - 1])))).size;
    const places = PLACE_ROLES.flatMap(role => table.columns.filter(column => column.role === role && distinct(column) > 1));
    const hasLists = rule === "party-list" || table.columns.some(({ role }) => role === "party");
    for (const seats of table.columns.filter(column => hasLists && column.role === "none" && !hasChosenRole(column))) {
      const place = places.find(column => distinct(column, seats) === distinct(column));
      if (place && rows.every(({ cells }) => /^[1-9]\d{0,2}$/.test(cells[seats.position - 1]))) return { table, seats, place };
    }
  }
  return undefined;
}
