//! Limits the length of functions and the size of files.

use regex::Regex;

use crate::sources::{Source, is_comment, is_in, none, paths, pattern, read, root, sources};

const FUNCTION_LINES: usize = 70;
const FILE_BYTES: u64 = 400_000;

/// Matches the first line of a function.
fn opening() -> Regex {
    pattern(r"^\s*(pub(\([a-z: ]+\))? )?(const |async |unsafe )*fn \w+")
}

/// Returns the starting line and length of each function in a formatted Rust file. As in Clippy, the length
/// counts the body without blank lines or comments. The body ends at the first `}` that has the same
/// indentation as the `fn`.
fn functions(source: &Source, opening: &Regex) -> Vec<(usize, usize)> {
    let lines: Vec<&str> = source.text.lines().collect();
    let starts = (0..lines.len()).filter(|&n| opening.is_match(lines[n]));
    starts.filter_map(|start| Some((start + 1, body(&lines[start..])?))).collect()
}

/// Counts the lines of code in the function that starts at `lines[0]`. Returns `None` for a declaration or a
/// one-line function.
fn body(lines: &[&str]) -> Option<usize> {
    let indent = lines[0].len() - lines[0].trim_start().len();
    let opens = lines.iter().position(|line| line.ends_with(['{', ';', '}']))?;
    let closes = |line: &&str| line.trim_start() == "}" && line.len() == indent + 1;
    let length = lines[opens].ends_with('{').then(|| lines[opens..].iter().position(closes))??;
    Some(
        lines[opens + 1..opens + length]
            .iter()
            .filter(|line| !line.trim().is_empty() && !is_comment(line))
            .count(),
    )
}

#[test]
fn no_rust_function_is_longer_than_a_screen() {
    let rust = |path: &str| is_in(path, "crates/", &[".rs"]) || is_in(path, "tests/", &[".rs"]);
    let opening = opening();
    let mut findings = Vec::new();
    for source in sources(rust) {
        let long = functions(&source, &opening).into_iter().filter(|&(_, length)| length > FUNCTION_LINES);
        findings.extend(long.map(|(n, length)| source.at(n, format!("a function of {length} lines"))));
    }
    none(&findings, &format!("split it into smaller functions: the limit is {FUNCTION_LINES} lines"));
}

/// Biome enforces this with a real parser, so this test only checks that its rule is enabled.
#[test]
fn no_javascript_function_is_longer_than_a_screen() {
    let settings = read("biome.json").expect("biome.json exists");
    let asked = pattern(
        r#""noExcessiveLinesPerFunction":\s*\{\s*"level": "error",\s*"options": \{ "maxLines": 70\b"#,
    );
    assert!(
        asked.is_match(&settings),
        "biome.json:1: `noExcessiveLinesPerFunction` is no longer set to 70\n→ restore the setting"
    );
}

#[test]
fn no_file_is_too_big_for_the_repository() {
    let size = |path: &String| std::fs::metadata(root().join(path)).map_or(0, |data| data.len());
    let big = paths().into_iter().filter(|path| size(path) > FILE_BYTES);
    let findings: Vec<String> = big.map(|path| format!("{path}:1: {} bytes", size(&path))).collect();
    none(&findings, "shrink the file or generate it on demand: the limit is 400 kB");
}

#[test]
fn function_length_ignores_comments_and_blank_lines() {
    let text = "fn a() {\n    one();\n\n    // why\n    two();\n}\n\nfn b(\n    x: u8,\n) -> u8 {\n    x\n}\nfn c() {}\nfn d();\n";
    let source = Source { path: "x.rs".to_owned(), text: text.to_owned() };
    assert_eq!(functions(&source, &opening()), [(1, 2), (8, 1)]);
}
