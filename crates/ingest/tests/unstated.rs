//! Tests for figures that `election.toml` supplies when the files lack them: invalid ballots and electors present.

use crate::folder::{error, loaded};
use saylau_ingest::Loaded;
use saylau_tally::count::Account;
use saylau_tally::finding::Severity;
use saylau_tally::outcome::Value;
use saylau_testing::{Like, assert_like};

pub(crate) const PAIR: &str = "option = [{ id = \"a\" }, { id = \"b\" }]\n";
pub(crate) const ANSWERS: &str = "option = [{ id = \"a\", role = \"yes\" }, { id = \"b\", role = \"no\" }]\n";

/// Returns an `election.toml` with one contest and a source for the columns in the header of `table`.
pub(crate) fn toml(date: &str, contest: &str, table: &str) -> String {
    let headers = table.lines().next().unwrap().split(',');
    let (locations, figures): (Vec<_>, Vec<_>) =
        headers.partition(|name| ["station", "region", "constituency"].contains(name));
    let named =
        |names: Vec<&str>| names.iter().map(|name| format!("{name} = \"{name}\"")).collect::<Vec<_>>().join(", ");
    format!(
        "id = \"e\"\ndate = {date}\ntitle = \"E\"\n[[contest]]\nid = \"c\"\n{contest}\n\
         [[source]]\nfiles = \"p.csv\"\ncontest = \"c\"\ncolumns = {{ {} }}\nfigures = {{ {} }}\n",
        named(locations),
        named(figures)
    )
}

pub(crate) fn read(date: &str, contest: &str, table: &str) -> Loaded {
    loaded(&[("election.toml", &toml(date, contest, table)), ("p.csv", table)])
}

fn load_assuming_zero(date: &str, kind: &str, extra: &str, table: &str) -> Loaded {
    read(date, &format!("kind = \"{kind}\"\nunstated_invalid = \"zero\"\n{extra}"), table)
}

fn assumption_texts(loaded: &Loaded, severity: Severity) -> Vec<&str> {
    let findings =
        loaded.findings.iter().filter(|finding| finding.code == "reading-assumed" && finding.severity == severity);
    findings.map(|finding| if let Value::Text(text) = &finding.values["en"] { text.as_str() } else { "" }).collect()
}

/// Returns, for each warning, the number of invalid ballots that would change the outcome.
fn tipping_points(loaded: &Loaded) -> Vec<u64> {
    let number = |text: &str| text.rsplit("; ").next().unwrap().split(' ').next().unwrap().parse().unwrap();
    assumption_texts(loaded, Severity::Warning).into_iter().map(number).collect()
}

fn accounts(loaded: &Loaded, account: Account) -> Vec<Option<u64>> {
    loaded.counts[0].stations.iter().map(|station| station.count.account(account)).collect()
}

#[test]
fn assumes_zero_invalid_only_if_unreported() {
    let all = load_assuming_zero("1999-01-10", "president", PAIR, "station,a,b\n1,900,100\n");
    assert_eq!(accounts(&all, Account::Invalid), [Some(0)]);
    assert_like(assumption_texts(&all, Severity::Note).join("\n"), "@no-invalid-ballots-stated(beyond=)");
    assert_eq!(tipping_points(&all), [0; 0]);

    let some = load_assuming_zero(
        "1999-01-10",
        "president",
        PAIR,
        "station,a,b,invalid,blank\n1,90,10,4,\n2,80,10,,\n3,70,10,,2\n",
    );
    assert_eq!(accounts(&some, Account::Invalid), [Some(4), Some(0), Some(2)]);
    let note = "@some-invalid-ballots-unstated(some=2, all=3, beyond=@except-blank-and-overvoted())";
    assert_like(assumption_texts(&some, Severity::Note)[0], note);

    let boxes = load_assuming_zero("1999-01-10", "president", PAIR, "station,a,b,in_boxes\n1,90,10,104\n2,80,10,\n");
    assert_eq!(accounts(&boxes, Account::InBoxes), [Some(104), Some(90)]);

    let stated = load_assuming_zero("1999-01-10", "president", PAIR, "station,a,b,invalid\n1,51,49,0\n");
    assert_eq!((assumption_texts(&stated, Severity::Note).len(), tipping_points(&stated).len()), (0, 0));
    let unasked = read("1999-01-10", &format!("kind = \"president\"\n{PAIR}"), "station,a,b\n1,900,100\n");
    assert_eq!(accounts(&unasked, Account::Invalid), [None]);
}

#[test]
fn multi_vote_contest_leaves_in_boxes_unset() {
    let rule = format!("rule = {{ rule = \"plurality\", seats = 2 }}\nvotes_each = 2\nentitled = 100\n{PAIR}");
    let loaded = load_assuming_zero("2020-01-10", "custom", &rule, "station,a,b\n1,90,80\n");
    assert_eq!((accounts(&loaded, Account::Invalid), accounts(&loaded, Account::InBoxes)), (vec![Some(0)], vec![None]));
    assert!(loaded.findings.iter().all(|finding| finding.severity == Severity::Note));
}

