// ---- The story of report.html ---------------------------------------------------------------------------------------------------------
/* global electedBodies, decode, fail, isBefore080, isRanked, sha256, statusOf */
/* exported checkReport */

// Only saylau can render the page again. This compares what does not depend on its wording: the checksum, the names in the headline, and the
// tables of votes, seats and winners. A difference shows that the page is false. Agreement shows nothing, since any other sentence may be.

/**
 * @typedef {StatusRecord & SeatFields} PageRecord
 * @typedef {Map<string, Set<number>>} FiguresByName The figures that the page may show beside each name.
 */

/** The most names that the headline of one contest lists. */
const MAX_HEADLINE_NAMES = 2;
/** The most contests whose winners a headline lists. */
const MAX_HEADLINE_CONTESTS = 3;

/** Returns the text of some markup. @param {string} markup */
const plainText = markup => markup.replace(/<[^>]*>/g, " ").replace(/&#(\d+);/g, (_, code) => String.fromCodePoint(Number(code))).replace(/\s+/g, " ").trim();

/** @param {Named} option */
const optionNames = ({ id, name }) => [...Object.values(name), id].map(plainText);

/** @param {FiguresByName} figures @param {string} name @param {number} figure */
const allow = (figures, name, figure) => figures.set(name, (figures.get(name) ?? new Set()).add(figure));

/** Fails if a cell has a figure that is not `due`. @param {string} name @param {Set<number> | undefined} due @param {string} cell */
function compareFigure(name, due, cell) {
  const digits = cell.replace(/\D/g, "");
  if (due && digits && !due.has(Number(digits))) fail("report", `report.html: ${plainText(name)}`, due.size === 1 ? `${[...due][0]}` : undefined, digits);
}

/**
 * Returns the votes that a table may show for each name: those in one constituency, and their sum in a contest. A list may go by its party.
 * @param {SeatFields} record
 */
function votesByName({ election, sums }) {
  const parties = new Map(election.parties?.map(party => [party.id, optionNames(party)]));
  /** @type {FiguresByName} */
  const votes = new Map();
  election.contests.forEach(({ constituencies }, i) => {
    /** @type {Map<string, number>} */
    const totals = new Map();
    for (const { id, options } of constituencies) {
      options.forEach((option, k) => {
        const own = sums[i].constituencies[id]?.votes[k] ?? 0;
        for (const name of new Set([...optionNames(option), ...parties.get(option.party ?? "") ?? []])) {
          allow(votes, name, own);
          totals.set(name, (totals.get(name) ?? 0) + own);
        }
      });
    }
    for (const [name, total] of totals) allow(votes, name, total);
  });
  return votes;
}

/** Compares the tables of votes. @param {string} html @param {SeatFields} record */
function compareVotes(html, record) {
  const votes = votesByName(record);
  for (const [, name, fullName = "", cell] of html.matchAll(/<span class="name">(?:<i [^>]*><\/i>)?([^<]*)(?:<em>[^<]*<\/em> ?)?(?:<small>([^<]*))?(?:(?!<\/tr>)[^])*?class="number cast">([^<]*)</g)) {
    compareFigure(name, votes.get(plainText(name)) ?? votes.get(plainText(fullName)), cell);
  }
}

/** Compares the seats that the page shows for each party. @param {string} html @param {SeatFields} record @param {Body[]} bodies */
function compareSeats(html, { election }, bodies) {
  // Without a rule, the page shows who leads in place of seats.
  if (bodies.some(({ papers }) => papers.some(({ outcome }) => outcome.leading))) return;
  /** @type {FiguresByName} */
  const seats = new Map(election.parties?.flatMap(optionNames).map(name => [name, new Set()]));
  for (const { holder, seats: held } of bodies.flatMap(({ holders }) => holders)) for (const name of holder ? optionNames(holder) : []) allow(seats, name, held);
  for (const [, cell, name] of html.matchAll(/<li class="p[1-9]\d*"><b>(\d+)<\/b> <span>([^<]*)</g)) compareFigure(name, seats.get(plainText(name)), cell);
}

/** Fails if the list of the elected has a candidate who is not. @param {string} html @param {Body[]} bodies */
function compareElected(html, bodies) {
  const papers = bodies.flatMap(body => body.papers).filter(({ outcome }) => !outcome.seats);
  const candidates = new Set(papers.flatMap(({ options }) => options.flatMap(optionNames)));
  const elected = new Set(papers.flatMap(({ options, outcome }) => options.filter(({ id }) => outcome.elected?.includes(id)).flatMap(optionNames)));
  for (const [list] of html.matchAll(/<ul class="elected">[^]*?<\/ul>/g)) {
    const false_ = [...list.matchAll(/<li><b>([^<]*)</g)].map(([, name]) => plainText(name)).find(name => candidates.has(name) && !elected.has(name));
    if (false_ !== undefined) fail("report", "report.html", undefined, false_);
  }
}

/**
 * Returns the options that the headline must name: the winners or the runoff of an election with one ballot paper, or its largest list.
 * @param {LastRound} paper
 */
function headlineOptions({ options, outcome: { kind, elected, between, seats = [] } }) {
  const [first, second] = seats.map(({ option, seats: all, vacant }) => ({ option, taken: all - vacant })).toSorted((a, b) => b.taken - a.taken);
  const ids = kind === "elected" ? elected : kind === "runoff" ? between : first && first.taken > (second?.taken ?? 0) ? [first.option] : [];
  return !ids || ids.length > MAX_HEADLINE_NAMES ? [] : options.filter(({ id }) => ids.includes(id));
}

/** Returns the options that the headline must name, if the election has so few ballot papers that it names any. @param {Body[]} bodies @param {boolean} listsContests */
function namedInHeadline(bodies, listsContests) {
  const papers = bodies.flatMap(body => body.papers);
  if (papers.length === 1) return headlineOptions(papers[0]);
  const areListed = listsContests && papers.length === bodies.length && papers.length <= MAX_HEADLINE_CONTESTS
    && papers.every(({ outcome }) => ["elected", "adopted", "not-adopted"].includes(outcome.kind));
  return areListed ? papers.flatMap(headlineOptions) : [];
}

/** Fails if a headline omits a winner, or gives the seats of the largest party to another. @param {string} headline @param {Named[]} winners @param {Body[]} bodies */
function compareHeadline(headline, winners, bodies) {
  const said = new Set(headline.split(/[^\p{L}\p{N}]+/u));
  // A headline may shorten a name.
  const isNamed = (/** @type {string} */ name) => headline.includes(name) || name.split(/[^\p{L}\p{N}]+/u).some(word => word.length > 2 && said.has(word));
  const missing = winners.find(option => !optionNames(option).some(isNamed));
  if (missing) fail("report", "report.html", optionNames(missing)[0], headline);
  if (bodies.length !== 1 || bodies[0].papers.length < 2) return;
  const [largest, ...others] = bodies[0].holders.flatMap(({ holder, seats }) => (holder ? [{ names: optionNames(holder), seats }] : []));
  const namesOther = others.some(({ names, seats }) => seats < largest.seats && names.some(name => headline.startsWith(`${name} `) && !/^\d/.test(name)));
  if (namesOther && said.has(`${largest.seats}`) && !largest.names.some(name => headline.includes(name))) fail("report", "report.html", largest.names[0], headline);
}

/**
 * Fails if report.html is about another record, or contradicts this one in its votes, seats, winners or status.
 * @param {{ files: Map<string, Uint8Array>, record: PageRecord }} result
 */
function checkReport({ files, record }) {
  const [page, stored] = ["report.html", "record.json"].map(name => files.get(name) ?? fail("file-missing", name));
  const html = decode(page), digest = sha256(stored), bodies = electedBodies(record), status = statusOf(record).name;
  // Releases up to 0.7 had other headlines and tables.
  const isKnownLayout = !isBefore080(record);
  // Some of them showed the last round of a ranked count in place of the first.
  if (isKnownLayout || !bodies.some(({ papers }) => papers.some(({ contest }) => isRanked(contest)))) compareVotes(html, record);
  if (!record.provisional) {
    const winners = namedInHeadline(bodies, isKnownLayout);
    for (const [, markup] of html.matchAll(/<h1\b[^>]*>([^]*?)<\/(?:span|h1)>/g)) compareHeadline(plainText(markup), winners, bodies);
  }
  if (isKnownLayout && !record.provisional) {
    compareSeats(html, record, bodies);
    compareElected(html, bodies);
  }
  if (isKnownLayout && !["counted", "unofficial"].includes(status)) {
    for (const [, label] of html.matchAll(/<li class="state (?:final|ok)">([^<]*)/g)) fail("report", "report.html", undefined, plainText(label));
  }
  if (!html.replace(/<[^>]*>|\s/g, "").includes(digest)) fail("report", "report.html: SHA-256", digest);
  return {};
}
