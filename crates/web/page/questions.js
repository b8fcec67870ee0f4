// Questions and loose ends with their answers as buttons, what has been answered, and a form for any other option.
import { button, form, h, menu } from "./dom.js";
import { FLAGS, USES, chosenValue, election, typed } from "./election.js";
import { pick } from "./files.js";
import { choose, state } from "./state.js";
import { roleGiven } from "./table.js";
import { labelOf, language, words } from "./words.js";

/** The end of a value that a person has to fill in. */
const BLANK = /(^|[=,-])(N|NAME|FILE|DAY|TEXT|…)$/;

/** While the count is out of date so are its questions, and a second click would draw the next lot too. @param {Choice[]} choices */
const reply = choices => state.reply && choose(choices);

/** The program begins its phrases in lower case. @param {string} text */
const sentence = text => text.charAt(0).toUpperCase() + text.slice(1);

/** @param {Setting} setting */
function meaningOf([name, value]) {
  const [w, given] = [words(), roleGiven({ options: [[name, value]] })];
  const [, left, right] = /^([^=]*)=(.*)$/s.exec(value) ?? [];
  if (given) return given.role === "none" ? w.ignoresColumn(given.columns) : w.givesRole(given.columns, labelOf(w.roles, given.role));
  if (left && name === "skip") return w.skips(left, right);
  if (left && name === "only") return w.keeps(left, right);
  if (name === "provisional") return w.provisional;
  return name in w.options ? `${labelOf(w.options, name)}: ${value}` : typed([name, value]);
}

/** @param {Choice} choice */
function labelOfChoice({ options, meaning }) {
  // The program's words for this one lead into a command, and make no button.
  if (options[0][0] === "accept") return words().accepts;
  return meaning?.[language()] ? sentence(meaning[language()]) : options.map(meaningOf).join("; ");
}

/** @param {Choice} choice @param {() => unknown} [click] Without one it sends its form. */
const answerButton = (choice, click) =>
  h("button", { type: click ? "button" : "submit", class: "answer", click }, labelOfChoice(choice), h("code", {}, choice.options.map(typed).join(" ")));

/** @param {Answer} answer */
function answerView(answer) {
  const { options, meaning, complete } = answer;
  if (complete) return answerButton(answer, () => reply([answer]));
  const file = options.find(([name, value]) => value === "FILE" && USES.includes(name));
  if (file) return answerButton(answer, () => pick(file[0]));
  const inputs = options.map(([name, value]) => {
    const blank = BLANK.exec(value)?.[2];
    // There is one reason for all that is accepted, so a second finding adds to the first one's.
    return blank ? h("input", { type: blank === "DAY" ? "date" : "text", required: true, value: name === "reason" && chosenValue(name), "data-blank": blank }) : undefined;
  });
  const filled = () => options.map(([name, value], at) =>
    /** @type {Setting} */ ([name, inputs[at] ? value.replace(BLANK, (_, before) => before + inputs[at]?.value.trim()) : value]));
  return form(() => reply([{ options: filled(), meaning }]),
    inputs.map(input => input && h("label", {}, h("span", {}, labelOf(words().blanks, input.dataset.blank ?? "")), input)), answerButton(answer));
}

/** Several are drawn at once, in the order in which they are ticked. @param {Question} question */
function severalView({ answers, choose: number }) {
  /** @type {Answer[]} */
  let ticked = [];
  const confirm = button(words().chooseSeveral(number), () => reply(ticked), { disabled: true, class: "main" });
  /** @param {Answer} answer */
  const tick = answer => {
    ticked = ticked.includes(answer) ? ticked.filter(other => other !== answer) : [...ticked, answer];
    confirm.disabled = ticked.length !== number;
  };
  return [answers.map(answer => h("label", { class: "tick" }, h("input", { type: "checkbox", change: () => tick(answer) }), answer.meaning[language()])), confirm];
}

/** @param {Question} question */
export function questionView(question) {
  const text = question.text[language()];
  // The question of a figure has itself for its answer.
  const answers = question.answers.map(answer => answer.meaning[language()] === text ? { ...answer, meaning: { kk: "", ru: "", en: "" } } : answer);
  return h("div", { class: "card question", role: "group", "aria-label": text }, h("p", {}, text),
    answers.length > 0 && h("div", { class: "answers" }, question.choose > 1 ? severalView(question) : answers.toSorted((one, other) => +other.complete - +one.complete).map(answerView)));
}

/** A finding names the options that settle it within its sentence. What stands in quotation marks is from the files. @param {Finding} finding @returns {Choice[]} */
function offeredBy({ text }) {
  const found = [...text.en.matchAll(/“[^”]*”|--(column|skip|only|same|invalid) ((?:'[^']*'|"[^"]*"|\\.|[\p{L}\p{N}=_-]|[.,](?=[\p{L}\p{N}]))+)/gu)];
  const unquoted = (/** @type {string} */ word) => word.replace(/'([^']*)'|"([^"]*)"|\\(.)/g, "$1$2$3");
  return found.filter(([, name]) => name).map(([, name, word]) => ({ options: [[name, unquoted(word)]] }));
}

/** @param {Finding} finding */
export function findingView(finding) {
  const [offered, help] = [offeredBy(finding), finding.help[language()]];
  return h("div", { class: `card ${finding.blocking ? "bad" : finding.warning ? "warn" : ""}` },
    h("p", {}, sentence(finding.text[language()])),
    finding.place && h("small", {}, words().place(...finding.place)),
    help && offered.length === 0 && h("small", {}, help),
    offered.length > 0 && h("div", { class: "answers" }, offered.map(choice => answerButton(choice, () => reply([choice])))));
}

export function choicesView() {
  const w = words();
  return election.choices.length > 0 && [h("h3", {}, w.choicesTitle), h("ul", { class: "items choices" }, election.choices.map(choice =>
    h("li", {},
      h("span", {}, labelOfChoice(choice), h("code", {}, choice.options.map(typed).join(" "))),
      button(w.undo, () => choose([], other => other === choice), { class: "quiet", "aria-label": `${w.undo}: ${labelOfChoice(choice)}` }))))];
}

/** What a value of each option looks like. The empty name stands for any option of the command. */
const SAMPLES = {
  skip: "status=cancelled", only: "status=cast", invalid: "torn", same: "Akhmetv=Akhmetov", withdrawn: "Valiev", sheet: "Sheet2", contest: "Mayor",
  "votes-each": "2", encoding: "windows-1251", "decided-on": "1999-01-12", "decided-by": "", "": "--law 1998",
};

export function optionForm() {
  const w = words();
  const input = h("input", { id: "option-value", type: "text", required: true, placeholder: SAMPLES.skip, autocomplete: "off", autocapitalize: "off" });
  const names = menu(Object.keys(SAMPLES).map(name => [name, name ? labelOf(w.options, name) : w.anyOption]), "skip",
    name => { input.placeholder = labelOf(SAMPLES, name); }, { id: "option-name" });
  const send = () => {
    const [, name = "", value = ""] = names.value ? ["", names.value, input.value.trim()] : /^\s*-*([^\s=]*)[\s=]*(.*?)\s*$/.exec(input.value) ?? [];
    choose([{ options: [[name, FLAGS.includes(name) ? value || "yes" : value.replace(/^(['"])(.*)\1$/, "$2")]] }]);
  };
  return h("details", { id: "more" }, h("summary", {}, w.moreTitle),
    form(send, h("label", {}, h("span", {}, w.option), names), h("label", {}, h("span", {}, w.value), input), h("button", { id: "option-apply" }, w.apply)));
}
