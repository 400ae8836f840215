//! Writes a crash trial as a scenario, which replays the same run and opens just before the crash.

use crate::numbers::{failover, grouped};
use crate::plan::Plan;
use crate::trial::{Trials, WRITE_TIMEOUT, election_deadline, links, settling_time, successor};
use protocol::{ENGINE, OptionKind, Span};

/// Returns true if the plan's timers are within the range that a scenario can set.
pub(crate) fn can_express(trials: &Trials, plan: &Plan) -> bool {
    plan.system.options(plan.value).into_iter().all(|(key, value)| {
        let kind = trials.spec.option_named(key).map(|index| &trials.spec.options[index].kind);
        !matches!(kind, Some(OptionKind::Span { most, .. }) if value > *most)
    })
}

/// Returns the scenario for the trial with this seed. `time` is its failover time, if it recovered.
pub(crate) fn write(trials: &Trials, plan: &Plan, seed: u64, time: Option<Span>, crashes: u32) -> String {
    let crash_point = (trials.crash_point)(plan, plan.value, seed);
    let until_leader = format!("until leader within {}", election_deadline(plan, plan.value));
    let mut lines = header(trials, plan, seed, crashes);

    lines.extend(crash_point.map(|(at, _)| format!("open at {at}")));
    lines.push(format!("\nfire n{} election", plan.first_server(plan.leader_site)));
    lines.push(until_leader.clone());
    lines.push(format!("run {}", settling_time(plan, plan.value, seed)));

    for (index, site) in plan.sites.iter().enumerate().filter(|_| plan.sites.len() > 1) {
        let first = plan.first_server(index);
        let servers: Vec<String> = (first..first + site.servers).map(|n| format!("n{n}")).collect();
        lines.push(format!("look group \"{}\" {}", site.name(), servers.join(" ")));
    }

    lines.push("caption \"The leader crashes. Writes stop until a new one is elected.\"".to_owned());
    lines.push("crash leader".to_owned());
    if let Some((candidate, delay)) =
        crash_point.and_then(|(_, leader)| successor(plan, plan.value, seed, leader))
    {
        lines
            .push(format!("hold timers\nrun {delay}\nfire {candidate} election\nrelease timers {candidate}"));
    }

    lines.push(until_leader);
    if plan.system.takeover_delay > Span(0) {
        lines.push(format!("run {}", plan.system.takeover_delay));
    }

    match time {
        Some(time) => {
            lines.push(format!("submit c1 -> leader set x=1\nuntil c1.last == ok within {WRITE_TIMEOUT}"));
            let time = failover(time);
            lines.push(format!(
                "caption \"{{leader}} is the new leader. Writes resumed {time} after the crash.\""
            ));
        }
        None => lines.push("caption \"The cluster hasn't recovered.\"".to_owned()),
    }

    lines.push("stop\n".to_owned());
    lines.join("\n")
}

fn header(trials: &Trials, plan: &Plan, seed: u64, crashes: u32) -> Vec<String> {
    let mut lines = vec![format!(
        "consensus 1\ntitle \"The slowest of {} crashes\"\nprotocol {}\nengine {ENGINE}\nservers {}\n\
         seed {seed}\nclient-timeout 60s\ndisk 1ms..3ms",
        grouped(crashes),
        trials.spec.key,
        plan.servers()
    )];
    for (key, value) in plan.system.options(plan.value) {
        let option = trials.spec.option_named(key).map(|index| &trials.spec.options[index]);
        lines.extend(option.map(|option| format!("option {key} {}", option.kind.say(value))));
    }
    for (from, to, min, max) in links(plan, &[plan.leader_site]) {
        lines.push(format!("link {from} <-> {to} latency {min}..{max}"));
    }
    lines
}
