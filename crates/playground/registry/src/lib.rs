//! The registry of protocols.
//!
//! The simulator, the checker and the searches are generic over the protocol, and the playground doesn't know which
//! protocols exist. This crate connects the two. A program starts from [`PROTOCOLS`], as in `PROTOCOLS.open_text(text)`.
//!
//! **To add a protocol**, write a crate that implements `protocol::Protocol` and add a line at the end of this file. The
//! simulator and the random search are instantiated here, once, for a type that stands for every protocol (see `any.rs`).

#[macro_use]
mod any;

use paxos::multi;
use playground::{Playable, Protocols, Searchable};
use protocol::Protocol;

macro_rules! registry {
    ($($key:literal => $krate:ident::$Name:ident,)+) => {
        any_protocol!($($Name($krate::$Name)),+);

        /// Every protocol that can be played.
        pub static PROTOCOLS: Protocols = Protocols {
            keys: &[$($key),+],
            playable: &[$(Playable::with_spec::<AnyNode>($krate::$Name::SPEC)),+],
        };

        /// Every protocol that can be searched for counterexamples.
        pub static SEARCHABLE: &[Searchable] = &[$(Searchable::with_spec::<AnyNode>($krate::$Name::SPEC)),+];

        /// Every protocol that can be searched exhaustively.
        #[cfg(feature = "exhaustive")]
        pub static EXHAUSTIBLE: &[exhaustive::Exhaustible] =
            &[$(exhaustive::Exhaustible::of::<$krate::$Name, AnyNode>()),+];
    };
}

/// Raft's description, for front ends that show server logs in Raft's terms.
pub const RAFT: &protocol::ProtocolSpec = raft::Raft::SPEC;

registry! {
    "raft" => raft::Raft,
    "paxos" => paxos::Paxos,
    "multi-paxos" => multi::MultiPaxos,
    "zab" => zab::Zab,
}
