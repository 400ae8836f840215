// Tests the order of the host page's calls, and how they end, for every method of the element.

import { METHODS } from "../../../www/playground/embed/methods.js";
import { playFor, settled } from "../support/playback.js";
import { expect, expectStep, figureWith, test } from "./article.js";

const STORY = `consensus 1
protocol raft
seed 16
until leader within 2s
caption "One."
stop
crash follower.1
run 300ms
submit c1 -> leader set x=1
caption "Two."
stop
run 300ms
caption "Three."
stop
run 300ms
caption "Four."
stop
`;
const REMOVED = "This figure has been removed from the page.";

/** The arguments of each method that needs some. `MESSAGE` stands for a message that is in flight at step 2. */
const MESSAGE = "message";
const ARGUMENTS = {
  act: ["crash leader"],
  actions: ["n1"],
  ahead: [2_000_000],
  appliedRules: [5],
  scenarioForAnswer: [0, 0],
  captions: [0],
  causes: [0],
  crash: ["leader"],
  cut: ["n1", "n2", true],
  delay: [MESSAGE, 1000],
  deliver: [MESSAGE],
  difference: [STORY],
  drop: [MESSAGE],
  duplicate: [MESSAGE],
  events: [0, 5],
  explain: [5],
  feed: [0, 5],
  fire: ["follower.1", "election"],
  fromLink: ["a-split-vote-elects-nobody"],
  fromText: [STORY],
  goToStep: [3],
  heard: ["leader"],
  highlight: ["leader"],
  inside: ["leader"],
  lines: [0, 5],
  logs: [1, 2],
  restoreLink: ["n1", "n2"],
  moments: [0, 1_000_000],
  partition: [[["leader"]]],
  pause: ["leader"],
  restart: ["last-crashed"],
  resume: ["leader"],
  run: [2_000_000],
  seek: [5],
  seekLine: [1],
  seekTime: [2_000_000],
  setOption: ["pre-vote", "on"],
  shared: ["A title", ""],
  skipHeartbeats: [true],
  stepCard: [5],
  submit: ["x=2"],
  switchBranch: [0],
  switchRule: ["up-to-date-log", false],
  sync: ["leader"],
  toFiring: ["up-to-date-log", false],
  toKeyEvent: [true],
  why: ["leader"],
  window: [0, 1_000_000, 10, "time"],
  wipe: ["leader"],
};
/** The calls that step 2 has no use for. */
const IMPOSSIBLE = ["scenarioForAnswer", "restoreLink", "resume"];
const OWN_METHODS = ["play", "halt", "next", "back", "goToStep", "highlight", "fromText", "fromLink"];

/** Calls a method at step 2 in three ways, and returns how each call ended and where it left the run. */
async function callInEveryWay(figure, { method, args, text, placeholder }) {
  const outcome = (call) =>
    call.then(
      (value) => ({ value: JSON.stringify(value) }),
      ({ message }) => ({ error: message }),
    );
  const ending = async (call) => {
    const result = await outcome(call);
    await figure.halt();
    return { ...result, run: await figure.fingerprint(), position: (await figure.frame()).position };
  };

  await figure.fromText(text);
  await figure.goToStep(2);
  const { messages, nodes } = await figure.frame();
  const { id } = messages.find(({ to }) => nodes.some(({ name, up }) => name === to && up));
  const call = () => figure[method](...args.map((one) => (one === placeholder ? id : one)));
  const awaited = await ending(call());

  await figure.fromText(text);
  figure.goToStep(2);
  const queued = await ending(call());

  const parent = figure.parentNode;
  const pending = outcome(call());
  figure.remove();
  const removed = await pending;
  parent.append(figure);
  return { awaited, queued, removed };
}

const NAMES = [...Object.keys(METHODS), ...OWN_METHODS];
/** The methods are tested in groups of this size, because each has to open the story twice. */
const GROUP = 12;

for (let from = 0; from < NAMES.length; from += GROUP) {
  const names = NAMES.slice(from, from + GROUP);

  test(`${names[0]}() to ${names.at(-1)}() wait for earlier calls, and only halt() outlives the figure`, async ({
    page,
    show,
  }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    await show(figureWith(STORY) + figureWith(STORY));
    const [other, figure] = await page.locator("consensus-playground").all();
    await other.evaluate((one) => one.ready()); // it keeps the engine running

    for (const name of names) {
      const call = {
        method: name,
        args: ARGUMENTS[name] ?? [],
        text: STORY,
        placeholder: MESSAGE,
      };
      const { awaited, queued, removed } = await figure.evaluate(callInEveryWay, call);

      if (!IMPOSSIBLE.includes(name)) expect.soft(awaited.error, name).toBeUndefined();
      expect.soft(queued, name).toEqual(awaited);
      expect.soft(removed.error, name).toBe(name === "halt" ? undefined : REMOVED);
    }
  });
}

test("a queued halt() resolves if the figure is removed before its turn", async ({ page, show }) => {
  await show(figureWith(STORY));
  const endings = await page.locator("consensus-playground").evaluate(async (figure) => {
    await figure.ready();
    const calls = Promise.allSettled([figure.seekTime(600_000_000), figure.halt(), figure.pause()]);
    while (!figure.figure.player.isBusy) await Promise.resolve();
    figure.remove();
    return (await calls).map(({ status }) => status);
  });
  expect(endings).toEqual(["rejected", "fulfilled", "fulfilled"]);
});

test("next() plays outside its turn, so halt() stops it and a second next() skips to its step", async ({
  page,
  show,
}) => {
  await show(figureWith(STORY));
  const figure = page.locator("consensus-playground");

  await figure.evaluate((one) => Promise.all([one.next(), one.halt()]));
  await playFor(page, 5_000);
  await expectStep(page, 1);

  await figure.evaluate((one) => Promise.all([one.goToStep(2), one.next(), one.next()]));
  await settled(page);
  await expectStep(page, 3);
});
