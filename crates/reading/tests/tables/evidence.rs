//! Evidence that figures are votes and whose they are: a small table for each case.

use std::fmt::Write;

use saylau_reading::{Grid, Table, Verdict, read};

use crate::{is, leaders, results};

/// Five data rows, each with a place and three figures.
const PLACES: &str =
    "North;4120;3830;210\nSouth;1890;2950;160\nEast;5210;4010;95\nWest;2980;3070;130\nCoast;1750;1620;88\n";

#[test]
fn parties_of_one_country_have_votes() {
    is(&leaders(&format!("Area;CDU;SPD;Sonstige\n{PLACES}")), &[("", "CDU", 15950)]);
    let question = results("areas.csv", &format!("Area;Oak;Beech;Pine\n{PLACES}"));
    assert!(question.is_err(), "trees are counted as well: {question:?}");
}

#[test]
fn a_title_may_say_that_votes_are_counted() {
    let titled = |title: &str, header: &str| results("t.csv", &format!("{title}\n{header}\n{PLACES}"));
    assert!(titled("Election 2024", "Area;Ash;Birch;Cedar").is_ok());
    for other in ["Areas", "Election registration 2024", "Election turnout", "Election seats"] {
        assert!(titled(other, "Area;Ash;Birch;Cedar").is_err(), "{other}");
    }
    assert!(titled("Election 2024", "Area;18-25;26-40;41-90").is_err());
}

#[test]
fn a_column_of_winners_shows_what_they_win_by() {
    let mut table = "state,donald,hillary,total,winner\n".to_owned();
    for (state, (donald, hillary)) in (b'A'..).zip([
        (62, 34),
        (41, 50),
        (52, 43),
        (60, 33),
        (31, 61),
        (43, 48),
        (49, 47),
        (58, 38),
        (35, 59),
        (44, 52),
        (66, 27),
    ]) {
        let winner = if donald > hillary { "donald" } else { "hillary" };
        let _ = writeln!(
            table,
            "{0}{0},{donald}0317,{hillary}0251,{1},{winner}",
            char::from(state),
            (donald + hillary) * 10_000 + 568
        );
    }
    is(&leaders(&table), &[("", "donald", 5_413_487)]);
}

#[test]
fn headers_are_made_of_words_that_are_known() {
    for votes in
        ["Votes for candidate", "candidatevotes", "Votes obtained - Votes obtenus", "Votos obtenidos por candidato"]
    {
        let table =
            format!("place,candidate,{votes},Total Invalid Votes\nA,Ash,12,3\nA,Birch,17,3\nB,Ash,31,4\nB,Birch,9,4\n");
        is(&leaders(&table), &[("", "Ash", 43)]);
    }
}

#[test]
fn votes_belong_to_whom_their_header_names() {
    let table = "Electorate,Party,PartyVotes,MPName,MPVotes\n\
        Auckland,Labour,4758,\"Ash, Ann\",9393\nAuckland,National,9799,\"Birch, Bo\",8040\n\
        Botany,Labour,3758,\"Cedar, Cy\",4393\nBotany,National,6799,\"Dale, Di\",7040\n";
    is(&leaders(table), &[("Auckland", "Ash, Ann", 9393), ("Botany", "Dale, Di", 7040)]);
}

#[test]
fn contests_side_by_side_are_read_each() {
    let rows = [(61, 24, 30, 55), (30, 36, 41, 27), (87, 46, 60, 71), (65, 20, 33, 54), (18, 51, 44, 23)];
    let mut table = "precinct,Ash,Birch,potustotal,Cedar,Dale,sentotal\n".to_owned();
    for (precinct, (ash, birch, cedar, dale)) in (1..).zip(rows) {
        let _ = writeln!(
            table,
            "P{precinct},{ash}3,{birch}1,{},{cedar}7,{dale}2,{}",
            (ash + birch) * 10 + 4,
            (cedar + dale) * 10 + 9
        );
    }
    is(&leaders(&table), &[("potustotal", "Ash", 2625), ("sentotal", "Dale", 2310)]);
}

#[test]
fn men_and_women_are_no_choices() {
    let table = "precinct,voters_m,voters_f,voters,Ash,Birch,valid\n\
        P1,612,655,1267,410,377,787\nP2,511,498,1009,302,344,646\nP3,720,790,1510,640,480,1120\nP4,333,391,724,250,210,460\n";
    is(&leaders(table), &[("", "Ash", 1602)]);
}

