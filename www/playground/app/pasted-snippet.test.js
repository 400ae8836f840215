import { expect, test } from "vitest";
import { elementSnippet, frameSnippet, ownSiteSnippet } from "../share/snippets.js";
import { runInSnippet } from "./pasted-snippet.js";

const link = "a-crash.7Ab-_9";
const embedding = { root: "https://a.example/", link, title: "#1", width: 640, height: 420, theme: "dark" };

test.each([frameSnippet, elementSnippet, ownSiteSnippet])("%o leads back to its run", (snippet) => {
  expect(runInSnippet(snippet({ ...embedding, picture: "messages" }))).toEqual({ link });
});

test("a scenario inside the element is found too", () => {
  const figure =
    '<consensus-playground><script type="text/plain">consensus 1</script></consensus-playground>';
  expect(runInSnippet(`${figure}<a href="#next">`)).toEqual({ text: "consensus 1" });
});

test("anything else is pasted as usual", () => {
  const others = [
    "set x=1",
    '<iframe src="https://a.example/#1"></iframe>',
    `See ${frameSnippet(embedding)}`,
  ];
  expect(others.map(runInSnippet)).toEqual([null, null, null]);
});
