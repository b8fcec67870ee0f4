//! Tests aggregating district results into a national result without a handwritten `election.toml`.

use std::fs;

use saylau::{Election, Files, Input, Language};
use saylau_record::private_key::PrivateKey;
use saylau_record::record::{Record, record_at};
use serde_json::Value;

use super::{Desk, numbered, outcome};
use crate::program::fixtures;

const PRESIDENT: &str = "--kind president --date 2005-12-04";
const HEADER: &str = "station,on_list,invalid,Ash,Elm,Fir\n";
const BOTH: &str = "A B --lower-commissions lower";
const KEYS: [&str; 4] = ["aigul", "bolat", "daniyar", "zhanar"];

impl Desk {
    /// Publishes the commission of a part in `folder`, and returns its signing options.
    pub(super) fn commission(&self, folder: &str, part: &str) -> String {
        let [chair, secretary] = [0, 1].map(|next| KEYS[(usize::from(part.as_bytes()[0]) + next) % KEYS.len()]);
        let public = |name: &str| {
            let key = fs::read(fixtures().join("oddities/a-commission-of-seven/keys").join(name)).unwrap();
            self.save(name, &key);
            PrivateKey::read(&key).ok().unwrap().public().line()
        };
        let table = format!("name,role,key\nOne,chair,{}\nTwo,secretary,{}\n", public(chair), public(secretary));
        self.save(&format!("{folder}/{part}.csv"), table);
        format!("--commission {folder}/{part}.csv --key {chair} --key {secretary}")
    }

    /// Certifies and signs a table for a part. `out` is the part's name, optionally followed by a number.
    pub(super) fn sign_part(&self, out: &str, table: &str, options: &str) -> &Self {
        let part = out.trim_end_matches(char::is_numeric);
        let signing = self.save(&format!("{out}.csv"), table).commission("lower", part);
        let said = self.said(&format!("certify {out}.csv {options} --part {part} {signing} --out {out}"));
        assert!(said.starts_with("These figures cover only a part") && !said.contains("elected"), "{said}");
        self
    }

    pub(super) fn record(&self, result: &str) -> Record {
        record_at(&self.path().join(result)).unwrap()
    }

    #[track_caller]
    pub(super) fn stops(&self, line: &str, code: i32, words: &str) {
        let said = self.refused(line, code);
        assert!(said.contains(words), "{said}");
    }

    /// Returns the text of a result's English protocol.
    pub(super) fn protocol_text(&self, result: &str) -> String {
        self.said(&format!("protocol {result} --lang en --out {result}.html"));
        let page = self.read(&format!("{result}.html"));
        let texts = page.split('<').filter_map(|piece| Some(piece.split_once('>')?.1));
        texts.flat_map(str::split_whitespace).collect::<Vec<_>>().join(" ")
    }

    fn recount(&self, station: u64, figure: &str, old: u64, new: u64) {
        self.save(
            "recount.csv",
            format!(
                "date,author,reason,station,figure,old,new\n2005-12-06,Chair,Recount,{station},{figure},{old},{new}\n"
            ),
        );
    }
}

fn two_districts() -> Desk {
    let desk = Desk::new();
    desk.sign_part("A", &format!("{HEADER}1,900,5,400,200,50\n2,800,3,300,250,20\n"), PRESIDENT);
    desk.sign_part("B", "station,on_list,invalid,Fir,ELM,Ash\n3,900,4,40,600,50\n4,700,6,30,250,20\n", PRESIDENT);
    desk
}

