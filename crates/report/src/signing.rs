//! Adds signatures and dissenting opinions to a finished result, and lists the signers on its report page.
//!
//! The record, and through its digests all figures, are never modified. Only a result that verifies can be signed, and
//! only valid signatures by members are stored.

use std::path::{Path, PathBuf};
use std::{fs, io};

use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_record::audit::record::Audit;
use saylau_record::bundle::{Form, OUTPUTS, outputs};
use saylau_record::difference::Difference;
use saylau_record::disk::result_file::result_file;
use saylau_record::disk::staging::{Staging, hold, overtaken, put, sync_folder, write_file};
use saylau_record::error::Error;
use saylau_record::record::Record;
use saylau_record::signing::openssh;
use saylau_record::signing::private_key::{PrivateKey, PrivateKeyError};
use saylau_record::signing::public_key::{KeyError, PublicKey};
use saylau_record::signing::signatures::{ALLOWED, FOLDER, SignatureFiles, Signatures, Standing, read_file};
use saylau_record::signing::signers::{Signers, fingerprint};
use saylau_record::signing::sshsig::{self, DISSENT, RECORD, SignatureError};
use saylau_record::{digest, reading};
use saylau_tally::commission::{Commission, Member};
use saylau_tally::text::{Id, visible};

use crate::documents::{self, Documents, ELECTION};
use crate::html;
use crate::verify::{CheckKind, Status, StoredResult, Verification, verify, verify_stored};
use crate::verify_audit::{AUDIT, AuditVerification, is_audit, verify_audit};
use crate::verify_vote::{is_vote, verify_vote};
use crate::vote_record::{VOTE, VoteRecord};

/// Returns the name of the file that `ssh-keygen -Y sign` writes next to the record.
fn pending_signature_name(form: &Form) -> &'static str {
    if form.key_file == AUDIT.key_file { "audit.json.sig" } else { "record.json.sig" }
}

