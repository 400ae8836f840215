//! Three Raft servers on threads, with channels for a network and real timers. A client increments a counter three
//! times, and the leader crashes and restarts in between.

#![allow(clippy::disallowed_types)] // unlike the simulator, this driver uses the real clock

use raft::{Answer, ClientId, Command, Durable, Input, NodeId, Op, Output, Reply, Server, Timer};
use std::collections::BTreeMap;
use std::hash::{BuildHasher, RandomState};
use std::ops::RangeInclusive;
use std::sync::mpsc::{Receiver, Sender, channel};
use std::thread;
use std::time::{Duration, Instant};

const SERVERS: u8 = 3;

/// The channels to the servers and to the client. `None` tells a server to crash.
#[derive(Clone)]
struct Network {
    servers: Vec<Sender<Option<Input>>>,
    client: Sender<(NodeId, u32, Answer)>,
}

/// Boots a server from its disk and drives it until it crashes.
fn drive(id: NodeId, disk: &mut Durable, inbox: &Receiver<Option<Input>>, network: &Network) {
    let mut timers: BTreeMap<Timer, Instant> = BTreeMap::new();
    let (mut server, mut outputs) = Server::start(id, SERVERS, disk);
    loop {
        for output in outputs {
            match output {
                Output::Save(delta) => disk.save(delta),
                Output::Send { to, message } => network.send(to, Some(Input::Message { from: id, message })),
                Output::SetTimer(timer, range) => _ = timers.insert(timer, Instant::now() + random(range)),
                Output::CancelTimer(timer) => _ = timers.remove(&timer),
                Output::Answer { seq, answer, .. } => _ = network.client.send((id, seq, answer)),
            }
        }

        let (&timer, &due) = timers.iter().min_by_key(|(_, due)| **due).expect("a timer is always running");
        outputs = match inbox.recv_timeout(due.saturating_duration_since(Instant::now())) {
            Ok(Some(input)) => server.step(input),
            Ok(None) => return,
            Err(_) => {
                timers.remove(&timer);
                server.step(Input::Timeout(timer))
            }
        };
    }
}

impl Network {
    fn send(&self, to: NodeId, input: Option<Input>) {
        _ = self.servers[to.slot()].send(input);
    }

    /// Tries the servers in turn until one returns the command's result. A retry is the same command with the same
    /// sequence number, so it only takes effect once.
    fn submit(&self, command: &Command, answers: &Receiver<(NodeId, u32, Answer)>) -> (NodeId, Reply) {
        for to in (1..=SERVERS).map(NodeId).cycle().take(1_000) {
            self.send(to, Some(Input::Request(command.clone())));
            while let Ok((from, seq, answer)) = answers.recv_timeout(Duration::from_millis(100)) {
                if let (true, Answer::Done(reply)) = (seq == command.seq(), answer) {
                    return (from, reply);
                }
            }
        }
        panic!("no server has answered {}", command.op());
    }
}

/// Picks a duration, with the random keys of the standard library's hasher as the source.
fn random(range: RangeInclusive<Duration>) -> Duration {
    let thousandths = (RandomState::new().hash_one(()) % 1_000) as u32;
    *range.start() + (*range.end() - *range.start()) * thousandths / 1_000
}

fn main() {
    let (servers, inboxes): (Vec<_>, Vec<_>) = (0..SERVERS).map(|_| channel()).unzip();
    let (client, answers) = channel();
    let network = Network { servers, client };

    for (id, inbox) in (1..=SERVERS).map(NodeId).zip(inboxes) {
        let network = network.clone();
        thread::spawn(move || {
            // Only the disk survives a crash. Whatever arrives while the server is down is lost.
            let mut disk = Durable::default();
            loop {
                drive(id, &mut disk, &inbox, &network);
                println!("{id} crashes");
                thread::sleep(Duration::from_secs(1));
                inbox.try_iter().for_each(drop);
                println!("{id} restarts from its disk");
            }
        });
    }

    for seq in 1..=3 {
        let command = Command::new(ClientId(1), seq, Op::Incr { key: "x".into() });
        let (leader, reply) = network.submit(&command, &answers);
        println!("{leader} is the leader, and has committed x={reply}");
        assert_eq!(reply, Reply::Number(seq.into()), "no increment is lost or repeated");

        if seq < 3 {
            network.send(leader, None);
        }
    }
}

#[test]
#[ignore = "slow"]
fn three_servers_on_threads_survive_leader_restarts() {
    main();
}
