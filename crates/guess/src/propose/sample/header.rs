//! Parses the header rows of a form export. Google and Microsoft Forms write one row, SurveyMonkey puts the choices in
//! a second, and Qualtrics writes up to three.

use std::collections::BTreeSet;

use saylau_columns::words::norm;
use saylau_cvr::boxes::is_slip;
use saylau_draft::source::Head;
use saylau_draft::source::heads::is_in_table;
use saylau_draft::source::rows::above::width;
use saylau_draft::words::{answer, has, is_all, is_any, is_marked, phrase_index, repeated};

use super::cells::is_answer;

/// The number of rows searched for the header.
const HEADER_SEARCH_ROWS: usize = 40;

/// A form's header: the rows to skip above it, the rows it spans, and a heading per column.
pub(super) struct Header {
    pub skip: usize,
    pub rows: usize,
    pub headings: Vec<Heading>,
    /// Whether survey software wrote the file, in which case every unrecognised column is a question.
    pub is_survey: bool,
}

/// The header of one column, combined from all header rows.
#[derive(Default)]
pub(super) struct Heading {
    /// The column's cell in the first header row; `text` is its full name from all header rows.
    pub own: String,
    pub text: String,
    /// The question and the candidate, if the heading seems to name both.
    pub of: Option<(String, String)>,
}

/// A heading from a numbered series, such as `Mayor 2nd choice`, `rank2` or `Vote 2`.
pub(super) struct Numbered {
    /// The heading without its number.
    pub title: String,
    pub number: u64,
    /// Whether the number is a rank; `None` if that is ambiguous.
    pub is_rank: Option<bool>,
}

impl Header {
    /// Finds the header among a table's first rows. A survey export's header is recognised even if the `head` has none.
    pub(super) fn find(all: &[Vec<String>], head @ &Head { letterhead, .. }: &Head) -> Option<Self> {
        let filled = |row: &[String]| row.iter().filter(|cell| !cell.is_empty()).count();
        let most = width(&all.iter().take(HEADER_SEARCH_ROWS).collect::<Vec<_>>());
        let is_first = |row: &Vec<String>| is_in_table(row, most) || (filled(row) > 2 && is_survey_metadata(&row[0]));
        let skip = letterhead + all.iter().take(HEADER_SEARCH_ROWS).skip(letterhead).position(is_first)?;
        let skip = skip - usize::from(skip > 0 && titles_answers(&all[skip - 1], &all[skip]));
        let (first, below) = all[skip..].split_first()?;
        let second = below.first().map(Vec::as_slice).unwrap_or_default();
        let cell = |row: &[String], at: usize| row.get(at).cloned().unwrap_or_default();
        let has_ids = below
            .iter()
            .take(2)
            .position(|row| row.iter().any(|cell| cell.contains("\"ImportId\"") || cell.contains("'ImportId'")));
        let columns = 0..first.len();
        let is_known = |cell: &&String| {
            is_survey_metadata(cell) && !cell.contains(char::is_numeric) && *cell != "IP Address" && !is_answer(cell)
        };
        if has_ids.is_some() || second.iter().filter(is_known).count() > 2 {
            let asked = if has_ids == Some(0) { first } else { second };
            let headings = columns.map(|at| Heading::from_qualtrics(cell(first, at), &cell(asked, at))).collect();
            return Some(Self { skip, rows: has_ids.map_or(2, |at| at + 2), headings, is_survey: true });
        }
        let is_shared =
            |at: usize| at > 0 && !cell(second, at).is_empty() && (first[at].is_empty() || first[at] == first[at - 1]);
        let is_survey = first.iter().any(|cell| norm(cell) == "collector id");
        let names = second.iter().all(|cell| cell.is_empty() || cell.contains(char::is_alphabetic) || is_survey);
        if second.first().is_some_and(String::is_empty) && names && (is_survey || columns.clone().any(is_shared)) {
            // With merged cells, only the first column has the question's text.
            let question = |at: usize| first[..=at].iter().rfind(|cell| !cell.is_empty()).cloned().unwrap_or_default();
            let headings = (0..first.len().max(second.len()))
                .map(|at| Heading::from_two_rows(question(at.min(first.len() - 1)), cell(second, at)));
            return Some(Self { skip, rows: 2, headings: headings.collect(), is_survey });
        }
        if head.headers.iter().all(String::is_empty) {
            let skip = usize::try_from(head.above()).ok()?;
            let width = all.iter().skip(skip).map(Vec::len).max()?;
            return Some(Self {
                skip,
                rows: 0,
                headings: (0..width).map(|_| Heading::default()).collect(),
                is_survey: false,
            });
        }
        // A slash also stands between two languages, but then no other heading begins alike.
        let slashed: BTreeSet<_> = first.iter().filter_map(|cell| cell.rsplit_once(" / ")).collect();
        let questions = repeated(slashed.into_iter().map(|(title, _)| title));
        let headings = first.iter().map(|cell| Heading::from_one_row(cell, &questions)).collect();
        Some(Self { skip, rows: 1, headings, is_survey: false })
    }
}

