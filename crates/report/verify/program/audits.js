// ---- Audits by hand -------------------------------------------------------------------------------------------------------------------------
// Written from docs/audit-record.md: an audit is made again from the result, its seed and its counts, and compared with what it says.

const AUDIT_FORMAT = "saylau-audit-1", AUDIT = "audit.json", COUNTS = "counts.csv", SLIPS = "slips.html";
const BILLION = 10n ** 9n, CHANCE = 10n ** 12n, MOST_DRAWS = 10000;
const DECIDED_OTHERWISE = ["decided-by-lot", "decided-by-ruling", "reading-chosen", "second-round-tied", "runoff-share-reached", "runoff-share-missed", "nobody-took-part", "equal-votes-for-seats"];

/** The comparisons that hold an outcome up: a weight for each line of the ballot paper and a last one for ballots without a valid vote, and a constant. */
function comparisonsOf(contest, place, { outcome, steps }, parameters) {
  const { options } = place, step = (...keys) => steps.find(s => keys.includes(s.key)), at = id => options.findIndex(o => o.id === id);
  const unconfirmed = () => fail("audit-unconfirmed", `${contest.id}, ${place.id}`);
  if (step("annulled-seat-open")) return [];
  if ((contest.votes_each ?? 1) > 1 || contest.ranked || isRanked(contest) || ["unresolved", "leads"].includes(outcome.kind) || step(...DECIDED_OTHERWISE, "nation-base")) unconfirmed();
  const ofValid = (steps.find(s => s.key.startsWith("base-"))?.key ?? "base-valid") === "base-valid";
  const weigh = (parts, ofBase = 0n, constant = 0n) => {
    const weights = [...options.map(() => ofBase), ofValid ? 0n : ofBase];
    for (const [i, weight] of parts) weights[i] += weight;
    return { weights, constant };
  };
  // All numbers are whole: "not less than" is "more than" with one more.
  const orEqual = (kind, met) => ((kind === "more_than") === met ? 0n : 1n);
  const atBar = (i, bar, met) => {
    const { kind, n, d } = readBar(bar), sign = met ? 1n : -1n;
    return weigh([[i, sign * d]], -sign * n, orEqual(kind, met));
  };
  const contenders = [...options.keys()].filter(i => ["contender", "write-in", "no"].includes(options[i].role));
  const quorums = steps.filter(s => /^(sitting-)?quorum-(reached|missed)$/.test(s.key)).map(({ comparison: { whole, bar, met } }, nth) => {
    const { kind, n, d } = readBar(bar), sign = met ? 1n : -1n, one = weigh([], sign * d, orEqual(kind, met) - sign * n * BigInt(whole));
    // The Senate's is missed only where those with an invalid ballot would not make it either.
    if (contest.kind === "senate" && !met) one.weights.fill(-d);
    // An election's own quorum comes before any base, and counts every ballot.
    else if (nth === 0 && steps[0].key.startsWith("quorum-")) one.weights.fill(sign * d);
    return one;
  });
  if (outcome.kind === "not-valid") return quorums;
  const found = [weigh([], 1n), ...quorums];
  if (["seats", "not-distributed"].includes(outcome.kind)) return [...found, ...seatsHeld({ contest, place, outcome, steps, parameters, step, at, weigh, atBar, contenders })];
  if (!["adopted", "not-adopted"].includes(outcome.kind)) {
    const refusals = step("no-prevails")?.values.options.options ?? [];
    const places = [...outcome.elected ?? outcome.between ?? [], ...refusals].map(at), reached = step("majority-reached"), missed = step("majority-missed");
    if (reached) found.push(atBar(places[0], reached.comparison.bar, true));
    else if (missed) found.push(...contenders.map(i => atBar(i, missed.comparison.bar, false)));
    return [...found, ...places.flatMap(from => contenders.filter(to => !places.includes(to)).map(to => weigh([[from, 1n], [to, -1n]])))];
  }
  const yes = options.findIndex(o => o.role === "yes"), { key, comparison } = step("question-adopted", "question-not-adopted");
  const together = atBar(yes, comparison.bar, comparison.met), share = parameters.get("referendum-regions")?.value;
  if (!contest.kind.referendum || share === "none" || contest.kind.referendum.amends_constitution === false || key === "question-not-adopted") return [...found, together];
  // Of the regions that are as the outcome needs them, the clearest ones, as many as it needs.
  const regions = steps.filter(s => s.key === "region-majority" || s.key === "region-no-majority"), adopted = outcome.kind === "adopted";
  if (!regions.length) unconfirmed();
  const enough = Number(least(BigInt(regions.length), readBar({ not_less_than: share }))), needed = adopted ? enough : regions.length - enough + 1;
  const lead = ({ comparison: { part, whole } }) => (whole ? Number((BigInt(Math.abs(2 * part - whole)) * 1000000n) / BigInt(whole)) : Infinity);
  const clearest = regions.filter(s => s.comparison.met === adopted).sort((a, b) => (lead(a) === lead(b) ? 0 : lead(b) - lead(a))).slice(0, needed);
  return [...found, ...(adopted ? [together] : []), ...clearest.map(s => ({ ...atBar(yes, s.comparison.bar, adopted), region: s.values.region.text }))];
}

