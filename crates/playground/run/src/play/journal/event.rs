//! The key events that a journal records. They are plain data, which `explain::feed` turns into sentences.

use super::log::Entry;
use protocol::{
    ClientId, Command, Denial, Firing, Index, MemberChange, Members, NodeId, NodeSet, Op, ReadCheck, RuleId,
    Span, Term, Time,
};
use sim::{Addr, Outcome};

/// The position just after an event, and the event's time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct RunPosition {
    pub(crate) position: u32,
    pub(crate) at: Time,
}

/// Something that a person following the run would want to know about.
#[derive(Clone, Debug)]
pub(crate) struct KeyEvent {
    /// The event's index in the journal.
    pub(crate) id: usize,
    /// The ID of the first event that this one repeats, or its own ID. A feed numbers one row per series.
    pub(crate) series: usize,
    pub(crate) moment: RunPosition,
    /// The ID of the message that was delivered or dropped at that moment.
    pub(crate) message: Option<u32>,
    pub(crate) what: Happening,
}

/// Some servers, counted against the group in which they need a quorum.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Count {
    pub(crate) servers: NodeSet,
    pub(crate) members: Members,
    /// During joint consensus, this and the next two fields describe the group furthest from a quorum.
    pub(crate) have: usize,
    pub(crate) of: usize,
    /// The size of the quorum.
    pub(crate) need: usize,
}

impl Count {
    /// `need` returns the size of the quorum in a group of a given size.
    pub(crate) fn new(servers: NodeSet, members: Members, need: impl Fn(usize) -> usize) -> Count {
        let (have, of) = members.count(servers);
        Count { servers, members, have, of, need: need(of) }
    }

    pub(crate) fn is_quorum(self) -> bool {
        self.have >= self.need
    }

    /// Returns the servers that count, which leaves out learners and removed servers.
    pub(crate) fn voters(self) -> NodeSet {
        self.servers.intersection(self.members.counted())
    }
}

/// The servers that one server is in contact with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Reach {
    /// The servers that it can exchange messages with, including itself.
    pub(crate) count: Count,
    /// The running servers that get its messages, but whose replies are lost.
    pub(crate) unheard: NodeSet,
}

/// The quorum that let a server lead or propose.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Mandate {
    pub(crate) node: NodeId,
    /// The position just after the server counted the quorum.
    pub(crate) position: u32,
    pub(crate) votes: Count,
}

/// An addition or a handover that a leader has given up.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Abandoned {
    pub(crate) leader: NodeId,
    pub(crate) term: Term,
    /// The server that was to join or to take over.
    pub(crate) server: NodeId,
    pub(crate) is_addition: bool,
    pub(crate) position: u32,
}