#[test]
fn district_recount_reaches_national_result() {
    let desk = Desk::new();
    // Ash has exactly half of all votes, so one more vote decides.
    let row = |n: u64| format!("{n},{},{},{},{},{}\n", 900 + n, n % 7, 300 + 3 * n, 237 - n, 100 + 2 * n);
    let mut stations = 1..=36;
    for (region, districts) in [("North", ["A", "B", "C"]), ("South", ["D", "E", "F"])] {
        for part in districts {
            for n in stations.by_ref().take(6) {
                desk.save(&format!("stations/{part}/{n}.csv"), HEADER.to_owned() + &row(n));
            }
            let signing = desk.commission(&format!("of-{region}"), part);
            desk.said(&format!("certify stations/{part} {PRESIDENT} --part {part} {signing} --out {part}"));
        }
        let (results, signing) = (districts.join(" "), desk.commission("regions", region));
        desk.said(&format!(
            "certify {results} --lower-commissions of-{region} --part {region} {signing} --out {region}"
        ));
    }
    let central = desk.commission(".", "Central");
    desk.said(&format!("certify South North --lower-commissions regions {central} --out nation"));
    let all = HEADER.to_owned() + &(1..=36).map(row).collect::<String>();
    let is_as_all_at_once = |result: &str, table: &str, ash, kind, named| {
        let expected = outcome(&[("Ash", ash), ("Elm", 7866), ("Fir", 4932)], kind, named);
        assert_eq!(desk.save("all.csv", table).certify(&format!("all.csv {PRESIDENT}"), &[]), [expected].into());
        let (chain, once) = (desk.record(result), desk.record("out"));
        assert_eq!((chain.sums, chain.results), (once.sums, once.results));
    };
    is_as_all_at_once("nation", &all, 12_798, "runoff", &["Ash", "Elm"][..]);

    desk.recount(8, "Ash", 324, 325);
    desk.said(&format!("certify B-election --corrections recount.csv {} --out B2", desk.commission("of-North", "B")));
    desk.said(&format!("certify North-election B2 {} --out North2", desk.commission("regions", "North")));
    desk.said(&format!("certify nation-election North2 {central} --out nation2"));
    is_as_all_at_once("nation2", &all.replace(",324,", ",325,"), 12_799, "elected", &["Ash"]);
    for level in ["B", "North", "nation"] {
        assert_eq!(desk.record(&format!("{level}2")).replaces, desk.record(level).sha256().ok(), "{level}");
    }
    for result in "A B B2 C D E F North North2 South nation nation2".split(' ') {
        desk.said(&format!("verify {result} --inputs {}-election", result.trim_end_matches('2')));
    }
    desk.said("verify nation2 --require-signatures --commission Central.csv");

    // An observer's copies of 30 protocols predate the recount.
    desk.save("seen.csv", HEADER.to_owned() + &(1..=30).map(row).collect::<String>());
    let found: Value =
        serde_json::from_str(&desk.run("diff nation2 seen.csv --column option=4-6 --json", &[]).stdout).unwrap();
    assert_eq!([&found["stations_compared"], &found["stations_agreeing"]], [30, 29]);
    assert_eq!(found["differences"].as_array().unwrap().len(), 1);
    assert!(found["differences"][0]["station"] == "8" && found["changes_outcome"] == true, "{found}");
}

#[test]
fn summary_table_is_published_and_checked() {
    let desk = two_districts();
    let rows = "A 2 1,700 8 700 450 70\nB 2 1,600 10 70 850 70\nTotal 4 3,300 18 770 1,300 140";
    assert!(desk.run(&format!("certify {BOTH} --steps"), &[]).said().contains(rows));
    desk.said("certify B A --lower-commissions lower --out turned");
    assert_eq!(desk.record("turned"), desk.record("total-result"));
    desk.said("protocol total-result --lang en --out protocol.html");
    for page in ["protocol.html", "total-result/report.html"].map(|name| desk.read(name)) {
        assert!(page.contains("Summary table") && page.contains(">850<") && page.contains(">Total<"));
    }
    desk.said("export total-result --out tables");
    assert!(desk.read("tables/parts.csv").contains(",nation,B,Elm,850\n"));
    desk.save("turned/record.json", desk.read("turned/record.json").replace("[70,850,70]", "[71,850,70]"));
    assert!(record_at(&desk.path().join("turned")).unwrap_err().to_string().contains("add up to the totals"));
}

