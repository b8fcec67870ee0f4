// ---- results.csv: the stations and their sums -------------------------------------------------------------------------------------

/** The lines of a protocol in their order. */
const ACCOUNTS = ["on_list", "present", "received", "issued", "issued_outside", "unused", "lost", "unaccounted", "in_boxes", "in_mobile_boxes", "invalid", "blank", "overvoted", "valid", "not_counted"];
const PLACE_COLUMNS = ["contest", "level", "region", "constituency", "station", "stations"];

const noCount = votes => ({ accounts: {}, stations: 0, votes: new Array(votes).fill(0) });
function plus(a, b, where) {
  const sum = a + b;
  if (sum > MAX) fail("overflow", where, `${MAX}`, `${BigInt(a) + BigInt(b)}`);
  return sum;
}
/** Adds a count to another, in place. */
function addTo(count, other, where) {
  count.stations = plus(count.stations, other.stations, where);
  for (let i = 0; i < other.votes.length; i++) count.votes[i] = plus(count.votes[i], other.votes[i], where);
  for (const name in other.accounts) {
    const line = (count.accounts[name] ??= { stations: 0, sum: 0 });
    line.stations = plus(line.stations, other.accounts[name].stations, where);
    line.sum = plus(line.sum, other.accounts[name].sum, where);
  }
  return count;
}
const copyOf = count => addTo(noCount(count.votes.length), count, "");

const isNation = contest => contest.constituencies.length === 1 && contest.constituencies[0].id === "nation";
const onePaper = contest => contest.constituencies.every(c => sameAs(c.options, contest.constituencies[0].options));

/** The number of options up to which each one has a column, however short the ballot papers are. */
const MAX_SPARSE_COLUMNS = 256;

/**
 * Returns the headers of the option columns, and for a ballot paper the columns of its votes and its cells without them. There is a column for each
 * option, or a pair `option_N`, `votes_N` for each line of the longest paper.
 * @param {{ program: string }} record @param {{ id: string }[][]} papers @param {string[]} taken The other headers.
 * @param {string} absent The cell of an option that is not on the paper.
 */
function optionColumns(record, papers, taken, absent) {
  const ids = [...new Set(papers.flat().map(({ id }) => id))], indices = new Map(ids.map((id, i) => [id, i]));
  const longest = papers.reduce((most, paper) => Math.max(most, paper.length), 0);
  const isPaired = ids.length > Math.max(MAX_SPARSE_COLUMNS, 2 * longest) && !isBefore070(record);
  const headers = isPaired
    ? Array.from({ length: longest }, (_, i) => [`option_${i + 1}`, `votes_${i + 1}`]).flat()
    : ids.map(id => cellOf(taken.includes(id) ? `${id} (option)` : id));
  /** @param {{ id: string }[]} paper */
  const votesOf = paper => paper.map(({ id }, line) => (isPaired ? 2 * line + 1 : indices.get(id)));
  /** @param {{ id: string }[]} paper @param {(number | bigint)[]} [votes] */
  const cellsOf = (paper, votes) => {
    const cells = new Array(headers.length).fill(absent);
    votesOf(paper).forEach((column, line) => {
      cells[column] = `${votes?.[line] ?? ""}`;
      if (isPaired) cells[column - 1] = cellOf(paper[line].id);
    });
    return cells;
  };
  return { headers, votesOf, cellsOf };
}

/** The columns that results.csv must have: places, the accounts any station reported, and the options. */
function columnsOf(record) {
  const reported = new Set(record.sums.flatMap(s => Object.values(s.constituencies).flatMap(c => Object.keys(c.accounts))));
  const accounts = ACCOUNTS.filter(name => reported.has(name)), taken = [...PLACE_COLUMNS, ...accounts];
  const options = optionColumns(record, record.election.contests.flatMap(c => c.constituencies.map(k => k.options)), taken, "");
  return { accounts, options, headers: [...taken, ...options.headers] };
}

/** The number in a cell. Most are short, and there are millions. */
function numberOf(cell, where, column) {
  let n = cell.length > 0 && cell.length < 16 && (cell.length === 1 || cell.charCodeAt(0) !== 48) ? 0 : NaN;
  for (let i = 0; i < cell.length; i++) { const digit = cell.charCodeAt(i) - 48; n = digit >= 0 && digit <= 9 ? n * 10 + digit : NaN; }
  if (Number.isNaN(n)) n = /^[1-9][0-9]{15}$/.test(cell) ? Number(cell) : NaN;
  if (!(n <= MAX)) fail("number", column === undefined ? where : `${where}, ${column}`, "an integer from 0 to 9007199254740991", cell);
  return n;
}

