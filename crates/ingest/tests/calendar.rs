//! Tests the `calendar` table of `election.toml`, which validates the election date against related dates.

use crate::folder::{LISTS, WIDE, error, findings, loaded};
use saylau_sources::error::Error;
use saylau_testing::assert_like;

const ROWS: &str = "station,a,b,c\n1,10,20,30\n";

fn toml_with(calendar: &str) -> String {
    format!("{LISTS}{calendar}{WIDE}")
}

fn calendar_error(calendar: &str) -> Error {
    error(&[("election.toml", &toml_with(calendar)), ("p.csv", ROWS)])
}

#[test]
fn date_finding_points_at_election_date() {
    for (calendar, code) in [
        ("[calendar]\noccasion = \"regular\"\ngiven.majilis-term-began = 1999-12-01\n", "date-lawful"),
        ("[calendar]\noccasion = \"regular\"\ngiven.majilis-term-end = \"2004-11-18\"\n", "date-not-lawful"),
        ("[calendar]\noccasion = \"extraordinary\"\ngiven.powers-terminated = 2004-07-19T10:00:00\n", "date-lawful"),
        ("[calendar]\noccasion = \"extraordinary\"\ngiven.powers-terminated = \"never\"\n", "date-not-established"),
        ("[calendar]\noccasion = \"regular\"\n", "date-not-established"),
    ] {
        let loaded = loaded(&[("election.toml", &toml_with(calendar)), ("p.csv", ROWS)]);
        assert_eq!(findings(&loaded), [(code, 2, 8)], "{calendar}");
    }
}

#[test]
fn date_is_unchecked_without_calendar() {
    let loaded = loaded(&[("election.toml", &toml_with("")), ("p.csv", ROWS)]);
    assert_eq!(findings(&loaded), [] as [(&str, u64, u64); 0]);
}

#[test]
fn invalid_calendar_is_reported_with_location() {
    let regular = "[calendar]\noccasion = \"regular\"\n";
    for (line, column, message) in [
        ("given.majilis-began = 1999-12-01\n", 7, "@calendar-date-unknown(name=majilis-began)"),
        ("given.majilis-term-began = \"soon\"\n", 28, "@calendar-date-invalid(text=soon)"),
        ("given.majilis-term-began = 1999\n", 28, "@calendar-date-invalid(text=1999)"),
        (
            "given.majilis-term-began = 1999-12-01T10:00:00+05:00\n",
            28,
            "@calendar-date-invalid(text=1999-12-01T10:00:00+05:00)",
        ),
        ("given.majilis-term-began = 10:00:00\n", 28, "@calendar-date-invalid(text=10:00:00)"),
    ] {
        let error = calendar_error(&format!("{regular}{line}"));
        assert_eq!((error.line(), error.column()), (Some(10), Some(column)), "{line}");
        assert_like(error.message(), message);
    }
    for calendar in
        ["[calendar]\n", "[calendar]\noccasion = \"early\"\n", "[calendar]\noccasion = \"regular\"\nday = 1\n"]
    {
        assert!(calendar_error(calendar).line().is_some(), "{calendar}");
    }
}
