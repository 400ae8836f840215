//! The headline's sentences about who leads: one leader, several at once, or one that has stepped down.

use super::network::is_cut;
use super::{Draft, is_leader_change};
use crate::explain::feed::sentence::say;
use crate::explain::feed::views::HeadlineKind;
use crate::play::journal::{Count, Entry, Happening, KeyEvent, ServerState, StepDown, Style};
use protocol::{NodeId, NodeSet, RoleKind};

impl Draft<'_> {
    pub(super) fn leadership(&mut self, leader: &ServerState) {
        let term = self.narrator.term(leader.term());
        self.title(HeadlineKind::Steady, say!("{leader} is the leader of {term}.", leader = leader.id, term));
        self.title_is_about(|what| is_election_of(leader, what));
        self.starts_with_action = true;
        if self.is_untouched() {
            self.hint = "Submit a write, click a server for its menu, or drag across the links to partition the network.";
        }

        let election = self.news.iter().find_map(|event| match event.what {
            Happening::Elected { node, term, votes, .. } if (node, term) == (leader.id, leader.term()) => {
                Some(votes)
            }
            _ => None,
        });
        let rival = self.candidate().filter(|rival| rival.term() > leader.term());
        let (verb, reach) = (leader.contact().verb(), leader.reached().share());

        if let Some(votes) = election {
            self.new_leader(leader, votes);
        } else if let Some(rival) = rival {
            self.add_split_vote(rival);
            self.detail(say!(
                "{rival} is in {term} and wants to take over.",
                rival = rival.id,
                term = self.narrator.term(rival.term())
            ));
        } else if self.fault_or_repair(Some(leader)) {
            self.state(say!(
                "{leader} leads {term} and {verb} {reach}.",
                leader = leader.id,
                term,
                verb,
                reach
            ));
        } else {
            self.detail(say!("{leader} {verb} {reach}.", leader = leader.id, verb, reach));
        }
    }

    /// Describes how a leader has been elected since the last action.
    fn new_leader(&mut self, leader: &ServerState, votes: Count) {
        let narrator = self.narrator;
        let support = votes.support(narrator.spec.support);
        self.name_leader(leader.id);

        let disruption = self.disruption();
        if let Some(disruption) = disruption {
            self.disrupted(disruption);
            let template = if disruption.leader == leader.id {
                "{leader} stepped down, but has won {term} with {support}."
            } else {
                "{leader} has won {term} with {support}."
            };
            self.state(say!(template, leader = leader.id, term = narrator.term(leader.term()), support));
        }

        let is_recovery = |event: &&&KeyEvent| match &event.what {
            Happening::Recovered { entry, .. } => entry.term == leader.term(),
            _ => false,
        };
        self.news.iter().rev().filter(is_recovery).take(2).for_each(|event| self.report(event, false));

        match narrator.style {
            _ if disruption.is_some() => {}
            Style::Syncs => self.add_synchronization(leader),
            _ => self.detail(say!("{leader} won with {support}.", leader = leader.id, support)),
        }
        self.add_inherited_write(leader);
    }

    /// Says how a leader took over in a protocol where it synchronizes its followers first.
    fn add_synchronization(&mut self, leader: &ServerState) {
        // Such a leader steps down as soon as it's cut off, so it never shows up as a second leader.
        let is_step_down = |what: &Happening| {
            matches!(what, Happening::SteppedDown { led: true, reason: StepDown::NoQuorum, .. })
        };
        if let Some(Happening::SteppedDown { node, .. }) = self.newest(is_step_down).map(|event| &event.what)
            && *node != leader.id
        {
            self.state(say!("{node} lost its majority and stepped down.", node));
        }
        self.detail_in_general(say!("A majority has acknowledged {leader}'s history.", leader = leader.id));
    }

    /// Says that a new leader has the last write that an earlier one committed.
    fn add_inherited_write(&mut self, leader: &ServerState) {
        let narrator = self.narrator;
        // A leader that had to recover entries has already said so.
        let has_recovered = self.newest(|what| matches!(what, Happening::Recovered { .. })).is_some();

        if let Some(last) = self.last_write().filter(|_| !has_recovered)
            && last.entry.term < leader.term()
            && narrator.holders(last.entry).has(leader.id)
        {
            self.detail(say!("{write} is still there.", write = narrator.chip(last.entry)));
        }
    }

    /// Says who leads, and which write it committed last.
    pub(super) fn add_leader(&mut self, leader: &ServerState) {
        let narrator = self.narrator;
        let term = narrator.term(leader.term());
        self.name_leader(leader.id);
        // A stalled cluster's headline has a sentence of its own about that write.
        let write = self.last_write().filter(|_| !narrator.journal.is_stalled).map(|last| last.event);
        match write.map(|event| &event.what) {
            Some(Happening::Committed { entry, is_retry, .. }) if entry.term == leader.term() => {
                let retried = entry.content.command().filter(|_| *is_retry);
                self.reported.extend(write.filter(|_| *is_retry).map(|event| event.id));

                let whose = retried.map_or_default(|command| format!("{}'s retry of ", command.client()));
                let template = if narrator.spec.slots {
                    "{leader} leads {term} and got {whose}{entry} chosen."
                } else {
                    "{leader} leads {term} and has committed {whose}{entry}."
                };
                self.state(say!(template, leader = leader.id, term, entry = narrator.chip(entry), whose));
            }
            _ => self.state(say!("{leader} leads {term}.", leader = leader.id, term)),
        }
    }

    /// Describes several leaders. Once that is no longer news, the title is what has become of the latest write.
    pub(super) fn two_leaders(&mut self, newest: &ServerState, stale: &ServerState, count: usize) {
        let is_news = |what: &Happening| match what {
            Happening::Committed { entry, .. } | Happening::CannotCommit { entry, .. } => {
                entry.write().is_some()
            }
            _ => is_leader_change(what),
        };
        // A crash that leaves both leaders as they were would otherwise get no answer.
        let is_unchanged = self.newest(is_leader_change).is_none()
            && !self.lacks_quorum(newest)
            && !self.last_action().is_some_and(is_cut);

        match self.newest(is_news).map(|event| &event.what) {
            Some(Happening::Committed { entry, .. }) => {
                let stranded = self.pending_entry(stale.id).and_then(Entry::write);
                self.committed(HeadlineKind::TwoLeaders, entry, stranded);
            }
            _ if is_unchanged && self.fault(HeadlineKind::TwoLeaders, Some(newest)) => {}
            Some(Happening::CannotCommit { node, entry, .. })
                if self.lacks_quorum(self.narrator.journal.server(*node))
                    && !entry.write().is_some_and(|write| self.is_committed(write)) =>
            {
                self.no_quorum_for(HeadlineKind::TwoLeaders, *node, &self.narrator.chip(entry));
            }
            _ => self.rivalry(newest, count),
        }

        self.add_stale_leader(stale);
        self.add_leader(newest);
        if self.narrator.journal.is_stalled {
            self.add_disks();
        }
    }

    /// Sets a title that says which of several leaders can commit.
    fn rivalry(&mut self, newest: &ServerState, count: usize) {
        let narrator = self.narrator;
        let leaders = self.with_role(RoleKind::Leading);
        let able = NodeSet::of(leaders.iter().filter(|one| !self.lacks_quorum(one)).map(|one| one.id));

        let template = match able.len() {
            0 => narrator
                .in_general("{count} leaders, but none can {commit}.")
                .unwrap_or("{count} leaders, but none reaches a {quorum}."),
            1 if able.has(newest.id) => narrator
                .in_general("{count} leaders, but only {newest} can {commit}.")
                .unwrap_or("{count} leaders, but only {newest} reaches a {quorum}."),
            _ => "{count} servers think they're the leader.",
        };
        let count = if count == 2 { "Two".to_owned() } else { count.to_string() };
        self.title(
            HeadlineKind::TwoLeaders,
            say!(template, count, newest = newest.id, commit = narrator.commit(), quorum = narrator.quorum()),
        );
        self.title_is_about(|what| is_election_of(newest, what));
        self.starts_with_action = true;
        self.answer_partition();
    }

    pub(super) fn add_stale_leader(&mut self, leader: &ServerState) {
        let narrator = self.narrator;
        let term = narrator.term(leader.term());
        self.name_leader(leader.id);

        let last = self.pending_entry(leader.id);
        let pending = last
            .filter(|entry| entry.content.members().is_none())
            .map(|entry| (narrator.chip(entry), leader.copies(narrator.holders(entry))));
        match pending.filter(|(_, holders)| !holders.is_quorum()) {
            Some((chip, holders)) => self.state(say!(
                "{leader} still thinks it leads {term}, but its {entry} is on only {holders}.",
                leader = leader.id,
                term,
                entry = chip,
                holders
            )),
            None if self.lacks_quorum(leader) => self.state(say!(
                "{leader} still thinks it leads {term}, but it {reaches} only {count}.",
                leader = leader.id,
                term,
                reaches = leader.contact().verb(),
                count = leader.reached().share()
            )),
            None => self.state(say!("{leader} still thinks it leads {term}.", leader = leader.id, term)),
        }
        last.into_iter().for_each(|entry| self.add_stuck_change(leader, entry));
    }

    pub(super) fn step_down(&mut self, node: NodeId, reason: StepDown) {
        let narrator = self.narrator;
        let template = match reason {
            StepDown::NewerTerm(..) => "{node} saw a newer {term_noun} and stepped down.",
            StepDown::NoQuorum => "{node} lost its majority and stepped down.",
            StepDown::Removed => "{node} committed its own removal and stepped down.",
            StepDown::Learned | StepDown::Other => "{node} stepped down.",
        };
        self.title(HeadlineKind::SteppedDown, say!(template, node, term_noun = narrator.spec.term));

        if let StepDown::NewerTerm(term, from) = reason {
            self.state(say!("It learned of {term} from {from}.", term = narrator.term(term), from));
        }
    }
}

fn is_election_of(leader: &ServerState, what: &Happening) -> bool {
    matches!(what, Happening::Elected { node, term, .. } if (*node, *term) == (leader.id, leader.term()))
}
