// ---- All of it ------------------------------------------------------------------------------------------------------------------------------

/**
 * The checks of a result in their order; `needs` are those without which one cannot be made, and `edits` finds the figures that made it fail.
 * One that finds nothing is still not listed as passed if `unproven` gives a reason.
 */
const CHECKS = [
  { id: "form", run: checkForm, needs: [] },
  { id: "folder", run: checkFolder, needs: [] },
  { id: "digests", run: checkDigests, needs: ["form"] },
  { id: "sums", run: checkSums, needs: ["form"], edits: stationEdits },
  { id: "tree", run: checkTree, needs: ["sums"], when: r => !!r.record.roots, edits: stationEdits },
  { id: "edition", run: checkEdition, needs: ["form"] },
  { id: "law", run: checkLaw, needs: ["form", "edition"], edits: annulledEdits },
  { id: "corrections", run: checkCorrections, needs: ["sums", "edition"], when: r => !!r.record.corrections },
  { id: "findings", run: checkFindings, needs: ["form"] },
  { id: "relations", run: checkRelations, needs: ["sums", "findings"] },
  { id: "secrecy", run: checkSecrecy, needs: ["sums", "findings"], when: r => r.record.secrecy.min_ballots.some(n => n > 0) || r.findings.some(ofSecrecy) },
  { id: "rejected", run: checkRejected, needs: ["form"] },
  { id: "certified", run: checkCertified, needs: ["form", "findings"], unproven: ({ record }) => (isWhatIf(record) ? "what-if" : record.provisional && "provisional") },
  { id: "report", run: checkReport, needs: ["sums", "law"], edits: annulledEdits, unproven: () => "report-in-part" },
  { id: "signatures", run: checkSignatures, needs: ["form"], when: r => !!r.record.commission || [...r.files.keys()].some(n => n.startsWith("signatures/")) },
];

/** Returns the names of the files that the folder lacks, if any. */
const missingFiles = checks => checks.find(({ id, difference }) => id === "folder" && difference?.reason === "file-missing")?.difference.where;

/** Makes one check and says how it went; a file that is missing or odd enough to stop it is a difference like any other. */
function made(run, result) {
  try {
    return { state: "held", facts: run(result) };
  } catch (error) {
    if (error instanceof Difference) return { state: "failed", difference: error };
    return { state: "failed", difference: new Difference("unreadable", undefined, undefined, `${error?.message ?? error}`) };
  }
}

/**
 * Checks the folder of a result. `files` is a Map from the name of a file inside the folder to its bytes, `schema` and `voteSchema` the JSON Schemas
 * of the records of elections and votes, `inputs` a Map of the files the result was made from, where there are any, `proofs` a Map of proofs, `audit` one of the files of its audit, `root` a checksum one trusts.
 * Gives the checks, each `held`, `failed` with its difference, or `not-made` with the reason why. One that `isOfGiven` and is not made leaves
 * something unchecked that the reader gave.
 */
function* checkResult({ files, schema, voteSchema, inputs = new Map(), proofs = new Map(), audit, root }) {
  const result = { files, schema, voteSchema, audit, root, vote: isVote(files) };
  const states = {}, checks = [];
  const kept = check => { checks.push(check); return check; };
  for (const { id, run, needs, when, edits, unproven } of result.vote ? VOTE_CHECKS : CHECKS) {
    const unmet = needs.find(n => states[n] !== "held");
    let check = unmet ? { state: "not-made", why: "needs", needs: unmet } : when && !when(result) ? { state: "not-made", why: `no-${id}` } : made(run, result);
    const why = check.state === "held" && unproven?.(result);
    if (why) check = { state: "not-made", why };
    // The check of the folder has already named the missing files.
    if (check.difference?.reason === "file-missing" && missingFiles(checks)) check = { state: "not-made", why: "file-missing" };
    if (check.difference && edits) check.difference.edits = editsOf(result, edits);
    states[id] = check.state;
    yield kept({ id, ...check });
  }
  if (result.record && inputs.size) {
    const check = made(() => checkInputs(result.record, inputs), result);
    yield { id: "inputs", ...(check.facts?.isWithheld ? { state: "not-made", why: "withheld", isOfGiven: true } : check) };
  }
  if (audit) {
    // Only a result that is right in itself can be audited.
    const unmet = ["sums", "law"].find(n => states[n] !== "held");
    yield { id: "audit", ...(unmet ? { state: "not-made", why: "needs", needs: unmet, isOfGiven: true } : made(checkAudit, result)) };
    if (result.record?.commission) yield kept({ id: "audit-signatures", ...made(() => checkSignatures({ files: audit, record: result.record, root }, AUDIT), result) });
  }
  const checksum = root === undefined ? undefined : made(() => checkChecksum(result, checks), result);
  if (checksum) yield { id: "checksum", ...checksum };
  for (const [name, bytes] of proofs) {
    // Any other checksum vouches for the record, and the proof is checked against that.
    const trusted = checksum?.facts?.matches === "count" ? root : undefined;
    const beside = result.record && !result.vote ? { record: result.record, recordSha256: sha256(files.get("record.json")), root: trusted } : { root };
    yield { id: "proof", name, ...made(() => checkProof(bytes, name, beside), result) };
  }
  return result.record;
}

