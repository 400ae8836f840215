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
use crate::proposal::{Ballot, DECREE, Proposal, Value, owner, two_ballots};
use crate::rules::Shared;
use crate::{rules, with};
use protocol::{Command, Durable as _, Effects, Fact, NodeId, Span, is_majority, majority, values};

// The proposer.

/// A proposer reuses the highest round it has seen.
pub(crate) fn fresh_ballot<P: Shared>(highest_round: u32, fx: &mut Effects<P>) -> Option<u32> {
    (highest_round > 0 && !fx.applies(P::FRESH_BALLOT, values![highest_round])).then_some(highest_round)
}

/// A ballot is just a round number, with no owner.
pub(crate) fn ballots_are_owned<P: Shared>(ballot: Ballot, fx: &mut Effects<P>) -> Option<Ballot> {
    let values = values![ballot, owner(ballot)];
    (!fx.applies(P::BALLOTS_ARE_OWNED, values)).then_some(Ballot::new(ballot.number))
}

/// The reported proposal with the lowest ballot wins.
pub(crate) fn highest_ballot_wins<'a, P: Shared>(
    highest: &Proposal,
    reports: impl Iterator<Item = &'a Proposal>,
    fx: &mut Effects<P>,
) -> Option<&'a Proposal> {
    let lowest = reports.min_by_key(|proposal| proposal.ballot)?;
    let values = two_ballots(highest.ballot, lowest.ballot);
    (lowest.ballot != highest.ballot && !fx.applies(P::HIGHEST_BALLOT_WINS, values)).then_some(lowest)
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
    let values = values![reporters, majority(servers), ballot, owner(ballot)];
    !is_majority(reporters, servers) && !fx.applies(rules::MINORITY_REPORT_COUNTS, values)
}

/// A proposer proposes the next client's command in the same ballot.
pub(crate) fn one_proposal_a_ballot(paxos: &mut Paxos, ballot: Ballot, command: Command, fx: &mut Fx) {
    let values = values![ballot, owner(ballot), command.client()];
    if !fx.applies(rules::ONE_PROPOSAL_A_BALLOT, values) && !with::propose_once(paxos, ballot, fx) {
        paxos.send_accepts(ballot, &Value::Command(command), fx);
    }
}

/// A proposer executes its command and answers the client as soon as it proposes it.
pub(crate) fn answer_after_decision(paxos: &mut Paxos, value: &Value, fx: &mut Fx) {
    let Some(command) = value.command().filter(|command| paxos.waiting.contains(command)) else { return };
    let client = command.client();
    if fx.applies(rules::ANSWER_AFTER_DECISION, values![client]) {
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
pub(crate) fn promise_survives_crash<P: Shared>(promised: &mut Ballot, fx: &mut Effects<P>) {
    let values = values![*promised, owner(*promised)];
    if *promised != Ballot::default() && !fx.applies(P::PROMISE_SURVIVES_CRASH, values) {
        *promised = Ballot::default();
    }
}

/// A restarted acceptor forgets the proposal it accepted.
pub(crate) fn accepted_survives_crash(memory: &mut Durable, fx: &mut Fx) {
    if let Some(Proposal { ballot, .. }) = memory.accepted
        && !fx.applies(rules::ACCEPTED_SURVIVES_CRASH, values![ballot, owner(ballot)])
    {
        memory.accepted = None;
    }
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
    if fx.applies(P::COUNT_PER_BALLOT, two_ballots(ballot, other.proposal.ballot)) {
        return None;
    }
    let mut acceptors: Vec<NodeId> = counts.iter().flat_map(|count| count.acceptors.clone()).collect();
    acceptors.sort_unstable();
    acceptors.dedup();
    Some(Count { proposal: counts[0].proposal.clone(), acceptors })
}
