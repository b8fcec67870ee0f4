// ---- Votes of the Chambers and other bodies ---------------------------------------------------------------------------------------------
// Written from docs/vote-steps.md. The table is the one there: motion, article, who votes, bar, what must hold before.

const MOTIONS = new Map([
  ["sitting", "59(5)", "any", "", ""],
  ["resolution", "62(5)", "any", "more_than 1/2", ""],
  ["law", "61(4)", "each", "more_than 1/2, 62(5)", "unless rejected-twice 61(4); government-resolution"],
  ["majilis-approval", "61(4)", "majilis", "more_than 1/2", "unless rejected-twice 61(4); government-resolution"],
  ["senate-approval", "61(4)", "senate", "more_than 1/2", "stated majilis-approved 61(4)"],
  ["senate-rejection", "61(4)", "senate", "more_than 1/2", "stated majilis-approved 61(4)"],
  ["majilis-second-approval", "61(4)", "majilis", "not_less_than 2/3", "stated senate-rejected 61(4)"],
  ["senate-second-approval", "61(4)", "senate", "more_than 1/2", "stated majilis-approved-again 61(4)"],
  ["senate-second-rejection", "61(4)", "senate", "more_than 1/2", "stated majilis-approved-again 61(4)"],
  ["senate-amendments", "61(5)", "senate", "more_than 1/2", "stated majilis-approved 61(4)"],
  ["majilis-agreement", "61(5)", "majilis", "more_than 1/2", "stated senate-amended 61(5)"],
  ["majilis-objection", "61(5)", "majilis", "more_than 1/2", "stated senate-amended 61(5)"],
  ["constitutional-law", "62(4)", "each", "not_less_than 2/3", "two-readings"],
  ["constitution-amendment", "53(1)", "each", "not_less_than 3/4, 62(3)", "not-acting-president; proposed-by president 53(1); two-readings; unless touches-unchangeable 91(2)"],
  ["referendum-initiative", "53(10)", "each", "more_than 1/2, 62(5)", ""],
  ["referendum-refusal-override", "91(1)", "each", "not_less_than 4/5", "stated president-refused 91(1); two-readings; unless touches-unchangeable 91(2)"],
  ["objections-override", "53(3)", "each", "not_less_than 2/3", "month-from-objections"],
  ["delegation", "53(4)", "each", "not_less_than 2/3", "proposed-by president 53(4); delegated-for-a-year"],
  ["budget", "53(2)", "each", "more_than 1/2, 62(5)", ""],
  ["prime-minister-consent", "53(5)", "each", "more_than 1/2, 62(5)", ""],
  ["national-bank-consent", "53(5)", "each", "more_than 1/2, 62(5)", ""],
  ["program-approval", "53(6)", "each", "more_than 1/2, 62(5)", ""],
  ["program-rejection", "53(6)", "each", "more_than 1/2, 62(5)", ""],
  ["program-second-rejection", "53(6)", "each", "not_less_than 2/3", "stated program-rejected 53(6)"],
  ["no-confidence", "53(7)", "each", "not_less_than 2/3", "fifth-of-parliament"],
  ["confidence-on-draft", "61(7)", "each", "not_less_than 2/3, 53(7)", "proposed-by prime-minister 61(7); stated government-draft-not-adopted 61(7); 48-hours-from-call; twice-a-year"],
  ["war-and-peace", "53(8)", "each", "more_than 1/2, 62(5)", ""],
  ["armed-forces", "53(9)", "each", "more_than 1/2, 62(5)", "proposed-by president 53(9)"],
  ["treaty-ratification", "54(7)", "each", "more_than 1/2, 62(5)", "unless barred-by-council 73(2)"],
  ["president-release", "47(1)", "each", "not_less_than 3/4", "equal-commission; concluded medical-commission 47(1); concluded constitutional-council 47(1)"],
  ["treason-accusation", "47(2)", "majilis", "more_than 1/2", "third-of-majilis; unless dissolution-considered 47(3)"],
  ["investigation-results", "47(2)", "senate", "more_than 1/2", ""],
  ["president-discharge", "47(2)", "each", "not_less_than 3/4", "stated results-transferred 47(2); concluded supreme-court 47(2); concluded constitutional-council 47(2); two-months-from-accusation"],
  ["minister-discharge", "57(6)", "senate or majilis", "not_less_than 2/3", "third-of-chamber"],
  ["minister-discharge-again", "57(6)", "senate or majilis", "not_less_than 2/3", "stated president-refused 57(6); six-months-from-first-appeal"],
  ["supreme-court-election", "55(1)", "senate", "more_than 1/2, 62(5)", "proposed-by president 55(1)"],
  ["senate-consent", "55(2)", "senate", "more_than 1/2, 62(5)", "proposed-by president 55(2)"],
  ["inviolability-consent", "55(3)", "senate", "more_than 1/2, 62(5)", "unless caught-at-the-scene 83(3)"],
  ["maslikhat-termination", "55(4)", "senate", "more_than 1/2, 62(5)", "stated ground-of-law 86(5)"],
  ["election-commission", "56(3)", "majilis", "more_than 1/2, 62(5)", "proposed-by president 56(3)"],
  ["accounts-committee", "57(1)", "senate or majilis", "more_than 1/2, 62(5)", ""],
  ["mandate-termination", "57(4)", "senate or majilis", "more_than 1/2, 62(5)", "stated ground-of-law 52(5)"],
  ["deputy-penalty", "52(2)", "senate or majilis", "more_than 1/2, 62(5)", "absent"],
  ["standing-committee", "60(1)", "senate or majilis", "more_than 1/2, 62(5)", "seven-committees"],
  ["immunity-consent", "57(4)", "senate or majilis", "more_than 1/2, 62(5)", "proposed-by procurator-general 57(4); unless caught-at-the-scene 52(4)"],
  ["chairperson-election", "58(1)", "senate or majilis", "more_than 1/2", "secret; chairperson-nominated; unless lacks-state-language 58(1)"],
  ["chairperson-recall", "58(2)", "senate or majilis", "more_than 1/2", ""],
  ["extraordinary-session", "59(4)", "together", "not_less_than 1/3", ""],
  ["council-appeal", "72(1)", "together", "not_less_than 1/5", ""],
  ["council-decision", "71(2)", "constitutional-council", "more_than 1/2, CC 33(2)", ""],
  ["council-objections-override", "73(4)", "constitutional-council", "not_less_than 2/3", ""],
  ["akim-no-confidence", "87(5)", "maslikhat", "not_less_than 2/3", ""],
  ["president-term-reduction", "94(1)", "each", "more_than 1/2", "stated president-consents 94(1)"],
].map(([motion, ...cells]) => [motion, cells]));

