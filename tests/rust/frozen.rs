//! Frozen links: once a link has been shared, it must replay the same run forever.
//!
//! `tests/data/frozen/links/links.txt` lists such links, each with the result that it gave when it was created.
//! **Entries are only ever added, never changed or removed.** To add some, name a folder of scenarios:
//!
//! ```text
//! FREEZE=www/lessons cargo test --test rust frozen -- --ignored
//! ```
//!
//! Scenarios that already have an entry are skipped. `FREEZE_AS=text` adds them as `#text=` links, and
//! `FREEZE_AS=moment` as links to the middle of the run, past the first step there.
//!
//! Wherever the engine keeps an earlier version's behaviour, a link must depend on it. Give its scenario an `engine`
//! line with the last version that behaved that way, and check that this test fails if you ignore the flag.

use protocol::ProtocolSpec;
use protocols::PROTOCOLS;
use scenario::link;
use std::collections::BTreeSet;
use std::fmt::Write;
use tests::{Case, assert_matches_golden, cases, root, summary_with};

const FILE: &str = "tests/data/frozen/links/links.txt";
const PLACES: &str = "tests/data/frozen/links/places.txt";

/// A link and the result that it gave when it was frozen.
struct Frozen {
    name: String,
    link: String,
    gave: String,
}

fn read() -> String {
    std::fs::read_to_string(root().join(FILE)).unwrap_or_default()
}

/// Parses the entries, which are separated by blank lines. Each has a name, a link and a two-line result.
/// Blocks starting with `#` are comments.
fn frozen() -> Vec<Frozen> {
    let text = read();
    let entries = text.split("\n\n").filter(|entry| !entry.starts_with('#'));
    let entry = |entry: &str| {
        let (name, rest) = entry.split_once('\n').unwrap_or_else(|| panic!("no link: {entry}"));
        let (link, gave) = rest.split_once('\n').unwrap_or_else(|| panic!("no recorded result: {entry}"));
        Frozen { name: name.to_owned(), link: link.to_owned(), gave: gave.trim_end().to_owned() }
    };
    entries.map(entry).collect()
}

/// Returns a link's result: a one-line summary of the run and where it opens, followed by the last line of
/// its trace.
fn result_of(fragment: &str) -> String {
    let mut opened = PROTOCOLS.open_link(fragment).unwrap_or_else(|error| panic!("{fragment}: {error}"));
    assert_eq!(opened.differs, None, "{fragment}");
    let opens =
        opened.open_at.map_or("start".to_owned(), |open| format!("{} at {} us", open.position, open.at));
    let run = opened.run.as_mut();
    let summary = summary_with(run, &in_original_format);
    let end = run.ahead_to_script_end();
    let last = in_original_format(run.lines(end.saturating_sub(1), 1).concat());
    format!("{summary}, opens at {opens}\n{}", last.trim_end())
}

/// Converts a trace line to the format in use when the first links were frozen. Events were numbered from 0,
/// changes didn't name their endpoint, and neither channels nor losses during `deliver all` were mentioned.
fn in_original_format(line: String) -> String {
    let (number, rest) = line.split_at(5);
    let line = format!("{:>5}{rest}", number.trim().parse::<u32>().expect("a number") - 1);
    let line =
        match line.split_once(" do lose ").and_then(|(head, lost)| Some((head, lost.split_once(')')?.1))) {
            Some((head, changes)) => format!("{head} do {changes}"),
            None => line,
        };
    let line = line.replace("(the channel has closed)", "(the link is cut)");
    let Some((what, changes)) = line.rsplit_once(" -> ") else { return line };
    let mut merged: Vec<String> = Vec::new();
    for change in changes.split("; ").map(without_endpoint) {
        let send = change.strip_prefix("send ").and_then(|send| send.split_once(" to "));
        match (send, merged.last_mut()) {
            (Some((kind, to)), Some(last)) if last.starts_with(&format!("send {kind} to ")) => {
                *last += &format!(" {to}");
            }
            _ => merged.push(change.to_owned()),
        }
    }
    format!("{what} -> {}", merged.join("; "))
}

/// Removes the endpoint from a change, except in `n1 up`. The text after the arrow in a `submit` names a
/// server rather than a change, so it is kept too.
fn without_endpoint(change: &str) -> &str {
    const OPERATIONS: [&str; 6] = ["set", "get", "append", "cas", "incr", "sync"];
    let Some((place, rest)) = change.split_once(' ') else { return change };
    let is_place = place.len() > 1 && place[1..].bytes().all(|byte| byte.is_ascii_digit());
    let word = rest.split(' ').next().unwrap_or_default();
    let is_server = is_place && place.starts_with('n') && word != "up" && !OPERATIONS.contains(&word);
    if is_server || is_place && place.starts_with('c') { rest } else { change }
}

/// Creates a link to a scenario in the requested form.
fn create_link(case: &Case, form: &str) -> String {
    let mut run = case.open().run;
    match form {
        "text" => link::text_fragment(&case.text),
        "moment" => {
            let end = run.ahead_to_script_end();
            run.seek(end / 2);
            run.pass(1);
            run.link(true).unwrap_or_else(|error| panic!("{}: {error}", case.name))
        }
        _ => run.link(false).unwrap_or_else(|error| panic!("{}: {error}", case.name)),
    }
}

