// ---- Records of format 1, which has settings among the parameters of the law, and deputies and parts as notes ------------------------------
/* global ACCOUNTS, RECORD_FORMAT, canonical, fail, sha256, shape, utf8 */
/* exported FORMAT_1, FORMAT_1_NOTES, migrate */

/**
 * @typedef {{ code: string, contest?: string, values?: Record<string, { text?: string, option?: string, number?: number }> }} Note
 * @typedef {object} FormerRecord
 * @property {{ parameters: { key: string, value: string }[], sha256: string }} edition
 * @property {{ contests: { id: string, kind: { custom?: object } }[] }} election
 * @property {{ listed: { finding: Note }[] }} findings
 */

const FORMAT_1 = "saylau-record-1";

/** The codes of the notes in which format 1 stores data. It lists all of them. */
const FORMAT_1_NOTES = [
  "list-candidates", "list-deputies", "part-figures", "part-accepted", "part-correction", "part-not-stations",
  "earlier-results", "replaced-outcome", "replaced-totals", "new-protocol",
];

/** Returns the edition and the election, with the quorum and the list settings moved to the contests. @param {FormerRecord} record */
function migrateSettings({ edition, election }) {
  /** @param {object[]} parameters */
  const digestOf = parameters => sha256(utf8(canonical(parameters)));
  if (digestOf(edition.parameters) !== edition.sha256) fail("edition-digest", "record.edition.sha256", digestOf(edition.parameters), edition.sha256);
  const [quorum, lists] = ["own-quorum", "own-lists"].map(key => edition.parameters.find(parameter => parameter.key === key));
  const parameters = edition.parameters.filter(parameter => parameter !== quorum && parameter !== lists);
  const [sign, share] = quorum?.value.split(" ") ?? [];
  const settings = new Map(Object.entries(JSON.parse(lists?.value ?? "{}")));
  const contests = election.contests.map(contest => ({
    ...contest,
    ...(quorum && contest.kind.custom && { quorum: { [{ ">": "more_than", ">=": "not_less_than" }[sign] ?? sign]: share } }),
    ...(settings.has(contest.id) && { lists: settings.get(contest.id) }),
  }));
  return { edition: { ...edition, parameters, sha256: digestOf(parameters) }, election: { ...election, contests } };
}

/** Returns the members that the checks need from the notes. The notes stay, because `findings.csv` has them. @param {FormerRecord} record */
function migrateNotes({ findings }) {
  /** @param {string} code */
  const notes = code => findings.listed.filter(({ finding }) => finding.code === code).map(({ finding: { contest, values = {} } }) => ({
    place: { contest, constituency: values.paper?.text },
    values,
    /** @param {string} key */
    items: key => (values[key]?.text ?? "").split("; ").filter(Boolean),
  }));
  const lists = notes("list-candidates").map(({ place, values, items }) => ({ ...place, option: values.list?.option, names: items("names"), chosen: items("chosen").map(Number) }));
  const deputies = notes("list-deputies").map(({ place, values, items }) => ({
    ...place, option: values.list?.option, basis: values.basis?.text, seats: values.seats?.number, open: values.open?.number, vacant: values.vacant?.number,
    named: items("names").map((name, at) => ({ name, position: Number(items("positions")[at]) })),
  }));
  const figures = notes("part-figures").map(({ place, values }) => {
    const stations = values.stations?.number;
    const accounts = Object.fromEntries(ACCOUNTS.filter(name => values[name]).map(name => [name, { sum: values[name].number, stations }]));
    return { ...place, part: values.part?.text, record: values.record?.text, count: { stations, votes: values.votes?.text?.split(" ").map(Number), accounts } };
  });
  return { lists, deputies, parts: { figures, corrections: [], withheld: [], acceptances: [], not_stations: [] } };
}

/** Converts a record of format 1 to the current format. @param {FormerRecord} stored @param {object} schema */
function migrate(stored, schema) {
  // Format 2 only adds members, so its schema says whether the conversion can rely on the form.
  const record = { ...stored, format: RECORD_FORMAT };
  return shape(schema, schema, record, "record") ? record : { ...record, ...migrateSettings(stored), ...migrateNotes(stored) };
}
