//! Property tests: tables with known totals are generated, altered as publishers alter them, and read again.

use std::collections::BTreeMap;

use saylau_reading::{Grid, Table, Verdict, read};

/// Party and candidate names that contain election terms.
const NAMES: [&str; 12] = [
    "Freie Wähler",
    "Total Change",
    "Ida Number",
    "Ray Ballot",
    "The Valid Party",
    "Ellen Poll",
    "Союз избирателей",
    "Ward Independents",
    "Joan Blank",
    "Ann Alder",
    "Ben Birch",
    "La Liste",
];

/// A deterministic pseudo-random number generator.
struct Dice(u64);

impl Dice {
    fn up_to(&mut self, most: u64) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % most
    }

    fn names(&mut self, count: usize) -> Vec<&'static str> {
        let mut names = NAMES.to_vec();
        (0..count).map(|_| names.remove(usize::try_from(self.up_to(names.len() as u64)).expect("few names"))).collect()
    }
}

type Rows = Vec<Vec<String>>;

/// Generates a wide table with a row per polling station and a valid-votes column, and each choice's expected total.
fn stations(dice: &mut Dice) -> (Rows, BTreeMap<String, u64>) {
    let names = dice.names(4);
    let mut rows =
        vec![["Station", "Valid votes"].into_iter().chain(names.iter().copied()).map(str::to_owned).collect()];
    let mut sums = BTreeMap::new();
    for station in 0..5 + dice.up_to(6) {
        let votes: Vec<u64> = names.iter().map(|_| 5 + dice.up_to(900)).collect();
        for (name, votes) in names.iter().zip(&votes) {
            *sums.entry((*name).to_owned()).or_default() += votes;
        }
        let figures = std::iter::once(votes.iter().sum()).chain(votes.iter().copied());
        rows.push(
            std::iter::once(format!("School {station}")).chain(figures.map(|figure| figure.to_string())).collect(),
        );
    }
    (rows, sums)
}

/// Reads the rows and returns each choice's total; `None` if a question is asked.
fn votes(rows: &Rows) -> Option<BTreeMap<String, u64>> {
    let text: String = rows.iter().map(|row| row.join(";") + "\n").collect();
    let table = Table::of(Grid::of_text(text.as_bytes()), "results.csv");
    let Verdict::Read(reading) = read(&table) else { return None };
    let options = reading.contests.iter().flat_map(|contest| &contest.options);
    Some(options.map(|(_, name, votes)| (name.clone(), *votes)).collect())
}

#[test]
fn names_are_only_names() {
    for seed in 0..60 {
        let (rows, sums) = stations(&mut Dice(seed));
        assert_eq!(votes(&rows), Some(sums), "{rows:?}");
    }
}

#[test]
fn an_added_total_changes_nothing_whatever_it_is_called_and_wherever_it_stands() {
    for seed in 0..60 {
        let mut dice = Dice(seed);
        let (mut rows, sums) = stations(&mut dice);
        let sum = |at: usize| rows[1..].iter().map(|row| row[at].parse::<u64>().expect("a figure")).sum::<u64>();
        let name = ["Total", "Alle", "XVII", "Land", "школа"][usize::try_from(dice.up_to(5)).expect("small")];
        let total = std::iter::once(name.to_owned()).chain((1..rows[0].len()).map(|at| sum(at).to_string())).collect();
        let at = if dice.up_to(2) == 0 { 1 } else { rows.len() };
        rows.insert(at, total);
        assert_eq!(votes(&rows), Some(sums), "{rows:?}");
    }
}

#[test]
fn a_place_counts_once_however_many_levels_of_places_stand_in_the_table() {
    for seed in 0..60 {
        let mut dice = Dice(seed);
        let (mut rows, sums) = stations(&mut dice);
        let figures =
            |row: &[String]| -> Vec<u64> { row[1..].iter().map(|figure| figure.parse().expect("a figure")).collect() };
        let sum = |rows: &[Vec<String>]| {
            let mut sums = vec![0; rows[0].len() - 1];
            for row in rows {
                sums.iter_mut().zip(figures(row)).for_each(|(sum, figure)| *sum += figure);
            }
            sums.iter().map(u64::to_string).collect::<Vec<_>>()
        };
        // Two regions listed apart from their stations; every other station is in the north.
        let stations = rows.split_off(1);
        let region = |first: usize| stations.iter().skip(first).step_by(2).cloned().collect::<Vec<_>>();
        for (name, parts) in [("Land", stations.clone()), ("North", region(0)), ("South", region(1))] {
            rows.push(std::iter::once(name.to_owned()).chain(sum(&parts)).collect());
        }
        rows.extend(stations);
        assert_eq!(votes(&rows), Some(sums), "{rows:?}");
    }
}

