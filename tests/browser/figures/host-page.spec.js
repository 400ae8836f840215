// Tests how the figure interacts with its host page: keys, colours, layout, and the fallback when its scripts
// don't load.

import { playUntil, settled } from "../support/playback.js";
import {
  callFigure,
  caption,
  expect,
  figureWith,
  html,
  next,
  read,
  script,
  servers,
  storyButton,
  test,
  three,
} from "./article.js";

/** Records every key event that reaches the host page. */
const listens = `<script>
  heard = [];
  for (const type of ["keydown", "keypress", "keyup"])
    document.addEventListener(type, ({ key }) => heard.push(type + " " + key));
</script>`;
const takeEvents = (page) => page.evaluate(() => globalThis.heard.splice(0));

test("keys that a figure handles don't reach the host page", async ({ page, show }) => {
  await show(figureWith(three), listens);
  const position = async () => (await callFigure(page, "frame")).position;
  const start = await position();
  await next(page).focus();
  for (const key of ["ArrowRight", "ArrowLeft", " ", " ", "Enter", ".", "Home"])
    await page.keyboard.press(key);
  await settled(page);
  expect(await position()).toBe(start);
  await next(page).press(" ");
  await playUntil(page, async () => (await position()) > start);
  await page.getByRole("button", { name: /^n1 / }).press("Enter");
  await page.getByRole("menuitem").first().press("ArrowDown");
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: /^n1 / }).click();
  await page.getByRole("menuitem", { name: /^Crash/ }).click();
  await expect(page.getByRole("button", { name: /^n1 .*down/ })).toBeVisible();
  await settled(page);
  await page.keyboard.press("ArrowLeft");
  await expect(page.getByRole("button", { name: /^n1 .*down/ })).toBeHidden();
  expect((await takeEvents(page)).filter((key) => !/^keyup (ArrowDown|Escape)$/.test(key))).toEqual([]);
  await storyButton(page).press("q");
  expect(await takeEvents(page)).toEqual(["keydown q", "keypress q", "keyup q"]);
});

const colours = (place) =>
  place.locator(".figure").evaluate((figure) => getComputedStyle(figure).getPropertyValue("color-scheme"));

test("figures follow the host page into dark mode, however it is set", async ({ page, show }) => {
  const fades =
    "<style>html { transition: background-color 80ms } .night { background-color: #101014 }</style>";
  const figures = figureWith(three) + figureWith(three, 'theme="light"');
  await show(figures, fades);
  const [own, chosen] = [0, 1].map((n) => page.locator("consensus-playground").nth(n));
  await expect(next(own)).toBeVisible();
  for (const [attribute, value] of [
    ["style", "color-scheme: dark"],
    ["style", "background-color: oklch(0.2 0.02 260)"],
    ["class", "night"],
  ]) {
    await expect.poll(() => colours(own)).toBe("light"); // regardless of the system setting
    const root = page.locator("html");
    await root.evaluate((html, set) => html.setAttribute(...set), [attribute, value]);
    await expect.poll(() => colours(own), value).toBe("dark");
    expect(await colours(chosen)).toBe("light");
    await root.evaluate((html, name) => html.removeAttribute(name), attribute);
  }
});

test("a figure follows a switch on a wrapper, in a stylesheet or in a checkbox", async ({ page, show }) => {
  const head = `<link id="sheet" rel="stylesheet" href="data:text/css,">
    <style>.night, :checked ~ #app { background: #111 }</style>`;
  await show(`<input id="box" type="checkbox"><div id="app">${figureWith(three)}</div>`, head);
  const figure = page.locator("consensus-playground");
  await expect(next(figure)).toBeVisible();

  const switches = {
    app: (app) => app.classList.toggle("night"),
    sheet: (sheet) =>
      (sheet.href = `data:text/css,${sheet.href.endsWith(",") ? "body{background:black}" : ""}`),
    box: (box) => box.click(),
  };
  for (const [id, toggle] of Object.entries(switches))
    for (const theme of ["dark", "light"]) {
      await page.locator(`#${id}`).evaluate(toggle);
      await expect.poll(() => colours(figure), id).toBe(theme);
    }
});

test("an iframe's page has its figure's colour scheme, so that its corners aren't white", async ({
  page,
}) => {
  for (const [query, scheme] of Object.entries({
    "": "light dark",
    "?theme=dark": "dark",
    "?theme=light": "light",
  })) {
    await page.goto(`./embed.html${query}`);
    await expect(page.locator("html")).toHaveCSS("color-scheme", scheme);
  }
});

test("an iframe shows a message if its scripts don't load", async ({ page, site, watch }) => {
  watch.expectError(/CORS|ERR_FAILED|404/);
  const frame = site.put("/embed.html", read("www/dist/embed.html")); // the files it refers to are missing
  await page.goto(
    site.put(
      "/article",
      html(`<iframe src="${frame}" width="640" height="420" sandbox="allow-scripts"></iframe>`),
    ),
  );
  await expect(page.frameLocator("iframe").getByText("This figure hasn't started yet.")).toBeVisible();
});

test("a link inside a figure works as a fallback and as the figure's source", async ({
  page,
  site,
  baseURL,
  watch,
}) => {
  watch.expectError(/404/);
  const text = encodeURIComponent(three.replace("3", "4"));
  const body = `<consensus-playground><a href="${baseURL}#text=${text}">Four servers</a></consensus-playground>`;
  await page.goto(site.put("/without", html(body, '<script type="module" src="nowhere.js"></script>')));
  await expect(page.getByRole("link", { name: "Four servers" })).toBeVisible();
  await page.goto(site.put("/with", html(body, script(baseURL))));
  await expect(page.getByRole("button", { name: /^n\d+ / })).toHaveCount(4);
  await expect(page.getByRole("link", { name: "Four servers" })).toHaveCount(0);
});

