//! Builds a script for each protocol that performs the same actions at the same times.
//!
//! Protocols reach a condition such as `until leader` at different times, so every run waits for the slowest one
//! before it continues. The story's steps are collected along the way.

use super::evaluate::{Side, conditions_for};
use super::inequality::Omission;
use super::play::Play;
use super::roles::name_leader;
use super::story::{self, Story};
use super::translate::{LeftOut, Vocabulary};
use crate::open::Protocols;
use crate::play::past_messages::looked_kinds;
use crate::views::Error;
use protocol::{ProtocolSpec, Span, Time};
use scenario::{Expr, Invitation, Line, Moment, Scenario};
use sim::{Earlier, Target};

/// The maximum length of a script that can be compared.
const MAX_LINES: usize = 2_000;
/// After a wait, the runs continue at the next multiple of this many microseconds.
const GRAIN: u64 = 1_000;

/// The script of one protocol.
pub(super) struct Script {
    pub(super) scenario: Scenario,
    /// The lines that couldn't be translated for this protocol or had no effect.
    pub(super) lacks: Vec<String>,
    /// The settings and actions that couldn't be translated.
    pub(super) omissions: Vec<Omission>,
}

/// The state of one protocol while its script is being built.
struct Writer {
    play: Play,
    vocabulary: Vocabulary,
    /// The lines played so far. Unlike `script`, this includes the `until` lines.
    played: Scenario,
    script: Vec<Line>,
    lacks: Vec<String>,
    omissions: Vec<Omission>,
}

impl Writer {
    fn new(protocols: &Protocols, scenario: &Scenario, vocabulary: Vocabulary) -> Result<Writer, Error> {
        let (config, left_out) = vocabulary.config(&scenario.config);
        let (lacks, omissions) =
            left_out.into_iter().map(|LeftOut { line, words }| (line, Omission::Setting(words))).unzip();
        let lines = scenario.lines.iter().filter_map(|line| vocabulary.line(line)).flatten();
        let lines = lines.chain(conditions(scenario, vocabulary).into_iter().map(Line::Expect)).collect();

        let whole = Scenario {
            protocol: vocabulary.to.key.to_owned(),
            beside: Vec::new(),
            names: scenario.names.clone(),
            config,
            lines,
            open_at: None,
            left: None,
            title: scenario.title.clone(),
            rival: None,
        };

        let mut play = Play::new(protocols, &whole)?;
        play.remember(looked_kinds(scenario).into_iter().flat_map(|kind| vocabulary.kinds(kind)).collect());
        let played = Scenario { lines: Vec::new(), ..whole };

        // This boots the cluster, which a condition before the first action already needs.
        play.play_to_line(&played, 0);
        Ok(Writer { play, vocabulary, played, script: Vec::new(), lacks, omissions })
    }

    /// Plays one more line.
    fn play(&mut self, line: Line) {
        self.played.lines.push(line);
        self.play.play_to_line(&self.played, self.played.lines.len());
    }

    fn append(&mut self, line: Line) {
        self.script.push(line.clone());
        self.play(line);
    }

    /// Translates a line for this protocol, and records it in `lacks` if that isn't possible.
    fn translate(&mut self, line: &Line) -> Vec<Line> {
        let translated = self.vocabulary.line(line);
        if translated.is_none() {
            let text = print_line(line, self.vocabulary.from);
            // Every run waits for the others, so a missing wait changes nothing.
            if !matches!(line, Line::Until { .. }) {
                self.omissions.push(Omission::Action(text.clone()));
            }
            self.lacks.push(text);
        }
        translated.unwrap_or_default()
    }
}

/// Returns the story's conditions for one protocol. The run has to monitor them from the start.
fn conditions(scenario: &Scenario, vocabulary: Vocabulary) -> Vec<Expr> {
    if !story::is_shown(scenario) {
        return Vec::new();
    }

    let conditions = scenario.lines.iter().flat_map(|line| match line {
        Line::Expect(condition) => vec![condition],
        Line::Ask { answers, .. } => answers.iter().map(|answer| &answer.condition).collect(),
        _ => Vec::new(),
    });
    conditions.flat_map(|condition| conditions_for(condition, vocabulary)).collect()
}

/// Prints an action or an `until` as its author wrote it.
fn print_line(line: &Line, spec: &ProtocolSpec) -> String {
    match line {
        Line::Act { action, .. } | Line::Invite { what: Invitation::Act(action), .. } => {
            scenario::print_action(action, spec)
        }
        Line::Until { condition, .. } => {
            format!("until {}", scenario::print_condition(condition, spec))
        }
        _ => String::new(),
    }
}

/// The finished scripts.
pub(super) struct Written<'a> {
    /// One script for each protocol, starting with the scenario's own.
    pub(super) scripts: Vec<Script>,
    /// The time at which the scripts end.
    pub(super) ends_at: Time,
    /// The story's steps and failures.
    pub(super) story: Story<'a>,
}

