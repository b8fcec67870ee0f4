//! Handles the page's requests.

use std::io;
use std::sync::Arc;

use saylau_i18n::message::Message;
use saylau_job::{Counted, ElectionResult, Error, Files, verify, verify_with_inputs};
use saylau_sources::folder::cannot_read;
use saylau_sources::input::{ReadAt, Store};
use serde_json::{Value, json};

use crate::request::{self, Command, File, Request, Upload};
use crate::{Host, archive, figures, reply};

/// The state of one worker.
pub struct Session {
    host: Arc<dyn Host>,
    /// The latest result, cached so that printing or saving it needs no recount.
    latest: Option<(Command, ElectionResult)>,
}

impl Session {
    /// Creates a session that accesses files through `host`.
    pub fn new(host: Arc<dyn Host>) -> Self {
        Self { host, latest: None }
    }

    /// Handles a JSON request and returns the JSON reply. A failure is reported in the reply's `error` field.
    pub fn handle(&mut self, request: &[u8]) -> String {
        let request = serde_json::from_slice(request).map_err(|error| Message::same(error.to_string()).into());
        let reply = request.and_then(|request| self.dispatch(request));
        reply.unwrap_or_else(|error| json!({ "error": reply::error(&error) })).to_string()
    }

    fn dispatch(&mut self, request: Request) -> Result<Value, Error> {
        let host = Arc::clone(&self.host);
        match request {
            Request::List => return Ok(json!({ "lists": reply::lists() })),
            Request::Read { command } => {
                let read = command.election(&host).read().map(|reading| json!({ "reading": reply::reading(&reading) }));
                return Ok(self.with_tables(&command, read));
            }
            Request::Certify { command } => return Ok(self.certify(&command)),
            Request::Verify { result, election } => return self.verify(&result, election.as_ref()),
            Request::Print { command, language } => {
                host.write(&self.result(&command)?.documents().protocol_page(request::language(&language))?);
                host.finish("protocol.html");
            }
            Request::PackResult { command, folder } => {
                let files = self.result(&command)?.documents().files();
                let sources =
                    files.iter().map(|(name, bytes)| (name.into(), Arc::new(bytes.clone()) as Arc<dyn ReadAt>));
                let store = Store::new(sources, false);
                let files: Vec<_> = files.iter().map(|(name, _)| (store.at(name), (*name).to_owned())).collect();
                archive::pack(&*host, &folder, &files, false).map_err(read_error(&folder))?;
            }
            Request::PackElection { command, folder } => {
                let result = self.result(&command)?;
                let (files, is_private) = (result.election_paths()?, result.reading().names_voters());
                archive::pack(&*host, &folder, &files, is_private).map_err(read_error(&folder))?;
            }
            Request::PackTexts { name, texts } => {
                archive::pack_texts(&*host, &name, &texts).map_err(read_error(&name))?;
            }
            Request::Unpack { archive } => {
                archive::unpack(&*host, &archive.path(&host)).map_err(read_error(&archive.name))?;
            }
        }
        Ok(json!({}))
    }

    /// Certifies an election. The reply has the figures even if certification fails, so that they can be corrected.
    fn certify(&mut self, command: &Command) -> Value {
        self.latest = None;
        let counted = command.election(&self.host).count();
        let contests = match &counted {
            Ok(counted) => Some(figures::contests(&counted.decided)),
            Err(error) => error.undecidable().map(|(decided, _)| figures::contests(decided)),
        };
        let certified = counted.and_then(Counted::into_result).map(|result| {
            self.host.write(result.documents().file("report.html").unwrap_or_default());
            self.host.finish("report.html");
            let reply = json!({ "reading": reply::reading(result.reading()), "result": reply::result(&result) });
            self.latest = Some((command.clone(), result));
            reply
        });
        let mut reply = self.with_tables(command, certified);
        reply["contests"] = contests.into();
        reply
    }

    fn result(&mut self, command: &Command) -> Result<&ElectionResult, Error> {
        let cached = self.latest.take().filter(|(latest, _)| latest == command);
        let latest = match cached {
            Some(cached) => cached,
            None => (command.clone(), command.election(&self.host).certify()?),
        };
        Ok(&self.latest.insert(latest).1)
    }

    /// Adds a preview of the tables to a reply that has none, so that the user can correct how they are read.
    fn with_tables(&self, command: &Command, reply: Result<Value, Error>) -> Value {
        let mut reply = reply.unwrap_or_else(
            |error| json!({ "error": reply::error(&error), "reading": error.reading().map(reply::reading) }),
        );
        if reply["reading"]["tables"][0].is_null() {
            let (reading, _) = command.election(&self.host).inspect().unwrap_or_default();
            reply["tables"] = reply::tables(&reading.tables);
        }
        reply
    }

    fn verify(&self, result: &[File], election: Option<&Upload>) -> Result<Value, Error> {
        let read = |file: &File| Ok((file.name.clone(), file.path(&self.host).read().map_err(read_error(&file.name))?));
        let files = result.iter().map(read).collect::<Result<Files, Error>>()?;
        let verification = match election {
            Some(election) => verify_with_inputs(&files, &election.input(&self.host)),
            None => verify(&files),
        };
        Ok(json!({ "verification": reply::verification(&verification?) }))
    }
}

fn read_error(name: &str) -> impl Fn(io::Error) -> Error {
    move |error| cannot_read(name, &error).into()
}
