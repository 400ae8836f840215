//! Helpers for the cross-crate tests, which find scenarios, record runs and compare recordings.

#[cfg(doctest)]
#[doc = include_str!("../../../docs/library.md")]
struct LibraryManual;

pub mod parsers;
#[cfg(feature = "stories")]
pub mod stories;

use playground::{Opened, Run};
use protocols::PROTOCOLS;
use scenario::{Line, Scenario};
use std::fmt::Write;
use std::path::{Path, PathBuf};
use test_files::list_files;

/// A scenario file from the repository.
#[derive(Clone, Debug)]
pub struct Case {
    /// The file name without its extension.
    pub name: String,
    /// The path to the file.
    pub path: PathBuf,
    /// The file's contents.
    pub text: String,
}

impl Case {
    /// Returns the path relative to the repository root, such as `tests/data/behaviours/raft/….scenario`.
    pub fn file(&self) -> String {
        let path = self.path.strip_prefix(root()).unwrap_or(&self.path);
        path.components().map(|part| part.as_os_str().to_string_lossy()).collect::<Vec<_>>().join("/")
    }

    /// Opens the scenario as a run.
    ///
    /// # Panics
    /// If the scenario can't be parsed.
    pub fn open(&self) -> Opened {
        PROTOCOLS.open_text(&self.text).unwrap_or_else(|error| panic!("{}: {error}", self.name))
    }
}

/// True during `npm run verify:full`. Otherwise, slow tests only try a sample.
pub fn is_campaign() -> bool {
    std::env::var("CAMPAIGN").is_ok_and(|how| how == "full")
}

/// The repository's root.
pub fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}

/// Returns every scenario under a folder, sorted by name.
///
/// # Panics
/// If the folder can't be read or contains no scenarios.
pub fn cases(folder: &str) -> Vec<Case> {
    let mut cases: Vec<Case> = list_files(root().join(folder), "scenario")
        .into_iter()
        .map(|path| {
            let text = std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path:?}: {error}"));
            let name = path.file_stem().map_or_default(|stem| stem.to_string_lossy().into_owned());
            Case { name, path, text }
        })
        .collect();
    assert!(!cases.is_empty(), "{folder} contains no scenarios");
    cases.sort_by(|a, b| a.name.cmp(&b.name));
    cases
}

/// Returns a run's trace up to the end of its script, followed by its final state.
pub fn record(run: &mut dyn Run) -> String {
    let end = run.ahead_to_script_end();
    let mut text = String::new();
    for line in run.lines(0, end) {
        text.push_str(line.trim_end());
        text.push('\n');
    }
    text.push('\n');
    text + &outcome(run, end)
}

fn outcome(run: &mut dyn Run, end: u32) -> String {
    run.seek(end);
    let frame = run.frame();
    let mut text = String::new();
    // Writing into a String cannot fail.
    for node in &frame.nodes {
        let log: Vec<String> = node.cells.iter().map(|cell| format!("{} {}", cell.mark, cell.text)).collect();
        let name = &node.name;
        let role = if node.up { node.role.as_ref() } else { "down" };
        let term = node.term;
        let commit = node.commit;
        let log = log.join(", ");
        let state = &node.state;
        let _ = writeln!(text, "{name} {role} {term}, commit {commit}, log [{log}], state {{{state}}}");
    }
    for client in &frame.clients {
        for op in &client.ops {
            let reply = if op.reply.is_empty() { String::new() } else { format!(": {}", op.reply) };
            let _ = writeln!(text, "{} {} {}{reply}", client.name, op.text, op.outcome);
        }
    }
    for (invariant, at, words) in run.violations() {
        let _ = writeln!(text, "broken {invariant} at {at}: {words}");
    }
    for (line, at, found) in run.failures() {
        let _ = writeln!(text, "failed step {} at {at}: {found}", line + 1);
    }
    let _ = writeln!(text, "fingerprint {:016x}", run.fingerprint(end));
    text
}

