//! Checks that no votes are given twice, as ballots or as totals.

use rustc_hash::FxHashMap;
use saylau_tally::message::{Message, say};

use crate::ask::ledger::Ledger;
use crate::ask::{Answer, Argument, Check};
use crate::words::wording::sanitized;

/// The votes of a station, or of a whole file or sheet.
pub(crate) trait Report {
    /// Its name in messages.
    fn called(&self) -> String;

    /// The answer that leaves out its file or sheet, whatever else this holds.
    fn without_source(&self) -> Option<Answer>;

    /// The same, if it is all that this holds.
    fn without_file(&self) -> Option<Answer> {
        self.without_source()
    }

    /// The option that leaves out its rows and no others.
    fn without_rows(&self) -> Option<Argument>;

    /// The option that says that it is no copy.
    fn as_its_own(&self) -> Option<Argument>;
}

/// Why a report is asked about.
#[derive(Clone, Copy)]
pub(crate) enum Suspicion {
    SameBallots,
    SameStation,
    /// Its name says that it replaces another.
    Amended,
    /// It is like another, and the outcome depends on it.
    Decides,
}

/// Asks whether the second report of each pair repeats the first.
pub(crate) fn ask(file: &str, pairs: &[[impl Report; 2]], why: Suspicion, ledger: &mut Ledger) {
    let Some(pair @ [first, again]) = pairs.first() else { return };
    let (first, again) = (first.called(), again.called());
    let question = match why {
        Suspicion::SameBallots => say!("“{}” has the same ballots as “{}”. Is it a copy?", again, first),
        Suspicion::SameStation | Suspicion::Amended => say!("{} may be {} once more. Is it?", again, first),
        Suspicion::Decides => say!("{} may be {} once more, and the outcome depends on it. Is it?", again, first),
    };
    // Either of the two may be the corrected one, unless a name says which.
    let mut answers: Vec<Answer> = pair.iter().filter_map(Report::without_file).collect();
    let without = |side: usize| {
        let skips = pairs.iter().map(|pair| pair[side].without_rows()).collect::<Option<Vec<_>>>()?;
        Some(Answer::new(skips, say!("leave these rows out")))
    };
    if answers.is_empty() {
        answers.extend(
            if matches!(why, Suspicion::Amended) { &[0][..] } else { &[1, 0] }.iter().copied().filter_map(without),
        );
    }
    if answers.is_empty() {
        let sources = pair.each_ref().map(Report::without_source);
        let whole = |own: &Answer| Answer::new(own.arguments.clone(), say!("leave it out, with all of its stations"));
        answers.extend(sources.iter().flatten().filter(|_| sources[0] != sources[1]).map(whole));
        answers.push(Answer::advice(match why {
            Suspicion::Amended => say!("Correct the file."),
            _ => say!("If so, take the second out of its file, or count without that file."),
        }));
    }
    let own: Vec<Argument> = pairs.iter().map(|[_, again]| again).filter_map(Report::as_its_own).collect();
    answers.push(if own.is_empty() {
        Answer::advice(say!("If not, give each file a column that names its station."))
    } else {
        Answer::new(own, say!("no, each stands alone"))
    });
    ledger.ask(Check::CountedTwice, file, question, answers);
}

/// The warning about two reports that are alike.
pub(crate) fn both_counted(first: &str, again: &str) -> Message {
    sanitized(&say!("{again} may be {first} once more; both are counted"))
}

/// The pairs of `reports` that different sources have of one station. `place` gives the source, and the names from the
/// largest area down to the station; one source may name fewer areas than another.
pub(crate) fn of_shared_stations<R: Copy, S: PartialEq>(
    reports: impl Iterator<Item = R>,
    place: impl Fn(R) -> (S, Vec<String>),
) -> impl Iterator<Item = [R; 2]> {
    let mut seen: FxHashMap<String, Vec<(R, S, Vec<String>)>> = FxHashMap::default();
    reports.filter_map(move |report| {
        let (source, mut areas) = place(report);
        let namesakes = seen.entry(areas.pop()?).or_default();
        let first = namesakes
            .iter()
            .find(|(_, other, its)| *other != source && (areas.ends_with(its) || its.ends_with(&areas)));
        let pair = first.map(|(first, ..)| [*first, report]);
        namesakes.push((report, source, areas));
        pair
    })
}
