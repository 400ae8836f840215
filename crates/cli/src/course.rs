//! The puzzles and games that are built into the CLI, so that teachers don't need a clone of the repository.

use crate::input::{is_url, open};
use playground::{Address, Opened, did_you_mean};
use protocols::PROTOCOLS;
use std::path::Path;

// `COURSE` lists the built-in games and puzzles under the names the page uses, and `MOVED` lists the former
// names of lessons. `build.rs` generates both.
include!(concat!(env!("OUT_DIR"), "/course.rs"));

/// Returns a built-in file by name: a puzzle, a game's rounds, or one of a game's scenarios.
pub(crate) fn file(name: &str) -> Option<&'static str> {
    COURSE.iter().find(|(known, _)| *known == name).map(|(_, text)| *text)
}

/// Returns what an argument refers to on the page, unless it's a file.
pub(crate) fn address(what: &str) -> Option<Address> {
    let is_path = !is_url(what) && (what.contains('/') || Path::new(what).is_file());
    Address::parse(what).ok().filter(|_| !is_path)
}

/// Opens a puzzle, given as the current or former name of a built-in one, its URL, a file or a link.
///
/// # Errors
/// Fails if there is no such puzzle, or the file or link is invalid.
pub(crate) fn open_puzzle(what: &str) -> Result<Opened, String> {
    let Some(Address::Lesson { name, .. }) = address(what) else { return open(what) };

    let mut moves = MOVED.lines().filter_map(|line| line.split_once(' '));
    let current = moves.find(|(former, _)| *former == name).and_then(|(_, target)| target.split('/').next());
    let Some(text) = file(current.unwrap_or(&name)) else {
        let puzzles = COURSE.iter().map(|(name, _)| *name).filter(|name| !name.starts_with("build-"));
        let puzzles: Vec<&str> = puzzles.collect();
        let suggestion = did_you_mean(&name, &puzzles);
        let help = if suggestion.is_empty() {
            format!("; the puzzles are:\n  {}", puzzles.join("\n  "))
        } else {
            suggestion
        };
        return Err(format!("there is no puzzle `{name}`{help}"));
    };

    PROTOCOLS.open_text(text).map_err(|error| format!("{what}: {error}"))
}
