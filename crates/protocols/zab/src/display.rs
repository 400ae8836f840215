//! ZAB's terminology and the descriptions of a server's state that people see. None of it affects the
//! protocol.

pub(crate) mod sheet;
pub(crate) mod spec;
mod topics;
pub(crate) mod view;
