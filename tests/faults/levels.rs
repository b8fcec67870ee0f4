//! Random sequences of recounts that pass from districts through regions to the nation, with trial runs and
//! interruptions.

use std::fs;

use saylau_testing::Like;
use serde_json::Value;

use crate::history::{FAULTS, Rng, Workdir};
use crate::{all_faults, has_strace};

const DISTRICTS: [&str; 4] = ["A", "B", "C", "D"];
const REGIONS: [&str; 2] = ["North", "South"];
const NATION: &str = "nation";

/// The votes at the one station of each district. All add up to an odd number, so there is no tie.
const CAST: [u64; 4] = [200, 200, 200, 201];

/// Signs the `number`th result of a commission with `inputs` added to its folder, perhaps after an interrupted run.
fn sign_next(dir: &Workdir, rng: &mut Rng, (name, number): (&str, &mut usize), inputs: &str) {
    let (former, out) = (format!("{name}{number}"), format!("{name}{}", *number + 1));
    *number += 1;
    let line = format!("certify {name}0-election {inputs} --out {out}");
    if rng.below(3) == 0 && has_strace() {
        dir.interrupt(&line, "rename", FAULTS[rng.below(2)], 1 + rng.below(4));
        dir.run_ok(&format!("verify {former} --inputs {name}0-election"));
    }
    dir.run_ok(&format!("{line} --key aigul"));
    dir.run_ok(&format!("verify {out} --former {former} --inputs {name}0-election"));
}

/// Returns a folder in which all seven commissions have signed a first result. Ash has 101 votes in each district.
fn first_results() -> Workdir {
    let dir = Workdir::new();
    let members = fs::read_to_string(dir.path("members.csv")).unwrap();
    let publish = |file: &str, parts: &[&str]| {
        let rows: Vec<_> = parts.iter().map(|part| format!("{part},{}\n", members.lines().nth(1).unwrap())).collect();
        dir.save(file, &format!("part,name,role,key\n{}", rows.concat()));
    };
    let sign = |name: &str, line: &str| {
        dir.run_ok(&format!("certify {line} --commission members.csv --key aigul --out {name}0"));
    };
    for (at, part) in DISTRICTS.iter().enumerate() {
        dir.save("votes.csv", &format!("station,invalid,Ash,Elm\n{},0,101,{}\n", at + 1, CAST[at] - 101));
        sign(part, &format!("votes.csv --kind president --date 2005-12-04 --part {part}"));
    }
    for (region, parts) in REGIONS.iter().zip(DISTRICTS.chunks(2)) {
        publish("lower.csv", parts);
        sign(region, &format!("{}0 {}0 --lower-commissions lower.csv --part {region}", parts[0], parts[1]));
    }
    publish("lower.csv", &REGIONS);
    sign(NATION, "North0 South0 --lower-commissions lower.csv");
    dir
}

fn winner(ash: [u64; 4]) -> &'static str {
    if ash.iter().sum::<u64>() * 2 > CAST.iter().sum() { "Ash" } else { "Elm" }
}

#[test]
fn protocol_reports_outcome_changes_since_replaced_result() {
    let seeds = if all_faults() { 20 } else { 2 };
    let mut seen = [false; 2];
    for seed in 0..seeds {
        let (dir, mut rng, mut ash) = (first_results(), Rng(seed), [101_u64; 4]);
        let (mut districts, mut regions, mut nation, mut acts) = ([0; 4], [0; 2], 0, Vec::new());
        for _ in 0..4 {
            let (before, region) = (winner(ash), rng.below(2));
            // The nation may see only the last of two results of a region, and a region the last of two recounts.
            for _ in 0..=rng.below(2) {
                let at = 2 * region + rng.below(2);
                let part = DISTRICTS[at];
                for _ in 0..=rng.below(2) {
                    let (old, step, act) = (ash[at], 1 + rng.below(6) as u64, format!("act-{}-", acts.len()));
                    ash[at] = if winner(ash) == "Ash" { old - step } else { old + step };
                    let rows = [("Ash", old, ash[at]), ("Elm", CAST[at] - old, CAST[at] - ash[at])];
                    let rows =
                        rows.map(|(name, old, new)| format!("2005-12-06,Chair,{act},{},{name},{old},{new}\n", at + 1));
                    let header = "date,author,reason,station,figure,old,new\n";
                    if rng.below(3) == 0 {
                        dir.save("recount.csv", &format!("{header}{}", rows[0]));
                        dir.run_ok(&format!("certify {part}0-election --corrections recount.csv --out trials/{act}"));
                    }
                    dir.save("recount.csv", &format!("{header}{}", rows.concat()));
                    sign_next(&dir, &mut rng, (part, &mut districts[at]), "--corrections recount.csv");
                    acts.push(format!("{} / {part}: Chair, 6 December 2005. Reason: {act}", REGIONS[region]));
                }
                let last = format!("{part}{}", districts[at]);
                sign_next(&dir, &mut rng, (REGIONS[region], &mut regions[region]), &last);
            }
            let last = format!("{}{}", REGIONS[region], regions[region]);
            sign_next(&dir, &mut rng, (NATION, &mut nation), &last);

            let record: Value = serde_json::from_slice(&dir.record(&format!("{NATION}{nation}"))).unwrap();
            assert_eq!(record["results"][0]["determinations"][0]["outcome"]["elected"][0], winner(ash), "seed {seed}");
            dir.run_ok(&format!("protocol {NATION}{nation} --lang en --out {nation}.html"));
            let protocol = fs::read_to_string(dir.path(&format!("{nation}.html"))).unwrap().replace('\u{a0}', " ");
            let is_changed = before != winner(ash);
            assert_eq!(protocol.contains_like(format!("@decided-outcome-was(outcome={before} [..])")), is_changed);
            assert_eq!(protocol.contains_like("@replaced-outcomes-same()"), !is_changed);
            assert!(acts.iter().all(|act| protocol.contains(act)), "seed {seed}: {acts:?}\n{protocol}");
            seen[usize::from(is_changed)] = true;
        }
    }
    assert_eq!(seen, [true; 2], "the seeds must both keep and change the winner");
}
