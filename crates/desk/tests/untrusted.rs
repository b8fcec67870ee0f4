//! Rejection of unauthenticated and cross-site requests.

use saylau_testing::Like;

use crate::Desk;
use crate::browser::Browser;

#[test]
fn cross_site_and_anonymous_requests_are_rejected() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut anonymous = Browser::new(&desk.host);
    for path in ["/", "/log", "/people", "/close", "/sheet?station=1&contest=x", "/result/report.html"] {
        let page = anonymous.get(path);
        assert!(page.status == 200 && page.body.contains("name=\"code\""), "{path}: {page:?}");
        assert!(page.header("Content-Security-Policy").starts_with("default-src 'none'"));
    }
    assert_eq!(anonymous.post("/close", &[]).status, 403);

    let mut chair = desk.browser(&desk.code);
    assert!(chair.get("/").body.contains("action=\"/begin\""));
    let length = "Content-Length: 0\r\n";
    for (wrong, status) in [
        (format!("POST /leave HTTP/1.1\r\n{length}"), 403),
        (format!("POST /leave HTTP/1.1\r\nOrigin: http://elsewhere.example\r\n{length}"), 403),
        (
            format!("POST /leave HTTP/1.1\r\nOrigin: http://{}\r\nSec-Fetch-Site: cross-site\r\n{length}", desk.host),
            403,
        ),
        ("DELETE / HTTP/1.1\r\n".to_owned(), 405),
    ] {
        assert_eq!(chair.request(&wrong, "").status, status, "{wrong}");
    }
    let foreign = Browser { host: desk.host.clone(), cookie: chair.cookie.clone(), code: String::new() };
    let mut stream = std::net::TcpStream::connect(&foreign.host).unwrap();
    std::io::Write::write_all(&mut stream, b"GET / HTTP/1.1\r\nHost: elsewhere.example\r\nConnection: close\r\n\r\n")
        .unwrap();
    let mut answer = String::new();
    std::io::Read::read_to_string(&mut stream, &mut answer).unwrap();
    assert!(answer.starts_with("HTTP/1.1 421"), "{answer}");

    for _ in 0..5 {
        assert_eq!(anonymous.post("/enter", &[("code", "AAAA-AAAA-AAAA")]).status, 403);
    }
    assert!(anonymous.post("/enter", &[("code", &desk.code)]).body.contains_like("@desk-sign-in-rate-limited()"));
}
