// ---- The status of a result: whether stations are missing or a question is open ------------------------------------------------------
/* global editionsOf, groupBy */
/* exported hasOpenFindings, progressOf, statusOf */

/**
 * @typedef {{ counted: number, stations?: number }} Progress
 * @typedef {{ contest: string, stations?: number, reported?: number, missing?: { constituency?: string }[], regions?: string[] }} ExpectedStations
 * @typedef {object} StatusContest
 * @property {string} id
 * @property {any} kind
 * @property {{ threshold_in?: string }} [lists]
 * @property {{ id: string }[]} constituencies
 * @property {{ votes_again: boolean, stations: { constituency: string, repeated?: boolean }[] }[]} [annulments]
 * @typedef {object} StatusRecord
 * @property {string} program
 * @property {boolean} provisional
 * @property {object} [commission]
 * @property {{ name: string }} edition
 * @property {{ date: string, contests: StatusContest[] }} election
 * @property {{ constituencies: Record<string, { stations: number }> }[]} sums
 * @property {ExpectedStations[]} [expected]
 * @property {{ counts: { severity: string, found: number, accepted: number }[] }} findings
 * @property {{ determinations: { outcome: { kind: string } }[] }[]} results
 */

/** Whether a blocking finding has not been accepted. @param {StatusRecord} record */
const hasOpenFindings = ({ findings }) => findings.counts.some(({ severity, found, accepted }) => severity === "blocking" && accepted < found);

/**
 * Returns the progress of a contest, and a test for the constituencies that may be incomplete. Returns `undefined` if no station is missing.
 * @param {StatusRecord} record @param {number} index
 * @returns {Progress & { isIncomplete: (constituency: string) => boolean } | undefined}
 */
function progressOf(record, index) {
  if (!record.provisional) return undefined;
  const contest = record.election.contests[index], counts = record.sums[index].constituencies;
  const expected = record.expected?.find(entry => entry.contest === contest.id);
  const { missing = [], regions = [], stations = 0 } = expected ?? {};
  const counted = expected?.reported ?? Object.values(counts).reduce((sum, count) => sum + count.stations, 0);

  const annulments = contest.annulments ?? [];
  const excluded = new Set(annulments.flatMap(entry => (entry.votes_again ? [] : entry.stations)).map(station => station.constituency));
  for (const station of annulments.flatMap(entry => (entry.votes_again ? entry.stations : []))) if (!station.repeated) excluded.delete(station.constituency);
  /** @param {string} id */
  const isUnreported = id => !counts[id] && !excluded.has(id);
  const lacksRows = contest.constituencies.some(({ id }) => isUnreported(id)) || (counted === 0 && !contest.constituencies.some(({ id }) => !counts[id]));
  if (!missing.length && !regions.length && stations <= counted && !lacksRows) return undefined;

  const isOneCount = contest.constituencies.length === 1 || (contest.kind.custom?.rule === "party-list" && contest.lists?.threshold_in === "nation");
  const places = groupBy(missing, station => station.constituency ?? "");
  const areAllPlaced = !places.has("") && !regions.length && stations <= counted + missing.length;
  return { counted, stations: stations > counted ? stations : undefined, isIncomplete: id => isOneCount || !areAllPlaced || places.has(id) || isUnreported(id) };
}

/**
 * Returns the status of a result apart from its signatures, as the name of a label and its values. The report has the same labels.
 * @param {StatusRecord} record
 * @returns {{ name: string, edition?: string } & Partial<Progress>}
 */
function statusOf(record) {
  const { election, edition, results } = record;
  const largest = election.contests.flatMap((_, index) => progressOf(record, index) ?? []).sort((a, b) => (b.stations ?? 0) - (a.stations ?? 0) || b.counted - a.counted)[0];
  if (largest) return { name: largest.stations ? "counting" : "counting-unknown", counted: largest.counted, stations: largest.stations };
  const isCustom = election.contests.every(({ kind }) => kind.custom);
  if (!isCustom && editionsOf(record).findLast(({ from }) => from <= election.date)?.name !== edition.name) return { name: "other-edition", edition: edition.name };
  if (hasOpenFindings(record) || results.some(({ determinations }) => determinations.some(({ outcome }) => outcome.kind === "unresolved"))) return { name: "open" };
  if (record.provisional) return { name: "provisional" };
  return { name: isCustom && !record.commission ? "unofficial" : "counted" };
}