/// Whether the row `above` has a motion for each recurring `For` in this `row`. Merged cells leave most of it empty.
fn titles_answers(above: &[String], row: &[String]) -> bool {
    let titled = above.iter().zip(row).filter(|(title, cell)| !title.is_empty() && answer(cell) == Some(true));
    row[0].is_empty() && row.iter().all(|cell| cell.is_empty() || is_answer(cell)) && titled.count() > 1
}

/// Divides headings such as `Budget For` and `Budget Against`, if there are several motions and the `rows` mark them.
pub(super) fn split_motions(headings: &mut [Heading], rows: &[Vec<String>]) {
    let parts = |heading: &Heading| {
        let text = heading.text.trim_end_matches(')');
        let mut all = text.match_indices([' ', '_', '(', '-']).map(|(at, _)| (&text[..at], &text[at + 1..]));
        let (motion, side) = all.find(|(_, side)| side.starts_with(char::is_alphabetic) && is_answer(side))?;
        Some((motion.trim_end_matches([' ', ',', '-', '–', '—']).to_owned(), side.to_owned()))
    };
    let has_marks = |at: usize| {
        let others = rows.iter().filter(|row| row.get(at).is_some_and(|cell| is_marked(cell).is_none()));
        is_slip(others.count(), rows.len())
    };
    let open = headings.iter().enumerate().filter(|(_, heading)| heading.of.is_none());
    let all: Vec<_> = open.filter_map(|(at, heading)| Some((at, parts(heading)?))).collect();
    let with = |wanted| -> BTreeSet<&String> {
        let own = all.iter().filter(|(at, (_, side))| answer(side) == Some(wanted) && has_marks(*at));
        own.map(|(_, (motion, _))| motion).collect()
    };
    let motions = with(true);
    // A motion that lacks one side would be lost.
    if motions.len() > 1 && with(false) == motions {
        for (at, parts) in all.iter().filter(|(_, (motion, _))| motions.contains(motion)) {
            headings[*at].of = Some(parts.clone());
        }
    }
}

/// The title and the name in each of these `headers` that has both.
pub fn titled_names(headers: &[String], rows: &[Vec<String>]) -> impl Iterator<Item = Option<(String, String)>> {
    let mut headings: Vec<_> = headers.iter().map(|cell| Heading::from_one_row(cell, &BTreeSet::new())).collect();
    split_motions(&mut headings, rows);
    headings.into_iter().map(|heading| heading.of)
}

/// Whether a header is one of the metadata columns that survey software adds.
fn is_survey_metadata(cell: &str) -> bool {
    is_any(cell, &["response", "submitted", "beside", "of-voter"]) || has(cell, "voter")
}

impl Heading {
    /// Parses a one-row heading, such as `Whom do you choose? [Jane Doe]`, `MAYOR||JANE DOE||DEM` or
    /// `Mayor - Jane Doe`. A slash divides it only behind one of these `questions`.
    fn from_one_row(cell: &str, questions: &BTreeSet<&str>) -> Self {
        let of = cell.split_once("||").map(|(title, name)| (title, name.split("||").next().unwrap_or(name)));
        let of = of
            .or_else(|| cell.strip_suffix(']')?.rsplit_once('['))
            .or_else(|| cell.split_once(" - "))
            .or_else(|| cell.rsplit_once(": "))
            .or_else(|| cell.rsplit_once(" / ").filter(|(title, _)| questions.contains(title)));
        Self {
            own: cell.to_owned(),
            text: cell.to_owned(),
            of: of.map(|(title, name)| (title.trim().to_owned(), name.trim().to_owned())),
        }
    }

