//! The board: who has not reported yet, and what waits for whom.

use std::cmp::Reverse;

use askama::Template;

use super::{Frame, Row, Typed, station};
use crate::evening::{Evening, Person, Role, SheetId, State};

/// So many of those that have not come are named, the largest first; the others are found by their number.
const NAMED: usize = 20;

/// The board.
#[derive(Template)]
#[template(path = "board.html")]
pub struct Board<'a> {
    frame: Frame<'a>,
    in_words: String,
    counted_in_words: String,
    counted: usize,
    all: usize,
    closed: bool,
    /// What the person can type now.
    yours: Vec<Row>,
    /// For those who send them back, counted sheets that do not add up, and others whose figures may be right and seldom are.
    doubtful: [(&'static str, Vec<Row>); 2],
    /// The largest stations first.
    awaited: Vec<Row>,
    /// How many more there are.
    more: Option<String>,
    oversees: bool,
    /// What is looked for, and what was found; nothing where nobody looks.
    found: Option<(String, Vec<Row>)>,
}

impl<'a> Board<'a> {
    /// The board as a person sees it. Typists are told neither sums nor what others read.
    pub fn of(frame: Frame<'a>, evening: &Evening, person: &Person, asked: &Typed) -> Self {
        let words = frame.words;
        let in_order: Vec<SheetId> = evening.definition().iter().flat_map(|definition| definition.sheets()).collect();
        let state = |sheet: &SheetId| evening.state(sheet);
        let place = |sheet: &SheetId| station(evening, &sheet.station).map(|station| station.name.clone());
        let described = |sheet: &SheetId, with_state: bool| {
            let mut notes: Vec<String> = place(sheet).into_iter().filter(|place| !place.is_empty()).collect();
            let voters = station(evening, &sheet.station).and_then(|station| station.on_list);
            notes.extend(voters.map(|voters| words.number("voters", voters)));
            notes.extend(with_state.then(|| words.state(state(sheet)).to_owned()));
            Row::of(sheet, evening, words, notes.join(" · "))
        };
        let mut missing: Vec<&SheetId> =
            in_order.iter().filter(|sheet| matches!(state(sheet), State::Awaited | State::SentBack)).collect();
        missing.sort_by_key(|sheet| Reverse(station(evening, &sheet.station).and_then(|station| station.on_list)));
        let awaited = missing.iter().take(NAMED).map(|sheet| described(sheet, state(sheet) == State::SentBack));
        let yours = in_order.iter().filter(|sheet| evening.waits_for(&person.id, sheet));
        let yours = yours.map(|sheet| Row {
            again: state(sheet) == State::Differs,
            ..Row::of(sheet, evening, words, String::new())
        });
        let oversees = person.role >= Role::Secretary;
        let (mut doubts, mut odd) = (Vec::new(), Vec::new());
        for (sheet, found) in if oversees { evening.doubtful() } else { Vec::new() } {
            let said = words.doubts(&found, evening).join(" ");
            let list = if found.iter().any(crate::evening::Doubt::is_blocking) { &mut doubts } else { &mut odd };
            list.push(Row::of(&sheet, evening, words, said));
        }
        let found = asked.has("find").then(|| {
            let wanted = asked.get("find").trim().to_lowercase();
            let fits = |sheet: &&SheetId| {
                let number = sheet.station.as_str().to_lowercase();
                number.contains(&wanted) || place(sheet).is_some_and(|place| place.to_lowercase().contains(&wanted))
            };
            (wanted.clone(), in_order.iter().filter(fits).map(|sheet| described(sheet, true)).collect())
        });
        let counted = in_order.iter().filter(|sheet| state(sheet) == State::Counted).count();
        let all = in_order.len();
        let more = missing.len().saturating_sub(NAMED);
        Self {
            in_words: words.some_of("board-in", all - missing.len(), all),
            counted_in_words: words.some_of("board-counted", counted, all),
            counted,
            all,
            closed: evening.is_closed(),
            yours: yours.collect(),
            doubtful: [(words.say("board-doubts"), doubts), (words.say("board-odd"), odd)],
            awaited: awaited.collect(),
            more: (more > 0).then(|| words.about("board-more", &more.to_string())),
            oversees,
            found,
            frame,
        }
    }
}
