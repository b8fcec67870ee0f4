//! Tests amending an election folder without losing its history.

use std::fs;

use saylau::{Election, Input, Language, verify_with_inputs};
use saylau_record::digest::sha256;
use saylau_testing::Like;
use serde_json::{Value, json};

use super::{Workdir, numbered};

const MAJILIS: &str = "certify a.csv --kind majilis-constituency --date 2004-09-19 --out o";
const KIMS: &str = "constituency,candidate,votes\n1,Ash,40\n1,Kim,30\n1,Fir,20\n2,Oak,50\n2,Kim,35\n2,Yew,25\n";
const CLUB: &str = "certify a.csv --rule plurality --seats 1 --date 2024-06-09 --out o";
const RECOUNT: &str = "certify o-election --corrections r.csv --out p";

fn recount(rows: &[&str]) -> String {
    let rows = rows.iter().map(|row| format!("2024-06-10,Commission,recount,{row}\n"));
    format!("date,author,reason,station,figure,old,new\n{}", rows.collect::<Vec<_>>().concat())
}

impl Workdir {
    pub(super) fn record_of(&self, out: &str) -> Value {
        serde_json::from_str(&self.read(&format!("{out}/record.json"))).unwrap()
    }

    fn digest_of(&self, out: &str) -> String {
        sha256(self.read(&format!("{out}/record.json")).as_bytes())
    }

    fn club() -> Self {
        let dir = Self::new();
        dir.save("a.csv", "station,Ash,Elm,invalid\nNorth,20,30,1\nSouth,25,20,2\n").stdout(CLUB);
        dir
    }
}

#[test]
fn prepared_folder_accepts_recounts_in_three_languages() {
    let (dir, elsewhere) = (Workdir::new(), Workdir::new());
    dir.stdout("init --out o-election --rule plurality --seats 1 --date 2024-06-09 --ballot Ash --ballot Elm");
    dir.save("o-election/stations.csv", "station,name,voters\n001,A,900\n");
    let header = "station,on_list,received,issued,unused,in_boxes,invalid,Ash,Elm";
    dir.save("o-election/protocols-custom.csv", format!("{header}\n001,900,800,412,388,412,4,200,208\n"));
    let first = elsewhere.path().join("o");
    assert_eq!(dir.run("certify o-election --out", &[first.to_str().unwrap()]).code, Some(0));
    let mut last = elsewhere.digest_of("o");
    for table in [
        recount(&["001,Ash,200,208", "001,Elm,208,200"]),
        "Дата;Автор;Причина;Участок;Показатель;Было;Стало\n11.06.2024;ОИК;акт;001;Ash;208;209\n11.06.2024;ОИК;акт;001;Недействительные;4;3\n".into(),
        "Күні,Авторы,Себебі,Көрсеткіш,Бұрынғы,Жаңа\n12.06.2024,ОСК,акт,Ash,209,210\n12.06.2024,ОСК,акт,Elm,200,199\n".into(),
    ] {
        for _ in 0..2 {
            dir.save("r.csv", &table).stdout(RECOUNT);
            assert_eq!(dir.record_of("p")["replaces"], last);
        }
        last = dir.digest_of("p");
    }
    assert_eq!(dir.record_of("p")["sums"][0]["constituencies"]["nation"]["votes"], json!([210, 199]));
    assert_eq!(dir.run("verify --inputs o-election", &[first.to_str().unwrap()]).code, Some(0));
    assert!(dir.save("r.csv", recount(&["001,Ash,7,8"])).expect_exit(2, RECOUNT).contains("r.csv:2"));
}

#[test]
fn row_appended_to_corrections_table_is_a_correction() {
    let dir = Workdir::club();
    dir.save("r.csv", recount(&["North,Ash,20,21"])).stdout(RECOUNT);
    let table = dir.read("o-election/r.csv");
    let line = table.lines().last().unwrap().replace("20,21", "21,31");
    dir.save("o-election/r.csv", table + &line).stdout("certify o-election --out q");
    assert_eq!(dir.record_of("q")["replaces"], dir.digest_of("p"));
    dir.stdout("verify q --former p --former o --inputs o-election");
    assert!(
        dir.stdout("verify p --inputs o-election").contains_like("@folder-changed-since(names=election.toml, r.csv)")
    );
}

#[test]
fn history_does_not_cover_altered_file() {
    let dir = Workdir::club();
    let copy = format!(".saylau-history/{}", sha256(dir.read("o-election/election.toml").as_bytes()));
    dir.save("r.csv", recount(&["North,Ash,20,21"])).stdout(RECOUNT);
    for name in ["a.csv", "election.toml", &copy].map(|name| format!("o-election/{name}")) {
        let text = dir.read(&name);
        dir.save(&name, format!("{text}\n")).expect_exit(1, "verify o --inputs o-election");
        dir.save(&name, text).stdout("verify o --inputs o-election");
    }
}

