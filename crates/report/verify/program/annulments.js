// ---- Annulments and repeat voting (Law on Elections, Art. 66, 68, 82, 95, 96, 98, 112) --------------------------------------------------
/* global CUSTOM, canonical, elections, fail, held, quorum, referendumLaw, value */
/* exported annulledVoters, checkAnnulments, explainAnnulments, isAnnulled, leaveOpen, quorumAfterAnnulments */

/**
 * @typedef {{ station: string, constituency: string, voters?: number, ballots?: number, repeated?: boolean }} AnnulledStation
 * @typedef {{ area: string, place: string, date: string, votes_again: boolean, repeat_date?: string, part?: string, stations: AnnulledStation[] }} Annulment
 * @typedef {{ id: string, kind: Kind, annulments?: Annulment[], constituencies: { id: string }[] }} AnnulledContest
 * @typedef {object} AnnulledCase
 * @property {AnnulledContest} contest
 * @property {{ id: string, entitled?: number }} place
 * @property {{ regions: object[] }} election
 * @property {Map<string, { value: string }>} parameters
 * @property {number} stations
 * @property {object[]} steps
 * @property {(name: string) => bigint | null} account
 * @property {(list: object[], citation: object, key: string, values?: object) => void} note
 * @property {(citation: object, key: string, values?: object) => void} step
 * @property {(citation: object, key: string, values?: object) => void} flag
 * @property {(citation: object, name: string) => never} missing
 * @property {(citation: object, among: string[]) => string} reading
 */

/** The first days of the editions in which Art. 95 covers territorial units, constituencies, and the Kurultai. */
const [CONSTITUENCIES_FROM, KURULTAI_FROM] = ["2023-01-01", "2026-07-01"];

/** Returns the name of a contest's kind. @param {AnnulledContest} contest */
const kindName = ({ kind }) => (typeof kind === "string" ? kind : Object.keys(kind)[0]);

/** Whether the parameters are those of a release up to 0.7. @param {AnnulledCase} c */
const isFormerLaw = c => c.parameters.has("law-on-elections");

/** @param {AnnulledCase} c */
const isLawAtHand = c => c.parameters.get("law-on-elections")?.value !== "not-at-hand";

/** Returns the day from which Art. 95 covers territorial units. @param {AnnulledCase} c */
const unitsFrom = c => (isFormerLaw(c) ? "2007-05-21" : "2007-06-20");

/** Returns the constituency's stations of some annulments. @param {AnnulledCase} c @param {(annulment: Annulment) => boolean} isMeant */
const annulledStations = (c, isMeant) => (c.contest.annulments ?? []).filter(isMeant).flatMap(({ stations }) => stations).filter(station => station.constituency === c.place.id);

/** Returns the known voters of the annulled stations that are not counted. @param {AnnulledCase} c */
const annulledVoters = c => annulledStations(c, () => true).reduce((sum, { repeated, voters }) => sum + BigInt(repeated ? 0 : voters ?? 0), 0n);

/** Whether annulments leave no counted station, and none that votes again. @param {AnnulledCase} c */
const isAnnulled = c => c.stations === 0 && annulledStations(c, annulment => !annulment.votes_again).length > 0
  && annulledStations(c, annulment => annulment.votes_again).every(station => station.repeated);

/** Returns the provision under which a vote is annulled. @param {AnnulledCase} c @param {string} area @param {string} since */
function annulmentCitation(c, area, since) {
  const kind = kindName(c.contest), isWhole = area === "constituency";
  if (kind === "custom") return CUSTOM;
  if (kind === "recall") return elections("113-16");
  if (kind === "referendum") return referendumLaw(isFormerLaw(c) ? "31" : "31(5)");
  if (!isFormerLaw(c) && since >= KURULTAI_FROM && !isWhole) return elections(["president", "majilis-list"].includes(kind) ? "44(1-1)" : "44(2-1)");
  if (!isFormerLaw(c) && since >= CONSTITUENCIES_FROM && isWhole && kind === "majilis-constituency") return elections("95(1)");
  if (kind === "akim") return elections("113-11");
  if (kind === "maslikhat" && !isWhole) return elections("14");
  if (kind === "majilis-list") return elections(since < (area === "station" ? KURULTAI_FROM : unitsFrom(c)) ? "12" : isWhole ? "96" : "95");
  if (!isLawAtHand(c)) return elections("12");
  if (kind === "president") return elections(isWhole ? "64" : "68(3)");
  if (kind === "senate") return elections("82(2)");
  if (kind === "maslikhat") return elections("112(2)");
  return elections(area !== "station" && since >= CONSTITUENCIES_FROM ? "95" : isWhole ? "98(2)" : "12");
}

/** Leaves the seats of an annulled constituency to a repeat election. @param {AnnulledCase} c @param {string} since */
function leaveOpen(c, since) {
  const kind = kindName(c.contest);
  /** @type {Record<string, string>} */
  const articles = { president: "64", senate: "80", maslikhat: "110", akim: "113-9", recall: "113-16", "majilis-list": since < unitsFrom(c) ? "12" : "96", "majilis-constituency": "96" };
  c.step(articles[kind] ? elections(articles[kind]) : kind === "referendum" ? referendumLaw("31") : CUSTOM, "annulled-seat-open");
  return { kind: "repeat-election" };
}

