//! Questions on a terminal, tested in a pseudo-terminal.

use std::fs::File;
use std::io::{Read as _, Write as _};
use std::process::{Child, Command, Stdio};

use rustix::pty::{OpenptFlags, grantpt, ioctl_tiocgptpeer, openpt, unlockpt};
use saylau_testing::Like;

use super::Workdir;
use crate::program::EXECUTABLE;

/// Ballots with two spellings of a name.
const BALLOTS: &str = "ballot,choice\n1,Ann O'Hart\n2,Ann O'Hart\n3,Ann O'Hart\n4,Ann O'Hartt\n5,Bo Cole\n6,Bo Cole\n";

/// The program, running on a pseudo-terminal.
struct Terminal {
    screen: File,
    program: Child,
}

impl Terminal {
    /// Starts a shell command, in which `saylau` is the program under test.
    fn start(dir: &Workdir, command: &str) -> Self {
        let flags = OpenptFlags::RDWR | OpenptFlags::NOCTTY | OpenptFlags::CLOEXEC;
        let screen = openpt(flags).unwrap();
        grantpt(&screen).unwrap();
        unlockpt(&screen).unwrap();
        let stream = || Stdio::from(ioctl_tiocgptpeer(&screen, flags).unwrap());
        let program = Command::new("sh")
            .args(["-c", &format!("saylau() {{ \"$0\" \"$@\"; }}; {command}"), EXECUTABLE])
            .current_dir(dir.path())
            .env("LC_ALL", "C")
            .stdin(stream())
            .stdout(stream())
            .stderr(stream())
            .spawn()
            .unwrap();
        Self { screen: screen.into(), program }
    }

    /// Returns the output up to and including `text`, or up to the end of the program.
    fn read_until(&mut self, text: &str) -> String {
        let (mut output, mut byte) = (Vec::new(), [0]);
        while !output.ends_with(text.as_bytes()) && self.screen.read_exact(&mut byte).is_ok() {
            output.extend(byte);
        }
        String::from_utf8_lossy(&output).into_owned()
    }

    fn type_line(&mut self, line: &str) {
        writeln!(self.screen, "{line}").unwrap();
    }

    /// Waits for a question, and chooses the first answer that contains `text`.
    fn choose(&mut self, text: &str) {
        let output = self.read_until("Answer: ");
        let number = |line: &str| line.split_whitespace().next()?.parse::<usize>().ok();
        let number = output.lines().filter(|line| line.contains(text)).find_map(number);
        self.type_line(&number.unwrap_or_else(|| panic!("no answer `{text}` in:\n{output}")).to_string());
    }

    /// Returns the exit code and the rest of the output. Panics at a further question.
    fn finish(mut self) -> (Option<i32>, String) {
        let output = self.read_until("\r\n  0  stop");
        assert!(!output.ends_with("stop"), "{output}");
        (self.program.wait().unwrap().code(), output)
    }
}

#[test]
fn answer_resumes_run_and_prints_command() {
    let dir = Workdir::new();
    dir.save("my votes.csv", BALLOTS);
    let mut terminal = Terminal::start(&dir, "saylau tally 'my votes.csv' --rule plurality --seats 1 --threads 1");
    terminal.choose("--same");
    let (code, output) = terminal.finish();
    assert!(code == Some(0) && output.contains_like("@headline-elected()"), "{output}");

    let command = output.lines().last().unwrap();
    assert!(command.starts_with("  saylau tally 'my votes.csv' --rule plurality"), "{output}");
    let (code, output) = Terminal::start(&dir, command).finish();
    assert!(
        code == Some(0)
            && output.contains_like("@headline-elected()")
            && !output.contains_like("@repeat-answers-command()"),
        "{output}"
    );
}

#[test]
fn only_listed_number_is_accepted() {
    let dir = Workdir::new();
    dir.save("votes.csv", BALLOTS);
    let mut terminal = Terminal::start(&dir, "saylau tally votes.csv");
    terminal.read_until("Answer: ");
    terminal.type_line("\n99");
    assert!(terminal.read_until("type a number").ends_with("type a number"));
    terminal.type_line("0");
    let (code, output) = terminal.finish();
    assert!(code == Some(2) && !output.contains_like("@repeat-answers-command()"), "{output}");
}

#[test]
fn placeholder_is_prompted_until_valid() {
    let dir = Workdir::new();
    dir.save("first.csv", "station,Ash,Elm,Oak\n1,40,35,27\n").save("second.csv", "station,Ash,Elm\n1,57,41\n");
    let command = "saylau certify first.csv --kind president --date 1999-01-10 --second-round second.csv --out o";
    let mut terminal = Terminal::start(&dir, command);
    for day in ["soon", "1999-01-24"] {
        terminal.choose("--second-date");
        terminal.read_until("--second-date DAY: ");
        terminal.type_line(day);
    }
    let (code, output) = terminal.finish();
    assert!(code == Some(0) && output.trim_end().ends_with("--out o --second-date 1999-01-24"), "{output}");
}

#[test]
fn non_interactive_run_does_not_prompt() {
    let dir = Workdir::new();
    dir.save("votes.csv", BALLOTS);
    let endings = ["--no-input", "--message-format json", "</dev/null", ">out", "2>err"];
    let piped = "mkfifo pipe.csv; cat votes.csv >pipe.csv & saylau tally pipe.csv".to_owned();
    for command in endings.map(|ending| format!("saylau tally votes.csv {ending}")).into_iter().chain([piped]) {
        let (code, output) = Terminal::start(&dir, &command).finish();
        assert_eq!(code, Some(2), "{command}: {output}");
    }
}

#[test]
fn roles_can_be_chosen_from_a_menu() {
    let dir = Workdir::new();
    dir.save("votes.csv", "Var1,Var2,Var3\nAsh,North,12\nElm,North,17\nAsh,South,22\nElm,South,7\n");
    let mut terminal = Terminal::start(&dir, "saylau tally votes.csv --rule plurality --seats 1");
    terminal.choose("choose what each column holds");
    terminal.type_line("1\n4\n2");
    let (code, output) = terminal.finish();
    assert!(code == Some(0) && output.contains_like("@headline-elected(option=Ash)"), "{output}");
}

#[test]
fn question_is_no_error_until_input_ends() {
    let dir = Workdir::new();
    dir.save("votes.csv", BALLOTS);
    let mut terminal = Terminal::start(&dir, "saylau tally votes.csv");
    assert!(!terminal.read_until("Answer: ").contains("error"));
    terminal.screen.write_all(b"\x04").unwrap();
    let (code, output) = terminal.finish();
    assert!(code == Some(2) && output.contains("error"), "{output}");
}

#[test]
fn a_meeting_is_settled_question_by_question() {
    let dir = Workdir::new();
    dir.save("answers.csv", super::meetings::ANSWERS);
    let mut terminal = Terminal::start(&dir, "saylau certify answers.csv --date 2024-06-09 --out out");
    for answer in ["chair?=majority", "Board=2", "--keep last"] {
        terminal.choose(answer);
    }
    let (code, output) = terminal.finish();
    assert!(code == Some(0) && output.contains("Ben is elected. Board: Eve and Dan are elected."), "{output}");
    assert!(dir.read("out/outcome.csv").contains(",Yes,,2,50.00,not-adopted,"));
}
