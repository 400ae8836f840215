//! The protocols' sheets, the lines that an event lights up, and the story of each rule in `www/content/rules`.

use playground::{Run, SheetLineView, info};
use protocols::PROTOCOLS;
use scenario::Line;
use std::collections::BTreeSet;
use tests::{Case, cases};

/// A longer line would wrap in the narrowest of the sheet's three columns.
const MAX_LINE: usize = 42;
/// The rules in open boxes that have no story, because no short run shows any harm without them.
const HARMLESS_ALONE: &[(&str, &str)] = &[
    // Channels are FIFO, so a follower only sees a gap if its leader breaks another rule.
    ("zab", "next-zxid-only"),
];

fn open(text: &str) -> Box<dyn Run> {
    PROTOCOLS.open_text(text).unwrap_or_else(|error| panic!("{error}")).run
}

fn plain(protocol: &str) -> Box<dyn Run> {
    open(&format!("consensus 1\nprotocol {protocol}\n"))
}

fn stories(protocol: &str) -> Vec<Case> {
    let mut all = cases(&format!("www/content/rules/{protocol}"));
    all.retain(|case| case.name != "opening");
    all
}

fn story_of(rule: &str) -> Case {
    stories("raft").into_iter().find(|case| case.name == rule).expect("it has a story")
}

/// Returns the line of the invitation, and the last line of the restored ending.
fn ends_of(run: &dyn Run) -> (usize, usize) {
    (run.scenario().restores_at().expect("a restored ending"), run.scenario().lines.len() - 1)
}

fn violated(run: &dyn Run) -> Vec<&'static str> {
    run.frame().checks.broken.iter().map(|violation| violation.key).collect()
}

#[test]
fn every_rule_has_exactly_one_short_line() {
    for spec in PROTOCOLS.specs() {
        let sheet = plain(spec.key).sheet();
        let boxes = sheet.columns.into_iter().flatten().chain(sheet.folded);
        let lines: Vec<SheetLineView> = boxes.flat_map(|one| one.lines).collect();

        let mut listed: Vec<&str> = lines.iter().filter_map(|line| line.rule).collect();
        let mut all: Vec<&str> = spec.rules.iter().map(|rule| rule.key).collect();
        listed.sort_unstable();
        all.sort_unstable();
        assert_eq!(listed, all, "{}", spec.key);

        for line in lines {
            assert!(line.text.replace('`', "").len() <= MAX_LINE, "{}", line.text);
        }
    }
}

#[test]
fn an_event_highlights_the_checks_that_passed_and_the_one_that_refused() {
    let mut run = open(
        "consensus 1\nprotocol raft\nfire n1 election\nfire n3 election\ndeliver RequestVote n1->n2\n\
         deliver RequestVote n3->n2\ndeliver RequestVoteReply n2->n1\ndeliver AppendEntries n1->n2\n",
    );
    let mut verdict = |position, key: &str| {
        let applied = run.applied_rules(position).into_iter().find(|rule| rule.key == key)?;
        Some((applied.server, applied.verdict))
    };

    assert_eq!(verdict(5, "refuse-stale-candidates"), Some(("n2".into(), "held")));
    assert_eq!(verdict(5, "one-vote-per-term"), Some(("n2".into(), "refused")));
    assert_eq!(verdict(5, "prev-entry-exists"), None);
    assert_eq!(verdict(7, "prev-entry-exists"), Some(("n2".into(), "held")));
    assert_eq!(verdict(7, "prev-term-matches"), Some(("n2".into(), "held")));
    assert_eq!(verdict(7, "never-delete"), None, "this extra rule is off");
}

#[test]
fn every_safety_rule_has_a_story_and_so_has_each_rule_in_an_open_box() {
    for spec in PROTOCOLS.specs() {
        let mut run = plain(spec.key);
        let core = run.sheet().columns.into_iter().flatten().flat_map(|one| one.lines);
        let core: Vec<&str> = core.filter_map(|line| line.rule).collect();
        let recorded: Vec<String> = stories(spec.key).into_iter().map(|case| case.name).collect();

        for rule in run.rules() {
            let is_core = core.contains(&rule.key) && !HARMLESS_ALONE.contains(&(spec.key, rule.key));
            let has_story = recorded.iter().any(|name| name == rule.key);
            assert!(
                has_story || !(rule.kind == "safety" || is_core),
                "{} {} has no story",
                spec.key,
                rule.key
            );
        }
    }
}

