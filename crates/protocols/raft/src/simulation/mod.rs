//! Support for simulators and searches. None of it is part of the protocol.

pub(crate) mod presets;
pub(crate) mod renaming;
mod replay;
