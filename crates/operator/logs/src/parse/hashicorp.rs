//! Parses the logs of HashiCorp's Raft library, which Consul, Nomad, Vault and rqlite use. A typical line is
//! `entering leader state: leader="Node at 10.0.0.1:8300 [Leader]"`, or before 2020
//! `Node at 10.0.0.1:8300 [Leader] entering Leader state`.
//!
//! This module handles the lines that identify their writer or depend on earlier lines; the rest are in
//! `tables/hashicorp.rs`. Most lines don't name their writer, and followers don't log their term. Votes are
//! only logged by the candidate, at debug level. Since version 1.7, `entering candidate state` may just start
//! a pre-vote, so it doesn't imply that the server voted for itself.

use super::Parsed;
use super::fields::{field, number, text_after, text_field};
use super::finder::Finder;
use crate::line::{Direction, Kind, Lifecycle, Line, Location, Message, Role, Symptom};
use crate::names::Names;
use std::borrow::Cow;
use std::net::SocketAddr;
use std::sync::LazyLock;

type ParsedLine = Result<Option<Line>, String>;
type Handler = fn(&mut Parser) -> ParsedLine;

/// Lower-case phrases and their handlers.
const HANDLERS: &[(&str, Handler)] = &[
    ("entering follower state", became_follower),
    ("entering candidate state", became_candidate),
    ("entering leader state", became_leader),
    ("cluster leadership lost", lost_leadership),
    ("leadership lost, stopping active operation", lost_leadership),
    ("election won", became_leader),
    ("pre-vote successful, starting election", won_pre_vote),
    ("asking for pre-vote", requested_vote),
    ("asking for vote", requested_vote),
    ("voting for self", voted_for_self),
    ("pre-vote denied: found newer term", changed_term),
    ("newer term discovered, fallback to follower", changed_term),
    ("vote granted from", vote_granted),
    ("vote granted", vote_granted),
    ("new leader elected", leader_announced),
    ("adding lan server", server_joined),
    ("adding server ip=", server_joined),
    ("adding server: name=", server_joined),
    ("initial configuration", initial_configuration),
    ("updating configuration", configuration_changed),
];

static FINDER: LazyLock<Finder<Handler>> = LazyLock::new(|| Finder::new(HANDLERS.iter().copied()));

struct Parser<'a> {
    /// The whole line.
    text: &'a str,
    /// The text after the phrase.
    rest: &'a str,
    location: Location,
    names: &'a mut Names,
}

pub(super) fn parse(text: &str, location: Location, names: &mut Names) -> Parsed {
    let Some((end, handler)) = FINDER.all(&text.to_ascii_lowercase()).next() else { return Ok(Vec::new()) };
    let line = handler(&mut Parser { text, rest: &text[end..], location, names })?;
    Ok(line.into_iter().map(|line| Line { is_sparse: true, ..line }).collect())
}

/// Replaces a member such as `{Voter 1f44… 10.0.0.1:8300}` with its address, as the tables expect, and
/// records its ID as an alias.
pub(super) fn members_as_addresses<'a>(text: &'a str, names: &mut Names) -> Cow<'a, str> {
    for suffrage in ["{Voter ", "{Nonvoter ", "{Staging "] {
        if let Some((before, rest)) = text.split_once(suffrage)
            && let Some((member, after)) = rest.split_once('}')
        {
            let (id, address) = member.rsplit_once(' ').unwrap_or((member, member));
            names.add_member(id, address);
            return [before, address, after].concat().into();
        }
    }
    text.into()
}

impl<'a> Parser<'a> {
    /// Returns the address in `Node at 10.0.0.1:8300 [Leader]`, unless it's a wildcard address.
    fn own_address(&self) -> Option<&'a str> {
        let (_, rest) = self.text.split_once("Node at ")?;
        let (address, _) = rest.split_once(" [")?;
        (!["[::]:", "0.0.0.0:", ":"].iter().any(|wildcard| address.starts_with(wildcard))).then_some(address)
    }

    /// Starts a line for the writer.
    fn line(&mut self) -> Result<Line, String> {
        let server = match self.own_address() {
            Some(address) => self.names.author_at(address)?,
            None => self.names.placeholder()?,
        };
        Ok(Line::new(self.location, server))
    }

    /// Parses `term=3`, `in term 3` or `for same term: 3`.
    fn term(&self) -> Option<u64> {
        let in_prose = || Some(text_after(self.rest, "term")?.trim_start_matches([':', ' ']));
        field(self.text, "term").or_else(in_prose).and_then(number)
    }

    /// Parses `[{Suffrage:Voter ID:1f44… Address:10.0.0.1:8300} …]`. Returns a line that lists the voters,
    /// and all the members.
    fn configuration(&mut self) -> Result<(Line, Vec<protocol::NodeId>), String> {
        let mut line = self.line()?;
        let mut members = Vec::new();
        for member in self.text.split("{Suffrage:").skip(1) {
            let value = |key: &str| text_after(member, key)?.split([' ', '}']).next();
            if let (Some(id), Some(address)) = (value("ID:"), value("Address:")) {
                self.names.add_member(id, address);
                let server = self.names.server(address)?;
                members.push(server);
                if member.starts_with("Voter") {
                    line.listed_voters.push(server);
                }
            }
        }

        self.names.narrow_writer(&line.listed_voters, &[]);
        Ok((line, members))
    }
}

