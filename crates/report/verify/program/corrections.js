// ---- Corrections --------------------------------------------------------------------------------------------------------------------------

/** The recorded decisions whose questions these sums ask. @param {any} record @param {any[]} sums @returns {any[]} */
function standingOn(record, sums) {
  /** @type {(decisions: any[]) => boolean} */
  const fit = decisions => {
    try { return !!decideElection({ ...record, decisions, sums }); } catch (thrown) {
      if (!(thrown instanceof Impossible)) throw thrown;
      return !thrown.reason.startsWith("decision-");
    }
  };
  if (fit(record.decisions)) return record.decisions;
  return record.decisions.reduce((kept, next) => fit([...kept, next]) ? [...kept, next] : kept, []);
}

/** What the law makes of some sums: with the decisions that stand, else without any, or nothing. */
function lawOn(record, sums) {
  for (const decisions of [standingOn(record, sums), []]) {
    try { return decideElection({ ...record, decisions, sums }); } catch (thrown) { if (!(thrown instanceof Impossible)) throw thrown; }
  }
  return undefined;
}
const outcomesOf = results => new Map((results ?? []).flatMap(r => r.determinations.map(d => [canonical([r.contest, d.constituency]), d.outcome])));

/** Takes the old figure of a correction out of a count and puts the new one in. */
function correct(count, { figure, old, new: put }, options, where) {
  const step = (from, take, give) => {
    const left = from - take + give;
    if (take > from || left > MAX) fail("correction", where, undefined, `${from} − ${take} + ${give}`);
    return left;
  };
  if (figure.option !== undefined) {
    const at = options.findIndex(o => o.id === figure.option);
    if (at < 0 || old === undefined || put === undefined) fail("correction", where, undefined, shown(figure));
    count.votes[at] = step(count.votes[at], old, put);
    return;
  }
  if (!ACCOUNTS.includes(figure.account)) fail("correction", where, undefined, shown(figure));
  const line = (count.accounts[figure.account] ??= { stations: 0, sum: 0 });
  line.sum = step(line.sum, old ?? 0, put ?? 0);
  line.stations = step(line.stations, old === undefined ? 0 : 1, put === undefined ? 0 : 1);
  if (line.stations === 0) delete count.accounts[figure.account];
}

/** The corrections, made again one after the other, lead from the sums before them to those of the record. */
function checkCorrections({ record, contests }) {
  const { before, made, withheld = [] } = record.corrections;
  const path = "record.corrections";
  const rowOf = ({ contest, constituency, row }) => canonical([contest, constituency, row]);
  const mergedRows = new Set(record.secrecy.merged.map(rowOf)), unknown = withheld.find(entry => !mergedRows.has(rowOf(entry)));
  if (unknown) fail("correction", `${path}.withheld`, undefined, unknown.row);
  const results = lawOn(record, before.sums);
  const wrong = firstDifference(results ?? null, before.results ?? null, `${path}.before.results`);
  if (wrong) fail("correction-before", wrong.path, wrong.expected, wrong.found);
  const sums = bare(JSON.parse(canonical(before.sums))), figures = new Map();
  const act = c => canonical([c.date, c.author, c.reason, c.contest, c.constituency, c.station]);
  let outcomes = outcomesOf(results);
  made.forEach(({ correction: c, changed }, i) => {
    const where = `${path}.made[${i}]`;
    if (i && made[i - 1].correction.line >= c.line) fail("correction-order", `${where}.correction.line`, `> ${made[i - 1].correction.line}`, `${c.line}`);
    const contest = record.election.contests.find(x => x.id === c.contest), of = sums.find(x => x.contest === c.contest);
    const options = contest?.constituencies.find(k => k.id === c.constituency)?.options;
    const counts = [of?.constituencies[c.constituency], ...(c.region === undefined ? [] : [of?.regions[c.constituency]?.[c.region]])];
    if (!options || counts.some(count => !count)) fail("correction", where, undefined, shown([c.contest, c.constituency, c.region ?? ""]));
    const key = canonical([c.contest, c.constituency, c.station, c.figure]);
    if (figures.has(key) && figures.get(key).now !== c.old) fail("correction-old", `${where}.correction.old`, shown(figures.get(key).now), shown(c.old));
    figures.set(key, { now: c.new, c, where });
    for (const count of counts) correct(count, c, options, where);
    const last = !made[i + 1] || act(made[i + 1].correction) !== act(c);
    const due = [];
    if (last) {
      const after = outcomesOf(lawOn(record, sums));
      for (const { id, constituencies } of record.election.contests) {
        for (const k of constituencies) {
          const place = canonical([id, k.id]), outcome = after.get(place);
          if (sameAs(outcomes.get(place) ?? null, outcome ?? null)) continue;
          due.push({ constituency: k.id, contest: id, ...(outcome && { outcome }) });
        }
      }
      outcomes = after;
    }
    const differs = firstDifference(due, changed, `${where}.changed`);
    if (differs) fail("correction-effect", differs.path, differs.expected, differs.found);
  });
  const apart = firstDifference(sums, record.sums, "record.sums");
  if (apart) fail("correction-sums", apart.path, apart.expected, apart.found);
  for (const { now, c, where } of figures.values()) {
    const row = contests.get(c.contest).stations.find(r => r.constituency === c.constituency && r.stations.includes(c.station));
    if (!row || row.region !== c.region) fail("correction", where, undefined, c.station);
    if (row.merged) continue;
    const contest = record.election.contests.find(x => x.id === c.contest);
    const at = contest.constituencies.find(k => k.id === c.constituency).options.findIndex(o => o.id === c.figure.option);
    const stands = c.figure.option === undefined ? row.count.accounts[c.figure.account]?.sum : row.count.votes[at];
    if (stands !== now) fail("correction-row", `${where} (${row.where})`, shown(now), shown(stands));
  }
  return { corrections: made.length + withheld.length };
}
