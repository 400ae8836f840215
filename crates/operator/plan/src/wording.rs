//! The sentences of an answer. They're rendered from typed results, and nothing is decided here.

use crate::advice::{Advice, Obstacle, Shortfall};
use crate::numbers::{exact, failover, grouped, milliseconds};
use crate::plan::{Plan, Site};
use crate::regions::PLACES;
use crate::round_trips::Pair;
use crate::study::{Row, Study};
use crate::systems::{DistanceLimit, Guidance, IDLE_FETCH, Setting, System};
use crate::trial::election_deadline;
use protocol::Span;
use protocol::phrase::{capitalised, counted, listed};

/// Joins sentences, skipping empty ones.
pub(crate) fn paragraph(sentences: &[&str]) -> String {
    sentences.iter().copied().filter(|sentence| !sentence.is_empty()).collect::<Vec<_>>().join(" ")
}

/// Names the setting: "the election timeout", or "raft_multiplier".
fn setting(system: &System) -> String {
    let article = if system.setting == Setting::Multiplier { "" } else { "the " };
    format!("{article}{}", system.setting_name)
}

/// Names the ends of a round trip: "between Virginia and Ireland".
pub(crate) fn between(plan: &Plan, (one, other): Pair) -> String {
    format!("between {} and {}", plan.sites[one].name(), plan.sites[other].name())
}

/// Returns the headline, which is about the plan's own value. It's empty until the first trial has run.
pub(crate) fn heading(study: &Study) -> String {
    let plan = &study.plan;
    match plan.missing_round_trips()[..] {
        [] => {}
        [pair] => return format!("Enter the round trip {}.", between(plan, pair)),
        ref pairs => return format!("Enter the {} missing round trips.", pairs.len()),
    }

    let row = study.chosen();
    match (plan.servers(), row.obstacle, row.percentile(50)) {
        (1, ..) => "If the only server fails, everything stops until it's back.".to_owned(),
        (2, ..) => "If either of the two servers fails, writes stop until it's back.".to_owned(),
        (_, Some(Obstacle::IdleFetch), _) => "This cluster can't keep a leader.".to_owned(),
        (_, Some(Obstacle::RpcDeadline(_)), _) => {
            let sites = || std::iter::once(plan.leader_site).chain(0..plan.sites.len());
            match sites().find(|site| !plan.can_commit(*site)) {
                Some(site) => format!("A leader in {} can't commit any writes.", plan.sites[site].name()),
                None => "Replication between the most distant servers times out.".to_owned(),
            }
        }
        _ if row.crashes() == 0 => String::new(),
        _ if row.leaderless * 2 > row.crashes() => "This cluster never elects a leader.".to_owned(),
        (.., None) => "When the leader crashes, this cluster doesn't recover.".to_owned(),
        (.., Some(median)) => format!("When the leader crashes, writes stop for about {}.", failover(median)),
    }
}

/// Returns the figures behind the headline.
pub(crate) fn detail(study: &Study) -> String {
    let plan = &study.plan;
    let row = study.chosen();
    if row.crashes() == 0 {
        return String::new();
    }

    let condition = format!("With {} at {}", setting(plan.system), plan.system.label(row.value));
    let crashes = format!("{} simulated crashes", grouped(row.crashes()));
    if let (0, Some(median), Some(p95)) = (row.failures, row.percentile(50), row.percentile(95)) {
        let median = failover(median);
        let p95 = failover(p95);
        return format!("{condition}, median failover is {median} and p95 is {p95} ({crashes}).");
    }

    let timers = plan.timers(row.value);
    let round_trip = plan.longest_round_trip();
    let cause = if round_trip > timers.min {
        let [round_trip, min, max] = [round_trip, timers.min, timers.max].map(exact);
        format!(" A vote takes up to {round_trip} to come back, but servers time out after {min} to {max}.")
    } else {
        String::new()
    };

    let failures = grouped(row.failures);
    let deadline = exact(election_deadline(plan, row.value));
    format!(
        "{condition}, the cluster had no working leader within {deadline} in {failures} of {crashes}.{cause}"
    )
}

