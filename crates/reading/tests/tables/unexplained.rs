//! Columns with meaningless headers, whose role must be inferred from their cells.

use crate::objections::{asks, name, table};
use crate::{is, leaders, results};

/// A deterministic figure for row `at` that varies as votes do, from `least` to nearly twice that.
pub fn votes(least: u64, at: u64) -> u64 {
    least + (at + 3) * (at + least) * 7919 % 10_007 * least / 10_007
}

pub fn sum(least: u64, rows: u64) -> u64 {
    (0..rows).map(|at| votes(least, at)).sum()
}

#[test]
fn digits_are_grouped_in_lakhs() {
    let text = "Candidate,Votes\nAsha Rao,\"5,12,340\"\nBala Nair,\"4,98,112\"\nChitra Das,\"9,870\"\n";
    is(&leaders(text), &[("", "Asha Rao", 512_340)]);
}

#[test]
fn a_header_in_two_scripts_is_known_by_either() {
    let text = "票站 Polling station,已登記選民 Registered voters,陳大文,黃小明,廢票 Invalid ballots\nA1,1500,412,380,4\nB2,900,120,301,7\n";
    is(&leaders(text), &[("", "黃小明", 681)]);
}

#[test]
fn the_valid_votes_show_that_rivals_are_missing() {
    let row = |at| format!("{},{},{},{}", name(at / 2), name(100 + at), votes(300, at), votes(9000, at / 2));
    asks(&table("Constituency,Candidate,Votes,Valid votes", 12, row), "the winner may be missing");
}

#[test]
fn the_votes_of_a_list_are_not_added_for_each_of_its_candidates() {
    let row = |at: u64| {
        let list = at / 3;
        format!(
            "{},{},{},{}",
            name(list),
            ["a", "b", "c"][usize::try_from(at % 3).unwrap_or(0)],
            name(99 + at),
            votes(9000, list)
        )
    };
    asks(&table("Party,Zuqi,Xeba,Votes", 18, row), "row after row");
}

#[test]
fn nobody_has_more_votes_than_there_are_people() {
    let text = "Party,Value\nCDU,91234567890\nSPD,81234567890\nFDP,11234567890\n";
    assert!(results("election-results.csv", text).is_err());
}

#[test]
fn a_county_may_be_called_sum() {
    let row = |at| {
        let code = if at == 7 { "SUM".to_owned() } else { format!("C{}", name(at)[3..5].to_uppercase()) };
        format!("{code},{},{},{}", name(at), votes(if at == 2 { 9000 } else { 900 }, at), votes(700, at))
    };
    let all = sum(900, 12) - votes(900, 2) + votes(9000, 2);
    is(&leaders(&table("County code,County,Ann Ash votes,Bo Birch votes", 12, row)), &[("", "Ann Ash votes", all)]);
}

#[test]
fn neighbours_with_the_same_figures_are_asked_about() {
    let row = |at: u64| {
        let region = at.min(5) + at.saturating_sub(10);
        format!("{},{},{},{}", name(at), votes(90_000, region), votes(70_000, region), votes(5000, region))
    };
    asks(&table("County,Ann Ash votes,Bo Birch votes,Cy Cedar votes", 20, row), "the same figures as the one before");
}

#[test]
fn two_constituencies_may_have_one_name() {
    let row = |at: u64| format!("{},{},{}", name(at / 3 % 29), name(100 + at), votes(9000, at));
    asks(&table("Constituency,Candidate,Votes", 90, row), "appears again in line");
}

#[test]
fn a_candidate_may_have_a_column_for_each_party() {
    let row = |at| {
        let figures = [500, 600, 200].map(|least| votes(least, at));
        let [first, second, third] = figures;
        format!("{},{first},{second},{third},{}", name(at), figures.iter().sum::<u64>())
    };
    let header = "Precinct,Ann Ash (Democratic),Bo Birch (Republican),Ann Ash (Working Families),Total votes";
    asks(&table(header, 10, row), "“Ann Ash” stands for several parties");
}

