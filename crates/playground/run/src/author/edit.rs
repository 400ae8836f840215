//! Changes a scenario on behalf of a front end, so that it never has to write the language itself.

use super::new_line::{NewLine, Pause, append, caption, on_one_line};
use crate::open::Protocols;
use crate::play::rule_switch::with_option;
use crate::play::schedule::switched;
use crate::play::session::RunSession;
use crate::play::shared::lines_up_to;
use crate::run::Run;
use crate::views::Error;
use protocol::{NodeId, ProtocolSpec, Time};
use scenario::{Invitation, Line, Scenario, limits};
use serde::{Deserialize, Serialize};

/// A change to a scenario.
#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum Edit {
    /// Starts a scenario, instead of reading one from the text. It must come first.
    Cluster(NewCluster),
    /// Replaces the title.
    Title(String),
    /// Replaces the servers' names.
    Names(Vec<String>),
    /// Sets the number of clients.
    Clients(u8),
    /// Gives an option a value.
    Option(String, String),
    /// Switches a rule on or off.
    Rule(String, bool),
    /// Drops the title and the opening moment if the text would otherwise be too large. A link has room for both.
    TrimmedToFit,

    /// Removes every line of the script.
    WithoutScript,
    /// Removes the lines that don't affect the run, and any second ending.
    WithoutStory,
    /// Removes the `expect` lines.
    WithoutExpectations,
    /// Removes the highlights that match nothing.
    WithoutEmptyLooks,
    /// Allows the actions that the run refuses to fail.
    AllowingRefusals,
    /// Cuts a script without a story at some moments, which are in order. It ends at the last one.
    Steps(Vec<Step>),
    /// Rewords the captions, in order.
    Captions(Vec<String>),
    /// Adds lines to the end of the script.
    Add(Vec<NewLine>),
}

/// The size and the clients of a new cluster.
#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct NewCluster {
    protocol: String,
    servers: u8,
    clients: u8,
    seed: u64,
    /// How often a client retries by itself, or `None` if it never does.
    retries: Option<u8>,
    /// True if n1 lies.
    has_liar: bool,
}

/// A moment of a run, and what its story shows there.
#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CutStep"))]
pub struct Step {
    /// The time, in microseconds.
    at: u64,
    position: u32,
    pause: Option<Pause>,
}

/// A scenario that has been changed.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Edited {
    /// The scenario.
    pub text: String,
    /// False if the text is too large to be opened.
    pub fits: bool,
}

impl Protocols {
    /// Applies some edits to a scenario, in order.
    ///
    /// # Errors
    /// Fails if the text can't be parsed, or if an edit has a name or a value that the scenario can't have.
    pub fn edited(&self, text: &str, edits: Vec<Edit>) -> Result<Edited, Error> {
        let (mut scenario, spec) = match edits.first() {
            Some(Edit::Cluster(cluster)) => {
                self.parse_printed(&scenario::with_header("", &cluster.protocol).0)?
            }
            _ => self.parse_printed(text)?,
        };
        for edit in edits {
            self.apply(&mut scenario, spec, edit)?;
        }

        // A new scenario leaves its engine version open, as one that is written by hand does.
        let print = if text.is_empty() { scenario::print_unpinned } else { scenario::print };
        Ok(Edited { text: print(&scenario, spec), fits: fits(&scenario, spec) })
    }

    /// Parses text that may be as long as a link's.
    pub(crate) fn parse_printed(&self, text: &str) -> Result<(Scenario, &'static ProtocolSpec), Error> {
        let scenario = scenario::parse_printed(text, self).map_err(|error| error.to_string())?;
        let spec = self.spec(&scenario.protocol).ok_or("unknown protocol")?;
        Ok((scenario, spec))
    }

