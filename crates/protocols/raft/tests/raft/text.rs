//! Tests for user-visible text: rule sentences, message labels and server views.

use crate::cluster::Cluster;
use protocol::{Digest, Message as _};
use raft::rules;
use std::collections::BTreeSet;

#[test]
fn a_server_refers_to_itself_as_itself() {
    let mut cluster = Cluster::new(3, &[], &[]);
    cluster.timeout(1);
    cluster.timeout(2);
    cluster.deliver("RequestVote", 2, 1);

    assert_eq!(cluster.sentences(1, rules::VOTE_SURVIVES_CRASH), ["n1 saves its vote for itself to disk."]);
    assert_eq!(
        cluster.sentences(1, rules::ONE_VOTE_PER_TERM),
        ["n1 refuses to vote for n2 because it has already voted for itself in term 1."]
    );
}

#[test]
fn message_fields_use_the_names_from_the_paper() {
    let mut cluster = Cluster::new(3, &[], &[]);
    cluster.timeout(1);
    let request = cluster.network()[0].message.clone();
    assert_eq!(request.label(), "RequestVote");
    let names = |message: &raft::Message| message.fields().iter().map(|(name, _)| *name).collect::<Vec<_>>();
    assert_eq!(names(&request), ["term", "candidate_id", "last_log_index", "last_log_term"]);
    cluster.deliver("RequestVote", 1, 2);
    assert_eq!(cluster.last_sent().message.label(), "vote");
    cluster.deliver("RequestVoteReply", 2, 1);
    cluster.lose_all();
    cluster.write(1, "a");
    cluster.write(1, "b");
    let append = cluster.last_sent().message.clone();
    assert_eq!(append.label(), "AppendEntries indexes 1–2");
    assert!(!append.is_routine());
    let entries = append.fields().into_iter().find(|(name, _)| *name == "entries").expect("it has entries").1;
    assert_eq!(entries, "1: x=a (term 1), 2: x=b (term 1)");
    cluster.lose_all();
    cluster.heartbeat(1);
    assert_eq!(cluster.network()[0].message.label(), "heartbeat");
    assert!(cluster.network()[0].message.is_routine());
}

#[test]
fn different_messages_have_different_digests() {
    let mut cluster = Cluster::new(3, &[("pre-vote", 1)], &[]);
    cluster.timeout(1);
    let mut seen = Vec::new();
    for turn in 0..4 {
        while let Some(flying) = cluster.oldest() {
            let mut digest = Digest::default();
            flying.message.digest(&mut digest);
            seen.push((format!("{:?}", flying.message), digest.finish()));
            cluster.arrive(&flying);
        }
        cluster.write(1, &turn.to_string());
    }
    let messages: BTreeSet<_> = seen.iter().map(|(text, _)| text).collect();
    let digests: BTreeSet<_> = seen.iter().map(|(_, digest)| digest).collect();
    assert!(messages.len() > 8);
    assert_eq!(messages.len(), digests.len());
}

#[test]
fn a_view_shows_what_is_durable() {
    let mut cluster = Cluster::new(3, &[], &[]);
    cluster.set_slow_disks(&[1, 2, 3]);
    cluster.timeout(1);
    let durable = |cluster: &Cluster, key: &str| {
        cluster.view(1).facts.into_iter().find(|fact| fact.key == key).map(|fact| (fact.value, fact.durable))
    };
    assert_eq!(durable(&cluster, "current_term"), Some(("1".into(), false)));
    assert_eq!(durable(&cluster, "voted_for"), Some(("n1".into(), false)));
    cluster.sync(1);
    assert_eq!(durable(&cluster, "current_term"), Some(("1".into(), true)));
    assert_eq!(durable(&cluster, "commit_index"), Some(("0".into(), false)));
    assert_eq!(durable(&cluster, "leader"), Some(("none".into(), false)));
}
