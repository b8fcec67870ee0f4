//! The header of ballots as Clear Ballot exports them: `Choice_ID:contest:rank:Vote For N:name:party`, without a rank where nothing is
//! ranked.

use super::ballot::{Contest, folded};
use super::table::Columns;
use saylau_sheets::sheet::{Row, text};

/// How the header of a choice begins.
pub(crate) const CHOICE: &str = "Choice_";

/// The columns of the tables that lie beside the ballots and name what these have numbers for.
const NAMES: [&str; 8] =
    ["ChoiceID", "ChoiceName", "ContestID", "ContestName", "PartyID", "PartyName", "PrecinctID", "PrecinctName"];

/// Whether a table that begins so only names choices, contests, parties or precincts.
pub(crate) fn lists_names(beginning: &str) -> bool {
    let header = beginning.trim_start_matches('\u{feff}').lines().next().unwrap_or_default();
    let mut columns = header.split(',').map(|name| name.trim().trim_matches('"'));
    let is_one = |name: &str| NAMES.contains(&name) || matches!(name, "Rank" | "BallotStyleID");
    columns.clone().any(|name| name.ends_with("Name")) && columns.all(is_one)
}

/// What the columns are for; nothing where the first row is no such header.
pub(crate) fn columns(header: &[Vec<String>]) -> Option<Columns> {
    let mut columns = Columns::default();
    for (column, name) in header.first()?.iter().enumerate() {
        match choice(name) {
            Some((contest, name, rank)) => columns.enter(column, contest, &name, Some(rank)),
            None => columns.members.push(column),
        }
    }
    (!columns.contests.is_empty()).then_some(columns)
}

/// The contest, name and rank of a choice. Titles of contests may hold colons themselves, so what counts is where the votes stand.
fn choice(header: &str) -> Option<(Contest, String, u64)> {
    let parts: Vec<&str> = header.strip_prefix(CHOICE)?.split(':').skip(1).collect();
    let number = |part: &str, before: &str| part.trim().strip_prefix(before)?.trim().parse::<u64>().ok();
    let votes = |part: &str| number(part, "Vote For").or_else(|| number(part, "Number of Winners"));
    let at = parts.iter().position(|part| votes(part).is_some())?;
    let (title, rest) = (&parts[..at], &parts[at + 1..]);
    let (title, rank) = match title {
        [title @ .., rank] if !title.is_empty() && rank.trim().parse::<u64>().is_ok() => {
            (title, rank.trim().parse().ok())
        }
        title => (title, None),
    };
    let title = folded(&title.join(":"));
    let name = match rest {
        [name @ .., _] if !name.is_empty() => name.join(":"),
        name => name.join(":"),
    };
    // What stands there for a ranked contest is how many are elected.
    let votes_each = votes(parts[at]).filter(|_| rank.is_none());
    let contest = Contest { name: title.clone(), id: title, votes_each, ..Contest::default() };
    Some((contest, folded(&name), rank.unwrap_or(1)))
}

/// The columns that say whether anybody knows what is on a card.
pub(crate) struct Status {
    status: Option<usize>,
    remade: Option<usize>,
}

impl Status {
    /// The columns with this header.
    pub(crate) fn of(header: &[String]) -> Self {
        let column = |called: &str| header.iter().position(|name| name == called);
        Self { status: column("Status"), remade: column("Remade") }
    }

    pub(crate) fn columns(&self) -> impl Iterator<Item = usize> {
        self.status.into_iter().chain(self.remade)
    }

    /// Whether the marks of a card are known: 0 says that the scanner read it, and -1 that it could not. Then somebody may have made it anew. Any other
    /// number says that something lies upon the card.
    pub(crate) fn is_read(&self, row: &Row) -> bool {
        let cell = |column: Option<usize>| column.map_or("", |column| text(row.cell(column)).trim());
        match cell(self.status) {
            "0" | "" => true,
            "-1" => cell(self.remade) == "1",
            status => status.parse::<i64>().is_err(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_column_tells_its_contest_choice_and_rank_whatever_colons_there_are() {
        let read = |header| choice(header).map(|(contest, name, rank)| (contest.name, contest.votes_each, name, rank));
        let of = |contest: &str, votes, name: &str, rank| Some((contest.to_owned(), votes, name.to_owned(), rank));
        assert_eq!(read("Choice_3_1:Council:Vote For 2:Ann Hill:Non-Partisan"), of("Council", Some(2), "Ann Hill", 1));
        assert_eq!(read("Choice_3_1:Mayor:2:Vote For 1:Bo Lake:Green"), of("Mayor", None, "Bo Lake", 2));
        assert_eq!(read("Choice_9_1:Issue 4A: Roads:Vote For 1:Yes:"), of("Issue 4A: Roads", Some(1), "Yes", 1));
        assert_eq!(
            read("Choice_3_1:City, District 1:1:Number of Winners 3:Di Moor:NON"),
            of("City, District 1", None, "Di Moor", 1)
        );
        assert_eq!((read("BallotID"), read("Choice_3_1:Council:Ann Hill")), (None, None));
    }
}
