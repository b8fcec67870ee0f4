// ---- The law ----------------------------------------------------------------------------------------------------------------
// Written from the Constitution, the Law on Elections and the Law on the Referendum as docs/law.md names them, and from the list
// of steps in docs/record.md. Every number that decides is a BigInt; a share is compared by multiplying out.

const constitution = article => ({ act: "constitution", article });
const elections = article => ({ act: "elections", article });
const referendumLaw = article => ({ act: "referendum", article });
const CUSTOM = { act: "custom", article: "" };

const gcd = (a, b) => (b === 0n ? a : gcd(b, a % b));
const reduced = (n, d) => { const g = gcd(n, d); return g === 0n ? [n, d] : [n / g, d / g]; };
const total = numbers => numbers.reduce((sum, n) => sum + n, 0n);

/** The bar of a record, `{"more_than": "1/2"}`, with its numbers. */
function readBar(bar) {
  const [kind] = Object.keys(bar);
  const [n, d] = bar[kind].split("/").map(BigInt);
  return { kind, n, d };
}
const moreThanHalf = { kind: "more_than", n: 1n, d: 2n };

/** `part` of `whole` held against a bar, by multiplying out; nothing is met of nothing. */
function held(part, whole, bar) {
  const left = part * bar.d, right = bar.n * whole;
  return whole !== 0n && (bar.kind === "more_than" ? left > right : left >= right);
}

const value = {
  number: n => ({ number: Number(n) }),
  option: o => ({ option: o.id }),
  options: list => ({ options: list.map(o => o.id) }),
  ids: list => ({ options: list }),
  fraction: (n, d) => ({ fraction: [Number(n), Number(d)] }),
  word: word => ({ word }),
  text: text => ({ text }),
  date: date => ({ date }),
};

/** The value `date` of a step that applies a decision, if the decision has a date. @param {{ date?: string }} decision */
const dateOf = ({ date }) => (date === undefined ? {} : { date: value.date(date) });

/** Thrown where the law leaves a question open and no recorded decision answers it. */
class Open { constructor(question) { this.question = question; } }
/** Thrown where a record holds what no election decided by this law can hold. */
class Impossible { constructor(reason, about) { this.reason = reason; this.about = about; } }

const NO_LIST_SETTINGS = { others: [], threshold_in: "constituency", thresholds: {} };

/** The list settings of a contest. */
const listSettings = contest => contest.lists ?? NO_LIST_SETTINGS;

const isCalled = (option, name) => option.id === name || Object.values(option.name).includes(name);

/** What identifies a list in all constituencies. */
const listKey = ({ party, name }) => party ?? name.en ?? name.kk ?? name.ru;

/** A constituency whose options for those who are not named have the role `others`. */
function withOthers(contest, place) {
  const { others } = listSettings(contest);
  const isOthers = option => ["contender", "write-in"].includes(option.role) && others.some(name => isCalled(option, name));
  return { ...place, options: place.options.map(option => (isOthers(option) ? { ...option, role: "others" } : option)) };
}

/** The sums of all constituencies of a contest with a national threshold, or else nothing. */
function nationOf(contest, sum) {
  if (contest.kind.custom?.rule !== "party-list" || contest.constituencies.length < 2 || listSettings(contest).threshold_in !== "nation") return undefined;
  const nation = { stations: 0, accounts: {}, votes: 0n, byList: new Map() };
  for (const place of contest.constituencies) {
    const c = new Case(contest, withOthers(contest, place), sum.constituencies[place.id]);
    nation.stations += c.stations;
    nation.votes += c.votes;
    for (const [name, line] of Object.entries(c.accounts)) {
      const before = nation.accounts[name] ?? { sum: 0n, stations: 0 };
      nation.accounts[name] = { sum: before.sum + BigInt(line.sum), stations: before.stations + line.stations };
    }
    for (const list of c.contenders) nation.byList.set(listKey(list), (nation.byList.get(listKey(list)) ?? 0n) + list.votes);
  }
  return nation;
}

/** One contest in one constituency on its way to an outcome: the figures, the steps made so far, the flags raised. */
class Case {
  constructor(contest, place, sum, parameters, decisions, regions, election) {
    Object.assign(this, { contest, place, parameters, decisions, regions, election, steps: [], flags: [] });
    this.stations = sum ? sum.stations : 0;
    this.accounts = sum ? sum.accounts : {};
    this.ballot = place.options.map((option, i) => ({ ...option, at: i, votes: sum ? BigInt(sum.votes[i]) : 0n }));
    // Of the names written in, counted together, one may win.
    const competing = ["contender", "write-in", ...(this.ballot.some(o => o.role === "yes") ? [] : ["no"])];
    this.contenders = this.ballot.filter(o => competing.includes(o.role));
    this.votes = total(this.ballot.map(o => o.votes));
  }
  note(list, citation, key, values, comparison) {
    const step = { citation, key };
    if (values && Object.keys(values).length) step.values = values;
    if (comparison) {
      const [part, whole, bar] = comparison;
      const [n, d] = reduced(bar.n, bar.d);
      step.comparison = { bar: { [bar.kind]: `${n}/${d}` }, met: held(part, whole, bar), part: Number(part), whole: Number(whole) };
    }
    list.push(step);
  }
  step(citation, key, values, comparison) { this.note(this.steps, citation, key, values, comparison); }
  flag(citation, key, values) { this.note(this.flags, citation, key, values); }
  /** A line of the protocol, where every station reported it. */
  account(name, accounts = this.accounts, stations = this.stations) {
    const line = accounts[name];
    return line && line.stations === stations ? BigInt(line.sum) : null;
  }
  missing(citation, name, word = name) {
    this.step(citation, "figure-missing", { figure: value.word(`account-${word}`) });
    throw new Open({ kind: "missing-figure", among: [name], choose: 1 });
  }
  /** The recorded decision on a question, which must be about the very same options; where there is none, the question stays open. */
  answer(question, among, choose) {
    const found = this.decisions.find(d => !d.used && d.contest === this.contest.id && d.constituency === this.place.id && d.question === question);
    if (!found) throw new Open({ kind: question, among, choose });
    const same = found.among.length === among.length && new Set(found.among).size === among.length && found.among.every(id => among.includes(id));
    if (!same) throw new Impossible("decision-about-others", { found: found.among, among });
    const chosen = among.filter(id => found.chosen.includes(id));
    if (chosen.length !== choose || found.chosen.length !== choose) throw new Impossible("decision-chooses-otherwise", { found: found.chosen, choose });
    found.used = true;
    return { ...found, chosen };
  }
  /** Options between whom the law does not choose: the lot or the ruling that did. */
  choose(citation, question, options, howMany) {
    const decision = this.answer(question, options.map(o => o.id), howMany);
    this.step(citation, `decided-by-${decision.by}`, { chosen: value.ids(decision.chosen), ...dateOf(decision) });
    return options.filter(o => decision.chosen.includes(o.id));
  }
  /** A sentence of the law that can be read in two ways: the ruling that chose one. */
  reading(citation, among) {
    const decision = this.answer("reading", among, 1);
    if (decision.by === "lot") throw new Impossible("reading-by-lot");
    this.step(citation, "reading-chosen", { ...dateOf(decision), reading: value.word(`reading-${decision.chosen[0]}`) });
    return decision.chosen[0];
  }
}

/** Those with the most votes first; equal ones as on the ballot paper. */
const byVotes = options => [...options].sort((a, b) => (a.votes === b.votes ? a.at - b.at : a.votes > b.votes ? -1 : 1));

/** The first `howMany` of the options by votes, and those equal at the edge of whom only some fit. */
function top(options, howMany) {
  const ranked = byVotes(options);
  if (ranked.length <= howMany) return { sure: ranked, tied: [], open: 0 };
  const edge = ranked[howMany - 1].votes;
  if (ranked[howMany].votes !== edge) return { sure: ranked.slice(0, howMany), tied: [], open: 0 };
  const sure = ranked.filter(o => o.votes > edge);
  return { sure, tied: ranked.filter(o => o.votes === edge).sort((a, b) => a.at - b.at), open: howMany - sure.length };
}

