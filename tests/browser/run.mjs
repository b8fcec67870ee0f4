// Holds report.html to what its readers need, in headless Chromium: the reader's language, the outcome without scripts, stations and their
// search, addresses, light and dark, no network, and no script but its own. And verify.html, with the folder of a result dropped on it
// (verified.mjs).
//
//   cargo build && node tests/browser/run.mjs [first|small|nation|names|accessible|kinds|answers|night|verified]...
//
// It needs Node.js 26 and Chromium, and no package. CHROMIUM names the browser and SAYLAU the program; PICTURES names a folder that gets
// pictures of the pages, to be looked at. With AXE=path/to/axe.min.js (npm install axe-core, anywhere) the pages are also held to
// WCAG 2.2 AA by axe-core.
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { answers } from "./answers.mjs";
import { open } from "./chromium.mjs";
import { night } from "./night.mjs";
import { verified } from "./verified.mjs";

const ROOT = join(dirname(fileURLToPath(import.meta.url)), "../..");
const SAYLAU = process.env.SAYLAU ?? join(ROOT, "target/debug/saylau");
const CHROMIUM = process.env.CHROMIUM ?? ["/usr/bin/chromium", "/usr/bin/chromium-browser", "/usr/bin/google-chrome"].find(path => existsSync(path)) ?? "chromium";
const AXE = process.env.AXE;
const PICTURES = process.env.PICTURES;
const LANGUAGES = ["kk", "ru", "en"];
const work = mkdtempSync(join(tmpdir(), "saylau-pages-"));
const failures = [];
let made = 0;
const expect = (good, what) => { made += 1; if (!good) { failures.push(what); console.log(`  wrong: ${what}`); } };
const same = (found, expected, what) => expect(JSON.stringify(found) === JSON.stringify(expected), `${what}: ${JSON.stringify(found)} instead of ${JSON.stringify(expected)}`);

const saylau = (...words) => {
  const { status, stdout, stderr } = spawnSync(SAYLAU, words, { encoding: "utf8", cwd: ROOT, maxBuffer: 1 << 28 });
  if (status === null) throw new Error(`${SAYLAU} does not start: build it with cargo build, or name it with SAYLAU=...`);
  return { status, stdout, stderr };
};
/** Certifies a folder, provisionally where it cannot be certified, and gives the folder of the result. */
const certified = (folder, name) => {
  const out = join(work, name);
  for (const more of [[], ["--provisional"]]) {
    const { status, stderr } = saylau("certify", folder, "--out", out, ...more);
    if (status === 0) return out;
    if (more.length > 0) throw new Error(stderr);
  }
};
const address = (out, hash = "") => pathToFileURL(join(out, "report.html")).href + hash;
/** The rows of a results.csv without quoted cells. */
const resultsOf = out => {
  const [head, ...rows] = readFileSync(join(out, "results.csv"), "utf8").trim().split("\n").map(line => line.split(","));
  return rows.map(row => Object.fromEntries(head.map((name, column) => [name, row[column]])));
};
const picture = async (page, name, options) => {
  if (!PICTURES) return;
  mkdirSync(PICTURES, { recursive: true });
  writeFileSync(join(PICTURES, `${name}.png`), await page.picture(options));
};
const VISIBLE = "[...document.querySelectorAll('article')].filter(a => getComputedStyle(a).display !== 'none')";
const NOW = `${VISIBLE}[0]`;
/** Waits until an expression is true in the page. */
const until = async (page, expression) => {
  for (let tries = 0; tries < 200; tries += 1) {
    if (await page.value(expression)) return true;
    await new Promise(resolve => setTimeout(resolve, 25));
  }
  return false;
};
const quiet = (page, what) => {
  same(page.heard.messages, [], `${what}: the console`);
  same(page.heard.requests.filter(url => !url.startsWith("file:") && !url.startsWith("blob:") && url !== "about:blank"), [], `${what}: the network`);
};

const browser = await open(CHROMIUM);
const page = await browser.page();

let nation;
const theNation = () => {
  if (!nation) {
    const folder = join(work, "nation");
    saylau("generate", "fixtures/history/majilis-2004-lists", "--stations", "10000", "--ballots", "none", "--out", folder);
    nation = certified(folder, "nation-result");
  }
  return nation;
};

