//! Parses and checks the lines that give a story a restored ending.

use super::cursor::Cursor;
use super::error::ParseResult;
use super::parser::Parser;
use super::timing::contradiction;
use crate::{Endings, Invitation, Line, OptionValue, limits};
use protocol::ProtocolSpec;
use sim::Config;

/// A message, and what was expected instead.
type Mistake = (String, &'static str);

/// What the lines so far say about a restored ending.
#[derive(Default)]
pub(super) struct Ending<'a> {
    /// The number of captions before the ending.
    steps: usize,
    /// Once the ending has begun, the last step that it has replayed.
    replayed: Option<usize>,
    /// The invitation's line, unless the ending has a line that couldn't be read.
    invitation: Option<Cursor<'a>>,
    /// True once the ending has a line that acts, lets time pass or replays.
    has_events: bool,
    has_caption: bool,
}

impl<'a> Ending<'a> {
    /// Starts the ending. An invitation with a mistake does so too, or each later `replay` would be reported.
    pub(super) fn begin(&mut self) {
        self.replayed.get_or_insert(0);
    }

    /// Notes a line with a mistake. It may be the one that the ending seems to lack, so that isn't reported too.
    pub(super) fn skip_line(&mut self) {
        self.invitation = None;
    }

    /// Warns about an ending that has nothing to show. Such stories have been stored, so they still open.
    pub(super) fn finish(self) {
        let Some(mut line) = self.invitation else { return };
        let at = line.here();
        if !self.has_events {
            line.warn(
                at,
                "nothing happens in the second ending".into(),
                "a `replay` line or an action below",
            );
        } else if !self.has_caption {
            line.warn(at, "the second ending doesn't have a step".into(), "a `caption` below");
        }
    }

    /// Takes the next line of a story whose first run has these settings.
    pub(super) fn follow(
        &mut self,
        line: &Line,
        written: Cursor<'a>,
        config: &Config,
        spec: &ProtocolSpec,
    ) -> Result<(), Mistake> {
        if self.replayed.is_some() {
            self.has_caption |= matches!(line, Line::Caption(_));
            self.has_events |= line.advances_run() || matches!(line, Line::Replay(_));
        }

        match (line, self.replayed) {
            (Line::Caption(_), None) => self.steps += 1,
            (Line::Invite { what: Invitation::Restore(Endings { option, .. }), .. }, None) => {
                self.begin();
                self.invitation = Some(written);
                option.map_or(Ok(()), |option| check_option(option, config, spec))?;
            }
            (Line::Invite { what: Invitation::Restore(_), .. }, Some(_)) => {
                return Err(("a story can only have two endings".into(), ""));
            }
            (Line::Replay(_), None) => {
                return Err(("`replay` outside a restored ending".into(), "`invite \"…\" replay` before it"));
            }
            (Line::Replay(None), Some(_)) => self.replayed = Some(self.steps),
            (Line::Replay(Some(step)), Some(replayed)) => {
                let step = usize::from(*step);
                if step > self.steps {
                    return Err((format!("the story has no step {step} before its ending"), ""));
                }
                if step <= replayed {
                    return Err((format!("step {step} has already been replayed"), "a later step"));
                }
                self.replayed = Some(step);
            }
            _ => {}
        }
        Ok(())
    }
}

/// Checks that an ending's option changes the first run's settings, and doesn't contradict them.
fn check_option(option: OptionValue, first: &Config, spec: &ProtocolSpec) -> Result<(), Mistake> {
    let OptionValue { index, value } = option;
    let info = &spec.options[index];
    if first.options[index] == value {
        return Err((format!("the first run already has `{}`", info.setting(value)), "another value"));
    }

    let mut config = first.clone();
    config.options[index] = value;
    let oversized = config.oversized_quorum(spec).filter(|(option, _)| *option == index);
    let message =
        oversized.map(|(_, message)| message).or_else(|| contradiction(spec, &config.options, info.key));
    message.map_or(Ok(()), |message| Err((message, "")))
}

impl Parser<'_> {
    /// Parses the rest of an invitation to replay.
    pub(super) fn endings(&mut self) -> ParseResult<Endings> {
        let option = self.ending_option()?;
        let names = self.ending_names()?;
        Ok(Endings { option, names })
    }

    /// Parses an optional `with option KEY VALUE`.
    fn ending_option(&mut self) -> ParseResult<Option<OptionValue>> {
        self.cursor.offer([("with", "changes one option instead of restoring the rules")]);
        if !self.cursor.eat_word("with") {
            return Ok(None);
        }

        self.cursor.offer_words(["option"]);
        self.keyword("option")?;
        let (index, value) = self.option()?;

        let at = self.cursor.here();
        if !self.cursor.at_end() && self.cursor.peek_word() != Some("as") {
            return Err(self.cursor.error(
                at,
                "an ending can only change one option".into(),
                "the end of the line",
            ));
        }
        Ok(Some(OptionValue { index, value }))
    }

    /// Parses an optional `as "FIRST" "SECOND"`.
    fn ending_names(&mut self) -> ParseResult<Option<(String, String)>> {
        self.cursor.offer([("as", "names the two endings")]);
        if !self.cursor.eat_word("as") {
            return Ok(None);
        }

        let at = self.cursor.here();
        let first = self.quoted("the first ending's name", limits::GROUP)?;
        let second = self.quoted("the second ending's name", limits::GROUP)?;
        if first.trim().is_empty() || second.trim().is_empty() || first == second {
            return Err(self.cursor.error(at, "each ending needs a name of its own".into(), ""));
        }
        Ok(Some((first, second)))
    }
}
