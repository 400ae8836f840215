//! Tests that a run too large for a compact link gets a text link instead.

use playground::Run;
use protocols::PROTOCOLS;
use std::fmt::Write;

/// Returns a story with the given number of distinct captions.
fn story(captions: u32) -> String {
    let mut text = "consensus 1\ntitle \"Long\"\nprotocol raft\n\n".to_owned();
    let mut noise = 1_u64;
    for n in 0..captions {
        write!(text, "run 1ms\ncaption \"{n} ").expect("writing to a String can't fail");
        for _ in 0..12 {
            noise = noise.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            write!(text, "{:x}", noise >> 32).expect("writing to a String can't fail");
        }
        text += "\"\n";
    }
    text
}

fn open(text: &str) -> Box<dyn Run> {
    PROTOCOLS.open_text(text).unwrap_or_else(|error| panic!("{error}")).run
}

#[test]
fn an_oversized_run_gets_a_text_link_to_the_same_moment() {
    let mut run = open(&story(700));
    run.ahead(playground::Time(100_000));
    run.seek_time(playground::Time(100_000));
    let link = run.link(true).unwrap_or_else(|error| panic!("{error}"));
    assert!(link.len() > 32 * 1024 && link.starts_with("text"), "{link:.60}");
    let mut again = PROTOCOLS.open_link(&link).unwrap_or_else(|error| panic!("{error}"));
    assert_eq!((again.run.at(), again.run.position()), (run.at(), run.position()));
    assert!(again.run.link(true) == Ok(link), "the reopened run has the same link");
}

#[test]
fn a_maximum_size_text_has_a_link_even_though_printing_makes_it_longer() {
    let most = 256 * 1024;
    let text = story(u32::try_from(2_000 * most / story(2_000).len()).expect("a few thousand captions"));
    assert!((most - 1_024..=most).contains(&text.len()), "{}", text.len());
    let mut run = open(&text);
    assert!(run.text().len() > most, "{}", run.text().len());
    let link = run.link(false).unwrap_or_else(|error| panic!("{error}"));
    assert!(PROTOCOLS.open_link(&link).is_ok_and(|again| again.run.text() == run.text()));
    assert!(link.starts_with("text") && !link.contains("%0Aengine"), "only its prefix names the engine");
}
