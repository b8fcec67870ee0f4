//! Checks the index of the law against the code, the tests and the generated document.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use saylau_parliament::calendar::Matter;
use saylau_parliament::index::{Cases, Provision, Wording, find, rows, to_markdown};
use saylau_parliament::votes::motion::Motion;
use saylau_tally::law::{Citation, Edition};
use saylau_tally::text::Language;

fn crate_folder() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

fn read(path: impl AsRef<Path>) -> String {
    let path = path.as_ref();
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

#[test]
fn every_rule_is_cited_in_its_code() {
    assert!(rows().count() > 100);
    for row in rows() {
        let (name, file) = row.file.split_once('/').unwrap();
        let code = read(crate_folder().join("..").join(name).join("src").join(file));
        let article = row.citation().article;
        let cites = code.contains(&format!("\"{article}\"")) || code.contains(&format!("Art. {article}"));
        assert!(cites, "{} does not cite {article}", row.file);
        let item = code.split(|c: char| !c.is_alphanumeric() && c != '_').any(|word| word == row.item);
        assert!(item, "{} has no `{}`", row.file, row.item);
    }
}

/// Returns whether a test or fixture exists. See [`saylau_parliament::index::Cases`].
fn exists(name: &str) -> bool {
    let fixtures = crate_folder().join("../../fixtures");
    if let Some((file, test)) = name.split_once("::") {
        let of_crates = ["../tally/tests", "tests"].map(|tests| crate_folder().join(tests).join(format!("{file}.rs")));
        let tests: String = of_crates.into_iter().filter(|path| path.exists()).map(read).collect();
        // The name must directly follow `#[test]`.
        return tests.find(&format!("\nfn {test}(")).is_some_and(|at| tests[..at].ends_with("#[test]"));
    }
    match name.split_once('#') {
        Some((table, case)) => {
            read(fixtures.join(table)).lines().skip(1).any(|row| row.split(',').next() == Some(case))
        }
        None => fixtures.join(name).is_dir(),
    }
}

#[test]
fn every_rule_is_tested_in_all_scenarios() {
    for row in rows() {
        let Cases { met, exact, below, not_applicable } = &row.cases;
        let of = row.path();
        assert!(!met.is_empty(), "{of} is nowhere clearly met");
        assert_eq!(exact.is_empty(), !row.bar, "{of}: a rule with a bar is tried exactly on it, one without is not");
        assert!(!below.is_empty(), "{of} is nowhere missed");
        assert!(!not_applicable.is_empty(), "{of} applies everywhere");
        for name in met.iter().chain(exact).chain(below).chain(not_applicable).chain(&row.tests) {
            assert!(exists(name), "{of}: there is no test or fixture `{name}`");
        }
    }
}

#[test]
fn missing_test_or_fixture_is_detected() {
    for name in ["rounds::no_such_test", "oddities/no-such-folder", "law/votes.csv#no-such-row", "law/votes.csv#case"] {
        assert!(!exists(name), "{name}");
    }
}

#[test]
fn every_law_table_row_belongs_to_rule_or_is_extra() {
    let named: BTreeSet<&String> = rows()
        .flat_map(|row| [&row.cases.met, &row.cases.exact, &row.cases.below, &row.cases.not_applicable])
        .flatten()
        .collect();
    for table in ["votes.csv", "dates.csv", "persons.csv"] {
        let text = read(crate_folder().join("../../fixtures/law").join(table));
        let cases: Vec<_> = text.lines().skip(1).filter_map(|row| row.split(',').next()).collect();
        let missing = cases.iter().filter(|case| !named.contains(&format!("law/{table}#{case}"))).count();
        assert!(missing * 20 < cases.len(), "{table}: {missing} of {} rows belong to no rule", cases.len());
    }
}

#[test]
fn rules_and_edge_cases_are_translated() {
    // Kazakh has letters that Russian lacks, and English shares none with either.
    let kazakh = |text: &str| text.chars().any(|letter| "әғқңөұүһіӘҒҚҢӨҰҮҺІ".contains(letter));
    let cyrillic = |text: &str| text.chars().any(|letter| ('а'..='я').contains(&letter));
    let mut seen = BTreeSet::new();
    for row in rows() {
        for wording in std::iter::once(&row.rule).chain(&row.edge_case) {
            let Wording { kk, ru, en } = wording;
            assert!(!kk.trim().is_empty() && !ru.trim().is_empty() && !en.trim().is_empty(), "{wording:?}");
            assert!(kazakh(kk), "not Kazakh: {kk}");
            assert!(cyrillic(ru) && !kazakh(ru), "not Russian: {ru}");
            assert!(en.is_ascii(), "not English: {en}");
            assert_eq!(Language::ALL.map(|language| wording.get(language)), [kk, ru, en]);
            seen.insert(en);
        }
        for text in [&row.rule.kk, &row.rule.ru, &row.rule.en] {
            assert!(text.ends_with('.'), "no sentence: {text}");
        }
    }
    assert!(seen.len() > 150, "each rule has words of its own");
}

#[test]
fn incomplete_row_is_rejected() {
    let whole = "act = \"constitution\"\narticle = \"1\"\nfile = \"f\"\nitem = \"i\"\nrule = { kk = \"a\", ru = \"b\", en = \"c\" }\n\
                 cases = { met = [], below = [], not-applicable = [] }\n";
    assert!(toml::from_str::<Provision>(whole).is_ok());
    for (part, without) in [("ru = \"b\", ", ""), ("met = [], ", ""), ("item", "item-of-another-name")] {
        assert!(toml::from_str::<Provision>(&whole.replace(part, without)).is_err(), "{part}");
    }
}

#[test]
fn rule_parameters_exist_in_editions() {
    for row in rows() {
        for key in &row.parameters {
            let known = Edition::all().iter().any(|edition| edition.parameters().iter().any(|one| &one.key == key));
            assert!(known, "{}: no edition has a parameter `{key}`", row.path());
        }
    }
}

#[test]
fn every_calendar_matter_is_indexed() {
    for matter in Matter::ALL {
        let found = find(&matter.citation().article);
        assert!(
            found.iter().any(|row| row.citation() == matter.citation() && row.item == format!("{matter:?}")),
            "{matter}"
        );
    }
}

#[test]
fn every_motion_is_tested_in_all_scenarios() {
    for motion in Motion::ALL {
        for case in ["met", "exact", "not-applicable"] {
            let name = format!("law/votes.csv#{motion}-{case}");
            assert!(exists(&name), "{name}");
        }
        let below = ["", "-senate", "-majilis"].map(|body| exists(&format!("law/votes.csv#{motion}-below{body}")));
        assert!(below[0] || (below[1] && below[2]), "{motion}");
    }
}

#[test]
fn finds_by_article_or_paragraph() {
    let articles = |wanted: &str| {
        let mut articles: Vec<_> = find(wanted).into_iter().map(|row| row.citation().to_string()).collect();
        articles.sort();
        articles.dedup();
        articles
    };
    assert_eq!(articles("51(5)"), ["Constitution, Art. 51(5)"]);
    assert_eq!(articles(" Art. 51 (5) "), ["Constitution, Art. 51(5)"]);
    assert_eq!(articles("51"), [1, 2, 3, 4, 5].map(|paragraph| format!("Constitution, Art. 51({paragraph})")));
    assert_eq!(articles("97-1"), ["Law on Elections, Art. 97-1", "Law on Elections, Art. 97-1(5)"]);
    assert_eq!(articles("97"), ["Constitution, Art. 71(1)", "Law on Elections, Art. 63", "Law on Elections, Art. 97"]);
    assert_eq!(articles("51.5"), articles("51(5)"));
    assert!(articles("5").is_empty() && articles("").is_empty() && articles("200").is_empty());
}

#[test]
fn finds_by_keyword_in_each_language() {
    for (words, item) in [
        ("treaty", "TreatyRatification"),
        ("ratification", "TreatyRatification"),
        ("международные договоры", "TreatyRatification"),
        ("халықаралық шарт", "TreatyRatification"),
        ("вотум недоверия", "ResignationSubmitted"),
        ("amnesty", "Law"),
        ("Счётный комитет", "AccountsCommittee"),
        ("budget", "Budget"),
        ("akim", "AkimNoConfidence"),
    ] {
        let found = find(words);
        assert!(
            found.iter().any(|row| row.item == item),
            "{words}: {:?}",
            found.iter().map(|row| &row.item).collect::<Vec<_>>()
        );
        assert!(found.len() < 12, "{words} is everywhere");
    }
    assert!(find("treason").iter().all(|row| row.item != "TreatyRatification"));
    assert!(find("coronation").is_empty() && find("...").is_empty());
}

/// Every citation in a result, diagram or message is a string literal in the code.
#[test]
fn every_cited_article_is_indexed() {
    fn sources(folder: &Path, texts: &mut Vec<String>) {
        for entry in fs::read_dir(folder).unwrap() {
            let path = entry.unwrap().path();
            match path.is_dir() {
                // File readers contain spellings of votes, such as "1", and cite nothing.
                true if path.ends_with("files") => {}
                true => sources(&path, texts),
                false if path.extension().is_some_and(|end| end == "rs") => texts.push(read(&path)),
                false => {}
            }
        }
    }
    let mut texts = Vec::new();
    for name in ["parliament", "tally"] {
        sources(&crate_folder().join("..").join(name).join("src"), &mut texts);
    }
    let mut missing = BTreeSet::new();
    for text in &texts {
        let code = text.split("#[cfg(test)]").next().unwrap_or_default();
        // Every second piece between quotes is a string literal.
        let quoted = code
            .lines()
            .filter(|line| !line.trim_start().starts_with("//"))
            .flat_map(|line| line.split('"').skip(1).step_by(2));
        let is_article = |text: &&str| {
            let (article, rest) = text.split_once('(').unwrap_or((text, ")"));
            let number = |text: &str| {
                text.starts_with(|first: char| first.is_ascii_digit())
                    && text.chars().all(|c| c.is_ascii_digit() || c == '-')
            };
            number(article) && article.len() < 4 && (rest == ")" || rest.strip_suffix(')').is_some_and(number))
        };
        missing.extend(quoted.filter(is_article).filter(|article| find(article).is_empty()));
    }
    assert!(missing.is_empty(), "cited and not in the index: {missing:?}");
}

#[test]
fn finds_by_related_article() {
    let found = find("62(3)");
    assert_eq!(found.iter().map(|row| row.citation().article).collect::<Vec<_>>(), ["53(1)"]);
    assert_eq!(found[0].citations(), ["53(1)", "48(2)", "62(3)", "62(6)", "91(2)"].map(Citation::constitution));
    for row in rows() {
        for article in &row.also {
            assert!(find(article).contains(&row), "{article}");
        }
    }
}

/// Regenerate with `SAYLAU_BLESS=1 cargo test -p saylau-parliament law_index`.
#[test]
fn document_is_up_to_date() {
    let path = crate_folder().join("../../docs/reference/law.md");
    let made = to_markdown();
    if std::env::var_os("SAYLAU_BLESS").is_some() {
        fs::write(&path, &made).expect("the document can be written");
    }
    assert!(read(path) == made, "docs/reference/law.md is not up to date; make it again with SAYLAU_BLESS=1");
}