#[test]
fn the_last_word_of_a_header_tells_two_votes_apart() {
    let row = |at| {
        let [first, second] = [[900, 700, 200], [610, 930, 260]].map(|all| all.map(|least| votes(least, at)));
        let cells = first.iter().zip(second).map(|(first, second)| format!("{first},{second}"));
        format!("{},{},{}", name(at), first.iter().sum::<u64>(), cells.collect::<Vec<_>>().join(","))
    };
    let text = table("Precinct,Valid votes,Ash_egy,Ash_lst,Birch_egy,Birch_lst,Cedar_egy,Cedar_lst", 20, row);
    is(&leaders(&text), &[("egy", "Ash_egy", sum(900, 20)), ("lst", "Birch_lst", sum(930, 20))]);
}

#[test]
fn a_year_of_birth_names_no_election() {
    let row = |at: u64| format!("{},{},{},{}", name(at / 6), name(100 + at), 1950 + at * 7 % 13, votes(900, at));
    let contests = results("results.csv", &table("Constituency,Candidate,Born,Votes", 120, row));
    assert_eq!(contests.map(|contests| contests.len()), Ok(20));
}

#[test]
fn a_list_of_donations_holds_no_ballots() {
    let row = |at: u64| {
        format!(
            "{},{},{}",
            ["Ann Ash", "Bo Birch"][usize::from(at.is_multiple_of(3))],
            name(at % 17),
            name(50 + at % 7)
        )
    };
    assert!(results("results.csv", &table("Candidate,Donor,Employer", 60, row)).is_err());
}

#[test]
fn votes_by_post_are_not_all_votes() {
    let row = |at: u64| {
        format!(
            "{},{},{},{}",
            name(at / 2),
            ["Ann Ash", "Bo Birch"][usize::from(at % 2 == 1)],
            votes(90, at),
            votes(700, at)
        )
    };
    asks(&table("Precinct,Candidate,Absentee votes,Zuqi", 20, row), "“Zuqi” seems to hold votes too");
}

#[test]
fn a_column_that_divides_places_and_candidates_may_name_districts() {
    let row = |at: u64| {
        let (precinct, district) = (at / 2, at / 10);
        let (office, number) =
            if district < 3 { ("House", (district + 1).to_string()) } else { ("Mayor", String::new()) };
        format!("{},{office},{number},{},{}", name(precinct), name(100 + 2 * district.min(3) + at % 2), votes(700, at))
    };
    let counted = results("results.csv", &table("Precinct,Office,Zuqi,Candidate,Votes", 70, row));
    assert!(counted.is_err() || counted.is_ok_and(|contests| contests.len() == 4));
}

#[test]
fn figures_before_and_behind_the_choices_are_left_out_by_the_ballots() {
    let row = |at| {
        let [ash, birch, cedar] = [900, 700, 200].map(|least| votes(least, at));
        let ballots = ash + birch + cedar + 5 + at * 7 % 11;
        format!("{},{ballots},{},{ash},{birch},{cedar},{}", name(at), votes(5000, at), votes(4000, at))
    };
    let text = table("Precinct,Ballots cast,Zuqi,Ann Ash,Bo Birch,Cy Cedar,Xeba", 30, row);
    is(&leaders(&text), &[("", "Ann Ash", sum(900, 30))]);
}

#[test]
fn a_place_under_an_unknown_header_may_be_the_sum_of_others() {
    let row = |at: u64| {
        let (station, least) = (at / 2, [900, 700][usize::from(at % 2 == 1)]);
        let own = |station: u64| votes(least, station);
        let figure = if station % 5 == 4 { (station - 4..station).map(own).sum() } else { own(station) };
        format!(
            "{},{},{},{figure}",
            name(station / 5),
            name(50 + station),
            ["Ann Ash", "Bo Birch"][usize::from(at % 2 == 1)]
        )
    };
    let all = (0..20).filter(|station| station % 5 != 4).map(|station| votes(900, station)).sum();
    is(&leaders(&table("County,Zuqi,Candidate,Votes", 40, row)), &[("", "Ann Ash", all)]);
}