/// Builds the scripts for all the protocols in `specs`.
pub(super) fn write<'a>(
    protocols: &Protocols,
    scenario: &'a Scenario,
    specs: &[&'static ProtocolSpec],
) -> Result<Written<'a>, Error> {
    if scenario.lines.len() > MAX_LINES {
        return Err(format!("can't compare a scenario with more than {MAX_LINES} lines"));
    }

    let vocabulary = specs.iter().map(|to| Vocabulary { from: specs[0], to });
    let mut writers = vocabulary
        .map(|vocabulary| Writer::new(protocols, scenario, vocabulary))
        .collect::<Result<Vec<_>, _>>()?;

    // `at` lines refer to the timeline of the original run, which never waits for the others.
    let mut alone = Play::new(protocols, scenario)?;
    let mut story = Story::new(scenario, specs[0]);
    let is_shown = story::is_shown(scenario);
    // Only a story that names a protocol delays the action after a pause. Links to the others were stored without that.
    let delays = scenario.compares();

    let mut waited = false;
    for (i, line) in scenario.lines.iter().enumerate() {
        let before = alone.now();
        alone.play_to_line(scenario, i + 1);
        if is_shown {
            story.process_line(i, now(&writers), &sides(&writers));
            if story::waits(line) {
                waited = delays;
                writers.iter_mut().for_each(|writer| writer.play.pass_stop());
            }
        }

        if waited && matches!(line, Line::Act { .. } | Line::Invite { .. } | Line::DeliverAll) {
            advance(&mut writers, Span(1));
        }
        waited &= matches!(line, Line::Stop | Line::Ask { .. } | Line::Look(_) | Line::Expect(_));

        match line {
            Line::Until { .. } => wait(&mut writers, line),
            Line::At(moment) => go_to(&mut writers, *moment, before),
            _ => perform(&mut writers, line),
        }
    }

    let ends_at = now(&writers);
    if is_shown {
        story.end(ends_at, &sides(&writers));
    }

    let scripts = writers.into_iter().map(|writer| Script {
        scenario: Scenario { lines: writer.script, ..writer.played },
        lacks: writer.lacks.into_iter().filter(|lack| !lack.is_empty()).collect(),
        omissions: writer.omissions,
    });
    Ok(Written { scripts: scripts.collect(), ends_at, story })
}

fn sides(writers: &[Writer]) -> Vec<Side<'_>> {
    writers.iter().map(|writer| Side { vocabulary: writer.vocabulary, play: &writer.play }).collect()
}

/// Plays a line in every run. In a protocol that has no leader, `leader` means the one in the scenario's own run, so
/// that all of them get the same faults and requests.
fn perform(writers: &mut [Writer], line: &Line) {
    let own = &writers[0];
    let is_skipped = Earlier::of(own.played.config.engine).skips_absent_leader;
    let own_leader = own.play.resolve_target(Target::Leader).filter(|_| !is_skipped);

    for writer in writers {
        let stand_in = own_leader.filter(|_| writer.play.resolve_target(Target::Leader).is_none());
        for mut line in writer.translate(line) {
            if let (Line::Act { action, .. }, Some(leader)) = (&mut line, stand_in) {
                name_leader(action, leader);
            }
            writer.append(line);
        }
    }
}

/// Advances all runs by the same amount of time.
fn advance(writers: &mut [Writer], by: Span) {
    let at = now(writers) + by;
    for writer in writers {
        writer.append(Line::At(Moment { at, n: 0 }));
    }
}

fn now(writers: &[Writer]) -> Time {
    writers.iter().map(|writer| writer.play.now()).max().unwrap_or_default()
}

/// Waits until every run has met the condition or timed out.
fn wait(writers: &mut [Writer], line: &Line) {
    for writer in writers.iter_mut() {
        let index = writer.played.lines.len();
        writer.translate(line).into_iter().for_each(|line| writer.play(line));
        if writer.play.has_failed(index) {
            writer.lacks.push(format!("{} (timed out)", print_line(line, writer.vocabulary.from)));
        }
    }

    let at = Time((now(writers).0 / GRAIN + 1) * GRAIN);
    for writer in writers {
        writer.append(Line::At(Moment { at, n: 0 }));
    }
}

/// Plays an `at` line, keeping the delay since the previous line the same as in the original run.
fn go_to(writers: &mut [Writer], moment: Moment, before: Time) {
    let now = now(writers);
    let n = if now == before { moment.n } else { 0 };
    let at = now + Span(moment.at.0.saturating_sub(before.0));

    for (index, writer) in writers.iter_mut().enumerate() {
        writer.append(Line::At(Moment { at, n: if index == 0 { n } else { 0 } }));
    }
}
