//! Checks the order of the lines that give a story a restored ending.

use crate::{Invitation, Line};

/// What the lines so far say about a restored ending.
#[derive(Default)]
pub(super) struct Ending {
    /// The number of captions before the ending.
    steps: usize,
    /// Once the ending has begun, the last step that it has replayed.
    replayed: Option<usize>,
}

impl Ending {
    /// Takes the next line. An error consists of a message and what was expected instead.
    pub(super) fn follow(&mut self, line: &Line) -> Result<(), (String, &'static str)> {
        match (line, self.replayed) {
            (Line::Caption(_), None) => self.steps += 1,
            (Line::Invite { what: Invitation::Restore, .. }, None) => self.replayed = Some(0),
            (Line::Invite { what: Invitation::Restore, .. }, Some(_)) => {
                return Err(("a story can only restore its rules once".into(), ""));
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
