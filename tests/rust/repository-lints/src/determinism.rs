//! A scenario must produce the same trace on every machine, so the engine can't depend on unseeded randomness
//! or floating-point rounding. Hash maps and wall clocks are banned in `clippy.toml`.

use crate::crates::{engine, is_source_of};
use crate::sources::{Source, assert_no_findings, is_comment, pattern, sources};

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
fn the_engine_has_no_unseeded_randomness() {
    let found = findings(r"\bthread_rng\b|\bOsRng\b|\bgetrandom\b", false);
    assert_no_findings(&found, "take randomness from a stream keyed by the seed");
}

#[test]
fn the_engine_has_no_floats() {
    let found = findings(r"\b(f32|f64)\b|\d_?f(32|64)\b", true);
    assert_no_findings(
        &found,
        "use integer units (microseconds, millionths), or end the line with `// tidy: float ` and the reason",
    );
}
