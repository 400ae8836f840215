//! Turns one moment of a run into the data that the page draws and the actions that it offers.

mod attempt;
pub(crate) mod diagram;
pub(crate) mod disk;
pub(crate) mod draw;
pub(crate) mod events;
pub(crate) mod inside;
pub(crate) mod json;
pub(crate) mod links;
pub(crate) mod liveness;
pub(crate) mod logs;
pub(crate) mod looks;
pub(crate) mod members;
pub(crate) mod menu;
pub(crate) mod messages;
pub(crate) mod sheet;
pub(crate) mod step_card;
