//! The checker's results: violations and committed entries.
//!
//! A violation comes with two witnesses, which are observations that can't both be true of a correct
//! protocol. They carry structured data as well as text, so the page can link to them and explain them in its
//! own words.

use crate::invariant::Severity;
use protocol::{ClientId, Index, Members, NodeId, NodeSet, Op, Term, Time};
use sim::{Addr, Outcome};
use std::fmt;

/// When an event happened: its index in the run, and the simulated time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct EventTime {
    pub(crate) position: u32,
    pub(crate) at: Time,
}

/// Formats as `at 120ms (event 12)`.
impl fmt::Display for EventTime {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "at {} (event {})", self.at, self.position + 1)
    }
}

/// A violation of an invariant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// The invariant's key in the spec.
    pub promise: &'static str,
    /// The severity for the cluster's users.
    pub harm: Severity,
    /// The position of the event that caused the violation.
    pub position: u32,
    /// When it happened.
    pub at: Time,
    /// The server at which it happened.
    pub node: NodeId,
    /// The other server involved, which is often the same as `node`.
    pub other: NodeId,
    /// A one-sentence description, without a full stop.
    pub text: String,
    /// The two observations that contradict each other.
    pub witnesses: [Witness; 2],
    /// Any further detail that neither witness contains.
    pub evidence: Evidence,
}

/// Structured detail about a violation, for code that explains it in other words.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Evidence {
    /// The witnesses are sufficient.
    #[default]
    Witnesses,
    /// This client's command was executed twice.
    RanTwice(ClientId),
    /// A server skipped this index and applied a later one.
    LeftOut(Index),
    /// Damage to the second witness's log left an entry on too few disks. The entry itself may be intact.
    Damage,
    /// A majority accepted a different value for the same slot.
    TwoChosen,
    /// This server returned an older state than the client had already seen.
    OldAnswer(NodeId),
    /// A program threw an exception. See [`protocol::Exception`].
    Exception {
        /// The line of the program, or 0 if it is unknown.
        line: u32,
        /// True if the program exceeded a time or memory limit.
        is_fatal: bool,
    },
}

/// The content of a log entry that a witness refers to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    /// A client's command.
    Command(Op),
    /// The empty entry that a new leader appends.
    NoOp,
    /// A membership change.
    Members(Members),
    /// The start of a client's session.
    Registration(ClientId),
    /// Content that neither a client nor a server is known to have created.
    Unknown,
}

impl fmt::Display for Subject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Subject::Command(op) => op.fmt(f),
            Subject::NoOp => f.write_str("no-op"),
            Subject::Members(members) => write!(f, "the change to {members}"),
            Subject::Registration(client) => write!(f, "{client}'s registration"),
            Subject::Unknown => f.write_str("something unknown"),
        }
    }
}

/// One of the two observations that demonstrate a violation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Witness {
    /// A description of the observation, without a full stop.
    pub text: String,
    /// The server or client concerned, if any.
    pub place: Option<Addr>,
    /// The position and time of the relevant event, if any.
    pub event: Option<(u32, Time)>,
    /// The term concerned, if any.
    pub era: Option<Term>,
    /// The entry concerned, if any.
    pub command: Option<Subject>,
    /// The outcome that a client saw, if the witness is a client operation.
    pub answer: Option<Outcome>,
}

impl Witness {
    pub(crate) fn of(text: String) -> Witness {
        Witness { text, ..Witness::default() }
    }

    pub(crate) fn by(self, node: NodeId) -> Witness {
        Witness { place: Some(Addr::Server(node)), ..self }
    }

    pub(crate) fn on(self, moment: EventTime) -> Witness {
        Witness { event: Some((moment.position, moment.at)), ..self }
    }

    pub(crate) fn in_term(self, term: Term) -> Witness {
        Witness { era: Some(term), ..self }
    }

    pub(crate) fn about(self, command: &Subject) -> Witness {
        Witness { command: Some(command.clone()), ..self }
    }
}

/// Creates a witness that consists of text alone.
impl From<String> for Witness {
    fn from(text: String) -> Witness {
        Witness::of(text)
    }
}

impl fmt::Display for Witness {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

/// Formats a set as `n1, n2`.
pub(crate) fn with_commas(servers: NodeSet) -> String {
    servers.to_string().replace(' ', ", ")
}

/// A committed log position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Chosen {
    /// The index.
    pub index: Index,
    /// When it was committed.
    pub at: Time,
    /// The position of the event that committed it.
    pub position: u32,
    /// The hash of the content.
    pub content: u64,
    /// The entry's term. In Paxos, the ballot of the first proposal that was chosen.
    pub term: protocol::Term,
    /// The servers that held it on disk at that moment.
    pub by: NodeSet,
}
