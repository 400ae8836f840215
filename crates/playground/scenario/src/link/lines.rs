//! Encodes and decodes the lines of a scenario. The tag numbers are frozen, so new variants must be added at
//! the end.

use super::coder::Coder;
use super::contexts::*;
use super::{DecodeResult, Invalid, prose::TextKind};
use crate::{
    Answer, Endings, Invitation, Line, LookAt, Moment, Opening, Panel, Scenario, as_caption, has_values,
    limits, words_of,
};
use protocol::{ProtocolSpec, RuleSet, Time};
use sim::{Action, Config, Filter};

/// State that the coder carries from one value to the next.
#[derive(Default)]
pub(super) struct Memory {
    pub(super) servers: u8,
    pub(super) clients: u8,
    /// The clock, as far as it can be derived from the lines so far.
    clock: Time,
    /// The tags of the previous line and the previous action.
    line: u8,
    pub(super) action: u8,
    /// The kind of the last message, and the slot of its receiver.
    pub(super) kind: u8,
    pub(super) to: u8,
    /// The nesting depth of the current condition.
    pub(super) depth: u8,
    /// The number of bytes decoded so far.
    pub(super) spent: usize,
    /// True while coding a rival run.
    nested: bool,
}

/// The cost of a line, counted against the limit on decoded size.
const LINE_COST: usize = 8;
/// Tags of pseudo-lines: data that is stored among the lines but isn't a [`Line`].
const LEFT: u8 = 16;
const READ: u8 = 17;
const WITH: u8 = 18;
const PRESET: u8 = 19;
const RIVAL: u8 = 20;
const FIRST_MEMBERS: u8 = 21;
const TWIN: u8 = 22;
const NAME: u8 = 23;
/// The tag of [`Line::Replay`], which was added after the pseudo-lines.
const REPLAY: u8 = 24;
/// A pseudo-line which says that the run opens in its second ending.
const IN_ENDING: u8 = 25;
/// A pseudo-line after the compared protocols, which says that they get the actions by role.
const BY_ROLE: u8 = 26;

