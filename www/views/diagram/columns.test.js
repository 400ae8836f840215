import { expect, test } from "vitest";
import { boxOf } from "./columns.js";

test("a narrow diagram shortens a promised value, but not its ballot", () => {
  const label = { text: "Promise", chips: [{ text: "balance=100", prefix: "10.3: ", state: "uncommitted" }] };
  const { chips } = boxOf(label, { info: {}, columns: { width: 240 }, commands: [] }, () => 0);
  expect(chips[0].text).toMatch(/^10\.3: .*…/);
});
