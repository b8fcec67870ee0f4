//! All files of a result, in memory: made from a certification, and made again from it when a result is verified.

use std::borrow::Cow;
use std::panic::RefUnwindSafe;
use std::sync::{Arc, OnceLock};

use std::path::Path;

use saylau_tally::count::{ContestCount, ContestSums};
use saylau_tally::digest::{Hasher, hexadecimal};
use saylau_tally::election::Contest;
use saylau_tally::finding::{Code, Finding, SetAside, Severity};
use saylau_tally::message::{ToMessage, say};
use saylau_tally::text::Id;

use crate::{findings_csv, html};
use saylau_record::bundle::{Bundle, Form, OUTPUTS};
use saylau_record::canonical::LARGEST;
use saylau_record::certification::Certification;
use saylau_record::corrections::Corrections;
use saylau_record::disclosure::{self, Disclosed};
use saylau_record::error::Error;
use saylau_record::record::{Digests, FORMAT, Record, record_at};
use saylau_record::result_file::result_file;
use saylau_record::secrecy::{self, MergedRow, Secrecy};
use saylau_record::write::{Pieces, Streamed, Written};
use saylau_record::{deputies, digest, rejected_csv, results_csv, tree};
use saylau_record::{part_acts, replaced};

/// What the result of an election looks like in a folder.
pub(crate) static ELECTION: Form = Form {
    name: say!("result"),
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
    sometimes: None,
    signed: true,
};

/// The second program, which checks a result in a browser. It is written apart from this one and lies in every result.
pub(crate) const SECOND_PROGRAM: &str = include_str!(concat!(env!("OUT_DIR"), "/verify.html"));

/// Every file of a result, and the record they are about.
#[derive(Clone, Debug)]
pub struct Documents {
    record: Record,
    told: Vec<Finding>,
    stations: html::Stations,
    /// Without `results.csv` if there are `rows`.
    pub(crate) bundle: Bundle,
    rows: Option<Rows>,
}

const RESULTS: &str = "results.csv";

/// Whoever keeps the counts of an election for as long as its documents live.
#[doc(hidden)]
pub type SharedCounts = Arc<dyn AsRef<[ContestCount]> + Send + Sync + RefUnwindSafe>;

