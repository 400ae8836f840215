// Presses a live figure's buttons in a seeded random order, mixed with a host page's calls.

import { STALE_LEADER } from "../../../www/engine/testing/stale-leader.js";
import { playFor, settled } from "../support/playback.js";
import { callFigure, expect, test } from "./article.js";

const MOVES = 40;
/** The longest that a press may play, in milliseconds. */
const MAX_PRESS_MS = 4_500;
/** How far ahead of an action its result may be, in microseconds. */
const HORIZON = 3_000_000;
const RESULTS = ["elected", "committed", "truncated", "answered"];
const ACTIONS = /^(Submit|Partition|Heal)/;

const FIGURES = [
  { name: "an empty figure", inside: "" },
  { name: "five ZAB servers", inside: "protocol zab\nservers 5", reducedMotion: "reduce" },
  { name: "a scripted run", inside: STALE_LEADER },
  { name: "a lesson", inside: '<a href="#a-split-vote-elects-nobody">A split vote</a>' },
];

/** Returns a function that picks from a list, using a linear congruential generator. */
function picker(seed) {
  let state = seed;
  return (list) => {
    state = (state * 48_271) % 2_147_483_647;
    return list[state % list.length];
  };
}

/** Returns a key for the moment on screen, and for all that leads to it. */
const momentOf = (page) =>
  page.locator("consensus-playground").evaluate(async (figure) => {
    const { position, line } = await figure.frame();
    return `${position} ${line} ${await figure.fingerprint()}\n${await figure.toText()}`;
  });

/** Calls a method that may start playback, and lets it arrive. */
async function play(page, method, ...args) {
  const call = await page
    .locator("consensus-playground")
    .evaluateHandle((figure, [method, args]) => ({ result: figure[method](...args) }), [method, args]);
  await settled(page);
  await playFor(page, 2 * MAX_PRESS_MS);
  return call.evaluate(({ result }) => result);
}

/** Returns every step that goToStep() accepts. */
async function stepsOf(page) {
  const steps = [];
  const exists = (step) =>
    callFigure(page, "goToStep", step).then(
      () => true,
      () => false,
    );
  while (await exists(steps.length + 1)) steps.push(await momentOf(page));
  return steps;
}

/** Expects the figure to have stopped after its last action, with none of that action's results still to come. */
async function expectResult(page, history) {
  const state = await page.locator("consensus-playground").evaluate(async (figure, horizon) => {
    const { at, position, nodes, groups } = await figure.frame();
    const { at: actedAt, info } = (await figure.window(0, at, 1, "time")).actions.at(-1);
    await figure.ahead(actedAt + horizon);

    const { later } = await figure.feed(position + 1_000_000, 200);
    const missed = later.filter((event) => event.at <= actedAt + horizon).map(({ kind }) => kind);

    // A partition's result in ZAB is its stranded leader, which is gone before anything else happens.
    const leader = nodes.find(({ up, role }) => up && role === "Leading");
    const isInMinority = groups.some((side) => side.includes(leader?.name) && 2 * side.length < nodes.length);
    const isStranded = info.kind === "partition" && isInMinority;
    return { canPause: figure.figure.canPause, hasPlayed: at > actedAt, missed: isStranded ? [] : missed };
  }, HORIZON);

  const missed = state.missed.filter((kind) => RESULTS.includes(kind));
  expect({ ...state, missed }, history).toEqual({ canPause: false, hasPlayed: true, missed: [] });
}

for (const [n, { name, inside, reducedMotion }] of FIGURES.entries())
  test(`in ${name}, every action rests at its result and the author's steps stay as they were`, async ({
    page,
    show,
  }) => {
    await page.emulateMedia({ reducedMotion });
    await show(`<consensus-playground width="640">${inside}</consensus-playground>`);
    const steps = await stepsOf(page);
    const pick = picker(Number(process.env.CAMPAIGN_SEED ?? 1) * 7_919 + n);
    const history = [];
    let actions = 0;

    const press = async () => {
      await settled(page);
      const buttons = await page.locator("playground-story").getByRole("button").all();
      const button = pick(buttons);
      const label = (await button.getAttribute("aria-label")) ?? (await button.innerText());
      history.push(label);
      await button.dispatchEvent("click");
      await settled(page);

      // Some presses come while the last one is still playing.
      const ms = pick([0, 700, MAX_PRESS_MS, MAX_PRESS_MS]);
      await playFor(page, ms);
      if (ms < MAX_PRESS_MS || !ACTIONS.test(label.trim())) return;

      actions += 1;
      await expectResult(page, history.join(", "));
    };

    const call = async (method, ...args) => {
      history.push(`${method}(${args})`);
      await callFigure(page, method, ...args).catch(({ message }) => expect(message).toMatch(/n1/));
    };

    // Wherever the user goes from a step, the host page's next call leads on from there.
    const detour = async () => {
      const index = pick([...steps.keys()]);
      const [method, offset] = pick([
        ["next", 1],
        ["back", -1],
      ]);
      await call("goToStep", index + 1);
      expect(await momentOf(page), history.join(", ")).toBe(steps[index]);

      await page.getByRole("button", { name: /^n1 / }).first().click({ button: "right" });
      await page
        .getByRole("menuitem", { name: /^(Crash|Restart)/ })
        .first()
        .click();
      await press();
      if (!/^(Submit|Partition|Heal|Step)/.test(history.at(-1).trim()) || !steps[index + offset]) return;

      history.push(`${method}()`);
      expect(await play(page, method), history.join(", ")).toBe(true);
      expect(await momentOf(page), history.join(", ")).toBe(steps[index + offset]);
    };

    const takeOver = async () => {
      await call("goToStep", steps.length);
      await settled(page);
      const button = page.getByRole("button", { name: "Try it yourself" });
      if (await button.isVisible()) await button.click();
    };

    const calls = [["play"], ["halt"], ["step"], ["heal"], ["crash", "n1"], ["restart", "n1"]];
    const host = () => call(...pick(calls));
    for (let move = 0; move < MOVES; move += 1)
      await pick([press, press, press, press, press, host, host, detour, takeOver])();

    expect(actions).toBeGreaterThan(0);
    expect(await stepsOf(page), history.join(", ")).toEqual(steps);
  });