/// The source of a signature.
#[derive(Clone, Copy, Debug)]
pub enum SignWith<'a> {
    /// Signs with the private key in this file. `ssh-keygen` is called if the key has a passphrase, is in PEM format,
    /// or is held by an agent or a hardware token.
    Key(&'a Path),
    /// Uses the signature in this file, created by `ssh-keygen -Y sign`.
    File(&'a Path),
}

/// The outcome of signing.
#[derive(Clone, Debug)]
pub struct Signed {
    /// The members who signed, each with the path of the signature or opinion.
    pub by: Vec<(Member, PathBuf)>,
    /// All signatures of the result, including the new ones.
    pub signatures: Signatures,
}

/// A result or audit that is ready to be signed: it verifies, and the result names a commission.
#[derive(Clone, Debug)]
pub struct ToSign {
    out: PathBuf,
    form: &'static Form,
    bytes: Vec<u8>,
    record: Record,
    commission: Commission,
    audit: Option<Box<Audit>>,
}

/// Files for the signatures folder, as member, file name and contents.
type NewFiles = Vec<(Member, String, Vec<u8>)>;

impl ToSign {
    /// Reads and verifies the result or audit in the folder `out`.
    ///
    /// # Errors
    ///
    /// Returns an error if the folder cannot be read, does not verify, or names no commission.
    pub fn read(out: &Path) -> Result<Self, Error> {
        let (form, verification, audit) = if is_audit(out) {
            let AuditVerification { verification, audit } = verify_audit(out, None)?;
            (&AUDIT, verification, audit)
        } else {
            (&ELECTION, verify(out, None)?, None)
        };
        if let Some(failed) = first_failure(&verification, out) {
            let reason = msg!("reason-not-verified", failed);
            return Err(Error::NotToSign { path: out.to_owned(), reason });
        }
        let path = out.join(form.key_file);
        let bytes = result_file(&path)?;
        let (record, audit) = match audit {
            Some((record, audit)) => (record, Some(Box::new(audit))),
            None => (reading::read(&bytes).map_err(|unread| unread.at(path))?, None),
        };
        Self::new(out, form, bytes, record, audit)
    }

    /// Prepares to sign documents that will be written to the folder `out`.
    ///
    /// # Errors
    ///
    /// Returns an error if the record names no commission.
    pub fn made(out: &Path, documents: &Documents) -> Result<Self, Error> {
        let bytes = documents.file("record.json").unwrap_or_default().to_vec();
        Self::new(out, &ELECTION, bytes, documents.record().clone(), None)
    }

    fn new(
        out: &Path,
        form: &'static Form,
        bytes: Vec<u8>,
        record: Record,
        audit: Option<Box<Audit>>,
    ) -> Result<Self, Error> {
        let commission = record
            .commission
            .clone()
            .ok_or_else(|| Error::NotToSign { path: out.to_owned(), reason: msg!("result-without-commission") })?;
        Ok(Self { out: out.to_owned(), form, bytes, record, commission, audit })
    }

    /// Returns the record of the result.
    pub fn record(&self) -> &Record {
        &self.record
    }

    /// Returns the audit, if an audit is being signed.
    pub fn audit(&self) -> Option<&Audit> {
        self.audit.as_deref()
    }

    /// Returns the name of the file to be signed.
    pub fn file(&self) -> &'static str {
        self.form.key_file
    }

    /// Returns the SHA-256 digest of the file to be signed.
    pub fn sha256(&self) -> String {
        digest::sha256(&self.bytes)
    }

    /// Checks that the file to be signed has the digest `sha256`, which the signer reviewed. Whitespace and case are
    /// ignored.
    ///
    /// # Errors
    ///
    /// Returns an error if the digests differ.
    pub fn check_digest(&self, sha256: &str) -> Result<(), Error> {
        let expected: String = sha256.split_whitespace().collect::<String>().to_ascii_lowercase();
        let found = self.sha256();
        if expected == found {
            return Ok(());
        }
        let reason = msg!("reason-checksum-differs", file = self.file(), found, expected);
        Err(Error::NotToSign { path: self.out.clone(), reason })
    }

    /// Creates or reads signatures of the record without storing them.
    ///
    /// # Errors
    ///
    /// Returns an error if a key or signature is unreadable or invalid, or does not belong to a member.
    pub fn signatures(&self, with: &[SignWith]) -> Result<NewFiles, Error> {
        let signed_file = self.out.join(self.file());
        let sign_with = |with: &SignWith| {
            let (member, signature) = self.signature(*with, RECORD, &self.bytes, &signed_file)?;
            let name = format!("{}.sig", member.id);
            Ok((member, name, signature))
        };
        with.iter().map(sign_with).collect()
    }

    /// Signs the record and stores the signatures in the result.
    ///
    /// # Errors
    ///
    /// Returns an error if [`signatures`](Self::signatures) or [`attach`](Self::attach) fails.
    pub fn sign(&self, with: &[SignWith]) -> Result<Signed, Error> {
        let added = with.iter().filter_map(|with| if let SignWith::File(file) = with { Some(*file) } else { None });
        self.attach(self.signatures(with)?, &added.collect::<Vec<_>>())
    }

    /// Signs the dissenting opinion in the file `opinion` and stores it in the result.
    ///
    /// When signing with a key, a line with the record's digest is prepended unless the opinion already contains the
    /// digest.
    ///
    /// # Errors
    ///
    /// Returns an error if the opinion is unreadable, empty, larger than 1 MiB or not UTF-8, if it is already signed
    /// but lacks the digest, if the signature is not a member's valid signature, or if [`attach`](Self::attach) fails.
    pub fn dissent(&self, opinion: &Path, with: SignWith) -> Result<Signed, Error> {
        let sha256 = self.sha256();
        let reject = |reason: Message| Error::Opinion { path: opinion.to_owned(), reason };
        let bytes = read_file(opinion)?.ok_or_else(|| reject(msg!("opinion-too-large")))?;
        let mut text = String::from_utf8(bytes).map_err(|_| reject(msg!("opinion-not-utf8")))?;
        if text.trim().is_empty() {
            return Err(reject(msg!("opinion-empty")));
        }
        if !text.contains(&sha256) {
            match with {
                SignWith::Key(_) => text = format!("{} SHA-256 {sha256}\n\n{text}", self.file()),
                SignWith::File(_) => return Err(reject(msg!("opinion-digest-missing", sha256))),
            }
        }
        let (member, signature) = self.signature(with, DISSENT, text.as_bytes(), opinion)?;
        let name = format!("{}.txt", member.id);
        let signature_name = format!("{name}.sig");
        let mut signed =
            self.attach(vec![(member.clone(), name, text.into_bytes()), (member, signature_name, signature)], &[])?;
        signed.by.truncate(1);
        Ok(signed)
    }

    /// Returns a validated signature of `message` and the member who made it.
    fn signature(
        &self,
        with: SignWith,
        namespace: &str,
        message: &[u8],
        signed_file: &Path,
    ) -> Result<(Member, Vec<u8>), Error> {
        let (path, signature) = match with {
            SignWith::Key(path) => (path, self.sign_with_key(path, namespace, message)?),
            SignWith::File(path) => (path, read_file(path)?.unwrap_or_default()),
        };
        let reject = |reason: Message| Error::Signature { path: path.to_owned(), reason };
        let signature_error = |flaw| reject(signature_error_message(&flaw, namespace, signed_file));
        let signature = sshsig::rewrap(&signature).map_err(signature_error)?;
        let key = sshsig::signer(&signature, namespace, message).map_err(signature_error)?;
        let member = self.member(&key).ok_or_else(|| reject(self.non_member_message(&key)))?;
        Ok((member, signature))
    }

    fn sign_with_key(&self, path: &Path, namespace: &str, message: &[u8]) -> Result<Vec<u8>, Error> {
        let reject = |reason: Message| Error::PrivateKey { path: path.to_owned(), reason };
        let damaged = || reject(msg!("not-private-key"));
        let file = read_file(path)?.ok_or_else(damaged)?;
        let key = match PrivateKey::read(&file) {
            Ok(key) => key,
            Err(PrivateKeyError::Form) if !is_pem(&file) => return Err(damaged()),
            Err(PrivateKeyError::Key(error)) => return Err(reject(error.to_message())),
            // A public key refers to the matching private key in an agent.
            Err(
                PrivateKeyError::Form | PrivateKeyError::Public | PrivateKeyError::Passphrase | PrivateKeyError::Token,
            ) => {
                return openssh::sign(path, namespace, message).map_err(reject);
            }
        };
        if self.member(key.public()).is_none() {
            return Err(reject(self.non_member_message(key.public())));
        }
        sshsig::sign(&key, namespace, message).ok_or_else(damaged)
    }

    fn member(&self, key: &PublicKey) -> Option<Member> {
        Signers::new(Some(&self.commission)).whose(key).cloned()
    }

    fn non_member_message(&self, key: &PublicKey) -> Message {
        let with_keys = self.commission.members.iter().filter(|member| member.key.is_some());
        let members = with_keys.map(|member| member.id.as_str()).collect::<Vec<_>>().join(", ");
        let members = if members.is_empty() { msg!("noun-nobody") } else { members.to_message() };
        msg!("key-not-of-member", fingerprint = fingerprint(key), members)
    }

    /// Stores `files` in the signatures folder and updates the signers on the report page.
    ///
    /// The result is rebuilt in a staging folder and swapped in atomically, so readers never see an opinion or a page
    /// with mismatched signatures. A signature file that was `added` from the result's own folder is removed from
    /// there.
    ///
    /// # Errors
    ///
    /// Returns an error if the result has changed since it was read, if it contains an invalid signature file, if a
    /// non-member's file would be overwritten, or if writing fails.
    pub fn attach(&self, files: NewFiles, added: &[&Path]) -> Result<Signed, Error> {
        let out = &self.out;
        if out.file_name().is_none() {
            return Err(Error::NoName { path: out.clone() });
        }
        let _lock = hold(out).map_err(|source| overtaken(out, source))?;
        // Another process may have signed or replaced the result since it was read.
        if result_file(&out.join(self.file()))? != self.bytes {
            return Err(Error::Overtaken { path: out.clone() });
        }
        let mut signature_files = SignatureFiles::read(out)?;
        let signatures = Signatures::new(&signature_files, &self.bytes, Some(&self.commission));
        let is_replaced = |name: &str| name == ALLOWED || files.iter().any(|(_, file, _)| file == name);
        validate_existing_signatures(out, &signatures, is_replaced)?;
        for (_, name, _) in &files {
            check_replaceable(&out.join(FOLDER), &signatures, name)?;
        }
        signature_files.0.insert(ALLOWED.to_owned(), Some(Signers::allowed(&self.commission)));
        let mut by = Vec::new();
        for (member, name, bytes) in files {
            by.push((member, out.join(FOLDER).join(&name)));
            signature_files.0.insert(name, Some(bytes));
        }
        let signatures = Signatures::new(&signature_files, &self.bytes, Some(&self.commission));
        let staging = Staging::new(out).map_err(|error| explain_parent_error(out, error))?;
        let staged = staging.join("result");
        self.write(&staged, &signature_files, &signatures, added)?;
        put(&staged, out, true).map_err(|error| explain_parent_error(out, error))?;
        Ok(Signed { by, signatures })
    }

    /// Writes the whole result with the given signatures to a new folder.
    fn write(
        &self,
        staged: &Path,
        signature_files: &SignatureFiles,
        signatures: &Signatures,
        added: &[&Path],
    ) -> Result<(), Error> {
        let mut files = Vec::new();
        let optional_file = self.form.optional_file.filter(|name| self.out.join(name).exists());
        for name in self.form.files.iter().copied().chain(optional_file).filter(|name| *name != OUTPUTS) {
            files.push((name, result_file(&self.out.join(name))?));
        }
        if self.audit.is_none() {
            let results = files.iter().find(|(name, _)| *name == "results.csv").map(|(_, bytes)| bytes.as_slice());
            let page = documents::render_page(&self.record, results.unwrap_or_default(), &signer_ids(signatures))?;
            for (name, bytes) in &mut files {
                if *name == "report.html" {
                    bytes.clone_from(&page);
                }
            }
            files.sort_by_key(|(name, _)| *name);
            files.push((OUTPUTS, outputs(&files)));
        }
        let canonical = |path: &Path| fs::canonicalize(path).ok();
        let name = pending_signature_name(self.form);
        let pending = self.out.join(name);
        if pending.is_file() && !added.iter().any(|file| canonical(file) == canonical(&pending)) {
            files.push((name, result_file(&pending)?));
        }
        write_signed(staged, &files, signature_files)
    }
}

