//! Parses and checks the lines that give a story a restored ending.

use super::error::ParseResult;
use super::parser::Parser;
use super::timing::contradiction;
use crate::{Invitation, Line, OptionValue};
use protocol::ProtocolSpec;
use sim::Config;

/// A message, and what was expected instead.
type Mistake = (String, &'static str);

/// What the lines so far say about a restored ending.
#[derive(Default)]
pub(super) struct Ending {
    /// The number of captions before the ending.
    steps: usize,
    /// Once the ending has begun, the last step that it has replayed.
    replayed: Option<usize>,
}

impl Ending {
    /// Starts the ending. An invitation with a mistake does so too, or each later `replay` would be reported.
    pub(super) fn begin(&mut self) {
        self.replayed.get_or_insert(0);
    }

    /// Takes the next line of a story whose first run has these settings.
    pub(super) fn follow(
        &mut self,
        line: &Line,
        config: &Config,
        spec: &ProtocolSpec,
    ) -> Result<(), Mistake> {
        match (line, self.replayed) {
            (Line::Caption(_), None) => self.steps += 1,
            (Line::Invite { what: Invitation::Restore(option), .. }, None) => {
                self.begin();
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
    /// Parses the optional `with option KEY VALUE` of an invitation to replay.
    pub(super) fn ending_option(&mut self) -> ParseResult<Option<OptionValue>> {
        self.cursor.offer([("with", "changes one option instead of restoring the rules")]);
        if !self.cursor.eat_word("with") {
            return Ok(None);
        }

        self.cursor.offer_words(["option"]);
        self.keyword("option")?;
        let (index, value) = self.option()?;

        let at = self.cursor.here();
        if !self.cursor.at_end() {
            return Err(self.cursor.error(
                at,
                "an ending can only change one option".into(),
                "the end of the line",
            ));
        }
        Ok(Some(OptionValue { index, value }))
    }
}
