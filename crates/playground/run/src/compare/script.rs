//! Builds a script for each protocol that performs the same actions at the same times, and plays it to the end.
//!
//! Protocols reach a condition such as `until leader` at different times, so every run waits for the slowest one
//! before it continues. The story's steps are collected along the way.

use super::evaluate::{Side, conditions_for};
use super::inequality::{Lack, Omission};
use super::play::Play;
use super::roles::{self, Seats};
use super::story::{self, Story};
use super::translate::{LeftOut, Vocabulary};
use super::verdict::format_ms;
use crate::frame::ImpactView;
use crate::open::Protocols;
use crate::play::past_messages::looked_kinds;
use crate::play::tally::Tally;
use crate::views::Error;
use protocol::{ClientId, NodeId, ProtocolSpec, Span, Time};
use scenario::{Expr, Invitation, Line, Moment, Scenario};
use sim::{Action, Config, Earlier, Operation};

/// The maximum length of a script that can be compared.
const MAX_LINES: usize = 2_000;
/// After a wait, the runs continue at the next multiple of this many microseconds.
const GRAIN: u64 = 1_000;
/// How long a comparison may continue after its script ends, while a run is waiting for a leader or an answer.
const SETTLE_TIMEOUT: Span = Span::ms(5_000);
/// How often it checks that.
const SETTLE_STEP: Span = Span::ms(100);

/// The script of one protocol, and its finished run.
pub(super) struct Script {
    pub(super) spec: &'static ProtocolSpec,
    pub(super) scenario: Scenario,
    pub(super) play: Play,
    /// For each of the scenario's requests, its client and its position among that client's operations. `None` if it
    /// was refused.
    pub(super) requests: Vec<Option<(ClientId, usize)>>,
    /// What the run's violations come to, if it has any.
    pub(super) impact: Option<ImpactView>,
    /// The lines that couldn't be translated for this protocol, and the waits that timed out.
    pub(super) lacks: Vec<String>,
    pub(super) omissions: Vec<Omission>,
}

impl Script {
    /// Returns the operation that one of the scenario's requests started.
    pub(super) fn operation(&self, request: usize) -> Option<&Operation> {
        let (client, position) = self.requests[request]?;
        self.play.cluster().clients().get(client.slot())?.operations.get(position)
    }
}

/// The role of the servers that an action singles out in one run.
#[derive(Clone, Copy)]
enum Aim {
    Leader { since: Time },
    Other { led_until: Option<Time> },
}

impl Aim {
    /// Returns true if this misses the leader although `other` hits one. If both servers once led at the same time,
    /// they have had the same treatment, and it's a result that only one has stepped down.
    fn misses(self, other: Aim) -> bool {
        matches!((self, other), (Aim::Other { led_until }, Aim::Leader { since }) if led_until < Some(since))
    }
}

/// The state of one protocol while its script is being built.
struct Writer {
    play: Play,
    vocabulary: Vocabulary,
    /// `None` if the actions carry over by name.
    seats: Option<Seats>,
    /// The lines played so far. Unlike `script`, this includes the `until` lines.
    played: Scenario,
    script: Vec<Line>,
    requests: Vec<Option<(ClientId, usize)>>,
    lacks: Vec<String>,
    omissions: Vec<Omission>,
}

impl Writer {
    fn new(
        protocols: &Protocols,
        scenario: &Scenario,
        vocabulary: Vocabulary,
        seed: u64,
    ) -> Result<Writer, Error> {
        let (config, left_out) = vocabulary.config(&scenario.config);
        let omit = |item| Omission { lack: Lack::Setting, item, at: Time(0), request: None };
        let (lacks, omissions) =
            left_out.into_iter().map(|LeftOut { line, words }| (line, omit(words))).unzip();
        let lines = scenario.lines.iter().filter_map(|line| vocabulary.line(line)).flatten();
        let lines = lines.chain(conditions(scenario, vocabulary).into_iter().map(Line::Expect)).collect();

        let whole = Scenario {
            protocol: vocabulary.to.key.to_owned(),
            beside: Vec::new(),
            is_by_role: false,
            names: scenario.names.clone(),
            config: Config { seed, ..config },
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
        let seats = scenario.is_by_role.then(|| Seats::new(scenario.config.servers));
        Ok(Writer {
            play,
            vocabulary,
            seats,
            played,
            script: Vec::new(),
            requests: Vec::new(),
            lacks,
            omissions,
        })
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
            self.lacks.push(print_line(line, self.vocabulary.from));
        }
        translated.unwrap_or_default()
    }

