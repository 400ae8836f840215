//! Tests the tools for scenario authors: completions, errors and hints, and rewriting a recorded run as a script.

use playground::Remark;
use protocols::PROTOCOLS;
use scenario::{ProtocolSpecs, parse, print};
use std::collections::BTreeSet;
use tests::cases;

fn is_word_character(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '_' | '-')
}

/// Returns the words in a line with their offsets, skipping quoted text and comments.
fn words(line: &str) -> Vec<(usize, &str)> {
    let mut quoted = false;
    let mut found = Vec::new();
    let mut rest = line.char_indices().peekable();
    while let Some((at, c)) = rest.next() {
        match c {
            '"' => quoted = !quoted,
            '#' if !quoted => break,
            _ if quoted || !c.is_ascii_alphabetic() => {}
            _ => {
                while rest.next_if(|(_, c)| is_word_character(*c)).is_some() {}
                let end = rest.peek().map_or(line.len(), |(end, _)| *end);
                found.push((at, line[at..end].trim_end_matches('-')));
            }
        }
    }
    found
}

/// Returns true for a word that isn't part of the language, such as a key, a value or a unit.
fn is_user_defined(before: &str, word: &str) -> bool {
    let last = before.split_whitespace().next_back().unwrap_or_default();
    let operation = ["set", "get", "append", "cas", "incr", "sync"].iter().any(|word| last.ends_with(word));
    let is_data = before.contains("submit") || before.contains("preset") || before.contains("kv[");
    let follows_number = before.ends_with(|c: char| c.is_ascii_digit());
    let is_value = ["==", "!="].contains(&last);
    follows_number
        || before.starts_with("names ")
        || is_value
        || (is_data && (operation || before.contains(" cas ") || !before.ends_with(' ') || last.len() < 3))
        || word.len() > 60
}

#[test]
fn every_word_in_every_lesson_is_offered_as_a_completion() {
    let mut seen = BTreeSet::new();
    let mut missing = Vec::new();
    for case in cases("www/lessons") {
        let protocol = case.text.lines().find(|line| line.starts_with("protocol ")).map(str::to_owned);
        let mut above = String::new();
        for line in case.text.lines() {
            for (at, word) in words(line) {
                let before = &line[..at];
                let context = (protocol.clone(), before.to_owned(), word.to_owned());
                if is_user_defined(before, word) || !seen.insert(context) {
                    continue;
                }
                let offered = PROTOCOLS.offers(&format!("{above}{before}"));
                let fits = |offer: &playground::OfferView| {
                    offer.word == word || offer.word.split('.').next() == Some(word)
                };
                if !offered.iter().any(fits) {
                    missing.push(format!("{}: `{word}` in `{line}`", case.name));
                }
            }
            above.push_str(line);
            above.push('\n');
        }
    }
    assert_eq!(missing, [""; 0], "of {}", seen.len());
    assert!(seen.len() > 1_000, "{}", seen.len());
}

#[test]
fn every_completion_parses_in_its_position() {
    let header = "consensus 1\nprotocol raft\n";
    for prefix in
        ["", "crash ", "until ", "expect leader.", "hold ", "option ", "without ", "submit c1 ", "fire n1 "]
    {
        let text = format!("{header}{prefix}");
        let offered = PROTOCOLS.offers(&text);
        assert!(offered.len() > 1, "{prefix}");
        for offer in offered {
            let column = prefix.chars().count() + 1;
            let found = parse(&format!("{text}{}", offer.word), &PROTOCOLS);
            let refused = found.is_err_and(|error| {
                let is_unknown = ["there is no", "unknown"].iter().any(|text| error.said().contains(text));
                error.line == 3 && error.column as usize <= column && is_unknown
            });
            assert!(!refused, "{prefix}{}", offer.word);
        }
    }
}

#[test]
fn completions_and_errors_only_recommend_what_the_protocol_supports() {
    let optional = [
        ("submit c1 ", &["get", "sync"][..]),
        (
            "",
            &["snapshot", "damage", "transfer", "add", "remove", "reconfigure", "members", "preset", "twin"],
        ),
    ];

    for (protocol, supported) in [
        ("raft", "get snapshot damage transfer add remove reconfigure members preset"),
        ("paxos", "damage"),
        ("multi-paxos", "get snapshot damage"),
        ("zab", "get sync snapshot"),
    ] {
        let (mut offered, mut suggested) = (Vec::new(), Vec::new());
        for (prefix, words) in optional {
            let text = format!("consensus 1\nprotocol {protocol}\n{prefix}");
            let offers = PROTOCOLS.offers(&text);
            offered
                .extend(words.iter().copied().filter(|word| offers.iter().any(|offer| offer.word == *word)));

            suggested.extend(words.iter().copied().filter(|word| {
                let error = parse(&format!("{text}{word}z"), &PROTOCOLS).expect_err("a typo").said();
                error.contains(&format!("`{word}`")) || error.contains(&format!("`{word} key`"))
            }));
        }
        assert_eq!([offered.join(" "), suggested.join(" ")], [supported; 2], "{protocol}");
    }
}