/// Parses `entering follower state: follower="Node at … [Follower]" leader-address=10.0.0.1:8300
/// leader-id=1f44…`.
fn became_follower(parser: &mut Parser) -> ParsedLine {
    let Parser { text, rest, .. } = *parser;
    parser.names.state().is_leader = Some(false);
    let mut line = Line { role: Some(Role::Follower), is_ambiguous: true, ..parser.line()? };

    let addresses = [parser.own_address(), Some(parser.names.id(line.server))];
    if let [Some(address), Some(configured)] = addresses.map(|address| address?.parse::<SocketAddr>().ok())
        && address != configured
    {
        line.symptom =
            Some(Symptom::Moved { address: address.to_string(), configured: configured.to_string() });
    }

    let leader_address = text_field(text, "leader-address");
    if let Some((id, address)) = text_field(text, "leader-id").zip(leader_address) {
        parser.names.add_member(id, address);
    }
    let old_format = || text_after(rest, "(Leader: \"")?.split('"').next();
    let leader = leader_address.or_else(|| text_field(text, "leader")).or_else(old_format);
    line.leader = leader.filter(|id| !id.is_empty()).map(|id| parser.names.server(id)).transpose()?;
    Ok(Some(line))
}

fn became_candidate(parser: &mut Parser) -> ParsedLine {
    parser.names.state().is_leader = Some(false);
    let term = parser.term();
    Ok(Some(Line {
        role: Some(Role::Candidate),
        term,
        is_ambiguous: term.is_none(),
        voted_for: Some(None),
        ..parser.line()?
    }))
}

fn became_leader(parser: &mut Parser) -> ParsedLine {
    parser.names.state().is_leader = Some(true);
    let term = field(parser.text, "term").and_then(number);
    Ok(Some(Line { role: Some(Role::Leader), term, ..parser.line()? }))
}

/// The application logs this after the library has stepped down, and perhaps started another election.
fn lost_leadership(parser: &mut Parser) -> ParsedLine {
    let line = parser.line()?;
    if parser.names.state().is_leader == Some(false) {
        return Ok(None);
    }
    Ok(Some(Line { role: Some(Role::Follower), symptom: Some(Symptom::LostLeader(line.server)), ..line }))
}

/// Parses `New leader elected: payload=consul-1`, which gives the node name rather than the Raft address.
fn leader_announced(parser: &mut Parser) -> ParsedLine {
    let name = text_field(parser.text, "payload").or(parser.rest.strip_prefix(": "));
    let Some(name) = name.and_then(|name| name.split_whitespace().next()) else { return Ok(None) };

    // Gossip can deliver an old announcement to the current leader, so a name that is already known stands.
    if parser.names.writer_leads() {
        if parser.names.find(name).is_none() {
            // In JSON logs, no other line may identify the writer.
            parser.names.add_writer_alias(name);
            parser.names.author(Some(name))?;
            parser.names.set_name(name, name);
        } else if parser.names.writer_id().is_none() {
            parser.names.author(Some(name))?;
        }
        return Ok(None);
    }

    Ok(Some(Line { unresolved_leader: Some(name.to_owned()), ..parser.line()? }))
}

/// Parses `Adding LAN server consul-1 (Addr: tcp/10.0.0.1:8300) (DC: dc1)`, or Nomad's
/// `adding server: name=nomad-1.global addr=10.0.0.1:4647`, whose address is an object in JSON.
fn server_joined(parser: &mut Parser) -> ParsedLine {
    let Parser { text, rest, .. } = *parser;
    let (before, after) = rest.split_once(" (Addr: ").unwrap_or_default();
    let name =
        before.rsplit([' ', '"']).next().filter(|name| !name.is_empty()).or_else(|| text_field(text, "name"));
    let from_fields = || match text_field(text, "IP").zip(field(text, "Port")) {
        Some((ip, port)) => Some(format!("{ip}:{port}")),
        None => text_field(text, "addr").map(str::to_owned),
    };
    let address = after.split_once(')').map(|(address, _)| address.replace("tcp/", "")).or_else(from_fields);
    let Some(address) = address else { return Ok(None) };

    if let Some(name) = name {
        parser.names.add_alias(name, &address);
        parser.names.set_name(&address, name);
    }

    // The first server to be added after a start is the writer itself.
    if parser.names.state().initial_members.is_some() {
        parser.names.author_at(&address)?;
    } else {
        parser.names.server(&address)?;
    }
    Ok(None)
}

