// What the checks of a dropped result found. Nothing of that result is opened as a page: it may be anybody's.
import { withControls } from "./advice.js";
import { fill, h, heading } from "./dom.js";
import { storedElection, used } from "./election.js";
import { messageView, stopView } from "./reading.js";
import { unusedView } from "./result.js";
import { isOfAnotherKind, state, unusedItems } from "./state.js";
import { language, words } from "./words.js";

/** A result does not pass while a file that was added with it is unchecked. @param {Verification} verification */
const statusOf = ({ passed }) => !passed ? "failed" : unusedItems().length > 0 ? "incomplete" : storedElection() ? "verified" : "consistent";

/** @param {Verification} verification */
export const verdictOf = verification => words()[statusOf(verification)];

/** @param {Item} result */
function verificationBody(result) {
  const [w, { reply }] = [words(), state];
  if (isOfAnotherKind(result)) return h("div", { class: "card warn" }, h("p", {}, w.anotherKind));
  if (reply?.stop) return stopView(reply.stop);
  if (reply?.error) return messageView(reply.error);
  if (!reply?.verification) return h("p", { class: "waiting" }, w.work.verifying);
  const { passed, provisional, text } = reply.verification;
  return [
    h("p", { id: "verdict", class: `headline ${statusOf(reply.verification)}` }, verdictOf(reply.verification)),
    passed && !storedElection() && h("div", { class: "card" }, h("p", {}, w.addElection)),
    passed && provisional && h("div", { class: "card warn" }, h("p", {}, w.isProvisional)),
    passed && unusedView(),
    h("pre", { class: "checks" }, withControls(text[language()].trim())),
    passed && h("p", { class: "aside" }, w.compareDigest),
  ];
}

export function showVerification() {
  const [result] = used("result");
  fill("verification", result && [heading("verification", "2", words().verificationTitle, words().verificationAbout), h("div", {}, verificationBody(result))]);
}
