//! Tests that a role such as `leader`, or a given name, can be used wherever a server can be named.

use playground::Run;
use protocols::PROTOCOLS;

fn after(lines: &str) -> Box<dyn Run> {
    let text = format!("consensus 1\nprotocol raft\n{lines}");
    let mut run = PROTOCOLS.open_text(&text).unwrap_or_else(|error| panic!("{error}")).run;
    let end = run.ahead_to_script_end();
    run.seek(end);
    run
}

#[test]
fn a_role_gives_the_same_answers_as_the_name_of_its_server() {
    let run = after("fire n2 election\ndeliver all\ncrash n3\n");
    let causes = |about: String| run.why(&about).unwrap().steps;

    for (role, name) in [("leader", "n2"), ("follower.1", "n1"), ("last-crashed", "n3")] {
        assert_eq!(run.inside(role), Ok(run.inside(name).unwrap()));
        assert_eq!(run.heard(role), run.heard(name));
        assert_eq!(run.actions(role), run.actions(name));
        assert_eq!(run.actions(&format!("{role}-c1")), run.actions(&format!("{name}-c1")));
        assert_eq!(run.actions(&format!("c1-{role}")), run.actions(&format!("c1-{name}")));
        assert_eq!(causes(format!("{role} election")), causes(format!("{name} election")));
        assert_eq!(causes(format!("{role}.term")), causes(format!("{name}.term")));
    }
    assert!(!run.heard("leader").is_empty() && !run.actions("leader").is_empty());
}

#[test]
fn a_role_that_no_server_has_is_reported_as_vacant() {
    let run = after("");
    assert_eq!(run.inside("leader"), Err("no server leads at this moment".to_owned()));
    assert_eq!(run.inside("n9"), Err("there is no server n9 in this run".to_owned()));
    assert!(run.actions("leader").is_empty() && run.actions("last-crashed").is_empty());
}

#[test]
fn calls_accept_a_given_name_and_answer_with_the_number() {
    let mut run = after("names s1 s2 s3\nfire s2 election\ndeliver all\n");
    assert_eq!(run.inside("s2"), Ok(run.inside("n2").unwrap()));
    assert_eq!(run.why("s2.term").unwrap().steps, run.why("n2.term").unwrap().steps);

    run.act("crash s3").expect("s3 is up");
    assert!(run.text().contains("fire n2 election") && run.text().contains("crash n3"), "{}", run.text());
}
