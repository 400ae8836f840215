//! A binary range coder with carry propagation, as in LZMA.
//!
//! Each bit narrows a 32-bit interval in proportion to its predicted probability, and leading bytes are
//! emitted once they can no longer change. A well-predicted bit costs almost nothing. To keep the output
//! short, the encoder finishes with the number in the final interval that has the most trailing zeros. Those
//! zeros are omitted, and the decoder reads zeros past the end of its input.

/// Probabilities are fractions of this value.
const ONE: u32 = 1 << 15;
/// Probabilities are clamped to stay at least this far from 0 and from [`ONE`].
const MARGIN: u32 = 48;
/// A byte is shifted out whenever the range falls below this.
const TOP: u32 = 1 << 24;

/// The estimated probability that a bit is 1. After `n` samples, the next one moves the estimate by 1 / (n +
/// 2), as in the Krichevsky–Trofimov estimator.
#[derive(Clone, Copy)]
pub(super) struct Bit {
    one: u16,
    seen: u8,
}

impl Bit {
    /// After this many samples, the adaptation rate stays constant.
    const SLOWEST: u8 = 60;

    /// Creates an untrained model in which a 1 has probability `one` / 32,768.
    pub(super) const fn with(one: u16) -> Bit {
        Bit { one, seen: 0 }
    }

    /// Creates an untrained model in which 0 and 1 are equally likely.
    pub(super) const fn even() -> Bit {
        Bit::with(1 << 14)
    }

    pub(super) fn chance(self) -> u32 {
        u32::from(self.one)
    }

    /// Returns the number of samples seen, up to [`Bit::SLOWEST`].
    pub(super) fn seen(self) -> u32 {
        u32::from(self.seen)
    }

    /// Caps the sample count, so that the estimate adapts faster.
    pub(super) fn cap_samples(&mut self, max: u8) {
        self.seen = self.seen.min(max);
    }

    pub(super) fn learn(&mut self, bit: bool) {
        let pace = self.seen() + 2;
        let one = self.chance();
        let one = if bit { one + (ONE - one) / pace } else { one - one / pace };
        self.one = u16::try_from(one.min(ONE - 1)).unwrap_or(u16::MAX);
        self.seen = (self.seen + 1).min(Bit::SLOWEST);
    }
}

/// Encodes bits into bytes.
pub(super) struct Encoder {
    low: u64,
    range: u32,
    /// The last byte that a carry can still change. It's followed by `waiting` bytes of 0xff.
    cache: u8,
    waiting: usize,
    started: bool,
    out: Vec<u8>,
}

impl Encoder {
    pub(super) fn new() -> Encoder {
        Encoder { low: 0, range: u32::MAX, cache: 0, waiting: 0, started: false, out: Vec::new() }
    }

    /// Encodes a bit whose probability of being 1 is `one` / [`ONE`].
    pub(super) fn bit(&mut self, one: u32, bit: bool) {
        let bound = (self.range >> 15) * one.clamp(MARGIN, ONE - MARGIN);
        if bit {
            self.range = bound;
        } else {
            self.low += u64::from(bound);
            self.range -= bound;
        }

        while self.range < TOP {
            self.range <<= 8;
            self.shift();
        }
    }

    /// Returns the encoded bytes, without trailing zeros.
    pub(super) fn finish(mut self) -> Vec<u8> {
        let end = self.low + u64::from(self.range) - 1;

        for zeros in (0..=32).rev() {
            let mask = (1_u64 << zeros) - 1;
            let candidate = (self.low + mask) & !mask;
            if candidate <= end {
                self.low = candidate;
                break;
            }
        }

        for _ in 0..5 {
            self.shift();
        }

        while self.out.last() == Some(&0) {
            self.out.pop();
        }
        self.out
    }

    /// Shifts the top byte out of `low`. A byte of 0xff has to wait, because a later carry could overflow it.
    fn shift(&mut self) {
        let carry = self.low >> 32 != 0;
        let byte = self.low.to_be_bytes()[4];
        if byte != 0xff || carry {
            if self.started {
                self.out.push(self.cache.wrapping_add(u8::from(carry)));
            }
            let between = if carry { 0 } else { 0xff };
            self.out.resize(self.out.len() + self.waiting, between);
            self.waiting = 0;
            self.cache = byte;
            self.started = true;
        } else {
            self.waiting += 1;
        }

        self.low = (self.low & 0x00ff_ffff) << 8;
    }
}

/// Decodes bits from bytes.
pub(super) struct Decoder<'a> {
    code: u32,
    range: u32,
    rest: &'a [u8],
}

impl<'a> Decoder<'a> {
    pub(super) fn new(bytes: &'a [u8]) -> Decoder<'a> {
        let mut decoder = Decoder { code: 0, range: u32::MAX, rest: bytes };
        for _ in 0..4 {
            decoder.shift();
        }
        decoder
    }

    /// Decodes a bit whose probability of being 1 is `one` / [`ONE`].
    pub(super) fn bit(&mut self, one: u32) -> bool {
        let bound = (self.range >> 15) * one.clamp(MARGIN, ONE - MARGIN);
        let bit = self.code < bound;
        if bit {
            self.range = bound;
        } else {
            self.code -= bound;
            self.range -= bound;
        }

        while self.range < TOP {
            self.range <<= 8;
            self.shift();
        }
        bit
    }

    fn shift(&mut self) {
        let byte = match self.rest.split_first() {
            Some((byte, rest)) => {
                self.rest = rest;
                *byte
            }
            None => 0,
        };
        self.code = self.code << 8 | u32::from(byte);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bits_round_trip_at_any_probability() {
        // Long runs of likely and unlikely bits exercise carries and pending bytes.
        for pattern in [0_u64, u64::MAX, 0xaaaa_0000_ffff_1234, 0x8000_0000_0000_0001] {
            for chance in [1, 100, 1 << 14, ONE - 100, ONE - 1] {
                let bits: Vec<bool> = (0..640).map(|i| pattern.rotate_left(i) & 1 == 1).collect();
                let mut encoder = Encoder::new();
                bits.iter().for_each(|bit| encoder.bit(chance, *bit));
                let bytes = encoder.finish();
                let mut decoder = Decoder::new(&bytes);
                assert!(bits.iter().all(|bit| decoder.bit(chance) == *bit), "{pattern:x} at {chance}");
            }
        }
    }

    #[test]
    fn predictable_bits_cost_almost_nothing() {
        let mut encoder = Encoder::new();
        let mut bit = Bit::even();
        for _ in 0..1_000 {
            encoder.bit(bit.chance(), true);
            bit.learn(true);
        }
        assert!(encoder.finish().len() <= 5);
    }
}
