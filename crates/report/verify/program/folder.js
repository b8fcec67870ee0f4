// ---- The folder -----------------------------------------------------------------------------------------------------------------

const OUTCOME_CSV = "outcome.csv";
const RECORD_FORMAT = "saylau-record-2", VOTE_FORMAT = "saylau-vote-record-1", PROOF_FORMAT = "saylau-proof-2";
const OUTPUTS = ["findings.csv", "inputs.sha256", OUTCOME_CSV, "record.json", "rejected.csv", "report.html", "results.csv", "verify.html"];
const VOTE_OUTPUTS = OUTPUTS.filter(name => name !== "results.csv" && name !== OUTCOME_CSV), BY_NAME = "votes.csv";
const LIST = "outputs.sha256";
const MAX = Number.MAX_SAFE_INTEGER;

/** A list for `sha256sum -c`: lines of a digest, two spaces and a path, ordered by path. A workbook of which two sheets are read stands there twice. */
function readList(bytes, name) {
  let text;
  try { text = decode(bytes); } catch { fail("not-utf8", name); }
  if (text !== "" && !text.endsWith("\n")) fail("list-form", name, "a line feed at the end", text.slice(-20));
  const list = text.split("\n").slice(0, -1).map((line, i) => {
    const found = /^([0-9a-f]{64}) {2}(.+)$/.exec(line) ?? /^\\([0-9a-f]{64}) {2}(.+)$/.exec(line);
    if (!found) fail("list-form", `${name}:${i + 1}`, "digest, two spaces, path", line.slice(0, 120));
    const path = line[0] === "\\" ? found[2].replace(/\\([\\nr])/g, (_, c) => ({ "\\": "\\", n: "\n", r: "\r" })[c]) : found[2];
    return { sha256: found[1], path };
  });
  for (let i = 1; i < list.length; i++) {
    const order = byCodePoints(list[i - 1].path, list[i].path);
    if (order > 0 || (order === 0 && list[i - 1].sha256 !== list[i].sha256)) fail("list-form", `${name}:${i + 1}`, "paths in their order, none with two digests", list[i].path);
  }
  return list;
}

/** Whether the folder holds the result of a vote: only that of an election has rows of stations. */
function isVote(files) {
  let format;
  try { ({ format } = JSON.parse(decode(files.get("record.json")))); } catch { /* What is wrong with the record is said by its check. */ }
  return format === VOTE_FORMAT || (![RECORD_FORMAT, FORMAT_1].includes(format) && !files.has("results.csv"));
}

function checkFolder({ files, vote, record }) {
  // The commission signs elections only; a vote by name has one file more than one by totals.
  const there = [...files.keys()].filter(name => vote || !name.startsWith("signatures/"));
  // Releases up to 0.6 wrote no outcome.csv.
  const hasOutcome = files.has(OUTCOME_CSV) || (record !== undefined && !isBefore070(record));
  const outputs = !vote ? OUTPUTS.filter(name => hasOutcome || name !== OUTCOME_CSV) : files.has(BY_NAME) ? [...VOTE_OUTPUTS, BY_NAME] : VOTE_OUTPUTS;
  const missing = [...outputs, LIST].filter(name => !files.has(name));
  if (missing.length) fail("file-missing", missing.join(", "));
  const unknown = there.filter(name => name !== LIST && !outputs.includes(name)).sort(byCodePoints)[0];
  if (unknown !== undefined) fail("file-unknown", unknown);
  const list = readList(files.get(LIST), LIST);
  const names = list.map(l => l.path);
  if (!sameAs(names, outputs)) fail("list-names", LIST, outputs.join(", "), names.join(", "));
  for (const { path, sha256: expected } of list) {
    const found = sha256(files.get(path));
    if (found !== expected) fail("digest", path, expected, found);
  }
  return { files: outputs.length };
}

/** The record of a folder, once it has the form that its schema describes. */
function readRecord({ files }, format, schema) {
  const stored = readCanonical(files.get("record.json"), "record.json");
  const record = format === RECORD_FORMAT && stored?.format === FORMAT_1 ? migrate(stored, schema) : stored;
  if (record?.format !== format) fail("format", "record.json: format", format, shown(record?.format));
  const wrong = shape(schema, schema, record, "record");
  if (wrong) fail("shape", wrong.path, wrong.expected, wrong.found);
  return record;
}

