// ---- The edition of the law and the law itself ----------------------------------------------------------------------------------------

/** Whether a release up to 0.6 wrote the record. @param {{ program: string }} record */
const isBefore070 = ({ program }) => /^saylau 0\.[1-6]\./.test(program);
/** Whether a release up to 0.7 wrote the record. @param {{ program: string }} record */
const isBefore080 = ({ program }) => /^saylau 0\.[1-7]\./.test(program);
/** Whether a release up to 0.8 wrote the record. @param {{ program: string }} record */
const isBefore090 = ({ program }) => /^saylau 0\.[1-8]\./.test(program);

/**
 * Fails with `reason` if an outcome in `results` is not the one of the record.
 * @param {any} record @param {any[]} results @param {string} reason
 */
function compareOutcomes(record, results, reason) {
  results.forEach(({ contest, determinations }, i) => determinations.forEach(({ constituency, outcome: expected }, k) => {
    const found = record.results[i].determinations[k].outcome;
    if (sameAs(expected, found)) return;
    const wrong = firstDifference(expected, found, `record.results[${i}].determinations[${k}].outcome`);
    const difference = new Difference(reason, `${contest}, ${constituency}: ${wrong.path}`, shown(expected), shown(found));
    throw Object.assign(difference, { outcomes: { contest, constituency, expected, found } });
  }));
}

function checkEdition({ record }) {
  const { edition, election } = record, editions = editionsOf(record);
  const known = editions.find(e => e.name === edition.name);
  if (!known) fail("edition-unknown", "record.edition.name", editions.map(e => e.name).join(", "), edition.name);
  if (edition.in_force_from !== known.from) fail("edition-day", "record.edition.in_force_from", known.from, edition.in_force_from);
  // Releases up to 0.6 lacked this parameter, and left a tie in a Majilis constituency to a lot or a ruling.
  const applied = known.parameters.filter(({ key }) => key !== "constituency-tie" || !isBefore070(record));
  const wrong = firstDifference(applied, edition.parameters, "record.edition.parameters");
  if (wrong) fail("parameter", wrong.path, wrong.expected, wrong.found);
  const digest = sha256(utf8(canonical(edition.parameters)));
  if (digest !== edition.sha256) fail("edition-digest", "record.edition.sha256", digest, edition.sha256);
  const onTheDay = editions.filter(e => e.from <= election.date).pop();
  return { edition: edition.name, from: edition.in_force_from, chosen: onTheDay?.name !== edition.name && { name: onTheDay?.name ?? "—", date: election.date } };
}

function checkLaw({ files, record }) {
  let mine;
  try {
    mine = decideElection(record);
  } catch (thrown) {
    if (!(thrown instanceof Impossible)) throw thrown;
    return fail(`law-${thrown.reason}`, thrown.reason === "paths" ? "record.sums" : "record.decisions", undefined, shown(thrown.about));
  }
  compareOutcomes(record, mine, "outcome");
  let steps = 0, determinations = 0;
  mine.forEach(({ contest, determinations: list }, i) => list.forEach((expected, k) => {
    const found = record.results[i].determinations[k];
    const where = `${contest}, ${expected.constituency}`;
    const path = `record.results[${i}].determinations[${k}]`;
    const round = firstDifference(expected.rounds ?? null, found.rounds ?? null, `${path}.rounds`);
    if (round) fail("round", `${where}: ${round.path}`, round.expected, round.found);
    for (const kind of ["steps", "flags"]) {
      for (let n = 0; n < Math.max(expected[kind].length, found[kind].length); n++) {
        const a = expected[kind][n], b = found[kind][n];
        if (a && b && sameAs(a, b)) continue;
        const at = `${where}: ${path}.${kind}[${n}]`;
        const compared = expected[kind].length === found[kind].length && a.key === b.key && !sameAs(a.comparison ?? null, b.comparison ?? null);
        fail(kind === "flags" ? "flag" : compared ? "comparison" : "step", at, shown(compared ? a.comparison : a), shown(compared ? b.comparison : b));
      }
    }
    steps += expected.steps.length;
    determinations += 1;
  }));
  checkOutcomeTable({ files, record });
  if (isBefore080(record)) checkFaults(record);
  return { determinations, steps };
}

/**
 * Decides a stored election by today's reading of the law, without the decisions that it no longer asks for.
 * @param {any} record
 */
function decideToday(record) {
  const onTheDay = (/** @type {any[]} */ editions) => editions.findLast(({ from }) => from <= record.election.date);
  const isOfTheDay = onTheDay(FORMER_EDITIONS)?.name === record.edition.name;
  const { name, from, parameters } = isOfTheDay ? onTheDay(EDITIONS) : EDITIONS.find(e => e.name === record.edition.name);
  let { decisions } = record;
  for (;;) {
    try {
      return decideElection({ ...record, decisions, edition: { name, in_force_from: from, parameters } }, false);
    } catch (thrown) {
      if (!(thrown instanceof Impossible)) throw thrown;
      const { about } = thrown, unasked = decisions.find(d => ["contest", "constituency", "question"].every(key => d[key] === about?.[key]));
      if (["second-ballot", "no-second-round-called"].includes(thrown.reason)) fail("release-fault", "record.election.contests", undefined, about && shown(about));
      if (!unasked) return record.results;
      decisions = decisions.filter(d => d !== unasked);
    }
  }
}

/** Fails if today's reading of the law gives another outcome than the release that wrote the record. An open question is no outcome. @param {any} record */
function checkFaults(record) {
  const isOpen = (/** @type {any} */ { outcome }) => outcome.kind === "unresolved";
  compareOutcomes(record, decideToday(record).map(({ contest, determinations }, i) => ({
    contest, determinations: determinations.map((today, k) => [record.results[i].determinations[k]].find(stored => isOpen(stored) || isOpen(today)) ?? today),
  })), "release-fault");
}
