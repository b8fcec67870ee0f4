//! A minimal HTTP client that keeps cookies and submits forms.

use std::io::{self, Read, Write};
use std::net::TcpStream;

/// One user's client.
pub(crate) struct Browser {
    pub host: String,
    pub cookie: String,
    /// The user's sign-in code.
    pub code: String,
}

/// An HTTP response.
#[derive(Debug)]
pub(crate) struct Page {
    pub status: u16,
    pub head: String,
    pub body: String,
}

impl Page {
    /// Returns the value of a header, or an empty string.
    pub(crate) fn header(&self, name: &str) -> &str {
        let line = self.head.lines().find(|line| line.to_lowercase().starts_with(&format!("{}:", name.to_lowercase())));
        line.and_then(|line| line.split_once(": ")).map_or("", |(_, value)| value)
    }

    /// Returns the hidden fields of the form with this `action`.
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

    /// Returns the codes on the slips of this page.
    pub(crate) fn codes(&self) -> Vec<String> {
        let code = |rest: &str| rest.split('<').next().unwrap().to_owned();
        self.body.split("class=\"code\">").skip(1).map(code).collect()
    }
}

impl Browser {
    pub(crate) fn new(host: &str) -> Self {
        Self { host: host.to_owned(), cookie: "language=en".to_owned(), code: String::new() }
    }

    pub(crate) fn get(&mut self, path: &str) -> Page {
        self.request(&format!("GET {path} HTTP/1.1\r\n"), "")
    }

    /// Submits fields as a same-origin form.
    pub(crate) fn post(&mut self, path: &str, fields: &[(&str, &str)]) -> Page {
        self.try_post(path, fields).unwrap()
    }

    /// Issues new codes to the person with this ID, or to everybody if it is empty.
    pub(crate) fn issue_codes(&mut self, person: &str) -> Vec<String> {
        let code = self.code.clone();
        let issued = self.post("/slips", &[("person", person), ("slip", &code)]);
        self.get(issued.header("Location")).codes()
    }

    /// Like `post`, but returns an error if the server exits before it responds.
    pub(crate) fn try_post(&mut self, path: &str, fields: &[(&str, &str)]) -> io::Result<Page> {
        let body = form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish();
        let head = format!(
            "POST {path} HTTP/1.1\r\nOrigin: http://{}\r\nContent-Type: application/x-www-form-urlencoded\r\nContent-Length: {}\r\n",
            self.host,
            body.len()
        );
        self.try_request(&head, &body)
    }

    /// Submits a form of `page` with its hidden fields, `fields` and the user's code.
    pub(crate) fn send(&mut self, page: &Page, action: &str, fields: &[(&str, &str)]) -> Page {
        let hidden = page.hidden(action);
        assert!(!hidden.is_empty(), "no form for {action}: {}", page.body);
        let hidden = hidden.iter().map(|(name, value)| (name.as_str(), value.as_str()));
        let code = self.code.clone();
        self.post(action, &hidden.chain(fields.iter().copied()).chain([("slip", code.as_str())]).collect::<Vec<_>>())
    }

    /// Sends a raw request. The common headers are appended to `head`.
    pub(crate) fn request(&mut self, head: &str, body: &str) -> Page {
        self.try_request(head, body).unwrap()
    }

    /// Like `request`, but returns an error if the server exits before it responds.
    fn try_request(&mut self, head: &str, body: &str) -> io::Result<Page> {
        let mut stream = TcpStream::connect(&self.host)?;
        let (host, cookie) = (&self.host, &self.cookie);
        write!(stream, "{head}Host: {host}\r\nCookie: {cookie}\r\nConnection: close\r\n\r\n{body}")?;
        let mut answer = Vec::new();
        stream.read_to_end(&mut answer)?;
        let end = answer.windows(4).position(|bytes| bytes == b"\r\n\r\n").ok_or(io::ErrorKind::UnexpectedEof)?;
        let (head, body) = (String::from_utf8_lossy(&answer[..end]).into_owned(), &answer[end + 4..]);
        let status = head.split(' ').nth(1).unwrap().parse().unwrap();
        let page = Page { status, head, body: String::from_utf8_lossy(body).into_owned() };
        let set = page.header("Set-Cookie").split(';').next().unwrap_or_default();
        if !set.is_empty() {
            self.cookie = format!("{}; {set}", self.cookie);
        }
        Ok(page)
    }
}
