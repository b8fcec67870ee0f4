// Questions and findings with their answers as buttons, and what has been answered.
import { meaningOf, offeredBy, onThePage, told, withControls } from "./advice.js";
import { leadView } from "./corrections.js";
import { button, field, form, h, menu } from "./dom.js";
import { USES, chosenValue, election, gives, typed, used } from "./election.js";
import { pick } from "./files.js";
import { columnMenu } from "./options.js";
import { fateLabel } from "./paper.js";
import { seatColumns } from "./seats.js";
import { choose, reread, setUse, state } from "./state.js";
import { columnWord, tablesOf } from "./tables.js";
import { labelOf, language, words } from "./words.js";

/** The end of a value that a person has to fill in. */
const BLANK = /(^|[=,-])(N|NUMBER|NAME|FILE|DAY|TEXT|…)$/;

const NO_WORDS = { kk: "", ru: "", en: "" };


/** While the count is out of date so are its questions, and a second click would draw the next lot too. @param {Choice[]} choices */
const reply = choices => state.reply && choose(choices);

/** @param {Choice} choice */
function labelOfChoice(choice) {
  const { options, meaning, fate, columns } = choice;
  if (columns) return words()[columns.areCounted ? "countsColumns" : "leavesColumns"](columns);
  // The program's words for these two lead into a command, and make no button.
  if (gives(choice, "accept")) return words().accepts;
  if (gives(choice, "second-round")) return words().isRunoff;
  if (gives(choice, "replace")) return words().recordsProtocols;
  if (fate) return `${fate.name} → ${fateLabel(fate.is)}`;
  if (meaning?.[language()]) return told(meaning[language()].replace(/\bNAME\b/, "…"));
  return options.map(([name, value]) => meaningOf([name, value.replace(BLANK, "$1")])).join("; ");
}

/** What an answer does, where its label is only a reply such as "yes". @param {Choice} choice */
function effectOf({ options, meaning }) {
  const said = options.filter(([name, value]) => !["accept", "lot", "ruling", "confirm", "missing", "amends-constitution"].includes(name) && !BLANK.test(value) && !/^(.*)=\1$/.test(value));
  return meaning?.[language()] && said.length > 0 && h("small", {}, said.map(meaningOf).join("; "));
}

/** @param {Choice} choice @param {() => unknown} [click] Without one it sends its form. */
const answerButton = (choice, click) =>
  h("button", { type: click ? "button" : "submit", class: "answer", click, "data-options": choice.options.map(typed).join(" ") }, labelOfChoice(choice), effectOf(choice));

/** @param {Choice} choice */
export const choiceButton = choice => answerButton(choice, () => reply([choice]));

/** The files of votes. */
function fileMenu() {
  const paths = used("votes").flatMap(({ name, isFolder, members }) => isFolder ? members.map(member => `${name}/${member.name}`) : [name]);
  return menu(["", ...paths].map(path => [path, path || words().choose]), "", () => {}, { required: "" });
}

/** The label and the control for what an answer leaves blank. @param {Setting} setting @returns {[string, HTMLInputElement | HTMLSelectElement] | undefined} */
function blankOf([name, value]) {
  const [w, kind, tables] = [words(), BLANK.exec(value)?.[2], state.reply ? tablesOf(state.reply) : []];
  if (!kind) return undefined;
  if (name === "second-round") return [w.uses[name], fileMenu()];
  if (name === "column" && value.endsWith("=N") && tables.length > 0) return [w.column, columnMenu(tables)];
  // There is one reason for all that is accepted, so a second finding adds to the first one's.
  const input = h("input", { type: kind === "DAY" ? "date" : "text", required: true, value: name === "reason" && chosenValue(name), list: kind === "NAME" && "known-names" });
  return [name === "second-date" ? w.fields[name] : name === "decided-by" || name === "decided-on" ? w.options[name] : labelOf({ ...w.blanks, NUMBER: w.blanks.N, "…": w.value }, kind), input];
}

/** @param {Answer} answer */
function answerView(answer) {
  const { options, meaning, complete } = answer;
  if (complete) return choiceButton(answer);
  const file = options.find(([name, value]) => value === "FILE" && USES.includes(name) && name !== "second-round");
  if (file) return answerButton(answer, () => pick(file[0]));
  const blanks = options.map(setting => blankOf(setting));
  const filled = () => options.map(([name, value], at) =>
    /** @type {Setting} */ ([name, value.replace(BLANK, (_, before) => before + blanks[at]?.[1].value.trim())]));
  return form(() => reply([{ options: filled(), meaning }]), blanks.map(one => one && field(...one)), answerButton(answer));
}

/** Several are drawn at once, in the order in which they are ticked. @param {Question} question */
function severalView({ answers, choose: number }) {
  /** @type {Answer[]} */
  let ticked = [];
  const confirm = button(words().chooseSeveral({ count: number }), () => reply(ticked), { disabled: true, class: "main" });
  /** @param {Answer} answer */
  const tick = answer => {
    ticked = ticked.includes(answer) ? ticked.filter(other => other !== answer) : [...ticked, answer];
    confirm.disabled = ticked.length !== number;
  };
  return [answers.map(answer => h("label", { class: "tick" }, h("input", { type: "checkbox", change: () => tick(answer) }), answer.meaning[language()])), confirm];
}