    /// Returns the actions that stand for a cue's action in this run. Without roles, `own_leader` is what `leader` means
    /// if this run has none, so that all the runs get the same faults and requests.
    fn carry_over(&mut self, cue: &Cue, own_leader: Option<NodeId>) -> Vec<Line> {
        let mut lines = self.translate(&cue.line);
        let cluster = self.play.cluster();
        if let (Some(seats), Some(leader)) = (&mut self.seats, cue.leader) {
            seats.match_leader(leader, cluster);
        }

        for line in &mut lines {
            let Line::Act { action, .. } = line else { continue };
            match (&self.seats, own_leader) {
                (Some(seats), _) => seats.rename(action, cluster),
                (None, Some(leader)) if cluster.leader().is_none() => roles::name_leader(action, leader),
                (None, _) => {}
            }
        }
        lines
    }

    /// Returns what the first of these lines aims at. A protocol without a standing leader has none to hit or to miss.
    fn aim(&self, lines: &[Line]) -> Option<Aim> {
        let cluster = self.play.cluster();
        let action = lines.first()?.action().filter(|_| cluster.spec().has_leader)?;
        let servers = roles::singled_out(action, cluster);

        let changes = &self.play.tally.leader_changes;
        let latest =
            changes.iter().rposition(|change| change.leader.is_some_and(|leader| servers.has(leader)));
        Some(if cluster.leader().is_some_and(|leader| servers.has(leader)) {
            let elected =
                latest.and_then(|latest| changes.iter().find(|change| change.term == changes[latest].term));
            Aim::Leader { since: elected.map_or(cluster.now(), |change| change.at) }
        } else {
            Aim::Other {
                led_until: latest.and_then(|latest| changes.get(latest + 1)).map(|change| change.at),
            }
        })
    }

    /// Plays the lines that stand for an action, and notes if it's skipped or misses the leader.
    fn perform(&mut self, action: &Action, lines: Vec<Line>, misses_leader: bool) {
        let mut is_skipped = lines.is_empty();
        for line in lines {
            self.append(line);
            is_skipped |= self.play.was_refused();
        }

        let mut request = None;
        if let Action::Submit { client, .. } = action {
            let operations =
                self.play.cluster().clients().get(client.slot()).map(|client| client.operations.len());
            request = Some(self.requests.len());
            self.requests.push(
                operations
                    .and_then(|count| count.checked_sub(1))
                    .filter(|_| !is_skipped)
                    .map(|last| (*client, last)),
            );
        }

        if is_skipped || misses_leader {
            let at = self.play.now();
            let lack = if is_skipped { Lack::Action } else { Lack::Leader };
            let item = match request {
                Some(_) => format!("the request at {}", format_ms(at.0)),
                None => format!("“{}”", scenario::print_action(action, self.vocabulary.from)),
            };
            self.omissions.push(Omission { lack, item, at, request });
        }
    }

    fn finish(self, protocols: &Protocols, until: Time) -> Result<Script, Error> {
        let Writer { play, vocabulary, played, script, requests, mut lacks, omissions, .. } = self;
        let scenario = Scenario { lines: script, ..played };
        lacks.retain(|lack| !lack.is_empty());

        let mut impact = None;
        if !play.violations().is_empty() {
            let mut run = protocols.open(scenario.clone())?.run;
            run.seek_time(until);
            impact = run.frame().harm;
        }
        Ok(Script { spec: vocabulary.to, scenario, play, requests, impact, lacks, omissions })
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
        Line::Until { condition, .. } => format!("until {}", scenario::print_condition(condition, spec)),
        _ => line.action().map_or_default(|action| scenario::print_action(action, spec)),
    }
}

/// The finished runs with one seed.
pub(super) struct Written<'a> {
    /// One script for each protocol, starting with the scenario's own.
    pub(super) scripts: Vec<Script>,
    /// The time at which the runs end.
    pub(super) until: Time,
    /// The story's steps and failures.
    pub(super) story: Story<'a>,
}

/// A line of the scenario, with what it meant in the original run, which never waits for the others.
struct Cue {
    /// If actions carry over by role, the line names its servers by ID.
    line: Line,
    /// The time before the line.
    before: Time,
    /// The leader before the line.
    leader: Option<NodeId>,
}

/// A scenario that is ready to be played under several protocols, with any seed.
pub(super) struct Experiment {
    scenario: Scenario,
    specs: Vec<&'static ProtocolSpec>,
    cues: Vec<Cue>,
}

