//! Builds the action menus for servers, clients, messages, links and the network.
//!
//! Each item carries the scenario line that performs it, so the page needs no knowledge of actions. A
//! disabled item also carries the reason.

use crate::display::attempt::attempted_goal;
use crate::display::draw::{ServerFacts, frame, holds};
use crate::display::members::in_force;
use crate::frame::FrameLimits;
use crate::play::cluster::{Cluster, Server};
use crate::play::next_write::NextWrite;
use crate::play::partition::is_partitioned;
use crate::play::session::RunSession;
use crate::views::ActionView;
use protocol::{Content, NodeId, Op, RoleKind};
use scenario::{Expr, Line, parse_action, print_action};
use sim::{Action, Addr, Client, Disk, Target};
use std::cmp::Reverse;

/// Returns the actions for a target such as `n1`, `leader`, `c1`, `m17` or `n1-n2`. An empty target means the
/// network.
pub(crate) fn actions(session: &RunSession, target: &str) -> Vec<ActionView> {
    let menu = Menu { session };
    if let Ok(node) = session.server_named(target) {
        return menu.server(&node.to_string());
    }

    // The hyphen in `last-crashed` doesn't separate the ends of a link.
    let hyphen = target.match_indices('-').find(|(at, _)| !target[..*at].ends_with("last"));
    match hyphen.map(|(at, _)| (&target[..at], &target[at + 1..])) {
        Some((from, to)) => menu.link(&session.plain_name(from), &session.plain_name(to)),
        None if target.is_empty() => menu.network(),
        None => match target.strip_prefix('m').map(str::parse) {
            Some(Ok(id)) => menu.message(id),
            _ => {
                let client =
                    session.cluster().clients().iter().find(|client| client.id.to_string() == target);
                client.map_or_default(|client| menu.client(client))
            }
        },
    }
}

/// Returns the menu label for a client request, such as `Write x=1` for `set x=1`.
fn request_label(op: &Op) -> String {
    match op {
        Op::Set { key, value } => format!("Write {key}={value}"),
        Op::Get { key } => format!("Read {key}"),
        Op::Incr { key } => format!("Increment {key}"),
        Op::Append { key, value } => format!("Append {value} to {key}"),
        Op::Sync { key } => format!("Sync {key}"),
        Op::Cas { .. } => format!("Submit {op}"),
    }
}

/// Returns the server that should get a client's request, or `None` if the client's own choice will do. Left to
/// itself, a client may try one that is down or cut off, and it only tries another if retries are on.
fn reachable_server(cluster: &dyn Cluster, client: &Client) -> Option<NodeId> {
    let is_reachable = |server: &&dyn Server| {
        server.is_up() && !cluster.is_cut(Addr::Client(client.id), Addr::Server(server.id()))
    };
    let mut own_choices = cluster.servers().filter(|server| client.leader.is_none_or(|id| id == server.id()));
    if own_choices.all(|server| is_reachable(&server)) {
        return None;
    }

    let leads_in = |server: &&dyn Server| {
        let status = server.status()?;
        (cluster.spec().roles[usize::from(status.role)].kind == RoleKind::Leading).then_some(status.term)
    };
    let best = cluster.servers().filter(is_reachable).min_by_key(|server| Reverse(leads_in(server)));
    best.map(Server::id)
}

struct Menu<'a> {
    session: &'a RunSession,
}

/// Returns an action's place in a menu, or `None` if it's rarely needed.
fn rank(action: &Action) -> Option<u8> {
    use Action::{
        Change, Crash, Damage, Disk, Fire, Partition, Pause, PauseFor, Restart, Resume, Snapshot, Sync,
        Transfer, Wipe,
    };
    match action {
        Crash(_) | Restart(_) => Some(1),
        Resume(_) => Some(2),
        Partition(_) => Some(3),
        Fire { .. } => Some(4),
        Snapshot(_)
        | Pause(_)
        | PauseFor(..)
        | Transfer { .. }
        | Change { .. }
        | Sync(_)
        | Disk { .. }
        | Damage { .. }
        | Wipe(_) => None,
        _ => Some(0),
    }
}

