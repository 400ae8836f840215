//! Generates the sentence fixture, and checks that it is up to date and complete.

use crate::{RECORD, root, shape, words_in_context};
use paxos::{Paxos, multi::MultiPaxos};
use protocol::{Firing, NodeId, Protocol, RuleId, Verdict};
use raft::Raft;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use test_files::list_files;
use zab::Zab;

/// The server that the sentences are about.
const ME: NodeId = NodeId(2);

/// Returns a rule's sentences, one for each distinct wording. The first sample that produces a wording is the one
/// recorded, even if no run could have those values with that verdict.
fn wordings(rule: RuleId, samples: &[Firing]) -> Vec<(&'static str, String)> {
    let verdicts =
        [(Verdict::Held, "held"), (Verdict::Refused, "refused"), (Verdict::Overridden, "overridden")];
    let mut known = BTreeSet::new();
    let mut shapes = BTreeSet::new();
    let mut wordings = Vec::new();
    for (verdict, name) in verdicts {
        for firing in samples.iter().filter(|firing| firing.rule == rule && firing.verdict == verdict) {
            let text = firing.sentence(ME);
            if text.is_empty() || !shapes.insert(shape(&text)) {
                continue;
            }
            if words_in_context(&text).into_iter().filter(|words| known.insert(words.clone())).count() > 0 {
                wordings.push((name, text));
            }
        }
    }
    wordings
}

/// Returns all of a protocol's text, one line per item.
fn fixture_lines<P: Protocol>() -> Vec<String> {
    let spec = P::SPEC;
    let samples = P::sample_firings();
    let mut lines = Vec::new();
    for (rule, info) in (0u8..).map(RuleId).zip(spec.rules) {
        lines.push(format!("{}: {}", info.key, info.words));
        lines.push(format!("{} {}: {}", info.key, if info.is_extra() { "on" } else { "off" }, info.when_off));
        let wordings = wordings(rule, &samples);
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

/// Returns the sentence templates in a protocol's source files, with their placeholders masked.
fn templates(folder: &Path) -> BTreeMap<String, PathBuf> {
    let mut found = BTreeMap::new();
    for path in list_files(folder, "rs") {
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
    // A zxid is shown as a pair of numbers, but has a single placeholder.
    let recorded: BTreeSet<String> =
        all.lines().filter_map(|line| Some(shape(line.split_once(": ")?.1).replace("(#,#)", "#"))).collect();
    let mut missing = Vec::new();
    for name in ["protocols/raft", "protocols/paxos", "protocols/zab"] {
        let templates = templates(&root().join("crates").join(name).join("src"));
        assert!(templates.len() > 50, "{name}: {}", templates.len());
        let unknown = |text: &String| !recorded.contains(text);
        missing.extend(templates.into_iter().filter(|(text, _)| unknown(text)));
    }
    assert!(missing.is_empty(), "add values to `Field::SAMPLES` that produce these sentences: {missing:#?}");
}
