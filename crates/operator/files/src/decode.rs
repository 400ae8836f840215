//! Converts bytes to text, decompressing gzip and detecting UTF-8 or UTF-16 (common on Windows). Input
//! arrives in chunks of any size, and only one chunk is held in memory at a time.

use crate::Refused;
use flate2::write::MultiGzDecoder;
use std::io::Write;

/// The signatures of common binary formats, each with advice on what to do instead.
const BINARY_FORMATS: [(&[u8], &str); 11] = [
    (b"PK\x03\x04", "a zip archive or an office document; extract it and use the text files inside"),
    (b"\x28\xb5\x2f\xfd", "compressed with zstd; decompress it first with “zstd -d FILE”"),
    (b"\xfd7zXZ\0", "compressed with xz; decompress it first with “unxz FILE”"),
    (b"BZh", "compressed with bzip2; decompress it first with “bunzip2 FILE”"),
    (b"7z\xbc\xaf", "a 7z archive; extract it and use the text files inside"),
    (b"LPKSHHRH", "a binary journal file; convert it first with “journalctl --file FILE -o short-iso”"),
    (b"%PDF", "a PDF; save it as plain text first"),
    (b"\x89PNG", "an image; use the original text instead"),
    (b"\xff\xd8\xff", "an image; use the original text instead"),
    (b"\x7fELF", "an executable; use its log instead"),
    (b"SQLite format 3\0", "a database; use its log instead"),
];
/// The signature of a gzip file.
pub(crate) const GZIP_MAGIC: [u8; 2] = *b"\x1f\x8b";
/// The offset and signature that identify a tar archive.
const TAR: (usize, &[u8]) = (257, b"ustar");
/// The number of bytes used to detect the encoding.
const SAMPLE_SIZE: usize = 4096;

/// No encoding starts with three zero bytes, so they indicate a log that was truncated while in use.
const LEADING_ZEROS: [u8; 3] = [0; 3];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Encoding {
    Utf8,
    Utf16LittleEndian,
    Utf16BigEndian,
}

/// Converts the chunks of a file to text.
#[derive(Debug, Default)]
pub(crate) struct Decoder {
    /// Bytes that haven't been examined yet, or an incomplete character from the previous chunk.
    buffer: Vec<u8>,
    decompressor: Option<MultiGzDecoder<Vec<u8>>>,
    /// The encoding, once enough bytes have arrived to detect it.
    pub(crate) encoding: Option<Encoding>,
    /// True once the first bytes have shown whether the file is compressed.
    is_begun: bool,
    pub(crate) was_compressed: bool,
    /// True if the gzip stream is truncated or corrupt.
    pub(crate) is_truncated: bool,
}

impl Decoder {
    /// Decodes a chunk and appends the result to `text`.
    pub(crate) fn push(&mut self, bytes: &[u8], text: &mut String) -> Result<(), Refused> {
        if !self.is_begun {
            self.buffer.extend_from_slice(bytes);
            return if self.buffer.len() < 2 { Ok(()) } else { self.begin(text) };
        }
        self.decompress(bytes, text)
    }

    /// Decodes whatever is left after the last chunk.
    pub(crate) fn end(&mut self, text: &mut String) -> Result<(), Refused> {
        if !self.is_begun {
            self.begin(text)?;
        }

        if let Some(mut decompressor) = self.decompressor.take() {
            self.is_truncated |= decompressor.try_finish().is_err();
            let last = std::mem::take(decompressor.get_mut());
            self.decode(&last, text)?;
        }

        if self.encoding.is_none() {
            self.detect_encoding(text)?;
        }
        if !self.buffer.is_empty() {
            text.push(char::REPLACEMENT_CHARACTER); // the file ends mid-character
        }

        Ok(())
    }

    fn begin(&mut self, text: &mut String) -> Result<(), Refused> {
        self.is_begun = true;
        let bytes = std::mem::take(&mut self.buffer);
        if bytes.starts_with(&GZIP_MAGIC) {
            self.decompressor = Some(MultiGzDecoder::new(Vec::new()));
            self.was_compressed = true;
        }
        self.decompress(&bytes, text)
    }

