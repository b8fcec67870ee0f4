//! Tests the messages and locations of errors for invalid folders and files.

use crate::folder::{LISTS, WIDE, error, folder, folder_from_bytes};
use saylau_ingest::{Options, load};
use saylau_sources::error::{Error, ErrorKind};
use saylau_testing::{Like, assert_like};

/// Returns an error's kind, file, line and column, with 0 for a missing line or column.
fn location(error: &Error) -> (ErrorKind, &str, usize, usize) {
    (error.kind(), error.file(), error.line().unwrap_or(0), error.column().unwrap_or(0))
}

/// Asserts an error's message, line and column.
#[track_caller]
fn assert_error(error: &Error, message: &str, line: usize, column: usize) {
    assert_like(error.message(), message);
    assert_eq!((error.line(), error.column()), (Some(line), Some(column)), "{}", error.render(false));
}

/// Returns the error from loading the list election with this `p.csv`.
fn csv_error(csv: &[u8]) -> Error {
    let toml = format!("{LISTS}{WIDE}");
    let dir = folder_from_bytes(&[("election.toml", toml.as_bytes()), ("p.csv", csv)]);
    load(dir.path(), &Options::default()).unwrap_err()
}

/// Returns the error from loading `toml` with a valid `p.csv`.
fn toml_error(toml: &str) -> Error {
    error(&[("election.toml", toml), ("p.csv", "station,a,b,c\n1,1,2,3\n")])
}

/// Returns the error from loading the list election with `from` replaced by `to` in `election.toml`.
fn error_after_replace(from: &str, to: &str) -> Error {
    let toml = format!("{LISTS}{WIDE}");
    assert!(toml.contains(from), "{from}");
    toml_error(&toml.replace(from, to))
}

#[test]
fn whole_majilis_is_not_a_kind_of_contest() {
    let error = error_after_replace("\"majilis-list\"", "\"majilis\"");
    assert_like(error.help_text().unwrap(), "@hint-expected-one-of(known=majilis-list, majilis-constituency)");
}

#[test]
fn error_underlines_offending_text() {
    let error = error_after_replace("\"majilis-list\"", "\"majlisi\"");
    let lines: Vec<String> = error.render(false).lines().map(|line| line.trim_end().to_owned()).collect();
    assert_eq!(lines[1..5], [" --> election.toml:6:8", "  |", "6 | kind = \"majlisi\"", "  |        ^^^^^^^^^"]);
    assert_like(&lines[0], "error[syntax]: @value-unknown(given=majlisi)");
    assert_like(error.to_string(), "election.toml:6:8: @value-unknown(given=majlisi)");
    assert!(
        lines[6].contains_like("@hint-write-one-of(known=president, majilis-list, kurultai-list, [..])"),
        "{}",
        lines[6]
    );
    assert!(error.render(true).contains("\u{1b}["));
}

#[test]
fn long_line_is_truncated_around_error() {
    let csv = format!("station,{},a,b,c,a\n", "x".repeat(5_000));
    let error = csv_error(csv.as_bytes());
    assert_eq!(location(&error), (ErrorKind::ColumnRepeated, "p.csv", 1, 5_016));
    let text = error.render(false);
    assert!(text.contains("p.csv:1:5016") && text.lines().all(|line| line.len() < 200), "{text}");
}

#[test]
fn rejects_empty_file() {
    for csv in ["", "\u{feff}", "\n\n", "  \r\n"] {
        assert_eq!(location(&csv_error(csv.as_bytes())), (ErrorKind::Empty, "p.csv", 0, 0), "{csv:?}");
    }
    let error = error_after_replace("files = [\"p.csv\"]", "files = [\"p.csv\"]\nheader_rows = 3");
    assert_eq!(location(&error), (ErrorKind::Empty, "p.csv", 0, 0));
}

