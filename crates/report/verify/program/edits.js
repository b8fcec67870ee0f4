// ---- Which figure was edited ------------------------------------------------------------------------------------------------------------
/* global ACCOUNTS, canonical, decode, groupBy, reportedAnnulled, reportedStations */
/* exported annulledEdits, editsOf, stationEdits */

/**
 * @typedef {{ id: string, options: { id: string }[] }} EditedPlace
 * @typedef {{ accounts: Record<string, number>, votes: Record<string, number> }} AnnulledFigures
 * @typedef {AnnulledStation & { figures: AnnulledFigures }} AnnulledProtocol
 * @typedef {{ id: string, votes_each?: number, constituencies: EditedPlace[], annulments?: Annulment[] }} EditedContest
 * @typedef {{ constituency: string, station: string, where: string, count: Sum }} StationRow
 * @typedef {object} EditedResult
 * @property {Map<string, Uint8Array>} files
 * @property {{ election: { contests: EditedContest[] } }} record
 * @property {Map<string, { contest: EditedContest, stations: StationRow[] }>} [contests]
 * @typedef {{ option?: { id: string }, account?: string }} Line A line of a protocol.
 */

/**
 * @typedef {object} EditFields A figure that differs from its copy.
 * @property {"station" | "annulled" | "derived"} kind
 * @property {EditedContest} contest
 * @property {EditedPlace} place
 * @property {string[]} stations Several if only their sum is known.
 * @property {number} [found]
 * @property {number} [expected]
 * @property {string} [where]
 * @typedef {EditFields & Line} Edit
 */

/** The most edited figures that are named. */
const MAX_EDITS = 10;

/** @param {EditedPlace} place @returns {Line[]} */
const linesOf = ({ options }) => [...ACCOUNTS.map(account => ({ account })), ...options.map(option => ({ option }))];

/**
 * Yields the figures of stations in which results.csv differs from report.html.
 * @param {EditedResult} result @param {string} html
 * @returns {Generator<Edit>}
 */
function* stationEdits({ contests }, html) {
  const rows = new Map([...contests?.values() ?? []].flatMap(({ contest, stations }) =>
    stations.map(row => [canonical([contest.id, row.constituency, row.station]), { ...row, contest }])));
  for (const { contest: id, constituency, station, accounts, votes } of reportedStations(html)) {
    const row = rows.get(canonical([id, constituency, station])), place = row?.contest.constituencies.find(paper => paper.id === constituency);
    if (!row || !place) continue;
    const { contest, count, where } = row;
    // The report omits an account that only some stations of a merged row reported.
    const written = [...ACCOUNTS.map(name => (count.accounts[name]?.stations === count.stations ? count.accounts[name].sum : undefined)), ...count.votes];
    const reported = [...ACCOUNTS.map(name => accounts[name]), ...votes];
    for (const [i, found] of written.entries()) {
      if (found !== reported[i]) yield { kind: "station", contest, place, stations: [station], ...linesOf(place)[i], found, expected: reported[i], where };
    }
  }
}

/** Returns the number of ballots that follows from a station's figures. @param {AnnulledFigures} figures @param {EditedContest} contest */
function ballotsOf({ accounts, votes }, { votes_each: each = 1 }) {
  const valid = (each > 1 ? accounts.valid : undefined) ?? Math.ceil(Object.values(votes).reduce((sum, n) => sum + n, 0) / each);
  return accounts.in_boxes ?? valid + (accounts.invalid ?? 0) + (accounts.not_counted ?? 0);
}

/**
 * Compares the stations of one annulment in one constituency with their sums in report.html.
 * @param {EditedContest} contest @param {EditedPlace} place @param {AnnulledProtocol[]} stations @param {number[]} reported
 * @returns {Edit[]}
 */
function compareAnnulled(contest, place, stations, reported) {
  /** @param {AnnulledProtocol[]} some @param {Line} line */
  const sumOf = (some, { option, account = "" }) => some.reduce((sum, { figures }) => sum + (option ? figures.votes[option.id] : figures.accounts[account]), 0);
  const lines = linesOf(place).filter(line => !Number.isNaN(sumOf(stations, line)));
  if (lines.length !== reported.length) return [];
  // A station's ballots and voters repeat its figures, so they show which station was edited.
  const contradictions = stations.flatMap(({ station, ballots, voters, figures }) => [
    { account: "in_boxes", found: ballots, expected: ballotsOf(figures, contest) },
    { account: "on_list", found: voters, expected: figures.accounts.on_list ?? voters },
  ].filter(({ found, expected }) => found !== expected).map(figure => /** @type {Edit} */ ({ kind: "derived", contest, place, stations: [station], ...figure })));
  const edits = lines.flatMap((line, i) => {
    const excess = sumOf(stations, line) - reported[i];
    const [only, ...others] = contradictions.filter(({ account, found = 0, expected = 0 }) => expected - found === excess && (account === "on_list") === (line.account === "on_list"));
    const edited = only && others.length === 0 ? stations.filter(({ station }) => station === only.stations[0]) : stations, found = sumOf(edited, line);
    return excess ? [/** @type {Edit} */ ({ kind: "annulled", contest, place, stations: edited.map(({ station }) => station), ...line, found, expected: found - excess })] : [];
  });
  return edits.length > 0 ? edits : contradictions;
}

/**
 * Yields the annulled figures in which record.json differs from report.html, or from itself.
 * @param {EditedResult} result @param {string} html
 * @returns {Generator<Edit>}
 */
function* annulledEdits({ record }, html) {
  let tables = 0;
  for (const contest of record.election.contests) {
    for (const [id, stations] of (contest.annulments ?? []).flatMap(annulment => [...groupBy(annulment.stations, station => station.constituency)])) {
      const reported = reportedAnnulled(html, tables += 1), place = contest.constituencies.find(paper => paper.id === id);
      if (reported && place) yield* compareAnnulled(contest, place, /** @type {AnnulledProtocol[]} */ (stations.filter(station => "figures" in station)), reported);
    }
  }
}

/**
 * Returns the first edits that `search` finds. A report that is missing or damaged explains nothing.
 * @param {EditedResult} result @param {(result: EditedResult, html: string) => Iterable<Edit>} search
 */
function editsOf(result, search) {
  /** @type {Edit[]} */
  const edits = [];
  try {
    for (const edit of search(result, decode(result.files.get("report.html") ?? new Uint8Array()))) if (edits.push(edit) === MAX_EDITS) break;
  } catch {
    return [];
  }
  return edits;
}
