// Makes elements. Text from files goes in only as text, never as markup.

/** @typedef {Node | string | false | null | undefined | Children} Child */
/** @typedef {Child[]} Children */

/** @param {Child} child @returns {(Node | string)[]} */
const nodes = child => Array.isArray(child) ? child.flatMap(nodes) : child ? [child] : [];

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Record<string, string | boolean | undefined | ((event: Event) => unknown)>} attributes A function listens to the event of its name.
 * @param {Children} children
 */
export function h(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === "function") element.addEventListener(name, value);
    else if (value !== false && value !== undefined) element.setAttribute(name, value === true ? "" : value);
  }
  for (const node of nodes(children)) element.append(node);
  return element;
}

/** @param {string} id */
export const byId = id => /** @type {HTMLElement} */ (document.getElementById(id));

/** Fills a part of the page anew. Whoever works by keyboard stays on the same control, or else at the part's heading. @param {string} id @param {Children} children */
export function fill(id, ...children) {
  const part = byId(id);
  const focused = part.contains(document.activeElement) ? document.activeElement?.id : undefined;
  const open = [...part.querySelectorAll("details[open][id]")].map(details => details.id);
  const scrolled = [...part.querySelectorAll(".scroll[id]")].map(box => ({ id: box.id, left: box.scrollLeft, top: box.scrollTop }));
  const typedIn = [...part.querySelectorAll("input")].filter(input => "kept" in input.dataset && input.value !== input.defaultValue);
  part.replaceChildren(...nodes(children));
  part.hidden = !part.hasChildNodes();
  for (const one of open) document.getElementById(one)?.setAttribute("open", "");
  for (const { id: box, left, top } of scrolled) document.getElementById(box)?.scrollTo(left, top);
  // What is typed and not yet sent outlasts a count.
  for (const before of typedIn) {
    const input = document.getElementById(before.id);
    if (input instanceof HTMLInputElement && input.defaultValue === before.defaultValue) input.value = before.value;
  }
  if (focused !== undefined) (document.getElementById(focused) ?? part.querySelector("h2"))?.focus({ preventScroll: true });
}

/** @param {string} id @param {string} number @param {string} title @param {string} [about] */
export const heading = (id, number, title, about) =>
  h("header", {}, h("h2", { id: `${id}-title`, tabindex: "-1" }, number && h("span", { class: "step" }, number), title), about && h("p", {}, about));

/** @param {string} label @param {() => unknown} click @param {Record<string, string | boolean | undefined>} attributes */
export const button = (label, click, attributes = {}) => h("button", { type: "button", click, ...attributes }, label);

/**
 * @param {[string, string][]} entries Values with their labels.
 * @param {string} chosen
 * @param {(value: string) => unknown} choose
 * @param {Record<string, string>} attributes
 */
export function menu(entries, chosen, choose, attributes) {
  const select = h("select", attributes, entries.map(([value, label]) => h("option", { value, selected: value === chosen }, label)));
  select.addEventListener("change", () => choose(select.value));
  return select;
}

/** A form that is sent by Enter or by its button, and goes nowhere. @param {() => unknown} send @param {Children} children */
export const form = (send, ...children) => h("form", { submit: event => { event.preventDefault(); send(); } }, children);

/** @param {string} label @param {HTMLElement} control */
export const field = (label, control) => h("label", {}, h("span", {}, label), control);

/** @param {string} id @param {string[]} values */
export const suggestions = (id, values) => h("datalist", { id }, values.map(value => h("option", { value })));

/** The browser has begun to save a file long before so many milliseconds are over. */
const SAVING = 60_000;

/** @param {Member} file @param {string} type */
export function save({ name, blob }, type) {
  const href = URL.createObjectURL(new Blob([blob], { type }));
  h("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), SAVING);
}
