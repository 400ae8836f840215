// A caption quotes the rule that a server applied, while the feed reads the journal. This checks that the two
// never give different counts for one event.

import { expect, test } from "vitest";
import { Run } from "./engines.js";

const END = 3_300_000;
const countIn = (text) => /\b\d+ of \d+\b/.exec(text)?.[0];

test.each(["raft", "zab"])("in %s, a caption and its row of the feed agree about counts", (protocol) => {
  let compared = 0;
  for (const seed of [1, 2, 3]) {
    const run = Run.fromText(`consensus 1\nprotocol ${protocol}\nservers 5\nclients 2\nseed ${seed}
at 900ms submit c1 -> n1 set x=1\nat 1200ms partition n1 n2 c1\nat 1300ms submit c2 -> n3 set x=2
at 2400ms heal\nrun 900ms\n`);
    run.seekTime(END);
    for (const { position, sentence } of run.feed(run.frame().position, 200).events) {
      run.seek(position);
      const { told: caption } = run.frame();
      const inFeed = countIn(sentence.map(({ text }) => text).join(""));
      if (caption?.position !== position || !inFeed || !countIn(caption.text)) continue;
      expect(countIn(caption.text), caption.text).toBe(inFeed);
      compared += 1;
    }
  }
  expect(compared).toBeGreaterThan(0);
});
