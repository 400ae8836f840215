//! `consensus rules`: lists each protocol's rules, as text or JSON.

use crate::examples;
use crate::output::{NAME, PLAIN, print_json, print_styled};
use clap::builder::PossibleValuesParser;
use playground::{RuleInfoView, did_you_mean, rule_infos};
use protocols::PROTOCOLS;
use std::process::ExitCode;

/// List a protocol's rules and where the paper states them
#[derive(clap::Args)]
#[command(after_help = examples!(
    "consensus rules raft"
    "consensus rules raft up-to-date-log"
    "consensus rules --json"
))]
pub(crate) struct Arguments {
    /// A protocol [default: all]
    #[arg(value_parser = PossibleValuesParser::new(PROTOCOLS.keys))]
    protocol: Option<String>,
    /// One of its rules [default: all]
    rule: Option<String>,
    /// Also list the extra rules that a scenario can add
    #[arg(long)]
    all: bool,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

/// Lists the rules of one protocol or of all protocols.
///
/// # Errors
/// Fails if the protocol has no such rule.
pub(crate) fn rules(arguments: &Arguments) -> Result<ExitCode, String> {
    let mut infos: Vec<RuleInfoView> = PROTOCOLS.specs().into_iter().flat_map(rule_infos).collect();
    infos.retain(|info| arguments.protocol.as_deref().is_none_or(|key| key == info.protocol));
    if let Some(rule) = arguments.rule.as_deref() {
        let known: Vec<&str> = infos.iter().map(|info| info.name).collect();
        if !known.contains(&rule) {
            let protocol = arguments.protocol.as_deref().unwrap_or_default();
            return Err(format!("{protocol} has no rule “{rule}”{}", did_you_mean(rule, &known)));
        }
        infos.retain(|info| info.name == rule);
    } else {
        infos.retain(|info| arguments.all || info.kind != "extra");
    }

    if arguments.json {
        print_json(serde_json::to_string_pretty(&infos));
    } else {
        infos.iter().for_each(print_info);
    }
    Ok(ExitCode::SUCCESS)
}

fn print_info(info: &RuleInfoView) {
    let mut text = format!(" ({})\n  {}\n  {}", info.kind, info.words, info.source);
    if !info.promise.is_empty() {
        text += &format!("\n  without it: {} is violated", info.promise);
    }
    if !info.needs.is_empty() {
        text += &format!("\n  only matters with: {}", info.needs);
    }
    if !info.shape.is_empty() {
        text += &format!("\n  searched with: {}", info.shape.join("; "));
    }

    print_styled(&[(PLAIN, info.protocol), (PLAIN, " "), (NAME, info.name), (PLAIN, &text)]);
}
