//! Checks that common alternative notations are accepted wherever they're unambiguous.

use crate::common::{TOY, read, specs};
use protocol::ENGINE;
use scenario::link::{Fragment, from_fragment, text_fragment};
use scenario::{offers, parse_action, parse_without_comments, print, print_action};

#[test]
fn alternative_notations_parse_to_the_same_scenario() {
    for (typed, meant) in [
        ("caption “{leader} leads”", "caption \"{leader} leads\""),
        ("caption „n1 führt“", "caption \"n1 führt\""),
        ("caption « n1 mène »", "caption \" n1 mène \""),
        ("caption 'n1 leads'", "caption \"n1 leads\""),
        ("caption ‘n1 leads’", "caption \"n1 leads\""),
        ("caption “a \\” b \\\\”", "caption \"a ” b \\\\\""),
        ("submit c1 set x=“a b”", "submit c1 set x=\"a b\""),
        ("expect n1.log[1] == 'set x=1'", "expect n1.log[1] == \"set x=1\""),
        ("expect leader && n1.up || n2.up", "expect leader and n1.up or n2.up"),
        ("expect !leader && !(n1.term == 2)", "expect not leader and not (n1.term == 2)"),
        (
            "expect n1.term ≥ 2 and n1.term ≤ 3 and leader ≠ n2",
            "expect n1.term >= 2 and n1.term <= 3 and leader != n2",
        ),
        ("submit c1 SET Key=Value", "submit c1 set Key=Value"),
        ("submit c1 x=5", "submit c1 set x=5"),
        ("submit c1 -> n2 total = 5", "submit c1 -> n2 set total=5"),
        ("submit c1 set=5", "submit c1 set set=5"),
        ("submit set x=1", "submit c1 set x=1"),
        ("submit x=1", "submit c1 set x=1"),
        ("submit get x", "submit c1 get x"),
        ("submit -> n2 x=1", "submit c1 -> n2 set x=1"),
        ("submit c2=1", "submit c1 set c2=1"),
        ("submit n1/status=up", "submit c1 set n1/status=up"),
        ("submit /a/b=1", "submit c1 set /a/b=1"),
        ("submit c1 \"a b\"=\"c d\"", "submit c1 set \"a b\"=\"c d\""),
        ("preset n1 term 1 log 1[x=1]", "preset n1 term 1 log 1[set x=1]"),
        ("cut n1 → n2", "cut n1 -> n2"),
        ("cut n1↔n2", "cut n1 <-> n2"),
        ("partition n1, n2 | n3, n4,n5", "partition n1 n2 | n3 n4 n5"),
        ("reconfigure n1, n2", "reconfigure n1 n2"),
        ("members n1, n2,n3", "members n1 n2 n3"),
        ("beside zab, other", "beside zab other"),
        ("network latency 10-20ms", "network latency 10ms..20ms"),
        ("network latency 10..20ms", "network latency 10ms..20ms"),
        ("network latency 0.5–1s", "network latency 500ms..1s"),
        ("disk 5ms - 10ms", "disk 5ms..10ms"),
        ("at 1s crash n1", "at 1s\ncrash n1"),
        ("at 1s #2 expect n1.up // still", "at 1s #2\nexpect n1.up"),
        ("at 1s submit c1 get x\nat 2s deliver all", "at 1s\nsubmit c1 get x\nat 2s\ndeliver all"),
        ("crash\u{a0}leader", "crash leader"),
        ("// who leads?\ncrash leader // now", "crash leader"),
        ("#1 the leader crashes\ncrash leader", "crash leader"),
    ] {
        assert_eq!(read(typed), read(meant), "{typed}");
    }
}

#[test]
fn stored_keywords_are_read_and_printed_as_the_standard_ones() {
    let old = "beside zab\n\nmend n1<->n2\ntry mend n2<->n3\ninvite \"Fix it\" mend n1<->n3\n";
    let new = old.replace("beside", "compare").replace("mend", "restore");
    assert_eq!(read(&new), read(old));
    let printed = print(&read(old), &TOY);
    assert!(new.lines().all(|line| printed.contains(line)), "{printed}");
}

#[test]
fn by_role_is_offered_after_a_compared_protocol() {
    let is_offered = |line: &str, word: &str| {
        offers(&format!("consensus 1\nprotocol raft\n{line}"), &specs).iter().any(|offer| offer.word == word)
    };
    assert!(is_offered("compare zab ", "by") && is_offered("compare zab by ", "role"));
    assert!(!is_offered("compare ", "by"));
}

#[test]
fn only_the_standard_keywords_are_offered() {
    let offered = offers("consensus 1\nprotocol raft\n", &specs);
    let is_offered = |word: &str| offered.iter().any(|offer| offer.word == word);
    assert_eq!(["restore", "compare", "mend", "beside"].map(is_offered), [true, true, false, false]);
}

#[test]
fn alternative_notations_do_not_change_existing_syntax() {
    for (typed, meant) in [
        ("submit c1 append x //a", "submit c1 append x \"//a\""),
        ("submit c1 append x \"a=b\"", "submit c1 append \"x\" \"a=b\""),
        ("submit c1/a=1", "submit c1 set /a=1"),
        ("submit c1 get\"a=b\"", "submit c1 get \"a=b\""),
        ("submit c1 set x=http://a", "submit c1 set x=\"http://a\""),
        ("caption \"he said “hi” and 'ho'\"", "caption \"he said “hi” and 'ho'\""),
        ("deliver AppendEntries n1->n2 #2", "deliver AppendEntries n1 -> n2 #2"),
    ] {
        assert_eq!(read(typed), read(meant), "{typed}");
    }
}