#[test]
fn missing_part_blocks_until_added_or_waived() {
    let desk = two_districts();
    desk.stops("A --lower-commissions lower", 3, "No result of B is counted");
    assert!(
        desk.said("certify A --lower-commissions lower --provisional -q --out early").contains("Nobody is elected yet")
    );
    let said = desk.said("certify A --lower-commissions lower --accept part-missing --reason Flood -q --out without");
    assert!(said.starts_with("Ash is elected President.\nNo result of B is counted."), "{said}");
    assert!(desk.said("certify without-election A B --out all").contains("Elm is elected President."));
    assert_eq!(desk.record("all").replaces, desk.record("without").sha256().ok());
}

#[test]
fn result_not_signed_by_published_commission_is_rejected() {
    let desk = two_districts();
    desk.stops("A B", 2, "--lower-commissions FILE");
    desk.stops(&format!("B {BOTH}"), 3, "below/B/2-B is the same as below/B/B");
    desk.stops(&format!("{BOTH} --kind senate"), 2, "no result is of this election");
    desk.stops(&format!("{BOTH} --skip station=1"), 2, "remove this setting");
    desk.stops(&format!("B.csv {BOTH}"), 2, "B.csv: this is no result");
    let signed_by_a = format!("--part B {}", desk.commission("lower", "A"));
    for (out, options, code, words) in [
        ("whole", "", 2, "--part NAME"),
        ("third", "--part C", 2, "Which lower commission is “C”?"),
        (
            "unsigned",
            "--part B --commission lower/B.csv",
            3,
            "Nobody of the commission signed the result below/B/unsigned",
        ),
        ("others", &signed_by_a, 3, "below/B/others names another commission"),
    ] {
        desk.said(&format!("certify B.csv {PRESIDENT} {options} --out {out}"));
        desk.stops(&format!("A {out} --lower-commissions lower"), code, words);
    }
    for (file, from, to) in [
        ("B/results.csv", "600,50", "50,600"),
        ("B/record.json", "[70,850,70]", "[70,70,850]"),
        ("B/record.json", "{", ""),
    ] {
        let signed = desk.read(file);
        desk.save(file, signed.replace(from, to)).stops(BOTH, 3, "/B is not what its commission signed");
        desk.save(file, signed);
    }
    desk.sign_part("B1", &desk.read("B.csv"), "--kind president --date 2011-04-03");
    desk.stops("A B1 --lower-commissions lower", 3, "below/B/B1 was made by another definition");
}

#[test]
fn replaced_or_conflicting_results_are_rejected() {
    let desk = two_districts();
    desk.sign_part("B1", &desk.read("B.csv").replace("600", "601"), PRESIDENT);
    desk.stops(&format!("B1 {BOTH}"), 3, "B has two results, below/B/B and below/B/B1");
    desk.recount(1, "Ash", 400, 401);
    desk.said(&format!("certify A-election --corrections recount.csv {} --out A2", desk.commission("lower", "A")));
    desk.stops(BOTH, 2, "the commission of A has replaced this result; name A2 instead");
    desk.recount(1, "Ash", 401, 403);
    desk.said(&format!("certify A-election --corrections recount.csv {} --out A3", desk.commission("lower", "A")));
    let last = outcome(&[("Ash", 773), ("Elm", 1300), ("Fir", 140)], "elected", &["Elm"]);
    assert_eq!(desk.certify(&format!("A3 A2 {BOTH}"), &[]), [last].into());
}

#[test]
fn station_in_two_parts_needs_separate_numbering() {
    let desk = two_districts();
    desk.sign_part("C", &format!("{HEADER}002,900,5,100,200,50\n5,800,3,130,250,20\n"), PRESIDENT);
    desk.stops(&format!("C {BOTH}"), 3, "Station 002 is in the results of both A and C");
    let found = desk.certify(&format!("C {BOTH} --column station=part,station"), &[]);
    assert_eq!(found, [outcome(&[("Ash", 1000), ("Elm", 1750), ("Fir", 210)], "elected", &["Elm"])].into());
}

