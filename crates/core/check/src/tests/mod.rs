//! Unit tests that feed the checker scripted facts, some satisfying each invariant and some violating it.

mod clients;
mod disks;
mod general;
mod logs;
mod primary_order;
mod safe_to_propose;
mod slots;
mod terms;

use crate::checker::Checker;
use crate::log::Entry;
use crate::violation::EventTime;
use protocol::{
    ClientId, Command, Digest, Fact, Family, Index, InvariantInfo, KindInfo, NodeId, Op, ProtocolSpec,
    Requirement, Term, Time,
};
use sim::Addr;

const fn invariant(key: &'static str) -> InvariantInfo {
    InvariantInfo { key, name: "", words: "", source: "" }
}

const BARE: ProtocolSpec = ProtocolSpec {
    key: "logs",
    name: "Logs",
    kinds: &[KindInfo { name: "Hello", family: Family::Propose, reply: false }],
    ..ProtocolSpec::BLANK
};

/// A protocol with a log.
static LOGS: ProtocolSpec = ProtocolSpec {
    promises: &[
        invariant("election-safety"),
        invariant("leader-append-only"),
        invariant("log-matching"),
        invariant("leader-completeness"),
        invariant("state-machine-safety"),
        invariant("log-terms-never-decrease"),
        invariant("commit-never-goes-back"),
        invariant("vote-once-a-term"),
        invariant("persist-before-send"),
        invariant("validity"),
        invariant("same-state"),
    ],
    ..BARE
};

/// A protocol with slots.
static SLOTS: ProtocolSpec = ProtocolSpec {
    term: "ballot",
    index: "slot",
    committed: "chosen",
    support: "promise",
    slots: true,
    promises: &[
        invariant("agreement"),
        invariant("validity"),
        invariant("one-value-a-ballot"),
        invariant("promise-never-goes-back"),
        invariant("persist-before-send"),
    ],
    ..BARE
};

/// A protocol with a log that only checks the invariants about disks.
static DISKS: ProtocolSpec = ProtocolSpec {
    promises: &[
        invariant("election-safety"),
        invariant("commit-on-majority"),
        invariant("quorum-durability"),
    ],
    ..BARE
};

/// A protocol in which a majority adopts a new leader's history.
static HISTORIES: ProtocolSpec =
    ProtocolSpec { promises: &[invariant("election-safety"), invariant("commit-on-quorum")], ..BARE };

/// A protocol with slots that checks that learned values are chosen.
static LEARNERS: ProtocolSpec = ProtocolSpec { promises: &[invariant("learned-is-chosen")], ..SLOTS };

/// A protocol with a log that only checks the invariants about clients.
static CLIENTS: ProtocolSpec = ProtocolSpec {
    promises: &[invariant("exactly-once"), invariant("no-stale-reads"), invariant("linearizability")],
    ..BARE
};

/// A protocol whose servers answer reads locally.
static LOCAL_READS: ProtocolSpec = ProtocolSpec { promises: &[invariant("session-consistency")], ..BARE };

/// A protocol with local reads whose clients never go back in time, even on another server.
static ONE_IMAGE: ProtocolSpec =
    ProtocolSpec { promises: &[invariant("session-consistency"), invariant("single-system-image")], ..BARE };

/// A protocol with slots that checks proposals as they are made.
static CAREFUL: ProtocolSpec =
    ProtocolSpec { promises: &[invariant("agreement"), invariant("safe-to-propose")], ..SLOTS };

/// A scripted run. Each method call is a separate event, 10 ms after the previous one.
struct Run {
    checker: Checker,
    position: u32,
    /// The term and prefix hash of each entry in each server's log.
    logs: Vec<Vec<(u32, u64)>>,
}

/// The command that sets `x` to a number.
fn set(value: u32) -> Command {
    Command::new(ClientId(1), value, Op::Set { key: "x".into(), value: value.to_string().into() })
}

fn term(number: u32) -> Term {
    Term::new(number)
}

fn ballot(round: u32, owner: u8) -> Term {
    Term::owned(round, NodeId(owner))
}

impl Run {
    /// Creates a cluster whose client has submitted `x=1`, `x=2` and `x=3`.
    fn of(spec: &'static ProtocolSpec, servers: u8) -> Run {
        let mut checker = Checker::new(spec, servers);
        (1..=3).for_each(|value| checker.on_invoked(&set(value)));
        Run { checker, position: 0, logs: vec![Vec::new(); usize::from(servers)] }
    }

