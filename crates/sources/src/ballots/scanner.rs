//! Finds the separators in a window of bytes, 64 bytes at a time.
//!
//! All implementations produce the same positions. Each 64-byte word is classified into bit masks, with bit 0 for the
//! first byte. Quoted regions are found by a prefix XOR of the quote mask, so words without quotes pay nothing for
//! them. Positions are 16-bit offsets from an origin chosen by the caller, so the positions of a typical word fit in
//! half a cache line.
//!
//! There are two kinds of `unsafe` code: calls to functions that require CPU features detected at run time, and loads
//! and stores through pointers into arrays whose length is fixed by their type.
#![allow(unsafe_code)]

#[cfg(target_arch = "x86_64")]
use std::arch::x86_64::{_MM_HINT_T0, _mm_prefetch};

use super::settings::Scanner;

/// The number of bytes classified at once. This many bytes must also be readable past the end of a window.
pub(super) const WORD: usize = 64;

/// The instruction set used for scanning.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Instructions {
    #[cfg(target_arch = "x86_64")]
    Avx512,
    #[cfg(target_arch = "x86_64")]
    Avx2,
    Portable,
}

impl Instructions {
    /// Returns the best instruction set that the CPU supports and `scanner` allows.
    pub(super) fn detect(scanner: Scanner) -> Self {
        #[cfg(target_arch = "x86_64")]
        {
            let avx512 = is_x86_feature_detected!("avx512f")
                && is_x86_feature_detected!("avx512bw")
                && is_x86_feature_detected!("avx512vbmi2")
                && is_x86_feature_detected!("pclmulqdq")
                && is_x86_feature_detected!("popcnt");
            let avx2 = is_x86_feature_detected!("avx2")
                && is_x86_feature_detected!("bmi1")
                && is_x86_feature_detected!("pclmulqdq")
                && is_x86_feature_detected!("popcnt");
            match scanner {
                Scanner::Fastest if avx512 => return Self::Avx512,
                Scanner::Fastest | Scanner::Avx2 if avx2 => return Self::Avx2,
                _ => {}
            }
        }
        let _ = scanner;
        Self::Portable
    }
}

/// The quote state carried from one window to the next.
#[derive(Clone, Copy, Debug)]
pub(super) struct Carry {
    /// All ones inside a quoted cell, and zero otherwise.
    inside: u64,
    /// 1 if a quote in the next byte may open a cell or be the second of a doubled quote, and 0 otherwise.
    may_open: u64,
}

impl Carry {
    /// The state at the start of a record.
    pub(super) const RECORD: Self = Self { inside: 0, may_open: 1 };
}

/// A summary of a scanned window.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent")]
pub(super) struct WindowSummary {
    /// The number of separators written, which are the unquoted delimiters and line feeds.
    pub separators: usize,
    /// The number of unquoted line feeds.
    pub rows: usize,
    /// The total number of line feeds.
    pub lines: usize,
    /// Whether the window contains a quote or starts inside quotes.
    pub quoted: bool,
    /// Whether there is an unquoted carriage return.
    pub returns: bool,
    /// Whether there is an unquoted carriage return that is not followed by a line feed.
    pub lone_cr: bool,
    /// Whether there is a quote that neither opens nor closes a cell. If so, the positions are unreliable.
    pub stray_quote: bool,
}

/// The positions of the special bytes in a 64-byte word, as bit masks.
#[derive(Clone, Copy)]
struct Masks {
    delimiter: u64,
    feed: u64,
    cr: u64,
    quote: u64,
}

/// Prefetches `slice[at]` into the cache, if it exists.
#[inline(always)]
pub(crate) fn prefetch<T>(slice: &[T], at: usize) {
    #[cfg(target_arch = "x86_64")]
    if let Some(element) = slice.get(at) {
        // SAFETY: a prefetch does not dereference its pointer, which in any case points to a live element.
        unsafe { _mm_prefetch::<_MM_HINT_T0>(std::ptr::from_ref(element).cast()) };
    }
    #[cfg(not(target_arch = "x86_64"))]
    let _ = (slice, at);
}

