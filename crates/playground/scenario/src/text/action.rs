//! Parses actions, such as `crash n1` or `submit c1 set x=1`.

use super::cursor::{excerpt, is_quote};
use super::endpoint::is_numbered;
use super::error::ParseResult;
use super::header::names_links;
use super::parser::Parser;
use crate::limits;
use protocol::{ClientId, Op, ProtocolSpec, Span};
use sim::{Action, Change, Place, Target};
use std::sync::Arc;

/// The operations a client can submit, each with its completion hint.
const OPERATIONS: [(&str, &str); 6] = [
    ("set", "set key=value"),
    ("get", "get key"),
    ("append", "append key value"),
    ("cas", "cas key old new: sets the key if it has the old value"),
    ("incr", "incr key: adds one"),
    ("sync", "sync key: makes the next read up to date"),
];

const RATE: &str =
    "`ahead` or `back` followed by a duration, or a rate from `10%` to `1000%`, such as `110%`";

/// Lists a protocol's operations for an error message.
fn expected_operations(spec: &ProtocolSpec) -> String {
    let (others, last) = spec.operations().rsplit_once(", ").unwrap_or_default();
    format!("`{}` or `{last}`", others.replace(", ", "`, `"))
}

impl Parser<'_> {
    /// Parses the rest of an action whose keyword has just been read. Returns `None` if `word` isn't an
    /// action.
    pub(super) fn action(&mut self, word: &str) -> ParseResult<Option<Action>> {
        Ok(Some(match word {
            "submit" => self.submit()?,
            "retry" => Action::Retry(self.client()?),
            "switch" => {
                self.keyword("auto-retry")?;
                Action::AutoRetry(self.on_or_off()?)
            }
            "crash" => Action::Crash(self.target()?),
            "restart" => Action::Restart(self.target()?),
            "pause" => {
                let node = self.target()?;
                self.length()?.map_or(Action::Pause(node), |length| Action::PauseFor(node, length))
            }
            "resume" => Action::Resume(self.target()?),
            "sync" => Action::Sync(self.target()?),
            "disk" => Action::Disk { node: self.target()?, takes: self.disk("hangs")? },
            "damage" => {
                let node = self.target()?;
                self.keyword("entry")?;
                Action::Damage { node, index: self.number("a log index", 1, u64::from(u32::MAX))? }
            }
            "wipe" => Action::Wipe(self.target()?),
            "snapshot" => Action::Snapshot(self.target()?),
            "clock" => self.clock()?,
            "cut" => self.cut()?,
            "restore" | "mend" => {
                let (a, b) = self.ends()?;
                Action::Restore { a, b }
            }
            "partition" => Action::Partition(self.groups()?),
            "heal" => Action::Heal,
            "network" => self.network()?,
            "fire" => Action::Fire { node: self.target()?, timer: self.timer()? },
            "hold" => match self.hold(Action::HoldMessages, Action::HoldTimers)? {
                Action::HoldMessages(filter) => {
                    let length = self.length()?;
                    length.map_or(Action::HoldMessages(filter), |length| {
                        Action::HoldMessagesFor(filter, length)
                    })
                }
                timers => timers,
            },
            "release" => self.hold(Action::ReleaseMessages, Action::ReleaseTimers)?,
            "deliver" => Action::Deliver(self.message()?),
            "drop" => Action::Drop(self.message()?),
            "duplicate" => Action::Duplicate(self.message()?),
            "delay" => {
                let message = self.message()?;
                self.keyword("by")?;
                Action::Delay(message, self.span()?)
            }
            "transfer" => Action::Transfer { from: self.target()?, to: self.target()? },
            "add" => self.change(Parser::joining)?,
            "remove" => self.change(|parser| parser.target().map(Change::Remove))?,
            "reconfigure" => self.change(|parser| parser.targets().map(Change::To))?,
            _ => return Ok(None),
        }))
    }

    /// Parses an optional `for 300ms`. Without it, the action lasts until another one ends it.
    fn length(&mut self) -> ParseResult<Option<Span>> {
        self.cursor.eat_word("for").then(|| self.span_with_completions()).transpose()
    }

    /// Parses a clock rate, or an amount by which to set the clock ahead or back.
    fn clock(&mut self) -> ParseResult<Action> {
        let node = self.target()?;

        self.cursor.offer_words(["110%"]);
        let ahead = self.cursor.eat_word("ahead");
        let back = !ahead && self.cursor.eat_word("back");
        if ahead || back {
            return Ok(Action::SetClock { node, by: self.span()?, back });
        }
        Ok(Action::Clock { node, rate: self.percent(100_000, 10_000_000, RATE)? })
    }

    /// Parses a membership change, optionally followed by `at` and the server that receives the request.
    fn change(&mut self, what: impl FnOnce(&mut Self) -> ParseResult<Change>) -> ParseResult<Action> {
        let change = what(self)?;
        let at = if self.cursor.eat_word("at") { self.target()? } else { Target::Leader };
        Ok(Action::Change { change, at })
    }

    /// Parses the server to add, optionally followed by `as learner`.
    fn joining(&mut self) -> ParseResult<Change> {
        let node = self.target()?;
        if !self.cursor.eat_word("as") {
            return Ok(Change::Add(node));
        }
        self.keyword("learner")?;
        Ok(Change::Learn(node))
    }

    /// Parses one or more servers, up to `at` or the end of the line.
    pub(super) fn targets(&mut self) -> ParseResult<Vec<Target>> {
        let mut targets = Vec::new();
        while targets.is_empty() || !self.cursor.at_end() && self.cursor.peek_word() != Some("at") {
            let at = self.cursor.here();
            let target = self.target()?;

            if targets.contains(&target) {
                return Err(self.cursor.error(at, format!("{target} is listed twice"), ""));
            }
            if targets.len() == usize::from(limits::SERVERS) {
                let message = format!("too many servers; the limit is {}", limits::SERVERS);
                return Err(self.cursor.error(at, message, ""));
            }

            targets.push(target);
            self.cursor.eat(",");
        }
        Ok(targets)
    }

    fn submit(&mut self) -> ParseResult<Action> {
        let client = self.submitter()?;
        let to = if self.cursor.eat("->") { Some(self.target()?) } else { None };
        let op = self.command()?;

        let has_more = match self.cursor.peek_word() {
            Some(next) => !super::vocabulary::keywords().contains(&next),
            None => !self.cursor.at_end() && (self.cursor.is_next("#") || self.cursor.is_next("//")),
        };
        if has_more && matches!(op, Op::Set { .. } | Op::Append { .. }) {
            return Err(self
                .cursor
                .unexpected("quotes around a value with spaces, as in `set x=\"two words\"`"));
        }
        Ok(Action::Submit { client, to, op })
    }

    /// Parses the client that submits a command. It's c1 if the line doesn't name one.
    fn submitter(&mut self) -> ParseResult<ClientId> {
        let at = self.cursor.here();
        self.offer_clients();
        let mut ahead = self.cursor;
        let word = ahead.word().unwrap_or("");
        if is_numbered(word, 'c') && !ahead.is_next("=") {
            return self.client();
        }

        let is_operation = self.is_bare_write() || OPERATIONS.iter().any(|(name, _)| *name == word);
        if !is_operation && self.is_endpoint(word) {
            let expected = format!("an arrow before it, as in `submit -> {word} x=1`");
            return Err(self.cursor.error(at, format!("{word} is a server"), &expected));
        }

        if self.scope.clients == 0 { Err(self.missing_endpoint(at, "c1", "c")) } else { Ok(ClientId(1)) }
    }

    /// Parses an operation and checks its size.
    pub(super) fn command(&mut self) -> ParseResult<Op> {
        let at = self.cursor.here();
        let op = self.op()?;

        let bytes = op.to_string().len();
        if bytes > limits::COMMAND {
            let message = format!("this command has {bytes} bytes; the limit is {}", limits::COMMAND);
            return Err(self.cursor.error(at, message, ""));
        }
        Ok(op)
    }

    pub(super) fn op(&mut self) -> ParseResult<Op> {
        let spec = self.scope.spec;
        let at = self.cursor.here();
        self.cursor.offer(OPERATIONS.into_iter().filter(|(word, _)| spec.recommends(word)));
        if self.is_bare_write() {
            return self.write();
        }

        let Some(word) = self.cursor.word() else {
            return Err(self.cursor.unexpected(&expected_operations(spec)));
        };
        // Articles write commands in capitals, as in `SET key=value`.
        Ok(match word.to_ascii_lowercase().as_str() {
            "set" => self.write()?,
            "get" => Op::Get { key: self.key()? },
            "append" => Op::Append { key: self.key()?, value: self.op_text("the text to append")? },
            "cas" => {
                let key = self.key()?;
                let old = self.op_text("the old value")?;
                Op::Cas { key, old, new: self.op_text("the new value")? }
            }
            "incr" => Op::Incr { key: self.key()? },
            "sync" => Op::Sync { key: self.key()? },
            _ => {
                let message = format!("unknown operation `{}`", excerpt(word));
                return Err(self.cursor.error(at, message, &expected_operations(spec)));
            }
        })
    }

    /// Whether a write without its `set` comes next, such as `x=5`. That is how logs and sentences show one. A key that
    /// needs quotes counts too, so that the error is about the key.
    fn is_bare_write(&self) -> bool {
        let mut ahead = self.cursor;
        match ahead.quoted() {
            Ok(Some(_)) => ahead.is_next("="),
            Ok(None) => {
                let key = ahead.up_to('=').trim_end();
                let is_one_word = !key.contains(|c: char| c.is_whitespace() || is_quote(c));
                !key.is_empty() && is_one_word && ahead.is_next("=")
            }
            Err(_) => false,
        }
    }

    /// Parses `key=value`.
    fn write(&mut self) -> ParseResult<Op> {
        let key = self.key()?;
        if !self.cursor.eat("=") {
            return Err(self.cursor.unexpected("`=` and the value"));
        }
        Ok(Op::Set { key, value: self.op_text("the value")? })
    }

    fn key(&mut self) -> ParseResult<Arc<str>> {
        let at = self.cursor.here();
        let key = self.op_text("a key")?;
        if key.is_empty() { Err(self.cursor.error(at, "a key can't be empty".into(), "")) } else { Ok(key) }
    }

    /// Parses a key or value, quoted or unquoted.
    pub(super) fn op_text(&mut self, what: &str) -> ParseResult<Arc<str>> {
        if let Some(text) = self.cursor.quoted()? {
            return Ok(text.into());
        }
        let at = self.cursor.here();
        let unquoted = self.cursor.unquoted();

        if self.cursor.peek_char().is_some_and(|c| !matches!(c, ' ' | '\t' | '=' | ']' | '#' | '>')) {
            return Err(self.cursor.error(
                at,
                format!("{what} contains a special character"),
                "a quoted string",
            ));
        }

        unquoted.map(Arc::from).ok_or_else(|| self.cursor.unexpected(what))
    }

    fn cut(&mut self) -> ParseResult<Action> {
        let from = self.endpoint()?;
        self.cursor.offer([("<->", "in both directions"), ("->", "in one direction")]);
        let both = self.cursor.eat("<->");
        if !both && !self.cursor.eat("->") {
            return Err(self.cursor.unexpected("`->` for one direction or `<->` for both"));
        }
        Ok(Action::Cut { from, to: self.other_end(from)?, both })
    }

    /// Parses the groups of a partition: `n1 n2 | n3`.
    fn groups(&mut self) -> ParseResult<Vec<Vec<Place>>> {
        let mut groups = vec![Vec::new()];
        let mut all: Vec<Place> = Vec::new();

        loop {
            let at = self.cursor.here();
            let place = self.endpoint()?;
            if all.contains(&place) {
                return Err(self.cursor.error(at, format!("{place} is listed twice"), ""));
            }
            all.push(place);
            if let Some(group) = groups.last_mut() {
                group.push(place);
            }

            self.cursor.eat(",");
            if self.cursor.at_end() {
                return Ok(groups);
            }
            if self.cursor.eat("|") {
                if self.cursor.at_end() {
                    return Err(self.cursor.unexpected(&self.expected_endpoint()));
                }
                groups.push(Vec::new());
            }
        }
    }

    /// Parses the settings for one link or for all links.
    fn network(&mut self) -> ParseResult<Action> {
        self.cursor.offer_words(["all"]);
        if !names_links(self.cursor, self.scope.names) {
            return Err(self.cursor.unexpected("`all`, or a link such as `n1<->n2`"));
        }
        let ends = if self.cursor.eat_word("all") { None } else { Some(self.ends()?) };
        Ok(Action::Network { ends, link: self.link_settings()? })
    }

    fn hold(
        &mut self,
        messages: fn(sim::Filter) -> Action,
        timers: fn(Option<sim::Target>) -> Action,
    ) -> ParseResult<Action> {
        if self.cursor.eat_word("messages") {
            return self.filter(false).map(messages);
        }
        if self.cursor.eat_word("timers") {
            let target = if self.cursor.at_end() { None } else { Some(self.target()?) };
            return Ok(timers(target));
        }
        Err(self.cursor.unexpected("`messages` or `timers`"))
    }
}
