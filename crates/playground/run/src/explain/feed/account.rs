//! Puts a request's account, and the faults that held up any other wait, into words.

use super::labels::mention;
use super::rows::names;
use super::sentence::{Phrase, Sentence, Tense, say, say_in, text_of};
use crate::explain::in_general;
use crate::explain::words::capitalise;
use crate::frame::{AccountView, FaultKind, HoldupView};
use crate::play::account::{Account, Reason, Refusal};
use crate::play::action_text::percent;
use crate::play::faults::Fault;
use crate::play::holdups::Holdup;
use crate::play::journal::server_of;
use crate::play::session::RunSession;
use crate::text::listed;
use protocol::{Awaited, Command, NodeId, NodeSet, Span};
use sim::{Addr, WaitRow};

/// How many kinds of fault a sentence names.
const MAX_KINDS: usize = 2;
/// How many endpoints a sentence lists before it counts them instead.
const MAX_NAMES: usize = 4;

/// Returns the account of a request for its client's card.
pub(crate) fn account_view(
    session: &RunSession,
    account: &Account,
    command: &Command,
) -> Option<AccountView> {
    let label = match (account.refusal, account.holdups.first()) {
        _ if account.missed.is_some() => "stale",
        (Some(_), _) => "turned away",
        (None, Some(worst)) => label_of(worst.spell.fault.kind()),
        (None, None) => "",
    };
    let view = |holdup: &Holdup| HoldupView {
        kind: holdup.spell.fault.kind(),
        position: holdup.spell.since.position,
    };
    let mut faults: Vec<HoldupView> = account.holdups.iter().map(view).collect();
    faults.dedup();

    let text = final_text(session, account, command).to_owned();
    (!text.is_empty()).then_some(AccountView { text, label, is_stale: account.missed.is_some(), faults })
}

fn label_of(kind: FaultKind) -> &'static str {
    match kind {
        FaultKind::Down => "crash",
        FaultKind::Paused => "pause",
        FaultKind::HungDisk => "hung disk",
        FaultKind::SlowDisk => "slow disk",
        FaultKind::Cut => "cut link",
        FaultKind::SlowLink => "slow link",
        FaultKind::LossyLink => "lossy link",
        FaultKind::Held => "held back",
        FaultKind::Delayed => "delayed",
        FaultKind::Dropped => "dropped",
    }
}

/// Returns the account of a request that has ended, as a single string.
pub(super) fn final_text<'a>(session: &RunSession, account: &'a Account, command: &Command) -> &'a str {
    account.text.get_or_init(|| account_text(session, account, command, Tense::Past).join(" "))
}

/// Returns an account as plain sentences. It's in the present tense for a request that is still waiting.
pub(crate) fn account_text(
    session: &RunSession,
    account: &Account,
    command: &Command,
    tense: Tense,
) -> Vec<String> {
    let refusal = account.refusal.map(|refusal| refusal_sentence(refusal, &mention(command.op())));
    refusal
        .iter()
        .chain(&reason_sentence(session, account, tense))
        .map(|sentence| text_of(sentence))
        .collect()
}

pub(super) fn refusal_sentence(Refusal { server, reason, .. }: Refusal, request: &Phrase) -> Sentence {
    match refusal_reason(reason) {
        Some(reason) => {
            say!("{server} turned {request} away, because it {reason}.", server, request = *request, reason)
        }
        None => say!("{server} turned {request} away.", server, request = *request),
    }
}

/// Returns what follows “it” in the reason for a refusal.
pub(super) fn refusal_reason(reason: Reason) -> Option<&'static str> {
    match reason {
        Reason::NoLeader => Some("had no leader"),
        Reason::Syncing => Some("was still synchronizing"),
        Reason::Behind => Some("was behind what the client had seen"),
        Reason::Redirect | Reason::Other => None,
    }
}

