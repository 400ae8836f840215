//! Runs an exhaustive search for the command line, and reports its progress and result.

use crate::bounds::{Bounds, Copies};
use crate::search::{ExhaustiveSearch, Extent, Verdict};
use explore::{Counterexample, SearchSpec};
use playground::{Error, FoundView, SearchRequest};
use protocol::{Protocol, ProtocolSpec};
use serde::Serialize;

/// The number of steps between progress reports.
const SLICE: u64 = 200_000;

type Sweep = fn(
    &SearchSpec,
    &Bounds,
    &mut dyn FnMut(Extent),
) -> Result<(Extent, Option<Counterexample>), &'static str>;

/// A protocol that can be searched exhaustively.
#[derive(Clone, Copy)]
pub struct Exhaustible {
    spec: &'static ProtocolSpec,
    sweep: Sweep,
}

impl Exhaustible {
    /// Returns the entry for protocol `P`. See [`ExhaustiveSearch`] for `R`.
    pub const fn of<P: Protocol, R: Protocol>() -> Exhaustible {
        Exhaustible { spec: P::SPEC, sweep: sweep::<P, R> }
    }
}

fn sweep<P: Protocol, R: Protocol>(
    search: &SearchSpec,
    bounds: &Bounds,
    on_progress: &mut dyn FnMut(Extent),
) -> Result<(Extent, Option<Counterexample>), &'static str> {
    let mut search = ExhaustiveSearch::<P, R>::new(search, bounds)?;
    while search.advance(SLICE) {
        on_progress(search.extent());
    }
    Ok((search.extent(), search.found().cloned()))
}

/// The progress or result of an exhaustive search.
#[derive(Clone, Debug, Serialize)]
pub struct ExhaustView {
    /// `searching`, `found`, `complete`, `depth` (every schedule up to the move limit was tried) or `full`
    /// (out of memory).
    pub stand: &'static str,
    /// True if everything within the bounds was tried without finding a violation.
    pub complete: bool,
    /// The number of states reached.
    pub states: u64,
    /// The number of steps taken.
    pub steps: u64,
    /// The largest number of moves needed to reach any state.
    pub depth: u32,
    /// The number of states waiting to be visited.
    pub waiting: u64,
    /// True if states that differ only in server numbering were merged.
    pub symmetry: bool,
    /// The approximate memory use in bytes.
    pub bytes: u64,
    /// A sentence describing what the search covered.
    pub tried: String,
    /// The counterexample, if one was found.
    pub found: Option<FoundView>,
}

/// Runs a search to the end, calling `on_progress` periodically.
///
/// # Errors
/// Fails if the protocol isn't in `protocols`, or needs a feature that the search doesn't model.
pub fn exhaust(
    protocols: &[Exhaustible],
    request: &SearchRequest,
    bounds: &Bounds,
    on_progress: &mut dyn FnMut(&ExhaustView),
) -> Result<ExhaustView, Error> {
    let spec = request.spec();
    let known = protocols.iter().find(|protocol| protocol.spec.key == spec.key);
    let protocol = known.ok_or_else(|| format!("the protocol “{}” isn't available here", spec.key))?;

    let swept = (protocol.sweep)(request.search(), bounds, &mut |extent| {
        on_progress(&view(request, bounds, &extent, None))
    });
    let (extent, found) = swept.map_err(|why| format!("{}: {why}", spec.name))?;
    Ok(view(request, bounds, &extent, found.as_ref()))
}

fn view(
    request: &SearchRequest,
    bounds: &Bounds,
    extent: &Extent,
    found: Option<&Counterexample>,
) -> ExhaustView {
    ExhaustView {
        stand: match extent.verdict {
            Verdict::Searching => "searching",
            Verdict::Complete => "complete",
            Verdict::DepthReached => "depth",
            Verdict::Full => "full",
            Verdict::Broken => "found",
        },
        complete: extent.verdict == Verdict::Complete,
        states: extent.states,
        steps: extent.steps,
        depth: extent.depth,
        waiting: extent.waiting,
        symmetry: extent.names > 1,
        bytes: extent.bytes,
        tried: describe(request, bounds, extent),
        found: found.map(|found| FoundView::of(request, found)),
    }
}

/// Describes exactly what was tried and how complete the search is.
fn describe(request: &SearchRequest, bounds: &Bounds, extent: &Extent) -> String {
    let spec = request.spec();
    let servers = request.search().config.as_ref().map_or(3, |config| config.servers);
    let faults = match bounds.copies {
        Copies::One => "delayed, reordered or lost",
        Copies::Many => "delayed, reordered, lost or duplicated any number of times",
    };
    let ticks = bounds.ticks.map_or_default(|max| {
        let verb = if max == 1 { "doesn't" } else { "don't" };
        format!(", {} that {verb} raise the {}", counted(max.into(), "timeout"), spec.term)
    });
    let transfers = match bounds.transfers {
        0 => String::new(),
        max => format!(", {}", counted(max.into(), "transfer")),
    };
    let snapshots = match bounds.snapshots {
        0 => String::new(),
        max => format!(", {}", counted(max.into(), "snapshot")),
    };
    let changes = match bounds.changes {
        0 => String::new(),
        max => format!(", {}", counted(max.into(), "membership change")),
    };

    let mut text = format!(
        "{}, {}s up to {}, {}, {}{transfers}{snapshots}{changes}{ticks}; any message can be {faults}",
        counted(servers.into(), "server"),
        spec.term,
        bounds.terms,
        counted(bounds.commands.into(), "command"),
        counted(bounds.crashes.into(), "crash"),
    );

    let what =
        if extent.merged { "states (each with every message that could be in flight)" } else { "states" };
    text += &match extent.verdict {
        Verdict::Complete => format!(": complete, {} {what}", extent.states),
        Verdict::DepthReached => format!(
            ": complete up to the limit of {} moves, {} {what}; longer schedules weren't tried",
            extent.depth, extent.states
        ),
        Verdict::Full => format!(
            ": not complete: reached the memory limit after {} {what}, with {} still unvisited, {} moves \
             deep",
            extent.states, extent.waiting, extent.depth
        ),
        Verdict::Searching | Verdict::Broken => format!(": {} {what} so far", extent.states),
    };

    if extent.names > 1 {
        text += "; states that differ only in server names were merged";
    }
    let needs = request.search().off.iter().map(|rule| spec.rule(rule).needs);
    for needs in needs.filter(|needs| !needs.is_empty()) {
        text += &format!("; the rule only matters with {}", needs.trim_end_matches('.').to_lowercase());
    }
    text
}

fn counted(count: u64, what: &str) -> String {
    let ending = match (count, what.ends_with('h')) {
        (1, _) => "",
        (_, true) => "es",
        (_, false) => "s",
    };
    format!("{count} {what}{ending}")
}
