// ---- The checksum that the reader trusts --------------------------------------------------------------------------------------------------
/* global fail, sha256 */
/* exported checkChecksum, readChecksum */

/**
 * @typedef {{ sha256?: string, enough: boolean, signed: string[], commission: { must_sign: number } }} Signers
 * @typedef {{ id: string, facts?: Signers }} MadeCheck
 * @typedef {{ files: Map<string, Uint8Array>, audit?: Map<string, Uint8Array>, record?: { roots?: { sha256: string }[] }, root: string }} Given
 */

/**
 * Normalises a checksum that may be typed in capitals or in groups. Returns `undefined` if nothing was entered.
 * @param {string} [text]
 */
const readChecksum = text => text?.replace(/\s/g, "").toLowerCase() || undefined;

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
  if (!signatures.length) fail("checksum-other", "record.json", root, digest ?? "");
  // Anyone can copy a published commission into a result, so only the signatures tie the result to it.
  for (const { id, enough, signed, commission } of signatures) {
    if (!enough) fail("checksum-unsigned", id === "signatures" ? "record.json" : "audit.json", `${commission.must_sign}`, `${signed.length}`);
  }
  return { matches: "commission" };
}
