//! Splits text into lines. Each object in a JSON array, and each pretty-printed object, becomes a single line
//! with the line number of its opening brace.

/// A callback that receives each line's number (from 1) and text.
pub type OnLine<'a> = dyn FnMut(usize, &str) + 'a;

/// Splits a stream of text chunks into lines.
#[derive(Debug, Default)]
pub(crate) struct Splitter {
    /// The maximum line length in bytes. Longer lines are truncated.
    max_bytes: usize,
    /// The incomplete current line.
    buffer: String,
    /// True while skipping the rest of an overlong line.
    is_skipping: bool,
    /// The number of completed lines.
    pub(crate) lines: usize,
    /// True if lines end with a bare carriage return, as on classic Mac OS.
    ends_in_return: Option<bool>,
    objects: Option<Objects>,
    had_array: bool,
    had_layout: bool,
}

/// The state of a JSON array or multi-line object that is being collected.
#[derive(Debug, Default)]
struct Objects {
    is_array: bool,
    /// The text of the current object so far, including line breaks.
    text: String,
    /// The line on which the current object starts.
    from: usize,
    depth: usize,
    in_string: bool,
    is_escaped: bool,
}

impl Splitter {
    pub(crate) fn new(max_bytes: usize) -> Splitter {
        Splitter { max_bytes, ..Splitter::default() }
    }

    pub(crate) fn push(&mut self, text: &str, take: &mut OnLine) {
        let returns = || !text.contains('\n') && text.trim_end_matches('\r').contains('\r');
        if self.ends_in_return.is_none() && !text.is_empty() {
            self.ends_in_return = Some(returns());
        }

        let end = self.line_end();
        let mut rest = text;
        while let Some((line, after)) = rest.split_once(end) {
            self.chunk(line, take);
            self.end_line(take);
            rest = after;
        }
        self.chunk(rest, take);
    }

    /// Returns the character that ends this file's lines.
    pub(crate) fn line_end(&self) -> char {
        if self.ends_in_return == Some(true) { '\r' } else { '\n' }
    }

    /// Flushes whatever is left after the last chunk. Returns true if the text ended inside a JSON array.
    pub(crate) fn end(&mut self, take: &mut OnLine) -> bool {
        if !self.buffer.is_empty() {
            self.end_line(take);
        }

        let is_array_open = self.objects.as_ref().is_some_and(|objects| objects.is_array);
        self.flush_unparsed(take);
        is_array_open
    }

    /// Describes the conversions applied while splitting.
    pub(crate) fn conversions(&self) -> impl Iterator<Item = &'static str> {
        let array = self.had_array.then_some("read as a JSON array");
        array.into_iter().chain(self.had_layout.then_some("joined multi-line JSON objects"))
    }

    /// Appends part of a line.
    fn chunk(&mut self, text: &str, take: &mut OnLine) {
        if self.is_skipping {
            return;
        }

        self.buffer.push_str(text);
        if self.buffer.len() <= self.max_bytes {
            return;
        }

        // A JSON array can be on a single line of any length.
        let buffer = std::mem::take(&mut self.buffer);
        if self.objects.is_some() || opens(&buffer) == Some(true) {
            self.line(&buffer, take);
        } else {
            self.buffer = buffer;
            self.buffer.truncate(self.buffer.floor_char_boundary(self.max_bytes));
            self.is_skipping = true;
        }
    }

    fn end_line(&mut self, take: &mut OnLine) {
        self.is_skipping = false;
        let buffer = std::mem::take(&mut self.buffer);
        self.line(buffer.trim_suffix('\r'), take);
        self.lines += 1;

        if let Some(objects) = self.objects.as_mut().filter(|objects| !objects.text.is_empty()) {
            objects.text.push('\n');
        }

        self.buffer = buffer; // reuse the allocation
        self.buffer.clear();
    }

    fn line(&mut self, mut text: &str, take: &mut OnLine) {
        // Joining files that lack a final line break puts the start of one right after the end of another.
        while let Some(rest) = self.part_of_line(text, take) {
            text = rest;
        }
    }

    /// Processes a line up to the end of the array or multi-line object that it closes, and returns any remaining text.
    fn part_of_line<'a>(&mut self, text: &'a str, take: &mut OnLine) -> Option<&'a str> {
        if self.objects.is_some() && !continues_json(text) {
            self.flush_unparsed(take);
        }

        if self.objects.is_none() {
            let Some(is_array) = opens(text) else {
                // This may be an object copied out of an array, with its trailing comma.
                let is_item = text.trim_end().ends_with("},") && text.trim_start().starts_with('{');
                let line = if is_item { text.trim_end().trim_end_matches(',') } else { text };
                take(self.lines + 1, line);
                return None;
            };
            self.had_array |= is_array;
            self.had_layout |= !is_array;
            self.objects = Some(Objects { is_array, ..Objects::default() });
        }

        let rest = self.objects.as_mut()?.read(text, self.lines + 1, take)?;
        self.objects = None;
        Some(rest.trim_start_matches([',', ' ', '\t'])).filter(|rest| !rest.is_empty())
    }

    /// Emits the buffered lines unchanged when they turn out not to be a JSON object.
    fn flush_unparsed(&mut self, take: &mut OnLine) {
        let Some(Objects { text, from, .. }) = self.objects.take() else { return };
        for (n, line) in text.trim_end_matches('\n').split('\n').enumerate().filter(|_| !text.is_empty()) {
            take(from + n, line);
        }
    }
}

