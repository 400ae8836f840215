// The course page searches the protocols' rules without loading the engine, so they are checked in as a golden
// file. Each line has a rule's protocol, key, sentence, effect when off and source, separated by tabs.

import { expect, test } from "vitest";
import { PROTOCOLS } from "../../www/content/protocols.js";
import { Run } from "./engines.js";

test("the course's list of rules matches the engine's (update with `npm run golden`)", async () => {
  const lines = PROTOCOLS.flatMap(({ key: protocol }) =>
    Run.fromText(`consensus 1\nprotocol ${protocol}\n`)
      .rules()
      .filter(({ kind }) => kind !== "extra")
      .map(({ key, words, whenOff, source }) => `${[protocol, key, words, whenOff, source].join("\t")}\n`),
  );
  await expect(lines.join("")).toMatchFileSnapshot("../../www/playground/course/rules.txt");
});
