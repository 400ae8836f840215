//! Parses and prints presets, which give the initial contents of a server's disk.

use super::cursor::Cursor;
use super::error::ParseResult;
use super::parser::Parser;
use super::print::Printer;
use crate::limits;
use protocol::{NodeId, NodeSet, Op, Preset, PresetPart, ProtocolSpec};
use sim::Addr;

/// A preset with the byte offsets of its parts, for error messages.
pub(super) struct LocatedPreset {
    preset: Preset,
    term: usize,
    vote: usize,
    entries: Vec<usize>,
}

/// The presets in a header and their source lines, sorted by server.
#[derive(Default)]
pub(super) struct Presets<'a>(Vec<(LocatedPreset, Cursor<'a>)>);

impl<'a> Presets<'a> {
    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Parses the rest of a `preset` line whose keyword is at offset `at`.
    pub(super) fn read(&mut self, line: Cursor<'a>, mut parser: Parser<'_>, at: usize) -> ParseResult<()> {
        let spec = parser.scope.spec;
        if spec.presets.is_none() {
            let message =
                format!("{} doesn't support presets; its runs always start with empty disks", spec.name);
            return Err(line.error(at, message, ""));
        }

        let at = parser.cursor.here();
        let located = parser.preset()?;
        parser.end()?;

        let node = located.preset.node;
        match self.0.binary_search_by_key(&node, |(other, _)| other.preset.node) {
            Ok(_) => Err(line.error(at, format!("{node} already has a preset"), "")),
            Err(index) => {
                self.0.insert(index, (located, line));
                Ok(())
            }
        }
    }

    /// Returns the presets after checking that the protocol could reach this combination of states.
    pub(super) fn validated(
        self,
        servers: u8,
        members: NodeSet,
        spec: &ProtocolSpec,
    ) -> ParseResult<Vec<Preset>> {
        if let Some((located, line)) = self.0.first().filter(|_| !members.is_empty()) {
            let message = "presets can only be used if all servers start as members";
            return Err(line.error(located.term, message.into(), ""));
        }

        let presets: Vec<Preset> = self.0.iter().map(|(located, _)| located.preset.clone()).collect();
        let Some(validate) = spec.presets.filter(|_| !presets.is_empty()) else { return Ok(presets) };
        let Err(misfit) = validate(servers, &presets) else { return Ok(presets) };

        let Some((located, line)) = self.0.iter().find(|(located, _)| located.preset.node == misfit.node)
        else {
            return Ok(presets);
        };
        let at = match misfit.part {
            PresetPart::Term => located.term,
            PresetPart::Vote => located.vote,
            PresetPart::Entry(index) => located.entries.get(index).copied().unwrap_or(located.term),
        };
        Err(line.error(at, format!("no run can reach this state: {}", misfit.words), ""))
    }
}

impl Parser<'_> {
    /// Parses `n1 term 7 vote n5 log 1 1 4[set x=1] 5`.
    pub(super) fn preset(&mut self) -> ParseResult<LocatedPreset> {
        let node = self.preset_node()?;
        self.keyword("term")?;
        let term_at = self.cursor.here();
        let term = self.preset_term("a term")?;

        let mut vote_at = term_at;
        let vote = if self.cursor.eat_word("vote") {
            vote_at = self.cursor.here();
            Some(self.preset_node()?)
        } else {
            None
        };

        let mut log = Vec::new();
        let mut entries = Vec::new();
        if self.cursor.eat_word("log") {
            while log.is_empty() || !self.cursor.at_end() {
                let at = self.cursor.here();
                if log.len() == limits::PRESET {
                    let message = format!("a preset log can have at most {} entries", limits::PRESET);
                    return Err(self.cursor.error(at, message, ""));
                }
                entries.push(at);
                log.push(self.preset_entry()?);
            }
        }

        Ok(LocatedPreset { preset: Preset { node, term, vote, log }, term: term_at, vote: vote_at, entries })
    }

    /// Parses an entry: a term, optionally followed by an operation in brackets.
    fn preset_entry(&mut self) -> ParseResult<(u32, Option<Op>)> {
        let term = self.preset_term("the term of an entry")?;
        if !self.cursor.eat_here("[") {
            return Ok((term, None));
        }
        let op = self.command()?;
        self.bracket("]")?;
        Ok((term, Some(op)))
    }

    fn preset_term(&mut self, what: &str) -> ParseResult<u32> {
        let at = self.cursor.here();
        let digits = self.cursor.digits();
        if digits.is_empty() {
            return Err(self.cursor.unexpected(&format!("{what} (1 or more)")));
        }
        let term = self.within(at, digits, what, 1, u64::from(limits::PRESET_TERM))?;
        Ok(u32::try_from(term).unwrap_or(limits::PRESET_TERM))
    }

    pub(super) fn preset_node(&mut self) -> ParseResult<NodeId> {
        let at = self.cursor.here();
        match self.address()? {
            Addr::Server(node) => Ok(node),
            Addr::Client(client) => {
                Err(self.cursor.error(at, format!("{client} is a client"), "a server: n1"))
            }
        }
    }
}

impl Printer<'_> {
    pub(super) fn preset(&mut self, preset: &Preset) {
        self.words("preset", &[&preset.node, &"term", &preset.term]);
        if let Some(vote) = preset.vote {
            self.words(" vote", &[&vote]);
        }

        if preset.log.is_empty() {
            return;
        }
        self.push(" log");
        for (term, op) in &preset.log {
            self.words("", &[term]);
            if let Some(op) = op {
                self.push("[");
                self.op(op);
                self.push("]");
            }
        }
    }
}
