//! Puts signatures and opinions beside a finished result, and says on its page who signed.
//!
//! What is signed is not touched: the record, and by its digests all figures. Only a result that verifies is signed, and only a signature that
//! counts is put in its place.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use saylau_audit::record::Audit;
use saylau_tally::commission::{Commission, Member};
use saylau_tally::message::{Message, ToMessage, say};
use saylau_tally::public_key::{KeyError, PublicKey};
use saylau_tally::text::{Id, visible};

use crate::documents::{self, Documents, ELECTION};
use crate::html;
use crate::verify::{CheckKind, Held, Status, Verification, verify, verify_held};
use crate::verify_audit::{AUDIT, AuditVerification, is_audit, verify_audit};
use crate::verify_vote::{is_vote, verify_vote};
use crate::vote_record::{VOTE, VoteRecord};
use saylau_record::bundle::{Form, OUTPUTS, outputs};
use saylau_record::difference::Difference;
use saylau_record::digest;
use saylau_record::error::Error;
use saylau_record::openssh;
use saylau_record::private_key::{PrivateKey, Unusable};
use saylau_record::reading;
use saylau_record::record::Record;
use saylau_record::result_file::result_file;
use saylau_record::signatures::{ALLOWED, FOLDER, SignatureFiles, Signatures, Standing, read_file};
use saylau_record::signers::{Signers, fingerprint};
use saylau_record::sshsig::{self, DISSENT, Flaw, RECORD};
use saylau_record::staging::{Staging, hold, sync_folder};
use saylau_record::staging::{overtaken, put, write_file};

/// The file that `ssh-keygen -Y sign` writes beside the record.
fn waiting(form: &Form) -> &'static str {
    if form.key_file == AUDIT.key_file { "audit.json.sig" } else { "record.json.sig" }
}

