import { expect, test } from "vitest";
import { manifest } from "../../../scripts/package/manifest.mjs";
import { EVENTS } from "../../../www/playground/embed/events.js";
import { ATTRIBUTES } from "../../../www/playground/embed/properties.js";

test("the custom element manifest describes every attribute and event", () => {
  const [{ attributes, events }] = manifest("element/embed.js").modules[0].declarations;
  expect(attributes.map(({ name }) => name)).toEqual(ATTRIBUTES);
  expect(events.map(({ name }) => name).sort()).toEqual([...EVENTS].sort());
  for (const { description } of [...attributes, ...events]) expect(description).toMatch(/\.$/);
});
