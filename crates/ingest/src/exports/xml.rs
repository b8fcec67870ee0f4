//! Streams the children of an XML root element one at a time.
//!
//! Each child is converted to the equivalent JSON value, so that later code handles both notations alike. Custom
//! entities are rejected, as is nesting deeper than any supported format needs.

use std::fmt::Display;
use std::io::{self, BufRead};
use std::sync::Arc;

use quick_xml::Reader;
use quick_xml::escape::resolve_xml_entity;
use quick_xml::events::{BytesStart, Event};
use saylau_i18n::message::{Message, msg};
use serde::de::DeserializeOwned;
use serde_json::map::Entry;
use serde_json::{Map, Value};

use super::export::{Failure, Source};
use super::position::Position;

/// Elements that may repeat within their parent, and so always become JSON arrays.
const LISTS: [&str; 12] = [
    "CVRSnapshot",
    "CVRContest",
    "CVRContestSelection",
    "SelectionPosition",
    "Status",
    "Contest",
    "ContestSelection",
    "Candidate",
    "Code",
    "Annotation",
    "BallotImage",
    "Option",
];

/// Container elements, which become JSON objects even when empty.
const CONTAINERS: [&str; 12] = [
    "CVRSnapshot",
    "CVRContest",
    "CVRContestSelection",
    "SelectionPosition",
    "Contest",
    "ContestSelection",
    "Candidate",
    "Contests",
    "Options",
    "Party",
    "PrecinctSplit",
    "WriteInData",
];

/// Elements that are skipped, because counting does not need them and they may be large.
const SKIPPED: [&str; 4] = ["BallotImage", "WriteInImage", "Annotation", "Code"];

/// The deepest nesting accepted. The supported formats need seven levels, so this leaves a margin.
const MAX_DEPTH: usize = 32;

/// Deserializes a converted XML element into `T`.
pub(crate) fn deserialize<T: DeserializeOwned>(value: Value) -> Result<T, Failure> {
    serde_json::from_value(value).map_err(malformed)
}

/// A callback that receives a child of the root element: its name, JSON value and position.
pub(crate) type ChildHandler<'a> = dyn FnMut(&str, Value, Position) -> Result<(), Failure> + 'a;

/// Converts each child of the root whose name is `wanted` to JSON and passes it to `visit`. Fails if the root element
/// is not called `root`.
pub(crate) fn for_each_child(
    reader: &mut Source,
    root: &str,
    wanted: impl Fn(&str) -> bool,
    visit: &mut ChildHandler,
) -> Result<(), Failure> {
    let mut xml = Reader::from_reader(reader);
    xml.config_mut().expand_empty_elements = true;
    let mut buffer = Vec::new();
    let mut inside = false;
    loop {
        buffer.clear();
        match xml.read_event_into(&mut buffer).map_err(failure)? {
            Event::Start(start) if !inside => {
                let name = local_name(&start);
                if name != root {
                    return Err(Failure::Malformed(msg!("xml-wrong-root", name, root)));
                }
                inside = true;
            }
            Event::Start(start) => {
                let (at, name) = (xml.get_ref().tag(), local_name(&start));
                if wanted(&name) {
                    visit(&name, Element::new(&start)?.read(&mut xml)?, at)?;
                } else {
                    skip(&mut xml, &start)?;
                }
            }
            Event::End(_) => return expect_end(&mut xml),
            Event::Eof => return Err(Failure::Malformed(msg!("xml-root-unclosed", root))),
            Event::DocType(_) => return Err(Failure::Malformed(msg!("xml-doctype-forbidden"))),
            _ => {}
        }
    }
}

/// Reads to the end of the file, and fails if another element follows the root.
fn expect_end(xml: &mut Reader<impl BufRead>) -> Result<(), Failure> {
    let mut buffer = Vec::new();
    loop {
        buffer.clear();
        match xml.read_event_into(&mut buffer).map_err(failure)? {
            Event::Eof => return Ok(()),
            Event::Start(start) => {
                return Err(Failure::Malformed(msg!("xml-after-root", element = local_name(&start))));
            }
            _ => {}
        }
    }
}

/// Skips the element that begins with `start`.
fn skip(xml: &mut Reader<impl BufRead>, start: &BytesStart) -> Result<(), Failure> {
    xml.read_to_end_into(start.name(), &mut Vec::new()).map(drop).map_err(failure)
}