/** All ballots found in the boxes: the stated total, else votes, invalid and not counted ballots added up. */
function ballotsInBoxes(c, accounts = c.accounts, stations = c.stations, votes = c.votes) {
  // Where there is no station there is no ballot.
  if (stations === 0) return { summed: 0n, invalid: 0n, notCounted: 0n };
  const stated = c.account("in_boxes", accounts, stations);
  if (stated !== null) return { stated };
  const invalid = c.account("invalid", accounts, stations);
  if (invalid === null) return null;
  const notCounted = accounts.not_counted ? c.account("not_counted", accounts, stations) : 0n;
  if (notCounted === null) return null;
  return { summed: votes + invalid + notCounted, invalid, notCounted };
}

/** Those who took part, of whom shares are taken, with the step that says so. */
function base(c, kind, citation, validCitation) {
  if (c.supposedBase !== undefined) return c.supposedBase;
  if ((c.contest.votes_each ?? 1) > 1) {
    if (c.contest.kind.custom?.rule === "party-list" && !c.isFormer) {
      c.step(citation, "base-votes", { base: value.number(c.votes) });
      return c.votes;
    }
    // Several votes a voter do not say how many ballots there are.
    const name = kind === "valid" ? "valid" : "in_boxes";
    const ballots = c.stations === 0 ? 0n : c.account(name);
    if (ballots === null) return c.missing(citation, name);
    c.step(kind === "valid" ? validCitation : citation, `base-${kind}`, { base: value.number(ballots) });
    return ballots;
  }
  // Where the stated total of ballots and the sum of its parts differ, the base could also have been made from the other one.
  const stated = c.account("in_boxes"), invalid = c.account("invalid"), notCounted = c.accounts.not_counted ? c.account("not_counted") : 0n;
  const both = stated !== null && invalid !== null && notCounted !== null;
  if (kind === "valid") {
    c.step(validCitation, "base-valid", { base: value.number(c.votes) });
    if (both) c.other = { citation: validCitation, base: c.votes, other: stated - invalid - notCounted };
    return c.votes;
  }
  const found = ballotsInBoxes(c);
  if (found === null) return c.missing(citation, "in_boxes");
  if (found.stated !== undefined) {
    c.step(citation, "base-ballots", { base: value.number(stated) });
    if (both) c.other = { citation, base: stated, other: c.votes + invalid + notCounted };
    return stated;
  }
  c.step(citation, "base-ballots-summed", {
    base: value.number(found.summed), invalid: value.number(found.invalid), not_counted: value.number(found.notCounted), votes: value.number(c.votes),
  });
  return found.summed;
}

/** The base of a national threshold. The constituency's own base is stated first. */
function nationalBase(c, kind) {
  if (c.supposedBase !== undefined) return c.supposedBase;
  const all = Object.assign(Object.create(Case.prototype), c, c.nation), before = c.steps.length;
  const whole = base(all, kind, CUSTOM, CUSTOM);
  c.steps.length = before;
  base(c, kind, CUSTOM, CUSTOM);
  c.other = all.other;
  c.step(CUSTOM, "nation-base", { base: value.number(whole) });
  return whole;
}

/** The same where nothing is decided anew on another base. */
function settledBase(c, kind, citation, validCitation) {
  const taken = base(c, kind, citation, validCitation);
  c.other = undefined;
  return taken;
}

/** More ballots against all than for the strongest contender: the law says nothing of it, so a flag does. */
function againstAll(c, citation, leader) {
  const against = c.ballot.find(o => o.role === "against-all");
  if (against && leader && against.votes > leader.votes) {
    c.flag(citation, "against-all-leads", { option: value.option(leader), option_votes: value.number(leader.votes), votes: value.number(against.votes) });
  }
}

/** A majority of those who took part, else a second round between the two with the most votes (Art. 41(5), 51(5)). */
function majority(c, whole, rule) {
  const { citation, bar } = rule;
  if (whole === 0n) { c.step(citation, "nobody-took-part"); return { kind: "not-elected" }; }
  const ranked = byVotes(c.contenders);
  const leader = ranked[0];
  if (c.contenders.length === 1) c.flag(rule.putOff ?? citation, rule.putOff ? "one-candidate-against-law-on-elections" : "one-candidate", { option: value.option(leader) });
  againstAll(c, citation, leader);
  const reached = ranked.filter(o => o.votes === leader.votes && held(o.votes, whole, bar)).sort((a, b) => a.at - b.at);
  for (const option of reached.length ? reached : [leader]) {
    c.step(citation, reached.length ? "majority-reached" : "majority-missed", { option: value.option(option), votes: value.number(option.votes) }, [option.votes, whole, bar]);
  }
  if (reached.length === 1) return { kind: "elected", elected: [leader.id] };
  if (reached.length > 1) {
    c.step(citation, "equal-votes-for-seats", { choose: value.number(1), options: value.options(reached), votes: value.number(leader.votes) });
    return { kind: "elected", elected: c.choose(citation, "winner", reached, 1).map(o => o.id) };
  }
  if (!rule.runoff) { c.step(citation, "no-second-round"); return { kind: "not-elected" }; }
  if (c.contenders.length === 2 && rule.ofTwo) {
    if (rule.ofTwo.repeats) { c.step(rule.ofTwo.citation, "repeat-election"); return { kind: "repeat-election" }; }
    if (rule.ofTwo.isOpen) {
      c.step(rule.ofTwo.citation, "two-candidates-open");
      if (c.reading(rule.ofTwo.citation, ["runoff", "repeat-election"]) === "repeat-election") return { kind: "repeat-election" };
    } else c.flag(rule.ofTwo.citation, "two-candidates-conflict");
  }
  return callRunoff(c, citation);
}

/** A second round between the two with the most votes. */
function callRunoff(c, citation) {
  if (c.contenders.length < 2) { c.step(citation, "no-pair"); return { kind: "not-elected" }; }
  const pair = pairOf(c, citation, c.contenders);
  const [first, second] = byVotes(pair);
  c.step(citation, "runoff-pair", { first: value.option(first), first_votes: value.number(first.votes), second: value.option(second), second_votes: value.number(second.votes) });
  return { kind: "runoff", between: [first.id, second.id] };
}

function pairOf(c, citation, options, howMany = 2) {
  const { sure, tied, open } = top(options, howMany);
  if (!open) return sure;
  c.step(citation, "runoff-pair-tied", { choose: value.number(open), options: value.options(tied), votes: value.number(tied[0].votes) });
  return [...sure, ...c.choose(citation, "runoff-pair", tied, open)];
}

/** Whether a contest is a second round whose first is not at hand: it follows itself. */
const isRunoffAlone = ({ id, round }) => round !== "first" && round.second.follows === id && round.second.dropped_out.length === 0;

