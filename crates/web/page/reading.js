// The second step: how the files were read, and what stands in the way of a result.
import { button, fill, h, heading } from "./dom.js";
import { chosenValue, contestedUse, used } from "./election.js";
import { choicesView, findingView, optionForm, questionView } from "./questions.js";
import { choose, recount, state } from "./state.js";
import { tableView, tablesOf } from "./table.js";
import { labelOf, language, whole, words } from "./words.js";

/** So many ballot papers of a contest are shown until a person asks for all. */
const PAPERS = 6;

/** @param {Stop} stop @param {() => unknown} again */
export const stopView = ({ why, detail }, again = recount) => h("div", { class: why === "cancelled" ? "card stop" : "card stop bad" },
  h("p", {}, words().stops[why]), detail && h("pre", {}, detail),
  why !== "unsupported" && why !== "unreadable" && h("div", { class: "answers" }, button(words().tryAgain, again, { id: "try-again" })));

/** @param {Refusal} error */
export const messageView = error => h("div", { class: "card bad message" }, h("pre", {}, error.text[language()].trim()));

/** @param {Warnings} warnings @param {Finding[]} shown Those that stand elsewhere on the page. */
export function warningsView({ count, first }, shown) {
  const own = first.filter(finding => !shown.some(other => other.text.en === finding.text.en));
  return [own.map(findingView), count > first.length && h("p", { class: "aside" }, words().moreFindings(count - first.length))];
}

/** @param {Refusal} error */
function refusalView(error) {
  const w = words();
  if (error.questions.length === 0 && !error.undecided) return [messageView(error), warningsView(error.warnings, [])];
  return [
    error.questions.filter(({ text, answers }) => answers.length > 0 || !error.warnings.first.some(one => one.text.en === text.en)).map(questionView),
    warningsView(error.warnings, []),
    h("details", { id: "whole-message", open: error.warnings.count === 0 && error.questions.every(({ answers }) => answers.length === 0) },
      h("summary", {}, w.wholeMessage), h("pre", {}, error.text[language()].trim())),
    error.undecided && !chosenValue("provisional")
      && h("p", { class: "row aside" }, button(w.provisional, () => choose([{ options: [["provisional", "yes"]] }]), { id: "provisional" })),
  ];
}

/** @param {Paper} paper @param {boolean} isNamed */
function paperView({ place, votes }, isNamed) {
  const rows = votes[language()];
  const most = rows.reduce((highest, [, count]) => Math.max(highest, count), 1);
  const called = /^\d+$/.test(place.en) ? words().constituency(place.en) : place[language()];
  return h("table", { class: "paper" }, h("caption", { class: !isNamed && "unseen" }, called), h("tbody", {}, rows.map(([name, count]) =>
    h("tr", {}, h("th", { scope: "row" }, name), h("td", { class: "bar" }, h("i", { style: `width: ${100 * count / most}%` })), h("td", {}, whole(count))))));
}

/** @param {Paper[]} papers */
function papersView(papers) {
  const contests = [...new Set(papers.map(({ contest }) => contest))].map(contest => papers.filter(paper => paper.contest === contest));
  // A runoff may be held in only one of them.
  const constituencies = new Set(contests.filter(own => own.length > 1).flat().map(({ place }) => place.en));
  return h("div", { class: "contests" }, contests.map(own => {
    const list = h("div", { class: "papers", tabindex: "-1" }, own.slice(0, PAPERS).map(paper => paperView(paper, constituencies.has(paper.place.en))));
    const more = button(words().allPapers(own.length), () => {
      for (const paper of own.slice(PAPERS)) list.append(paperView(paper, true));
      list.focus({ preventScroll: true });
      more.remove();
    }, { class: "quiet" });
    return h("div", { class: own.length > 1 && "wide" }, contests.length > 1 && h("h4", {}, own[0].title[language()]), list, own.length > PAPERS && more);
  }));
}

function readingBody() {
  const [w, { reply }, contested] = [words(), state, contestedUse()];
  if (reply?.stop) return [stopView(reply.stop), choicesView()];
  if (contested) return h("div", { class: "card bad" }, h("p", {}, w.contested(labelOf(w.uses, contested))));
  if (!reply || used("votes").length === 0) return h("p", { class: "waiting" }, used("votes").length > 0 ? w.work.counting : w.readingWaits);
  const { error, reading } = reply;
  const refused = error?.warnings.first.map(({ text }) => text.en) ?? [];
  const looseEnds = reading?.looseEnds.filter(({ text }) => !refused.includes(text.en)) ?? [];
  return [
    error && refusalView(error),
    tablesOf(reply).map((table, number, all) => tableView(table, number, all)),
    reading && reading.papers.length > 0 && [h("h3", {}, w.paperTitle), papersView(reading.papers)],
    looseEnds.length > 0 && [h("h3", {}, w.looseEndsTitle), looseEnds.map(findingView)],
    choicesView(),
    h("div", { class: "folded" },
      reading?.lines[language()] && h("details", { id: "in-words" }, h("summary", {}, w.inWords), h("pre", {}, reading.lines[language()])),
      optionForm()),
  ];
}

export function showReading() {
  fill("reading", used("result").length === 0 && [heading("reading", "2", words().readingTitle, words().readingAbout), h("div", {}, readingBody())]);
}
