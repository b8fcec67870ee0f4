//! The HTTP server: its address, its limits and its recovery from errors.

use crate::Desk;
use crate::browser::Browser;
use crate::scenarios::set_up_small;

#[test]
fn form_is_limited_to_one_mebibyte() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    for (size, status) in [(1 << 20, 303), ((1 << 20) + 1, 413)] {
        let value = "1".repeat(size - "a=".len());
        assert_eq!(Browser::new(&desk.host).post("/leave", &[("a", &value)]).status, status);
    }
}

#[test]
fn redirect_encodes_the_station() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, _] = set_up_small(&desk, "maslikhat", "1; A\n1; B", "7 ә&б; School; 200; 1");
    let done = chair.post("/receive", &[("station", "7 ә&б"), ("contest", "maslikhat")]);
    assert!(chair.get(done.header("Location")).body.contains("б is saved."), "{done:?}");
}

#[cfg(target_os = "linux")]
mod linux {
    use std::fs;
    use std::net::TcpStream;
    use std::process::Command;

    use crate::browser::Browser;
    use crate::recovery::wait_until;
    use crate::{Desk, PROGRAM};

    #[test]
    fn listens_on_loopback_only() {
        let folder = tempfile::tempdir().unwrap();
        let desk = Desk::start(folder.path(), "0");
        let port = format!(":{:04X}", desk.port().parse::<u16>().unwrap());
        let sockets = fs::read_to_string("/proc/net/tcp").unwrap();
        let rows = sockets.lines().map(|line| line.split_whitespace().collect::<Vec<_>>());
        let listening: Vec<&str> =
            rows.filter(|row| row[3] == "0A").filter_map(|row| row[1].strip_suffix(&port)).collect();
        assert_eq!(listening, [format!("{:08X}", u32::from_ne_bytes([127, 0, 0, 1]))]);
    }

    #[test]
    fn recovers_from_a_failed_accept() {
        const MAX_FILES: usize = 32;
        let folder = tempfile::tempdir().unwrap();
        let script = format!("ulimit -n {MAX_FILES} && exec \"$0\" \"$1\" --port 0");
        let desk = Desk::run(Command::new("sh").args(["-c", &script, PROGRAM]).arg(folder.path()));
        let connections: Vec<_> = (0..MAX_FILES).map(|_| TcpStream::connect(&desk.host).unwrap()).collect();
        wait_until(|| fs::read_dir(format!("/proc/{}/fd", desk.process.id())).unwrap().count() >= MAX_FILES);
        drop(connections);
        assert_eq!(Browser::new(&desk.host).get("/").status, 200);
    }
}
