//! Runs a campaign: many random runs with every rule on, none of which may violate an invariant.
//!
//! A campaign also measures its coverage, since passing only means something if the runs reach the difficult
//! situations.

use crate::moves::{MessageKey, Move};
use crate::random::Random;
use crate::replay::{Schedule, to_schedule};
use crate::setting::{self, Constraints};
use crate::walk::Walk;
use protocol::{Fact, Index, NodeId, Protocol, ProtocolSpec, RuleSet, Term};
use sim::Outcome;

/// A situation that a campaign should reach sooner or later.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CoverageGoal {
    /// A server became leader after another had committed an entry.
    LeaderChangedAfterCommit,
    /// A server truncated its log.
    Truncated,
    /// An entry was replaced by a different one at the same index.
    Replaced,
    /// Two candidates received votes in the same term.
    SplitVote,
    /// A term ended without a leader, and a later term had one.
    TermWithoutLeader,
    /// A leader committed an entry from an earlier term.
    OldEntryCommitted,
    /// A leader crashed.
    LeaderCrashed,
    /// A former leader became leader again.
    LedAgain,
    /// A duplicate message was delivered.
    Doubled,
    /// A client retried a command.
    AskedAgain,
    /// A client got a result.
    Answered,
}

impl CoverageGoal {
    /// Every situation with its label, in the order of [`Tally::sometimes`].
    pub const ALL: [(CoverageGoal, &'static str); 11] = [
        (CoverageGoal::LeaderChangedAfterCommit, "leader change after a commit"),
        (CoverageGoal::Truncated, "truncation"),
        (CoverageGoal::Replaced, "entry replaced by another"),
        (CoverageGoal::SplitVote, "split vote"),
        (CoverageGoal::TermWithoutLeader, "term without a leader"),
        (CoverageGoal::OldEntryCommitted, "commit of an earlier term's entry"),
        (CoverageGoal::LeaderCrashed, "leader crash"),
        (CoverageGoal::LedAgain, "former leader re-elected"),
        (CoverageGoal::Doubled, "duplicated message"),
        (CoverageGoal::AskedAgain, "client retry"),
        (CoverageGoal::Answered, "answered client"),
    ];
}

/// The statistics of a campaign.
#[derive(Clone, Debug, Default)]
pub struct Tally {
    /// The number of runs.
    pub runs: u32,
    /// The number of events.
    pub events: u64,
    /// How often each rule held and how often it refused.
    pub rules: Vec<[u64; 2]>,
    /// The number of runs that reached each of [`CoverageGoal::ALL`].
    pub sometimes: [u32; CoverageGoal::ALL.len()],
    /// The first run that violated an invariant.
    pub broken: Option<(u32, Schedule)>,
}

impl Tally {
    /// Adds the statistics from later runs.
    pub fn add(&mut self, later: Tally) {
        self.runs += later.runs;
        self.events += later.events;
        self.rules.resize(later.rules.len(), [0; 2]);
        for ([held, refused], [later_held, later_refused]) in self.rules.iter_mut().zip(later.rules) {
            *held += later_held;
            *refused += later_refused;
        }
        for (sum, count) in self.sometimes.iter_mut().zip(later.sometimes) {
            *sum += count;
        }
        self.broken = self.broken.take().or(later.broken);
    }
}

/// An entry that a server appended.
#[derive(Debug)]
struct Appended {
    index: Index,
    term: Term,
    node: NodeId,
    /// The hash of the content.
    content: u64,
}

/// The situations that one run has reached so far.
#[derive(Debug, Default)]
struct RunCoverage {
    marks: [bool; CoverageGoal::ALL.len()],
    /// The votes cast: the term and the candidate of each.
    votes: Vec<(Term, NodeId)>,
    leads: Vec<(Term, NodeId)>,
    committer: Option<NodeId>,
    /// The distinct terms that were reached.
    entered: Vec<Term>,
    entries: Vec<Appended>,
}

impl RunCoverage {
    fn mark(&mut self, what: CoverageGoal) {
        self.marks[what as usize] = true;
    }

