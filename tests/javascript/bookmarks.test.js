// Tests that a bookmark, a link and saved branches all lead back to the same point in a story.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { at } from "../../scripts/tools.mjs";
import { bookmarkOf, seekArguments } from "../../www/engine/bookmark.js";
import { Run, scenarios } from "./engines.js";

const GUIDE = Array.from(
  readFileSync(at("docs/author.md"), "utf8").matchAll(/```scenario\n(.*?)```/gs),
  ([, text], n) => [n + 1, text],
);

const pausesOf = (run) => run.info().story.filter(({ kind }) => kind !== "caption");

/** Checks every way back to the cursor. `other` is another run of the same story, which goes away and returns. */
function expectRoundTrips(run, other, name) {
  const frame = run.frame();
  const where = `${name}: ${JSON.stringify(bookmarkOf(frame))}`;
  const expectThere = (there, way) =>
    expect(JSON.stringify(there.frame()), `${way}, ${where}`).toBe(JSON.stringify(frame));

  // This is the other ending, if there are two.
  other.seekLine(pausesOf(run).at(frame.inEnding ? 0 : -1).line);
  other.seekBookmark(...seekArguments(bookmarkOf(frame)));
  expectThere(other, "bookmark");

  other.restoreBranches(run.saveBranches());
  expectThere(other, "saved branches");

  const linked = Run.fromLink(run.toLink(true));
  expect(linked.differs(), where).toBeUndefined();
  expectThere(linked, "link");
  linked.free();
}

test.each(GUIDE.filter(([, text]) => text.includes("invite")))(
  "the guide's story %i can be returned to at every event, and between events",
  (n, text) => {
    const [run, other] = [Run.fromText(text), Run.fromText(text)];
    const last = pausesOf(run).at(-1).line;

    let places = 0;
    for (; run.frame().pause?.line !== last; places += 1) {
      expectRoundTrips(run, other, n);
      const { pause, at, nextAt } = run.frame();

      // An invitation starts the second ending at its first step, so go back to its first event.
      if (pause?.does === "restore") {
        run.proceed();
        run.seek(0);
      } else if (pause) {
        run.proceed();
        run.run(at);
      } else {
        run.run(nextAt - at > 1_000 && places % 2 === 0 ? at + 500 : nextAt);
      }
    }
    expectRoundTrips(run, other, n);
    expect(places).toBeGreaterThan(20);
  },
);

test.each(["raft", "paxos", "multi-paxos", "zab"])(
  "the rule stories of %s can be returned to at every step, and between all their steps",
  (protocol) => {
    const stories = scenarios(`www/content/rules/${protocol}`).filter(({ text }) => /" replay$/m.test(text));
    expect(stories.length).toBeGreaterThan(15);

    for (const { path, text } of stories) {
      const [run, other] = [Run.fromText(text), Run.fromText(text)];
      let previous = { position: 0 };

      for (const { line } of pausesOf(run)) {
        run.seekLine(line);
        expectRoundTrips(run, other, path);

        const frame = run.frame();
        const from = frame.inEnding === previous.inEnding ? previous.position : 0;
        run.seek(Math.floor((from + frame.position) / 2));
        expectRoundTrips(run, other, path);
        previous = frame;
      }
      run.free();
      other.free();
    }
  },
);

test("the package's link opens where its scenario does", () => {
  const [, text] = GUIDE.at(-1);
  const run = Run.fromText(text.replace("servers 5", "servers 5\nopen at 250ms in second ending"));
  expect(Run.fromLink(run.toOpeningLink()).frame()).toMatchObject({ at: 250_000, inEnding: true });
});
