//! The rule that the `raft-style-log` option adds to the acceptor.

use super::OPTION;
use crate::multi::slots::Slot;
use protocol::{Enabler, Grade, RuleInfo, Shape, Wording, rule};

pub(super) const ACCEPT_IN_SLOT_ORDER: RuleInfo = RuleInfo {
    key: "accept-in-slot-order",
    words: "With raft-style-log, a server only accepts a slot if it has every earlier slot.",
    source: "Howard and Mortier, Paxos vs Raft, 2020; Raft §5.3",
    when_off: "It accepts any slot, so its log may have holes.",
    needs: "the `raft-style-log` option and a proposal that's lost or overtaken",
    enabled_by: &[Enabler::on("raft-style-log")],
    shape: Shape { options: &[("raft-style-log", 1)], ..Shape::ANY },
    refused_grade: Grade::Notable,
    ..OPTION
};

rule!(
    struct AcceptInSlotOrder {
        slot: Slot,
        end: Slot,
    }

    const WORDING: Wording = Wording {
        held: "{me} can accept slot {slot} because it has every slot up to {end}",
        refused: "{me} doesn't accept slot {slot} yet, because its log ends at slot {end}",
        overridden: "{me} accepts slot {slot} even though its log ends at slot {end}, which leaves a hole",
    };
);
