// Tests the figure on third-party pages: other origins, sandboxed iframes, strict security policies and
// several figures on one page.

import { walk } from "../stories/walk.js";
import { violations, violationsInBothThemes } from "../support/axe.js";
import { open as openPage, playToOffer, proceed, share, stepUntilLeader } from "../support/cluster.js";
import { expectHeadline, playUntilHeadline } from "../support/headline.js";
import { playFor, playUntil, settled } from "../support/playback.js";
import { markAsReturningVisitor } from "../support/reused-page.js";
import {
  callFigure,
  caption,
  expect,
  expectStep,
  figureWith,
  html,
  next,
  playAndPress,
  read,
  script,
  storyButton,
  test,
  three,
} from "./article.js";

const [, frameExample, elementExample] = [...read("docs/embed.md").matchAll(/```html\n(.*?)```/gs)].map(
  ([, body]) => body,
);
const story = read("www/lessons/a-broken-network/a-leader-in-the-minority-talks-to-itself.scenario");

/** Points an example from the docs at the playground under test, without changing anything else. */
const at = (example, baseURL) => example.replaceAll("https://playground.example/", baseURL);

test("the documented element example plays and responds to its host page", { tag: "@everyday" }, async ({
  page,
  site,
  baseURL,
}) => {
  await page.goto(site.put("/article", html(at(elementExample, baseURL))));
  await expect(next(page)).toBeVisible();
  const crash = page.getByRole("button", { name: "Crash the leader" });
  for (const down of [1, 2]) {
    await crash.click();
    await expect(page.getByRole("button", { name: /^n\d .*down/ })).toHaveCount(down);
    await expect(page.locator("#moment")).toHaveText(/^n\d crashes/);
    if (down === 1) await expect(caption(page)).toHaveText(/n\d crashes/);
    else await expectHeadline(page, caption(page), { kind: "no-quorum", servers: [] });
  }
  const { at: crashed } = await callFigure(page, "frame");
  await crash.click(); // there is no leader now
  await playUntil(page, async () => (await callFigure(page, "frame")).at > crashed);
  expect(await callFigure(page, "toText")).toContain("submit c1 set x=1");
  await expect(page).toHaveTitle("Somebody's page");
  expect(page.url()).toBe(`${site.origin}/article`);
});

test("the documented iframe example plays and posts messages to its host page", { tag: "@everyday" }, async ({
  page,
  site,
  baseURL,
}) => {
  const listen = `<script>received = []; addEventListener("message", ({ data, origin }) => received.push({ ...data, origin }))</script>`;
  await page.goto(site.put("/article", html(at(frameExample, baseURL), listen)));
  const frame = page.frameLocator("iframe");
  await proceed(frame);
  await playUntilHeadline(frame, caption(frame), { kind: "election", servers: [expect.any(String)] });
  const received = await page.evaluate(() => globalThis.received);
  expect(received[0]).toMatchObject({ type: "open", detail: { servers: 3 } });
  expect(received.at(-1).type).toBe("moment");
  expect(
    received.every(
      ({ source, origin }) => source === "consensus-playground" && origin === new URL(baseURL).origin,
    ),
  ).toBe(true);
  const receivedText = () =>
    page.evaluate(() => globalThis.received.map(({ detail }) => detail.text).join("\n"));
  await expect.poll(receivedText).toMatch(/election|leads/);
});

test("three iframes from the same origin share one worker", async ({ page, site, baseURL, browser }) => {
  const frame = `<iframe src="${baseURL}embed.html" width="640" height="420"></iframe>`;
  await page.goto(site.put("/article", html(frame.repeat(3))));
  const places = [0, 1, 2].map((n) => page.frameLocator("iframe").nth(n));
  for (const [n, place] of places.entries()) {
    await page.locator("iframe").nth(n).scrollIntoViewIfNeeded();
    await expect(storyButton(place)).toBeVisible();
    for (let count = 0; count < n; count += 1) {
      const before = await caption(place).textContent();
      await place.locator("consensus-playground").evaluate((figure) => figure.nextMoment(false));
      await expect(caption(place)).not.toHaveText(before);
    }
  }
  const captions = await Promise.all(places.map((place) => caption(place).textContent()));
  expect(new Set(captions).size).toBe(3);
  expect(page.workers()).toHaveLength(0); // there are no dedicated workers
  const session = await browser.newBrowserCDPSession();
  const { targetInfos } = await session.send("Target.getTargets");
  const shared = targetInfos.filter(({ type, url }) => type === "shared_worker" && url.startsWith(baseURL));
  expect(shared).toHaveLength(1);
});

