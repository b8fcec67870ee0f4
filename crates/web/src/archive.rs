//! Packs and unpacks folders as ZIP archives, because a browser can only save single files.

use std::io::{self, BufReader, BufWriter, Read, Write};

use saylau_sources::input::InputPath;
use saylau_sources::opening::MAX_TEXT_BYTES;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipArchive, ZipWriter};

use crate::host::{Host, Sink};

/// The size of the I/O buffers. It is large because each call to the host is slow.
const BUFFER_BYTES: usize = 1 << 20;

/// The maximum ratio of unpacked to packed size. It protects against ZIP bombs.
const MAX_COMPRESSION_RATIO: u64 = 250;

/// The files that identify the folder of a result, an audit or an election.
const FOLDER_MARKERS: [&str; 3] = ["record.json", "audit.json", "election.toml"];

/// Writes `files` to `FOLDER.zip` under the given names. If `is_private` is set, only their owner may read them.
pub(crate) fn pack(host: &dyn Host, folder: &str, files: &[(InputPath, String)], is_private: bool) -> io::Result<()> {
    let options = SimpleFileOptions::default()
        .compression_method(CompressionMethod::Deflated)
        .compression_level(Some(2))
        .unix_permissions(if is_private { 0o600 } else { 0o644 });
    let mut archive = ZipWriter::new_stream(BufWriter::with_capacity(BUFFER_BYTES, Sink(host)));
    for (path, name) in files {
        let is_large = path.length().is_some_and(|length| length > u64::from(u32::MAX / 2));
        archive.start_file(format!("{folder}/{name}"), options.large_file(is_large))?;
        io::copy(&mut BufReader::with_capacity(BUFFER_BYTES, path.open()?), &mut archive)?;
    }
    archive.finish()?.flush()?;
    host.finish(&format!("{folder}.zip"));
    Ok(())
}

/// Writes a small archive. It is built in memory so that each size precedes its file, as some spreadsheets require.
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

/// Extracts an archive that contains a result or an election. Does nothing for other archives, which contain votes.
pub(crate) fn unpack(host: &dyn Host, path: &InputPath) -> io::Result<()> {
    let Ok(mut archive) = ZipArchive::new(BufReader::new(path.open()?)) else { return Ok(()) };
    let mut names = Vec::new();
    for index in 0..archive.len() {
        let file = archive.by_index_raw(index)?;
        names.extend(file.is_file().then(|| (index, String::from_utf8_lossy(file.name_raw()).replace('\\', "/"))));
    }
    if !names.iter().any(|(_, name)| name.rsplit('/').next().is_some_and(|last| FOLDER_MARKERS.contains(&last))) {
        return Ok(());
    }
    let mut remaining = path.length().unwrap_or(0).saturating_mul(MAX_COMPRESSION_RATIO).max(MAX_TEXT_BYTES);
    for (index, name) in names {
        let mut file = BufReader::with_capacity(BUFFER_BYTES, archive.by_index(index)?.take(remaining + 1));
        remaining = remaining.checked_sub(io::copy(&mut file, &mut Sink(host))?).ok_or(io::ErrorKind::FileTooLarge)?;
        host.finish(&name);
    }
    Ok(())
}
