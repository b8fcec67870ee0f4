//! Tests how the terminal, the report and the protocol present each kind of election.

use saylau_testing::{Like, assert_in_order};

use super::{Workdir, numbered};

impl Workdir {
    /// Certifies files, and returns the terminal output, the English report and the protocol.
    fn render(&self, line: &str) -> [String; 3] {
        let terminal = self.output(&format!("certify {line} --out out"));
        self.stdout("protocol out --lang en --out protocol.html");
        let page = self.read("out/report.html");
        let english = page.split("<article id=\"en\"").nth(1).unwrap().split("</article>").next().unwrap();
        [terminal, english.to_owned(), self.read("protocol.html").split("<body>").nth(1).unwrap().to_owned()]
    }
}

#[test]
fn deciding_round_comes_first() {
    let dir = Workdir::new();
    dir.stdout("example president");
    let rounds = "--second-round president/second.csv --second-date 1999-01-24";
    let [terminal, page, protocol] =
        dir.render(&format!("president/ballots.csv --kind president --date 1999-01-10 {rounds}"));
    let (title, won) = ("@kind-president()", "@headline-president(option=Berikova)");
    let led = "@outcome-led-to-runoff(options=Akhmetov and Berikova)";
    assert_in_order(&terminal, &[won, "Runoff, 24 January 1999", "@title-first-round(), 10 January 1999"]);
    assert_in_order(
        &page,
        &[title, won, "@title-second-round()", "24 January 1999", "@title-first-round()", "10 January 1999", led],
    );
    assert_in_order(
        &protocol,
        &[title, "@title-second-round()", "24 January 1999", "@title-first-round()", "10 January 1999", led, won],
    );
    for text in [terminal, page, protocol] {
        assert!(!text.contains_like("@outcome-runoff()") && !text.contains_like("@stand-counting()"), "{text}");
    }
    assert_in_order(&dir.read("protocol.html"), &["Office: @office-president()", "Constituency: @protocol-nation()"]);
}

/// Writes 67 constituencies with 10 ballots each. Every third has no majority. In each, the lists get 8 and 2 votes.
fn majilis(dir: &Workdir) {
    let ballot = |at: usize| {
        let (number, first) = (at / 10 + 1, if (at / 10 + 1).is_multiple_of(3) { 5 } else { 6 });
        let name = ["Abenov", "Bekova", "Kim"][usize::from(at % 10 >= first) + usize::from(at % 10 == 9)];
        let initials = [number / 26, number % 26].map(|letter| char::from(b'A' + u8::try_from(letter).unwrap()));
        format!(
            "{number},{name} {}.{}.,{}",
            initials[0],
            initials[1],
            if (at + number).is_multiple_of(5) { "Steppe" } else { "Unity" }
        )
    };
    let rows: Vec<String> = (0..670).map(ballot).collect();
    let rows: Vec<(&str, usize)> = rows.iter().map(|row| (row.as_str(), 1)).collect();
    dir.save("ballots.csv", numbered("ballot,constituency,candidate,party list", &rows));
}

#[test]
fn majilis_shows_seats_then_lists_then_constituencies() {
    let dir = Workdir::new();
    majilis(&dir);
    // 45 constituencies elect; the lists have 536 and 134 votes, so 8 and 2 seats.
    let [terminal, page, protocol] = dir.render("ballots.csv --kind majilis --date 1999-10-10");
    let (seats, contests) = (
        ["@headline-deputies-elected(seats=55)", "Unity", "Steppe", "@seats-no-party()"],
        ["@title-party-lists()", "Constituencies"],
    );
    assert_in_order(&page, &[&seats[..], &contests].concat());
    assert_in_order(&protocol, &[&contests[..], &seats].concat());
    for text in [&terminal, &page, &protocol] {
        assert!(!text.contains("68 contests"), "{text}");
    }
    let output = [seats[0], "@stand-runoffs(runoffs=22)", contests[0], "8 seats", "2 seats", contests[1]];
    assert_in_order(&terminal, &[&output[..], &["Elected in 45 constituencies", "runoff: 3, 6, 9,"]].concat());
    assert_in_order(&page, &["Constituency 67</small>", "@section-waiting()</h3>", "Constituency 3</small>"]);
    assert_in_order(
        &protocol,
        &["Abenov C.P. is elected", "@section-waiting()", "Constituency 66<", "Signatures", "Kim C.O.", "Kim C.P."],
    );
}

#[test]
fn region_without_quorum_shows_no_winner() {
    let dir = Workdir::new();
    dir.stdout("example senate");
    let [terminal, page, protocol] =
        dir.render("senate/ballots.csv --kind senate --date 1999-09-17 --voters senate/electors.csv");
    assert_in_order(
        &terminal,
        &[
            "@headline-senator(option=Abenov, region=Akmola)",
            "@stand-no-quorum(list=Aktobe, list-plural=one)",
            "@reason-electors(part=100, whole=200, least=101)",
        ],
    );
    for text in [&page, &protocol] {
        assert!(text.contains_like("@headline-senator(option=Abenov, region=Akmola)"), "{text}");
        let void = "@outcome-not-valid-for(reason=@reason-electors(part=100, whole=200, least=101))";
        assert_in_order(text, &["Akmola", "of 150 electors voted, 76 needed", void]);
    }
    let region = page.split("data-constituency=\"Aktobe\"").nth(1).unwrap().split("</table>").next().unwrap();
    let (row, opened) = region.split_once("</summary>").unwrap();
    assert!(!row.contains('%') && !opened.contains("class=\"won\"") && !opened.contains("class=\"dot"), "{region}");
}

