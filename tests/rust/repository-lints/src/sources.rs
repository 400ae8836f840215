//! Helpers that list and read the repository's files, and report lint failures.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use regex::Regex;

/// A text file in the repository.
pub(crate) struct Source {
    /// Relative to the repository root, with `/` as the separator.
    pub(crate) path: String,
    pub(crate) text: String,
}

pub(crate) fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..")
}

/// Returns all tracked files, plus untracked files that git doesn't ignore.
pub(crate) fn paths() -> Vec<String> {
    let listed = Command::new("git")
        .args(["ls-files", "--cached", "--others", "--exclude-standard"])
        .current_dir(root())
        .output()
        .expect("git must be available: the lints need a git checkout");
    assert!(listed.status.success(), "{}", String::from_utf8_lossy(&listed.stderr));
    let text = String::from_utf8(listed.stdout).expect("file names are UTF-8");
    let mut paths: Vec<String> =
        text.lines().filter(|path| root().join(path).is_file()).map(str::to_owned).collect();
    paths.sort();
    paths.dedup();
    paths
}

/// Reads the files whose paths pass the filter, skipping any that aren't UTF-8.
pub(crate) fn sources(accepts: impl Fn(&str) -> bool) -> Vec<Source> {
    let chosen = paths().into_iter().filter(|path| accepts(path));
    chosen.filter_map(|path| Some(Source { text: read(&path)?, path })).collect()
}

/// Reads a file. Returns `None` if it's missing or isn't UTF-8.
pub(crate) fn read(path: &str) -> Option<String> {
    std::fs::read_to_string(root().join(path)).ok()
}

/// Returns true if the path is in `folder` and ends with one of `extensions`.
pub(crate) fn is_in(path: &str, folder: &str, extensions: &[&str]) -> bool {
    path.starts_with(folder) && extensions.iter().any(|extension| path.ends_with(extension))
}

/// Returns true for the page's source files, excluding lessons, example programs, the npm package's CLI, tests and build output.
pub(crate) fn is_page(path: &str) -> bool {
    let is_other = [
        "www/lessons/",
        "www/package/",
        "www/workshop/cli/",
        "www/workshop/examples/",
        "www/workshop/stages/",
        "www/wasm/",
        "www/dist/",
    ]
    .iter()
    .any(|folder| path.starts_with(folder));
    is_in(path, "www/", &[".js", ".html", ".css"]) && !is_other && !path.ends_with(".test.js")
}

impl Source {
    /// Returns the numbered lines before the module of unit tests. Clippy's `items_after_test_module` ensures that
    /// nothing follows that module.
    pub(crate) fn shipped_lines(&self) -> impl Iterator<Item = (usize, &str)> {
        self.lines().take_while(|(_, line)| *line != "mod tests {")
    }

    pub(crate) fn lines(&self) -> impl Iterator<Item = (usize, &str)> {
        self.text.lines().enumerate().map(|(n, line)| (n + 1, line))
    }

    /// Returns the numbered lines of a Markdown file that are outside its code blocks.
    pub(crate) fn prose(&self) -> impl Iterator<Item = (usize, &str)> {
        let mut is_code = false;
        self.lines().filter(move |(_, line)| {
            is_code ^= line.trim_start().starts_with("```");
            !is_code
        })
    }

    /// Returns the path from the repository's root of a path that is relative to this file.
    pub(crate) fn resolve(&self, relative: &str) -> String {
        let mut resolved: Vec<&str> = self.path.split('/').collect();
        resolved.pop();

        for part in relative.split('/') {
            match part {
                "." | "" => {}
                ".." => drop(resolved.pop()),
                name => resolved.push(name),
            }
        }
        resolved.join("/")
    }

    /// Formats a finding as `path:line: what`.
    pub(crate) fn at(&self, line: usize, what: impl std::fmt::Display) -> String {
        format!("{}:{line}: {what}", self.path)
    }
}

/// Returns true if a Rust or JavaScript line contains only a comment.
pub(crate) fn is_comment(line: &str) -> bool {
    let line = line.trim_start();
    line.starts_with("//") || line.starts_with("/*") || line.starts_with("* ") || line == "*/" || line == "*"
}

/// Compiles a hard-coded regex, and panics if it's invalid.
pub(crate) fn pattern(text: &str) -> Regex {
    // Use ASCII word boundaries. Unicode ones are many times slower on any line with a non-ASCII character.
    Regex::new(&text.replace(r"\b", r"(?-u:\b)")).unwrap_or_else(|error| panic!("{error}"))
}

/// Asserts that there are no findings. The failure message lists them all, followed by the advice.
#[track_caller]
pub(crate) fn assert_no_findings(findings: &[String], advice: &str) {
    let mut report = String::new();
    for finding in findings {
        let _ = write!(report, "\n  {finding}");
    }
    assert!(findings.is_empty(), "{} found:{report}\n→ {advice}", findings.len());
}

#[test]
fn code_after_a_test_only_item_is_still_checked() {
    let text =
        "#[cfg(test)]\nfn helper() {}\nfn shipped() {}\n#[cfg(test)]\nmod tests {\n    fn case() {}\n}";
    let source = Source { path: "x.rs".to_owned(), text: text.to_owned() };
    let is_checked = |name| source.shipped_lines().any(|(_, line)| line.contains(name));

    assert!(is_checked("shipped"));
    assert!(!is_checked("case"));
}
