//! An index from each article to its rule, code and tests.
//!
//! The rows are data (`data/index/*.toml`). Each has the rule in three languages next to its provision and code, so
//! that a lawyer can correct it in place. A test checks that the code cites the provision, and that the item, tests and
//! fixtures exist. [`to_markdown`] generates `docs/reference/law.md`.

use std::fmt::Write as _;
use std::sync::LazyLock;

use serde::Deserialize;

use crate::votes::motion::Motion;
use saylau_tally::law::{Act, Citation, Edition, Evidence, Parameter};
use saylau_tally::text::Language;

/// A part of the law.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Part {
    /// Elections and the composition of elected bodies.
    Elections,
    /// Eligibility to vote, stand and hold office.
    Eligibility,
    /// Dates and deadlines.
    Calendar,
    /// Votes of the Chambers and other bodies.
    Chambers,
}

impl Part {
    /// Every part, with the file that holds its rows.
    const FILES: [(Self, &str); 4] = [
        (Self::Elections, include_str!("data/index/elections.toml")),
        (Self::Eligibility, include_str!("data/index/eligibility.toml")),
        (Self::Calendar, include_str!("data/index/calendar.toml")),
        (Self::Chambers, include_str!("data/index/chambers.toml")),
    ];

    fn heading(self) -> &'static str {
        match self {
            Self::Elections => "Elections and the bodies they fill",
            Self::Eligibility => "Who may vote, stand and sit",
            Self::Calendar => "Calendar",
            Self::Chambers => "Votes of the Chambers and other bodies",
        }
    }
}

/// A sentence in all three languages.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Wording {
    /// In Kazakh.
    pub kk: String,
    /// In Russian.
    pub ru: String,
    /// In English.
    pub en: String,
}

impl Wording {
    /// Returns the sentence in `language`.
    pub fn get(&self, language: Language) -> &str {
        match language {
            Language::Kazakh => &self.kk,
            Language::Russian => &self.ru,
            Language::English => &self.en,
        }
    }
}

/// The tests and fixtures of a rule, by scenario.
///
/// Each is a test (`file::test`), a folder in `fixtures/` (`oddities/exactly-half`), or a row of a table there
/// (`law/votes.csv#resolution-exact`).
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub struct Cases {
    /// The rule is clearly met.
    pub met: Vec<String>,
    /// Exactly at the threshold, last day or age. Empty if the rule has no threshold.
    #[serde(default)]
    pub exact: Vec<String>,
    /// One vote, day or year on the wrong side of the threshold. Without a threshold, the rule is not met.
    pub below: Vec<String>,
    /// The rule does not apply, because of the date, the body, a precondition or the quorum.
    pub not_applicable: Vec<String>,
}

/// One rule of the law.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub struct Provision {
    act: Act,
    article: String,
    /// The number in translations that skip a repealed paragraph.
    pub alias: Option<String>,
    /// Other articles of the act that the rule rests on.
    #[serde(default)]
    pub also: Vec<String>,
    /// Additional search terms, in any language.
    #[serde(default)]
    called: Vec<String>,
    /// A paraphrase of the rule.
    pub rule: Wording,
    /// The reliability of the rule's source.
    #[serde(default = "text")]
    sure: Evidence,
    /// The parameters that differ by edition, as [`Edition::parameters`] names them.
    #[serde(default)]
    pub parameters: Vec<String>,
    /// The crate and path of the file that implements the rule.
    pub file: String,
    /// The function or variant in it.
    pub item: String,
    /// Whether the rule has a threshold, last day or age that can be met exactly.
    #[serde(default = "yes")]
    pub bar: bool,
    /// The tests and fixtures, by scenario.
    pub cases: Cases,
    /// Further tests, as `file::test`.
    #[serde(default)]
    pub tests: Vec<String>,
    /// The edge cases that have an outcome of their own.
    #[serde(default)]
    pub edge_case: Vec<Wording>,
}

fn yes() -> bool {
    true
}

fn text() -> Evidence {
    Evidence::Text
}

impl Provision {
    /// Returns the provision.
    pub fn citation(&self) -> Citation {
        Citation { act: self.act, article: self.article.clone().into() }
    }

    /// Returns the provision and the others that the rule depends on.
    pub fn citations(&self) -> Vec<Citation> {
        let article = |article: &String| Citation { act: self.act, article: article.clone().into() };
        std::iter::once(&self.article).chain(&self.also).map(article).collect()
    }

    /// Returns the motion that this rule governs, if any.
    pub fn motion(&self) -> Option<Motion> {
        Motion::ALL.iter().copied().find(|motion| self.file == MOTIONS && format!("{motion:?}") == self.item)
    }

    /// Returns the weakest evidence among the rule's source and its parameters in all editions.
    pub fn sure(&self) -> Evidence {
        let used = Edition::all().iter().flat_map(Edition::parameters).filter(|one| self.parameters.contains(&one.key));
        used.map(|parameter| parameter.sure).chain([self.sure]).max().unwrap_or(self.sure)
    }

    /// Returns the path of the code, such as `tally::law::president::decide_first_round`.
    pub fn path(&self) -> String {
        let module = self.file.trim_end_matches(".rs").trim_end_matches("/mod").replace('/', "::");
        format!("{module}::{}", self.item)
    }
}

/// The file whose items are motions.
const MOTIONS: &str = "parliament/votes/motion.rs";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Index {
    row: Vec<Provision>,
}

/// A part with its rows.
type PartRows = (Part, Vec<Provision>);

