//! Tests backward compatibility with `fixtures/released/`, which has results and election folders from every release.

use std::collections::BTreeSet;
use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};

use saylau_record::digest::sha256;
use saylau_report::Fault;
use saylau_tally::election::Election;
use saylau_testing::{Like, stride};
use serde_json::Value;
use tempfile::TempDir;

use crate::program::{Run, fixtures, saylau, saylau_in};

/// Copies `part` of `fixtures/released/`, which may be `""` for all of it. Each result gets the `verify.html` of its
/// release.
pub(crate) fn released(part: &str) -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    copy(&fixtures().join("released").join(part), &folder.path().join(part));
    for record in
        find(folder.path(), "record.json").iter().filter(|record| record.with_file_name("report.html").exists())
    {
        let result = record.parent().unwrap();
        let release = result.ancestors().find(|folder| folder.join("verify.html").is_file()).unwrap();
        fs::copy(release.join("verify.html"), result.join("verify.html")).unwrap();
    }
    folder
}

fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).unwrap();
    for entry in fs::read_dir(from).unwrap() {
        let (path, to) = (entry.as_ref().unwrap().path(), to.join(entry.unwrap().file_name()));
        if path.is_dir() {
            copy(&path, &to);
        } else {
            fs::copy(&path, &to).unwrap();
        }
    }
}

/// Returns every file with this name under a folder, sorted.
fn find(folder: &Path, name: &str) -> Vec<PathBuf> {
    let mut paths: Vec<_> = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    let below = |path: PathBuf| if path.is_dir() { find(&path, name) } else { vec![path] };
    paths.into_iter().flat_map(below).filter(|path| path.ends_with(name)).collect()
}

/// Returns the records of all right results, except those that are inputs of an election folder.
fn records(folder: &Path) -> Vec<PathBuf> {
    let mut records = find(folder, "record.json");
    records.retain(|record| !record.ancestors().any(|folder| folder.ends_with("election/below")));
    records.retain(|record| !record.to_string_lossy().contains("faulty-"));
    records
}

/// Returns the election folder of a result.
fn inputs(result: &Path) -> PathBuf {
    let beside = result.parent().unwrap();
    let named = ["election", "vote"].map(|name| beside.join(name));
    named.into_iter().find(|folder| folder.is_dir()).unwrap_or_else(|| beside.to_owned())
}

fn verify(result: &Path, more: &[&str]) -> Run {
    let inputs = inputs(result);
    let all = ["verify", "--lang", "en", result.to_str().unwrap(), "--inputs", inputs.to_str().unwrap()];
    saylau(all.iter().chain(more))
}

/// Runs the program and asserts that it succeeds.
fn run_ok<A: AsRef<OsStr>>(arguments: impl IntoIterator<Item = A>) -> Run {
    let run = saylau(arguments);
    assert_eq!(run.code, Some(0), "{}{}", run.stdout, run.stderr);
    run
}

fn edit(file: &Path, from: &str, to: &str) {
    let text = fs::read_to_string(file).unwrap();
    assert!(text.contains(from), "{}: {from}", file.display());
    fs::write(file, text.replacen(from, to, 1)).unwrap();
}

/// Updates the digest of a changed file in every list that has its old digest.
fn reseal(result: &Path, name: &str, old: &[u8]) {
    let digests = [old, &fs::read(result.join(name)).unwrap()].map(sha256);
    for list in ["record.json", "outputs.sha256"].map(|list| result.join(list)) {
        let text = fs::read_to_string(&list).unwrap();
        fs::write(list, text.replace(&digests[0], &digests[1])).unwrap();
    }
}

