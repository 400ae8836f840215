//! Completions: the words that the parser would accept at the editor's cursor.
//!
//! The text is cut off at the cursor and a marker is appended. Any parsing function that runs into the marker
//! records the words it was looking for. Completions therefore always match the parser, with no second
//! grammar to maintain.

use super::diagnostics::Diagnostics;
use super::specs::ProtocolSpecs;
use super::{characters, parser};
use crate::limits;

/// The completion marker. It's a control character, so it can't occur in a valid scenario.
pub(super) const MARKER: char = '\u{1}';

/// A completion.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    /// The word.
    pub word: String,
    /// A short description, or an empty string if the word is self-explanatory.
    pub what: String,
}

/// Returns the words that are valid at the end of `text`, replacing any partly typed word. Invalid lines
/// earlier in the text are skipped.
pub fn offers(text: &str, specs: &dyn ProtocolSpecs) -> Vec<Offer> {
    if text.len() > limits::TEXT || characters::check_text(text).is_err() {
        return Vec::new();
    }

    let is_word_char = |c: char| characters::is_in_word(c) || c == '-';
    let marked = text.trim_end_matches(is_word_char).to_owned() + MARKER.encode_utf8(&mut [0; 4]);

    let diagnostics = Diagnostics::default();
    let _ = parser::read_all(&marked, &diagnostics, specs, parser::Syntax::WRITTEN); // we only need the completions
    diagnostics.offers()
}