/** The same of party lists: who clears the bar, and which seat each has rather than another. */
function seatsHeld({ contest, place, outcome, steps, parameters, step, at, weigh, atBar, contenders }) {
  const found = [], admitted = [], number = v => BigInt(v.number);
  for (const { key, values, comparison } of steps) {
    if (["list-admitted", "list-below-bar", "own-bar-met", "own-bar-missed"].includes(key)) found.push(atBar(at(values.list.option), comparison.bar, comparison.met));
    if (["list-admitted", "own-bar-met", "list-admitted-without-bar"].includes(key)) admitted.push(at(values.list.option));
  }
  const together = weight => admitted.map(list => [list, weight]);
  if (outcome.kind !== "seats") return admitted.length ? [...found, weigh(together(-1n), 0n, 1n)] : found;
  const rest = step("rest-of-seats"), quota = step("quota");
  if (rest) {
    const [only] = admitted, { factor, seats } = step("reduced-seats", "reduced-seats-least").values, next = at(step("next-list-admitted").values.list.option);
    const [above, below] = factor.fraction.map(BigInt), given = number(seats), left = number(rest.values.seats), claim = (given + left) * above;
    found.push(...contenders.filter(other => other !== only && other !== next).map(other => weigh([[next, 1n], [other, -1n]])));
    const ofNext = seats_ => (step("next-list-in-quota") ? seats_ * below : 0n) - claim;
    if (left > 0n) found.push(weigh([[only, (given + 1n) * below], [next, ofNext(given + 1n)]]));
    const fewest = BigInt(parameters.get(`${contest.kind.maslikhat ? "maslikhat-" : ""}single-list-least-seats`).value);
    if (given > fewest) found.push(weigh([[only, -given * below], [next, -ofNext(given)]], 0n, 1n));
    return found;
  }
  found.push(weigh(together(1n)));
  const won = list => BigInt(outcome.seats.find(s => s.option === place.options[list].id)?.seats ?? 0);
  const divisor = (list, name) => BigInt(steps.find(s => s.key === "average-seats" && at(s.values.list.option) === list).values[name].fraction[1]);
  for (const from of admitted.filter(list => won(list) > 0n)) for (const to of admitted.filter(list => list !== from)) {
    if (quota) {
      const seats = number(quota.values.seats), earlier = quota.citation.act === "elections" && place.options[from].registered < place.options[to].registered;
      found.push(weigh([...together(won(to) + 1n - won(from)), [from, seats], [to, -seats]], 0n, earlier ? 1n : 0n));
    } else found.push(weigh([[from, divisor(to, "next")], [to, -divisor(from, "last")]]));
  }
  return found;
}

const weighed = (weights, ballots) => weights.reduce((sum, weight, i) => sum + weight * ballots[i], 0n);

