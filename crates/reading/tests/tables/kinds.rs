//! Tables in which little distinguishes elections, candidates or places: a small table for each case.

use std::fmt::Write;

use crate::{is, leaders, results};

#[test]
fn whoever_stands_alone_at_polling_stations_has_votes() {
    let rows = "Precinct,Ann Ash\nP1,412\nP2,305\nP3,288\n";
    is(&leaders(&format!("2024 General Election Results,\n{rows}")), &[("", "Ann Ash", 1005)]);
    assert!(results("counts.csv", rows).is_err(), "nothing says that these are votes");
    let valid = "station,registered voters,valid,Ann Ash\n1,290,151,151\n2,207,94,94\n3,258,121,121\n";
    is(&leaders(valid), &[("", "Ann Ash", 366)]);
}

#[test]
fn of_preliminary_and_final_figures_the_final_ones_count() {
    let mut table = "district,type,type fr,candidate,votes\n".to_owned();
    for (district, more) in [("Elm", 0), ("Fir", 41)] {
        for (stage, french, off) in [("preliminary", "préliminaires", 9), ("validated", "validés", 0)] {
            let (ash, birch) = (812 + more + off, 790 + more);
            let _ = write!(
                table,
                "{district},{stage},{french},Ann Ash {district},{ash}\n{district},{stage},{french},Bo Birch {district},{birch}\n"
            );
        }
    }
    is(&leaders(&table), &[("Elm", "Ann Ash Elm", 812), ("Fir", "Ann Ash Fir", 853)]);
}

#[test]
fn a_number_may_tell_rounds_apart() {
    let mut table = "candidate,state,turn,votes\n".to_owned();
    for (state, more) in [("Acre", 0), ("Bahia", 31), ("Ceara", 47), ("Para", 112), ("Piaui", 5)] {
        for (name, first, second) in [("Ann Hill", 812, 1190), ("Bo Lake", 790, 1011), ("Cy Moor", 610, 0)] {
            let _ = writeln!(table, "{name},{state},1,{}", first + more);
            if second > 0 {
                let _ = writeln!(table, "{name},{state},2,{}", second + more);
            }
        }
    }
    is(&leaders(&table), &[("1", "Ann Hill", 4255), ("2", "Ann Hill", 6145)]);
}

#[test]
fn a_column_for_each_year_holds_an_election() {
    let long =
        "region;party;2018;2022\nNorth;Red;4120;3811\nNorth;Blue;3830;..\nSouth;Red;1890;1540\nSouth;Blue;2950;3302\n";
    let found = results("t.csv", &format!("Votes by year\n{long}")).expect("the title says that these are votes");
    assert_eq!(found["2018"], [("Red".to_owned(), 6010), ("Blue".to_owned(), 6780)]);
    assert_eq!(found["2022"], [("Red".to_owned(), 5351), ("Blue".to_owned(), 3302)]);
    let mut wide = "town,valid_2017,ash_2017,birch_2017,valid_2022,ash_2022,birch_2022\n".to_owned();
    for (town, (ash, birch)) in [(412, 391), (305, 377), (288, 140), (190, 233), (512, 478)].into_iter().enumerate() {
        let _ = writeln!(wide, "T{town},{},{ash},{birch},{},{},{}", ash + birch, ash + birch + 19, birch + 12, ash + 7);
    }
    is(&leaders(&wide), &[("2017", "ash_2017", 1707), ("2022", "birch_2022", 1742)]);
}

#[test]
fn a_column_that_lists_lines_of_a_protocol_names_the_choices() {
    let mut table = "town,line,votes\n".to_owned();
    for (town, ash, birch) in [("Elk", 412, 391), ("Fox", 305, 377), ("Gnu", 288, 140)] {
        let valid = ash + birch;
        let _ = write!(
            table,
            "{town},No of registered electors,{}\n{town},Ann Ash,{ash}\n{town},Bo Birch,{birch}\n",
            2 * valid
        );
        let _ = write!(table, "{town},Total no of votes polled,{}\n{town},No of rejected votes,11\n", valid + 11);
    }
    is(&leaders(&table), &[("", "Ann Ash", 1005)]);
}

#[test]
fn a_header_may_name_the_columns_of_the_first_alone() {
    let table = "town;Nom;Voix;% Voix;;;\nA;ASH;12;41,4;BIRCH;17;58,6\nB;BIRCH;9;45,0;ASH;11;55,0\nC;ASH;31;60,8;BIRCH;20;39,2\n";
    is(&leaders(table), &[("", "ASH", 54)]);
}

#[test]
fn a_header_may_name_a_column_more_than_there_is() {
    let rows = "A,Ann Ash,Red,12\nA,Bo Birch,Blue,17\nB,Ann Ash,Red,31\nB,Bo Birch,Blue,9\n";
    is(&leaders(&format!("place,candidate,party,votes,remark\n{rows}")), &[("", "Ann Ash", 43)]);
}

#[test]
fn names_may_stand_below_one_merged_cell() {
    let mut table = "town,votes of the candidates,,all valid,spoilt,all\n,Ann Ash,Bo Birch,,,\n".to_owned();
    for (town, (ash, birch)) in [(412, 391), (305, 377), (288, 140), (190, 233)].into_iter().enumerate() {
        let _ = writeln!(table, "T{town},{ash},{birch},{},{},{}", ash + birch, 9 + town, ash + birch + 9 + town);
    }
    is(&leaders(&table), &[("", "Ann Ash", 1195)]);
}

