//! Adaptive models that code flags, choices and numbers as bits, with separate statistics for each context.
//!
//! A [`Coder`] is either encoding, decoding or training. Each method takes the value to encode and returns
//! the value that was coded, so the same code works in both directions. When decoding, the argument is
//! ignored.
//!
//! Every coder is first trained on a frozen example ([`super::primer`]), so it starts with realistic
//! statistics.

use super::range::{Bit, Decoder, Encoder};

/// A context: one kind of value in a scenario, with its own statistics.
#[derive(Clone, Copy)]
pub(super) struct Context(pub(super) u16);

impl Context {
    /// Selects one context from a row, based on a value that has already been coded.
    pub(super) fn after(self, what: usize) -> Context {
        Context(self.0 + u16::try_from(what).unwrap_or(0))
    }
}

/// The number of bit models per context: 64 for a choice or a number's length, and 64 (one per length) for
/// the bit after a number's leading one.
const WIDTH: usize = 128;
/// The cap on each model's sample count after training. A lower cap adapts to the real scenario faster.
const MAX_TRAINING_SAMPLES: u8 = 10;

pub(super) enum Task<'a> {
    Train,
    Write(Encoder),
    Read(Decoder<'a>),
}

pub(super) struct Coder<'a> {
    task: Task<'a>,
    bits: Vec<Bit>,
    pub(super) prose: super::prose::TextModel,
    /// State carried between values, such as the clock and the previous message's receiver.
    pub(super) memory: super::lines::Memory,
}

impl<'a> Coder<'a> {
    /// Creates an untrained coder with the given number of contexts.
    pub(super) fn new(contexts: u16) -> Coder<'a> {
        let context = (0..WIDTH).map(|i| match i {
            // Lengths and choices are usually small, so large values start out unlikely.
            32 => Bit::with(1 << 10),
            16 => Bit::with(1 << 12),
            8 => Bit::with(1 << 13),
            _ => Bit::even(),
        });

        let context: Vec<Bit> = context.collect();
        Coder {
            task: Task::Train,
            bits: context.repeat(usize::from(contexts)),
            prose: super::prose::TextModel::new(),
            memory: super::lines::Memory::default(),
        }
    }

    /// Ends training and starts encoding or decoding.
    pub(super) fn begin(&mut self, task: Task<'a>) {
        self.bits.iter_mut().for_each(|bit| bit.cap_samples(MAX_TRAINING_SAMPLES));
        self.prose.cap_samples();
        self.memory = super::lines::Memory::default();
        self.task = task;
    }

    /// Returns the encoded bytes.
    pub(super) fn finish(self) -> Vec<u8> {
        match self.task {
            Task::Write(encoder) => encoder.finish(),
            _ => Vec::new(),
        }
    }

    /// Codes a bit whose probability of being 1 is `one` / 32,768.
    pub(super) fn bit(&mut self, one: u32, bit: bool) -> bool {
        match &mut self.task {
            Task::Train => bit,
            Task::Write(encoder) => {
                encoder.bit(one, bit);
                bit
            }
            Task::Read(decoder) => decoder.bit(one),
        }
    }

    fn modelled_bit(&mut self, context: Context, slot: usize, bit: bool) -> bool {
        let at = usize::from(context.0) * WIDTH + slot;
        let Some(one) = self.bits.get(at).map(|bit| bit.chance()) else { return bit };

        let bit = self.bit(one, bit);
        if let Some(model) = self.bits.get_mut(at) {
            model.learn(bit);
        }
        bit
    }

    /// Codes a bit by mixing two contexts. Each is weighted by its sample count, and the second, more
    /// specific one gets double weight.
    fn mixed_bit(&mut self, contexts: [Context; 2], slot: usize, bit: bool) -> bool {
        let [wide, narrow] = contexts.map(|context| usize::from(context.0) * WIDTH + slot);
        let (Some(one), Some(two)) = (self.bits.get(wide).copied(), self.bits.get(narrow).copied()) else {
            return bit;
        };

        let (wide_weight, narrow_weight) = (one.seen() + 1, two.seen() * 2);
        let chance =
            (one.chance() * wide_weight + two.chance() * narrow_weight) / (wide_weight + narrow_weight);
        let bit = self.bit(chance, bit);

        for at in [wide, narrow] {
            if let Some(model) = self.bits.get_mut(at) {
                model.learn(bit);
            }
        }
        bit
    }

    /// Codes a boolean.
    pub(super) fn flag(&mut self, context: Context, flag: bool) -> bool {
        self.modelled_bit(context, 0, flag)
    }

    /// Codes a number below `limit` (at most 64) by bisection. The split points don't depend on the limit, so
    /// appending to a list doesn't change the existing codes.
    pub(super) fn choice(&mut self, context: Context, limit: u8, value: u8) -> u8 {
        bisect(limit, value, |slot, upper| self.modelled_bit(context, slot, upper))
    }

    /// Codes a choice by mixing two contexts.
    pub(super) fn choice_by(&mut self, contexts: [Context; 2], limit: u8, value: u8) -> u8 {
        bisect(limit, value, |slot, upper| self.mixed_bit(contexts, slot, upper))
    }

    /// Codes a number below 2^63 as its bit length followed by its bits. Only the length and the bit after
    /// the leading one are modelled; the other bits are assumed to be uniform.
    pub(super) fn number(&mut self, context: Context, number: u64) -> u64 {
        let number = number.min((1 << 63) - 1) + 1;
        let length = u8::try_from(number.ilog2()).unwrap_or(63);
        let length = self.choice(context, 64, length);

        let mut read = 1;
        for digit in (0..length).rev() {
            let bit = number >> digit & 1 == 1;
            let bit = if digit + 1 == length {
                self.modelled_bit(context, WIDTH / 2 + usize::from(length), bit)
            } else {
                self.bit(1 << 14, bit)
            };
            read = read << 1 | u64::from(bit);
        }

        read - 1
    }

    /// Codes a signed number in zigzag order: 0, -1, 1, -2, 2 and so on.
    pub(super) fn signed(&mut self, context: Context, number: i64) -> i64 {
        let folded = self.number(context, (number << 1 ^ number >> 63).cast_unsigned());
        (folded >> 1).cast_signed() ^ -(folded & 1).cast_signed()
    }

    // Code that only decodes has no value to pass, so it can use these.

    pub(super) fn take_flag(&mut self, context: Context) -> bool {
        self.flag(context, false)
    }

    pub(super) fn take_choice(&mut self, context: Context, limit: u8) -> u8 {
        self.choice(context, limit, 0)
    }

    pub(super) fn take_number(&mut self, context: Context) -> u64 {
        self.number(context, 0)
    }

    pub(super) fn take_signed(&mut self, context: Context) -> i64 {
        self.signed(context, 0)
    }
}

/// Codes a value below `limit` by bisection. `bit` codes whether it is at or above each split point.
fn bisect(limit: u8, value: u8, mut bit: impl FnMut(usize, bool) -> bool) -> u8 {
    let mut low = 0_u8;
    let mut half = 32_u8;

    while half > 0 {
        let middle = low + half;
        if middle < limit && bit(usize::from(middle), value >= middle) {
            low = middle;
        }
        half /= 2;
    }

    low
}
