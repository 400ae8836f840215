//! Tests for the explorer's counterexamples and coverage, built as one binary so that they only need linking
//! once.

mod campaigns;
mod search;

// Reuse the protocol-generic code compiled in that crate. Recompiling it would take twenty times as long as
// the tests.
use protocols as _;
