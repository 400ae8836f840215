import { caption, proceed, storyButton } from "../support/cluster.js";
import { expect, test } from "../support/playground.js";

test("a plan link shows its answer, follows an edit and replays the slowest crash", async ({ page }) => {
  await page.goto("./#plan/etcd/virginia=2,washington=2,ireland=1");
  const plan = page.getByRole("main", { name: "Plan a cluster" });
  await expect(caption(page)).toContainText(/When the leader crashes, writes stop for about 1\.\d s\./);
  await plan.getByRole("button", { name: "Remove a server from Ireland" }).click();
  await expect(plan.getByText("With two regions, the cluster always depends")).toBeVisible();
  await expect(page).toHaveURL(/#plan\/etcd\/virginia=2,washington=2$/);
  await expect(storyButton(page)).toHaveText("Watch the slowest crash");
  await proceed(page);
  await expect(plan).toHaveCount(0);
  await expect(page.getByRole("region", { name: "Title" })).toContainText("The slowest of");
});

test("the verdict and the configuration recommend the same value", async ({ page }) => {
  await page.goto("./#plan/etcd/virginia=1,washington=1,ireland=1");
  await expect(page.locator(".recommendation")).toContainText("Raise the election timeout to 1.5 s.");
  await expect(page.getByText("--heartbeat-interval=150 --election-timeout=1500")).toBeVisible();
  await page.getByRole("button", { name: "Use 1.5 s" }).click();
  await expect(page.locator(".recommendation")).toContainText("Keep the election timeout at 1.5 s");
});

test("a truncated link shows its error above a plan that can be corrected", async ({ page }) => {
  await page.goto("./#plan/etcd/Virginia%3D2,irel");
  const plan = page.getByRole("main", { name: "Plan a cluster" });
  await expect(plan.locator(".error")).toContainText("did you mean ireland?");
  await expect(plan.getByRole("button", { name: "Add a server to Virginia" })).toBeVisible();
  await expect(page).toHaveURL(/irel$/);
  await plan.getByRole("textbox", { name: "Plan", exact: true }).fill("etcd/virginia=2,ireland");
  await plan.getByRole("button", { name: "Apply" }).click();
  await expect(page).toHaveURL(/#plan\/etcd\/virginia=2,ireland=1$/);
  await expect(plan.locator(".error")).toHaveCount(0);
});

test("a round-trip field accepts a ping summary and reverts after invalid input", async ({ page }) => {
  await page.goto("./#plan/etcd/virginia=2,ireland=1");
  const field = page.getByRole("textbox", { name: /Round trip between/ });
  await field.fill("rtt min/avg/max/mdev = 22.900/23.400/24.100/0.400 ms");
  await field.press("Enter");
  await expect(field).toHaveValue("23.4");
  await field.fill("fast");
  await field.press("Enter");
  await expect(page.locator(".problems .error")).toContainText("“fast” isn't a round-trip time");
  await expect(field).toHaveValue("23.4");
  await expect(page).toHaveURL(/rtt=23\.4$/);
});

test("a new region gets the built-in round trips, and a custom one has to be given its own", async ({
  page,
}) => {
  await page.goto("./#plan/etcd/virginia=2,ireland=2");
  const field = (ends) => page.getByRole("textbox", { name: `Round trip between ${ends}` });
  const recommendation = page.locator(".recommendation");
  await field("Virginia and Ireland").fill("76");
  await page.getByRole("combobox", { name: "Add a region" }).focus();
  await page.getByRole("combobox", { name: "Add a region" }).selectOption("ap-southeast-2");
  await expect(field("Ireland and ap-southeast-2")).toHaveValue("265");
  await expect(recommendation).toContainText("Raise the election timeout to 3 s.");

  await page.getByRole("combobox", { name: "Add a region" }).selectOption("my-region");
  await expect(page).toHaveURL(/rtt=76(,auto){5}$/);
  await page.reload();
  await expect(caption(page)).toContainText("Enter the 3 missing round trips.");
  await expect(page.locator(".rows .row")).toHaveCount(0);

  for (const region of ["Virginia", "Ireland", "ap-southeast-2"]) {
    await field(`${region} and my-region`).fill("400");
    await page.keyboard.press("Enter");
  }
  await expect(recommendation).toContainText("Raise the election timeout to 5 s.");
});

test("a double click adds two servers", async ({ page }) => {
  await page.goto("./#plan/etcd/virginia=3");
  await page.getByRole("button", { name: "Add a server to Virginia" }).dblclick();
  await expect(page).toHaveURL(/virginia=5$/);
});

test("the map's controls and labels don't overlap or leave the screen", async ({ page }) => {
  const plans = [
    "virginia=2,washington=2,ireland=2",
    "virginia=3,washington=2",
    "virginia=5,ireland=4",
    "virginia=2,us-west-2=2,eu-west-1=1,ap-southeast-2=1",
    "virginia=1,washington=2,ireland=2,tokyo=1,singapore=1",
    "virginia=2,singapore=2",
    "virginia=9",
    "us-east-1=1,northamerica-northeast1=1,australia-southeast1=1",
  ];
  for (const plan of plans) {
    await page.goto(`./#plan/etcd/${plan}`);
    await expect(page.locator(".place")).toHaveCount(plan.split(",").length);
    await expect(page.locator(".write").first()).toBeVisible();
    for (const width of [320, 390, 1024, 1280]) {
      await page.setViewportSize({ width, height: 664 });
      const misplaced = await page
        .locator(".ground :is(button, select, .trip, h3, p):visible")
        .evaluateAll((all) => {
          const boxes = all.map((control) => [
            control.ariaLabel ?? control.textContent,
            control.getBoundingClientRect(),
          ]);
          const overlap = (a, b) =>
            a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
          const isOffScreen = ({ left, right }) => left < 0 || right > innerWidth;
          return boxes
            .filter(([, a]) => isOffScreen(a) || boxes.some(([, b]) => a !== b && overlap(a, b)))
            .map(([name]) => name);
        });
      expect(misplaced, `${plan} at ${width} px`).toEqual([]);
    }
  }
});
