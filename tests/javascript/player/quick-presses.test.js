import { expect, test, vi } from "vitest";
import { move, toStep } from "../../../www/views/player/controls.js";
import { RunElement } from "../../../www/views/run/run-element.js";
import { freshText } from "../sources.js";
import { openPlayer } from "./open-player.js";
import { Screen } from "./screen.js";

const CLUSTER = freshText("raft", 3);

/** Opens a screen that acts as the page does. */
async function open(text = CLUSTER) {
  const screen = await Screen.open(text);
  const { act, actOn, perform, reportErrors } = RunElement.prototype;
  return Object.assign(screen, { act, actOn, perform, reportErrors, notify() {}, fail: vi.fn() });
}

test("each action is decided from the result of the one before", async () => {
  const screen = await open();
  const write = () => screen.actOn((frame) => [["submit", ["c1", null, frame.nextRequests.write]]]);
  await screen.wait(Promise.all([write(), write(), write()]));
  expect((await screen.wait(screen.player.run.do("toText"))).match(/x=\d/g)).toEqual(["x=1", "x=2", "x=3"]);
});

test("a refusal is only reported if the screen was up to date, and doesn't block later presses", async () => {
  const screen = await open();
  const crash = (server) => screen.act(["crash", [server]]);
  expect(await screen.wait(Promise.all(["n1", "n1", "n2"].map(crash)))).toEqual([true, false, true]);
  expect(screen.fail).not.toHaveBeenCalled();

  await screen.wait(crash("n1"));
  expect(screen.fail).toHaveBeenCalledOnce();
});

test("Play waits for earlier steps, and Pause for an earlier action", async () => {
  const screen = await open();
  const { player } = screen;
  await screen.wait(Promise.all(["step", "step", "play"].map((name) => move(player, name))));
  expect(player.state).toBe("started");

  const acting = screen.act(["crash", ["n1"]]);
  await screen.pass(1);
  await screen.wait(Promise.all([acting, move(player, "play")]));
  expect(player.state).toBe("paused");
});

test("pressing Back twice goes back two steps", async () => {
  const screen = await open(`${CLUSTER}\n${'run 10ms\ncaption "A step."\nstop\n'.repeat(4)}`);
  const { player, presenter, story } = screen;
  await screen.wait(player.move((cursor) => toStep(cursor, story.steps[3].line)));
  await screen.wait(Promise.all([presenter.goBack(), presenter.goBack()]));
  screen.draw();
  expect(story.now).toBe(1);
});

test("a press that is still waiting doesn't reach the next run", async () => {
  const screen = await open();
  const presses = ["crash", "restart"].flatMap((method) =>
    ["n1", "n2", "n3"].map((server) => screen.act([method, [server]])),
  );
  await screen.pass(1);
  await screen.wait(openPlayer(screen.connection, CLUSTER, screen.player));
  expect(await screen.wait(Promise.all(presses))).toContain(false);
  expect(await screen.wait(screen.player.run.do("toText"))).not.toMatch(/crash|restart/);
});

test("presses wait for an expected run, and are dropped if it doesn't open", async () => {
  const screen = await open();
  const { player, connection } = screen;
  player.deferPressesUntil(openPlayer(connection, freshText("zab"), player).then(() => true));
  await screen.wait(Promise.all([move(player, "step"), move(player, "step"), screen.act(["crash", ["n5"]])]));
  expect([player.info.protocol.key, player.frame.position, player.frame.nodes[4].up]).toEqual([
    "zab",
    4,
    false,
  ]);

  player.deferPressesUntil(Promise.resolve(false));
  expect(await screen.wait(screen.act(["crash", ["n1"]]))).toBe(false);
});

test("the story's button only offers to heal a partition if there is one", async () => {
  const screen = await open();
  await screen.wait(screen.act(["act", ["cut n1<->n2"]]));
  expect(screen.player.frame.outcome.next.words).toBe("Restore all links");
});
