// ---- The seats of each party in a body that several ballot papers fill --------------------------------------------------------------------
/* global groupBy */
/* exported electedBodies */

/**
 * @typedef {{ id: string, name: Record<string, string> }} Named
 * @typedef {Named & { party?: string }} SeatOption
 * @typedef {{ kind: string, elected?: string[], between?: string[], leading?: string[], seats?: { option: string, seats: number, vacant: number }[] }} SeatOutcome
 * @typedef {{ id: string, kind: any, round: string | { second: { follows: string } }, constituencies: { id: string, options: SeatOption[] }[] }} SeatContest
 * @typedef {object} SeatFields
 * @property {{ parties?: Named[], contests: SeatContest[] }} election
 * @property {{ constituencies: Record<string, { votes: number[] }> }[]} sums
 * @property {{ determinations: { outcome: SeatOutcome }[] }[]} results
 * @typedef {{ contest: SeatContest, options: SeatOption[], outcome: SeatOutcome }} LastRound
 * @typedef {{ holder?: Named, seats: number }} HeldSeats The holder is a party or a list. Candidates without a party have none.
 * @typedef {{ papers: LastRound[], holders: HeldSeats[] }} Body
 */

/**
 * Returns each ballot paper of a first round, with the outcome of its runoff if that is decided.
 * @param {SeatFields} record
 * @returns {LastRound[]}
 */
function lastRounds({ election: { contests }, sums, results }) {
  return contests.flatMap((contest, index) => {
    if (typeof contest.round === "object" && contests.some(({ id }) => id === Object(contest.round).second.follows)) return [];
    const runoffs = new Map(contests.flatMap(({ round, constituencies }, i) => (typeof round === "object" && round.second.follows === contest.id
      ? constituencies.map(({ id }, k) => /** @type {const} */ ([id, results[i].determinations[k].outcome])).filter(([id, { elected }]) => sums[i].constituencies[id] || elected)
      : [])));
    return contest.constituencies.map(({ id, options }, k) => ({ contest, options, outcome: runoffs.get(id) ?? results[index].determinations[k].outcome }));
  });
}

/** Returns a key that the contests for one body share. @param {SeatContest} contest */
const bodyKey = ({ id, kind }) => (["majilis-list", "majilis-constituency"].includes(kind) ? "majilis" : kind.maslikhat ? "maslikhat" : `contest ${id}`);

/**
 * Returns the bodies that the election fills, each with its seats by party, the largest first.
 * @param {SeatFields} record
 * @returns {Body[]}
 */
function electedBodies(record) {
  const parties = new Map(record.election.parties?.map(party => [party.id, party]));
  return [...groupBy(lastRounds(record), ({ contest }) => bodyKey(contest)).values()].map(papers => {
    /** @type {Map<string, HeldSeats>} */
    const holders = new Map();
    for (const { options, outcome } of papers) {
      const won = new Map(outcome.seats?.map(({ option, seats, vacant }) => [option, seats - vacant]) ?? outcome.elected?.map(id => [id, 1]));
      for (const option of options.filter(({ id }) => won.get(id))) {
        const party = parties.get(option.party ?? ""), holder = party ?? (outcome.seats && option);
        // A list without a party is the same in every constituency in which it has the same name.
        const key = party ? `party ${party.id}` : holder ? `list ${holder.name.en ?? holder.name.kk ?? holder.name.ru}` : "";
        holders.set(key, { holder, seats: (holders.get(key)?.seats ?? 0) + (won.get(option.id) ?? 0) });
      }
    }
    return { papers, holders: [...holders.values()].sort((a, b) => Number(!a.holder) - Number(!b.holder) || b.seats - a.seats) };
  });
}
