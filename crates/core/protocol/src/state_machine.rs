//! The replicated state machine: a key-value store that executes each command at most once.
//!
//! A client that doesn't get a reply has to retry, so the same command can end up in the log twice. The store
//! detects this by remembering each client's last command and its result (Raft §8, dissertation §6.3).

use crate::table::Lookup;
use crate::{Answer, ClientId, Command, Content, Digest, Index, Op, Reply, Table};
use std::cmp::Ordering;
use std::sync::Arc;

/// The maximum length of a value in bytes. An `append` that would exceed it is rejected.
const MAX_VALUE: usize = 4_096;

/// A key-value store with client sessions. A duplicate command is answered from its session instead of being
/// executed again.
///
/// An unregistered client has a single implicit session that never expires. A registered session is
/// identified by the index of the entry that created it, and can expire.
///
/// The store is deterministic: the same commands in the same order produce the same state. Clones are
/// copy-on-write.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct StateMachine {
    tables: Arc<Tables>,
    /// A hash of the sequence of executed commands.
    hash: u64,
    /// The sum of the [`share`] of every pair in the store.
    data: u64,
    /// Reproduces a bug in engine 1, which answered a superseded command with the reply to the later one.
    confuses_replies: bool,
}

/// A command updates both tables, so they share a single copy-on-write allocation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Tables {
    store: Table<Key, Stored>,
    sessions: Table<SessionId, Session>,
}

/// A key in the store. Keys sort lexicographically.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Key {
    /// See [`head`].
    head: u64,
    text: Arc<str>,
}

/// Packs the first eight bytes of a key into a number that sorts like the string, so most keys can be
/// compared in one instruction.
fn head(key: &str) -> u64 {
    key.bytes().zip((0..8).rev()).fold(0, |head, (byte, position)| head | u64::from(byte) << (8 * position))
}

/// A key-value pair's contribution to the hash of the store.
pub(crate) fn share(key: &str, value: &str) -> u64 {
    let mut digest = Digest::default();
    digest.text(key);
    digest.text(value);
    digest.finish()
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Stored {
    value: Arc<str>,
    /// The hash of the key and the value.
    share: u64,
}

/// A session's client and the index of the entry that created it. The index is 0 for an unregistered client.
type SessionId = (ClientId, Index);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Session {
    /// The sequence number of the last executed command, or 0 if there is none. `reply` is its result.
    seq: u32,
    reply: Reply,
    /// The index of the last entry that used this session. Always 0 for an unregistered client.
    used: Index,
}

/// The reason why a retried command isn't executed or proposed again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Repeated {
    /// The command has already been executed.
    Ran,
    /// A later command from the same client has been executed, so the client must have given up on this one.
    /// The session doesn't record whether this one was executed too.
    Overtaken {
        /// The later command's sequence number.
        by: u32,
    },
}

impl Repeated {
    /// Returns the reason to skip command `seq`, given that the client's last executed command is `last`.
    pub(crate) fn of(seq: u32, last: u32) -> Option<Repeated> {
        match seq.cmp(&last) {
            Ordering::Less => Some(Repeated::Overtaken { by: last }),
            Ordering::Equal => Some(Repeated::Ran),
            Ordering::Greater => None,
        }
    }
}

impl StateMachine {
    /// Creates an empty store that behaves as it did in this engine version.
    pub fn of(engine: u16) -> StateMachine {
        StateMachine { confuses_replies: engine == 1, ..StateMachine::default() }
    }

    /// Applies the next entry and returns the response for its client. A duplicate command isn't executed
    /// again. An entry without a command changes nothing and returns `None`.
    pub fn apply(&mut self, content: &Content) -> Option<Answer> {
        let command = content.command()?;

        let id = (command.client(), command.session());
        let lookup = self.tables.sessions.lookup(&id);
        let last = self.tables.sessions.value(lookup);
        if last.is_some_and(|last| command.seq() <= last.seq) {
            return self.answer(command);
        }

        let tables = Arc::make_mut(&mut self.tables);
        let (reply, change) = tables.run(command);
        match tables.sessions.value_mut(lookup) {
            Some(session) => (session.seq, session.reply) = (command.seq(), reply.clone()),
            None => tables.sessions.insert(id, Session { seq: command.seq(), reply: reply.clone(), used: 0 }),
        }

        self.data = self.data.wrapping_add(change);
        self.record_executed(command);
        Some(Answer::Done(reply))
    }

