//! The result: made by `saylau certify` of the folder, as anybody can make it.

use std::fs;
use std::path::PathBuf;
use std::process::{Command, Output};

use saylau_definition::announced;
use saylau_ingest::{Options, load};
use saylau_record::digest::sha256;
use saylau_record::signatures::{SignatureFiles, Signatures};
use saylau_tally::finding::{Finding, Severity};
use saylau_tally::message::{Message, say};
use saylau_tally::text::{Id, Language};
use serde_json::Value;

use super::desk::{Desk, Failed};
use crate::evening::{Deed, Refusal};
use crate::folder::{self, FolderError};
use crate::pages::Typed;
use crate::pages::close::{Asked, Stop, Written};

/// The first argument by which this program is `saylau`.
pub const AS_SAYLAU: &str = "--as-saylau";

impl Desk {
    /// The folder of a result, 1 for the first.
    pub fn result(&self, number: usize) -> PathBuf {
        self.folder.join(format!("result-{number}"))
    }

    /// Certifies what is counted. What `saylau certify` says against it is given back, and then there is no result.
    pub fn certify(&mut self, person: &Id, request: &str, language: Language) -> Result<Vec<Stop>, Failed> {
        if self.store.has_answered(request)? {
            return Ok(Vec::new());
        }
        self.evening.decide(person, self.store.now()?, Deed::Certify { record: String::new() })?;
        // A table that was open in another program when its protocol was counted has the figures of before.
        folder::write(&self.folder, &self.evening)?;
        let out = self.result(self.evening.records().len() + 1);
        let (folder, out) = (self.folder.as_os_str(), out.as_os_str());
        let output = saylau(&[
            "--message-format=json".as_ref(),
            "certify".as_ref(),
            folder,
            "--out".as_ref(),
            out,
            "--lang".as_ref(),
            language.code().as_ref(),
        ])?;
        if !output.status.success() {
            return Ok(stops(&String::from_utf8_lossy(&output.stderr)));
        }
        let path = PathBuf::from(out).join("record.json");
        let record =
            fs::read(&path).map_err(|source| Failed::Other(say!("cannot read {}: {source}", path.display())))?;
        self.does(person, request, Deed::Certify { record: sha256(&record) })?;
        Ok(Vec::new())
    }

    /// The acceptance of what stands against a result, as a form names it. One of nothing would stand against the result itself.
    pub fn accepts_found(&self, form: &Typed, reason: String) -> Result<Deed, Failed> {
        let loaded = load(&self.folder, &Options::default()).map_err(FolderError::from)?;
        let is_it = |name, id: &Option<Id>| form.get(name) == id.as_ref().map_or("", Id::as_str);
        let found = loaded.findings.into_iter().find(|finding| {
            finding.severity == Severity::Blocking
                && finding.code == form.get("code")
                && is_it("contest", &finding.contest)
                && is_it("station", &finding.station)
        });
        let Finding { code, contest, station, .. } = found.ok_or(Refusal::NothingToAccept)?;
        Ok(Deed::AcceptFound { code, contest, station, reason })
    }

    /// The last result; nothing where there is none, or where somebody took its folder away.
    pub fn written(&self) -> Option<Written> {
        let number = self.evening.records().len();
        let digest = self.evening.records().last()?.clone();
        let out = self.result(number);
        let record = fs::read(out.join("record.json")).ok()?;
        let toml = fs::read(self.folder.join("election.toml")).ok()?;
        let commission = announced("election.toml", &toml).ok().flatten().map(|announced| announced.commission);
        let files = SignatureFiles::read(&out).unwrap_or_default();
        let signatures = Signatures::of(&files, &record, commission.as_ref());
        let signed: Vec<&Id> = signatures.signed().into_iter().map(|member| &member.id).collect();
        let members = commission.iter().flat_map(|commission| &commission.members);
        let members = members.map(|member| {
            let name = member.name.get(Language::Kazakh).to_owned();
            (name, signed.contains(&&member.id))
        });
        let members = members.collect();
        let out = saylau_report::shell_word(&out);
        let command = format!("saylau sign {out} --key KEY --digest {digest}");
        Some(Written { number, digest, members, command, pdf: cfg!(feature = "pdf") })
    }

    /// The protocol of the last result, to be printed and signed.
    pub fn protocol(&self, language: Language) -> Result<Vec<u8>, Failed> {
        let cannot = |error: std::io::Error| Failed::Other(say!("cannot write the protocol: {error}"));
        let folder = tempfile::tempdir().map_err(cannot)?;
        let (result, pdf) = (self.result(self.evening.records().len()), folder.path().join("protocol.pdf"));
        let output = saylau(&[
            "protocol".as_ref(),
            result.as_os_str(),
            "--pdf".as_ref(),
            pdf.as_os_str(),
            "--lang".as_ref(),
            language.code().as_ref(),
        ])?;
        if !output.status.success() {
            return Err(Failed::Other(Message::same(String::from_utf8_lossy(&output.stderr))));
        }
        fs::read(pdf).map_err(cannot)
    }
}

/// What stands against a result, out of the lines that `saylau certify` writes for programs. A line that is none of them is said as it is.
fn stops(said: &str) -> Vec<Stop> {
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    let mut stops = Vec::new();
    for line in said.lines() {
        let Ok(line) = serde_json::from_str::<Value>(line) else {
            stops.push(Stop { message: line.to_owned(), help: String::new(), question: None, finding: None });
            continue;
        };
        if line["accepted"] == true || !["blocking", "error"].contains(&line["severity"].as_str().unwrap_or_default()) {
            continue;
        }
        let among = line["values"]["among"].as_array().map(|among| among.iter().map(text).collect::<Vec<_>>());
        let kind = line["code"].as_str().and_then(|code| code.strip_prefix("question-"));
        let question = kind.zip(among).filter(|(_, among)| !among.is_empty()).map(|(kind, among)| Asked {
            contest: text(&line["contest"]),
            constituency: text(&line["constituency"]),
            kind: kind.to_owned(),
            by_lot: line["values"]["by_lot"] == true,
            among,
        });
        let finding = (line["severity"] == "blocking" && question.is_none())
            .then(|| ["code", "contest", "station"].map(|name| text(&line[name])));
        stops.push(Stop { message: text(&line["message"]), help: text(&line["help"]), question, finding });
    }
    stops
}

/// Runs a command of `saylau`, which this program is too.
fn saylau(arguments: &[&std::ffi::OsStr]) -> Result<Output, Failed> {
    let program = std::env::current_exe();
    let output = program.and_then(|program| Command::new(program).arg(AS_SAYLAU).args(arguments).output());
    output.map_err(|error| Failed::Other(say!("cannot start `saylau`: {error}")))
}
