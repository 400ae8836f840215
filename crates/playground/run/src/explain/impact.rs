//! Explains an invariant violation from the point of view of someone using the cluster.
//!
//! An explanation gives the impact first, then what clients were told, then the cause, and only then the name
//! of the invariant. Sentences in the present tense describe what the frame shows, and those in the past
//! tense describe what the checker saw earlier. None of this code runs while all invariants hold.
//!
//! An explanation must make sense next to the picture. If a contradiction rests on something that is no
//! longer on screen, such as an entry that was committed and then overwritten, the sentences have to state
//! it.

mod disks;
mod inner;
mod replies;

pub(crate) use inner::inner_sentences;
pub(crate) use replies::is_wrong;

use crate::explain::words::{
    capitalise, cell_content, client_name, content, name_of, saved, stored, stored_text,
};
use crate::frame::{Fault, Frame, ImpactView, NodeFrame};
use crate::play::cluster::{Cluster, Server};
use crate::play::plainest::plainest;
use crate::play::session::RunSession;
use crate::text::{listed, with_full_stop};
use check::{Checker, Evidence, Subject, Violation, Witness};
use protocol::{NodeId, Op, ProtocolSpec};
use sim::Outcome;
use std::cmp::Reverse;

/// The invariants whose violation shows up in a client's own results.
pub(crate) const SEEN_BY_CLIENTS: [&str; 4] =
    ["linearizability", "no-stale-reads", "session-consistency", "single-system-image"];

/// The parts of a violation's explanation.
#[derive(Default)]
pub(crate) struct Account {
    /// The impact, in one short sentence.
    pub(crate) impact: String,
    /// The cause, or the consequence.
    pub(crate) how: String,
    /// What clients know. If `None`, it is derived from the acknowledgements of `writes`.
    pub(crate) clients: Option<String>,
    /// The servers to highlight, each with a label.
    pub(crate) faults: Vec<Fault>,
    /// The affected writes, such as `x=1`. If `None`, those named by the witnesses are used.
    pub(crate) writes: Option<Vec<String>>,
    /// The write that is gone for good, if that is the impact.
    pub(crate) lost: Option<String>,
}

/// The state of the run at the moment being explained.
pub(crate) struct Scene<'a> {
    pub(crate) cluster: &'a dyn Cluster,
    pub(crate) checker: &'a Checker,
    pub(crate) frame: &'a Frame,
    /// The violations, in the order of [`in_order`].
    pub(crate) violations: &'a [&'a Violation],
}

/// Returns the violations so far, starting with those that a client would notice most. A program's come in the order
/// in which they were found, because an attack reports the first.
pub(crate) fn in_order<'a>(checker: &'a Checker, spec: &ProtocolSpec) -> Vec<&'a Violation> {
    let mut violations: Vec<&Violation> = checker.violations().iter().collect();
    if !spec.is_program() {
        protocol::sort_by_key(&mut violations, |violation| violation.harm);
    }
    violations
}

