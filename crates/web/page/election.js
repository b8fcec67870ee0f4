// All that a person has said of an election, and the one command that says the same: the worker gets it, and the page shows it.
import { holds } from "./dropped.js";

export const election = {
  /** @type {Item[]} */
  items: [],
  /** @type {Record<string, string>} The fields of the first step, by their options. */
  fields: {},
  /** @type {Choice[]} */
  choices: [],
  /** @type {Correction[]} Replaced as a whole, never changed. */
  corrections: [],
  /** Whether the files are those of a made-up example. */
  isExample: false,
  /** Whether the latest reading took the seats from a column. */
  readsSeats: false,
  /** @type {Asking[]} The questions of the latest reading, if its ballots have several. */
  questions: [],
  /** @type {Map<string, Record<string, string>>} The fields of each question, by its title. */
  questionFields: new Map(),
};

/** What a file can be used for. */
export const USES = ["votes", "second-round", "voters", "candidates", "commission", "key", "corrections", "expect", "lower-commissions", "lists", "repeat-voting"];
const ONE_FILE = ["voters", "candidates", "commission", "corrections", "lists"];

/** The options that add up. The command takes any other once. */
const REPEATED = ["column", "only", "skip", "invalid", "same", "others", "list-threshold", "withdrawn", "lot", "ruling", "accept", "second-round", "expect", "lower-commissions", "repeat-voting"];
export const FLAGS = ["replace", "strict", "provisional", "merge-small", "no-merge-small", "batch", "until-two"];

/** The options that can be given for one question, as `TITLE=VALUE`. */
const PER_QUESTION = ["rule", "seats", "threshold", "base", "votes-each"];
const WITH_SEATS = ["party-list", "plurality", "stv"];
const WITH_THRESHOLD = ["party-list", "majority", "question"];

export const CONTROL_FIGURES = ["ballots", "invalid", "stations"];

/** What stands before and after the first `=` of a value. @param {string} value */
export const sides = value => /^([^=]*)=(.*)$/s.exec(value)?.slice(1) ?? ["", value];

/** @param {Choice} choice @param {string[]} names */
export const gives = ({ options }, ...names) => options.some(([name]) => names.includes(name));

/** @param {string} use */
export const used = use => election.items.filter(item => item.use === use);

export const storedElection = () => used("votes").find(item => holds(item, "election.toml"));

/** Whether the votes are the results of lower commissions. These say themselves what is elected, and when. */
export const addsUp = () => election.items.some(({ part, use }) => part && use !== "result");

/** Whether the election and its ballot paper are still to be said. */
export const isNewCount = () => !storedElection() && !addsUp();

/** Whether a column gives the seats of each constituency, so that no single number applies. */
const hasSeatsColumn = () => election.fields.rule === "party-list"
  && (election.readsSeats || election.choices.some(({ options }) => options.some(([name, value]) => name === "column" && sides(value)[0] === "seats")));

/** The question that an option names, and the value for it. @param {Setting} setting @returns {[string, string]} */
export function namedIn([name, value]) {
  const [, title = "", rest = value] = (PER_QUESTION.includes(name) && /^(?!>=)(.+?)=(>=[^=]*|[^=]*)$/s.exec(value)) || [];
  return [title, rest];
}

/** The questions that have a row of fields. */
export const agenda = () => isNewCount() && election.fields.kind === "custom" ? election.questions : [];

/** The rule by which a question is decided. @param {Asking} question */
export const ruleOf = ({ title, isMotion }) => election.questionFields.get(title)?.rule || (isMotion ? "question" : election.fields.rule);

/** The fields that apply to a question. @param {Asking} question */
export const questionFieldNames = question =>
  ["rule", ...WITH_SEATS.includes(ruleOf(question)) ? ["seats"] : [], ...WITH_THRESHOLD.includes(ruleOf(question)) ? ["threshold"] : []];

/** Whether the election or one of its questions has this rule. @param {string} rule */
export const hasRule = rule => election.fields.rule === rule || agenda().some(question => ruleOf(question) === rule);

/** @param {Asking} question @returns {Setting[]} */
function settingsOf(question) {
  const own = election.questionFields.get(question.title) ?? {};
  return questionFieldNames(question).filter(name => own[name]).map(name => [name, `${question.title}=${own[name]}`]);
}

/** The fields that apply. Only these are shown, and only these reach the command, so that nothing unseen holds. */
export function fieldNames() {
  const { kind, rule } = election.fields;
  const [isNew, isOwn] = [isNewCount(), isNewCount() && kind === "custom"];
  const applies = {
    kind: isNew,
    date: isNew,
    law: isNew && !isOwn,
    rule: isOwn,
    seats: (isOwn && WITH_SEATS.includes(rule) && !hasSeatsColumn()) || (isNew && kind === "maslikhat"),
    threshold: isOwn && WITH_THRESHOLD.includes(rule),
    "threshold-in": isOwn && rule === "party-list",
    quorum: isOwn,
    method: isOwn && ["party-list", "stv"].some(hasRule),
    "second-date": used("second-round").some(({ part }) => !part),
    "repeat-date": used("repeat-voting").length > 0,
    voters: used("voters").length === 0,
    present: kind === "senate" && used("voters").length === 0,
    title: isNew,
    part: !storedElection(),
    "commission-name": used("commission").length > 0,
  };
  return Object.entries(applies).filter(([, does]) => does).map(([name]) => name);
}

/** Whether a result cannot do without a field. @param {string} name */
export function isRequired(name) {
  // The program asks for the rule and the seats of each question.
  const hasOneRule = election.fields.kind === "custom" && agenda().length === 0;
  return ["kind", "date", "second-date", "repeat-date"].includes(name) || (["rule", "seats"].includes(name) && hasOneRule) || (name === "method" && hasRule("stv"));
}

