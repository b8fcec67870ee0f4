//! By default, a result under a custom rule reveals nobody's vote.

use std::fs;

use saylau::{Election, Input, Kind};
use saylau_record::digest::sha256;
use saylau_testing::Like;

use super::Workdir;

const CLUB: &str = "--rule plurality --seats 1 --date 2024-06-09";
/// One member voted in the station `Legal`.
const STATIONS: &str = "station,Ash,Elm\nLegal,1,0\nSales,9,5\nStores,3,6\n";
const ANSWERS: &str = "email,choice\nann@club.example,Ash\nbob@club.example,Elm\ncid@club.example,Ash\n";
const CORRECTIONS: &str = "date,author,reason,station,figure,old,new\n";

impl Workdir {
    /// Returns the names of the station rows in a result.
    pub(super) fn station_rows(&self, result: &str) -> Vec<String> {
        let table = self.read(&format!("{result}/results.csv"));
        let rows = table.lines().map(|line| line.split(',').collect::<Vec<_>>());
        rows.filter(|cells| cells[1] == "station").map(|cells| cells[4].to_owned()).collect()
    }

    /// Returns `true` if any file of a result contains `text`.
    pub(super) fn publishes(&self, result: &str, text: &str) -> bool {
        let mut files = fs::read_dir(self.path().join(result)).unwrap().map(|entry| entry.unwrap().path());
        files.any(|file| fs::read_to_string(file).is_ok_and(|contents| contents.contains(text)))
    }
}

#[test]
fn small_station_is_merged_under_custom_rule() {
    let dir = Workdir::new();
    let printed = dir.save("t.csv", STATIONS).output(&format!("certify t.csv {CLUB} --out o"));
    assert!(printed.contains_like("@stations-share-rows(merged=2)"), "{printed}");
    assert_eq!(dir.station_rows("o"), ["Legal+Sales", "Stores"]);
    assert!(!dir.publishes("o", &sha256(STATIONS.as_bytes())));
    dir.stdout("verify o --inputs o-election");
}

#[test]
fn library_and_page_merge_small_station() {
    let election = Election::new(Kind::Custom, jiff::civil::date(2024, 6, 9)).ballots(Input::bytes("t.csv", STATIONS));
    let election = election.option("rule", "plurality").option("seats", 1);
    let is_merged = |election: &Election| {
        let files = election.certify().unwrap().files();
        String::from_utf8_lossy(files.get("results.csv").unwrap()).contains(",Legal+Sales,")
    };
    assert!(is_merged(&election));
    let unmerged = election.option("no-merge-small", true);
    assert!(!is_merged(&unmerged));
    assert!(
        unmerged.option("merge-small", true).certify().unwrap_err().to_string().contains_like("@options-contradict()")
    );

    let dir = Workdir::new();
    dir.save("t.csv", STATIONS).stdout(&format!("tally t.csv {CLUB} --page merged.html"));
    dir.stdout(&format!("tally t.csv {CLUB} --page open.html --no-merge-small"));
    assert!(dir.read("open.html").contains_like("@finding-few-ballots(ballots=1, ballots-plural=one)"));
    assert!(!dir.read("merged.html").contains_like("@finding-few-ballots(ballots=1)"));
    assert_ne!(dir.read("merged.html"), dir.read("open.html"));
}

#[test]
fn stations_stay_separate_on_request_under_law_or_in_part() {
    let president = "--kind president --date 2005-12-04".to_owned();
    for options in [format!("{CLUB} --no-merge-small"), president, format!("{CLUB} --part North")] {
        let dir = Workdir::new();
        let printed = dir.save("t.csv", STATIONS).output(&format!("certify t.csv {options} --out o"));
        assert!(printed.contains("few-ballots"), "{printed}");
        assert_eq!(dir.station_rows("o"), ["Legal", "Sales", "Stores"], "{options}");
        dir.stdout("verify o --inputs o-election");
    }
}