/// The kinds of key event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Happening {
    /// The user or the script performed an action.
    Acted(UserAction),
    /// The run starts with a rule switched, or with an option that doesn't have its default value.
    Configured(Setting),
    /// A switched rule changed what a server did for the first time.
    Departed { node: NodeId, firing: Firing },
    /// A server started trying to become the leader.
    Campaigned { node: NodeId, term: Term, start: Start },
    /// Followers left their leader, in a protocol where they then look for one together. `nodes` can reach each other,
    /// and `all` adds those that have left it on other sides of a partition.
    LostLeader { nodes: NodeSet, all: NodeSet, leader: Option<NodeId> },
    /// A server that can't reach a majority tried to become the leader again.
    CannotWin { node: NodeId, term: Term, is_new_term: bool, reach: Reach },
    /// The votes of a term are spread so that no candidate can get a majority. `votes` pairs each candidate
    /// with its voters. The event is repeated when further votes are cast.
    SplitVote { term: Term, votes: Vec<(NodeId, Count)> },
    /// Servers refused to support a candidate.
    Denied { voters: NodeSet, candidate: NodeId, term: Term, reason: Denial },
    /// An acceptor refused a proposal, because it had promised a higher ballot.
    Refused { voter: NodeId, sender: NodeId, term: Term },
    /// A server became the leader or, in single-decree Paxos, finished phase 1. There, `proposal` is the value that it
    /// proposed, unless it adopted one.
    Elected { node: NodeId, term: Term, votes: Count, proposal: Option<Entry> },
    /// In single-decree Paxos, a server accepted a value that isn't chosen yet. `holders` hold it in the same ballot.
    Stored { node: NodeId, entry: Entry, holders: NodeSet },
    /// A new leader proposed what phase 1 found in a slot, or a no-op for a gap.
    Recovered { node: NodeId, entry: Entry, found_on: NodeSet },
    /// A running server stopped leading `term` or, unless `led` is set, stopped trying to. `outsider` is the removed
    /// server whose election caused that, if any.
    SteppedDown { node: NodeId, term: Term, led: bool, reason: StepDown, outsider: Option<NodeId> },
    /// A leader holds an entry that it can't get to a majority.
    CannotCommit { node: NodeId, entry: Entry, reach: Reach },
    /// A majority has an entry, but the leader may not commit it because it's from an earlier term.
    FromEarlierTerm { node: NodeId, term: Term, entry: Entry },
    /// An entry was committed by `node`, or chosen when `node` accepted it. `quorum` is what the decision
    /// rested on: the servers that the leader had counted, or those that had accepted the value. What a program
    /// counts is unknown, so there it is the servers whose logs had the entry. `on_disk` are the servers that
    /// had it on disk. `replaces_answer` is set if the retry's answer doesn't get a row of its own. `is_inherited` is set
    /// if the entry is from an earlier term, and `quorum` was counted for a later entry from the leader's own.
    Committed {
        node: NodeId,
        entry: Entry,
        quorum: Count,
        on_disk: NodeSet,
        is_retry: bool,
        replaces_answer: bool,
        is_inherited: bool,
    },
    /// A server removed or replaced entries.
    Discarded(Discard),
    /// A server checked that it may answer a read that bypasses the log. `count` has the servers that the check names.
    /// `stuck` is set if a leader is asking, and can't hear from enough servers.
    Read { node: NodeId, command: Command, check: ReadCheck, count: Count, stuck: Option<Reach> },
    /// A client sent its request again. `sent` is the moment of the previous attempt.
    Retried { command: Command, from: NodeId, to: NodeId, sent: RunPosition, attempt: u32, reason: Retry },
    /// A client got the result of a read, or an operation ended without success. `is_timeout` is set if the
    /// client stopped waiting for a reply to the request that it `sent`.
    Answered { command: Command, server: NodeId, outcome: Outcome, sent: RunPosition, is_timeout: bool },
    /// A retried write succeeded. `executions` is the number of log entries from which it has taken effect, or 0 if the
    /// servers don't report that.
    RetrySucceeded { command: Command, server: NodeId, outcome: Outcome, executions: u32 },
    /// No member can reach a majority any more.
    Stalled { running: Count },
    /// A server installed another's snapshot, which goes up to `index`, without catching up.
    Installed { node: NodeId, sender: NodeId, index: Index },
    /// The commit index of a server that was behind has reached the cluster's.
    CaughtUp { node: NodeId, index: Index, behind: Behind, how: CatchUp },
    /// An invariant was violated. The number is an index into the checker's violations.
    Violated(usize),
}

/// What has happened to a server since it fell behind.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Behind {
    /// When it restarted or could reach a quorum again. `None` if it fell behind without losing its quorum.
    pub(crate) returned: Option<RunPosition>,
    pub(crate) restarted: bool,
    /// The sender of the last snapshot that the server has installed, and when it did.
    pub(crate) snapshot: Option<(NodeId, RunPosition)>,
}

/// What it means that a server's commit index has reached the cluster's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CatchUp {
    /// The server has what the others have committed.
    Complete,
    /// The server has committed a different entry from this other server at this index.
    Differs(NodeId, Index),
    /// The server was the leader, and committed the entries itself as it stepped down.
    OwnLog,
}