#[test]
fn spelling_variants_do_not_split_votes() {
    let desk = two_districts();
    desk.sign_part("C", &numbered("ballot,choice", &[("Ash", 30), ("Elmova", 50)]), PRESIDENT);
    desk.stops(&format!("C {BOTH}"), 3, "The result of A has no line for Elmova");
    desk.stops(&format!("C {BOTH} --candidates Ash,Elm,Fir"), 2, "Who is “Elmova”?");
    desk.stops(&format!("C {BOTH} --same Elmova=Elm"), 3, "The result of C has no line for Fir");
    let found = desk.certify(&format!("C {BOTH} --same Elmova=Elm --accept part-lacks-option --reason None"), &[]);
    assert_eq!(found, [outcome(&[("Ash", 800), ("Elm", 1350), ("Fir", 140)], "elected", &["Elm"])].into());
}

#[test]
fn runoff_aggregates_with_or_without_first_round() {
    let desk = Desk::new();
    // By itself, A would elect Fir.
    desk.sign_part("A", &format!("{HEADER}1,900,5,50,40,110\n2,800,3,30,20,90\n"), PRESIDENT);
    desk.sign_part("B", &format!("{HEADER}3,900,5,300,280,10\n4,800,3,200,190,20\n"), PRESIDENT);
    desk.said(&format!("certify {BOTH} --out first"));
    desk.save("second.csv", "station,on_list,invalid,Ash,Elm\n1,900,2,60,140\n2,800,1,40,100\n");
    desk.said(&format!(
        "certify A-election --second-round second.csv --second-date 2005-12-18 {} --out A2",
        desk.commission("lower", "A")
    ));
    let second = "station,on_list,invalid,Elm,Ash\n3,900,2,290,310\n4,800,1,200,210\n";
    desk.sign_part("B2", second, "--kind president --date 2005-12-18 --round 2");
    desk.sign_part("B3", second, "--kind president --date 2005-12-18");
    desk.stops("first-election A2", 3, "No result of B is counted for");
    for line in [
        "A2 B B2 --lower-commissions lower",
        "A2 B --second-round B3 --lower-commissions lower",
        "first-election --second-round A2 --second-round B2",
    ] {
        assert!(
            desk.certify(line, &[]).contains(&outcome(&[("Ash", 620), ("Elm", 730)], "elected", &["Elm"])),
            "{line}"
        );
    }
    desk.said("verify out --inputs first-election");
}

#[test]
fn constituency_can_span_two_parts() {
    let (desk, options) = (Desk::new(), "--kind majilis --date 2023-03-19");
    let a = [
        ("1,1,Ash,Unity", 30),
        ("1,1,Elm,Labour", 20),
        ("1,1,Elm,Unity", 6),
        ("1,1,Ash,Labour", 9),
        ("2,2,Oak,Labour", 25),
        ("2,2,Yew,Unity", 15),
    ];
    let b = [
        ("2,3,Oak,Unity", 10),
        ("2,3,Yew,Labour", 41),
        ("3,4,Fir,Unity", 35),
        ("3,4,Ash,Labour", 5),
        ("3,4,Fir,Labour", 12),
        ("3,4,Ash,Unity", 7),
    ];
    let table = |rows| numbered("ballot,constituency,station,candidate,party list", rows);
    desk.sign_part("A", &table(&a), options).sign_part("B", &table(&b), options);
    assert!(desk.run("certify A-election --out again", &[]).said().contains("Constituency 2 40 0 Oak 25, Yew 15"));
    let found = desk.certify(BOTH, &[]);
    assert_eq!(found.len(), 4);
    assert!(found.contains(&outcome(&[("Oak", 35), ("Yew", 56)], "elected", &["Yew"])));
    desk.said("verify out --inputs out-election");
    assert_eq!(found, desk.certify(&format!("A.csv B.csv {options} --column none=ballot"), &[]));
}

