//! A column with a documented header, or one that `--column` names, keeps its role on every route.

use super::{Election, LISTS, PRESIDENT, SENATE};

#[test]
fn a_word_of_a_vendor_does_not_make_ballots_an_export() {
    let table =
        "ballot_id,precinct,candidate_name\n1,7,Fir\n2,7,\n3,7,Fir\n4,7,Yew\n5,7,overvote\n6,7,Fir\n7,7,Yew\n8,7,Fir\n";
    for more in [&[][..], &["--column=ballot=1", "--column=station=2", "--column=choice=3"]] {
        // Four of eight ballots are no majority.
        Election::of(&PRESIDENT, table).ends_in(more, "runoff", "Fir 4, Yew 2");
    }
}

#[test]
fn a_code_beside_its_name_is_one_choice() {
    let table = "voterHash,partyId,partyName\n9f1c77ab,L1,Dawn\n03be41d2,L2,Dusk\n77aa0c19,L1,Dawn\nc4d2e8f0,L1,Dawn\n5e60b7a3,L2,Dusk\n";
    let said = Election::of(&LISTS, table).certify(&[]).run.said();
    assert!(said.contains("Dawn wins 6") && said.contains("60.00%"), "{said}");
}

#[test]
fn the_voters_beside_each_ballot_are_no_votes() {
    let table = "ballot_id,region,electors,candidate\n1,Abai,7,Fir\n2,Abai,7,Fir\n3,Abai,7,Yew\n4,Abai,7,Fir\n";
    Election::of(&SENATE, table).ends_in(&[], "Fir is elected", "Fir 3, Yew 1");
}

#[test]
fn age_and_sex_are_no_stations() {
    for (header, groups) in [("age_group", ["18-34", "35-64", "65+"]), ("sex", ["female", "male", "female"])] {
        let row = |at: usize| {
            let (region, choice) = (["Abai", "Ulytau"][at / 12], ["Fir", "Yew", "Fir", "Fir"][at % 4]);
            format!("{},{},{region},{choice}\n", 500 + at, groups[at % 3])
        };
        let table = format!("voter_id,{header},region,voted_for\n{}", (0..24).map(row).collect::<String>());
        let election = Election::of(&PRESIDENT, &table);
        election.says("certify a.csv --kind=president --date=1999-01-10 --out=o", "Fir is elected");
        let results = std::fs::read_to_string(election.folder.path().join("o/results.csv")).unwrap();
        assert!(!results.contains(groups[1]), "{results}");
    }
}

#[test]
fn a_status_beside_an_empty_selection_is_counted() {
    let election = Election::of(&[], "precinct,selection,status\n4,,OVERVOTE\n4,Fir,OK\n4,,BLANK\n");
    let run = election.run("tally a.csv --kind=president --law=1998");
    assert!(matches!(run.code, Some(0 | 2)) && !run.stderr.contains("panicked"), "{}", run.said());
}

#[test]
fn people_share_no_seats_beside_a_column_of_lists() {
    let table = "candidate,list,votes\nAnn Ash,Dawn,410\nBo Elm,Dawn,290\nCy Oak,Dusk,180\nDi Fir,Dusk,120\n";
    Election::of(&super::SHARES, table).ends_in(&[], "Dawn wins 7", "Dawn 700, Dusk 300");
}

#[test]
fn a_paper_with_constituencies_is_not_counted_as_lists() {
    let row = |at: usize| {
        format!("{at},{},{}\n", 1 + at / 9, ["Fir", "Fir", "Yew", "Ash", "Elm", "Ash"][at / 9 * 3 + at % 3])
    };
    let table = format!("ballot_id,district,candidate\n{}18,22,Ash\n", (0..18).map(row).collect::<String>());
    let election = Election::of(&["--kind=majilis", "--date=2026-11-01"], &table)
        .and("--candidates=paper.csv", "name,constituency\nFir,1\nYew,1\nAsh,2\nElm,2\n");
    election.stops(&[], "constituenc");
}

#[test]
fn against_all_counts_beside_columns_of_percentages() {
    let table = "Район,Проголосовало,«Таң»,,«Кеш»,,«Түс»,,Против всех,Недейств.\n\
                 ,,голосов,%,голосов,%,голосов,%,,\n\
                 Северный,2000,1100,55.00,520,26.00,290,14.50,70,20\n\
                 Южный,2500,1310,52.40,705,28.20,365,14.60,95,25\n\
                 Речной,1600,900,56.25,404,25.25,228,14.25,56,12\n\
                 Всего,6100,3310,54.26,1629,26.70,883,14.48,221,57\n";
    let election = Election::of(&["--kind=majilis-list", "--date=2023-03-19"], table);
    election.ends_in(&[], "«Таң» wins", "«Кеш» 1629, «Таң» 3310, «Түс» 883, Против всех 221");
}

