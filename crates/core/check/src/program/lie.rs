//! Remembers what each copy of a liar has told the honest servers, so that a violation can state the lie.

use crate::checker::Checker;
use crate::violation::{Subject, Violation, Witness};
use protocol::{Command, Message, NodeId, Op};
use sim::Addr;
use std::sync::Arc;

/// A message from a copy of the liar that an honest server received.
#[derive(Clone, Debug)]
pub(super) struct Statement {
    copy: NodeId,
    to: NodeId,
    kind: u8,
    commands: Vec<Command>,
    position: u32,
}

impl Statement {
    fn mentions(&self, op: &Op) -> bool {
        self.commands.iter().any(|command| command.op() == op)
    }
}

impl Checker {
    pub(super) fn note_statement(&mut self, copy: NodeId, to: NodeId, message: &impl Message) {
        if self.is_liar(copy) && !self.is_liar(to) {
            let (kind, commands, position) = (message.kind(), message.commands(), self.now.position);
            self.program.statements.push(Statement { copy, to, kind, commands, position });
        }
    }

    /// Starts the text of each violation in this event with the lie that came before it.
    pub(super) fn prefix_violations_with_lies(&mut self) {
        for index in 0..self.violations.len() {
            let violation = &self.violations[index];
            if violation.position == self.now.position
                && let Some(lie) = self.lie_before(violation)
            {
                Arc::make_mut(&mut self.violations)[index].text.insert_str(0, &format!("{lie}. "));
            }
        }
    }

    /// Returns a sentence, without a full stop, on what a liar had told whom by the time of a violation. Returns
    /// `None` unless honest servers had heard from both of its copies.
    pub fn lie_before(&self, violation: &Violation) -> Option<String> {
        let liar = self.program.liars.iter().next()?;
        let heard: Vec<&Statement> =
            self.program.statements.iter().filter(|one| one.position <= violation.position).collect();

        if let Some([(one, first), (other, second)]) = rival_commands(&heard, &violation.witnesses) {
            return Some(if one == other {
                format!("{liar} lied: it told {one} both “{first}” and “{second}”")
            } else {
                format!("{liar} lied: it told {one} “{first}”, but told {other} “{second}”")
            });
        }

        let last = heard.last()?;
        let earlier = heard.iter().rfind(|one| one.copy != last.copy)?;
        let [first, second] = [earlier, last]
            .map(|one| format!("{} to {}", self.spec.kinds[usize::from(one.kind)].name, one.to));
        Some(format!("{liar} acted as two servers: one copy sent {first}, and the other sent {second}"))
    }
}

/// If two servers disagree about commands that came from different copies, returns who was told each of them.
fn rival_commands<'a>(heard: &[&Statement], witnesses: &'a [Witness; 2]) -> Option<[(NodeId, &'a Op); 2]> {
    let [Some(Subject::Command(first)), Some(Subject::Command(second))] =
        witnesses.each_ref().map(|witness| witness.command.as_ref())
    else {
        return None;
    };

    // A message to the witness itself is the best evidence, but the command may have been passed on.
    let sources = |witness: &Witness, op: &Op, rival: &Op| {
        let mut found: Vec<&Statement> =
            heard.iter().copied().filter(|one| one.mentions(op) && !one.mentions(rival)).collect();
        found.sort_by_key(|one| witness.place != Some(Addr::Server(one.to)));
        found
    };
    let [early, late] = witnesses;
    let rivals = sources(late, second, first);

    sources(early, first, second).into_iter().find_map(|one| {
        let other = rivals.iter().find(|other| other.copy != one.copy)?;
        Some([(one.to, first), (other.to, second)])
    })
}
