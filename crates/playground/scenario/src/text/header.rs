//! Parses the header: the language version, the protocol and the settings that come before the script.

use super::cursor::Cursor;
use super::endpoint::is_server;
use super::error::ParseResult;
use super::given_names::next_name;
use super::parser::{Lines, Parser, Scope, likely_keyword, unknown_keyword};
use super::preset::Presets;
use super::specs::ProtocolSpecs;
use super::suggest;
use super::suggest::unknown;
use super::vocabulary::{SETTINGS, canonical, is_supported, keywords};
use crate::{Opening, Scenario, limits};
use protocol::{ENGINE, NodeId, NodeSet, OptionInfo, OptionKind, ProtocolSpec};
use sim::{Addr, Config, Disk, Link, Place, Target};

/// The language version that this crate writes. It can also read all earlier versions.
pub(crate) const VERSION: u64 = 1;

/// The error for `protocol program` if no program has been loaded.
const NEEDS_PROGRAM: &str = "this scenario needs a JavaScript program, which can't be loaded here; install the \
                             npm package (see docs/install.md), then check it with `consensus-playground verify FILE` \
                             or get a link that plays it with `consensus-playground link FILE`";

/// The settings of a link.
const LINK_WORDS: [&str; 5] = ["latency", "jitter", "loss", "duplicate", "reorder"];

fn is_setting(word: &str) -> bool {
    SETTINGS.iter().any(|(known, _)| *known == canonical(word))
}

/// Returns true if a line starting with `word` belongs to the header. Unknown words do, so that a misspelled
/// setting doesn't end the header. `network` and `disk` are also actions: they're settings unless they're
/// followed by a link, `all` or a server.
fn is_header_line(word: &str, rest: Cursor<'_>, names: &[String]) -> bool {
    match word {
        "network" => !names_links(rest, names),
        "disk" => !names_server(rest, names),
        _ => is_setting(word) || !keywords().contains(&word),
    }
}

/// Parses the header, and leaves the first line of the script to be read next. `given` are the names that stand for
/// servers.
pub(super) fn read(
    lines: &mut Lines<'_>,
    specs: &dyn ProtocolSpecs,
    given: &[String],
) -> ParseResult<(Scenario, &'static ProtocolSpec)> {
    version(lines)?;

    let mut title = None;
    let (spec, key) = loop {
        let Some(mut line) = lines.next() else { return Err(lines.missing("`protocol` followed by a name")) };
        let at = line.here();
        line.offer(SETTINGS.into_iter().filter(|(word, _)| matches!(*word, "protocol" | "title")));
        match line.word() {
            Some("title") if title.is_none() => title = Some(quoted_title(line)?),
            Some("protocol") => break protocol(line, specs)?,
            Some(word) if is_setting(word) => {
                let message = format!("`{word}` comes too early");
                return Err(line.error(at, message, "the `protocol` line before it"));
            }
            _ => {
                return Err(line.error(at, "missing protocol".into(), "`protocol` followed by a name"));
            }
        }
    };

    let seen = title.iter().map(|_| "title".to_owned()).collect();
    let title = title.unwrap_or_default();
    let mut header = Header {
        config: Config::of(spec),
        spec,
        seen,
        title,
        compared: Vec::new(),
        is_by_role: false,
        names: Vec::new(),
        open_at: None,
        presets: Presets::default(),
        options: Vec::new(),
    };

    header.settings(lines, &key, specs, given)?;
    header.check_timing();
    if let Err(error) = header.check_quorums() {
        lines.diagnostics.contradiction(*error);
    }

    let Header { mut config, title, compared, is_by_role, names, open_at, presets, .. } = header;
    match presets.validated(config.servers, config.members, spec) {
        Ok(validated) => config.presets = validated,
        Err(error) => lines.diagnostics.contradiction(*error),
    }

    let scenario = Scenario {
        title,
        protocol: key,
        beside: compared,
        is_by_role,
        names,
        config,
        lines: Vec::new(),
        open_at,
        left: None,
        rival: None,
    };
    Ok((scenario, spec))
}

