//! Replays a run to collect the events of its sequence diagram, since the trace doesn't store what messages said.

use crate::display::draw::role_kind;
use crate::display::looks::Spotlight;
use crate::display::messages::MessageContext;
use crate::explain::impact::is_wrong;
use crate::frame::{
    ActionInfo, CutView, DiagramEvent, DiagramEvents, DiagramServer, LookView, TermView, chip,
};
use crate::play::cluster::{Cluster, Message, Server};
use crate::play::partition::groups;
use crate::play::recorder::{RecordTo, Recorder};
use crate::play::script::ScriptRunner;
use crate::play::session::RunSession;
use crate::text::role_words;
use protocol::{Content, Index, ProtocolSpec, RoleKind, Status, Term, Time};
use scenario::Line;
use sim::{Action, Addr, Event, Fate, Operation, Outcome, What};

/// How many entries at the end of a log are searched for committed and discarded commands.
const TAIL: Index = 12;

/// Implements `Playback::diagram_events` for a simulated run.
pub(crate) fn events(session: &mut RunSession, to: u32, limit: u32, token: &str) -> DiagramEvents {
    // A figure shows its story's later rows before the user gets there.
    while session.head.cluster.position() < to && !session.head.script_done(&session.scenario) {
        let next = session.head.cluster.position() + 1;
        if session.ahead_to(next) < next {
            break;
        }
    }

    let to = to.min(session.head.cluster.position()).max(1);
    let story_start = story_start(session).unwrap_or(0);
    let floor = if to > story_start { story_start } else { 0 };

    let known = token.split_once(' ').and_then(|(position, _)| position.parse::<u32>().ok());
    let known = known.filter(|known| {
        (to.saturating_sub(limit).max(floor + 1)..=to).contains(known) && token == token_at(session, *known)
    });
    let from = known.unwrap_or_else(|| first_position(session, to, limit).max(floor));

    let cached = session.diagram_replay.take().filter(|runner| Some(runner.cluster.position()) == known);
    let mut runner = cached.unwrap_or_else(|| Box::new(session.replay_to(from)));
    runner.journal = None;

    let mut events = Vec::new();
    if known.is_none() {
        events.push(opening(session, &mut runner));
    }
    let mut servers: Vec<Before> = runner.cluster.servers().map(Before::of).collect();
    events.extend((from..to).map(|_| next_event(session, &mut runner, &mut servers)));
    session.diagram_replay = Some(runner);

    DiagramEvents {
        events,
        is_continuation: known.is_some(),
        token: token_at(session, to),
        clients: clients(session),
        story_start,
    }
}

/// Returns the position after which a story's first step begins. The step includes the actions that led to it, and
/// the messages that it looks at.
fn story_start(session: &RunSession) -> Option<u32> {
    let mut runner = first_step(session)?;
    let (position, line) = (runner.cluster.position(), runner.line);
    let looked = pass_story_lines(session, &mut runner).unwrap_or_default();

    let done = session.past_actions.iter().take_while(|action| action.position < position);
    let mut openers = done.filter(|past| can_open_story(&past.action));
    let last = openers.clone().last()?;

    let is_request = |action: &Action| matches!(action, Action::Submit { .. });
    let first = if last.position + 1 == position && is_request(&last.action) {
        // Nothing leads to a request, but rivals may have been submitted with it.
        openers.find(|past| past.at == last.at && is_request(&past.action))?
    } else {
        // An author's first caption sums up a whole sequence of actions. A recorded run has an `at` before each one.
        let since = session.scenario.lines[..line].iter().rev().find_map(|line| match line {
            Line::At(moment) if moment.at <= last.at => Some(moment.at),
            _ => None,
        });
        openers.find(|action| action.at >= since.unwrap_or(Time(0)))?
    };

    let sendings = looked.iter().filter_map(|id| Some(session.trace.messages.get(*id as usize)?.sent_in));
    Some(sendings.fold(first.position, u32::min))
}

/// Whether a story's diagram can start with an action. The others mostly steer what these began.
fn can_open_story(action: &Action) -> bool {
    matches!(
        action,
        Action::Submit { .. }
            | Action::Fire { .. }
            | Action::Crash(_)
            | Action::Wipe(_)
            | Action::Restart(_)
            | Action::Pause(_)
            | Action::PauseFor(..)
            | Action::Resume(_)
            | Action::Cut { .. }
            | Action::Restore { .. }
            | Action::Partition(_)
            | Action::Heal
    )
}

