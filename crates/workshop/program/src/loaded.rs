//! The program that is currently loaded, and the cache of its steps.
//!
//! A search visits the same states again and again, and shrinking replays nearly the same run hundreds of
//! times, so most steps come from the cache. The interpreter is pure, so the cache never changes a result.

use crate::layout::Layout;
use crate::node::ProgramMessage;
use crate::spec;
use crate::step::{Output, State, Step, applied_facts};
use crate::variables::{Fields, Text, Variables, mix};
use crate::wire::{self, Effect};
use protocol::{Index, InvariantInfo, NodeId, ProtocolSpec, TimerId};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The cache is emptied once it holds about this many bytes.
const MAX_CACHE_BYTES: usize = 64 << 20;
/// The approximate size of a cached item, apart from its text.
const OVERHEAD_BYTES: usize = 400;
/// The furthest that one `apply` may jump ahead. The interpreter enforces the same limit.
const MAX_SKIPPED: Index = 1_000;

/// Runs one event. It takes a request and returns a response, in the format that `wire` describes.
pub type Interpreter = Box<dyn Fn(&str) -> String>;

/// What a program declares, and what it is checked for.
#[derive(Clone, Copy, Debug)]
pub struct Description<'a> {
    /// The names of its message kinds.
    pub kinds: &'a [String],
    /// The names of its timers.
    pub timers: &'a [String],
    /// Where it keeps its variables, in the format that `layout` describes.
    pub layout: &'a str,
    /// The keys of the invariants that it must keep.
    pub invariants: &'a [&'a str],
    /// True if its servers may restart, so that it matters what they keep on disk.
    pub has_restarts: bool,
}

/// How much work the cache has saved since the program was loaded.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Statistics {
    /// The number of events that servers have handled.
    pub events: u64,
    /// The number of those that the interpreter had to run.
    pub interpreted: u64,
}

#[derive(Default)]
struct Cache {
    steps: BTreeMap<u64, Rc<Step>>,
    variables: BTreeMap<u64, Rc<Variables>>,
    messages: BTreeMap<u64, Rc<Fields>>,
    bytes: usize,
}

/// Returns the cached result for a string, or parses it.
fn read<T>(
    cache: &mut BTreeMap<u64, Rc<T>>,
    bytes: &mut usize,
    text: &str,
    read: fn(Text, &Layout) -> T,
) -> Rc<T> {
    let hash = Text::hash_of(text);
    let new = || {
        *bytes += 2 * text.len() + OVERHEAD_BYTES;
        Rc::new(LAYOUT.with_borrow(|layout| read(Text { hash, text: text.to_owned() }, layout)))
    };
    cache.entry(hash).or_insert_with(new).clone()
}

thread_local! {
    static INTERPRETER: RefCell<Interpreter> = RefCell::new(Box::new(|_| String::new()));
    static SPEC: Cell<&'static ProtocolSpec> = const { Cell::new(&spec::EMPTY) };
    static HINTS: Cell<&'static [InvariantInfo]> = const { Cell::new(&[]) };
    static LAYOUT: RefCell<Layout> = RefCell::default();
    static CACHE: RefCell<Cache> = RefCell::default();
    static STATISTICS: Cell<Statistics> = Cell::default();
}

/// Makes [`crate::Program`] run this program from now on. Clusters that were created for an earlier program
/// must not be used while another is loaded.
pub fn load(description: &Description<'_>, interpreter: Interpreter) {
    let layout = Layout::parse(description.layout);
    SPEC.set(spec::build(description, layout.word));
    HINTS.set(spec::hints(&layout, description.has_restarts));
    LAYOUT.set(layout);
    INTERPRETER.set(interpreter);
    CACHE.take();
    STATISTICS.take();
}

/// Returns the cache's statistics.
pub fn statistics() -> Statistics {
    STATISTICS.get()
}

pub(crate) fn spec() -> &'static ProtocolSpec {
    SPEC.get()
}

pub(crate) fn hints() -> &'static [InvariantInfo] {
    HINTS.get()
}

