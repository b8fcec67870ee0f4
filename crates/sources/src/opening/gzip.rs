//! Decompresses multi-member `gzip` files. Trailing zeros, with which tapes and some programs pad the last block, are
//! allowed.

use std::io::{self, BufRead, BufReader, Read};

use flate2::bufread::GzDecoder;

/// A reader over all members. It holds `None` after the end of the file.
pub(super) struct Gzip<R>(Option<GzDecoder<BufReader<R>>>);

impl<R: Read> Gzip<R> {
    pub(super) fn new(source: R) -> Self {
        Self(Some(GzDecoder::new(BufReader::with_capacity(1 << 16, source))))
    }
}

impl<R: Read> Read for Gzip<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while let Some(member) = &mut self.0 {
            let read = member.read(buffer)?;
            if read > 0 || buffer.is_empty() {
                return Ok(read);
            }
            let has_more = has_more(member.get_mut())?;
            self.0 = if has_more { self.0.take().map(|member| GzDecoder::new(member.into_inner())) } else { None };
        }
        Ok(0)
    }
}

/// Returns whether another member follows. Zeros are accepted only at the end of the file, because elsewhere they may
/// indicate lost data.
fn has_more(rest: &mut impl BufRead) -> io::Result<bool> {
    if rest.fill_buf()?.first().is_some_and(|first| *first != 0) {
        return Ok(true);
    }
    for byte in rest.bytes() {
        if byte? != 0 {
            return Err(io::ErrorKind::InvalidData.into());
        }
    }
    Ok(false)
}

#[cfg(test)]
mod tests {
    use flate2::Compression;
    use flate2::read::GzEncoder;

    use super::*;

    fn member(text: &str) -> Vec<u8> {
        let mut bytes = Vec::new();
        GzEncoder::new(text.as_bytes(), Compression::fast()).read_to_end(&mut bytes).unwrap();
        bytes
    }

    fn unpack(parts: &[&[u8]]) -> Option<String> {
        io::read_to_string(Gzip::new(parts.concat().as_slice())).ok()
    }

    #[test]
    fn only_zeros_may_trail() {
        let (one, two) = (member("a,b\n"), member("1,2\n"));
        for zeros in [0, 1, 512, 200_000] {
            assert_eq!(unpack(&[&one, &two, &vec![0; zeros]]).as_deref(), Some("a,b\n1,2\n"));
        }
        assert_eq!(unpack(&[&one, &[0; 512], &two]), None);
        assert_eq!(unpack(&[&one, b"3,4\n"]), None);
        for cut in 1..two.len() - 4 {
            assert_eq!(unpack(&[&one, &two[..cut], &[0; 512]]), None, "{cut}");
        }
    }
}
