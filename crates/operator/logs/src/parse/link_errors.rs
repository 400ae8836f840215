//! Classifies the reason that a line gives for a failed connection.

use super::fields::quoted_field;
use super::pattern;
use super::quote::MAX_MESSAGE;
use crate::line::LinkErrorKind::{Authentication, Dns, Interrupted, Mismatch, Other, Refused, Tls};
use crate::line::{LinkError, LinkErrorKind};

/// Phrases from various languages and libraries, with their class and description. The first match wins.
const ERRORS: &[(&str, LinkErrorKind, &str)] = &[
    ("onnection refused", Refused, "connection refused"),
    ("actively refused", Refused, "connection refused"),
    ("拒绝连接", Refused, "connection refused"),
    ("i/o timeout", Interrupted, "i/o timeout"),
    ("o route to host", Other, "no route to host"),
    ("etwork is unreachable", Other, "network is unreachable"),
    ("NoRouteToHost", Other, "no route to host"),
    ("onnection reset", Interrupted, "connection reset by peer"),
    ("context deadline exceeded", Interrupted, "context deadline exceeded"),
    ("context canceled", Other, "context canceled"),
    ("no such host", Dns, "no such host"),
    ("server misbehaving", Dns, "DNS server failure"),
    ("lookup for host", Dns, "unknown host"),
    ("dial tcp: lookup ", Dns, "unknown host"),
    ("ConnectionRefused", Refused, "connection refused"),
    ("timed_out_error", Interrupted, "timed out"),
    ("UnknownHostException", Dns, "unknown host"),
    ("UnresolvedAddressException", Dns, "unknown host"),
    ("Host not found", Dns, "unknown host"),
    ("Could not find address for", Dns, "unknown host"),
    ("ShutdownInProgress", Other, "shutting down"),
    ("configuration is invalid or does not include us", Other, "invalid replica set configuration"),
    ("InvalidReplicaSetConfig", Other, "invalid replica set configuration"),
    ("got EOF from remote", Interrupted, "connection closed"),
    ("TimeoutException", Interrupted, "timed out"),
    ("timed out", Interrupted, "timed out"),
    ("ConnectException", Other, "connection failed"),
    ("certificate has expired", Tls, "certificate expired or not yet valid"),
    ("unknown authority", Tls, "unknown certificate authority"),
    ("certificate is valid for", Tls, "certificate name mismatch"),
    ("certificate", Tls, "certificate error"),
    ("TLS handshake timeout", Interrupted, "TLS handshake timeout"),
    ("tls: ", Tls, "TLS error"),
    ("SSLHandshake", Tls, "TLS error"),
    ("could not be established", Other, "connection failed"),
    ("disconnected_endpoint", Other, "connection failed"),
    ("client_request_timeout", Interrupted, "timed out"),
    ("code = Unavailable", Other, "unavailable"),
    ("UNAVAILABLE", Other, "unavailable"),
    ("Timed out", Interrupted, "timed out"),
    ("ExceededTimeLimit", Interrupted, "timed out"),
    ("request timeout", Interrupted, "timed out"),
    ("setup timeout", Interrupted, "timed out"),
    ("Invalid challenge reply", Authentication, "authentication failed"),
    ("due to authentication issue", Authentication, "authentication failed"),
    ("InconsistentReplicaSetNames", Mismatch, "replica set name mismatch"),
    ("failed authentication", Authentication, "authentication failed"),
    ("uthentication failed", Authentication, "authentication failed"),
    ("Unable to resolve host", Dns, "unknown host"),
    ("Name or service not known", Dns, "unknown host"),
    ("Wrong destination UUID", Other, "wrong server at that address"),
    ("service queue is full", Other, "overloaded"),
    ("net_tick_timeout", Interrupted, "timed out"),
    ("connection_closed", Interrupted, "connection closed"),
    ("EOFException", Interrupted, "connection closed"),
    ("error=EOF", Interrupted, "connection closed"),
    ("transport error: ", Other, "connection failed"),
    ("(unexpected EOF)", Interrupted, "connection closed"),
    ("broken pipe", Interrupted, "connection closed"),
    ("Socket closed", Interrupted, "connection closed"),
];

/// Patterns that capture the name in a failed lookup, as Go and Java report it.
const LOOKUPS: [&str; 2] = ["dial tcp: lookup $", "UnknownHostException: $"];

/// Returns an address without its port.
pub(super) fn host(address: &str) -> &str {
    address.rsplit_once(':').map_or(address, |(host, _)| host)
}

pub(super) fn phrases() -> impl Iterator<Item = &'static str> {
    ERRORS.iter().map(|(phrase, ..)| *phrase)
}

/// Returns the class and description of a known error in the text.
pub(super) fn known(text: &str) -> Option<(LinkErrorKind, &'static str)> {
    ERRORS
        .iter()
        .find(|(phrase, ..)| text.contains(phrase))
        .map(|(_, kind, description)| (*kind, *description))
}

/// Returns a known error, or else the last part of the line's `error` field.
pub(super) fn parse(text: &str) -> Option<LinkError> {
    if let Some((kind, description)) = known(text) {
        let description = match (kind == Dns).then(|| pattern::find_any(&LOOKUPS, text)).flatten() {
            Some(lookup) => format!("{description}: {}", host(lookup.servers[0])),
            None => description.to_owned(),
        };
        return Some(LinkError { kind, description });
    }

    let error = quoted_field(text, "error")?.replace("\\\"", "\"");
    let reason = error.trim_end_matches('.').rsplit(": ").next().filter(|reason| !reason.is_empty())?;
    Some(LinkError {
        kind: LinkErrorKind::Unrecognised,
        description: reason.chars().filter(|c| !c.is_control()).take(MAX_MESSAGE).collect(),
    })
}
