import { expect, test } from "vitest";
import { openingScenario } from "../../../www/content/scenarios.js";
import { leadersOf } from "../../../www/engine/leaders.js";
import { Screen } from "./screen.js";

test("after a violation, a read that violates more invariants plays on to its answer", async () => {
  const screen = await Screen.open(openingScenario());
  const { presenter, player, story } = screen;
  const act = (...lines) =>
    screen.wait(
      player.move((cursor) => presenter.actAndPlay(cursor, ...lines.map((line) => ["act", [line]]))),
    );
  story.endsFree = true;
  await screen.wait(player.move((cursor) => cursor.seekLine(player.info.story.at(-1).line)));

  await act("crash n1", "crash n2", "crash n3", "wipe n1", "wipe n2", "restart n1", "restart n2");
  await screen.wait(player.move((cursor) => cursor.runTo(player.at + 3_000_000)));
  screen.draw();
  const { length } = player.frame.checks.broken;
  expect(screen.content.tone).toBe("failure");

  await act(`submit c1 -> ${leadersOf(player.frame)[0].name} get x`);
  await screen.pass(15_000);
  expect(player.frame.checks.broken.length).toBeGreaterThan(length);
  expect(player.frame.clients[0].ops.at(-1).outcome).toBe("ok");
});
