//! The first pass over a NIST report in JSON, which collects its definitions and surveys its records.

use std::fmt;
use std::io::Read;

use serde::Deserializer;
use serde::de::{DeserializeSeed, Error as _, IgnoredAny, MapAccess, Visitor};

use super::model::{Definitions, Election, Named, Record};
use super::survey::Survey;
use crate::exports::export::Failure;
use crate::exports::json::{ForEach, Scalar, failure};

/// Parses a JSON report's definitions (contests, candidates, units) and feeds each record to `survey`.
pub(super) fn read_definitions(reader: impl Read, survey: &mut Survey) -> Result<Definitions, Failure> {
    let mut definitions = Definitions::default();
    let mut json = serde_json::Deserializer::from_reader(reader);
    let read = ReportVisitor { definitions: &mut definitions, survey }.deserialize(&mut json);
    read.and_then(|()| json.end()).map_err(failure)?;
    Ok(definitions)
}

/// A visitor for a report object, or for the metadata object that single-ballot reports share.
struct ReportVisitor<'a> {
    definitions: &'a mut Definitions,
    survey: &'a mut Survey,
}

impl<'de> DeserializeSeed<'de> for ReportVisitor<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_map(self)
    }
}

impl<'de> Visitor<'de> for ReportVisitor<'_> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("a report of cast vote records")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<(), A::Error> {
        let Self { definitions, survey } = self;
        while let Some(key) = map.next_key::<String>()? {
            match key.as_str() {
                "Version" => definitions.version = Some(map.next_value::<Scalar>()?.0),
                "Election" => {
                    map.next_value::<Vec<Election>>()?.into_iter().for_each(|one| definitions.add_election(one));
                }
                "Party" => {
                    definitions.names.extend(map.next_value::<Vec<Named>>()?.into_iter().filter_map(Named::into_entry));
                }
                "GpUnit" => {
                    definitions.units.extend(map.next_value::<Vec<Named>>()?.into_iter().filter_map(Named::into_entry));
                }
                "CVR" if definitions.has_records => return Err(A::Error::custom("`CVR` stands twice")),
                "CVR" => {
                    definitions.has_records = true;
                    map.next_value_seed(ForEach(&mut |record: Record| survey.observe(&record)))?;
                }
                "castVoteRecordReportMetadata" => {
                    map.next_value_seed(ReportVisitor { definitions, survey })?;
                }
                _ => drop(map.next_value::<IgnoredAny>()?),
            }
        }
        Ok(())
    }
}