#[test]
fn quorum_covers_all_parts() {
    for (options, voters, kind) in [
        ("--kind referendum --date 2024-10-06", 99, "adopted"),
        ("--kind referendum --date 2024-10-06", 100, "not-valid"),
        ("--rule question --quorum >50 --date 2024-10-06", 100, "not-valid"),
    ] {
        let desk = Desk::new();
        desk.sign_part(
            "A",
            &numbered("ballot,region,answer", &[("Abai,yes", 50), ("Abai,no", 20)]),
            &format!("{options} --voters 100"),
        );
        desk.sign_part(
            "B",
            &numbered("ballot,region,answer", &[("Ulytau,да", 10), ("Ulytau,нет", 20)]),
            &format!("{options} --voters {voters}"),
        );
        let more = if options.contains("--kind") { "--amends-constitution no" } else { "" };
        let (votes, found, _) = desk.certify(&format!("{BOTH} {more}"), &[]).pop_first().unwrap();
        assert_eq!((votes.into_values().collect::<Vec<_>>(), found.as_str()), (vec![40, 60], kind));
    }
}

#[test]
fn assumption_of_part_warns_if_decisive() {
    let (desk, options) = (Desk::new(), "--kind president --date 1999-01-10");
    desk.sign_part("A", "station,on_list,Ash,Elm,Fir\n1,900,302,190,110\n2,800,200,120,80\n", options);
    desk.sign_part("B", &format!("{HEADER}3,900,5,306,280,20\n4,800,3,212,190,20\n"), options);
    let said = desk.said(&format!("certify {BOTH}"));
    assert!(said.contains("This outcome holds if no invalid ballots were left out; 2 would change it."), "{said}");
}

#[test]
fn library_aggregates_results_in_memory() {
    let desk = two_districts();
    let (mut election, mut table) = (Election::default().part("North"), "part,name,role,key".to_owned());
    for part in ["A", "B"] {
        let names = ["record.json", "results.csv", "signatures/member-1.sig", "signatures/member-2.sig"];
        let files: Files = names.into_iter().map(|name| (name, desk.read(&format!("{part}/{name}")))).collect();
        election = election.ballots(Input::folder(part, files));
        table.extend(desk.read(&format!("lower/{part}.csv")).lines().skip(1).map(|row| format!("\n{part},{row}")));
    }
    let election = election.lower_commissions(Input::bytes("lower.csv", table));
    assert_eq!(
        election.read().unwrap().ballot_papers()[0].votes(Language::English),
        [("Ash", 770), ("Elm", 1300), ("Fir", 140)]
    );
    let result = election.certify().unwrap();
    assert_eq!(result.outcome()[0].kind(), "figures");
    desk.said(&format!("certify {BOTH} --part North"));
    assert_eq!(result.files().get("record.json"), Some(desk.read("North-result/record.json").as_bytes()));
    let folder = Input::folder("election", result.election_files().unwrap());
    assert!(saylau::verify_with_inputs(&result.files(), &folder).unwrap().passed());
}

#[test]
fn senate_seats_stay_separate_when_aggregated() {
    let (desk, options) = (Desk::new(), "--kind senate --date 2022-08-24");
    desk.sign_part(
        "A",
        "region,term,electors,present,Ash,Elm,Fir\nAbai,6,150,140,100,25,10\nAbai,3,150,140,10,105,20\n",
        options,
    );
    desk.sign_part("B", "region,electors,present,Oak,Yew,Pine\nAktobe,150,140,100,25,10\n", options);
    let said = desk.said(&format!("certify {BOTH}"));
    assert!(
        said.contains("term: Ash is elected. Three-year term: Elm is elected. Election of the Senate: Oak is"),
        "{said}"
    );
}

#[test]
fn constituency_with_two_names_is_a_question() {
    let (desk, options) = (Desk::new(), "--kind majilis-constituency --date 2004-09-19");
    desk.sign_part("A", "constituency,station,invalid,Ash,Elm\n7,1,2,40,70\n7,2,1,14,7\n", options);
    desk.sign_part("B", "station,invalid,Ash,Elm\n3,3,110,25\n4,4,170,140\n", options);
    assert!(desk.run(&format!("certify {BOTH} -q"), &[]).stderr.contains("1=7"));
    let found = desk.certify(&format!("{BOTH} --same 1=7"), &[]);
    assert_eq!(found, [outcome(&[("Ash", 334), ("Elm", 242)], "elected", &["Ash"])].into());
}

