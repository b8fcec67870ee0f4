// ---- The figures of the stations in report.html ---------------------------------------------------------------------------------------
/* global atob, decode, inflate */
/* exported reportedAnnulled, reportedStations */

// The layout of report.html is not specified, so these figures only explain a failed check. They never decide one.

/**
 * @typedef {"step" | { like?: number, rest?: number }} Predictor
 * @typedef {{ id: string, accounts: string[], constituencies: { id: string }[], stations: number, columns: Predictor[] }} PackedContest
 * @typedef {{ contest: string, constituency: string, station: string, accounts: Record<string, number>, votes: number[] }} ReportedStation
 */

/** The most bytes that the figures of the stations may have when they are decompressed. */
const MAX_PACKED_BYTES = 1 << 26;

class PackedReader {
  position = 0;

  /** @param {Uint8Array} bytes */
  constructor(bytes) { this.bytes = bytes; }

  /** Reads an unsigned LEB128 number. */
  number() {
    for (let sum = 0, unit = 1; this.position < this.bytes.length; unit *= 128) {
      const byte = this.bytes[this.position++];
      sum += (byte & 127) * unit;
      if (byte < 128) return sum;
    }
    throw new RangeError("the figures are truncated");
  }

  /** Reads names. One without a length is the previous one with its number incremented. @param {number} count */
  names(count) {
    /** @type {string[]} */
    const names = [];
    while (names.length < count) {
      const length = this.number();
      names.push(length > 0 ? decode(this.bytes.subarray(this.position, this.position += length - 1))
        : names[names.length - 1].replace(/\d+$/, digits => `${Number(digits) + 1}`.padStart(digits.length, "0")));
    }
    return names;
  }

  /** Reads a column, which is stored as the differences from a prediction. @param {number} count @param {Predictor} predictor @param {number[][]} earlier */
  column(count, predictor, earlier) {
    /** @type {number[]} */
    const column = [];
    const { like, rest } = predictor === "step" ? {} : predictor, [whole, ...parts] = rest === undefined ? [] : earlier.slice(rest);
    const predicted = (/** @type {number} */ row) => {
      if (whole) return parts.reduce((left, part) => left - part[row], whole[row]);
      if (like === undefined) return column[row - 1] ?? 0;
      return earlier[like][row - 1] > 0 ? Math.trunc(column[row - 1] * earlier[like][row] / earlier[like][row - 1]) : 0;
    };
    while (column.length < count) {
      const zigzag = this.number();
      column.push(predicted(column.length) + (zigzag % 2 ? -(zigzag + 1) / 2 : zigzag / 2));
    }
    return column;
  }
}

/**
 * Yields the stations that have a protocol in the report's list of stations. Throws if the list is damaged.
 * @param {string} html
 * @returns {Generator<ReportedStation>}
 */
function* reportedStations(html) {
  const [names, packed] = ["names", "stations"].map(id => new RegExp(` id="${id}">([^<]+)<`).exec(html)?.[1]);
  if (!names || !packed) return;
  const reader = new PackedReader(inflate(Uint8Array.from(atob(packed), letter => letter.charCodeAt(0)), MAX_PACKED_BYTES));
  for (const contest of /** @type {PackedContest[]} */ (JSON.parse(names).contests)) {
    const stations = reader.names(contest.stations);
    /** @type {number[][]} */
    const columns = [];
    for (const predictor of contest.columns) columns.push(reader.column(stations.length, predictor, columns));
    for (const [row, station] of stations.entries()) {
      const [, paper, isCounted, ...figures] = columns.map(column => column[row]);
      // An account is stored plus one, and as zero if it was not reported.
      const accounts = Object.fromEntries(contest.accounts.flatMap((name, i) => (figures[i] > 0 ? [[name, figures[i] - 1]] : [])));
      if (isCounted) yield { contest: contest.id, constituency: contest.constituencies[paper - 1].id, station, accounts, votes: figures.slice(contest.accounts.length) };
    }
  }
}

/** Returns the figures in a table of annulled figures, or `undefined` if there is no such table. @param {string} html @param {number} number From 1. */
function reportedAnnulled(html, number) {
  const start = html.indexOf(`aria-label="Annulled figures, not counted ${number}"`);
  if (start < 0) return undefined;
  return [...html.slice(start, html.indexOf("</table>", start)).matchAll(/<td class="number">([^<]*)/g)].map(([, cell]) => Number(cell.replace(/\D/g, "")));
}
