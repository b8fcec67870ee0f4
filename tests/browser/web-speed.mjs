// Processor time and memory of saylau.html in Chromium, beside those of the program. It reads /proc, so it runs on Linux.
//
//   SAYLAU=target/release/saylau node tests/browser/web-speed.mjs FILE KIND DAY
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { openPage } from "./web-page.mjs";

const [ballots, kind, date] = process.argv.slice(2);
const ROUNDS = 3;

/** @param {number | string} process @param {string} file @param {string} key */
const mebibytes = (process, file, key) => Number(new RegExp(`^${key}:\\s+(\\d+)`, "m").exec(readFileSync(`/proc/${process}/${file}`, "utf8"))?.[1] ?? 0) / 1024;

/** The user and system time of the children that have ended, which Linux counts in hundredths of a second. */
const childSeconds = () => readFileSync("/proc/self/stat", "utf8").split(") ")[1].split(" ").slice(13, 15).reduce((sum, ticks) => sum + ticks / 100, 0);

function ofProgram() {
  const work = mkdtempSync(join(tmpdir(), "saylau-speed-"));
  const before = childSeconds();
  execFileSync(process.env.SAYLAU ?? "saylau", ["certify", ballots, "--kind", kind, "--date", date, "--out", join(work, "result")], { stdio: "pipe" });
  const seconds = childSeconds() - before;
  const sha256 = createHash("sha256").update(readFileSync(join(work, "result/record.json"))).digest("hex");
  rmSync(work, { recursive: true });
  return { seconds, sha256 };
}

async function ofPage() {
  const page = await openPage();
  /** @returns {Promise<{ type: string, id: number, cpuTime: number }[]>} */
  const processes = async () => (await page.browser.send("SystemInfo.getProcessInfo")).processInfo;
  const spent = async () => (await processes()).reduce((sum, { cpuTime }) => sum + cpuTime, 0);
  await page.begin();
  // The fields appear with the first file. A small one brings them up, so that the large one is read once.
  await page.add(import.meta.filename);
  await page.fill({ kind, date });
  await page.click("#remove-0");
  await page.idle();
  const before = await spent();
  await page.add(resolve(ballots));
  await page.awaits("#frame[style]");
  const seconds = await spent() - before;
  const all = await processes();
  const tab = Math.max(...all.filter(({ type }) => type === "renderer").map(({ id }) => mebibytes(id, "status", "VmHWM")));
  const browser = all.reduce((sum, { id }) => sum + mebibytes(id, "smaps_rollup", "Pss"), 0);
  const sha256 = await page.text("#sha256");
  await page.browser.close();
  return { seconds, tab, browser, sha256 };
}

for (let round = 0; round < ROUNDS; round += 1) {
  const [program, page] = [ofProgram(), await ofPage()];
  assert.equal(page.sha256, program.sha256);
  console.log(`program ${program.seconds.toFixed(2)} s; browser ${page.seconds.toFixed(2)} s, ${(page.seconds / program.seconds).toFixed(1)} times as much; `
    + `the tab at its peak ${page.tab.toFixed(0)} MiB, the whole browser at the end ${page.browser.toFixed(0)} MiB`);
}
