// Writes the digests of the scripts and styles of verify.html into its content security policy. Run it after every change of them:
//
//   node tests/web_verifier/seal.mjs [--check]
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { FRAME, PROGRAM, SCRIPT, block, joined } from "./program.mjs";

const digest = text => `'sha256-${createHash("sha256").update(text).digest("base64")}'`;

/** The page, or its frame, with the policy that the page needs. */
export function sealed(html, frame = html) {
  const scripts = [PROGRAM, SCRIPT].map(open => digest(block(html, open))).join(" ");
  return frame.replace(/script-src [^;]*;/, () => `script-src ${scripts};`).replace(/style-src [^;]*;/, () => `style-src ${digest(block(html, "<style>"))};`);
}

if (process.argv[1]?.endsWith("seal.mjs")) {
  const frame = readFileSync(FRAME, "utf8");
  const right = sealed(joined(), frame);
  if (process.argv.includes("--check")) process.exit(right === frame ? 0 : 1);
  if (right !== frame) writeFileSync(FRAME, right);
}
