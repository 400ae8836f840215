//! Explains why something hasn't happened yet: an entry isn't committed, there is no leader, or a command hasn't
//! been answered.
//!
//! There is no event to trace back from in these cases, so the explanation looks at the current state and names
//! the servers that are missing and what is holding them up.

use crate::explain::feed::{Tense, account_text, holdup_text};
use crate::explain::in_general;
use crate::play::account::Account;
use crate::play::cluster::{Cluster, InFlight, Server};
use crate::play::holdups::Wait;
use crate::play::journal::{Journal, RunPosition};
use crate::play::session::RunSession;
use crate::text::{role_words, with_full_stop};
use protocol::{Cell, Index, NodeId, NodeSet, ProtocolSpec, RoleKind, Tally, Verdict};
use scenario::{ClientField, Expr, Field, Part};
use sim::{Addr, Kind, Operation, Outcome, Target};

/// Returns the reasons why an expression doesn't have the expected value yet, one sentence each.
pub(crate) fn reasons_not_yet(session: &RunSession, expr: &Expr) -> Vec<String> {
    let journal = session.journal();
    let cluster_view = ClusterView { session, cluster: session.cluster(), journal: &journal };

    match expr {
        Expr::Server(Target::Leader) if cluster_view.leaders().is_empty() => cluster_view.no_leader(),
        Expr::Entry { of: Target::Node(node), index, part: Part::Content } => {
            cluster_view.not_committed(*node, *index)
        }
        Expr::Field { of: Target::Node(node), field: Field::Commit } => {
            let status = cluster_view.server(*node).and_then(Server::status);
            let behind = status.filter(|status| status.commit < status.last);
            behind.map_or_default(|status| cluster_view.not_committed(*node, status.commit + 1))
        }
        Expr::Client { client, field: ClientField::Outcome(k) | ClientField::Reply(k) } => {
            let operations = &cluster_view.cluster.clients()[client.slot()].operations;
            let index = usize::try_from(*k).ok().and_then(|k| k.checked_sub(1));
            let operation = index.and_then(|index| operations.get(index));
            operation.map_or_default(|operation| cluster_view.no_answer(Addr::Client(*client), operation))
        }
        _ => Vec::new(),
    }
}

struct ClusterView<'a> {
    session: &'a RunSession,
    cluster: &'a dyn Cluster,
    journal: &'a Journal,
}

