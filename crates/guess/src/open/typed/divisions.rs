//! Counts the members whom minutes list under each answer: `For (2): Ann Ash, Bo Elm`, or `For:` above their names.

use std::collections::BTreeSet;

use saylau_draft::words::choices::{bare_name, is_one_name, is_personal_name, is_position, says_outcome};
use saylau_draft::words::figures::{is_nil, label_and_value, labelled_figure};
use saylau_draft::words::{answer, is_all, is_unknown_name};

use super::{BULLETS, is_signed};

/// What stands between an answer, its figure and the names.
const SIGNS: [char; 8] = [' ', ':', '–', '—', '-', '(', ')', '.'];

/// More words may be two names that lack their comma.
const NAME_WORDS: usize = 3;

/// An answer, and what is written of those who gave it.
struct Side<'t> {
    answer: &'t str,
    figure: Option<usize>,
    members: Vec<&'t str>,
}

impl<'t> Side<'t> {
    fn of(text: &'t str) -> Option<Self> {
        let text = text.trim_start_matches(BULLETS).trim();
        let end = text.find(|sign: char| sign.is_ascii_digit() || SIGNS[1..].contains(&sign)).unwrap_or(text.len());
        // `No. 5` numbers the minutes.
        let answer =
            Some(text[..end].trim_end()).filter(|answer| is_position(answer) && !text[end..].starts_with(". "))?;
        let rest = text[end..].trim_matches(SIGNS);
        let names = rest.trim_start_matches(|sign: char| sign.is_ascii_digit());
        let figure = rest[..rest.len() - names.len()].parse().ok();
        let names = names.trim_start();
        let unit = names.split(SIGNS).next().filter(|word| figure.is_some() && is_all(word, "unit"));
        let names = names[unit.map_or(0, str::len)..].trim_start_matches(SIGNS);
        let has_nobody = is_nil(names) || matches!(text[end..].split_once(' '), Some((_, dash)) if is_nil(dash));
        let members = if names.is_empty() || has_nobody { Vec::new() } else { members(names)? };
        Some(Self { answer, figure: figure.or(has_nobody.then_some(0)), members })
    }

    /// The figure, if the names bear it out. Without one, each name must be full, since `Five` or `All` is no member.
    fn votes(&self) -> Option<usize> {
        let is_member =
            |name: &&str| is_personal_name(name) && is_unknown_name(name) && name.split(' ').count() <= NAME_WORDS;
        match self.figure {
            Some(figure) => [0, figure].contains(&self.members.len()).then_some(figure),
            None if self.members.is_empty() && answer(self.answer).is_some() => None,
            None => self.members.iter().all(is_member).then_some(self.members.len()),
        }
    }
}

/// The names in a line; `None` if it has anything else.
fn members(text: &str) -> Option<Vec<&str>> {
    let list = bare_name(text.trim_start_matches(BULLETS).trim_start());
    let mut names: Vec<&str> = list.split([',', ';']).collect();
    for joint in [" and ", " & ", " и ", " және "] {
        names = names.into_iter().flat_map(|name| name.split(joint)).collect();
    }
    let names: Vec<&str> = names.into_iter().map(str::trim).filter(|name| !name.is_empty()).collect();
    let is_name = |name: &&str| name.starts_with(char::is_uppercase) && is_one_name(name) && !is_signed(name);
    (!names.is_empty() && names.iter().all(is_name)).then_some(names)
}

/// Splits `Budget: for 12, against 3` into its title and its answers. Any other line stays whole.
pub(super) fn parts(text: &str) -> Vec<&str> {
    let sides = |text| {
        let all: Vec<&str> = str::split(text, "; ").flat_map(|part| part.split(", ")).collect();
        let has_figure = |part: &&str| Side::of(part).is_some_and(|side| side.figure.is_some());
        Some(all).filter(|all| all.len() > 1 && all.iter().all(has_figure))
    };
    let titled = |(at, _)| Some([vec![&text[..=at]], sides(&text[at + 1..])?].concat());
    // The first answer may have a colon of its own.
    let mut colons = text.split([',', ';']).take(1).flat_map(|first| first.rmatch_indices(':')).take(2);
    sides(text).or_else(|| colons.find_map(titled)).unwrap_or_else(|| vec![text])
}

/// The same `texts` with a figure after each answer in place of the names, and without the absent; `None` if there are
/// no such lists, or if their length is in doubt.
pub(super) fn with_figures(texts: &[&str]) -> Option<Vec<String>> {
    let (mut lines, mut sides, mut others) = (Vec::new(), Vec::new(), Vec::new());
    while let Some(text) = texts.get(lines.len()) {
        let Some(mut side) = Side::of(text) else {
            others.extend((!sides.is_empty()).then_some(lines.len()));
            lines.push((*text).to_owned());
            continue;
        };
        let below: Vec<Vec<&str>> = texts[lines.len() + 1..]
            .iter()
            .map_while(|text| members(text).filter(|_| Side::of(text).is_none()))
            .collect();
        side.members.extend(below.concat());
        let line = format!("{}: {}", side.answer, side.votes()?);
        lines.push(if is_all(side.answer, "absent") { String::new() } else { line });
        lines.resize(lines.len() + below.len(), String::new());
        sides.push(side);
    }
    // A line that is not understood may have more members.
    let is_no_member = |at: &usize| {
        let text = texts[*at];
        let is_apart = texts[at - 1].is_empty() || others.binary_search(&(at - 1)).is_ok();
        let has_names = members(label_and_value(text).map_or(text, |(_, value)| value)).is_some();
        let is_known = text.is_empty() || is_signed(text) || says_outcome(text) || labelled_figure(text).is_some();
        is_known || (is_apart && !has_names)
    };
    let are_stated = sides.iter().all(|side| side.figure.is_some() || side.members.is_empty());
    // Without a figure or a longer list, each answer may be a ballot.
    let are_lists = sides.iter().any(|side| side.figure > Some(0) || side.members.len() > 1)
        && [true, false].into_iter().all(|is_yes| sides.iter().any(|side| answer(side.answer) == Some(is_yes)));
    (are_lists && (are_stated || (others.iter().all(is_no_member) && votes_once(&sides)))).then_some(lines)
}

/// Whether no member stands twice, as they would under two motions.
fn votes_once(sides: &[Side]) -> bool {
    let mut seen = BTreeSet::new();
    sides.iter().flat_map(|side| &side.members).all(|name| seen.insert(name.trim_end_matches('.')))
}
