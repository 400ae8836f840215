//! The crate's integration tests, in one program so that they link only once.

mod answers;
mod diagnosis;
mod diagram;
mod direction;
mod evidence;
mod failed_starts;
mod formats;
mod identity;
mod incidents;
mod inputs;
mod invariants;
mod joined;
mod properties;
mod safety;
mod skew;
mod support;
mod timeline;
mod wrong_clocks;

use logs::summary::Statement;
use logs::{File, Observed, Summary};

/// Analyses one log per server, in files called `1.log`, `2.log` and so on, and checks that clock skew does no harm.
fn analyse(texts: &[&str]) -> Observed {
    let observed = try_analyse(texts).unwrap_or_else(|error| panic!("{error}\n{}", texts.join("\n")));

    let file =
        |(number, text): (u8, &&str)| (format!("{number}.log"), text.lines().map(str::to_owned).collect());
    if let Some(skew) = skew::find_harmful_skew(&Vec::from_iter((1..).zip(texts).map(file)), &observed) {
        panic!("{}\n{skew}", texts.join("\n---\n"));
    }
    observed
}

fn try_analyse(texts: &[&str]) -> Result<Observed, String> {
    read(&(1..).map(|number| format!("{number}.log")).zip(texts).collect::<Vec<_>>())
}

/// Analyses files that are given by their names and contents.
fn read(files: &[(impl AsRef<str>, impl AsRef<str>)]) -> Result<Observed, String> {
    let files: Vec<File> =
        files.iter().map(|(name, text)| File { name: name.as_ref(), text: text.as_ref() }).collect();
    read_files(&files, None)
}

/// Analyses files, and checks that their lines support the answer. Every test's logs go through here.
fn read_files(files: &[File], group: Option<&str>) -> Result<Observed, String> {
    Observed::read(files, group).inspect(support::check)
}

/// Returns true if the answer is that the whole cluster has no working leader.
fn is_leaderless(observed: &Observed) -> bool {
    matches!(observed.summary().state.kind, "no-leader" | "leader-without-quorum")
}

/// Formats a statement's typed fields as `kind(servers → peers)`.
fn facts(Statement { kind, servers, peers, .. }: &Statement) -> String {
    match (servers.join(", "), peers.join(", ")) {
        (servers, _) if servers.is_empty() => (*kind).to_owned(),
        (servers, peers) if peers.is_empty() => format!("{kind}({servers})"),
        (servers, peers) => format!("{kind}({servers} → {peers})"),
    }
}

/// Formats the typed diagnosis on one line, without any of its wording.
fn brief(summary: &Summary) -> String {
    let mut parts = vec![facts(&summary.state)];
    parts.extend(summary.term.map(|term| format!("term {term}")));
    for (label, statement) in
        [("doubt", &summary.doubt), ("cause", &summary.cause), ("loss", &summary.leader_loss)]
    {
        parts.extend(statement.iter().map(|statement| format!("{label} {}", facts(statement))));
    }
    parts.extend(summary.past_outages.iter().map(|outage| format!("outage {} ms", outage.min_micros / 1000)));
    parts.extend(summary.findings.iter().map(facts));
    parts.extend(summary.next_step.iter().map(|step| format!("next {:?}", step.kind)));
    parts.join("; ")
}

/// Returns the typed diagnosis of one log per server.
fn diagnose(texts: &[&str]) -> String {
    brief(&analyse(texts).summary())
}

/// Asserts that a text contains all of `expected` and none of `forbidden`.
#[track_caller]
fn assert_mentions(text: &str, expected: &[&str], forbidden: &[&str]) {
    for fragment in expected {
        assert!(text.contains(fragment), "“{fragment}” is missing from:\n{text}");
    }
    for fragment in forbidden {
        assert!(!text.contains(fragment), "“{fragment}” shouldn't be in:\n{text}");
    }
}
