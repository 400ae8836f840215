//! The registry of protocols.
//!
//! The simulator, the checker and the searches are generic over the protocol, and the playground doesn't know which
//! protocols exist. This crate connects the two. A program starts from [`PROTOCOLS`], as in `PROTOCOLS.open_text(text)`.
//!
//! **To add a protocol**, write a crate that implements `protocol::Protocol` and add a line at the end of this file. All
//! generic code is instantiated here, so the playground itself is compiled only once.

use playground::{Playable, Protocols, Searchable};

macro_rules! registry {
    ($($key:literal => $protocol:ty,)+) => {
        /// Every protocol that can be played.
        pub static PROTOCOLS: Protocols = Protocols {
            keys: &[$($key),+],
            playable: &[$(Playable::of::<$protocol>()),+],
        };

        /// Every protocol that can be searched for counterexamples.
        pub static SEARCHABLE: &[Searchable] = &[$(Searchable::of::<$protocol>()),+];

        /// Every protocol that can be searched exhaustively.
        #[cfg(feature = "exhaustive")]
        pub static EXHAUSTIBLE: &[exhaustive::Exhaustible] =
            &[$(exhaustive::Exhaustible::of::<$protocol>()),+];
    };
}

/// Raft's description, for front ends that show server logs in Raft's terms.
pub const RAFT: &protocol::ProtocolSpec = <raft::Raft as protocol::Protocol>::SPEC;

registry! {
    "raft" => raft::Raft,
    "paxos" => paxos::Paxos,
    "multi-paxos" => paxos::multi::MultiPaxos,
    "zab" => zab::Zab,
}