/** The second round: of the two the larger number elects; whoever drops out is replaced by the next of the first round. */
function secondRound(c, first, rule) {
  // Until May 1999, Art. 95(3) and 109(3): repeat voting has taken place if more than half of the voters took part.
  let tookPart;
  const hasTakenPlace = () => {
    if (!rule.least) return true;
    tookPart = rule.tookPart(c);
    return !rule.quorum || quorumAfterAnnulments(c, rule.quorum, tookPart, entitled(c, rule.quorum, first), moreThanHalf);
  };
  if (isRunoffAlone(c.contest)) return hasTakenPlace() ? largerNumber(c, c.contenders, rule, tookPart) : { kind: "not-valid" };
  if (!first) throw new Impossible("no-first-round");
  const { citation } = rule;
  if (first.outcome.kind === "unresolved") {
    c.step(citation, "second-round-waits");
    throw new Open(first.outcome.question);
  }
  if (first.outcome.kind !== "runoff") throw new Impossible("no-second-round-called");
  const out = c.contest.round.second.dropped_out.filter(d => d.constituency === c.place.id).map(d => d.option);
  for (const id of out) c.step(rule.replaces, "dropped-out", { option: { option: id } });
  const stayed = first.contenders.filter(o => !out.includes(o.id));
  // Those of the pair who stayed, in its order, then who takes the place of another.
  let pair = first.outcome.between.map(id => stayed.find(o => o.id === id)).filter(o => o);
  const left = stayed.filter(o => !first.outcome.between.includes(o.id)), open = Math.min(2 - pair.length, left.length);
  const replaced = () => {
    if (rule.dropOut !== "not-at-hand") return rule.dropOut === undefined;
    c.step(rule.replaces, "replacement-not-at-hand", { options: value.options(left) });
    return c.reading(rule.replaces, ["next-by-votes", "nobody-replaces"]) === "next-by-votes";
  };
  if (open > 0 && replaced()) pair = [...pair, ...pairOf(c, rule.replaces, left, open)];
  if (rule.dropOut === "nobody" && pair.length === 1) {
    c.step(rule.replaces, "elected-without-vote", { option: value.option(pair[0]) });
    return { kind: "elected", elected: [pair[0].id] };
  }
  const onPaper = c.contenders.map(o => o.id);
  if (onPaper.length !== pair.length || !pair.every(o => onPaper.includes(o.id))) throw new Impossible("second-ballot", { found: onPaper, pair: pair.map(o => o.id) });
  if (!hasTakenPlace()) return { kind: "not-valid" };
  if (pair.length < 2 && ["alone", "not-at-hand"].includes(rule.dropOut)) {
    // Until April 2004, Art. 9(1): a sole candidate in repeat voting needs more than half.
    tookPart ??= rule.tookPart(c);
    if (rule.dropOut === "not-at-hand") c.flag(elections("81(2)"), "alone-in-second-round");
    return majority(c, tookPart, { citation: rule.replaces, bar: moreThanHalf, runoff: true });
  }
  if (pair.length < 2) {
    c.step(rule.replaces, "pair-incomplete", { options: value.options(pair) });
    return { kind: "elected", elected: c.choose(rule.replaces, "winner", pair, 1).map(o => o.id) };
  }
  // The order of the pair is that of the first round.
  return largerNumber(c, pair.map(o => c.contenders.find(here => here.id === o.id)), rule, tookPart);
}

/**
 * Of the two or more in a second round, the largest number elects.
 * @param {Case} c @param {OnBallot[]} candidates @param {{ citation: object, tieRepeats: object | null, least?: { bar: object, citation: object } }} rule
 * @param {bigint} [tookPart]
 */
function largerNumber(c, candidates, rule, tookPart) {
  const { citation } = rule, isPair = candidates.length === 2;
  if (isPair) c.step(citation, "second-round-pair", { first: value.option(candidates[0]), second: value.option(candidates[1]) });
  else c.step(citation, "second-round-candidates", { options: value.options(candidates) });
  const [winner, loser] = [...candidates].sort((a, b) => Number(b.votes - a.votes));
  if (rule.least) {
    const isEnough = held(winner.votes, tookPart, rule.least.bar), values = { option: value.option(winner), votes: value.number(winner.votes) };
    c.step(rule.least.citation, isEnough ? "runoff-share-reached" : "runoff-share-missed", values, [winner.votes, tookPart, rule.least.bar]);
    if (!isEnough) return { kind: "not-elected" };
  }
  if (winner.votes !== loser.votes) {
    againstAll(c, citation, winner);
    c.step(citation, "second-round-elected", { option: value.option(winner), other: value.option(loser), other_votes: value.number(loser.votes), votes: value.number(winner.votes) });
    return { kind: "elected", elected: [winner.id] };
  }
  const tied = candidates.filter(o => o.votes === winner.votes);
  c.step(citation, "second-round-tied", { options: value.options(tied), votes: value.number(winner.votes) });
  if (rule.tieRepeats && isPair) { c.step(rule.tieRepeats, "repeat-election"); return { kind: "repeat-election" }; }
  c.step(citation, "law-silent");
  return { kind: "elected", elected: c.choose(citation, "winner", tied, 1).map(o => o.id) };
}

/** No rule is stated: whoever has the most votes leads, and nobody is elected. */
function leads(c, citation) {
  const most = c.contenders.reduce((most, option) => option.votes > most ? option.votes : most, 0n);
  const leading = c.contenders.filter(option => most > 0n && option.votes === most);
  for (const option of leading) c.step(citation, "most-votes", { option: value.option(option), votes: value.number(most) });
  c.step(citation, "no-rule");
  return { kind: "leads", leading: leading.map(option => option.id) };
}

/** The most votes elect, for as many seats as there are (Law on Elections, Art. 9). */
function plurality(c, seats, citation) {
  if (c.votes === 0n) { c.step(citation, "nobody-took-part"); return { kind: "not-elected" }; }
  if (c.contenders.length === 1) c.flag(citation, "one-candidate", { option: value.option(c.contenders[0]) });
  againstAll(c, citation, byVotes(c.contenders)[0]);
  if (c.contenders.length < seats) c.flag(citation, "seats-left-empty", { elected: value.number(c.contenders.length), seats: value.number(seats) });
  const { sure, tied, open } = top(c.contenders, seats);
  sure.forEach((option, i) => c.step(citation, "most-votes-elected", { option: value.option(option), place: value.number(i + 1), votes: value.number(option.votes) }));
  let elected = sure;
  if (open) {
    c.step(citation, "equal-votes-for-seats", { choose: value.number(open), options: value.options(tied), votes: value.number(tied[0].votes) });
    elected = [...sure, ...c.choose(citation, "winner", tied, open)];
  }
  return { kind: "elected", elected: elected.map(o => o.id) };
}

/** The rule for lists with the values that a what-if replaces, for which no provision is cited. */
function withWhatIf(rule, { bar, method, seats } = {}) {
  return {
    ...rule,
    ...(bar && { bar: readBar(bar), barCitation: CUSTOM }),
    ...(method && { method, citation: CUSTOM }),
    ...(seats && { seats: BigInt(seats), seatsCitation: CUSTOM }),
  };
}

/** Party lists: the bar, then the seats (Art. 51(5); Law on Elections, Art. 97-1). */
function lists(c, whole, stated) {
  const rule = withWhatIf(stated, listSettings(c.contest).what_if);
  if (whole === 0n) { c.step(rule.barCitation, "nobody-took-part"); return { kind: "not-distributed" }; }
  const thresholds = c.contest.kind.custom ? Object.entries(listSettings(c.contest).thresholds) : [];
  const ownBar = list => thresholds.find(([name]) => isCalled(list, name))?.[1];
  const admitted = [...c.contenders.filter(list => !ownBar(list)), ...c.contenders.filter(ownBar)].filter(list => {
    const own = ownBar(list) && readBar(ownBar(list)), bar = own ? (own.kind === "more_than" || own.n > 0n) && own : rule.bar;
    const votes = bar && c.nation ? c.nation.byList.get(listKey(list)) : list.votes, met = !bar || held(votes, whole, bar);
    const keys = c.nation ? ["nation-bar-met", "nation-bar-missed"] : own ? ["own-bar-met", "own-bar-missed"] : ["list-admitted", "list-below-bar"];
    c.step(rule.barCitation, bar ? keys[met ? 0 : 1] : "list-admitted-without-bar", { list: value.option(list), votes: value.number(votes) }, bar && [votes, whole, bar]);
    return met;
  }).sort((a, b) => a.at - b.at);
  if (!admitted.length || total(admitted.map(l => l.votes)) === 0n) { c.step(rule.barCitation, "no-list-admitted"); return { kind: "not-distributed" }; }
  const won = new Map(c.contenders.map(list => [list.id, 0n]));
  const next = admitted.length === 1 && rule.nextList ? nextList(c, admitted[0], rule) : null;
  if (next) besideTheNextList(c, admitted[0], next, rule, won);
  else if (rule.method === "largest-remainders") largestRemainders(c, admitted, rule, won);
  else highestAverages(c, admitted, rule, won);
  let vacant = 0n;
  const seats = c.contenders.map(list => {
    const has = won.get(list.id);
    const candidates = list.candidates === undefined ? has : BigInt(list.candidates);
    const empty = has > candidates ? has - candidates : 0n;
    if (empty) c.step(rule.citation, "list-too-short", { candidates: value.number(candidates), list: value.option(list), seats: value.number(has), vacant: value.number(empty) });
    vacant += empty;
    return { option: list.id, seats: Number(has), vacant: Number(empty) };
  });
  c.step(rule.seatsCitation, "seats-distributed", { seats: value.number(rule.seats), vacant: value.number(vacant) });
  return { kind: "seats", seats, vacant: Number(vacant) };
}