/// Returns `true` if the file contains a private key in an OpenSSL PEM format, which `ssh-keygen` also reads.
fn is_pem(file: &[u8]) -> bool {
    let begins = |line: &str| line.starts_with("-----BEGIN ") && line.trim_end().ends_with(" PRIVATE KEY-----");
    String::from_utf8_lossy(file).lines().any(|line| begins(line) && !line.contains("OPENSSH"))
}

/// Writes the files and signatures of a result to a new folder.
fn write_signed(staged: &Path, files: &[(&str, Vec<u8>)], signatures: &SignatureFiles) -> Result<(), Error> {
    let folder = staged.join(FOLDER);
    let failed = |path: PathBuf| move |source| Error::Write { path, source };
    let with_signatures = if signatures.0.is_empty() { staged } else { &folder };
    fs::create_dir_all(with_signatures).map_err(failed(with_signatures.to_owned()))?;
    let signatures = signatures.0.iter().filter_map(|(name, bytes)| Some((folder.join(name), bytes.as_ref()?)));
    let result_files = files.iter().map(|(name, bytes)| (staged.join(name), bytes));
    for (path, bytes) in result_files.chain(signatures) {
        write_file(&path, bytes).map_err(failed(path))?;
    }
    for folder in [with_signatures, staged] {
        sync_folder(folder).map_err(failed(folder.to_owned()))?;
    }
    Ok(())
}

