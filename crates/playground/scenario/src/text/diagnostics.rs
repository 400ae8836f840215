//! Collects the errors, warnings and completions found during parsing.
//!
//! An invalid line doesn't stop the parser. It records the error and continues with the next line, so the
//! author sees all mistakes at once.

use super::TextError;
use super::error::ParseResult;
use super::offers::Offer;
use std::cell::RefCell;

/// The maximum number of errors to report for one scenario. Warnings have the same limit.
const MAX_REPORTED: usize = 20;

#[derive(Default)]
pub(super) struct Diagnostics {
    offers: RefCell<Vec<Offer>>,
    errors: RefCell<Vec<TextError>>,
    contradictions: RefCell<Vec<TextError>>,
    warnings: RefCell<Vec<TextError>>,
}

impl Diagnostics {
    pub(super) fn offer(&self, word: &str, what: &str) {
        let mut offers = self.offers.borrow_mut();
        if offers.iter().all(|offer| offer.word != word) {
            offers.push(Offer { word: word.to_owned(), what: what.to_owned() });
        }
    }

    /// Returns the completions collected at the marker.
    pub(super) fn offers(self) -> Vec<Offer> {
        self.offers.into_inner()
    }

    /// Records an error so that parsing can continue. Once the limit is reached, returns the error to stop
    /// the parser.
    pub(super) fn error(&self, error: Box<TextError>) -> ParseResult<()> {
        let mut errors = self.errors.borrow_mut();
        if errors.len() + 1 >= MAX_REPORTED {
            return Err(error);
        }
        errors.push(*error);
        Ok(())
    }

    /// Records an error in several lines taken together. It's only reported if every line has been read, because
    /// one that hasn't may be what resolves it.
    pub(super) fn contradiction(&self, error: TextError) {
        self.contradictions.borrow_mut().push(error);
    }

    /// Records a warning about something that parses but is almost certainly a mistake.
    pub(super) fn warn(&self, warning: TextError) {
        let mut warnings = self.warnings.borrow_mut();
        if warnings.len() < MAX_REPORTED {
            warnings.push(warning);
        }
    }

    /// Returns the parsed value or the first error, along with all errors and warnings in source order.
    pub(super) fn finish<T>(self, read: ParseResult<T>) -> (Result<T, TextError>, Vec<TextError>) {
        let mut mistakes = self.errors.into_inner();
        let read = read.map_err(|error| mistakes.push(*error)).ok();
        if mistakes.is_empty() {
            mistakes = self.contradictions.into_inner();
        }

        let first = mistakes.iter().min_by_key(|error| (error.line, error.column)).cloned();
        let mut all: Vec<_> = mistakes.into_iter().chain(self.warnings.into_inner()).enumerate().collect();
        protocol::sort_by_key(&mut all, |(number, error)| (error.line, error.column, *number));
        let mistakes = all.into_iter().map(|(_, error)| error).collect();

        match (first, read) {
            (None, Some(read)) => (Ok(read), mistakes),
            (first, _) => (Err(first.unwrap_or_default()), mistakes),
        }
    }
}
