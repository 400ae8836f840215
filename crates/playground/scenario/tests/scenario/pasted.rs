//! Every kind of link survives every way of being pasted.

use crate::common::specs;
use scenario::link::{self, Address, LinkError};

const SITE: &str = "https://example.org/play/";
const RUN: &str = include_str!("everything.link");
const TEXT: &str = include_str!("everything.scenario");

fn escaped(text: &str) -> String {
    let escape =
        |c: char| if "%:/#=,".contains(c) { format!("%{:02X}", u32::from(c)) } else { c.to_string() };
    text.chars().map(escape).collect()
}

fn wrapped(text: &str, between: &str) -> String {
    let chars: Vec<char> = text.chars().collect();
    chars.chunks(37).map(String::from_iter).collect::<Vec<_>>().join(between)
}

/// Returns the forms in which a fragment may arrive.
fn forms(fragment: &str) -> Vec<String> {
    let url = format!("{SITE}#{fragment}");
    let mut forms = vec![
        fragment.to_owned(),
        format!("<{fragment}>"),
        format!("##{fragment}"),
        format!("Here it is: <{url}>."),
        format!("[my link]({url})"),
        format!("[{url}]({url})"),
        format!("<{url}|my link>"),
        format!("{url}<{url}>"),
        format!("<a href=\"{url}\">my link</a>"),
        format!("=HYPERLINK(\"{url}\",\"my link\")"),
        format!("{SITE}#{}", escaped(fragment)),
        format!("{SITE}%23{fragment}"),
        format!("https://links.example/?url={}&data=05%7C02&reserved=0", escaped(&url)),
        format!("https://links.example/?url={}&x=1", escaped(&escaped(&url))),
        format!("https://urldefense.com/v3/__{SITE}*{fragment}__;Iw!!AbC$"),
        wrapped(&url, "\r\n"),
        wrapped(&url, "\n> > "),
    ];
    for [before, after] in [["", "."], ["(", ")."], ["“", "”"], ["`", "`"], ["**", "**"], [" ", "\u{a0}\n"]]
    {
        forms.push(format!("{before}{url}{after}"));
    }
    for after in ["!", "…", "&utm_source=mail", "&amp;utm_source=mail", "?fbclid=IwAR0", ":~:text=leader"] {
        forms.push(format!("{url}{after}"));
    }
    if fragment.contains('=') {
        forms.push(url.replace('=', "=3D") + "=\r\n");
    }
    forms
}

fn repaired(link: &str) -> String {
    Address::parse(link).unwrap_or_else(|error| panic!("{link}: {error}")).to_string()
}

#[test]
fn every_kind_of_link_is_restored() {
    let run = format!("plan-b.{}", RUN.trim());
    for fragment in [
        RUN.trim(),
        &run,
        "a-split-vote-elects-nobody",
        "a-split-vote-elects-nobody/4",
        "rules/multi-paxos",
        "rules/raft/up-to-date-log/3",
        "rules/raft/up-to-date-log/answer",
        "build-paxos",
        "build-raft-1=",
        "build-raft-2=2.31.3.3.1.2.2.1.2.1.3.3.1",
        "plan",
        "plan/etcd/virginia=2,ireland=1/timeout=1.5s",
    ] {
        let altered = [
            fragment.replace('_', "\\_").replace('-', "\\-"),
            fragment.replace("--", "—").replace('-', "\u{2011}"),
            wrapped(fragment, "\u{200b}"),
        ];
        for form in forms(fragment).into_iter().chain(altered) {
            assert_eq!(repaired(&form).trim_end_matches('.'), fragment, "{form}");
        }
    }
}

#[test]
fn every_address_in_the_shared_table_names_its_story() {
    let table = include_str!("../../../../../tests/data/addresses.txt");
    for line in table.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let (expected, link) = line.split_once(' ').expect("a line has two columns");
        let story = match Address::parse(link.trim()) {
            Ok(story @ (Address::Lesson { .. } | Address::Rule(_))) => story.to_string(),
            _ => "-".to_owned(),
        };
        assert_eq!(story, expected, "{link}");
    }
}

#[test]
fn scenario_text_is_restored() {
    let fragment = link::text_fragment(TEXT);
    let expected = link::from_fragment(&fragment, &specs).expect("the text is valid");
    for form in forms(&fragment) {
        assert_eq!(link::from_fragment(&form, &specs).as_ref(), Ok(&expected), "{form}");
    }
}

#[test]
fn words_after_a_link_are_not_part_of_it() {
    let run = RUN.trim();
    assert_eq!(repaired(&format!("{} Thanks, Ann", wrapped(run, " "))), run);
    assert_eq!(repaired(&format!("{run}.Thanks")), run);
    assert_eq!(repaired("build-raft-1=2.31 3 tries"), "build-raft-1=2.31");
    assert_eq!(repaired("build-raft-1=2.3%201.3."), "build-raft-1=2.31.3.");
    assert_eq!(repaired("Make-N3-lead/2 is the step"), "make-n3-lead/2");
}

#[test]
fn a_damaged_run_is_not_mistaken_for_another_kind_of_link() {
    for slug in ["plan", "plan-b", "build-raft", "build-paxos-in-an-hour", "make-n3-lead"] {
        let address = Address::parse(&format!("{slug}.{}", &RUN[..40]));
        assert!(matches!(address, Ok(Address::Unknown(_))), "{slug}: {address:?}");
    }
}

#[test]
fn a_game_of_a_later_edition_is_rejected_in_every_form() {
    for fragment in ["build-paxos-99=2.3.", "build-raft-99=dare", "build-raft-99999999999999999999=x"] {
        for form in forms(fragment) {
            assert_eq!(Address::parse(&form), Err(LinkError::Newer), "{form}");
        }
    }
}