/// Where a signature comes from.
#[derive(Clone, Copy, Debug)]
pub enum SignWith<'a> {
    /// It is made now, with the private key in this file; `ssh-keygen` is called for one that has a passphrase, is in the PEM format or lies in an agent or a token.
    Key(&'a Path),
    /// It was made by `ssh-keygen -Y sign`, and is in this file.
    File(&'a Path),
}

/// What was signed.
#[derive(Clone, Debug)]
pub struct Signed {
    /// The members, each with the file of the signature or the opinion.
    pub by: Vec<(Member, PathBuf)>,
    /// All signatures of the result, the new ones among them.
    pub signatures: Signatures,
}

/// A result, or the audit of one, that may be signed: it verifies, and the result names who signs.
#[derive(Clone, Debug)]
pub struct ToSign {
    out: PathBuf,
    form: &'static Form,
    bytes: Vec<u8>,
    record: Record,
    commission: Commission,
    audit: Option<Box<Audit>>,
}

/// Files for the folder of signatures, each with the member it is of.
type Made = Vec<(Member, String, Vec<u8>)>;

impl ToSign {
    /// Looks at the result or the audit in the folder `out`.
    pub fn read(out: &Path) -> Result<Self, Error> {
        let (form, verification, audit) = if is_audit(out) {
            let AuditVerification { verification, audit } = verify_audit(out, None)?;
            (&AUDIT, verification, audit)
        } else {
            (&ELECTION, verify(out, None)?, None)
        };
        if let Some(failed) = first_failure(&verification, out) {
            let reason = say!("it does not verify ({failed}); `saylau verify` tells more");
            return Err(Error::NotToSign { path: out.to_owned(), reason });
        }
        let path = out.join(form.key_file);
        let bytes = result_file(&path)?;
        let (record, audit) = match audit {
            Some((record, audit)) => (record, Some(Box::new(audit))),
            None => (reading::read(&bytes).map_err(|unread| unread.at(path))?, None),
        };
        Self::of(out, form, bytes, record, audit)
    }

    /// The result that these documents will be in the folder `out`.
    pub fn made(out: &Path, documents: &Documents) -> Result<Self, Error> {
        let bytes = documents.file("record.json").unwrap_or_default().to_vec();
        Self::of(out, &ELECTION, bytes, documents.record().clone(), None)
    }

    fn of(
        out: &Path,
        form: &'static Form,
        bytes: Vec<u8>,
        record: Record,
        audit: Option<Box<Audit>>,
    ) -> Result<Self, Error> {
        let commission = record.commission.clone().ok_or_else(|| Error::NotToSign {
            path: out.to_owned(),
            reason: say!(
                "the result names no commission; certify the files again with --commission FILE, or add `[commission]` to election.toml"
            ),
        })?;
        Ok(Self { out: out.to_owned(), form, bytes, record, commission, audit })
    }

    /// The record of the result.
    pub fn record(&self) -> &Record {
        &self.record
    }

    /// The audit, where one is signed.
    pub fn audit(&self) -> Option<&Audit> {
        self.audit.as_deref()
    }

    /// The file that is signed.
    pub fn file(&self) -> &'static str {
        self.form.key_file
    }

    /// The SHA-256 digest of what is signed.
    pub fn sha256(&self) -> String {
        digest::sha256(&self.bytes)
    }

    /// An error where the result is not the one of this digest, which somebody looked at. White space and capital letters say nothing.
    pub fn is_what_was_looked_at(&self, sha256: &str) -> Result<(), Error> {
        let looked_at: String = sha256.split_whitespace().collect::<String>().to_ascii_lowercase();
        let found = self.sha256();
        if looked_at == found {
            return Ok(());
        }
        let reason =
            say!("its {} has the SHA-256 checksum {found}, not the one you looked at, {looked_at}", self.file());
        Err(Error::NotToSign { path: self.out.clone(), reason })
    }

    /// Signatures of the record, without putting them anywhere.
    pub fn signatures(&self, with: &[SignWith]) -> Result<Made, Error> {
        let of = self.out.join(self.file());
        let one = |with: &SignWith| {
            let (member, signature) = self.signature(*with, RECORD, &self.bytes, &of)?;
            let name = format!("{}.sig", member.id);
            Ok((member, name, signature))
        };
        with.iter().map(one).collect()
    }

    /// Signs the bytes of the record.
    pub fn sign(&self, with: &[SignWith]) -> Result<Signed, Error> {
        let added = with.iter().filter_map(|with| if let SignWith::File(file) = with { Some(*file) } else { None });
        self.attach(self.signatures(with)?, &added.collect::<Vec<_>>())
    }

    /// Puts the dissenting opinion in the file `opinion`, signed by its member, beside the result.
    ///
    /// An opinion that does not name the record by its digest gets a line that does, unless it is signed already.
    pub fn dissent(&self, opinion: &Path, with: SignWith) -> Result<Signed, Error> {
        let sha256 = self.sha256();
        let refuse = |reason: Message| Error::Opinion { path: opinion.to_owned(), reason };
        let bytes = read_file(opinion)?.ok_or_else(|| refuse(say!("it is larger than 1 MiB")))?;
        let mut text = String::from_utf8(bytes).map_err(|_| refuse(say!("it is no text in UTF-8")))?;
        if text.trim().is_empty() {
            return Err(refuse(say!("it is empty")));
        }
        if !text.contains(&sha256) {
            match with {
                SignWith::Key(_) => text = format!("{} SHA-256 {sha256}\n\n{text}", self.file()),
                SignWith::File(_) => {
                    let reason = say!(
                        "it does not name the result: put a line with its checksum {sha256} into it and sign it again"
                    );
                    return Err(refuse(reason));
                }
            }
        }
        let (member, signature) = self.signature(with, DISSENT, text.as_bytes(), opinion)?;
        let name = format!("{}.txt", member.id);
        let sealed = format!("{name}.sig");
        let mut signed =
            self.attach(vec![(member.clone(), name, text.into_bytes()), (member, sealed, signature)], &[])?;
        signed.by.truncate(1);
        Ok(signed)
    }

    /// A signature of `message`, true and of a member.
    fn signature(
        &self,
        with: SignWith,
        namespace: &str,
        message: &[u8],
        of: &Path,
    ) -> Result<(Member, Vec<u8>), Error> {
        let (path, signature) = match with {
            SignWith::Key(path) => (path, self.by_key(path, namespace, message)?),
            SignWith::File(path) => (path, read_file(path)?.unwrap_or_default()),
        };
        let refuse = |reason: Message| Error::Signature { path: path.to_owned(), reason };
        let flawed = |flaw| refuse(reason(&flaw, namespace, of));
        let signature = sshsig::as_openssh_writes(&signature).map_err(flawed)?;
        let key = sshsig::signer(&signature, namespace, message).map_err(flawed)?;
        let member = self.member(&key).ok_or_else(|| refuse(self.stranger(&key)))?;
        Ok((member, signature))
    }

    fn by_key(&self, path: &Path, namespace: &str, message: &[u8]) -> Result<Vec<u8>, Error> {
        let refuse = |reason: Message| Error::PrivateKey { path: path.to_owned(), reason };
        let damaged = || refuse(say!("it is no private key of OpenSSH"));
        let file = read_file(path)?.ok_or_else(damaged)?;
        let key = match PrivateKey::read(&file) {
            Ok(key) => key,
            Err(Unusable::Form) if !is_pem(&file) => return Err(damaged()),
            Err(Unusable::Key(error)) => return Err(refuse(error.to_message())),
            // A public key stands for the private one in an agent.
            Err(Unusable::Form | Unusable::Public | Unusable::Passphrase | Unusable::Token) => {
                return openssh::sign(path, namespace, message).map_err(refuse);
            }
        };
        if self.member(key.public()).is_none() {
            return Err(refuse(self.stranger(key.public())));
        }
        sshsig::sign(&key, namespace, message).ok_or_else(damaged)
    }

    fn member(&self, key: &PublicKey) -> Option<Member> {
        Signers::of(Some(&self.commission)).whose(key).cloned()
    }

    fn stranger(&self, key: &PublicKey) -> Message {
        let with_keys = self.commission.members.iter().filter(|member| member.key.is_some());
        let members = with_keys.map(|member| member.id.as_str()).collect::<Vec<_>>().join(", ");
        let members = if members.is_empty() { say!("nobody") } else { members.to_message() };
        say!("its key {} is no member's; the commission has the keys of: {members}", fingerprint(key))
    }

    /// Puts files into the folder of signatures, and who signed on the page. The result is made anew beside itself and takes its place in one
    /// move, so that an opinion is never found with the signature of another, nor a page with other signatures. What was `added` from the result's own
    /// folder is not left there.
    pub fn attach(&self, files: Made, added: &[&Path]) -> Result<Signed, Error> {
        let out = &self.out;
        if out.file_name().is_none() {
            return Err(Error::NoName { path: out.clone() });
        }
        let _held = hold(out).map_err(|source| overtaken(out, source))?;
        // Since the result was looked at somebody else may have signed it, or made another one.
        if result_file(&out.join(self.file()))? != self.bytes {
            return Err(Error::Overtaken { path: out.clone() });
        }
        let mut there = SignatureFiles::read(out)?;
        let signatures = Signatures::of(&there, &self.bytes, Some(&self.commission));
        let anew = |name: &str| name == ALLOWED || files.iter().any(|(_, file, _)| file == name);
        nothing_is_wrong_beside(out, &signatures, anew)?;
        for (_, name, _) in &files {
            may_replace(&out.join(FOLDER), &signatures, name)?;
        }
        there.0.insert(ALLOWED.to_owned(), Some(Signers::allowed(&self.commission)));
        let mut by = Vec::new();
        for (member, name, bytes) in files {
            by.push((member, out.join(FOLDER).join(&name)));
            there.0.insert(name, Some(bytes));
        }
        let signatures = Signatures::of(&there, &self.bytes, Some(&self.commission));
        let staging = Staging::of(out).map_err(|error| in_the_folder_above(out, error))?;
        let fresh = staging.join("result");
        self.write(&fresh, &there, &signatures, added)?;
        put(&fresh, out, true).map_err(|error| in_the_folder_above(out, error))?;
        Ok(Signed { by, signatures })
    }

    /// The whole result with these signatures, in a new folder.
    fn write(
        &self,
        fresh: &Path,
        there: &SignatureFiles,
        signatures: &Signatures,
        added: &[&Path],
    ) -> Result<(), Error> {
        let mut files = Vec::new();
        let there_sometimes = self.form.sometimes.filter(|name| self.out.join(name).exists());
        for name in self.form.files.iter().copied().chain(there_sometimes).filter(|name| *name != OUTPUTS) {
            files.push((name, result_file(&self.out.join(name))?));
        }
        if self.audit.is_none() {
            let results = files.iter().find(|(name, _)| *name == "results.csv").map(|(_, bytes)| bytes.as_slice());
            let page = documents::page(&self.record, results.unwrap_or_default(), &signed_by(signatures))?;
            for (name, bytes) in &mut files {
                if *name == "report.html" {
                    bytes.clone_from(&page);
                }
            }
            files.push((OUTPUTS, outputs(&files)));
        }
        let real = |path: &Path| fs::canonicalize(path).ok();
        let name = waiting(self.form);
        let waiting = self.out.join(name);
        if waiting.is_file() && !added.iter().any(|file| real(file) == real(&waiting)) {
            files.push((name, result_file(&waiting)?));
        }
        write_signed(fresh, &files, there)
    }
}

