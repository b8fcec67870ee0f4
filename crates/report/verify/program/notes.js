// ---- The summary table and the deputies of the lists, which a record holds as notes ------------------------------------------------------
/* global ACCOUNTS, canonical, fail, groupBy, total */
/* exported checkNotes */

/**
 * @typedef {{ text?: string, option?: string, number?: number }} NoteValue
 * @typedef {{ code: string, severity: string, contest?: string, values?: Record<string, NoteValue> }} Note
 * @typedef {{ stations: number, votes: number[], accounts?: Record<string, { sum: number, stations: number }> }} Sum
 * @typedef {{ option: string, seats: number, vacant?: number }} Won
 * @typedef {string | { maslikhat?: object, custom?: object }} Kind
 * @typedef {object} NotedRecord
 * @property {boolean} [provisional]
 * @property {{ in_force_from: string }} edition
 * @property {{ contests: { id: string, kind: Kind }[] }} election
 * @property {{ contest: string, constituencies: Record<string, Sum> }[]} sums
 * @property {{ determinations: { constituency: string, outcome: { kind: string, seats?: Won[] } }[] }[]} results
 * @property {{ listed: { finding: Note }[] }} findings
 */

/** @param {NotedRecord} record @param {string} code */
const notesOf = (record, code) => record.findings.listed.map(({ finding }) => finding).filter(note => note.code === code);

/** @param {Note | undefined} note @param {string} key */
const noteText = (note, key) => note?.values?.[key]?.text ?? note?.values?.[key]?.option ?? "";

/** Checks that the rows of the summary table add up to the sums of each ballot paper. @param {NotedRecord} record */
function checkSummaryTable(record) {
  const papers = groupBy(notesOf(record, "part-figures"), note => canonical([note.contest ?? "", noteText(note, "paper")]));
  for (const rows of papers.values()) {
    const [contest, paper] = [rows[0].contest, noteText(rows[0], "paper")];
    const where = `part-figures: ${contest}, ${paper}`;
    const sum = record.sums.find(sums => sums.contest === contest)?.constituencies[paper];
    const votes = rows.map(row => noteText(row, "votes").split(" "));
    if (!sum || votes.some(row => row.length !== sum.votes.length || row.some(cell => !/^\d+$/.test(cell)))) fail("parts-sum", where);
    /** Adds up a figure, unless a row lacks it. @param {string} name */
    const added = name => {
      const figures = rows.flatMap(row => row.values?.[name]?.number ?? []);
      return figures.length === rows.length ? `${total(figures.map(BigInt))}` : "–";
    };
    /** @param {string} name */
    const account = name => sum.accounts?.[name]?.stations === sum.stations ? `${sum.accounts[name].sum}` : "–";
    const expected = [sum.stations, ...sum.votes, ...ACCOUNTS.map(account)].join(" ");
    const found = [added("stations"), ...sum.votes.map((_, at) => total(votes.map(row => BigInt(row[at])))), ...ACCOUNTS.map(added)].join(" ");
    if (found !== expected) fail("parts-sum", where, expected, found);
  }
}

/** Returns what decides who of a list sits (Law on Elections, Art. 97-1 and 111-1). @param {Kind} kind @param {string} editionFrom */
function seatingOf(kind, editionFrom) {
  if (kind === "majilis-list") return editionFrom === "2004-04-14" ? "list-order" : editionFrom >= "2022-11-05" ? "party-choice" : "not-established";
  return typeof kind === "object" && (kind.maslikhat || kind.custom) ? "party-choice" : "not-established";
}

/** Returns the severity and the values of the note on the deputies of a list. @param {string} seating @param {Note | undefined} list @param {Won} won */
function deputiesOf(seating, list, { seats, vacant = 0 }) {
  const [names, chosen] = ["names", "chosen"].map(key => noteText(list, key).split("; ").filter(Boolean));
  const taken = seats - vacant;
  let basis = seating;
  if (seating !== "not-established" && !list) basis = "not-given";
  else if (seating === "party-choice" && chosen.length > taken) basis = "too-many";
  else if (seating === "party-choice" && chosen.length === 0) basis = "not-chosen";
  const positions = names.map((_, at) => at + 1).filter(at => basis === "list-order" ? at <= taken : basis === "party-choice" && chosen.includes(`${at}`));
  return {
    severity: ["not-given", "too-many"].includes(basis) ? "warning" : "note",
    values: {
      basis: { text: basis },
      names: { text: positions.map(at => names[at - 1]).join("; ") },
      positions: { text: positions.join("; ") },
      seats: { number: seats },
      open: { number: taken - positions.length },
      vacant: { number: vacant },
    },
  };
}

/** Checks that the named deputies follow from the lists and the seats. @param {NotedRecord} record */
function checkDeputies(record) {
  const lists = record.provisional ? [] : notesOf(record, "list-candidates");
  /** @type {string[]} */
  const due = [];
  for (const [at, { id: contest, kind }] of (lists.length > 0 ? record.election.contests : []).entries()) {
    for (const { constituency, outcome } of record.results[at]?.determinations ?? []) {
      for (const won of (outcome.seats ?? []).filter(({ seats }) => seats > 0)) {
        const list = lists.find(note => note.contest === contest && noteText(note, "paper") === constituency && noteText(note, "list") === won.option);
        const { severity, values } = deputiesOf(seatingOf(kind, record.edition.in_force_from), list, won);
        due.push(canonical({ code: "list-deputies", contest, severity, values: { ...values, paper: { text: constituency }, list: { option: won.option } } }));
      }
    }
  }
  const found = notesOf(record, "list-deputies").map(note => canonical(note));
  const [lacking, wrong] = [due.find(note => !found.includes(note)), found.find(note => !due.includes(note))];
  if (lacking || wrong || due.length !== found.length) fail("deputies", "list-deputies", lacking, wrong);
}

/** @param {NotedRecord} record */
function checkNotes(record) {
  checkSummaryTable(record);
  checkDeputies(record);
}
