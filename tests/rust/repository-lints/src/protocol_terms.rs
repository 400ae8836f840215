//! Checks that the simulator, checker, scenario language and page only use the shared vocabulary.
//! Protocol-specific terms must come from the protocol's crate as data, so that adding a protocol doesn't
//! require changes elsewhere.

use regex::Regex;

use crate::crates::{is_source_of, neutral};
use crate::sources::{Source, assert_no_findings, is_comment, is_page, pattern, sources};

/// Protocol-specific terms. Ordinary English words such as prepare, promise and accept only count when
/// they're used as message names: see [`message_in_rust`] and [`message_in_quotes`].
const WORDS: &str = r"(?x)
    \b(RequestVote|AppendEntries|InstallSnapshot|TimeoutNow|PreVote|RequestPreVote)\w* |
    \b(pre_vote|preVote|PreCandidate|votes_granted|votesGranted)\b |
    \b(next_index|nextIndex|match_index|matchIndex|prev_log_index|prevLogIndex)\b |
    \b([Bb]allots?|BALLOT|[Aa]cceptors?|[Pp]roposers?)\b |
    \b([Zz]xids?|ZXID|[Ee]pochs?|CEpoch|NewEpoch|AckEpoch|NewLeader|LOOKING|FOLLOWING)\b";

const MESSAGES: &str = "(Prepare|Promise|Accept|Accepted|Decide|Propose|Nack)";

/// Matches `Message::Promise`, `Promise {` or a quoted message name.
fn message_in_rust() -> Regex {
    pattern(&format!(r#"::{MESSAGES}\b|\b{MESSAGES} \{{|["'`]{MESSAGES}["'`]"#))
}

/// Matches only quoted message names, because `Promise` is built into JavaScript.
fn message_in_quotes() -> Regex {
    pattern(&format!(r#"["'`]{MESSAGES}["'`]"#))
}

/// Finds lines that contain a protocol-specific term. Comments may name a protocol as an example.
fn protocol_terms(source: &Source, word: &Regex, message: &Regex) -> Vec<String> {
    let first = |line: &str| {
        // Message families such as `Family::Propose` are part of the shared vocabulary.
        let line = line.replace("Family::", "");
        word.find(&line).or_else(|| message.find(&line)).map(|found| found.as_str().to_owned())
    };
    let code = source.shipped_lines().filter(|(_, line)| !is_comment(line));
    let found = code.filter_map(|(n, line)| Some((n, first(line)?)));
    found.map(|(n, word)| source.at(n, format!("`{word}` is a protocol-specific term"))).collect()
}

const ADVICE: &str = "use the shared vocabulary (node, term, index, entry, log, leader, message, rule), or have the \
                      protocol's crate supply the term as data (a label, a kind or a sentence)";

#[test]
fn the_simulator_and_its_dependents_use_no_protocol_terms() {
    let neutral = neutral();
    let is_neutral = |path: &str| neutral.iter().any(|name| is_source_of(path, name));
    let word = pattern(WORDS);
    let message = message_in_rust();
    let findings: Vec<String> =
        sources(is_neutral).iter().flat_map(|source| protocol_terms(source, &word, &message)).collect();
    assert_no_findings(&findings, ADVICE);
}

#[test]
fn the_page_uses_no_protocol_terms() {
    let word = pattern(WORDS);
    let message = message_in_quotes();
    // The folder recognises the names in users' programs, which follow any paper they like. The files teach protocols.
    let exempt = [
        "www/workshop/program/variables/",
        "www/workshop/program/workshop.js",
        "www/article.html",
        "www/content/rule-lessons.js",
    ];
    let is_neutral = |path: &str| is_page(path) && !exempt.iter().any(|start| path.starts_with(start));
    let findings: Vec<String> =
        sources(is_neutral).iter().flat_map(|source| protocol_terms(source, &word, &message)).collect();
    assert_no_findings(&findings, ADVICE);
}

#[test]
fn ordinary_english_and_javascript_are_not_flagged() {
    let spare = [
        "await new Promise((done) => done())",
        "/** @returns {Promise<void>} */",
        "Prepare the network",
        "slot",
    ];
    let catch = ["send RequestVoteReply", "self.next_index", "{ zxid }", "the ballot", "a new epoch"];
    let is_word = |line: &str| pattern(WORDS).is_match(line) || message_in_quotes().is_match(line);
    assert_eq!(spare.map(is_word), [false; 4]);
    assert_eq!(catch.map(is_word), [true; 5]);
    assert!(
        message_in_rust().is_match("Message::Promise { ballot }")
            && message_in_quotes().is_match("kind === 'Accepted'")
    );
}
