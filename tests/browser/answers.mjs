// Tests that report.html, the protocol and verify.html answer a reader's questions: who won, by how much, and what was changed.
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

/**
 * @typedef {object} Harness The helpers of run.mjs.
 * @property {any} page
 * @property {string} work
 * @property {(...words: string[]) => { status: number, stdout: string, stderr: string }} saylau
 * @property {(folder: string, name: string) => string} certified
 * @property {(good: boolean, what: string) => void} expect
 * @property {(found: unknown, expected: unknown, what: string) => void} same
 * @property {(page: any, expression: string) => Promise<boolean>} until
 * @property {(page: any, name: string) => Promise<void>} picture
 */

const LANGUAGES = ["kk", "ru", "en"];
const PLURALITY = "--rule plurality --seats 1 --date 2024-06-09";
const QUESTION = "--rule question --date 2024-06-09";

/** @param {Harness} harness */
export async function answers({ page, work, saylau, certified, expect, same, until, picture }) {
  /** Certifies a table and returns the result's folder. @param {string} name @param {string} table @param {string} options */
  const certify = (name, table, options) => {
    const [file, out] = [join(work, `${name}.csv`), join(work, name)];
    writeFileSync(file, table);
    const { status, stderr } = saylau("certify", file, ...options.split(" "), "--out", out);
    if (status !== 0) throw new Error(`${name}: ${stderr}`);
    return out;
  };
  /** @param {string} out @param {string} file @param {string} language */
  const open = (out, file = "report.html", language = "en") => page.go(`${pathToFileURL(join(out, file)).href}#${language}`);
  /** Returns the text of each matching element. @param {string} selector @returns {Promise<string[]>} */
  const texts = selector => page.value(`[...document.querySelectorAll(${JSON.stringify(selector)})].map(element => element.innerText.replace(/\\s+/g, " ").trim())`);
  /** @param {string} selector @param {string[]} parts */
  const shows = async (selector, ...parts) => {
    const text = (await texts(selector)).join(" | ");
    for (const part of parts) expect(text.includes(part), `${selector} lacks “${part}”: ${text.slice(0, 600)}`);
  };
  /** Opens a result's verify.html and drops files on it. @param {string} out @param {string} language @param {string[]} paths */
  const drop = async (out, language, ...paths) => {
    await open(out, "verify.html", language);
    await page.drop(...paths);
    expect(await until(page, "!document.getElementById('report').hidden"), "verify.html answers");
  };
  /** Runs `show` in each language at both widths, and checks that nothing is wider than the screen. @param {string} name @param {(language: string) => Promise<void>} show */
  const onEveryScreen = async (name, show) => {
    for (const width of [390, 1280]) for (const language of LANGUAGES) {
      await page.size(width, 900);
      await show(language);
      same(await page.value("document.documentElement.scrollWidth"), width, `the width of ${name} in ${language}`);
      await picture(page, `${name}-${language}-${width}`);
    }
  };
  /** Checks that colours and parties correspond one to one. @param {number} least The number of parties with a colour. */
  const checkColours = async least => {
    /** @type {[string, string][]} */
    const pairs = await page.value(`[
      ...[...document.querySelectorAll("#en .parties li:not(.p0, .vacant)")].map(item => [item.querySelector("span").textContent, item]),
      ...[...document.querySelectorAll("#en .dot:not(.p0)")].map(dot => [dot.nextSibling.textContent.replace(/, $/, "").trim(), dot]),
    ].map(([name, element]) => [name, getComputedStyle(element).getPropertyValue("--c")])`);
    const sizes = [pairs.map(([name]) => name), pairs.map(([, colour]) => colour), pairs.map(String)].map(values => new Set(values).size);
    same(sizes, [least, least, least], "the numbers of parties, colours and their pairs");
  };

  // The official figures of the Sejm of 2015. 8% of 15,200,671 valid votes are 1,216,054, and 5% are 760,034.
  const poland = certified("fixtures/parliaments/poland-2015", "poland");
  await onEveryScreen("poland", async language => {
    await open(poland, "report.html", language);
    const lines = await page.value(`[...document.querySelectorAll("#${language} .hero :is(.parties b, td.seats)")].map(total => {
      const range = document.createRange();
      range.selectNodeContents(total);
      return range.getClientRects().length + Number(range.getBoundingClientRect().width > total.getBoundingClientRect().width + 1);
    })`);
    same([...new Set(lines)], [1], `the lines of each seat total in ${language}`);
  });
  await shows("#en .hero .votes tbody tr", "Prawo i Sprawiedliwość 37.58% 5,711,687 235", "Zjednoczona Lewica 68,952 votes short 7.55% 1,147,102 0");
  await shows("#en .cards li", "Zjednoczona Lewica is 68,952 votes short.", "is 37,035 votes short.");
  expect(!(await texts("#en .cards li")).join().includes("Niemiecka"), "a list without a threshold is not near it");
  await checkColours((await texts("#en .hero .votes tbody tr")).length);
  const fifteen = Array.from("ABCDEFGHIJKLMNO", (letter, index) => `Party ${letter},${1000 + 10 * index}`);
  await open(certify("fifteen", `party,votes\n${fifteen.join("\n")}\n`, "--rule party-list --seats 45 --threshold 0 --date 2024-06-09"));
  await checkColours(15);

  // Everybody elected, and the shortfall of each list. 7% of 1,000 votes are 70.
  const majilis = certified("fixtures/history/parliament-2004", "elected");
  await onEveryScreen("elected", language => open(majilis, "report.html", language));
  const winners = readFileSync(join(majilis, "outcome.csv"), "utf8").split("\n").filter(row => row.includes(",elected,"));
  same((await texts("#en .elected li")).length, winners.length, "the entries of the list of the elected");
  const parties = "constituency,candidate,party,votes\nNorth,Ann Ash,Unity,60\nNorth,Bo Elm,Steppe,40\nSouth,Cy Oak,Unity,30\nSouth,Di Yew,Steppe,70\n";
  await open(certify("districts", parties, PLURALITY));
  same(await texts("#en .elected li"), ["Ann Ash Unity · North", "Di Yew Steppe · South"], "the elected");
  await open(certify("lists", "party,votes\nUnity,600\nSteppe,315\nLakes,65\nHills,20\n", "--kind majilis-list --date 2004-09-19"));
  same(await texts("#en .hero .short"), ["5 votes short", "50 votes short"], "the shortfalls");
  same((await texts("#en .cards li")).filter(card => card.includes("Lakes is 5 votes short")).length, 1, "the cards of a near miss");

  // More than half of 1,000 voters are 501.
  await open(certify("no-quorum", "answer,votes\nYes,300\nNo,197\n", "--kind referendum --date 2004-09-19 --voters 1000"));
  await shows("#en .cards li", "The quorum was missed by 4 voters.");

  const abstained = certify("abstained", "Precinct,Ballots,Invalid,Yes,No,Abstain\n1,517,3,300,200,14\n2,290,4,150,110,26\n3,603,2,280,290,31\n", QUESTION);
  await onEveryScreen("abstained", language => open(abstained, "report.html", language));
  await shows("#en .facts li", "71 abstained", "9 spoilt");
  await shows("#en .accounts tr", "Invalid (spoilt) ballots 9", "Abstentions 71");
  await open(abstained, "report.html", "en/station/1");
  await until(page, "document.querySelector('#en .explorer details[open] table') !== null");
  await shows("#en .explorer tr", "Invalid (spoilt) ballots 3", "Abstentions 14");
  await open(certify("rows", "Precinct,Option,Votes\n1,Yes,50\n1,No,30\n1,Abstain,20\n1,Invalid,3\n", `${QUESTION} --base ballots`));
  await shows("#en .hero", "103 ballots", "20 abstained", "3 spoilt", "including abstentions");
  /** @param {string} out @param {string} language */
  const openProtocol = (out, language) => {
    saylau("protocol", out, "--lang", language, "--out", join(work, "protocol.html"));
    return open(work, "protocol.html");
  };
  await openProtocol(abstained, "en");
  await shows("tr", "Invalid (spoilt) ballots 9", "Abstentions 71");

  // All three documents call each status by the same words.
  const votes = "station,Ash,Elm\n1,300,200\n2,150,240\n", president = "--kind president --date 2005-12-04";
  const counted = certify("counted", votes, president), rejected = certify("rejected", `${votes}3,4O,20\n4,,\n`, `${president} --provisional`);
  const statuses = [
    counted, rejected, abstained, certify("provisional", votes, `${president} --provisional`), certify("what-if", votes, `${president} --law 1998 --provisional`),
    certify("tied", "station,Ash,Elm\n1,300,300\n", `${PLURALITY} --provisional`),
  ];
  const labels = new Set();
  for (const out of statuses) for (const language of LANGUAGES) {
    await open(out, "report.html", language);
    const [label] = await texts(`#${language} .state`);
    labels.add(label);
    await drop(out, language, out);
    await shows("#summary p", `${label}.`);
    await openProtocol(out, language);
    // The protocol is printed to be signed, so it omits "not signed".
    await shows("body", out === counted ? label.split(",")[0] : label);
  }
  same(labels.size, statuses.length * LANGUAGES.length, "the different labels");
  await open(rejected);
  await shows("#en .stand", "Station 4 has not reported.", "The protocol of station 3 has an error and is not counted.");

  /** Copies a result and changes one file. @param {string} file @param {(text: string) => string} change */
  const edited = (file, change, result = counted) => {
    const copy = join(work, "edited");
    cpSync(result, copy, { recursive: true });
    writeFileSync(join(copy, file), change(readFileSync(join(copy, file), "utf8")));
    return copy;
  };
  for (const lineEnd of ["\n", "\r\n"]) {
    await drop(counted, "en", edited("results.csv", text => text.replace(",150,240", ",150,340").replaceAll("\n", lineEnd)));
    await shows("#summary .failed li:first-child", "station 2: Elm: 340 in results.csv:4, but 240 in report.html.", ": Elm (results.csv)", "440 (in record.json)", "540 (the sum of the stations");
    expect(!/record\.(?!json)|\[\d/.test((await texts("#report")).join()), "no JSON path is shown");
    await drop(counted, "en", edited("results.csv", text => text.replace(",450,440", ",1450,440").replaceAll("\n", lineEnd)));
    await shows("#summary .failed li:first-child", ": Ash (results.csv:2)", "450 (the sum of the stations", "1,450 (in this line)");
  }
  /** Checks which figures verify.html names after an edit. @param {string} result @param {string} file @param {[string, string][]} changes @param {string[]} expected */
  const names = async (result, file, changes, ...expected) => {
    await drop(result, "en", edited(file, text => changes.reduce((all, change) => all.replace(...change), text), result));
    same((await texts("#summary .failed li:first-child .edit")).map(text => text.replace("Election of the President, ", "")), expected, `the edits in ${file}`);
  };
  // Votes that move between stations leave every sum as it is.
  await names(counted, "results.csv", [[",300,200", ",290,200"], [",150,240", ",160,240"]],
    "station 1: Ash: 290 in results.csv:3, but 300 in report.html.", "station 2: Ash: 160 in results.csv:4, but 150 in report.html.");
  same(await texts("#summary .failed li:first-child dd"), [], "the checksums beside edited figures");
  const regions = "region,station,on_list,invalid,Ash,Elm\nNorth,1,900,4,300,200\nNorth,2,800,7,150,240\nSouth,3,700,2,110,50\nSouth,4,2500,5,1200,70\n";
  const whole = certify("regions", regions, president);
  await names(whole, "results.csv", [[",3,1,700,2,", ",3,1,700,9,"]], "station 3: invalid ballots: 9 in results.csv:7, but 2 in report.html.");
  const [ofStation, ofRegion] = ["station=4", "region=South"].map((place, at) => {
    const [election, out] = [join(work, `annulling-${at}`), join(work, `annulled-${at}`)];
    cpSync(`${whole}-election`, election, { recursive: true });
    const decision = `--annul ${place} --reason Opened --decided-by CEC --decided-on 2005-12-08 --provisional`;
    same(saylau("certify", election, ...decision.split(" "), "--out", out).status, 0, `the annulment of ${place}`);
    return out;
  });
  for (const annulled of [ofStation, ofRegion]) {
    await names(annulled, "record.json", [['"Ash":1200', '"Ash":1900']], "station 4: Ash (annulled): 1,900 in record.json, but 1,200 in report.html.");
  }
  await names(ofStation, "record.json", [['"ballots":1275', '"ballots":1200']], "station 4: ballots found in the boxes (annulled): 1,200 in record.json, but 1,275 by the station's figures.");
  // The report has only the sums of an annulled region, and these edits keep the station's ballots.
  await names(ofRegion, "record.json", [['"Ash":110,"Elm":50', '"Ash":100,"Elm":60']],
    "stations 3, 4 together: Ash (annulled): 1,300 in record.json, but 1,310 in report.html.", "stations 3, 4 together: Elm (annulled): 130 in record.json, but 120 in report.html.");
  const damaged = edited("report.html", text => text.replace(/(id="stations">.{8})[^<]*/, "$1"));
  writeFileSync(join(damaged, "results.csv"), readFileSync(join(counted, "results.csv"), "utf8").replace(",150,240", ",150,340"));
  await drop(counted, "en", damaged);
  await shows("#summary .failed li:first-child", ": Elm (results.csv)", "440 (in record.json)");
  same(await texts(".edit"), [], "the edits that a damaged report shows");

  const changed = edited("results.csv", text => text.replace(",150,240", ",150,340"));
  await onEveryScreen("verify-edited", language => drop(counted, language, changed));
  await drop(counted, "en", edited("results.csv", text => text.replaceAll("\n", "\r\n")));
  await shows("#summary .failed", "line ends");
  await drop(counted, "en", edited("outcome.csv", text => text.replace("not-elected,0", "elected,1")));
  await shows("#summary .bad", "outcome.csv:3");

  await onEveryScreen("verify-missing", language => drop(counted, language, join(counted, "record.json"), join(counted, "results.csv")));
  await shows("#verdict", "Drop the whole folder");
  same((await texts("#summary .failed li")).length, 1, "missing files are one failure");
  await drop(counted, "en", join(counted, "results.csv"));
  await shows("#verdict", "Drop the whole folder");
  rmSync(changed, { recursive: true });
}