function largestRemainders(c, admitted, rule, won) {
  const votes = total(admitted.map(l => l.votes));
  c.step(rule.citation, "quota", { quota: value.fraction(votes, rule.seats), seats: value.number(rule.seats), votes: value.number(votes) });
  const shares = admitted.map(list => ({ list, seats: (list.votes * rule.seats) / votes, rest: (list.votes * rule.seats) % votes }));
  for (const { list, seats, rest } of shares) {
    c.step(rule.citation, "integer-seats", { list: value.option(list), remainder: value.fraction(rest, votes), seats: value.number(seats), votes: value.number(list.votes) });
    won.set(list.id, seats);
  }
  if (admitted.length === 1) {
    c.step(rule.citation, "one-list-takes-all", { list: value.option(admitted[0]), seats: value.number(rule.seats) });
    return;
  }
  const left = Number(rule.seats - total(shares.map(s => s.seats)));
  const ranked = [...shares].sort((a, b) => (a.rest === b.rest ? a.list.at - b.list.at : a.rest > b.rest ? -1 : 1));
  const give = list => won.set(list.id, won.get(list.id) + 1n);
  const edge = left && ranked[left - 1].rest;
  const split = left && left < ranked.length && ranked[left].rest === edge;
  const sure = split ? ranked.filter(s => s.rest > edge) : ranked.slice(0, left);
  for (const { list, rest } of sure) {
    c.step(rule.citation, "remainder-seat", { list: value.option(list), remainder: value.fraction(rest, votes) });
    give(list);
  }
  if (!split) return;
  const remainder = value.fraction(edge, votes);
  let tied = ranked.filter(s => s.rest === edge).map(s => s.list), open = left - sure.length;
  // Art. 97-1: of equal remainders the list registered earlier. Where not all are in the order of registration it decides nothing.
  if (rule.registration && tied.every(l => l.registered !== undefined)) {
    const order = [...new Set(tied.map(l => l.registered))].sort((a, b) => a - b);
    const earlier = [];
    for (const place of order) {
      const equal = tied.filter(l => l.registered === place);
      if (earlier.length + equal.length > open) break;
      earlier.push(...equal);
    }
    if (earlier.length) {
      earlier.sort((a, b) => a.at - b.at);
      c.step(rule.citation, "remainders-equal-registration", { chosen: value.options(earlier), options: value.options(tied), remainder });
      earlier.forEach(give);
      open -= earlier.length;
      const last = Math.min(...tied.filter(l => !earlier.includes(l)).map(l => l.registered));
      tied = tied.filter(l => !earlier.includes(l) && l.registered === last);
      if (!open) return;
    }
  }
  c.step(rule.citation, "remainders-equal", { choose: value.number(open), options: value.options(tied), remainder });
  c.choose(rule.citation, "seat", tied, open).forEach(give);
}

/** d'Hondt (1, 2, 3...) and Sainte-Laguë (1, 3, 5...): each seat to the highest average. */
function highestAverages(c, admitted, rule, won) {
  const divisor = seats => (rule.method === "d-hondt" ? seats + 1n : 2n * seats + 1n);
  // By these divisors no list is further below its exact share than there are lists. So much is theirs from the start, however many seats there are.
  const all = total(admitted.map(list => list.votes)), few = BigInt(admitted.length);
  for (const list of admitted) { const share = all ? (list.votes * rule.seats) / all : 0n; won.set(list.id, share > few ? share - few : 0n); }
  let left = rule.seats - total([...admitted].map(list => won.get(list.id))), tie = null;
  // The averages votes / divisor are compared by multiplying out. The highest claim is the last one.
  const claim = (list, at) => ({ list, at, d: divisor(won.get(list.id)) });
  const order = (a, b) => Number(a.list.votes * b.d - b.list.votes * a.d) || b.at - a.at;
  const claims = admitted.map(claim).sort(order);
  while (left > 0n) {
    const best = [claims.pop()], isEqual = other => other.list.votes * best[0].d === best[0].list.votes * other.d;
    while (claims.length && isEqual(claims.at(-1))) best.push(claims.pop());
    if (BigInt(best.length) > left) { tie = best; break; }
    for (const { list, at } of best) {
      won.set(list.id, won.get(list.id) + 1n);
      const next = claim(list, at);
      let low = 0, high = claims.length;
      while (low < high) { const middle = (low + high) >> 1; if (order(claims[middle], next) < 0) low = middle + 1; else high = middle; }
      claims.splice(low, 0, next);
    }
    left -= BigInt(best.length);
  }
  for (const list of admitted) {
    const seats = won.get(list.id);
    c.step(rule.citation, "average-seats", {
      last: seats ? value.fraction(list.votes, divisor(seats - 1n)) : value.fraction(0n, 1n),
      list: value.option(list), next: value.fraction(list.votes, divisor(seats)), seats: value.number(seats), votes: value.number(list.votes),
    });
  }
  if (!tie) return;
  const tied = tie.map(t => t.list);
  c.step(rule.citation, "averages-equal", { average: value.fraction(tied[0].votes, tie[0].d), choose: value.number(left), options: value.options(tied) });
  for (const list of c.choose(rule.citation, "seat", tied, Number(left))) won.set(list.id, won.get(list.id) + 1n);
}

/** Since 2009 a list alone over the bar is joined by the next one by votes. */
function nextList(c, only, rule) {
  const others = c.contenders.filter(list => list !== only);
  if (!others.length) { c.step(rule.citation, "no-next-list"); return null; }
  const { sure, tied, open } = top(others, 1);
  let [next] = sure;
  if (open) {
    c.step(rule.citation, "next-list-tied", { options: value.options(tied), votes: value.number(tied[0].votes) });
    [next] = c.choose(rule.citation, "admission", tied, 1);
  }
  c.step(rule.citation, "next-list-admitted", { list: value.option(next), votes: value.number(next.votes) });
  return next;
}

function besideTheNextList(c, only, next, rule, won) {
  // Art. 97-1(2) and 111-1(2): the votes for the two parties make the quota. Releases up to 0.7 took those of the first alone.
  const inQuota = c.isFormer ? only.votes : only.votes + next.votes;
  if (!c.isFormer) c.step(rule.citation, "next-list-in-quota", { list: value.option(next) });
  c.step(rule.citation, "quota", { quota: value.fraction(inQuota, rule.seats), seats: value.number(rule.seats), votes: value.number(inQuota) });
  const { factor: [n, d], least } = rule.nextList;
  const [top_, bottom] = reduced(next.votes * rule.seats * n, inQuota * d);
  const whole = top_ / bottom;
  const product = value.fraction(top_, bottom);
  const seats = whole < least ? least : whole;
  c.step(rule.citation, whole < least ? "reduced-seats-least" : "reduced-seats",
    { factor: value.fraction(n, d), list: value.option(next), product, seats: value.number(seats), votes: value.number(next.votes) });
  if (c.isFormer) {
    if (whole >= least && top_ % bottom !== 0n) c.flag(rule.citation, "reduced-seats-rounded", { list: value.option(next), product, seats: value.number(seats) });
    const other = (next.votes * rule.seats * n) / ((only.votes + next.votes) * d), otherwise = other < least ? least : other;
    if (otherwise !== seats) c.flag(rule.citation, "reduced-quota-reading", { list: value.option(next), otherwise: value.number(otherwise), seats: value.number(seats) });
  }
  c.step(rule.citation, "rest-of-seats", { list: value.option(only), seats: value.number(rule.seats - seats) });
  won.set(next.id, seats);
  won.set(only.id, rule.seats - seats);
}