/** The required fields that are empty. Only a count shows whether the seats of lists are in a column instead. */
export const lackingFields = () => fieldNames().filter(name => isRequired(name) && !election.fields[name] && !(name === "seats" && election.fields.rule === "party-list"));

/** The files that were added to a stored election or after answers, and may be the runoff or more votes of the same round. */
export const possibleRunoffs = () => used("votes").filter(item => item.mayBeRunoff);

/** A use that several files have, where only one would be read. */
export const contestedUse = () => ONE_FILE.find(use => allItems().filter(item => item.use === use).length > 1);

/** @param {string} name */
export const chosenValue = name => election.choices.flatMap(({ options }) => options).findLast(([other]) => other === name)?.[1];

/** Whether one setting takes the place of another. @param {Setting} one @param {Setting} other */
const replaces = (one, other) => one[0] === other[0] && !REPEATED.includes(one[0]) && namedIn(one)[0] === namedIn(other)[0];

/** A later value of an option takes the place of the answer that gave it alone. @param {Setting} setting */
export function withdraw(setting) {
  election.choices = election.choices.filter(({ options }) => options.length > 1 || !replaces(setting, options[0]));
}

/** Control figures are from the paper protocols, and often the reason why a file is added. @param {Choice} choice */
export const outlastsVotes = choice => gives(choice, "expect");

/** What was answered about other files does not hold for these. @param {string[]} uses The uses whose files have changed. */
export function forgetAnswers(uses) {
  const before = election.choices.length;
  const forget = (/** @type {string[]} */ ...names) => { election.choices = election.choices.filter(choice => !gives(choice, ...names)); };
  if (uses.includes("votes")) election.choices = election.choices.filter(outlastsVotes);
  if (uses.some(use => !["result", "key", "commission"].includes(use))) forget("accept");
  if (uses.includes("corrections")) forget("lot", "ruling");
  if (uses.includes("candidates")) forget("candidates");
  if (used("votes").length === 0) Object.assign(election, { choices: [], corrections: [], questions: [], questionFields: new Map() });
  return election.choices.length < before;
}

/** @type {WeakMap<Correction[], Blob>} */
const writtenCorrections = new WeakMap();

/** The corrections that were made on the page, as the table that the command takes. @returns {Member | undefined} */
export function correctionsFile() {
  const { corrections, items } = election;
  if (corrections.length === 0) return undefined;
  const rows = corrections.map(({ date, author, reason, contest, station, figure, old, new: value, constituency }) =>
    [date, author, reason, contest, station, figure, old, value, constituency === "nation" ? "" : constituency]);
  const lines = rows.map(row => `${row.map(cell => `"${`${cell}`.replace(/\p{Cc}/gu, " ").replaceAll('"', '""')}"`).join()}\n`);
  const blob = writtenCorrections.get(corrections) ?? new Blob(["date,author,reason,contest,station,figure,old,new,constituency\n", ...lines]);
  writtenCorrections.set(corrections, blob);
  let name = "corrections.csv";
  while (items.some(item => item.name === name)) name = `new-${name}`;
  return { name, blob };
}

/** What a person gave, and what the page has written. @returns {Item[]} */
export function allItems() {
  const file = correctionsFile();
  return file ? [...election.items, { name: file.name, isFolder: false, members: [file], use: "corrections" }] : election.items;
}

/** @type {WeakMap<Blob, number>} */
const numbers = new WeakMap();
let numbered = 0;

/** The same file has the same number in every request, so the worker knows an election that it has counted. @param {Blob} blob */
export function numberOf(blob) {
  if (!numbers.has(blob)) numbers.set(blob, numbered += 1);
  return /** @type {number} */ (numbers.get(blob));
}

/** @param {Member} member @returns {SentFile} */
export const sentFile = ({ name, blob }) => ({ name, number: numberOf(blob), length: blob.size });

/** @param {Item} item @returns {Sent} */
export const sent = ({ name, isFolder, members }) => isFolder ? { name, files: members.map(sentFile) } : { ...sentFile(members[0]), name };

/** @param {Member[]} members */
export const filesOf = members => new Map(members.map(member => [numberOf(member.blob), member]));

/** @returns {Command} */
export function command() {
  const attached = allItems().filter(({ use }) => use !== "votes" && use !== "result");
  /** @type {Setting[]} */
  const all = [
    ...fieldNames().filter(name => election.fields[name]).map(name => /** @type {Setting} */ ([name, election.fields[name]])),
    ...agenda().flatMap(settingsOf),
    ...attached.filter(({ use }) => use !== "key").map(({ use, name }) => /** @type {Setting} */ ([use, name])),
    ...election.choices.flatMap(({ options }) => options),
  ];
  const options = all.filter((setting, at) => !all.slice(at + 1).some(later => replaces(later, setting)));
  return { votes: used("votes").map(sent), attached: attached.map(sent), options };
}

/** @param {string} text */
function shellWord(text) {
  if (/^[\p{L}\p{N}\-_./+,:@=]+$/u.test(text)) return text;
  return navigator.userAgent.includes("Windows") ? `"${text.replaceAll('"', '""')}"` : `'${text.replaceAll("'", "'\\''")}'`;
}

/** @param {Setting} setting */
export function typed([name, value]) {
  if (FLAGS.includes(name)) return ["yes", "true"].includes(value) ? `--${name}` : "";
  return `--${name}${value.startsWith("-") ? "=" : " "}${shellWord(value)}`;
}

/** The command in the pieces between which a line may break. @param {Command} command @param {string} out */
export const commandLine = ({ votes, options }, out) =>
  ["saylau certify", ...votes.map(({ name }) => shellWord(name.replace(/^-/, "./-"))), ...options.map(typed), typed(["out", out])].filter(Boolean);