#[test]
fn single_row_is_not_checked() {
    let dir = Workdir::new();
    let printed = dir.save("t.csv", "candidate,votes\nAsh,2\nElm,0\n").output(&format!("certify t.csv {CLUB}"));
    assert!(!printed.contains("few-ballots") && !printed.contains("one-choice"), "{printed}");
}

#[test]
fn small_region_merges_with_next_smallest() {
    let dir = Workdir::new();
    let table = "region,station,Ash,Elm\nAbroad,1,0,1\nEast,2,9,5\nEast,3,4,6\nWest,4,30,20\nWest,5,25,21\n";
    dir.save("t.csv", table).save("recount.csv", format!("{CORRECTIONS}2024-06-11,Chair,Recount,3,Ash,4,5\n"));
    dir.stdout(&format!("certify t.csv {CLUB} --corrections recount.csv --out o"));
    assert_eq!(dir.station_rows("o"), ["1+2", "3", "4", "5"]);
    let sums = &dir.record("o").sums[0];
    let regions: Vec<_> = sums.regions.values().flatten().map(|(id, sum)| (id.as_str(), &sum.votes[..])).collect();
    assert_eq!(regions, [("West", &[55, 41][..])]);
    assert_eq!(sums.constituencies.values().next().unwrap().votes, [69, 53]);
    dir.stdout("verify o --inputs o-election");
    dir.stdout("export o --out export");
    for document in [dir.read("o/report.html"), dir.protocol_text("o")] {
        assert!(document.contains_like("@regions-pooled()"));
    }
}

#[test]
fn diff_compares_merged_stations_by_their_sum() {
    let dir = Workdir::new();
    dir.save("t.csv", STATIONS).stdout(&format!("certify t.csv {CLUB} --out o"));
    assert!(dir.stdout("diff o t.csv").contains_like("@observed-agree(agreeing=3, stations=3)"));
    for (table, expected) in [
        (STATIONS.replace("9,5", "9,2"), "Elm: 5 → 2"),
        (STATIONS.replace("Legal,1,0\n", ""), "@observed-merged-stations(all=1, list=Sales)"),
    ] {
        let run = dir.save("observed.csv", table).run("diff o observed.csv", &[]);
        assert!(run.code == Some(1) && run.stdout.contains_like(expected), "{}{}", run.stdout, run.stderr);
    }
}

#[test]
fn correction_of_merged_station_is_named_without_figures() {
    let dir = Workdir::new();
    dir.save("t.csv", STATIONS).stdout(&format!("certify t.csv {CLUB} --out o"));
    let rows = "2024-06-11,Chair,Misread,Legal,Ash,1,0\n2024-06-11,Chair,Misread,Legal,Elm,0,1\n\
                2024-06-12,Chair,Recount,Stores,Ash,3,5\n";
    dir.save("recount.csv", format!("{CORRECTIONS}{rows}"));
    dir.stdout("certify o-election --corrections recount.csv --out p");

    let record = dir.record("p");
    assert_eq!(record.replaces, dir.record("o").sha256().ok());
    let corrections = record.corrections.unwrap();
    let withheld: Vec<_> = corrections.withheld.iter().map(|entry| (entry.row.as_str(), &*entry.reason)).collect();
    assert_eq!(withheld, [("Legal+Sales", "Misread"); 2]);
    assert_eq!(corrections.made.len(), 1);
    // The earlier sums differ from the final 14 and 12 only by the published correction.
    assert_eq!(corrections.before.sums[0].constituencies.values().next().unwrap().votes, [12, 12]);
    let protocol = dir.protocol_text("p");
    assert!(protocol.contains("Misread") && protocol.contains_like("@corrections-withheld()"), "{protocol}");
    dir.stdout("verify p --inputs o-election --former o");
    dir.stdout("verify o --inputs o-election");

    // The same corrections are not new, so they replace nothing further.
    dir.stdout("certify o-election --out q");
    assert_eq!(dir.read("q/record.json"), dir.read("p/record.json"));
}