/** The smallest number that meets a bar of a whole; null where none does. */
function least(whole, bar) {
  if (whole === 0n) return null;
  const product = bar.n * whole;
  return bar.kind === "more_than" ? product / bar.d + 1n : (product + bar.d - 1n) / bar.d;
}
function comparisonOf(part, whole, bar) {
  const [n, d] = reduced(bar.n, bar.d);
  return { bar: { [bar.kind]: `${n}/${d}` }, met: held(part, whole, bar), part: Number(part), whole: Number(whole) };
}
const barOf = (kind, n, d) => ({ kind, n: BigInt(n), d: BigInt(d) });
const notStated = value.word("not-stated");
const orNotStated = (stated, make) => (stated === undefined ? notStated : make(stated));

/** The day so many months later: of the same number, or the last of a month that has none. */
function monthsAfter(day, months) {
  const [y, m, d] = day.split("-").map(Number), month = y * 12 + m - 1 + months;
  const year = Math.floor(month / 12), last = new Date(Date.UTC(2000 + (year % 400), (month % 12) + 1, 0)).getUTCDate();
  return `${`${year}`.padStart(4, "0")}-${`${(month % 12) + 1}`.padStart(2, "0")}-${`${Math.min(d, last)}`.padStart(2, "0")}`;
}
const dayOf = moment => moment.slice(0, 10);
/** The last day of a term from `start` that stands still in July and August, between two sessions. */
function beyondRecess(start, last) {
  const year = start.slice(0, 4), july = `${year}-07-01`, september = `${year}-09-01`, days = day => Date.parse(`${day}T00:00:00Z`) / 86400000;
  if (last < july || start >= september) return last;
  return new Date((days(last) + days(september) - days(start > july ? start : july)) * 86400000).toISOString().slice(0, 10);
}
const time = moment => Date.parse(`${moment.length > 10 ? moment : `${moment}T00:00:00`}Z`);

