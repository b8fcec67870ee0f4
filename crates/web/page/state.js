// What the page knows, and every way in which that changes. Each change counts again, and takes the former result away at once.
import { ask, cancel, embedded } from "./counter.js";
import { holds, itemsOf, partOf } from "./dropped.js";
import { USES, addsUp, agenda, allItems, command, contestedUse, election, fieldNames, filesOf, forgetAnswers, gives, isNewCount, lackingFields, namedIn, numberOf, outlastsVotes, possibleRunoffs, questionFieldNames, sent, sentFile, storedElection, used, withdraw } from "./election.js";
import { seatColumns } from "./seats.js";
import { words } from "./words.js";

/** @typedef {"starting" | "listing" | "counting" | "verifying" | "packing" | "unpacking"} Work */

export const state = {
  /** @type {Lists} */
  lists: { version: "", kinds: [], laws: [], rules: [], roles: [] },
  /** @type {Reply | undefined} The answer about the election as it is now. */
  reply: undefined,
  /** @type {Work | undefined} */
  work: undefined,
  /** @type {(() => string)[]} What happened to the files, worded when it is shown. */
  notices: [],
  /** The commands whose result and whose election folder were downloaded last. */
  saved: { result: "", election: "" },
};

/** Says which part of the page is out of date: `files`, `reply`, `stale` or `work`. A `progress` has its share. */
export const changes = new EventTarget();

/** @param {string} type @param {number} [detail] */
const tell = (type, detail) => changes.dispatchEvent(new CustomEvent(type, { detail }));

export const showFilesAgain = () => tell("files");

/** @param {"result" | "election"} what */
export function markSaved(what) {
  state.saved[what] = JSON.stringify(command());
}

/** @param {"result" | "election"} what */
export const isSaved = what => state.saved[what] === JSON.stringify(command());

/** Only the election folder keeps the user's answers. A result does not. */
export function hasUnsavedWork() {
  const { votes, options } = command();
  const isUnchanged = storedElection() && votes.length === 1 && options.length === 0;
  return votes.length > 0 && used("result").length === 0 && !isUnchanged && !isSaved("election");
}

let turn = 0;

/** The reply, unless a later request has taken the place of this one. @param {Work} work @param {Asked} asked @param {Member[]} members */
export async function perform(work, asked, members = allItems().flatMap(item => item.members)) {
  const own = turn += 1;
  state.work = work;
  tell("work");
  const reply = await ask(asked, filesOf(members), share => tell("progress", share));
  if (own !== turn) return undefined;
  state.work = undefined;
  tell("work");
  return reply;
}

/** Only the results of elections are checked here. Those of votes and audits have no rows of stations. @param {Item} result */
export const isOfAnotherKind = result => holds(result, "audit.json") || (holds(result, "votes.csv") && !holds(result, "results.csv"));

/** @returns {[Work, Asked]} */
function nextRequest() {
  const [[result], stored] = [used("result"), storedElection()];
  if (result && !isOfAnotherKind(result)) return ["verifying", { to: "verify", result: result.members.map(sentFile), election: stored ? sent(stored) : null }];
  if (result || used("votes").length === 0 || contestedUse() || possibleRunoffs().length > 0) return ["starting", { to: "list" }];
  return ["counting", { to: lackingFields().length > 0 ? "read" : "certify", command: command() }];
}

/** Takes a file of votes that the stored election does not count out of its folder, to ask about it. @param {Refusal} error */
function separateUncounted({ text }) {
  // The program's message names the file in a line for election.toml, which is the same in every language.
  const folder = storedElection();
  const member = folder?.members.find(({ name }) => text.en.includes(`ignore = ["${name}"]`) && !name.endsWith("record.json"));
  if (!folder || !member) return false;
  folder.members = folder.members.filter(other => other !== member);
  election.items.push({ name: `${folder.name}/${member.name}`, isFolder: false, members: [member], use: "votes", mayBeRunoff: true });
  return true;
}