/// The entries that a server removed or replaced in one event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Discard {
    pub(crate) node: NodeId,
    /// The index of the first entry.
    pub(crate) from: Index,
    /// The number of entries, and those that are writes.
    pub(crate) count: usize,
    pub(crate) writes: Vec<Entry>,
    /// The most important entry, and the servers that have held it.
    pub(crate) entry: Entry,
    pub(crate) spread: Count,
    /// The entry that is now at that index, if any.
    pub(crate) replacement: Option<Entry>,
    /// True if that entry was committed and a guarantee is broken.
    pub(crate) was_committed: bool,
}

/// A way in which a run differs from the protocol's defaults.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Setting {
    /// A rule is off, or an extra rule is on.
    Rule(RuleId),
    /// The option with this index has this value.
    Option { index: usize, value: i64 },
}

/// An action, with its targets resolved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum UserAction {
    /// `to` is `None` if the client is busy and will choose a server later.
    Submit {
        client: ClientId,
        to: Option<NodeId>,
        op: Op,
        is_queued: bool,
    },
    Crash(NodeId),
    Wipe(NodeId),
    Restart(NodeId),
    Pause(NodeId),
    PauseFor(NodeId, Span),
    Resume(NodeId),
    /// The smaller side, if there are exactly two.
    Partition(Option<NodeSet>),
    Heal,
    Cut {
        from: Addr,
        to: Addr,
    },
    Restore(Addr, Addr),
    Fire(NodeId),
    /// The server took a snapshot up to this index.
    Snapshot(NodeId, Index),
    /// A leader was asked to change the membership.
    Change(MemberChange),
    /// Automatic retries were switched on or off.
    SwitchRetries,
    /// All held timers were released.
    ReleaseTimers,
    /// Any other action.
    Other,
}

/// What made a server start an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Start {
    /// Its timer fired.
    Timeout,
    /// Its timer fired, and it's asking whether it could win before it starts a new term.
    Poll,
    /// A majority backed it in a preliminary round.
    Backed,
    /// These servers voted for it, in a protocol where they agree on a leader before it starts a term.
    Voted(Count),
    /// A client or another server asked it to.
    Asked(Addr),
    Other,
}

/// Why a server stepped down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StepDown {
    /// A newer term, and the server whose message revealed it.
    NewerTerm(Term, NodeId),
    NoQuorum,
    /// It committed its own removal.
    Removed,
    /// It learned the one chosen value, possibly from its own ballot, so it has nothing left to propose.
    Learned,
    Other,
}

/// Why a client sent its request again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Retry {
    Timeout,
    /// The server replied that it doesn't know the outcome.
    Unknown,
    /// The server named another one as the leader.
    Redirect,
    /// The server couldn't take the request and named no other.
    Refused,
}

impl Happening {
    /// Whether a figure's automatic steps ignore this event, so that their published numbers don't depend on it. Such an
    /// event must not be part of a series, because figures count the rows that they skip.
    pub(crate) fn is_unnumbered(&self) -> bool {
        match self {
            Happening::Refused { .. }
            | Happening::Installed { .. }
            | Happening::Stored { .. }
            | Happening::Read { .. } => true,
            Happening::CaughtUp { behind, .. } => behind.returned.is_none(),
            _ => false,
        }
    }

    /// Whether this event's row makes that of an earlier event in its series redundant.
    pub(crate) fn covers(&self, earlier: &Happening) -> bool {
        match (self, earlier) {
            (Happening::LostLeader { nodes, .. }, Happening::LostLeader { nodes: others, .. }) => {
                others.difference(*nodes).is_empty()
            }
            _ => true,
        }
    }

    /// Whether this is a newer version of `earlier`, which it replaces in a feed.
    pub(super) fn repeats(&self, earlier: &Happening) -> bool {
        use Happening::{CannotWin, Denied, Retried, SplitVote};
        match (self, earlier) {
            (CannotWin { node, .. }, CannotWin { node: other, .. }) => node == other,
            (SplitVote { term, .. }, SplitVote { term: other, .. }) => term == other,
            (Denied { candidate, term, reason, .. }, Denied { candidate: c, term: t, reason: r, .. }) => {
                (candidate, term, reason) == (c, t, r)
            }
            (Retried { command, reason, .. }, Retried { command: other, reason: r, .. }) => {
                command == other && reason == r
            }
            _ => false,
        }
    }
}
