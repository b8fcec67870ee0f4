// ---- The status of a result: whether stations are missing or a question is open ------------------------------------------------------
/* global editionsOf, groupBy */
/* exported countingIn, hasOpenFindings, isWhatIf, progressOf, statusOf */

/**
 * @typedef {{ counted: number, stations?: number }} Progress
 * @typedef {{ contest: string, stations?: number, reported?: number, missing?: { constituency?: string }[], regions?: string[] }} ExpectedStations
 * @typedef {{ code: string, values?: Record<string, { number?: number, text?: string }> }} StatusFinding
 * @typedef {object} StatusContest
 * @property {string} id
 * @property {any} kind
 * @property {string | { second: { follows: string } }} [round]
 * @property {{ threshold_in?: string, what_if?: object }} [lists]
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
 * @property {{ counts: { code: string, severity: string, found: number, accepted: number }[], listed: { finding: StatusFinding }[] }} findings
 * @property {{ determinations: { constituency: string, outcome: { kind: string } }[] }[]} results
 */

/** Whether a blocking finding has not been accepted. @param {StatusRecord} record */
const hasOpenFindings = ({ findings }) => findings.counts.some(({ severity, found, accepted }) => severity === "blocking" && accepted < found);

/** Whether a threshold, a method or a number of seats was tried in place of the election's own. @param {StatusRecord} record */
const isWhatIf = ({ election }) => election.contests.some(({ lists }) => lists?.what_if);

/** The findings that only say that a place has not reported. */
const NOT_REPORTED = ["station-missing", "runoff-lacks-station", "constituency-without-stations", "region-without-stations", "runoff-lacks-region", "part-missing",
  "repeat-voting-pending", "contest-without-rows", "protocol-without-figures"];

/** Returns the values of the findings with a code. @param {StatusRecord} record @param {string} code */
const valuesOf = ({ findings }, code) => findings.listed.filter(({ finding }) => finding.code === code).map(({ finding }) => finding.values ?? {});

/** Whether a blocking finding is neither accepted nor, in a provisional result, about figures that are still to come. @param {StatusRecord} record */
function hasOpenErrors(record) {
  /** @param {string} code */
  const isShort = code => ["stations-not-as-stated", "control-figure-differs"].includes(code)
    && valuesOf(record, code).every(({ counted, expected, stations }) => (counted?.number ?? 0) < ((expected ?? stations)?.number ?? 0));
  const open = record.findings.counts.filter(({ severity, found, accepted }) => severity === "blocking" && accepted < found);
  return open.some(({ code }) => !(record.provisional && (NOT_REPORTED.includes(code) || isShort(code))));
}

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
 * Returns a test for the constituencies of a contest that have a leader instead of an outcome. A provisional result still states a first round
 * that has led to a runoff, an annulled constituency and an open question.
 * @param {StatusRecord} record @param {number} index
 * @returns {(constituency: string) => boolean}
 */
function countingIn(record, index) {
  if (!record.provisional) return () => false;
  const { election: { contests }, sums, results } = record, progress = progressOf(record, index);
  const hasRunoff = contests.some(({ round }, i) => typeof round === "object" && round.second.follows === contests[index].id && Object.keys(sums[i].constituencies).length > 0);
  const open = new Set(results[index].determinations.filter(({ outcome }) => outcome.kind === "unresolved").map(({ constituency }) => constituency));
  // A constituency without a count is either annulled or incomplete.
  return id => Boolean(progress?.isIncomplete(id)) || !(hasRunoff || open.has(id) || !sums[index].constituencies[id]);
}

/**
 * Returns the status of a result apart from its signatures, as the name of a label and its values. The report has the same labels.
 * @param {StatusRecord} record
 * @returns {{ name: string, edition?: string } & Partial<Progress>}
 */
function statusOf(record) {
  const { election, edition, results } = record;
  const largest = election.contests.flatMap((_, index) => progressOf(record, index) ?? []).sort((a, b) => (b.stations ?? 0) - (a.stations ?? 0) || b.counted - a.counted)[0];
  const control = valuesOf(record, "control-figure-differs").find(({ figure, counted, expected, region, constituency, place }) =>
    record.provisional && figure?.text === "stations" && !(region ?? constituency ?? place) && (counted?.number ?? 0) < (expected?.number ?? 0));
  const provisional = control ? { name: "counting", counted: control.counted.number, stations: control.expected.number } : { name: "provisional" };
  if (largest?.stations) return { name: "counting", counted: largest.counted, stations: largest.stations };
  // A college of electors is no station.
  if (largest) return control || election.contests.some(({ kind }) => kind === "senate") ? provisional : { name: "counting-unknown", counted: largest.counted };
  const isCustom = election.contests.every(({ kind }) => kind.custom);
  if (!isCustom && editionsOf(record).findLast(({ from }) => from <= election.date)?.name !== edition.name) return { name: "other-edition", edition: edition.name };
  if (hasOpenErrors(record) || results.some(({ determinations }) => determinations.some(({ outcome }) => outcome.kind === "unresolved"))) return { name: "open" };
  if (record.provisional) return provisional;
  if (isWhatIf(record)) return { name: "what-if" };
  return { name: isCustom && !record.commission ? "unofficial" : "counted" };
}
