//! Tests aggregating district results into a national result without a handwritten `election.toml`.

use std::fs;

use saylau::{Election, Files, Input, Language};
use saylau_record::record::{Record, read_record_at};
use saylau_record::signing::private_key::PrivateKey;
use saylau_testing::Like;
use serde_json::Value;

use super::{Workdir, numbered, outcome};
use crate::program::fixtures;

const PRESIDENT: &str = "--kind president --date 2005-12-04";
const HEADER: &str = "station,on_list,invalid,Ash,Elm,Fir\n";
const BOTH: &str = "A B --lower-commissions lower";
const KEYS: [&str; 4] = ["aigul", "bolat", "daniyar", "zhanar"];

impl Workdir {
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
        let output = self.stdout(&format!("certify {out}.csv {options} --part {part} {signing} --out {out}"));
        assert!(output.starts_like("@outcome-figures()") && !output.contains("elected"), "{output}");
        self
    }

    pub(super) fn record(&self, result: &str) -> Record {
        read_record_at(&self.path().join(result)).unwrap()
    }

    #[track_caller]
    pub(super) fn assert_stops(&self, line: &str, code: i32, words: &str) {
        let output = self.certify_error(line, code);
        assert!(output.contains_like(words), "{output}");
    }

    /// Returns the text of a result's English protocol.
    pub(super) fn protocol_text(&self, result: &str) -> String {
        self.stdout(&format!("protocol {result} --lang en --out {result}.html"));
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

fn two_districts() -> Workdir {
    let dir = Workdir::new();
    dir.sign_part("A", &format!("{HEADER}1,900,5,400,200,50\n2,800,3,300,250,20\n"), PRESIDENT);
    dir.sign_part("B", "station,on_list,invalid,Fir,ELM,Ash\n3,900,4,40,600,50\n4,700,6,30,250,20\n", PRESIDENT);
    dir
}

#[test]
fn district_recount_reaches_national_result() {
    let dir = Workdir::new();
    // Ash has exactly half of all votes, so one more vote decides.
    let row = |n: u64| format!("{n},{},{},{},{},{}\n", 900 + n, n % 7, 300 + 3 * n, 237 - n, 100 + 2 * n);
    let mut stations = 1..=36;
    for (region, districts) in [("North", ["A", "B", "C"]), ("South", ["D", "E", "F"])] {
        for part in districts {
            for n in stations.by_ref().take(6) {
                dir.save(&format!("stations/{part}/{n}.csv"), HEADER.to_owned() + &row(n));
            }
            let signing = dir.commission(&format!("of-{region}"), part);
            dir.stdout(&format!("certify stations/{part} {PRESIDENT} --part {part} {signing} --out {part}"));
        }
        let (results, signing) = (districts.join(" "), dir.commission("regions", region));
        dir.stdout(&format!(
            "certify {results} --lower-commissions of-{region} --part {region} {signing} --out {region}"
        ));
    }
    let central = dir.commission(".", "Central");
    dir.stdout(&format!("certify South North --lower-commissions regions {central} --out nation"));
    let all = HEADER.to_owned() + &(1..=36).map(row).collect::<String>();
    let is_as_all_at_once = |result: &str, table: &str, ash, kind, named| {
        let expected = outcome(&[("Ash", ash), ("Elm", 7866), ("Fir", 4932)], kind, named);
        assert_eq!(dir.save("all.csv", table).certify(&format!("all.csv {PRESIDENT}"), &[]), [expected].into());
        let (chain, once) = (dir.record(result), dir.record("out"));
        assert_eq!((chain.sums, chain.results), (once.sums, once.results));
    };
    is_as_all_at_once("nation", &all, 12_798, "runoff", &["Ash", "Elm"][..]);

    dir.recount(8, "Ash", 324, 325);
    dir.stdout(&format!("certify B-election --corrections recount.csv {} --out B2", dir.commission("of-North", "B")));
    dir.stdout(&format!("certify North-election B2 {} --out North2", dir.commission("regions", "North")));
    dir.stdout(&format!("certify nation-election North2 {central} --out nation2"));
    is_as_all_at_once("nation2", &all.replace(",324,", ",325,"), 12_799, "elected", &["Ash"]);
    for level in ["B", "North", "nation"] {
        assert_eq!(dir.record(&format!("{level}2")).replaces, dir.record(level).sha256().ok(), "{level}");
    }
    for result in "A B B2 C D E F North North2 South nation nation2".split(' ') {
        dir.stdout(&format!("verify {result} --inputs {}-election", result.trim_end_matches('2')));
    }
    dir.stdout("verify nation2 --require-signatures --commission Central.csv");

    // An observer's copies of 30 protocols predate the recount.
    dir.save("seen.csv", HEADER.to_owned() + &(1..=30).map(row).collect::<String>());
    let found: Value =
        serde_json::from_str(&dir.run("diff nation2 seen.csv --column option=4-6 --json", &[]).stdout).unwrap();
    assert_eq!([&found["stations_compared"], &found["stations_agreeing"]], [30, 29]);
    assert_eq!(found["differences"].as_array().unwrap().len(), 1);
    assert!(found["differences"][0]["station"] == "8" && found["changes_outcome"] == true, "{found}");
}

#[test]
fn summary_table_is_published_and_checked() {
    let dir = two_districts();
    let rows = "A 2 1,700 8 700 450 70\nB 2 1,600 10 70 850 70\nTotal 4 3,300 18 770 1,300 140";
    assert!(dir.run(&format!("certify {BOTH} --steps"), &[]).output().contains(rows));
    dir.stdout("certify B A --lower-commissions lower --out turned");
    assert_eq!(dir.record("turned"), dir.record("total-result"));
    dir.stdout("protocol total-result --lang en --out protocol.html");
    for page in ["protocol.html", "total-result/report.html"].map(|name| dir.read(name)) {
        assert!(page.contains_like("@parts-title()") && page.contains(">850<") && page.contains(">Total<"));
    }
    dir.stdout("export total-result --out tables");
    assert!(dir.read("tables/parts.csv").contains(",nation,B,Elm,850\n"));
    dir.save("turned/record.json", dir.read("turned/record.json").replace("[70,850,70]", "[71,850,70]"));
    assert!(
        read_record_at(&dir.path().join("turned")).unwrap_err().to_string().contains_like("@expected-rows-add-up()")
    );
}

#[test]
fn missing_part_blocks_until_added_or_waived() {
    let dir = two_districts();
    dir.assert_stops("A --lower-commissions lower", 3, "@finding-part-missing(part=B, vote=any)");
    assert!(
        dir.stdout("certify A --lower-commissions lower --provisional -q --out early")
            .contains_like("@stand-counting()")
    );
    let output =
        dir.stdout("certify A --lower-commissions lower --accept part-missing --reason Flood -q --out without");
    assert!(output.starts_like("@headline-president(option=Ash)\n@finding-part-missing(part=B, vote=any)"), "{output}");
    assert!(dir.stdout("certify without-election A B --out all").contains_like("@headline-president(option=Elm)"));
    assert_eq!(dir.record("all").replaces, dir.record("without").sha256().ok());
}

#[test]
fn result_not_signed_by_published_commission_is_rejected() {
    let dir = two_districts();
    dir.assert_stops("A B", 2, "--lower-commissions FILE");
    dir.assert_stops(&format!("B {BOTH}"), 3, "@finding-below-repeated(result=below/B/2-B, other=below/B/B)");
    dir.assert_stops(&format!("{BOTH} --kind senate"), 2, "@no-matching-results()");
    dir.assert_stops(&format!("{BOTH} --skip station=1"), 2, "@option-unused-for-parts()");
    dir.assert_stops(&format!("B.csv {BOTH}"), 2, "B.csv: @not-lower-result()");
    let signed_by_a = format!("--part B {}", dir.commission("lower", "A"));
    for (out, options, code, words) in [
        ("whole", "", 2, "@result-not-part()"),
        ("third", "--part C", 2, "@ask-lower-commission(part=C)"),
        ("unsigned", "--part B --commission lower/B.csv", 3, "@finding-below-unsigned(result=below/B/unsigned)"),
        ("others", &signed_by_a, 3, "@finding-below-other-commission(result=below/B/others)"),
    ] {
        dir.stdout(&format!("certify B.csv {PRESIDENT} {options} --out {out}"));
        dir.assert_stops(&format!("A {out} --lower-commissions lower"), code, words);
    }
    for (file, from, to) in [
        ("B/results.csv", "600,50", "50,600"),
        ("B/record.json", "[70,850,70]", "[70,70,850]"),
        ("B/record.json", "{", ""),
    ] {
        let signed = dir.read(file);
        dir.save(file, signed.replace(from, to)).assert_stops(BOTH, 3, "@finding-below-altered(result=[..]/B)");
        dir.save(file, signed);
    }
    dir.sign_part("B1", &dir.read("B.csv"), "--kind president --date 2011-04-03");
    dir.assert_stops("A B1 --lower-commissions lower", 3, "@finding-below-other-election(result=below/B/B1)");
}

#[test]
fn replaced_or_conflicting_results_are_rejected() {
    let dir = two_districts();
    dir.sign_part("B1", &dir.read("B.csv").replace("600", "601"), PRESIDENT);
    dir.assert_stops(&format!("B1 {BOTH}"), 3, "@finding-part-repeated(part=B, result=below/B/B, other=below/B/B1)");
    dir.recount(1, "Ash", 400, 401);
    dir.stdout(&format!("certify A-election --corrections recount.csv {} --out A2", dir.commission("lower", "A")));
    dir.assert_stops(BOTH, 2, "@part-replaced(part=A, path=A2)");
    dir.recount(1, "Ash", 401, 403);
    dir.stdout(&format!("certify A-election --corrections recount.csv {} --out A3", dir.commission("lower", "A")));
    let last = outcome(&[("Ash", 773), ("Elm", 1300), ("Fir", 140)], "elected", &["Elm"]);
    assert_eq!(dir.certify(&format!("A3 A2 {BOTH}"), &[]), [last].into());
}

#[test]
fn station_in_two_parts_needs_separate_numbering() {
    let dir = two_districts();
    dir.sign_part("C", &format!("{HEADER}002,900,5,100,200,50\n5,800,3,130,250,20\n"), PRESIDENT);
    dir.assert_stops(&format!("C {BOTH}"), 3, "@finding-station-in-two-parts(station=002, other=A, part=C)");
    let found = dir.certify(&format!("C {BOTH} --column station=part,station"), &[]);
    assert_eq!(found, [outcome(&[("Ash", 1000), ("Elm", 1750), ("Fir", 210)], "elected", &["Elm"])].into());
}

#[test]
fn spelling_variants_do_not_split_votes() {
    let dir = two_districts();
    dir.sign_part("C", &numbered("ballot,choice", &[("Ash", 30), ("Elmova", 50)]), PRESIDENT);
    dir.assert_stops(&format!("C {BOTH}"), 3, "@finding-part-lacks-option(part=A, options=Elmova)");
    dir.assert_stops(&format!("C {BOTH} --candidates Ash,Elm,Fir"), 2, "@ask-name-not-listed(name=Elmova)");
    dir.assert_stops(&format!("C {BOTH} --same Elmova=Elm"), 3, "@finding-part-lacks-option(part=C, options=Fir)");
    let found = dir.certify(&format!("C {BOTH} --same Elmova=Elm --accept part-lacks-option --reason None"), &[]);
    assert_eq!(found, [outcome(&[("Ash", 800), ("Elm", 1350), ("Fir", 140)], "elected", &["Elm"])].into());
}

#[test]
fn runoff_aggregates_with_or_without_first_round() {
    let dir = Workdir::new();
    // By itself, A would elect Fir.
    dir.sign_part("A", &format!("{HEADER}1,900,5,50,40,110\n2,800,3,30,20,90\n"), PRESIDENT);
    dir.sign_part("B", &format!("{HEADER}3,900,5,300,280,10\n4,800,3,200,190,20\n"), PRESIDENT);
    dir.stdout(&format!("certify {BOTH} --out first"));
    dir.save("second.csv", "station,on_list,invalid,Ash,Elm\n1,900,2,60,140\n2,800,1,40,100\n");
    dir.stdout(&format!(
        "certify A-election --second-round second.csv --second-date 2005-12-18 {} --out A2",
        dir.commission("lower", "A")
    ));
    let second = "station,on_list,invalid,Elm,Ash\n3,900,2,290,310\n4,800,1,200,210\n";
    dir.sign_part("B2", second, "--kind president --date 2005-12-18 --round 2");
    dir.sign_part("B3", second, "--kind president --date 2005-12-18");
    dir.assert_stops("first-election A2", 3, "@finding-part-missing(part=B, vote=contest-2)");
    for line in [
        "A2 B B2 --lower-commissions lower",
        "A2 B --second-round B3 --lower-commissions lower",
        "first-election --second-round A2 --second-round B2",
    ] {
        assert!(
            dir.certify(line, &[]).contains(&outcome(&[("Ash", 620), ("Elm", 730)], "elected", &["Elm"])),
            "{line}"
        );
    }
    dir.stdout("verify out --inputs first-election");
}

#[test]
fn constituency_can_span_two_parts() {
    let (dir, options) = (Workdir::new(), "--kind majilis --date 2023-03-19");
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
    dir.sign_part("A", &table(&a), options).sign_part("B", &table(&b), options);
    assert!(dir.run("certify A-election --out again", &[]).output().contains("Constituency 2 40 0 Oak 25, Yew 15"));
    let found = dir.certify(BOTH, &[]);
    assert_eq!(found.len(), 4);
    assert!(found.contains(&outcome(&[("Oak", 35), ("Yew", 56)], "elected", &["Yew"])));
    dir.stdout("verify out --inputs out-election");
    assert_eq!(found, dir.certify(&format!("A.csv B.csv {options} --column none=ballot"), &[]));
}

#[test]
fn quorum_covers_all_parts() {
    for (options, voters, kind) in [
        ("--kind referendum --date 2024-10-06", 99, "adopted"),
        ("--kind referendum --date 2024-10-06", 100, "not-valid"),
        ("--rule question --quorum >50 --date 2024-10-06", 100, "not-valid"),
    ] {
        let dir = Workdir::new();
        dir.sign_part(
            "A",
            &numbered("ballot,region,answer", &[("Abai,yes", 50), ("Abai,no", 20)]),
            &format!("{options} --voters 100"),
        );
        dir.sign_part(
            "B",
            &numbered("ballot,region,answer", &[("Ulytau,да", 10), ("Ulytau,нет", 20)]),
            &format!("{options} --voters {voters}"),
        );
        let more = if options.contains("--kind") { "--amends-constitution no" } else { "" };
        let (votes, found, _) = dir.certify(&format!("{BOTH} {more}"), &[]).pop_first().unwrap();
        assert_eq!((votes.into_values().collect::<Vec<_>>(), found.as_str()), (vec![40, 60], kind));
    }
}

#[test]
fn assumption_of_part_warns_if_decisive() {
    let (dir, options) = (Workdir::new(), "--kind president --date 1999-01-10");
    dir.sign_part("A", "station,on_list,Ash,Elm,Fir\n1,900,302,190,110\n2,800,200,120,80\n", options);
    dir.sign_part("B", &format!("{HEADER}3,900,5,306,280,20\n4,800,3,212,190,20\n"), options);
    let output = dir.stdout(&format!("certify {BOTH}"));
    assert!(output.contains_like("@outcome-assumes-no-invalid(place=, fewest=2)"), "{output}");
}

#[test]
fn library_aggregates_results_in_memory() {
    let dir = two_districts();
    let (mut election, mut table) = (Election::default().part("North"), "part,name,role,key".to_owned());
    for part in ["A", "B"] {
        let names = ["record.json", "results.csv", "signatures/member-1.sig", "signatures/member-2.sig"];
        let files: Files = names.into_iter().map(|name| (name, dir.read(&format!("{part}/{name}")))).collect();
        election = election.ballots(Input::folder(part, files));
        table.extend(dir.read(&format!("lower/{part}.csv")).lines().skip(1).map(|row| format!("\n{part},{row}")));
    }
    let election = election.lower_commissions(Input::bytes("lower.csv", table));
    assert_eq!(
        election.read().unwrap().ballot_papers()[0].votes(Language::English),
        [("Ash", 770), ("Elm", 1300), ("Fir", 140)]
    );
    let result = election.certify().unwrap();
    assert_eq!(result.outcome()[0].kind(), "figures");
    dir.stdout(&format!("certify {BOTH} --part North"));
    assert_eq!(result.files().get("record.json"), Some(dir.read("North-result/record.json").as_bytes()));
    let folder = Input::folder("election", result.election_files().unwrap());
    assert!(saylau::verify_with_inputs(&result.files(), &folder).unwrap().passed());
}

#[test]
fn senate_seats_stay_separate_when_aggregated() {
    let (dir, options) = (Workdir::new(), "--kind senate --date 2022-08-24");
    dir.sign_part(
        "A",
        "region,term,electors,present,Ash,Elm,Fir\nAbai,6,150,140,100,25,10\nAbai,3,150,140,10,105,20\n",
        options,
    );
    dir.sign_part("B", "region,electors,present,Oak,Yew,Pine\nAktobe,150,140,100,25,10\n", options);
    let output = dir.stdout(&format!("certify {BOTH}"));
    assert!(
        output.contains_like("@headline-office(title=@title-six-year-term(), options=Ash, options-plural=one) @headline-office(title=@title-three-year-term(), options=Elm, options-plural=one) @title-senate(): Oak is"),
        "{output}"
    );
}

#[test]
fn constituency_with_two_names_is_a_question() {
    let (dir, options) = (Workdir::new(), "--kind majilis-constituency --date 2004-09-19");
    dir.sign_part("A", "constituency,station,invalid,Ash,Elm\n7,1,2,40,70\n7,2,1,14,7\n", options);
    dir.sign_part("B", "station,invalid,Ash,Elm\n3,3,110,25\n4,4,170,140\n", options);
    assert!(dir.run(&format!("certify {BOTH} -q"), &[]).stderr.contains("1=7"));
    let found = dir.certify(&format!("{BOTH} --same 1=7"), &[]);
    assert_eq!(found, [outcome(&[("Ash", 334), ("Elm", 242)], "elected", &["Ash"])].into());
}

#[test]
fn late_part_voids_lot_and_new_name_is_a_question() {
    let (dir, options) = (Workdir::new(), "--rule plurality --seats 1 --date 2024-06-09");
    dir.sign_part("A", "candidate,votes\nAsh,30\nElm,20\nFir,4\n", options);
    dir.sign_part("B", "candidate,votes\nAsh,15\nElm,25\n", options);
    dir.sign_part("C", "candidate,votes\nAshe,9\nElm,7\nFir,1\n", options);
    dir.stdout(&format!("certify {BOTH} --accept part-missing --accept part-lacks-option --reason Late --lot Ash"));
    assert!(dir.certify_error("total-election C", 2).contains_like("@ask-new-name(name=Ashe)"));
    let output = dir.output("certify total-election C --confirm name=Ashe --out all");
    assert!(output.contains_like("@lot-obsolete()"), "{output}");
}

#[test]
fn accepted_findings_of_part_appear_in_national_documents() {
    let dir = two_districts();
    let region = format!("A --lower-commissions lower --part North {}", dir.commission("regions", "North"));
    dir.assert_stops(&region, 3, "@if-accepted-without-parts(parts=B): saylau certify");
    dir.stdout(&format!("certify {region} --accept part-missing --reason Snowstorm --out North"));
    assert!(dir.protocol_text("North").contains("Territory: North"));
    assert!(
        dir.stdout("certify North --lower-commissions regions --out nation")
            .contains_like("North: @finding-part-missing(part=B, vote=any)")
    );
    for text in [dir.protocol_text("nation"), dir.read("nation/report.html")] {
        assert!(text.contains_like("@section-accepted-below()") && text.contains("Snowstorm"), "{text}");
    }
    dir.stdout("verify nation --inputs nation-election");
}

#[test]
fn accepting_duplicate_station_reports_what_is_excluded() {
    let dir = two_districts();
    dir.sign_part("C", &format!("{HEADER}2,900,5,100,200,50\n5,800,3,130,250,20\n"), PRESIDENT);
    dir.assert_stops(&format!("C {BOTH}"), 3, "@if-accepted-without-rows(rows=1, rows-plural=one)");
    dir.stdout(&format!("certify C {BOTH} --accept station-in-two-parts --reason Twice --out nation"));
    let text = dir.protocol_text("nation");
    assert!(
        text.contains_like("@finding-station-in-two-parts(part=C)")
            && text.contains_like("@protocol-rows-not-counted(rows=1)")
    );
}

#[test]
fn aggregate_ignores_part_titles_and_asks_about_differing_questions() {
    let (dir, vote) = (Workdir::new(), "--kind referendum --date 2024-10-06 --amends-constitution no");
    dir.sign_part("A", "station,on_list,invalid,yes,no\n1,150,0,70,40\n", &format!("{vote} --title Plant?"));
    dir.sign_part("B", "station,on_list,invalid,yes,no\n2,150,0,50,50\n", &format!("{vote} --title Dam?"));
    let question = "@ask-merge-questions(first=Plant?, second=Dam?)";
    assert!(dir.run(&format!("certify {BOTH} --out nation"), &[]).stderr.contains_like(question));
    dir.stdout(&format!("certify {BOTH} --confirm several-votes=questions --out nation"));
    let text = dir.protocol_text("nation");
    assert!(!text.contains("Plant?"), "{text}");
    dir.stdout("certify A --lower-commissions lower --provisional --out early");
    assert!(dir.certify_error("early-election B", 2).contains_like(question));
}

#[test]
fn parts_aggregate_under_their_named_law() {
    let (dir, vote) = (Workdir::new(), "--kind president --law 1998 --date 2026-12-20");
    dir.sign_part("A", &format!("{HEADER}1,900,5,400,200,50\n"), vote);
    dir.sign_part("B", &format!("{HEADER}2,900,5,300,100,50\n"), vote);
    assert_eq!(
        dir.certify(BOTH, &[]),
        [outcome(&[("Ash", 700), ("Elm", 300), ("Fir", 100)], "elected", &["Ash"])].into()
    );
    assert_eq!(dir.record("out").edition, dir.record("A").edition);
}

#[test]
fn non_station_rows_stay_non_stations_when_aggregated() {
    let dir = Workdir::new();
    dir.sign_part("A", "district,invalid,Ash,Elm\nEast,5,4000,2000\nWest,5,3000,2500\n", PRESIDENT);
    dir.stdout("certify A --lower-commissions lower --out nation");
    assert!(!dir.protocol_text("nation").to_lowercase().contains("stations counted"));
}

#[test]
fn trial_and_runoff_do_not_replace_results() {
    let dir = Workdir::new();
    dir.sign_part("A", &format!("{HEADER}1,900,5,400,300,150\n"), PRESIDENT);
    let signing = dir.commission("lower", "A");
    dir.stdout("certify A --lower-commissions lower --out nation");
    dir.recount(1, "Ash", 400, 401);
    dir.stdout("certify A-election --corrections recount.csv --out trial");
    fs::remove_dir_all(dir.path().join("trial")).unwrap();
    dir.recount(1, "Elm", 300, 299);
    dir.stdout(&format!("certify A-election --corrections recount.csv {signing} --out A2"));
    dir.stdout("verify A2 --former A");
    dir.save("second.csv", "station,on_list,invalid,Ash,Elm\n1,900,2,400,440\n");
    dir.stdout(&format!("certify A-election --second-round second.csv --second-date 2005-12-18 {signing} --out A3"));
    assert_eq!(dir.record("A3").replaces, None);
    // The nation never saw the recount, so its first round changes too.
    dir.stdout("certify nation-election A3 --out final");
    assert_eq!(dir.record("final").replaces, dir.record("nation").sha256().ok());
}

#[test]
fn suggested_runoff_command_preserves_signed_result() {
    let dir = Workdir::new();
    dir.save("first.csv", format!("{HEADER}1,900,5,400,300,150\n"));
    let output = dir.stdout(&format!("certify first.csv {PRESIDENT} {} --out first", dir.commission(".", "Central")));
    assert!(output.contains("saylau certify first-election --out first-runoff --second-round FILE"), "{output}");
}

#[test]
fn composition_includes_runoff_winner_and_list_without_candidates() {
    let dir = Workdir::new();
    dir.save("first.csv", "constituency,candidate,votes\n1,Ash,45\n1,Elm,40\n1,Fir,15\n")
        .save("lists.csv", "party,votes\nUnity,50\nLabour,30\nGreen,20\n")
        .save("second.csv", "constituency,candidate,votes\n1,Ash,40\n1,Elm,60\n")
        .save("names.csv", "constituency,name,party\n1,Ash,Unity\n1,Elm,Labour\n1,Fir,Unity\n");
    let line = "certify first.csv lists.csv --kind majilis --date 2004-09-19 --second-round second.csv --second-date 2004-10-03";
    dir.stdout(&format!("{line} --candidates names.csv --out once"));
    dir.stdout(&format!("{line} --out plain"));
    dir.stdout("certify plain-election --candidates names.csv --out later");
    for text in ["once", "later"].map(|result| dir.protocol_text(result)) {
        assert!(
            text.contains("Labour 4 four") && text.contains("Green 2 two") && !text.contains_like("@seats-no-party()"),
            "{text}"
        );
    }

    dir.save("few.csv", "party,position,name\nGreen,1,Reed\n")
        .stdout("certify plain-election --lists few.csv --out few");
    let text = dir.protocol_text("few");
    assert!(
        text.contains("Vacant 1 one")
            && !text.contains_like("@stand-seats-open(seats-plural=one)")
            && !text.contains_like("@seats-open()"),
        "{text}"
    );
}

#[test]
fn observer_stations_are_compared_across_constituencies() {
    let dir = Workdir::new();
    dir.save("all.csv", "constituency,station,candidate,votes\n1,11,Ash,60\n1,11,Elm,40\n2,21,Fir,51\n2,21,Oak,44\n")
        .save("seen.csv", "station,candidate,votes\n11,Ash,60\n11,Elm,40\n21,Fir,51\n21,Oak,44\n")
        .stdout("certify all.csv --kind majilis-constituency --date 2023-03-19 --out o");
    assert!(dir.stdout("diff o seen.csv").contains_like("@observed-agree(agreeing=2, stations=2)"));
}