/** What must hold before a vote: each gives the article of its step, its values, whether it is met, undefined where nobody stated it, and the fact that says it. */
const PRECONDITIONS = (() => {
  const initiative = (article, n, d, totalOf) => ({ facts: { initiators }, counts }) => {
    const total_ = totalOf(counts), bar = barOf("not_less_than", n, d);
    if (initiators === undefined || total_ === undefined) return { article, fact: "initiators", values: { initiators: notStated, needed: notStated, total: notStated } };
    const needed = least(total_, bar), part = BigInt(initiators), more = part > total_;
    const values = { initiators: value.number(part), total: value.number(total_) };
    if (needed !== null || more) values.needed = value.number(needed ?? 0n);
    return { article, values, met: !more && held(part, total_, bar), ...(!more && { comparison: comparisonOf(part, total_, bar) }) };
  };
  const totalOf = (...bodies) => counts => {
    const found = bodies.map(body => counts.find(c => c.body === body));
    return found.every(c => c) ? total(found.map(c => BigInt(c.total))) : undefined;
  };
  const proposed = (article, isRight) => vote => {
    const by = vote.facts.proposed_by;
    return { article, fact: "proposed_by", values: { by: orNotStated(by, value.word) }, met: by === undefined ? undefined : isRight(by, vote) };
  };
  const atLeast = (article, name, fact, isRight) => ({ facts }) => {
    const n = facts[fact];
    return { article, fact, values: { [name]: orNotStated(n, value.number) }, met: n === undefined ? undefined : isRight(n) };
  };
  const within = (article, fact, lastOf) => ({ facts, date }) => {
    const since = facts[fact], day = dayOf(date), last = since === undefined ? undefined : lastOf(since);
    return { article, fact, values: { date: value.date(day), last: orNotStated(last, value.date), since: orNotStated(since, value.date) }, met: since === undefined ? undefined : since <= day && day <= last };
  };
  const after = (article, fact, isOver) => ({ facts, date }) => {
    const since = facts[fact];
    return { article, fact, values: { moment: value.text(date), since: orNotStated(since, value.text) }, met: since === undefined ? undefined : isOver(since, date) };
  };
  const factOf = name => (name === "rejected-twice" ? "rejected_twice_this_session" : name.replaceAll("-", "_"));
  return {
    "fifth-of-parliament": initiative("53(7)", 1, 5, totalOf("senate", "majilis")),
    "third-of-majilis": initiative("47(2)", 1, 3, totalOf("majilis")),
    "third-of-chamber": initiative("57(6)", 1, 3, counts => BigInt(counts[0].total)),
    "proposed-by": (vote, who, article) => proposed(article, by => by === who)(vote),
    "not-acting-president": vote => proposed(isBefore080(vote) ? "48(1)" : "48(2)", by => by !== "acting-president")(vote),
    "chairperson-nominated": proposed("58(1)", (by, { counts }) => by === { senate: "president", majilis: "deputies" }[counts[0].body]),
    "two-readings": atLeast("62(6)", "readings", "readings", n => n >= 2),
    "twice-a-year": atLeast("61(7)", "before", "used_this_year", n => n < 2),
    concluded: ({ facts }, expert, article) => ({ article, fact: "conclusions", values: { expert: value.word(expert) }, met: facts.conclusions?.[expert] }),
    "equal-commission": ({ facts: { commission: c } }) => ({
      article: "47(1)", fact: "commission", values: Object.fromEntries(["majilis", "physicians", "senate"].map(name => [name, orNotStated(c?.[name], value.number)])),
      met: c && c.senate === c.majilis && c.senate > 0 && c.physicians > 0,
    }),
    secret: ({ facts }) => ({ article: "58(1)", fact: "secret", values: {}, met: facts.secret }),
    stated: ({ facts }, name, article) => ({ article, fact: factOf(name), values: { fact: value.word(`stated-${name}`) }, met: facts[factOf(name)] }),
    unless: ({ facts }, name, article) => {
      const stated = facts[factOf(name)];
      const values = { fact: value.word(`stated-${name}`), stated: orNotStated(stated, yes => value.word(yes ? "yes" : "no")) };
      return { article, fact: factOf(name), values, met: stated === undefined ? undefined : !stated, supposed: true };
    },
    "government-resolution": ({ facts: { costs_the_state: costs, government_agrees: agrees } }) => (costs === undefined
      ? { article: "61(6)", fact: "costs_the_state", values: {}, supposed: true }
      : { article: "61(6)", fact: "government_agrees", values: {}, met: costs ? agrees : true }),
    "month-from-objections": within("53(3)", "objections_presented", since => beyondRecess(since, monthsAfter(since, 1))),
    "two-months-from-accusation": within("47(2)", "accused", since => monthsAfter(since, 2)),
    "six-months-from-first-appeal": after("57(6)", "first_appeal", (since, date) => dayOf(date) > monthsAfter(since, 6)),
    "48-hours-from-call": after("61(7)", "called", (since, date) => {
      const hours = since.length > 10 && date.length > 10, passed = hours ? time(date) - time(since) : time(dayOf(date)) - time(dayOf(since));
      return hours ? passed >= 48 * 3600000 : passed > 48 * 3600000;
    }),
    "delegated-for-a-year": ({ facts: { delegated_from: from, delegated_until: until } }) => ({
      article: "53(4)", fact: from === undefined ? "delegated_from" : "delegated_until", values: { from: orNotStated(from, value.date), until: orNotStated(until, value.date) },
      met: from === undefined || until === undefined ? undefined : from <= until && until <= monthsAfter(from, 12),
    }),
    absent: ({ facts: { absences, vote_transferred: transferred } }) => ({
      article: "52(2)", fact: "absences", values: { absences: orNotStated(absences, value.number) }, met: transferred || (absences === undefined ? undefined : absences > 3),
    }),
    "seven-committees": atLeast("60(1)", "committees", "committees", n => n <= 7),
    "not-rejected": ({ counts }) => ({ article: "53(6)", fact: "against", values: {}, met: notRejected(counts) }),
  };
})();