impl Coder<'_> {
    /// Encodes all lines. A click is saved as an `at` line followed by an action, so that pair shares one
    /// tag.
    pub(super) fn put_lines(&mut self, scenario: &Scenario, spec: &ProtocolSpec) {
        let Scenario { lines, left, beside, .. } = scenario;
        // The story position and the compared protocols are stored as pseudo-lines, because the frozen format
        // has no room for new fields at the end.
        let Opening { passed, in_ending, .. } = scenario.open_at.unwrap_or_default();
        let is_click = |i: usize| {
            let pair = (lines.get(i), lines.get(i + 1));
            *left != Some(i + 1) && matches!(pair, (Some(Line::At(_)), Some(Line::Act { .. })))
        };
        let clicks = (0..lines.len()).filter(|i| is_click(*i)).count();

        let Config { presets, members, liar, .. } = &scenario.config;
        let pseudo_lines = usize::from(left.is_some())
            + usize::from(passed > 0)
            + usize::from(in_ending)
            + usize::from(!beside.is_empty())
            + usize::from(scenario.is_by_role)
            + presets.len()
            + scenario.names.len()
            + usize::from(!members.is_empty())
            + usize::from(liar.is_some())
            + usize::from(scenario.rival.is_some());
        self.number(LINES, (lines.len() - clicks + pseudo_lines) as u64);

        self.put_later_settings(scenario);

        for (i, line) in lines.iter().enumerate() {
            if *left == Some(i) {
                self.line_tag(LEFT);
            }
            let follows_moment = i > 0 && is_click(i - 1);
            match line {
                Line::Act { action, tolerant } => {
                    if !follows_moment {
                        self.line_tag(1);
                    }
                    self.put_act(action, *tolerant);
                }
                Line::At(moment) => {
                    self.line_tag(if is_click(i) { 0 } else { 3 });
                    self.put_moment(*moment);
                }
                _ => self.put_line(line, spec),
            }
        }

        if *left == Some(lines.len()) {
            self.line_tag(LEFT);
        }

        if passed > 0 {
            self.line_tag(READ);
            self.number(PASSED, u64::from(passed));
        }
        if in_ending {
            self.line_tag(IN_ENDING);
        }

        if !beside.is_empty() {
            self.line_tag(WITH);
            self.number(COMPARED, beside.len() as u64);
            beside.iter().for_each(|key| self.put_protocol(key));
        }
        if scenario.is_by_role {
            self.line_tag(BY_ROLE);
        }

        if let Some(rival) = &scenario.rival {
            self.line_tag(RIVAL);
            self.nested(|coder| coder.put_scenario(rival, spec));
        }
    }

    /// Encodes the settings that were added after the settings block had been frozen.
    fn put_later_settings(&mut self, Scenario { config, names, .. }: &Scenario) {
        for preset in &config.presets {
            self.line_tag(PRESET);
            self.put_preset(preset);
        }
        if !config.members.is_empty() {
            self.line_tag(FIRST_MEMBERS);
            self.number(MEMBERS, config.members.bits());
        }
        if let Some(liar) = config.liar {
            self.line_tag(TWIN);
            self.put_server(liar);
        }
        for name in names {
            self.line_tag(NAME);
            self.put_text(TextKind::Name, name);
        }
    }

    pub(super) fn take_lines(&mut self, scenario: &mut Scenario, spec: &ProtocolSpec) -> DecodeResult<()> {
        let count = self.number(LINES, 0);
        for _ in 0..count {
            let lines = &mut scenario.lines;
            if lines.len() > limits::LINES {
                return Err(Invalid("too many lines"));
            }
            self.add_decoded_size(LINE_COST)?;

            match self.line_tag(0) {
                0 => {
                    lines.push(Line::At(self.take_moment()?));
                    lines.push(self.take_act()?);
                }
                1 => lines.push(self.take_act()?),
                LEFT => scenario.left = Some(lines.len()),
                RIVAL if self.memory.nested => return Err(Invalid("a rival has its own rival")),
                RIVAL => {
                    let protocol = scenario.protocol.clone();
                    let rival = self.nested(|coder| coder.take_scenario(protocol, spec))?;
                    scenario.rival = Some(Box::new(rival));
                }
                PRESET => {
                    let preset = self.take_preset()?;
                    scenario.config.presets.push(preset);
                }
                FIRST_MEMBERS => scenario.config.members = self.take_members()?,
                TWIN if scenario.config.servers == 0 => return Err(Invalid("a twin without any servers")),
                TWIN => scenario.config.liar = Some(self.take_server()),
                NAME => scenario.names.push(self.take_text(TextKind::Name)?),
                READ => {
                    let passed = u16::try_from(self.number(PASSED, 0));
                    scenario.open_at.get_or_insert_default().passed =
                        passed.map_err(|_| Invalid("story position out of range"))?;
                }
                IN_ENDING => scenario.open_at.get_or_insert_default().in_ending = true,
                WITH => {
                    for _ in 0..self.number(COMPARED, 0).min(limits::COMPARED_PROTOCOLS as u64 + 1) {
                        let key = self.take_protocol()?;
                        scenario.beside.push(key);
                    }
                }
                BY_ROLE if scenario.beside.is_empty() => return Err(Invalid("roles without a comparison")),
                BY_ROLE => scenario.is_by_role = true,
                tag => lines.push(self.take_line(tag, spec)?),
            }
        }

        Ok(())
    }

    /// Codes a nested scenario with fresh state. Only the decoded size is shared with the outer scenario.
    fn nested<T>(&mut self, code: impl FnOnce(&mut Self) -> T) -> T {
        let nested = Memory { nested: true, spent: self.memory.spent, ..Memory::default() };
        let before = std::mem::replace(&mut self.memory, nested);
        let result = code(self);
        let spent = self.memory.spent;
        self.memory = Memory { spent, ..before };
        result
    }

    fn put_line(&mut self, line: &Line, spec: &ProtocolSpec) {
        match line {
            Line::Act { .. } | Line::At(_) => {}
            Line::Run(span) => {
                self.line_tag(2);
                self.put_span(*span);
                self.memory.clock = self.memory.clock + *span;
            }
            Line::Until { condition, within } => {
                self.line_tag(4);
                self.put_expr(condition, spec);
                self.put_span(*within);
            }
            Line::DeliverAll => {
                self.line_tag(5);
            }
            Line::Caption(text) => {
                // Captions with expressions have their own tag, because a brace is literal under tag 6.
                self.line_tag(if has_values(text) { 15 } else { 6 });
                self.put_text(TextKind::Words, &words_of(text));
            }
            Line::Stop => {
                self.line_tag(7);
            }
            Line::Ask { question, answers } => {
                // Questions whose answers have a `without` clause have their own tag, as tag 8 is frozen.
                let has_without = answers.iter().any(|answer| !answer.without.is_empty());
                self.line_tag(if has_without { 14 } else { 8 });
                self.put_text(TextKind::Words, question);
                self.number(ANSWERS, answers.len() as u64);
                for answer in answers {
                    self.put_text(TextKind::Words, &answer.words);
                    self.put_expr(&answer.condition, spec);
                    if has_without {
                        self.put_rules(answer.without);
                    }
                }
            }
            Line::Goal { words, condition, moves } => {
                self.line_tag(9);
                self.put_text(TextKind::Words, words);
                self.put_expr(condition, spec);
                self.number(MOVES, u64::from(*moves));
            }
            Line::Look(at) => {
                self.line_tag(10);
                self.put_look(at);
            }
            Line::Expect(condition) => {
                self.line_tag(11);
                self.put_expr(condition, spec);
            }
            Line::ExpectViolation(name) => {
                self.line_tag(12);
                self.put_invariant(name, spec);
            }
            Line::Invite { words, what } => {
                self.line_tag(13);
                self.put_text(TextKind::Words, words);
                self.put_invitation(what);
            }
            Line::Replay(step) => {
                self.line_tag(REPLAY);
                self.number(INDEX, u64::from(step.unwrap_or(0)));
            }
        }
    }

    fn take_line(&mut self, tag: u8, spec: &ProtocolSpec) -> DecodeResult<Line> {
        Ok(match tag {
            2 => {
                let span = self.take_span()?;
                self.memory.clock = self.memory.clock + span;
                Line::Run(span)
            }
            3 => Line::At(self.take_moment()?),
            4 => Line::Until { condition: self.take_expr(spec)?, within: self.take_span()? },
            5 => Line::DeliverAll,
            6 => Line::Caption(as_caption(&self.take_text(TextKind::Words)?)),
            15 => Line::Caption(self.take_text(TextKind::Words)?),
            7 => Line::Stop,
            8 | 14 => {
                let question = self.take_text(TextKind::Words)?;
                let mut answers = Vec::new();
                for _ in 0..self.number(ANSWERS, 0).min(limits::ANSWERS as u64 + 1) {
                    let words = self.take_text(TextKind::Words)?;
                    let condition = self.take_expr(spec)?;
                    let without = if tag == 14 { self.take_rules(spec)? } else { RuleSet::default() };
                    answers.push(Answer { words, condition, without });
                }
                Line::Ask { question, answers }
            }
            9 => {
                let words = self.take_text(TextKind::Words)?;
                let condition = self.take_expr(spec)?;
                let moves = u16::try_from(self.number(MOVES, 0)).map_err(|_| Invalid("too many moves"))?;
                Line::Goal { words, condition, moves }
            }
            10 => Line::Look(self.take_look()?),
            11 => Line::Expect(self.take_expr(spec)?),
            12 => Line::ExpectViolation(self.take_invariant(spec)?),
            13 => {
                let words = self.take_text(TextKind::Words)?;
                Line::Invite { words, what: self.take_invitation(spec)? }
            }
            REPLAY => {
                let step = u16::try_from(self.number(INDEX, 0)).map_err(|_| Invalid("step out of range"))?;
                Line::Replay((step > 0).then_some(step))
            }
            _ => return Err(Invalid("unknown line type")),
        })
    }

    fn put_invitation(&mut self, what: &Invitation) {
        match what {
            Invitation::Act(action) => {
                self.choice(INVITATION, 64, 0);
                self.put_action(action);
            }
            Invitation::Back => {
                self.choice(INVITATION, 64, 1);
            }
            Invitation::Without(rule) => {
                self.choice(INVITATION, 64, 2);
                self.number(RULE, u64::from(rule.0));
            }
            Invitation::Restore(Endings { option, names }) => {
                self.choice(INVITATION, 64, 3 + u8::from(option.is_some()) + 2 * u8::from(names.is_some()));
                if let Some(option) = option {
                    self.put_option(*option);
                }
                if let Some((first, second)) = names {
                    self.put_text(TextKind::Words, first);
                    self.put_text(TextKind::Words, second);
                }
            }
        }
    }

    fn take_invitation(&mut self, spec: &ProtocolSpec) -> DecodeResult<Invitation> {
        Ok(match self.choice(INVITATION, 64, 0) {
            0 => Invitation::Act(self.take_action()?),
            1 => Invitation::Back,
            2 => Invitation::Without(self.take_rule(spec)?),
            tag @ 3..=6 => {
                let mut endings = Endings::default();
                if matches!(tag, 4 | 6) {
                    endings.option = Some(self.take_option(spec)?);
                }
                if matches!(tag, 5 | 6) {
                    endings.names =
                        Some((self.take_text(TextKind::Words)?, self.take_text(TextKind::Words)?));
                }
                Invitation::Restore(endings)
            }
            _ => return Err(Invalid("unknown invitation")),
        })
    }

    fn line_tag(&mut self, tag: u8) -> u8 {
        let tag = self.choice(LINE_AFTER.after(usize::from(self.memory.line.min(15))), 64, tag);
        self.memory.line = tag;
        tag
    }

    fn put_act(&mut self, action: &Action, tolerant: bool) {
        self.flag(TOLERANT, tolerant);
        self.put_action(action);
    }

    fn take_act(&mut self) -> DecodeResult<Line> {
        let tolerant = self.flag(TOLERANT, false);
        Ok(Line::Act { action: self.take_action()?, tolerant })
    }

    /// Encodes a moment as the time elapsed since the previous one.
    fn put_moment(&mut self, moment: Moment) {
        let since = moment.at - self.memory.clock;
        self.put_micros(CLOCK_UNIT, CLOCK, since.0);
        self.number(EVENT, u64::from(moment.n));
        self.memory.clock = moment.at;
    }

    fn take_moment(&mut self) -> DecodeResult<Moment> {
        let since = self.take_micros(CLOCK_UNIT, CLOCK)?;
        let n = u32::try_from(self.number(EVENT, 0)).map_err(|_| Invalid("event number out of range"))?;
        self.memory.clock = self.memory.clock + protocol::Span(since);
        Ok(Moment { at: self.memory.clock, n })
    }

    /// Encodes the moment at which the run opens.
    pub(super) fn put_open(&mut self, open: Option<Moment>) {
        self.flag(OPEN, open.is_some());
        if let Some(moment) = open {
            self.memory.clock = Time(0);
            self.put_moment(moment);
        }
    }

    pub(super) fn take_open(&mut self) -> DecodeResult<Option<Moment>> {
        if !self.flag(OPEN, false) {
            return Ok(None);
        }
        self.memory.clock = Time(0);
        self.take_moment().map(Some)
    }

    fn put_look(&mut self, at: &LookAt) {
        match at {
            LookAt::Place(place) => {
                self.choice(LOOK, 64, 0);
                self.put_place(*place);
            }
            LookAt::Entry { index, at } => {
                self.choice(LOOK, 64, 1);
                self.number(INDEX, *index);
                self.put_maybe_target(LOOK, *at);
            }
            LookAt::Message(message) => {
                self.choice(LOOK, 64, 2);
                self.put_message(message);
            }
            LookAt::NoMessages => {
                self.choice(LOOK, 64, 6);
            }
            LookAt::Panel(panel) => {
                self.choice(LOOK, 64, 3);
                self.choice(PANEL, 64, *panel as u8);
            }
            LookAt::Group { name, members } => {
                self.choice(LOOK, 64, 4);
                self.put_text(TextKind::Words, name);
                self.put_targets(members);
            }
            LookAt::Messages { kind, from, to } => {
                self.choice(LOOK, 64, 5);
                self.put_filter(&Filter { kind: Some(*kind), from: *from, to: *to });
            }
        }
    }

    fn take_looked_messages(&mut self) -> DecodeResult<LookAt> {
        match self.take_filter()? {
            Filter { kind: Some(kind), from, to } if from.is_none() || to.is_none() => {
                Ok(LookAt::Messages { kind, from, to })
            }
            _ => Err(Invalid("invalid `look message`")),
        }
    }

    fn take_group(&mut self) -> DecodeResult<LookAt> {
        let name = self.take_text(TextKind::Words)?;
        let members = self.take_targets()?;
        let fits = name.chars().count() <= limits::GROUP && !members.is_empty();
        if fits { Ok(LookAt::Group { name, members }) } else { Err(Invalid("invalid group")) }
    }

    fn take_look(&mut self) -> DecodeResult<LookAt> {
        Ok(match self.choice(LOOK, 64, 0) {
            0 => LookAt::Place(self.take_place()?),
            1 => LookAt::Entry { index: self.number(INDEX, 0), at: self.take_maybe_target(LOOK)? },
            2 => LookAt::Message(self.take_message()?),
            3 => {
                let panel = Panel::ALL.get(usize::from(self.choice(PANEL, 64, 0)));
                LookAt::Panel(panel.map(|(_, panel)| *panel).ok_or(Invalid("unknown panel"))?)
            }
            4 => self.take_group()?,
            5 => self.take_looked_messages()?,
            6 => LookAt::NoMessages,
            _ => return Err(Invalid("unknown `look` target")),
        })
    }
}
