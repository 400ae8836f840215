//! Tells the parser which protocols exist and which names each of them defines.

use protocol::ProtocolSpec;

/// The protocols that a scenario can name.
pub trait ProtocolSpecs {
    /// Looks up a protocol by key. If the returned spec has a different key, the protocol exists and can be
    /// named in a comparison, but its own spec isn't available in this build.
    fn named(&self, key: &str) -> Option<&'static ProtocolSpec>;

    /// Returns the keys of all protocols, for completions and error messages.
    fn keys(&self) -> &[&'static str] {
        &[]
    }
}

impl<F: Fn(&str) -> Option<&'static ProtocolSpec>> ProtocolSpecs for F {
    fn named(&self, key: &str) -> Option<&'static ProtocolSpec> {
        self(key)
    }
}
