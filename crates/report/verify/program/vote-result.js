// ---- The result of a vote ------------------------------------------------------------------------------------------------------------------

function checkVoteForm(result) {
  result.record = readRecord(result, VOTE_FORMAT, { ...result.voteSchema, documents: { "record.schema.json": result.schema } });
  checkTexts({ election: result.record.title ?? null, acceptances: null, decisions: null });
  return { bytes: result.files.get("record.json").length };
}

const VOTE_COLUMNS = ["body", "deputy", "vote", "file", "line"];
/** The figure that a choice is added to; who did not vote or was absent is in none. */
const CHOICES = { for: "votes_for", against: "against", abstained: "abstained", "did-not-vote": null, absent: null };

/** The list by name gives the counts; what it cannot say is who of those in doubt was present or has a seat, and who is the Chairperson. */
function checkVotes({ files, record }) {
  const { counts, digests, facts, motion } = record;
  if (!files.has(BY_NAME)) fail("file-missing", BY_NAME);
  if (digests.votes_csv === undefined || facts.secret === true || MOTIONS.get(motion)[3].split("; ").includes("secret")) fail("votes-secret", BY_NAME);
  const rows = readCsv(files.get(BY_NAME), BY_NAME);
  if (!sameAs(rows[0], VOTE_COLUMNS)) fail("columns", `${BY_NAME}:1`, VOTE_COLUMNS.join(","), rows[0].join(","));
  checkWidth(rows, BY_NAME);
  const found = counts.map(count => ({ ...count, total: 0, present: count.doubt.votes - count.doubt.present, votes_for: 0, against: 0, abstained: 0, doubt: { ...count.doubt, votes: 0 } }));
  let last = { at: 0, deputy: undefined };
  rows.slice(1).forEach(([body, name, vote], i) => {
    const where = `${BY_NAME}:${i + 2}`, at = counts.findIndex(c => c.body === body), deputy = textOf(name);
    if (at < 0) fail("votes-body", where, counts.map(c => c.body).join(", "), body);
    const same = at === last.at && last.deputy !== undefined;
    if (same && deputy === last.deputy) fail("votes-twice", where, undefined, deputy);
    if (at < last.at || (same && byCodePoints(last.deputy, deputy) > 0)) fail("row-order", where, "rows ordered by body and member", deputy);
    last = { at, deputy };
    const count = found[at];
    count.total += 1;
    if (vote === "no-row") return;
    if (vote === "not-known") { count.doubt.votes += 1; return; }
    if (!Object.hasOwn(CHOICES, vote)) fail("votes-choice", where, [...Object.keys(CHOICES), "no-row", "not-known"].join(" | "), vote);
    if (vote !== "absent") count.present += 1;
    if (CHOICES[vote]) count[CHOICES[vote]] += 1;
  });
  const wrong = firstDifference(found, counts, "record.counts");
  if (wrong) fail("votes-sum", wrong.path, wrong.expected, wrong.found);
  return { members: rows.length - 1 };
}

/** The only wording whose majorities are known, and the days on which it was in force (docs/vote-toml.md). */
const WORDING = { name: "1998", from: "1998-10-07", until: "2007-05-20" };
const checkWording = ({ record: { date, edition } }) => ({ edition, from: WORDING.from, until: WORDING.until, other: dayOf(date) < WORDING.from || dayOf(date) > WORDING.until });

/** The vote decided again from its figures and facts. */
function checkDecision({ record }) {
  const mine = decideVote(record), { decision } = record, path = "record.decision";
  if (mine.outcome !== decision.outcome) {
    throw Object.assign(new Difference("outcome", `${path}.outcome`, mine.outcome, decision.outcome), { votes: [mine.outcome, decision.outcome] });
  }
  const look = (reason, a, b, at) => { const wrong = firstDifference(a ?? null, b ?? null, at); if (wrong) fail(reason, wrong.path, wrong.expected, wrong.found); };
  mine.bodies.forEach((body, i) => {
    const there = decision.bodies[i] ?? {}, at = `${path}.bodies[${i}]`;
    look("vote-count", body.count, there.count, `${at}.count`);
    for (const part of ["quorum", "bar"]) look("comparison", body[part], there[part], `${at}.${part}`);
    for (const part of ["quorum_margin", "margin"]) look("margin", body[part], there[part], `${at}.${part}`);
  });
  for (const [list, reason] of [["steps", "step"], ["flags", "flag"], ["reasons", "vote-reasons"]]) look(reason, mine[list], decision[list], `${path}.${list}`);
  look("vote-decision", mine, decision, path);
  return { steps: mine.steps.length, bodies: mine.bodies.length };
}

/** Nobody certifies a vote, but one that is not provisional leaves nothing open. */
function checkSettled({ record, findings }) {
  if (record.provisional) return {};
  const open = findings.find(f => f.severity === "blocking");
  if (open) fail("blocking", open.where);
  if (record.decision.outcome === "unresolved") fail("unresolved", "record.decision.outcome");
  return {};
}

const VOTE_CHECKS = [
  { id: "form", run: checkVoteForm, needs: [] },
  { id: "folder", run: checkFolder, needs: [] },
  { id: "digests", run: checkDigests, needs: ["form"] },
  { id: "votes", run: checkVotes, needs: ["form"], when: r => r.files.has(BY_NAME) || r.record.digests.votes_csv !== undefined },
  { id: "wording", run: checkWording, needs: ["form"] },
  { id: "decision", run: checkDecision, needs: ["form"] },
  { id: "findings", run: checkFindings, needs: ["form"] },
  { id: "rejected", run: checkRejected, needs: ["form"] },
  { id: "settled", run: checkSettled, needs: ["form", "findings"], unproven: ({ record }) => record.provisional && "provisional" },
];
