//! Rules as values, and the record of a rule's evaluation.
//!
//! A handler names a rule by building a value of its type from the variables that the rule is about, and
//! passes that to [`crate::Effects`] along with the condition:
//!
//! ```text
//! if fx.refuses(term < current_term, RefuseStaleLeaders { leader, term, current_term }) {
//! ```
//!
//! The type selects the switch. The value provides the sentence and the row on the step's card, and is
//! recorded in a [`Firing`].

use crate::{Check, Claim, Field, FieldInfo, Fields, NodeId, Packed, RuleId, Verdict};
use std::fmt;

/// A rule in one situation, with the values that it applies to. Declare one with [`crate::rule!`].
///
/// Most rules have one such type. A rule that comes up in several situations may have one for each.
pub trait Rule: Fields {
    /// The sentences that explain the rule.
    const WORDING: Wording = Wording::NONE;

    /// How many of the leading fields identify the step that the rule is about. The others may change while a
    /// server repeats or reverses a refusal.
    const SUBJECT: usize = Self::FIELDS.len();

    /// Picks the sentences that fit these values on the server `me`.
    fn wording(self, _me: NodeId) -> Wording {
        Self::WORDING
    }

    /// Explains the verdict. Override this for a sentence that no template can express.
    fn sentence(self, me: NodeId, verdict: Verdict) -> String {
        self.wording(me).fill(me, verdict, self)
    }

    /// What the sentence claims about the cluster, which tests compare with the run.
    fn claims(self, _me: NodeId, _verdict: Verdict) -> Vec<Claim> {
        Vec::new()
    }

    /// The row for the step's card, if any. `holds` is the condition that the handler evaluated, or true if the
    /// rule requires an action.
    fn check(self, _rule: RuleId, _holds: bool) -> Option<Check> {
        None
    }

    /// Whether this case isn't worth reporting. A trivial condition is only reported if it fails, and a trivial
    /// action always counts as obeyed, because skipping it would make no difference.
    fn is_trivial(self) -> bool {
        Self::WORDING.held.is_empty()
    }

    /// The verdict to report for a rule that requires an action, if any. The action is only skipped if this is
    /// [`Verdict::Overridden`].
    fn verdict(self, is_on: bool) -> Option<Verdict> {
        (!self.is_trivial()).then_some(if is_on { Verdict::Held } else { Verdict::Overridden })
    }
}

