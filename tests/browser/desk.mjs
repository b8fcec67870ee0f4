// Takes a town of 12 stations in 3 constituencies through its evening at the desk, in Russian and by the keyboard alone: a chair, a secretary and two
// typists in four browsers. There are a misreading, a protocol that does not add up, a paper in the wrong folder, a late station, one that never comes,
// a desk that dies while somebody types, a laptop that breaks after two members signed, and a correction. What the public page says is held
// against what is so each time there is one, and so is what the chair and the hall see before and after the late station.
//
//   cargo build -p saylau-desk --features desk && node tests/browser/desk.mjs
//
// It needs Node.js 26 and Chromium, and no package. CHROMIUM names the browser and DESK the program; PICTURES names a folder that gets pictures
// of the screens.
import { spawn, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { open } from "./chromium.mjs";

const ROOT = join(dirname(fileURLToPath(import.meta.url)), "../..");
const DESK = process.env.DESK ?? join(ROOT, "target/debug/saylau-desk");
const CHROMIUM = process.env.CHROMIUM ?? ["/usr/bin/chromium", "/usr/bin/chromium-browser", "/usr/bin/google-chrome"].find(path => existsSync(path)) ?? "chromium";
const PICTURES = process.env.PICTURES;
/** An election whose commission has keys for tests. */
const COMMISSION = join(ROOT, "fixtures/oddities/a-commission-of-seven");
const work = mkdtempSync(join(tmpdir(), "saylau-evening-"));
const town = join(work, "town");
const numbers = Array.from({ length: 12 }, (_, at) => String(at + 1).padStart(3, "0"));
const expect = (good, what) => { if (!good) throw new Error(what); };

/** The program with a folder, its address, and the code that it prints for the chair. */
const start = (folder, port = "0", ...more) => new Promise((resolve, reject) => {
  const program = spawn(DESK, [folder, "--port", port, ...more], { stdio: ["ignore", "pipe", "inherit"] });
  let printed = "";
  program.on("error", error => reject(new Error(`${DESK} does not start (${error.message}): build it, or name it with DESK=...`)));
  program.on("exit", (code, signal) => { if (!signal) reject(new Error(`${DESK} ended with ${code}`)); });
  program.stdout.on("data", text => {
    printed += text;
    const [address, code] = printed.split("\n");
    if (printed.split("\n").length > 2) resolve({ program, address, code: code.split(": ")[1] });
  });
});
/** Ends it as a power cut does. */
const kill = program => new Promise(resolve => { program.on("exit", resolve); program.kill("SIGKILL"); });

/** Somebody at a browser who has a keyboard and no mouse. */
async function person(address, code) {
  const browser = await open(CHROMIUM);
  const page = await browser.page();
  await page.size(1280, 800);
  await page.go(`${address}?lang=ru`);
  const focused = test => page.value(`(element => ${test})(document.activeElement)`);
  const loaded = async () => {
    // A key starts the way to the next page. It is there when its document is another one and the field that asks for the focus has it.
    for (let tries = 0; tries < 1000; tries += 1) {
      if (await page.value("!window.seen && document.readyState === 'complete' && (!document.querySelector('[autofocus]') || document.activeElement !== document.body)").catch(() => false)) return;
      await new Promise(resolve => setTimeout(resolve, 20));
    }
    throw new Error(`nothing happened at ${await page.value("location.href + document.body.innerText")}`);
  };
  const self = {
    browser,
    write: text => page.ask("Input.insertText", { text }),
    enter: () => page.key("Enter", "Enter", { windowsVirtualKeyCode: 13, text: "\r" }),
    /** Presses Tab until the focus is where it should be. */
    async tab(test) {
      for (let tries = 0; tries < 120; tries += 1) {
        if (await focused(test)) return;
        await page.key("Tab", "Tab", { windowsVirtualKeyCode: 9 });
      }
      throw new Error(`the keyboard does not reach ${test}`);
    },
    /** Enter, and the page that it leads to. */
    async go() {
      await page.value("window.seen = true");
      await self.enter();
      await loaded();
      await self.expectNoCodes();
    },
    /** Checks that no identifier such as `station-missing` or `on_list` is on the screen, except in a command. */
    async expectNoCodes() {
      const text = (await self.text()).replace(/^saylau .*$|saylau-desk|ssh-keygen|ssh-ed25519/gm, "");
      const codes = text.match(/\b([a-z]+[-_][a-z_-]+|maslikhat|nation)\b/g);
      expect(!codes || await page.value("location.pathname === '/protocol'"), `the screen shows ${codes}: ${text}`);
    },
    async open(path) {
      await page.go(new URL(path, address).href);
    },
    async reload() {
      await page.value("window.seen = true");
      await page.ask("Page.reload");
      await loaded();
    },
    /** Takes a picture in each language, and returns to Russian. */
    async pictures(name) {
      if (!PICTURES) return;
      for (const [code, language] of [["kk", "Қазақша"], ["en", "English"], ["ru", "Русский"]]) {
        await page.value(`window.seen = true, [...document.links].find(link => link.textContent === "${language}").click()`);
        await loaded();
        await self.picture(`${name}-${code}`);
      }
    },
    async press(text) {
      await self.tab(`element.matches("a, button") && element.textContent.trim() === ${JSON.stringify(text)}`);
      await self.go();
    },
    async field(name, text) {
      await self.tab(`element.name === ${JSON.stringify(name)}`);
      await self.write(text);
    },
    text: () => page.value("document.body.innerText"),
    async picture(name) {
      if (PICTURES) writeFileSync(join(PICTURES, `${name}.png`), await page.picture());
    },
    /** Takes a picture at the width of a phone. */
    async narrowPicture(name) {
      if (!PICTURES) return;
      await page.size(390, 800);
      await self.picture(`${name}-390`);
      await page.size(1280, 800);
    },
    print: async () => Buffer.from((await page.ask("Page.printToPDF", { preferCSSPageSize: true })).data, "base64"),
    board: () => self.press("Табло"),
    escape: () => page.key("Escape", "Escape", { windowsVirtualKeyCode: 27 }),
    /** Esc, and the page that it leads to. */
    async leave() {
      await page.value("window.seen = true");
      await self.escape();
      await loaded();
    },
    /** Waits for what a page does by itself. */
    async until(text) {
      for (let tries = 0; tries < 100; tries += 1) {
        // Between two pages there is none.
        if ((await self.text().catch(() => "")).includes(text)) return;
        await new Promise(resolve => setTimeout(resolve, 100));
      }
      throw new Error(`the page does not come to say ${text}: ${await self.text()}`);
    },
    value: expression => page.value(expression),
    choose: page.choose,
    /** The link to the hall in another window of the same browser, on a projector. */
    async hall() {
      const window = await browser.page();
      await window.size(1920, 1080);
      await window.go(await page.value("document.querySelector('a[href^=\"/hall\"]').href"));
      await page.ask("Page.bringToFront");
      return window;
    },
    async receive(station) {
      await self.press("Приём");
      await self.write(station);
      await self.go();
      await self.go();
    },
    /** Types a protocol, Enter after each line; `change` gives some lines another figure, `of` is the station whose paper it is. */
    async type(station, change = {}, of = station) {
      await self.board();
      await self.write(station);
      await self.go();
      const lines = await page.value("[...document.querySelectorAll('input[inputmode]')].map(line => line.name.slice(5))");
      const votes = lines.filter(line => !/^[a-z_]+$/.test(line));
      const first = 60 + Number(of);
      const cast = first + 20 * (votes.length - 1) + 2;
      const figures = { on_list: 400, received: 400, issued: cast, unused: 400 - cast, in_boxes: cast, invalid: 2, ...Object.fromEntries(votes.map((line, at) => [line, at ? 20 : first])), ...change };
      for (const [at, line] of lines.entries()) {
        await self.write(String(figures[line]));
        if (at + 1 < lines.length) await self.enter();
      }
      await self.go();
    },
    messages: page.heard.messages,
  };
  await loaded();
  await self.write(code);
  await self.go();
  return self;
}

const stick = join(work, "stick");
mkdirSync(stick);
let { program, address, code } = await start(town, "0", "--copy", stick);
const people = [];
const come = async code => { people.push(await person(address, code)); return people.at(-1); };
/** What the page of the last result says, in Russian. */
const result = async reader => {
  const page = await reader.value("fetch('/result/report.html').then(page => page.ok ? page.text() : '')");
  return page.split('<article id="ru"').pop().split("</article>")[0].replace(/<[^>]+>/g, " ");
};
const sign = async (reader, names) => {
  const command = (await reader.text()).match(/^saylau sign .+$/m)[0];
  for (const name of names) {
    const line = command.replace("saylau", `'${DESK}' --as-saylau`).replace(/--key \S+/, `--key '${join(COMMISSION, "keys", name)}'`);
    const signed = spawnSync("sh", ["-c", line], { encoding: "utf8" });
    expect(signed.status === 0, `${line}:\n${signed.stdout}${signed.stderr}`);
  }
};
/** Submits a wrong code. The form comes back open, with its reason, the message and the focus. */
const mistype = async (user, action, reason) => {
  await user.field("slip", "0000-0000-0000");
  await user.go();
  const [form, name, kept, text] = await user.value("(({ form, name }) => [form?.getAttribute('action'), name, form?.elements.reason?.value, form?.innerText])(document.activeElement)");
  expect(form === action && name === "slip", `after a wrong code the focus is in ${form} ${name}, not in the code box of ${action}`);
  expect(kept === reason && text.includes("Введите код с вашего листка"), `${action} comes back with the reason ${kept} and says ${text}`);
  await user.narrowPicture(`wrong-code-${action.slice(1)}`);
};
/** The slips of everybody else, the secretary's first. */
const slips = async chair => {
  await chair.press("Люди");
  await chair.field("slip", code);
  await chair.press("Листки для всех");
  const shown = async () => (await chair.text()).match(/[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{4}/g);
  const codes = await shown();
  expect(codes?.length === 4, "four people have four slips");
  for (const step of [chair.reload, () => chair.press("Қазақша"), () => chair.press("Русский")]) {
    await step();
    expect(String(await shown()) === String(codes), "a reload or another language keeps the codes");
  }
  await chair.pictures("slips");
  return codes.slice(1);
};
try {
  if (PICTURES) mkdirSync(PICTURES, { recursive: true });
  let chair = await come(code);
  await chair.field("title", "Выборы маслихата города");
  await chair.escape();
  await chair.field("ballot1", "1; А. Ахметов\n1; Б. Берикова\n2; В. Вали\n2; Г. Галиева\n3; Д. Досова\n3; Е. Еркин\n3; Против всех");
  await chair.field("stations", numbers.map((number, at) => `${number}; Школа № ${at + 1}; 400; ${Math.floor(at / 4) + 1}`).join("\n"));
  await chair.field("chair", "Айгуль Серикова");
  await chair.field("secretary", "Болат Нурланов");
  await chair.field("typists", "Елена Ким\nДанияр Омаров");
  const commission = readFileSync(join(COMMISSION, "election.toml"), "utf8");
  const publicKey = name => commission.match(new RegExp(`id = "${name}"[^\\[]*key = "([^"]+)"`))[1];
  await chair.field("commission-name", "Городская избирательная комиссия");
  await chair.field("commission", ["aigul", "bolat", "elena"].map((name, at) => `${["Айгуль Серикова", "Болат Нурланов", "Елена Ким"][at]}; ${publicKey(name)}`).join("\n"));
  await chair.picture("begin");
  await chair.press("Далее");
  await chair.picture("review");
  expect((await chair.text()).replace(/\s/g, " ").includes("Участков: 12, избирателей: 4 800"), "the lists are shown before they count");
  await chair.press("Начать");
  let [secretary, typist, second] = [];
  for (const slip of await slips(chair)) await come(slip);
  [, secretary, typist, second] = people;

  // The board follows by itself, and no key but those of the typing page leaves a page.
  await chair.board();
  await typist.receive("1");
  await chair.until("Поступило 1 из 12");
  await typist.type("001");
  await second.type("001");
  for (const station of numbers.slice(1, 10)) {
    await typist.receive(station);
    if (station === "003") {
      await typist.type(station);
      await second.type(station, { "А. Ахметов": 36, "Б. Берикова": 47 });
      await secretary.board();
      await secretary.picture("board");
      await secretary.write(station);
      await secretary.go();
      await secretary.picture("third-reading");
      await secretary.write("63");
      await secretary.enter();
      await secretary.write("20");
      await secretary.go();
    } else if (station === "004") {
      // The paper of 002 lies in the folder of 004, and two people type what lies there.
      for (const reader of [typist, second]) {
        await reader.type(station, {}, "002");
        expect((await reader.text()).includes("Все числа те же, что у участка 002"), "the reader is asked about the paper");
        await reader.picture("wrong-folder");
        await reader.go();
      }
      await secretary.board();
      expect((await secretary.text()).includes("Все числа те же, что у участка 002"), "the secretary sees it");
      await secretary.press(station);
      await secretary.field("reason", "Нужен протокол 004: лежал протокол 002");
      await secretary.press("Вернуть на участок");
      await typist.receive(station);
      await typist.type(station);
      await second.type(station);
    } else if (station === "005") {
      for (const reader of [typist, second]) {
        await reader.type(station, { in_boxes: 97 });
        await reader.picture("does-not-add-up");
        expect((await reader.text()).includes("В урне 97 бюллетеней"), "the reader is told that it does not add up");
        await reader.go();
      }
      await secretary.board();
      await secretary.press(station);
      await secretary.field("reason", "Пересчитать бюллетени в урне");
      await secretary.press("Вернуть на участок");
      await secretary.picture("slip");
      await typist.receive(station);
      await typist.type(station);
      await second.type(station);
    } else if (station === "006") {
      // Esc keeps the line under the cursor. Then the desk dies, and the page says so and keeps what is typed.
      await typist.board();
      await typist.write(station);
      await typist.go();
      await typist.write("400");
      await typist.leave();
      await typist.write(station);
      await typist.go();
      expect(await typist.value("document.querySelector('input[inputmode]').value") === "400", "Esc keeps the line");
      await kill(program);
      for (const figure of ["400", "88", "312", "88", "2", "66", "20"]) {
        await typist.write(figure);
        await typist.enter();
      }
      await typist.until("Программа не отвечает");
      await typist.picture("dead");
      ({ program, code } = await start(town, new URL(address).port, "--copy", stick));
      await typist.value("window.seen = true");
      await typist.enter();
      await typist.until("006: сохранено");
      await second.type(station);
    } else {
      await typist.type(station);
      await second.type(station);
    }
  }
  // Of constituency 3, stations 009 and 010 are in: 69 + 70 votes against 40, and 800 voters are missing.
  const says = (text, ...all) => all.reduce((rest, said) => {
    expect(rest.includes(said), `no ${said}, or not in its place: ${text}`);
    return rest.slice(rest.indexOf(said) + said.length);
  }, text.replace(/\s+/g, " "));
  const early = ["Округ № 3", "Подсчитано участков: 2 из 4", "Д. Досова лидирует: 139 голос", "Не подсчитаны участки: № 011, № 012. Оставшиеся избиратели (800) ещё могут изменить исход."];
  await chair.press("Ход подсчёта");
  await chair.picture("count");
  await chair.pictures("count");
  says(await chair.text(), "Округ № 1", "Подсчитано участков: 4 из 4", "А. Ахметов 250", "По нынешним числам: Считается избранным кандидат А. Ахметов", ...early);
  const hall = await chair.hall();
  /** What the hall shows, once it has come to say this by itself. */
  const inTheHall = async said => {
    for (let tries = 0; tries < 300; tries += 1) {
      const text = await hall.value("document.body.innerText");
      if (text.includes(said)) return text;
      await new Promise(resolve => setTimeout(resolve, 100));
    }
    throw new Error(`the hall does not come to say ${said}: ${await hall.value("document.body.innerText")}`);
  };
  const nobodyIsElected = async () => expect(!/избран/i.test(await hall.value("document.body.innerText")), "nobody is elected in the hall before the result");
  says(await inTheHall("Предварительные данные"), "А. Ахметов лидирует: 250 голос", ...early);
  await nobodyIsElected();
  expect(await hall.value("document.querySelectorAll('a, button, input, summary').length") === 0, "the hall has nothing to click");
  expect(await hall.value("parseFloat(getComputedStyle(document.querySelector('td')).fontSize)") >= 32, "the figures in the hall are large");
  await typist.board();
  expect(!/Ход подсчёта|Впереди|Ахметов/.test(await typist.text()), "a typist sees no count");
  await chair.press("Завершение");
  await chair.picture("late-station");
  expect((await chair.text()).includes("Не поступило протоколов: 2"), "two stations are waited for");
  expect(await result(chair) === "", "nothing is public yet");
  // One is late, and the commission decides without the other.
  await chair.press("Ход подсчёта");
  await secretary.receive("11");
  await secretary.type("11");
  await typist.type("11");
  const late = ["Округ № 3", "Подсчитано участков: 3 из 4", "Д. Досова лидирует: 210 голос", "Не подсчитан участок № 012. Оставшиеся избиратели (400) ещё могут изменить исход."];
  await chair.until("3 из 4");
  says(await chair.text(), ...late);
  says(await inTheHall("3 из 4"), ...late);
  if (PICTURES) writeFileSync(join(PICTURES, "hall.png"), await hall.picture());
  await chair.press("Завершение");
  await chair.picture("warning");
  says(await chair.text(), ...late, "Неподсчитанные участки могут изменить исход", "Почему комиссия решает без них", "Закрыть приём");
  expect(await chair.value("document.querySelector('[name=sheet]').checked"), "the only station that is missing is ticked");
  await chair.field("reason", "Протокол сгорел, акт № 3");
  await chair.field("slip", code);
  expect(await chair.value("document.activeElement.type") === "password", "the code is hidden while it is typed");
  await chair.press("Принять");
  await chair.tab("element.id === 'slipclose'");
  await chair.write(code);
  await chair.press("Закрыть приём");
  await chair.picture("before-certifying");
  says(await chair.text(), ...late, "Неподсчитанные участки могут изменить исход", "Подвести итоги");
  await hall.go(await hall.value("location.href"));
  await nobodyIsElected();
  await chair.press("Подвести итоги");
  await chair.picture("result");
  says(await inTheHall("Итоги подведены"), "Считается избранным кандидат Д. Досова", "Оставшиеся избиратели (400) могли бы изменить исход.");
  expect(hall.heard.messages.length === 0, `the console of the hall says ${hall.heard.messages}`);
  let page = await result(chair);
  for (const said of ["Учтено 11 из 12 участков", "без следующих: 012 (400 избирателей)", "А. Ахметов"]) expect(page.includes(said), `the public page says ${said}: ${page.slice(0, 2000)}`);
  expect(!page.includes("всех участков"), "the public page does not say that all are in");
  // One signs in the browser with the file of her key, and one in a terminal.
  await chair.choose("#key-file", join(COMMISSION, "keys", "aigul"));
  for (let tries = 0; tries < 100 && !await chair.value("document.querySelector('[name=key]').value"); tries += 1) await new Promise(resolve => setTimeout(resolve, 20));
  await chair.press("Подписать");
  await sign(chair, ["elena"]);

  // The laptop breaks. Another one goes on with the stick, with new slips and the signatures that are there.
  await chair.press("Завершение");
  expect((await chair.text()).match(/: подписал/g)?.length === 2, "two have signed");
  page = await result(chair);
  const signatures = join(stick, "result-1/signatures");
  for (let tries = 0; tries < 100 && !(existsSync(signatures) && readdirSync(signatures).filter(name => name.endsWith(".sig")).length === 2); tries += 1) await new Promise(resolve => setTimeout(resolve, 100));
  await kill(program);
  ({ program, address, code } = await start(stick));
  for (const { browser } of people.splice(0)) await browser.close();
  chair = await come(code);
  await chair.press("Завершение");
  await chair.picture("signed");
  expect((await chair.text()).match(/: подписал/g)?.length === 2, "the signatures came with the stick");
  expect(await result(chair) === page, "and so did the page");
  [secretary] = [await come((await slips(chair))[0])];

  await secretary.press("Исправление");
  await secretary.write("001");
  await secretary.go();
  await secretary.tab("element.name === 'line'");
  await secretary.field("new", "430");
  await secretary.field("reason", "Список дополнен в день голосования, акт № 7");
  await secretary.press("Предложить исправление");
  await secretary.picture("correction-asked");
  expect((await secretary.text()).includes("В списке избирателей 430, а в реестре у этого участка 400"), "what will be doubtful is said");
  await secretary.press("Всё равно предложить исправление");
  await chair.press("Исправление");
  await chair.picture("correction");
  await chair.field("slip", code);
  await chair.press("Подтвердить");
  await chair.press("Завершение");
  await chair.press("Подвести итоги");
  page = await result(chair);
  expect(page.includes("Эти итоги заменяют прежние") && page.includes("Учтено 11 из 12 участков"), "the second page says what it is");
  await sign(chair, ["aigul", "elena"]);
  await chair.press("Протокол для подписи");
  await chair.picture("protocol");
  const printed = await chair.print();
  const pages = printed.toString("latin1").match(/\/Type\s*\/Page\b/g)?.length;
  expect(pages <= 4, `the protocol with its annexes has ${pages} pages`);
  if (PICTURES) writeFileSync(join(PICTURES, "protocol.pdf"), printed);
  const trusted = ["--commission", join(stick, "election.toml"), "--require-signatures"];
  const verified = spawnSync(DESK, ["--as-saylau", "verify", join(stick, "result-2"), "--inputs", stick, ...trusted], { encoding: "utf8" });
  expect(verified.status === 0, `the result does not verify:\n${verified.stdout}${verified.stderr}`);
  const said = people.flatMap(({ messages }) => messages).filter(message => !message.includes("422"));
  expect(said.length === 0, `the console says ${said}`);
  console.log("the evening: certified, signed, continued on another laptop, corrected, printed and verified");

  // Another evening, with a tie in both constituencies.
  for (const { browser } of people.splice(0)) await browser.close();
  await kill(program);
  ({ program, address, code } = await start(join(work, "ties")));
  chair = await come(code);
  await chair.field("title", "Выборы маслихата");
  await chair.escape();
  await chair.field("ballot1", "1; Ахметов\n1; Берикова\n2; Вали\n2; Галиева");
  await chair.field("stations", "001; Школа; 400; 1\n002; Клуб; 400; 2");
  await chair.field("chair", "Айгуль Серикова");
  await chair.field("secretary", "Болат Нурланов");
  await chair.field("typists", "Елена Ким\nДанияр Омаров");
  await chair.press("Далее");
  await chair.press("Начать");
  const [secretaryCode, typistCode] = await slips(chair);
  secretary = await come(secretaryCode);
  typist = await come(typistCode);
  await secretary.open("/protocol");
  says(await secretary.text(), "Табло", "Итоги по нынешним числам не подведены");
  expect(secretary.messages.length === 0, `the protocol before a result is an error: ${secretary.messages}`);

  // The typist loses her slip while she types. The new code needs the chair's, and her input outlasts it.
  await secretary.receive("002");
  await typist.board();
  await typist.write("002");
  await typist.go();
  await chair.press("Люди");
  await chair.value("document.querySelector('[name=person]').value = '3'");
  await chair.tab("element.name === 'person'");
  await mistype(chair, "/slips", null);
  await chair.write(code);
  await chair.go();
  const newCode = await chair.value("document.querySelector('.code').textContent");
  for (const figure of ["400", "400", "84", "316", "84", "2", "41"]) {
    await typist.write(figure);
    await typist.enter();
  }
  await typist.write("41");
  await typist.go();
  says(await typist.text(), "Введённое не пропало");
  await typist.write(newCode);
  await typist.go();
  const restored = await typist.value("[...document.querySelectorAll('input[inputmode]')].map(line => line.value).join()");
  expect(restored === "400,400,84,316,84,2,41,41", `after the new code the form has ${restored}`);

  // Three people read one line in three ways.
  const ties = [["001", { Ахметов: 40, Берикова: 40, invalid: 3 }], ["002", { Вали: 41, Галиева: 41 }]];
  await secretary.receive("001");
  for (const [at, reader] of [secretary, chair, typist].entries()) await reader.type("001", { ...ties[0][1], on_list: 401 + at });
  const retype = ["заново ввести двое", "три человека по-разному ввели строки: Избирател"];
  says(await typist.text(), "001", ...retype);
  await typist.pictures("three-entries");
  await typist.write("001");
  await typist.go();
  says(await typist.text(), ...retype);
  for (const [station, votes] of ties) {
    for (const reader of [secretary, chair]) await reader.type(station, votes);
  }
  expect(!(await chair.text()).includes(retype[0]), "the notice goes once the protocol is counted");
  await chair.press("Завершение");
  await chair.field("slip", code);
  await chair.go();
  const openLots = () => chair.value("document.querySelectorAll('.obstacle form[action=\"/decide\"]').length");
  const tick = name => chair.value(`document.querySelector('.obstacle [name=chosen][value="${name}"]').click()`);
  const entered = name => chair.value(`new FormData(document.querySelector(".obstacle form")).getAll("${name}").join()`);
  const fill = (name, value) => chair.value(`document.querySelector(".obstacle [name=${name}]").value = "${value}"`);
  const decide = async slip => {
    await chair.field("slip", slip);
    await chair.press("Записать решение");
  };
  expect(await openLots() === 2, "each tie has a form");
  says(await chair.text(), "Округ № 1", "Ахметов и Берикова набирают поровну, по 40 голосов", "Округ № 2", "по 41 голосу");
  await chair.pictures("lot");
  await tick("Ахметов");
  await tick("Берикова");
  await decide(code);
  says(await chair.text(), "сколько нужно выбрать: 1");
  expect(await entered("chosen") === "Ахметов,Берикова", "the form survives two ticks for one seat");
  await tick("Ахметов");
  await decide(secretaryCode);
  expect(await openLots() === 2 && await entered("chosen") === "Берикова", "a lot needs the chair's code");
  await decide(code);
  expect(await openLots() === 1, "the second tie still has a form");
  await tick("Вали");
  await fill("by", "ruling");
  await chair.field("body", "Городской суд");
  await decide(code);
  await chair.picture("ruling");
  says(await chair.text(), "Укажите орган, принявший решение, его номер и дату");
  expect(await entered("by") === "ruling" && await entered("body") === "Городской суд", "the form survives an incomplete ruling");
  await fill("day", "2030-01-15");
  await chair.field("number", "2-17");
  await decide(code);
  says(await chair.text(), "Городской суд, № 2-17, 15 января 2030");
  await chair.press("Подвести итоги");
  await chair.pictures("decided");

  const propose = async (author, figure) => {
    await author.press("Исправление");
    await author.write("002");
    await author.go();
    await author.field("new", figure);
    await author.field("reason", "Список дополнен");
    await author.press("Предложить исправление");
  };
  await propose(secretary, "401");
  await secretary.press("Отозвать исправление");
  await propose(secretary, "402");
  await chair.press("Исправление");
  await chair.tab("element.matches('summary')");
  await chair.enter();
  await chair.field("reason", "Нет акта");
  await mistype(chair, "/reject", "Нет акта");
  expect(await chair.value("[...document.querySelectorAll('[name=slip]')].filter(box => box.checkVisibility()).length") === 1, "no other code box is in view");
  await chair.write(code);
  await chair.go();
  await propose(chair, "403");
  await secretary.press("Исправление");
  await secretary.pictures("corrections");
  await secretary.field("slip", secretaryCode);
  await secretary.press("Подтвердить");
  says(await secretary.text(), "401", "Отозвано", "402", "Отклонено: Нет акта", "403", "Подтверждено");
  await chair.press("Завершение");
  await chair.press("Подвести итоги");
  await secretary.board();
  await secretary.pictures("certified");
  await secretary.press("Протокол для подписи");
  says(await secretary.text(), "Городской суд, № 2-17");
  await secretary.open("/log");
  await secretary.expectNoCodes();
  await secretary.pictures("log");

  await secretary.press("Исправление");
  await secretary.write("001");
  await secretary.go();
  await secretary.value("document.querySelector('[name=line]').value = 'Ахметов'");
  await secretary.field("new", "41");
  await secretary.field("reason", "Пересчёт");
  await secretary.press("Предложить исправление");
  await secretary.press("Всё равно предложить исправление");
  await chair.press("Исправление");
  await chair.field("slip", code);
  await chair.press("Подтвердить");
  await chair.press("Завершение");
  page = await chair.text();
  expect(page.includes("Берикова. Недействительно") && !page.includes("Вали. Недействительно"), `only the first lot is void: ${page}`);

  // A new protocol arrives while a correction to the old one is pending.
  await propose(secretary, "404");
  await chair.field("reason", "Решение суда");
  await mistype(chair, "/reopen", "Решение суда");
  await chair.write(code);
  await chair.go();
  await typist.press("Приём");
  await typist.write("002");
  await typist.go();
  says(await typist.text(), "Исправление к этому протоколу ожидает решения");
  await typist.narrowPicture("correction-at-stake");
  await typist.field("reason", "Пересчёт");
  await typist.go();
  await secretary.press("Исправление");
  says(await secretary.text(), "404", "Утратило силу без решения");
  await chair.press("Завершение");
  says(await chair.text(), "403 → 404» утратило силу без решения");
  console.log("two ties: typed again, settled by a lot and a ruling, and corrected");

  // A third evening, with look-alike names, and a station to which nobody came.
  for (const { browser } of people.splice(0)) await browser.close();
  await kill(program);
  ({ program, address, code } = await start(join(work, "doubts")));
  chair = await come(code);
  await chair.field("title", "Выборы президента");
  await chair.value("document.querySelector('[name=date]').value = '2026-12-20', document.querySelector('[name=kind1]').value = 'president'");
  await chair.field("ballot1", "Қ. Ахметов\nК. Ахметов\nБерикова");
  await chair.field("stations", "001; Школа; 400\n1; Клуб; 400");
  await chair.field("chair", "Айгуль Серикова");
  await chair.field("secretary", "Болат Нурланов");
  await chair.field("typists", "Елена Ким\nДанияр Омаров");
  await chair.press("Далее");
  says(await chair.text(), "“001”, “1”", "они разные", "«Қ. Ахметов» и «К. Ахметов»", "они разные");
  await chair.narrowPicture("look-alike");
  expect(!await chair.value("document.querySelector('main form').checkValidity()"), "the setup does not start without the answers");
  await chair.value("document.querySelectorAll('[name=answered]').forEach(box => box.click())");
  await chair.press("Начать");
  secretary = await come((await slips(chair))[0]);
  for (const station of ["001", "1"]) await secretary.receive(station);
  for (const reader of [secretary, chair]) {
    await reader.type("001", { "Қ. Ахметов": 41, "К. Ахметов": 35, Берикова: 25 });
    await reader.type("1", { issued: 0, unused: 400, in_boxes: 0, invalid: 0, "Қ. Ахметов": 0, "К. Ахметов": 0, Берикова: 0 });
    await reader.go();
  }
  await chair.press("Завершение");
  says(await chair.text(), "«1»", "Сверьте с бумагами", "Подсчитано участков: 2 из 2");
  await mistype(chair, "/answer", null);
  await chair.write(code);
  await chair.go();
  await chair.field("slip", code);
  await chair.press("Закрыть приём");
  await chair.press("Подвести итоги");
  says(await chair.text(), "Протокол для подписи");
  console.log("look-alike names and a station of zeros: asked, answered and certified");

  // Nobody has a majority, so the first two stand again.
  says(await chair.text(), "Второй тур", "Қ. Ахметов", "К. Ахметов", "День второго тура");
  await chair.value("document.querySelector('[name=date]').value = '2027-01-03'");
  await mistype(chair, "/runoff", null);
  await chair.write(code);
  await chair.go();
  says(await chair.text(), "Поступило 0 из 2");
  for (const [station, votes] of [["001", { "Қ. Ахметов": 31, "К. Ахметов": 50 }], ["1", { "Қ. Ахметов": 38, "К. Ахметов": 43 }]]) {
    await secretary.receive(station);
    for (const reader of [secretary, chair]) await reader.type(station, votes);
  }
  await chair.press("Завершение");
  await chair.field("slip", code);
  await chair.press("Закрыть приём");
  await chair.press("Подвести итоги");
  await chair.narrowPicture("runoff-result");
  says(await chair.text(), "Второй тур", "избранным кандидат К. Ахметов", "Протокол для подписи");
  console.log("the runoff: started, counted and certified");
} finally {
  program.kill("SIGKILL");
  for (const { browser } of people) await browser.close().catch(() => {});
  rmSync(work, { recursive: true, force: true });
}
