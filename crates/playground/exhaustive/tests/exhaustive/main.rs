//! Tests for the exhaustive search, built as one binary so that they only need linking once.
//!
//! They search `AnyNode`, so that they reuse the generic code that is compiled in `protocols`. Compiling it again would
//! take twenty times as long as the tests.

mod campaigns;
mod search;