    fn observe(&mut self, node: NodeId, fact: Fact) {
        match fact {
            Fact::Supported { term, node: candidate } => {
                if self.votes.iter().any(|(other, voted)| *other == term && *voted != candidate) {
                    self.mark(CoverageGoal::SplitVote);
                }
                self.votes.push((term, candidate));
            }
            Fact::TermAdopted { term } if !self.entered.contains(&term) => self.entered.push(term),
            Fact::Led { term } => {
                let had_no_leader = |entered: &Term| self.leads.iter().all(|(led, _)| led != entered);
                if self.entered.iter().any(|entered| *entered < term && had_no_leader(entered)) {
                    self.mark(CoverageGoal::TermWithoutLeader);
                }
                if self.committer.is_some_and(|committer| committer != node) {
                    self.mark(CoverageGoal::LeaderChangedAfterCommit);
                }
                if self.leads.iter().any(|(_, leader)| *leader == node) {
                    self.mark(CoverageGoal::LedAgain);
                }
                self.leads.push((term, node));
            }
            Fact::Appended { index, term, content, .. } => {
                let here = |entry: &&Appended| (entry.index, entry.node) == (index, node);
                if self.entries.iter().rev().find(here).is_some_and(|entry| entry.content != content) {
                    self.mark(CoverageGoal::Replaced);
                }
                self.entries.push(Appended { index, term, node, content });
            }
            Fact::Truncated { .. } => self.mark(CoverageGoal::Truncated),
            Fact::Committed { index, leading: true } => {
                let led = self.leads.iter().rev().find(|(_, leader)| *leader == node).map(|(term, _)| *term);
                let first = self.entries.iter().find(|entry| entry.index == index).map(|entry| entry.term);
                if led.zip(first).is_some_and(|(led, first)| first < led) {
                    self.mark(CoverageGoal::OldEntryCommitted);
                }
                self.committer = Some(node);
            }
            _ => {}
        }
    }

    /// Checks the moves from position `from` onwards.
    fn scan_moves<P: Protocol>(&mut self, walk: &Walk<P>, from: usize) {
        for step in &walk.moves[from..] {
            let leader = self.leads.last().map(|(_, leader)| *leader);
            match step {
                Move::Crash(node) if leader == Some(*node) => self.mark(CoverageGoal::LeaderCrashed),
                Move::Deliver(key) if arrived_before(&walk.moves[..from], key) => {
                    self.mark(CoverageGoal::Doubled);
                }
                _ => {}
            }
        }
    }
}

/// Returns true if this message was duplicated and one copy has already been delivered.
fn arrived_before(moves: &[Move], key: &MessageKey) -> bool {
    moves.contains(&Move::Duplicate(*key)) && moves.contains(&Move::Deliver(*key))
}

/// Plays the runs numbered `from..to` for a seed, each with at least `events` events.
pub fn campaign<P: Protocol>(
    protocol: &'static ProtocolSpec,
    seed: u64,
    from: u32,
    to: u32,
    events: u32,
) -> Tally {
    let mut tally = Tally { rules: vec![[0; 2]; protocol.rules.len()], ..Tally::default() };
    for run in from..to {
        one_run::<P>(protocol, seed, run, events, &mut tally);
    }
    tally
}

fn one_run<P: Protocol>(
    protocol: &'static ProtocolSpec,
    seed: u64,
    run: u32,
    min_events: u32,
    tally: &mut Tally,
) {
    let mut random = Random::new(seed, u64::from(run));
    let setting =
        setting::draw(&Constraints { protocol, off: RuleSet::default(), config: None }, &mut random);
    let mut walk = Walk::<P>::new(&setting, &mut random, true);
    let mut coverage = RunCoverage::default();

    while walk.cluster.sim.position() < min_events && walk.cluster.first_violation(None).is_none() {
        let before = walk.moves.len();
        if !walk.advance(&mut random) {
            // Switch to a new mix, so that a long run has some variety.
            walk = walk.fork(&setting, &mut random, u32::MAX);
        }
        for (node, fact) in std::mem::take(&mut walk.cluster.observer.facts) {
            coverage.observe(node, fact);
        }
        coverage.scan_moves(&walk, before);
    }

    let clients = || walk.cluster.sim.clients().iter().flat_map(|client| client.operations.iter());
    if clients().any(|operation| operation.tries > 1) {
        coverage.mark(CoverageGoal::AskedAgain);
    }
    if clients().any(|operation| matches!(operation.outcome, Outcome::Done(_))) {
        coverage.mark(CoverageGoal::Answered);
    }

    tally.runs += 1;
    tally.events += u64::from(walk.cluster.sim.position());
    for ([held, refused], [run_held, run_refused]) in
        tally.rules.iter_mut().zip(&walk.cluster.observer.firings)
    {
        *held += u64::from(*run_held);
        *refused += u64::from(*run_refused);
    }
    for (count, mark) in tally.sometimes.iter_mut().zip(coverage.marks) {
        *count += u32::from(mark);
    }

    if tally.broken.is_none()
        && let Some(violation) = walk.cluster.first_violation(None)
    {
        let schedule = to_schedule::<P>(&setting, &walk.moves, violation.promise);
        tally.broken = schedule.map(|schedule| (run, schedule));
    }
}
