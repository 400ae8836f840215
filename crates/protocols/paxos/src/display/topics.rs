//! Says what Paxos's rules are about, so that a run's narration can recognise and cite them.

use crate::rules;
use protocol::{Denial, RoleKind, RuleId, Topic, Verdict};

pub(super) static TOPICS: &[(Topic, RuleId)] = &[
    (Topic::Timeout, rules::FRESH_BALLOT),
    (Topic::NewTerm, rules::FRESH_BALLOT),
    (Topic::Denial(Denial::OldTerm), rules::PROMISE_HIGHER_ONLY),
    (Topic::Denial(Denial::OldTerm), rules::REFUSE_BELOW_PROMISE),
    (Topic::Elected, rules::PROMISES_BEFORE_ACCEPT),
    (Topic::AdoptedValue, rules::ADOPT_REPORTED_VALUE),
    (Topic::NewerTerm, rules::BACK_OFF),
    (Topic::Minority, rules::MAJORITY),
    (Topic::Commit, rules::DECIDE_ON_MAJORITY),
    (Topic::Discard, rules::DECIDE_ON_MAJORITY),
    (Topic::Announces(RoleKind::Leading), rules::PROMISES_BEFORE_ACCEPT),
    (Topic::Wait(Verdict::Held), rules::ONE_PROPOSAL_A_BALLOT),
    (Topic::Wait(Verdict::Held), rules::ANSWER_AFTER_DECISION),
];
