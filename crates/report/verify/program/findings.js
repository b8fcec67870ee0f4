// ---- Findings, rows set aside, certification ---------------------------------------------------------------------------------------------

const FINDING_COLUMNS = ["code", "severity", "accepted", "file", "line", "column", "contest", "station", "message", "values"];
const SEVERITIES = ["blocking", "warning", "note"];

/** The values of a finding as findings.csv writes them. */
function valueText(v) {
  const [kind] = Object.keys(v);
  return kind === "options" ? v.options.join("|") : kind === "fraction" ? v.fraction.join("/") : `${v[kind]}`;
}
const valuesText = values => Object.keys(values).sort().map(name => `${name}=${valueText(values[name]).replace(/[\\;]/g, "\\$&")}`).join(";");

function readFindings({ files }) {
  const name = "findings.csv";
  const rows = readCsv(files.get(name), name);
  if (!sameAs(rows[0], FINDING_COLUMNS)) fail("columns", `${name}:1`, FINDING_COLUMNS.join(","), rows[0].join(","));
  checkWidth(rows, name);
  return rows.slice(1).map((row, i) => ({ where: `${name}:${i + 2}`, ...Object.fromEntries(FINDING_COLUMNS.map((column, k) => [column, textOf(row[k])])) }));
}

const ALWAYS_LISTED = [
  "ballot-paper-assumed", "ballots-not-numbered", "constituencies-not-all", "law-not-available", "reading-assumed", "rule-not-available", "second-round-day", "stations-not-stated",
  "rests-on", ...FORMAT_1_NOTES,
];

function checkFindings(result) {
  const { record } = result;
  const findings = readFindings(result);
  const covers = f => a => a.code === f.code && (a.contest === undefined || a.contest === f.contest) && (a.station === undefined || a.station === f.station);
  const counts = [];
  findings.forEach((f, i) => {
    if (!SEVERITIES.includes(f.severity)) fail("severity", f.where, SEVERITIES.join(" | "), f.severity);
    const accepted = f.severity === "blocking" && (record.acceptances ?? []).some(covers(f)) ? "yes" : "no";
    if (f.accepted !== accepted) fail("accepted", f.where, accepted, f.accepted);
    const before = findings[i - 1];
    if (before && (SEVERITIES.indexOf(before.severity) - SEVERITIES.indexOf(f.severity) || byCodePoints(before.code, f.code)) > 0) fail("findings-order", f.where, "ordered by severity and code", `${f.severity}, ${f.code}`);
    let count = counts.at(-1);
    if (!count || count.code !== f.code || count.severity !== f.severity) counts.push(count = { accepted: 0, code: f.code, found: 0, severity: f.severity });
    count.found += 1;
    if (accepted === "yes") count.accepted += 1;
  });
  const wrong = firstDifference(counts, record.findings.counts, "record.findings.counts");
  if (wrong) fail("findings-count", wrong.path, wrong.expected, wrong.found);
  const listed = record.findings.listed;
  const due = findings.filter((f, i) => i < 100 || ALWAYS_LISTED.includes(f.code));
  if (listed.length !== due.length) fail("findings-listed", "record.findings.listed", `${due.length}`, `${listed.length}`);
  listed.forEach(({ accepted, finding: f }, i) => {
    const row = due[i];
    const expected = {
      code: row.code, severity: row.severity, accepted: row.accepted, file: row.file, line: row.line, column: row.column, contest: row.contest, station: row.station, values: row.values,
    };
    const found = {
      code: f.code, severity: f.severity, accepted: accepted ? "yes" : "no", file: f.place?.file ?? "", line: `${f.place?.line ?? ""}`, column: `${f.place?.column ?? ""}`,
      contest: f.contest ?? "", station: f.station ?? "", values: valuesText(f.values ?? {}),
    };
    const difference = firstDifference(expected, found, `record.findings.listed[${i}]`);
    if (difference) fail("findings-listed", `${difference.path} (${row.where})`, difference.expected, difference.found);
  });
  checkDerived(record);
  result.findings = findings;
  return { findings: findings.length, blocking: findings.filter(f => f.severity === "blocking").length, accepted: findings.filter(f => f.accepted === "yes").length };
}

