"use strict";
// The page around the program: takes files that are dropped or chosen, and shows what the checks say. Whatever comes from a file
// stands on the page as text only.
(() => {
  const { WORDS, LANGUAGES } = Saylau;
  const at = id => document.getElementById(id);
  const [schema, voteSchema] = ["schema", "vote-schema"].map(id => JSON.parse(at(id).textContent));
  /** How long typing must pause before the files are checked against the new checksum, in milliseconds. */
  const TYPING_PAUSE = 300;
  /** The most outcomes of a contest that are shown without a frame to scroll in. */
  const MAX_UNFRAMED = 6;
  let language = "kk", shown = null;
  /** @type {Promise<Map<string, Uint8Array> | null> | null} The files given last; they resolve to null if they cannot be read. */
  let given = null;
  /** The number of the latest check. An earlier one stops when it sees that it is outdated. */
  let latest = 0;

  /** An element with a class, texts and children; texts are never read as markup. */
  function make(name, className, ...children) {
    const element = document.createElement(name);
    if (className) element.className = className;
    element.append(...children.filter(c => c !== undefined && c !== null));
    return element;
  }

  function speak(chosen) {
    language = chosen;
    document.documentElement.lang = language;
    document.title = WORDS[language].page.title;
    for (const element of document.querySelectorAll("[data-word]")) element.textContent = WORDS[language].page[element.dataset.word];
    for (const button of document.querySelectorAll("[data-language]")) button.setAttribute("aria-pressed", `${button.dataset.language === language}`);
    if (shown) render();
  }

  function difference({ reason, edits, where, expected, found }) {
    const words = WORDS[language].page;
    const list = make("dl", "difference");
    for (const [word, text] of [[words.where, where], [words.must, expected], [words.found, found]]) {
      if (text !== undefined && text !== "") list.append(make("dt", "", word), make("dd", "", `${text}`));
    }
    return [make("p", "reason", reason), ...edits.map(edit => make("p", "edit", edit)), ...(list.children.length ? [list] : [])];
  }

  function checkLine(check) {
    const told = Saylau.tell(check, language, shown.record);
    const tone = { held: "good", failed: "bad", "not-made": "open" }[check.state];
    const right = make("div", "", make("h3", "", told.difference?.reason ?? told.title), ...told.lines.map(line => make("p", "", line)), ...(told.difference ? difference(told.difference).slice(1) : []));
    return make("li", tone, make("span", "state", told.state), right);
  }

  /** Returns the outcomes of a contest, in a frame that scrolls if they are many. @param {{ title: string, lines: string[] }} contest */
  function contestFrame({ title, lines }) {
    const frame = make("div", "");
    for (const line of lines) frame.append(make("p", "", line));
    return lines.length > MAX_UNFRAMED ? Object.assign(frame, { className: "long", tabIndex: 0, role: "region", ariaLabel: title }) : frame;
  }

  function summary({ checks, record, digest, notRead, milliseconds }) {
    const words = WORDS[language].page, verdict = Saylau.verdictOf(checks, record, language);
    at("verdict").textContent = verdict.title;
    const box = make("div", `box ${verdict.tone}`);
    if (record) box.append(make("p", "", Saylau.tellSubject(record, language)));
    // An edited figure says more than the checksums that it breaks, so it comes first.
    const namesFigure = ({ difference: { figure, edits } }) => !!figure || edits?.length > 0;
    const failed = checks.filter(c => c.state === "failed").sort((a, b) => namesFigure(b) - namesFigure(a)).map(c => Saylau.tell(c, language, record));
    if (failed.length) box.append(make("ul", "failed", ...failed.map(told => make("li", "", ...difference(told.difference)))));
    box.append(...verdict.outcomes.map(contestFrame), ...verdict.notes.map(line => make("p", "", line)));
    if (notRead.length) box.append(make("p", "soft", words.notRead.replace("{list}", () => notRead.join(", "))));
    if (digest) box.append(make("p", "", words.digest), make("p", "digest", digest));
    if (record?.roots) {
      const rows = record.roots.map((root, i) => make("tr", "", make("td", "", Saylau.named(record.election.contests[i].title, language) || root.contest), make("td", "digest", root.sha256)));
      const heads = make("tr", "", ...[words.contest, "SHA-256"].map(text => { const th = make("th", "", text); th.scope = "col"; return th; }));
      box.append(make("details", "", make("summary", "", words.roots), make("table", "", make("thead", "", heads), make("tbody", "", ...rows))));
    }
    box.append(make("p", "soft", words.milliseconds.replace("{n}", `${milliseconds}`)));
    at("summary").replaceChildren(box);
    return verdict;
  }

  function render() {
    const words = WORDS[language].page;
    at("busy").textContent = "";
    if (shown.problem) {
      at("verdict").textContent = words[shown.problem];
      for (const id of ["summary", "says", "checks", "never"]) at(id).replaceChildren();
    } else {
      const says = at("says");
      says.replaceChildren();
      // A verdict that finds a difference vouches for no outcome, so what the record says stands apart from it.
      if (summary(shown).tone === "bad" && shown.decided) {
        says.append(make("h2", "", words.says), make("p", "reason", words.saysOnly));
        says.append(...Saylau.outcomeLines(shown.record, language).map(contestFrame));
      }
      at("checks").replaceChildren(make("h2", "", words.checks), make("ol", "checks", ...shown.checks.map(checkLine)));
      const never = Saylau.never(shown.record).map(id => WORDS[language].never[id]);
      at("never").replaceChildren(make("h2", "", words.never), make("ul", "never", ...never.map(text => make("li", "", text))));
    }
    at("report").hidden = false;
  }

  /** @param {number} [milliseconds] */
  const pause = milliseconds => new Promise(resolve => setTimeout(resolve, milliseconds));

  /**
   * Checks files against the entered checksum. Returns what to show, or null once the check is outdated.
   * @param {Map<string, Uint8Array>} all @param {() => boolean} isOutdated
   */
  async function examine(all, isOutdated) {
    const begun = performance.now();
    const { files, proofs, rest, audit, several, notRead } = Saylau.sortFiles(all);
    if (several) return { problem: "several" };
    if (!files && !proofs.size) return { problem: "none" };
    const checks = [];
    const run = Saylau.check({ files, schema, voteSchema, inputs: rest, proofs, audit, root: at("root").value });
    let step = run.next();
    for (; !step.done; step = run.next()) {
      checks.push(step.value);
      at("busy").textContent = `${WORDS[language].page.busy} ${checks.length} / ${Saylau.CHECKS.length}`;
      await pause();
      if (isOutdated()) return null;
    }
    const record = step.value, digest = files ? Saylau.sha256(files.get("record.json")) : undefined;
    const decided = record && checks.every(c => c.id !== "form" || c.state === "held");
    return { checks, record: decided ? record : undefined, decided, digest, notRead, milliseconds: Math.round(performance.now() - begun) };
  }

  /**
   * Withdraws the verdict at once, and checks the given files after `delay` milliseconds. Returns whether the new verdict is shown.
   * @param {number} delay
   */
  async function check(delay) {
    const own = latest += 1, isOutdated = () => own !== latest;
    shown = null;
    at("report").hidden = true;
    at("busy").textContent = WORDS[language].page.busy;
    const [all] = await Promise.all([given, pause(delay)]);
    if (isOutdated()) return false;
    const found = all ? await examine(all, isOutdated) : { problem: "unread" };
    if (isOutdated()) return false;
    shown = found;
    render();
    return true;
  }

  /** Reads the files of a promised list and checks them; what cannot be read is said, not passed over. */
  async function read(promised) {
    given = (async () => {
      const all = new Map();
      for (const [path, file] of await promised) all.set(path, new Uint8Array(await file.arrayBuffer()));
      return all;
    })().catch(() => null);
    if (await check(0)) at("verdict").focus();
  }

  /** All files below a handle that was dropped, with their paths. */
  async function within(handle, prefix) {
    if (handle.kind === "file") return [[prefix + handle.name, await handle.getFile()]];
    const found = [];
    for await (const inside of handle.values()) found.push(...await within(inside, `${prefix}${handle.name}/`));
    return found;
  }

  /** The same of an entry, which other browsers have. */
  async function below(entry, prefix) {
    if (entry.isFile) return [[prefix + entry.name, await new Promise((resolve, reject) => entry.file(resolve, reject))]];
    const reader = entry.createReader(), found = [];
    for (;;) {
      const some = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
      if (!some.length) return found;
      for (const inside of some) found.push(...await below(inside, `${prefix}${entry.name}/`));
    }
  }

  addEventListener("dragover", event => { event.preventDefault(); document.body.classList.add("over"); });
  addEventListener("dragleave", event => { if (!event.relatedTarget) document.body.classList.remove("over"); });
  addEventListener("drop", async event => {
    document.body.classList.remove("over");
    // A checksum may be dragged into its field as text.
    if (event.target === at("root") && !event.dataTransfer.types.includes("Files")) return;
    event.preventDefault();
    // What was dropped is gone after the first wait. On a page opened from a disk Chromium reads no entries, but handles.
    const dropped = [...event.dataTransfer.items].filter(item => item.kind === "file").map(async item => {
      const entry = item.webkitGetAsEntry?.(), file = item.getAsFile();
      const handle = await item.getAsFileSystemHandle?.().catch(() => null);
      return handle ? within(handle, "") : entry ? below(entry, "") : [[file.name, file]];
    });
    await read(Promise.all(dropped).then(lists => lists.flat()));
  });
  at("root").addEventListener("input", () => { if (given) check(TYPING_PAUSE); });
  for (const id of ["folder", "files"]) {
    at(id).addEventListener("click", () => at(`${id}-input`).click());
    at(`${id}-input`).addEventListener("change", async event => {
      const list = [...event.target.files].map(file => [file.webkitRelativePath || file.name, file]);
      event.target.value = "";
      if (list.length) await read(list);
    });
  }
  for (const button of document.querySelectorAll("[data-language]")) {
    button.addEventListener("click", () => { history.replaceState(null, "", `#${button.dataset.language}`); speak(button.dataset.language); });
  }
  const wanted = [location.hash.slice(1), ...(navigator.languages ?? []).map(l => l.slice(0, 2))];
  speak(wanted.find(l => LANGUAGES.includes(l)) ?? "kk");
})();
