//! The envelope around a link's payload: the format and engine versions, the run's fingerprint and a
//! checksum.

use super::{ENGINE, LinkError};
use crate::limits;
use protocol::Digest;

/// The version of the link format.
const FORMAT: u32 = 1;
const BASE_62: &[u8; 62] = b"0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
const BASE_64: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
/// The number of base-62 digits in the fingerprint and in the checksum.
const FINGERPRINT: usize = 5;
const CHECKSUM: usize = 3;

pub(super) struct Envelope {
    pub(super) engine: u16,
    pub(super) data: Vec<u8>,
    pub(super) fingerprint: u32,
}

/// Shortens a fingerprint to the roughly 30 bits that a link stores.
pub fn short(fingerprint: u64) -> u32 {
    remainder(fingerprint, FINGERPRINT)
}

/// Returns `number` modulo 62^`digits`.
fn remainder(number: u64, digits: usize) -> u32 {
    let modulus = (0..digits).fold(1_u64, |product, _| product * 62);
    u32::try_from(number % modulus).unwrap_or(0)
}

impl Envelope {
    /// Returns the complete link, without a slug.
    pub(super) fn seal(&self) -> String {
        let mut link = digits(FORMAT, 1);
        if self.engine < 62 {
            link += &digits(u32::from(self.engine), 1);
        } else {
            link.push('-');
            link += &digits(u32::from(self.engine), 2);
        }

        link += &to_base_64(&self.data);
        link += &digits(self.fingerprint, FINGERPRINT);
        link += &checksum(&link);
        link
    }

    /// Parses a link without a slug. The checksum is verified first, so that a damaged link isn't mistaken
    /// for a newer one. The versions are checked next, because the rest of a newer link can't be interpreted.
    pub(super) fn open(link: &str) -> Result<Envelope, LinkError> {
        if link.is_empty() {
            return Err(LinkError::Empty);
        }
        if link.len() > limits::LINK {
            return Err(LinkError::TooLong(link.len()));
        }
        if let Some(c) = link.chars().find(|c| !BASE_64.contains(&u8::try_from(*c).unwrap_or(0))) {
            return Err(LinkError::Sign(c));
        }

        let (body, sum) =
            link.split_at_checked(link.len().saturating_sub(CHECKSUM)).ok_or(LinkError::Damaged)?;
        if checksum(body) != sum {
            return Err(LinkError::Damaged);
        }

        let (format, rest) = body.split_at_checked(1).ok_or(LinkError::Damaged)?;
        match value(format) {
            Some(FORMAT) => {}
            Some(newer) if newer > FORMAT => return Err(LinkError::Newer),
            _ => return Err(LinkError::Damaged),
        }

        let (engine, rest) = match rest.strip_prefix('-') {
            Some(rest) => rest.split_at_checked(2).ok_or(LinkError::Damaged)?,
            None => rest.split_at_checked(1).ok_or(LinkError::Damaged)?,
        };
        let engine = value(engine).and_then(|engine| u16::try_from(engine).ok()).ok_or(LinkError::Damaged)?;
        if engine > ENGINE {
            return Err(LinkError::Newer);
        }

        let at = rest.len().checked_sub(FINGERPRINT).ok_or(LinkError::Damaged)?;
        let (data, fingerprint) = rest.split_at(at);
        let fingerprint = value(fingerprint).ok_or(LinkError::Damaged)?;
        Ok(Envelope { engine, data: from_base_64(data), fingerprint })
    }
}

fn checksum(text: &str) -> String {
    let mut digest = Digest::default();
    digest.text(text);
    digits(remainder(digest.finish(), CHECKSUM), CHECKSUM)
}

/// Formats a number in base 62, padded with leading zeros.
fn digits(mut number: u32, count: usize) -> String {
    let mut text = Vec::new();
    for _ in 0..count {
        text.push(char::from(BASE_62[(number % 62) as usize]));
        number /= 62;
    }
    text.iter().rev().collect()
}

/// Parses a base-62 number. Returns `None` on an invalid digit or on overflow.
fn value(digits: &str) -> Option<u32> {
    digits.bytes().try_fold(0_u32, |number, digit| {
        let index = BASE_62.iter().position(|known| *known == digit)?;
        number.checked_mul(62)?.checked_add(u32::try_from(index).ok()?)
    })
}

/// Encodes bytes as URL-safe base64. `A` is zero, and trailing zeros are omitted.
fn to_base_64(bytes: &[u8]) -> String {
    let mut text = String::new();
    for chunk in bytes.chunks(3) {
        let group = (0..3).fold(0_usize, |group, i| group << 8 | usize::from(*chunk.get(i).unwrap_or(&0)));
        (0..4).rev().for_each(|i| text.push(char::from(BASE_64[group >> (6 * i) & 63])));
    }
    text.truncate(text.trim_end_matches('A').len());
    text
}

/// The inverse of [`to_base_64`]. Omitted characters count as zeros.
fn from_base_64(text: &str) -> Vec<u8> {
    let mut bytes = Vec::new();
    for chunk in text.as_bytes().chunks(4) {
        let group = (0..4).fold(0_u32, |group, i| {
            let index = chunk.get(i).and_then(|c| BASE_64.iter().position(|known| known == c));
            group << 6 | u32::try_from(index.unwrap_or(0)).unwrap_or(0)
        });
        bytes.extend_from_slice(&group.to_be_bytes()[1..]);
    }
    bytes
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bytes_round_trip_through_base64() {
        for length in 0..20_u8 {
            let data: Vec<u8> = (0..length).map(|i| i.wrapping_mul(83) ^ 0xa5).collect();
            let back = from_base_64(&to_base_64(&data));
            assert!(back.starts_with(&data) && back[data.len()..].iter().all(|byte| *byte == 0));
        }
    }

    #[test]
    fn any_engine_version_can_be_encoded() {
        for engine in [0, 1, 61, 62, 3_843] {
            let link = Envelope { engine, data: vec![1, 2, 3], fingerprint: 77 }.seal();
            let opened = Envelope::open(&link);
            match opened {
                Ok(envelope) => assert_eq!((envelope.engine, envelope.fingerprint), (engine, 77)),
                Err(error) => assert!(engine > ENGINE && error == LinkError::Newer, "{engine}: {error}"),
            }
        }
    }
}