/// The range of bytes to scan.
#[derive(Clone, Copy)]
pub(super) struct Span {
    pub from: usize,
    pub to: usize,
    /// The offset that positions are relative to. Must be at most [`super::view::REACH`] before `to`.
    pub origin: usize,
}

/// Writes the positions of the separators in a span of `data` to `out`, and returns a summary of the span.
///
/// `data` must extend [`WORD`] bytes past the span, and `out` must have room for one position per byte of the span plus
/// [`WORD`]. The contents of `out` after the last separator are unspecified.
pub(super) fn index(
    instructions: Instructions,
    data: &[u8],
    span: Span,
    delimiter: u8,
    carry: &mut Carry,
    out: &mut [u16],
) -> WindowSummary {
    match instructions {
        // SAFETY: this variant is constructed only after the required CPU features have been detected.
        #[cfg(target_arch = "x86_64")]
        Instructions::Avx512 => unsafe { x86::index_avx512(data, span, delimiter, carry, out) },
        // SAFETY: as above.
        #[cfg(target_arch = "x86_64")]
        Instructions::Avx2 => unsafe { x86::index_avx2(data, span, delimiter, carry, out) },
        Instructions::Portable => {
            index_with(data, span, carry, out, |word| classify(word, delimiter), prefix_xor, flatten)
        }
    }
}

/// Implements [`index`], generic over how a word is classified, quotes are tracked and positions are written.
#[inline(always)]
fn index_with(
    data: &[u8],
    Span { from, to, origin }: Span,
    carry: &mut Carry,
    out: &mut [u16],
    classify: impl Fn(&[u8; WORD]) -> Masks,
    prefix_xor: impl Fn(u64) -> u64,
    flatten: impl Fn(u64, u16, &mut [u16; WORD]),
) -> WindowSummary {
    let mut found = WindowSummary::default();
    let Carry { mut inside, mut may_open } = *carry;
    let (mut stray, mut lone, mut quoted_feeds) = (0, 0, 0);
    let mut at = from;
    while at < to {
        let Some(word) = data[at..].first_chunk::<WORD>() else { break };
        let live = if to - at < WORD { (1 << (to - at)) - 1 } else { u64::MAX };
        let Masks { mut delimiter, mut feed, mut cr, mut quote } = classify(word);
        (delimiter, feed, cr, quote) = (delimiter & live, feed & live, cr & live, quote & live);
        let special = delimiter | feed | cr | quote;
        if quote | inside != 0 {
            let within = prefix_xor(quote) ^ inside;
            stray |= quote & within & !(special << 1 | may_open);
            inside = if within >> 63 == 1 { u64::MAX } else { 0 };
            quoted_feeds += (feed & within).count_ones() as usize;
            (delimiter, feed, cr) = (delimiter & !within, feed & !within, cr & !within);
            found.quoted = true;
        }
        may_open = special >> 63;
        if cr != 0 {
            let next_is_feed = u64::from(data.get(at + WORD) == Some(&b'\n'));
            lone |= cr & !(feed >> 1 | next_is_feed << 63);
            found.returns = true;
        }
        let separators = delimiter | feed;
        found.rows += feed.count_ones() as usize;
        let Some(chunk) = out[found.separators..].first_chunk_mut::<WORD>() else { break };
        #[expect(clippy::cast_possible_truncation, reason = "the origin is less than 64 KiB before the end")]
        flatten(separators, at.wrapping_sub(origin) as u16, chunk);
        found.separators += separators.count_ones() as usize;
        at += WORD;
    }
    found.lines = found.rows + quoted_feeds;
    found.stray_quote = stray != 0;
    found.lone_cr = lone != 0;
    *carry = Carry { inside, may_open };
    found
}

/// Computes the prefix XOR: bit `i` of the result is the XOR of bits 0 to `i`. For a quote mask, this sets the bits
/// from each opening quote up to, but excluding, the closing quote.
fn prefix_xor(mut bits: u64) -> u64 {
    for shift in [1, 2, 4, 8, 16, 32] {
        bits ^= bits << shift;
    }
    bits
}