#[test]
fn a_row_that_numbers_the_columns_is_no_place() {
    for seed in 0..60 {
        let (mut rows, sums) = stations(&mut Dice(seed));
        rows.insert(1, (1..=rows[0].len()).map(|number| number.to_string()).collect());
        assert_eq!(votes(&rows), Some(sums), "{rows:?}");
    }
}

#[test]
fn a_stated_sum_with_slips_is_no_choice() {
    for seed in 0..60 {
        let mut dice = Dice(seed);
        let (mut rows, sums) = stations(&mut dice);
        for row in rows.iter_mut().skip(1).step_by(3) {
            let sum: u64 = row[1].parse().expect("a figure");
            row[1] = (sum + sum / 100).to_string();
        }
        rows[0][1] = "Zusammen".to_owned();
        assert_eq!(votes(&rows), Some(sums), "{rows:?}");
    }
}

#[test]
fn whoever_has_half_of_the_valid_votes_everywhere_is_no_sum() {
    for seed in 0..60 {
        let (mut rows, mut sums) = stations(&mut Dice(seed));
        let leader = rows[0][5].clone();
        sums.insert(leader.clone(), 0);
        for row in &mut rows[1..] {
            let others: u64 = row[2..5].iter().map(|figure| figure.parse::<u64>().expect("a figure")).sum();
            (row[1], row[5]) = ((2 * others).to_string(), others.to_string());
            *sums.get_mut(&leader).expect("it stands there") += others;
        }
        assert_eq!(votes(&rows), Some(sums), "{rows:?}");
    }
}

#[test]
fn a_sum_of_all_contests_and_a_second_row_of_headers_change_nothing() {
    let row = |cells: [&str; 4]| cells.map(str::to_owned).to_vec();
    let mut rows = vec![row(["Station", "Office", "Candidate", "Votes"])];
    let mut sum = 0;
    for (station, more) in [("North", 0), ("South", 140), ("West", 77)] {
        for (office, name, figure) in
            [("Mayor", NAMES[0], 812), ("Mayor", NAMES[1], 640), ("Clerk", NAMES[2], 702), ("Clerk", NAMES[3], 733)]
        {
            sum += figure + more;
            rows.push(row([station, office, name, &(figure + more).to_string()]));
        }
    }
    let plain = votes(&rows);
    assert_eq!(plain.as_ref().and_then(|votes| votes.get(NAMES[0])), Some(&(3 * 812 + 217)));
    rows.push(row(["Total", "", "", &sum.to_string()]));
    assert_eq!(votes(&rows), plain);
    rows.insert(0, row(["Details", "", "", "Values"]));
    assert_eq!(votes(&rows), plain);
}

#[test]
fn rows_with_votes_that_cannot_be_read_are_no_ballots() {
    let rows =
        (1..=9).map(|row| vec![format!("School {}", row / 3), NAMES[row % 3].to_owned(), format!("{row}.25E+03")]);
    let header = ["Station", "Candidate", "Votes"].map(str::to_owned).to_vec();
    assert_eq!(votes(&std::iter::once(header).chain(rows).collect()), None);
}

#[test]
fn an_odd_cell_changes_nothing_but_its_row() {
    for seed in 0..60 {
        let mut dice = Dice(seed);
        let (mut rows, mut sums) = stations(&mut dice);
        let row = 1 + usize::try_from(dice.up_to(rows.len() as u64 - 1)).expect("few rows");
        let column = 2 + usize::try_from(dice.up_to(4)).expect("few columns");
        for (name, figure) in rows[0][2..].iter().zip(&rows[row][2..]) {
            *sums.get_mut(name).expect("everybody has votes") -= figure.parse::<u64>().expect("a figure");
        }
        rows[row][column] += ["*", "O", " (absent)"][usize::try_from(dice.up_to(3)).expect("small")];
        assert_eq!(votes(&rows), Some(sums), "{rows:?}");
    }
}

/// The leader of each contest in a table, with their votes; `None` if a question is asked.
fn leaders(text: &str) -> Option<Vec<(String, u64)>> {
    let table = Table::of(Grid::of_text(text.as_bytes()), "results.csv");
    let Verdict::Read(reading) = read(&table) else { return None };
    let best = |options: &[(u32, String, u64)]| {
        options.iter().max_by_key(|(.., votes)| *votes).map(|(_, name, votes)| (name.clone(), *votes))
    };
    reading.contests.iter().map(|contest| best(&contest.options)).collect()
}

