//! The letters that are set on the pages of the PDF are those of the HTML page, in the same order.

use typst::layout::{Abs, Frame, FrameItem};

use super::*;
use crate::protocol::tests::{html, records, unsigned};

/// The text between the margins, in millimetres from the top. What runs over the lower margin is missed.
const BODY: std::ops::Range<f64> = 18.0..274.0;

fn set_text(frame: &Frame, top: Abs, text: &mut String) {
    for (at, item) in frame.items() {
        match item {
            // The watermark is turned.
            FrameItem::Group(group) if group.transform.is_identity() => set_text(&group.frame, top + at.y, text),
            FrameItem::Text(run) if BODY.contains(&(top + at.y).to_mm()) => text.push_str(&run.text),
            _ => {}
        }
    }
}

/// A text without what depends on where its lines end.
fn letters(text: &str) -> String {
    text.to_lowercase().replace(|sign: char| sign.is_whitespace() || sign == '\u{200b}', "")
}

fn without_tags(line: &str) -> String {
    let text: String = line.split(['<', '>']).step_by(2).collect();
    let unescaped = |text: String, sign: char| text.replace(&format!("&#{};", u32::from(sign)), &sign.to_string());
    letters(&"<>'\"&".chars().fold(text, unescaped))
}

#[test]
fn pdf_and_html_have_the_same_text() {
    // Pages take their time in a debug build: the samples and one release, each in one of the languages.
    let some = records().into_iter().filter(|(name, _)| !name.contains("released") || name.contains("b5242833"));
    for ((name, record), language) in some.zip(Language::ALL.into_iter().cycle()) {
        let protocol = unsigned(&record, language);
        let texts = &serde_json::to_value(&protocol).unwrap();
        let sheet = Sheet { file: FILE, template: TEMPLATE, texts, ident: "", date: record.election.date, program: "" };
        let mut set = String::new();
        for page in sheet.pages().unwrap().pages() {
            set_text(&page.frame, Abs::zero(), &mut set);
        }
        let set = letters(&set);
        let (mut rest, mut head) = (set.as_str(), String::new());
        for line in html(&protocol).lines() {
            let expected = without_tags(line);
            // A table repeats its head on every page.
            let after = rest.strip_prefix(&expected).or_else(|| rest.strip_prefix(&head)?.strip_prefix(&expected));
            rest = after.unwrap_or_else(|| panic!("{name}: the page has\n{expected}\nand the PDF\n{rest:.300}"));
            if line.starts_with("<thead>") {
                head = expected;
            }
        }
        assert_eq!(rest, "", "{name}: only the PDF has this");
    }
}
