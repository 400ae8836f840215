//! The mix of a run: how often it makes each kind of move.
//!
//! Each run draws its own mix. This is swarm testing (Groce et al., 2012): a run that never crashes a server
//! reaches different states from one that does little else.

use crate::random::Random;
use crate::setting::{Clock, Setting};

/// The first move of a phase.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Start {
    /// A non-leader's timer fires.
    Campaign,
    /// A leader's timer fires.
    Heartbeat,
    /// A client submits a command.
    Submit,
    /// A server crashes.
    Crash,
    /// A server restarts.
    Restart,
    /// A leader crashes, restarts and campaigns immediately.
    RestartLeader,
    /// Every server crashes, and some restart.
    Blackout,
    /// A long-delayed message arrives.
    DeliverLate,
    /// A message is duplicated.
    Duplicate,
    /// A message is lost.
    Lose,
    /// A server's writes reach its disk.
    Sync,
    /// Links are cut or restored.
    Cut,
    /// The servers are partitioned, or the partition heals.
    Partition,
    /// Messages are held or released.
    HoldMessages,
    /// A server's timers are held, or all timers are released.
    HoldTimers,
    /// Time passes.
    Wait,
    /// A message that would trigger a disabled rule arrives, if there is one.
    Probe,
    /// A leader transfers leadership, if the protocol supports it.
    Transfer,
    /// A server takes a snapshot.
    Snapshot,
    /// A leader changes the membership, if the protocol supports it.
    Reconfigure,
    /// An entry on a server's disk is damaged, if the protocol supports it.
    Damage,
    /// A server's disk becomes slow, stalls or recovers.
    Disk,
}

/// Every kind of first move, in the order of [`Mix::starts`].
pub(crate) const STARTS: [Start; 22] = [
    Start::Campaign,
    Start::Heartbeat,
    Start::Submit,
    Start::Crash,
    Start::Restart,
    Start::RestartLeader,
    Start::Blackout,
    Start::DeliverLate,
    Start::Duplicate,
    Start::Lose,
    Start::Sync,
    Start::Cut,
    Start::Partition,
    Start::HoldMessages,
    Start::HoldTimers,
    Start::Wait,
    Start::Probe,
    Start::Transfer,
    Start::Snapshot,
    Start::Reconfigure,
    Start::Damage,
    Start::Disk,
];

/// The probabilities that guide a run. Each chance is a percentage.
#[derive(Clone, Debug)]
pub(crate) struct Mix {
    /// The number of moves in the schedule.
    pub(crate) moves: u32,
    pub(crate) starts: [u32; STARTS.len()],
    /// The weights for a phase's group size: all servers, a majority, two or one.
    pub(crate) group_sizes: [u32; 4],
    /// The chance that a phase delivers every message in its group, instead of just a few.
    pub(crate) drain: u32,
    /// The chance that a phase delivers messages in random order, instead of the order they were sent in.
    pub(crate) shuffle: u32,
    /// The chance that a phase also delivers messages sent before it began.
    pub(crate) include_older: u32,
    /// The chance that a deliverable message is held back for later.
    pub(crate) hold_back: u32,
    /// The same chance, for a kind of message that needs to arrive late.
    pub(crate) hold_back_late: u32,
    /// The chance that a former leader is picked to campaign, if there is one.
    pub(crate) reelect: u32,
    /// The chance that a second server campaigns immediately after the first.
    pub(crate) second_candidate: u32,
    /// The chance that time passes before a server campaigns.
    pub(crate) wait_before_campaign: u32,
    /// The chance that a client command is immediately followed by another.
    pub(crate) burst: u32,
    /// The chance of preferring a leader when picking a server.
    pub(crate) prefer_leader: u32,
    /// With manually synced disks, the chance that a server's writes finish before the group's next delivery.
    pub(crate) sync_disk: u32,
    /// The chance that a server's writes are stalled for a whole phase.
    pub(crate) stall_disk: u32,
    /// The chance of duplicating a kind of message that needs to arrive twice.
    pub(crate) duplicate: u32,
    /// The chance that a crash, timeout or late message targets the server where a disabled rule would last
    /// have applied.
    pub(crate) target_disabled_rule: u32,
    /// If a majority may be missing committed entries, the chance that those servers form the group and one
    /// of them campaigns.
    pub(crate) elect_lagging: u32,
    /// The chance of delivering a late message once its recipient leads a later term, or has been deposed
    /// without knowing it.
    pub(crate) deliver_late: u32,
    /// With a running clock, the chance that time passes between two moves.
    pub(crate) pass_time: u32,
}

