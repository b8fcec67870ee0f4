// ---- Ranked ballots: the rounds, counted again from the paths as docs/development/record.md describes it ----------------------------------------
/* global CUSTOM, Impossible, outcomeOf, total, value */
/* exported inRounds, isRanked */

/**
 * @typedef {{ ballots: number, end: string, through: number[] }} Path
 * @typedef {{ method?: "scotland" | "portland", batch?: boolean, until_two?: boolean, ties: string }} RankedRule
 * @typedef {{ path: Path, at: number, worth: bigint }} Pile Ballots of one path: which of its names has them, and what each is worth.
 * @typedef {{ round: number, kind: string, equal: number[], among: number[] }} Tie
 * @typedef {object} RankedRound Candidates are their places on the ballot paper, and -1 is nobody.
 * @property {Map<number, bigint>} votes
 * @property {bigint} quota
 * @property {Map<string, bigint>} inactive
 * @property {number[]} elected
 * @property {number[]} eliminated
 * @property {Map<number, Map<number, bigint>>} transfers
 */

/**
 * Counts the paths of one constituency. `fits` says whether they are what this count leaves: every name on them had the ballots in its turn,
 * and those that say so are held at the end.
 * @param {RankedRule} rule
 * @param {number} seats
 * @param {string[]} roles The role of each place on the ballot paper.
 * @param {Path[]} paths
 * @param {(tie: Tie) => number | undefined} settle Is told of every tie, and says who is picked; without an answer the count stops.
 * @returns {{ rounds: RankedRound[], elected: number[], one: bigint, fits: boolean }}
 */
