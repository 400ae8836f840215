//! Checks that whatever a server says about other servers is true.
//!
//! A server can't see the others. It only knows the messages it has received, and those may be out of date. A
//! rule's sentence must therefore report what another server did or said, or be qualified with "as far as it
//! knows". Two tests here check the wording of every sentence. The rest play random runs with membership changes,
//! slow disks and disabled rules, and check each sentence's [`protocol::Claim`]s against what the servers did.
//!
//! `CAMPAIGN=full cargo test --test rust knowledge` runs ten times as long, with 1,000,000 events per protocol.

mod truth;

use paxos::Paxos;
use paxos::multi::MultiPaxos;
use protocol::{ClientId, Digest, MemberChange, NodeId, NodeSet, Op, OptionKind, Protocol, RuleId, Span};
use protocols::AnyNode;
use raft::Raft;
use sim::{Action, Config, Disk, Link, Place, Sim, Target};
use std::collections::{BTreeMap, BTreeSet};
use truth::Truth;
use zab::Zab;

/// Verbs that describe a current state, unless they are followed by a past participle.
const STATES: [&str; 13] = [
    "is", "has", "have", "do", "does", "holds", "leads", "knows", "ends", "follows", "lacks", "keeps",
    "stands",
];

/// The parts of a server's state that no message carries.
const INSIDE: [&str; 4] = ["log", "history", "disk", "role"];

/// Parses a server's name, and returns whether it is in the possessive form.
fn server(word: &str) -> Option<(NodeId, bool)> {
    let name = word.trim_end_matches([',', ':', ';', '.']);
    let number = name.trim_end_matches("'s").strip_prefix('n')?.parse().ok()?;
    Some((NodeId(number), name.ends_with("'s")))
}

/// Returns true if the words start with a verb that describes a current state.
fn is_state(words: &[&str]) -> bool {
    let plain = |word: &&str| word.trim_end_matches([',', ':', ';', '.']).to_owned();
    let Some(verb) = words.first().map(plain) else { return false };
    let next = words[1..].iter().map(plain).find(|word| !["not", "just", "already"].contains(&word.as_str()));
    let is_participle = |word: String| {
        word.ends_with("ed") || ["won", "said", "told", "found", "lost", "caught"].contains(&word.as_str())
    };
    STATES.contains(&verb.as_str()) && !next.is_some_and(is_participle)
}

/// Returns the part of a sentence, if any, in which `me` speaks as if it could see another server.
fn overreach(me: NodeId, text: &str) -> Option<String> {
    if text.to_lowercase().contains("as far as") {
        return None;
    }
    let text = text.replace("n't", " not");
    let words: Vec<&str> = text.split(' ').collect();
    let claims = |index: usize| {
        let word = words[index];
        let rest = &words[index + 1..];
        let counts = |word: &str| word.bytes().all(|c| c.is_ascii_digit());
        if word.eq_ignore_ascii_case("nobody") {
            return is_state(rest) || rest.first() == Some(&"else") && is_state(&rest[1..]);
        }
        if index > 1 && counts(word) && words[index - 1] == "of" && counts(words[index - 2]) {
            let noun = rest.first().is_some_and(|word| ["servers", "others"].contains(word));
            return is_state(&rest[usize::from(noun)..]);
        }
        // The words after "that" are reported speech.
        let Some((node, owns)) = server(word).filter(|_| index == 0 || words[index - 1] != "that") else {
            return false;
        };
        match rest {
            _ if node == me => false,
            ["which" | "who", rest @ ..] => is_state(rest),
            ["whose", thing, rest @ ..] => INSIDE.contains(thing) && is_state(rest),
            [thing, rest @ ..] if owns => INSIDE.contains(thing) && is_state(rest),
            // After a preposition, the server isn't the subject.
            _ if index > 0 && ["to", "for", "of", "from", "with", "by"].contains(&words[index - 1]) => false,
            _ => !word.ends_with([',', ':', ';', '.']) && is_state(rest),
        }
    };
    let index = (0..words.len()).find(|index| claims(*index))?;
    Some(words[index..].join(" "))
}

