//! The syntax tree of conditions, which are used by `expect`, `until`, `goal`, `answer` and captions.

use protocol::{ClientId, Index, NodeId, Span};
use sim::{Filter, Target};

/// A condition or subexpression. Links encode variants by number, so new ones must be added at the end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Expr {
    /// A literal value.
    Literal(Literal),
    /// A server, such as `n1` or `leader`. As a condition, it's true if the server currently exists.
    Server(Target),
    /// A field that servers have in every protocol: `n1.term`.
    Field {
        /// The server.
        of: Target,
        /// The field.
        field: Field,
    },
    /// A protocol-specific value: `n1.NAME`.
    Fact {
        /// The server.
        of: Target,
        /// Its [`protocol::FactView::key`].
        key: String,
    },
    /// A log entry: `n1.log[2]`, `n1.log[2].term`.
    Entry {
        /// The server.
        of: Target,
        /// The index in its log.
        index: Index,
        /// The part of the entry.
        part: Part,
    },
    /// A value in a server's state machine: `n1.kv[x]`.
    Pair {
        /// The server.
        of: Target,
        /// The key.
        key: String,
    },
    /// A field of a client: `c1.last`.
    Client {
        /// The client.
        client: ClientId,
        /// The field.
        field: ClientField,
    },
    /// A message count: `lost(n1->*)`.
    Messages {
        /// What happened to the messages.
        fate: Fate,
        /// Selects the messages to count.
        filter: Filter,
    },
    /// A run-wide counter: `leaders`.
    Counter(Counter),
    /// An invariant has not been violated so far: `holds(NAME)`.
    Holds(String),
    /// An invariant has been violated: `violated(NAME)`.
    Violated(String),
    /// A comparison of two values.
    Compare {
        /// The left operand.
        left: Box<Expr>,
        /// The operator.
        by: Comparison,
        /// The right operand.
        right: Box<Expr>,
    },
    /// Logical negation.
    Not(Box<Expr>),
    /// The conjunction of two or more conditions.
    All(Vec<Expr>),
    /// The disjunction of two or more conditions.
    Any(Vec<Expr>),
    /// The condition held at the start and after every event since.
    Always(Box<Expr>),
    /// The condition was false at the start and after every event since.
    Never(Box<Expr>),
    /// A condition on one of the protocols being compared: `zab(leader)`. It's only allowed in an expectation
    /// or an answer, and not inside a comparison, `always` or `never`. The inner condition can't use
    /// protocol-specific names.
    With {
        /// The key of the scenario's own protocol or of one it's compared with.
        protocol: String,
        /// The condition on its run.
        condition: Box<Expr>,
    },
    /// The cluster has made no progress for this long despite a connected majority: `stalled(5s)`.
    Stalled(Span),
}

/// A literal value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Literal {
    /// `true` or `false`.
    Flag(bool),
    /// `3`.
    Number(i64),
    /// A term owned by a server: `3.1`. A term with no owner is written as a plain number.
    Term {
        /// Its number.
        number: u32,
        /// Its owner.
        owner: NodeId,
    },
    /// `Follower`, `"set x=1"`.
    Text(String),
    /// `none`.
    Nothing,
}

macro_rules! named {
    ($(#[$doc:meta])* $name:ident { $($(#[$variant_doc:meta])* $variant:ident = $key:literal,)* }) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum $name { $($(#[$variant_doc])* $variant,)* }

        impl $name {
            /// All variants with their scenario names, in declaration order. Links depend on this order.
            pub const ALL: &'static [(&'static str, $name)] = &[$(($key, $name::$variant),)*];

            /// Returns the name used in scenarios.
            pub fn name(self) -> &'static str {
                $name::ALL[self as usize].0
            }
        }
    };
}

named! {
    /// A field that servers have in every protocol.
    Field {
        /// The name of its role.
        Role = "role",
        /// Its term.
        Term = "term",
        /// The highest index it knows to be committed.
        Commit = "commit",
        /// The highest index applied to its state machine.
        Applied = "applied",
        /// The last index of its log.
        Last = "last",
        /// Whether it is neither crashed nor paused.
        Up = "up",
        /// The server it believes is the leader.
        Leader = "leader",
        /// The last index covered by its snapshot, or 0 if it has none.
        Snapshot = "snapshot",
    }
}

named! {
    /// What happened to a message.
    Fate {
        /// It's in flight or queued at the receiver.
        InFlight = "inflight",
        /// It was sent, whatever happened to it afterwards.
        Sent = "sent",
        /// It has arrived.
        Delivered = "delivered",
        /// It was lost, for any reason.
        Lost = "lost",
    }
}

named! {
    /// A run-wide counter.
    Counter {
        /// The number of live servers that are currently leaders.
        Leaders = "leaders",
        /// The number of elections started.
        Elections = "elections",
        /// The number of times a server has become leader.
        Wins = "wins",
        /// The number of violated invariants.
        Violations = "violations",
    }
}