/// If the current version has been released, its report and `verify.html` must be byte-identical to the stored ones.
/// Raise the version in `Cargo.toml` before changing them.
#[test]
fn released_results_audits_and_proofs_verify() {
    let folder = released("");
    let (mut wrong, mut opened) = (Vec::new(), 0);
    let mut hold = |file: &Path, run: &Run| {
        opened += 1;
        if run.code != Some(0) {
            wrong.push(format!("{}\n{}{}", file.strip_prefix(&folder).unwrap().display(), run.stdout, run.stderr));
        }
    };
    for record in records(folder.path()).into_iter().step_by(stride(5)) {
        let result = record.parent().unwrap();
        hold(result, &verify(result, &[]));
        // The report can be regenerated, and is then compared.
        hold(result, &saylau(["page".as_ref(), result.as_os_str()]));
        let run = verify(result, &[]);
        hold(result, &run);
        assert!(!run.stdout.contains_like("@check-not-checked()"), "{}", run.stdout);
    }
    for audit in find(folder.path(), "audit.json") {
        hold(&audit, &saylau(["verify".as_ref(), audit.parent().unwrap().as_os_str()]));
    }
    for proof in find(folder.path(), "proof.json") {
        let result = proof.with_file_name("result");
        hold(&proof, &saylau(["verify".as_ref(), proof.as_os_str(), "--record".as_ref(), result.as_os_str()]));
    }
    assert!(opened > 90 / stride(5), "only {opened} were opened");
    let why = "Where a page of this version differs, it is released: raise the version (CONTRIBUTING.md, To release).";
    assert!(wrong.is_empty(), "{}\n{why}", wrong.join("\n"));
}

#[test]
fn results_that_show_more_than_new_ones_verify() {
    let folder = released("0.8.0");
    let kind = |name: &str| folder.path().join("0.8.0").join(name);
    for name in ["quoted-ballots", "weights-of-a-station"] {
        let run = verify(&kind(name).join("result"), &[]);
        assert_eq!(run.code, Some(0), "{name}\n{}{}", run.stdout, run.stderr);
    }
    // A new result of the same folder quotes no ballot, and names no file of one.
    let quoted = kind("quoted-ballots");
    assert_eq!(saylau_in(&quoted, ["certify", "election", "--out", "again"]).code, Some(0));
    let [old, new] = ["result", "again"].map(|out| fs::read_to_string(quoted.join(out).join("record.json")).unwrap());
    for text in ["Thorn", "Briar", "Sloe", "alder.csv"] {
        assert!(old.contains(text) && !new.contains(text), "{text}");
    }
}

/// The right outcome of the result in `0.7.0/faulty-CODE`, for the code of each fault.
const RIGHT_OUTCOMES: [(&str, &str); 6] = [
    // Elm has the votes of sumaya@, summer@ and cy@, and Ash has two.
    ("ballots-taken-for-totals", "@headline-elected(option=Elm)"),
    // Marsh has 270 of 9,120 votes and misses 5 %. Sainte-Laguë gives Hill, with 4,050 against 4,800, 14 of 30 seats.
    ("list-share-of-ballots", "Hill\u{a0}— 14"),
    // 0.7 × 4,900 × 145 / 84,900 is 5.86.
    ("one-list-quota", "@headline-seats(option=River, seats=140)"),
    // In the runoff, Ash has 380 of 1,000 votes and needed 40 %.
    ("conditions-of-1998", "@outcome-not-elected()"),
    // A ruling elected Ash after a tied runoff for President.
    ("ruling-against-law", "@outcome-repeat-election()"),
    // In 2007, an amendment had a majority in one of three regions and needed two.
    ("rule-out-of-place", "@outcome-not-adopted-for()"),
];

#[test]
fn wrong_result_is_unaltered_and_fails_with_the_right_outcome() {
    // `certify/refusals.rs` tests the first fault.
    let codes = ["refusal-elected"].into_iter().chain(RIGHT_OUTCOMES.map(|(code, _)| code)).chain(MISREADINGS);
    assert_eq!(codes.collect::<Vec<_>>(), Fault::ALL.map(Fault::code));
    let (folder, changelog) = (released("0.7.0"), include_str!("../../CHANGELOG.md"));
    for (code, outcome) in RIGHT_OUTCOMES {
        assert!(changelog.contains(&format!("| `{code}` |")), "{code} is not in the changelog");
        let result = folder.path().join(format!("0.7.0/faulty-{code}/result"));
        let run = verify(&result, &[]);
        assert_eq!(run.code, Some(1), "{}{}", run.stdout, run.stderr);
        assert!(run.stdout.starts_like("@verdict-wrong(program=saylau 0.7.0)"), "{}", run.stdout);
        assert!(run.stdout.contains_like(format!("@fault-{code}()")), "{}", run.stdout);
        assert!(run.stdout.contains_like(outcome), "{}", run.stdout);
        let json: Value = serde_json::from_str(&verify(&result, &["--json"]).stdout).unwrap();
        assert_eq!((&json["passed"], &json["fault"]["code"]), (&false.into(), &code.into()));

        // Only dropped ballots need the inputs.
        let alone = saylau(["verify".as_ref(), result.as_os_str()]);
        assert_eq!(alone.code, Some(i32::from(code != "ballots-taken-for-totals")), "{}", alone.stdout);

        let (election, again) = (inputs(&result), result.with_file_name("again"));
        let certify = ["certify".as_ref(), election.as_os_str(), "--out".as_ref(), again.as_os_str()];
        let toml = std::fs::read_to_string(election.join("election.toml")).unwrap();
        if let Some((rest, _)) = toml.split_once("[[decision]]") {
            assert_eq!(saylau(certify).code, Some(2));
            std::fs::write(election.join("election.toml"), rest).unwrap();
        }
        // The files of that amendment have only three regions.
        let accept = if code == "rule-out-of-place" { "--accept regions-not-listed --reason Complete" } else { "" };
        let run = run_ok(certify.into_iter().chain(accept.split_whitespace().map(OsStr::new)));
        assert!(run.stdout.contains_like(outcome), "{}", run.stdout);
        assert!(verify(&result, &[]).stdout.starts_like("@verdict-wrong()"));
    }
}