/** Those entitled to vote: the number the election states, else the lists of voters. */
function entitled(c, citation, first) {
  const stated = c.place.entitled === undefined ? null : BigInt(c.place.entitled);
  const listed = c.account("on_list");
  if (stated !== null && listed !== null && stated !== listed + annulledVoters(c)) c.flag(citation, "entitled-differs", { entitled: value.number(stated), on_list: value.number(listed) });
  // A second round on the same day has the electors of the first.
  return stated ?? listed ?? first?.entitled ?? c.missing(citation, "on_list");
}

function quorum(c, citation, part, whole, bar) {
  const met = held(part, whole, bar);
  c.step(citation, met ? "quorum-reached" : "quorum-missed", { entitled: value.number(whole), took_part: value.number(part) }, [part, whole, bar]);
  return met;
}

/** A question: a quorum of those entitled, then a bar of those who took part (Art. 91(1)). */
function question(c, whole, rule) {
  if (rule.quorum && !quorumAfterAnnulments(c, rule.citation, whole, entitled(c, rule.citation), rule.quorum)) return { kind: "not-valid" };
  const yes = c.ballot.find(o => o.role === "yes").votes;
  const met = held(yes, whole, rule.bar);
  c.step(rule.citation, met ? "question-adopted" : "question-not-adopted", { base: value.number(whole), yes: value.number(yes) }, [yes, whole, rule.bar]);
  if (met && rule.regions) return rule.regions(c);
  return { kind: met ? "adopted" : "not-adopted" };
}

/** Since 2008 an amendment of the Constitution also needs a majority in two thirds of the regions (Law on the Referendum, Art. 31). */
function regionsOfReferendum(c, share, amends) {
  const citation = referendumLaw("31");
  const ask = () => {
    c.step(citation, "regions-decide-amendment");
    return c.reading(citation, ["constitutional-amendment", "other-question"]) === "constitutional-amendment";
  };
  const there = total(Object.values(c.regions).map(r => BigInt(r.stations))) === BigInt(c.stations);
  const announced = c.contest.kind.referendum.announced_regions;
  if (announced && (!there || !c.election.regions.length)) {
    const [with_, of_] = [announced.with_majority, announced.of].map(BigInt), met = held(with_, of_, share);
    const source = value.text(announced.source.en ?? announced.source.kk ?? announced.source.ru);
    c.step(citation, met ? "regions-announced" : "regions-announced-missed", { of: value.number(of_), regions: value.number(with_), source }, [with_, of_, share]);
    c.flag(citation, "regions-not-counted", { source });
    if (met) return { kind: "adopted" };
    return { kind: amends === true || ask() ? "not-adopted" : "adopted" };
  }
  if (!there || !c.election.regions.length) {
    if (amends !== true && !ask()) return { kind: "adopted" };
    return c.missing(citation, "regions");
  }
  const bases = c.election.regions.map(({ id }) => {
    const part = c.regions[id];
    if (!part) return { id, base: 0n, yes: 0n };
    const votes = total(part.votes.map(BigInt));
    const found = ballotsInBoxes(c, part.accounts, part.stations, votes);
    return { id, base: found && (found.stated ?? found.summed), yes: BigInt(part.votes[c.ballot.find(o => o.role === "yes").at]) };
  });
  let met = 0n;
  for (const { id, base: whole, yes } of bases) {
    if (whole === null) return c.missing(citation, "in_boxes");
    const here = held(yes, whole, moreThanHalf);
    c.step(citation, here ? "region-majority" : "region-no-majority", { base: value.number(whole), region: value.text(id), yes: value.number(yes) }, [yes, whole, moreThanHalf]);
    if (here) met += 1n;
  }
  const of = BigInt(bases.length);
  const reached = held(met, of, share);
  c.step(citation, reached ? "regions-reached" : "regions-missed", { of: value.number(of), regions: value.number(met) }, [met, of, share]);
  if (reached) return { kind: "adopted" };
  return { kind: amends === true || ask() ? "not-adopted" : "adopted" };
}

/** The Senate: the quorum of electors and the sitting (Art. 51(5); Law on Elections, Art. 77), then the majority or the second round. */
function senate(c, whole, rule, first) {
  const valid = senateQuorum(c, whole, rule, first);
  if (valid) return c.contest.round !== "first" ? secondRound(c, first, { ...rule, tookPart: () => whole }) : majority(c, whole, rule);
  if (rule.lawAtHand) c.step(elections("80"), "repeated-within-two-months");
  return { kind: "not-valid" };
}

/** Whether enough electors took part. */
function senateQuorum(c, whole, rule, first) {
  const sitting = elections("77");
  const electors = entitled(c, rule.quorumCitation, first);
  const boxes = ballotsInBoxes(c);
  // Whether invalid ballots are among those who took part is asked only where they can be told apart from the rest.
  const withInvalid = boxes === null ? null : boxes.stated ?? boxes.summed;
  const least = whole;
  const present = c.account("present");
  let tookPart = rule.all ? whole : withInvalid;
  const decide = (bar, of, key, citation) => {
    if (tookPart === null) {
      if (held(least, of, bar)) return least;
      return c.missing(citation, "in_boxes");
    }
    if (!rule.all && !rule.read && held(tookPart, of, bar) !== held(least, of, bar)) {
      c.step(citation, key, { [key === "quorum-depends-on-invalid" ? "entitled" : "present"]: value.number(of), with_invalid: value.number(tookPart), without_invalid: value.number(least) });
      rule.read = c.reading(citation, ["with-invalid", "without-invalid"]);
      if (rule.read === "without-invalid") tookPart = least;
    }
    return tookPart;
  };
  if (!rule.ofElectors && present === null) {
    // The sitting cannot be checked; but votes of more than half of all electors are votes of more than half of any who were present.
    if (!held(least, electors, moreThanHalf)) return c.missing(sitting, "present");
    quorum(c, rule.quorumCitation, least, electors, moreThanHalf);
  }
  if (rule.ofElectors) {
    const part = decide(moreThanHalf, electors, "quorum-depends-on-invalid", rule.quorumCitation);
    if (!quorum(c, rule.quorumCitation, part, electors, moreThanHalf)) {
      const counted = withInvalid ?? least;
      if (present !== null && held(present, electors, moreThanHalf) && held(counted, present, moreThanHalf)) {
        c.flag(sitting, "quorums-conflict", { entitled: value.number(electors), present: value.number(present), took_part: value.number(counted) });
      }
      return false;
    }
  }
  if (rule.lawAtHand && present === null) c.flag(sitting, "sitting-not-checked");
  if (rule.lawAtHand && present !== null) {
    const attended = held(present, electors, moreThanHalf);
    c.step(sitting, attended ? "attendance-reached" : "attendance-missed", { entitled: value.number(electors), present: value.number(present) }, [present, electors, moreThanHalf]);
    if (!attended) return false;
    const part = decide(moreThanHalf, present, "sitting-depends-on-invalid", sitting);
    const met = held(part, present, moreThanHalf);
    c.step(sitting, met ? "sitting-quorum-reached" : "sitting-quorum-missed", { present: value.number(present), took_part: value.number(part) }, [part, present, moreThanHalf]);
    if (!met) return false;
  }
  return true;
}

/** Whether a maslikhat's seats are filled by party lists: the contest says so, or a constituency has more seats than one. */
const isByLists = ({ kind, constituencies }) => !!kind.maslikhat && (kind.maslikhat.by ? kind.maslikhat.by === "lists" : constituencies.some(one => one.seats > 1));

/** A constituency of a maslikhat: the most votes elect; the first two of more than two with equal votes may have to meet again. */
function maslikhatConstituency(c, citation, repeats) {
  const seats = c.place.seats ?? 1, { tied, open } = top(c.contenders, seats);
  if (!repeats || !open || seats !== 1 || c.contenders.length < 3 || !tied[0].votes) return plurality(c, seats, citation);
  c.step(citation, "equal-votes-for-seats", { choose: value.number(1), options: value.options(tied), votes: value.number(tied[0].votes) });
  return callRunoff(c, repeats);
}

