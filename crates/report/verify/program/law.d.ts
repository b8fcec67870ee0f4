// What the files with type annotations use of the other files, for the type checker.

interface OnBallot { id: string; role: string; at: number; votes: bigint }

interface RankedCase {
  contest: { id: string };
  place: { id: string; seats?: number };
  ballot: OnBallot[];
  stations: number;
  votes: bigint;
  paths?: Path[];
  rounds?: object[];
  steps: object[];
  account(name: string): bigint | null;
  step(citation: object, key: string, values?: object): void;
  flag(citation: object, key: string, values?: object): void;
  missing(citation: object, name: string): never;
  choose(citation: object, question: string, options: OnBallot[], howMany: number): OnBallot[];
}

declare const CUSTOM: object;
declare const value: { number(n: number | bigint): object; option(o: OnBallot): object; ids(list: string[]): object };
declare class Impossible { constructor(reason: string, about: object) }
declare function total(numbers: bigint[]): bigint;
declare function outcomeOf<T>(c: RankedCase, decide: () => T): T | { kind: "unresolved" };

declare const RECORD_FORMAT: string;
declare function shape(schema: object, root: object, value: unknown, path: string): object | undefined;
declare function utf8(text: string): Uint8Array;
declare function atob(text: string): string;
declare function decode(bytes: Uint8Array): string;
declare function withLineFeeds(bytes: Uint8Array): Uint8Array;
declare const OUTCOME_CSV: string;
declare function cellOf(text: string): string;
declare function editionsOf(record: { program: string }): { name: string; from: string }[];
declare function isBefore080(record: { program: string }): boolean;
declare function isBefore090(record: { program: string }): boolean;
declare const ACCOUNTS: string[];
declare function canonical(value: unknown): string;
declare function fail(reason: string, where: string, expected?: string, found?: string): never;
declare function sha256(bytes: Uint8Array): string;
declare function groupBy<T>(items: T[], key: (item: T) => string): Map<string, T[]>;
declare function elections(article: string): object;
declare function referendumLaw(article: string): object;
declare function held(part: bigint, whole: bigint, bar: object): boolean;
declare function quorum(c: object, citation: object, part: bigint, whole: bigint, bar: object): boolean;
