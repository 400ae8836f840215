//! The fixed probabilities of an attack's choices, in percent. [`super::Style`] has those that vary by schedule.
//!
//! After changing one, check that the attack still finds the mutants: `npm run verify:full -- mutants`.

// Choosing a round and its leader.

/// A liar equivocates instead of the usual round.
pub(super) const EQUIVOCATE: u32 = 60;
/// The first round keeps an existing leader, even if the style wouldn't.
pub(super) const STAY_AT_FIRST: u32 = 35;
/// The candidate lacks a committed entry.
pub(super) const LACKING_CANDIDATE: u32 = 50;
/// The candidate is a former leader whose log has been truncated.
pub(super) const OVERRULED_CANDIDATE: u32 = 40;
/// A candidate that lacks a committed entry only asks the servers that lack one too.
pub(super) const LACKING_VOTERS: u32 = 60;
/// Otherwise, it asks the servers with the shortest logs.
pub(super) const SHORTEST_LOGS_VOTE: u32 = 50;
/// A group is one server short of a majority, where that could be taken for a quorum.
pub(super) const SHORT_GROUP: u32 = 30;
/// A candidate that has failed asks every server next time.
pub(super) const WIDEN_ELECTION: u32 = 50;

// Replication.

/// The leader's timer fires before it replicates, although it has already sent something.
pub(super) const HEARTBEAT_FIRST: u32 = 25;
/// The leader's timer fires at the end of its round.
pub(super) const HEARTBEAT_LAST: u32 = 40;
/// An exchange also delivers what was left over earlier in the round.
pub(super) const INCLUDE_WHOLE_ROUND: u32 = 25;
/// The acknowledgements stay in flight.
pub(super) const HOLD_ACKS: u32 = 30;
/// An exchange ends after a few deliveries.
pub(super) const CUT_SHORT: u32 = 20;
/// An exchange delivers its messages in random order.
pub(super) const SHUFFLE: u32 = 40;

// Ballots of a program without timers.

/// A ballot avoids the group that saw the last one.
pub(super) const AVOID_LAST_GROUP: u32 = 65;
/// A phase only reaches one other server.
pub(super) const PAIR_ONLY: u32 = 20;
/// A phase ends after one delivery.
pub(super) const SINGLE_DELIVERY: u32 = 15;
/// The late messages after a phase involve any server, rather than the proposer.
pub(super) const OTHER_LISTENER: u32 = 50;

// Late messages.

/// A re-elected leader gets the messages of its earlier terms.
pub(super) const CONFRONT_FORMER_LEADER: u32 = 50;
/// Before that, the other servers learn of its new term.
pub(super) const ANNOUNCE_TERM: u32 = 70;
/// The late messages are to the chosen server, rather than from it.
pub(super) const LATE_TO_SERVER: u32 = 50;
/// A late message involves that server at all.
pub(super) const LATE_INVOLVES_SERVER: u32 = 80;
/// The reply to a late message arrives too.
pub(super) const LATE_REPLY: u32 = 60;

// Crashes.

/// A server that is down restarts before a round.
pub(super) const RESTART_LATER: u32 = 60;
/// A crash takes down every server.
pub(super) const BLACKOUT: u32 = 25;
/// Otherwise, it takes down a given server.
pub(super) const CRASH_SERVER: u32 = 40;
/// A crashed server comes straight back.
pub(super) const RESTART_AT_ONCE: u32 = 85;

// Wandering, which draws these once per schedule.

/// Some kinds of message are singled out to be late.
pub(super) const SOME_KINDS_LATE: u32 = 50;
/// Some kinds of message are singled out to be duplicated.
pub(super) const SOME_KINDS_DUPLICATED: u32 = 30;
/// A given kind is one of them.
pub(super) const KIND_SINGLED_OUT: u32 = 50;
/// The moves favour reads.
pub(super) const FAVOUR_READS: u32 = 30;
/// The moves favour crashes.
pub(super) const FAVOUR_CRASHES: u32 = 40;
/// The moves favour rival candidates.
pub(super) const FAVOUR_RIVALS: u32 = 40;
