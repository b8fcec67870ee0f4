//! The files of a result, rendered in memory from a certification. Verification renders them again.

use std::borrow::Cow;
use std::panic::RefUnwindSafe;
use std::path::Path;
use std::sync::{Arc, OnceLock};

use base16ct::lower::encode_string as to_hex;
use saylau_i18n::message::{ToMessage, msg};
use saylau_record::bundle::{Bundle, Form, OUTPUTS};
use saylau_record::canonical::MAX_SAFE_INTEGER;
use saylau_record::certification::Certification;
use saylau_record::corrections::{Corrections, split_withheld};
use saylau_record::disk::overwrite;
use saylau_record::disk::result_file::result_file;
use saylau_record::disk::write::{ChunkSink, Streamed, Written};
use saylau_record::error::Error;
use saylau_record::proof::tree;
use saylau_record::reading::Stored;
use saylau_record::record::{Digests, FORMAT, Record, read_record_at};
use saylau_record::secrecy::disclosure::{self, Disclosed};
use saylau_record::secrecy::merge::rows_to_publish;
use saylau_record::secrecy::{self, Secrecy};
use saylau_record::tables::{rejected_csv, results_csv};
use saylau_record::{annulments, digest, parts, replaced};
use saylau_tally::annulment::AnnulledStation;
use saylau_tally::count::{ContestCount, ContestSums};
use saylau_tally::election::Contest;
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::law::deputies::ListDeputies;
use saylau_tally::text::Id;
use sha2::{Digest, Sha256};

use crate::public::{Inputs, PublicInputs};
use crate::{findings_csv, html, outcome_csv};

/// The folder layout of an election result.
pub(crate) static ELECTION: Form = Form {
    name: msg!("noun-result"),
    key_file: "record.json",
    format: FORMAT,
    files: &[
        "findings.csv",
        "inputs.sha256",
        OUTPUTS,
        "record.json",
        "rejected.csv",
        "report.html",
        "results.csv",
        "verify.html",
    ],
    // Releases up to 0.6 did not write it.
    optional_file: Some(outcome_csv::FILE),
    signed: true,
};

/// `verify.html`, an independent verifier that runs in a browser. Every result includes a copy.
pub(crate) const BROWSER_VERIFIER: &str = include_str!(concat!(env!("OUT_DIR"), "/verify.html"));

/// The files of a result, together with its record.
#[derive(Clone, Debug)]
pub struct Documents {
    record: Record,
    late_findings: Vec<Finding>,
    stations: html::Stations,
    /// The rendered files. Excludes `results.csv` if `rows` is set.
    pub(crate) bundle: Bundle,
    rows: Option<LazyResults>,
}

const RESULTS: &str = "results.csv";

/// Shared ownership of an election's counts.
pub(crate) type SharedCounts = Arc<dyn AsRef<[ContestCount]> + Send + Sync + RefUnwindSafe>;