const CHAMBERS = ["senate", "majilis"];
const councilLaw = article => ({ act: "constitutional-council", article });

/** What follows from an outcome by the Constitution alone. */
const CONSEQUENCES = new Map([
  ["confidence-on-draft not-adopted", "draft-deemed-adopted 61(7)"], ["confidence-on-draft adopted", "government-must-resign 70(3)"],
  ["no-confidence adopted", "government-must-resign 70(3)"], ["program-second-rejection adopted", "government-must-resign 70(3)"],
  ["program-rejection adopted", "new-program 67(2)"], ["program-second-rejection not-adopted", "program-approved 53(6)"],
  ["objections-override adopted", "must-sign 53(3)"], ["objections-override not-adopted", "objections-stand 53(3)"],
  ["referendum-refusal-override adopted", "signs-or-referendum 91(1)"], ["treason-accusation not-adopted", "initiators-lose-powers 47(2)"],
  ["president-discharge not-adopted", "initiators-lose-powers 47(2)"], ["president-discharge adopted", "powers-pass-on 48(1)"],
  ["president-release adopted", "powers-pass-on 48(1)"], ["minister-discharge-again adopted", "must-release 57(6)"],
  ["senate-second-rejection adopted", "not-again-this-session 61(4)"], ["council-objections-override adopted", "resolution-final 74(3)"],
  ["council-objections-override not-adopted", "resolution-void 73(4)"], ["akim-no-confidence adopted", "akims-release-asked 87(5)"],
  ["majilis-approval adopted", "to-senate 61(4)"], ["majilis-second-approval adopted", "to-senate 61(4)"],
  ["senate-rejection adopted", "returned-to-majilis 61(4)"], ["senate-amendments adopted", "amendments-to-majilis 61(5)"],
  ["majilis-objection adopted", "conciliation 61(5)"], ["law adopted", "to-president 61(4)"],
  ["senate-approval adopted", "to-president 61(4)"], ["senate-second-approval adopted", "to-president 61(4)"],
  ["majilis-agreement adopted", "to-president 61(4)"], ["constitutional-law adopted", "to-president 61(4)"],
  ["constitution-amendment adopted", "in-force-after-signature 62(2)"], ["treaty-ratification adopted", "president-ratifies 44(11)"],
  ["prime-minister-consent adopted", "president-appoints 44(3)"], ["national-bank-consent adopted", "president-appoints 44(4)"],
  ["senate-consent adopted", "president-appoints 44(5)"], ["minister-discharge adopted", "president-decides 57(6)"],
  ["treason-accusation adopted", "senate-investigates 47(2)"], ["investigation-results adopted", "to-joint-session 47(2)"],
  ["extraordinary-session adopted", "president-may-call 59(4)"], ["council-appeal adopted", "council-decides 73(3)"],
  ["president-term-reduction adopted", "majilis-orders-election 94(1)"],
]);
/** Whether in any Chamber fewer than two thirds voted against; undefined where nobody stated it. */
function notRejected(counts) {
  const isTwoThirds = (c, against) => held(BigInt(against), BigInt(c.total), barOf("not_less_than", 2, 3));
  if (counts.some(c => !isTwoThirds(c, c.against ?? Math.max(0, (c.present ?? c.total) - c.votes_for)))) return true;
  return counts.every(c => c.against !== undefined) ? false : undefined;
}
function consequenceOf(motion, outcome) {
  const [key, article] = CONSEQUENCES.get(`${motion} ${outcome}`)?.split(" ") ?? [];
  return key && { citation: constitution(article), key: `effect-${key}` };
}