fn remarks(lines: &str) -> Vec<String> {
    let text = format!("consensus 1\nprotocol raft\n{lines}");
    let show = |Remark { line, column, kind, text }: Remark| format!("{line}:{column} {kind}: {text}");
    PROTOCOLS.check(&text).remarks.into_iter().map(show).collect()
}

#[test]
fn typical_mistakes_are_reported_without_running() {
    for (lines, expected) in [
        ("wait 2s", "3:1 error: unknown keyword `wait`; did you mean `run`?"),
        (
            "partition n1 n2 n3",
            "3:1 hint: this puts all servers in one group; separate the groups with `|`, as in `n1 | n2 n3`",
        ),
        ("expect holds(election-saftey)", "did you mean `election-safety`?"),
        ("expect violation election-saftey", "did you mean `election-safety`?"),
        ("expect leader.trem == 1", "leader has no `trem`; did you mean `term`?"),
        ("caption \"{leader.trem}\"", "leader has no `trem`; did you mean `term`?"),
        ("caption \"{leadr} leads\"", "3:11 error: unknown value `leadr`; did you mean `leader`?"),
        (
            "invite \"Crash {leader}\" crash leader",
            "3:1 hint: placeholders only work in captions; here the braces will be shown literally",
        ),
        (
            "until leader within 2s\ncaption \"n3 leads.\"",
            "4:1 hint: nothing checks what this caption says about n3",
        ),
    ] {
        let found = remarks(lines);
        assert!(found.len() == 1 && found[0].contains(expected), "{lines}: {found:?}");
    }
    assert_eq!(remarks("partition n1 | n2 n3\ncrash n3\ncaption \"n3 is down, {leader} leads.\""), [""; 0]);
    let unknown = PROTOCOLS.check("consensus 1\nprotocol viewstamped\n").remarks;
    assert!(PROTOCOLS.keys().iter().all(|key| unknown[0].text.contains(key)), "{unknown:?}");
}

#[test]
fn no_lesson_gets_a_remark() {
    for case in cases("www/lessons") {
        assert_eq!(PROTOCOLS.check(&case.text).remarks, [], "{}", case.name);
    }
}

/// Advances a run to the point where the user clicks.
type Advance = fn(&mut dyn playground::Run);

/// Simulates clicks, each of which advances the run and then performs one action. Returns the recorded text.
fn clicked(source: &str, clicks: &[(Advance, &str)]) -> String {
    let mut run = PROTOCOLS.open_text(source).expect("the scenario parses").run;
    for (go, line) in clicks {
        go(run.as_mut());
        run.act(line).unwrap_or_else(|error| panic!("{line}: {error}"));
    }
    run.text()
}

const PLAIN: &str = "consensus 1\nprotocol raft\n\n# my own words\nrun 10ms\n";

#[test]
fn clicks_become_lines_that_a_person_would_write() {
    let to_leader: Advance =
        |run| while run.frame().nodes.iter().all(|node| node.kind != "leading") && run.step() {};
    let later: Advance = |run| {
        run.run(playground::Time(run.at().0 + 700_123));
    };
    let text = clicked(
        PLAIN,
        &[(to_leader, "crash leader"), (later, "restart last-crashed"), (later, "submit c1 set x=1")],
    );
    assert!(text.contains(" #") || text.contains("at "), "{text}");
    let written = PROTOCOLS.written(PLAIN, &text).expect("the run can be rewritten");
    let lines: Vec<&str> = written.lines().collect();
    assert_eq!(
        lines[..7],
        [
            "consensus 1",
            "protocol raft",
            "",
            "# my own words",
            "run 10ms",
            "until leader within 2s",
            "crash leader"
        ],
        "{written}"
    );
    assert_eq!(
        lines[7..],
        ["run 700ms", "restart last-crashed", "run 700ms", "submit c1 set x=1"],
        "{written}"
    );
}

#[test]
fn a_scenario_without_clicks_is_left_unchanged() {
    for case in cases("www/lessons") {
        let text = case.open().run.text();
        assert_eq!(PROTOCOLS.written(&case.text, &text).as_deref(), Ok(case.text.as_str()), "{}", case.name);
    }
}