/** The rows of stations of one contest, each with its place and its count; and the cells of every other row. */
function readResults(result) {
  const { files, record } = result;
  const name = "results.csv";
  // A spreadsheet changes the line ends too, which must not hide an edited figure.
  const bytes = withLineFeeds(files.get(name));
  result.hasOtherLineEnds = bytes !== files.get(name);
  const rows = readCsv(bytes, name);
  const { accounts, options, headers } = columnsOf(record);
  if (!sameAs(rows[0], headers)) { const wrong = firstDifference(headers, rows[0], "columns"); fail("columns", `${name}:1, ${wrong.path}`, wrong.expected, wrong.found); }
  checkWidth(rows, name);
  const first = PLACE_COLUMNS.length, firstOption = first + accounts.length;
  // The cells of votes are zeros in `fixed`, and all others are as every row of the constituency must have them.
  const layoutOf = paper => ({ votes: options.votesOf(paper), fixed: options.cellsOf(paper, paper.map(() => 0)) });
  const contests = new Map(record.election.contests.map(contest => [contest.id, {
    contest, stations: [], others: [],
    places: new Map(contest.constituencies.map(place => [place.id, layoutOf(place.options)])),
  }]));
  const merged = new Map((record.secrecy?.merged ?? []).map(m => [canonical([m.contest, m.constituency, m.row]), m]));
  let last = null;
  for (let at = 1; at < rows.length; at++) {
    const row = rows[at], where = `${name}:${at + 1}`;
    const here = contests.get(textOf(row[0]));
    if (!here) fail("row-contest", where, undefined, row[0]);
    if (here !== last && (here.stations.length || here.others.length)) fail("row-order", where, "the rows of a contest together", row[0]);
    last = here;
    if (row[1] !== "station") {
      if (here.stations.length) fail("row-order", where, "level station", row[1]);
      here.others.push({ row, where });
      continue;
    }
    const region = row[2] === "" ? undefined : textOf(row[2]), constituency = textOf(row[3]), station = textOf(row[4]);
    const ballot = here.places.get(constituency);
    if (!ballot) fail("row-constituency", where, undefined, constituency);
    if (station === "") fail("row-station", where);
    const one = merged.size ? merged.get(canonical([here.contest.id, constituency, station])) : undefined;
    const count = { accounts: {}, stations: numberOf(row[5], where), votes: ballot.votes.map(column => numberOf(row[firstOption + column], where, headers[firstOption + column])) };
    if (count.stations !== (one ? one.stations.length : 1)) fail("row-stations", where, `${one ? one.stations.length : 1}`, row[5]);
    if (one) { merged.delete(canonical([here.contest.id, constituency, station])); if (one.region !== region) fail("row-region", where, one.region, region); }
    for (let i = 0; i < accounts.length; i++) {
      const cell = row[first + i];
      if (cell !== "") count.accounts[accounts[i]] = { stations: count.stations, sum: numberOf(cell, where, accounts[i]) };
    }
    for (const account in one?.accounts ?? {}) {
      if (count.accounts[account]) fail("row-account", `${where}, ${account}`, "", `${count.accounts[account].sum}`);
      count.accounts[account] = one.accounts[account];
    }
    for (const column of ballot.votes) row[firstOption + column] = "0";
    const odd = ballot.fixed.findIndex((cell, column) => cell !== row[firstOption + column]);
    if (odd >= 0) fail("row-option", `${where}, ${options.headers[odd]}`, ballot.fixed[odd], row[firstOption + odd]);
    const before = here.stations.at(-1);
    if (before) {
      const order = byCodePoints(before.constituency, constituency) || byCodePoints(before.station, station);
      if (order === 0) fail("row-twice", where, undefined, station);
      if (order > 0) fail("row-order", where, "stations ordered by constituency and identifier", station);
    }
    here.stations.push({ region, constituency, station, stations: one ? one.stations : [station], count, where, merged: !!one });
  }
  const lost = [...merged.values()][0];
  if (lost) fail("row-merged-missing", `record.secrecy.merged`, lost.row, undefined);
  result.contests = contests;
  result.tables = { accounts, options, headers };
}

/** A sum as its row in results.csv has it: an account only where all its stations reported it. */
function sumCells(result, place, count, paper) {
  const { accounts, options } = result.tables;
  const figures = accounts.map(name => (count.accounts[name]?.stations === count.stations ? `${count.accounts[name].sum}` : ""));
  return [...place, `${count.stations}`, ...figures, ...options.cellsOf(paper ?? [], count.votes)];
}