#[test]
fn referendum_shows_turnout_first_and_does_not_round_to_threshold() {
    let dir = Workdir::new();
    dir.save("ballots.csv", numbered("ballot,answer", &[("yes", 5_001), ("no", 5_000)]));
    let [terminal, page, protocol] = dir.render("ballots.csv --kind referendum --date 2004-09-19 --voters 20001");
    let (adopted, quorum) = ("@headline-adopted()", "@reason-took-part(part=10,001, whole=20,001, least=10,001).");
    assert_in_order(&terminal, &[adopted, "50.005%", quorum]);
    assert_in_order(&page, &[adopted, quorum, "50.005%"]);
    assert_in_order(&protocol, &[quorum, "50.005%", adopted]);
    let void = dir.stdout("tally ballots.csv --kind referendum --date 2004-09-19 --voters 20003");
    assert_in_order(
        &void,
        &["@text-no-quorum()", "Turnout", "49.998%", "@reason-took-part(part=10,001, whole=20,003, least=10,002)."],
    );
}

#[test]
fn list_margins_at_threshold_are_exact() {
    let dir = Workdir::new();
    dir.save("akmola.csv", "station,Otan,Asar,Auyl\n1,43000,3500,3499\n2,43001,3500,3500\n");
    for text in dir.render("akmola.csv --kind majilis-list --date 2004-09-19") {
        assert_in_order(&text, &["7.00%", "6.999%"]);
        assert_eq!(text.contains_like("@title-majilis-list()"), text.contains('<'), "{text}");
        assert!(!text.contains(" 0 votes") && !text.contains(">akmola<") && !text.contains(">contest<"), "{text}");
    }
}

#[test]
fn identifier_title_is_replaced_by_office() {
    let dir = Workdir::new();
    dir.save("votes.csv", "station,Akhmetov,Berikova\n1,60,40\n2,50,45\n");
    dir.stdout("init votes.csv --kind president --date 2005-12-04 --id akmola --title akmola --out election");
    assert!(dir.stdout("certify election --out out").starts_like("@kind-president(), 4 December 2005\n"));
    dir.stdout("init votes.csv --rule plurality --seats 1 --date 2024-06-09 --out own");
    assert!(dir.stdout("certify own --out own-out").starts_with("Election, 9 June 2024\n"));
}

#[test]
fn assumption_is_shown_until_removed() {
    let dir = Workdir::new();
    dir.save("votes.csv", "Polling place,Ann Alder,Ben Birch\nTown hall,0,950\nSchool,1240,1130\nLibrary,1402,777\n");
    let assumed = "@parameter-base() @rule-base-valid()";
    for text in dir.render("votes.csv --rule majority --date 2024-06-09") {
        assert!(text.contains_like(assumed), "{text}");
        assert!(
            text.contains_like("@finding-rests-on(ballots=not-reconciled)") || text.contains_like("@checks-add-both()"),
            "{text}"
        );
    }
    assert_in_order(&dir.read("out/findings.csv"), &[assumed, "stations-not-stated"]);
    assert!(dir.read("out/report.html").contains_like("Доли считаются от @ru:rule-base-valid()"));

    let toml = dir.read("out-election/election.toml");
    dir.save("out-election/election.toml", format!("stations = 3\n{}", toml.split("[[assumption]]").next().unwrap()));
    let checked = dir.stdout("certify out-election --out checked");
    assert!(
        !checked.contains("Assumed")
            && !checked.contains("Found")
            && checked.contains_like("@expected-all-in(stations=3)"),
        "{checked}"
    );
}

#[test]
fn many_warnings_do_not_hide_assumption_or_runoff_date() {
    let dir = Workdir::new();
    let round = |names: [&str; 3]| {
        let rows: Vec<String> = (0..150).map(|station| format!("{station},{}", names[station % 3])).collect();
        numbered(
            "ballot,station,choice",
            &rows
                .iter()
                .zip([2, 2, 1].into_iter().cycle())
                .map(|(row, times)| (row.as_str(), times))
                .collect::<Vec<_>>(),
        )
    };
    dir.save("first.csv", round(["Akhmetov", "Berikova", "Valiev"]))
        .save("second.csv", round(["Akhmetov", "Berikova", "Berikova"]));
    let line = "first.csv --kind president --date 1999-01-10 --second-round second.csv --second-date 1999-01-24";
    for text in dir.render(&format!("{line} --column station=station --column choice=choice")) {
        let unchecked = if text.contains("<p") { "Names were not checked" } else { "add --candidates" };
        assert_in_order(&text, &["24 January 1999", unchecked]);
    }
    assert!(dir.read("out/findings.csv").lines().count() > 300);
    dir.stdout("verify out --inputs out-election");
}

#[test]
fn abstentions_are_not_printed_as_spoilt_ballots() {
    let ballots = numbered("ballot,answer", &[("Yes", 50), ("No", 30), ("Abstain", 20), ("spoilt", 3)]);
    for table in [&ballots, "answer,votes\nYes,50\nNo,30\nAbstain,20\nInvalid,3\n"] {
        let dir = Workdir::new();
        let printed = dir.save("votes.csv", table).stdout("tally votes.csv --rule question");
        let printed = printed.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(printed.contains("Abstained 20 Spoilt 3 Ballots 103"), "{printed}");
    }
}

#[test]
fn rejected_protocol_is_not_called_unreported() {
    let dir = Workdir::new();
    dir.save("votes.csv", "station,Ash,Elm\n1,300,200\n2,150,240\n3,4O,20\n4,,\n");
    let printed = dir.stdout("certify votes.csv --kind president --date 2005-12-04 --provisional --out out");
    assert!(
        printed.contains_like(
            "@outstanding-stations(places=4, places-plural=one) @outstanding-rejected(places=3, places-plural=one)"
        ),
        "{printed}"
    );
}
