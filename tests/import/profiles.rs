//! Tests profiles and the example in `docs/guides/describing.md`.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use saylau_ingest::import::{ByProfile, DraftChoices, Profile, ReadOptions, Request, import};
use saylau_sources::input::InputPath;
use saylau_tally::Rule;
use saylau_tally::count::Account;
use saylau_testing::Like;

use super::election::{CLUB, Election};
use crate::program::saylau;

/// The non-zero figures by contest, constituency, and choice or account.
type Sums = BTreeMap<[String; 3], u64>;

fn sums(loaded: &saylau_ingest::Loaded) -> Sums {
    let mut all = Sums::new();
    for (contest, counted) in loaded.election.contests.iter().zip(&loaded.counts) {
        let sums = counted.sums().unwrap();
        for place in &contest.constituencies {
            let Some(count) = sums.constituencies.get(&place.id) else { continue };
            let votes = place.options.iter().map(|option| option.id.to_string()).zip(count.votes.iter().copied());
            let accounts =
                Account::ALL.into_iter().filter_map(|one| Some((one.name().to_owned(), count.account(one)?)));
            let key = |name| [contest.id.to_string(), place.id.to_string(), name];
            all.extend(votes.chain(accounts).filter(|(_, sum)| *sum > 0).map(|(name, sum)| (key(name), sum)));
        }
    }
    all
}

#[test]
fn profiles_match_sample_totals() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    assert_eq!(fs::read_dir(root.join("crates/ingest/profiles")).unwrap().count(), Profile::shipped().count());
    for profile in Profile::shipped() {
        let name = profile.name().to_owned();
        let path = |ending: &str| root.join(format!("tests/import/profiles/{name}{ending}"));
        let sample = [".csv", ".xml", ".xlsx", ""].map(path).into_iter().find(|path| path.exists()).unwrap();
        let rows = csv::Reader::from_path(path(".sums.csv")).unwrap().into_records().map(Result::unwrap);
        let stated = rows.map(|row| ([0, 1, 2].map(|column| row[column].to_owned()), row[3].parse().unwrap()));
        let stated: Sums = stated.filter(|(_, sum)| *sum > 0).collect();
        let is_by_name = ["kazakhstan-protocols", "openelections"].contains(&name.as_str());
        let profile = if is_by_name { ByProfile::Named(profile) } else { ByProfile::Recognised };
        let (files, reading) = ([InputPath::on_disk(&sample)], ReadOptions { profile, ..ReadOptions::default() });
        // With a rule, the files are counted by the drafted `election.toml`.
        for rule in [None, Some(Rule::Plurality)] {
            let choices = DraftChoices { rule, seats: rule.map(|_| 1), ..DraftChoices::default() };
            let imported = import(&Request::new(
                &files,
                choices,
                &reading,
                &saylau_ingest::Files::new(saylau_ingest::Digests::Compute),
            ))
            .unwrap_or_else(|error| panic!("{name}: {error}"));
            assert!(imported.reading.notes[0].to_string().contains(&name), "{name}");
            assert_eq!(sums(&imported.count.unwrap_or_else(|error| panic!("{name}: {error}"))), stated, "{name}");
        }
    }
}

#[test]
fn publisher_files_are_detected_in_folder() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/import/profiles/czechia-deputies-turnout");
    let counted = saylau([Path::new("tally"), &folder]);
    assert!(counted.stderr.contains_like("@profile-detected(name=czechia-deputies-turnout)"), "{}", counted.stderr);
    let named = saylau([Path::new("tally"), &folder.join("pst4.csv"), &folder.join("pst4p.csv")]);
    assert_eq!((counted.code, counted.stdout), (Some(0), named.stdout));
}

