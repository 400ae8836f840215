//! Describes a scenario's text as data, so that a front end never has to read the language itself.

use crate::open::Protocols;
use crate::views::Error;
use protocol::ProtocolSpec;
use scenario::{Expr, Line, Scenario, Skimmed, TextError, print, print_action, print_condition, print_look};
use serde::Serialize;

/// What a scenario's text says. The fields from `servers` on are empty if it can't be parsed.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Outline {
    /// The title, or an empty string.
    pub title: String,
    /// The protocol's key, and the line that names it.
    pub protocol: Option<(String, u32)>,
    /// True if the text sets the number of clients, even to the default.
    pub sets_clients: bool,
    /// The comments that have a line to themselves.
    pub comments: Vec<String>,
    /// The number of servers.
    pub servers: u8,
    /// The script's actions, each as a line to pass to `act`.
    pub actions: Vec<String>,
    /// The number of lines that act or let time pass.
    pub steps: usize,
    /// The invariants that the script expects to be violated.
    pub violations: Vec<String>,
    /// The highlights next to each caption, or `None` if there is a highlight anywhere else.
    pub looks: Option<Vec<Vec<String>>>,
    /// A value that two scenarios share if they only differ in their scripts, titles and servers' names.
    pub settings: String,
    /// A value that all attempts at a puzzle share, however it was worded then. Empty if there is no goal.
    pub task: String,
}

/// Text that an author has written in a page, with the header that a scenario needs.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Completed {
    /// The scenario.
    pub text: String,
    /// The author's number for each line.
    pub line_numbers: Vec<u32>,
}

impl Protocols {
    /// Describes a scenario without running it.
    pub fn outline(&self, text: &str) -> Outline {
        let Skimmed { title, protocol, sets_clients, comments } = scenario::skim(text);
        let skimmed = Outline { title, protocol, sets_clients, comments, ..Outline::default() };
        let Ok((scenario, spec)) = self.parse_printed(text) else { return skimmed };

        let Scenario { config, lines, .. } = &scenario;
        let action = |line: &Line| Some(print_action(line.action()?, spec));
        Outline {
            servers: config.cluster_size(),
            actions: lines.iter().filter_map(action).collect(),
            steps: lines.iter().filter(|line| line.advances_run()).count(),
            violations: lines.iter().filter_map(expected_violation).collect(),
            looks: looks_of_captions(lines, spec),
            settings: print(&with_script(&scenario, Vec::new()), spec),
            task: task(&scenario, spec).unwrap_or_default(),
            ..skimmed
        }
    }

    /// Adds the version and the first protocol to text that lacks them.
    ///
    /// # Errors
    /// Fails as [`Protocols::open_text`] does, but with the author's line numbers.
    pub fn completed(&self, written: &str) -> Result<Completed, Error> {
        let (text, line_numbers) = scenario::with_header(written, self.keys[0]);
        let reading = self.read_text(&text);
        if reading.source.is_ok() {
            return Ok(Completed { text, line_numbers });
        }

        let renumbered = |error: TextError| {
            let own = line_numbers.iter().zip(1..).find(|(_, line)| *line == error.line);
            TextError { line: own.map_or(error.line, |(own, _)| *own), ..error }.to_string()
        };
        Err(reading.mistakes.into_iter().map(renumbered).collect::<Vec<_>>().join("\n"))
    }
}

fn expected_violation(line: &Line) -> Option<String> {
    match line {
        Line::ExpectViolation(key)
        | Line::Expect(Expr::Violated(key))
        | Line::Until { condition: Expr::Violated(key), .. } => Some(key.clone()),
        _ => None,
    }
}

fn looks_of_captions(lines: &[Line], spec: &ProtocolSpec) -> Option<Vec<Vec<String>>> {
    let mut captions: Vec<Vec<String>> = Vec::new();
    let mut is_after_caption = false;
    let mut waiting = Vec::new();

    for line in lines {
        match line {
            Line::Look(at) if is_after_caption => captions.last_mut()?.push(print_look(at, spec)),
            Line::Look(at) => waiting.push(print_look(at, spec)),
            Line::Caption(_) => {
                captions.push(std::mem::take(&mut waiting));
                is_after_caption = true;
            }
            _ if waiting.is_empty() => is_after_caption = false,
            _ => return None,
        }
    }
    waiting.is_empty().then_some(captions)
}

/// Returns a scenario with another script, and without the header lines that don't affect its run.
fn with_script(scenario: &Scenario, lines: Vec<Line>) -> Scenario {
    let (title, names) = (String::new(), Vec::new());
    Scenario { title, names, lines, open_at: None, left: None, rival: None, ..scenario.clone() }
}

/// Prints a puzzle's settings, opening and goal.
fn task(scenario: &Scenario, spec: &ProtocolSpec) -> Option<String> {
    let (goal, condition, moves) = scenario.lines.iter().enumerate().find_map(|(n, line)| match line {
        Line::Goal { condition, moves, .. } => Some((n, condition, moves)),
        _ => None,
    })?;

    let is_incidental =
        |line: &&Line| matches!(line, Line::Caption(_) | Line::Look(_)) || line.is_expectation();
    let opening = scenario.lines[..goal].iter().filter(|line| !is_incidental(line)).cloned().collect();
    let mut puzzle = with_script(scenario, opening);
    puzzle.config.engine = protocol::ENGINE;
    Some(format!("{}{} {moves}", print(&puzzle, spec), print_condition(condition, spec)))
}