    /// Returns the reason to skip a command if it, or a later one from the same client, has already been
    /// executed.
    pub fn repeated(&self, command: &Command) -> Option<Repeated> {
        Repeated::of(command.seq(), self.session(command)?.seq)
    }

    /// Returns the response to a repeated command. A session only stores the client's most recent reply.
    pub fn answer(&self, command: &Command) -> Option<Answer> {
        let Session { seq, reply, .. } = self.session(command)?;
        match command.seq().cmp(seq) {
            Ordering::Less if !self.confuses_replies => Some(Answer::Unknown),
            Ordering::Less | Ordering::Equal => Some(Answer::Done(reply.clone())),
            Ordering::Greater => None,
        }
    }

    fn session(&self, command: &Command) -> Option<&Session> {
        self.tables.sessions.get(&(command.client(), command.session()))
    }

    /// Whether a command's session has expired.
    pub fn is_expired(&self, command: &Command) -> bool {
        command.session() > 0 && self.session(command).is_none()
    }

    /// Records that the entry at `index` created or used a registered session.
    pub fn use_session(&mut self, client: ClientId, session: Index, index: Index) {
        let new = || Session { seq: 0, reply: Reply::Stored, used: 0 };
        let mut state = self.tables.sessions.get(&(client, session)).cloned().unwrap_or_else(new);
        state.used = index;
        Arc::make_mut(&mut self.tables).sessions.insert((client, session), state);
    }

    /// Removes a session.
    pub fn end_session(&mut self, client: ClientId, session: Index) {
        Arc::make_mut(&mut self.tables).sessions.remove(&(client, session));
    }

    /// Iterates over the registered sessions as (client, index of creation, index of last use).
    pub fn registered(&self) -> impl Iterator<Item = (ClientId, Index, Index)> {
        let all =
            self.tables.sessions.iter().map(|((client, session), state)| (*client, *session, state.used));
        all.filter(|(_, session, _)| *session > 0)
    }

    /// Iterates over the key-value pairs in key order.
    pub fn pairs(&self) -> impl Iterator<Item = (&str, &str)> {
        self.tables.store.iter().map(|(key, stored)| (&*key.text, &*stored.value))
    }

    /// Returns the value of a key.
    pub fn value(&self, key: &str) -> Option<&Arc<str>> {
        self.tables.store.value(self.tables.lookup(key)).map(|stored| &stored.value)
    }

    /// Describes each session by its last command, as in `c1 ran 3`. A registered session also shows the
    /// entry that created it.
    pub fn session_texts(&self) -> impl Iterator<Item = String> {
        self.tables.sessions.iter().map(|((client, session), state)| match (session, state.seq) {
            (0, seq) => format!("{client} ran {seq}"),
            (_, 0) => format!("{client} since entry {session}"),
            (_, seq) => format!("{client} since entry {session} ran {seq}"),
        })
    }

    /// Describes the whole state, as in `x=1, c1 ran 3`, or returns `none`.
    pub fn items_text(&self) -> String {
        let pairs = self.pairs().map(|(key, value)| format!("{key}={value}"));
        let items: Vec<String> = pairs.chain(self.session_texts()).collect();
        if items.is_empty() { "none".into() } else { items.join(", ") }
    }

    /// A hash of the sequence of executed commands.
    pub fn hash(&self) -> u64 {
        self.hash
    }

    /// A hash of the key-value pairs. It depends only on the current data, not on how the store got there.
    pub fn data(&self) -> u64 {
        self.data
    }

    /// The number of items, counting both key-value pairs and sessions.
    pub fn len(&self) -> usize {
        self.tables.store.iter().len() + self.tables.sessions.iter().len()
    }