#[test]
fn publisher_file_is_detected_by_columns() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let page = fs::read_to_string(root.join("docs/guides/describing.md")).unwrap();
    for profile in fs::read_dir(root.join("crates/ingest/profiles")).unwrap() {
        let name = profile.unwrap().path().file_stem().unwrap().to_string_lossy().into_owned();
        assert!(page.contains(&format!("`{name}`")), "docs/guides/describing.md does not name {name}");
    }
    let scratch = tempfile::tempdir().unwrap();
    let file = root.join("tests/import/profiles/france-deputies.csv");
    let run = |arguments: &[&str]| saylau(arguments.iter().map(Path::new).chain([file.as_path()]));
    let counted = run(&["tally"]);
    assert!(counted.stderr.contains_like("@profile-detected(name=france-deputies)"));
    assert_eq!(run(&["tally", "--profile", "france-deputies"]).stdout, counted.stdout);
    assert_ne!(run(&["tally", "--profile", "none"]).stdout, counted.stdout);
    let folder = scratch.path().join("election");
    let out = folder.to_str().unwrap();
    let begun = run(&["init", "--out", out, "--date", "2024-06-30", "--rule", "plurality", "--seats", "1"]);
    assert!(begun.stdout.contains_like("@profile-detected(name=france-deputies)"), "{}", begun.stdout);
    let certified = saylau([Path::new("certify"), &folder, Path::new("--out"), &scratch.path().join("result")]);
    assert_eq!(certified.code, Some(0), "{}", certified.stderr);
}

#[test]
fn manual_example_is_counted_as_documented() {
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
    // The description alone is a profile for any file from the publisher.
    let toml = block("toml");
    let source = toml.split_once("[[source]]").unwrap().1;
    let profile = scratch.path().join("town.toml");
    fs::write(&profile, format!("[[source]]{}", source.replace("files = \"results.csv\"\n", ""))).unwrap();
    let counted = saylau([Path::new("tally"), &folder.join("results.csv"), Path::new("--profile"), &profile]);
    assert!(counted.stdout.contains("630    46.63%  Free voters"), "{}{}", counted.stdout, counted.stderr);
    // The total is checked.
    fs::write(folder.join("results.csv"), block("csv").replace(",630,", ",631,")).unwrap();
    let run = saylau([Path::new("certify"), &folder, Path::new("--out"), &scratch.path().join("other")]);
    assert!(run.code == Some(3) && run.stderr.contains("631") && run.stderr.contains("630"), "{}", run.stderr);
}

#[test]
fn profile_gets_the_questions_of_the_file_alone() {
    let wide = "[[source]]\ncolumns = { station = \"station\" }\n[source.figures]\nAsh = \"Ash\"\nElm = \"Elm\"\n";
    let long = "[[source]]\ncolumns = { station = \"station\", choice = \"name\", votes = \"votes\" }\n";
    for (profile, table, check) in [
        (wide, "station,Ash,Elm\n1,61,43\n2,57,49\nNorth,118,92\n3,11,49\n", "[station-is-total]"),
        (wide, "station,Ash,Elm\n1,61,43\n2,57,49\n2 (repeat),58,48\n", "[parts-overlap]"),
        (wide, "station,status,Ash,Elm\n1,final,61,43\n2,cancelled,57,49\n", "[row-status]"),
        (long, "station,name,votes\n1,Ash,61\n1,Elm,43\n1,Rejected papers,77\n", "[odd-name]"),
    ] {
        let election = Election::new(&CLUB, table).and("--profile=town.toml", profile);
        election.assert_asks(&[], check);
        assert_eq!(election.run("tally a.csv --profile town.toml").code, Some(2), "{table}");
    }

    // A confirmed doubt stays confirmed in the election folder.
    let election =
        Election::with_files(&[("a.csv", "station,Ash,Elm\n1,61,43\n2,57,49\nNorth,118,92\n"), ("p.toml", wide)]);
    election.expect_exit(0, &["a.csv --profile p.toml --confirm station-is-total=North", &CLUB.join(" ")], &[]);
    election.assert_prints("certify o-election --out again", "@headline-elected(option=Ash)");
}
