import {
  clock,
  expectRefusal,
  leaders,
  open,
  openAtStart,
  openSandbox,
  openSandboxTab,
  playbackButton,
  ruleLine,
  SMALL_CLUSTER,
  server,
  stepUntilLeader,
} from "../support/cluster.js";
import { settled } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

const cell = (page, from, to) => page.getByRole("button", { name: `${from} to ${to} cut`, exact: true });

/** Elects a leader, then opens a tab. */
async function openTab(page, name) {
  await openSandbox(page);
  await stepUntilLeader(page);
  await openSandboxTab(page, name);
}

async function enterManualMode(page) {
  await openAtStart(page, SMALL_CLUSTER);
  await openSandboxTab(page, "Messages");
  await page.getByRole("switch", { name: "Deliver manually" }).check();
}

test("a tab opened with the keyboard is next in the focus order", async ({ page }) => {
  await open(page);
  await page.getByRole("button", { name: "Break it…" }).press("Enter");
  await page.getByRole("menuitem", { name: "Cut individual links…" }).press("Enter");
  await expect(page.getByRole("region", { name: "About this run" })).toBeFocused();
  await page.keyboard.press("Tab");
  await expect(page.getByRole("tab", { name: "Events" })).toBeFocused();
  await expect(page.getByRole("tabpanel", { name: "Network" })).toBeVisible();
});

test("the link matrix cuts and restores one direction by keyboard, and a row header cuts the whole row", async ({
  page,
}) => {
  await openTab(page, "Network");
  await cell(page, "n1", "n2").focus();
  await page.keyboard.press("ArrowRight");
  await expect(cell(page, "n1", "n3")).toBeFocused();
  for (const isCut of ["true", "false"]) {
    await page.keyboard.press("Enter");
    await expect(cell(page, "n1", "n3")).toHaveAttribute("aria-pressed", isCut);
    await expect(cell(page, "n3", "n1")).toHaveAttribute("aria-pressed", "false");
  }
  await page.getByRole("button", { name: "Cut everything c1 sends" }).click();
  for (const name of ["n1", "n2", "n3"])
    await expect(cell(page, "c1", name)).toHaveAttribute("aria-pressed", "true");
  await page.getByRole("button", { name: "Restore everything c1 sends" }).click();
  await expect(cell(page, "c1", "n2")).toHaveAttribute("aria-pressed", "false");
});

test("message loss can be set for all links or for a single link", async ({ page }) => {
  await openTab(page, "Network");
  const loss = page.getByLabel("Lost (%)");
  await loss.fill("12.5");
  await page.getByRole("button", { name: "Apply", exact: true }).click();
  const links = page.getByLabel("Apply to");
  await links.selectOption("n1-n3");
  await loss.fill("7");
  await page.getByRole("button", { name: "Apply", exact: true }).click();
  await expect(links.locator("option:checked")).toHaveText(/^n1 ↔ n3: .*7% lost/);
  await links.selectOption("");
  await expect(loss).toHaveValue("12.5");
  await links.selectOption("n1-n3");
  await expect(loss).toHaveValue("7");
});

test("the link form shows the settings in force after a refusal, and after going back", async ({ page }) => {
  await openTab(page, "Network");
  const loss = page.getByLabel("Lost (%)");
  await loss.fill("30");
  await loss.press("Enter");
  await settled(page);
  await playbackButton(page, "Back").click();
  await expect(loss).toHaveValue("0");

  for (const [field, value, message] of [
    [loss, "150", "100"],
    [page.getByLabel("Minimum latency"), "900", /range|latency/],
  ]) {
    const before = await field.inputValue();
    await field.fill(value);
    await field.press("Enter");
    await expectRefusal(field, message);
    await playbackButton(page, "Back").click();
    await expect(field).toHaveValue(before);
  }
});

test("a refused option is marked at its field, which then shows the value in force", async ({ page }) => {
  await openTab(page, "Rules");
  await page.locator("summary", { hasText: /^\s*Options/ }).click();
  const field = page.getByLabel("Option: heartbeat-interval");
  await field.fill("abc");
  await field.press("Tab");
  await expectRefusal(field, /^heartbeat-interval: /);

  await playbackButton(page, "Step").click();
  await expect(field).toHaveValue("100ms");
  await expect(field).not.toHaveAttribute("aria-invalid");
});

