//! The desk's environment: language, USB stick, editors, file managers and key files.

use std::fs;
use std::process::Command;

use saylau_testing::Like;

use crate::browser::Browser;
use crate::end_to_end::{COMMISSION, enter_protocol, receive, set_up};
use crate::scenarios::{self, CONSISTENT, close_and_certify, set_up_small, setup_fields};
use crate::{Desk, PROGRAM};

#[test]
fn sign_in_page_follows_accept_language() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut anonymous = Browser { cookie: String::new(), ..Browser::new(&desk.host) };
    for (accepted, language) in [
        ("ru-RU,ru;q=0.9,en;q=0.8", "ru"),
        ("de, ru;q=0.45, en-GB;q=0.5", "en"),
        ("en;q=0.9, kk;q=1.0, ru", "kk"),
        ("en;q=0, de", "kk"),
    ] {
        let page = anonymous.request(&format!("GET / HTTP/1.1\r\nAccept-Language: {accepted}\r\n"), "").body;
        assert!(page.contains(&format!("<html lang=\"{language}\"")), "{accepted}");
        assert!(page.contains("name=\"code\" type=\"password\""));
    }
    let chosen = Browser::new(&desk.host).request("GET / HTTP/1.1\r\nAccept-Language: ru\r\n", "");
    assert!(chosen.body.contains("<html lang=\"en\""), "the cookie takes precedence");
}

#[test]
fn missing_stick_is_an_error_and_same_disk_a_warning() {
    let place = tempfile::tempdir().unwrap();
    let (town, stick) = (place.path().join("town"), place.path().join("stick"));
    let mut command = Command::new(PROGRAM);
    command.env("LC_ALL", "ru_RU.UTF-8").arg(&town).args(["--port", "0", "--copy"]).arg(stick.join("town"));
    // The mount point of an unplugged stick is missing or empty.
    for _ in 0..2 {
        let refused = command.output().unwrap();
        let text = String::from_utf8_lossy(&refused.stderr);
        assert!(
            refused.status.code() == Some(2)
                && text.starts_with("ошибка: ")
                && text.contains_like("@ru:backup-drive-missing()"),
            "{text}"
        );
        assert!(!stick.join("town").exists());
        fs::create_dir_all(&stick).unwrap();
    }
    fs::create_dir(stick.join("town")).unwrap();
    let desk = Desk::run(&mut command);
    let [mut chair, _] = set_up_small(&desk, "maslikhat", "1; A\n1; B", "1; School; 200; 1");
    assert!(chair.get("/close").body.contains_like("@desk-backup-same-disk()"));
}

#[test]
fn editor_and_file_manager_artifacts_are_ignored() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary] = set_up_small(&desk, "maslikhat", "1; A\n1; B", "1; School; 200; 1");
    receive(&mut secretary, "1");
    for user in [&mut chair, &mut secretary] {
        scenarios::enter_protocol(user, "1", &CONSISTENT);
    }
    close_and_certify(&mut chair);
    for name in [".DS_Store", "Thumbs.db", "desktop.ini"] {
        fs::write(folder.path().join("result-1").join(name), "looked at").unwrap();
    }
    assert_eq!(chair.get("/protocol").status, 200);
    let toml = folder.path().join("election.toml");
    fs::write(&toml, format!("\u{feff}{}", fs::read_to_string(&toml).unwrap().replace('\n', "\r\n"))).unwrap();
    let page = chair.get("/close");
    assert_eq!(chair.send(&page, "/reopen", &[("reason", "once more")]).status, 303);
    close_and_certify(&mut chair);

    fs::write(folder.path().join("result-2/results.csv"), "changed").unwrap();
    let damaged = chair.get("/protocol?lang=ru");
    assert!(
        damaged.status == 500 && !damaged.body.contains("verify:") && damaged.body.contains("results.csv"),
        "{}",
        damaged.body
    );
}

#[test]
fn documents_name_the_commission_and_missing_station() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut chair = desk.browser(&desk.code);
    let name = "Territorial commission of the town";
    let fields = setup_fields("maslikhat", "7; A\n7; B", "1; School; 200; 7\n2; Farm; 10; 7");
    let fields = [&fields[..], &[("commission-name", name)]].concat();
    assert!(chair.post("/begin", &fields).body.contains_like("@desk-setup-no-members()"));
    let fields = [&fields[..], &[("commission", "Aigul\nElena\nbolat")]].concat();
    let shown = chair.post("/begin", &fields).body;
    assert!(shown.contains(name) && shown.contains("bolat <small>secretary</small>"), "{shown}");
    assert_eq!(chair.post("/begin", &[&fields[..], &[("checked", "yes")]].concat()).status, 303);
    let slips = chair.issue_codes("");
    let mut secretary = desk.browser(&slips[1]);
    receive(&mut secretary, "1");
    for user in [&mut chair, &mut secretary] {
        scenarios::enter_protocol(user, "1", &CONSISTENT);
    }
    let page = chair.get("/close");
    assert_eq!(chair.send(&page, "/without", &[("all", "1"), ("reason", "snow")]).status, 303);
    close_and_certify(&mut chair);
    let protocol = chair.get("/protocol").body;
    for text in [name, "secretary", "maslikhat", "Constituency 7"] {
        assert!(protocol.contains(text), "{text}: {protocol}");
    }
    let page = chair.get("/result/report.html").body;
    let names = page.split(" id=\"names\">").nth(1).unwrap().split("</script>").next().unwrap();
    assert_eq!(serde_json::from_str::<serde_json::Value>(names).unwrap()["contests"][0]["stations"], 2);
}

#[test]
fn only_a_members_key_can_sign() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let [mut chair, mut secretary, mut typist] = set_up(&desk);
    for number in 1..=12 {
        let station = format!("{number:03}");
        receive(&mut typist, &station);
        enter_protocol(&mut typist, &station, 50 + number);
        enter_protocol(&mut secretary, &station, 50 + number);
    }
    close_and_certify(&mut chair);
    let digest = chair.get("/close").hidden("/sign").remove(0).1;
    let key = |name: &str| fs::read_to_string(format!("{COMMISSION}/keys/{name}")).unwrap().replace('\n', "\r\n");
    for (file, digest, text) in [
        ("a letter".to_owned(), digest.as_str(), "neither a member"),
        (key("stranger"), &digest, "neither a member"),
        (key("locked"), &digest, "@desk-error-locked-key()"),
        (key("aigul"), "00", "@desk-error-figures-changed()"),
    ] {
        let refused = chair.post("/sign", &[("key", &file), ("digest", digest)]);
        assert!(refused.status == 422 && refused.body.contains_like(text), "{}", refused.body);
    }
    let form = [("key", &*key("aigul")), ("digest", &digest)];
    assert!(
        !Browser::new(&desk.host).post("/sign", &form).body.contains("PRIVATE KEY"),
        "a locked screen keeps no key"
    );
    assert_eq!(chair.post("/sign", &form).status, 303);
    let page = chair.get("/close").body;
    assert!(page.contains("aigul: <b>signed</b>") && page.contains_like("bolat: @desk-not-signed()"), "{page}");

    // The same signature, brought from another computer.
    let signatures = folder.path().join("result-1/signatures");
    let signature = fs::read_to_string(signatures.join("member-1.sig")).unwrap();
    assert_eq!(chair.post("/sign", &[("key", &signature), ("digest", &digest)]).status, 303);
}
