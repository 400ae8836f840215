//! Checks what the page draws against the simulator.
//!
//! Each random run is played twice in lockstep: through the playground, which produces the frames and the
//! timeline, and on a bare [`Sim`]. After every event, the picture must agree with the bare simulator. The
//! expected values come from the servers' own state and reported facts, never from the checker or the
//! trace, because the picture is built from those.

use crate::random::Random;
use playground::frame::{CellView, Frame, Majority, NodeFrame};
use playground::{Run, Scale, Time};
use protocol::{
    ClientId, Fact, Firing, Index, NodeId, Observer, Protocol, ProtocolSpec, RoleKind, Term, majority,
};
use protocols::{AnyNode, PROTOCOLS};
use sim::{Disk, Outcome, Sim, Watch};
use std::collections::{BTreeMap, BTreeSet};

const SEEDS: u64 = 12;
const ACTIONS_PER_RUN: usize = 14;
/// The role of a leader, and the flag of a crashed server, in a timeline row.
const LEADING: u64 = 2;
const DOWN: u64 = 1;

/// What has really happened in a run so far.
#[derive(Default)]
struct Truth {
    /// The content hash of each entry, and the servers that have stored it, by index and term.
    stored: BTreeMap<(Index, Term), (u64, BTreeSet<u8>)>,
    /// The servers that have voted for each candidate, promised each ballot or accepted each epoch.
    votes: BTreeMap<(Term, Option<NodeId>), BTreeSet<u8>>,
    /// The server that has won an election in the current event.
    winner: Option<NodeId>,
    /// The term of the latest election win.
    last_won: Term,
    /// The term and text of the first entry that any server knew to be committed at each index.
    committed: BTreeMap<Index, (Term, String)>,
    /// The client and sequence number of every committed command.
    committed_commands: BTreeSet<(ClientId, u32)>,
    /// The time of each event, and the state of every server after it.
    history: Vec<(Time, Vec<ServerState>)>,
}

/// What a timeline lane shows about a server. A crashed server has no state.
type ServerState = Option<(Term, bool)>;

impl Observer for Truth {
    const RULES: bool = false;
    const FACTS: bool = true;

    fn rule(&mut self, _: NodeId, _: Firing) {}

    fn fact(&mut self, node: NodeId, fact: Fact) {
        match fact {
            Fact::Appended { index, term, content, .. } => {
                self.stored.entry((index, term)).or_insert((content, BTreeSet::new())).1.insert(node.0);
            }
            Fact::Supported { term, node: candidate } => {
                self.votes.entry((term, Some(candidate))).or_default().insert(node.0);
            }
            Fact::Counted { index: 0, .. } => self.winner = Some(node),
            _ => {}
        }
    }
}

impl<P: Protocol> Watch<P> for Truth {}

impl Truth {
    /// Records the servers' state after an event.
    fn observe<P: Protocol>(&mut self, sim: &Sim<P>) {
        let mut states = Vec::new();
        for machine in sim.machines() {
            let Some(server) = machine.core.as_deref() else {
                states.push(None);
                continue;
            };
            let status = server.status();
            let leads = sim.spec().roles[usize::from(status.role)].kind == RoleKind::Leading;
            states.push(Some((status.acting_term, leads)));
            if self.winner.take_if(|winner| *winner == machine.id).is_some() {
                self.last_won = status.acting_term;
            }
            // A ZAB server acknowledges an epoch by accepting it, which it doesn't report as a vote.
            if sim.spec().key == "zab" {
                self.votes.entry((status.term, None)).or_default().insert(machine.id.0);
            }
            for cell in server.cells(&machine.disk, 1, status.last) {
                if !cell.committed || cell.snapshot_from.is_some() {
                    continue;
                }
                let command = server.content_at(cell.index).and_then(|content| content.command());
                self.committed_commands.extend(command.map(|command| (command.client(), command.seq())));
                self.committed.entry(cell.index).or_insert((cell.term, cell.text));
            }
        }
        self.history.push((sim.now(), states));
    }