    /// Whether there are no pairs and no sessions.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns a snapshot chunk of up to `max` items starting at position `from`. Pairs come before
    /// sessions.
    #[must_use]
    pub fn part(&self, from: usize, max: usize) -> StateMachine {
        let mut part = StateMachine { tables: Arc::default(), data: 0, ..self.clone() };

        let pairs = self.tables.store.iter().len();
        for (key, stored) in self.tables.store.iter().skip(from).take(max) {
            part.put(key, stored);
        }

        let room = max - part.len();
        for (id, session) in self.tables.sessions.iter().skip(from.saturating_sub(pairs)).take(room) {
            Arc::make_mut(&mut part.tables).sessions.insert(*id, session.clone());
        }

        part
    }

    /// Merges in a chunk produced by [`StateMachine::part`].
    pub fn add(&mut self, part: &StateMachine) {
        for (key, stored) in part.tables.store.iter() {
            self.put(key, stored);
        }
        for (id, session) in part.tables.sessions.iter() {
            Arc::make_mut(&mut self.tables).sessions.insert(*id, session.clone());
        }
        self.hash = part.hash;
    }

    /// Returns a copy with the same data but no sessions.
    #[must_use]
    pub fn without_sessions(&self) -> StateMachine {
        let tables = Tables { store: self.tables.store.clone(), sessions: Table::default() };
        StateMachine { tables: Arc::new(tables), ..self.clone() }
    }

    /// Adds an executed command to the hash of the sequence.
    fn record_executed(&mut self, command: &Command) {
        let mut digest = Digest::from(self.hash);
        digest.word(command.hash());
        self.hash = digest.finish();
    }

    fn put(&mut self, key: &Key, stored: &Stored) {
        let tables = Arc::make_mut(&mut self.tables);
        let change = tables.put(tables.lookup(&key.text), &key.text, stored.value.clone(), stored.share);
        self.data = self.data.wrapping_add(change);
    }
}

impl Tables {
    /// Executes a command. Returns the reply and the amount to add to the data hash.
    fn run(&mut self, command: &Command) -> (Reply, u64) {
        let key = command.op().key();
        let lookup = self.lookup(key);
        let (reply, value) = command.op().run(self.store.value(lookup).map(|stored| &stored.value));

        let Some(value) = value else { return (reply, 0) };
        let share = command.share().unwrap_or_else(|| share(key, &value));
        (reply, self.put(lookup, key, value, share))
    }

    /// Finds the row of a key in the store.
    #[inline(always)]
    fn lookup(&self, key: &str) -> Lookup {
        let head = head(key);
        let lookup = self.store.lookup_by(|row| row.head.cmp(&head))?;

        // The head identifies a short key completely. Longer keys need a full comparison.
        let is_same_key = key.len() <= 8 && self.store.key(lookup).text.len() == key.len();
        if is_same_key { Ok(lookup) } else { self.store.lookup_by(|row| (*row.text).cmp(key)) }
    }

    /// Stores a value and returns the amount to add to the data hash.
    #[inline(always)]
    fn put(&mut self, lookup: Lookup, key: &Arc<str>, value: Arc<str>, share: u64) -> u64 {
        let Some(stored) = self.store.value_mut(lookup) else {
            self.store.put(lookup, || Key { head: head(key), text: key.clone() }, Stored { value, share });
            return share;
        };

        stored.value = value;
        share.wrapping_sub(std::mem::replace(&mut stored.share, share))
    }
}

