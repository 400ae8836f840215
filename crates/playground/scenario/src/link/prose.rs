//! Compresses strings by predicting each bit from the bytes before it.
//!
//! Three models are mixed. They use the kind of string, the previous byte and the previous two bytes as
//! context. A model's weight grows with its sample count and with the length of its context. Every string
//! ends with a zero byte, which can't occur in a scenario.

use super::coder::Coder;
use super::range::Bit;

/// The kind of string being coded.
#[derive(Clone, Copy)]
pub(super) enum TextKind {
    /// The name of a protocol, invariant or fact.
    Name = 1,
    /// A key in the store.
    Key = 2,
    /// A value in the store.
    Value = 3,
    /// Text shown to the user.
    Words = 4,
}

/// The base-2 logarithm of the size of the two-byte context table.
const PAIRS: u32 = 16;

pub(super) struct TextModel {
    by_kind: Vec<Bit>,
    by_byte: Vec<Bit>,
    by_pair: Vec<Bit>,
}

impl TextModel {
    pub(super) fn new() -> TextModel {
        TextModel {
            by_kind: vec![Bit::even(); 8 * 256],
            by_byte: vec![Bit::even(); 256 * 256],
            by_pair: vec![Bit::even(); 1 << PAIRS],
        }
    }

    /// Caps the sample counts after training, so that the models adapt quickly to the real scenario.
    pub(super) fn cap_samples(&mut self) {
        for bits in [&mut self.by_kind, &mut self.by_byte, &mut self.by_pair] {
            bits.iter_mut().for_each(|bit| bit.cap_samples(8));
        }
    }

    /// Returns the three models for the next bit. `node` is a leading 1 followed by the byte's bits so far.
    fn models(&mut self, text_kind: TextKind, before: [u8; 2], node: u32) -> [&mut Bit; 3] {
        let [far, near] = before.map(u32::from);
        // Hash (far, near, node) into the table. A collision only makes the prediction slightly worse.
        let spread = (far << 16 | near << 8 | node).wrapping_mul(0x9e37_79b1) >> (32 - PAIRS);
        let [kind, byte, pair] =
            [(text_kind as u32) << 8 | node, near << 8 | node, spread].map(|at| at as usize);
        [&mut self.by_kind[kind], &mut self.by_byte[byte], &mut self.by_pair[pair]]
    }
}

impl Coder<'_> {
    /// Codes a string. Decoding stops after `max` bytes.
    pub(super) fn text(&mut self, text_kind: TextKind, text: &str, max: usize) -> Vec<u8> {
        let mut before = [0, text_kind as u8];
        let mut read = Vec::new();
        let mut bytes = text.bytes().filter(|byte| *byte != 0);

        loop {
            let byte = self.byte(text_kind, before, bytes.next().unwrap_or(0));
            if byte == 0 || read.len() == max {
                return read;
            }
            read.push(byte);
            let [_, previous] = before;
            before = [previous, byte];
        }
    }

    fn byte(&mut self, text_kind: TextKind, before: [u8; 2], byte: u8) -> u8 {
        let mut node = 1;
        for digit in (0..8).rev() {
            let models = self.prose.models(text_kind, before, node).map(|bit| *bit);
            let [by_kind, by_byte, by_pair] = models;
            let weights = [by_kind.seen() + 1, by_byte.seen() * 6, by_pair.seen() * 24];
            let sum: u32 = models.iter().zip(weights).map(|(bit, weight)| bit.chance() * weight).sum();

            let bit = self.bit(sum / weights.iter().sum::<u32>(), byte >> digit & 1 == 1);
            self.prose.models(text_kind, before, node).into_iter().for_each(|model| model.learn(bit));
            node = node << 1 | u32::from(bit);
        }

        u8::try_from(node & 0xff).unwrap_or(0)
    }
}
