//! The result of an election: its documents, and how they are written.

use std::fmt;
use std::path::{Path, PathBuf};

use saylau_record::disclosure::Disclosed;
use saylau_report::{Documents, SignWith, Signed, ToSign, who_won};
use saylau_sheets::folder::{Folder, cannot_read};
use saylau_sheets::input::InputPath;
use saylau_tally::message::say;
use saylau_tally::text::Language;
use saylau_words::Words;

use crate::counted::Origin;
use crate::drafted_folder::DraftedFolder;
use crate::history::History;
use crate::{Counted, Error, Files, Finding, Outcome, Reading, continued_folder};

/// A certified result, or a provisional one where that was asked for.
pub struct ElectionResult {
    counted: Counted,
    documents: Documents,
}

/// A result that is written.
pub struct Written {
    /// Its folder.
    pub folder: PathBuf,
    /// Who signed it, where keys were given.
    pub signed: Option<Signed>,
}

impl Counted {
    /// Makes the documents, unless anything stands against them.
    pub fn into_result(self) -> Result<ElectionResult, Error> {
        let certification = self.certification()?;
        if self.is_undecided()? {
            return Err(Error::undecided(&certification).with_reading(self.reading));
        }
        let documents = Documents::sharing(&certification, Some(self.decided.clone()))?;
        if let Some(correction) = documents.record().correction_of_a_merged_station() {
            let (line, station) = (correction.line, &correction.station);
            return Err(say!(
                "--merge-small hides the figures of station `{station}`, and line {line} of the corrections tells them: nothing was \
                 written; put the corrected protocol in the place of the first one and take the correction out, or certify without --merge-small"
            )
            .into());
        }
        Ok(ElectionResult { counted: self, documents })
    }
}

impl ElectionResult {
    /// The outcome in each constituency of each contest. A runoff is a contest of its own, and comes after its first round.
    pub fn outcome(&self) -> Vec<Outcome> {
        Outcome::all(self.documents.record())
    }

    /// Who won, in words: a line for the election, and one for each contest if it has several.
    pub fn headline(&self, language: Language) -> String {
        who_won(self.documents.record(), &Words::of(language)).join("\n")
    }

    /// All that was assumed or is doubtful, the most severe first. Show the warnings beside the outcome.
    pub fn findings(&self) -> Vec<Finding> {
        let loaded = &self.counted.decided.loaded;
        Finding::all(&[&loaded.findings, self.documents.told()].concat(), &loaded.acceptances, &loaded.election)
    }

    /// How the files were read.
    pub fn reading(&self) -> &Reading {
        &self.counted.reading
    }

    /// The files of the result: `record.json`, `report.html` and the others that `saylau certify` writes.
    pub fn files(&self) -> Files {
        self.documents.files().iter().cloned().collect()
    }

    /// The files of the election's folder, from which the result can be [made again](crate::verify_with_inputs) and the election [go on](crate::Election::stored).
    ///
    /// They are as private as the inputs, and are all read into memory.
    pub fn election_files(&self) -> Result<Files, Error> {
        let read = |(path, name): (InputPath, String)| match path.read() {
            Ok(bytes) => Ok((name, bytes)),
            Err(error) => Err(cannot_read(&path.display().to_string(), &error).into()),
        };
        self.election_paths()?.into_iter().map(read).collect()
    }

    /// The same files unread, each with its name in the folder.
    #[doc(hidden)]
    pub fn election_paths(&self) -> Result<Vec<(InputPath, String)>, Error> {
        let files = match &self.counted.origin {
            Origin::Continued(_, planned, _) | Origin::Drafted(_, planned, _) => planned.files(),
            Origin::Stored(folder) => {
                Folder::at(folder)?.matching("**")?.into_iter().map(|name| (folder.join(&name), name)).collect()
            }
        };
        let earlier = self.counted.stored().as_ref().map(History::of).transpose()?;
        let mut history = self.counted.history_after(earlier.unwrap_or_default())?;
        history.add_result(self.documents.record());
        Ok([files, history.files()].concat())
    }

    /// Writes the result into a folder, whole or not at all, as `saylau certify --out` does.
    ///
    /// An election that has no folder on disk gets one beside it, `NAME-election`; one that has is brought up to date. An earlier result is replaced
    /// unless it is signed, and nothing else is.
    pub fn write_to(&self, folder: impl AsRef<Path>) -> Result<(), Error> {
        self.write_signed(folder.as_ref(), &[]).map(drop)
    }

    /// The same, signed with these private keys.
    #[doc(hidden)]
    pub fn write_signed(&self, out: &Path, keys: &[PathBuf]) -> Result<Written, Error> {
        let Self { counted, documents } = self;
        if let Some(disclosed) = documents.disclosed_with(out)? {
            return Err(counted.refused(self.told_together(out, &disclosed)));
        }
        // Whoever cannot sign is told before anything is written.
        let keys: Vec<SignWith> = keys.iter().map(|key| SignWith::Key(key)).collect();
        let to_sign = (!keys.is_empty()).then(|| ToSign::made(out, documents));
        let lacks_commission = documents.record().commission.is_none();
        let to_sign =
            to_sign.transpose().map_err(|error| counted.refused(Error::from(error).needing_toml(lacks_commission)))?;
        let signatures = to_sign.as_ref().map(|to_sign| to_sign.signatures(&keys));
        let signatures = signatures.transpose()?;
        documents.may_write(out)?;
        let (record, write) = (documents.record(), || Ok(documents.write(out)?));
        let written = match &counted.origin {
            Origin::Drafted(_, planned, before) => {
                DraftedFolder::new(planned, counted, before, out)?.keep_result(counted, record, write)
            }
            Origin::Continued(folder, ..) => continued_folder::keep_with(folder, counted, record, write),
            Origin::Stored(folder) if continued_folder::is_kept(folder, out) => {
                continued_folder::keep_with(folder, counted, record, write)
            }
            Origin::Stored(_) => write(),
        }?;
        let signed = to_sign.zip(signatures).map(|(to_sign, made)| to_sign.attach(made, &[])).transpose()?;
        if let Some(folder) = counted.folder(out).ok().filter(|_| signed.is_some()) {
            continued_folder::note_signed(&folder, &documents.record_sha256());
        }
        Ok(Written { folder: written.folder, signed })
    }

    #[doc(hidden)]
    pub fn counted(&self) -> &Counted {
        &self.counted
    }

    #[doc(hidden)]
    pub fn documents(&self) -> &Documents {
        &self.documents
    }

    /// Merging is one decision for all results of an election: two that merge otherwise tell what each of them hides.
    fn told_together(&self, out: &Path, disclosed: &Disclosed) -> Error {
        let (out, together) = (out.display(), &self.counted.decided.loaded.together);
        let stations = disclosed.stations.iter().map(ToString::to_string).collect::<Vec<_>>().join("`, `");
        let is_late = self.counted.merges_small && disclosed.together.iter().all(|list| together.contains(list));
        let way_out = if is_late {
            say!(
                "it came after its neighbours were published, and its figures could be worked out however it is merged now: leave its protocol out until others have come to merge it with"
            )
        } else {
            say!(
                "merge the same stations as that result: write `together = {list}` under [secrecy] in election.toml, and certify with --merge-small",
                list = serde_json::json!(disclosed.together).to_string()
            )
        };
        Error::from(say!(
            "the result in {out} and this one together would tell how station `{stations}` voted, so nothing was written; {way_out}; if that result was never published, move it away")).needing_toml(!is_late)
    }
}

impl fmt::Debug for ElectionResult {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.debug_tuple("ElectionResult").field(&self.headline(Language::English)).finish()
    }
}
