//! Checks the exact error messages for invalid scenarios against `errors.txt`.

use crate::common::specs;
use scenario::{Reading, read};

const TABLE: &str = include_str!("errors.txt");
const HEADER: &str = "consensus 1\nprotocol raft\nservers 5\n";

/// Each block in the table is a scenario followed by its messages, which start with `=> `. If `UPDATE_ERRORS`
/// is set to a path, the test writes the current messages to that file instead of checking them.
#[test]
fn error_messages_match_the_table() {
    let mut now = String::new();
    let mut differing = Vec::new();
    for (i, block) in TABLE.split("\n\n").enumerate() {
        let Some((text, expected)) = block.split_once("\n=> ") else {
            assert!(i == 0, "a block without a message: {block}");
            now.push_str(block);
            continue;
        };
        let whole = if text.starts_with("consensus") { text.to_owned() } else { format!("{HEADER}{text}") };
        let Reading { source, mistakes } = read(&whole, &specs);
        let how = if source.is_ok() { "warning, " } else { "" };
        let actual: Vec<String> = mistakes.iter().map(|mistake| format!("{how}{mistake}")).collect();
        let actual = if actual.is_empty() { "no error".to_owned() } else { actual.join("\n=> ") };
        now.push_str(&format!("\n\n{text}\n=> {actual}"));
        if actual != expected.trim_end() {
            differing.push(format!("{text}\n  actual:   {actual}\n  expected: {expected}"));
        }
    }
    if let Ok(path) = std::env::var("UPDATE_ERRORS") {
        std::fs::write(path, now + "\n").expect("the path is writable");
        return;
    }
    assert!(differing.is_empty(), "{}", differing.join("\n\n"));
}
