//! Tests aggregating signed district results. The aggregate must equal a count of all protocols, and must reject
//! results that known members did not sign.

use std::fs;
use std::path::{Path, PathBuf};

use saylau_record::record::{Record, read_record_at};
use saylau_record::signing::private_key::PrivateKey;
use saylau_record::signing::signers::commission_sha256;
use saylau_record::signing::sshsig;
use serde_json::Value;
use tempfile::TempDir;

use crate::program::{fixtures, saylau};

/// A modification of the national election folder.
type Change<'a> = &'a dyn Fn(&Path);

const DISTRICTS: [(&str, [&str; 2]); 2] = [("burabay", ["aigul", "bolat"]), ("zerendi", ["daniyar", "zhanar"])];

fn nation() -> PathBuf {
    fixtures().join("oddities/a-nation-of-two-districts")
}

fn key(member: &str) -> PathBuf {
    fixtures().join("oddities/a-commission-of-seven/keys").join(member)
}

/// Certifies a folder and signs the result with the keys of these members.
fn certify(folder: &Path, out: &Path, members: &[&str], more: &[&str]) -> Record {
    let mut words = vec![PathBuf::from("certify"), folder.to_owned(), "--out".into(), out.to_owned()];
    words.extend(members.iter().flat_map(|member| ["--key".into(), key(member)]));
    words.extend(more.iter().map(PathBuf::from));
    let run = saylau(words);
    assert_eq!(run.code, Some(0), "{}: {}", folder.display(), run.stderr);
    read_record_at(out).unwrap()
}

/// Copies the files of a result that the higher commission needs.
fn copy_result(result: &Path, to: &Path) {
    let signatures = result.join("signatures");
    fs::create_dir_all(to.join("signatures")).unwrap();
    for name in ["record.json", "results.csv"] {
        fs::copy(result.join(name), to.join(name)).unwrap();
    }
    for file in fs::read_dir(signatures).into_iter().flatten() {
        let file = file.unwrap();
        fs::copy(file.path(), to.join("signatures").join(file.file_name())).unwrap();
    }
}

/// Returns a writable copy of the national folder with its two districts.
fn copy() -> TempDir {
    let scratch = tempfile::tempdir().unwrap();
    fs::copy(nation().join("election.toml"), scratch.path().join("election.toml")).unwrap();
    for (district, _) in DISTRICTS {
        copy_result(&nation().join("below").join(district), &scratch.path().join("below").join(district));
    }
    scratch
}

fn edit(file: &Path, from: &str, to: &str) {
    let text = fs::read_to_string(file).unwrap();
    assert!(text.contains(from), "{}: {from}", file.display());
    fs::write(file, text.replacen(from, to, 1)).unwrap();
}

/// Certifies a district again with `changes` to its definition, and puts the result into the national folder.
fn recertify(nation: &Path, district: &str, members: &[&str], changes: &[(&str, &str, &str)], more: &[&str]) -> Record {
    let scratch = tempfile::tempdir().unwrap();
    for name in ["election.toml", "protocols.csv"] {
        let from = self::nation().join("districts").join(district).join(name);
        fs::copy(from, scratch.path().join(name)).unwrap();
    }
    for (name, from, to) in changes {
        edit(&scratch.path().join(name), from, to);
    }
    let out = scratch.path().join("out");
    let record = certify(scratch.path(), &out, members, more);
    let place = nation.join("below").join(district);
    fs::remove_dir_all(&place).unwrap();
    copy_result(&out, &place);
    record
}

/// Returns the codes of the blocking findings, and asserts that nothing was written.
fn blocking_codes(nation: &Path) -> Vec<String> {
    let out = nation.join("out");
    let words =
        ["certify".as_ref(), nation.as_os_str(), "--out".as_ref(), out.as_os_str(), "--message-format=json".as_ref()];
    let run = saylau(words);
    assert_eq!(run.code, Some(3), "{}{}", run.stdout, run.stderr);
    assert!(!out.exists());
    let lines = run.stderr.lines().map(|line| serde_json::from_str::<Value>(line).unwrap());
    let blocking = lines.filter(|line| line["severity"] == "blocking");
    let mut codes: Vec<String> = blocking.map(|line| line["code"].as_str().unwrap().to_owned()).collect();
    codes.dedup();
    codes
}

