//! Describes a stall: what didn't happen, how far the servers got, the last step that worked, and any facts that
//! point at the cause.

use super::catch_up::Acknowledged;
use super::journey::{Arrival, Milestone};
use super::leadership::{Campaign, Support, Tenure};
use super::refusals::Request;
use super::term_of;
use crate::checker::Checker;
use crate::invariant::Invariant;
use crate::violation::{EventTime, Witness};
use protocol::{Command, NodeId, NodeSet, Protocol, Span, Term};
use sim::Sim;

/// Fewer refusals in a row than this are normal, for example while a leader looks for a follower's last entry.
const MIN_REFUSALS: u32 = 10;

/// How far the servers got with the work that stalled.
struct Diagnosis {
    /// A clause on the step that never happened.
    missing: String,
    /// A sentence on the last step that worked, without a full stop.
    last_step: String,
    moment: EventTime,
}

impl Checker {
    /// Reports that a client's command has gone unanswered although `majority` could have answered it.
    pub(super) fn command_stalled<P: Protocol>(
        &mut self,
        sim: &Sim<P>,
        majority: NodeSet,
        command: &Command,
    ) {
        let client = command.client();
        let op = command.op();
        let seconds = seconds(self.progress_timeout());
        let what = if self.program.gave_up_in > self.program.waits_since.position {
            format!("{client} got no reply to any command for {seconds} s")
        } else {
            format!("{client} got no reply to {op} for {seconds} s")
        };

        let arrival = self.program.journeys.furthest(command);
        // Servers are right to redirect a command while there is no leader, so the election is then at fault.
        let is_turned_away = arrival.is_none_or(|arrival| arrival.milestone == Milestone::Redirected);
        let has_leader = majority.iter().any(|node| sim.leads(node));
        let election = self.failed_election().filter(|_| is_turned_away && !has_leader);

        self.stalled_in_calm(sim, majority, what, election.or(arrival.map(command_diagnosis)));
    }

    /// Reports that some connected servers haven't applied an acknowledged write.
    pub(super) fn servers_stalled<P: Protocol>(
        &mut self,
        sim: &Sim<P>,
        behind: NodeSet,
        write: &Acknowledged,
    ) {
        let Acknowledged { ref command, node, moment, .. } = *write;
        let (op, seconds) = (command.op(), seconds(self.progress_timeout()));
        let clues = self.clues(sim, behind);

        let what = format!(
            "{} didn't apply {op} for {seconds} s, although it was acknowledged{clues}",
            behind.listed()
        );
        let details = format!(
            "The last step that worked was event {}: {node} answered the write. Later writes were answered too, \
             and every connected server has to apply them",
            moment.position + 1
        );
        self.stalled(what, details, moment);
    }

    /// Reports that `majority` hasn't elected a leader that lasts.
    pub(super) fn election_stalled<P: Protocol>(&mut self, sim: &Sim<P>, majority: NodeSet, is_idle: bool) {
        let patience = seconds(self.progress_timeout());
        let lasting = seconds(self.required_tenure());
        let tenure = self.program.elections.first_tenure_since(self.program.waits_since);
        if let Some(Tenure { leader, term, since }) = tenure {
            let diagnosis = Diagnosis {
                missing: "each one was challenged, although nothing had failed".to_owned(),
                last_step: format!("{leader} became the leader of {}", self.term_text(term)),
                moment: since,
            };
            let what = format!("No leader lasted for {lasting} s");
            return self.stalled_in_calm(sim, majority, what, Some(diagnosis));
        }

        let what = match (majority.iter().any(|node| sim.leads(node)), is_idle) {
            (true, true) => "The servers don't agree on one leader".to_owned(),
            (true, false) => format!("The servers didn't agree on one leader for {patience} s"),
            (false, true) => "There's no leader".to_owned(),
            (false, false) => format!("There was no leader for {patience} s"),
        };
        self.stalled_in_calm(sim, majority, what, self.failed_election());
    }

    /// Says how far the best election of this wait got, if none succeeded and the program shows its votes.
    fn failed_election(&self) -> Option<Diagnosis> {
        let since = self.program.waits_since;
        let Campaign { candidate, term, support, moment, .. } =
            self.program.elections.furthest_since(since).filter(|_| self.program.shows_leadership)?;
        if self.leaderships.iter().any(|one| one.moment.position >= since.position) {
            return None;
        }

        let term_text = self.term_text(term);
        let never_led = format!("a majority voted for {candidate}, but it never became the leader");
        let (missing, last_step) = match support {
            Support::Own => (
                "no server voted for anyone but itself".to_owned(),
                format!("{candidate} started an election for {term_text}"),
            ),
            Support::Minority => (
                "no candidate got the votes of a majority".to_owned(),
                format!("{candidate} got another server's vote in {term_text}"),
            ),
            Support::Majority => {
                (never_led, format!("{candidate} got a majority of the votes in {term_text}"))
            }
            Support::Reported => {
                (never_led, format!("{candidate} heard from one of its voters in {term_text}"))
            }
        };

        Some(Diagnosis { missing, last_step, moment })
    }

