//! Single-decree Paxos, which lets several servers agree on one value despite crashes and an unreliable
//! network. Multi-Paxos, in [`multi`], extends it to a sequence of values.
//!
//! This implementation follows Leslie Lamport, *Paxos Made Simple* (2001), cited here as §1 to §3. Part I of
//! *The Part-Time Parliament* (1998) calls the same protocol the *synod*, and the chosen value a *decree*.
//!
//! # The problem (§2.1)
//!
//! Servers propose values and have to settle on exactly one, without any server ever being mistaken about the
//! outcome. Messages can be lost, duplicated or delayed indefinitely. Servers can
//! crash and restart with only what is on their disks, but they never lie.
//!
//! There are three roles. *Proposers* suggest values, *acceptors* choose between them, and *learners* find
//! out what was chosen. In this crate, every server plays all three ([`Paxos`]).
//!
//! # Why Paxos works the way it does (§2.2)
//!
//! A single acceptor could simply choose the first value it receives, but then its failure would stop
//! everything. So a value has to be accepted by a **majority** of the acceptors. Any two majorities overlap,
//! so two values could only be chosen if some acceptor accepted both.
//!
//! Unfortunately, acceptors must be allowed to accept more than once. If three proposers start at the same
//! time and each acceptor keeps the first value it receives, no value may ever reach a majority. So proposals
//! are numbered with **ballots**, and an acceptor may accept several. This is safe as long as one condition
//! holds: *once a ballot has chosen a value, no higher ballot proposes a different one* (P2b).
//!
//! To meet that condition, a proposer needs to know what lower ballots have chosen or might still choose. It
//! can't predict the future, so it rules the future out: it asks a majority of acceptors to report what they
//! last accepted, and to promise not to accept any lower ballot from now on. The reports determine what it
//! may propose (P2c): the report with the highest ballot decides, and without reports any value will do.
//!
//! # The protocol (§2.2, §2.3)
//!
//! | Phase | Message | Direction | Sent when |
//! |---|---|---|---|
//! | 1a | `Prepare(b)` | proposer → acceptors | it has a command; b is above every ballot it has seen |
//! | 1b | `Promise(b, accepted)` | acceptor → proposer | b isn't below its promise; it has saved b |
//! | 2a | `Accept(b, v)` | proposer → acceptors | a majority has promised b; the reports determine v |
//! | 2b | `Accepted(b, v)` | acceptor → proposer | b isn't below its promise; it has saved (b, v) |
//! | – | `Nack(b, promised)` | acceptor → proposer | it has promised a higher ballot (replaces 1b or 2b) |
//! | – | `Decide(b, v)` | proposer → learners | a majority has accepted (b, v), so v is chosen |
//!
//! A ballot is a (round, server) pair, so two servers never use the same one (§2.5). A proposer that is
//! refused abandons its ballot, waits for a random time and tries a higher one. Without the wait, two
//! proposers could outbid each other forever (§2.4). Paxos is always safe, but progress depends on timing,
//! and no protocol can do better (Fischer, Lynch and Paterson 1985).
//!
//! Four details often trip up implementations:
//!
//! * **Being chosen is a fact about the acceptors' disks**, not something a server does. A value can be
//!   chosen without any server knowing. That is why a proposer must adopt a reported value even if only one
//!   acceptor reports it.
//! * **Accepting implies promising.** An acceptor that accepts a ballot it never promised must refuse lower
//!   ballots from then on. The paper only says this about *prepare* requests.
//! * **Ballots are counted separately.** Acceptances from different ballots never add up, and a late promise
//!   for an earlier ballot doesn't count.
//! * **Write first, then reply.** An acceptor must not report anything that it could forget in a crash
//!   (§2.5).
//!
//! # Code layout
//!
//! | File | Contents |
//! |---|---|
//! | `node.rs` | a server's state, and input dispatch |
//! | `proposal.rs` | ballots, values and proposals |
//! | `message.rs` | the messages |
//! | `durable.rs` | the state on disk |
//! | `acceptor.rs` | phases 1b and 2b |
//! | `proposer.rs` | phases 1a and 2a |
//! | `learner.rs` | counting acceptances, executing the chosen command, answering clients |
//! | `quorum.rs` | quorum sizes: majorities, or the flexible quorums that options set |
//! | `count.rs`, `outbox.rs` | acceptor counts and a server's messages to itself (shared with Multi-Paxos) |
//! | `rules` | the named rules, with their sources and explanations |
//! | `narrate.rs` | reports that no rule's condition provides, such as counts |
//! | `without.rs` | what a server does when a rule is switched off |
//! | `extra_rules.rs` | what it does under extra rules that aren't part of Paxos |
//! | `options.rs` | the options that a run can set |
//! | `display` | terminology and server state for the user interface |
//! | `multi` | Multi-Paxos, which has a similar layout |
//!
//! The code checks each rule by name at the point where it matters, so that the rule can be explained, counted
//! and switched off. With every rule on, `fx.allows(condition, …)` and `fx.refuses(condition, …)` return their
//! condition, and `fx.obeys(…)` returns true. Nothing in `without` is called, extra rules have no effect,
//! and `narrate` only reports to the page and the checker.
//!
//! The decree is stored at index 1 of a log that never grows. A server becomes a proposer when it receives a
//! client's command. Once the decree is decided, the client whose command was chosen gets the state machine's
//! reply. Every other client is told that its command failed, which is certain because the only slot is
//! taken.
//!
//! A proposer treats its own acceptor like any other, by sending messages to itself. Those replies also wait
//! for the disk.
//!
//! # Design choices
//!
//! * **An acceptor promises the same ballot again**, so a duplicated `Prepare` isn't refused. The paper's
//!   acceptor only promises a strictly higher one (§2.2). Repeating a promise is safe because each ballot
//!   belongs to one proposer.
//! * **In [`multi`], heartbeats announce decided slots without their values.** A follower therefore only
//!   trusts a value from the heartbeat's ballot, and a leader must step down when it hears of a higher one.
//!
//! # Not implemented
//!
//! * *A distinguished proposer* (§2.4). Any server with a client's command proposes it, and random back-off
//!   settles conflicts.
//! * *A durable decision.* A server that restarts, or misses the `Decide`, doesn't know what was chosen. It
//!   finds out by running its own ballot when a client asks.
//! * *Message optimizations.* A proposer contacts every acceptor, although a majority would do. A lost
//!   `Promise` or `Accepted` is never resent; the proposer starts a higher ballot instead.
//! * *In [`multi`]*: membership changes, reads that don't take a slot (master leases), a window that limits
//!   how much a new leader re-proposes, and snapshots that are chunked or sent on request (a promise carries
//!   the whole snapshot).
//! * *I/O errors.* A disk can tear a write or damage an accepted proposal, but it never reports an error.
//! * *Other quorum systems.* A quorum is any large enough subset of a fixed membership. There are no grids
//!   or weights.

mod acceptor;
mod count;
mod display;
mod durable;
mod extra_rules;
mod learner;
mod message;
pub mod multi;
mod narrate;
mod node;
mod options;
mod outbox;
mod proposal;
mod proposer;
mod quorum;
mod rules;
#[cfg(test)]
mod tests;
mod without;

pub use durable::{Delta, Durable};
pub use extra_rules::ServerHistory;
pub use message::Message;
pub use node::Paxos;
pub use proposal::{Ballot, Proposal, Value};
