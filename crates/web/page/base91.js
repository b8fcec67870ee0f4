// Encodes bytes as printable ASCII, 13 bits in two characters, which is 8 % shorter than Base64.
// The 91 digits are the characters from `#` to `~` except `<`, so the text cannot end a `script` element.

const [BASE, FIRST, SKIPPED] = [91, "#".charCodeAt(0), "<".charCodeAt(0)];

/** @param {number} digit */
const codeOf = digit => FIRST + digit + Number(FIRST + digit >= SKIPPED);

/** @param {number} code */
const digitOf = code => code - FIRST - Number(code > SKIPPED);

/** Returns the number of bytes, a space and the digits. @param {Uint8Array} bytes */
export function encode(bytes) {
  const codes = new Uint8Array(2 * Math.ceil(bytes.length * 8 / 13));
  for (let at = 0, next = 0, buffer = 0, bits = 0; at < codes.length; at += 2, buffer >>= 13, bits -= 13) {
    for (; bits < 13; bits += 8) buffer |= (bytes[next++] ?? 0) << bits;
    const value = buffer & 0x1fff;
    codes[at] = codeOf(value % BASE);
    codes[at + 1] = codeOf(Math.floor(value / BASE));
  }
  return `${bytes.length} ${new TextDecoder().decode(codes)}`;
}

/** @param {string} text */
export function decode(text) {
  const [length, digits] = text.split(" ");
  const bytes = new Uint8Array(Number(length));
  for (let at = 0, next = 0, buffer = 0, bits = 0; at < bytes.length; at += 1, buffer >>= 8, bits -= 8) {
    if (bits < 8) {
      buffer |= (digitOf(digits.charCodeAt(next++)) + BASE * digitOf(digits.charCodeAt(next++))) << bits;
      bits += 13;
    }
    bytes[at] = buffer & 0xff;
  }
  return bytes;
}
