//! Records how a run departs from the protocol's defaults, and when that first makes a difference.

use super::event::{Happening, Setting};
use super::{Context, Journal};
use protocol::{OptionKind, Verdict};

impl Journal {
    /// Reports the switched rules and the changed options. Durations are left out, because they only set the
    /// pace.
    pub(super) fn note_settings(&mut self, cx: &Context<'_>) {
        let config = cx.cluster.config();
        for (index, (option, value)) in self.spec.options.iter().zip(&config.options).enumerate() {
            if *value != option.default && !matches!(option.kind, OptionKind::Span { .. }) {
                self.push(Happening::Configured(Setting::Option { index, value: *value }));
            }
        }
        for rule in config.switched().iter() {
            self.push(Happening::Configured(Setting::Rule(rule)));
        }
    }

    /// Reports the first time that each switched rule changes what a server does.
    pub(super) fn note_departures(&mut self, cx: &Context<'_>) {
        for (node, firing) in &cx.seen.firings {
            let departs = firing.verdict == Verdict::Overridden || self.spec.rule(firing.rule).is_extra();
            if departs && self.dormant.has(firing.rule) {
                self.dormant = self.dormant.without(firing.rule);
                self.push(Happening::Departed { node: *node, firing: *firing });
            }
        }
    }
}
