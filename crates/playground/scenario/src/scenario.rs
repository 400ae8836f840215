//! The in-memory form of a scenario: a header with settings, followed by a script.

use crate::Expr;
use protocol::{Index, RuleId, RuleSet, Span, Time};
use sim::{Action, Config, Kind, MessageRef, Place, Target};

/// Everything needed to reproduce a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scenario {
    /// The title, or an empty string.
    pub title: String,
    /// The key of its protocol: [`protocol::ProtocolSpec::key`].
    pub protocol: String,
    /// The keys of up to two protocols to compare with, in display order. They don't affect this protocol's
    /// run.
    pub beside: Vec<String>,
    /// True if the compared protocols get the actions by role rather than by name, so that `crash n2` crashes each
    /// one's leader if n2 leads in this protocol's run.
    pub is_by_role: bool,
    /// What to call the servers on screen, starting with n1. They don't affect the run.
    pub names: Vec<String>,
    /// The settings of the run.
    pub config: Config,
    /// The script's lines, in order.
    pub lines: Vec<Line>,
    /// Where the run opens, if not at the start.
    pub open_at: Option<Opening>,
    /// The index of the line at which the user left the story. From there on, the lines are the user's own.
    pub left: Option<usize>,
    /// A second run to compare with this one. It uses the same protocol and can't have a rival itself.
    pub rival: Option<Box<Scenario>>,
}

/// A position between two events: the clock reads `at`, and `n` events have happened at exactly that time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Moment {
    /// The time.
    pub at: Time,
    /// The number of events that have already happened at that time.
    pub n: u32,
}

/// Where a run opens.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Opening {
    /// The moment.
    pub moment: Moment,
    /// The number of stops at that moment that the user has already passed.
    pub passed: u16,
    /// True if the moment is in the second of a story's two endings.
    pub in_ending: bool,
}

/// A line of the script. Links encode variants by number, so new ones must be added at the end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Line {
    /// Performs an action at the current time.
    Act {
        /// The action.
        action: Action,
        /// True if the action is allowed to be refused (`try`). Otherwise a refusal counts as a failure.
        tolerant: bool,
    },
    /// Advances the clock by this duration, processing events as they become due.
    Run(Span),
    /// Advances the clock to this moment. This is how the time of a click is recorded.
    At(Moment),
    /// Processes events until the condition holds. It's checked immediately and then after every event.
    Until {
        /// The condition.
        condition: Expr,
        /// The timeout. The line fails if the condition doesn't hold within this time.
        within: Span,
    },
    /// Delivers messages, oldest first and including any new ones, until none are in flight. The clock
    /// doesn't advance.
    DeliverAll,
    /// Shows a caption.
    Caption(String),
    /// Pauses the story until the user continues.
    Stop,
    /// Asks a question and waits for an answer. The run decides the result: an answer is correct if its
    /// condition holds at the next caption, question or goal, or at the end.
    Ask {
        /// The question.
        question: String,
        /// The possible answers. There are at least two.
        answers: Vec<Answer>,
    },
    /// Gives the user a task. Whatever the user does, the story continues from here with its next line.
    Goal {
        /// The description of the task.
        words: String,
        /// The condition that must hold in the end.
        condition: Expr,
        /// The maximum number of moves.
        moves: u16,
    },
    /// Highlights something.
    Look(LookAt),
    /// Asserts that the condition holds now.
    Expect(Expr),
    /// Asserts that this invariant has been violated by now. Without such a line, any violation fails the
    /// scenario.
    ExpectViolation(String),
    /// Shows a button and waits for the user to press it. Doing anything else leaves the story.
    Invite {
        /// The button's label.
        words: String,
        /// What the button does.
        what: Invitation,
    },
    /// In a restored ending, plays the story's schedule up to this step, counting captions from 1, or else to its end.
    Replay(Option<u16>),
}

impl Line {
    /// Returns true for a line that has words for the user: a caption, a question, a goal or a button.
    pub fn is_in_story(&self) -> bool {
        matches!(self, Line::Caption(_) | Line::Ask { .. } | Line::Goal { .. } | Line::Invite { .. })
    }

    /// Returns the action that a line performs, by itself or when its button is pressed.
    pub fn action(&self) -> Option<&Action> {
        match self {
            Line::Act { action, .. } | Line::Invite { what: Invitation::Act(action), .. } => Some(action),
            _ => None,
        }
    }

    /// Returns true for an `expect` line.
    pub fn is_expectation(&self) -> bool {
        matches!(self, Line::Expect(_) | Line::ExpectViolation(_))
    }

