//! Tests the page's requests without a browser. `tests/browser/web.mjs` tests the page itself.

use std::io;
use std::sync::{Arc, Mutex};

use saylau_sources::input::ReadAt;
use saylau_web::{Host, Session};
use serde_json::{Value, json};

/// An in-memory host. A file's number is its index, and the last file is the current output.
struct MemoryHost(Mutex<Vec<(String, Vec<u8>)>>);

impl MemoryHost {
    fn with<T>(&self, work: impl FnOnce(&mut Vec<(String, Vec<u8>)>) -> T) -> T {
        work(&mut self.0.lock().expect("the lock is not poisoned"))
    }

    fn add(&self, name: &str, bytes: &[u8]) -> Value {
        self.write(bytes);
        self.finish(name);
        self.file(name)
    }

    fn file(&self, name: &str) -> Value {
        let mut found = self.files_in("");
        found.retain(|file| file["name"] == name);
        found.pop().expect("the file exists")
    }

    fn files_in(&self, folder: &str) -> Vec<Value> {
        let describe = |(number, (name, bytes)): (usize, &(String, Vec<u8>))| {
            Some(json!({ "name": name.strip_prefix(folder)?, "number": number, "length": bytes.len() }))
        };
        self.with(|files| files.iter().enumerate().filter_map(describe).collect())
    }
}

impl Host for MemoryHost {
    fn read(&self, file: u32, offset: u64, buffer: &mut [u8]) -> io::Result<usize> {
        self.with(|files| files[file as usize].1.read_at(offset, buffer))
    }

    fn write(&self, bytes: &[u8]) {
        self.with(|files| files.last_mut().map(|(_, output)| output.extend(bytes)));
    }

    fn finish(&self, name: &str) {
        self.with(|files| {
            files.last_mut().into_iter().for_each(|(old_name, _)| name.clone_into(old_name));
            files.push(Default::default());
        });
    }
}

fn new_session() -> (Arc<MemoryHost>, impl FnMut(Value) -> Value) {
    let host = Arc::new(MemoryHost(Mutex::new(vec![Default::default()])));
    let mut session = Session::new(host.clone());
    let send = move |request: Value| {
        serde_json::from_str(&session.handle(request.to_string().as_bytes())).expect("a reply is JSON")
    };
    (host, send)
}

const BALLOTS: &[u8] = b"ballot,choice,status\n1,Ash,cast\n2,Elm,cancelled\n3,Ash,cast\n4,Elm,cancelled\n5,Elm,cast\n";

fn president(votes: &Value, answer: [&str; 2]) -> Value {
    json!({ "votes": [votes], "attached": [], "options": [["kind", "president"], ["date", "1999-01-10"], answer] })
}

#[test]
fn question_includes_preview_and_answers_change_result() {
    let (host, mut send) = new_session();
    let votes = host.add("box.csv", BALLOTS);
    let reply = send(json!({ "to": "certify", "command": president(&votes, ["title", "Box"]) }));
    assert_eq!(reply["tables"][0]["rows"][1]["cells"], json!(["2", "Elm", "cancelled"]));
    assert_eq!(reply["error"]["questions"][0]["answers"][0]["options"], json!([["skip", "status=cancelled"]]));
    for (answer, elm_votes) in [(["skip", "status=cancelled"], 1), (["only", "status=cast,cancelled"], 3)] {
        let reply = send(json!({ "to": "certify", "command": president(&votes, answer) }));
        assert_eq!(reply["reading"]["papers"][0]["votes"]["kk"], json!([["Ash", 2], ["Elm", elm_votes]]));
    }
}

#[test]
fn packed_result_unpacks_and_verifies() {
    let (host, mut send) = new_session();
    let command = president(&host.add("box.csv", BALLOTS), ["skip", "status=cancelled"]);
    for folder in ["result", "election"] {
        assert_eq!(send(json!({ "to": format!("pack-{folder}"), "command": command, "folder": folder })), json!({}));
        assert_eq!(send(json!({ "to": "unpack", "archive": host.file(&format!("{folder}.zip")) })), json!({}));
    }
    let election = json!({ "name": "election", "files": host.files_in("election/") });
    let mut result = host.files_in("result/");
    let reply = send(json!({ "to": "verify", "result": result, "election": election }));
    assert_eq!(reply["verification"]["passed"], true, "{}", reply["verification"]["text"]["en"]);
    result.retain(|file| file["name"] != "results.csv");
    assert_eq!(send(json!({ "to": "verify", "result": result }))["verification"]["passed"], false);
}

#[test]
fn other_archives_are_not_unpacked() {
    let (host, mut send) = new_session();
    let archive = host.add("book.zip", include_bytes!("../../../fixtures/inputs/a-workbook/protocols.xlsx"));
    let before = host.files_in("");
    assert_eq!(send(json!({ "to": "unpack", "archive": archive })), json!({}));
    assert_eq!(host.files_in(""), before);
}

#[test]
fn every_kind_rule_and_role_has_a_label() {
    let lists = new_session().1(json!({ "to": "list" }))["lists"].take();
    let names = ["kinds", "rules", "roles"].into_iter().flat_map(|list| lists[list].as_array().unwrap());
    // `words.mjs` checks the other languages against English. `count` is an alias of `votes`.
    let words = include_str!("../page/words/en.ftl");
    for name in names.map(|name| name.as_str().unwrap()).filter(|name| *name != "count") {
        assert!(words.contains(&format!(" .{name} = ")), "{name}");
    }
}

#[test]
fn status_role_still_asks_about_cancelled_ballots() {
    let (host, mut send) = new_session();
    let reply =
        send(json!({ "to": "certify", "command": president(&host.add("box.csv", BALLOTS), ["column", "status=3"]) }));
    assert_eq!(reply["error"]["questions"][0]["answers"][0]["options"], json!([["skip", "status=cancelled"]]));
    assert_eq!(reply["tables"][0]["columns"][2]["role"], "status");
}