    /// Returns the lowest ballot that a majority has accepted in a slot, and its content hash.
    fn chosen_proposal(&self, slot: Index, servers: usize) -> Option<(Term, u64)> {
        let is_chosen = |holders: &BTreeSet<u8>| holders.len() >= majority(servers);
        let found = self.stored.iter().find(|((index, _), (_, by))| *index == slot && is_chosen(by));
        found.map(|((_, ballot), (content, _))| (*ballot, *content))
    }

    /// Returns whether a cell is the committed entry, and whether it conflicts with the committed entry.
    fn cell_status(&self, spec: &ProtocolSpec, cell: &CellView, servers: usize) -> (bool, bool) {
        let term = term_of(cell);
        if cell.committed {
            return (true, false);
        }
        if spec.slots {
            let Some((ballot, value)) = self.chosen_proposal(cell.index, servers) else {
                return (false, false);
            };
            return (term >= ballot, self.stored[&(cell.index, term)].0 != value);
        }
        let committed = self.committed.get(&cell.index);
        committed.map_or((false, false), |(committed, _)| (term == *committed, term != *committed))
    }

    fn have_stored(&self, servers: &[u8], cell: &CellView) -> bool {
        let entry = self.stored.get(&(cell.index, term_of(cell)));
        entry.is_some_and(|(_, holders)| servers.iter().all(|server| holders.contains(server)))
    }
}

fn term_of(cell: &CellView) -> Term {
    cell.term.0.expect("a simulated entry has a term")
}

/// The results of all runs of one protocol.
#[derive(Default)]
struct Findings {
    /// The run and event being checked.
    location: String,
    /// The first counterexample to each claim, so that one fault doesn't hide the others.
    faults: BTreeMap<&'static str, String>,
    /// The interesting situations that the runs have reached.
    reached: BTreeSet<&'static str>,
}

impl Findings {
    fn check(&mut self, claim: &'static str, holds: bool, evidence: &dyn std::fmt::Debug) {
        if !holds {
            self.faults.entry(claim).or_insert_with(|| format!("{}: {evidence:?}", self.location));
        }
    }

    fn note(&mut self, situation: &'static str, happened: bool) {
        if happened {
            self.reached.insert(situation);
        }
    }
}

/// One run, played through the playground and on a bare simulator.
struct Lockstep<'a> {
    name: String,
    run: Box<dyn Run>,
    sim: Sim<AnyNode>,
    truth: Truth,
    findings: &'a mut Findings,
}

