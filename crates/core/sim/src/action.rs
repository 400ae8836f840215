//! Everything that can be done to a cluster from outside.
//!
//! A click, a scenario line, a step of a search and a step of a property test are all an [`Action`]. Anything
//! found in one of them can therefore be replayed in all the others.

use crate::resolve::numbered;
use protocol::{ClientId, Index, MemberChange, NodeId, Op, ProtocolSpec, Span, TimerId};
use std::fmt;

/// An endpoint: the sender or recipient of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Addr {
    /// A server.
    Server(NodeId),
    /// A client.
    Client(ClientId),
}

impl fmt::Display for Addr {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Addr::Server(node) => node.fmt(f),
            Addr::Client(client) => client.fmt(f),
        }
    }
}

/// A server, identified either by id or by its current role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Target {
    /// A specific server.
    Node(NodeId),
    /// The running leader with the highest term.
    Leader,
    /// The `k`th running server other than the leader, counting from 1 in order of id.
    Follower(u8),
    /// The most recently crashed server that is still down.
    LastCrashed,
}

impl fmt::Display for Target {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Target::Node(node) => node.fmt(f),
            Target::Leader => f.write_str("leader"),
            Target::Follower(k) => write!(f, "follower.{k}"),
            Target::LastCrashed => f.write_str("last-crashed"),
        }
    }
}

/// An endpoint as an action refers to it, before it is resolved to an [`Addr`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Place {
    /// A server.
    Server(Target),
    /// A client.
    Client(ClientId),
}

impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Place::Server(target) => target.fmt(f),
            Place::Client(client) => client.fmt(f),
        }
    }
}

/// A kind of message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// A protocol message, as an index into [`protocol::ProtocolSpec::kinds`].
    Protocol(u8),
    /// A client request, called `ClientRequest` in scenarios.
    Request,
    /// A reply to a client, called `ClientReply` in scenarios.
    Reply,
}

impl Kind {
    /// The kind's name in scenarios.
    pub fn name(self, spec: &ProtocolSpec) -> &'static str {
        match self {
            Kind::Protocol(kind) => spec.kinds.get(usize::from(kind)).map_or("message", |kind| kind.name),
            Kind::Request => "ClientRequest",
            Kind::Reply => "ClientReply",
        }
    }
}

/// Identifies an in-flight message as the `nth` of its kind on a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageRef {
    /// The message kind.
    pub kind: Kind,
    /// The sender.
    pub from: Place,
    /// The recipient.
    pub to: Place,
    /// The position among the matching messages in send order, starting at 1.
    pub nth: u16,
}

/// Selects the messages to hold or release. A field that is `None` matches anything.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Filter {
    /// The message kind.
    pub kind: Option<Kind>,
    /// The sender.
    pub from: Option<Place>,
    /// The recipient.
    pub to: Option<Place>,
}

impl Filter {
    /// Whether this filter matches a message. Holds only store resolved endpoints, so a role matches nothing.
    pub fn matches(&self, kind: Kind, from: Addr, to: Addr) -> bool {
        let is_at = |place: Option<Place>, addr| place.is_none_or(|place| place == numbered(addr));
        self.kind.is_none_or(|own| own == kind) && is_at(self.from, from) && is_at(self.to, to)
    }

    /// Whether this filter matches every message that `other` does.
    pub(crate) fn covers(&self, other: &Filter) -> bool {
        (self.kind.is_none() || self.kind == other.kind)
            && (self.from.is_none() || self.from == other.from)
            && (self.to.is_none() || self.to == other.to)
    }

    /// Whether some message could match both filters.
    pub(crate) fn overlaps(&self, other: &Filter) -> bool {
        (self.kind.is_none() || other.kind.is_none() || self.kind == other.kind)
            && (self.from.is_none() || other.from.is_none() || self.from == other.from)
            && (self.to.is_none() || other.to.is_none() || self.to == other.to)
    }
}