/// Renders the report page of the result in the folder `out` again with this release, and returns its path. Only the
/// page and its entry in `outputs.sha256` change.
///
/// # Errors
///
/// Returns an error if the result cannot be read, does not verify, or cannot be replaced.
pub fn write_page(out: &Path) -> Result<PathBuf, Error> {
    if out.file_name().is_none() {
        return Err(Error::NoName { path: out.to_owned() });
    }
    let _lock = hold(out).map_err(|source| overtaken(out, source))?;
    let mut files = if is_vote(out) {
        let stored: StoredResult<VoteRecord> = StoredResult::read(out, &VOTE)?;
        require_verified(&verify_vote(out, None)?, out)?;
        stored.with_page(html::render_vote)?
    } else {
        let stored: StoredResult<Record> = StoredResult::read(out, &ELECTION)?;
        let verification = verify_stored(&stored, None)?;
        require_verified(&verification, out)?;
        let signed = verification.signatures.as_ref().map_or_default(signer_ids);
        let results = stored.file("results.csv").unwrap_or_default();
        stored.with_page(|record| documents::render_page(record, results, &signed))?
    };
    files.push((OUTPUTS, outputs(&files)));
    let staging = Staging::new(out).map_err(|error| explain_parent_error(out, error))?;
    let staged = staging.join("result");
    write_signed(&staged, &files, &SignatureFiles::read(out)?)?;
    put(&staged, out, true).map_err(|error| explain_parent_error(out, error))?;
    Ok(out.join("report.html"))
}