/**
 * The most votes elect. A tie leads to a repeat election, or to repeat voting among all tied leaders.
 * @param {Case} c @param {object} citation @param {{ repeatElection?: object, repeatVoting?: object }} afterTie
 */
function pluralityOrRepeat(c, citation, { repeatElection, repeatVoting }) {
  const { tied, open } = top(c.contenders, 1);
  if (!open || c.votes === 0n) return plurality(c, 1, citation);
  againstAll(c, citation, tied[0]);
  c.step(citation, "equal-votes-for-seats", { choose: value.number(1), options: value.options(tied), votes: value.number(tied[0].votes) });
  if (repeatElection) { c.step(repeatElection, "repeat-election"); return { kind: "repeat-election" }; }
  c.step(repeatVoting, "runoff-of-tied", { options: value.options(tied) });
  return { kind: "runoff", between: tied.map(o => o.id) };
}

/**
 * An akim (Art. 113-7, 113-9, 113-10). The edition that came into force on the day `from` says what follows a tie.
 * @param {string} from @param {object} dropOut
 */
function akim(from, dropOut) {
  if (from < "2021-05-24") return null;
  const tie = elections("113-9"), votesAgain = from >= "2026-07-01";
  /** @param {Case} c */
  const first = c => {
    const outcome = pluralityOrRepeat(c, elections("113-10"), votesAgain ? { repeatVoting: tie } : { repeatElection: tie });
    if (c.contenders.length === 1) c.flag(elections("113-7"), "akim-election-postponed");
    return outcome;
  };
  return { first, second: votesAgain && ((c, before) => secondRound(c, before, { citation: tie, ...dropOut, tieRepeats: null })), followsTie: true };
}

/**
 * A constituency of the Majilis since 2023: the most votes elect. All tied leaders go to repeat voting (Art. 95(3)), but a tie of the
 * only two candidates leads to a repeat election (Art. 96(1)).
 * @param {object} citation @param {object} repeatVoting
 */
function majilisWithRepeatVoting(citation, repeatVoting) {
  const repeatElection = elections("96(1)");
  /** @param {Case} c */
  const first = c => pluralityOrRepeat(c, citation, c.contenders.length === 2 ? { repeatElection } : { repeatVoting });
  const rule = { citation: repeatVoting, replaces: repeatVoting, dropOut: "nobody", tieRepeats: repeatElection };
  return { first, second: (c, before) => secondRound(c, before, rule), followsTie: true };
}

/** Returns the least share that elects in repeat voting, if the parameter has one. @param {string | undefined} percent @param {string} article */
const leastShare = (percent, article) => (Number(percent) > 0 ? { bar: { kind: "not_less_than", n: BigInt(percent), d: 100n }, citation: elections(article) } : undefined);

/** A maslikhat until April 2004 (Art. 9(2), 109, 111): more than half elect, and until May 1999 more than half of the voters must take part. */
function maslikhatByMajority(get, at) {
  const citation = at("maslikhat-seats"), least = leastShare(get("maslikhat-runoff-least-percent"), "111(2)");
  const first = c => {
    if ((c.place.seats ?? 1) !== 1) throw new Impossible("ballot-paper", { contest: c.place.id, seats: c.place.seats });
    const tookPart = base(c, "ballots", citation);
    if (least && !quorumAfterAnnulments(c, citation, tookPart, entitled(c, citation), moreThanHalf)) return { kind: "not-valid" };
    return majority(c, tookPart, { citation, bar: moreThanHalf, runoff: true, ofTwo: { citation: elections("109"), isOpen: true } });
  };
  const rule = { citation, replaces: elections("109"), dropOut: "alone", tookPart: c => settledBase(c, "ballots", citation, citation), tieRepeats: null, least, quorum: elections("109(3)") };
  return { first, second: (c, before) => secondRound(c, before, rule) };
}

/** Releases up to 0.7: before 2004 either the most votes elected or more than half of them; who has more than half is elected by both. */
function eitherRule(c, citation) {
  const byMajority = { citation, bar: moreThanHalf, runoff: true }, boxes = ballotsInBoxes(c);
  const whole = boxes && (boxes.stated ?? boxes.summed), ranked = byVotes(c.contenders);
  const alone = ranked.length === 1 || ranked[0].votes > ranked[1].votes;
  const decide = () => majority(c, settledBase(c, "ballots", citation, citation), byMajority);
  if (whole !== null && alone && held(ranked[0].votes, whole, moreThanHalf)) return decide();
  c.step(citation, "rule-not-at-hand");
  return c.reading(citation, ["most-votes", "more-than-half"]) === "most-votes" ? plurality(c, c.place.seats ?? 1, citation) : decide();
}

/** The maslikhats: party lists, constituencies, or both (Law on Elections, Art. 9, 109-1, 111-1). */
function maslikhat(contest, get, at) {
  const { level, by } = contest.kind.maslikhat, rule = get("maslikhat-seats"), citation = at("maslikhat-seats");
  const repeats = get("maslikhat-equal-votes") === "repeat-voting" && at("maslikhat-equal-votes");
  const second = repeats && ((c, first) => secondRound(c, first, { citation: repeats, replaces: repeats, dropOut: "nobody", tieRepeats: null }));
  if (rule === "majority") return maslikhatByMajority(get, at);
  if (rule === "not-at-hand") {
    const silent = at("maslikhat-equal-votes"), tookPart = c => settledBase(c, "ballots", silent, silent);
    const after = (c, first) => secondRound(c, first, { citation: silent, replaces: silent, dropOut: "not-at-hand", tookPart, tieRepeats: null });
    return { first: c => eitherRule(c, citation), second: after };
  }
  if (rule === "lists-in-regions" && level === "district" && isByLists(contest)) return null;
  if (get("maslikhat-list-bar-percent") !== undefined && isByLists(contest)) {
    const listRule = c => ({
      barCitation: at("maslikhat-list-bar-percent"), citation: elections("111-1"), seatsCitation: citation, seats: BigInt(c.place.seats ?? 1),
      bar: { kind: "not_less_than", n: BigInt(get("maslikhat-list-bar-percent")), d: 100n }, method: "largest-remainders", registration: true,
      nextList: { factor: get("maslikhat-single-list-factor").split("/").map(BigInt), least: BigInt(get("maslikhat-single-list-least-seats")) },
    });
    const first = c => lists(c, base(c, get("base"), at("maslikhat-list-bar-percent"), at("base")), listRule(c));
    return { first, second, after: c => { if (rule === "lists-in-regions" && !level) c.flag(citation, "region-supposed"); } };
  }
  const first = c => {
    if (rule === "lists") {
      if (by !== "by-election") return c.missing(citation, "by");
      c.flag(citation, "filled-as-before");
    }
    return maslikhatConstituency(c, citation, repeats);
  };
  return { first, second };
}