test("a figure shows a story's steps and questions, and can return to the story", async ({
  page,
  site,
  baseURL,
}) => {
  const split = read("www/lessons/choosing-a-leader/a-split-vote-elects-nobody.scenario");
  await page.goto(site.put("/article", html(figureWith(split), script(baseURL))));
  await expectStep(page, 1);
  await page.getByTitle("Step 4").click();
  await expect(caption(page)).toHaveText(/Who will be the leader for term 1\?$/);
  await expect(page.locator("[aria-live=polite]"), "it is read aloud").toHaveText(
    /Who will be the leader for term 1\? Answer 1: .+\. Answer 2: /,
  );
  await page.getByRole("button", { name: /^n1 .*An answer$/ }).click();
  await expect(page.getByRole("menu")).toHaveCount(0);
  const whatIf = page.getByRole("button", { name: "See what would happen" });
  await playUntil(page, whatIf);
  await expect(page.getByText("You chose")).toBeVisible();
  await whatIf.click();
  await expect(caption(page)).toContainText("“n1: it asked first” would be right without this rule: ");
  await playAndPress(page, "Back to the story");
  await expectStep(page, 4);
  await page.getByRole("button", { name: /^n4 / }).click();
  await page.getByRole("menuitem", { name: /^Crash/ }).click();
  await page.getByRole("button", { name: "Back to step 4" }).click();
  await expect(page.getByRole("button", { name: /^n4 .*down/ })).toHaveCount(0);
  await expectStep(page, 4);
  expect(await violations(page.mainFrame())).toEqual([]);
});

test("a story's targets are highlighted, or described if the stage is hidden", async ({ page, show }) => {
  const looks =
    'consensus 1\nprotocol raft\noption no-op off\n\nfire n1 election\ndeliver all\nsubmit c1 -> n1 set x=1\ndeliver ClientRequest c1->n1\ndeliver AppendEntries n1->n2\ncaption "Look."\nlook n2\nlook entry 1\nstop\n';
  await show(figureWith(looks));
  await expectStep(page, 1);
  await expect(page.locator(".server.looked")).toHaveCount(1);
  await expect(page.locator(".entry.looked")).toHaveCount(2);
  await expect(page.locator(".marks")).toHaveCount(0);
  await page.locator("consensus-playground").evaluate((one) => one.setAttribute("show", "caption story"));
  await expect(page.locator(".marks")).toContainText("x=1 (term 1) on n1 n2; nothing on n3.");
});

test("a small figure shows seven logs, which don't move between steps", async ({ page }) => {
  const logs = page.locator("playground-log-grid");
  await page.setViewportSize({ width: 640, height: 420 });
  await page.goto("./embed.html#a-leader-makes-six-messy-logs-its-own/2");
  for (const [width, height] of [
    [640, 420],
    [360, 480],
  ]) {
    await page.setViewportSize({ width, height });
    const places = [];
    // Step 3 is a question, which borrows room from a narrow picture.
    for (const step of width < 520 ? [2, 4, 5] : [2, 3, 4]) {
      await callFigure(page, "goToStep", step);
      await expectStep(page, step);
      await expect(page.locator("playground-log-grid tbody tr")).toHaveCount(7);
      places.push(await logs.boundingBox());
    }
    expect(places, `${width} × ${height}`).toEqual(Array(3).fill(places[0]));
  }
});

