// The first step: the files with what each is for, the election and its day.
import { blankView } from "./blank.js";
import { button, field, fill, h, heading, menu } from "./dom.js";
import { holds, ofPicker } from "./dropped.js";
import { USES, addsUp, agenda, election, fieldNames, hasRule, isRequired, questionFieldNames, used } from "./election.js";
import { EXAMPLES, addFiles, begin, hasUnsavedWork, setField, setQuestionField, setUse, state } from "./state.js";
import { labelOf, size, words } from "./words.js";

/** The first lines of the tables that can be added. */
const SHAPES = {
  voters: "station,voters\n101,1900\n102,1750",
  candidates: "name\nAkhmetov\nBerikova",
  commission: "name,role\nA. Abenova,chairperson\nD. Dosanova,secretary\nE. Ermekov,member",
  "lower-commissions": "part,name,role,key\nBurabay,B. Bekov,chairperson,ssh-ed25519 AAAA…",
  lists: "party,position,name\nUnity,1,Abenov\nUnity,2,Bekova",
};

/** Opens the browser's dialog. @param {string} use @param {boolean} isFolder */
export function pick(use, isFolder = false) {
  const input = h("input", { id: "picker", type: "file", multiple: true, webkitdirectory: isFolder, hidden: true });
  input.addEventListener("change", () => input.files && addFiles(ofPicker(input.files), use));
  // Some phones tell of the choice only while the input is in the page.
  document.getElementById("picker")?.remove();
  document.body.append(input);
  input.click();
}

/** @param {Item} item @param {number} at */
function itemRow(item, at) {
  const w = words();
  const bytes = size(item.members.reduce((sum, { blob }) => sum + blob.size, 0));
  /** @type {[string, string][]} */
  const uses = item.part ? [["result", w.aResult], ["votes", w.aPart], ["second-round", w.uses["second-round"]]] : USES.map(use => [use, labelOf(w.uses, use)]);
  const fixed = item.use === "result" && !item.part ? w.aResult : holds(item, "election.toml") && w.anElection;
  return h("li", {},
    h("span", {}, h("b", {}, item.name), h("small", {}, item.part && `${item.part} · `, item.isFolder ? `${w.files({ count: item.members.length })} · ${bytes}` : bytes)),
    fixed ? h("span", { class: "fixed" }, fixed)
      : menu(uses, item.use, use => setUse(item, use), { id: `use-${at}`, "aria-label": w.useOf(item) }),
    button("×", () => setUse(item), { id: `remove-${at}`, class: "remove", "aria-label": w.remove(item), title: w.remove(item) }));
}

/** @param {string} name */
function control(name) {
  const [w, value, id] = [words(), election.fields[name] ?? "", `field-${name}`];
  const isStv = hasRule("stv");
  /** @type {Record<string, [string[], Record<string, string>]>} */
  const menus = {
    kind: [state.lists.kinds, w.kinds],
    law: [state.lists.laws, {}],
    rule: [state.lists.rules, w.rules],
    "threshold-in": [["nation"], w.thresholdInValues],
    method: [isStv ? ["scotland", "portland"] : ["largest-remainders", "d-hondt", "sainte-lague"], w.methods],
  };
  if (name in menus) {
    const [values, labels] = menus[name];
    const unset = name === "law" ? w.lawOfTheDay : name === "threshold-in" ? labels.constituency : w.choose;
    return menu(["", ...values].map(one => [one, one ? labelOf(labels, one) : unset]), value, one => setField(name, one), { id });
  }
  const isDay = name.endsWith("date");
  const isNumber = ["seats", "voters", "present"].includes(name);
  const input = h("input", { id, value, type: isDay ? "date" : "text", max: isDay && "9999-12-31", inputmode: isNumber && "numeric", autocomplete: "off" });
  // While its year is typed, a day goes through the years 1, 19 and 199.
  input.addEventListener("change", () => setField(name, isDay && input.value.startsWith("0") ? "" : input.value.trim()));
  return input;
}

