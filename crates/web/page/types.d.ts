// What the page and the worker say to each other. `src/request.rs` and `src/reply.rs` are the other side.

declare module "*.ftl" {
  const source: string;
  export default source;
}

type Language = "kk" | "ru" | "en";
type Worded<T = string> = Record<Language, T>;

/** An option of `saylau certify`, without its dashes, and its value. */
type Setting = [string, string];

interface SentFile { name: string; number: number; length: number }
type Sent = SentFile | { name: string; files: SentFile[] };
interface Command { votes: Sent[]; attached: Sent[]; options: Setting[] }

type Asked =
  | { to: "list" }
  | { to: "read" | "certify"; command: Command }
  | { to: "print"; command: Command; language: Language }
  | { to: "pack-result" | "pack-election"; command: Command; folder: string }
  | { to: "pack-texts"; name: string; texts: [string, string][] }
  | { to: "unpack"; archive: SentFile }
  | { to: "verify"; result: SentFile[]; election: Sent | null };

interface Lists { version: string; kinds: string[]; laws: string[]; rules: string[]; roles: string[] }
interface Column { position: number; header: string; role: string; guessed: boolean; isFilter: boolean }
interface Row { file: string; line: number; takenFor: string; station: string; cells: string[] }
/** One of several questions on a ballot. */
interface Asking { title: string; isMotion: boolean }
interface ReadTable { files: string[]; sheet: string | null; sheets: string[]; columns: Column[]; rows: Row[]; areTotals: boolean; isTurned: boolean; isCut: boolean; questions: Asking[] }
interface Paper { contest: string; constituency: string; title: Worded; place: Worded; votes: Worded<[string, number][]> }
interface Finding {
  code: string; text: Worded; help: Worded; warning: boolean; blocking: boolean;
  place: [string, number] | null; contest: string | null; station: string | null;
  /** Each value under the name of its type. */
  values: Record<string, Record<string, unknown>> | null;
}
interface Warnings { count: number; first: Finding[] }
interface Reading { tables: ReadTable[]; papers: Paper[]; looseEnds: Finding[]; lines: Worded; namesVoters: boolean; decimals: number }
interface Answer { options: Setting[]; meaning: Worded; complete: boolean }
interface Question { text: Worded; place: string | null; choose: number; answers: Answer[] }
interface InputError { text: Worded; help: Worded; file: string; line: number | null; written: string | null; sheets: string[] }
interface Refusal {
  text: Worded; further: Worded; input: InputError | null; undecided: boolean; questions: Question[]; warnings: Warnings;
}
interface Result { id: string; headline: Worded; sha256: string; provisional: boolean; warnings: Warnings; basis: Finding | null }
interface Station { id: string; constituency: string; votes: number[]; accounts: [string, number][] }
interface Contest {
  id: string; title: Worded; runoff: boolean; ranked: boolean; stations: Station[];
  papers: { constituency: string; spoilt: number | null; abstained: number | null; options: { id: string; name: Worded; role: string }[] }[];
}
interface Verification { passed: boolean; provisional: boolean; sha256: string | null; text: Worded }

/** A file with its path in a folder. */
interface Member { name: string; blob: Blob }

/** Why the program gave no answer of its own. */
interface Stop { why: "cancelled" | "crashed" | "unreadable" | "unsupported"; detail: string }

interface Reply {
  lists?: Lists;
  tables?: ReadTable[];
  reading?: Reading | null;
  contests?: Contest[] | null;
  result?: Result;
  verification?: Verification;
  error?: Refusal;
  stop?: Stop;
  /** The files that were made. */
  made: Member[];
  /** The numbers of the files that were read. */
  opened: number[];
}

interface ToWorker { module: WebAssembly.Module; asked: Asked; files: Map<number, Member> }
type FromWorker = { reply: Reply } | { progress: number };

/** A file or a folder that a person gave. `use` is the option that names it, or `votes`, `key` or `result`. The result of a lower commission has its `part`. `mayBeRunoff` stops the count until the user says which round the file is of. */
interface Item { name: string; isFolder: boolean; members: Member[]; use: string; part?: string; mayBeRunoff?: boolean }

/** What a person chose in the second step. `meaning` is the program's word for it, where it was the answer to a question. */
interface Choice { columns?: { headers: string; areCounted: boolean }; options: Setting[]; meaning?: Worded; fate?: Fate }

/** What a name stands for: `candidate`, `spoilt`, `against-all`, `others`, `out`, or `=` and another name. */
interface Fate { name: string; is: string }

/** A table as it is shown. A column has no role while a question stands in the way of the reading. */
interface Table extends ReadTable { number: number; title: string; isAlone: boolean }

/** A cell of a table, or a whole row. */
interface Spot { table: Table; row: Row; column?: Column }

interface Protocol { contest: Contest; station: Station }

/** A line of a protocol: its `value` as it is counted, and as it was `written` before the page corrected it. */
interface Figure { id: string; name: string; isVote: boolean; value: number; written: number | string }

/** A correction of one figure. `old` is a text if the cell is not a whole number. */
interface Correction {
  date: string; author: string; reason: string; contest: string; constituency: string; station: string;
  figure: string; name: string; old: number | string; new: number;
}
