//! Client commands, log entries and replies.
//!
//! Every protocol replicates the same small key-value store, which makes their runs comparable. A client
//! wraps an [`Op`] in a [`Command`], the cluster stores it in an [`Entry`], and a server eventually sends
//! back an [`Answer`].

use crate::state_machine::share;
use crate::{ClientId, Digest, Index, Members, NodeId, Term};
use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// An operation on the replicated key-value store.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Op {
    /// `set key=value`: stores the value.
    Set {
        /// The key.
        key: Arc<str>,
        /// The value.
        value: Arc<str>,
    },
    /// `get key`: reads the value.
    Get {
        /// The key.
        key: Arc<str>,
    },
    /// `append key value`: appends text to the value. A missing value counts as empty.
    Append {
        /// The key.
        key: Arc<str>,
        /// The text to append.
        value: Arc<str>,
    },
    /// `cas key old new`: compare-and-swap. Stores `new` if the current value is `old`.
    Cas {
        /// The key.
        key: Arc<str>,
        /// The expected value.
        old: Arc<str>,
        /// The replacement value.
        new: Arc<str>,
    },
    /// `incr key`: adds one to the value. A missing value counts as 0.
    Incr {
        /// The key.
        key: Arc<str>,
    },
    /// `sync key`: changes nothing, but the client's next read from the same server sees everything committed
    /// before the sync. Only available in protocols that serve reads locally; see
    /// [`crate::ProtocolSpec::no_sync`].
    Sync {
        /// The key that the client is about to read.
        key: Arc<str>,
    },
}

impl Op {
    /// The key that the operation accesses.
    pub fn key(&self) -> &Arc<str> {
        match self {
            Op::Set { key, .. }
            | Op::Get { key }
            | Op::Append { key, .. }
            | Op::Cas { key, .. }
            | Op::Incr { key }
            | Op::Sync { key } => key,
        }
    }

    /// Whether the operation can modify the store.
    pub fn writes(&self) -> bool {
        !matches!(self, Op::Get { .. } | Op::Sync { .. })
    }

    fn digest(&self, digest: &mut Digest) {
        let (tag, texts): (u64, [&str; 3]) = match self {
            Op::Set { key, value } => (1, [key, value, ""]),
            Op::Get { key } => (2, [key, "", ""]),
            Op::Append { key, value } => (3, [key, value, ""]),
            Op::Cas { key, old, new } => (4, [key, old, new]),
            Op::Incr { key } => (5, [key, "", ""]),
            Op::Sync { key } => (6, [key, "", ""]),
        };

        digest.word(tag);
        texts.iter().for_each(|text| digest.text(text));
    }
}

impl fmt::Display for Op {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Op::Set { key, value } => write!(f, "set {key}={value}"),
            Op::Get { key } => write!(f, "get {key}"),
            Op::Append { key, value } => write!(f, "append {key} {value}"),
            Op::Cas { key, old, new } => write!(f, "cas {key} {old} {new}"),
            Op::Incr { key } => write!(f, "incr {key}"),
            Op::Sync { key } => write!(f, "sync {key}"),
        }
    }
}

/// An operation with a unique identity: its client and a per-client sequence number. Retries keep that
/// identity, which lets servers detect duplicates.
#[derive(Clone, Debug)]
pub struct Command(Arc<Body>);

#[derive(Debug)]
struct Body {
    client: ClientId,
    seq: u32,
    op: Op,
    hash: u64,
    session: Index,
    last_seen: u64,
    share: Option<u64>,
}

impl Command {
    /// Creates a client's `seq`th command. Sequence numbers start at 1.
    pub fn new(client: ClientId, seq: u32, op: Op) -> Command {
        let mut digest = Digest::default();
        digest.word(u64::from(client.0) << 32 | u64::from(seq));
        op.digest(&mut digest);

        // A `set` stores the same pair on every server, so its hash is only computed once.
        let share = if let Op::Set { key, value } = &op { Some(share(key, value)) } else { None };
        Command(Arc::new(Body { client, seq, op, hash: digest.finish(), session: 0, last_seen: 0, share }))
    }

    /// Returns the same command within a registered session. A client never sends one command in two
    /// sessions, so equality and the hash ignore the session.
    #[must_use]
    pub fn in_session(&self, session: Index) -> Command {
        Command(Arc::new(Body { op: self.0.op.clone(), session, ..*self.0 }))
    }

    /// Returns the same command from a client that has already seen this version of the data on another
    /// server. Equality and the hash ignore the version.
    #[must_use]
    pub fn having_seen(&self, last_seen: u64) -> Command {
        Command(Arc::new(Body { op: self.0.op.clone(), last_seen, ..*self.0 }))
    }

    /// The newest version of the data that the client has seen, or 0 if it didn't send one. See
    /// [`crate::Effects::answer_at`].
    pub fn last_seen(&self) -> u64 {
        self.0.last_seen
    }

    /// The client that sent the command.
    pub fn client(&self) -> ClientId {
        self.0.client
    }

    /// The client's sequence number for this command, starting at 1.
    pub fn seq(&self) -> u32 {
        self.0.seq
    }

    /// The operation.
    pub fn op(&self) -> &Op {
        &self.0.op
    }

    /// The command's session, or 0 if the client hasn't registered one.
    pub fn session(&self) -> Index {
        self.0.session
    }

    /// Whether this is a later command than `other` in the same client's session.
    pub fn overtakes(&self, other: &Command) -> bool {
        (self.client(), self.session()) == (other.client(), other.session()) && self.seq() > other.seq()
    }

