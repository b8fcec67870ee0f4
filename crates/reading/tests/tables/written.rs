//! Tables in unusual formats: wrapped in quotes, with numbered columns, without a header, in other languages.

use super::{is, leaders, results};

#[test]
fn lines_in_quotation_marks_are_rows() {
    let table = "\"district,candidate,votes\"\n\"North,Ann Hill,500\"\n\"North,\"\"Lake, Bo\"\",300\"\n\"South,Ann Hill,20\"\n\"South,\"\"Lake, Bo\"\",250\"\n";
    assert_eq!(
        results("results.csv", table).unwrap()[""],
        [("Ann Hill".to_owned(), 520), ("Lake, Bo".to_owned(), 550)]
    );
}

#[test]
fn a_row_that_numbers_the_columns_and_totals_of_districts_are_no_places() {
    let table = ",Serial No. of Polling Station,No. of Valid votes cast in favour of,,Total of valid votes,No. of rejected votes\n\
        ,,Ann Hill,Bo Lake,,\n,1,2,3,4,5\n\
        ,1,26,52,78,1\n,2,37,26,63,0\n,Total,63,78,141,1\n,3,27,19,46,0\n,4,8,84,92,2\n,Total,35,103,138,2\n";
    is(&leaders(table), &[("", "Bo Lake", 181)]);
}

#[test]
fn of_the_ways_of_voting_below_each_name_their_sum_counts() {
    let ways = "Election Day,Absentee by Mail,Advance in Person 1,Total Votes";
    let table = format!(
        "President,,,,,,,,,\n,,ANN HILL,,,,BO LAKE,,,\nPrecinct,Registered Voters,{ways},{ways}\n\
         01A,900,214,5,40,259,101,40,33,174\n01B,800,31,15,44,90,138,52,33,223\n01C,700,15,11,1,27,40,7,7,54\n01D,300,21,1,1,23,4,9,9,22\n"
    );
    is(&leaders(&table), &[("", "BO LAKE", 473)]);
}

#[test]
fn a_list_without_a_header_is_known_by_its_parties() {
    let rows = [("Padova", 3000, 2000, 400), ("Lodi", 900, 1200, 300), ("Roma", 9000, 7000, 4000)];
    let of = |(town, pd, lega, fi): (&str, u64, u64, u64)| {
        format!("{town},PARTITO DEMOCRATICO,{pd}\n{town},LEGA,{lega}\n{town},FORZA ITALIA,{fi}\n")
    };
    let table: String = rows.into_iter().map(of).collect();
    is(&leaders(&table), &[("", "PARTITO DEMOCRATICO", 12_900)]);
}

#[test]
fn valid_votes_that_differ_from_name_to_name_are_those_for_each() {
    let table = "provinsi,nama,suara_sah,peringkat\nAceh,Adnan,75821,2\nAceh,Ahmad,114010,1\nAceh,Anwar,27525,3\n\
        Bali,Budi,5821,3\nBali,Dewi,14010,2\nBali,Wayan,47525,1\n";
    let found = leaders(table);
    assert_eq!(found.iter().map(|(.., votes)| *votes).max(), Some(114_010), "{found:?}");
}

#[test]
fn headers_say_the_same_in_any_language() {
    for header in [
        "sveitarfélag,framboð,fjöldi atkvæða",
        "pašvaldība,kandidātu saraksts,balsu skaits",
        "bashkia,subjekti,numri i votave",
        "məntəqə,siyasi partiya,səslərin sayı",
        "аймаг,нам,саналын тоо",
        "জেলা,রাজনৈতিক দল,প্রাপ্ত ভোট",
        "المحافظة,الكيان,عدد الأصوات",
        "mkoa,chama cha siasa,idadi ya kura",
        "жергілікті жер,саяси партия,дауыстар саны",
    ] {
        let table = format!("{header}\nA,x,12\nA,y,40\nB,x,31\nB,y,9\nC,x,5\nC,y,7\n");
        let found = results("table.csv", &table).unwrap_or_else(|question| panic!("{header}: {question}"));
        assert_eq!(found[""], [("x".to_owned(), 48), ("y".to_owned(), 56)], "{header}");
    }
}

#[test]
fn a_party_may_be_called_as_headers_are() {
    let table = "ward,Alliance,DUP,Junta,Registered voters\nA,12,30,14,90\nB,50,7,20,100\nC,31,5,18,80\nD,8,9,40,75\n";
    assert_eq!(results("votes.csv", table).unwrap()[""].len(), 3);
}

#[test]
fn each_total_belongs_to_the_election_beside_it() {
    let table = "County,Total_2012,Romney,Obama,romney_pct,Total_2016,Trump,Clinton\n\
        Adams,10287,4644,5542,0.45,10130,5966,3745\nAshland,8372,2820,5399,0.34,8032,3303,4226\n\
        Barron,22692,11443,10890,0.50,22671,13614,7889\nBayfield,9788,3603,6033,0.37,9612,4124,4953\n";
    is(&leaders(table), &[("Total_2012", "Obama", 27_864), ("Total_2016", "Trump", 27_007)]);
}

