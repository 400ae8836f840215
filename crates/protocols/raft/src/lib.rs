//! The Raft consensus algorithm, which keeps a log identical on several servers despite crashes and an
//! unreliable network.
//!
//! This implementation follows Diego Ongaro and John Ousterhout, *In Search of an Understandable Consensus
//! Algorithm* (extended version, 2014), cited here as Raft §1 to §11, and Ongaro's dissertation, *Consensus:
//! Bridging Theory and Practice* (2014).
//!
//! To run it, start with [`Server`], which takes one input and returns its outputs. The crate's README lists what
//! a driver has to do, and `examples/three_servers.rs` is a complete one. The rest of this page explains the
//! algorithm.
//!
//! # The problem (§2)
//!
//! We want a service to keep working when some of its servers crash. If every server applies the same
//! commands in the same order, they all reach the same state and any of them can take over from another. So
//! each server keeps a **log** of commands, and the servers have to agree on which command is at each index.
//! Messages can be lost, delayed, duplicated or reordered. Servers can crash and restart with only what is on
//! their disks, but they never lie.
//!
//! An entry is **committed** once it is certain that no server will ever apply a different entry at that
//! index. Commitment is a fact about the whole cluster; a server's `commit_index` is only how much of it that
//! server *knows*.
//!
//! # Terms and leaders (§5.1, §5.2)
//!
//! Raft elects one server as leader, lets it decide the order of commands, and replaces it if it goes quiet.
//! Every election starts a new, numbered **term**, which its winner leads. A term has at most one
//! leader, because each server votes only once per term, a winner needs a majority, and any two majorities
//! overlap.
//!
//! * A *follower* that doesn't hear from a leader for an election timeout becomes a *candidate*. It moves to
//!   the next term, votes for itself and sends `RequestVote` to the other servers.
//! * A candidate that gets votes from a majority becomes the *leader*. It sends `AppendEntries` to the other
//!   servers immediately, and again at every heartbeat interval, so that they don't start another election.
//! * If the vote is split, the candidates time out and try again. Timeouts are random, so they rarely collide
//!   twice.
//!
//! Terms also let a server detect that it is out of date. Every message carries its sender's term. A server
//! that sees a newer term adopts it, stepping down if it was a leader or candidate. A request from an older
//! term is rejected.
//!
//! # Replication (§5.3)
//!
//! The leader appends each client command to its log and sends it to the followers, along with the index and
//! term of the entry *before* it. A follower that doesn't have that entry rejects the request. By induction,
//! two logs that share an entry also share every entry before it. This is the *Log Matching* property, and it
//! is why one comparison is enough.
//!
//! After a rejection, the leader works backwards until it finds the last entry that both logs share. The
//! follower then deletes any conflicting entries after that point and stores the leader's. A leader only ever
//! appends to its own log.
//!
//! Once a majority has stored an entry, the leader commits it, applies it to its state machine and replies to
//! the client. Followers learn the new commit index from the next `AppendEntries`.
//!
//! # Why committed entries are never lost (§5.4)
//!
//! Since followers delete entries that conflict with the leader's, a new leader must already have every
//! committed entry. Two rules ensure this:
//!
//! * **A server won't vote for a candidate whose log is behind its own** ([`rules::UP_TO_DATE_LOG`]). A log
//!   is behind if its last term is older, or if the last terms are equal and it is shorter. A committed entry
//!   is stored on a majority and a candidate needs votes from a majority, so at least one of the voters it
//!   needs has the entry and will refuse a candidate without it.
//! * **A leader only commits entries from its own term by counting replicas**
//!   ([`rules::COMMIT_OWN_TERM_ONLY`]). An entry from an *older* term can be on a majority and still be
//!   overwritten by a candidate with a later last term (Fig. 8). Once an entry from the leader's own term is
//!   on a majority, that candidate can no longer win, and all earlier entries are committed along with it.
//!
//! Together these give *Leader Completeness*, which in turn gives *State Machine Safety*: no two servers ever
//! apply different entries at the same index.
//!
//! # Log compaction (§7)
//!
//! To stop its log from growing forever, each server occasionally saves a **snapshot** of its state machine,
//! with the index and term of the last entry it covers, and discards the log up to that point. Those entries
//! are committed and applied, so no leader can replace them. If a follower needs an entry that the leader has
//! discarded, the leader sends its snapshot instead.
//!
//! # Membership changes (§6; dissertation chapter 4)
//!
//! The list of members is stored as an ordinary log entry, and each server uses the latest one in its log.
//! While a change is being replicated, some servers therefore use the old configuration and some the new one.
//! This is safe as long as **every majority of the old configuration overlaps every majority of the new
//! one**, which holds if they differ by a single server. Larger changes go through a joint configuration that
//! needs a majority of *each*.
//!
//! Changing one server at a time isn't quite enough. Two successive leaders could start from the same
//! configuration and each change a different server. The results would differ by two servers, and their
//! majorities might not overlap. So **a leader must commit an entry from its own term before changing the
//! membership** ([`rules::COMMIT_BEFORE_CHANGE`], a correction published in 2015). A majority of the old
//! members then has that entry, and won't vote for a candidate that only has an earlier leader's unfinished
//! change.
//!
//! A new server with an empty log would hold up commits, so it joins as a *learner*, which receives entries
//! but doesn't count towards a majority. If it makes no progress for an election timeout, the leader gives up
//! on it ([`rules::GIVE_UP_ADDING`]) so that later changes aren't blocked. A leader that is being removed
//! keeps leading, without counting itself, until the change is committed.
//!
//! A removed server is never told, because a leader only sends to members and learners
//! ([`rules::SEND_TO_MEMBERS_ONLY`]). It lacks the entry that removed it, so it can't win votes from servers
//! that have that entry. But it stops receiving heartbeats and keeps starting elections. Leader stickiness
//! makes the other servers ignore them.
//!
//! # What must be on disk, and when (Fig. 2; dissertation §3.8, §10.2.1)
//!
//! A server that forgot its vote could vote twice, and one that forgot an entry could undermine the majority
//! that committed it. So `current_term`, `voted_for` and the log must survive a crash, and a message is only
//! sent once the state it describes is on the sender's disk:
//!
//! | Message | Must be on the sender's disk first |
//! |---|---|
//! | `RequestVote` | the term, and its vote for itself |
//! | `RequestVoteReply` | the term, and the vote if it was granted |
//! | `TimeoutNow` | the term |
//! | `AppendEntries` | the term, but not the entries (the leader's disk is just one replica) |
//! | `AppendEntriesReply` | the term, and on success the log up to `match_index` |
//! | `PreVote`, `PreVoteReply` | nothing, since they aren't binding |
//! | `InstallSnapshot` | the term |
//! | `InstallSnapshotReply` | the term, and the snapshot if it was installed |
//!
//! A crash in the middle of a write can leave a torn entry on disk. The server can safely drop it on restart,
//! because it never acknowledged it. An entry that was written in full and **damaged** later is different:
//! the server may have been part of the majority that committed it. Real systems have lost committed data by
//! confusing the two (Alagappan et al., *Protocol-Aware Recovery for Consensus-Based Storage*, 2018). So when
//! a server drops damaged entries, it remembers where its log used to end. Until it has caught up again, it
//! won't vote for any candidate whose log is behind that point, including itself
//! ([`rules::REMEMBER_LOST_ENTRIES`]). A **wiped** server remembers nothing, which is unsafe. The leader
//! notices that it keeps refusing an acknowledged entry, and refills it ([`rules::SEND_LOST_ENTRIES_AGAIN`]).
//!
//! A server treats itself like any other replica: its own vote and entries only count once they are on its
//! disk. All other state is volatile. Even `commit_index` restarts from 0, or from the end of the snapshot,
//! and is learned again from the leader.
//!
//! # Code layout
//!
//! The files follow the boxes of Fig. 2, and the crate's README maps each box to its function:
//!
//! | File | Contents |
//! |---|---|
//! | `state.rs` | *State*: common, per role, and on leaders |
//! | `persistent_state.rs` | *Persistent state*: what survives a crash, and how it is written |
//! | `request_vote.rs` | *RequestVote RPC*: the receiver |
//! | `append_entries.rs` | *AppendEntries RPC*: the receiver |
//! | `all_servers.rs` | *Rules for all servers*: adopting newer terms, applying committed entries |
//! | `election.rs` | *Rules for followers and candidates*: timeouts, elections, counting votes |
//! | `leader.rs` | *Rules for leaders*: heartbeats, replication, commitment |
//!
//! The other files cover what the figure leaves out:
//!
//! | File | Contents |
//! |---|---|
//! | `message.rs` | the messages, with the paper's field names |
//! | `client.rs` | client replies and retries (§8) |
//! | `snapshot.rs` | *Log compaction* (§7): taking and restoring snapshots |
//! | `install_snapshot.rs` | *InstallSnapshot RPC* (Fig. 13): both sides |
//! | `configuration.rs` | *Cluster configurations* (§6): a server's view of the membership |
//! | `membership.rs` | *Cluster membership changes* (§6; dissertation chapter 4): the leader's side |
//! | `transfer.rs` | leadership transfer (dissertation §3.10) |
//! | `reads.rs` | reads that bypass the log: ReadIndex (dissertation §6.4) |
//! | `lost_entries.rs` | recovery from a damaged or wiped disk |
//! | `options` | optional features, one per file: pre-vote, CheckQuorum, leases, pipelining and others |
//! | `node.rs` | the [`protocol::Protocol`] implementation: booting and dispatching inputs |
//! | `server.rs` | the entry point for running Raft without the simulator |
//!
//! The rest isn't Raft, but lets a run be explained and broken:
//!
//! | File | Contents |
//! |---|---|
//! | `rules` | the named rules, with their sources and sentences |
//! | `narrate.rs` | reports that no rule's condition provides, such as counts |
//! | `without.rs`, `miscounts.rs` | what a server does when a rule is switched off |
//! | `extra_rules.rs` | what it does under extra rules that aren't part of Raft |
//! | `display` | terminology and server state for the user interface |
//! | `simulation` | support for simulators and searches: presets, server renaming and faster restarts |
//!
//! To follow one `AppendEntries`, start at `propose` in `leader.rs`, continue with `on_append_entries` in
//! `append_entries.rs`, and return to `on_append_entries_reply` in `leader.rs`.
//!
//! A server is a pure state machine ([`protocol::Protocol`]): it takes one input and produces effects. The
//! code checks each rule by name at the point where it matters, so that the rule can be explained, counted and
//! switched off. Switching a rule off causes the failure it was meant to prevent, as `tests/raft/removals.rs`
//! shows. *Reading a handler* in the README says how to read these checks as plain Raft.
//!
//! # Choices that the paper leaves open
//!
//! * **Heartbeats carry no entries** (§5.2). The follower's reply shows whether earlier entries arrived, and
//!   the leader resends them if not. Each message carries as many entries from `next_index` onwards as its
//!   limit allows, so an entry may be sent again before it is acknowledged. After a full message, the leader
//!   waits for the reply. With the `max-inflight-msgs` option, each entry is instead sent once and several
//!   messages can be in flight.
//! * **A follower that knows a term's leader but hasn't voted in that term can still vote**, as in Fig. 2.
//!   This is harmless, because the majority that elected the leader can't vote again.
//! * **Replies echo `prev_log_index`**, since messages can be reordered. A successful reply also gives the
//!   last index that the request covered, and the leader counts exactly that much.
//! * **A leader writes and sends in parallel** (dissertation §10.2.1), unless `leader-writes-first` is on.
//! * **Reads go through the log**, unless the `reads` option says otherwise.
//! * **Sessions are implicit** (§8), unless `client-sessions` is set. A client is identified by its number
//!   and has one command outstanding at a time. The leader doesn't append a retry that it finds in the
//!   session or among its own entries. It does append one that an *earlier* leader left in the log, because
//!   the new entry is what commits both. The state machine still executes the command only once.
//! * **Snapshots are split into chunks by keys and sessions**, not by bytes. Since a chunk can be lost, the
//!   follower replies with the offset it needs next. The leader learns from a rejected heartbeat that a
//!   follower needs a snapshot.
//! * **A leader queues a membership change that it can't make yet.** The queue is lost if it steps down, so a
//!   learner stays a learner until someone asks again, as does one that the leader gave up on. A joint
//!   configuration is always completed by whichever server leads next.
//! * **A learner gets up to ten rounds to catch up**, and is promoted after the first round that takes less
//!   than an election timeout. The dissertation runs a fixed number of rounds and checks the last one
//!   (§4.2.1).
//! * **A snapshot discards every entry it covers.** Real systems keep some for slow followers; dropping them
//!   all makes snapshot transfers easier to observe.
//!
//! # Not implemented
//!
//! * Witnesses, which vote but have no state machine (dissertation §11.7.2).
//! * Limits on the number of bytes in flight.
//! * I/O errors, and damage to anything other than log entries.

mod all_servers;
mod append_entries;
mod client;
mod configuration;
mod display;
mod election;
mod extra_rules;
mod install_snapshot;
mod leader;
mod lost_entries;
mod membership;
mod message;
mod miscounts;
mod narrate;
mod node;
mod options;
mod persistent_state;
mod reads;
mod request_vote;
pub mod rules;
mod server;
mod simulation;
mod snapshot;
mod state;
mod transfer;
mod without;

pub use extra_rules::ServerHistory;
pub use message::{
    AppendEntries, AppendEntriesReply, Campaign, InstallSnapshot, InstallSnapshotReply, Message, Outcome,
    PreVote, PreVoteReply, RequestVote, RequestVoteReply, SnapshotOutcome, TimeoutNow,
};
pub use persistent_state::{Delta, Durable};
pub use protocol::{Answer, ClientId, Command, Content, Entry, Index, NodeId, Op, Reply, Term};
pub use server::{Input, Output, Role, Server, Timer};
pub use snapshot::Snapshot;
pub use state::Raft;
