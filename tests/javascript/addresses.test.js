// A figure looks a story up before the engine has loaded, so addresses have a parser in JavaScript and one in Rust. This
// gives both the same generated addresses. tests/data/addresses.txt has the right answers for some that were chosen.

import { expect, test } from "vitest";
import { fragmentOf } from "../../www/content/story-address.js";
import { Run } from "./engines.js";

const CODE = Run.fromText("consensus 1\nprotocol raft\nrun 1s\ncrash n1").toLink(false);
const STORIES = [
  "make-n3-lead",
  "Make-N3-Lead",
  "make-n3-lead/3",
  "rules/raft",
  "rules/raft/up-to-date-log/2",
];
const SLUGS = ["", "2.", "2-1.", "a-crash.", "3-servers.", "plan."];

/** An address takes one choice from each list. */
const PARTS = [
  [
    "https://example.org/",
    "http://localhost:4173/",
    "https://example.org/play/",
    "https://a.example/lessons/",
  ],
  [
    "",
    "embed.html",
    "lessons/",
    "lessons/playground/",
    "lessons/my-copy",
    "lessons/my-copy/embed.html",
    "lessons/make-n3-lead.html",
    "lessons/Make-N3-Lead/",
    "lessons/make-n3-lead.scenario",
    "lessons/make-n3-lead/preview.png",
    "rules/raft/up-to-date-log",
    "rules/raft.html",
  ],
  ["", "", "?utm_source=x", "?theme=dark&id=1", "?utm_campaign=%23raft"],
  [
    ...["", "", "#", "#3", "#12", "#:~:text=n1", "#text7=consensus%201%0Aprotocol%20zab"],
    ...STORIES.map((story) => `#${story}`),
    ...SLUGS.flatMap((slug) => [`#${slug}${CODE}`, `#${slug}${CODE.slice(0, 12)}`]),
  ],
];
const WRAPPERS = [
  (url) => url,
  (url) => url,
  (url) => `${url}.`,
  (url) => `(${url}).`,
  (url) => `Try this: <${url}>`,
  (url) => `[A run](${url})`,
  (url) => `${url}%E2%80%9D`,
  (url) => `https://mail.example/out?url=${encodeURIComponent(url)}&id=7`,
  (url) => `https://urldefense.com/v3/__${url.replace("#", "*")}__;Iw!!AbC$`,
];

/** Returns the story that a fragment names, or the scenario that it holds, or null if it opens nothing. */
function destinationOf(fragment) {
  if (/^(rules\/[a-z\d/-]+|[a-z]+-[a-z\d-]+(\/\d+)?)$/.test(fragment)) return fragment;
  try {
    return Run.fromLink(fragment).toText();
  } catch {
    return null;
  }
}

test("both parsers find the same story in an address, or else the same run", () => {
  let state = 7;
  const pick = (choices) => {
    state = (state * 48_271) % 2_147_483_647;
    return choices[state % choices.length];
  };

  const disagreements = [];
  const opened = new Set();
  for (let n = 0; n < 2_000; n += 1) {
    const address = pick(WRAPPERS)(PARTS.map(pick).join(""));
    const [inRust, inFigure] = [Run.repairLink(address), fragmentOf(address)];
    if (destinationOf(inRust) !== destinationOf(inFigure))
      disagreements.push(`${address}: ${inFigure}, but ${inRust} in Rust`);
    opened.add(destinationOf(inRust));
  }
  expect(disagreements).toEqual([]);
  expect([...opened]).toEqual(expect.arrayContaining([destinationOf(CODE), "make-n3-lead", "rules/raft"]));
});

test("a whole link opens its run from any page, however it's wrapped", () => {
  const expected = Run.fromLink(CODE).toText();
  const addresses = PARTS[1].flatMap((page) =>
    SLUGS.flatMap((slug) => WRAPPERS.map((wrap) => wrap(`https://example.org/${page}#${slug}${CODE}`))),
  );

  for (const find of [(address) => Run.repairLink(address), fragmentOf])
    expect(addresses.filter((address) => destinationOf(find(address)) !== expected)).toEqual([]);
});
