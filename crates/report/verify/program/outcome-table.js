// ---- outcome.csv, which follows from the record (docs/reference/outcome-csv.md) ---------------------------------------------------------
/* global OUTCOME_CSV, cellOf, countingIn, decode, fail, hasOpenFindings, isBefore080, isBefore090, isWhatIf, progressOf, withLineFeeds */
/* exported checkOutcomeTable, outcomeTable */

/**
 * @typedef {{ kk?: string, ru?: string, en?: string }} Translations
 * @typedef {{ id: string, name: Translations, role?: string, party?: string }} PaperOption
 * @typedef {{ votes: Record<string, number>, elected: string[], eliminated: string[] }} CountedRound
 * @typedef {{ values?: { base?: { number?: number }, list?: { option?: string } }, comparison?: { met: boolean } }} OutcomeStep
 * @typedef {{ kind: string, elected?: string[], between?: string[], leading?: string[], seats?: { option: string, seats: number, vacant: number }[] }} PaperOutcome
 * @typedef {{ outcome: PaperOutcome, steps: OutcomeStep[], rounds?: CountedRound[] }} PaperDetermination
 * @typedef {{ id: string, kind: any, round?: string | { second: { follows: string } }, constituencies: { id: string, options: PaperOption[] }[] }} OutcomeContest
 * @typedef {object} OutcomeMembers
 * @property {{ parties?: { id: string, name: Translations }[], contests: OutcomeContest[] }} election
 * @property {{ constituencies: Record<string, { votes: number[] }> }[]} sums
 * @property {{ determinations: PaperDetermination[] }[]} results
 * @typedef {{ option: PaperOption, round: number, votes?: bigint, base: bigint, decimals: number, status: string, seats?: number }} OutcomeRow
 */

const OUTCOME_HEADER = ["contest", "constituency", "round", "name", "party", "votes", "percent", "status", "seats"];
/** The decimal places of transferred votes, by the method of the single transferable vote. */
const VOTE_DECIMALS = new Map([["scotland", 5], ["portland", 4]]);

/** The statuses that a what-if words differently. Each of its statuses also begins with `what-if-`. */
const WOULD = new Map([["elected", "would-win"], ["not-elected", "would-not-win"]]);

/** Formats `units` with the given number of decimal places. @param {bigint} units @param {number} decimals */
const fixedPoint = (units, decimals) => (decimals ? `${units}`.padStart(decimals + 1, "0").replace(new RegExp(`\\d{${decimals}}$`), ".$&") : `${units}`);

/** @param {Translations} name */
const englishName = name => name.en ?? name.kk ?? name.ru ?? "";

/**
 * Returns the status and the seats of an option on a ballot paper that is fully counted.
 * @param {PaperOption} option @param {PaperDetermination} determination @param {Set<string | undefined>} below The lists below their threshold.
 * @returns {[string, number?]}
 */
function optionStatus({ id, role = "contender" }, { outcome }, below) {
  if (outcome.kind === "unresolved") return ["undecided"];
  if (outcome.kind === "figures") return ["partial"];
  if (outcome.kind === "not-valid") return ["not-valid"];
  if (outcome.leading?.includes(id)) return ["most-votes"];
  if (role === "no") return ["against"];
  if (role === "yes") return [outcome.kind];
  if (role !== "contender") return [role];
  if (outcome.between?.includes(id)) return ["runoff", 0];
  if (outcome.kind === "repeat-election") return ["repeat-election", 0];
  const list = outcome.seats?.find(({ option }) => option === id);
  const seats = list ? Math.max(list.seats - list.vacant, 0) : Number(outcome.elected?.includes(id) ?? false);
  return [seats > 0 ? "elected" : below.has(id) ? "below-threshold" : "not-elected", seats];
}

/** Returns the rows of a ranked count. A candidate has none after being elected or eliminated. @param {PaperOption[]} options @param {PaperDetermination} determination @param {number} decimals */
function rankedRows(options, { outcome, rounds = [] }, decimals) {
  const elected = new Set();
  return rounds.flatMap((counted, index) => {
    const base = Object.values(counted.votes).reduce((sum, votes) => sum + BigInt(votes), 0n);
    const standing = options.filter(({ id }) => Object.hasOwn(counted.votes, id) && !elected.has(id));
    for (const id of counted.elected) elected.add(id);
    const other = index + 1 < rounds.length ? "continuing" : outcome.kind === "unresolved" ? "undecided" : "not-elected";
    return standing.map(option => {
      const status = elected.has(option.id) ? (option.role === "no" ? "against" : "elected") : counted.eliminated.includes(option.id) ? "eliminated" : other;
      const seats = ["undecided", "against"].includes(status) ? undefined : Number(status === "elected");
      return { option, round: index + 1, votes: BigInt(counted.votes[option.id]), base, decimals, status, seats };
    });
  });
}