fn version(lines: &mut Lines<'_>) -> ParseResult<()> {
    let Some(mut line) = lines.next() else { return Err(lines.missing("`consensus 1` as the first line")) };
    let at = line.here();
    if !line.eat_word("consensus") {
        return Err(line.error(at, "this isn't a scenario".into(), "`consensus 1` as the first line"));
    }

    let at = line.here();
    line.offer_words(["1"]);
    let digits = line.digits();
    let newer = digits.parse::<u64>().is_ok_and(|version| version > VERSION);
    if newer || digits.len() > 6 {
        let message = format!(
            "this scenario needs a newer version of Consensus Playground; this one reads `consensus {VERSION}`"
        );
        return Err(line.error(at, message, ""));
    }

    if digits != "1" || !line.at_end() {
        return Err(line.error(at, "invalid language version".into(), "`consensus 1`"));
    }
    Ok(())
}

fn quoted_title(line: Cursor<'_>) -> ParseResult<String> {
    let off = protocol::RuleSet::default();
    let nothing = Scope { spec: &EMPTY_SPEC, servers: 0, clients: 0, off, sides: Vec::new(), names: &[] };
    let mut parser = Parser::new(line, &nothing);
    let title = parser.quoted("the title", limits::CAPTION)?;
    parser.end()?;
    Ok(title)
}

fn protocol(mut line: Cursor<'_>, specs: &dyn ProtocolSpecs) -> ParseResult<(&'static ProtocolSpec, String)> {
    let at = line.here();
    line.offer_words(specs.keys().iter().copied());
    let Some(word) = line.word() else { return Err(line.unexpected("the name of a protocol")) };

    let Some(spec) = specs.named(word).filter(|spec| spec.key == word) else {
        let message = match word {
            "program" => NEEDS_PROGRAM.to_owned(),
            _ => unknown("protocol", word, "known protocols:", specs.keys()),
        };
        return Err(line.error(at, message, ""));
    };

    if !line.at_end() {
        return Err(line.unexpected("the end of the line"));
    }
    Ok((spec, word.to_owned()))
}

/// An empty spec, for parsing the lines above `protocol`.
static EMPTY_SPEC: ProtocolSpec = ProtocolSpec::BLANK;

pub(super) struct Header<'a> {
    pub(super) config: Config,
    pub(super) spec: &'static ProtocolSpec,
    /// The settings seen so far, for detecting duplicates.
    seen: Vec<String>,
    title: String,
    compared: Vec<String>,
    is_by_role: bool,
    names: Vec<String>,
    open_at: Option<Opening>,
    presets: Presets<'a>,
    /// The index of each option that was set, and the line that set it.
    pub(super) options: Vec<(usize, Cursor<'a>)>,
}

impl<'a> Header<'a> {
    /// After an invalid setting, assumes its most permissive value so that it causes no follow-on errors.
    fn assume(&mut self, word: &str, specs: &dyn ProtocolSpecs) {
        match canonical(word) {
            "servers" | "twin" => self.config.servers = limits::SERVERS,
            "clients" => self.config.clients = limits::SERVERS,
            "compare" => self.compared = specs.keys().iter().map(|key| (*key).to_owned()).collect(),
            _ => {}
        }
    }

    /// Checks that the quorums fit in the cluster, whose size may be set on a later line than theirs.
    fn check_quorums(&self) -> ParseResult<()> {
        let Some((index, message)) = self.config.oversized_quorum(self.spec) else { return Ok(()) };
        let Some((_, mut line)) = self.options.iter().copied().rfind(|(option, _)| *option == index) else {
            return Ok(());
        };
        line.word();
        let at = line.here();
        Err(line.error(at, message, &format!("`majority` or a number from 1 to {}", self.config.servers)))
    }