#[test]
fn the_election_before_stands_beside_this_one_and_is_not_counted() {
    let table = "Gemeinde,CDU,CDU_last,SPD,SPD_last,FDP,FDP_last\n\
        Nord,4000,6000,5000,3000,900,100\nSüd,7000,2000,3000,9000,800,200\nWest,2500,900,2600,4000,300,100\n";
    is(&leaders(table), &[("", "CDU", 13_500)]);
}

#[test]
fn who_stayed_away_is_no_choice() {
    let votes = "Mesa,Partido,Votos\n1,PSOE,40\n1,PP,30\n1,VOX,8\n1,Abstenciones,60\n2,PSOE,20\n2,PP,35\n2,VOX,9\n2,Abstenciones,6\n";
    is(&leaders(votes), &[("", "PP", 65)]);
}

#[test]
fn a_line_of_the_protocol_may_stand_beside_an_empty_name() {
    let table = "Race,Candidate,Vote Type,Locality,Votes\n\
        Governor,,Registered Voters,P1,901\nGovernor,,Total,P1,224\nGovernor,Ann Hill,Total,P1,120\nGovernor,Bo Lake,Total,P1,104\n\
        Governor,,Registered Voters,P2,800\nGovernor,,Total,P2,190\nGovernor,Ann Hill,Total,P2,80\nGovernor,Bo Lake,Total,P2,110\n";
    is(&leaders(table), &[("Governor", "Bo Lake", 214)]);
}

#[test]
fn many_stations_of_one_name_may_lie_in_different_counties() {
    let row = |at: u32| format!("{} HALL,{},{}\n", at % 74, 200 + at * at % 97, 150 + at * 31 % 89);
    let rows: String = (0..80).map(row).collect();
    let question = results("results.csv", &format!("Precinct,Trump,Clinton\n{rows}")).unwrap_err();
    assert!(question.contains("Are they other places?"), "{question}");
}

#[test]
fn men_and_women_vote_in_one_contest() {
    let of = |(town, sex, one, other): (&str, &str, u64, u64)| {
        format!("{town},{sex},Frei,{one}\n{town},{sex},Piñera,{other}\n")
    };
    let rows = [
        ("Arica", "Hombre", 900, 500),
        ("Arica", "Mujer", 950, 480),
        ("Iquique", "Hombre", 700, 800),
        ("Iquique", "Mujer", 720, 790),
        ("Lota", "Hombre", 300, 100),
        ("Lota", "Mujer", 310, 90),
        ("Tomé", "Hombre", 400, 200),
        ("Tomé", "Mujer", 420, 210),
    ];
    let table = format!("comuna,sexo_mesa,candidato,votos\n{}", rows.into_iter().map(of).collect::<String>());
    is(&leaders(&table), &[("", "Frei", 4_700)]);
}

#[test]
fn a_town_of_several_parts_has_one_mayor() {
    let town = |town: &str, one: &str, other: &str, votes: [u64; 4]| {
        let row = |part: &str, name: &str, votes| format!("{town},{town} {part},{name},{votes}\n");
        [row("N", one, votes[0]), row("N", other, votes[1]), row("S", one, votes[2]), row("S", other, votes[3])]
            .concat()
    };
    let table = [
        "comuna,circunscripción,candidato,votos\n",
        &town("Arica", "Ann Hill", "Bo Lake", [500, 300, 100, 400]),
        &town("Lota", "Cy Moor", "Di Nook", [50, 30, 10, 70]),
        &town("Tomé", "Ed Park", "Flo Reed", [90, 80, 20, 10]),
    ];
    is(&leaders(&table.concat()), &[("Arica", "Bo Lake", 700), ("Lota", "Di Nook", 100), ("Tomé", "Ed Park", 110)]);
}

#[test]
fn parties_with_a_column_for_each_region_stand_upright() {
    let table = "Party Name,Abbr,Eastern Cape,Gauteng,Total\nCONGRESS,ANC,1587,2522,4109\nALLIANCE,DA,356,1309,1665\n\
        FIGHTERS,EFF,84,471,555\nTotal Valid Votes,,2027,4302,6329\nSpoilt Votes,,31,54,85\nTotal Votes Cast,,2058,4356,6414\n";
    is(&leaders(table), &[("", "CONGRESS", 4_109)]);
}

#[test]
fn codes_above_figures_are_no_names() {
    let table = "datum;wahl;gebiet-name;A1;A2;A;B;C;D;D1;D5\n29.03.2020;Stichwahl;Vaterstetten;0;18846;18846;12852;58;12794;6481;6313\n";
    assert!(results("Stichwahl.csv", table).is_err());
}
