//! The questions and answers that files of several shapes raise.

use saylau_statement::Role;
use saylau_statement::compile::visible;
use saylau_tally::message::{Message, say};

use super::{Answer, Argument, Remark};
use crate::words::range;

/// The answer that a file is the runoff of the others.
pub fn is_the_runoff(file: &str) -> Answer {
    Answer::new(
        [
            Argument { likely: Some(file.to_owned()), ..Argument::placeholder("second-round", "FILE") },
            Argument::placeholder("second-date", "DAY"),
        ],
        say!("yes: name it here, and not among the other files"),
    )
}

/// Asks how many votes a voter has, where `several` of `all` ballots have more than one mark.
pub fn how_many_votes(several: u64, all: u64, likely: u64) -> (Message, [Answer; 3]) {
    let question = say!(
        "{several} of {all} {all|ballot|ballots} {several|has|have} more than one mark. How many votes does a voter have?"
    );
    let ways = [
        Answer::new(
            [Argument::new("votes-each", likely)],
            say!("every mark counts; give a smaller number if there is a limit"),
        ),
        Answer::new([Argument::new("votes-each", "1")], say!("these ballots are invalid")),
        Answer::new([Argument::column("none", "…").with_placeholder()], say!("a column with marks is no candidate")),
    ];
    (question, ways)
}

/// Asks whether the numbers under a `header`, at this 1-based position, are weights.
pub fn are_weights(header: &str, position: usize) -> (Message, [Answer; 2]) {
    let ways = [
        Answer::new([Argument::column("weight", position)], say!("yes")),
        Answer::new([Argument::column("none", position)], say!("no, each is one vote")),
    ];
    (say!("Are the ballots weighted by “{}”?", header), ways)
}

/// The answer that each row is a ballot with its `weights` in this zero-based column, under this header. They may stand
/// once more in one of the columns that they are `spread` over.
pub fn weighted_voters(
    voter: Option<usize>,
    (weights, header): (usize, &str),
    spread: &[usize],
    is_motion: bool,
) -> Answer {
    let weights = |role| Argument::column(role, weights + 1);
    let options = match spread {
        [] => vec![weights("weight")],
        // A motion takes no points.
        _ if is_motion => vec![weights("weight"), Argument::column("option", range(spread))],
        _ => vec![Argument::column("score", range(spread)), weights("none")],
    };
    let voter = voter.map(|at| Argument::column("voter", at + 1));
    Answer::new(
        voter.into_iter().chain(options),
        say!("each row is a voter's ballot, weighted by “{}”", visible(header)),
    )
}

/// The warning that the part with this `label` may be a runoff, which the option for its `day` would say.
pub fn may_be_runoff(label: &str, day: Argument) -> Remark {
    let text = say!("“{label}” has two names only; if it is the runoff, add {day}");
    Remark::new(&text, [day])
}

/// The answer that leaves out the `sheet` or `file` of this name.
pub fn leave_out(what: &str, name: &str) -> Answer {
    Answer::new([Argument::new("skip", format_args!("{what}={name}"))], say!("leave it out"))
}

/// The answer that counts only the `sheet` or `contest` of this name.
pub fn count_only(what: &'static str, name: &str) -> Answer {
    Answer::new([Argument::new(what, name)], say!("count this one"))
}

/// The answer that the sheets or files are places of one vote.
pub fn add_up() -> Answer {
    add_parts([Argument::column("station", "file")])
}

/// The answer that the sheets are different votes.
pub fn each_sheet_alone() -> Answer {
    keep_apart([Argument::column("contest", "file")])
}

/// The answer that the files are constituencies.
pub fn each_file_elects() -> Answer {
    Answer::new([Argument::column("constituency", "file")], say!("each file is a constituency"))
}

/// The advice for constituencies that nothing in the files tells apart.
pub fn add_constituencies() -> Answer {
    Answer::advice(say!("Otherwise add a column of constituencies to the files."))
}

/// The advice for sheets that are not read beside other files.
pub fn save_sheets() -> Answer {
    Answer::advice(say!("If a sheet has further votes, save it as a file of its own."))
}

/// The advice for files that are different votes.
pub fn count_apart() -> Answer {
    Answer::advice(say!("If not, count each by itself."))
}

/// The answer that the ballots are rightly counted, which a control figure has to bear out.
pub fn as_counted() -> Answer {
    Answer::new(
        [Argument::placeholder("expect", "ballots=N")],
        say!("the count; give the number of all ballots from the protocol"),
    )
}

/// The answer that invalid ballots which stand elsewhere belong to the count.
pub fn copy_invalid() -> Answer {
    Answer::advice(say!("Copy its invalid ballots into the table of the votes."))
}