/** What axe-core finds wrong in the page as it stands; nothing where it is not named. */
const axe = AXE && readFileSync(AXE, "utf8");
const violations = async () => {
  if (!axe) return [];
  await page.value(`${axe}; undefined`);
  return page.value(`axe.run(document, { resultTypes: ["violations"] }).then(({ violations }) => violations.map(({ id, nodes }) => id + ": " + nodes.slice(0, 3).map(n => n.target.join(" ") + " " + n.html.slice(0, 160) + " " + (n.any[0]?.message ?? "")).join(" | ")))`);
};

const GROUPS = {
  answers: () => answers({ page, work, saylau, certified, expect, same, until, picture }),
  night: () => night({ page, work, saylau, expect, same, until, quiet, picture }),
  verified: () => verified({ page, work, saylau, expect, same, until, quiet, picture, violations }),

  /** What the first screen of a phone and of a desktop says of each election of the Constitution, certified from its ballots. */
  async first() {
    const file = (name, header, rows) => {
      const lines = rows.flatMap(([row, times]) => Array(times).fill(row)).map((row, at) => `${at + 1},${row}`);
      writeFileSync(join(work, name), `ballot,${header}\n${lines.join("\n")}\n`);
      return join(work, name);
    };
    // 10,000 stations of ten ballots, with eight candidates in each of 67 constituencies. In every third nobody has more than half.
    const parties = ["Unity", "Steppe", "Labour", "Agrarians"], names = ["Abenov", "Bekova", "Dosanov", "Ermekova", "Kim", "Nurlanov", "Omarova", "Serikov"];
    const candidate = (constituency, place) => `${names[place]} ${String.fromCharCode(65 + constituency % 26, 46, 65 + Math.floor(constituency / 26))}.`;
    const ballots = Array.from({ length: 100_000 }, (_, at) => {
      const station = Math.floor(at / 10), constituency = station % 67 + 1, first = constituency % 3 ? 6 : 4;
      const place = at % 10 < first ? 0 : at % 10 < 8 ? 1 : 2 + (station + at) % 6;
      return [`${constituency},${station + 1},${candidate(constituency, place)},${parties[[0, 0, 0, 0, 0, 1, 1, 1, 2, 3][at % 10]]}`, 1];
    });
    const papers = Array.from({ length: 67 * 8 }, (_, at) => `${(at >> 3) + 1},${candidate((at >> 3) + 1, at % 8)},${parties[((at >> 3) % 2 + at % 8) % 4]}`);
    writeFileSync(join(work, "candidates.csv"), `constituency,candidate,party\n${papers.join("\n")}\n`);
    const examples = "fixtures/examples";
    const elections = {
      president: [[`${examples}/president/ballots.csv`, "--date", "1999-01-10", "--second-round", `${examples}/president/second.csv`, "--second-date", "1999-01-24"], {
        en: ["Election of the President", "Berikova is elected President.", "Second round, 24 January 1999", "Berikova", "%", "Akhmetov", "%"],
        ru: ["Выборы Президента", "Президентом избран кандидат Berikova", "Второй тур, 24 января 1999 года", "Berikova", "%", "Akhmetov", "%"],
      }],
      // Unity wins the odd constituencies that elect, 23, and Steppe the even ones, 22; the lists get 5, 3, 1 and 1 seats.
      majilis: [[file("majilis.csv", "constituency,station,candidate,party list", ballots), "--date", "1999-10-10", "--candidates", join(work, "candidates.csv")], {
        en: ["Election of the Majilis", "55 deputies are elected.", "22 seats go to a runoff.", "28 Unity", "25 Steppe"],
        ru: ["Выборы депутатов Мажилиса", "Избрано 55 депутатов.", "Судьбу 22 мандатов решит второй тур.", "28 Unity", "25 Steppe"],
      }],
      senate: [[`${examples}/senate/ballots.csv`, "--date", "1999-09-17", "--voters", `${examples}/senate/electors.csv`], {
        en: ["Election of the Senate", "Abenov is elected senator for Akmola.", "Aktobe has no quorum."],
        ru: ["Выборы депутатов Сената", "Abenov становится депутатом Сената", "Aktobe: кворума нет."],
      }],
      referendum: [[file("referendum.csv", "answer", [["yes", 420], ["no", 180]]), "--date", "2004-09-19", "--voters", "1000"], {
        en: ["Referendum", "The decision is adopted.", "60.00%", "600 of 1,000 voters took part, 501 needed.", "yes", "70.00%", "no", "30.00%"],
        ru: ["Референдум", "Решение принято.", "60,00 %", "600 из 1 000, нужно 501.", "yes", "70,00 %", "no", "30,00 %"],
      }],
    };
    const ON_SCREEN = `(() => {
      const texts = document.createTreeWalker(${NOW}, NodeFilter.SHOW_TEXT), range = document.createRange(), seen = [];
      while (texts.nextNode()) {
        range.selectNodeContents(texts.currentNode);
        const { height, bottom } = range.getBoundingClientRect();
        if (height > 0 && bottom <= innerHeight && !texts.currentNode.parentElement.closest('caption, thead, details:not([open]) > div')) seen.push(texts.currentNode.data);
      }
      return seen.join(' ').replace(/\\s+/g, ' ');
    })()`;
    for (const [kind, [words, says]] of Object.entries(elections)) {
      const out = join(work, `first-${kind}`), { status, stderr } = saylau("certify", ...words, "--kind", kind, "--out", out);
      if (status !== 0) throw new Error(stderr);
      const size = statSync(join(out, "report.html")).size;
      expect(size < 2_000_000, `the page of the ${kind} has ${size} bytes`);
      console.log(`  ${kind}: ${size} bytes`);
      for (const [width, height] of [[360, 640], [1280, 900]]) for (const language of ["en", "ru"]) {
        await page.size(width, height);
        await page.go(address(out, `#${language}`));
        const screen = await page.value(ON_SCREEN), what = `the first screen of the ${kind} in ${language} at ${width} pixels`;
        let at = 0;
        const lacks = says[language].find(part => (at = screen.indexOf(part, at)) < 0 || !(at += part.length));
        expect(lacks === undefined, `${what} lacks “${lacks}”: ${screen}`);
        expect(!/Nobody is elected yet|Пока никто не избран|contest/.test(screen), `${what}: ${screen}`);
        same(await page.value("document.documentElement.scrollWidth"), width, what);
        await picture(page, `first-${kind}-${language}-${width}`, { captureBeyondViewport: false });
        quiet(page, what);
      }
    }
  },

  async small() {
    const out = certified("fixtures/history/parliament-2004", "parliament");
    await page.size(1280, 900);
    // Without scripts there are the outcome, who sits, the regions, and everybody who was elected.
    await page.scripts(false);
    for (const language of LANGUAGES) {
      await page.go(address(out, `#${language}`));
      same(await page.value(`${VISIBLE}.map(a => a.lang)`), [language], "the language without scripts");
      const parts = [".chamber circle", ".race", ".race[hidden]", ".regions tbody tr", ".tiles li"];
      same(await page.value(`${JSON.stringify(parts)}.map(part => ${NOW}.querySelectorAll(part).length)`), [77, 89, 0, 16, 80], "seats, races, regions and tiles without scripts");
      same(await page.value(`${NOW}.querySelectorAll('button').length`), 0, "nothing that needs a script without scripts");
    }
    await picture(page, "without-scripts");
    await page.scripts(true);
    // The reader's language, else that of the address.
    for (const [accepts, language] of [["kk-KZ", "kk"], ["ru", "ru"], ["en-GB", "en"], ["de,ru", "ru"], ["fr", "en"]]) {
      const { userAgent } = await browser.send("Browser.getVersion");
      await page.ask("Emulation.setUserAgentOverride", { userAgent, acceptLanguage: accepts });
      await page.go(address(out));
      same(await page.value(`${VISIBLE}.map(a => a.lang)`), [language], `the language of a browser that asks for ${accepts}`);
    }
    for (const language of LANGUAGES) {
      await page.go(address(out, `#${language}`));
      same(await page.value(`${VISIBLE}.map(a => a.lang)`), [language], "the language of the address");
      same(await page.value("[document.documentElement.lang, document.title === " + NOW + ".dataset.title]"), [language, true], "language and title of the document");
      quiet(page, language);
    }
    // Another language leads to the same place.
    await page.go(address(out, "#en-verify"));
    await page.value(`${NOW}.querySelector('.languages a[lang=kk]').click()`);
    expect(await until(page, "location.hash === '#kk-verify'"), "the other language shows the same section");
    // Of many constituencies ten show, a search finds any, an address opens one.
    await page.go(address(out, "#en"));
    const shown = `[...${NOW}.querySelector('.races').querySelectorAll('.race')].filter(race => !race.hidden).length`;
    same(await page.value(shown), 10, "the constituencies that show at first");
    await page.value(`(() => { const input = ${NOW}.querySelector('.races input'); input.value = 'kyzylorda'; input.dispatchEvent(new Event('input', { bubbles: true })); })()`);
    same(await page.value(shown), 3, "the constituencies of a region");
    await page.go(address(out, "#en/constituency/constituencies/52"));
    expect(await until(page, `${NOW}.querySelector('.race[open]')?.dataset.constituency === '52'`), "an address opens its constituency");
    // A station shows all its contests.
    const { station } = resultsOf(out).find(row => row.level === "station" && row.contest === "lists");
    await page.go(address(out, `#station/${encodeURIComponent(station)}`));
    expect(await until(page, `${NOW}.querySelectorAll('.explorer h4').length >= 2`), "a station shows all its contests");
    // On a tall screen the list of stations is in view at once, and is asked for twice.
    await page.size(1280, 9000);
    await page.go(address(out, `#station/${encodeURIComponent(station)}`));
    await page.value("new Promise(done => setTimeout(done, 500))");
    same(await page.value(`${NOW}.querySelectorAll('.explorer details[open]').length`), 1, "the station of an address stays open");
    await page.size(1280, 900);
    for (const wrong of ["#station/no-such-station", "#region/%E0%A4%A", "#constituency/a/b", "#stations/none"]) {
      await page.go(address(out, wrong));
      await until(page, `${NOW}.querySelector('.explorer [role=status]') !== null`);
      quiet(page, wrong);
    }
  },

  async nation() {
    const out = theNation();
    const size = statSync(join(out, "report.html")).size;
    expect(size < 500_000, `the page of 10,000 stations has ${size} bytes`);
    await page.size(1280, 900);
    await page.go(address(out, "#en"));
    const ready = await page.value("performance.getEntriesByType('navigation')[0].domContentLoadedEventEnd");
    console.log(`  ${size} bytes, to be read after ${Math.round(ready)} ms`);
    quiet(page, "the nation");
    const rows = resultsOf(out);
    const stations = rows.filter(row => row.level === "station"), regions = rows.filter(row => row.level === "region");
    const percent = (part, of) => { const h = (2n * 10_000n * BigInt(part) + BigInt(of)) / (2n * BigInt(of)); return `${h / 100n}.${String(h % 100n).padStart(2, "0")}%`; };
    // The last map is that of the turnout: sixteen tiles of 2004, each with the figure of the region's row.
    const tiles = await page.value(`[...[...${NOW}.querySelectorAll('.tiles')].at(-1).querySelectorAll('li')].map(li => [decodeURIComponent(li.querySelector('a').href.split('/').at(-1)), li.querySelector('b').textContent])`);
    same(tiles.length, 16, "the tiles of 2004");
    for (const [id, turnout] of tiles) {
      const row = regions.find(row => row.region === id);
      same(turnout, percent(row.issued, row.on_list), `the turnout of ${id}`);
    }
    // A tile leads to the stations of its region.
    const found = `${NOW}.querySelector('.explorer [role=status]').textContent`;
    const said = (count, shown) => `Showing ${shown} of ${String(count).replace(/\B(?=(\d{3})+$)/g, ",")}.`;
    await page.value(`${NOW}.querySelector('.tiles a[href$=KAR]').click()`);
    const inRegion = stations.filter(row => row.region === "KAR");
    expect(await until(page, `${NOW}.querySelector('.explorer [role=status]') && ${found} === ${JSON.stringify(said(inRegion.length, 8))}`), "the stations of a region");
    // Search and order over all stations, without a wait that anybody notices.
    await page.go(address(out, "#en/stations/lists"));
    await until(page, `${NOW}.querySelector('.explorer [role=status]') !== null`);
    const ask = (field, value) => `(() => { const f = ${NOW}.querySelector('.explorer ${field}'); const t = performance.now(); f.value = ${JSON.stringify(value)}; f.dispatchEvent(new Event('input')); return performance.now() - t; })()`;
    const search = await page.value(ask("input", "alm-00"));
    same(await page.value(found), said(stations.filter(row => row.station.startsWith("ALM-00")).length, 8), "what a search finds");
    await page.value(ask("input", ""));
    const sort = await page.value(ask("label:last-child select", "turnout"));
    const turnout = row => Number(row.issued) / Number(row.on_list);
    const first = [...stations].sort((a, b) => turnout(b) - turnout(a) || a.station.localeCompare(b.station))[0];
    same(await page.value(`${NOW}.querySelector('.explorer details .q').textContent`), first.station, "the station with the highest turnout first");
    console.log(`  search ${Math.round(search)} ms, order ${Math.round(sort)} ms`);
    await page.value(`${NOW}.querySelector('.explorer > button').click()`);
    same(await page.value(`${NOW}.querySelectorAll('.explorer details').length`), 58, "more stations on demand");
    // Every figure of a station is that of its row, and the command beside them proves it.
    const station = stations[4321];
    await page.go(address(out, `#en/station/${station.station}`));
    await until(page, `${NOW}.querySelector('.explorer details[open] table') !== null`);
    const figures = await page.value(`[...${NOW}.querySelectorAll('.explorer table')].flatMap(t => [...t.tBodies[0].rows]).map(r => r.cells[1].textContent.replaceAll(',', ''))`);
    const known = Object.keys(station).slice(Object.keys(station).indexOf("on_list"));
    for (const name of known) expect(station[name] === "" || figures.includes(station[name]), `${name} of a station: ${station[name]} is shown`);
    const command = await page.value(`${NOW}.querySelector('.explorer code').textContent`);
    same(command, `saylau prove RESULT ${station.station}`, "the command that proves a station");
    same(saylau(...command.split(" ").slice(1).map(word => word === "RESULT" ? out : word), "--out", join(work, "proof.json")).status, 0, "the proof of a station");
  },

  /** Pictures of every kind of result in three languages and widths, to be looked at one by one; and none of them wider than its screen. */
  async kinds() {
    const night = join(work, "night");
    cpSync(join(theNation(), "../nation"), night, { recursive: true });
    const [head, ...protocols] = readFileSync(join(night, "protocols.csv"), "utf8").trim().split("\n");
    writeFileSync(join(night, "protocols.csv"), [head, ...protocols.filter((_, row) => row % 12 < 5)].join("\n") + "\n");
    const history = name => certified(`fixtures/history/${name}`, `kind-${name}`);
    const kinds = {
      lists: theNation(), night: certified(night, "night-result"), parliament: history("parliament-2004"), president: history("president-2022"), referendum: history("referendum-2022"), senate: history("senate-2014"),
      open: certified("fixtures/oddities/equal-remainders-unregistered", "open"), maslikhat: certified("fixtures/oddities/maslikhat-lists-of-astana-in-2023", "maslikhat"),
    };
    const vote = join(work, "vote");
    same(saylau("vote", "fixtures/votes/draft-adopted-by-a-failed-question", "--out", vote).status, 0, "a vote of a Chamber");
    kinds.vote = vote;
    for (const [name, out] of Object.entries(kinds)) for (const width of [1280, 768, 360]) for (const language of LANGUAGES) {
      await page.size(width, 900);
      await page.go(address(out, `#${language}`));
      same(await page.value("document.documentElement.scrollWidth"), width, `${name} in ${language} at ${width} pixels`);
      await picture(page, `${name}-${language}-${width}`);
      quiet(page, name);
    }
    await page.size(1280, 900);
    for (const name of ["lists", "parliament"]) {
      await page.go(address(kinds[name], "#en"));
      const { data } = await page.ask("Page.printToPDF", { preferCSSPageSize: true, printBackground: true });
      if (PICTURES) writeFileSync(join(PICTURES, `${name}-print.pdf`), Buffer.from(data, "base64"));
    }
  },

  async names() {
    // Names that are markup, scripts and formulas are texts.
    const folder = join(work, "names");
    cpSync(join(ROOT, "fixtures/inputs/names-that-look-like-markup"), folder, { recursive: true });
    for (const file of ["election.toml"]) {
      const text = readFileSync(join(folder, file), "utf8");
      writeFileSync(join(folder, file), text.replace(/^title = .*$/m, `title = "</script><img src=x onerror=window.ran=1><script>window.ran=1</script>"`));
    }
    const out = certified(folder, "names-result");
    const stations = resultsOf(out).filter(row => row.level === "station");
    for (const hash of ["", "#en", "#en/stations/" , `#en/station/${encodeURIComponent("<script>window.ran=1</script>")}`, `#en/station/${encodeURIComponent(stations[0]?.station ?? "1")}`]) {
      await page.go(address(out, hash));
      expect(await page.value("window.ran === undefined && document.querySelectorAll('img').length === 0"), `nothing runs at ${hash}`);
      same(await page.value("[...document.scripts].filter(s => s.type === '').length"), stations.length > 1 ? 2 : 1, "the page has its two scripts and no other");
    }
    // Even a script that got into the page would not run.
    const broken = join(work, "broken");
    mkdirSync(broken, { recursive: true });
    writeFileSync(join(broken, "report.html"), readFileSync(join(out, "report.html"), "utf8").replace("<main>", "<main><script>window.ran=1</script><img src=x onerror=window.ran=1><style>h1{display:none}</style>"));
    await page.go(address(broken, "#en"));
    expect(await page.value(`window.ran === undefined && getComputedStyle(${NOW}.querySelector('h1')).display !== 'none'`), "the policy stops what is not the page's own");
    expect(page.heard.messages.length >= 2, "the browser says what it stopped");
  },

  async accessible() {
    const results = [["nation", theNation(), ["", "region/KAR", "station/KAR-0001"]], ["parliament", certified("fixtures/history/parliament-2004", "parliament-axe"), ["", "stations/constituencies"]], ["president", certified("fixtures/history/president-2019", "president-axe"), [""]]];
    if (!axe) console.log("  axe-core is left out: name it with AXE=");
    await page.size(1280, 900);
    for (const [name, out, places] of results) for (const scheme of ["light", "dark"]) for (const language of LANGUAGES) for (const place of places) {
      const what = `${name} #${[language, place].filter(Boolean).join("/")}, ${scheme}`;
      await page.media("screen", { "prefers-color-scheme": scheme });
      await page.go(address(out, `#${[language, place].filter(Boolean).join("/")}`));
      quiet(page, what);
      const nameless = await page.value(`[...${NOW}.querySelectorAll('button, a[href], input, select')].filter(e => !(e.textContent.trim() || e.getAttribute('aria-label') || e.labels?.length)).length`);
      same(nameless, 0, `${what}: what can be pressed without a name`);
      same(await page.value(`[...${NOW}.querySelectorAll('table')].filter(t => !t.caption || [...t.querySelectorAll('th')].some(h => !h.scope)).length`), 0, `${what}: tables without caption or scope`);
      same(await violations(), [], `${what}: axe-core`);
    }
    await page.media("", {});
    // The arrow keys change what the map shows, Tab leads into it, Enter follows a tile.
    await page.go(address(theNation(), "#en"));
    await page.value(`${NOW}.querySelector('.map input').focus()`);
    await page.key("ArrowRight", "ArrowRight", { windowsVirtualKeyCode: 39 });
    expect(await page.value(`getComputedStyle(${NOW}.querySelectorAll('.mode')[1]).display !== 'none'`), "an arrow key shows another map");
    await page.key("Tab", "Tab", { windowsVirtualKeyCode: 9 });
    expect(await page.value("document.activeElement.closest('.tiles') !== null"), "the tab key leads into the map");
    await page.key("Enter", "Enter", { windowsVirtualKeyCode: 13, text: "\r" });
    expect(await until(page, "location.hash.startsWith('#en/region/')"), "enter follows a tile");
    // Nothing is wider than a small screen, but for what scrolls by itself.
    await page.size(320, 700);
    for (const place of ["en", "kk", "ru", "en/region/KAR"]) {
      await page.go(address(theNation(), `#${place}`));
      same(await page.value("document.documentElement.scrollWidth"), 320, `#${place} at 320 pixels`);
    }
  },
};

const asked = process.argv.slice(2);
const unknown = asked.filter(name => !Object.hasOwn(GROUPS, name));
if (unknown.length > 0) { console.log(`there is no group ${unknown.join(", ")}; there are ${Object.keys(GROUPS).join(", ")}`); process.exitCode = 2; }
try {
  for (const [name, group] of Object.entries(GROUPS)) {
    if (unknown.length > 0 || (asked.length > 0 && !asked.includes(name))) continue;
    console.log(name);
    await group();
  }
} catch (error) {
  failures.push(error.stack);
} finally {
  await browser.close();
  rmSync(work, { recursive: true, force: true });
}
console.log(`${made} checks, ${failures.length} wrong`);
for (const failure of failures) console.log(`- ${failure}`);
if (failures.length > 0) process.exitCode = 1;