/// What `results.csv` is made of when it is needed. Its text would double the memory of a nation's count.
#[derive(Clone)]
struct Rows {
    counts: SharedCounts,
    /// All files with that one, once somebody has asked for its bytes.
    files: OnceLock<Vec<(&'static str, Vec<u8>)>>,
}

impl std::fmt::Debug for Rows {
    fn fmt(&self, formatter: &mut std::fmt::Formatter) -> std::fmt::Result {
        formatter.debug_struct("Rows").finish_non_exhaustive()
    }
}

impl Rows {
    fn files(&self, record: &Record, others: &Bundle) -> &[(&'static str, Vec<u8>)] {
        self.files.get_or_init(|| {
            let results = results_csv::write(&record.election, (*self.counts).as_ref(), &record.sums);
            with_results(others.files.clone(), results.expect("the same rows were written for their digest"))
        })
    }
}

fn with_results(mut files: Vec<(&'static str, Vec<u8>)>, results: Vec<u8>) -> Vec<(&'static str, Vec<u8>)> {
    files.insert(files.partition_point(|(name, _)| *name < RESULTS), (RESULTS, results));
    files
}

/// The digest of `results.csv`, and its bytes if they are to be `kept`.
fn results(record: &Record, counts: &[Cow<ContestCount>], kept: bool) -> Result<(String, Option<Vec<u8>>), Error> {
    let (mut hasher, mut bytes) = (Hasher::default(), kept.then(Vec::new));
    results_csv::write_in_pieces(&record.election, counts, &record.sums, &mut |piece| {
        hasher.update(piece);
        if let Some(bytes) = &mut bytes {
            bytes.extend_from_slice(piece);
        }
        Ok(())
    })?;
    Ok((hexadecimal(&hasher.finish()), bytes))
}

impl Documents {
    /// The documents of a certification; nothing is written.
    pub fn of(certification: &Certification) -> Result<Self, Error> {
        Self::sharing(certification, None)
    }

    /// The same, but `results.csv` is not held if its rows are just the `shared` counts.
    #[doc(hidden)]
    pub fn sharing(certification: &Certification, shared: Option<SharedCounts>) -> Result<Self, Error> {
        let (counts, sums) = in_order(certification)?;
        let (counts, merged) = published(certification, counts)?;
        let findings = secrecy::silence(certification.findings, certification.sources, certification.mappings);
        let mut findings = secrecy::withhold(&findings, &merged);
        let mut told = told(certification, &counts)?;
        told.extend(rare_paths(certification, &sums));
        if !certification.provisional {
            told.extend(deputies::notes(
                certification.election,
                &certification.edition,
                certification.results,
                findings.iter(),
            ));
        }
        // The sum of a part could give away a station that is merged with one of another part.
        findings.retain(|finding| merged.is_empty() || !part_acts::has_figures(finding));
        findings.retain(|finding| !replaced::is_unchanged(finding, certification.results));
        findings.extend(told.iter().cloned());
        let secrecy = Secrecy { merged, min_ballots: certification.bounds().map(|(_, bound)| bound).collect() };
        let ordered = findings_csv::ordered(&findings, certification.acceptances);
        let findings = findings_csv::write(&ordered, Some(certification.election))?;
        let rejected = if secrecy.merged.is_empty() {
            rejected_csv::write(certification.set_aside)?
        } else {
            // A row that was not counted may hold the figures of a station in a merged row, and need not name it as others do.
            let without_text = |row: &SetAside| SetAside { row: String::new(), ..row.clone() };
            rejected_csv::write(&certification.set_aside.iter().map(without_text).collect::<Vec<_>>())?
        };
        let mut sources = certification.sources.to_vec();
        sources.sort();
        if !secrecy.merged.is_empty() {
            secrecy::withhold_digests(&mut sources);
        }
        let inputs = digest::list_of(&sources);
        let rows_set_aside = u64::try_from(certification.set_aside.len()).unwrap_or(u64::MAX);
        let correct = |made| {
            let (election, edition) = (certification.election, certification.edition.law());
            Corrections::by(made, election, &sums, certification.decisions, edition.as_deref())
        };
        let corrections = certification.corrections.map(correct).transpose()?;
        let record = Record {
            format: FORMAT.to_owned(),
            program: certification.program.clone(),
            provisional: certification.provisional,
            election: certification.election.clone(),
            edition: certification.edition.clone(),
            sums,
            expected: certification.expected.to_vec(),
            roots: Vec::new(),
            secrecy,
            decisions: certification.decisions.to_vec(),
            results: certification.results.to_vec(),
            closeness: Vec::new(),
            certainty: Vec::new(),
            findings: findings_csv::in_short(&ordered, rows_set_aside),
            acceptances: certification.acceptances.to_vec(),
            commission: certification.commission.cloned(),
            replaces: certification.replaces.map(str::to_owned),
            previous: certification.previous.cloned(),
            corrections,
            sources,
            mappings: certification.mappings.to_vec(),
            digests: Digests {
                results_csv: String::new(),
                findings_csv: digest::sha256(&findings),
                rejected_csv: digest::sha256(&rejected),
                inputs_sha256: digest::sha256(&inputs),
            },
            renewed_from: None,
        };
        Self::with_stations(
            record,
            told,
            &counts,
            shared,
            vec![("findings.csv", findings), ("inputs.sha256", inputs), ("rejected.csv", rejected)],
        )
    }

    /// Completes a record and its `files` with all that is made of the rows of stations.
    fn with_stations(
        mut record: Record,
        told: Vec<Finding>,
        counts: &[Cow<ContestCount>],
        shared: Option<SharedCounts>,
        mut files: Vec<(&'static str, Vec<u8>)>,
    ) -> Result<Self, Error> {
        let published = counts.iter().map(|count| &raw const **count);
        let shared = shared.filter(|shared| published.eq((**shared).as_ref().iter().map(std::ptr::from_ref)));
        // The rows of the stations are written three times, and that takes longer than all else.
        let (stations, (results, roots)) = rayon::join(
            || html::stations(&record, counts),
            || {
                rayon::join(
                    || results(&record, counts, shared.is_none()),
                    || tree::roots(&record.election, counts, &record.secrecy.merged),
                )
            },
        );
        let ((sha256, results), roots, stations) = (results?, roots?, stations?);
        record.roots = roots;
        record.digests.results_csv.clone_from(&sha256);
        if let Some(edition) = &record.edition.law() {
            (record.closeness, record.certainty) = record.nearness(edition);
        }
        let bytes = record.to_bytes()?;
        let page = html::render_with(&record, stations.clone(), &[])?;
        files.extend([
            ("record.json", bytes),
            ("report.html", page),
            ("verify.html", SECOND_PROGRAM.as_bytes().to_vec()),
        ]);
        let mut bundle = Bundle::seal_with(&ELECTION, files, (RESULTS, sha256));
        if let Some(results) = results {
            bundle.files = with_results(bundle.files, results);
        }
        Ok(Self { record, told, stations, bundle, rows: shared.map(|counts| Rows { counts, files: OnceLock::new() }) })
    }

    /// The record.
    pub fn record(&self) -> &Record {
        &self.record
    }

    /// The findings that are known only with the result: rows that tell how somebody voted, and the deputies of lists.
    pub fn told(&self) -> &[Finding] {
        &self.told
    }

    /// The files by name, in the order of their names.
    pub fn files(&self) -> &[(&'static str, Vec<u8>)] {
        self.rows.as_ref().map_or(&self.bundle.files, |rows| rows.files(&self.record, &self.bundle))
    }

    /// The bytes of a file of the result.
    pub fn file(&self, name: &str) -> Option<&[u8]> {
        self.bundle.file(name).or_else(|| Some(&self.files().iter().find(|(file, _)| *file == name)?.1))
    }

    /// The page for whoever gets no other file of the result.
    pub fn page_alone(&self) -> Result<Vec<u8>, Error> {
        html::render_alone(&self.record, self.stations.clone())
    }

    /// The SHA-256 digest of `record.json`: the one number that stands for the whole result.
    pub fn record_sha256(&self) -> String {
        self.bundle.record_sha256()
    }
}

/// The page of a result that these members have signed, from its record and its `results.csv`.
pub(crate) fn page(record: &Record, results: &[u8], signed: &[Id]) -> Result<Vec<u8>, Error> {
    let counts =
        results_csv::read(results, record).map_err(|reason| Error::Document { file: "report.html", reason })?;
    html::render(record, &counts, signed)
}

/// The rows as they are published: those that tell how somebody voted are merged with others, where that is asked for.
fn published<'a>(
    certification: &Certification,
    counts: Vec<Cow<'a, ContestCount>>,
) -> Result<(Vec<Cow<'a, ContestCount>>, Vec<MergedRow>), Error> {
    if !certification.merge_small {
        return Ok((counts, Vec::new()));
    }
    let (mut rows, mut all) = (Vec::new(), Vec::new());
    for ((contest, bound), count) in certification.bounds().zip(counts) {
        let (count, mut merged) = secrecy::merge(contest, &count, bound, certification.together)
            .map_err(|_| Error::Overflow { contest: contest.id.to_string() })?;
        rows.push(Cow::Owned(count));
        all.append(&mut merged);
    }
    Ok((rows, all))
}

/// What the published rows still tell of how somebody voted.
fn told(certification: &Certification, counts: &[Cow<ContestCount>]) -> Result<Vec<Finding>, Error> {
    let mut findings = Vec::new();
    for ((contest, bound), count) in certification.bounds().zip(counts) {
        let found = secrecy::findings(contest, count, bound)
            .map_err(|_| Error::Overflow { contest: contest.id.to_string() })?;
        findings.extend(found.into_iter().map(|(row, finding)| finding.about(&contest.id).station(&row)));
    }
    Ok(findings)
}

/// A path that few ballots took may still show whoever bought a vote that it was cast.
fn rare_paths(certification: &Certification, sums: &[ContestSums]) -> Vec<Finding> {
    let of = |((contest, bound), sums): ((&Contest, u64), &ContestSums)| {
        let rare = sums.paths.values().flatten().filter(|path| path.ballots < bound).count() as u64;
        let finding = Finding::new(Code::RarePaths, Severity::Warning).about(&contest.id);
        (rare > 0).then(|| finding.with("paths", rare).with("bound", bound))
    };
    certification.bounds().zip(sums).filter_map(of).collect()
}

/// The counts in the order of the election's contests, with their sums. A contest without a count has no stations.
fn in_order<'a>(certification: &Certification<'a>) -> Result<(Vec<Cow<'a, ContestCount>>, Vec<ContestSums>), Error> {
    let election = certification.election;
    if let Some(stray) = certification.counts.iter().find(|count| election.contest(&count.contest).is_none()) {
        return Err(Error::DoesNotFit { contest: stray.contest.to_string(), constituency: String::new() });
    }
    let mut counts = Vec::new();
    let mut sums = Vec::new();
    for contest in &election.contests {
        let count = certification.counts.iter().find(|count| count.contest == contest.id);
        let none = || Cow::Owned(ContestCount { contest: contest.id.clone(), stations: Vec::new() });
        let count = count.map_or_else(none, Cow::Borrowed);
        for station in &count.stations {
            let ballot = contest.constituency(&station.constituency).map(|constituency| constituency.options.len());
            if ballot != Some(station.count.votes.len()) {
                let (contest, constituency) = (contest.id.to_string(), station.constituency.to_string());
                return Err(Error::DoesNotFit { contest, constituency });
            }
        }
        let mut sum = count.sums().map_err(|_| Error::Overflow { contest: contest.id.to_string() })?;
        if let Some(kept) = certification.paths.iter().find(|kept| kept.contest == contest.id) {
            sum.paths.clone_from(&kept.paths);
        }
        fits_a_record(contest, &sum)?;
        sums.push(sum);
        counts.push(count);
    }
    Ok((counts, sums))
}

/// Refuses a sum that no record holds, in words that lead to its protocols.
fn fits_a_record(contest: &Contest, sums: &ContestSums) -> Result<(), Error> {
    for (id, sum) in &sums.constituencies {
        let options = contest.constituency(id).map_or(&[][..], |constituency| &constituency.options);
        let votes = options.iter().zip(&sum.votes).map(|(option, votes)| (say!("votes for `{}`", option.id), *votes));
        let accounts = sum.accounts.iter().map(|(account, figure)| (say!("`{}`", account.name()), figure.sum));
        if let Some((figure, number)) = votes.chain(accounts).find(|(_, number)| *number > LARGEST) {
            let at = say!("the sum of {figure} in contest `{}`, constituency `{id}`,", contest.id);
            return Err(Error::NumberTooLarge { at, number: number.to_message() });
        }
    }
    Ok(())
}

/// Makes the documents of a certification and puts them into the folder `out`.
///
/// A former result there is replaced; anything else is left alone and is an error.
pub fn write(out: &Path, certification: &Certification) -> Result<Written, Error> {
    Documents::of(certification)?.write(out)
}

/// What the results in two folders tell together, as [`Documents::disclosed_with`] says it.
pub(crate) fn disclosed(former: &Path, out: &Path) -> Result<Option<Disclosed>, Error> {
    match record_at(out) {
        Ok(record) => {
            let results = result_file(&out.join(RESULTS))?;
            disclosed_by(former, &record, || &results)
        }
        Err(_) => Ok(None),
    }
}

fn disclosed_by<'r>(
    former: &Path,
    record: &Record,
    results: impl FnOnce() -> &'r [u8],
) -> Result<Option<Disclosed>, Error> {
    let Ok(before) = record_at(former) else { return Ok(None) };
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
    /// The stations whose ballots the result in the folder `out` and this one tell together, though one of them hides them; with what stood in one row
    /// there. Nothing where there is no result of the same election.
    pub fn disclosed_with(&self, out: &Path) -> Result<Option<Disclosed>, Error> {
        disclosed_by(out, &self.record, || self.file(RESULTS).unwrap_or_default())
    }

    /// Puts the documents into the folder `out`, as [`write()`] does.
    pub fn write(&self, out: &Path) -> Result<Written, Error> {
        let (Some(rows), Record { election, sums, digests, .. }) = (&self.rows, &self.record) else {
            return self.bundle.write(out);
        };
        let make = &|out: Pieces| results_csv::write_in_pieces(election, (*rows.counts).as_ref(), sums, out);
        self.bundle.write_with(out, Some(&Streamed { name: RESULTS, sha256: &digests.results_csv, make }))
    }

    /// The refusal that [`write`](Self::write) would give for what is in `out`.
    #[doc(hidden)]
    pub fn may_write(&self, out: &Path) -> Result<(), Error> {
        self.bundle.replaces(out).map(drop)
    }
}
