//! Sums up a moment in a title and a few short sentences.
//!
//! The title is the most important fact, in the order of [`HeadlineKind`]. Whatever the title, the body also
//! reports the latest change of leader, discarded entry and retry since the last action. Background is
//! only included if there's room for it.

mod lag;
mod survivor;

use super::Narrator;
use super::rows::{names, stalled};
use super::sentence::{Chip, Sentence, Value, append, content_label, say, text_of, unemphasised};
use super::views::{EntryState, HeadlineKind, HeadlineView};
use crate::frame::ImpactView;
use crate::play::journal::{
    CommitStatus, Discard, Entry, Happening, KeyEvent, Retry, ServerState, Start, StepDown, Style, UserAction,
};
use protocol::{Command, Content, NodeId, NodeSet, Quorums, RoleKind, Topic};
use sim::Outcome;

/// The number of characters that fit in the two lines below the title.
const MAX_BODY: usize = 138;
/// How many key events are searched for news. This bounds the cost of a headline in a long run.
const MAX_EVENTS: usize = 500;

pub(super) fn headline(narrator: Narrator<'_>, impact: Option<&ImpactView>) -> HeadlineView {
    let latest: Vec<&KeyEvent> = narrator.journal.events.iter().rev().take(MAX_EVENTS).collect();
    let is_action = |event: &&KeyEvent| matches!(event.what, Happening::Acted(_));
    let news = &latest[..latest.iter().position(is_action).unwrap_or(latest.len())];
    let mut draft = Draft {
        narrator,
        latest: &latest,
        news,
        kind: HeadlineKind::Steady,
        title: Sentence::new(),
        hint: "",
        body: Vec::new(),
        reported: Vec::new(),
    };
    match impact {
        Some(impact) => draft.violation(impact),
        None if narrator.style == Style::Decree => draft.decree(),
        None if narrator.style == Style::Program => draft.program(),
        None => {
            draft.cluster();
            draft.add_lagging();
            draft.add_outsider();
        }
    }
    draft.add_news();
    draft.add_dormant_rule();
    draft.finish()
}

fn is_leader_change(what: &Happening) -> bool {
    matches!(what, Happening::Elected { .. } | Happening::SteppedDown { led: true, .. })
}

fn is_discard(what: &Happening) -> bool {
    matches!(what, Happening::Discarded(_))
}

fn is_write(what: &Happening) -> bool {
    matches!(what, Happening::Committed { entry, .. } if entry.content.command().is_some())
}

fn is_or_are(servers: NodeSet) -> &'static str {
    if servers.len() == 1 { "is" } else { "are" }
}

/// Returns the title for an operation's outcome. Its placeholder is the client.
fn answer_title(outcome: &Outcome) -> &'static str {
    match outcome {
        Outcome::Done(_) => "{0} has its answer.",
        Outcome::Failed => "{0}'s request failed.",
        Outcome::Unknown | Outcome::Pending => "{0} doesn't know the outcome.",
    }
}

struct Draft<'a> {
    narrator: Narrator<'a>,
    /// The latest key events, and those since the last action. Both are ordered newest first.
    latest: &'a [&'a KeyEvent],
    news: &'a [&'a KeyEvent],
    kind: HeadlineKind,
    title: Sentence,
    hint: &'static str,
    /// The sentences of the body, each with whether it has to stay.
    body: Vec<(Sentence, bool)>,
    /// The IDs of the key events that the draft already reports.
    reported: Vec<usize>,
}

impl<'a> Draft<'a> {
    fn title(&mut self, kind: HeadlineKind, template: &'static str, values: &[&dyn Value]) {
        self.kind = kind;
        self.title = say(template, values);
    }

    /// Adds a sentence that is left out if there's no room for it.
    fn detail(&mut self, template: &'static str, values: &[&dyn Value]) {
        self.body.push((say(template, values), false));
    }

    /// Adds a sentence that always stays.
    fn state(&mut self, template: &'static str, values: &[&dyn Value]) {
        self.body.push((say(template, values), true));
    }

    /// Adds an event's sentence from the feed, unless the draft already reports the event.
    fn report(&mut self, event: &KeyEvent, must_stay: bool) {
        if !self.reported.contains(&event.id) {
            self.reported.push(event.id);
            self.body.push((unemphasised(self.narrator.sentence(event)), must_stay));
        }
    }