impl Mix {
    /// Draws a mix for a run with these settings. `fifo` is true if the protocol uses ordered channels.
    pub(crate) fn draw(random: &mut Random, setting: &Setting, fifo: bool) -> Mix {
        let is_running = setting.clock == Clock::Running;
        let mut pick = |of: &[u32]| random.pick(of).copied().unwrap_or_default();
        let starts = STARTS.map(|start| match start {
            Start::Submit => pick(&[3, 8, 15]),
            Start::Transfer if setting.allows_transfers => pick(&[3, 8, 15]),
            Start::Reconfigure if setting.allows_reconfiguration => pick(&[5, 10, 20]),
            Start::Damage if setting.allows_damage => pick(&[2, 5, 10]),
            Start::Disk if setting.allows_slow_disk => pick(&[3, 8, 15]),
            Start::Transfer | Start::Reconfigure | Start::Damage | Start::Disk => 0,
            Start::Crash if setting.needs_crashes => pick(&[3, 8]),
            Start::Crash => pick(&[0, 0, 3, 8]),
            Start::Restart => pick(&[4, 8, 15]),
            Start::RestartLeader if setting.needs_crashes && setting.late_kinds != 0 && !is_running => {
                pick(&[5, 10, 20])
            }
            Start::RestartLeader => 0,
            Start::Blackout if setting.needs_crashes => pick(&[0, 2, 5]),
            Start::Blackout => pick(&[0, 0, 0, 1]),
            Start::Sync if setting.config.disk.waits() || setting.allows_slow_disk => pick(&[5, 10, 20]),
            Start::Snapshot if setting.allows_snapshots => pick(&[0, 0, 4]),
            Start::Partition | Start::HoldMessages if is_running => pick(&[0, 3, 8]),
            Start::HoldTimers | Start::Campaign if is_running => pick(&[0, 0, 3]),
            _ if is_running => 0,
            Start::Campaign => pick(&[5, 10, 20]),
            Start::Heartbeat => pick(&[5, 10, 20]),
            Start::DeliverLate => pick(&[0, 3, 8]),
            Start::Duplicate | Start::Lose if fifo => 0,
            Start::Duplicate => pick(&[0, 0, 0, 5]),
            Start::Lose => pick(&[0, 0, 2]),
            Start::Cut if fifo => pick(&[0, 3, 6]),
            Start::Wait if setting.clock == Clock::Held => pick(&[2, 5, 10]),
            Start::Probe => pick(&[0, 2, 6]),
            _ => 0,
        });

        Mix {
            moves: if is_running { pick(&[10, 20, 40]) } else { pick(&[30, 60, 100, 160]) },
            starts,
            group_sizes: [pick(&[1, 3]), pick(&[2, 6, 10]), pick(&[0, 4, 8]), pick(&[0, 1, 3])],
            drain: pick(&[30, 60, 90]),
            shuffle: pick(&[0, 30, 80]),
            include_older: pick(&[5, 30, 80]),
            hold_back: if fifo { 0 } else { pick(&[0, 0, 10, 25]) },
            hold_back_late: if fifo { 0 } else { pick(&[15, 30, 60]) },
            reelect: pick(&[0, 30, 70]),
            second_candidate: if setting.needs_rivals { pick(&[0, 30, 60]) } else { pick(&[0, 0, 20]) },
            wait_before_campaign: if setting.needs_time_to_pass { pick(&[40, 70, 90]) } else { 0 },
            burst: pick(&[0, 20, 60]),
            prefer_leader: pick(&[50, 90]),
            sync_disk: match setting.config.disk.waits() {
                true if setting.late_kinds != 0 => pick(&[20, 60, 90]),
                true => pick(&[0, 50, 90]),
                false => 0,
            },
            stall_disk: pick(&[10, 30]),
            duplicate: pick(&[0, 15, 40]),
            target_disabled_rule: pick(&[0, 30, 60]),
            elect_lagging: pick(&[0, 20, 50]),
            deliver_late: if setting.late_kinds != 0 && !fifo { pick(&[20, 50, 80]) } else { 0 },
            pass_time: if is_running { pick(&[60, 80, 95]) } else { 0 },
        }
    }
}
