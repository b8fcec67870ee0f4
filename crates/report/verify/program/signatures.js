// ---- Signatures (SSHSIG) ------------------------------------------------------------------------------------------------------------------
// The two kinds of keys a member may have, with the arithmetic written out: a signature is checked alike in every browser.

const modulo = (a, m) => ((a % m) + m) % m;
function power(base_, exponent, m) {
  let result = 1n, b = modulo(base_, m);
  for (let e = exponent; e > 0n; e >>= 1n) { if (e & 1n) result = (result * b) % m; b = (b * b) % m; }
  return result;
}
const bigEndian = bytes => bytes.reduce((n, b) => (n << 8n) | BigInt(b), 0n);
const littleEndian = bytes => bigEndian(Uint8Array.from(bytes).reverse());
const joined = (...parts) => { const out = new Uint8Array(parts.reduce((n, p) => n + p.length, 0)); let at = 0; for (const p of parts) { out.set(p, at); at += p.length; } return out; };

/** Ed25519 (RFC 8032), points of the twisted Edwards curve in extended coordinates. */
const Ed25519 = (() => {
  const p = 2n ** 255n - 19n, order = 2n ** 252n + 27742317777372353535851937790883648493n;
  const d = modulo(-121665n * power(121666n, p - 2n, p), p), root = power(2n, (p - 1n) / 4n, p);
  const add = ([x1, y1, z1, t1], [x2, y2, z2, t2]) => {
    const a = modulo((y1 - x1) * (y2 - x2), p), b = modulo((y1 + x1) * (y2 + x2), p);
    const c = modulo(2n * d * t1 * t2, p), e = modulo(2n * z1 * z2, p);
    return [modulo((b - a) * (e - c), p), modulo((e + c) * (b + a), p), modulo((e - c) * (e + c), p), modulo((b - a) * (b + a), p)];
  };
  const times = (point, n) => { let sum = [0n, 1n, 1n, 0n]; for (let q = point; n > 0n; n >>= 1n) { if (n & 1n) sum = add(sum, q); q = add(q, q); } return sum; };
  const read = bytes => {
    const n = littleEndian(bytes), sign = n >> 255n, y = n & (2n ** 255n - 1n);
    if (y >= p) return null;
    const u = modulo(y * y - 1n, p), v = modulo(d * y * y + 1n, p);
    let x = modulo(u * power(v, 3n, p) * power(u * power(v, 7n, p), (p - 5n) / 8n, p), p);
    const check = modulo(v * x * x, p);
    if (check === modulo(-u, p)) x = modulo(x * root, p); else if (check !== u) return null;
    if (x === 0n && sign) return null;
    if ((x & 1n) !== sign) x = p - x;
    return [x, y, 1n, modulo(x * y, p)];
  };
  const write = ([x, y, z]) => { const i = power(z, p - 2n, p), n = modulo(y * i, p) | ((modulo(x * i, p) & 1n) << 255n); return Uint8Array.from({ length: 32 }, (_, k) => Number((n >> BigInt(8 * k)) & 255n)); };
  const baseY = modulo(4n * power(5n, p - 2n, p), p);
  const generator = read(Uint8Array.from({ length: 32 }, (_, k) => Number((baseY >> BigInt(8 * k)) & 255n)));
  return {
    verify(key, message, signature) {
      if (key.length !== 32 || signature.length !== 64) return false;
      const point = read(key), r = signature.subarray(0, 32), s = littleEndian(signature.subarray(32));
      if (!point || s >= order) return false;
      const k = modulo(littleEndian(sha512Bytes(joined(r, key, message))), order);
      const [x, y, z, t] = point;
      return hex(write(add(times(generator, s), times([p - x, y, z, p - t], k)))) === hex(r);
    },
  };
})();

/** ECDSA on P-256 (FIPS 186-5). */
const P256 = (() => {
  const p = 2n ** 256n - 2n ** 224n + 2n ** 192n + 2n ** 96n - 1n;
  const n = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n;
  const b = 0x5ac635d8aa3a93e7b3ebbd55769886bc651d06b0cc53b0f63bce3c3e27d2604bn;
  const g = [0x6b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296n, 0x4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5n];
  const add = (a, c) => {
    if (!a) return c;
    if (!c) return a;
    if (a[0] === c[0] && modulo(a[1] + c[1], p) === 0n) return null;
    const slope = a[0] === c[0] ? (3n * a[0] * a[0] - 3n) * power(2n * a[1], p - 2n, p) : (c[1] - a[1]) * power(c[0] - a[0], p - 2n, p);
    const x = modulo(slope * slope - a[0] - c[0], p);
    return [x, modulo(slope * (a[0] - x) - a[1], p)];
  };
  const times = (point, k) => { let sum = null; for (let q = point; k > 0n; k >>= 1n) { if (k & 1n) sum = add(sum, q); q = add(q, q); } return sum; };
  return {
    verify(point, message, r, s) {
      if (point.length !== 65 || point[0] !== 4) return false;
      const x = bigEndian(point.subarray(1, 33)), y = bigEndian(point.subarray(33));
      if (x >= p || y >= p || modulo(y * y - x * x * x + 3n * x - b, p) !== 0n) return false;
      if (r <= 0n || r >= n || s <= 0n || s >= n) return false;
      const inverse = power(s, n - 2n, n), z = bigEndian(sha256Bytes(message));
      const sum = add(times(g, modulo(z * inverse, n)), times([x, y], modulo(r * inverse, n)));
      return sum !== null && modulo(sum[0], n) === r;
    },
  };
})();