fn local_name(start: &BytesStart) -> String {
    start.local_name().into_inner().to_owned()
}

/// An open XML element, with the children and text read so far.
struct Element {
    name: String,
    members: Map<String, Value>,
    text: String,
}

impl Element {
    /// Starts an element from its opening tag, keeping only the `ObjectId` attribute, as `@id`.
    fn new(start: &BytesStart) -> Result<Self, Failure> {
        let mut members = Map::new();
        for attribute in start.attributes() {
            let attribute = attribute.map_err(malformed)?;
            if attribute.key.local_name().into_inner() == "ObjectId" {
                let value = attribute.normalized_value(quick_xml::XmlVersion::Implicit1_0);
                let value = value.map_err(malformed)?.into_owned();
                members.insert("@id".to_owned(), Value::String(value));
            }
        }
        Ok(Self { name: local_name(start), members, text: String::new() })
    }

    /// Reads up to this element's closing tag and returns the element as a JSON value.
    fn read(mut self, xml: &mut Reader<impl BufRead>) -> Result<Value, Failure> {
        let mut ancestors = Vec::new();
        let mut buffer = Vec::new();
        loop {
            buffer.clear();
            match xml.read_event_into(&mut buffer).map_err(failure)? {
                Event::Start(start) if SKIPPED.contains(&local_name(&start).as_str()) => skip(xml, &start)?,
                Event::Start(_) if ancestors.len() + 1 == MAX_DEPTH => {
                    return Err(Failure::Malformed(msg!("xml-depth-limit", deepest = MAX_DEPTH)));
                }
                Event::Start(start) => ancestors.push(std::mem::replace(&mut self, Self::new(&start)?)),
                Event::Text(text) => self.text.push_str(&text.xml10_content()),
                Event::CData(text) => self.text.push_str(&text.xml10_content()),
                Event::GeneralRef(reference) => {
                    if let Some(character) = reference.resolve_char_ref().map_err(failure)? {
                        self.text.push(character);
                        continue;
                    }
                    let name = reference.xml10_content();
                    let unknown = || Failure::Malformed(msg!("xml-unknown-entity", name));
                    self.text.push_str(resolve_xml_entity(&name).ok_or_else(unknown)?);
                }
                Event::End(_) => {
                    let Some(mut parent) = ancestors.pop() else { return Ok(self.into_value()) };
                    parent.add_child(self);
                    self = parent;
                }
                Event::Eof => {
                    return Err(Failure::Malformed(msg!("xml-root-unclosed", root = self.name)));
                }
                _ => {}
            }
        }
    }

    /// Converts a finished element to a JSON object if it has children or is a known container, else to its text.
    fn into_value(self) -> Value {
        if self.members.is_empty() && !CONTAINERS.contains(&self.name.as_str()) {
            return Value::String(self.text.trim().to_owned());
        }
        Value::Object(self.members)
    }

    /// Adds a finished `child` under its name, collecting repeated names into an array.
    fn add_child(&mut self, child: Self) {
        let name = child.name.clone();
        let value = match name.as_str() {
            "CandidateIds" | "PartyIds" => child.text.split_whitespace().collect(),
            _ => child.into_value(),
        };
        let is_list = LISTS.contains(&name.as_str());
        match self.members.entry(name) {
            Entry::Vacant(free) => {
                free.insert(if is_list { Value::Array(vec![value]) } else { value });
            }
            // A repeat becomes an array. Deserializing rejects that for a single-valued field, and ignores it for the
            // other elements that the schemas allow to repeat.
            Entry::Occupied(mut before) => match before.get_mut() {
                Value::Array(list) => list.push(value),
                one => *one = Value::Array(vec![one.take(), value]),
            },
        }
    }
}

fn failure(error: quick_xml::Error) -> Failure {
    match error {
        quick_xml::Error::Io(error) => {
            let copy = |error: Arc<io::Error>| io::Error::new(error.kind(), error.to_string());
            Failure::Unreadable(Arc::try_unwrap(error).unwrap_or_else(copy))
        }
        error => malformed(error),
    }
}

fn malformed(error: impl Display) -> Failure {
    Failure::Malformed(Message::same(error.to_string()))
}
