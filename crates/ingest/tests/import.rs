//! Tests for the `Import` API.

use saylau_ingest::{Column, ContestKind, Count, CsvFile, ErrorKind, Import, Rule, Severity, Undecided, Verdict};
use saylau_tally::{Base, ListSettings, Method, Threshold, ThresholdIn};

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
    let seats = import(ContestKind::Custom(Rule::Plurality { seats: 1 }), ballots);
    assert_eq!(votes(&seats), ["1: Ash 2, Elm 1", "2: Fir 2, Oak 1"]);
    let swapped = seats.candidates_in("1", ["Ash", "Elm", "Oak"]).candidates_in("2", ["Fir", "Yew"]);
    assert_eq!(blocking_finding(&swapped.read().unwrap()).1, 3);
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
        ("ballot,choice\n1,Ash\n2,Eln\n3,Elm\n", "choice-unknown", 3),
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
    assert_eq!(blocking_finding(&president("candidate,votes\nAsh,5\nElm,4\nTotal,9\n").read().unwrap()).1, 4);
    let too_few = president("choice\nAsh\nAsh\nElm\n").expect_ballots(4).read().unwrap();
    assert_eq!(blocking_finding(&too_few).0, "control-figure-differs");
}

#[test]
fn reports_numeric_column_not_on_ballot_paper() {
    let text = "station,ballots,Ash,Elm,Oak\n1,30,5,4,21\n2,40,6,4,30\n";
    let count = president(text).candidates(["Ash", "Elm"]).read().unwrap();
    assert!(count.findings().iter().any(|finding| finding.severity != Severity::Note), "{count:?}");
}

#[test]
fn ambiguous_input_is_an_error() {
    for (import, kind, fragment) in [
        (president("station,Ash,Elm\n1,5,4\n"), ErrorKind::ColumnMissing, "give the ballot paper"),
        (president("candidate,n\nAsh,5\n"), ErrorKind::ColumnMissing, "name the column of votes"),
        (president("ballot,choice,status\n1,Ash,void\n"), ErrorKind::Setting, "“status”"),
        (president("ballot,choice,weight\n1,Ash,3\n"), ErrorKind::Setting, "“weight”"),
        (president("station,precinct,choice,votes\n1,1,Ash,3\n"), ErrorKind::Setting, "“station”"),
        (president("choice\nAsh\n").column("nr", Column::Ballot), ErrorKind::ColumnMissing, "“nr”"),
        (president("choice\nAsh\n").law("1066"), ErrorKind::Setting, "no such edition"),
        (president(""), ErrorKind::Empty, "no header"),
        (president("choice\nAsh\n").file("no/such.csv"), ErrorKind::Missing, "no/such.csv"),
    ] {
        let error = import.read().unwrap_err();
        assert!(error.kind() == kind && error.to_string().contains(fragment), "{:?}: {error}", error.kind());
        assert!(!error.to_string().contains("election.toml:"), "{error}");
    }
}

#[test]
fn allocates_constituency_seats_under_national_threshold() {
    let text = "constituency,party,votes\nNorth,River,60\nNorth,Marsh,1\nNorth,Others,39\nSouth,River,50\nSouth,Marsh,38\nSouth,Others,12\n";
    let bar = Some(Threshold::percent(20).unwrap());
    let rule = Rule::PartyList { seats: 1, bar, base: Base::Valid, method: Method::DHondt };
    let lists = import(ContestKind::Custom(rule), text).seats_in("North", 3);
    let settings = ListSettings::new().others("Others");
    let south = |settings| verdict(&lists.clone().seats_in("South", 2).list_settings(settings));
    let seats = |marsh, river| Verdict::Seats(vec![("Marsh".into(), marsh), ("River".into(), river)]);
    assert_eq!(south(settings.clone()), seats(1, 1));
    let national = settings.threshold_in(ThresholdIn::Nation);
    assert_eq!(south(national.clone()), seats(0, 2));
    assert_eq!(south(national.list_threshold("Marsh", Threshold::percent(0).unwrap())), seats(1, 1));
    assert!(lists.read().unwrap_err().message().contains("no seats are given for the constituency “South”"));
}