/// The codes of the faults in `0.8.0/faulty-CODE`, whose files were misread.
const MISREADINGS: [&str; 5] =
    ["answers-added-up", "names-joined", "filter-value-split", "home-voters-left-out", "missing-value-counted"];

#[test]
fn misread_result_opens_and_its_inputs_name_the_fault() {
    let (folder, changelog) = (released("0.8.0"), include_str!("../../CHANGELOG.md"));
    for code in MISREADINGS {
        assert!(changelog.contains(&format!("| `{code}` |")), "{code} is not in the changelog");
        let result = folder.path().join(format!("0.8.0/faulty-{code}/result"));
        run_ok(["verify".as_ref(), result.as_os_str()]);
        let run = verify(&result, &[]);
        assert_eq!(run.code, Some(1), "{}{}", run.stdout, run.stderr);
        assert!(run.stdout.starts_like("@verdict-wrong(program=saylau 0.8.0)"), "{}", run.stdout);
        assert!(run.stdout.contains_like(format!("@fault-{code}()")), "{}", run.stdout);

        // The folder has the fault in its `election.toml`, and must not repeat it.
        let (election, again) = (inputs(&result), result.with_file_name("again"));
        let run = saylau(["certify".as_ref(), election.as_os_str(), "--out".as_ref(), again.as_os_str()]);
        assert_eq!(run.code, Some(2), "{code}: {}{}", run.stdout, run.stderr);
    }
}

#[test]
fn altered_wrong_result_is_not_called_unaltered() {
    let folder = released("0.7.0");
    let result = folder.path().join("0.7.0/faulty-ballots-taken-for-totals/result");
    edit(&inputs(&result).join("s.csv"), "bo@example.org,1", "bo@example.org,2");
    assert!(verify(&result, &[]).stdout.starts_like("@verdict-failed()"));
}

#[test]
fn verify_reports_uncompared_original() {
    const CAVEAT: &str = "@standing-copy-not-compared()";
    let folder = released("");
    for record in records(folder.path()).into_iter().step_by(stride(5)) {
        let result = record.parent().unwrap();
        let definition = fs::read_to_string(inputs(result).join("election.toml")).unwrap_or_default();
        let output = run_ok(["verify".as_ref(), result.as_os_str()]).stdout;
        assert_eq!(output.contains_like(CAVEAT), definition.contains("[[original]]"), "{}: {output}", result.display());
    }

    let election = folder.path().join("32fabe17/drafted-06/election");
    let copy = fs::read_to_string(election.join("roll.csv")).unwrap();
    fs::write(election.join("roll.csv"), copy.trim_end().rsplit_once('\n').unwrap().0.to_owned() + "\n").unwrap();
    let altered = election.with_file_name("altered");
    run_ok(["certify".as_ref(), election.as_os_str(), "--out".as_ref(), altered.as_os_str()]);
    let output = verify(&altered, &[]).stdout;
    assert!(output.starts_like("@verdict-from-copy()") && output.contains_like(CAVEAT), "{output}");
    assert!(verify(&altered, &["--json"]).stdout.contains("\"counts_copy\":true"));
}

type Change = fn(&Path, &Path);