/// Returns `Some(true)` if a line starts an array of objects, or `Some(false)` if it starts a multi-line
/// object.
fn opens(line: &str) -> Option<bool> {
    let line = line.trim();
    if line == "{" {
        return Some(false);
    }

    let inside = line.strip_prefix('[')?.trim_start();
    // JSON keys start with a quote, whereas EDN keys start with a colon.
    let is_object = |object: &str| {
        let first = object.trim_start();
        first.is_empty() || first.starts_with(['"', '}'])
    };
    (inside.is_empty() || inside.strip_prefix('{').is_some_and(is_object)).then_some(true)
}

/// Returns true if a line could be part of pretty-printed JSON: it starts with JSON punctuation or is a
/// literal.
fn continues_json(line: &str) -> bool {
    let line = line.trim();
    let value = line.trim_end_matches(',');
    line.is_empty()
        || line.starts_with(['"', '}', ']', ','])
        || matches!(value, "true" | "false" | "null" | "{" | "[" | "{}" | "[]")
        || (line.starts_with('{') && line[1..].trim_start().starts_with(['"', '}']))
        || value.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'-' | b'+' | b'.' | b'e' | b'E'))
}

impl Objects {
    /// Scans more text and emits each completed object. Once the array or object has ended, returns the text after it.
    fn read<'a>(&mut self, text: &'a str, line: usize, take: &mut OnLine) -> Option<&'a str> {
        let mut start = 0;
        for (at, byte) in text.bytes().enumerate() {
            match byte {
                _ if self.is_escaped => self.is_escaped = false,
                b'\\' if self.in_string => self.is_escaped = true,
                b'"' => self.in_string = !self.in_string,
                _ if self.in_string => {}
                b'{' | b'[' => {
                    if self.depth == 0 && byte == b'{' {
                        (start, self.from) = (at, line);
                    }
                    // The array's own bracket doesn't count towards the depth.
                    self.depth += usize::from(self.depth > 0 || byte == b'{');
                }
                b'}' | b']' if self.depth > 0 => {
                    self.depth -= 1;
                    if self.depth == 0 {
                        self.text.push_str(&text[start..=at]);
                        take(self.from, &self.text.replace('\n', " "));
                        self.text.clear();
                        if !self.is_array {
                            return Some(&text[at + 1..]);
                        }
                    }
                }
                b']' => return Some(&text[at + 1..]),
                _ => {}
            }
        }

        if self.depth > 0 {
            self.text.push_str(&text[start..]);
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lines(text: &str, max_bytes: usize) -> Vec<(usize, String)> {
        let mut found = Vec::new();
        let mut splitter = Splitter::new(max_bytes);
        let mut take = |number: usize, line: &str| found.push((number, line.to_owned()));
        for c in text.split_inclusive(' ') {
            splitter.push(c, &mut take);
        }
        splitter.end(&mut take);
        found
    }

    fn parts_of(text: &str) -> String {
        lines(text, 1000).into_iter().map(|(number, line)| format!("{number}: {line}\n")).collect()
    }

    #[test]
    fn bare_carriage_returns_end_lines() {
        let mut found = Vec::new();
        let mut splitter = Splitter::new(100);
        let mut take = |number: usize, line: &str| found.push(format!("{number}: {line}"));
        splitter.push("a\rb\r", &mut take);
        splitter.push("c", &mut take);
        splitter.end(&mut take);
        assert_eq!(found, ["1: a", "2: b", "3: c"]);
    }

    #[test]
    fn lines_keep_their_numbers() {
        assert_eq!(parts_of("a b\r\n\nc"), "1: a b\n2: \n3: c\n");
        assert_eq!(lines("0123 456789\nb\n", 6), [(1, "0123 4".to_owned()), (2, "b".to_owned())]);
    }

    #[test]
    fn each_array_element_becomes_one_line() {
        let one = r#"{"a":"]}\"","b":[{}]}"#;
        assert_eq!(parts_of(&format!("[{one},\n {one}]\nend")), format!("1: {one}\n2: {one}\n3: end\n"));
        assert_eq!(parts_of(&format!("[{one}, {one}]")), format!("1: {one}\n1: {one}\n"));
        assert_eq!(parts_of(&format!("[{one}][{one}]")), format!("1: {one}\n1: {one}\n"), "two joined files");
        assert_eq!(
            lines(&format!("[{one}, {one}]"), 10).len(),
            2,
            "arrays are exempt from the line length limit"
        );
        assert_eq!(
            parts_of("[\n{\n\"a\": [\n1\n]\n}, {\n\"b\": 2\n}\n]"),
            "2: { \"a\": [ 1 ] }\n6: { \"b\": 2 }\n"
        );
        assert_eq!(parts_of("{\n  \"a\": 1\n}\n{\n  \"b\": 2\n}"), "1: {   \"a\": 1 }\n4: {   \"b\": 2 }\n");
        assert_eq!(parts_of(" {\"a\":1},\nx"), "1:  {\"a\":1}\n2: x\n", "copied from an array");
    }

    #[test]
    fn text_that_only_starts_like_json_is_unchanged() {
        for text in [
            "1: {\n2:   peers: 3\n3: }\n",
            "1: [{:type :ok}\n2:  {:type :ok}]\n",
            "1: {\n2: 2026-03-01 a became leader\n",
            "1: {\"a\":1\n2: {\"b\":2}\n",
            "1: [INFO] x\n2: [2026/03/01] y\n",
        ] {
            let plain: String = text.lines().map(|line| format!("{}\n", &line[3..])).collect();
            assert_eq!(parts_of(&plain), text);
        }
    }
}