pub(crate) fn shows_leadership() -> bool {
    LAYOUT.with_borrow(|layout| layout.is_certain)
}

pub(crate) fn request(node: NodeId, servers: usize, state: &State, event: &str) -> String {
    format!("[\"{node}\",{servers}]\n{}\n{}\n{event}", state.memory.json.text, state.disk.json.text)
}

/// Handles an event. `key` identifies the event, and `event` formats it if the step isn't cached.
pub(crate) fn step(
    node: NodeId,
    servers: usize,
    before: &State,
    key: u64,
    event: impl FnOnce() -> String,
) -> Rc<Step> {
    let server = u64::from(before.had_negative_commit) << 16 | u64::from(node.0) << 8 | servers as u64;
    let key = mix([server, before.hash(), key]);
    let cached = CACHE.with_borrow(|cache| cache.steps.get(&key).cloned());

    let Statistics { events, interpreted } = STATISTICS.get();
    STATISTICS.set(Statistics { events: events + 1, interpreted: interpreted + u64::from(cached.is_none()) });

    cached.unwrap_or_else(|| {
        let event = event();
        let response = INTERPRETER.with_borrow(|run| run(&request(node, servers, before, &event)));
        CACHE.with_borrow_mut(|cache| {
            if cache.bytes > MAX_CACHE_BYTES {
                *cache = Cache::default();
            }

            let step = Rc::new(read_response(&response, servers, before, event, cache));
            cache.bytes += step.event.len() + OVERHEAD_BYTES + 64 * (step.outputs.len() + step.facts.len());
            cache.steps.insert(key, step.clone());
            step
        })
    })
}

/// Reads the first two lines of a response.
fn state_after<'a>(before: &State, lines: &mut impl Iterator<Item = &'a str>, cache: &mut Cache) -> State {
    let mut next =
        || read(&mut cache.variables, &mut cache.bytes, lines.next().unwrap_or_default(), Variables::read);
    let mut state = State { memory: next(), disk: next(), had_negative_commit: before.had_negative_commit };
    state.had_negative_commit |= state.named_commit() == Some(-1);
    state
}

/// Converts a response to a step. The interpreter has validated the effects, so an invalid one is just ignored.
fn read_response(response: &str, servers: usize, before: &State, event: String, cache: &mut Cache) -> Step {
    let mut lines = response.split('\n');
    let after = state_after(before, &mut lines, cache);
    let facts = before.facts_until(&after);
    let hash = after.hash();
    let mut step = Step { before: before.clone(), event, after, hash, facts, ..Step::default() };

    let mut applied = before.memory.applied;
    let is_timer = |timer: TimerId| usize::from(timer.0) < spec().timers.len();
    for effect in lines.filter_map(wire::effect) {
        match effect {
            Effect::Send { to, kind, fields }
                if to.slot() < servers && usize::from(kind) < spec().kinds.len() =>
            {
                let fields = read(&mut cache.messages, &mut cache.bytes, fields, Fields::read);
                let is_routine = hash == before.hash() && !fields.is_refusal && !fields.has_payload;
                step.outputs.push(Output::Send(to, ProgramMessage { kind, fields, is_routine }));
            }
            Effect::SetTimer { timer, min, max } if is_timer(timer) => {
                step.outputs.push(Output::SetTimer(timer, min, max));
            }
            Effect::CancelTimer(timer) if is_timer(timer) => step.outputs.push(Output::CancelTimer(timer)),
            Effect::Apply { index, command }
                if (applied + 1..=applied + 1 + MAX_SKIPPED).contains(&index) =>
            {
                step.facts.extend(applied_facts(applied, index, command.as_ref()));
                applied = index;
            }
            Effect::Answer { command, answer } => step.outputs.push(Output::Answer(command, answer)),
            Effect::FailedAssertion(assertion) => step.failed_assertion = Some(assertion),
            Effect::Error(exception) => step.exception = Some(exception),
            _ => {}
        }
    }

    step
}
