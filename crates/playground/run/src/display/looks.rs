//! Resolves a story's `look` lines to the servers, entries and messages that they name.

use crate::display::messages::MessageContext;
use crate::frame::{LookView, MessageFrame};
use crate::play::cluster::{Cluster, InFlight, Message};
use crate::play::past_messages::PastMessages;
use crate::play::session::RunSession;
use protocol::NodeSet;
use scenario::{Line, LookAt};
use serde::Serialize;
use sim::{Addr, Kind, Place};

/// An ID that no message has. Looking at it leaves every message outside the spotlight.
const NO_MESSAGE: u32 = u32::MAX;

/// What a step of a story looks at in one run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Spotlight {
    /// The targets that exist at this moment.
    pub looks: Vec<LookView>,
    /// The messages that `looks` names and that have already arrived or been lost.
    pub past_messages: Vec<MessageFrame>,
}

impl Spotlight {
    /// Returns what the story looks at, at the cursor. A spotlight dims everything else, so it goes out when the
    /// story continues, and when the run goes on without the story.
    pub(crate) fn of_story(session: &RunSession, context: MessageContext<'_>) -> Spotlight {
        let cursor = &session.cursor;
        let is_resting = session.waits_at().is_some() || cursor.script_done(&session.scenario);
        let is_beyond_script = cursor.script_end.is_some_and(|end| session.position() > end);
        let was_left = |line: usize| session.forks_at.is_some_and(|fork| line < fork && fork < cursor.line);

        let mut spotlight = Spotlight::default();
        if is_beyond_script || (cursor.has_passed_looks && !is_resting) {
            return spotlight;
        }

        for line in cursor.looks.iter().copied().filter(|line| !was_left(*line)) {
            if let Some(Line::Look(at)) = session.scenario.lines.get(line) {
                spotlight.add(at, context, is_resting);
            }
        }
        spotlight
    }

    /// Adds the targets of a `look` line. Messages that are no longer in flight only count if `looks_back` is set.
    pub(crate) fn add(&mut self, at: &LookAt, context: MessageContext<'_>, looks_back: bool) {
        let cluster = &*context.runner.cluster;
        let mut in_flight = cluster.messages();
        let (kind, from, to) = match *at {
            LookAt::Message(message) => {
                let id = cluster.referred(&message);
                if message.nth > 1 {
                    return self.looks.extend(id.map(|id| LookView::Message { id }));
                }
                in_flight.retain(|one| Some(one.message.id) == id);
                (message.kind, Some(message.from), Some(message.to))
            }
            LookAt::Messages { kind, from, to } => (kind, from, to),
            _ => return self.looks.extend(fixed_target(at, cluster)),
        };

        // Each link shows one message.
        let past = looks_back.then_some(&context.runner.past_messages);
        let mut links = Vec::new();
        for (message, is_past) in candidates(kind, &in_flight, past) {
            let link = (message.from, message.to);
            if !is_named(&message, kind, [from, to], cluster) || links.contains(&link) {
                continue;
            }
            links.push(link);

            let look = LookView::Message { id: message.id };
            if !self.looks.contains(&look) {
                self.looks.push(look);
                self.past_messages.extend(is_past.then(|| context.past(&message)));
            }
        }
    }
}

/// Returns the messages that a look may name, best first, and whether each has ended. The last one sent is best if
/// any is in flight, and otherwise the last one to end.
fn candidates<'a>(
    kind: Kind,
    in_flight: &[InFlight<'a>],
    past: Option<&'a PastMessages>,
) -> Vec<(Message<'a>, bool)> {
    let in_flight = in_flight.iter().rev().map(|one| (one.message, false));
    let Some(past) = past else { return in_flight.collect() };

    // A step that stops as an entry or its acknowledgement arrives isn't about the heartbeats that follow it.
    let mut candidates = Vec::new();
    if past.has_just_delivered(kind) {
        candidates.extend(in_flight.clone().filter(|(message, _)| !message.body.is_routine()));
        candidates.extend(past.notable().map(|message| (message, true)));
    }

    candidates.extend(in_flight);
    candidates.extend(past.iter().map(|message| (message, true)));
    candidates
}

/// Whether a message has this kind and these ends. An end that is `None` matches any.
fn is_named(
    message: &Message<'_>,
    kind: Kind,
    [from, to]: [Option<Place>; 2],
    cluster: &dyn Cluster,
) -> bool {
    let is_at = |place: Option<Place>, addr: Addr| match place {
        None => true,
        Some(Place::Client(client)) => addr == Addr::Client(client),
        Some(Place::Server(target)) => cluster.node(target).is_ok_and(|node| addr == Addr::Server(node)),
    };
    message.kind == kind && is_at(from, message.from) && is_at(to, message.to)
}

/// Resolves any target other than a message, if it exists.
fn fixed_target(at: &LookAt, cluster: &dyn Cluster) -> Option<LookView> {
    let name = |target| cluster.node(target).ok().map(|node| node.to_string());

    Some(match at {
        LookAt::Place(Place::Server(target)) => LookView::Place { place: name(*target)? },
        LookAt::Place(Place::Client(client)) => LookView::Place { place: client.to_string() },
        LookAt::Entry { index, at: None } => LookView::Entry { index: *index, place: None },
        LookAt::Entry { index, at: Some(target) } => {
            LookView::Entry { index: *index, place: Some(name(*target)?) }
        }
        LookAt::Group { name: text, members } => {
            let servers = NodeSet::of(members.iter().filter_map(|one| cluster.node(*one).ok()));
            let places: Vec<String> = servers.iter().map(|node| node.to_string()).collect();
            if places.is_empty() {
                return None;
            }
            LookView::Group { text: text.clone(), places }
        }
        LookAt::NoMessages => LookView::Message { id: NO_MESSAGE },
        LookAt::Panel(panel) => LookView::Panel { panel: panel.name() },
        LookAt::Message(_) | LookAt::Messages { .. } => return None,
    })
}
