//! `saylau._native`, the compiled part of the Python package. It passes inputs and options to the `saylau` library, and
//! holds no lock of the interpreter while that works. `package/saylau` has the functions that users call.
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.

#![cfg(feature = "python")]

mod count;
mod error;
mod job;
mod worker;

use std::collections::BTreeMap;
use std::path::PathBuf;

use pyo3::prelude::*;
use pyo3::pybacked::PyBackedBytes;
use saylau::{Files, Input};

use crate::count::{Count, Counted};
use crate::job::{Job, Lang};

#[pyfunction]
fn tally(py: Python, job: Job) -> PyResult<Count> {
    let (lang, election) = (job.lang, job.into_election());
    let tally = worker::read(py, move || election.tally())?.map_err(|error| error::raise(&error, lang))?;
    Ok(Count::new(Counted::Tally(Box::new(tally)), lang))
}

#[pyfunction]
fn certify(py: Python, job: Job, out: Option<PathBuf>) -> PyResult<Count> {
    let (lang, election) = (job.lang, job.into_election());
    let result = match out {
        None => worker::read(py, move || election.certify())?,
        Some(out) => {
            let folder = out.clone();
            let counted = worker::read(py, move || election.count_to_write(Some(&folder))?.into_result())?;
            let result = counted.map_err(|error| error::raise(&error, lang))?;
            worker::write(py, move || result.write_to(out).map(|()| result))?
        }
    };
    Ok(Count::new(Counted::Result(Box::new(result.map_err(|error| error::raise(&error, lang))?)), lang))
}

/// Returns whether the result passed, the report of the checks, and the digest of the record.
#[pyfunction]
fn verify(
    py: Python,
    files: BTreeMap<String, PyBackedBytes>,
    inputs: Option<PathBuf>,
    lang: Lang,
) -> PyResult<(bool, String, Option<String>)> {
    let verification = worker::read(py, move || {
        let files: Files = files.into_iter().map(|(name, bytes)| (name, bytes.to_vec())).collect();
        inputs.map_or_else(|| saylau::verify(&files), |inputs| saylau::verify_with_inputs(&files, &Input::path(inputs)))
    })?;
    let verification = verification.map_err(|error| error::raise(&error, lang))?;
    Ok((verification.passed(), verification.text(lang.0), verification.record_sha256().map(str::to_owned)))
}

#[pymodule(name = "_native")]
mod native {
    #[pymodule_export]
    use super::{Count, certify, error::Answer, tally, verify};

    #[pymodule_export]
    const VERSION: &str = env!("CARGO_PKG_VERSION");
}
