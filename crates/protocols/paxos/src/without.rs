//! What a server does when one of its rules is switched off.
//!
//! None of this is correct Paxos. Each function is named after its rule and is only called when that rule is off,
//! so you can skip every call to `without` when reading the code as plain Paxos.

use crate::count::Count;
use crate::display::spec::RETRY;
use crate::durable::{Delta, Durable};
use crate::node::{Fx, Paxos};
use crate::proposal::{Ballot, DECREE, Proposal, Value};
use crate::quorum::Quorum;
use crate::rules::{self, HighestBallotWins, Shared};
use crate::{extra_rules, narrate};
use protocol::{Command, Durable as _, Effects, Fact, NodeId, RuleSet, Span};

// Quorums.

/// Half of the servers are enough. That is a majority of an odd number, but one short for an even number.
pub(crate) fn majority(quorum: &mut Quorum) {
    quorum.needed = quorum.servers.div_ceil(2);
}

/// A majority of promises is enough, although the options ask for more.
pub(crate) fn whole_promise_quorum(quorum: &mut Quorum) {
    quorum.needed = protocol::majority(quorum.servers);
}

// The proposer.

/// A proposer reuses the highest round it has seen.
pub(crate) fn fresh_ballot(highest: Ballot) -> u32 {
    highest.number
}

/// A ballot is just a round number, with no owner.
pub(crate) fn ballots_are_owned(round: u32) -> Ballot {
    Ballot::new(round)
}

/// The rules that [`pick_report`] may break, and an extra rule that it may add.
pub(crate) const REPORT_RULES: RuleSet =
    RuleSet::of(&[rules::HIGHEST_BALLOT_WINS, rules::MINORITY_REPORT_COUNTS, rules::OWN_ON_CONFLICT]);

/// Returns the report that a proposer picks instead of `highest`, or `None` if it ignores them all. It may assume
/// that a proposal reported by only a minority wasn't chosen.
pub(crate) fn pick_report<'a>(
    highest: Option<&'a Proposal>,
    reports: &[&'a Proposal],
    own: &Value,
    servers: usize,
    fx: &mut Fx,
) -> Option<&'a Proposal> {
    if extra_rules::forbid_adopting(reports, fx) {
        return None;
    }

    let picked = highest_ballot_wins(highest?, reports.iter().copied(), fx);
    let is_ignored =
        narrate::minority_report(picked, reports, own, servers).is_some_and(|rule| !fx.obeys(rule));
    (!is_ignored).then_some(picked)
}

/// The reported proposal with the lowest ballot wins, if that rule is the one that is off.
pub(crate) fn highest_ballot_wins<'a, P: Shared>(
    highest: &'a Proposal,
    reports: impl Iterator<Item = &'a Proposal>,
    fx: &mut Effects<P>,
) -> &'a Proposal {
    let lowest = reports.min_by_key(|proposal| proposal.ballot).unwrap_or(highest);
    if fx.obeys(HighestBallotWins { highest: highest.ballot, lowest: lowest.ballot }) {
        highest
    } else {
        lowest
    }
}

/// A proposer proposes the next client's command in the same ballot.
pub(crate) fn one_proposal_a_ballot(paxos: &mut Paxos, ballot: Ballot, command: Command, fx: &mut Fx) {
    if !extra_rules::forbid_proposal(paxos, ballot, fx) {
        paxos.send_accepts(ballot, &Value::Command(command), fx);
    }
}

/// A proposer executes its command and answers the client as soon as it proposes it.
pub(crate) fn answer_after_decision(paxos: &mut Paxos, command: &Command, fx: &mut Fx) {
    paxos.execute(&Value::Command(command.clone()), fx);
    if let Some(answer) = paxos.machine.answer(command) {
        paxos.waiting.retain(|waiting| waiting != command);
        fx.answer(command.client(), command.seq(), answer);
    }
}

/// A refused proposer retries after a fixed, very short delay.
pub(crate) fn back_off(fx: &mut Fx) {
    fx.set_timer(RETRY, Span::ms(1), Span::ms(1));
}

// The acceptor.

/// A restarted acceptor forgets its promise.
pub(crate) fn promise_survives_crash(promised: &mut Ballot) {
    *promised = Ballot::default();
}

/// A restarted acceptor forgets the proposal it accepted.
pub(crate) fn accepted_survives_crash(memory: &mut Durable) {
    memory.accepted = None;
}

/// A partly written proposal is treated as complete.
pub(crate) fn drop_torn_proposals(disk: &mut Durable, promised: Ballot, torn: &Proposal, fx: &mut Fx) {
    let proposal = Proposal { ballot: torn.ballot, value: torn.value.torn() };
    let term = proposal.ballot;
    let content = proposal.value.hash();
    disk.write(Delta::Accepted { promised, proposal });
    fx.fact(|| Fact::Appended { index: DECREE, term, hash: content, content });
}

// The learner.

/// Acceptances from all ballots count towards the first proposal seen.
pub(crate) fn count_per_ballot(counts: &[Count]) -> Count {
    let mut acceptors: Vec<NodeId> = counts.iter().flat_map(|count| count.acceptors.clone()).collect();
    protocol::sort_by_key(&mut acceptors, |node| *node);
    acceptors.dedup();
    Count { proposal: counts[0].proposal.clone(), acceptors }
}