/// Whether a file has a private key in one of the formats of OpenSSL, which `ssh-keygen` reads too.
fn is_pem(file: &[u8]) -> bool {
    let begins = |line: &str| line.starts_with("-----BEGIN ") && line.trim_end().ends_with(" PRIVATE KEY-----");
    String::from_utf8_lossy(file).lines().any(|line| begins(line) && !line.contains("OPENSSH"))
}

/// Writes the files of a result and those of its signatures into a new folder.
fn write_signed(fresh: &Path, files: &[(&str, Vec<u8>)], signatures: &SignatureFiles) -> Result<(), Error> {
    let folder = fresh.join(FOLDER);
    let failed = |path: PathBuf| move |source| Error::Write { path, source };
    let with_signatures = if signatures.0.is_empty() { fresh } else { &folder };
    fs::create_dir_all(with_signatures).map_err(failed(with_signatures.to_owned()))?;
    let signatures = signatures.0.iter().filter_map(|(name, bytes)| Some((folder.join(name), bytes.as_ref()?)));
    let own = files.iter().map(|(name, bytes)| (fresh.join(name), bytes));
    for (path, bytes) in own.chain(signatures) {
        write_file(&path, bytes).map_err(failed(path))?;
    }
    for folder in [with_signatures, fresh] {
        sync_folder(folder).map_err(failed(folder.to_owned()))?;
    }
    Ok(())
}

