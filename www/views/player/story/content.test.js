import { expect, test } from "vitest";
import { UNFOLDING } from "../captions.js";
import { captionTextOf, contentOf } from "./content.js";
import { Story } from "./story.js";

const OFFER = /** @type {any} */ ({ kind: "proceed", words: "Just show me", lit: false });

test("a question stays visible during playback until the run decides it", () => {
  const text = "Who leads term 1?";
  const story = new Story();
  story.begin(/** @type {any} */ ({ story: [{ line: 0, kind: "ask", text }] }));
  const checks = { broken: [] };
  const frame = /** @type {any} */ ({
    onStory: true,
    line: 1,
    pause: null,
    said: [],
    question: null,
    checks,
  });
  story.update(frame);
  expect(contentOf({ story, frame, isPlaying: true, offer: OFFER }).text).toBe(text);
});

/** Returns the context at a step of a story with two captions. */
function atStep(/** @type {number} */ step, info = {}) {
  const lines = ["caption", "stop", "caption", "stop"].map((kind, line) => ({
    line,
    kind,
    text: "n1 leads.",
  }));
  const story = new Story();
  story.begin(/** @type {any} */ ({ story: lines, ...info }));

  const pause = lines[2 * step - 1];
  const caption = { authored: true, position: 3 };
  const frame = /** @type {any} */ ({
    onStory: true,
    line: pause.line,
    pause,
    caption,
    said: [],
    checks: { broken: [] },
  });
  story.update(frame);
  return { story, frame, isPlaying: false, offer: OFFER };
}

test("an author's caption only offers Why? at a violation", () => {
  expect(contentOf(atStep(1)).about).toBe("");
  expect(contentOf({ ...atStep(1), impact: /** @type {any} */ ({}) }).about).toBe("violation");
});

test("a preset start is only mentioned at the first step", () => {
  const synthetic = "The disks aren't empty.";
  expect([1, 2].map((step) => contentOf(atStep(step, { synthetic })).detail)).toEqual([synthetic, ""]);
});

const ended = (/** @type {object} */ more = {}) => {
  const story = /** @type {any} */ ({ steps: [{}], now: 0, onStory: false, isFree: true });
  const frame = /** @type {any} */ ({
    ...{ storyWaits: true, scriptDone: true, off: [{}], attempt: null, checks: { broken: [] }, ...more },
  });
  return { story, frame, isPlaying: false, offer: OFFER };
};

test("with a rule off, the damage isn't described until the last step has played", () => {
  const impact = { harm: "x=1 is lost.", clients: "No client has noticed yet.", faults: [] };
  const playing = { ...ended(), impact, isPlaying: true };
  expect(contentOf({ ...playing, isStepped: true })).toMatchObject({ text: UNFOLDING, headline: "" });
  // Playback in real time never ends by itself.
  expect(contentOf(playing).headline).toBe(impact.harm);
});

test("with a rule off, the damage comes first and the invariant's name last", () => {
  const impact = /** @type {any} */ ({
    harm: "x=1 is lost.",
    clients: "The client was told that it is saved.",
    how: "n3 never had it.",
    promise: "Leader Completeness",
    faults: [{ lacks: true }],
  });
  expect(contentOf({ ...ended(), impact })).toMatchObject({
    tone: "failure",
    headline: "x=1 is lost.",
    text: "The client was told that it is saved.",
    detail: "n3 never had it. That breaks Leader Completeness.",
    about: "violation",
    isCommandLost: true,
  });
  const back = /** @type {any} */ ({ kind: "return", words: "Switch it on again", lit: true });
  const { links } = contentOf({ ...ended(), impact, offer: back, searches: true });
  expect(links.map(({ words }) => words)).toEqual(["Replay", "What else can break?"]);
});

test("a headline doesn't strike out data unless a server is missing it", () => {
  const impact = /** @type {any} */ ({ harm: "n1 applied b=2, but n5 applied c=3 instead.", faults: [] });
  expect(contentOf({ ...ended(), impact }).isCommandLost).toBe(false);
});

test("with a rule off and no violation, the ending describes the difference", () => {
  const difference = "n2 leads here, and n1 leads in the story.";
  expect(contentOf({ ...ended(), difference }).text).toBe(difference);
});

test("a run that continues from the story with a rule off also ends with the engine's caption", () => {
  const difference = "c1's “set x=2” still has no answer.";
  const place = { ...ended(), difference, continuesWithoutRule: true };
  expect(contentOf(place).text).toBe(difference);
  expect(contentOf({ ...place, isPlaying: true }).text).toBe(
    "The story continues from here, but with one rule switched off.",
  );
});

test("a user-controlled run shows the headline, and a solved puzzle says so first", () => {
  const place = ended({
    off: [],
    told: { text: "n2 leads term 2, because …", position: 20 },
    userActions: { summary: "n1 crashed", position: 10 },
    outcome: { leader: { text: "n2 was elected.", about: "n2.role", since: 20 } },
  });
  const own = { isUsersRun: true, hasActed: true };
  const headline = /** @type {any} */ ({
    titleParts: [{ kind: "plain", text: "n2 is the leader of term 2." }],
    body: [{ kind: "entry", text: "x=1", state: "committed" }],
  });
  expect(contentOf({ ...place, ...own, headline })).toMatchObject({
    heading: "Your own run",
    lastAction: "n1 crashed",
    links: [{ kind: "return", words: "Back to the story" }],
    headline: headline.titleParts,
    detail: headline.body,
    about: "n2.role",
  });
  const attempt = { text: "Make n2 lead.", moves: 1, of: 3, reached: true, solution: { text: "n2 leads." } };
  const solved = ended({ off: [], attempt, told: { text: "A heartbeat is lost." } });
  expect(contentOf({ ...solved, ...own })).toMatchObject({
    tone: "solved",
    headline: "Solved in 1 move.",
    detail: "n2 leads.",
  });
});

test("the headline doesn't repeat that the servers have started", () => {
  const told = { text: "3 servers start. There's no leader yet.", position: 1, at: 0 };
  const headline = /** @type {any} */ ({ titleParts: [], body: [] });
  const place = ended({ off: [], told, position: 1, at: 0 });
  expect(contentOf({ ...place, headline }).detail).toEqual([]);
});

test("a failure is announced before its consequences, and a question after its caption", () => {
  expect(captionTextOf({ tone: "failure", headline: "x=1 is lost.", text: "It was saved." })).toBe(
    "x=1 is lost. It was saved.",
  );
  expect(captionTextOf({ tone: "", headline: "Who leads?", text: "n1 is down." })).toBe(
    "n1 is down. Who leads?",
  );
});