impl Lockstep<'_> {
    fn step(&mut self) {
        if self.run.step() {
            self.sim.step(&mut self.truth);
            self.check_event();
        }
    }

    /// Performs an action, unless it is impossible right now.
    fn act(&mut self, line: &str) {
        let action = scenario::parse_action(line, self.sim.spec(), self.sim.config(), &[]);
        if let (Ok(action), Ok(())) = (action, self.run.act(line)) {
            self.sim.act(&action, &mut self.truth).expect("the playground accepted this action");
            self.check_event();
        }
    }

    fn check_event(&mut self) {
        assert_eq!((self.run.position(), self.run.at()), (self.sim.position(), self.sim.now()));
        self.findings.location = format!("{}, event {}", self.name, self.sim.position());
        self.truth.observe(&self.sim);
        let frame = self.run.frame();
        self.check_entries(&frame);
        self.check_servers(&frame);
        self.check_replies(&frame);
        if let Some(band) = &frame.majority {
            self.check_band(&frame, band);
        }
    }

    fn check_entries(&mut self, frame: &Frame) {
        // With slow disks, a proposal is chosen some time after a majority reports accepting it.
        let is_exact = !self.sim.spec().slots || self.sim.config().disk == Disk::Sync;
        for (node, cell) in
            frame.nodes.iter().flat_map(|node| node.cells.iter().map(move |cell| (node, cell)))
        {
            let status = |cell| self.truth.cell_status(self.sim.spec(), cell, frame.nodes.len());
            let (chosen, conflicts) = status(cell);
            let mut earlier = node.cells.iter().filter(|other| other.index < cell.index);
            let conflicts = conflicts || (!self.sim.spec().slots && earlier.any(|other| status(other).1));
            let findings = &mut *self.findings;
            findings.check("only the committed entry is marked", chosen || !cell.chosen, cell);
            findings.check("only a conflicting entry is hatched", conflicts || !cell.conflicts, cell);
            if is_exact || cell.committed {
                let marks = (cell.chosen, cell.conflicts);
                findings.check("no mark is missing", marks == (chosen, conflicts), cell);
            }
            let committed = self.truth.committed.get(&cell.index);
            let looks_committed = committed.is_some_and(|(_, text)| *text == cell.text);
            findings.note("a stale copy of a committed command", looks_committed && !chosen);
        }
    }

    fn check_servers(&mut self, frame: &Frame) {
        let (_, states) = self.truth.history.last().expect("an event has been observed");
        for (node, state) in frame.nodes.iter().zip(states) {
            let drawn = node.term.0.filter(|_| node.up).map(|term| (term, node.kind == "leading"));
            self.findings.check("a server shows its term and role", drawn == *state, &(drawn, state));
        }
        let leaders = states.iter().flatten().filter(|(_, leads)| *leads).count();
        self.findings.note("two leaders", leaders > 1);
    }

    fn check_replies(&mut self, frame: &Frame) {
        self.findings.check("no reply is marked wrong", frame.harm.is_none(), &frame.harm);
        for (drawn, client) in frame.clients.iter().zip(self.sim.clients()) {
            for (op, operation) in drawn.ops.iter().zip(client.operations.iter()) {
                let has_tick = op.outcome == "ok";
                let is_done = matches!(operation.outcome, Outcome::Done(_));
                self.findings.check("a tick means that the client has its reply", has_tick == is_done, op);
                if has_tick && operation.command.op().writes() {
                    let is_committed = self.truth.committed_commands.contains(&(client.id, op.seq));
                    self.findings.check("a write with a tick is committed", is_committed, op);
                    self.findings.note("a retried write", op.tries > 1);
                }
            }
        }
    }

    fn check_band(&mut self, frame: &Frame, band: &Majority) {
        let servers = frame.nodes.len();
        let counts_right = (band.of, band.need) == (servers, majority(servers))
            && band.reached == (band.nodes.len() >= band.need);
        self.findings.check("a band counts to a majority", counts_right, band);
        let index = band.what.rsplit(' ').next().and_then(|word| word.parse::<Index>().ok());
        if let Some(index) = index {
            let holds_entry = |id: &u8| {
                let cells = &frame.nodes[usize::from(*id) - 1].cells;
                let covers = |cell: &CellView| cell.snapshot_from.unwrap_or(cell.index) <= index;
                cells.iter().any(|cell| covers(cell) && index <= cell.index && cell.chosen && cell.durable)
            };
            self.findings.check("a commit band holds the entry", band.nodes.iter().all(holds_entry), band);
            self.findings.note("a commit band", true);
        } else if band.data {
            let leaders = frame.nodes.iter().filter(|node| node.up && node.kind == "leading");
            let is_counted =
                |cell: &CellView| self.truth.have_stored(&band.nodes, cell) && (cell.chosen || !band.reached);
            let is_true = band.nodes.is_empty() || leaders.flat_map(|node| &node.cells).any(is_counted);
            self.findings.check("a replication band holds a leader's entry", is_true, band);
        } else if band.what == format!("{}s", self.sim.spec().support) {
            let all_voted = |voters: &BTreeSet<u8>| band.nodes.iter().all(|id| voters.contains(id));
            let is_current = |term: Term| {
                let is_running = |node: &NodeFrame| node.kind != "idle" && node.term.0 == Some(term);
                term == self.truth.last_won || frame.nodes.iter().any(is_running)
            };
            let mut elections = self.truth.votes.iter().filter(|((term, _), _)| is_current(*term));
            let is_true = band.nodes.is_empty() || elections.any(|(_, voters)| all_voted(voters));
            self.findings.check("a vote band holds voters", is_true, band);
            self.findings.note("a vote band", true);
        }
    }

    /// Checks every lane after every event, and the client operations, on both scales.
    fn check_timeline(&mut self) {
        for scale in [Scale::Steps, Scale::Time] {
            let coordinate = |event: usize, at: Time| match scale {
                Scale::Steps => event as u64 + 1,
                Scale::Time => at.0,
            };
            let history = &self.truth.history;
            let end = coordinate(history.len() - 1, self.sim.now());
            let timeline = self.run.window(0, end, 800, scale);
            for (event, (at, states)) in history.iter().enumerate() {
                // The time scale can only show the last of several simultaneous events.
                let next_at = history.get(event + 1).map_or(self.sim.now(), |(next, _)| *next);
                if scale == Scale::Time && next_at == *at {
                    continue;
                }
                self.findings.location = format!("{}, event {}, {scale:?}", self.name, event + 1);
                for (lane, state) in (0..).zip(states) {
                    let drawn = lane_at(&timeline.window.lanes, lane, coordinate(event, *at));
                    let expected = state.map(|(term, leads)| (term.to_string(), leads));
                    self.findings.check("a lane shows term and role", drawn == expected, &(&drawn, state));
                }
            }
            for bar in &timeline.ops {
                let client = &self.sim.clients()[usize::from(bar.client) - 1];
                let operation = client.operations.iter().find(|one| one.command.seq() == bar.op.seq);
                let reply = operation.and_then(|one| Some(coordinate(one.ended_in? as usize, one.ended_at?)));
                let drawn = bar.stretch.1.filter(|drawn| *drawn <= end);
                self.findings.check("an operation ends at its reply", drawn == reply, bar);
            }
        }
    }
}

