//! The lines that a front end can add to a script.

use crate::views::Error;
use protocol::{ProtocolSpec, Span, Time};
use scenario::{Endings, Expr, Invitation, Line, Moment, Scenario, as_caption, is_refused};
use serde::Deserialize;

/// An addition to a script. Times and durations are in microseconds.
#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum NewLine {
    /// Adds an action.
    Act(String),
    /// Adds an action that is allowed to fail.
    Try(String),
    /// Lets a duration pass.
    Run(u64),
    /// Plays on to a time.
    At(u64),
    /// Plays on until there is a leader, for at most a duration.
    UntilLeader(u64),
    /// Plays on until an invariant is violated, for at most a duration.
    UntilViolated(String, u64),
    /// Expects a violation. It goes before a final stop, where it doesn't add a press to the story.
    ExpectViolation(String),
    /// Adds a caption, its highlights and a stop.
    Pause(Pause),
    /// Adds a stop.
    Stop,
    /// Replaces a final stop with a button that has this label, and starts an ending with the rules restored.
    Ending(String),
    /// In that ending, replays the schedule up to a step, or to its end.
    Replay(Option<u16>),
}

/// A caption with its highlights.
#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CaptionedPause"))]
pub struct Pause {
    caption: String,
    looks: Vec<Look>,
}

/// What a step highlights. The page stores these in its drafts, so their names and shapes must stay.
#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "NewLook"))]
#[serde(rename_all = "camelCase")]
enum Look {
    /// A server or a client.
    Place(String),
    /// An index in a server's log.
    Entry(u64, String),
    /// A kind of message, its sender and its recipient, which may be `*`. `None` hides all messages.
    Message(Option<(String, String, String)>),
    /// A highlight from [`super::Outline::looks`].
    Printed(String),
}

/// Adds a line to the end of the script.
pub(super) fn append(scenario: &mut Scenario, spec: &ProtocolSpec, line: NewLine) -> Result<(), Error> {
    let Scenario { config, lines, names, .. } = scenario;
    let act = |line: &str, tolerant| match scenario::parse_action(line, spec, config, names) {
        Ok(action) => Ok(Line::Act { action, tolerant }),
        Err(error) => Err(format!("{line}: {}", error.said())),
    };
    let until = |condition, within| Line::Until { condition, within: Span(within) };
    let is_stop = |line: &mut Line| *line == Line::Stop;

    match line {
        NewLine::Act(line) => lines.push(act(&line, false)?),
        NewLine::Try(line) => lines.push(act(&line, true)?),
        NewLine::Run(span) => lines.push(Line::Run(Span(span))),
        NewLine::At(at) => lines.push(Line::At(Moment { at: Time(at), n: 0 })),
        NewLine::UntilLeader(within) => lines.push(until(Expr::Server(sim::Target::Leader), within)),
        NewLine::UntilViolated(key, within) => lines.push(until(Expr::Violated(key), within)),
        NewLine::ExpectViolation(key) => {
            let stop = lines.pop_if(is_stop);
            lines.extend([Line::ExpectViolation(key)].into_iter().chain(stop));
        }
        NewLine::Pause(Pause { caption: text, looks }) => {
            lines.push(caption(&text));
            for look in looks {
                let at =
                    scenario::parse_look(&look.into_line(), spec, config).map_err(|error| error.said())?;
                lines.push(Line::Look(at));
            }
            lines.push(Line::Stop);
        }
        NewLine::Ending(words) => {
            lines.pop_if(is_stop);
            lines.push(Line::Invite { words, what: Invitation::Restore(Endings::default()) });
        }
        NewLine::Replay(step) => lines.push(Line::Replay(step)),
        NewLine::Stop => lines.push(Line::Stop),
    }
    Ok(())
}

impl Look {
    fn into_line(self) -> String {
        match self {
            Look::Place(place) => format!("look {place}"),
            Look::Entry(index, server) => format!("look entry {index} at {server}"),
            Look::Message(Some((kind, from, to))) => format!("look message {kind} {from}->{to}"),
            Look::Message(None) => "look no-messages".to_owned(),
            Look::Printed(line) => line,
        }
    }
}

pub(super) fn caption(text: &str) -> Line {
    Line::Caption(as_caption(&on_one_line(text)))
}

/// Replaces each run of spaces, line breaks and invisible characters with one space.
pub(super) fn on_one_line(text: &str) -> String {
    let words = text.split(|c: char| c.is_whitespace() || is_refused(c)).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join(" ")
}
