import { expect, test } from "vitest";
import { inlineSource, plainText } from "./inline.js";

const scenario = 'consensus 1\nprotocol raft\n\ncaption "a -> b & c"\n\nsubmit c1 -> n1 set x=1';

test("inline text loses the page's indentation but keeps its own", () => {
  expect(plainText('\n    consensus 1\n    ask "?"\n      answer "a"\n\n    stop\n  ')).toBe(
    'consensus 1\nask "?"\n  answer "a"\n\nstop',
  );
  expect(plainText("consensus 1\r\nprotocol x")).toBe("consensus 1\nprotocol x");
  expect(plainText(" \n ")).toBe("");
});

test("text in a script is restored after Markdown turns it into code or paragraphs", () => {
  const code =
    "\n    consensus 1\n    protocol raft\n<pre><code>caption &quot;a -&gt; b &amp; c&quot;\n\nsubmit c1 -&gt; n1 set x=1\n</code></pre>\n";
  const paragraphs =
    "\nconsensus 1\nprotocol raft\n<p>caption “a -&gt; b &amp; c”</p>\n<p>submit c1 -&gt; n1 set x=1\n";
  const lines = (text) => text.split("\n").flatMap((line) => line.trim() || []);
  expect(lines(plainText(code))).toEqual(lines(scenario));
  expect(lines(plainText(paragraphs))).toEqual(lines(scenario));
});

test("a line is restored after Markdown makes its quotes typographic", () => {
  const answer = 'answer "They stay: “n1” led" if n1.log[1] == "set x=1" without a-rule';
  const lines = [answer, 'invite "Go on" crash n1', 'look group "Old" n1 n2', 'caption "They say \\"no\\"."'];
  const changes = [
    (line) => line.replace(/(?<!\\)"(.*?)(?<!\\)"/g, "“$1”"),
    (line) => line.replace(/“(.*?)”/g, "‚$1‘").replace(/(?<!\\)"(.*?)(?<!\\)"/g, "„$1“"),
  ];
  for (const line of lines) {
    const [english, german] = changes.map((change) => plainText(change(line).replaceAll('\\"', '"')));
    expect(english).toBe(line);
    expect(german).toBe(line.replace("“n1”", "‚n1‘"));
  }
  expect(plainText("caption “never closed")).toBe("caption “never closed");
});

test("non-breaking spaces become normal spaces, except inside strings", () => {
  expect(plainText('ask "?"\n\u00a0\u00a0answer "5\u00a0ms"\u00a0if leader')).toBe(
    'ask "?"\n  answer "5\u00a0ms" if leader',
  );
});

test("block markup that Markdown inserts mid-line starts a new line", () => {
  const header = "consensus 1\n    protocol raft";
  const read = (text) => text.split("\n").flatMap((line) => line.trim() || []);
  for (const [before, after] of [
    ["<pre><code>", "</code></pre>"],
    ["<p>", "</p>"],
  ])
    expect(read(plainText(`${header}${before}until leader${after}`))).toEqual([
      ...read(header),
      "until leader",
    ]);
  for (const name of ["P", "PRE"]) {
    const { text } = inlineSource(element("CONSENSUS-PLAYGROUND", [header, element(name, ["until leader"])]));
    expect(read(text)).toEqual([...read(header), "until leader"]);
  }
});

test("quotes and tags inside a caption are left as they are", () => {
  const text = 'consensus 1\ncaption "As told: “n1” <b>leads</b> <p>&amp; more"';
  expect(plainText(text)).toBe(text);
});

/** A minimal element with children, with just enough for the parser. */
function element(nodeName, children, href) {
  const childNodes = children.map((child) =>
    typeof child === "string" ? { nodeType: 3, nodeName: "#text", nodeValue: child, childNodes: [] } : child,
  );
  const all = () =>
    childNodes.flatMap((child) => (child.nodeType === 3 ? [] : [child, ...child.querySelectorAll("*")]));
  const matches = (one, selector) =>
    selector === "*" ||
    selector
      .toUpperCase()
      .split(", ")
      .some((part) => part.split("[")[0] === one.nodeName && (one.hidden || !part.includes("[HIDDEN]")));
  return {
    nodeType: 1,
    nodeName,
    childNodes,
    getAttribute: () => href,
    querySelectorAll: (selector) => all().filter((one) => matches(one, selector)),
    querySelector: (selector) => all().find((one) => matches(one, selector)),
  };
}