#[test]
fn no_lesson_is_pinned_to_an_engine() {
    for case in cases("www/lessons") {
        assert!(!case.text.contains("\nengine "), "{}: remove the `engine` line", case.name);
    }
}

#[test]
fn a_rewritten_script_produces_the_same_run() {
    for case in cases("www/lessons").into_iter().step_by(3) {
        let mut run = case.open().run;
        run.ahead_to_script_end();
        run.leave();
        run.run(playground::Time(run.at().0 + 345_678));
        for line in ["crash n1", "submit c1 set y=2", "restart n1"] {
            if run.act(line).is_ok() {
                run.run(playground::Time(run.at().0 + 1_234_567));
            }
        }
        let text = run.text();
        let written = PROTOCOLS.written(&case.text, &text).expect("the run can be rewritten");
        let events = |text: &str| {
            let mut run = PROTOCOLS
                .open_text(text)
                .unwrap_or_else(|error| panic!("{}: {error}\n{text}", case.name))
                .run;
            let end = run.ahead_to_script_end();
            (end, run.lines(0, end).len())
        };
        assert_eq!(events(&written), events(&text), "{}:\n{written}", case.name);
        let scenario = parse(&written, &PROTOCOLS).expect("the scenario parses");
        let words = PROTOCOLS.spec(&scenario.protocol).expect("the item exists");
        assert_eq!(parse(&print(&scenario, words), &PROTOCOLS), Ok(scenario));
    }
}

/// Runs a scenario to its end and returns the remarks.
fn verified(text: &str) -> Vec<String> {
    let show = |Remark { line, kind, text, .. }: Remark| format!("{line} {kind}: {text}");
    PROTOCOLS.verify(text).remarks.into_iter().map(show).collect()
}

#[test]
fn until_can_wait_for_a_fact_that_has_no_value_yet() {
    for spec in PROTOCOLS.specs() {
        for fact in spec.facts.iter().map(|fact| fact.key) {
            let text = |engine: &str| {
                format!(
                    "consensus 1\nprotocol {}\n{engine}\nrun 1s\ncrash n3\n\
                     until n3.{fact} == none or n1.up within 1s\nrun 1s\nexpect always(n3.{fact} == n3.{fact} or n1.up)\n",
                    spec.key
                )
            };
            assert_eq!(verified(&text("")), [""; 0], "{fact}");
            assert_eq!(verified(&text("engine 2")).len(), 2, "engine 2 fails on a missing value: {fact}");
        }
    }
    let snapshot = "consensus 1\nprotocol raft\noption snapshot-after 2\nuntil leader within 2s\nsubmit c1 set x=1\n\
                    until leader.last_included_index == 2 within 5s\n";
    assert_eq!(verified(snapshot), [""; 0]);
}

/// Returns the remarks on a script that starts at line 4, once there is a leader.
fn verified_script(script: &str) -> Vec<String> {
    verified(&format!("consensus 1\nprotocol raft\nuntil leader within 2s\n{}\n", script.replace("; ", "\n")))
}

#[test]
fn requiring_a_refused_operation_to_be_ok_gets_one_hint() {
    assert_eq!(
        verified_script("submit cas lock free me; run 1s; expect c1.last == ok"),
        [
            "6 hint: `cas lock free me` was refused (not stored: nothing there), but any reply counts as `ok`; \
          check `c1.op[1].reply` too"
        ]
    );

    for (script, line) in [
        ("submit cas lock free me; until c1.last == ok within 1s; expect c1.last == ok", 5),
        ("submit cas lock free me; run 1s; expect leader and ok == c1.op[1].outcome", 6),
        ("submit cas lock free me; run 1s; expect c1.last == ok and leader.kv[other] == none", 6),
        ("expect leader.kv[lock] == none; submit cas lock free me; run 1s; expect c1.last == ok", 7),
        ("submit set n=text; submit incr n; run 1s; expect c1.last == ok", 7),
        (
            r#"ask "Mine?"; answer "Yes" if c1.last == ok; answer "No" if c1.last != ok; submit cas lock free me; run 1s"#,
            4,
        ),
        (
            r#"caption "One."; invite "Again" replay with option pre-vote on; submit cas lock free me; run 2s; expect c1.last == ok; caption "Two.""#,
            8,
        ),
    ] {
        let found = verified_script(script);
        assert!(found.len() == 1 && found[0].starts_with(&format!("{line} hint: ")), "{script}: {found:?}");
    }
}