impl Op {
    /// Executes the operation against the key's current value. Returns the reply and the new value, if one is
    /// written. This function defines the semantics of the store.
    #[inline]
    pub fn run(&self, current: Option<&Arc<str>>) -> (Reply, Option<Arc<str>>) {
        match self {
            Op::Get { .. } => (Reply::Value(current.cloned()), None),
            Op::Sync { .. } => (Reply::Synced, None),
            Op::Set { value, .. } => (Reply::Stored, Some(value.clone())),
            Op::Append { value, .. } => {
                let text = format!("{}{value}", current.map_or_default(|current| &**current));
                if text.len() > MAX_VALUE {
                    (Reply::Invalid("the value would be too long"), None)
                } else {
                    (Reply::Stored, Some(text.into()))
                }
            }
            Op::Cas { old, new, .. } => match current {
                Some(value) if value == old => (Reply::Stored, Some(new.clone())),
                other => (Reply::Differs(other.cloned()), None),
            },
            Op::Incr { .. } => {
                let parsed = current.map_or("0", |current| &**current).parse::<i64>();
                match parsed.map(|number| number.checked_add(1)) {
                    Ok(Some(number)) => (Reply::Number(number), Some(number.to_string().into())),
                    Ok(None) => (Reply::Invalid("the number would be too large"), None),
                    Err(_) => (Reply::Invalid("the value is not a number"), None),
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run(machine: &mut StateMachine, seq: u32, op: Op) -> Reply {
        match machine.apply(&Content::Command(Command::new(ClientId(1), seq, op))) {
            Some(Answer::Done(reply)) => reply,
            other => panic!("unexpected response {other:?}"),
        }
    }

    #[test]
    fn a_superseded_command_is_never_executed_and_has_an_unknown_result() {
        let mut machine = StateMachine::default();
        let incr = Op::Incr { key: "x".into() };
        assert_eq!(run(&mut machine, 2, incr.clone()), Reply::Number(1));
        let late = Command::new(ClientId(1), 1, incr);
        assert_eq!(machine.repeated(&late), Some(Repeated::Overtaken { by: 2 }));
        assert_eq!(machine.apply(&Content::Command(late)), Some(Answer::Unknown));
        assert_eq!(machine.pairs().collect::<Vec<_>>(), [("x", "1")]);
    }

    #[test]
    fn a_duplicate_command_is_answered_but_not_executed_again() {
        let mut machine = StateMachine::default();
        let incr = Op::Incr { key: "x".into() };
        assert_eq!(run(&mut machine, 1, incr.clone()), Reply::Number(1));
        assert_eq!(run(&mut machine, 1, incr.clone()), Reply::Number(1));
        assert_eq!(run(&mut machine, 2, incr.clone()), Reply::Number(2));
        assert_eq!(run(&mut machine, 2, incr), Reply::Number(2));
        assert_eq!(machine.pairs().collect::<Vec<_>>(), [("x", "2")]);
    }

    #[test]
    fn repeats_finds_the_same_duplicates_as_the_state_machine() {
        let mut machine = StateMachine::default();
        let mut repeats = crate::Repeats::default();

        for (client, seq) in [(1, 2), (1, 2), (1, 1), (1, 2), (2, 1), (1, 3)] {
            let command = Command::new(ClientId(client), seq, Op::Incr { key: "x".into() });
            assert_eq!(repeats.next(&command), machine.repeated(&command), "c{client}'s command {seq}");
            machine.apply(&Content::Command(command));
        }
    }

    #[test]
    fn a_command_only_overtakes_earlier_ones_of_its_own_session() {
        let command = |client, seq| Command::new(ClientId(client), seq, Op::Incr { key: "x".into() });
        let others = [command(1, 1), command(1, 2), command(2, 1), command(1, 1).in_session(4)];
        assert_eq!(others.map(|other| command(1, 2).overtakes(&other)), [true, false, false, false]);
    }

    #[test]
    fn an_unregistered_client_has_no_session_to_expire() {
        let first = Command::new(ClientId(1), 1, Op::Incr { key: "x".into() });
        assert!(!StateMachine::default().is_expired(&first));
    }

    #[test]
    fn an_expired_session_forgets_its_commands() {
        let mut machine = StateMachine::default();
        machine.use_session(ClientId(1), 4, 4);
        let incr = Command::new(ClientId(1), 1, Op::Incr { key: "x".into() }).in_session(4);
        let done = Some(Answer::Done(Reply::Number(1)));
        assert_eq!(
            (machine.is_expired(&incr), machine.apply(&Content::Command(incr.clone()))),
            (false, done)
        );
        assert_eq!(machine.repeated(&incr), Some(Repeated::Ran));
        machine.use_session(ClientId(1), 4, 7);
        assert_eq!(machine.registered().collect::<Vec<_>>(), [(ClientId(1), 4, 7)]);
        assert_eq!(machine.repeated(&incr), Some(Repeated::Ran), "using it forgets nothing");
        machine.end_session(ClientId(1), 4);
        assert_eq!((machine.is_expired(&incr), machine.repeated(&incr)), (true, None));
    }

    #[test]
    fn a_state_machine_can_be_rebuilt_from_its_chunks() {
        let mut machine = StateMachine::default();
        for (client, key) in (1..=3).zip(["a", "b", "a"]) {
            let op = Op::Incr { key: key.into() };
            machine.apply(&Content::Command(Command::new(ClientId(client), 1, op)));
        }
        assert_eq!(machine.len(), 5, "two pairs and three sessions");
        for max in 1..=6 {
            let mut copy = StateMachine::default();
            for from in (0..machine.len()).step_by(max) {
                let part = machine.part(from, max);
                assert_eq!(part.len(), max.min(machine.len() - from));
                copy.add(&part);
            }
            assert_eq!(copy, machine);
        }
    }

    #[test]
    fn the_data_hash_does_not_depend_on_history() {
        let set = |key: &str, value: &str| Op::Set { key: key.into(), value: value.into() };
        let data = |ops: &[Op]| {
            let mut machine = StateMachine::default();
            (1..).zip(ops).for_each(|(seq, op)| _ = run(&mut machine, seq, op.clone()));
            machine.data()
        };
        assert_eq!(
            data(&[set("x", "a"), set("x", "b"), set("y", "c")]),
            data(&[set("y", "c"), set("x", "b")])
        );
        assert_ne!(data(&[set("x", "a")]), data(&[set("x", "b")]));
        assert_ne!(data(&[set("x", "a")]), data(&[]));
        assert_eq!(data(&[set("x", "1")]), data(&[Op::Incr { key: "x".into() }]));
    }

    #[test]
    fn keys_of_any_length_sort_lexicographically() {
        let mut keys =
            ["abcdefghj", "b", "", "abcdefgh", "a\0", "abcdefghi", "a", "é", "abcdefg", "abcdefghia"];
        let mut machine = StateMachine::default();
        for (seq, key) in (1..).zip(keys) {
            run(&mut machine, seq, Op::Set { key: key.into(), value: key.into() });
        }
        keys.sort_unstable();
        assert_eq!(machine.pairs().collect::<Vec<_>>(), keys.map(|key| (key, key)));
        assert!(keys.iter().all(|key| machine.value(key).is_some_and(|value| **value == **key)));
    }

    #[test]
    fn each_operation_does_what_its_name_says() {
        let mut machine = StateMachine::default();
        let (key, one, two): (Arc<str>, Arc<str>, Arc<str>) = ("k".into(), "1".into(), "2".into());
        assert_eq!(run(&mut machine, 1, Op::Get { key: key.clone() }), Reply::Value(None));
        assert_eq!(
            run(&mut machine, 2, Op::Cas { key: key.clone(), old: one.clone(), new: two.clone() }),
            Reply::Differs(None)
        );
        assert_eq!(run(&mut machine, 3, Op::Set { key: key.clone(), value: one.clone() }), Reply::Stored);
        assert_eq!(run(&mut machine, 4, Op::Cas { key: key.clone(), old: one, new: two }), Reply::Stored);
        assert_eq!(run(&mut machine, 5, Op::Append { key: key.clone(), value: "x".into() }), Reply::Stored);
        assert_eq!(run(&mut machine, 6, Op::Get { key: key.clone() }), Reply::Value(Some("2x".into())));
        assert_eq!(run(&mut machine, 7, Op::Incr { key }), Reply::Invalid("the value is not a number"));
    }
}