#[test]
fn ballots_are_stored_once() {
    let dir = Workdir::new();
    for ash in [5, 6] {
        dir.save("a.csv", numbered("ballot,station,choice", &[("N,Ash", ash), ("N,Elm", 3)])).stdout(CLUB);
    }
    dir.save("r.csv", recount(&["N,Ash,6,5", "N,Elm,3,4"])).stdout(RECOUNT);
    dir.stdout("verify o --inputs o-election");
    for copy in fs::read_dir(dir.path().join("o-election/.saylau-history")).unwrap() {
        assert!(!fs::read_to_string(copy.unwrap().path()).unwrap().starts_with("ballot,"));
    }
}

#[test]
fn legacy_folder_starts_history_at_correction() {
    let dir = Workdir::club();
    fs::remove_dir_all(dir.path().join("o-election/.saylau-history")).unwrap();
    dir.save("r.csv", recount(&["North,Ash,20,21"])).stdout(RECOUNT);
    dir.stdout("verify o --inputs o-election");
    dir.stdout("verify p --former o");
}

#[test]
fn in_memory_folder_keeps_history() {
    let votes = Input::bytes("a.csv", "station,Ash,Elm,invalid\nNorth,20,30,1\nSouth,25,20,2\n");
    let first = Election::new(saylau::Kind::President, "2022-11-20".parse().unwrap()).ballots(votes).certify().unwrap();
    let stored = Election::stored(Input::folder("e", first.election_files().unwrap()));
    let second = stored.corrections(Input::bytes("r.csv", recount(&["North,Ash,20,40"]))).certify().unwrap();
    let folder = Input::folder("e", second.election_files().unwrap());
    for (result, is_earlier) in [(&first, true), (&second, false)] {
        let verified = verify_with_inputs(&result.files(), &folder).unwrap();
        assert!(verified.passed());
        assert_eq!(verified.text(Language::English).contains_like("@folder-changed-since()"), is_earlier);
    }
    assert_eq!(second.documents().record().replaces, Some(first.documents().record_sha256()));
}

#[test]
fn lot_lapses_with_notice_when_tie_ends() {
    let dir = Workdir::new();
    dir.save("a.csv", "constituency,station,candidate,votes\n1,N,Ash,30\n1,N,Elm,30\n2,S,Oak,20\n2,S,Yew,21\n");
    dir.stdout(&format!("{CLUB} --lot Elm"));
    dir.save("r.csv", recount(&["S,Oak,20,21"])).stdout(&format!("{RECOUNT} --lot Oak"));
    let changed = dir.record_of("p")["corrections"]["made"][0]["changed"].as_array().unwrap().clone();
    assert_eq!(changed.iter().map(|one| &one["outcome"]["elected"][0]).collect::<Vec<_>>(), ["Oak"]);
    dir.expect_exit(2, "certify o-election --lot Ash --out q");
    dir.save("r.csv", recount(&["N,Ash,30,31"])).stdout(RECOUNT);
    dir.stdout("protocol p --lang en --out p.html");
    assert!(dir.read("p.html").split("Annex 1").next().unwrap().contains_like("@lot-obsolete(chosen=Elm)"));
    assert_eq!(dir.record_of("p")["decisions"][0]["chosen"], json!(["Oak"]));
}

#[test]
fn recount_clears_acceptance_of_fixed_finding() {
    let dir = Workdir::new();
    dir.save("a.csv", "station,in_boxes,invalid,Ash,Elm\nN,52,1,20,30\nS,47,2,25,20\nW,10,0,4,6\n");
    dir.stdout(&format!("{CLUB} --accept boxes-not-accounted --reason lost"));
    dir.save("r.csv", recount(&["N,Ash,20,21"])).stdout(RECOUNT);
    assert_eq!(dir.record_of("p")["acceptances"], json!([]));
    assert!(dir.read("p/findings.csv").contains_like("@acceptance-obsolete()"));
}

#[test]
fn withdrawal_applies_only_to_its_constituency() {
    let listed = "name,constituency,withdrawn\nAsh,1,\nKim,1,2004-09-25\nFir,1,\nOak,2,\nKim,2,\nYew,2,\n";
    for option in ["--candidates c.csv", "--withdrawn 1=Kim"] {
        let dir = Workdir::new();
        let asked = dir.save("a.csv", KIMS).expect_exit(2, &format!("{MAJILIS} --withdrawn Kim"));
        assert!(asked.contains("1=Kim") && asked.contains("2=Kim"), "{asked}");
        dir.save("c.csv", listed).stdout(&format!("{MAJILIS} {option}"));
        assert!(
            dir.stdout("certify -q o-election --out o").contains_like("@withdrew-after-vote(who=Kim (constituency 1))")
        );
        let runoff = |rows: &str, day: &str| {
            dir.save("b.csv", format!("constituency,candidate,votes\n{rows}"));
            format!("certify o-election --second-round b.csv --second-date {day} --out p")
        };
        assert!(dir.stdout(&runoff("2,Oak,50\n2,Kim,65\n", "2004-10-03")).contains("--second-round FILE"));
        assert!(
            dir.expect_exit(2, &runoff("2,Oak,70\n2,Kim,65\n", "2004-10-10"))
                .contains_like("@runoff-date-differs(held=2004-10-03)")
        );
        assert!(
            dir.expect_exit(2, &runoff("1,Ash,40\n1,Kim,50\n", "2004-10-10"))
                .contains_like("@withdrawn-has-runoff-votes(name=“Kim”)")
        );
        assert!(!dir.stdout(&runoff("1,Ash,40\n1,Fir,50\n", "2004-10-10")).contains("--second-round FILE"));
        let elected =
            [1, 2].map(|at| dir.record_of("p")["results"][at]["determinations"][0]["outcome"]["elected"].clone());
        assert_eq!(elected, [json!(["Kim"]), json!(["Fir"])]);
        dir.stdout("verify o --inputs o-election");
    }
}

