// The second step: how the files were read, and what stands in the way of a result.
import { onThePage, sentence, told } from "./advice.js";
import { correctionsView, findingsNow, misfitView, stationSearch } from "./corrections.js";
import { button, fill, h, heading, suggestions } from "./dom.js";
import { chosenValue, contestedUse, possibleRunoffs, used } from "./election.js";
import { knownNames, optionForm } from "./options.js";
import { ballotPaperView } from "./paper.js";
import { choiceButton, choicesView, findingView, questionView, runoffQuestion, seatsQuestion } from "./questions.js";
import { choose, recount, state } from "./state.js";
import { tableView } from "./table.js";
import { spotsOf, tablesOf } from "./tables.js";
import { labelOf, language, words } from "./words.js";

/** @param {Stop} stop @param {() => unknown} again */
export const stopView = ({ why, detail }, again = recount) => h("div", { class: why === "cancelled" ? "card stop" : "card stop bad" },
  h("p", {}, words().stops[why]), detail && h("pre", {}, detail),
  why !== "unsupported" && why !== "unreadable" && h("div", { class: "answers" }, button(words().tryAgain, again, { id: "try-again" })));

/** @param {Refusal} error */
export function messageView({ text, input }) {
  return h("div", { class: "card bad message" }, h("p", {}, told((input?.text ?? text)[language()].trim())), input && [
    h("small", {}, input.line ? words().place({ file: input.file, line: `${input.line}` }) : input.file),
    input.written && h("pre", {}, input.written),
    h("small", {}, sentence(onThePage(input.help[language()]))),
    input.sheets.length > 0 && h("div", { class: "answers" }, input.sheets.map(sheet => choiceButton({ options: [["sheet", sheet]] }))),
  ]);
}

/** @param {Warnings} warnings @param {Finding[]} shown Those that stand elsewhere on the page. @param {Question[]} questions */
export function warningsView({ count, first }, shown, questions = []) {
  const own = first.filter(finding => !shown.some(other => other.text.en === finding.text.en));
  return [
    own.map(finding => findingView(finding, questions.find(({ text }) => text.en === finding.text.en)?.answers)),
    count > first.length && h("p", { class: "aside" }, words().moreFindings({ count: count - first.length })),
  ];
}

/** What a refusal says beside its questions and the answers that are buttons. @param {Refusal} error */
function furtherView({ text, further, questions, undecided }) {
  if (undecided && questions.length > 0) return undefined;
  const rest = onThePage((undecided ? text : further)[language()]);
  return rest && h("details", { id: "further", open: questions.every(({ answers }) => answers.length < 2) }, h("summary", {}, words().further), h("pre", {}, rest));
}

/** @param {Refusal} error */
function refusalView(error) {
  const w = words();
  if (error.questions.length === 0 && !error.undecided) return [misfitView(error) ?? messageView(error), warningsView(error.warnings, [])];
  return [
    error.questions.filter(({ text }) => !error.warnings.first.some(one => one.text.en === text.en)).map(questionView),
    warningsView(error.warnings, [], error.questions),
    furtherView(error),
    error.undecided && !chosenValue("provisional")
      && h("p", { class: "row aside" }, button(w.provisional, () => choose([{ options: [["provisional", "yes"]] }]), { id: "provisional", class: "quiet" })),
  ];
}

function readingBody() {
  const [w, { reply }, contested] = [words(), state, contestedUse()];
  if (reply?.stop) return [stopView(reply.stop), choicesView()];
  if (contested) return [h("div", { class: "card bad" }, h("p", {}, w.contested({ use: labelOf(w.uses, contested) }))), correctionsView()];
  if (possibleRunoffs().length > 0) return runoffQuestion(possibleRunoffs()[0]);
  if (!reply || used("votes").length === 0) return h("p", { class: "waiting" }, used("votes").length > 0 ? w.work.counting : w.readingWaits);
  const { error, reading } = reply;
  const refused = error?.warnings.first.map(({ text }) => text.en) ?? [];
  const looseEnds = reading?.looseEnds.filter(({ text }) => !refused.includes(text.en)) ?? [];
  const tables = tablesOf(reply);
  const spots = findingsNow().flatMap(finding => spotsOf(finding, tables));
  return [
    seatsQuestion() ?? (error && refusalView(error)),
    tables.map(table => tableView(table, spots)),
    ballotPaperView(reading?.papers ?? [], tables),
    looseEnds.length > 0 && [h("h3", {}, w.looseEndsTitle), looseEnds.map(finding => findingView(finding))],
    correctionsView(),
    choicesView(),
    h("div", { class: "folded" },
      reading?.lines[language()] && h("details", { id: "in-words" }, h("summary", {}, w.inWords), h("pre", {}, onThePage(reading.lines[language()]))),
      stationSearch(),
      optionForm(tables)),
    suggestions("known-names", knownNames(tables)),
  ];
}

export function showReading() {
  fill("reading", used("result").length === 0 && [heading("reading", "2", words().readingTitle, words().readingAbout), h("div", {}, readingBody())]);
}
