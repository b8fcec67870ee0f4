// ---- The edition of the law and the law itself ----------------------------------------------------------------------------------------

/** Whether a text is the value of the parameter `own-lists`. */
function isOwnLists(text) {
  const isBar = bar => /^\{"(more_than|not_less_than)":"\d+\/[1-9]\d*"\}$/.test(JSON.stringify(bar));
  const fits = settings => Object.keys(settings).join() === "others,threshold_in,thresholds" && settings.others.every(name => typeof name === "string")
    && ["constituency", "nation"].includes(settings.threshold_in) && Object.values(settings.thresholds).every(isBar);
  try {
    return Object.values(JSON.parse(text)).every(fits);
  } catch {
    return false;
  }
}

/** The parameters that an election may add to an edition, in their order, each with a test of its value. */
const OWN_PARAMETERS = { "own-quorum": text => /^>=? \d+\/[1-9]\d*$/.test(text), "own-lists": isOwnLists };

function checkEdition({ record }) {
  const { edition, election } = record;
  const known = EDITIONS.find(e => e.name === edition.name);
  if (!known) fail("edition-unknown", "record.edition.name", EDITIONS.map(e => e.name).join(", "), edition.name);
  if (edition.in_force_from !== known.from) fail("edition-day", "record.edition.in_force_from", known.from, edition.in_force_from);
  const own = Object.entries(OWN_PARAMETERS).flatMap(([key, fits]) => {
    const value = edition.parameters.find(p => p.key === key)?.value;
    return value !== undefined && fits(value) ? [{ citation: CUSTOM, from: known.from, key, source: "election.toml", sure: "text", value }] : [];
  });
  // Releases up to 0.6 lacked this parameter, and left a tie in a Majilis constituency to a lot or a ruling.
  const applied = known.parameters.filter(({ key }) => key !== "constituency-tie" || !/^saylau 0\.[1-6]\./.test(record.program));
  const wrong = firstDifference([...applied, ...own], edition.parameters, "record.edition.parameters");
  if (wrong) fail("parameter", wrong.path, wrong.expected, wrong.found);
  const digest = sha256(utf8(canonical(edition.parameters)));
  if (digest !== edition.sha256) fail("edition-digest", "record.edition.sha256", digest, edition.sha256);
  const onTheDay = EDITIONS.filter(e => e.from <= election.date).pop();
  return { edition: edition.name, from: edition.in_force_from, chosen: onTheDay?.name !== edition.name && { name: onTheDay?.name ?? "—", date: election.date } };
}

function checkLaw({ record }) {
  let mine;
  try {
    mine = decideElection(record);
  } catch (thrown) {
    if (!(thrown instanceof Impossible)) throw thrown;
    return fail(`law-${thrown.reason}`, thrown.reason === "paths" ? "record.sums" : "record.decisions", undefined, shown(thrown.about));
  }
  let steps = 0, determinations = 0;
  mine.forEach(({ contest, determinations: list }, i) => list.forEach((expected, k) => {
    const found = record.results[i].determinations[k];
    const where = `${contest}, ${expected.constituency}`;
    const path = `record.results[${i}].determinations[${k}]`;
    if (!sameAs(expected.outcome, found.outcome)) {
      const wrong = firstDifference(expected.outcome, found.outcome, `${path}.outcome`);
      const difference = new Difference("outcome", `${where}: ${wrong.path}`, shown(expected.outcome), shown(found.outcome));
      throw Object.assign(difference, { outcomes: { contest, constituency: expected.constituency, expected: expected.outcome, found: found.outcome } });
    }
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
  return { determinations, steps };
}
