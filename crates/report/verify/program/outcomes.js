// ---- The edition of the law and the law itself ----------------------------------------------------------------------------------------

/** Whether a release up to 0.6 wrote the record. @param {{ program: string }} record */
const isBefore070 = ({ program }) => /^saylau 0\.[1-6]\./.test(program);

function checkEdition({ record }) {
  const { edition, election } = record;
  const known = EDITIONS.find(e => e.name === edition.name);
  if (!known) fail("edition-unknown", "record.edition.name", EDITIONS.map(e => e.name).join(", "), edition.name);
  if (edition.in_force_from !== known.from) fail("edition-day", "record.edition.in_force_from", known.from, edition.in_force_from);
  // Releases up to 0.6 lacked this parameter, and left a tie in a Majilis constituency to a lot or a ruling.
  const applied = known.parameters.filter(({ key }) => key !== "constituency-tie" || !isBefore070(record));
  const wrong = firstDifference(applied, edition.parameters, "record.edition.parameters");
  if (wrong) fail("parameter", wrong.path, wrong.expected, wrong.found);
  const digest = sha256(utf8(canonical(edition.parameters)));
  if (digest !== edition.sha256) fail("edition-digest", "record.edition.sha256", digest, edition.sha256);
  const onTheDay = EDITIONS.filter(e => e.from <= election.date).pop();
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
  checkOutcomeTable({ files, record });
  return { determinations, steps };
}