/** The counts that are held against the bar: of each body, or of the deputies of both Chambers who sign together. */
function bodiesOf(motion, who, counts) {
  const allowed = ["each", "any", "together"].includes(who) ? CHAMBERS : who.split(" or "), there = counts.map(c => c.body);
  const enough = who === "each" || who === "together" ? there.length === 2 : who === "any" ? there.length > 0 : there.length === 1;
  if (!enough || there.some((body, i) => !allowed.includes(body) || there.indexOf(body) !== i)) fail("vote-bodies", "record.counts", `${motion}: ${who}`, there.join(", "));
  const ordered = [...counts].sort((a, b) => allowed.indexOf(a.body) - allowed.indexOf(b.body));
  if (who !== "together") return ordered;
  const sum = get => ordered.reduce((n, c) => plus(n, get(c), "record.counts"), 0);
  const seats = ordered.every(c => c.seats !== undefined) ? { seats: sum(c => c.seats) } : {};
  const stray = sum(c => c.doubt.stray_votes ?? 0);
  const doubt = { present: 0, seats: sum(c => c.doubt.seats), ...(stray && { stray_votes: stray }), votes: sum(c => c.doubt.votes) };
  return [{ body: "parliament", doubt, ...seats, total: sum(c => c.total), votes_for: sum(c => c.votes_for) }];
}

/** How many more may have voted for, and been present. */
const perhapsFor = doubt => doubt.votes + (doubt.stray_votes ?? 0), perhapsPresent = doubt => doubt.present + (doubt.stray_present ?? 0);

