//! The named rules of Multi-Paxos.
//!
//! Each rule has a constant here, which the code checks before acting, and a [`RuleInfo`] in one of the
//! submodules. That describes what the rule requires, where it comes from, what goes wrong without it, and
//! how to explain it when it applies. Rules shared with single-decree Paxos only list what differs. A rule's
//! number is its position in the list.
//!
//! *PMS* is Lamport, *Paxos Made Simple*, 2001. *PMMC* is Van Renesse and Altinbuken, *Paxos Made Moderately
//! Complex*, 2015.

mod acceptor;
mod leader;
mod learner;
mod replica;
mod snapshot;

use crate::multi::node::Fx;
use crate::proposal;
use crate::quorum::FLEXIBLE;
use protocol::{Claim, Firing, Index, NodeId, NodeSet, PastAction, Repeated, RuleId, RuleInfo, Trust};

protocol::rules! {
    [pub(crate)]

    // Phase 1: becoming the leader.
    leader::FRESH_BALLOT;
    leader::BALLOTS_ARE_OWNED;
    leader::PROMISE_FOR_THIS_BALLOT;
    leader::PROMISES_BEFORE_ACCEPT;
    leader::HIGHEST_BALLOT_WINS;
    leader::MINORITY_REPORT_COUNTS;
    leader::ADOPT_REPORTED_VALUE;
    leader::FILL_HOLES;
    // Phase 2: leading.
    leader::ONE_VALUE_A_SLOT;
    leader::WINDOW;
    leader::REPEAT_UNTIL_ACCEPTED;
    leader::YIELD_TO_HIGHER_BALLOT;
    leader::BACK_OFF;
    leader::LEADER_RESTARTS_TIMER;
    // The acceptor.
    acceptor::PROMISE_HIGHER_ONLY;
    acceptor::REFUSE_BELOW_PROMISE;
    acceptor::ACCEPTING_IS_PROMISING;
    acceptor::NACK_TELLS_HIGHER_BALLOT;
    acceptor::WRITE_BEFORE_ANSWER;
    acceptor::PROMISE_SURVIVES_CRASH;
    acceptor::ACCEPTED_SURVIVES_CRASH;
    // The learner.
    learner::MAJORITY;
    learner::DECIDE_ON_MAJORITY;
    learner::COUNT_PER_BALLOT;
    learner::COUNT_ACCEPTORS_ONCE;
    learner::DECIDED_IN_LEADERS_BALLOT;
    learner::CATCH_UP;
    // The replica.
    replica::EXECUTE_IN_SLOT_ORDER;
    replica::RUN_EACH_COMMAND_ONCE;
    replica::ANSWER_AFTER_EXECUTION;
    replica::UNKNOWN_IS_NOT_FAILED;
    replica::REDIRECT_WITH_HINT;
    // Extensions.
    acceptor::ACCEPT_IN_SLOT_ORDER;
    // Snapshots.
    snapshot::SNAPSHOT_ONLY_EXECUTED;
    snapshot::SNAPSHOT_KEEPS_SESSIONS;
    snapshot::PROMISE_OUTLIVES_SNAPSHOT;
    snapshot::REPORT_SNAPSHOT;
    snapshot::KEEP_LATER_SLOTS;
    snapshot::IGNORE_OLD_SNAPSHOTS;
    snapshot::SEND_SNAPSHOT;
    snapshot::ACCEPT_INSIDE_SNAPSHOT;
    // The acceptor, after a crash during a write.
    acceptor::DROP_TORN_PROPOSALS;
    // The acceptor, after disk damage.
    acceptor::REPORT_WHAT_CAN_BE_READ;
    // Flexible quorums.
    leader::WHOLE_PROMISE_QUORUM;
}

impl crate::rules::Shared for super::MultiPaxos {
    const FRESH_BALLOT: RuleId = FRESH_BALLOT;
    const BALLOTS_ARE_OWNED: RuleId = BALLOTS_ARE_OWNED;
    const HIGHEST_BALLOT_WINS: RuleId = HIGHEST_BALLOT_WINS;
    const PROMISE_SURVIVES_CRASH: RuleId = PROMISE_SURVIVES_CRASH;
    const COUNT_PER_BALLOT: RuleId = COUNT_PER_BALLOT;
    const COUNT_ACCEPTORS_ONCE: RuleId = COUNT_ACCEPTORS_ONCE;
    const MAJORITY: RuleId = MAJORITY;
    const WHOLE_PROMISE_QUORUM: RuleId = WHOLE_PROMISE_QUORUM;
}

/// The defaults for most rules: a safety rule that can matter in any run and is routine when it holds. In a
/// template, a ballot takes two values: `{0}.{1}`. A rule that requires an action never refuses, so it has no
/// `refused` template.
const SAFETY: RuleInfo = RuleInfo { promise: "agreement", ..RuleInfo::SAFETY };

const LIVENESS: RuleInfo = RuleInfo::LIVENESS;
const OPTION: RuleInfo = RuleInfo::OPTION;

/// Returns the sentence that explains a firing on server `me`.
pub(crate) fn sentence(me: NodeId, firing: &Firing) -> String {
    let row = match firing.rule {
        PROMISES_BEFORE_ACCEPT | DECIDE_ON_MAJORITY => {
            let is_flexible = firing.values[1] == FLEXIBLE;
            let (trust, firing) = proposal::counted(firing);
            let row = match (firing.rule, trust) {
                (DECIDE_ON_MAJORITY, Trust::Said) => &learner::DECIDE_ON_WHAT_IS_SAID,
                (DECIDE_ON_MAJORITY, Trust::Counted) => &learner::DECIDE_ON_A_COUNT,
                (PROMISES_BEFORE_ACCEPT, _) if is_flexible => &leader::PROMISES_FROM_A_QUORUM,
                (rule, _) => &RULES[usize::from(rule.0)],
            };
            return proposal::sentence(row, me, &firing);
        }
        RUN_EACH_COMMAND_ONCE => {
            let rows = [&replica::RUN_EACH_COMMAND_ONCE, &replica::ONCE_IN_THE_LOG, &replica::OVERTAKEN];
            Repeated::row(firing.values, rows)
        }
        PROMISE_HIGHER_ONLY if firing.values[2] == i32::from(me.0) => &acceptor::PROMISE_TO_ITSELF,
        KEEP_LATER_SLOTS if firing.values[2] == 0 => &snapshot::NOTHING_LATER,
        rule => &RULES[usize::from(rule.0)],
    };
    proposal::sentence(row, me, firing)
}

/// Returns the claims made by that sentence.
pub(crate) fn claims(firing: &Firing) -> Vec<Claim> {
    let slot = |position: usize| Index::try_from(firing.values[position]).unwrap_or_default();
    match firing.rule {
        PROMISES_BEFORE_ACCEPT => proposal::claims(firing, None),
        DECIDE_ON_MAJORITY => proposal::claims(firing, Some(slot(1))),
        DECIDED_IN_LEADERS_BALLOT => {
            let leader = NodeId(u8::try_from(firing.values[3]).unwrap_or_default());
            vec![Claim::all(NodeSet::of([leader]), PastAction::Committed(slot(0)))]
        }
        _ => Vec::new(),
    }
}

/// Returns true and reports the rule if it is on. If it is off, it gets reported later, at the point where
/// its absence matters.
pub(crate) fn holds(rule: RuleId, values: [i32; 4], fx: &mut Fx) -> bool {
    fx.is_on(rule) && fx.applies(rule, values)
}
