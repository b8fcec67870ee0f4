//! Tests that control figures detect missing or duplicated data.

use saylau::{Date, Input, Kind, Language};
use saylau_testing::stride;

use super::election::{Election, PRESIDENT, SENATE, workbook};

const NAMES: [&str; 4] = ["Ash", "Elm", "Oak", "invalid"];

const STATIONS: &str = "region,station,Ash,Elm,Oak,invalid\nNorth,7,40,30,20,1\nSouth,8,30,35,10,2\n";

/// Returns the lines of a file or sheet with two stations, in one of five layouts.
fn part(shape: usize, part: usize, votes: &[[usize; 4]]) -> Vec<String> {
    let header = [
        "station,Ash,Elm,Oak,invalid",
        "station,candidate,votes",
        "ballot,station,choice",
        "station,choice",
        "ballot,station,Ash,Elm,Oak",
    ];
    let mut lines = vec![header[shape].to_owned()];
    for (votes, station) in votes.iter().zip(101 + 2 * part..) {
        let named = NAMES.into_iter().zip(*votes);
        let each = named.clone().flat_map(|(name, votes)| std::iter::repeat_n(name, votes)).zip(1000 * station..);
        let marks = |name| ["Ash", "Elm", "Oak"].map(|own| if own == name { "1" } else { "0" }).join(",");
        match shape {
            0 => lines.push(format!("{station},{}", votes.map(|votes| votes.to_string()).join(","))),
            1 => lines.extend(named.map(|(name, votes)| format!("{station},{name},{votes}"))),
            2 => lines.extend(each.map(|(name, number)| format!("{number},{station},{name}"))),
            3 => lines.extend(each.map(|(name, _)| format!("{station},{name}"))),
            _ => lines.extend(each.map(|(name, number)| format!("{number},{station},{}", marks(name)))),
        }
    }
    lines
}

/// Certifies with a ballot paper and with control figures from the true `sums`, and returns the votes.
fn certified(parts: &[Vec<String>], as_sheets: bool, sums: [usize; 4]) -> Result<Vec<u64>, saylau::Error> {
    let file = |(lines, name): (&Vec<String>, char)| Input::bytes(&format!("{name}.csv"), lines.join("\n") + "\n");
    let inputs = if as_sheets {
        vec![Input::bytes("all.ods", workbook(parts, &["North", "South", "East", "West"]))]
    } else {
        parts.iter().zip('a'..).map(file).collect()
    };
    let election = saylau::Election::new(Kind::President, Date::constant(2005, 12, 4))
        .option("candidates", "Ash,Elm,Oak")
        .option("expect", format!("ballots={},invalid={}", sums.iter().sum::<usize>(), sums[3]));
    let result = inputs.into_iter().fold(election, saylau::Election::ballots).certify()?;
    Ok(result.reading().ballot_papers()[0].votes(Language::English).into_iter().map(|(_, votes)| votes).collect())
}

#[test]
fn dropped_duplicated_or_truncated_input_is_never_miscounted() {
    let mut state = 1998_u64;
    let mut below = |bound: usize| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(state >> 40).unwrap() % bound
    };
    for (shape, as_sheets) in (0..5).flat_map(|shape| [(shape, false), (shape, true)]).step_by(stride(3)) {
        let votes = [(); 6].map(|()| [20, 12, 4, 1].map(|least| least + below(least + 1)));
        let sums = [0, 1, 2, 3].map(|name| votes.iter().map(|votes| votes[name]).sum::<usize>());
        let right: Vec<u64> = sums[..3].iter().map(|sum| *sum as u64).collect();
        let whole: Vec<_> = votes.chunks(2).enumerate().map(|(at, votes)| part(shape, at, votes)).collect();
        assert_eq!(certified(&whole, as_sheets, sums).map_err(|error| error.to_string()), Ok(right.clone()), "{shape}");
        for damage in 0..18 / stride(3) {
            let (mut parts, at) = (whole.clone(), below(3));
            let row = 1 + below(parts[at].len() - 1);
            match damage % 6 {
                0 => _ = parts[at].remove(row),
                1 => parts[at].insert(row, whole[at][row].clone()),
                2 => parts[at][row].truncate(whole[at][row].len() - 1 - below(4)),
                3 => _ = parts.remove(at),
                4 => parts.push(whole[at].clone()),
                _ => parts[at].truncate(row),
            }
            assert!(certified(&parts, as_sheets, sums).ok().is_none_or(|votes| votes == right), "{parts:?}");
        }
    }
}

#[test]
fn mismatch_reports_size_and_place() {
    let election = |table: &str| Election::new(&PRESIDENT, STATIONS).and("--expect=b.csv", table);
    Election::new(&PRESIDENT, STATIONS).assert_stops(
        &["--expect=stations=3"],
        "@finding-control-figure-differs(expected=3, counted=2, figure=stations)",
    );
    Election::new(&PRESIDENT, STATIONS).assert_asks(&["--expect=ballots=1O"], "@invalid-expect-option()");
    election("Участок;Бюллетеней\n007;91\n008;77\nИтого;168\n")
        .assert_finds(&[], "@finding-rests-on(ballots=reconciled)");
    election("station,ballots\n7,91\n").assert_finds(&[], "@finding-rests-on(ballots=partly-reconciled)");
    election("station,ballots\n7,91\n8,77\n9,50\n")
        .assert_stops(&[], "Station 9. @finding-control-figure-differs(expected=50, counted=0, figure=ballots)");
    election("region,invalid\nnorth,1\nsouth,5\n").assert_stops(
        &[],
        "Region South. @finding-control-figure-differs(expected=5, counted=2, difference=3, figure=invalid)",
    );
    election("station,ballots\n7,9l\n").assert_asks(&[], "line 2");
    election("round,ballots\n2,100\n").assert_asks(&[], "@control-round-missing()");
    Election::new(&SENATE, "region,electors,Ash,Elm,invalid\nAkmola,100,45,14,1\n")
        .and("--expect=b.csv", "region,ballots\nAkmola,60\n")
        .assert_finds(&[], "@finding-rests-on(ballots=reconciled)");
}

#[test]
fn folder_keeps_control_figures_for_both_rounds() {
    let election = Election::new(&[], STATIONS).and("b.csv", "region,station,Ash,Elm\nNorth,7,45,41\nSouth,8,30,44\n");
    election.assert_prints(
        "init a.csv --kind=president --date=1999-01-10 --expect=ballots=186 --out=folder",
        "election.toml",
    );
    assert_eq!(election.run("certify folder").code, Some(3));
    election.assert_prints("certify folder --expect=ballots=168", "@finding-rests-on(ballots=reconciled)");
    election.assert_prints(
        "certify folder --second-round=b.csv --second-date=1999-01-24 --expect=ballots=160",
        "@finding-rests-on(ballots=reconciled)",
    );
}

#[test]
fn suggested_command_accepts_all_findings() {
    let election = Election::new(&PRESIDENT, "station,Ash,Elm,invalid,ballots\n1,60,39,1,100\n2,50,41,2,94\n");
    let accepted = "--accept control-figure-differs --accept boxes-not-accounted --reason TEXT";
    election.assert_stops(&["--expect=ballots=200"], accepted);
    election.assert_finds(
        &accepted.split(' ').chain(["--expect=ballots=200"]).collect::<Vec<_>>(),
        "@finding-rests-on(ballots=not-reconciled)",
    );
}
