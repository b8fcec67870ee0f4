//! A request as the pages need it, and an answer. What a foreign page in the same browser sends does not get further than this.

use std::cmp::Reverse;
use std::io::Read as _;

use saylau_tally::text::Language;

use crate::pages::Typed;

/// The most that a form may hold, in bytes: a pasted list of 10,000 stations has less.
const LARGEST: u64 = 1 << 20;

/// A request.
pub(super) struct Asked {
    /// Whether something is to be done, and not only looked at.
    pub post: bool,
    /// The path of its address.
    pub path: String,
    /// What the address asks for.
    pub query: Typed,
    /// What a form held.
    pub form: Typed,
    /// Whether a page asks by itself, and nobody sits before it perhaps.
    pub follows: bool,
    cookies: String,
    /// The languages that the browser asks for.
    languages: String,
}

impl Asked {
    /// The request, or the status of the refusal. `hosts` are the names by which this desk may be called.
    pub(super) fn read(request: &mut tiny_http::Request, hosts: &[String]) -> Result<Self, u16> {
        let header = |name: &'static str| {
            let found = request.headers().iter().find(|header| header.field.equiv(name));
            found.map(|header| header.value.as_str().to_owned())
        };
        // A foreign page can give its own name the address of this machine, but not our name to itself.
        let host = header("Host").filter(|host| hosts.contains(host)).ok_or(421_u16)?;
        let post = match request.method() {
            tiny_http::Method::Get | tiny_http::Method::Head => false,
            tiny_http::Method::Post => true,
            _ => return Err(405),
        };
        if post {
            let site = header("Sec-Fetch-Site").map(|site| site == "same-origin");
            let origin = header("Origin").map(|origin| origin == format!("http://{host}"));
            // A browser sends one of them at least, and each has to be ours.
            if site == Some(false) || origin == Some(false) || (site, origin) == (None, None) {
                return Err(403);
            }
        }
        let follows = header("X-Follow").is_some();
        let cookies = header("Cookie").unwrap_or_default();
        let languages = header("Accept-Language").unwrap_or_default();
        let (path, query) = request.url().split_once('?').unwrap_or((request.url(), ""));
        let (path, query) = (path.to_owned(), typed(query.as_bytes()));
        let mut body = Vec::new();
        if post {
            request.as_reader().take(LARGEST + 1).read_to_end(&mut body).map_err(|_| 400_u16)?;
        }
        if u64::try_from(body.len()).unwrap_or(u64::MAX) > LARGEST {
            return Err(413);
        }
        Ok(Self { post, path, query, form: typed(&body), follows, cookies, languages })
    }

    /// The same browser with a form that it sent before.
    pub(super) fn again(&self, path: String, form: Typed) -> Self {
        let (cookies, languages) = (self.cookies.clone(), self.languages.clone());
        Self { post: true, path, query: Typed::default(), form, follows: false, cookies, languages }
    }

    /// The language of ours that the browser likes best.
    pub(super) fn liked(&self) -> Option<Language> {
        let liked = self.languages.split(',').filter_map(|one| {
            let (tag, weight) = one.split_once(';').unwrap_or((one, "q=1"));
            let code = tag.trim().split('-').next()?.to_lowercase();
            // Weights run from 0 to 1, so that their digits sort as their values do.
            let weight = weight.trim().strip_prefix("q=")?.replace('.', "").trim_end_matches('0').to_owned();
            let language = Language::ALL.into_iter().find(|language| language.code() == code)?;
            (!weight.is_empty()).then_some((weight, language))
        });
        liked.min_by_key(|(weight, _)| Reverse(weight.clone())).map(|(_, language)| language)
    }

    /// The value of a cookie.
    pub(super) fn cookie(&self, name: &str) -> Option<&str> {
        let cookies = self.cookies.split(';').filter_map(|cookie| cookie.trim().split_once('='));
        cookies.into_iter().find(|(known, _)| *known == name).map(|(_, value)| value)
    }
}

fn typed(encoded: &[u8]) -> Typed {
    Typed(form_urlencoded::parse(encoded).into_owned().collect())
}

/// An answer.
pub(super) struct Answer {
    /// The status of HTTP.
    pub status: u16,
    /// What the body is.
    pub kind: &'static str,
    /// The body.
    pub body: Vec<u8>,
    /// More headers.
    pub headers: Vec<(&'static str, String)>,
}

impl Answer {
    /// Some bytes.
    pub(super) fn of(status: u16, kind: &'static str, body: impl Into<Vec<u8>>) -> Self {
        Self { status, kind, body: body.into(), headers: Vec::new() }
    }

    /// The way to another page, so that loading it again does nothing again.
    pub(super) fn see(path: impl Into<String>) -> Self {
        let headers = vec![("Location", path.into())];
        Self { headers, ..Self::of(303, "text/plain; charset=utf-8", "") }
    }

    /// The same answer with a cookie that no script can read and no other site can send.
    #[must_use]
    pub(super) fn with_cookie(mut self, name: &str, value: &str) -> Self {
        self.headers.push(("Set-Cookie", format!("{name}={value}; Path=/; HttpOnly; SameSite=Strict")));
        self
    }
}
