//! Trains the coder on an example scenario before it encodes or decodes anything.
//!
//! The example is frozen as part of format version 1, because the encoder and decoder must start with
//! identical statistics. It's parsed with a made-up vocabulary, so it doesn't depend on any real protocol.

use super::coder::Coder;
use super::contexts::COUNT;
use protocol::{
    Family, KindInfo, OptionInfo, OptionKind, ProtocolSpec, RoleInfo, RoleKind, RuleInfo, TimerInfo,
};

const EXAMPLE: &str = include_str!("primer.scenario");

/// Returns a coder that has been trained on the example.
pub(super) fn primed<'a>() -> Coder<'a> {
    let mut coder = Coder::new(COUNT);
    // A test checks that the example parses.
    if let Ok(example) = crate::parse(EXAMPLE, &|_: &str| Some(&SPEC)) {
        ["raft", "paxos", "zab"].iter().for_each(|protocol| coder.put_protocol(protocol));
        coder.put_scenario(&example, &SPEC);
    }
    coder
}

const fn kind(name: &'static str) -> KindInfo {
    KindInfo { name, family: Family::Propose, reply: false }
}

const fn timer(key: &'static str) -> TimerInfo {
    TimerInfo { key, name: "", ring: false }
}

const fn option(key: &'static str) -> OptionInfo {
    OptionInfo { key, words: "", source: "", kind: OptionKind::Flag, default: 0 }
}

static SPEC: ProtocolSpec = ProtocolSpec {
    key: "example",
    name: "the example",
    roles: &[
        RoleInfo { name: "Follower", kind: RoleKind::Idle },
        RoleInfo { name: "Candidate", kind: RoleKind::Seeking },
        RoleInfo { name: "Leader", kind: RoleKind::Leading },
    ],
    timers: &[timer("first"), timer("second")],
    kinds: &[kind("Ask"), kind("AskReply"), kind("Tell"), kind("TellReply")],
    options: &[option("one"), option("two")],
    rules: &RULES,
    ..ProtocolSpec::BLANK
};

const fn rule(key: &'static str) -> RuleInfo {
    RuleInfo { key, ..RuleInfo::SAFETY }
}

static RULES: [RuleInfo; 4] = [rule("one"), rule("two"), rule("three"), rule("four")];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_example_parses() {
        let read = crate::parse(EXAMPLE, &|_: &str| Some(&SPEC));
        assert!(read.is_ok(), "{}", read.map_or_else(|error| error.to_string(), |_| String::new()));
    }
}
