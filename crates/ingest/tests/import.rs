//! Tests for the `Import` API.

use saylau_ingest::{Column, ContestKind, Count, CsvFile, CustomRule, ErrorKind, Import, Undecided, Verdict};
use saylau_tally::{Base, ListSettings, Method, Threshold, ThresholdIn};
use saylau_testing::Like;

fn import(kind: ContestKind, text: &str) -> Import {
    Import::new(kind, "1999-01-10".parse().unwrap()).file(CsvFile::bytes("a.csv", text))
}

fn president(text: &str) -> Import {
    import(ContestKind::President, text)
}

/// Formats each constituency with its votes, such as `nation: Ash 3, Elm 1`.
fn votes(import: &Import) -> Vec<String> {
    let outcomes = import.read().unwrap().outcomes().unwrap();
    let line = |outcome: &saylau_ingest::Outcome| {
        let votes: Vec<_> = outcome.votes.iter().map(|(name, votes)| format!("{name} {votes}")).collect();
        format!("{}: {}", outcome.constituency, votes.join(", "))
    };
    outcomes.iter().map(line).collect()
}

fn verdict(import: &Import) -> Verdict {
    import.read().unwrap().outcomes().unwrap().pop().unwrap().verdict
}

/// Returns the code and the line of the finding that prevents an outcome.
fn blocking_finding(count: &Count) -> (String, u64) {
    let Err(Undecided::Finding(finding)) = count.outcomes() else { panic!("{count:?}") };
    (finding.code, finding.place.map_or(0, |place| place.line))
}

/// Returns the code and the place of each question.
fn questions(import: &Import) -> Vec<String> {
    let error = import.read_or_ask().unwrap_err();
    assert_eq!(import.read().unwrap_err().to_string(), error.to_string());
    error.questions().iter().map(|question| format!("{} {}", question.check.code(), question.place)).collect()
}

/// Gives the first answer to the first question.
fn answered(import: Import) -> Import {
    let error = import.read_or_ask().unwrap_err();
    import.answer(&error.questions()[0].answers[0])
}

#[test]
fn ballots_and_totals_give_same_count() {
    let ballots = "ballot,station,choice\n1,1,Ash\n2,1,Elm\n3,2,Ash\n4,2,Spoilt\n";
    let long = "station,candidate,votes\n1,Ash,1\n1,Elm,1\n1,Spoilt,0\n2,Ash,1\n2,Elm,0\n2,Spoilt,1\n";
    let wide = "station,Ash,ELM,invalid\n1,1,1,0\n2,1,0,1\nTotal,2,1,1\n";
    let with_paper = [ballots, long, wide].map(|text| president(text).candidates(["Ash", "Elm"]));
    let as_found = [ballots, long].map(president);
    for import in with_paper.iter().chain(&as_found) {
        assert_eq!(votes(import), ["nation: Ash 2, Elm 1"]);
        // The invalid ballot counts towards the total, so two votes out of four are not a majority.
        assert_eq!(verdict(import), Verdict::Runoff("Ash".into(), "Elm".into()));
    }
}

#[test]
fn accepts_custom_columns_keywords_and_delimiter() {
    let named = president("\u{feff}nr;for;note\r\n1;Ash;x\r\n2;void;y\r\n3;Ash;\r\n4;Elm;\r\n5;Ash;\r\n")
        .delimiter(b';')
        .column("nr", Column::Ballot)
        .column("for", Column::Choice)
        .invalid("void");
    assert_eq!(votes(&named), ["nation: Ash 3, Elm 1"]);
    let wide = president("Ward,Ash,Elm\nNorth,7,5\n").column("Ward", Column::Station);
    assert_eq!(
        votes(&wide.column("Ash", Column::Candidate).column("Elm", Column::Candidate)),
        ["nation: Ash 7, Elm 5"]
    );
}

#[test]
fn combines_files_from_paths_and_readers() {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("a.csv"), "station,choice\n2,Elm\n2,Ash\n").unwrap();
    let read = CsvFile::reader("b.csv", &b"station,choice\n3,Ash\n"[..]).unwrap();
    let all = president("choice,station\nAsh,1\n").file(folder.path().join("a.csv")).file(read);
    assert_eq!(votes(&all), ["nation: Ash 3, Elm 1"]);
    assert_eq!(votes(&all.candidates(["Elm", "Ash"])), ["nation: Elm 1, Ash 3"]);
}