/// Law on Elections, Art. 95: within two months.
#[test]
fn late_runoff_and_early_decision_warn() {
    let dir = Workdir::new();
    dir.save("a.csv", KIMS).save("b.csv", "constituency,candidate,votes\n1,Ash,40\n1,Kim,50\n");
    for (day, warns) in [("2004-11-19", false), ("2004-11-20", true)] {
        dir.stdout(&format!("{MAJILIS} --second-round b.csv --second-date {day}"));
        assert_eq!(dir.stdout("certify -q o-election --out o").contains_like("@runoff-late(last=2004-11-19)"), warns);
    }
    let dir = Workdir::new();
    for (day, warns) in [("2024-06-09", false), ("2024-06-08", true)] {
        dir.save("a.csv", "candidate,votes\nAsh,5\nElm,5\n").stdout(&format!("{CLUB} --lot Ash --decided-on {day}"));
        assert_eq!(dir.stdout("certify -q o-election --out o").contains_like("@decision-before-vote()"), warns);
    }
}

#[test]
fn namesakes_are_distinguished_by_constituency() {
    let dir = Workdir::new();
    dir.save("a.csv", KIMS).stdout("certify a.csv --rule majority --date 2024-06-09 --withdrawn 1=Kim --out o");
    dir.save("b.csv", "constituency,candidate,votes\n2,Oak,50\n2,Kim,65\n");
    dir.stdout("certify o-election --second-round b.csv --second-date 2024-06-10 --out o");
    dir.save("r.csv", "date,author,reason,round,constituency,figure,old,new\n2024-06-11,C,act,2,2,Oak,50,70\n");
    dir.stdout(RECOUNT);
    assert_eq!(dir.record_of("p")["results"][1]["determinations"][0]["outcome"]["elected"], json!(["Oak"]));
}

#[test]
fn result_with_withheld_digests_matches_its_state() {
    let dir = Workdir::new();
    dir.save("a.csv", "station,Ash,Elm,invalid\nN,200,100,1\nS,5,4,0\nW,1,0,0\n");
    dir.stdout("certify a.csv --kind president --date 2022-11-20 --merge-small --out o");
    for (out, row) in [("p", "N,Ash,200,201"), ("q", "N,Ash,201,202")] {
        dir.save("r.csv", recount(&[row]))
            .stdout(&format!("certify o-election --corrections r.csv --merge-small --out {out}"));
    }
    assert_eq!(dir.record_of("p")["sources"][0]["sha256"].as_str().unwrap_or_default(), "");
    for out in ["o", "p", "q"] {
        dir.stdout(&format!("verify {out} --inputs o-election"));
    }
}

#[test]
fn corrections_can_resolve_total_mismatch() {
    let dir = Workdir::new();
    let north = "North,1,410,300\nNorth,2,40,250\nNorth,Total,810,550\n";
    let south = "South,3,350,200\nSouth,4,120,170\nSouth,Total,470,370\n";
    dir.save("a.csv", format!("region,station,Ash,Elm\n{north}{south}"));
    let corrected = "a.csv --rule plurality --seats 1 --date 2024-06-09 --corrections r.csv";
    // One vote short, and the whole difference for the other candidate or in the other region.
    for wrong in ["2,Ash,40,399", "2,Elm,250,610", "4,Ash,120,480"] {
        assert!(
            dir.save("r.csv", recount(&[wrong])).certify_error(corrected, 3).contains("total-not-of-rows"),
            "{wrong}"
        );
    }
    assert!(
        dir.save("r.csv", recount(&["2,Ash,40,399", "2,Ash,399,400"]))
            .stdout(&format!("certify {corrected} --out o"))
            .contains("1,280")
    );
    dir.stdout("verify o --inputs o-election");
    assert!(!dir.read("o/findings.csv").contains("total-not-of-rows"));

    // An election stored without the key keeps its finding.
    dir.save("o-election/election.toml", dir.read("o-election/election.toml").replace("settle_totals = true", ""));
    assert!(dir.certify_error("o-election", 3).contains("total-not-of-rows"));
}