test("the documented security policies are sufficient for the element and the iframe", async ({
  page,
  site,
  baseURL,
}) => {
  const origin = new URL(baseURL).origin;
  const documented = Array.from(
    read("docs/embed.md").matchAll(/```text\n(.*?)\n```/gs),
    ([, lines]) => lines,
  );
  expect(documented).toHaveLength(2);
  const policy = `default-src 'none'; ${documented.join("; ").replaceAll("https://playground.example", origin)}`;
  const strict = { "Content-Security-Policy": policy };
  await page.goto(site.put("/element", html(figureWith(three, 'width="640"'), script(baseURL)), strict));
  await proceed(page);
  await playUntil(page, caption(page), /election|leads/);
  expect(await page.locator("consensus-playground").evaluate((figure) => figure.clientWidth)).toBe(640);
  await page.getByRole("button", { name: /^n1 / }).click();
  await page.getByRole("menuitem", { name: /^Crash/ }).click();
  await expect(page.getByRole("button", { name: /^n1 .*down/ })).toBeVisible();
  expect(page.workers(), "the engine runs in a worker").toHaveLength(1);

  const framing = { "Content-Security-Policy": `default-src 'none'; frame-src ${origin}` };
  const plain = at(frameExample, baseURL).replace(/ style="[^"]*"/, "");
  await page.goto(site.put("/frame", html(plain), framing));
  await proceed(page.frameLocator("iframe"));
  await playUntil(page.frameLocator("iframe"), caption(page.frameLocator("iframe")), /election|leads/);
});

test("the figure shows an error if the security policy blocks the engine", async ({
  page,
  baseURL,
  watch,
  show,
}) => {
  watch.expectError(/WebAssembly|Content Security Policy/);
  const origin = new URL(baseURL).origin;
  const policy = {
    "Content-Security-Policy": `default-src 'none'; script-src ${origin}; connect-src ${origin}`,
  };
  await show(figureWith(three), "", policy);
  await expect(page.getByRole("note")).toContainText("This run can't be opened");
});

/** Counts the page's WebAssembly compilations. Must be injected before the page's scripts run. */
function countCompilations() {
  globalThis.compiled = 0;
  for (const name of ["compile", "compileStreaming", "instantiate", "instantiateStreaming"]) {
    const original = WebAssembly[name];
    WebAssembly[name] = (source, ...rest) => {
      if (!(source instanceof WebAssembly.Module)) globalThis.compiled += 1;
      return original.call(WebAssembly, source, ...rest);
    };
  }
}

test("ten figures on a page share one worker, which compiles the engine once", async ({ page, show }) => {
  const asked = [];
  const isEngine = (request) => /_first.*\.wasm$/.test(request.url()); // the rest loads later
  page.context().on("request", (request) => isEngine(request) && asked.push(request.url()));
  await page.addInitScript(countCompilations);
  const figures = figureWith(three).repeat(10);
  await show(figures);
  const positions = await page.evaluate(() =>
    Promise.all(
      [...document.querySelectorAll("consensus-playground")].map(async (figure, n) => {
        for (let step = 0; step < 5 * n; step++) await figure.nextMoment(false);
        return (await figure.frame()).position;
      }),
    ),
  );
  expect(new Set(positions).size).toBe(10);
  expect(page.workers()).toHaveLength(1);
  expect(await page.evaluate(() => globalThis.compiled), "the page itself has no engine").toBe(0);
  expect(asked.length, "fetched by the page, then by its worker from the cache").toBeLessThanOrEqual(2);
});

test("only the focused figure receives key presses", async ({ page, show }) => {
  const figures = `<input aria-label="A field">${figureWith(three).repeat(2)}`;
  await show(figures);
  const positions = () =>
    page.evaluate(() =>
      Promise.all(
        [...document.querySelectorAll("consensus-playground")].map(async (f) => (await f.frame()).position),
      ),
    );
  const [start] = await positions();
  await page.getByLabel("A field").focus();
  await page.keyboard.press("ArrowRight");
  expect(await positions()).toEqual([start, start]);
  await next(page).nth(1).focus();
  await settled(page.locator("consensus-playground").nth(1));
  await page.keyboard.press("ArrowRight");
  await playUntil(page.locator("consensus-playground").nth(1), async () => (await positions())[1] > start);
  expect((await positions())[0]).toBe(start);
  await page.keyboard.press("Home");
  await expect.poll(positions).toEqual([start, start]);
  await page.locator("consensus-playground").first().locator("playground-story .text").click();
  await page.keyboard.press(".");
  await expect.poll(positions).toEqual([start + 1, start]);
});

/** Attributes of invalid figures, each with the expected error message. */
const BAD = [
  ['link="1"', "This run can't be opened"],
  ['link="&lt;img src=x onerror=alert(1)&gt;"', "This run can't be opened"],
  ['text="consensus 1&#10;protocol nonsense"', "nonsense"],
  ['src="nowhere.scenario"', "the server returned 404"],
  ['src="long.scenario"', "larger than the 256 kB limit"],
  ['src="latin.scenario"', "invalid UTF-8; save the file as UTF-8"],
  ['show="stage nonsense"', "unknown part “nonsense”"], // the run itself is valid
];