/// The data from which `results.csv` is rendered on demand. Keeping its text would double the memory use of a national
/// count.
#[derive(Clone)]
struct LazyResults {
    counts: SharedCounts,
    /// All files including `results.csv`, initialised on first access.
    files: OnceLock<Vec<(&'static str, Vec<u8>)>>,
}

impl std::fmt::Debug for LazyResults {
    fn fmt(&self, formatter: &mut std::fmt::Formatter) -> std::fmt::Result {
        formatter.debug_struct("LazyResults").finish_non_exhaustive()
    }
}

impl LazyResults {
    fn files(&self, record: &Record, others: &Bundle) -> &[(&'static str, Vec<u8>)] {
        self.files.get_or_init(|| {
            let results = results_csv::write(record, (*self.counts).as_ref());
            insert_results(
                others.files.clone(),
                results.expect("these rows were already serialised to compute their digest"),
            )
        })
    }
}

fn insert_results(mut files: Vec<(&'static str, Vec<u8>)>, results: Vec<u8>) -> Vec<(&'static str, Vec<u8>)> {
    files.insert(files.partition_point(|(name, _)| *name < RESULTS), (RESULTS, results));
    files
}

/// Returns the digest of `results.csv`, and also its bytes if `keep_bytes` is set.
fn render_results(
    record: &Record,
    counts: &[Cow<ContestCount>],
    keep_bytes: bool,
) -> Result<(String, Option<Vec<u8>>), Error> {
    let (mut hasher, mut bytes) = (Sha256::default(), keep_bytes.then(Vec::new));
    results_csv::write_chunks(record, counts, &mut |piece| {
        hasher.update(piece);
        if let Some(bytes) = &mut bytes {
            bytes.extend_from_slice(piece);
        }
        Ok(())
    })?;
    Ok((to_hex(&hasher.finalize()), bytes))
}

impl Documents {
    /// Renders the documents of a certification without writing any files.
    ///
    /// # Errors
    ///
    /// Returns an error if the counts do not match the election, a sum is too large for a record, the corrections
    /// cannot be applied, or a file cannot be rendered.
    pub fn of(certification: &Certification) -> Result<Self, Error> {
        Self::sharing(certification, None)
    }

    /// Like [`of`](Self::of), but renders `results.csv` on demand if its rows are exactly the `shared` counts.
    ///
    /// # Errors
    ///
    /// Returns the same errors as [`of`](Self::of).
    pub fn sharing(certification: &Certification, shared: Option<SharedCounts>) -> Result<Self, Error> {
        let policy = &certification.secrecy;
        let (counts, merged) = rows_to_publish(certification.election, ordered_counts(certification)?, policy)?;
        let sums = sum_counts(certification, &counts)?;
        let mut late_findings = secrecy_findings(certification, &counts)?;
        late_findings.extend(rare_path_findings(certification, &sums));
        let lists = if certification.provisional { &[] } else { certification.lists };
        let deputies = certification
            .edition
            .law()
            .map_or_default(|edition| ListDeputies::all(certification.election, edition, certification.results, lists));
        late_findings
            .extend(deputies.iter().map(ListDeputies::finding).filter(|finding| finding.severity > Severity::Note));
        let parts = parts::publish(certification.parts, &merged);
        let min_ballots = certification.bounds().map(|(_, bound)| bound).collect();
        let election = annulments::publish(certification.election, policy, &merged);
        let withholds_annulled =
            election.contests.iter().flat_map(Contest::annulled_stations).any(AnnulledStation::is_withheld);
        let (names_voters, held) = (policy.names_voters, policy.held.clone());
        let secrecy = Secrecy { merged, min_ballots, names_voters, withholds_annulled, held };
        let PublicInputs { mut findings, set_aside, sources, mappings } =
            Inputs::from(certification).publish(&secrecy, policy);
        findings.extend(late_findings.iter().cloned());
        let ordered = findings_csv::sort_findings(&findings, certification.acceptances);
        let findings = findings_csv::write(&ordered, Some(certification.election))?;
        let rejected = rejected_csv::write(&set_aside)?;
        let inputs = digest::list_sources(&sources);
        let rows_set_aside = certification.set_aside.len() as u64;
        let correct = |all| {
            let (made, withheld) = split_withheld(all, &secrecy.merged, &sums);
            let (election, edition) = (certification.election, certification.edition.law());
            Corrections::by(&made, election, &sums, certification.decisions, edition)
                .map(|corrections| Corrections { withheld, ..corrections })
        };
        let corrections = certification.corrections.map(correct).transpose()?;
        let mut record = Record {
            format: FORMAT.to_owned(),
            program: certification.program.clone(),
            provisional: certification.provisional,
            election,
            edition: certification.edition.clone(),
            sums,
            expected: certification.expected.to_vec(),
            roots: Vec::new(),
            secrecy,
            decisions: certification.decisions.to_vec(),
            results: certification.results.to_vec(),
            closeness: Vec::new(),
            certainty: Vec::new(),
            lists: certification.lists.to_vec(),
            deputies,
            parts,
            earlier: None,
            findings: findings_csv::summarize(&ordered, rows_set_aside),
            acceptances: certification.acceptances.to_vec(),
            commission: certification.commission.cloned(),
            replaces: certification.replaces.map(str::to_owned),
            previous: certification.previous.cloned(),
            completes: certification.completes.clone(),
            corrections,
            sources,
            mappings,
            digests: Digests {
                results_csv: String::new(),
                findings_csv: digest::sha256(&findings),
                rejected_csv: digest::sha256(&rejected),
                inputs_sha256: digest::sha256(&inputs),
            },
            original_sha256: None,
            stored_findings: None,
            is_taken_as_complete: false,
        };
        record.earlier = certification.earlier.map(|earlier| replaced::publish(earlier, &record, &counts));
        Self::with_stations(
            record,
            late_findings,
            &counts,
            shared,
            vec![("findings.csv", findings), ("inputs.sha256", inputs), ("rejected.csv", rejected)],
        )
    }

    /// Adds everything that is derived from the station rows to `record` and `files`.
    fn with_stations(
        mut record: Record,
        late_findings: Vec<Finding>,
        counts: &[Cow<ContestCount>],
        shared: Option<SharedCounts>,
        mut files: Vec<(&'static str, Vec<u8>)>,
    ) -> Result<Self, Error> {
        let published = counts.iter().map(|count| &raw const **count);
        let shared = shared.filter(|shared| published.eq((**shared).as_ref().iter().map(std::ptr::from_ref)));
        // The station rows are serialised three times, which dominates the run time, so do it in parallel.
        let (stations, (results, roots)) = rayon::join(
            || html::stations(&record, counts),
            || {
                rayon::join(
                    || render_results(&record, counts, shared.is_none()),
                    || tree::roots(&record.election, counts, &record.secrecy.merged),
                )
            },
        );
        let ((sha256, results), roots, stations) = (results?, roots?, stations?);
        record.roots = roots;
        record.digests.results_csv.clone_from(&sha256);
        if let Some(edition) = record.edition.law() {
            (record.closeness, record.certainty) = record.margins(edition);
        }
        // Verification would reject such a record.
        if let Some(violation) = record.find_violation() {
            return Err(Error::Document { file: "record.json", reason: violation.to_string() });
        }
        let bytes = record.to_bytes()?;
        let page = html::render_report(&record, stations.clone(), &[], false)?;
        files.extend([
            (outcome_csv::FILE, outcome_csv::outcome_table(&record).to_csv()),
            ("record.json", bytes),
            ("report.html", page),
            ("verify.html", BROWSER_VERIFIER.as_bytes().to_vec()),
        ]);
        let mut bundle = Bundle::seal_with(&ELECTION, files, (RESULTS, sha256));
        if let Some(results) = results {
            bundle.files = insert_results(bundle.files, results);
        }
        Ok(Self {
            record,
            late_findings,
            stations,
            bundle,
            rows: shared.map(|counts| LazyResults { counts, files: OnceLock::new() }),
        })
    }

    /// Returns the record.
    pub fn record(&self) -> &Record {
        &self.record
    }

    /// Returns the findings that arise only when the result is built: rows that reveal how someone voted, and
    /// lists whose deputies cannot be named.
    pub fn late_findings(&self) -> &[Finding] {
        &self.late_findings
    }

    /// Returns the name and contents of each file, sorted by name.
    pub fn files(&self) -> &[(&'static str, Vec<u8>)] {
        self.rows.as_ref().map_or(&self.bundle.files, |rows| rows.files(&self.record, &self.bundle))
    }

    /// Returns the contents of the file with the given name.
    pub fn file(&self, name: &str) -> Option<&[u8]> {
        self.bundle.file(name).or_else(|| Some(&self.files().iter().find(|(file, _)| *file == name)?.1))
    }

    /// Renders a standalone report page, for readers who receive no other file of the result.
    ///
    /// # Errors
    ///
    /// Returns an error if the record cannot be serialised or the page cannot be rendered.
    pub fn standalone_page(&self) -> Result<Vec<u8>, Error> {
        html::render_report(&self.record, self.stations.clone(), &[], true)
    }

    /// Makes the record and the [standalone page](Self::standalone_page) state the outcomes of a count that is
    /// provisional only because a question is open.
    #[must_use]
    pub fn taken_as_complete(mut self) -> Self {
        self.record.is_taken_as_complete = !self.record.lacks_stations();
        self
    }

    /// Returns the SHA-256 digest of `record.json`, which identifies the whole result.
    pub fn record_sha256(&self) -> String {
        self.bundle.record_sha256()
    }
}

/// Renders the report page from a record, its `results.csv` and the members who have signed.
pub(crate) fn render_page(record: &Record, results: &[u8], signed: &[Id]) -> Result<Vec<u8>, Error> {
    let counts =
        results_csv::read(results, record).map_err(|reason| Error::Document { file: "report.html", reason })?;
    html::render(record, &counts, signed)
}

fn overflow(contest: &Contest) -> Error {
    Error::Overflow { contest: contest.id.to_string() }
}

/// Returns a finding for each published row that still reveals how someone voted.
fn secrecy_findings(certification: &Certification, counts: &[Cow<ContestCount>]) -> Result<Vec<Finding>, Error> {
    let mut findings = Vec::new();
    for ((contest, bound), count) in certification.bounds().zip(counts) {
        let found = secrecy::findings(contest, count, bound).map_err(|_| overflow(contest))?;
        findings.extend(found.into_iter().map(|(row, finding)| finding.about(&contest.id).station(&row)));
    }
    Ok(findings)
}

/// Warns about transfer paths that few ballots took, since they could let a vote buyer confirm a vote.
fn rare_path_findings(certification: &Certification, sums: &[ContestSums]) -> Vec<Finding> {
    let bound = certification.secrecy.min_path_ballots;
    let rare_path_finding = |sums: &ContestSums| {
        let rare = sums.paths.values().flatten().filter(|path| path.ballots < bound).count() as u64;
        let finding = Finding::new(Code::RarePaths, Severity::Warning).about(&sums.contest);
        (rare > 0).then(|| finding.with("paths", rare).with("bound", bound))
    };
    sums.iter().filter_map(rare_path_finding).collect()
}

/// Returns the counts in contest order. A contest without a count gets an empty one.
fn ordered_counts<'a>(certification: &Certification<'a>) -> Result<Vec<Cow<'a, ContestCount>>, Error> {
    let election = certification.election;
    if let Some(unknown) = certification.counts.iter().find(|count| election.contest(&count.contest).is_none()) {
        return Err(Error::DoesNotFit { contest: unknown.contest.to_string(), constituency: String::new() });
    }
    let mut counts = Vec::new();
    for contest in &election.contests {
        let count = certification.counts.iter().find(|count| count.contest == contest.id);
        let empty = || Cow::Owned(ContestCount { contest: contest.id.clone(), stations: Vec::new() });
        let count = count.map_or_else(empty, Cow::Borrowed);
        for station in &count.stations {
            let ballot = contest.constituency(&station.constituency).map(|constituency| constituency.options.len());
            if ballot != Some(station.count.votes.len()) {
                let (contest, constituency) = (contest.id.to_string(), station.constituency.to_string());
                return Err(Error::DoesNotFit { contest, constituency });
            }
        }
        counts.push(count);
    }
    Ok(counts)
}

/// Returns the sums of each contest's `counts`.
fn sum_counts(certification: &Certification, counts: &[Cow<ContestCount>]) -> Result<Vec<ContestSums>, Error> {
    let mut sums = Vec::new();
    for (contest, count) in certification.election.contests.iter().zip(counts) {
        let mut sum = count.sums().map_err(|_| overflow(contest))?;
        if let Some(kept) = certification.paths.iter().find(|kept| kept.contest == contest.id) {
            sum.paths.clone_from(&kept.paths);
        }
        validate_sums(contest, &sum)?;
        sums.push(sum);
    }
    Ok(sums)
}

/// Rejects a sum that is too large for a record, naming the figure so that its protocols can be found.
fn validate_sums(contest: &Contest, sums: &ContestSums) -> Result<(), Error> {
    for (id, sum) in &sums.constituencies {
        let options = contest.constituency(id).map_or(&[][..], |constituency| &constituency.options);
        let votes =
            options.iter().zip(&sum.votes).map(|(option, votes)| (msg!("noun-votes-for", option = option.id), *votes));
        let accounts = sum.accounts.iter().map(|(account, figure)| (msg!("code", text = account.name()), figure.sum));
        if let Some((figure, number)) = votes.chain(accounts).find(|(_, number)| *number > MAX_SAFE_INTEGER) {
            let at = msg!("noun-figure-sum", figure, contest = contest.id, id);
            return Err(Error::NumberTooLarge { at, number: number.to_message() });
        }
    }
    Ok(())
}

/// Renders the documents of a certification and writes them to the folder `out`.
///
/// An earlier result of the same election in `out` is replaced.
///
/// # Errors
///
/// Returns an error if [`Documents::of`] or [`Documents::write`] fails.
pub fn write(out: &Path, certification: &Certification) -> Result<Written, Error> {
    Documents::of(certification)?.write(out)
}

/// Like [`Documents::disclosed_with`], but reads both results from disk.
pub(crate) fn find_disclosure(former: &Path, out: &Path) -> Result<Option<Disclosed>, Error> {
    let Ok(record) = read_record_at(out) else { return Ok(None) };
    let results = result_file(&out.join(RESULTS))?;
    find_disclosure_with(former, &record, || &results)
}

fn find_disclosure_with<'r>(
    former: &Path,
    record: &Record,
    results: impl FnOnce() -> &'r [u8],
) -> Result<Option<Disclosed>, Error> {
    let Ok(before) = read_record_at(former) else { return Ok(None) };
    let nothing_merged = before.secrecy.merged.is_empty() && record.secrecy.merged.is_empty();
    if before.election.id != record.election.id || nothing_merged {
        return Ok(None);
    }
    let path = former.join("results.csv");
    let damaged = |reason| Error::Damaged { path: path.clone(), reason };
    let rows_before = results_csv::read(&result_file(&path)?, &before).map_err(damaged)?;
    let rows = results_csv::read(results(), record).map_err(damaged)?;
    Ok(disclosure::of((&before, &rows_before), (record, &rows)))
}

impl Documents {
    /// Returns the merged stations whose ballots can be recovered by comparing this result with the one in the folder
    /// `out`, and the stations that shared a row there. Returns `None` if `out` has no result of the same election.
    ///
    /// # Errors
    ///
    /// Returns an error if the `results.csv` of either result is unreadable or damaged.
    pub fn disclosed_with(&self, out: &Path) -> Result<Option<Disclosed>, Error> {
        find_disclosure_with(out, &self.record, || self.file(RESULTS).unwrap_or_default())
    }