#[test]
fn rejects_header_with_unknown_encoding() {
    assert_eq!(location(&csv_error(b"station,\xff,b,c\n1,1,2,3\n")), (ErrorKind::NotUtf8, "p.csv", 1, 1));
    let dir = folder_from_bytes(&[("election.toml", b"id = \"\xcd\"\n")]);
    let error = load(dir.path(), &Options::default()).unwrap_err();
    assert_eq!(location(&error), (ErrorKind::NotUtf8, "election.toml", 1, 7));
}

#[test]
fn rejects_unclosed_quote_in_header() {
    assert_eq!(location(&csv_error(b"station,\"a,b,c\n1,1,2,3\n")), (ErrorKind::Syntax, "p.csv", 1, 1));
}

#[test]
fn missing_column_error_lists_available_columns() {
    let error = error_after_replace("columns.station = \"station\"", "columns.station = \"statoin\"");
    assert_eq!(location(&error), (ErrorKind::ColumnMissing, "election.toml", 13, 19));
    let help =
        "@hint-known-columns(meant=@did-you-mean-prefix(meant=station), file=p.csv, columns=`station`, `a`, `b`, `c`)";
    assert_like(error.help_text().unwrap(), help);
    let error = error_after_replace("columns.station = \"station\"", "columns.station = 5");
    assert_eq!(location(&error), (ErrorKind::ColumnMissing, "election.toml", 13, 19));
    assert_like(error.message(), "@file-column-count(file=p.csv, width=4)");
}

#[test]
fn missing_option_error_lists_available_columns() {
    let error = csv_error(b"\nstation,a,c\n1,1,2\n");
    assert_eq!(location(&error), (ErrorKind::ColumnMissing, "election.toml", 7, 32));
    assert_like(error.message(), "@option-column-missing(file=p.csv, option=b, contest=lists)");
    let help = "@hint-known-columns(meant=, file=p.csv, columns=`station`, `a`, `c`); @hint-list-option-columns()";
    assert_like(error.help_text().unwrap(), help);
    let error = csv_error(b"station,a,B,c\n1,1,2,3\n");
    let help = "@hint-known-columns(meant=@did-you-mean-prefix(meant=B), file=p.csv, columns=`station`, `a`, `B`, `c`); \
        @hint-list-option-columns()";
    assert_like(error.help_text().unwrap(), help);
    let toml = format!("{LISTS}{WIDE}options = {{ a = 2, b = 3 }}\n");
    assert_eq!(location(&toml_error(&toml)), (ErrorKind::ColumnMissing, "election.toml", 13, 1));
}

#[test]
fn rejects_column_used_twice() {
    let error = toml_error(&format!("{LISTS}{WIDE}options = {{ a = 2, b = \"a\", c = 4 }}\n"));
    assert_eq!(location(&error), (ErrorKind::Setting, "election.toml", 14, 24));
    assert_like(error.message(), "@column-already-assigned(name=`a`, other=a)");
    let error = toml_error(&format!("{LISTS}{WIDE}accounts.issued = [2, 3, 2]\n"));
    assert_eq!(location(&error), (ErrorKind::Setting, "election.toml", 14, 26));
    let error = toml_error(&format!("{LISTS}{WIDE}accounts.invalid = 3\n"));
    assert_like(error.message(), "@column-option-and-account(column=b)");
}

#[test]
fn duplicate_header_error_lists_positions() {
    let error = csv_error("station,есеп,b,c,a,c\n1,1,2,3,4,5\n".as_bytes());
    assert_eq!(location(&error), (ErrorKind::ColumnRepeated, "p.csv", 1, 20));
    assert_like(error.help_text().unwrap(), "@hint-column-positions(positions=4, 6)");
}

#[test]
fn named_column_requires_header() {
    let error = error_after_replace("contest = \"lists\"", "contest = \"lists\"\nheader_rows = 0");
    assert_eq!(location(&error), (ErrorKind::Setting, "election.toml", 14, 19));
}

