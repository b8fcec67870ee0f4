//! Collects what a result is written from.

use saylau_ingest::Decided;
use saylau_record::certification::Certification;
use saylau_record::error::Error;
use saylau_record::previous::Previous;
use saylau_record::record::Edition;
use saylau_record::release::PROGRAM;

/// Returns the input for certifying an election, or for publishing a provisional result if `provisional` is set.
/// `previous` is the result of an earlier election to compare with.
///
/// # Errors
///
/// Returns an error if the edition's parameters cannot be serialised to canonical JSON.
pub fn certification<'a>(
    decided: &'a Decided,
    previous: Option<&'a Previous>,
    provisional: bool,
) -> Result<Certification<'a>, Error> {
    let loaded = &decided.loaded;
    Ok(Certification {
        election: &loaded.election,
        edition: Edition::of(decided.edition())?,
        counts: &loaded.counts,
        paths: decided.sums(),
        expected: &loaded.expected,
        results: decided.results(),
        lists: &loaded.lists,
        parts: &loaded.parts,
        earlier: loaded.earlier.as_ref(),
        findings: &loaded.findings,
        acceptances: &loaded.acceptances,
        set_aside: &loaded.set_aside,
        sources: &loaded.sources,
        mappings: &loaded.mappings,
        decisions: &loaded.decisions,
        commission: loaded.commission.as_ref(),
        corrections: loaded.corrections.as_deref(),
        secrecy: loaded.secrecy.clone(),
        replaces: loaded.replaces.as_deref(),
        previous,
        completes: None,
        provisional,
        program: PROGRAM.to_owned(),
    })
}