/// Modifications of a result (the first folder) or its election, with the text that reports each. They also update the
/// changed file's digest.
const CHANGES: [(&str, &str, Change); 6] = [
    ("a vote", "sums[0]", |result, _| {
        let old = fs::read(result.join("results.csv")).unwrap();
        edit(
            &result.join("results.csv"),
            "20,360,240\nlists,station,,nation,1,1,620,20,360,240",
            "20,240,360\nlists,station,,nation,1,1,620,20,240,360",
        );
        reseal(result, "results.csv", &old);
    }),
    ("an outcome", "outcome", |result, _| {
        let old = fs::read(result.join("record.json")).unwrap();
        let text = String::from_utf8(old.clone()).unwrap();
        fs::write(result.join("record.json"), text.replace("\"a\",\"seats\":6", "\"a\",\"seats\":7")).unwrap();
        reseal(result, "record.json", &old);
    }),
    (
        "a value of the law",
        "@check-difference(place=[..]edition.parameters[0].value, expected=\"7\", found=\"5\")",
        |result, _| {
            let old = fs::read(result.join("record.json")).unwrap();
            edit(&result.join("record.json"), "\"value\":\"7\"", "\"value\":\"5\"");
            reseal(result, "record.json", &old);
        },
    ),
    ("a row of an input", "sources, SHA-256 by path", |_, election| {
        edit(&election.join("protocols.csv"), "360", "361");
    }),
    ("a signature", "signatures/bolat.sig", |result, _| {
        fs::copy(result.join("signatures/daniyar.txt.sig"), result.join("signatures/bolat.sig")).unwrap();
    }),
    ("a record, by one that the same people signed", "signatures/aigul.sig", |result, _| {
        let old = fs::read(result.join("record.json")).unwrap();
        let other = if result.ends_with("754e451/signed/result") { "f5c453a" } else { "754e451" };
        let record = fixtures().join("released").join(other).join("signed/result/record.json");
        fs::copy(record, result.join("record.json")).unwrap();
        reseal(result, "record.json", &old);
    }),
];

#[test]
fn tampering_with_released_result_is_detected() {
    for release in ["754e451", "f5c453a"] {
        for (changed, named, change) in CHANGES {
            let folder = released(release);
            let signed = folder.path().join(release).join("signed");
            let result = signed.join("result");
            change(&result, &signed.join("election"));
            let run = verify(&result, &[]);
            let first = run.stdout.lines().skip_while(|line| !line.starts_with('✗')).nth(1).unwrap_or_default();
            assert_eq!(run.code, Some(1), "{release}, {changed}: {}{}", run.stdout, run.stderr);
            assert!(run.stdout.contains_like(named), "{release}, {changed}: {first}");
            assert!(!run.stdout.contains("wins"), "what a record says that does not hold is not repeated");
        }
    }
}

#[test]
fn result_of_another_release_must_have_the_status_that_its_inputs_give() {
    let scratch = tempfile::tempdir().unwrap();
    fs::write(scratch.path().join("votes.csv"), "station,Ash,Elm,invalid\n1,500,480,10\n").unwrap();
    let run = |line: &str| saylau_in(&scratch, line.split(' '));
    let certify = "certify votes.csv --kind president --date 2005-12-04";
    assert_eq!(run(&format!("{certify} --expect ballots=9000 --provisional --out true")).code, Some(0));
    assert_eq!(run(&format!("{certify} --out forged")).code, Some(0));
    // The final result claims the inputs of the provisional one, and an earlier release.
    let [forged, genuine] = ["forged", "true"].map(|name| scratch.path().join(name));
    let json = |result: &Path| serde_json::from_slice::<Value>(&fs::read(result.join("record.json")).unwrap()).unwrap();
    let (old, mut record) = (fs::read(forged.join("record.json")).unwrap(), json(&forged));
    (record["sources"], record["program"]) = (json(&genuine)["sources"].take(), "saylau 0.7.0".into());
    fs::write(forged.join("record.json"), saylau_record::canonical::to_bytes(&record, "record.json").unwrap()).unwrap();
    reseal(&forged, "record.json", &old);
    for (name, from) in [("inputs.sha256", genuine), ("verify.html", fixtures().join("released/0.7.0"))] {
        let (old, old_record) = (fs::read(forged.join(name)).unwrap(), fs::read(forged.join("record.json")).unwrap());
        fs::copy(from.join(name), forged.join(name)).unwrap();
        reseal(&forged, name, &old);
        reseal(&forged, "record.json", &old_record);
    }
    assert_eq!(run("verify forged").code, Some(0), "{}", run("verify forged").stdout);
    let refused = run("verify forged --inputs true-election");
    assert!(refused.code == Some(1) && refused.stdout.contains("blocking"), "{}", refused.stdout);
}