    /// Returns a hint if `servers` or `clients` comes after a line that already refers to servers or clients.
    fn ordering_hint(&self, word: &str) -> Option<&'static str> {
        match word {
            "servers" | "clients" if !self.config.links.is_empty() => Some("it before the first `link`"),
            "servers" if !self.config.members.is_empty() => Some("it before `members`"),
            "servers" if self.config.liar.is_some() => Some("it before `twin`"),
            "servers" if !self.presets.is_empty() => Some("it before the first `preset`"),
            _ => None,
        }
    }

    /// Parses the rest of a setting whose keyword, `word`, is at offset `at`.
    fn line(&mut self, line: Cursor<'a>, word: &str, at: usize, given: &[String]) -> ParseResult<()> {
        let scope = Scope::new(self.spec, &self.config, given);
        let mut parser = Parser::new(line, &scope);

        if let Some(above) = self.ordering_hint(word) {
            return Err(line.error(at, format!("`{word}` comes too late"), above));
        }

        let mut setting = word.to_owned();
        match word {
            "servers" => self.config.servers = saturating_u8(parser.number("a number of servers", 1, 12)?),
            "twin" if self.config.liar.is_none() => self.config.add_twin(parser.twin()?),
            "members" => self.config.members = parser.members()?,
            "clients" => self.config.clients = saturating_u8(parser.number("a number of clients", 0, 12)?),
            "seed" => self.config.seed = parser.number("a seed", 0, u64::MAX)?,
            "engine" => {
                let at = parser.cursor.here();
                let version = parser.number("an engine version", 1, u64::from(u16::MAX))?;
                let known = u16::try_from(version).ok().filter(|version| *version <= ENGINE);
                let newer = || "this scenario needs a newer version of the engine".to_owned();
                self.config.engine = known.ok_or_else(|| parser.cursor.error(at, newer(), ""))?;
            }
            "network" => self.config.network = parser.link_settings()?,
            "disk" => self.config.disk = parser.disk("explicit")?,
            "client-timeout" => self.config.client_timeout = parser.span()?,
            "client-retries" => {
                self.config.client_retries = saturating_u8(parser.number("a number of retries", 0, 255)?)
            }
            "auto-retry" => self.config.auto_retry = parser.on_or_off()?,
            "title" => self.title = parser.quoted("the title", limits::CAPTION)?,
            "names" => self.names = super::names::read(&mut parser.cursor)?,
            "open" => self.open_at = Some(parser.opening()?),
            "option" => {
                let (index, value) = parser.option()?;
                setting = format!("option {}", self.spec.options[index].key);
                if let Some(slot) = self.config.options.get_mut(index) {
                    *slot = value;
                }
                self.options.push((index, line));
            }
            "without" | "with" => setting = parser.switch(word, &mut self.config)?,
            "link" => {
                for (ends, link) in parser.own_links()? {
                    let found = self.config.links.binary_search_by_key(&ends, |(ends, _)| *ends);
                    let Err(index) = found else {
                        return Err(line.error(at, "duplicate settings for this link".into(), ""));
                    };
                    self.config.links.insert(index, (ends, link));
                }
                parser.end()?;
                return Ok(());
            }
            "preset" => return self.presets.read(line, parser, at),
            _ => return Err(line.error(at, format!("duplicate `{word}` line"), "")),
        }

        parser.end()?;
        if self.seen.contains(&setting) {
            return Err(line.error(at, format!("duplicate `{setting}` line"), ""));
        }
        self.seen.push(setting);
        Ok(())
    }

    /// Parses settings up to the first line that isn't one.
    fn settings(
        &mut self,
        lines: &mut Lines<'a>,
        own: &str,
        specs: &dyn ProtocolSpecs,
        given: &[String],
    ) -> ParseResult<()> {
        while let Some(mut line) = lines.next() {
            let mut ahead = line;
            let at = line.here();
            let settings = SETTINGS.into_iter().filter(|(word, _)| is_supported(word, self.spec));
            line.offer(settings.filter(|(word, _)| !matches!(*word, "protocol" | "consensus")));
            let Some(word) = ahead.word().filter(|word| is_header_line(word, ahead, given)) else {
                lines.push_back(line);
                break;
            };

            line.word();
            let read = match word {
                "compare" | "beside" => self.compared_protocols(line, word, at, own, specs),
                _ if is_setting(word) => self.line(line, word, at, given),
                _ => Err(line.error(at, unknown_keyword(word, self.spec), "")),
            };
            if let Err(error) = read {
                lines.diagnostics.error(error)?;
                self.assume(
                    if is_setting(word) { word } else { likely_keyword(word).unwrap_or(word) },
                    specs,
                );
            }
        }
        Ok(())
    }

    /// Parses the protocols to compare with. There must be at least one, and no duplicates.
    fn compared_protocols(
        &mut self,
        mut line: Cursor<'_>,
        keyword: &str,
        at: usize,
        own: &str,
        specs: &dyn ProtocolSpecs,
    ) -> ParseResult<()> {
        if !self.compared.is_empty() {
            return Err(line.error(at, format!("duplicate `{keyword}` line"), ""));
        }

        while self.compared.is_empty() || !line.at_end() {
            if !self.compared.is_empty() && line.eat_word("by") {
                self.is_by_role = true;
                line.eat_word("role").ok_or_else(|| line.unexpected("`role`"))?;
                return line.at_end().ok_or_else(|| line.unexpected("the end of the line"));
            }

            let at = line.here();
            line.offer_words(specs.keys().iter().copied().filter(|key| *key != own));
            let Some(word) = line.word() else { return Err(line.unexpected("the name of a protocol")) };
            if specs.named(word).is_none() {
                return Err(line.error(at, unknown("protocol", word, "known protocols:", specs.keys()), ""));
            }
            if word == own || self.compared.iter().any(|key| key == word) {
                return Err(line.error(
                    at,
                    format!("`{word}` is already in the comparison"),
                    "another protocol",
                ));
            }
            if self.compared.len() == limits::COMPARED_PROTOCOLS {
                let message = format!(
                    "too many protocols to compare with; the limit is {}",
                    limits::COMPARED_PROTOCOLS
                );
                return Err(line.error(at, message, "the end of the line"));
            }

            self.compared.push(word.to_owned());
            line.eat(",");
        }
        Ok(())
    }
}

