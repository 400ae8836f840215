import { expect, test } from "vitest";
import { SCREENS, screenOf } from "./screens.js";

/**
 * Builds a situation from a kind of run, followed by the words for whatever else is true.
 * @param {string} description
 */
function situationOf(description) {
  const [kind, ...words] = description.split(" ");
  const has = (/** @type {string} */ word) => words.includes(word);
  const isOnStory = (kind === "first" || kind === "story" || has("told")) && !has("left");

  return /** @type {import("./screens.js").Situation} */ ({
    run: { kind, isOnStory, isNarrated: isOnStory },
    mode: {
      screens: SCREENS.map(({ name }) => name).filter(has),
      isProjected: has("projected"),
      lacksMessages: has("arrowless"),
    },
    choices: { sandbox: has("+sandbox"), diagram: has("+diagram"), isNew: has("new") },
    size: ["portrait", "low", "roomy"].find(has) ?? "wide",
  });
}

// biome-ignore format: a table
const TABLE = [
  // situation                    screen         text        picture    bar         diagram tools
  ["none",                        "first story", "story",    "ring",    "timeline", false, true],
  ["none +sandbox",               "first story", "story",    "ring",    "timeline", false, true],
  ["first new",                   "first story", "story",    "ring",    "timeline", false, false],
  ["first +diagram",              "first story", "story",    "ring",    "timeline", false, true],
  ["first low",                   "first story", "story",    "ring",    "none",     false, true],
  ["story new",                   "lesson",      "steady",   "lesson",  "steps",    false, true],
  ["story left",                  "lesson",      "steady",   "lesson",  "track",    false, true],
  ["story +diagram",              "lesson",      "steady",   "lesson",  "steps",    true,  true],
  ["story +diagram low",          "lesson",      "steady",   "lesson",  "none",     false, true],
  ["story +diagram projected",    "lesson",      "steady",   "lesson",  "none",     false, false],
  ["story +sandbox",              "sandbox",     "story",    "sandbox", "track",    false, true],
  ["story +sandbox left",         "sandbox",     "headline", "sandbox", "track",    false, true],
  ["free",                        "sandbox",     "headline", "sandbox", "track",    false, true],
  ["free projected low",          "sandbox",     "headline", "sandbox", "track",    false, false],
  ["free commentary",             "commentary",  "story",    "ring",    "timeline", false, true],
  ["free commentary +sandbox",    "sandbox",     "story",    "sandbox", "track",    false, true],
  ["story commentary",            "commentary",  "story",    "ring",    "timeline", false, true],
  ["free commentary page",        "page",        "story",    "mode",    "none",     false, true],
  ["free rules roomy",            "rules",       "headline", "sandbox", "track",    false, true],
  ["free rules",                  "sheet",       "headline", "mode",    "none",     false, true],
  ["free rules roomy projected",  "sheet",       "headline", "mode",    "none",     false, false],
  ["story rules roomy",           "rule story",  "steady",   "lesson",  "steps",    false, true],
  ["story rules portrait",        "rule story",  "steady",   "lesson",  "steps",    false, true],
  ["story rules roomy +sandbox",  "sandbox",     "story",    "sandbox", "track",    false, true],
  ["recording +sandbox +diagram", "recording",   "story",    "ring",    "timeline", true,  true],
  ["recording arrowless +diagram", "recording",  "story",    "ring",    "timeline", false, true],
  ["comparison told",             "comparison",  "steady",   "mode",    "lanes",    false, true],
  ["comparison told portrait",    "comparison",  "steady",   "mode",    "steps",    false, true],
  ["comparison told low",         "comparison",  "steady",   "mode",    "none",     false, true],
  ["comparison commentary low",   "comparison",  "steady",   "mode",    "lanes",    false, true],
  ["none game",                   "game",        "steady",   "mode",    "none",     false, true],
  ["none cards",                  "cards",       "steady",   "mode",    "none",     false, true],
  ["comparison report",           "report",      "story",    "mode",    "none",     false, true],
];

test.each(TABLE)("%s: %s", (description, name, text, picture, bar, hasDiagram, hasTools) => {
  const screen = screenOf(situationOf(String(description)));
  expect(screen).toMatchObject({ name, text, picture, bar, hasDiagram, hasTools });
});

test("the table covers every screen", () => {
  expect(new Set(TABLE.map(([, name]) => name))).toEqual(new Set(SCREENS.map(({ name }) => name)));
});
