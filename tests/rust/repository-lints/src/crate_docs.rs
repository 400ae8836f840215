//! Checks that every crate starts with docs that explain its purpose, its main idea and what it leaves out.

use crate::crates::{FOLDERS, manifests, protocols};
use crate::sources::{assert_no_findings, pattern, read};

/// Returns the path of a crate's root file and its leading `//!` lines.
fn crate_docs(name: &str) -> (String, Vec<String>) {
    let folder = &FOLDERS[name];
    let candidates = ["lib.rs", "main.rs"].map(|file| format!("{folder}/src/{file}"));
    let found = candidates.into_iter().find_map(|path| read(&path).map(|text| (path, text)));
    let (path, text) = found.unwrap_or_else(|| panic!("{folder} has neither lib.rs nor main.rs"));
    let lines = text.lines().take_while(|line| line.starts_with("//!")).map(str::to_owned).collect();
    (path, lines)
}

#[test]
fn every_crate_begins_with_a_description() {
    let undescribed =
        manifests().into_keys().map(|name| crate_docs(&name)).filter(|(_, lines)| lines.is_empty());
    let findings: Vec<String> = undescribed.map(|(path, _)| format!("{path}:1: no `//!` comment")).collect();
    assert_no_findings(
        &findings,
        "explain what the crate is for, its main idea, and where a newcomer should start reading",
    );
}

#[test]
fn every_protocol_says_what_it_left_out() {
    let heading = pattern(r"^//!\s*#+ (Left out|Not implemented)");
    let silent = |name: &String| !crate_docs(name).1.iter().any(|line| heading.is_match(line));
    let findings: Vec<String> =
        protocols().into_iter().filter(silent).map(|name| format!("{}:1", crate_docs(&name).0)).collect();
    assert_no_findings(
        &findings,
        "add a `# Not implemented` section to the crate docs, listing the parts of the paper that aren't implemented",
    );
}