/** The rule of a contest: how it is decided in one constituency, by its kind and the parameters in force, each with its provision. */
function ruleOf(contest, parameters, from) {
  const get = key => parameters.get(key)?.value, at = key => parameters.get(key).citation;
  const { kind } = contest;
  const baseKind = get("base");
  // Only releases up to 0.7 have this parameter.
  const isFormer = parameters.has("law-on-elections"), lawAtHand = get("law-on-elections") !== "not-at-hand";
  const isPutOff = isFormer ? lawAtHand : get("sole-candidate") === "postponed";
  const tieRepeats = article => (get("second-round-tie") === "repeat-election" ? elections(article) : null);
  const dropOut = (citation, article) => ({
    tookPart: c => settledBase(c, baseKind, citation, at("base")),
    ...(lawAtHand ? { replaces: elections(article), dropOut: get("runoff-drop-out") === "nobody" ? "alone" : undefined } : { replaces: citation, dropOut: "not-at-hand" }),
  });
  /** President and constituencies of the Majilis; the articles on one candidate, on two, on a second round and on another election. */
  const inTwoRounds = (citation, [putOff, ofTwo, repeatVoting, repeatElection], conditions) => {
    const rule = { citation, bar: moreThanHalf, runoff: true, ofTwo: lawAtHand && { citation: elections(ofTwo), repeats: false }, putOff: isPutOff ? elections(putOff) : null };
    return {
      first: c => majority(c, base(c, baseKind, citation, at("base")), rule),
      second: (c, first) => secondRound(c, first, { citation, ...dropOut(citation, repeatVoting), tieRepeats: tieRepeats(repeatElection), ...conditions }),
    };
  };
  if (kind === "president") return inTwoRounds(at("president-rule"), ["61", "63", "63", "64(1)"]);
  if (kind === "majilis-constituency" && get("constituency-rule") === "majority") {
    return inTwoRounds(at("constituency-rule"), ["93", "96", "95", "96"], { least: leastShare(get("runoff-least-percent"), "97(2)"), quorum: elections("95(3)") });
  }
  if (kind === "majilis-constituency" && get("constituency-tie") === "all-tied-leaders") return majilisWithRepeatVoting(at("constituency-rule"), at("constituency-tie"));
  if (kind === "majilis-constituency" && get("constituency-rule") === "plurality") return { first: c => plurality(c, c.place.seats ?? 1, at("constituency-rule")) };
  if (kind === "majilis-list" && BigInt(get("list-seats")) > 0n) {
    const rule = {
      barCitation: at("list-bar-percent"), citation: elections("97-1"), seatsCitation: at("list-seats"),
      bar: { kind: "not_less_than", n: BigInt(get("list-bar-percent")), d: 100n },
      seats: BigInt(get("list-seats")), method: "largest-remainders", registration: true,
      nextList: get("single-list") === "next-list" && { factor: get("single-list-factor").split("/").map(BigInt), least: BigInt(get("single-list-least-seats")) },
    };
    return { first: c => lists(c, base(c, baseKind, rule.barCitation, at("base")), rule) };
  }
  if (kind === "senate" && BigInt(get("senators-per-region")) > 0n) {
    const byElectionsLaw = get("parliament-majority") === "elections", citation = at("parliament-majority");
    const rule = {
      citation, bar: moreThanHalf, runoff: true, ofTwo: lawAtHand && { citation: elections("80"), repeats: byElectionsLaw }, putOff: isPutOff ? elections("76") : null,
      ofElectors: get("senate-quorum") === "of-electors", quorumCitation: at("senate-quorum"), lawAtHand, all: baseKind === "ballots",
      ...dropOut(citation, "79"), tieRepeats: tieRepeats("80"), least: leastShare(get("runoff-least-percent"), "81(2)"),
    };
    return {
      first: c => senate(c, base(c, baseKind, citation, at("base")), { ...rule }),
      second: (c, first) => {
        if (!isRunoffAlone(c.contest) && first?.outcome.kind !== "runoff") return secondRound(c, first, rule);
        const whole = base(c, baseKind, citation, at("base"));
        c.flag(rule.quorumCitation, "second-quorum-reading");
        return senate(c, whole, { ...rule }, first);
      },
    };
  }
  if (kind === "akim") return akim(from, isFormer ? dropOut(elections("113-9"), "113-9") : { replaces: elections("113-9"), dropOut: "open" });
  if (kind === "recall" && ["deputies", "maslikhats"].includes(get("recall"))) {
    // Art. 113-16: the rules of an election, a quorum of a third and more than half of the votes.
    const citation = elections("113-16"), third = { kind: "not_less_than", n: 1n, d: 3n };
    return { first: c => question(c, base(c, baseKind, citation, at("base")), { citation, bar: moreThanHalf, quorum: third }) };
  }
  if (kind.maslikhat) return maslikhat(contest, get, at);
  if (kind.referendum && get("referendum-rule") === "majority") {
    const citation = at("referendum-rule");
    const share = get("referendum-regions");
    const amends = kind.referendum.amends_constitution;
    const regions = share !== "none" && amends !== false && (c => regionsOfReferendum(c, readBar({ not_less_than: share }), amends));
    return { first: c => question(c, base(c, "ballots", referendumLaw("31")), { citation, bar: moreThanHalf, quorum: moreThanHalf, regions }) };
  }
  if (kind.custom) return withQuorum(customRule(kind.custom), contest.quorum);
  return null;
}

/** A rule that decides only if enough voters cast a ballot, valid or not. */
function withQuorum(rule, stated) {
  if (!stated) return rule;
  const bar = readBar(stated);
  const ifQuorate = decide => (c, first) => {
    if (first && first.outcome.kind !== "runoff") return decide(c, first);
    const voters = entitled(c, CUSTOM, first), found = ballotsInBoxes(c);
    // Several votes a voter do not say how many ballots there are.
    const cast = found?.stated ?? ((c.contest.votes_each ?? 1) === 1 || c.stations === 0 ? found?.summed : undefined);
    return quorumAfterAnnulments(c, CUSTOM, cast ?? c.missing(CUSTOM, "in_boxes"), voters, bar) ? decide(c, first) : { kind: "not-valid" };
  };
  return { first: ifQuorate(rule.first), second: rule.second && ifQuorate(rule.second) };
}

/** A rule written out in the election's own file, for elections of any country. */
function customRule(rule) {
  const citation = CUSTOM;
  const bar = rule.bar && readBar(rule.bar);
  const whole = c => base(c, rule.base, citation, citation);
  if (rule.rule === "majority") {
    return {
      first: c => majority(c, whole(c), { citation, bar, runoff: rule.runoff, ofTwo: null }),
      second: rule.runoff && ((c, first) => secondRound(c, first, { citation, replaces: citation, tieRepeats: null })),
    };
  }
  if (rule.rule === "count") return { first: c => leads(c, citation) };
  if (isRanked({ kind: { custom: rule } })) return { first: c => inRounds(c, rule) };
  if (rule.rule === "plurality") return { first: c => plurality(c, c.place.seats ?? rule.seats, citation) };
  if (rule.rule === "party-list") {
    const seats = c => BigInt(c.place.seats ?? rule.seats);
    return { first: c => lists(c, c.nation ? nationalBase(c, rule.base) : whole(c), { barCitation: citation, citation, seatsCitation: citation, bar, seats: seats(c), method: rule.method, registration: false, nextList: null }) };
  }
  return { first: c => question(c, whole(c), { citation, bar, quorum: rule.quorum && readBar(rule.quorum) }) };
}

function outcomeOf(c, decide) {
  try {
    return decide(c);
  } catch (thrown) {
    if (!(thrown instanceof Open)) throw thrown;
    return { kind: "unresolved", question: thrown.question };
  }
}

/** The options an outcome names: those elected, in the second round, with a seat, or asked about. */
function named(c, outcome) {
  const ids = outcome.elected ?? outcome.between ?? outcome.question?.among ?? (outcome.seats ?? []).filter(s => s.seats > 0).map(s => s.option);
  const onPaper = new Set(c.ballot.map(o => o.id));
  return ids.filter(id => onPaper.has(id));
}

/** A step for each option of those who are not named, after the quorum and the base; and a flag where one of them could be ahead. */
function explainOthers(c, outcome) {
  const at = c.steps.findIndex(step => !/^(base|quorum)-/.test(step.key)), added = [];
  if (at < 0) return;
  const { citation } = c.steps[at], ahead = c.ballot.filter(o => (outcome.elected ?? outcome.between ?? []).includes(o.id));
  for (const option of c.ballot.filter(o => o.role === "others")) {
    const values = { option: value.option(option), votes: value.number(option.votes) };
    c.note(added, citation, "others-counted", values);
    if (ahead.some(o => o.votes <= option.votes)) c.flag(citation, "others-lead", values);
  }
  c.steps.splice(at, 0, ...added);
}

