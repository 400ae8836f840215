//! Says what Multi-Paxos's rules are about, so that a run's narration can recognise and cite them.

use crate::multi::rules;
use protocol::{Denial, RoleKind, RuleId, Topic, Verdict};

pub(super) static TOPICS: &[(Topic, RuleId)] = &[
    (Topic::Timeout, rules::LEADER_RESTARTS_TIMER),
    (Topic::NewTerm, rules::FRESH_BALLOT),
    (Topic::Denial(Denial::OldTerm), rules::PROMISE_HIGHER_ONLY),
    (Topic::Denial(Denial::OldTerm), rules::REFUSE_BELOW_PROMISE),
    (Topic::Elected, rules::PROMISES_BEFORE_ACCEPT),
    (Topic::AdoptedValue, rules::ADOPT_REPORTED_VALUE),
    (Topic::FilledGap, rules::FILL_HOLES),
    (Topic::NewerTerm, rules::YIELD_TO_HIGHER_BALLOT),
    (Topic::Minority, rules::MAJORITY),
    (Topic::Commit, rules::DECIDE_ON_MAJORITY),
    (Topic::Discard, rules::DECIDE_ON_MAJORITY),
    (Topic::CatchUp, rules::CATCH_UP),
    (Topic::Retry, rules::RUN_EACH_COMMAND_ONCE),
    (Topic::UnknownOutcome, rules::UNKNOWN_IS_NOT_FAILED),
    (Topic::Rejection, rules::REDIRECT_WITH_HINT),
    (Topic::Announces(RoleKind::Leading), rules::PROMISES_BEFORE_ACCEPT),
    (Topic::Wait(Verdict::Refused), rules::WINDOW),
    (Topic::Wait(Verdict::Held), rules::ANSWER_AFTER_EXECUTION),
];
