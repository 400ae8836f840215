// Counts the engine requests that a click causes, since each is a round trip to the worker.

import { menuItem, open, server, stepUntilLeader } from "../support/cluster.js";
import { settled } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

/** Starts recording the methods called by each message to a worker. */
const countRequests = (page) =>
  page.evaluate(() => {
    const { postMessage } = Worker.prototype;
    globalThis.requests = [];
    Worker.prototype.postMessage = function (message) {
      const [, calls] = message.args;
      globalThis.requests.push(calls.map(([method]) => method).join(" "));
      return postMessage.call(this, message);
    };
  });
/** Returns the recorded requests, except background ones for the URL's link and the branch names. */
const requests = (page) =>
  page.evaluate(() =>
    globalThis.requests.filter((asked) => !/^(toLink|saveBranches|shared|namedBranches)\b/.test(asked)),
  );

test("crashing a server takes three requests: for the menu, the action and the headline", async ({
  page,
}) => {
  await open(page);
  const leader = await stepUntilLeader(page);
  await settled(page);
  await countRequests(page);
  await server(page, leader).click();
  await menuItem(page, /^Crash/).click();
  await expect(server(page, leader)).toHaveAccessibleName(/down/);
  await settled(page);
  expect(await requests(page)).toHaveLength(3);
});
