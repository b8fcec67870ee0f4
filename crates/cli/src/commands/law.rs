//! `saylau law`: shows the rules and parameters of the law.

use saylau_i18n::message::msg;
use saylau_job::find_edition;
use saylau_parliament::answers::{LawView, edition_differences, render_edition, render_editions_apart, render_law};
use saylau_parliament::index::{self, Provision, Wording};
use saylau_parliament::votes::motion::Motion;
use saylau_record::record;
use saylau_tally::law::Edition;
use serde_json::{Value, json};

use crate::arguments::LangArg;
use crate::exit::{Exit, Failure};
use crate::terminal::output::print_json_or;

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

#[derive(clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// An article, such as 51.5 or 97-1, or keywords, such as treaty; defaults to all rules
    #[arg(conflicts_with = "diff")]
    article: Vec<String>,
    /// Use this edition of the law, or the one in force on this date; without an article, list its parameters and their
    /// sources
    #[arg(long, value_name = "EDITION", conflicts_with = "diff")]
    edition: Option<String>,
    /// Compare two editions
    #[arg(long, num_args = 2, value_names = ["FROM", "TO"])]
    diff: Option<Vec<String>>,
    /// Show the source of every parameter, and the code and tests of every rule
    #[arg(long, conflicts_with = "diff")]
    sources: bool,
    /// Print JSON instead of text: the rules, in all three languages, and the parameters with their sources
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    lang: LangArg,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let language = arguments.lang.into();
    let edition = arguments.edition.as_deref().map(find_edition).transpose()?;
    let article = Some(arguments.article.join(" ")).filter(|query| !query.is_empty());
    let (text, object) = match (arguments.diff.as_deref(), article, edition) {
        (Some([from, to]), ..) => {
            let (from, to) = (find_edition(from)?, find_edition(to)?);
            (render_editions_apart(from, to, language), diff_to_json(from, to))
        }
        (_, None, Some(edition)) if !arguments.sources => {
            (render_edition(edition, language), json!({ "edition": record::Edition::of(edition)? }))
        }
        (_, article, edition) => {
            let newest = || Edition::all().last().ok_or(msg!("no-law-editions"));
            let edition = edition.map_or_else(newest, Ok)?;
            let rows = find_rules(article.as_deref())?;
            let rules: Vec<Value> = rows.iter().map(|row| rule_to_json(row)).collect();
            let object = json!({ "edition": record::Edition::of(edition)?, "rules": rules });
            (render_law(&rows, LawView { edition, sources: arguments.sources, language }), object)
        }
    };
    print_json_or(arguments.json, &object, || text)?;
    Ok(Exit::Success)
}

fn rule_to_json(row: &Provision) -> Value {
    let translations = |wording: &Wording| json!({ "kk": wording.kk, "ru": wording.ru, "en": wording.en });
    json!({
        "citations": row.citations(),
        "rule": translations(&row.rule),
        "motion": row.motion().map(Motion::name),
        "parameters": row.parameters,
        "edge_cases": row.edge_case.iter().map(translations).collect::<Vec<_>>(),
        "sure": row.sure(),
        "code": row.path(),
    })
}

fn diff_to_json(from: &Edition, to: &Edition) -> Value {
    let parameters = edition_differences(from, to);
    let parameters = parameters.iter().map(|(key, (before, after))| json!({ "key": key, "from": before, "to": after }));
    json!({ "from": from.name(), "to": to.name(), "parameters": parameters.collect::<Vec<_>>() })
}

fn find_rules(article: Option<&str>) -> Result<Vec<&'static Provision>, Failure> {
    let Some(article) = article else { return Ok(index::rows().collect()) };
    let found = index::find(article);
    if found.is_empty() {
        return Err(msg!("article-not-cited", article).into());
    }
    Ok(found)
}