#[test]
fn the_same_places_vote_again_another_year() {
    let mut table = "year,town,winner,ash_votes,birch_votes\n".to_owned();
    for (year, more) in [(2016, 0), (2020, 7)] {
        for (town, (ash, birch)) in
            [("Elk", (412, 391)), ("Fox", (305, 377)), ("Gnu", (288, 140)), ("Hen", (190, 233)), ("Ibis", (512, 478))]
        {
            let winner = if ash > birch { "Ash" } else { "Birch" };
            let _ = writeln!(table, "{year},{town},{winner},{},{}", ash + more, birch + 2 * more);
        }
    }
    is(&leaders(&table), &[("2016", "ash_votes", 1707), ("2020", "ash_votes", 1742)]);
}

#[test]
fn first_preferences_count_and_later_counts_are_not_added() {
    let table = "Candidate,Count 1,Count 2,Count 3\nAnn Hill,500,510,0\nBo Lake,480,560,900\nCy Moor,90,0,0\nDi Nook,410,410,580\n";
    is(&leaders(table), &[("", "Ann Hill", 500)]);
}

#[test]
fn a_general_election_with_others_is_no_primary() {
    let mut table = "state,office,candidate,writein,candidatevotes,party\n".to_owned();
    for (state, more) in [("Iowa", 0), ("Ohio", 31), ("Utah", 47), ("Texas", 112)] {
        for (name, votes, party) in [
            ("Ann Hill", 812, "DEMOCRAT"),
            ("Bo Lake", 790, "REPUBLICAN"),
            ("Cy Moor", 12, "OTHER"),
            ("Di Nook", 9, "OTHER"),
            ("Ed Park", 21, "LIBERTARIAN"),
        ] {
            let _ = writeln!(table, "{state},President,{name},FALSE,{},{party}", votes + more);
        }
        let _ = writeln!(table, "{state},President,Ed Park,TRUE,3,OTHER");
    }
    is(&leaders(&table), &[("President", "Ann Hill", 3438)]);
}

#[test]
fn a_number_among_names_is_a_slip_and_is_told() {
    let mut table = "place,candidate,votes\n".to_owned();
    for place in 0..40 {
        let _ = writeln!(table, "P{place},Ash,{}\nP{place},Birch,{}", 40 + place, 30 + 2 * place);
    }
    let slip = table.replace("P7,Ash,47", "P7,13,47");
    let table = Table::of(Grid::of_text(slip.as_bytes()), "results.csv");
    let Verdict::Read(reading) = read(&table) else { panic!("one slip changes nothing else") };
    assert!(reading.contests[0].options.iter().all(|(_, name, _)| name != "13"));
    assert_eq!(reading.classes.len(), 1, "{:?}", reading.classes);
}

#[test]
fn a_party_alone_in_a_place_is_its_winner() {
    let table =
        "Constituency,Result,TotalVotes\nAldershot,Con,24839\nBarnet,Lab,18516\nCardiff,Lab,30480\nDover,Con,23402\n";
    assert!(results("results.csv", table).is_err());
}

#[test]
fn votes_of_several_years_are_not_added() {
    let long = "Candidate,Votes,Year\nAnn Hill,95,Year_2016\nBo Lake,71,Year_2016\nAnn Hill,85,Year_2020\nBo Lake,97,Year_2020\n";
    is(&leaders(long), &[("Year_2016", "Ann Hill", 95), ("Year_2020", "Bo Lake", 97)]);
    let mut wide = "row,quarter,year,Ash,Birch,valid\n".to_owned();
    for (row, (ash, birch)) in (0..).zip([(53, 30), (42, 61), (38, 20), (27, 33), (60, 41), (35, 52)]) {
        let _ =
            writeln!(wide, "{row},{},{},{ash}1,{birch}4,{}", row / 2 + 11, 2011 + row % 2 * 4, (ash + birch) * 10 + 5);
    }
    is(&leaders(&wide), &[("2011", "Ash", 1513), ("2015", "Birch", 1472)]);
}

#[test]
fn only_one_is_first_in_a_contest() {
    let mut table = "candidate,district,seat,votes,rank\n".to_owned();
    for (number, seat) in (1_u32..=12).map(|number| (number, number % 3 + 1)) {
        let district = (number - 1) / 3 + 1;
        let _ = writeln!(
            table,
            "Ann {number},D{district},{seat},{},1\nBo {number},D{district},{seat},{},2",
            500 + number,
            400 + number
        );
    }
    assert_eq!(leaders(&table).len(), 12);
}