    fn decompress(&mut self, bytes: &[u8], text: &mut String) -> Result<(), Refused> {
        if self.decompressor.is_none() {
            return self.decode(bytes, text);
        }

        // A small chunk can decompress to a lot of text, so work through it in small steps.
        for chunk in bytes.chunks(SAMPLE_SIZE) {
            let Some(decompressor) = self.decompressor.as_mut().filter(|_| !self.is_truncated) else { break };
            self.is_truncated = decompressor.write_all(chunk).is_err();
            let decompressed = std::mem::take(decompressor.get_mut());
            self.decode(&decompressed, text)?;
        }
        Ok(())
    }

    fn decode(&mut self, bytes: &[u8], text: &mut String) -> Result<(), Refused> {
        match self.encoding {
            None => {
                self.buffer.extend_from_slice(bytes);
                // A log that was truncated while its writer kept going starts with a long run of zeros. Keep
                // just enough of them to recognize that.
                let zeros = self.buffer.iter().take_while(|byte| **byte == 0).count();
                self.buffer.drain(..zeros.saturating_sub(LEADING_ZEROS.len()));
                if self.buffer.len() >= SAMPLE_SIZE { self.detect_encoding(text) } else { Ok(()) }
            }
            Some(encoding) => {
                self.buffer = read(encoding, &[&self.buffer, bytes].concat(), text);
                Ok(())
            }
        }
    }

    /// Detects the encoding from the byte order mark or, without one, from the zero bytes typical of UTF-16.
    fn detect_encoding(&mut self, text: &mut String) -> Result<(), Refused> {
        let mut bytes = std::mem::take(&mut self.buffer);
        if bytes.starts_with(&LEADING_ZEROS) {
            bytes.drain(..LEADING_ZEROS.len());
        }

        let (tar_offset, tar_signature) = TAR;
        let is_tar = bytes.get(tar_offset..).is_some_and(|rest| rest.starts_with(tar_signature));
        let known =
            BINARY_FORMATS.iter().find(|(signature, _)| bytes.starts_with(signature)).map(|(_, why)| *why);
        let archive = "a tar archive; extract it with “tar -xf FILE” and use the files inside";
        if let Some(why) = known.or(is_tar.then_some(archive)) {
            return Err(Refused(format!("this is {why}")));
        }

        let zeros = |from: usize| bytes.iter().skip(from).step_by(2).filter(|byte| **byte == 0).count();
        let even = zeros(0);
        let odd = zeros(1);
        let half = bytes.len() / 2;

        let (encoding, mark_length) = match bytes.as_slice() {
            [0xff, 0xfe, ..] => (Encoding::Utf16LittleEndian, 2),
            [0xfe, 0xff, ..] => (Encoding::Utf16BigEndian, 2),
            [0xef, 0xbb, 0xbf, ..] => (Encoding::Utf8, 3),
            // Logs and scenarios are almost entirely ASCII, so every other byte of UTF-16 is zero.
            _ if half > 1 && odd * 10 > half * 9 && even == 0 => (Encoding::Utf16LittleEndian, 0),
            _ if half > 1 && even * 10 > half * 9 && odd == 0 => (Encoding::Utf16BigEndian, 0),
            _ if (even + odd) * 50 > bytes.len() => {
                return Err(Refused("this isn't a text file (it contains many zero bytes)".to_owned()));
            }
            _ => (Encoding::Utf8, 0),
        };

        self.encoding = Some(encoding);
        self.buffer = read(encoding, &bytes[mark_length..], text);
        Ok(())
    }
}

