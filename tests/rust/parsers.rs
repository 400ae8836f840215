//! Runs the scenario parser and link decoder on the fuzz corpus and on seeded mutations of it.
//! `CAMPAIGN=full` tries a hundred times as many mutations.
//!
//! If an input ever breaks a parser, add it to `tests/rust/fuzz/corpus` under a descriptive name.

use proptest::prelude::Rng;
use proptest::test_runner::{RngAlgorithm, TestRng};
use test_files::list_files;
use tests::parsers::{try_link, try_text, with_checksum};
use tests::{cases, root};

/// Returns the seed inputs for a fuzz target.
fn corpus(target: &str) -> Vec<Vec<u8>> {
    let paths = list_files(root().join("tests/rust/fuzz/corpus").join(target), "");
    paths.iter().map(|path| std::fs::read(path).unwrap_or_else(|error| panic!("{path:?}: {error}"))).collect()
}

fn below(random: &mut TestRng, bound: usize) -> usize {
    usize::try_from(random.next_u64() % bound.max(1) as u64).unwrap_or(0)
}

/// Mutates an input by flipping bits and by inserting, deleting, duplicating or splicing in bytes.
fn mutate(random: &mut TestRng, input: &mut Vec<u8>, other: &[u8]) {
    for _ in 0..=below(random, 4) {
        let at = below(random, input.len() + 1);
        let end = (at + below(random, 12)).min(input.len());
        match below(random, 5) {
            0 if at < input.len() => input[at] ^= 1 << below(random, 8),
            1 => drop(input.drain(at..end)),
            2 => {
                let piece = input[at..end].to_vec();
                input.splice(at..at, piece);
            }
            3 => {
                let from = below(random, other.len());
                let piece = other[from..(from + below(random, 40)).min(other.len())].to_vec();
                input.splice(at..end, piece);
            }
            _ => input.insert(at, b" \n\"#.-_>|0919xn%"[below(random, 16)]),
        }
    }
}

fn try_mutants(target: &str, rounds: usize, attempt: impl Fn(&[u8])) {
    let seeds = corpus(target);
    let times = if tests::is_campaign() { 100 } else { 1 };
    let mut random = TestRng::from_seed(RngAlgorithm::ChaCha, &[20; 32]);
    for _ in 0..rounds * times {
        let mut input = seeds[below(&mut random, seeds.len())].clone();
        let other = &seeds[below(&mut random, seeds.len())];
        mutate(&mut random, &mut input, other);
        if let Err(panic) = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| attempt(&input))) {
            eprintln!("failing input:\n{:?}\n{}", input, String::from_utf8_lossy(&input));
            std::panic::resume_unwind(panic);
        }
    }
}

#[test]
fn the_parsers_handle_the_whole_corpus() {
    corpus("text").iter().for_each(|input| try_text(input));
    corpus("link").iter().for_each(|input| try_link(input));
}

#[test]
fn the_parser_handles_every_scenario_in_the_repository() {
    for folder in ["tests/data/behaviours", "tests/data/counterexamples", "www/lessons", "www/content/starts"]
    {
        for case in cases(folder) {
            try_text(case.text.as_bytes());
        }
    }
}

#[test]
fn the_parser_handles_mutated_text() {
    try_mutants("text", 3_000, try_text);
}

#[test]
fn the_decoder_handles_mutated_links() {
    try_mutants("link", 1_000, try_link);
}

#[test]
fn the_test_helper_computes_link_checksums_correctly() {
    let link = "11rijINLU_Z63Xb0KirxkbSjwtCI";
    assert_eq!(with_checksum(&link[..link.len() - 3]), link);
}
