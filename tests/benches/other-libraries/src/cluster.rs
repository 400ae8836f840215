//! A minimal harness for TiKV's Raft: five raw nodes connected by a single message queue.

use std::collections::VecDeque;
use tikv::prelude::{ConfState, Entry, Message};
use tikv::storage::MemStorage;
use tikv::{Config, RawNode};

const SERVERS: u64 = 5;
const LEADER: u64 = 1;

struct Cluster {
    nodes: Vec<RawNode<MemStorage>>,
    queue: VecDeque<Message>,
    /// How many entries each node has applied.
    applied: Vec<u32>,
}

/// Elects a leader and commits the given number of commands, one at a time. Returns the number that the
/// leader applied.
pub fn run(commands: u32) -> u32 {
    let mut cluster = Cluster::new();
    cluster.nodes[slot(LEADER)].campaign().expect("the node can start an election");
    cluster.settle(LEADER);

    for _ in 0..commands {
        cluster.nodes[slot(LEADER)]
            .propose(Vec::new(), b"set k0=v0".to_vec())
            .expect("the leader accepts commands");
        cluster.settle(LEADER);
    }

    // Followers only learn that the last entry is committed from the next message.
    assert!(
        cluster.applied[slot(LEADER)] == commands
            && cluster.applied.iter().all(|count| count + 1 >= commands)
    );
    cluster.applied[slot(LEADER)]
}

impl Cluster {
    fn new() -> Cluster {
        let quiet = slog::Logger::root(slog::Discard, slog::o!());
        let node = |id| {
            let servers = ConfState::from(((1..=SERVERS).collect::<Vec<_>>(), Vec::new()));
            let config = Config {
                id,
                election_tick: 10,
                heartbeat_tick: 3,
                max_size_per_msg: u64::MAX,
                // TiKV sets this too. Announcing each commit separately would double the messages.
                skip_bcast_commit: true,
                ..Config::default()
            };
            RawNode::new(&config, MemStorage::new_with_conf_state(servers), &quiet)
                .expect("the configuration is valid")
        };
        Cluster {
            nodes: (1..=SERVERS).map(node).collect(),
            queue: VecDeque::new(),
            applied: vec![0; slot(SERVERS) + 1],
        }
    }

    /// Processes a node's pending work, then delivers messages until the queue is empty.
    fn settle(&mut self, id: u64) {
        self.work(id);
        while let Some(message) = self.queue.pop_front() {
            let to = message.to;
            self.nodes[slot(to)].step(message).expect("members accept each other's messages");
            self.work(to);
        }
    }

    /// Carries out a node's pending work: store, send, apply.
    fn work(&mut self, id: u64) {
        let node = &mut self.nodes[slot(id)];
        if !node.has_ready() {
            return;
        }
        let mut ready = node.ready();
        self.queue.extend(ready.take_messages());
        self.applied[slot(id)] += count(&ready.take_committed_entries());
        {
            let mut store = node.raft.raft_log.store.wl();
            if !ready.entries().is_empty() {
                store.append(ready.entries()).expect("entries are contiguous");
            }
            if let Some(hard_state) = ready.hs() {
                store.set_hardstate(hard_state.clone());
            }
        }
        self.queue.extend(ready.take_persisted_messages());
        let mut light = node.advance_append(ready);
        if let Some(commit) = light.commit_index() {
            node.raft.raft_log.store.wl().mut_hard_state().set_commit(commit);
        }
        self.queue.extend(light.take_messages());
        self.applied[slot(id)] += count(&light.take_committed_entries());
        node.advance_apply();
    }
}

/// Counts the entries that are commands, which excludes a new leader's no-op.
fn count(entries: &[Entry]) -> u32 {
    entries.iter().map(|entry| u32::from(!entry.data.is_empty())).sum()
}

fn slot(id: u64) -> usize {
    usize::try_from(id - 1).expect("node IDs are 1 to 5")
}
