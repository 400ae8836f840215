//! A program as a protocol.
