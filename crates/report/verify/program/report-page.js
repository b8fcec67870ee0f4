// ---- The story of report.html ---------------------------------------------------------------------------------------------------------
/* global decode, fail, sha256, statusOf */
/* exported checkReport */

// Only saylau can render the page again. This compares what does not depend on its wording: the checksum, the names in the headline, and the
// tables of votes.

/**
 * @typedef {{ id: string, name: Record<string, string> }} PageOption
 * @typedef {{ kind: string, elected?: string[], between?: string[], seats?: { option: string, seats: number }[] }} PageOutcome
 * @typedef {{ constituencies: Record<string, { votes: number[] }> }} PageSums
 * @typedef {object} PageFields
 * @property {{ contests: { round: unknown, constituencies: { id: string, options: PageOption[] }[] }[] }} election
 * @property {PageSums[]} sums
 * @property {{ determinations: { outcome: PageOutcome }[] }[]} results
 * @typedef {StatusRecord & PageFields} PageRecord
 */

/** The most names that a headline lists. */
const MAX_HEADLINE_NAMES = 2;

/** Returns the text of some markup. @param {string} markup */
const plainText = markup => markup.replace(/<[^>]*>/g, " ").replace(/&#(\d+);/g, (_, code) => String.fromCodePoint(Number(code))).replace(/\s+/g, " ").trim();

/** @param {PageOption} option */
const optionNames = ({ id, name }) => [...Object.values(name), id].map(plainText);

/**
 * Returns the options that the headline must name: the winners or the runoff of an election with one ballot paper, or its largest list.
 * @param {PageFields} record
 * @returns {PageOption[]}
 */
function headlineOptions({ election, sums, results }) {
  const { contests } = election;
  if (contests.filter(({ round }) => round === "first").length !== 1 || contests.some(({ constituencies }) => constituencies.length !== 1)) return [];
  const runoff = contests.findIndex(({ round }, i) => round !== "first" && Object.keys(sums[i].constituencies).length > 0);
  const index = runoff < 0 ? contests.findIndex(({ round }) => round === "first") : runoff;
  const { kind, elected, between, seats = [] } = results[index].determinations[0].outcome;
  const [first, second] = seats.toSorted((a, b) => b.seats - a.seats);
  const ids = kind === "elected" ? elected : kind === "runoff" ? between : first && first.seats > (second?.seats ?? 0) ? [first.option] : [];
  return !ids || ids.length > MAX_HEADLINE_NAMES ? [] : contests[index].constituencies[0].options.filter(({ id }) => ids.includes(id));
}

/**
 * Returns the votes that a table may show for each name: those in one constituency, and their sum in a contest.
 * @param {PageFields} record
 */
function votesByName({ election, sums }) {
  /** @type {Map<string, Set<number>>} */
  const votes = new Map();
  election.contests.forEach(({ constituencies }, i) => {
    /** @type {Map<string, number>} */
    const totals = new Map();
    for (const { id, options } of constituencies) {
      options.forEach((option, k) => {
        const own = sums[i].constituencies[id]?.votes[k] ?? 0;
        for (const name of new Set(optionNames(option))) {
          votes.set(name, (votes.get(name) ?? new Set()).add(own));
          totals.set(name, (totals.get(name) ?? 0) + own);
        }
      });
    }
    for (const [name, total] of totals) votes.get(name)?.add(total);
  });
  return votes;
}

/**
 * Checks that report.html is about this record, names its winners and shows its votes.
 * @param {{ files: Map<string, Uint8Array>, record: PageRecord }} result
 */
function checkReport({ files, record }) {
  const [page, stored] = ["report.html", "record.json"].map(name => files.get(name) ?? fail("file-missing", name));
  const html = decode(page), digest = sha256(stored);
  const votes = votesByName(record);
  for (const [, name, fullName = "", cell] of html.matchAll(/<span class="name">(?:<i [^>]*><\/i>)?([^<]*)(?:<em>[^<]*<\/em> ?)?(?:<small>([^<]*))?(?:(?!<\/tr>)[^])*?class="number cast">([^<]*)</g)) {
    const due = votes.get(plainText(name)) ?? votes.get(plainText(fullName)), digits = cell.replace(/\D/g, "");
    if (due && digits && !due.has(Number(digits))) fail("report", `report.html: ${plainText(name)}`, due.size === 1 ? `${[...due][0]}` : undefined, digits);
  }
  const winners = ["counted", "unofficial"].includes(statusOf(record).name) ? headlineOptions(record) : [];
  for (const [, markup] of html.matchAll(/<h1\b[^>]*>([^]*?)<\/(?:span|h1)>/g)) {
    const headline = plainText(markup), said = new Set(headline.split(/[^\p{L}\p{N}]+/u));
    // A headline may shorten a name.
    const isNamed = (/** @type {string} */ name) => headline.includes(name) || name.split(/[^\p{L}\p{N}]+/u).some(word => word.length > 2 && said.has(word));
    const missing = winners.find(option => !optionNames(option).some(isNamed));
    if (missing) fail("report", "report.html", optionNames(missing)[0], headline);
  }
  if (!html.replace(/<[^>]*>|\s/g, "").includes(digest)) fail("report", "report.html: SHA-256", digest);
  return {};
}
