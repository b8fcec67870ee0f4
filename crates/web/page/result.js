// The third step: the report, the protocol, the downloads, and the command that gives the same.
import { withControls } from "./advice.js";
import { button, byId, fill, h, heading, save } from "./dom.js";
import { command, commandLine, correctionsFile, lackingFields, used } from "./election.js";
import { messageView, stopView, warningsView } from "./reading.js";
import { hasUnsavedWork, isSaved, markSaved, perform, state, unusedItems } from "./state.js";
import { labelOf, language, words } from "./words.js";

/** Makes the report or the protocol a part of this page, with one choice of language and one scroll bar. @param {HTMLIFrameElement} frame */
function adopt(frame) {
  const inner = /** @type {Window} */ (frame.contentWindow);
  const root = inner.document.documentElement;
  root.querySelectorAll(".top").forEach(top => /** @type {HTMLElement} */ (top).style.setProperty("display", "none"));
  root.dataset.language = language();
  inner.dispatchEvent(new Event("hashchange"));
  new ResizeObserver(() => requestAnimationFrame(() => { frame.style.height = `${root.offsetHeight}px`; })).observe(root);
  // The frame has no address of its own, so its links would lead to this page. The files that it names are in the download.
  root.querySelectorAll("a[href]:not([href^='#'])").forEach(link => link.removeAttribute("href"));
  inner.addEventListener("click", event => {
    const target = /** @type {Element} */ (event.target).closest("a")?.getAttribute("href");
    if (!target || event.defaultPrevented) return;
    event.preventDefault();
    inner.location.hash = target;
  });
}

/** The file that a request makes; else it is said why there is none. @param {Asked} asked @param {() => unknown} again */
async function made(asked, again) {
  fill("trouble");
  const reply = await perform("packing", asked);
  if (reply?.stop || reply?.error) fill("trouble", reply.stop && stopView(reply.stop, again), reply.error && messageView(reply.error));
  return reply?.made[0];
}

/** Whether the user has the result, and would lose the election folder by leaving. */
const lacksElection = () => isSaved("result") && hasUnsavedWork();

/** @param {"result" | "election"} what @param {Result} result */
async function download(what, result) {
  const archive = await made({ to: `pack-${what}`, command: command(), folder: `${nameOf(result)}-${what}` }, () => download(what, result));
  if (!archive) return;
  save(archive, "application/zip");
  markSaved(what);
  byId("unsaved").hidden = !lacksElection();
  showReady(result);
}

/** @param {"report" | "protocol"} name @param {boolean} prints */
async function showSheet(name, prints = false) {
  const sheet = byId("sheet");
  const page = name === "report" ? state.reply?.made[0] : await made({ to: "print", command: command(), language: language() }, () => showSheet(name, prints));
  const srcdoc = await page?.blob.text();
  // The election may have changed meanwhile.
  if (!srcdoc || !sheet.isConnected) return;
  for (const one of ["report", "protocol"]) byId(`show-${one}`).setAttribute("aria-pressed", `${one === name}`);
  const frame = h("iframe", { id: "frame", title: words()[name], scrolling: "no", srcdoc });
  frame.addEventListener("load", () => {
    adopt(frame);
    // The report's assumptions and findings name the options that change them. The protocol is printed as it is.
    for (const element of name === "report" && frame.contentDocument?.querySelectorAll(".assumed li, tr[class] > td") || []) {
      const text = element.firstChild;
      if (text?.nodeValue?.includes("--")) text.nodeValue = withControls(text.nodeValue);
    }
    if (prints) frame.contentWindow?.print();
  });
  sheet.replaceChildren(frame);
}

export function unusedView() {
  const unused = unusedItems();
  return unused.length > 0 && h("div", { class: "card warn", id: "unused" }, h("p", {}, words().unused({ names: unused.map(({ name }) => name).join(", ") })));
}

/** What the result rests on, with the way to whatever is still open. @param {Finding} basis */
function basisView({ text, values }) {
  const w = words();
  const isReconciled = Object.values(values?.ballots ?? {})[0] === "reconciled";
  const lead = (/** @type {string} */ label, /** @type {string} */ id) => document.getElementById(id) && button(label, () => byId(id).focus(), { class: "quiet" });
  return h("p", { class: "row basis" }, h("span", { id: "basis" }, text[language()]), lead(w.checkPaper, "confirm-paper"), !isReconciled && lead(w.enterControls, "expect-ballots"));
}

