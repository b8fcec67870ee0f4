//! `datapackage.json`: describes the exported tables according to the Data Package standard.
//!
//! The descriptor is valid in both versions of the standard: tables have the `profile` of version 1 and the `type` of
//! version 2. Adding a licence is left to the publisher.

use serde::Serialize;

use crate::export::tables::{Column, ExportTable};
use crate::export::{EXPORT, PACKAGE, Source, format_digest, nist};
use crate::format::render_error;
use crate::view::status::titled;
use saylau_i18n::{key, tr};
use saylau_record::error::Error;

#[derive(Serialize)]
struct Package<'a> {
    /// The election's identifier, omitted if it is not a valid package name.
    #[serde(skip_serializing_if = "Option::is_none")]
    name: Option<&'a str>,
    title: String,
    description: String,
    /// Distinguishes a Saylau export from other packages.
    format: &'static str,
    /// The status, as in the Common Data Format.
    status: &'static str,
    /// The state of the result, which also tells a what-if from a complete count.
    state: &'static str,
    sources: Vec<Origin<'a>>,
    resources: Vec<Resource>,
}

/// A source file of the package.
#[derive(Serialize)]
struct Origin<'a> {
    title: &'a str,
    hash: String,
}

#[derive(Serialize)]
struct Resource {
    name: &'static str,
    path: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    profile: Option<&'static str>,
    #[serde(rename = "type", skip_serializing_if = "Option::is_none")]
    kind: Option<&'static str>,
    title: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    description: Option<String>,
    format: &'static str,
    mediatype: &'static str,
    encoding: &'static str,
    bytes: usize,
    hash: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    schema: Option<Schema>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Schema {
    fields: Vec<Field>,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    primary_key: &'static [&'static str],
    #[serde(skip_serializing_if = "Vec::is_empty")]
    foreign_keys: Vec<ForeignKey>,
}

#[derive(Serialize)]
struct Field {
    name: &'static str,
    #[serde(rename = "type")]
    kind: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    title: Option<String>,
    constraints: Constraints,
}

#[derive(Serialize)]
struct Constraints {
    required: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    minimum: Option<u64>,
}

#[derive(Serialize)]
struct ForeignKey {
    fields: &'static [&'static str],
    reference: Reference,
}

#[derive(Serialize)]
struct Reference {
    resource: &'static str,
    fields: &'static [&'static str],
}

/// Serialises `datapackage.json`. `report` is the content of the Common Data Format file, if any.
pub(super) fn write(source: &Source, tables: &[ExportTable], report: Option<&[u8]>) -> Result<Vec<u8>, Error> {
    let record = source.record;
    let id = record.election.id.as_str();
    let is_name = |text: &str| text.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'.' | b'_'));
    let mut sources = vec![Origin { title: "record.json", hash: format!("sha256:{}", source.sha256) }];
    sources.extend(
        record
            .sources
            .iter()
            .filter(|file| !file.sha256.is_empty())
            .map(|file| Origin { title: &file.path, hash: format!("sha256:{}", file.sha256) }),
    );
    let mut resources: Vec<Resource> = tables.iter().map(|table| table_resource(table, source)).collect();
    resources.extend(report.map(|report| Resource {
        name: "election-results",
        path: nist::FILE,
        profile: None,
        kind: None,
        title: "NIST SP 1500-100, version 2.0".to_owned(),
        description: None,
        format: "json",
        mediatype: "application/json",
        encoding: "utf-8",
        bytes: report.len(),
        hash: format_digest(report),
        schema: None,
    }));
    let package = Package {
        name: Some(id).filter(|id| is_name(id)),
        title: source.join_translations(|words| titled(record, words.translate(&record.election.title), words)),
        description: source.notes(key!("export-weighted-tables")),
        format: EXPORT.format,
        status: source.status(),
        state: if record.is_what_if() { record.state_name() } else { source.state.name() },
        sources,
        resources,
    };
    let mut bytes = serde_json::to_vec_pretty(&package).map_err(render_error(PACKAGE))?;
    bytes.push(b'\n');
    Ok(bytes)
}

fn table_resource(table: &ExportTable, source: &Source) -> Resource {
    let references = table.foreign_keys.iter().map(|reference| ForeignKey {
        fields: reference.key,
        reference: Reference { resource: reference.table, fields: reference.key },
    });
    Resource {
        name: table.file.trim_end_matches(".csv"),
        path: table.file,
        profile: Some("tabular-data-resource"),
        kind: Some("table"),
        title: source.join_translations(|words| words.message(table.title)),
        description: Some(source.join_translations(|words| tr!(words, "export-defused"))),
        format: "csv",
        mediatype: "text/csv",
        encoding: "utf-8",
        bytes: table.bytes.len(),
        hash: format_digest(&table.bytes),
        schema: Some(Schema {
            fields: table.columns.iter().map(|column| column_field(column, source)).collect(),
            primary_key: table.key,
            foreign_keys: references.collect(),
        }),
    }
}

fn column_field(column: &Column, source: &Source) -> Field {
    Field {
        name: column.name,
        kind: column.kind,
        title: column.title.as_ref().map(|key| source.join_translations(|words| words.message(key))),
        constraints: Constraints { required: column.is_required, minimum: (column.kind != "string").then_some(0) },
    }
}
