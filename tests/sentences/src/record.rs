//! Generates the sentence fixture, and checks that it is up to date and complete.

use crate::{RECORD, root, shape, words_in_context};
use paxos::{Paxos, multi::MultiPaxos};
use protocol::{Firing, NodeId, Protocol, RuleId, Share, Trust, Value, Verdict};
use raft::Raft;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use zab::Zab;

/// The server that the sentences are about.
const ME: NodeId = NodeId(2);

/// The Raft rules that count servers, with the packed values to try: what is counted (votes, pre-votes or
/// copies) and how far the count can be trusted.
const COUNTS: [(&str, &[i32]); 4] = [
    ("votes-are-a-set", &[0, 1]),
    ("more-than-half", &[0, 1, 2, 6, 8, 9, 10]),
    ("commit-own-term-only", &[2, 6, 10]),
    ("count-after-confirmation", &[2, 6, 10]),
];

/// The other protocols' rules that report a count out of a total, with the position of that value.
const SHARES: [(&str, usize); 4] = [
    ("promises-before-accept", 0),
    ("decide-on-majority", 0),
    ("newleader-quorum-first", 0),
    ("commit-on-a-quorum", 2),
];

/// Rules that only make sense when the second value is larger than the third. For all other rules, the third
/// is larger.
const SECOND_IS_MORE: [&str; 3] = ["up-to-date-log", "compare-term-first", "prev-entry-exists"];

/// Builds sample values for a Raft rule that counts: a term or index, the servers counted, the members, and
/// what was counted.
fn counts(what: &[i32]) -> Vec<[i32; 4]> {
    let three = 0b111;
    let joint = 0b111 | 0b11_1001 << 15;
    let by_n1 = |what: &i32| what | 1 << 4;
    let mut counts: Vec<[i32; 4]> = what.iter().map(|what| [4, 0b011, three, by_n1(what)]).collect();
    counts.push([4, 0b1011, joint, by_n1(&what[0])]);
    counts.push([1, 5, 0, 0]); // no new vote or acknowledgement
    counts
}

/// Returns sample values for a firing. The first sample that produces a wording is the one recorded, so the
/// simplest come first.
fn samples(protocol: &str, key: &str, verdict: Verdict) -> Vec<[i32; 4]> {
    let counted = COUNTS.iter().find(|(rule, _)| protocol == "raft" && *rule == key);
    if let Some((_, what)) = counted.filter(|_| verdict == Verdict::Held || key == "more-than-half") {
        return counts(what);
    }
    if let Some((_, position)) = SHARES.iter().find(|(rule, _)| *rule == key) {
        let of = |trust| {
            let mut values = [1, 4, 5, 6];
            values[*position] = Share { have: 3, of: 5, trust }.value();
            values
        };
        let mut samples = [Trust::Done, Trust::Said, Trust::Counted].map(of).to_vec();
        if key == "promises-before-accept" {
            // The second value selects the wording for flexible quorums.
            samples.push([Share { have: 4, of: 4, trust: Trust::Done }.value(), 1, 5, 6]);
        }
        return samples;
    }
    let mut plain = [[1, 4, 5], [1, 5, 4], [1, 5, 5], [1, 1, 4], [1, 5, 0], [1, 0, 4], [1, 0, 0], [1, 4, 1]];
    // A voter only objects to a log that is behind its own.
    let is_behind = key == "up-to-date-log" && verdict != Verdict::Held;
    if SECOND_IS_MORE.contains(&key) && !is_behind {
        plain.swap(0, 1);
    }
    // In Raft, the last value usually selects the wording.
    let last = if protocol == "raft" { [0, 1, 2, 3] } else { [3, 0, 1, 2] };
    let with = |last: i32| plain.map(|[first, second, third]| [first, second, third, last]);
    let mut samples: Vec<[i32; 4]> = last.into_iter().flat_map(with).collect();
    // Cases where the server refers to itself, or where several servers join.
    samples.extend([[2, 5, 4, 0], [1, 2, 4, 0], [1, 0, 0b11_1000, 0], [1, 1, 0b11_1000, 0]]);
    samples
}

/// Returns a rule's sentences, one for each distinct wording.
fn wordings<P: Protocol>(rule: RuleId, key: &str) -> Vec<(&'static str, String)> {
    let verdicts =
        [(Verdict::Held, "held"), (Verdict::Refused, "refused"), (Verdict::Overridden, "overridden")];
    let mut known = BTreeSet::new();
    let mut wordings = Vec::new();
    for (verdict, name) in verdicts {
        for values in samples(P::SPEC.key, key, verdict) {
            let text = P::sentence(ME, &Firing { rule, verdict, values });
            let new = words_in_context(&text).into_iter().filter(|words| known.insert(words.clone())).count();
            if !text.is_empty() && new > 0 {
                wordings.push((name, text));
            }
        }
    }
    wordings
}

