//! The stages: what an attack may do to a program, and which invariants the program has to keep.

use playground::{Error, did_you_mean};
use protocol::NodeId;
use serde::Serialize;
use std::collections::BTreeSet;

/// A level of difficulty. Links refer to stages by key.
#[derive(Debug)]
pub struct Stage {
    key: &'static str,
    /// Links refer to invariants by index, so new ones must be added at the end.
    pub(crate) invariants: &'static [&'static str],
    /// The cluster sizes, which batches use in turn.
    pub(crate) servers: &'static [u8],
    pub(crate) has_clients: bool,
    /// True if servers crash and restart. In every stage, a minority may stop for good.
    pub(crate) has_crashes: bool,
    pub(crate) has_partitions: bool,
    /// True if one server lies.
    pub(crate) has_liar: bool,
}

/// Most bugs show soonest on three servers, and some need five. Those that need an even cluster are quick to find.
const MIXED_SIZES: &[u8] = &[3, 5, 3, 4, 3, 5, 3, 5];

const REPLICATE: Stage = Stage {
    key: "replicate",
    invariants: &["no-errors", "state-machine-safety", "validity", "progress", "acknowledged-writes"],
    servers: &[3],
    has_clients: true,
    has_crashes: false,
    has_partitions: false,
    has_liar: false,
};
const PARTITIONS: Stage =
    Stage { key: "partitions", servers: MIXED_SIZES, has_crashes: true, has_partitions: true, ..REPLICATE };
const SAFETY: Stage = Stage {
    key: "safety",
    invariants: &[
        "no-errors",
        "state-machine-safety",
        "validity",
        "exactly-once",
        "linearizability",
        "acknowledged-writes",
    ],
    ..PARTITIONS
};

/// The workshop's five stages, followed by two for protocols that don't guarantee progress.
pub const STAGES: &[Stage] = &[
    Stage {
        key: "elect",
        invariants: &["no-errors", "election-safety", "progress", "elected-by-majority"],
        servers: &[3, 5],
        has_clients: false,
        ..REPLICATE
    },
    REPLICATE,
    Stage { key: "crashes", has_crashes: true, ..REPLICATE },
    PARTITIONS,
    Stage {
        key: "retries",
        invariants: &[
            "no-errors",
            "state-machine-safety",
            "validity",
            "exactly-once",
            "linearizability",
            "progress",
            "acknowledged-writes",
        ],
        ..PARTITIONS
    },
    SAFETY,
    Stage { key: "byzantine", servers: &[4], has_liar: true, ..SAFETY },
];

/// A stage, as the page sees it.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct StageView {
    key: &'static str,
    invariants: Vec<InvariantView>,
    servers: BTreeSet<u8>,
    has_clients: bool,
    has_crashes: bool,
    has_partitions: bool,
    has_liar: bool,
}

#[derive(Debug, Serialize)]
struct InvariantView {
    key: &'static str,
    name: &'static str,
    words: &'static str,
}

impl Stage {
    pub(crate) fn named(key: &str) -> Result<&'static Stage, Error> {
        STAGES.iter().find(|stage| stage.key == key).ok_or_else(|| {
            let keys: Vec<&str> = STAGES.iter().map(|stage| stage.key).collect();
            format!("unknown stage “{key}”{}", did_you_mean(key, &keys))
        })
    }

    /// Returns a batch's liar. Programs often start with n1 as their leader, so n1 lies in every other batch, and
    /// the others take turns. A single server has nobody to lie to.
    pub(crate) fn liar_in(&self, batch: u32, servers: u8) -> Option<NodeId> {
        let turns = (2..=servers).flat_map(|other| [NodeId(1), NodeId(other)]);
        turns.cycle().nth(batch as usize).filter(|_| self.has_liar)
    }

    /// Describes the stage.
    pub fn view(&self) -> StageView {
        let Stage { key, invariants, servers, has_clients, has_crashes, has_partitions, has_liar } = *self;
        let infos = invariants.iter().filter_map(|key| program::invariant(key));
        let invariants =
            infos.map(|info| InvariantView { key: info.key, name: info.name, words: info.words });

        StageView {
            key,
            invariants: invariants.collect(),
            servers: servers.iter().copied().collect(),
            has_clients,
            has_crashes,
            has_partitions,
            has_liar,
        }
    }
}