/** The file, its line or the option that a question is about. @param {string} place */
function placeView(place) {
  const [, file, line] = /^(.+):(\d+)$/.exec(place) ?? [];
  return h("small", { class: "place" }, file ? words().place({ file, line }) : withControls(place));
}

/** @param {Question} question */
export function questionView(question) {
  const text = question.answers.some(one => gives(one, "lower-commissions")) ? words().whoSigns : question.text[language()];
  // The question of a figure has itself for its answer.
  const answers = question.answers.map(answer => answer.meaning[language()] === text ? { ...answer, meaning: NO_WORDS } : answer);
  // A figure that the law asks for may stand in a column that was not recognised.
  const role = answers.some(one => gives(one, "voters")) ? "on_list" : answers.some(one => gives(one, "present")) && "present";
  if (role && state.reply?.error?.undecided && state.reply.reading?.tables.some(({ areTotals }) => areTotals)) {
    answers.push({ options: [["column", `${role}=N`]], meaning: NO_WORDS, complete: false });
  }
  if (state.reply?.error?.further.en.includes("--replace")) {
    answers.push({ options: [["replace", "yes"], ["reason", "TEXT"], ["decided-by", "TEXT"], ["decided-on", "DAY"]], meaning: NO_WORDS, complete: false });
  }
  const buttons = question.choose > 1 ? severalView(question) : answers.toSorted((one, other) => +other.complete - +one.complete).map(answerView);
  return h("div", { class: "card question", role: "group", "aria-label": told(text) },
    h("p", {}, told(text)), question.place && placeView(question.place), answers.length > 0 && h("div", { class: "answers" }, buttons));
}

/** A question that the page asks itself. @param {string} id @param {string} text @param {HTMLElement[]} buttons */
const ownQuestion = (id, text, buttons) => h("div", { id, class: "card question", role: "group", "aria-label": text }, h("p", {}, text), h("div", { class: "answers" }, buttons));

/** @param {Item} item */
export function runoffQuestion(item) {
  const w = words();
  return ownQuestion("ask-runoff", w.askRunoff(item), [
    button(w.isRunoff, () => setUse(item, "second-round"), { id: "is-runoff", class: "answer" }),
    button(w.isSameRound, () => setUse(item, "votes"), { id: "is-same-round", class: "answer" }),
    button(w.leaveFileOut, () => setUse(item), { id: "leave-out", class: "answer" }),
  ]);
}

/** Offers the roles that give each constituency its own seats, if a table seems to have them. */
export function seatsQuestion() {
  const found = state.reply && seatColumns(state.reply);
  if (!found) return undefined;
  const [w, { table, seats, place }] = [words(), found];
  /** @param {string} role @param {Column} column @returns {Choice} */
  const giving = (role, column) => ({ options: [["column", `${role}=${columnWord(table, column)}`]] });
  // Only a rule of one's own shares out seats by constituency.
  const roles = [giving("seats", seats), giving("constituency", place), ...election.fields.kind === "custom" ? [] : [{ options: [/** @type {Setting} */ (["rule", "party-list"])] }]];
  const accept = h("button", { type: "button", id: "own-seats", class: "answer", click: () => state.reply && reread(roles) },
    w.hasOwnSeats, h("small", {}, roles.flatMap(({ options }) => options.map(meaningOf)).join("; ")));
  return ownQuestion("ask-seats", w.askSeats({ seats: seats.header || seats.position, place: place.header || place.position }), [accept, choiceButton(giving("none", seats))]);
}

/** @param {Finding} finding @param {Answer[]} acceptances They are folded away, since a figure is more often mistyped than wrong in the protocol. */
export function findingView(finding, acceptances = []) {
  const w = words();
  const given = election.choices.flatMap(({ options }) => options.map(typed));
  const [offered, lead] = [offeredBy(finding).filter(({ options }) => !given.includes(typed(options[0]))), leadView(finding)];
  const { station, place } = finding;
  const where = [station && `${w.roles.station} ${station}`, place && place[0] !== "election.toml" && w.place({ file: place[0], line: `${place[1]}` })].filter(Boolean);
  const help = finding.code in w.help ? labelOf(w.help, finding.code) : onThePage(finding.help[language()]);
  return h("div", { class: `card ${finding.blocking ? "bad" : finding.warning ? "warn" : ""}`, "data-code": finding.code },
    h("p", {}, told(finding.text[language()])),
    where.length > 0 && h("small", {}, where.join(" · ")),
    help && (offered.length === 0 || finding.blocking) && h("small", {}, help),
    (lead || offered.length > 0) && h("div", { class: "answers" }, lead, offered.map(choiceButton)),
    acceptances.length > 0 && h("details", { class: "acceptance" }, h("summary", {}, w.acceptTitle), acceptances.map(answerView)));
}

export function choicesView() {
  const w = words();
  /** @param {Choice} choice */
  const undo = choice => (gives(choice, "column", "skip", "only", "same", "invalid") ? reread : choose)([], other => other === choice);
  return election.choices.length > 0 && [h("h3", {}, w.choicesTitle), h("ul", { id: "choices", class: "items choices" }, election.choices.map(choice =>
    h("li", {},
      h("span", {}, labelOfChoice(choice), effectOf(choice)),
      button(w.undo, () => undo(choice), { class: "quiet", "aria-label": `${w.undo}: ${labelOfChoice(choice)}` }))))];
}