    fn apply(&self, scenario: &mut Scenario, spec: &'static ProtocolSpec, edit: Edit) -> Result<(), Error> {
        let start = |scenario: &Scenario| {
            self.boot(scenario).map(|cluster| RunSession::new(cluster, scenario.clone()))
        };

        match edit {
            Edit::Cluster(NewCluster { servers, clients, seed, retries, has_liar, .. }) => {
                let config = &mut scenario.config;
                (config.servers, config.clients, config.seed) = (servers, clients, seed);
                config.auto_retry = retries.is_some();
                config.client_retries = retries.unwrap_or(config.client_retries);
                if has_liar {
                    config.add_twin(NodeId(1));
                }
            }
            Edit::Title(title) => scenario.title = on_one_line(&title),
            Edit::Names(names) => scenario.names = names,
            Edit::Clients(clients) => scenario.config.clients = clients,
            Edit::Option(key, value) => {
                scenario.config = with_option(spec, &scenario.config, &key, &value)?.0
            }
            Edit::Rule(key, on) => {
                let rule =
                    spec.rule_named(&key).ok_or_else(|| format!("{} has no rule “{key}”", spec.name))?;
                scenario.config = switched(spec, &scenario.config, rule, on);
            }
            Edit::TrimmedToFit if fits(scenario, spec) => {}
            Edit::TrimmedToFit => (scenario.title, scenario.open_at) = (String::new(), None),

            Edit::WithoutScript => retain(scenario, |_, _| false),
            Edit::WithoutStory => remove_story(scenario),
            Edit::WithoutExpectations => retain(scenario, |_, line| !line.is_expectation()),
            Edit::WithoutEmptyLooks => {
                let failed = [self.script_failures(scenario), self.unshown_lines(scenario)].concat();
                retain(scenario, |n, line| {
                    !matches!(line, Line::Look(_)) || failed.iter().all(|(at, _)| *at != n)
                });
            }
            Edit::AllowingRefusals => {
                let mut run = start(scenario)?;
                run.ahead_to_script_end();
                for (line, ..) in Run::failures(&run) {
                    if let Some(Line::Act { tolerant, .. }) = scenario.lines.get_mut(line) {
                        *tolerant = true;
                    }
                }
            }
            Edit::Steps(steps) => {
                let moments: Vec<_> = steps.iter().map(|step| (Time(step.at), step.position)).collect();
                let pieces = lines_up_to(&mut start(scenario)?, &moments);
                scenario.lines.clear();
                for (piece, step) in pieces.into_iter().zip(steps) {
                    scenario.lines.extend(piece);
                    step.pause.map_or(Ok(()), |pause| append(scenario, spec, NewLine::Pause(pause)))?;
                }
            }
            Edit::Captions(captions) => {
                let old = scenario.lines.iter_mut().filter(|line| matches!(line, Line::Caption(_)));
                old.zip(captions).for_each(|(line, text)| *line = caption(&text));
            }
            Edit::Add(lines) => lines.into_iter().try_for_each(|line| append(scenario, spec, line))?,
        }
        Ok(())
    }
}

fn remove_story(scenario: &mut Scenario) {
    scenario.lines.truncate(scenario.restores_at().unwrap_or(usize::MAX));
    scenario.lines.retain(Line::advances_run);
    for line in &mut scenario.lines {
        if let Line::Invite { what: Invitation::Act(action), .. } = line {
            *line = Line::Act { action: action.clone(), tolerant: false };
        }
    }
    (scenario.open_at, scenario.left) = (None, None);
}

/// Keeps the lines that `keeps` accepts, given their indexes. The user still leaves the story at the same line.
fn retain(scenario: &mut Scenario, keeps: impl Fn(usize, &Line) -> bool) {
    let lines = std::mem::take(&mut scenario.lines).into_iter().enumerate();
    let (kept, lines): (Vec<usize>, _) = lines.filter(|(n, line)| keeps(*n, line)).unzip();
    scenario.lines = lines;
    scenario.left = scenario.left.map(|left| kept.partition_point(|n| *n < left));
}

fn fits(scenario: &Scenario, spec: &ProtocolSpec) -> bool {
    scenario.lines.len() <= limits::LINES && scenario::print(scenario, spec).len() <= limits::TEXT
}