/// Returns true if `network` is followed by `all` or an endpoint rather than a link setting.
pub(super) fn names_links(mut line: Cursor<'_>, names: &[String]) -> bool {
    next_name(line, names).is_some_and(|(_, mut after)| after.eat("<->"))
        || line.word().is_some_and(|word| !LINK_WORDS.contains(&word))
}

/// Returns true if `disk` is followed by a server rather than by a setting alone.
fn names_server(mut line: Cursor<'_>, names: &[String]) -> bool {
    next_name(line, names).is_some_and(|(_, mut after)| after.peek_char() != Some('.') && !after.at_end())
        || line.word().is_some_and(is_server)
}

fn saturating_u8(number: u64) -> u8 {
    u8::try_from(number).unwrap_or(u8::MAX)
}

impl Parser<'_> {
    /// Parses the rest of an `open` line.
    fn opening(&mut self) -> ParseResult<Opening> {
        self.keyword("at")?;
        let mut opening = Opening { moment: self.moment()?, ..Opening::default() };

        if self.cursor.eat_word("past") {
            let passed = self.number("a number of stops", 1, u64::from(u16::MAX))?;
            opening.passed = u16::try_from(passed).unwrap_or(u16::MAX);
        }
        if self.cursor.eat_word("in") {
            self.keyword("second")?;
            self.keyword("ending")?;
            opening.in_ending = true;
        }
        Ok(opening)
    }

    /// Consumes a required keyword.
    pub(super) fn keyword(&mut self, word: &str) -> ParseResult<()> {
        self.cursor.eat_word(word).ok_or_else(|| self.cursor.unexpected(&format!("`{word}`")))
    }

    /// Parses the initial membership. Listing every server is the default, which is stored as the empty set.
    fn members(&mut self) -> ParseResult<NodeSet> {
        let spec = self.scope.spec;
        let at = self.cursor.here();
        if !spec.no_members.is_empty() {
            let message = format!("this protocol doesn't support membership changes: {}", spec.no_members);
            return Err(self.cursor.error(at, message, ""));
        }

        let mut members = NodeSet::default();
        while members.is_empty() || !self.cursor.at_end() {
            let at = self.cursor.here();
            let node = self.preset_node()?;
            if members.has(node) {
                return Err(self.cursor.error(at, format!("{node} is listed twice"), ""));
            }
            members = members.with(node);
            self.cursor.eat(",");
        }

        let is_all = members.len() == usize::from(self.scope.servers);
        Ok(if is_all { NodeSet::default() } else { members })
    }

    /// Parses `n5 of n1` and returns the liar, n1. The twin's own name must be the first unused one.
    fn twin(&mut self) -> ParseResult<NodeId> {
        let at = self.cursor.here();
        if !self.scope.spec.is_program() {
            let message = format!("{} assumes that servers never lie", self.scope.spec.name);
            return Err(self.cursor.error(at, message, "`twin` only with `protocol program`"));
        }
        if self.scope.servers >= limits::SERVERS {
            let message = format!("too many servers; the limit is {}, including the twin", limits::SERVERS);
            return Err(self.cursor.error(at, message, ""));
        }

        let twin = NodeId(self.scope.servers + 1);
        if let Some((_, after)) = next_name(self.cursor, self.scope.names).filter(|(node, _)| *node == twin) {
            self.cursor = after;
        } else if !self.cursor.eat_word(&twin.to_string()) {
            let expected = format!("the first name after the cluster's servers, as in `twin {twin} of n1`");
            return Err(self.cursor.unexpected(&expected));
        }

        self.keyword("of")?;
        self.preset_node()
    }

    /// Parses `latency 20ms..40ms jitter 5ms loss 1% duplicate 1% reorder 1%`. Each setting can appear once,
    /// in any order, and omitted ones keep their defaults.
    pub(super) fn link_settings(&mut self) -> ParseResult<Link> {
        const EXPECTED: &str = "`latency`, `jitter`, `loss`, `duplicate` or `reorder`";
        const CHANCE: &str = "a probability from `0%` to `100%`, such as `0.25%`";
        let mut link = Link::default();
        let mut seen = Vec::new();

        while !self.cursor.at_end() {
            let at = self.cursor.here();
            self.cursor.offer_words(LINK_WORDS.into_iter().filter(|word| !seen.contains(word)));
            let Some(word) = self.cursor.word() else { return Err(self.cursor.unexpected(EXPECTED)) };
            if seen.contains(&word) {
                return Err(self.cursor.error(at, format!("`{word}` is set twice"), ""));
            }
            seen.push(word);

            match word {
                "latency" => (link.least, link.most) = self.span_range()?,
                "jitter" => link.jitter = self.span()?,
                "loss" => link.loss = self.percent(0, 1_000_000, CHANCE)?,
                "duplicate" => link.duplicate = self.percent(0, 1_000_000, CHANCE)?,
                "reorder" => link.reorder = self.percent(0, 1_000_000, CHANCE)?,
                _ => {
                    let message = unknown("link setting", word, "known settings:", &LINK_WORDS);
                    return Err(self.cursor.error(at, message, ""));
                }
            }
        }

        Ok(link)
    }

    /// Parses `n1->n2` (one direction) or `n1<->n2` (both), followed by link settings.
    fn own_links(&mut self) -> ParseResult<Vec<((Addr, Addr), Link)>> {
        let from = self.address()?;
        let both = self.cursor.eat("<->");
        if !both && !self.cursor.eat("->") {
            return Err(self.cursor.unexpected("`->` for one direction or `<->` for both"));
        }

        let at = self.cursor.here();
        let to = self.address()?;
        if from == to {
            return Err(self.cursor.error(at, format!("a link can't connect {to} to itself"), ""));
        }

        let link = self.link_settings()?;
        let there = ((from, to), link);
        Ok(if both { vec![there, ((to, from), link)] } else { vec![there] })
    }

    pub(super) fn address(&mut self) -> ParseResult<Addr> {
        let at = self.cursor.here();
        match self.endpoint()? {
            Place::Server(Target::Node(node)) => Ok(Addr::Server(node)),
            Place::Client(client) => Ok(Addr::Client(client)),
            Place::Server(target) => {
                let message = format!("`{target}` isn't defined before the run starts");
                Err(self.cursor.error(at, message, "a name such as n1 or c1"))
            }
        }
    }

    /// Parses a disk mode: `sync`, `torn`, a latency range, or the keyword `waits` (`explicit` in the header
    /// and `hangs` in an action).
    pub(super) fn disk(&mut self, waits: &str) -> ParseResult<Disk> {
        self.cursor.offer([
            ("sync", "writes complete immediately"),
            (waits, "writes wait for a `sync` action"),
            ("torn", "writes wait for a `sync` action, and a crash tears the last one"),
        ]);

        let words = [("sync", Disk::Sync), (waits, Disk::Explicit), ("torn", Disk::Torn)];
        if let Some((_, disk)) = words.into_iter().find(|(word, _)| self.cursor.eat_word(word)) {
            return Ok(disk);
        }

        let may_be_range = self.cursor.peek_word().is_none() && !self.cursor.at_end();
        if !may_be_range {
            let expected = format!("`sync`, `{waits}`, `torn` or a range such as `5ms..10ms`");
            return Err(self.cursor.unexpected(&expected));
        }

        let (least, most) = self.span_range()?;
        Ok(Disk::Takes { least, most })
    }

    /// Parses the rule after `without` or `with` and updates the configuration.
    fn switch(&mut self, word: &str, config: &mut Config) -> ParseResult<String> {
        let is_extra = word == "with";
        let rule = self.rule(is_extra)?;
        let rules = if is_extra { &mut config.extra } else { &mut config.off };
        *rules = rules.with(rule);
        Ok(format!("{word} {}", self.scope.spec.rule(rule).key))
    }

    /// Parses the name of one of the protocol's own rules, or of an extra rule if `is_extra` is set.
    pub(super) fn rule(&mut self, is_extra: bool) -> ParseResult<protocol::RuleId> {
        let at = self.cursor.here();
        let spec = self.scope.spec;
        let rules = || spec.rules.iter().filter(|rule| rule.is_extra() == is_extra);
        self.cursor.offer(rules().map(|rule| (rule.key, rule.words)));
        let Some(word) = self.cursor.word() else { return Err(self.cursor.unexpected("the name of a rule")) };

        let Some(rule) = spec.rule_named(word) else {
            let known: Vec<&str> = rules().map(|rule| rule.key).collect();
            let owner = format!("{} has{}:", spec.name, if is_extra { " these extra rules" } else { "" });
            return Err(self.cursor.error(at, unknown("rule", word, &owner, &known), ""));
        };
        if spec.rule(rule).is_extra() == is_extra {
            return Ok(rule);
        }

        let name = spec.name;
        let message = if is_extra {
            format!("{name} already has the rule `{word}`; use `without {word}` to switch it off")
        } else {
            format!("`{word}` isn't one of {name}'s own rules; use `with {word}` to add it")
        };
        Err(self.cursor.error(at, message, ""))
    }

    /// Parses an option, and returns its index and value.
    pub(super) fn option(&mut self) -> ParseResult<(usize, i64)> {
        let at = self.cursor.here();
        self.cursor.offer(self.scope.spec.options.iter().map(|option| (option.key, option.words)));
        let Some(word) = self.cursor.word() else {
            return Err(self.cursor.unexpected("the name of an option"));
        };

        let options = self.scope.spec.options;
        let Some(index) = self.scope.spec.option_named(word) else {
            let known: Vec<&str> = options.iter().map(|option| option.key).collect();
            let owner = format!("{} has:", self.scope.spec.name);
            return Err(self.cursor.error(at, unknown("option", word, &owner, &known), ""));
        };
        self.option_value(&options[index]).map(|value| (index, value))
    }

    /// Parses `on` as true and `off` as false.
    pub(super) fn on_or_off(&mut self) -> ParseResult<bool> {
        Ok(self.one_of(&["off", "on"])? == 1)
    }

    fn option_value(&mut self, option: &OptionInfo) -> ParseResult<i64> {
        match option.kind {
            OptionKind::Flag => self.one_of(&["off", "on"]),
            OptionKind::Choice(keys) => self.one_of(keys),
            OptionKind::Number { none: Some(none), .. } if self.cursor.eat_word(none) => Ok(0),
            OptionKind::Number { least, most, none } => {
                let what = none.map_or("a number".to_owned(), |none| format!("`{none}` or a number"));
                let number = self.number(&what, unsigned(least), unsigned(most))?;
                Ok(i64::try_from(number).unwrap_or(i64::MAX))
            }
            OptionKind::Span { least, most } => {
                let at = self.cursor.here();
                let span = self.span()?;
                if !(unsigned(least)..=unsigned(most)).contains(&span.0) {
                    let least = protocol::Span(unsigned(least));
                    let most = protocol::Span(unsigned(most));
                    let message = format!("{span} is out of range");
                    return Err(self.cursor.error(
                        at,
                        message,
                        &format!("a duration from {least} to {most}"),
                    ));
                }
                Ok(i64::try_from(span.0).unwrap_or(i64::MAX))
            }
        }
    }

    /// Parses one of the `known` words and returns its index.
    fn one_of(&mut self, known: &[&str]) -> ParseResult<i64> {
        let at = self.cursor.here();
        let expected = format!("one of {}", known.join(", "));
        self.cursor.offer_words(known.iter().copied());
        let Some(word) = self.cursor.unquoted() else { return Err(self.cursor.unexpected(&expected)) };

        let index = known.iter().position(|key| *key == word).and_then(|index| i64::try_from(index).ok());
        index.ok_or_else(|| {
            let hint = suggest::did_you_mean(word, known);
            self.cursor.error(
                at,
                format!("`{}` isn't a valid value for this option{hint}", super::cursor::excerpt(word)),
                &expected,
            )
        })
    }
}

fn unsigned(value: i64) -> u64 {
    u64::try_from(value).unwrap_or(0)
}
