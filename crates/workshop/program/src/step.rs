//! A server's state, and the step that leads from one state to the next.

use crate::node::ProgramMessage;
use crate::spec::ROLES;
use crate::variables::{Entry, Variables, mix};
use protocol::{Answer, Command, Content, Exception, Fact, Index, NodeId, RoleKind, Span, Term, TimerId};
use std::rc::Rc;

/// Everything that a server knows.
#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    pub(crate) memory: Rc<Variables>,
    pub(crate) disk: Rc<Variables>,
    /// True if [`State::named_commit`] has been −1 since the server booted. Only fingerprints use this.
    pub(crate) had_negative_commit: bool,
}

impl State {
    pub(crate) fn hash(&self) -> u64 {
        mix([self.memory.json.hash, self.disk.json.hash])
    }

    pub(crate) fn role(&self) -> u8 {
        self.memory.role.or(self.disk.role).unwrap_or_default()
    }

    fn leads(&self) -> bool {
        ROLES[usize::from(self.role())].kind == RoleKind::Leading
    }

    pub(crate) fn term(&self) -> Term {
        self.disk.term.or(self.memory.term).unwrap_or_default()
    }

    pub(crate) fn vote(&self) -> Option<NodeId> {
        self.disk.vote.or(self.memory.vote)
    }

    pub(crate) fn log(&self) -> &[Entry] {
        self.disk.log.as_deref().or(self.memory.log.as_deref()).unwrap_or_default()
    }

    pub(crate) fn entry(&self, index: Index) -> Option<&Entry> {
        self.log().get(usize::try_from(index).ok()?.checked_sub(1)?)
    }

    /// The commit index as fingerprints read it.
    pub(crate) fn named_commit(&self) -> Option<i64> {
        self.memory.named_commit.or(self.disk.named_commit)
    }

    /// The number of committed entries. Anything that has been applied counts as committed.
    pub(crate) fn commit(&self) -> Index {
        let declared = self.memory.commit.or(self.disk.commit).unwrap_or_default();
        Index::try_from(declared).unwrap_or_default().max(self.memory.applied).min(self.log().len() as Index)
    }

    /// Returns the facts that explain how this state became `after`.
    pub(crate) fn facts_until(&self, after: &State) -> Vec<Fact> {
        let mut facts = Vec::new();
        let term = after.term();
        let is_new_term = term != self.term();
        facts.extend(is_new_term.then_some(Fact::TermAdopted { term }));
        let vote = after.vote().filter(|_| is_new_term || after.vote() != self.vote());
        facts.extend(vote.map(|node| Fact::Supported { term, node }));
        facts.extend((after.leads() && (is_new_term || !self.leads())).then_some(Fact::Led { term }));

        let same = self.log().iter().zip(after.log()).take_while(|(old, new)| old.hash == new.hash).count();
        facts.extend((same < self.log().len()).then_some(Fact::Truncated { from: same as Index + 1 }));
        for (index, entry) in (1..).zip(after.log()).skip(same) {
            let term = entry.term;
            let hash = entry.hash;
            let content = entry.content.hash();
            facts.push(Fact::Appended { index, term, hash, content });
        }

        if after.commit() != self.commit() {
            facts.push(Fact::Committed { index: after.commit(), leading: after.leads() });
        }
        facts
    }
}

/// Returns the facts for applying a command after index `last`. Skipped indexes count as no-ops.
pub(crate) fn applied_facts(last: Index, index: Index, command: Option<&Command>) -> Vec<Fact> {
    let no_op = Content::Noop.hash();
    let skip = |index: Index| [Fact::Skipped { index }, Fact::Applied { index, content: no_op }];
    let mut facts: Vec<Fact> = (last + 1..index).flat_map(skip).collect();
    facts.push(Fact::Applied { index, content: command.map_or(no_op, Command::hash) });

    if let Some(write) = command.filter(|command| command.op().writes()) {
        facts.push(Fact::Ran { index, client: write.client(), seq: write.seq() });
    }
    facts
}

#[derive(Debug)]
pub(crate) enum Output {
    Send(NodeId, ProgramMessage),
    SetTimer(TimerId, Span, Span),
    CancelTimer(TimerId),
    Answer(Command, Answer),
}

/// The result of one event on one server.
#[derive(Debug, Default)]
pub(crate) struct Step {
    pub(crate) before: State,
    /// The event, as a line of a request.
    pub(crate) event: String,
    pub(crate) after: State,
    /// The hash of `after`.
    pub(crate) hash: u64,
    pub(crate) facts: Vec<Fact>,
    pub(crate) outputs: Vec<Output>,
    pub(crate) exception: Option<Exception>,
    pub(crate) failed_assertion: Option<Exception>,
}