#[test]
fn rows_may_end_with_their_last_candidate() {
    let row = |at: u64| {
        let lists = (0..if at.is_multiple_of(4) { 4 } else { 3 })
            .map(|list| format!("{},{}", name(100 + 4 * at + list), votes(900 - 200 * list, at)));
        format!("{},{}", name(at), lists.collect::<Vec<_>>().join(","))
    };
    let header = "Constituency,Candidate 1,Votes 1,Candidate 2,Votes 2,Candidate 3,Votes 3,Candidate 4,Votes 4";
    let contests = results("results.csv", &table(header, 20, row)).expect("every row is a contest");
    assert_eq!(contests.values().map(Vec::len).sum::<usize>(), 65);
}

#[test]
fn inhabitants_make_no_name_of_the_voters() {
    let row = |at| {
        let figures = [9000, 4000, 900, 700].map(|least| votes(least, at).to_string());
        format!("{},{}", name(at), figures.join(","))
    };
    asks(&table("Precinct,Zuqi,Registered voters,Ann Ash,Bo Birch", 30, row), "--column \"none=Zuqi\"");
}

#[test]
fn ranks_are_not_added_up() {
    let row = |at| format!("{},{}", name(at), ["1,2,3", "1,3,2", "2,1,3"][usize::try_from(at % 3).unwrap_or(0)]);
    asks(&table("Precinct,Ann Ash votes,Bo Birch votes,Cy Cedar votes", 30, row), "may be ranks");
}

#[test]
fn two_districts_may_have_as_many_polling_stations() {
    let row = |at| {
        let (ash, birch) = (votes(9000, at), votes(7000, at));
        format!("{},{},{},{ash},{birch}", name(at), 100 + at % 59 * 37 % 211, ash + birch)
    };
    let text = table("Region,Number of polling stations,Valid votes,Ann Ash,Bo Birch", 60, row);
    is(&leaders(&text), &[("", "Ann Ash", sum(9000, 60))]);
}

#[test]
fn ages_are_no_names_whatever_they_add_up_to() {
    let row = |at| {
        let [young, middle, old] = [900, 700, 400].map(|least| votes(least, at));
        format!("{},{young},{middle},{old},{}", name(at), young + middle + old)
    };
    asks(&table("Precinct,21-29,30-39,40-49,Valid votes", 20, row), "“21-29” and “30-39” don't look like names");
}

#[test]
fn all_names_may_stand_before_all_votes() {
    let row =
        |at: u64| format!("{},{},{},{},{}", name(at), name(50 + at), name(90 + at), votes(400, at), votes(900, at));
    let found = leaders(&table("Constituency,cand_1,cand_2,votes_1,votes_2", 8, row));
    assert_eq!(found.len(), 8);
    assert!(found.contains(&(name(3), name(93), votes(900, 3))), "{found:?}");
}

#[test]
fn the_votes_of_men_and_of_women_are_no_rivals() {
    let row = |at| {
        format!(
            "{},{},{},{},{},{}",
            name(at),
            votes(9, at),
            votes(700, at),
            votes(500, at),
            votes(300, at),
            votes(650, at)
        )
    };
    asks(&table("Town,Invalid votes,Ash_M,Birch_M,Ash_F,Birch_F", 12, row), "several columns");
}

#[test]
fn an_office_and_its_district_tell_contests_apart_under_any_header() {
    let row = |at: u64| {
        let (contest, second) = (at / 2, at % 2 == 1);
        let (year, office) = (2014 + contest / 24 * 2, ["Lower", "Upper"][usize::from(contest % 24 > 11)]);
        let (party, least, won) = if second { ("REP", 400, "") } else { ("DEM", 900, "Winner") };
        format!("{year},{office},{},{},{party},{},{won}", contest % 12 + 1, name(at), votes(least, at))
    };
    assert_eq!(leaders(&table("Year,Type,Sub,Candidate,Party,Votes,Winner", 96, row)).len(), 48);
}