/// Finds the special bytes in a word.
fn classify(word: &[u8; WORD], delimiter: u8) -> Masks {
    Masks { delimiter: find(word, delimiter), feed: find(word, b'\n'), cr: find(word, b'\r'), quote: find(word, b'"') }
}

/// Returns a mask of the positions of `byte` in `word`, comparing 16 bytes at a time.
#[cfg(all(target_arch = "wasm32", target_feature = "simd128"))]
fn find(word: &[u8; WORD], byte: u8) -> u64 {
    use std::arch::wasm32::{u8x16_bitmask, u8x16_eq, u8x16_splat, u64x2};
    let pairs = word.as_chunks::<8>().0.as_chunks::<2>().0.iter().enumerate();
    pairs.fold(0, |found, (index, [low, high])| {
        let bytes = u64x2(u64::from_le_bytes(*low), u64::from_le_bytes(*high));
        found | u64::from(u8x16_bitmask(u8x16_eq(bytes, u8x16_splat(byte)))) << (index * 16)
    })
}

/// Returns a mask of the positions of `byte` in `word`, comparing eight bytes at a time.
#[cfg(not(all(target_arch = "wasm32", target_feature = "simd128")))]
fn find(word: &[u8; WORD], byte: u8) -> u64 {
    let chunks = word.as_chunks::<8>().0.iter().enumerate();
    chunks.fold(0, |found, (index, bytes)| found | equal_mask(u64::from_le_bytes(*bytes), byte) << (index * 8))
}

/// Returns an 8-bit mask in which bit `i` is set if byte `i` of `bytes` equals `byte`.
#[cfg(not(all(target_arch = "wasm32", target_feature = "simd128")))]
fn equal_mask(bytes: u64, byte: u8) -> u64 {
    const LOW: u64 = 0x7f7f_7f7f_7f7f_7f7f;
    let difference = bytes ^ (u64::from(byte) * 0x0101_0101_0101_0101);
    // Before the negation, a byte's top bit is clear only if the byte is zero. No carry crosses into the next byte.
    let zero = !(((difference & LOW) + LOW) | difference | LOW);
    // Gather the top bits of the eight bytes.
    (zero >> 7).wrapping_mul(0x0102_0408_1020_4080) >> 56
}

/// Writes the position of each set bit.
#[inline(always)]
fn flatten(mut mask: u64, base: u16, out: &mut [u16; WORD]) {
    let mut written = 0;
    while mask != 0 && written + 4 <= WORD {
        // Write four positions at a time without branching. Positions written past the last bit are never read.
        for slot in &mut out[written..written + 4] {
            #[expect(clippy::cast_possible_truncation, reason = "at most 64")]
            {
                *slot = base.wrapping_add(mask.trailing_zeros() as u16);
            }
            mask &= mask.wrapping_sub(1);
        }
        written += 4;
    }
}

#[cfg(target_arch = "x86_64")]
mod x86 {
    //! The x86-64 implementations.

    use std::arch::x86_64::{
        __m256i, __m512i, _mm_clmulepi64_si128, _mm_cvtsi64_si128, _mm_cvtsi128_si64, _mm_set1_epi8, _mm256_add_epi16,
        _mm256_cmpeq_epi8, _mm256_cvtepu8_epi16, _mm256_loadu_si256, _mm256_movemask_epi8, _mm256_set1_epi8,
        _mm256_set1_epi16, _mm256_storeu_si256, _mm512_add_epi16, _mm512_castsi512_si128, _mm512_castsi512_si256,
        _mm512_cmpeq_epi8_mask, _mm512_cvtepu8_epi16, _mm512_extracti64x4_epi64, _mm512_loadu_si512,
        _mm512_maskz_compress_epi8, _mm512_set1_epi8, _mm512_set1_epi16, _mm512_storeu_si512,
    };

    use super::{Carry, Masks, Span, WORD, WindowSummary, flatten, index_with};

