//! Simulates the clients of a store whose clock is so coarse that many entries have the same time.

/// What an operation asks for. Values are numbers, and `None` is an unset key.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Action {
    Set(usize),
    Get,
    Cas(usize, usize),
    Sync,
}

impl Action {
    /// Applies the action to a value. Returns the value that the response reveals, or the old one of a successful `cas`.
    pub(crate) fn apply(self, value: &mut Option<usize>) -> Option<usize> {
        let found = *value;
        match self {
            Action::Set(new) => *value = Some(new),
            Action::Cas(old, new) if found == Some(old) => *value = Some(new),
            _ => {}
        }
        found.filter(|_| matches!(self, Action::Get | Action::Cas(..)))
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Outcome {
    Ok(Option<usize>),
    Fail,
    Info,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Operation {
    pub(crate) client: usize,
    pub(crate) key: usize,
    pub(crate) action: Action,
    pub(crate) outcome: Outcome,
    /// The times of the invocation and the response.
    pub(crate) times: [usize; 2],
}

/// The size and the timing of a history.
pub(crate) struct Workload {
    pub(crate) clients: usize,
    pub(crate) operations: usize,
    pub(crate) keys: usize,
    /// The number of values to write, or `None` if each is written once.
    pub(crate) values: Option<usize>,
    /// The clock's resolution. An operation takes about 10 units on average.
    pub(crate) tick: usize,
}

/// Returns the operations on a linearizable store, sorted by client and then by invocation.
pub(crate) fn simulate(workload: &Workload, below: &mut impl FnMut(usize) -> usize) -> Vec<Operation> {
    let mut clocks: Vec<usize> = (0..workload.clients).map(|_| below(10)).collect();
    let mut timed = Vec::new();
    for number in 0..workload.operations {
        let client = number % workload.clients;
        let from = clocks[client];
        let effect = from + 1 + below(8);
        clocks[client] = effect + 1 + below(8);
        timed.push((effect, client, number, [from, clocks[client]].map(|time| time / workload.tick)));
    }
    timed.sort_unstable();

    let mut store = vec![None; workload.keys];
    let mut operations = Vec::new();
    for (_, client, number, times) in timed {
        let key = below(workload.keys);
        let new = workload.values.map_or(number, &mut *below);
        let action = match below(12) {
            0..5 => Action::Get,
            5..9 => Action::Set(new),
            9 => Action::Sync,
            _ => Action::Cas(store[key].filter(|_| below(3) > 0).unwrap_or(number + 1), new),
        };
        let outcome = match below(16) {
            0 => Outcome::Fail,
            1 => Outcome::Info,
            2 => {
                action.apply(&mut store[key]);
                Outcome::Info
            }
            _ => Outcome::Ok(action.apply(&mut store[key])),
        };
        operations.push(Operation { client, key, action, outcome, times });
    }

    operations.sort_by_key(|operation| operation.client);
    operations
}

/// An operation's index, and 0 for its invocation or 1 for its response.
pub(crate) type Entry = (usize, usize);

/// Returns the entries of the clients' files, one file after another.
pub(crate) fn joined(operations: &[Operation]) -> Vec<Entry> {
    (0..operations.len()).flat_map(|operation| [(operation, 0), (operation, 1)]).collect()
}

/// Formats the entries as JSON lines.
pub(crate) fn file(operations: &[Operation], entries: &[Entry], has_index: bool) -> String {
    let json = |value: Option<usize>| value.map_or("null".to_owned(), |value| value.to_string());
    let line = |(index, &(operation, end)): (usize, &Entry)| {
        let Operation { client, key, action, outcome, times } = operations[operation];
        let fields = match (end, outcome, action) {
            (0, _, Action::Set(new)) => format!(r#""invoke","f":"set","value":{new}"#),
            (0, _, Action::Get) => r#""invoke","f":"get""#.to_owned(),
            (0, _, Action::Cas(old, new)) => format!(r#""invoke","f":"cas","value":[{old},{new}]"#),
            (0, _, Action::Sync) => r#""invoke","f":"sync""#.to_owned(),
            (_, Outcome::Fail, _) => r#""fail""#.to_owned(),
            (_, Outcome::Info, _) => r#""info""#.to_owned(),
            (_, Outcome::Ok(found), Action::Cas(old, _)) if found == Some(old) => {
                r#""ok","value":true"#.to_owned()
            }
            (_, Outcome::Ok(found), Action::Cas(..)) => {
                format!(r#""ok","value":false,"found":{}"#, json(found))
            }
            (_, Outcome::Ok(found), _) => format!(r#""ok","value":{}"#, json(found)),
        };
        let index = if has_index { format!(r#","index":{index}"#) } else { String::new() };
        format!("{{\"type\":{fields},\"process\":{client},\"key\":{key},\"time\":{}{index}}}\n", times[end])
    };
    entries.iter().enumerate().map(line).collect()
}