#[test]
fn a_story_fails_without_its_rule_and_keeps_that_guarantee_with_it() {
    for spec in PROTOCOLS.specs() {
        for case in stories(spec.key) {
            let name = case.file();
            let verified = PROTOCOLS.verify(&case.text);
            assert!(verified.remarks.is_empty(), "{name}: {:?}", verified.remarks);

            let mut run = verified.played.expect("it can be played").run;
            let rule =
                spec.rules.iter().find(|rule| rule.key == case.name).expect("it's named after its rule");
            let off: Vec<&str> = run.frame().off.iter().map(|rule| rule.key).collect();
            assert_eq!(off, [rule.key], "{name}");

            let (invitation, last) = ends_of(run.as_ref());
            run.seek_line(invitation);
            let expected = if rule.promise.is_empty() { None } else { Some(&rule.promise) };
            let broken = violated(run.as_ref());
            assert_eq!(broken.iter().find(|key| expected.is_none_or(|own| own == *key)), expected, "{name}");

            run.seek_line(last);
            assert!(run.frame().off.is_empty() && !violated(run.as_ref()).contains(&rule.promise), "{name}");

            let is_caption = |line: &&Line| matches!(line, Line::Caption(_));
            let captions: Vec<String> =
                run.scenario().lines.iter().filter(is_caption).map(|line| format!("{line:?}")).collect();
            assert_eq!(
                captions.iter().collect::<BTreeSet<_>>().len(),
                captions.len(),
                "{name} repeats a caption"
            );
        }
    }
}

#[test]
fn an_endings_step_pairs_with_the_step_that_it_replays_or_else_with_the_failure() {
    let run = open(
        "consensus 1\nprotocol raft\nwithout send-heartbeats\n\
         caption \"One.\"\ncaption \"Two.\"\ncaption \"Failure.\"\ninvite \"Restore\" replay\n\
         replay to step 1\ncaption \"One again.\"\ncaption \"Later.\"\nreplay to step 2\ncaption \"Last.\"\n",
    );

    let struck = info(run.as_ref(), None).struck.expect("a restored ending");
    assert_eq!(struck.pairs, [(0, 5), (2, 6), (2, 8)]);
}

#[test]
fn accepting_the_invitation_leads_to_the_endings_first_step() {
    let mut run = story_of("commit-own-term-only").open().run;
    let (invitation, _) = ends_of(run.as_ref());
    let story = info(run.as_ref(), None).story;
    let first_stop =
        story.iter().find(|step| step.line > invitation && step.kind == "stop").map(|step| step.line);

    run.seek_line(invitation);
    run.proceed();
    let frame = run.frame();
    assert!(frame.on_story && frame.off.is_empty());
    assert_eq!(frame.pause.map(|pause| pause.line), first_stop);
}

#[test]
fn acting_in_either_half_starts_a_run_without_an_ending_and_keeps_the_story() {
    let mut run = story_of("commit-own-term-only").open().run;
    let whole = run.text();

    for (line, is_rule_off) in <[usize; 2]>::from(ends_of(run.as_ref())).into_iter().zip([true, false]) {
        run.seek_line(line);
        let before = run.frame();
        run.act("crash n2").expect("n2 is up");
        assert_eq!(run.scenario().restores_at(), None);
        assert_eq!(run.frame().off.len(), usize::from(is_rule_off));

        let reopened = PROTOCOLS.open_link(&run.link(true).expect("a link")).expect("it opens").run;
        assert_eq!(reopened.frame().nodes, run.frame().nodes);

        run.back_to_story();
        assert_eq!(
            (run.frame().nodes, run.frame().line, run.text()),
            (before.nodes, before.line, whole.clone())
        );
    }
}

/// Returns a story whose invitation, on line 7, ends with `change`.
fn story_with_option(change: &str) -> String {
    format!(
        "consensus 1\nprotocol raft\noption reads local\nwithout send-heartbeats\nrun 100ms\ncaption \"One.\"\n\
         invite \"Again\" replay with {change}\nreplay\ncaption \"Two.\"\nstop\n"
    )
}