function countRanked(rule, seats, roles, paths, settle) {
  const one = rule.method === "scotland" ? 100000n : rule.method === "portland" ? 10000n : 1n;
  const writeIn = roles.indexOf("write-in");
  let hopeful = [...roles.keys()].filter(place => roles[place] === "contender" || roles[place] === "no" || place === writeIn);
  /** @type {Map<number, Pile[]>} Those of the hopeful, and of the elected whose surplus has not moved. */
  const holds = new Map(hopeful.map(place => [place, []]));
  /** @type {Map<string, bigint>} */
  const inactive = new Map();
  /** @type {RankedRound[]} */
  const rounds = [];
  /** @type {number[]} */
  const elected = [];
  let fits = true;

  /** @type {(numbers: Iterable<bigint>) => bigint} */
  const sum = numbers => [...numbers].reduce((all, n) => all + n, 0n);
  /** @type {(pile: Pile) => bigint} */
  const worthOf = pile => BigInt(pile.path.ballots) * pile.worth;
  /** @type {<Key>(map: Map<Key, bigint>, key: Key, votes: bigint) => void} */
  const add = (map, key, votes) => { if (votes > 0n) map.set(key, (map.get(key) ?? 0n) + votes); };
  /** @type {(round: RankedRound, place: number) => bigint} */
  const votesIn = (round, place) => round.votes.get(place) ?? 0n;
  /** @type {(round: RankedRound, places: number[], sign: number) => number[]} Rising by votes, or with -1 falling; equal ones keep their order. */
  const sorted = (round, places, sign) => [...places].sort((a, b) => sign * Number(votesIn(round, a) - votesIn(round, b)));

  /** @type {(piles: Pile[]) => Map<number, bigint>} Hands piles to the next name on their paths, and says who got how much. */
  const handOn = piles => {
    const got = new Map();
    for (const pile of piles) {
      const { through, end } = pile.path, to = through[pile.at + 1] ?? -1;
      if (to < 0 ? end === "held" || (end === "blank" && through.length > 0) : !hopeful.includes(to)) fits = false;
      else if (to >= 0) holds.get(to)?.push({ ...pile, at: pile.at + 1 });
      else if (end !== "blank") add(inactive, end, worthOf(pile));
      add(got, to, worthOf(pile));
    }
    return got;
  };
  /** @type {(place: number) => Pile[]} */
  const takeFrom = place => { const piles = holds.get(place) ?? []; holds.delete(place); return piles; };
  /** @type {(now: RankedRound, places: number[]) => void} */
  const elect = (now, places) => {
    for (const place of sorted(now, places, -1)) { now.elected.push(place); elected.push(place); }
    hopeful = hopeful.filter(place => !places.includes(place));
  };
  /** @type {(now: RankedRound, places: number[]) => void} */
  const eliminate = (now, places) => {
    now.eliminated = places;
    hopeful = hopeful.filter(place => !places.includes(place));
    for (const place of places) now.transfers.set(place, handOn(takeFrom(place)));
  };
  /** @type {(now: RankedRound, place: number) => void} */
  const moveSurplus = (now, place) => {
    const all = votesIn(now, place), surplus = all - now.quota;
    /** @type {(worth: bigint) => bigint} */
    const less = worth => (rule.method === "scotland" ? (surplus * worth) / all : (((surplus * one) / all) * worth) / one);
    const got = handOn(takeFrom(place).map(pile => ({ ...pile, worth: less(pile.worth) })));
    now.transfers.set(place, got);
    add(inactive, "rounding", surplus - sum(got.values()));
  };
  /** @type {(now: RankedRound, kind: string, places: number[]) => number | undefined} Who has the fewest votes, to be eliminated, or else the most. */
  const pick = (now, kind, places) => {
    /** @type {(among: number[], round: RankedRound) => number[]} */
    const narrow = (among, round) => {
      const edge = votesIn(round, sorted(round, among, kind === "elimination" ? 1 : -1)[0]);
      return among.filter(place => votesIn(round, place) === edge);
    };
    const equal = narrow([...places].sort((a, b) => a - b), now);
    if (equal.length === 1) return equal[0];
    return settle({ round: rounds.length, kind, equal, among: rule.ties === "earlier-rounds" ? rounds.reduceRight(narrow, equal) : equal });
  };
  /** @type {(now: RankedRound) => number[]} The most from the bottom who together have fewer votes than the next, and leave two. */
  const hopeless = now => {
    const rising = sorted(now, hopeful, 1);
    for (let n = rising.length - 2; n > 0; n--) {
      if (sum(rising.slice(0, n).map(place => votesIn(now, place))) < votesIn(now, rising[n])) return rising.slice(0, n);
    }
    return [];
  };
  /** @type {(now: RankedRound) => boolean} Does what follows from the votes of a round, and says whether another one follows. */
  const play = now => {
    if (votesIn(now, writeIn) > 0n) { eliminate(now, [writeIn]); return true; }
    const named = hopeful.filter(place => place !== writeIn);
    if (named.length <= seats - elected.length) { elect(now, named); return false; }
    if (!rule.until_two || hopeful.length === 2) elect(now, hopeful.filter(place => votesIn(now, place) >= now.quota));
    if (!rule.method && !elected.length && hopeful.length === 2) {
      const winner = pick(now, "winner", hopeful);
      if (winner !== undefined) elect(now, [winner]);
      return false;
    }
    if (elected.length === seats) return false;
    const over = elected.filter(place => votesIn(now, place) > now.quota);
    if (rule.method === "portland" && now.elected.length) { over.forEach(place => moveSurplus(now, place)); return true; }
    const batch = rule.batch ? hopeless(now) : [];
    if (batch.length) { eliminate(now, batch); return true; }
    const next = over.length ? pick(now, "surplus", over) : hopeful.includes(writeIn) ? writeIn : pick(now, "elimination", hopeful);
    if (next === undefined) return false;
    if (over.length) moveSurplus(now, next); else eliminate(now, [next]);
    return true;
  };

  handOn(paths.map(path => ({ path, at: -1, worth: one })));
  const valid = sum(paths.filter(path => path.through.length).map(path => BigInt(path.ballots)));
  const droop = (valid / BigInt(seats + 1) + 1n) * one;
  for (let goesOn = true; goesOn;) {
    const votes = new Map(elected.map(place => [place, droop]));
    for (const [place, piles] of holds) votes.set(place, sum(piles.map(worthOf)));
    /** @type {RankedRound} */
    const now = { votes, quota: rule.method ? droop : sum(votes.values()) / 2n + 1n, inactive: new Map(inactive), elected: [], eliminated: [], transfers: new Map() };
    rounds.push(now);
    goesOn = valid > 0n && play(now);
  }
  fits &&= [...holds.values()].flat().every(({ path, at }) => path.end === "held" && at === path.through.length - 1);
  return { rounds, elected, one, fits };
}

/** @type {(contest: { kind: { custom?: { rule: string } } }) => boolean} */
const isRanked = ({ kind }) => ["instant-runoff", "stv"].includes(kind.custom?.rule ?? "");