    /// Returns true for a line that acts or lets time pass.
    pub fn advances_run(&self) -> bool {
        self.action().is_some()
            || matches!(self, Line::Run(_) | Line::At(_) | Line::Until { .. } | Line::DeliverAll)
    }

    /// Returns true for a question or expectation that names a protocol, and so needs a comparison to check.
    pub fn names_a_protocol(&self) -> bool {
        match self {
            Line::Expect(condition) => condition.names_a_protocol(),
            Line::Ask { answers, .. } => answers.iter().any(|answer| answer.condition.names_a_protocol()),
            _ => false,
        }
    }
}

impl Scenario {
    /// Sets the engine version for this run and its rival.
    pub(crate) fn play_as(&mut self, engine: u16) {
        self.config.engine = engine;
        if let Some(rival) = &mut self.rival {
            rival.play_as(engine);
        }
    }

    /// Returns the line whose invitation leads to the story's restored ending, if it has one.
    pub fn restores_at(&self) -> Option<usize> {
        self.lines.iter().position(|line| matches!(line, Line::Invite { what: Invitation::Restore(_), .. }))
    }

    /// Returns what sets the story's two endings apart, if it has two.
    pub fn endings(&self) -> Option<&Endings> {
        match &self.lines[self.restores_at()?] {
            Line::Invite { what: Invitation::Restore(endings), .. } => Some(endings),
            _ => None,
        }
    }

    /// Returns true if the story covers several protocols, which is the case if any line names one.
    pub fn compares(&self) -> bool {
        self.lines.iter().any(Line::names_a_protocol)
    }
}

/// What an `invite` button does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Invitation {
    /// Performs an action and continues the story. When there is no user, the action happens automatically.
    Act(Action),
    /// Rewinds to the last turning point. The run doesn't change.
    Back,
    /// Replays the same schedule without a rule, as a separate run.
    Without(RuleId),
    /// Starts the run again. The remaining lines are that run's script.
    Restore(Endings),
}

/// What sets a story's two endings apart.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Endings {
    /// The one option that the second ending changes. Without one, it has every rule at its default.
    pub option: Option<OptionValue>,
    /// The author's headings for the first ending and for the second.
    pub names: Option<(String, String)>,
}

/// A value for one of a protocol's options.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OptionValue {
    /// The option's index in the protocol's list.
    pub index: usize,
    /// The value, encoded as in [`Config::options`].
    pub value: i64,
}

/// One of the answers to a question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    /// The text of the answer.
    pub words: String,
    /// The condition under which the answer is correct.
    pub condition: Expr,
    /// The rules that this answer overlooks. With them switched off, the run turns out as the answer predicts
    /// and violates an invariant.
    pub without: RuleSet,
}

/// The target of a `look`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LookAt {
    /// A server or a client.
    Place(Place),
    /// A log entry.
    Entry {
        /// Its index.
        index: Index,
        /// The server whose log to highlight, or `None` for all servers.
        at: Option<Target>,
    },
    /// A labelled group of servers. Several groups can be shown at once.
    Group {
        /// The label.
        name: String,
        /// The servers.
        members: Vec<Target>,
    },
    /// A message in flight or, if there is none, the latest one that arrived or was lost since the last stop.
    Message(MessageRef),
    /// The latest message of a kind on each of several links. At least one end is `None`.
    Messages {
        /// The message kind.
        kind: Kind,
        /// The sender, or `None` for any.
        from: Option<Place>,
        /// The recipient, or `None` for any.
        to: Option<Place>,
    },
    /// None of the messages, so that all of them fade or are hidden.
    NoMessages,
    /// A panel of the page.
    Panel(Panel),
}

/// A panel of the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Panel {
    /// The list of events.
    Events,
    /// The protocol's rules and their switches.
    Rules,
    /// Links and their settings.
    Network,
    /// Clients and their requests.
    Clients,
    /// Invariants and their verdicts.
    Checks,
    /// The details of one server.
    Server,
}

impl Panel {
    /// Every panel with its name in scenarios, in the order of the variants.
    pub const ALL: [(&'static str, Panel); 6] = [
        ("events", Panel::Events),
        ("rules", Panel::Rules),
        ("network", Panel::Network),
        ("clients", Panel::Clients),
        ("checks", Panel::Checks),
        ("server", Panel::Server),
    ];

    /// Returns the name used in scenarios.
    pub fn name(self) -> &'static str {
        Panel::ALL[self as usize].0
    }
}