#[test]
fn a_successful_operation_or_a_checked_refusal_gets_no_hint() {
    for script in [
        "submit set lock=free; submit cas lock free me; run 1s; expect c1.last == ok",
        "submit cas lock free me; submit set x=1; run 1s; expect c1.last == ok",
        "submit cas lock free me; until c1.last != pending within 1s",
        "submit cas lock free me; until c1.last == ok or c1.last == failed within 1s",
        "submit cas lock free me; until c1.last == ok within 1s; expect c1.op[1].reply != stored",
        "submit cas lock free me; run 1s; expect leader.kv[lock] == none; expect c1.last == ok",
        "submit cas lock free me; until c1.last == ok within 1s; submit get lock; run 1s; expect c1.op[2].reply != me",
        r#"submit cas lock free me; until c1.last == ok within 1s; caption "c1 hears: {c1.op[1].reply}.""#,
    ] {
        assert_eq!(verified_script(script), [""; 0], "{script}");
    }
}

#[test]
fn a_scenario_that_passes_with_an_older_engine_gets_a_conditional_hint() {
    let text = |engine: &str| {
        format!(
            "consensus 1\nprotocol raft\n{engine}option no-op off\nhold timers\nfire n1 election\ndeliver all\n\
             submit c1 -> n1 set x=1\ndeliver ClientRequest c1->n1\ndeliver AppendEntries n1->n2\n\
             drop AppendEntries n1->n3\ncrash n1\ndeliver all\nfire n2 election\ndeliver all\nrun 500ms\n\
             deliver all\nexpect n2.last == 1\n"
        )
    };
    let found = verified(&text(""));
    assert_eq!(found.len(), 2, "{found:?}");
    assert!(
        found[0].starts_with("2 hint: if this scenario was written for engine 1, add `engine 1`"),
        "{found:?}"
    );
    assert!(found[1].starts_with("17 failure: n2.last == 1 does not hold"), "{found:?}");
    assert_eq!(verified(&text("engine 1\n")), [""; 0]);
    let never = verified("consensus 1\nprotocol raft\nexpect leader\n");
    assert_eq!(never, ["3 failure: leader does not hold: there is no leader (at 0ms)"]);
}

#[test]
fn a_question_whose_right_answer_differs_on_the_previous_engine_gets_a_hint() {
    let text = |engine: &str, cut: &str| {
        format!(
            "consensus 1\nprotocol zab\n{engine}run 1s\npartition n3 | n1 n2\nask \"Is n3 replaced?\"\n\
             answer \"Yes\" if wins > 1\nanswer \"No\" if wins == 1\nrun {cut}\nheal\nrun 1s\nstop\n"
        )
    };

    let hint = "2 hint: if this scenario was written for engine 8, add `engine 8` below this line; \
                with that version, the right answer on line 5 is “Yes”";
    assert_eq!(verified(&text("", "20ms")), [hint]);
    for (engine, cut) in [("engine 8\n", "20ms"), ("engine 9\n", "20ms"), ("", "2s")] {
        assert_eq!(verified(&text(engine, cut)), [""; 0], "{engine}{cut}");
    }
}

#[test]
fn a_rival_is_verified_like_the_first_run() {
    let text = |script: &str| {
        format!("consensus 1\nprotocol raft\nrun 1s\nrival\nconsensus 1\nprotocol raft\n{script}\n")
    };
    assert_eq!(verified(&text("run 1s\nexpect leaders == 1")), [""; 0]);
    assert_eq!(
        verified(&text("run 1s\nexpect leaders == 7")),
        ["8 failure: rival: leaders == 7 does not hold: leaders is 1 (at 1000ms)"]
    );

    let split = "servers 4\nwithout more-than-half\npartition n1 n2 | n3 n4\nfire n1 election\nfire n3 election\ndeliver all";
    let found = verified(&text(split));
    assert!(found[0].starts_with("12 failure: rival: election-safety is violated"), "{found:?}");
}

#[test]
fn a_condition_that_never_had_a_value_does_not_pass() {
    let of = |script: &str| verified(&format!("consensus 1\nprotocol raft\n{script}\n"));
    for (script, line) in [
        ("until leader within 2s\nexpect always(follower.7.term == 99)", 4),
        ("expect never(leader.term > 1)\nuntil leader within 2s", 3),
        ("run 1s\nexpect leader and never(c1.last == failed)", 4),
        ("until always(leader.term == 99) within 1s", 3),
        ("ask \"Safe?\"\nanswer \"Yes\" if never(leader.term > 1)\nanswer \"No\" if leader", 3),
        ("compare zab\nrun 1ms\nexpect zab(always(leader.last == 99))", 5),
    ] {
        let found = of(script);
        let is_unknown = |remark: &String| remark.starts_with(&format!("{line} unknown: "));
        assert!(found.len() == 1 && is_unknown(&found[0]), "{script}: {found:?}");
    }

    assert_eq!(of("until leader within 2s\ncrash leader\nexpect always(leader.term == 1)"), [""; 0]);
    assert_eq!(of("expect never(leader and leader.term > 1)"), [""; 0]);
}

