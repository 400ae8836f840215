//! Switches a rule or an option by replaying the same schedule with the new setting.

use crate::play::schedule::{end_where_broken, pause_where_broken, switched, with_config};
use crate::play::session::{Moments, RunSession};
use crate::play::user_actions::line_in_replay;
use crate::views::Error;
use protocol::{Pace, ProtocolSpec, RuleId};
use scenario::{Line, Scenario};
use sim::Config;

impl RunSession {
    /// Replays the schedule with a rule switched on or off, keeping the current run as a branch.
    pub(crate) fn switch_rule(&mut self, key: &str, on: bool) -> Result<(), Error> {
        let Some((rule, info)) = (0u8..).map(RuleId).zip(self.spec().rules).find(|(_, info)| info.key == key)
        else {
            return Err(format!("{} has no rule “{key}”", self.spec().name));
        };

        // Switching turns an extra rule on, and any other rule off.
        let is_on = self.scenario.config.switched().has(rule) == info.is_extra();
        if is_on == on {
            return Ok(());
        }

        let mut variant = self.schedule_with(switched(self.spec(), &self.scenario.config, rule, on));
        if !on && ends_with_users_actions(self.unswitched()) {
            pause_where_broken(&self.cursor, &mut variant, rule);
        } else if !on {
            end_where_broken(&self.cursor, &mut variant, rule);
        }

        self.replay(variant);
        Ok(())
    }

    /// Replays the schedule with another value for an option, keeping the current run as a branch.
    pub(crate) fn set_option(&mut self, key: &str, value: &str) -> Result<(), Error> {
        let (config, _) = with_option(self.spec(), &self.scenario.config, key, value)?;
        if config.options != self.scenario.config.options {
            self.replay(self.schedule_with(config));
        }
        Ok(())
    }

    /// Checks that a value also makes sense beside the other options. A program may pass through values that don't,
    /// on its way to raising both ends of a range.
    pub(crate) fn check_option(&self, key: &str, value: &str) -> Result<(), Error> {
        let (config, changed) = with_option(self.spec(), &self.scenario.config, key, value)?;
        check_election_timeouts(self.spec(), &config, changed)
    }

    fn unswitched(&self) -> &Scenario {
        self.unswitched.as_ref().unwrap_or(&self.scenario)
    }

    /// Returns the whole schedule with other settings.
    fn schedule_with(&self, config: Config) -> Scenario {
        let scenario = self.unswitched();
        with_config(&self.cursor, scenario, scenario.lines.len(), config)
    }

    /// Replaces the run with a variant of it. The cursor stays where it is, unless the runs have already diverged
    /// there. In that case it moves to the last turning point before they diverge.
    fn replay(&mut self, variant: Scenario) {
        let here = self.position();
        let source = self.unswitched();
        let users_line = source.left.unwrap_or_else(|| self.users_first_line());
        let fork_line = line_in_replay(source, users_line, &variant);
        let unswitched = Scenario { left: Some(users_line), ..source.clone() };

        self.ahead_to_script_end();
        let mut other = self.for_scenario(variant);
        let known = other.ahead_to_script_end().max(here);
        let known = other.ahead_to(known).min(self.ahead_to(known));
        let fork = (1..=known).find(|at| self.trace.fingerprint(*at) != other.trace.fingerprint(*at));

        match fork.filter(|fork| *fork <= here) {
            Some(fork) => {
                other.seek(fork);
                let before = other.moment_before(Moments::TurningPoints).unwrap_or(1);
                other.seek(before);
            }
            None => other.seek(here),
        }

        other.forks_at = Some(fork_line);
        other.unswitched = Some(unswitched);
        other.branches = std::mem::take(&mut self.branches);
        other.keep(self.to_branch());
        *self = other;
    }
}

/// Returns the settings with another value for an option, and that option's index.
pub(crate) fn with_option(
    spec: &'static ProtocolSpec,
    config: &Config,
    key: &str,
    value: &str,
) -> Result<(Config, usize), Error> {
    let Some(index) = spec.option_named(key) else {
        return Err(format!("{} has no option “{key}”", spec.name));
    };

    // The scenario parser knows each option's syntax and limits, and checks a quorum against the cluster's size.
    let mut config = config.clone();
    let value = value.split_whitespace().collect::<Vec<_>>().join(" ");
    let header =
        format!("consensus 1\nprotocol {}\nservers {}\noption {key} {value}\n", spec.key, config.servers);
    let parsed = scenario::parse_without_comments(&header, &|_: &str| Some(spec))
        .map_err(|error| format!("{key}: {}", error.said()))?;
    config.options[index] = parsed.scenario.config.options[index];
    Ok((config, index))
}

/// Refuses a change to the option at `changed` that puts the minimum election timeout above the maximum. Every server
/// would then time out at once, and split the vote forever.
fn check_election_timeouts(spec: &ProtocolSpec, config: &Config, changed: usize) -> Result<(), Error> {
    let index_of = |pace: Pace| spec.option_named(spec.paces.iter().find(|(other, _)| *other == pace)?.1);
    let (Some(min), Some(max)) = (index_of(Pace::ElectionTimeoutMin), index_of(Pace::ElectionTimeoutMax))
    else {
        return Ok(());
    };
    if config.options[min] <= config.options[max] || ![min, max].contains(&changed) {
        return Ok(());
    }

    let (limit, side, remedy) =
        if changed == min { (max, "above", "raise") } else { (min, "below", "lower") };
    let (key, other) = (spec.options[changed].key, &spec.options[limit]);
    let value = other.kind.say(config.options[limit]);
    Err(format!("{key}: can't be {side} `{}` ({value}); {remedy} that first", other.key))
}

/// Whether any action follows a scenario's last caption. A story can be opened again, but the user's own actions may
/// only exist in this run's link, so a violation mustn't cut them off.
fn ends_with_users_actions(scenario: &Scenario) -> bool {
    let mut after_story = scenario.lines.iter().rev().take_while(|line| !matches!(line, Line::Caption(_)));
    after_story.any(|line| matches!(line, Line::Act { .. }))
}