/** What is drawn from: the rows of `results.csv` with their comparisons, and the stations that they make, each with its error bound. */
function auditFrame({ record, contests }, terms) {
  const parameters = new Map(record.edition.parameters.map(p => [p.key, p])), rows = [], asserted = [];
  const inScope = one => terms.constituency === undefined || one.constituency === terms.constituency;
  for (const id of terms.contests) {
    const { contest, stations } = contests.get(id), within = new Map(), places = new Map(contest.constituencies.map(place => [place.id, place]));
    for (const one of record.results.find(r => r.contest === id).determinations.filter(inScope)) {
      const place = places.get(one.constituency);
      const held_ = comparisonsOf(contest, withOthers(contest, place, parameters), one, parameters).map(comparison => ({ contest: id, constituency: place.id, lead: comparison.constant, ...comparison }));
      within.set(place.id, held_);
      asserted.push(...held_);
    }
    for (const { region, constituency, station, count } of stations.filter(inScope)) {
      const line = name => (count.accounts[name]?.stations === count.stations ? BigInt(count.accounts[name].sum) : null);
      const votes = count.votes.map(BigInt), cast = total(votes), invalid = line("invalid"), boxes = line("in_boxes") ?? cast;
      const reported = [...votes, invalid !== null ? invalid + (line("not_counted") ?? 0n) : boxes > cast ? boxes - cast : 0n];
      const all = total(reported), most = line(terms.bound);
      if (most === null) fail("audit-bound", `${id}, ${station}`, terms.bound);
      rows.push({ contest: id, region, constituency, station, reported, most: most > all ? most : all, within: within.get(constituency).filter(c => c.region === undefined || c.region === region) });
    }
  }
  for (const { within, reported } of rows) for (const one of within) one.lead += weighed(one.weights, reported);
  const open = asserted.find(one => one.lead <= 0n);
  if (open) fail("audit-unconfirmed", `${open.contest}, ${open.constituency}`);
  const positions = new Map(rows.map((row, i) => [row, i]));
  const stations = [...groupBy(rows, row => canonical([row.region ?? "", row.station])).values()]
    .flatMap(same => (new Set(same.map(row => row.contest)).size === same.length ? [same] : same.map(row => [row]))).map(same => ({ rows: same, first: positions.get(same[0]), bound: 0n }));
  stations.sort((a, b) => a.first - b.first);
  for (const station of stations) for (const { within, reported, most } of station.rows) for (const { weights, lead } of within) {
    const worst = weighed(weights, reported) - most * weights.reduce((a, b) => (b < a ? b : a), 0n), bound = worst > 0n ? (worst * BILLION + lead - 1n) / lead : 0n;
    if (bound > station.bound) station.bound = bound;
  }
  return { rows, stations, asserted, total: total(stations.map(s => s.bound)) };
}

/** A fraction in lowest terms, times one of smaller numbers. */
function timesSmall([n, d], fraction) {
  const [above, below] = reduced(...fraction), one = gcd(below, n % below), other = gcd(above, d % above);
  return [(n / one) * (above / other), (d / other) * (below / one)];
}

