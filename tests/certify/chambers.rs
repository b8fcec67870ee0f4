//! Tests the composition of a chamber: deputies' parties, and the two senators of each region.

use saylau_testing::Like;

use super::{Workdir, numbered};

const SENATE: &str = "certify a.csv --kind senate --date 2022-08-24 --out out";
const BOTH: &str = "@headline-office(title=@title-six-year-term(), options=Ash, options-plural=one) @headline-office(title=@title-three-year-term(), options=Elm, options-plural=one)";

fn sitting(header: &str, long: &str, short: &str) -> String {
    format!(
        "region,{header},electors,present,Ash,Elm,Fir\nAbai,{long},150,140,100,25,10\nAbai,{short},150,140,10,105,20\n"
    )
}

#[test]
fn composition_uses_election_parties_with_or_without_lists() {
    let dir = Workdir::new();
    dir.save("a.csv", "constituency,candidate,votes\n1,Ash,300\n1,Elm,190\n2,Oak,280\n2,Yew,230\n")
        .save("lists.csv", "party,votes\nUnity,600\nLabour,400\n")
        .save(
            "c.csv",
            "name,constituency,party\nUnity,,Unity\nLabour,,Labour\nAsh,1,Unity\nElm,1,Labour\nOak,2,Lakes\nYew,2,\n",
        );
    dir.stdout("certify a.csv lists.csv --kind majilis --date 2023-03-19 --candidates c.csv --out out");
    let text = dir.run("composition out-election", &[]).stdout;
    // 60% of the 69 seats of the lists are 41.
    for (party, seats) in [("Unity", "42"), ("Labour", "28"), ("Lakes", "1")] {
        assert!(text.lines().any(|line| line.contains(party) && line.split(' ').any(|word| word == seats)), "{text}");
    }
}

#[test]
fn each_term_elects_one_senator() {
    let ballots = [("Abai,6,Ash", 100), ("Abai,6,Elm", 35), ("Abai,3,Ash", 30), ("Abai,3,Elm", 105)];
    for (table, more) in [
        (sitting("seat", "6 years", "3 years"), ""),
        (sitting("term", "6", "3"), " --column contest=term"),
        (sitting("term", "6", "3"), " --column contest=region,term"),
        (sitting("срок полномочий", "6", "3"), ""),
        (sitting("мандат", "алты жыл", "үш жыл"), ""),
        (numbered("ballot,region,term,choice", &ballots), " --voters 150 --present 140"),
    ] {
        let dir = Workdir::new();
        let output = dir.save("a.csv", table).stdout(&format!("{SENATE}{more}"));
        assert!(output.contains_like(BOTH) && output.matches("only 1 of 20 regions").count() == 1, "{output}");
        dir.stdout("verify out --inputs out-election");
    }
}

#[test]
fn runoff_keeps_its_term() {
    let dir = Workdir::new();
    dir.save("a.csv", sitting("term", "6", "3").replace("10,105,20", "20,60,55")).stdout(SENATE);
    dir.save("b.csv", "region,term,electors,present,Elm,Fir\nAbai,3,150,140,60,75\n");
    let output = dir.stdout("certify out-election --second-round b.csv --second-date 2022-08-24 --out out");
    assert!(
        output.contains_like("@headline-office(options=Ash, options-plural=one)")
            && output.contains_like("@headline-office(options=Fir, options-plural=one)"),
        "{output}"
    );
}

#[test]
fn terms_without_years_are_not_summed() {
    let run = Workdir::new().save("a.csv", sitting("term", "long", "short")).run(SENATE, &[]);
    assert!(run.code == Some(2) && run.stderr.contains("[several-votes]"), "{}", run.output());
}

#[test]
fn vote_columns_of_terms_are_not_summed() {
    let dir = Workdir::new();
    dir.save(
        "a.csv",
        "region,candidate,six-year term,three-year term\nAbai,Ash,100,10\nAbai,Elm,25,105\nAbai,Fir,10,20\n",
    );
    let line = format!("{SENATE} --voters 150 --present 140");
    let run = dir.run(&line, &[]);
    assert!(run.code == Some(2) && run.stderr.contains("votes=six-year term"), "{}", run.output());
    assert!(
        dir.stdout(&format!("{line} --column votes=3 --column none=4")).contains_like("@headline-elected(option=Ash)")
    );
    assert!(
        dir.stdout(&format!("{line} --column votes=4 --column none=3")).contains_like("@headline-elected(option=Elm)")
    );
}
