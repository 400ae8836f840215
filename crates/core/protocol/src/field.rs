//! The fields of a rule, and how a firing stores them.
//!
//! Rules fire constantly, but their sentences are rarely read. A firing therefore packs its fields into a few
//! bytes, and the text is only formatted on demand.

use crate::{ClientId, Index, NodeId, NodeSet, Term};

/// A type that a [`crate::Rule`] can have as a field.
pub trait Field: Copy + 'static {
    /// The number of bytes that the packed value takes up, at most 8.
    const SIZE: usize;
    /// Enough different values for tests to reach every sentence, the most typical first.
    const SAMPLES: &'static [Self];

    /// Converts the value to a number that fits in [`Field::SIZE`] bytes.
    fn pack(self) -> u64;

    /// The inverse of [`Field::pack`].
    fn unpack(bits: u64) -> Self;

    /// The text that replaces the field's placeholder. It is empty if the field only selects a wording.
    fn text(self) -> String {
        String::new()
    }
}

/// Implements [`Field`] for an enum without data, given all its variants in order.
#[macro_export]
macro_rules! enum_field {
    ($Enum:ident: $($Variant:ident),+) => {
        impl $crate::Field for $Enum {
            const SIZE: usize = 1;
            const SAMPLES: &'static [$Enum] = &[$($Enum::$Variant),+];

            #[inline]
            fn pack(self) -> u64 {
                self as u64
            }

            fn unpack(bits: u64) -> $Enum {
                Self::SAMPLES[usize::from(bits.to_le_bytes()[0])]
            }
        }
    };
}

/// Implements [`Field`] for a number. Values saturate at `u32::MAX`, far beyond the length of any run.
macro_rules! number_field {
    ($Number:ty, $samples:expr) => {
        impl Field for $Number {
            const SIZE: usize = 4;
            const SAMPLES: &'static [$Number] = &$samples;

            #[inline]
            fn pack(self) -> u64 {
                u32::try_from(self).unwrap_or(u32::MAX).into()
            }

            fn unpack(bits: u64) -> $Number {
                <$Number>::try_from(bits).unwrap_or_default()
            }

            fn text(self) -> String {
                self.to_string()
            }
        }
    };
}

number_field!(Index, [4, 5, 1, 0]);
number_field!(usize, [3, 5, 0]);
number_field!(u32, [4, 5]);

impl Field for bool {
    const SIZE: usize = 1;
    const SAMPLES: &'static [bool] = &[false, true];

    #[inline]
    fn pack(self) -> u64 {
        self.into()
    }

    fn unpack(bits: u64) -> bool {
        bits != 0
    }
}

impl Field for NodeId {
    const SIZE: usize = 1;
    const SAMPLES: &'static [NodeId] = &[NodeId(1), NodeId(3), NodeId(2)];

    #[inline]
    fn pack(self) -> u64 {
        self.0.into()
    }

    fn unpack(bits: u64) -> NodeId {
        NodeId(bits.to_le_bytes()[0])
    }

    fn text(self) -> String {
        self.to_string()
    }
}

impl Field for Option<NodeId> {
    const SIZE: usize = 1;
    const SAMPLES: &'static [Option<NodeId>] = &[Some(NodeId(3)), Some(NodeId(2)), None];

    #[inline]
    fn pack(self) -> u64 {
        self.map_or(0, NodeId::pack)
    }

    fn unpack(bits: u64) -> Option<NodeId> {
        (bits > 0).then(|| NodeId::unpack(bits))
    }

    fn text(self) -> String {
        self.map_or_else(|| "another server".to_owned(), NodeId::text)
    }
}

impl Field for NodeSet {
    const SIZE: usize = 4;
    const SAMPLES: &'static [NodeSet] = &[NodeSet::from_bits(0b1), NodeSet::from_bits(0b11_1000)];

    #[inline]
    fn pack(self) -> u64 {
        self.bits()
    }

    fn unpack(bits: u64) -> NodeSet {
        NodeSet::from_bits(bits)
    }

    fn text(self) -> String {
        self.listed()
    }
}

impl Field for ClientId {
    const SIZE: usize = 1;
    const SAMPLES: &'static [ClientId] = &[ClientId(1), ClientId(2)];