#[test]
fn a_sum_that_lacks_somebody_is_no_choice() {
    let mut table = "county,Votes_Tot,Votes_Ash,Votes_Birch\n".to_owned();
    for (county, (ash, birch)) in
        (1..).zip([(61, 24), (30, 36), (87, 46), (65, 20), (18, 51), (44, 23), (35, 39), (70, 12), (28, 57), (49, 46)])
    {
        let _ = writeln!(table, "C{county},{},{ash}7,{birch}2", (ash + birch) * 10 + 21);
    }
    is(&leaders(&table), &[("", "Votes_Ash", 4940)]);
}

#[test]
fn two_parties_that_stand_together_are_not_all_that_stand() {
    let table = "Land,Waehler,Gueltige_Stimmen,SPD_Stimmen,Union_gesamt_Stimmen,CDU_Stimmen,CSU_Stimmen,FDP_Stimmen\n\
        Nord,9120,8800,3900,2900,2100,800,2000\nMitte,7410,7100,2800,2500,1900,600,1800\nOst,5230,5000,2300,1700,1000,700,1000\n\
        West,8150,7900,3200,2600,1500,1100,2100\n";
    let leader =
        results("results.csv", table).map(|contests| contests.into_values().flatten().max_by_key(|(_, votes)| *votes));
    assert!(leader.as_ref().is_err() || leader == Ok(Some(("SPD_Stimmen".to_owned(), 12200))), "{leader:?}");
}

#[test]
fn whoever_is_called_a_total_and_leads_is_asked_about() {
    let table = "party,votes\nSenate_Total,17818\nList or party,14458\nAsh,2506\nBirch,2140\nCedar,1989\n";
    let question = results("results.csv", table).expect_err("it may be a sum");
    assert!(question.contains("Senate_Total"), "{question}");
}

#[test]
fn a_name_that_means_invalid_or_a_number_is_asked_about_where_it_has_many_votes() {
    for name in ["Blank", "Nulidad No"] {
        let text = format!(
            "Ward,Ann Alder,{name},Dana Elm\nHall,201,610,402\nSchool,130,511,333\nBarn,133,711,353\nMill,95,411,310\n"
        );
        let table = Table::of(Grid::of_text(text.as_bytes()), "town.csv");
        assert!(matches!(read(&table), Verdict::Ask(_)), "{name}");
        let few = text.replace("610", "6").replace("511", "5").replace("711", "7").replace("411", "4");
        let table = Table::of(Grid::of_text(few.as_bytes()), "town.csv");
        assert!(matches!(read(&table), Verdict::Read(_)), "{name}");
    }
}

#[test]
fn a_recall_of_several_people_is_a_question_for_each() {
    let mut text = "DISTRITO;AUTORIDAD EN CONSULTA;ELECTORES;VOTOS SI;VOTOS NO;VOTOS TOTAL\n".to_owned();
    for (at, name) in ["ANA RUIZ", "LUIS PAZ", "EVA SOTO", "JUAN LEON", "ROSA DIAZ", "PEDRO VEGA"].iter().enumerate() {
        let _ = writeln!(text, "D{};{name};900;{};{};{}", at / 3, 130 + 41 * at, 290 - 17 * at, 420 + 24 * at);
    }
    let table = Table::of(Grid::of_text(text.as_bytes()), "revocatoria.csv");
    assert!(matches!(read(&table), Verdict::Ask(_)));
}

#[test]
fn a_name_and_its_votes_are_a_result_and_a_slip_is_shown_with_its_line() {
    let said = |text: &str| {
        let table = Table::of(Grid::of_text(text.as_bytes()), "result.csv");
        match read(&table) {
            Verdict::Read(reading) => reading.leaders().to_string(),
            Verdict::Ask(question) => question.text.to_string(),
        }
    };
    assert_eq!(said("name,votes\nAnn Alder,512\nBob Birch,700\n"), "Bob Birch 700, Ann Alder 512");
    let slip = said("candidate,votes\nAnn Alder,512\nBob Birch,7O0\n");
    assert!(slip.contains("“7O0” in line 3"), "{slip}");
}