#[test]
fn elections_of_different_years_stay_apart_though_a_year_is_written_otherwise() {
    let rows = (1990..2005).map(|year| {
        let date = if year == 1997 { "35510".to_owned() } else { year.to_string() };
        format!("{date},Ash,{}\n{date},Birch,{}\n", year - 1900, 3 * (2005 - year))
    });
    let text = format!("Date,Candidate,Votes\n{}", rows.collect::<Vec<_>>().concat());
    assert_eq!(leaders(&text).map(|contests| contests.len()), Some(15));
}

#[test]
fn of_votes_that_only_grew_the_last_count() {
    let rows = "1,30.09.2004 09:15,290,200\n1,01.10.2004 08:00,300,200\n2,30.09.2004 23:40,240,100\n";
    let votes = |rows: &str| leaders(&format!("station,received,Ash,Birch\n{rows}"));
    assert_eq!(votes(rows), Some(vec![("Ash".to_owned(), 540)]));
    assert_eq!(votes(&rows.replace("300,200", "280,200")), None, "some votes were taken back");
}

#[test]
fn a_station_counts_once_and_parts_of_a_place_add_up() {
    let row = |number: u32| format!("{number},{},{}\n", 50 + 7 * number % 19, 20 + 5 * number % 19);
    let rows = (1..20).map(row).collect::<Vec<_>>().concat();
    assert_eq!(leaders(&format!("Station,Ash,Birch\n{rows}1,5,700\n")), Some(vec![("Ash".to_owned(), 1121)]));
    assert_eq!(
        leaders(&format!("Town,Ash,Birch,Invalid votes\n{}1,5,700,3\n", rows.replace('\n', ",2\n"))),
        Some(vec![("Birch".to_owned(), 1251)])
    );
}

#[test]
fn an_odd_cell_of_a_short_table_leaves_its_choice_counted() {
    let rows = "1,620,20,300,200,100\n2,410,10,240,100,60\n3,110,10,30,10.5,40\n";
    assert_eq!(
        leaders(&format!("station,in boxes,invalid,Ash,Birch,Cedar\n{rows}")),
        Some(vec![("Ash".to_owned(), 540)])
    );
}

#[test]
fn a_table_of_something_else_is_never_counted() {
    for table in [
        "Kommune;Enfamiliehuse;Etageboliger\nNord;1200;410\nSyd;900;2210\nVest;1507;330\nOst;411;902\n",
        "District,Men,Women,Population\nNorth,1200,1310,2510\nSouth,903,911,1814\nWest,1507,1498,3005\nEast,411,432,843\n",
        "party,seats\nRed,12\nBlue,9\nGreen,4\n",
        "candidate,age\nAnn Alder,51\nBen Birch,44\nCem Cedar,39\n",
        "candidate,signatures,verified,share\nAnn Alder,5522,2752,50\nBen Birch,2208,841,38\nCem Cedar,1316,836,64\n",
        "State,District,Dem Votes,GOP Votes\nAZ,1,30243.5,66212.5\nAZ,2,18237,42362.5\nAZ,3,30569.5,22541\nAZ,4,501,7\n",
        "Name,Committee,Ward\nAnn Alder,Planning,North\nBen Birch,Planning,South\nCem Cedar,Leisure,North\n",
    ] {
        let rows: Rows = table.lines().map(|line| line.split([';', ',']).map(str::to_owned).collect()).collect();
        assert_eq!(votes(&rows), None, "{table}");
    }
}

#[test]
fn answers_in_rows_that_nothing_calls_places_are_asked_about() {
    let row = |cells: [&str; 3]| cells.map(str::to_owned).to_vec();
    let rows = |name| {
        vec![
            row([name, "Yes", "No"]),
            row(["Build the bridge", "810", "640"]),
            row(["Sell the mill", "510", "977"]),
            row(["Widen the road", "702", "733"]),
        ]
    };
    assert_eq!(
        votes(&rows("Precinct")),
        Some([("Yes", 2022), ("No", 2350)].map(|(name, sum)| (name.to_owned(), sum)).into())
    );
    assert_eq!(votes(&rows("")), None);
}

#[test]
fn a_whole_above_places_that_lack_figures_is_asked_about() {
    let mut dice = Dice(7);
    let mut rows = vec![["Code", "Party", "Votes"].map(str::to_owned).to_vec()];
    let names = dice.names(3);
    let mut sums = [0; 3];
    for place in 0..60 {
        for (name, sum) in names.iter().zip(&mut sums) {
            let votes = 100 + dice.up_to(900);
            *sum += votes;
            let known = place % 4 > 0;
            rows.push(vec![
                format!("P{place}"),
                (*name).to_owned(),
                if known { votes.to_string() } else { String::new() },
            ]);
        }
    }
    for (name, sum) in names.iter().zip(sums) {
        rows.insert(1, vec!["P".to_owned(), (*name).to_owned(), sum.to_string()]);
    }
    assert_eq!(votes(&rows), None);
}
