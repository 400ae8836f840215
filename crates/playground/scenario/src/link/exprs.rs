//! Encodes and decodes conditions. The tag numbers are frozen, so new variants must be added at the end.

use super::coder::{Coder, Context};
use super::contexts::*;
use super::settings::to_u8;
use super::{DecodeResult, Invalid, prose::TextKind};
use crate::{ClientField, Comparison, Counter, Expr, Fate, Field, Literal, OUTCOMES, Part, limits};
use protocol::{NodeId, ProtocolSpec};

/// The cost of one subexpression, counted against the limit on decoded size.
const PART_COST: usize = 4;

impl Coder<'_> {
    pub(super) fn put_expr(&mut self, expr: &Expr, spec: &ProtocolSpec) {
        match expr {
            Expr::Literal(literal) => {
                self.tag(0);
                self.put_literal(literal, spec);
            }
            Expr::Server(target) => {
                self.tag(1);
                self.put_target(*target);
            }
            Expr::Field { of, field } => {
                self.tag(2);
                self.put_target(*of);
                self.choice(FIELD, 64, *field as u8);
            }
            Expr::Fact { of, key } => {
                self.tag(3);
                self.put_target(*of);
                self.put_text(TextKind::Name, key);
            }
            Expr::Entry { of, index, part } => {
                self.tag(4);
                self.put_target(*of);
                self.number(INDEX, *index);
                self.flag(PART, *part == Part::Term);
            }
            Expr::Pair { of, key } => {
                self.tag(5);
                self.put_target(*of);
                self.put_text(TextKind::Key, key);
            }
            Expr::Client { client, field } => {
                self.tag(6);
                self.put_client(*client);
                self.put_client_field(*field);
            }
            Expr::Messages { fate, filter } => {
                self.tag(7);
                self.choice(FATE, 64, *fate as u8);
                self.put_filter(filter);
            }
            Expr::Counter(counter) => {
                self.tag(8);
                self.choice(COUNTER, 64, *counter as u8);
            }
            Expr::Holds(name) | Expr::Violated(name) => {
                self.tag(if matches!(expr, Expr::Holds(_)) { 9 } else { 10 });
                self.put_invariant(name, spec);
            }
            Expr::Compare { left, by, right } => {
                self.tag(11);
                self.choice(COMPARISON, 64, *by as u8);
                self.put_expr(left, spec);
                self.put_expr(right, spec);
            }
            Expr::Not(inner) => self.put_nested(12, std::slice::from_ref(inner), spec),
            Expr::All(parts) => self.put_parts(13, parts, spec),
            Expr::Any(parts) => self.put_parts(14, parts, spec),
            Expr::Always(inner) => self.put_nested(15, std::slice::from_ref(inner), spec),
            Expr::Never(inner) => self.put_nested(16, std::slice::from_ref(inner), spec),
            Expr::With { protocol, condition } => {
                self.tag(17);
                self.put_protocol(protocol);
                self.put_expr(condition, spec);
            }
            Expr::Stalled(span) => {
                self.tag(18);
                self.put_span(*span);
            }
        }
    }

    pub(super) fn take_expr(&mut self, spec: &ProtocolSpec) -> DecodeResult<Expr> {
        self.add_decoded_size(PART_COST)?;
        // The parser limits the nesting of parentheses, and each level adds at most four levels to the tree.
        if self.memory.depth > 4 * limits::DEPTH {
            return Err(Invalid("a condition is nested too deeply"));
        }

        self.memory.depth += 1;
        let expr = self.take_expr_here(spec);
        self.memory.depth -= 1;
        expr
    }

    fn take_expr_here(&mut self, spec: &ProtocolSpec) -> DecodeResult<Expr> {
        let inner = |coder: &mut Self| coder.take_expr(spec).map(Box::new);
        Ok(match self.tag(0) {
            0 => Expr::Literal(self.take_literal(spec)?),
            1 => Expr::Server(self.take_target()?),
            2 => Expr::Field { of: self.take_target()?, field: self.one_of(FIELD, Field::ALL)? },
            3 => Expr::Fact { of: self.take_target()?, key: self.take_text(TextKind::Name)? },
            4 => {
                let of = self.take_target()?;
                let index = self.number(INDEX, 0);
                Expr::Entry {
                    of,
                    index,
                    part: if self.flag(PART, false) { Part::Term } else { Part::Content },
                }
            }
            5 => Expr::Pair { of: self.take_target()?, key: self.take_text(TextKind::Key)? },
            6 => Expr::Client { client: self.take_client(), field: self.take_client_field()? },
            7 => Expr::Messages { fate: self.one_of(FATE, Fate::ALL)?, filter: self.take_filter()? },
            8 => Expr::Counter(self.one_of(COUNTER, Counter::ALL)?),
            9 => Expr::Holds(self.take_invariant(spec)?),
            10 => Expr::Violated(self.take_invariant(spec)?),
            11 => {
                let by = self.one_of(COMPARISON, Comparison::ALL)?;
                Expr::Compare { by, left: inner(self)?, right: inner(self)? }
            }
            12 => Expr::Not(inner(self)?),
            13 => Expr::All(self.take_parts(spec)?),
            14 => Expr::Any(self.take_parts(spec)?),
            15 => Expr::Always(inner(self)?),
            16 => Expr::Never(inner(self)?),
            17 => Expr::With { protocol: self.take_protocol()?, condition: inner(self)? },
            18 => Expr::Stalled(self.take_span()?),
            _ => return Err(Invalid("unknown condition")),
        })
    }

    fn tag(&mut self, tag: u8) -> u8 {
        self.choice(EXPR, 64, tag)
    }

    fn put_nested(&mut self, tag: u8, inner: &[Box<Expr>], spec: &ProtocolSpec) {
        self.tag(tag);
        inner.iter().for_each(|inner| self.put_expr(inner, spec));
    }

    fn put_parts(&mut self, tag: u8, parts: &[Expr], spec: &ProtocolSpec) {
        self.tag(tag);
        self.number(PARTS, parts.len() as u64);
        parts.iter().for_each(|part| self.put_expr(part, spec));
    }

    fn take_parts(&mut self, spec: &ProtocolSpec) -> DecodeResult<Vec<Expr>> {
        let count = self.number(PARTS, 0);
        let mut parts = Vec::new();
        // A huge count is harmless: every operand is charged against the size limit.
        for _ in 0..count {
            parts.push(self.take_expr(spec)?);
        }
        Ok(parts)
    }

    /// Decodes an item of an append-only list.
    fn one_of<T: Copy>(&mut self, context: Context, all: &[(&str, T)]) -> DecodeResult<T> {
        let ordinal = usize::from(self.choice(context, 64, 0));
        all.get(ordinal).map(|(_, one)| *one).ok_or(Invalid("unknown name in a condition"))
    }

    fn put_literal(&mut self, literal: &Literal, spec: &ProtocolSpec) {
        match literal {
            Literal::Flag(flag) => {
                self.choice(LITERAL, 64, u8::from(*flag));
            }
            Literal::Nothing => {
                self.choice(LITERAL, 64, 2);
            }
            Literal::Number(number) => {
                self.choice(LITERAL, 64, 3);
                // A zigzag-encoded `i64` can exceed the range of `number`, so code it in two halves.
                self.signed(LITERAL_NUMBER.after(1), number >> 32);
                self.number(LITERAL_NUMBER, number.cast_unsigned() & 0xffff_ffff);
            }
            Literal::Term { number, owner } => {
                self.choice(LITERAL, 64, 4);
                self.number(LITERAL_NUMBER, u64::from(*number));
                self.choice(NODE, self.memory.servers, owner.0.saturating_sub(1));
            }
            Literal::Text(text) => self.put_word(text, spec),
        }
    }

    fn take_literal(&mut self, spec: &ProtocolSpec) -> DecodeResult<Literal> {
        Ok(match self.choice(LITERAL, 64, 0) {
            flag @ (0 | 1) => Literal::Flag(flag == 1),
            2 => Literal::Nothing,
            3 => {
                let high = self.signed(LITERAL_NUMBER.after(1), 0) << 32;
                let low = self.number(LITERAL_NUMBER, 0) & 0xffff_ffff;
                Literal::Number(high | low.cast_signed())
            }
            4 => {
                let number = u32::try_from(self.number(LITERAL_NUMBER, 0))
                    .map_err(|_| Invalid("term out of range"))?;
                Literal::Term { number, owner: NodeId(self.choice(NODE, self.memory.servers, 0) + 1) }
            }
            5 => Literal::Text(self.take_text(TextKind::Name)?),
            6 => {
                let role = spec.roles.get(usize::from(self.choice(WORD, 64, 0)));
                Literal::Text(role.ok_or(Invalid("unknown role"))?.name.to_owned())
            }
            7 => {
                let outcome = OUTCOMES.get(usize::from(self.choice(WORD.after(1), 64, 0)));
                Literal::Text((*outcome.ok_or(Invalid("unknown outcome"))?).to_owned())
            }
            _ => return Err(Invalid("unknown literal")),
        })
    }

    /// Encodes a role or an outcome by its number, and any other word as a string.
    fn put_word(&mut self, word: &str, spec: &ProtocolSpec) {
        let number =
            |index: Option<usize>| index.and_then(|index| u8::try_from(index).ok()).filter(|n| *n < 64);
        let role = number(spec.roles.iter().position(|role| role.name == word));
        let outcome = number(OUTCOMES.iter().position(|outcome| *outcome == word));

        match (role, outcome) {
            (Some(role), _) => {
                self.choice(LITERAL, 64, 6);
                self.choice(WORD, 64, role);
            }
            (None, Some(outcome)) => {
                self.choice(LITERAL, 64, 7);
                self.choice(WORD.after(1), 64, outcome);
            }
            (None, None) => {
                self.choice(LITERAL, 64, 5);
                self.put_text(TextKind::Name, word);
            }
        }
    }

    fn put_client_field(&mut self, field: ClientField) {
        let (tag, n) = match field {
            ClientField::Last => (0, None),
            ClientField::Ops => (1, None),
            ClientField::Outcome(n) => (2, Some(n)),
            ClientField::Reply(n) => (3, Some(n)),
        };

        self.choice(CLIENT_FIELD, 64, tag);
        if let Some(n) = n {
            self.number(OPERATION, u64::from(n));
        }
    }

    fn take_client_field(&mut self) -> DecodeResult<ClientField> {
        let tag = self.choice(CLIENT_FIELD, 64, 0);
        let mut n =
            || u32::try_from(self.number(OPERATION, 0)).map_err(|_| Invalid("operation number out of range"));
        Ok(match tag {
            0 => ClientField::Last,
            1 => ClientField::Ops,
            2 => ClientField::Outcome(n()?),
            3 => ClientField::Reply(n()?),
            _ => return Err(Invalid("unknown client field")),
        })
    }

    /// Encodes an invariant as its position in the protocol's list (from 1), or as 0 followed by its name.
    pub(super) fn put_invariant(&mut self, name: &str, spec: &ProtocolSpec) {
        match spec.promises.iter().position(|invariant| invariant.key == name) {
            Some(index) => {
                self.number(INVARIANT, index as u64 + 1);
            }
            None => {
                self.number(INVARIANT, 0);
                self.put_text(TextKind::Name, name);
            }
        }
    }

    pub(super) fn take_invariant(&mut self, spec: &ProtocolSpec) -> DecodeResult<String> {
        match to_u8(self.number(INVARIANT, 0), u8::MAX, "unknown invariant")? {
            0 => self.take_text(TextKind::Name),
            index => {
                let invariant = spec.promises.get(usize::from(index) - 1);
                invariant.map(|invariant| invariant.key.to_owned()).ok_or(Invalid("unknown invariant"))
            }
        }
    }
}