/** Fails with a difference that names the first figure in which the stations of a contest differ from the record, if there is one. */
function checkFigures(contest, added, recorded) {
  const compare = (place, region, ours = noCount(place.options.length), theirs = noCount(place.options.length)) => {
    const figures = [
      [{}, ours.stations, theirs.stations],
      ...place.options.map((option, i) => [{ option }, ours.votes[i], theirs.votes[i]]),
      ...ACCOUNTS.map(account => [{ account }, ours.accounts[account]?.sum ?? 0, theirs.accounts[account]?.sum ?? 0]),
    ];
    const [figure, inStations, inRecord] = figures.find(([, a, b]) => a !== b) ?? [];
    if (figure) throw Object.assign(new Difference("sum", "results.csv", `${inRecord}`, `${inStations}`), { figure: { contest, place, region, ...figure } });
  };
  for (const place of contest.constituencies) {
    compare(place, undefined, added.constituencies[place.id], recorded.constituencies[place.id]);
    const [ours, theirs] = [added, recorded].map(sums => sums.regions[place.id] ?? table());
    for (const region of Object.keys({ ...ours, ...theirs })) compare(place, region, ours[region], theirs[region]);
  }
}

/** Returns what a cell in a row of sums counts, or `undefined` if it holds no figure. */
function figureAt({ tables }, contest, row, column) {
  const place = contest.constituencies.find(({ id }) => cellOf(id) === row[3]), paper = (place ?? contest.constituencies[0])?.options ?? [];
  const option = paper[tables.options.votesOf(paper).indexOf(column - PLACE_COLUMNS.length - tables.accounts.length)];
  const account = tables.accounts[column - PLACE_COLUMNS.length];
  return option || account ? { contest, place, region: textOf(row[2]) || undefined, option, account } : undefined;
}

function checkSums(result) {
  readResults(result);
  const { record, contests } = result;
  let stations = 0;
  record.election.contests.forEach((contest, i) => {
    const { stations: rows, others } = contests.get(contest.id);
    const sums = { constituencies: table(), contest: contest.id, regions: table() };
    for (const { region, constituency, count, where } of rows) {
      stations += count.stations;
      addTo((sums.constituencies[constituency] ??= noCount(count.votes.length)), count, where);
      if (region !== undefined) addTo(((sums.regions[constituency] ??= table())[region] ??= noCount(count.votes.length)), count, where);
    }
    // No station has paths: the law holds them against the sums of their constituencies.
    const paths = Object.entries(record.sums[i]?.paths ?? {}).filter(([id]) => isRanked(contest) && sums.constituencies[id]);
    if (paths.length) sums.paths = Object.fromEntries(paths);
    const wrong = firstDifference(sums, record.sums[i], `record.sums[${i}]`);
    if (wrong) {
      checkFigures(contest, sums, record.sums[i]);
      fail("sum", wrong.path, wrong.expected, wrong.found);
    }
    checkAnnulments(contest, rows, record.provisional);
    const expected = sumRows(result, contest, sums);
    for (let k = 0; k < Math.max(expected.length, others.length); k++) {
      const found = others[k];
      if (!found) fail("row-missing", `results.csv, ${contest.id}`, expected[k].slice(0, 6).join(","), undefined);
      if (!expected[k]) fail("row-unknown", found.where, undefined, found.row.slice(0, 6).join(","));
      const column = expected[k].findIndex((cell, n) => cell !== found.row[n]);
      if (column < 0) continue;
      const figure = figureAt(result, contest, expected[k], column), where = figure ? found.where : `${found.where}, ${result.tables.headers[column]}`;
      throw Object.assign(new Difference("row-sum", where, expected[k][column], found.row[column]), { figure });
    }
  });
  if (result.hasOtherLineEnds) fail("line-ends", "results.csv");
  return { stations, contests: record.election.contests.length };
}

/** The rows of a contest above its stations: the nation, the constituencies, their regions. */
function sumRows(result, contest, sums) {
  const nation = isNation(contest), id = cellOf(contest.id);
  if (nation && !Object.keys(sums.constituencies).length) return [];
  const paper = contest.constituencies.length && onePaper(contest) ? contest.constituencies[0].options : null;
  const whole = noCount(paper ? paper.length : 0);
  for (const place of contest.constituencies) {
    const count = sums.constituencies[place.id];
    if (count) addTo(whole, paper ? count : { ...count, votes: [] }, contest.id);
  }
  const rows = [sumCells(result, [id, "nation", "", nation ? "nation" : "", ""], whole, paper)];
  for (const place of contest.constituencies) {
    const count = sums.constituencies[place.id];
    if (!count) continue;
    if (!nation) rows.push(sumCells(result, [id, "constituency", "", cellOf(place.id), ""], count, place.options));
    for (const region of Object.keys(sums.regions[place.id] ?? {}).sort(byCodePoints)) {
      rows.push(sumCells(result, [id, "region", cellOf(region), cellOf(place.id), ""], sums.regions[place.id][region], place.options));
    }
  }
  return rows;
}