/** What a bar is taken of: the seats laid down, those vacant too, or the members in office. */
const wholeOf = (count, of) => (of === "seats" ? Math.max(count.seats ?? 0, count.total) : count.total);
/** More members than seats, or too few to ever hold a sitting. */
const cannotBe = c => c.seats !== undefined && (c.total > c.seats || !held(BigInt(c.total), BigInt(c.seats), barOf("not_less_than", 2, 3)));

/** What the Constitution makes of a vote. Where seats are vacant it is decided by either total number; two outcomes are a question. */
function decideVote(vote) {
  const { motion, facts, counts } = vote;
  const [article, who, barCell] = MOTIONS.get(motion);
  const ordered = bodiesOf(motion, who, counts), vacant = ordered.filter(c => wholeOf(c, "seats") !== c.total);
  if (!vacant.length) return decideBy(vote, ordered, "in-office");
  if (facts.total_number !== undefined) return decideBy(vote, ordered, facts.total_number);
  const seats = decideBy(vote, ordered, "seats"), inOffice = decideBy(vote, ordered, "in-office");
  const [bar, citation] = barCell ? barAt(article, barCell) : [barOf("not_less_than", 2, 3), constitution(article)];
  const needed = whole => { const n = least(BigInt(whole), bar); return n === null ? notStated : value.number(n); };
  const told = (key, c, more) => ({ citation, key, values: {
    body: value.word(c.body), in_office: value.number(c.total), needed_in_office: needed(c.total), needed_of_seats: needed(wholeOf(c, "seats")),
    seats: value.number(wholeOf(c, "seats")), ...more,
  } });
  if (seats.outcome === inOffice.outcome) {
    if (seats.outcome !== "unresolved") seats.flags.push(...vacant.map(c => told("vacant-seats", c)));
    return seats;
  }
  const by = { by_in_office: value.word(`vote-${inOffice.outcome}`), by_seats: value.word(`vote-${seats.outcome}`) };
  // What is met by one total number and missed by the other.
  const compared = decision => decision.steps.filter(made_ => made_.comparison), others = compared(inOffice);
  const leastOf = ({ bar: of, whole }) => value.number(least(BigInt(whole), readBar(of)) ?? 0n);
  const turned = compared(seats).flatMap(({ citation: at, key, values, comparison: one }, i) => {
    const other = others[i]?.comparison;
    if (!other || one.met === other.met) return [];
    const body = values.body ?? value.word(key === "condition-fifth-of-parliament" ? "parliament" : ordered[0].body);
    return [{ citation: at, key: "total-number-open", values: {
      body, in_office: value.number(other.whole), needed_in_office: leastOf(other), needed_of_seats: leastOf(one), seats: value.number(one.whole), ...by,
    } }];
  });
  const open = turned.length ? turned : vacant.map(c => told("total-number-open", c, by));
  const { consequence, ...rest } = seats;
  return { ...rest, outcome: "unresolved", reasons: open, steps: [...seats.steps.slice(0, -1), ...open, lastStep(article, motion, "unresolved")] };
}

/** The bar of a motion and its provision: its own article, another, or one of the Law on the Constitutional Council. */
function barAt(article, cell) {
  const [written, at = article] = cell.split(", ");
  return [readBar(Object.fromEntries([written.split(" ")])), at.startsWith("CC ") ? councilLaw(at.slice(3)) : constitution(at)];
}
const lastStep = (article, motion, outcome) =>
  ({ citation: constitution(article), key: "vote-outcome", values: { motion: value.word(`motion-${motion}`), outcome: value.word(`vote-${outcome}`) } });