/** What follows from the stations that were counted: as much of the record as says it, and the rows in the order of the counts. */
function assessed(frame, { seed, risk_limit }, found) {
  const [limitAbove, limitBelow] = risk_limit.split("/").map(BigInt), isWithin = ([n, d]) => n * limitBelow <= d * limitAbove;
  const sum = frame.total > BILLION ? frame.total : BILLION, clean = reduced(sum - BILLION, sum), drawn = [];
  let end = 0n;
  const ends = frame.stations.map(station => (end += station.bound));
  const draw = number => (drawn[number] ??= (() => {
    const at = 1n + (BigInt(`0x${sha256(utf8(`${seed},${number}`))}`) % frame.total);
    let low = 0, high = ends.length - 1;
    while (low < high) { const middle = (low + high) >> 1; if (ends[middle] < at) low = middle + 1; else high = middle; }
    return frame.stations[low];
  })());
  const draws = last => [...new Set(Array.from({ length: last }, (_, i) => draw(i + 1)))];
  const furtherDraws = ([n, d], most) => { for (let more = 0; more <= most; more++, n *= clean[0], d *= clean[1]) if (isWithin([n, d])) return more; return undefined; };
  const isCounted = station => station.rows.every(row => found.has(row));
  const overstated = (row, { weights }) => weighed(weights, row.reported) - weighed(weights, found.get(row));
  const conclude = () => {
    const countAll = (kind, about, last, after = last) => ({ conclusion: { kind: "count-all", because: { kind, ...about } }, draws: after, risk: [1n, 1n], last });
    const placeOf = ({ contest, constituency, station }) => ({ contest, constituency, station }), counted = frame.rows.filter(row => found.has(row));
    const within = () => { let last = 0; while (last < MOST_DRAWS && isCounted(draw(last + 1))) last++; return last; };
    const full = counted.find(row => total(found.get(row)) > row.most);
    if (full) return countAll("more-ballots", placeOf(full), within(), 0);
    const errors = new Map(frame.asserted.map(one => [one, 0n]));
    for (const row of counted) for (const one of row.within) errors.set(one, errors.get(one) + overstated(row, one));
    const changed = frame.asserted.find(one => errors.get(one) >= one.lead);
    if (changed) return countAll("changed", { contest: changed.contest, constituency: changed.constituency }, within(), 0);
    let last = 0, risk = [1n, 1n];
    while (last < MOST_DRAWS && isCounted(draw(last + 1))) {
      const station = draw(++last);
      let left = [1n, 1n];
      for (const row of station.rows) for (const one of row.within) {
        const whole = one.lead * station.bound, rest = whole - overstated(row, one) * BILLION;
        if (rest * left[1] < left[0] * whole) left = [rest, whole];
      }
      if (left[0] <= 0n) return countAll("whole-bound", placeOf(station.rows[0]), last);
      risk = timesSmall(timesSmall(risk, clean), [left[1], left[0]]);
      if (isWithin(risk)) return { conclusion: { kind: "confirmed" }, draws: last, risk, last };
    }
    const more = furtherDraws(risk, MOST_DRAWS - last);
    if (more === undefined) return { ...countAll("too-many-draws", {}, last), risk };
    return { conclusion: { kind: "draw-on", draws: last + more, stations: draws(last + more).filter(station => !isCounted(station)).length }, draws: last, risk, last: last + more };
  };
  const { conclusion, draws: after, risk, last } = conclude(), fetched = draws(last).flatMap(station => station.rows), there = new Set(fetched);
  const rows = [...fetched, ...frame.rows.filter(row => found.has(row) && !there.has(row))], numbers = ballots => ballots.map(Number);
  const differences = rows.filter(row => found.has(row) && found.get(row).some((n, i) => n !== row.reported[i]))
    .map(row => ({ contest: row.contest, constituency: row.constituency, station: row.station, reported: numbers(row.reported), found: numbers(found.get(row)) }));
  return { rows, says: { conclusion, differences, draws: after, plan: planOf(frame, furtherDraws([1n, 1n], MOST_DRAWS)), risk: risk[0] < risk[1] ? risk.join("/") : "1/1" } };
}

/** What the audit was to take: the chances are for the eye, and so are rounded on the way, always alike. */
function planOf(frame, draws) {
  let all = 0n, stations = 0n, ballots = 0n;
  for (const { rows, bound } of frame.stations) {
    let factor = ((frame.total - bound) * CHANCE) / frame.total, missed = CHANCE;
    for (let left = draws ?? MOST_DRAWS; left > 0; left >>= 1, factor = (factor * factor) / CHANCE) if (left & 1) missed = (missed * factor) / CHANCE;
    const here = total(rows.flatMap(row => row.reported));
    all += here; stations += CHANCE - missed; ballots += (CHANCE - missed) * here;
  }
  const rounded = chances => Number((chances + CHANCE / 2n) / CHANCE);
  return { ...(draws !== undefined && { draws }), stations: rounded(stations), ballots: rounded(ballots), all_stations: frame.stations.length, all_ballots: Number(all) };
}

