//! Scenarios, the only form in which a run is ever saved.
//!
//! A scenario holds settings, actions, captions and expectations, but nothing derived from them. A run is
//! reproduced by replaying its scenario, so the same scenario can serve as a lesson, a test, a bug report and
//! a link. It has two equivalent forms:
//!
//! * **Text**, for people to write, read and keep under version control. See [`parse`] and [`print()`].
//! * **A link**, short enough for a chat message. See the [`link`] module.
//!
//! This crate defines how scenarios are written, not how they are played. Conditions read their values from a
//! [`World`]. The scenario player implements that trait, feeds a [`Monitor`] after every event to track
//! `always` and `never`, and calls [`report`] to explain a failed expectation. Protocol-specific names
//! (message kinds, rules, options, roles and timers) come from a [`protocol::ProtocolSpec`] and never appear
//! in this crate.
//!
//! # Syntax
//!
//! The syntax and semantics of the language are described [below](#the-scenario-language).
//!
//! # Parsing
//!
//! The parser uses hand-written recursive descent with no separate lexing pass, for three reasons. The
//! meaning of a character depends on its context (compare `#2` with `# two`, or `3.1` with `n1.up`). Every
//! error can say what was expected and suggest a correction. And the code is small, which matters for page
//! load time.
//!
//! Parsing takes linear time and enforces the size and nesting limits in [`limits`]. Control characters and
//! bidirectional formatting characters are rejected everywhere, and markup is treated as ordinary text. After
//! a syntax error the parser continues on the next line, so the author sees all errors at once.
//!
//! Stored scenarios must keep opening, so a likely mistake such as `leader != N2` is a warning rather than an
//! error (see [`Reading`]). A scenario with a warning still plays, but it never passes a check.
//!
//! [`print()`] is canonical: it writes the engine version and non-default settings in a fixed order, and has
//! exactly one spelling for each construct. Parsing its output gives back the same scenario.
//!
//! # Left out
//!
//! Printing doesn't preserve comments or layout. There are no variables, loops or includes; a scenario that
//! needs them is better written as a test. Conditions don't support arithmetic.
// Only rustdoc reads the reference, so that the crate still compiles when it's vendored without `docs`.
#![cfg_attr(doc, doc = include_str!("../../../../docs/scenario.md"))]

mod caption;
mod eval;
mod expr;
pub mod limits;
pub mod link;
mod monitor;
mod report;
mod scenario;
mod text;
mod value;

pub use caption::{Piece, as_caption, fill, has_values, words_of};
pub use eval::{EvalError, Missing, World, eval, holds};
pub use expr::{ClientField, Comparison, Counter, Expr, Fate, Field, Literal, OUTCOMES, Part};
pub use monitor::Monitor;
pub use report::report;
pub use scenario::{
    Answer, Endings, Invitation, Line, LookAt, Moment, Opening, OptionValue, Panel, Scenario,
};
pub use text::{
    Mangling, Offer, ProtocolSpecs, Reading, ScriptSize, Skimmed, Source, TextError, TextPlace, did_you_mean,
    is_in_word, is_refused, mangling, offers, parse, parse_action, parse_caption, parse_condition,
    parse_endpoint, parse_look, parse_operation, parse_printed, parse_source, parse_without_comments, print,
    print_action, print_condition, print_look, print_operation, print_unpinned, read, skim, with_header,
    with_line_feeds,
};
pub use value::{NO_MEMBER, Value};
