//! Tests for [`Server`], the entry point without the simulator.

use std::assert_matches;

use raft::{
    Answer, ClientId, Command, Durable, Entry, Input, NodeId, Op, Output, Reply, Role, Server, Timer,
};
use std::collections::VecDeque;
use std::time::Duration;

/// Servers with their disks, on a network that delivers every message in order.
struct Driver {
    servers: Vec<(Server, Durable)>,
    answers: Vec<Answer>,
}

impl Driver {
    fn new(count: u8) -> Driver {
        let boot = |id| (Server::start(NodeId(id), count, &Durable::default()).0, Durable::default());
        Driver { servers: (1..=count).map(boot).collect(), answers: Vec::new() }
    }

    /// Gives a server an input, and delivers messages until there are none.
    fn give(&mut self, to: u8, input: Input) {
        let mut queue = VecDeque::from([(NodeId(to), input)]);
        while let Some((id, input)) = queue.pop_front() {
            let (server, disk) = &mut self.servers[id.slot()];
            for output in server.step(input) {
                match output {
                    Output::Save(delta) => disk.save(delta),
                    Output::Send { to, message } => {
                        let requirement = protocol::Message::requirement(&message);
                        assert!(
                            protocol::Durable::covers(disk, &requirement),
                            "{message:?} is sent too early"
                        );
                        queue.push_back((to, Input::Message { from: id, message }));
                    }
                    Output::Answer { answer, .. } => self.answers.push(answer),
                    Output::SetTimer(..) | Output::CancelTimer(_) => {}
                }
            }
        }
    }
}

fn increment(seq: u32) -> Input {
    Input::Request(Command::new(ClientId(1), seq, Op::Incr { key: "x".into() }))
}

#[test]
fn a_server_starts_as_a_follower_with_an_election_timer() {
    let (server, outputs) = Server::start(NodeId(1), 3, &Durable::default());
    assert_eq!((server.role(), server.term(), server.leader()), (Role::Follower, 0, None));

    let [Output::SetTimer(Timer::Election, range)] = &outputs[..] else { panic!("{outputs:?}") };
    assert_eq!(*range, Duration::from_millis(300)..=Duration::from_millis(600));
}

#[test]
fn a_single_server_saves_a_command_before_it_answers() {
    let mut driver = Driver::new(1);
    driver.give(1, Input::Timeout(Timer::Election));

    let outputs = driver.servers[0].0.step(increment(1));
    assert_matches!(outputs[..], [Output::Save(_), Output::Answer { .. }]);
}

#[test]
fn a_committed_command_survives_a_restart_of_every_server() {
    let mut driver = Driver::new(3);
    driver.give(1, Input::Timeout(Timer::Election));
    driver.give(1, increment(1));

    for (id, (server, disk)) in (1..).zip(&mut driver.servers) {
        *server = Server::start(NodeId(id), 3, disk).0;
    }
    driver.give(2, Input::Timeout(Timer::Election));
    driver.give(2, increment(2));
    driver.give(2, Input::Timeout(Timer::Heartbeat));

    assert_eq!(driver.answers, [1, 2].map(|number| Answer::Done(Reply::Number(number))));
    assert_eq!(driver.servers[1].0.role(), Role::Leader);
    for (server, _) in &driver.servers {
        assert_eq!((server.term(), server.leader()), (2, Some(NodeId(2))));
        assert_eq!((server.commit_index(), server.value("x")), (4, Some("2")));
    }
}

#[test]
fn a_servers_log_can_be_printed() {
    let mut driver = Driver::new(3);
    driver.give(1, Input::Timeout(Timer::Election));
    driver.give(1, increment(1));
    driver.give(2, Input::Timeout(Timer::Election));

    let log = driver.servers[2].0.log();
    let lines: Vec<String> =
        log.map(|(index, Entry { term, content })| format!("{index}: {content} (term {term})")).collect();
    assert_eq!(lines, ["1: no-op (term 1)", "2: incr x (term 1)", "3: no-op (term 2)"]);
}

#[test]
#[should_panic(expected = "n0 isn't one of the servers, which are n1 to n3")]
fn servers_are_numbered_from_one() {
    Server::start(NodeId(0), 3, &Durable::default());
}

#[test]
fn the_readme_quotes_the_example() {
    let (_, rest) = include_str!("../../README.md").split_once("```rust").unwrap();
    let (quoted, _) = rest.split_once("```").unwrap();

    let words = |code: &str| code.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(words(include_str!("../../examples/three_servers.rs")).contains(&words(quoted)));
}
