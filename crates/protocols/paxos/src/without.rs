//! What a server does when one of its rules is switched off.
//!
//! Each function is named after its rule. Skip every call to `without::` in the other files, and what remains
//! is plain Paxos.
//!
//! Some functions are only called when their rule is off. The others are always called. They report the rule
//! when it makes a difference, and return `None` or `false` (or do nothing) while it is on.

use crate::count::Count;
use crate::display::spec::RETRY;
use crate::durable::{Delta, Durable};
use crate::node::{Fx, Paxos};
use crate::proposal::{Ballot, DECREE, Proposal, Value};
use crate::rules::{
    AnswerAfterDecision, CountPerBallot, HighestBallotWins, MinorityReportCounts, OneProposalABallot, Shared,
};
use crate::with;
use protocol::{Command, Durable as _, Effects, Fact, NodeId, Span, is_majority};

// The proposer.

/// A proposer reuses the highest round it has seen.
pub(crate) fn fresh_ballot(highest: Ballot) -> u32 {
    highest.number
}

/// A ballot is just a round number, with no owner.
pub(crate) fn ballots_are_owned(round: u32) -> Ballot {
    Ballot::new(round)
}

/// The reported proposal with the lowest ballot wins.
pub(crate) fn highest_ballot_wins<'a, P: Shared>(
    highest: &Proposal,
    reports: impl Iterator<Item = &'a Proposal>,
    fx: &mut Effects<P>,
) -> Option<&'a Proposal> {
    let lowest = reports.min_by_key(|proposal| proposal.ballot)?;
    (!fx.obeys(HighestBallotWins { highest: highest.ballot, lowest: lowest.ballot })).then_some(lowest)
}

/// A proposal reported by only a minority is assumed not to have been chosen.
pub(crate) fn minority_report_counts(
    reported: &Proposal,
    reports: &[&Proposal],
    servers: usize,
    fx: &mut Fx,
) -> bool {
    let ballot = reported.ballot;
    let reporters = reports.iter().filter(|report| report.ballot == ballot).count();
    !is_majority(reporters, servers) && !fx.obeys(MinorityReportCounts { reporters, ballot })
}

/// A proposer proposes the next client's command in the same ballot.
pub(crate) fn one_proposal_a_ballot(paxos: &mut Paxos, ballot: Ballot, command: Command, fx: &mut Fx) {
    if !fx.obeys(OneProposalABallot { ballot, client: command.client() })
        && !with::propose_once(paxos, ballot, fx)
    {
        paxos.send_accepts(ballot, &Value::Command(command), fx);
    }
}

/// A proposer executes its command and answers the client as soon as it proposes it.
pub(crate) fn answer_after_decision(paxos: &mut Paxos, value: &Value, fx: &mut Fx) {
    let Some(command) = value.command().filter(|command| paxos.waiting.contains(command)) else { return };
    let client = command.client();
    if fx.obeys(AnswerAfterDecision { client }) {
        return;
    }

    paxos.execute(value, fx);
    if let Some(answer) = paxos.machine.answer(command) {
        paxos.waiting.retain(|waiting| waiting != command);
        fx.answer(client, command.seq(), answer);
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
pub(crate) fn count_per_ballot<P: Shared>(
    counts: &[Count],
    ballot: Ballot,
    fx: &mut Effects<P>,
) -> Option<Count> {
    let other = counts.iter().find(|count| count.proposal.ballot != ballot)?;
    if fx.obeys(CountPerBallot { ballot, other: other.proposal.ballot }) {
        return None;
    }

    let mut acceptors: Vec<NodeId> = counts.iter().flat_map(|count| count.acceptors.clone()).collect();
    acceptors.sort_unstable();
    acceptors.dedup();
    Some(Count { proposal: counts[0].proposal.clone(), acceptors })
}
