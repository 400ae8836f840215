import { linkSync, mkdtempSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { momentOf, openRun, sourceOf, svgOf } from "../../scripts/picture/draw.mjs";
import { readPicture } from "../../www/package/cli/picture.js";

const TEXT = 'consensus 1\nprotocol raft\nuntil leader within 2s\ncaption "Café: élection"\nstop\n';

function saved(text, encoding) {
  const folder = mkdtempSync(path.join(tmpdir(), "picture-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const file = path.join(folder, "my.scenario");
  writeFileSync(file, text, encoding);
  return file;
}

test("the picture and transcript scripts read UTF-16, and refuse Latin-1", () => {
  expect(sourceOf(saved(`\ufeff${TEXT}`, "utf16le"))).toEqual({ text: TEXT });
  expect(() => sourceOf(saved(TEXT, "latin1"))).toThrow(
    "my.scenario:4:13: invalid UTF-8; save the file as UTF-8",
  );
});

test("a picture never replaces its own scenario", () => {
  const file = saved(TEXT);
  const folder = path.dirname(file);
  linkSync(file, path.join(folder, "my.svg"));

  expect(() => readPicture(["my.scenario", "my.svg"], folder)).toThrow("also reads this file");
  expect(readPicture(["my.scenario", "other.svg"], folder).file).toBe("other.svg");
});

test.each([
  ["a wait", "", []],
  ["a stop", "stop", []],
  ["an invitation to go back", 'invite "Look" back', []],
  ["a replay without a rule", 'invite "Look" without commit-own-term-only', ["commit-own-term-only"]],
])(
  "a script that ends with %s is drawn at its end, without a frame for each moment",
  async (_, last, off) => {
    const writes = "submit c1 set x=1\nrun 100ms\n".repeat(30);
    const run = await openRun({ text: `consensus 1\nprotocol raft\nrun 2s\n${writes}${last}\n` });
    const frames = vi.spyOn(run, "frame");
    const { frame } = momentOf(run);

    expect(frame).toMatchObject({ at: 5_000_000, scriptDone: true, pause: null });
    expect(frame.off.map(({ key }) => key)).toEqual(off);
    expect(frames.mock.calls.length).toBeLessThan(10);
  },
);

test("a comparison's picture has every protocol, and it can't be a diagram", async () => {
  const open = () => openRun({ text: TEXT.replace("raft", "raft\ncompare zab") });
  expect(await svgOf(await open(), "1", {})).toMatch(/>Raft<.*>ZAB<.*Café/s);
  await expect(svgOf(await open(), "1", { messages: true })).rejects.toThrow("can only show one protocol");
});
