//! Catches tests that nothing runs. Cargo, Vitest and Playwright all leave such a test out without a word.

use crate::crates::{FOLDERS, manifest};
use crate::sources::{Source, assert_no_findings, is_in, paths, pattern, read, sources};

/// The crates that `npm test` names in checks of their own, because plain `cargo test` leaves them out.
const NAMED_BY_A_CHECK: [&str; 2] = ["tests/rust/repository-lints", "tests/support/types"];

/// Returns the Rust files that define tests.
fn files_with_tests() -> Vec<Source> {
    let test = pattern(r"(?m)^\s*(#\[test\]|proptest! \{)");
    let mut files = sources(|path| path.ends_with(".rs"));
    files.retain(|source| test.is_match(&source.text));
    files
}

/// Returns the folder of the crate that a file belongs to.
fn crate_of(path: &str) -> &str {
    let mut folders = path.rmatch_indices('/').map(|(at, _)| &path[..at]);
    folders.find(|folder| read(&format!("{folder}/Cargo.toml")).is_some()).expect("the file is in a crate")
}

/// Returns true if a crate switches off `test` or `doctest` for its library or its program.
fn switches_off(folder: &str, setting: &str) -> bool {
    let manifest = manifest(folder);
    let target = manifest.get("lib").or_else(|| manifest.get("bin")?.get(0));
    target.and_then(|target| target.get(setting)?.as_bool()) == Some(false)
}

/// Returns true if a file is compiled into its crate's library or program, as opposed to a separate test.
fn is_crate_source(path: &str) -> bool {
    let folder = crate_of(path);
    let manifest = manifest(folder);
    let root = manifest.get("lib").and_then(|lib| lib.get("path")?.as_str()).unwrap_or("src/lib.rs");
    let (source_folder, _) = root.rsplit_once('/').unwrap_or_default();
    path.starts_with(&format!("{folder}/{source_folder}"))
}

/// Returns true if a check runs the tests of this crate.
fn is_tested(folder: &str) -> bool {
    let workspace = manifest(".");
    let members = workspace["workspace"]["default-members"].as_array().expect("it's a list");
    let covers =
        |member: &str| member.strip_suffix('*').map_or(member == folder, |parent| folder.starts_with(parent));
    NAMED_BY_A_CHECK.contains(&folder) || members.iter().filter_map(toml::Value::as_str).any(covers)
}

#[test]
fn every_rust_test_is_in_a_target_that_is_tested() {
    let is_run = |path: &str| {
        let folder = crate_of(path);
        is_tested(folder) && !(is_crate_source(path) && switches_off(folder, "test"))
    };

    let unrun = files_with_tests().into_iter().filter(|source| !is_run(&source.path));
    let findings: Vec<String> = unrun.map(|source| source.at(1, "its tests never run")).collect();
    assert_no_findings(
        &findings,
        "remove `test = false` from the crate, or add the crate to `default-members`",
    );
}

#[test]
fn every_doc_example_is_in_a_crate_that_runs_them() {
    // A fence without a language holds Rust. Matching whole blocks keeps closing fences from counting as one.
    let block = pattern(r"(?s)//[/!] ```(\w*)\n.*?```");
    let has_example =
        |source: &Source| block.captures_iter(&source.text).any(|found| ["", "rust"].contains(&&found[1]));
    let is_run = |path: &str| is_tested(crate_of(path)) && !switches_off(crate_of(path), "doctest");

    let files = sources(|path| is_in(path, "crates/", &[".rs"]));
    let unrun = files.iter().filter(|source| has_example(source) && !is_run(&source.path));
    let findings: Vec<String> = unrun.map(|source| source.at(1, "its example never runs")).collect();
    assert_no_findings(&findings, "remove `doctest = false` from the crate, or mark the block as `text`");
}

/// Returns true for an example with `test = true`. Cargo only builds the others.
fn is_tested_example(path: &str) -> bool {
    let folder = crate_of(path);
    let manifest = manifest(folder);
    let examples = manifest.get("example").and_then(toml::Value::as_array).into_iter().flatten();

    let tested = examples.filter(|example| example.get("test").and_then(toml::Value::as_bool) == Some(true));
    let mut names = tested.filter_map(|example| example["name"].as_str());
    names.any(|name| path == format!("{folder}/examples/{name}.rs"))
}

/// Returns true if a file is the root of a test target, or a chain of `mod` lines leads to it from one.
fn is_compiled(path: &str) -> bool {
    let module = path.trim_end_matches(".rs").trim_end_matches("/mod");
    let (parent, name) = module.rsplit_once('/').unwrap_or_default();
    if ["lib", "main"].contains(&name)
        || parent == format!("{}/tests", crate_of(path))
        || is_tested_example(path)
    {
        return true;
    }

    let declaration = pattern(&format!(r"(?m)^(pub\S* )?mod {name};"));
    let declares = |file: &String| read(file).is_some_and(|text| declaration.is_match(&text));
    let parents = [".rs", "/mod.rs", "/lib.rs", "/main.rs"].map(|ending| format!("{parent}{ending}"));
    parents.iter().any(|file| declares(file) && is_compiled(file))
}

#[test]
fn every_rust_file_with_tests_is_declared_as_a_module() {
    let undeclared = files_with_tests().into_iter().filter(|source| !is_compiled(&source.path));
    let findings: Vec<String> = undeclared.map(|source| source.at(1, "it's never compiled")).collect();
    assert_no_findings(&findings, "add a `mod` line for the file, or `test = true` for an example");
}

#[test]
fn every_javascript_test_is_where_its_runner_looks() {
    let is_test = pattern(r"\.(test|spec)\.[cm]?[jt]s$");
    let is_run = |path: &str| {
        is_in(path, "www/", &[".test.js"])
            || is_in(path, "tests/javascript/", &[".test.js"])
            || is_in(path, "tests/browser/", &[".spec.js"])
            || path == "tests/browser/webkit/smoke.test.js"
    };

    let unrun = paths().into_iter().filter(|path| is_test.is_match(path) && !is_run(path));
    let findings: Vec<String> = unrun.map(|path| format!("{path}:1: its tests never run")).collect();
    assert_no_findings(
        &findings,
        "use NAME.test.js in www or tests/javascript, or NAME.spec.js in tests/browser",
    );
}

/// Cargo compiles a crate a second time for its unit tests, even if it has none. For the registry, which
/// instantiates all the generic code for each protocol, that wastes a minute of CPU time.
#[test]
fn a_crate_without_unit_tests_is_compiled_once() {
    let files = files_with_tests();
    let has_tests =
        |folder: &str| files.iter().any(|source| source.path.starts_with(&format!("{folder}/src/")));

    let wasteful = FOLDERS.values().filter(|folder| !has_tests(folder) && !switches_off(folder, "test"));
    let findings: Vec<String> =
        wasteful.map(|folder| format!("{folder}/Cargo.toml:1: no unit tests")).collect();
    assert_no_findings(&findings, "set `test = false` for the crate");
}
