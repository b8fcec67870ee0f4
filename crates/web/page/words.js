// The reader's language: that of the address, else the first one of the browser that the page speaks, else English.
import { en } from "./words/en.js";
import { kk } from "./words/kk.js";
import { ru } from "./words/ru.js";

export const WORDS = { kk, ru, en };

/** @param {string} code @returns {code is Language} */
const isSpoken = code => Object.hasOwn(WORDS, code);

/** @returns {Language} */
export const language = () => [location.hash.slice(1), ...navigator.languages].map(code => code.slice(0, 2)).find(isSpoken) ?? "en";

export const words = () => WORDS[language()];

/** Not every browser knows how Kazakh groups digits, and Russian does it alike. @param {number} number */
export const whole = number => number.toLocaleString(language() === "en" ? "en" : "ru");

/** @param {number} bytes */
export function size(bytes) {
  const power = Math.min(Math.floor(Math.log10(Math.max(bytes, 1)) / 3), 3);
  return `${whole(Number((bytes / 1000 ** power).toPrecision(3)))}\u00a0${words().units[power]}`;
}

/** The label of a name that the program has. One that is newer than these words stands for itself. @param {Record<string, string>} labels @param {string} name */
export const labelOf = (labels, name) => labels[name] ?? name;