    /// Combines a two-row heading, with the `question` above the candidate's `name`.
    fn from_two_rows(question: String, name: String) -> Self {
        if name.is_empty() || name == "Response" {
            return Self { own: question.clone(), text: question, of: None };
        }
        let text = format!("{question} - {name}");
        Self { own: text.clone(), text, of: Some((question, name)) }
    }

    /// Parses a Qualtrics heading: an id like `Q2_1` (`own`) above a text like `Rank them - Jane Doe` (`asked`).
    fn from_qualtrics(own: String, asked: &str) -> Self {
        let text = if own.ends_with("_TEXT") {
            format!("{asked} (other text)")
        } else {
            asked.replace(" - Selected Choice", "")
        };
        let of = text.rsplit_once(" - ").filter(|_| own.contains('_'));
        Self { of: of.map(|(title, name)| (title.to_owned(), name.to_owned())), own, text }
    }
}

impl Numbered {
    /// Extracts the number from a heading: the one next to a word like "rank" or "choice", or else the last one.
    pub(super) fn parse(text: &str) -> Option<Self> {
        let mut words: Vec<std::ops::Range<usize>> = Vec::new();
        for (at, letter) in text.char_indices().filter(|(_, letter)| letter.is_alphanumeric()) {
            match words.last_mut() {
                Some(word)
                    if word.end == at && text[word.clone()].starts_with(char::is_numeric) == letter.is_numeric() =>
                {
                    word.end += letter.len_utf8();
                }
                _ => words.push(at..at + letter.len_utf8()),
            }
        }
        let word = |at: usize| words.get(at).map_or("", |word| &text[word.clone()]);
        let of = |at: usize| {
            let written = || phrase_index(word(at), "ordinal").map(|place| place as u64 + 1);
            let (number, is_written) =
                word(at).parse().ok().map(|number| (number, false)).or_else(|| Some((written()?, true)))?;
            let endings = ["st", "nd", "rd", "th", "й", "е", "я", "ші", "шы"];
            let has_ending = !is_written && endings.contains(&word(at + 1).to_lowercase().as_str());
            let last = at + usize::from(has_ending);
            let says = |at: usize| {
                if is_all(word(at), "ranking") {
                    Some(true)
                } else {
                    is_all(word(at), "numbered-choice").then_some(false)
                }
            };
            let (beside, from, to) = match (says(last + 1), at.checked_sub(1).and_then(says)) {
                (Some(is_rank), _) => (Some(is_rank), at, last + 1),
                (_, Some(is_rank)) => (Some(is_rank), at - 1, last),
                _ => (None, at, last),
            };
            let title = format!("{} {}", &text[..words[from].start], &text[words[to].end..])
                .replace("[ ]", "")
                .replace("( )", "");
            // Drop a suffix like `(5 points)`, which differs from rank to rank.
            let aside = title
                .rfind('(')
                .filter(|at| title[*at..].contains(char::is_numeric) && title.trim_end().ends_with(')'));
            let title = saylau_cvr::ballot::folded(&title[..aside.unwrap_or(title.len())])
                .trim_matches([' ', '-', ':', ',', '_', '#', '.'])
                .to_owned();
            let is_rank = match beside {
                _ if is_written || has_ending || beside == Some(true) || has(&title, "ranking") => Some(true),
                None if !title.is_empty() => Some(false),
                _ => None,
            };
            Some((beside.is_some(), Self { title, number, is_rank }))
        };
        (0..words.len())
            .filter_map(of)
            .max_by_key(|(is_beside, numbered)| (*is_beside, numbered.is_rank))
            .map(|(_, numbered)| numbered)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_heading_tells_its_number_and_whether_that_is_a_rank() {
        for (heading, title, number, is_rank) in [
            ("rank2", "", 2, Some(true)),
            ("Board 2024 [3rd choice]", "Board 2024", 3, Some(true)),
            ("Chair - First preference", "Chair", 1, Some(true)),
            ("Председатель: 2-й выбор", "Председатель", 2, Some(true)),
            ("Plant - 2nd place vote (4 points)", "Plant - vote", 2, Some(true)),
            ("Choice 2", "", 2, None),
            ("Vote 2", "Vote", 2, Some(false)),
        ] {
            let found = Numbered::parse(heading).unwrap();
            assert_eq!((found.title.as_str(), found.number, found.is_rank), (title, number, is_rank), "{heading}");
        }
    }
}
