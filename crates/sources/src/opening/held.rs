//! Opens a text that its reader holds in memory, such as a table of totals.
//!
//! Parsed rows take several times the memory of their text, so the limit must be applied before they are parsed. Most
//! files state the length of their text. One that does not is measured once its text has proved to be long.

use std::io::{self, Read};

use super::{OpenSettings, Opened, explain, is_workbook, too_large};
use crate::error::Error;
use crate::input::InputPath;

/// A compressed text is measured after one part in this many of the limit. Shorter texts are unpacked only once.
const UNMEASURED_PARTS: u64 = 16;

impl InputPath {
    /// Like [`stream_to_count`](Self::stream_to_count), for a caller that holds the whole text or its rows in memory.
    /// The limit does not grow with the length of a compressed file.
    pub fn stream_to_hold(&self, name: &str, wanted: &OpenSettings) -> Result<Opened, Error> {
        let (most, wanted) = (wanted.max_text_bytes(), wanted.limited());
        if self.length() > Some(most) {
            return Err(too_large(name, most));
        }
        let opened = self.stream_to_count(name, &wanted)?;
        let read_as = opened.read_as.as_ref();
        if read_as.is_none_or(|read_as| read_as.container.is_none()) || is_workbook(read_as) {
            return Ok(opened);
        }
        let (path, name) = (self.clone(), name.to_owned());
        let measure = Some(move || path.read_to_limit(&name, &wanted));
        Ok(Opened { text: Box::new(Measured { text: opened.text, left: most / UNMEASURED_PARTS, measure }), ..opened })
    }

    /// Unpacks the file without keeping its text, and fails where a reader would.
    fn read_to_limit(&self, name: &str, wanted: &OpenSettings) -> Result<(), Error> {
        let mut opened = self.stream(name, wanted)?;
        opened.stamp.skip_digest();
        io::copy(&mut opened.text, &mut io::sink()).map(drop).map_err(|error| explain(name, error))
    }
}

/// A reader that calls `measure` once, after `left` bytes.
struct Measured<R, F> {
    text: R,
    left: u64,
    measure: Option<F>,
}

impl<R: Read, F: FnOnce() -> Result<(), Error>> Read for Measured<R, F> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.left == 0
            && let Some(measure) = self.measure.take()
        {
            measure().map_err(io::Error::other)?;
        }
        let read = self.text.read(buffer)?;
        self.left = self.left.saturating_sub(read as u64);
        Ok(read)
    }
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use flate2::Compression;
    use flate2::read::GzEncoder;
    use ruzstd::encoding::{CompressionLevel, compress_to_vec};

    use super::*;
    use crate::error::ErrorKind;
    use crate::input::Store;

    const PIECE: &str = "17,412,305\n";
    const PIECE_ROWS: usize = 20_000;
    const PIECES: usize = 20;
    const LENGTH: usize = PIECE.len() * PIECE_ROWS * PIECES;

    /// Returns files of several pieces, which therefore do not state the length of their text.
    fn packed() -> [Vec<u8>; 2] {
        let (text, mut gzip) = (PIECE.repeat(PIECE_ROWS), Vec::new());
        GzEncoder::new(text.as_bytes(), Compression::fast()).read_to_end(&mut gzip).unwrap();
        [gzip, compress_to_vec(text.as_bytes(), CompressionLevel::Fastest)].map(|piece| piece.repeat(PIECES))
    }

    /// Returns how many bytes of text the reader gets, and the error that ends them.
    fn read(file: Vec<u8>, most: usize) -> (usize, Option<ErrorKind>) {
        let path = Store::new([], false).with(Path::new("t"), file).at("t");
        let (wanted, mut text) = (OpenSettings { max_bytes: Some(most as u64), ..OpenSettings::default() }, Vec::new());
        let read = path
            .stream_to_hold("t", &wanted)
            .and_then(|mut opened| opened.text.read_to_end(&mut text).map_err(|error| explain("t", error)));
        (text.len(), read.err().map(|error| error.kind()))
    }

    #[test]
    fn text_past_the_limit_is_refused_before_most_of_it_is_held() {
        for file in packed().into_iter().chain([PIECE.repeat(PIECE_ROWS * PIECES).into_bytes()]) {
            assert_eq!(read(file.clone(), LENGTH), (LENGTH, None));
            let (held, error) = read(file, LENGTH - 1);
            assert_eq!(error, Some(ErrorKind::TooLarge));
            assert!(held < LENGTH / 4, "{held}");
        }
    }

    #[test]
    fn default_limit_does_not_grow_with_the_file() {
        // A frame that declares 600 MiB, in a file so long that a stream of ballots may have as much.
        let mut file = [&b"\x28\xb5\x2f\xfd\xc0\x00"[..], &(600_u64 << 20).to_le_bytes()].concat();
        file.resize(3 << 20, 0);
        let path = Store::new([], false).with(Path::new("t"), file).at("t");
        let error = path.stream_to_hold("t", &OpenSettings::default()).err().unwrap();
        assert_eq!(error.kind(), ErrorKind::TooLarge);
    }
}
