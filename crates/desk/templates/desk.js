// Enter goes to the next line of a paper and after the last one saves it; Esc keeps the line and leads to the board. What a line holds is kept when it
// is left, and what the server says of the figures is shown. Pages that others change follow by themselves, and where the program does not
// answer the page says so and keeps what is typed. Without this script the forms work all the same.
const typing = document.querySelector("form[data-typing]");
const lost = document.getElementById("lost");

/** The answer of the desk; nothing where there is none, and then no page says that anything is kept. */
const ask = async (path, options) => {
  const answer = await fetch(path, options).catch(() => {});
  lost.hidden = Boolean(answer);
  for (const kept of document.querySelectorAll("[data-kept]")) kept.hidden = !answer;
  return answer;
};

// A form goes only to a desk that is there: else the browser would put a page of its own in place of what was typed.
document.addEventListener("submit", async event => {
  const { target, submitter } = event;
  if (target.dataset.sent) return delete target.dataset.sent;
  event.preventDefault();
  if (!await ask("/now", { headers: { "X-Follow": "yes" } })) return;
  target.dataset.sent = "yes";
  target.requestSubmit(submitter);
});

if (typing) {
  const said = typing.querySelector("[data-said]");
  const lines = [...typing.querySelectorAll("input[inputmode]")];
  const keep = async () => {
    const answer = await ask("/say", { method: "POST", body: new URLSearchParams(new FormData(typing)) });
    if (answer?.ok) said.textContent = await answer.text();
    // What was asked about is put right.
    const asked = typing.querySelector("button[data-save]");
    if (asked && answer?.ok && !said.textContent) asked.textContent = asked.dataset.save;
    return answer;
  };
  typing.addEventListener("keydown", event => {
    const next = lines[lines.indexOf(event.target) + 1];
    if (event.key !== "Enter" || !lines.includes(event.target) || !next) return;
    event.preventDefault();
    if (event.target.validity.patternMismatch) return event.target.reportValidity();
    next.focus();
    next.select();
  });
  typing.addEventListener("change", keep);
  document.addEventListener("keydown", async event => {
    if (event.key === "Escape" && await keep()) location.href = "/";
  });
}

// A key goes to the desk as the text of its file, and is kept nowhere.
for (const chooser of document.querySelectorAll("input[data-into]")) {
  chooser.addEventListener("change", async () => {
    chooser.form.elements[chooser.dataset.into].value = await chooser.files[0]?.slice(0, 1 << 16).text() ?? "";
  });
}

/** Nobody scrolls in the hall: shows the first constituency that is cut off, and after the last one the first. */
const turnPage = () => {
  const top = document.querySelector("header").offsetHeight;
  const cut = [...document.querySelectorAll(".standings section")].map(one => one.getBoundingClientRect()).find(box => box.bottom > innerHeight + 1);
  if (!cut) scrollTo(0, 0);
  else scrollBy(0, cut.top > top + 1 ? cut.top - top : (innerHeight - top) * .8);
};
if (document.documentElement.matches(".hall")) setInterval(turnPage, 12000);

const follow = async () => {
  const answer = await ask(document.body.dataset.asks ?? "/now", { headers: { "X-Follow": "yes" } });
  const now = answer?.ok ? await answer.text() : document.body.dataset.now;
  if (now === document.body.dataset.now) return;
  // Whoever signed out elsewhere leaves no board behind that stands still.
  if (now === "nobody" && document.querySelector("#lists, #count")) return location.reload();
  const page = await ask(location.href, { headers: { "X-Follow": "yes" } });
  if (!page?.ok) return;
  const fresh = new DOMParser().parseFromString(await page.text(), "text/html");
  const focused = document.activeElement?.getAttribute("href");
  for (const part of document.querySelectorAll("[data-follow]")) {
    const other = fresh.getElementById(part.id);
    if (other) part.replaceWith(other);
  }
  document.body.dataset.now = now;
  if (focused && document.activeElement === document.body) document.querySelector(`a[href="${CSS.escape(focused)}"]`)?.focus();
};
setInterval(follow, 3000);
