//! Checks that the names of one vote meet each other. Where they fall into sets that share no place, there are several
//! ballot papers.

use saylau_tally::message::{Message, say};

use crate::ask::{Answer, Argument};
use crate::words::wording::quoted_names;

/// Two `sets` as a question quotes them.
pub(super) fn quoted<'n>(sets: [&[usize]; 2], name: impl Fn(usize) -> &'n str) -> [Message; 2] {
    sets.map(|set| quoted_names(set.iter().map(|at| name(*at))))
}

/// The question about two sets of names in one constituency, or in a vote that has none.
pub(super) fn question([one, other]: &[Message; 2], in_constituencies: bool) -> Message {
    let what = if in_constituencies { say!("What tells them apart?") } else { say!("What is elected?") };
    say!("some stations choose among {one}, others among {other}, so these are different ballot papers. {what}")
}

/// The question where an option can add them up, or keep them apart.
pub(super) fn are_places([first, second]: &[Message; 2]) -> Message {
    say!("Some places have {first}, and others {second}. Are they places of one vote?")
}

/// The warning under a rule, where voters may have spent their votes on rival slates.
pub(super) fn warning([first, second]: &[Message; 2]) -> Message {
    say!("no place has votes both for {first} and for {second}; they are counted as one vote")
}

/// The answers where the kind of election has no constituencies.
pub(super) fn other_kinds() -> Vec<Answer> {
    let kinds = ["majilis-constituency", "senate", "maslikhat"]
        .map(|kind| Answer::new([Argument::new("kind", kind)], say!("they are constituencies")));
    let paper = Answer::new(
        [Argument::new("candidates", "FILE").with_placeholder()],
        say!("all stand on one ballot paper, which this file lists"),
    );
    kinds.into_iter().chain([paper]).collect()
}