/// Says what a server was waiting for and what held that up, or which write a stale read missed.
pub(super) fn reason_sentence(session: &RunSession, account: &Account, tense: Tense) -> Option<Sentence> {
    if let Some(write) = &account.missed {
        let spec = session.spec();
        let is_allowed = spec.declines.iter().any(|declined| declined.key == "linearizability");
        let allowed = in_general(session, "{server} hadn't applied {write} yet, which {protocol} allows.");
        let template = allowed.filter(|_| is_allowed).unwrap_or("{server} hadn't applied {write} yet.");
        return Some(say!(
            template,
            server = account.server,
            write = mention(write.op()),
            protocol = spec.name
        ));
    }

    if let ([only], None, None) = (&account.holdups[..], account.wait, account.refusal)
        && only.spell.fault == Fault::Down(account.server)
        && !only.is_at_client()
    {
        return Some(say!("{server} crashed before it replied.", server = account.server));
    }

    // If only the client's own link was at fault, the server was doing nothing unusual.
    let is_elsewhere = !account.holdups.is_empty() && account.holdups.iter().all(Holdup::is_at_client);
    let Some(row) = account.wait.filter(|_| !is_elsewhere) else {
        return holdup_sentence(&account.holdups, tense);
    };

    let wait = wait_clause(session, row, tense);
    Some(match clauses(&account.holdups, tense, Some(row.node)) {
        Some(holdups) => say!("{wait}, but {holdups}.", wait, holdups),
        None => say!("{wait}.", wait),
    })
}

fn wait_clause(session: &RunSession, WaitRow { node, what, .. }: WaitRow, tense: Tense) -> Phrase {
    let template = match what {
        Awaited::Acknowledgements => "{node} [needed|needs] a {quorum}'s acknowledgements",
        Awaited::Choice => "{node} [needed|needs] a {quorum} to choose a value",
        Awaited::Confirmation { has_lease_expired: true } => {
            "{node}'s lease [had|has] run out, so it [needed|needs] a {quorum}'s confirmation"
        }
        Awaited::Confirmation { .. } => "{node} [needed|needs] a {quorum} to confirm its leadership",
        Awaited::OwnEntry => {
            "{node} [couldn't|can't] answer until it [committed|commits] an entry from its own term"
        }
        Awaited::Leader(leader) => {
            return Phrase(say_in!(tense, "{node} [was|is] waiting for its leader, {leader}", node, leader));
        }
    };
    Phrase(say_in!(tense, template, node, quorum = session.cluster().quorums().noun()))
}

/// Names the worst of some faults, which must be ranked.
pub(super) fn holdup_sentence(holdups: &[Holdup], tense: Tense) -> Option<Sentence> {
    Some(say!("{holdups}.", holdups = capitalise(&clauses(holdups, tense, None)?)))
}

/// Like [`holdup_sentence`], as plain text about faults that are still in force.
pub(crate) fn holdup_text(holdups: &[Holdup]) -> Option<String> {
    holdup_sentence(holdups, Tense::Present).map(|sentence| text_of(&sentence))
}

/// Returns the holdups in groups of one kind, in the order of each group's first.
pub(super) fn by_kind(holdups: &[Holdup]) -> Vec<Vec<Holdup>> {
    let mut groups: Vec<Vec<Holdup>> = Vec::new();
    for holdup in holdups {
        let kind = holdup.spell.fault.kind();
        match groups.iter_mut().find(|group| group[0].spell.fault.kind() == kind) {
            Some(group) => group.push(*holdup),
            None => groups.push(vec![*holdup]),
        }
    }
    groups
}

/// Names the worst of some faults in the middle of a sentence, which may be about a server already.
pub(super) fn clauses(holdups: &[Holdup], tense: Tense, subject: Option<NodeId>) -> Option<String> {
    let clauses: Vec<String> = by_kind(holdups)
        .iter()
        .take(MAX_KINDS)
        .map(|group| text_of(&clause(group, tense, subject)))
        .collect();
    (!clauses.is_empty()).then(|| clauses.join(", and "))
}

