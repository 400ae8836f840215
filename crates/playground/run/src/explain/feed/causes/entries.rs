//! The causes of committed and discarded entries.

use super::Why;
use crate::explain::feed::sentence::{Sentence, append, say};
use crate::explain::why::at;
use crate::play::cluster::Server;
use crate::play::journal::{CommitStatus, Count, Discard, Entry, Happening, Style};
use protocol::{Content, Firing, NodeId, NodeSet, Topic, Verdict};

impl<'a> Why<'a> {
    pub(super) fn created(&mut self, entry: &Entry) {
        let narrator = self.narrator;
        let template = if narrator.spec.slots {
            "{author} accepted {entry} for {index}."
        } else {
            "{author} appended {entry} at {index}, in {term}."
        };
        let index = narrator.index(entry.index);
        let term = narrator.term(entry.term);
        self.add(
            entry.created,
            say!(template, author = entry.author, entry = narrator.chip(entry), index, term),
        );
    }

    pub(super) fn commit(
        &mut self,
        node: NodeId,
        entry: &Entry,
        quorum: Count,
        on_disk: NodeSet,
        is_inherited: bool,
    ) {
        let narrator = self.narrator;
        let missing = quorum.voters().difference(on_disk);

        let template = match narrator.spec.slots {
            _ if quorum.voters().is_empty() => "{node} counted {count}, which isn't a {quorum}.",
            true if quorum.is_quorum() => "{holders} had accepted it, and {count} is a {quorum}.",
            true => "Only {holders} had accepted it, and {count} isn't a {quorum}.",
            false if !missing.is_empty() => "{node} counted {holders}, but {missing} didn't have it on disk.",
            false if !quorum.is_quorum() => "{node} only counted {holders}, and {count} isn't a {quorum}.",
            false if is_inherited => {
                self.rule = narrator.spec.rule_about(Topic::EarlierTerm);
                "{node} counted the copies of a later term's entry on {holders}, which commits this one too."
            }
            false if quorum.members.is_joint() => {
                "{node} counted the copies on {holders}. That's {count}, a majority of each."
            }
            false => "{node} counted the copies on {holders}, and {count} is a {quorum}.",
        };

        let mut sentence = say!(
            template,
            node,
            holders = quorum.voters().listed(),
            count = quorum,
            quorum = narrator.quorum(),
            missing = missing.listed()
        );
        if narrator.style == Style::Votes && !is_inherited && quorum.is_quorum() && missing.is_empty() {
            self.term_condition(node, entry).into_iter().for_each(|part| append(&mut sentence, part));
        }
        self.add(self.event.moment, sentence);

        if entry.content == Content::Noop {
            self.note_in_general(if narrator.spec.slots {
                "A no-op is a command that does nothing. It fills an empty slot, so that later slots can be applied."
            } else {
                "A no-op changes no data. A new leader writes one because it can only commit older entries by \
                 committing one from its own term."
});
        } else if !narrator.spec.slots && quorum.is_quorum() && quorum.have < quorum.of {
            self.note_in_general("The leader doesn't wait for the other servers.");
        }
    }

    /// Returns the second half of the commit rule, which compares the entry's term with the leader's.
    fn term_condition(&mut self, leader: NodeId, entry: &Entry) -> Sentence {
        let narrator = self.narrator;
        let then = at(narrator.session, self.event.moment.position);
        let own_term = then.cluster.server(leader).and_then(Server::status).map(|status| status.term);
        let Some(own_term) = own_term else { return Sentence::new() };

        if self.rule == narrator.spec.rule_about(Topic::Commit) {
            self.rule = narrator.spec.rule_about(Topic::EarlierTerm).or(self.rule);
        }
        let template = if entry.term == own_term {
            " It's also from {leader}'s current term, {own_term}."
        } else {
            " It's from {term}, not from {leader}'s current term, {own_term}."
        };
        say!(template, leader, term = narrator.term(entry.term), own_term = own_term.to_string())
    }

    pub(super) fn discard(&mut self, discard: &Discard) {
        let narrator = self.narrator;
        let Discard { node, entry, spread, .. } = discard;
        let status = narrator.commit_status(entry);

        let template = match (narrator.spec.slots, spread.is_quorum() || status == CommitStatus::Committed) {
            (true, true) => "{node} accepted {entry} for {index} in {term}.",
            (true, false) => "{node} accepted {entry} for {index} in {term}, but it only reached {spread}.",
            (false, true) => "{node} stored {entry} at {index}, from {term}.",
            (false, false) => "{node} stored {entry} at {index}, from {term}, but it only reached {spread}.",
        };
        let index = narrator.index(entry.index);
        let term = narrator.term(entry.term);
        self.add(
            entry.stored,
            say!(template, node, entry = narrator.chip(entry), index, term, spread = spread.share()),
        );

        match (self.rule_behind_discard(*node), &discard.replacement) {
            (Some((event, fired @ (_, firing))), _) => {
                self.rule = Some(firing.rule);
                self.add_firing(event, fired);
            }
            (None, Some(new)) => self.replaced(entry, new),
            (None, None) => self.arrival(),
        }

        if status != CommitStatus::Open {
            self.earlier(&|what| matches!(what, Happening::Committed { entry: other, .. } if other.index == entry.index));
        } else if let Some(row) = narrator.message(self.event) {
            self.election_of(NodeId(row.from + 1), row.term);
        }
    }

    /// Finds the firing that made a server discard entries, and its event. Either the server compared the logs
    /// itself, or its leader did so before it sent the message.
    fn rule_behind_discard(&self, node: NodeId) -> Option<(u32, (NodeId, Firing))> {
        let narrator = self.narrator;
        let find = |event: u32, is_wanted: &dyn Fn(&Firing) -> bool| {
            let mut firings = narrator.session.trace.firings_of(event);
            Some((event, firings.find(|(_, firing)| is_wanted(firing))?))
        };
        // In a slot, the rule about discarding is the one for choosing a value, which compares nothing.
        let discards =
            |firing: &Firing| !narrator.spec.slots && narrator.spec.is_about(firing.rule, Topic::Discard);

        let event = self.event.moment.position - 1;
        find(event, &|firing| firing.verdict == Verdict::Overridden)
            .or_else(|| find(event, &discards))
            .or_else(|| {
                let sent_in = narrator.message(self.event)?.sent_in;
                find(sent_in, &|firing| discards(firing) && firing.field("follower") == Some(node))
            })
    }

    /// Compares a discarded entry with its replacement.
    fn replaced(&mut self, old: &Entry, new: &Entry) {
        let narrator = self.narrator;
        let template = if new.term > old.term {
            "The replacement, {entry}, is from {new_term}, which is higher than {old_term}."
        } else {
            "The replacement, {entry}, is from {new_term}."
        };
        let [new_term, old_term] = [new.term, old.term].map(|term| narrator.term(term));
        self.add(self.event.moment, say!(template, entry = narrator.chip(new), new_term, old_term));
    }
}