/** The columns of the counts, those of a row's figures, and its cells with what was found there, if anything was. */
function countsOf({ record }, frame) {
  const places = ["contest", "region", "constituency", "station"], used = new Set(frame.asserted.map(one => canonical([one.contest, one.constituency])));
  const all = record.election.contests.flatMap(contest => contest.constituencies.map(place => [canonical([contest.id, place.id]), place.options]));
  const papers = new Map(all.filter(([key]) => used.has(key))), paperOf = row => papers.get(canonical([row.contest, row.constituency]));
  const options = optionColumns(record, [...papers.values()], [...places, "invalid"], "x"), header = [...places, ...options.headers, "invalid"];
  const cells = (row, there) => {
    const paper = paperOf(row), names = [row.contest, row.region ?? "", row.constituency, row.station].map(cellOf);
    return [...names, ...options.cellsOf(paper, there), `${there?.[paper.length] ?? ""}`];
  };
  return { header, figures: row => [...options.votesOf(paperOf(row)).map(column => places.length + column), header.length - 1], cells };
}

/** An audit in its folder: `audit.json`, and what was found in `counts.csv`. */
function checkAudit(result) {
  const { audit, record, files } = result;
  for (const name of [AUDIT, COUNTS]) if (!audit.has(name)) fail("file-missing", name);
  const unknown = [...audit.keys()].find(name => ![AUDIT, COUNTS, SLIPS].includes(name) && !name.startsWith("signatures/"));
  if (unknown !== undefined) fail("file-unknown", unknown);
  const stated = readCanonical(audit.get(AUDIT), AUDIT), { contests, constituency, bound, risk_limit, seed } = stated, all = record.election.contests.map(c => c.id);
  if (stated.format !== AUDIT_FORMAT) fail("format", `${AUDIT}: format`, AUDIT_FORMAT, shown(stated.format));
  const of = { record_sha256: sha256(files.get("record.json")), counts_sha256: sha256(audit.get(COUNTS)) };
  if (stated.record_sha256 !== of.record_sha256) fail("audit-result", `${AUDIT}: record_sha256`, of.record_sha256, shown(stated.record_sha256));
  if (stated.counts_sha256 !== of.counts_sha256) fail("digest", COUNTS, shown(stated.counts_sha256), of.counts_sha256);
  const known = /^[0-9]{24,}$/.test(seed) && /^[1-9][0-9]*\/[1-9][0-9]*$/.test(risk_limit) && (sameAs(contests, all) || (contests?.length === 1 && all.includes(contests[0])));
  if (!known) fail("audit-terms", AUDIT, undefined, shown({ contests, risk_limit, seed }));
  const frame = auditFrame(result, stated), { header, figures, cells } = countsOf(result, frame), given = readCsv(audit.get(COUNTS), COUNTS), found = new Map();
  const named = new Map(frame.rows.map(row => [canonical([row.contest, row.constituency, row.station]), row]));
  for (const [i, line] of given.entries()) {
    const row = named.get(canonical([0, 2, 3].map(column => textOf(line[column] ?? "")))), own = row && cells(row), where = `${COUNTS}:${i + 1}`;
    if (i === 0 || !row || line.length !== header.length || sameAs(own, line)) continue;
    found.set(row, figures(row).map(column => BigInt(numberOf(line[column], where, header[column]))));
  }
  const { rows, says } = assessed(frame, stated, found);
  const table = firstDifference([header, ...rows.map(row => cells(row, found.get(row)))], given, COUNTS);
  if (table) fail("audit-counts", table.path, table.expected, table.found);
  const differs = firstDifference({ format: AUDIT_FORMAT, ...of, contests, ...(constituency !== undefined && { constituency }), bound, risk_limit, seed, ...says }, stated, AUDIT);
  if (differs) fail("audit", differs.path, differs.expected, differs.found);
  return { conclusion: says.conclusion.kind, draws: says.draws, rows: found.size, differences: says.differences.length };
}