#[test]
fn a_page_that_was_copied_twice_is_asked_about() {
    // A town has two pages with other figures.
    let row =
        |at: u64| format!("{},{},{}", name(at % 18 / 6), name(70 + at % 3), votes(2000 + 900 * (at % 3), at % 18));
    asks(&table("Town,Candidate,Votes", 36, row), "count only once");
}

#[test]
fn a_margin_is_no_choice_whatever_it_is_called() {
    let row = |at| {
        let (ash, birch, cedar) = (votes(700, at), votes(600, at), votes(90, at));
        format!("{},{},{ash},{birch},{cedar},{}", name(at), votes(9, at), ash.abs_diff(birch))
    };
    let found = results("results.csv", &table("Town,Invalid votes,Ash,Birch,Cedar,Xeba", 6, row)).unwrap();
    assert_eq!(found[""].iter().map(|(name, _)| name.as_str()).collect::<Vec<_>>(), ["Ash", "Birch", "Cedar"]);
}

#[test]
fn ways_of_voting_beside_or_below_each_name_are_not_kept_apart() {
    let row = |at| format!("{},{},{},{},{}", name(at), votes(700, at), votes(500, at), votes(300, at), votes(650, at));
    asks(&table("Precinct,Labour Election day,Green Election day,Labour Mail,Green Mail", 60, row), "several columns");
    let row = |at| format!("{},{},{}", row(at), votes(200, at), votes(210, at));
    asks(&table("Precinct,Labour,,Green,,Liberal,\n,Men,Women,Men,Women,Men,Women", 12, row), "several columns");
}

#[test]
fn ranks_tell_contests_apart_where_everybody_has_several_rows() {
    let row = |at: u64| {
        let (person, way) = (at / 2, ["Polls", "Mail"][usize::from(at % 2 == 1)]);
        format!(
            "{},{},{way},{},{}",
            name(person / 3),
            name(40 + person),
            votes(900 >> (person % 3), at),
            person % 3 + 1
        )
    };
    assert_eq!(leaders(&table("Xeba,Candidate,Type,Votes,Rank", 24, row)).len(), 4);
}

#[test]
fn the_parts_of_a_choice_are_added_for_each_year() {
    let row = |at: u64| {
        let [a, b, c, d] = [700, 500, 300, 650].map(|least| votes(least, at));
        format!("{},{},{},{a},{b},{c},{d}", 2019 + at / 6 * 4, name(at % 6), votes(9, at))
    };
    let text = table("Year,Town,Invalid votes,Labour_Men,Green_Men,Labour_Women,Green_Women", 12, row);
    let table = saylau_reading::Table::of(saylau_reading::Grid::of_text(text.as_bytes()), "results.csv");
    let verdict = saylau_reading::read(&table);
    let options = &verdict.first().unwrap().contests[0].options;
    let added: Vec<(&str, u64)> = options.iter().map(|(_, name, votes)| (name.as_str(), *votes)).collect();
    assert_eq!(added, [("Labour", sum(700, 6) + sum(300, 6)), ("Green", sum(500, 6) + sum(650, 6))]);
}

#[test]
fn towns_with_ballots_of_their_own_are_no_candidates() {
    let row = |at| {
        let (ash, birch) = (votes(700, at), votes(500, at));
        format!("{},{},{},{ash},{birch}", name(at), ash + birch + votes(9, at), ash + birch)
    };
    asks(&table("nom,votants,exprimés,Ash,Birch", 12, row), "Are these votes?");
}

#[test]
fn protocols_side_by_side_with_people_of_their_own_are_not_added() {
    let text = "Line,North,Line,South\nBallots cast,930,Ballots cast,820\nInvalid votes,30,Invalid votes,20\nAsh,500,Cedar,450\nBirch,400,Dale,350\n";
    assert!(results("results.csv", text).ok().is_none_or(|all| all.values().flatten().all(|(_, votes)| *votes < 950)));
}

