// verify.html in the hands of an auditor: opened from a disk, the folder of a signed result dropped on it or chosen, a proof beside it, and
// then results with one thing wrong, each of which it and saylau refuse for the same reason.
import { appendFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { CHANGES, Result } from "../web_verifier/changes.mjs";
import { ROOT, filesOf, load } from "../web_verifier/program.mjs";
import { makeKey, makeSignature } from "../web_verifier/sshsig.mjs";

const { Saylau, html } = load();
const ROLES = ["chairperson", "deputy", "secretary", "member", "member", "member", "member"];
/** Which check of saylau a change breaks, by its title in English. */
const TITLES = Object.fromEntries([...readFileSync(join(ROOT, "crates/i18n/en/checks.ftl"), "utf8").matchAll(/^failed-([a-z-]+) = (.*)$/gm)].map(m => [m[1], m[2]]));
const MOVED = ["a vote moved in the row of a station", "a vote moved in the row of a station and in every sum", "a station dropped", "a seat moved", "a figure of a step altered"];

const write = (folder, files) => {
  rmSync(folder, { recursive: true, force: true });
  for (const [name, bytes] of files) { mkdirSync(dirname(join(folder, name)), { recursive: true }); writeFileSync(join(folder, name), bytes); }
  return folder;
};

export async function verified({ page, work, saylau, expect, same, until, quiet, picture, violations }) {
  const alone = join(work, "verify.html");
  writeFileSync(alone, html);
  const open = async language => { await page.go(`${pathToFileURL(alone).href}#${language}`); };
  /** What the page says once it has looked at what it was given. */
  const said = async () => {
    expect(await until(page, "!document.getElementById('report').hidden"), "the page answers");
    return page.value(`(() => {
      const text = (from, selector) => from.querySelector(selector)?.textContent;
      const failed = [...document.querySelectorAll('ol.checks > li.bad')].map(li => text(li, 'h3'));
      return { verdict: text(document, '#verdict'), summary: text(document, '#summary'), checks: text(document, '#checks'), says: text(document, '#says'), failed };
    })()`);
  };
  const drop = async (...paths) => { await open("en"); await page.drop(...paths); return said(); };

  // A commission of seven, four of whom sign.
  const keys = ROLES.map(() => makeKey("ssh-ed25519"));
  const election = join(work, "commissioned"), out = join(work, "signed");
  saylau("generate", "fixtures/history/majilis-2004-lists", "--stations", "300", "--ballots", "none", "--out", election);
  const text = name => `{ kk = "${name}", ru = "${name}", en = "${name}" }`;
  const members = ROLES.map((role, i) => `\n[[commission.member]]\nid = "m${i}"\nname = ${text(`Member ${i}`)}\nrole = "${role}"\nkey = "${keys[i].line}"\n`);
  appendFileSync(join(election, "election.toml"), `\n[commission]\nname = ${text("Commission")}\n${members.join("")}`);
  same(saylau("certify", election, "--out", out).status, 0, "an election with a commission is certified");
  const record = readFileSync(join(out, "record.json"));
  const signature = join(work, "one.sig");
  for (const key of keys.slice(0, 4)) {
    writeFileSync(signature, makeSignature(key, record));
    same(saylau("sign", out, "--add", signature).status, 0, "a signature is added");
  }
  same(saylau("verify", out, "--require-signatures", "--commission", join(election, "election.toml")).status, 0, "saylau verifies the signed result");

  // The folder dropped, chosen, and its files chosen.
  const words = Saylau.WORDS.en;
  const good = (found, how) => {
    same([found.verdict, found.failed], [words.verdict.held, []], `${how}: the verdict`);
    expect(found.checks.includes("4 members have signed, and 4 must") && found.summary.includes("Otan — 7") && found.summary.includes(words.verdict.pageUnchecked), `${how}: signatures and seats are said: ${found.summary}`);
    quiet(page, how);
  };
  good(await drop(out), "a folder that is dropped");
  writeFileSync(join(out, ".DS_Store"), "");
  const opened = await drop(out);
  good(opened, "a folder that a file manager has shown");
  expect(opened.summary.includes("and not read: signed/.DS_Store"), `what a file manager left is named: ${opened.summary}`);
  rmSync(join(out, ".DS_Store"));
  same(await violations(), [], "verify.html: axe-core");
  await picture(page, "verify");
  await open("en");
  await page.choose("#folder-input", out);
  good(await said(), "a folder that is chosen");
  await open("en");
  await page.choose("#files-input", ...[...filesOf(out).keys()].filter(name => !name.includes("/")).map(name => join(out, name)));
  same((await said()).failed, [], "files that are chosen");
  for (const language of ["kk", "ru"]) {
    await page.value(`document.querySelector('[data-language=${language}]').click()`);
    same((await said()).verdict, Saylau.WORDS[language].verdict.held, `the verdict in ${language}`);
  }

  // A proof beside its result, and by itself with the root that was published.
  const proof = join(work, "station.json"), station = "ALM-0001", { roots } = JSON.parse(record);
  same(saylau("prove", out, station, "--out", proof).status, 0, "a station is proved");
  const beside = await drop(out, proof);
  expect(beside.failed.length === 0 && beside.checks.includes(`The figures of ${station}`), `a proof beside its result: ${JSON.stringify(beside.failed)}`);
  for (const [root, verdict] of [[roots[0].sha256, words.verdict.proof], ["0".repeat(64), words.verdict.proofFailed]]) {
    await open("en");
    await page.value(`document.getElementById('root').value = '${root}'`);
    await page.drop(proof);
    same((await said()).verdict, verdict, "a proof by itself");
    same(saylau("verify", proof, "--root", root).status, verdict === words.verdict.proof ? 0 : 1, "saylau says the same of the proof");
  }

  // A checksum, entered before the drop or after it.
  const digest = Saylau.sha256(record), other = "0".repeat(64);
  const tone = async () => { await said(); return page.value("document.querySelector('#summary .box').classList[1]"); };
  /** @param {string} text */
  const enter = async text => {
    await page.value("document.getElementById('root').focus(); document.getElementById('root').select()");
    await page.ask("Input.insertText", { text });
  };
  for (const [checksum, expected] of [[digest, "good"], [other, "bad"], [roots[0].sha256, "open"]]) {
    await open("en");
    await enter(checksum);
    await page.drop(out);
    same(await tone(), expected, `${checksum} before the drop`);
  }
  await picture(page, "verify-checksum-of-a-count");
  await drop(out);
  await enter(other);
  expect(await page.value("document.getElementById('report').hidden || !document.querySelector('#summary .good')"), "typing withdraws a green verdict at once");
  same([await tone(), (await said()).failed], ["bad", [words.reasons["checksum-other"]]], "another checksum after the drop");
  same(await page.value("document.activeElement.id"), "root", "the field keeps the focus");
  await picture(page, "verify-another-checksum");
  saylau("protocol", out, "--out", join(work, "protocol.html"));
  const printed = [`${digest}  record.json`, `${digest} *my result/record.json\n`, `\\${digest}  a\\\\b/record.json`, `SHA256 (record.json) = ${digest}`];
  for (const labelled of [/SHA-256 [0-9a-f]{64}/.exec(readFileSync(join(work, "protocol.html"), "utf8"))[0], `SHA-256 record.json  ${digest}`, ...printed]) {
    await enter(labelled);
    same(await tone(), "good", labelled);
  }
  for (const [part, reason] of [[digest.slice(0, 63), "incomplete"], [`SHA-256 ${digest.slice(0, 8)}…`, "incomplete"], [roots[0].sha256.slice(0, 16), "incomplete"], [other.slice(0, 16), "other"], [`${other}  record.json`, "other"], [`${digest}  ${other}`, "other"]]) {
    await enter(part);
    same([await tone(), (await said()).failed], ["bad", [words.reasons[`checksum-${reason}`]]], part);
  }
  await page.drop(proof);
  await enter(roots[0].sha256.slice(0, 16));
  same((await said()).failed, [words.reasons["checksum-incomplete"]], "a part of the checksum of a proof");
  await drop(out);
  await enter(digest);
  same(await tone(), "good", "the right checksum after the drop");
  await page.drop(out, proof);
  same(await tone(), "good", "the checksum of the record, with a proof beside it");
  await enter(roots[0].sha256);
  await page.drop(proof, signature);
  same([await tone(), (await said()).verdict], ["open", words.verdict.incomplete], "a file beside a proof is not checked");

  // A report with another winner or other votes, and a list of checksums to match.
  const report = readFileSync(join(out, "report.html"), "utf8"), votes = /class="number cast">\d/;
  for (const [name, forged] of [["winner", report.replaceAll("Otan", "Asar")], ["votes", report.replace(votes, "$&0")]]) {
    const list = readFileSync(join(out, "outputs.sha256"), "utf8").replace(...[report, forged].map(text => Saylau.sha256(Buffer.from(text))));
    const folder = write(join(work, "forged"), new Map([...filesOf(out), ["report.html", forged], ["outputs.sha256", list]]));
    await open("en");
    await enter(digest);
    await page.drop(folder);
    same([await tone(), (await said()).failed], ["bad", [words.reasons.report]], `a forged report: ${name}`);
    expect((await said()).says.includes("Otan — 7"), "the outcome of the record is shown");
  }
  await picture(page, "verify-forged-report");

  // The whole Majilis, in whose report two parties have changed places. The seats are the official ones.
  const majilis = join(work, "majilis"), seats = "Seats by party: Otan — 42; Independents — 18; AIST — 11; Asar — 4";
  same(saylau("certify", "fixtures/history/parliament-2004", "--out", majilis).status, 0, "the Majilis is certified");
  const genuine = await drop(majilis);
  same([await tone(), genuine.failed], ["good", []], "the report of the Majilis");
  const outcomes = JSON.parse(readFileSync(join(majilis, "record.json"), "utf8")).results.flatMap(({ determinations }) => determinations);
  same(await page.value("document.querySelectorAll('#summary .box > div > p').length"), 1 + outcomes.length, "the verdict has the seats and every outcome");
  expect(genuine.summary.includes(seats) && genuine.summary.includes("Otan — 7"), `the verdict has the seats: ${genuine.summary.slice(0, 400)}`);
  const passed = await page.value("[...document.querySelectorAll('ol.checks > li.good')].map(li => li.textContent).join()");
  expect(!passed.includes("report.html"), "the report is not among the checks that passed");
  same(await violations(), [], "verify.html with many outcomes: axe-core");
  await picture(page, "verify-majilis");
  /** @param {string} markup */
  const swap = markup => markup.replace(/Otan|Asar/g, party => (party === "Otan" ? "Asar" : "Otan"));
  /** Drops a copy of a result with another report, and checksums to match. @param {string} result @param {(report: string) => string} forge */
  const dropForged = (result, forge) => {
    const before = readFileSync(join(result, "report.html"), "utf8"), after = forge(before);
    const list = readFileSync(join(result, "outputs.sha256"), "utf8").replace(...[before, after].map(markup => Saylau.sha256(Buffer.from(markup))));
    return drop(write(join(work, "forged"), new Map([...filesOf(result), ["report.html", after], ["outputs.sha256", list]])));
  };
  const places = { everywhere: /^[^]*$/g, headline: /<h1>.*<\/h1>/g, seats: /<ul class="parties">.*<\/ul>/g, votes: /<span class="name">.*/g };
  for (const [name, place] of Object.entries(places)) {
    const found = await dropForged(majilis, markup => markup.replace(place, swap));
    same([await tone(), found.failed], ["bad", [words.reasons.report]], `Otan and Asar swapped: ${name}`);
    expect(found.says.includes(seats), "the seats of the record are shown");
  }
  const loser = readFileSync(join(majilis, "outcome.csv"), "utf8").split("\n").find(row => row.endsWith(",not-elected,0")).split(",")[3];
  same((await dropForged(majilis, markup => markup.replace(/(<ul class="elected">[^]*<li><b>)[^<]*(<\/b> <small>)/, `$1${loser}$2`))).failed, [words.reasons.report], "a loser among the elected");

  // A what-if passes every check, and is no result.
  const whatIf = join(work, "majilis-what-if");
  same(saylau("certify", "fixtures/history/parliament-2004", "--threshold", "3", "--out", whatIf).status, 0, "a what-if is calculated");
  const supposed = await drop(whatIf);
  same([await tone(), supposed.verdict, supposed.failed], ["open", words.verdict.whatIf, []], "the verdict on a what-if");
  expect(supposed.summary.includes("would win") && !/elected/i.test(supposed.summary), `a what-if elects nobody: ${supposed.summary.slice(0, 400)}`);
  expect(supposed.checks.includes(words.why["what-if"]), "nothing says that a what-if could be certified");
  await picture(page, "verify-what-if");
  same((await dropForged(whatIf, markup => markup.replace(/state now">[^<]*/g, 'state final">Final count'))).failed, [words.reasons.report], "a what-if that calls itself final");
  for (const language of Saylau.LANGUAGES) {
    await page.go(`${pathToFileURL(join(whatIf, "report.html")).href}#${language}`);
    expect((await page.value("document.title")).startsWith(Saylau.WORDS[language].status["what-if"]), `the title of a what-if in ${language}`);
  }

  // One thing wrong.
  const changes = CHANGES.filter(change => MOVED.includes(change.name));
  same(changes.length, MOVED.length, "the changes are there");
  const files = filesOf(out), unsigned = new Map([...files].filter(([name]) => !name.startsWith("signatures/")));
  const wrong = changes.map(({ name, make, reason, theirs }) => {
    const result = new Result(unsigned);
    expect(make(result) !== false, `${name}: the change can be made`);
    return { name, files: result.files, reasons: [reason].flat(), theirs };
  });
  const another = makeSignature(keys[5], Buffer.from(record.toString().replace("2004", "2005")));
  wrong.push({ name: "a signature of another record", files: new Map([...files, ["signatures/m5.sig", another]]), reasons: ["signature-wrong"], theirs: "signatures" });
  for (const { name, files: changed, reasons, theirs } of wrong) {
    const folder = write(join(work, "changed"), changed);
    const found = await drop(folder);
    same(found.verdict, words.verdict.failed, name);
    expect(reasons.some(reason => found.failed.includes(words.reasons[reason])), `${name}: ${JSON.stringify(found.failed)}`);
    const { status, stdout } = saylau("verify", folder);
    expect(status === 1 && stdout.includes(`✗ failed: ${TITLES[theirs]}`), `${name}: saylau says ${stdout}`);
    await picture(page, `verify-${name.replaceAll(" ", "-")}`);
  }

  // What is not there any more is said, and so is a folder without a result.
  same((await drop(join(work, "gone"))).verdict, words.page.unread, "a file that cannot be read");
  same((await drop(election)).verdict, words.page.none, "a folder that is no result");
}