/** @returns {Promise<void>} */
export async function recount() {
  state.reply = undefined;
  tell("stale");
  // A file that is dropped during start-up takes the place of the first request.
  if (!state.lists.version) {
    const first = await perform("starting", { to: "list" });
    if (!first) return;
    state.lists = first.lists ?? state.lists;
    tell("files");
  }
  const reply = await perform(...nextRequest());
  if (!reply) return;
  if (reply.error && used("result").length === 0 && separateUncounted(reply.error)) return filesChanged([]);
  const tables = reply.reading?.tables ?? reply.tables ?? [];
  const questions = [...new Map(tables.flatMap(table => table.questions).map(question => [question.title, question])).values()];
  // An option that cannot be read leaves no tables, and its field must stay to be corrected.
  if (tables.length > 0 && JSON.stringify(questions) !== JSON.stringify(election.questions)) {
    const asked = JSON.stringify(nextRequest());
    election.questions = questions;
    tell("files");
    if (asked !== JSON.stringify(nextRequest())) return recount();
  }
  const readsSeats = election.fields.rule === "party-list" && tables.some(({ columns }) => columns.some(({ role }) => role === "seats"));
  if (readsSeats !== election.readsSeats) {
    election.readsSeats = readsSeats;
    if (readsSeats) delete election.fields.seats;
    tell("files");
  }
  // One number of seats for all constituencies would give a wrong result.
  state.reply = seatColumns(reply) ? { ...reply, result: undefined } : reply;
  tell("reply");
}

/** The items that played no part in a result or its verification. */
export function unusedItems() {
  const opened = new Set(state.reply?.opened);
  return election.items.filter(({ members }) => !members.some(({ blob }) => opened.has(numberOf(blob))));
}

/** The use of an item, unless the user is still to say which round it is of. @param {Item} item */
const settledUse = ({ use, mayBeRunoff }) => mayBeRunoff && use === "votes" ? [] : [use];

/** @param {string[]} uses */
function filesChanged(uses) {
  if (election.items.length === 0 && election.isExample) reset();
  // There is no runoff without a first round.
  if (used("votes").every(item => item.mayBeRunoff)) for (const item of used("votes")) item.mayBeRunoff = false;
  if (forgetAnswers(uses)) state.notices.push(() => words().answersForgotten);
  tell("files");
  return recount();
}

/** The result or the election that an archive holds, or else the file as it is. @param {Item} item */
async function unpacked(item) {
  if (item.isFolder || !/\.zip$/i.test(item.name)) return [item];
  const reply = await perform("unpacking", { to: "unpack", archive: sentFile(item.members[0]) }, item.members);
  if (reply && !reply.error && !reply.stop) return reply.made.length > 0 ? itemsOf(reply.made, item.use) : [item];
  state.notices.push(() => words().notUnpacked(item));
  return [];
}

/** Whether an item is a table with public keys, or a folder of such tables. @param {Item} item */
async function listsKeys(item) {
  if (item.use !== "votes" || item.part || holds(item, "election.toml")) return false;
  return (await item.members[0].blob.slice(0, 1 << 16).text()).includes("ssh-ed25519");
}

/** One result alone is verified. Several, or one beside a table of commissions, are added up. @param {Item[]} added @param {string} use */
async function useParts(added, use) {
  const all = [...election.items, ...added];
  const parts = new Set(all.flatMap(({ part }) => part ?? [])).size;
  for (const item of parts > 0 ? all : []) {
    if (await listsKeys(item)) item.use = "lower-commissions";
  }
  if (parts < 2 && !addsUp() && all.every(item => item.use !== "lower-commissions") && use !== "second-round") return;
  for (const item of all.filter(one => one.part && one.use === "result")) item.use = use === "second-round" && added.includes(item) ? use : "votes";
  const tables = added.filter(one => one.use === "votes" && !one.part && !holds(one, "election.toml"));
  for (const item of tables) item.use = election.items.find(old => old.name === item.name)?.use ?? "lower-commissions";
}

