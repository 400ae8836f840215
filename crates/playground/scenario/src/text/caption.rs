//! Parses captions, including the expressions in braces.

use super::TextError;
use super::condition::RESERVED;
use super::cursor::Cursor;
use super::diagnostics::Diagnostics;
use super::error::ParseResult;
use super::given_names::without_names;
use super::parser::{Parser, Scope};
use super::suggest::unknown;
use crate::caption::Piece;
use crate::{Expr, Literal, limits};
use protocol::ProtocolSpec;
use sim::Config;

const LOOKED_UP: &str = "a value from the run, such as `leader` or `n1.term`";

/// Splits a caption into literal text and expressions. `names` are the servers' given names, if it may use them.
///
/// # Errors
///
/// Fails if an expression in braces is invalid. The error is reported on line 1.
pub fn parse_caption(
    caption: &str,
    spec: &ProtocolSpec,
    config: &Config,
    names: &[String],
) -> Result<Vec<Piece>, TextError> {
    Parser::new(Cursor::new(caption, 1), &Scope::new(spec, config, names)).pieces().map_err(|error| *error)
}

impl Parser<'_> {
    /// Parses a quoted caption. Its expressions are parsed too, so that mistakes get an exact column, and
    /// they are stored with `n1` in place of a given name.
    pub(super) fn caption(&mut self) -> ParseResult<String> {
        let quote = self.cursor.here();
        if let Some(written) = self.cursor.unfinished() {
            Parser::new(written, self.scope).pieces()?;
        }

        let text = self.quoted("a caption", limits::CAPTION)?;
        let diagnostics = Diagnostics::default();
        let mut inside = Parser::new(Cursor::new(&text, 1).with_diagnostics(&diagnostics), self.scope);
        let read = inside.pieces();
        self.caption_values += inside.caption_values;
        let stored = without_names(&text, inside.used_names);
        let (read, mistakes) = diagnostics.finish(read);

        let at = |error: &TextError| self.cursor.offset_after(quote, error.column as usize);
        read.map_err(|error| self.cursor.error(at(&error), error.message, &error.expected))?;
        for warning in mistakes {
            self.cursor.warn(at(&warning), warning.message, &warning.expected);
        }

        if stored.chars().count() > limits::CAPTION {
            let message = format!("this caption is too long; the limit is {} characters", limits::CAPTION);
            return Err(self.cursor.error(quote, message, ""));
        }
        Ok(stored)
    }

    /// Parses alternating text and expressions. `{{` is a literal brace.
    fn pieces(&mut self) -> ParseResult<Vec<Piece>> {
        let mut pieces = Vec::new();
        let mut words = String::new();
        loop {
            words.push_str(self.cursor.up_to('{'));
            if self.cursor.eat_here("{{") {
                words.push('{');
                continue;
            }

            if !words.is_empty() {
                pieces.push(Piece::Words(std::mem::take(&mut words)));
            }
            if self.cursor.peek_char().is_none() {
                return Ok(pieces);
            }

            pieces.push(Piece::Value(self.braced()?));
        }
    }

    /// Parses an expression in braces.
    fn braced(&mut self) -> ParseResult<Expr> {
        let brace = self.cursor.here();
        self.cursor.eat_here("{");
        let at = self.cursor.here();
        if self.cursor.peek_char().is_none() {
            return Err(unclosed(self, brace));
        }

        let mut expr = self.value()?;
        self.name_server(at, &mut expr)?;
        if let Expr::Literal(literal) = &expr {
            let message = match literal {
                Literal::Text(word) => unknown("value", word, "", &RESERVED),
                _ => "a literal can't be used in braces".to_owned(),
            };
            return Err(self.cursor.error(at, message, LOOKED_UP));
        }

        if self.watched > 0 {
            let message = "`always` and `never` aren't allowed in a caption".into();
            return Err(self.cursor.error(at, message, ""));
        }

        self.caption_values += 1;
        if self.cursor.eat("}") {
            return Ok(expr);
        }
        if self.cursor.peek_char().is_none() {
            return Err(unclosed(self, brace));
        }
        Err(self.cursor.unexpected("`}`"))
    }
}

fn unclosed(parser: &Parser<'_>, brace: usize) -> Box<TextError> {
    parser.cursor.error(brace, "unclosed brace".into(), "`}` after the value, or `{{` for a literal brace")
}
