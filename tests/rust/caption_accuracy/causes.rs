//! Checks that captions give the real cause of an event and don't leave out its point.
//!
//! Each caption is compared with two sources that the caption code doesn't use: the event's trace line, and the
//! frame after it.

use playground::frame::Frame;
use playground::{MomentView, Run};
use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::{Config, RngSeed, TestRunner};
use protocols::PROTOCOLS;
use std::collections::BTreeMap;
use tests::stories::unrestricted_stories;
use tests::{cases, is_campaign};

/// Returns the text between `start` and the next delimiter in a trace line.
fn field<'a>(line: &'a str, start: &str) -> Option<&'a str> {
    line.split_once(start)?.1.split([',', '}']).next()
}

/// The number of times each property was checked, by protocol, and the captions that failed.
#[derive(Default)]
struct Findings {
    checked: BTreeMap<(&'static str, &'static str), usize>,
    wrong: Vec<String>,
}

/// One caption, with the evidence to check it against.
struct Evidence<'a> {
    protocol: &'static str,
    caption: &'a str,
    line: &'a str,
    after: &'a Frame,
}

impl Findings {
    fn expect(&mut self, property: &'static str, evidence: &Evidence<'_>, holds: bool) {
        *self.checked.entry((property, evidence.protocol)).or_default() += 1;
        if !holds {
            self.wrong.push(format!("{property}: {}\n    {}", evidence.caption, evidence.line));
        }
    }

    /// If a server receives a client's current request and doesn't answer, the caption must explain the wait.
    fn check_request(&mut self, evidence: &Evidence<'_>) {
        let Evidence { line, caption, after, .. } = *evidence;
        for client in &after.clients {
            let current = client.ops.iter().find(|op| op.outcome == "pending");
            let arrives = line.contains(&format!("get ClientRequest from {} ", client.name))
                || line.contains(&format!("do deliver ClientRequest {}->", client.name));
            let is_current =
                current.is_some_and(|op| field(line, "seq ") == Some(op.seq.to_string().as_str()));
            if arrives && is_current && !line.contains("ClientReply") {
                let explains = ["wait", "before it answers", "before answering", "answer yet"];
                self.expect("wait", evidence, explains.iter().any(|phrase| caption.contains(phrase)));
            }
        }
    }

    /// The caption must report the answer that the reply contains, unless the client ignores it as late.
    fn check_reply(&mut self, evidence: &Evidence<'_>) {
        let Evidence { line, caption, .. } = *evidence;
        let Some(answer) = field(line, "{answer ").filter(|_| !line.contains(" lose ")) else { return };
        let has = |phrases: &[&str]| phrases.iter().any(|phrase| caption.contains(phrase));
        if has(&["arrives late", "earlier request"]) {
            return self.expect("ignored reply", evidence, !line.contains("} ->"));
        }
        let refuses = has(&["isn't the leader", "isn't ready", "isn't taking", "is behind what"]);
        let matches = match answer.split_once(' ').unwrap_or((answer, "")) {
            _ if !line.contains("get ClientReply") && !line.contains("do deliver ClientReply") => return,
            ("not" | "server", _) => refuses && has(&["backs off"]),
            ("ask", hint) => refuses && has(&[&format!("points to {hint}")]),
            ("OK:", result) => has(&[result, "there is no", "is saved", "is done"]) && !refuses,
            _ => !refuses && !has(&["is saved", "is done"]),
        };
        self.expect("reply", evidence, matches);
    }

    /// Checks every caption of a run.
    fn check_run(&mut self, run: &mut dyn Run) {
        let protocol = run.spec().key;
        let end = run.ahead_to_script_end();
        let timeout = run.scenario().config.client_timeout.0;
        let lines = run.lines(0, end);
        let mut asked_at: BTreeMap<&str, u64> = BTreeMap::new();
        for MomentView { position, at, text, .. } in run.moments(1, end) {
            run.seek(position);
            let after = run.frame();
            let line = lines[position as usize - 1].as_str();
            let evidence = Evidence { protocol, caption: &text, line, after: &after };
            self.check_request(&evidence);
            self.check_reply(&evidence);
            let actor = line.split_whitespace().nth(2).unwrap_or_default();
            if line.contains("waited long enough") {
                let waited = at - asked_at.get(actor).copied().unwrap_or(0);
                self.expect("timeout", &evidence, waited >= timeout || !text.contains("times out"));
            }
            if line.contains("send ClientRequest") {
                asked_at.insert(actor, at);
            }
            if let Some(commit) = field(line, "leader_commit ") {
                let explanation = run.explain(position).expect("the event exists");
                let quotes = explanation.sentences.iter().filter(|sentence| {
                    sentence.rule.key == "commit-only-what-was-checked" && sentence.verdict == "held"
                });
                for quote in quotes {
                    let mut words = quote.text.split(|c: char| !c.is_alphanumeric());
                    self.expect("commit index", &evidence, words.any(|word| word == commit));
                }
            }
        }
    }
}

#[test]
fn captions_report_waits_and_replies_correctly() {
    let mut findings = Findings::default();
    let mut runner = TestRunner::new(Config { rng_seed: RngSeed::Fixed(61), ..Config::default() });
    let stories = unrestricted_stories(10..60);
    for _ in 0..if is_campaign() { 3_000 } else { 120 } {
        let story = stories.new_tree(&mut runner).expect("a story can be generated").current();
        let mut run = PROTOCOLS.open_text(&story.text).unwrap_or_else(|error| panic!("{error}")).run;
        let was_clean = findings.wrong.is_empty();
        findings.check_run(run.as_mut());
        if was_clean && !findings.wrong.is_empty() {
            findings.wrong.push(format!("in this scenario:\n{}", story.text));
        }
    }
    for case in ["tests/data/narration", "www/content/starts", "www/lessons"].into_iter().flat_map(cases) {
        findings.check_run(case.open().run.as_mut());
    }
    assert!(findings.wrong.is_empty(), "\n{}", findings.wrong.join("\n"));
    for protocol in PROTOCOLS.specs().into_iter().map(|spec| spec.key) {
        for property in ["wait", "reply", "timeout"] {
            let count = findings.checked.get(&(property, protocol)).copied().unwrap_or(0);
            assert!(count >= 5, "{property} was barely exercised in {protocol}: {:?}", findings.checked);
        }
    }
}

/// Returns all the captions of a scenario in `tests/data/narration`.
fn captions(name: &str) -> String {
    let case = cases("tests/data/narration")
        .into_iter()
        .find(|case| case.name == name)
        .expect("the scenario exists");
    let mut run = case.open().run;
    let end = run.ahead_to_script_end();
    run.moments(0, end).into_iter().map(|moment| moment.text + "\n").collect()
}

#[test]
fn a_refusal_is_not_reported_as_a_timeout() {
    let captions = captions("a-refused-client-backs-off");
    assert!(captions.contains("c1 hears that n1 isn't the leader, so it backs off"), "{captions}");
    assert!(captions.contains("c1 has backed off after n1's refusal and now tries n2."), "{captions}");
    assert!(!captions.contains("c1 times out"), "{captions}");
}

#[test]
fn a_read_waits_for_an_entry_from_the_new_leaders_term() {
    let captions = captions("a-read-waits-for-an-entry");
    assert!(
        captions.lines().any(|line| line.contains("c2's read") && line.contains("own term")),
        "{captions}"
    );
}

#[test]
fn a_paused_servers_clock_keeps_running() {
    let captions = captions("a-follower-commits-part-of-the-log");
    assert!(captions.contains("n2 resumes. Its clock kept running"), "{captions}");
}