/// Explains the violations in a frame. Returns `None` if all invariants hold.
pub(crate) fn impact(session: &RunSession, frame: &Frame, violations: &[&Violation]) -> Option<ImpactView> {
    let first = *violations.first()?;
    let (cluster, checker) = (session.cluster(), &session.cursor.checker);
    let scene = Scene { cluster, checker, frame, violations };
    let is_seen = violations.iter().any(|violation| SEEN_BY_CLIENTS.contains(&violation.promise));

    let (broken, account) = if cluster.spec().is_program() {
        (first, scene.checkers_account(first))
    } else {
        scene.lost_write().unwrap_or_else(|| (first, scene.account(first)))
    };
    let Account { impact, how, clients, faults, writes, lost } = account;

    let writes = writes.unwrap_or_else(|| {
        broken.witnesses.iter().filter_map(|one| one.command.as_ref()).map(stored).collect()
    });
    let acknowledged = scene.acknowledged(&writes);
    let named = if cluster.spec().is_program() { broken } else { plainest(broken, checker.violations()) };
    let invariant = frame.checks.promises.iter().find(|invariant| invariant.key == named.promise)?;

    let (harm, now) = disks::with_whereabouts(session, broken, &impact)
        .filter(|_| lost.is_none() && faults.is_empty())
        .unwrap_or((impact, String::new()));

    Some(ImpactView {
        harm,
        now,
        reaches_client: is_seen || !acknowledged.is_empty() && !faults.is_empty(),
        clients: clients.unwrap_or_else(|| {
            if !acknowledged.is_empty() {
                acknowledged
            } else if scene.has_been_read_since(broken) {
                "A client has read from the cluster since then.".to_owned()
            } else {
                "No client has noticed yet.".to_owned()
            }
        }),
        how: disks::broken_assumption(session).unwrap_or(how),
        promise: invariant.name,
        says: invariant.words,
        faults,
        false_answers: scene.false_answers(),
        lost,
    })
}

impl<'a> Scene<'a> {
    /// Explains a violation by a user's program in the checker's own words. The other accounts assert mechanisms of
    /// the built-in protocols, which a program needn't have.
    fn checkers_account(&self, violation: &Violation) -> Account {
        // For these invariants, the second witness continues the checker's sentence.
        let has_details =
            matches!(violation.promise, "progress" | "acknowledged-writes" | "elected-by-majority");
        let how =
            if has_details { with_full_stop(violation.witnesses[1].text.clone()) } else { String::new() };

        // These labels only repeat the roles and values that the frame shows.
        let faults = match (violation.promise, violation.evidence) {
            ("election-safety", _) => self.two_leaders(violation).faults,
            ("state-machine-safety", Evidence::Witnesses) => self.disagreement(violation).faults,
            _ => Vec::new(),
        };

        Account {
            impact: with_full_stop(violation.text.clone()),
            how,
            clients: Some(String::new()),
            faults,
            ..Account::default()
        }
    }

    fn account(&self, first: &Violation) -> Account {
        match first.promise {
            promise if SEEN_BY_CLIENTS.contains(&promise) => self.false_answer(first),
            "exactly-once" => self.applied_twice(first),
            "agreement" | "state-machine-safety" | "total-order" | "ordered-execution" => {
                self.disagreement(first)
            }
            "leader-completeness" => self.elected_without_entry(first),
            "election-safety" => self.two_leaders(first),
            _ => inner::account(first, self.cluster.spec(), self.cluster.quorums()),
        }
    }

