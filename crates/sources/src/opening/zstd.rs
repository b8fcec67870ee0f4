//! Decompresses `zstd` data with multiple frames, including skippable ones.

use std::io::{self, Read};

use ruzstd::decoding::errors::{FrameDecoderError, ReadFrameHeaderError};
use ruzstd::decoding::{BlockDecodingStrategy, FrameDecoder};
use saylau_i18n::message::msg;

use super::bounded::limit_exceeded;

/// A reader over all frames of a file.
pub(super) struct Frames<R> {
    source: R,
    decoder: FrameDecoder,
    /// Whether a frame is partly read.
    inside: bool,
    ended: bool,
    /// The maximum declared size of a frame.
    most: u64,
}

impl<R: Read> Frames<R> {
    /// Creates a reader that rejects frames of more than `most` bytes.
    pub(super) fn new(source: R, most: u64) -> Self {
        Self { source, decoder: FrameDecoder::new(), inside: false, ended: false, most }
    }

    /// Advances to the next data frame or to the end.
    fn begin(&mut self) -> io::Result<()> {
        let mut first = Vec::new();
        if (&mut self.source).take(1).read_to_end(&mut first)? == 0 {
            self.ended = true;
            return Ok(());
        }
        match self.decoder.init(first.as_slice().chain(&mut self.source)) {
            Ok(()) if self.decoder.content_size() > self.most => Err(limit_exceeded(self.most)),
            Ok(()) => {
                self.inside = true;
                Ok(())
            }
            Err(FrameDecoderError::ReadFrameHeaderError(ReadFrameHeaderError::SkipFrame { length, .. })) => {
                let length = u64::from(length);
                if io::copy(&mut (&mut self.source).take(length), &mut io::sink())? < length {
                    return Err(io::ErrorKind::UnexpectedEof.into());
                }
                Ok(())
            }
            Err(error) => Err(to_io_error(error)),
        }
    }
}

impl<R: Read> Read for Frames<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while !buffer.is_empty() && !self.ended {
            if !self.inside {
                self.begin()?;
                continue;
            }
            while self.decoder.can_collect() == 0 && !self.decoder.is_finished() {
                self.decoder
                    .decode_blocks(&mut self.source, BlockDecodingStrategy::UptoBlocks(1))
                    .map_err(to_io_error)?;
            }
            let read = self.decoder.read(buffer)?;
            if read > 0 {
                return Ok(read);
            }
            self.inside = false;
            // The checksum is optional.
            let stored = self.decoder.get_checksum_from_data();
            if stored.is_some() && stored != self.decoder.get_calculated_checksum() {
                return Err(io::Error::new(io::ErrorKind::InvalidData, msg!("zstd-checksum-mismatch")));
            }
        }
        Ok(0)
    }
}

/// Returns the underlying I/O error, or else the decoder's error.
#[allow(clippy::needless_pass_by_value, reason = "passed to `map_err`")]
fn to_io_error(error: FrameDecoderError) -> io::Error {
    let mut cause: Option<&(dyn std::error::Error + 'static)> = Some(&error);
    while let Some(inner) = cause {
        if let Some(inner) = inner.downcast_ref::<io::Error>() {
            return match inner.raw_os_error() {
                Some(code) => io::Error::from_raw_os_error(code),
                None => inner.kind().into(),
            };
        }
        cause = inner.source();
    }
    io::Error::new(io::ErrorKind::InvalidData, error.to_string())
}

#[cfg(test)]
mod tests {
    use ruzstd::encoding::{CompressionLevel, compress_to_vec};
    use saylau_testing::Like;

    use super::*;

    fn unpack(bytes: &[u8]) -> io::Result<Vec<u8>> {
        let mut text = Vec::new();
        Frames::new(bytes, 1 << 20).read_to_end(&mut text)?;
        Ok(text)
    }

    fn frame(text: &str) -> Vec<u8> {
        compress_to_vec(text.as_bytes(), CompressionLevel::Fastest)
    }

    #[test]
    fn frames_are_concatenated() {
        let nothing = b"\x50\x2a\x4d\x18\x03\0\0\0xyz".to_vec();
        let long = "17,4\n".repeat(100_000);
        let all = [nothing.clone(), frame("a,b\n"), frame(""), nothing, frame(&long)].concat();
        assert_eq!(unpack(&all).unwrap(), format!("a,b\n{long}").into_bytes());
    }

    #[test]
    fn oversized_frame_is_rejected() {
        // The descriptor declares an eight-byte length, here 2^40. The window has the same size, and no data follows.
        let frame = [&b"\x28\xb5\x2f\xfd\xc0\x00"[..], &(1_u64 << 40).to_le_bytes()].concat();
        assert!(unpack(&frame).unwrap_err().to_string().contains_like("@file-too-large(most=1048576)"));
    }

    #[test]
    fn checksum_is_verified_if_present() {
        let whole = frame("a,b\n17,4\n");
        for at in whole.len() - 4..whole.len() {
            let mut broken = whole.clone();
            broken[at] ^= 1;
            assert!(unpack(&broken).unwrap_err().to_string().contains_like("@zstd-checksum-mismatch()"), "{at}");
        }
        // The third bit of the frame descriptor is the checksum flag.
        let mut without = whole[..whole.len() - 4].to_vec();
        without[4] &= !4;
        assert_eq!(unpack(&without).unwrap(), b"a,b\n17,4\n");
    }

    #[test]
    fn truncation_anywhere_is_error() {
        let whole = [frame("a,b\n17,4\n"), b"\x50\x2a\x4d\x18\x03\0\0\0xyz".to_vec()].concat();
        let first = frame("a,b\n17,4\n").len();
        for end in (1..whole.len()).filter(|end| *end != first) {
            assert!(unpack(&whole[..end]).is_err(), "{end}");
        }
        assert!(unpack(b"\x28\xb5\x2f\xfdnonsense").is_err());
        assert!(unpack(&[whole, b"more".to_vec()].concat()).is_err());
    }
}
