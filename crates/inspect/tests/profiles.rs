//! The profiles that ship with the program, each on a sample in the layout of its publisher. Of each contest and constituency the sums stand beside it; they were
//! added up apart from the program.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use saylau_ingest::{Loaded, Options, load_files};
use saylau_inspect::{DraftChoices, Profile};
use saylau_tally::count::Account;

/// Contest, constituency, and the name of a choice or account.
type Sums = BTreeMap<[String; 3], u64>;

fn folder(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(name)
}

/// The sums of a count that are not 0.
fn sums(loaded: &Loaded) -> Sums {
    let mut all = Sums::new();
    for (contest, counted) in loaded.election.contests.iter().zip(&loaded.counts) {
        let sums = counted.sums().unwrap();
        for place in &contest.constituencies {
            let Some(count) = sums.constituencies.get(&place.id) else { continue };
            let votes = place.options.iter().map(|option| option.id.to_string()).zip(count.votes.iter().copied());
            let accounts =
                Account::ALL.into_iter().filter_map(|one| Some((one.name().to_owned(), count.account(one)?)));
            let key = |name| [contest.id.to_string(), place.id.to_string(), name];
            all.extend(votes.chain(accounts).map(|(name, sum)| (key(name), sum)));
        }
    }
    all.retain(|_, sum| *sum > 0);
    all
}

fn stated(file: &Path) -> Sums {
    let mut rows = csv::Reader::from_path(file).unwrap();
    let rows = rows.records().map(Result::unwrap);
    let sums = rows.map(|row| ([0, 1, 2].map(|at| row[at].to_owned()), row[3].parse().unwrap()));
    sums.filter(|(_, sum)| *sum > 0).collect()
}

fn sample(name: &str) -> PathBuf {
    let named = |ending| folder("tests/profiles").join(format!("{name}.{ending}"));
    ["csv", "xml", "xlsx"].map(named).into_iter().find(|file| file.is_file()).unwrap_or_else(|| named("csv"))
}

#[test]
fn each_is_known_by_its_columns_and_gives_the_sums_of_its_sample() {
    let options = Options::default();
    let mut names: Vec<String> = Profile::shipped().map(|profile| profile.name().to_owned()).collect();
    for name in &names {
        let several = fs::read_dir(folder("tests/profiles").join(name));
        let files = several.map_or_else(|_| vec![sample(name)], |all| all.map(|file| file.unwrap().path()).collect());
        let profile = Profile::shipped().find(|profile| profile.name() == name).unwrap();
        let loaded = profile.count(&files, &options).unwrap();
        let known = Profile::recognise(&files, &options).unwrap().map(|(profile, _)| profile);
        assert_eq!(known.as_ref(), (name != "openelections").then_some(&profile), "{:#?}", loaded.findings);
        assert_eq!(sums(&loaded), stated(&folder("tests/profiles").join(format!("{name}.sums.csv"))), "{name}");
        // An election that is begun with it has the same figures.
        let choices = DraftChoices { date: Some(jiff::civil::date(2024, 6, 9)), ..DraftChoices::default() };
        let draft = profile.draft(&files, &loaded, &choices).unwrap();
        let certified = load_files(&draft.toml, &draft.files, &options)
            .unwrap_or_else(|error| panic!("{name}: {error}\n{}", draft.toml));
        assert_eq!(sums(&certified), sums(&loaded), "{name}\n{}", draft.toml);
    }
    let written = fs::read_dir(folder("../draft/profiles")).unwrap().map(|entry| entry.unwrap().path());
    let mut written: Vec<String> = written.map(|path| path.file_stem().unwrap().to_str().unwrap().to_owned()).collect();
    written.sort();
    names.sort();
    assert_eq!(names, written, "a profile is in the folder `profiles` and in the list of `request/profiles.rs`");
}

#[test]
fn a_table_that_lacks_a_column_or_has_a_row_of_sums_is_none_of_the_publishers() {
    let scratch = tempfile::tempdir().unwrap();
    let known = |text: &str| {
        let file = scratch.path().join("table.csv");
        fs::write(&file, text).unwrap();
        Profile::recognise(&[file], &Options::default()).unwrap().map(|(profile, _)| profile.name().to_owned())
    };
    let table = "OBEC;OKRSEK;KSTRANA;POC_HLASU\n1;1;A;50\n1;1;B;40\n1;2;A;71\n1;2;B;13\n1;3;A;12\n1;3;B;29\n";
    assert_eq!(known(table).as_deref(), Some("czechia-deputies"));
    assert_eq!(known(&table.replace("KSTRANA", "STRANA")), None);
    assert_eq!(known(&format!("{table}1;all;A;133\n1;all;B;82\n")), None);
    // Where a column is missing, the range of those who stand begins behind the first of them.
    let georgia = fs::read_to_string(sample("georgia-president")).unwrap();
    assert_eq!(known(&georgia).as_deref(), Some("georgia-president"));
    let shifted = georgia.lines().map(|row| format!("{}\n", row.split_once(',').unwrap().1));
    assert_eq!(known(&shifted.collect::<String>()), None);
}

#[test]
fn a_profile_of_several_sources_without_a_contest_begins_an_election() {
    let scratch = tempfile::tempdir().unwrap();
    let files = ["north.csv", "south.csv"].map(|name| scratch.path().join(name));
    fs::write(&files[0], "Name,Votes\nAnn,5\nBen,11\n").unwrap();
    fs::write(&files[1], "Name,Votes\nAnn,7\nBen,2\n").unwrap();
    let source = |name| format!("[[source]]\nfiles = \"in/{name}.csv\"\ncolumns = {{ choice = 1, votes = 2 }}\n");
    let (profile, options) = (Profile::new("p.toml", ["north", "south"].map(source).concat()), Options::default());
    let choices = DraftChoices { date: Some(jiff::civil::date(2024, 6, 9)), ..DraftChoices::default() };
    let draft = profile.draft(&files, &profile.count(&files, &options).unwrap(), &choices).unwrap();
    let loaded = load_files(&draft.toml, &draft.files, &options).unwrap();
    assert_eq!(sums(&loaded).into_values().collect::<Vec<_>>(), [12, 13]);
}
