//! Checks that every dependency is documented and has an allowed licence.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;
use std::{env, fs};

use serde_json::Value;

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

fn read(path: &str) -> String {
    fs::read_to_string(root().join(path)).unwrap()
}

fn settings(path: &str) -> toml::Table {
    read(path).parse().unwrap()
}

/// Returns the folder names in `crates/`.
fn crates() -> Vec<String> {
    let folders = fs::read_dir(root().join("crates")).unwrap().map(Result::unwrap);
    let folders = folders.filter(|entry| entry.path().is_dir()).map(|entry| entry.file_name());
    let mut names: Vec<String> = folders.map(|name| name.into_string().unwrap()).collect();
    names.sort();
    names
}

/// Returns the workspace crates that a crate depends on, excluding dev-dependencies.
fn imports(name: &str) -> BTreeSet<String> {
    let manifest = settings(&format!("crates/{name}/Cargo.toml"));
    let dependencies = manifest["dependencies"].as_table().unwrap().keys();
    dependencies.filter_map(|name| name.strip_prefix("saylau-")).map(str::to_owned).collect()
}

#[test]
fn crate_dependencies_match_readme() {
    let page = read("crates/README.md");
    let rows = page.lines().filter_map(|line| line.strip_prefix("| `")?.strip_suffix(" |"));
    let documented: Vec<(String, BTreeSet<String>)> = rows
        .filter_map(|row| {
            let cells: Vec<&str> = row.split(" | ").collect();
            let [name, _, knows] = cells.as_slice() else { return None };
            let knows =
                knows.split(", ").filter(|name| *name != "nobody").map(|name| name.trim_matches('`').to_owned());
            Some((name.trim_matches('`').to_owned(), knows.collect()))
        })
        .collect();
    let found: Vec<(String, BTreeSet<String>)> =
        crates().into_iter().map(|name| (name.clone(), imports(&name))).collect();
    let sorted = |mut rows: Vec<(String, BTreeSet<String>)>| {
        rows.sort();
        rows
    };
    assert_eq!(sorted(documented), sorted(found));
}

#[test]
fn internal_crates_are_marked_internal() {
    const PUBLIC: [&str; 3] = ["ingest", "report", "tally"];
    for name in crates() {
        let is_internal = read(&format!("crates/{name}/src/lib.rs")).contains("This crate is internal to Saylau");
        assert_eq!(is_internal, !PUBLIC.contains(&name.as_str()), "{name}");
    }
}

#[test]
fn dependencies_are_documented_and_used() {
    let workspace = settings("Cargo.toml");
    let used = workspace["workspace"]["dependencies"].as_table().unwrap().keys();
    let used: BTreeSet<&str> = used.map(String::as_str).filter(|name| !name.starts_with("saylau")).collect();
    let page = read("docs/development/dependencies.md");
    let cells = page.lines().filter_map(|line| line.strip_prefix("| `")?.split(" | ").next());
    let explained: BTreeSet<&str> =
        cells.flat_map(|cell| cell.split(", ")).map(|name| name.trim_matches('`')).collect();
    assert_eq!(used, explained);
}

/// `cargo install` ignores dev-dependencies, so a feature that names one breaks only that build.
#[test]
fn features_do_not_name_dev_dependencies() {
    let manifest = settings("Cargo.toml");
    let features = manifest["features"].as_table().expect("the features are a table");
    let enabled = features.values().filter_map(toml::Value::as_array).flatten().filter_map(toml::Value::as_str);
    for (dependency, _) in enabled.filter_map(|feature| feature.split_once('/')) {
        assert!(manifest["dependencies"].get(dependency).is_some(), "{dependency} is not among the dependencies");
    }
}

#[test]
fn crates_use_only_workspace_dependencies() {
    for member in crates().iter().map(|name| format!("crates/{name}")).chain([".".to_owned()]) {
        let manifest = settings(&format!("{member}/Cargo.toml"));
        let of_platforms = manifest.get("target").and_then(toml::Value::as_table);
        let of_platforms = of_platforms.into_iter().flatten().filter_map(|(_, platform)| platform.as_table());
        for table in [&manifest].into_iter().chain(of_platforms) {
            let kinds = ["dependencies", "dev-dependencies", "build-dependencies"];
            for (name, dependency) in kinds.iter().filter_map(|kind| table.get(*kind)?.as_table()).flatten() {
                let inherited = dependency.get("workspace").and_then(toml::Value::as_bool);
                assert_eq!(inherited, Some(true), "{member}: {name}");
            }
        }
    }
}

/// Returns whether `allowed` satisfies an SPDX expression. `AND` binds more tightly than `OR`, and `/` is a legacy
/// spelling of `OR`.
fn is_satisfied(expression: &str, allowed: &BTreeSet<String>) -> bool {
    let spaced = expression.replace('(', " ( ").replace(')', " ) ").replace('/', " OR ");
    let words: Vec<&str> = spaced.split_whitespace().collect();
    let (met, rest) = any(&words, allowed);
    assert!(rest.is_empty(), "`{expression}` is not an expression of licences");
    met
}