impl Menu<'_> {
    /// Creates an item from a label and a scenario line. It is disabled if the action is impossible right
    /// now.
    fn entry(&self, label: impl Into<String>, line: String) -> ActionView {
        let action = parse_action(&line, self.session.spec(), &self.session.scenario.config, &[]);
        let rank = action.as_ref().ok().and_then(rank);
        let refused = match action {
            Ok(action) => self.session.cluster().check(&action).err().map(|refusal| refusal.to_string()),
            Err(error) => Some(error.to_string()),
        };
        ActionView {
            line,
            label: label.into(),
            enabled: refused.is_none(),
            why: refused.unwrap_or_default(),
            rank,
            recipient: None,
            isolates: None,
        }
    }

    /// Creates an item that cuts a server off from the others.
    fn isolation(&self, label: String, server: NodeId) -> ActionView {
        ActionView { isolates: Some(server.to_string()), ..self.entry(label, format!("partition {server}")) }
    }

    /// Creates an item only if the action is possible right now.
    fn if_possible(&self, label: impl Into<String>, line: String) -> Option<ActionView> {
        Some(self.entry(label, line)).filter(|entry| entry.enabled)
    }

    fn server(&self, node: &str) -> Vec<ActionView> {
        let server = self.session.cluster().servers().find(|server| server.id().to_string() == node);
        let Some(server) = server else { return Vec::new() };

        let mut menu = Vec::new();
        if server.is_up() {
            menu.push(self.entry(format!("Crash {node}"), format!("crash {node}")));
            menu.push(if server.is_paused() {
                self.entry(format!("Resume {node}"), format!("resume {node}"))
            } else {
                self.entry(format!("Pause {node}"), format!("pause {node}"))
            });
            let brief = format!("Pause {node} for 500 ms");
            menu.extend(self.if_possible(brief, format!("pause {node} for 500ms")));
            menu.extend(self.session.spec().timers.iter().filter_map(|timer| {
                self.if_possible(format!("Fire its {}", timer.name), format!("fire {node} {}", timer.key))
            }));
            menu.extend(
                self.if_possible(format!("Transfer leadership to {node}"), format!("transfer leader {node}")),
            );
            if server.unsynced() > 0 {
                menu.push(self.entry("Sync its disk now", format!("sync {node}")));
            }
            menu.extend(self.disk(server));
            if self.session.spec().no_snapshot.is_empty() {
                menu.push(self.entry("Compact its log", format!("snapshot {node}")));
            }
        } else {
            menu.push(self.entry(format!("Restart {node}"), format!("restart {node}")));
        }

        if self.session.spec().no_members.is_empty() {
            let facts = ServerFacts::new(self.session.cluster(), server);
            let is_member = in_force(self.session, &facts).counted().has(server.id());
            if is_member {
                menu.push(self.entry(format!("Remove {node} from the cluster"), format!("remove {node}")));
            } else {
                menu.push(self.entry(format!("Add {node} to the cluster"), format!("add {node}")));
                let learns = format!("Add {node} as a learner");
                menu.extend(self.if_possible(learns, format!("add {node} as learner")));
            }
        }

        let last = server.status().map_or(0, |status| status.last);
        menu.extend(
            self.if_possible(
                format!("Damage entry {last} on its disk"),
                format!("damage {node} entry {last}"),
            ),
        );
        menu.push(self.entry("Erase its disk", format!("wipe {node}")));
        menu.push(self.isolation(format!("Cut {node} off"), server.id()));
        menu
    }

    /// Returns the actions that change how long a server's writes take.
    fn disk(&self, server: &dyn Server) -> Vec<ActionView> {
        let node = server.id();
        let others = self.session.cluster().config().disk;
        if server.disk_latency() != others && server.disk_latency() != Disk::Sync {
            return vec![self.entry("Repair its disk", format!("disk {node} sync"))];
        }
        if others.waits() {
            return Vec::new();
        }
        vec![
            self.entry("Make its disk hang", format!("disk {node} hangs")),
            self.entry("Slow down its disk", format!("disk {node} 200ms")),
        ]
    }

    fn client(&self, client: &Client) -> Vec<ActionView> {
        let cluster = self.session.cluster();
        let reachable = reachable_server(cluster, client);
        let client = client.id;

        let ops = self.requests();
        let requests_to = |server: Option<NodeId>| {
            ops.iter().map(move |op| {
                let submit = Action::Submit { client, to: server.map(Target::Node), op: op.clone() };
                self.entry(request_label(op), print_action(&submit, cluster.spec()))
            })
        };

        let retry = self.if_possible("Retry its last request", format!("retry {client}"));
        let mut menu = Vec::new();
        if self.goal().is_some() {
            // A redirect would defeat a move such as duplicating the request, so it goes straight to the leader.
            menu.extend(requests_to(cluster.leader().or(reachable)));
            for node in frame(self.session, FrameLimits::PAGE).nodes {
                let heading = format!("To {} ({})", node.name, node.role.to_lowercase());
                let headed = |entry| ActionView { recipient: Some(heading.clone()), ..entry };
                menu.extend(requests_to(Some(NodeId(node.id))).map(headed));
            }
            menu.extend(retry);
        } else {
            menu.extend(retry.into_iter().chain(requests_to(reachable)));
        }

        if let Some(leader) = cluster.leader() {
            let leader = Addr::Server(leader);
            let are_replies_cut = cluster.is_cut(leader, Addr::Client(client));
            menu.push(if are_replies_cut {
                self.entry(format!("Restore replies from {leader}"), format!("restore {leader}<->{client}"))
            } else {
                self.entry(format!("Block replies from {leader}"), format!("cut {leader}->{client}"))
            });
        }

        menu.push(if cluster.clients().iter().all(|client| client.auto_retry) {
            self.entry("Switch off automatic retries", "switch auto-retry off".to_owned())
        } else {
            self.entry("Switch on automatic retries", "switch auto-retry on".to_owned())
        });
        menu
    }

    /// Returns the operations in a client's menu: the writes that the current goal asks for, and one of each kind.
    fn requests(&self) -> Vec<Op> {
        let next = NextWrite::of(self.session.cluster());
        let key = || next.key.clone();
        let examples = [
            ("set", next.op()),
            ("get", Op::Get { key: key() }),
            ("incr", Op::Incr { key: if next.is_counter { key() } else { "n".into() } }),
            ("append", Op::Append { key: key(), value: "y".into() }),
            ("sync", Op::Sync { key: key() }),
        ];

        let examples = examples.into_iter().filter(|(keyword, _)| self.session.spec().recommends(keyword));
        let mut ops = Vec::new();
        for op in self.wanted_writes().into_iter().chain(examples.map(|(_, op)| op)) {
            if !ops.contains(&op) {
                ops.push(op);
            }
        }
        ops
    }

    /// Returns the condition of the goal that the user is at.
    fn goal(&self) -> Option<&Expr> {
        let line = attempted_goal(self.session).or_else(|| self.session.waits_at())?;
        let Line::Goal { condition, .. } = &self.session.scenario.lines[line] else { return None };
        Some(condition)
    }

    /// Returns the writes that the goal looks for in a log, unless one has them already, and then in a state machine.
    fn wanted_writes(&self) -> Vec<Op> {
        let Some(goal) = self.goal() else { return Vec::new() };
        let write = |(key, value): (String, String)| Op::Set { key: key.into(), value: value.into() };
        let is_logged = |op: &Op| {
            self.session.cluster().servers().any(|server| {
                let mut contents =
                    (1..=server.status().map_or(0, |status| status.last)).map(|at| server.content_at(at));
                contents
                    .any(|content| matches!(content, Some(Content::Command(command)) if command.op() == op))
            })
        };

        let missing = goal.wanted_entries().into_iter().map(write).filter(|op| !is_logged(op));
        missing.chain(goal.wanted_values().into_iter().map(write)).collect()
    }

    fn message(&self, id: u32) -> Vec<ActionView> {
        let Some(reference) = self.session.cluster().reference(id) else { return Vec::new() };
        let deliver = print_action(&Action::Deliver(reference), self.session.spec());
        let message = deliver.split_once(' ').map_or_default(|(_, message)| message);
        vec![
            self.entry("Deliver it now", deliver.clone()),
            self.entry("Drop it", format!("drop {message}")),
            self.entry("Duplicate it", format!("duplicate {message}")),
            self.entry("Delay it by 50 ms", format!("delay {message} by 50ms")),
        ]
    }

    fn link(&self, from: &str, to: &str) -> Vec<ActionView> {
        let is_cut = |a: &str, b: &str| {
            self.session.cluster().cuts().iter().any(|(x, y)| x.to_string() == a && y.to_string() == b)
        };

        let mut menu = Vec::new();
        if !is_cut(from, to) || !is_cut(to, from) {
            menu.push(
                self.entry(format!("Cut the link between {from} and {to}"), format!("cut {from}<->{to}")),
            );
            for (a, b) in [(from, to), (to, from)] {
                if !is_cut(a, b) {
                    menu.push(
                        self.entry(format!("Cut the link from {a} to {b} only"), format!("cut {a}->{b}")),
                    );
                }
            }
        }

        let holds = holds(self.session.cluster());
        let holds_all = holds.iter().any(|held| held == "hold messages *");
        for (a, b) in [(from, to), (to, from)].into_iter().filter(|_| !holds_all) {
            let line = format!("messages {a}->{b}");
            menu.push(if holds.contains(&format!("hold {line}")) {
                self.entry(format!("Release messages from {a} to {b}"), format!("release {line}"))
            } else {
                self.entry(format!("Hold messages from {a} to {b}"), format!("hold {line}"))
            });
        }

        if is_cut(from, to) || is_cut(to, from) {
            menu.push(self.entry(
                format!("Restore the link between {from} and {to}"),
                format!("restore {from}<->{to}"),
            ));
        }
        menu
    }

    fn network(&self) -> Vec<ActionView> {
        let cluster = self.session.cluster();
        let mut menu = Vec::new();

        let servers: Vec<String> = cluster.servers().map(|server| server.id().to_string()).collect();
        if servers.len() > 1 {
            let (one, other) = servers.split_at(servers.len() / 2);
            let halves = format!("partition {} | {}", one.join(" "), other.join(" "));
            menu.push(self.entry("Split the network in two", halves));
        }

        if let Some(leader) = cluster.leader() {
            let label = format!("Cut off {}, which {}", Addr::Server(leader), self.session.spec().leads);
            menu.push(self.isolation(label, leader));
        }

        let heal = if is_partitioned(cluster) { "Heal the partition" } else { "Restore all links" };
        menu.extend(self.if_possible(heal, "heal".to_owned()));
        menu
    }
}
