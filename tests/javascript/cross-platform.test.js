// Checks that the WebAssembly engine matches the native one. Firefox and WebKit replay a sample of the same
// recordings (tests/browser/cross-platform.spec.js).

import { expect, test } from "vitest";
import { played, Run } from "./engines.js";
import { checkedInRecords, checksumOf, frozenLinks, generatedRecords, goldenRecords } from "./records.js";

test.each([...generatedRecords(), ...checkedInRecords()])(
  "$name matches the native engine",
  async (record) => {
    const run = Run[record.source[0]](...record.source[1]);
    expect(run.differs()).toBeUndefined();
    const { lines, fingerprint } = played(run, record.events);
    expect(`${fingerprint} ${record.events} ${checksumOf(lines)}`).toBe(record.summary);
    run.free();
  },
);

test.each(goldenRecords())("$name matches its recorded trace", ({ source, trace, fingerprint }) => {
  const run = Run[source[0]](...source[1]);
  expect(played(run, trace.length)).toEqual({ lines: trace, fingerprint });
  run.free();
});

test("every frozen link can be shown", () => {
  const links = frozenLinks();
  expect(links.length).toBeGreaterThan(90);
  for (const { name, link } of links) {
    const run = Run.fromLink(link);
    expect(run.info().seed, name).toBe(/^seed (\d+)/m.exec(run.toText())?.[1] ?? "1"); // some are above 2^53
    expect(run.frame().position, name).toBeGreaterThan(0);
    run.free();
  }
});