/** Takes strings, numbers and bytes of the wire format of SSH from the front of some bytes. */
class Wire {
  constructor(bytes, where) { this.bytes = bytes; this.at = 0; this.where = where; }
  take(n) {
    if (this.at + n > this.bytes.length) fail("signature-form", this.where, `${n} bytes more`, `${this.bytes.length - this.at}`);
    this.at += n;
    return this.bytes.subarray(this.at - n, this.at);
  }
  number() { return Number(bigEndian(this.take(4))); }
  string() { return this.take(this.number()); }
  text() { return String.fromCharCode(...this.string()); }
  mpint() {
    const bytes = this.string();
    if (bytes.length && (bytes[0] & 0x80 || (bytes[0] === 0 && !(bytes[1] & 0x80)))) fail("signature-form", this.where, "an mpint", hex(bytes).slice(0, 16));
    return bigEndian(bytes);
  }
  end() { if (this.at !== this.bytes.length) fail("signature-form", this.where, "nothing more", `${this.bytes.length - this.at} bytes`); }
}
const wireString = bytes => joined(Uint8Array.of(bytes.length >>> 24, bytes.length >>> 16, bytes.length >>> 8, bytes.length), bytes);

const KEY_TYPES = ["ssh-ed25519", "ecdsa-sha2-nistp256", "sk-ssh-ed25519@openssh.com", "sk-ecdsa-sha2-nistp256@openssh.com"];

function fromBase64(text, where) {
  let binary;
  // There is one text for some bytes, and `atob` reads others as well.
  try { binary = atob(text); } catch { /* Said below. */ }
  if (binary === undefined || btoa(binary) !== text) fail("signature-form", where, "base64", text.slice(0, 40));
  return Uint8Array.from(binary, c => c.charCodeAt(0));
}

/** The second coordinates of the points of Ed25519 whose multiples are eight at most: one and the same signature by them is true of everything. */
const FIELD = 2n ** 255n - 19n;
const SMALL_ORDER = [0n, 1n, FIELD - 1n, 0x7a03ac9277fdc74ec6cc392cfa53202a0f67100d760b3cba4fd84d3d706a17c7n, 0x05fc536d880238b13933c6d305acdfd5f098eff289f4c345b027b2c28f95e826n];

/** A public key from its bytes: its type, its point, and what a token holds it for. */
function readKey(blob, where) {
  const key = new Wire(blob, where), type = key.text();
  if (!KEY_TYPES.includes(type)) fail("signature-type", where, KEY_TYPES.join(", "), type);
  const curve = type.includes("ecdsa");
  if (curve && key.text() !== "nistp256") fail("signature-type", where, "nistp256");
  const point = key.string(), application = type.startsWith("sk-") ? key.string() : null;
  key.end();
  if (curve ? point.length !== 65 || point[0] !== 4 : point.length !== 32) fail("signature-type", where, curve ? "65 bytes" : "32 bytes", `${point.length}`);
  const y = curve ? null : littleEndian(point) & (2n ** 255n - 1n);
  if (!curve && (y >= FIELD || SMALL_ORDER.includes(y))) fail("key-weak", where, undefined, hex(point));
  return { type, curve, point, application };
}