/// The parsed index. The files are built in, and a test ensures that they are valid.
static PARTS: LazyLock<Result<Vec<PartRows>, String>> = LazyLock::new(|| {
    let read = |(part, text)| {
        let index: Index = toml::from_str(text).map_err(|error| format!("{part:?}: {error}"))?;
        Ok((part, index.row))
    };
    Part::FILES.into_iter().map(read).collect()
});

fn parts() -> &'static [PartRows] {
    PARTS.as_deref().unwrap_or_default()
}

/// Returns every rule, by part and article.
pub fn rows() -> impl Iterator<Item = &'static Provision> {
    parts().iter().flat_map(|(_, rows)| rows)
}

/// Finds rules by article or paragraph (`51(5)`, `51.5`, `51` or `97-1`, optionally after `Art.`), or by search terms
/// in any of the three languages. An article matches all its paragraphs in every act.
pub fn find(asked: &str) -> Vec<&'static Provision> {
    let article = asked.trim().trim_start_matches("Art.").trim_start_matches("ст.");
    if !article.trim_start().starts_with(|first: char| first.is_ascii_digit()) {
        return search(asked);
    }
    let wanted: String = article.chars().filter(|c| !c.is_whitespace()).collect();
    let wanted =
        wanted.split_once('.').map_or(wanted.clone(), |(article, paragraph)| format!("{article}({paragraph})"));
    let belongs = |article: &String| {
        article.strip_prefix(wanted.as_str()).is_some_and(|rest| rest.is_empty() || rest.starts_with('('))
    };
    let rests_on = |row: &&Provision| std::iter::once(&row.article).chain(&row.also).chain(&row.alias).any(belongs);
    rows().filter(rests_on).collect()
}

/// Returns the rules that contain all of these words, ignoring inflection.
fn search(text: &str) -> Vec<&'static Provision> {
    let words = |text: &str| -> Vec<Vec<char>> {
        let lower = text.to_lowercase();
        lower
            .split(|c: char| !c.is_alphanumeric())
            .filter(|word| !word.is_empty())
            .map(|word| word.chars().collect())
            .collect()
    };
    let alike = |a: &Vec<char>, b: &Vec<char>| {
        let common = a.iter().zip(b).take_while(|(a, b)| a == b).count();
        // Endings are longer in Russian and Kazakh.
        let ending = if a.iter().all(char::is_ascii) { 1 } else { 2 };
        a == b || common >= a.len().min(b.len()).saturating_sub(ending).max(4)
    };
    let asked = words(text);
    let speaks = |row: &&Provision| {
        let Wording { kk, ru, en } = &row.rule;
        let said = [kk, ru, en].into_iter().chain(&row.called).flat_map(|text| words(text)).collect::<Vec<_>>();
        asked.iter().all(|asked| said.iter().any(|said| alike(asked, said)))
    };
    if asked.is_empty() { Vec::new() } else { rows().filter(speaks).collect() }
}

/// Generates `docs/reference/law.md` from all rules and dated parameters.
pub fn to_markdown() -> String {
    let mut text = String::from(INTRODUCTION);
    for (part, rows) in parts() {
        // Writing to a string cannot fail.
        let _ = write!(
            text,
            "\n## {}\n\n| Article | Rule | In the cases at the edge | Numbers | Sure |\n|---|---|---|---|---|\n",
            part.heading()
        );
        for row in rows {
            let edges: Vec<&str> = row.edge_case.iter().map(|edge| edge.en.as_str()).collect();
            let numbers: Vec<String> = row.parameters.iter().map(|name| format!("`{name}`")).collect();
            let also = row.also.iter().map(String::as_str);
            let article =
                std::iter::once(row.citation().to_string().as_str()).chain(also).collect::<Vec<_>>().join(", ");
            let (rule, edges, numbers, sure) = (&row.rule.en, edges.join("; "), numbers.join(", "), row.sure().name());
            let _ = writeln!(text, "| {article} | {rule} | {edges} | {numbers} | {sure} |");
        }
    }
    parameters(&mut text);
    text
}

const INTRODUCTION: &str = "\
# The law, rule by rule

Every rule that the program decides by, with its article of the law of Kazakhstan. `saylau law 51.5` shows those of one article in Kazakh, Russian or English, with
the numbers in force; `--sources` adds the texts behind them, the code and the tests. This page is made from the same data.

*Sure* says how well the source of a rule and of its numbers is known:

- `text`: the text of the law was read in the wording of the day.
- `inferred`: it follows from earlier and later texts or from official results. It decides, and the source says what it rests on.

The texts come from an unofficial copy of the state portal. Each value of a parameter holds from its day until the next one's.
";

/// Writes every value of every parameter with its date and source, in the order of the data files.
fn parameters(text: &mut String) {
    text.push_str("\n## Parameters by date\n\n| Parameter | From | Value | Provision | Sure | Source |\n|---|---|---|---|---|---|\n");
    let mut seen: Vec<_> = Edition::all().iter().flat_map(Edition::parameters).collect();
    seen.sort_by(|a, b| (&a.key, a.from).cmp(&(&b.key, b.from)));
    seen.dedup();
    for parameter in seen {
        let Parameter { key, value, from, citation, sure, source } = parameter;
        let (act, article, sure) = (citation.act.name(), &citation.article, sure.name());
        let _ = writeln!(text, "| `{key}` | {from} | {value} | {act} {article} | {sure} | {source} |");
    }
}
