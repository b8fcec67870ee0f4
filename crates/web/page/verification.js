// What the checks of a dropped result found. Nothing of that result is opened as a page: it may be anybody's.
import { fill, h, heading } from "./dom.js";
import { storedElection, used } from "./election.js";
import { messageView, stopView } from "./reading.js";
import { unusedView } from "./result.js";
import { isOfAnotherKind, state } from "./state.js";
import { language, words } from "./words.js";

/** @param {Verification} verification */
export const verdictOf = ({ passed }) => !passed ? words().failed : storedElection() ? words().verified : words().consistent;

/** @param {Item} result */
function verificationBody(result) {
  const [w, { reply }] = [words(), state];
  if (isOfAnotherKind(result)) return h("div", { class: "card warn" }, h("p", {}, w.anotherKind));
  if (reply?.stop) return stopView(reply.stop);
  if (reply?.error) return messageView(reply.error);
  if (!reply?.verification) return h("p", { class: "waiting" }, w.work.verifying);
  const { passed, provisional, text } = reply.verification;
  return [
    h("p", { id: "verdict", class: `headline ${!passed ? "failed" : storedElection() ? "verified" : "consistent"}` }, verdictOf(reply.verification)),
    passed && !storedElection() && h("div", { class: "card" }, h("p", {}, w.addElection)),
    passed && provisional && h("div", { class: "card warn" }, h("p", {}, w.isProvisional)),
    passed && unusedView(),
    h("pre", { class: "checks" }, text[language()].trim()),
    passed && h("p", { class: "aside" }, w.compareDigest),
  ];
}

export function showVerification() {
  const [result] = used("result");
  fill("verification", result && [heading("verification", "2", words().verificationTitle, words().verificationAbout), h("div", {}, verificationBody(result))]);
}
