// Holds saylau.html to the program: what it downloads verifies, and is what the command that it shows writes.
//
//   cargo build && crates/web/build && node tests/browser/web.mjs
//
// It needs Node.js 26, Chromium, zip and unzip, and no package. SAYLAU names the program, PAGE the page and CHROMIUM the browser.
// PICTURES names a folder for screenshots in all three languages.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { appendFileSync, cpSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { after, afterEach, beforeEach, test } from "node:test";
import { decode, encode } from "../../crates/web/page/base91.js";
import { ROOT, eventually, openPage } from "./web-page.mjs";

const SAYLAU = resolve(process.env.SAYLAU ?? join(ROOT, "target/debug/saylau"));
const PRESIDENT = { kind: "president", date: "1999-01-10" };
const BOX = "ballot,choice,status\n1,Ash,cast\n2,Beech,cancelled\n3,Ash,cast\n4,Beech,cancelled\n5,Beech,cast\n";

const MISTYPED = `Протокол
Участок;Избирателей;Бюллетеней;Недействительных;Ахметов;Берикова
1;900;710;10;400;300
2;950;655;5;40;250
3;800;657;7;350;300
Итого;2650;2022;22;1150;850
`;
const FOR_THE_TERMINAL = /--[a-z]|saylau [a-z]|election\.toml/;

const page = await openPage();
const scratch = mkdtempSync(join(tmpdir(), "saylau-web-"));
let work = "";

beforeEach(async () => {
  work = mkdtempSync(join(scratch, "test-"));
  await page.begin();
});
afterEach(async () => {
  assert.doesNotMatch(await cards(), FOR_THE_TERMINAL);
  assert.deepEqual(page.heard.messages, []);
  assert.deepEqual(page.heard.requests.filter(address => !/^(file|blob|data):/.test(address)), []);
});
after(async () => {
  await page.browser.close();
  rmSync(scratch, { recursive: true });
});

/** @param {string} line A command that begins with `saylau`. */
const run = line => execFileSync("sh", ["-c", `saylau() { "$0" "$@"; }; ${line}`, SAYLAU], { cwd: work, encoding: "utf8", stdio: "pipe" });

/** @param {string} name @param {string | Buffer} content */
function file(name, content) {
  mkdirSync(dirname(join(work, name)), { recursive: true });
  writeFileSync(join(work, name), content);
  return join(work, name);
}

/** @param {string} path @param {string} name */
const fixture = (path, name) => file(name, readFileSync(join(ROOT, "fixtures", path)));

/** @param {string} button @param {string} ending */
async function saved(button, ending, click = page.click) {
  const downloadPath = mkdtempSync(join(work, "saved-"));
  await page.browser.send("Browser.setDownloadBehavior", { behavior: "allow", downloadPath });
  await click(button);
  await page.idle();
  assert.equal(await page.has("#trouble *"), false);
  return join(downloadPath, await eventually(() => readdirSync(downloadPath).find(name => name.endsWith(ending)), "the download"));
}

/** @param {string} button */
async function download(button) {
  const archive = await saved(button, ".zip");
  execFileSync("unzip", ["-q", archive, "-d", dirname(archive)]);
  return { archive, folder: archive.replace(/\.zip$/, "") };
}

/** @returns {Promise<string>} All that the page says of the files. */
const cards = () => page.value("[...document.querySelectorAll('.card, #further, #in-words, #choices')].map(card => card.textContent).join('\\n')");

/** Downloads both folders, verifies them, and compares the result with that of the command on the page. */
async function sameAsTheCommand() {
  await page.awaits("#command, #reading:not([aria-busy]) :is(.bad, .question)");
  assert.ok(await page.has("#command"), await cards());
  const command = await page.text("#command");
  if (await page.has("#save-corrections")) cpSync(await saved("#save-corrections", ".csv"), join(work, "corrections.csv"));
  const [result, election] = [await download("#save-result"), await download("#save-election")];
  run(`saylau verify ${result.folder} --inputs ${election.folder}`);
  run(command);
  const written = join(work, command.split(" ").at(-1));
  assert.deepEqual(readdirSync(result.folder), readdirSync(written));
  for (const name of readdirSync(written)) assert.ok(readFileSync(join(result.folder, name)).equals(readFileSync(join(written, name))), `${name} differs`);
  const record = JSON.parse(readFileSync(join(written, "record.json"), "utf8"));
  const outcomes = record.results.flatMap(({ determinations }) => determinations.map(({ outcome }) => outcome));
  return { result, election, written, command, record, outcomes };
}

/** @returns {Promise<string[]>} Each name on the ballot papers with its votes. */
const votes = () => page.value("[...document.querySelectorAll('.paper tbody tr')].map(row => `${row.cells[0].textContent} ${row.cells[1].textContent}`)");

/** @param {string} option Clicks the answer that gives it. */
async function answer(option) {
  await page.value(`[...document.querySelectorAll('.answer')].find(button => button.dataset.options?.startsWith(${JSON.stringify(option)})).click()`);
  await page.idle();
}

/** @param {string} expression Of `frame`, the document in the frame. */
const inFrame = expression => page.value(`(frame => frame?.readyState === "complete" && ${expression})(document.querySelector('#frame')?.contentDocument)`);

/** @param {string} name @param {string} fate */
const sayOf = (name, fate) => page.set(`[data-name="${name}"]`, fate).then(page.idle);

/** @param {string} selector */
const clickOn = selector => page.click(selector).then(page.idle);

/** @param {number} table @param {number} row @param {number} column */
const cell = (table, row, column) => `#rows-${table} tbody tr:nth-child(${row}) td:nth-of-type(${column})`;

/** Sends the open form of a correction. @param {string} input @param {number} figure */
async function correct(input, figure) {
  await page.set(input, `${figure}`);
  await page.set("#correction-reason", 'Mistyped, see "protocol 2"');
  await page.set("#correction-author", "The secretary");
  await clickOn("#correction-apply");
}

/** Downloads the empty table, and types figures into its open cells, row by row. @param {number[]} figures */
async function filledTable(figures) {
  const [book, sheet] = [file("filled.xlsx", readFileSync(await saved("#blank-save", ".xlsx"))), "xl/worksheets/sheet1.xml"];
  const empty = execFileSync("unzip", ["-p", book, sheet], { encoding: "utf8" });
  assert.equal(empty.match(/s="3"\/>/g).length, figures.length);
  file(sheet, empty.replace(/s="3"\/>/g, () => `s="3"><v>${figures.shift()}</v></c>`));
  execFileSync("zip", ["-q", book, sheet], { cwd: work });
  return book;
}

/** Saves screenshots if PICTURES is set. Changing the language closes an open form, so `prepare` opens it again. @param {string} name */
async function pictures(name, prepare = async () => {}) {
  for (const language of process.env.PICTURES ? ["kk", "ru", "en"] : []) {
    await page.click(`#language-${language}`);
    await page.awaits(`html[lang=${language}]`);
    await prepare();
    const height = await page.value("Math.min(document.body.scrollHeight, 2200)");
    writeFileSync(join(process.env.PICTURES, `page-${name}-${language}.png`), await page.picture({ clip: { x: 0, y: 0, width: 1200, height, scale: 1 } }));
  }
}

/** @param {number} count */
function manyBallots(count) {
  const rows = Array.from({ length: count }, (_, at) => `${at + 1},${100 + Math.floor(at / 5000)},${at % 5 < 3 ? "Ash" : "Elm"}\n`);
  return file("many.csv", `ballot,station,choice\n${rows.join("")}`);
}

test("the page has at most 5 MB", { skip: page.file.endsWith("-quick.html") && "a quick build is not optimised" }, () => {
  assert.ok(statSync(page.file).size <= 5_000_000);
});