/** Checks that every input has a digest, or that none but the definition has one if a digest would allow hidden votes to be guessed. */
function checkWithheld({ secrecy, sources }) {
  const secret = secrecy.merged.length > 0 || secrecy.names_voters === true || secrecy.withholds_annulled === true || secrecy.held !== undefined;
  const valid = ({ path, sha256: digest, bytes }) => digest === undefined ? secret && bytes === 0 : !secret || path === "election.toml";
  const odd = sources.find(source => !valid(source));
  if (odd) fail("digest-withheld", `record.sources (${odd.path})`, secret ? undefined : "…", shown(odd.sha256));
}

function checkForm(result) {
  const { files, schema } = result;
  const record = result.record = readRecord(result, RECORD_FORMAT, schema);
  checkTexts(record);
  if (record.commission) checkCommission(record.commission);
  checkNames(record);
  checkMappings(record);
  checkWithheld(record);
  return { bytes: files.get("record.json").length };
}

/** Characters that steer how a text is shown instead of being shown: line breaks, say, or marks that turn the direction of what follows. */
const STEERING = /[\u0000-\u001f\u007f-\u009f\u202a-\u202e\u2066-\u2069]/;
/** No text of a record steers whoever reads it; what people wrote out, such as the reason of an acceptance, may have lines. */
function checkTexts({ election, edition, acceptances, decisions, corrections }) {
  const look = (value, path, allowed) => {
    if (typeof value === "string") { if (STEERING.test(allowed ? value.replace(/[\n\r\t]/g, "") : value)) fail("text-steers", path, undefined, JSON.stringify(value.slice(0, 120))); }
    else if (value !== null && typeof value === "object") for (const key of Object.keys(value)) { if (!Array.isArray(value)) look(key, path, allowed); look(value[key], `${path}.${key}`, allowed); }
  };
  // A vote of the Chambers passes its title, which has no contests.
  const contests = election?.contests ?? [];
  look({ ...election, contests: contests.map(contest => ({ ...contest, annulments: [] })) }, "record.election", false);
  look(contests.map(contest => contest.annulments ?? []), "record.election.contests", true);
  look(edition?.name, "record.edition.name", false);
  look({ acceptances, decisions, corrections: corrections ?? null }, "record", true);
}

/** A commission that can sign: a majority of all members must, each has a key of their own, and no key lets everybody sign. */
function checkCommission({ name, members, must_sign: must }) {
  const path = "record.commission", keys = [];
  for (const text of [name, ...members.map(m => m.name)]) if (!Object.keys(text).length || Object.values(text).some(t => STEERING.test(t))) fail("text-steers", `${path}.name`, undefined, shown(text));
  members.forEach(({ id, key }, i) => {
    const where = `${path}.members[${i}]`;
    if (members.findIndex(m => m.id === id) !== i) fail("commission-twice", `${where}.id`, undefined, id);
    if (key === undefined) return;
    const { type, point } = readKey(fromBase64(key.split(" ")[1], `${where}.key`), `${where}.key`);
    if (key.split(" ")[0] !== type) fail("signature-type", `${where}.key`, type, key.split(" ")[0]);
    if (keys.includes(hex(point))) fail("commission-twice", `${where}.key`, undefined, key);
    keys.push(hex(point));
  });
  const majority = Math.floor(members.length / 2) + 1;
  if (must < majority || must > members.length) fail("commission-majority", `${path}.must_sign`, `${majority}..${members.length}`, `${must}`);
}

