// ---- Digests ----------------------------------------------------------------------------------------------------------------
// Written out, because a page opened from a disk or over plain http has no WebCrypto everywhere.

const primes = n => { const found = []; for (let i = 2; found.length < n; i++) if (found.every(p => i % p)) found.push(i); return found; };
/** The first `bits` bits of the fraction of the `root`-th root of `p`, which is what the constants of SHA-2 are made of. */
function fractionOfRoot(p, root, bits) {
  const n = BigInt(p) << BigInt(root * bits);
  let low = 0n, high = 1n << BigInt(bits + 8);
  while (high - low > 1n) { const mid = (low + high) / 2n; if (mid ** BigInt(root) <= n) low = mid; else high = mid; }
  return low & ((1n << BigInt(bits)) - 1n);
}
const K256 = Int32Array.from(primes(64), p => Number(BigInt.asIntN(32, fractionOfRoot(p, 3, 32))));
const H256 = Int32Array.from(primes(8), p => Number(BigInt.asIntN(32, fractionOfRoot(p, 2, 32))));

/** The padded message of SHA-2: one bit, zeros, the length in bits. */
function padded(bytes, block, lengthBytes) {
  const size = Math.ceil((bytes.length + 1 + lengthBytes) / block) * block;
  const out = new Uint8Array(size);
  out.set(bytes);
  out[bytes.length] = 0x80;
  new DataView(out.buffer).setBigUint64(size - 8, BigInt(bytes.length) * 8n);
  return out;
}
const hex = bytes => Array.from(bytes, b => b.toString(16).padStart(2, "0")).join("");

/**
 * Takes whole blocks of some bytes into the eight words of a digest. The tree over a nation's stations is a hundred megabytes of them, and written out so, sixteen
 * rounds a turn with no word in an array, it takes a third of the time of the loop in the standard.
 */
