//! The source that reads the `results.csv` of a lower commission.

use saylau_sources::column_name::ColumnName;
use saylau_sources::opening::OpenSettings;
use saylau_sources::row_rules::{Cells, RowRules};
use saylau_tally::mapping;
use toml::Spanned;

use crate::{BallotRules, ContestSelector, Description, Layout, Purpose, SourceSettings};

impl SourceSettings {
    /// Returns `true` if the source is a `results.csv` with the pairs of columns `option_N` and `votes_N`.
    pub fn has_pairs(&self) -> bool {
        self.is_result && matches!(&self.layout, Layout::Totals(description) if description.options.is_none())
    }

    /// Returns settings that read the station rows of `file` as protocols. `options` has the identifier and the header of
    /// each option, or is `None` if the file has the pairs of columns `option_N` and `votes_N`.
    pub fn from_result(file: &Spanned<String>, options: Option<impl Iterator<Item = (String, String)>>) -> Self {
        let spanned = |text: &str| Spanned::new(file.span(), text.to_owned());
        let column = |name: &str| Spanned::new(file.span(), ColumnName::Header(name.to_owned()));
        Self {
            files: vec![file.clone()],
            opening: OpenSettings::default(),
            header_rows: 1,
            rules: RowRules { cells: Cells::Apostrophe, of_stations: true, ..RowRules::default() },
            purpose: Purpose::Count,
            contest: ContestSelector::Columns(vec![column("contest")]),
            skips_other_contests: false,
            station: vec![column("station")],
            station_else: Vec::new(),
            region: Some(column("region")),
            constituency: Some(column("constituency")),
            only: vec![(spanned("level"), vec![spanned("station")])],
            not_votes: Vec::new(),
            versions: None,
            layout: Layout::Totals(Box::new(Description {
                layout: Some(mapping::Layout::Wide),
                options: options.map(|options| options.map(|(id, header)| (spanned(&id), column(&header))).collect()),
                ..Description::default()
            })),
            columns_span: file.span(),
            is_result: true,
            ballots: BallotRules::default(),
        }
    }
}
