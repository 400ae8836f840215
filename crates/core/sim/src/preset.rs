//! Starts a run from preset disk contents.
//!
//! Observers such as the checker expect to have seen every term, vote and entry being created, so the presets
//! are also reported to them as facts.

use crate::machine::Machine;
use crate::{Config, Sim, Watch};
use protocol::{Durable, Fact, NodeId, Protocol, ProtocolSpec, Term, preset_logs};

/// Creates the cluster's machines with their initial disk contents.
pub(crate) fn machines<P: Protocol>(
    spec: &ProtocolSpec,
    config: &Config,
    empty_disk: &P::Durable,
) -> Vec<Machine<P>> {
    let mut machines: Vec<Machine<P>> =
        (1..=config.servers).map(|n| Machine::new(NodeId(n), empty_disk.clone(), spec, config)).collect();

    for (preset, log) in config.presets.iter().zip(preset_logs(&config.presets)) {
        if let Some(machine) = machines.get_mut(preset.node.slot()) {
            machine.disk.load(preset, log);
        }
    }

    machines
}

impl<P: Protocol> Sim<P> {
    /// Reports the presets to `watch` at boot, as if the commands had just been submitted and each server had
    /// just written its disk.
    pub(crate) fn report_presets<W: Watch<P>>(&mut self, watch: &mut W) {
        let mut newest = 0;
        for (preset, log) in self.config.presets.iter().zip(preset_logs(&self.config.presets)) {
            let node = preset.node;
            let term = Term::new(preset.term);

            // Logs share commands, and each command must only be reported once.
            let commands = log.iter().filter_map(|(_, entry)| entry.content.command());
            for command in commands {
                if command.seq() > newest {
                    newest = command.seq();
                    watch.invoked(command);
                }
            }

            watch.fact(node, Fact::TermAdopted { term });
            if let Some(candidate) = preset.vote {
                watch.fact(node, Fact::Supported { term, node: candidate });
            }

            for (index, entry) in log.iter() {
                let hash = log.hash_at(index).unwrap_or_default();
                let content = entry.content.hash();
                watch.fact(node, Fact::Appended { index, term: entry.term, hash, content });
            }

            if let Some(machine) = self.machines.get(node.slot()) {
                watch.wrote(node, &machine.disk);
            }
        }
    }
}