fn any<'a>(words: &'a [&'a str], allowed: &BTreeSet<String>) -> (bool, &'a [&'a str]) {
    let (mut met, mut rest) = all(words, allowed);
    while let Some(("OR", after)) = rest.split_first().map(|(word, after)| (*word, after)) {
        let (other, after) = all(after, allowed);
        (met, rest) = (met || other, after);
    }
    (met, rest)
}

fn all<'a>(words: &'a [&'a str], allowed: &BTreeSet<String>) -> (bool, &'a [&'a str]) {
    let (mut met, mut rest) = one(words, allowed);
    while let Some(("AND", after)) = rest.split_first().map(|(word, after)| (*word, after)) {
        let (other, after) = one(after, allowed);
        (met, rest) = (met && other, after);
    }
    (met, rest)
}

fn one<'a>(words: &'a [&'a str], allowed: &BTreeSet<String>) -> (bool, &'a [&'a str]) {
    match words {
        ["(", inner @ ..] => {
            let (met, rest) = any(inner, allowed);
            (met, rest.strip_prefix(&[")"]).unwrap_or(rest))
        }
        // An exception only relaxes its licence.
        [licence, "WITH", _, rest @ ..] | [licence, rest @ ..] => (allowed.contains(*licence), rest),
        [] => (false, words),
    }
}

#[test]
fn licence_expressions_are_evaluated() {
    let allowed: BTreeSet<String> = ["MIT", "Zlib"].map(str::to_owned).into();
    for met in ["MIT", "GPL-3.0 OR MIT", "MIT/GPL-3.0", "MIT AND Zlib", "(GPL-3.0 OR MIT) AND Zlib", "MIT WITH X OR Y"]
    {
        assert!(is_satisfied(met, &allowed), "{met}");
    }
    for unmet in ["GPL-3.0", "GPL-3.0 AND MIT", "MIT AND (GPL-3.0 OR Y)", ""] {
        assert!(!is_satisfied(unmet, &allowed), "{unmet}");
    }
}

#[test]
fn packages_have_allowed_licence_and_registry_source() {
    let allowed = settings("deny.toml")["licenses"]["allow"].as_array().unwrap().clone();
    let allowed: BTreeSet<String> = allowed.iter().map(|licence| licence.as_str().unwrap().to_owned()).collect();
    let cargo = env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
    let about = Command::new(&cargo).arg("-vV").output().unwrap();
    let about = String::from_utf8(about.stdout).unwrap();
    let platform = about.lines().find_map(|line| line.strip_prefix("host: ")).unwrap();
    // Packages for other platforms may not have been fetched, so query only this platform.
    let mut arguments = vec!["metadata", "--offline", "--locked", "--format-version=1", "--filter-platform", platform];
    // The same applies to packages of disabled features.
    if cfg!(feature = "pdf") {
        arguments.extend(["--features", "pdf"]);
    }
    let metadata = Command::new(&cargo).args(arguments).current_dir(root()).output().unwrap();
    assert!(metadata.status.success(), "{}", String::from_utf8_lossy(&metadata.stderr));
    let metadata: Value = serde_json::from_slice(&metadata.stdout).unwrap();
    let packages = metadata["packages"].as_array().unwrap();
    assert!(packages.len() > 100);
    for package in packages {
        let name = package["name"].as_str().unwrap();
        let licence = package["license"].as_str().unwrap_or_default();
        assert!(is_satisfied(licence, &allowed), "{name}: {licence}");
        let of_this_project = name.starts_with("saylau");
        let from = package["source"].as_str().unwrap_or_default();
        assert!(of_this_project || from.starts_with("registry+"), "{name} comes from `{from}`");
    }
}

/// The front page of a crate is what its `lib.rs` exports without `#[doc(hidden)]`.
#[test]
fn front_pages_list_the_public_names() {
    let mut pages = String::new();
    for path in ["src", "crates/ingest/src", "crates/report/src", "crates/tally/src"] {
        let source = read(&format!("{path}/lib.rs"));
        let code: String = source.lines().filter(|line| !line.starts_with("//")).collect();
        let exports = code.split(';').filter(|item| !item.contains("doc(hidden)"));
        let exports = exports.filter_map(|item| item.split_once("pub use ").or(item.split_once("pub mod ")));
        let names = exports.flat_map(|(_, names)| names.rsplit("::").next().unwrap().split([',', '{', '}']));
        let names: BTreeSet<&str> = names.map(str::trim).filter(|name| !name.is_empty()).collect();
        pages.extend([path, "\n"].into_iter().chain(names.into_iter().flat_map(|name| ["  ", name, "\n"])));
    }
    snapbox::assert_data_eq!(pages, snapbox::file!["snapshots/front_pages.txt"]);
}

#[test]
fn tally_has_few_dependencies() {
    let cargo = env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
    let arguments = ["tree", "--offline", "--locked", "--package=saylau-tally", "--edges=normal", "--prefix=none"];
    let tree = Command::new(cargo).args(arguments).current_dir(root()).output().unwrap();
    let tree = String::from_utf8(tree.stdout).unwrap();
    let packages: BTreeSet<&str> = tree.lines().filter_map(|line| line.split(' ').next()).collect();
    assert!((2..=25).contains(&packages.len()), "{packages:?}");
}
