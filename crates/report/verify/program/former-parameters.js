// ---- The parameters as releases up to 0.7 had them, for their stored results ------------------------------------------------------------
/* exported FORMER_LAW */

const FORMER_LAW = [
  ["president-term-years", [
    ["1998-10-07", "7", "constitution 41(1)", "text", "1998 wording"],
    ["2007-05-21", "5", "constitution 41(1)", "recalled", "2007 wording, for those elected after the President then in office; text not at hand"],
    ["2022-09-17", "7", "constitution 41(1)", "recalled", "2022 wording, one term only; text not at hand"],
  ]],
  ["president-rule", [
    ["1998-10-07", "majority", "constitution 41(4)", "text", "1998 wording"],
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
    ["2021-05-24", "5", "elections 97-1", "text", "wording of 24 May 2021; agrees with the official results of 19 March 2023"],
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
  ["senators-per-region", [
    ["1998-10-07", "2", "constitution 50(2)", "text", "1998 wording"],
    ["2026-07-01", "0", "constitution-2026 53(1)", "text", "in force from 1 July 2026: one chamber, no Senate"],
  ]],
  ["appointed-senators", [
    ["1998-10-07", "7", "constitution 50(2)", "text", "1998 wording"],
    ["2007-05-21", "15", "constitution 50(2)", "text", "2007 wording"],
    ["2022-06-08", "10", "constitution 50(2)", "recalled", "2022 wording; text not at hand"],
    ["2026-07-01", "0", "constitution-2026 53(1)", "text", "one chamber, no Senate"],
  ]],
  ["senate-quorum", [
    ["1998-10-07", "of-electors", "constitution 51(5)", "text", "1998 wording"],
    ["2007-05-21", "of-present", "elections 77", "text", "the Constitution in its wording of 2007 leaves the procedure to this law"],
  ]],
  ["base", [
    ["1998-10-07", "ballots", "constitution 41(4)", "inferred", "1998 wording, Art. 41(4) and 51(5): those who took part; the official percentages of 10 October 1999 reproduce only with all ballots"],
    ["2004-04-14", "valid", "elections 43(5)", "text", "wording of 14 April 2004"],
  ]],
  ["against-all", [
    ["1998-10-07", "yes", "elections 37", "text", "Constitutional Law No. 285 of 6 November 1998: the form of the ballot; no election before it under this wording"],
    ["2004-04-14", "no", "elections 37", "text", "wording of 14 April 2004"],
    ["2021-05-24", "yes", "elections 43(4-1)", "text", "as amended by Constitutional Law No. 41-VII of 24 May 2021"],
  ]],
  ["law-on-elections", [
    ["1998-10-07", "not-at-hand", "elections 9(1)", "text", "wordings of 1998 and 1999: not at hand but for single articles"],
    ["2004-04-14", "at-hand", "elections 9(1)", "text", "wording of 14 April 2004"],
    ["2026-07-01", "not-at-hand", "elections 9(1)", "text", "wording of 2026: the chapter on the President, who alone has a second round, is not at hand"],
  ]],
  ["parliament-majority", [
    ["1998-10-07", "constitution", "constitution 51(5)", "text", "1998 wording"],
    ["2007-05-21", "elections", "elections 9(1)", "text", "the Constitution in its wording of 2007 leaves the procedure to this law"],
  ]],
  ["second-round-tie", [
    ["1998-10-07", "silent", "constitution 51(5)", "text", "1998 wording, Art. 41(4) and 51(5): they do not say; the Law on Elections in its wording of 1999 is not at hand"],
    ["2004-04-14", "repeat-election", "elections 64(1)", "text", "wording of 14 April 2004, Art. 64(1), 80 and 96"],
    ["2026-07-01", "silent", "constitution-2026 43(4)", "text", "it does not say; the chapter of the Law on Elections on the President in its wording of 2026 is not at hand"],
  ]],
  ["maslikhat-seats", [
    ["1998-10-07", "not-at-hand", "elections 9(2)", "inferred", "another text until 2004, with a repeat voting (Art. 109): not plainly the most votes"],
    ["2004-04-14", "constituencies", "elections 9(2)", "text", "wording of 14 April 2004: the most votes elect"],
    ["2018-06-29", "lists", "elections 9(2)", "text", "as amended by Constitutional Law No. 162-VI of 29 June 2018, dated here by its adoption"],
    ["2022-11-05", "lists-in-regions", "elections 9(3)", "text", "as amended by Constitutional Law No. 156-VII of 5 November 2022, dated here by its adoption"],
    ["2026-07-01", "lists-in-regions", "elections 9(3)", "inferred", "wording of 2026: the chapter still has both; Art. 9 itself was not seen"],
  ]],
  ["maslikhat-list-bar-percent", [
    ["2018-06-29", "7", "elections 111-1", "text", "as amended by Constitutional Law No. 162-VI of 29 June 2018"],
    ["2021-05-24", "5", "elections 111-1", "text", "as amended by Constitutional Law No. 41-VII of 24 May 2021"],
  ]],
  ["maslikhat-single-list-factor", [
    ["2018-06-29", "7/10", "elections 111-1", "text", "as amended by Constitutional Law No. 162-VI of 29 June 2018"],
  ]],
  ["maslikhat-single-list-least-seats", [
    ["2018-06-29", "1", "elections 111-1", "text", "as amended by Constitutional Law No. 162-VI of 29 June 2018"],
  ]],
  ["maslikhat-equal-votes", [
    ["1998-10-07", "silent", "elections 9(2)", "inferred", "no text at hand says what follows"],
    ["2023-01-01", "repeat-voting", "elections 109-1", "text", "in force from 1 January 2023: between the first two, within a month"],
  ]],
  ["referendum-rule", [
    ["1998-10-07", "majority", "constitution 91(1)", "text", "1998 wording; Law on the Referendum, Art. 31"],
    ["2026-07-01", "not-at-hand", "referendum 31", "text", "the Constitution in force from 1 July 2026 and the wording of this law that goes with it are not at hand"],
  ]],
  ["referendum-regions", [
    ["1998-10-07", "none", "referendum 31", "text", "wording of 2004, and Constitution, 1998 wording, Art. 91(1)"],
    ["2008-05-04", "2/3", "referendum 31", "text", "wording of 4 May 2008"],
  ]],
];