/// `SAYLAU_BLESS=1` regenerates the district results in the fixture. It does not change `commission` in the national
/// `election.toml`.
#[test]
fn district_fixtures_are_up_to_date() {
    for (district, members) in DISTRICTS {
        let scratch = tempfile::tempdir().unwrap();
        let out = scratch.path().join("out");
        certify(&nation().join("districts").join(district), &out, &members, &[]);
        let place = nation().join("below").join(district);
        if std::env::var_os("SAYLAU_BLESS").is_some() {
            copy_result(&out, &place);
        }
        // The stored result may come from another version, as it could on election night.
        let [made, held] = [&out, &place].map(|result| {
            let record = read_record_at(result).unwrap();
            let results = fs::read_to_string(result.join("results.csv")).unwrap();
            (Record { program: String::new(), original_sha256: None, ..record }, results)
        });
        assert!(made == held, "{district} is not up to date; make it again with SAYLAU_BLESS=1");
    }
}

#[test]
fn proof_links_station_to_district_and_national_roots() {
    let scratch = tempfile::tempdir().unwrap();
    let (above, below) = (scratch.path().join("nation"), scratch.path().join("district"));
    certify(&nation(), &above, &[], &[]);
    certify(&nation().join("districts/zerendi"), &below, &[], &[]);
    for result in [above, below] {
        let proof = scratch.path().join("proof.json");
        let run = saylau([Path::new("prove"), &result, Path::new("=4"), Path::new("--out"), &proof]);
        assert_eq!(run.code, Some(0), "{}", run.stderr);
        let run = saylau([Path::new("verify"), &proof, Path::new("--record"), &result]);
        assert_eq!(run.code, Some(0), "{}", run.stdout);
        assert!(run.stdout.contains("151"), "{}", run.stdout);
        fs::remove_file(proof).unwrap();
    }
}

#[test]
fn part_needs_enough_valid_member_signatures() {
    let sign = |nation: &Path, member: &str| {
        let record = fs::read(nation.join("below/burabay/record.json")).unwrap();
        let key = PrivateKey::read(&fs::read(key(member)).unwrap()).map_err(|_| "no key").unwrap();
        let file = nation.join("below/burabay/signatures").join(format!("{member}.sig"));
        fs::write(file, sshsig::sign(&key, sshsig::RECORD, &record).unwrap()).unwrap();
    };
    let stations = "stations-not-as-stated";
    let cases: [(&[&str], Change); 10] = [
        (&["below-unsigned"], &|nation| fs::remove_dir_all(nation.join("below/burabay/signatures")).unwrap()),
        (&["below-too-few-signatures"], &|nation| {
            fs::remove_file(nation.join("below/burabay/signatures/aigul.sig")).unwrap();
            // A non-member's signature is valid but does not count.
            sign(nation, "zhanar");
        }),
        (&["below-other-commission"], &|nation| {
            let keys = |member: &str| {
                let text = fs::read_to_string(fixtures().join("oddities/a-commission-of-seven/election.toml")).unwrap();
                let begin = text.find(&format!("id = \"{member}\"")).unwrap();
                text[begin..].lines().find(|line| line.starts_with("key")).unwrap().to_owned()
            };
            let (own, forged) = (keys("aigul"), keys("zhanar"));
            recertify(nation, "burabay", &["zhanar", "bolat"], &[("election.toml", &own, &forged)], &[]);
        }),
        (&["below-other-election"], &|nation| {
            let change = ("election.toml", "date = 2004-09-19", "date = 2004-10-03");
            drop(recertify(nation, "burabay", &["aigul", "bolat"], &[change], &[]));
        }),
        (&["below-other-election"], &|nation| {
            let change = ("election.toml", "name = \"Party B\"", "name = \"Party C\"");
            drop(recertify(nation, "burabay", &["aigul", "bolat"], &[change], &[]));
        }),
        (&["below-altered"], &|nation| edit(&nation.join("below/burabay/results.csv"), ",200,100", ",100,200")),
        (&["below-altered"], &|nation| edit(&nation.join("below/burabay/record.json"), "[320,180]", "[180,320]")),
        (&["below-later"], &|nation| {
            let record = nation.join("below/burabay/record.json");
            edit(&record, "\"program\":\"saylau ", "\"recounts\":[],\"program\":\"saylau 99");
        }),
        (&["below-not-final"], &|nation| {
            let change = ("election.toml", "stations = 2", "stations = 3");
            recertify(nation, "burabay", &[], &[change], &["--provisional"]);
            sign(nation, "aigul");
            sign(nation, "bolat");
        }),
        (&["below-merged"], &|nation| {
            let changes = [("protocols.csv", "300,205,5,120,80", "300,2,0,1,1")];
            drop(recertify(nation, "burabay", &["aigul", "bolat"], &changes, &["--merge-small"]));
        }),
    ];
    for (codes, change) in cases {
        let nation = copy();
        change(nation.path());
        let mut found = blocking_codes(nation.path());
        // The rejected result's stations are also reported as missing.
        found.retain(|code| code != stations);
        assert_eq!(found, codes);
    }
}