#[test]
fn ballot_papers_and_voters_are_per_constituency() {
    let text = "region,candidate,votes\nAkmola,Ash,30\nAkmola,Elm,21\nAktobe,Oak,30\nAktobe,Fir,20\n";
    let senate = import(ContestKind::Senate, text).voters_in("Akmola", 100).voters_in("Aktobe", 100);
    let verdicts = senate.read().unwrap().outcomes().unwrap().into_iter().map(|outcome| outcome.verdict);
    assert_eq!(verdicts.collect::<Vec<_>>(), [Verdict::Elected("Ash".into()), Verdict::NoQuorum]);

    let ballots = "constituency,choice\n1,Ash\n2,Oak\n1,Ash\n2,Fir\n2,Fir\n1,Elm\n";
    let seats = import(ContestKind::Custom(CustomRule::Plurality { seats: 1 }), ballots);
    assert_eq!(votes(&seats), ["1: Ash 2, Elm 1", "2: Fir 2, Oak 1"]);
    let swapped = seats.candidates_in("1", ["Ash", "Elm", "Oak"]).candidates_in("2", ["Fir", "Yew"]);
    assert_eq!(questions(&swapped), ["choice-unknown a.csv:3"]);
}

#[test]
fn runoff_follows_first_round() {
    let with_runoff = |first: &str| {
        let second = CsvFile::bytes("b.csv", "candidate,votes\nAsh,44\nElm,47\n");
        president(first).candidates(["Ash", "Elm", "Oak"]).runoff("1999-01-24".parse().unwrap(), second)
    };
    assert_eq!(verdict(&with_runoff("candidate,votes\nAsh,50\nElm,30\nOak,20\n")), Verdict::Elected("Elm".into()));
    let not_called = with_runoff("candidate,votes\nAsh,51\nElm,30\nOak,19\n").read().unwrap();
    assert!(matches!(not_called.outcomes(), Err(Undecided::Law(_))));
}

#[test]
fn recognises_documented_keywords() {
    let against_all = president("candidate,votes\nAsh,3\nElm,2\nAgainst all,9\n");
    assert_eq!(verdict(&against_all), Verdict::Runoff("Ash".into(), "Elm".into()));
    let kind = ContestKind::Referendum { amends_constitution: Some(false), announced_regions: None };
    assert_eq!(verdict(&import(kind, "yes,no\n40,20\n").voters(100)), Verdict::Adopted);
}

#[test]
fn bad_row_is_reported_with_line() {
    for (text, code, line) in [
        ("ballot,choice\n1,Ash\n2\n3,Elm\n", "row-length", 3),
        ("ballot,choice\n1,Ash\n2,Elm\n2,Elm\n", "ballot-repeated", 4),
        ("candidate,votes\nAsh,5\nElm,4O\n", "votes-not-a-number", 3),
        ("station,ballots,Ash,Elm,invalid\n1,10,5,4,1\n2,10,5,4,2\n", "boxes-not-accounted", 3),
    ] {
        assert_eq!(
            blocking_finding(&president(text).candidates(["Ash", "Elm"]).read().unwrap()),
            (code.to_owned(), line)
        );
    }
    let total = president("candidate,votes\nAsh,5\nElm,4\nTotal,8\n").read().unwrap();
    assert_eq!(blocking_finding(&total).1, 4);
    let too_few = president("choice\nAsh\nAsh\nElm\n").expect_ballots(4).read().unwrap();
    assert_eq!(blocking_finding(&too_few).0, "control-figure-differs");
}

#[test]
fn doubtful_input_raises_question() {
    let paper = |text| president(text).candidates(["Ash", "Elm"]);
    for (import, expected) in [
        (paper("ballot,choice\n1,Ash\n2,Eln\n3,Elm\n"), "choice-unknown a.csv:3"),
        (paper("station,ballots,Ash,Elm,Oak\n1,30,5,4,21\n2,40,6,4,30\n"), "column-unexplained"),
        (paper("ballot,choice,x\n1,Ash,\n2,Elm,y\n3,Ash,\n4,Elm,\n"), "column-unexplained"),
        (paper("ballot,choice,state\n1,Ash,cast\n2,Elm,cancelled\n").column("state", Column::Status), "row-status"),
        (paper("who,choice\nann,Ash\nbo,Elm\nann,Ash\n").column("who", Column::Voter), "ballot-repeated"),
        (paper("station,voters,Ash,Elm\n1,100,90,41\n2,100,32,41\n"), "voters-differ"),
    ] {
        let questions = questions(&import);
        assert!(questions.len() == 1 && questions[0].starts_with(expected), "{expected}: {questions:?}");
    }
}

#[test]
fn answers_and_options_settle_questions() {
    let cancelled = president("ballot,choice,status\n1,Ash,cast\n2,Elm,cancelled\n3,Ash,cast\n4,Elm,cast\n");
    assert_eq!(votes(&cancelled.clone().option("only", "status=cast,cancelled")), ["nation: Ash 2, Elm 2"]);
    assert_eq!(votes(&answered(cancelled)), ["nation: Ash 2, Elm 1"]);
    let approval =
        import(ContestKind::Custom(CustomRule::Plurality { seats: 2 }), "choice\nAsh|Elm\nAsh\nOak|Ash\nElm\n");
    assert_eq!(votes(&answered(approval.clone())), ["nation: Ash 3, Elm 2, Oak 1"]);
    assert_eq!(votes(&approval.clone().option("votes-each", "1")), ["nation: Ash 1, Elm 1, Oak 0"]);
    assert_eq!(votes(&approval.option("votes-each", "any")), ["nation: Ash 3, Elm 2, Oak 1"]);
}

