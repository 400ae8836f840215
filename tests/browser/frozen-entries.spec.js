// History entries outlive a release. Each frozen one must still open, and the presses that made it must still store
// all of its fields. With FREEZE=1, a screen that has no entry yet gets one.

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { fromStored } from "../../www/playground/app/stored-memory.js";
import { choose, compareProtocols, open, openEditor, server, share } from "./support/cluster.js";
import { playFor, settled } from "./support/playback.js";
import { expect, test } from "./support/playground.js";

const SCENARIO = "consensus 1\nprotocol raft\nservers 3\nseed 16\nopen at 2s\nat 1s\nsubmit c1 set x=1\n";
const RUN = `#text=${encodeURIComponent(SCENARIO)}`;

const button = (page, name) => page.getByRole("button", { name }).first();
const answer = (page) => page.getByRole("group", { name: "Answers" }).getByRole("button").first();

/** Presses controls in turn, and waits for each result. */
async function press(page, ...controls) {
  for (const control of controls) {
    await control.click();
    await settled(page);
  }
}

/** Each screen's address, the presses that fill its memory, and the part of it that only that screen can restore. */
const SCREENS = {
  sandbox: {
    address: RUN,
    async use(page) {
      await choose(page, server(page, "n1"), /^Crash/);
      await press(page, button(page, /^Pause/), button(page, /^Step$/));
    },
    restored: ({ run, tab, isStepping, selection }) => [run.moment, run.visited, tab, isStepping, selection],
  },
  editor: {
    address: RUN,
    async use(page) {
      await openEditor(page);
      await page.locator(".cm-content").press("ControlOrMeta+End");
      await page.keyboard.insertText("\n# mine\n");
      await press(page, button(page, /^Run$/));
    },
    restored: ({ tab, ownText }) => [tab, ownText],
  },
  share: {
    address: RUN,
    async use(page) {
      const dialog = await share(page);
      await dialog.getByTitle("Show and reword this step").first().click();
      await dialog.getByLabel("Caption of step 1").fill("Mine.");
      await page.keyboard.press("Tab");
    },
    restored: ({ edits }) => edits.draft.steps[0].caption,
  },
  lesson: {
    address: "#whose-copies-count",
    async use(page) {
      await press(page, answer(page));
      await playFor(page, 60_000);
      await choose(page, server(page, "n2"), /^(Crash|Restart)/);
    },
    restored: ({ run }) => run.source.lesson,
  },
  rules: {
    address: "#rules/raft/one-vote-per-term/answer",
    use: () => {},
    restored: ({ isOnRulesPage, showsAnswer }) => [isOnRulesPage, showsAnswer],
  },
  quiz: {
    address: "?play=quiz",
    use: (page) => press(page, answer(page)),
    restored: ({ picked }) => picked,
  },
  comparison: {
    address: RUN,
    async use(page) {
      await compareProtocols(page);
      await press(page, button(page, "Show the numbers"));
    },
    restored: ({ comparison, returnTo }) => [comparison.showsTables, returnTo.run.moment],
  },
  game: {
    address: "?play=build-raft",
    use: (page) => press(page, button(page, /^Deliver/), button(page, "Show a hint")),
    restored: ({ game }) => game.position.attempt,
  },
  logs: {
    address: "?play=logs",
    use: (page) => press(page, button(page, /example/)),
    restored: ({ isExample, position }) => [isExample, position],
  },
  history: {
    address: "?play=history",
    use: (page) => press(page, button(page, "Show an example")),
    restored: ({ isExample }) => isExample,
  },
  workshop: {
    address: "write.html",
    use: (page) => press(page, button(page, /^Clear the vote|^Keep entries/), button(page, /^Attack$/)),
    restored: ({ workshop }) => workshop.draft.source,
  },
};

/** Returns the path of every field, such as `run.visited.time`. An array's elements share one. */
function fieldsOf(value, path = "") {
  if (Array.isArray(value)) return value.flatMap((element) => fieldsOf(element, `${path}[]`));
  if (value === null || typeof value !== "object") return [];
  return Object.entries(value).flatMap(([key, inner]) => [
    `${path}.${key}`,
    ...fieldsOf(inner, `${path}.${key}`),
  ]);
}

async function currentEntry(page) {
  await settled(page);
  return page.evaluate(() => ({
    address: location.href.slice(location.origin.length + 1),
    state: history.state,
  }));
}

const memoryOf = ({ state }) => fromStored(JSON.stringify(state));

for (const [name, { address, use, restored }] of Object.entries(SCREENS))
  test(`the frozen history entry "${name}" still has the page's format, and opens`, async ({ page }) => {
    await open(page, address);
    await use(page);
    const written = await currentEntry(page);

    const file = new URL(`../data/frozen/entries/${name}.json`, import.meta.url);
    if (process.env.FREEZE && !existsSync(file)) writeFileSync(file, `${JSON.stringify(written, null, 2)}\n`);
    const frozen = JSON.parse(readFileSync(file, "utf8"));
    const fields = new Set(fieldsOf(memoryOf(written)));
    expect(
      new Set(fieldsOf(memoryOf(frozen))).difference(fields),
      "fields that are no longer stored",
    ).toEqual(new Set());

    // A page without scripts can't overwrite the entry.
    await page.goto("./icon.svg");
    await page.evaluate(({ state, address }) => history.replaceState(state, "", `./${address}`), frozen);
    await page.reload();
    expect(restored(memoryOf(await currentEntry(page)))).toEqual(restored(memoryOf(frozen)));
    await expect(page.getByRole("alert")).toHaveCount(0);
  });