#[test]
fn late_part_voids_lot_and_new_name_is_a_question() {
    let (desk, options) = (Desk::new(), "--rule plurality --seats 1 --date 2024-06-09");
    desk.sign_part("A", "candidate,votes\nAsh,30\nElm,20\nFir,4\n", options);
    desk.sign_part("B", "candidate,votes\nAsh,15\nElm,25\n", options);
    desk.sign_part("C", "candidate,votes\nAshe,9\nElm,7\nFir,1\n", options);
    desk.said(&format!("certify {BOTH} --accept part-missing --accept part-lacks-option --reason Late --lot Ash"));
    assert!(desk.refused("total-election C", 2).contains("Who is “Ashe”?"));
    let said = desk.printed("certify total-election C --confirm name=Ashe --out all");
    assert!(said.contains("no longer holds"), "{said}");
}

#[test]
fn accepted_findings_of_part_appear_in_national_documents() {
    let desk = two_districts();
    let region = format!("A --lower-commissions lower --part North {}", desk.commission("regions", "North"));
    desk.stops(&region, 3, "accepts a result without the votes of B: saylau certify");
    desk.said(&format!("certify {region} --accept part-missing --reason Snowstorm --out North"));
    assert!(desk.protocol_text("North").contains("Territory: North"));
    assert!(
        desk.said("certify North --lower-commissions regions --out nation")
            .contains("North: No result of B is counted.")
    );
    for text in [desk.protocol_text("nation"), desk.read("nation/report.html")] {
        assert!(text.contains("Accepted by lower commissions") && text.contains("Snowstorm"), "{text}");
    }
    desk.said("verify nation --inputs nation-election");
}

#[test]
fn accepting_duplicate_station_reports_what_is_excluded() {
    let desk = two_districts();
    desk.sign_part("C", &format!("{HEADER}2,900,5,100,200,50\n5,800,3,130,250,20\n"), PRESIDENT);
    desk.stops(&format!("C {BOTH}"), 3, "If the commission accepts it, with 1 row not counted");
    desk.said(&format!("certify C {BOTH} --accept station-in-two-parts --reason Twice --out nation"));
    let text = desk.protocol_text("nation");
    assert!(text.contains("That of C is not counted.") && text.contains("Rows of the files that are not counted: 1."));
}

#[test]
fn aggregate_ignores_part_titles_and_asks_about_differing_questions() {
    let (desk, vote) = (Desk::new(), "--kind referendum --date 2024-10-06 --amends-constitution no");
    desk.sign_part("A", "station,on_list,invalid,yes,no\n1,150,0,70,40\n", &format!("{vote} --title Plant?"));
    desk.sign_part("B", "station,on_list,invalid,yes,no\n2,150,0,50,50\n", &format!("{vote} --title Dam?"));
    let question = "“Plant?” and “Dam?” would be added up";
    assert!(desk.run(&format!("certify {BOTH} --out nation"), &[]).stderr.contains(question));
    desk.said(&format!("certify {BOTH} --confirm several-votes=questions --out nation"));
    let text = desk.protocol_text("nation");
    assert!(!text.contains("Plant?"), "{text}");
    desk.said("certify A --lower-commissions lower --provisional --out early");
    assert!(desk.refused("early-election B", 2).contains(question));
}

#[test]
fn parts_aggregate_under_their_named_law() {
    let (desk, vote) = (Desk::new(), "--kind president --law 1998 --date 2026-12-20");
    desk.sign_part("A", &format!("{HEADER}1,900,5,400,200,50\n"), vote);
    desk.sign_part("B", &format!("{HEADER}2,900,5,300,100,50\n"), vote);
    assert_eq!(
        desk.certify(BOTH, &[]),
        [outcome(&[("Ash", 700), ("Elm", 300), ("Fir", 100)], "elected", &["Ash"])].into()
    );
    assert_eq!(desk.record("out").edition, desk.record("A").edition);
}