#[test]
fn part_counts_once_and_replacement_supersedes_it() {
    let add = |nation: &Path, path: &str| {
        let file = nation.join("election.toml");
        let text = fs::read_to_string(&file).unwrap();
        let commission = text.lines().find(|line| line.starts_with("commission")).unwrap();
        edit(&file, "[[below]]", &format!("[[below]]\nresult = \"{path}\"\n{commission}\n\n[[below]]"));
    };
    let twice = copy();
    copy_result(&twice.path().join("below/burabay"), &twice.path().join("below/again"));
    add(twice.path(), "below/again");
    assert_eq!(blocking_codes(twice.path()), ["below-repeated"]);

    let replaced = copy();
    copy_result(&replaced.path().join("below/burabay"), &replaced.path().join("below/former"));
    let former = saylau_record::digest::sha256(&fs::read(replaced.path().join("below/former/record.json")).unwrap());
    let changes = [
        ("election.toml", "stations = 2", &*format!("stations = 2\nreplaces = \"{former}\"")),
        ("protocols.csv", "120,80", "119,81"),
    ];
    recertify(replaced.path(), "burabay", &["aigul", "bolat"], &changes, &[]);
    add(replaced.path(), "below/former");
    assert_eq!(blocking_codes(replaced.path()), ["below-replaced"]);

    let shared = copy();
    recertify(shared.path(), "burabay", &["aigul", "bolat"], &[("protocols.csv", "AKM,002", "AKM,003")], &[]);
    assert_eq!(blocking_codes(shared.path())[0], "station-repeated");
}

/// `SAYLAU_LEVELS=200` tests 10,000 stations in 200 results.
#[test]
fn many_results_equal_direct_count() {
    let districts: usize = std::env::var("SAYLAU_LEVELS").map_or(8, |number| number.parse().unwrap());
    let scratch = tempfile::tempdir().unwrap();
    let (whole, nation) = (scratch.path().join("whole"), scratch.path().join("nation"));
    let stations = (districts * 50).to_string();
    let words =
        ["generate", "fixtures/history/majilis-2004-lists", "--ballots", "none", "--stations", &stations, "--out"];
    let run = saylau(words.map(PathBuf::from).into_iter().chain([whole.clone()]));
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    let definition = fs::read_to_string(whole.join("election.toml")).unwrap();
    let register = fs::read_to_string(whole.join("stations.csv")).unwrap();
    let protocols = fs::read_to_string(whole.join("protocols.csv")).unwrap();
    let commission = fs::read_to_string(nation_commission()).unwrap();
    let commission =
        &commission[commission.find("[[commission.member]]").unwrap()..commission.find("[[contest]]").unwrap()];
    let mut above = definition[..definition.find("[[source]]").unwrap()].to_owned();
    // Stations are interleaved, because a district's rows need not be adjacent.
    let of = |text: &str, district: usize| {
        let mut lines = text.lines();
        let header = lines.next().unwrap();
        let own = lines.skip(district).step_by(districts);
        [header].into_iter().chain(own).fold(String::new(), |text, line| text + line + "\n")
    };
    for district in 0..districts {
        let (folder, out) = (scratch.path().join("district"), scratch.path().join("out"));
        fs::create_dir_all(&folder).unwrap();
        let own = definition.replacen("date =", &format!("part = \"District {district}\"\ndate ="), 1);
        let own = format!("{own}\n[commission]\nname = \"District {district}\"\n{commission}");
        fs::write(folder.join("election.toml"), own).unwrap();
        fs::write(folder.join("stations.csv"), of(&register, district)).unwrap();
        fs::write(folder.join("protocols.csv"), of(&protocols, district)).unwrap();
        let record = certify(&folder, &out, &["aigul", "bolat"], &[]);
        copy_result(&out, &nation.join(format!("below/{district}")));
        fs::remove_dir_all(out).unwrap();
        let commission = commission_sha256(&record.commission.unwrap()).unwrap();
        above.extend([
            "[[below]]\nresult = \"below/",
            &district.to_string(),
            "\"\ncommission = \"",
            &commission,
            "\"\n",
        ]);
    }
    fs::write(nation.join("election.toml"), above).unwrap();
    fs::write(nation.join("stations.csv"), register).unwrap();
    let from_below = certify(&nation, &scratch.path().join("from-below"), &[], &[]);
    let from_protocols = certify(&whole, &scratch.path().join("from-protocols"), &[], &[]);
    assert_eq!(from_below.roots, from_protocols.roots);
    assert_eq!(from_below.results, from_protocols.results);
    assert_eq!(from_below.findings, from_protocols.findings);
}

fn nation_commission() -> PathBuf {
    nation().join("districts/burabay/election.toml")
}
