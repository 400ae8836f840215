//! Snapshot tests for the generated captions.
//!
//! The captions of each run in `tests/data/narration` are recorded in `tests/data/expected/captions`. Sentences that only
//! occur in other runs are listed once each in `tests/data/expected/events.txt`. A rule's sentence is replaced with the
//! rule's name and values, because its wording is already recorded in `tests/data/expected/sentences.txt`.
//!
//! Regenerate the snapshots with `UPDATE_GOLDEN=1 cargo test --test rust captions`. Before committing, read the diff
//! both as a newcomer to the protocol and as an expert.

use playground::{MomentView, Run, Time};
use protocols::PROTOCOLS;
use sentences::{Rules, sentences, words_in_context};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::sync::LazyLock;
use test_files::list_files;
use tests::{Case, assert_matches_golden, cases, root};

const RECORD: &str = "tests/data/expected/captions";

/// The longest caption that is still comfortable to read while the picture is moving.
const MAX_WORDS: usize = 35;

/// A run and its captions.
struct Story {
    case: Case,
    protocol: String,
    moments: Vec<MomentView>,
    /// The descriptions of the run's invariant violations.
    verdicts: Vec<String>,
}

impl Story {
    fn of(case: Case) -> Story {
        let mut run = case.open().run;
        let moments = moments(run.as_mut());
        let verdicts = run.violations().into_iter().map(|(_, _, words)| words).collect();
        Story { protocol: run.scenario().protocol.clone(), case, moments, verdicts }
    }
}

/// Runs written to exercise the captions.
static NARRATION: LazyLock<Vec<Story>> =
    LazyLock::new(|| cases("tests/data/narration").into_iter().map(Story::of).collect());

/// All other runs.
static OTHERS: LazyLock<Vec<Story>> = LazyLock::new(|| {
    let folders = [
        "www/lessons",
        "www/content/starts",
        "tests/data/behaviours",
        "tests/data/counterexamples",
        "tests/data/progress",
    ];
    folders.into_iter().flat_map(cases).map(Story::of).collect()
});

static RULES: LazyLock<BTreeMap<&str, Rules>> =
    LazyLock::new(|| PROTOCOLS.specs().into_iter().map(|spec| (spec.key, Rules::of(spec.key))).collect());

/// Returns every moment up to the end of the script.
fn moments(run: &mut dyn Run) -> Vec<MomentView> {
    let end = run.ahead_to_script_end();
    let mut moments: Vec<MomentView> = Vec::new();
    while let from = moments.last().map_or(0, |moment| moment.position)
        && from < end
    {
        let more = run.moments(from, end);
        if more.is_empty() {
            break;
        }
        moments.extend(more);
    }
    moments
}

/// Returns the filled-in text of every caption with placeholders, up to the end of the script.
fn filled_captions(run: &mut dyn Run) -> Vec<(usize, String)> {
    let end = run.ahead_to_script_end();
    run.seek(end);
    run.run(Time(run.at().0 + 1));
    while run.frame().pause.is_some() {
        run.proceed();
    }
    run.frame().said.into_iter().map(|said| (said.line, said.text)).collect()
}

/// Replaces each rule sentence in a caption with the rule's name and values.
fn with_rules_named(protocol: &str, text: &str) -> String {
    let named = sentences(text).map(|sentence| match RULES[protocol].rule_for(sentence) {
        Some(rule) => {
            let words = sentence.split(|c: char| !c.is_alphanumeric());
            let values = words.filter(|word| word.contains(|c: char| c.is_ascii_digit()));
            format!("[{rule} {}]", values.collect::<Vec<_>>().join(" "))
        }
        None => format!("{sentence}."),
    });
    named.collect::<Vec<_>>().join(" ")
}

#[test]
fn every_caption_matches_its_snapshot() {
    for Story { case, protocol, moments, .. } in NARRATION.iter() {
        let mut captions = String::new();
        for moment in moments {
            // Writing into a String cannot fail.
            let _ = writeln!(captions, "{:>4} {}", moment.position, with_rules_named(protocol, &moment.text));
        }
        for (line, text) in filled_captions(case.open().run.as_mut()) {
            let _ = writeln!(captions, "line {line} {text}");
        }
        assert_matches_golden(&format!("{RECORD}/{}.txt", case.name), &captions, "captions");
    }
}

#[test]
fn every_event_sentence_is_in_a_snapshot() {
    let captions = |story: &'static Story| story.moments.iter().flat_map(|moment| sentences(&moment.text));
    let mut known: BTreeSet<String> =
        NARRATION.iter().flat_map(captions).flat_map(words_in_context).collect();
    let mut found = String::new();
    for story in OTHERS.iter() {
        let verdicts = story.verdicts.iter().flat_map(|text| sentences(text));
        for sentence in captions(story).chain(verdicts) {
            let new =
                words_in_context(sentence).into_iter().filter(|words| known.insert(words.clone())).count();
            if new > 0 && RULES[story.protocol.as_str()].rule_for(sentence).is_none() {
                let _ = writeln!(found, "{sentence}.");
            }
        }
    }
    assert_matches_golden("tests/data/expected/events.txt", &found, "captions");
}

#[test]
fn every_snapshot_belongs_to_a_run() {
    let names: Vec<String> = NARRATION.iter().map(|story| format!("{}.txt", story.case.name)).collect();
    let mut orphans = list_files(root().join(RECORD), "txt");
    orphans.retain(|path| !names.iter().any(|name| path.ends_with(name)));
    assert!(orphans.is_empty(), "these snapshots have no scenario: {orphans:?}");
}

fn words(text: &str) -> usize {
    text.split_whitespace().filter(|word| word.contains(char::is_alphanumeric)).count()
}

/// Returns what is wrong with a caption, if anything.
fn flaw(text: &str) -> Option<&'static str> {
    let sentences: Vec<&str> = sentences(text).collect();
    let repeats = sentences.iter().enumerate().any(|(index, one)| sentences[..index].contains(one));
    let begins_well =
        text.starts_with(|c: char| c.is_ascii_uppercase() || c == 'n' || c == 'c' || c.is_ascii_digit());
    match text {
        "" => Some("empty"),
        _ if words(text) > MAX_WORDS => Some("too long"),
        _ if !text.ends_with(['.', '!', '?']) => Some("no final punctuation"),
        _ if text.contains("  ") || text.contains(" .") || text.contains("..") => Some("a value is missing"),
        _ if text.contains("->") || text.contains('“') => Some("contains scenario syntax"),
        _ if repeats => Some("repeats a sentence"),
        _ if !begins_well => Some("starts mid-sentence"),
        _ => None,
    }
}

#[test]
fn every_caption_consists_of_complete_sentences() {
    let mut findings = Vec::new();
    for story in NARRATION.iter().chain(OTHERS.iter()) {
        for moment in &story.moments {
            let found = flaw(&moment.text);
            findings
                .extend(found.map(|flaw| {
                    format!("{}, {}: {flaw}: {}", story.case.name, moment.position, moment.text)
                }));
        }
    }
    assert!(findings.is_empty(), "\n{}", findings.join("\n"));
}
