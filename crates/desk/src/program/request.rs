//! HTTP requests and responses. Cross-site requests are rejected here.

use std::cmp::Reverse;

use axum::http::{Method, StatusCode};
use axum::response::{AppendHeaders, IntoResponse};
use saylau_tally::text::Language;

use crate::pages::Fields;

/// The maximum size of a form, in bytes. It is enough for a pasted list of 10,000 stations.
const MAX_BODY: usize = 1 << 20;

/// Forbids requests to other hosts, foreign scripts and framing.
const POLICY: &str = "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; img-src 'self'; form-action 'self'; frame-ancestors 'none'; base-uri 'none'";

/// The content type of plain text.
pub(super) const TEXT: &str = "text/plain; charset=utf-8";

/// A parsed HTTP request.
pub(super) struct Request {
    /// Whether the method is POST.
    pub post: bool,
    /// The URL path.
    pub path: String,
    /// The query string.
    pub query: Fields,
    /// The submitted form.
    pub form: Fields,
    /// Whether it is a background update, which does not count as user activity.
    pub is_background: bool,
    cookies: String,
    /// The `Accept-Language` header.
    languages: String,
}

impl Request {
    /// Reads a request to the desk at `local_port`. Returns an HTTP status if the request is rejected.
    pub(super) async fn read(request: axum::extract::Request, local_port: u16) -> Result<Self, u16> {
        let (head, body) = request.into_parts();
        let header = |name| head.headers.get(name).map(|value| String::from_utf8_lossy(value.as_bytes()).into_owned());
        let hosts = [format!("127.0.0.1:{local_port}"), format!("localhost:{local_port}")];
        // Check the host name to prevent DNS rebinding.
        let host = header("Host").filter(|host| hosts.contains(host)).ok_or(421_u16)?;
        let post = match head.method {
            Method::GET | Method::HEAD => false,
            Method::POST => true,
            _ => return Err(405),
        };
        if post {
            let site = header("Sec-Fetch-Site").map(|site| site == "same-origin");
            let origin = header("Origin").map(|origin| origin == format!("http://{host}"));
            // Browsers send at least one of the two headers, and neither may name another site.
            if site == Some(false) || origin == Some(false) || (site, origin) == (None, None) {
                return Err(403);
            }
        }
        let is_background = header("X-Follow").is_some();
        let cookies = header("Cookie").unwrap_or_default();
        let languages = header("Accept-Language").unwrap_or_default();
        let (path, query) = (head.uri.path().to_owned(), parse_fields(head.uri.query().unwrap_or_default().as_bytes()));
        // The only other error is a broken connection, and then nobody reads the status.
        let body = axum::body::to_bytes(body, MAX_BODY).await.map_err(|_| 413_u16)?;
        let form = if post { parse_fields(&body) } else { Fields::default() };
        Ok(Self { post, path, query, form, is_background, cookies, languages })
    }

    /// Returns a POST request from the same browser with a form that was kept.
    pub(super) fn with_form(&self, path: String, form: Fields) -> Self {
        let (cookies, languages) = (self.cookies.clone(), self.languages.clone());
        Self { post: true, path, query: Fields::default(), form, is_background: false, cookies, languages }
    }

    /// Returns the browser's preferred language among those supported.
    pub(super) fn preferred_language(&self) -> Option<Language> {
        let accepted = self.languages.split(',').filter_map(|one| {
            let (tag, weight) = one.split_once(';').unwrap_or((one, "q=1"));
            let code = tag.trim().split('-').next()?.to_lowercase();
            // Weights range from 0 to 1, so their digits sort like their values.
            let weight = weight.trim().strip_prefix("q=")?.replace('.', "").trim_end_matches('0').to_owned();
            let language = Language::ALL.into_iter().find(|language| language.code() == code)?;
            (!weight.is_empty()).then_some((weight, language))
        });
        accepted.min_by_key(|(weight, _)| Reverse(weight.clone())).map(|(_, language)| language)
    }

    /// Returns the value of a cookie.
    pub(super) fn cookie(&self, name: &str) -> Option<&str> {
        self.cookies.split(';').find_map(|cookie| cookie.trim().strip_prefix(name)?.strip_prefix('='))
    }
}

fn parse_fields(encoded: &[u8]) -> Fields {
    Fields(form_urlencoded::parse(encoded).into_owned().collect())
}

/// An HTTP response.
pub(super) struct Response {
    /// The status code.
    pub status: u16,
    /// The content type.
    pub kind: &'static str,
    /// The body.
    pub body: Vec<u8>,
    /// The content security policy.
    pub policy: &'static str,
    /// Additional headers.
    pub headers: Vec<(&'static str, String)>,
}

impl Response {
    /// Creates a response with the default policy.
    pub(super) fn new(status: u16, kind: &'static str, body: impl Into<Vec<u8>>) -> Self {
        Self { status, kind, body: body.into(), policy: POLICY, headers: Vec::new() }
    }

    /// Creates a "303 See Other" redirect.
    pub(super) fn redirect(path: impl Into<String>) -> Self {
        let headers = vec![("Location", path.into())];
        Self { headers, ..Self::new(303, TEXT, "") }
    }

    /// Adds a cookie that scripts cannot read and other sites cannot send.
    #[must_use]
    pub(super) fn with_cookie(mut self, name: &str, value: &str) -> Self {
        self.headers.push(("Set-Cookie", format!("{name}={value}; Path=/; HttpOnly; SameSite=Strict")));
        self
    }
}

impl IntoResponse for Response {
    fn into_response(self) -> axum::response::Response {
        let status = StatusCode::from_u16(self.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
        let headers = [
            ("Content-Type", self.kind),
            ("Cache-Control", "no-store"),
            ("X-Content-Type-Options", "nosniff"),
            ("Referrer-Policy", "same-origin"),
            ("Cross-Origin-Opener-Policy", "same-origin"),
            ("Content-Security-Policy", self.policy),
        ];
        (status, headers, AppendHeaders(self.headers), self.body).into_response()
    }
}
