// Checks what the picture says about a read without its caption.

import { expect, test } from "vitest";
import { Run, toScriptEnd } from "../../../tests/javascript/engines.js";
import { explainViolation } from "../player/violation.js";
import { computeLayout } from "./layout.js";
import { picture } from "./picture.js";
import { SANDBOX } from "./presets.js";
import { withoutRetry } from "./quiet.js";

/** Returns every shape in the last picture of a figure in which a deposed leader is asked for a value. */
function shapesAfterRead(reads, ending, size = [790, 610], key = "x") {
  const run =
    Run.fromText(`consensus 1\nprotocol raft\nservers 5\nclients 2\nauto-retry off\noption reads ${reads}
    fire n1 election\nrun 300ms\nsubmit c1 -> n1 set ${key}=1\nrun 300ms\npartition n1 n2 c1 | n3 n4 n5 c2\nrun 2s
    submit c2 -> leader set ${key}=2\nrun 300ms\nsubmit c1 -> n1 get ${key}\n${ending}\n`);
  run.seek(toScriptEnd(run));
  run.seekLine(2 ** 31);

  const frame = withoutRetry(explainViolation({ frame: run.frame() })?.picture ?? run.frame());
  const layout = computeLayout(frame, { ...SANDBOX, logs: true }, ...size);
  const flat = (shape) => [shape, ...(shape.children ?? []).flatMap(flat)];
  return picture({ frame, info: run.info(), at: frame.at, layout, still: true, pointedAt: null }).flatMap(
    flat,
  );
}

test.each([
  [790, 610],
  [300, 270],
])("a leader's question and its client's missing answer are written in a picture of %i by %i", (...size) => {
  const ending = "until c1.last == unknown within 1s\nlook message AppendEntries n1->*";
  const texts = shapesAfterRead("read-index", ending, size).flatMap(({ text }) => text ?? []);

  expect(texts.join(" ")).toContain("still leader?");
  expect(texts.join(" ")).toContain("no answer");
});

test.each(["look message ClientReply n1->c1", "look c1"])(
  "a stale reply has one red arrow with `%s`",
  (look) => {
    const shapes = shapesAfterRead("local", `until c1.last == ok within 1s\n${look}`);
    const arrows = shapes
      .map(({ attrs }) => String(attrs.class))
      .filter((name) => /^flight (wrong|request)/.test(name));

    expect(arrows).toEqual([expect.stringContaining("wrong")]);
  },
);

test("every server spells a key alike, although some have less room", () => {
  for (let width = 300; width < 800; width += 40) {
    const shapes = shapesAfterRead("local", "run 100ms", [width, 300], "flags/checkout/new-cart");
    const entries = shapes.filter(({ key }) => /^entry \d/.test(key));
    const keys = entries.map(({ children }) => children.find(({ text }) => text).text.split("=")[0]);

    expect(keys, `at ${width}`).toEqual(Array(5).fill(keys[0]));
  }
});

test.each([
  [790, 610],
  [330, 270],
])("an answer under a lease says so in a picture of %i by %i", (...size) => {
  const ending = `until c1.last == unknown within 1s\nsubmit c2 -> leader get x
    until c2.last == ok within 1s\nlook message ClientReply *->c2`;
  const texts = shapesAfterRead("lease", ending, size).flatMap(({ text }) => text ?? []);

  expect(texts.join(" ")).toContain("under lease");
});