/// Returns the recommendation and the reasons for it.
pub(crate) fn verdict(study: &Study, advice: Advice) -> String {
    let plan = &study.plan;
    let system = study.plan.system;
    let name = setting(system);
    let current = system.label(plan.value);
    let too_short = if system.setting == Setting::Multiplier { "too low" } else { "too short" };

    let survived = |value: u32| {
        format!(
            "The leader survived a stall of {} in all {} trials.",
            exact(plan.stall),
            study.row(value).stalls
        )
    };
    let outcome = |value: u32| {
        let median = study.row(value).percentile(50).map_or_default(failover);
        format!("With {}, writes stop for about {median}.", system.label(value))
    };

    let text = match advice {
        Advice::Undecided => return String::new(),
        Advice::AddServers => {
            "run at least three servers. With fewer, a crash leaves no quorum, so no timeout can help."
                .to_owned()
        }
        Advice::Keep(value) if system.setting == Setting::Fixed => {
            format!("{name} is fixed at {current}, which is enough here. {}", survived(value))
        }
        Advice::Keep(value) | Advice::KeepMargin(value) => {
            format!("keep {name} at {current}, which is enough here. {}", survived(value))
        }
        Advice::Shorten(value) => format!(
            "lower {name} from {current} to {}, unless you expect stalls longer than {}. A higher value only \
             delays failover. {} {}",
            system.label(value),
            exact(plan.stall),
            outcome(value),
            survived(value)
        ),
        Advice::Lower(value) => format!(
            "lower {name} from {current} to {}, which {}'s guide recommends for production. {} {}",
            system.label(value),
            system.short_name,
            outcome(value),
            survived(value)
        ),
        Advice::Raise(value, shortfall) => {
            let why = format!("At {current} it's {too_short}: {}.", reason(study, shortfall));
            match value {
                Some(value) => format!("raise {name} to {}. {why} {}", system.label(value), outcome(value)),
                None if system.setting == Setting::Fixed => format!("{name} can't be changed. {why}"),
                None => {
                    format!("shorten the stalls or round trips, because raising {name} isn't enough. {why}")
                }
            }
        }
    };

    match plan.exceeded_limit() {
        Some(limit) => format!("{} If you use this layout anyway, {text}", exceeded_limit(plan, limit)),
        None => capitalised(&text),
    }
}

fn exceeded_limit(plan: &Plan, limit: DistanceLimit) -> String {
    let vendor = plan.system.short_name;
    match limit {
        DistanceLimit::RoundTrip(limit) => format!(
            "This layout is outside {vendor}'s guidance, which asks for round trips below {} ms; the longest \
             here is {} ms.",
            milliseconds(limit),
            milliseconds(plan.longest_round_trip())
        ),
        DistanceLimit::OneLocation => {
            format!(
                "This layout is outside {vendor}'s guidance, which asks for all servers to be in one location."
            )
        }
    }
}

/// Explains why the plan's own value is too short.
fn reason(study: &Study, shortfall: Shortfall) -> String {
    let plan = &study.plan;
    let row = study.chosen();
    let idle_fetch = milliseconds(IDLE_FETCH);
    match shortfall {
        Shortfall::Obstacle(Obstacle::RpcDeadline(deadline)) => format!(
            "the heartbeat interval of {} ms is also the RPC deadline, but round trips here take {} ms",
            milliseconds(deadline),
            round_trips_from(plan, deadline)
        ),
        Shortfall::Obstacle(Obstacle::IdleFetch) => {
            format!(
                "the leader holds an idle fetch for {idle_fetch} ms, so followers time out while it's healthy"
            )
        }
        Shortfall::NoRecovery => {
            format!(
                "the cluster didn't recover from {} of {} crashes",
                grouped(row.failures),
                grouped(row.crashes())
            )
        }
        Shortfall::LeaderLost => {
            format!(
                "a stall of {} deposed the leader in {} of {} trials",
                exact(plan.stall),
                row.leaders_lost,
                row.stalls
            )
        }
        Shortfall::FetchGap(gap) => {
            format!("an idle fetch of {idle_fetch} ms, the stall and a round trip add up to {}", exact(gap))
        }
        Shortfall::BelowGuidance(minimum) => match plan.system.guidance {
            Guidance::RoundTrips { count, source } => {
                format!(
                    "{source} asks for at least {count} round trips, which is {} here",
                    plan.system.label(minimum)
                )
            }
            Guidance::AtLeast { reason, .. } => reason.to_owned(),
            Guidance::None | Guidance::Production(_) => {
                format!("the minimum is {}", plan.system.label(minimum))
            }
        },
    }
}

/// Lists the round trips of at least `min`, in milliseconds: "80 and 95", or "96 to 236" if there are more.
fn round_trips_from(plan: &Plan, min: Span) -> String {
    let mut spans: Vec<Span> = plan.pairs().map(|(one, other)| plan.round_trip(one, other)).collect();
    spans.retain(|span| *span >= min);
    spans.sort_unstable();
    spans.dedup();
    match &spans.into_iter().map(milliseconds).collect::<Vec<_>>()[..] {
        [first, _, .., last] => format!("{first} to {last}"),
        few => listed(few),
    }
}