#[test]
fn an_action_on_its_own_is_read_whole_or_refused() {
    let config = read("").config;
    let printed =
        |text: &str| parse_action(text, &TOY, &config, &[]).map(|action| print_action(&action, &TOY));

    for (typed, meant) in [
        ("submit lang=C#", "submit c1 set lang=\"C#\""),
        ("submit set colour=#ff0000", "submit c1 set colour=\"#ff0000\""),
        ("submit #1=http://h/p#frag", "submit c1 set \"#1\"=\"http://h/p#frag\""),
        ("submit cas a#b # #2", "submit c1 cas \"a#b\" \"#\" \"#2\""),
        ("submit x=\"a # b\"\n", "submit c1 set x=\"a # b\""),
        ("drop AppendEntries n1->n2 #2", "drop AppendEntries n1->n2 #2"),
    ] {
        assert_eq!(printed(typed).as_deref(), Ok(meant));
    }

    for (typed, advice) in [
        ("submit x=a #b", "quotes around a value"),
        ("submit x=a // b", "quotes around a value"),
        ("submit x=\"a\nb\"", "on the same line"),
        ("submit get x # y", "the end of the line"),
        ("partition n1 # | n2", "n1"),
    ] {
        let error = printed(typed).expect_err(typed);
        assert!(error.expected.contains(advice) && !error.expected.contains("comment"), "{typed}: {error}");
    }
}

#[test]
fn a_comment_only_starts_at_the_beginning_of_a_line_or_after_whitespace() {
    for (typed, meant) in [
        ("submit lang=C#", r#"submit lang="C#""#),
        ("submit lang=C# # is fun", r#"submit lang="C#""#),
        ("submit colour=#fff\t# white", r##"submit colour="#fff""##),
        ("submit url=https://a.example/docs#intro // a link", r#"submit url="https://a.example/docs#intro""#),
        ("submit incr hits#home", r#"submit incr "hits#home""#),
        ("expect n1.kv[a#b] == C# and leader", r#"expect n1.kv["a#b"] == "C#" and leader"#),
        ("#run 1s\n  //run 2s\nrun 3s #later", "run 3s"),
        ("drop AppendEntries n1->n2#2", "drop AppendEntries n1->n2 #2"),
    ] {
        let scenario = read(typed);
        assert_eq!(scenario, read(meant));
        assert_eq!(scenario::parse(&print(&scenario, &TOY), &specs), Ok(scenario));
    }

    for typed in ["run 1s# wait", "run 1s// wait", "names C# F# Go", "submit x= #fff", "submit x=1# one"] {
        assert!(scenario::parse(&format!("consensus 1\nprotocol raft\n{typed}"), &specs).is_err(), "{typed}");
    }
}

#[test]
fn up_to_engine_8_a_comment_can_start_inside_a_word() {
    let meant = read("engine 8\nclients 2\nsubmit lang=C\nexpect n1.kv[lang] == C");
    let script = "submit lang=C# is fun\nexpect n1.kv[lang] == C#";
    assert_eq!(read(&format!("clients 2# two\nengine 8# old\n{script}")), meant);

    let link = text_fragment(&format!("consensus 1\nprotocol raft\nservers 5\nclients 2# two\n{script}"));
    let link = link.replace(&format!("text{ENGINE}="), "text8=");
    assert_eq!(from_fragment(&link, &specs), Ok(Fragment::Text(meant)));
}

#[test]
fn only_a_written_scenario_has_comments() {
    assert_eq!(read("submit lang=C # is fun"), read("submit lang=C"));

    let assembled =
        |servers| parse_without_comments(&format!("consensus 1\nprotocol raft\nservers {servers}"), &specs);
    assert_eq!(["5", "5#x", "5 // 2"].map(|servers| assembled(servers).is_ok()), [true, false, false]);
}

#[test]
fn names_are_a_list_or_a_range_and_survive_printing() {
    for (typed, meant) in [
        ("A, B,C", "A B C"),
        ("A, B and C", "A B C"),
        ("A, B, and C # the servers", "A B C"),
        ("甲，乙、丙", "甲 乙 丙"),
        ("Server1 to Server3", "Server1 Server2 Server3"),
        ("s1-s3", "s1 s2 s3"),
        ("S1 – 3", "S1 S2 S3"),
        ("db-09..db-11", "db-09 db-10 db-11"),
        ("a to c", "a b c"),
        ("S1", "S1"),
        ("node-1 node-2", "node-1 node-2"),
        ("x s1-3", "x s1-3"),
        ("c1-c3", "c1-c3"),
        ("from to cc", "from to cc"),
        ("or not and", "or not and"),
    ] {
        let scenario = read(&format!("names {typed}"));
        assert_eq!(scenario.names.join(" "), meant);
        assert_eq!(scenario::read(&print(&scenario, &TOY), &specs).source.expect(typed).scenario, scenario);
    }
}
