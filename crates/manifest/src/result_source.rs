//! The source that reads the `results.csv` of a lower commission.

use saylau_sources::column_name::ColumnName;
use saylau_sources::opening::Wanted;
use saylau_sources::row_rules::{Cells, RowRules};
use saylau_tally::mapping;
use toml::Spanned;

use crate::{BallotRules, ContestOf, Description, Layout, Purpose, SourceSettings};

impl SourceSettings {
    /// Returns settings that read the station rows of `file` as protocols. `options` has the identifier and the header of
    /// each option.
    pub fn of_result(file: &Spanned<String>, options: impl Iterator<Item = (String, String)>) -> Self {
        let spanned = |text: &str| Spanned::new(file.span(), text.to_owned());
        let column = |name: &str| Spanned::new(file.span(), ColumnName::Header(name.to_owned()));
        Self {
            files: vec![file.clone()],
            opening: Wanted::default(),
            header_rows: 1,
            rules: RowRules { cells: Cells::Apostrophe, of_stations: true, ..RowRules::default() },
            purpose: Purpose::Count,
            contest: ContestOf::Columns(vec![column("contest")]),
            leaves_out_others: false,
            station: vec![column("station")],
            station_else: Vec::new(),
            region: Some(column("region")),
            constituency: Some(column("constituency")),
            only: vec![(spanned("level"), vec![spanned("station")])],
            not_votes: Vec::new(),
            versions: None,
            layout: Layout::Described(Box::new(Description {
                layout: Some(mapping::Layout::Wide),
                options: Some(options.map(|(id, header)| (spanned(&id), column(&header))).collect()),
                ..Description::default()
            })),
            columns_at: file.span(),
            is_result: true,
            ballots: BallotRules::default(),
        }
    }
}
