//! The requests of the page, answered without a browser. `tests/browser/web.mjs` has the page itself.

use std::io;
use std::sync::{Arc, Mutex};

use saylau_sources::input::ReadAt;
use saylau_web::{Host, Session};
use serde_json::{Value, json};

/// Files by their numbers. The last is the one that is being made.
struct Shelf(Mutex<Vec<(String, Vec<u8>)>>);

impl Shelf {
    fn with<T>(&self, work: impl FnOnce(&mut Vec<(String, Vec<u8>)>) -> T) -> T {
        work(&mut self.0.lock().expect("no test has failed while it held the shelf"))
    }

    fn put(&self, name: &str, bytes: &[u8]) -> Value {
        self.write(bytes);
        self.finish(name);
        self.file(name)
    }

    fn file(&self, name: &str) -> Value {
        let mut found = self.below("");
        found.retain(|file| file["name"] == name);
        found.pop().expect("the file was made")
    }

    fn below(&self, folder: &str) -> Vec<Value> {
        let sent = |(number, (name, bytes)): (usize, &(String, Vec<u8>))| {
            Some(json!({ "name": name.strip_prefix(folder)?, "number": number, "length": bytes.len() }))
        };
        self.with(|files| files.iter().enumerate().filter_map(sent).collect())
    }
}

impl Host for Shelf {
    fn read(&self, file: u32, offset: u64, buffer: &mut [u8]) -> io::Result<usize> {
        self.with(|files| files[file as usize].1.read_at(offset, buffer))
    }

    fn write(&self, bytes: &[u8]) {
        self.with(|files| files.last_mut().map(|(_, made)| made.extend(bytes)));
    }

    fn finish(&self, name: &str) {
        self.with(|files| {
            files.last_mut().into_iter().for_each(|(called, _)| name.clone_into(called));
            files.push(Default::default());
        });
    }
}

fn begin() -> (Arc<Shelf>, impl FnMut(Value) -> Value) {
    let shelf = Arc::new(Shelf(Mutex::new(vec![Default::default()])));
    let mut session = Session::new(shelf.clone());
    let ask = move |request: Value| {
        serde_json::from_str(&session.answer(request.to_string().as_bytes())).expect("a reply is JSON")
    };
    (shelf, ask)
}

const BOX: &[u8] = b"ballot,choice,status\n1,Ash,cast\n2,Elm,cancelled\n3,Ash,cast\n4,Elm,cancelled\n5,Elm,cast\n";

fn president(votes: &Value, answer: [&str; 2]) -> Value {
    json!({ "votes": [votes], "attached": [], "options": [["kind", "president"], ["date", "1999-01-10"], answer] })
}

#[test]
fn a_question_comes_with_the_first_rows_and_each_answer_has_its_own_result() {
    let (shelf, mut ask) = begin();
    let votes = shelf.put("box.csv", BOX);
    let asked = ask(json!({ "to": "certify", "command": president(&votes, ["title", "Box"]) }));
    assert_eq!(asked["tables"][0]["rows"][1]["cells"], json!(["2", "Elm", "cancelled"]));
    assert_eq!(asked["error"]["questions"][0]["answers"][0]["options"], json!([["skip", "status=cancelled"]]));
    for (answer, of_elm) in [(["skip", "status=cancelled"], 1), (["only", "status=cast,cancelled"], 3)] {
        let reply = ask(json!({ "to": "certify", "command": president(&votes, answer) }));
        assert_eq!(reply["reading"]["papers"][0]["votes"]["kk"], json!([["Ash", 2], ["Elm", of_elm]]));
    }
}

#[test]
fn what_is_packed_unpacks_and_verifies() {
    let (shelf, mut ask) = begin();
    let command = president(&shelf.put("box.csv", BOX), ["skip", "status=cancelled"]);
    for folder in ["result", "election"] {
        assert_eq!(ask(json!({ "to": format!("pack-{folder}"), "command": command, "folder": folder })), json!({}));
        assert_eq!(ask(json!({ "to": "unpack", "archive": shelf.file(&format!("{folder}.zip")) })), json!({}));
    }
    let election = json!({ "name": "election", "files": shelf.below("election/") });
    let mut result = shelf.below("result/");
    let reply = ask(json!({ "to": "verify", "result": result, "election": election }));
    assert_eq!(reply["verification"]["passed"], true, "{}", reply["verification"]["text"]["en"]);
    result.retain(|file| file["name"] != "results.csv");
    assert_eq!(ask(json!({ "to": "verify", "result": result }))["verification"]["passed"], false);
}

#[test]
fn an_archive_without_a_result_or_an_election_is_left_to_be_counted() {
    let (shelf, mut ask) = begin();
    let archive = shelf.put("book.zip", include_bytes!("../../../fixtures/inputs/a-workbook/protocols.xlsx"));
    let before = shelf.below("");
    assert_eq!(ask(json!({ "to": "unpack", "archive": archive })), json!({}));
    assert_eq!(shelf.below(""), before);
}

#[test]
fn the_page_has_a_word_for_every_kind_rule_and_role() {
    let lists = begin().1(json!({ "to": "list" }))["lists"].take();
    let names = ["kinds", "rules", "roles"].into_iter().flat_map(|list| lists[list].as_array().unwrap());
    // The type checker holds the other languages to the English words. `count` is another name of `votes`.
    let words = include_str!("../page/words/en.js").replace('"', "");
    for name in names.map(|name| name.as_str().unwrap()).filter(|name| *name != "count") {
        assert!(words.contains(&format!(" {name}: ")), "{name}");
    }
}

#[test]
fn the_role_status_still_asks_about_cancelled_ballots() {
    let (shelf, mut ask) = begin();
    let asked =
        ask(json!({ "to": "certify", "command": president(&shelf.put("box.csv", BOX), ["column", "status=3"]) }));
    assert_eq!(asked["error"]["questions"][0]["answers"][0]["options"], json!([["skip", "status=cancelled"]]));
    assert_eq!(asked["tables"][0]["columns"][2]["role"], "status");
}