/** A vote with every share taken `of` one total number: the quorum, what must hold before, the bar. */
function decideBy({ program, motion, date, facts, counts }, ordered, of) {
  const [article, who, barCell, needed] = MOTIONS.get(motion);
  const [bar, barCitation] = barCell ? barAt(article, barCell) : [];
  const together = who === "together", two = barOf("not_less_than", 2, 3);
  const steps = [], flags = [], findings = [], obstacles = new Set(), reasons = [];
  const step = (citation, key, values, comparison) =>
    ({ citation: typeof citation === "string" ? constitution(citation) : citation, key, ...(Object.keys(values).length && { values }), ...(comparison && { comparison }) });
  const take = (made_, isReason) => { steps.push(made_); if (isReason) reasons.push(made_); };
  const bodies = ordered.map(count => ({ count, hangs_on_doubt: false }));
  const name = ({ count }) => value.word(count.body);

  const contradictory = new Set(bodies.filter(({ count: c }) => {
    const present = c.present ?? c.total, cast = BigInt(c.votes_for) + BigInt(c.against ?? 0) + BigInt(c.abstained ?? 0);
    return c.total === 0 || present > c.total || cast > BigInt(present);
  }));
  for (const body of bodies) {
    if (contradictory.has(body)) {
      take(step(article, "votes-do-not-add-up", { body: name(body) }), true);
      findings.push({ code: "votes-do-not-add-up", severity: "blocking", values: { body: name(body) } });
    } else if (cannotBe(body.count)) {
      take(step(article, "total-cannot-be", { body: name(body), seats: value.number(body.count.seats), total: value.number(body.count.total) }), true);
    } else continue;
    obstacles.add("unresolved");
  }

  /** A number of members against a bar of their total number, with the margin; whether it is met, and whether it hangs on doubt. */
  const measure = (body, by, key, number, against, open, casting = () => null) => {
    const part = BigInt(number), whole = BigInt(wholeOf(body.count, of)), enough = least(whole, against), met = held(part, whole, against);
    const margin = enough === null ? undefined
      : { needed: Number(enough), short: Number(part < enough ? enough - part : 0n), spare: Number(part > enough ? part - enough : 0n) };
    const side = !margin || margin.short ? "missed" : margin.spare ? "exceeded" : "exact", comparison = comparisonOf(part, whole, against);
    const values = { body: name(body), part: value.number(part), total: value.number(whole) };
    for (const told of ["needed", "short", "spare"]) values[told] = orNotStated(margin?.[told], value.number);
    const seats = of === "seats" ? 0n : BigInt(body.count.doubt.seats), fewer = whole > seats ? whole - seats : 0n;
    let hangs = held(part + BigInt(open), whole, against) !== met || held(part, fewer, against) !== met;
    let decided = met || hangs ? null : casting(whole);
    // One more vote on either side, and the votes are not equal.
    if (decided && body.count.doubt.stray_present) [hangs, decided] = [true, null];
    take(step(by, `${key}-${side}`, values, comparison), !met && !decided);
    if (hangs) body.hangs_on_doubt = true;
    return { met, hangs, comparison, margin, decided };
  };

  for (const body of together ? [] : bodies.filter(b => b.count.body !== "maslikhat")) {
    const { present, doubt } = body.count, by = CHAMBERS.includes(body.count.body) ? constitution("59(5)") : councilLaw("7");
    if (present === undefined) {
      take(step(by, "presence-not-stated", { body: name(body) }), true);
      obstacles.add("unresolved");
      continue;
    }
    const { met, hangs, comparison, margin } = measure(body, by, "presence", present, two, perhapsPresent(doubt));
    Object.assign(body, { quorum: comparison, ...(margin && { quorum_margin: margin }) });
    if (hangs || contradictory.has(body) || cannotBe(body.count)) obstacles.add("unresolved"); else if (!met) obstacles.add("no-quorum");
  }

  const asked = [], supposed = [], whole = counts.map(c => ({ ...c, total: wholeOf(c, of) }));
  const betweenSessions = ordered.some(c => CHAMBERS.includes(c.body)) && ["07", "08"].includes(date.slice(5, 7));
  for (const condition of [...(needed ? needed.split("; ") : []), ...(betweenSessions && bar ? ["unless beyond-the-call 59(4)"] : [])]) {
    const [key, ...words] = condition.split(" ");
    const { article: by, values, met, comparison, fact, supposed: impediment } = PRECONDITIONS[key]({ program, facts, date, counts: whole }, ...words);
    const stands = met === true || (met === undefined && impediment);
    take(step(by, `condition-${key}`, { ...values, result: value.word(met === undefined ? "not-stated" : met ? "met" : "not-met") }, comparison), !stands);
    if (met === false) obstacles.add("inadmissible");
    if (met === undefined) (impediment ? supposed : asked).push(fact);
  }
  if (supposed.length) flags.push(step(article, "facts-supposed", { facts: value.text(supposed.join(", ")) }));

  /** The Chairperson's vote over equal votes: the step, and the obstacle it leaves. */
  const casting = count => all => {
    const { votes_for: votes, against, chairperson, body } = count, ofCouncil = motion === "council-decision";
    const half = bar.kind === "more_than" && bar.n * 2n === bar.d && BigInt(votes) * 2n === all;
    if (!votes || against !== votes || motion === "chairperson-election" || together || !(ofCouncil || half)) return null;
    if (chairperson === "absent" && body === "constitutional-council") return [step(councilLaw("33(3)"), "vote-is-repeated", { votes: value.number(votes) }), "unresolved"];
    const side = ["for", "against"].includes(chairperson) ? chairperson : "not-stated";
    const made_ = step(ofCouncil ? constitution("71(2)") : { act: "parliament", article: "9(6)" }, "chairperson-decides",
      { body: value.word(body), chairperson: value.word(side), votes: value.number(votes) });
    return [made_, side === "for" ? null : side === "against" ? "not-adopted" : "unresolved"];
  };
  if (bar) {
    const held_ = bodies.map(body => {
      const measured = measure(body, barCitation, together ? "signatures" : "bar", body.count.votes_for, bar, perhapsFor(body.count.doubt), casting(body.count));
      Object.assign(body, { bar: measured.comparison, ...(measured.margin && { margin: measured.margin }) });
      if (measured.decided) take(measured.decided[0], measured.decided[1] !== null);
      return measured;
    });
    if (held_.some(m => !m.met && !m.hangs && (!m.decided || m.decided[1] === "not-adopted"))) obstacles.add("not-adopted");
    else if (held_.some(m => m.hangs || m.decided?.[1] === "unresolved")) obstacles.add("unresolved");
  }

  if (betweenSessions) flags.push(step("59(4)", "outside-the-session", { date: value.date(dayOf(date)) }));
  if (motion === "treason-accusation") flags.push(step(article, "accusation-base-reading", {}));
  for (const body of bodies) {
    const { body: of_, abstained, doubt } = body.count;
    if (of_ === "maslikhat") flags.push(step(article, "quorum-set-elsewhere", {}));
    if (of_ === "constitutional-council" && abstained > 0) flags.push(step(councilLaw("33(4)"), "council-abstention", { abstained: value.number(abstained) }));
    if (body.hangs_on_doubt) {
      const open = step(article, "hangs-on-doubt", { body: name(body), votes: value.number(Math.max(perhapsFor(doubt), perhapsPresent(doubt))) });
      flags.push(open);
      reasons.push(open);
    }
  }
  // A motion that fails whatever nobody stated has failed; unless something follows from a failure that was put to the vote.
  if (asked.length && !(obstacles.has("not-adopted") && !consequenceOf(motion, "not-adopted"))) {
    obstacles.add("unresolved");
    take(step(article, "facts-missing", { facts: value.text(asked.join(", ")) }), true);
  }
  const outcome = ["no-quorum", "inadmissible", "unresolved", "not-adopted"].find(o => obstacles.has(o)) ?? (bar ? "adopted" : "quorate");
  steps.push(lastStep(article, motion, outcome));
  // What was rejected once and is not rejected now is approved.
  const approved = motion === "program-approval" && facts.program_rejected && outcome === "not-adopted" && notRejected(ordered);
  const consequence = consequenceOf(approved ? "program-second-rejection" : motion, outcome);
  return { at: date, bodies, ...(consequence && { consequence }), findings, flags, motion, outcome, reasons, steps };
}