named! {
    /// A comparison operator.
    Comparison {
        /// Equal to.
        Equal = "==",
        /// Not equal to.
        Differs = "!=",
        /// Less than.
        Less = "<",
        /// Less than or equal to.
        AtMost = "<=",
        /// Greater than.
        More = ">",
        /// Greater than or equal to.
        AtLeast = ">=",
    }
}

/// A part of a log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// Its content as text: `set x=1`, `no-op`.
    Content,
    /// Its term.
    Term,
}

/// A field of a client. Operations are numbered from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientField {
    /// The outcome of its last operation: `ok`, `failed`, `unknown` or `pending`.
    Last,
    /// The number of operations it has submitted.
    Ops,
    /// The outcome of the nth operation.
    Outcome(u32),
    /// The store's reply to the nth operation.
    Reply(u32),
}

/// The outcomes of an operation.
pub const OUTCOMES: [&str; 4] = ["ok", "failed", "unknown", "pending"];

impl Expr {
    /// Returns true if the expression is boolean.
    pub fn is_condition(&self) -> bool {
        match self {
            Expr::Literal(Literal::Flag(_)) | Expr::Server(_) | Expr::Holds(_) | Expr::Violated(_) => true,
            Expr::Field { field, .. } => *field == Field::Up,
            Expr::Compare { .. } | Expr::Not(_) | Expr::All(_) | Expr::Any(_) => true,
            Expr::Always(_) | Expr::Never(_) | Expr::With { .. } | Expr::Stalled(_) => true,
            _ => false,
        }
    }

    /// Returns the direct subexpressions.
    fn parts(&self) -> Vec<&Expr> {
        match self {
            Expr::Not(inner) | Expr::Always(inner) | Expr::Never(inner) => vec![inner],
            Expr::With { condition, .. } => vec![condition],
            Expr::All(parts) | Expr::Any(parts) => parts.iter().collect(),
            Expr::Compare { left, right, .. } => vec![left, right],
            _ => Vec::new(),
        }
    }

    /// Calls `visit` on this expression and, recursively, on all of its subexpressions.
    pub fn each(&self, visit: &mut dyn FnMut(&Expr)) {
        visit(self);
        self.parts().into_iter().for_each(|part| part.each(visit));
    }

    /// Returns true if the result depends on whether an invariant has been violated.
    pub fn rests_on_invariants(&self) -> bool {
        let mut depends = false;
        self.each(&mut |part| {
            depends |=
                matches!(part, Expr::Holds(_) | Expr::Violated(_) | Expr::Counter(Counter::Violations));
        });
        depends
    }

    /// Returns the invariants that this condition expects to be violated.
    pub fn wanted_violations(&self) -> Vec<&str> {
        match self {
            Expr::Violated(name) => vec![name],
            Expr::Not(inner) => match &**inner {
                Expr::Holds(name) => vec![name],
                _ => Vec::new(),
            },
            Expr::All(parts) | Expr::Any(parts) => parts.iter().flat_map(Expr::wanted_violations).collect(),
            Expr::With { condition, .. } => condition.wanted_violations(),
            _ => Vec::new(),
        }
    }

    /// Returns the keys and values that the condition looks for in the servers' state machines, without
    /// duplicates.
    pub fn wanted_values(&self) -> Vec<(String, String)> {
        let mut wanted = Vec::new();
        self.each(&mut |part| {
            let Expr::Compare { left, by: Comparison::Equal, right } = part else { return };
            let pair = match (&**left, &**right) {
                (Expr::Pair { key, .. }, Expr::Literal(Literal::Number(n))) => (key.clone(), n.to_string()),
                (Expr::Pair { key, .. }, Expr::Literal(Literal::Text(text))) => (key.clone(), text.clone()),
                _ => return,
            };
            if !wanted.contains(&pair) {
                wanted.push(pair);
            }
        });
        wanted
    }

    /// Returns the keys and values of the writes that the condition looks for in a log, such as `set x=1`.
    pub fn wanted_entries(&self) -> Vec<(String, String)> {
        let mut wanted = Vec::new();
        self.each(&mut |part| {
            if let Expr::Compare { left, by: Comparison::Equal, right } = part
                && let (Expr::Entry { .. }, Expr::Literal(Literal::Text(text))) = (&**left, &**right)
                && let Some((key, value)) = text.strip_prefix("set ").and_then(|pair| pair.split_once('='))
            {
                wanted.push((key.to_owned(), value.to_owned()));
            }
        });
        wanted
    }

    /// Returns true if the condition names a protocol, so that it can only be checked in a comparison.
    pub fn names_a_protocol(&self) -> bool {
        match self {
            Expr::With { .. } => true,
            Expr::Not(_) | Expr::All(_) | Expr::Any(_) => {
                self.parts().into_iter().any(Expr::names_a_protocol)
            }
            _ => false,
        }
    }

    /// Calls `visit` on each outermost `always` and `never`.
    pub(crate) fn each_watched<'a>(&'a self, visit: &mut dyn FnMut(&'a Expr)) {
        match self {
            Expr::Always(_) | Expr::Never(_) => visit(self),
            Expr::With { .. } => {}
            _ => self.parts().into_iter().for_each(|part| part.each_watched(visit)),
        }
    }
}