/// Returns an error if a check of the verification failed.
fn require_verified(verification: &Verification, out: &Path) -> Result<(), Error> {
    let Some(difference) = verification.first_failure().and_then(|failed| failed.difference.as_ref()) else {
        return Ok(());
    };
    Err(Error::Damaged { path: out.to_owned(), reason: difference.to_string() })
}

/// Returns the members who have a valid signature.
pub(crate) fn signer_ids(signatures: &Signatures) -> Vec<Id> {
    signatures.signed().into_iter().map(|member| member.id.clone()).collect()
}

/// Adds an explanation to a write error that is caused by the result's parent folder.
fn explain_parent_error(out: &Path, error: Error) -> Error {
    let Error::Write { source, .. } = &error else { return error };
    let above = match source.kind() {
        io::ErrorKind::PermissionDenied | io::ErrorKind::ReadOnlyFilesystem => msg!("reason-not-writable"),
        io::ErrorKind::CrossesDevices => msg!("reason-other-disk"),
        _ => return error,
    };
    let reason = msg!("sign-parent-unusable", above, source);
    Error::NotToSign { path: out.to_owned(), reason }
}

/// Returns an error if the result contains an invalid signature file that is not about to be replaced.
fn validate_existing_signatures(
    out: &Path,
    signatures: &Signatures,
    is_replaced: impl Fn(&str) -> bool,
) -> Result<(), Error> {
    for (name, standing) in &signatures.files {
        if let Standing::Wrong(wrong) = standing
            && !is_replaced(name)
        {
            let (expected, found) = wrong.in_words(name);
            let reason = msg!("signature-file-invalid", folder = FOLDER, name, expected, found);
            return Err(Error::NotToSign { path: out.to_owned(), reason });
        }
    }
    Ok(())
}

/// Returns an error if writing `name` would overwrite a file signed by a non-member.
fn check_replaceable(folder: &Path, signatures: &Signatures, name: &str) -> Result<(), Error> {
    let existing = signatures.files.iter().find(|(file, _)| file == name);
    match existing {
        Some((_, Standing::Foreign(key) | Standing::ForeignDissent(key))) => {
            let reason = msg!("signature-name-taken", key);
            Err(Error::Signature { path: folder.join(name), reason })
        }
        _ => Ok(()),
    }
}

/// Returns the first failure that prevents signing. Ignores signature checks, and a signature that `ssh-keygen` left
/// next to the record to be added.
pub(crate) fn first_failure(verification: &Verification, out: &Path) -> Option<Message> {
    let failed = verification.checks.iter().filter(|check| check.status == Status::Failed);
    let is_pending =
        |file: &str| [&ELECTION, &AUDIT].map(pending_signature_name).contains(&file) && out.join(file).is_file();
    let mut failed = failed.filter(|check| {
        let file = check.difference.as_ref().map_or("", |difference| difference.file.as_str());
        !(check.kind == CheckKind::Signatures || check.kind == CheckKind::Files && is_pending(file))
    });
    let message = failed.next()?.difference.as_ref().map_or_default(Difference::to_message);
    Some(Message::in_each_language(|language| visible(message.get(language)).into_owned()))
}

fn signature_error_message(flaw: &SignatureError, namespace: &str, of: &Path) -> Message {
    let of = of.display();
    match flaw {
        SignatureError::Form(found) => msg!("not-a-signature", found),
        SignatureError::Key(error @ KeyError::Type(_)) => error.to_message(),
        SignatureError::Key(_) => msg!("signature-key-invalid"),
        SignatureError::Namespace(other) => {
            msg!("signature-wrong-namespace", other, namespace)
        }
        SignatureError::Other => msg!("signature-mismatch", of),
    }
}