#[test]
fn a_given_name_means_its_server_in_every_engine() {
    let text = |engine: &str, rest: &str| {
        format!(
            "consensus 1\nprotocol raft\nnames A B C\n{engine}\nfire n1 election\nuntil leader within 2s\n{rest}\n"
        )
    };
    for engine in ["", "engine 2"] {
        let found = verified(&text(engine, "expect leader != A"));
        assert!(
            found.len() == 1 && found[0].starts_with("7 failure: leader != n1 does not hold"),
            "{found:?}"
        );
    }

    let question =
        "ask \"Does A lead?\"\nanswer \"Yes\" if leader == A\nanswer \"No\" if leader == B\nrun 100ms";
    assert_eq!(verified(&text("", question)), [""; 0]);
}

#[test]
fn incompatible_options_are_reported() {
    for (header, is_mistake) in [
        ("raft\noption election-timeout-min 2s", true),
        ("raft\noption election-timeout-min 600ms", true),
        ("raft\noption election-timeout-max 10ms", true),
        ("raft\noption election-timeout-min 2s\noption election-timeout-max 1s", true),
        ("raft\noption election-timeout-min 2s\noption election-timeout-max 2s", false),
        ("raft\noption election-timeout-min 2s\noption election-timeout-max 3s", false),
        ("raft\noption heartbeat-interval 300ms", true),
        ("raft\noption heartbeat-interval 400ms\noption election-timeout-min 300ms", false),
        ("multi-paxos\noption election-timeout-min 2s", true),
        ("multi-paxos\noption heartbeat-interval 1s", true),
        ("zab\noption ping-interval 400ms", true),
        ("zab\noption sync-limit 50ms", true),
        ("zab\noption sync-limit 1s", false),
        ("raft\nengine 2\noption election-timeout-min 2s", true),
    ] {
        let remarks = PROTOCOLS.check(&format!("consensus 1\nprotocol {header}\n")).remarks;
        assert_eq!(remarks.len(), usize::from(is_mistake), "{header}: {remarks:?}");
        assert!(
            remarks.iter().all(|remark| remark.kind == "failure" && remark.text.contains("must be less"))
        );
    }
}

#[test]
fn conditions_accept_the_role_names_shown_on_the_page() {
    let text = "consensus 1\nprotocol raft\nservers 5\nmembers n1 n2 n3\noption pre-vote on\nuntil leader within 2s\n\
                expect n4.role == Outside and n4.role == Follower and n4.role != Learner\n\
                hold messages *->n4\nadd n4\nrun 300ms\nexpect n4.role == Learner and n5.role != Learner\n\
                expect leader.role != Outside and follower.1.role != Outside\n\
                partition follower.1 | leader follower.2\nrun 1s\nexpect never(n5.role == Pre-candidate)\n\
                expect n1.role == Pre-candidate or n2.role == Pre-candidate or n3.role == pre-candidate\n";
    assert_eq!(verified(text), [""; 0]);
    let mut run = PROTOCOLS.open_text(text).expect("the scenario parses").run;
    let end = run.ahead_to_script_end();
    run.seek(end);
    let shown: Vec<String> = run.frame().nodes.iter().map(|node| node.role.to_string()).collect();
    assert!(shown.contains(&"Pre-candidate".to_owned()), "{shown:?}");
    assert_eq!(shown[3..], ["Learner", "Outside"]);
}

#[test]
fn names_that_do_not_fit_the_servers_are_a_failure() {
    let remarks = |names: &str| verified(&format!("consensus 1\nprotocol raft\nnames {names}\n")).concat();
    assert_eq!(
        ["A, B and C", "A to E", "S1", "X to Z"].map(remarks),
        [
            "",
            "3 failure: there are more names than servers, so no server is called `D` or `E`",
            "3 failure: this only names 1 of the 3 servers; list them all, or write a range such as `S1 to S3`",
            "3 failure: this isn't a range like `S1 to S3` or `A to C`, so a server is called `to`",
        ]
    );
}
