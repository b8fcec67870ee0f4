//! Checks that no votes are given twice, as ballots or as totals.

use rustc_hash::FxHashMap;
use saylau_draft::ask::common::{correct_file, keep_apart, skip_rows};
use saylau_draft::ask::{Answer, Argument, Doubt, Evidence};
use saylau_tally::message::say;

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

/// Doubts the second report of each pair, which may repeat the first. If it `amends` the first, only it can count.
pub(crate) fn doubt(pairs: &[[impl Report; 2]], evidence: Evidence, decides: bool, amends: bool) -> Doubt {
    let pair = &pairs[0];
    let mut answers: Vec<Answer> = pair.iter().filter_map(Report::without_file).collect();
    let without = |side: &usize| {
        Some(skip_rows(pairs.iter().map(|pair| pair[*side].without_rows()).collect::<Option<Vec<_>>>()?))
    };
    if answers.is_empty() {
        answers.extend(if amends { &[0][..] } else { &[1, 0] }.iter().filter_map(without));
    }
    if answers.is_empty() {
        let sources = pair.each_ref().map(Report::without_source);
        let whole = |own: &Answer| Answer::new(own.arguments.clone(), say!("leave it out, with all of its stations"));
        answers.extend(sources.iter().flatten().filter(|_| sources[0] != sources[1]).map(whole));
        answers.push(if amends {
            correct_file()
        } else {
            Answer::advice(say!("If so, take the second out of its file, or count without that file."))
        });
    }
    let own: Vec<Argument> = pairs.iter().map(|[_, again]| again).filter_map(Report::as_its_own).collect();
    answers.push(if own.is_empty() {
        Answer::advice(say!("If not, give each file a column that names its station."))
    } else {
        keep_apart(own)
    });
    Doubt::repeated([&pair[0].called(), &pair[1].called()], evidence, decides, answers)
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