/// Appends the decoded bytes to `text` and returns any incomplete character at the end.
fn read(encoding: Encoding, bytes: &[u8], text: &mut String) -> Vec<u8> {
    let word: fn([u8; 2]) -> u16 = match encoding {
        Encoding::Utf8 => return read_utf8(bytes, text),
        Encoding::Utf16LittleEndian => u16::from_le_bytes,
        Encoding::Utf16BigEndian => u16::from_be_bytes,
    };

    let (pairs, odd) = bytes.as_chunks::<2>();
    let is_high_surrogate = |pair: &[u8; 2]| (0xd800..0xdc00).contains(&word(*pair));
    // A surrogate pair can be split between chunks, so hold back a trailing first half.
    let (pairs, unpaired) = match pairs.split_last() {
        Some((last, before)) if is_high_surrogate(last) => (before, &last[..]),
        _ => (pairs, &[][..]),
    };

    let chars = char::decode_utf16(pairs.iter().map(|pair| word(*pair)));
    text.extend(chars.map(|c| c.unwrap_or(char::REPLACEMENT_CHARACTER)));
    [unpaired, odd].concat()
}

fn read_utf8(bytes: &[u8], text: &mut String) -> Vec<u8> {
    // A character is at most four bytes long, so an incomplete one starts within the last three.
    let is_incomplete = |at: &usize| {
        std::str::from_utf8(&bytes[*at..])
            .is_err_and(|error| error.valid_up_to() == 0 && error.error_len().is_none())
    };

    let (whole, incomplete) = bytes
        .split_at((bytes.len().saturating_sub(3)..bytes.len()).find(is_incomplete).unwrap_or(bytes.len()));
    // Try strict decoding first, as it's several times faster.
    text.push_str(&str::from_utf8(whole).map_or_else(|_| String::from_utf8_lossy(whole), Into::into));
    incomplete.to_vec()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Decodes a file in chunks of the given size.
    fn text(bytes: &[u8], size: usize) -> Result<String, Refused> {
        let mut decoder = Decoder::default();
        let mut text = String::new();
        bytes.chunks(size).try_for_each(|chunk| decoder.push(chunk, &mut text))?;
        decoder.end(&mut text)?;
        Ok(text)
    }

    #[test]
    fn the_text_does_not_depend_on_encoding_or_chunk_size() {
        let original = "n1 “leads” 🎉\n".repeat(700);
        let utf16 = |word: fn(u16) -> [u8; 2]| original.encode_utf16().flat_map(word).collect::<Vec<u8>>();
        let with_mark = |mark: &[u8], bytes: &[u8]| [mark, bytes].concat();
        let mut compressor = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
        compressor
            .write_all(&with_mark(b"\xff\xfe", &utf16(u16::to_le_bytes)))
            .expect("writing to memory succeeds");
        for bytes in [
            original.as_bytes().to_vec(),
            with_mark(b"\xef\xbb\xbf", original.as_bytes()),
            with_mark(b"\xff\xfe", &utf16(u16::to_le_bytes)),
            with_mark(b"\xfe\xff", &utf16(u16::to_be_bytes)),
            compressor.finish().expect("writing to memory succeeds"),
        ] {
            for size in [1, 3, 5000, usize::MAX] {
                assert!(
                    text(&bytes, size).as_ref() == Ok(&original),
                    "{:?} in chunks of {size}",
                    &bytes[..4]
                );
            }
        }
        let plain: Vec<u8> = "term 1\n".encode_utf16().flat_map(u16::to_le_bytes).collect();
        assert_eq!(text(&plain, 3), Ok("term 1\n".to_owned()), "without a byte order mark");
        assert_eq!(text(b"a\xffb\xc3", 1), Ok("a\u{fffd}b\u{fffd}".to_owned()));
        assert_eq!(text(b"", 1), Ok(String::new()));
        let emptied = [&[0; 9000][..], b"term 1"].concat();
        assert_eq!(
            [1, 5000].map(|size| text(&emptied, size)),
            [Ok("term 1".to_owned()), Ok("term 1".to_owned())]
        );
    }

    #[test]
    fn binary_formats_are_identified() {
        let why = |bytes: &[u8]| text(bytes, 7).expect_err("it isn't text").0;
        assert!(why(b"PK\x03\x04\x14\0\0").contains("zip archive"));
        assert!(why(b"\x28\xb5\x2f\xfd\x04").contains("zstd -d"));
        assert!(why(&[&[b'a'; 257][..], b"ustar\0"].concat()).contains("tar -xf"));
        assert!(why(&[0, 1, 2, 0, 0, 3, 9, 9]).contains("isn't a text file"));
    }
}