test("a highlighted code block is read as a scenario regardless of its surroundings and line markup", () => {
  const line = (text) => element("SPAN", [text, element("BR", [])]);
  const rows = (text) => element("DIV", [element("SPAN", [text])]);
  for (const wrap of [line, rows]) {
    const code = element("PRE", [element("CODE", scenario.split("\n").map(wrap))]);
    const block = element("DIV", [element("BUTTON", ["Copy"]), element("SPAN", ["consensus"]), code]);
    expect(inlineSource(element("CONSENSUS-PLAYGROUND", ["\n", block, "\n"]))).toEqual({ text: scenario });
  }
});

test("blank lines at the top are kept, so that an error names the author's line", () => {
  const textIn = (...children) => inlineSource(element("CONSENSUS-PLAYGROUND", children)).text;
  expect(textIn("\n\n\nservers 5")).toBe("\n\nservers 5");
  expect(textIn("\n", { ...element("PRE", ["\n\nservers 5"]), hidden: true })).toBe("\n\nservers 5");
  expect(textIn("\n\n", element("PRE", ["servers 5"]))).toBe("servers 5");
});

test.each(["#", "//"])("a code block is found although it starts with a %s comment", (mark) => {
  const text = `${mark} Mine\n${scenario}`;
  expect(inlineSource(element("CONSENSUS-PLAYGROUND", ["Loading…", element("PRE", [text])]))).toEqual({
    text,
  });
});

test("a link inside a figure is its scenario; an empty figure has none", () => {
  const link = element("A", ["A split vote"], "https://playground.example/#1abc");
  expect(inlineSource(element("CONSENSUS-PLAYGROUND", ["\n", link]))).toEqual({ link: "1abc" });
  expect(inlineSource(element("CONSENSUS-PLAYGROUND", [" \n "]))).toBe(null);
});

const LESSON_PAGE = "https://playground.example/lessons/make-n3-lead.html";

test.each([LESSON_PAGE, `https://mail.example/out?url=${encodeURIComponent(LESSON_PAGE)}`])(
  "a link to %s opens the lesson, even after a link to another site",
  (address) => {
    const links = [element("A", ["Raft"], "https://raft.example/"), element("A", ["A puzzle"], address)];
    expect(inlineSource(element("CONSENSUS-PLAYGROUND", links))).toEqual({ link: "make-n3-lead" });
  },
);

test("a scenario isn't replaced by a lesson that it mentions", () => {
  const link = element("A", [LESSON_PAGE], LESSON_PAGE);
  const sourceOf = (...children) => inlineSource(element("CONSENSUS-PLAYGROUND", children));
  expect(sourceOf('caption "See ', link, '"')).toEqual({ text: `caption "See ${LESSON_PAGE}"` });
  expect(sourceOf(element("SCRIPT", ["servers 5"]), link)).toEqual({ text: "servers 5" });
  expect(sourceOf({ ...element("PRE", ["servers 5"]), hidden: true }, link)).toEqual({ text: "servers 5" });
});

test("somebody else's lesson is ignored, but not a run on a site in the same folder", () => {
  const sourceOf = (address) => inlineSource(element("CONSENSUS-PLAYGROUND", [element("A", [], address)]));
  for (const path of [
    "raft.png",
    "my-raft.html",
    "raft.html#3",
    "raft/#leader-election",
    "rules/chess/pawns",
  ])
    expect(sourceOf(`/lessons/${path}`), path).toBe(null);
  for (const link of ["2.174reZ", "a-crash.1727Zx", "text7=consensus%201", "make-n3-lead", "rules/raft/vote"])
    expect(sourceOf(`/lessons/raft/#${link}`)).toEqual({ link });
});