/// The server is already a candidate at this point, unless the log begins here.
fn won_pre_vote(parser: &mut Parser) -> ParsedLine {
    if parser.names.state().is_leader.is_none() {
        return became_candidate(parser);
    }
    Ok(changed_term(parser)?.filter(|line| line.term.is_some()))
}

/// Parses `vote granted: from=1f44… term=3 tally=2` and `pre-vote granted: …`.
fn vote_granted(parser: &mut Parser) -> ParsedLine {
    let Parser { text, rest, .. } = *parser;
    let is_pre_vote = text.contains("pre-vote granted");
    let mut line = parser.line()?;
    line.term = parser.term().filter(|_| !is_pre_vote);

    if rest.trim_start_matches('.').trim_start().starts_with("Tally") {
        return Ok(None); // before 2016 the voter wasn't named
    }

    // The first vote is the candidate's own.
    if field(text, "tally").or(field(text, "Tally")) == Some("1") {
        if let Some(id) = text_field(text, "from") {
            parser.names.add_writer_alias(id);
        }
        return Ok(line.term.is_some().then_some(line));
    }

    let old_format =
        || rest.split([' ', ',']).find(|word| !word.is_empty()).map(|word| word.trim_end_matches('.'));
    let Some(voter) = text_field(text, "from").or_else(old_format) else { return Ok(None) };
    let voter = parser.names.server(voter)?;
    parser.names.add_peer(voter);

    let kind = if is_pre_vote { Kind::PreVoteReply } else { Kind::RequestVoteReply };
    let message = Message { granted: Some(true), term: line.term, ..Message::new(kind, voter, line.server) };
    line.message = Some((Direction::Received, message));
    Ok(Some(line))
}

/// Parses `asking for pre-vote: term=3 from=1f44… address=10.0.0.2:8300`. Only pre-vote requests are
/// recorded: the rejection of a real vote isn't logged, so it would look like a missing reply.
fn requested_vote(parser: &mut Parser) -> ParsedLine {
    let Some((id, address)) = text_field(parser.text, "from").zip(text_field(parser.text, "address")) else {
        return Ok(None);
    };
    parser.names.add_member(id, address);

    let mut line = parser.line()?;
    if parser.text.contains("pre-vote") {
        let message = Message::new(Kind::PreVote, line.server, parser.names.server(address)?);
        line.message = Some((Direction::Sent, message));
    } else {
        line.term = parser.term();
    }
    Ok(Some(line))
}

/// Parses `voting for self: term=3 id=1f44…` and `pre-voting for self: …`.
fn voted_for_self(parser: &mut Parser) -> ParsedLine {
    if let Some(id) = text_field(parser.text, "id") {
        parser.names.add_writer_alias(id);
    }

    let mut line = parser.line()?;
    if !parser.text.contains("pre-voting") {
        line.term = parser.term();
        line.voted_for = Some(Some(line.server));
    }
    Ok(Some(line))
}

/// Parses `pre-vote denied: found newer term, falling back to follower: term=4`. Older versions omit the
/// term.
fn changed_term(parser: &mut Parser) -> ParsedLine {
    let term = parser.term();
    Ok(Some(Line { term, is_ambiguous: term.is_none(), ..parser.line()? }))
}

/// Parses `initial configuration: index=1 servers="[…]"`, which the library logs when it starts.
fn initial_configuration(parser: &mut Parser) -> ParsedLine {
    let (mut line, members) = parser.configuration()?;

    // While Vault is being initialised, it elects itself with a temporary Raft instance and then replaces
    // that. The server doesn't restart.
    let is_vault_setup =
        parser.text.contains("storage.raft") && members.len() == 1 && parser.names.writer_leads();
    line.lifecycle = (!is_vault_setup).then_some(Lifecycle::Started);
    parser.names.state().initial_members = Some(members);
    Ok((!line.listed_voters.is_empty()).then_some(line))
}

/// Parses `updating configuration: command=RemoveServer server-id=1f44… servers="[…]"`, which only a leader
/// logs.
fn configuration_changed(parser: &mut Parser) -> ParsedLine {
    let (mut line, _) = parser.configuration()?;
    line.is_leader_only = true;
    if matches!(field(parser.text, "command"), Some("RemoveServer" | "DemoteVoter")) {
        let removed = text_field(parser.text, "server-id").and_then(|id| parser.names.find(id));
        line.symptom = removed.map(Symptom::RemovedMember);
    }
    Ok((!line.listed_voters.is_empty()).then_some(line))
}
