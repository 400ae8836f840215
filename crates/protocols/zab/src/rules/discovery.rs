//! The rules for phase 1, which establishes a new epoch and checks that the leader is fit to lead it.

use super::{DISCOVERY, LIVENESS, SAFETY, zab};
use crate::history::Zxid;
use protocol::{Check, Grade, NodeId, Rule, RuleId, RuleInfo, Shape, Term, Verdict, Wording, compared, rule};

pub(super) const EPOCH_ABOVE_ALL: RuleInfo = RuleInfo {
    key: "epoch-above-all",
    words: "A leader's new epoch is higher than every epoch that a quorum has accepted.",
    source: "Zab 1.0, phase 1; Zab paper, phase 1",
    when_off: "It only adds 1 to its own epoch. Followers that have already accepted that epoch or a later \
               one can't support it, so it may have to start again.",
    needs: "A follower that has accepted a later epoch than its leader.",
    held_grade: Grade::Notable,
    ..LIVENESS
};

rule!(
    struct EpochAboveAll {
        highest: Term,
        own: Term,
        epoch: Term,
    }

    const WORDING: Wording = Wording {
        held: "{me} begins epoch {epoch}, because the highest epoch reported by its quorum is {highest}.",
        overridden: "{me} looks only at its own epoch {own}, although a follower has accepted epoch \
                     {highest}.",
        ..Wording::NONE
    };

    /// Without the rule, the epoch only differs if a follower has accepted a higher one than the leader.
    fn verdict(self, is_on: bool) -> Option<Verdict> {
        if is_on { Some(Verdict::Held) } else { (self.highest > self.own).then_some(Verdict::Overridden) }
    }
);

