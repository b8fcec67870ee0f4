// For whoever has only paper protocols: an empty table with the documented headers, to fill in and to drop on the page.
import { button, field, form, h, menu, save } from "./dom.js";
import { election } from "./election.js";
import { perform, showFilesAgain, state } from "./state.js";
import { labelOf, words } from "./words.js";
import { workbookParts } from "./workbook.js";

/** A longer range of stations is a typing error. */
const LONGEST_RANGE = 20_000;

const newArea = () => ({ name: "", candidates: "", stations: "" });

/** What is typed into the form. Each area has a ballot paper of its own. */
export const blank = { kind: "president", areas: [newArea()], hasAgainstAll: false, isSaved: true };

/** @returns {boolean} */
const isQuestion = () => ["referendum", "recall"].includes(blank.kind);

/** The header of the areas, where this kind of election has several ballot papers. */
const areaHeader = () => blank.kind === "senate" ? words().headers.region
  : blank.kind === "majilis-constituency" || (blank.kind === "maslikhat" && blank.areas.length > 1) ? words().headers.constituency : undefined;

const areasShown = () => areaHeader() ? blank.areas : blank.areas.slice(0, 1);

/** @param {string} text @param {RegExp} between */
const entriesIn = (text, between) => text.split(between).map(entry => entry.trim()).filter(Boolean);

/** `007-009, 12` are four stations. @param {string} text */
const stationsIn = text => entriesIn(text, /[\n,;]/).flatMap(entry => {
  const [, first, last] = /^(\d+)\s*[-–—]\s*(\d+)$/.exec(entry) ?? [];
  const length = Number(last) - Number(first) + 1;
  return length > 0 && length <= LONGEST_RANGE ? Array.from({ length }, (_, at) => `${Number(first) + at}`.padStart(first.length, "0")) : [entry];
});

/** @param {HTMLElement} notice */
async function saveBlank(notice) {
  const [w, header, hasStations] = [words(), areaHeader(), blank.kind !== "senate"];
  const { station, on_list, in_boxes, invalid, yes, no, against } = w.headers;
  const accounts = [on_list, in_boxes, invalid];
  const areas = areasShown().map(area => ({
    name: area.name.trim(),
    names: isQuestion() ? [yes, no] : entriesIn(area.candidates, /\n/),
    stations: hasStations ? stationsIn(area.stations) : [""],
  }));
  const lists = [areas.map(({ name }) => name), ...areas.flatMap(({ names, stations }) => [names, stations])];
  const twice = lists.flatMap(list => list.toSorted().filter((one, at, sorted) => sorted[at + 1] === one));
  notice.textContent = twice.length > 0 ? w.listedTwice({ name: twice[0] }) : "";
  if (twice.length > 0) return;
  const names = [...new Set([...areas.flatMap(area => area.names), ...blank.hasAgainstAll && !isQuestion() ? [against] : []])];
  const places = (/** @type {string} */ area, /** @type {string} */ one) => [...header ? [area] : [], ...hasStations ? [one] : []];
  const rows = areas.flatMap(area => area.stations.map(one =>
    [...places(area.name, one), ...accounts.map(() => ""), ...names.map(name => name === against || area.names.includes(name) ? "" : null)]));
  const first = places(header ?? "", station);
  const reply = await perform("packing", { to: "pack-texts", name: `${blank.kind}.xlsx`, texts: workbookParts(w.protocol, [[...first, ...accounts, ...names], ...rows], first.length) });
  if (reply?.stop) notice.textContent = w.stops[reply.stop.why];
  if (!reply?.made[0]) return;
  save(reply.made[0], "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet");
  election.fields.kind = blank.kind;
  blank.isSaved = true;
}

/** @param {ReturnType<typeof newArea>} area @param {number} at */
function areaView(area, at) {
  const [w, header] = [words(), areaHeader()];
  /** @param {keyof typeof area} key @param {string} label */
  const typedField = (key, label) => {
    const input = h(key === "name" ? "input" : "textarea", { id: `blank-${key}-${at}`, required: true });
    input.value = area[key];
    input.addEventListener("input", () => {
      area[key] = input.value;
      blank.isSaved = false;
    });
    return field(label, input);
  };
  return h("div", { class: "area" },
    header && typedField("name", header),
    !isQuestion() && typedField("candidates", w.blankCandidates),
    blank.kind !== "senate" && typedField("stations", w.blankStations),
    at > 0 && button("×", () => changeBlank({ areas: blank.areas.toSpliced(at, 1) }), { class: "remove", "aria-label": w.remove(area) }));
}

/** @param {Partial<typeof blank>} changed */
function changeBlank(changed) {
  Object.assign(blank, changed);
  showFilesAgain();
}

export function blankView() {
  const [w, notice] = [words(), h("p", { class: "notice", role: "alert" })];
  // Each of the two votes for the Majilis has its own protocol, and its own kind.
  const kinds = state.lists.kinds.filter(kind => kind !== "majilis");
  const more = blank.kind === "maslikhat" ? w.headers.constituency : areaHeader();
  return h("details", { id: "blank" }, h("summary", {}, w.blankTitle), h("p", { class: "aside" }, w.blankAbout),
    form(() => saveBlank(notice),
      field(w.fields.kind, menu(kinds.map(kind => [kind, labelOf(w.kinds, kind)]), blank.kind, kind => changeBlank({ kind }), { id: "blank-kind" })),
      !isQuestion() && h("label", { class: "tick" },
        h("input", { id: "blank-against", type: "checkbox", checked: blank.hasAgainstAll, change: () => changeBlank({ hasAgainstAll: !blank.hasAgainstAll }) }), w.blankAgainst),
      areasShown().map(areaView),
      more && button(`+ ${more}`, () => changeBlank({ areas: [...blank.areas, newArea()] }), { id: "blank-more" }),
      h("button", { id: "blank-save", class: "main" }, w.blankSave)),
    notice);
}
