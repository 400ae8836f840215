//! Parses conditions. From loosest to tightest, the operators are `or`, `and`, `not` and the comparisons.

use super::TextError;
use super::comparisons::ValueKind;
use super::cursor::excerpt;
use super::error::ParseResult;
use super::parser::Parser;
use super::suggest::{did_you_mean, unknown, unknown_fact};
use crate::{
    ClientField, Comparison, Counter, Expr, Fate, Field, Literal, NO_MEMBER, OUTCOMES, Part, limits,
};
use protocol::{ClientId, FactKind, NodeId, ProtocolSpec};
use sim::{Kind, Place, Target};

/// Words that have a special meaning in a condition.
pub(crate) const RESERVED: [&str; 23] = [
    "and",
    "or",
    "not",
    "true",
    "false",
    "none",
    "always",
    "never",
    "holds",
    "violated",
    "leader",
    "follower",
    "last-crashed",
    "inflight",
    "sent",
    "delivered",
    "lost",
    "leaders",
    "elections",
    "wins",
    "violations",
    "violation",
    "stalled",
];

/// Completions for the start of a value, other than servers and clients.
const VALUES: [(&str, &str); 17] = [
    ("not", "negates a condition"),
    ("leaders", "the current number of leaders"),
    ("elections", "the number of elections started"),
    ("wins", "the number of elections won"),
    ("violations", "the number of violated invariants"),
    ("inflight", "the number of messages in flight: inflight(n1->*)"),
    ("sent", "the number of messages sent"),
    ("delivered", "the number of messages delivered"),
    ("lost", "the number of messages lost"),
    ("holds", "an invariant has held so far"),
    ("violated", "an invariant has been violated"),
    ("stalled", "there has been no progress for this long: stalled(5s)"),
    ("always", "a condition has been true since the start"),
    ("never", "a condition has never been true"),
    ("none", "a missing value"),
    ("true", ""),
    ("false", ""),
];

/// Completions for the fields of a server.
const FIELDS: [(&str, &str); 10] = [
    ("role", "its current role"),
    ("term", "its term"),
    ("commit", "the highest index it knows to be committed"),
    ("applied", "the highest index applied to its state machine"),
    ("last", "the last index of its log"),
    ("up", "whether it is neither crashed nor paused"),
    ("leader", "the server it believes is the leader"),
    ("snapshot", "the last index covered by its snapshot"),
    ("log", "an entry in its log: log[1]"),
    ("kv", "a value in its state machine: kv[x]"),
];

const VALUE: &str = "a value, such as `leader`, `n1.term`, `3` or `\"text\"`";

