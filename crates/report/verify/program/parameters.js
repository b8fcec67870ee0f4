// ---- The parameters of the law -------------------------------------------------------------------------------------------------
// The table "Parameters by date" of docs/law.md, in the order in which a record lists them: name, then what held from which day, where that
// stands, how sure that is and by which source.

const LAW = [
  ["president-term-years", [
    ["1998-10-07", "7", "constitution 41(1)", "text", "1998 wording"],
    ["2007-05-21", "5", "constitution 41(1)", "text", "2007 wording, for those elected after the President then in office"],
    ["2022-09-17", "7", "constitution 41(1)", "text", "wording of 17 September 2022: one term only"],
  ]],
  ["president-rule", [
    ["1998-10-07", "majority", "constitution 41(5)", "text", "1998 wording"],
    ["2026-07-01", "majority", "constitution-2026 43(4)", "text", "in force from 1 July 2026: the two rounds are kept"],
  ]],
  ["list-seats", [
    ["1998-10-07", "10", "constitution 50(3)", "text", "1998 wording"],
    ["2007-05-21", "98", "constitution 51(1)", "text", "2007 wording; agrees with the official results of 2007 to 2021"],
    ["2022-06-08", "69", "constitution 50(3)", "text", "2022 wording, and Law on Elections; agrees with the official results of 19 March 2023"],
    ["2026-07-01", "145", "constitution-2026 53(1)", "text", "in force from 1 July 2026: the Kurultai, all by lists"],
  ]],
  ["list-bar-percent", [
    ["1998-10-07", "7", "constitution 51(5)", "text", "1998 wording"],
    ["2007-05-21", "7", "elections 97-1", "text", "the Constitution in its wording of 2007 leaves the bar to this law"],
    ["2021-06-05", "5", "elections 97-1", "text", "wording of 24 May 2021, in force from 5 June; agrees with the official results of 19 March 2023"],
  ]],
  ["single-list", [
    ["1998-10-07", "all-seats", "elections 97-1", "inferred", "follows from the quota; agrees with the official results of 18 August 2007"],
    ["2009-02-09", "next-list", "elections 97-1", "text", "as amended by Constitutional Law No. 124-IV of 9 February 2009"],
  ]],
  ["single-list-factor", [
    ["2009-02-09", "7/10", "elections 97-1", "text", "as amended by Constitutional Law No. 124-IV of 9 February 2009"],
  ]],
  ["single-list-least-seats", [
    ["2009-02-09", "2", "elections 97-1", "text", "as amended by Constitutional Law No. 124-IV of 9 February 2009"],
  ]],
  ["constituency-seats", [
    ["1998-10-07", "67", "constitution 50(3)", "text", "1998 wording"],
    ["2007-05-21", "0", "constitution 51(1)", "text", "2007 wording; agrees with the official results of 2007 to 2021"],
    ["2022-06-08", "29", "constitution 50(3)", "text", "2022 wording, and Law on Elections; agrees with the elections of 19 March 2023"],
    ["2026-07-01", "0", "constitution-2026 53(1)", "text", "all seats of the Kurultai are list seats"],
  ]],
  ["constituency-rule", [
    ["1998-10-07", "majority", "constitution 51(5)", "text", "1998 wording"],
    ["2007-05-21", "none", "constitution 51(1)", "text", "2007 wording: there are no constituencies"],
    ["2022-06-08", "plurality", "elections 9(2)", "text", "wording of 2022; agrees with the elections of 19 March 2023"],
    ["2026-07-01", "none", "constitution-2026 53(1)", "text", "there are no constituencies"],
  ]],
  ["constituency-tie", [
    ["2023-01-01", "all-tied-leaders", "elections 95(3)", "text", "in force from 1 January 2023: within a month; with only two candidates, a repeat election by Art. 96(1)"],
    ["2026-07-01", "none", "constitution-2026 53(1)", "text", "there are no constituencies"],
  ]],
  ["assembly-seats", [
    ["1998-10-07", "0", "constitution 50(3)", "text", "1998 wording"],
    ["2007-05-21", "9", "constitution 51(1)", "text", "2007 wording"],
    ["2022-06-08", "0", "constitution 50(3)", "text", "2022 wording; 69 list seats and 29 constituencies make the 98 seats"],
  ]],
  ["list-seating", [
    ["1999-05-06", "list-order", "elections 97-1(4)", "text", "as amended by Constitutional Law No. 375-I of 6 May 1999"],
    ["2007-06-20", "party-choice", "elections 97-1", "text", "as amended by Constitutional Law No. 268-III, in force from 20 June 2007; without a choice in ten days, the Kazakh alphabet decides"],
  ]],
  ["senators-per-region", [
    ["1998-10-07", "2", "constitution 50(2)", "text", "1998 wording"],
    ["2026-07-01", "0", "constitution-2026 53(1)", "text", "in force from 1 July 2026: one chamber, no Senate"],
  ]],
  ["appointed-senators", [
    ["1998-10-07", "7", "constitution 50(2)", "text", "1998 wording"],
    ["2007-05-21", "15", "constitution 50(2)", "text", "2007 wording"],
    ["2023-03-19", "10", "constitution 50(2)", "text", "2022 wording, which applies from the next election of the Majilis"],
    ["2026-07-01", "0", "constitution-2026 53(1)", "text", "one chamber, no Senate"],
  ]],
  ["senate-quorum", [
    ["1998-10-07", "of-electors", "constitution 51(5)", "text", "1998 wording"],
    ["2007-05-21", "of-present", "elections 77", "text", "the Constitution in its wording of 2007 leaves the procedure to this law"],
  ]],
  ["base", [
    ["1998-10-07", "ballots", "constitution 41(5)", "inferred", "1998 wording, Art. 41(5) and 51(5): those who took part; the official percentages of 10 October 1999 reproduce only with all ballots"],
    ["2004-04-15", "valid", "elections 43(5)", "text", "wording of 14 April 2004, in force from the next day"],
  ]],
  ["against-all", [
    ["1998-10-07", "yes", "elections 37", "text", "Constitutional Law No. 285 of 6 November 1998: the form of the ballot; no election before it under this wording"],
    ["2004-04-15", "no", "elections 37", "text", "wording of 14 April 2004, in force from the next day"],
    ["2021-06-05", "yes", "elections 43(4-1)", "text", "as amended by Constitutional Law No. 41-VII of 24 May 2021, in force from 5 June"],
  ]],
  ["parliament-majority", [
    ["1998-10-07", "constitution", "constitution 51(5)", "text", "1998 wording"],
    ["2007-05-21", "elections", "elections 9(1)", "text", "the Constitution in its wording of 2007 leaves the procedure to this law"],
  ]],
  ["second-round-tie", [
    ["1998-10-07", "repeat-election", "elections 64(1)", "text", "wording of 1998: repeat voting that determines no President; Art. 80(1) and 96(1) as in 2004"],
  ]],
  ["runoff-drop-out", [
    ["1998-10-07", "nobody", "elections 63(1)", "text", "wording of 1998, and Art. 65, 79, 81, 95, 97, 109 and 111"],
    ["2004-04-15", "next-by-votes", "elections 63(1)", "text", "wording of 14 April 2004, in force from the next day; kept in July 2026"],
  ]],
  ["sole-candidate", [
    ["1998-10-07", "lawful", "elections 61", "text", "wording of 1998, and Art. 76 and 93"],
    ["2004-04-15", "postponed", "elections 61", "text", "wording of 14 April 2004, in force from the next day, and Art. 76 and 93"],
  ]],
  ["runoff-least-percent", [
    ["1998-10-07", "40", "elections 97(2)", "text", "wording of 1998, and Art. 79(3), 81(2) and 95(3)"],
    ["1999-05-06", "0", "elections 97(2)", "text", "as amended by Constitutional Law No. 375-I of 6 May 1999"],
  ]],
  ["recall", [
    ["1998-10-07", "none", "elections 9", "text", "the law has no recall"],
    ["2022-11-05", "deputies", "elections 113-16", "text", "as amended by Constitutional Law No. 156-VII of 5 November 2022"],
    ["2026-07-01", "maslikhats", "elections 113-16", "text", "as amended by Constitutional Law No. 305-VIII, in force from 1 July 2026"],
  ]],
  ["maslikhat-seats", [
    ["1998-10-07", "majority", "elections 9(2)", "text", "wordings of 1998 and 1999, and Art. 109 and 111: more than half, else a runoff"],
    ["2004-04-15", "constituencies", "elections 9(2)", "text", "wording of 14 April 2004, in force from the next day: the most votes elect"],
    ["2018-06-29", "constituencies", "elections 9(2)", "text", "Constitutional Law No. 162-VI of 29 June 2018 brings lists, but Art. 130-1 delays them"],
    ["2019-01-01", "lists", "elections 9(2)", "text", "as amended by Constitutional Law No. 162-VI of 29 June 2018"],
    ["2022-11-05", "lists-in-regions", "elections 9(3)", "text", "as amended by Constitutional Law No. 156-VII of 5 November 2022; kept in July 2026"],
  ]],
  ["maslikhat-list-bar-percent", [
    ["2019-01-01", "7", "elections 111-1", "text", "as amended by Constitutional Law No. 162-VI of 29 June 2018; Art. 130-1 delays it until 2019"],
    ["2021-06-05", "5", "elections 111-1", "text", "as amended by Constitutional Law No. 41-VII of 24 May 2021, in force from 5 June"],
  ]],
  ["maslikhat-single-list-factor", [
    ["2019-01-01", "7/10", "elections 111-1", "text", "as amended by Constitutional Law No. 162-VI of 29 June 2018; Art. 130-1 delays it until 2019"],
  ]],
  ["maslikhat-single-list-least-seats", [
    ["2019-01-01", "1", "elections 111-1", "text", "as amended by Constitutional Law No. 162-VI of 29 June 2018; Art. 130-1 delays it until 2019"],
  ]],
  ["maslikhat-equal-votes", [
    ["1998-10-07", "silent", "elections 9(2)", "text", "no wording before 2023 says what follows"],
    ["2023-01-01", "repeat-voting", "elections 109-1", "text", "in force from 1 January 2023: between the first two, within a month"],
  ]],
  ["maslikhat-runoff-least-percent", [
    ["1998-10-07", "30", "elections 111(2)", "text", "wording of 1998, and Art. 9(2) and 109(3)"],
    ["1999-05-06", "0", "elections 111(2)", "text", "as amended by Constitutional Law No. 375-I of 6 May 1999"],
  ]],
  ["referendum-rule", [
    ["1998-10-07", "majority", "constitution 91(1)", "text", "1998 wording; Law on the Referendum, Art. 31"],
    ["2026-07-01", "majority", "constitution-2026 92", "text", "in force from 1 July 2026; Law on the Referendum, Art. 31"],
  ]],
  ["referendum-regions", [
    ["1998-10-07", "none", "referendum 31", "text", "wording of 2004, and Constitution, 1998 wording, Art. 91(1)"],
    ["2007-05-21", "2/3", "constitution 91(1)", "text", "2007 wording"],
    ["2008-05-04", "2/3", "referendum 31", "text", "wording of 4 May 2008; since July 2026 also for a new Constitution"],
  ]],
];

/** The editions: one begins on every day on which a parameter changes. It has the name of its year, or of its day where its year has one already. */
function editionsFrom(law) {
  const days = [...new Set(law.flatMap(([, history]) => history.map(([from]) => from)))].sort();
  const years = new Set();
  return days.map(from => {
    const year = from.slice(0, 4), name = years.has(year) ? from : year;
    years.add(year);
    const parameters = law.flatMap(([key, history]) => {
      const inForce = history.filter(([since]) => since <= from).pop();
      if (!inForce) return [];
      const [since, value, provision, sure, source] = inForce, [act, article] = provision.split(" ");
      return [{ citation: { act, article }, from: since, key, source, sure, value }];
    });
    return { name, from, parameters };
  });
}
const EDITIONS = editionsFrom(LAW), FORMER_EDITIONS = editionsFrom(FORMER_LAW);

/** Returns the editions that the release of a record knew. @param {{ program: string }} record */
const editionsOf = record => (isBefore080(record) ? FORMER_EDITIONS : EDITIONS);
