//! Guarantees for clients (Raft §8; dissertation chapter 6).

use super::{LIVENESS, SAFETY};
use protocol::{
    Claim, ClientId, Grade, Index, NodeId, PastAction, Rule, RuleInfo, Shape, Verdict, Wording, rule,
};

pub(super) const REDIRECT_WITH_HINT: RuleInfo = RuleInfo {
    key: "redirect-with-hint",
    words: "A server that isn't the leader tells clients which server is.",
    source: "Raft (extended version) §8; dissertation §6.2",
    when_off: "It only says that it isn't the leader, so the client has to guess.",
    ..LIVENESS
};

rule!(
    struct RedirectWithHint {
        client: ClientId,
        leader: NodeId,
    }

    const WORDING: Wording = Wording {
        held: "{me} redirects {client} to {leader}, the last leader it heard from.",
        overridden: "{me} doesn't redirect {client} to {leader}, the last leader it heard from.",
        ..Wording::NONE
    };
);

pub(super) const RESPOND_AFTER_APPLYING: RuleInfo = RuleInfo {
    key: "respond-after-applying",
    words: "A leader only confirms a write once its entry has been committed and applied.",
    source: "Raft (extended version) Fig. 2 (leaders); §5.3, §8",
    promise: "linearizability",
    when_off: "A confirmed write can be lost if the leader crashes before a majority has it, because \
               elections only protect committed entries.",
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct RespondAfterApplying {
        client: ClientId,
        index: Index,
        is_duplicate: bool,
    }

    const WORDING: Wording = Wording {
        held: "{me} has applied entry {index}, so it answers {client}.",
        overridden: "{me} answers {client} immediately, even though the command (entry {index}) is only in \
                     its own log.",
        ..Wording::NONE
    };

    fn wording(self, _: NodeId) -> Wording {
        if self.is_duplicate { RESPOND_WITH_FIRST_RESULT } else { Self::WORDING }
    }

    fn claims(self, me: NodeId, verdict: Verdict) -> Vec<Claim> {
        Vec::from_iter((verdict == Verdict::Held).then(|| Claim::by(me, PastAction::Committed(self.index))))
    }
);

/// The wording for an entry that duplicates an earlier command.
const RESPOND_WITH_FIRST_RESULT: Wording = Wording {
    held: "Entry {index} is committed, so {me} answers {client} with the original result.",
    ..RespondAfterApplying::WORDING
};

pub(super) const UNKNOWN_IS_NOT_FAILED: RuleInfo = RuleInfo {
    key: "unknown-is-not-failed",
    words: "A leader that steps down doesn't tell waiting clients that their commands failed, because it \
            can't know that.",
    source: "Not stated in the paper, but follows from Raft Fig. 8",
    promise: "linearizability",
    when_off: "It reports a failure, even though the next leader may still commit the entry.",
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct UnknownIsNotFailed {
        client: ClientId,
        index: Index,
    }

    const WORDING: Wording = Wording {
        held: "{me} can't tell {client} whether its command (entry {index}) will take effect.",
        overridden: "{me} tells {client} that its command failed, even though the next leader may still \
                     commit entry {index}.",
        ..Wording::NONE
    };
);

pub(super) const RUN_EACH_COMMAND_ONCE: RuleInfo = RuleInfo {
    key: "run-each-command-once",
    words: "Every server remembers the sequence number and result of each client's last command. It checks \
            for a retry when it applies an entry, since a command can be logged twice.",
    source: "Raft (extended version) §8; dissertation §6.3",
    promise: "linearizability",
    when_off: "A client that times out sends its command again, and the command can take effect twice.",
    needs: "a client that retries a command",
    shape: Shape { impatient_clients: true, ..Shape::ANY },
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct RunEachCommandOnce {
        client: ClientId,
        seq: u32,
    }

    const WORDING: Wording = Wording {
        held: "{me} has already applied {client}'s command {seq}, so it doesn't apply it again.",
        overridden: "{me} applies {client}'s command {seq} again, as if it were new.",
        ..Wording::NONE
    };
);

rule!(
    /// A retry of a command that is still waiting in the leader's log.
    struct AlreadyInTheLog {
        client: ClientId,
        seq: u32,
        index: Index,
    }

    const WORDING: Wording = Wording {
        held: "{me} already has {client}'s command {seq} in its log as entry {index}, so it doesn't add it \
               again.",
        overridden: "{me} treats {client}'s command {seq} as new, even though it's already in the log as entry \
                     {index}.",
        ..Wording::NONE
    };
);

rule!(
    /// A command that arrives after a later one from the same client.
    struct Overtaken {
        client: ClientId,
        seq: u32,
        later: u32,
    }

    const WORDING: Wording = Wording {
        held: "{me} skips {client}'s command {seq} because it has already applied the later command {later}.",
        overridden: "{me} doesn't skip {client}'s command {seq}, even though it has already applied the later \
                     command {later}.",
        ..Wording::NONE
    };
);