/// Makes the page of the result in the folder `out` anew, as this release shows it, and gives its path. All else stays as it is, byte for byte, but the list of
/// digests, which has that of the page.
pub fn write_page(out: &Path) -> Result<PathBuf, Error> {
    if out.file_name().is_none() {
        return Err(Error::NoName { path: out.to_owned() });
    }
    let _held = hold(out).map_err(|source| overtaken(out, source))?;
    let mut files = if is_vote(out) {
        let held: Held<VoteRecord> = Held::read(out, &VOTE)?;
        whole(&verify_vote(out, None)?, out)?;
        held.with_page(html::render_vote)?
    } else {
        let held: Held<Record> = Held::read(out, &ELECTION)?;
        let verification = verify_held(&held, None)?;
        whole(&verification, out)?;
        let signed = verification.signatures.as_ref().map(signed_by).unwrap_or_default();
        let results = held.file("results.csv").unwrap_or_default();
        held.with_page(|record| documents::page(record, results, &signed))?
    };
    files.push((OUTPUTS, outputs(&files)));
    let staging = Staging::of(out).map_err(|error| in_the_folder_above(out, error))?;
    let fresh = staging.join("result");
    write_signed(&fresh, &files, &SignatureFiles::read(out)?)?;
    put(&fresh, out, true).map_err(|error| in_the_folder_above(out, error))?;
    Ok(out.join("report.html"))
}

