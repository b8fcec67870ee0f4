// ---- DEFLATE (RFC 1951) ---------------------------------------------------------------------------------------------------------------
/* exported inflate */

// The checks are synchronous, and `DecompressionStream` is not.

/** The order in which a block lists the lengths of its code-length code. */
const CODE_LENGTH_ORDER = [16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15];

/** The code lengths of the literals and of the distances in a block with fixed codes. */
const FIXED_LENGTHS = [Array.from({ length: 288 }, (_, symbol) => (symbol < 144 ? 8 : symbol < 256 ? 9 : symbol < 280 ? 7 : 8)), new Array(30).fill(5)];

const MAX_CODE_LENGTH = 15, END_OF_BLOCK = 256;

/** Returns the symbols of a canonical Huffman code, grouped by code length. @param {number[]} lengths */
function huffmanCode(lengths) {
  /** @type {number[][]} */
  const groups = Array.from({ length: MAX_CODE_LENGTH + 1 }, () => []);
  lengths.forEach((length, symbol) => groups[length].push(symbol));
  return groups;
}

class BitReader {
  position = 0;

  /** @param {Uint8Array} bytes */
  constructor(bytes) { this.bytes = bytes; }

  /** Reads a number, least significant bit first. @param {number} count */
  bits(count) {
    if (this.position + count > 8 * this.bytes.length) throw new RangeError("the compressed data is truncated");
    let number = 0;
    for (let bit = 0; bit < count; bit++, this.position++) number |= ((this.bytes[this.position >>> 3] >> (this.position & 7)) & 1) << bit;
    return number;
  }

  /** @param {number[][]} code */
  symbol(code) {
    for (let length = 1, index = 0; length <= MAX_CODE_LENGTH; length++) {
      index = 2 * index + this.bits(1);
      if (index < code[length].length) return code[length][index];
      index -= code[length].length;
    }
    throw new RangeError("invalid Huffman code");
  }

  /** Reads the extra bits of a length or distance code. The first `2 * group` codes have none. @param {number} index @param {number} group */
  offset(index, group) {
    const extra = Math.floor(index / group) - 1;
    return extra <= 0 ? index : ((group + index % group) << extra) + this.bits(extra);
  }

  /** Reads the code lengths of the literals and of the distances from the header of a block. */
  codeLengths() {
    const [literals, distances, listed] = [257 + this.bits(5), 1 + this.bits(5), 4 + this.bits(4)], own = new Array(CODE_LENGTH_ORDER.length).fill(0);
    for (const symbol of CODE_LENGTH_ORDER.slice(0, listed)) own[symbol] = this.bits(3);
    /** @type {number[]} */
    const lengths = [];
    for (const code = huffmanCode(own); lengths.length < literals + distances;) {
      const symbol = this.symbol(code);
      const [length, times] = symbol < 16 ? [symbol, 1] : symbol === 16 ? [lengths.at(-1), 3 + this.bits(2)] : [0, symbol === 17 ? 3 + this.bits(3) : 11 + this.bits(7)];
      lengths.push(...new Array(times).fill(length));
    }
    return [lengths.slice(0, literals), lengths.slice(literals)];
  }
}

/**
 * Decompresses a raw DEFLATE stream. Throws if it is invalid or holds more than `limit` bytes.
 * @param {Uint8Array} bytes @param {number} limit
 */
function inflate(bytes, limit) {
  const reader = new BitReader(bytes), out = new Uint8Array(limit);
  let size = 0;
  const append = (/** @type {number | undefined} */ byte) => {
    if (byte === undefined || size === limit) throw new RangeError("the compressed data is invalid or too large");
    out[size++] = byte;
  };
  for (let isLast = 0; !isLast;) {
    isLast = reader.bits(1);
    const type = reader.bits(2);
    if (type === 3) throw new RangeError("invalid block type");
    if (type === 0) {
      reader.bits(-reader.position & 7);
      for (let left = reader.bits(32) & 0xffff; left > 0; left--) append(reader.bits(8));
      continue;
    }
    const [literals, distances] = (type === 1 ? FIXED_LENGTHS : reader.codeLengths()).map(huffmanCode);
    for (let symbol = reader.symbol(literals); symbol !== END_OF_BLOCK; symbol = reader.symbol(literals)) {
      if (symbol < END_OF_BLOCK) { append(symbol); continue; }
      const length = symbol === 285 ? 258 : 3 + reader.offset(symbol - 257, 4), distance = 1 + reader.offset(reader.symbol(distances), 2);
      for (let left = length; left > 0; left--) append(out[size - distance]);
    }
  }
  return out.subarray(0, size);
}
