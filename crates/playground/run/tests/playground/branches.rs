//! Tests for creating, limiting and switching between branches.

use playground::{Run, Time};
use protocols::PROTOCOLS;
use scenario::limits;

const RUN: &str = "consensus 1
protocol multi-paxos
servers 5

caption \"Here the story begins.\"
fire n1 election
";

fn opened(text: &str) -> Box<dyn Run> {
    PROTOCOLS.open_text(text).unwrap_or_else(|error| panic!("{error}")).run
}

#[test]
fn the_deliveries_that_a_replay_spells_out_are_not_the_users_actions() {
    let story = "consensus 1\nprotocol raft\nhold timers\nfire n1 election\nfire n2 election\ndeliver all\n\
                 caption \"One leader.\"\ninvite \"Vote twice\" without one-vote-per-term\n";

    for is_invited in [true, false] {
        let mut run = opened(story);
        run.run(Time(1));
        if is_invited {
            run.proceed();
        } else {
            run.switch_rule("one-vote-per-term", false).expect("the rule exists");
        }

        let end = run.ahead_to_script_end();
        run.seek(end);
        let frame = run.frame();
        assert_eq!((frame.checks.broken.is_empty(), frame.user_actions), (false, None));
    }
}

#[test]
fn the_users_actions_are_the_same_in_a_link_and_in_a_replay() {
    let story = "consensus 1\nprotocol raft\n\nrun 1s\nhold timers\ncaption \"One.\"\nstop\ncrash n1\ncaption \"Two.\"\n";
    let count = |run: &dyn Run| run.frame().user_actions.map_or(0, |actions| actions.count);

    for acts_at_end in [false, true] {
        let mut run = opened(story);
        run.run(Time(1_000_000));
        if acts_at_end {
            run.proceed();
            run.run(Time(1_000_000));
        }
        assert_eq!(count(&*run), 0);

        run.act("pause n2").expect("a valid action");
        let first = run.frame().user_actions.expect("the user has acted");
        assert_eq!((first.summary.as_str(), first.has_left_story), ("n2 paused", !acts_at_end));
        run.run(Time(1_234_567));
        let position = run.position();
        run.act("crash n3").expect("a valid action");
        run.act("release timers").expect("a valid action");

        let actions = run.frame().user_actions.expect("the user has acted");
        assert_eq!((actions.count, actions.position, actions.at), (2, position, 1_234_567));
        let link = run.link(true).expect("every run has a link");
        let reopened = PROTOCOLS.open_link(&link).expect("the link is valid").run;
        assert_eq!(reopened.frame().user_actions, Some(actions));

        for is_on in [false, true] {
            run.switch_rule("one-vote-per-term", is_on).expect("the rule exists");
            run.seek_time(Time(2_000_000));
            assert_eq!(count(&*run), 2);
        }
        run.seek(position);
        run.leave();
        assert_eq!(count(&*run), 1);
    }
}

#[test]
fn a_branch_continues_where_it_was_left() {
    let mut run = opened(RUN);
    run.act("submit c1 -> n5 append x 2").expect("a valid action");
    run.step();
    run.act("fire n4 election").expect("a valid action");
    run.step_back();
    run.act("crash n3").expect("a valid action");
    run.switch_branch(1).expect("the branch exists");
    let position = run.position();
    let at = run.at();
    assert!(at > Time(0));
    assert_eq!((run.run(Time(0)), run.position()), (at, position), "running until a past time does nothing");
    run.act("partition n3 | c1").expect("a valid action");
}

#[test]
fn the_user_can_act_after_a_long_idle_period() {
    let text = "consensus 1\nprotocol raft\n\nuntil leader within 2s\nrun 3600s\nstop\n";
    let mut run = opened(text);
    while run.at() < Time(3_600_000_000) {
        assert!(run.to_moment(true, true), "the story waits at its end");
    }
    run.act("crash n1").expect("a valid action");
}

#[test]
fn duplicate_branches_are_not_kept() {
    let text = "consensus 1\nprotocol raft\n\nuntil leader within 2s\nrun 1s\n";
    let mut run = opened(text);
    run.run(Time(1_500_000));
    for turn in 0..10 {
        run.switch_rule("one-vote-per-term", turn % 2 == 1).expect("the rule exists");
        let kept = run.branches();
        assert!(kept.len() <= 3, "expected only the story and the runs with and without the rule: {kept:?}");
    }
}

#[test]
fn the_branch_limit_drops_the_oldest_branch_but_never_the_story() {
    let text = "consensus 1\nprotocol raft\n\nuntil leader within 2s\ncaption \"The story.\"\nstop\n";
    let mut run = opened(text);
    run.run(Time(2_000_000));
    for value in 0..60 {
        run.act(&format!("submit c1 set x={value}")).expect("a valid action");
        run.step_back();
    }
    assert!(run.branches().len() < 60);
    run.back_to_story();
    assert!(run.frame().on_story);
}