    /// Writes the documents to the folder `out`, replacing an earlier result of the same election. If that result has
    /// another outcome, it is [kept](Written::kept) next to `out`.
    ///
    /// # Errors
    ///
    /// Returns an error if `out` contains anything other than an unsigned result of the same election, or if writing
    /// fails.
    pub fn write(&self, out: &Path) -> Result<Written, Error> {
        let check_stop =
            || saylau_sources::stop::check().map_err(|error| saylau_record::disk::staging::failed(out, error));
        check_stop()?;
        let decide = &|| overwrite::decide(out, &self.record);
        let (Some(rows), Record { digests, .. }) = (&self.rows, &self.record) else {
            return self.bundle.write_with(out, None, decide);
        };
        let make = &|sink: ChunkSink| {
            let mut sink = |chunk: &[u8]| check_stop().and_then(|()| sink(chunk));
            results_csv::write_chunks(&self.record, (*rows.counts).as_ref(), &mut sink)
        };
        self.bundle.write_with(out, Some(&Streamed { name: RESULTS, sha256: &digests.results_csv, make }), decide)
    }

    /// Checks that [`write`](Self::write) may replace the contents of `out`.
    ///
    /// # Errors
    ///
    /// Returns an error if `out` cannot be read or contains anything other than an unsigned result of the same election.
    pub fn may_write(&self, out: &Path) -> Result<(), Error> {
        self.bundle.replaces(out)?;
        overwrite::decide(out, &self.record).map(drop)
    }
}