/// Returns the remark next to a value in the table.
pub(crate) fn row_note(study: &Study, row: &Row, advice: Advice) -> String {
    let remark = match study.shortfall(row) {
        Some(Shortfall::Obstacle(Obstacle::RpcDeadline(_))) => "RPCs time out",
        Some(Shortfall::Obstacle(Obstacle::IdleFetch)) => "can't keep a leader",
        Some(Shortfall::NoRecovery) => "may not recover",
        Some(Shortfall::LeaderLost | Shortfall::FetchGap(_)) => "a stall causes elections",
        Some(Shortfall::BelowGuidance(_)) => "below the guidance",
        None if advice == Advice::KeepMargin(row.value) => "enough",
        None if advice.value() == Some(row.value) => "recommended",
        None if matches!(advice, Advice::Shorten(_)) && row.value == study.plan.value => "needlessly slow",
        None => "",
    };

    match (row.value == study.plan.system.default, remark) {
        (true, "") => "default".to_owned(),
        (true, _) => format!("default, {remark}"),
        (false, _) => remark.to_owned(),
    }
}

/// Describes what happens if a whole site fails.
pub(crate) fn site_loss(plan: &Plan, site: &Site) -> String {
    let kind = if site.is_zone() { "zone" } else { "region" };
    let left =
        format!("{} of {} left", plan.servers() - site.servers, counted(plan.servers().into(), "server"));
    if plan.survives_losing(site.servers) {
        format!("The cluster survives losing this {kind} ({left})")
    } else {
        format!("Losing this {kind} stops the cluster ({left})")
    }
}

/// Points out weaknesses in how the servers are distributed.
pub(crate) fn hint(plan: &Plan) -> String {
    let servers = plan.servers();
    let critical_zone = plan.critical_region().filter(|site| site.is_zone() && plan.sites.len() > 1);
    if servers < 3 {
        String::new()
    } else if let Some(zone) = critical_zone {
        format!("Losing all zones of {} at once stops the cluster.", zone.region())
    } else if plan.sites.len() == 2 {
        "With two regions, the cluster always depends on at least one of them. To survive losing any region, put \
         fewer than half of the servers in each."
            .to_owned()
    } else if servers.is_multiple_of(2) {
        let failures = counted(usize::from((servers - 1) / 2), "failure");
        format!(
            "A cluster of {servers} servers tolerates {failures}, the same as a cluster of {}.",
            servers - 1
        )
    } else {
        String::new()
    }
}

/// Returns warnings about the built-in round trips that are only estimates for this plan's regions.
pub(crate) fn estimates(plan: &Plan) -> Vec<String> {
    let mut assumed = Vec::new();
    let mut borrowed = Vec::new();
    for pair in plan.pairs().filter(|pair| plan.own_round_trip(*pair).is_none()) {
        let (Some((one, other)), Some(round_trip)) = (plan.locations(pair), plan.known_round_trip(pair))
        else {
            continue;
        };
        if one.is_neighbour_of(other) {
            assumed.push(format!("{} ms {}", milliseconds(round_trip), between(plan, pair)));
        }

        for (site, location) in [(pair.0, one), (pair.1, other)] {
            let place = PLACES[location.place].name;
            let source = format!("{place} for {}", plan.sites[site].name());
            if one.place != other.place && location.city != place && !borrowed.contains(&source) {
                borrowed.push(source);
            }
        }
    }

    let mut warnings = Vec::new();
    if !assumed.is_empty() {
        let assumed = listed(&assumed);
        warnings.push(format!(
            "The plan assumes {assumed}. Enter your own round trips for exact write latencies."
        ));
    }
    if !borrowed.is_empty() {
        let borrowed = listed(&borrowed);
        warnings.push(format!("Round trips are estimated from the nearest measured location: {borrowed}."));
    }
    warnings
}

/// States how far the model of the system can be trusted.
pub(crate) fn validation(system: &System) -> String {
    match system.measured_against {
        Some(software) => format!("This model was measured against {software}."),
        None => format!(
            "This model is derived from {} and hasn't been measured against a real cluster.",
            system.derived_from
        ),
    }
}

/// Summarises the plan: "etcd, 3 servers (2 in Virginia, 1 in Ireland)."
pub(crate) fn summary(plan: &Plan) -> String {
    let servers = counted(plan.servers().into(), "server");
    let in_site = |site: &Site| format!("{} in {}", site.servers, site.name());
    let layout = match &plan.sites[..] {
        [only] => format!("in {}", only.name()),
        sites => format!("({})", sites.iter().map(in_site).collect::<Vec<_>>().join(", ")),
    };
    format!("{}, {servers} {layout}.", plan.system.short_name)
}