/** @param {Member[]} members @param {string} use */
export async function addFiles(members, use) {
  state.notices = members.length === 0 ? [() => words().nothingDropped] : [];
  /** @type {Item[]} */
  const added = [];
  for (const item of itemsOf(members, use)) added.push(...await unpacked(item));
  for (const item of added) item.part = await partOf(item);
  if (election.isExample && use === "votes" && added.length > 0) {
    reset();
    state.notices.push(() => words().exampleReplaced);
  }
  await useParts(added, use);
  // A file that is dropped again keeps its use, unless it may be the first round beside a runoff of the same name.
  for (const item of added.filter(one => one.use === "votes" && used("votes").length > 0)) {
    item.use = election.items.find(old => old.name === item.name && old.part === item.part)?.use ?? item.use;
  }
  const isReplaced = (/** @type {Item} */ old) => added.some(item => item.use === old.use && ((item.name === old.name && item.part === old.part) || item.use === "result"));
  const replacesVotes = used("votes").some(old => !old.mayBeRunoff && isReplaced(old));
  for (const { name } of election.items.filter(isReplaced)) state.notices.push(() => words().replaced({ name }));
  election.items = election.items.filter(old => !isReplaced(old));
  for (const item of added) {
    // Both rounds often lie in files of one name, in two folders.
    const { name } = item;
    for (let folder = 2; election.items.some(other => other.name === item.name); folder += 1) item.name = `${folder}/${name}`;
    election.items.push(item);
  }
  const stored = storedElection();
  // More votes of the same round would withdraw the answers, and a runoff does not.
  const risksAnswers = isNewCount() && !replacesVotes && !election.choices.every(outlastsVotes);
  for (const item of stored && added.includes(stored) ? election.items : added) item.mayBeRunoff = (!!stored || risksAnswers) && item !== stored && !item.part;
  await filesChanged([...added.flatMap(settledUse), ...replacesVotes ? ["votes"] : []]);
}

/** Listing a large folder takes a while, and the former result must not be taken for the new one meanwhile. @param {Promise<Member[]>} listed */
export async function addDropped(listed) {
  turn += 1;
  cancel();
  Object.assign(state, { reply: undefined, work: "listing" });
  tell("stale");
  tell("work");
  const members = await listed.catch(() => undefined);
  if (members) return addFiles(members, "votes");
  state.notices = [() => words().notListed];
  return filesChanged([]);
}

/** @param {Item} item @param {string} [use] Without one the item is removed. */
export function setUse(item, use) {
  const uses = [...settledUse(item), ...use ? [use] : []];
  state.notices = [];
  if (use) Object.assign(item, { use, mayBeRunoff: false });
  else election.items = election.items.filter(other => other !== item);
  return filesChanged(uses);
}

/** @param {string} name @param {string} value */
export function setField(name, value) {
  if ((election.fields[name] ?? "") === value) return;
  const before = fieldNames().join();
  election.fields[name] = value;
  withdraw([name, value]);
  if (name === "rule") delete election.fields.method;
  // A field that is filled anew would lose what is being typed into it.
  if (name === "rule" || fieldNames().join() !== before) tell("files");
  recount();
}

/** @param {string} title @param {string} name @param {string} value */
function putQuestionField(title, name, value) {
  election.questionFields.set(title, { ...election.questionFields.get(title), [name]: value });
}

/** @param {string} title @param {string} name @param {string} value */
export function setQuestionField(title, name, value) {
  withdraw([name, `${title}=${value}`]);
  putQuestionField(title, name, value);
  if (name === "rule") tell("files");
  recount();
}

/** A folder has one use, so it falls into its files when one of them gets another. @param {string} path */
function takeOutOfFolder(path) {
  election.items = election.items.flatMap(item => {
    const files = item.members.map(member => ({ name: `${item.name}/${member.name}`, isFolder: false, members: [member], use: item.use }));
    return item.isFolder && files.some(({ name }) => name === path) ? files.filter(({ name }) => !/\/(\.|~\$)/.test(name)) : [item];
  });
}