test("a figure stays left-to-right on a right-to-left page", async ({ page, show }) => {
  const hebrew = `<div dir="rtl">${figureWith(three)}</div>`;
  await show(hebrew);
  await expect(next(page)).toBeVisible();
  const left = async (place) => (await place.boundingBox()).x;
  expect(await left(page.locator("playground-stage"))).toBeLessThan(
    await left(page.locator("playground-log-grid")),
  );
  const word = page.locator("playground-stage text").first();
  expect(await word.evaluate((text) => getComputedStyle(text).direction)).toBe("ltr");
});

/** Container styles and figure attributes, with the figure's expected width in a 700-pixel container. */
const CONTAINERS = [
  ["", "", 700],
  ["display: flex; flex-direction: column; align-items: center", "", 700],
  ["display: flex; justify-content: center", "", 700],
  ["display: flex; justify-content: center", 'width="600"', 600],
  ["display: grid; place-items: center", "", 700],
  ["", 'style="margin: 0 20px"', 660],
];

test("a figure fills its container regardless of centring or caption length", async ({ page, show }) => {
  const story = `${three}caption "Short."\nstop\ncaption "${"A long one. ".repeat(12)}"\nstop\n`;
  const figures = CONTAINERS.map(
    ([style, more]) => `<div style="width: 700px; ${style}">${figureWith(story, more)}</div>`,
  );
  await show(figures.join(""));
  const all = page.locator("consensus-playground");
  const widths = () => all.evaluateAll((figures) => figures.map((one) => one.offsetWidth));
  for (const words of [/^Short/, /^A long one/]) {
    for (const n of CONTAINERS.keys()) {
      await all.nth(n).evaluate((one, isFirst) => isFirst || one.seekLine(2), words.source === "^Short");
      await expect(caption(all.nth(n))).toHaveText(words);
    }
    expect(await widths()).toEqual(CONTAINERS.map(([, , width]) => width));
  }
});

test("the README's example page plays and logs the documented output", { tag: "@everyday" }, async ({
  page,
  site,
  baseURL,
}) => {
  const blocks = read("README.md").matchAll(/```html\n([\s\S]*?)```/g);
  const body = Array.from(blocks, ([, code]) => code).join("");
  const [, promised] = /; \/\/ (.+)\n<\/script>/.exec(body);
  const logged = page.waitForEvent("console", (message) => message.type() === "log");
  await page.goto(site.put("/article", html(body.replace("http://127.0.0.1:4173/", baseURL))));
  expect((await logged).text()).toBe(promised);
  await expect(page.getByRole("button", { name: /^n\d (stale |.*, )?leader[,.]/ })).toHaveCount(2);

  // The title names the committed retry. The details name the old leader's doomed x=1, and then the new leader's.
  const chips = page.locator("playground-story .chip");
  await expect(chips).toHaveText(["x=1", "x=1", "x=1"]);
  await expect(chips).toContainClass(["committed", "conflicts", "committed"]);
});

test("a scenario can be loaded from a file, even behind a login", async ({ page, site, baseURL }) => {
  const isLoggedIn = ({ headers }) => headers.cookie === "session=1";
  for (const count of ["2", "4"])
    site.put(`/${count}.scenario`, (request) =>
      isLoggedIn(request) ? three.replace("3", count) : "<p>Log in first.</p>",
    );
  const body = '<consensus-playground src="2.scenario"></consensus-playground>';
  const login = { "Set-Cookie": "session=1; HttpOnly; SameSite=Strict" };
  await page.goto(site.put("/article", html(body, script(baseURL)), login));
  await expect(servers(page)).toHaveCount(2);
  await page.locator("consensus-playground").evaluate((figure) => figure.setAttribute("src", "4.scenario"));
  await expect(servers(page)).toHaveCount(4);
});

/** Returns the colours of every shape and label in a figure's ring and sequence diagram. */
const paintsOf = (page) =>
  page
    .locator("playground-stage, playground-diagram")
    .locator("text, rect, path, circle")
    .evaluateAll((shapes) =>
      shapes.map((shape) => getComputedStyle(shape)).map(({ fill, stroke }) => `${fill} ${stroke}`),
    );
const LIGHT_FIGURE =
  '<consensus-playground link="#which-write-will-stay/3" show="stage messages" theme="light"></consensus-playground>';

test("Dark Reader leaves a figure's pictures alone", async ({ page, show }) => {
  await show(LIGHT_FIGURE);
  await settled(page);
  const paints = await paintsOf(page);

  await page.addScriptTag({ content: read("node_modules/darkreader/darkreader.js") });
  await page.evaluate(() => globalThis.DarkReader.enable({}));
  await expect(page.locator("[data-darkreader-inline-fill]").first()).toBeAttached();
  expect(await paintsOf(page)).toEqual(paints);
});

test("a chosen theme gives way to forced colours", async ({ page, show }) => {
  await show(LIGHT_FIGURE);
  await settled(page);
  await page.emulateMedia({ colorScheme: "dark", forcedColors: "active" });
  await expect(page.locator("playground-figure")).toHaveJSProperty("colours", "dark");
});
