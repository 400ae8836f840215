//! Translates a scenario from one protocol to another.
//!
//! Anything written in the shared terms stays as it is. Protocol-specific messages, roles and timing options are
//! mapped to whatever serves the same purpose in the other protocol.

use protocol::{OptionKind, Pace, ProtocolSpec, RoleInfo, RuleSet, TimerId};
use scenario::{Comparison, Expr, Field, Invitation, Line, Literal, LookAt};
use sim::{Action, Config, Earlier, Filter, Kind, MessageRef};

const MILLISECOND: i64 = 1_000;

/// A translation from one protocol's terms to another's.
#[derive(Clone, Copy)]
pub(super) struct Vocabulary {
    pub(super) from: &'static ProtocolSpec,
    pub(super) to: &'static ProtocolSpec,
}

/// A setting that the target protocol doesn't have.
pub(super) struct LeftOut {
    /// The start of the setting's scenario line.
    pub(super) line: String,
    /// The setting, worded to follow “has”.
    pub(super) words: String,
}

impl Vocabulary {
    fn same(self) -> bool {
        self.from.key == self.to.key
    }

    /// Returns the lines that have the same effect in the target protocol. The result is `None` if the line can't be
    /// translated, and empty if it doesn't affect the run.
    pub(super) fn line(self, line: &Line) -> Option<Vec<Line>> {
        let act = |actions: Vec<Action>, tolerant: bool| {
            let tolerant = tolerant || !self.same();
            actions.into_iter().map(|action| Line::Act { action, tolerant }).collect()
        };

        Some(match line {
            Line::Act { action, tolerant } => act(self.actions(action)?, *tolerant),
            Line::Invite { what: Invitation::Act(action), .. } => act(self.actions(action)?, false),
            Line::Run(_) | Line::DeliverAll => vec![line.clone()],
            Line::Until { condition, within } => {
                vec![Line::Until { condition: self.condition(condition)?, within: *within }]
            }
            _ => Vec::new(),
        })
    }

    fn actions(self, action: &Action) -> Option<Vec<Action>> {
        let filters = |filter: &Filter| {
            let kinds: Vec<Option<Kind>> = match filter.kind {
                None => vec![None],
                Some(kind) => self.kinds(kind).into_iter().map(Some).collect(),
            };
            kinds.into_iter().map(|kind| Filter { kind, ..*filter }).collect::<Vec<Filter>>()
        };

        let all = match action {
            Action::HoldMessages(filter) => {
                filters(filter).into_iter().map(Action::HoldMessages).collect::<Vec<_>>()
            }
            Action::HoldMessagesFor(filter, length) => {
                let held = |filter| Action::HoldMessagesFor(filter, *length);
                filters(filter).into_iter().map(held).collect()
            }
            Action::ReleaseMessages(filter) => {
                filters(filter).into_iter().map(Action::ReleaseMessages).collect()
            }
            Action::Fire { node, timer } => vec![Action::Fire { node: *node, timer: self.timer(*timer)? }],
            Action::Deliver(message) => vec![Action::Deliver(self.message(message)?)],
            Action::Drop(message) => vec![Action::Drop(self.message(message)?)],
            Action::Duplicate(message) => vec![Action::Duplicate(self.message(message)?)],
            Action::Delay(message, by) => vec![Action::Delay(self.message(message)?, *by)],
            other => vec![other.clone()],
        };

        (!all.is_empty()).then_some(all)
    }

    /// Returns the target protocol's message kinds that serve the same purpose.
    pub(super) fn kinds(self, kind: Kind) -> Vec<Kind> {
        let Kind::Protocol(index) = kind else { return vec![kind] };
        if self.same() {
            return vec![kind];
        }

        let family = self.from.kinds[usize::from(index)].family;
        let kinds = (0u8..).zip(self.to.kinds).filter(|(_, info)| info.family == family);
        kinds.map(|(index, _)| Kind::Protocol(index)).collect()
    }

    /// Translates a `look`. Other protocols may have several kinds of message for the same purpose.
    pub(super) fn looks(self, at: &LookAt) -> Vec<LookAt> {
        match *at {
            LookAt::Message(message) => {
                let look = |kind| LookAt::Message(MessageRef { kind, ..message });
                self.kinds(message.kind).into_iter().map(look).collect()
            }
            LookAt::Messages { kind, from, to } => {
                self.kinds(kind).into_iter().map(|kind| LookAt::Messages { kind, from, to }).collect()
            }
            _ => vec![at.clone()],
        }
    }

    fn message(self, message: &MessageRef) -> Option<MessageRef> {
        self.kinds(message.kind).first().map(|kind| MessageRef { kind: *kind, ..*message })
    }

    fn timer(self, timer: TimerId) -> Option<TimerId> {
        self.to.timer_named(self.from.timers.get(usize::from(timer.0))?.key)
    }

