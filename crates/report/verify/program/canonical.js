// ---- Texts and canonical JSON (RFC 8785) --------------------------------------------------------------------------------------

const encoder = new TextEncoder();
const utf8 = text => encoder.encode(text);
const decode = bytes => new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);

/** Orders identifiers by their UTF-8 bytes, which is the order of code points and not that of JavaScript's texts. */
function byCodePoints(a, b) {
  const n = Math.min(a.length, b.length);
  for (let i = 0; i < n; i++) {
    const x = a.charCodeAt(i), y = b.charCodeAt(i);
    if (x !== y) {
      const high = x >= 0xd800 && x <= 0xdfff, other = y >= 0xd800 && y <= 0xdfff;
      return high !== other ? (high ? 1 : -1) : x - y;
    }
  }
  return a.length - b.length;
}

/** The canonical form: members sorted by UTF-16 code units, which is how JavaScript sorts, no spaces. */
function canonical(value) {
  if (value === null || typeof value !== "object") return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(canonical).join(",")}]`;
  return `{${Object.keys(value).sort().map(key => `${JSON.stringify(key)}:${canonical(value[key])}`).join(",")}}`;
}
const sameAs = (a, b) => canonical(a) === canonical(b);

/** A check found a difference: what kind, where, what should stand there, what does. */
class Difference extends Error {
  constructor(reason, where, expected, found) {
    super(reason);
    Object.assign(this, { reason, where, expected, found });
  }
}
const fail = (reason, where, expected, found) => { throw new Difference(reason, where, expected, found); };
const shown = value => (value === undefined ? undefined : typeof value === "string" ? value : canonical(value));

/** A table by identifiers, which may be called `__proto__` as well. */
const table = () => Object.create(null);
/** A parsed value with nothing in its objects but their own members. */
function bare(value) {
  if (value !== null && typeof value === "object") {
    if (!Array.isArray(value)) Object.setPrototypeOf(value, null);
    for (const key of Object.keys(value)) bare(value[key]);
  }
  return value;
}

/** The bytes of a file of JSON in canonical form, parsed; `name` is the file a difference is named after. */
function readCanonical(bytes, name) {
  let text, value;
  try { text = decode(bytes); } catch { fail("not-utf8", name); }
  try { value = bare(JSON.parse(text)); } catch (error) { fail("not-json", name, undefined, error.message); }
  const again = canonical(value);
  if (again !== text) {
    let at = 0;
    while (at < again.length && again[at] === text[at]) at++;
    fail("not-canonical", `${name}, character ${at + 1}`, again.slice(Math.max(0, at - 10), at + 30), text.slice(Math.max(0, at - 10), at + 30));
  }
  // Half of a surrogate pair has no UTF-8 and so no canonical form.
  if (/(?<!\\)(?:\\\\)*\\ud[89a-f]/.test(text)) fail("not-canonical", name, undefined, "\\ud…");
  return value;
}

/** The same of a file that people pass on: an editor may have put white space into it and other programs the members into another order. */
function readPassedOn(bytes, name) {
  let text;
  try { text = decode(bytes); JSON.parse(text); } catch { return readCanonical(bytes, name); }
  const parts = text.match(/"(?:[^"\\]|\\.)*"|[^\s",:{}[\]]+|[,:{}[\]]/g) ?? [];
  const plain = parts.map(part => (part[0] === '"' ? JSON.stringify(JSON.parse(part)) : part)).join(""), again = canonical(bare(JSON.parse(text)));
  // Sorted, the same pieces must be there: a member that stands twice, or a number written otherwise, is a difference.
  const pieces = of => of.match(/"(?:[^"\\]|\\.)*"|[^",:{}[\]]+/g)?.sort().join() ?? "";
  return readCanonical(pieces(plain) === pieces(again) ? utf8(again) : bytes, name);
}

/** Where two values first differ, by the path inside them; `undefined` where they do not. */
function firstDifference(expected, found, path) {
  if (sameAs(expected, found)) return undefined;
  const both = v => v !== null && typeof v === "object";
  if (both(expected) && both(found) && Array.isArray(expected) === Array.isArray(found)) {
    const keys = Array.isArray(expected) ? Array.from({ length: Math.max(expected.length, found.length) }, (_, i) => i) : [...new Set([...Object.keys(expected), ...Object.keys(found)])].sort();
    for (const key of keys) {
      const inside = firstDifference(expected[key] ?? null, found[key] ?? null, Array.isArray(expected) ? `${path}[${key}]` : `${path}.${key}`);
      if (inside) return inside;
    }
  }
  return { path, expected: shown(expected), found: shown(found) };
}
