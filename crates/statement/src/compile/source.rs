//! A `[[source]]` or the `[register]`: its files, how they are opened, and what they hold.

use saylau_tally::message::{Message, say};

use super::{BallotSource, Open, RowMarkers, TableFormat, Toml, TotalsSource, list, text};

/// The name of the station in a copy's rows of totals.
pub const COPIED_TOTAL: &str = "(stated total)";

/// Files that are opened and read alike.
pub struct Source {
    /// Their names or patterns in the election's folder.
    pub files: Vec<String>,
    pub opening: Opening,
    pub is_encoding_stated: bool,
    /// The file to read from an archive.
    pub member: Option<String>,
    pub layout: Layout,
    pub assumed: Vec<Message>,
}

/// The encoding, delimiter and sheet of a file. Files that agree in these can share one `[[source]]`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Opening {
    pub encoding: Option<String>,
    pub delimiter: u8,
    pub sheet: Option<String>,
    /// The cells that a row of ballots needs, if the rows are uneven.
    pub min_cells: Option<usize>,
}

impl Default for Opening {
    fn default() -> Self {
        Self { encoding: None, delimiter: b',', sheet: None, min_cells: None }
    }
}

/// What the files of a source hold, and where.
pub enum Layout {
    /// Ballots for the scanner.
    Ballots(Box<BallotSource>),
    /// Ballots whose reader finds their header itself.
    Survey(Box<BallotSource>),
    Totals(Box<TotalsSource>),
    /// Stations, with the 1-based positions of the columns by key, and the cells of the rows of totals.
    Register {
        columns: Vec<(&'static str, Vec<usize>)>,
        totals: RowMarkers,
        format: TableFormat,
    },
    /// Figures that were copied into a table with this header.
    Copy {
        header: Vec<&'static str>,
        has_totals: bool,
        lacks_rows: bool,
    },
    /// Protocols without figures yet.
    Blank,
    /// The sources of a profile, as [`with_files`](super::with_files) gives them.
    Profile(String),
}

impl Source {
    /// A source of plain CSV files.
    pub fn new(files: Vec<String>, layout: Layout) -> Self {
        Self {
            files,
            layout,
            opening: Opening::default(),
            is_encoding_stated: false,
            member: None,
            assumed: Vec::new(),
        }
    }
}

impl Toml {
    pub(super) fn source(&mut self, source: &Source) {
        match &source.layout {
            Layout::Profile(_) => self.line(""),
            Layout::Register { .. } => {
                self.line("\n[register]");
                self.key("file", &text(&source.files[0]));
            }
            _ => {
                self.line("\n[[source]]");
                self.key("files", &list(&source.files));
            }
        }
        self.opening(source);
        source.assumed.iter().for_each(|why| self.check("", why.clone()));
        match &source.layout {
            Layout::Ballots(ballots) => {
                if ballots.dialect.titles > 0 {
                    self.key("skip_rows", &ballots.dialect.titles.to_string());
                }
                if !ballots.dialect.has_header && ballots.headers.iter().any(|header| !header.is_empty()) {
                    // The header is among the skipped rows.
                    self.line("header_rows = 0");
                } else if !ballots.dialect.has_header {
                    self.check(
                        "header_rows = 0",
                        say!("the first row is counted too, as it is like the rows below it"),
                    );
                }
                self.ballots(ballots);
            }
            Layout::Survey(ballots) => self.ballots(ballots),
            Layout::Totals(totals) => self.totals(totals),
            Layout::Register { columns, totals, format } => self.register(columns, totals, format),
            Layout::Copy { header, has_totals, lacks_rows } => self.copy(header, *has_totals, *lacks_rows),
            Layout::Blank => {
                self.key("contest", &text("contest"));
                self.open(Open::Station, "# columns = { station = 1 }  # OPEN: the column that names the station");
                self.line("# figures = { \"*\" = [2, 3] }  # OPEN: the columns of the votes");
            }
            Layout::Profile(sources) => self.text.push_str(sources),
        }
    }

    fn opening(&mut self, Source { opening, member, is_encoding_stated, .. }: &Source) {
        if let Some(encoding) = &opening.encoding {
            let line = format!("encoding = {}", text(encoding));
            if *is_encoding_stated || encoding.starts_with("utf-") {
                self.line(&line);
            } else {
                self.check(&line, say!("the letters are read as {encoding}; check the names"));
            }
        }
        for (key, value) in [("member", member), ("sheet", &opening.sheet)] {
            if let Some(value) = value {
                self.key(key, &text(value));
            }
        }
        if let Some(cells) = opening.min_cells {
            self.check(
                &format!("min_cells = {cells}"),
                say!("rows of uneven length differ only in empty cells at their end"),
            );
        }
        match opening.delimiter {
            b',' => {}
            b'\t' => self.key("delimiter", &text("tab")),
            other => self.key("delimiter", &text(&char::from(other).to_string())),
        }
    }

    fn register(&mut self, columns: &[(&str, Vec<usize>)], totals: &RowMarkers, format: &TableFormat) {
        let name =
            |position: usize| format.headers.get(&position).map_or_else(|| position.to_string(), |header| text(header));
        if format.header_rows != 1 {
            self.key("header_rows", &format.header_rows.to_string());
        }
        self.skip(totals, &name);
        self.numbers(format.numbers);
        self.line("[register.columns]");
        for (key, positions) in columns {
            self.columns(key, positions.iter().copied().map(name).collect());
        }
    }

    fn copy(&mut self, header: &[&str], has_totals: bool, lacks_rows: bool) {
        let in_constituencies = header.contains(&"constituency");
        self.line("revision = 2");
        if has_totals {
            self.key("total", &format!("{{ station = {} }}", text(COPIED_TOTAL)));
        }
        if in_constituencies {
            self.key("contest", &text("contest"));
        }
        if lacks_rows {
            self.key("empty_votes", &text("zero"));
        }
        let column = |name: &&str| match *name {
            // Stations of one name in two constituencies are two.
            "station" if in_constituencies => "station = [\"constituency\", \"station\"]".to_owned(),
            _ => format!("{name} = {}", text(name)),
        };
        self.key("columns", &format!("{{ {} }}", header.iter().map(column).collect::<Vec<_>>().join(", ")));
    }
}
