// ---- The checksum that the reader trusts --------------------------------------------------------------------------------------------------
/* global fail, sha256 */
/* exported checkChecksum, checkComplete, readChecksum */

/**
 * @typedef {{ sha256?: string, enough: boolean, signed: string[], commission: { must_sign: number } }} Signers
 * @typedef {{ id: string, facts?: Signers }} MadeCheck
 * @typedef {{ files: Map<string, Uint8Array>, audit?: Map<string, Uint8Array>, record?: { roots?: { sha256: string }[] }, root: string }} Given
 */

/** What saylau prints before a checksum, and after one that it shortens. */
const AROUND_CHECKSUM = /^sha-?256(record\.json|audit\.json|commission)?:?|(…|\.+)$/g;

/** A line of `sha256sum`, for a text or a binary file, and one of `sha256sum --tag`. A backslash in front marks an escaped file name. */
const SHA256SUM_LINES = [/^\\?([0-9a-f]{64})\s+(?!.*[0-9a-f]{64})\S.*$/, /^\\?sha256 ?\(.*\) ?= ([0-9a-f]{64})$/];

/**
 * Normalises a checksum that may be typed in capitals, in groups, with its label or as `sha256sum` prints it. Returns `undefined` if nothing was
 * entered.
 * @param {string} [text]
 */
function readChecksum(text) {
  const entered = text?.trim().toLowerCase();
  if (!entered) return undefined;
  const printed = SHA256SUM_LINES.map(line => line.exec(entered)?.[1]).find(Boolean);
  return printed ?? entered.replace(/\s/g, "").replace(AROUND_CHECKSUM, "");
}

/** Fails if `root` is only the beginning of one of the `known` checksums. @param {string} root @param {(string | undefined)[]} known */
function checkComplete(root, known) {
  if (known.some(digest => digest !== root && digest?.startsWith(root))) fail("checksum-incomplete", "");
}

/**
 * Fails unless `root` is the checksum of the record, of its audit, of one of its counts, or of a commission that has signed it.
 * @param {Given} given @param {MadeCheck[]} checks The checks made so far.
 * @returns {{ matches: "record" | "audit" | "count" | "commission" }}
 */
function checkChecksum({ files, audit, record, root }, checks) {
  const [digest, auditDigest] = [files.get("record.json"), audit?.get("audit.json")].map(bytes => bytes && sha256(bytes));
  if (root === digest) return { matches: "record" };
  if (root === auditDigest) return { matches: "audit" };
  if (record?.roots?.some(count => count.sha256 === root)) return { matches: "count" };
  const signatures = checks.flatMap(({ id, facts }) => (id.endsWith("signatures") && facts?.sha256 === root ? [{ id, ...facts }] : []));
  checkComplete(root, [digest, auditDigest, ...record?.roots?.map(count => count.sha256) ?? [], ...checks.map(({ facts }) => facts?.sha256)]);
  if (!signatures.length) fail("checksum-other", "record.json", root, digest ?? "");
  // Anyone can copy a published commission into a result, so only the signatures tie the result to it.
  for (const { id, enough, signed, commission } of signatures) {
    if (!enough) fail("checksum-unsigned", id === "signatures" ? "record.json" : "audit.json", `${commission.must_sign}`, `${signed.length}`);
  }
  return { matches: "commission" };
}