/** Flags annulments in at least a quarter of the stations or regions. @param {AnnulledCase} c @param {string} since */
function flagQuarter(c, since) {
  const { kind, annulments = [] } = c.contest, stations = annulments.flatMap(annulment => annulment.stations);
  const article = kind === "president" && isLawAtHand(c) ? "66(2)" : kind === "majilis-list" && since >= KURULTAI_FROM && "95";
  /** @type {[string, string[], number][]} */
  const shares = [
    ["stations", stations.map(({ station }) => station), c.stations + stations.filter(({ repeated }) => !repeated).length],
    ["regions", annulments.filter(({ area }) => area === "region").map(({ place }) => place), c.election.regions.length],
  ];
  for (const [units, names, all] of shares) {
    const annulled = new Set(names).size;
    if (article && annulled > 0 && annulled * 4 >= all) c.flag(elections(article), `quarter-of-${units}-annulled`, { all: value.number(all), annulled: value.number(annulled) });
  }
}

/** Puts the steps of each annulment before the others. @param {AnnulledCase} c @param {{ kind: string }} outcome @param {string} since */
function explainAnnulments(c, outcome, since) {
  /** @type {object[]} */
  const steps = [];
  for (const annulment of c.contest.annulments ?? []) {
    const stations = annulment.stations.filter(station => station.constituency === c.place.id), repeated = stations.filter(station => station.repeated).length;
    /** @type {[string, number, string | undefined][]} */
    const candidates = [
      ["annulled", stations.length, annulment.date],
      ["repeat-voting-counted", repeated, annulment.repeat_date],
      ["repeat-voting-awaited", annulment.votes_again ? stations.length - repeated : 0, undefined],
    ];
    for (const [key, number, date] of candidates) {
      if (number > 0) c.note(steps, annulmentCitation(c, annulment.area, since), key, { ...(date && { date: { date } }), stations: value.number(number) });
    }
  }
  if (steps.length > 0 && outcome.kind !== "repeat-election") flagQuarter(c, since);
  c.steps.unshift(...steps);
}

/**
 * Decides a quorum. If it depends on whether annulled stations count, a ruling has to say so.
 * @param {AnnulledCase} c @param {object} citation @param {bigint} tookPart @param {bigint} entitled @param {object} bar
 */
function quorumAfterAnnulments(c, citation, tookPart, entitled, bar) {
  const excluded = annulledStations(c, annulment => !annulment.votes_again);
  /** @param {bigint} base @param {"voters" | "ballots"} figure @param {bigint} sign */
  const adjusted = (base, figure, sign) => {
    if (excluded.some(station => station[figure] === undefined)) return null;
    const result = excluded.reduce((sum, station) => sum + sign * BigInt(station[figure] ?? 0), base);
    return result < 0n ? 0n : result;
  };
  // A sum of the protocols lacks the annulled voters, while a stated number includes them.
  const isSum = c.place.entitled === undefined && c.account("on_list") !== null;
  const [fewer, all] = isSum ? [entitled, adjusted(entitled, "voters", 1n)] : [adjusted(entitled, "voters", -1n), entitled];
  /** @type {Record<string, (bigint | null)[]>} */
  const readings = { "without-annulled": [tookPart, fewer], "with-annulled-voters": [tookPart, all], "with-annulled-ballots": [adjusted(tookPart, "ballots", 1n), all] };
  const met = Object.values(readings).map(([part, whole]) => (part === null || whole === null ? null : held(part, whole, bar)));
  if (met[1] === true || met.every(answer => answer === false)) return quorum(c, citation, tookPart, entitled, bar);
  for (const [reading, [part, whole]] of Object.entries(readings)) {
    if (part !== null && whole !== null) c.step(citation, "quorum-by-reading", { entitled: value.number(whole), reading: { word: `reading-${reading}` }, took_part: value.number(part) });
  }
  const [part, whole] = readings[c.reading(citation, Object.keys(readings))];
  return quorum(c, citation, part ?? c.missing(citation, "in_boxes"), whole ?? c.missing(citation, "on_list"), bar);
}

/**
 * Checks that an annulled place has a row exactly for each station that voted again, and that a result with a repeat voting to come is provisional.
 * @param {AnnulledContest} contest @param {{ constituency: string, region?: string, stations: string[] }[]} rows @param {boolean} isProvisional
 */
function checkAnnulments({ id, constituencies, annulments = [] }, rows, isProvisional) {
  if (annulments.length === 0) return;
  const where = `record.election.contests, ${id}, annulments`;
  const counted = new Set(rows.flatMap(row => row.stations.map(station => canonical([row.constituency, station])))), seen = new Set();
  // Only the last annulment of a station says whether it is counted.
  for (const { stations, votes_again: votesAgain, repeat_date: day } of [...annulments].reverse()) {
    for (const { constituency, station, repeated = false } of stations) {
      const key = canonical([constituency, station]);
      const isAllowed = repeated ? votesAgain && day !== undefined : !votesAgain || isProvisional;
      if (!isAllowed || (!seen.has(key) && counted.has(key) !== repeated) || !constituencies.some(paper => paper.id === constituency)) fail("annulled-station", where, undefined, station);
      seen.add(key);
    }
  }
  const own = annulments.filter(({ area, part }) => area !== "station" && part === undefined);
  for (const { constituency, region, stations } of rows.filter(row => row.stations.length === 1)) {
    const isCovered = own.some(({ area, place }) => place === (area === "region" ? region : constituency));
    if (isCovered && !seen.has(canonical([constituency, stations[0]]))) fail("annulled-station", where, undefined, stations[0]);
  }
}
