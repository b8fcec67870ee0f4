//! Copies input that can be read only once, such as standard input, to a temporary folder.

use std::env;
use std::fs::File;
use std::io::{self, Read};

use saylau_i18n::message::msg;
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::input::{Entry, InputPath};
use saylau_sources::opening::explain;
use tempfile::TempDir;

/// Returns `true` if `path` can be read only once, like standard input or a pipe. Metadata errors are ignored here and
/// reported when the file is opened.
fn is_pipe(path: &InputPath) -> bool {
    (path.as_os_str() == "-" && path.is_on_disk()) || path.metadata().is_ok_and(|(entry, _)| entry == Entry::Other)
}

/// Returns paths that can be read repeatedly: each pipe is replaced with a copy in the temporary folder `piped`.
pub(crate) fn buffer_pipes(paths: &[InputPath], piped: &mut Option<TempDir>) -> Result<Vec<InputPath>, Error> {
    paths.iter().map(|path| if is_pipe(path) { buffer(path, piped) } else { Ok(path.clone()) }).collect()
}

fn buffer(path: &InputPath, piped: &mut Option<TempDir>) -> Result<InputPath, Error> {
    let copies = match piped {
        Some(copies) => copies,
        None => {
            piped.insert(tempfile::tempdir().map_err(|error| explain(&env::temp_dir().display().to_string(), error))?)
        }
    };
    let name = path.display().to_string();
    let (mut from, file_name): (Box<dyn Read>, _) = if name == "-" {
        (Box::new(io::stdin().lock()), "standard-input".as_ref())
    } else {
        (Box::new(path.open().map_err(|error| explain(&name, error))?), path.file_name().unwrap_or("pipe".as_ref()))
    };
    let copy = copies.path().join(file_name);
    File::create_new(&copy).and_then(|mut to| io::copy(&mut from, &mut to)).map_err(|error| {
        Error::new(ErrorKind::Unreadable, name, msg!("temporary-copy-failed", error)).help(msg!("hint-temporary-space"))
    })?;
    Ok(path.store().at(copy))
}