/// Returns the term and leadership that a lane shows at `x`, or `None` if it shows the server as down.
fn lane_at(lanes: &[u64], lane: u64, x: u64) -> Option<(String, bool)> {
    let row = lanes.as_chunks::<8>().0.iter().rfind(|row| row[0] == lane && (row[1]..=row[2]).contains(&x));
    let Some(&[_, _, _, number, role, flags, owner, _]) = row else { panic!("lane {lane} has a gap at {x}") };
    let term = if owner == 0 { number.to_string() } else { format!("{number}.{owner}") };
    (flags & DOWN == 0).then_some((term, role == LEADING))
}

/// Plays a random run that favours the classic experiment: write to the leader, and isolate it.
fn play<P: Protocol>(options: &str, seed: u64, findings: &mut Findings) {
    let mut random = Random(seed);
    let servers = 3 + 2 * random.below(2);
    let faults = match seed % 4 {
        1 => "network loss 10% duplicate 10% reorder 10%\n",
        3 => "disk 0ms..20ms\n",
        _ => "",
    };
    let key = P::SPEC.key;
    let text =
        format!("consensus 1\nprotocol {key}\n{options}servers {servers}\nclients 2\nseed {seed}\n{faults}");
    let run = open(&text);
    let sim = Sim::<AnyNode>::with_spec(P::SPEC, run.scenario().config.clone());
    let mut both = Lockstep { name: format!("{text:?}"), run, sim, truth: Truth::default(), findings };
    both.sim.step(&mut both.truth);
    both.check_event();
    for value in 0..ACTIONS_PER_RUN {
        (0..random.below(120)).for_each(|_| both.step());
        let any = 1 + random.below(servers);
        let client = 1 + random.below(2);
        let leader = both.sim.leader().map_or(any, |node| node.0.into());
        match random.below(11) {
            0..3 => {
                both.act(&format!("submit c{client} -> n{leader} set x={value}"));
                (0..random.below(6)).for_each(|_| both.step());
                both.act(&format!("partition n{leader}"));
            }
            3 => both.act(&format!("partition n{leader} n{}", 1 + leader % servers)),
            4 => both.act(&format!("submit c{client} -> n{any} set x={value}")),
            5 => both.act(&format!("submit c{client} get x")),
            6 => both.act(&format!("crash n{any}")),
            7 => both.act(&format!("snapshot n{any}")),
            8 => both.act(&format!("pause n{leader} for 3s")),
            _ => {
                both.act("heal");
                (1..=servers).for_each(|n| both.act(&format!("restart n{n}")));
            }
        }
    }
    both.check_timeline();
}