impl Parser<'_> {
    /// Parses a boolean expression.
    pub(super) fn condition(&mut self) -> ParseResult<Expr> {
        let at = self.cursor.here();
        let expr = self.any()?;
        self.must_be_condition(at, &expr)?;
        Ok(expr)
    }

    /// Parses `… or …`.
    fn any(&mut self) -> ParseResult<Expr> {
        self.chain("or", "||", Parser::all, Expr::Any)
    }

    /// Parses `… and …`.
    fn all(&mut self) -> ParseResult<Expr> {
        self.chain("and", "&&", Parser::negation, Expr::All)
    }

    /// Parses operands separated by `word` or `symbol`. A single operand is returned as it is.
    fn chain(
        &mut self,
        word: &str,
        symbol: &str,
        part: fn(&mut Self) -> ParseResult<Expr>,
        join: fn(Vec<Expr>) -> Expr,
    ) -> ParseResult<Expr> {
        let mut parts = Vec::new();

        loop {
            let at = self.cursor.here();
            let next = part(self)?;
            let continues = self.cursor.eat_word(word) || self.cursor.eat(symbol);
            if !continues && parts.is_empty() {
                return Ok(next);
            }

            self.must_be_condition(at, &next)?;
            parts.push(next);
            if !continues {
                return Ok(join(parts));
            }
        }
    }

    fn negation(&mut self) -> ParseResult<Expr> {
        if self.cursor.is_next("!") && !self.cursor.is_next("!=") {
            return self.bang_negation();
        }
        if !self.cursor.eat_word("not") {
            return self.comparison();
        }

        let at = self.cursor.here();
        let inner = self.nested(Parser::negation)?;
        self.must_be_condition(at, &inner)?;
        Ok(Expr::Not(Box::new(inner)))
    }

    /// Parses `!leader`. In other languages `!` binds tighter than a comparison, so `!a == b` is ambiguous
    /// and is rejected.
    fn bang_negation(&mut self) -> ParseResult<Expr> {
        let bang_at = self.cursor.here();
        self.cursor.eat("!");
        let at = self.cursor.here();
        let mut inner = self.nested(Parser::value)?;
        self.name_server(at, &mut inner)?;

        if self.comparison_operator()?.is_some() {
            let message = "`!` before a comparison is ambiguous".into();
            return Err(self.cursor.error(
                bang_at,
                message,
                "`not` instead of `!`, or a comparison with `!=`",
            ));
        }

        self.must_be_condition(at, &inner)?;
        Ok(Expr::Not(Box::new(inner)))
    }

    fn comparison(&mut self) -> ParseResult<Expr> {
        let at = self.cursor.here();
        let named = self.named;
        let mut left = self.value()?;

        self.cursor.offer_words(Comparison::ALL.iter().map(|(operator, _)| *operator));
        let Some(by) = self.comparison_operator()? else {
            self.name_server(at, &mut left)?;
            return Ok(left);
        };

        self.offer_words_for(&left);
        let right_at = self.cursor.here();
        let mut right = self.value()?;
        if self.named > named {
            let message = "a condition on a named protocol can't be used in a comparison";
            return Err(self.cursor.error(at, message.into(), "the comparison inside the parentheses"));
        }

        // Next to anything but a server, a given name is a string, as in `n1.kv[owner] == s1`.
        if self.kind_of(&left) == Some(ValueKind::Server) {
            self.name_server(right_at, &mut right)?;
        } else if self.kind_of(&right) == Some(ValueKind::Server) {
            self.name_server(at, &mut left)?;
        }

        self.name_role(&left, &mut right);
        self.name_role(&right, &mut left);
        self.check_words(at, &left, &right)?;
        self.check_words(at, &right, &left)?;
        self.check_comparison((at, &left), (right_at, &right));

        if self.comparison_operator()?.is_some() {
            return Err(self.cursor.error(at, "comparisons can't be chained".into(), "`and` between them"));
        }
        Ok(Expr::Compare { left: Box::new(left), by, right: Box::new(right) })
    }

    /// Normalizes a role written as the page displays it, such as `Pre-candidate`, to the protocol's name for
    /// it.
    fn name_role(&self, what: &Expr, word: &mut Expr) {
        if let (Expr::Field { field: Field::Role, .. }, Expr::Literal(Literal::Text(word))) = (what, word)
            && let Some(role) = self.role_like(&word.replace(['-', ' '], ""))
        {
            role.clone_into(word);
        }
    }

    /// Returns the protocol's role names, plus the labels for non-members if it supports membership changes.
    pub(super) fn roles(&self) -> Vec<&'static str> {
        let ProtocolSpec { roles, no_members, .. } = self.scope.spec;
        let outside = NO_MEMBER.into_iter().filter(|_| no_members.is_empty());
        roles.iter().map(|role| role.name).chain(outside).collect()
    }

    /// Offers the possible values of an expression as completions.
    fn offer_words_for(&self, value: &Expr) {
        match value {
            Expr::Field { field: Field::Role, .. } => self.cursor.offer_words(self.roles()),
            Expr::Fact { key, .. } => {
                let kinds = self.scope.spec.facts.iter().filter(|fact| fact.key == key).map(|fact| fact.kind);
                kinds.for_each(|kind| match kind {
                    FactKind::Word(words) => self.cursor.offer_words(words.iter().copied()),
                    FactKind::Server => self.offer_servers(),
                    _ => {}
                });
            }
            Expr::Client { field: ClientField::Last | ClientField::Outcome(_), .. } => {
                self.cursor.offer_words(OUTCOMES);
            }
            _ => {}
        }
    }

    fn comparison_operator(&mut self) -> ParseResult<Option<Comparison>> {
        let at = self.cursor.here();
        // Try the longer operators first, since `<=` starts with `<`.
        for by in [
            Comparison::Equal,
            Comparison::Differs,
            Comparison::AtMost,
            Comparison::AtLeast,
            Comparison::Less,
            Comparison::More,
        ] {
            if self.cursor.eat(by.name()) {
                return Ok(Some(by));
            }
        }

        if self.cursor.is_next("=") || self.cursor.is_next("!") {
            let expected = "`==`, `!=`, `<`, `<=`, `>` or `>=`";
            return Err(self.cursor.error(at, "invalid comparison operator".into(), expected));
        }
        Ok(None)
    }

    /// Rejects unknown roles and outcomes. With a typo in one of them, the comparison would silently never
    /// match.
    fn check_words(&self, at: usize, what: &Expr, word: &Expr) -> ParseResult<()> {
        let spec = self.scope.spec;
        if self.in_named_protocol && matches!(what, Expr::Field { field: Field::Role, .. }) {
            return Err(self.protocol_specific_error(at, "a role"));
        }

        let word = match (what, word) {
            (_, Expr::Literal(Literal::Text(word))) => word,
            (Expr::Field { field: Field::Role, .. }, Expr::Server(_)) => {
                let role = self.role_like("leader").unwrap_or("");
                let message = "a role can't be compared with a server".into();
                return Err(self.cursor.error(at, message, &format!("a role name, such as `{role}`")));
            }
            _ => return Ok(()),
        };

        let message = match what {
            Expr::Field { field: Field::Role, .. } if !self.roles().contains(&word.as_str()) => {
                unknown("role", word, &format!("{} has:", spec.name), &self.roles())
            }
            Expr::Client { field: ClientField::Last | ClientField::Outcome(_), .. }
                if !OUTCOMES.contains(&word.as_str()) =>
            {
                unknown("outcome", word, "known outcomes:", &OUTCOMES)
            }
            _ => return Ok(()),
        };
        Err(self.cursor.error(at, message, ""))
    }

    fn must_be_condition(&self, at: usize, expr: &Expr) -> ParseResult<()> {
        if expr.is_condition() {
            return Ok(());
        }

        let message = match expr {
            Expr::Literal(Literal::Text(word)) => {
                let hint = did_you_mean(word, &RESERVED);
                format!("`{}` on its own isn't a condition{hint}", excerpt(word))
            }
            _ => "this value on its own isn't a condition".to_owned(),
        };
        Err(self.cursor.error(at, message, "a comparison, such as `n1.term == 3`"))
    }

    /// Parses a nested expression, enforcing the depth limit.
    fn nested(&mut self, read: fn(&mut Self) -> ParseResult<Expr>) -> ParseResult<Expr> {
        let at = self.cursor.here();
        if self.depth == limits::DEPTH {
            let message = format!("this condition is nested too deeply; the limit is {}", limits::DEPTH);
            return Err(self.cursor.error(at, message, ""));
        }

        self.depth += 1;
        let expr = read(self)?;
        self.depth -= 1;
        Ok(expr)
    }

    pub(super) fn value(&mut self) -> ParseResult<Expr> {
        let at = self.cursor.here();
        self.values += 1;
        self.watched += usize::from(self.watching);
        if self.values > limits::VALUES {
            let message = format!("this condition is too long; the limit is {} values", limits::VALUES);
            return Err(self.cursor.error(at, message, ""));
        }

        if self.cursor.eat("(") {
            let inner = self.nested(Parser::any)?;
            self.bracket(")")?;
            return Ok(inner);
        }
        if !self.cursor.quotes().is_empty() {
            return self.quoted("a string", limits::COMMAND).map(|text| Expr::Literal(Literal::Text(text)));
        }

        self.offer_values();
        if let Some(server) = self.given_name_before_field()? {
            return self.server_value(server);
        }
        if let Some(word) = self.cursor.word_with_hash().or_else(|| self.cursor.non_ascii_word()) {
            return self.unquoted_text(word, at);
        }
        let Some(word) = self.cursor.peek_word() else { return self.numeral() };
        match self.named_endpoint(word)? {
            Some(Place::Server(target)) => return self.server_value(target),
            Some(Place::Client(client)) => return self.client_value(client),
            None => {}
        }

        self.cursor.word();
        if let Some((_, fate)) = Fate::ALL.iter().find(|(name, _)| *name == word) {
            self.bracket("(")?;
            let at = self.cursor.here();
            let filter = self.filter(true)?;
            if self.in_named_protocol && filter.kind.is_some_and(|kind| matches!(kind, Kind::Protocol(_))) {
                return Err(self.protocol_specific_error(at, "a protocol-specific message kind"));
            }
            self.bracket(")")?;
            return Ok(Expr::Messages { fate: *fate, filter });
        }
        if let Some((_, counter)) = Counter::ALL.iter().find(|(name, _)| *name == word) {
            return Ok(Expr::Counter(*counter));
        }

        Ok(match word {
            "true" | "false" => Expr::Literal(Literal::Flag(word == "true")),
            "none" => Expr::Literal(Literal::Nothing),
            "holds" | "violated" if self.in_named_protocol => {
                return Err(self.protocol_specific_error(at, "an invariant"));
            }
            "holds" => Expr::Holds(self.invariant()?),
            "violated" => Expr::Violated(self.invariant()?),
            // Without a parenthesis, `stalled` is an ordinary word. Old scenarios may rely on that.
            "stalled" if self.cursor.is_next("(") => {
                self.bracket("(")?;
                let span = self.span()?;
                self.bracket(")")?;
                Expr::Stalled(span)
            }
            "always" => Expr::Always(Box::new(self.watched(at)?)),
            "never" => Expr::Never(Box::new(self.watched(at)?)),
            "and" | "or" | "not" => {
                return Err(self.cursor.error(at, format!("unexpected `{word}`"), VALUE));
            }
            _ if self.scope.sides.contains(&word) && self.cursor.is_next("(") => {
                self.protocol_condition(at, word)?
            }
            _ => self.unquoted_text(word, at)?,
        })
    }

    /// Returns the string for a word that has just been read, and that has no other meaning.
    fn unquoted_text(&self, word: &str, at: usize) -> ParseResult<Expr> {
        if word.len() > limits::NAME {
            let unit = if word.is_ascii() { "characters" } else { "bytes" };
            let message = format!("this word is longer than {} {unit}", limits::NAME);
            return Err(self.cursor.error(at, message, ""));
        }
        Ok(Expr::Literal(Literal::Text(word.to_owned())))
    }

    /// Offers everything that can start a value as completions.
    fn offer_values(&self) {
        self.offer_endpoints();
        self.cursor.offer(VALUES);
        self.cursor.offer(self.scope.sides.iter().map(|side| (*side, "a condition on this protocol")));
    }

    /// Parses the name of an invariant, with a warning if the protocol doesn't have it.
    pub(super) fn invariant_name(&mut self) -> ParseResult<String> {
        let invariants = self.scope.spec.promises;
        self.cursor.offer(invariants.iter().map(|invariant| (invariant.key, invariant.words)));

        let at = self.cursor.here();
        let name = self.name("the name of an invariant")?;

        let known: Vec<&str> = invariants.iter().map(|invariant| invariant.key).collect();
        if !known.contains(&name.as_str()) {
            self.cursor.warn(at, unknown("invariant", &name, "known invariants:", &known), "");
        }
        Ok(name)
    }

    /// Parses a number such as `3` or `-3`, or an owned term such as `3.1`.
    fn numeral(&mut self) -> ParseResult<Expr> {
        let at = self.cursor.here();
        let sign = if self.cursor.eat_here("-") { "-" } else { "" };
        let digits = self.cursor.digits();
        if digits.is_empty() {
            return Err(self.cursor.unexpected(VALUE));
        }

        let is_term = self.cursor.eat_here(".");
        let number = format!("{sign}{digits}").parse().ok();
        let number: i64 =
            number.filter(|number| !is_term || u32::try_from(*number).is_ok()).ok_or_else(|| {
                self.cursor.error(at, format!("{} is out of range", excerpt(digits)), "a smaller number")
            })?;
        if !is_term {
            return Ok(Expr::Literal(Literal::Number(number)));
        }

        let owner =
            self.number("the number of the server that owns the term", 1, u64::from(self.scope.servers))?;
        let owner = NodeId(u8::try_from(owner).unwrap_or(u8::MAX));
        Ok(Expr::Literal(Literal::Term { number: u32::try_from(number).unwrap_or(u32::MAX), owner }))
    }

    /// Parses what follows a server, which may be nothing or a field such as `.term` or `.log[1]`.
    fn server_value(&mut self, of: Target) -> ParseResult<Expr> {
        if !self.cursor.eat_here(".") {
            return Ok(Expr::Server(of));
        }

        self.cursor.offer(FIELDS);
        let facts: Vec<&str> = self.scope.spec.facts.iter().map(|fact| fact.key).collect();
        self.cursor.offer_words(facts.iter().copied());

        let at = self.cursor.here();
        let key = self.name("a field, such as `role`, `term`, `commit`, `log[1]` or `kv[x]`")?;
        if let Some((_, field)) = Field::ALL.iter().find(|(name, _)| *name == key) {
            return Ok(Expr::Field { of, field: *field });
        }

        match key.as_str() {
            "log" => {
                self.bracket("[")?;
                let index = self.number("a log index", 1, u64::from(u32::MAX))?;
                self.bracket("]")?;
                let part = if self.cursor.eat_here(".") {
                    self.keyword("term")?;
                    Part::Term
                } else {
                    Part::Content
                };
                Ok(Expr::Entry { of, index, part })
            }
            "kv" => {
                self.bracket("[")?;
                let at = self.cursor.here();
                let key = self.op_text("a key")?;
                if key.is_empty() || key.len() > limits::COMMAND {
                    let expected = format!("1 to {} bytes", limits::COMMAND);
                    return Err(self.cursor.error(at, "this key is empty or too long".into(), &expected));
                }
                self.bracket("]")?;
                Ok(Expr::Pair { of, key: key.to_string() })
            }
            _ if self.in_named_protocol => {
                let at = self.cursor.here();
                Err(self.protocol_specific_error(at, &format!("`{}`", excerpt(&key))))
            }
            _ => {
                if !facts.contains(&key.as_str()) {
                    let message = unknown_fact(&of.to_string(), &key, &facts);
                    self.cursor.warn(at, message, "");
                }
                Ok(Expr::Fact { of, key })
            }
        }
    }

    /// Parses a condition on one of the protocols being compared, such as `zab(leader)`.
    fn protocol_condition(&mut self, at: usize, protocol: &str) -> ParseResult<Expr> {
        if !self.compares || self.in_named_protocol || self.watching {
            let message = format!("`{protocol}(…)` isn't allowed here");
            let expected =
                "it only in `expect` or `answer`, and not inside `always`, `never` or another protocol";
            return Err(self.cursor.error(at, message, expected));
        }

        self.bracket("(")?;
        self.in_named_protocol = true;
        let condition = Box::new(self.nested(Parser::condition)?);
        self.in_named_protocol = false;
        self.bracket(")")?;

        self.named += 1;
        Ok(Expr::With { protocol: protocol.to_owned(), condition })
    }

    /// Returns the error for a protocol-specific name inside a condition such as `zab(…)`.
    fn protocol_specific_error(&self, at: usize, what: &str) -> Box<TextError> {
        let message = format!("{what} can't be used in a condition on a named protocol");
        self.cursor.error(
            at,
            message,
            "a value that all protocols have, such as `leader.log[2]` or `c1.last`",
        )
    }

    fn client_value(&mut self, client: ClientId) -> ParseResult<Expr> {
        const EXPECTED: &str = "`.last`, `.ops`, `.op[1].outcome` or `.op[1].reply`";
        if !self.cursor.eat_here(".") {
            return Err(self.cursor.unexpected(EXPECTED));
        }

        let field = if self.cursor.eat_word("last") {
            ClientField::Last
        } else if self.cursor.eat_word("ops") {
            ClientField::Ops
        } else if self.cursor.eat_word("op") {
            self.bracket("[")?;
            let n = self.number("an operation number", 1, u64::from(u32::MAX))?;
            let n = u32::try_from(n).unwrap_or(u32::MAX);
            self.bracket("]")?;

            let mut part = self.cursor;
            let has_part = part.eat_here(".");
            if has_part && part.eat_word("outcome") {
                self.cursor = part;
                ClientField::Outcome(n)
            } else if has_part && part.eat_word("reply") {
                self.cursor = part;
                ClientField::Reply(n)
            } else {
                return Err(self.cursor.unexpected("`.outcome` or `.reply`"));
            }
        } else {
            return Err(self.cursor.unexpected("`last`, `ops`, `op[1].outcome` or `op[1].reply`"));
        };
        Ok(Expr::Client { client, field })
    }

    fn invariant(&mut self) -> ParseResult<String> {
        self.bracket("(")?;
        let name = self.invariant_name()?;
        self.bracket(")")?;
        Ok(name)
    }

    /// Parses the parenthesised condition after `always` or `never`.
    fn watched(&mut self, at: usize) -> ParseResult<Expr> {
        if self.watching {
            let message = "`always` and `never` can't be nested".into();
            return Err(self.cursor.error(at, message, ""));
        }

        self.bracket("(")?;
        self.watching = true;
        let inner = self.nested(Parser::condition)?;
        self.watching = false;
        self.bracket(")")?;
        Ok(inner)
    }

    /// Consumes a required bracket.
    pub(super) fn bracket(&mut self, bracket: &str) -> ParseResult<()> {
        self.cursor.eat(bracket).ok_or_else(|| self.cursor.unexpected(&format!("`{bracket}`")))
    }
}
