//! The accounts of servers that didn't apply the same commands: two values for one position in the log, a
//! skipped entry, and a command that took effect twice.

use super::chain::{Chain, Part, Root};
use super::hardware::Suspects;
use super::history::{Entry, Report};
use super::leaders::{Election, none_of, singular_or_plural};
use check::{Violation, Witness};
use protocol::{Fact, Index, NodeId, NodeSet, Term};
use sim::Addr;

/// How one of two competing values came to be treated as final.
#[derive(Clone, Copy)]
struct Decision {
    entry: Entry,
    event: u32,
    basis: Basis,
}

#[derive(Clone, Copy)]
enum Basis {
    /// A majority accepted the value in this term.
    Majority(Term),
    /// This server applied the value although no majority had accepted it.
    Assumed(NodeId),
}

impl<'a> Chain<'a> {
    fn decision(&self, witness: &Witness) -> Option<Decision> {
        let entry = self.history.entry_of(witness)?;
        let (event, _) = witness.event?;
        let chosen = self.history.commit_of(entry).filter(|chosen| chosen.position <= event);

        let (event, basis) = match (witness.place, chosen) {
            (Some(_), Some(chosen)) => (chosen.position, Basis::Majority(chosen.term)),
            (Some(Addr::Server(node)), None) => (event, Basis::Assumed(node)),
            _ => (event, Basis::Majority(witness.era?)),
        };
        Some(Decision { entry, event, basis })
    }

    /// Returns the proposal that led to a decision.
    fn proposal(&self, Decision { entry, event, basis }: Decision) -> Option<Report> {
        let is_in_term =
            |report: &Report| !matches!(basis, Basis::Majority(term) if report.term() != Some(term));
        self.history.last(event, &|report| report.proposes(entry) && is_in_term(report))
    }