    /// The numbers 0 to 63.
    static IOTA: [u8; WORD] = {
        let mut numbers = [0; WORD];
        let mut index = 0;
        while index < WORD {
            #[expect(clippy::cast_possible_truncation, reason = "below 64")]
            {
                numbers[index] = index as u8;
            }
            index += 1;
        }
        numbers
    };

    /// Computes the prefix XOR with a carry-less multiplication.
    #[target_feature(enable = "pclmulqdq")]
    fn prefix_xor(bits: u64) -> u64 {
        let product = _mm_clmulepi64_si128::<0>(_mm_cvtsi64_si128(bits.cast_signed()), _mm_set1_epi8(-1));
        _mm_cvtsi128_si64(product).cast_unsigned()
    }

    #[target_feature(enable = "avx512f,avx512bw,avx512vbmi2,pclmulqdq,popcnt")]
    pub(super) fn index_avx512(
        data: &[u8],
        span: Span,
        delimiter: u8,
        carry: &mut Carry,
        out: &mut [u16],
    ) -> WindowSummary {
        let delimiter = _mm512_set1_epi8(delimiter.cast_signed());
        let feed = _mm512_set1_epi8(b'\n'.cast_signed());
        let cr = _mm512_set1_epi8(b'\r'.cast_signed());
        let quote = _mm512_set1_epi8(b'"'.cast_signed());
        // SAFETY: the array contains the 64 bytes being loaded, and the load may be unaligned.
        let iota = unsafe { _mm512_loadu_si512(IOTA.as_ptr().cast()) };
        let classify = |word: &[u8; WORD]| {
            // SAFETY: the array contains the 64 bytes being loaded, and the load may be unaligned.
            let bytes = unsafe { _mm512_loadu_si512(word.as_ptr().cast()) };
            Masks {
                delimiter: _mm512_cmpeq_epi8_mask(bytes, delimiter),
                feed: _mm512_cmpeq_epi8_mask(bytes, feed),
                cr: _mm512_cmpeq_epi8_mask(bytes, cr),
                quote: _mm512_cmpeq_epi8_mask(bytes, quote),
            }
        };
        index_with(
            data,
            span,
            carry,
            out,
            classify,
            |bits| prefix_xor(bits),
            |mask, base, out| write_positions(mask, base, iota, out),
        )
    }

    /// Writes the position of each set bit.
    #[inline]
    #[target_feature(enable = "avx512f,avx512bw,avx512vbmi2,popcnt")]
    fn write_positions(mask: u64, base: u16, iota: __m512i, out: &mut [u16; WORD]) {
        let packed = _mm512_maskz_compress_epi8(mask, iota);
        let out = out.as_mut_ptr();
        // SAFETY: the array has room for 64 positions, at most 64 are stored, and the stores may be unaligned.
        unsafe {
            let base = base.cast_signed();
            let first = _mm256_cvtepu8_epi16(_mm512_castsi512_si128(packed));
            _mm256_storeu_si256(out.cast(), _mm256_add_epi16(first, _mm256_set1_epi16(base)));
            if mask.count_ones() > 16 {
                let base = _mm512_set1_epi16(base);
                let lanes = |half| _mm512_add_epi16(_mm512_cvtepu8_epi16(half), base);
                _mm512_storeu_si512(out.cast(), lanes(_mm512_castsi512_si256(packed)));
                _mm512_storeu_si512(out.add(32).cast(), lanes(_mm512_extracti64x4_epi64::<1>(packed)));
            }
        }
    }

    #[target_feature(enable = "avx2,bmi1,pclmulqdq,popcnt")]
    pub(super) fn index_avx2(
        data: &[u8],
        span: Span,
        delimiter: u8,
        carry: &mut Carry,
        out: &mut [u16],
    ) -> WindowSummary {
        let classify = |word: &[u8; WORD]| {
            let halves = halves(word);
            let find = |byte| find(halves, byte);
            Masks { delimiter: find(delimiter), feed: find(b'\n'), cr: find(b'\r'), quote: find(b'"') }
        };
        index_with(data, span, carry, out, classify, |bits| prefix_xor(bits), flatten)
    }

