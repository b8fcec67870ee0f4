//! Folders as ZIP archives, for a browser saves only single files.

use std::io::{self, BufReader, BufWriter, Read, Write};

use saylau_sources::input::InputPath;
use saylau_sources::opening::MOST_TEXT;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipArchive, ZipWriter};

use crate::host::{Host, Sink};

/// Every call of the host has its price, so bytes go in pieces of this size.
const PIECE: usize = 1 << 20;

/// An archive that unpacks to more than so many times its length is made to fill the memory.
const MOST_TIMES: u64 = 250;

/// The files that mark the folder of a result, of an audit and of an election.
const MARKS: [&str; 3] = ["record.json", "audit.json", "election.toml"];

/// Makes `FOLDER.zip` of files with their names in the folder. Private ones unpack readable by their owner alone.
pub(crate) fn pack(host: &dyn Host, folder: &str, files: &[(InputPath, String)], is_private: bool) -> io::Result<()> {
    let options = SimpleFileOptions::default()
        .compression_method(CompressionMethod::Deflated)
        .compression_level(Some(2))
        .unix_permissions(if is_private { 0o600 } else { 0o644 });
    let mut archive = ZipWriter::new_stream(BufWriter::with_capacity(PIECE, Sink(host)));
    for (path, name) in files {
        let is_large = path.length().is_some_and(|length| length > u64::from(u32::MAX / 2));
        archive.start_file(format!("{folder}/{name}"), options.large_file(is_large))?;
        io::copy(&mut BufReader::with_capacity(PIECE, path.open()?), &mut archive)?;
    }
    archive.finish()?.flush()?;
    host.finish(&format!("{folder}.zip"));
    Ok(())
}

/// Makes a small archive in memory, so that each length stands before its file: some spreadsheets open no other.
pub(crate) fn pack_texts(host: &dyn Host, name: &str, texts: &[(String, String)]) -> io::Result<()> {
    let mut archive = ZipWriter::new(io::Cursor::new(Vec::new()));
    for (name, text) in texts {
        archive.start_file(name, SimpleFileOptions::default().compression_method(CompressionMethod::Deflated))?;
        archive.write_all(text.as_bytes())?;
    }
    host.write(archive.finish()?.get_ref());
    host.finish(name);
    Ok(())
}

/// Makes the files of an archive that holds a result or an election. Any other is left as it is, to be counted.
pub(crate) fn unpack(host: &dyn Host, path: &InputPath) -> io::Result<()> {
    let Ok(mut archive) = ZipArchive::new(BufReader::new(path.open()?)) else { return Ok(()) };
    let mut names = Vec::new();
    for index in 0..archive.len() {
        let file = archive.by_index_raw(index)?;
        names.extend(file.is_file().then(|| (index, String::from_utf8_lossy(file.name_raw()).replace('\\', "/"))));
    }
    if !names.iter().any(|(_, name)| name.rsplit('/').next().is_some_and(|last| MARKS.contains(&last))) {
        return Ok(());
    }
    let mut left = path.length().unwrap_or(0).saturating_mul(MOST_TIMES).max(MOST_TEXT);
    for (index, name) in names {
        let mut file = BufReader::with_capacity(PIECE, archive.by_index(index)?.take(left + 1));
        left = left.checked_sub(io::copy(&mut file, &mut Sink(host))?).ok_or(io::ErrorKind::FileTooLarge)?;
        host.finish(&name);
    }
    Ok(())
}
