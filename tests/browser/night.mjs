// The documents of election night and after, opened from a disk: a provisional result, one with annulments, their protocols, and the page of a
// chamber.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { load } from "../web_verifier/program.mjs";

const NOW = "[...document.querySelectorAll('article')].find(a => getComputedStyle(a).display !== 'none')";
const SCREENS = [[390, 844], [1280, 800]];
const COUNTING = {
  en: { leads: "Ash is leading.", stations: "2 of 5 stations", region: "1 of 2", elected: /is elected|\berrors?\b/ },
  ru: { leads: "Ash лидирует.", stations: "2 из 5 участков", region: "1 из 2", elected: /избран|ошибк[аи]/ },
  kk: { leads: "Ash алда.", stations: "5 учаскенің ішінен 2", region: "2 ішінен 1", elected: /сайланды|\d қате/ },
};
const ANNULLED = { en: "annulled", ru: "недействительно", kk: "жарамсыз деп танылды" };
const PEOPLE = ["1,101,Abenov,Unity,407", "1,101,Bekova,AIST,271", "1,102,Abenov,Unity,207", "1,102,Bekova,AIST,171", "2,201,Dosanov,AIST,414",
  "2,201,Erlanova,Unity,282", "5,501,Galiev,Unity,421", "5,501,Kasymova,AIST,293"];

export async function night({ page, work, saylau, expect, same, until, quiet, picture }) {
  const save = (name, ...lines) => { writeFileSync(join(work, name), `${lines.join("\n")}\n`); return join(work, name); };
  const run = (...words) => { const { status, stderr } = saylau(...words); same(status, 0, `${words.slice(0, 2).join(" ")}: ${stderr}`); };
  const go = (file, hash = "") => page.go(pathToFileURL(file).href + hash);
  const texts = selector => page.value(`[...${NOW}.querySelectorAll(${JSON.stringify(selector)})].map(e => e.textContent.replace(/\\s+/g, ' ').trim())`);
  /** Opens a page in each language on a phone and on a desktop. */
  const everywhere = async (file, name, check) => {
    for (const [width, height] of SCREENS) {
      await page.size(width, height);
      for (const language of Object.keys(COUNTING)) {
        await go(file, `#${language}`);
        expect(await page.value("document.documentElement.scrollWidth <= innerWidth"), `${name}, ${language}, ${width}: nothing is wider than the screen`);
        await picture(page, `${name}-${language}-${width}`);
        await check(language, `${name}, ${language}, ${width}`);
        quiet(page, name);
      }
    }
  };

  const half = save("half.csv", "region,station,Ash,Elm", "Akmola,1,300,210", "Atyrau,2,280,250");
  const register = save("register.csv", "region,station,voters", ...["Akmola,1", "Akmola,2", "Atyrau,1", "Atyrau,2", "Aktobe,1"].map(place => `${place},900`));
  const [counting, unregistered] = [join(work, "counting"), join(work, "unregistered")];
  run("certify", half, "--voters", register, "--kind", "president", "--date", "2005-12-04", "--provisional", "--out", counting);
  run("certify", half, "--kind", "president", "--date", "2005-12-04", "--provisional", "--out", unregistered);
  await everywhere(join(counting, "report.html"), "provisional", async (language, what) => {
    const { leads, stations, region, elected } = COUNTING[language];
    same([await texts("h1"), await texts(".state")], [[leads], [stations]], what);
    expect((await texts(".hero .stand")).some(line => line.includes("Aktobe")), `${what}: the top names the region that is outstanding`);
    expect((await texts(".regions td")).includes(region), `${what}: the regional table has the stations of the register`);
    same((await page.value(`${NOW}.innerText`)).match(elected), null, `${what}: nobody is elected, and nothing is an error`);
  });
  const verifier = save("night-verify.html", load().html);
  for (const [language, { leads, elected }] of Object.entries(COUNTING)) {
    await go(verifier, `#${language}`);
    await page.drop(unregistered);
    expect(await until(page, "!document.getElementById('report').hidden"), "verify.html answers");
    const said = await page.value("['summary', 'says'].map(id => document.getElementById(id)?.textContent).join(' ')");
    expect(said.includes(leads) && !elected.test(said), `verify.html, ${language}, says who leads: ${said}`);
  }

  const people = save("people.csv", "constituency,station,candidate,party,votes", ...PEOPLE);
  const lists = save("lists.csv", "region,station,party,votes", ...[101, 102, 201, 501].flatMap(id => [`${id < 200 ? "Akmola" : "Atyrau"},${id},Unity,${200 + id % 97}`, `${id < 200 ? "Akmola" : "Atyrau"},${id},AIST,${100 + id % 89}`]));
  const annulled = join(work, "annulled");
  run("certify", people, lists, "--kind", "majilis", "--date", "2004-09-19", "--out", annulled);
  for (const [place, reason, day] of [["station=102", "Stuffing", "22"], ["constituency=5", "Bribery", "23"]]) {
    run("certify", `${annulled}-election`, "--annul", place, "--votes-again", "no", "--reason", reason, "--decided-by", "CEC", "--decided-on", `2004-09-${day}`, "--out", annulled);
  }
  await everywhere(join(annulled, "report.html"), "annulled", async (language, what) => {
    const top = await texts(".hero .stand");
    same(["Stuffing", "Bribery"].map(reason => top.filter(line => line.includes(reason)).length), [1, 1], `${what}: one line for each act`);
    same((await texts("[data-constituency='5'] td.cast")), [ANNULLED[language], ANNULLED[language]], `${what}: the votes of an annulled constituency`);
    await page.value(`${NOW}.querySelectorAll('details').forEach(details => { details.open = true; })`);
    const opened = await page.value(`[...${NOW}.querySelectorAll('.votes .name, .regions td')].map(cell => cell.innerText + '|' + cell.textContent).join('|')`);
    same(opened.match(/[\p{Ll}%](AIST|Unity|\d)/u), null, `${what}: no words run together in opened tables`);
    await go(join(annulled, "report.html"), `#${language}/station/102`);
    expect(await until(page, `${NOW}.querySelector('.explorer details[open] table') !== null`), `${what}: an annulled station is found`);
    same(await texts(".explorer summary .a"), [ANNULLED[language]], `${what}: the station is marked`);
    const [station] = await texts(".explorer details");
    expect(["CEC", "Stuffing", "207"].every(text => station.includes(text)), `${what}: who decided, why, and the figures: ${station}`);
    await picture(page, `station-${language}-${await page.value("innerWidth")}`, { captureBeyondViewport: false });
  });

  const protocol = join(work, "annulled-protocol.html");
  run("protocol", annulled, "--lang", "en", "--out", protocol);
  for (const media of ["screen", "print"]) {
    await page.media(media);
    await go(protocol);
    const [seal, table] = await page.value("['.seal', '.sign'].map(selector => document.querySelector(selector).getBoundingClientRect().toJSON())");
    expect(seal.left >= table.right && seal.top >= table.top && seal.bottom <= table.bottom, `${media}: the seal is beside the signatures`);
  }
  await page.media("");

  const chamber = join(work, "chamber.html");
  same(saylau("composition", annulled, "--page", chamber).status, 3, "the chamber has open seats");
  await everywhere(chamber, "chamber", async (_, what) => {
    same(await page.value(`${NOW}.querySelectorAll('circle').length`), 77, `${what}: the seats`);
    expect((await texts(".elected b")).includes("Dosanov"), `${what}: the deputies`);
  });
}
