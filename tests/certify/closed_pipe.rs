//! A closed pipe ends the output, and changes neither what a command does nor its exit code.

use std::io;
use std::process::Stdio;

use super::Workdir;
use crate::program::{Run, command};

const PLURALITY: &str = "--rule plurality --seats 1 --date 2024-06-09";
const VOTES: &str = "station,Ash,Elm\n1,300,280\n2,250,260\n";

fn closed_pipe() -> Stdio {
    let (_, writer) = io::pipe().unwrap();
    writer.into()
}

fn run(dir: &Workdir, line: &str, stderr: Stdio) -> Run {
    let mut program = command();
    program.current_dir(dir.path()).args(line.split_whitespace());
    program.stdout(closed_pipe()).stderr(stderr).output().unwrap().into()
}

#[test]
fn long_table_ends_quietly_in_every_format() {
    let dir = Workdir::new();
    let row = |station: u32| {
        let (ash, elm) = (100 + station % 97, 100 + station % 89);
        format!("{station},{},0,{ash},{elm}\n", ash + elm)
    };
    dir.save(
        "votes.csv",
        "station,in_boxes,invalid,Ash,Elm\n".to_owned() + &(1..=3000).map(row).collect::<Vec<_>>().concat(),
    );
    for format in ["table", "csv", "json"] {
        let line = format!("tally votes.csv --format {format}");
        let closed = run(&dir, &line, Stdio::piped());
        assert_eq!((closed.code, closed.stderr), (Some(0), dir.run(&line, &[]).stderr), "{format}");
    }
}

#[test]
fn failure_keeps_its_exit_code() {
    let dir = Workdir::new();
    dir.save("votes.csv", VOTES).save("tie.csv", VOTES.replace("260", "270"));
    dir.stdout(&format!("certify votes.csv {PLURALITY} --out out"));
    dir.stdout(&format!("certify votes.csv {PLURALITY} --out altered"));
    dir.save("altered/results.csv", dir.read("altered/results.csv") + "\n");
    for (line, code) in [
        ("verify out", 0),
        ("verify out --require-certified", 1),
        ("verify altered", 1),
        ("verify altered --json", 1),
        ("diff out tie.csv", 1),
        ("diff out tie.csv --json", 1),
        ("calendar majilis-election --given majilis-term-began=1999-12-01 --check 2005-09-19", 1),
        ("verify missing", 2),
        (&format!("certify tie.csv {PLURALITY} --out tie"), 3),
    ] {
        assert_eq!(dir.run(line, &[]).code, Some(code), "{line}");
        assert_eq!(run(&dir, line, closed_pipe()).code, Some(code), "{line}");
    }
}

#[test]
fn result_is_written_despite_closed_pipe() {
    let dir = Workdir::new();
    dir.save("votes.csv", VOTES);
    assert_eq!(run(&dir, &format!("certify votes.csv {PLURALITY} --out out"), closed_pipe()).code, Some(0));
    dir.stdout("verify out --inputs out-election");
}