    /// The precomputed [`share`] of the key-value pair that a `set` stores, so that each server doesn't have
    /// to hash it again.
    pub(crate) fn share(&self) -> Option<u64> {
        self.0.share
    }

    /// A hash of the client, the sequence number and the operation.
    pub fn hash(&self) -> u64 {
        self.0.hash
    }
}

impl PartialEq for Command {
    fn eq(&self, other: &Command) -> bool {
        self.0.hash == other.0.hash
            && self.0.client == other.0.client
            && self.0.seq == other.0.seq
            && self.0.op == other.0.op
    }
}

impl Eq for Command {}

impl Hash for Command {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        hasher.write_u64(self.0.hash);
    }
}

/// The content of a log entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[repr(u64)] // word-aligned entries are faster to copy
pub enum Content {
    /// An empty entry. A new leader writes one to get an entry in its own term, or to fill a gap.
    Noop,
    /// A client's command.
    Command(Command),
    /// A membership change: the configuration that applies from this entry on.
    Members(Arc<Members>),
    /// The start of a client's session. See [`crate::Input::Register`].
    Register(ClientId),
}

impl Content {
    /// Returns what an undetected torn write leaves of this content. A command loses the second half of its
    /// last argument, and anything else becomes a no-op.
    #[must_use]
    pub fn torn(&self) -> Content {
        let Content::Command(command) = self else { return Content::Noop };

        let half = |text: &str| text.chars().take(text.chars().count() / 2).collect::<String>().into();
        let op = match command.op().clone() {
            Op::Set { key, value } => Op::Set { key, value: half(&value) },
            Op::Append { key, value } => Op::Append { key, value: half(&value) },
            Op::Cas { key, old, new } => Op::Cas { key, old, new: half(&new) },
            Op::Get { key } => Op::Get { key: half(&key) },
            Op::Incr { key } => Op::Incr { key: half(&key) },
            Op::Sync { key } => Op::Sync { key: half(&key) },
        };

        Content::Command(Command::new(command.client(), command.seq(), op).in_session(command.session()))
    }

    /// A hash of the content. Equal contents have equal hashes.
    #[inline]
    pub fn hash(&self) -> u64 {
        match self {
            Content::Noop => 1,
            Content::Command(command) => command.hash(),
            Content::Members(members) => (**members).hash(),
            Content::Register(client) => {
                let mut digest = Digest::default();
                digest.text("register");
                digest.word(client.0.into());
                digest.finish()
            }
        }
    }

    /// The client command in this entry, if any.
    pub fn command(&self) -> Option<&Command> {
        match self {
            Content::Command(command) => Some(command),
            Content::Noop | Content::Members(_) | Content::Register(_) => None,
        }
    }

    /// The configuration in this entry, if any.
    pub fn members(&self) -> Option<Members> {
        match self {
            Content::Members(members) => Some(**members),
            Content::Noop | Content::Command(_) | Content::Register(_) => None,
        }
    }
}

/// Formats as `no-op`, `set x=1`, `members n1 n2` or `register c1`.
impl fmt::Display for Content {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Content::Noop => f.write_str("no-op"),
            Content::Command(command) => command.op().fmt(f),
            Content::Members(members) => write!(f, "members {members}"),
            Content::Register(client) => write!(f, "register {client}"),
        }
    }
}

/// A log entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// The term of the leader that created the entry.
    pub term: Term,
    /// The content.
    pub content: Content,
}

/// The key-value store's reply to an operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Reply {
    /// The value was stored.
    Stored,
    /// The value that was read, or `None` if the key doesn't exist.
    Value(Option<Arc<str>>),
    /// The result of an increment.
    Number(i64),
    /// A `cas` failed because it found this value instead.
    Differs(Option<Arc<str>>),
    /// The sync is complete, so later reads from this server are up to date.
    Synced,
    /// The operation can't be applied to the current value, such as `incr` on text or an `append` that is too
    /// long.
    Invalid(&'static str),
}

impl Reply {
    /// Formats the reply for a sentence. A successful write is `saved`, because an entry can be stored without being
    /// committed. Traces keep the text of `Display`.
    pub fn in_prose(&self) -> String {
        if *self == Reply::Stored { "saved".to_owned() } else { self.to_string() }
    }
}

impl fmt::Display for Reply {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Reply::Stored => f.write_str("stored"),
            Reply::Value(Some(value)) => f.write_str(value),
            Reply::Value(None) => f.write_str("nothing there"),
            Reply::Number(number) => write!(f, "{number}"),
            Reply::Differs(Some(value)) => write!(f, "not stored: it is {value}"),
            Reply::Differs(None) => f.write_str("not stored: nothing there"),
            Reply::Synced => f.write_str("synced"),
            Reply::Invalid(why) => f.write_str(why),
        }
    }
}

/// A server's response to a client request.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// The command took effect, with this result.
    Done(Reply),
    /// The server rejected the command because it isn't the leader.
    NotLeader {
        /// The server to try instead, if this one knows of a leader.
        hint: Option<NodeId>,
    },
    /// The server accepted the command but no longer knows whether it will take effect.
    Unknown,
    /// The command has had no effect and never will.
    Failed,
    /// The client now has a session with this id.
    Registered(Index),
    /// The command's session has expired. The command can no longer take effect, but no server remembers
    /// whether it already did.
    Expired,
    /// The server rejected the command because its data is older than what the client has already seen.
    Behind,
}
