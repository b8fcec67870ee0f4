// ---- The summary table and the deputies of the lists, which follow from other members of a record ---------------------------------------
/* global ACCOUNTS, canonical, fail, groupBy, total */
/* exported checkDerived */

/**
 * @typedef {{ stations: number, votes: number[], accounts: Record<string, { sum: number, stations: number }> }} Sum
 * @typedef {{ option: string, seats: number, vacant?: number }} Won
 * @typedef {string | { maslikhat?: object, custom?: object }} Kind
 * @typedef {{ contest: string, constituency: string, option: string, names: string[], chosen?: number[] }} PartyList
 * @typedef {object} DerivedRecord
 * @property {boolean} [provisional]
 * @property {{ in_force_from: string, parameters: { key: string, value: string }[] }} edition
 * @property {{ contests: { id: string, kind: Kind }[] }} election
 * @property {{ contest: string, constituencies: Record<string, Sum> }[]} sums
 * @property {{ determinations: { constituency: string, outcome: { kind: string, seats?: Won[] } }[] }[]} results
 * @property {{ figures: { contest: string, constituency: string, count: Sum }[] }} [parts]
 * @property {PartyList[]} [lists]
 * @property {object[]} [deputies]
 */

/** Adds up counts. An account that some station did not report is a dash. @param {Sum[]} counts */
function addedUp(counts) {
  /** @param {(count: Sum) => number} figure */
  const added = figure => total(counts.map(count => BigInt(figure(count))));
  /** @param {string} name */
  const account = name => counts.every(count => count.accounts[name]?.stations === count.stations) ? added(count => count.accounts[name].sum) : "–";
  return [added(count => count.stations), ...counts[0].votes.map((_, at) => added(count => count.votes[at])), ...ACCOUNTS.map(account)].join(" ");
}

/** Checks that the rows of the summary table add up to the sums of each ballot paper. @param {DerivedRecord} record */
function checkSummaryTable(record) {
  for (const rows of groupBy(record.parts?.figures ?? [], row => canonical([row.contest, row.constituency])).values()) {
    const { contest, constituency } = rows[0];
    const where = `record.parts.figures: ${contest}, ${constituency}`;
    const sum = record.sums.find(sums => sums.contest === contest)?.constituencies[constituency];
    if (!sum || rows.some(row => row.count.votes.length !== sum.votes.length)) fail("parts-sum", where);
    const [expected, found] = [addedUp([sum]), addedUp(rows.map(row => row.count))];
    if (found !== expected) fail("parts-sum", where, expected, found);
  }
}

/** Returns what decides who of a list sits (Law on Elections, Art. 97-1 and 111-1). @param {Kind} kind @param {DerivedRecord["edition"]} edition */
function seatingOf(kind, { in_force_from: from, parameters }) {
  const get = (/** @type {string} */ key) => parameters.find(parameter => parameter.key === key)?.value;
  // Releases up to 0.7 have the first parameter, and lacked most wordings of the law.
  if (kind === "majilis-list" && get("law-on-elections")) return from === "2004-04-14" ? "list-order" : from >= "2022-11-05" ? "party-choice" : "not-established";
  if (kind === "majilis-list") return get("list-seating") ?? "not-established";
  return typeof kind === "object" && (kind.maslikhat || kind.custom) ? "party-choice" : "not-established";
}

/** Returns the deputies of a list. @param {string} seating @param {PartyList | undefined} list @param {Won} won */
function deputiesOf(seating, list, { option, seats, vacant = 0 }) {
  const { names = [], chosen = [] } = list ?? {};
  const taken = seats - vacant;
  let basis = seating;
  if (seating !== "not-established" && !list) basis = "not-given";
  else if (seating === "party-choice" && chosen.length > taken) basis = "too-many";
  else if (seating === "party-choice" && chosen.length === 0) basis = "not-chosen";
  const named = names.map((name, at) => ({ name, position: at + 1 }))
    .filter(({ position }) => basis === "list-order" ? position <= taken : basis === "party-choice" && chosen.includes(position));
  return { option, basis, named, seats, open: taken - named.length, vacant };
}

/** Checks that the named deputies follow from the lists and the seats. @param {DerivedRecord} record */
function checkDeputies(record) {
  const lists = record.provisional ? [] : record.lists ?? [];
  /** @type {string[]} */
  const due = [];
  for (const [at, { id: contest, kind }] of (lists.length > 0 ? record.election.contests : []).entries()) {
    for (const { constituency, outcome } of record.results[at]?.determinations ?? []) {
      for (const won of (outcome.seats ?? []).filter(({ seats }) => seats > 0)) {
        const list = lists.find(one => one.contest === contest && one.constituency === constituency && one.option === won.option);
        due.push(canonical({ contest, constituency, ...deputiesOf(seatingOf(kind, record.edition), list, won) }));
      }
    }
  }
  const found = (record.deputies ?? []).map(deputies => canonical(deputies));
  const [lacking, wrong] = [due.find(one => !found.includes(one)), found.find(one => !due.includes(one))];
  if (lacking || wrong || due.length !== found.length) fail("deputies", "record.deputies", lacking, wrong);
}

/** @param {DerivedRecord} record */
function checkDerived(record) {
  checkSummaryTable(record);
  checkDeputies(record);
}