    fn stalled_in_calm<P: Protocol>(
        &mut self,
        sim: &Sim<P>,
        majority: NodeSet,
        what: String,
        diagnosis: Option<Diagnosis>,
    ) {
        let servers =
            if majority.len() == sim.machines().len() { "all servers".into() } else { majority.listed() };
        let leadership = self.leadership_during_wait(sim, majority);
        let calm = format!("During the wait, {servers} were up and connected{leadership}");
        let clues = self.clues(sim, majority);

        match diagnosis {
            Some(Diagnosis { missing, last_step, moment }) => {
                let event = moment.position + 1;
                let details = format!("The last step that worked was event {event}: {last_step}. {calm}");
                self.stalled(format!("{what}: {missing}{clues}"), details, moment);
            }
            None => self.stalled(what + &clues, calm, self.program.waits_since),
        }
    }

    /// Returns the facts about these servers that often explain a stall. Each sentence has a full stop before it.
    fn clues<P: Protocol>(&self, sim: &Sim<P>, servers: NodeSet) -> String {
        let has_timer =
            |node: &NodeId| sim.machines()[node.slot()].timers.iter().any(|one| one.due_at.is_some());
        let idle = NodeSet::of(servers.iter().filter(|node| !has_timer(node)));
        let mut clues = match idle.len() {
            0 => String::new(),
            1 => format!(". {idle} has no timer running"),
            count if count == sim.machines().len() => ". No server has a timer running".to_owned(),
            _ => format!(". {} have no timer running", idle.listed()),
        };

        if let Some((Request { from, to, kind }, count @ MIN_REFUSALS..)) =
            self.program.refusals.longest_streak()
        {
            let kind = self.spec.kinds[usize::from(kind)].name;
            clues += &format!(". {to} refused {from}'s {kind} {count} times in a row");
        }
        clues
    }

    /// Returns a clause on what became of the leadership during a stall, which is usually where to look.
    fn leadership_during_wait<P: Protocol>(&self, sim: &Sim<P>, majority: NodeSet) -> String {
        let highest = |term: &dyn Fn(NodeId) -> Option<Term>| {
            majority.iter().filter_map(term).max().unwrap_or_default()
        };
        let then = highest(&|node| *self.program.terms_before_wait.get(node.slot())?);
        let now = highest(&|node| term_of(sim, node));

        let term = self.spec.term;
        let since = self.program.waits_since.position;
        let elections = self.leaderships.iter().filter(|one| one.moment.position > since).count();
        let leaders = NodeSet::of(majority.iter().filter(|node| sim.leads(*node)));

        match (elections, leaders.len()) {
            _ if !self.program.shows_leadership => String::new(),
            (2.., _) => format!(", and a leader was elected {elections} times"),
            (_, 1) => format!(", and {leaders} is the leader"),
            (_, 2..) => format!(", and {} act as leaders", leaders.listed()),
            (0, 0) if now > then => {
                format!(". The {term} rose from {then} to {now}, but nobody became the leader")
            }
            (0, 0) if now.number > 0 => format!(", but none of them led or entered a new {term}"),
            _ => String::new(),
        }
    }

    /// Records a stall. Its second witness is at `last_step`, where the page opens the run.
    pub(super) fn stalled(&mut self, what: String, details: String, last_step: EventTime) {
        self.violate(Invariant::Progress, NodeId(0), NodeId(0), |checker| {
            (what.clone(), [Witness::of(what).on(checker.now), Witness::of(details).on(last_step)])
        });
    }
}

fn command_diagnosis(Arrival { milestone, node, moment }: Arrival) -> Diagnosis {
    let (missing, step) = match milestone {
        Milestone::Redirected => ("it was only ever redirected", "redirected the command"),
        Milestone::Received => ("it was received, but never applied or answered", "received the command"),
        Milestone::Logged => ("it was logged, but never copied to a majority", "logged the command"),
        Milestone::Copied => {
            ("it was copied to a majority, but never applied", "logged the command, which made a majority")
        }
        Milestone::Committed => ("it was committed, but never applied", "committed the command"),
        Milestone::Applied => ("it was applied, but never answered", "applied the command"),
        Milestone::Answered => ("the reply was lost, and no retry was answered", "answered the command"),
    };
    Diagnosis { missing: missing.to_owned(), last_step: format!("{node} {step}"), moment }
}

fn seconds(span: Span) -> u64 {
    span.0 / Span::ms(1_000).0
}
