//! The classes and fields of NIST SP 1500-100, version 2.0, that an export uses.

#![allow(clippy::struct_field_names, reason = "the names are those of the standard")]

use std::borrow::Cow;

use serde::Serialize;
use serde_json::Number;

use saylau_tally::text::{Language, Text};

/// The `OtherType` of identifiers that come from the record.
const RECORD_ID_TYPE: &str = "saylau";
/// The ISO 639-2 code for an undetermined language.
const UNDETERMINED_LANGUAGE: &str = "und";

#[derive(Serialize)]
#[serde(tag = "@type", rename = "ElectionResults.ElectionReport", rename_all = "PascalCase")]
pub(super) struct ElectionReport<'a> {
    pub(super) format: &'static str,
    pub(super) generated_date: String,
    pub(super) issuer: &'a str,
    pub(super) issuer_abbreviation: &'a str,
    pub(super) is_test: bool,
    pub(super) notes: String,
    pub(super) sequence_start: u64,
    pub(super) sequence_end: u64,
    pub(super) status: &'static str,
    pub(super) vendor_application_id: &'a str,
    pub(super) external_identifier: [ExternalIdentifier<'a>; 1],
    pub(super) gp_unit: Vec<ReportingUnit<'a>>,
    pub(super) party: Vec<Party<'a>>,
    pub(super) election: [Election<'a>; 1],
}

#[derive(Serialize)]
#[serde(tag = "@type", rename = "ElectionResults.Election", rename_all = "PascalCase")]
pub(super) struct Election<'a> {
    #[serde(rename = "Type")]
    pub(super) kind: &'static str,
    pub(super) name: InternationalizedText<'a>,
    pub(super) start_date: String,
    pub(super) end_date: String,
    pub(super) election_scope_id: &'a str,
    pub(super) external_identifier: [ExternalIdentifier<'a>; 1],
    pub(super) candidate: Vec<Candidate<'a>>,
    pub(super) contest: Vec<Contest<'a>>,
    pub(super) ballot_counts: Vec<BallotCounts<'a>>,
}

#[derive(Serialize)]
#[serde(tag = "@type", rename = "ElectionResults.ReportingUnit", rename_all = "PascalCase")]
pub(super) struct ReportingUnit<'a> {
    #[serde(rename = "@id")]
    pub(super) id: &'a str,
    #[serde(rename = "Type")]
    pub(super) kind: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) other_type: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) is_districted: Option<bool>,
    pub(super) name: InternationalizedText<'a>,
    pub(super) external_identifier: [ExternalIdentifier<'a>; 1],
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) voters_registered: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) voters_participated: Option<u64>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) composing_gp_unit_ids: Vec<&'a str>,
}

#[derive(Serialize)]
#[serde(tag = "@type", rename = "ElectionResults.Party", rename_all = "PascalCase")]
pub(super) struct Party<'a> {
    #[serde(rename = "@id")]
    pub(super) id: String,
    pub(super) name: InternationalizedText<'a>,
    pub(super) external_identifier: [ExternalIdentifier<'a>; 1],
}

#[derive(Serialize)]
#[serde(tag = "@type", rename = "ElectionResults.Candidate", rename_all = "PascalCase")]
pub(super) struct Candidate<'a> {
    #[serde(rename = "@id")]
    pub(super) id: String,
    pub(super) ballot_name: InternationalizedText<'a>,
    pub(super) external_identifier: [ExternalIdentifier<'a>; 1],
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) party_id: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) pre_election_status: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) post_election_status: Option<&'static str>,
}

/// A contest of any class. The classes differ in only a few fields.
#[derive(Serialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct Contest<'a> {
    #[serde(rename = "@type")]
    pub(super) class: &'static str,
    #[serde(rename = "@id")]
    pub(super) id: String,
    #[serde(rename = "Type", skip_serializing_if = "Option::is_none")]
    pub(super) kind: Option<&'static str>,
    pub(super) name: String,
    pub(super) ballot_title: InternationalizedText<'a>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) ballot_sub_title: Option<InternationalizedText<'a>>,
    pub(super) election_district_id: &'a str,
    pub(super) external_identifier: [ExternalIdentifier<'a>; 1],
    pub(super) sequence_order: usize,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) vote_variation: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) votes_allowed: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) number_elected: Option<u64>,
    pub(super) sub_units_reported: u64,
    pub(super) contest_selection: Vec<Selection<'a>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) other_counts: Vec<OtherCounts<'a>>,
}