test("an invalid figure shows an error without affecting its neighbour", async ({
  page,
  site,
  watch,
  show,
}) => {
  watch.expectError(/404/);
  const plain = { "Content-Type": "text/plain" };
  site.put("/long.scenario", `${three}${"# on and on\n".repeat(44_000)}`, plain);
  site.put("/latin.scenario", Buffer.from(`${three}title "Grün"`, "latin1"), plain);
  const figures = BAD.map(([attributes]) => `<consensus-playground ${attributes}></consensus-playground>`);
  const listen = `<script>failures = []; addEventListener("failure", ({ detail }) => failures.push(detail.message), true)</script>`;
  const body = figures.join("") + figureWith(three);
  await show(body, listen);
  const all = page.locator("consensus-playground");
  for (const [n, [attributes, message]] of BAD.entries()) {
    await all.nth(n).scrollIntoViewIfNeeded();
    await expect(all.nth(n).getByRole("note"), attributes).toContainText(message);
  }
  await expect(page.locator("img")).toHaveCount(0);
  const failures = (await page.evaluate(() => globalThis.failures)).join("\n");
  for (const [, message] of BAD.slice(0, -1)) expect(failures).toContain(message);
  const neighbour = all.nth(BAD.length);
  await neighbour.scrollIntoViewIfNeeded();
  await proceed(neighbour);
  await playUntil(neighbour, caption(neighbour), /election|leads/);
});

test("only the requested parts are shown, and a stage without actions is inert", async ({ page, show }) => {
  const body = figureWith(three, 'show="stage caption"');
  await show(body);
  await expect(caption(page)).toBeVisible();
  await expect(page.locator("playground-story button")).toHaveCount(0);
  await expect(page.locator("playground-stage")).toHaveAttribute("inert");
  await page.locator("playground-stage").getByText("n1", { exact: true }).click({ force: true });
  await page.keyboard.press("Tab");
  expect(await page.evaluate(() => document.activeElement.shadowRoot?.activeElement?.localName)).not.toBe(
    "playground-stage",
  );
  await expect(page.getByRole("menu")).toHaveCount(0);
  await page
    .locator("consensus-playground")
    .evaluate((figure) => figure.setAttribute("show", "rows transport"));
  await expect(next(page)).toBeVisible();
  await expect(page.getByRole("slider", { name: /^Playhead/ })).toBeVisible();
  await expect(page.locator("playground-stage")).toHaveCount(0);
  await expect(caption(page)).toHaveCount(0);
});