/// Summarises a run in one line: its fingerprint, the number of events in its script, and a trace checksum.
///
/// The fingerprint changes when the events do, and the checksum also changes when their wording does. The
/// checksum is 32-bit FNV-1a, which the JavaScript tests compute too.
pub fn summary(run: &mut dyn Run) -> String {
    summary_with(run, &|line| line)
}

/// Like [`summary`], but passes each trace line through `words` first.
pub fn summary_with(run: &mut dyn Run, words: &dyn Fn(String) -> String) -> String {
    let end = run.ahead_to_script_end();
    let lines = run.lines(0, end).into_iter().map(words);
    let bytes = lines.flat_map(|line| (line.trim_end().to_owned() + "\n").into_bytes());
    let sum = bytes.fold(0x811c_9dc5_u32, |sum, byte| (sum ^ u32::from(byte)).wrapping_mul(0x0100_0193));
    format!("{:016x} {end:>5} {sum:08x}", run.fingerprint(end))
}

/// Compares `found` with a file in the repository. If `UPDATE_GOLDEN` is set, updates the file first.
///
/// # Panics
/// If they differ.
pub fn assert_matches_golden(file: &str, found: &str, test: &str) {
    let path = root().join(file);
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        std::fs::write(&path, found).unwrap_or_else(|error| panic!("{file}: {error}"));
    }
    let wanted = std::fs::read_to_string(&path).unwrap_or_default();
    let difference = difference(&wanted, found).unwrap_or_default();
    let advice = format!(
        "if the new output is correct, record it with: UPDATE_GOLDEN=1 cargo test --test rust {test} -- --include-ignored"
    );
    assert!(difference.is_empty(), "{file}, {difference}{advice}");
}

/// Returns the same schedule with all of the protocol's rules on. Impossible actions are skipped and
/// expectations are removed.
pub fn with_all_rules(scenario: &Scenario) -> Scenario {
    let mut scenario = scenario.clone();
    scenario.config.off = protocol::RuleSet::default();
    scenario.lines.retain(|line| !matches!(line, Line::Expect(_) | Line::ExpectViolation(_)));
    for line in &mut scenario.lines {
        if let Line::Act { tolerant, .. } = line {
            *tolerant = true;
        }
    }
    scenario
}

/// Returns the run's deviations from its scenario: failed expectations, unexpected invariant violations, and
/// expected violations that didn't occur.
pub fn unexpected_results(run: &mut dyn Run) -> Vec<String> {
    run.ahead_to_script_end();
    let expected = run.expects_violations();
    let failures =
        run.failures().into_iter().map(|(line, at, found)| format!("step {} at {at}: {found}", line + 1));
    let broken = run.violations().into_iter();
    let unexpected = broken
        .filter(|_| expected.is_empty())
        .map(|(invariant, at, words)| format!("{invariant} broke at {at}: {words}"));
    failures.chain(unexpected).collect()
}

/// Returns the violations so far, except those caused by disk damage, which no protocol can prevent.
pub fn violations_by_servers(run: &dyn Run) -> Vec<(&'static str, String, String)> {
    run.violations().into_iter().filter(|(.., words)| !words.contains("a damaged ")).collect()
}

/// Returns the first differing line of two texts with some context, or `None` if they are equal.
pub fn difference(wanted: &str, found: &str) -> Option<String> {
    const AROUND: usize = 3;
    if wanted == found {
        return None;
    }
    let (wanted, found): (Vec<&str>, Vec<&str>) = (wanted.lines().collect(), found.lines().collect());
    let same = wanted.iter().zip(&found).take_while(|(a, b)| a == b).count();
    let mut text = format!("from line {} on:\n", same + 1);
    for line in &wanted[same.saturating_sub(AROUND)..same] {
        let _ = writeln!(text, "    {line}");
    }
    let after = |lines: &[&str], c: char, text: &mut String| {
        for line in lines.iter().skip(same).take(AROUND + 1) {
            let _ = writeln!(text, "  {c} {line}");
        }
    };
    after(&wanted, '-', &mut text);
    after(&found, '+', &mut text);
    Some(text)
}