#[test]
fn an_ending_with_an_option_differs_in_nothing_else() {
    let text = story_with_option("option reads read-index");
    let mut run = open(&text);
    let reads = |run: &dyn Run| {
        playground::options(run).into_iter().find(|option| option.key == "reads").expect("an option").value
    };

    let struck = info(run.as_ref(), None).struck.expect("a second ending");
    assert_eq!(struck.settings, Some(("reads local".to_owned(), "reads read-index".to_owned())));
    assert!(struck.lines.is_empty());

    // The first run can be played past its invitation.
    let end = run.ahead_to_script_end();
    run.seek(end);
    assert_eq!((reads(run.as_ref()).as_str(), run.frame().in_ending), ("local", false));

    run.seek_line(struck.pairs[0].1);
    assert_eq!((reads(run.as_ref()).as_str(), run.frame().in_ending), ("read-index", true));
    assert_eq!(run.frame().off.len(), 1);

    let link = run.link(true).expect("a link");
    let reopened = PROTOCOLS.open_link(&link).expect("a valid link").run;
    assert_eq!(reopened.scenario().lines, run.scenario().lines);
    assert!(reopened.frame().in_ending);
}

#[test]
fn the_names_of_two_endings_survive_printing_and_a_link() {
    for option in ["", " with option reads read-index"] {
        let invitation = format!("invite \"Again\" replay{option} as \"Kept \\\"x\\\"\" \"失われた\"\n");
        let mut run = open(&format!("consensus 1\nprotocol raft\ncaption \"One.\"\n{invitation}replay\n"));
        let reopened = PROTOCOLS.open_link(&run.link(false).expect("a link")).expect("it opens").run;

        assert!(reopened.text().contains(&invitation), "{}", reopened.text());
        let names = info(reopened.as_ref(), None).struck.and_then(|struck| struck.names);
        assert_eq!(names, Some(("Kept \"x\"".to_owned(), "失われた".to_owned())));
    }
}

#[test]
fn a_stored_opening_can_count_on_into_the_second_ending() {
    let text = story_with_option("option reads read-index");
    let frame = open(&text.replace("run 100ms", "open at 100ms past 1\nrun 100ms")).frame();
    assert_eq!((frame.in_ending, frame.pause.map(|pause| pause.line)), (true, Some(5)));
}

#[test]
fn a_wrong_option_or_name_in_an_ending_is_one_error_on_its_own_line() {
    for (change, said) in [
        ("reads read-index", "`option`"),
        ("option read read-index", "unknown option"),
        ("option reads index", "isn't a valid value"),
        ("option reads local", "already has `reads local`"),
        ("option reads lease option pre-vote on", "only change one option"),
        ("option election-timeout-max 1ms", "must be less than"),
        ("option reads lease as \"One\"", "second ending's name"),
        ("option reads lease as \"One\" \"One\"", "a name of its own"),
        ("option reads lease as \"One\" \" \"", "a name of its own"),
    ] {
        let remarks = PROTOCOLS.verify(&story_with_option(change)).remarks;
        let errors: Vec<_> = remarks.iter().filter(|remark| remark.kind == "error").collect();
        assert!(
            matches!(errors[..], [error] if error.line == 7 && format!("{error:?}").contains(said)),
            "{change}: {remarks:?}"
        );
    }

    let paxos = "consensus 1\nprotocol paxos\ninvite \"Again\" replay with option phase-1-quorum 4\n";
    let remarks = PROTOCOLS.verify(paxos).remarks;
    assert!(remarks[0].line == 3 && format!("{remarks:?}").contains("only has 3 servers"), "{remarks:?}");
}

#[test]
fn verify_reports_mistakes_in_an_ending_on_their_own_lines() {
    let start = "consensus 1\nprotocol raft\nwithout send-heartbeats\nrun 1s\ncaption \"One.\"\n";
    let invitation = "invite \"Restore\" replay\n";

    for (rest, line, said) in [
        ("replay\n".to_owned(), 6, "outside a restored ending"),
        (format!("{invitation}replay to step 2\n"), 7, "no step 2"),
        (format!("{invitation}replay\nreplay to step 1\n"), 8, "already been replayed"),
        (format!("{invitation}{invitation}"), 7, "only have two endings"),
        (format!("{invitation}replay\nexpect leaders == 2\nstop\n"), 8, "leaders == 2"),
    ] {
        let remarks = PROTOCOLS.verify(&format!("{start}{rest}")).remarks;
        let is_expected =
            |remark: &playground::Remark| remark.line == line && format!("{remark:?}").contains(said);
        assert!(remarks.iter().any(is_expected), "{rest}: {remarks:?}");
    }
}
