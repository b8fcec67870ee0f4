//! Parses the header of Clear Ballot's CSV export. A choice column is headed
//! `Choice_ID:contest:rank:Vote For N:name:party`, without the rank in unranked contests.

use super::ballot::{Contest, folded};
use super::table::MarkLayout;
use saylau_sources::sheet::{Row, text};

/// The prefix of a choice column's header.
pub(crate) const CHOICE_PREFIX: &str = "Choice_";

/// The headers of the lookup tables that accompany the ballots and map ids to names.
const LOOKUP_HEADERS: [&str; 8] =
    ["ChoiceID", "ChoiceName", "ContestID", "ContestName", "PartyID", "PartyName", "PrecinctID", "PrecinctName"];

/// Whether `beginning` is the start of a lookup table of choices, contests, parties or precincts.
pub(crate) fn is_lookup_table(beginning: &str) -> bool {
    let header = beginning.trim_start_matches('\u{feff}').lines().next().unwrap_or_default();
    let mut columns = header.split(',').map(|name| name.trim().trim_matches('"'));
    let is_one = |name: &str| LOOKUP_HEADERS.contains(&name) || matches!(name, "Rank" | "BallotStyleID");
    columns.clone().any(|name| name.ends_with("Name")) && columns.all(is_one)
}

/// Derives the column layout from the first row; `None` if it has no Clear Ballot choice column.
pub(crate) fn detect_layout(header: &[Vec<String>]) -> Option<MarkLayout> {
    let mut columns = MarkLayout::default();
    for (column, name) in header.first()?.iter().enumerate() {
        match parse_choice_header(name) {
            Some((contest, name, rank)) => columns.add_column(column, contest, &name, Some(rank)),
            None => columns.members.push(column),
        }
    }
    (!columns.contests.is_empty()).then_some(columns)
}

/// Parses a choice column's header into contest, choice name and rank. Contest titles may contain colons, so the fields
/// are located relative to `Vote For N`.
fn parse_choice_header(header: &str) -> Option<(Contest, String, u64)> {
    let parts: Vec<&str> = header.strip_prefix(CHOICE_PREFIX)?.split(':').skip(1).collect();
    let number = |part: &str, before: &str| part.trim().strip_prefix(before)?.trim().parse::<u64>().ok();
    let votes = |part: &str| number(part, "Vote For").or_else(|| number(part, "Number of Winners"));
    let at = parts.iter().position(|part| votes(part).is_some())?;
    let (title, rest) = (&parts[..at], &parts[at + 1..]);
    let (title, rank) = match title {
        [title @ .., rank]
            if !title.is_empty()
                && let Ok(rank) = rank.trim().parse() =>
        {
            (title, Some(rank))
        }
        title => (title, None),
    };
    let title = folded(&title.join(":"));
    let name = match rest {
        [name @ .., _] if !name.is_empty() => name.join(":"),
        name => name.join(":"),
    };
    // In a ranked contest this number is the seats, not the votes per voter.
    let votes_each = if rank.is_none() { votes(parts[at]) } else { None };
    let contest = Contest { votes_each, ..Contest::named(&title) };
    Some((contest, folded(&name), rank.unwrap_or(1)))
}

/// The indices of the `Status` and `Remade` columns, which say whether a ballot card could be read.
pub(crate) struct StatusColumns {
    status: Option<usize>,
    remade: Option<usize>,
}

impl StatusColumns {
    /// Finds the status columns in `header`.
    pub(crate) fn from_header(header: &[String]) -> Self {
        let column = |called: &str| header.iter().position(|name| name == called);
        Self { status: column("Status"), remade: column("Remade") }
    }

    pub(crate) fn columns(&self) -> impl Iterator<Item = usize> {
        self.status.into_iter().chain(self.remade)
    }

    /// Whether the marks on this row's card are known. Status 0 means scanned; -1 means unreadable, unless the card was
    /// remade; any other number means that something covered the card.
    pub(crate) fn is_readable(&self, row: &Row) -> bool {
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
    fn header_parses_despite_extra_colons() {
        let read = |header| {
            parse_choice_header(header).map(|(contest, name, rank)| (contest.name, contest.votes_each, name, rank))
        };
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