    pub(super) fn condition(self, condition: &Expr) -> Option<Expr> {
        if self.same() {
            return Some(condition.clone());
        }

        let inner = |expr: &Expr| self.condition(expr).map(Box::new);
        let all = |parts: &[Expr]| parts.iter().map(|part| self.condition(part)).collect::<Option<Vec<_>>>();

        Some(match condition {
            Expr::Fact { .. } => return None,
            Expr::Messages { fate, filter } => {
                let kind = match filter.kind {
                    None => None,
                    Some(kind) => Some(*self.kinds(kind).first()?),
                };
                Expr::Messages { fate: *fate, filter: Filter { kind, ..*filter } }
            }
            Expr::Holds(key) | Expr::Violated(key) => {
                self.to.promises.iter().find(|invariant| invariant.key == key)?;
                condition.clone()
            }
            Expr::Compare { left, by, right } => match (&**left, &**right) {
                (Expr::Field { field: Field::Role, .. }, Expr::Literal(Literal::Text(name))) => {
                    self.role(left, *by, name)?
                }
                _ => Expr::Compare { left: inner(left)?, by: *by, right: inner(right)? },
            },
            Expr::Not(one) => Expr::Not(inner(one)?),
            Expr::Always(one) => Expr::Always(inner(one)?),
            Expr::Never(one) => Expr::Never(inner(one)?),
            Expr::All(parts) => Expr::All(all(parts)?),
            Expr::Any(parts) => Expr::Any(all(parts)?),
            other => other.clone(),
        })
    }

    /// Translates a comparison with a role name into comparisons with every equivalent role.
    fn role(self, left: &Expr, by: Comparison, name: &str) -> Option<Expr> {
        let kind = self.from.roles.iter().find(|role| role.name == name)?.kind;
        let roles: Vec<&RoleInfo> = self.to.roles.iter().filter(|role| role.kind == kind).collect();

        let mut each: Vec<Expr> = roles
            .iter()
            .map(|role| Expr::Compare {
                left: Box::new(left.clone()),
                by,
                right: Box::new(Expr::Literal(Literal::Text(role.name.to_owned()))),
            })
            .collect();

        match (each.len(), by) {
            (0, _) => None,
            (1, _) => each.pop(),
            (_, Comparison::Differs) => Some(Expr::All(each)),
            _ => Some(Expr::Any(each)),
        }
    }

    /// Translates the settings. Also returns a list of those that have no equivalent.
    pub(super) fn config(self, config: &Config) -> (Config, Vec<LeftOut>) {
        if self.same() {
            return (config.clone(), Vec::new());
        }

        let mut lacks = Vec::new();
        let mut leave_out = |line: String, words: String| lacks.push(LeftOut { line, words });
        let mut off = RuleSet::default();
        for rule in config.off.iter() {
            let key = self.from.rule(rule).key;
            match self.to.rule_named(key) {
                Some(rule) => off = off.with(rule),
                None => leave_out(format!("without {key}"), format!("the rule “{key}” switched off")),
            }
        }
        for rule in config.extra.iter() {
            let key = self.from.rule(rule).key;
            leave_out(format!("with {key}"), format!("the extra rule “{key}”"));
        }

        let mut options = Config::of(self.to).options;
        for (info, value) in self.from.options.iter().zip(&config.options) {
            if self.from.paces.iter().any(|(_, key)| *key == info.key) || *value == info.default {
                continue;
            }
            let index = self.to.option_named(info.key);
            match index.filter(|index| accept_same_values(info.kind, self.to.options[*index].kind)) {
                Some(index) => options[index] = *value,
                None => {
                    leave_out(format!("option {}", info.key), format!("the option “{}” changed", info.key))
                }
            }
        }

        for (pace, key) in self.to.paces {
            if let (Some(index), Some(value)) = (self.to.option_named(key), self.pace(config, *pace)) {
                options[index] = value;
            }
        }

        // Preset disk contents are specific to one protocol.
        if !config.presets.is_empty() {
            leave_out("preset".to_owned(), "preset disks".to_owned());
        }
        if !config.members.is_empty() {
            leave_out("members".to_owned(), "its own list of members".to_owned());
        }

        let (presets, members, extra) = Default::default();
        (Config { options, off, extra, presets, members, ..config.clone() }, lacks)
    }

    /// Derives a timing option from the source protocol's option with the same purpose.
    fn pace(self, config: &Config, wanted: Pace) -> Option<i64> {
        let value = |pace: Pace| value_of(self.from, config, pace);
        let mean = || Some(value(Pace::ElectionTimeoutMin)?.midpoint(value(Pace::ElectionTimeoutMax)?));

        // A fixed timeout becomes a range with the same mean, because servers that all time out together would split
        // the vote forever.
        let shortest = value(Pace::Patience).map(|fixed| {
            if Earlier::of(config.engine).lengthens_timeouts {
                fixed
            } else {
                (fixed * 2 / 3 / MILLISECOND).max(1) * MILLISECOND
            }
        });

        match wanted {
            Pace::Heartbeat => value(wanted),
            Pace::ElectionTimeoutMin => value(wanted).or(shortest),
            Pace::ElectionTimeoutMax => value(wanted).or_else(|| Some(shortest? * 2)),
            Pace::Patience => value(wanted).or_else(mean),
        }
    }
}

/// Returns the value of a protocol's timing option in microseconds, if it has one for that purpose.
pub(super) fn value_of(spec: &ProtocolSpec, config: &Config, pace: Pace) -> Option<i64> {
    let (_, key) = spec.paces.iter().find(|(known, _)| *known == pace)?;
    config.options.get(spec.option_named(key)?).copied()
}

/// Returns true if two options accept the same values.
fn accept_same_values(one: OptionKind, other: OptionKind) -> bool {
    match (one, other) {
        (OptionKind::Choice(keys), OptionKind::Choice(others)) => keys == others,
        (OptionKind::Flag, OptionKind::Flag) | (OptionKind::Span { .. }, OptionKind::Span { .. }) => true,
        (
            OptionKind::Number { least, most, .. },
            OptionKind::Number { least: other_least, most: other_most, .. },
        ) => (least, most) == (other_least, other_most),
        _ => false,
    }
}
