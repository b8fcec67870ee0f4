// What opens below a table at a click on a cell or a finding: the station's figures to correct, or rows to leave out.
import { button, byId, field, form, h, suggestions } from "./dom.js";
import { election, used } from "./election.js";
import { constituencyName } from "./paper.js";
import { reread, setCorrections, state } from "./state.js";
import { columnWord, figureAt, figuresOf, isSameText, protocolsAt, protocolsOf, spotsOf, tablesOf } from "./tables.js";
import { labelOf, language, whole, words } from "./words.js";

/** So many stations are offered where a name fits several. */
const OFFERED = 20;

/** The roles of columns whose cells tell rows apart. */
const LABELS = ["", "none", "station", "region", "place", "constituency", "contest", "round", "version", "ballot", "status", "time", "choice", "party"];

/** @param {{ contest: string, constituency: string, station: string }} place */
function placeName({ contest, constituency, station }) {
  const contests = state.reply?.contests ?? [];
  return [
    contests.length > 1 && contests.find(({ id }) => id === contest)?.title[language()],
    constituency !== "nation" && constituencyName(constituency),
    station !== constituency && `${words().roles.station} ${station}`,
  ].filter(Boolean).join(" · ");
}

/** @param {Protocol} protocol */
const placeOf = ({ contest, station }) => ({ contest: contest.id, constituency: station.constituency, station: station.id });

function today() {
  const now = new Date();
  return new Date(now.getTime() - now.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
}

/** @param {Protocol} protocol @param {Spot} [spot] */
function protocolView(protocol, spot) {
  const [w, figures, before] = [words(), figuresOf(protocol), election.corrections.at(-1)];
  const meant = spot?.column && figureAt(figures, spot.row, spot.column);
  const inputs = figures.map(figure =>
    h("input", { value: `${figure.value}`, required: true, inputmode: "numeric", pattern: "\\d{1,15}", autocomplete: "off", class: figure === meant && "meant", "data-figure": figure.id }));
  const wording = { required: true, pattern: ".*[\\p{L}\\p{N}].*" };
  const reason = h("input", { id: "correction-reason", ...wording });
  const author = h("input", { id: "correction-author", ...wording, value: before?.author });
  const date = h("input", { id: "correction-date", type: "date", required: true, max: "9999-12-31", value: before?.date ?? today() });
  const unchanged = h("p", { class: "notice", role: "alert" });
  const send = () => {
    const changes = figures.map(({ id, name, value }, at) => ({ figure: id, name, old: value, new: Number(inputs[at].value) })).filter(one => one.old !== one.new);
    if (changes.length === 0) unchanged.textContent = w.nothingChanged;
    // A second click must not record it again.
    else if (state.reply) setCorrections([...election.corrections, { ...placeOf(protocol), date: date.value, author: author.value.trim(), reason: reason.value.trim(), changes }]);
  };
  return [
    h("h4", {}, placeName(placeOf(protocol))), h("p", { class: "aside" }, w.correctionAbout),
    form(send,
      h("div", { class: "figures" }, figures.map(({ name }, at) => field(name, inputs[at]))),
      field(w.blanks.TEXT, reason), field(w.correctedBy, author), field(w.blanks.DAY, date), h("button", { id: "correction-apply", class: "main" }, w.recordCorrection)),
    unchanged,
  ];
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
    button(label(column.header || `${column.position}`, value), () => reread([{ options: [[name, `${columnWord(table, column)}=${value}`]] }]), { id: `rows-${name}`, class: "answer" })));
}

/** @param {Protocol[]} protocols @param {Spot} [spot] */
function panelBody(protocols, spot) {
  const w = words();
  if (protocols.length > 0 && used("corrections").length > 0) return h("p", {}, w.hasCorrections);
  if (protocols.length === 1) return protocolView(protocols[0], spot);
  if (protocols.length > 1) return h("div", { class: "answers" }, protocols.slice(0, OFFERED).map(one => button(placeName(placeOf(one)), () => openPanel([one], spot))));
  if (!spot) return h("p", {}, w.noSuchStation);
  if (spot.row.takenFor !== "counted") return h("p", {}, labelOf(w.uncorrectable, spot.row.takenFor));
  return !rowChoices(spot) && h("p", {}, !spot.table.areTotals ? w.rowsAbout : state.reply?.contests ? w.uncorrectable.unread : w.countFirst);
}

/** @param {Protocol[]} protocols @param {Spot} [spot] */
function openPanel(protocols, spot) {
  if (!state.reply) return;
  closePanel();
  const panel = h("div", { id: "cell", class: "card", tabindex: "-1" },
    button("×", closePanel, { class: "remove", "aria-label": words().close }), panelBody(protocols, spot), spot && rowChoices(spot));
  const above = byId(spot ? `rows-${spot.table.number}` : "find-station");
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

/** @param {Spot} spot */
export const openCell = spot => openPanel(protocolsAt(spot.table, spot.row), spot);

/** The warnings of the count as it is now. */
export const findingsNow = () => (state.reply?.result ?? state.reply?.error)?.warnings.first ?? [];

/** The button that leads from a finding to its cell, or to its station where the row is not shown. @param {Finding} finding */
export function leadView(finding) {
  const tables = state.reply ? tablesOf(state.reply) : [];
  const spots = spotsOf(finding, tables);
  const spot = spots.find(({ column }) => column) ?? spots.at(0);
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

export function correctionsView() {
  const [w, all] = [words(), election.corrections];
  /** Later corrections of a station start from the figures that this one left. @param {Correction} one @param {number} from */
  const undo = (one, from) => setCorrections(all.filter((other, at) => at < from || placeName(other) !== placeName(one)));
  return all.length > 0 && [h("h3", {}, w.uses.corrections), h("ul", { id: "corrections", class: "items choices" }, all.map((one, at) =>
    h("li", {},
      h("span", {},
        [placeName(one), ...one.changes.map(change => `${change.name}: ${whole(change.old)} → ${whole(change.new)}`)].filter(Boolean).join(" · "),
        h("small", {}, [one.reason, one.author, one.date].join(" · "))),
      button(w.undo, () => undo(one, at), { class: "quiet" }))))];
}
