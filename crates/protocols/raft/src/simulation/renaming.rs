//! Renumbers servers, for symmetry reduction. Raft doesn't depend on server numbers, so an exhaustive search
//! can treat two clusters as the same if they differ only in their numbering.
//!
//! Each struct is destructured in full, so adding a field without handling it here is a compile error. Terms,
//! indexes and commands don't mention servers. Configuration entries do, so searches with membership changes
//! don't use symmetry.

use crate::install_snapshot::Outgoing;
use crate::message::{
    AppendEntries, InstallSnapshot, Message, PreVote, RequestVote, RequestVoteReply, TimeoutNow,
};
use crate::persistent_state::Durable;
use crate::state::{Leader, Raft, Role};
use protocol::{Names, NodeSet, Renaming};

/// See [`protocol::Protocol::RENAMING`].
pub(crate) const RENAMING: Renaming<Raft> = Renaming { node: server, disk, message };

fn server(of: &Raft, names: &Names) -> Raft {
    let Raft {
        id: _,
        servers: _,
        voted_for: _,
        configurations: _,
        members: _,
        role: _,
        leader: _,
        // The remaining fields don't mention any server.
        options: _,
        current_term: _,
        log: _,
        snapshot: _,
        commit_index: _,
        last_applied: _,
        state_machine: _,
        last_heartbeat_at: _,
        incoming: _,
        promised_at: _,
        flushing: _,
        booted_term: _,
        repeated_votes: _,
        history: _,
        writes: _,
        lost: _,
    } = of;

    let server = of.clone();
    Raft {
        id: names.node(server.id),
        servers: set(server.servers, names),
        voted_for: server.voted_for.map(|node| names.node(node)),
        configurations: server.configurations.renamed(|of| set(of, names)),
        members: server.members.renamed(|of| set(of, names)),
        role: renamed(server.role, names),
        leader: server.leader.map(|node| names.node(node)),
        ..server
    }
}

fn renamed(role: Role, names: &Names) -> Role {
    match role {
        Role::Follower => Role::Follower,
        Role::PreCandidate { votes_granted } => {
            Role::PreCandidate { votes_granted: set(votes_granted, names) }
        }
        Role::Candidate { votes_granted, own_vote_write } => {
            Role::Candidate { votes_granted: set(votes_granted, names), own_vote_write }
        }
        Role::Leader(leader) => {
            let Leader { peers, pending, answered, transfer, outgoing, reads, changes } = *leader;
            let mut outgoing: Vec<Outgoing> =
                outgoing.into_iter().map(|snapshot| snapshot.renamed(names)).collect();
            outgoing.sort_by_key(|snapshot| snapshot.to);
            Role::Leader(Box::new(Leader {
                peers: names.slots(&peers),
                pending,
                answered: set(answered, names),
                transfer: transfer.map(|transfer| transfer.renamed(|node| names.node(node))),
                outgoing,
                reads: reads.renamed(|answered| names.slots(answered)),
                changes: changes.renamed(|node| names.node(node)),
            }))
        }
    }
}

fn disk(of: &Durable, names: &Names) -> Durable {
    let Durable { voted_for, current_term: _, log: _, snapshot: _, damaged: _, lost: _, history: _ } = of;
    Durable { voted_for: voted_for.map(|node| names.node(node)), ..of.clone() }
}

fn message(of: &Message, names: &Names) -> Message {
    match of {
        Message::RequestVote(request) => {
            let candidate_id = names.node(request.candidate_id);
            Message::RequestVote(RequestVote { candidate_id, ..*request })
        }
        Message::RequestVoteReply(reply) => {
            let candidate_id = names.node(reply.candidate_id);
            Message::RequestVoteReply(RequestVoteReply { candidate_id, ..*reply })
        }
        Message::AppendEntries(request) => {
            let leader_id = names.node(request.leader_id);
            Message::AppendEntries(AppendEntries { leader_id, ..request.clone() })
        }
        Message::AppendEntriesReply(reply) => Message::AppendEntriesReply(*reply),
        Message::PreVote(request) => {
            let candidate_id = names.node(request.candidate_id);
            Message::PreVote(PreVote { candidate_id, ..*request })
        }
        Message::PreVoteReply(reply) => Message::PreVoteReply(*reply),
        Message::TimeoutNow(request) => {
            let leader_id = names.node(request.leader_id);
            Message::TimeoutNow(TimeoutNow { leader_id, ..*request })
        }
        Message::InstallSnapshot(request) => {
            let leader_id = names.node(request.leader_id);
            Message::InstallSnapshot(Box::new(InstallSnapshot { leader_id, ..(**request).clone() }))
        }
        Message::InstallSnapshotReply(reply) => Message::InstallSnapshotReply(*reply),
    }
}

fn set(of: NodeSet, names: &Names) -> NodeSet {
    NodeSet::of(of.iter().map(|node| names.node(node)))
}
