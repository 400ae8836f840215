//! Checks the answers to *When was it too late?* by replaying each run on the bare simulator.

use check::Checker;
use playground::last_chance;
use protocol::{Span, Time};
use protocols::{AnyNode, PROTOCOLS};
use scenario::{Invitation, Line, Moment, Scenario, parse};
use sim::{Action, Sim};

/// How long a replay continues after its script. That's longer than the answer itself looks ahead.
const AFTERMATH: Span = Span::ms(12_000);

/// A run whose rules are restored just before one event.
struct Replay {
    sim: Sim<AnyNode>,
    checker: Checker,
    restores_at: u32,
}

impl Replay {
    fn restore_if_due(&mut self) {
        if self.sim.position() == self.restores_at {
            self.sim.keep_rules();
        }
    }

    fn act(&mut self, action: &Action) {
        self.restore_if_due();
        // The rules may have made the action impossible.
        let _ = self.sim.act(action, &mut self.checker);
    }

    fn play_to(&mut self, Moment { at, n }: Moment) {
        while let Some(next) = self.sim.next_at() {
            let done = if self.sim.now() == at { self.sim.events_now() } else { 0 };
            if next > at || (next == at && done >= n) {
                break;
            }
            self.restore_if_due();
            self.sim.step(&mut self.checker);
        }
        self.sim.advance(at.max(self.sim.now()));
    }

    fn play_for(&mut self, span: Span) {
        self.play_to(Moment { at: self.sim.now() + span, n: u32::MAX });
    }

    fn deliver_all(&mut self) {
        while let Some(action) = self.sim.next_delivery() {
            self.act(&action);
        }
    }
}

/// Returns the moment at which the first `count` lines of a scenario end.
fn end_of(scenario: &Scenario, count: usize) -> Moment {
    let lines = scenario.lines[..count].to_vec();
    let mut run = PROTOCOLS.open(Scenario { lines, ..scenario.clone() }).expect("the scenario is valid").run;
    let end = run.ahead_to_script_end();
    let time_at = |position: u32| -> Time {
        run.seek(position);
        run.at()
    };
    let times: Vec<Time> = (1..=end).rev().take(50).map(time_at).collect();
    let same = times.iter().take_while(|time| **time == times[0]).count();
    Moment { at: times[0], n: u32::try_from(same).expect("the count is small") }
}

/// Returns a scenario's actions and waits. A wait for a condition lasts as long as it did in the original run.
fn schedule_of(text: &str) -> Scenario {
    let mut scenario = parse(text, &PROTOCOLS).expect("the scenario is valid");
    let kept = |line: Line| match line {
        Line::Invite { what: Invitation::Act(action), .. } => Some(Line::Act { action, tolerant: true }),
        Line::Act { .. } | Line::Run(_) | Line::At(_) | Line::Until { .. } | Line::DeliverAll => Some(line),
        _ => None,
    };
    scenario.lines = scenario.lines.into_iter().filter_map(kept).collect();

    for line in 0..scenario.lines.len() {
        if matches!(scenario.lines[line], Line::Until { .. }) {
            scenario.lines[line] = Line::At(end_of(&scenario, line + 1));
        }
    }
    scenario
}

/// Returns the first violation from the event `since` onwards, if the rules are restored just before `restores_at`.
fn first_violation(schedule: &Scenario, restores_at: u32, since: u32) -> Option<u32> {
    let spec = PROTOCOLS.spec(&schedule.protocol).expect("the protocol exists");
    let config = &schedule.config;
    let checker = Checker::new(spec, config.servers).with_disks(config.engine);
    let mut replay = Replay { sim: Sim::with_spec(spec, config.clone()), checker, restores_at };
    let found = |replay: &Replay| {
        let positions = replay.checker.violations().iter().map(|violation| violation.position);
        positions.filter(|position| *position >= since).min()
    };

    replay.sim.step(&mut replay.checker);
    for line in &schedule.lines {
        match line {
            Line::Act { action, .. } => replay.act(action),
            Line::Run(span) => replay.play_for(*span),
            Line::At(moment) => replay.play_to(*moment),
            _ => replay.deliver_all(),
        }
    }
    found(&replay).or_else(|| {
        replay.play_for(AFTERMATH);
        found(&replay)
    })
}

/// Returns what is wrong with a run's answer, which is nothing if it's right. Returns `None` if there is no answer.
fn faults_of_answer(text: &str) -> Option<Vec<String>> {
    let answer = last_chance(&PROTOCOLS, text, None).ok()??;
    let event = answer.position - 1;
    let schedule = schedule_of(text);
    let violation =
        first_violation(&schedule, u32::MAX, event).unwrap_or_else(|| panic!("the run should fail:\n{text}"));

    let mut faults = Vec::new();
    if first_violation(&schedule, event, event).is_some() {
        faults.push(format!("it was already too late at “{}”\n{text}", answer.sentence));
    }
    // The events just after the answer and just before the violation are the likeliest to be a later chance.
    let mut later = (event + 1..=violation).filter(|later| *later <= event + 4 || later + 4 > violation);
    if let Some(later) = later.find(|later| first_violation(&schedule, *later, event).is_none()) {
        faults.push(format!("event {later} was a later chance than “{}”\n{text}", answer.sentence));
    }
    Some(faults)
}

fn assert_answers_hold(texts: impl IntoIterator<Item = String>, min_answers: usize) {
    let answers: Vec<Vec<String>> = texts.into_iter().filter_map(|text| faults_of_answer(&text)).collect();
    assert_eq!(answers.concat().join("\n"), "");
    assert!(answers.len() >= min_answers, "only {} runs have an answer", answers.len());
}

#[test]
fn every_rules_story_is_saved_at_its_last_chance_and_no_later() {
    assert_answers_hold(tests::cases("www/content/rules").into_iter().map(|case| case.text), 130);
}

#[test]
fn a_violation_that_only_comes_later_was_not_prevented() {
    let isolated_follower = "partition follower.1\nsubmit c1 -> leader set x=1\nrun 2600ms\nheal\nrun 3s\n";
    let isolated_leader = "partition leader\nsubmit c1 -> leader set x=1\nrun 2s\n\
                           submit c2 -> leader set x=2\nrun 1s\nheal\nrun 3s\n";
    let settings = [
        ("raft", "up-to-date-log", isolated_follower),
        ("raft", "one-vote-per-term", isolated_leader),
        ("raft", "up-to-date-log", isolated_leader),
    ];

    let mut texts = Vec::new();
    for (protocol, rule, script) in settings {
        for (servers, seed) in
            [3, 5, 7].into_iter().flat_map(|servers| (1..=5).map(move |seed| (servers, seed)))
        {
            let header =
                format!("protocol {protocol}\nservers {servers}\nclients 2\nseed {seed}\nwithout {rule}");
            texts.push(format!("consensus 1\n{header}\n\nuntil leader within 5s\nrun 300ms\n{script}"));
        }
    }
    assert_answers_hold(texts, 25);
}