    /// Returns the newest matching event since the last action.
    fn newest(&self, is_wanted: fn(&Happening) -> bool) -> Option<&'a KeyEvent> {
        self.news.iter().copied().find(|event| is_wanted(&event.what))
    }

    fn with_role(&self, role: RoleKind) -> Vec<&'a ServerState> {
        self.narrator.journal.with_role(role)
    }

    fn lacks_quorum(&self, server: &ServerState) -> bool {
        self.narrator.journal.lacks_quorum(server)
    }

    fn pending_entry(&self, node: NodeId) -> Option<&'a Entry> {
        self.narrator.journal.pending_entry(node, &self.narrator.runner.checker)
    }

    /// Notes that the draft has named a server as the leader, so its election needs no further mention.
    fn name_leader(&mut self, leader: NodeId) {
        let is_its =
            |event: &&&KeyEvent| matches!(event.what, Happening::Elected { node, .. } if node == leader);
        self.reported.extend(self.news.iter().find(is_its).map(|event| event.id));
    }

    fn violation(&mut self, impact: &ImpactView) {
        self.kind = HeadlineKind::Violation;
        self.title = self.with_chips(&impact.harm);
        for text in [&impact.how, &impact.clients].into_iter().filter(|text| !text.is_empty()) {
            self.body.push((self.with_chips(text), false));
        }
    }

    /// Turns the words of a text that name a write into chips. A write that no server has any more is
    /// drawn as discarded, even if it was committed.
    fn with_chips(&self, text: &str) -> Sentence {
        let narrator = self.narrator;
        let mut sentence = Sentence::new();
        for word in text.split_inclusive(' ') {
            let label = word.trim_end_matches([' ', '.', ',']);
            let mut entries = self.latest.iter().filter_map(|event| match &event.what {
                Happening::Committed { entry, .. } | Happening::Discarded(Discard { entry, .. }) => {
                    Some(entry)
                }
                _ => None,
            });
            let part = match entries
                .find(|entry| entry.write().is_some() && content_label(&entry.content) == label)
            {
                Some(entry) if narrator.journal.is_gone(entry) => {
                    Chip(&entry.content, EntryState::Discarded).part()
                }
                Some(entry) => narrator.chip(entry).part(),
                None => label.part(),
            };
            append(&mut sentence, part);
            append(&mut sentence, (&word[label.len()..]).part());
        }
        sentence
    }

    fn cluster(&mut self) {
        let leaders = self.with_role(RoleKind::Leading);
        if let Some(event) = self.newest(is_discard)
            && let Happening::Discarded(discard) = &event.what
        {
            self.reported.push(event.id);
            if !self.discarded_write(discard) {
                self.discard(discard);
            }
            return;
        }
        if let Some(event) = self.newest(is_leader_change)
            && let Happening::SteppedDown { node, reason, .. } = event.what
        {
            self.reported.push(event.id);
            self.step_down(node, reason);
            return match leaders.first() {
                _ if self.narrator.journal.is_stalled => self.add_stall(),
                Some(leader) => self.add_leader(leader),
                None => self.add_candidate(),
            };
        }
        match leaders[..] {
            _ if self.narrator.journal.is_stalled && leaders.len() < 2 => self.stall(),
            [] => self.no_leader(),
            [leader] if self.lacks_quorum(leader) => self.stranded(leader),
            [_] if self.write_left_behind() => {}
            [leader] => self.led(leader),
            [newest, stale, ..] => self.two_leaders(newest, stale, leaders.len()),
        }
    }

    fn step_down(&mut self, node: NodeId, reason: StepDown) {
        let narrator = self.narrator;
        self.title(HeadlineKind::SteppedDown, "{0} stepped down.", &[&node]);
        match reason {
            StepDown::NewerTerm(term, from) => {
                self.state(
                    "It saw {0} from {1}, which is newer than its own.",
                    &[&narrator.term(term), &from],
                );
            }
            StepDown::NoQuorum if narrator.style == Style::Syncs => self.state(
                "A {0} leader steps down as soon as it loses its majority, so a minority can't take writes.",
                &[&narrator.spec.name],
            ),
            StepDown::NoQuorum => self.state("It lost contact with a majority.", &[]),
            StepDown::Other => {}
        }
    }

    /// Describes a user's program. Its design is unknown, so this reports its roles and predicts nothing.
    fn program(&mut self) {
        match self.with_role(RoleKind::Leading)[..] {
            [] => self.title(HeadlineKind::Election, "No server is the leader.", &[]),
            [leader] => self.title(HeadlineKind::Steady, "{0} is the leader.", &[&leader.id]),
            ref leaders => {
                let leaders = names(NodeSet::of(leaders.iter().map(|leader| leader.id)));
                self.title(HeadlineKind::TwoLeaders, "{0} each think they're the leader.", &[&leaders]);
            }
        }
        if let Some(event) = self.newest(|what| !matches!(what, Happening::Configured(_))) {
            self.report(event, true);
        }
        self.add_absent(None);
    }

    /// Describes a discarded entry that has no rival write to be compared with.
    fn discard(&mut self, Discard { entry, spread, .. }: &Discard) {
        let narrator = self.narrator;
        let step_down = self.news.iter().find(
            |event| matches!(event.what, Happening::SteppedDown { node, led: true, .. } if node == entry.author),
        );
        let remaining = narrator.journal.holders(entry);
        let status = narrator.commit_status(entry);
        let is_held = remaining.iter().any(|node| narrator.journal.server(node).is_running);
        let template = match (step_down, remaining.is_empty()) {
            (_, false) if status == CommitStatus::Committed => "A copy of {1} was discarded.",
            (_, false) if status == CommitStatus::Open && is_held => "{1} is being overwritten.",
            (_, false) if status == CommitStatus::Open => "No running server has {1} any more.",
            (Some(_), true) => "{0} stepped down. Its {2} was discarded.",
            (Some(_), false) => "{0} stepped down. Its {2} is being replaced.",
            (None, true) => "{0}'s {1} was discarded.",
            (None, false) => "{0}'s {1} is being replaced.",
        };
        if status == CommitStatus::Conflicts || remaining.is_empty() {
            self.reported.extend(step_down.map(|event| event.id));
        }
        let noun = if entry.write().is_some() { "write" } else { "entry" };
        let chip = Chip(&entry.content, EntryState::Discarded);
        let state = if remaining.is_empty() { EntryState::Discarded } else { narrator.chip(entry).1 };
        self.title(HeadlineKind::Truncated, template, &[&entry.author, &Chip(&entry.content, state), &noun]);

        let droppers = self.news.iter().filter_map(|event| match &event.what {
            Happening::Discarded(other) if other.entry.is_same(entry, narrator.spec.slots) => {
                Some(other.node)
            }
            _ => None,
        });
        let template = match (status, narrator.spec.slots) {
            (CommitStatus::Committed, _) => "{0} dropped {1}, but a {3} still has it.",
            (_, true) if !spread.is_quorum() => {
                "{0} replaced {1}, which reached only {4} and was never chosen."
            }
            (_, false) if !spread.is_quorum() => {
                "{0} truncated {1}, which reached only {4} and was never committed."
            }
            (_, true) => "{0} replaced {1}, which was never chosen for {2}.",
            (_, false) => "{0} truncated {1}, which was never committed.",
        };
        self.state(
            template,
            &[&names(NodeSet::of(droppers)), &chip, &narrator.index(entry.index), &narrator.quorum(), spread],
        );
        if status != CommitStatus::Committed {
            self.add_holders(entry);
            self.detail("No acknowledged write is lost.", &[]);
        }
    }

    /// Names the servers that haven't discarded an entry yet.
    fn add_holders(&mut self, entry: &Entry) {
        let remaining = self.narrator.journal.holders(entry);
        if !remaining.is_empty() {
            let has = if remaining.len() == 1 { "has" } else { "have" };
            self.detail("{0} still {1} it.", &[&names(remaining), &has]);
        }
    }

    fn two_leaders(&mut self, newest: &ServerState, stale: &ServerState, count: usize) {
        let narrator = self.narrator;
        let leaders = self.with_role(RoleKind::Leading);
        let able = NodeSet::of(leaders.iter().filter(|one| !self.lacks_quorum(one)).map(|one| one.id));
        let template = match able.len() {
            0 => "{0} leaders, but none can {2}.",
            1 if able.has(newest.id) => "{0} leaders, but only {1} can {2}.",
            _ => "{0} servers think they're the leader.",
        };
        let count = if count == 2 { "Two".to_owned() } else { count.to_string() };
        self.title(HeadlineKind::TwoLeaders, template, &[&count, &newest.id, &narrator.commit()]);
        self.add_stale_leader(stale);
        self.add_leader(newest);
    }

    fn add_stale_leader(&mut self, leader: &ServerState) {
        let narrator = self.narrator;
        let term = narrator.term(leader.term());
        self.name_leader(leader.id);
        let pending = self
            .pending_entry(leader.id)
            .map(|entry| (narrator.chip(entry), leader.copies(narrator.journal.holders(entry))));
        match pending.filter(|(_, holders)| !holders.is_quorum()) {
            Some((chip, holders)) => self.state(
                "{0} still thinks it leads {1}, but its {2} is on only {3}.",
                &[&leader.id, &term, &chip, &holders],
            ),
            None if self.lacks_quorum(leader) => self.state(
                "{0} still thinks it leads {1}, but it {2} only {3}.",
                &[&leader.id, &term, &leader.contact().verb(), &leader.reached().share()],
            ),
            None => self.state("{0} still thinks it leads {1}.", &[&leader.id, &term]),
        }
    }

    /// Says who leads, and which write it committed last.
    fn add_leader(&mut self, leader: &ServerState) {
        let narrator = self.narrator;
        let term = narrator.term(leader.term());
        self.name_leader(leader.id);
        match self.latest.iter().map(|event| &event.what).find(|what| is_write(what)) {
            Some(Happening::Committed { entry, .. }) if entry.term == leader.term() => {
                let template = if narrator.spec.slots {
                    "{0} leads {1} and got {2} chosen."
                } else {
                    "{0} leads {1} and has committed {2}."
                };
                self.state(template, &[&leader.id, &term, &narrator.chip(entry)]);
            }
            _ => self.state("{0} leads {1}.", &[&leader.id, &term]),
        }
    }

    fn cut_off(&mut self, server: &ServerState) {
        let template = match self.narrator.journal.quorums {
            Quorums::Majorities => "{0} is cut off from the majority.",
            Quorums::Flexible { .. } => "{0} can't reach a quorum.",
        };
        self.title(HeadlineKind::NoQuorum, template, &[&server.id]);
    }

    fn stranded(&mut self, leader: &ServerState) {
        if leader.copies(leader.reach.and(leader.unheard)).is_quorum() {
            return self.unanswered(leader);
        }
        self.cut_off(leader);
        self.add_stale_leader(leader);
        self.add_candidate();
    }

    /// Describes a leader whose messages get through to a quorum, but whose followers' replies don't.
    fn unanswered(&mut self, leader: &ServerState) {
        let narrator = self.narrator;
        self.name_leader(leader.id);
        self.title(
            HeadlineKind::NoQuorum,
            "{0} can send, but can't hear a {1}.",
            &[&leader.id, &narrator.quorum()],
        );
        self.state(
            "The replies from {0} are lost, so {1} can't {2}.",
            &[&names(leader.unheard), &leader.id, &narrator.commit()],
        );
        self.detail("Its heartbeats still arrive, so nobody takes over.", &[]);
    }

    fn stall(&mut self) {
        self.title(HeadlineKind::NoQuorum, "The cluster has stalled.", &[]);
        let running = self.narrator.journal.running(self.narrator.runner.checker.members());
        if let Quorums::Flexible { lead, commit } = self.narrator.journal.quorums {
            let template = match running.have {
                _ if running.is_quorum() => "No server can reach enough of the others.",
                0 => "No server is running.",
                1 => "Only {0} is running.",
                _ => "Only {0} are running.",
            };
            self.state(template, &[&running.share()]);
            return self.state("The quorum is {0} for phase 1, and {1} for phase 2.", &[&lead, &commit]);
        }
        let template = match running.have {
            _ if running.is_quorum() => "No server can reach a majority of the members.",
            0 => "No server is running, and it takes {2}.",
            _ if running.members.is_joint() => "Only {0} are running, and it takes a majority of each.",
            1 => "Only {0} is running, and a majority is {1}.",
            _ => "Only {0} are running, and a majority is {1}.",
        };
        self.state(template, &[&running.share(), &running.need, &running.needed()]);
        self.detail("It refuses to make progress rather than risk a conflict.", &[]);
    }

    /// Explains the elections of a removed server, which otherwise look like a bug.
    fn add_outsider(&mut self) {
        let narrator = self.narrator;
        let Some(outsider) = narrator.journal.outsiders(&narrator.runner.checker).next() else { return };

        self.state("{0} never learned of its removal, so it keeps starting elections.", &[&outsider.id]);
        if let Some(setting) = narrator.option_for(Topic::RemovedServer) {
            self.state("The “{0}” option ignores them.", &[&setting.option]);
        }
    }

    fn add_stall(&mut self) {
        let running = self.narrator.journal.running(self.narrator.runner.checker.members());
        self.body.push((unemphasised(stalled(running, self.narrator.quorum())), true));
    }

    /// Returns the server with the highest term among those that are campaigning and reach a majority.
    fn candidate(&self) -> Option<&'a ServerState> {
        self.with_role(RoleKind::Seeking).into_iter().find(|server| !self.lacks_quorum(server))
    }

    fn add_candidate(&mut self) {
        match self.candidate() {
            _ if self.narrator.style == Style::Syncs => self.detail("The majority needs a new leader.", &[]),
            Some(candidate) => {
                let term = self.narrator.term(candidate.term());
                self.detail(
                    "{0} is asking for {1}s in {2}.",
                    &[&candidate.id, &self.narrator.spec.support, &term],
                );
            }
            None => self.detail("The next server to time out will try to take over.", &[]),
        }
    }

    fn no_leader(&mut self) {
        let narrator = self.narrator;
        let is_campaign = |what: &Happening| {
            matches!(
                what,
                Happening::Campaigned { .. } | Happening::SplitVote { .. } | Happening::Elected { .. }
            )
        };
        let campaign = self.latest.iter().map(|event| &event.what).find(|what| is_campaign(what));
        match (campaign, self.candidate()) {
            (Some(Happening::SplitVote { term, votes }), _) => {
                self.title(HeadlineKind::Election, "The vote for {0} is split.", &[&narrator.term(*term)]);
                let shares: Vec<String> = votes
                    .iter()
                    .map(|(node, count)| format!("{node} has {}", count.voters().len()))
                    .collect();
                let needed = votes.first().map(|(_, count)| count.needed()).unwrap_or_default();
                self.state(
                    "A candidate needs {0} to vote for it, but {1}.",
                    &[&needed, &crate::text::listed(&shares)],
                );
                self.detail("The next server to time out will start a new election.", &[]);
            }
            _ if narrator.style == Style::Syncs => self.joint_election(campaign),
            (_, Some(candidate)) => self.campaign(candidate),
            (_, None) => {
                let leader = self.latest.iter().find_map(|event| match event.what {
                    Happening::Elected { node, .. } => Some(narrator.journal.server(node)),
                    _ => None,
                });
                match leader.filter(|leader| !leader.is_running) {
                    Some(leader) => {
                        let state = if leader.status.is_some() { "paused" } else { "down" };
                        self.title(
                            HeadlineKind::Election,
                            "The last leader, {0}, is {1}.",
                            &[&leader.id, &state],
                        );
                    }
                    None => self.title(HeadlineKind::Election, "There's no leader yet.", &[]),
                }
                self.detail(
                    "The first server whose election timer expires will try to become the leader.",
                    &[],
                );
            }
        }
    }

    /// Describes an election in which the servers first agree on a leader, which then synchronizes them.
    fn joint_election(&mut self, campaign: Option<&Happening>) {
        if let Some(Happening::Campaigned { node, term, .. }) = campaign
            && let server = self.narrator.journal.server(*node)
            && server.term() == *term
            && server.status.is_some_and(|status| status.leader == Some(*node))
        {
            let term = self.narrator.term(*term);
            self.title(HeadlineKind::Election, "{0} is establishing {1}.", &[node, &term]);
            self.detail("It won the vote, but it can't take writes until a majority has its history.", &[]);
        } else {
            self.title(HeadlineKind::Election, "The servers need to elect a leader.", &[]);
            self.detail("They compare their logs and vote for the most up-to-date server.", &[]);
        }
        self.add_absent(None);
    }

    fn campaign(&mut self, candidate: &ServerState) {
        let narrator = self.narrator;
        let start = self.latest.iter().find_map(|event| match event.what {
            Happening::Campaigned { node, start, .. } if node == candidate.id => Some(start),
            _ => None,
        });
        let template = match start {
            Some(Start::Poll) => "{0} is asking whether it could win.",
            Some(Start::Timeout) => "{0} timed out and is asking for {1}s.",
            _ => "{0} is asking for {1}s.",
        };
        let support = narrator.spec.support;
        self.title(HeadlineKind::Election, template, &[&candidate.id, &support]);
        let template = match narrator.style {
            _ if start == Some(Start::Poll) => "It only starts an election if {0} would vote for it.",
            Style::Decree => "It needs {0} before it can propose a value in {1}.",
            _ => "It needs {0} to become the leader of {1}.",
        };
        self.state(template, &[&candidate.reached().needed(), &narrator.term(candidate.term())]);
        let denial = self.news.iter().find(|event| {
            matches!(event.what, Happening::Denied { candidate: node, term, .. } if node == candidate.id && term >= candidate.term())
        });
        denial.into_iter().for_each(|event| self.report(event, false));
        self.add_absent(Some(candidate));
    }

    /// Names the servers that aren't running, and those that `from` can't reach.
    fn add_absent(&mut self, from: Option<&ServerState>) {
        let servers = &self.narrator.journal.servers;
        let those = |is_wanted: &dyn Fn(&ServerState) -> bool| {
            NodeSet::of(servers.iter().filter(|server| is_wanted(server)).map(|server| server.id))
        };
        let down = those(&|server| server.status.is_none());
        let paused = those(&|server| server.status.is_some() && !server.is_running);
        let cut_off =
            those(&|server| server.is_running && from.is_some_and(|from| !from.reach.has(server.id)));
        let unheard = from.map(|from| from.unheard).unwrap_or_default();
        let groups = [
            (down, "down"),
            (paused, "paused"),
            (cut_off.less(unheard), "unreachable"),
            (unheard, "unable to reply"),
        ];
        for (absent, state) in groups {
            if !absent.is_empty() {
                self.detail("{0} {1} {2}.", &[&names(absent), &is_or_are(absent), &state]);
            }
        }
    }

    /// Describes a cluster with one leader that can reach a majority.
    fn led(&mut self, leader: &ServerState) {
        let narrator = self.narrator;
        let is_news = |what: &Happening| {
            is_write(what)
                || matches!(
                    what,
                    Happening::Elected { .. }
                        | Happening::CaughtUp { .. }
                        | Happening::CannotWin { .. }
                        | Happening::Answered { .. }
                )
        };
        let is_elected = self.newest(is_leader_change).is_some();
        let blocked = self.news.iter().find(|event| {
            matches!(&event.what, Happening::FromEarlierTerm { entry, .. } if narrator.commit_status(entry) == CommitStatus::Open)
        });
        // A new leader matters more than the servers that catch up with it.
        let is_minor = |what: &Happening| is_elected && matches!(what, Happening::CaughtUp { .. });
        let event = blocked
            .or_else(|| self.news.iter().find(|event| is_news(&event.what) && !is_minor(&event.what)))
            .copied();
        let pending = self.pending_entry(leader.id).filter(|entry| entry.content.command().is_some());
        let is_newer =
            |entry: &&Entry| event.is_none_or(|event| event.moment.position < entry.stored.position);
        if let Some(entry) = pending.filter(|entry| entry.term == leader.term()).filter(is_newer) {
            let holders = leader.copies(narrator.journal.holders(entry));
            self.title(
                HeadlineKind::Request,
                "{0} is replicating {1}.",
                &[&leader.id, &narrator.chip(entry)],
            );
            self.state(
                "{0} is on {1}. {2} can {3} it once it knows that {4} have it.",
                &[&narrator.chip(entry), &holders.share(), &leader.id, &narrator.commit(), &holders.needed()],
            );
        } else if !self.lagging(leader)
            && !event.is_some_and(|event| self.event_under(leader, event))
            && !self.request()
        {
            self.leadership(leader);
        }
        if self.kind != HeadlineKind::Election {
            self.add_absent(Some(leader));
        }
    }

    /// Makes an event the title. Returns false if it doesn't deserve one.
    fn event_under(&mut self, leader: &ServerState, event: &KeyEvent) -> bool {
        let narrator = self.narrator;
        match &event.what {
            Happening::Committed { entry, quorum, on_disk, is_retry, .. } => {
                let template = if narrator.spec.slots { "{0} is chosen." } else { "{0} is committed." };
                self.title(HeadlineKind::Request, template, &[&narrator.chip(entry)]);
                if *is_retry || !quorum.servers.less(*on_disk).is_empty() {
                    self.report(event, true);
                } else {
                    let template = if narrator.spec.slots {
                        "{0} accepted {1} for {2}."
                    } else {
                        "{0} acknowledged {1} at {2}."
                    };
                    self.state(
                        template,
                        &[&quorum.share(), &narrator.chip(entry), &narrator.index(entry.index)],
                    );
                    self.reported.push(event.id);
                }
                self.add_acknowledgement(entry);
            }
            Happening::CaughtUp { node, index, .. } => {
                self.title(HeadlineKind::Steady, "{0} has caught up.", &[node]);
                self.state("It has everything up to {0}.", &[&narrator.index(*index)]);
                self.add_leader(leader);
            }
            Happening::CannotWin { node, .. } => {
                let server = narrator.journal.server(*node);
                if !self.lacks_quorum(server) {
                    return false;
                }
                self.title(HeadlineKind::Election, "{0} keeps trying, but can't win.", &[node]);
                let template = if server.term() > leader.term() {
                    "It {2} only {0}, and it's already in {1}."
                } else {
                    "It {2} only {0}."
                };
                self.state(
                    template,
                    &[&server.reached().share(), &narrator.term(server.term()), &server.contact().verb()],
                );
                self.add_leader(leader);
            }
            Happening::Answered { command, outcome, .. } => {
                self.title(HeadlineKind::Request, answer_title(outcome), &[&command.client()]);
                self.report(event, true);
            }
            Happening::FromEarlierTerm { node, entry, .. }
                if narrator.commit_status(entry) == CommitStatus::Open =>
            {
                self.title(
                    HeadlineKind::Request,
                    "{0} can't commit {1} yet.",
                    &[node, &narrator.chip(entry)],
                );
                self.state(
                    "A majority has {0}, but it's from {1}, so a later leader could still overwrite it.",
                    &[&narrator.chip(entry), &narrator.term(entry.term)],
                );
                self.add_leader(leader);
            }
            _ => return false,
        }
        true
    }

    /// Returns what a command's client knows about its outcome.
    fn outcome_of(&self, command: &Command) -> Option<&'a Outcome> {
        let client = self.narrator.runner.cluster.clients().get(command.client().slot())?;
        Some(&client.operations.get((command.seq() as usize).checked_sub(1)?)?.outcome)
    }

    /// Says whether the client that sent an entry's command knows that it succeeded.
    fn add_acknowledgement(&mut self, entry: &Entry) {
        let Some(command) = entry.content.command() else { return };
        match self.outcome_of(command) {
            Some(Outcome::Done(_)) => self.detail("{0} has its reply.", &[&command.client()]),
            Some(Outcome::Pending) => self.detail("{0} doesn't know yet.", &[&command.client()]),
            Some(Outcome::Unknown) => self.detail("{0} gave up, so it doesn't know.", &[&command.client()]),
            _ => {}
        }
    }

    /// Makes the request that was just submitted the title. Returns false if there is none in progress.
    fn request(&mut self) -> bool {
        let action = self.latest.get(self.news.len()).map(|event| &event.what);
        let Some(Happening::Acted(UserAction::Submit { client, to, .. })) = action else { return false };
        let operation = self.narrator.runner.cluster.clients()[client.slot()].busy_with();
        let Some(operation) = operation.filter(|_| self.newest(is_leader_change).is_none()) else {
            return false;
        };
        let op = operation.command.op();
        let chip = Chip(&Content::Command(operation.command.clone()), EntryState::Uncommitted);
        self.title(HeadlineKind::Request, "{0} has sent {1} and is waiting.", &[client, &chip]);
        let server = to.map(|to| self.narrator.journal.server(to));
        if let Some(server) =
            server.filter(|server| op.writes() && server.is_running && self.lacks_quorum(server))
        {
            self.detail("{0} can't take a write without a {1}.", &[&server.id, &self.narrator.quorum()]);
        } else if op.writes() {
            let quorum = self.narrator.quorum();
            self.detail("A write only succeeds once a {0} of the servers has stored it.", &[&quorum]);
        }
        true
    }

    /// Whether the run has had no actions so far.
    fn is_untouched(&self) -> bool {
        self.news.len() == self.narrator.journal.events.len()
    }

    fn leadership(&mut self, leader: &ServerState) {
        let term = self.narrator.term(leader.term());
        self.title(HeadlineKind::Steady, "{0} is the leader of {1}.", &[&leader.id, &term]);
        if self.is_untouched() {
            self.hint = "Submit a write, click a server for its menu, or drag across the links to partition the network.";
        }
        let news = self.news;
        if let Some(event) = self.newest(|what| matches!(what, Happening::SteppedDown { led: true, .. })) {
            self.report(event, true);
        }
        let is_recovery = |event: &&&KeyEvent| matches!(&event.what, Happening::Recovered { entry, .. } if entry.term == leader.term());
        news.iter().rev().filter(is_recovery).take(2).for_each(|event| self.report(event, false));
        let election = news
            .iter()
            .find(|event| matches!(event.what, Happening::Elected { node, .. } if node == leader.id));
        if let Some(Happening::Elected { votes, .. }) = election.map(|event| &event.what) {
            self.name_leader(leader.id);
            match self.narrator.style {
                Style::Syncs => {
                    self.detail("A majority has {0}'s history, so it can take writes.", &[&leader.id])
                }
                _ => self
                    .detail("{0} won with {1}.", &[&leader.id, &votes.support(self.narrator.spec.support)]),
            }
            self.add_inherited_write(leader);
        } else if let Some(rival) = self.candidate().filter(|rival| rival.term() > leader.term()) {
            self.detail(
                "{0} is in {1} and wants to take over.",
                &[&rival.id, &self.narrator.term(rival.term())],
            );
        } else {
            self.detail(
                "{0} {1} {2}, so it can {3}.",
                &[&leader.id, &leader.contact().verb(), &leader.reached().share(), &self.narrator.commit()],
            );
        }
    }

    /// Says that a new leader has the last write that an earlier one committed.
    fn add_inherited_write(&mut self, leader: &ServerState) {
        let narrator = self.narrator;
        let last_write = self.latest.iter().find_map(|event| match &event.what {
            Happening::Committed { entry, .. } if entry.write().is_some() => Some(entry),
            _ => None,
        });
        // A leader that had to recover entries has already said so.
        let has_recovered = self.newest(|what| matches!(what, Happening::Recovered { .. })).is_some();

        if let Some(entry) = last_write.filter(|_| !has_recovered)
            && entry.term < leader.term()
            && narrator.journal.holders(entry).has(leader.id)
        {
            self.detail("{0} is still there.", &[&narrator.chip(entry)]);
        }
    }

    /// Describes single-decree Paxos, which has no leader and only one value to choose.
    fn decree(&mut self) {
        let narrator = self.narrator;
        let is_choice = |event: &&KeyEvent| matches!(event.what, Happening::Committed { .. });
        let choice = narrator
            .runner
            .checker
            .chosen()
            .last()
            .and_then(|_| narrator.journal.events.iter().find(is_choice));
        let leaders = self.with_role(RoleKind::Leading);
        let preparing = self.with_role(RoleKind::Seeking);
        let is_safe = narrator.journal.quorums.overlap(narrator.journal.servers.len());
        if let Some(Happening::Committed { entry, quorum, .. }) = choice.map(|event| &event.what) {
            if is_safe && self.write_left_behind() {
                return;
            }
            self.title(HeadlineKind::Request, "{0} is chosen.", &[&narrator.chip(entry)]);
            let values: [&dyn Value; 3] = [quorum, &narrator.chip(entry), &narrator.term(entry.term)];
            let template = if is_safe {
                "{0} servers accepted {1} in {2}, so no other value can be chosen."
            } else {
                "{0} servers accepted {1} in {2}, but the quorums are too small to rule out a second value."
            };
            self.state(template, &values);
            if let Some(event) = self.newest(|what| matches!(what, Happening::Answered { .. })) {
                self.report(event, false);
            }
        } else if narrator.journal.is_stalled {
            self.stall();
        } else if let Some(leader) = leaders.first() {
            self.title(HeadlineKind::Request, "{0} is proposing a value.", &[&leader.id]);
            let term = narrator.term(leader.term());
            self.state("It's chosen once {0} accept it in {1}.", &[&leader.reached().needed(), &term]);
            if let Some(event) = self.newest(|what| matches!(what, Happening::Recovered { .. })) {
                self.report(event, false);
            }
        } else if let Some(candidate) = self.candidate() {
            self.campaign(candidate);
        } else if let Some(server) = preparing.first() {
            self.cut_off(server);
            self.state(
                "It {0} only {1}, so it can't get enough promises.",
                &[&server.contact().verb(), &server.reached().share()],
            );
        } else if !self.request() {
            self.title(HeadlineKind::Steady, "Nothing has been chosen yet.", &[]);
            let template = if is_safe {
                "The cluster chooses exactly one value and never changes it."
            } else {
                "The quorums don't have to overlap, so two values could be chosen."
            };
            self.detail(template, &[]);
            if is_safe && self.is_untouched() {
                self.hint =
                    "Submit a value to any server. The cluster chooses exactly one and never changes it.";
            }
        }
    }

    /// Adds the latest change of leader, discarded entry and retry, unless the draft already reports them.
    fn add_news(&mut self) {
        if let Some(event) = self.newest(is_leader_change).filter(|_| self.narrator.spec.has_leader) {
            self.report(event, true);
        }
        if let Some(event) = self.newest(is_discard) {
            self.report(event, true);
        }
        let is_retry = |what: &Happening| matches!(what, Happening::Retried { .. });
        let Some(event) = self.newest(is_retry) else { return };
        let Happening::Retried { command, to, reason, .. } = &event.what else { return };
        // Once the retry is committed, any further attempts only delay the client's reply.
        let commit = self.news.iter().find(
            |event| matches!(&event.what, Happening::Committed { entry, is_retry: true, .. } if entry.is_for(command)),
        );
        match (commit, reason) {
            (Some(commit), _) if self.narrator.style != Style::Decree => self.report(commit, true),
            (_, Retry::Timeout) => {
                self.state("{0} timed out and retried.", &[&command.client()]);
            }
            (_, Retry::Redirect) => self.state("{0} was redirected to {1}.", &[&command.client(), to]),
            _ => self.state("{0} retried with {1}.", &[&command.client(), to]),
        }
    }

    /// Points out a switched rule that the run hasn't needed, because nothing else on screen would show it.
    fn add_dormant_rule(&mut self) {
        if let Some(rule) = self.narrator.journal.dormant.iter().next()
            && self.kind != HeadlineKind::Violation
        {
            let rule = self.narrator.spec.rule(rule);
            let state = if rule.is_extra() { "on" } else { "off" };
            self.detail("Switching {0} “{1}” hasn't made a difference yet.", &[&state, &rule.key]);
            self.hint = "";
        }
    }

    fn finish(mut self) -> HeadlineView {
        let length = |body: &[(Sentence, bool)]| -> usize {
            body.iter().map(|(sentence, _)| text_of(sentence).chars().count() + 1).sum()
        };
        while length(&self.body) > MAX_BODY
            && self.body.len() > 1
            && let Some(last) = self.body.iter().rposition(|(_, must_stay)| !must_stay)
        {
            self.body.remove(last);
        }
        let mut body = Sentence::new();
        for (sentence, _) in self.body {
            if !body.is_empty() {
                append(&mut body, " ".part());
            }
            sentence.into_iter().for_each(|part| append(&mut body, part));
        }
        HeadlineView {
            kind: self.kind,
            title: text_of(&self.title),
            title_parts: self.title,
            body,
            hint: self.hint.to_owned(),
        }
    }
}