/// Returns all of a protocol's text, one line per item.
fn fixture_lines<P: Protocol>() -> Vec<String> {
    let spec = P::SPEC;
    let mut lines = Vec::new();
    for (rule, info) in (0u8..).map(RuleId).zip(spec.rules) {
        lines.push(format!("{}: {}", info.key, info.words));
        lines.push(format!("{} {}: {}", info.key, if info.is_extra() { "on" } else { "off" }, info.when_off));
        let wordings = wordings::<P>(rule, info.key);
        lines.extend(wordings.into_iter().map(|(verdict, text)| format!("{} {verdict}: {text}", info.key)));
    }
    lines.extend(spec.options.iter().map(|option| format!("option {}: {}", option.key, option.words)));
    lines.extend(
        spec.promises.iter().map(|invariant| format!("promise {}: {}", invariant.key, invariant.words)),
    );
    lines.extend(
        spec.declines.iter().map(|declined| format!("no promise {}: {}", declined.key, declined.why)),
    );
    lines.into_iter().map(|line| format!("{} {line}\n", spec.key)).collect()
}

fn all() -> String {
    [fixture_lines::<Raft>(), fixture_lines::<Paxos>(), fixture_lines::<MultiPaxos>(), fixture_lines::<Zab>()]
        .concat()
        .concat()
}

#[test]
fn the_fixture_is_up_to_date() {
    let file = root().join(RECORD);
    let found = all();
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        std::fs::write(&file, &found).expect("the fixture is writable");
    }
    let wanted = std::fs::read_to_string(&file).unwrap_or_default();
    let lines = |text: &str| text.lines().map(str::to_owned).collect::<BTreeSet<String>>();
    let old = lines(&wanted);
    let new = lines(&found);
    let differences = old.difference(&new).map(|line| format!("- {line}"));
    let differences: Vec<String> =
        differences.chain(new.difference(&old).map(|line| format!("+ {line}"))).collect();
    let advice = "if the new text is correct, run UPDATE_GOLDEN=1 cargo test -p sentences";
    assert!(wanted == found, "\n{}\n{advice}", differences.join("\n"));
}

/// The templates of Raft's `more-than-half`. They are never shown, because the rule reports the actual count
/// instead.
const COMPOSED: [&str; 3] = [
    "# has a majority.",
    "# has half: half is not enough.",
    "# has only half, but treats that as a majority.",
];

/// Returns the sentence templates in a protocol's source files, with their placeholders masked.
fn templates(folder: &Path) -> BTreeMap<String, PathBuf> {
    let mut found = BTreeMap::new();
    for entry in std::fs::read_dir(folder).expect("the folder exists") {
        let path = entry.expect("the folder is readable").path();
        if path.is_dir() {
            found.extend(templates(&path));
            continue;
        }
        let source = std::fs::read_to_string(&path).expect("the file is text");
        // Join string literals that span several lines.
        let source: String = source.split("\\\n").map(str::trim_start).collect();
        let fields =
            ["held:", "refused:", "overridden:"].into_iter().flat_map(|field| source.split(field).skip(1));
        let texts = fields.filter_map(|rest| rest.trim_start().strip_prefix('"')?.split_once('"'));
        for (text, _) in texts.filter(|(text, _)| !text.is_empty()) {
            let filled = text
                .split('{')
                .map(|part| part.split_once('}').map_or(part.into(), |(_, rest)| format!("1{rest}")));
            found.insert(shape(&filled.collect::<String>()), path.clone());
        }
    }
    found
}

#[test]
fn the_fixture_covers_every_template() {
    let all = all();
    let recorded: BTreeSet<String> =
        all.lines().filter_map(|line| Some(shape(line.split_once(": ")?.1))).collect();
    let mut missing = Vec::new();
    for name in ["protocols/raft", "protocols/paxos", "protocols/zab"] {
        let templates = templates(&root().join("crates").join(name).join("src"));
        assert!(templates.len() > 50, "{name}: {}", templates.len());
        let unknown = |text: &String| !recorded.contains(text) && !COMPOSED.contains(&text.as_str());
        missing.extend(templates.into_iter().filter(|(text, _)| unknown(text)));
    }
    assert!(missing.is_empty(), "add values to `samples` that produce these sentences: {missing:#?}");
}
