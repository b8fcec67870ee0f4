//! `saylau law`: show the rules.

use saylau_parliament::index::{self, Row, Wording};
use saylau_parliament::votes::motion::Motion;
use saylau_record::record;
use saylau_tally::law::Edition;
use saylau_tally::message::say;
use saylau_words::{LawView, editions_apart, render_edition, render_editions_apart, render_law};
use serde_json::{Value, json};

use crate::arguments::Lang;
use crate::exit::{Exit, Failure};
use crate::messages::readable_json;
use crate::output::print_as;
use saylau_job::edition_named;

const EXAMPLE: &str = "\
Examples:
  saylau law
  saylau law 51.5
  saylau law treaty
  saylau law 51.5 --edition 2004-09-19
  saylau law 51.5 --sources --lang kk
  saylau law --edition 2004
  saylau law --edition 2023-03-19
  saylau law --diff 1998 2026";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// An article, such as 51.5 or 97-1, or everyday words, such as treaty; without them, all rules
    #[arg(conflicts_with = "diff")]
    article: Vec<String>,
    /// The numbers of this edition of the law, or of the one in force on this day; without an article, all of them with their sources
    #[arg(long, value_name = "EDITION", conflicts_with = "diff")]
    edition: Option<String>,
    /// What differs between two editions
    #[arg(long, num_args = 2, value_names = ["FROM", "TO"])]
    diff: Option<Vec<String>>,
    /// Name the source of every number, and the code and tests of every rule
    #[arg(long, conflicts_with = "diff")]
    sources: bool,
    /// Print JSON instead of text: the rules, in all three languages, and the numbers with their sources
    #[arg(long)]
    json: bool,
    /// The language to print in; by default that of the locale
    #[arg(long, value_enum, default_value_t = Lang::of_locale(), hide_default_value = true)]
    lang: Lang,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let language = arguments.lang.into();
    let edition = arguments.edition.as_deref().map(edition_named).transpose()?;
    let article = Some(arguments.article.join(" ")).filter(|asked| !asked.is_empty());
    let (text, object) = match (arguments.diff.as_deref(), article, edition) {
        (Some([from, to]), ..) => {
            let (from, to) = (edition_named(from)?, edition_named(to)?);
            (render_editions_apart(from, to, language), apart_as_json(from, to))
        }
        (_, None, Some(edition)) if !arguments.sources => {
            (render_edition(edition, language), json!({ "edition": record::Edition::of(edition)? }))
        }
        (_, article, edition) => {
            let newest = || Edition::all().last().ok_or(say!("the program holds no edition of the law"));
            let edition = edition.map_or_else(newest, Ok)?;
            let rows = rules(article.as_deref())?;
            let rules: Vec<Value> = rows.iter().map(|row| as_json(row)).collect();
            let object = json!({ "edition": record::Edition::of(edition)?, "rules": rules });
            (render_law(&rows, LawView { edition, sources: arguments.sources, language }), object)
        }
    };
    let text = if arguments.json { readable_json(&object)? } else { text };
    print_as(arguments.json, &text)?;
    Ok(Exit::Done)
}

fn as_json(row: &Row) -> Value {
    let said = |wording: &Wording| json!({ "kk": wording.kk, "ru": wording.ru, "en": wording.en });
    json!({
        "citations": row.citations(),
        "rule": said(&row.rule),
        "motion": row.motion().map(Motion::name),
        "parameters": row.parameters,
        "edge_cases": row.edge_case.iter().map(said).collect::<Vec<_>>(),
        "sure": row.sure(),
        "code": row.path(),
    })
}

fn apart_as_json(from: &Edition, to: &Edition) -> Value {
    let parameters = editions_apart(from, to);
    let parameters = parameters.iter().map(|(key, (before, after))| json!({ "key": key, "from": before, "to": after }));
    json!({ "from": from.name(), "to": to.name(), "parameters": parameters.collect::<Vec<_>>() })
}

fn rules(article: Option<&str>) -> Result<Vec<&'static Row>, Failure> {
    let Some(article) = article else { return Ok(index::rows().collect()) };
    let found = index::find(article);
    if found.is_empty() {
        let asked =
            say!("no rule here cites an article `{article}`; `saylau law` lists them all, written like 51(5) or 97-1");
        return Err(asked.into());
    }
    Ok(found)
}
