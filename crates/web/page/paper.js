// The ballot paper as it was found: what each name stands for, its confirmation, and the control figures beside it.
import { button, field, form, h, menu } from "./dom.js";
import { CONTROL_FIGURES, chosenValue, election, gives, isNewCount, sides, storedElection, used } from "./election.js";
import { choose, reread, state } from "./state.js";
import { columnWord, isSameText } from "./tables.js";
import { labelOf, language, weight, words } from "./words.js";

/** So many ballot papers of a contest are shown until a person asks for all. */
const PAPERS = 6;

/** A name can be joined with one of so many: write-ins may run to thousands. */
const NAMESAKES = 60;

/** @param {Paper} paper */
const countedPaper = ({ contest, constituency }) => state.reply?.contests?.find(({ id }) => id === contest)?.papers.find(paper => paper.constituency === constituency);

/** @param {Paper} paper */
const optionsOf = paper => countedPaper(paper)?.options ?? [];

/** The name that an answer takes off the ballot paper or gives to other lists, and its entry in the menu. @param {Choice} choice @returns {Fate | undefined} */
function fateOf({ fate, options: [[option, value], ...more] }) {
  if (fate || more.length > 0) return fate;
  const [name, other] = sides(value);
  if (option === "same" && name !== other) return { name, is: `=${other}` };
  if (option === "others") return { name: value, is: "others" };
  return option === "invalid" ? { name: value, is: "spoilt" } : undefined;
}

const givenFates = () => election.choices.flatMap(choice => fateOf(choice) ?? []);

/** The options that leave out the column or the rows of a name. @param {string} name @param {Table[]} tables */
function leavingOut(name, tables) {
  // A ballot with two votes would lose the other one too.
  if (tables.some(({ areTotals, columns }) => !areTotals && columns.filter(({ role }) => role === "choice").length > 1)) return [];
  const all = tables.flatMap(/** @returns {Setting[]} */ table => {
    const withRole = (/** @type {string[]} */ ...roles) => table.columns.filter(({ role }) => roles.includes(role));
    const exact = withRole("option", "invalid").filter(({ header }) => isSameText(header, name));
    const near = withRole("option").filter(({ header }) => header.includes(name));
    const own = exact.length > 0 || near.length > 1 ? exact : near;
    if (own.length > 0) return own.map(column => ["column", `none=${columnWord(table, column)}`]);
    const chosen = withRole("choice");
    const column = chosen.find(({ position }) => table.rows.some(({ cells }) => isSameText(cells[position - 1], name)))
      ?? (chosen.length === 1 && table.isCut ? chosen[0] : undefined);
    return column ? [["skip", `${columnWord(table, column)}=${name}`]] : [];
  });
  return [...new Map(all.map(setting => [setting.join(), setting])).values()];
}

/** Whether an answer confirms a name or takes it off the ballot paper. @param {Choice} choice @param {string} name */
const isAbout = (choice, name) => fateOf(choice)?.name === name || choice.options.some(([option, value]) => option === "same" && value === `${name}=${name}`);

/** @param {string} name @param {string} is @param {Table[]} tables */
function giveFate(name, is, tables) {
  const against = state.reply?.reading?.papers.flatMap(optionsOf).find(({ role }) => role === "against-all")?.name.en ?? words().headers.against;
  // If it leaves the ballot paper, its other spellings go where it goes.
  const names = [name, ...["candidate", "others"].includes(is) ? [] : givenFates().filter(fate => fate.is === `=${name}`).map(fate => fate.name)];
  /** @param {string} one @returns {Setting[]} */
  const said = one => is === "candidate" ? [] : is === "others" ? [["others", one]] : is === "spoilt" ? [["invalid", one]] : is === "out" ? leavingOut(one, tables)
    : [["same", `${one}=${is === "against-all" ? against : is.slice(1)}`]];
  reread(names.map(one => ({ options: said(one), fate: { name: one, is } })), choice => names.some(one => isAbout(choice, one)));
}