#[test]
fn round_column_needs_runoff_date() {
    let text = "stage,candidate,votes\n1,Ash,45\n1,Elm,33\n1,Oak,21\n2,Ash,44\n2,Elm,47\n";
    let rounds = president(text).column("stage", Column::Round);
    assert_eq!(questions(&rounds), ["rounds "]);
    assert!(answered(rounds.clone()).read().unwrap_err().message().contains_like("@answer-has-placeholder()"));
    assert_eq!(verdict(&rounds.option("second-date", "1999-01-24")), Verdict::Elected("Elm".into()));
}

#[test]
fn reads_weights_encodings_and_detected_delimiters() {
    let weighted = president("choice;shares\nAsh;3\nElm;9\nAsh;4\n").column("shares", Column::Weight);
    assert_eq!(votes(&weighted), ["nation: Ash 7, Elm 9"]);
    let utf16: Vec<u8> = "\u{feff}выбор\nЕль\nДуб\nЕль\n".encode_utf16().flat_map(u16::to_le_bytes).collect();
    let encoded =
        Import::new(ContestKind::President, "1999-01-10".parse().unwrap()).file(CsvFile::bytes("a.txt", utf16));
    assert_eq!(votes(&encoded), ["nation: Дуб 1, Ель 2"]);
}

#[test]
fn reads_workbook() {
    let workbook = CsvFile::bytes("a.ods", include_bytes!("../../../fixtures/checks/hidden/input.ods"));
    let import = Import::new(ContestKind::President, "1999-01-10".parse().unwrap()).file(workbook);
    assert_eq!(questions(&import), ["hidden a.ods:3"]);
    assert_eq!(votes(&import.option("confirm", "hidden")), ["nation: Ash 907, Elm 1003"]);
}

#[test]
fn numeric_header_is_not_a_position() {
    let lists = president("station,1,2\nNorth,7,5\n").column("1", Column::Candidate).column("2", Column::Candidate);
    assert_eq!(votes(&lists.candidates(["1", "2"])), ["nation: 1 7, 2 5"]);
}

#[test]
fn invalid_setting_or_file_is_an_error() {
    for (import, kind, fragment) in [
        (president("choice\nAsh\n").column("nr", Column::Ballot), ErrorKind::Setting, "@column-name-unknown(name=nr)"),
        (president("choice\nAsh\n").option("header", "x"), ErrorKind::Setting, "@invalid-header-option()"),
        (president("choice\nAsh\n").option("seats", "3"), ErrorKind::Setting, "@unknown-option()"),
        (
            president("choice\nAsh\n").voters_in("North", 9),
            ErrorKind::Setting,
            "@constituency-not-in-files(name=North)",
        ),
        (president("choice\nAsh\n").law("1066"), ErrorKind::Setting, "@edition-not-found()"),
        (president(""), ErrorKind::Setting, "a.csv: @file-has-no-rows() [unreadable]"),
        (president("choice\nAsh\n").file("no/such.csv"), ErrorKind::Missing, "no/such.csv"),
    ] {
        let error = import.read().unwrap_err();
        assert!(error.kind() == kind && error.to_string().contains_like(fragment), "{:?}: {error}", error.kind());
        assert!(!error.to_string().contains("election.toml:"), "{error}");
    }
}

#[test]
fn allocates_constituency_seats_under_national_threshold() {
    let text = "constituency,party,votes\nNorth,River,60\nNorth,Marsh,1\nNorth,Others,39\nSouth,River,50\nSouth,Marsh,38\nSouth,Others,12\n";
    let bar = Some(Threshold::percent(20).unwrap());
    let rule = CustomRule::PartyList { seats: 1, bar, base: Base::Valid, method: Method::DHondt };
    let lists = import(ContestKind::Custom(rule), text).seats_in("North", 3);
    let settings = ListSettings::new().others("Others");
    let south = |settings| verdict(&lists.clone().seats_in("South", 2).list_settings(settings));
    let seats = |marsh, river| Verdict::Seats(vec![("River".into(), river), ("Marsh".into(), marsh)]);
    assert_eq!(south(settings.clone()), seats(1, 1));
    let national = settings.threshold_in(ThresholdIn::Nation);
    assert_eq!(south(national.clone()), seats(0, 2));
    assert_eq!(south(national.list_threshold("Marsh", Threshold::percent(0).unwrap())), seats(1, 1));
    assert!(lists.read().unwrap_err().message().contains_like("@constituency-seats-missing(id=South)"));
}