function compress(h, data, from, to) {
  let h0 = h[0], h1 = h[1], h2 = h[2], h3 = h[3], h4 = h[4], h5 = h[5], h6 = h[6], h7 = h[7];
  const view = data === scratch ? scratchView : new DataView(data.buffer, data.byteOffset, data.length);
  for (let at = from; at < to; at += 64) {
    let a = h0, b = h1, c = h2, d = h3, e = h4, f = h5, g = h6, k = h7;
    let
      w0 = view.getInt32(at + 0), w1 = view.getInt32(at + 4), w2 = view.getInt32(at + 8), w3 = view.getInt32(at + 12),
      w4 = view.getInt32(at + 16), w5 = view.getInt32(at + 20), w6 = view.getInt32(at + 24), w7 = view.getInt32(at + 28),
      w8 = view.getInt32(at + 32), w9 = view.getInt32(at + 36), w10 = view.getInt32(at + 40), w11 = view.getInt32(at + 44),
      w12 = view.getInt32(at + 48), w13 = view.getInt32(at + 52), w14 = view.getInt32(at + 56), w15 = view.getInt32(at + 60);
    for (let i = 0; ; i += 16) {
      k = (k + (((e >>> 6) | (e << 26)) ^ ((e >>> 11) | (e << 21)) ^ ((e >>> 25) | (e << 7))) + (g ^ (e & (f ^ g))) + K256[i] + w0) | 0; d = (d + k) | 0; k = (k + (((a >>> 2) | (a << 30)) ^ ((a >>> 13) | (a << 19)) ^ ((a >>> 22) | (a << 10))) + ((a & b) | (c & (a | b)))) | 0;
      g = (g + (((d >>> 6) | (d << 26)) ^ ((d >>> 11) | (d << 21)) ^ ((d >>> 25) | (d << 7))) + (f ^ (d & (e ^ f))) + K256[i + 1] + w1) | 0; c = (c + g) | 0; g = (g + (((k >>> 2) | (k << 30)) ^ ((k >>> 13) | (k << 19)) ^ ((k >>> 22) | (k << 10))) + ((k & a) | (b & (k | a)))) | 0;
      f = (f + (((c >>> 6) | (c << 26)) ^ ((c >>> 11) | (c << 21)) ^ ((c >>> 25) | (c << 7))) + (e ^ (c & (d ^ e))) + K256[i + 2] + w2) | 0; b = (b + f) | 0; f = (f + (((g >>> 2) | (g << 30)) ^ ((g >>> 13) | (g << 19)) ^ ((g >>> 22) | (g << 10))) + ((g & k) | (a & (g | k)))) | 0;
      e = (e + (((b >>> 6) | (b << 26)) ^ ((b >>> 11) | (b << 21)) ^ ((b >>> 25) | (b << 7))) + (d ^ (b & (c ^ d))) + K256[i + 3] + w3) | 0; a = (a + e) | 0; e = (e + (((f >>> 2) | (f << 30)) ^ ((f >>> 13) | (f << 19)) ^ ((f >>> 22) | (f << 10))) + ((f & g) | (k & (f | g)))) | 0;
      d = (d + (((a >>> 6) | (a << 26)) ^ ((a >>> 11) | (a << 21)) ^ ((a >>> 25) | (a << 7))) + (c ^ (a & (b ^ c))) + K256[i + 4] + w4) | 0; k = (k + d) | 0; d = (d + (((e >>> 2) | (e << 30)) ^ ((e >>> 13) | (e << 19)) ^ ((e >>> 22) | (e << 10))) + ((e & f) | (g & (e | f)))) | 0;
      c = (c + (((k >>> 6) | (k << 26)) ^ ((k >>> 11) | (k << 21)) ^ ((k >>> 25) | (k << 7))) + (b ^ (k & (a ^ b))) + K256[i + 5] + w5) | 0; g = (g + c) | 0; c = (c + (((d >>> 2) | (d << 30)) ^ ((d >>> 13) | (d << 19)) ^ ((d >>> 22) | (d << 10))) + ((d & e) | (f & (d | e)))) | 0;
      b = (b + (((g >>> 6) | (g << 26)) ^ ((g >>> 11) | (g << 21)) ^ ((g >>> 25) | (g << 7))) + (a ^ (g & (k ^ a))) + K256[i + 6] + w6) | 0; f = (f + b) | 0; b = (b + (((c >>> 2) | (c << 30)) ^ ((c >>> 13) | (c << 19)) ^ ((c >>> 22) | (c << 10))) + ((c & d) | (e & (c | d)))) | 0;
      a = (a + (((f >>> 6) | (f << 26)) ^ ((f >>> 11) | (f << 21)) ^ ((f >>> 25) | (f << 7))) + (k ^ (f & (g ^ k))) + K256[i + 7] + w7) | 0; e = (e + a) | 0; a = (a + (((b >>> 2) | (b << 30)) ^ ((b >>> 13) | (b << 19)) ^ ((b >>> 22) | (b << 10))) + ((b & c) | (d & (b | c)))) | 0;
      k = (k + (((e >>> 6) | (e << 26)) ^ ((e >>> 11) | (e << 21)) ^ ((e >>> 25) | (e << 7))) + (g ^ (e & (f ^ g))) + K256[i + 8] + w8) | 0; d = (d + k) | 0; k = (k + (((a >>> 2) | (a << 30)) ^ ((a >>> 13) | (a << 19)) ^ ((a >>> 22) | (a << 10))) + ((a & b) | (c & (a | b)))) | 0;
      g = (g + (((d >>> 6) | (d << 26)) ^ ((d >>> 11) | (d << 21)) ^ ((d >>> 25) | (d << 7))) + (f ^ (d & (e ^ f))) + K256[i + 9] + w9) | 0; c = (c + g) | 0; g = (g + (((k >>> 2) | (k << 30)) ^ ((k >>> 13) | (k << 19)) ^ ((k >>> 22) | (k << 10))) + ((k & a) | (b & (k | a)))) | 0;
      f = (f + (((c >>> 6) | (c << 26)) ^ ((c >>> 11) | (c << 21)) ^ ((c >>> 25) | (c << 7))) + (e ^ (c & (d ^ e))) + K256[i + 10] + w10) | 0; b = (b + f) | 0; f = (f + (((g >>> 2) | (g << 30)) ^ ((g >>> 13) | (g << 19)) ^ ((g >>> 22) | (g << 10))) + ((g & k) | (a & (g | k)))) | 0;
      e = (e + (((b >>> 6) | (b << 26)) ^ ((b >>> 11) | (b << 21)) ^ ((b >>> 25) | (b << 7))) + (d ^ (b & (c ^ d))) + K256[i + 11] + w11) | 0; a = (a + e) | 0; e = (e + (((f >>> 2) | (f << 30)) ^ ((f >>> 13) | (f << 19)) ^ ((f >>> 22) | (f << 10))) + ((f & g) | (k & (f | g)))) | 0;
      d = (d + (((a >>> 6) | (a << 26)) ^ ((a >>> 11) | (a << 21)) ^ ((a >>> 25) | (a << 7))) + (c ^ (a & (b ^ c))) + K256[i + 12] + w12) | 0; k = (k + d) | 0; d = (d + (((e >>> 2) | (e << 30)) ^ ((e >>> 13) | (e << 19)) ^ ((e >>> 22) | (e << 10))) + ((e & f) | (g & (e | f)))) | 0;
      c = (c + (((k >>> 6) | (k << 26)) ^ ((k >>> 11) | (k << 21)) ^ ((k >>> 25) | (k << 7))) + (b ^ (k & (a ^ b))) + K256[i + 13] + w13) | 0; g = (g + c) | 0; c = (c + (((d >>> 2) | (d << 30)) ^ ((d >>> 13) | (d << 19)) ^ ((d >>> 22) | (d << 10))) + ((d & e) | (f & (d | e)))) | 0;
      b = (b + (((g >>> 6) | (g << 26)) ^ ((g >>> 11) | (g << 21)) ^ ((g >>> 25) | (g << 7))) + (a ^ (g & (k ^ a))) + K256[i + 14] + w14) | 0; f = (f + b) | 0; b = (b + (((c >>> 2) | (c << 30)) ^ ((c >>> 13) | (c << 19)) ^ ((c >>> 22) | (c << 10))) + ((c & d) | (e & (c | d)))) | 0;
      a = (a + (((f >>> 6) | (f << 26)) ^ ((f >>> 11) | (f << 21)) ^ ((f >>> 25) | (f << 7))) + (k ^ (f & (g ^ k))) + K256[i + 15] + w15) | 0; e = (e + a) | 0; a = (a + (((b >>> 2) | (b << 30)) ^ ((b >>> 13) | (b << 19)) ^ ((b >>> 22) | (b << 10))) + ((b & c) | (d & (b | c)))) | 0;
      if (i === 48) break;
      w0 = (w0 + (((w1 >>> 7) | (w1 << 25)) ^ ((w1 >>> 18) | (w1 << 14)) ^ (w1 >>> 3)) + w9 + (((w14 >>> 17) | (w14 << 15)) ^ ((w14 >>> 19) | (w14 << 13)) ^ (w14 >>> 10))) | 0;
      w1 = (w1 + (((w2 >>> 7) | (w2 << 25)) ^ ((w2 >>> 18) | (w2 << 14)) ^ (w2 >>> 3)) + w10 + (((w15 >>> 17) | (w15 << 15)) ^ ((w15 >>> 19) | (w15 << 13)) ^ (w15 >>> 10))) | 0;
      w2 = (w2 + (((w3 >>> 7) | (w3 << 25)) ^ ((w3 >>> 18) | (w3 << 14)) ^ (w3 >>> 3)) + w11 + (((w0 >>> 17) | (w0 << 15)) ^ ((w0 >>> 19) | (w0 << 13)) ^ (w0 >>> 10))) | 0;
      w3 = (w3 + (((w4 >>> 7) | (w4 << 25)) ^ ((w4 >>> 18) | (w4 << 14)) ^ (w4 >>> 3)) + w12 + (((w1 >>> 17) | (w1 << 15)) ^ ((w1 >>> 19) | (w1 << 13)) ^ (w1 >>> 10))) | 0;
      w4 = (w4 + (((w5 >>> 7) | (w5 << 25)) ^ ((w5 >>> 18) | (w5 << 14)) ^ (w5 >>> 3)) + w13 + (((w2 >>> 17) | (w2 << 15)) ^ ((w2 >>> 19) | (w2 << 13)) ^ (w2 >>> 10))) | 0;
      w5 = (w5 + (((w6 >>> 7) | (w6 << 25)) ^ ((w6 >>> 18) | (w6 << 14)) ^ (w6 >>> 3)) + w14 + (((w3 >>> 17) | (w3 << 15)) ^ ((w3 >>> 19) | (w3 << 13)) ^ (w3 >>> 10))) | 0;
      w6 = (w6 + (((w7 >>> 7) | (w7 << 25)) ^ ((w7 >>> 18) | (w7 << 14)) ^ (w7 >>> 3)) + w15 + (((w4 >>> 17) | (w4 << 15)) ^ ((w4 >>> 19) | (w4 << 13)) ^ (w4 >>> 10))) | 0;
      w7 = (w7 + (((w8 >>> 7) | (w8 << 25)) ^ ((w8 >>> 18) | (w8 << 14)) ^ (w8 >>> 3)) + w0 + (((w5 >>> 17) | (w5 << 15)) ^ ((w5 >>> 19) | (w5 << 13)) ^ (w5 >>> 10))) | 0;
      w8 = (w8 + (((w9 >>> 7) | (w9 << 25)) ^ ((w9 >>> 18) | (w9 << 14)) ^ (w9 >>> 3)) + w1 + (((w6 >>> 17) | (w6 << 15)) ^ ((w6 >>> 19) | (w6 << 13)) ^ (w6 >>> 10))) | 0;
      w9 = (w9 + (((w10 >>> 7) | (w10 << 25)) ^ ((w10 >>> 18) | (w10 << 14)) ^ (w10 >>> 3)) + w2 + (((w7 >>> 17) | (w7 << 15)) ^ ((w7 >>> 19) | (w7 << 13)) ^ (w7 >>> 10))) | 0;
      w10 = (w10 + (((w11 >>> 7) | (w11 << 25)) ^ ((w11 >>> 18) | (w11 << 14)) ^ (w11 >>> 3)) + w3 + (((w8 >>> 17) | (w8 << 15)) ^ ((w8 >>> 19) | (w8 << 13)) ^ (w8 >>> 10))) | 0;
      w11 = (w11 + (((w12 >>> 7) | (w12 << 25)) ^ ((w12 >>> 18) | (w12 << 14)) ^ (w12 >>> 3)) + w4 + (((w9 >>> 17) | (w9 << 15)) ^ ((w9 >>> 19) | (w9 << 13)) ^ (w9 >>> 10))) | 0;
      w12 = (w12 + (((w13 >>> 7) | (w13 << 25)) ^ ((w13 >>> 18) | (w13 << 14)) ^ (w13 >>> 3)) + w5 + (((w10 >>> 17) | (w10 << 15)) ^ ((w10 >>> 19) | (w10 << 13)) ^ (w10 >>> 10))) | 0;
      w13 = (w13 + (((w14 >>> 7) | (w14 << 25)) ^ ((w14 >>> 18) | (w14 << 14)) ^ (w14 >>> 3)) + w6 + (((w11 >>> 17) | (w11 << 15)) ^ ((w11 >>> 19) | (w11 << 13)) ^ (w11 >>> 10))) | 0;
      w14 = (w14 + (((w15 >>> 7) | (w15 << 25)) ^ ((w15 >>> 18) | (w15 << 14)) ^ (w15 >>> 3)) + w7 + (((w12 >>> 17) | (w12 << 15)) ^ ((w12 >>> 19) | (w12 << 13)) ^ (w12 >>> 10))) | 0;
      w15 = (w15 + (((w0 >>> 7) | (w0 << 25)) ^ ((w0 >>> 18) | (w0 << 14)) ^ (w0 >>> 3)) + w8 + (((w13 >>> 17) | (w13 << 15)) ^ ((w13 >>> 19) | (w13 << 13)) ^ (w13 >>> 10))) | 0;
    }
    h0 = (h0 + a) | 0; h1 = (h1 + b) | 0; h2 = (h2 + c) | 0; h3 = (h3 + d) | 0; h4 = (h4 + e) | 0; h5 = (h5 + f) | 0; h6 = (h6 + g) | 0; h7 = (h7 + k) | 0;
  }
  return [h0, h1, h2, h3, h4, h5, h6, h7];
}
/** The words of the digest of some bytes; only the end is copied, to be padded. */
function sha256Words(bytes) {
  const whole = bytes.length - (bytes.length % 64), end = padded(bytes.subarray(whole), 64, 8);
  new DataView(end.buffer).setBigUint64(end.length - 8, BigInt(bytes.length) * 8n);
  return compress(compress(H256, bytes, 0, whole), end, 0, end.length);
}
const HALVES = Array.from({ length: 1 << 16 }, (_, half) => half.toString(16).padStart(4, "0"));
const hexOfWords = words => { let text = ""; for (const word of words) text += HALVES[word >>> 16] + HALVES[word & 0xffff]; return text; };
function sha256Bytes(bytes) {
  const out = new Uint8Array(32), result = new DataView(out.buffer);
  sha256Words(bytes).forEach((word, i) => result.setInt32(4 * i, word));
  return out;
}
/** The digest of the bytes of a file, which several checks ask for, is made once. */
const digests = new WeakMap();
function sha256(bytes) {
  if (!digests.has(bytes)) digests.set(bytes, hexOfWords(sha256Words(bytes)));
  return digests.get(bytes);
}

