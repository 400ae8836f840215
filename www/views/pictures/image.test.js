import { expect, test, vi } from "vitest";
import { momentOf, openRun, pngOf } from "../../../scripts/picture/draw.mjs";
import { sampleRun } from "../../engine/testing/sample-run.js";
import { STALE_LEADER, TRUNCATED } from "../../engine/testing/stale-leader.js";
import { contrast, PALETTE } from "../../ui/colour.js";
import { entryShape } from "../stage/entry-shape.js";
import { stageStyles } from "../stage/stage-styles.js";
import { rulesOf, styled } from "./cascade.js";
import { pictureFile } from "./markup.js";
import { momentPicture } from "./moment.js";
import { colourOf, painted } from "./paint.js";
import { asOnStage } from "./stage.js";
import { paragraph } from "./text-layout.js";

function moment(ms) {
  const run = sampleRun();
  run.seekTime(ms * 1000);
  const frame = run.frame();
  const info = run.info();
  return { frame, info };
}

const shapesIn = (shape) => [shape, ...(shape.children ?? []).flatMap(shapesIn)];

test("an image is self-contained, with no stylesheets, variables or external references", () => {
  for (const colours of ["light", "dark", "auto"]) {
    const file = pictureFile(momentPicture(moment(1262), { colours }));
    expect(file).not.toMatch(/var\(|color-mix|undefined|NaN|data-|aria-/);
    expect(file.match(/https?:[^"]*/g)).toEqual(["http://www.w3.org/2000/svg"]);
    expect(file).not.toContain("url(");
  }
});

test("it shows what the page shows: caption, servers with their roles, and logs", () => {
  const { frame, info } = moment(1262);
  const texts = shapesIn(momentPicture({ frame, info })).flatMap(({ text }) => text ?? []);
  const all = texts.join(" ").replace(/\s+/g, " ");
  expect(all).toContain(frame.caption.text);
  for (const { name } of frame.nodes) expect(all).toContain(name);
  for (const { cells } of frame.nodes) for (const cell of cells) expect(texts).toContain(`t${cell.term}`);
  expect(texts).toContain(frame.nodes[0].state);
});

test.each(["light", "dark"])("in the %s theme, entries are legible and links are visible", (theme) => {
  const palette = PALETTE[theme];
  const parts = (shape) =>
    Object.fromEntries(shapesIn(asOnStage([shape])[0]).map((one) => [one.key, one.attrs]));
  const paint = (attrs, name) => colourOf(String(attrs[name]), palette).colour;
  for (const state of ["committed", "unlearned", "uncommitted", "conflicts", "discarded"]) {
    const entry = entryShape("entry", { state, term: "2", text: "x=1" }, { x: 0, y: 0, w: 60 }, 13);
    const { cell, command } = parts(entry);
    expect(contrast(paint(command, "fill"), paint(cell, "fill")), state).toBeGreaterThanOrEqual(4.5);
  }
  const line = { key: "line", tag: "path", attrs: { class: "open" } };
  const { line: link } = parts({ key: "link", tag: "g", attrs: { class: "link" }, children: [line] });
  expect(contrast(paint(link, "stroke"), palette.ground)).toBeGreaterThanOrEqual(3);
});

test("a violation is described first and highlighted", () => {
  const { frame, info } = moment(1262);
  frame.harm = {
    ...{
      harm: "Term 2 had two leaders: n1 and n4.",
      clients: "No client has noticed yet.",
      how: "n2 voted for both.",
    },
    ...{ promise: "Election Safety", says: "", reachesClient: false, faults: [], falseAnswers: [] },
  };
  const shapes = shapesIn(momentPicture({ frame, info }));
  const texts = shapes.flatMap(({ text }) => text ?? []).join(" ");
  expect(texts).toContain("Term 2 had two leaders: n1 and n4.");
  expect(texts).toContain("That breaks Election Safety.");
  expect(shapes.find(({ key }) => key === "floor").attrs.fill).toBe(PALETTE.light["red-ground"]);
});

test("dark colours apply only on a dark page", () => {
  const file = pictureFile(momentPicture(moment(400), { colours: "auto" }));
  const [, dark] = /<style>@media \(prefers-color-scheme:dark\)\{(.*?)\}<\/style>/.exec(file) ?? [];
  expect(dark).toContain(`fill:${PALETTE.dark.ink}`);
  expect(file.replace(dark, "")).not.toContain(PALETTE.dark.ink);
  expect(file.replace(dark, "")).toContain(PALETTE.light.ink);
});

test("any text is escaped and the file stays well-formed", () => {
  const one = moment(400);
  one.frame.caption.text = `</title><script>alert("1")</script>&\u0007\ud800 ok`;
  const file = pictureFile(momentPicture(one));
  expect(file).not.toContain("<script");
  expect(file).toContain("&lt;script&gt;alert(&quot;1&quot;)&lt;/script&gt;&amp;\ufffd\ufffd ok");
});

test("colours are mixed as the stylesheet specifies", () => {
  const palette = { a: "#000000", b: "#ffffff" };
  expect(colourOf("color-mix(in srgb, var(--a) 50%, var(--b))", palette)).toEqual({
    colour: "#808080",
    share: 1,
  });
  expect(colourOf("color-mix(in srgb, var(--a) 14%, transparent)", palette)).toEqual({
    colour: "#000000",
    share: 0.14,
  });
  const squeezed = "color-mix(in srgb,var(--a) 14%,transparent)"; // as minified in the built page
  expect(colourOf(squeezed, palette)).toEqual({ colour: "#000000", share: 0.14 });
  for (const paint of ["var(--nowhere)", "red", "url(https://example.org)"])
    expect(() => colourOf(paint, palette)).toThrow(paint);
});

test("an image supports every colour that the stage can use", () => {
  const rules = rulesOf(stageStyles.cssText);
  expect(rules.length).toBeGreaterThan(50);
  for (const { parts } of rules) {
    const inner = (children, { tag, classes }) => [
      { key: "", tag: tag || "path", attrs: { class: classes.join(" ") }, children },
    ];
    const [shape] = parts.reduceRight(inner, undefined);
    const inTerm = { key: "", tag: "g", attrs: { class: "current" }, children: [shape] };
    for (const colours of ["light", "dark", "auto"])
      expect(() => painted(asOnStage([inTerm]), colours), JSON.stringify(parts)).not.toThrow();
  }
});

test("a leader's lease is drawn in the colour of its term", async () => {
  const text = "consensus 1\nprotocol raft\noption reads lease\n\nuntil leader within 2s\nrun 500ms\n";
  const there = momentOf(await openRun({ text }));
  const { name } = there.frame.nodes.find(({ lease }) => lease);
  const stage = momentPicture(there, { colours: "light" }).children.find(({ key }) => key === "stage");
  const ring = stage.children.find(({ key }) => key === `${name} timer`);
  expect(ring.attrs.stroke).toBe(PALETTE.light.now);
});

test("an unset variable uses its fallback", () => {
  const rules = rulesOf(
    ".a{fill:var(--hue,color-mix(in srgb,var(--red) 9%,transparent))} .b{--hue:var(--ink)}",
  );
  const shapes = ["a", "a b"].map((name) => ({ key: name, tag: "path", attrs: { class: name } }));
  const fills = styled(shapes, rules).map(({ attrs }) => attrs.fill);
  expect(fills).toEqual(["color-mix(in srgb,var(--red) 9%,transparent)", "var(--ink)"]);
});

const wrapped = (text, face) => paragraph(text, 0, 0, face).shapes.map((line) => line.text);

test("text never exceeds its width and is truncated if too long", () => {
  const face = { size: 10, width: 100, colour: "ink" };
  expect(wrapped("one two", face)).toEqual(["one two"]);
  expect(wrapped("one two three four five six", face).length).toBe(2);
  expect(wrapped("x".repeat(30), face)).toEqual(["x".repeat(17), "x".repeat(13)]);
  const lines = wrapped("word ".repeat(200), { ...face, maxLines: 3 });
  expect(lines.length).toBe(3);
  expect(lines[2]).toMatch(/…$/);
});

test("Chinese wraps between characters, but not before punctuation", () => {
  const face = { size: 10, width: 60, colour: "ink" };
  expect(wrapped("旧的领导者们，n2 仍然接受写入。", face)).toEqual([
    "旧的领导者",
    "们，n2 仍然",
    "接受写入。",
  ]);
});

test("a Hebrew caption runs from the right edge", () => {
  const [line] = paragraph("המנהיג n5 מנותק", 10, 0, { size: 10, width: 200, colour: "ink" }).shapes;
  expect(line).toMatchObject({
    text: "\u202bהמנהיג n5 מנותק\u202c",
    attrs: { x: 210, "text-anchor": "end" },
  });
});

test("a character that the bundled font lacks gets a warning, and one that it has doesn't", async () => {
  const warn = vi.spyOn(console, "error").mockImplementation(() => {});
  await pngOf(
    '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><text>Żółć \u{10fffd}</text></svg>',
  );
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/such as \u{10fffd},.* SVG/u)]]);
});

test("a scenario's moment is drawn deterministically without a browser", async () => {
  const text =
    "consensus 1\nprotocol zab\nservers 3\nclients 1\n\nuntil leader within 2s\ncrash leader\nrun 100ms\n";
  const pictures = [];
  for (const _ of "12") {
    const there = momentOf(await openRun({ text }));
    expect(there.frame.nodes.filter(({ up }) => !up).length).toBe(1);
    pictures.push(await pngOf(pictureFile(momentPicture(there))));
  }
  expect(pictures[0].subarray(1, 4).toString()).toBe("PNG");
  expect(pictures[0].equals(pictures[1])).toBe(true);
});

test("the command line strikes out a discarded write in the headline and in the logs, as the page does", async () => {
  const run = await openRun({ text: STALE_LEADER });
  const healed = momentOf(run, `${TRUNCATED}us`);
  expect(run.frame().at).toBe(TRUNCATED);
  for (const part of ["band", "logs"]) {
    const shapes = shapesIn(momentPicture(healed).children.find(({ key }) => key === part));
    const struck = shapes.filter(({ attrs }) => attrs["text-decoration"] === "line-through");
    expect(struck.map(({ text }) => text).join(), part).toContain("x=2");
  }
});