impl Experiment {
    /// # Errors
    /// Fails if the scenario is too long or names an unknown protocol.
    pub(super) fn new(protocols: &Protocols, scenario: &Scenario) -> Result<Experiment, Error> {
        if scenario.lines.len() > MAX_LINES {
            return Err(format!("can't compare a scenario with more than {MAX_LINES} lines"));
        }

        let keys = [&scenario.protocol].into_iter().chain(&scenario.beside);
        let known = |key: &String| protocols.spec(key).ok_or_else(|| format!("unknown protocol “{key}”"));
        let specs = keys.map(known).collect::<Result<Vec<&'static ProtocolSpec>, _>>()?;

        let mut alone = Play::new(protocols, scenario)?;
        let mut cues = Vec::new();
        for (index, mut line) in scenario.lines.iter().cloned().enumerate() {
            alone.play_to_line(scenario, index);
            if let Line::Act { action, .. } | Line::Invite { what: Invitation::Act(action), .. } = &mut line
                && scenario.is_by_role
            {
                roles::resolve(action, alone.cluster());
            }
            cues.push(Cue { line, before: alone.now(), leader: roles::leader_of(alone.cluster()) });
        }

        Ok(Experiment { scenario: scenario.clone(), specs, cues })
    }

    /// Builds and plays the scripts of all the protocols.
    ///
    /// # Errors
    /// Fails if a protocol is unknown.
    pub(super) fn play(&self, protocols: &Protocols, seed: u64) -> Result<Written<'_>, Error> {
        let Experiment { scenario, specs, cues } = self;
        let vocabulary = specs.iter().map(|to| Vocabulary { from: specs[0], to });
        let mut writers = vocabulary
            .map(|vocabulary| Writer::new(protocols, scenario, vocabulary, seed))
            .collect::<Result<Vec<_>, _>>()?;

        let mut story = Story::new(scenario, specs[0]);
        let is_shown = story::is_shown(scenario);
        // Only a story that names a protocol delays the action after a pause. Links to the others were stored without that.
        let delays = scenario.compares();

        let mut waited = false;
        for (i, cue @ Cue { line, before, .. }) in cues.iter().enumerate() {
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

            match (line, scenario.lines[i].action()) {
                (_, Some(action)) => perform(&mut writers, cue, action),
                (Line::Until { .. }, _) => wait(&mut writers, line),
                (Line::At(moment), _) => go_to(&mut writers, *moment, *before),
                (Line::Run(_) | Line::DeliverAll, _) => {
                    writers.iter_mut().for_each(|writer| writer.append(line.clone()))
                }
                _ => {}
            }
        }

        if is_shown {
            story.end(now(&writers), &sides(&writers));
        }

        let until = settle(&mut writers, scenario);
        let scripts = writers.into_iter().map(|writer| writer.finish(protocols, until));
        Ok(Written { scripts: scripts.collect::<Result<_, _>>()?, until, story })
    }
}

fn sides(writers: &[Writer]) -> Vec<Side<'_>> {
    writers.iter().map(|writer| Side { vocabulary: writer.vocabulary, play: &writer.play }).collect()
}

/// Performs a cue's action in every run. `action` is how its author wrote it.
fn perform(writers: &mut [Writer], cue: &Cue, action: &Action) {
    let own = &writers[0];
    let is_skipped = Earlier::of(own.played.config.engine).skips_absent_leader;
    let own_leader = own.play.cluster().leader().filter(|_| !is_skipped);

    let carried: Vec<Vec<Line>> =
        writers.iter_mut().map(|writer| writer.carry_over(cue, own_leader)).collect();
    let aims: Vec<_> = writers.iter().zip(&carried).map(|(writer, lines)| writer.aim(lines)).collect();

    for ((writer, lines), aim) in writers.iter_mut().zip(carried).zip(&aims) {
        let misses_leader = aim.is_some_and(|aim| aims.iter().flatten().any(|other| aim.misses(*other)));
        writer.perform(action, lines, misses_leader);
    }
}

/// Plays on until no run is waiting for a leader or an answer and the link's time is reached, or until the time limit.
/// Returns the end time.
fn settle(writers: &mut [Writer], scenario: &Scenario) -> Time {
    let opens_at = scenario.open_at.map_or_default(|opening| opening.moment.at);
    // An author decides where a written scenario ends. A user's run goes on until a new leader's entries are applied.
    let is_busy = |tally: &Tally| tally.unsettled() || scenario.is_by_role && tally.is_committing();

    let mut until = Time(now(writers).0.div_ceil(SETTLE_STEP.0).max(1) * SETTLE_STEP.0);
    let last = until + SETTLE_TIMEOUT;
    loop {
        writers.iter_mut().for_each(|writer| writer.play.play_to_time(&writer.played, until));
        let is_settled = until >= opens_at && !writers.iter().any(|writer| is_busy(&writer.play.tally));
        if is_settled || until >= last {
            return until;
        }
        until = until + SETTLE_STEP;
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