impl ClusterView<'_> {
    fn spec(&self) -> &'static ProtocolSpec {
        self.cluster.spec()
    }

    fn server(&self, node: NodeId) -> Option<&dyn Server> {
        self.cluster.server(node)
    }

    fn now(&self) -> RunPosition {
        RunPosition { position: self.cluster.position(), at: self.session.at }
    }

    /// Returns the leaders that are running, starting with the highest term.
    fn leaders(&self) -> Vec<NodeId> {
        self.journal.with_role(RoleKind::Leading).iter().map(|leader| leader.id).collect()
    }

    /// Explains why a server doesn't consider one of its entries committed.
    fn not_committed(&self, node: NodeId, index: Index) -> Vec<String> {
        let Some(status) = self.server(node).and_then(Server::status) else { return Vec::new() };
        let entry = format!("{} {index}", if self.spec().slots { self.spec().index } else { "entry" });
        let cell = |node: NodeId| self.server(node)?.cells(index, index).pop();
        let Some(own) = cell(node) else { return Vec::new() };
        if own.committed || status.commit >= index {
            return Vec::new();
        }

        let same = |cell: &Cell| cell.term == own.term && cell.text == own.text;
        let leaders = self.leaders();
        let compacted = |leader: &&NodeId| cell(**leader).is_some_and(|cell| cell.snapshot_from.is_some());
        if let Some(leader) = leaders.iter().find(compacted) {
            return vec![format!("{leader}'s snapshot covers {entry}, but {node} hasn't caught up yet.")];
        }

        let holder = leaders.iter().find_map(|leader| cell(*leader).filter(same).map(|cell| (*leader, cell)));
        let Some((leader, cell)) = holder else {
            if leaders.is_empty() {
                return [
                    vec![format!(
                        "No server {} right now, so nobody is counting copies of {entry}.",
                        self.spec().leads
                    )],
                    self.no_leader(),
                ]
                .concat();
            }
            let names: Vec<String> = leaders.iter().map(NodeId::to_string).collect();
            return vec![format!(
                "{} {} but doesn't have this version of {entry}.",
                names.join(" or "),
                self.spec().leads
            )];
        };

        if cell.committed {
            return vec![format!(
                "{leader} has marked {entry} as {}, but {node} hasn't yet.",
                self.spec().committed_word()
            )];
        }
        self.not_counted(leader, &entry, &cell)
    }

    /// Explains why a leader hasn't committed an entry: acknowledgements are missing, or a rule prevents it.
    fn not_counted(&self, leader: NodeId, entry: &str, cell: &Cell) -> Vec<String> {
        let acks = self.journal.server(leader).copies(NodeSet::of(cell.acks.iter().copied()));
        let counts = format!("{leader} counts {} for {entry}", acks.share());

        if !acks.is_quorum() {
            let need =
                if acks.members.is_joint() { "a majority of each".to_owned() } else { acks.need.to_string() };
            let head = with_full_stop(
                in_general(self.session, format!("{counts} and needs {need}")).unwrap_or(counts),
            );
            let stored = self.journal.server(leader).log.iter().find(|entry| entry.index == cell.index);
            let wait = Wait::new(self.session, stored.map_or(self.now(), |entry| entry.stored), self.now());
            let missing = acks.members.counted().difference(acks.servers).iter();
            return [vec![head], missing.map(|node| self.not_acknowledged(&wait, leader, node)).collect()]
                .concat();
        }

        let mut lacks = vec![format!("{counts}, which is a {}.", self.journal.quorums.noun())];
        lacks.extend(self.commit_blocker(leader, cell.index));
        lacks
    }

    /// Explains why the server `by` doesn't have an acknowledgement from `node`.
    fn not_acknowledged(&self, wait: &Wait<'_>, by: NodeId, node: NodeId) -> String {
        let holdup = if node == by { wait.of_server(node) } else { wait.of_replies(by, node) };
        if let Some(text) = holdup_text(holdup.as_slice()) {
            return text;
        }
        if node == by {
            return format!("{node} can't count its own copy, because it isn't on disk yet.");
        }

        let [to, from] = [by, node].map(Addr::Server);
        let in_flight = self.cluster.messages().into_iter().find(|InFlight { message, .. }| {
            let pair = (message.from, message.to);
            pair == (to, from) || pair == (from, to)
        });
        match in_flight {
            Some(InFlight { message, .. }) => format!(
                "The {} from {} to {} is still in flight.",
                message.kind.name(self.spec()),
                message.from,
                message.to
            ),
            None => format!("{by} hasn't had an acknowledgement from {node}."),
        }
    }

    /// Describes the most recent rule firing that stopped a server from committing this entry.
    fn commit_blocker(&self, node: NodeId, index: Index) -> Option<String> {
        let holds_back = |series: &&sim::Series| {
            let firing = &series.first;
            series.node == node
                && firing.verdict == Verdict::Refused
                && self.spec().rule(firing.rule).keeps_from_committing
        };
        let refusals = self.session.trace.series_in(0..self.cluster.position()).iter().filter(holds_back);
        let reaches = |up_to: Index| up_to >= index;
        let (_, firing) = refusals
            .flat_map(sim::Series::firings)
            .rfind(|(_, firing)| firing.field("index").is_some_and(reaches))?;

        let rule = self.spec().rule(firing.rule);
        Some(format!("{} ({})", with_full_stop(firing.sentence(node)), rule.source))
    }

    /// Describes what each server is doing while there is no leader.
    fn no_leader(&self) -> Vec<String> {
        let nodes = self.cluster.servers().map(Server::id);
        nodes.map(|node| self.not_leading(node)).collect()
    }

    fn not_leading(&self, node: NodeId) -> String {
        let Some((server, view)) = self.server(node).and_then(|server| Some((server, server.view()?))) else {
            return format!("{node} is down.");
        };
        if server.is_paused() {
            return format!("{node} is paused.");
        }
        if let Some(tally) = view.tally {
            return self.counts(node, view.role, &tally);
        }

        let ring = self.spec().timers.iter().zip(server.timers()).find(|(info, _)| info.ring);
        match ring.and_then(|(info, timer)| Some((info.name, timer.due_at?))) {
            Some((name, due)) => {
                let wait = due.0.saturating_sub(self.session.at.0);
                format!(
                    "{node} is waiting: its {name} expires in {} ms unless a message restarts it.",
                    wait / 1_000
                )
            }
            None => format!("{node} is in the {} role.", role_words(view.role)),
        }
    }

    fn counts(&self, node: NodeId, role: &str, tally: &Tally) -> String {
        let Tally { what, have, need, of, groups } = tally;
        if let Some(groups) = groups {
            return format!("{node} ({role}) has {groups} {what} and needs a majority of each group.");
        }
        let missing =
            self.journal.server(node).members.counted().difference(NodeSet::of(have.iter().copied()));
        let have = have.len();
        format!(
            "{node} ({role}) has {have} of {of} {what} and needs {need}. Still missing: {}.",
            missing.listed()
        )
    }

    /// Explains what has happened to a command that hasn't succeeded.
    fn no_answer(&self, client: Addr, operation: &Operation) -> Vec<String> {
        let op = operation.command.op().to_string();
        let mut lacks = match operation.outcome {
            Outcome::Done(_) => return Vec::new(),
            Outcome::Pending => vec![format!(
                "{client} has sent “{op}” {} and is waiting for an answer.",
                times(operation.tries)
            )],
            _ => vec![format!("{client} gave up on “{op}” after asking {}.", times(operation.tries))],
        };

        let (account, tense) = match operation.ended_in {
            Some(event) => (self.session.accounts.ended_in(event).cloned(), Tense::Past),
            None => (Account::of(self.session, operation, self.now()), Tense::Present),
        };
        lacks.extend(
            account.iter().flat_map(|account| account_text(self.session, account, &operation.command, tense)),
        );
        if account.is_some_and(|account| !account.holdups.is_empty()) {
            return lacks;
        }

        // Nothing is at fault, so the request has either just been sent or is held up by a rule.
        let asked = self.cluster.messages().into_iter().find(|InFlight { message, .. }| {
            (message.from == client || message.to == client)
                && matches!(message.kind, Kind::Request | Kind::Reply)
        });
        if let Some(InFlight { message, .. }) = asked {
            lacks.push(format!(
                "The {} from {} is still in flight.",
                message.kind.name(self.spec()),
                message.from
            ));
        }

        lacks.extend(self.command_progress(operation));
        lacks
    }

    /// Finds the command in a leader's log and explains why it isn't committed.
    fn command_progress(&self, operation: &Operation) -> Vec<String> {
        let wanted = operation.command.op().to_string();
        for leader in self.leaders() {
            let Some(server) = self.server(leader) else { continue };
            let status = server.status().unwrap_or_default();
            let cells = server.cells(status.commit + 1, status.last);
            if let Some(cell) =
                cells.iter().find(|cell| wanted.ends_with(&cell.text) && !cell.text.is_empty())
            {
                return self.not_committed(leader, cell.index);
            }
        }

        if self.leaders().is_empty() { self.no_leader() } else { Vec::new() }
    }
}

fn times(tries: u32) -> String {
    match tries {
        1 => "once".to_owned(),
        2 => "twice".to_owned(),
        more => format!("{more} times"),
    }
}