/**
 * Returns the rows of one ballot paper. `pending` is the status of all rows if the outcome may still change.
 * @param {OutcomeContest} contest @param {PaperOption[]} options @param {number[] | undefined} votes @param {PaperDetermination} determination @param {string | undefined} pending
 * @returns {OutcomeRow[]}
 */
function paperRows(contest, options, votes, determination, pending) {
  const { steps, rounds, outcome } = determination;
  if (rounds && !pending && outcome.kind !== "not-valid") return rankedRows(options, determination, VOTE_DECIMALS.get(contest.kind.custom?.method) ?? 0);
  const stated = steps.find(step => step.values?.base?.number !== undefined)?.values?.base?.number;
  const base = stated === undefined ? (votes ?? []).reduce((sum, number) => sum + BigInt(number), 0n) : BigInt(stated);
  const comparisons = new Map(steps.filter(step => step.comparison).reverse().map(step => [step.values?.list?.option, step.comparison?.met]));
  const below = new Set([...comparisons].filter(([, met]) => !met).map(([list]) => list));
  return options.map((option, index) => {
    const [status, seats] = pending ? [pending] : optionStatus(option, determination, below);
    return { option, round: typeof contest.round === "object" ? 2 : 1, votes: votes && BigInt(votes[index]), base, decimals: 0, status, seats };
  });
}

/** Returns the lines of `outcome.csv`, without their line ends. @param {StatusRecord & OutcomeMembers} record */
function outcomeTable(record) {
  const { election, sums, results } = /** @type {OutcomeMembers} */ (record);
  const parties = new Map((election.parties ?? []).map(({ id, name }) => [id, name]));
  const progress = election.contests.map((_, index) => progressOf(record, index));
  const isInDoubt = hasOpenFindings(record) && !progress.some(Boolean);
  // Release 0.8.0 did not mark a what-if.
  const isMarked = isWhatIf(record) && !isBefore090(record);
  const marked = (/** @type {string} */ status) => (isMarked ? `what-if-${WOULD.get(status) ?? status}` : status);
  const table = [OUTCOME_HEADER];
  for (const [index, contest] of election.contests.entries()) {
    const { kind, round } = contest;
    const isOfLists = kind === "majilis-list" || kind.maslikhat?.by === "lists" || kind.custom?.rule === "party-list";
    const first = typeof round === "object" ? election.contests.find(({ id }) => id === round.second.follows) : undefined;
    const firstPapers = new Map(first?.constituencies.map(({ id, options }) => [id, options]));
    // The table of an earlier release has outcomes wherever no station was known to be missing.
    const isCounting = isBefore080(record) ? progress[index]?.isIncomplete : countingIn(record, index);
    for (const [place, { id, options }] of contest.constituencies.entries()) {
      const pending = isCounting?.(id) ? "counting" : isInDoubt ? "undecided" : undefined;
      const rows = paperRows(contest, options, sums[index].constituencies[id]?.votes, results[index].determinations[place], pending);
      for (const { option, round, votes, base, decimals, status, seats } of rows.sort((a, b) => a.round - b.round || Number((b.votes ?? 0n) - (a.votes ?? 0n)))) {
        const party = parties.get(option.party ?? firstPapers.get(id)?.find(other => other.id === option.id)?.party ?? "");
        const isList = isOfLists && (option.role ?? "contender") === "contender";
        const percent = votes === undefined || base === 0n ? "" : fixedPoint((votes * 20000n + base) / (2n * base), 2);
        const names = [englishName(option.name), englishName(party ?? (isList ? option.name : {}))];
        table.push([contest.id, id, `${round}`, ...names, votes === undefined ? "" : fixedPoint(votes, decimals), percent, marked(status), `${seats ?? ""}`]);
      }
    }
  }
  return table.map(row => row.map(cellOf).map(cell => (/[",\r\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell)).join(","));
}

/** Compares `outcome.csv` with the record, if the result has that file. @param {{ files: Map<string, Uint8Array>, record: StatusRecord & OutcomeMembers }} result */
function checkOutcomeTable({ files, record }) {
  const bytes = files.get(OUTCOME_CSV);
  if (!bytes) return;
  const expected = [...outcomeTable(record), ""], found = decode(withLineFeeds(bytes)).split("\n");
  if (decode(bytes) === expected.join("\n")) return;
  const line = (found.length > expected.length ? found : expected).findIndex((_, index) => expected[index] !== found[index]);
  if (line < 0) fail("line-ends", OUTCOME_CSV);
  fail("outcome-table", `${OUTCOME_CSV}:${line + 1}`, expected[line], found[line]);
}