/// Declares a struct and implements [`Rule`] for it with the items that follow.
#[macro_export]
macro_rules! rule {
    ($(#[$about:meta])* struct $Name:ident; $($item:item)*) => {
        $(#[$about])*
        #[derive(Clone, Copy)]
        pub(crate) struct $Name;

        $crate::rule!(@impl $Name {} $($item)*);
    };

    (
        $(#[$about:meta])*
        struct $Name:ident { $($(#[$field_about:meta])* $field:ident: $Type:ty),+ $(,)? }
        $($item:item)*
    ) => {
        $(#[$about])*
        #[derive(Clone, Copy)]
        pub(crate) struct $Name { $($(#[$field_about])* pub(crate) $field: $Type),+ }

        const _: () = assert!(0 $(+ <$Type as $crate::Field>::SIZE)+ <= $crate::Packed::CAPACITY);
        $crate::rule!(@impl $Name { $($field: $Type),+ } $($item)*);
    };

    (@impl $Name:ident { $($field:ident: $Type:ty),* } $($item:item)*) => {
        #[allow(unused_mut, unused_variables)] // a rule may have no fields
        impl $crate::Fields for $Name {
            const FIELDS: &'static [$crate::FieldInfo] = &[$($crate::FieldInfo::of::<$Type>(stringify!($field))),*];

            #[inline]
            fn pack(self) -> $crate::Packed {
                let (mut packed, mut at) = ($crate::Packed::default(), 0);
                $(packed.write(&mut at, self.$field);)*
                packed
            }

            fn unpack(packed: &$crate::Packed) -> $Name {
                let mut at = 0;
                $Name { $($field: packed.read(&mut at)),* }
            }

            #[inline] // so that only the tests that call it compile it
            fn samples() -> Vec<Vec<u64>> {
                vec![$($crate::samples_of::<$Type>()),*]
            }
        }

        impl $crate::Rule for $Name {
            $($item)*
        }
    };
}

/// Says which of a protocol's rules the type `R` stands for. [`crate::rules!`] implements this, so a protocol
/// can only report the rules in its own list.
pub trait HasRule<R> {
    /// The rule's id.
    const ID: RuleId;
    /// Whether it is an extra rule, which is off by default.
    const IS_EXTRA: bool;
}

/// A template for each verdict that a rule can have. `{me}` stands for the server, and any other placeholder
/// for the rule's field of that name.
#[derive(Clone, Copy, Debug)]
pub struct Wording {
    /// The template for [`Verdict::Held`].
    pub held: &'static str,
    /// The template for [`Verdict::Refused`].
    pub refused: &'static str,
    /// The template for [`Verdict::Overridden`].
    pub overridden: &'static str,
}

impl Wording {
    /// No templates.
    pub const NONE: Wording = Wording { held: "", refused: "", overridden: "" };

    /// Fills in the template for a verdict with a rule's fields.
    pub fn fill<R: Fields>(self, me: NodeId, verdict: Verdict, rule: R) -> String {
        fill(&self, me, verdict, R::FIELDS, &rule.pack())
    }
}

/// Fills in the template for a verdict. Unknown placeholders are left as they are, and a test checks that no
/// protocol has any.
fn fill(wording: &Wording, me: NodeId, verdict: Verdict, fields: &[FieldInfo], packed: &Packed) -> String {
    let mut rest = match verdict {
        Verdict::Held => wording.held,
        Verdict::Refused => wording.refused,
        Verdict::Overridden => wording.overridden,
    };

    let mut text = String::with_capacity(rest.len());
    while let Some((before, after)) = rest.split_once('{')
        && let Some((name, tail)) = after.split_once('}')
    {
        text += before;
        text += &match packed.find(fields, name) {
            Some((field, bits)) => (field.text)(bits),
            None if name == "me" => me.to_string(),
            None => format!("{{{name}}}"),
        };
        rest = tail;
    }

    text + rest
}

/// One evaluation of a rule.
#[derive(Clone, Copy)]
pub struct Firing {
    /// The rule.
    pub rule: RuleId,
    /// The result.
    pub verdict: Verdict,
    packed: Packed,
    schema: &'static Schema,
}

/// What a firing needs from a [`Rule`] once its type has been erased.
struct Schema {
    fields: &'static [FieldInfo],
    subject: usize,
    sentence: fn(&Packed, NodeId, Verdict) -> String,
    #[cfg(not(target_family = "wasm"))]
    claims: fn(&Packed, NodeId, Verdict) -> Vec<Claim>,
}

impl Schema {
    fn of<R: Rule>() -> &'static Schema {
        &const {
            Schema {
                fields: R::FIELDS,
                subject: R::SUBJECT,
                sentence: |packed, me, verdict| R::unpack(packed).sentence(me, verdict),
                #[cfg(not(target_family = "wasm"))]
                claims: |packed, me, verdict| R::unpack(packed).claims(me, verdict),
            }
        }
    }
}

impl Firing {
    /// Records that the rule with this id had a verdict for these values.
    #[inline]
    pub fn of<R: Rule>(rule: RuleId, verdict: Verdict, values: R) -> Firing {
        Firing { rule, verdict, packed: values.pack(), schema: Schema::of::<R>() }
    }

    /// Explains the firing, which happened on the server `me`.
    pub fn sentence(&self, me: NodeId) -> String {
        (self.schema.sentence)(&self.packed, me, self.verdict)
    }

    /// Returns what [`Firing::sentence`] claims about the cluster. Only tests use it, so the engines leave it out.
    #[cfg(not(target_family = "wasm"))]
    pub fn claims(&self, me: NodeId) -> Vec<Claim> {
        (self.schema.claims)(&self.packed, me, self.verdict)
    }

    /// Returns the field with this name, which must be of type `F`, or `None` if the rule doesn't have it.
    pub fn field<F: Field>(&self, name: &str) -> Option<F> {
        self.packed.find(self.schema.fields, name).map(|(_, bits)| F::unpack(bits))
    }

    /// Returns a key that is equal for two firings if they are about the same rule and the same step.
    pub fn subject(&self) -> (RuleId, Packed) {
        (self.rule, self.packed.truncated_to(&self.schema.fields[..self.schema.subject]))
    }

    /// Returns the firing for the index, slot or zxid that comes `steps` later, if the first field is one.
    #[inline]
    #[must_use]
    pub fn counted_up(self, steps: u16) -> Firing {
        Firing { packed: self.packed.counted_up(steps), ..self }
    }

    /// Returns a firing for each verdict and each combination of sample values. Only used by tests.
    pub fn samples<R: Rule>(rule: RuleId) -> Vec<Firing> {
        samples(rule, Schema::of::<R>(), R::samples())
    }
}

/// Returns a firing for each verdict and each combination of the fields' sample values.
fn samples(rule: RuleId, schema: &'static Schema, mut samples: Vec<Vec<u64>>) -> Vec<Firing> {
    // Fields of the same type start with different values, so that the first sentence tells them apart.
    for field in (0..samples.len()).rev() {
        let alike = samples[..field].iter().filter(|earlier| **earlier == samples[field]).count();
        let count = samples[field].len();
        samples[field].rotate_left(alike % count);
    }

    let mut combinations = vec![Packed::default()];
    let mut at = 0;
    for (field, values) in schema.fields.iter().zip(samples) {
        let with = |mut packed: Packed, bits: &u64| {
            packed.write_bits(&mut { at }, field.size, *bits);
            packed
        };
        combinations =
            combinations.iter().flat_map(|packed| values.iter().map(|bits| with(*packed, bits))).collect();
        at += field.size;
    }

    let firings = |verdict| combinations.iter().map(move |&packed| Firing { rule, verdict, packed, schema });
    [Verdict::Held, Verdict::Refused, Verdict::Overridden].into_iter().flat_map(firings).collect()
}

impl PartialEq for Firing {
    #[inline]
    fn eq(&self, other: &Firing) -> bool {
        (self.rule, self.verdict, self.packed) == (other.rule, other.verdict, other.packed)
    }
}

impl Eq for Firing {}

impl fmt::Debug for Firing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?} {:?} {:?}", self.rule, self.verdict, self.packed)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Index, Term};

    rule!(
        struct Example {
            sender: NodeId,
            ballot: Term,
            copies: Index,
        }

        const WORDING: Wording =
            Wording { refused: "{me} refuses {sender}'s {ballot}: {copies} {other}", ..Wording::NONE };
        const SUBJECT: usize = 2;
    );

    fn refusal(ballot: Term, copies: Index) -> Firing {
        Firing::of(RuleId(0), Verdict::Refused, Example { sender: NodeId(12), ballot, copies })
    }

    #[test]
    fn a_template_is_filled_with_the_server_and_the_named_fields() {
        let sentence = |ballot| refusal(ballot, 70_000).sentence(NodeId(2));
        assert_eq!(sentence(Term::owned(300, NodeId(3))), "n2 refuses n12's 300.3: 70000 {other}");
        assert_eq!(sentence(Term::new(7)), "n2 refuses n12's 7: 70000 {other}");
    }

    #[test]
    fn a_field_is_found_by_its_name() {
        let firing = refusal(Term::new(7), 9);
        assert_eq!(firing.field("sender"), Some(NodeId(12)));
        assert_eq!(firing.field::<Index>("copies"), Some(9));
        assert_eq!(firing.field::<Index>("other"), None);
    }

    #[test]
    fn only_the_leading_fields_identify_the_subject() {
        let subject = |term, copies| refusal(Term::new(term), copies).subject();
        assert_eq!(subject(7, 1), subject(7, 2));
        assert_ne!(subject(7, 1), subject(8, 1));
    }
}
