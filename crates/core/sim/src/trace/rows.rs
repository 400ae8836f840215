//! The row types of a trace.
//!
//! Rows refer to servers and clients by *lane*, which is their zero-based row in the timeline. Servers come
//! first.

use crate::{Fate, Kind, What};
use protocol::{Grade, Members, RoleKind, Term, Time};

/// A recorded event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Record {
    /// When the event happened.
    pub at: Time,
    /// What happened.
    pub what: What,
    /// How important the event is.
    pub grade: Grade,
    /// The lane in which the event happened, if any.
    pub lane: Option<u8>,
    /// The index of the event's first row in [`crate::Trace::firings`]. Its rows end where the next
    /// record's begin.
    pub firings_from: u32,
    /// The fingerprint of the run up to and including this event.
    pub fingerprint: u64,
}

/// A recorded message. Its index in the table is its id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageRow {
    /// The sender's lane.
    pub from: u8,
    /// The recipient's lane.
    pub to: u8,
    /// The protocol's message kind, or one of the constants below.
    pub kind: u8,
    /// Whether this is a reply to another message.
    pub reply: bool,
    /// Whether this is keep-alive traffic. The first of its kind on a link in each term doesn't count.
    pub routine: bool,
    /// Whether this is a negative reply.
    pub refusal: bool,
    /// What the message does for a read that bypasses the log, if anything.
    pub for_read: Option<ForRead>,
    /// The message's term.
    pub term: Term,
    /// When the message was sent.
    pub sent_at: Time,
    /// The position of the event that sent it.
    pub sent_in: u32,
    /// The time, event and outcome of its delivery or loss, or `None` while it is in flight.
    pub end: Option<(Time, u32, Fate)>,
}

/// The part that a message plays in a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ForRead {
    /// It asks whether its sender is still the leader.
    Question,
    /// It's the reply to such a question.
    Reply,
    /// It answers a client on the strength of a lease.
    Lease,
}

impl MessageRow {
    /// The kind of a client request.
    pub const REQUEST: u8 = 255;
    /// The kind of a reply to a client.
    pub const REPLY: u8 = 254;
    /// The kind of a session request. Protocols must use lower numbers for their own kinds.
    pub const REGISTER: u8 = 253;

    /// The message's kind as scenarios refer to it.
    pub const fn kind(&self) -> Kind {
        match self.kind {
            Self::REQUEST | Self::REGISTER => Kind::Request,
            Self::REPLY => Kind::Reply,
            number => Kind::Protocol(number),
        }
    }
}

/// A majority that a server counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quorum {
    /// The position of the event.
    pub position: u32,
    /// The lane of the server that counted.
    pub lane: u8,
    /// The index that the majority committed, or 0 if it elected the server.
    pub index: u64,
    /// The servers that were counted, as a bit mask of lanes.
    pub servers: u64,
    /// The configuration in effect, or `None` if it consists of all servers.
    pub members: Option<Members>,
}

/// A change in the state of a lane.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LaneRow {
    /// When the change happened.
    pub at: Time,
    /// The position of the event that caused it.
    pub position: u32,
    /// The lane.
    pub lane: u8,
    /// The server's role: 0 idle, 1 seeking, 2 leading, 3 syncing or 4 learner.
    pub role: u8,
    /// A combination of [`LaneRow::DOWN`] and [`LaneRow::PAUSED`].
    pub flags: u8,
    /// The server's term.
    pub term: Term,
}

impl LaneRow {
    /// Set if the server is down.
    pub const DOWN: u8 = 1;
    /// Set if the server is paused.
    pub const PAUSED: u8 = 2;
    /// The meaning of each value of [`LaneRow::role`].
    pub(super) const ROLES: [RoleKind; 5] =
        [RoleKind::Idle, RoleKind::Seeking, RoleKind::Leading, RoleKind::Syncing, RoleKind::Learner];

    /// Returns the kind of the server's role.
    pub fn kind(&self) -> RoleKind {
        LaneRow::ROLES[usize::from(self.role)]
    }
}

/// A server's disk starting or ceasing to have writes pending.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DiskRow {
    /// When the change happened.
    pub at: Time,
    /// The position of the event that caused it.
    pub position: u32,
    /// The server's lane.
    pub lane: u8,
    /// Whether writes are pending from now on.
    pub is_writing: bool,
}

/// The meaning of a mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// The leader advanced its commit index to the mark's value.
    Committed = 0,
    /// The server applied all entries up to the mark's value.
    Applied = 1,
    /// The log grew to the mark's value.
    Appended = 2,
    /// The server crashed.
    Crashed = 3,
    /// The server restarted.
    Restarted = 4,
    /// The server paused.
    Paused = 5,
    /// The server resumed.
    Resumed = 6,
    /// The server became leader. The mark's value is the term number.
    Leads = 7,
    /// The log was truncated or overwritten from the mark's value onwards.
    Truncated = 8,
    /// A snapshot replaced the log up to the mark's value.
    Compacted = 9,
}

/// A symbol drawn on a lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mark {
    /// When it happened.
    pub at: Time,
    /// The position of the event.
    pub position: u32,
    /// The lane.
    pub lane: u8,
    /// What happened.
    pub kind: MarkKind,
    /// An index or a term, depending on the kind.
    pub value: u32,
}