#[test]
fn neither_playback_nor_computation_runs_past_a_stop() {
    let mut run = opened("consensus 1\nprotocol raft\n\nrun 1s\nstop\nrun 1s\n");
    assert_eq!(run.run(Time(1_000_000_000)), Time(1_000_000));
    assert_eq!(run.ahead(Time(0)), Time(1_000_000), "nothing after the stop is computed");
    run.proceed();
    assert_eq!(run.run(Time(3_000_000)), Time(3_000_000));
}

#[test]
fn an_invalid_action_is_reported_without_a_source_location() {
    let error =
        opened("consensus 1\nprotocol raft\n").act("crash n9").expect_err("there are only three servers");
    assert_eq!(error, "there is no n9: this cluster has 3 servers; expected n1 to n3");
}

#[test]
fn past_captions_keep_their_positions_and_values() {
    let text = "consensus 1\nprotocol raft\n\ncaption \"Nobody leads.\"\nuntil leader within 2s\n\
        caption \"{leader} leads.\"\nrun 3s\ncrash leader\ncaption \"{{It} is down.\"\nstop\ncaption \"Later.\"\n";
    let mut run = opened(text);
    run.run(Time(60_000_000));
    let said: Vec<_> = run.captions(0).into_iter().map(|one| (one.text, one.position)).collect();
    let words: Vec<&str> = said.iter().map(|(text, _)| text.as_str()).collect();
    assert_eq!(words, ["Nobody leads.", "n2 leads.", "{It} is down."]);
    assert!(said.is_sorted_by_key(|(_, position)| *position) && said[2].1 == run.position(), "{said:?}");
}

fn names(run: &dyn Run) -> Vec<String> {
    run.named_branches().into_iter().map(|branch| branch.name).collect()
}

#[test]
fn a_branch_is_named_after_its_settings_and_then_its_actions() {
    let mut run = opened("consensus 1\nprotocol raft\n\nat 1s crash n1\n");
    run.run(Time(2_000_000));
    run.set_option("pre-vote", "on").expect("the value is valid");
    assert_eq!(names(&*run), ["pre-vote off", "pre-vote on"]);

    run.seek_time(Time(500_000));
    run.act("crash n2").expect("a valid action");
    let expected =
        ["pre-vote off", "pre-vote on; n1 crashed at 1,000 ms", "pre-vote on; n2 crashed at 500 ms"];
    assert_eq!(names(&*run), expected);
}

#[test]
fn every_rule_and_option_gives_its_branch_a_name_of_its_own() {
    for protocol in ["raft", "paxos", "multi-paxos", "zab"] {
        let mut run = opened(&format!("consensus 1\nprotocol {protocol}\n\nat 10ms crash n1\n"));
        for option in playground::options(&*run) {
            if let Some(other) = option.choices.iter().find(|choice| **choice != option.value) {
                run.set_option(option.key, other).expect("the value is valid");
            }
        }
        for rule in run.rules() {
            run.switch_rule(rule.key, !rule.on).expect("the rule exists");
        }

        let mut before = names(&*run);
        assert!(before.len() > 10 && !before.iter().any(|name| name.ends_with("(1)")), "{before:#?}");

        run.switch_branch(0).expect("the branch exists");
        let mut after = names(&*run);
        before.sort();
        after.sort();
        after.dedup();
        assert_eq!(after, before, "names are distinct, and don't depend on the order");
    }
}

#[test]
fn a_rival_is_named_after_its_title_or_else_numbered() {
    let half = |title: &str, caption: &str| {
        format!("consensus 1\ntitle \"{title}\"\nprotocol raft\n\ncaption \"{caption}\"\n")
    };
    let with_rival = |title: &str| opened(&format!("{}\nrival\n{}", half("Mine", "A"), half(title, "B")));
    assert_eq!(names(&*with_rival("Theirs")), ["Theirs", "Mine"]);
    assert_eq!(names(&*with_rival("Mine")), ["No actions (2)", "No actions (1)"]);
}

#[test]
fn actions_are_accepted_up_to_the_last_byte_of_the_size_limit_on_every_branch() {
    let submit = |length: usize| format!("submit c1 set x={}", "a".repeat(length));
    let captions = format!("caption \"{}\"\n", "a".repeat(490)).repeat(520);
    let mut run = opened(&format!("consensus 1\ntitle \"Full\"\nprotocol raft\n{captions}crash n1\n"));
    let fill = |run: &mut dyn Run| {
        while limits::TEXT - run.text().len() > 200 {
            run.act(&submit(100)).expect("there is room");
        }
        let room = limits::TEXT - run.text().len() - submit(0).len() - 1;
        assert!(run.act(&submit(room + 1)).is_err_and(|error| error.contains("maximum size")));
        run.act(&submit(room)).expect("it fits exactly");
        assert_eq!(run.text().len(), limits::TEXT);
    };

    // The first action leaves the story, which adds a `leave` line.
    run.act("pause n2").expect("a valid action");
    fill(&mut *run);

    run.seek(4);
    run.act("resume n2").expect("the discarded lines no longer count");
    fill(&mut *run);

    run.back_to_story();
    run.seek(2);
    fill(&mut *run);
}