test("embedded bytes of any length survive their encoding, which cannot end an element", () => {
  for (const length of [...Array(27).keys(), 100_000]) {
    const bytes = Uint8Array.from({ length }, (_, at) => at * at % 257);
    assert.match(encode(bytes), /^\d+ [#-;=-~]*$/);
    assert.deepEqual(decode(encode(bytes)), bytes);
  }
});

test("the page's policy lets nothing out", async () => {
  let reached = 0;
  const server = createServer((_, response) => response.end(`${reached += 1}`));
  await new Promise(listening => server.listen(0, "127.0.0.1", listening));
  const online = await page.browser.page();
  await online.go(`file://${page.file}`);
  const outcome = await online.value(`fetch("http://127.0.0.1:${server.address().port}/", { mode: "no-cors" }).then(() => "sent", () => "refused")`);
  server.close();
  await online.ask("Page.close");
  assert.deepEqual([outcome, reached], ["refused", 0]);
  assert.ok(online.heard.messages.some(message => message.includes("Content Security Policy")));
});

test("a President in two rounds, with voters, candidates and a commission", async () => {
  await page.add(fixture("examples/president/ballots.csv", "ballots.csv"));
  assert.deepEqual(await votes(), ["Akhmetov 228", "Berikova 177", "Valiev 86"]);
  assert.equal(await page.has("#save-result"), false);
  await page.fill({ ...PRESIDENT, voters: "700" });
  const added = {
    "second-round": fixture("examples/president/second.csv", "second.csv"),
    candidates: file("names.csv", "name\nValiev\nAkhmetov\nBerikova\n"),
    commission: file("members.csv", "name,role\nFirst member,chairperson\nSecond member,secretary\nThird member,member\n"),
  };
  await page.ask("Page.setInterceptFileChooserDialog", { enabled: true });
  for (const [use, path] of Object.entries(added)) {
    await page.ask("Runtime.evaluate", { expression: `document.querySelector("#add-${use}").click()`, userGesture: true });
    await page.choose("#picker", path);
    await page.awaits(`.items option[value=${use}][selected]`);
  }
  await page.fill({ "second-date": "1999-01-24" });
  const { outcomes, record, written } = await sameAsTheCommand();
  assert.deepEqual(outcomes.map(({ kind }) => kind), ["runoff", "elected"]);
  assert.match(outcomes[1].elected[0], /berikova/i);
  assert.equal(record.commission.members.length, 3);
  assert.equal((await votes())[0], "Valiev 86");
  assert.equal(await page.has("#unused"), false);

  await eventually(() => inFrame("frame.documentElement.classList.contains('script') && frame.body.innerText.includes('Berikova')"), "the report with its scripts");
  await inFrame("frame.querySelector('#en .contents a[href$=stations]').click()");
  await eventually(() => inFrame("frame.querySelector('#en .explorer details') !== null"), "the stations that a link in the report leads to");
  run(`saylau protocol ${written} --lang en --out protocol.html`);
  const printed = `new DOMParser().parseFromString(${JSON.stringify(readFileSync(join(work, "protocol.html"), "utf8"))}, "text/html")`;
  await page.click("#show-protocol");
  await eventually(() => inFrame(`frame.body.isEqualNode(${printed}.body)`), "the protocol that the program prints");
});

for (const [kind, expected] of [["majilis", "seats"], ["senate", "elected"]]) {
  test(`the example of the ${kind}`, async () => {
    run(`saylau example ${kind}`);
    await page.click(`#example-${kind}`);
    await clickOn("#confirm-paper");
    assert.ok(await page.has(".fate [value=out]"));
    const { outcomes } = await sameAsTheCommand();
    assert.ok([expected, "runoff"].every(wanted => outcomes.some(outcome => outcome.kind === wanted)));
  });
}

test("a workbook of totals", async () => {
  await page.add(fixture("inputs/a-workbook/protocols.xlsx", "protocols.xlsx"));
  await page.fill(PRESIDENT);
  assert.match(await page.text(".question p"), /dated “2004-09-19”/);
  await page.fill({ date: "2004-09-19" });
  assert.ok(await page.has(".scroll option[value=option][selected]") && await page.has(".scroll tbody td"));
  assert.deepEqual(await votes(), ["a 540", "b 300", "c 160"]);
  await sameAsTheCommand();
});

test("a status column is settled by a click, and the answer can be taken back", async () => {
  await page.add(file("box.csv", BOX));
  await page.fill(PRESIDENT);
  assert.equal(await page.has("#save-result"), false);
  assert.equal(await page.text(".scroll tbody tr:nth-child(2)"), "3 2Beechcancelled");
  await answer("--skip status=cancelled");
  assert.deepEqual(await votes(), ["Ash 2", "Beech 1"]);
  assert.match((await sameAsTheCommand()).outcomes[0].elected[0], /ash/i);
  await page.click(".choices button");
  await page.awaits(".question");
  assert.equal(await page.has("#save-result"), false);
});

test("a question names its file and line below its text", async () => {
  await page.add(file("box 1.csv", BOX));
  await page.fill(PRESIDENT);
  for (const [language, place] of [["kk", /^box 1\.csv, 3-жол$/], ["ru", /^box 1\.csv, строка 3$/], ["en", /^box 1\.csv, line 3$/]]) {
    await page.click(`#language-${language}`);
    await page.awaits(`html[lang=${language}]`);
    for (const selector of [".question p", "#spoken"]) assert.match(await page.text(selector), /^(?!.*\.csv).*cancelled/);
    assert.match(await page.text(".question .place"), place);
  }
});

test("giving a column the role Status still asks about cancelled ballots", async () => {
  await page.add(file("box.csv", BOX.replace("status", "remark")));
  await page.fill(PRESIDENT);
  await page.set("#role-0-3", "status");
  await page.idle();
  assert.equal(await page.has("#save-result"), false);
  await answer("--skip remark=cancelled");
  assert.deepEqual(await votes(), ["Ash 2", "Beech 1"]);
});

test("the menu above a column counts again", async () => {
  const rows = Array.from({ length: 100 }, (_, at) => `${at + 1},${at % 5 < 3 ? "Ash" : "Elm"},${"ab"[at % 2]}\n`);
  await page.add(file("the box.csv", `ballot,choice,batch\n${rows.join("")}`));
  await page.fill(PRESIDENT);
  assert.match(await cards(), /the column “batch” is not used/);
  await page.set("#role-0-3", "station");
  const { command, written } = await sameAsTheCommand();
  assert.match(command, /^saylau certify 'the box.csv' .* 1999-01-10 --column station=batch --out/);
  assert.match(readFileSync(join(written, "results.csv"), "utf8"), /,b,/);
});

for (const [filter, row] of [["skip", 2], ["only", 1]]) {
  test(`a column that selects rows by --${filter} is not called unused`, async () => {
    const rows = Array.from({ length: 100 }, (_, at) => `${at + 1},${at % 5 < 3 ? "Ash" : "Elm"},${"ab"[at % 2]},${"xyz"[at % 3]}\n`);
    await page.add(file("box.csv", `ballot,choice,batch,tray\n${rows.join("")}`));
    await page.fill(PRESIDENT);
    await page.click(cell(0, row, 3));
    await clickOn(`#rows-${filter}`);
    assert.deepEqual(await votes(), ["Ash 30", "Elm 20"]);
    assert.deepEqual(await page.value("[...document.querySelectorAll('.role span')].slice(2).map(label => label.textContent)"), ["Selects rows", "Not used"]);
    assert.deepEqual((await cards()).match(/“\w+” is not used|Not used: .*?\./g), ["“tray” is not used", "Not used: “tray”."]);
  });
}

const NAMES = { Ахметов: [400, 410], Берикова: [300, 0], "Б. С.": [0, 280], Никто: [11, 9], Прочерк: [4, 2], "Петренко": [150, 120] };
for (const [shape, text] of Object.entries({
  rows: ["Участок;Кандидат;Голоса", ...[0, 1].flatMap(at => Object.entries(NAMES).filter(([, figures]) => figures[at] > 0).map(([name, figures]) => `${at + 1};${name};${figures[at]}`))],
  columns: [`Участок;${Object.keys(NAMES).join(";")}`, ...[0, 1].map(at => `${at + 1};${Object.values(NAMES).map(figures => figures[at]).join(";")}`)],
  ballots: ["Участок;Выбор", ...[0, 1].flatMap(at => Object.entries(NAMES).flatMap(([name, figures]) => Array(figures[at]).fill(`${at + 1};${name}`)))],
})) {
  test(`the ballot paper of ${shape} is set right by its menus, confirmed, and held to control figures`, async () => {
    await page.add(file("votes.csv", `${text.join("\n")}\n`));
    await page.fill(PRESIDENT);
    if (shape === "rows") await answer("--missing zero");
    await answer("--same Никто=Никто");
    assert.match(await page.text("#basis"), /Names were not checked.*Totals were not checked/);
    await sayOf("Петренко", "spoilt");
    await sayOf("Петренко", "out");
    await sayOf("Б. С.", "=Берикова");
    await sayOf("Никто", "against-all");
    await sayOf("Прочерк", "spoilt");
    assert.deepEqual((await votes()).toSorted(), ["Against all 20", "Ахметов 810", "Берикова 580"]);
    assert.equal(await page.text(".paper tfoot .votes"), "6");
    for (const [figure, number] of Object.entries({ ballots: "1 417", invalid: "6", stations: "2" })) await page.set(`#expect-${figure}`, number);
    await clickOn("#confirm-paper");
    assert.deepEqual([await page.has("[data-code=control-figure-differs]"), await page.has("#save-result")], [true, false]);
    await page.set("#expect-ballots", "1416");
    await clickOn("#expect-apply");
    const { outcomes, record } = await sameAsTheCommand();
    assert.equal(await page.text("#basis"), "The columns were stated. Names were checked against the ballot paper. Totals were checked against control figures.");
    assert.match(outcomes[0].elected[0], /ахметов/i);
    assert.equal(record.election.contests[0].constituencies[0].options.filter(({ role }) => role === "against-all").length, 1);
    await sayOf("Б. С.", "candidate");
    assert.ok((await votes()).includes("Б. С. 280") && await page.has("#confirm-paper"));
  });
}

test("a finding leads to its cell, which is corrected with a reason while the file stays as it is", async () => {
  await page.add(file("протокол.csv", MISTYPED));
  await page.fill(PRESIDENT);
  await page.click("[data-code=boxes-not-accounted] .lead");
  assert.deepEqual([await page.text("tr.doubted .chosen"), await page.value("document.activeElement.value")], ["40", "40"]);
  await page.set(".meant", "400");
  await clickOn("#correction-apply");
  assert.equal(await page.has("#corrections"), false);
  await correct(".meant", 400);
  const { record, outcomes, election } = await sameAsTheCommand();
  assert.deepEqual([await page.text("td del"), await page.text("td ins")], ["40", "400"]);
  const [{ correction }] = record.corrections.made;
  assert.deepEqual([correction.station, correction.old, correction.new, correction.reason], ["2", 40, 400, 'Mistyped, see "protocol 2"']);
  assert.deepEqual([outcomes[0].elected, record.acceptances ?? []], [["Ахметов"], []]);
  assert.equal(readFileSync(join(election.folder, "протокол.csv"), "utf8"), MISTYPED);
  await clickOn("#corrections button");
  assert.equal(await page.has("#save-result"), false);
});

test("“Yes, the runoff” takes the file that is there, and a cell is corrected in its own round", async () => {
  file("both/a.csv", "station,candidate,votes\n1,Ash,400\n1,Elm,310\n1,Fir,120\n2,Ash,200\n2,Elm,190\n2,Fir,85\n");
  file("both/b.csv", "station,candidate,votes\n1,Ash,400\n1,Elm,310\n2,Ash,215\n2,Elm,260\n");
  await page.add(join(work, "both"));
  await page.fill(PRESIDENT);
  await page.set(".question select", "both/b.csv");
  await page.set(".question input[type=date]", "1999-01-24");
  await answer("--second-round");
  await page.click(cell(1, 2, 3));
  await correct(".meant", 410);
  const { outcomes, election } = await sameAsTheCommand();
  assert.deepEqual(await votes(), ["Ash 600", "Elm 500", "Fir 205", "Ash 615", "Elm 670"]);
  assert.deepEqual(outcomes[1].elected, ["Elm"]);

  await page.begin();
  cpSync(election.folder, join(work, "stored"), { recursive: true });
  await page.add(join(work, "stored"));
  await page.set("#station-name", "2");
  await page.click("#station-open");
  await page.click("#cell .answers button:last-child");
  await correct("[data-figure=Ash]", 315);
  assert.deepEqual((await sameAsTheCommand()).outcomes[1].elected, ["Ash"]);
});

test("what was said of the first round does not touch other columns of a runoff that is added later", async () => {
  await page.add(file("first.csv", "station;Early, by post;Ash;Elm;Fir\n1;15;400;310;120\n2;12;20;190;85\n"));
  await page.fill(PRESIDENT);
  await page.set("#role-0-2", "none");
  await page.idle();
  await page.click(cell(0, 2, 3));
  await correct(".meant", 200);
  await clickOn("#confirm-paper");
  await page.ask("Page.setInterceptFileChooserDialog", { enabled: true });
  await page.ask("Runtime.evaluate", { expression: "document.querySelector('#add-second-round').click()", userGesture: true });
  await page.choose("#picker", file("second.csv", "station;Ash;Elm\n1;420;380\n2;215;260\n"));
  await page.fill({ "second-date": "1999-01-24" });
  await sameAsTheCommand();
  assert.deepEqual(await votes(), ["Ash 600", "Elm 500", "Fir 205", "Ash 635", "Elm 640"]);
});

test("the answers outlast a dropped runoff, but not more votes of the same round", async () => {
  await page.add(file("first.csv", "candidate,votes\nAsh,40\nElm,30\nFir,30\nBlots,3\n"));
  await page.fill({ kind: "president", date: "2005-12-04" });
  await sayOf("Blots", "spoilt");
  await answer("--lot");
  await clickOn("#confirm-paper");
  const answers = await page.text("#choices");
  const rival = /--lot \S*(Elm|Fir)/i.exec(await page.text("#command"))[1];
  const second = file("second.csv", `candidate,votes\nAsh,45\n${rival},55\n`);
  for (const reply of ["#leave-out", "#is-runoff"]) {
    await page.add(second);
    assert.deepEqual([await page.has("#ask-runoff"), await page.has("#files .notice"), await page.has("#save-result")], [true, false, false]);
    await clickOn(reply);
    assert.equal(await page.text("#choices"), answers);
  }
  await page.fill({ "second-date": "2005-12-18" });
  assert.deepEqual((await sameAsTheCommand()).outcomes[1].elected, [rival]);
  await page.add(file("late.csv", "candidate,votes\nAsh,4\nElm,3\n"));
  await clickOn("#is-same-round");
  assert.deepEqual([await page.has("#choices"), await page.has("#files .notice")], [false, true]);
});

test("a file of ballots is made the runoff by its menu", async () => {
  await page.add(fixture("examples/president/second.csv", "second.csv"), fixture("examples/president/ballots.csv", "ballots.csv"));
  await page.fill(PRESIDENT);
  assert.equal(await page.has("#save-result"), false);
  await page.set("#use-0", "second-round");
  await page.fill({ "second-date": "1999-01-24" });
  assert.match((await sameAsTheCommand()).outcomes[1].elected[0], /berikova/i);
});

test("the table marks guesses, totals and rows left out, and grows with the screen", async () => {
  const names = ["Abdrakhmanov", "Baimukhanova", "Dzhaksybekov", "Yermekbayeva", "Zhumagaliyev", "Iskanderova", "Kaliakparov", "Mukhamedzhanova", "Nurmagambetov"];
  const row = (/** @type {number} */ step) => names.map((_, at) => 31 + (at + 2) ** 3 * step % 97);
  const rows = [["station", ...names], [1, ...row(3)], [2, ...row(7)], [3, ...row(11)], ["Total", ...row(3).map((one, at) => one + row(7)[at])]];
  await page.add(file("wide.csv", `${rows.join("\n")}\n`));
  await page.fill(PRESIDENT);
  await page.click(cell(0, 3, 1));
  await clickOn("#rows-skip");
  assert.deepEqual(await page.value("[...document.querySelectorAll('.scroll tbody th')].map(one => one.textContent.trim())"), ["2", "3", "4 left out", "5 total"]);
  assert.deepEqual([await page.has(".guessed #role-0-1"), await page.has(".guessed #role-0-2")], [false, true]);
  assert.deepEqual(await page.value("[...document.querySelector('#role-0-2').options].slice(0, 2).map(one => one.value)"), ["station", "option"]);
  await clickOn("#confirm-paper");
  assert.equal(await page.has(".guessed"), false);
  await page.size(1900, 900);
  assert.ok(await page.value("(box => box.offsetWidth > document.body.offsetWidth && box.scrollWidth <= box.offsetWidth)(document.querySelector('.scroll'))"));
  await page.size(1200, 900);
  await sameAsTheCommand();
});

for (const [language, kind, areas, figures, expected] of [
  ["kk", "president", [{ candidates: "Әбенов\nKim & <Co>", stations: "007-008" }], [900, 720, 10, 400, 300, 10, 800, 562, 7, 350, 200, 5], ["Әбенов"]],
  ["ru", "majilis-constituency", [{ name: "1", candidates: "Ash\nElm", stations: "007" }, { name: "2", candidates: "Oak\nFir", stations: "12" }],
    [900, 720, 10, 400, 300, 10, 800, 562, 7, 200, 350, 5], ["Ash", "Fir"]],
  ["en", "senate", [{ name: "Akmola", candidates: "Ash\nElm" }, { name: "Aktobe", candidates: "Oak\nFir" }], [90, 73, 1, 40, 30, 2, 80, 59, 3, 20, 35, 1], ["Ash", "Fir"]],
  ["kk", "referendum", [{ stations: "007, 9" }], [900, 710, 10, 400, 300, 800, 557, 7, 350, 200], ["adopted"]],
]) {
  test(`the empty table of a ${kind} in ${language} is filled in and counted without a guess`, async () => {
    await page.begin(language);
    await page.click("#blank summary");
    await page.click("#blank-against");
    await page.set("#blank-kind", kind);
    for (const [at, area] of areas.entries()) {
      if (at > 0) await page.click("#blank-more");
      for (const [key, text] of Object.entries(area)) {
        await page.value(`document.querySelector("#blank-${key}-${at}").focus()`);
        await page.ask("Input.insertText", { text });
      }
    }
    await page.add(await filledTable(figures));
    await page.fill({ date: "1999-10-10" });
    if (kind !== "referendum") await clickOn("#confirm-paper");
    const { outcomes, written } = await sameAsTheCommand();
    assert.equal(await page.has(".guessed"), false);
    assert.deepEqual(outcomes.flatMap(outcome => outcome.elected ?? outcome.kind), expected);
    assert.match(readFileSync(join(written, "results.csv"), "utf8"), kind === "senate" ? /Aktobe/ : /,007,/);
  });
}

test("electors that the law asks for are taken from a column, and a row that stands twice is left out", async () => {
  await page.add(file("senate.csv", "region,A1,candidate,votes\nAkmola,150,Ash,61\nAkmola,150,Elm,27\nAktobe,210,Oak,83\nAktobe,210,Fir,44\n"));
  await page.fill({ kind: "senate", date: "1999-09-17" });
  assert.match(await page.text(".question p"), /What are the figures under “A1”/);
  await page.set("#role-0-2", "on_list");
  assert.deepEqual((await sameAsTheCommand()).outcomes.flatMap(({ elected }) => elected), ["Ash", "Oak"]);
  await page.begin();
  await page.add(file("twice.csv", "station,Ash,Elm\n1,50,30\n2,41,75\n2,75,41\n3,20,22\n"));
  await page.fill(PRESIDENT);
  await page.click(cell(0, 2, 2));
  await clickOn("#row-skip");
  await sameAsTheCommand();
  assert.deepEqual(await votes(), ["Ash 145", "Elm 93"]);
});

test("a file with both rounds gets a field for the day of the runoff", async () => {
  await page.add(file("rounds.csv", "round,station,candidate,votes\n1,1,Ash,45\n1,1,Elm,40\n1,1,Fir,15\n2,1,Ash,44\n2,1,Elm,56\n"));
  await page.fill(PRESIDENT);
  await page.set(".question input[type=date]", "1999-01-24");
  await answer("--second-date");
  assert.deepEqual((await sameAsTheCommand()).outcomes.at(-1).elected, ["Elm"]);
});

test("required fields are marked, and a result is offered without scrolling", async () => {
  await page.add(file("protocols.csv", MISTYPED));
  assert.deepEqual(await page.value("[...document.querySelectorAll('.fields [required]')].map(one => one.labels[0].firstChild.textContent)"),
    ["Election (required)", "Day of voting (required)"]);
  await page.fill(PRESIDENT);
  assert.equal(await page.has("#ready-save"), false);
  await page.click("[data-code=boxes-not-accounted] .lead");
  await correct(".meant", 400);
  await page.awaits("#ready-save");
  await page.value("scrollTo(0, 0)");
  const isInSight = "(box => box.height > 0 && box.bottom <= innerHeight)(document.querySelector('#ready-save').getBoundingClientRect())";
  await eventually(() => page.value(isInSight), "the bar");
  const findings = readFileSync(join((await download("#ready-save")).folder, "findings.csv"), "utf8");
  assert.doesNotMatch(findings, /total-not-of-rows|total-differs/);
  await page.click("#ready-show");
  await eventually(async () => !await page.value(isInSight), "the bar to go");
});

test("a column of votes that an option does not name is still counted", async () => {
  await page.add(file("protocols.csv", "station,Ash,Elm,Против всех\n1,50,40,30\n2,45,44,20\n"));
  await page.fill({ ...PRESIDENT, date: "2005-12-04" });
  await page.click("#more summary");
  await page.set("#option-name", "");
  await page.set("#option-value", "--column option=2-3");
  await clickOn("#option-apply");
  assert.deepEqual(await votes(), ["Ash 95", "Elm 84", "Против всех 50"]);
});

test("districts certify their parts, and their signed results add up", async () => {
  const parts = { North: ["aigul", "1,900,5,400,200\n2,800,3,300,250"], South: ["bolat", "3,900,4,50,600\n4,700,6,20,250"] };
  const published = readFileSync(join(ROOT, "fixtures/oddities/a-commission-of-seven/election.toml"), "utf8");
  const lower = ["part,name,role,key"];
  for (const [part, [key, rows]] of Object.entries(parts)) {
    fixture(`oddities/a-commission-of-seven/keys/${key}`, key);
    const member = `${key},chairperson,${new RegExp(`"${key}"[^]*?key = "(.*?)"`).exec(published)[1]}`;
    lower.push(`${part},${member}`);
    await page.begin();
    await page.add(file("votes.csv", `station,registered,invalid,Ash,Elm\n${rows}\n`), file("members.csv", `name,role,key\n${member}\n`));
    await page.set("#use-1", "commission");
    await page.fill({ ...PRESIDENT, part });
    const { result, written } = await sameAsTheCommand();
    cpSync(result.folder, join(work, part), { recursive: true });
    cpSync(written.replace(/result$/, "election"), join(work, `${part}-election`), { recursive: true });
    assert.match(await page.text("#headline"), /only a part/);
  }
  run("saylau sign North --key aigul");
  await page.begin();
  await page.add(join(work, "North"), file("lower.csv", `${lower.join("\n")}\n`));
  assert.match(await page.text("#reading .bad"), /No result of South is counted/);
  await page.begin();
  await page.add(join(work, "North"));
  assert.ok(await page.has("#verdict.consistent"));
  await page.add(join(work, "South"));
  assert.ok(await page.has("[data-options^='--lower-commissions']"));
  assert.doesNotMatch(await cards(), FOR_THE_TERMINAL);
  await page.add(file("lower.csv", `${lower.join("\n")}\n`));
  assert.match(await page.text("#reading .bad"), /South/i);
  assert.equal(await page.has("#save-result"), false);
  run("saylau sign South --key bolat");
  await page.add(join(work, "South"));
  const { outcomes, result, election } = await sameAsTheCommand();
  assert.deepEqual([await votes(), outcomes[0].elected], [["Ash 770", "Elm 1,300"], ["Elm"]]);
  await page.begin();
  await page.add(result.archive, election.archive);
  assert.ok(await page.has("#verdict.verified"));

  file("recount.csv", "date,author,reason,station,figure,old,new\n1999-01-12,Chair,Recount,4,Ash,20,25\n");
  run("saylau certify South-election --corrections recount.csv --key bolat --out again");
  cpSync(election.folder, join(work, "nation"), { recursive: true });
  await page.begin();
  await page.add(join(work, "nation"), join(work, "again"));
  await page.set("#use-1", "votes");
  await sameAsTheCommand();
  assert.deepEqual(await votes(), ["Ash 775", "Elm 1,300"]);
});

test("advice names the page's controls in every language", async () => {
  await page.add(file("votes.csv", "candidate,votes\nAsh,210\nElm,130\n"));
  await page.fill({ kind: "custom", rule: "party-list", date: "2024-06-09" });
  for (const language of ["kk", "ru", "en"]) {
    await page.click(`#language-${language}`);
    await page.awaits(`html[lang=${language}]`);
    assert.ok((await page.text(".message")).includes((await page.text("label:has(#field-seats) span")).replace(/ \(.*/, "")));
    assert.doesNotMatch(await cards(), FOR_THE_TERMINAL);
  }
});

test("a file that is dropped during start-up finds the menus filled", async () => {
  const source = "WebAssembly.compile = (compile => async bytes => { await new Promise(go => { window.start = go; }); return compile(bytes); })(WebAssembly.compile)";
  const { identifier } = await page.ask("Page.addScriptToEvaluateOnNewDocument", { source });
  await page.go(`file://${page.file}#en`);
  await page.ask("Page.removeScriptToEvaluateOnNewDocument", { identifier });
  await eventually(() => page.value("'start' in window"), "the start-up");
  await page.drop(file("votes.csv", "candidate,votes\nAsh,210\nElm,130\n"));
  await page.awaits(".items li");
  await page.value("start()");
  await page.idle();
  assert.ok(await page.has("#field-kind [value=president]") && await page.has("#role-0-1 [value=region]"));
});

test("leaving asks first, until the election folder is downloaded", async () => {
  await page.add(file("votes.csv", "candidate,votes\nAsh,210\nElm,130\n"));
  await page.fill(PRESIDENT);
  assert.ok(await page.has("#unsaved[hidden]"));
  await download("#save-result");
  assert.match(await page.text("#unsaved:not([hidden])"), /folder is not saved/);
  await pictures("unsaved");
  Object.assign(page.dialogs, { opened: [], accept: false });
  await page.click("#start-over");
  await page.ask("Runtime.evaluate", { expression: "location.reload()", userGesture: true });
  await eventually(() => page.dialogs.opened.length === 2, "both questions");
  page.dialogs.accept = true;
  const election = await download("#ready-save");
  assert.match(election.archive, /-election\.zip$/);
  assert.ok(await page.has("#unsaved[hidden]"));
  await page.begin();
  await page.add(election.archive);
  await page.click("#start-over");
  assert.deepEqual(page.dialogs.opened, ["confirm", "beforeunload"]);
});

for (const [shape, text, row, column] of [
  ["columns", "station,ballots,invalid,Ash,Elm\n1,710,10,400,300\n2,295,5,4O,250\nTotal,1005,15,440,550\n", 2, 4],
  ["rows", "station,candidate,votes\n1,Ash,400\n1,Elm,300\n2,Ash,4O\n2,Elm,250\n", 3, 3],
  ["one station", "candidate,votes\nAsh,4O\nElm,550\n", 1, 2],
]) {
  test(`a cell that is not a number is corrected with a reason, in a table of ${shape}`, async () => {
    await page.add(file("votes.csv", text));
    await page.fill(PRESIDENT);
    assert.equal(await page.has("#save-result"), false);
    if (shape === "columns") await pictures("unreadable", () => page.click(cell(0, row, column)));
    await page.click(cell(0, row, column));
    assert.equal(await page.value("document.querySelector('#correction-figure').value"), "Ash");
    await correct(".meant", 40);
    const { record, outcomes, election, written } = await sameAsTheCommand();
    assert.deepEqual([await votes(), outcomes[0].elected], [[shape === "one station" ? "Ash 40" : "Ash 440", "Elm 550"], ["Elm"]]);
    assert.deepEqual([await page.text("td del"), await page.text("td ins")], ["4O", "40"]);
    const [{ correction }] = record.corrections.made;
    assert.deepEqual([correction.unreadable, correction.new, correction.reason], ["4O", 40, 'Mistyped, see "protocol 2"']);
    assert.match(readFileSync(join(written, "report.html"), "utf8"), />4O</);
    assert.equal(readFileSync(join(election.folder, "votes.csv"), "utf8"), text);
    await clickOn("#corrections button");
    assert.equal(await page.has("#save-result"), false);
  });
}

test("there is no result until every cell that is not a number is corrected", async () => {
  await page.add(file("votes.csv", "station,invalid,Ash,Elm\n1,10,400,300\n2,S,4O,4O\n3,7,35,20\n"));
  await page.fill(PRESIDENT);
  for (const [column, figure] of [[4, 46], [2, 5], [3, 40]]) {
    assert.equal(await page.has("#save-result"), false);
    await page.click(cell(0, 2, column));
    await correct(".meant", figure);
  }
  await sameAsTheCommand();
  assert.deepEqual([await votes(), await page.text(".paper tfoot .votes")], [["Ash 475", "Elm 366"], "22"]);
});

test("undoing one correction of a station leaves the others", async () => {
  await page.add(file("votes.csv", "station,Ash,Elm\n1,400,300\n2,40,25\n"));
  await page.fill(PRESIDENT);
  await page.click(cell(0, 2, 2));
  await page.set("[data-figure=Elm]", "250");
  await correct(".meant", 41);
  await page.click(cell(0, 2, 2));
  await correct(".meant", 42);
  assert.deepEqual(await votes(), ["Ash 442", "Elm 550"]);
  await clickOn("#corrections button");
  const { record } = await sameAsTheCommand();
  assert.deepEqual(record.corrections.made.map(({ correction }) => [correction.old, correction.new]), [[25, 250], [40, 42]]);
  await clickOn("#corrections button");
  assert.deepEqual(await votes(), ["Ash 442", "Elm 325"]);
});

test("undoing the first correction of a cell that is not a number keeps the second", async () => {
  await page.add(file("votes.csv", "station,Ash,Elm\n1,400,300\n2,4O,25\n"));
  await page.fill(PRESIDENT);
  for (const figure of [41, 42]) {
    await page.click(cell(0, 2, 2));
    await correct(".meant", figure);
  }
  await clickOn("#corrections button");
  assert.match(await page.text("#corrections"), /^Station 2 · Ash: 4O → 42[^→]*$/);
  await sameAsTheCommand();
  assert.deepEqual(await votes(), ["Ash 442", "Elm 325"]);
});

test("a correction that does not match a replaced file can be dropped", async () => {
  await page.add(file("votes.csv", "station,Ash,Elm\n1,400,300\n2,40,25\n"));
  await page.fill(PRESIDENT);
  await page.click(cell(0, 2, 2));
  await page.set("[data-figure=Elm]", "250");
  await correct(".meant", 41);
  await page.add(file("new/votes.csv", "station,Ash,Elm\n1,400,300\n2,40,251\n"));
  assert.match(await page.text("#misfit p"), /Station 2 · Elm: 25 → 250/);
  assert.doesNotMatch(await cards(), /corrections\.csv/);
  await pictures("misfit");
  await clickOn("#drop-correction");
  assert.deepEqual(await votes(), ["Ash 441", "Elm 551"]);
  assert.ok(await page.has("#save-result"));
});

// By the largest remainders, North's 9 seats go 6 : 3 and South's 2 go 0 : 2. All 11 at once would go 3 : 8.
const DISTRICTS = "District,Seats,Party,Votes\nNorth,9,Ash,600\nNorth,9,Elm,310\nSouth,2,Ash,110\nSouth,2,Elm,1500\n";
for (const [when, fields, isAsked] of [
  ["at once", { kind: "custom", rule: "party-list" }, false],
  ["after one number was entered", { kind: "custom", rule: "plurality", seats: "11" }, false],
  ["for a maslikhat", { kind: "maslikhat" }, true],
]) {
  test(`a column of seats gives each district its own, ${when}`, async () => {
    await page.add(file("lists.csv", DISTRICTS));
    await page.fill({ ...fields, date: "2023-03-19" });
    if (fields.seats) await page.fill({ rule: "party-list" });
    if (isAsked) {
      assert.match(await page.text("#ask-seats p"), /“Seats”.*“District”/);
      assert.deepEqual([await page.has("#save-result"), await page.has(".message")], [false, false]);
      await pictures("seats");
      await clickOn("#own-seats");
    }
    const { outcomes } = await sameAsTheCommand();
    assert.deepEqual(outcomes.map(({ seats }) => seats.map(list => `${list.option} ${list.seats}`).toSorted()), [["Ash 6", "Elm 3"], ["Ash 0", "Elm 2"]]);
    assert.equal(await page.has("#field-seats"), false);
    await eventually(() => inFrame("frame.documentElement.dataset.language && frame.body.textContent.includes('largest remainders')"), "the report");
    assert.deepEqual(await inFrame("[...frame.querySelectorAll('li, td, p')].map(one => one.textContent).filter(text => /--[a-z]/.test(text))"), []);
  });
}

test("a file beside or inside an election folder is asked about before it is counted", async () => {
  file("first.csv", "station,Ash,Elm,Fir\n1,400,310,120\n");
  run("saylau certify first.csv --kind president --date 1999-01-10 --out first");
  const [folder, runoff] = [join(work, "first-election"), "station,Ash,Elm\n1,350,470\n"];
  cpSync(folder, join(work, "with-runoff"), { recursive: true });
  file("with-runoff/second.csv", runoff);
  for (const dropped of [[folder, file("second.csv", runoff)], [join(work, "with-runoff")]]) {
    await page.begin();
    await page.add(...dropped);
    assert.match(await page.text("#ask-runoff p"), /second\.csv.*Is this the runoff\?/);
    assert.equal(await page.has("#save-result"), false);
    await pictures("runoff");
    await clickOn("#is-runoff");
    await page.fill({ "second-date": "1999-01-24" });
    assert.deepEqual(await votes(), ["Ash 400", "Elm 310", "Fir 120", "Ash 350", "Elm 470"]);
    const [result, election] = [await download("#save-result"), await download("#save-election")];
    run(`saylau verify ${result.folder} --inputs ${election.folder}`);
  }

  file("first-election/late.csv", "station,Ash,Elm,Fir\n2,90,20,10\n");
  await page.begin();
  await page.add(folder);
  await clickOn("#is-same-round");
  assert.deepEqual(await votes(), ["Ash 490", "Elm 330", "Fir 130"]);
  const [result, election] = [await download("#save-result"), await download("#save-election")];
  run(`saylau verify ${result.folder} --inputs ${election.folder}`);
});

test("a new protocol for a station of a stored election is recorded as a correction", async () => {
  file("first.csv", "station,Ash,Elm\n1,400,310\n2,50,20\n");
  run("saylau certify first.csv --kind president --date 1999-01-10 --out first");
  await page.add(join(work, "first-election"), file("again.csv", "station,Ash,Elm\n2,55,20\n"));
  await clickOn("#is-same-round");
  for (const [at, value] of ["Recount", "The commission", "1999-01-12"].entries()) await page.set(`form:has([data-options^="--replace"]) label:nth-of-type(${at + 1}) input`, value);
  await answer("--replace");
  assert.deepEqual(await votes(), ["Ash 455", "Elm 330"]);
});

test("a click on Download right after typing a title downloads the result with that title", async () => {
  await page.add(file("votes.csv", "candidate,votes\nAsh,210\nElm,130\n"));
  await page.fill(PRESIDENT);
  await page.type("#field-title", "Trial run");
  const archive = await saved("#save-result", ".zip", page.press);
  assert.equal(JSON.parse(execFileSync("unzip", ["-p", archive, "*/record.json"], { encoding: "utf8" })).election.title.en, "Trial run");
});

test("a dropped file replaces an example, with its kind and its day", async () => {
  await page.click("#example-president");
  await page.awaits("#save-result");
  await page.add(file("votes.csv", "candidate,votes\nAsh,210\nElm,130\n"));
  assert.deepEqual(await page.value("[...document.querySelectorAll('#files .items b')].map(name => name.textContent)"), ["votes.csv"]);
  assert.deepEqual(await votes(), ["Ash 210", "Elm 130"]);
  assert.deepEqual(await page.value("['kind', 'date'].map(name => document.querySelector(`#field-${name}`).value)"), ["", ""]);
  assert.match(await page.text("#files > div > .notice"), /example was removed/);
});

test("the required fields of a rule of one's own are marked", async () => {
  await page.add(file("votes.csv", "candidate,votes\nAsh,210\nElm,130\n"));
  for (const [rule, fields] of Object.entries({ majority: [], plurality: ["Seats"], "party-list": ["Seats"], stv: ["Seats", "Method"] })) {
    await page.fill({ kind: "custom", rule });
    assert.deepEqual(await page.value("[...document.querySelectorAll('.fields [required]')].map(one => one.labels[0].firstChild.textContent)"),
      ["Election", "Day of voting", "Rule", ...fields].map(label => `${label} (required)`));
  }
  await pictures("required");
});

for (const language of ["kk", "ru", "en"]) {
  test(`no message of the program shows an option on the page in ${language}`, async () => {
    const folder = join(ROOT, "crates/i18n", language);
    const messages = readdirSync(folder, { recursive: true }).filter(name => name.endsWith(".ftl")).flatMap(name => readFileSync(join(folder, name), "utf8").split(/^[\w-]+ =|^#.*/m))
      .filter(message => /--[a-z]/.test(message)).map(message => message.replace(/\{[^{}]*\}/g, "7").trim());
    assert.ok(messages.length > 100);
    await page.begin(language);
    // The worker's reply is replaced by a finding for each message, as its text and as its advice.
    await page.value(`Worker.prototype.postMessage = function () {
      const worded = text => ({ ${language}: text, en: text });
      const first = ${JSON.stringify(messages)}.map(text => ({ code: "any", text: worded(text), help: worded(text), blocking: true }));
      const error = { text: worded(""), further: worded(""), questions: [], undecided: true, warnings: { count: first.length, first } };
      this.onmessage({ data: { reply: { error, made: [], opened: [] } } });
    }`);
    await page.add(file("votes.csv", "candidate,votes\nAsh,210\nElm,130\n"));
    const shown = await page.value("[...document.querySelectorAll('[data-code=any]')].map(card => card.innerText)");
    assert.equal(shown.length, messages.length);
    assert.deepEqual(shown.filter(text => !text.trim() || /--[a-z]/.test(text)), []);
    await page.begin();
  });
}

test("a tie waits for the lot, which does not hold for other files", async () => {
  const tie = file("tie.csv", "candidate,votes\nAsh,40\nElm,30\nFir,30\n");
  await page.add(tie);
  await page.fill({ kind: "president", date: "2005-12-04" });
  await page.value("{ const drawn = document.querySelectorAll('.question .answer')[1]; drawn.click(); drawn.click(); }");
  const { outcomes, command } = await sameAsTheCommand();
  assert.match(outcomes[0].between.join(), /^ash,fir$/i);
  assert.equal(command.match(/--lot/g).length, 1);
  await page.add(tie);
  assert.ok(await page.has(".question") && await page.has(".notice"));
});

test("other lists, seats by district, a national threshold and a coalition's own", async () => {
  // Of 2,000 votes, Bloc has 7 % and needs 8 %. Fir has 9 % in North, but 4.5 % in the nation.
  const districts = { "North,12": { Ash: 450, Elm: 260, Bloc: 100, Fir: 90, "Other parties": 100 }, "South,3": { Ash: 290, Elm: 650, Bloc: 40, "Other parties": 20 } };
  const rows = Object.entries(districts).flatMap(([district, lists]) => Object.entries(lists).map(list => `${district},${list}\n`));
  await page.add(file("lists.csv", `constituency,seats,party,votes\n${rows.join("")}`));
  await page.fill({ kind: "custom", rule: "party-list", method: "d-hondt", threshold: "5", "threshold-in": "nation", date: "2024-06-09" });
  await answer("--others");
  await page.set("#option-name", "list-threshold");
  await page.set("#option-left", "Bloc");
  await page.set("#option-value", "8");
  await clickOn("#option-apply");
  const { outcomes } = await sameAsTheCommand();
  const won = outcomes.map(({ seats }) => seats.filter(list => list.seats > 0).map(list => `${list.option} ${list.seats}`).toSorted());
  assert.deepEqual(won, [["Ash 8", "Elm 4"], ["Ash 1", "Elm 2"]]);
});

test("the menu of a name gives its votes to other lists, which win no seat", async () => {
  await page.add(file("lists.csv", "station,party,votes\n1,Ash,300\n1,Elm,100\n1,Minor,200\n2,Ash,200\n2,Elm,110\n2,Small,90\n"));
  await page.fill({ kind: "custom", rule: "party-list", seats: "10", date: "2024-06-09" });
  await answer("--missing zero");
  await sayOf("Small", "=Minor");
  await sayOf("Minor", "others");
  assert.deepEqual(await page.value("[...document.querySelectorAll('[data-name=Minor]')].map(menu => menu.selectedOptions[0].text)"), ["Other lists or candidates"]);
  await clickOn("#confirm-paper");
  const won = async () => (await sameAsTheCommand()).outcomes[0].seats.filter(({ seats }) => seats > 0).map(({ option, seats }) => `${option} ${seats}`).toSorted();
  assert.deepEqual(await won(), ["Ash 7", "Elm 3"]);
  assert.match(await page.text("#command"), /--same Small=Minor --others Minor/);
  await sayOf("Minor", "candidate");
  assert.deepEqual(await won(), ["Ash 5", "Elm 2", "Minor 3"]);
});

test("a rule of one's own, a spelling set right, a provisional count, and two names drawn at once", async () => {
  await page.add(file("board.csv", "station,candidate,votes\n1,Ash,27\n1,Oak,3\n1,Elm,20\n1,Fir,22\n2,Ash,20\n2,Elm,27\n2,Pine,5\n2,Fir,25\n"));
  await page.fill({ kind: "custom", rule: "plurality", seats: "2", date: "2024-06-09" });
  await page.set("#option-name", "same");
  await page.set("#option-left", "Pine");
  await page.set("#option-value", "Oak");
  await page.click("#option-apply");
  await page.click("#provisional");
  assert.equal((await sameAsTheCommand()).record.provisional, true);
  assert.ok((await votes()).includes("Oak 8"));
  await page.click(".choices li:last-child button");
  await page.idle();
  for (const name of [3, 1]) await page.click(`.tick:nth-child(${name}) input`);
  await page.click(".question .main");
  const { record, outcomes } = await sameAsTheCommand();
  assert.equal(record.provisional, false);
  assert.match(outcomes[0].elected.toSorted().join(), /^ash,fir$/i);
});

test("a runoff that is dropped again replaces the runoff, and leaves the first round alone", async () => {
  await page.add(file("first.csv", "candidate,votes\nAsh,400\nElm,310\nFir,120\n"), file("second.csv", "candidate,votes\nAsh,350\nElm,470\n"));
  await page.set("#use-1", "second-round");
  await page.fill({ ...PRESIDENT, "second-date": "1999-01-24" });
  await page.add(file("second.csv", "candidate,votes\nAsh,470\nElm,350\n"));
  assert.deepEqual((await votes()).slice(0, 3), ["Ash 400", "Elm 310", "Fir 120"]);
  const { outcomes } = await sameAsTheCommand();
  assert.match(outcomes[1].elected[0], /ash/i);
});

test("of two tables of voters neither is taken", async () => {
  await page.add(file("votes.csv", "candidate,votes\nAsh,210\nElm,130\n"), file("a.csv", "voters\n400\n"), file("b.csv", "voters\n900\n"));
  await page.fill(PRESIDENT);
  for (const row of [1, 2]) await page.set(`#use-${row}`, "voters");
  await page.idle();
  assert.deepEqual([await page.has("#reading .bad"), await page.has("#save-result")], [true, false]);
});

test("a finding is accepted with a reason, beside a commission as the page shows it", async () => {
  await page.add(file("off.csv", "station,in_boxes,invalid,Ash,Elm\n1,100,0,60,40\n2,100,0,70,30\n3,100,0,55,45\n4,101,0,52,48\n"));
  await page.fill(PRESIDENT);
  await page.add(file("members.csv", await page.text(".samples > :nth-child(3) pre")));
  await page.set("#use-1", "commission");
  await page.idle();
  assert.equal(await page.has("#save-result"), false);
  await page.click(".acceptance summary");
  await page.set(".acceptance input", "One ballot wasn't found");
  await answer("--accept");
  assert.equal((await sameAsTheCommand()).record.acceptances[0].reason.en, "One ballot wasn't found");
});

test("a folder is counted, and its downloaded election goes on with a runoff", async () => {
  const [header, ...rows] = readFileSync(join(ROOT, "fixtures/examples/president/ballots.csv"), "utf8").trim().split("\n");
  file("boxes/a.csv", [header, ...rows.slice(0, 250), ""].join("\n"));
  file("boxes/b.csv", [header, ...rows.slice(250), ""].join("\n"));
  await page.add(join(work, "boxes"));
  await page.fill(PRESIDENT);
  const { result, election } = await sameAsTheCommand();
  await page.click("#start-over");
  await page.awaits("#example-senate");
  await page.add(election.archive);
  await page.add(fixture("examples/president/second.csv", "second.csv"));
  await page.set("#use-1", "second-round");
  await page.fill({ "second-date": "1999-01-24" });
  const both = await sameAsTheCommand();
  assert.equal(both.outcomes[1].kind, "elected");
  run(`saylau verify ${result.folder} --inputs ${both.election.folder}`);
  for (const inputs of [both.election.archive, both.election.folder]) {
    await page.begin();
    await page.add(result.archive);
    await page.add(inputs);
    assert.ok(await page.has("#verdict.verified"), inputs);
  }
});

test("the law of 1998 holds on any day", async () => {
  await page.add(file("lists.csv", "party,votes\nRiver,600\nHill,340\nLake,60\n"));
  await page.fill({ kind: "majilis-list", date: "2026-12-01", law: "1998" });
  assert.equal((await sameAsTheCommand()).record.edition.name, "1998");
});

test("a dropped result is verified, alone and with its election, and a forged one fails", async () => {
  await page.click("#example-president");
  const [result, election] = [await download("#save-result"), await download("#save-election")];
  await page.begin();
  await page.add(result.archive);
  assert.ok(await page.has("#verdict.consistent"));
  await page.add(election.folder);
  assert.ok(await page.has("#verdict.verified"));
  await page.add(file("members.csv", "name,role\nA. Alder,chairperson\n"));
  assert.ok(await page.has("#verdict.incomplete"));
  appendFileSync(join(election.folder, "ballots.csv"), "501,Akmola,101,Valiev\n");
  await page.add(election.folder);
  assert.ok(await page.has("#verdict.failed"));

  cpSync(result.folder, join(work, "forged"), { recursive: true });
  file("forged/record.json", readFileSync(join(result.folder, "record.json"), "utf8").replace("228,177,86", "228,86,177"));
  await page.begin();
  await page.add(join(work, "forged"));
  assert.ok(await page.has("#verdict.failed"));
});

test("bad input gets the program's own message, in the reader's language", async () => {
  await page.add(fixture("bad/a-workbook-cut-off/protocols.xlsx", "cut.xlsx"));
  await page.fill(PRESIDENT);
  const said = new Set();
  for (const language of ["kk", "ru", "en"]) {
    await page.click(`#language-${language}`);
    await page.awaits(`html[lang=${language}]`);
    const message = await page.text(".message p");
    assert.throws(() => run(`saylau certify cut.xlsx --kind president --date 1999-01-10 --lang ${language}`), ({ stderr }) => stderr.includes(message.slice(1)));
    said.add(message);
  }
  assert.equal(said.size, 3);
});

test("a file that plays no part is named, and one that has changed is not counted", async () => {
  await page.add(file("votes.csv", "candidate,votes\nAsh,210\nElm,130\n"), file("chair.pub", "ssh-ed25519 AAAA\n"));
  await page.fill(PRESIDENT);
  assert.match(await page.text("#unused"), /chair\.pub/);
  rmSync(join(work, "votes.csv"));
  await page.fill({ title: "Again" });
  assert.match(await page.text(".stop"), /votes\.csv/);
  assert.equal(await page.has("#save-result"), false);
  page.heard.messages.length = 0;
});

test("a large file is read in pieces, and its count can be cancelled", async () => {
  await page.add(manyBallots(1_500_000));
  await page.fill({ kind: "president" });
  await page.value(`new MutationObserver((_, observer) => {
    if (!document.querySelector("#progress[value]")) return;
    observer.disconnect();
    document.querySelector("#cancel").click();
  }).observe(document.querySelector("#work"), { subtree: true, attributes: true })`);
  await page.fill({ date: PRESIDENT.date });
  assert.equal(await page.has("#save-result"), false);
  await page.click("#try-again");
  await sameAsTheCommand();
  assert.deepEqual(await votes(), ["Ash 900,000", "Elm 600,000"]);
});

for (const [browser, prelude] of [
  ["whose WebAssembly cannot wait for a promise", "delete WebAssembly.Suspending; delete WebAssembly.promising;"],
  ["that collects garbage while a file is read", "setInterval(gc, 10);"],
]) {
  test(`a browser ${browser} counts the same`, async () => {
    const source = `${prelude} URL.createObjectURL = (create => blob =>
      create(blob.type === "text/javascript" ? new Blob([${JSON.stringify(prelude)}, blob]) : blob))(URL.createObjectURL)`;
    const { identifier } = await page.ask("Page.addScriptToEvaluateOnNewDocument", { source });
    await page.begin();
    await page.ask("Page.removeScriptToEvaluateOnNewDocument", { identifier });
    await page.add(manyBallots(400_000));
    await page.fill(PRESIDENT);
    await sameAsTheCommand();
  });
}

test("a crash in the middle of a count is told, and the next count works", async () => {
  // The worker is asked to count a file that it is not given.
  await page.value(`Worker.prototype.postMessage = (post => function (message) {
    Worker.prototype.postMessage = post;
    post.call(this, { ...message, files: new Map() });
  })(Worker.prototype.postMessage)`);
  await page.click("#example-president");
  await page.awaits(".stop.bad");
  await page.click("#try-again");
  assert.match(await page.text("#headline"), /Berikova/);
});

test("the keyboard alone leads to the result, on the screen of a phone", async () => {
  await page.size(360, 740);
  /** @param {string} selector */
  const press = async selector => {
    for (let presses = 0; !await page.has(`${selector}:focus`); presses += 1) {
      assert.ok(presses < 100, `Tab does not reach ${selector}`);
      await page.key("Tab", "Tab", { windowsVirtualKeyCode: 9 });
    }
    await page.key("Enter", "Enter", { windowsVirtualKeyCode: 13, text: "\r" });
  };
  await press("#example-majilis");
  await page.awaits("#save-result");
  await press("#show-protocol");
  await page.awaits("#show-protocol[aria-pressed=true]");
  for (const language of ["kk", "ru", "en"]) {
    await page.click(`#language-${language}`);
    await page.awaits(`html[lang=${language}]`);
    assert.ok(await page.value("document.documentElement.scrollWidth <= innerWidth"), `the page in ${language} is wider than the screen`);
  }
  await page.size(1200, 900);
});

test("a meeting has a row of settings for each question, and one result", async () => {
  const rows = ["a,Ann,\"Dan, Fay\",Yes", "b,Ben,\"Dan, Eve\",Yes", "c,Ann,Eve,No", "d,Ben,\"Dan, Eve\",Abstain", "a,Ben,\"Dan, Eve\",No", "e,Ann,Fay,Yes", "f,Ben,Dan,Yes"];
  const lines = rows.map((row, at) => `2024-06-09 9:0${at},${row.replace(",", "@club.example,")}\n`);
  await page.add(file("answers.csv", `Timestamp,Email Address,Who should be the chair?,Board,Do you approve the statutes?\n${lines.join("")}`));
  await page.fill({ kind: "custom", date: "2024-06-09" });
  await page.fill({ quorum: ">50", voters: "10" });
  assert.deepEqual(await page.value("[...document.querySelectorAll('.agenda legend')].map(title => title.textContent)"), ["Who should be the chair?", "Board", "Do you approve the statutes?"]);
  await page.set("#question-0-rule", "majority").then(page.idle);
  await answer("--rule Board=plurality --seats Board=2");
  assert.equal(await page.value("document.querySelector('#question-1-seats').value"), "2");
  await page.set("#question-2-threshold", "2/3").then(page.idle);
  await answer("--keep last");
  await pictures("meeting");
  assert.equal(await page.value("[...document.querySelectorAll('.paper tfoot')].at(-1).textContent"), "Abstained1Spoilt ballots0");
  const { outcomes, written } = await sameAsTheCommand();
  assert.deepEqual(outcomes.map(({ kind, elected }) => elected?.join() ?? kind), ["Ben", "Dan,Eve", "not-adopted"]);
  assert.match(readFileSync(join(written, "report.html"), "utf8"), /Yes — 3; No — 2; abstained — 1/);
});
