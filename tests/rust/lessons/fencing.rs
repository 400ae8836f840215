//! Tests the recipe in *Distributed locks and fencing tokens* with each of its messages delayed in turn.
//!
//! The file's value is `STAMP:CONTENT`. A lock holder reads it, gives up if the stamp is higher than its token,
//! and otherwise raises the stamp and then writes. Two holders follow the recipe, and react to the replies that
//! they really get.

use protocols::PROTOCOLS;

const SETUP: &str = "consensus 1\nprotocol raft\nclients 2\nhold timers\nfire n1 election\ndeliver all\n\
                     submit c1 -> n1 set file=0:first\ndeliver all\n";

/// The request and the reply of the read, the stamp and the write.
const MESSAGES: usize = 6;

/// How a holder raises the stamp.
#[derive(Clone, Copy)]
enum Stamping {
    CompareAndSwap,
    /// A plain write, which doesn't fence.
    Overwrite,
}

#[derive(Clone, Copy, PartialEq)]
enum Step {
    Read,
    Stamp,
    Write,
    Done,
}

struct Holder {
    client: &'static str,
    token: u32,
    step: Step,
    /// The value that the holder last read or wrote.
    known: String,
    /// True if the current step's request has been delivered, but not its reply.
    awaits_reply: bool,
}

/// The cluster that stores the file.
struct Storage {
    script: String,
    stamping: Stamping,
    /// The file's value after each request.
    values: Vec<String>,
}

fn stamp_of(value: &str) -> u32 {
    value.split_once(':').and_then(|(stamp, _)| stamp.parse().ok()).expect("the file has a stamp")
}

impl Storage {
    /// Plays more lines and returns the reply to the client's last operation.
    fn play(&mut self, lines: &str, client: &str) -> String {
        self.script += lines;
        let mut run = PROTOCOLS.open_text(&self.script).unwrap_or_else(|error| panic!("{error}")).run;
        let end = run.ahead_to_script_end();
        assert!(run.failures().is_empty(), "{}", self.script);
        run.seek(end);
        let frame = run.frame();
        let value = frame.nodes[0].state.strip_prefix("file=").expect("the file is the only key");
        self.values.push(value.to_owned());
        let client = frame.clients.iter().find(|one| one.name == client).expect("the client exists");
        client.ops.last().map_or_default(|op| op.reply.clone())
    }
}

impl Holder {
    fn new(client: &'static str, token: u32) -> Self {
        Holder { client, token, step: Step::Read, known: String::new(), awaits_reply: false }
    }

    /// Returns the value that the current step stores.
    fn new_value(&self) -> String {
        let content = self.known.split_once(':').map_or_default(|(_, content)| content);
        format!("{}:{}", self.token, if self.step == Step::Stamp { content } else { self.client })
    }

    /// Delivers the holder's next message, which is a request or its reply.
    fn deliver_next(&mut self, storage: &mut Storage) {
        let client = self.client;
        if self.awaits_reply {
            let reply = storage.play(&format!("release messages n1->{client}\ndeliver all\n"), client);
            self.on_reply(reply);
        } else {
            let operation = match (self.step, storage.stamping) {
                (Step::Done, _) => return,
                (Step::Read, _) => "get file".to_owned(),
                (Step::Stamp, Stamping::Overwrite) => format!("set file={}", self.new_value()),
                _ => format!("cas file {} {}", self.known, self.new_value()),
            };
            let lines =
                format!("hold messages n1->{client}\nsubmit {client} -> n1 {operation}\ndeliver all\n");
            storage.play(&lines, client);
        }
        self.awaits_reply = !self.awaits_reply;
    }

    fn on_reply(&mut self, reply: String) {
        (self.step, self.known) = match self.step {
            Step::Read if stamp_of(&reply) > self.token => (Step::Done, reply),
            Step::Read => (Step::Stamp, reply),
            _ if reply != "stored" => (Step::Read, String::new()),
            Step::Stamp => (Step::Write, self.new_value()),
            Step::Write | Step::Done => (Step::Done, self.new_value()),
        };
    }

    fn finish(&mut self, storage: &mut Storage) {
        while self.step != Step::Done {
            self.deliver_next(storage);
        }
    }
}

/// Delays one message of one holder until the other holder has finished, and returns the file's values.
fn values_with_delay(stamping: Stamping, delays_old_holder: bool, message: usize) -> Vec<String> {
    let mut storage = Storage { script: SETUP.to_owned(), stamping, values: Vec::new() };
    let old = Holder::new("c2", 2);
    let new = Holder::new("c1", 3);
    let (mut delayed, mut other) = if delays_old_holder { (old, new) } else { (new, old) };
    for _ in 0..message {
        delayed.deliver_next(&mut storage);
    }
    other.finish(&mut storage);
    delayed.finish(&mut storage);
    storage.values
}

/// True if the stamp never went down, and the file ended up with the new holder's write.
fn is_fenced(values: &[String]) -> bool {
    values.is_sorted_by_key(|value| stamp_of(value)) && values.last().is_some_and(|last| last == "3:c1")
}

#[test]
fn the_recipe_fences_whichever_message_is_delayed() {
    for delays_old_holder in [true, false] {
        for message in 0..MESSAGES {
            let values = values_with_delay(Stamping::CompareAndSwap, delays_old_holder, message);
            assert!(is_fenced(&values), "old holder: {delays_old_holder}, message {message}: {values:?}");
        }
    }
}

#[test]
fn a_stamp_that_is_a_plain_write_does_not_fence() {
    const STAMP_REQUEST: usize = 2;
    let values = values_with_delay(Stamping::Overwrite, true, STAMP_REQUEST);
    assert_eq!(values.last().map(String::as_str), Some("2:c2"));
    assert!(!is_fenced(&values));
}
