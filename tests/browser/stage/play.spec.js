import { violations } from "../support/axe.js";
import {
  choose,
  client,
  clock,
  expectRefusal,
  menuItem,
  open,
  openSandbox,
  playbackButton,
  server,
  setServers,
  share,
  stepUntilLeader,
  stepUntilVisible,
  submitCommand,
  useTool,
} from "../support/cluster.js";
import { playUntil, runElement } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

test("dragging along the track moves the playhead", async ({ page }) => {
  await openSandbox(page);
  await stepUntilLeader(page);
  await page.keyboard.press("Home");
  await expect(clock(page)).toHaveText("0.000 s");
  const track = await page.getByRole("slider", { name: /^Playhead/ }).boundingBox();
  await page.mouse.move(track.x + 10, track.y + 20);
  await page.mouse.down();
  await page.mouse.move(track.x + 30, track.y + 20, { steps: 4 });
  await page.mouse.up();
  await expect(clock(page)).toHaveText(/^0\.1\d\d s/);
});

test("the speed can be changed by menu and by key", async ({ page }) => {
  await openSandbox(page);
  const speed = page.getByRole("button", { name: /^Speed/ });
  await expect(speed).toHaveText("0.1×");
  await page.keyboard.press("+");
  await expect(speed).toHaveText("0.2×");
  await speed.click();
  await menuItem(page, "0.01× real time").click();
  await expect(speed).toHaveText("0.01×");
});

test("an invalid command shows an error, and a valid one gets a response", async ({ page }) => {
  await openSandbox(page);
  await stepUntilLeader(page);
  await submitCommand(page, "sett y=2");
  // A typed command has no line number.
  const field = page.getByRole("textbox", { name: "Command", exact: true });
  await expectRefusal(field, /^Unknown operation sett/);
  await submitCommand(page, "set y=2");
  await expect(field).not.toHaveAttribute("aria-invalid");
  await stepUntilVisible(page, client(page, "y=2.* saved"));
});

test("dragging across the ring partitions the network, which can then be healed", async ({ page }) => {
  await openSandbox(page);
  await stepUntilLeader(page);
  const { x, y, width, height } = await server(page, "n3").boundingBox();
  await page.mouse.move(x, y - 25);
  await page.mouse.down();
  await page.mouse.move(x + width + 60, y + height, { steps: 5 });
  await page.mouse.up();
  await expect(server(page, "n3")).toHaveAccessibleName(/cut off/);
  await page.getByRole("button", { name: "Heal" }).click();
  await expect(server(page, "n3")).not.toHaveAccessibleName(/cut off/);
});

test("two branches can be compared and are named after their actions", async ({ page }) => {
  await openSandbox(page);
  await setServers(page, "5");
  const leader = await stepUntilLeader(page);
  await choose(page, server(page, leader), /^Crash/);
  await playbackButton(page, "Back").click();
  await playbackButton(page, "Back").click();
  await choose(page, server(page, leader), /^Pause n\d$/);
  await useTool(page, "Branches…");
  await expect(menuItem(page, /^n\d /)).toHaveText([/^\s*n\d crashed/, /^\s*n\d paused at /]);
  await menuItem(page, "Compare side by side").click();
  await expect(page.getByText("You acted in the past")).toHaveCount(0);
  const both = page.locator("playground-lanes");
  await expect(page.locator("playground-story .text")).toHaveText(
    / in A, (and|but) .* in B\.$|^Both runs look the same/,
  );
  await expect(both.getByRole("heading", { name: /^[AB]: n\d (crashed|paused)/ })).toHaveCount(2);
  expect(await violations(page)).toEqual([]);
  await share(page);
  await expect(page.getByRole("dialog")).toContainText(
    /only hold one of the two runs on screen\.\s+B: n\d paused/,
  );
  await expect(page.getByRole("link", { name: "a story with two endings" })).toHaveAttribute(
    "href",
    /article\.html#before-and-after$/,
  );
  await page.keyboard.press("Escape");
  await both.getByRole("button", { name: "Continue with this branch" }).click();
  await expect(both).toBeHidden();
  await useTool(page, "Branches…");
  await expect(menuItem(page, /^n\d crashed/)).toBeDisabled();
});

test("a message in flight can be dropped", async ({ page }) => {
  await openSandbox(page);
  await stepUntilLeader(page);
  const message = page.getByRole("button", { name: /^\w+ from n\d to n\d/ }).first();
  await stepUntilVisible(page, message);
  const name = await message.getAttribute("aria-label");
  await message.focus();
  await page.keyboard.press("Enter");
  await menuItem(page, /^(Drop|Lose)/).click();
  await expect(page.getByRole("button", { name, exact: true })).toBeHidden();
});

test("when a leader steps down, the other servers' DOM nodes aren't moved", async ({ page }) => {
  await openSandbox(page);
  const moved = await page.evaluate(async () => {
    const app = document.querySelector("consensus-app");
    const fires = "fire n9 election\nrun 100ms\nfire n1 election\n";
    await app.openText(`consensus 1\nprotocol raft\nservers 9\n${fires}`, false);
    const seen = [];
    const observer = new MutationObserver((records) => {
      const again = records
        .flatMap(({ removedNodes }) => [...removedNodes])
        .filter((node) => node.isConnected);
      seen.push(new Set(again).size);
    });
    observer.observe(app.stage.renderRoot.querySelector("#shapes"), { childList: true });
    const leads = () => app.player.frame.nodes[8].kind === "leading";
    for (const wanted of [true, false]) {
      while (leads() !== wanted) {
        await app.player.move((cursor) => cursor.next());
        await app.settled();
      }
    }
    return seen;
  });
  expect(moved.length).toBeGreaterThan(3);
  expect(Math.max(...moved)).toBeLessThanOrEqual(1);
});

test("a focused message keeps its focus ring wherever the mouse is", async ({ page }) => {
  await openSandbox(page);
  await page.evaluate(async () => {
    const app = document.querySelector("consensus-app");
    await app.openText("consensus 1\nprotocol raft\nfire n1 election\nrun 10ms\nhold messages\n", false);
    while (app.player.frame.messages.length === 0) await app.player.move((cursor) => cursor.next());
  });
  const message = page.getByRole("button", { name: /^RequestVote from n1/ }).first();
  await page.keyboard.press("Tab"); // makes the browser show focus rings
  await message.focus();
  await server(page, "n3").hover();
  await expect(message.locator(".ring")).toHaveCSS("stroke-width", "2.5px");
});

test("a headline with room shows a long command in full", async ({ page }) => {
  const command = "flags/checkout/new-cart=on";
  await page.setViewportSize({ width: 1920, height: 960 });
  await open(page);
  await runElement(page).evaluate(
    ({ player }, line) => player.move((cursor) => cursor.act(["act", [line]])),
    `submit c1 set ${command}`,
  );

  const chip = page.locator("playground-story [part=title] .chip", { hasText: "=on" });
  await playUntil(page, () => chip.isVisible());
  await expect(chip).toHaveText(command);
});
