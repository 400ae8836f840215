import { expect, test } from "vitest";
import { escaped } from "../../ui/escape.js";
import { elementSnippet, frameSnippet, ownSiteSnippet } from "./snippets.js";

test("the title is escaped in both snippets", () => {
  const title = '"><script>alert(1)</script>&';
  const embedding = {
    root: "https://a.example/b/",
    link: "1",
    title,
    width: 640,
    height: 420,
    theme: "dark",
    autoplay: true,
  };
  expect(escaped(title)).toBe("&quot;&gt;&lt;script&gt;alert(1)&lt;/script&gt;&amp;");
  for (const snippet of [frameSnippet(embedding), elementSnippet(embedding), ownSiteSnippet(embedding)]) {
    expect(snippet).not.toContain("<script>");
    expect(snippet).toContain(escaped(title));
  }
  expect(frameSnippet(embedding)).toContain(
    'src="https://a.example/b/embed.html?theme=dark&amp;autoplay=#1"',
  );
  expect(elementSnippet(embedding)).toContain('theme="dark" autoplay=""');
});

test("an element's picture is its SVG, and its caption stays text", () => {
  const poster = { svg: "<svg>Zürich leads 東京</svg>", alt: '"><b>' };
  for (const snippet of [elementSnippet, ownSiteSnippet]) {
    const code = snippet({ root: "https://a.example/", link: "1", width: 640, height: 420, poster });
    const [, alt, data] = /<img alt="(.*?)" .* src="data:image\/svg\+xml;base64,(.*?)">/.exec(code);
    expect([alt, Buffer.from(data, "base64").toString()]).toEqual([escaped(poster.alt), poster.svg]);
  }
});

test("the iframe keeps the playground's origin, so that figures share one download of the engine", () => {
  const embedding = { root: "https://a.example/", link: "1", title: "", width: 1, height: 1, theme: "auto" };
  expect(frameSnippet(embedding)).toContain('sandbox="allow-scripts allow-same-origin ');
});

test("an iframe of the usual size is as high as the element becomes on a phone", () => {
  const embedding = { root: "https://a.example/", link: "1", title: "", width: 640, theme: "auto" };
  expect(frameSnippet({ ...embedding, height: 420 })).toContain('height="480"');
  expect(frameSnippet({ ...embedding, height: 400 })).toContain('height="400"');
});

test("a snippet only asks for the dots if its run has steps, so that an untouched cluster is live", () => {
  const embedding = { root: "https://a.example/", link: "1", title: "", theme: "auto", picture: "servers" };
  for (const snippet of [frameSnippet, elementSnippet, ownSiteSnippet]) {
    expect(snippet(embedding)).toContain("story");
    expect(snippet({ ...embedding, isUntouched: true })).not.toContain("story");
  }
});
