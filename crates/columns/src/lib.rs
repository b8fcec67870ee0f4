//! Profiles the columns of a table by their cells and headers, and finds which columns add up to which. It reports
//! types, statistics, [header meanings](headers::read) (from the fifty-language vocabulary in [`words`]) and arithmetic
//! [relations](mod@relations), but does not decide what they mean for an election. Begin with [`Rows`](rows::Rows),
//! which takes the rows one by one and returns a [`Column`](column::Column) profile for each column and a
//! [`Matrix`](matrix::Matrix) of sampled rows for comparing them.
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.
//!
//! ```
//! use saylau_columns::column::ColumnType;
//! use saylau_columns::matrix::At;
//! use saylau_columns::rows::Rows;
//!
//! let mut rows = Rows::new(2, 1000);
//! for (line, row) in [["North", "412"], ["South", "1 204"], ["West", "17"]].into_iter().enumerate() {
//!     rows.add(&row.as_slice().into(), At { file: 0, line: line as u64 + 2 });
//! }
//! let headers = ["Station", "Votes"].map(|header| (header.to_owned(), header.to_owned()));
//! let (columns, _) = rows.finish(headers.into_iter());
//! assert_eq!((columns[1].kind, columns[1].sum), (ColumnType::Numbers, 1633));
//! ```

#![forbid(unsafe_code)]

pub mod cell;
pub mod column;

pub mod headers;
pub mod matrix;
#[doc(hidden)]
pub mod numbering;
pub mod relations;
pub mod rows;
pub mod words;
