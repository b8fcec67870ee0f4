//! What the columns of a table hold, by their cells and by their headers, and which of them add up.
//!
//! In go the cells of a table, row by row. Out comes a [`Column`](column::Column) for each: numbers, marks, days or texts, how many are different, how they are written; and the
//! [relations](mod@relations) between columns of numbers that hold in all rows, or in all but a few. [`words`] knows whole headers and cells in fifty languages, and [`headers::read`] tells the lines of a protocol apart. What it means for an election is not decided here.
//!
//! Begin with [`Rows`](rows::Rows), which has a [`Profile`](column::Profile) of each column, and a [`Matrix`](matrix::Matrix) of many rows for comparisons.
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
pub mod relations;
pub mod rows;
pub mod words;
