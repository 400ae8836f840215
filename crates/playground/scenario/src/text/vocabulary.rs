//! The keywords of the language, with the descriptions that the editor shows next to completions.

use protocol::ProtocolSpec;

/// A keyword and its description.
pub(super) type Word = (&'static str, &'static str);

/// The keywords that start a setting.
pub(super) const SETTINGS: [Word; 22] = [
    ("title", "the title of the run, in quotes"),
    ("protocol", "the protocol that the servers run"),
    ("servers", "the number of servers"),
    ("clients", "the number of clients"),
    ("seed", "the random seed"),
    ("option", "sets a protocol option"),
    ("without", "switches off one of the protocol's rules"),
    ("with", "adds a rule that the protocol doesn't have"),
    ("network", "the latency and faults of every link"),
    ("link", "the latency and faults of one link"),
    ("disk", "how long a write takes"),
    ("client-timeout", "how long a client waits before retrying"),
    ("client-retries", "how many times a client retries"),
    ("auto-retry", "whether a client retries by itself after a timeout"),
    ("open", "the time at which the run opens"),
    ("preset", "the initial contents of a server's disk"),
    ("consensus", "the version of this language"),
    ("compare", "other protocols to compare with this one"),
    ("engine", "the engine version to run with"),
    ("members", "the initial members of the cluster"),
    ("twin", "makes a program's server lie, by running a second copy of it"),
    ("names", "what to call the servers on screen"),
];

/// The keywords that start a script line other than an action.
pub(super) const LINES: [Word; 15] = [
    ("caption", "shows a caption"),
    ("stop", "pauses the story until the user continues"),
    ("ask", "asks a question that the run will answer"),
    ("answer", "a possible answer to the question above"),
    ("goal", "gives the user a task"),
    ("invite", "shows a button and waits for the user to press it"),
    ("replay", "plays the story's schedule in its restored ending"),
    ("look", "highlights something"),
    ("expect", "checks that a condition holds now"),
    ("run", "runs for a duration"),
    ("at", "runs until a given time"),
    ("until", "runs until a condition holds"),
    ("try", "performs an action that is allowed to fail"),
    ("leave", "marks where the user left the story"),
    ("rival", "starts a second run to compare with this one"),
];

/// The keywords that start an action.
const ACTIONS: [Word; 29] = [
    ("submit", "submits a client request"),
    ("retry", "resends a request whose outcome is unknown"),
    ("switch", "switches automatic retries on or off"),
    ("crash", "crashes a server, losing anything that isn't on disk"),
    ("restart", "restarts a crashed server"),
    ("pause", "pauses a server without losing any state"),
    ("resume", "resumes a paused server"),
    ("sync", "flushes a server's pending writes to disk"),
    ("disk", "makes a server's disk slow down, hang or recover"),
    ("damage", "corrupts an entry on a server's disk"),
    ("wipe", "crashes a server and erases its disk"),
    ("snapshot", "makes a server take a snapshot"),
    ("clock", "changes the rate or time of a server's clock"),
    ("cut", "cuts a link"),
    ("restore", "restores a cut link"),
    ("partition", "splits the network into groups"),
    ("heal", "restores all links"),
    ("network", "changes the latency and faults of links"),
    ("fire", "fires a server's timer now"),
    ("hold", "holds back messages or timers"),
    ("release", "releases held messages or timers"),
    ("deliver", "delivers a message now"),
    ("drop", "drops a message"),
    ("duplicate", "duplicates a message"),
    ("delay", "delays a message"),
    ("transfer", "transfers leadership to another server"),
    ("add", "adds a server to the cluster"),
    ("remove", "removes a server from the cluster"),
    ("reconfigure", "replaces the cluster's membership"),
];

/// The spellings that stored scenarios may have, and the keywords they stand for. They are neither offered nor printed.
const ALIASES: [(&str, &str); 2] = [("mend", "restore"), ("beside", "compare")];

/// Words that people are likely to try, each with the keyword to suggest instead.
const SYNONYMS: [(&str, &str); 35] = [
    ("wait", "run"),
    ("sleep", "run"),
    ("advance", "run"),
    ("kill", "crash"),
    ("fail", "crash"),
    ("start", "restart"),
    ("recover", "restart"),
    ("reboot", "restart"),
    ("freeze", "pause"),
    ("unpause", "resume"),
    ("disconnect", "cut"),
    ("isolate", "partition"),
    ("split", "partition"),
    ("connect", "restore"),
    ("reconnect", "restore"),
    ("join", "heal"),
    ("repair", "heal"),
    ("send", "submit"),
    ("write", "submit"),
    ("read", "submit"),
    ("set", "submit"),
    ("get", "submit"),
    ("lose", "drop"),
    ("timeout", "fire"),
    ("assert", "expect"),
    ("check", "expect"),
    ("verify", "expect"),
    ("say", "caption"),
    ("text", "caption"),
    ("note", "caption"),
    ("question", "ask"),
    ("nodes", "servers"),
    ("replicas", "servers"),
    ("disable", "without"),
    ("enable", "with"),
];

/// Returns every word that can start a line, including aliases.
pub(super) fn keywords() -> Vec<&'static str> {
    LINES.iter().chain(&ACTIONS).chain(&SETTINGS).chain(&ALIASES).map(|(word, _)| *word).collect()
}

/// Whether a protocol can carry out the lines that start with a keyword. Only those keywords are suggested.
pub(super) fn is_supported(keyword: &str, spec: &ProtocolSpec) -> bool {
    match keyword {
        "damage" => spec.no_damage.is_empty(),
        "snapshot" => spec.no_snapshot.is_empty(),
        "transfer" => spec.no_transfer.is_empty(),
        "add" | "remove" | "reconfigure" | "members" => spec.no_members.is_empty(),
        "preset" => spec.presets.is_some(),
        "twin" => spec.is_program(),
        _ => true,
    }
}

/// Returns the keywords of the actions that a protocol supports.
pub(super) fn actions(spec: &ProtocolSpec) -> impl Iterator<Item = Word> {
    ACTIONS.into_iter().filter(|(word, _)| is_supported(word, spec))
}

/// Resolves an alias to its keyword. Any other word is returned unchanged.
pub(super) fn canonical(word: &str) -> &str {
    ALIASES.iter().find(|(alias, _)| *alias == word).map_or(word, |(_, keyword)| keyword)
}

/// Returns the keyword to suggest for a synonym.
pub(super) fn keyword_for_synonym(word: &str) -> Option<&'static str> {
    SYNONYMS.iter().find(|(other, _)| other.eq_ignore_ascii_case(word)).map(|(_, ours)| *ours)
}