pub(super) const ACCEPTED_EPOCH_SURVIVES_CRASH: RuleInfo = RuleInfo {
    key: "accepted-epoch-survives-crash",
    words: "A server that restarts still knows the last epoch that it accepted.",
    source: "Zab 1.0, definition of acceptedEpoch",
    promise: "election-safety",
    when_off: "It only remembers currentEpoch, so it may accept one epoch twice. That epoch can then have \
               two leaders.",
    needs: "A server that crashes and restarts.",
    shape: Shape { crashes: true, ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct AcceptedEpochSurvivesCrash {
        accepted: Term,
        current: Term,
    }

    const WORDING: Wording = Wording {
        held: "{me} still knows that it accepted epoch {accepted}.",
        overridden: "{me} has forgotten that it accepted epoch {accepted}. It only knows epoch {current}.",
        ..Wording::NONE
    };

    /// A server that forgets its accepted epoch falls back on its current one, which is usually the same.
    fn verdict(self, is_on: bool) -> Option<Verdict> {
        let verdict =
            if is_on || self.accepted == self.current { Verdict::Held } else { Verdict::Overridden };
        (self.accepted != Term::default()).then_some(verdict)
    }
);

pub(super) const CURRENT_EPOCH_SURVIVES_CRASH: RuleInfo = RuleInfo {
    key: "current-epoch-survives-crash",
    words: "A server that restarts still knows the epoch whose history it adopted. Its log may have no \
            transaction from that epoch.",
    source: "Zab 1.0, definition of currentEpoch",
    promise: "primary-integrity",
    when_off: "It uses the epoch of its last transaction, so an outdated history can win an election and \
               replace committed writes.",
    needs: "A server that crashes and restarts.",
    shape: Shape { late: &["PROPOSAL"], crashes: true, ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct CurrentEpochSurvivesCrash {
        current: Term,
        logged: Term,
    }

    const WORDING: Wording = Wording {
        held: "{me} remembers that it adopted the history of epoch {current}.",
        overridden: "{me} has forgotten epoch {current}. It uses epoch {logged}, the epoch of its last \
                     transaction.",
        ..Wording::NONE
    };

    /// There is nothing to forget if the last transaction is from the same epoch.
    fn verdict(self, is_on: bool) -> Option<Verdict> {
        let verdict = if is_on || self.current == self.logged { Verdict::Held } else { Verdict::Overridden };
        (self.current != Term::default()).then_some(verdict)
    }
);

pub(super) const ACCEPT_NO_EARLIER_EPOCH: RuleInfo = RuleInfo {
    key: "accept-no-earlier-epoch",
    words: "A follower that has accepted an epoch does not follow a leader of an earlier one.",
    source: "Zab 1.0, phase 1; Zab paper, phase 1",
    promise: "promise-never-goes-back",
    when_off: "It helps an outdated leader commit writes. A history from the later epoch can still win an \
               election and erase them.",
    needs: "A leader whose followers have left, most easily with election oracle.",
    shape: Shape { options: &[("election", 1)], late: &["LEADERINFO"], ..Shape::ANY },
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct AcceptNoEarlierEpoch {
        leader: NodeId,
        epoch: Term,
        accepted: Term,
    }

    const WORDING: Wording = Wording {
        held: "{me} accepts {leader}'s epoch {epoch} and agrees not to follow a leader of an earlier one.",
        refused: "{me} does not follow {leader}, whose epoch {epoch} comes before epoch {accepted}, which \
                  {me} has accepted.",
        overridden: "{me} follows {leader} in epoch {epoch}, although it has accepted epoch {accepted}.",
    };

    /// An epoch that has already been accepted is the subject of [`AckAnEpochOnce`].
    fn is_trivial(self) -> bool {
        self.epoch == self.accepted
    }

    fn check(self, rule: RuleId, holds: bool) -> Option<Check> {
        let test = compared("epoch", self.epoch, "acceptedEpoch", self.accepted);
        (!self.is_trivial()).then(|| zab(DISCOVERY, rule).passed_if(holds, test, ["new epoch", "stale"]))
    }
);

pub(super) const ACK_AN_EPOCH_ONCE: RuleInfo = RuleInfo {
    key: "ack-an-epoch-once",
    words: "A follower's ACKEPOCH counts only if the epoch was new to it, because two leaders may pick the \
            same epoch.",
    source: "Zab 1.0, phase 1; ZooKeeper, Learner.registerWithLeader",
    promise: "election-safety",
    when_off: "It acknowledges the same epoch to two leaders, so both may lead in it.",
    needs: "Two leaders that pick the same epoch, most easily with election oracle.",
    shape: Shape { options: &[("election", 1)], late: &["LEADERINFO"], ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct AckAnEpochOnce {
        leader: NodeId,
        epoch: Term,
        accepted: Term,
    }

    const WORDING: Wording = Wording {
        held: "{me}'s ACKEPOCH counts, because epoch {epoch} is new to it: it had accepted epoch {accepted}.",
        refused: "{me}'s ACKEPOCH to {leader} does not count, because {me} has already accepted epoch \
                  {epoch}.",
        overridden: "{me} acknowledges epoch {epoch} to {leader} as well, although it has already accepted \
                     that epoch.",
    };

    /// An earlier epoch only gets this far if `accept-no-earlier-epoch` is off.
    fn is_trivial(self) -> bool {
        self.epoch < self.accepted
    }

    fn check(self, rule: RuleId, holds: bool) -> Option<Check> {
        let test = compared("epoch", self.epoch, "acceptedEpoch", self.accepted);
        (!holds).then(|| zab(DISCOVERY, rule).failed(test, "already accepted"))
    }
);

pub(super) const LEADER_KNOWS_MOST: RuleInfo = RuleInfo {
    key: "leader-knows-most",
    words: "A leader steps down if a follower reports a newer history during discovery. If an oracle picked \
            it, it adopts that history instead.",
    source: "Zab 1.0, phase 1; ZooKeeper, Leader.waitForEpochAck",
    promise: "leader-completeness",
    when_off: "It leads anyway and makes its followers delete whatever it's missing, including committed \
               writes.",
    needs: "An election that picks the wrong server, most easily with election oracle.",
    shape: Shape { options: &[("election", 1)], crashes: true, ..Shape::ANY },
    refused_grade: Grade::Turning,
    ..SAFETY
};

rule!(
    struct LeaderKnowsMost {
        follower: NodeId,
        last_zxid: Zxid,
        takes_over: bool,
    }

    const WORDING: Wording = Wording {
        held: "{follower} reports a history up to {last_zxid}, which is not newer than {me}'s.",
        refused: "{me} steps down, because {follower} reports a history up to {last_zxid}, which is newer \
                  than {me}'s.",
        overridden: "{me} keeps leading, although {follower} reports a history up to {last_zxid}, which is \
                     newer than {me}'s.",
    };

    fn wording(self, _: NodeId) -> Wording {
        if self.last_zxid == Zxid::default() {
            LEADER_KNOWS_MOST_OF_AN_EMPTY_HISTORY
        } else if self.takes_over {
            LEADER_TAKES_OVER
        } else {
            Self::WORDING
        }
    }
);

const LEADER_KNOWS_MOST_OF_AN_EMPTY_HISTORY: Wording = Wording {
    held: "{follower} reports an empty history, which is not newer than {me}'s.",
    refused: "{me} does not lead with its own history, because {follower} reports an empty one from a later \
              epoch.",
    overridden: "{me} keeps leading, although {follower} reports an empty history from a later epoch.",
};

/// The sentence for `election oracle`, where stepping down would only lead to the same leader being picked
/// again.
const LEADER_TAKES_OVER: Wording = Wording {
    refused: "{me} adopts {follower}'s history, which goes up to {last_zxid} and is newer than {me}'s.",
    ..LeaderKnowsMost::WORDING
};