#[test]
fn newer_version_is_distinguished_from_tampering() {
    let folder = released("f5c453a");
    // A newer version writes every file that this one does, so start from a new result.
    let result = folder.path().join("f5c453a/lists-2004/new");
    run_ok([Path::new("certify"), &inputs(&result), Path::new("--out"), &result]);
    let change = |from: &str, to: &str| {
        let old = fs::read(result.join("record.json")).unwrap();
        edit(&result.join("record.json"), from, to);
        reseal(&result, "record.json", &old);
    };
    // A newer record can be fully checked if it has no unknown fields.
    change(saylau_record::release::PROGRAM, "saylau 99.0.0");
    let run = verify(&result, &[]);
    assert!(
        run.code == Some(0) && run.stdout.contains_like("\n@headline-seats(option=Otan, seats=7)"),
        "{}{}",
        run.stdout,
        run.stderr
    );
    change("\"provisional\":false", "\"provisional\":false,\"recounts\":[]");
    let result = result.to_str().unwrap();
    for arguments in [&["verify", result][..], &["diff", result, result], &["export", result, "--out", "export"]] {
        let run = saylau(arguments);
        assert_eq!((run.code, run.stdout.as_str()), (Some(2), ""), "{arguments:?}: {}", run.stderr);
        let output = format!(
            "@written-by-newer-version(path=[..]record.json, program=saylau 99.0.0, current={})",
            saylau_record::release::PROGRAM
        );
        assert!(run.stderr.contains_like(&output), "{arguments:?}: {}", run.stderr);
    }
}

#[test]
fn released_results_work_with_current_commands() {
    for release in ["754e451", "f5c453a"] {
        let folder = released(release);
        let at = |path: &str| folder.path().join(release).join(path).into_os_string().into_string().unwrap();
        let (signed, election, now) = (at("signed/result"), at("signed/election"), at("now"));
        let record = fs::read(at("signed/result/record.json")).unwrap();
        run_ok(["certify", &election, "--out", &now]);
        let run = run_ok(["diff", &signed, &now]);
        assert!(run.stdout.contains_like("@state-certified(signed=4, members=7)"), "{}", run.stdout);
        run_ok(["export", &signed, "--out", &at("export")]);
        run_ok(["prove", &signed, "1", "--out", &at("station.json")]);
        run_ok(["verify", &at("station.json"), "--record", &signed]);
        run_ok(["audit", "plan", &signed]);
        let key = fixtures().join("oddities/a-commission-of-seven/keys/zhanar");
        run_ok(["sign", &signed, "--key", key.to_str().unwrap()]);
        let commission = at("signed/election/election.toml");
        let run =
            run_ok(["verify", &signed, "--inputs", &election, "--commission", &commission, "--require-certified"]);
        assert!(run.stdout.contains_like("@signatures-enough(signed=5, members=7)"), "{}", run.stdout);
        assert_eq!(fs::read(at("signed/result/record.json")).unwrap(), record);

        let later = at("lists-2004/election/election.toml");
        edit(Path::new(&later), "date = 2004-09-19", "date = 2004-09-20\nprevious = \"before\"");
        copy(Path::new(&at("lists-2004/result")), Path::new(&at("lists-2004/election/before")));
        run_ok(["certify", &at("lists-2004/election"), "--out", &at("later")]);
        assert!(
            fs::read_to_string(at("later/record.json"))
                .unwrap()
                .contains(&sha256(&fs::read(at("lists-2004/result/record.json")).unwrap()))
        );
    }
}

/// Returns the path of every key, and the type of every non-null value.
fn keys(value: &Value, path: &str) -> BTreeSet<String> {
    let typed = |name: &str| BTreeSet::from([format!("{path} as {name}")]);
    match value {
        Value::Object(members) => {
            let paths = members.iter().map(|(name, inner)| (format!("{path}.{name}"), inner));
            paths.flat_map(|(path, inner)| keys(inner, &path).into_iter().chain([path])).collect()
        }
        Value::Array(items) => items.iter().flat_map(|inner| keys(inner, &format!("{path}[]"))).collect(),
        Value::Null => BTreeSet::new(),
        Value::Bool(_) => typed("truth"),
        Value::Number(_) => typed("number"),
        Value::String(_) => typed("text"),
    }
}