#[test]
fn names_whose_letters_are_lost_are_asked_about() {
    let lost = |letters| "\u{fffd}".repeat(letters);
    asks(&format!("Candidate,Votes\nA{},500\nB{},400\n", lost(4), lost(5)), "--encoding");
}

#[test]
fn digits_of_other_scripts_are_digits() {
    let text = "Candidate,Votes\nAsha Rao,\"१०,७५९\"\nBala Nair,١٠٬٢٣٣\nChitra Das,๙๘๗\n";
    let found = results("results.csv", text).unwrap();
    assert_eq!(found[""].iter().map(|(_, votes)| *votes).collect::<Vec<_>>(), [10_759, 10_233, 987]);
}

#[test]
fn a_word_for_a_coalition_may_stand_before_its_parties() {
    let row = |at| format!("{},{}", name(at), [300, 250, 90, 70].map(|least| votes(least, at).to_string()).join(","));
    asks(&table("Polling station,Ash,Birch,Cedar,C_Birch_Cedar", 12, row), "as “C_Birch_Cedar” suggests");
}

#[test]
fn winners_of_several_constituencies_are_no_rivals() {
    let row = |at| {
        let (year, seat) = (2008 + at / 30 * 5, at % 30);
        format!(
            "{},{}-{},{},{},{year}",
            name(seat / 3),
            name(seat / 3),
            seat % 3 + at / 30 * 3,
            name(100 + seat),
            votes(9000, at)
        )
    };
    asks(&table("District,Constituency name,Candidate,Votes,Year", 60, row), "“Constituency name”");
}

#[test]
fn numbers_under_any_header_tell_contests_apart_where_each_party_stands_once() {
    let row = |at: u64| {
        let party = ["Ash", "Birch", "Cedar"][usize::try_from(at % 3).unwrap_or(0)];
        format!("{},{},{},{party},{}", name(at / 9), at / 3 % 3 + 1, name(100 + at), votes(9000, at))
    };
    let found = results("results.csv", &table("Province,Zumor,Candidate,Party,Votes", 36, row)).unwrap();
    assert_eq!(found.values().map(Vec::len).collect::<Vec<_>>(), [3; 12]);
}

#[test]
fn protocols_need_no_names_of_their_stations() {
    let row = |at| {
        let [ash, birch, cedar] = [300, 200, 20].map(|least| votes(least, at));
        format!("{},{},{},{ash},{birch},{cedar}", name(at / 9), ash + birch + cedar, at % 3)
    };
    is(&leaders(&table("Municipality,Valid,Invalid,Ash,Birch,Cedar", 900, row)), &[("", "Ash", sum(300, 900))]);
}

#[test]
fn candidates_may_have_numbers_for_names() {
    let row = |at| {
        let [one, two, three] = [300, 200, 90].map(|least| votes(least, at));
        format!("{},{one},{two},{three},{},{}", name(at), at % 5, at % 3)
    };
    is(&leaders(&table("Place,cand_1,cand_2,cand_3,Blank,Null", 24, row)), &[("", "cand_1", sum(300, 24))]);
}

#[test]
fn somebody_stands_alone_behind_lines_in_unknown_words() {
    let row = |at| format!("{},{},{own},80,{own}", name(at), votes(300, at) + 80, own = votes(300, at));
    is(&leaders(&table("Place,Zumor,Valid votes,Invalid votes,Ann Ash", 4, row)), &[("", "Ann Ash", sum(300, 4))]);
}

#[test]
fn votes_stand_below_each_name_beside_a_total() {
    let row = |at| {
        let all = [9000, 500, 7000, 900].map(|least| votes(least, at));
        let valid = all.iter().sum::<u64>() + 100;
        let cells = all.map(|votes| format!("{votes},{}.{}", 100 * votes / valid, 1000 * votes / valid % 10));
        format!("{},{},{valid}", name(at), cells.join(","))
    };
    let text = table(",Ash,,Birch,,Cedar,,Dale,,\nPlace,Votes,%,Votes,%,Votes,%,Votes,%,Total Valid Votes", 8, row);
    is(&leaders(&text), &[("Votes", "Ash", sum(9000, 8))]);
}

