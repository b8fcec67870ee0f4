// Starts the page, and keeps its parts in step with what it knows.
import { told } from "./advice.js";
import { blank } from "./blank.js";
import { cancel } from "./counter.js";
import { button, byId, fill, h } from "./dom.js";
import { ofDrop } from "./dropped.js";
import { command, election, used } from "./election.js";
import { editedField, showFiles } from "./files.js";
import { showReading } from "./reading.js";
import { showResult } from "./result.js";
import { addDropped, changes, hasUnsavedWork, recount, state } from "./state.js";
import { showVerification, verdictOf } from "./verification.js";
import { WORDS, language, words } from "./words.js";

function showFrame() {
  const w = words();
  document.documentElement.lang = language();
  document.title = `Saylau · ${w.title}`;
  fill("top",
    h("div", { class: "top" }, h("b", {}, "Saylau"), h("nav", { "aria-label": w.languages }, Object.entries(WORDS).map(([code, { name }]) =>
      h("a", { id: `language-${code}`, href: `#${code}`, lang: code, "aria-current": code === language() && "true" }, name)))),
    h("div", { class: "hero" }, h("h1", {}, w.title), h("p", {}, w.about)));
  fill("bottom", `Saylau ${state.lists.version} · ${w.footer}`);
}

function showWork() {
  const { work } = state;
  document.body.dataset.work = work ?? "";
  fill("work", work && work !== "starting" && [
    h("label", { for: "progress" }, words().work[work]), h("progress", { id: "progress" }), work !== "listing" && button(words().cancel, cancel, { id: "cancel" }),
  ]);
}

/** For those who do not see that a part of the page has changed. */
function spoken() {
  const { result, error, stop, verification } = state.reply ?? {};
  if (stop) return words().stops[stop.why];
  if (verification) return verdictOf(verification);
  const question = document.querySelector(".question[id]");
  if (question) return question.ariaLabel;
  return told((result?.headline ?? error?.questions[0]?.text ?? error?.input?.text ?? error?.text)?.[language()] ?? "");
}

function showReply() {
  byId("reading").removeAttribute("aria-busy");
  showReading();
  showResult();
  showVerification();
  byId("steps").style.minHeight = "";
  byId("spoken").textContent = spoken();
}

/** The former reading stays, dimmed, so that the page does not jump under a person who corrects it. */
function showStale() {
  byId("steps").style.minHeight = `${byId("steps").offsetHeight}px`;
  if (byId("reading").querySelector(".table, .ballot") && used("votes").length > 0 && used("result").length === 0) byId("reading").setAttribute("aria-busy", "true");
  else showReading();
  showResult();
  showVerification();
}

function showAll() {
  showFrame();
  showFiles();
  showReply();
  showWork();
}

changes.addEventListener("files", () => {
  document.body.classList.toggle("begun", election.items.length > 0);
  showFrame();
  showFiles();
});
changes.addEventListener("stale", showStale);
changes.addEventListener("reply", showReply);
changes.addEventListener("work", showWork);
changes.addEventListener("progress", event => document.getElementById("progress")?.setAttribute("value", `${/** @type {CustomEvent<number>} */ (event).detail}`));

addEventListener("beforeunload", event => (hasUnsavedWork() || (!blank.isSaved && election.items.length === 0)) && event.preventDefault());
// Leaving an edited field starts a count, which would remove the button of steps 2 and 3 before the mouse is released.
// So the field keeps the focus until the click, and the click is repeated on the new button after the count.
/** @param {Event} event */
const buttonBelowField = ({ target }) => editedField() && target instanceof Element && target.closest(":is(#reading, #result, #ready) :is(button[id], button[data-options])");
addEventListener("mousedown", event => buttonBelowField(event) && event.preventDefault());
addEventListener("click", event => {
  const clicked = buttonBelowField(event);
  if (!clicked) return;
  event.stopPropagation();
  event.preventDefault();
  editedField()?.blur();
  const asked = JSON.stringify(command());
  const selector = clicked.id ? `#${clicked.id}` : `[data-options="${CSS.escape(clicked.getAttribute("data-options") ?? "")}"]`;
  const repeat = () => asked === JSON.stringify(command()) && /** @type {HTMLElement | null} */ (document.querySelector(selector))?.click();
  changes.addEventListener("reply", repeat, { once: true });
}, { capture: true });
addEventListener("hashchange", showAll);
addEventListener("keydown", ({ key }) => key === "Escape" && state.work !== "starting" && cancel());
addEventListener("dragover", event => {
  if (!event.dataTransfer?.types.includes("Files")) return;
  event.preventDefault();
  document.body.classList.add("dragging");
});
addEventListener("dragleave", () => document.body.classList.remove("dragging"));
addEventListener("drop", event => {
  document.body.classList.remove("dragging");
  if (!event.dataTransfer?.types.includes("Files")) return;
  event.preventDefault();
  byId("files").scrollIntoView({ block: "nearest" });
  addDropped(ofDrop(event.dataTransfer));
});

showAll();
recount();
