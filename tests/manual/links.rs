//! Checks the manual's links, and the documents that messages, help texts and stored results refer to.

use std::fs;
use std::path::{Path, PathBuf};

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

/// Returns all files under a folder with one of these suffixes, excluding build output.
fn files(folder: &Path, endings: &[&str]) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        let name = path.file_name().unwrap().to_string_lossy();
        if path.is_dir() && !name.starts_with('.') && !["target", "node_modules"].contains(&&*name) {
            found.extend(files(&path, endings));
        } else if path.extension().is_some_and(|ending| endings.iter().any(|one| ending == *one)) {
            found.push(path);
        }
    }
    found
}

/// Returns the lines of a page outside code blocks.
fn prose(page: &str) -> impl Iterator<Item = &str> {
    page.split("\n```").step_by(2).flat_map(str::lines)
}

/// Returns the targets of a page's links and images, excluding external ones.
fn links(page: &str) -> Vec<&str> {
    let targets = prose(page).flat_map(|line| line.split("](").skip(1));
    targets.filter_map(|rest| Some(rest.split_once(')')?.0)).filter(|target| !target.contains("://")).collect()
}

/// Returns a heading's anchor, as GitHub and GitLab generate it.
fn anchor(heading: &str) -> String {
    let words = heading.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
    words.chars().filter(|letter| letter.is_alphanumeric() || ['-', '_'].contains(letter)).collect()
}

fn resolves(page: &Path, link: &str) -> bool {
    let (file, part) = link.split_once('#').unwrap_or((link, ""));
    let target = if file.is_empty() { page.to_owned() } else { page.with_file_name(file) };
    let has_part = |text: String| prose(&text).any(|line| line.starts_with('#') && anchor(line) == part);
    target.exists() && (part.is_empty() || fs::read_to_string(target).is_ok_and(has_part))
}

/// Returns the files in `docs/` that a text mentions.
fn documents(text: &str) -> Vec<&str> {
    let lines = text.split('\n').filter(|line| line.contains("docs/"));
    let words =
        lines.flat_map(|line| line.split(|letter: char| !letter.is_ascii_alphanumeric() && !"/.-_".contains(letter)));
    let paths = words.map(|word| word.trim_matches(['.', '/']));
    paths.filter(|path| path.starts_with("docs/") && Path::new(path).extension().is_some()).collect()
}

/// Returns whether the index's table of moved pages has a row for `document`.
fn is_moved(index: &str, document: &str) -> bool {
    index.contains(&format!("\n| `{document}` | ["))
}

#[test]
fn links_resolve() {
    let mut dead = Vec::new();
    let mut all = 0;
    for page in files(root(), &["md"]) {
        for link in links(&fs::read_to_string(&page).unwrap()) {
            all += 1;
            if !resolves(&page, link) {
                dead.push(format!("{}: {link}", page.display()));
            }
        }
    }
    assert_eq!(dead, [""; 0]);
    assert!(all > 200, "{all}");
    let readme = root().join("README.md");
    assert!(!resolves(&readme, "docs/nothing.md") && !resolves(&readme, "docs/README.md#nothing"));
}

#[test]
fn index_links_to_every_page() {
    let index = root().join("docs/README.md");
    let text = fs::read_to_string(&index).unwrap();
    let listed: Vec<_> = links(&text).into_iter().map(|link| index.with_file_name(link)).collect();
    let pages =
        ["guides", "concepts", "reference", "development"].map(|part| files(&index.with_file_name(part), &["md"]));
    let left_out: Vec<_> = pages.iter().flatten().filter(|page| !listed.contains(page)).collect();
    assert!(left_out.is_empty(), "add to docs/README.md: {left_out:#?}");
}

#[test]
fn named_documents_exist_or_are_listed_as_moved() {
    let index = fs::read_to_string(root().join("docs/README.md")).unwrap();
    let endings = ["rs", "ftl", "html", "js", "typ", "toml", "json", "txt"];
    let mut missing = Vec::new();
    let mut all = 0;
    for file in ["crates", "fixtures/released"].iter().flat_map(|folder| files(&root().join(folder), &endings)) {
        for document in documents(&String::from_utf8_lossy(&fs::read(&file).unwrap())) {
            all += 1;
            if !root().join(document).is_file() && !is_moved(&index, document) {
                missing.push(format!("{}: {document}", file.display()));
            }
        }
    }
    assert_eq!(missing, [""; 0]);
    assert!(all > 100, "{all}");
    // Documents mentioned in the messages and help of releases up to 0.2.0.
    for name in ["audit", "describing", "export", "protocol", "record", "vote-toml"] {
        assert!(is_moved(&index, &format!("docs/{name}.md")), "{name}");
    }
}
