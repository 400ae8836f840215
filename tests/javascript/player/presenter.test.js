import { expect, test, vi } from "vitest";
import { Presenter } from "../../../www/views/player/presenter.js";
import { Story } from "../../../www/views/player/story/story.js";

const frame = /** @type {any} */ ({ position: 3, holds: [], checks: { broken: [{}] } });

test("a new run doesn't inherit the previous run's failure", () => {
  const player = /** @type {any} */ ({ frame, info: {}, state: "paused", isWithoutRule: true });
  const presenter = new Presenter(player, new Story(), () => {});
  const harm = { harm: "x=1 is lost.", faults: [], falseAnswers: [] };
  presenter.followImpact({ ...frame, harm, nodes: [], clients: [] });
  expect(presenter).toMatchObject({ impact: { harm: "x=1 is lost." }, without: 3 });
  presenter.reset();
  expect(presenter).toMatchObject({ impact: null, without: null });
});

test("the previous action isn't reported as having no effect while a new one is in flight", async () => {
  const player = /** @type {any} */ ({
    frame: { ...frame, checks: { broken: [] }, outcome: {} },
    info: {},
    run: {},
    state: "paused",
    allowReading() {},
  });
  const presenter = new Presenter(player, new Story(), () => {});
  const follow = vi.fn();
  presenter.reaction = /** @type {any} */ ({ phase: "waiting", follow, begin: () => {} });
  const act = async () => {
    player.isActing = true;
    presenter.follow(player.frame, 16);
    player.isActing = false;
  };
  await presenter.actAndPlay({ frame, act }, ["crash", ["n1"]]);
  expect(follow).not.toHaveBeenCalled();
  presenter.follow(player.frame, 32);
  expect(follow).toHaveBeenCalledTimes(1);
});