/**
 * Whether one path stands before another: by their places, a shorter one first, then by their ends.
 * @param {Path} a
 * @param {Path} b
 */
function pathBefore(a, b) {
  const at = a.through.findIndex((place, i) => place !== b.through[i]);
  return at >= 0 ? a.through[at] < b.through[at] : a.through.length < b.through.length || a.end < b.end;
}

/**
 * Decides a constituency by the rounds that its paths give, which must begin as the stations say.
 * @param {RankedCase} c
 * @param {RankedRule & { seats: number }} rule
 */
function inRounds(c, rule) {
  const seats = rule.method ? c.place.seats ?? rule.seats : 1, about = { contest: c.contest.id, constituency: c.place.id };
  /** @type {(role: string) => number} */
  const number = role => c.ballot.filter(o => o.role === role).length;
  if (!seats || (c.place.seats ?? seats) !== seats || number("against-all") || number("write-in") > 1) throw new Impossible("ballot-paper", about);
  const paths = c.paths ?? (c.stations === 0 ? [] : c.missing(CUSTOM, "preferences"));
  /** @type {(first: number | undefined) => bigint} */
  const beginning = first => total(paths.filter(p => p.through[0] === first).map(p => BigInt(p.ballots)));
  const ofStations = c.ballot.every(o => beginning(o.at) === o.votes) && beginning(undefined) === (c.stations === 0 ? 0n : c.account("invalid"));
  if (!ofStations || paths.some((path, i) => i > 0 && !pathBefore(paths[i - 1], path))) throw new Impossible("paths", about);
  /** @type {(places: number[]) => OnBallot[]} */
  const options = places => places.map(at => c.ballot[at]);
  /** @type {(places: number[]) => string[]} */
  const ids = places => options(places).map(o => o.id);
  /** @type {object | undefined} The outcome, where a tie has no answer. */
  let open;
  /** @type {(tie: Tie) => number | undefined} */
  const settle = ({ round, kind, equal, among }) => {
    /** @type {(places: number[]) => object} */
    const tie = places => ({ round: value.number(round), options: value.ids(ids(places)) });
    if (among.length < equal.length) c.step(CUSTOM, "ranked-earlier-rounds", { ...tie(equal), left: value.ids(ids(among)) });
    if (among.length === 1) return among[0];
    c.step(CUSTOM, "ranked-tie", tie(among));
    const drawn = outcomeOf(c, () => c.choose(CUSTOM, kind, options(among), 1)[0]);
    if ("at" in drawn) return drawn.at;
    open = drawn;
    return undefined;
  };
  const { rounds, elected, one, fits } = countRanked(rule, seats, c.ballot.map(o => o.role), paths, settle);
  if (!fits) throw new Impossible("paths", about);
  /** @type {(votes: Map<number, bigint>) => Record<string, number>} */
  const byName = votes => Object.fromEntries([...votes].map(([at, n]) => [c.ballot[at]?.id ?? "", Number(n)]));
  c.rounds = rounds.map(round => ({
    votes: byName(round.votes), quota: Number(round.quota), inactive: Object.fromEntries([...round.inactive].map(([why, n]) => [why, Number(n)])),
    elected: ids(round.elected), eliminated: ids(round.eliminated),
    transfers: Object.fromEntries([...round.transfers].map(([from, got]) => [c.ballot[from].id, byName(got)])),
  }));
  if (c.votes === 0n) { c.step(CUSTOM, "nobody-took-part"); return { kind: "not-elected" }; }
  const ballots = value.number(c.votes), values = rule.method ? { ballots, seats: value.number(seats), quota: value.number(rounds[0].quota / one) } : { ballots };
  c.steps.unshift({ citation: CUSTOM, key: rule.method ? "ranked-quota" : "ranked-majority", values });
  const written = c.ballot.find(o => o.role === "write-in")?.votes;
  if (written && c.ballot.filter(o => o.votes > written).length < seats) c.flag(CUSTOM, "write-ins-led", { votes: value.number(written) });
  if (open) return open;
  rounds.forEach((round, i) => options(round.elected).forEach(o => c.step(CUSTOM, "ranked-elected", { option: value.option(o), round: value.number(i + 1) })));
  if (elected.length < seats) c.flag(CUSTOM, "seats-left-empty", { elected: value.number(elected.length), seats: value.number(seats) });
  return elected.length ? { kind: "elected", elected: ids(elected) } : { kind: "not-elected" };
}