/** SHA-512 in halves of 32 bits, quick enough for a record of some megabytes. */
let words512 = null;
function sha512Bytes(bytes) {
  words512 ??= { k: primes(80).map(p => fractionOfRoot(p, 3, 64)), h: primes(8).map(p => fractionOfRoot(p, 2, 64)) };
  const halves = list => [Int32Array.from(list, v => Number(BigInt.asIntN(32, v >> 32n))), Int32Array.from(list, v => Number(BigInt.asIntN(32, v)))];
  const [kh, kl] = halves(words512.k), [hh, hl] = halves(words512.h);
  const wh = new Int32Array(80), wl = new Int32Array(80);
  const data = padded(bytes, 128, 16), view = new DataView(data.buffer);
  const carry = (sum, low) => (sum - (low >>> 0)) / 4294967296;
  // Rotations of a pair of halves to the right, by less than 32 and by more.
  const rh = (h, l, n) => (n < 32 ? (h >>> n) | (l << (32 - n)) : (l >>> (n - 32)) | (h << (64 - n)));
  const rl = (h, l, n) => (n < 32 ? (l >>> n) | (h << (32 - n)) : (h >>> (n - 32)) | (l << (64 - n)));
  for (let at = 0; at < data.length; at += 128) {
    for (let i = 0; i < 16; i++) { wh[i] = view.getInt32(at + 8 * i); wl[i] = view.getInt32(at + 8 * i + 4); }
    for (let i = 16; i < 80; i++) {
      const xh = wh[i - 15], xl = wl[i - 15], yh = wh[i - 2], yl = wl[i - 2];
      const ah = rh(xh, xl, 1) ^ rh(xh, xl, 8) ^ (xh >>> 7), al = rl(xh, xl, 1) ^ rl(xh, xl, 8) ^ ((xl >>> 7) | (xh << 25));
      const bh = rh(yh, yl, 19) ^ rh(yh, yl, 61) ^ (yh >>> 6), bl = rl(yh, yl, 19) ^ rl(yh, yl, 61) ^ ((yl >>> 6) | (yh << 26));
      const low = (wl[i - 16] >>> 0) + (al >>> 0) + (wl[i - 7] >>> 0) + (bl >>> 0);
      wl[i] = low | 0;
      wh[i] = (wh[i - 16] + ah + wh[i - 7] + bh + carry(low, wl[i])) | 0;
    }
    const vh = hh.slice(), vl = hl.slice();
    for (let i = 0; i < 80; i++) {
      const eh = vh[4], el = vl[4], ah = vh[0], al = vl[0];
      const s1h = rh(eh, el, 14) ^ rh(eh, el, 18) ^ rh(eh, el, 41), s1l = rl(eh, el, 14) ^ rl(eh, el, 18) ^ rl(eh, el, 41);
      const ch = (eh & vh[5]) ^ (~eh & vh[6]), cl = (el & vl[5]) ^ (~el & vl[6]);
      const low1 = (vl[7] >>> 0) + (s1l >>> 0) + (cl >>> 0) + (kl[i] >>> 0) + (wl[i] >>> 0), t1l = low1 | 0;
      const t1h = (vh[7] + s1h + ch + kh[i] + wh[i] + carry(low1, t1l)) | 0;
      const s0h = rh(ah, al, 28) ^ rh(ah, al, 34) ^ rh(ah, al, 39), s0l = rl(ah, al, 28) ^ rl(ah, al, 34) ^ rl(ah, al, 39);
      const mh = (ah & vh[1]) ^ (ah & vh[2]) ^ (vh[1] & vh[2]), ml = (al & vl[1]) ^ (al & vl[2]) ^ (vl[1] & vl[2]);
      const low2 = (s0l >>> 0) + (ml >>> 0);
      vh.copyWithin(1, 0, 7); vl.copyWithin(1, 0, 7);
      const lowE = (vl[4] >>> 0) + (t1l >>> 0);
      vl[4] = lowE | 0; vh[4] = (vh[4] + t1h + carry(lowE, vl[4])) | 0;
      const lowA = (t1l >>> 0) + low2;
      vl[0] = lowA | 0; vh[0] = (t1h + s0h + mh + carry(lowA, vl[0])) | 0;
    }
    for (let i = 0; i < 8; i++) {
      const low = (hl[i] >>> 0) + (vl[i] >>> 0);
      hl[i] = low | 0; hh[i] = (hh[i] + vh[i] + carry(low, hl[i])) | 0;
    }
  }
  const out = new Uint8Array(64), result = new DataView(out.buffer);
  for (let i = 0; i < 8; i++) { result.setInt32(8 * i, hh[i]); result.setInt32(8 * i + 4, hl[i]); }
  return out;
}
