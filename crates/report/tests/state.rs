//! Tests the status, the margins and the certainty of partial counts.

use saylau_record::progress::Progress;
use saylau_record::signing::signatures::{Signatures, Standing};
use saylau_record::state::State;
use saylau_report::{Documents, render_text};
use saylau_tally::election::ContestKind;
use saylau_tally::expected::{Expected, MissingStation, StatedBy};
use saylau_tally::finding::{Acceptance, Code, Finding, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::rules::CustomRule;
use saylau_tally::text::{Id, Language, Text};
use saylau_testing::Like;

use crate::samples::{Sample, commission, decided, id, majilis_2004, provisional, referendum_2022, unresolved};

/// Returns the 2004 Majilis election with two stations missing, each with `voters` voters.
fn partial_count(voters: u64) -> Sample {
    let mut sample = majilis_2004();
    let missing = |name: &str| MissingStation {
        rejected: false,
        constituency: Some(Id::nation()),
        station: id(name),
        region: Some(id("AKM")),
        on_list: Some(voters),
    };
    let counted = u64::try_from(sample.counts[0].stations.len()).unwrap();
    sample.expected = vec![Expected {
        contest: sample.counts[0].contest.clone(),
        stations: Some(counted + 2),
        reported: None,
        stated_by: StatedBy::Register,
        missing: vec![missing("late"), missing("later")],
        regions: Vec::new(),
    }];
    sample.provisional = true;
    sample
}

fn documents(sample: &Sample) -> Documents {
    Documents::of(&sample.certification()).unwrap()
}

#[test]
fn partial_count_shows_leader_but_no_seats() {
    let documents = documents(&partial_count(100_000));
    let record = documents.record();
    let counted = u64::try_from(partial_count(0).counts[0].stations.len()).unwrap();
    let progress = Progress { counted, stations: Some(counted + 2) };
    assert_eq!(State::new(record, None), State::Counting(progress));
    let text = render_text(record, Language::English, true);
    assert!(
        text.lines().nth(1).unwrap().ends_like(format!("@state-counting(counted={counted}, stations={})", counted + 2)),
        "{text}"
    );
    assert!(text.contains_like("@headline-leading(option=Otan)") && text.contains("2,883,706"), "{text}");
    assert!(
        !text.contains_like("@outcome-seats()")
            && !text.contains_like("@outcome-seats-vacant()")
            && !text.contains("%  7 seats")
            && !text.contains_like("@step-quota()"),
        "{text}"
    );
    // Another 200,000 ballots for other lists would drop AIST to 6.78 per cent and cost it its seat.
    assert!(text.contains_like("@certain-open(option=AIST bloc); @certain-seats-at-most(to=2)"), "{text}");
    assert!(text.contains_like("@certain-one-station(stations=late, later)"), "{text}");
    let page = std::str::from_utf8(documents.file("report.html").unwrap()).unwrap();
    assert!(
        !page.contains("class=\"chamber\"")
            && !page.contains("class=\"blocks\"")
            && !page.contains("class=\"it step\"")
            && !page.contains("class=\"won\"")
    );
}

#[test]
fn unchangeable_outcome_is_reported_as_certain() {
    // The 2004 outcome withstands 44,755 additional ballots, as found by exhaustive search and by an independent
    // calculation.
    for (voters, certain) in [(22_377, true), (22_378, false)] {
        let documents = documents(&partial_count(voters));
        assert_eq!(documents.record().certainty[0].certain, certain, "{voters}");
        let text = render_text(documents.record(), Language::English, true);
        assert_eq!(text.contains_like("@certain-whole(outcome=@outcome-seats(list=Otan[..]))"), certain, "{text}");
        let together = "@certain-stations(stations=2)";
        assert_eq!(text.contains_like(together), !certain, "{text}");
    }
}

/// Returns the 2004 Majilis election with a station of `voters` voters left out by the commission.
fn with_omitted_station(voters: u64) -> Sample {
    let mut sample = partial_count(voters);
    let contest = sample.counts[0].contest.clone();
    let finding = Finding::new(Code::StationMissing, Severity::Blocking).about(&contest).station(&id("late"));
    let finding = finding.with("constituency", Value::Text(Id::nation().to_string())).with("on_list", voters);
    sample.findings.push(finding.with("station", Value::Text("late".to_owned())));
    sample.acceptances.push(Acceptance {
        code: "station-missing".to_owned(),
        contest: Some(contest),
        station: Some(id("late")),
        author: Some(Text::same("Commission")),
        date: Some(jiff::civil::date(2004, 9, 21)),
        reason: Text::same("The protocol burnt."),
    });
    // The station is no longer expected.
    let counted = u64::try_from(sample.counts[0].stations.len()).unwrap();
    sample.expected[0].missing.clear();
    sample.expected[0].stations = Some(counted);
    sample.provisional = false;
    sample
}

#[test]
fn omitted_station_appears_with_headline() {
    // As above, the 2004 outcome withstands at most 44,755 additional ballots.
    for (voters, expected_text, could_turn) in
        [(44_755, "late (44,755 voters)", false), (44_756, "late (44,756 voters)", true)]
    {
        let documents = documents(&with_omitted_station(voters));
        let text = render_text(documents.record(), Language::English, false);
        let page = std::str::from_utf8(documents.file("report.html").unwrap()).unwrap();
        let (head, _) = page.split_once("<nav class=\"contents\"").unwrap();
        for shown in [text.as_str(), head] {
            assert!(shown.contains_like(format!("@decided-without(list={expected_text})")), "{shown}");
            assert_eq!(shown.contains_like("@decided-could-turn()"), could_turn, "{shown}");
        }
        assert!(!text.contains_like("@expected-all-in()") && !page.contains_like("@expected-all-in()"), "{text}");
    }
}

#[test]
fn certification_needs_majority_of_members() {
    let sample = Sample { commission: Some(commission()), ..majilis_2004() };
    let documents = documents(&sample);
    let commission = commission();
    let members = commission.members.len();
    for signed in 0..=members {
        let files = commission.members.iter().take(signed);
        let files = files.map(|member| (format!("{}.sig", member.id), Standing::Counts(member.id.clone()))).collect();
        let signatures = Signatures { commission: Some(commission.clone()), files, ..Signatures::default() };
        let state = State::new(documents.record(), Some(&signatures));
        assert_eq!(matches!(state, State::Certified { .. }), 2 * signed > members, "{signed} of {members}");
    }
}

#[test]
fn open_question_or_finding_leaves_result_open() {
    for sample in [provisional(), unresolved()] {
        assert_eq!(State::new(documents(&sample).record(), None), State::Open);
    }
}

#[test]
fn margins_are_shown_in_every_language() {
    let by_votes = |seats: u64, votes_each: u64| {
        let mut election = majilis_2004().election;
        election.contests[0].kind = ContestKind::Custom(CustomRule::Plurality { seats });
        election.contests[0].votes_each = votes_each;
        decided(election, "2004", majilis_2004().counts)
    };
    let cases = [
        (
            majilis_2004(),
            [
                "@close-over-bar(option=AIST bloc, votes=3,132); @close-would(ballots=3,133, change=@would-move-seat(from=AIST bloc, to=Ak Zhol)).",
                "набирает на 3 132 голоса больше, чем нужно. Если иначе заполнить 3 133 бюллетеня,",
                "керегінен 3 132 дауыс артық алды; 3 133 бюллетень басқаша толтырылса,",
            ],
        ),
        (
            by_votes(1, 1),
            [
                "@close-ahead(first=Otan, votes=2,311,034, second=Ak Zhol); @close-would(ballots=1,155,517, change=@would-tie()).",
                "впереди на 2 311 034 голоса, ближайший соперник – ДПК «Ақ жол». Если иначе заполнить 1 155 517 бюллетеней, @ru:would-tie().",
                "; 1 155 5@kk:close-would(ballots=17, change=@kk:would-tie()).",
            ],
        ),
        (
            by_votes(3, 1),
            [
                "@close-last-seat(first=Asar, votes=205,062, second=AIST bloc); @close-would(ballots=102,531, change=@would-tie()).",
                "с отрывом в 205 062 голоса, ближайший соперник –",
                "205 062 дауыс айырмамен алды, ең жақын қарсыласы –",
            ],
        ),
        // How many ballots it takes depends on what else is on them.
        (
            by_votes(3, 3),
            ["@close-last-seat(first=Asar, votes=205,062, second=AIST bloc).", "с отрывом в 205 062", "205 062 дауыс"],
        ),
        (
            referendum_2022(),
            [
                "@close-would(change=@would-reject()).",
                ", @ru:would-reject().",
                "басқаша толтырылса, @kk:would-reject().",
            ],
        ),
    ];
    for (sample, expected_text) in cases {
        let documents = documents(&sample);
        let page = std::str::from_utf8(documents.file("report.html").unwrap()).unwrap().replace('\u{202f}', " ");
        for (language, expected_text) in
            [Language::English, Language::Russian, Language::Kazakh].into_iter().zip(expected_text)
        {
            let text = render_text(documents.record(), language, true).replace('\u{202f}', " ");
            assert!(text.contains_like(expected_text), "{expected_text}\n{text}");
            assert!(page.contains_like(expected_text), "{expected_text}");
        }
    }
    let page = documents(&majilis_2004());
    let page = std::str::from_utf8(page.file("report.html").unwrap()).unwrap();
    assert!(page.contains("<b>3,132 votes</b>") && page.contains("<b>≥ 72,069 ballots</b>"));
}

#[test]
fn headline_covers_all_contests() {
    let mut sample = majilis_2004();
    let (first, counts) = (&mut sample.election.contests[0], &mut sample.counts);
    first.kind = ContestKind::Custom(CustomRule::Plurality { seats: 2 });
    let mut second = first.clone();
    (second.id, second.kind) = (id("mayor"), ContestKind::Custom(CustomRule::Plurality { seats: 1 }));
    let mut counted = counts[0].clone();
    counted.contest = second.id.clone();
    sample.election.contests.push(second);
    counts.push(counted);
    let text =
        render_text(documents(&decided(sample.election, "2004", sample.counts)).record(), Language::English, false);
    let headline = text.lines().nth(3).unwrap();
    assert!(
        headline.contains_like("@headline-office(options=Otan and Ak Zhol) ")
            && headline.ends_like("@headline-office(options=Otan, options-plural=one)"),
        "{text}"
    );
}

#[test]
fn page_description_has_one_full_stop_between_sentences() {
    let documents = documents(&majilis_2004());
    let page = std::str::from_utf8(documents.file("report.html").unwrap()).unwrap();
    let (_, rest) = page.split_once(r#"<meta name="description" content=""#).unwrap();
    let (description, _) = rest.split_once('"').unwrap();
    assert!(description.matches(". ").count() >= 2 && !description.contains(".."), "{description}");
}
