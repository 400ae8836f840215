//! Serializes frames as JSON, either whole or as a delta against the previous frame.
//!
//! The worker sends a frame to the page after every event, so size and parsing time matter.

use crate::frame::{DiagramEvents, Frame, InvariantView, MessageFrame, NodeFrame};
use serde::Serialize;
use std::fmt::Write as _;
use std::mem::take;

impl Frame {
    /// Serializes the frame as JSON using only Latin-1 characters. Browsers store such strings in half the
    /// memory and parse them twice as fast.
    pub fn to_json(&self) -> Result<String, String> {
        to_latin1(self)
    }
}

impl DiagramEvents {
    /// Serializes the events in the same way as a frame.
    pub fn to_json(&self) -> Result<String, String> {
        to_latin1(self)
    }
}

/// The largest lists of the last frame sent to the page. They change little from one event to the next.
#[derive(Default)]
pub struct LastSent {
    nodes: Vec<NodeFrame>,
    messages: Vec<MessageFrame>,
    promises: Vec<InvariantView>,
}

impl LastSent {
    /// Serializes a frame as a delta: the frame with these lists emptied, plus the lists, in which each
    /// unchanged item is replaced by its previous index.
    pub fn delta(&mut self, mut frame: Frame) -> Result<String, String> {
        let now = LastSent {
            nodes: take(&mut frame.nodes),
            messages: take(&mut frame.messages),
            promises: take(&mut frame.checks.promises),
        };

        let text = to_latin1(&Delta {
            frame: &frame,
            nodes: parts(&now.nodes, &self.nodes),
            messages: parts(&now.messages, &self.messages),
            promises: parts(&now.promises, &self.promises),
        });

        *self = now;
        text
    }
}

#[derive(Serialize)]
struct Delta<'a> {
    frame: &'a Frame,
    nodes: Vec<Part<'a, NodeFrame>>,
    messages: Vec<Part<'a, MessageFrame>>,
    promises: Vec<Part<'a, InvariantView>>,
}

/// A list item, or its index in the previous list if it is unchanged.
#[derive(Serialize)]
#[serde(untagged)]
enum Part<'a, T> {
    Known(usize),
    New(&'a T),
}

fn parts<'a, T: PartialEq>(now: &'a [T], before: &[T]) -> Vec<Part<'a, T>> {
    let part = |one| before.iter().position(|old| old == one).map_or(Part::New(one), Part::Known);
    now.iter().map(part).collect()
}

fn to_latin1<T: Serialize>(value: &T) -> Result<String, String> {
    // Serializing a frame can't fail, and formatting serde's error would add its messages to every engine.
    serde_json::to_string(value).map(in_latin1).map_err(|_| "couldn't serialize the frame".to_owned())
}

/// The lowest first byte in the UTF-8 encoding of a character outside Latin-1.
const MIN_NON_LATIN1_BYTE: u8 = 0xc4;

/// Escapes every character outside Latin-1 as `\uXXXX`. This is safe because JSON only has such characters
/// inside strings.
fn in_latin1(json: String) -> String {
    let next = |text: &str| text.bytes().position(|byte| byte >= MIN_NON_LATIN1_BYTE);
    let Some(mut at) = next(&json) else { return json };

    let mut text = String::with_capacity(json.len() + 64);
    let mut rest = json.as_str();
    loop {
        text.push_str(&rest[..at]);
        let mut chars = rest[at..].chars();
        for unit in chars.next().unwrap_or_default().encode_utf16(&mut [0; 2]) {
            _ = write!(text, "\\u{unit:04x}");
        }

        rest = chars.as_str();
        match next(rest) {
            Some(next) => at = next,
            None => return text + rest,
        }
    }
}
