//! The same protocols give the same votes, ballots and invalid ballots however they are laid out.

use super::{CLUB, Election, LISTS, PRESIDENT, TWO_VOTES};

const REFERENDUM: [&str; 3] = ["--kind=referendum", "--date=2022-06-05", "--amends-constitution=no"];

/// A label with its figures in three stations.
type Line = (&'static str, [u64; 3]);

const VOTES: [Line; 3] = [("Ann Ash", [102, 47, 122]), ("Bo Elm", [114, 91, 94]), ("Cy Oak", [80, 37, 78])];
const SUMS: [u64; 3] = [296, 175, 294];
const INVALID: [u64; 3] = [19, 12, 1];
const BALLOTS: [u64; 3] = [315, 187, 295];

/// The lines with a column for each station, a row for each, and a row for each figure.
fn layouts(header: &str, lines: &[Line]) -> [String; 3] {
    let each = |write: &dyn Fn(&Line) -> String| lines.iter().map(write).collect::<String>();
    let turned = each(&|(label, [one, two, three])| format!("{label};{one};{two};{three}\n"));
    let wide = [0, 1, 2].map(|at| format!("\n2{at}{}", each(&|(_, figures)| format!(";{}", figures[at]))));
    let long = [0, 1, 2].map(|at| each(&|(label, figures)| format!("2{at};{label};{}\n", figures[at])));
    [
        format!("Result;;;\n;;;\n{header};Station 20;Station 21;Station 22\n{turned}"),
        format!("Station{}{}\n", each(&|(label, _)| format!(";{label}")), wide.concat()),
        format!("Station;{header};Votes\n{}", long.concat()),
    ]
}

#[track_caller]
pub(super) fn shows(kind: &[&str], table: &str, figures: &[&str]) {
    let run = Election::of(kind, table).certify(&[]).run;
    let shown = run.stdout.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(figures.iter().all(|figure| shown.contains(&format!("{figure} "))), "{table}\n{}", run.said());
}

#[track_caller]
fn count_alike(kind: &[&str], header: &str, lines: &[Line], ballots: &str) {
    for table in layouts(header, &[&VOTES, lines].concat()) {
        shows(kind, &table, &["Ann Ash 271", "Bo Elm 299", "Cy Oak 195", "Spoilt 32", ballots]);
    }
}

#[test]
fn a_row_of_empty_cells_moves_no_line() {
    let lines = [("Действительных", SUMS), ("Число бюллетеней, признанных недействительными", INVALID)];
    count_alike(&PRESIDENT, "Показатель", &lines, "Ballots 797");
}

#[test]
fn stations_are_not_elected_for_standing_beside_the_header_of_the_candidates() {
    let lines = [("Тізім бойынша", [748, 492, 850]), ("Берілген бюллетеньдер", BALLOTS), ("Жарамсыз", INVALID)];
    let [turned, ..] = layouts("Үміткердің аты-жөні", &[VOTES, lines].concat());
    shows(&PRESIDENT, &turned, &["Ann Ash 271", "Ballots 797"]);
    Election::of(&CLUB, "Candidate,Votes\nStation 1,30\nStation 2,20\n").finds(&[], "are named like stations");
}

#[test]
fn the_sum_of_the_votes_is_not_the_number_of_ballots() {
    for total in ["Total votes", "Всего голосов", "Барлық дауыс"] {
        let lines = |ballots| [(total, SUMS), ("Total ballots", ballots), ("Spoilt", INVALID)];
        count_alike(&PRESIDENT, "Candidate", &lines(BALLOTS), "Ballots 797");
        count_alike(&TWO_VOTES, "Candidate", &lines([170, 105, 150]), "Ballots 425");
    }
}

#[test]
fn those_who_voted_are_not_added_to_their_ballots() {
    let lines = [("Voted", [171, 105, 150]), ("Papers returned", [170, 105, 150]), ("Spoilt", INVALID)];
    count_alike(&TWO_VOTES, "Candidate", &lines, "Ballots 425");
}

#[test]
fn invalid_ballots_are_known_under_any_header() {
    let [.., long] = layouts("Показатель", &[&VOTES[..], &[("из них недействительных", INVALID)]].concat());
    shows(&[&PRESIDENT[..], &["--reading=1"]].concat(), &long, &["Spoilt 32", "Ballots 797"]);
}

#[test]
fn a_referendum_is_read_in_its_usual_words() {
    for voters in ["Electorate", "Общее число граждан, имеющих право участвовать в референдуме"]
    {
        let protocol = format!("Item;Votes\n{voters};320\nVotes for;92\nVotes against;162\nSpoilt papers;16\n");
        shows(&REFERENDUM, &protocol, &["92 of 270", "Voters 320"]);
    }
    let table = "Station;Electorate;Spoilt;Votes for;Votes against\n21;557;18;159;274\n22;400;2;129;206\n";
    shows(&REFERENDUM, table, &["288 of 788", "Voters 957"]);
}

#[test]
fn a_list_that_is_named_after_voters_is_not_dropped_in_silence() {
    let tables = |name| {
        let lines =
            [("Число избирателей в списке", [748, 492, 850]), ("Недействительных", INVALID), (name, [40, 31, 52])];
        layouts("Партия", &[lines, VOTES].concat())
    };
    for table in &tables("Союз избирателей города")[..2] {
        shows(&LISTS, table, &["Союз избирателей города 123"]);
    }
    for table in &tables("Голос избирателей")[..2] {
        let election = Election::of(&LISTS, table);
        election.asks(&["--reading=1"], "--candidates FILE");
        let paper = "--candidates=Ann Ash,Bo Elm,Cy Oak,Голос избирателей";
        assert!(election.votes(&[paper]).ends_with("Голос избирателей 123"));
    }
}

#[test]
fn a_protocol_may_have_an_address_units_and_two_languages() {
    for head in [
        "Участок №;301\nАдрес;ул. Школьная, 4\nЧисло избирателей в списке;180\nНедействительных;6\n",
        "Число избирателей в списке;180 чел.\nНедействительных;6 шт.\nКандидат;Голосов\n",
        "Тізімдегі сайлаушылар саны / Число избирателей в списке;180\nЖарамсыз бюллетеньдер саны / Число недействительных бюллетеней;6\n",
    ] {
        shows(&PRESIDENT, &format!("{head}Ash;52\nElm;30\nOak;18\n"), &["Ash 52", "Ballots 106", "Voters 180"]);
    }
}

#[test]
fn a_question_offers_to_add_up_the_columns_of_places() {
    for (kind, header) in [(&LISTS[..], "Party;North;South"), (&CLUB, "Показатель;Участок 1;Участок 2")]
    {
        let election =
            Election::of(kind, &format!("{header}\nAnn Ash;82;135\nBo Elm;110;192\nCy Oak;46;68\nSpoilt;11;19\n"));
        election.asks(&[], "these columns are added up");
        election.ends_in(&["--column=choice=1", "--column=votes=2,3"], "Bo Elm", "Ann Ash 217, Bo Elm 302, Cy Oak 114");
    }
}

#[test]
fn tables_under_numbered_titles_are_added_up_with_a_warning() {
    let election = Election::of(
        &CLUB,
        "Shift 1;\nCandidate;Votes\nAsh;33\nElm;27\n;\nShift 2;\nCandidate;Votes\nAsh;20\nElm;24\n",
    );
    election.ends_in(&[], "if they are repeated votes", "Ash 53, Elm 51");
    election.ends_in(&["--only=title=Shift 2"], "Elm is elected", "Ash 20, Elm 24");
}

#[test]
fn a_header_below_the_lines_of_each_station_may_have_any_word() {
    let block = |station, yes| {
        format!("Station {station};\nRegistered voters;400\nSpoilt papers;4\nItem;Votes\nYes;{yes}\nNo;100\n;\n")
    };
    shows(&REFERENDUM, &(block(21, 133) + &block(22, 163)), &["Yes 296", "Ballots 504"]);
}

#[test]
fn the_mobile_boxes_are_added_to_the_stationary_ones() {
    for more in ["", "Дата голосования;10.01.1999\n", "Число бюллетеней, выданных вне помещения;25\n"]
    {
        let protocol = format!(
            "Кандидат;Голосов\n{more}Число бюллетеней в переносной урне;25\nЧисло бюллетеней в стационарных урнах;1233\n\
             Недействительных;12\nAnn Ash;260\nBo Elm;768\nCy Oak;218\n"
        );
        shows(&PRESIDENT, &protocol, &["Bo Elm 768", "Ballots 1,258"]);
    }
}

#[test]
fn a_table_of_people_above_the_header_is_not_dropped() {
    let text =
        "Ballots cast;52\nSpoilt;2\nFor captain;Votes\nAnn Ash;30\nBo Elm;20\nCandidate;Votes\nCy Oak;35\nDi Yew;15\n";
    Election::of(&CLUB, text).stops(&[], "100 valid");
}

#[test]
fn a_candidate_without_a_figure_gets_a_warning() {
    for table in [
        "Candidate;Votes\nAnn Ash;30\nBo Elm;\nCy Oak;20\nDi Yew;9\n",
        ";Candidate;Votes\n;Ann Ash;30\n;Bo Elm;\n;Cy Oak;20\n;Di Yew;9\n",
        "Candidate;Votes\nAnn Ash;30\nBo Elm;n/a\nCy Oak;20\nDi Yew;9\n",
    ] {
        Election::of(&TWO_VOTES, table).finds(&[], "“Bo Elm” has no figure in a.csv:3");
    }
}

#[test]
fn a_total_above_the_votes_and_the_invalid_ballots_is_doubted() {
    let of = |total| Election::of(&CLUB, &format!("Candidate;Votes\nAsh;30\nElm;20\nOak;9\nSpoilt;2\nTotal;{total}\n"));
    of(66).finds(&[], "total says 66");
    of(81).asks(&[], "total says 81");
    of(81).finds(&["--expect=ballots=61"], "total says 81");
    assert_eq!([59, 61].map(|total| of(total).votes(&[])), ["Ash 30, Elm 20, Oak 9"; 2]);
}

#[test]
fn the_numbers_of_rows_are_no_votes_once_a_row_is_left_out() {
    let table = "№;Партия;Участок 21;Участок 22;Участок 23\n1;Ash;105;138;88\n2;Гости;34;42;29\n3;Elm;164;206;150\n4;Oak;58;73;41\n";
    let votes = Election::of(&LISTS, table).certify(&["--reading=1", "--skip=Партия=Гости"]).votes;
    assert_eq!(votes, "Ash 331, Elm 520, Oak 172");
}

#[test]
fn votes_for_are_an_answer_among_the_lines_of_each_station() {
    let answers = [("Votes for", [182, 84, 200]), ("Votes against", VOTES[1].1)];
    let lines = [("Electorate", [548, 292, 450]), ("Ballots cast", BALLOTS), ("Rejected", INVALID)];
    let [.., long] = layouts("Answer", &[&lines[..], &answers].concat());
    shows(&REFERENDUM, &long, &["Votes for 466", "Votes against 299", "Ballots 797"]);
}

#[test]
fn what_candidates_do_for_a_living_does_not_divide_them_in_silence() {
    let table = "Кандидат;Должность;Голоса\nAsh;агроном;18\nElm;агроном;20\nOak;агроном;12\nYew;пенсионер;49\n";
    let election = Election::of(&TWO_VOTES, table);
    election.asks(&[], "--column none=Должность");
    election.ends_in(&["--column=none=Должность"], "Yew and Elm are elected", "Ash 18, Elm 20, Oak 12, Yew 49");
    election.finds(&["--column=contest=Должность"], "Each vote fills 2 seats");
    Election::of(&CLUB, table).finds(&[], "only describes the candidates");
}

#[test]
fn crosses_beside_the_numbers_of_flats_are_offered_as_ballots() {
    let rows = (1..30).map(|at| format!("{};{};есть\n", at * 5 / 2, ["+;;", ";+;", "+;;", ";;+"][at % 4]));
    let election = Election::of(&CLUB, &format!("Кв.;Ash;Elm;Oak;Подпись\n{}", rows.collect::<Vec<_>>().concat()));
    let answer = ["--column", "option=2-4", "--column", "none=1"];
    assert_eq!(election.answered("each row is read as a ballot", &answer), "Ash 14, Elm 8, Oak 7");
}

#[test]
fn a_list_that_is_named_after_voters_is_asked_about_among_the_others() {
    for table in [
        "Партия;Голосов\nЧисло избирателей;900\nAsh;220\nГолос избирателей;131\nElm;83\nНедействительных;7\n",
        "Партия;Голосов\nПо списку;900\nAsh;220\nГолос избирателей;131\nElm;83\nНедействительных;7\n",
        "Участок;Ash;Голос избирателей;Elm;Недействительных\n1;100;60;50;3\n2;120;71;33;4\n",
        "Участок;Ash;Elm;Голос избирателей;Недействительных\n1;100;50;60;3\n2;120;33;71;4\n",
    ] {
        let election = Election::of(&LISTS, table);
        election.asks(&[], "--candidates FILE");
        let votes = election.votes(&["--candidates=Ash,Elm,Голос избирателей"]);
        assert_eq!(votes, "Ash 220, Elm 83, Голос избирателей 131");
    }
}

#[test]
fn a_slip_in_one_of_two_stations_does_not_make_a_place_of_a_candidate() {
    let table = "Показатель;Участок 21;Участок 22\nКим О.Б.;17O;229\nЛи А.Т.;229;316\nПак Г.С.;112;164\nЦой А.Л.;88;104\nПо списку;376;577\nИспорчено;10;1\n";
    Election::of(&TWO_VOTES, table).stops(&[], "17O");
}

#[test]
fn numbers_on_the_ballot_paper_are_no_votes_in_any_order() {
    let table = "№;Кандидат;Участок 21;Участок 22\n3;Ash;105;138\n1;Elm;64;106\n4;Oak;58;73\n2;Yew;5;7\n";
    assert_eq!(Election::of(&CLUB, table).certify(&[]).votes, "Ash 243, Elm 170, Oak 131, Yew 12");
}

#[test]
fn a_total_that_fits_all_stations_but_one_gets_a_warning() {
    let lines = [("Total", [296, 205, 294]), ("Registered voters", [748, 492, 850]), ("Rejected", INVALID)];
    Election::of(&PRESIDENT, &layouts("Name", &[VOTES, lines].concat())[1]).finds(&[], "total says 205");
}

#[test]
fn a_word_for_spoilt_ballots_counts_for_nobody_in_any_shape() {
    let vocabulary = include_str!("../../../crates/columns/src/words.txt");
    let lines = ["invalid ru: ", "invalid kk: "]
        .map(|start| vocabulary.lines().filter_map(move |line| line.strip_prefix(start)));
    let words: Vec<&str> = lines.into_iter().flatten().flat_map(|line| line.split(", ")).collect();
    assert!(words.len() > 10);
    for word in words.into_iter().chain(["Spoil", "Rejected", "Void", "Informal", "Null votes"]) {
        let votes = [("Ann Ash", [9, 4, 7]), ("Bo Elm", [5, 6, 3]), ("Cy Oak", [2, 1, 3]), (word, [1, 2, 1])];
        let rows = votes
            .iter()
            .flat_map(|(name, figures)| figures.iter().zip(20..).map(move |(votes, at)| (name, *votes, at)));
        let ballots = rows.flat_map(|(name, votes, at)| (0..votes).map(move |_| format!("{at};{name}\n")));
        let [_, wide, long] = layouts("Candidate", &votes);
        for table in [ballots.fold("Station;Choice\n".to_owned(), |all, row| all + &row), wide, long] {
            shows(&PRESIDENT, &table, &["Cy Oak 6", "Spoilt 4", "Ballots 44"]);
        }
    }
}
