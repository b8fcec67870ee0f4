//! A file is flushed before it is renamed into place, and its folder afterwards.

use std::fs;
use std::process::Command;

use crate::has_strace;
use crate::program::EXECUTABLE;

#[test]
fn page_and_draft_are_flushed() {
    for command in ["tally a.csv --page page.html", "init a.csv --out there"].iter().filter(|_| has_strace()) {
        let folder = tempfile::tempdir().unwrap();
        fs::create_dir(folder.path().join("there")).unwrap();
        fs::write(folder.path().join("a.csv"), "candidate,votes\nFir,60\nYew,41\n").unwrap();
        let mut strace = Command::new("strace");
        strace.args(["-f", "-o", "calls", "-e", "trace=fsync,/^rename", EXECUTABLE]);
        strace.args(command.split(' ')).args(["--rule=majority", "--date=2024-06-09"]).current_dir(&folder);
        assert!(strace.output().unwrap().status.success(), "{command}");
        let calls = fs::read_to_string(folder.path().join("calls")).unwrap();
        let (first, last) = (calls.find("rename").unwrap(), calls.rfind("rename").unwrap());
        assert!(calls[..first].contains("fsync(") && calls[last..].contains("fsync("), "{command}\n{calls}");
    }
}