/** How the lines of one protocol can contradict each other: the code of the finding, the lines that must be known, and when it is so. */
const RELATIONS = [
  ["boxes-not-accounted", ["in_boxes", "invalid"], a => a.with_votes !== undefined && a.in_boxes !== a.with_votes + a.invalid + a.not_counted],
  ["valid-not-votes", ["valid"], a => a.each === 1 && a.valid !== a.votes && a.valid !== a.votes + a.not_counted],
  ["votes-not-of-ballots", ["valid"], a => a.each > 1 && (a.votes < a.valid || BigInt(a.votes) > BigInt(a.valid) * BigInt(a.each))],
  ["more-votes-than-ballots", ["in_boxes"], a => !a.invalid_told && BigInt(a.votes) > BigInt(a.in_boxes) * BigInt(a.each)],
  ["more-blank-and-overvoted-than-invalid", ["invalid"], a => a.blank + a.overvoted > a.invalid],
  ["more-in-mobile-boxes-than-issued-outside", ["in_mobile_boxes", "issued_outside"], a => a.in_mobile_boxes > a.issued_outside],
  ["more-in-boxes-than-issued", ["in_boxes", "issued"], a => a.in_boxes > a.issued],
  ["more-in-boxes-than-on-list", ["in_boxes", "on_list"], a => a.in_boxes > a.on_list],
  ["more-issued-than-on-list", ["issued", "on_list"], a => a.issued > a.on_list],
  ["more-issued-than-received", ["issued", "received"], a => a.issued > a.received + a.unaccounted],
  ["received-not-accounted", ["received", "issued", "unused"], a => a.received + a.unaccounted !== a.issued + a.unused + a.lost],
];

/** Findings that wait for the row they are about. Stations of two constituencies may have one name, and each its finding. */
class Told {
  constructor(findings) { this.waiting = groupBy(findings, f => canonical([f.code, f.contest, f.station])); }
  take(code, contest, station) { return this.waiting.size > 0 && this.waiting.get(canonical([code, contest, station]))?.pop() !== undefined; }
  left() { return [...this.waiting.values()].flat()[0]; }
}

/** What a station's own lines contradict must be among the findings, and nothing else of the kind: no contradiction is left out with its row. */
function checkRelations({ contests, findings }) {
  const codes = new Set(RELATIONS.map(([code]) => code));
  const key = (contest, station) => canonical([contest, station]);
  // A finding names no constituency. Where a station of a merged row has a namesake in another one, nothing is known of that one either.
  const hidden = new Set([...contests.values()].flatMap(({ contest, stations }) => stations.filter(s => s.merged).flatMap(s => s.stations.map(id => key(contest.id, id)))));
  const told = new Told(findings.filter(f => codes.has(f.code) && f.station !== "" && !(hidden.size && hidden.has(key(f.contest, f.station)))));
  let looked = 0;
  for (const { contest, stations } of contests.values()) {
    for (const { station, count, where, merged } of stations) {
      if (merged || (hidden.size && hidden.has(key(contest.id, station)))) continue;
      looked++;
      const known = name => count.accounts[name] !== undefined;
      // Numbers that cannot grow beyond what JavaScript counts exactly stay numbers; others are added up as BigInts.
      let largest = 0, votes = 0;
      for (const n of count.votes) { votes += n; if (n > largest) largest = n; }
      for (const name in count.accounts) if (count.accounts[name].sum > largest) largest = count.accounts[name].sum;
      const exact = largest <= MAX / (count.votes.length + ACCOUNTS.length);
      const figures = { votes: exact ? votes : total(count.votes.map(BigInt)) };
      for (const name of ACCOUNTS) { const sum = count.accounts[name]?.sum ?? 0; figures[name] = exact ? sum : BigInt(sum); }
      // Ballots with votes: as many as there are votes where a voter has one, else those that are reported as valid.
      figures.each = contest.votes_each ?? 1;
      figures.invalid_told = known("invalid");
      figures.with_votes = figures.each === 1 ? figures.votes : known("valid") ? figures.valid : undefined;
      for (const [code, needed, broken] of RELATIONS) {
        if (!needed.every(known) || !broken(figures) || told.take(code, contest.id, station)) continue;
        fail("relation", where, `${code} (findings.csv)`, ["votes", ...ACCOUNTS.filter(known)].map(name => `${name} = ${figures[name]}`).join(", "));
      }
    }
  }
  const idle = told.left();
  if (idle) fail("relation-untold", idle.where, undefined, `${idle.code}, ${idle.station}`);
  return { stations: looked };
}