#[test]
fn one_of_dozens_of_names_may_hold_a_word_of_elections() {
    let names: Vec<String> =
        (0..30).map(|at| format!("{} {}", name(at), if at == 7 { "Votes" } else { "Ash" })).collect();
    let row = |at| {
        format!("{},{}", name(at), (0..30).map(|of| votes(900 - of, at).to_string()).collect::<Vec<_>>().join(","))
    };
    let found = results("t.csv", &table(&format!("Election\nRegion,{}", names.join(",")), 3, row)).unwrap();
    assert_eq!(found[""].len(), 30);
}

#[test]
fn the_numbers_of_parties_name_no_contests() {
    let row = |at: u64| {
        let party = ["Labour", "Conservative", "Green", "Liberal Democrat"][usize::try_from(at / 8).unwrap_or(0)];
        let name = if at.is_multiple_of(8) { "List only".to_owned() } else { name(at) };
        format!("{name},{party},{},{}", 11 + at / 8 * 3, votes(900 + at, at))
    };
    let question = results("general.csv", &table("Candidate,Ebrak,Zumor id,Votes", 32, row)).unwrap_err();
    assert!(question.contains("“List only” stands for several parties"), "{question}");
}

#[test]
fn two_elections_of_one_year_are_asked_about() {
    let days = [(2011, 11), (2015, 12), (2016, 6), (2019, 4), (2019, 11), (2023, 7)];
    let row = |at: u64| {
        let (year, month) = days[usize::try_from(at / 7).unwrap_or(0)];
        format!("{year},{month},{},{}", name(at % 7), votes(90_000, at))
    };
    asks(&table("Year,Zumor,Party,Votes", 42, row), "Does “Zumor” name several elections?");
}

#[test]
fn a_total_in_the_first_row_of_a_constituency_is_no_vote() {
    let row = |at: u64| {
        let valid = if at.is_multiple_of(4) { (at..at + 4).map(|at| votes(9000, at)).sum() } else { 0 };
        let invalid = if valid > 0 { votes(300, at) } else { 0 };
        format!("{},{},{},{valid},{invalid},{}", name(at / 4), name(100 + at), votes(9000, at), valid + invalid)
    };
    let header = "Constituency,Candidate,Votes,Total_Valid_Votes,Total_Rejected_Votes,Total_Votes";
    let found = results("results.csv", &table(header, 40, row)).unwrap();
    assert_eq!(found.values().flatten().map(|(_, votes)| votes).sum::<u64>(), sum(9000, 40));
}

#[test]
fn rows_may_end_with_their_last_candidate_however_many_stand() {
    let standing = |at: u64| [3, 3, 3, 2, 4, 6, 9, 3, 5, 3][usize::try_from(at % 10).unwrap_or(0)];
    let row = |at: u64| {
        let people = (0..standing(at)).map(|of| format!("{},{},{}", of + 1, name(10 * at + of), votes(900 + of, at)));
        format!("{},20000,{}", name(500 + at), people.collect::<Vec<_>>().join(","))
    };
    let found = results("results.csv", &table("Constituency,Electors,Number,Candidate,Votes", 30, row)).unwrap();
    assert_eq!(found.values().map(|people| people.len() as u64).sum::<u64>(), (0..30).map(standing).sum::<u64>());
}

#[test]
fn a_column_without_a_header_is_left_out_by_its_position() {
    let row = |at| {
        let [ash, birch] = [300, 200].map(|least| votes(least, at));
        format!("{},{},{ash},{birch}", name(at), ash + birch + votes(250, at))
    };
    asks(&table("Polling station,,Ash,Birch", 30, row), "--column \"none=2\"");
}