/** The key of an armored signature, once the signature is that of `file` in this namespace; a difference otherwise. */
function checkSshSignature(bytes, where, namespace, file) {
  let text;
  try { text = decode(bytes); } catch { fail("not-utf8", where); }
  // Mail and other systems break lines anew.
  const armor = /^-----BEGIN SSH SIGNATURE-----([^-]*)-----END SSH SIGNATURE-----[ \t\n\f\r]*$/.exec(text);
  if (!armor) fail("signature-form", where, "-----BEGIN SSH SIGNATURE-----", text.slice(0, 60));
  const wire = new Wire(fromBase64(armor[1].replace(/[ \t\n\f\r]/g, ""), where), where);
  if (String.fromCharCode(...wire.take(6)) !== "SSHSIG") fail("signature-form", where, "SSHSIG");
  const version = wire.number();
  if (version !== 1) fail("signature-form", where, "1", `${version}`);
  const blob = wire.string(), space = wire.text(), reserved = wire.string(), hash = wire.text(), signature = wire.string();
  wire.end();
  const { type, curve, point, application } = readKey(blob, where), token = application !== null;
  if (space !== namespace) fail("signature-namespace", where, namespace, space);
  if (reserved.length) fail("signature-form", where, "", hex(reserved).slice(0, 16));
  if (hash !== "sha256" && hash !== "sha512") fail("signature-hash", where, "sha256 | sha512", hash);
  const digest = hash === "sha256" ? sha256Bytes(file) : sha512Bytes(file);
  const message = joined(utf8("SSHSIG"), wireString(utf8(namespace)), wireString(new Uint8Array(0)), wireString(utf8(hash)), wireString(digest));
  const made = new Wire(signature, where), madeType = made.text();
  if (madeType !== type) fail("signature-form", where, type, madeType);
  const raw = made.string();
  let signed = message;
  if (token) { const state = made.take(5); signed = joined(sha256Bytes(application), state, sha256Bytes(message)); }
  made.end();
  let good;
  if (curve) { const pair = new Wire(raw, where), r = pair.mpint(), s = pair.mpint(); pair.end(); good = P256.verify(point, signed, r, s); }
  else good = Ed25519.verify(point, signed, raw);
  if (!good) fail("signature-wrong", where);
  return { type, blob: hex(blob) };
}

/**
 * Who signed, who did not, whose signature is foreign or comes twice, who dissents. All of it is the word of the result, which names the keys itself, unless the
 * commission is the one whose digest is trusted.
 */
function checkSignatures({ files, record, root }, signed_ = "record.json") {
  const LIMIT = 1 << 20, folder = "signatures/";
  const names = [...files.keys()].filter(n => n.startsWith(folder)).sort(byCodePoints);
  const members = record.commission?.members ?? [];
  const keyOf = (member, where) => hex(fromBase64(member.key.split(" ")[1], where));
  const memberOf = blob => members.find(m => m.key !== undefined && keyOf(m, `record.commission.members (${m.id})`) === blob);
  const signed = [], foreign = [], repeated = [], dissents = [];
  const file = files.get(signed_), digest = sha256(file);
  for (const name of names) {
    const short = name.slice(folder.length);
    if (!/^[A-Za-z0-9_-][A-Za-z0-9._-]{0,63}$/.test(short)) fail("signature-file", name);
    if (files.get(name).length > LIMIT) fail("signature-large", name, `${LIMIT}`, `${files.get(name).length}`);
    if (short === "allowed_signers") {
      const expected = members.filter(m => m.key !== undefined).map(m => `${m.id} namespaces="saylau,saylau-dissent" ${m.key}\n`).join("");
      if (hex(files.get(name)) !== hex(utf8(expected))) fail("allowed-signers", name, expected.slice(0, 200), new TextDecoder().decode(files.get(name)).slice(0, 200));
    } else if (short.endsWith(".txt")) {
      if (!files.has(`${name}.sig`)) fail("dissent-unsigned", name, `${name}.sig`, undefined);
    } else if (short.endsWith(".txt.sig")) {
      const text = files.get(name.slice(0, -4));
      if (!text) fail("dissent-missing", name, name.slice(0, -4), undefined);
      let words;
      try { words = decode(text); } catch { fail("not-utf8", name.slice(0, -4)); }
      if (!words.includes(digest)) fail("dissent-other", name.slice(0, -4), digest, undefined);
      const member = memberOf(checkSshSignature(files.get(name), name, "saylau-dissent", text).blob);
      dissents.push({ file: short.slice(0, -4), member: member?.id });
    } else if (short.endsWith(".sig")) {
      const member = memberOf(checkSshSignature(files.get(name), name, "saylau", file).blob);
      if (!member) foreign.push(short);
      else if (signed.includes(member.id)) repeated.push(short);
      else signed.push(member.id);
    } else fail("signature-file", name);
  }
  const sha = record.commission ? sha256(utf8(canonical(record.commission))) : undefined;
  return {
    commission: record.commission ?? null, sha256: sha, known: sha !== undefined && sha === root, signed, foreign, repeated, dissents,
    missing: members.filter(m => !signed.includes(m.id)).map(m => m.id), enough: !!record.commission && signed.length >= record.commission.must_sign,
  };
}
