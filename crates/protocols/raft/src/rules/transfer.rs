//! Leadership transfer (dissertation §3.10, §4.2.3).

use super::{LIVENESS, OPTION};
use protocol::{
    Claim, ClientId, Enabler, Grade, Index, NodeId, PastAction, Rule, RuleInfo, Shape, Trust, Verdict,
    Wording, rule,
};

pub(super) const NO_COMMANDS_DURING_TRANSFER: RuleInfo = RuleInfo {
    key: "no-commands-during-transfer",
    words: "A leader doesn't accept new commands while it's handing over.",
    source: "dissertation §3.10",
    when_off: "It keeps accepting commands, so its successor may fall behind and lose the election.",
    needs: "a leadership transfer",
    ..LIVENESS
};

rule!(
    struct NoCommandsDuringTransfer {
        client: ClientId,
        successor: NodeId,
    }

    const WORDING: Wording = Wording {
        refused: "{me} is handing over to {successor}, so it doesn't accept {client}'s command.",
        overridden: "{me} is handing over to {successor}, but it still accepts {client}'s command.",
        ..Wording::NONE
    };
);

pub(super) const CATCH_UP_BEFORE_TRANSFER: RuleInfo = RuleInfo {
    key: "catch-up-before-transfer",
    words: "A leader only hands over to a server that has acknowledged its whole log.",
    source: "dissertation §3.10",
    when_off: "It tells the server to start an election immediately. Servers with more up-to-date logs \
               refuse to vote for it.",
    needs: "a leadership transfer",
    held_grade: Grade::Notable,
    ..LIVENESS
};

rule!(
    struct CatchUpBeforeTransfer {
        successor: NodeId,
        match_index: Index,
        last_index: Index,
        trust: Trust,
    }

    const WORDING: Wording = Wording {
        held: "{successor} has acknowledged the whole log, so {me} tells it to start an election now.",
        refused: "{me} waits because its log ends at entry {last_index} and {successor} has acknowledged \
                  only up to entry {match_index}.",
        overridden: "{me} tells {successor} to start an election, even though {successor} has acknowledged \
                     only {match_index} of {last_index} entries.",
    };

    fn wording(self, _: NodeId) -> Wording {
        if self.trust == Trust::Done { Self::WORDING } else { CATCH_UP_AS_FAR_AS_KNOWN }
    }

    fn claims(self, _: NodeId, verdict: Verdict) -> Vec<Claim> {
        let is_certain = verdict == Verdict::Held && self.trust == Trust::Done;
        Vec::from_iter(is_certain.then(|| Claim::by(self.successor, PastAction::Stored(self.last_index))))
    }
);

/// A more cautious wording, for when a disabled rule means that the leader's count may be wrong.
const CATCH_UP_AS_FAR_AS_KNOWN: Wording = Wording {
    held: "As far as {me} knows, {successor} has the whole log, so {me} tells it to start an election now.",
    ..CatchUpBeforeTransfer::WORDING
};

pub(super) const GIVE_UP_TRANSFER: RuleInfo = RuleInfo {
    key: "give-up-transfer",
    words: "A leader that can't hand over within an election timeout gives up and carries on leading.",
    source: "dissertation §3.10",
    when_off: "It keeps waiting for its successor, and turns every command away in the meantime.",
    needs: "a leadership transfer to a server that's down or cut off",
    held_grade: Grade::Notable,
    ..LIVENESS
};

rule!(
    struct GiveUpTransfer {
        successor: NodeId,
    }

    const WORDING: Wording = Wording {
        held: "{me} has waited an election timeout for {successor} to take over, so it gives up and accepts \
               commands again.",
        overridden: "{me} has waited an election timeout for {successor} to take over, but it still refuses \
                     commands.",
        ..Wording::NONE
    };
);

pub(super) const HEAR_THE_SUCCESSOR: RuleInfo = RuleInfo {
    key: "hear-the-successor",
    words: "A server that's ignoring candidates makes an exception for one that the leader told to start an \
            election.",
    source: "dissertation §4.2.3",
    when_off: "It ignores that candidate too, so the leader can't hand over.",
    needs: "the `leader-stickiness` option and a leadership transfer",
    enabled_by: &[Enabler::on("leader-stickiness"), super::reads::WITH_LEASES],
    shape: Shape { options: &[("leader-stickiness", 1)], ..Shape::ANY },
    ..OPTION
};

rule!(
    struct HearTheSuccessor {
        candidate: NodeId,
    }

    const WORDING: Wording = Wording {
        held: "{me} listens to {candidate} because a leader told {candidate} to start this election.",
        overridden: "{me} ignores {candidate}, even though a leader told {candidate} to start this election.",
        ..Wording::NONE
    };
);