#[test]
fn acts_of_lower_commissions_survive_merging() {
    let dir = Workdir::new();
    let rows = "2024-06-11,Chair,Misread,1,Ash,2,1\n2024-06-11,Chair,Recount,3,Elm,77,78\n";
    dir.save("recount.csv", format!("{CORRECTIONS}{rows}"));
    let table = "station,Ash,Elm\n1,2,0\n2,90,50\n3,30,77\n";
    dir.sign_part("A", table, &format!("{CLUB} --corrections recount.csv"));
    let table = "station,in_boxes,invalid,Ash,Elm\n4,60,0,40,20\n5,4321,0,0,2\n";
    dir.sign_part("B", table, &format!("{CLUB} --accept boxes-not-accounted --reason Checked"));
    dir.stdout("certify A B --lower-commissions lower --accept boxes-not-accounted --reason Confirmed --out o");
    assert_eq!(dir.station_rows("o"), ["1+2", "3", "4+5"]);

    let parts = dir.record("o").parts;
    let withheld: Vec<_> = parts.withheld.iter().map(|entry| entry.correction.row.as_str()).collect();
    let corrected: Vec<_> =
        parts.corrections.iter().map(|entry| (entry.correction.old, entry.correction.new)).collect();
    assert_eq!((withheld, corrected), (vec!["1+2"], vec![(Some(77), Some(78))]));
    assert_eq!(parts.acceptances[0].finding.values.keys().collect::<Vec<_>>(), ["merged_row"]);
    assert_eq!(parts.figures, []);
    let protocol = dir.protocol_text("o");
    for text in ["Misread", "Recount", "@section-accepted-below()", "Checked", "@figures-withheld()"] {
        assert!(protocol.contains_like(text), "{text}: {protocol}");
    }
    dir.stdout("verify o --inputs o-election");
}

#[test]
fn digest_of_file_that_names_voters_is_withheld() {
    let dir = Workdir::new();
    dir.save("v.csv", ANSWERS).stdout(&format!("certify v.csv {CLUB} --out o"));
    dir.stdout("certify o-election --out again");
    for result in ["o", "again"] {
        assert!(!dir.publishes(result, &sha256(ANSWERS.as_bytes())));
        dir.stdout(&format!("verify {result} --inputs o-election"));
    }
    dir.save("o-election/v.csv", ANSWERS.replace("Elm", "Ash") + "dan@club.example,Elm\n");
    assert_eq!(dir.run("verify o --inputs o-election", &[]).code, Some(1));
}

#[test]
fn definition_containing_digest_is_withheld() {
    let dir = Workdir::new();
    dir.save("v.csv", ANSWERS).stdout(&format!("init v.csv {CLUB} --out e"));
    let original = format!("\n[[original]]\nfile = \"v.csv\"\nsha256 = \"{}\"\n", sha256(ANSWERS.as_bytes()));
    dir.save("e/election.toml", dir.read("e/election.toml") + &original).stdout("certify e --out o");
    assert_eq!(dir.read("o/inputs.sha256"), "");
    dir.stdout("verify o --inputs e");
}

#[test]
fn new_result_from_earlier_folder_is_protected() {
    let released = crate::program::fixtures().join("released/32fabe17");
    let dir = Workdir::new();
    for (folder, file) in [("named-voters", "v.csv"), ("small-station", "t.csv")] {
        let read = |name| fs::read(released.join(folder).join("election").join(name)).unwrap();
        dir.save(&format!("{folder}/{file}"), read(file))
            .save(&format!("{folder}/election.toml"), read("election.toml"));
        dir.stdout(&format!("certify {folder}"));
        assert!(!dir.publishes(&format!("{folder}-result"), &sha256(&read(file))), "{folder}");
    }
}

