// What the page and the worker say to each other. `src/request.rs` and `src/reply.rs` are the other side.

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
  | { to: "unpack"; archive: SentFile }
  | { to: "verify"; result: SentFile[]; election: Sent | null };

interface Lists { version: string; kinds: string[]; laws: string[]; rules: string[]; roles: string[] }
interface FirstRows { file: string; headers: string[]; rows: string[][] }
interface Column { file: string; position: number; header: string; role: string; cells: string[] }
interface Paper { contest: string; title: Worded; place: Worded; votes: Worded<[string, number][]> }
interface Finding { text: Worded; help: Worded; place: [string, number] | null; warning: boolean; blocking: boolean }
interface Warnings { count: number; first: Finding[] }
interface Reading { columns: Column[]; papers: Paper[]; looseEnds: Finding[]; lines: Worded; namesVoters: boolean }
interface Answer { options: Setting[]; meaning: Worded; complete: boolean }
interface Question { text: Worded; choose: number; answers: Answer[] }
interface Refusal { text: Worded; undecided: boolean; questions: Question[]; warnings: Warnings }
interface Result { id: string; headline: Worded; sha256: string; provisional: boolean; warnings: Warnings }
interface Verification { passed: boolean; provisional: boolean; sha256: string | null; text: Worded }

/** A file with its path in a folder. */
interface Member { name: string; blob: Blob }

/** Why the program gave no answer of its own. */
interface Stop { why: "cancelled" | "crashed" | "unreadable" | "unsupported"; detail: string }

interface Reply {
  lists?: Lists;
  tables?: FirstRows[];
  reading?: Reading | null;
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

/** A file or a folder that a person gave. `use` is the option that names it, or `votes`, `key` or `result`. */
interface Item { name: string; isFolder: boolean; members: Member[]; use: string }

/** What a person chose in the second step. `meaning` is the program's word for it, where it was the answer to a question. */
interface Choice { options: Setting[]; meaning?: Worded }

/** A table as it is shown. A column has no role while a question stands in the way of the reading. */
interface Table { file: string; columns: { position: number; header: string; role: string; cells: string[] }[] }