#[test]
fn a_ballot_with_one_rank_is_no_title() {
    let table = "Blue park,Green pool,Red hall,Old barn\n2,1,,\n1,,2,3\n1,4,3,2\n1,,,\n1,3,2,4\n1,,,\n2,,3,1\n1,,,2\n1,2,,\n3,2,,1\n";
    let in_words = |table: String, (rank, word)| table.replace(rank, &format!("{word} Choice"));
    let table = ('1'..).zip(["First", "Second", "Third", "Fourth"]).fold(table.to_owned(), in_words);
    let votes = Election::of(&["--rule=instant-runoff", "--date=2024-06-09"], &table).votes(&[]);
    assert_eq!(votes, "Blue park 7, Green pool 1, Old barn 2, Red hall 0");
}

#[test]
fn a_choice_that_begins_with_a_sign_is_no_ranking() {
    let row = |at: usize| {
        let choice = ["> 3 hours", "< 1 hour", "> 3 hours", "1 to 3 hours"][at % 4];
        format!("3/14/2024 10:{at:02}:00,v{at}@club.example,{choice}\n")
    };
    let table = format!("Timestamp,Email Address,How long should it last?\n{}", (0..12).map(row).collect::<String>());
    Election::of(&super::CLUB, &table).ends_in(&[], "> 3 hours is elected", "1 to 3 hours 3, < 1 hour 3, > 3 hours 6");
}

#[test]
fn two_lines_of_a_candidate_are_added_up_even_where_they_are_equal() {
    let figures = [[70, 5, 64, 3], [52, 9, 66, 4], [14, 14, 11, 7], [45, 2, 57, 6], [19, 19, 25, 9], [33, 3, 41, 1]];
    let rows = figures.iter().zip(["Mill", "Ford", "Quay", "Park", "Dale", "Moor"]).flat_map(|(own, place)| {
        let names = ["Ann Ash", "Ann Ash", "Bo Elm", "Bo Elm"];
        names.iter().zip(own).map(|(name, votes)| format!("{place},Mayor,{name},{votes}\n")).collect::<Vec<_>>()
    });
    let election = Election::of(&[], &format!("precinct,office,candidate,votes\n{}", rows.collect::<String>()));
    assert!(election.says("tally a.csv", "285 49.22% Ann Ash").contains("294 50.78% Bo Elm"));
}

#[test]
fn a_station_that_is_named_once_holds_for_the_rows_below() {
    let station = |[number, voters, first, second, third, invalid]: [u32; 6]| {
        format!(
            "{number},{voters},Абенов Марат Ильич,{first}\n,,Бекова Сара Ахметовна,{second}\n\
             ,,Ким Роман Тимурович,{third}\n,,Недействительные бюллетени,{invalid}\n"
        )
    };
    let stations =
        [[31, 520, 210, 95, 60, 4], [32, 610, 244, 130, 41, 6], [33, 480, 181, 77, 52, 3], [34, 700, 266, 118, 73, 8]];
    let header = "Код избирательного участка,Избирателей по списку,Кандидат,Голоса\n";
    let table = format!("{header}{}", stations.map(station).concat());
    let votes = "Абенов Марат Ильич 901, Бекова Сара Ахметовна 420, Ким Роман Тимурович 226";
    Election::of(&["--kind=majilis-constituency", "--date=2004-09-19"], &table).ends_in(&[], "Ильич is elected", votes);
}

#[test]
fn two_votes_under_each_party_are_two_contests() {
    let table = "Wahlkreis,Gültige,Gültige,AB,AB,CD,CD,EF,EF\n\
                 ,Erststimmen,Zweitstimmen,Erststimmen,Zweitstimmen,Erststimmen,Zweitstimmen,Erststimmen,Zweitstimmen\n\
                 Altdorf,51300,52410,20100,22305,18700,17004,12500,13101\n\
                 Bergen,44750,43920,15230,14110,21010,20507,8510,9303\n\
                 Celle,60120,61480,30040,28760,11060,14220,19020,18500\n\
                 Dorsten,38900,39655,9400,10150,16350,15405,13150,14100\n";
    let said = Election::of(&[], table).says("tally a.csv", "Erststimmen");
    assert!(said.contains("Zweitstimmen") && !said.contains("There is no constituency"), "{said}");
}
