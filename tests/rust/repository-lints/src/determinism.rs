//! A scenario must produce the same trace on every machine, so the engine can't depend on the wall clock,
//! hash map order or floating-point rounding.

use crate::crates::{engine, is_source_of};
use crate::sources::{Source, is_comment, none, pattern, sources};

/// A comment that permits a float on the same line or the next one. The reason follows the marker.
const ALLOWED: &str = "// tidy: float ";

fn findings(words: &str, allows_floats: bool) -> Vec<String> {
    let word = pattern(words);
    let in_file = |source: &Source| {
        let mut before = "";
        let mut found = Vec::new();
        for (n, line) in source.shipped_lines() {
            let excused = allows_floats && (line.contains(ALLOWED) || before.contains(ALLOWED));
            if let Some(hit) = word.find(line).filter(|_| !is_comment(line) && !excused) {
                found.push(source.at(n, format!("`{}`", hit.as_str())));
            }
            before = line;
        }
        found
    };
    let engine = engine();
    let in_engine = |path: &str| engine.iter().any(|name| is_source_of(path, name));
    sources(in_engine).iter().flat_map(in_file).collect()
}

#[test]
fn the_engine_has_no_hash_order() {
    let found = findings(r"\b(HashMap|HashSet|RandomState)\b", false);
    none(&found, "use BTreeMap, BTreeSet or a sorted Vec: iteration order must be the same in every run");
}

#[test]
fn the_engine_has_no_wall_clock_or_unseeded_randomness() {
    let found = findings(r"\bInstant::now\b|\bSystemTime\b|\bthread_rng\b|\bOsRng\b|\bgetrandom\b", false);
    none(&found, "take simulated time from the caller, and randomness from a stream keyed by the seed");
}

#[test]
fn the_engine_has_no_floats() {
    let found = findings(r"\b(f32|f64)\b|\d_?f(32|64)\b", true);
    none(
        &found,
        "use integer units (microseconds, millionths), or end the line with `// tidy: float ` and the reason",
    );
}
