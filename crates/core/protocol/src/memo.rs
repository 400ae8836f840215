//! Caches that let a restarted server skip replaying its log.
//!
//! They only save time. They are excluded from equality and hashing, so they can't affect a run.

use crate::{ClientId, Command, Index, Repeated, StateMachine, Table};
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// A cached value that could be recomputed from the rest of its owner. All memos compare equal and hash to
/// nothing.
#[derive(Debug)]
pub struct Memo<T>(Option<Arc<T>>);

impl<T> Memo<T> {
    /// Creates a memo holding `value`.
    pub fn of(value: T) -> Memo<T> {
        Memo(Some(Arc::new(value)))
    }

    /// The cached value, if any.
    pub fn get(&self) -> Option<&T> {
        self.0.as_deref()
    }
}

impl<T> Default for Memo<T> {
    fn default() -> Memo<T> {
        Memo(None)
    }
}

impl<T> Clone for Memo<T> {
    fn clone(&self) -> Memo<T> {
        Memo(self.0.clone())
    }
}

impl<T> PartialEq for Memo<T> {
    fn eq(&self, _: &Memo<T>) -> bool {
        true
    }
}

impl<T> Eq for Memo<T> {}

impl<T> Hash for Memo<T> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// The result of applying a log prefix.
#[derive(Clone, Debug)]
pub(crate) struct CachedState {
    /// The last applied index. `hash` is the log's hash at that index.
    pub(crate) index: Index,
    pub(crate) hash: u64,
    pub(crate) state_machine: StateMachine,
    /// The previously cached state. It is useful when a restarted server doesn't yet know that its last
    /// entries are committed.
    pub(crate) before: Memo<CachedState>,
}

/// Detects duplicate commands in a log the same way the state machine does, but without executing them.
#[derive(Debug, Default)]
pub struct Repeats(Table<ClientId, u32>);

impl Repeats {
    /// Takes the log's next command and returns the reason to skip it, if any.
    pub fn next(&mut self, command: &Command) -> Option<Repeated> {
        let last = self.0.at(command.client());
        let repeated = Repeated::of(command.seq(), *last);
        *last = command.seq().max(*last);
        repeated
    }
}