/// Appends entries for the scenarios that `FREEZE` names.
fn freeze(folder: &str) {
    let form = std::env::var("FREEZE_AS").unwrap_or_default();
    let known: BTreeSet<String> = frozen().into_iter().map(|entry| entry.name).collect();
    let mut text = read().trim_end().to_owned();
    for case in cases(folder) {
        let name = [&case.name, form.as_str()].join(" ").trim_end().to_owned();
        if !known.contains(&name) {
            let link = create_link(&case, &form);
            let _ = write!(text, "\n\n{name}\n{link}\n{}", result_of(&link));
        }
    }
    std::fs::write(root().join(FILE), text + "\n").unwrap_or_else(|error| panic!("{error}"));
}

#[test]
#[ignore = "slow"]
fn every_frozen_link_still_plays_the_same_run() {
    if let Some(folder) = std::env::var_os("FREEZE") {
        freeze(&folder.to_string_lossy());
    }
    let entries = frozen();
    assert!(entries.len() >= 30, "links are never removed");
    for entry in entries {
        assert_eq!(result_of(&entry.link), entry.gave, "{}: {}", entry.name, entry.link);
    }
}

#[test]
fn entry_names_are_unique() {
    let mut seen = BTreeSet::new();
    for entry in frozen() {
        assert!(seen.insert(entry.name.clone()), "{} appears twice", entry.name);
    }
}

/// Returns the unquoted words in a scenario's text.
fn words(text: &str) -> BTreeSet<String> {
    let text = text.replace("<->", " <-> ");
    let quoted = text.split('"').step_by(2); // every other piece is inside quotes
    let split = |piece: &str| {
        let of_word = |c: char| c.is_alphanumeric() || "-_<>=!|*".contains(c);
        piece.split(move |c| !of_word(c)).map(str::to_owned).collect::<Vec<_>>()
    };
    quoted.flat_map(split).collect()
}

#[test]
#[ignore = "slow"]
fn the_frozen_links_cover_the_whole_scenario_language() {
    const SETTINGS: &str = "title protocol compare raft paxos servers clients seed option without network link latency jitter \
                            loss duplicate reorder disk explicit client-timeout client-retries";
    const LINES: &str = "run at until within deliver all caption stop ask answer goal moves look entry message panel \
                         expect violation try leave open past";
    const ACTIONS: &str = "submit set get append cas incr crash restart pause resume sync wipe clock cut restore partition \
                           heal fire hold release messages timers drop delay by transfer -> <-> | * leader follower last-crashed";
    const CONDITIONS: &str = "and or not == != < <= > >= true false none role term commit applied last up log kv ops op \
                              outcome reply inflight sent delivered lost leaders elections wins violations holds \
                              violated stalled always never";
    let mut said = BTreeSet::new();
    let mut forms = BTreeSet::new();
    let mut slugs = 0;
    for entry in frozen() {
        let opened = PROTOCOLS.open_link(&entry.link).expect("it was opened before");
        let scenario = opened.run.scenario();
        said.extend(words(&opened.run.text()));
        forms.insert((entry.link.starts_with("text="), scenario.open_at.is_some()));
        slugs += usize::from(entry.link.contains('.') && !entry.link.starts_with("text="));
    }
    let wanted = [SETTINGS, LINES, ACTIONS, CONDITIONS];
    let missing: Vec<_> = wanted
        .iter()
        .flat_map(|words| words.split_whitespace())
        .filter(|word| !said.contains(*word))
        .collect();
    assert!(missing.is_empty(), "no frozen link uses: {missing:?}");
    assert!(
        forms.len() >= 3 && slugs > 0,
        "links, links to a moment, and texts: {forms:?}; with words: {slugs}"
    );
}

/// Returns the lists of a protocol that links refer to by index.
fn lists(spec: &ProtocolSpec) -> [(&'static str, Vec<&'static str>); 5] {
    [
        ("rules", spec.rules.iter().map(|rule| rule.key).collect()),
        ("options", spec.options.iter().map(|option| option.key).collect()),
        ("promises", spec.promises.iter().map(|invariant| invariant.key).collect()),
        ("timers", spec.timers.iter().map(|timer| timer.key).collect()),
        ("messages", spec.kinds.iter().map(|kind| kind.name).collect()),
    ]
}

/// Links refer to rules, options, invariants, timers and message kinds by index, so these lists can only grow
/// at the end. Otherwise an old link could switch off the wrong rule. `UPDATE_GOLDEN=1` records additions.
#[test]
fn lists_that_links_index_into_only_grow_at_the_end() {
    let frozen = std::fs::read_to_string(root().join(PLACES)).unwrap_or_default();
    let mut now = String::new();
    for spec in PROTOCOLS.specs() {
        for (list, keys) in lists(spec) {
            let name = format!("{} {list}:", spec.key);
            let old = frozen.lines().find_map(|line| line.strip_prefix(&name)).unwrap_or_default();
            let kept = old.split_whitespace().zip(&keys).all(|(old, new)| old == *new);
            let gone = old.split_whitespace().count() > keys.len();
            assert!(kept && !gone, "{name} items can only be added at the end. The list was{old}");
            writeln!(now, "{name} {}", keys.join(" ")).expect("writing to a string can't fail");
        }
    }
    assert_matches_golden(PLACES, &now, "frozen");
}