#[test]
fn invalid_file_path_is_reported_with_location() {
    let files = |name: &str| error_after_replace("[\"p.csv\"]", &format!("[\"p.csv\", \"{name}\"]"));
    assert_eq!(location(&files("q.csv")), (ErrorKind::Missing, "election.toml", 11, 19));
    assert_like(
        files("q.csv").help_text().unwrap(),
        "@hint-folder-contents(meant=@did-you-mean-prefix(meant=p.csv), files=p.csv)",
    );
    assert_eq!(location(&files("q-*.csv")), (ErrorKind::Missing, "election.toml", 11, 19));
    assert_eq!(location(&files("../p.csv")), (ErrorKind::Outside, "election.toml", 11, 19));
    assert_eq!(location(&files("/p.csv")), (ErrorKind::Outside, "election.toml", 11, 19));
    assert_eq!(location(&files("*/p.csv")), (ErrorKind::Missing, "election.toml", 11, 19));
    assert_eq!(location(&files("./p.csv")), (ErrorKind::Setting, "election.toml", 11, 19));
    assert_like(files("./p.csv").message(), "@source-lists-file-twice(path=p.csv)");

    let toml = format!("{LISTS}{WIDE}").replace("p.csv", "sub");
    let error = error(&[("election.toml", &toml), ("sub/p.csv", "x")]);
    assert_eq!(location(&error), (ErrorKind::ColumnMissing, "election.toml", 13, 19), "a folder expands to its files");
}

#[cfg(unix)]
#[test]
fn rejects_symlink_outside_folder() {
    let toml = format!("{LISTS}{WIDE}");
    let outside = folder(&[("secret.csv", "station,a,b,c\n1,1,2,3\n")]);
    let dir = folder(&[("election.toml", &toml), ("inside.csv", "station,a,b,c\n1,1,2,3\n")]);
    std::os::unix::fs::symlink(outside.path().join("secret.csv"), dir.path().join("p.csv")).unwrap();
    let error = load(dir.path(), &Options::default()).unwrap_err();
    assert_eq!(location(&error), (ErrorKind::Outside, "election.toml", 11, 10));

    std::fs::remove_file(dir.path().join("p.csv")).unwrap();
    std::os::unix::fs::symlink("inside.csv", dir.path().join("p.csv")).unwrap();
    assert_eq!(crate::folder::votes(&load(dir.path(), &Options::default()).unwrap()), [1, 2, 3]);
}

#[test]
fn rejects_missing_or_empty_folder() {
    let dir = folder(&[("file", "")]);
    let kind = |path: &str| load(&dir.path().join(path), &Options::default()).unwrap_err().kind();
    assert_eq!(
        (kind("nowhere"), kind("file"), kind("")),
        (ErrorKind::Missing, ErrorKind::NotAFile, ErrorKind::Missing)
    );
}

#[test]
fn reports_location_of_toml_syntax_error() {
    assert_eq!(location(&toml_error("id = \"x\"\ntitle = \n")), (ErrorKind::Syntax, "election.toml", 2, 9));
    assert_eq!(
        location(&error_after_replace("date = 2004-09-19", "date = 2004-09-31")),
        (ErrorKind::Syntax, "election.toml", 2, 8)
    );
    assert_eq!(
        location(&error_after_replace("date = 2004-09-19", "date = \"2004\"")),
        (ErrorKind::Syntax, "election.toml", 2, 8)
    );
    assert_eq!(location(&error_after_replace("date = 2004-09-19\n", "")), (ErrorKind::Syntax, "election.toml", 1, 1));
}