/// An error where a result does not verify.
fn whole(verification: &Verification, out: &Path) -> Result<(), Error> {
    let Some(difference) = verification.first_failure().and_then(|failed| failed.difference.as_ref()) else {
        return Ok(());
    };
    Err(Error::Damaged { path: out.to_owned(), reason: difference.to_string() })
}

/// The members whose signatures count.
pub(crate) fn signed_by(signatures: &Signatures) -> Vec<Id> {
    signatures.signed().into_iter().map(|member| member.id.clone()).collect()
}

/// Says of an error that it comes from the folder above the result, where that is so and nothing else tells.
fn in_the_folder_above(out: &Path, error: Error) -> Error {
    let Error::Write { source, .. } = &error else { return error };
    let above = match source.kind() {
        io::ErrorKind::PermissionDenied | io::ErrorKind::ReadOnlyFilesystem => say!("cannot be written to"),
        io::ErrorKind::CrossesDevices => say!("is on another disk"),
        _ => return error,
    };
    let reason = say!(
        "a signed result is made in the folder above it, which {above} ({source}): sign a copy of the result elsewhere"
    );
    Error::NotToSign { path: out.to_owned(), reason }
}

/// Nobody signs beside false signatures. What is written anew now may have been wrong.
fn nothing_is_wrong_beside(out: &Path, signatures: &Signatures, anew: impl Fn(&str) -> bool) -> Result<(), Error> {
    let stands = signatures.files.iter().filter(|(name, _)| !anew(name));
    let mut wrong = stands.filter_map(|(name, standing)| match standing {
        Standing::Wrong(wrong) => Some((name, wrong)),
        _ => None,
    });
    let Some((name, wrong)) = wrong.next() else { return Ok(()) };
    let (expected, found) = wrong.in_words(name);
    let reason = say!("{FOLDER}/{name}: expected {expected}, found {found}; take the file away first");
    Err(Error::NotToSign { path: out.to_owned(), reason })
}

/// A file that says something of somebody else is not replaced.
fn may_replace(folder: &Path, signatures: &Signatures, name: &str) -> Result<(), Error> {
    let stands = signatures.files.iter().find(|(file, _)| file == name);
    match stands {
        Some((_, Standing::Foreign(key) | Standing::ForeignDissent(key))) => {
            let reason = say!("a file of this name is signed by {key}, who is no member; give it another name");
            Err(Error::Signature { path: folder.join(name), reason })
        }
        _ => Ok(()),
    }
}

/// What keeps a result from being signed. A signature made by plain `ssh-keygen` stands beside the record and waits to be added.
pub(crate) fn first_failure(verification: &Verification, out: &Path) -> Option<Message> {
    let failed = verification.checks.iter().filter(|check| check.status == Status::Failed);
    let waits = |file: &str| [&ELECTION, &AUDIT].map(waiting).contains(&file) && out.join(file).is_file();
    let mut failed = failed.filter(|check| {
        let file = check.difference.as_ref().map_or("", |difference| difference.file.as_str());
        !(check.kind == CheckKind::Signatures || check.kind == CheckKind::Files && waits(file))
    });
    let said = failed.next()?.difference.as_ref().map(Difference::to_message).unwrap_or_default();
    Some(Message::in_each_language(|language| visible(said.get(language)).into_owned()))
}

fn reason(flaw: &Flaw, namespace: &str, of: &Path) -> Message {
    let of = of.display();
    match flaw {
        Flaw::Form(found) => say!("it is no signature but {found}"),
        Flaw::Key(error @ KeyError::Type(_)) => error.to_message(),
        Flaw::Key(_) => say!("it is by no key that can sign"),
        Flaw::Namespace(other) => {
            say!("it was made for the namespace `{other}`: sign again with `ssh-keygen -Y sign -n {namespace}`")
        }
        Flaw::Other => say!("it is a signature of something other than {of}, or was altered"),
    }
}