/// Describes holdups of one kind.
fn clause(group: &[Holdup], tense: Tense, subject: Option<NodeId>) -> Sentence {
    let worst = group[0];
    let servers = NodeSet::of(group.iter().filter_map(|holdup| server_of(holdup.link.1)));
    let is_only_message = group.len() == 1 && worst.is_at_client();
    let has_links = hub_of(group).is_none_or(|(_, others)| others.len() > 1);
    let is_over = group.iter().all(|holdup| holdup.spell.until.is_some());

    let (template, is_plural) = match worst.spell.fault {
        Fault::Down(_) if is_only_message => ("{messages} was lost, because {servers} was down", false),
        Fault::Down(_) if is_over => ("{servers} had crashed", false),
        Fault::Down(_) => ("{servers} {were} down", servers.len() > 1),
        Fault::Paused(_) => ("{servers} {were} paused", servers.len() > 1),
        Fault::HungDisk(_) => ("{disks} {were} hanging", servers.len() > 1),
        Fault::SlowDisk { .. } => ("{disks} {were} slow{figure}", servers.len() > 1),
        Fault::Cut { .. } if is_only_message => {
            ("{messages} was lost, because the link to {recipient} was cut", false)
        }
        Fault::Cut { .. } => ("{links} {were} cut", has_links),
        Fault::LossyLink { .. } if is_only_message => ("{messages} was lost on a lossy link{figure}", false),
        Fault::LossyLink { .. } => ("{links} {were} losing messages{figure}", has_links),
        Fault::SlowLink { .. } if is_only_message && worst.is_in_flight => {
            ("{messages} [was|is] still in flight on a slow link{figure}", false)
        }
        Fault::SlowLink { .. } => ("{links} {were} slow{figure}", has_links),
        Fault::Held(_) => ("{messages} {were} held back", !is_only_message),
        Fault::Delayed(_) => ("{messages} {were} delayed", !is_only_message),
        Fault::Dropped => ("{messages} {were} dropped", !is_only_message),
    };

    let were = match (tense, is_plural) {
        _ if is_over && !matches!(worst.spell.fault, Fault::Delayed(_)) => "had been",
        (Tense::Present, _) if worst.spell.fault == Fault::Dropped => "had been",
        (Tense::Past, false) => "was",
        (Tense::Past, true) => "were",
        (Tense::Present, false) => "is",
        (Tense::Present, true) => "are",
    };
    let messages = match worst.link {
        (Addr::Client(_), _) if is_only_message => "the request".to_owned(),
        (server, _) if is_only_message => format!("{server}'s reply"),
        _ => on_links(group, "messages", subject),
    };
    let disks = if is_plural {
        format!("the disks of {}", names(servers))
    } else {
        format!("{}'s disk", names(servers))
    };
    let links = on_links(group, if is_plural { "links" } else { "link" }, subject);
    let figure = figure_of(worst.spell.fault)
        .filter(|own| group.iter().all(|one| figure_of(one.spell.fault).as_ref() == Some(own)));
    let figure = figure.map_or_default(|figure| format!(" ({figure})"));

    say_in!(
        tense,
        template,
        servers = names(servers),
        were,
        messages,
        disks,
        links,
        figure,
        recipient = worst.link.1
    )
}

/// Returns how slow or lossy a fault makes things.
fn figure_of(fault: Fault) -> Option<String> {
    let range = |least: Span, most: Span| {
        if least == most { least.to_string() } else { format!("{least} to {most}") }
    };
    match fault {
        Fault::SlowDisk { least, most, .. } | Fault::SlowLink { least, most, .. } => Some(range(least, most)),
        Fault::LossyLink { loss, .. } => Some(format!("{} loss", percent(loss))),
        _ => None,
    }
}

/// Returns the endpoint that all the holdups' links share, and their other ends.
fn hub_of(group: &[Holdup]) -> Option<(Addr, Vec<Addr>)> {
    let (from, to) = group[0].link;
    let candidates = if matches!(from, Addr::Client(_)) { [to, from] } else { [from, to] };
    candidates.into_iter().find_map(|hub| {
        let other =
            |&Holdup { link: (from, to), .. }| (from == hub).then_some(to).or((to == hub).then_some(from));
        let mut others = group.iter().map(other).collect::<Option<Vec<Addr>>>()?;
        protocol::sort_by_key(&mut others, |end| *end);
        others.dedup();
        Some((hub, others))
    })
}

/// Names the links of some holdups, or the messages on them. The sentence is about `subject`, if anybody.
fn on_links(group: &[Holdup], noun: &str, subject: Option<NodeId>) -> String {
    let Some((hub, others)) = hub_of(group) else { return format!("several {noun}") };
    let (servers, clients) = others.split_at(others.partition_point(|end| matches!(end, Addr::Server(_))));
    let name = |ends: &[Addr]| ends.iter().map(Addr::to_string).collect::<Vec<_>>();
    let list = if others.len() > MAX_NAMES {
        listed(&[vec![format!("{} servers", servers.len())], name(clients)].concat())
    } else {
        listed(&name(&others))
    };

    let owner = if server_of(hub).is_some_and(|hub| Some(hub) == subject) {
        "its".to_owned()
    } else {
        format!("{hub}'s")
    };
    match (group.iter().all(|one| one.link.0 == hub), group.iter().all(|one| one.link.1 == hub)) {
        (true, _) => format!("{owner} {noun} to {list}"),
        (_, true) => format!("the {noun} from {list} to {hub}"),
        _ if others.len() == 1 => format!("the {noun} between {hub} and {list}"),
        _ => format!("{owner} {noun} to and from {list}"),
    }
}