#[test]
fn non_station_rows_stay_non_stations_when_aggregated() {
    let desk = Desk::new();
    desk.sign_part("A", "district,invalid,Ash,Elm\nEast,5,4000,2000\nWest,5,3000,2500\n", PRESIDENT);
    desk.said("certify A --lower-commissions lower --out nation");
    assert!(!desk.protocol_text("nation").to_lowercase().contains("stations counted"));
}

#[test]
fn trial_and_runoff_do_not_replace_results() {
    let desk = Desk::new();
    desk.sign_part("A", &format!("{HEADER}1,900,5,400,300,150\n"), PRESIDENT);
    let signing = desk.commission("lower", "A");
    desk.said("certify A --lower-commissions lower --out nation");
    desk.recount(1, "Ash", 400, 401);
    desk.said("certify A-election --corrections recount.csv --out trial");
    fs::remove_dir_all(desk.path().join("trial")).unwrap();
    desk.recount(1, "Elm", 300, 299);
    desk.said(&format!("certify A-election --corrections recount.csv {signing} --out A2"));
    desk.said("verify A2 --former A");
    desk.save("second.csv", "station,on_list,invalid,Ash,Elm\n1,900,2,400,440\n");
    desk.said(&format!("certify A-election --second-round second.csv --second-date 2005-12-18 {signing} --out A3"));
    assert_eq!(desk.record("A3").replaces, None);
    // The nation never saw the recount, so its first round changes too.
    desk.said("certify nation-election A3 --out final");
    assert_eq!(desk.record("final").replaces, desk.record("nation").sha256().ok());
}

#[test]
fn suggested_runoff_command_preserves_signed_result() {
    let desk = Desk::new();
    desk.save("first.csv", format!("{HEADER}1,900,5,400,300,150\n"));
    let said = desk.said(&format!("certify first.csv {PRESIDENT} {} --out first", desk.commission(".", "Central")));
    assert!(said.contains("saylau certify first-election --out first-runoff --second-round FILE"), "{said}");
}

#[test]
fn composition_includes_runoff_winner_and_list_without_candidates() {
    let desk = Desk::new();
    desk.save("first.csv", "constituency,candidate,votes\n1,Ash,45\n1,Elm,40\n1,Fir,15\n")
        .save("lists.csv", "party,votes\nUnity,50\nLabour,30\nGreen,20\n")
        .save("second.csv", "constituency,candidate,votes\n1,Ash,40\n1,Elm,60\n")
        .save("names.csv", "constituency,name,party\n1,Ash,Unity\n1,Elm,Labour\n1,Fir,Unity\n");
    let line = "certify first.csv lists.csv --kind majilis --date 2004-09-19 --second-round second.csv --second-date 2004-10-03";
    desk.said(&format!("{line} --candidates names.csv --out once"));
    desk.said(&format!("{line} --out plain"));
    desk.said("certify plain-election --candidates names.csv --out later");
    for text in ["once", "later"].map(|result| desk.protocol_text(result)) {
        assert!(
            text.contains("Labour 4 four") && text.contains("Green 2 two") && !text.contains("Party not stated"),
            "{text}"
        );
    }

    desk.save("few.csv", "party,position,name\nGreen,1,Reed\n")
        .said("certify plain-election --lists few.csv --out few");
    let text = desk.protocol_text("few");
    assert!(
        text.contains("Vacant 1 one") && !text.contains("seat is still open") && !text.contains("Not filled yet"),
        "{text}"
    );
}

#[test]
fn observer_stations_are_compared_across_constituencies() {
    let desk = Desk::new();
    desk.save("all.csv", "constituency,station,candidate,votes\n1,11,Ash,60\n1,11,Elm,40\n2,21,Fir,51\n2,21,Oak,44\n")
        .save("seen.csv", "station,candidate,votes\n11,Ash,60\n11,Elm,40\n21,Fir,51\n21,Oak,44\n")
        .said("certify all.csv --kind majilis-constituency --date 2023-03-19 --out o");
    assert!(desk.said("diff o seen.csv").contains("agree: 2 of 2"));
}