/** A row that tells how somebody voted has its warning, and no other row has one (Constitution, Art. 41(1), 51(1)-(2): the ballot is secret). */
const ofSecrecy = finding => ["few-ballots", "one-choice"].includes(finding.code);
function checkSecrecy({ contests, findings, record }) {
  const warned = findings.filter(ofSecrecy), told = new Told(warned), warnings = warned.length;
  for (const [i, { contest, stations }] of [...contests.values()].entries()) {
    const bound = BigInt(record.secrecy.min_ballots[i]);
    if (bound === 0n) continue;
    for (const { station, count, where } of stations) {
      const complete = name => (count.accounts[name]?.stations === count.stations ? BigInt(count.accounts[name].sum) : null);
      const votes = count.votes.reduce((sum, n) => sum + BigInt(n), 0n);
      const invalid = BigInt(count.accounts.invalid?.sum ?? 0), notCounted = BigInt(count.accounts.not_counted?.sum ?? 0);
      // Of several votes a voter: the valid ballots, or as few as can hold the votes.
      const each = BigInt(contest.votes_each ?? 1), valid = (each > 1n ? complete("valid") : null) ?? (votes + each - 1n) / each;
      const boxes = complete("in_boxes");
      const ballots = boxes !== null && boxes < valid + invalid ? boxes : valid + invalid;
      const few = ballots > 0n && ballots < bound;
      const one = votes > 0n && count.votes.length > 1 && count.votes.some(n => BigInt(n) === votes) && invalid === 0n && notCounted === 0n;
      for (const [code, is] of [["few-ballots", few], ["one-choice", one]]) {
        if (is && !told.take(code, contest.id, station)) fail("secrecy", where, `${code} (findings.csv)`, undefined);
      }
    }
  }
  const idle = told.left();
  if (idle) fail("secrecy-untold", idle.where, undefined, `${idle.code}, ${idle.station}`);
  return { warnings, merged: record.secrecy.merged.length, bound: Math.max(...record.secrecy.min_ballots) };
}

function checkRejected({ files, record }) {
  const name = "rejected.csv";
  const rows = readCsv(files.get(name), name);
  const columns = ["file", "line", "code", "row"];
  if (!sameAs(rows[0], columns)) fail("columns", `${name}:1`, columns.join(","), rows[0].join(","));
  checkWidth(rows, name);
  const aside = new Map();
  for (const row of rows.slice(1)) { const file = textOf(row[0]); aside.set(file, (aside.get(file) ?? 0) + 1); }
  let all = 0;
  record.sources.forEach((source, i) => {
    const where = `record.sources[${i}] (${source.path})`;
    if (source.rows_read !== source.rows_counted + source.rows_set_aside) fail("rows", where, `${source.rows_read}`, `${source.rows_counted} + ${source.rows_set_aside}`);
    all += source.rows_set_aside;
  });
  // Two sheets of a workbook are two sources of one path.
  for (const [path, sources] of groupBy(record.sources, s => s.path)) {
    const expected = sources.reduce((n, s) => n + s.rows_set_aside, 0), found = aside.get(path) ?? 0;
    if (expected !== found) fail("rows-aside", `record.sources (${path})`, `${expected}`, `${found}`);
    aside.delete(path);
  }
  if (aside.size) fail("rows-aside", name, undefined, [...aside.keys()][0]);
  if (record.findings.rows_set_aside !== all) fail("rows-aside", "record.findings.rows_set_aside", `${all}`, `${record.findings.rows_set_aside}`);
  return { rows: all };
}

function checkCertified({ record, findings }) {
  if (record.provisional) return {};
  const open = findings.find(f => f.severity === "blocking" && f.accepted !== "yes");
  if (open) fail("blocking", open.where, "yes", "no");
  for (const { contest, stations, missing = [], regions = [] } of record.expected ?? []) {
    const sums = record.sums.find(one => one.contest === contest);
    const counted = Object.values(sums?.constituencies ?? {}).reduce((sum, count) => sum + count.stations, 0);
    if (sums && (missing.length || regions.length || stations > counted)) fail("stations-missing", `record.expected, ${contest}`, stations && `${stations}`, `${counted}`);
  }
  for (const { contest, determinations } of record.results) {
    const unresolved = determinations.find(d => d.outcome.kind === "unresolved");
    if (unresolved) fail("unresolved", `${contest}, ${unresolved.constituency}`);
  }
  return {};
}