#[test]
fn reports_location_of_unknown_key() {
    let unknown = |from: &str, to: &str| {
        let error = error_after_replace(from, to);
        assert!(error.message().starts_like("@key-unknown()"), "{error}");
        (error.kind(), error.line().unwrap(), error.column().unwrap())
    };
    assert_eq!(unknown("date = ", "day = 1\ndate = "), (ErrorKind::Syntax, 2, 1));
    assert_eq!(unknown("kind = \"majilis-list\"", "kind = \"majilis-list\"\nkinds = 1"), (ErrorKind::Syntax, 7, 1));
    assert_eq!(unknown("{ id = \"b\" }", "{ id = \"b\", nam = \"B\" }"), (ErrorKind::Syntax, 7, 37));
    assert_eq!(unknown("contest = \"lists\"", "contets = \"lists\""), (ErrorKind::Syntax, 12, 1));
    assert_eq!(unknown("columns.station", "columns.statio"), (ErrorKind::Syntax, 13, 9));
    assert_eq!(unknown("title = \"Test\"", "title = { kz = \"Сынақ\" }"), (ErrorKind::Syntax, 3, 11));
    let error = error_after_replace("columns.station", "accounts.spoiled = 1\ncolumns.station");
    assert_eq!(location(&error), (ErrorKind::Syntax, "election.toml", 13, 10));
    assert_like(error.message(), "@key-unknown(given=spoiled)");
    assert!(error.help_text().unwrap().starts_like("@hint-known-keys(known=on_list, [..])"), "{error:?}");
}

#[test]
fn reports_location_of_wrong_type() {
    let position = |from: &str, to: &str| {
        let error = error_after_replace(from, to);
        assert_eq!(error.kind(), ErrorKind::Syntax, "{error}");
        (error.line().unwrap(), error.column().unwrap())
    };
    assert_eq!(position("id = \"test\"", "id = 1"), (1, 6));
    assert_eq!(position("title = \"Test\"", "title = 1"), (3, 9));
    assert_eq!(position("title = \"Test\"", "title = {}"), (3, 9));
    assert_eq!(position("{ id = \"b\" }", "{ id = \"b\", candidates = -1 }"), (7, 50));
    assert_eq!(position("{ id = \"b\" }", "{ id = \"b\", role = \"winner\" }"), (7, 44));
    assert_eq!(position("columns.station = \"station\"", "columns.station = 0"), (13, 19));
    assert_eq!(position("columns.station = \"station\"", "columns.station = []"), (13, 19));
    assert_eq!(position("columns.station = \"station\"", "columns.station = [\"station\", 1.5]"), (13, 31));
    assert_eq!(position("layout = \"wide\"", "layout = \"wide\"\ndelimiter = \"#\""), (11, 13));
}

