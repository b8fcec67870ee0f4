//! The font for printed documents. Its three styles are compiled in, so the output does not depend on system fonts.
//!
//! A character without a glyph would print as an empty box or not at all. That is unacceptable in a signed document, so
//! all text is checked against the font before typesetting.

use serde_json::Value;
use typst::foundations::Bytes;
use typst::text::{Font, FontInfo};

const REGULAR: &[u8] = include_bytes!("../../fonts/Inter-Regular.otf");
const BOLD: &[u8] = include_bytes!("../../fonts/Inter-Bold.otf");
const ITALIC: &[u8] = include_bytes!("../../fonts/Inter-Italic.otf");

/// Returns the regular, bold and italic fonts.
pub(crate) fn fonts() -> Vec<Font> {
    [REGULAR, BOLD, ITALIC].into_iter().flat_map(|file| Font::iter(Bytes::new(file))).collect()
}

/// Returns the first character in `data` that one of the fonts lacks, and the string that contains it.
pub(crate) fn find_missing_glyph(data: &Value, fonts: &[Font]) -> Option<(char, String)> {
    match data {
        Value::String(text) => {
            let missing = text.chars().find(|letter| !fonts.iter().all(|font| has_glyph(font.info(), *letter)))?;
            Some((missing, text.clone()))
        }
        Value::Array(values) => values.iter().find_map(|value| find_missing_glyph(value, fonts)),
        Value::Object(members) => members.values().find_map(|value| find_missing_glyph(value, fonts)),
        Value::Null | Value::Bool(_) | Value::Number(_) => None,
    }
}

/// Returns `true` if the font can print `letter`. A line break needs no glyph.
fn has_glyph(style: &FontInfo, letter: char) -> bool {
    letter == '\n' || style.coverage.contains(u32::from(letter))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn loads_three_styles_of_one_family() {
        let fonts = fonts();
        assert_eq!(fonts.len(), 3);
        assert!(fonts.iter().all(|font| font.info().family == "Inter"));
    }

    #[test]
    fn covers_kazakh_russian_and_arithmetic() {
        let letters = "АаӘәБбВвГгҒғДдЕеЁёЖжЗзИиЙйКкҚқЛлМмНнҢңОоӨөПпРрСсТтУуҰұҮүФфХхҺһЦцЧчШшЩщЪъЫыІіЬьЭэЮюЯя";
        let signs = "0123456789.,:;–—«»“”%×=<>≥≤≈№·…\u{202f}\u{a0}\u{200b}";
        assert_eq!(find_missing_glyph(&json!([letters, signs]), &fonts()), None);
    }

    #[test]
    fn missing_glyph_is_reported_with_context() {
        let data = json!({ "members": [{ "name": "Сәуле" }, { "name": "漢 Ахмет" }] });
        assert_eq!(find_missing_glyph(&data, &fonts()), Some(('漢', "漢 Ахмет".to_owned())));
        assert_eq!(find_missing_glyph(&json!("a\u{7}b"), &fonts()), Some(('\u{7}', "a\u{7}b".to_owned())));
    }
}