test("an election can be won in manual mode using the list and the main button", async ({ page }) => {
  await enterManualMode(page);
  await expect(clock(page)).toHaveText(/^event /);
  for (const name of [/^Fire n2's /, /^Deliver .*from n2 to n3/]) {
    await page.getByRole("tabpanel").getByRole("button", { name }).first().focus();
    await page.keyboard.press("Enter");
    await settled(page);
  }
  for (let n = 0; n < 8 && !(await leaders(page).isVisible()); n++) {
    await playbackButton(page, "Step").click();
    await settled(page);
  }
  await expect(leaders(page)).toHaveAccessibleName(/^n2 /);
});

test("a rule can be switched off, which shows on the stage, in the title and URL", {
  tag: "@everyday",
}, async ({ page }) => {
  await openTab(page, "Rules");
  const knob = ruleLine(page, "one-vote-per-term");
  await knob.focus();
  await page.keyboard.press("Enter");
  await expect(knob).not.toBeChecked();
  await expect(page.getByTitle(/^A server votes only once/)).toBeVisible();
  await expect(page).toHaveTitle(/a rule is off/);
  await expect.poll(() => page.url()).toContain("without-one-vote-per-term");
  await knob.click();
  await expect(page.getByRole("button", { name: "1 rule off" })).toBeHidden();
});

test("a rule that isn't part of Raft is hidden by default and can be added", async ({ page }) => {
  await openTab(page, "Rules");
  const knob = ruleLine(page, "all-must-confirm");
  await expect(knob).toBeAttached();
  await expect(knob).toBeHidden();
  await page.locator("summary", { hasText: "Not in Raft" }).click();
  await knob.click();
  await expect(knob).toBeChecked();
  await expect(page.getByRole("button", { name: "1 rule added" })).toBeVisible();
  await expect(page).toHaveTitle(/a rule is added/);
});

test("pressing an inactive line sets the option that it needs, and the feed marks the change", async ({
  page,
}) => {
  await openTab(page, "Rules");
  await page.locator("summary", { hasText: "Stable leaders" }).click();
  const rule = ruleLine(page, "refusal-carries-term");
  await expect(rule).toContainClass("inactive");
  await rule.hover();
  await expect(page.locator("playground-sheet .footer")).toContainText("Needs the option “pre-vote on”.");
  await rule.click();
  await expect(rule).not.toContainClass("inactive");
  await expect(rule).toBeChecked();
  await page.locator("summary", { hasText: /^\s*Options/ }).click();
  await expect(page.getByRole("switch", { name: "Option: pre-vote", exact: true })).toBeChecked();
  await openSandboxTab(page, "Events");
  const marks = page.getByRole("list", { name: "Switched for the whole run" });
  await expect(marks).toContainText("Option set: pre-vote on");
  await marks.getByRole("button").click();
  await expect(marks).toBeHidden();
});

test("the Inspect tab shows durable state, volatile state and changes", async ({ page }) => {
  await openAtStart(page, SMALL_CLUSTER);
  await page.evaluate(async () => {
    const app = document.querySelector("consensus-app");
    await app.openText("consensus 1\nprotocol raft\ndisk explicit\nfire n1 election\n", false);
    await app.player.move((cursor) => cursor.next());
  });
  await openSandboxTab(page, "Inspect");
  const disk = page.getByRole("region", { name: "On disk" });
  const memory = page.getByRole("region", { name: "Lost in a crash" });
  await expect(disk.getByText("not yet on disk")).toBeVisible();
  await expect(memory.getByText("current term")).toBeVisible();
  await expect(memory.locator(".new").first()).toHaveText("1");
  await expect(memory.getByText("was 0").first()).toBeVisible();
  await disk.getByRole("button", { name: "Sync now" }).click();
  await expect(disk.getByText("No writes are pending.")).toBeVisible();
  await expect(disk.getByText("current term")).toBeVisible();
  await expect(memory.getByText("current term")).toBeHidden();
});

test("a command can be sent from the Inspect tab", async ({ page }) => {
  await openTab(page, "Inspect");
  await page.getByRole("tabpanel").getByRole("button", { name: "c1", exact: true }).click();
  const box = page.getByRole("tabpanel").getByRole("form", { name: "Send a command from c1" });
  await box.getByLabel("Command").fill("get k");
  await box.getByRole("button", { name: "Send" }).click();
  await expect(page.locator("playground-panel .ops li").first()).toContainText("get k");
});

test("when a message leaves the list, focus moves to the next item", async ({ page }) => {
  await enterManualMode(page);
  const panel = page.getByRole("tabpanel");
  await panel.getByRole("button", { name: /^Fire n2's / }).click();
  await expect(panel.getByRole("button", { name: /^Deliver/ })).toHaveCount(2);
  const first = panel.getByRole("button", { name: /^Drop/ }).first();
  await first.focus();
  await page.keyboard.press("Enter");
  await expect(panel.getByRole("button", { name: /^Drop/ })).toHaveCount(1);
  const focused = () =>
    page.evaluate(() => {
      const inner = document.querySelector("consensus-app").shadowRoot.activeElement?.shadowRoot;
      return inner?.activeElement?.closest("li, .body")?.tagName;
    });
  await expect.poll(focused).toBe("LI");
  await panel.getByRole("button", { name: /^Drop/ }).focus();
  await page.keyboard.press("Enter");
  await expect(panel.getByRole("button", { name: /^Drop/ })).toHaveCount(0);
  await expect.poll(focused).toBe("LI");
});

test("stepping swaps the feed for the card, but leaves any other tab open", async ({ page }) => {
  await openTab(page, "Events");
  const shown = page.getByRole("tabpanel");
  await playbackButton(page, "Step").click();
  await expect(shown).toHaveAccessibleName("Step");
  await page.keyboard.press("s");
  await expect(shown).toHaveAccessibleName("Events");

  await openSandboxTab(page, "Inspect");
  await playbackButton(page, "Step").click();
  await settled(page);
  await expect(shown).toHaveAccessibleName("Inspect");
  await openSandboxTab(page, "Step");
  await expect(page.getByRole("article", { name: "This step" })).toBeVisible();
});

test("a story that mentions a tab offers to open it but doesn't open it automatically", async ({ page }) => {
  await open(page, "#the-consensus-problem/11");
  const button = page.getByRole("button", { name: "See the invariants" });
  await expect(button).toBeVisible();
  await expect(page.getByRole("tab")).toHaveCount(0);
  await button.click();
  await expect(page.getByRole("tabpanel", { name: "Invariants" })).toBeVisible();
  await expect(button).toHaveCount(0);
});

test("an untimed run labels events with consistent numbers instead of times", async ({ page }) => {
  const text = [
    "consensus 1\nprotocol raft\nservers 3\nclients 1\n",
    "fire n1 election\ndeliver all\nsubmit c1 -> n1 set x=1\ndeliver all\ncrash n2\n",
  ].join("\n");
  await open(page, `#text=${encodeURIComponent(text)}`);
  await page.keyboard.press("End");
  await expect(server(page, "n2")).toHaveAccessibleName(/down|crashed/);

  await settled(page);
  const step = await clock(page).textContent();
  for (const name of ["Rules", "Invariants", "Inspect", "Messages"]) {
    await openSandboxTab(page, name);
    await settled(page);
    expect(await page.locator("playground-panel").innerText(), name).not.toMatch(/(^|\D)0 ms/);
  }
  await openSandboxTab(page, "Events");
  await expect(page.locator("playground-feed .moment").first()).toHaveText(new RegExp(`${step}.*n2`, "s"));
});

test("a tab that was opened after the last move is still open after a reload", async ({ page }) => {
  await openTab(page, "Network");
  await cell(page, "n1", "n2").click();
  await settled(page);

  await openSandboxTab(page, "Rules");
  await page.reload();
  await expect(page.getByRole("tab", { name: "Rules", selected: true })).toBeVisible();
});
