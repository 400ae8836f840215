//! Builds the spec that a built-in protocol writes by hand, from what a program declares.

use crate::layout::Layout;
use crate::loaded::Description;
use crate::names::intern;
use protocol::{Family, InvariantInfo, KindInfo, ProtocolSpec, RoleInfo, RoleKind, TimerInfo};

const fn role(name: &'static str, kind: RoleKind) -> RoleInfo {
    RoleInfo { name, kind }
}

/// The roles that are recognised. The first stands for any other.
pub(crate) const ROLES: &[RoleInfo] = &[
    role("Server", RoleKind::Idle),
    role("Follower", RoleKind::Idle),
    role("Backup", RoleKind::Idle),
    role("Acceptor", RoleKind::Idle),
    role("Candidate", RoleKind::Seeking),
    role("ViewChange", RoleKind::Seeking),
    role("Proposer", RoleKind::Seeking),
    role("Recovering", RoleKind::Syncing),
    role("Leader", RoleKind::Leading),
    role("Primary", RoleKind::Leading),
];

const fn info(key: &'static str, name: &'static str, words: &'static str) -> InvariantInfo {
    InvariantInfo { key, name, words, source: "" }
}

const ELECTION_SAFETY: InvariantInfo =
    info("election-safety", "Election Safety", "At most one server becomes the leader in each term.");

/// The invariants that a program can fail on.
const INVARIANTS: [InvariantInfo; 9] = [
    info("no-errors", "No exceptions", "The program never throws an exception or fails an assertion."),
    ELECTION_SAFETY,
    info(
        "state-machine-safety",
        "State Machine Safety",
        "Servers never apply different commands at the same index.",
    ),
    info("validity", "Validity", "Servers only apply commands that clients sent."),
    info(
        "exactly-once",
        "Exactly once",
        "A command takes effect at most once, however often its client retries.",
    ),
    info(
        "linearizability",
        "Linearizability",
        "Each operation appears to take effect at one instant between its request and its reply.",
    ),
    info("progress", "Progress", "Once the faults stop, a connected majority gets its work done in time."),
    info(
        "acknowledged-writes",
        "Acknowledged writes",
        "A write is only answered once a server has applied it.",
    ),
    info(
        "elected-by-majority",
        "Elected by a majority",
        "A server only becomes the leader once it has heard from a majority.",
    ),
];

/// Raft's invariants about logs, which need the term of each entry.
const LOG_HINTS: [InvariantInfo; 4] = [
    info(
        "leader-completeness",
        "Leader Completeness",
        "A leader has every entry committed in earlier terms.",
    ),
    info("leader-append-only", "Leader Append-Only", "A leader never removes entries from its own log."),
    info(
        "log-matching",
        "Log Matching",
        "Logs that have the same term at an index are identical up to there.",
    ),
    info(
        "keep-what-matches",
        "Truncation rule",
        "A follower only removes entries that conflict with its leader's log.",
    ),
];

const COMMIT_HINT: InvariantInfo = info(
    "commit-never-goes-back",
    "Commits are final",
    "A server never takes back an entry that it committed.",
);

/// The invariants that count the copies of an entry on disks.
const DISK_HINTS: [InvariantInfo; 2] = [
    info(
        "commit-on-majority",
        "Commit rule",
        "A leader only commits an entry from its own term that a majority has stored.",
    ),
    info("quorum-durability", "Quorum durability", "A committed entry stays on a majority of the servers."),
];

/// Returns Raft's internal invariants, as hints for a program that votes in terms. Each one is left out if a variable
/// that it depends on wasn't found.
pub(crate) fn hints(layout: &Layout, has_restarts: bool) -> &'static [InvariantInfo] {
    if !layout.is_certain || layout.vote.is_none() {
        return &[];
    }

    let vote_key = intern(&format!("vote-once-a-{}", layout.word));
    let one_vote =
        info(vote_key, "One vote per term", "A server votes for at most one candidate in each term.");
    let mut hints = vec![ELECTION_SAFETY, one_vote];

    if let Some(log) = layout.log.as_ref().filter(|_| layout.entry_term.is_some()) {
        hints.extend(LOG_HINTS);
        if layout.commit.is_some() {
            hints.push(COMMIT_HINT);
            // Without restarts, a program is right to keep its log in memory.
            hints.extend(DISK_HINTS.into_iter().filter(|_| has_restarts || log.is_on_disk));
        }
    }
    hints.leak()
}

/// Returns the invariant with this key, if a program can fail on it.
pub fn invariant(key: &str) -> Option<InvariantInfo> {
    INVARIANTS.into_iter().find(|invariant| invariant.key == key)
}

/// The spec before any program has been loaded.
pub(crate) const EMPTY: ProtocolSpec = ProtocolSpec {
    key: ProtocolSpec::PROGRAM,
    name: "Your protocol",
    no_sync: "programs have no sync operation",
    no_transfer: "programs have no leadership transfer",
    no_snapshot: "programs don't take snapshots",
    no_members: "a program's cluster has a fixed membership",
    no_damage: "a program's disk is never damaged",
    roles: ROLES,
    ..ProtocolSpec::BLANK
};

/// Returns a program's spec, which is never freed. `term` is the program's word for a term.
pub(crate) fn build(description: &Description<'_>, term: &'static str) -> &'static ProtocolSpec {
    let invariants = description.invariants.iter().filter_map(|key| invariant(key));
    Box::leak(Box::new(ProtocolSpec {
        term,
        kinds: Vec::leak(description.kinds.iter().map(|name| kind(name)).collect()),
        timers: Vec::leak(description.timers.iter().map(|name| timer(name)).collect()),
        promises: Vec::leak(invariants.collect()),
        ..EMPTY
    }))
}

/// Guesses a message's purpose from its name. This only affects how it is drawn.
fn kind(name: &str) -> KindInfo {
    let lower = name.to_ascii_lowercase();
    let endings = ["reply", "response", "result", "ok", "ack", "granted", "promise", "accepted"];
    let reply = lower == "vote" || endings.iter().any(|ending| lower.ends_with(ending));
    let family = match (lower.contains("vote") || lower.contains("viewchange"), reply) {
        (true, false) => Family::Solicit,
        (true, true) => Family::Support,
        (false, false) => Family::Propose,
        (false, true) => Family::Acknowledge,
    };

    KindInfo { name: intern(name), family, reply }
}

fn timer(key: &str) -> TimerInfo {
    let lower = key.to_ascii_lowercase();
    let ring = ["elect", "view", "timeout"].iter().any(|word| lower.contains(word));
    TimerInfo { key: intern(key), name: intern(&format!("{key} timer")), ring }
}