#[test]
fn districts_that_are_numbered_anew_in_each_region_are_others() {
    let mut table = "region,constituency,Red,Blue,spoilt\n".to_owned();
    for (region, more) in [("Ain", 0), ("Aisne", 40), ("Allier", 17)] {
        for (district, (red, blue)) in (1..).zip([(412, 391), (305, 377)]) {
            let _ = writeln!(table, "{region},{district},{},{blue},5", red + more);
        }
    }
    let found = leaders(&table);
    assert_eq!(found.len(), 6, "{found:?}");
}

#[test]
fn a_total_without_a_region_is_held_against_all() {
    let mut table = "precinct,number,party,votes\nAll,0,Red,1707\nAll,0,Blue,1619\n".replace("All", "Total");
    for (number, (red, blue)) in (1..).zip([(412, 391), (305, 377), (288, 140), (190, 233), (512, 478)]) {
        let _ = write!(table, "P{number},{number},Red,{red}\nP{number},{number},Blue,{blue}\n");
    }
    is(&leaders(&table), &[("", "Red", 1707)]);
}

#[test]
fn a_sum_with_slips_is_known_by_how_it_is_written() {
    let (mut table, mut red, mut blue) = ("town,station,Red,Blue,spoilt\n".to_owned(), 0, 0);
    for town in 0..6 {
        let votes: Vec<(u32, u32)> =
            (0..4).map(|station| (310 + 37 * town + 11 * station, 290 + 23 * station)).collect();
        let sums = votes.iter().fold((0, 0), |sum, votes| (sum.0 + votes.0, sum.1 + votes.1));
        (red, blue) = (red + sums.0, blue + sums.1);
        let slip = if town == 3 { 5 } else { 0 };
        let _ = writeln!(table, "T{town},,{},{},8", sums.0 + slip, sums.1);
        for (station, (red, blue)) in votes.into_iter().enumerate() {
            let _ = writeln!(table, "T{town},S{station},{red},{blue},2");
        }
    }
    let found = results("results.csv", &table).expect("each town is the sum of its stations");
    assert_eq!(found[""], [("Red".to_owned(), u64::from(red)), ("Blue".to_owned(), u64::from(blue))]);
}

#[test]
fn provinces_districts_and_towns_of_one_nation_are_not_added() {
    let mut table = "code,party,votes\n".to_owned();
    let towns: Vec<(u32, u32)> = (0..24).map(|town| (900 + 37 * town, 700 + 53 * (town % 7))).collect();
    let sum = |towns: &[(u32, u32)]| towns.iter().fold((0, 0), |sum, votes| (sum.0 + votes.0, sum.1 + votes.1));
    let mut put = |code: String, (red, blue): (u32, u32)| {
        let _ = write!(table, "{code},Red,{red}\n{code},Blue,{blue}\n");
    };
    put("N".to_owned(), sum(&towns));
    // Three provinces, and districts listed apart from their towns; not every town is in a district.
    (0..3).for_each(|at| put(format!("P{at}"), sum(&towns[8 * at..8 * at + 8])));
    (0..6).for_each(|at| put(format!("D{at}"), sum(&[towns[at], towns[at + 6], towns[at + 12]])));
    towns.iter().enumerate().for_each(|(at, votes)| put(format!("T{at}"), *votes));
    let found = results("results.csv", &table);
    let all = u64::from(sum(&towns).0);
    assert!(found.as_ref().is_err() || found.as_ref().is_ok_and(|found| found[""][0].1 == all), "{found:?}");
}

#[test]
fn nobody_has_more_votes_than_all() {
    let mut table = "county,registered_v,Red,Blue,total\n".to_owned();
    for (county, (red, blue)) in [(412, 391), (305, 377), (288, 140), (190, 233), (512, 478)].into_iter().enumerate() {
        let _ = writeln!(table, "C{county},{},{red},{blue},{}", 3 * (red + blue), red + blue + 14);
    }
    let found = results("election-2024.csv", &table);
    assert!(found.is_err() || found.is_ok_and(|found| found[""].iter().all(|(name, _)| name != "registered_v")));
}

#[test]
fn separators_in_a_remark_set_no_row_aside() {
    let mut table = "town;Red;Blue;valid;remark\n".to_owned();
    for (town, (red, blue)) in [(412, 391), (305, 377), (288, 140), (190, 233)].into_iter().enumerate() {
        let remark = if town == 2 { "late; by post; counted twice" } else { "" };
        let _ = writeln!(table, "T{town};{red};{blue};{};{remark}", red + blue);
    }
    is(&leaders(&table), &[("", "Red", 1195)]);
}

#[test]
fn rows_of_polling_stations_may_have_few_votes_and_no_headed_name() {
    let rows = (1..300).map(|station| format!("S{station},{},{}\n", 150 + station * 17 % 41, 130 + station * 11 % 29));
    let table = format!(",Ann Ash,Bo Birch\n{}", rows.collect::<String>());
    let found =
        results("t.csv", &format!("Election of the President\n{table}")).expect("the title says that these are votes");
    assert_eq!(found[""].len(), 2);
    assert!(results("areas.csv", &table).is_err());
}

#[test]
fn answers_on_many_days_are_questions_of_their_own() {
    let mut table = "title,day,valid,yes,no\n".to_owned();
    for day in 1..=12 {
        let (yes, no) = (810 + day * 37 % 101, 640 - day * 29 % 97);
        let _ =
            writeln!(table, "Question {day},0{}.0{}.19{},{},{yes},{no}", day % 9 + 1, day % 8 + 1, 60 + day, yes + no);
    }
    assert_eq!(results("results.csv", &table).map(|contests| contests.len()), Ok(12));
}

#[test]
fn answers_stand_beside_blank_votes() {
    let table = "town,type,votes\nElk,yes,412\nElk,no,391\nElk,blank,7\nFox,yes,305\nFox,no,377\nFox,blank,4\n";
    is(&leaders(table), &[("", "no", 768)]);
}