/** @param {string} is */
export const fateLabel = is => is.startsWith("=") ? words().sameAs({ name: is.slice(1) }) : labelOf(words().fates, is);

/** @param {Fate} fate @param {string[]} others @param {Table[]} tables @param {string} id */
function fateMenu({ name, is }, others, tables, id, isList = false) {
  const out = leavingOut(name, tables).length > 0 ? ["out"] : [];
  const all = new Set(["candidate", "spoilt", "against-all", "others", ...out, ...others.filter(other => other !== name).slice(0, NAMESAKES).map(other => `=${other}`), is]);
  const label = (/** @type {string} */ one) => isList && one === "candidate" ? words().aList : fateLabel(one);
  return menu([...all].map(one => [one, label(one)]), is, one => giveFate(name, one, tables), { id, "data-name": name, "aria-label": words().fateOf({ name }) });
}

/** @param {string} id */
export const constituencyName = id => /^\d+$/.test(id) ? words().constituency({ number: id }) : id;

/** @param {number} votes */
const shown = votes => weight(votes, state.reply?.reading?.decimals ?? 0);

/** The abstentions and the spoilt ballots beside the votes, where every station states them. @param {Paper} paper */
function spoiltView(paper) {
  const { spoilt, abstained } = countedPaper(paper) ?? {};
  const row = (/** @type {string} */ label, /** @type {number | null | undefined} */ figure) =>
    typeof figure === "number" && h("tr", {}, h("th", { scope: "row" }, label), h("td", { class: "votes" }, shown(figure)), isNewCount() && h("td"));
  return typeof spoilt === "number" && h("tfoot", {}, row(words().abstained, abstained), row(words().fates.spoilt, spoilt));
}

/** @param {Paper} paper @param {boolean} isNamed @param {Table[]} tables */
function paperView(paper, isNamed, tables) {
  const [rows, names, options] = [paper.votes[language()], paper.votes.en.map(([name]) => name), optionsOf(paper)];
  const most = rows.reduce((highest, [, count]) => Math.max(highest, count), 1);
  const { kind = "", rule } = election.fields;
  const areLists = kind === "custom" ? rule === "party-list" : kind.endsWith("-list") || (kind === "majilis" && paper.constituency === "nation");
  /** @param {number} at */
  const fate = at => (options[at]?.role ?? "contender") === "contender"
    ? fateMenu({ name: names[at], is: "candidate" }, names, tables, encodeURI(`fate-${paper.contest}-${paper.constituency}-${names[at]}`), areLists)
    : options[at].role === "against-all" && h("small", {}, fateLabel("against-all"));
  return h("table", { class: "paper" }, h("caption", { class: !isNamed && "unseen" }, constituencyName(paper.place[language()])), h("tbody", {}, rows.map(([name, count], at) =>
    h("tr", {},
      h("th", { scope: "row" }, name, h("i", { style: `width: ${100 * count / most}%` })),
      h("td", { class: "votes" }, shown(count)),
      isNewCount() && h("td", { class: "fate" }, fate(at))))), spoiltView(paper));
}

/** @param {Paper[]} papers @param {Table[]} tables */
function contestsView(papers, tables) {
  const contests = [...new Set(papers.map(({ contest }) => contest))].map(contest => papers.filter(paper => paper.contest === contest));
  // A runoff may be held in only one of them.
  const constituencies = new Set(contests.filter(own => own.length > 1).flat().map(({ place }) => place.en));
  return contests.map((own, at) => {
    const list = (/** @type {Paper[]} */ some) => h("div", { class: "papers" }, some.map(paper => paperView(paper, constituencies.has(paper.place.en), tables)));
    const more = h("details", { id: `papers-${at}` }, h("summary", {}, words().allPapers({ count: own.length })));
    more.addEventListener("toggle", () => more.append(list(own.slice(PAPERS))), { once: true });
    return [contests.length > 1 && h("h4", {}, own[0].title[language()]), list(own.slice(0, PAPERS)), own.length > PAPERS && more];
  });
}

