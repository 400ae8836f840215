// A history entry restores its screen. Each walk makes a few seeded presses, and then compares everything on screen
// after a reload, or after leaving and returning by Back or by the header. It fails if a mode keeps something outside
// its `memory`.

import { MODES } from "../../www/playground/modes/registry.js";
import { runElement } from "./support/playback.js";
import { expect, test } from "./support/playground.js";
import { settledPage, visibleState, walkOn } from "./support/random-walk.js";

const SEEDS = process.env.CAMPAIGN === "full" ? [1, 2, 3, 4, 5, 6] : [1];
const PRESSES = 4;

const TOOLS = [/^More tabs/, /^Tools/];
const FAULT = [/^n2 .*Actions$/, /^Crash/];

/** Where the walks start: an address, and the controls to press first. The keys name a mode, or another screen. */
const STARTS = {
  "front page": [[""], ["", ...FAULT]],
  lesson: [["#whose-copies-count"], ["#a-split-vote-elects-nobody/3", ...FAULT]],
  puzzle: [["#make-two-leaders-at-once", ...FAULT]],
  sandbox: [["?play=free", /^Submit/, ...FAULT, /^\d+\.\d+ s /], ["?play=hand"]],
  rules: [["#rules/raft/one-vote-per-term"], ["#rules/paxos/majority/2", ...FAULT]],
  late: [["#a-majority-is-not-enough-for-an-entry-of-an-older-term/10/off", "When was it too late?"]],
  drop: [["#six-rules"]],
  quiz: [["?play=quiz"]],
  comparison: [["#who-will-keep-the-write"], ["?play=free", /^Submit/, ...TOOLS, "Compare protocols"]],
  logs: [["?play=logs", "Show an example"]],
  history: [["?play=history"]],
  plan: [["#plan/etcd/virginia=2,ireland=2"]],
  build: [["?play=build-paxos"], ["#build-raft-3=2.1.3.3.1.2.2.1.2.1.3.3.1."]],
  present: [["?present#which-write-will-stay"]],
  "lecture planner": [["course.html#plan"]],
  workshop: [["write.html#workshop"]],
};

/** These only last while time passes or a search runs. They leave an ordinary run behind. */
const TRANSIENT = ["chaos", "counterexample"];

test("every mode has a walk", () => {
  expect([...Object.keys(STARTS), ...TRANSIENT]).toEqual(expect.arrayContaining(Object.keys(MODES)));
});

const WAYS_BACK = {
  "a reload": (page) => page.reload(),
  Back: (page) => page.goto("./play.html").then(() => page.goBack()),
};

for (const [name, starts] of Object.entries(STARTS))
  for (const [n, [address, ...presses]] of starts.entries())
    for (const seed of SEEDS) {
      const [way, comeBack] = Object.entries(WAYS_BACK)[(seed + n + 1) % 2];

      test(`${name} ${n + 1} is the same after ${way}, with seed ${seed}`, async ({ page }) => {
        await page.goto(`./${address}`);
        const made = await walkOn(page, presses, { seed: seed * 100 + n, count: PRESSES });
        const before = await visibleState(page);

        await comeBack(page);
        await settledPage(page);
        expect(await visibleState(page), `after ${made}`).toBe(before);
      });
    }

// Rules opens in the same document, and Learn in another one.
for (const section of ["Rules", "Learn"])
  for (const seed of SEEDS)
    test(`the sandbox is the same after visiting ${section}, with seed ${seed}`, async ({ page }) => {
      const follow = (name) => page.getByRole("banner").getByRole("link", { name, exact: true }).click();
      const branches = () => runElement(page).evaluate(({ run }) => run.do("saveBranches"));
      const [address, ...presses] = STARTS.sandbox[0];
      await page.goto(`./${address}`);
      const made = await walkOn(page, [...presses, /^Submit/], { seed, count: PRESSES });
      const before = [await visibleState(page), await branches()];

      await follow(section);
      await expect(page).toHaveURL(/rules|course/);
      await follow("Sandbox");
      await expect(page).toHaveURL(/#free-play/);
      await settledPage(page);
      expect([await visibleState(page), await branches()], `after ${made}`).toEqual(before);
    });