#[test]
fn majority_depends_on_invalid_ballots_before_2004() {
    let president = |date, more: &str, table| {
        tipping_points(&load_assuming_zero(date, "president", &format!("{more}{PAIR}"), table))
    };
    // 510 is not more than half of 1,020.
    assert_eq!(president("1999-01-10", "", "station,a,b\n1,510,490\n"), [20]);
    assert_eq!(president("1991-12-01", "", "station,a,b\n1,510,490\n"), [20]);
    assert_eq!(president("2005-12-04", "", "station,a,b\n1,510,490\n"), [0; 0]);
    assert_eq!(president("1999-01-10", "", "station,a,b\n1,525,475\n"), [50]);
    assert_eq!(president("1999-01-10", "", "station,a,b\n1,526,474\n"), [0; 0]);
    assert_eq!(president("1999-01-10", "", "station,a,b,issued\n1,550,450,1100\n"), [100]);
    assert_eq!(president("1999-01-10", "entitled = 1019\n", "station,a,b\n1,510,490\n"), [0; 0]);
    assert_eq!(president("1999-01-10", "", "station,a,b,on_list\n1,510,490,1019\n"), [0; 0]);
}

#[test]
fn warning_names_constituency() {
    let table = "constituency,station,a,b\n1,1,900,100\n2,2,51,49\n";
    let loaded = load_assuming_zero(
        "1999-10-10",
        "majilis-constituency",
        &format!("constituencies = \"as-found\"\n{PAIR}"),
        table,
    );
    let warning = "@outcome-assumes-no-invalid(place=@in-constituency(name=2), fewest=2)";
    assert_like(assumption_texts(&loaded, Severity::Warning).join("\n"), warning);
}

#[test]
fn threshold_and_quorum_depend_on_invalid_ballots() {
    // 72 is 7 % of 1,028.57.
    assert_eq!(
        tipping_points(&load_assuming_zero("1999-10-10", "majilis-list", PAIR, "station,a,b\n1,928,72\n")),
        [29]
    );
    let referendum = |date, table| {
        tipping_points(&load_assuming_zero(date, "referendum", &format!("entitled = 2000\n{ANSWERS}"), table))
    };
    assert_eq!(referendum("2000-01-09", "station,a,b\n1,900,90\n"), [11]);
    assert_eq!(referendum("2000-01-09", "station,a,b\n1,610,590\n"), [20]);
    assert_eq!(referendum("2026-12-06", "station,a,b\n1,900,90\n").len(), 1);
    let college = format!("constituency = [{{ id = \"1\", entitled = 100 }}]\n{PAIR}");
    assert_eq!(tipping_points(&load_assuming_zero("1999-09-17", "senate", &college, "station,a,b\n1,40,9\n")), [2]);
}

#[test]
fn invalid_ballots_can_tip_one_region() {
    let table = "region,station,a,b\nx,1,900,100\ny,2,505,495\nz,3,400,600\n";
    let question = format!("entitled = 4000\namends_constitution = true\n{ANSWERS}");
    assert_eq!(tipping_points(&load_assuming_zero("2022-06-05", "referendum", &question, table)), [10]);
}

#[test]
fn correction_accepts_empty_or_zero_old_value() {
    let table = "station,a,b\n1,90,10\n2,80,10\n3,70,10\n4,60,10\n5,50,10\n";
    let contest = format!("kind = \"president\"\nunstated_invalid = \"zero\"\n{PAIR}[corrections]\nfile = \"c.csv\"");
    let rows =
        ["1,invalid,,3", "2,invalid,0,4", "3,invalid,,0"].map(|row| format!("1999-01-12,Commission,recount,c,{row}\n"));
    let corrections = format!("date,author,reason,contest,station,figure,old,new\n{}", rows.concat());
    let loaded =
        loaded(&[("election.toml", &toml("1999-01-10", &contest, table)), ("p.csv", table), ("c.csv", &corrections)]);
    assert_eq!(accounts(&loaded, Account::Invalid), [3, 4, 0, 0, 0].map(Some));
    assert!(assumption_texts(&loaded, Severity::Note)[0].starts_like("@some-invalid-ballots-unstated(some=2, all=5)"));
    assert_eq!(loaded.corrections.unwrap().iter().map(|item| item.old).collect::<Vec<_>>(), [Some(0), Some(0), None]);
}

#[test]
fn electors_present_require_single_sitting() {
    let college = |kind: &str, present: u64| {
        format!("kind = \"{kind}\"\n{PAIR}constituency = [{{ id = \"1\", entitled = 40, present = {present} }}]")
    };
    let item = "station,a,b\n1,20,5\n";
    assert_eq!(accounts(&read("2014-10-01", &college("senate", 30), item), Account::Present), [Some(30)]);
    for (contest, table, fragment) in [
        (college("maslikhat", 30), item, "@present-senate-only()"),
        (college("senate", 41), item, "@present-exceeds-electors(present=41, entitled=40)"),
        (college("senate", 30), "station,a,b\n1,10,5\n2,9,1\n", "@present-several-stations()"),
        (college("senate", 30), "station,a,b,present\n1,20,5,29\n", "@files-state-present(stated=29)"),
    ] {
        let message = error(&[("election.toml", &toml("2014-10-01", &contest, table)), ("p.csv", table)]).to_string();
        assert!(message.contains_like(fragment), "{message}");
    }
}
