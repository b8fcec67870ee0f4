//! The example of `docs/guides/describing.md`, done as the page says.

use std::fs;
use std::path::Path;

use crate::program::saylau;

#[test]
fn a_publishers_files_are_known_in_their_folder() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("crates/inspect/tests/profiles/czechia-deputies-turnout");
    let counted = saylau([Path::new("tally"), &folder]);
    assert!(counted.stderr.contains("czechia-deputies-turnout, which has the same columns"), "{}", counted.stderr);
    let named = saylau([Path::new("tally"), &folder.join("pst4.csv"), &folder.join("pst4p.csv")]);
    assert_eq!((counted.code, counted.stdout), (Some(0), named.stdout));
}

#[test]
fn a_publishers_file_is_known_by_its_columns() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let page = fs::read_to_string(root.join("docs/guides/describing.md")).unwrap();
    for profile in fs::read_dir(root.join("crates/draft/profiles")).unwrap() {
        let name = profile.unwrap().path().file_stem().unwrap().to_string_lossy().into_owned();
        assert!(page.contains(&format!("`{name}`")), "docs/guides/describing.md does not name {name}");
    }
    let scratch = tempfile::tempdir().unwrap();
    let file = root.join("crates/inspect/tests/profiles/france-deputies.csv");
    let run = |arguments: &[&str]| saylau(arguments.iter().map(Path::new).chain([file.as_path()]));
    let counted = run(&["tally"]);
    assert!(
        counted.stderr.ends_with(
            "france-deputies, which has the same columns. To read the file without it, add --profile none.\n"
        )
    );
    assert_eq!(run(&["tally", "--profile", "france-deputies"]).stdout, counted.stdout);
    assert_ne!(run(&["tally", "--profile", "none"]).stdout, counted.stdout);
    let folder = scratch.path().join("election");
    let out = folder.to_str().unwrap();
    let begun = run(&["init", "--out", out, "--date", "2024-06-30", "--rule", "plurality", "--seats", "1"]);
    assert!(begun.stdout.contains("the profile france-deputies, which has the same columns"), "{}", begun.stdout);
    let certified = saylau([Path::new("certify"), &folder, Path::new("--out"), &scratch.path().join("result")]);
    assert_eq!(certified.code, Some(0), "{}", certified.stderr);
}

#[test]
fn the_file_that_the_manual_describes_is_counted_as_it_says() {
    let page = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/guides/describing.md")).unwrap();
    let block = |language: &str| {
        let (_, rest) = page.split_once(&format!("```{language}\n")).unwrap();
        rest.split_once("```").unwrap().0.to_owned()
    };
    let scratch = tempfile::tempdir().unwrap();
    let folder = scratch.path().join("council");
    fs::create_dir(&folder).unwrap();
    fs::write(folder.join("results.csv"), block("csv")).unwrap();
    fs::write(folder.join("election.toml"), block("toml")).unwrap();
    let run = saylau([Path::new("certify"), &folder, Path::new("--out"), &scratch.path().join("result")]);
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    for line in block("text").lines() {
        assert!(run.stdout.contains(line), "{line}: {}", run.stdout);
    }
    // The description alone is a profile, for any file of the publisher.
    let toml = block("toml");
    let source = toml.split_once("[[source]]").unwrap().1;
    let profile = scratch.path().join("town.toml");
    fs::write(&profile, format!("[[source]]{}", source.replace("files = \"results.csv\"\n", ""))).unwrap();
    let counted = saylau([Path::new("tally"), &folder.join("results.csv"), Path::new("--profile"), &profile]);
    assert!(counted.stdout.contains("630    46.63%  Free voters"), "{}{}", counted.stdout, counted.stderr);
    // The total is looked at.
    fs::write(folder.join("results.csv"), block("csv").replace(",630,", ",631,")).unwrap();
    let run = saylau([Path::new("certify"), &folder, Path::new("--out"), &scratch.path().join("other")]);
    assert!(run.code == Some(3) && run.stderr.contains("631") && run.stderr.contains("630"), "{}", run.stderr);
}
