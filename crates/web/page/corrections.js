// What opens below a table at a click on a cell or a finding: the station's figures to correct, or rows to leave out.
import { button, byId, field, form, h, menu, suggestions } from "./dom.js";
import { correctionsFile, election, used } from "./election.js";
import { constituencyName } from "./paper.js";
import { reread, setCorrections, state, undoCorrection } from "./state.js";
import { columnWord, figureAt, figuresOf, isSameText, protocolsAt, protocolsOf, spotsOf, tablesOf, unreadableText } from "./tables.js";
import { labelOf, language, whole, words } from "./words.js";

/** So many stations are offered where a name fits several. */
const OFFERED = 20;

/** The roles of columns whose cells tell rows apart. */
const LABELS = ["", "none", "station", "region", "place", "constituency", "contest", "round", "version", "ballot", "status", "time", "choice", "party"];

const ACCOUNTS = [
  "on_list", "present", "received", "issued", "issued_outside", "unused", "lost", "unaccounted", "in_boxes", "in_mobile_boxes", "invalid", "blank", "overvoted", "valid", "not_counted",
];

/** @param {{ contest: string, constituency: string, station: string }} place */
function placeName({ contest, constituency, station }) {
  const contests = state.reply?.contests ?? [];
  return [
    contests.length > 1 && contests.find(({ id }) => id === contest)?.title[language()],
    !["nation", ""].includes(constituency) && constituencyName(constituency),
    station !== constituency && `${words().roles.station} ${station}`,
  ].filter(Boolean).join(" · ");
}

/** @param {Protocol} protocol */
const placeOf = ({ contest, station }) => ({ contest: contest.id, constituency: station.constituency, station: station.id });