/// Replays a story up to its first step. A lone caption describes the whole run, so it doesn't count.
fn first_step(session: &RunSession) -> Option<ScriptRunner> {
    let lines = &session.scenario.lines;
    let first =
        lines.iter().position(|line| matches!(line, Line::Caption(_) | Line::Look(_) | Line::Ask { .. }))?;
    let captions = lines.iter().filter(|line| matches!(line, Line::Caption(_))).count();
    let is_story = session.forks_at.map_or(captions > 1, |fork| first < fork);
    if !is_story || session.head.line.max(session.cursor.line) < first {
        return None;
    }

    let mut runner = session.checkpoints.iter().rfind(|checkpoint| checkpoint.line < first)?.clone();
    runner.journal = None;
    runner.play_to_line(&session.scenario, first);
    Some(runner)
}

/// Identifies the run up to a position. The actions count too, because a cut link changes no server at first.
fn token_at(session: &RunSession, position: u32) -> String {
    let actions = session.past_actions.iter().take_while(|action| action.position < position);
    let mix = |hash: u64, byte: u8| hash.wrapping_mul(31).wrapping_add(u64::from(byte));
    let hash = actions.flat_map(|action| action.text.bytes()).fold(session.trace.fingerprint(position), mix);
    format!("{position} {hash}")
}

/// Returns the position from which `limit` events other than heartbeats lead to `to`.
fn first_position(session: &RunSession, to: u32, limit: u32) -> u32 {
    let earliest = to.saturating_sub(limit.saturating_mul(DiagramEvents::MAX_ROUTINE)).max(1);
    let mut notable = (earliest..to).rev().filter(|event| !session.is_heartbeat(*event));
    notable.nth(limit as usize).unwrap_or(earliest)
}

/// Includes the clients of the computed future, so that a story's columns don't move when one first speaks.
fn clients(session: &RunSession) -> Vec<(String, u8)> {
    let messages = &session.trace.messages;
    let lanes = (session.trace.servers..).zip(session.head.cluster.clients());
    let asked = lanes.filter_map(|(lane, client)| {
        let invoked_in = client.operations.get(0)?.invoked_in;
        let later = &messages[session.sent_before(invoked_in).len()..];
        Some((client.id.to_string(), later.iter().find(|row| row.from == lane)?.to + 1))
    });
    asked.collect()
}

fn context<'a>(session: &'a RunSession, runner: &'a ScriptRunner) -> MessageContext<'a> {
    MessageContext { runner, trace: Some(&session.trace), nodes: &[] }
}

/// Describes the runner's state as if one event had brought it about.
fn opening(session: &RunSession, runner: &mut ScriptRunner) -> DiagramEvent {
    let step = pass_story_lines(session, runner);
    let cluster = &*runner.cluster;
    DiagramEvent {
        position: cluster.position(),
        at: cluster.now().0,
        sent: cluster.messages().iter().map(|one| context(session, runner).past(&one.message)).collect(),
        servers: cluster.servers().map(|server| describe(cluster.spec(), server)).collect(),
        network: Some(network(cluster)),
        step,
        ..DiagramEvent::default()
    }
}

/// Plays and describes one event.
fn next_event(session: &RunSession, runner: &mut ScriptRunner, servers: &mut [Before]) -> DiagramEvent {
    let index = runner.cluster.position();
    let cuts = runner.cluster.cuts();
    let mut event = DiagramEvent { position: index + 1, ..DiagramEvent::default() };
    runner.advance(&session.scenario, Time(u64::MAX), usize::MAX, RecordTo::Custom(&mut event));

    let cluster = &*runner.cluster;
    let first_id = session.sent_before(index).len();
    let sent = cluster.messages().into_iter().filter(|one| one.message.id as usize >= first_id);
    event.at = cluster.now().0;
    event.sent = sent.map(|one| context(session, runner).past(&one.message)).collect();
    event.servers = changed_servers(cluster, servers);
    event.network = (cluster.cuts() != cuts).then(|| network(cluster));
    event.is_wrong_reply = has_wrong_reply(runner, event.place.as_deref(), index);

    let action = session.action_in(index).filter(|action| action.refused.is_empty());
    event.action = action.map(|action| action.text.clone());
    event.action_info = action.map(|past| ActionInfo::of(&past.action));
    event.step = pass_story_lines(session, runner);
    event
}

/// Whether the event that has just been played at `place` gave a client a reply that can't be right.
fn has_wrong_reply(runner: &ScriptRunner, place: Option<&str>, event: u32) -> bool {
    let violations: Vec<_> = runner.checker.violations().iter().collect();
    let clients = runner.cluster.clients().iter();
    let clients = clients.filter(|client| !violations.is_empty() && place == Some(&client.id.to_string()));
    let ended =
        clients.flat_map(|client| client.operations.iter().rev()).find(|one| one.ended_in == Some(event));
    ended.is_some_and(|operation| is_wrong(operation, &violations, &*runner.cluster))
}

impl Recorder for DiagramEvent {
    fn begin(&mut self, event: &Event) {
        self.place = event.place.map(|place| place.to_string());
        self.is_timeout = matches!(event.what, What::Timer(..));
    }