    /// Tells how two values were decided for one slot.
    pub(super) fn two_values(&mut self, violation: &'a Violation) -> Option<Root<'a>> {
        let [one, other] = [self.decision(&violation.witnesses[0])?, self.decision(&violation.witnesses[1])?];
        let [first, second] = if one.event <= other.event { [one, other] } else { [other, one] };

        if let (Some(one), Some(other)) = (self.proposal(first), self.proposal(second)) {
            let is_later = (one.term(), one.event) > (other.term(), other.event);
            let [later, earlier] = if is_later { [one, other] } else { [other, one] };
            self.overtake(later, earlier);

            // The servers that stored the earlier value had to remember it, and its proposer had to remember the ballot.
            let storers = self.history.storers(earlier.entry()?, violation.position);
            let is_reused = later.term() == earlier.term();
            self.suspects = Suspects::disks_of(if is_reused { storers.with(later.node) } else { storers });
        }

        let done = self.spec.committed_word();
        for (decision, part) in [(first, Part::Premise), (second, Part::Outcome)] {
            let Decision { entry, event, basis } = decision;
            let name = self.history.name(entry);
            let position = self.position(entry, "in");
            let contrast = match (part, first.basis, basis) {
                (Part::Premise, ..) => String::new(),
                (_, Basis::Majority(_), Basis::Majority(_)) => " too".to_owned(),
                _ => format!(" instead of {}", self.history.name(first.entry)),
            };

            let text = match basis {
                Basis::Majority(term) => {
                    let by = self
                        .history
                        .servers(event, &|report| report.stores(entry) && report.term() == Some(term));
                    let accept = singular_or_plural(by, "has", "have");
                    let term_text = self.term_text(term);
                    format!(
                        "{} {accept} accepted {name} in {term_text}, so it's {done}{position}{contrast}",
                        by.listed()
                    )
                }
                Basis::Assumed(node) => format!(
                    "{node} applies {name}{position}{contrast}, although no {} has stored it in any one {}",
                    self.quorums.noun(),
                    self.spec.term
                ),
            };
            self.say(event, part, text);
        }

        let assumed = [first, second].into_iter().find(|one| matches!(one.basis, Basis::Assumed(_)));
        Some(Root { violation, wrong_by: assumed.unwrap_or(second).event })
    }

    /// Says what the proposer with the higher term could know about the other proposal. Its promises are the
    /// only way for it to find out.
    fn overtake(&mut self, proposal: Report, rival: Report) {
        let (Some(entry), Some(term), Some(other)) = (proposal.entry(), proposal.term(), rival.entry())
        else {
            return;
        };

        let Report { event, node, .. } = proposal;
        let history = self.history;
        let backers = history.backers(node, term, event).servers;

        // Returns a backer's last matching report before it made its promise.
        let before_promise = |backer: NodeId, wanted: &dyn Fn(&Report) -> bool| {
            let promised = history.vote(backer, node, term, event).unwrap_or(event);
            history.last(promised, &|report| report.node == backer && wanted(report))
        };
        let knew =
            |backer: &NodeId| before_promise(*backer, &|report: &Report| report.stores(other)).is_some();
        let informed = NodeSet::of(backers.iter().filter(knew));
        let forgot = |backer: NodeId| {
            let last =
                before_promise(backer, &|report: &Report| report.stores(entry) || report.stores(other));
            last.is_some_and(|last| last.stores(entry))
        };

        let name = history.name(entry);
        let rival_name = history.name(other);
        let backing = self.backing(Election { event, node, term });
        let who = informed.listed();
        let knowledge = if rival.term() == Some(term) {
            format!(", which {} has already used for {rival_name}", rival.node)
        } else if informed.is_empty() && backers.len() > 1 {
            format!(" {backing}, and {} had accepted {rival_name}", none_of(backers))
        } else if informed.is_empty() {
            format!(" {backing}, so it doesn't hear about {rival_name}")
        } else if informed.iter().all(forgot) {
            format!(": {who} had accepted {rival_name}, but then overwrote it with {name}")
        } else {
            format!(", although {who} had accepted {rival_name} before promising")
        };

        let position = self.position(entry, "for");
        let term_text = self.term_text(term);
        self.say(event, Part::Detail, format!("{node} proposes {name}{position} in {term_text}{knowledge}"));
    }

    /// Tells how two servers came to apply different entries at one index of a log.
    pub(super) fn applied_differently(&mut self, violation: &'a Violation) -> Option<Root<'a>> {
        let [one, other] = &violation.witnesses;
        let first = self.history.entry_of(one)?;
        let (applied, _) = one.event?;
        let second = Entry { index: first.index, ..self.history.entry_of(other)? };

        let rivals = self.violations("election-safety").find(|rivals| rivals.position < violation.position);
        let root = rivals.and_then(|rivals| self.two_leaders(rivals)).unwrap_or_else(|| {
            let sides = [(first, violation.other, applied), (second, violation.node, violation.position)];
            let mut wrong_by = violation.position;
            for (entry, node, event) in sides {
                match self.history.commit_of(entry) {
                    Some(chosen) if chosen.position > violation.position => {}
                    Some(chosen) => self.commit(chosen, None, Part::Premise),
                    None => wrong_by = wrong_by.min(self.store_stray(node, entry, event).unwrap_or(event)),
                }
            }
            Root { violation, wrong_by }
        });

        let [earlier, later] = [first, second].map(|entry| self.history.name(entry));
        let Violation { node, other, .. } = violation;
        let position = self.position(first, "in");
        let again = if other == node { "it now".to_owned() } else { node.to_string() };
        let text =
            format!("{other} has applied {earlier}{position}, but {again} applies {later} there instead");
        self.say(violation.position, Part::Outcome, text);
        Some(root)
    }

    /// Says how a server got an entry that was never committed at its index. Returns that event if storing
    /// the entry was already a mistake.
    fn store_stray(&mut self, node: NodeId, entry: Entry, by: u32) -> Option<u32> {
        let stored = self.history.last(by, &|report| report.node == node && report.stores(entry))?;

        let proposes_it = |report: &Report| {
            report
                .entry()
                .is_some_and(|proposed| proposed.content == entry.content && report.proposes(proposed))
        };
        let meant = self.history.last(stored.event, &proposes_it).and_then(|report| report.entry());

        let remark = match meant {
            Some(meant) if meant != entry => {
                format!(", although the leader has it{}", self.position(meant, "in"))
            }
            // A scenario can put entries on the disks before the first event.
            None if stored.event > 0 => ", although nobody proposed that".to_owned(),
            _ => {
                format!(" in {}, but it's never committed", self.term_text(stored.term().unwrap_or_default()))
            }
        };

        let text =
            format!("{node} stores {}{}{remark}", self.history.name(entry), self.position(entry, "in"));
        self.say(stored.event, Part::Link, text);
        meant.is_some_and(|meant| meant != entry).then_some(stored.event)
    }

    /// Tells how a server skipped the entry at `index`.
    pub(super) fn skipped(&mut self, violation: &'a Violation, index: Index) -> Option<Root<'a>> {
        let stores_there = |report: &Report| report.entry().is_some_and(|entry| entry.index == index);
        let entry = self.history.last(violation.position, &stores_there)?.entry()?;
        let node = violation.node;
        let name = self.history.name(entry);

        match self.history.commit_of(entry).filter(|chosen| chosen.position < violation.position) {
            Some(chosen) => self.commit(chosen, None, Part::Premise),
            None => {
                let proposal = self.history.first(&|report| report.proposes(entry))?;
                let text = format!("{} proposes {name}{}", proposal.node, self.position(entry, "for"));
                self.say(proposal.event, Part::Premise, text);
            }
        }

        let text =
            format!("{node} has applied a later command without {name}, so its state machine is out of step");
        self.say(violation.position, Part::Outcome, text);
        Some(Root { violation, wrong_by: violation.position })
    }

    /// Tells how one request took effect twice.
    pub(super) fn applied_twice(&mut self, violation: &'a Violation) -> Option<Root<'a>> {
        let history = self.history;
        let end = violation.position;
        let again = history.entry_of(&violation.witnesses[1])?;
        let operation = history.operation(again.content)?;

        // Once servers disagree about the log, their records of what has been applied are wrong too.
        let mut conflicts = self.violations("agreement").chain(self.violations("state-machine-safety"));
        if let Some(root) = conflicts.find(|one| one.position < end).and_then(|one| self.account(one)) {
            let name = history.name(again);
            self.say(end, Part::Outcome, format!("{name} takes effect a second time on {}", violation.node));
            return Some(root);
        }

        let applies_it = |report: &Report| {
            matches!(report.fact, Fact::Applied { .. })
                && report.entry().is_some_and(|one| one.content == again.content)
        };
        let applied = history.first(&applies_it)?;
        let name = history.name(again);
        let position = self.position(applied.entry()?, "in");
        self.say(applied.event, Part::Premise, format!("{} applies {name}{position}", applied.node));

        if let Some(Report { event, node, .. }) = history.first(&|report| report.proposes(again)) {
            let how = if operation.tries > 1 { "a retry" } else { "a duplicate" };
            let text = format!(
                "{how} of {name} arrives, and {node} proposes it again{}",
                self.position(again, "for")
            );
            self.say(event, Part::Link, text);
        }

        let node = violation.node;
        let restores = |report: &Report| report.node == node && matches!(report.fact, Fact::Restored { .. });
        if let Some(Report { event, .. }) =
            history.last(end, &restores).filter(|last| last.event > applied.event)
        {
            self.say(event, Part::Link, format!("{node} rebuilds its state machine from a snapshot"));
        }

        self.say(end, Part::Outcome, format!("the command takes effect a second time on {node}"));
        Some(Root { violation, wrong_by: end })
    }
}
