//! Catches leftovers from development: to-do markers, disabled tests, local paths and symbolic links.

use crate::sources::{Source, assert_no_findings, is_in, paths, pattern, root, sources};

const TEXT: [&str; 12] =
    [".rs", ".js", ".mjs", ".html", ".css", ".md", ".toml", ".json", ".svg", ".txt", ".scenario", "run"];

/// Returns true for text files, except for generated lock files and these lints, which contain the patterns
/// that they forbid.
fn is_text(path: &str) -> bool {
    is_in(path, "", &TEXT)
        && path != "package-lock.json"
        && !path.starts_with("tests/rust/repository-lints/src/")
}

fn hits(accepts: impl Fn(&str) -> bool, words: &str) -> Vec<String> {
    let word = pattern(words);
    let in_file = |source: &Source| -> Vec<String> {
        let found = source.lines().filter_map(|(n, line)| Some((n, word.find(line)?.as_str().trim())));
        found.map(|(n, hit)| source.at(n, format!("`{hit}`"))).collect()
    };
    sources(accepts).iter().flat_map(in_file).collect()
}

#[test]
fn sources_have_no_todo_markers() {
    assert_no_findings(
        &hits(is_text, r"\b(TODO|FIXME|XXX|HACK)\b"),
        "do it now, or open an issue and remove the marker",
    );
}

#[test]
fn only_slow_tests_and_campaigns_are_ignored() {
    const SLOW: &str = r#"#[ignore = "slow"]"#;
    let is_campaign = |path: &str| path.ends_with("/campaigns.rs");
    let is_other = |path: &str| is_in(path, "", &[".rs"]) && is_text(path) && !is_campaign(path);

    let mut disabled = hits(is_other, r"#\[ignore.*");
    disabled.retain(|hit| !hit.contains(SLOW));
    assert_no_findings(
        &disabled,
        &format!("fix or remove the test, or mark it `{SLOW}` if it belongs in the slow tier"),
    );

    assert_no_findings(
        &hits(is_campaign, &regex::escape(SLOW)),
        "move the test, because the slow tier skips campaigns.rs",
    );
}

/// Biome's `noSkippedTests` misses `test.todo`, and Playwright tests that have tags.
#[test]
fn no_test_is_skipped_in_javascript() {
    let scripts = |path: &str| is_in(path, "", &[".test.js", ".spec.js"]);
    assert_no_findings(
        &hits(scripts, r"\b(test|it|describe)\.(skip|fixme|todo)\("),
        "fix or remove the test",
    );
}

#[test]
fn sources_have_no_machine_specific_paths() {
    let found = hits(is_text, r#"(^|[\s"'(=`:])/(work|root|home|Users)\b/?"#);
    assert_no_findings(&found, "use paths relative to the repository root");
}

#[test]
fn no_file_is_a_symbolic_link() {
    let links = paths().into_iter().filter(|path| root().join(path).is_symlink());
    let findings: Vec<String> = links.map(|path| format!("{path}:1: a symbolic link")).collect();
    assert_no_findings(
        &findings,
        "refer to the file itself, because Git for Windows checks a link out as a text file",
    );
}