/** @param {string[]} names @param {Table[]} tables */
function takenOffView(names, tables) {
  const fates = givenFates();
  return fates.length > 0 && h("table", { class: "taken-off" }, h("caption", {}, words().takenOff), h("tbody", {}, fates.map((fate, at) =>
    h("tr", {}, h("th", { scope: "row" }, fate.name), h("td", { class: "fate" }, fateMenu(fate, names, tables, `taken-off-${at}`))))));
}

/** @param {string} figure */
const givenControl = figure => election.choices.flatMap(({ options }) => options).find(([name, value]) => name === "expect" && sides(value)[0] === figure)?.[1].split("=")[1];

/** Takes the control figures as they are typed, with further answers. @param {Choice[]} more */
function sendControls(...more) {
  const typedIn = CONTROL_FIGURES.map(figure => [figure, /** @type {HTMLInputElement} */ (document.getElementById(`expect-${figure}`)).value.replace(/[\s,]/g, "")]);
  const changed = typedIn.filter(([figure, number]) => number !== (givenControl(figure) ?? ""));
  /** @type {Choice[]} */
  const added = changed.filter(([, number]) => number).map(pair => ({ options: [["expect", pair.join("=")]] }));
  choose([...more, ...added], choice => changed.some(([figure]) =>
    choice.options.some(([name, value]) => name === "expect" ? sides(value)[0] === figure : name === "accept" && value === "control-figure-differs")));
}

function controlsView() {
  const w = words();
  const hasRunoff = state.reply?.contests?.some(({ runoff }) => runoff);
  const round = storedElection() && used("second-round").length > 0 ? w.ofRunoff : w.ofFirstRound;
  const input = (/** @type {string} */ figure) => h("input", { id: `expect-${figure}`, value: givenControl(figure), inputmode: "numeric", pattern: "[\\d\\s,]*", autocomplete: "off", "data-kept": true });
  return h("div", { class: "controls" }, h("h3", {}, w.controlsTitle), h("p", { class: "aside" }, w.controlsAbout, hasRunoff && ` ${round}`),
    form(() => sendControls(), CONTROL_FIGURES.map(figure => field(labelOf(w.controls, figure), input(figure))), h("button", { id: "expect-apply" }, w.compare)));
}

function confirmation() {
  const w = words();
  if (chosenValue("candidates") || used("candidates").length > 0) return h("p", { id: "confirmed", class: "verified" }, `✓ ${w.paperConfirmed}`);
  const options = state.reply?.contests?.filter(({ runoff }) => !runoff).flatMap(({ papers }) => papers.flatMap(paper => paper.options)) ?? [];
  const names = [...new Set(options.filter(({ role }) => role === "contender").map(({ name }) => name.en))];
  const confirm = () => {
    // Nobody confirms papers that are still folded away.
    const unseen = [...document.querySelectorAll(".ballot details:not([open])")];
    for (const papers of unseen) papers.setAttribute("open", "");
    unseen[0]?.querySelector("summary")?.focus();
    // With a semicolon at its end, the list is never split at commas or taken for the name of a file.
    if (state.reply && unseen.length === 0) sendControls({ options: [["candidates", `${names.join(";")};`]] });
  };
  return names.length > 0 && button(w.confirmPaper, confirm, { id: "confirm-paper", class: "main" });
}

/** @param {Paper[]} papers @param {Table[]} tables */
export function ballotPaperView(papers, tables) {
  const w = words();
  const names = [...new Set(papers.flatMap(({ votes }) => votes.en.map(([name]) => name)))];
  return (papers.length > 0 || election.choices.some(choice => gives(choice, "expect"))) && h("div", { class: "ballot" },
    h("div", {},
      h("h3", {}, w.paperTitle),
      isNewCount() && h("p", { class: "aside" }, w.paperAbout),
      contestsView(papers, tables),
      takenOffView(names, tables),
      isNewCount() && confirmation()),
    controlsView());
}
