//! Independent random streams, so that adding an action doesn't reshuffle the rest of a run.
//!
//! Each link has its own stream, as do each server's timers and disk. A stream is a PCG-XSH-RR 64/32
//! generator (`rand_pcg::Lcg64Xsh32`, whose output is guaranteed to be stable). Its stream number is
//! `name = purpose << 32 | a << 16 | b` and its initial state is `mix(seed ^ mix(name))`, where `mix` is the
//! SplitMix64 finalizer. `a` and `b` are the ends of the link, or the server and 0.
//!
//! A send always consumes six numbers whatever the link's settings, and a timer or write consumes one.
//! Manually duplicated messages take their latency from a separate stream in which `a` and `b` are both 0.

use crate::{Addr, Link};
use protocol::{Digest, NodeId, Span};
use rand_core::Rng;
use rand_pcg::Lcg64Xsh32;

const LINK: u64 = 1;
const TIMER: u64 = 2;
const DISK: u64 = 3;
const MANUAL: u64 = 4;

/// A random number generator.
pub(crate) type Stream = Lcg64Xsh32;

/// The random outcome of sending one message.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Sent {
    pub(crate) latency: Span,
    pub(crate) is_lost: bool,
    /// The latency of the duplicate, if there is one.
    pub(crate) copy: Option<Span>,
}

/// All the random streams of a run.
#[derive(Clone, Debug)]
pub(crate) struct Random {
    links: Vec<Stream>,
    timers: Vec<Stream>,
    disks: Vec<Stream>,
    manual: Stream,
}

fn stream(seed: u64, purpose: u64, a: u64, b: u64) -> Stream {
    let name = purpose << 32 | a << 16 | b;
    Stream::new(mix(seed ^ mix(name)), name)
}

fn mix(word: u64) -> u64 {
    Digest::from(word).finish()
}

/// Returns an endpoint's number in stream names. Servers start at 1 and clients at 129.
fn number(endpoint: Addr) -> u64 {
    match endpoint {
        Addr::Server(node) => u64::from(node.0),
        Addr::Client(client) => 128 + u64::from(client.0),
    }
}

impl Random {
    /// Creates the streams for a cluster.
    pub(crate) fn new(seed: u64, endpoints: &[Addr]) -> Random {
        let pairs = endpoints.iter().flat_map(|from| endpoints.iter().map(move |to| (from, to)));
        let own = |purpose| {
            endpoints.iter().map(move |endpoint| stream(seed, purpose, number(*endpoint), 0)).collect()
        };
        Random {
            links: pairs.map(|(from, to)| stream(seed, LINK, number(*from), number(*to))).collect(),
            timers: own(TIMER),
            disks: own(DISK),
            manual: stream(seed, MANUAL, 0, 0),
        }
    }

    /// Draws a message's latency and jitter, and whether it is lost, duplicated or reordered. `index` is the
    /// link's index in the network.
    #[inline(always)]
    pub(crate) fn send(&mut self, index: usize, link: &Link) -> Sent {
        let rng = &mut self.links[index];
        let latency = span(rng.next_u32(), link.least, link.most).0;
        if link.is_plain() {
            rng.advance(5); // skip the draws that can't matter on this link
            return Sent { latency: Span(latency), is_lost: false, copy: None };
        }

        let jitter = span(rng.next_u32(), Span(0), link.jitter).0;
        let is_lost = happens(rng.next_u32(), link.loss);
        let is_duplicated = happens(rng.next_u32(), link.duplicate);
        let is_held_back = happens(rng.next_u32(), link.reorder);
        let copy = rng.next_u32();

        Sent {
            latency: Span(latency + jitter + if is_held_back { link.most.0 + link.jitter.0 } else { 0 }),
            is_lost,
            copy: is_duplicated.then(|| span(copy, link.least, link.most)),
        }
    }

    /// Draws the latency of a manually duplicated message.
    pub(crate) fn duplicate_latency(&mut self, least: Span, most: Span) -> Span {
        span(self.manual.next_u32(), least, most)
    }

    /// Draws the duration of a timer.
    pub(crate) fn timer(&mut self, node: NodeId, least: Span, most: Span) -> Span {
        span(self.timers[node.slot()].next_u32(), least, most)
    }

    /// Draws the duration of a disk write.
    pub(crate) fn write(&mut self, node: NodeId, least: Span, most: Span) -> Span {
        span(self.disks[node.slot()].next_u32(), least, most)
    }
}

/// Maps a draw uniformly onto the inclusive range: `least + draw * (most - least + 1) / 2^32`.
#[inline]
pub(crate) fn span(draw: u32, least: Span, most: Span) -> Span {
    let width = most.0.saturating_sub(least.0);
    let part = match u32::try_from(width) {
        Ok(width) => (u64::from(draw) * (u64::from(width) + 1)) >> 32,
        // The product is less than (width + 1) * 2^32, so the quotient fits in a u64.
        Err(_) => u64::try_from((u128::from(draw) * (u128::from(width) + 1)) >> 32).unwrap_or(u64::MAX),
    };
    Span(least.0 + part)
}

/// Returns true with the given probability in millionths.
#[inline]
pub(crate) fn happens(draw: u32, millionths: u32) -> bool {
    (u64::from(draw) * 1_000_000) >> 32 < u64::from(millionths)
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::ClientId;

    #[test]
    fn the_first_numbers_of_each_stream_are_frozen() {
        let endpoints = [Addr::Server(NodeId(1)), Addr::Server(NodeId(2)), Addr::Client(ClientId(1))];
        let mut random = Random::new(7, &endpoints);
        // With this range, the latency equals the raw draw.
        let range =
            Link { least: Span(0), most: Span(u32::MAX.into()), duplicate: 1_000_000, ..Link::default() };
        let sent = random.send(1, &range);
        assert_eq!((sent.latency, sent.copy), (Span(1_091_268_671), Some(Span(9_116_432))));
        let is_lost = |loss| random.clone().send(6, &Link { loss, ..range }).is_lost;
        assert_eq!((is_lost(946_995), is_lost(946_996)), (false, true));
        assert_eq!(random.timer(NodeId(2), Span(0), Span(999_999)).0, 852_191);
        let least = Span(0);
        let most = Span(999_999);
        let manual = (random.write(NodeId(2), least, most).0, random.duplicate_latency(least, most).0);
        assert_eq!(manual, (451_603, 50_987));
    }

    #[test]
    fn a_drawn_duration_stays_in_range_and_reaches_both_ends() {
        let least = Span(10);
        let most = Span(12);
        assert_eq!(span(0, least, most), least);
        assert_eq!(span(u32::MAX, least, most), most);
        assert_eq!(span(u32::MAX, least, least), least);
    }

    #[test]
    fn probabilities_of_zero_and_one_are_exact() {
        assert!(!happens(0, 0));
        assert!(happens(u32::MAX, 1_000_000));
    }
}