/**
 * Returns the copy of a source in the folder's history, if the file was replaced or removed since. The history must know the present file: a
 * hidden copy does not vouch for one that somebody has altered.
 * @param {{ path: string, sha256?: string }} source @param {Map<string, Uint8Array>} inputs @param {string} folder
 */
function earlierCopy({ path, sha256: wanted }, inputs, folder) {
  const [list, copy] = ["states.json", wanted].map(name => inputs.get(`${folder}.saylau-history/${name}`));
  if (!list || !copy) return undefined;
  const states = JSON.parse(decode(list)), now = inputs.get(folder + path), digest = now && sha256(now);
  const isReplaced = now ? digest !== wanted && states.some(({ files }) => files[path] === digest) : !(path in states.at(-1).files);
  return isReplaced ? copy : undefined;
}

/** The digests of inputs that lie beside the result; counting them again is left to saylau. */
function checkInputs(record, inputs) {
  // The folder they were dropped in may have any name.
  // The files of single ballots are listed as one source without a name.
  const named = record.sources.filter(({ path, sha256: digest }) => path !== "…" || digest !== undefined);
  const [first] = named;
  const within = first && [...inputs.keys()].find(path => path === first.path || path.endsWith(`/${first.path}`));
  const folder = within ? within.slice(0, -first.path.length) : "";
  for (const source of named) {
    const bytes = earlierCopy(source, inputs, folder) ?? inputs.get(folder + source.path);
    if (!bytes) fail("input-missing", source.path);
    if (source.sha256 === undefined) continue;
    if (bytes.length !== source.bytes) fail("input-bytes", source.path, `${source.bytes}`, `${bytes.length}`);
    const found = sha256(bytes);
    if (found !== source.sha256) fail("digest", source.path, source.sha256, found);
  }
  return { sources: named.length, isWithheld: record.sources.some(source => source.sha256 === undefined) };
}

/** A result with what lies beside it, or proofs alone. */
function* check(given) {
  const root = readChecksum(given.root);
  if (given.files) return yield* checkResult({ ...given, root });
  for (const [name, bytes] of given.proofs) yield { id: "proof", name, ...made(() => checkProof(bytes, name, { ...given, root }), given) };
  for (const id of ["inputs", "audit"]) if (given[id]?.size) yield { id, state: "not-made", why: "no-result", isOfGiven: true };
  return undefined;
}

/** What this program never checks of a result or a proof, by the names under which it stands written. */
const never = record => (record?.format === VOTE_FORMAT ? ["rows", "facts", "report", "itself"] : ["counting", ...(record?.closeness || record?.certainty ? ["nearness"] : []), "report", "paper", "itself"]);

/** What macOS and Windows leave in a folder that somebody looks at. */
const OF_FILE_MANAGER = /(^|\/)(\._[^/]*|\.DS_Store|Thumbs\.db|desktop\.ini)$/i;

/** Sorts files that were given into the folder of a result, its audit, its proofs, and inputs beside it. */
function sortFiles(given) {
  const paths = [...given.keys()];
  const records = paths.filter(p => /(^|\/)record\.json$/.test(p)).sort((a, b) => a.length - b.length);
  const at = records.length ? records[0].slice(0, -"record.json".length) : null;
  const files = new Map(), proofs = new Map(), rest = new Map(), audit = new Map();
  const ofAudit = paths.find(p => /(^|\/)audit\.json$/.test(p))?.slice(0, -AUDIT.length);
  // Files that were chosen one by one have no folder in their names.
  const ofSigners = name => name === "allowed_signers" || name.endsWith(".sig") || (name.endsWith(".txt") && given.has(`${name}.sig`));
  const notRead = paths.filter(path => OF_FILE_MANAGER.test(path)).sort(byCodePoints);
  for (const [path, bytes] of given) {
    if (notRead.includes(path)) continue;
    if (ofAudit !== undefined && path.startsWith(ofAudit) && (ofAudit !== at || [AUDIT, COUNTS, SLIPS].includes(path.slice(at.length)))) { audit.set(path.slice(ofAudit.length), bytes); continue; }
    let inside = at !== null && path.startsWith(at) ? path.slice(at.length) : null;
    if (at === "" && inside !== null && !inside.includes("/") && ofSigners(inside)) inside = `signatures/${inside}`;
    const known = inside !== null && (OUTPUTS.includes(inside) || inside === BY_NAME || inside === LIST || inside.startsWith("signatures/"));
    if (known) files.set(inside, bytes);
    else if (path.endsWith(".json") && looksLikeProof(bytes)) proofs.set(path, bytes);
    else if (path.endsWith(".html") && proofInside(bytes)) proofs.set(path, bytes);
    else if (inside !== null && at !== "") files.set(inside, bytes);
    else rest.set(path, bytes);
  }
  // Without a folder of their own around them, files beside the record are taken for the inputs it lists.
  return { files: at === null ? null : files, proofs, rest, audit: ofAudit === undefined ? undefined : audit, several: records.length > 1, notRead };
}
const looksLikeProof = bytes => { try { return JSON.parse(decode(bytes))?.format?.startsWith?.("saylau-proof-") === true; } catch { return false; } };