const partName = () => command().options.find(([option]) => option === "part")?.[1];

/** The beginning of the names of the downloads. @param {Result} result */
const nameOf = result => [result.id, partName()].join(" ").replace(/[^\p{L}\p{N}_]+/gu, " ").trim().replaceAll(" ", "-") || "saylau";

/** The bar is needed only while the result is below the screen. */
const readyWatcher = new IntersectionObserver(entries => {
  for (const { isIntersecting, boundingClientRect } of entries) byId("ready").classList.toggle("reached", isIntersecting || boundingClientRect.top < 0);
});

/** Shows at the edge of the screen that a result is ready. @param {Result | null | undefined} result */
function showReady(result) {
  const w = words();
  readyWatcher.disconnect();
  if (!result) return fill("ready");
  const warnings = result.warnings.count > 0 ? ` (${w.warningCount(result.warnings)})` : "";
  fill("ready",
    h("span", {}, lacksElection() ? w.electionUnsaved : `${result.provisional ? w.isProvisional : w.isReady} ${result.headline[language()].split("\n")[0]}${warnings}`),
    button(w.showResult, () => byId("result").scrollIntoView(), { id: "ready-show" }),
    button(lacksElection() ? w.saveElection : w.saveResult, () => download(lacksElection() ? "election" : "result", result), { id: "ready-save", class: "main" }));
  readyWatcher.observe(byId("save-result"));
}

/** @param {Result} result @param {Reading | null | undefined} reading */
function resultBody(result, reading) {
  const w = words();
  const part = partName();
  const corrections = correctionsFile();
  const name = nameOf(result);
  return [
    h("div", {},
      h("p", { class: "headline", id: "headline" }, result.headline[language()].split("\n")[0]),
      result.basis && basisView(result.basis),
      result.provisional && h("div", { class: "card warn" }, h("p", {}, w.isProvisional)),
      unusedView(),
      warningsView(result.warnings, reading?.looseEnds ?? []),
      h("p", { class: "row" },
        button(w.saveResult, () => download("result", result), { id: "save-result", class: "main" }),
        button(w.saveElection, () => download("election", result), { id: "save-election" }),
        button(w.printProtocol, () => showSheet("protocol", true), { id: "print" })),
      h("div", { id: "unsaved", class: "card warn", role: "alert", hidden: !lacksElection() }, h("p", {}, w.electionUnsaved)),
      h("p", { class: "aside" }, w.savingAbout),
      part && h("p", { class: "notice", id: "to-sign" }, w.signPart),
      reading?.namesVoters && h("div", { class: "card warn", id: "private" }, h("p", {}, w.namesVoters)),
      h("div", { id: "trouble", role: "alert", hidden: true }),
      h("details", { id: "as-command" }, h("summary", {}, w.commandTitle),
        h("pre", { id: "command" }, commandLine(command(), `${name}-result`).map((piece, at) => [at > 0 && " ", h("span", {}, piece)])),
        corrections && button(w.saveFile(corrections), () => save(corrections, "text/csv"), { id: "save-corrections", class: "quiet" })),
      h("p", { class: "aside" }, "SHA-256 record.json ", h("code", { id: "sha256" }, result.sha256))),
    h("div", { class: "viewer" },
      h("p", { class: "tabs" }, button(w.report, () => showSheet("report"), { id: "show-report" }), button(w.protocol, () => showSheet("protocol"), { id: "show-protocol" })),
      h("div", { id: "sheet" })),
  ];
}

/** Why there is no result yet. */
function awaited() {
  const [w, lacking] = [words(), lackingFields()];
  if (used("votes").length === 0) return w.resultWaits;
  if (lacking.length > 0) return [`${w.fillIn} `, lacking.map(name => button(labelOf(w.fields, name), () => byId(`field-${name}`).focus(), { class: "quiet" }))];
  return state.reply ? w.settleFirst : w.work.counting;
}

export function showResult() {
  const { result, reading } = state.reply ?? {};
  fill("result", used("result").length === 0 && [
    heading("result", "3", words().resultTitle, words().resultAbout),
    result ? resultBody(result, reading) : h("div", {}, h("p", { class: "waiting" }, awaited())),
  ]);
  showReady(used("result").length === 0 ? result : undefined);
  if (result) showSheet("report");
}