fn open(text: &str) -> Box<dyn Run> {
    PROTOCOLS.open_text(text).unwrap_or_else(|error| panic!("{error}\n{text}")).run
}

/// Checks all runs of a protocol, and that together they reach the given situations.
fn check_protocol<P: Protocol>(options: &str, situations: &[&str]) {
    let mut findings = Findings::default();
    for seed in 0..SEEDS {
        play::<P>(options, seed, &mut findings);
    }
    assert!(findings.faults.is_empty(), "{:#?}", findings.faults);
    let missed: Vec<_> = situations.iter().filter(|one| !findings.reached.contains(**one)).collect();
    assert!(missed.is_empty(), "no run reached {missed:?}");
}

const ALL_SITUATIONS: [&str; 5] =
    ["a commit band", "a vote band", "a retried write", "two leaders", "a stale copy of a committed command"];

#[test]
fn the_raft_picture_matches_the_simulator() {
    check_protocol::<raft::Raft>("", &ALL_SITUATIONS[..4]);
}

#[test]
fn the_raft_picture_matches_the_simulator_without_no_op_entries() {
    check_protocol::<raft::Raft>("option no-op off\n", &ALL_SITUATIONS);
}

#[test]
fn the_paxos_picture_matches_the_simulator() {
    check_protocol::<paxos::Paxos>("", &ALL_SITUATIONS[..2]);
}

#[test]
fn the_multi_paxos_picture_matches_the_simulator() {
    check_protocol::<paxos::multi::MultiPaxos>("", &ALL_SITUATIONS);
}

#[test]
fn the_zab_picture_matches_the_simulator() {
    check_protocol::<zab::Zab>("", &ALL_SITUATIONS);
}

#[test]
fn a_write_to_an_isolated_leader_is_not_marked_committed_when_the_retry_commits() {
    // Paxos chooses a value, so the old leader's copy of that value isn't a conflict. It isn't the chosen
    // proposal either.
    for (protocol, conflicts) in [("raft\noption no-op off", true), ("zab", true), ("multi-paxos", false)] {
        let mut run = open(&format!("consensus 1\nprotocol {protocol}\n\nuntil leader within 5s\nrun 1s\n"));
        let end = run.ahead_to_script_end();
        run.seek(end);
        let old = run.frame().nodes.iter().position(|node| node.kind == "leading").expect("a leader");
        run.act(&format!("submit c1 -> n{} set x=2", old + 1)).expect("a valid action");
        while run.frame().nodes[old].cells.is_empty() {
            assert!(run.step(), "{protocol}: the write never arrives");
        }
        run.act(&format!("partition n{}", old + 1)).expect("a valid action");
        run.run(Time(run.at().0 + 10_000_000));
        let frame = run.frame();
        assert_eq!(frame.clients[0].ops[0].outcome, "ok", "{protocol}");
        for (n, node) in frame.nodes.iter().enumerate() {
            let cell = node.cells.iter().find(|cell| cell.text.contains("x=2")).expect("a copy of x=2");
            let expected = if n == old { (false, conflicts) } else { (true, false) };
            assert_eq!((cell.chosen, cell.conflicts), expected, "{protocol}: {}", node.name);
        }
    }
}