/// An option on a ballot paper, of any class.
#[derive(Serialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct Selection<'a> {
    #[serde(rename = "@type")]
    pub(super) class: &'static str,
    #[serde(rename = "@id")]
    pub(super) id: String,
    pub(super) sequence_order: usize,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) candidate_ids: Option<[String; 1]>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) party_ids: Option<[String; 1]>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) selection: Option<InternationalizedText<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) external_identifier: Option<[ExternalIdentifier<'a>; 1]>,
    pub(super) vote_counts: Vec<VoteCounts<'a>>,
}

#[derive(Serialize)]
#[serde(tag = "@type", rename = "ElectionResults.VoteCounts", rename_all = "PascalCase")]
pub(super) struct VoteCounts<'a> {
    pub(super) gp_unit_id: &'a str,
    #[serde(rename = "Type")]
    pub(super) kind: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) round: Option<u64>,
    pub(super) count: Number,
}

#[derive(Serialize)]
#[serde(tag = "@type", rename = "ElectionResults.OtherCounts", rename_all = "PascalCase")]
pub(super) struct OtherCounts<'a> {
    pub(super) gp_unit_id: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) overvotes: Option<Number>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) undervotes: Option<Number>,
}

#[derive(Serialize)]
#[serde(tag = "@type", rename = "ElectionResults.BallotCounts", rename_all = "PascalCase")]
pub(super) struct BallotCounts<'a> {
    pub(super) gp_unit_id: &'a str,
    #[serde(rename = "Type")]
    pub(super) kind: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) other_type: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) ballots_cast: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) ballots_rejected: Option<u64>,
}

#[derive(Serialize)]
#[serde(tag = "@type", rename = "ElectionResults.ExternalIdentifier", rename_all = "PascalCase")]
pub(super) struct ExternalIdentifier<'a> {
    #[serde(rename = "Type")]
    kind: &'static str,
    other_type: &'static str,
    value: &'a str,
}

impl<'a> ExternalIdentifier<'a> {
    /// Wraps an identifier from the record.
    pub(super) fn from_record_id(id: &'a str) -> [Self; 1] {
        Self::other(RECORD_ID_TYPE, id)
    }

    /// Creates an identifier of a type that the standard does not list.
    pub(super) fn other(other_type: &'static str, value: &'a str) -> [Self; 1] {
        [Self { kind: "other", other_type, value }]
    }
}

#[derive(Serialize)]
#[serde(tag = "@type", rename = "ElectionResults.InternationalizedText", rename_all = "PascalCase")]
pub(super) struct InternationalizedText<'a> {
    text: Vec<LanguageString<'a>>,
}

#[derive(Serialize)]
#[serde(tag = "@type", rename = "ElectionResults.LanguageString", rename_all = "PascalCase")]
struct LanguageString<'a> {
    language: &'static str,
    content: Cow<'a, str>,
}

impl<'a> InternationalizedText<'a> {
    /// Converts a name with all its translations. Falls back to `id`, in an undetermined language, if there are none.
    pub(super) fn from_name(name: &'a Text, id: &'a str) -> Self {
        let names = [&name.kk, &name.ru, &name.en];
        let names =
            Language::ALL.into_iter().zip(names).filter_map(|(language, name)| Some((language, name.as_ref()?)));
        let text: Vec<_> = names
            .map(|(language, name)| LanguageString { language: language.code(), content: Cow::Borrowed(name) })
            .collect();
        if text.is_empty() { Self::untagged(id) } else { Self { text } }
    }

    /// Creates a text in an undetermined language.
    pub(super) fn untagged(text: &'a str) -> Self {
        Self { text: vec![LanguageString { language: UNDETERMINED_LANGUAGE, content: Cow::Borrowed(text) }] }
    }

    /// Creates a text from its translations.
    pub(super) fn from_translations(texts: impl IntoIterator<Item = (Language, String)>) -> Self {
        let text = texts.into_iter();
        Self {
            text: text
                .map(|(language, text)| LanguageString { language: language.code(), content: Cow::Owned(text) })
                .collect(),
        }
    }
}