/** The determination of one constituency: its outcome, its steps, its flags. */
function determine(c, decide, after) {
  let outcome = outcomeOf(c, decide);
  if (c.other && c.other.other !== c.other.base && c.other.other >= 0n) {
    // What the figures alone make of either base, before any lot or ruling.
    const suppose = base_ => outcomeOf(Object.assign(Object.create(Case.prototype), c, { steps: [], flags: [], decisions: [], supposedBase: base_, other: undefined }), decide);
    const here = suppose(c.other.base), otherwise = suppose(c.other.other);
    if (JSON.stringify(otherwise) !== JSON.stringify(here)) {
      c.flag(c.other.citation, "base-depends", {
        base: value.number(c.other.base), options: value.ids(named(c, here)), other_base: value.number(c.other.other),
        other_options: value.ids(named(c, otherwise)), other_outcome: value.word(`outcome-${otherwise.kind}`), outcome: value.word(`outcome-${here.kind}`),
      });
    }
  }
  // Where the names written in would win something together, one of them may, and the count does not say which.
  if (c.contest.round === "first" && c.contest.kind.custom && c.ballot.some(o => o.role === "write-in" && named(c, outcome).includes(o.id))) {
    Object.assign(c, { steps: [], flags: [] });
    outcome = outcomeOf(c, () => c.missing(CUSTOM, "written_in"));
  }
  after?.(c);
  // A line against all on the ballot paper of an edition that has none: its votes are in the base all the same.
  if (c.parameters.get("against-all").value === "no" && !c.contest.kind.custom && c.ballot.some(o => o.role === "against-all")) {
    c.flag(c.steps[0].citation, "against-all-unforeseen");
  }
  for (const option of c.ballot.filter(o => o.role === "withdrawn")) {
    if (isRanked(c.contest)) c.flag(CUSTOM, "withdrawn-passed-over", { option: value.option(option) });
    else c.flag(c.steps[0].citation, "withdrawn-on-ballot", { option: value.option(option), votes: value.number(option.votes) });
  }
  explainOthers(c, outcome);
  outcome = withoutRefusals(c, outcome);
  const entitled_ = c.place.entitled === undefined ? c.account("on_list") : BigInt(c.place.entitled);
  return { constituency: c.place.id, outcome, steps: c.steps, flags: c.flags, rounds: c.rounds, contenders: c.contenders, entitled: entitled_ };
}

/** "No" competes like a candidate or a list, but a seat that it wins stays empty. @param {Case} c @param {any} outcome */
function withoutRefusals(c, outcome) {
  const winners = outcome.elected ?? (outcome.seats ?? []).filter(s => s.seats > 0).map(s => s.option);
  const refusals = winners.filter(id => c.ballot.some(o => o.id === id && o.role === "no"));
  if (!refusals.length) return outcome;
  c.step(c.steps.at(-1).citation, "no-prevails", { options: value.ids(refusals) });
  if (outcome.seats) {
    const emptied = outcome.seats.filter(s => refusals.includes(s.option)).reduce((sum, s) => sum + s.seats - s.vacant, 0);
    return { ...outcome, seats: outcome.seats.map(s => (refusals.includes(s.option) ? { ...s, vacant: s.seats } : s)), vacant: outcome.vacant + emptied };
  }
  const elected = winners.filter(id => !refusals.includes(id));
  return elected.length ? { kind: "elected", elected } : { kind: "not-elected" };
}

/** A contest is decided on one yes and one no, or on those who stand and at most one line against all; and most rules fill a number of seats of their own. */
function checkPaper({ kind, ranked, round }, place, listSeats) {
  const rule = kind.custom, of = (...roles) => place.options.filter(o => roles.includes(o.role)).length;
  const asks = kind.referendum || kind === "recall" || (rule && rule.rule === "question");
  const fits = asks ? place.options.length === 2 && of("yes") === 1 && of("no") === 1
    : !of("yes") && (rule || !of("write-in")) && of("contender", "write-in", "no") > 0 && of("against-all") <= 1;
  const free = round === "first" && (kind.maslikhat || kind.referendum || kind === "recall" || (rule && rule.rule !== "majority"));
  const seats = kind === "majilis-list" ? Number(listSeats) : 1;
  if (!ranked && (!fits || (!free && (place.seats ?? seats) !== seats))) throw new Impossible("ballot-paper", { contest: place.id, options: place.options, seats: place.seats });
}

/** Every contest of an election decided again from its sums; with `isFormer`, as releases up to 0.7 read the law. */
function decideElection(record, isFormer = isBefore080(record)) {
  const { election, sums } = record;
  const parameters = new Map(record.edition.parameters.map(p => [p.key, p]));
  const decisions = record.decisions.map(d => ({ ...d }));
  // The stations of a part of the election have figures; what follows from all stations is not theirs to say.
  if (election.part) {
    if (decisions.length) throw new Impossible("decision-not-asked", decisions[0]);
    const figures = ({ id }) => ({ constituency: id, outcome: { kind: "figures" }, steps: [{ citation: CUSTOM, key: "part-of-an-election" }], flags: [] });
    return election.contests.map(({ id, constituencies }) => ({ contest: id, determinations: constituencies.map(figures) }));
  }
  const results = new Map();
  // A second round looks back at its first, wherever that stands in the file.
  const rounds = [...election.contests.filter(c => c.round === "first"), ...election.contests.filter(c => c.round !== "first")];
  for (const contest of rounds) {
    const rule = ruleOf(contest, parameters, record.edition.in_force_from);
    if (!rule) throw new Impossible("no-rule", { contest: contest.id });
    const decide = contest.round === "first" ? rule.first : rule.second;
    if (!decide) throw new Impossible("no-rule", { contest: contest.id });
    const sum = sums.find(s => s.contest === contest.id) ?? { constituencies: {}, regions: {} };
    const before = contest.round === "first" ? null : results.get(contest.round.second.follows);
    const nation = nationOf(contest, sum);
    const since = record.edition.in_force_from;
    const decideCase = c => {
      const { place } = c;
      checkPaper(contest, place, parameters.get("list-seats").value);
      c.paths = sum.paths?.[place.id];
      c.nation = nation;
      c.isFormer = isFormer;
      const first = before && before.find(d => d.constituency === place.id);
      if (isAnnulled(c)) return { constituency: place.id, outcome: leaveOpen(c, since), steps: c.steps, flags: c.flags };
      // Ranked ballots are counted by their first preferences; whom the others elect is not known.
      if (contest.ranked) return determine(c, () => c.missing(CUSTOM, "preferences"));
      if (isRunoffAlone(contest)) {
        const isRightNumber = c.contenders.length === 2 || (rule.followsTie && c.contenders.length > 2);
        if (!isRightNumber || c.contenders.some(o => o.role === "write-in")) throw new Impossible("second-ballot", { found: c.contenders.map(o => o.id) });
        return determine(c, decide, () => c.flag((c.steps.find(step => step.key === "second-round-pair") ?? c.steps.at(-1)).citation, "first-round-not-given"));
      }
      return determine(c, before ? c_ => decide(c_, first) : decide, before ? undefined : rule.after);
    };
    results.set(contest.id, contest.constituencies.map(place => withOthers(contest, place)).map(place => {
      const c = new Case(contest, place, sum.constituencies[place.id], parameters, decisions, sum.regions[place.id] ?? {}, election);
      const determination = decideCase(c);
      explainAnnulments(c, determination.outcome, since);
      return determination;
    }));
    const seats = parameters.get("maslikhat-seats");
    if (contest.kind.maslikhat?.level === "region" && contest.kind.maslikhat.by !== "by-election" && seats.value === "lists-in-regions" && !election.contests.some(isByLists)) {
      results.get(contest.id)[0]?.flags.push({ citation: seats.citation, key: "lists-not-in-election" });
    }
  }
  const unused = decisions.find(d => !d.used);
  if (unused) throw new Impossible("decision-not-asked", { contest: unused.contest, constituency: unused.constituency, question: unused.question });
  return election.contests.map(({ id }) => ({
    contest: id, determinations: results.get(id).map(({ constituency, outcome, steps, flags, rounds }) => ({ constituency, outcome, steps, flags, ...(rounds && { rounds }) })),
  }));
}
