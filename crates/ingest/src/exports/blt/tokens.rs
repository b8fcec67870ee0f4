//! The tokenizer for a BLT file up to its names. It treats line breaks as whitespace and skips comments.

/// A word, or a whole group in parentheses or square brackets.
#[derive(Clone, Copy)]
pub(super) struct Token<'a> {
    pub text: &'a str,
    pub line: u64,
    /// The token's byte offset in the file.
    pub start: usize,
}

/// An iterator over BLT tokens; clone it to look ahead.
#[derive(Clone)]
pub(super) struct Tokens<'a> {
    text: &'a str,
    at: usize,
    line: u64,
}

impl<'a> Tokens<'a> {
    pub(super) fn new(text: &'a str) -> Self {
        Self { text, at: 0, line: 1 }
    }

    pub(super) fn peek(&self) -> Option<Token<'a>> {
        self.clone().next()
    }

    /// Consumes the rest of the next line that is not blank or a comment. Names may be unquoted, so they are read line
    /// by line.
    pub(super) fn next_line(&mut self) -> Option<Token<'a>> {
        let rest = self.skip_comments()?;
        let token = self.take_bytes(rest.find('\n').unwrap_or(rest.len()));
        Some(Token { text: token.text.trim_end().trim_end_matches(','), ..token })
    }

    fn take_bytes(&mut self, length: usize) -> Token<'a> {
        let token = Token { text: &self.text[self.at..self.at + length], line: self.line, start: self.at };
        self.line += token.text.bytes().map(|byte| u64::from(byte == b'\n')).sum::<u64>();
        self.at += length;
        token
    }

    /// Skips whitespace, comments and trailing commas, and returns the remaining text; `None` at the end.
    fn skip_comments(&mut self) -> Option<&'a str> {
        loop {
            let rest = &self.text[self.at..];
            let length = match rest.chars().next()? {
                space if space.is_whitespace() || space == '\u{feff}' => space.len_utf8(),
                '#' => rest.find('\n').unwrap_or(rest.len()),
                '/' if rest.starts_with("/*") => rest.find("*/").map_or(rest.len(), |end| end + 2),
                ',' if ends_line(rest) => rest.len() - rest.trim_start_matches(',').len(),
                _ => return Some(rest),
            };
            self.take_bytes(length);
        }
    }
}

/// Whether only commas and spaces remain on the current line. Spreadsheets leave such trailing commas.
fn ends_line(rest: &str) -> bool {
    rest.trim_start_matches([',', ' ', '\t', '\r']).chars().next().is_none_or(|next| next == '\n')
}

impl<'a> Iterator for Tokens<'a> {
    type Item = Token<'a>;

    fn next(&mut self) -> Option<Token<'a>> {
        let rest = self.skip_comments()?;
        let closed = match rest.as_bytes()[0] {
            b'(' => rest.find([')', '\n']).filter(|end| rest[*end..].starts_with(')')),
            b'[' => rest.find(']'),
            _ => None,
        };
        let length = closed.map_or_else(
            || {
                let end = rest.find(|sign: char| sign.is_whitespace() || sign == '#').unwrap_or(rest.len());
                let word = rest[..end].trim_end_matches(',').len();
                if word > 0 && word < end && ends_line(&rest[word..]) { word } else { end }
            },
            |end| end + 1,
        );
        Some(self.take_bytes(length))
    }
}