/// Each case is a text, its faulty replacement, and the line and column of the resulting error.
#[test]
fn reports_location_of_inconsistent_setting() {
    let options = "option = [{ id = \"a\" }, { id = \"b\" }, { id = \"c\" }]";
    let kind = "kind = \"majilis-list\"";
    for (from, to, line, column, message) in [
        ("id = \"test\"", "id = \"\"", 1, 6, "@identifier-empty()"),
        ("id = \"test\"", "id = \"a\\nb\"", 1, 6, "@identifier-control-character()"),
        ("date = 2004-09-19", "date = 2004-09-19T10:00:00", 2, 8, "@time-not-allowed()"),
        ("{ id = \"b\" }", "{ id = \"a\" }", 7, 32, "@option-listed-twice(id=a)"),
        ("{ id = \"b\" }", "{ id = \"invalid\" }", 7, 32, "@option-id-reserved(id=invalid)"),
        ("{ id = \"b\" }", "{ id = \"b\", registered = 0 }", 7, 32, "@registration-zero(id=b)"),
        ("{ id = \"b\" }", "{ id = \"b\", role = \"yes\" }", 7, 32, "@answer-without-question(id=b)"),
        (options, "", 5, 6, "@contest-has-no-options()"),
        (kind, "kind = \"referendum\"", 7, 18, "@answer-role-missing(id=a)"),
        (kind, "kind = \"custom\"", 6, 8, "@custom-rule-missing()"),
        (kind, "kind = \"senate\"", 6, 8, "@constituencies-missing()"),
        (kind, "kind = \"majilis-list\"\nconstituencies = \"as-found\"", 7, 18, "@kind-is-nationwide()"),
        (kind, "kind = \"majilis-list\"\nround = 3", 7, 9, "@round-out-of-range()"),
        (kind, "kind = \"majilis-list\"\nround = 2\ndate = 2004-10-03", 8, 8, "@lone-second-round()"),
        (kind, "kind = \"majilis-list\"\nfollows = \"x\"", 7, 11, "@follows-needs-second-round()"),
        (
            kind,
            "kind = \"majilis-list\"\nround = 2\nfollows = \"list\"",
            8,
            11,
            "@item-not-found(what=contest, name=list)",
        ),
        (kind, "kind = \"majilis-list\"\nround = 2\nfollows = \"lists\"", 8, 11, "@not-first-round(contest=lists)"),
        ("contest = \"lists\"", "contest = \"list\"", 12, 11, "@item-not-found(what=contest, name=list)"),
        ("contest = \"lists\"\n", "", 8, 1, "@source-contest-missing()"),
        ("columns.station", "columns.contest = 1\ncolumns.station", 13, 19, "@contest-named-and-column()"),
        ("columns.station", "options.z = 1\ncolumns.station", 13, 9, "@item-not-found(what=option, name=z)"),
        (
            "columns.station",
            "columns.constituency = 1\ncolumns.station",
            13,
            24,
            "@contest-without-constituencies(id=lists)",
        ),
        ("layout = \"wide\"", "layout = \"marks\"", 10, 10, "@layout-of-other-kind(layouts=@protocol-layouts())"),
        ("layout = \"wide\"", "layout = \"long\"", 13, 1, "@layout-column-missing(key=option)"),
    ] {
        let error = error_after_replace(from, to);
        assert_eq!(error.kind(), ErrorKind::Setting, "{to}");
        assert_error(&error, message, line, column);
    }
}

#[test]
fn rejects_key_from_another_layout() {
    for (line, key, column, own) in
        [("columns.votes = 1", "votes", 9, "merged"), ("choices.x = \"a\"", "choices", 1, "accounts")]
    {
        let error = error_after_replace("columns.station", &format!("{line}\ncolumns.station"));
        assert_error(&error, &format!("@key-unknown(given={key})"), 13, column);
        assert!(error.help_text().is_some_and(|keys| keys.contains(own) && !keys.contains("marks")));
    }
}

#[test]
fn rejects_duplicate_region_or_contest() {
    let region = "[[region]]\nid = \"A\"\n";
    let error = toml_error(&format!("{LISTS}{WIDE}{region}{region}"));
    assert_error(&error, "@region-listed-twice(id=A)", 17, 6);
    let error =
        toml_error(&format!("{LISTS}[[contest]]\nid = \"lists\"\nkind = \"president\"\noption = [{{ id = \"a\" }}]\n"));
    assert_error(&error, "@contest-listed-twice(contest=lists)", 9, 6);
}

#[test]
fn rejects_election_without_contest() {
    let error = toml_error("id = \"x\"\ndate = 2004-09-19\ntitle = \"x\"\n");
    assert_error(&error, "@no-contests()", 1, 6);
}

/// Returns the error from loading a custom contest with this rule.
fn rule_error(rule: &str) -> Error {
    let toml = format!("{LISTS}[contest.rule]\n{rule}").replace("majilis-list", "custom");
    toml_error(&toml)
}

