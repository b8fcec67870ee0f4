//! A browser without a screen: it keeps a cookie, fills in forms and sends them.

use std::io::{self, Read, Write};
use std::net::TcpStream;

/// Somebody's browser.
pub(crate) struct Browser {
    pub host: String,
    pub cookie: String,
    /// The code on the slip.
    pub code: String,
}

/// What came back.
#[derive(Debug)]
pub(crate) struct Page {
    pub status: u16,
    pub head: String,
    pub body: String,
}

impl Page {
    /// The value of a header; empty where there is none.
    pub(crate) fn header(&self, name: &str) -> &str {
        let line = self.head.lines().find(|line| line.to_lowercase().starts_with(&format!("{}:", name.to_lowercase())));
        line.and_then(|line| line.split_once(": ")).map_or("", |(_, value)| value)
    }

    /// The hidden fields of the form that is sent to `action`.
    pub(crate) fn hidden(&self, action: &str) -> Vec<(String, String)> {
        let form = self.body.split(&format!("action=\"{action}\"")).nth(1).unwrap_or_default();
        let form = form.split("</form>").next().unwrap_or_default();
        let inputs = form.split("<input type=\"hidden\" name=\"").skip(1);
        inputs
            .filter_map(|input| {
                let (name, rest) = input.split_once("\" value=\"")?;
                Some((name.to_owned(), rest.split('"').next()?.to_owned()))
            })
            .collect()
    }
}

impl Browser {
    pub(crate) fn new(host: &str) -> Self {
        Self { host: host.to_owned(), cookie: "language=en".to_owned(), code: String::new() }
    }

    pub(crate) fn get(&mut self, path: &str) -> Page {
        self.ask(&format!("GET {path} HTTP/1.1\r\n"), "")
    }

    /// Sends fields as a page of the desk does.
    pub(crate) fn post(&mut self, path: &str, fields: &[(&str, &str)]) -> Page {
        self.try_to_post(path, fields).unwrap()
    }

    /// The same; an error where the program is gone before it has answered.
    pub(crate) fn try_to_post(&mut self, path: &str, fields: &[(&str, &str)]) -> io::Result<Page> {
        let body = form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish();
        let head = format!(
            "POST {path} HTTP/1.1\r\nOrigin: http://{}\r\nContent-Type: application/x-www-form-urlencoded\r\nContent-Length: {}\r\n",
            self.host,
            body.len()
        );
        self.try_to_ask(&head, &body)
    }

    /// Fills in the form of a page and sends it.
    pub(crate) fn send(&mut self, page: &Page, action: &str, fields: &[(&str, &str)]) -> Page {
        let hidden = page.hidden(action);
        assert!(!hidden.is_empty(), "no form for {action}: {}", page.body);
        let hidden = hidden.iter().map(|(name, value)| (name.as_str(), value.as_str()));
        let code = self.code.clone();
        self.post(action, &hidden.chain(fields.iter().copied()).chain([("slip", code.as_str())]).collect::<Vec<_>>())
    }

    /// Sends a request whose head lacks only what is the same for all.
    pub(crate) fn ask(&mut self, head: &str, body: &str) -> Page {
        self.try_to_ask(head, body).unwrap()
    }

    /// The same; an error where the program is gone before it has answered.
    fn try_to_ask(&mut self, head: &str, body: &str) -> io::Result<Page> {
        let mut stream = TcpStream::connect(&self.host)?;
        let (host, cookie) = (&self.host, &self.cookie);
        write!(stream, "{head}Host: {host}\r\nCookie: {cookie}\r\nConnection: close\r\n\r\n{body}")?;
        let mut answer = Vec::new();
        stream.read_to_end(&mut answer)?;
        let end = answer.windows(4).position(|bytes| bytes == b"\r\n\r\n").ok_or(io::ErrorKind::UnexpectedEof)?;
        let (head, body) = (String::from_utf8_lossy(&answer[..end]).into_owned(), &answer[end + 4..]);
        let body = if head.contains("Transfer-Encoding: chunked") { without_chunks(body) } else { body.to_vec() };
        let status = head.split(' ').nth(1).unwrap().parse().unwrap();
        let page = Page { status, head, body: String::from_utf8_lossy(&body).into_owned() };
        let set = page.header("Set-Cookie").split(';').next().unwrap_or_default();
        if !set.is_empty() {
            self.cookie = format!("{}; {set}", self.cookie);
        }
        Ok(page)
    }
}

/// A long answer comes in chunks, each behind its length, and one may end in the middle of any word.
fn without_chunks(mut rest: &[u8]) -> Vec<u8> {
    let mut body = Vec::new();
    while let Some(end) = rest.windows(2).position(|bytes| bytes == b"\r\n") {
        let length = usize::from_str_radix(&String::from_utf8_lossy(&rest[..end]), 16).unwrap_or(0);
        body.extend(rest.iter().skip(end + 2).take(length));
        rest = rest.get(end + 2 + length + 2..).unwrap_or_default();
    }
    body
}
