//! Generates and writes the documents of an election result.

use std::fmt;
use std::path::{Path, PathBuf};

use saylau_i18n::message::msg;
use saylau_record::secrecy::disclosure::Disclosed;
use saylau_report::{Documents, Grouping, SignWith, Signed, Table, ToSign, minutes, outcome_table, who_won};
use saylau_sources::folder::{Folder, cannot_read};
use saylau_sources::input::InputPath;
use saylau_tally::text::Language;

use crate::counted::Origin;
use crate::election_folder::TOML;
use crate::folder::drafted::DraftedFolder;
use crate::folder::history::History;
use crate::folder::update;
use crate::groups::table_by;
use crate::plan::find_file;
use crate::{Counted, Error, Files, Finding, Outcome, Reading};

/// The result of an election. It is final unless the `provisional` option was set, and certified once enough members
/// of its commission have signed it.
pub struct ElectionResult {
    counted: Counted,
    documents: Documents,
}

/// A result that has been written to disk.
pub struct Written {
    /// The folder that contains the result.
    pub folder: PathBuf,
    /// The signers, if any keys were supplied.
    pub signed: Option<Signed>,
    /// The folder in which the replaced result was kept, if it had another outcome.
    pub kept: Option<PathBuf>,
}

impl Counted {
    /// Generates the documents of the result.
    ///
    /// # Errors
    ///
    /// Returns an error if the election [is undecided](Self::is_undecided) or the documents cannot be generated.
    pub fn into_result(self) -> Result<ElectionResult, Error> {
        let certification = self.certification()?;
        if self.is_undecided()? {
            return Err(Error::undecided(&certification).with_reading(self.reading));
        }
        let documents = Documents::sharing(&certification, Some(self.decided.clone()))?;
        Ok(ElectionResult { counted: self, documents })
    }
}

impl ElectionResult {
    /// Returns the outcome for each constituency of each contest. A runoff is a separate contest that follows its first
    /// round.
    pub fn outcome(&self) -> Vec<Outcome> {
        Outcome::from_record(self.documents.record())
    }

    /// Returns the rows of `outcome.csv`.
    pub fn outcome_table(&self) -> Table {
        outcome_table(self.documents.record())
    }

    /// Returns the votes, shares and turnout of each contest.
    ///
    /// # Errors
    ///
    /// Returns an error if a sum overflows.
    pub fn totals(&self) -> Result<Table, Error> {
        Ok(self.grouping().add_up(Language::English)?.table())
    }

    /// Returns the votes, shares and turnout by `region`, `constituency` or `station`, or by a column of the files, as
    /// `saylau tally --by` prints them. A column that is none of these places is read from the files again.
    ///
    /// Groups so small that they would reveal a vote are merged, as stations are.
    ///
    /// # Errors
    ///
    /// Returns an error if the files have no such column or have changed, if the column has votes or identifies people,
    /// or if it divides a station whose votes were corrected.
    pub fn by(&self, column: &str) -> Result<Table, Error> {
        let files = || {
            let files = self.election_paths()?;
            let toml = find_file(&files, TOML).map(InputPath::read_to_string).transpose();
            Ok((toml.map_err(|error| cannot_read(TOML, &error))?.unwrap_or_default(), files))
        };
        table_by(self.grouping(), column, self.counted.max_bytes, files)
    }

    fn grouping(&self) -> Grouping<'_> {
        let Counted { decided, merges_small, .. } = &self.counted;
        Grouping {
            loaded: &decided.loaded,
            by: None,
            groups: &[],
            record: Some(self.documents.record()),
            merges_small: *merges_small,
        }
    }

    /// Returns a summary of who won: one line for the election, plus one per contest if there are several.
    pub fn headline(&self, language: Language) -> String {
        who_won(self.documents.record(), language).join("\n")
    }

    /// Returns a paragraph for the minutes, one sentence per line, if the result is that of a meeting with several
    /// questions.
    pub fn minutes(&self, language: Language) -> Option<String> {
        Some(minutes(self.documents.record(), language)?.join("\n"))
    }

    /// Returns all findings, most severe first. Show the [warnings](Finding::is_warning) alongside the outcome.
    pub fn findings(&self) -> Vec<Finding> {
        let loaded = &self.counted.decided.loaded;
        Finding::collect_sorted(
            &[&loaded.findings, self.documents.late_findings()].concat(),
            &loaded.acceptances,
            &loaded.election,
        )
    }

    /// Returns how the input files were interpreted.
    pub fn reading(&self) -> &Reading {
        &self.counted.reading
    }

    /// Returns the files of the result: `record.json`, `report.html` and everything else that `saylau certify` writes.
    pub fn files(&self) -> Files {
        self.documents.files().iter().cloned().collect()
    }

    /// Returns the files of the election folder. Use them to [recompute the result](crate::verify_with_inputs) or to
    /// [amend the election](crate::Election::stored).
    ///
    /// The files are as sensitive as the inputs. All of them are read into memory.
    ///
    /// # Errors
    ///
    /// Returns an error if a file cannot be read or the folder's history is corrupt.
    pub fn election_files(&self) -> Result<Files, Error> {
        let read = |(path, name): (InputPath, String)| match path.read() {
            Ok(bytes) => Ok((name, bytes)),
            Err(error) => Err(cannot_read(&path.display().to_string(), &error).into()),
        };
        self.election_paths()?.into_iter().map(read).collect()
    }

    /// Writes the result to `folder`, like `saylau certify --out`. Either the whole result is written or none of it is.
    ///
    /// If the election has no folder on disk, one named `NAME-election` is created next to the result. Otherwise, the
    /// existing election folder is updated. An unsigned result of the same election in `folder` is replaced. If it
    /// has another outcome, it is kept next to `folder`, as `NAME-replaced-` and the first eight digits of its digest.
    ///
    /// # Errors
    ///
    /// Returns an error if:
    ///
    /// - `folder` contains a signed result, the result of another election, or files that are not a result;
    /// - the election folder would overwrite manual edits or the inputs of another result;
    /// - an input file changed after it was counted;
    /// - this result and the one in `folder` would together reveal how a merged station voted;
    /// - an I/O operation fails.
    pub fn write_to(&self, folder: impl AsRef<Path>) -> Result<(), Error> {
        self.write_signed(folder.as_ref(), &[]).map(drop)
    }

    /// Returns the error for two results that merge stations differently. Comparing them would reveal the figures that
    /// each hides, so all results of an election must merge the same stations.
    fn disclosure_error(&self, out: &Path, disclosed: &Disclosed) -> Error {
        let (out, together) = (out.display(), &self.counted.decided.loaded.secrecy.together);
        let stations = disclosed.stations.iter().map(ToString::to_string).collect::<Vec<_>>().join("`, `");
        let merges = !self.documents.record().secrecy.merged.is_empty() || self.counted.merges_small == Some(true);
        let is_late = merges && disclosed.together.iter().all(|list| together.contains(list));
        let remedy = if is_late {
            msg!("secrecy-late-protocol")
        } else {
            msg!("hint-merge-same-stations", list = serde_json::json!(disclosed.together).to_string())
        };
        Error::from(msg!("results-reveal-votes", out, stations, remedy)).with_needs_toml(!is_late)
    }
}