/** @param {string} name */
function fieldView(name) {
  const [w, input] = [words(), control(name)];
  input.required = isRequired(name);
  return field(labelOf(w.fields, name) + (input.required ? ` (${w.required})` : ""), input);
}

/** The rule, the seats and the threshold of one question. @param {Asking} question @param {number} at */
function questionRow(question, at) {
  const [w, { title, isMotion }] = [words(), question];
  const view = (/** @type {string} */ name) => {
    const [id, value] = [`question-${at}-${name}`, election.questionFields.get(title)?.[name] ?? ""];
    const set = (/** @type {string} */ one) => setQuestionField(title, name, one);
    if (name === "rule") {
      const unset = isMotion ? w.rules.question : election.fields.rule ? labelOf(w.rules, election.fields.rule) : w.choose;
      const others = state.lists.rules.filter(rule => rule === value || labelOf(w.rules, rule) !== unset);
      return menu(["", ...others].map(rule => [rule, rule ? labelOf(w.rules, rule) : unset]), value, set, { id });
    }
    const input = h("input", { id, value, type: "text", inputmode: name === "seats" && "numeric", autocomplete: "off", "data-title": title, "data-option": name });
    input.addEventListener("change", () => set(input.value.trim()));
    return input;
  };
  return h("fieldset", { class: "agenda" }, h("legend", {}, title),
    h("div", { class: "fields" }, questionFieldNames(question).map(name => field(labelOf(w.fields, name), view(name)))));
}

/** The value of a text field that was counted last. @param {HTMLInputElement} input */
const countedValue = ({ id, dataset: { title, option } }) =>
  (title && option ? election.questionFields.get(title)?.[option] : election.fields[id.replace("field-", "")]) ?? "";

/** The text field that has the focus, if its text has not been counted yet. */
export function editedField() {
  const input = document.activeElement;
  const isEdited = input instanceof HTMLInputElement && input.matches(".fields [type=text]") && input.value.trim() !== countedValue(input);
  return isEdited ? input : undefined;
}

export function showFiles() {
  const w = words();
  const [hasItems, isVerifying] = [election.items.length > 0, used("result").length > 0];
  const additions = ["second-round", ...addsUp() ? ["lower-commissions"] : ["voters", "candidates"], "commission"].filter(use => use === "second-round" || used(use).length === 0);
  fill("files",
    heading("files", "1", w.filesTitle, w.filesAbout),
    h("div", {},
      h("div", { class: hasItems ? "zone small" : "zone" },
        h("p", {}, h("b", {}, hasItems ? w.dropMore : w.drop), !hasItems && h("small", {}, w.dropAbout)),
        h("p", { class: "row" },
          button(w.pickFiles, () => pick("votes"), { id: "pick-files", class: !hasItems && "main" }),
          button(w.pickFolder, () => pick("votes", true), { id: "pick-folder" }))),
      !hasItems && h("p", { class: "row aside" }, h("span", {}, w.examples),
        Object.keys(EXAMPLES).map(kind => button(labelOf(w.kinds, kind), () => begin(kind), { id: `example-${kind}`, class: "quiet" }))),
      !hasItems && blankView(),
      state.notices.map(notice => h("p", { class: "notice", role: "alert" }, notice())),
      hasItems && h("ul", { class: "items" }, election.items.map(itemRow)),
      hasItems && h("p", { class: "row aside" },
        !isVerifying && additions.map(use => button(`+ ${labelOf(w.uses, use)}`, () => pick(use), { id: `add-${use}`, class: "quiet" })),
        button(w.startOver, () => (!hasUnsavedWork() || confirm(w.unsaved)) && begin(), { id: "start-over", class: "quiet last" })),
      hasItems && !isVerifying && h("details", { id: "samples" }, h("summary", {}, w.samplesTitle), h("div", { class: "samples" },
        Object.entries(SHAPES).map(([use, rows]) => h("div", {}, h("h3", {}, labelOf(w.uses, use)), h("pre", {}, rows))))),
      hasItems && !isVerifying && h("div", { class: "fields" },
        fieldNames().map(fieldView)),
      hasItems && !isVerifying && agenda().map(questionRow)));
}