#[cfg(unix)]
#[test]
fn election_folder_that_names_voters_is_private() {
    use std::os::unix::fs::PermissionsExt;

    let dir = Workdir::new();
    let is_private = |name: &str| dir.path().join(name).metadata().unwrap().permissions().mode().trailing_zeros() >= 6;
    dir.save("v.csv", ANSWERS).save("t.csv", super::numbered("ballot,choice", &[("Ash", 4), ("Elm", 3), ("Fir", 2)]));
    fs::set_permissions(dir.path().join("v.csv"), fs::Permissions::from_mode(0o644)).unwrap();
    dir.stdout(&format!("certify v.csv {CLUB} --out o"));
    dir.stdout(&format!("init v.csv {CLUB} --out drafted"));
    dir.save("existing/notes.md", "").stdout(&format!("init v.csv {CLUB} --out existing"));
    for name in ["o-election", "o-election/v.csv", "drafted", "existing/v.csv"] {
        assert!(is_private(name), "{name}");
    }

    // Only the runoff names voters.
    dir.stdout("certify t.csv --rule majority --date 2024-06-09 --out r");
    dir.stdout("certify r-election --second-round v.csv --second-date 2024-06-23 --out r");
    assert!(is_private("r-election") && !dir.publishes("r", &sha256(ANSWERS.as_bytes())));
}

#[test]
fn limit_counts_ballots_and_not_their_weights() {
    let large = "Hall,Ann,yes,10\nHall,Bo,no,12\nHall,Cy,yes,9\nYard,Di,yes,7\nYard,Ed,no,8\nYard,Fay,no,4\n";
    for (annex, options, rows) in [
        ("Annex,Gus,yes,31\nAnnex,Hal,no,50\n", "", &["Annex+Hall", "Yard"][..]),
        ("Annex,Gus,yes,31\nAnnex,Hal,no,50\nAnnex,Ida,no,3\n", "", &["Annex", "Hall", "Yard"]),
        ("Annex,Gus,no,31\nAnnex,Hal,no,50\nAnnex,Gus,yes,31\n", "--keep last", &["Annex+Hall", "Yard"]),
        ("Annex,Gus,yes,31\nAnnex,Hal,no,50\nAnnex,Ida,no,3\n", "--skip voter=Ida", &["Annex+Hall", "Yard"]),
    ] {
        let here = Workdir::new();
        here.save("votes.csv", format!("station,voter,choice,weight\n{large}{annex}"));
        here.certify(&format!("votes.csv --rule question --date 2024-06-09 --confirm weights-reveal {options}"), &[]);
        assert_eq!(here.station_rows("out"), rows, "{annex} {options}");
        here.stdout("verify out --inputs out-election");
    }
}

#[test]
fn filter_does_not_name_a_voter() {
    let here = Workdir::new();
    let rows = "a@club.example,Ann Ash,cast,Ash\nb@club.example,Bo Birch,cast,Elm\nc@club.example,Cy Oak,cast,Ash\n";
    here.save("votes.csv", format!("email,Sender,status,choice\n{rows}d@club.example,Di Fir,void,Ash\n"));
    for filter in
        ["--skip=email=b@club.example", "--only=email=a@club.example,c@club.example", "--skip=Sender=Bo Birch"]
    {
        here.certify(&format!("votes.csv {CLUB} --column none=2 --skip status=void"), &[filter]);
        assert!(!here.publishes("out", "club.example") && !here.publishes("out", "Birch"), "{filter}");
        assert!(here.publishes("out", "status=void"));
        here.remove_result();
    }
}

#[test]
fn unused_column_that_identifies_people_withholds_the_digest() {
    for (header, cells, is_private) in [
        ("Submitted by", ["ann", "bo", "cy"], true),
        ("Phone", ["+7 701 111 2233", "+7 701 111 2234", "+7 702 111 2299"], true),
        ("Kontakt", ["a@club.example", "b@club.example", "c@club.example"], true),
        ("Wer", ["Ann Ash", "Bo Birch", "Cy Oak"], true),
        ("Scanner", ["left", "left", "right"], false),
    ] {
        let here = Workdir::new();
        let [first, second, third] = cells;
        let text = format!("{header},choice\n{first},Ash\n{second},Elm\n{third},Ash\n");
        here.save("votes.csv", &text).certify(&format!("votes.csv {CLUB} --column none=1"), &[]);
        assert_eq!(here.publishes("out", &sha256(text.as_bytes())), !is_private, "{header}");
        assert_eq!(here.read("out-election/election.toml").contains("names_voters = true"), is_private, "{header}");
    }
}
