//! Tests that sharing a run with a title and a caption doesn't change it, and that the link opens at the
//! shared moment.

use playground::{Opened, Run, Shared, info};
use protocols::PROTOCOLS;

const FREE: &str = "consensus 1
protocol raft

until leader within 2s
submit c1 set x=1
run 1s
crash leader
run 2s
";

fn open(text: &str) -> Box<dyn Run> {
    PROTOCOLS.open_text(text).unwrap_or_else(|error| panic!("{error}")).run
}

fn opened(link: &str) -> Opened {
    PROTOCOLS.open_link(link).unwrap_or_else(|error| panic!("{error}"))
}

fn shared(run: &dyn Run, title: &str, sentence: &str) -> Shared {
    run.shared(title, sentence).unwrap_or_else(|error| panic!("{error}"))
}

/// Returns the author's caption at the cursor, if there is one.
fn authored_caption(run: &dyn Run) -> Option<String> {
    run.frame().caption.filter(|caption| caption.authored).map(|caption| caption.text)
}

/// Returns the position and fingerprint at time `until`.
fn state_at(run: &mut dyn Run, until: u64) -> (u32, u64) {
    run.seek_time(playground::Time(until));
    (run.position(), run.fingerprint(run.position()))
}

#[test]
fn a_shared_link_opens_at_the_senders_position_with_their_caption() {
    // Share at the start, during an `until`, during a `run`, between two lines, and after the end.
    for at in [0, 150_000, 900_000, 2_000_000, 9_000_000] {
        let mut run = open(FREE);
        run.seek_time(playground::Time(at));
        let before = (run.position(), run.at());
        let links = shared(run.as_ref(), "Who  leads\nnow?", "Look at {n1}: it is \"alone\".");
        let mut other = opened(&links.here);
        assert_eq!(other.differs, None, "at {at}");
        assert_eq!((other.run.position(), other.run.at()), before, "at {at}");
        assert_eq!(
            authored_caption(other.run.as_ref()).as_deref(),
            Some("Look at {n1}: it is \"alone\"."),
            "at {at}"
        );
        assert_eq!(info(other.run.as_ref(), None).title, "Who leads now?");
        assert!(links.here.starts_with("who-leads-now."), "{}", links.here);
        assert_eq!(state_at(other.run.as_mut(), 12_000_000), state_at(run.as_mut(), 12_000_000), "at {at}");
        assert!(other.run.failures().is_empty(), "at {at}: {:?}", other.run.failures());
        assert_eq!(opened(&links.whole).run.position(), 1);
        assert_eq!(open(&links.text).text(), links.text);
    }
}

#[test]
fn sharing_without_a_caption_only_adds_the_title() {
    let run = open(FREE);
    let links = shared(run.as_ref(), "A title", " ");
    assert_eq!(links.text, run.text().replace("consensus 1\n", "consensus 1\ntitle \"A title\"\n"));
}

#[test]
fn a_title_or_a_caption_is_shared_whole_or_refused() {
    let run = open(FREE);
    let longest = "é".repeat(500);
    let links = shared(run.as_ref(), &longest, &longest);
    assert_eq!(opened(&links.here).run.text().matches(&longest).count(), 2);

    for text in [format!("{longest}!"), "a\u{7}b".to_owned()] {
        assert!(run.shared(&text, "").is_err_and(|error| error.starts_with("the title has")));
        assert!(run.shared("", &text).is_err_and(|error| error.starts_with("the caption has")));
    }
}

#[test]
fn a_story_keeps_its_steps_and_its_waits() {
    let story = "consensus 1
protocol raft

until leader within 2s
caption \"One.\"
stop
run 100ms
caption \"Two.\"
stop
run 100ms
caption \"Three.\"
";
    let mut run = open(story);
    run.run(playground::Time(5_000_000));
    run.proceed();
    run.run(playground::Time(5_000_000));
    let links = shared(run.as_ref(), "", "Mine.");
    let other = opened(&links.here).run;
    assert_eq!(other.frame().pause.map(|pause| pause.line), Some(6), "it waits at the second stop");
    assert_eq!(authored_caption(other.as_ref()).as_deref(), Some("Mine."));
    let expected = story.replace("\"Two.\"\n", "\"Two.\"\ncaption \"Mine.\"\n");
    assert_eq!(links.text, open(&expected).text());
}