    #[inline]
    #[target_feature(enable = "avx2")]
    fn halves(word: &[u8; WORD]) -> (__m256i, __m256i) {
        let (low, high) = word.split_at(WORD / 2);
        // SAFETY: each half contains the 32 bytes being loaded, and the loads may be unaligned.
        unsafe { (_mm256_loadu_si256(low.as_ptr().cast()), _mm256_loadu_si256(high.as_ptr().cast())) }
    }

    /// Returns a mask of the positions of `byte` in the two halves of a word.
    #[inline]
    #[target_feature(enable = "avx2")]
    fn find((low, high): (__m256i, __m256i), byte: u8) -> u64 {
        let byte = _mm256_set1_epi8(byte.cast_signed());
        let bits = |half| u64::from(_mm256_movemask_epi8(_mm256_cmpeq_epi8(half, byte)).cast_unsigned());
        bits(low) | bits(high) << 32
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the instruction sets that this CPU supports.
    fn variants() -> Vec<Instructions> {
        [Scanner::Fastest, Scanner::Avx2, Scanner::Portable].map(Instructions::detect).to_vec()
    }

    /// Finds the unquoted separators one byte at a time.
    fn naive_separators(text: &[u8]) -> Vec<u16> {
        let mut quoted = false;
        let separates = |(at, byte): (usize, &u8)| {
            quoted ^= *byte == b'"';
            (!quoted && matches!(byte, b',' | b'\n')).then(|| u16::try_from(at).unwrap())
        };
        text.iter().enumerate().filter_map(separates).collect()
    }

    #[test]
    fn all_variants_match_naive_scan() {
        let cells = ["", "a", "\"b,\n\"\"c\"", "\"\"", "12345678901234567890", ",,,,", "\"\n\n\n\""];
        for seed in 0..200_usize {
            let cell = |at: usize| [cells[(seed * 7 + at * at) % cells.len()], [",", "\n", "\r\n"][at % 3]].concat();
            let text: String = (0..seed).map(cell).collect();
            let mut data = text.clone().into_bytes();
            data.extend_from_slice(&[b','; WORD]);
            for instructions in variants() {
                let (mut out, mut carry) = (vec![0; text.len() + WORD], Carry::RECORD);
                let span = Span { from: 0, to: text.len(), origin: 0 };
                let found = index(instructions, &data, span, b',', &mut carry, &mut out);
                assert_eq!(out[..found.separators], naive_separators(text.as_bytes()), "{instructions:?}");
                assert_eq!(found.lines, text.matches('\n').count());
                assert_eq!((found.stray_quote, found.lone_cr), (false, false));
            }
        }
    }

    #[test]
    fn detects_stray_quote_and_lone_cr() {
        let padding = "x".repeat(70);
        for (text, stray, lone) in
            [("a\"b", true, false), ("\"a\"", false, false), ("a\rb", false, true), ("a\r\n", false, false)]
        {
            let text = format!("{padding},{text}");
            let mut data = text.clone().into_bytes();
            data.extend_from_slice(&[0; WORD]);
            for instructions in variants() {
                let (mut out, mut carry) = (vec![0; text.len() + WORD], Carry::RECORD);
                let span = Span { from: 0, to: text.len(), origin: 0 };
                let found = index(instructions, &data, span, b',', &mut carry, &mut out);
                assert_eq!((found.stray_quote, found.lone_cr), (stray, lone), "{text:?} {instructions:?}");
            }
        }
    }

    #[test]
    fn positions_are_relative_to_origin() {
        let data = [b"xxx,xx\n".as_slice(), &[0; WORD]].concat();
        for instructions in variants() {
            let mut out = vec![0; 2 * WORD];
            let (span, mut carry) = (Span { from: 3, to: 7, origin: 2 }, Carry::RECORD);
            let found = index(instructions, &data, span, b',', &mut carry, &mut out);
            assert_eq!(out[..found.separators], [1, 4]);
        }
    }
}