/** @param {Choice[]} added @param {(choice: Choice) => boolean} isDropped */
export function choose(added, isDropped = () => false) {
  election.choices = election.choices.filter(choice => !isDropped(choice));
  for (const { options, meaning, fate, columns } of added) {
    // The law and a rule of one's own exclude each other.
    if (options.some(([name]) => name === "rule")) election.fields.kind = "custom";
    /** @type {Setting[]} */
    const rest = [];
    for (const [name, value] of options) {
      const [title, own] = namedIn([name, value]);
      withdraw([name, value]);
      if (USES.includes(name)) takeOutOfFolder(value);
      if (USES.includes(name) && election.items.some(item => item.name === value)) {
        for (const item of election.items.filter(one => one.name === value)) item.use = name;
      } else if (agenda().some(question => question.title === title && questionFieldNames(question).includes(name))) putQuestionField(title, name, own);
      else if (!title && fieldNames().includes(name)) election.fields[name] = value;
      else rest.push([name, value]);
    }
    if (rest.length > 0) election.choices.push({ options: rest, meaning, fate, columns });
  }
  tell("files");
  return recount();
}

/** Answers that change the names or figures: what was confirmed or decided about the former ones lapses. @param {Choice[]} added @param {(choice: Choice) => boolean} isDropped */
export const reread = (added, isDropped = () => false) => choose(added, choice => isDropped(choice) || gives(choice, "candidates", "accept", "lot", "ruling"));

/** @param {Correction[]} corrections */
export function setCorrections(corrections) {
  election.corrections = corrections;
  forgetAnswers(["corrections"]);
  return recount();
}

/** Takes back one correction. The next one of the same figure then starts from this one's old value. @param {Correction} undone */
export function undoCorrection(undone) {
  const all = election.corrections;
  const keys = /** @type {const} */ (["contest", "station", "figure"]);
  // The correction of a cell that is not a number may name no constituency.
  const isOfSameFigure = (/** @type {Correction} */ other) => keys.every(key => other[key] === undone[key]) && ["", other.constituency].includes(undone.constituency);
  const next = all.slice(all.indexOf(undone) + 1).find(other => isOfSameFigure(other) && typeof other.old === "number");
  const rebased = all.map(one => one === next ? { ...one, old: undone.old } : one);
  return setCorrections(rebased.filter(one => one !== undone && one.old !== one.new));
}

/** @type {Record<string, { fields: Record<string, string>, files: Record<string, string> }>} */
export const EXAMPLES = {
  president: { fields: { date: "1999-01-10", "second-date": "1999-01-24" }, files: { ballots: "votes", second: "second-round" } },
  majilis: { fields: { date: "1999-10-10", "second-date": "1999-10-24" }, files: { ballots: "votes", second: "second-round" } },
  senate: { fields: { date: "1999-09-17", "second-date": "1999-09-17" }, files: { ballots: "votes", second: "second-round", electors: "voters" } },
};

const reset = () => Object.assign(election, { items: [], fields: {}, choices: [], corrections: [], isExample: false, questions: [], questionFields: new Map() });

/** Begins anew, with nothing or with the files that `saylau example` writes. @param {string} [kind] */
export async function begin(kind) {
  const items = await Promise.all(Object.entries(kind ? EXAMPLES[kind].files : {}).map(async ([file, use]) => {
    const name = `${kind}/${file}.csv`;
    return { name, isFolder: false, members: [{ name, blob: new Blob([await embedded(name)]) }], use };
  }));
  reset();
  if (kind) Object.assign(election, { items, fields: { kind, ...EXAMPLES[kind].fields }, isExample: true });
  markSaved("election");
  state.notices = [];
  await filesChanged([]);
}