#[test]
fn claims_that_a_server_cannot_know_are_detected() {
    for text in [
        "n2 sends n1 the entries from 10 on again: n1 does not have them yet.",
        "n2 does not serve yet: epoch 2 is its own, but nobody else has its history.",
        "n1 ends with (1,1), which n2 does not have: TRUNC.",
        "n2 votes for n1, whose log ends in term 4: newer than 3, the end of its own.",
        "n2 would not vote for n3: n1 leads and was heard just now.",
        "2 of 4 servers hold entry 7: half is not enough.",
        "n2 gives up: n1 is in term 4.",
    ] {
        let hold = text.replace("hold", "have");
        assert!(overreach(NodeId(2), &hold).is_some(), "{text}");
    }
    for text in [
        "n2 sends n1 the entries from 10 on again: as far as n2 knows, n1 does not have them yet.",
        "n2 leads term 2, because 3 of 5 servers voted for it.",
        "n2 becomes a follower, because n1 has won term 4.",
        "2 of 4 servers have stored entry 7: half is not enough.",
        "n1 tells n2 that entries up to 4 are committed.",
        "n2 does not vote for n1, because n1's log had 1 entry and n2's has 2.",
    ] {
        assert_eq!(overreach(NodeId(2), text), None, "{text}");
    }
}

/// Phrases that make a claim about other servers or the whole cluster.
const CLAIMS: [&str; 12] = [
    " servers have ",
    " servers voted ",
    " has stored ",
    " have stored ",
    " have logged ",
    " have accepted ",
    " is committed",
    " are committed",
    " is decided",
    " is chosen",
    " has committed ",
    " knows that ",
];

/// Phrases that limit a sentence to what the server was told, doesn't know, or did itself.
const MODEST: [&str; 7] =
    [" whether ", " does not ", " until ", " said ", " knows that it", " it has committed ", " it counts "];

/// Returns the sentences that make a claim about other servers without declaring it in `Rule::claims`.
fn undeclared_claims<P: Protocol>() -> Vec<String> {
    let mut found = BTreeSet::new();
    for firing in P::sample_firings() {
        let text = firing.sentence(NodeId(9)).replace("n't", " not");
        let says = |words: &[&str]| words.iter().any(|words| text.contains(words));
        if says(&CLAIMS) && !says(&MODEST) && firing.claims(NodeId(9)).is_empty() {
            found.insert(format!("{}: {text}", P::SPEC.rule(firing.rule).key));
        }
    }
    found.into_iter().collect()
}

#[test]
fn every_claim_about_other_servers_is_declared() {
    let all = [
        undeclared_claims::<Raft>(),
        undeclared_claims::<Paxos>(),
        undeclared_claims::<MultiPaxos>(),
        undeclared_claims::<Zab>(),
    ];
    assert_eq!(
        all.concat(),
        [""; 0],
        "declare the claim in `Rule::claims`, or limit the sentence to what the server knows"
    );
}

/// Returns the rule sentences in which a server speaks as if it could see the others.
fn overreaching<P: Protocol>() -> Vec<String> {
    let me = NodeId(9);
    let mut found = BTreeSet::new();
    for firing in P::sample_firings() {
        let key = P::SPEC.rule(firing.rule).key;
        let text = firing.sentence(me);
        found.extend(overreach(me, &text).map(|words| format!("{key}: “{words}” in “{text}”")));
    }
    found.into_iter().collect()
}

#[test]
fn no_rule_sentence_implies_that_a_server_can_see_inside_another() {
    let all = [
        overreaching::<Raft>(),
        overreaching::<Paxos>(),
        overreaching::<MultiPaxos>(),
        overreaching::<Zab>(),
    ];
    assert_eq!(
        all.concat(),
        [""; 0],
        "report what the other server did or said, or add “as far as n1 knows”"
    );
}

/// A seeded random number generator.
struct Random(Digest);

impl Random {
    fn below(&mut self, bound: u64) -> u64 {
        self.0.word(bound);
        self.0.finish() % bound
    }

    fn server(&mut self, servers: u8) -> NodeId {
        NodeId(1 + u8::try_from(self.below(servers.into())).expect("the number is small"))
    }
}