    fn ended(&mut self, message: &Message<'_>, fate: Fate, _spec: &ProtocolSpec) {
        let list = if fate == Fate::Delivered { &mut self.delivered } else { &mut self.lost };
        list.push(message.id);
    }

    fn concluded(&mut self, operation: &Operation) {
        self.gives_up = matches!(operation.outcome, Outcome::Unknown) && self.delivered.is_empty();
    }
}

/// Completes the lines before the next event. If they include a step, returns the messages that it looks at.
fn pass_story_lines(session: &RunSession, runner: &mut ScriptRunner) -> Option<Vec<u32>> {
    let mut spotlight = Spotlight::default();
    let mut is_step = false;
    while let Some(line) = session.scenario.lines.get(runner.line) {
        let next = runner.line + 1;
        runner.settle_to(&session.scenario, Time(u64::MAX), usize::MAX, next);
        if runner.line < next {
            break;
        }

        is_step |= matches!(line, Line::Caption(_) | Line::Look(_));
        if let Line::Look(at) = line {
            spotlight.add(at, context(session, runner), true);
        }
    }

    let id = |look: &LookView| if let LookView::Message { id } = look { Some(*id) } else { None };
    is_step.then(|| spotlight.looks.iter().filter_map(id).collect())
}

fn network(cluster: &dyn Cluster) -> (Vec<CutView>, Vec<Vec<String>>) {
    let cuts = cluster.cuts();
    let view = |(from, to): &(Addr, Addr)| CutView { from: from.to_string(), to: to.to_string() };
    (cuts.iter().map(view).collect(), groups(cluster, &cuts))
}

/// What a server is compared with after an event.
struct Before {
    status: Option<Status>,
    is_paused: bool,
    has_hung_disk: bool,
    commands: Vec<(Index, Content)>,
}

impl Before {
    fn of(server: &dyn Server) -> Before {
        let status = server.status();
        let commands = commands(server, 0, status.map_or(0, |status| status.last));
        Before { status, is_paused: server.is_paused(), has_hung_disk: has_hung_disk(server), commands }
    }
}

fn has_hung_disk(server: &dyn Server) -> bool {
    server.disk_latency().waits()
}

/// Returns the last few commands in a server's log that come after one index and no later than another.
fn commands(server: &dyn Server, after: Index, last: Index) -> Vec<(Index, Content)> {
    let command = |index| server.content_at(index).filter(|content| content.command().is_some());
    let indexes = after.max(last.saturating_sub(TAIL)) + 1..=last;
    indexes.filter_map(|index| Some((index, command(index)?.clone()))).collect()
}

/// Describes the servers that differ from `servers`, and brings that list up to date.
fn changed_servers(cluster: &dyn Cluster, servers: &mut [Before]) -> Vec<DiagramServer> {
    let spec = cluster.spec();
    let highest_commit = servers.iter().filter_map(|old| Some(old.status?.commit)).max().unwrap_or(0);
    let leads = |status: Status| spec.roles[usize::from(status.role)].kind == RoleKind::Leading;

    let mut changed = Vec::new();
    for (server, before) in cluster.servers().zip(servers) {
        let state = (server.status(), server.is_paused(), has_hung_disk(server));
        if state == (before.status, before.is_paused, before.has_hung_disk) {
            continue;
        }

        let mut view = describe(spec, server);
        if let (Some(old), Some(new)) = (before.status, server.status()) {
            // A leader decides for itself, even where a rival has already committed something.
            let known = if leads(old) { old.commit } else { highest_commit };
            let committed = commands(server, known, new.commit);
            view.committed = committed.iter().filter_map(|(_, content)| chip(content)).collect();

            let gone = before.commands.iter().filter(|(index, content)| {
                !spec.slots && *index > new.snapshot && server.content_at(*index) != Some(content)
            });
            view.discarded = gone.filter_map(|(_, content)| chip(content)).collect();
        }
        changed.push(view);
        *before = Before::of(server);
    }
    changed
}

fn describe(spec: &ProtocolSpec, server: &dyn Server) -> DiagramServer {
    let name = server.id().to_string();
    let has_hung_disk = has_hung_disk(server);
    let (Some(status), Some(view)) = (server.status(), server.view()) else {
        return DiagramServer {
            name,
            state: "down",
            has_hung_disk,
            kind: "idle",
            ..DiagramServer::default()
        };
    };

    DiagramServer {
        name,
        state: if server.is_paused() { "paused" } else { "up" },
        has_hung_disk,
        role: role_words(view.role).into_owned(),
        kind: role_kind(spec.roles[usize::from(status.role)].kind),
        term: (view.term != Term::default()).then_some(TermView(Some(view.term))),
        ..DiagramServer::default()
    }
}