    fn event(&mut self) -> &mut Checker {
        self.position += 1;
        self.checker
            .at_event(EventTime { position: self.position, at: Time(u64::from(self.position) * 10_000) });
        &mut self.checker
    }

    fn fact(&mut self, node: u8, fact: Fact) {
        self.event().on_fact(NodeId(node), fact);
    }

    fn enters(&mut self, node: u8, term: Term) {
        self.fact(node, Fact::TermAdopted { term });
    }

    fn votes(&mut self, node: u8, term: Term, candidate: u8) {
        self.fact(node, Fact::Supported { term, node: NodeId(candidate) });
    }

    fn leads(&mut self, node: u8, number: u32) {
        self.fact(node, Fact::Led { term: term(number) });
    }

    /// Appends an entry that sets `x` to `value` in term `number`.
    fn appends(&mut self, node: u8, number: u32, value: u32) {
        let log = &mut self.logs[usize::from(node) - 1];
        let mut digest = Digest::from(log.last().map_or(0, |(_, hash)| *hash));
        digest.word(number.into());
        digest.word(set(value).hash());
        log.push((number, digest.finish()));
        let index = log.len() as Index;
        let hash = digest.finish();
        self.fact(node, Fact::Appended { index, term: term(number), hash, content: set(value).hash() });
    }

    fn truncates(&mut self, node: u8, from: usize) {
        self.logs[usize::from(node) - 1].truncate(from - 1);
        self.fact(node, Fact::Truncated { from: from as Index });
    }

    fn commits(&mut self, node: u8, index: Index, leading: bool) {
        self.fact(node, Fact::Committed { index, leading });
    }

    fn applies(&mut self, node: u8, index: Index, value: u32) {
        self.fact(node, Fact::Applied { index, content: set(value).hash() });
    }

    fn holds(&mut self, node: u8, index: Index, data: u64) {
        self.fact(node, Fact::Holds { index, data });
    }

    fn proposes(&mut self, node: u8, term: Term, value: u32) {
        self.fact(node, Fact::Proposed { term, index: 1, content: set(value).hash() });
    }

    fn accepts(&mut self, node: u8, term: Term, value: u32) {
        let content = set(value).hash();
        self.fact(node, Fact::Appended { index: 1, term, hash: content, content });
    }

    /// Writes all of a server's state to disk.
    fn syncs(&mut self, node: u8) {
        self.syncs_log(node, self.logs[usize::from(node) - 1].len());
    }

    /// Writes a server's state to disk, including only the first `length` entries of its log.
    fn syncs_log(&mut self, node: u8, length: usize) {
        let hash = length.checked_sub(1).map_or(0, |last| self.logs[usize::from(node) - 1][last].1);
        self.event().on_wrote(NodeId(node), |_| true, Some((length as Index, hash)));
    }

    fn crashes(&mut self, node: u8, keeps: usize) {
        let log = &mut self.logs[usize::from(node) - 1];
        log.truncate(keeps);
        let last = log.len() as Index;
        let hash = log.last().map_or(0, |(_, hash)| *hash);
        self.event().on_crashed(NodeId(node));
        self.checker.on_booted(NodeId(node), last, hash);
    }

    fn sends(&mut self, node: u8, need: Requirement, covered: bool) {
        self.event().on_sent(NodeId(node), Addr::Server(NodeId(2)), 0, || need, covered);
    }

    /// Formats every violation with its invariant, event, text and witnesses.
    fn sentences(&self) -> Vec<String> {
        let describe = |violation: &crate::Violation| {
            let [one, other] = &violation.witnesses;
            format!("{} at {}: {}. {one}; {other}.", violation.promise, violation.position, violation.text)
        };
        self.checker.violations().iter().map(describe).collect()
    }

    #[track_caller]
    fn assert_no_violation(&self) {
        assert_eq!(self.sentences(), [""; 0]);
    }

    /// Asserts that there is exactly one violation, with this text.
    #[track_caller]
    fn assert_violation(&self, words: &str) {
        assert_eq!(self.sentences(), [words]);
    }
}

/// The size of an entry determines how fast a run's memory grows, so any increase should be deliberate.
#[test]
fn an_entry_fits_in_a_cache_line() {
    assert!(size_of::<Entry>() <= 64, "{}", size_of::<Entry>());
}
