//! Checks that the PDF and the HTML page contain the same text in the same order.

use typst::layout::{Abs, Frame, FrameItem};

use super::*;
use crate::protocol::tests::{html, records, unsigned_protocol};

/// The vertical extent of the page body, in millimetres from the top. Text that overflows the bottom margin is treated
/// as missing.
const BODY: std::ops::Range<f64> = 18.0..274.0;

fn collect_text(frame: &Frame, top: Abs, text: &mut String) {
    for (at, item) in frame.items() {
        match item {
            // Skip the watermark, which is rotated.
            FrameItem::Group(group) if group.transform.is_identity() => collect_text(&group.frame, top + at.y, text),
            FrameItem::Text(run) if BODY.contains(&(top + at.y).to_mm()) => text.push_str(&run.text),
            _ => {}
        }
    }
}

/// Normalises text by removing case and everything that depends on line breaking.
fn normalize(text: &str) -> String {
    text.to_lowercase().replace(|c: char| c.is_whitespace() || c == '\u{200b}', "")
}

fn strip_tags(line: &str) -> String {
    let text: String = line.split(['<', '>']).step_by(2).collect();
    let unescaped = |text: String, c: char| text.replace(&format!("&#{};", u32::from(c)), &c.to_string());
    normalize(&"<>'\"&".chars().fold(text, unescaped))
}

#[test]
fn pdf_and_html_have_the_same_text() {
    // Typesetting is slow in debug builds, so check only the samples and one release, each in one language.
    let some = records().into_iter().filter(|(name, _)| !name.contains("released") || name.contains("b5242833"));
    for ((name, record), language) in some.zip(Language::ALL.into_iter().cycle()) {
        let protocol = unsigned_protocol(&record, language);
        let texts = &serde_json::to_value(&protocol).unwrap();
        let sheet = Sheet { file: FILE, template: TEMPLATE, texts, ident: "", date: record.election.date, program: "" };
        let mut set = String::new();
        for page in sheet.pages().unwrap().pages() {
            collect_text(&page.frame, Abs::zero(), &mut set);
        }
        let set = normalize(&set);
        let (mut rest, mut head) = (set.as_str(), String::new());
        for line in html(&protocol).lines() {
            let expected = strip_tags(line);
            // A table repeats its header on every page.
            let after = rest.strip_prefix(&expected).or_else(|| rest.strip_prefix(&head)?.strip_prefix(&expected));
            rest = after.unwrap_or_else(|| panic!("{name}: the page has\n{expected}\nand the PDF\n{rest:.300}"));
            if line.starts_with("<thead>") {
                head = expected;
            }
        }
        assert_eq!(rest, "", "{name}: only the PDF has this");
    }
}