    fn broken(&self, invariant: &str) -> Option<&'a Violation> {
        self.violations.iter().find(|violation| violation.promise == invariant).copied()
    }

    fn server(&self, name: &str) -> Option<&'a dyn Server> {
        let node = self.frame.nodes.iter().find(|node| node.name == name)?;
        self.cluster.server(NodeId(node.id))
    }

    /// Returns the leaders, highest term first. This includes elected leaders that are still synchronizing.
    pub(crate) fn leaders(&self) -> Vec<&'a NodeFrame> {
        let is_elected = |node: &NodeFrame| node.kind == "syncing" && self.checker.leads(NodeId(node.id));
        let leads = |node: &&NodeFrame| {
            node.up && self.cluster.spec().has_leader && (node.kind == "leading" || is_elected(node))
        };
        let mut leaders: Vec<&NodeFrame> = self.frame.nodes.iter().filter(leads).collect();
        protocol::sort_by_key(&mut leaders, |node| (Reverse(node.term.0), node.id));
        leaders
    }

    /// Returns the operations shown in the frame, each with its client's name.
    fn operations(&self) -> impl Iterator<Item = (&'a str, &'a sim::Operation)> {
        self.frame.clients.iter().zip(self.cluster.clients()).flat_map(|(shown, client)| {
            let skipped = client.operations.len().saturating_sub(shown.ops.len());
            (skipped..client.operations.len()).map(|index| (shown.name.as_str(), &client.operations[index]))
        })
    }

    /// Describes which of these writes were acknowledged to clients. Returns an empty string if none was.
    fn acknowledged(&self, writes: &[String]) -> String {
        let mut clients: Vec<(&str, Vec<String>)> = Vec::new();
        for (client, operation) in self.operations() {
            let op = operation.command.op();
            let pair = saved(op).filter(|pair| is_done(operation) && writes.contains(pair));
            let Some(pair) = pair else { continue };
            match clients.iter_mut().find(|(known, _)| *known == client) {
                Some((_, pairs)) if pairs.contains(&pair) => {}
                Some((_, pairs)) => pairs.push(pair),
                None => clients.push((client, vec![pair])),
            }
        }

        let clauses = clients.iter().enumerate().map(|(n, (client, pairs))| {
            let was_told = if n == 0 { "was told " } else { "" };
            let are = if pairs.len() > 1 { "are" } else { "is" };
            format!("{} {was_told}that {} {are} saved", client_name(client, self.frame), listed(pairs))
        });
        let clauses: Vec<String> = clauses.collect();
        if clauses.is_empty() { String::new() } else { capitalise(&clauses.join(", and ")) + "." }
    }

    /// Returns true if a read completed after the violation, in which case a client may have noticed it.
    fn has_been_read_since(&self, broken: &Violation) -> bool {
        let is_later_read = |(_, operation): (&str, &sim::Operation)| {
            matches!(operation.command.op(), Op::Get { .. })
                && is_done(operation)
                && operation.ended_at > Some(broken.at)
        };
        self.operations().any(is_later_read)
    }

    /// Returns true if an operation's command was committed, whether or not its client knows.
    fn is_committed(&self, operation: &sim::Operation) -> bool {
        self.checker.chosen().iter().rev().any(|chosen| chosen.content == operation.command.hash())
    }

    /// Finds and explains a write that was acknowledged or committed, and has since been lost.
    fn lost_write(&self) -> Option<(&'a Violation, Account)> {
        let spec = self.cluster.spec();
        let about = |op: &'a Op| {
            let names_it =
                move |one: &Witness| matches!(&one.command, Some(Subject::Command(other)) if other == op);
            self.violations.iter().filter(move |violation| violation.witnesses.iter().any(names_it))
        };

        let lost = self.operations().filter(|(_, operation)| {
            saved(operation.command.op()).is_some_and(|pair| self.is_lost(&pair))
                && (is_done(operation) || !spec.slots && self.is_committed(operation))
        });
        // Prefer a write that was acknowledged, and then one that a violation names.
        let (client, operation) = lost.min_by_key(|(_, operation)| {
            (!is_done(operation), about(operation.command.op()).next().is_none())
        })?;
        let op = operation.command.op();
        let pair = saved(op)?;

        let elected = about(op).find(|violation| violation.promise == "leader-completeness");
        let leader = self.leaders().first().map(|leader| &leader.name);
        let how = match (elected.and_then(|elected| elected.witnesses[1].place), leader) {
            (Some(leader), _) => format!("{leader} became the leader without it."),
            (None, Some(leader)) => format!("{leader} is the leader and doesn't have it."),
            (None, None) => "No server has it any more.".to_owned(),
        };

        let read = self.wrong_read(op.key()).filter(|(reader, _)| *reader != client || !is_done(operation));
        let read = read
            .map(|(reader, answer)| format!("{} was told that {answer}.", client_name(reader, self.frame)));
        let (impact, clients) = if is_done(operation) {
            let end = read.map_or_else(|| ".".to_owned(), |read| format!(", but {read}"));
            (
                format!("{pair} is lost."),
                Some(format!("{} was told it was saved{end}", client_name(client, self.frame))),
            )
        } else {
            (format!("{pair} was {}, and now it's gone.", spec.committed_word()), read)
        };

        let clients = clients.as_deref().map(capitalise);
        let faults = leader.map(|leader| lack(leader, &pair)).into_iter().collect();
        let account =
            Account { impact, clients, how, faults, writes: Some(vec![pair.clone()]), lost: Some(pair) };
        Some((elected.or_else(|| about(op).next()).or(self.violations.first())?, account))
    }

    /// Returns true if a write is gone for good: either no log has it, or the leader has committed a
    /// conflicting entry at or before its index.
    fn is_lost(&self, pair: &str) -> bool {
        let Some(leader) = self.leaders().first().copied() else {
            let mut in_flight = self.frame.messages.iter().flat_map(|message| &message.entries);
            let has_it = |node: &NodeFrame| self.may_have(node, pair) || self.holds(&node.name, pair);
            return self.cluster.spec().has_leader
                && !self.frame.nodes.iter().any(has_it)
                && !in_flight.any(|entry| entry.chip == pair);
        };
        if self.may_have(leader, pair) || self.holds(&leader.name, pair) {
            return false;
        }

        let mut holders = self.frame.nodes.iter().filter(|node| self.may_have(node, pair));
        holders.all(|holder| {
            let index =
                holder.cells.iter().find(|cell| stored_text(&cell.text) == pair).map_or(0, |cell| cell.index);
            leader.cells.iter().filter(|cell| cell.committed && cell.index <= index).any(|cell| {
                let same = holder.cells.iter().find(|other| other.index == cell.index);
                same.is_some_and(|other| (other.term, &other.text) != (cell.term, &cell.text))
            })
        })
    }

    /// Returns true unless a server's log certainly lacks a write. Snapshots don't list their entries, and a
    /// frame only includes the tail of a long log.
    fn may_have(&self, node: &NodeFrame, pair: &str) -> bool {
        let hides = self.frame.log.from > 1 || node.cells.iter().any(|cell| cell.snapshot_from.is_some());
        hides || node.cells.iter().any(|cell| stored_text(&cell.text) == pair)
    }

    /// Returns true if a server's state machine contains a key-value pair.
    fn holds(&self, name: &str, pair: &str) -> bool {
        let Some((key, value)) = pair.split_once('=') else { return false };
        self.server(name).and_then(|server| server.value_of(key)) == Some(value)
    }

    /// Formats a key's value on a server for use in a sentence.
    fn value_text(&self, name: &str, key: &str) -> String {
        match self.server(name).and_then(|server| server.value_of(key)) {
            Some(value) => format!("{key}={value}"),
            None => format!("there is no {key}"),
        }
    }

    fn applied_twice(&self, violation: &Violation) -> Account {
        let client = if let Evidence::RanTwice(client) = violation.evidence {
            client.to_string()
        } else {
            String::new()
        };
        Account {
            impact: format!("“{}” was applied twice.", content(violation.witnesses[0].command.as_ref())),
            clients: Some(format!(
                "{} only asked for it once.",
                capitalise(client_name(&client, self.frame))
            )),
            how: "It reached the log twice, and the second copy wasn't recognised.".to_owned(),
            ..Account::default()
        }
    }

    fn two_leaders(&self, violation: &Violation) -> Account {
        let term = violation.witnesses[0].era;
        let names = violation.witnesses.each_ref().map(name_of);
        let [one, other] = &names;
        let leaders = self.leaders();
        let both = names.each_ref().map(|name| leaders.iter().find(|node| node.name == *name));

        let mut votes = self.violations.iter().filter(|vote| vote.promise.starts_with("vote-once-a-"));
        let voter = votes.find(|vote| vote.witnesses[0].era == term).map(|vote| name_of(&vote.witnesses[0]));
        let term_text = term.map_or_default(|term| format!("{} {term}", self.cluster.spec().term));
        let how = |otherwise: &str| {
            voter.map_or_else(|| otherwise.to_owned(), |voter| format!("{voter} voted for both."))
        };

        let now = if let [Some(mine), Some(yours)] = both { Some((mine, yours)) } else { None };
        let Some((mine, yours)) = now.filter(|(mine, yours)| mine.term == yours.term) else {
            return Account {
                impact: format!("{} had two leaders: {one} and {other}.", capitalise(&term_text)),
                how: how(&format!(
                    "{other} led that {} after {one} had already led it.",
                    self.cluster.spec().term
                )),
                ..Account::default()
            };
        };

        let apart = match (mine.cells.last(), yours.cells.last()) {
            (Some(mine), Some(yours)) if mine.index == yours.index && mine.text != yours.text => {
                format!(
                    "{one} has {} and {other} has {}",
                    cell_content(&mine.text),
                    cell_content(&yours.text)
                )
            }
            _ => format!("{one} and {other}"),
        };

        Account {
            impact: format!("Two leaders in {term_text}: {apart}."),
            how: how("Only one of them may lead it."),
            faults: names.iter().map(|name| fault(name, "One of two leaders")).collect(),
            ..Account::default()
        }
    }

    fn elected_without_entry(&self, violation: &Violation) -> Account {
        let [missed, leader] = &violation.witnesses;
        let name = name_of(leader);
        let node = self.leaders().into_iter().find(|node| node.name == name);

        if let Some(Subject::Members(_)) = missed.command {
            return Account {
                impact: format!(
                    "{name} {} with an outdated list of members.",
                    if node.is_some() { "is leading" } else { "led" }
                ),
                how: "It missed a committed membership change.".to_owned(),
                ..Account::default()
            };
        }

        // A leader's own no-op looks just like the missing one, so the log can't show whether it is there.
        let is_no_op = missed.command == Some(Subject::NoOp);
        let write = missed.command.as_ref().filter(|_| !is_no_op).map(stored);
        let label = match &write {
            Some(pair) => lack(&name, pair),
            None => Fault { lacks: true, ..fault(&name, "lacks an entry") },
        };
        let pair = write.unwrap_or_else(|| "a committed entry".to_owned());
        let lacks = node.is_some_and(|node| is_no_op || !self.may_have(node, &pair));
        let committer = name_of(missed);

        Account {
            impact: format!("{name} {} without {pair}.", if lacks { "is leading" } else { "became leader" }),
            how: if committer == name {
                format!("{name} had committed that entry itself.")
            } else {
                format!("{committer} had already committed it.")
            },
            faults: if lacks { vec![label] } else { Vec::new() },
            ..Account::default()
        }
    }

    /// Explains a violation in which servers didn't apply the same commands in the same order.
    fn disagreement(&self, violation: &Violation) -> Account {
        let [one, other] = &violation.witnesses;
        let has = |wanted: fn(&Subject) -> bool| {
            violation.witnesses.iter().any(|one| one.command.as_ref().is_some_and(wanted))
        };
        if has(|subject| matches!(subject, Subject::Members(_))) {
            return Account {
                impact: format!(
                    "{} and {} disagreed about who is in the cluster.",
                    name_of(one),
                    name_of(other)
                ),
                how: "They applied different entries at the same position in the log.".to_owned(),
                ..Account::default()
            };
        }
        if let Evidence::LeftOut(index) = violation.evidence {
            return self.left_out(name_of(one), index);
        }

        let spec = self.cluster.spec();
        let [first, second] = violation.witnesses.each_ref().map(|one| content(one.command.as_ref()));
        // A witness without a server is a majority that accepted its value.
        let is_choice = one.place.is_none() && other.place.is_none();
        let how = if is_choice {
            let [early, late] = [one, other].map(|witness| witness.era.unwrap_or_default());
            let term = spec.term;
            let quorum = self.cluster.quorums().noun();
            let second = if first == second { "accepted a different request" } else { &second };
            format!("One {quorum} accepted {first} in {term} {early}, and another {second} in {term} {late}.")
        } else if spec.has_leader {
            "Two different commands took the same position in the log.".to_owned()
        } else {
            "The servers learned different values.".to_owned()
        };

        let choice = if is_choice { "Two values were chosen: " } else { "" };
        if let Some(apart) = self.differing_values(violation) {
            let [(one, its_value), (other, other_value)] = &apart;
            return Account {
                impact: format!("{choice}{one} says {its_value}, but {other} says {other_value}."),
                how,
                faults: apart.iter().map(|(name, value)| fault(name, &format!("Says {value}"))).collect(),
                writes: Some(apart.iter().map(|(_, value)| value.clone()).collect()),
                ..Account::default()
            };
        }

        let impact = match (one.place, other.place) {
            _ if first == second => "Two requests were given the same position in the log.".to_owned(),
            (Some(one), Some(other)) => {
                format!("{one} applied {first}, but {other} applied {second} instead.")
            }
            (Some(one), None) => {
                format!("{one} applied {first}, but {second} was {} instead.", spec.committed_word())
            }
            _ => format!("{choice}{first} and {second}."),
        };
        Account { impact, how, ..Account::default() }
    }

    fn left_out(&self, name: String, index: u64) -> Account {
        let mut cells = self.frame.nodes.iter().flat_map(|node| &node.cells);
        let cell = cells.find(|cell| cell.index == index && cell.snapshot_from.is_none());
        let missing = cell.map_or("an entry", |cell| stored_text(&cell.text));
        Account {
            impact: format!("{name} skipped {missing}."),
            how: "It went on to apply later entries.".to_owned(),
            faults: vec![fault(&name, &format!("Skipped {missing}"))],
            ..Account::default()
        }
    }

    /// Finds two servers with different values for a key, and returns each with its value. It prefers the
    /// servers named in the violation, and otherwise takes two that have applied the same number of entries.
    /// Any other pair might differ just because one of them is behind.
    fn differing_values(&self, violation: &Violation) -> Option<[(String, String); 2]> {
        let up: Vec<&NodeFrame> =
            self.frame.nodes.iter().filter(|node| node.up && node.applied > 0).collect();

        let is_named = |node: &&&NodeFrame| {
            violation.witnesses.iter().any(|one| {
                let pair = one.command.as_ref().map_or_default(stored);
                name_of(one) == node.name && self.holds(&node.name, &pair)
            })
        };
        let named: Vec<&NodeFrame> = up.iter().filter(is_named).copied().collect();
        let named = if let [one, other] = named[..] { Some((one, other)) } else { None };

        let others = |n: usize, one: &'a NodeFrame| up[n + 1..].iter().map(move |other| (one, *other));
        let pairs = up.iter().enumerate().flat_map(|(n, one)| others(n, one));
        let equal = pairs.filter(|(one, other)| one.applied == other.applied);

        named.into_iter().chain(equal).find_map(|(one, other)| {
            let keys = [one, other].into_iter().flat_map(|node| self.keys(node));
            let apart = |key: &String| self.value_text(&one.name, key) != self.value_text(&other.name, key);
            let key = keys.into_iter().find(apart)?;
            Some([one, other].map(|node| (node.name.clone(), self.value_text(&node.name, &key))))
        })
    }

    fn keys(&self, node: &NodeFrame) -> Vec<String> {
        let view = self.server(&node.name).and_then(Server::view);
        view.map_or_default(|view| view.state.into_iter().map(|(key, _)| key).collect())
    }
}

fn fault(place: &str, text: &str) -> Fault {
    Fault { place: place.to_owned(), text: text.to_owned(), lacks: false }
}

fn lack(place: &str, pair: &str) -> Fault {
    Fault { lacks: true, ..fault(place, &format!("no {pair}")) }
}

fn is_done(operation: &sim::Operation) -> bool {
    matches!(operation.outcome, Outcome::Done(_))
}