/** What the schema cannot say: identifiers that must be there, and none twice. */
function checkNames({ election, sums, results, roots, secrecy }) {
  const once = (list, path) => { const seen = new Set(), twice = list.find(id => seen.size === seen.add(id).size); if (twice !== undefined) fail("name-twice", path, undefined, twice); };
  once(election.regions.map(r => r.id), "record.election.regions");
  once(election.contests.map(c => c.id), "record.election.contests");
  const ids = election.contests.map(c => c.id);
  if (secrecy.min_ballots.length !== ids.length) fail("contests", "record.secrecy.min_ballots", `${ids.length}`, `${secrecy.min_ballots.length}`);
  for (const [list, path] of [[sums, "record.sums"], [results, "record.results"], ...(roots ? [[roots, "record.roots"]] : [])]) {
    const found = list.map(x => x.contest);
    if (!sameAs(found, ids)) fail("contests", path, ids.join(", "), found.join(", "));
  }
  election.contests.forEach((contest, i) => {
    const path = `record.election.contests[${i}]`;
    once(contest.constituencies.map(c => c.id), `${path}.constituencies`);
    contest.constituencies.forEach((place, k) => {
      once(place.options.map(o => o.id), `${path}.constituencies[${k}].options`);
      const votes = sums[i].constituencies[place.id]?.votes.length ?? place.options.length;
      if (votes !== place.options.length) fail("options", `record.sums[${i}].constituencies.${place.id}.votes`, `${place.options.length}`, `${votes}`);
      for (const [region, count] of Object.entries(sums[i].regions[place.id] ?? {})) {
        if (count.votes.length !== place.options.length) fail("options", `record.sums[${i}].regions.${place.id}.${region}.votes`, `${place.options.length}`, `${count.votes.length}`);
      }
    });
    const known = new Set(contest.constituencies.map(c => c.id)), regions = new Set(election.regions.map(r => r.id));
    const region = Object.values(sums[i].regions).flatMap(of => Object.keys(of)).find(id => !regions.has(id));
    if (region !== undefined) fail("region-unknown", `record.sums[${i}].regions`, undefined, region);
    for (const id of [...Object.keys(sums[i].constituencies), ...Object.keys(sums[i].regions)]) if (!known.has(id)) fail("constituency-unknown", `record.sums[${i}]`, undefined, id);
    const alone = Object.keys(sums[i].regions).find(id => !Object.hasOwn(sums[i].constituencies, id));
    if (alone !== undefined) fail("constituency-unknown", `record.sums[${i}].regions`, undefined, alone);
    const places = results[i].determinations.map(d => d.constituency);
    if (!sameAs(places, contest.constituencies.map(c => c.id))) fail("constituencies", `record.results[${i}]`, contest.constituencies.map(c => c.id).join(", "), places.join(", "));
  });
}

/** Which column became which figure: the sources name every mapping, in their order, and what a mapping names is in the election. */
function checkMappings({ election, mappings, sources }) {
  let next = 0;
  sources.forEach(({ mappings: numbers = [] }, i) => numbers.forEach((n, k) => {
    if (n > next || numbers.indexOf(n) !== k) fail("mapping-order", `record.sources[${i}].mappings[${k}]`, `0..${next}`, `${n}`);
    next = Math.max(next, n + 1);
  }));
  if (next !== mappings.length) fail("mapping-order", "record.mappings", `${next}`, `${mappings.length}`);
  const forms = new Map(), optionsOf = new Map();
  mappings.forEach((mapping, i) => {
    const path = `record.mappings[${i}]`, form = canonical(mapping);
    if (forms.has(form)) fail("mapping-order", path, undefined, forms.get(form));
    forms.set(form, path);
    const { contest, contests = {}, constituencies = {}, options = {}, accounts = {} } = mapping;
    const stranger = [...(contest === undefined ? [] : [contest]), ...Object.values(contests), ...Object.keys(constituencies)].find(id => !election.contests.some(c => c.id === id));
    if (stranger !== undefined) fail("mapping-name", path, election.contests.map(c => c.id).join(", "), stranger);
    const concerned = election.contests.filter(c => contest === undefined || c.id === contest);
    if (concerned.every(c => c.constituencies.length)) {
      if (!optionsOf.has(contest)) optionsOf.set(contest, new Set(concerned.flatMap(c => c.constituencies.flatMap(place => place.options.map(o => o.id)))));
      const papers = optionsOf.get(contest);
      const option = Object.keys(options).find(id => !papers.has(id));
      if (option !== undefined) fail("mapping-name", `${path}.options`, [...papers].join(", "), option);
    }
    const taken = new Set(Object.values(accounts).flat().map(column => column.position));
    for (const [id, { position }] of Object.entries(options)) {
      if (position === undefined) continue;
      if (taken.has(position)) fail("mapping-column", `${path}.options.${id}`, undefined, `${position}`);
      taken.add(position);
    }
  });
}

function checkDigests({ files, record }) {
  for (const member of Object.keys(record.digests)) {
    const name = member.replace("_", ".");
    if (!files.has(name)) fail("file-missing", name);
    const found = sha256(files.get(name));
    if (record.digests[member] !== found) fail("digest-in-record", name, record.digests[member], found);
  }
  const list = readList(files.get("inputs.sha256"), "inputs.sha256");
  const sources = record.sources.filter(source => source.sha256 !== undefined).map(({ path, sha256: digest }) => ({ path, sha256: digest }));
  const wrong = firstDifference(sources, list.map(({ path, sha256: digest }) => ({ path, sha256: digest })), "inputs.sha256");
  if (wrong) fail("inputs-list", wrong.path, wrong.expected, wrong.found);
  return { sources: sources.length };
}
