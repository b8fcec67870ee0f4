//! The desk on somebody's laptop: its language, its stick, its editor and file manager, and the keys of the members.

use std::fs;
use std::process::Command;

use crate::browser::Browser;
use crate::evening::{COMMISSION, begin, reads, receives};
use crate::first_evening::{self, SOUND, certifies, lists, small};
use crate::{Desk, PROGRAM};

#[test]
fn the_first_page_is_in_the_language_of_the_browser_and_hides_the_code() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut nobody = Browser { cookie: String::new(), ..Browser::new(&desk.host) };
    for (liked, language) in [
        ("ru-RU,ru;q=0.9,en;q=0.8", "ru"),
        ("de, ru;q=0.45, en-GB;q=0.5", "en"),
        ("en;q=0.9, kk;q=1.0, ru", "kk"),
        ("en;q=0, de", "kk"),
    ] {
        let page = nobody.ask(&format!("GET / HTTP/1.1\r\nAccept-Language: {liked}\r\n"), "").body;
        assert!(page.contains(&format!("<html lang=\"{language}\"")), "{liked}");
        assert!(page.contains("name=\"code\" type=\"password\""));
    }
    let chosen = Browser::new(&desk.host).ask("GET / HTTP/1.1\r\nAccept-Language: ru\r\n", "");
    assert!(chosen.body.contains("<html lang=\"en\""), "what was chosen stays");
}

#[test]
fn a_stick_that_is_not_there_is_refused_and_a_copy_on_the_same_disk_is_warned_of() {
    let place = tempfile::tempdir().unwrap();
    let (town, stick) = (place.path().join("town"), place.path().join("stick"));
    let mut command = Command::new(PROGRAM);
    command.env("LC_ALL", "ru_RU.UTF-8").arg(&town).args(["--port", "0", "--copy"]).arg(stick.join("town"));
    // The place of a stick that is not mounted is no folder, or an empty one.
    for _ in 0..2 {
        let refused = command.output().unwrap();
        let said = String::from_utf8_lossy(&refused.stderr);
        assert!(
            refused.status.code() == Some(2) && said.starts_with("ошибка: ") && said.contains("нет флешки"),
            "{said}"
        );
        assert!(!stick.join("town").exists());
        fs::create_dir_all(&stick).unwrap();
    }
    fs::create_dir(stick.join("town")).unwrap();
    let desk = Desk::run(&mut command);
    let [mut chair, _] = small(&desk, "maslikhat", "1; A\n1; B", "1; School; 200; 1");
    assert!(chair.get("/close").body.contains("The copy is on this same disk"));
}

#[test]
fn what_an_editor_and_a_file_manager_leave_stops_no_result() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary] = small(&desk, "maslikhat", "1; A\n1; B", "1; School; 200; 1");
    receives(&mut secretary, "1");
    for reader in [&mut chair, &mut secretary] {
        first_evening::reads(reader, "1", &SOUND);
    }
    certifies(&mut chair);
    for name in [".DS_Store", "Thumbs.db", "desktop.ini"] {
        fs::write(folder.path().join("result-1").join(name), "looked at").unwrap();
    }
    assert_eq!(chair.get("/protocol").status, 200);
    let toml = folder.path().join("election.toml");
    fs::write(&toml, format!("\u{feff}{}", fs::read_to_string(&toml).unwrap().replace('\n', "\r\n"))).unwrap();
    let page = chair.get("/close");
    assert_eq!(chair.send(&page, "/reopen", &[("reason", "once more")]).status, 303);
    certifies(&mut chair);

    fs::write(folder.path().join("result-2/results.csv"), "changed").unwrap();
    let damaged = chair.get("/protocol?lang=ru");
    assert!(damaged.status == 500 && !damaged.body.contains("verify:") && !damaged.body.is_ascii(), "{}", damaged.body);
}

#[test]
fn the_protocol_names_the_commission_and_its_secretary_and_the_page_a_station_without_a_protocol() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut chair = desk.browser(&desk.code);
    let name = "Territorial commission of the town";
    let fields = lists("maslikhat", "7; A\n7; B", "1; School; 200; 7\n2; Farm; 10; 7");
    let fields = [&fields[..], &[("commission-name", name)]].concat();
    assert!(chair.post("/begin", &fields).body.contains("has a name and no members"));
    let fields = [&fields[..], &[("commission", "Aigul\nElena\nbolat")]].concat();
    let shown = chair.post("/begin", &fields).body;
    assert!(shown.contains(name) && shown.contains("bolat <small>secretary</small>"), "{shown}");
    assert_eq!(chair.post("/begin", &[&fields[..], &[("checked", "yes")]].concat()).status, 303);
    let slips = chair.post("/slips", &[]).body;
    let mut secretary = desk.browser(slips.split("class=\"code\">").nth(2).unwrap().split('<').next().unwrap());
    receives(&mut secretary, "1");
    for reader in [&mut chair, &mut secretary] {
        first_evening::reads(reader, "1", &SOUND);
    }
    let page = chair.get("/close");
    assert_eq!(chair.send(&page, "/without", &[("all", "1"), ("reason", "snow")]).status, 303);
    certifies(&mut chair);
    let protocol = chair.get("/protocol").body;
    for said in [name, "secretary", "maslikhat", "Constituency 7"] {
        assert!(protocol.contains(said), "{said}: {protocol}");
    }
    let page = chair.get("/result/report.html").body;
    let names = page.split(" id=\"names\">").nth(1).unwrap().split("</script>").next().unwrap();
    assert_eq!(serde_json::from_str::<serde_json::Value>(names).unwrap()["contests"][0]["stations"], 2);
}

#[test]
fn a_member_signs_with_the_file_of_a_key_and_nobody_else_does() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary, mut typist] = begin(&desk);
    for number in 1..=12 {
        let station = format!("{number:03}");
        receives(&mut typist, &station);
        reads(&mut typist, &station, 50 + number);
        reads(&mut secretary, &station, 50 + number);
    }
    certifies(&mut chair);
    let digest = chair.get("/close").hidden("/sign").remove(0).1;
    let key = |name: &str| fs::read_to_string(format!("{COMMISSION}/keys/{name}")).unwrap().replace('\n', "\r\n");
    for (file, digest, said) in [
        ("a letter".to_owned(), digest.as_str(), "neither the private key"),
        (key("stranger"), &digest, "neither the private key"),
        (key("locked"), &digest, "needs a passphrase"),
        (key("aigul"), "00", "The figures have changed"),
    ] {
        let refused = chair.post("/sign", &[("key", &file), ("digest", digest)]);
        assert!(refused.status == 422 && refused.body.contains(said), "{}", refused.body);
    }
    let form = [("key", &*key("aigul")), ("digest", &digest)];
    assert!(
        !Browser::new(&desk.host).post("/sign", &form).body.contains("PRIVATE KEY"),
        "a locked screen keeps no key"
    );
    assert_eq!(chair.post("/sign", &form).status, 303);
    let page = chair.get("/close").body;
    assert!(page.contains("aigul: <b>signed</b>") && page.contains("bolat: not signed"), "{page}");

    // The same signature, brought from another computer.
    let signatures = folder.path().join("result-1/signatures");
    let signature = fs::read_to_string(signatures.join("member-1.sig")).unwrap();
    assert_eq!(chair.post("/sign", &[("key", &signature), ("digest", &digest)]).status, 303);
}