#[test]
fn rejects_invalid_custom_rule() {
    for (text, line, column, message) in [
        ("rule = \"plurality\"", 9, 8, "@rule-key-missing(key=seats)"),
        ("rule = \"plurality\"\nseats = 0", 10, 9, "@seats-zero()"),
        ("rule = \"plurality\"\nseats = 1\nrunoff = true", 11, 10, "@key-unused-in-rule(key=runoff)"),
        ("rule = \"majority\"\nbase = \"valid\"\nrunoff = true\nbar = {}", 12, 7, "@invalid-threshold()"),
        (
            "rule = \"majority\"\nbase = \"valid\"\nrunoff = true\nbar.more_than = \"half\"",
            12,
            17,
            "@invalid-share(text=half)",
        ),
        (
            "rule = \"majority\"\nbase = \"valid\"\nrunoff = true\nbar.more_than = \"101\"",
            12,
            17,
            "@share-exceeds-whole()",
        ),
        (
            "rule = \"majority\"\nbase = \"valid\"\nrunoff = true\nbar.more_than = \"1/0\"",
            12,
            17,
            "@zero-denominator()",
        ),
    ] {
        let error = rule_error(text);
        assert_error(&error, message, line, column);
    }
}

#[test]
fn rejects_mixing_protocols_and_ballots() {
    let ballots = WIDE.replace("protocols", "ballots").replace("wide", "marks");
    let error = toml_error(&format!("{LISTS}{WIDE}{ballots}"));
    assert_like(error.message(), "@source-counted-twice(id=lists)");
    assert_eq!((error.kind(), error.line()), (ErrorKind::Setting, Some(19)));
}

#[test]
fn rejects_decision_with_invalid_references() {
    let decision = |from: &str, to: &str| {
        let text = "[[decision]]\ncontest = \"lists\"\nquestion = \"seat\"\namong = [\"a\", \"b\"]\nchosen = [\"a\"]\nby = \"lot\"\nauthor = \"CEC\"\ndate = 2004-09-25\n";
        toml_error(&format!("{LISTS}{WIDE}{}", text.replace(from, to)))
    };
    assert_error(&decision("\"lists\"", "\"liste\""), "@item-not-found(what=contest, name=liste)", 15, 11);
    assert_error(&decision("among = [\"a\"", "among = [\"z\""), "@decision-chose-outsider(name=a)", 18, 11);
    assert_error(&decision("\"b\"]", "\"z\"]"), "@item-not-found(what=option, name=z)", 17, 15);
    assert_error(&decision("\"b\"]", "\"a\"]"), "@named-twice(id=a)", 17, 15);
    assert_error(&decision("\"seat\"", "\"missing-figure\""), "@decision-for-missing-figure()", 16, 12);
    assert_error(
        &decision("question", "constituency = \"x\"\nquestion"),
        "@item-not-found(what=constituency, name=x)",
        16,
        16,
    );
}

#[test]
fn rejects_acceptance_without_matching_finding() {
    let acceptance =
        "[[acceptance]]\ncode = \"station-missing\"\nauthor = \"CEC\"\ndate = 2004-09-25\nreason = \"burnt\"\n";
    let error = toml_error(&format!("{LISTS}{WIDE}{acceptance}"));
    assert_eq!((error.kind(), error.line(), error.column()), (ErrorKind::Setting, Some(15), Some(8)));
    assert_like(error.message(), "@acceptance-unmatched(code=station-missing)");
}

#[test]
fn rejects_invalid_register() {
    let toml = format!(
        "{LISTS}{WIDE}[register]\nfile = \"s.csv\"\ncolumns = {{ station = \"station\", on_list = \"voters\" }}\n"
    );
    for (rows, line, column, message) in [
        ("1,700\n2,7OO\n", 3, 3, "@figure-not-integer(cell=7OO)"),
        ("1,700\n1,700\n", 3, 1, "@station-already-listed(name=1, line=2)"),
        ("1\n", 2, 1, "@row-cell-count(cells=1, expected=2, cells-plural=one)"),
        (",7\n", 2, 1, "@station-name-missing()"),
    ] {
        let register = format!("station,voters\n{rows}");
        let error = error(&[("election.toml", &toml), ("p.csv", "station,a,b,c\n1,1,2,3\n"), ("s.csv", &register)]);
        assert_eq!(location(&error), (ErrorKind::Register, "s.csv", line, column));
        assert_like(error.message(), message);
    }
}

