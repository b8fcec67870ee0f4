// The page's messages in the user's language: that of the address, else the browser's first supported one, else English.
import { FluentBundle, FluentResource } from "@fluent/bundle";
import en from "./words/en.ftl";
import kk from "./words/kk.ftl";
import ru from "./words/ru.ftl";

/** Not every browser can group digits in Kazakh, and Russian groups them the same way. @param {Language} code */
const locale = code => code === "en" ? "en" : "ru";

/**
 * Turns each Fluent message into a property: a string, a function of its variables, or an object of its attributes.
 * @param {Language} code @param {string} source @returns {Words}
 */
function load(code, source) {
  const [bundle, resource] = [new FluentBundle(locale(code), { useIsolating: false }), new FluentResource(source)];
  /** @param {import("@fluent/bundle").Message["attributes"][string]} pattern */
  const format = pattern => typeof pattern === "string" ? pattern : (/** @type {Record<string, string | number>} */ variables) => bundle.formatPattern(pattern, variables);
  return /** @type {Words} */ (/** @type {unknown} */ (Object.fromEntries(resource.body.map(({ id, value, attributes }) => [id, value ? format(value) : attributes]))));
}

export const WORDS = { kk: load("kk", kk), ru: load("ru", ru), en: load("en", en) };

/** @param {string} code @returns {code is Language} */
const isSpoken = code => Object.hasOwn(WORDS, code);

/** @returns {Language} */
export const language = () => [location.hash.slice(1), ...navigator.languages].map(code => code.slice(0, 2)).find(isSpoken) ?? "en";

export const words = () => WORDS[language()];

/** @param {number} number */
export const whole = number => number.toLocaleString(locale(language()));

/** A sum of weights, from its units of the last decimal place. @param {number} units @param {number} places */
export const weight = (units, places) => (units / 10 ** places).toLocaleString(locale(language()), { minimumFractionDigits: places, maximumFractionDigits: places });

/** @param {number} bytes */
export function size(bytes) {
  const power = Math.min(Math.floor(Math.log10(Math.max(bytes, 1)) / 3), 3);
  const { B, kB, MB, GB } = words().units;
  return `${whole(Number((bytes / 1000 ** power).toPrecision(3)))}\u00a0${[B, kB, MB, GB][power]}`;
}

/** The label of a name that the program has. One that is newer than these words stands for itself. @param {Record<string, string>} labels @param {string} name */
export const labelOf = (labels, name) => labels[name] ?? name;
