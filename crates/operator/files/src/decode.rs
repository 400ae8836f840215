//! Converts bytes to text, decompressing gzip if necessary. The text is UTF-8, or UTF-16 with a byte order mark.
//! Input arrives in chunks of any size, and only one chunk is held in memory at a time.

use crate::Refused;
use encoding_rs::{DecoderResult, Encoding, UTF_8};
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
const GZIP_MAGIC: [u8; 2] = *b"\x1f\x8b";
/// The offset and signature that identify a tar archive.
const TAR: (usize, &[u8]) = (257, b"ustar");
/// The number of bytes used to tell text from a binary format.
const SAMPLE_SIZE: usize = 4096;

/// No encoding starts with three zero bytes, so they indicate a log that was truncated while in use.
const LEADING_ZEROS: [u8; 3] = [0; 3];

/// Converts the chunks of a file to text.
#[derive(Debug, Default)]
pub(crate) struct Decoder {
    /// The first bytes, until there are enough to examine.
    buffer: Vec<u8>,
    decompressor: Option<MultiGzDecoder<Vec<u8>>>,
    /// Set once the first bytes have shown that the file is text.
    unicode: Option<encoding_rs::Decoder>,
    /// Where the first invalid bytes were replaced with `\u{fffd}`, as an offset in the text they were appended to.
    pub(crate) damage: Option<usize>,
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

        if self.unicode.is_none() {
            self.begin_text(text)?;
        }
        self.append(&[], text, true);
        Ok(())
    }

    pub(crate) fn is_utf16(&self) -> bool {
        self.unicode.as_ref().is_some_and(|unicode| unicode.encoding() != UTF_8)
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
        if self.unicode.is_some() {
            self.append(bytes, text, false);
            return Ok(());
        }

        self.buffer.extend_from_slice(bytes);
        // A log that was truncated while its writer kept going starts with a long run of zeros. Keep just
        // enough of them to recognize that.
        let zeros = self.buffer.iter().take_while(|byte| **byte == 0).count();
        self.buffer.drain(..zeros.saturating_sub(LEADING_ZEROS.len()));
        if self.buffer.len() >= SAMPLE_SIZE { self.begin_text(text) } else { Ok(()) }
    }

    /// Decodes the first bytes, unless they show that the file isn't text.
    fn begin_text(&mut self, text: &mut String) -> Result<(), Refused> {
        let buffer = std::mem::take(&mut self.buffer);
        let bytes = buffer.trim_prefix(&LEADING_ZEROS);
        refuse_binary(bytes)?;

        // A byte order mark overrides the encoding, and is removed.
        self.unicode = Some(UTF_8.new_decoder());
        self.append(bytes, text, false);
        Ok(())
    }

    /// Appends the decoded bytes to `text`. Invalid ones become `\u{fffd}`.
    fn append(&mut self, mut bytes: &[u8], text: &mut String, is_last: bool) {
        let Some(unicode) = &mut self.unicode else { return };
        // The decoder only writes to spare capacity. This much is enough even if every byte is replaced.
        text.reserve(unicode.max_utf8_buffer_length(bytes.len()).unwrap_or(usize::MAX));

        if self.damage.is_none() {
            let (result, read) = unicode.decode_to_string_without_replacement(bytes, text, is_last);
            if result == DecoderResult::InputEmpty {
                return;
            }
            self.damage = Some(text.len());
            text.push(char::REPLACEMENT_CHARACTER);
            bytes = &bytes[read..];
        }
        let _ = unicode.decode_to_string(bytes, text, is_last);
    }
}

/// Fails if the first bytes of a file aren't text in a supported encoding.
fn refuse_binary(bytes: &[u8]) -> Result<(), Refused> {
    let (tar_offset, tar_signature) = TAR;
    let is_tar = bytes.get(tar_offset..).is_some_and(|rest| rest.starts_with(tar_signature));
    let known =
        BINARY_FORMATS.iter().find(|(signature, _)| bytes.starts_with(signature)).map(|(_, why)| *why);
    let archive = "a tar archive; extract it with “tar -xf FILE” and use the files inside";
    if let Some(why) = known.or(is_tar.then_some(archive)) {
        return Err(Refused(format!("this is {why}")));
    }

    let zeros = bytes.iter().filter(|byte| **byte == 0).count();
    if Encoding::for_bom(bytes).is_none() && zeros * 50 > bytes.len() {
        let why = "this file contains many zero bytes, so it's either binary or UTF-16 without a byte order mark; \
                   if it's text, save it as UTF-8";
        return Err(Refused(why.to_owned()));
    }
    Ok(())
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
        assert!(why(&[0, 1, 2, 0, 0, 3, 9, 9]).contains("either binary"));
        for word in [u16::to_le_bytes, u16::to_be_bytes] {
            let unmarked: Vec<u8> = "term 1\n".encode_utf16().flat_map(word).collect();
            assert!(why(&unmarked).contains("UTF-16 without a byte order mark"));
        }
    }
}
