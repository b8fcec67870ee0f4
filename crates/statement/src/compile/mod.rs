//! Turns the statement of an [`Election`] into its `election.toml`. No other code can write a draft.

mod ballots;
mod caveats;
mod contest;
mod election;
mod form;
mod profile;
mod rule;
mod source;
mod totals;

use std::collections::{BTreeMap, BTreeSet};

use saylau_tally::message::{Message, say};
use saylau_tally::text::Language;

pub use self::ballots::{BallotSource, ColumnSource, CsvDialect, Reader};
pub use self::caveats::{Assumed, Caveats};
pub use self::contest::{BallotOption, Constituencies, Constituency, Contest, VotesEach};
pub use self::election::{Election, Open, StationCount};
pub use self::profile::with_files;
pub use self::rule::{DraftRule, Rule, law_toml, threshold_toml};
pub use self::source::{COPIED_TOTAL, Layout, Opening, Source};
pub use self::totals::{EmptyVotes, TableFormat, TotalsSource};

/// Cell values by 1-based column position. A row matches if it has any of them.
pub type RowMarkers = BTreeMap<usize, BTreeSet<String>>;

/// The thousands and decimal separators of a table's numbers.
#[derive(Clone, Copy, Default)]
pub struct NumberFormat {
    pub thousands: Option<char>,
    pub decimal: Option<char>,
    /// Whether cells wrap text in formulas, such as `="017"`.
    pub formula_text: bool,
}

/// The text of an `election.toml`.
#[derive(Default)]
pub struct Toml {
    pub text: String,
    pub assumed: Vec<Assumed>,
    /// The settings that the user must fill in.
    pub open: Vec<Open>,
}

impl Toml {
    fn line(&mut self, line: &str) {
        self.text.extend([line, "\n"]);
    }

    fn key(&mut self, key: &str, value: &str) {
        self.line(&format!("{key} = {value}"));
    }

    /// Writes `line`, and records `what` as a setting that the user must fill in.
    fn open(&mut self, what: Open, line: &str) {
        if !self.open.contains(&what) {
            self.open.push(what);
        }
        self.line(line);
    }

    /// Writes `line`, which may be empty, with a `# CHECK` comment, and records `why` as an assumption.
    fn check(&mut self, line: &str, why: Message) {
        self.check_about(line, why, String::new());
    }

    /// Writes `line` with a `# CHECK` comment, and records `why` as an assumption `about` certain cells.
    fn check_about(&mut self, line: &str, why: Message, about: String) {
        let between = if line.is_empty() { "" } else { "  " };
        self.line(&format!("{line}{between}# CHECK: {why}"));
        let assumed = Assumed { why, about };
        if !self.assumed.contains(&assumed) {
            self.assumed.push(assumed);
        }
    }

    /// Writes `key` with one column or a list of columns, or nothing if `names` is empty.
    #[expect(clippy::needless_pass_by_value, reason = "every caller makes the list for this alone")]
    fn columns(&mut self, key: &str, names: Vec<String>) {
        match &names[..] {
            [] => {}
            [only] => self.key(key, only),
            several => self.key(key, &format!("[{}]", several.join(", "))),
        }
    }

    /// Writes a `skip` list for the rows with these `cells`, if there are any. `name` formats a column.
    fn skip(&mut self, cells: &RowMarkers, name: &dyn Fn(usize) -> String) {
        if cells.is_empty() {
            return;
        }
        self.check_skipped("skip = [", cells);
        self.skip_rules(cells, name);
        self.line("]");
    }

    /// Writes the entries of a `skip` list for the rows with these `cells`.
    fn skip_rules(&mut self, cells: &RowMarkers, name: &dyn Fn(usize) -> String) {
        for (column, cells) in cells {
            let column = name(*column);
            if cells.contains("") {
                self.line(&format!("    {{ column = {column}, empty = true }},"));
            }
            let cells: Vec<String> = cells.iter().filter(|cell| !cell.is_empty()).map(|cell| text(cell)).collect();
            match cells.as_slice() {
                [] => {}
                [only] => self.line(&format!("    {{ column = {column}, equals = {only} }},")),
                several => self.line(&format!("    {{ column = {column}, equals = [{}] }},", several.join(", "))),
            }
        }
    }

    /// Writes `line` with a `# CHECK` comment saying that the rows with these `cells` are not counted.
    fn check_skipped(&mut self, line: &str, cells: &RowMarkers) {
        let cells: Vec<String> =
            cells.values().flatten().filter(|cell| !cell.is_empty()).map(|cell| text(cell)).collect();
        self.check_about(line, say!("not counted, as they are totals, notes or headers"), cells.join(", "));
    }

    /// Writes how numbers are written, unless they are plain digits.
    fn numbers(&mut self, NumberFormat { thousands, decimal, formula_text }: NumberFormat) {
        let marks = [("thousands", thousands), ("decimal", decimal)];
        let marks =
            marks.iter().filter_map(|(key, mark)| Some(format!("{key} = {}", text(&mark.as_ref()?.to_string()))));
        let marks: Vec<String> = marks.collect();
        if !marks.is_empty() {
            let fraction = decimal.map(|mark| format!("{mark}0")).unwrap_or_default();
            let example = format!("1{}234{fraction}", String::from_iter(thousands));
            self.check(&format!("numbers = {{ {} }}", marks.join(", ")), say!("{example} is read as 1234"));
        }
        if formula_text {
            self.check("cells = \"formula-text\"", say!("cells hold texts as formulas, such as =\"017\""));
        }
    }
}

/// Quotes and escapes `text` as a single-line TOML string.
pub fn text(text: &str) -> String {
    // A key cannot stand on several lines.
    if text.contains('\n') {
        let escaped = |sign: char| {
            if sign.is_control() || "\"\\".contains(sign) { format!("\\u{:04X}", u32::from(sign)) } else { sign.into() }
        };
        return format!("\"{}\"", text.chars().map(escaped).collect::<String>());
    }
    toml::Value::String(text.to_owned()).to_string()
}

/// Formats `texts` as a TOML array of strings.
fn list<'t>(texts: impl IntoIterator<Item = &'t String>) -> String {
    format!("[{}]", texts.into_iter().map(|one| text(one)).collect::<Vec<_>>().join(", "))
}

/// Makes `text` safe to display: one line, without invisible characters, and with control characters replaced by
/// U+FFFD.
pub fn visible(text: &str) -> String {
    let unseen = |c: char| matches!(c, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}'..='\u{2065}' | '\u{feff}');
    let steers = |c: char| c.is_control() || matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    let one_line = saylau_sheets::sheet::one_line(text);
    let seen = one_line.chars().filter(|c| !unseen(*c)).map(|c| if steers(c) { '\u{fffd}' } else { c });
    seen.collect::<String>().trim().to_owned()
}

/// Formats a name as a TOML table with Kazakh, Russian and English, or as one string if all three are equal.
pub fn in_three_languages(name: impl Fn(Language) -> String) -> String {
    let [kazakh, russian, english] = Language::ALL.map(|language| text(&name(language)));
    if kazakh == english && russian == english {
        english
    } else {
        format!("{{ kk = {kazakh}, ru = {russian}, en = {english} }}")
    }
}