    #[inline]
    fn pack(self) -> u64 {
        self.0.into()
    }

    fn unpack(bits: u64) -> ClientId {
        ClientId(bits.to_le_bytes()[0])
    }

    fn text(self) -> String {
        self.to_string()
    }
}

impl Field for Term {
    const SIZE: usize = 5;
    const SAMPLES: &'static [Term] = &[Term::new(4), Term::new(5), Term::new(0)];

    #[inline]
    fn pack(self) -> u64 {
        u64::from(self.number) | self.owner().pack() << 32
    }

    fn unpack(bits: u64) -> Term {
        Term::owned(u32::unpack(bits & 0xffff_ffff), NodeId::unpack(bits >> 32))
    }

    fn text(self) -> String {
        self.to_string()
    }
}

/// A rule's packed fields, one after another.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Packed([u8; Packed::CAPACITY]);

impl Packed {
    /// The number of bytes that a rule's fields may take up. A rule with more doesn't compile.
    pub const CAPACITY: usize = 22;

    /// Stores a field at the offset `at`, and advances the offset.
    #[inline]
    pub fn write<F: Field>(&mut self, at: &mut usize, field: F) {
        self.write_bits(at, F::SIZE, field.pack());
    }

    /// Returns the field at the offset `at`, and advances the offset.
    pub fn read<F: Field>(&self, at: &mut usize) -> F {
        F::unpack(self.read_bits(at, F::SIZE))
    }

    #[inline]
    pub(crate) fn write_bits(&mut self, at: &mut usize, size: usize, bits: u64) {
        self.0[*at..*at + size].copy_from_slice(&bits.to_le_bytes()[..size]);
        *at += size;
    }

    fn read_bits(&self, at: &mut usize, size: usize) -> u64 {
        let mut bytes = [0; 8];
        bytes[..size].copy_from_slice(&self.0[*at..*at + size]);
        *at += size;
        u64::from_le_bytes(bytes)
    }

    /// Returns the field with this name and its packed value.
    pub(crate) fn find<'a>(&self, fields: &'a [FieldInfo], name: &str) -> Option<(&'a FieldInfo, u64)> {
        let mut at = 0;
        let mut values = fields.iter().map(|field| (field, self.read_bits(&mut at, field.size)));
        values.find(|(field, _)| field.name == name)
    }

    /// Adds `steps` to the number in the first four bytes.
    #[inline]
    pub(crate) fn counted_up(mut self, steps: u16) -> Packed {
        let [a, b, c, d, ..] = self.0;
        let number = u32::from_le_bytes([a, b, c, d]).wrapping_add(steps.into());
        self.0[..4].copy_from_slice(&number.to_le_bytes());
        self
    }

    /// Clears everything except the given leading fields.
    pub(crate) fn truncated_to(mut self, fields: &[FieldInfo]) -> Packed {
        self.0[fields.iter().map(|field| field.size).sum()..].fill(0);
        self
    }
}

/// What it takes to find a packed field and to put it in a sentence.
#[derive(Clone, Copy, Debug)]
pub struct FieldInfo {
    pub(crate) name: &'static str,
    pub(crate) size: usize,
    pub(crate) text: fn(u64) -> String,
}

impl FieldInfo {
    /// Describes a field of type `F`.
    pub const fn of<F: Field>(name: &'static str) -> FieldInfo {
        FieldInfo { name, size: F::SIZE, text: text_of::<F> }
    }
}

fn text_of<F: Field>(bits: u64) -> String {
    F::unpack(bits).text()
}

/// Returns the packed samples of a field's type.
pub fn samples_of<F: Field>() -> Vec<u64> {
    F::SAMPLES.iter().map(|sample| sample.pack()).collect()
}

/// A struct whose fields can be packed. [`crate::rule!`] implements this.
pub trait Fields: Copy {
    /// The fields, in order.
    const FIELDS: &'static [FieldInfo];
    /// Packs the fields.
    fn pack(self) -> Packed;
    /// The inverse of [`Fields::pack`].
    fn unpack(packed: &Packed) -> Self;
    /// Returns the packed samples of each field.
    fn samples() -> Vec<Vec<u64>>;
}