impl fmt::Debug for ElectionResult {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.debug_tuple("ElectionResult").field(&self.headline(Language::English)).finish()
    }
}

/// Methods for the programs of this workspace.
#[doc(hidden)]
impl ElectionResult {
    /// Works like [`election_files`](Self::election_files), but returns each file's location and name instead of its
    /// contents.
    ///
    /// # Errors
    ///
    /// Returns an error if the election folder or its history cannot be read.
    pub fn election_paths(&self) -> Result<Vec<(InputPath, String)>, Error> {
        let files = match &self.counted.origin {
            Origin::Amended(_, plan, _) | Origin::Drafted(_, plan, _) => plan.files_with_manifest(),
            Origin::Stored(folder) => {
                Folder::at(folder)?.matching("**")?.into_iter().map(|name| (folder.join(&name), name)).collect()
            }
        };
        let earlier = self.counted.stored_folder().as_ref().map(History::load).transpose()?;
        let mut history = self.counted.extend_history(earlier.unwrap_or_default())?;
        history.add_result(&self.counted, self.documents.record());
        Ok([files, history.files()].concat())
    }

    /// Works like [`write_to`](Self::write_to), but also signs the result with the private keys at the paths in `keys`.
    ///
    /// # Errors
    ///
    /// Returns the errors of [`write_to`](Self::write_to), or an error if the election has no commission or a key
    /// cannot be used to sign for it.
    pub fn write_signed(&self, out: &Path, keys: &[PathBuf]) -> Result<Written, Error> {
        let Self { counted, documents } = self;
        documents.may_write(out)?;
        if counted.merges_small != Some(false)
            && !counted.may_reveal
            && let Some(disclosed) = documents.disclosed_with(out)?
        {
            return Err(counted.adapt_error(self.disclosure_error(out, &disclosed)));
        }
        // Sign first, so that an unusable key is reported before anything is written.
        let keys: Vec<SignWith> = keys.iter().map(|key| SignWith::Key(key)).collect();
        let to_sign = (!keys.is_empty()).then(|| ToSign::made(out, documents));
        let lacks_commission = documents.record().commission.is_none();
        let to_sign = to_sign
            .transpose()
            .map_err(|error| counted.adapt_error(Error::from(error).with_needs_toml(lacks_commission)))?;
        let signatures = to_sign.as_ref().map(|to_sign| to_sign.signatures(&keys)).transpose()?;
        let (record, write) = (documents.record(), || Ok(documents.write(out)?));
        let written = match &counted.origin {
            Origin::Drafted(_, plan, stamps) => {
                DraftedFolder::new(plan, counted, stamps, out)?.commit_result(counted, record, write)
            }
            Origin::Amended(folder, ..) => update::update_with_result(folder, counted, record, write),
            Origin::Stored(folder) if !record.is_what_if() && update::should_record_history(folder, out) => {
                update::update_with_result(folder, counted, record, write)
            }
            Origin::Stored(_) => write(),
        }?;
        let signed =
            to_sign.zip(signatures).map(|(to_sign, signatures)| to_sign.attach(signatures, &[])).transpose()?;
        if let Some(folder) = counted.folder(out).ok()
            && signed.is_some()
        {
            update::mark_signed(&folder, &documents.record_sha256());
        }
        Ok(Written { folder: written.folder, signed, kept: written.kept })
    }

    pub fn counted(&self) -> &Counted {
        &self.counted
    }

    pub fn documents(&self) -> &Documents {
        &self.documents
    }
}
