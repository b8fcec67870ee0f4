// saylau.html in Chromium, from file:// with the network off, and the steps that a person takes on it.
import { existsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { open } from "./chromium.mjs";

export const ROOT = join(dirname(fileURLToPath(import.meta.url)), "../..");
const PAGE = resolve(process.env.PAGE ?? join(ROOT, "target/web/saylau.html"));

/** Milliseconds that anything may take on a busy machine. */
const PATIENCE = 120_000;

/** @template T @param {() => T | Promise<T>} look @param {string} what @returns {Promise<T>} */
export async function eventually(look, what) {
  for (const begun = Date.now(); Date.now() - begun < PATIENCE; await new Promise(wake => setTimeout(wake, 100))) {
    const found = await look();
    if (found) return found;
  }
  throw new Error(`waited in vain for ${what}`);
}

export async function openPage() {
  if (!existsSync(PAGE)) throw new Error(`there is no ${PAGE}: build it with crates/web/build, or name it with PAGE=...`);
  const browser = await open(process.env.CHROMIUM ?? "chromium", ["--js-flags=--expose-gc"]);
  const tab = await browser.page();
  await tab.ask("Network.emulateNetworkConditions", { offline: true, latency: 0, downloadThroughput: 0, uploadThroughput: 0 });
  await tab.size(1200, 900);
  /** @param {string} selector */
  const find = selector => `document.querySelector(${JSON.stringify(selector)})`;
  const page = {
    ...tab,
    browser,
    file: PAGE,
    /** @param {string} selector @returns {Promise<boolean>} */
    has: selector => tab.value(`${find(selector)} !== null`),
    /** @param {string} selector */
    awaits: selector => eventually(() => page.has(selector), selector),
    idle: () => page.awaits("body[data-work='']"),
    /** @param {string} selector @returns {Promise<string>} */
    text: selector => page.awaits(selector).then(() => tab.value(`${find(selector)}.textContent`)),
    /** @param {string} selector */
    click: selector => page.awaits(selector).then(() => tab.value(`${find(selector)}.click()`)),
    /** @param {string} selector @param {string} value */
    set: (selector, value) => page.awaits(selector).then(() =>
      tab.value(`Object.assign(${find(selector)}, { value: ${JSON.stringify(value)} }).dispatchEvent(new Event("change"))`)),
    /** Types into a field without leaving it. @param {string} selector @param {string} text */
    async type(selector, text) {
      await page.awaits(selector);
      await tab.value(`${find(selector)}.focus()`);
      await tab.ask("Input.insertText", { text });
    },
    /** Clicks with the mouse, which moves the focus first. @param {string} selector */
    async press(selector) {
      const at = await tab.value(`(element => {
        element.scrollIntoView({ block: "center" });
        const box = element.getBoundingClientRect();
        return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
      })(${find(selector)})`);
      for (const type of ["mousePressed", "mouseReleased"]) await tab.ask("Input.dispatchMouseEvent", { type, ...at, button: "left", clickCount: 1 });
    },
    async begin(language = "en") {
      await tab.go(`${pathToFileURL(PAGE)}#${language}`);
      await page.idle();
    },
    /** @param {string[]} paths */
    async add(...paths) {
      await tab.value("document.querySelector('.zone').dataset.before = ''");
      await tab.drop(...paths);
      await page.awaits(".zone:not([data-before])");
      await page.idle();
    },
    /** @param {Record<string, string>} fields */
    async fill(fields) {
      for (const [name, value] of Object.entries(fields)) await page.set(`#field-${name}`, value);
      await page.idle();
    },
  };
  return page;
}
