//! Text for the user interface: the papers' terminology and a readable view of a server's state. The protocol
//! doesn't depend on any of it.

pub(crate) mod sheet;
pub(crate) mod spec;
mod topics;
pub(crate) mod view;
