//! Parses the operands of actions and conditions: servers, clients, links, messages, timers and strings.

use super::TextError;
use super::cursor::excerpt;
use super::error::ParseResult;
use super::parser::{Parser, Scope};
use super::suggest::{did_you_mean, unknown};
use crate::{LookAt, limits};
use protocol::{ClientId, NodeId, TimerId};
use sim::{Filter, Kind, MessageRef, Place, Target};

/// The names of the two message kinds that every protocol has.
pub(crate) const REQUEST: &str = "ClientRequest";
pub(crate) const REPLY: &str = "ClientReply";

/// Whether a word is a letter followed by a number, such as `n1` or `c1`.
pub(super) fn is_numbered(word: &str, letter: char) -> bool {
    let is_number = |digits: &str| !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    word.strip_prefix(letter).is_some_and(is_number)
}

/// Whether a word starts a server in every scenario.
pub(super) fn is_server(word: &str) -> bool {
    is_numbered(word, 'n') || matches!(word, "leader" | "follower" | "last-crashed")
}

impl Parser<'_> {
    /// Lists the servers for an error, or returns `None` if none has a given name.
    fn named_servers(&self) -> Option<String> {
        let Scope { names, servers, .. } = *self.scope;
        let name = |node: NodeId| names.get(node.slot()).cloned().unwrap_or_else(|| node.to_string());
        (!names.is_empty()).then(|| (1..=servers).map(NodeId).map(name).collect::<Vec<_>>().join(", "))
    }

    /// Says how to write a server.
    pub(super) fn expected_server(&self) -> String {
        let servers = self.named_servers().unwrap_or_else(|| "n1".to_owned());
        format!("a server: {servers}, leader, follower.1 or last-crashed")
    }

    /// Says how to write a server or a client.
    pub(super) fn expected_endpoint(&self) -> String {
        let servers = self.named_servers().unwrap_or_else(|| "n1".to_owned());
        format!("a server or a client: {servers}, leader, follower.1, last-crashed or c1")
    }

    /// Parses a server or a client.
    pub(super) fn endpoint(&mut self) -> ParseResult<Place> {
        self.offer_endpoints();
        self.endpoint_or(Self::expected_endpoint)
    }

    /// Offers every server and client as completions.
    pub(super) fn offer_endpoints(&self) {
        self.offer_servers();
        self.offer_clients();
    }

    pub(super) fn offer_clients(&self) {
        let clients: Vec<String> = (1..=self.scope.clients).map(|number| format!("c{number}")).collect();
        self.cursor.offer(clients.iter().map(|name| (name.as_str(), "a client")));
    }

    /// Offers every server as completions, both by role and by name.
    pub(super) fn offer_servers(&self) {
        self.cursor.offer([
            ("leader", "the current leader"),
            ("follower.1", "the first server that isn't the leader"),
            ("last-crashed", "the most recently crashed server"),
        ]);
        let servers: Vec<String> = (1..=self.scope.servers).map(|number| format!("n{number}")).collect();
        self.cursor.offer(servers.iter().map(|name| (name.as_str(), "a server")));
        self.cursor.offer(self.scope.names.iter().zip(&servers).map(|(given, own)| (&**given, &**own)));
    }

    fn endpoint_or(&mut self, expected: fn(&Self) -> String) -> ParseResult<Place> {
        if let Some(server) = self.given_name()? {
            return Ok(Place::Server(server));
        }

        let at = self.cursor.here();
        let Some(word) = self.cursor.peek_word() else { return Err(self.cursor.unexpected(&expected(self))) };
        if let Some(place) = self.named_endpoint(word)? {
            return Ok(place);
        }

        if word.split('-').all(|part| self.is_endpoint(part)) {
            let message = format!("`{}` isn't a server", excerpt(word));
            return Err(self.cursor.error(at, message, "an arrow between two servers, as in `n1->n2`"));
        }

        let mut known = vec!["leader", "follower.1", "last-crashed"];
        known.extend(self.scope.names.iter().map(String::as_str));
        let hint = did_you_mean(word, &known);
        Err(self.cursor.error(at, format!("`{}` isn't a server{hint}", excerpt(word)), &expected(self)))
    }

    /// Parses a server or client if `word`, which must be the next word, starts one.
    pub(super) fn named_endpoint(&mut self, word: &str) -> ParseResult<Option<Place>> {
        let at = self.cursor.here();
        let target = match word {
            "leader" => Target::Leader,
            "last-crashed" => Target::LastCrashed,
            "follower" => {
                self.cursor.word();
                if !self.cursor.eat_here(".") {
                    let message = "missing follower number".into();
                    let role = self.role_like(word).map_or_default(|role| format!(", or the role `{role}`"));
                    let expected = format!("follower.1, follower.2 and so on{role}");
                    return Err(self.cursor.error(at, message, &expected));
                }
                let k = self.number("a follower number", 1, u64::from(limits::SERVERS))?;
                return Ok(Some(Place::Server(Target::Follower(u8::try_from(k).unwrap_or(u8::MAX)))));
            }
            _ => return self.numbered_endpoint(word),
        };

        self.cursor.word();
        Ok(Some(Place::Server(target)))
    }

    /// Looks up a role by name, ignoring case.
    pub(super) fn role_like(&self, word: &str) -> Option<&'static str> {
        let role = self.scope.spec.roles.iter().find(|role| role.name.eq_ignore_ascii_case(word));
        role.map(|role| role.name)
    }

    /// Parses a numbered endpoint such as `n1` or `c1`, if `word` is one.
    fn numbered_endpoint(&mut self, word: &str) -> ParseResult<Option<Place>> {
        let at = self.cursor.here();
        let Some((letter, digits)) = word.split_at_checked(1) else { return Ok(None) };
        let count = match letter {
            "n" if is_numbered(word, 'n') => self.scope.servers,
            "c" if is_numbered(word, 'c') => self.scope.clients,
            _ => return Ok(None),
        };

        let number =
            digits.parse().ok().filter(|number| (1..=count).contains(number) && !digits.starts_with('0'));
        let Some(number) = number else { return Err(self.missing_endpoint(at, word, letter)) };

        self.cursor.word();
        Ok(Some(match letter {
            "n" => Place::Server(Target::Node(NodeId(number))),
            _ => Place::Client(ClientId(number)),
        }))
    }

    /// Returns the error for a server or a client that the cluster doesn't have. `letter` is `n` or `c`.
    pub(super) fn missing_endpoint(&self, at: usize, name: &str, letter: &str) -> Box<TextError> {
        let Scope { servers, clients, .. } = *self.scope;
        let (count, things) = if letter == "n" { (servers, "server") } else { (clients, "client") };

        let plural = if count == 1 { "" } else { "s" };
        let message = format!("there is no {}: this cluster has {count} {things}{plural}", excerpt(name));
        let expected = match (self.named_servers().filter(|_| letter == "n"), count) {
            (Some(servers), _) => format!("one of {servers}"),
            (None, 0) => String::new(),
            (None, 1) => format!("{letter}1"),
            _ => format!("{letter}1 to {letter}{count}"),
        };
        self.cursor.error(at, message, &expected)
    }

    /// Parses a server.
    pub(super) fn target(&mut self) -> ParseResult<Target> {
        let at = self.cursor.here();
        self.offer_servers();
        match self.endpoint_or(Self::expected_server)? {
            Place::Server(target) => Ok(target),
            Place::Client(client) => {
                Err(self.cursor.error(at, format!("{client} is a client"), &self.expected_server()))
            }
        }
    }

    /// Parses a client.
    pub(super) fn client(&mut self) -> ParseResult<ClientId> {
        let at = self.cursor.here();
        self.offer_clients();
        let word = self.cursor.peek_word().unwrap_or("");
        match self.numbered_endpoint(word)? {
            Some(Place::Client(client)) => Ok(client),
            Some(Place::Server(_)) => {
                Err(self.cursor.error(at, format!("{word} is a server"), "a client: c1"))
            }
            None => Err(self.cursor.unexpected("a client: c1")),
        }
    }

    /// Parses `n1->n2`.
    pub(super) fn link(&mut self) -> ParseResult<(Place, Place)> {
        let from = self.endpoint()?;
        if !self.cursor.eat("->") {
            return Err(self.cursor.unexpected("`->` and the receiver"));
        }
        Ok((from, self.other_end(from)?))
    }

    /// Parses `n1<->n2`.
    pub(super) fn ends(&mut self) -> ParseResult<(Place, Place)> {
        let one = self.endpoint()?;
        if !self.cursor.eat("<->") {
            return Err(self.cursor.unexpected("`<->` and the other end"));
        }
        Ok((one, self.other_end(one)?))
    }

    /// Parses the second end of a link, which must differ from the first.
    pub(super) fn other_end(&mut self, one: Place) -> ParseResult<Place> {
        let at = self.cursor.here();
        let other = self.endpoint()?;
        if one == other {
            return Err(self.cursor.error(at, format!("a link can't connect {other} to itself"), ""));
        }
        Ok(other)
    }

    /// Parses a message kind.
    pub(super) fn kind(&mut self) -> ParseResult<Kind> {
        let at = self.cursor.here();
        self.offer_kinds();
        let Some(word) = self.cursor.word() else { return Err(self.cursor.unexpected("a message kind")) };

        self.kind_named(word).ok_or_else(|| {
            if self.is_endpoint(word) {
                return self.cursor.error(at, "missing message kind".into(), "a kind before the sender");
            }
            let mut known: Vec<&str> = self.scope.spec.kinds.iter().map(|kind| kind.name).collect();
            known.extend([REQUEST, REPLY]);
            let owner = format!("{} has:", self.scope.spec.name);
            self.cursor.error(at, unknown("message kind", word, &owner, &known), "")
        })
    }

    fn offer_kinds(&self) {
        self.cursor.offer_words(self.scope.spec.kinds.iter().map(|kind| kind.name).chain([REQUEST, REPLY]));
    }

    fn kind_named(&self, word: &str) -> Option<Kind> {
        if word.eq_ignore_ascii_case(REQUEST) {
            return Some(Kind::Request);
        }
        if word.eq_ignore_ascii_case(REPLY) {
            return Some(Kind::Reply);
        }
        self.scope.spec.kind_named(word).map(Kind::Protocol)
    }

    /// Parses `KIND n1->n2 #2`.
    pub(super) fn message(&mut self) -> ParseResult<MessageRef> {
        let kind = self.kind()?;
        let (from, to) = self.link()?;
        Ok(MessageRef { kind, from, to, nth: self.ordinal()? })
    }

    /// Parses what follows `look message`: a single message, or a kind and a link with `*` at either end.
    pub(super) fn looked_messages(&mut self) -> ParseResult<LookAt> {
        let kind = self.kind()?;
        let from = self.endpoint_or_wildcard()?;
        if !self.cursor.eat("->") {
            return Err(self.cursor.unexpected("`->` followed by the receiver or `*`"));
        }

        Ok(match from {
            None => LookAt::Messages { kind, from, to: self.endpoint_or_wildcard()? },
            Some(_) if self.cursor.eat("*") => LookAt::Messages { kind, from, to: None },
            Some(from) => {
                let to = self.other_end(from)?;
                LookAt::Message(MessageRef { kind, from, to, nth: self.ordinal()? })
            }
        })
    }

    /// Parses a message filter such as `KIND n1->*` or `*`. Any part can be omitted or a wildcard. In
    /// conditions, `comma` is set and a comma separates the kind from the link.
    pub(super) fn filter(&mut self, comma: bool) -> ParseResult<Filter> {
        let mut filter = Filter::default();
        self.offer_kinds();

        let word = self.cursor.peek_word().unwrap_or("");
        let is_sender = word.is_empty() || self.is_endpoint(word) || self.is_at_given_name();
        let is_kind = self.kind_named(word).is_some() || !is_sender;
        if is_kind {
            filter.kind = Some(self.kind()?);
            if comma && !self.cursor.eat(",") {
                return Ok(filter);
            }
        }

        let nothing_follows =
            self.cursor.at_end() || self.cursor.is_next(")") || self.cursor.peek_word() == Some("for");
        if nothing_follows && !(is_kind && comma) {
            return Ok(filter);
        }

        let at = self.cursor.here();
        filter.from = self.endpoint_or_wildcard()?;
        if self.cursor.eat("->") {
            filter.to = self.endpoint_or_wildcard()?;
        } else if filter.from.is_some() || is_kind {
            return Err(self.cursor.unexpected("`->` followed by the receiver or `*`"));
        }

        if filter.from.is_some() && filter.from == filter.to {
            return Err(self.cursor.error(at, "a link needs two different ends".into(), ""));
        }
        Ok(filter)
    }

    pub(super) fn is_endpoint(&self, word: &str) -> bool {
        is_numbered(word, 'c') || is_server(word) || self.scope.names.iter().any(|name| name == word)
    }

    fn endpoint_or_wildcard(&mut self) -> ParseResult<Option<Place>> {
        if self.cursor.eat("*") { Ok(None) } else { self.endpoint().map(Some) }
    }

    /// Parses the name of one of the protocol's timers.
    pub(super) fn timer(&mut self) -> ParseResult<TimerId> {
        let at = self.cursor.here();
        self.cursor.offer(self.scope.spec.timers.iter().map(|timer| (timer.key, timer.name)));
        let Some(word) = self.cursor.word() else { return Err(self.cursor.unexpected("a timer")) };
        self.scope.spec.timer_named(word).ok_or_else(|| {
            let known: Vec<&str> = self.scope.spec.timers.iter().map(|timer| timer.key).collect();
            let owner = format!("{} has:", self.scope.spec.name);
            self.cursor.error(at, unknown("timer", word, &owner, &known), "")
        })
    }

    /// Parses a quoted string of at most `max` characters.
    pub(super) fn quoted(&mut self, what: &str, max: usize) -> ParseResult<String> {
        let at = self.cursor.here();
        let Some(text) = self.cursor.quoted()? else {
            return Err(self.cursor.unexpected(&format!("{what} in quotes")));
        };

        let length = text.chars().count();
        if length > max {
            let message = format!("{what} has {length} characters; the limit is {max}");
            return Err(self.cursor.error(at, message, ""));
        }
        Ok(text)
    }

    /// Parses a word and checks its length.
    pub(super) fn name(&mut self, what: &str) -> ParseResult<String> {
        let at = self.cursor.here();
        let Some(word) = self.cursor.word() else { return Err(self.cursor.unexpected(what)) };
        if word.len() > limits::NAME {
            return Err(self.cursor.error(
                at,
                format!("this name is longer than {} characters", limits::NAME),
                "",
            ));
        }
        Ok(word.to_owned())
    }
}