/// The answer that a label which speaks of voters is on the ballot paper.
pub fn is_on_the_paper() -> Answer {
    Answer::new(
        [Argument::placeholder("candidates", "FILE")],
        say!("it is a candidate or a list; give the ballot paper"),
    )
}

/// The warning that some rows name no contest, although others do.
pub fn lack_contest(header: &str) -> Message {
    say!(
        "some rows have nothing under “{}”, and count towards none of the votes named there; if they belong to one, name it in each",
        visible(header)
    )
}

/// The warning about the unused numbers in the column at this 1-based `position`.
pub fn may_be_weights(name: &str, position: usize) -> Remark {
    let text =
        say!("the numbers under “{name}” are not counted; if they weigh the ballots, say --column weight={}", position);
    Remark::new(&text, [Argument::column("weight", position)])
}

/// The warning that a `cell` such as `Absent` counts among the ballots, with the `option` that leaves it out.
pub fn counted_as_blank(cell: &str, option: Argument) -> Remark {
    let text = say!("“{cell}” counts as a blank ballot; if no ballot was cast, add {option}", cell = visible(cell));
    Remark::new(&text, [option])
}

/// The warning about a vote in these `columns` that may be none.
pub fn counted_as_vote(title: &str, columns: &str) -> Remark {
    let text =
        say!("“{title}” is counted as a vote; if it is not one, say --column none={columns}", title = visible(title));
    Remark::new(&text, [Argument::column("none", columns)])
}

pub fn counted_in_favour(heading: &str) -> Message {
    say!("the votes under “{heading}” count in favour; if they are votes against, write those in favour in their place")
}

pub fn may_be_further_voters(header: &str) -> Message {
    say!("the figures under “{header}” are not used; if they are further voters, add them to the others in the table")
}

pub fn may_be_summary(file: &str) -> Remark {
    let options = leave_out("file", file).arguments;
    Remark::new(&say!("If “{}” is the summary of the other files, add {}", visible(file), options[0]), options)
}

pub fn name_as_place() -> Answer {
    Answer::advice(say!("If the files have different votes, name each as its place, such as “Box 2” or “Postal”."))
}

pub fn take_out_repeat() -> Answer {
    Answer::advice(say!(
        "Take the ballot that does not count out of its file. If these are two people, tell their names apart."
    ))
}

/// The warning that a word list keeps a `name` from being counted. Its `rivals` are known if there is one ballot paper.
pub fn is_not_counted(name: &str, rivals: Option<&[&str]>) -> Remark {
    let names = rivals.map(|rivals| [rivals, &[name]].concat());
    let option = match names.filter(|names| names.iter().all(|name| !name.contains(','))) {
        Some(names) => Argument::new("candidates", names.join(",")),
        None => Argument::placeholder("candidates", "FILE"),
    };
    Remark::new(&say!("“{name}” is not counted as votes; if it is a candidate or a list, add {option}"), [option])
}

/// The warning that the column with the zero-based index `at` gives each of its values a result.
pub fn parts_ballots(header: &str, at: usize) -> Remark {
    let option = Argument::column("none", at + 1);
    let text = say!("each value of “{header}” has a result of its own; if all ballots are of one vote, add {option}");
    Remark::new(&text, [option])
}

/// The warning that the column with the zero-based index `at` may tell votes apart that are counted as one.
pub fn may_name_votes(header: &str, at: usize, role: Role) -> Remark {
    let name = if header.is_empty() { (at + 1).to_string() } else { visible(header) };
    let option = Argument::column(role.option(), at + 1);
    Remark::new(
        &say!("all rows count as one vote; if “{name}” says which vote a row belongs to, add {option}"),
        [option],
    )
}

/// The answer that these `options` add parts up.
pub fn add_parts(options: impl IntoIterator<Item = Argument>) -> Answer {
    Answer::new(options, say!("yes, add them up"))
}

/// The answer that these `options` keep parts apart.
pub fn keep_apart(options: impl IntoIterator<Item = Argument>) -> Answer {
    Answer::new(options, say!("no, each stands alone"))
}

pub fn correct_file() -> Answer {
    Answer::advice(say!("Correct the file."))
}

/// The answer that these `options` leave doubted rows out.
pub fn skip_rows(options: impl IntoIterator<Item = Argument>) -> Answer {
    Answer::new(options, say!("leave these rows out"))
}

/// The answer that a row or column is not a candidate's, with the `option` that says so.
pub fn no_votes(option: Argument) -> Answer {
    Answer::new([option], say!("no votes of its own"))
}

/// The note for a Majilis result that covers only the party lists (`are_lists`) or only the constituencies.
pub fn one_vote(are_lists: bool) -> Message {
    if are_lists {
        say!("only the vote for the party lists is given; the seats of the constituencies are not in this result")
    } else {
        say!("only the vote in constituencies is given; the seats of the party lists are not in this result")
    }
}