/// Generates a hostile setup: slow disks, a lossy network, random options and, half the time, a rule or two off.
fn settings<P: Protocol>(random: &mut Random) -> Config {
    let spec = P::SPEC;
    let mut config = Config { servers: 3, clients: 2, ..Config::of(spec) };
    config.seed = random.below(1 << 30);
    let lossy =
        Link { most: Span::ms(60), loss: 50_000, duplicate: 50_000, reorder: 100_000, ..Link::default() };
    config.network = if random.below(2) == 0 { lossy } else { Link::default() };
    config.disk = match random.below(9) {
        0..4 => Disk::Sync,
        4 => Disk::Torn,
        _ => Disk::Takes { least: Span::ms(1), most: Span::ms(30) },
    };
    for (option, value) in spec.options.iter().zip(&mut config.options) {
        // An option that `undrawn` limits to its default takes no random number, so adding one doesn't change any
        // seed's run. `election-timer` is varied anyway.
        let undrawn = spec.undrawn.iter().filter(|(key, _)| *key == option.key).count();
        match option.kind {
            OptionKind::Flag if undrawn > 0 => {}
            OptionKind::Choice(keys) if undrawn + 1 >= keys.len() && option.key != "election-timer" => {}
            OptionKind::Flag if random.below(3) == 0 => *value = 1 - *value,
            OptionKind::Choice(keys) if random.below(3) == 0 => {
                *value = i64::try_from(random.below(keys.len() as u64)).expect("the number is small");
            }
            _ => {}
        }
    }
    let rules = (0u8..).map(RuleId).zip(spec.rules).filter(|(_, info)| !info.is_extra());
    let rules: Vec<RuleId> = rules.map(|(rule, _)| rule).collect();
    let off = random.below(4).saturating_sub(1);
    for _ in 0..off {
        let rule = rules[usize::try_from(random.below(rules.len() as u64)).expect("the number is small")];
        config.off = config.off.with(rule);
        let shape = spec.rule(rule).shape;
        for (key, value) in shape.options {
            config.options[spec.option_named(key).expect("the option exists")] = *value;
        }
    }
    config.servers += u8::try_from(random.below(4)).expect("the number is small");
    if spec.no_members.is_empty() && random.below(2) == 0 {
        config.members = NodeSet::of((1..=3).map(NodeId));
    }
    config
}

/// Generates a random action: a client request, a server, disk or link fault, a recovery, or a membership change.
fn random_action(random: &mut Random, servers: u8) -> Action {
    let node = random.server(servers);
    let other = random.server(servers);
    let [a, b] = [node, other].map(|node| Place::Server(Target::Node(node)));
    let change = |change: MemberChange| Action::Change { change: change.into(), at: Target::Leader };
    match random.below(23) {
        12 | 13 => Action::Sync(Target::Node(node)),
        0 => Action::Crash(Target::Node(node)),
        1..=3 => Action::Restart(Target::Node(node)),
        4 => Action::Cut { from: a, to: b, both: random.below(2) == 0 },
        5 | 6 => Action::Heal,
        7 => Action::Snapshot(Target::Node(node)),
        8 => Action::Transfer { from: Target::Leader, to: Target::Node(node) },
        9 => change(MemberChange::Add(node)),
        10 => change(MemberChange::Remove(node)),
        20 => change(MemberChange::Learn(node)),
        21 => Action::Damage { node: Target::Node(node), index: 1 + random.below(4) },
        22 => {
            let slow = Disk::Takes { least: Span::ms(50), most: Span::ms(500) };
            let takes = [Disk::Sync, Disk::Explicit, slow];
            Action::Disk { node: Target::Node(node), takes: takes[usize::from(node.0) % 3] }
        }
        11 => change(MemberChange::To(NodeSet::of((0..4).map(|_| random.server(servers))))),
        _ => Action::Submit {
            client: ClientId(1 + u8::from(random.below(2) == 0)),
            to: None,
            op: Op::Incr { key: "x".into() },
        },
    }
}

/// Plays 100,000 events (more in a full campaign), in runs of a few thousand each.
fn play<P: Protocol>() {
    let events = if tests::is_campaign() { 1_000_000 } else { 100_000 };
    let mut random = Random(Digest::default());
    let mut played = 0;
    let mut checked = 0;
    let mut false_claims = BTreeMap::new();
    while played < events {
        let config = settings::<P>(&mut random);
        let servers = config.servers;
        let mut truth = Truth::of(config.servers);
        let mut sim = Sim::<AnyNode>::with_spec(P::SPEC, config);
        while sim.position() < 4_000 && sim.step(&mut truth) {
            if random.below(40) == 0 {
                // An action that is impossible now is skipped.
                let _ = sim.act(&random_action(&mut random, servers), &mut truth);
            }
        }
        played += sim.position().max(1);
        checked += truth.checked;
        if let Some(first) = truth.false_claims.first() {
            let rules = |rule| P::SPEC.rule(rule).key;
            let off: Vec<&str> = sim.config().off.iter().map(rules).collect();
            false_claims.entry(off).or_insert_with(|| first.clone());
        }
    }
    println!("{}: {checked} claims in {played} events", P::SPEC.key);
    assert!(false_claims.is_empty(), "false claims, by the rules that were off: {false_claims:#?}");
    assert!(checked > 100, "{}: {checked} claims", P::SPEC.key);
}

#[test]
fn raft_claims_about_other_servers_are_true() {
    play::<Raft>();
}

#[test]
fn paxos_claims_about_other_servers_are_true() {
    play::<Paxos>();
}

#[test]
fn multi_paxos_claims_about_other_servers_are_true() {
    play::<MultiPaxos>();
}

#[test]
fn zab_claims_about_other_servers_are_true() {
    play::<Zab>();
}