test("a figure only autoplays while it is visible", async ({ page, show }) => {
  await show(`<div style="height: 3000px"></div>${figureWith(three, "autoplay")}`);
  await page.locator("consensus-playground").scrollIntoViewIfNeeded();
  await expect(page.getByRole("button", { name: /^Pause \(space/ })).toBeVisible();
  await playUntil(page, async () => (await callFigure(page, "frame")).at > 0);
  await page.evaluate(() => scrollTo(0, 0));
  const timeAdvanced = async () => {
    const { at } = await callFigure(page, "frame");
    await playFor(page, 1_000);
    return (await callFigure(page, "frame")).at - at;
  };
  await expect.poll(timeAdvanced).toBe(0);
});

test("the host page receives results, events and error messages", async ({ page, show }) => {
  await show(figureWith(story));
  const { events, paused, question, refused, text } = await page.evaluate(async () => {
    const figure = document.querySelector("consensus-playground");
    const events = [];
    for (const type of ["open", "moment", "pause"])
      figure.addEventListener(type, ({ detail }) => events.push([type, detail]));
    await figure.run(60_000_000);
    const { pause: paused } = await figure.frame();
    await figure.proceed();
    const { pause: question, nodes } = await figure.frame();
    nodes.reverse(); // mutating a result must not affect the run
    await figure.proceed(1);
    await figure.crash("n1");
    const refused = await figure.crash("n9").catch(({ message }) => message);
    return { events, paused, question, refused, text: await figure.toText() };
  });
  expect(paused.kind).toBe("stop");
  expect(question.answers).toHaveLength(3);
  expect(refused).toContain("n9");
  expect(text).toContain("crash n1");
  expect(new Set(events.map(([type]) => type))).toEqual(new Set(["open", "moment", "pause"]));
  expect(events.find(([type]) => type === "pause")[1]).toEqual(paused);
});

test("an invariant violation fires an event and appears above the stage", async ({ page, show }) => {
  await show(figureWith(read("tests/data/counterexamples/raft/two-halves-elect-two-leaders.scenario")));
  const violation = await page.locator("consensus-playground").evaluate((figure) => {
    const heard = new Promise((resolve) => figure.addEventListener("violation", resolve, { once: true }));
    figure.seekTime(60_000_000);
    return heard.then(({ detail }) => detail);
  });
  expect(violation.text).not.toBe("");
  await expect(page.locator(".marks .broken")).toContainText(violation.name);
});

test("on a phone, the banner says in full that a read was stale", async ({ page, show }) => {
  await page.setViewportSize({ width: 320, height: 664 });
  await show(
    figureWith(
      read("tests/data/counterexamples/raft/a-leader-that-asks-nobody-answers-an-old-value.scenario"),
    ),
  );
  await page.locator("consensus-playground").evaluate((figure) => figure.seekTime(60_000_000));

  const banner = page.locator(".marks .broken");
  await expect(banner).toHaveText("✕ c3 read a stale value: x is 1. That breaks Fresh reads.");
  expect(await banner.evaluate((line) => line.scrollWidth - line.clientWidth)).toBe(0);
});

test("at the Share dialog's sizes, the first story's ring of servers doesn't move when x=1 is lost", async ({
  page,
  show,
}) => {
  await show(figureWith(read("www/content/starts/raft.scenario")));
  const figure = page.locator("consensus-playground");
  /** Returns each server's centre and radius at each size. */
  const rings = async () => {
    const all = [];
    for (const size of [
      { width: 640, height: 420 },
      { width: 360, height: 480 },
    ]) {
      await figure.evaluate((it, size) => Object.assign(it, size), size);
      await settled(page);
      const circleOf = (halo) => [halo.getCTM().e, halo.getCTM().f, halo.r.baseVal.value - 7];
      all.push(await Promise.all((await page.locator(".halo").all()).map((halo) => halo.evaluate(circleOf))));
    }
    return all;
  };
  await expect(page.locator(".halo")).toHaveCount(3);
  const first = await rings();
  for (const ring of first)
    for (const [n, [x, y, r]] of ring.entries()) {
      const [nextX, nextY] = ring[(n + 1) % ring.length];
      expect(Math.hypot(x - nextX, y - nextY)).toBeGreaterThanOrEqual(3 * r);
    }
  for (const name of ["Crash n1", "Next", "Switch the rule off"]) await playAndPress(page, name);
  await playToOffer(page, "Switch it on again");
  expect(await rings()).toEqual(first);
});

test("a story fits in a small iframe and passes axe", async ({ page, site, baseURL }) => {
  const source = `${baseURL}embed.html#text=${encodeURIComponent(story)}`;
  const body = `<iframe src="${source}" title="A story" width="360" height="480" sandbox="allow-scripts" frameborder="0"></iframe>`;
  await page.goto(site.put("/article", html(body)));
  const place = page.frameLocator("iframe");
  await expect(next(place)).toBeVisible();
  await expect(place.getByRole("table", { name: "Logs" })).toBeVisible();
  await expect(place.locator(".legend")).toBeVisible();
  expect((await place.locator("playground-stage").boundingBox()).height).toBeGreaterThan(170);
  const frame = page.frames().find((other) => other.url().startsWith(baseURL));
  const { end, blind, cut, moved } = await walk(frame, { holder: page.locator("iframe") });
  expect({ end, blind, cut, moved }).toEqual({ end: "Try it yourself", blind: [], cut: [], moved: [] });
  await place.getByRole("button", { name: /^n1 / }).click();
  await expect(place.getByRole("menuitem", { name: /^Crash/ })).toBeVisible();
  expect(await violationsInBothThemes(frame)).toEqual([]);
});

test("the sandbox's forms work in an iframe that may not submit forms", async ({ page, site, baseURL }) => {
  const source = `${baseURL}embed.html?sandbox#text=${encodeURIComponent(three)}`;
  const body = `<iframe src="${source}" title="A sandbox" width="1100" height="800" sandbox="allow-scripts"></iframe>`;
  await page.goto(site.put("/article", html(body)));
  const frame = page.frameLocator("iframe");
  const scenario = () => frame.locator("playground-figure").evaluate(({ run }) => run.do("toText"));
  const pressEnterAfter = async (field, text) => {
    await field.fill(text);
    await field.press("Enter");
    await playFor(frame, 100);
  };

  await frame.getByRole("button", { name: /^Submit( to leader)?$/ }).click();
  await pressEnterAfter(frame.getByLabel("Command to submit"), "set y=2");
  await frame.locator("playground-panel").getByRole("button", { name: "More" }).click();
  await frame.getByRole("menuitemradio", { name: "Network" }).click();
  await pressEnterAfter(frame.getByLabel("Lost (%)"), "10");
  expect(await scenario()).toMatch(/set x=1.*set y=2.*loss 10%/s);
});

test("the Embed dialog's snippets show the same run on another page", async ({ page, kept, site }) => {
  await markAsReturningVisitor(kept);
  await openPage(page);
  await stepUntilLeader(page);
  const dialog = await share(page);
  const mine = await page.evaluate(async () => {
    const { run } = document.querySelector("consensus-app");
    const { position } = await run.do("frame");
    return `${position} ${await run.do("fingerprint")}`;
  });
  await dialog.getByLabel("Size").selectOption("360 × 480");
  await dialog.getByLabel("Colours").selectOption("Dark");
  await dialog.getByRole("button", { name: "Copy embed code" }).click();
  await dialog.getByText("Snippets that only work on this computer").click();
  expect(await violations(page.mainFrame())).toEqual([]);
  const frame = await dialog.getByLabel("As an iframe").inputValue();
  const element = await dialog.getByLabel("As a custom element").inputValue();
  const here = (figure) =>
    figure.evaluate(async (it) => `${(await it.frame()).position} ${await it.fingerprint()}`);

  await page.goto(site.put("/element", html(element)));
  const figure = page.locator("consensus-playground");
  await expect(figure.getByRole("button", { name: "Back" })).toBeVisible();
  expect(await here(figure)).toBe(mine);
  expect(await figure.evaluate((it) => [it.clientWidth, it.clientHeight, it.getAttribute("theme")])).toEqual([
    360,
    480,
    "dark",
  ]);

  await page.goto(site.put("/frame", html(frame)));
  const framed = page.frameLocator("iframe").locator("consensus-playground");
  await expect(framed.getByRole("button", { name: "Back" })).toBeVisible();
  expect(await here(framed)).toBe(mine);
});

test("a small figure can compare protocols and play their story", async ({ page }) => {
  await page.goto("./embed.html#same-failure-three-protocols-the-entry-dies/4");
  for (const name of ["Raft", "Multi-Paxos", "ZAB"])
    await playUntil(page, page.getByRole("heading", { name, exact: true }));
  await expect(caption(page)).toContainText("Which of them will recover x=2?");
  for (const [width, height] of [
    [640, 420],
    [360, 480],
  ]) {
    await page.setViewportSize({ width, height });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
    expect(await violations(page), `${width} × ${height}`).toEqual([]);
  }
  const at = async () => (await callFigure(page, "frame"))[0].at;
  await callFigure(page, "seekTime", 700_000);
  await callFigure(page, "setAttribute", "show", "stage caption transport rows");
  await page.getByRole("slider", { name: "Playhead" }).focus();
  await settled(page);
  await page.keyboard.press("ArrowRight");
  await playUntil(page, async () => (await at()) > 700_000);
  await expect(callFigure(page, "crash", "n1")).rejects.toThrow("side-by-side comparison");
  await callFigure(page, "fromText", three);
  await expect(page.locator("playground-stage")).toHaveCount(1);
});

test("a server's menu is read out with its state, and closes when the host page loads another run", async ({
  page,
  show,
}) => {
  await show(figureWith(three));
  await settled(page);
  await page.getByRole("button", { name: /^n3 / }).click();
  await expect(page.getByRole("menu")).toHaveAccessibleName(/^n3 · Follower current term 0 voted for none /);
  await callFigure(page, "setAttribute", "text", three.replace("servers 3", "servers 2"));
  await expect(page.getByRole("button", { name: /^n\d / })).toHaveCount(2);
  await expect(page.getByRole("menu")).toHaveCount(0);
});