/// Returns the names and votes of each contest.
fn votes(printed: &Value) -> BTreeSet<BTreeSet<String>> {
    let contests = printed["contests"].as_array().into_iter().flatten();
    let options = contests.map(|contest| contest["options"].as_array().into_iter().flatten());
    options.map(|options| options.map(|one| format!("{} {}", one["name"], one["votes"])).collect()).collect()
}

#[test]
fn released_json_keys_are_still_present() {
    for (release, lines) in [("a50d1edf", 10), ("54a2a695", 11), ("b5242833", 9), ("4bcaa01f", 7), ("32fabe17", 4)] {
        // `bench` writes beside its inputs.
        let copy = released(&format!("{release}/json"));
        let folder = copy.path().join(release).join("json");
        let calls = fs::read_to_string(folder.join("calls.txt")).unwrap();
        assert_eq!(calls.lines().count(), lines);
        for (call, printed) in calls.lines().map(|line| line.split_once(" > ").unwrap()) {
            // `inspect` no longer prints column statistics.
            if call.starts_with("saylau inspect") {
                continue;
            }
            let in_folder = |word: &str| if folder.join(word).is_file() { folder.join(word) } else { word.into() };
            // A lot has a date only if one is stated.
            let call = call.replace("--lot ", "--decided-on 1999-01-10 --lot ");
            // A file without rows is a question, and this is its answer.
            let call = call.replace("south.csv", "south.csv --skip file=south.csv");
            let call = call.replace(" --reading 1", "");
            // Some of the files have a row that is not counted, which gives exit code 3.
            let run = saylau(call.split(' ').skip(1).map(in_folder));
            assert!(matches!(run.code, Some(0 | 3)), "{call}: {}", run.stderr);
            let now: Value = serde_json::from_str(&run.stdout).unwrap();
            let then: Value = serde_json::from_slice(&fs::read(folder.join(printed)).unwrap()).unwrap();
            let mut lost: Vec<String> = keys(&then, "").difference(&keys(&now, "")).cloned().collect();
            // Documented headers are no assumption, and an empty list shows no keys of its entries.
            if now["assumed"].as_array().is_some_and(Vec::is_empty) {
                let of_assumptions =
                    [".assumed[]", ".findings[].values.kk", ".findings[].values.ru", ".findings[].values.en"];
                lost.retain(|key| !of_assumptions.iter().any(|prefix| key.starts_with(prefix)));
            }
            // Settings that decide the outcome are no values of a finding.
            lost.retain(|key| {
                !key.contains(".values.edition") && !key.contains(".values.quorum") && !key.contains(".values.lists")
            });
            lost.retain(|key| !(call.contains("south.csv") && key.starts_with(".read.loose_ends[]")));
            assert_eq!((lost, votes(&now)), (Vec::new(), votes(&then)), "{call}");
        }
    }
}

#[test]
fn first_version_mapping_names_are_preserved() {
    let table = fixtures().join("released/a50d1edf/json/wide.csv");
    let run = run_ok(["tally", table.to_str().unwrap(), "--format", "json"]);
    let printed: Value = serde_json::from_str(&run.stdout).unwrap();
    assert_eq!(printed["sources"][0]["mappings"], serde_json::json!([0]));
}

#[test]
fn migrated_record_equals_a_new_count() {
    let copy = released("32fabe17");
    for name in ["quorum/result", "lists/result", "named-law/result", "nation/result-3"] {
        let result = copy.path().join("32fabe17").join(name);
        let old = saylau_record::record::read_record_at(&result).unwrap();
        let folder = saylau_sources::input::InputPath::on_disk(&inputs(&result));
        let files = saylau_ingest::Files::new(saylau_ingest::Digests::Compute);
        let loaded = saylau_ingest::load_folder(&folder, &files, &saylau_job::load_options()).unwrap();
        let decided = saylau_job::Decided::from_loaded(&folder, loaded, None).unwrap();
        let documents = saylau_report::Documents::of(&decided.certification(false).unwrap()).unwrap();
        let new = documents.record();
        assert_eq!((&old.election, &old.lists, &old.deputies), (&new.election, &new.lists, &new.deputies), "{name}");
        assert_eq!((&old.parts, &old.earlier), (&new.parts, &new.earlier), "{name}");
        let Election { edition, contests, .. } = &old.election;
        let has_settings = edition.is_some() || contests[0].quorum.is_some() || contests[0].lists.is_national();
        assert!(has_settings || !(old.deputies.is_empty() || old.parts.corrections.is_empty()), "{name}");
    }
}