/// Something that the user or the environment does to the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// A client submits an operation.
    Submit {
        /// The client.
        client: ClientId,
        /// The server to send it to. By default, the server that the client believes is the leader.
        to: Option<Target>,
        /// The operation.
        op: Op,
    },
    /// A server crashes and loses everything that isn't on disk.
    Crash(Target),
    /// A crashed server boots from its disk.
    Restart(Target),
    /// A server pauses, as in a long garbage collection. Nothing is lost, but its messages and timers have to
    /// wait.
    Pause(Target),
    /// A server pauses for a fixed time. The target is resolved once, when the pause starts.
    PauseFor(Target, Span),
    /// A paused server resumes.
    Resume(Target),
    /// All of a server's pending writes reach its disk now.
    Sync(Target),
    /// Changes how long a server's disk writes take.
    Disk {
        /// The server.
        node: Target,
        /// The new disk behaviour.
        takes: crate::Disk,
    },
    /// Corrupts an entry on a server's disk. A checksum reveals the damage when the entry is next read.
    Damage {
        /// The server.
        node: Target,
        /// The entry's index.
        index: Index,
    },
    /// Erases a server's disk, crashing the server first if it is running. It keeps its id when it restarts.
    Wipe(Target),
    /// Changes the speed of a server's clock.
    Clock {
        /// The server.
        node: Target,
        /// The rate in millionths of true time, from 100,000 to 10,000,000.
        rate: u32,
    },
    /// Steps a server's clock forwards or backwards. Its timers fire correspondingly earlier or later.
    SetClock {
        /// The server.
        node: Target,
        /// The size of the step, on the server's own clock.
        by: Span,
        /// Whether to step backwards.
        back: bool,
    },
    /// Cuts a link, so that no messages get through.
    Cut {
        /// The sending end.
        from: Place,
        /// The receiving end.
        to: Place,
        /// Whether to cut the opposite direction too.
        both: bool,
    },
    /// Restores a cut link in both directions.
    Restore {
        /// One end.
        a: Place,
        /// The other end.
        b: Place,
    },
    /// Partitions the network into groups that can't reach each other, replacing any existing cuts. Unlisted
    /// servers form one additional group. A client listed in a group can only reach that group.
    Partition(Vec<Vec<Place>>),
    /// Restores all cut links.
    Heal,
    /// Changes the latency and fault rates of one link or of all links.
    Network {
        /// The ends of the link to change in both directions, or `None` for all links.
        ends: Option<(Place, Place)>,
        /// The new settings.
        link: crate::Link,
    },
    /// Fires a timer now, without advancing the clock.
    Fire {
        /// The server.
        node: Target,
        /// The timer.
        timer: TimerId,
    },
    /// Holds matching messages at their recipient until they are released.
    HoldMessages(Filter),
    /// Holds matching messages for a fixed time. They are then delivered in the order they were due.
    HoldMessagesFor(Filter, Span),
    /// Releases matching messages. Any that are overdue arrive now.
    ReleaseMessages(Filter),
    /// Stops a server's timers from firing on their own. `None` applies to all servers.
    HoldTimers(Option<Target>),
    /// Releases held timers. Any that are overdue fire now.
    ReleaseTimers(Option<Target>),
    /// Delivers a message now, without advancing the clock.
    Deliver(MessageRef),
    /// Drops a message.
    Drop(MessageRef),
    /// Sends a duplicate of a message, with its own latency.
    Duplicate(MessageRef),
    /// Delays a message by an additional amount.
    Delay(MessageRef, Span),
    /// Asks a leader to transfer its leadership.
    Transfer {
        /// The current leader.
        from: Target,
        /// The intended successor.
        to: Target,
    },
    /// Makes a server take a snapshot and compact its log.
    Snapshot(Target),
    /// Asks a leader to change the cluster's membership.
    Change {
        /// The change.
        change: Change,
        /// The leader.
        at: Target,
    },
    /// A client that gave up without learning the outcome of its last operation sends it again. The command
    /// keeps its sequence number, so it takes effect at most once.
    Retry(ClientId),
    /// Switches automatic retries on or off for every client. See [`crate::Config::auto_retry`].
    AutoRetry(bool),
}

impl Action {
    /// Whether the action applies to a single in-flight message.
    pub fn is_for_a_message(&self) -> bool {
        matches!(self, Action::Deliver(_) | Action::Drop(_) | Action::Duplicate(_) | Action::Delay(..))
    }
}

/// A membership change whose servers haven't been resolved yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    /// Add a voter.
    Add(Target),
    /// Add a permanent learner.
    Learn(Target),
    /// Remove a server.
    Remove(Target),
    /// Replace the voters with these servers.
    To(Vec<Target>),
}

/// Refers to each server by id.
impl From<MemberChange> for Change {
    fn from(change: MemberChange) -> Change {
        match change {
            MemberChange::Add(node) => Change::Add(Target::Node(node)),
            MemberChange::Learn(node) => Change::Learn(Target::Node(node)),
            MemberChange::Remove(node) => Change::Remove(Target::Node(node)),
            MemberChange::To(members) => Change::To(members.iter().map(Target::Node).collect()),
        }
    }
}

/// The reason why an action was impossible. The run continues as if it had never been attempted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal(pub String);

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}