#[test]
fn rejects_overflowing_vote_sum() {
    let csv = format!("station,a,b,c\n1,{},0,0\n2,1,0,0\n", u64::MAX);
    assert_eq!(csv_error(csv.as_bytes()).kind(), ErrorKind::Overflow);
}

#[test]
fn rejects_invisible_characters_in_names() {
    for (id, message) in [
        ("a ", "@identifier-whitespace(text=a )"),
        ("\\u00a0a", "@identifier-whitespace(text=\u{a0}a)"),
        ("a\\u200b", "@invisible-character(what=@noun-identifier(), code=200B)"),
        ("a\\u202e", "@invisible-character(what=@noun-identifier(), code=202E)"),
    ] {
        let error = error_after_replace("option = [{ id = \"a\" }", &format!("option = [{{ id = \"{id}\" }}"));
        assert_eq!(location(&error), (ErrorKind::Setting, "election.toml", 7, 18), "{id}");
        assert_like(error.message(), message);
    }
    for (name, character) in [("x\\u202ey", "202E"), ("x\\u2066", "2066"), ("x\\ny", "000A"), ("\\u001b[1m", "001B")] {
        let message = format!("@invisible-character(what=@noun-name(), code={character})");
        let error = error_after_replace("title = \"Test\"", &format!("title = {{ ru = \"{name}\" }}"));
        assert_eq!(location(&error), (ErrorKind::Setting, "election.toml", 3, 9));
        assert_like(error.message(), &message);
        let error = error_after_replace("{ id = \"b\" }", &format!("{{ id = \"b\", name = \"{name}\" }}"));
        assert_eq!(location(&error), (ErrorKind::Setting, "election.toml", 7, 44));
        assert_like(error.message(), &message);
    }
}

/// Returns an `[[acceptance]]` table with the given author and reason.
fn acceptance(author: &str, reason: &str) -> String {
    format!("[[acceptance]]\ncode = \"cell-empty\"\nauthor = {author}\ndate = 2004-09-25\nreason = {reason}\n")
}

#[test]
fn acceptance_requires_author_and_reason() {
    let error_for = |acceptances: &str| toml_error(&format!("{LISTS}{acceptances}{WIDE}"));
    for blank in ["\"\"", "\" \"", "\"…\"", "\"...\"", "{ ru = \"–\" }"] {
        let author = error_for(&acceptance(blank, "\"x\""));
        assert_eq!((author.file(), author.line(), author.column()), ("election.toml", Some(10), Some(10)), "{author}");
        let reason = error_for(&acceptance("\"x\"", blank));
        assert_eq!((reason.file(), reason.line(), reason.column()), ("election.toml", Some(12), Some(10)), "{reason}");
    }
    assert_like(error_for(&acceptance("\"…\"", "\"x\"")).message(), "@placeholder-text(value=…, what=author)");
}

#[test]
fn rejects_duplicate_acceptance() {
    let entry = acceptance("\"x\"", "\"\"\"two\nlines\"\"\"");
    let error = toml_error(&format!("{LISTS}{entry}{entry}{WIDE}"));
    assert_eq!(location(&error), (ErrorKind::Setting, "election.toml", 15, 8));
    assert_like(error.message(), "@accepted-twice(code=cell-empty)");
}

#[test]
fn decision_requires_author() {
    let decision = "[[decision]]\ncontest = \"lists\"\nquestion = \"seat\"\namong = [\"a\", \"b\"]\nchosen = [\"a\"]\nby = \"lot\"\n";
    let error = toml_error(&format!("{LISTS}{decision}author = \"…\"\ndate = 2004-09-25\n{WIDE}"));
    assert_eq!(location(&error), (ErrorKind::Setting, "election.toml", 14, 10));
    assert_like(error.message(), "@placeholder-text(value=…, what=author)");
}
