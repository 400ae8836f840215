//! Tools for people who write scenarios.
//!
//! They report errors with their locations, suggest completions, verify a scenario's expectations, and rewrite a
//! recorded run as the script that a person would have written.

mod edit;
mod hints;
mod new_line;
mod opening;
mod outline;
mod refusals;
mod verify;
mod written;

pub use edit::{Edit, Edited};
pub use outline::{Completed, Outline};
pub use verify::{RightAnswer, Verified};

use crate::open::Protocols;
use crate::views::Error;
use scenario::{Reading, Source, TextError, TextPlace};
use serde::Serialize;

/// A problem or a hint, with its location in the text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Remark {
    /// The line number, starting at 1.
    pub line: u32,
    /// The column in characters, starting at 1.
    pub column: u32,
    /// `error` if the text can't be parsed or loses words, `failure` if something it states is false, `unknown` if
    /// something couldn't be checked, `hint` for a likely mistake.
    #[cfg_attr(feature = "types", ts(type = "\"error\" | \"failure\" | \"unknown\" | \"hint\""))]
    pub kind: &'static str,
    /// The message.
    pub text: String,
}

impl Remark {
    /// Converts the parser's errors. If the text parsed despite them, they are reported as failures.
    fn all(mistakes: &[TextError], is_parsed: bool) -> Vec<Remark> {
        let kind = if is_parsed { "failure" } else { "error" };
        let remark = |TextError { line, column, .. }: &TextError, text| Remark {
            line: *line,
            column: *column,
            kind,
            text,
        };
        mistakes.iter().map(|mistake| remark(mistake, mistake.said())).collect()
    }

    fn at(place: Option<&TextPlace>, kind: &'static str, text: String) -> Remark {
        let TextPlace { line, column } = place.copied().unwrap_or(TextPlace { line: 1, column: 1 });
        Remark { line, column, kind, text }
    }
}

/// The result of checking a scenario without running it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Checked {
    /// The problems that were found.
    pub remarks: Vec<Remark>,
    /// The source line number of each script line; empty if the text can't be parsed.
    pub lines: Vec<u32>,
}

/// A suggested completion.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct OfferView {
    /// The word.
    pub word: String,
    /// What the word means in this position; empty if that is obvious.
    pub what: String,
}

impl Protocols {
    /// Checks a scenario without running it.
    pub fn check(&self, text: &str) -> Checked {
        let Reading { source, mistakes } = self.read_text(text);
        let mut remarks = Remark::all(&mistakes, source.is_ok());
        let Ok(source) = source else { return Checked { remarks, lines: Vec::new() } };

        remarks.extend(hints::wrong_names(text, &source.scenario));
        remarks.extend(hints::hints(text, &source));
        Checked { remarks, lines: source.places.iter().map(|place| place.line).collect() }
    }

    /// Returns the completions for the word at the end of `text`.
    pub fn offers(&self, text: &str) -> Vec<OfferView> {
        let offers = scenario::offers(text, self).into_iter();
        offers.map(|offer| OfferView { word: offer.word, what: offer.what }).collect()
    }

    /// Rewrites a recorded run as the script that a person would write. `text` is the whole run, and `source` is
    /// the scenario it started from. The part of `source` that still applies is preserved, including comments.
    ///
    /// # Errors
    /// Fails if `text` can't be parsed.
    pub fn written(&self, source: &str, text: &str) -> Result<String, Error> {
        let run = self.read_text(text).source.map_err(|error| error.to_string())?.scenario;
        let own: Option<Source> = self.read_text(source).source.ok();
        written::written(self, &scenario::with_line_feeds(source), own, &run)
    }
}