function today() {
  const now = new Date();
  return new Date(now.getTime() - now.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
}

/** @param {Record<string, string | boolean>} attributes */
const figureInput = attributes => h("input", { required: true, inputmode: "numeric", pattern: "\\d{1,15}", autocomplete: "off", ...attributes });

/** Adds the reason, the author and the day to the fields of figures. @param {HTMLElement[]} fields @param {() => Omit<Correction, "date" | "author" | "reason">[]} changed */
function correctionForm(fields, changed) {
  const [w, before] = [words(), election.corrections.at(-1)];
  const wording = { required: true, pattern: ".*[\\p{L}\\p{N}].*" };
  const reason = h("input", { id: "correction-reason", ...wording });
  const author = h("input", { id: "correction-author", ...wording, value: before?.author });
  const date = h("input", { id: "correction-date", type: "date", required: true, max: "9999-12-31", value: before?.date ?? today() });
  const unchanged = h("p", { class: "notice", role: "alert" });
  const send = () => {
    const added = changed().map(change => ({ ...change, date: date.value, author: author.value.trim(), reason: reason.value.trim() }));
    if (added.length === 0) unchanged.textContent = w.nothingChanged;
    // A second click must not record it again.
    else if (state.reply) setCorrections([...election.corrections, ...added]);
  };
  return [
    form(send,
      h("div", { class: "figures" }, fields),
      field(w.blanks.TEXT, reason), field(w.correctedBy, author), field(w.blanks.DAY, date), h("button", { id: "correction-apply", class: "main" }, w.recordCorrection)),
    unchanged,
  ];
}

/** @param {Protocol} protocol @param {Spot} [spot] */
function protocolView(protocol, spot) {
  const figures = figuresOf(protocol);
  const meant = spot?.column && figureAt(figures, spot.row, spot.column);
  const inputs = figures.map(figure => figureInput({ value: `${figure.value}`, class: figure === meant && "meant", "data-figure": figure.id }));
  const changed = () => figures.map(({ id, name, value }, at) => ({ ...placeOf(protocol), figure: id, name, old: value, new: Number(inputs[at].value) })).filter(one => one.old !== one.new);
  return [h("h4", {}, placeName(placeOf(protocol))), h("p", { class: "aside" }, words().correctionAbout), correctionForm(figures.map(({ name }, at) => field(name, inputs[at])), changed)];
}

/** The form for a cell that is not a whole number. Its station may not be counted yet, so the row says which figure it is. @param {Finding} finding @param {Spot} [spot] */
function unreadableView(finding, spot) {
  const [w, cell] = [words(), unreadableText(finding)];
  const papers = state.reply?.contests?.find(({ id }) => id === finding.contest)?.papers ?? [];
  /** @param {string[]} roles */
  const cellsWith = (...roles) => spot?.table.columns.filter(({ role }) => roles.includes(role)).map(({ position }) => spot.row.cells[position - 1]) ?? [];
  const paper = papers.length > 1 ? papers.find(({ constituency }) => cellsWith("constituency", "place", "region").includes(constituency)) : undefined;
  const lines = new Map([
    ...(paper ? [paper] : papers).flatMap(({ options }) => options).map(({ id, name }) => /** @type {const} */ ([id, name[language()]])),
    ...ACCOUNTS.map(id => /** @type {const} */ ([id, labelOf(w.roles, id)])),
  ]);
  const names = spot?.column?.role === "votes" ? cellsWith("choice", "party") : [spot?.column?.header ?? ""];
  const named = [...lines].find(([id, label]) => id === spot?.column?.role || names.some(name => isSameText(name, id) || isSameText(name, label)));
  const line = menu([["", w.choose], ...lines], named?.[0] ?? "", () => {}, { id: "correction-figure", required: "" });
  const value = figureInput({ class: "meant" });
  const place = { contest: finding.contest ?? "", constituency: paper?.constituency ?? "", station: finding.station ?? "" };
  const changed = () => [{ ...place, figure: line.value, name: lines.get(line.value) ?? "", old: cell, new: Number(value.value) }];
  return [h("h4", {}, placeName(place)), h("p", { class: "aside" }, w.unreadableAbout({ cell })), correctionForm([field(w.correctedLine, line), field(w.correctValue, value)], changed)];
}

function closePanel() {
  document.getElementById("cell")?.remove();
  document.querySelector(".chosen")?.classList.remove("chosen");
}

/** @param {Spot} spot */
function rowChoices({ table, row, column }) {
  const value = column && row.cells[column.position - 1];
  if (!column || value === undefined || ["left-out", "note"].includes(row.takenFor)) return undefined;
  if (!LABELS.includes(column.role)) {
    // Rows are left out by a value, so a figure serves only where no other row has it.
    const isOnly = table.isAlone && !table.isCut && table.rows.every(other => other === row || !isSameText(other.cells[column.position - 1], value));
    const isTwice = row.takenFor !== "total" && table.rows.some(other => other !== row && other.station === row.station);
    return isOnly && isTwice && button(words().skipsRow, () => reread([{ options: [["skip", `${columnWord(table, column)}=${value}`]] }]), { id: "row-skip", class: "quiet" });
  }
  return h("div", { class: "answers" }, Object.entries({ skip: words().skips, only: words().keeps }).map(([name, label]) =>
    button(label({ column: column.header || `${column.position}`, value }), () => reread([{ options: [[name, `${columnWord(table, column)}=${value}`]] }]), { id: `rows-${name}`, class: "answer" })));
}

/** @param {Protocol[]} protocols @param {Spot} [spot] @param {Finding} [unreadable] */
function panelBody(protocols, spot, unreadable) {
  const w = words();
  if ((protocols.length > 0 || unreadable) && used("corrections").length > 0) return h("p", {}, w.hasCorrections);
  if (unreadable) return unreadableView(unreadable, spot);
  if (protocols.length === 1) return protocolView(protocols[0], spot);
  if (protocols.length > 1) return h("div", { class: "answers" }, protocols.slice(0, OFFERED).map(one => button(placeName(placeOf(one)), () => openPanel([one], spot))));
  if (!spot) return h("p", {}, w.noSuchStation);
  if (spot.row.takenFor !== "counted") return h("p", {}, labelOf(w.uncorrectable, spot.row.takenFor));
  return !rowChoices(spot) && h("p", {}, !spot.table.areTotals ? w.rowsAbout : state.reply?.contests ? w.uncorrectable.unread : w.countFirst);
}

/** @param {Protocol[]} protocols @param {Spot} [spot] @param {Finding} [unreadable] */
function openPanel(protocols, spot, unreadable) {
  if (!state.reply) return;
  closePanel();
  const panel = h("div", { id: "cell", class: "card", tabindex: "-1" },
    button("×", closePanel, { class: "remove", "aria-label": words().close }), panelBody(protocols, spot, unreadable), spot && !unreadable && rowChoices(spot));
  const above = spot ? byId(`rows-${spot.table.number}`) : document.getElementById("find-station") ?? byId("more");
  above.after(panel);
  if (spot) {
    const line = above.querySelectorAll("tbody tr")[spot.table.rows.indexOf(spot.row)];
    const cell = line.children[spot.column ? spot.table.columns.indexOf(spot.column) + 1 : 0] ?? line;
    cell.classList.add("chosen");
    cell.scrollIntoView({ block: "center", inline: "center" });
  }
  panel.scrollIntoView({ block: "nearest" });
  const meant = /** @type {HTMLInputElement | null} */ (panel.querySelector(".meant"));
  (meant ?? panel).focus({ preventScroll: !meant });
  meant?.select();
}

/** The cell of a finding, or else its row. @param {Finding} finding @param {Table[]} tables */
function spotOf(finding, tables) {
  const spots = spotsOf(finding, tables);
  return spots.find(({ row, column }) => column && row.line === finding.place?.[1]) ?? spots.find(({ column }) => column) ?? spots.at(0);
}

/** A click on a figure of a row with an unreadable cell opens that cell, since the row is not counted until it is corrected. @param {Spot} spot */
export function openCell(spot) {
  const inRow = findingsNow().filter(unreadableText).map(finding => ({ finding, at: spotOf(finding, [spot.table]) })).filter(({ finding, at }) => at?.row === spot.row && spot.row.line === finding.place?.[1]);
  const text = spot.column && spot.row.cells[spot.column.position - 1];
  const clicked = inRow.find(({ finding }) => unreadableText(finding) === text);
  const protocols = protocolsAt(spot.table, spot.row);
  if (clicked) openPanel([], spot, clicked.finding);
  else if (inRow.length > 0 && protocols.length === 0 && !rowChoices(spot)) openPanel([], inRow[0].at, inRow[0].finding);
  else openPanel(protocols, spot);
}

/** The warnings of the count as it is now. */
export const findingsNow = () => (state.reply?.result ?? state.reply?.error)?.warnings.first ?? [];

/** The button that leads from a finding to its cell, or to its station where the row is not shown. @param {Finding} finding */
export function leadView(finding) {
  const tables = state.reply ? tablesOf(state.reply) : [];
  const spot = spotOf(finding, tables);
  if (unreadableText(finding)) return button(words().correctFigure, () => openPanel([], spot, finding), { class: "lead" });
  const protocols = finding.station ? protocolsOf(finding.station).filter(({ contest }) => !finding.contest || contest.id === finding.contest) : [];
  const open = () => {
    // Where a row and a column both do not add up, the wrong figure is likely where they cross.
    const totals = findingsNow().flatMap(other => spotsOf(other, tables)).filter(({ table, row }) => table === spot?.table && row.takenFor === "total");
    const own = protocols.length === 1 || !spot ? protocols : protocolsAt(spot.table, spot.row);
    openPanel(own, spot && { ...spot, column: spot.column ?? (totals.length === 1 ? totals[0].column : undefined) });
  };
  return (spot || protocols.length > 0) && button(protocols.length > 0 ? words().correctFigure : words().showCell, open, { class: "lead" });
}

/** Reaches any station, also by keyboard and where its row is not shown. */
export function stationSearch() {
  const [w, names] = [words(), [...new Set(protocolsOf().map(({ station }) => station.id))]];
  const input = h("input", { id: "station-name", list: "station-names", required: true, autocomplete: "off", value: names.length === 1 && names[0] });
  return names.length > 0 && h("details", { id: "find-station" }, h("summary", {}, w.correctFigure),
    form(() => openPanel(protocolsOf(input.value)), field(w.roles.station, input), suggestions("station-names", names), h("button", { id: "station-open" }, w.open)));
}

/** @param {Correction} correction */
function describe(correction) {
  const { name, old, new: value } = correction;
  return [placeName(correction), `${name}: ${typeof old === "string" ? old : whole(old)} → ${whole(value)}`].filter(Boolean).join(" · ");
}

export function correctionsView() {
  const [w, all] = [words(), election.corrections];
  return all.length > 0 && [h("h3", {}, w.uses.corrections), h("ul", { id: "corrections", class: "items choices" }, all.map(one =>
    h("li", {},
      h("span", {}, describe(one), h("small", {}, [one.reason, one.author, one.date].join(" · "))),
      button(w.undo, () => undoCorrection(one), { class: "quiet", "aria-label": `${w.undo}: ${describe(one)}` }))))];
}

/** Offers to drop the correction that an error is about, if it was made on the page. @param {Refusal} error */
export function misfitView({ input }) {
  const w = words();
  const correction = input?.line && input.file === correctionsFile()?.name && election.corrections[input.line - 2];
  if (!correction) return undefined;
  const text = w.correctionMisfits({ correction: describe(correction) });
  return h("div", { id: "misfit", class: "card question", role: "group", "aria-label": text }, h("p", {}, text),
    h("div", { class: "answers" }, button(w.dropCorrection, () => state.reply && undoCorrection(correction), { id: "drop-correction", class: "answer" })));
}
